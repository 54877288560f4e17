// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_dialect.h"

namespace millrace {

/// The databases on which a message store can be.
enum class StoreDatabase { Sqlite, Postgres };

/// Returns how many bytes of UTF-8 the name of a custom metadata column may have, or 0 if there is
/// no limit. Thread-safe.
inline int maxColumnNameBytesOn(StoreDatabase database)
{
    return database == StoreDatabase::Postgres ? SqlDialect::postgres().maxColumnNameBytes
                                               : SqlDialect::sqlite().maxColumnNameBytes;
}

} // namespace millrace
