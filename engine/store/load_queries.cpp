// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/load_queries.h"

#include "engine/base/literals.h"
#include "engine/model/errors/error_cause.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/message/content_type.h"
#include "engine/model/message/earlier_runs.h"
#include "engine/model/message/run_record.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/content/content_decoder.h"
#include "engine/store/message_rows.h"
#include "engine/store/outcomes/message_paths.h"
#include "engine/store/spool/spooled_attachments.h"

#include <algorithm>

namespace millrace::LoadQueries {

namespace {

// The references of a message's streamed attachments, by ID.
Result<std::map<QString, Result<SpoolReference>>> spoolReferences(const ChannelRows &channel,
                                                                  MessageId messageId)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(
            u"SELECT id, type, content FROM d_ma%1 WHERE message_id = ? AND segment_id = ?"_s.arg(
                channel.local),
            {messageId, SpoolReference::segment}));
    std::map<QString, Result<SpoolReference>> references;
    while (rows.next()) {
        const QString id = rows.value(0).toString();
        const Result<QByteArray> stored = channel.codec.decode(
            rows.value(2).toByteArray(),
            RowIdentity::attachment(channel.id, messageId, id, rows.value(1).toString(),
                                    SpoolReference::segment, 1));
        references.emplace(id,
                           stored ? Result<SpoolReference>(SpoolReference::fromStored(*stored))
                                  : stored.error());
    }
    return references;
}

Error damagedAttachment(const QString &id, const Error &cause)
{
    return {cause.code == ErrorCode::NotFound ? ErrorCode::Corrupt : cause.code,
            u"The stored attachment %1 is damaged: %2"_s.arg(id, cause.message)};
}

using Summaries = std::map<MessageId, MessageSummary>;

Result<void> addConnectors(const ChannelRows &channel, const QString &ids, Summaries &rows)
{
    ASSIGN_OR_RETURN(
        QSqlQuery connectors,
        channel.queryAbout(
            ids,
            u"SELECT message_id, id, connector_name, status, chain_id, order_id, "
            "send_attempts, error_code, send_date,"
            " response_date, received_date, resolved_by, send_result, doubt, routes"
            " FROM d_mm%1 WHERE message_id IN (?) ORDER BY message_id, id"_s.arg(channel.local)));
    while (connectors.next()) {
        const auto row = rows.find(connectors.value(0).toLongLong());
        if (row == rows.end()) // removed since its id was found
            continue;
        ConnectorSummary connector;
        connector.metaDataId = connectors.value(1).toInt();
        connector.connectorName = connectors.value(2).toString();
        connector.status = statusOf(connectors.value(3));
        connector.chainId = connectors.value(4).toInt();
        connector.orderId = connectors.value(5).toInt();
        connector.sendAttempts = connectors.value(6).toInt();
        connector.errorCode = connectors.value(7).toInt();
        connector.sendDate = connectors.value(8).toLongLong();
        connector.responseDate = connectors.value(9).toLongLong();
        connector.receivedDate = connectors.value(10).toLongLong();
        connector.resolvedBy = optionalNumber(connectors.value(11));
        connector.sendResult = sendResultOf(connectors.value(12), connector);
        connector.doubt = storedUnconfirmedReason(connectors.value(13));
        connector.routes = connectors.value(14).toInt();
        row->second.connectors.push_back(std::move(connector));
    }
    return {};
}

Result<QString> readReasonFromResponse(const ChannelRows &channel, MessageId id,
                                       const ConnectorSummary &connector)
{
    const std::vector types{ContentType::Response, ContentType::ProcessedResponse,
                            ContentType::ResponseMap};
    ASSIGN_OR_RETURN(
        QSqlQuery contents,
        channel.connection.query(
            u"SELECT %1 FROM d_mc%2 x WHERE message_id = ? AND metadata_id = ? AND content_type IN (%3)"_s
                .arg(contentColumns, QString::number(channel.local), sqlList(types)),
            {id, connector.metaDataId}));

    ConnectorMessage failed;
    failed.metaDataId = connector.metaDataId;
    failed.status = connector.status;
    ContentDecoder decoder(channel);
    while (contents.next()) {
        if (const Result<qint64> read = readContent(decoder, contents, failed); !read)
            return read.error();
    }
    return failed.damage.isEmpty() ? reasonFromResponse(failed) : failed.damage;
}

void describeStoredError(ConnectorSummary &connector, const QString &stored)
{
    const ParsedError error = ParsedError::of(stored);
    connector.error = error.summary;
    connector.signature = errorSignature(error, connector.errorLocation);
    connector.cause = errorCause(connector.signature, connector.metaDataId);
}

// Gives a reason to the destinations that a script has failed without an error text.
Result<void> addReasonsFromResponses(const ChannelRows &channel, Summaries &rows)
{
    for (auto &[id, message] : rows) {
        for (ConnectorSummary &connector : message.connectors) {
            const bool lacksError = connector.status == MessageStatus::Error
                && connector.errorCode == 0;
            if (!lacksError || connector.metaDataId == sourceMetaDataId)
                continue;

            ASSIGN_OR_RETURN(const QString reason, readReasonFromResponse(channel, id, connector));
            describeStoredError(connector, reason);
            if (message.note.isEmpty())
                message.note = connector.error;
        }
    }
    return {};
}

Result<void> addRawSizes(const ChannelRows &channel, const QString &ids, Summaries &rows)
{
    ASSIGN_OR_RETURN(QSqlQuery sizes,
                     channel.queryAbout(
                         ids,
                         u"SELECT message_id, substr(content, 1, %3) FROM d_mc%1"
                         " WHERE message_id IN (?) AND metadata_id = 0 AND content_type = %2"_s.arg(
                             QString::number(channel.local), QString::number(int(ContentType::Raw)),
                             QString::number(ContentCodec::headerBytes))));
    while (sizes.next()) {
        const auto row = rows.find(sizes.value(0).toLongLong());
        if (row != rows.end())
            row->second.rawSize = ContentCodec::originalSize(sizes.value(1).toByteArray());
    }
    return {};
}

Result<std::vector<MessageId>> ownersOfAttachments(const ChannelRows &channel, const QString &ids)
{
    return channel.idsAbout(
        ids,
        u"SELECT DISTINCT message_id FROM d_ma%1 WHERE message_id IN (?)"_s.arg(channel.local));
}

Result<void> markAttachments(const ChannelRows &channel, const QString &ids, Summaries &rows)
{
    ASSIGN_OR_RETURN(const std::vector<MessageId> owners, ownersOfAttachments(channel, ids));
    for (const MessageId id : owners) {
        if (const auto row = rows.find(id); row != rows.end())
            row->second.hasAttachments = true;
    }
    return {};
}

Result<void> markEditedCopies(const ChannelRows &channel, Summaries &rows)
{
    std::vector<MessageId> copies;
    for (const auto &[id, row] : rows) {
        if (row.originalId)
            copies.push_back(id);
    }
    if (copies.empty())
        return {};
    ASSIGN_OR_RETURN(QSqlQuery found,
                     channel.connection.query(
                         u"SELECT %1 FROM d_mc%2 x WHERE message_id IN (%3) AND metadata_id = 0"
                         " AND content_type = %4"_s.arg(
                             contentColumns, QString::number(channel.local), sqlList(copies),
                             QString::number(int(ContentType::RunRecord)))));
    while (found.next()) {
        const Result<QByteArray> content = contentOf(channel, found);
        const Result<RunRecord> run = content ? RunRecord::fromStored(*content) : content.error();
        rows.at(found.value(0).toLongLong()).isEdited = run && run->isEdited;
    }
    return {};
}

ConnectorSummary summaryOfAttempt(const EarlierAttempt &attempt)
{
    const QString signature = attempt.signature.isEmpty()
        ? errorSignature(ParsedError::of(attempt.reason))
        : attempt.signature;
    return {.metaDataId = attempt.metaDataId,
            .connectorName = attempt.connectorName,
            .receivedDate = attempt.time,
            .error = attempt.reason,
            .cause = errorCause(signature, attempt.metaDataId)};
}

void addEndedError(MessageSummary &message, const ConnectorSummary &now, const QByteArray &stored)
{
    for (const EarlierAttempt &retried : attemptsFromStored(stored)) {
        if (!hasEnded(retried, now.status, now.signature))
            continue;
        message.endedErrors.push_back(
            {.metaDataId = now.metaDataId,
             .connectorName = now.connectorName,
             .sendAttempts = retried.count,
             .sendDate = retried.time,
             .receivedDate = retried.first,
             .error = retried.reason,
             .cause = errorCause(retried.signature, now.metaDataId, ErrorState::Ended)});
    }
}

// Adds the filter rules, the warnings, the resolution note and the earlier attempts. Call it after
// addErrors().
Result<void> addRemarks(const ChannelRows &channel, const QString &ids, Summaries &rows)
{
    ASSIGN_OR_RETURN(
        QSqlQuery found,
        channel.queryAbout(
            ids,
            u"SELECT %1 FROM d_mc%2 x WHERE message_id IN (?) AND content_type IN (%3)"_s.arg(
                contentColumns, QString::number(channel.local),
                sqlList(std::array{ContentType::FilteredBy, ContentType::Warnings,
                                   ContentType::ResolvedWarnings, ContentType::WarningNote,
                                   ContentType::ResolutionNote, ContentType::EarlierAttempts}))));
    while (found.next()) {
        const auto row = rows.find(found.value(0).toLongLong());
        const Result<QByteArray> content = contentOf(channel, found);
        if (row == rows.end() || !content)
            continue;
        if (ContentType(found.value(2).toInt()) == ContentType::ResolutionNote) {
            row->second.resolutionNote = QString::fromUtf8(*content);
            continue;
        }
        if (ContentType(found.value(2).toInt()) == ContentType::EarlierAttempts
            && found.value(1).toInt() == sourceMetaDataId) {
            std::ranges::transform(attemptsFromStored(*content),
                                   std::back_inserter(row->second.earlierErrors), summaryOfAttempt);
            continue;
        }
        for (ConnectorSummary &connector : row->second.connectors) {
            if (connector.metaDataId != found.value(1).toInt())
                continue;
            const auto type = ContentType(found.value(2).toInt());
            if (type == ContentType::FilteredBy)
                connector.filteredBy = rulesFromStored(*content);
            else if (type == ContentType::EarlierAttempts)
                addEndedError(row->second, connector, *content);
            else if (type == ContentType::WarningNote)
                connector.warningNote = QString::fromUtf8(*content);
            else
                addStoredWarnings(type, *content, connector.warnings, connector.resolvedWarnings);
        }
    }
    return {};
}

// A damaged page on a path must affect only the messages that lead to it. They count as failed.
Result<void> addContinuations(const ChannelRows &channel, std::vector<MessageSummary> &messages,
                              const std::vector<MetaDataId> &destinations = {})
{
    const Result<MessagePaths> paths = MessagePaths::follow(channel, messages, destinations);
    const Result<void> added = paths ? paths->describe(messages) : paths.error();
    if (added || added.error().code != ErrorCode::Corrupt)
        return added;
    if (messages.size() == 1) {
        messages.front().continuations = {
            {.outcome = MessageOutcome::Failed, .place = {.error = damageText(added.error())}}};
        return {};
    }
    for (MessageSummary &message : messages) {
        std::vector<MessageSummary> single{message};
        RETURN_IF_ERROR(addContinuations(channel, single, destinations));
        message = std::move(single.front());
    }
    return {};
}

using Messages = std::map<MessageId, Message>;

Result<Messages> loadMessageRows(const ChannelRows &channel, const QString &ids)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.queryAbout(ids,
                           u"SELECT id, processed, received_date, original_id, import_id FROM d_m%1"
                           " WHERE id IN (?)"_s.arg(channel.local)));
    Messages messages;
    while (rows.next()) {
        Message &message = messages[rows.value(0).toLongLong()];
        message.messageId = rows.value(0).toLongLong();
        message.channelId = channel.id;
        message.processed = rows.value(1).toBool();
        message.receivedDate = rows.value(2).toLongLong();
        message.originalId = optionalNumber(rows.value(3));
        message.importId = optionalNumber(rows.value(4));
    }
    return messages;
}

Result<void> loadConnectorMessages(const ChannelRows &channel, const QString &ids,
                                   Messages &messages)
{
    ASSIGN_OR_RETURN(const QString name, channel.channelName());
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.queryAbout(
            ids,
            u"SELECT %1, c.resolved_by, c.queue_place FROM d_mm%2 c WHERE c.message_id IN (?)"
            " ORDER BY c.message_id, c.id"_s.arg(connectorMessageColumns,
                                                 QString::number(channel.local))));
    while (rows.next()) {
        ConnectorMessage connector = connectorMessageOf(rows);
        connector.resolvedBy = optionalNumber(rows.value(14));
        connector.queuePlace = optionalNumber(rows.value(15));
        connector.channelId = channel.id;
        connector.channelName = name;
        if (const auto message = messages.find(connector.messageId); message != messages.end())
            message->second.connectorMessages.push_back(std::move(connector));
    }
    return {};
}

Result<void> loadMetaData(const ChannelRows &channel, const QString &ids, Messages &messages)
{
    ASSIGN_OR_RETURN(const MetaDataRows columns, channel.metaData(ids));
    for (auto &[id, message] : messages) {
        for (ConnectorMessage &connector : message.connectorMessages)
            readMetaData(columns, connector);
    }
    return {};
}

// Selects `columns` from the content rows of the messages `ids`.
Result<QSqlQuery> selectContents(const ChannelRows &channel, const QString &columns,
                                 const QString &ids, std::span<const ContentType> omitted)
{
    QString sql = u"SELECT %1 FROM d_mc%2 x WHERE message_id IN (?)"_s.arg(
        columns, QString::number(channel.local));
    if (!omitted.empty())
        sql += u" AND content_type NOT IN (%1)"_s.arg(sqlList(omitted));
    return channel.queryAbout(ids, sql);
}

Result<void> loadContents(const ChannelRows &channel, const QString &ids,
                          std::span<const ContentType> omitted, Messages &messages)
{
    ASSIGN_OR_RETURN(QSqlQuery rows, selectContents(channel, contentColumns, ids, omitted));
    ContentDecoder decoder(channel, u"message_id IN (%1)"_s.arg(ids));
    while (rows.next()) {
        const auto message = messages.find(rows.value(0).toLongLong());
        if (message == messages.end())
            continue;
        std::vector<ConnectorMessage> &connectors = message->second.connectorMessages;
        const auto owner = std::ranges::find(connectors, rows.value(1).toInt(),
                                             &ConnectorMessage::metaDataId);
        if (owner != connectors.end())
            RETURN_IF_ERROR(readContent(decoder, rows, *owner));
    }
    for (auto &[id, message] : messages)
        shareSourceContent(message);
    return {};
}

Result<void> loadAttachments(const ChannelRows &channel, const QString &ids, Messages &messages)
{
    ASSIGN_OR_RETURN(const std::vector<MessageId> owners, ownersOfAttachments(channel, ids));
    for (const MessageId id : owners) {
        if (const auto message = messages.find(id); message != messages.end()) {
            ASSIGN_OR_RETURN(message->second.attachments, listAttachments(channel, id));
        }
    }
    return {};
}

Result<void> loadContinuations(const ChannelRows &channel, const QString &ids, Messages &messages)
{
    ASSIGN_OR_RETURN(std::vector<MessageSummary> summaries, outlines(channel, ids));
    RETURN_IF_ERROR(addContinuations(channel, summaries));
    for (MessageSummary &summary : summaries) {
        if (const auto message = messages.find(summary.messageId); message != messages.end())
            message->second.continuations = std::move(summary.continuations);
    }
    return {};
}

// Completes a result of loadMessageRows(). After an error, it keeps what it has read.
Result<void> loadParts(const ChannelRows &channel, const QString &ids,
                       std::span<const ContentType> omitted, MessageDetails details,
                       Messages &messages)
{
    RETURN_IF_ERROR(loadConnectorMessages(channel, ids, messages));
    const Result<void> contents = loadContents(channel, ids, omitted, messages);
    // If the content is damaged, a column can still say whom the message is about.
    const Result<void> metaData = details == MessageDetails::None
        ? Result<void>()
        : loadMetaData(channel, ids, messages);
    RETURN_IF_ERROR(contents);
    RETURN_IF_ERROR(metaData);
    if (details != MessageDetails::All)
        return {};
    RETURN_IF_ERROR(loadAttachments(channel, ids, messages));
    return loadContinuations(channel, ids, messages);
}

Message withDamageAsError(Message message)
{
    for (ConnectorMessage &connector : message.connectorMessages) {
        QString &error = connector.processingError;
        if (!connector.damage.isEmpty() && !error.contains(connector.damage))
            error = error.isEmpty() ? connector.damage : connector.damage + u"\n\n"_s + error;
    }
    return message;
}

Error noSuchMessage(const ChannelRows &channel, MessageId messageId)
{
    return {ErrorCode::NotFound, u"channel %1 has no message %2"_s.arg(channel.id).arg(messageId)};
}

// Returns the first of `messageIds` and as many more as fit.
Result<std::span<const MessageId>> idsThatFit(const ChannelRows &channel,
                                              std::span<const MessageId> messageIds,
                                              std::span<const ContentType> omitted, qint64 maxBytes)
{
    if (messageIds.size() == 1)
        return messageIds;

    const QString columns = u"message_id, substr(content, 1, %1)"_s.arg(ContentCodec::headerBytes);
    ASSIGN_OR_RETURN(QSqlQuery rows,
                     selectContents(channel, columns, sqlList(messageIds), omitted));
    std::map<MessageId, qint64> sizes;
    while (rows.next()) {
        sizes[rows.value(0).toLongLong()] += std::max<qint64>(
            0, ContentCodec::originalSize(rows.value(1).toByteArray()));
    }

    size_t count = 0;
    for (; count < messageIds.size(); ++count) {
        maxBytes -= sizes[messageIds[count]];
        if (maxBytes < 0 && count > 0)
            break;
    }
    return messageIds.first(count);
}

Result<std::vector<Result<Message>>> loadTogether(const ChannelRows &channel,
                                                  std::span<const MessageId> messageIds,
                                                  std::span<const ContentType> omitted,
                                                  qint64 maxBytes, MessageDetails details)
{
    SqlTransaction snapshot(channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    ASSIGN_OR_RETURN(const std::span<const MessageId> fitting,
                     idsThatFit(channel, messageIds, omitted, maxBytes));
    const QString ids = sqlList(fitting);
    ASSIGN_OR_RETURN(Messages messages, loadMessageRows(channel, ids));
    RETURN_IF_ERROR(loadParts(channel, ids, omitted, details, messages));

    std::vector<Result<Message>> results;
    for (const MessageId id : fitting) {
        if (const auto found = messages.find(id); found != messages.end())
            results.emplace_back(withDamageAsError(std::move(found->second)));
        else
            results.emplace_back(noSuchMessage(channel, id));
    }
    return results;
}

} // namespace

Result<Message> load(const ChannelRows &channel, MessageId messageId)
{
    SqlTransaction snapshot(channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    const QString id = QString::number(messageId);
    ASSIGN_OR_RETURN(Messages messages, loadMessageRows(channel, id));
    if (messages.empty())
        return noSuchMessage(channel, messageId);

    Message &message = messages.begin()->second;
    if (const Result<void> loaded = loadParts(channel, id, {}, MessageDetails::All, messages);
        !loaded) {
        if (loaded.error().code != ErrorCode::Corrupt || message.connectorMessages.empty())
            return Error{
                loaded.error().code,
                u"channel %1, message %2: %3"_s.arg(channel.id, id, loaded.error().message)};
        for (ConnectorMessage &connector : message.connectorMessages)
            connector.damage = damageText(loaded.error());
    }
    return withDamageAsError(std::move(message));
}

Result<std::vector<Result<Message>>> loadBatch(const ChannelRows &channel,
                                               std::span<const MessageId> messageIds,
                                               std::span<const ContentType> omitted,
                                               qint64 maxBytes, MessageDetails details)
{
    if (messageIds.empty())
        return std::vector<Result<Message>>();
    auto messages = loadTogether(channel, messageIds, omitted, maxBytes, details);
    if (messages || messages.error().code != ErrorCode::Corrupt)
        return messages;
    // A damaged page must affect only the messages that are on it.
    return std::vector<Result<Message>>{load(channel, messageIds.front())};
}

Result<std::set<MessageId>> idsWithRelatives(const ChannelRows &channel,
                                             std::span<const MessageId> messageIds)
{
    const QString queries[] = {
        u"SELECT id FROM d_m%1 WHERE id IN (?)"
        " AND coalesce(original_id, origin_message_id) IS NOT NULL"_s,
        u"SELECT original_id FROM d_m%1 WHERE original_id IN (?) AND original_id IS NOT NULL"_s};
    std::set<MessageId> found;
    for (const QString &sql : queries) {
        ASSIGN_OR_RETURN(const auto ids,
                         channel.idsAbout(sqlList(messageIds), sql.arg(channel.local)));
        found.insert(ids.begin(), ids.end());
    }
    return found;
}

Result<std::vector<MessageSummary>> outlines(const ChannelRows &channel, const QString &ids)
{
    Summaries rows;
    {
        ASSIGN_OR_RETURN(
            QSqlQuery messages,
            channel.queryAbout(
                ids,
                u"SELECT id, processed, received_date, origin_channel_id, origin_message_id,"
                " origin_metadata_id, original_id, import_id FROM d_m%1 WHERE id IN (?)"_s.arg(
                    channel.local)));
        while (messages.next()) {
            MessageSummary &row = rows[messages.value(0).toLongLong()];
            row.messageId = messages.value(0).toLongLong();
            row.processed = messages.value(1).toBool();
            row.receivedDate = messages.value(2).toLongLong();
            if (!messages.isNull(4))
                row.origin = MessageOrigin{messages.value(3).toString(),
                                           messages.value(4).toLongLong(),
                                           messages.value(5).toInt()};
            row.importId = optionalNumber(messages.value(7));
            if (!row.importId) // The original of an imported message is in another store.
                row.originalId = optionalNumber(messages.value(6));
        }
    }

    RETURN_IF_ERROR(addConnectors(channel, ids, rows));
    std::vector<MessageSummary> result;
    for (auto &[id, row] : rows)
        result.push_back(std::move(row));
    return result;
}

Result<void> addErrors(const ChannelRows &channel, Summaries &rows)
{
    QStringList ids;
    for (const auto &[id, row] : rows) {
        if (std::any_of(row.connectors.begin(), row.connectors.end(),
                        [](const ConnectorSummary &c) { return c.errorCode != 0; }))
            ids += QString::number(id);
    }

    if (ids.isEmpty())
        return addReasonsFromResponses(channel, rows);
    ASSIGN_OR_RETURN(
        QSqlQuery errors,
        channel.queryAbout(
            ids.join(u','),
            u"SELECT %2 FROM d_mc%1 x WHERE message_id IN (?) AND content_type IN (12, 13, 14)"
            " ORDER BY message_id, metadata_id, content_type"_s.arg(QString::number(channel.local),
                                                                    contentColumns)));
    while (errors.next()) {
        const auto row = rows.find(errors.value(0).toLongLong());
        if (row == rows.end())
            continue;
        MessageSummary &message = row->second;
        const auto owner = std::ranges::find(message.connectors, errors.value(1).toInt(),
                                             &ConnectorSummary::metaDataId);
        if (owner == message.connectors.end() || !owner->cause.isEmpty())
            continue;
        const Result<QByteArray> content = contentOf(channel, errors);
        owner->errorLocation = SourceLocation::fromStored(errors.value(3).toString());
        describeStoredError(*owner,
                            content ? QString::fromUtf8(*content) : damageText(content.error()));
        if (message.note.isEmpty())
            message.note = owner->error;
    }
    return addReasonsFromResponses(channel, rows);
}

Result<Messages> withoutStages(const ChannelRows &channel, const QString &ids)
{
    using enum ContentType;
    static constexpr std::array stages{
        Raw,      ProcessedRaw,        Transformed,       Encoded,    Sent,
        Response, ResponseTransformed, ProcessedResponse, EarlierRuns};
    ASSIGN_OR_RETURN(Messages messages, loadMessageRows(channel, ids));
    RETURN_IF_ERROR(loadParts(channel, ids, stages, MessageDetails::None, messages));
    return messages;
}

Result<std::vector<MessageSummary>> summaries(const ChannelRows &channel,
                                              const std::vector<MessageId> &messageIds,
                                              const std::vector<MetaDataId> &destinations)
{
    if (messageIds.empty())
        return std::vector<MessageSummary>();
    SqlTransaction snapshot(channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    const QString ids = sqlList(messageIds);

    ASSIGN_OR_RETURN(std::vector<MessageSummary> messages, outlines(channel, ids));
    RETURN_IF_ERROR(addContinuations(channel, messages, destinations));
    Summaries rows;
    for (MessageSummary &message : messages)
        rows[message.messageId] = std::move(message);
    // A damaged page of content must not hide the list. load() reports it for each message.
    for (const Result<void> &added :
         {addRawSizes(channel, ids, rows), addErrors(channel, rows), addRemarks(channel, ids, rows),
          markAttachments(channel, ids, rows), markEditedCopies(channel, rows)}) {
        if (!added && added.error().code != ErrorCode::Corrupt)
            return added.error();
    }
    ASSIGN_OR_RETURN(const MetaDataRows columns, channel.metaData(ids));

    std::vector<MessageSummary> result;
    for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
        if (const auto found = columns.find({row->first, sourceMetaDataId});
            found != columns.end() && found->second)
            row->second.metaData = *found->second;
        result.push_back(std::move(row->second));
    }
    return result;
}

Result<std::vector<AttachmentInfo>> listAttachments(const ChannelRows &channel, MessageId messageId)
{
    ASSIGN_OR_RETURN(QSqlQuery rows,
                     channel.connection.query(
                         u"SELECT id, max(type), sum(attachment_size), min(segment_id) FROM d_ma%1 "
                         "WHERE message_id = ? GROUP BY id ORDER BY id"_s.arg(channel.local),
                         {messageId}));
    std::vector<AttachmentInfo> attachments;
    while (rows.next()) {
        if (const QString id = rows.value(0).toString(); !isKeptAttachmentId(id)) {
            attachments.push_back({id, rows.value(1).toString(), rows.value(2).toLongLong(),
                                   rows.value(3).toInt() == SpoolReference::segment});
        }
    }
    if (std::ranges::none_of(attachments, &AttachmentInfo::isStreamed))
        return attachments;
    ASSIGN_OR_RETURN(const auto references, spoolReferences(channel, messageId));
    for (AttachmentInfo &info : attachments) { // Damage is reported when the content is read.
        if (const auto found = references.find(info.id); found != references.end())
            info.size = found->second ? found->second->size : 0;
    }
    return attachments;
}

Result<QStringList> spoolNames(const ChannelRows &channel, MessageId messageId)
{
    ASSIGN_OR_RETURN(const auto references, spoolReferences(channel, messageId));
    QStringList names;
    for (const auto &[id, reference] : references) {
        if (!reference)
            return reference.error();
        names << reference->name;
    }
    return names;
}

Result<Attachment> attachment(const ChannelRows &channel, MessageId messageId, const QString &id,
                              const Spool &spool)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(
            u"SELECT type, content, segment_id FROM d_ma%1 WHERE message_id = ? AND id = ? ORDER BY segment_id"_s
                .arg(channel.local),
            {messageId, id}));
    if (!rows.last())
        return Error{ErrorCode::NotFound,
                     u"channel %1, message %2 has no attachment %3"_s.arg(channel.id)
                         .arg(messageId)
                         .arg(id)};

    const int segmentCount = rows.at() + 1;
    const bool isStreamed = rows.value(2).toInt() == SpoolReference::segment;
    Attachment attachment{id, rows.value(0).toString(), {}};
    for (int segment = 1; segment <= segmentCount; ++segment) {
        rows.seek(segment - 1);
        const Result<QByteArray> part = channel.codec.decode(
            rows.value(1).toByteArray(),
            RowIdentity::attachment(channel.id, messageId, id, attachment.type,
                                    isStreamed ? SpoolReference::segment : segment, segmentCount));
        if (!part)
            return damagedAttachment(id, part.error());
        attachment.content += *part;
    }

    if (!isStreamed)
        return attachment;
    const Result<Blob> content = spool.open(SpoolReference::fromStored(attachment.content).name);
    if (!content)
        return damagedAttachment(id, content.error());
    return Attachment{id, attachment.type, {}, *content};
}

} // namespace millrace::LoadQueries
