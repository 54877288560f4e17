// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message_jobs.h"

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
    const auto hasContent = [](const StoredContentPlan &stored) { return stored.possible > 0; };
    const auto hasDrawback = [](const StoredContentPlan &stored) {
        return stored.impossible.count > 0 || !stored.concerns.empty();
    };
    const auto skipsEarlier = [](const ReprocessPlan &plan) {
        return plan.isRepair && !plan.skippedEarlier.empty();
    };

    if (std::ranges::none_of(plans, hasContent, &ReprocessPlan::storedContent)) {
        if (std::ranges::any_of(plans, skipsEarlier))
            return std::nullopt;
        return ReprocessWay::ProcessAgain;
    }
    if (std::ranges::none_of(plans, hasDrawback, &ReprocessPlan::storedContent))
        return ReprocessWay::StoredContent;
    return std::nullopt;
}

QString reprocessWayName(ReprocessWay way)
{
    return way == ReprocessWay::StoredContent ? u"stored-content"_s : u"process-again"_s;
}

} // namespace millrace
