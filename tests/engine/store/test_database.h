// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "tests/engine/store/store_samples.h"
#include "tests/support/postgres_server.h"

#include <QTemporaryDir>
#include <QtTest>

#include <optional>

namespace millrace {

/// Runs each test on SQLite and, if installed, PostgreSQL. Call addRows() in initTestCase_data()
/// and NEW_DATABASE in init(), then open current(). Not thread-safe.
class TestDatabases
{
public:
    enum class Kind { Sqlite, Postgres };

    static void addRows()
    {
        QTest::addColumn<TestDatabases::Kind>("database");
        QTest::newRow("SQLite") << Kind::Sqlite;
        QTest::newRow("PostgreSQL") << Kind::Postgres;
    }

    /// Creates an empty database. Fails with NotFound if PostgreSQL is not installed, or with Io.
    Result<void> make(Kind kind)
    {
        m_kind = kind;
        m_folder = std::make_unique<QTemporaryDir>();
        if (kind == Kind::Sqlite) {
            m_current = m_folder->filePath(u"millrace.db"_s);
            return {};
        }
        if (!m_server)
            m_server.emplace(PostgresServer::start());
        if (!*m_server)
            return m_server->error();
        const Result<QString> made = (**m_server)->makeDatabase();
        if (!made)
            return made.error();
        m_current = *made;
        return {};
    }

    /// Returns the file path or URL of the database.
    const QString &current() const { return m_current; }
    /// Returns the options that open the database with a key in folder().
    SqlStoreOptions options(DatabaseAccess access = DatabaseAccess::ReadWrite) const
    {
        return {m_current, access, {m_folder->path()}};
    }
    /// Returns the value for EngineOptions::database.
    QString address() const { return isPostgres() ? m_current : QString(); }
    bool isPostgres() const { return m_kind == Kind::Postgres; }
    PostgresServer &server() { return ***m_server; }
    const QTemporaryDir &folder() const { return *m_folder; }

    /// Runs `sql` on a separate connection and returns the first value, or -1 on failure.
    qint64 number(const QString &sql) const
    {
        auto connection = SqlConnection::open(m_current, DatabaseAccess::ReadOnly);
        if (!connection)
            return -1;
        auto query = (*connection)->query(sql);
        return query && query->next() ? query->value(0).toLongLong() : -1;
    }

private:
    Kind m_kind = Kind::Sqlite;
    QString m_current;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::optional<Result<std::unique_ptr<PostgresServer>>> m_server;
};

} // namespace millrace

Q_DECLARE_METATYPE(millrace::TestDatabases::Kind)

/// Creates an empty database in init(), or skips the test if that kind is unavailable.
#define NEW_DATABASE(databases)                                                                    \
    do {                                                                                           \
        QFETCH_GLOBAL(millrace::TestDatabases::Kind, database);                                    \
        const Result<void> made = (databases).make(database);                                      \
        if (!made && made.error().code == ErrorCode::NotFound)                                     \
            QSKIP(qPrintable(made.error().message));                                               \
        QVERIFY_OK(made);                                                                          \
    } while (false)
