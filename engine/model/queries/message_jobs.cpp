// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/queries/message_jobs.h"

#include <QDateTime>

namespace millrace {

ReprocessRequest copiesBeside(ReprocessRequest repair)
{
    repair.recipients = ReprocessRequest::Recipients::All;
    repair.results.clear();
    repair.waiting = ReprocessRequest::Waiting::LeaveOut;
    repair.way.reset();
    return repair;
}

void addServer(ServersByDestination &servers, MetaDataId destination, const QString &server)
{
    constexpr qsizetype maxServers = 20;
    if (server.isEmpty())
        return;
    if (QStringList &known = servers[destination];
        known.size() < maxServers && !known.contains(server))
        known += server;
}

std::optional<ReprocessWay> preselectedWay(const std::vector<ReprocessPlan> &plans)
{
    const auto hasDrawback = [](const StoredContentPlan &stored) {
        return stored.impossible.count > 0 || !stored.concerns.empty();
    };
    const auto skipsEarlier = [](const ReprocessPlan &plan) {
        return plan.isRepair && !plan.skippedEarlier.empty();
    };

    if (!canSendStoredContent(plans)) {
        if (std::ranges::any_of(plans, skipsEarlier))
            return std::nullopt;
        return ReprocessWay::ProcessAgain;
    }
    if (std::ranges::none_of(plans, hasDrawback, &ReprocessPlan::storedContent))
        return ReprocessWay::StoredContent;
    return std::nullopt;
}

bool canSendStoredContent(const std::vector<ReprocessPlan> &plans)
{
    return std::ranges::any_of(
        plans, [](const ReprocessPlan &plan) { return plan.storedContent.possible > 0; });
}

ChannelVersions versionsOf(const std::vector<ReprocessPlan> &plans)
{
    ChannelVersions versions;
    for (const ReprocessPlan &plan : plans)
        versions.try_emplace(plan.channelId, plan.version);
    return versions;
}

Timestamp earliestStartOf(const std::vector<ReprocessPlan> &plans)
{
    Timestamp latest = 0;
    for (const ReprocessPlan &plan : plans)
        latest = std::max(latest, plan.notBefore);
    return latest;
}

Result<void> checkClock(Timestamp stored)
{
    if (stored <= QDateTime::currentMSecsSinceEpoch())
        return {};
    const QDateTime until = QDateTime::fromSecsSinceEpoch(stored / 1000 + 1);
    return Error{
        ErrorCode::Stopped,
        u"These messages cannot be repaired or overwritten until %1, because they were processed "
        "while the clock was ahead"_s.arg(until.toString(u"yyyy-MM-dd HH:mm:ss t"))};
}

QString reprocessWayName(ReprocessWay way)
{
    return way == ReprocessWay::StoredContent ? u"stored-content"_s : u"process-again"_s;
}

} // namespace millrace
