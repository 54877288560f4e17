// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/reprocess_plan_output.h"

#include "app/cli/message_json.h"
#include "app/cli/output/console.h"
#include "engine/model/message/run_record.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

QJsonObject plannedMessagesJson(const PlannedMessages &messages)
{
    QJsonArray ids;
    for (const MessageId id : messages.ids)
        ids.append(id);
    return {{u"count"_s, messages.count}, {u"messageIds"_s, ids}};
}

// The name of a reason in JSON, and the end of a sentence that gives it.
struct ReasonText
{
    QString name;
    QString because;
};

ReasonText reasonText(StoredContentObstacle obstacle)
{
    using enum StoredContentObstacle;
    switch (obstacle) {
    case NoContent: return {u"no-content"_s, u"there is no usable Sent content"_s};
    case Script: return {u"script"_s, u"the destination is a script"_s};
    case MapsNotStored:
        return {u"maps-not-stored"_s, u"it needs variables that were not stored exactly"_s};
    case Address:
        return {u"address"_s, u"the edited address cannot be made from the stored variables"_s};
    case Imported: return {u"imported"_s, u"it was imported"_s};
    case Waiting: return {u"waiting"_s, u"it is in the queue already"_s};
    }
    Q_UNREACHABLE();
}

QString concernText(StoredContentConcern concern)
{
    using enum StoredContentConcern;
    const QString predates = u"the content was made before %1 was edited"_s;
    switch (concern) {
    case ChannelEdited: return predates.arg(u"the channel"_s);
    case CodeEdited: return predates.arg(u"a code template or global script"_s);
    case ConfigurationMapEdited: return predates.arg(u"the configuration map"_s);
    case LookupTableEdited: return predates.arg(u"a lookup table"_s);
    case EditsUnknown: return u"it is not known whether the content predates an edit"_s;
    case EarlierUndelivered:
        return u"the content was made while an earlier destination had failed or was queued"_s;
    case FollowerSkipped:
        return u"a later destination that was filtered or not reached will not run"_s;
    case PostprocessorSkipped: return u"the postprocessor will not run"_s;
    case EarlierRun: return u"the content is that of an earlier run, because the last made none"_s;
    case ChannelWriter:
        return u"another channel runs its scripts on it, and its files and global values may now be another message's"_s;
    case ResponseTransformer:
        return u"the response transformer runs, and the files and global values that it reads may now be another message's"_s;
    case Damaged: return u"the content is known to be damaged, and would be sent as it is"_s;
    }
    Q_UNREACHABLE();
}

ReasonText reasonText(StoredContentConcern concern)
{
    return {concernName(concern), concernText(concern)};
}

ReasonText reasonText(ReplacementReason reason)
{
    using enum ReplacementReason;
    switch (reason) {
    case EarlierTry: return {u"earlier-try"_s, u"their sender has since sent an equal message"_s};
    case RoutedAgain: return {u"routed-again"_s, u"their sender has since routed other messages"_s};
    case Corrected: return {u"corrected"_s, u"they have since been corrected or resent"_s};
    case Overtaken:
        return {u"overtaken"_s,
                u"a newer message with the same patient, type and order has overtaken them"_s};
    }
    Q_UNREACHABLE();
}

// The keys are reasons, destinations or texts.
template<typename Key>
QJsonObject planCountsJson(const std::map<Key, qint64> &counts)
{
    QJsonObject json;
    for (const auto &[key, count] : counts) {
        if constexpr (std::is_enum_v<Key>)
            json.insert(reasonText(key).name, count);
        else
            json.insert(u"%1"_s.arg(key), count);
    }
    return json;
}

QJsonObject possiblyReplacedJson(const ReprocessPlan &plan)
{
    QJsonArray replacements;
    for (const auto &[id, replacement] : plan.replacements) {
        if (replacement.by != 0)
            replacements.append(QJsonObject{
                {u"messageId"_s, id}, {u"by"_s, replacement.by}, {u"sent"_s, replacement.wasSent}});
    }

    QJsonObject json = plannedMessagesJson(plan.possiblyReplaced);
    json.insert(u"reasons"_s, planCountsJson(plan.replacementReasons));
    json.insert(u"replacements"_s, replacements);
    return json;
}

QJsonObject storedContentJson(const StoredContentPlan &stored)
{
    return {{u"possible"_s, stored.possible},
            {u"impossible"_s, plannedMessagesJson(stored.impossible)},
            {u"obstacles"_s, planCountsJson(stored.obstacles)},
            {u"concerns"_s, planCountsJson(stored.concerns)},
            {u"serversToConfirm"_s, planCountsJson(stored.serversToConfirm)}};
}

QJsonValue previewJson(const std::optional<ReprocessPreview> &preview)
{
    if (!preview)
        return {};

    QJsonArray differences;
    for (const ReprocessPreview::Difference &difference : preview->differences) {
        QJsonObject json{{u"field"_s, difference.field}, {u"messages"_s, difference.messages}};
        if (difference.before && difference.after) {
            json.insert(u"before"_s, *difference.before);
            json.insert(u"after"_s, *difference.after);
        }
        differences.append(json);
    }

    QJsonObject json{{u"covered"_s, preview->covered()},
                     {u"total"_s, preview->total},
                     {u"same"_s, preview->same},
                     {u"changed"_s, preview->changed},
                     {u"added"_s, preview->added},
                     {u"addedAt"_s, planCountsJson(preview->addedAt)},
                     {u"withoutContent"_s, preview->withoutContent},
                     {u"unknown"_s, preview->unknown},
                     {u"lackingResponses"_s, preview->lackingResponses},
                     {u"differences"_s, differences}};
    if (!preview->obstacle.isEmpty())
        json.insert(u"obstacle"_s, preview->obstacle);
    return json;
}

QJsonArray plannedDestinationsJson(const ReprocessPlan &plan, std::optional<ReprocessWay> way)
{
    const bool sendsStored = way == ReprocessWay::StoredContent;
    ServersByDestination servers = plan.preview ? plan.preview->servers : ServersByDestination();
    if (sendsStored)
        servers = plan.storedContent.servers;

    QJsonArray destinations;
    for (const auto &[id, count] : plan.sends) {
        QJsonObject json{{u"metaDataId"_s, id},
                         {u"messages"_s, count},
                         {u"repeated"_s, plan.repeats.contains(id) ? plan.repeats.at(id) : 0}};
        if (!sendsStored && plan.behindFilter.contains(id))
            json.insert(u"upTo"_s, true);
        if (servers.contains(id))
            json.insert(u"servers"_s, QJsonArray::fromStringList(servers[id]));
        destinations.append(json);
    }
    return destinations;
}

QJsonObject processAgainJson(const ReprocessPlan &plan)
{
    return {{u"followers"_s, planCountsJson(plan.followers)},
            {u"skippedEarlier"_s, planCountsJson(plan.skippedEarlier)},
            {u"routed"_s, planCountsJson(plan.routedAgain)},
            {u"lackingMaps"_s, plan.lackingMaps},
            {u"preview"_s, previewJson(plan.preview)}};
}

QJsonObject reprocessPlanJson(const ReprocessPlan &plan, std::optional<ReprocessWay> way)
{
    QJsonObject groups;
    for (const SendResult result : allSendResults)
        groups.insert(sendResultName(result),
                      plan.groups.contains(result) ? plan.groups.at(result).count : 0);
    groups.insert(u"waiting"_s, plan.waiting.count);
    groups.insert(u"taken-out"_s, plan.takenOut.count);

    const bool runsScripts = way != ReprocessWay::StoredContent;
    return {
        {u"messages"_s, plan.messages},
        {u"alreadyResent"_s, plannedMessagesJson(plan.alreadyResent)},
        {u"notBefore"_s, plan.notBefore > 0 ? timestampToJson(plan.notBefore) : QJsonValue()},
        {u"groups"_s, groups},
        {u"keyColumn"_s, plan.keyColumn},
        {u"newer"_s,
         QJsonArray::fromVariantList(
             QVariantList(plan.outdated.newerIds.begin(), plan.outdated.newerIds.end()))},
        {u"outdated"_s, plan.keyColumn.isEmpty() ? QJsonValue() : QJsonValue(plan.outdated.count)},
        {u"destinations"_s, plannedDestinationsJson(plan, way)},
        {u"filteredBefore"_s, planCountsJson(plan.filteredBefore)},
        {u"leftUnreached"_s, planCountsJson(plan.leftUnreached)},
        {u"unchecked"_s, plan.unchecked},
        {u"way"_s, way ? QJsonValue(reprocessWayName(*way)) : QJsonValue()},
        {u"storedContent"_s, storedContentJson(plan.storedContent)},
        {u"processAgain"_s, processAgainJson(plan)},
        {u"skippedBehindRoute"_s, plan.skippedBehindRoute},
        {u"lackingMaps"_s, runsScripts ? plan.lackingMaps : 0},
        {u"scriptsRunAgain"_s,
         plannedMessagesJson(runsScripts ? plan.scriptsRunAgain : PlannedMessages())},
        {u"routedAgain"_s, runsScripts ? planCountsJson(plan.routedAgain) : QJsonObject()},
        {u"corrected"_s, plannedMessagesJson(plan.corrected)},
        {u"possiblyReplaced"_s, possiblyReplacedJson(plan)},
        {u"skipped"_s,
         QJsonObject{{u"delivered"_s, plan.delivered},
                     {u"copies"_s, plan.copies},
                     {u"notChosen"_s, plan.notChosen},
                     {u"routed"_s, plan.routed},
                     {u"resolved"_s, plan.resolved},
                     {u"imported"_s, plan.imported},
                     {u"inProgress"_s, plan.inProgress},
                     {u"unreadable"_s, plan.unreadable}}}};
}

// Returns a text such as: destination 2 of "Orders" (Lab).
QString destinationText(const ReprocessPlan &plan, MetaDataId id,
                        const std::vector<ChannelSnapshot> &channels)
{
    QString text = u"destination %1"_s.arg(id);
    if (const auto channel = findItemBy(channels, &ChannelSnapshot::id, plan.channelId)) {
        text += u" of \"%1\""_s.arg(channel->name);
        if (const auto connector = findItemBy(channel->connectors, &ConnectorSnapshot::metaDataId,
                                              id))
            text += u" (%1)"_s.arg(connector->name);
    }
    return text;
}

QString forMessages(qint64 count, const QString &fact)
{
    return (count == 1 ? u"for 1 message, "_s : u"for %1 messages, "_s.arg(count)) + fact;
}

void warnOfCount(qint64 count, const QString &text)
{
    if (count > 0)
        printError(u"warning: "_s + withCount(count, text), LogLevel::Warning);
}

} // namespace

QJsonObject reprocessPlansJson(const std::vector<ReprocessPlan> &plans,
                               std::optional<ReprocessWay> way)
{
    QJsonObject json = reprocessPlanJson(plans.front(), way);
    QJsonArray later;
    for (const ReprocessPlan &plan : std::span(plans).subspan(1)) {
        if (!plan.isRepair) {
            json.insert(u"resend"_s, reprocessPlanJson(plan, ReprocessWay::ProcessAgain));
            continue;
        }
        QJsonObject each = reprocessPlanJson(plan, way);
        each.insert(u"channelId"_s, plan.channelId);
        later.append(each);
    }

    if (!later.isEmpty())
        json.insert(u"laterChannels"_s, later);
    return json;
}

RecordLayout reprocessPlansLayout()
{
    using enum MemberFormat;
    return {{u"groups"_s, Counts},         {u"skipped"_s, Counts},
            {u"alreadyResent"_s, Group},   {u"impossible"_s, Group},
            {u"scriptsRunAgain"_s, Group}, {u"corrected"_s, Group},
            {u"possiblyReplaced"_s, Group}};
}

QStringList factsAgainst(ReprocessWay way, const ReprocessPlan &plan,
                         const std::vector<ChannelSnapshot> &channels)
{
    QStringList facts;
    if (way == ReprocessWay::StoredContent) {
        for (const auto &[concern, count] : plan.storedContent.concerns)
            facts += forMessages(count, reasonText(concern).because);
        for (const auto &[obstacle, count] : plan.storedContent.obstacles)
            facts += forMessages(count,
                                 u"the stored content cannot be sent, because "_s
                                     + reasonText(obstacle).because);
        for (const auto &[server, count] : plan.storedContent.serversToConfirm) {
            facts += forMessages(
                count,
                u"a variable has supplied the server %1, which gets the changed credentials"_s.arg(
                    server));
        }
        return facts;
    }

    if (plan.isRepair && plan.messages > 0)
        facts += forMessages(plan.messages, u"the scripts run again and repeat their effects"_s);
    for (const auto &[target, count] : plan.routedAgain) {
        const auto channel = findItemBy(channels, &ChannelSnapshot::id, target);
        const QString name = channel ? u"\"%1\""_s.arg(channel->name)
                                     : u"channels that do not have them stored"_s;
        facts += withCount(count, u"scripts that run again had routed %1 {message|messages} to "_s)
            + name;
    }

    for (const auto &[id, count] : plan.skippedEarlier) {
        facts += forMessages(
            count,
            destinationText(plan, id, channels)
                + u" is skipped, so the files and global values that it wrote may now be another message's"_s);
    }
    if (plan.lackingMaps > 0) {
        facts += forMessages(
            plan.lackingMaps,
            u"later destinations of a chain will not see the responses and maps of skipped ones, which are not stored"_s);
    }
    for (const auto &[id, count] : plan.followers) {
        const bool runs = plan.sends.contains(id) || plan.filteredBefore.contains(id);
        const QString result = runs ? u"runs too"_s : u"is left out"_s;
        facts += forMessages(count,
                             destinationText(plan, id, channels)
                                 + u" was filtered or not reached after the failure, and "_s
                                 + result);
    }
    return facts;
}

void warnOfPlan(const ReprocessRequest &request, const ReprocessPlan &plan,
                const std::vector<ChannelSnapshot> &channels)
{
    warnOfCount(
        request.alreadyResent == ReprocessRequest::AlreadyResent::LeaveOut
            ? plan.alreadyResent.count
            : 0,
        u"%1 {message is|messages are} left out because an unfinished job has sent {it|them}, or is sending {it|them}; --include-resent repeats {it|them}"_s);
    warnOfCount(
        request.takenOut == ReprocessRequest::TakenOut::LeaveOut ? plan.takenOut.count : 0,
        u"%1 {message is|messages are} left out where a user has taken {it|them} out of a queue; --include taken-out sends {it|them}"_s);
    for (const auto &[result, group] : plan.groups) {
        const QString name = sendResultName(result);
        if (!request.results.contains(result))
            warnOfCount(group.count,
                        u"%1 {message|messages} with the result "_s + name
                            + u" {is|are} left out; --include "_s + name + u" sends {it|them}"_s);
    }
    warnOfCount(
        plan.routed,
        u"%1 {message is|messages are} left out because another channel, AS4 or the publisher has taken {it|them} over"_s);
    const bool sendsOutdated = request.outdated == ReprocessRequest::Outdated::Send;
    warnOfCount(plan.outdated.count,
                u"for %1 {message|messages}, a newer one with the same "_s + plan.keyColumn
                    + u" has been delivered or queued since; "_s
                    + (sendsOutdated ? u"--leave-out-outdated would leave {it|them} out"_s
                                     : u"{it is|they are} left out"_s));
    if (plan.keyColumn.isEmpty() && !request.keyColumn && !plan.outdated.offeredColumns.isEmpty())
        warnOfCount(plan.unchecked,
                    u"%1 {message is|messages are} not checked for newer ones; --key-column names "
                    "the column that identifies the patient, out of "_s
                        + plan.outdated.offeredColumns.join(u", "_s));
    else if (!sendsOutdated)
        warnOfCount(
            plan.unchecked,
            u"%1 {message is|messages are} sent without a check for newer ones, because {it names|they name} no patient"_s);

    const ReprocessWay way = plan.isRepair ? *request.way : ReprocessWay::ProcessAgain;
    for (const QString &fact : factsAgainst(way, plan, channels))
        printError(u"warning: "_s + fact, LogLevel::Warning);
    for (const auto &[id, count] : plan.leftUnreached) {
        const QString fact = destinationText(plan, id, channels)
            + u" was not reached, and stays open; --query 'connector:%1 outcome:failed' "
              "--process-again sends there"_s.arg(id);
        printError(u"warning: "_s + forMessages(count, fact), LogLevel::Warning);
    }
    warnOfCount(
        plan.skippedBehindRoute,
        u"%1 {message is|messages are} repaired in a later channel, which does not run the filtered destinations or the postprocessor of this one; --resend would"_s);

    if (request.possiblyReplaced == ReprocessRequest::PossiblyReplaced::HoldBack) {
        for (const auto &[reason, count] : plan.replacementReasons) {
            warnOfCount(
                count,
                u"%1 {message is|messages are} held back, because "_s + reasonText(reason).because
                    + u"; --dry-run lists {it|them}, and --include possibly-replaced sends {it|them}"_s);
        }
    }
    warnOfCount(
        plan.corrected.count,
        u"%1 {message has|messages have} since been edited and resent, and now {goes|go} without that correction; --dry-run lists {it|them}"_s);
    warnOfCount(
        plan.imported,
        u"%1 imported {message is|messages are} left out; name {it|them} with --id, or pass --resend"_s);
}

void warnOfEmptyRepair(const ReprocessPlan &plan)
{
    if (plan.messages > 0 || plan.possiblyReplaced.count > 0)
        return;

    warnOfCount(
        plan.waiting.count,
        u"%1 {message is|messages are} waiting in a queue; \"--include waiting --process-again\" runs {it|them} again in {its place|their places}, and the command take-out ends {its|their} attempts"_s);
    warnOfCount(
        plan.filtered,
        u"%1 {message was|messages were} filtered, and {has|have} no open failure; after a filter is corrected, \"--resend --destination N\" sends the selected messages to that destination again"_s);
    const qint64 settled = plan.delivered - plan.filtered + plan.resolved;
    warnOfCount(
        settled,
        u"%1 {message has|messages have} no open failure; --resend would send {it|them} again, even if {it is|they are} delivered or queued"_s);
}

void warnOfVersions(const ReprocessRequest &request, const std::vector<ReprocessPlan> &plans,
                    const std::vector<ChannelSnapshot> &channels)
{
    for (const ReprocessPlan &plan : plans) {
        const auto channel = findItemBy(channels, &ChannelSnapshot::id, plan.channelId);
        if (!channel || plan.messages == 0)
            continue;
        if (channel->isChangedSinceDeployed()) {
            printError(
                u"warning: \"%1\" has changed since it was deployed, and runs without the changes"_s
                    .arg(channel->name),
                LogLevel::Warning);
        }
        if (plan.channelId != request.messages.query.channelId) {
            printError(
                withCount(
                    plan.messages,
                    u"warning: %1 {message has|messages have} failed in \"%2\", and {is|are} repaired there with what it received then; --resend applies a change of this channel"_s)
                    .arg(channel->name),
                LogLevel::Warning);
        }
    }
}

} // namespace millrace::commands
