// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/channel/outline_rows.h"

#include "ui/channel/channel_outline.h"
#include "ui/channel/connector_pane.h"
#include "ui/core/message_text.h"

namespace millrace::ui {

namespace {

QString countDetail(size_t count)
{
    return count == 0 ? QString() : QString::number(count);
}

void addStepRows(std::vector<OutlineRow> &rows, const ChannelId &channel,
                 const ConnectorConfig &connector)
{
    const int depth = rows.back().depth + 1;
    const auto add = [&](const QString &text, StepPart part, size_t count) {
        const StepPlace place{connector.metaDataId, part};
        rows.push_back({text, {PageId::Steps, channel, place}, depth, countDetail(count)});
    };
    add(ChannelOutline::tr("Filter"), StepPart::Filter, connector.filter.rules.size());
    add(ChannelOutline::tr("Transformer"), StepPart::Transformer,
        connector.transformer.steps.size());
    if (!connector.isSource())
        add(ChannelOutline::tr("Response"), StepPart::ResponseTransformer,
            connector.responseTransformer ? connector.responseTransformer->steps.size() : 0);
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
                                     Trace,   Tests, History};
    return !target.subject.isEmpty() && pages.contains(target.page);
}

std::vector<OutlineRow> outlineRows(const ChannelConfig &channel, const EditorProblems &problems)
{
    const ChannelId &id = channel.id;
    std::vector<OutlineRow> rows{
        {ChannelOutline::tr("Summary"), {PageId::Channel, id, SummaryPlace()}},
        {ChannelOutline::tr("Source"), targetForConnector(id, sourceMetaDataId), 0,
         channel.source.transportName}};
    addStepRows(rows, id, channel.source);
    rows.push_back({ChannelOutline::tr("Destinations"),
                    {PageId::Channel, id, ConnectorPlace()},
                    0,
                    countDetail(channel.destinations.size())});
    for (const ConnectorConfig &destination : channel.destinations) {
        rows.push_back({connectorLabel(destination.metaDataId, destination.name),
                        targetForConnector(id, destination.metaDataId), 1,
                        destination.enabled ? QString() : ChannelOutline::tr("disabled"),
                        destination.enabled});
        addStepRows(rows, id, destination);
    }
    rows.push_back({ChannelOutline::tr("Scripts"), {PageId::Channel, id, ScriptPlace()}});
    rows.push_back({ChannelOutline::tr("Messages"), {PageId::Messages, id}});
    rows.push_back({ChannelOutline::tr("Tests"), {PageId::Tests, id}});
    rows.push_back({ChannelOutline::tr("Revisions"), {PageId::History, id}});
    for (const EditorProblems::Entry &problem : problems.entries) {
        for (const size_t at : outlinePath(rows, problem.target))
            ++(problem.severity == ProblemSeverity::Error ? rows[at].errors : rows[at].warnings);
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
