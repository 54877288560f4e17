// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_connection.h"

#include <QCache>

struct sqlite3;

namespace millrace {

/// Returns the native handle of an open connection, or null if it is not to SQLite.
sqlite3 *sqliteHandle(const QSqlDatabase &database);

/// A SqlConnection to a SQLite file in write-ahead log mode. Posted statements run immediately.
///
/// A locked database gives Busy, a damaged one Corrupt, rejected values Invalid, and other errors
/// Io. Use from one thread at a time, as described for SqlConnection.
class SqliteConnection final : public SqlConnection
{
public:
    /// Opens the file. If it is missing, ReadWrite creates it and ReadOnly fails with NotFound.
    static Result<std::unique_ptr<SqlConnection>> open(const QString &path, DatabaseAccess access);
    ~SqliteConnection() override;
    /// Returns the version of the SQLite library.
    static QString version();

    /// Writes a compact snapshot of the database into the empty or missing file `path`. `proceed`
    /// is called every few milliseconds, and its error ends the copy. The file is not synced.
    static Result<void> copy(const QString &database, const QString &path,
                             const std::function<Result<void>()> &proceed);

    bool isLost() const override { return false; }
    Result<std::unique_ptr<SqlStatement>> prepare(const QByteArray &sql) override;
    Result<void> scanRaw(const QByteArray &sql, int rowsPerFetch,
                         const std::function<void(const RawRow &)> &visit) override;
    Result<void> execute(const QByteArray &sql) override;
    Result<int> change(const QByteArray &sql) override;
    Result<void> flush() override { return {}; }
    bool inTransaction() const override;
    Result<void> setDurability(Durability durability) override;
    bool needsLogPurge() const override { return m_needsLogPurge; }
    void purgeLog() override;
    void truncateLog() override;
    Result<void> lock(EngineLock) override { return {}; }

protected:
    Result<void> begin(TransactionKind kind) override;
    Result<void> commit() override;
    Result<void> rollBack() override { return runPrepared(m_rollBack, "ROLLBACK"); }
    Result<QSqlQuery> fetchAll(const QString &sql, const QVariantList &values) override;
    Error failure(const QSqlError &error) override;

private:
    class Query;

    SqliteConnection(QSqlDatabase database, const QString &path);
    Result<void> configure(DatabaseAccess access);
    Result<void> runPrepared(std::unique_ptr<SqlStatement> &statement, const QByteArray &sql);

    sqlite3 *m_handle = nullptr; ///< Owned by m_database.
    bool m_needsLogPurge = false;
    Durability m_durability = Durability::Durable;
    /// Prepared on first use.
    std::unique_ptr<SqlStatement> m_begin, m_beginRead, m_commit, m_rollBack;
    QCache<QString, Query> m_queries; ///< The latest of fetchAll(), by their SQL.
};

} // namespace millrace
