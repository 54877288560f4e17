// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/channel_edits.h"

#include "engine/authoring/built_in_channels.h"
#include "engine/base/literals.h"
#include "engine/model/settings/encoding_setting.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/workspace/java_settings.h"
#include "ui/common/document/follow_ups.h"
#include "ui/common/document/type_memory.h"

#include <algorithm>

namespace millrace::ui {

namespace {

// The parts of <properties> that several connector types have.
const char *const sharedParts[] = {"sourceConnectorProperties", "destinationConnectorProperties",
                                   "pollConnectorProperties", "listenerConnectorProperties"};

std::vector<PropertyTree> *destinationElements(PropertyTree &document)
{
    PropertyTree *list = document.child("destinationConnectors");
    return list ? &list->children : nullptr;
}

auto findDestination(std::vector<PropertyTree> &destinations, MetaDataId metaDataId)
{
    return std::find_if(destinations.begin(), destinations.end(), [&](const PropertyTree &element) {
        return element.number("metaDataId", -1) == metaDataId;
    });
}

MetaDataId takeNextId(PropertyTree &document)
{
    qint64 next = document.number("nextMetaDataId", 1);
    if (const auto *destinations = destinationElements(document)) {
        for (const PropertyTree &element : *destinations)
            next = std::max(next, element.number("metaDataId", 0) + 1);
    }
    document.set("nextMetaDataId", QByteArray::number(next + 1));
    return MetaDataId(next);
}

PropertyTree element(const QByteArray &name)
{
    PropertyTree tree;
    tree.name = name;
    tree.attributes = {{"version", fileVersion}};
    return tree;
}

// Returns a transformer without steps that has the same inbound and outbound data type.
PropertyTree emptyTransformer(const QByteArray &name, const QByteArray &dataType,
                              const PropertyTree *properties)
{
    PropertyTree transformer = element(name);
    transformer.children.push_back({"elements", {}, {}, {}});
    transformer.set("inboundDataType", dataType);
    transformer.set("outboundDataType", dataType);
    for (const char *side : {"inboundProperties", "outboundProperties"}) {
        if (!properties)
            continue;
        PropertyTree copy = *properties;
        copy.name = side;
        transformer.children.push_back(std::move(copy));
    }
    return transformer;
}

PropertyTree &made(PropertyTree &tree, QByteArrayView path)
{
    if (!tree.find(path))
        tree.set(path, {});
    return *tree.find(path);
}

// With OIE's defaults, a new listener is open to the network and some destinations send nothing.
QByteArray initialValue(const ConnectorTypeInfo &type, const PropertySpec &spec)
{
    if (spec.kind == PropertyKind::HostName && spec.key.startsWith("listenerConnectorProperties/"))
        return "127.0.0.1";
    if (spec.key == type.payloadKey && spec.kind == PropertyKind::MultiLine
        && spec.syntax == PropertySyntax::Plain && spec.defaultValue.isEmpty())
        return "${message.encodedData}";
    return spec.kind == PropertyKind::Encoding ? QByteArray(encodingAsDeclared) : spec.defaultValue;
}

// Returns the default properties of `type`, with the customized ones of `old` that it shares.
PropertyTree convertedProperties(const PropertyTree &old, const ConnectorTypeInfo &type,
                                 const ConnectorTypeInfo *before)
{
    PropertyTree properties = defaultProperties(type);
    for (const char *shared : sharedParts) {
        PropertyTree *target = properties.child(shared);
        const PropertyTree *kept = old.child(shared);
        if (target && kept)
            *target = *kept;
    }

    // Changing the type must not turn off TLS or authentication if both types have them.
    for (const OptionalElement &optional : type.optionalElements) {
        if (const PropertyTree *kept = old.find(optional.path)) {
            made(properties, optional.path) = *kept;
            updateOptionalElements(type, properties, optional.whenKey);
        }
    }

    // Carry over only customized values, because defaults such as the response differ between
    // types.
    for (const PropertySpec &spec : before ? before->properties : std::vector<PropertySpec>()) {
        const auto same = std::ranges::find(type.properties, spec.key, &PropertySpec::key);
        if (same != type.properties.end() && !isOptionalSetting(type, *same)
            && same->kind != PropertyKind::Encoding
            && old.value(spec.key, spec.defaultValue).trimmed() == spec.defaultValue)
            properties.set(same->key, initialValue(type, *same));
    }
    return properties;
}

// Copies the shared settings that the user has changed between `then` and `now` to the recalled
// `properties` of `type`. Like any change of the type, this never turns off TLS or authentication.
void copySharedEdits(const PropertyTree &then, const PropertyTree &now,
                     const ConnectorTypeInfo &type, PropertyTree &properties)
{
    for (const char *shared : sharedParts) {
        if (then.child(shared) && now.child(shared) && properties.child(shared))
            copyChangedChildren(*then.child(shared), *now.child(shared), *properties.child(shared));
    }
    for (const OptionalElement &optional : type.optionalElements) {
        const PropertyTree *before = then.find(optional.path);
        const PropertyTree *edited = now.find(optional.path);
        if (!edited || (before && *before == *edited))
            continue;
        // A choice, such as the authentication type, has only one of its elements at a time.
        const auto choice = std::ranges::find(type.properties, optional.whenKey,
                                              &PropertySpec::key);
        if (choice != type.properties.end() && choice->kind == PropertyKind::ElementChoice)
            setPropertyValue(*choice, properties, edited->name);
        made(properties, optional.path) = *edited;
        updateOptionalElements(type, properties, optional.whenKey);
    }
}

} // namespace

PropertyTree defaultProperties(const ConnectorTypeInfo &type)
{
    PropertyTree properties = element("properties");
    properties.attributes.insert(properties.attributes.begin(), {"class", type.propertiesClass});
    for (const PropertySpec &spec : type.properties) {
        if (!isOptionalSetting(type, spec) || spec.kind == PropertyKind::Encoding)
            setPropertyValue(spec, properties, initialValue(type, spec));
    }

    for (const OptionalElement &optional : type.optionalElements)
        updateOptionalElements(type, properties, optional.whenKey);
    for (const char *shared : sharedParts) {
        if (PropertyTree *part = properties.child(shared))
            part->attributes = {{"version", fileVersion}};
    }

    // OIE does not deploy a connector without this setting.
    for (const char *part : {"sourceConnectorProperties", "destinationConnectorProperties"}) {
        if (PropertyTree *shared = properties.child(part))
            shared->children.push_back({"resourceIds",
                                        {{"class", "linked-hash-map"}},
                                        {},
                                        {{"entry",
                                          {},
                                          {},
                                          {{"string", {}, "Default Resource", {}},
                                           {"string", {}, "[Default Resource]", {}}}}}});
    }

    for (const auto &[path, className] : type.elementClasses) {
        if (PropertyTree *part = properties.find(path))
            part->attributes = {{"class", className}};
    }
    return properties;
}

void setConnectorType(PropertyTree &document, MetaDataId metaDataId, const ConnectorTypeInfo &type,
                      const ConnectorTypeInfo *before, std::optional<int> port)
{
    PropertyTree *connector = connectorElement(document, metaDataId);
    if (!connector)
        return;

    const PropertyTree old = made(*connector, "properties");
    const QByteArray oldName = connector->value("transportName").trimmed();
    const QByteArray name = type.transportName.toUtf8();
    const PropertyTree unedited = recall(*connector, "unedited").value_or(old);
    std::optional<PropertyTree> properties = name == oldName ? std::nullopt
                                                             : recall(*connector, name);
    const bool isRecalled = properties.has_value();
    if (isRecalled) {
        copySharedEdits(unedited, old, type, *properties);
    } else {
        properties = convertedProperties(old, type, before);
        if (port)
            properties->set("listenerConnectorProperties/port", QByteArray::number(*port));
    }

    remember(document, *connector, oldName, old);
    remember(document, *connector, "unedited", *properties);
    *connector->child("properties") = std::move(*properties);
    connector->set("transportName", name);
    if (!isRecalled)
        markTypeAsChosen(document, *connector);
}

void recallOptionalElements(PropertyTree &document, MetaDataId metaDataId,
                            const ConnectorTypeInfo &type, const PropertyTree &before)
{
    PropertyTree *connector = connectorElement(document, metaDataId);
    if (!connector)
        return;
    for (const OptionalElement &optional : type.optionalElements) {
        if (optional.whenValues.empty()) // It has only the value that the user has just entered.
            continue;
        const auto keyOf = [&optional](const PropertyTree *element) {
            return element ? QByteArray(optional.path + ' ' + element->attribute("class"))
                           : QByteArray();
        };
        const PropertyTree *old = before.find(optional.path);
        PropertyTree *now = connector->find(QByteArray("properties/" + optional.path));
        if (keyOf(old) == keyOf(now))
            continue;
        if (const auto earlier = now ? recall(*connector, keyOf(now)) : std::nullopt)
            *now = *earlier;
        if (old)
            remember(document, *connector, keyOf(old), *old);
    }
}

void setDataType(PropertyTree &transformer, DataSide side, const DataTypeDescription &type)
{
    const bool isInbound = side == DataSide::Inbound;
    transformer.set(isInbound ? "inboundDataType" : "outboundDataType", type.name.toUtf8());
    PropertyTree properties = element(isInbound ? "inboundProperties" : "outboundProperties");
    properties.attributes.insert(properties.attributes.begin(), {"class", type.propertiesClass});
    // OIE takes an empty list of column widths for records without any column.
    for (const PropertySpec &spec : type.properties) {
        if (spec.kind != PropertyKind::NumberList && spec.kind != PropertyKind::TextList)
            properties.set(spec.key, spec.defaultValue);
    }
    // "….hl7v2.HL7v2DataTypeProperties" has parts such as "….hl7v2.HL7v2BatchProperties".
    const QByteArray family = QByteArray(type.propertiesClass).replace("DataTypeProperties", "");
    for (PropertyTree &part : properties.children) {
        if (!part.children.empty())
            part.attributes = {{"class", family + part.name.left(1).toUpper() + part.name.mid(1)},
                               {"version", fileVersion}};
    }
    if (PropertyTree *old = transformer.child(properties.name))
        *old = std::move(properties);
    else
        transformer.children.push_back(std::move(properties));
}

MetaDataId addDestination(PropertyTree &document, const QString &name,
                          const ConnectorTypeInfo &type)
{
    const MetaDataId id = takeNextId(document);
    PropertyTree connector = element("connector");
    connector.set("metaDataId", QByteArray::number(id));
    connector.set("name", name.toUtf8());
    connector.children.push_back(defaultProperties(type));
    inheritResources(connector, document);
    const QByteArray dataType =
        document.value("sourceConnector/transformer/outboundDataType", "HL7V2").trimmed();
    const PropertyTree *properties = document.find(
        "sourceConnector/transformer/outboundProperties");
    connector.children.push_back(emptyTransformer("transformer", dataType, properties));
    connector.children.push_back(emptyTransformer("responseTransformer", dataType, properties));
    PropertyTree filter = element("filter");
    filter.children.push_back({"elements", {}, {}, {}});
    connector.children.push_back(std::move(filter));
    connector.set("transportName", type.transportName.toUtf8());
    connector.set("mode", "DESTINATION");
    connector.set("enabled", "true");
    connector.set("waitForPrevious", "true");
    markTypeAsChosen(document, connector);
    if (!document.child("destinationConnectors"))
        document.set("destinationConnectors", {});
    document.child("destinationConnectors")->children.push_back(std::move(connector));
    return id;
}

MetaDataId cloneDestination(PropertyTree &document, MetaDataId metaDataId, const QString &name)
{
    if (metaDataId == sourceMetaDataId || !connectorElement(document, metaDataId))
        return 0;
    const MetaDataId id = takeNextId(document);
    auto &destinations = *destinationElements(document);
    const auto original = findDestination(destinations, metaDataId);
    PropertyTree copy = *original;
    copy.set("metaDataId", QByteArray::number(id));
    copy.set("name", name.toUtf8());
    destinations.insert(original + 1, std::move(copy));
    return id;
}

void removeDestination(PropertyTree &document, MetaDataId metaDataId)
{
    auto *destinations = destinationElements(document);
    if (!destinations)
        return;
    if (const auto found = findDestination(*destinations, metaDataId); found != destinations->end())
        destinations->erase(found);
}

void moveDestination(PropertyTree &document, MetaDataId metaDataId, int row)
{
    auto *destinations = destinationElements(document);
    if (!destinations)
        return;
    const auto found = findDestination(*destinations, metaDataId);
    if (found == destinations->end())
        return;
    PropertyTree moved = std::move(*found);
    destinations->erase(found);
    row = std::clamp(row, 0, int(destinations->size()));
    destinations->insert(destinations->begin() + row, std::move(moved));
}

void setMetaDataColumns(PropertyTree &document, const std::vector<MetaDataColumn> &columns)
{
    authoring::replaceMetaDataColumns(document, columns);
}

void setDependencies(PropertyTree &document, const std::vector<ChannelId> &ids)
{
    PropertyTree &list = made(document, "exportData/dependencyIds");
    list.children.clear();
    for (const ChannelId &id : ids)
        list.children.push_back({"string", {}, id.toUtf8(), {}});
}

void setAttachmentHandler(PropertyTree &document, const AttachmentHandlerConfig &handler)
{
    PropertyTree &element = made(document, "properties/attachmentProperties");
    if (const QByteArray before = element.value("type").trimmed();
        before != handler.type.toUtf8()) {
        remember(document, document, "attachments " + before, element);
        if (const auto earlier = recall(document, "attachments " + handler.type.toUtf8())) {
            element = *earlier;
            return;
        }
    }
    element.set("className", handler.className.toUtf8());
    element.set("type", handler.type.toUtf8());
    PropertyTree &entries = made(element, "properties");
    entries.children.clear();
    for (auto it = handler.properties.begin(); it != handler.properties.end(); ++it)
        entries.children.push_back(
            {"entry",
             {},
             {},
             {{"string", {}, it.key().toUtf8(), {}}, {"string", {}, it.value().toUtf8(), {}}}});
}

QString freeDestinationName(const ChannelConfig &channel, const QString &base, MetaDataId id)
{
    const auto isTaken = [&](const QString &name) {
        return std::any_of(
            channel.destinations.begin(), channel.destinations.end(),
            [&](const ConnectorConfig &destination) { return destination.name == name; });
    };
    for (int number = id;; ++number) {
        const QString name = u"%1 %2"_s.arg(base).arg(number);
        if (!isTaken(name))
            return name;
    }
}

} // namespace millrace::ui
