// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/channel_parts.h"

#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring {

namespace {

// Replaces or adds the child that has the same name.
void putChild(PropertyTree &parent, PropertyTree child)
{
    parent.set(child.name, {});
    PropertyTree &slot = *parent.child(child.name);
    slot = std::move(child);
}

void placeConnector(const ChannelConfig &channel, PropertyTree part, PartImport &result)
{
    result.isConnector = true;
    if (part.value("mode").trimmed() == "SOURCE") {
        part.name = "sourceConnector";
        part.set("metaDataId", "0");
        putChild(result.document, std::move(part));
        result.replaces = true;
        return;
    }
    QString name = part.trimmed("name");
    // The copy of a destination that has no name of its own is named like a new one.
    static const QRegularExpression defaultName(uR"(^Destination \d+$)"_s);
    const bool isDefault = name.contains(defaultName);
    const QString stem = isDefault ? u"Destination"_s : name;
    for (int number = isDefault ? channel.nextMetaDataId : 2;
         std::ranges::count(channel.destinations, name, &ConnectorConfig::name) > 0; ++number)
        name = stem + u' ' + QString::number(number);
    result.connector = channel.nextMetaDataId;
    part.set("name", name.toUtf8());
    part.set("metaDataId", QByteArray::number(result.connector));
    result.document.set("nextMetaDataId", QByteArray::number(qint64(result.connector) + 1));
    result.document.child("destinationConnectors")->children.push_back(std::move(part));
}

Result<void> placeSteps(const ChannelConfig &channel, PropertyTree part, const PartTarget &target,
                        PartImport &result)
{
    const ConnectorConfig *config = channel.connector(target.connector);
    if (!config)
        return Error{ErrorCode::Invalid, u"There is no destination %1"_s.arg(target.connector)};

    if (target.stage == PartTarget::Stage::Response) {
        if (config->isSource() || part.name == "filter")
            return Error{ErrorCode::Invalid,
                         u"Only a destination's transformer can process responses"_s};
        part.name = "responseTransformer";
    }

    PropertyTree &connector = config->isSource()
        ? *result.document.child("sourceConnector")
        : result.document.child("destinationConnectors")
              ->children[size_t(config - channel.destinations.data())];
    const PropertyTree *steps = connector.find(part.name + "/elements");
    result.replaces = (steps && !steps->children.empty())
        || !connector.trimmed(part.name + "/inboundTemplate").isEmpty()
        || !connector.trimmed(part.name + "/outboundTemplate").isEmpty();
    result.connector = target.connector;
    putChild(connector, std::move(part));
    return {};
}

// A destination receives what the source produces.
void alignInboundTypes(PartImport &result)
{
    const PropertyTree *source = result.document.find("sourceConnector/transformer");
    if (!source || !source->child("outboundProperties"))
        return;

    const QString type = source->trimmed("outboundDataType");
    PropertyTree properties = *source->child("outboundProperties");
    properties.name = "inboundProperties";
    for (PropertyTree &destination : result.document.child("destinationConnectors")->children) {
        const QString before = destination.trimmed("transformer/inboundDataType");
        if (before == type)
            continue;
        // An imported transformer that did nothing must not start to convert the message. The
        // other destinations keep sending the type that their receivers expect.
        const PropertyTree *steps = destination.find("transformer/elements");
        if (destination.number("metaDataId", 0) == result.connector
            && destination.trimmed("transformer/outboundDataType") == before
            && destination.trimmed("transformer/outboundTemplate").isEmpty()
            && (!steps || steps->children.empty())) {
            destination.set("transformer/outboundDataType", type.toUtf8());
            putChild(*destination.child("transformer"), *source->child("outboundProperties"));
        }
        destination.set("transformer/inboundDataType", type.toUtf8());
        putChild(*destination.child("transformer"), properties);
        result.notes << u"The inbound data type of \"%1\" is now %2, to match the source."_s.arg(
            destination.trimmed("name"), type);
    }
}

} // namespace

Result<PartImport> importChannelPart(const ChannelConfig &channel, const QByteArray &xml,
                                     const PartTarget &target)
{
    PartImport result;
    ASSIGN_OR_RETURN(const PropertyTree part, readExport(xml, result.notes));
    result.document = channel.document;
    result.document.set("destinationConnectors", {});
    if (part.name == "connector" && part.child("properties")) {
        placeConnector(channel, part, result);
    } else if ((part.name == "filter" || part.name == "transformer") && part.child("elements")) {
        RETURN_IF_ERROR(placeSteps(channel, part, target, result));
    } else {
        return Error{ErrorCode::Invalid,
                     u"The file is not an exported connector, filter or transformer"_s};
    }
    if (part.name != "filter")
        alignInboundTypes(result);
    return result;
}

} // namespace millrace::authoring
