// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts rows of a channel's tables to model values. Internal to the store. Use on the thread of
/// the query's connection.

#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/model/message/content_type.h"
#include "engine/model/message/message.h"
#include "engine/store/channel_rows.h"

#include <QSqlQuery>
#include <QVariant>

namespace millrace {

class ContentDecoder;

/// The select list for connectorMessageOf(). The d_mm table must have the alias `c`.
inline const QString connectorMessageColumns =
    u"c.message_id, c.id, c.connector_name, c.status, c.chain_id, c.order_id, c.send_attempts, "
    "c.received_date, c.send_date,"
    " c.response_date, c.send_result, c.revision, c.doubt, c.routes"_s;
/// Reads a row that starts with connectorMessageColumns. Content and maps stay empty.
ConnectorMessage connectorMessageOf(const QSqlQuery &row);

/// Returns a column that can be NULL.
inline std::optional<qint64> optionalNumber(const QVariant &value)
{
    return value.isNull() ? std::nullopt : std::optional(value.toLongLong());
}

/// Returns numbers or enumerators as a list for SQL, such as "7,5,4".
template<typename Numbers>
QString sqlList(const Numbers &numbers)
{
    QStringList list;
    for (const auto number : numbers)
        list += QString::number(qint64(number));
    return list.join(u',');
}

/// Converts the send_result column of a ConnectorMessage or ConnectorSummary, whose ID, status and
/// attempts must have been read.
SendResult sendResultOf(const QVariant &stored, const auto &connector)
{
    if (connector.metaDataId == sourceMetaDataId)
        return SendResult::NotSent;
    return stored.isNull()
        ? assumedSendResult(connector.status, connector.sendAttempts)
        : std::clamp(SendResult(stored.toInt()), SendResult::NotSent, SendResult::Routed);
}

/// Converts the doubt column.
inline UnconfirmedReason storedUnconfirmedReason(const QVariant &stored)
{
    return std::clamp(UnconfirmedReason(stored.toInt()), UnconfirmedReason::None,
                      UnconfirmedReason::SimulatedReceiver);
}

/// Converts a stored status letter. An unknown letter gives ERROR.
MessageStatus statusOf(const QVariant &letter);

/// Encodes ConnectorMessage::filteredBy, which must not be empty, as a content row.
QByteArray rulesToStored(const std::vector<SourceLocation> &rules);
/// Reverses rulesToStored().
std::vector<SourceLocation> rulesFromStored(const QByteArray &stored);

/// The select list for contentOf() and readContent(). The d_mc table must have the alias `x`.
inline const QString contentColumns =
    u"x.message_id, x.metadata_id, x.content_type, x.data_type, x.content"_s;
/// The values of contentColumns.
struct ContentRow
{
    MessageId messageId = 0;
    MetaDataId connector = 0;
    ContentType type = ContentType::Raw;
    QString dataType;
    QByteArray stored;
};
ContentRow contentRowOf(const QSqlQuery &row);
/// Verifies and decodes a single row of contentColumns. Fails like ContentDecoder::decode().
Result<QByteArray> contentOf(const ChannelRows &channel, const QSqlQuery &row);
/// Puts the decoded content of a row into `owner`. Fails with Corrupt.
Result<void> assignContent(ConnectorMessage &owner, ContentType type, const QByteArray &content,
                           const QString &dataType);
/// Gives the destinations their Raw content and source map, which only the source stores.
void shareSourceContent(Message &message);
/// Returns the latest Encoded content that `source` has passed on in one of its earlier runs. If
/// its present run has not got that far, this is the input of the destinations that still wait.
std::optional<Content> keptEncodedContentOf(const ConnectorMessage &source);
/// Decodes a row of contentColumns into `owner`, or marks `owner` as damaged. The source's Encoded
/// content becomes a destination's Raw content. Returns the decoded size in bytes. Fails with Io or
/// Busy.
Result<qint64> readContent(ContentDecoder &decoder, const QSqlQuery &row, ConnectorMessage &owner);
/// Gives `owner` its entry of `rows`, if there is one, or marks it as damaged.
void readMetaData(const MetaDataRows &rows, ConnectorMessage &owner);

/// Returns the error text of a message that cannot be read because of `cause`.
QString damageText(const Error &cause);

} // namespace millrace
