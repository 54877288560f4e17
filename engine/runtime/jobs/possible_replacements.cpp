// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/possible_replacements.h"

#include "engine/channel/attachment/token_text.h"
#include "engine/channel/reprocessing/predecessors.h"
#include "engine/channel/response_selector.h"
#include "engine/store/message_cursor.h"
#include "engine/store/outcomes/message_relatives.h"

#include <QCryptographicHash>

namespace millrace {

namespace {

// Covers Raw and the first line of an HTTP request, but not the attachments, for which each message
// has its own tokens. Empty without Raw content.
QByteArray digestOfRequest(const Message &message)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    if (!source || !source->raw)
        return {};

    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &key : {u"method"_s, u"contextPath"_s, u"query"_s})
        hash.addData(source->sourceMap.value(key).toText().toUtf8().append('\n'));

    const QByteArray &raw = source->raw->data;
    qsizetype from = 0;
    for (const AttachmentToken &token : tokensIn(raw)) {
        if (!token.isLocal() || !token.hasGeneratedId())
            continue;
        hash.addData(QByteArrayView(raw).sliced(from, token.start - from));
        from = token.start + token.size;
    }
    hash.addData(QByteArrayView(raw).sliced(from));
    return hash.result();
}

// Returns whether a later try has come to a connector, or may yet come there.
bool isTryFor(const Message &later, MetaDataId connector)
{
    if (const ConnectorMessage *row = connectorAt(later, connector))
        return row->status != MessageStatus::Filtered;
    return !later.processed || isBlockedByFailure(later, connector)
        || std::ranges::any_of(later.connectorMessages, isTakenOver, &ConnectorMessage::resolvedBy);
}

const ConnectorSummary *summaryAt(const MessageSummary &message, MetaDataId id)
{
    const auto row = std::ranges::find(message.connectors, id, &ConnectorSummary::metaDataId);
    return row == message.connectors.end() ? nullptr : &*row;
}

bool isSentRow(const auto *row)
{
    return row && row->status == MessageStatus::Sent;
}

// `other` is an original or a copy of `message`. An edit says that the content was wrong, wherever
// it has gone. A plain copy has not taken a failure over if that was still queued at the time.
bool isCorrectionAt(const MessageSummary &other, const Message &message, MetaDataId connector)
{
    if (other.isEdited && other.messageId > message.messageId)
        return true;

    const bool isUncorrected = runOf(message.connectorMessages.front()).isEdited
        && other.originalId != message.messageId;
    if (isUncorrected)
        return false;

    const ConnectorMessage *own = connectorAt(message, connector);
    const Timestamp began = (own ? *own : message.connectorMessages.front()).receivedDate;
    const ConnectorSummary *row = summaryAt(other, connector);
    return row && row->status != MessageStatus::Filtered && row->receivedDate > began;
}

// Returns when `sender` first ran again in place after `time`. Its present run began at `last`.
Result<Timestamp> nextStartAfter(MessageReader &reader, const MessageOrigin &sender, Timestamp time,
                                 Timestamp last)
{
    ASSIGN_OR_RETURN(const Message message,
                     Relatives::loadRunRecords(reader, sender.channelId, sender.messageId));
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    if (!source)
        return last;

    Timestamp next = last;
    for (const RunStart &start : runOf(*source).earlierStarts) {
        if (start.connector == sender.metaDataId && start.time > time)
            next = std::min(next, start.time);
    }
    return next;
}

// Returns whether the connector that has routed `part` has routed anything in a later run.
Result<bool> hasRoutedInLaterRun(MessageReader &reader, const MessageSummary &part,
                                 const MessageSummary &sender)
{
    const MessageOrigin &origin = *part.origin;
    const auto startIn = [&origin](const MessageSummary &run) {
        const ConnectorSummary *row = summaryAt(run, origin.metaDataId);
        if (!row)
            row = summaryAt(run, sourceMetaDataId);
        return row ? row->receivedDate : run.receivedDate;
    };

    // The later runs, by message, with the time from which their routes count.
    std::map<MessageId, Timestamp> laterRuns;
    if (startIn(sender) > part.receivedDate) {
        ASSIGN_OR_RETURN(laterRuns[sender.messageId],
                         nextStartAfter(reader, origin, part.receivedDate, startIn(sender)));
    }
    const Timestamp ownStart = std::min(startIn(sender), part.receivedDate);
    ASSIGN_OR_RETURN(const auto others,
                     Relatives::otherRunsOf(reader, origin.channelId, origin.messageId));
    for (const MessageSummary &other : others) {
        if (startIn(other) > ownStart)
            laterRuns[other.messageId] = ownStart;
    }

    for (const auto &[id, since] : laterRuns) {
        ASSIGN_OR_RETURN(const auto targets, reader.routingTargets(origin.channelId));
        const MessageOrigin run{origin.channelId, id, origin.metaDataId};
        for (const ChannelId &target : targets) {
            ASSIGN_OR_RETURN(const auto routed, Relatives::routedBy(reader, run, target, since, 1));
            if (!routed.empty())
                return true;
        }
    }
    return false;
}

// Walks back along the route of the message `id`.
Result<bool> hasAnySenderRoutedAgain(MessageReader &reader, ChannelId channel, MessageId id)
{
    for (size_t hop = 0; hop < Relatives::maxRouteLength; ++hop) {
        ASSIGN_OR_RETURN(const auto part, Relatives::oldestOriginalOf(reader, channel, id));
        if (!part || !part->origin)
            break;
        channel = part->origin->channelId;
        id = part->origin->messageId;

        ASSIGN_OR_RETURN(const auto sender, Relatives::summaryOf(reader, channel, id));
        if (!sender || sender->receivedDate > part->receivedDate) // Its ID was used again.
            break;
        ASSIGN_OR_RETURN(const bool hasRouted, hasRoutedInLaterRun(reader, *part, *sender));
        if (hasRouted)
            return true;
    }
    return false;
}

} // namespace

bool wasAnsweredWithError(const Message &message, const ChannelConfig &channel)
{
    if (message.originalId || message.importId || message.connectorMessages.empty())
        return false;
    const ConnectorMessage &source = message.connectorMessages.front();
    if (const std::optional<bool> recorded = runOf(source).wasAnsweredWithError)
        return *recorded;
    if (source.sendAttempts == 0)
        return false;

    if (source.response)
        return isErrorAnswer(*source.response);
    const ResponseKind kind = responseKind(SourceSettings::from(channel.source.properties));
    return kind == ResponseKind::DeliveryStatus
        || (kind == ResponseKind::SourceStatus && source.status == MessageStatus::Error);
}

Result<PossibleReplacements::Reasons> PossibleReplacements::find(
    const Message &message, Origin origin, const std::vector<MessageSummary> &otherRuns,
    const ChannelConfig &channel, const std::vector<MetaDataId> &lacking)
{
    Reasons reasons;
    if (lacking.empty())
        return reasons;

    ASSIGN_OR_RETURN(const bool isRoutedAgain,
                     origin == Origin::NotRouted
                         ? false
                         : hasAnySenderRoutedAgain(m_reader, m_channelId, message.messageId));
    for (const MetaDataId id : lacking) {
        for (const MessageSummary &run : otherRuns) {
            if (isCorrectionAt(run, message, id) && !reasons[id].wasSent)
                reasons[id] = {ReplacementReason::Corrected, run.messageId,
                               isSentRow(summaryAt(run, id))};
        }
        if (isRoutedAgain)
            reasons.try_emplace(id, Replacement{ReplacementReason::RoutedAgain});
    }

    if (reasons.size() < lacking.size() && wasAnsweredWithError(message, channel))
        RETURN_IF_ERROR(addEarlierTries(message, lacking, reasons));
    return reasons;
}

Result<void> PossibleReplacements::addEarlierTries(const Message &message,
                                                   const std::vector<MetaDataId> &lacking,
                                                   Reasons &reasons)
{
    ASSIGN_OR_RETURN(const QByteArray input, digestOfInput(m_reader, message));
    if (input.isEmpty())
        return {};

    RETURN_IF_ERROR(readAfter(message.messageId));
    const std::set<MessageId> &equal = m_byDigest[digestOfRequest(message)];
    // The newest try comes first, because that is the one which has arrived or will be repaired.
    const auto end = std::reverse_iterator(equal.upper_bound(message.messageId));
    for (auto id = std::reverse_iterator(equal.upper_bound(message.messageId + reach));
         id != end && reasons.size() < lacking.size(); ++id) {
        const Result<Message> later = m_reader.load(m_channelId, *id);
        if (!later && later.error().code == ErrorCode::NotFound)
            continue;
        RETURN_IF_ERROR(later);

        ASSIGN_OR_RETURN(const QByteArray laterInput, digestOfInput(m_reader, *later));
        for (const MetaDataId connector : lacking) {
            if (laterInput == input && isTryFor(*later, connector))
                reasons.try_emplace(connector,
                                    Replacement{ReplacementReason::EarlierTry, *id,
                                                isSentRow(connectorAt(*later, connector))});
        }
    }
    return {};
}

Result<void> PossibleReplacements::readAfter(MessageId id)
{
    constexpr int blockSize = 1000;
    for (MessageId start = id / blockSize * blockSize; start <= id + reach; start += blockSize) {
        const MessageId end = start + blockSize;
        MessageId &unread = m_unread.try_emplace(start, start).first->second;
        if (unread >= end)
            continue;
        ASSIGN_OR_RETURN(std::vector<MessageId> ids, m_reader.ids(m_channelId, unread, blockSize));
        const bool isComplete = !ids.empty() && ids.back() >= end - 1;
        std::erase_if(ids, [end](MessageId each) { return each >= end; });
        RETURN_IF_ERROR(addDigests(ids));
        if (!isComplete) { // The sender may still add to it.
            unread = ids.empty() ? unread : ids.back() + 1;
            break;
        }
        unread = end;
    }
    return {};
}

Result<void> PossibleReplacements::addDigests(std::span<const MessageId> ids)
{
    const auto parts = MessageCursor::Parts::only({ContentType::Raw, ContentType::SourceMap});
    for (MessageCursor messages(m_reader, m_channelId, ids, parts); !messages.atEnd();) {
        ASSIGN_OR_RETURN(const std::optional<Message> message, messages.nextIfReadable());
        const bool isFromSender = message && !message->originalId && !message->importId;
        if (isFromSender)
            m_byDigest[digestOfRequest(*message)].insert(message->messageId);
    }
    return {};
}

} // namespace millrace
