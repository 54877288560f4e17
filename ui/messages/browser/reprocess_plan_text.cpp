// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/reprocess_plan_text.h"

#include "engine/base/literals.h"
#include "ui/widgets/text.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct ReprocessPlanTr
{
    Q_DECLARE_TR_FUNCTIONS(ReprocessPlan)
};

qint64 sumOverPlans(const std::vector<ReprocessPlan> &plans, qint64 ReprocessPlan::*figure)
{
    qint64 sum = 0;
    for (const ReprocessPlan &plan : plans)
        sum += plan.*figure;
    return sum;
}

template<typename Key>
std::map<Key, qint64> sumOverPlans(const std::vector<ReprocessPlan> &plans,
                                   std::map<Key, qint64> ReprocessPlan::*figures)
{
    std::map<Key, qint64> sums;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[key, count] : plan.*figures)
            sums[key] += count;
    }
    return sums;
}

QString restartText(RestartReason reason)
{
    using enum RestartReason;
    switch (reason) {
    case SendFailed: return ReprocessPlanTr::tr("The stored content is sent again.");
    case SendNotStored:
        return ReprocessPlanTr::tr(
            "The destination runs again: what its send needs was not stored exactly.");
    case TransformsInQueue:
        return ReprocessPlanTr::tr(
            "The destination runs again: its queue includes the filter and transformer.");
    case EarlierRepaired:
        return ReprocessPlanTr::tr(
            "A destination runs again: an earlier connector has a new result.");
    case DestinationFailed:
        return ReprocessPlanTr::tr(
            "The destination runs again: it did not get as far as the send.");
    case DestinationChanged:
        return ReprocessPlanTr::tr("The destination runs again: it has changed.");
    case NotStored:
        return ReprocessPlanTr::tr("The scripts run again from the source: what a destination "
                                   "may need was not stored exactly.");
    case SharedChanged:
        return ReprocessPlanTr::tr("The scripts run again from the source: shared code, a lookup "
                                   "table or the configuration map has changed.");
    case SourceChanged:
        return ReprocessPlanTr::tr(
            "The scripts run again from the source: it or a script of the channel has changed.");
    case SourceFailed:
        return ReprocessPlanTr::tr("The scripts run again from the source: it has failed, or has "
                                   "not passed the message on.");
    case Requested:
        return ReprocessPlanTr::tr("The scripts run again from the source, as you have chosen.");
    }
    Q_UNREACHABLE();
}

// Returns a list such as "3 to “Audit”, 1 to “Billing”".
QString routesText(const std::map<ChannelId, qint64> &routes, const JobScope &scope)
{
    QStringList parts;
    for (const auto &[target, count] : routes) {
        parts += target.isEmpty()
            ? ReprocessPlanTr::tr("%1 to channels that do not have them stored").arg(grouped(count))
            : ReprocessPlanTr::tr("%1 to “%2”")
                  .arg(grouped(count), scope.channel(target).config.name);
    }
    return parts.join(u", "_s);
}

} // namespace

QString reprocessPlanText(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    constexpr qsizetype maxDestinations = 6;
    QStringList sends;
    for (const ReprocessPlan &plan : plans) {
        const ChannelConfig channel = plan.sends.empty() ? ChannelConfig()
                                                         : scope.channel(plan.channelId).config;
        for (const auto &[id, count] : plan.sends) {
            QString name = channel.connector(id) ? channel.connector(id)->name
                                                 : QString::number(id);
            if (scope.hasSeveralChannels || &plan != &plans.front())
                name.prepend(channel.name + u" / "_s);
            sends += ReprocessPlanTr::tr("%1 to “%2”").arg(grouped(count), name);
        }
    }

    if (const qsizetype more = sends.size() - maxDestinations; more > 1) {
        sends.resize(maxDestinations);
        sends += ReprocessPlanTr::tr("and to %1 more destinations").arg(more);
    }

    QStringList leftOut;
    const std::pair<qint64 ReprocessPlan::*, QString> reasons[] = {
        {&ReprocessPlan::delivered, ReprocessPlanTr::tr("%1 without a failure")},
        {&ReprocessPlan::unchanged, ReprocessPlanTr::tr("%1 with the same output")},
        {&ReprocessPlan::notChosen, ReprocessPlanTr::tr("%1 not chosen above")},
        {&ReprocessPlan::routed,
         ReprocessPlanTr::tr("%1 passed on to another channel, AS4 or the publisher")},
        {&ReprocessPlan::copies, ReprocessPlanTr::tr("%1 copies of selected messages")},
        {&ReprocessPlan::resolved, ReprocessPlanTr::tr("%1 resolved")},
        {&ReprocessPlan::imported, ReprocessPlanTr::tr("%1 imported")},
        {&ReprocessPlan::inProgress, ReprocessPlanTr::tr("%1 still being processed")},
        {&ReprocessPlan::unreadable, ReprocessPlanTr::tr("%1 without readable raw content")}};
    for (const auto &[figure, pattern] : reasons) {
        if (const qint64 count = sumOverPlans(plans, figure); count > 0)
            leftOut += pattern.arg(grouped(count));
    }

    QString text = sends.isEmpty()
        ? ReprocessPlanTr::tr("Sends nothing.")
        : ReprocessPlanTr::tr("Sends %1, in the original order.").arg(sends.join(u", "_s));
    const bool hasRemarks = std::ranges::any_of(plans, [](const ReprocessPlan &plan) {
        return plan.alreadyResent.count + plan.possiblyReplaced.count + plan.dropped.count
            + plan.uncompared.count
            > 0;
    });

    if (sends.isEmpty() && sumOverPlans(plans, &ReprocessPlan::messages) > 0)
        text += u' '
            + ReprocessPlanTr::tr("Only the source runs, as no destination is to get them.");
    else if (sends.isEmpty() && leftOut.isEmpty() && !hasRemarks)
        text += u' ' + ReprocessPlanTr::tr("No stored message is in the chosen scope.");
    if (!leftOut.isEmpty())
        text += u' ' + ReprocessPlanTr::tr("Left out: %1.").arg(leftOut.join(u", "_s));
    if (std::ranges::any_of(plans, &ReprocessPlan::isDeployScriptBlocked))
        text +=
            u' '
            + ReprocessPlanTr::tr(
                "A deploy script could not run completely in the comparison, which may affect it.");
    return text;
}

QString repairStagesText(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    QStringList lines;
    const auto restarts = sumOverPlans(plans, &ReprocessPlan::restarts);
    for (const auto &[reason, count] : restarts) {
        lines += restarts.size() == 1
            ? restartText(reason)
            : ReprocessPlanTr::tr("%1 (%2 of them)").arg(restartText(reason), grouped(count));
    }

    if (const auto routes = sumOverPlans(plans, &ReprocessPlan::routedAgain); !routes.empty()) {
        lines += ReprocessPlanTr::tr("Scripts that run again had routed %1, and may repeat that.")
                     .arg(routesText(routes, scope));
    }
    return lines.join(u'\n');
}

QString editedRepairText(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    QStringList lines{ReprocessPlanTr::tr("The scripts run again from the first stage that has "
                                          "failed or changed. Save to see which that is.")};
    if (const auto routes = sumOverPlans(plans, &ReprocessPlan::routedByScripts); !routes.empty()) {
        lines += ReprocessPlanTr::tr("Scripts that may run again had routed %1.")
                     .arg(routesText(routes, scope));
    }
    return lines.join(u'\n');
}

QString reprocessPlanWarning(const std::vector<ReprocessPlan> &plans)
{
    qint64 repeats = 0;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[id, count] : plan.repeats)
            repeats += count;
    }
    if (repeats > 0)
        return ReprocessPlanTr::tr("Deliveries that will be repeated: %1.").arg(grouped(repeats));
    if (const qint64 lacking = sumOverPlans(plans, &ReprocessPlan::lackingMaps); lacking > 0) {
        return ReprocessPlanTr::tr(
                   "Later destinations of a chain will not see the responses and "
                   "maps of skipped ones, which are not stored. Messages affected: %1.")
            .arg(grouped(lacking));
    }
    return {};
}

} // namespace millrace::ui
