// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/forms/form_groups.h"

#include "ui/forms/property_check.h"

#include <QCoreApplication>

#include <algorithm>

namespace millrace::ui {

namespace {

struct FormGroupsTr
{
    Q_DECLARE_TR_FUNCTIONS(FormGroups)
};

QByteArray parentElementOf(const PropertySpec &spec)
{
    return spec.key.contains('/') ? spec.key.left(spec.key.indexOf('/')) : QByteArray();
}

FormGroup dataTypeGroupOf(const PropertySpec &spec)
{
    const QByteArray head = parentElementOf(spec);
    if (head == "serializationProperties")
        return {FormGroupsTr::tr("Serialization"), FormColumn::Left, {}};
    if (head == "deserializationProperties")
        return {FormGroupsTr::tr("Deserialization"), FormColumn::Left, {}};
    if (head == "batchProperties")
        return {FormGroupsTr::tr("Batch"), FormColumn::Left, {}};
    if (head == "responseGenerationProperties")
        return {FormGroupsTr::tr("Response generation"), FormColumn::Right, {}};
    if (head == "responseValidationProperties")
        return {FormGroupsTr::tr("Response validation"), FormColumn::Right, {}};
    return {FormGroupsTr::tr("Content"), FormColumn::Left, {}};
}

// The order of a connector's groups.
enum class GroupOrder {
    Connection,
    Content,
    Queue,
    Own,
    Authentication,
    Tls,
    Response,
    Options,
    Last
};

struct OrderedGroup
{
    GroupOrder order;
    QString title;
};

bool isTableSetting(const PropertySpec &spec)
{
    return spec.kind == PropertyKind::NameValues || spec.kind == PropertyKind::StringMap
        || spec.kind == PropertyKind::Records || spec.kind == PropertyKind::TextList;
}

// Returns the setting after which a folded group is named, if `spec` is in such a group. That is a
// table, with the switch that replaces it by a variable; a rare switch that brings up an address,
// such as a proxy's; or the switch between SQL and a script.
const PropertySpec *leaderOf(const PropertySpec &spec, const std::vector<PropertySpec> &specs)
{
    if (isTableSetting(spec))
        return &spec;
    const QByteArray &flag = spec.kind == PropertyKind::Flag && spec.shownWhenKey.isEmpty()
        ? spec.key
        : spec.shownWhenKey;
    const auto flagSpec = std::ranges::find(specs, flag, &PropertySpec::key);
    if (flagSpec == specs.end() || flagSpec->kind != PropertyKind::Flag
        || flagSpec->rank != PropertyRank::Rare)
        return nullptr;
    for (const PropertySpec &other : specs) {
        if (other.shownWhenKey == flag && isTableSetting(other))
            return &other;
        if ((other.shownWhenKey == flag && other.kind == PropertyKind::HostName
             && other.rank == PropertyRank::Rare)
            || (other.scriptWhenKey == flag && flag == spec.key))
            return &*flagSpec;
    }
    return nullptr;
}

OrderedGroup connectorGroupOf(const PropertySpec &spec, const std::vector<PropertySpec> &specs)
{
    using enum GroupOrder;
    if (spec.group == PropertyGroup::Authentication)
        return {Authentication, FormGroupsTr::tr("Authentication")};
    if (spec.group == PropertyGroup::Tls)
        return {Tls, FormGroupsTr::tr("TLS")};
    if (const PropertySpec *leader = leaderOf(spec, specs))
        return {Own, specText(leader->label)};
    if (spec.group == PropertyGroup::Response)
        return {Response, FormGroupsTr::tr("Response")};

    const QByteArray head = parentElementOf(spec);
    const bool isRare = spec.rank == PropertyRank::Rare;
    constexpr QByteArrayView queueElement = "destinationConnectorProperties";
    if (head == queueElement || spec.shownWhenKey.startsWith(queueElement)) {
        return isRare ? OrderedGroup{Last, FormGroupsTr::tr("Queue options")}
                      : OrderedGroup{Queue, FormGroupsTr::tr("Queue")};
    }
    if (isRare)
        return {Options, FormGroupsTr::tr("Options")};
    if (head == "sourceConnectorProperties")
        return {Queue, FormGroupsTr::tr("Processing and response")};
    if (head == "pollConnectorProperties")
        return {Queue, FormGroupsTr::tr("Schedule")};
    if (isEditorKind(spec.kind) || spec.kind == PropertyKind::Encoding
        || spec.group == PropertyGroup::Content)
        return {Content, FormGroupsTr::tr("Content")};
    return {Connection, connectionTitle()};
}

void addToGroup(std::vector<FormGroup> &groups, FormGroup group, const PropertySpec &spec)
{
    auto found = std::ranges::find(groups, group.title, &FormGroup::title);
    if (found == groups.end())
        found = groups.insert(found, std::move(group));
    found->specs.push_back(spec);
}

} // namespace

QString connectionTitle()
{
    return FormGroupsTr::tr("Connection");
}

std::vector<FormGroup> dataTypeGroups(const std::vector<PropertySpec> &specs)
{
    std::vector<FormGroup> groups;
    for (const PropertySpec &spec : specs)
        addToGroup(groups, dataTypeGroupOf(spec), spec);
    if (!groups.empty() && std::ranges::count(groups, FormColumn::Left, &FormGroup::column) == 0)
        groups.back().column = FormColumn::Left;
    std::ranges::stable_sort(groups, {}, &FormGroup::column);
    return groups;
}

std::vector<FormGroup> connectorGroups(const std::vector<PropertySpec> &specs)
{
    std::vector<std::pair<OrderedGroup, const PropertySpec *>> placed;
    for (const PropertySpec &spec : specs)
        placed.emplace_back(connectorGroupOf(spec, specs), &spec);
    // A template comes after the short settings of its group, because it grows with its text.
    std::ranges::stable_sort(placed, {}, [](const auto &each) {
        return std::pair(each.first.order,
                         isEditorKind(each.second->kind) && !isCode(*each.second));
    });
    std::vector<FormGroup> groups;
    for (const auto &[group, spec] : placed) {
        const FormColumn column = group.order < GroupOrder::Queue ? FormColumn::Left
                                                                  : FormColumn::Right;
        addToGroup(groups, {group.title, column, {}, group.order > GroupOrder::Queue}, *spec);
    }
    return groups;
}

} // namespace millrace::ui
