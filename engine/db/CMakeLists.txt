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

millrace_add_module(millrace_external_db
    DEPENDS
        millrace_db
    PRIVATE_DEPENDS
        millrace_jvm
        PkgConfig::libmariadb
        PkgConfig::odbc
    SOURCES
        external/external_database.cpp
        external/jdbc_driver.cpp
        external/mysql_driver.cpp
        external/odbc_connection_string.cpp
        external/odbc_driver.cpp
        external/postgres_driver.cpp
        external/qt_database.cpp
        external/sql_text.cpp
        external/sqlite_driver.cpp
)
millrace_embed_java(millrace_external_db jdbcJavaClasses external/JdbcSession.java)
