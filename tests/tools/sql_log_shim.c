// SPDX-License-Identifier: GPL-3.0-or-later
// A library for LD_PRELOAD that appends each statement on a workspace to the file $SQL_LOG,
// with its values, and followed by a null byte.
#include <fcntl.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int log_file = -1;

static int log_statement(unsigned event, void *context, void *statement, void *time)
{
    (void)event, (void)context, (void)time;
    char *sql = sqlite3_expanded_sql(statement);
    if (sql && write(log_file, sql, strlen(sql) + 1) < 0)
        abort();
    sqlite3_free(sql);
    return 0;
}

static int watch(sqlite3 *connection, char **error, const void *api)
{
    (void)error, (void)api;
    if (!strstr(sqlite3_db_filename(connection, "main"), "/millrace.db"))
        return SQLITE_OK;
    return sqlite3_trace_v2(connection, SQLITE_TRACE_PROFILE, log_statement, NULL);
}

__attribute__((constructor)) static void start(void)
{
    log_file = open(getenv("SQL_LOG"), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    sqlite3_auto_extension((void (*)(void))watch);
}
