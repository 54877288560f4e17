// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/sqlite_connection.h"

#include "engine/base/literals.h"
#include "engine/base/private_files.h"
#include "engine/db/fetched_rows.h"

#include <QFile>
#include <QFileInfo>
#include <QScopeGuard>
#include <QSqlDriver>
#include <QUrl>
#include <QUuid>
#include <QVariant>

#include <sqlite3.h>

#include <algorithm>
#include <cerrno>
#include <cstdarg>
#include <cstring>
#include <filesystem>
#include <map>
#include <mutex>

#include <fcntl.h>
#include <sys/stat.h>

namespace millrace {

namespace {

constexpr int sqliteBusyMilliseconds = 5000; // The default of Qt's driver.
// Limits the SQL of the cached queries, in characters. That is about 100 usual ones.
constexpr qsizetype sqliteCachedSqlLength = 16'000;

Error sqliteError(sqlite3 *handle, int code)
{
    ErrorCode kind = ErrorCode::Io;
    if ((code & 0xff) == SQLITE_CORRUPT || (code & 0xff) == SQLITE_NOTADB)
        kind = ErrorCode::Corrupt;
    else if ((code & 0xff) == SQLITE_BUSY || (code & 0xff) == SQLITE_LOCKED)
        kind = ErrorCode::Busy;
    else if ((code & 0xff) == SQLITE_CONSTRAINT || code == SQLITE_TOOBIG || code == SQLITE_MISMATCH)
        kind = ErrorCode::Invalid;
    return {kind,
            u"database: %1"_s.arg(
                QString::fromUtf8(handle ? sqlite3_errmsg(handle) : sqlite3_errstr(code)))};
}

// A read-only connection must create the shared-memory file if no writer has. If the folder is
// read-only, no writer can either, so the database can be treated as immutable.
bool mustOpenImmutable(const QString &path)
{
    return !QFileInfo(QFileInfo(path).absolutePath()).isWritable()
        && !QFileInfo::exists(path + u"-shm"_s);
}

// A checkpoint can grow the database by the size of the log, so a small disk needs a small log.
int pagesPerCheckpoint(const QString &path)
{
    std::error_code ignored; // The capacity is then the largest number.
    const auto disk = std::filesystem::space(QFile::encodeName(path).toStdString(), ignored);
    return disk.capacity == 0
        ? 1000
        : int(std::clamp<std::uintmax_t>(disk.capacity / 32 / 4096, 16, 1000));
}

// A process loses its ordinary locks on a file when it closes any descriptor of that file, as a
// file dialog does after it has detected the file's type. Another process would then take the
// database for unused, and truncate its shared memory or delete its log. Open file description
// (OFD) locks do not have that fault, so the next functions make SQLite use them. Its documents
// "WAL-mode File Format" and "Database File Format" give these offsets.
constexpr off_t firstSharedMemoryLock = 120;
constexpr off_t lastSharedMemoryLock = 128;
constexpr off_t sharedLockStart = 0x40000002;
constexpr off_t sharedLockLength = 510;

// SQLite opens the shared-memory file once per process, so an OFD lock can replace each lock on it.
int lockSharedMemory(int descriptor, int command, struct flock *lock)
{
    lock->l_pid = 0;
    const int result = ::fcntl(descriptor, command == F_SETLK ? F_OFD_SETLK : F_OFD_GETLK, lock);
    const bool isSupported = result == 0 || errno != EINVAL;
    return isSupported ? result : ::fcntl(descriptor, command, lock);
}

// Each connection has its own descriptor of the database, and any of them changes the lock of the
// process. So the ordinary lock stays, and an OFD lock duplicates it while it is shared. SQLite
// closes no descriptor of a file that it has locked.
int lockDatabase(int descriptor, struct flock *lock)
{
    // The locks belong to the process, so their record does too.
    static std::mutex mutex;
    static auto &holders = *new std::map<std::pair<dev_t, ino_t>, int>;
    const auto setDuplicate = [](int holder, short type) {
        struct flock duplicate = {};
        duplicate.l_type = type;
        duplicate.l_start = sharedLockStart;
        duplicate.l_len = sharedLockLength;
        return ::fcntl(holder, F_OFD_SETLK, &duplicate) == 0;
    };

    struct stat file = {};
    if (::fstat(descriptor, &file) != 0)
        return -1;
    const std::pair key(file.st_dev, file.st_ino);
    const std::scoped_lock guard(mutex);
    const auto earlier = holders.extract(key);
    if (earlier)
        setDuplicate(earlier.mapped(), F_UNLCK); // It would conflict with an exclusive lock.

    const int result = ::fcntl(descriptor, F_SETLK, lock);
    const int error = errno;
    const bool isShared = result == 0 ? lock->l_type == F_RDLCK : bool(earlier);
    if (isShared && setDuplicate(descriptor, F_RDLCK))
        holders[key] = descriptor;
    errno = error;
    return result;
}

// Replaces fcntl() for SQLite.
int fcntlWithLastingLocks(int descriptor, int command, ...)
{
    va_list arguments;
    va_start(arguments, command);
    void *argument = va_arg(arguments, void *);
    va_end(arguments);
    if (command != F_SETLK && command != F_GETLK)
        return ::fcntl(descriptor, command, argument);

    auto *lock = static_cast<struct flock *>(argument);
    if (lock->l_start >= firstSharedMemoryLock && lock->l_start <= lastSharedMemoryLock)
        return lockSharedMemory(descriptor, command, lock);
    const bool isWholeFile = lock->l_start == 0 && lock->l_len == 0;
    if (command == F_SETLK && (lock->l_start == sharedLockStart || isWholeFile))
        return lockDatabase(descriptor, lock);
    return ::fcntl(descriptor, command, lock);
}

struct SqliteRow final : RawRow
{
    qint64 number(int column) const override { return sqlite3_column_int64(statement, column); }
    QByteArrayView bytes(int column) const override
    {
        const auto *data = static_cast<const char *>(sqlite3_column_blob(statement, column));
        return {data, data ? sqlite3_column_bytes(statement, column) : 0};
    }

    sqlite3_stmt *statement = nullptr;
};

class SqliteStatement final : public SqlStatement
{
public:
    explicit SqliteStatement(sqlite3_stmt *statement) : m_statement(statement) {}
    ~SqliteStatement() override { sqlite3_finalize(m_statement); }

    void bind(int parameter, qint64 value) override
    {
        sqlite3_bind_int64(m_statement, parameter, value);
    }
    void bind(int parameter, double value) override
    {
        sqlite3_bind_double(m_statement, parameter, value);
    }
    void bindBytes(int parameter, const QByteArray &bytes) override
    {
        sqlite3_bind_blob64(m_statement, parameter, bytes.constData(), sqlite3_uint64(bytes.size()),
                            SQLITE_STATIC);
    }
    void bindText(int parameter, const QByteArray &utf8) override
    {
        if (utf8.isNull())
            sqlite3_bind_null(m_statement, parameter);
        else
            sqlite3_bind_text64(m_statement, parameter, utf8.constData(),
                                sqlite3_uint64(utf8.size()), SQLITE_STATIC, SQLITE_UTF8);
    }
    void bindCopy(int parameter, const QString &text) override
    {
        const QByteArray utf8 = text.toUtf8();
        sqlite3_bind_text64(m_statement, parameter, utf8.constData(), sqlite3_uint64(utf8.size()),
                            SQLITE_TRANSIENT, SQLITE_UTF8);
    }
    void bindNull(int parameter) override { sqlite3_bind_null(m_statement, parameter); }

    Result<int> run() override
    {
        int code = SQLITE_ROW;
        while (code == SQLITE_ROW)
            code = sqlite3_step(m_statement);
        sqlite3 *handle = sqlite3_db_handle(m_statement);
        if (code != SQLITE_DONE) {
            const Error error = sqliteError(handle, code);
            sqlite3_reset(m_statement);
            return error;
        }
        sqlite3_reset(m_statement);
        return sqlite3_changes(handle);
    }
    Result<void> post(const MissingRowError &ifMissing) override
    {
        ASSIGN_OR_RETURN(const int changed, run());
        return changed == 0 && ifMissing ? Result<void>(ifMissing()) : Result<void>();
    }

private:
    sqlite3_stmt *m_statement;
};

// Binds like Qt's driver, and does not copy bytes or text.
int bindSqliteValue(sqlite3_stmt *statement, int parameter, const QVariant &value)
{
    const auto bindText = [&](const QString &text, sqlite3_destructor_type ownership) {
        if (text.isNull())
            return sqlite3_bind_null(statement, parameter);
        return sqlite3_bind_text64(
            statement, parameter, reinterpret_cast<const char *>(text.constData()),
            sqlite3_uint64(text.size()) * sizeof(QChar), ownership, SQLITE_UTF16);
    };
    if (value.isNull())
        return sqlite3_bind_null(statement, parameter);

    switch (value.typeId()) {
    case QMetaType::Bool:
    case QMetaType::Int:
    case QMetaType::UInt:
    case QMetaType::LongLong: return sqlite3_bind_int64(statement, parameter, value.toLongLong());
    case QMetaType::Double: return sqlite3_bind_double(statement, parameter, value.toDouble());
    case QMetaType::QByteArray: {
        const auto &bytes = *static_cast<const QByteArray *>(value.constData());
        if (bytes.isNull())
            return sqlite3_bind_null(statement, parameter);
        return sqlite3_bind_blob64(statement, parameter, bytes.constData(),
                                   sqlite3_uint64(bytes.size()), SQLITE_STATIC);
    }
    case QMetaType::QString:
        return bindText(*static_cast<const QString *>(value.constData()), SQLITE_STATIC);
    default: return bindText(value.toString(), SQLITE_TRANSIENT);
    }
}

// Converts like Qt's driver.
QVariant sqliteValueAt(sqlite3_stmt *statement, int column)
{
    switch (sqlite3_column_type(statement, column)) {
    case SQLITE_NULL: return QVariant(QMetaType::fromType<QString>());
    case SQLITE_INTEGER: return qint64(sqlite3_column_int64(statement, column));
    case SQLITE_FLOAT: return sqlite3_column_double(statement, column);
    case SQLITE_BLOB: {
        const auto *bytes = static_cast<const char *>(sqlite3_column_blob(statement, column));
        return QByteArray(bytes, sqlite3_column_bytes(statement, column));
    }
    default: {
        const auto *text = static_cast<const QChar *>(sqlite3_column_text16(statement, column));
        return QString(text, sqlite3_column_bytes16(statement, column) / qsizetype(sizeof(QChar)));
    }
    }
}

} // namespace

// A compiled statement of fetchAll(). Between its runs, it holds neither a lock nor any values.
class SqliteConnection::Query
{
public:
    static Result<std::unique_ptr<Query>> compile(sqlite3 *handle, const QString &sql)
    {
        const QByteArray utf8 = sql.toUtf8();
        auto query = std::make_unique<Query>();
        const char *rest = nullptr;
        const int code = sqlite3_prepare_v2(handle, utf8.constData(), int(utf8.size() + 1),
                                            &query->m_statement, &rest);
        if (code != SQLITE_OK)
            return sqliteError(handle, code);
        if (!query->m_statement || !QByteArrayView(rest).trimmed().isEmpty())
            return Error{ErrorCode::Io, u"database: a query must be one statement"_s};
        return query;
    }

    Query() = default;
    ~Query() { sqlite3_finalize(m_statement); }
    Q_DISABLE_COPY_MOVE(Query)

    Result<FetchedRows> run(const QVariantList &values)
    {
        if (values.size() != sqlite3_bind_parameter_count(m_statement))
            return Error{ErrorCode::Io, u"database: a query has the wrong number of values"_s};

        sqlite3 *handle = sqlite3_db_handle(m_statement);
        const auto release = qScopeGuard([this] {
            sqlite3_reset(m_statement);
            sqlite3_clear_bindings(m_statement);
        });
        for (int at = 0; at < values.size(); ++at) {
            if (const int code = bindSqliteValue(m_statement, at + 1, values[at]);
                code != SQLITE_OK)
                return sqliteError(handle, code);
        }

        int code = sqlite3_step(m_statement);
        FetchedRows rows{.columns = columns()};
        for (; code == SQLITE_ROW; code = sqlite3_step(m_statement)) {
            for (int column = 0; column < rows.columns.size(); ++column)
                rows.values.append(sqliteValueAt(m_statement, column));
        }
        if (code != SQLITE_DONE)
            return sqliteError(handle, code);
        rows.changedRows = sqlite3_changes(handle);
        return rows;
    }

private:
    // A step compiles the statement again if the schema has changed, which can change its columns.
    const QStringList &columns()
    {
        const int version = sqlite3_stmt_status(m_statement, SQLITE_STMTSTATUS_REPREPARE, 0);
        if (std::exchange(m_versionOfColumns, version) != version) {
            m_columns.clear();
            for (int column = 0; column < sqlite3_column_count(m_statement); ++column)
                m_columns += QString::fromUtf8(sqlite3_column_name(m_statement, column));
        }
        return m_columns;
    }

    sqlite3_stmt *m_statement = nullptr;
    QStringList m_columns;
    int m_versionOfColumns = -1;
};

sqlite3 *sqliteHandle(const QSqlDatabase &database)
{
    const QVariant handle = database.driver()->handle();
    const bool isSqlite = handle.isValid() && std::strcmp(handle.typeName(), "sqlite3*") == 0;
    return isSqlite ? *static_cast<sqlite3 *const *>(handle.constData()) : nullptr;
}

Result<std::unique_ptr<SqlConnection>> SqliteConnection::open(const QString &path,
                                                              DatabaseAccess access)
{
    const bool readOnly = access == DatabaseAccess::ReadOnly;
    if (readOnly && !QFileInfo::exists(path))
        return Error{ErrorCode::NotFound, u"%1: there is no such database"_s.arg(path)};

    // SQLite gives the write-ahead log and its index the mode of the database.
    if (!QFileInfo::exists(path))
        preparePrivateFile(path);

    // Memory statistics take a global lock and are not needed. Each IN list gets a page cache,
    // which by default begins with 20 pages. These settings have no effect once SQLite is
    // initialized.
    static std::once_flag processSettings;
    std::call_once(processSettings, [] {
        sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
        sqlite3_config(SQLITE_CONFIG_PAGECACHE, nullptr, 0, 0);

        sqlite3_vfs *vfs = sqlite3_vfs_find(nullptr);
        vfs->xSetSystemCall(vfs, "fcntl",
                            reinterpret_cast<sqlite3_syscall_ptr>(fcntlWithLastingLocks));
    });

    auto connection = std::unique_ptr<SqliteConnection>(new SqliteConnection(
        QSqlDatabase::addDatabase(u"QSQLITE"_s, QUuid::createUuid().toString()), path));
    QSqlDatabase &db = connection->m_database;
    db.setDatabaseName(path);
    if (readOnly && mustOpenImmutable(path)) {
        db.setDatabaseName(QString::fromUtf8(QUrl::fromLocalFile(path).toEncoded())
                           + u"?immutable=1"_s);
        db.setConnectOptions(u"QSQLITE_OPEN_READONLY;QSQLITE_OPEN_URI"_s);
    } else if (readOnly) {
        db.setConnectOptions(u"QSQLITE_OPEN_READONLY"_s);
    }
    if (!db.open())
        return Error{ErrorCode::Io, u"%1 can't be opened: %2"_s.arg(path, db.lastError().text())};
    connection->m_handle = sqliteHandle(db);
    if (!connection->m_handle)
        return Error{ErrorCode::Io, u"%1: Qt's SQLite driver gives no handle"_s.arg(path)};
    if (const Result<void> configured = connection->configure(access); !configured)
        return Error{configured.error().code,
                     u"%1 can't be opened: %2"_s.arg(path, configured.error().message)};
    return std::unique_ptr<SqlConnection>(std::move(connection));
}

SqliteConnection::SqliteConnection(QSqlDatabase database, const QString &path)
    : SqlConnection(std::move(database), path, SqlDialect::sqlite()),
      m_queries(sqliteCachedSqlLength)
{}

SqliteConnection::~SqliteConnection() = default;

QString SqliteConnection::version()
{
    return QString::fromLatin1(sqlite3_libversion());
}

Result<void> SqliteConnection::configure(DatabaseAccess access)
{
    sqlite3_extended_result_codes(m_handle, 1);
    // SQLite opens files lazily, so the first statement detects a file that is not a database.
    if (access == DatabaseAccess::ReadOnly)
        return execute("SELECT count(*) FROM sqlite_master; PRAGMA query_only = ON;");
    if (sqlite3_db_readonly(m_handle, "main") == 1)
        return Error{ErrorCode::Io, u"the file is read-only"_s};
    sqlite3_wal_autocheckpoint(m_handle, pagesPerCheckpoint(name()));
    m_needsLogPurge = QFileInfo(name() + u"-wal"_s).size() > 0; // Left by a crash.
    const auto onRowChanged = [](void *self, int change, const char *, const char *,
                                 sqlite3_int64) {
        if (change == SQLITE_DELETE)
            static_cast<SqliteConnection *>(self)->m_needsLogPurge = true;
    };
    sqlite3_update_hook(m_handle, onRowChanged, this);
    return execute(
        "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA temp_store = MEMORY;"
        "PRAGMA cache_size = -32768; PRAGMA secure_delete = ON;");
}

// secure_delete writes the cleared pages to the log. Their old versions stay in the database until
// a checkpoint, and in the log until it is truncated.
void SqliteConnection::purgeLog()
{
    if (m_needsLogPurge)
        truncateLog();
}

void SqliteConnection::truncateLog()
{
    sqlite3_busy_timeout(m_handle, 0);
    const int code = sqlite3_wal_checkpoint_v2(m_handle, "main", SQLITE_CHECKPOINT_TRUNCATE,
                                               nullptr, nullptr);
    sqlite3_busy_timeout(m_handle, sqliteBusyMilliseconds);
    m_needsLogPurge = code != SQLITE_OK;
}

Error SqliteConnection::failure(const QSqlError &)
{
    return sqliteError(m_handle, sqlite3_extended_errcode(m_handle));
}

Result<std::unique_ptr<SqlStatement>> SqliteConnection::prepare(const QByteArray &sql)
{
    sqlite3_stmt *statement = nullptr;
    const int code = sqlite3_prepare_v3(m_handle, sql.constData(), int(sql.size()),
                                        SQLITE_PREPARE_PERSISTENT, &statement, nullptr);
    if (code != SQLITE_OK)
        return sqliteError(m_handle, code);
    return std::unique_ptr<SqlStatement>(std::make_unique<SqliteStatement>(statement));
}

Result<QSqlQuery> SqliteConnection::fetchAll(const QString &sql, const QVariantList &values)
{
    std::unique_ptr<Query> compiled;
    Query *query = m_queries.object(sql);
    if (!query) {
        ASSIGN_OR_RETURN(compiled, Query::compile(m_handle, sql));
        query = compiled.get();
    }

    ASSIGN_OR_RETURN(FetchedRows rows, query->run(values));

    // A long query has a list that will not recur. A pragma may do its work while it is compiled.
    constexpr qsizetype maxCachedLength = 1000;
    if (compiled && sql.size() <= maxCachedLength && !sql.startsWith(u"PRAGMA"))
        m_queries.insert(sql, compiled.release(), sql.size());
    return queryOver(m_database.driver(), std::move(rows));
}

Result<void> SqliteConnection::scanRaw(const QByteArray &sql, int,
                                       const std::function<void(const RawRow &)> &visit)
{
    SqliteRow row;
    int code = sqlite3_prepare_v2(m_handle, sql.constData(), int(sql.size()), &row.statement,
                                  nullptr);
    if (code != SQLITE_OK)
        return sqliteError(m_handle, code);

    const auto finalize = qScopeGuard([&row] { sqlite3_finalize(row.statement); });
    while ((code = sqlite3_step(row.statement)) == SQLITE_ROW)
        visit(row);
    return code == SQLITE_DONE ? Result<void>() : sqliteError(m_handle, code);
}

Result<void> SqliteConnection::copy(const QString &database, const QString &path,
                                    const std::function<Result<void>()> &proceed)
{
    struct Progress
    {
        const std::function<Result<void>()> &proceed;
        Result<void> state = {};
    } progress{proceed};
    const auto onProgress = [](void *data) {
        auto &self = *static_cast<Progress *>(data);
        if (self.state)
            self.state = self.proceed();
        return int(!self.state);
    };

    // The file stays open for reading only, but query_only would forbid writing the copy too.
    ASSIGN_OR_RETURN(const auto source, open(database, DatabaseAccess::ReadOnly));
    RETURN_IF_ERROR(source->execute("PRAGMA query_only = OFF"));
    constexpr int instructionsPerCall = 200;
    sqlite3_progress_handler(static_cast<SqliteConnection &>(*source).m_handle, instructionsPerCall,
                             onProgress, &progress);

    const QByteArray name = QFileInfo(path).absoluteFilePath().toUtf8().replace('\'', "''");
    const Result<void> copied = source->execute("VACUUM INTO '" + name + '\'');
    return progress.state ? copied : progress.state;
}

Result<void> SqliteConnection::execute(const QByteArray &sql)
{
    const int code = sqlite3_exec(m_handle, sql.constData(), nullptr, nullptr, nullptr);
    if (code != SQLITE_OK)
        return sqliteError(m_handle, code);
    return {};
}

Result<int> SqliteConnection::change(const QByteArray &sql)
{
    const Result<void> executed = execute(sql);
    return executed ? Result<int>(sqlite3_changes(m_handle)) : Result<int>(executed.error());
}

bool SqliteConnection::inTransaction() const
{
    return !sqlite3_get_autocommit(m_handle);
}

// A relaxed commit only skips syncing the write-ahead log. The log is still synced before a
// checkpoint, so a power failure can lose the latest commits but cannot corrupt the rest.
Result<void> SqliteConnection::setDurability(Durability durability)
{
    if (durability == m_durability)
        return {};
    const Result<void> set = execute(durability == Durability::Durable
                                         ? "PRAGMA synchronous = FULL"
                                         : "PRAGMA synchronous = NORMAL");
    if (set)
        m_durability = durability;
    return set;
}

Result<void> SqliteConnection::begin(TransactionKind kind)
{
    return kind == TransactionKind::Write ? runPrepared(m_begin, "BEGIN IMMEDIATE")
                                          : runPrepared(m_beginRead, "BEGIN");
}

Result<void> SqliteConnection::commit()
{
    return runPrepared(m_commit, "COMMIT");
}

Result<void> SqliteConnection::runPrepared(std::unique_ptr<SqlStatement> &statement,
                                           const QByteArray &sql)
{
    if (!statement) {
        Result<std::unique_ptr<SqlStatement>> prepared = prepare(sql);
        if (!prepared)
            return prepared.error();
        statement = std::move(prepared).value();
    }
    const Result<int> ran = statement->run();
    return ran ? Result<void>() : Result<void>(ran.error());
}

} // namespace millrace
