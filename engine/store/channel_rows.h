// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/db/sql_connection.h"
#include "engine/model/values/value.h"
#include "engine/store/content/content_codec.h"

#include <functional>
#include <map>
#include <vector>

namespace millrace {

class SkippedMessages;

/// Custom metadata values by message and connector, or the reason why they cannot be decoded.
using MetaDataRows = std::map<std::pair<MessageId, MetaDataId>, Result<ValueMap>>;

/// Read access to one channel's tables, with the queries that searching, loading and queues share.
/// They can fail with Io, Busy or Corrupt.
///
/// Use it on the connection's thread and for one operation only: removing all messages changes the
/// channel's local number.
struct ChannelRows
{
    /// Runs a query and returns its first column.
    Result<std::vector<MessageId>> idList(const QString &sql, const QVariantList &values) const;
    /// Runs a query about the messages in `ids`, a non-empty list such as "7,5,4". The first
    /// parameter of `sql` is written `(?)` and stands for that list, and `values` are for the
    /// others. SQLite compiles it only once for all single IDs.
    Result<QSqlQuery> queryAbout(const QString &ids, QString sql, QVariantList values = {}) const;
    /// Like queryAbout(), but returns the first column.
    Result<std::vector<MessageId>> idsAbout(const QString &ids, const QString &sql,
                                            const QVariantList &values = {}) const;
    /// Calls `visit` with each distinct message ID in a column of a table such as "d_mc", in
    /// ascending order, until it fails. No query is active during the call.
    Result<void> forEachId(const QString &table, const QString &column,
                           const std::function<Result<void>(MessageId)> &visit) const;
    /// Runs an aggregate query and returns its single value, or 0 for NULL.
    Result<qint64> number(const QString &sql) const;
    /// Returns the channel's name, or an empty string if its definition is not stored.
    Result<QString> channelName() const;
    /// Returns the custom metadata of the messages in `ids`, a non-empty list such as "7,5,4".
    Result<MetaDataRows> metaData(const QString &ids) const;

    SqlConnection &connection;
    const ContentCodec &codec;
    ChannelId id;
    LocalChannelId local = 0; ///< The number in the table names.
    QString serverId;
    SkippedMessages *skipped = nullptr; ///< Set for a search.
};

} // namespace millrace
