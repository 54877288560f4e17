# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_script_database
    DEPENDS
        millrace_external_db
        millrace_script
    SOURCES
        cancelable_database.cpp
        sql_script_databases.cpp
)
