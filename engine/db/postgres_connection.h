// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_connection.h"

#include <deque>

struct pg_conn;
struct pg_result;

namespace millrace {

/// Returns the native handle of an open connection, or null if it is not to PostgreSQL.
pg_conn *postgresHandle(const QSqlDatabase &database);

/// A SqlConnection to a PostgreSQL server. Posted statements use libpq's pipeline mode, so a
/// transaction takes two round trips regardless of its size.
///
/// Deadlocks and serialization failures give Busy, damaged data Corrupt, rejected values Invalid,
/// and other errors Io. Messages contain only the first line of the server's text, since the rest
/// may quote patient data. Use from one thread at a time, as described for SqlConnection.
class PostgresConnection final : public SqlConnection
{
public:
    /// Connects to a `postgresql://` URI. If it has no password, libpq uses PGPASSWORD or its
    /// password file. Fails with Invalid for a malformed URI, otherwise with Io.
    static Result<std::unique_ptr<SqlConnection>> open(const QString &address,
                                                       DatabaseAccess access);
    /// Returns `address` without passwords, or "PostgreSQL" if it cannot be parsed.
    static QString nameOf(const QString &address);
    /// Returns `address` with `sslmode=verify-full` if it leads to another host, and says nothing
    /// about encryption. A malformed one is returned unchanged.
    static QString withVerifiedTls(const QString &address);

    bool isLost() const override;
    QByteArray otherEncoding() const override;
    Result<std::unique_ptr<SqlStatement>> prepare(const QByteArray &sql) override;
    Result<void> scanRaw(const QByteArray &sql, int rowsPerFetch,
                         const std::function<void(const RawRow &)> &visit) override;
    Result<void> execute(const QByteArray &sql) override;
    Result<int> change(const QByteArray &sql) override;
    Result<void> flush() override;
    bool inTransaction() const override;
    Result<void> setDurability(Durability durability) override;
    Result<void> setLockTimeout(std::chrono::milliseconds timeout) override;
    std::chrono::milliseconds lockTimeout() const override { return m_lockTimeout; }
    Result<void> lock(EngineLock kind) override;

protected:
    Result<void> begin(TransactionKind kind) override;
    Result<void> commit() override;
    Result<void> rollBack() override;
    Result<QSqlQuery> fetchAll(const QString &sql, const QVariantList &values) override;
    Error failure(const QSqlError &error) override;

private:
    friend class PostgresStatement;
    struct Values; ///< Parameter values in libpq's format.

    PostgresConnection(QSqlDatabase database, const QString &name);
    Result<void> configure(DatabaseAccess access);
    Error failure(const pg_result *result);
    Result<void> enterPipeline();
    Result<void> postText(const char *sql);
    Result<void> postPrepared(const QByteArray &statement, const Values &values,
                              const MissingRowError &ifMissing);
    Result<int> runPrepared(const QByteArray &statement, const Values &values);
    Result<int> checked(pg_result *result); ///< Takes ownership of `result`.

    pg_conn *m_handle = nullptr; ///< Owned by m_database.
    bool m_isLost = false;
    std::chrono::milliseconds m_lockTimeout{0};
    Durability m_durability = Durability::Durable;
    std::deque<MissingRowError> m_posted; ///< Statements awaiting their results.
    std::vector<QByteArray> m_discarded; ///< Prepared statements to deallocate.
    int m_lastStatement = 0;
};

} // namespace millrace
