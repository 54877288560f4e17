// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_connection.h"
#include "engine/db/sql_write.h"

#include <map>

namespace millrace {

/// The prepared statements of one connection. Use it from one thread at a time.
class StatementCache
{
public:
    /// `connection` must outlive this object.
    explicit StatementCache(SqlConnection &connection) : m_connection(connection) {}

    /// Binds `values` to ?1, ?2 and so on, and posts the statement; see SqlStatement::post(). They
    /// are integers, QString for text, and QByteArray for binary data. `sql` must be a literal.
    template<typename... Values>
    Result<void> post(const char *sql, const Values &...values)
    {
        ASSIGN_OR_RETURN(SqlStatement *const statement, prepared(sql));
        [[maybe_unused]] int parameter = 0;
        (bind(*statement, ++parameter, values), ...);
        return statement->post();
    }

private:
    Result<SqlStatement *> prepared(const char *sql);
    static void bind(SqlStatement &statement, int parameter, qint64 value);
    static void bind(SqlStatement &statement, int parameter, const QString &text);
    static void bind(SqlStatement &statement, int parameter, const QByteArray &bytes);

    SqlConnection &m_connection;
    std::map<const char *, std::unique_ptr<SqlStatement>> m_statements;
};

/// A write that brings its own SQL, so that any module can share the group commit of a WriterPool
/// whose handler is a StatementWriteHandler.
struct StatementWrite : SqlWrite
{
    /// Executes the write. It can be rolled back and called again, so it must have no other effect.
    virtual Result<void> apply(StatementCache &statements) const = 0;
};

/// Applies StatementWrite objects, and leaves all other writes to another handler.
class StatementWriteHandler final : public WriteHandler
{
public:
    explicit StatementWriteHandler(std::unique_ptr<WriteHandler> other) : m_other(std::move(other))
    {}

    void begin(Isolation isolation) override { m_other->begin(isolation); }
    Result<void> apply(SqlConnection &connection, SqlWrite &write) override;
    Result<void> beforeCommit(SqlConnection &connection,
                              std::span<SqlWrite *const> applied) override;
    void afterCommit() override { m_other->afterCommit(); }
    void completed(SqlWrite &write) override;
    bool needsFlush() const override { return m_other->needsFlush(); }
    Result<void> flush(SqlConnection &connection) override { return m_other->flush(connection); }
    void afterTask() override { m_other->afterTask(); }
    void releaseStatements() override;

private:
    const std::unique_ptr<WriteHandler> m_other;
    std::optional<StatementCache> m_statements;
};

} // namespace millrace
