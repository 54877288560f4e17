// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/change_location.h"

#include "engine/authoring/connector_element.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/model/config/script_elements.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/settings/setting_schema.h"
#include "engine/model/workspace/java_settings.h"
#include "ui/common/document/step_edits.h"

#include <algorithm>

namespace millrace::ui {

namespace {

using FoundChange = std::optional<ChangeLocation>;

// The same element in both versions. One that is missing is empty.
struct Versions
{
    const PropertyTree &before;
    const PropertyTree &after;

    bool differ() const { return before != after; }
    Versions at(QByteArrayView path) const
    {
        static const PropertyTree missing;
        const PropertyTree *old = before.find(path);
        const PropertyTree *now = after.find(path);
        return {old ? *old : missing, now ? *now : missing};
    }
    // Returns the name of the first child that differs and is not `ignored`, or an empty array.
    QByteArray changedChild(const QByteArrayList &ignored = {}) const
    {
        for (const PropertyTree *side : {&after, &before}) {
            for (const PropertyTree &child : side->children) {
                if (!ignored.contains(child.name) && at(child.name).differ())
                    return child.name;
            }
        }
        return {};
    }
    // Extends `path` to the first innermost element that differs.
    QByteArray changedLeaf(QByteArray path) const
    {
        for (QByteArray child; !(child = at(path).changedChild()).isEmpty();)
            path += '/' + child;
        return path;
    }
    ChangeLocation textAt(ProblemLocation location) const
    {
        return {std::move(location), QString::fromUtf8(before.text), QString::fromUtf8(after.text)};
    }
};

FoundChange changeOfSummary(const Versions &channel)
{
    const std::pair<const char *, QString> scripts[] = {
        {"preprocessingScript", u"Preprocessor"_s},
        {"postprocessingScript", u"Postprocessor"_s},
        {"deployScript", u"Deploy"_s},
        {"undeployScript", u"Undeploy"_s}};
    for (const auto &[element, name] : scripts) {
        if (channel.at(element).differ())
            return channel.at(element).textAt({{}, ProblemPart::Scripts, name});
    }

    const QByteArray child = channel.changedChild(
        {"sourceConnector", "destinationConnectors", "nextMetaDataId", "revision"});
    if (child.isEmpty())
        return std::nullopt;

    const QByteArray path = channel.changedLeaf(child);
    const bool isJavaMode = readJavaMode(channel.before) != readJavaMode(channel.after);
    QString resourcesItem = isJavaMode ? u"java"_s : u"resources"_s;
    if (savedLevels(channel.before) != savedLevels(channel.after))
        resourcesItem = u"warningLevels"_s;
    const std::pair<const char *, QString> items[] = {
        {"properties/attachmentProperties", u"attachments"_s},
        {"properties/metaDataColumns", u"metaDataColumns"_s},
        {"properties/resourceIds", resourcesItem},
        {"properties/messageStorageMode", u"storage"_s},
        {"properties/encryptData", u"storage"_s},
        {"properties/encryptAttachments", u"storage"_s},
        {"properties/encryptCustomMetaData", u"storage"_s},
        {"properties/remove", u"storage"_s},
        {"exportData/dependencyIds", u"dependencies"_s}};
    for (const auto &[prefix, item] : items) {
        if (path.startsWith(prefix))
            return ChangeLocation{{{}, ProblemPart::Summary, item}};
    }
    return ChangeLocation{{{}, ProblemPart::Summary, QString::fromUtf8(path)}};
}

// Finds a destination that was added, removed or moved.
FoundChange changeOfDestinations(const std::vector<ConnectorConfig> &before,
                                 const std::vector<ConnectorConfig> &after)
{
    const auto [old, now] = std::ranges::mismatch(before, after, {}, &ConnectorConfig::metaDataId,
                                                  &ConnectorConfig::metaDataId);
    if (old == before.end() && now == after.end())
        return std::nullopt;
    const MetaDataId id = now != after.end() ? now->metaDataId
        : after.empty()                      ? old->metaDataId
                                             : after.back().metaDataId;
    return ChangeLocation{{id, ProblemPart::Properties}};
}

// Returns the steps in execution order. The helper steps of a mapping table only follow the others.
std::vector<PropertyTree> editedSteps(const PropertyTree &list)
{
    std::vector<PropertyTree> steps;
    for (const size_t at : scriptElementOrder(list)) {
        if (!authoring::mapping::isHelperStep(list.children[at]))
            steps.push_back(list.children[at]);
    }
    return steps;
}

PropertyTree unnumbered(PropertyTree element)
{
    std::erase_if(element.children,
                  [](const PropertyTree &child) { return child.name == "sequenceNumber"; });
    for (PropertyTree &child : element.children)
        child = unnumbered(std::move(child));
    return element;
}

// `list` has the connector and the part.
FoundChange changeOfSteps(const Versions &steps, ProblemLocation list)
{
    const std::vector<PropertyTree> oldOrder = editedSteps(steps.before);
    const std::vector<PropertyTree> order = editedSteps(steps.after);
    for (size_t row = 0; row < order.size(); ++row) {
        const PropertyTree &now = order[row];
        list.item = now.trimmed("sequenceNumber");
        if (row >= oldOrder.size())
            return ChangeLocation{list};
        const Versions step{oldOrder[row], now};
        if (unnumbered(step.before) == unnumbered(now))
            continue;
        // Steps were added, removed or moved if a later one differs too.
        const auto restOf = [row](const std::vector<PropertyTree> &all) {
            std::vector<PropertyTree> rest;
            for (size_t at = row + 1; at < all.size(); ++at)
                rest.push_back(unnumbered(all[at]));
            return rest;
        };
        if (step.before.name != now.name || restOf(oldOrder) != restOf(order))
            return ChangeLocation{list};
        if (const FoundChange inner = stepChildren(now)
                ? changeOfSteps(step.at("properties/children"), list)
                : std::nullopt)
            return inner;
        list.field = step.changedChild({"name", "sequenceNumber", "enabled", "operator"});
        if (list.field == "properties") // An Iterator has its settings in there.
            list.field += '/' + step.at("properties").changedChild();
        return list.field.isEmpty() ? ChangeLocation{list} : step.at(list.field).textAt(list);
    }
    return oldOrder.size() > order.size() ? FoundChange(ChangeLocation{list}) : std::nullopt;
}

FoundChange changeOfSettings(const ConnectorConfig &before, const ConnectorConfig &after)
{
    const ProblemLocation form{after.metaDataId, ProblemPart::Properties};
    const Versions properties{before.properties, after.properties};
    if (before.transportName != after.transportName)
        return ChangeLocation{form};
    if (!properties.differ())
        return std::nullopt;
    const ConnectorTypeInfo *type = findConnectorType(authoring::connectorTypes(),
                                                      after.transportName, after.mode);
    if (!type)
        return ChangeLocation{form};
    for (const PropertySpec &spec : type->properties) {
        const bool differs = properties.at(spec.key).differ()
            || propertyValue(spec, before.properties) != propertyValue(spec, after.properties);
        if (differs && spec.kind != PropertyKind::Hidden
            && isShown(spec, type->properties, after.properties))
            return properties.at(spec.key).textAt(
                {after.metaDataId, ProblemPart::Properties, QString::fromUtf8(spec.key)});
    }
    return ChangeLocation{form};
}

FoundChange changeOfConnector(const ChannelConfig &before, const ChannelConfig &after,
                              MetaDataId id)
{
    if (const FoundChange change = changeOfSettings(*before.connector(id), *after.connector(id)))
        return change;

    const auto elementOf = [id](const ChannelConfig &channel) -> const PropertyTree & {
        return *connectorElement(const_cast<PropertyTree &>(channel.document), id);
    };

    const Versions connector{elementOf(before), elementOf(after)};
    const std::pair<const char *, ProblemPart> parts[] = {
        {"filter", ProblemPart::Filter},
        {"transformer", ProblemPart::Transformer},
        {"responseTransformer", ProblemPart::ResponseTransformer}};
    for (const auto &[name, part] : parts) {
        const Versions holder = connector.at(name);
        if (!holder.differ())
            continue;
        if (const FoundChange change = changeOfSteps(holder.at("elements"), {id, part}))
            return change;
        ProblemLocation location{id, part};
        for (const char *element :
             {"inboundDataType", "outboundDataType", "inboundProperties", "outboundProperties"}) {
            if (location.field.isEmpty() && holder.at(element).differ())
                location.field = holder.changedLeaf(element);
        }
        return ChangeLocation{location};
    }

    return connector.differ() ? FoundChange(ChangeLocation{{id, ProblemPart::Properties}})
                              : std::nullopt;
}

} // namespace

ChangeLocation locateChange(const ChannelConfig &before, const ChannelConfig &after)
{
    FoundChange change = changeOfSummary({before.document, after.document});
    if (!change)
        change = changeOfDestinations(before.destinations, after.destinations);
    if (!change)
        change = changeOfConnector(before, after, sourceMetaDataId);
    for (const ConnectorConfig &destination : after.destinations) {
        if (!change)
            change = changeOfConnector(before, after, destination.metaDataId);
    }
    return change.value_or(ChangeLocation());
}

} // namespace millrace::ui
