// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/sql_dialect.h"

#include "engine/base/literals.h"

namespace millrace {

const SqlDialect &SqlDialect::sqlite()
{
    static const SqlDialect dialect{
        .bytesType = "BLOB",
        .keyType = "INTEGER",
        .clustered = "WITHOUT ROWID",
        .disableCompression = {},
        .greatest = "max",
        .lockForUpdate = {},
        .tableCount = u"SELECT count(*) FROM sqlite_master WHERE type = 'table'"_s,
        .tableCountLike = u"SELECT count(*) FROM sqlite_master WHERE type = 'table' "
                          "AND name LIKE '%1' ESCAPE '\\'"_s,
        .columnsOf = u"SELECT name, type FROM pragma_table_info('%1') ORDER BY cid"_s,
        .stringType = "VARCHAR(255)",
        .numberType = "NUMERIC(31,15)",
        .booleanType = "BOOLEAN",
        .timestampType = "BIGINT",
    };
    return dialect;
}

// EXTERNAL storage turns off the server's compression. Numbers are doubles, as in scripts:
// numeric(31,15) would reject some values and fail the whole write.
const SqlDialect &SqlDialect::postgres()
{
    static const SqlDialect dialect{
        .bytesType = "BYTEA",
        .keyType = "BIGINT",
        .clustered = {},
        .disableCompression = u"ALTER TABLE %1 ALTER COLUMN %2 SET STORAGE EXTERNAL;"_s,
        .greatest = "greatest",
        .lockForUpdate = " FOR UPDATE",
        .tableCount = u"SELECT count(*) FROM pg_tables WHERE schemaname = current_schema()"_s,
        .tableCountLike = u"SELECT count(*) FROM pg_tables WHERE schemaname = "
                          "current_schema() AND tablename LIKE '%1'"_s,
        .columnsOf =
            u"SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute"
            " WHERE attrelid = to_regclass('%1') AND attnum > 0 AND NOT attisdropped ORDER BY "
            "attnum"_s,
        .stringType = "character varying(255)",
        .numberType = "double precision",
        .booleanType = "boolean",
        .timestampType = "bigint",
        .maxColumnNameBytes = 63,
        .dropsTablesQuickly = true,
        .buffersResults = true,
        .conflictRetries = 10,
        .writers = 4,
    };
    return dialect;
}

} // namespace millrace
