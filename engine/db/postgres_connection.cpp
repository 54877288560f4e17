// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/postgres_connection.h"

#include "engine/base/literals.h"
#include "engine/db/engine_presence.h"

#include <QSqlDriver>
#include <QUuid>
#include <QVariant>
#include <QtEndian>

#include <arpa/inet.h>
#include <libpq-fe.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <map>

namespace millrace {

namespace {

template<auto free>
struct FreeWith
{
    template<typename T>
    void operator()(T *p) const
    {
        free(p);
    }
};
using ResultPointer = std::unique_ptr<PGresult, FreeWith<PQclear>>;

// A row in the binary format.
struct PostgresRow final : RawRow
{
    qint64 number(int column) const override
    {
        const QByteArrayView value = bytes(column);
        return value.size() == sizeof(qint64) ? qFromBigEndian<qint64>(value.data())
                                              : qFromBigEndian<qint32>(value.data());
    }
    QByteArrayView bytes(int column) const override
    {
        return {PQgetvalue(result.get(), index, column), PQgetlength(result.get(), index, column)};
    }

    ResultPointer result;
    int index = 0;
};

// Later lines of a server message may quote patient data.
QString firstLine(const char *text)
{
    return QString::fromUtf8(text).section(u'\n', 0, 0).trimmed();
}

// Matches the SQLSTATEs of connection errors and server shutdown. Errors without one are I/O errors
// in libpq. A read-only session (25006) stays so even when the database accepts writes again.
bool endsConnection(const QByteArray &state)
{
    return state.isEmpty() || state.startsWith("08") || state == "57P01" || state == "57P02"
        || state == "57P03" || state == "25006";
}

Error databaseError(const QByteArray &state, const QString &text)
{
    if (state == "55P03")
        return LockTimeout::error();
    ErrorCode code = ErrorCode::Io;
    if (state == "40001" || state == "40P01") // serialization failure, deadlock
        code = ErrorCode::Busy;
    else if (state.startsWith("XX00")) // data or index corrupted
        code = ErrorCode::Corrupt;
    else if (state.startsWith("22") || state.startsWith("23") || state.startsWith("54"))
        code = ErrorCode::Invalid; // bad data, constraint violation, value too large
    return {code, u"database: %1"_s.arg(text)};
}

// Replaces ?1 with $1 outside quotes, and sets `parameters` to the highest number.
QByteArray withDollars(const QByteArray &sql, int &parameters)
{
    QByteArray result;
    result.reserve(sql.size());
    char quote = 0;
    for (qsizetype i = 0; i < sql.size(); ++i) {
        const char c = sql[i];
        if (quote) {
            quote = c == quote ? 0 : quote;
        } else if (c == '"' || c == '\'') {
            quote = c;
        } else if (c == '?') {
            int number = 0;
            std::from_chars(sql.constData() + i + 1, sql.constData() + sql.size(), number);
            parameters = std::max(parameters, number);
            result += '$';
            continue;
        }
        result += c;
    }
    return result;
}

Result<std::map<QByteArray, QByteArray>> partsOf(const QString &address)
{
    using Options = std::unique_ptr<PQconninfoOption, FreeWith<PQconninfoFree>>;
    const Options options(PQconninfoParse(address.toUtf8().constData(), nullptr));
    if (!options)
        return Error{
            ErrorCode::Invalid,
            u"the database's address is not of the form postgresql://user@host:port/database, "
            "or has an unknown option"_s};
    std::map<QByteArray, QByteArray> parts;
    for (const PQconninfoOption *option = options.get(); option->keyword; ++option) {
        if (option->val)
            parts[option->keyword] = option->val;
    }
    return parts;
}

QString addressOf(std::map<QByteArray, QByteArray> parts)
{
    for (const char *secret : {"password", "sslpassword"})
        parts.erase(secret);
    const auto take = [&parts](const char *key, const char *before, const char *after) {
        const QByteArray value = std::exchange(parts[key], {});
        return value.isEmpty() ? QByteArray() : before + value.toPercentEncoding() + after;
    };
    const QByteArray host = parts["host"];
    // Other forms of host are passed with the options at the end.
    const bool isName = !host.contains('/') && !host.contains(':') && !host.contains(',');
    QByteArray address = "postgresql://" + take("user", "", "@");
    if (isName)
        address += take("host", "", "") + take("port", ":", "");
    address += take("dbname", "/", "");
    char separator = '?';
    for (const auto &[key, value] : parts) {
        if (!value.isEmpty())
            address += std::exchange(separator, '&') + key + '=' + value.toPercentEncoding("/:,");
    }
    return QString::fromUtf8(address);
}

// An empty host is the default socket, and so are paths and abstract names.
bool isLocalPostgresHost(const QByteArray &host)
{
    in_addr address{};
    constexpr in_addr_t loopbackNetwork = 127;
    if (inet_pton(AF_INET, host.constData(), &address) == 1)
        return ntohl(address.s_addr) >> IN_CLASSA_NSHIFT == loopbackNetwork;
    return host.isEmpty() || host.startsWith('/') || host.startsWith('@') || host == "::1"
        || host.toLower() == "localhost";
}

} // namespace

PGconn *postgresHandle(const QSqlDatabase &database)
{
    const QVariant handle = database.driver()->handle();
    // The reported type name depends on the Qt version.
    const QByteArray type = handle.isValid() ? handle.typeName() : "";
    return type == "PGconn*" || type == "pg_conn*"
        ? *static_cast<PGconn *const *>(handle.constData())
        : nullptr;
}

// Values are texts that end with a null byte, or bytes of a given length.
struct PostgresConnection::Values
{
    std::vector<const char *> data;
    std::vector<int> sizes;
    std::vector<int> formats;

    explicit Values(int count) : data(size_t(count)), sizes(size_t(count)), formats(size_t(count))
    {}
    int count() const { return int(data.size()); }
    void set(int parameter, const char *value, qsizetype size, bool isBytes)
    {
        const auto index = size_t(parameter - 1);
        data[index] = value;
        sizes[index] = int(size);
        formats[index] = isBytes;
    }
};

class PostgresStatement final : public SqlStatement
{
public:
    PostgresStatement(PostgresConnection &connection, QByteArray name, int parameters)
        : m_connection(connection), m_name(std::move(name)), m_values(parameters),
          m_kept(size_t(parameters))
    {}
    ~PostgresStatement() override { m_connection.m_discarded.push_back(m_name); }

    void bind(int parameter, qint64 value) override { bindNumber(parameter, value); }
    void bind(int parameter, double value) override { bindNumber(parameter, value); }
    void bindBytes(int parameter, const QByteArray &bytes) override
    {
        m_values.set(parameter, bytes.constData(), bytes.size(), true);
    }
    void bindText(int parameter, const QByteArray &utf8) override
    {
        m_values.set(parameter, utf8.isNull() ? nullptr : utf8.constData(), 0, false);
    }
    void bindCopy(int parameter, const QString &text) override
    {
        QByteArray &kept = m_kept[size_t(parameter - 1)];
        kept = text.toUtf8().replace('\0', ""); // PostgreSQL text cannot contain NUL.
        m_values.set(parameter, kept.constData(), 0, false);
    }
    void bindNull(int parameter) override { m_values.set(parameter, nullptr, 0, false); }

    Result<int> run() override { return m_connection.runPrepared(m_name, m_values); }
    Result<void> post(const MissingRowError &ifMissing) override
    {
        return m_connection.postPrepared(m_name, m_values, ifMissing);
    }

private:
    template<typename Number>
    void bindNumber(int parameter, Number value)
    {
        std::array<char, 32> digits;
        const auto [end, error] = std::to_chars(digits.data(), digits.data() + digits.size(),
                                                value);
        QByteArray &kept = m_kept[size_t(parameter - 1)];
        kept.resize(0); // Keeps the capacity.
        kept.append(digits.data(), end - digits.data());
        m_values.set(parameter, kept.constData(), 0, false);
    }

    PostgresConnection &m_connection;
    const QByteArray m_name;
    PostgresConnection::Values m_values;
    std::vector<QByteArray> m_kept;
};

Result<std::unique_ptr<SqlConnection>> PostgresConnection::open(const QString &address,
                                                                DatabaseAccess access)
{
    Result<std::map<QByteArray, QByteArray>> parts = partsOf(address);
    if (!parts)
        return parts.error();

    const QString name = addressOf(*parts);
    if (!QSqlDatabase::isDriverAvailable(u"QPSQL"_s))
        return Error{
            ErrorCode::Io,
            u"%1 can't be opened: Qt's driver for PostgreSQL is not installed (libqt6sql6-psql)"_s
                .arg(name)};

    auto connection = std::unique_ptr<PostgresConnection>(new PostgresConnection(
        QSqlDatabase::addDatabase(u"QPSQL"_s, QUuid::createUuid().toString()), name));
    QSqlDatabase &db = connection->m_database;
    const auto take = [&parts](const char *key) {
        const QByteArray value = (*parts)[key];
        parts->erase(key);
        return QString::fromUtf8(value);
    };

    db.setHostName(take("host"));
    db.setDatabaseName(take("dbname"));
    db.setUserName(take("user"));
    db.setPassword(take("password"));

    // Detect a dead peer within 30 seconds. Keepalives do that only for an idle connection. A dead
    // host that is listed first delays each new connection by the timeout for connecting.
    const std::pair<const char *, const char *> defaults[] = {
        {"application_name", "millrace"}, {"connect_timeout", "5"},
        {"tcp_user_timeout", "10000"},    {"keepalives_idle", "10"},
        {"keepalives_interval", "5"},     {"keepalives_count", "3"}};
    for (const auto &[key, value] : defaults)
        parts->try_emplace(key, value);
    QStringList options;
    for (const auto &[key, value] : *parts)
        options += QString::fromUtf8(
            key + "='" + QByteArray(value).replace('\\', "\\\\").replace('\'', "\\'") + "'");
    db.setConnectOptions(options.join(u';'));
    if (!db.open())
        return Error{
            ErrorCode::Io,
            u"%1 can't be opened: %2 %3"_s.arg(name, db.lastError().driverText(),
                                               db.lastError().databaseText().simplified())};

    connection->m_handle = postgresHandle(db);
    if (!connection->m_handle)
        return Error{ErrorCode::Io, u"%1: Qt's PostgreSQL driver gives no handle"_s.arg(name)};
    if (const Result<void> configured = connection->configure(access); !configured)
        return Error{configured.error().code,
                     u"%1 can't be opened: %2"_s.arg(name, configured.error().message)};
    return std::unique_ptr<SqlConnection>(std::move(connection));
}

// A malformed URI may contain a password anywhere, so none of it is shown.
QString PostgresConnection::nameOf(const QString &address)
{
    const Result<std::map<QByteArray, QByteArray>> parts = partsOf(address);
    return parts ? addressOf(*parts) : u"PostgreSQL"_s;
}

QString PostgresConnection::withVerifiedTls(const QString &address)
{
    const Result<std::map<QByteArray, QByteArray>> parts = partsOf(address);
    if (!parts)
        return address;
    const auto valueOf = [&parts](const char *key, const char *variable) {
        return parts->contains(key) ? parts->at(key) : qgetenv(variable);
    };
    // A service's file has the options of the URL, including its host.
    const bool statesEncryption = parts->contains("sslmode") || parts->contains("service")
        || valueOf("gssencmode", "PGGSSENCMODE") == "require";
    const QByteArrayList hosts = valueOf("host", "PGHOST").split(',')
        + valueOf("hostaddr", "PGHOSTADDR").split(',');
    if (statesEncryption || std::ranges::all_of(hosts, isLocalPostgresHost))
        return address;

    // A password before the host may have a question mark too.
    const qsizetype path = address.indexOf(u'/', address.indexOf(u"://") + 3);
    const qsizetype server = address.left(path).indexOf(u'@') + 1;
    QString separator = address.indexOf(u'?', server) < 0 ? u"?"_s : u"&"_s;
    if (address.endsWith(u'?') || address.endsWith(u'&'))
        separator.clear();
    return address + separator + u"sslmode=verify-full"_s;
}

PostgresConnection::PostgresConnection(QSqlDatabase database, const QString &name)
    : SqlConnection(std::move(database), name, SqlDialect::postgres())
{}

// Durable commits must be synchronous even if the server's default is not.
Result<void> PostgresConnection::configure(DatabaseAccess access)
{
    PQsetNoticeProcessor(m_handle, [](void *, const char *) {}, nullptr);
    QByteArray sql = "SET client_min_messages = warning; SET tcp_keepalives_idle = 10; SET "
                     "tcp_keepalives_interval = 5;"
                     "SET tcp_keepalives_count = 3; SET idle_in_transaction_session_timeout = 0; "
                     "SET statement_timeout = 0; SET tcp_user_timeout = 25000;"
                     "SELECT set_config('synchronous_commit', 'on', false) WHERE "
                     "current_setting('synchronous_commit') = 'off';";
    // A prepared statement keeps the plan that it got while its table was nearly empty. The penalty
    // for a scan that cannot be avoided would in turn make the server compile the query.
    sql += "SET enable_seqscan = off; SET jit = off;";
    if (access == DatabaseAccess::ReadOnly)
        sql += "SET default_transaction_read_only = on;";
    m_lockTimeout = LockTimeout::standard;
    return execute(sql + "SET lock_timeout = " + QByteArray::number(qint64(m_lockTimeout.count())));
}

Result<void> PostgresConnection::setLockTimeout(std::chrono::milliseconds timeout)
{
    if (timeout == m_lockTimeout)
        return {};
    RETURN_IF_ERROR(execute("SET lock_timeout = " + QByteArray::number(qint64(timeout.count()))));
    m_lockTimeout = timeout;
    return {};
}

bool PostgresConnection::isLost() const
{
    return m_isLost || PQstatus(m_handle) == CONNECTION_BAD;
}

QByteArray PostgresConnection::otherEncoding() const
{
    const QByteArrayView name(PQparameterStatus(m_handle, "server_encoding"));
    return name == "UTF8" ? QByteArray() : name.toByteArray();
}

Error PostgresConnection::failure(const PGresult *result)
{
    const char *state = result ? PQresultErrorField(result, PG_DIAG_SQLSTATE) : nullptr;
    const char *text = result ? PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY) : nullptr;
    m_isLost = m_isLost || endsConnection(state);
    return databaseError(state, firstLine(text ? text : PQerrorMessage(m_handle)));
}

Error PostgresConnection::failure(const QSqlError &error)
{
    const QByteArray state = error.nativeErrorCode().toLatin1();
    m_isLost = m_isLost || endsConnection(state);
    return databaseError(state, firstLine(error.databaseText().toUtf8().constData()));
}

Result<int> PostgresConnection::checked(PGresult *taken)
{
    const ResultPointer result(taken);
    const ExecStatusType status = PQresultStatus(taken);
    if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK)
        return failure(taken);
    return QByteArray(PQcmdTuples(taken)).toInt();
}

Result<std::unique_ptr<SqlStatement>> PostgresConnection::prepare(const QByteArray &sql)
{
    RETURN_IF_ERROR(flush());
    const QByteArray name = "millrace" + QByteArray::number(++m_lastStatement);
    int parameters = 0;
    const QByteArray text = withDollars(sql, parameters);
    const Result<int> prepared = checked(
        PQprepare(m_handle, name.constData(), text.constData(), 0, nullptr));
    if (!prepared)
        return prepared.error();
    return std::unique_ptr<SqlStatement>(
        std::make_unique<PostgresStatement>(*this, name, parameters));
}

Result<QSqlQuery> PostgresConnection::fetchAll(const QString &sql, const QVariantList &values)
{
    QSqlQuery query(m_database);
    bool ok = true;
    if (values.isEmpty()) {
        ok = query.exec(sql);
    } else {
        ok = query.prepare(sql);
        for (qsizetype i = 0; ok && i < values.size(); ++i)
            query.bindValue(int(i), values[i]);
        ok = ok && query.exec();
    }

    if (!ok)
        return failure(query.lastError());
    return query;
}

Result<void> PostgresConnection::scanRaw(const QByteArray &sql, int rowsPerFetch,
                                         const std::function<void(const RawRow &)> &visit)
{
    RETURN_IF_ERROR(execute("DECLARE raw_scan BINARY NO SCROLL CURSOR FOR " + sql));
    const QByteArray fetch = "FETCH " + QByteArray::number(rowsPerFetch) + " FROM raw_scan";
    PostgresRow row;
    do {
        row.result.reset(PQexec(m_handle, fetch.constData()));
        if (PQresultStatus(row.result.get()) != PGRES_TUPLES_OK)
            return failure(row.result.get());
        for (row.index = 0; row.index < PQntuples(row.result.get()); ++row.index)
            visit(row);
    } while (row.index == rowsPerFetch);
    return execute("CLOSE raw_scan");
}

Result<void> PostgresConnection::execute(const QByteArray &sql)
{
    const Result<int> changed = change(sql);
    return changed ? Result<void>() : Result<void>(changed.error());
}

Result<int> PostgresConnection::change(const QByteArray &sql)
{
    RETURN_IF_ERROR(flush());
    return checked(PQexec(m_handle, sql.constData()));
}

Result<int> PostgresConnection::runPrepared(const QByteArray &statement, const Values &values)
{
    RETURN_IF_ERROR(flush());
    return checked(PQexecPrepared(m_handle, statement.constData(), values.count(),
                                  values.data.data(), values.sizes.data(), values.formats.data(),
                                  0));
}

Result<void> PostgresConnection::enterPipeline()
{
    return PQenterPipelineMode(m_handle) == 1 ? Result<void>() : Result<void>(failure(nullptr));
}

Result<void> PostgresConnection::postText(const char *sql)
{
    RETURN_IF_ERROR(enterPipeline());
    if (PQsendQueryParams(m_handle, sql, 0, nullptr, nullptr, nullptr, nullptr, 0) != 1)
        return failure(nullptr);
    m_posted.emplace_back();
    return {};
}

Result<void> PostgresConnection::postPrepared(const QByteArray &statement, const Values &values,
                                              const MissingRowError &ifMissing)
{
    RETURN_IF_ERROR(enterPipeline());
    if (PQsendQueryPrepared(m_handle, statement.constData(), values.count(), values.data.data(),
                            values.sizes.data(), values.formats.data(), 0)
        != 1)
        return failure(nullptr);
    m_posted.push_back(ifMissing);
    return {};
}

Result<void> PostgresConnection::flush()
{
    if (PQpipelineStatus(m_handle) == PQ_PIPELINE_OFF)
        return {};

    Result<void> outcome = PQpipelineSync(m_handle) == 1 ? Result<void>()
                                                         : Result<void>(failure(nullptr));
    for (const MissingRowError &ifMissing : m_posted) {
        if (isLost())
            break;
        const ResultPointer result(PQgetResult(m_handle));
        const ExecStatusType status = PQresultStatus(result.get());
        const bool isDone = status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK;
        if (!isDone && outcome && status != PGRES_PIPELINE_ABORTED)
            outcome = failure(result.get());
        if (isDone && outcome && ifMissing && std::strcmp(PQcmdTuples(result.get()), "0") == 0)
            outcome = ifMissing();
        // Consume the null result that terminates each statement's results.
        const ResultPointer end(PQgetResult(m_handle));
    }

    m_posted.clear();
    const ResultPointer sync(PQgetResult(m_handle));
    if (PQexitPipelineMode(m_handle) != 1) {
        m_isLost = true; // Results can no longer be matched to statements.
        if (outcome)
            outcome = failure(nullptr);
    }
    return outcome;
}

bool PostgresConnection::inTransaction() const
{
    const PGTransactionStatusType status = PQtransactionStatus(m_handle);
    return status != PQTRANS_IDLE && status != PQTRANS_UNKNOWN;
}

Result<void> PostgresConnection::setDurability(Durability durability)
{
    m_durability = durability;
    return {};
}

Result<void> PostgresConnection::begin(TransactionKind kind)
{
    if (!m_discarded.empty()) {
        QByteArray sql;
        for (const QByteArray &statement : std::exchange(m_discarded, {}))
            sql += "DEALLOCATE " + statement + ";";
        RETURN_IF_ERROR(execute(sql));
    }
    if (kind == TransactionKind::Read)
        return execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
    const Result<void> begun = postText("BEGIN");
    if (!begun || m_durability == Durability::Durable)
        return begun;
    return postText("SET LOCAL synchronous_commit TO OFF");
}

// PostgreSQL reports success for COMMIT of a failed transaction, but rolls it back.
Result<void> PostgresConnection::commit()
{
    RETURN_IF_ERROR(flush());
    const ResultPointer result(PQexec(m_handle, "COMMIT"));
    if (PQresultStatus(result.get()) != PGRES_COMMAND_OK)
        return failure(result.get());
    if (std::strcmp(PQcmdStatus(result.get()), "COMMIT") != 0)
        return Error{ErrorCode::Io, u"database: the transaction was rolled back"_s};
    return {};
}

Result<void> PostgresConnection::rollBack()
{
    (void)flush(); // Errors do not matter in a transaction that is rolled back.
    return isLost() ? Result<void>() : execute("ROLLBACK");
}

// A session lock is released however the connection ends. The timeout gives the server time to
// notice that the previous engine has exited.
Result<void> PostgresConnection::lock(EngineLock kind)
{
    const QByteArray key = QByteArray::number(EnginePresence::engineLockKey);
    const QByteArray function = kind == EngineLock::Exclusive ? "pg_advisory_lock"
                                                              : "pg_advisory_lock_shared";
    const Result<void> locked = execute("SET LOCAL lock_timeout = '3s'; SELECT " + function + "("
                                        + key + ")");
    if (!locked && locked.error().code == ErrorCode::Busy)
        return Error{ErrorCode::Busy, u"%1: another engine runs on this database"_s.arg(name())};
    if (!locked || kind == EngineLock::Exclusive)
        return locked;
    return execute("SELECT pg_advisory_unlock(" + key + ")"); // Only warns if the lock is not held.
}

} // namespace millrace
