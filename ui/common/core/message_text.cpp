// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/message_text.h"

#include "engine/base/literals.h"
#include "engine/model/errors/warning_state.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/text.h"

#include <QCoreApplication>
#include <QDateTime>

namespace millrace::ui {

namespace {

struct MessageTextTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageText)
};

} // namespace

QString shortTime(Timestamp time)
{
    if (time == 0)
        return {};
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(time);
    const QDate today = QDate::currentDate();
    if (local.date() == today)
        return local.toString(u"HH:mm:ss.zzz"_s);
    const bool thisYear = local.date().year() == today.year();
    return local.toString(thisYear ? u"MM-dd HH:mm:ss.zzz"_s : u"yyyy-MM-dd HH:mm:ss.zzz"_s);
}

QString utcTime(Timestamp time)
{
    if (time == 0)
        return {};
    return QDateTime::fromMSecsSinceEpoch(time, Qt::UTC).toString(u"yyyy-MM-dd HH:mm:ss.zzz"_s)
        + u" UTC"_s;
}

QString contentLabel(ContentType type)
{
    switch (type) {
    case ContentType::Raw: return MessageTextTr::tr("Raw");
    case ContentType::ProcessedRaw: return MessageTextTr::tr("Processed");
    case ContentType::Transformed: return MessageTextTr::tr("Transformed");
    case ContentType::Encoded: return MessageTextTr::tr("Encoded");
    case ContentType::Sent: return MessageTextTr::tr("Sent");
    case ContentType::Response: return MessageTextTr::tr("Response");
    case ContentType::ResponseTransformed: return MessageTextTr::tr("Resp. transformed");
    case ContentType::ProcessedResponse: return MessageTextTr::tr("Processed resp.");
    case ContentType::ConnectorMap: return MessageTextTr::tr("Connector map");
    case ContentType::ChannelMap: return MessageTextTr::tr("Channel map");
    case ContentType::ResponseMap: return MessageTextTr::tr("Response map");
    case ContentType::ProcessingError: return MessageTextTr::tr("Processing error");
    case ContentType::PostprocessorError: return MessageTextTr::tr("Postprocessor error");
    case ContentType::ResponseError: return MessageTextTr::tr("Response error");
    case ContentType::SourceMap: return MessageTextTr::tr("Source map");
    case ContentType::Warnings: return MessageTextTr::tr("Warnings");
    case ContentType::FilteredBy:
    case ContentType::EarlierAttempts:
    case ContentType::EarlierRuns:
    case ContentType::RunRecord:
    case ContentType::ResolvedWarnings:
    case ContentType::WarningNote:
    case ContentType::ResolutionNote: break;
    }
    return {};
}

QString connectorLabel(MetaDataId id, const QString &name)
{
    return id == sourceMetaDataId ? MessageTextTr::tr("Source") : u"D%1 %2"_s.arg(id).arg(name);
}

QString dataTypeLabel(const QString &dataType)
{
    if (dataType == QLatin1String("HL7V2"))
        return u"HL7 v2"_s;
    if (dataType == QLatin1String("HL7V3"))
        return u"HL7 v3"_s;
    if (dataType == QLatin1String("RAW"))
        return MessageTextTr::tr("Raw");
    if (dataType == QLatin1String("DELIMITED"))
        return MessageTextTr::tr("Delimited");
    return dataType;
}

qint64 messageDuration(const MessageSummary &message)
{
    Timestamp begin = message.receivedDate, end = 0;
    for (const ConnectorSummary &connector : message.connectors) {
        if (connector.metaDataId == sourceMetaDataId)
            begin = connector.receivedDate;
        end = std::max({end, connector.sendDate, connector.responseDate});
    }
    return begin && end >= begin ? end - begin : -1;
}

QString destinationsText(const MessageSummary &message)
{
    QString text;
    int chain = 0;
    for (const ConnectorSummary &connector : message.connectors) {
        if (connector.metaDataId == sourceMetaDataId)
            continue;
        if (!text.isEmpty())
            text += connector.chainId == chain ? QLatin1String(", ") : QLatin1String(" | ");
        chain = connector.chainId;
        text += messageStatusLabel(connector.status);
    }
    return text;
}

QString outcomeLabel(MessageOutcome outcome)
{
    switch (outcome) {
    case MessageOutcome::Filtered: return MessageTextTr::tr("Filtered");
    case MessageOutcome::Delivered: return MessageTextTr::tr("Delivered");
    case MessageOutcome::Simulated: return MessageTextTr::tr("Simulated");
    case MessageOutcome::Resolved: return MessageTextTr::tr("Resolved");
    case MessageOutcome::Unconfirmed: return MessageTextTr::tr("Unconfirmed");
    case MessageOutcome::Waiting: return MessageTextTr::tr("Waiting");
    case MessageOutcome::Failed: return MessageTextTr::tr("Failed");
    }
    Q_UNREACHABLE();
}

// Such a message is not among the filtered ones of the statistics.
static bool hasEndedAtSource(const auto &connectors, MessageOutcome outcome)
{
    return outcome == MessageOutcome::Filtered && connectors.size() == 1
        && connectors.front().metaDataId == sourceMetaDataId
        && connectors.front().status == MessageStatus::Transformed;
}

static QString labelOfOutcome(const auto &connectors, MessageOutcome outcome)
{
    return hasEndedAtSource(connectors, outcome) ? messageStatusLabel(MessageStatus::Received)
                                                 : outcomeLabel(outcome);
}

QString outcomeLabel(const MessageSummary &message)
{
    return labelOfOutcome(message.connectors, message.outcome());
}

QString outcomeLabel(const Message &message)
{
    return labelOfOutcome(message.connectorMessages, message.outcome());
}

Token outcomeToken(MessageOutcome outcome)
{
    switch (outcome) {
    case MessageOutcome::Filtered:
    case MessageOutcome::Unconfirmed:
    case MessageOutcome::Resolved: return Token::Text2;
    case MessageOutcome::Simulated:
    case MessageOutcome::Delivered: return Token::Good;
    case MessageOutcome::Waiting: return Token::Warning;
    case MessageOutcome::Failed: return Token::Error;
    }
    Q_UNREACHABLE();
}

QString unconfirmedReasonText(UnconfirmedReason reason)
{
    switch (reason) {
    case UnconfirmedReason::SimulatedReceiver:
    case UnconfirmedReason::None: return {};
    case UnconfirmedReason::UnstoredTarget:
        return MessageTextTr::tr(
            "It was passed to a channel that stores nothing or no longer has the message");
    case UnconfirmedReason::FailedRouting:
        return MessageTextTr::tr("A script ignored a failed router call");
    case UnconfirmedReason::IgnoredNack:
        return MessageTextTr::tr("A NACK was ignored because Validate response is off");
    }
    Q_UNREACHABLE();
}

QString resolutionText(const MessageSummary &message)
{
    QStringList parts;
    const auto add = [&parts](const ResolvedBy &by) {
        if (by) {
            parts += *by == resolvedByUser ? MessageTextTr::tr("Resolved by a user")
                : *by == resolvedByRouting ? MessageTextTr::tr("Routed again by an earlier channel")
                                           : MessageTextTr::tr("Resent as %1").arg(grouped(*by));
        }
    };

    // Unless all failures have ended alike, the reason that follows may be that of another one.
    std::set<ResolvedBy> ends;
    for (const ConnectorSummary &connector : message.connectors) {
        const bool hasReason = connector.errorCode != 0 || !connector.cause.isEmpty();
        if (connector.resolvedBy || (hasReason && connector.sendResult != SendResult::Routed))
            ends.insert(connector.resolvedBy);
    }
    for (const ConnectorSummary &connector : message.connectors) {
        add(connector.resolvedBy);
        if (connector.resolvedBy && ends.size() > 1)
            parts.last().prepend(connectorLabel(connector.metaDataId, connector.connectorName)
                                 + u": "_s);
    }
    for (const Continuation &next : message.continuations)
        add(next.resolvedBy);
    parts.removeDuplicates();
    return parts.join(u" · "_s);
}

const Continuation *decidingContinuation(MessageOutcome outcome,
                                         const std::vector<Continuation> &continuations)
{
    // resolutionText() names a repair, so that needs no more words once it has ended.
    const auto found = std::ranges::find_if(continuations, [outcome](const Continuation &next) {
        return next.outcome == outcome && outcome != MessageOutcome::Delivered
            && outcome != MessageOutcome::Simulated
            && (next.kind != Continuation::Kind::Repair || outcome != MessageOutcome::Resolved);
    });
    return found == continuations.end() ? nullptr : &*found;
}

QString continuationText(const Continuation &continuation)
{
    using enum MessageOutcome;
    const Continuation::Place &place = continuation.place;
    const bool isWaiting = continuation.outcome == Waiting;
    QString where = place.channelName;
    QString state = outcomeLabel(continuation.outcome);
    switch (place.kind) {
    case Continuation::Kind::Routed:
    case Continuation::Kind::Repair:
        if (!place.connector)
            break;
        where += u" › "_s + connectorLabel(*place.connector, place.connectorName);
        if (!isWaiting && *place.connector != sourceMetaDataId)
            state = sendResultLabel(place.sendResult);
        break;
    case Continuation::Kind::Transfer:
        state = isWaiting ? MessageTextTr::tr("The AS4 transfer has not finished")
            : continuation.kind == place.kind && continuation.id > 0
            ? MessageTextTr::tr("AS4 transfer %1 failed").arg(continuation.id)
            : MessageTextTr::tr("The AS4 transfer was not completed");
        break;
    case Continuation::Kind::Document:
        state = isWaiting ? MessageTextTr::tr("The document is in the outbound store")
            : continuation.outcome == Filtered
            ? MessageTextTr::tr("Discarded for lack of a subscriber")
            : MessageTextTr::tr("The document has not reached the broker");
        break;
    case Continuation::Kind::Removed:
        state = continuation.outcome == Failed ? MessageTextTr::tr("Failed, and was then pruned")
            : continuation.outcome == Resolved
            ? MessageTextTr::tr("Failed or waited, and was then resolved or deleted")
            : state;
        break;
    }

    if (continuation.outcome == Unconfirmed)
        state = unconfirmedReasonText(place.doubt);
    return where.isEmpty() ? state : MessageTextTr::tr("In %1: %2").arg(where, state);
}

QString rulesText(const std::vector<SourceLocation> &rules)
{
    QStringList texts;
    for (const SourceLocation &rule : rules) {
        const QString number = QString::number(rule.index + 1);
        texts += rule.name.isEmpty() ? MessageTextTr::tr("rule %1").arg(number)
                                     : MessageTextTr::tr("rule %1 “%2”").arg(number, rule.name);
    }
    return texts.join(u", "_s);
}

QString attemptsText(int attempts)
{
    return attempts == 1 ? MessageTextTr::tr("1 attempt")
                         : MessageTextTr::tr("%1 attempts").arg(attempts);
}

static QString warningsNote(const ConnectorSummary &connector)
{
    QStringList texts;
    for (Diagnostic warning : openWarnings(connector)) {
        warning.origin = Diagnostic().origin; // A note has no room for "Script:".
        texts += textWithCode(warning);
    }
    if (!texts.isEmpty())
        return MessageTextTr::tr("Warning: %1").arg(texts.join(u' '));

    QStringList codes;
    for (const Diagnostic &warning : connector.warnings)
        codes += QString::fromUtf8(warning.code);
    codes.removeDuplicates();
    return MessageTextTr::tr("Resolved warning: %1").arg(codes.join(u", "_s));
}

QString connectorNote(const ConnectorSummary &connector)
{
    const QString attempts = connector.sendAttempts > 0
        ? u", "_s + attemptsText(connector.sendAttempts)
        : QString();
    switch (connector.status) {
    case MessageStatus::Queued: return MessageTextTr::tr("in the queue") + attempts;
    case MessageStatus::Pending: return MessageTextTr::tr("response transformer pending");
    case MessageStatus::Error:
        if (connector.sendResult == SendResult::Routed)
            return MessageTextTr::tr("failed in the target channel");
        if (!connector.resolvedBy)
            return MessageTextTr::tr("failed") + attempts;
        return (connector.resolvedBy == resolvedByUser
                    ? MessageTextTr::tr("failed, and was resolved")
                    : MessageTextTr::tr("failed, and was resent"))
            + attempts;
    case MessageStatus::Received:
        return connector.metaDataId == sourceMetaDataId ? MessageTextTr::tr("not processed yet")
                                                        : QString();
    case MessageStatus::Filtered:
        return connector.filteredBy.empty()
            ? MessageTextTr::tr("filtered")
            : MessageTextTr::tr("filtered by %1").arg(rulesText(connector.filteredBy));
    case MessageStatus::Transformed:
    case MessageStatus::Sent: break;
    }

    if (!connector.warnings.isEmpty())
        return warningsNote(connector);
    return connector.sendAttempts > 1 ? attemptsText(connector.sendAttempts) : QString();
}

QString sendResultLabel(SendResult result)
{
    switch (result) {
    case SendResult::NotSent: return MessageTextTr::tr("Not sent");
    case SendResult::Refused: return MessageTextTr::tr("Refused");
    case SendResult::MayHaveArrived: return MessageTextTr::tr("May have arrived");
    case SendResult::Accepted: return MessageTextTr::tr("Accepted");
    case SendResult::Routed: return MessageTextTr::tr("Routed");
    }
    Q_UNREACHABLE();
}

// A Channel Writer without a channel has the status SENT, but no receiver.
static bool hasSentNothing(const MessageSummary &message)
{
    const auto isSent = [](const ConnectorSummary &each) {
        return each.status == MessageStatus::Sent;
    };
    const auto hasLeft = [](const ConnectorSummary &each) {
        return each.sendResult != SendResult::NotSent || each.routes > 0;
    };
    return std::ranges::any_of(message.connectors, isSent)
        && std::ranges::none_of(message.connectors, hasLeft);
}

QString messageNote(const MessageSummary &message)
{
    if (!message.note.isEmpty())
        return message.note;

    for (const MessageStatus status :
         {MessageStatus::Error, MessageStatus::Queued, MessageStatus::Pending}) {
        for (const ConnectorSummary &connector : message.connectors) {
            if (connector.status == status)
                return connectorLabel(connector.metaDataId, connector.connectorName)
                    + QLatin1String(": ") + connectorNote(connector);
        }
    }

    if (message.connectors.empty())
        return {};
    const ConnectorSummary &source = message.connectors.front();
    const bool hasSource = source.metaDataId == sourceMetaDataId;
    if (hasSource && source.status == MessageStatus::Filtered)
        return source.filteredBy.empty()
            ? MessageTextTr::tr("Rejected by the source filter")
            : MessageTextTr::tr("Filtered by %1").arg(rulesText(source.filteredBy));
    if (source.status == MessageStatus::Received && !message.processed)
        return MessageTextTr::tr("Received, not processed yet");

    for (const ConnectorSummary &connector : message.connectors) {
        if (!openWarnings(connector).isEmpty())
            return warningsNote(connector);
    }
    for (const ConnectorSummary &connector : message.connectors) {
        if (!connector.warnings.isEmpty())
            return warningsNote(connector);
    }

    if (hasEndedAtSource(message.connectors, message.outcome()))
        return MessageTextTr::tr("It was not meant for any destination");
    if (hasSentNothing(message))
        return MessageTextTr::tr("No destination has sent anything");

    // In a routing channel, nearly every delivered message is filtered somewhere.
    if (message.outcome() != MessageOutcome::Filtered)
        return {};
    for (const ConnectorSummary &connector : message.connectors) {
        if (!connector.filteredBy.empty())
            return connectorLabel(connector.metaDataId, connector.connectorName)
                + QLatin1String(": ") + connectorNote(connector);
    }
    return {};
}

QString reprocessWayLabel(ReprocessWay way)
{
    return way == ReprocessWay::StoredContent ? MessageTextTr::tr("Send the stored content")
                                              : MessageTextTr::tr("Process again");
}

QString failedAttemptsText(int count, const QString &first, const QString &last)
{
    if (count == 1)
        return MessageTextTr::tr("1 attempt failed at %1").arg(last);
    return MessageTextTr::tr("%1 attempts failed from %2 to %3, the last with this error")
        .arg(grouped(count), first, last);
}

QString nextAttemptLabel(const EarlierAttempt &attempt)
{
    if (!attempt.way)
        return {};
    if (attempt.way == ReprocessWay::ProcessAgain)
        return MessageTextTr::tr("Then processed again");

    using enum StoredContentConcern;
    QStringList parts{MessageTextTr::tr("Then the stored content was sent again")};
    if (attempt.concerns.contains(EarlierUndelivered))
        parts += MessageTextTr::tr(
            "The content was built while an earlier destination had failed or was queued");
    if (attempt.concerns.contains(FollowerSkipped))
        parts += MessageTextTr::tr("A later destination did not run again");
    if (attempt.concerns.contains(PostprocessorSkipped))
        parts += MessageTextTr::tr("The postprocessor did not run again");
    return parts.join(u" · "_s);
}

QString resultPartLabel(const QString &name)
{
    const QHash<QString, QString> labels{
        {u"status"_s, QCoreApplication::translate("TestDisplay", "Status")},
        {u"error"_s, QCoreApplication::translate("TestDisplay", "Error")},
        {u"encoded"_s, contentLabel(ContentType::Encoded)},
        {u"sent"_s, contentLabel(ContentType::Sent)},
        {u"response"_s, contentLabel(ContentType::Response)},
        {u"processedResponse"_s, contentLabel(ContentType::ProcessedResponse)},
    };
    return labels.value(name);
}

} // namespace millrace::ui
