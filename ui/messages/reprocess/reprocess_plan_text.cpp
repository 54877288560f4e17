// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/reprocess_plan_text.h"

#include "engine/base/literals.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"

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
        return ReprocessPlanTr::tr("sending needs values that were not stored");
    case StoredContentObstacle::Address:
        return ReprocessPlanTr::tr("the edited address needs values that were not stored");
    case StoredContentObstacle::Imported:
        return ReprocessPlanTr::tr("the content was built by another engine");
    case StoredContentObstacle::Waiting:
        return ReprocessPlanTr::tr("the content is in the queue already");
    }
    Q_UNREACHABLE();
}

QString concernText(StoredContentConcern concern)
{
    using enum StoredContentConcern;
    switch (concern) {
    case ChannelEdited: return ReprocessPlanTr::tr("The channel has been edited since.");
    case CodeEdited:
        return ReprocessPlanTr::tr("A code template or global script has been edited since.");
    case ConfigurationMapEdited:
        return ReprocessPlanTr::tr("The configuration map has been edited since.");
    case LookupTableEdited: return ReprocessPlanTr::tr("A lookup table has been edited since.");
    case EditsUnknown:
        return ReprocessPlanTr::tr("It is not known whether the content was built before an edit.");
    case EarlierUndelivered:
        return ReprocessPlanTr::tr(
            "The content was built while an earlier destination had failed or was queued.");
    case FollowerSkipped:
        return ReprocessPlanTr::tr(
            "A later destination that was filtered or not reached will not run.");
    case PostprocessorSkipped: return ReprocessPlanTr::tr("The postprocessor will not run.");
    case EarlierRun:
        return ReprocessPlanTr::tr(
            "The last run built no content, so the content of an earlier run is sent.");
    case ChannelWriter:
        return ReprocessPlanTr::tr(
            "Another channel runs its scripts on it. Files and global values "
            "may now be those of another message.");
    case ResponseTransformer:
        return ReprocessPlanTr::tr("The response transformer runs. Files and global values that it "
                                   "reads may now be those of another message.");
    case Damaged:
        return ReprocessPlanTr::tr(
            "The content is known to be damaged, and would be sent as it is.");
    }
    Q_UNREACHABLE();
}

// These apply to most repairs of a channel with several destinations, and rarely matter.
bool isCommonConcern(StoredContentConcern concern)
{
    using enum StoredContentConcern;
    return concern == EditsUnknown || concern == EarlierUndelivered || concern == FollowerSkipped
        || concern == PostprocessorSkipped;
}

QString replacementText(MessageId id, const Replacement &replacement)
{
    QString text;
    switch (replacement.reason) {
    case ReplacementReason::RoutedAgain:
        return ReprocessPlanTr::tr("The channel that routed message %1 here has run again, and has "
                                   "routed different messages.")
            .arg(id);
    case ReplacementReason::EarlierTry:
        text = replacement.wasSent
            ? ReprocessPlanTr::tr("Message %1 was received again as message %2, which was sent.")
            : ReprocessPlanTr::tr("Message %1 was received again as message %2, which has not been "
                                  "sent successfully.");
        break;
    case ReplacementReason::Corrected:
        text = replacement.wasSent
            ? ReprocessPlanTr::tr("Message %1 has the copy %2, which was sent.")
            : ReprocessPlanTr::tr(
                  "Message %1 has the copy %2, which has not been sent successfully.");
        break;
    case ReplacementReason::Overtaken:
        text = replacement.wasSent
            ? ReprocessPlanTr::tr("Message %1 was overtaken by message %2 for the same patient, "
                                  "which was sent.")
            : ReprocessPlanTr::tr("Message %1 was overtaken by message %2 for the same patient, "
                                  "which is queued.");
        break;
    }
    return text.arg(QString::number(id), QString::number(replacement.by));
}

// Returns an empty string if the address depends on the message.
QString settledEndpoint(const JobChannel &channel, MetaDataId id)
{
    if (!channel.destinations.contains(id))
        return {};
    const QString endpoint = channel.destinations.at(id).endpoint;
    return endpoint.contains(u':') && !endpoint.contains(u'$') ? endpoint : QString();
}

QStringList plannedServers(const ReprocessPlan &plan, MetaDataId id, ReprocessWay way,
                           const JobScope &scope)
{
    ServersByDestination known = plan.preview ? plan.preview->servers : ServersByDestination();
    if (plan.isRepair && way == ReprocessWay::StoredContent)
        known = plan.storedContent.servers;
    if (known.contains(id))
        return known.at(id);

    const QString endpoint = settledEndpoint(scope.channel(plan.channelId), id);
    return endpoint.isEmpty() ? QStringList() : QStringList{endpoint};
}

// Returns texts such as "up to 3 to “EHR” at ehr:6661".
QStringList plannedSends(const std::vector<ReprocessPlan> &plans, ReprocessWay way,
                         const JobScope &scope)
{
    struct Sends
    {
        qint64 count = 0;
        bool mayBeFewer = false;
        QStringList servers = {};
    };
    std::map<std::pair<ChannelId, MetaDataId>, Sends> byDestination;
    for (const ReprocessPlan &plan : plans) {
        const bool runsFilters = !plan.isRepair || way == ReprocessWay::ProcessAgain;
        for (const auto &[id, count] : plan.sends) {
            Sends &sum = byDestination[{plan.channelId, id}];
            sum.count += count;
            sum.mayBeFewer |= runsFilters && plan.behindFilter.contains(id);
            if (sum.servers.isEmpty() || plan.isRepair)
                sum.servers += plannedServers(plan, id, way, scope);
        }
    }

    QStringList sends;
    for (auto &[destination, sum] : byDestination) {
        const QString name = scope.destinationName(destination.first, destination.second);
        const QString count = sum.mayBeFewer
            ? ReprocessPlanTr::tr("up to %1").arg(grouped(sum.count))
            : grouped(sum.count);
        constexpr qsizetype maxServers = 3;
        if (sum.servers.size() > maxServers)
            sum.servers = sum.servers.first(maxServers) << u"…"_s;
        sends += sum.servers.isEmpty()
            ? ReprocessPlanTr::tr("%1 to “%2”").arg(count, name)
            : ReprocessPlanTr::tr("%1 to “%2” at %3").arg(count, name, sum.servers.join(u" / "_s));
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

// Returns the names of the destinations that are keys of `counts` in any of `plans`.
QStringList destinationsIn(const std::vector<ReprocessPlan> &plans,
                           std::map<MetaDataId, qint64> ReprocessPlan::*counts,
                           const JobScope &scope)
{
    QStringList names;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[id, count] : plan.*counts)
            names += scope.destinationName(plan.channelId, id);
    }
    names.removeDuplicates();
    return names;
}

// Names the skipped earlier destinations, with a count unless all messages skip them.
QStringList skippedDestinations(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    QStringList names;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[id, count] : plan.skippedEarlier) {
            // Some copies skip it because they are repaired there instead.
            if (!plan.isRepair && plan.sends.contains(id))
                continue;
            const QString name = scope.destinationName(plan.channelId, id);
            names += count >= plan.messages
                ? name
                : ReprocessPlanTr::tr("%1 for %2 of them").arg(name, grouped(count));
        }
    }
    return names;
}

// Returns a text such as "OBX-6 MEQ → mmol/L".
QString differenceText(const ReprocessPreview::Difference &difference)
{
    // The names in XML and JSON can be data, such as a patient's ID.
    const QString &field = difference.field;
    const bool hidesName = isMaskOn() && (field.startsWith(u'/') || field.startsWith(u'$'));
    QString name = hidesName ? masked(field) : field;
    if (field.contains("/settings/"_L1))
        name = ReprocessPlanTr::tr("the setting %1").arg(field.section(u'/', 2));
    else if (field.endsWith("/attachments"_L1) && field.startsWith(u'd'))
        name = ReprocessPlanTr::tr("an attachment");
    else if (field.startsWith(u'd') && field.contains(u'/'))
        name = ReprocessPlanTr::tr("the content");
    if (!difference.before || !difference.after)
        return ReprocessPlanTr::tr("%1 changes").arg(name);

    const auto shown = [&field](const QString &value) {
        if (value.isEmpty())
            return ReprocessPlanTr::tr("(empty)");
        return isMaskOn() ? maskedField(field, value) : value;
    };
    return u"%1 %2 → %3"_s.arg(name, shown(*difference.before), shown(*difference.after));
}

// Adds up the previews of all channels.
QStringList previewFindings(const std::vector<ReprocessPlan> &plans, qint64 covered,
                            const JobScope &scope)
{
    std::vector<std::pair<QString, qint64>> counts;
    const auto add = [&counts](const QString &text, qint64 count) {
        const auto known = std::ranges::find(counts, text, &std::pair<QString, qint64>::first);
        if (known != counts.end())
            known->second += count;
        else if (count > 0)
            counts.emplace_back(text, count);
    };

    std::vector<ReprocessPlan> previewed = plans;
    std::erase_if(previewed, [](const ReprocessPlan &plan) { return !plan.preview; });
    for (const ReprocessPlan &plan : previewed) {
        for (const ReprocessPreview::Difference &difference : plan.preview->differences)
            add(differenceText(difference), difference.messages);
    }
    constexpr size_t maxFields = 2;
    if (counts.size() > maxFields) {
        std::ranges::stable_sort(counts, std::greater(), &std::pair<QString, qint64>::second);
        counts.resize(maxFields);
        counts.emplace_back(ReprocessPlanTr::tr("more fields change"), covered); // Has no count.
    }

    for (const ReprocessPlan &plan : previewed) {
        const ReprocessPreview &preview = *plan.preview;
        for (const auto &[id, count] : preview.addedAt) {
            add(ReprocessPlanTr::tr("new content for “%1”")
                    .arg(scope.destinationName(plan.channelId, id)),
                count);
        }
        add(ReprocessPlanTr::tr("nothing to send, because of a filter or an error"),
            preview.withoutContent);
        add(ReprocessPlanTr::tr("the same content"), preview.same);
        add(ReprocessPlanTr::tr(
                "unknown, because a script makes a call that a preview cannot make"),
            preview.unknown);
    }

    QStringList findings;
    for (const auto &[text, count] : counts)
        findings += count == covered ? text
                                     : ReprocessPlanTr::tr("%1 in %2").arg(text, grouped(count));
    return findings;
}

} // namespace

bool hasPreviewExamples(const std::vector<ReprocessPlan> &plans)
{
    return std::ranges::any_of(plans, [](const ReprocessPlan &plan) {
        return plan.preview && !plan.preview->examples.empty();
    });
}

QString previewText(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    qint64 covered = 0;
    qint64 total = 0;
    QString obstacle;
    for (const ReprocessPlan &plan : plans) {
        if (!plan.preview)
            continue;
        covered += plan.preview->covered();
        total += plan.preview->total;
        if (!plan.preview->obstacle.isEmpty())
            obstacle = plan.preview->obstacle;
    }
    if (total == 0)
        return {};
    if (covered == 0) {
        return obstacle.isEmpty() ? ReprocessPlanTr::tr("A preview would take too long.")
                                  : ReprocessPlanTr::tr("There is no preview: %1").arg(obstacle);
    }

    const QString list = previewFindings(plans, covered, scope).join(u"; "_s);
    if (total == 1)
        return ReprocessPlanTr::tr("Preview: %1").arg(list);
    if (covered == total)
        return ReprocessPlanTr::tr("Preview of all %1: %2").arg(grouped(total), list);
    return ReprocessPlanTr::tr("Preview of %1 of %2: %3")
        .arg(grouped(covered), grouped(total), list);
}

QString reprocessPlanText(const std::vector<ReprocessPlan> &plans, ReprocessWay way,
                          const JobScope &scope)
{
    const QStringList sends = plannedSends(plans, way, scope);
    const QStringList refiltered = destinationsIn(plans, &ReprocessPlan::filteredBefore, scope);
    const QStringList leftOut = plannedOmissions(plans);
    QString text = sends.isEmpty()
        ? ReprocessPlanTr::tr("Nothing will be sent.")
        : ReprocessPlanTr::tr("Sends %1, oldest first.").arg(sends.join(u", "_s));
    const bool hasOthers = std::ranges::any_of(plans, [](const ReprocessPlan &plan) {
        return plan.alreadyResent.count + plan.possiblyReplaced.count + plan.takenOut.count
            + plan.copyable.count + plan.waiting.count + plan.notChosen + plan.delivered
            + plan.resolved
            > 0;
    });

    if (!refiltered.isEmpty()) {
        const QString sentence =
            ReprocessPlanTr::tr(
                "The filters of %1 run again on the messages that they filtered before.")
                .arg(refiltered.join(u", "_s));
        text = sends.isEmpty() ? sentence : text + u' ' + sentence;
    } else if (sends.isEmpty() && sumOverPlans(plans, &ReprocessPlan::messages) > 0)
        text +=
            u' '
            + ReprocessPlanTr::tr(
                "Only the source runs, because the messages are not meant for any destination.");
    else if (sends.isEmpty() && leftOut.isEmpty() && !hasOthers)
        text += u' ' + ReprocessPlanTr::tr("None of the chosen messages is stored.");
    if (!leftOut.isEmpty())
        text += u' ' + ReprocessPlanTr::tr("Left out: %1.").arg(leftOut.join(u", "_s));
    return text;
}

WayFacts storedContentFacts(const std::vector<ReprocessPlan> &plans)
{
    StoredContentPlan all;
    for (const ReprocessPlan &plan : plans) {
        all.possible += plan.storedContent.possible;
        for (const auto &[obstacle, count] : plan.storedContent.obstacles)
            all.obstacles[obstacle] += count;
        for (const auto &[concern, count] : plan.storedContent.concerns)
            all.concerns[concern] += count;
    }

    WayFacts facts;
    for (const auto &[obstacle, count] : all.obstacles) {
        if (all.possible == 0) {
            facts.details += ReprocessPlanTr::tr("The stored content cannot be sent: %1.")
                                 .arg(obstacleText(obstacle));
        } else {
            facts.notable += ReprocessPlanTr::tr("Leaves %1 undelivered: %2.")
                                 .arg(grouped(count), obstacleText(obstacle));
        }
    }
    for (const auto &[concern, count] : all.concerns) {
        (isCommonConcern(concern) ? facts.details : facts.notable) += count == all.possible
            ? concernText(concern)
            : ReprocessPlanTr::tr("%1 (%2 of them)").arg(concernText(concern), grouped(count));
    }
    return facts;
}

WayFacts scriptFacts(const std::vector<ReprocessPlan> &plans, const JobScope &scope)
{
    WayFacts facts;
    if (const auto routes = sumOverPlans(plans, &ReprocessPlan::routedAgain); !routes.empty()) {
        facts.notable += ReprocessPlanTr::tr("The scripts had routed %1, and may repeat that.")
                             .arg(routesText(routes, scope));
    }

    if (const QStringList skipped = skippedDestinations(plans, scope); !skipped.isEmpty()) {
        // If there is no other way, this is the reason why none is preselected.
        (canSendStoredContent(plans) ? facts.details : facts.notable) +=
            ReprocessPlanTr::tr("Skips %1. If a later destination reads a file or a global value "
                                "from there, it may get that of another message.")
                .arg(skipped.join(u", "_s));
    }

    if (const qint64 lacking = sumOverPlans(plans, &ReprocessPlan::lackingMaps); lacking > 0) {
        facts.notable += ReprocessPlanTr::tr(
                             "Later destinations of a chain will not see the responses and "
                             "maps of skipped ones, which are not stored. Messages affected: %1.")
                             .arg(grouped(lacking));
    }

    const auto lacksResponses = [](const ReprocessPlan &plan) {
        return plan.preview && plan.preview->lackingResponses > 0;
    };
    if (std::ranges::any_of(plans, lacksResponses)) {
        // A field that comes from a response then seems to lose its value.
        const auto showsDifference = [&](const ReprocessPlan &plan) {
            return lacksResponses(plan) && !plan.preview->differences.empty();
        };
        (std::ranges::any_of(plans, showsDifference) ? facts.notable : facts.details) +=
            ReprocessPlanTr::tr(
                "In the preview, later destinations see a simulated success of the earlier ones.");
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
