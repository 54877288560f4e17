// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/editor_problems.h"

#include "ui/editor/problems/problem_list.h"

namespace millrace::ui {

std::map<MetaDataId, int> EditorProblems::errorsByConnector() const
{
    std::map<MetaDataId, int> counts;
    for (const Entry &entry : entries) {
        if (entry.connector && entry.isError)
            ++counts[*entry.connector];
    }
    return counts;
}

NavigationTarget targetForConnector(const ChannelId &channel, MetaDataId connector)
{
    return {PageId::Channel, channel, ConnectorPlace{connector}};
}

EditorProblems editorProblems(const ChannelId &channel, const ProblemList &problems)
{
    EditorProblems found{.entries = {}, .blockingReason = problems.blockingReason(channel)};
    for (const ChannelProblem &problem : problems.problemsOf(channel)) {
        const NavigationTarget target = ProblemList::targetFor(channel, problem);
        const bool isOnSummary = target.at<SummaryPlace>();
        found.entries.push_back(
            {target, problem.isError(), isOnSummary ? std::nullopt : problem.location.connector});
    }
    return found;
}

} // namespace millrace::ui
