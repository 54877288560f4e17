// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/statement_write.h"

#include <algorithm>

namespace millrace {

Result<SqlStatement *> StatementCache::prepared(const char *sql)
{
    std::unique_ptr<SqlStatement> &statement = m_statements[sql];
    if (!statement) {
        ASSIGN_OR_RETURN(auto created, m_connection.prepare(sql));
        statement = std::move(created);
    }
    return statement.get();
}

void StatementCache::bind(SqlStatement &statement, int parameter, qint64 value)
{
    statement.bind(parameter, value);
}

void StatementCache::bind(SqlStatement &statement, int parameter, const QString &text)
{
    statement.bindCopy(parameter, text.isNull() ? QStringLiteral("") : text);
}

void StatementCache::bind(SqlStatement &statement, int parameter, const QByteArray &bytes)
{
    statement.bindBytes(parameter, bytes);
}

Result<void> StatementWriteHandler::apply(SqlConnection &connection, SqlWrite &write)
{
    const auto *own = dynamic_cast<const StatementWrite *>(&write);
    if (!own)
        return m_other->apply(connection, write);
    if (!m_statements)
        m_statements.emplace(connection);
    return own->apply(*m_statements);
}

Result<void> StatementWriteHandler::beforeCommit(SqlConnection &connection,
                                                 std::span<SqlWrite *const> applied)
{
    std::vector<SqlWrite *> others;
    std::ranges::copy_if(applied, std::back_inserter(others), [](const SqlWrite *write) {
        return !dynamic_cast<const StatementWrite *>(write);
    });
    return m_other->beforeCommit(connection, others);
}

void StatementWriteHandler::completed(SqlWrite &write)
{
    if (!dynamic_cast<const StatementWrite *>(&write))
        m_other->completed(write);
}

void StatementWriteHandler::releaseStatements()
{
    m_statements.reset();
    m_other->releaseStatements();
}

} // namespace millrace
