// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_connection.h"
#include "engine/store/content/content_codec.h"

namespace millrace {

/// Converts all that depends on the key in a database of the current version: encrypted values,
/// word lists and the key's ID. The tables of removed channels must have been freed.
///
/// Call it in a transaction, on the connection's thread. Fails with the database's error, or with
/// Corrupt, naming the row, if an encrypted value is damaged.
Result<void> reencryptRows(SqlConnection &connection, const ContentCodec &from,
                           const ContentCodec &to);

} // namespace millrace
