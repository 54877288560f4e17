// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/db/database_access.h"
#include "engine/db/sql_dialect.h"

#include <QByteArray>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QVariantList>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>

namespace millrace {

/// Creates the error for a statement that must change a row but did not.
using MissingRowError = std::function<Error()>;

/// A prepared statement. It must not outlive its connection.
///
/// Parameters are numbered from 1, must exist in the SQL, and keep their values until rebound.
/// bindBytes() and bindText() do not copy: the data must stay valid until run() or post() returns.
class SqlStatement
{
public:
    SqlStatement() = default;
    SqlStatement(const SqlStatement &) = delete;
    SqlStatement &operator=(const SqlStatement &) = delete;
    virtual ~SqlStatement() = default;

    virtual void bind(int parameter, qint64 value) = 0;
    virtual void bind(int parameter, double value) = 0;
    virtual void bindBytes(int parameter, const QByteArray &bytes) = 0;
    /// A null array binds NULL.
    virtual void bindText(int parameter, const QByteArray &utf8) = 0;
    void bindText(int parameter, QByteArray &&) = delete;
    virtual void bindCopy(int parameter, const QString &text) = 0;
    virtual void bindNull(int parameter) = 0;

    /// Executes the statement and returns the number of rows changed. Fails with Io, Busy or
    /// Corrupt.
    virtual Result<int> run() = 0;
    /// Executes the statement after those posted earlier, possibly without waiting for the result,
    /// so an error may only be reported by SqlConnection::flush(). If no row changes and
    /// `ifMissing` is set, its error is reported.
    virtual Result<void> post(const MissingRowError &ifMissing = {}) = 0;
};

/// The current row of SqlConnection::scanRaw(). Columns are numbered from 0.
class RawRow
{
public:
    /// Returns an INT or BIGINT that is not NULL.
    virtual qint64 number(int column) const = 0;
    /// Returns bytes or UTF-8 text, which are valid until the next row. NULL is empty.
    virtual QByteArrayView bytes(int column) const = 0;

protected:
    ~RawRow() = default;
};

/// A connection to a SQLite or PostgreSQL database.
///
/// query() takes Qt's values for `?` parameters. prepare() binds much faster, and has `?1`, `?2`
/// parameters. SqlDialect has the differences between the databases.
///
/// Operations fail with Busy (lock conflict), Corrupt (damaged database), Invalid (rejected values)
/// or Io (anything else, including bad SQL). Use from one thread at a time. Qt additionally
/// requires that query() and the destructor run on the thread that called open() or joinThread().
class SqlConnection
{
public:
    /// Opens the path of a SQLite file or a `postgresql://` URI. ReadWrite creates a missing file;
    /// ReadOnly fails with NotFound, and also works in a read-only folder. A malformed URI gives
    /// Invalid.
    static Result<std::unique_ptr<SqlConnection>> open(const QString &database,
                                                       DatabaseAccess access);
    /// Returns true if `database` is a PostgreSQL URI rather than a path.
    static bool isAddress(const QString &database);
    static const SqlDialect &dialectOf(const QString &database);
    /// Returns `database` without any password, for messages.
    static QString nameOf(const QString &database);
    SqlConnection(const SqlConnection &) = delete;
    SqlConnection &operator=(const SqlConnection &) = delete;
    virtual ~SqlConnection();

    const QString &name() const { return m_name; }
    const SqlDialect &dialect() const { return m_dialect; }
    bool isSqlite() const { return &m_dialect == &SqlDialect::sqlite(); }
    /// Returns true if the connection is broken and must be replaced.
    virtual bool isLost() const = 0;
    /// Returns the name of the database's encoding, or an empty array if that is UTF-8.
    virtual QByteArray otherEncoding() const { return {}; }

    /// Hands the connection over to another thread, which must call joinThread() before anything
    /// else. No query may be active.
    void leaveThread();
    void joinThread();

    /// Sets how long a statement on PostgreSQL waits for a lock before it fails with Busy. Call it
    /// outside a transaction. The default is LockTimeout::standard.
    virtual Result<void> setLockTimeout(std::chrono::milliseconds) { return {}; }
    /// Returns that time, or zero on SQLite.
    virtual std::chrono::milliseconds lockTimeout() const { return {}; }

    /// Runs a query and fetches all its rows, so that an error cannot look like the end of them.
    /// SQLite compiles a recurring `sql` only once, so put what varies into `values`.
    Result<QSqlQuery> query(const QString &sql, const QVariantList &values = {});
    /// Receives the current row of a scan(). An error ends the scan and is returned from it.
    using RowVisitor = std::function<Result<void>(const QSqlQuery &row)>;
    /// Visits a result that may not fit in memory, holding at most `rowsPerFetch` rows. Requires a
    /// transaction, and the same thread as query().
    Result<void> scan(const QString &sql, int rowsPerFetch, const RowVisitor &visit);
    /// Like scan(), but through the C API, which neither copies nor converts the values.
    virtual Result<void> scanRaw(const QByteArray &sql, int rowsPerFetch,
                                 const std::function<void(const RawRow &)> &visit) = 0;
    virtual Result<std::unique_ptr<SqlStatement>> prepare(const QByteArray &sql) = 0;
    /// Executes one or more statements and discards their results.
    virtual Result<void> execute(const QByteArray &sql) = 0;
    /// Executes one statement and returns the number of rows changed.
    virtual Result<int> change(const QByteArray &sql) = 0;
    /// Waits for all posted statements and returns the first error.
    virtual Result<void> flush() = 0;

    /// Returns false outside a transaction, including after an error has ended it.
    virtual bool inTransaction() const = 0;
    /// Sets the durability of subsequent transactions. The default is Durable.
    virtual Result<void> setDurability(Durability durability) = 0;

    /// Returns whether rows deleted through this connection may remain in a log that purgeLog()
    /// clears.
    virtual bool needsLogPurge() const { return false; }
    /// Clears that log if needed, outside a transaction. Never waits: if a reader still uses the
    /// log or the disk fails, needsLogPurge() stays true. PostgreSQL gives clients no way to do
    /// this.
    virtual void purgeLog() {}
    /// Like purgeLog(), even if nothing was deleted. Returns the space of the log to the disk.
    virtual void truncateLog() {}

    /// The modes of lock(). Taking Shared releases this connection's Exclusive lock.
    enum class EngineLock { Exclusive, Shared };
    /// Takes the advisory lock that keeps other engines out, until the connection closes. Fails
    /// with Busy. Does nothing on SQLite, where FolderLock serves this purpose.
    virtual Result<void> lock(EngineLock kind) = 0;

protected:
    friend class SqlTransaction;
    enum class TransactionKind { Write, Read };
    /// `dialect` must outlive this object.
    SqlConnection(QSqlDatabase database, QString name, const SqlDialect &dialect)
        : m_database(std::move(database)), m_name(std::move(name)), m_dialect(dialect)
    {}
    virtual Result<void> begin(TransactionKind kind) = 0;
    virtual Result<void> commit() = 0;
    virtual Result<void> rollBack() = 0;
    /// Implements query().
    virtual Result<QSqlQuery> fetchAll(const QString &sql, const QVariantList &values) = 0;
    /// Converts the error of a failed QSqlQuery.
    virtual Error failure(const QSqlError &error) = 0;

    QSqlDatabase m_database;

private:
    const QString m_name;
    const SqlDialect &m_dialect;
};

/// Changes the lock timeout of a connection while it exists. Create it outside a transaction.
class LockTimeout
{
public:
    /// Outlasts autovacuum, which gives way after a second.
    static constexpr std::chrono::milliseconds standard{2000};
    /// For a connection that all channels need.
    static constexpr std::chrono::milliseconds shared{500};
    /// For work that has met a lock before, or that can be done later.
    static constexpr std::chrono::milliseconds brief{10};

    /// Returns the error of a statement that has timed out. Its code is Busy.
    static Error error();
    /// Returns whether `other` is error(), possibly with a prefix, and not a deadlock.
    static bool isCauseOf(const Error &other) { return other.message.endsWith(error().message); }

    /// `connection` must outlive this object. If it is broken, its next statement reports that.
    LockTimeout(SqlConnection &connection, std::chrono::milliseconds timeout)
        : m_connection(connection), m_previous(connection.lockTimeout())
    {
        (void)connection.setLockTimeout(timeout);
    }
    LockTimeout(const LockTimeout &) = delete;
    LockTimeout &operator=(const LockTimeout &) = delete;
    ~LockTimeout() { (void)m_connection.setLockTimeout(m_previous); }

private:
    SqlConnection &m_connection;
    const std::chrono::milliseconds m_previous;
};

/// A scoped transaction that rolls back unless it is committed. Transactions do not nest.
class SqlTransaction
{
public:
    /// Kind::Read gives a consistent snapshot and needs no commit.
    using Kind = SqlConnection::TransactionKind;
    /// `connection` must outlive this object.
    explicit SqlTransaction(SqlConnection &connection) : m_connection(connection) {}
    SqlTransaction(const SqlTransaction &) = delete;
    SqlTransaction &operator=(const SqlTransaction &) = delete;
    ~SqlTransaction();

    Result<void> begin(Kind kind = Kind::Write) { return m_connection.begin(kind); }
    Result<void> commit() { return m_connection.commit(); }

private:
    SqlConnection &m_connection;
};

} // namespace millrace
