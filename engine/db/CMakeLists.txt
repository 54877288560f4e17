# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_db
    DEPENDS
        millrace_base
        Qt6::Sql
        PkgConfig::sqlite3
        PkgConfig::libpq
    SOURCES
        group_writer.cpp
        jdbc_url.cpp
        postgres_connection.cpp
        sql_connection.cpp
        sql_dialect.cpp
        sqlite_connection.cpp
        sqlite_sandbox.cpp
        statement_canceler.cpp
        writer_pool.cpp
)
