// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/workspace_parts.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/xml_tree.h"

#include <variant>

namespace millrace {

namespace {

std::set<ChannelId> readIdSet(const PropertyTree &tree, QByteArrayView path)
{
    std::set<ChannelId> ids;
    for (const PropertyTree &id : childrenOf(tree, path))
        ids.insert(trimmedText(id));
    return ids;
}

// <null> represents destinations that are added later.
AlertConnectors readConnectors(const PropertyTree &tree)
{
    AlertConnectors connectors;
    for (const PropertyTree &id : childrenOf(tree, "enabledConnectors")) {
        if (id.name == "null")
            connectors.newDestinations = true;
        else
            connectors.enabled.insert(trimmedText(id).toInt());
    }
    for (const PropertyTree &id : childrenOf(tree, "disabledConnectors")) {
        if (id.name != "null")
            connectors.disabled.insert(trimmedText(id).toInt());
    }
    return connectors;
}

AlertChannels readAlertChannels(const PropertyTree &tree)
{
    AlertChannels channels;
    channels.newChannelSource = tree.flag("newChannelSource", false);
    channels.newChannelDestination = tree.flag("newChannelDestination", false);
    channels.enabled = readIdSet(tree, "enabledChannels");
    channels.disabled = readIdSet(tree, "disabledChannels");
    for (const PropertyTree &entry : childrenOf(tree, "partialChannels")) {
        if (entry.children.size() == 2) // <string> the channel's id, <alertConnectors>
            channels.partial.emplace(trimmedText(entry.children[0]),
                                     readConnectors(entry.children[1]));
    }
    return channels;
}

AlertTrigger readTrigger(const PropertyTree &tree)
{
    AlertTrigger trigger;
    // The class name may be abbreviated or fully qualified.
    trigger.isSupported = tree.attribute("class").endsWith("efaultTrigger");
    for (const PropertyTree &type : childrenOf(tree, "errorEventTypes")) {
        if (const auto known = errorEventTypeFromName(trimmedText(type)))
            trigger.types.insert(*known);
    }
    trigger.regex = tree.string("regex");
    if (const PropertyTree *channels = tree.child("alertChannels"))
        trigger.channels = readAlertChannels(*channels);
    return trigger;
}

// Leaves an element missing if its value is empty, and keeps the white space around an equal value.
void updateAlertName(PropertyTree &tree, QByteArrayView path, const QString &text)
{
    if (tree.trimmed(path) != text)
        tree.set(path, text.toUtf8());
}

void updateAlertText(PropertyTree &tree, QByteArrayView path, const QString &text)
{
    if (tree.string(path) != text)
        tree.set(path, text.toUtf8());
}

// Returns the list at `path` without its items.
std::vector<PropertyTree> &emptiedList(PropertyTree &tree, QByteArrayView path)
{
    PropertyTree &list = ensureElement(tree, path);
    list.text.clear();
    list.children.clear();
    return list.children;
}

void writeAlertConnectors(PropertyTree &tree, const AlertConnectors &connectors)
{
    const auto write = [&tree](const char *path, const std::set<MetaDataId> &ids, bool hasNull) {
        std::vector<PropertyTree> &list = emptiedList(tree, path);
        for (const MetaDataId id : ids)
            list.push_back(element("int", QByteArray::number(id)));
        if (hasNull)
            list.push_back(element("null"));
    };
    write("enabledConnectors", connectors.enabled, connectors.newDestinations);
    write("disabledConnectors", connectors.disabled, !connectors.newDestinations);
}

void writeAlertChannels(PropertyTree &tree, const AlertChannels &channels)
{
    tree.set("newChannelSource", flagText(channels.newChannelSource));
    tree.set("newChannelDestination", flagText(channels.newChannelDestination));
    for (const auto &[path, ids] : {std::pair("enabledChannels", &channels.enabled),
                                    std::pair("disabledChannels", &channels.disabled)}) {
        std::vector<PropertyTree> &list = emptiedList(tree, path);
        for (const ChannelId &id : *ids)
            list.push_back(element("string", id.toUtf8()));
    }

    const std::vector<PropertyTree> oldEntries = childrenOf(tree, "partialChannels");
    std::vector<PropertyTree> &entries = emptiedList(tree, "partialChannels");
    for (const auto &[id, connectors] : channels.partial) {
        PropertyTree entry{
            "entry", {}, {}, {element("string", id.toUtf8()), element("alertConnectors")}};
        for (const PropertyTree &old : oldEntries) {
            if (old.children.size() == 2 && trimmedText(old.children[0]) == id)
                entry = old;
        }
        writeAlertConnectors(entry.children[1], connectors);
        entries.push_back(std::move(entry));
    }
}

void updateAlertTrigger(PropertyTree &tree, const AlertTrigger &trigger)
{
    const AlertTrigger old = readTrigger(tree);
    if (old.channels != trigger.channels)
        writeAlertChannels(ensureElement(tree, "alertChannels"), trigger.channels);
    if (old.types != trigger.types) {
        std::vector<PropertyTree> &types = ensureElement(tree, "errorEventTypes").children;
        std::erase_if(types, [&trigger](const PropertyTree &type) {
            const auto known = errorEventTypeFromName(trimmedText(type));
            return known && !trigger.types.contains(*known);
        });
        for (const ErrorEventType type : trigger.types) {
            if (!old.types.contains(type))
                types.push_back(element("errorEventType", errorEventTypeName(type).toUtf8()));
        }
    }
    updateAlertText(tree, "regex", trigger.regex);
}

// Returns the item at `index` of the list at `path`, adding items as necessary.
PropertyTree &ensureListItem(PropertyTree &tree, QByteArrayView path, size_t index,
                             const PropertyTree &newItem)
{
    std::vector<PropertyTree> &items = ensureElement(tree, path).children;
    if (items.size() <= index)
        items.resize(index + 1, newItem);
    return items[index];
}

void updateAlertGroup(PropertyTree &tree, const AlertActionGroup &group)
{
    const PropertyTree newAction{
        "alertAction", {}, {}, {element("protocol"), element("recipient")}};
    for (size_t at = 0; at < group.actions.size(); ++at) {
        PropertyTree &action = ensureListItem(tree, "actions", at, newAction);
        updateAlertName(action, "protocol", group.actions[at].protocol);
        updateAlertName(action, "recipient", group.actions[at].recipient);
    }
    updateAlertText(tree, "subject", group.subject);
    updateAlertText(tree, "template", group.bodyTemplate);
}

// A setting that OIE does not have. It is an entry of two strings in the alert's <properties>,
// because OIE refuses a file with an element that it does not know. Zero is not written.
struct AlertProperty
{
    QString key;
    int maximum;
    std::variant<int *, bool *> value;
};

std::vector<AlertProperty> alertProperties(Alert &alert)
{
    constexpr int limit = AlertConditions::maxLimit;
    constexpr int lastMinute = 24 * 60 - 1;
    AlertConditions &conditions = alert.conditions;
    return {{u"millrace.maxWaiting"_s, limit, &conditions.maxWaiting},
            {u"millrace.maxWaitingMinutes"_s, limit, &conditions.maxWaitingMinutes},
            {u"millrace.maxFailingMinutes"_s, limit, &conditions.maxFailingMinutes},
            {u"millrace.maxSilentMinutes"_s, limit, &conditions.maxSilentMinutes},
            {u"millrace.maxAttentionMinutes"_s, limit, &conditions.maxAttentionMinutes},
            {u"millrace.quietFromMinute"_s, lastMinute, &conditions.quietHours.from},
            {u"millrace.quietUntilMinute"_s, lastMinute, &conditions.quietHours.until},
            {u"millrace.quietWeekends"_s, 1, &conditions.quietHours.includesWeekends},
            {u"millrace.notifyDesktop"_s, 1, &alert.notifiesDesktop}};
}

bool isAlertEntry(const PropertyTree &entry, const QString &key)
{
    return entry.children.size() == 2 && trimmedText(entry.children[0]) == key;
}

QString alertPropertyText(const PropertyTree &document, const QString &key)
{
    for (const PropertyTree &entry : childrenOf(document, "properties")) {
        if (isAlertEntry(entry, key))
            return trimmedText(entry.children[1]);
    }
    return u"0"_s;
}

Result<void> readAlertProperties(const PropertyTree &document, Alert &alert)
{
    for (const AlertProperty &property : alertProperties(alert)) {
        bool isNumber = false;
        const int number = alertPropertyText(document, property.key).toInt(&isNumber);
        if (!isNumber || number < 0 || number > property.maximum) {
            return Error{ErrorCode::Invalid,
                         u"Alert \"%1\": %2 must be a number from 0 to %3"_s.arg(
                             alert.name, property.key, QString::number(property.maximum))};
        }
        std::visit([number](auto *value) { *value = number; }, property.value);
    }
    return {};
}

void updateAlertProperties(Alert &alert)
{
    for (const AlertProperty &property : alertProperties(alert)) {
        const int number = std::visit([](auto *value) { return int(*value); }, property.value);
        if (alertPropertyText(alert.document, property.key).toInt() == number)
            continue;
        std::vector<PropertyTree> &entries = ensureElement(alert.document, "properties").children;
        std::erase_if(entries,
                      [&](const auto &entry) { return isAlertEntry(entry, property.key); });
        if (number != 0) {
            entries.push_back({"entry",
                               {},
                               {},
                               {element("string", property.key.toUtf8()),
                                element("string", QByteArray::number(number))}});
        }
    }
}

} // namespace

Result<Alert> readAlert(PropertyTree document)
{
    Alert alert;
    alert.id = document.trimmed("id");
    alert.name = document.trimmed("name");
    if (alert.id.isEmpty() || alert.name.isEmpty())
        return Error{ErrorCode::Invalid, u"An alert has no <id> or no <name>"_s};
    alert.enabled = document.flag("enabled", false);
    if (const PropertyTree *trigger = document.child("trigger"))
        alert.trigger = readTrigger(*trigger);
    for (const PropertyTree &tree : childrenOf(document, "actionGroups")) {
        AlertActionGroup group;
        group.subject = tree.string("subject");
        group.bodyTemplate = tree.string("template");
        for (const PropertyTree &action : childrenOf(tree, "actions"))
            group.actions.push_back({action.trimmed("protocol"), action.trimmed("recipient")});
        alert.actionGroups.push_back(std::move(group));
    }
    RETURN_IF_ERROR(readAlertProperties(document, alert));
    alert.document = std::move(document);
    return alert;
}

Result<Alert> readStoredAlert(const QByteArray &xml)
{
    Result<PropertyTree> document = readXml(xml);
    return document ? readAlert(std::move(*document)) : document.error();
}

QByteArray writeAlert(const Alert &alert)
{
    return writeProperties(alert.document).chopped(1);
}

void setEnabled(Alert &alert, bool enabled)
{
    alert.enabled = enabled;
    alert.document.set("enabled", enabled ? "true" : "false");
}

void updateDocument(Alert &alert)
{
    PropertyTree &document = alert.document;
    updateAlertName(document, "id", alert.id);
    updateAlertName(document, "name", alert.name);
    if (document.flag("enabled", false) != alert.enabled)
        setEnabled(alert, alert.enabled);
    if (alert.trigger.isSupported) {
        PropertyTree trigger = document.child("trigger")
            ? *document.child("trigger")
            : PropertyTree{"trigger", {{"class", "defaultTrigger"}}, {}, {}};
        updateAlertTrigger(trigger, alert.trigger);
        if (!trigger.children.empty())
            ensureElement(document, "trigger") = std::move(trigger);
    }
    const PropertyTree newGroup{
        "alertActionGroup", {}, {}, {element("actions"), element("subject"), element("template")}};
    for (size_t at = 0; at < alert.actionGroups.size(); ++at)
        updateAlertGroup(ensureListItem(document, "actionGroups", at, newGroup),
                         alert.actionGroups[at]);
    updateAlertProperties(alert);
}

void removeAction(Alert &alert, size_t group, size_t action)
{
    std::vector<AlertAction> &actions = alert.actionGroups[group].actions;
    actions.erase(actions.begin() + std::ptrdiff_t(action));
    std::vector<PropertyTree> &elements =
        alert.document.child("actionGroups")->children[group].child("actions")->children;
    elements.erase(elements.begin() + std::ptrdiff_t(action));
}

std::optional<ChannelScripts> readGlobalScripts(const PropertyTree &map)
{
    ChannelScripts scripts;
    bool found = false;
    for (const PropertyTree &entry : map.children) {
        // A configuration map may have the same keys, but its values are not plain strings.
        if (entry.name != "entry" || entry.children.size() != 2
            || !entry.children[1].children.empty())
            return std::nullopt;
        const QString key = trimmedText(entry.children[0]);
        const std::pair<QLatin1String, QString *> known[] = {
            {QLatin1String("Deploy"), &scripts.deploy},
            {QLatin1String("Undeploy"), &scripts.undeploy},
            {QLatin1String("Shutdown"), &scripts.undeploy}, // Before version 3.1.
            {QLatin1String("Preprocessor"), &scripts.preprocessing},
            {QLatin1String("Postprocessor"), &scripts.postprocessing},
        };
        for (const auto &[name, text] : known) {
            if (key == name) {
                *text = QString::fromUtf8(entry.children[1].text);
                found = true;
            }
        }
    }
    return found ? std::optional(std::move(scripts)) : std::nullopt;
}

void readChannelDependencies(const PropertyTree &list, std::vector<ChannelConfig> &channels)
{
    for (const PropertyTree &tree : list.children) {
        const ChannelId dependent = tree.trimmed("dependentId");
        const ChannelId dependency = tree.trimmed("dependencyId");
        for (ChannelConfig &channel : channels) {
            if (channel.id == dependent && !dependency.isEmpty())
                addDependency(channel, dependency);
        }
    }
}

} // namespace millrace
