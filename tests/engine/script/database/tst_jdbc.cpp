// SPDX-License-Identifier: GPL-3.0-or-later
// Tests JDBC drivers with H2, from the package libh2-java.
#include "engine/base/literals.h"
#include "engine/db/external/jdbc_driver.h"
#include "engine/model/values/sql_date_value.h"
#include "engine/script/database/sql_script_databases.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QUuid>

#include <future>

namespace tst_jdbc {

using namespace millrace;
using Address = ScriptDatabases::Address;

const ClassPath h2{{u"/usr/share/java/h2.jar"_s}};

Result<std::unique_ptr<ScriptDatabase>> open(const Address &address)
{
    return SqlScriptDatabases().connect(address, [] { return false; });
}

QString failureOf(const Address &address)
{
    const auto database = open(address);
    return database ? QString() : database.error().message;
}

QString textOf(const Result<ScriptDatabase::Rows> &rows)
{
    if (!rows)
        return rows.error().message;
    QStringList texts;
    for (const ValueList &row : rows->values) {
        for (const Value &value : row)
            texts << (value.isNull() ? u"NULL"_s : value.toText());
    }
    return texts.join(u'|');
}

template<typename T>
std::optional<T> valueAs(const Value &value)
{
    return value.get<T>() ? std::optional(*value.get<T>()) : std::nullopt;
}

class tst_Jdbc : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_address = {.driver = u"org.h2.Driver"_s,
                     .url = u"jdbc:h2:mem:"_s + QUuid::createUuid().toString(QUuid::Id128),
                     .user = u"ann"_s,
                     .password = u"Tr0ub4dor"_s,
                     .properties = {},
                     .jvm = h2};
        auto database = open(m_address);
        QVERIFY2(database, database ? "" : qPrintable(database.error().message));
        m_database = std::move(*database);
        QVERIFY(m_database->update(u"CREATE TABLE t (id IDENTITY, a VARCHAR)"_s, {}));
    }
    void cleanup() { m_database.reset(); }

    void valuesKeepAllDigits()
    {
        QCOMPARE(
            textOf(m_database->query(
                u"SELECT 12345678901234567890.1230, 0.00000001, 9007199254740993, "
                "CAST(0.1 AS REAL), TIMESTAMP '2026-03-29 02:30:00.123456789', "
                "TIMESTAMP '2026-01-02 03:04:05', TIME '03:04:05.678901', DATE '2026-01-02', "
                "TIMESTAMP WITH TIME ZONE '2026-01-02 03:04:05.5+01', CAST(NULL AS TIMESTAMP), "
                "CAST('long' AS CLOB), ARRAY[1, 2], ''"_s,
                {})),
            u"12345678901234567890.1230|1E-8|9007199254740993|0.1|"
            "2026-03-29 02:30:00.123456789|2026-01-02 03:04:05.0|03:04:05.678901|2026-01-02|"
            "2026-01-02T03:04:05.500+01:00|NULL|long|[1, 2]|"_s);
    }

    void parametersKeepTheirTypes()
    {
        const QString text = u"a\0\U0001F600"_s;
        const QByteArray bytes("\0\xff", 2);
        const auto rows = m_database->query(
            u"SELECT ? AS \"Label\", CAST(? AS BLOB), ?, ?, ?, ?, ?, CAST(? AS BLOB), ?"_s,
            {text, bytes, true, qint32(5), qint64(1) << 40, 1.5, Value(), QByteArray(),
             Value(DateValue{QDateTime({2026, 1, 2}, {3, 4, 5, 6}).toMSecsSinceEpoch()})});
        QVERIFY2(rows, qPrintable(textOf(rows)));
        QCOMPARE(rows->columns.front(), u"Label"_s);
        const ValueList &row = rows->values.front();
        QCOMPARE(valueAs<QString>(row[0]), text);
        QCOMPARE(valueAs<QByteArray>(row[1]), bytes);
        QCOMPARE(valueAs<bool>(row[2]), true);
        QCOMPARE(valueAs<qint32>(row[3]), 5);
        QCOMPARE(valueAs<qint64>(row[4]), qint64(1) << 40);
        QCOMPARE(valueAs<double>(row[5]), 1.5);
        QVERIFY(row[6].isNull());
        QCOMPARE(valueAs<QByteArray>(row[7]), QByteArray());
        QVERIFY(SqlDateValue::in(row[8]));
        QCOMPARE(row[8].toText(), u"2026-01-02 03:04:05.006"_s);
    }

    void decimalsAndTimesCanBeBoundAgain()
    {
        const QString values = u"(0.00000001, DATE '2026-01-02', TIME '03:04:05.678901', "
                               "TIMESTAMP '2026-03-29 02:30:00.123456789')"_s;
        const auto rows = m_database->query(u"VALUES "_s + values, {});
        QVERIFY2(rows, qPrintable(textOf(rows)));
        QCOMPARE(textOf(m_database->query(u"SELECT (?, ?, ?, ?) = "_s + values, rows->values[0])),
                 u"true"_s);
    }

    void countsKeysAndColumns()
    {
        QCOMPARE(*m_database->update(u"INSERT INTO t (a) VALUES (?), (?)"_s, {u"x"_s, u"y"_s}), 2);
        QCOMPARE(*m_database->update(u"SELECT 1"_s, {}), -1);
        QCOMPARE(textOf(m_database->insertedKeys(u"INSERT INTO t (a) VALUES (?)"_s, {u"z"_s})),
                 u"3"_s);
        QCOMPARE(textOf(m_database->insertedKeys(u"INSERT INTO t (a) VALUES ('z')"_s, {})), u"4"_s);
        QCOMPARE(textOf(m_database->listColumns()), u"PUBLIC|T|ID|PUBLIC|T|A"_s);
    }

    void transactions()
    {
        const auto other = open(m_address);
        ScriptDatabase &writer = **other;
        QVERIFY(writer.setCommit(ScriptDatabase::Commit::Manual));
        QVERIFY(writer.update(u"INSERT INTO t (a) VALUES ('undone')"_s, {}) && writer.rollback());
        QVERIFY(writer.update(u"INSERT INTO t (a) VALUES ('kept')"_s, {}) && writer.commit());
        QVERIFY(writer.update(u"INSERT INTO t (a) VALUES ('open')"_s, {}));
        writer.close();
        QCOMPARE(textOf(m_database->query(u"SELECT a FROM t"_s, {})), u"kept"_s);
    }

    void aConnectorsStatementMustCommit()
    {
        m_address.requiresCommit = true;
        m_address.url += u";AUTOCOMMIT=OFF"_s;
        const auto writer = open(m_address);
        QVERIFY((*writer)->update(u"INSERT INTO t (a) VALUES ('kept')"_s, {}));
        QCOMPARE(textOf(m_database->query(u"SELECT a FROM t"_s, {})), u"kept"_s);
        QVERIFY(
            textOf((*writer)->query(u"BEGIN; DELETE FROM t"_s, {})).contains(u"does not commit"_s));
    }

    void rowsAreDeliveredAsTheyArrive()
    {
        QVERIFY(m_database->update(u"SET LAZY_QUERY_EXECUTION TRUE"_s, {}));
        const auto count = std::make_shared<int>(0);
        const auto rows = m_database->scan(
            u"SELECT x FROM SYSTEM_RANGE(1, 1000000000000)"_s, {}, [count](const ValueList &) {
                return ++*count < 1000 ? Result<void>() : Error{ErrorCode::Exhausted, u"enough"_s};
            });
        QCOMPARE(textOf(rows), u"enough"_s);
        QCOMPARE(textOf(m_database->query(u"SELECT 1 / (500 - x) FROM SYSTEM_RANGE(1, 999)"_s, {}))
                     .left(16),
                 u"Division by zero"_s);
    }

    void onlyARejectedStatementIsInvalid()
    {
        QCOMPARE(m_database->update(u"NONSENSE"_s, {}).error().code, ErrorCode::Invalid);
        QCOMPARE(m_database->update(u"SELECT '?'"_s, {u"a"_s}).error().code, ErrorCode::Invalid);
        QCOMPARE(textOf(m_database->query(u"SELECT ?"_s, {u"b"_s})), u"b"_s);
        (void)(*open(m_address))->update(u"SHUTDOWN"_s, {});
        QCOMPARE(m_database->update(u"SELECT 1"_s, {}).error().code, ErrorCode::Io);
    }

    void aStopEndsTheStatement()
    {
        std::stop_source stop;
        auto outcome = std::async(std::launch::async, [&] {
            const auto database = openJdbcDatabase(
                {h2,
                 {},
                 m_address.url,
                 {{u"user"_s, m_address.user}, {u"password"_s, m_address.password}},
                 {}},
                stop.get_token());
            return (*database)->execute(u"SELECT SUM(x + 1) FROM SYSTEM_RANGE(1, 1000000000000)"_s,
                                        {}, {});
        });
        const QString running = u"SELECT COUNT(*) FROM INFORMATION_SCHEMA.SESSIONS WHERE "
                                "EXECUTING_STATEMENT LIKE 'SELECT SUM%'"_s;
        const bool hasStarted = QTest::qWaitFor(
            [&] { return textOf(m_database->query(running, {})) == u"1"_s; }, test::pollTimeoutMs);
        stop.request_stop();
        QCOMPARE(outcome.get().error().code, ErrorCode::Io);
        QVERIFY(hasStarted);
        QCOMPARE(textOf(m_database->query(running, {})), u"0"_s);
    }

    void errorsHaveNoPasswords()
    {
        const QString statement = textOf(m_database->query(u"SELECT Tr0ub4dor"_s, {}));
        QVERIFY2(statement.startsWith(u"Column \"********\" not found"_s), qPrintable(statement));
        // H2 quotes a malformed URL.
        m_address.user = m_address.password = QString();
        for (const char *url :
             {"jdbc:h2:tcp://ann:hunter22@h", "jdbc:h2:mem:a:password=hunter22;x"}) {
            m_address.url = QLatin1String(url);
            const QString text = failureOf(m_address);
            QVERIFY2(text.contains(u"********"_s) && !text.contains(u"hunter22"_s),
                     qPrintable(text));
        }
    }

    void propertiesReachTheDriver()
    {
        m_address.url += u";SSL_TYPO=1"_s;
        QVERIFY(failureOf(m_address).contains(u"SSL_TYPO"_s));
        m_address.url = u"jdbc:h2:mem:"_s;
        m_address.properties = {{u"MODE"_s, u"Oracle"_s}};
        QCOMPARE(textOf((*open(m_address))->query(u"SELECT ''"_s, {})), u"NULL"_s);
    }

    void refusesWhatItCannotEnforce()
    {
        Address address = m_address;
        address.files = {{u"sslrootcert"_s, "x"}};
        QVERIFY(failureOf(address).contains(u"Certificates"_s));
        m_address.access.deny(AccessKind::Processes);
        QVERIFY(failureOf(m_address).contains(u"restricted permissions"_s));
    }

    void selectsTheDriver_data()
    {
        QTest::addColumn<QString>("driver");
        QTest::addColumn<QString>("url");
        QTest::addColumn<bool>("hasJvm");
        QTest::addColumn<QString>("error");
        const auto row = [](const char *name, const char *driver, const char *url, bool hasJvm,
                            const char *error) {
            QTest::newRow(name) << QString::fromUtf8(driver) << QString::fromUtf8(url) << hasJvm
                                << QString::fromUtf8(error);
        };
        row("by URL", "", "jdbc:h2:mem:", true, "");
        row("none selected", "Please Select One", "jdbc:h2:mem:", true, "");
        row("no JVM", "org.h2.Driver", "jdbc:h2:mem:", false,
            "To use a JDBC driver, a JRE must be installed");
        row("no class", "a.Driver", "jdbc:a:b", true, "driver a.Driver was not found");
        row("no driver", "", "jdbc:a:b", true, "driver for jdbc:a was not found");
        row("not a driver", "java.lang.String", "jdbc:a:b", true, "is not a JDBC driver");
        row("built in", "org.sqlite.JDBC", "jdbc:sqlite:a?cipher=x", true, "is not supported");
        row("other vendor", "org.h2.Driver", "jdbc:sqlite:", true, "does not accept");
        row("other vendor missing", "a.Driver", "jdbc:sqlite:", true, "");
        row("no ODBC driver", "oracle.jdbc.OracleDriver", "jdbc:oracle:thin:@h:1:a", true,
            "OracleDriver was not found");
        row("neither", "", "jdbc:oracle:thin:@h:1:a", false, "odbcinst.ini. To use a JDBC driver");
        row("not for ODBC", "com.microsoft.sqlserver.jdbc.SQLServerDriver",
            "jdbc:sqlserver://h;trustStore=a", true, "SQLServerDriver was not found");
        row("Microsoft's TLS for jTDS", "", "jdbc:jtds:sqlserver://h/a;domain=b;Encrypt=true", true,
            "would ignore the property \"Encrypt\"");
        row("jTDS's TLS for Microsoft", "", "jdbc:sqlserver://h;trustStore=a;ssl=require", true,
            "would ignore the property \"ssl\"");
    }
    void selectsTheDriver()
    {
        QFETCH(QString, driver);
        QFETCH(QString, url);
        QFETCH(bool, hasJvm);
        QFETCH(QString, error);
        const QString text = failureOf({.driver = driver,
                                        .url = url,
                                        .user = {},
                                        .password = {},
                                        .properties = {},
                                        .jvm = hasJvm ? std::optional(h2) : std::nullopt});
        QVERIFY2(error.isEmpty() ? text.isEmpty() : text.contains(error), qPrintable(text));
    }

    void scriptsUseTheirClassPath()
    {
        SqlScriptDatabases databases;
        ScriptFixture f;
        f.pool = ScriptPool::create(u"Test channel"_s, {}, {}, h2);
        f.context.services.databases = &databases;
        QCOMPARE(
            f.returned(
                "var db = DatabaseConnectionFactory.createDatabaseConnection("
                "'org.h2.Driver', 'jdbc:h2:mem:', 'sa', '');"
                "var r = db.executeCachedQuery('SELECT 1.50 * ? AS n, H2VERSION()', ['2']);"
                "db.close(); r.next(); return r.getDouble('n') + ',' + r.getString(2).isEmpty();"),
            u"3,false"_s);
    }

    void scriptsGetTheDriversObjects_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *script, const char *expected) {
            QTest::newRow(name) << QByteArray(script) << QString::fromUtf8(expected);
        };
        row("tables",
            "var t = db.getConnection().getMetaData().getTables(null, null, 'T', null); t.next();"
            "return t.getString('TABLE_NAME');",
            "T");
        row("rows",
            "var k = db.executeUpdateAndGetGeneratedKeys('INSERT INTO t (a) VALUES (?)', "
            "[<a>x</a>]);"
            "var r = db.executeCachedQuery('SELECT a AS b, ARRAY[7], 1.50 FROM t WHERE ? IS NULL', "
            "[null]);"
            "k.next(); r.next(); return [k.getInt(1), r.getString('B'), r.findColumn('b'), "
            "r.getObject(3) + 1,"
            "r.getMetaData().getColumnType(1), r.getMetaData().getColumnTypeName(1),"
            "r.getArray(2).getArray()[0]].join();",
            "1,x,1,2.5,12,CHARACTER VARYING,7");
        row("call",
            "var c = db.getConnection().prepareCall('{? = call abs(?)}'); c.setInt(2, -4);"
            "c.registerOutParameter(1, java.sql.Types.INTEGER); c.execute(); return c.getInt(1);",
            "4");
        row("error code",
            "try { db.executeUpdate('DELETE FROM u'); } catch (e) { return "
            "e.javaException.getErrorCode(); }",
            "42102");
        row("transaction",
            "db.setAutoCommit(false); var n = db.executeUpdate(\"INSERT INTO t (a) VALUES ('x')\");"
            "db.rollback(); return n + ',' + db.executeCachedQuery('SELECT * FROM t').size();",
            "1,0");
        row("secrets",
            "try { DatabaseConnectionFactory.createDatabaseConnection('', "
            "'jdbc:h2:tcp://ann:hunter22@h'); }"
            "catch (e) { return /hunter22/.test(e) + ',' + /\\*{8}/.test(e); }",
            "false,true");
    }
    void scriptsGetTheDriversObjects()
    {
        QFETCH(QByteArray, script);
        SqlScriptDatabases databases;
        ScriptFixture f;
        f.pool = ScriptPool::create(u"Test channel"_s, {}, {}, h2);
        f.context.services.databases = &databases;
        QTEST(f.returned(connecting() + "try { " + script + " } finally { db.close(); }"),
              "expected");
    }

    void javaValuesBecomeJson_data()
    {
        QTest::addColumn<bool>("hasJvm");
        QTest::newRow("built in") << false;
        QTest::newRow("JVM") << true;
    }
    // The results are those of Rhino 1.7.14, but it rounds a Long and refuses a BigInteger.
    void javaValuesBecomeJson()
    {
        QFETCH(bool, hasJvm);
        SqlScriptDatabases databases;
        ScriptFixture f;
        if (hasJvm)
            f.pool = ScriptPool::create(u"Test channel"_s, {}, {}, h2);
        f.context.services.databases = &databases;
        QCOMPARE(f.returned("var db = DatabaseConnectionFactory.createDatabaseConnection('', '"
                            + QByteArray(hasJvm ? "jdbc:h2:mem:" : "jdbc:sqlite::memory:")
                            + "'), r = db.getConnection().createStatement().executeQuery("
                              "\"SELECT '1.50', '2026-01-02 03:04:05.5', '2026-01-02', "
                              "'03:04:05'\"); r.next(); return JSON.stringify([r.getBigDecimal(1), "
                              "r.getTimestamp(2), r.getDate(3), r.getTime(4)]);"),
                 uR"([1.5,"2026-01-02 03:04:05.5","2026-01-02","03:04:05"])"_s);
        QCOMPARE(f.returned("var I = java.math.BigInteger; return JSON.stringify([new I('5'),"
                            "new I('9007199254740993'), new java.lang.StringBuilder('x'),"
                            "new java.util.concurrent.atomic.AtomicLong(3), new java.io.File('/a'),"
                            "new java.lang.Character('c'), java.time.Duration.ofSeconds(3)]);"),
                 uR"([5,"9007199254740993","x",3,"/a","c","PT3S"])"_s);
        QCOMPARE(f.returned("var l = new java.util.ArrayList(); l.add(new java.lang.Short(3));"
                            "l.add(new java.math.BigDecimal('2.50')); return JSON.stringify(l);"),
                 u"[3,2.5]"_s);
        if (hasJvm) {
            QCOMPARE(f.returned("return JSON.stringify(new java.lang.Long('9007199254740993'));"),
                     uR"("9007199254740993")"_s);
        }
        QCOMPARE(f.returned("var d = new java.util.Date(0);"
                            "return JSON.stringify({d: d}).replace(String(d), 'its text');"),
                 uR"({"d":"its text"})"_s);
    }

    void aConnectionEndsWhenNoScriptHasIt()
    {
        SqlScriptDatabases databases;
        ScriptFixture f;
        f.pool = ScriptPool::create(u"Test channel"_s, {}, {}, h2);
        f.context.services.databases = &databases;
        QCOMPARE(f.returned(connecting() + "$g('db', db); return 1;"), u"1"_s);
        QCOMPARE(f.returned(connecting() + "$g('real', db.getConnection()); return 1;"), u"1"_s);
        const QString failed = f.returned(
            connecting()
            + "db.setAutoCommit(false); db.executeUpdate(\"INSERT INTO t (a) VALUES ('x')\");"
              "throw new Error('boom');");
        QVERIFY2(failed.contains(u"boom"_s), qPrintable(failed));
        const QString counts = u"SELECT COUNT(*), (SELECT COUNT(*) FROM t) FROM "
                               "INFORMATION_SCHEMA.SESSIONS"_s;
        QTRY_COMPARE_WITH_TIMEOUT(textOf(m_database->query(counts, {})), u"3|0"_s,
                                  test::pollTimeoutMs);
        QCOMPARE(f.returned("return $g('db').executeCachedQuery('SELECT 1').size() + ',' + "
                            "$g('real').isValid(0);"),
                 u"1,true"_s);
    }

    void aHaltEndsTheStatementOfAScript()
    {
        SqlScriptDatabases databases;
        ScriptFixture f;
        f.pool = ScriptPool::create(u"Test channel"_s, {}, {}, h2);
        f.context.services.databases = &databases;
        auto outcome = std::async(std::launch::async, [&] {
            return f.returned(
                connecting()
                + "db.executeCachedQuery('SELECT SUM(x + 1) FROM SYSTEM_RANGE(1, 1e12)');");
        });
        const auto reaches = [this](const QString &count) {
            const QString running = u"SELECT COUNT(*) FROM INFORMATION_SCHEMA.SESSIONS WHERE "
                                    "EXECUTING_STATEMENT LIKE 'SELECT SUM%'"_s;
            return QTest::qWaitFor([&] { return textOf(m_database->query(running, {})) == count; },
                                   test::pollTimeoutMs);
        };
        const bool hasStarted = reaches(u"1"_s);
        f.pool->requestStop();
        outcome.wait();
        QVERIFY(hasStarted);
        QVERIFY(reaches(u"0"_s));
    }

private:
    QByteArray connecting() const
    {
        return u"var db = DatabaseConnectionFactory.createDatabaseConnection('%1', '%2', '%3', '%4');"_s
            .arg(m_address.driver, m_address.url, m_address.user, m_address.password)
            .toUtf8();
    }

    Address m_address;
    std::unique_ptr<ScriptDatabase> m_database;
};

MILLRACE_TEST(tst_Jdbc)

} // namespace tst_jdbc

#include "tst_jdbc.moc"
