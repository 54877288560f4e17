// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/outline_rows.h"

#include "engine/authoring/connector_types.h"
#include "engine/base/literals.h"
#include "engine/model/scripts/script_text.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/step_text.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/channel/connector_text.h"
#include "ui/editor/channel/storage_table_model.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct OutlineTr
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::OutlineRows)
};

QString countDetail(size_t count)
{
    return count == 0 ? u"–"_s : QString::number(count);
}

void addStepRows(std::vector<OutlineRow> &rows, const ChannelId &channel,
                 const ConnectorConfig &connector)
{
    const int depth = rows.back().depth + 1;
    const auto add = [&](const QString &text, StepPart part, size_t count) {
        const StepPlace place{connector.metaDataId, part};
        rows.push_back({text, {PageId::Steps, channel, place}, depth, countDetail(count)});
    };
    add(OutlineTr::tr("Filter"), StepPart::Filter, connector.filter.rules.size());
    add(OutlineTr::tr("Transformer"), StepPart::Transformer,
        listedStepCount(connector.transformer));
    if (!connector.isSource())
        add(OutlineTr::tr("Response"), StepPart::ResponseTransformer,
            connector.responseTransformer ? listedStepCount(*connector.responseTransformer) : 0);
}

// Both targets are on the same page.
bool sectionContains(const NavigationTarget &section, const NavigationTarget &target)
{
    if (section.at<std::monostate>())
        return true;
    if (section.place.index() != target.place.index())
        return false;
    if (const auto *steps = section.at<StepPlace>())
        return steps->isSameList(*target.at<StepPlace>());
    if (const auto *part = section.at<TabPlace>())
        return part->tab == target.at<TabPlace>()->tab;
    if (section.at<ItemPlace>())
        return section.place == target.place;
    const auto *settings = section.at<ConnectorPlace>();
    if (!settings)
        return true;
    const std::optional<MetaDataId> connector = target.at<ConnectorPlace>()->connector;
    return settings->connector ? settings->connector == connector : connector != sourceMetaDataId;
}

} // namespace

bool isChannelSection(const NavigationTarget &target)
{
    using enum PageId;
    static const QList<PageId> pages{Channel, Steps, ConnectorText, Messages,
                                     Trace,   Tests, Review,        History};
    return !target.subject.isEmpty() && pages.contains(target.page);
}

std::vector<OutlineRow> outlineRows(const EditedChannel &edited, const ChannelList &channels)
{
    const ChannelConfig &channel = edited.config();
    const ChannelId &id = channel.id;
    std::vector<OutlineRow> rows{{OutlineTr::tr("Summary"),
                                  {PageId::Channel, id, SummaryPlace()},
                                  0,
                                  StorageTableModel::modeTitle(channel.storageMode)},
                                 {OutlineTr::tr("Source"), targetForConnector(id, sourceMetaDataId),
                                  0, channel.source.transportName}};
    rows.back().longDetail = endpointText(authoring::connectorTypes(), channel.source, channels);
    addStepRows(rows, id, channel.source);
    rows.push_back({OutlineTr::tr("Destinations"),
                    {PageId::Channel, id, ConnectorPlace()},
                    0,
                    countDetail(channel.destinations.size())});
    for (const ConnectorConfig &destination : channel.destinations) {
        rows.push_back({connectorLabel(destination.metaDataId, destination.name),
                        targetForConnector(id, destination.metaDataId), 1,
                        destination.enabled ? QString() : OutlineTr::tr("off"),
                        destination.enabled});
        addStepRows(rows, id, destination);
    }

    const ChannelScripts &scripts = channel.scripts;
    const QStringList texts{scripts.preprocessing, scripts.postprocessing, scripts.deploy,
                            scripts.undeploy};
    rows.push_back(
        {OutlineTr::tr("Scripts"),
         {PageId::Channel, id, ScriptPlace()},
         0,
         countDetail(size_t(texts.size() - std::ranges::count_if(texts, isEmptyScript)))});
    const ChannelSnapshot *snapshot = edited.snapshot();
    rows.push_back(
        {.text = OutlineTr::tr("Messages"), .target = {PageId::Messages, id}, .startsGroup = true});
    rows.push_back({OutlineTr::tr("Tests"), {PageId::Tests, id}});
    rows.push_back({OutlineTr::tr("Review"), {PageId::Review, id}});
    rows.push_back({OutlineTr::tr("Revisions"),
                    {PageId::History, id},
                    0,
                    countDetail(snapshot ? size_t(snapshot->revision) : 0)});
    for (const EditorProblems::Entry &problem : edited.problems().entries) {
        for (const size_t at : outlinePath(rows, problem.target))
            ++(problem.isError ? rows[at].errors : rows[at].warnings);
    }
    return rows;
}

std::vector<size_t> outlinePath(const std::vector<OutlineRow> &rows, NavigationTarget target)
{
    if (target.page == PageId::ConnectorText)
        target = targetForConnector(
            target.subject,
            target.at<ConnectorPlace>()
                ? target.at<ConnectorPlace>()->connector.value_or(sourceMetaDataId)
                : sourceMetaDataId);
    else if (target.page == PageId::Trace)
        target.page = PageId::Messages;
    // A row that matches follows any less specific one that does.
    std::vector<size_t> path;
    for (size_t at = rows.size(); at-- > 0;) {
        const NavigationTarget &own = rows[at].target;
        const bool isOnPath = path.empty() ? own.isSamePage(target) && sectionContains(own, target)
                                           : rows[at].depth < rows[path.front()].depth;
        if (isOnPath)
            path.insert(path.begin(), at);
    }
    return path;
}

} // namespace millrace::ui
