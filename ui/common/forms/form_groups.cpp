// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/form_groups.h"

#include "engine/authoring/connector_forms.h"
#include "engine/base/literals.h"
#include "engine/model/config/retry_settings.h"
#include "ui/common/forms/property_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <span>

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
    Address,
    General,
    Connection,
    Batch,
    Schedule,
    Table,
    Authentication,
    Tls,
    Response,
    Queue,
    Options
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

// Returns the table that `spec` is, or that it replaces by a variable. Otherwise returns null.
const PropertySpec *tableSettingOf(const PropertySpec &spec, const std::vector<PropertySpec> &specs)
{
    if (isTableSetting(spec))
        return &spec;

    const bool isSwitch = spec.kind == PropertyKind::Flag && spec.shownWhenKey.isEmpty();
    const auto flag = std::ranges::find(specs, isSwitch ? spec.key : spec.shownWhenKey,
                                        &PropertySpec::key);
    if (flag == specs.end() || flag->kind != PropertyKind::Flag || flag->rank != PropertyRank::Rare)
        return nullptr;
    const auto table = std::ranges::find_if(specs, [&flag](const PropertySpec &other) {
        return other.shownWhenKey == flag->key && isTableSetting(other);
    });
    return table == specs.end() ? nullptr : &*table;
}

// Returns the group of the settings that belong to no other. It is General if the connector has no
// address line, because it cannot be set up without them.
OrderedGroup remainingGroupOf(const std::vector<PropertySpec> &specs,
                              const std::vector<PropertySpec> &address)
{
    if (address.empty())
        return {GroupOrder::General, generalTitle()};
    const bool polls =
        std::ranges::count(specs, QByteArray("pollConnectorProperties"), parentElementOf) > 0;
    const bool isAboutFiles = std::ranges::any_of(address, [polls](const PropertySpec &spec) {
        return spec.protocolKey.isEmpty() ? spec.kind == PropertyKind::Folder : polls;
    });
    return {GroupOrder::Connection,
            isAboutFiles ? FormGroupsTr::tr("Files") : FormGroupsTr::tr("Connection")};
}

// The order of the settings in General.
enum class GeneralOrder { Input, Template, Queue, Response, Code };

// Returns nothing for a setting that is neither about the queue nor about the response.
std::optional<GeneralOrder> deliveryOrderOf(const PropertySpec &spec,
                                            const std::vector<PropertySpec> &specs)
{
    if (spec.key.endsWith("/queueEnabled") || spec.key.endsWith("/sendFirst")
        || spec.key.endsWith("/respondAfterProcessing"))
        return GeneralOrder::Queue;

    const auto isValidation = [](const PropertySpec &each) {
        return each.key.endsWith("/validateResponse") && each.defaultValue == "true";
    };
    const bool judgesResponse = std::ranges::any_of(specs, isValidation)
        ? isValidation(spec)
        : spec.key == RetrySettings::failsOnNackKey;
    if (judgesResponse || spec.key.endsWith("/responseVariable"))
        return GeneralOrder::Response;
    return std::nullopt;
}

// Code is last, since it takes all the height that is left.
GeneralOrder generalOrderOf(const PropertySpec &spec, const std::vector<PropertySpec> &specs)
{
    if (isEditorKind(spec.kind))
        return isCode(spec) ? GeneralOrder::Code : GeneralOrder::Template;
    return deliveryOrderOf(spec, specs).value_or(GeneralOrder::Input);
}

std::optional<OrderedGroup> connectorGroupOf(const PropertySpec &spec,
                                             const std::vector<PropertySpec> &specs)
{
    using enum GroupOrder;
    if (deliveryOrderOf(spec, specs))
        return OrderedGroup{General, generalTitle()};
    if (spec.key.endsWith("/processBatch") || spec.key.endsWith("/firstResponse"))
        return OrderedGroup{Batch, batchTitle()};
    if (spec.group == PropertyGroup::Authentication)
        return OrderedGroup{Authentication, FormGroupsTr::tr("Authentication")};
    if (spec.group == PropertyGroup::Tls)
        return OrderedGroup{Tls, FormGroupsTr::tr("TLS")};
    if (const PropertySpec *table = tableSettingOf(spec, specs);
        table && table->rank == PropertyRank::Usual)
        return OrderedGroup{Table, specText(table->label)};
    if (spec.group == PropertyGroup::Response)
        return OrderedGroup{Response, FormGroupsTr::tr("Response")};

    const bool isRare = spec.rank == PropertyRank::Rare;
    const bool isContent = isEditorKind(spec.kind) || spec.kind == PropertyKind::Encoding
        || spec.group == PropertyGroup::Content;
    const bool choosesScript = std::ranges::count(specs, spec.key, &PropertySpec::scriptWhenKey)
        > 0;
    if ((isContent && !isRare) || choosesScript)
        return OrderedGroup{General, generalTitle()};

    const QByteArray head = parentElementOf(spec);
    constexpr QByteArrayView queueElement = "destinationConnectorProperties";
    if (head == queueElement || spec.shownWhenKey.startsWith(queueElement)
        || head == "sourceConnectorProperties")
        return OrderedGroup{Queue, FormGroupsTr::tr("Queue")};
    if (head == "pollConnectorProperties")
        return OrderedGroup{Schedule, FormGroupsTr::tr("Schedule")};
    if (isRare)
        return OrderedGroup{Options, FormGroupsTr::tr("Options")};
    return std::nullopt;
}

void addToGroup(std::vector<FormGroup> &groups, FormGroup group, const PropertySpec &spec)
{
    auto found = std::ranges::find(groups, group.title, &FormGroup::title);
    if (found == groups.end())
        found = groups.insert(found, std::move(group));
    found->specs.push_back(spec);
}

// Puts each switch that no shownWhenKey names directly below its own switch, or else first.
void raiseUnnamedSwitches(std::vector<PropertySpec> &specs)
{
    for (auto spec = specs.begin(); spec != specs.end(); ++spec) {
        if (!authoring::isUnnamedSwitch(*spec))
            continue;
        const auto own = std::ranges::find(specs.begin(), spec, spec->shownWhenKey,
                                           &PropertySpec::key);
        std::rotate(own == spec ? specs.begin() : own + 1, spec, spec + 1);
    }
}

// Moves each switch before the first setting that it reveals.
void raiseSwitches(std::vector<PropertySpec> &specs)
{
    for (auto spec = specs.begin(); spec != specs.end();) {
        const auto own = std::ranges::find(spec + 1, specs.end(), spec->shownWhenKey,
                                           &PropertySpec::key);
        if (own == specs.end())
            ++spec;
        else
            std::rotate(spec, own, own + 1);
    }
}

} // namespace

QString generalTitle()
{
    return FormGroupsTr::tr("General");
}

QString batchTitle()
{
    return FormGroupsTr::tr("Batch");
}

QString helpHeadingOfTab(const QString &title)
{
    if (title == FormGroupsTr::tr("Queue"))
        return u"Queues"_s;
    if (title == FormGroupsTr::tr("Schedule"))
        return u"Polling"_s;
    return title == batchTitle() ? u"Batches"_s : QString();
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
    const std::vector<PropertySpec> address = authoring::addressSpecs(specs);
    const OrderedGroup remaining = remainingGroupOf(specs, address);
    std::vector<FormGroup> groups{{{}, FormColumn::Left, address},
                                  {generalTitle(), FormColumn::Left, {}}};
    std::map<QString, GroupOrder> orders{{QString(), GroupOrder::Address},
                                         {generalTitle(), GroupOrder::General}};
    for (const PropertySpec &spec : specs) {
        if (std::ranges::count(address, spec.key, &PropertySpec::key) > 0)
            continue;
        const OrderedGroup group = connectorGroupOf(spec, specs).value_or(remaining);
        orders.emplace(group.title, group.order);
        addToGroup(groups, {group.title, FormColumn::Left, {}}, spec);
    }

    std::ranges::stable_sort(groups, {},
                             [&orders](const FormGroup &group) { return orders.at(group.title); });
    for (FormGroup &group : std::span(groups).subspan(1)) {
        std::ranges::stable_sort(group.specs, {}, [&specs](const PropertySpec &spec) {
            return generalOrderOf(spec, specs);
        });
        // What a switch reveals must not push it down.
        raiseUnnamedSwitches(group.specs);
        raiseSwitches(group.specs);
    }
    return groups;
}

} // namespace millrace::ui
