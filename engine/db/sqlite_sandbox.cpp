// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/sqlite_sandbox.h"

#include "engine/db/sqlite_connection.h"

#include <sqlite3.h>

namespace millrace {

namespace {

int authorizeSandboxed(void *sandbox, int action, const char *first, const char *second,
                       const char *, const char *)
{
    bool isAllowed = true;
    if (action == SQLITE_ATTACH) // The name is null unless it is a literal.
        isAllowed = first && static_cast<const SqliteSandbox *>(sandbox)->allows(first);
    else if (action == SQLITE_PRAGMA) // These affect the whole process.
        isAllowed = qstricmp(first, "temp_store_directory") != 0
            && qstricmp(first, "hard_heap_limit") != 0 && qstricmp(first, "soft_heap_limit") != 0;
    else if (action == SQLITE_FUNCTION) // These can run native code.
        isAllowed = qstricmp(second, "fts3_tokenizer") != 0
            && qstricmp(second, "load_extension") != 0;
    return isAllowed ? SQLITE_OK : SQLITE_DENY;
}

} // namespace

bool SqliteSandbox::allows(const QByteArray &name) const
{
    return !m_filter || name.isEmpty() || name == ":memory:"
        || (!name.startsWith("file:") && m_filter(name));
}

void SqliteSandbox::confine(const QSqlDatabase &database)
{
    if (sqlite3 *handle = sqliteHandle(database); handle && m_filter)
        sqlite3_set_authorizer(handle, authorizeSandboxed, this);
}

} // namespace millrace
