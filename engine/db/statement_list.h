// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/statement_write.h"
#include "engine/db/writer_pool.h"

namespace millrace {

/// A write that collects statements with their values, and runs them until one fails.
class StatementList final : public StatementWrite
{
public:
    explicit StatementList(QString description) : m_description(std::move(description)) {}

    /// See StatementCache::post().
    template<typename... Values>
    void add(const char *sql, const Values &...values)
    {
        m_steps.push_back(
            [=](StatementCache &statements) { return statements.post(sql, values...); });
    }

    QString description() const override { return m_description; }
    Result<void> apply(StatementCache &statements) const override
    {
        for (const auto &step : m_steps) {
            if (const Result<void> posted = step(statements); !posted)
                return posted;
        }
        return {};
    }

private:
    const QString m_description;
    std::vector<std::function<Result<void>(StatementCache &)>> m_steps;
};

/// Runs a query after all earlier writes, and visits its rows while the writers are paused.
/// Thread-safe. Fails like SqlConnection::query().
inline Result<void> visitRows(WriterPool &writers, const QString &sql, const QVariantList &values,
                              const std::function<void(const QSqlQuery &row)> &visit)
{
    return writers.read([&](SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(QSqlQuery rows, connection.query(sql, values));
        while (rows.next())
            visit(rows);
        return {};
    });
}

} // namespace millrace
