// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/statement_canceler.h"

#include "engine/base/side_thread.h"
#include "engine/db/postgres_connection.h"
#include "engine/db/sqlite_connection.h"

#include <libpq-fe.h>
#include <sqlite3.h>

namespace millrace {

StatementCanceler::StatementCanceler(const QSqlDatabase &database, std::stop_token stop)
    : m_stop(std::move(stop))
{
    if (sqlite3 *sqlite = sqliteHandle(database)) {
        // Unlike sqlite3_interrupt(), this also catches a statement that has not begun yet.
        constexpr int instructionsPerCheck = 1000;
        const auto isStopped = [](void *token) {
            return int(static_cast<std::stop_token *>(token)->stop_requested());
        };
        sqlite3_progress_handler(sqlite, instructionsPerCheck, isStopped, &m_stop);
    } else if (PGconn *postgres = postgresHandle(database)) {
        const std::shared_ptr<PGcancel> request(PQgetCancel(postgres), PQfreeCancel);
        m_onStop.emplace(m_stop, [request] {
            // The request needs a new connection, which can hang like the old one.
            (void)SideThread(u"Statement Cancel Thread"_s).post([request] {
                char error[256];
                PQcancel(request.get(), error, int(sizeof error));
            });
        });
    }
}

} // namespace millrace
