// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script_database/sql_script_databases.h"

#include "engine/base/literals.h"
#include "engine/db/jdbc_url.h"
#include "engine/db/sqlite_sandbox.h"
#include "engine/db/statement_canceler.h"
#include "engine/script_database/cancelable_database.h"

#include <QDateTime>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlField>
#include <QSqlQuery>
#include <QSqlRecord>
#include <QVariant>

#include <algorithm>
#include <atomic>
#include <limits>

namespace millrace {

namespace {

Error sqlError(const QSqlError &error)
{
    return {ErrorCode::Io,
            error.text().trimmed().isEmpty() ? u"The database failed"_s : error.text().trimmed()};
}

Error fileRefused(const QString &path)
{
    return {ErrorCode::Invalid, u"Scripts with restricted permissions may not use %1"_s.arg(path)};
}

// Keeps a sandboxed script from borrowing the engine's credentials.
Result<void> restrictCredentials(JdbcUrl &url, const ScriptAccess &access)
{
    if (!access.isSandboxed() || url.driver != JdbcUrl::Driver::PostgreSql)
        return {};
    // Without a password, libpq would offer PGPASSWORD to any server that the script names.
    if (url.password.isEmpty())
        url.password = u"none"_s;
    const auto key = url.properties.find(u"sslkey"_s);
    if (key != url.properties.end()
        && (key->second.contains(u':') || !access.fileFilter()(key->second.toUtf8())))
        return fileRefused(key->second); // A colon makes libpq load an OpenSSL engine.
    return {};
}

QVariant toVariant(const Value &value)
{
    if (value.isNull())
        return {};
    if (const auto *v = value.get<DateValue>())
        return QDateTime::fromMSecsSinceEpoch(v->time);
    if (const auto *v = value.get<bool>())
        return *v;
    if (const auto *v = value.get<qint32>())
        return *v;
    if (const auto *v = value.get<qint64>())
        return *v;
    if (const auto *v = value.get<double>())
        return *v;
    if (const auto *v = value.get<QByteArray>())
        return *v;
    return value.toText();
}

QString timeText(const QDateTime &time)
{
    return time.toString(time.time().msec() ? u"yyyy-MM-dd HH:mm:ss.zzz"_s
                                            : u"yyyy-MM-dd HH:mm:ss"_s);
}

Value fromVariant(const QVariant &value)
{
    if (value.isNull())
        return {};
    switch (value.typeId()) {
    case QMetaType::Bool: return value.toBool();
    case QMetaType::Double:
    case QMetaType::Float: return value.toDouble();
    case QMetaType::QByteArray: return value.toByteArray();
    case QMetaType::QDateTime: return timeText(value.toDateTime());
    case QMetaType::QDate: return value.toDate().toString(Qt::ISODate);
    case QMetaType::Int:
    case QMetaType::UInt:
    case QMetaType::LongLong:
    case QMetaType::ULongLong: {
        const qint64 number = value.toLongLong();
        const bool fits = number >= std::numeric_limits<qint32>::min()
            && number <= std::numeric_limits<qint32>::max();
        return fits ? Value(qint32(number)) : Value(number);
    }
    default: return value.toString();
    }
}

class SqlScriptDatabase final : public ScriptDatabase
{
public:
    SqlScriptDatabase(const JdbcUrl &url, const ScriptAccess &access, size_t maxResultBytes)
        : m_isPostgres(url.driver == JdbcUrl::Driver::PostgreSql), m_sandbox(access.fileFilter()),
          m_maxResultBytes(maxResultBytes)
    {
        static std::atomic<quint64> count = 0;
        m_name = u"script-%1"_s.arg(++count);
        m_database = QSqlDatabase::addDatabase(m_isPostgres ? u"QPSQL"_s : u"QSQLITE"_s, m_name);
        m_database.setDatabaseName(url.database);
        m_database.setHostName(url.host);
        if (url.port > 0)
            m_database.setPort(url.port);
        m_database.setUserName(url.user);
        m_database.setPassword(url.password);
        m_database.setConnectOptions(url.connectOptions());
        m_database.setNumericalPrecisionPolicy(QSql::HighPrecision); // a numeric keeps its digits
    }
    ~SqlScriptDatabase() override { close(); }

    void cancelOn(std::stop_token stop) { m_canceler.emplace(m_database, std::move(stop)); }

    Result<void> open()
    {
        if (!m_isPostgres && !m_sandbox.allows(m_database.databaseName().toUtf8()))
            return fileRefused(m_database.databaseName());
        if (!m_database.open())
            return sqlError(m_database.lastError());
        m_sandbox.confine(m_database);
        return {};
    }

    Result<Rows> query(const QString &statement, const ValueList &parameters) override
    {
        QSqlQuery query(m_database);
        if (const auto done = run(query, statement, parameters); !done)
            return done.error();
        return rowsOf(query);
    }

    Result<int> update(const QString &statement, const ValueList &parameters) override
    {
        QSqlQuery query(m_database);
        if (const auto done = run(query, statement, parameters); !done)
            return done.error();
        return query.isSelect() ? -1 : query.numRowsAffected();
    }

    Result<Rows> insertedKeys(const QString &statement, const ValueList &parameters) override
    {
        if (m_isPostgres && !statement.contains(QLatin1String("returning"), Qt::CaseInsensitive))
            return query(statement + u" RETURNING *"_s, parameters);
        QSqlQuery query(m_database);
        if (const auto done = run(query, statement, parameters); !done)
            return done.error();
        if (query.isSelect())
            return rowsOf(query);
        return Rows{{u"last_insert_rowid()"_s}, {{fromVariant(query.lastInsertId())}}};
    }

    Result<void> setCommit(Commit commit) override
    {
        if ((commit == Commit::Manual) == m_isInTransaction)
            return {};
        return ended(m_isInTransaction ? m_database.commit() : m_database.transaction(),
                     commit == Commit::Manual);
    }
    Result<void> commit() override
    {
        return m_isInTransaction ? next(m_database.commit()) : Result<void>();
    }
    Result<void> rollback() override
    {
        return m_isInTransaction ? next(m_database.rollback()) : Result<void>();
    }

    void close() override
    {
        if (m_name.isEmpty())
            return;
        if (m_isInTransaction)
            m_database.rollback();
        m_database.close();
        m_database = QSqlDatabase(); // removeDatabase() requires that no copy remains.
        QSqlDatabase::removeDatabase(m_name);
        m_name.clear();
    }

private:
    Result<void> run(QSqlQuery &query, const QString &statement, const ValueList &parameters)
    {
        if (m_name.isEmpty())
            return Error{ErrorCode::Io, u"The connection is closed"_s};
        // The drivers would cut the text off there, along with any WHERE clause after it.
        const auto hasNul = [](const Value &value) {
            return !value.get<QByteArray>() && value.toText().contains(QChar());
        };
        if (statement.contains(QChar())
            || (m_isPostgres && std::ranges::any_of(parameters, hasNul)))
            return Error{ErrorCode::Invalid, u"The statement contains a NUL character"_s};
        query.setForwardOnly(true);
        bool ran;
        if (parameters.empty()) {
            ran = query.exec(statement);
        } else {
            if (!query.prepare(statement))
                return sqlError(query.lastError());
            for (const Value &parameter : parameters)
                query.addBindValue(toVariant(parameter));
            ran = query.exec();
        }
        return ran ? Result<void>() : Result<void>(sqlError(query.lastError()));
    }

    Result<Rows> rowsOf(QSqlQuery &query) const
    {
        Rows rows;
        const QSqlRecord record = query.record();
        for (int i = 0; i < record.count(); ++i)
            rows.columns.push_back(record.fieldName(i));
        size_t bytes = 0;
        while (query.next()) {
            ValueList values;
            for (int i = 0; i < record.count(); ++i) {
                values.push_back(fromVariant(query.value(i)));
                bytes += sizeof(Value);
                if (const auto *text = values.back().get<QString>())
                    bytes += size_t(text->size());
                else if (const auto *blob = values.back().get<QByteArray>())
                    bytes += size_t(blob->size());
            }
            if (m_maxResultBytes > 0 && bytes > m_maxResultBytes)
                return Error{ErrorCode::Invalid, u"The result exceeds the script's memory limit"_s};
            rows.values.push_back(std::move(values));
        }
        if (query.lastError().isValid()) // next() also returns false when a row fails.
            return sqlError(query.lastError());
        return rows;
    }

    Result<void> ended(bool worked, bool isInTransaction)
    {
        if (!worked)
            return sqlError(m_database.lastError());
        m_isInTransaction = isInTransaction;
        return {};
    }
    // Manual commit mode always has an open transaction, so start the next one.
    Result<void> next(bool worked) { return ended(worked && m_database.transaction(), true); }

    const bool m_isPostgres;
    SqliteSandbox m_sandbox;
    const size_t m_maxResultBytes;
    QString m_name; // The Qt connection name, or empty when closed.
    QSqlDatabase m_database;
    std::optional<StatementCanceler> m_canceler;
    bool m_isInTransaction = false;
};

} // namespace

Result<std::unique_ptr<ScriptDatabase>> SqlScriptDatabases::connect(
    const Address &address, std::function<bool()> isCanceled)
{
    Result<JdbcUrl> url = JdbcUrl::parse(address.url, address.driver);
    if (!url)
        return url.error();
    for (const auto &[name, value] : address.properties) {
        if (const Result<void> applied = url->apply(name, value); !applied)
            return applied.error();
    }
    if (!address.user.isEmpty())
        url->user = address.user;
    if (!address.password.isEmpty())
        url->password = address.password;
    for (const QString &text : {url->database, url->host, url->user, url->password}) {
        if (text.contains(QChar()))
            return Error{ErrorCode::Invalid, u"The connection settings contain a NUL character"_s};
    }
    if (url->driver == JdbcUrl::Driver::PostgreSql
        && !QSqlDatabase::isDriverAvailable(u"QPSQL"_s)) {
        return Error{ErrorCode::NotFound,
                     u"PostgreSQL needs Qt's driver for it, which is not installed "
                     "(Debian: libqt6sql6-psql)"_s};
    }
    if (const Result<void> restricted = restrictCredentials(*url, address.access); !restricted)
        return restricted.error();
    const auto openReal =
        [target = *url,
         address](std::stop_token abandoned) -> Result<std::unique_ptr<ScriptDatabase>> {
        auto real = std::make_unique<SqlScriptDatabase>(target, address.access,
                                                        address.maxResultBytes);
        if (const auto opened = real->open(); !opened)
            return opened.error();
        real->cancelOn(std::move(abandoned));
        return std::unique_ptr<ScriptDatabase>(std::move(real));
    };
    auto database = std::make_unique<CancelableDatabase>(std::move(isCanceled));
    if (const auto opened = database->open(openReal); !opened)
        return opened.error();
    return std::unique_ptr<ScriptDatabase>(std::move(database));
}

} // namespace millrace
