// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/errors/problem_groups.h"

#include "engine/model/monitoring/channel_state.h"

#include <map>

namespace millrace {

namespace {

bool hasRemedyOutsideChannel(const ChannelProblem &problem)
{
    // The remedy for a template's Java class is a setting of the channel.
    return !problem.has(ProblemTrait::Java)
        && (!problem.location.isInChannel() || problem.isAboutPruner());
}

// Returns an empty string for a problem that is listed by itself.
QString sharedCauseOf(const ChannelProblem &problem)
{
    const ProblemLocation &at = problem.location;
    if (!problem.cause.isEmpty() || at.isInChannel())
        return problem.cause;

    // A script has only one syntax error, but its wording depends on the code around it.
    const QString script = u"script %1 %2"_s.arg(QString::number(int(at.part)), at.item);
    return problem.isError() ? script
                             : u"%1:%2 %3"_s.arg(script, QString::number(at.line), problem.text());
}

// A connector whose URL needs a driver also reports that the driver needs the JVM.
bool repeatsMissingDriver(const ChannelProblem &problem, const CheckedChannel &channel)
{
    return problem.has(ProblemTrait::Java)
        && std::ranges::any_of(channel.problems, [&problem](const ChannelProblem &other) {
               return other.is("missing-jdbc-driver"_code) && other.where == problem.where;
           });
}

class ProblemGrouper
{
public:
    explicit ProblemGrouper(TargetMachine machine)
        : m_isElsewhere(machine == TargetMachine::Another)
    {}

    void add(const ChannelProblem &problem, const CheckedChannel &channel)
    {
        if (problem.isAboutPruner() && !channel.hasMessages)
            return;
        if (m_isElsewhere && repeatsMissingDriver(problem, channel))
            return;

        ProblemGroup &group = groupFor(problem, channel.id);
        ++group.count;
        if (!channel.name.isEmpty() && !group.channelNames.endsWith(channel.name))
            group.channelNames << channel.name;
    }

    std::vector<ProblemGroup> take()
    {
        // That more channels may want a port adds nothing to the error that two of them do.
        std::erase_if(m_groups, [this](const ProblemGroup &group) {
            return group.problem.is("shared-port"_code) && !group.isError
                && m_indexes.contains({true, group.problem.cause});
        });
        return std::move(m_groups);
    }

private:
    ProblemGroup &groupFor(const ChannelProblem &problem, const ChannelId &id)
    {
        const bool isLeftToServer = m_isElsewhere && problem.has(ProblemTrait::DependsOnMachine);
        const bool isError = !isLeftToServer
            && (problem.isError() || problem.is("shared-port/both-start"_code));
        const QString cause = isLeftToServer && problem.is("missing-plugin"_code)
            ? u"plugins of %1"_s.arg(id)
            : sharedCauseOf(problem);
        if (!cause.isEmpty()) {
            const auto [known, isNew] = m_indexes.try_emplace({isError, cause}, m_groups.size());
            if (!isNew)
                return m_groups[known->second];
        }

        m_groups.push_back({.problem = problem,
                            .channel = hasRemedyOutsideChannel(problem) ? ChannelId() : id,
                            .count = 0,
                            .isError = isError,
                            .isLeftToServer = isLeftToServer});
        return m_groups.back();
    }

    const bool m_isElsewhere;
    std::vector<ProblemGroup> m_groups;
    std::map<std::pair<bool, QString>, size_t> m_indexes; // By isError and cause.
};

} // namespace

std::vector<ProblemGroup> groupProblems(std::vector<CheckedChannel> channels, TargetMachine machine)
{
    std::ranges::sort(channels, [](const CheckedChannel &a, const CheckedChannel &b) {
        const int order = a.name.compare(b.name, Qt::CaseInsensitive);
        return order == 0 ? a.id < b.id : order < 0;
    });

    ProblemGrouper grouper(machine);
    for (const CheckedChannel &channel : channels) {
        for (const ChannelProblem &problem : channel.problems)
            grouper.add(problem, channel);
    }
    return grouper.take();
}

bool hasReceivedMessages(const ChannelSnapshot &channel)
{
    return channel.lastMessageDate != 0 || !channel.areStatisticsKnown
        || channel.statistics.lifetime.received > 0;
}

bool isWorkspaceWarning(const ChannelProblem &problem)
{
    return !problem.isError() && hasRemedyOutsideChannel(problem);
}

} // namespace millrace
