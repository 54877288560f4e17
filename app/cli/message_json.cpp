// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/message_json.h"

#include "app/cli/command_line.h"
#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/message/earlier_runs.h"
#include "engine/model/queries/message_jobs.h"
#include "engine/model/secrets/credential_mask.h"

#include <QDateTime>
#include <QJsonArray>
#include <QStringDecoder>

namespace millrace {

namespace {

QJsonObject bytesToJson(const QByteArray &bytes, const QString &textKey)
{
    QStringDecoder decoder(QStringDecoder::Utf8,
                           QStringDecoder::Flag::Stateless
                               | QStringDecoder::Flag::ConvertInitialBom);
    const QString text = decoder.decode(bytes);
    if (decoder.hasError())
        return {{u"base64"_s, QString::fromLatin1(bytes.toBase64())}};
    return {{textKey, text}};
}

QJsonValue contentToJson(const std::optional<Content> &content)
{
    if (!content)
        return QJsonValue::Null;
    QJsonObject object = bytesToJson(content->data, u"text"_s);
    object.insert(u"dataType"_s,
                  content->dataType.isEmpty() ? QJsonValue(QJsonValue::Null)
                                              : QJsonValue(content->dataType));
    return object;
}

QJsonValue optionalResponse(const std::optional<Response> &response)
{
    return response ? QJsonValue(responseToJson(*response)) : QJsonValue(QJsonValue::Null);
}

QJsonObject mapToJson(const ValueMap &map)
{
    QJsonObject object;
    for (auto it = map.begin(); it != map.end(); ++it)
        object.insert(it.key(), valueToPlainJson(it.value()));
    return object;
}

QJsonValue errorToJson(const QString &error)
{
    return error.isEmpty() ? QJsonValue(QJsonValue::Null) : QJsonValue(error);
}

QJsonValue optionalId(const std::optional<MessageId> &id)
{
    return id ? QJsonValue(*id) : QJsonValue(QJsonValue::Null);
}

QJsonObject connectorMessageToJson(const ConnectorMessage &m)
{
    const QJsonObject content{
        {u"raw"_s, contentToJson(m.raw)},
        {u"processedRaw"_s, contentToJson(m.processedRaw)},
        {u"transformed"_s, contentToJson(m.transformed)},
        {u"encoded"_s, contentToJson(m.encoded)},
        {u"sent"_s, contentToJson(m.sent)},
        {u"response"_s, optionalResponse(m.response)},
        {u"responseTransformed"_s, contentToJson(m.responseTransformed)},
        {u"processedResponse"_s, optionalResponse(m.processedResponse)},
    };

    const QJsonObject maps{
        {u"source"_s, mapToJson(m.sourceMap)},
        {u"connector"_s, mapToJson(m.connectorMap)},
        {u"channel"_s, mapToJson(m.channelMap)},
        {u"response"_s, mapToJson(m.responseMap)},
    };

    const QJsonObject errors{
        {u"processing"_s, errorToJson(m.processingError)},
        {u"postprocessor"_s, errorToJson(m.postprocessorError)},
        {u"response"_s, errorToJson(m.responseError)},
    };

    QJsonObject json{
        {u"metaDataId"_s, m.metaDataId},
        {u"connectorName"_s, m.connectorName},
        {u"status"_s, statusName(m.status)},
        {u"sendAttempts"_s, m.sendAttempts},
        {u"chainId"_s, m.chainId},
        {u"orderId"_s, m.orderId},
        {u"errorCode"_s, m.errorCode()},
        {u"receivedDate"_s, timestampToJson(m.receivedDate)},
        {u"sendDate"_s, timestampToJson(m.sendDate)},
        {u"responseDate"_s, timestampToJson(m.responseDate)},
        {u"content"_s, content},
        {u"maps"_s, maps},
        {u"metaData"_s, mapToJson(m.metaData)},
        {u"errors"_s, errors},
    };

    if (!m.isSource())
        json.insert(u"sendResult"_s, sendResultName(m.sendResult));
    if (m.revision > 0)
        json.insert(u"revision"_s, m.revision);
    if (const EarlierAttempt *ended = endedFailureOf(m)) {
        json.insert(u"endedFailure"_s,
                    QJsonObject{{u"attempts"_s, ended->count},
                                {u"first"_s, timestampToJson(ended->first)},
                                {u"last"_s, timestampToJson(ended->time)},
                                {u"reason"_s, errorReason(ended->reason)}});
    }
    if (m.warnings.isEmpty())
        return json;

    QJsonArray codes;
    QJsonArray areResolved;
    for (const Diagnostic &warning : m.warnings) {
        codes.append(QString::fromUtf8(warning.code));
        areResolved.append(findResolved(m.resolvedWarnings, warning) != nullptr);
    }
    json.insert(u"warnings"_s, QJsonArray::fromStringList(textsOf(m.warnings)));
    json.insert(u"warningCodes"_s, codes);
    if (!m.resolvedWarnings.isEmpty())
        json.insert(u"warningsResolved"_s, areResolved);
    if (!m.warningNote.isEmpty())
        json.insert(u"warningNote"_s, m.warningNote);
    return json;
}

QJsonArray earlierAttemptsToJson(const Message &message)
{
    QJsonArray attempts;
    for (const ConnectorMessage &row : message.connectorMessages) {
        for (const EarlierAttempt &attempt : row.earlierAttempts) {
            QJsonObject json{{u"metaDataId"_s, attempt.metaDataId},
                             {u"connectorName"_s, attempt.connectorName},
                             {u"time"_s, timestampToJson(attempt.time)},
                             {u"reason"_s, errorReason(attempt.reason)}};
            if (attempt.metaDataId != sourceMetaDataId)
                json.insert(u"sendResult"_s, sendResultName(attempt.sendResult));
            if (attempt.way)
                json.insert(u"way"_s, reprocessWayName(*attempt.way));
            if (!attempt.user.isEmpty())
                json.insert(u"user"_s, attempt.user);
            QJsonArray concerns;
            for (const StoredContentConcern concern : attempt.concerns)
                concerns.append(concernName(concern));
            if (!concerns.isEmpty())
                json.insert(u"concerns"_s, concerns);
            attempts.append(json);
        }
    }
    return attempts;
}

QJsonObject attachmentInfoToJson(const AttachmentInfo &attachment)
{
    return {{u"id"_s, attachment.id}, {u"type"_s, attachment.type}, {u"size"_s, attachment.size}};
}

QJsonArray earlierRunsToJson(const Message &message)
{
    QJsonArray runs;
    for (const EarlierRun &run : runsWithContentOf(message)) {
        QJsonArray rows;
        for (const ConnectorMessage &row : run.connectorMessages)
            rows.append(connectorMessageToJson(row));

        QJsonArray attachments;
        for (const KeptAttachment &kept : run.attachments) {
            QJsonObject json = attachmentInfoToJson(kept.copy);
            json.insert(u"idInContent"_s, kept.id);
            attachments.append(json);
        }
        runs.append(QJsonObject{{u"replaced"_s, timestampToJson(run.replaced)},
                                {u"connectorMessages"_s, rows},
                                {u"attachments"_s, attachments}});
    }
    return runs;
}

} // namespace

QJsonValue timestampToJson(Timestamp time)
{
    if (time == 0)
        return QJsonValue::Null;
    return QDateTime::fromMSecsSinceEpoch(time, Qt::UTC).toString(Qt::ISODateWithMs);
}

QJsonObject responseToJson(const Response &response)
{
    QJsonObject object = bytesToJson(response.message, u"message"_s);
    object.insert(u"status"_s, statusName(response.status));
    object.insert(u"statusMessage"_s, response.statusMessage);
    object.insert(u"error"_s, errorToJson(response.error));
    return object;
}

static QJsonObject placeToJson(const Continuation::Place &place)
{
    const auto kindName = [&place] {
        switch (place.kind) {
        case Continuation::Kind::Routed:
        case Continuation::Kind::Repair: break;
        case Continuation::Kind::Transfer: return u"transfer"_s;
        case Continuation::Kind::Document: return u"document"_s;
        case Continuation::Kind::Removed: return u"pruned"_s;
        }
        return u"message"_s;
    };

    QJsonObject json{{u"kind"_s, kindName()}};
    if (!place.channelId.isEmpty())
        json.insert(u"channelId"_s, place.channelId);
    if (place.messageId > 0)
        json.insert(u"messageId"_s, place.messageId);
    if (place.connector)
        json.insert(u"metaDataId"_s, *place.connector);
    if (!place.error.isEmpty())
        json.insert(u"reason"_s, errorReason(place.error));
    return json;
}

template<typename Connector>
static void setOutcomeInJson(MessageOutcome outcome, const std::vector<Connector> &connectors,
                             const std::vector<Continuation> &continuations, QJsonObject &json)
{
    json.insert(u"outcome"_s, outcomeName(outcome));
    json.remove(u"doubt"_s);
    json.remove(u"decidedBy"_s);
    if (outcome == MessageOutcome::Unconfirmed)
        json.insert(u"doubt"_s,
                    unconfirmedReasonName(unconfirmedReasonOf(connectors, continuations)));

    const auto next = std::ranges::find(continuations, outcome, &Continuation::outcome);
    if (next == continuations.end())
        return;
    if (outcome >= MessageOutcome::Unconfirmed || next->place.kind == Continuation::Kind::Document)
        json.insert(u"decidedBy"_s, placeToJson(next->place));
}

void applySearchedOutcome(const MessageSummary &match, QJsonObject &json)
{
    if (match.searchedDestinations.empty())
        return;

    const auto toArray = [](const std::vector<MetaDataId> &ids) {
        return QJsonArray::fromVariantList(QVariantList(ids.begin(), ids.end()));
    };
    const MessageSummary part = match.searchedPart();
    setOutcomeInJson(part.outcome(), part.connectors, part.continuations, json);
    json.insert(u"outcomeAt"_s, toArray(match.searchedDestinations));
    if (!match.blockers.empty())
        json.insert(u"blockedBy"_s, toArray(match.blockers));
}

PrintedCredentials printedCredentials(const CommandLine &line)
{
    return line.has(u"--include-credentials"_s) ? PrintedCredentials::Shown
                                                : PrintedCredentials::Masked;
}

QJsonObject messageToJson(Message message, PrintedCredentials credentials)
{
    if (credentials == PrintedCredentials::Masked)
        std::ranges::for_each(message.connectorMessages, maskCredentials);

    QJsonArray connectorMessages;
    for (const ConnectorMessage &connectorMessage : message.connectorMessages)
        connectorMessages.append(connectorMessageToJson(connectorMessage));
    QJsonArray attachments;
    for (const AttachmentInfo &attachment : message.attachments)
        attachments.append(attachmentInfoToJson(attachment));

    QJsonObject json{
        {u"messageId"_s, message.messageId},
        {u"processed"_s, message.processed},
        {u"receivedDate"_s, timestampToJson(message.receivedDate)},
        {u"originalId"_s, optionalId(message.originalId)},
        {u"importId"_s, optionalId(message.importId)},
        {u"connectorMessages"_s, connectorMessages},
        {u"attachments"_s, attachments},
    };

    setOutcomeInJson(message.outcome(), message.connectorMessages, message.continuations, json);
    if (const QJsonArray attempts = earlierAttemptsToJson(message); !attempts.isEmpty())
        json.insert(u"earlierAttempts"_s, attempts);
    if (const QJsonArray runs = earlierRunsToJson(message); !runs.isEmpty())
        json.insert(u"earlierRuns"_s, runs);
    QJsonArray transfers;
    for (const Continuation &next : message.continuations) {
        if (next.kind == Continuation::Kind::Transfer && next.id > 0
            && next.outcome != MessageOutcome::Waiting)
            transfers.append(next.id);
    }

    if (!transfers.isEmpty())
        json.insert(u"failedTransfers"_s, transfers);
    return json;
}

} // namespace millrace
