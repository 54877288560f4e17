// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/load_queries.h"

#include "engine/base/literals.h"
#include "engine/model/content_type.h"
#include "engine/model/error_text.h"
#include "engine/store/content_codec.h"
#include "engine/store/message_rows.h"

#include <algorithm>

namespace millrace::LoadQueries {

namespace {

using Summaries = std::map<MessageId, MessageSummary>;

std::optional<qint64> optionalNumber(const QVariant &value)
{
    return value.isNull() ? std::nullopt : std::optional(value.toLongLong());
}

Result<void> addConnectors(const ChannelRows &channel, const QString &ids, Summaries &rows)
{
    Result<QSqlQuery> connectors = channel.connection.query(
        u"SELECT message_id, id, connector_name, status, chain_id, order_id, "
        "send_attempts, error_code, send_date,"
        " response_date, received_date FROM d_mm%1 WHERE message_id IN (%2) ORDER "
        "BY message_id, id"_s.arg(QString::number(channel.local), ids));
    if (!connectors)
        return connectors.error();
    while (connectors->next()) {
        const auto row = rows.find(connectors->value(0).toLongLong());
        if (row == rows.end()) // removed since its id was found
            continue;
        ConnectorSummary connector;
        connector.metaDataId = connectors->value(1).toInt();
        connector.connectorName = connectors->value(2).toString();
        connector.status = statusOf(connectors->value(3));
        connector.chainId = connectors->value(4).toInt();
        connector.orderId = connectors->value(5).toInt();
        connector.sendAttempts = connectors->value(6).toInt();
        connector.errorCode = connectors->value(7).toInt();
        connector.sendDate = connectors->value(8).toLongLong();
        connector.responseDate = connectors->value(9).toLongLong();
        connector.receivedDate = connectors->value(10).toLongLong();
        row->second.connectors.push_back(std::move(connector));
    }
    return {};
}

Result<void> addRawSizes(const ChannelRows &channel, const QString &ids, Summaries &rows)
{
    Result<QSqlQuery> sizes = channel.connection.query(
        u"SELECT message_id, substr(content, 1, %4) FROM d_mc%1"
        " WHERE message_id IN (%2) AND metadata_id = 0 AND content_type = %3"_s.arg(
            QString::number(channel.local), ids, QString::number(int(ContentType::Raw)),
            QString::number(ContentCodec::headerBytes)));
    if (!sizes)
        return sizes.error();
    while (sizes->next()) {
        const auto row = rows.find(sizes->value(0).toLongLong());
        if (row != rows.end())
            row->second.rawSize = ContentCodec::originalSize(sizes->value(1).toByteArray());
    }
    return {};
}

Result<void> addNotes(const ChannelRows &channel, Summaries &rows)
{
    QStringList ids;
    for (const auto &[id, row] : rows) {
        if (std::any_of(row.connectors.begin(), row.connectors.end(),
                        [](const ConnectorSummary &c) { return c.errorCode != 0; }))
            ids += QString::number(id);
    }
    if (ids.isEmpty())
        return {};
    Result<QSqlQuery> errors = channel.connection.query(
        u"SELECT %3 FROM d_mc%1 x WHERE message_id IN "
        "(%2) AND content_type IN (12, 13, 14)"
        " ORDER BY message_id, metadata_id, content_type"_s.arg(QString::number(channel.local),
                                                                ids.join(u','), contentColumns));
    if (!errors)
        return errors.error();
    while (errors->next()) {
        const auto row = rows.find(errors->value(0).toLongLong());
        if (row == rows.end() || !row->second.note.isEmpty())
            continue;
        const Result<QByteArray> content = contentOf(channel, *errors);
        row->second.note = content ? errorSummary(QString::fromUtf8(*content))
                                   : damageText(content.error());
    }
    return {};
}

Result<void> addFilterRules(const ChannelRows &channel, const QString &ids, Summaries &rows)
{
    Result<QSqlQuery> rules = channel.connection.query(
        u"SELECT %1 FROM d_mc%2 x WHERE message_id IN (%3) AND content_type = %4"_s.arg(
            contentColumns, QString::number(channel.local), ids,
            QString::number(int(ContentType::FilteredBy))));
    if (!rules)
        return rules.error();
    while (rules->next()) {
        const auto row = rows.find(rules->value(0).toLongLong());
        const Result<QByteArray> content = contentOf(channel, *rules);
        if (row == rows.end() || !content)
            continue;
        for (ConnectorSummary &connector : row->second.connectors) {
            if (connector.metaDataId == rules->value(1).toInt())
                connector.filteredBy = rulesFromStored(*content);
        }
    }
    return {};
}

Result<void> loadConnectorMessages(const ChannelRows &channel, Message &message)
{
    const Result<QString> name = channel.channelName();
    if (!name)
        return name.error();
    Result<QSqlQuery> rows = channel.connection.query(
        u"SELECT %1 FROM d_mm%2 c WHERE c.message_id = ? ORDER BY c.id"_s
            .arg(connectorMessageColumns)
            .arg(channel.local),
        {message.messageId});
    if (!rows)
        return rows.error();
    while (rows->next()) {
        ConnectorMessage connector = connectorMessageOf(*rows);
        connector.channelId = message.channelId;
        connector.channelName = *name;
        message.connectorMessages.push_back(std::move(connector));
    }
    return {};
}

Result<void> loadMetaData(const ChannelRows &channel, Message &message)
{
    const Result<MetaDataRows> columns = channel.metaData(QString::number(message.messageId));
    if (!columns)
        return columns.error();
    for (ConnectorMessage &connector : message.connectorMessages)
        readMetaData(*columns, connector);
    return {};
}

Result<void> loadContents(const ChannelRows &channel, Message &message)
{
    std::vector<ConnectorMessage> &connectors = message.connectorMessages;
    Result<QSqlQuery> rows = channel.connection.query(
        u"SELECT %1 FROM d_mc%2 x WHERE message_id = ?"_s.arg(contentColumns).arg(channel.local),
        {message.messageId});
    if (!rows)
        return rows.error();
    while (rows->next()) {
        const auto owner = std::ranges::find(connectors, rows->value(1).toInt(),
                                             &ConnectorMessage::metaDataId);
        if (owner != connectors.end())
            readContent(channel, *rows, *owner);
    }
    shareSourceContent(message);
    return {};
}

Result<void> loadAttachments(const ChannelRows &channel, Message &message)
{
    Result<std::vector<AttachmentInfo>> attachments = listAttachments(channel, message.messageId);
    if (!attachments)
        return attachments.error();
    message.attachments = std::move(attachments).value();
    return {};
}

} // namespace

Result<Message> load(const ChannelRows &channel, MessageId messageId)
{
    SqlTransaction snapshot(channel.connection);
    if (const Result<void> begun = snapshot.begin(SqlTransaction::Kind::Read); !begun)
        return begun.error();
    Message message;
    message.messageId = messageId;
    message.channelId = channel.id;
    {
        Result<QSqlQuery> row = channel.connection.query(
            u"SELECT processed, received_date, original_id, import_id FROM d_m%1 WHERE id = ?"_s
                .arg(channel.local),
            {messageId});
        if (!row)
            return row.error();
        if (!row->next())
            return Error{ErrorCode::NotFound,
                         u"channel %1 has no message %2"_s.arg(channel.id).arg(messageId)};
        message.processed = row->value(0).toBool();
        message.receivedDate = row->value(1).toLongLong();
        message.originalId = optionalNumber(row->value(2));
        message.importId = optionalNumber(row->value(3));
    }
    for (const auto part :
         {&loadConnectorMessages, &loadContents, &loadMetaData, &loadAttachments}) {
        const Result<void> loaded = part(channel, message);
        if (loaded)
            continue;
        if (loaded.error().code != ErrorCode::Corrupt || message.connectorMessages.empty())
            return Error{loaded.error().code,
                         u"channel %1, message %2: %3"_s.arg(channel.id)
                             .arg(messageId)
                             .arg(loaded.error().message)};
        for (ConnectorMessage &connector : message.connectorMessages)
            connector.damage = damageText(loaded.error());
        break;
    }
    for (ConnectorMessage &connector : message.connectorMessages) {
        QString &error = connector.processingError;
        if (!connector.damage.isEmpty() && !error.contains(connector.damage))
            error = error.isEmpty() ? connector.damage : connector.damage + u"\n\n"_s + error;
    }
    return message;
}

Result<std::vector<MessageSummary>> summaries(const ChannelRows &channel,
                                              const std::vector<MessageId> &messageIds)
{
    if (messageIds.empty())
        return std::vector<MessageSummary>();
    SqlTransaction snapshot(channel.connection);
    if (const Result<void> begun = snapshot.begin(SqlTransaction::Kind::Read); !begun)
        return begun.error();
    QStringList list;
    for (const MessageId id : messageIds)
        list += QString::number(id);
    const QString ids = list.join(u',');

    Summaries rows;
    {
        Result<QSqlQuery> messages = channel.connection.query(
            u"SELECT id, processed, received_date, origin_channel_id, origin_message_id,"
            " origin_metadata_id, original_id, import_id FROM d_m%1 WHERE id IN (%2)"_s.arg(
                QString::number(channel.local), ids));
        if (!messages)
            return messages.error();
        while (messages->next()) {
            MessageSummary &row = rows[messages->value(0).toLongLong()];
            row.messageId = messages->value(0).toLongLong();
            row.processed = messages->value(1).toBool();
            row.receivedDate = messages->value(2).toLongLong();
            if (!messages->isNull(4))
                row.origin = MessageOrigin{messages->value(3).toString(),
                                           messages->value(4).toLongLong(),
                                           messages->value(5).toInt()};
            if (messages->isNull(7)) // The original of an imported message is in another store.
                row.originalId = optionalNumber(messages->value(6));
        }
    }
    if (const Result<void> added = addConnectors(channel, ids, rows); !added)
        return added.error();
    // A damaged page of content must not hide the list. load() reports it for each message.
    for (const Result<void> &added : {addRawSizes(channel, ids, rows), addNotes(channel, rows),
                                      addFilterRules(channel, ids, rows)}) {
        if (!added && added.error().code != ErrorCode::Corrupt)
            return added.error();
    }
    const Result<MetaDataRows> columns = channel.metaData(ids);
    if (!columns)
        return columns.error();

    std::vector<MessageSummary> result;
    for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
        if (const auto found = columns->find({row->first, sourceMetaDataId});
            found != columns->end() && found->second)
            row->second.metaData = *found->second;
        result.push_back(std::move(row->second));
    }
    return result;
}

Result<std::vector<AttachmentInfo>> listAttachments(const ChannelRows &channel, MessageId messageId)
{
    Result<QSqlQuery> rows = channel.connection.query(
        u"SELECT id, max(type), sum(attachment_size) FROM d_ma%1 WHERE message_id = "
        "? GROUP BY id ORDER BY id"_s.arg(channel.local),
        {messageId});
    if (!rows)
        return rows.error();
    std::vector<AttachmentInfo> attachments;
    while (rows->next())
        attachments.push_back(
            {rows->value(0).toString(), rows->value(1).toString(), rows->value(2).toLongLong()});
    return attachments;
}

Result<Attachment> attachment(const ChannelRows &channel, MessageId messageId, const QString &id)
{
    Result<QSqlQuery> rows = channel.connection.query(
        u"SELECT type, content FROM d_ma%1 WHERE message_id = ? AND id = ? ORDER BY segment_id"_s
            .arg(channel.local),
        {messageId, id});
    if (!rows)
        return rows.error();
    if (!rows->last())
        return Error{ErrorCode::NotFound,
                     u"channel %1, message %2 has no attachment %3"_s.arg(channel.id)
                         .arg(messageId)
                         .arg(id)};
    const int segmentCount = rows->at() + 1;
    Attachment attachment{id, rows->value(0).toString(), {}};
    for (int segment = 1; segment <= segmentCount; ++segment) {
        rows->seek(segment - 1);
        const Result<QByteArray> part = channel.codec.decode(
            rows->value(1).toByteArray(),
            RowIdentity::attachment(channel.id, messageId, id, attachment.type, segment,
                                    segmentCount));
        if (!part)
            return Error{
                part.error().code,
                u"The stored attachment %1 is damaged: %2"_s.arg(id, part.error().message)};
        attachment.content += *part;
    }
    return attachment;
}

} // namespace millrace::LoadQueries
