// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/reprocess_plan_text.h"

#include "engine/base/literals.h"
#include "ui/widgets/color_label.h"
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

QString obstacleText(StoredContentObstacle obstacle)
{
    switch (obstacle) {
    case StoredContentObstacle::NoContent:
        return ReprocessPlanTr::tr("no Sent content is available");
    case StoredContentObstacle::Script: return ReprocessPlanTr::tr("the destination is a script");
    case StoredContentObstacle::MapsNotStored:
        return ReprocessPlanTr::tr("the send needs values that were not stored");
    case StoredContentObstacle::Address:
        return ReprocessPlanTr::tr("the edited address needs values that were not stored");
    case StoredContentObstacle::Imported:
        return ReprocessPlanTr::tr("another engine made the content");
    case StoredContentObstacle::Waiting:
        return ReprocessPlanTr::tr("the content is in the queue already");
    }
    Q_UNREACHABLE();
}

QString concernText(StoredContentConcern concern)
{
    using enum StoredContentConcern;
    switch (concern) {
    case ChannelEdited: return ReprocessPlanTr::tr("It was made before the channel was edited.");
    case CodeEdited:
        return ReprocessPlanTr::tr(
            "It was made before a code template or global script was edited.");
    case ConfigurationMapEdited:
        return ReprocessPlanTr::tr("It was made before the configuration map was edited.");
    case LookupTableEdited:
        return ReprocessPlanTr::tr("It was made before a lookup table was edited.");
    case EditsUnknown:
        return ReprocessPlanTr::tr("It is not known whether it was made before an edit.");
    case EarlierUndelivered:
        return ReprocessPlanTr::tr(
            "It was made while an earlier destination had failed or was queued.");
    case FollowerSkipped:
        return ReprocessPlanTr::tr(
            "A later destination that was filtered or not reached will not run.");
    case PostprocessorSkipped: return ReprocessPlanTr::tr("The postprocessor will not run.");
    }
    Q_UNREACHABLE();
}

QString replacementText(MessageId id, const Replacement &replacement)
{
    QString text;
    switch (replacement.reason) {
    case ReplacementReason::RoutedAgain:
        return ReprocessPlanTr::tr(
                   "The sender of message %1 has run again, and has routed other messages.")
            .arg(grouped(id));
    case ReplacementReason::EarlierTry:
        text = replacement.wasSent
            ? ReprocessPlanTr::tr("Message %1 came again as %2, which was sent.")
            : ReprocessPlanTr::tr(
                  "Message %1 came again as %2, which has not been sent successfully.");
        break;
    case ReplacementReason::Corrected:
        text = replacement.wasSent
            ? ReprocessPlanTr::tr("Message %1 has the copy %2, which was sent.")
            : ReprocessPlanTr::tr(
                  "Message %1 has the copy %2, which has not been sent successfully.");
        break;
    }
    return text.arg(grouped(id), grouped(replacement.by));
}

// Returns an empty string if the address depends on the message or may be about to change.
QString settledEndpoint(const JobChannel &channel, MetaDataId id)
{
    if (channel.isOutdated || channel.hasUnsavedEdits || !channel.destinations.contains(id))
        return {};
    const QString endpoint = channel.destinations.at(id).endpoint;
    return endpoint.contains(u':') && !endpoint.contains(u'$') ? endpoint : QString();
}

// Returns texts such as "3 to “EHR”".
QStringList plannedSends(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    std::map<std::pair<ChannelId, MetaDataId>, qint64> counts;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[id, count] : plan.sends)
            counts[{plan.channelId, id}] += count;
    }

    QStringList sends;
    for (const auto &[destination, count] : counts) {
        const auto &[channel, id] = destination;
        const QString name = scope.destinationName(channel, id);
        const QString endpoint = counts.size() == 1 ? settledEndpoint(scope.channel(channel), id)
                                                    : QString();
        sends += endpoint.isEmpty()
            ? ReprocessPlanTr::tr("%1 to “%2”").arg(grouped(count), name)
            : ReprocessPlanTr::tr("%1 to “%2” at %3").arg(grouped(count), name, endpoint);
    }

    constexpr qsizetype maxDestinations = 6;
    if (const qsizetype more = sends.size() - maxDestinations; more > 1) {
        sends.resize(maxDestinations);
        sends += ReprocessPlanTr::tr("and to %1 more destinations").arg(more);
    }
    return sends;
}

// Counts the messages that are left out for another reason than an unchecked group.
QStringList plannedOmissions(std::vector<ReprocessPlan> plans)
{
    // Both plans of a channel count the same messages.
    if (!std::ranges::all_of(plans, &ReprocessPlan::isRepair))
        std::erase_if(plans, [](const ReprocessPlan &plan) { return plan.isRepair; });

    const std::pair<qint64 ReprocessPlan::*, QString> reasons[] = {
        {&ReprocessPlan::unchanged, ReprocessPlanTr::tr("%1 with the same output")},
        {&ReprocessPlan::routed,
         ReprocessPlanTr::tr("%1 passed on to another channel, AS4 or the publisher")},
        {&ReprocessPlan::copies, ReprocessPlanTr::tr("%1 copies of selected messages")},
        {&ReprocessPlan::imported, ReprocessPlanTr::tr("%1 imported")},
        {&ReprocessPlan::inProgress, ReprocessPlanTr::tr("%1 still being processed")},
        {&ReprocessPlan::unreadable, ReprocessPlanTr::tr("%1 without readable raw content")}};
    QStringList omissions;
    for (const auto &[figure, pattern] : reasons) {
        if (const qint64 count = sumOverPlans(plans, figure); count > 0)
            omissions += pattern.arg(grouped(count));
    }
    return omissions;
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
    const QStringList sends = plannedSends(plans, scope);
    const QStringList leftOut = plannedOmissions(plans);
    QString text = sends.isEmpty()
        ? ReprocessPlanTr::tr("Sends nothing.")
        : ReprocessPlanTr::tr("Sends %1, in the original order.").arg(sends.join(u", "_s));
    const bool hasOthers = std::ranges::any_of(plans, [](const ReprocessPlan &plan) {
        return plan.alreadyResent.count + plan.possiblyReplaced.count + plan.dropped.count
            + plan.uncompared.count + plan.copyable.count + plan.waiting.count + plan.notChosen
            + plan.delivered + plan.resolved
            > 0;
    });

    if (sends.isEmpty() && sumOverPlans(plans, &ReprocessPlan::messages) > 0)
        text += u' '
            + ReprocessPlanTr::tr("Only the source runs, as no destination is to get them.");
    else if (sends.isEmpty() && leftOut.isEmpty() && !hasOthers)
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

QStringList storedContentFacts(const std::vector<ReprocessPlan> &plans)
{
    StoredContentPlan all;
    for (const ReprocessPlan &plan : plans) {
        all.possible += plan.storedContent.possible;
        for (const auto &[obstacle, count] : plan.storedContent.obstacles)
            all.obstacles[obstacle] += count;
        for (const auto &[concern, count] : plan.storedContent.concerns)
            all.concerns[concern] += count;
    }

    QStringList facts;
    for (const auto &[obstacle, count] : all.obstacles) {
        facts += all.possible == 0
            ? ReprocessPlanTr::tr("Not possible: %1.").arg(obstacleText(obstacle))
            : ReprocessPlanTr::tr("Leaves %1 undelivered: %2.")
                  .arg(grouped(count), obstacleText(obstacle));
    }
    for (const auto &[concern, count] : all.concerns) {
        facts += count == all.possible
            ? concernText(concern)
            : ReprocessPlanTr::tr("%1 (%2 of them)").arg(concernText(concern), grouped(count));
    }
    return facts;
}

QStringList scriptFacts(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    QStringList facts;
    if (const auto routes = sumOverPlans(plans, &ReprocessPlan::routedAgain); !routes.empty())
        facts += ReprocessPlanTr::tr("The scripts had routed %1, and may repeat that.")
                     .arg(routesText(routes, scope));

    QStringList skipped;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[id, count] : plan.skippedEarlier)
            skipped += scope.destinationName(plan.channelId, id);
    }
    if (!skipped.isEmpty()) {
        facts += ReprocessPlanTr::tr(
                     "Skips %1, whose files and global values may now be those of another message.")
                     .arg(skipped.join(u", "_s));
    }

    if (const qint64 lacking = sumOverPlans(plans, &ReprocessPlan::lackingMaps); lacking > 0) {
        facts += ReprocessPlanTr::tr(
                     "Later destinations of a chain will not see the responses and "
                     "maps of skipped ones, which are not stored. Messages affected: %1.")
                     .arg(grouped(lacking));
    }
    return facts;
}

QStringList replacementFacts(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    QStringList facts;
    for (const ReprocessPlan &plan : plans) {
        QString prefix;
        if (scope.hasSeveralChannels || !scope.covers(plan.channelId))
            prefix = scope.channel(plan.channelId).config.name + u": "_s;
        for (const auto &[id, replacement] : plan.replacements)
            facts += prefix + replacementText(id, replacement);
    }
    facts.removeDuplicates();
    return facts;
}

QLabel *createPlanLabel(const QString &objectName, Token color)
{
    auto *label = new ColorLabel(color);
    label->setObjectName(objectName);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    return label;
}

QString reprocessPlanWarning(const std::vector<ReprocessPlan> &plans)
{
    qint64 repeats = 0;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[id, count] : plan.repeats)
            repeats += count;
    }
    if (repeats > 0)
        return ReprocessPlanTr::tr("Certain or possible duplicates: %1.").arg(grouped(repeats));
    return {};
}

} // namespace millrace::ui
