// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/settings/property_values.h"

#include "engine/model/config/retry_settings.h"
#include "engine/model/settings/encoding_setting.h"
#include "engine/model/settings/setting_schema.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// The result is empty or ends with a slash.
QByteArray parentPrefix(const QByteArray &key)
{
    return key.left(key.lastIndexOf('/') + 1);
}

void removeSetting(PropertyTree &properties, const QByteArray &key)
{
    const QByteArray prefix = parentPrefix(key);
    const QByteArray name = key.mid(prefix.size());
    if (PropertyTree *parent = properties.find(prefix))
        std::erase_if(parent->children,
                      [&](const PropertyTree &each) { return each.name == name; });
}

const PropertySpec *specByKey(const ConnectorTypeInfo &type, const QByteArray &key)
{
    const auto found = std::ranges::find(type.properties, key, &PropertySpec::key);
    return found == type.properties.end() ? nullptr : &*found;
}

bool conditionHolds(const ConnectorTypeInfo &type, const PropertyTree &properties,
                    const QByteArray &key, const std::vector<QByteArray> &values)
{
    PropertySpec dependent;
    dependent.shownWhenKey = key;
    dependent.shownWhenValues = values;
    return isShown(dependent, type.properties, properties);
}

bool isElementWanted(const ConnectorTypeInfo &type, const OptionalElement &element,
                     const PropertyTree &properties)
{
    if (!element.whenValues.empty())
        return conditionHolds(type, properties, element.whenKey, element.whenValues);
    const PropertySpec *spec = specByKey(type, element.whenKey);
    return spec && propertyValue(*spec, properties).trimmed() != spec->defaultValue;
}

// Elements that share a path are told apart by the conditions of their settings.
bool isSettingOf(const ConnectorTypeInfo &type, const OptionalElement &element,
                 const PropertySpec &spec, const PropertyTree &properties)
{
    if (!spec.key.startsWith(element.path + '/'))
        return false;
    for (const PropertySpec *link = &spec; link; link = specByKey(type, link->shownWhenKey)) {
        if (link->shownWhenKey == element.whenKey)
            return isShown(*link, type.properties, properties);
    }
    return true;
}

void completeOptionalElement(const ConnectorTypeInfo &type, const OptionalElement &element,
                             PropertyTree &properties)
{
    if (!properties.find(element.path))
        properties.set(element.path, {});
    PropertyTree &tree = *properties.find(element.path);
    const PropertyTree empty{tree.name, element.attributes, {}, {}};
    if (tree.attributes.empty())
        tree.attributes = element.attributes;
    else if (tree.attribute("class") != empty.attribute("class"))
        tree = empty;
    for (const PropertySpec &spec : type.properties) {
        if (properties.find(spec.key) || !isSettingOf(type, element, spec, properties))
            continue;
        setPropertyValue(spec, properties, propertyValue(spec, properties));
        if (const auto found = type.elementClasses.find(spec.key);
            found != type.elementClasses.end())
            properties.find(spec.key)->attributes = {{"class", found->second}};
    }
}

} // namespace

QByteArray propertyValue(const PropertySpec &spec, const PropertyTree &properties)
{
    if (spec.kind == PropertyKind::Encoding)
        return encodingValue(properties, spec.key, spec.defaultValue);
    if (spec.kind != PropertyKind::ElementChoice)
        return properties.value(spec.key, spec.defaultValue);
    if (const PropertyTree *parent = properties.find(parentPrefix(spec.key))) {
        for (const PropertyChoice &choice : spec.choices) {
            if (choice.value != spec.defaultValue && parent->child(choice.value))
                return choice.value;
        }
    }
    return spec.defaultValue;
}

void setPropertyValue(const PropertySpec &spec, PropertyTree &properties, const QByteArray &value)
{
    if (spec.kind == PropertyKind::ElementChoice) {
        for (const PropertyChoice &choice : spec.choices) {
            const QByteArray path = parentPrefix(spec.key) + choice.value;
            if (choice.value != value)
                removeSetting(properties, path);
            else if (!value.isEmpty() && !properties.find(path))
                properties.set(path, {});
        }
    } else if (spec.kind == PropertyKind::Encoding) {
        setEncodingValue(properties, spec.key, value, spec.defaultValue);
    } else if (spec.kind == PropertyKind::ChoiceSet) {
        properties.set(spec.key, {});
        std::vector<PropertyTree> &items = properties.find(spec.key)->children;
        items.clear();
        for (const QByteArray &item : value.split(',')) {
            if (!item.isEmpty())
                items.push_back({spec.itemName, {}, item, {}});
        }
    } else if (spec.kind == PropertyKind::WeekDays) { // OIE indexes this array without checking.
        properties.set(spec.key, {});
        properties.find(spec.key)->children.assign(8, PropertyTree{"boolean", {}, "false", {}});
    } else {
        properties.set(spec.key, value);
    }
}

std::vector<PropertySpec> effectiveSpecs(std::vector<PropertySpec> specs,
                                         const PropertyTree &properties)
{
    for (PropertySpec &spec : specs) {
        if (!spec.protocolKey.isEmpty()) {
            const auto protocol = std::ranges::find(specs, spec.protocolKey, &PropertySpec::key);
            if (protocol != specs.end()
                && propertyValue(*protocol, properties).trimmed() != protocol->defaultValue) {
                spec.kind = PropertyKind::Text;
                spec.target = TemplateTarget::RemoteFolder;
            }
        }
        if (!spec.scriptWhenKey.isEmpty() && properties.flag(spec.scriptWhenKey, false)) {
            spec.kind = PropertyKind::Script;
            spec.use = PropertyUse::Literal;
        }
    }
    return specs;
}

bool resolvesAtStart(const PropertySpec &spec)
{
    // The names in a list of map variables are taken literally, even one like "${name}".
    if (spec.kind == PropertyKind::TextList && spec.key.endsWith("Variables"))
        return false;

    // OIE reads these as numbers, so it could not load a file that has a variable there.
    for (const char *parent : {"sourceConnectorProperties/", "destinationConnectorProperties/",
                               "pollConnectorProperties/"}) {
        if (spec.key.startsWith(parent))
            return false;
    }

    // The queue reads these, and not the connector.
    if (spec.key == RetrySettings::giveUpKey || spec.key == RetrySettings::longestIntervalKey)
        return false;

    switch (spec.kind) {
    case PropertyKind::Text:
    case PropertyKind::Number:
    case PropertyKind::Password:
    case PropertyKind::Port:
    case PropertyKind::HostName:
    case PropertyKind::Folder:
    case PropertyKind::File:
    case PropertyKind::Duration:
    case PropertyKind::Encoding:
    case PropertyKind::NameValues:
    case PropertyKind::TextList:
    case PropertyKind::StringMap:
    case PropertyKind::Records: return spec.use == PropertyUse::Literal;
    default: return false;
    }
}

bool hasVariable(const QByteArray &text)
{
    static const QRegularExpression reference(uR"(\$!?\{?[A-Za-z_])"_s);
    return text.contains('$') && reference.match(QString::fromUtf8(text)).hasMatch();
}

std::vector<PropertySpec> editableSpecs(const ConnectorTypeInfo &type,
                                        const PropertyTree &properties)
{
    std::vector<PropertySpec> specs = effectiveSpecs(type.properties, properties);
    for (PropertySpec &spec : specs) {
        // A connector binds the variables in SQL itself.
        const bool isSql = spec.kind == PropertyKind::MultiLine
            && spec.syntax == PropertySyntax::Sql;
        if (isSql || resolvesAtStart(spec))
            spec.use = PropertyUse::Template;
    }
    return specs;
}

bool isInUse(const PropertySpec &spec, const ConnectorTypeInfo &type,
             const PropertyTree &properties)
{
    const auto [first, last] = type.settingConditions.equal_range(spec.key);
    return isShown(spec, type.properties, properties)
        && std::all_of(first, last, [&](const auto &each) { return each.second(properties); });
}

bool isOptionalSetting(const ConnectorTypeInfo &type, const PropertySpec &spec)
{
    return spec.kind == PropertyKind::ElementChoice
        || std::ranges::any_of(type.optionalElements, [&](const OptionalElement &element) {
               return spec.key == element.path || spec.key.startsWith(element.path + '/');
           });
}

void updateOptionalElements(const ConnectorTypeInfo &type, PropertyTree &properties,
                            const QByteArray &changedKey)
{
    for (const OptionalElement &element : type.optionalElements) {
        if (element.whenKey != changedKey && !changedKey.startsWith(element.path + '/'))
            continue;
        const auto active = std::ranges::find_if(
            type.optionalElements, [&](const OptionalElement &each) {
                return each.path == element.path && isElementWanted(type, each, properties);
            });
        if (active != type.optionalElements.end()) {
            completeOptionalElement(type, *active, properties);
        } else if (element.whenKey == changedKey) {
            // An element stays if its switch would vanish with it, and could not be turned on
            // again.
            PropertyTree without = properties;
            removeSetting(without, element.path);
            const PropertySpec *spec = specByKey(type, changedKey);
            if (!spec || isInUse(*spec, type, without) || !isInUse(*spec, type, properties))
                properties = std::move(without);
        }
    }
}

bool isActionAvailable(const ConnectorTypeInfo &type, const ConnectorActionInfo &action,
                       const PropertyTree &properties)
{
    const PropertySpec *anchor = specByKey(type, action.afterKey);
    return anchor && isShown(*anchor, type.properties, properties)
        && conditionHolds(type, properties, action.shownWhenKey, action.shownWhenValues);
}

void applySettingChanges(const ConnectorTypeInfo &type, PropertyTree &properties,
                         const std::vector<SettingChange> &changes)
{
    for (const SettingChange &change : changes) {
        properties.set(change.key, change.text);
        properties.find(change.key)->children = change.children;
        updateOptionalElements(type, properties, change.key);
    }
}

} // namespace millrace
