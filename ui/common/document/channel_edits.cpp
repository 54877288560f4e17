// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/channel_edits.h"

#include "engine/authoring/built_in_channels.h"
#include "engine/base/literals.h"
#include "engine/model/settings/property_values.h"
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

PropertyTree &made(PropertyTree &tree, QByteArrayView path)
{
    if (!tree.find(path))
        tree.set(path, {});
    return *tree.find(path);
}

// Returns whether the user has changed a setting of a connector of this type, here or in OIE.
bool isCustomized(const PropertySpec &spec, const PropertyTree &properties,
                  const PropertyTree &starting)
{
    const bool alwaysQueues = properties.flag("destinationConnectorProperties/queueEnabled", false)
        && !properties.flag("destinationConnectorProperties/sendFirst", false);
    if (alwaysQueues && (spec.key.endsWith("/queueEnabled") || spec.key.endsWith("/sendFirst")))
        return true;
    const QByteArray value = properties.value(spec.key, spec.defaultValue).trimmed();
    return value != spec.defaultValue && value != starting.value(spec.key, spec.defaultValue);
}

// Returns the starting properties of `type`, with the customized ones of `old` that it shares.
PropertyTree convertedProperties(const PropertyTree &old, const ConnectorTypeInfo &type,
                                 const ConnectorTypeInfo *before)
{
    const PropertyTree starting = authoring::startingProperties(type);
    PropertyTree properties = starting;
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

    if (!before)
        return properties;

    // Carry over only customized values, because starting values such as the response differ
    // between types.
    const PropertyTree oldStarting = authoring::startingProperties(*before);
    for (const PropertySpec &spec : before->properties) {
        const auto same = std::ranges::find(type.properties, spec.key, &PropertySpec::key);
        if (same != type.properties.end() && !isOptionalSetting(type, *same)
            && same->kind != PropertyKind::Encoding && !isCustomized(spec, old, oldStarting))
            properties.set(same->key, starting.value(same->key));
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

    *connector->child("properties") = std::move(*properties);
    connector->set("transportName", name);
    if (!isRecalled) {
        authoring::applySettingRules(document, *connector, type, authoring::startingRules(type));
        markTypeAsChosen(document, *connector);
    }
    remember(document, *connector, oldName, old);
    remember(document, *connector, "unedited", *connector->child("properties"));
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

MetaDataId addDestination(PropertyTree &document, const QString &name,
                          const ConnectorTypeInfo &type)
{
    PropertyTree &connector = authoring::appendDestination(document, name, type);
    markTypeAsChosen(document, connector);
    return MetaDataId(connector.number("metaDataId", 0));
}

MetaDataId cloneDestination(PropertyTree &document, MetaDataId metaDataId, const QString &name)
{
    if (metaDataId == sourceMetaDataId || !connectorElement(document, metaDataId))
        return 0;
    const MetaDataId id = authoring::takeNextMetaDataId(document);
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
