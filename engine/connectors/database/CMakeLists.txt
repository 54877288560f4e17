# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_database
    DEPENDS
        millrace_connector_support
    PRIVATE_DEPENDS
        millrace_script_database
    SOURCES
        database_connection.cpp
        database_reader.cpp
        database_settings.cpp
        database_writer.cpp
        fetched_rows.cpp
        row_formatter.cpp
        row_source.cpp
        row_spool.cpp
        sample_row.cpp
        statement_generator.cpp
)
