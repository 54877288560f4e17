// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSqlDatabase>

#include <functional>
#include <optional>
#include <stop_token>

namespace millrace {

/// Aborts the running statement of an open SQLite or PostgreSQL connection when a stop is
/// requested, from any thread and without blocking it. Create it on the connection's thread, and do
/// not use the connection after destroying it. Best effort; cannot fail.
class StatementCanceler
{
public:
    StatementCanceler(const QSqlDatabase &database, std::stop_token stop);

private:
    std::stop_token m_stop;
    std::optional<std::stop_callback<std::function<void()>>> m_onStop;
};

} // namespace millrace
