// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/monitor_json.h"

#include "app/cli/message_json.h"
#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/errors/error_wording.h"

#include <algorithm>

namespace millrace {

namespace {

QJsonValue countJson(const UndeliveredWork &work, qint64 count)
{
    return work.isUnknown(count) ? QJsonValue() : QJsonValue(count);
}

QJsonValue countersJson(const ChannelSnapshot &channel, const Counters &counters)
{
    if (!channel.areStatisticsKnown)
        return {};
    return QJsonObject{{u"received"_s, counters.received},
                       {u"filtered"_s, counters.filtered},
                       {u"sent"_s, counters.sent},
                       {u"error"_s, counters.error},
                       {u"queued"_s, counters.queued}};
}

ConnectorSnapshot connectorIn(const ChannelSnapshot &channel, MetaDataId id)
{
    const auto found = std::ranges::find(channel.connectors, id, &ConnectorSnapshot::metaDataId);
    return found == channel.connectors.end() ? ConnectorSnapshot() : *found;
}

QString traceGapName(TraceGap::Kind kind)
{
    switch (kind) {
    case TraceGap::Kind::SenderNotStored: return u"SENDER_NOT_STORED"_s;
    case TraceGap::Kind::SenderRemoved: return u"SENDER_REMOVED"_s;
    case TraceGap::Kind::TargetNotStored: return u"TARGET_NOT_STORED"_s;
    case TraceGap::Kind::TargetMissing: return u"TARGET_MISSING"_s;
    case TraceGap::Kind::ScriptTargets: return u"SCRIPT_TARGETS"_s;
    case TraceGap::Kind::Broker: return u"BROKER"_s;
    case TraceGap::Kind::As4: return u"AS4"_s;
    case TraceGap::Kind::TooMany: break;
    }
    return u"TOO_MANY"_s;
}

QJsonObject tracedConnectorJson(const ConnectorSummary &connector)
{
    return {{u"metaDataId"_s, connector.metaDataId},
            {u"connectorName"_s, connector.connectorName},
            {u"chainId"_s, connector.chainId},
            {u"status"_s, statusName(connector.status)},
            {u"sendAttempts"_s, connector.sendAttempts},
            {u"receivedDate"_s, timestampToJson(connector.receivedDate)},
            {u"sendDate"_s, timestampToJson(connector.sendDate)},
            {u"responseDate"_s, timestampToJson(connector.responseDate)}};
}

QString workPhrase(const ChannelWork &work, const QString &connector)
{
    const QString message = work.messageId > 0 ? u"message %1"_s.arg(work.messageId)
                                               : u"a message"_s;
    switch (work.kind) {
    case ChannelWork::Kind::DeployScript: return u"the deploy script"_s;
    case ChannelWork::Kind::UndeployScript: return u"the undeploy script"_s;
    case ChannelWork::Kind::SourceConnector: return u"the source connector"_s;
    case ChannelWork::Kind::AttachmentHandler: return message + u" in the attachment handler"_s;
    case ChannelWork::Kind::Preprocessor: return message + u" in the preprocessor"_s;
    case ChannelWork::Kind::Postprocessor: return message + u" in the postprocessor"_s;
    case ChannelWork::Kind::Transformer:
        return u"%1 in the filter or transformer of \"%2\""_s.arg(message, connector);
    case ChannelWork::Kind::ResponseTransformer:
        return u"%1 in the response transformer of \"%2\""_s.arg(message, connector);
    case ChannelWork::Kind::Sending: break;
    }
    return u"%1 to be sent by \"%2\""_s.arg(message, connector);
}

QString attentionReason(const AttentionItem &item, Audience audience)
{
    if (item.kind == AttentionItem::Kind::Silence)
        return u"No message within the limit of %1 min"_s.arg(item.limitMinutes);
    if (item.kind == AttentionItem::Kind::Certificate)
        return u"Valid until %1"_s.arg(timestampToJson(item.until).toString());
    if (item.kind == AttentionItem::Kind::Stopped)
        return u"Stopped until it is started with --destination %1"_s.arg(*item.metaDataId);
    if (item.kind == AttentionItem::Kind::PausedJob) {
        return u"%1 to go; \"reprocess --resume %2\" or \"jobs --cancel %2\". %3"_s.arg(
            QString::number(item.remaining), QString::number(item.jobId), item.reason);
    }
    // These errors can quote a message. Scripts log this output, and it has no audit event.
    const bool mayQuote = item.kind == AttentionItem::Kind::Failing
        || item.kind == AttentionItem::Kind::Failures
        || item.kind == AttentionItem::Kind::Postprocessor;
    if (!mayQuote || item.reason.isEmpty())
        return item.reason;
    if (const QString category = errorCategory(item.reason); !category.isEmpty())
        return category;
    if (item.metaDataId != sourceMetaDataId)
        return u"Processing error"_s;

    // A source that cannot poll, listen or connect gives its reason without a category. The name
    // of a file may identify a patient, so only the system's own words are kept.
    if (item.reason.contains(u"(messageSizeMegabytes)"))
        return u"Source error: a file exceeds the Message size limit (messageSizeMegabytes)"_s;
    const QString cause = item.reason.section(u": "_s, -1);
    const auto fixed = fixedWordingIn(cause);
    if (audience == Audience::Script || fixed.isEmpty())
        return u"Source error"_s;
    const bool isFolder = item.reason.contains(u"cannot list ");
    return (isFolder ? u"The source cannot read its folder: "_s : u"Source error: "_s)
        + cause.first(fixed.first().second);
}

// Leaves out what does not apply to the kind.
QJsonObject attentionItemJson(const AttentionItem &item, Audience audience)
{
    QJsonObject json{{u"kind"_s, attentionKindName(item.kind)},
                     {u"name"_s, item.name},
                     {u"reason"_s, attentionReason(item, audience)},
                     {u"since"_s, timestampToJson(item.since)}};
    const auto add = [&json](bool applies, const char *key, const QJsonValue &value) {
        if (applies)
            json.insert(QLatin1String(key), value);
    };
    add(!item.channelId.isEmpty(), "channelId", item.channelId);
    add(item.metaDataId.has_value(), "metaDataId", item.metaDataId.value_or(0));
    add(item.metaDataId.has_value(), "connectorName", item.connectorName);
    add(item.store.has_value(), "store",
        item.store ? undeliveredStoreName(*item.store) : QString());
    add(item.until > 0, "until", timestampToJson(item.until));
    add(item.recovered > 0, "recovered", timestampToJson(item.recovered));
    add(item.waiting > 0, "waiting", item.waiting);
    add(item.failed > 0, "failed", item.failed);
    add(item.affected > 0, "messages", item.affected);
    add(item.examined > 0, "examined", item.examined);
    add(item.examined > 0, "withReason", item.withReason);
    add(item.jobId > 0, "job", item.jobId);
    add(item.jobId > 0, "remaining", item.remaining);
    add(item.otherCauses > 0, "otherCauses", item.otherCauses);
    return json;
}

} // namespace

QJsonObject queuesJson(const std::vector<QueueState> &queues,
                       const std::vector<ChannelSnapshot> &channels)
{
    QJsonArray rows;
    for (const QueueState &queue : queues) {
        const auto channel = std::ranges::find(channels, queue.channelId, &ChannelSnapshot::id);
        if (channel == channels.end())
            continue;
        const ConnectorSnapshot connector = connectorIn(*channel, queue.metaDataId);
        QJsonObject row{{u"channel"_s, channel->name},
                        {u"channelId"_s, channel->id},
                        {u"metaDataId"_s, queue.metaDataId},
                        {u"connectorName"_s, connector.name},
                        {u"state"_s, channelStateName(connector.state)},
                        {u"queued"_s, queue.count},
                        {u"oldestMessageId"_s, queue.oldest},
                        {u"oldestReceivedDate"_s, timestampToJson(queue.received)},
                        {u"attempts"_s, queue.attempts},
                        {u"lastError"_s, errorReason(queue.lastError)},
                        {u"nextAttempt"_s, timestampToJson(queue.nextAttempt)}};
        if (queue.isHeld) {
            row[u"held"_s] = true;
            row[u"ifRefused"_s] = u"holds: 3 in a row were given up"_s;
        } else if (queue.refusalsLeft > 0) {
            row[u"refusalsLeft"_s] = queue.refusalsLeft;
            row[u"ifRefused"_s] = u"gives up after %1 more"_s.arg(queue.refusalsLeft);
        }
        if (queue.longestIntervalMillis > 0)
            row[u"longestIntervalMillis"_s] = queue.longestIntervalMillis;
        rows.append(row);
    }
    return {{u"queues"_s, rows}};
}

QJsonObject timingsJson(const std::vector<ChannelTiming> &timings,
                        const std::vector<ChannelSnapshot> &channels)
{
    QJsonArray rows;
    for (const ChannelTiming &timing : timings) {
        const auto channel = std::ranges::find(channels, timing.channelId, &ChannelSnapshot::id);
        if (channel == channels.end())
            continue;
        rows.append(
            QJsonObject{{u"channel"_s, channel->name},
                        {u"channelId"_s, channel->id},
                        {u"metaDataId"_s, timing.metaDataId},
                        {u"connectorName"_s, connectorIn(*channel, timing.metaDataId).name},
                        {u"stage"_s, timing.stageName()},
                        {u"step"_s, timing.element.label()},
                        {u"runs"_s, timing.count},
                        {u"averageMicroseconds"_s, timing.totalNanoseconds / timing.count / 1000},
                        {u"longestMicroseconds"_s, timing.longestNanoseconds / 1000},
                        {u"totalMilliseconds"_s, timing.totalNanoseconds / 1'000'000}});
    }
    return {{u"timings"_s, rows}};
}

QJsonArray activitiesJson(const std::vector<ThreadActivity> &activities,
                          const std::vector<ChannelSnapshot> &channels)
{
    static constexpr std::array states{"in_stage", "between_stages", "waiting_for_retry",
                                       "waiting_for_turn"};
    QJsonArray rows;
    for (const ThreadActivity &activity : activities) {
        const auto channel = std::ranges::find(channels, activity.channelId, &ChannelSnapshot::id);
        if (channel == channels.end())
            continue;

        const ChannelWork &work = activity.work;
        const QString connector = connectorIn(*channel, work.metaDataId).name;
        const bool isInStage = activity.state == ThreadActivity::State::InStage;
        rows.append(QJsonObject{
            {u"channel"_s, channel->name},
            {u"channelId"_s, channel->id},
            {u"connectorName"_s, connector},
            {u"messageId"_s, work.messageId > 0 ? QJsonValue(work.messageId) : QJsonValue()},
            {u"state"_s, QLatin1String(states[size_t(activity.state)])},
            {u"detail"_s, isInStage ? workPhrase(work, connector) : activity.sender},
            {u"milliseconds"_s, activity.milliseconds},
            {u"thread"_s, activity.thread}});
    }
    return rows;
}

QJsonObject attentionJson(const Attention &attention, const std::vector<ChannelSnapshot> &channels,
                          Audience audience)
{
    const UndeliveredWork &work = attention.work;
    QJsonArray items;
    for (const AttentionItem &item : attention.items)
        items.append(attentionItemJson(item, audience));
    QJsonArray rows;
    for (const ChannelSnapshot &channel : channels) {
        const auto found = std::ranges::find(work.channels, channel.id,
                                             &ChannelAttention::channelId);
        if (found != work.channels.end() && found->failed + found->warned > 0) {
            rows.append(QJsonObject{{u"name"_s, channel.name},
                                    {u"channelId"_s, channel.id},
                                    {u"failed"_s, found->failed},
                                    {u"warned"_s, found->warned}});
        }
    }
    return {{u"unresolved"_s, countJson(work, work.unresolved())},
            {u"warned"_s, countJson(work, work.warned())},
            {u"channels"_s, rows},
            {u"items"_s, items}};
}

QJsonObject undeliveredJson(const UndeliveredWork &work)
{
    QJsonArray items;
    for (const UndeliveredItem &item : work.items) {
        QJsonObject row{{u"store"_s, undeliveredStoreName(item.store)},
                        {u"name"_s, item.name},
                        {u"waiting"_s, item.waiting},
                        {u"failed"_s, item.failed}};
        if (!item.channelId.isEmpty()) {
            row.insert(u"channelId"_s, item.channelId);
            row.insert(u"metaDataId"_s, item.metaDataId);
        }
        items.append(row);
    }
    QJsonObject json{{u"waiting"_s, countJson(work, work.waiting())},
                     {u"failed"_s, countJson(work, work.failed())},
                     {u"items"_s, items}};
    if (!work.problem.isEmpty())
        json.insert(u"problem"_s, work.problem);
    return json;
}

QJsonObject traceJson(const MessageTrace &trace)
{
    QJsonArray messages;
    for (const TracedMessage &message : trace.messages) {
        QJsonArray connectors;
        for (ConnectorSummary connector : message.summary.connectors) {
            if (connector.metaDataId == sourceMetaDataId) // A repair renews its date.
                connector.receivedDate = message.summary.receivedDate;
            connectors.append(tracedConnectorJson(connector));
        }
        QJsonObject row{{u"channel"_s, message.channelName},
                        {u"channelId"_s, message.channelId},
                        {u"messageId"_s, message.summary.messageId},
                        {u"outcome"_s, outcomeName(message.summary.outcome())},
                        {u"connectors"_s, connectors}};
        if (message.sender >= 0) {
            row.insert(u"sender"_s, message.sender);
            row.insert(u"senderMetaDataId"_s, message.summary.origin->metaDataId);
        }
        messages.append(row);
    }

    QJsonArray gaps;
    for (const TraceGap &gap : trace.gaps) {
        gaps.append(QJsonObject{{u"reason"_s, traceGapName(gap.kind)},
                                {u"message"_s, gap.message},
                                {u"metaDataId"_s, gap.metaDataId},
                                {u"otherChannel"_s, gap.otherChannel}});
    }
    return {{u"messages"_s, messages}, {u"requested"_s, trace.requested}, {u"gaps"_s, gaps}};
}

QJsonArray waitingForJson(const ChannelSnapshot &channel)
{
    QJsonArray phrases;
    for (const ChannelWork &work : channel.waitingFor)
        phrases.append(workPhrase(work, connectorIn(channel, work.metaDataId).name));
    return phrases;
}

QJsonObject statusJson(const std::vector<ChannelSnapshot> &channels, const Attention &attention)
{
    QJsonArray rows;
    for (const ChannelSnapshot &channel : channels) {
        QJsonArray connectors;
        for (const ConnectorSnapshot &connector : channel.connectors) {
            connectors.append(QJsonObject{
                {u"metaDataId"_s, connector.metaDataId},
                {u"name"_s, connector.name},
                {u"state"_s, channelStateName(connector.state)},
                {u"waiting"_s,
                 countJson(attention.work, attention.waitingIn(channel.id, connector.metaDataId))},
                {u"failed"_s,
                 countJson(attention.work, attention.failedIn(channel.id, connector.metaDataId))},
                {u"statistics"_s, countersJson(channel, connector.statistics.lifetime)}});
        }
        QJsonObject row{{u"id"_s, channel.id},
                        {u"name"_s, channel.name},
                        {u"state"_s, channelStateName(channel.state)},
                        {u"waiting"_s, countJson(attention.work, attention.waitingIn(channel.id))},
                        {u"failed"_s, countJson(attention.work, attention.failedIn(channel.id))},
                        {u"statistics"_s, countersJson(channel, channel.statistics.lifetime)},
                        {u"connectors"_s, connectors}};
        const auto counted = std::ranges::find(attention.work.channels, channel.id,
                                               &ChannelAttention::channelId);
        if (counted != attention.work.channels.end() && counted->warned > 0)
            row.insert(u"warned"_s, counted->warned);
        if (!channel.connectors.empty() && channel.connectors.front().isRetrying)
            row.insert(u"sourceFailing"_s, true);
        if (!channel.problem.isEmpty())
            row.insert(u"problem"_s, channel.problem);
        if (!channel.storageProblem.isEmpty())
            row.insert(u"storageProblem"_s, channel.storageProblem);
        if (!channel.waitingFor.empty())
            row.insert(u"waitingFor"_s, waitingForJson(channel));
        rows.append(row);
    }
    return {{u"channels"_s, rows}};
}

QString formerOutputText(const FormerOutput &output)
{
    QString command = u"millrace endpoints"_s;
    for (const QString &folder : output.folders)
        command += u" --map '%1=%2'"_s.arg(folder, output.present);
    return u"These channels use the folder out at a former place of this workspace: %1. To use "
           "the present one: %2"_s.arg(output.channelNames.join(u", "_s), command);
}

} // namespace millrace
