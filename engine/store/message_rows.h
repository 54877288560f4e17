// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts rows of a channel's tables to model values. Internal to the store. Use on the thread of
/// the query's connection.

#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/model/content_type.h"
#include "engine/model/message.h"

#include <QSqlQuery>

namespace millrace {

/// The select list for connectorMessageOf(). The d_mm table must have the alias `c`.
inline const QString connectorMessageColumns =
    u"c.message_id, c.id, c.connector_name, c.status, c.chain_id, c.order_id, c.send_attempts, "
    "c.received_date, c.send_date,"
    " c.response_date"_s;
/// Reads a row that starts with connectorMessageColumns. Content and maps stay empty.
ConnectorMessage connectorMessageOf(const QSqlQuery &row);

/// Converts a stored status letter. An unknown letter gives ERROR.
MessageStatus statusOf(const QVariant &letter);

/// Returns the row's content, decompressed if necessary. Fails with Corrupt.
Result<QByteArray> contentOf(const QSqlQuery &row, int compressedColumn, int contentColumn);
/// Sets the member of `owner` that corresponds to `type`. Fails with Corrupt if a stored map or
/// response cannot be decoded.
Result<void> assignContent(ConnectorMessage &owner, ContentType type, const QByteArray &content,
                           const QString &dataType);

} // namespace millrace
