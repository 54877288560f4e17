// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Creates and alters the tables of a workspace database. See docs/reference/storage.md.
///
/// Each channel has a local number N and these tables:
/// - d_mN: messages; for an imported one, server_id is that of the server that processed it
/// - d_mmN: connector messages; resolved_by holds a ResolvedBy, and send_result a SendResult or,
///   if none was recorded, null; doubt and routes are null in most rows, which means zero;
///   queue_place is ConnectorMessage::queuePlace
/// - d_mcN: content, maps and errors; data_type holds the SourceLocation of an error
/// - d_mcmN: custom metadata, in one column each or together in millrace_encrypted
/// - d_maN: attachments
/// - d_msN: statistics; a null metadata_id marks the channel totals
/// - d_msqN: the next message ID
/// - d_mwN: the word lists of the SearchIndex
///
/// Times are milliseconds since the Unix epoch. Call these functions on the connection's thread.
/// They can all fail with Io, Busy or Corrupt.

#include "engine/base/ids.h"
#include "engine/db/sql_connection.h"
#include "engine/model/config/channel_config.h"

#include <map>
#include <optional>
#include <vector>

#include <QStringList>

namespace millrace {

namespace Schema {

/// The schema version that this build writes, and the highest that it opens.
inline constexpr int currentVersion = 18;
/// A broker message's segments have the keys from its sequence number times this.
inline constexpr qint64 brokerSegmentsPerMessage = 256;

/// Returns the schema version, or 0 for an empty database. Fails with Corrupt if this is not a
/// Millrace database, and with Newer if its schema is too new. Writes nothing.
Result<int> storedVersion(SqlConnection &connection);
/// Fails with Invalid, saying what to do, unless the database is in UTF-8.
Result<void> checkEncoding(const SqlConnection &connection);
/// Creates the workspace tables in an empty database. `keyId` identifies the workspace key.
Result<void> createWorkspaceTables(SqlConnection &connection, const QString &keyId);
/// Changes the tables of the version before `version` into those of `version`. It is a step of
/// upgradeDatabase(), which converts the rows that SQL cannot.
Result<void> alterTables(SqlConnection &connection, int version);
/// Returns the SecretKey::id() of the workspace key.
Result<QString> storedKeyId(SqlConnection &connection);

/// Returns the names of the tables that do not belong to a channel.
QStringList workspaceTableNames();
/// Returns the names of one channel's tables.
QStringList channelTableNames(LocalChannelId local);
/// Returns the local number of every channel that has tables.
Result<std::map<ChannelId, LocalChannelId>> localChannelIds(SqlConnection &connection);

/// Returns the channel's local number, or std::nullopt if it has no tables.
Result<std::optional<LocalChannelId>> localChannelId(SqlConnection &connection,
                                                     const ChannelId &channelId);
/// Creates the channel's number and tables if they are missing. Returns the number. New tables
/// get `columns` if those are valid, which is much faster on SQLite than adding them later.
Result<LocalChannelId> createChannelTables(SqlConnection &connection, const ChannelId &channelId,
                                           const std::vector<MetaDataColumn> &columns = {});
/// Detaches the channel from its tables and leaves them to freeRemovedSlice(). Dropping large
/// tables at once would block all other channels.
Result<void> removeChannelNumber(SqlConnection &connection, const ChannelId &channelId);
/// Moves the channel to new, empty tables, keeping its custom metadata columns and statistics.
/// Returns the new number. Fails with NotFound if the channel has no tables.
Result<LocalChannelId> recreateChannelTables(SqlConnection &connection, const ChannelId &channelId,
                                             MessageId nextId);
/// Deletes a small part of the detached tables. Returns false if nothing was left.
Result<bool> freeRemovedSlice(SqlConnection &connection, int messagesPerSlice);

/// Makes the custom metadata columns match `columns`. Any other column is retired: it is hidden,
/// and returns with its values when the same name and type are requested again. Fails with Invalid
/// if a name is empty, duplicate, reserved or too long.
Result<void> reconcileMetaDataColumns(SqlConnection &connection, LocalChannelId local,
                                      const std::vector<MetaDataColumn> &columns);
/// Creates the custom metadata columns of `source`, including retired ones, in the new tables of
/// `target`. Fails with Invalid if a name is too long there.
Result<void> copyMetaDataColumns(SqlConnection &source, SqlConnection &target,
                                 LocalChannelId local);
/// Returns the names and types of the custom metadata columns that are not retired.
Result<std::vector<MetaDataColumn>> metaDataColumns(SqlConnection &connection,
                                                    LocalChannelId local);

/// Returns `name` as a quoted SQL identifier.
QByteArray quoted(const QString &name);

} // namespace Schema
} // namespace millrace
