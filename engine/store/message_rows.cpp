// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/message_rows.h"

#include "engine/model/errors/warning_state.h"
#include "engine/model/message/run_record.h"
#include "engine/store/content/content_decoder.h"

#include <QVariant>

namespace millrace {

ConnectorMessage connectorMessageOf(const QSqlQuery &row)
{
    ConnectorMessage message;
    message.messageId = row.value(0).toLongLong();
    message.metaDataId = row.value(1).toInt();
    message.connectorName = row.value(2).toString();
    message.status = statusOf(row.value(3));
    message.chainId = row.value(4).toInt();
    message.orderId = row.value(5).toInt();
    message.sendAttempts = row.value(6).toInt();
    message.receivedDate = row.value(7).toLongLong();
    message.sendDate = row.value(8).toLongLong();
    message.responseDate = row.value(9).toLongLong();
    message.sendResult = sendResultOf(row.value(10), message);
    message.revision = row.value(11).toInt();
    message.doubt = storedUnconfirmedReason(row.value(12));
    message.routes = row.value(13).toInt();
    return message;
}

MessageStatus statusOf(const QVariant &letter)
{
    const QString text = letter.toString();
    return text.isEmpty() ? MessageStatus::Error
                          : statusFromLetter(text[0]).value_or(MessageStatus::Error);
}

QString damageText(const Error &cause)
{
    return u"The stored message is damaged: "_s + cause.message;
}

// Names come from XML, so they cannot contain the separator.
QByteArray rulesToStored(const std::vector<SourceLocation> &rules)
{
    QByteArrayList stored;
    for (const SourceLocation &rule : rules)
        stored += rule.toStored().toUtf8();
    return stored.join('\0');
}

std::vector<SourceLocation> rulesFromStored(const QByteArray &stored)
{
    std::vector<SourceLocation> rules;
    for (const QByteArray &rule : stored.split('\0'))
        rules.push_back(SourceLocation::fromStored(QString::fromUtf8(rule)));
    return rules;
}

ContentRow contentRowOf(const QSqlQuery &row)
{
    return {row.value(0).toLongLong(), row.value(1).toInt(), ContentType(row.value(2).toInt()),
            row.value(3).toString(), row.value(4).toByteArray()};
}

Result<QByteArray> contentOf(const ChannelRows &channel, const QSqlQuery &row)
{
    return ContentDecoder(channel).decode(contentRowOf(row));
}

Result<void> assignContent(ConnectorMessage &owner, ContentType type, const QByteArray &content,
                           const QString &dataType)
{
    const auto placeMap = [&content](ValueMap &map) -> Result<void> {
        Result<ValueMap> read = mapFromStored(content);
        if (!read)
            return read.error();
        map = std::move(read).value();
        return {};
    };

    const auto placeResponse = [&content](std::optional<Response> &response) -> Result<void> {
        Result<Response> read = Response::fromStored(content);
        if (!read)
            return read.error();
        response = std::move(read).value();
        return {};
    };

    switch (type) {
    case ContentType::Raw: owner.raw = Content{content, dataType}; break;
    case ContentType::ProcessedRaw: owner.processedRaw = Content{content, dataType}; break;
    case ContentType::Transformed: owner.transformed = Content{content, dataType}; break;
    case ContentType::Encoded: owner.encoded = Content{content, dataType}; break;
    case ContentType::Sent:
        // Version 1.2 had a digest here. The row's checksum covers it, so an upgrade that removed
        // it would have to rewrite all Sent content.
        owner.sent = Content{content, dataType.startsWith(u'#') ? QString() : dataType};
        break;
    case ContentType::ResponseTransformed:
        owner.responseTransformed = Content{content, dataType};
        break;
    case ContentType::Response:
        owner.responseDataType = dataType;
        return placeResponse(owner.response);
    case ContentType::ProcessedResponse:
        owner.processedResponseDataType = dataType;
        return placeResponse(owner.processedResponse);
    case ContentType::ConnectorMap: return placeMap(owner.connectorMap);
    case ContentType::ChannelMap: return placeMap(owner.channelMap);
    case ContentType::ResponseMap: return placeMap(owner.responseMap);
    case ContentType::SourceMap: return placeMap(owner.sourceMap);
    case ContentType::RunRecord: {
        ASSIGN_OR_RETURN(editRun(owner), RunRecord::fromStored(content));
        break;
    }
    case ContentType::ResolutionNote: break;
    case ContentType::EarlierAttempts:
        if (std::vector attempts = attemptsFromStored(content); owner.isSource())
            owner.earlierAttempts = std::move(attempts);
        else if (!attempts.empty())
            owner.retried = attempts.back();
        break;
    case ContentType::EarlierRuns: owner.earlierRuns = content; break;
    case ContentType::FilteredBy: owner.filteredBy = rulesFromStored(content); break;
    case ContentType::Warnings:
    case ContentType::ResolvedWarnings:
        addStoredWarnings(type, content, owner.warnings, owner.resolvedWarnings);
        break;
    case ContentType::WarningNote: owner.warningNote = QString::fromUtf8(content); break;
    case ContentType::ProcessingError:
        owner.setError(ErrorKind::Processing, QString::fromUtf8(content),
                       SourceLocation::fromStored(dataType));
        break;
    case ContentType::PostprocessorError:
        owner.setError(ErrorKind::Postprocessor, QString::fromUtf8(content),
                       SourceLocation::fromStored(dataType));
        break;
    case ContentType::ResponseError:
        owner.setError(ErrorKind::Response, QString::fromUtf8(content),
                       SourceLocation::fromStored(dataType));
        break;
    }
    return {};
}

std::optional<Content> keptEncodedContentOf(const ConnectorMessage &source)
{
    std::optional<Content> latest;
    for (const EarlierRun &run : earlierRunsOf(source)) {
        if (run.connectorMessages.front().status == MessageStatus::Transformed)
            latest = run.connectorMessages.front().encoded;
    }
    return latest;
}

void shareSourceContent(Message &message)
{
    std::vector<ConnectorMessage> &connectors = message.connectorMessages;
    if (connectors.empty() || !connectors.front().isSource())
        return;
    const ConnectorMessage &source = connectors.front();
    for (ConnectorMessage &connector : connectors) {
        if (connector.isSource())
            continue;
        const bool waits = connector.status == MessageStatus::Queued
            || connector.status == MessageStatus::Pending;
        const bool hasLostInput = waits && source.status != MessageStatus::Transformed
            && !source.earlierRuns.isEmpty();
        connector.raw = hasLostInput ? keptEncodedContentOf(source) : source.encoded;
        connector.sourceMap = source.sourceMap;
        if (connector.damage.isEmpty() && (!source.encoded || source.sourceMap.isEmpty()))
            connector.damage = source.damage;
    }
}

Result<qint64> readContent(ContentDecoder &decoder, const QSqlQuery &row, ConnectorMessage &owner)
{
    auto type = ContentType(row.value(2).toInt());
    if (type == ContentType::Encoded && row.value(1).toInt() != owner.metaDataId)
        type = ContentType::Raw;
    const Result<QByteArray> content = decoder.decode(contentRowOf(row));
    if (!content
        && (content.error().code == ErrorCode::Io || content.error().code == ErrorCode::Busy))
        return content.error();
    const Result<void> assigned = content
        ? assignContent(owner, type, *content, row.value(3).toString())
        : Result<void>(content.error());
    if (!assigned)
        owner.damage = damageText(assigned.error());
    return qint64(content ? content->size() : 0);
}

void readMetaData(const MetaDataRows &rows, ConnectorMessage &owner)
{
    const auto found = rows.find({owner.messageId, owner.metaDataId});
    if (found == rows.end())
        return;
    if (found->second)
        owner.metaData = *found->second;
    else
        owner.damage = damageText(found->second.error());
}

} // namespace millrace
