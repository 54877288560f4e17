// SPDX-License-Identifier: GPL-3.0-or-later
// Tests DatabaseConnectionFactory with SQLite.
#include "engine/base/literals.h"
#include "engine/db/external/drivers.h"
#include "engine/db/external/sql_text.h"
#include "engine/db/jdbc_url.h"
#include "engine/script/database/sql_script_databases.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>

#include <ctime>
#include <future>

namespace tst_script_database {

using namespace millrace;

class tst_ScriptDatabase : public QObject
{
    Q_OBJECT

    // What the script returns, `db` being a connection to a fresh database in `folder`.
    QString returned(const QByteArray &script)
    {
        ScriptFixture f;
        f.context.services.databases = &m_databases;
        return f.returned(
            "var db = DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', "
            "'jdbc:sqlite:"
            + m_folder.filePath(u"a.db"_s).toUtf8() + "'); try { " + script
            + " } finally { db.close(); }");
    }

private Q_SLOTS:
    void init() { QFile::remove(m_folder.filePath(u"a.db"_s)); }

    void queriesAndUpdates()
    {
        QCOMPARE(
            returned(
                "db.executeUpdate('CREATE TABLE t (id INTEGER PRIMARY KEY, name TEXT, n REAL)');"
                "var n = db.executeUpdate('INSERT INTO t (name, n) VALUES (?, ?), (?, ?)', ['Ann', "
                "1.5, \"O'Hara\", null]);"
                "var r = db.executeCachedQuery('SELECT id, name, n FROM t ORDER BY id'), out = [n, "
                "r.size()];"
                "while (r.next()) out.push(r.getInt(1), r.getString('NAME'), r.getDouble('n'), "
                "r.wasNull());"
                "r.close(); return out.join();"),
            u"2,2,1,Ann,1.5,false,2,O'Hara,0,true"_s);
    }

    void aRepeatedLocalTimeIsTheSecondOne()
    {
        qputenv("TZ", "Europe/Berlin");
        tzset();
        const auto restore = qScopeGuard([] {
            qputenv("TZ", "UTC");
            tzset();
        });
        QCOMPARE(returned("var text = '2026-10-25 02:30:00';"
                          "var r = db.executeCachedQuery('SELECT ?', [text]); r.next();"
                          "return [java.sql.Timestamp.valueOf(text).getTime(), "
                          "r.getTimestamp(1).getTime()].join();"),
                 u"1792891800000,1792891800000"_s);
    }

    void aRowSetHasBeanProperties()
    {
        QCOMPARE(
            returned("var r = db.executeCachedQuery('SELECT 5'); r.next(); r.showDeleted = true;"
                     "return [r.row, r.getShowDeleted(), r.metaData.columnCount, typeof "
                     "r.string].join();"),
            u"1,true,1,undefined"_s);
    }

    void bindsBytesAsBinaryData()
    {
        QCOMPARE(returned("var r = db.executeCachedQuery('SELECT hex(?), ?', "
                          "[FileUtil.decode('aGk='), undefined]);"
                          "r.next(); return r.getString(1) + r.getString(2);"),
                 u"6869null"_s);
        QVERIFY(returned("db.executeCachedQuery('SELECT 1', 'x');").contains(u"must be a list"));
    }

    void bindsDecimalsWithTheirDigits()
    {
        QCOMPARE(
            returned(
                "db.executeUpdate('CREATE TABLE t (dose TEXT, id TEXT, n REAL)');"
                "var D = java.math.BigDecimal; db.executeUpdate('INSERT INTO t VALUES (?, ?, ?)',"
                "[new D('1.10'), new java.math.BigInteger('12345678'), new D('2.50')]);"
                "var r = db.executeCachedQuery('SELECT dose, id, typeof(n) FROM t'); r.next();"
                "return [r.getString(1), r.getString(2), r.getString(3)].join();"),
            u"1.10,12345678,real"_s);
    }

    void settingTheTimeDropsMicroseconds()
    {
        QCOMPARE(returned("var t = java.sql.Timestamp.valueOf('2026-01-02 03:04:05.123456');"
                          "t.setTime(t.getTime()); return t + '|' + t.getNanos();"),
                 u"2026-01-02 03:04:05.123|123000000"_s);
    }

    void aTimeCanBePutIntoAMap()
    {
        QCOMPARE(returned("var r = db.executeCachedQuery(\"SELECT '10:11:12'\"); r.next();"
                          "$g('t', r.getTime(1)); return String($g('t'));"),
                 u"10:11:12"_s);
    }

    void aConnectionInAGlobalMapServesOtherChannels()
    {
        ScriptFixture reader;
        {
            ScriptFixture deployer;
            deployer.context.services.databases = &m_databases;
            deployer.context.maps.global = &reader.globalMap;
            QCOMPARE(deployer.returned(
                         "$g('db', DatabaseConnectionFactory.createDatabaseConnection("
                         "'org.sqlite.JDBC', 'jdbc:sqlite:"
                         + m_folder.filePath(u"a.db"_s).toUtf8()
                         + "')); return $g('db').executeUpdate('CREATE TEMP TABLE t (a)');"),
                     u"0"_s);
            deployer.pool->requestStop();
        }
        const auto insert = [&reader] {
            ScriptFixture writer;
            writer.context.maps.global = &reader.globalMap;
            return writer.returned("for (var i = 0; i < 50; i++) $g('db').executeUpdate("
                                   "'INSERT INTO t VALUES (?)', [i]); return 'done';");
        };
        auto first = std::async(std::launch::async, insert);
        QCOMPARE(insert(), u"done"_s);
        QCOMPARE(first.get(), u"done"_s);
        QCOMPARE(reader.returned("var r = $g('db').executeCachedQuery('SELECT SUM(a) FROM t'); "
                                 "r.next(); return r.getDouble(1);"),
                 u"2450"_s);
    }

    void nulDoesNotCutOffAStatement()
    {
        QCOMPARE(
            returned("db.executeUpdate('CREATE TABLE t AS SELECT 1 AS a');"
                     "try { db.executeUpdate('DELETE FROM t\\0 WHERE a = 2'); } catch (e) { return "
                     "/NUL/.test(e) + ',' + db.executeCachedQuery('SELECT a FROM t').size(); }"),
            u"true,1"_s);
    }

    void anIncompleteResultIsAnError()
    {
        const auto outcome = [this](const QByteArray &column) {
            return returned("try { db.executeCachedQuery('WITH RECURSIVE n(i) AS (SELECT 0 UNION "
                            "ALL SELECT i + 1 FROM n LIMIT 2000) SELECT "
                            + column
                            + " FROM n'); return 'complete'; } catch (e) { return String(e); }");
        };
        QVERIFY(outcome("abs(-9223372036854775807 - i)").contains(u"integer overflow"_s));
        QVERIFY(outcome("zeroblob(1000000)").contains(u"The result exceeds"_s));
    }

    void javaListsAsParameters()
    {
        QCOMPARE(
            returned("var r = db.executeCachedQuery('SELECT ? || ?', java.util.Arrays.asList('a', "
                     "'b')); r.next(); return r.getString(1) + typeof r.getString(1);"),
            u"abobject"_s);
    }

    void rowSetsMove()
    {
        QCOMPARE(
            returned("var r = db.executeCachedQuery('SELECT 1 AS a UNION SELECT 2 UNION SELECT "
                     "3'), out = [r.getRow(), r.isBeforeFirst()];"
                     "r.last(); out.push(r.getInt('a'), r.isLast()); r.absolute(2); "
                     "out.push(r.getInt('a')); r.previous(); out.push(r.getInt('a'), r.isFirst());"
                     "r.absolute(-1); out.push(r.getInt('a'), r.next(), r.isAfterLast(), "
                     "r.getMetaData().getColumnCount(), r.getMetaData().getColumnName(1)); return "
                     "out.join();"),
            u"0,true,3,true,2,1,true,3,false,true,1,a"_s);
        QCOMPARE(returned("try { db.executeCachedQuery('SELECT 1 AS a').getInt('a'); } catch (e) { "
                          "return String(e); }"),
                 u"JavaException: java.sql.SQLException: Invalid cursor position"_s);
        QCOMPARE(returned("var r = db.executeCachedQuery('SELECT 1 AS a'); r.next(); try { "
                          "r.getInt('b'); } catch (e) { return String(e); }"),
                 u"JavaException: java.sql.SQLException: Column Not Found"_s);
    }

    void rowSetsMatchOie()
    {
        const auto read = [](const char *name) {
            QFile file(test::sourcePath("tests/engine/script/database/data/")
                       + QLatin1String(name));
            return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        };
        const QStringList lines = QString::fromUtf8(read("row_set.txt")).split(u'\n').mid(1);
        QVERIFY(lines.size() > 100);
        QJsonArray probes;
        for (qsizetype i = 0; i + 1 < lines.size(); i += 2)
            probes << QJsonArray{lines[i], lines[i + 1].mid(4)};
        const QString differences = returned(read("row_set.js") + "return "
                                             + QJsonDocument(probes).toJson(QJsonDocument::Compact)
                                             + ".filter((p) => probe(p[0]) !== p[1]).map((p) => p "
                                               "+ ' but ' + probe(p[0])).join('\\n');");
        QVERIFY2(differences.isEmpty(), qPrintable(differences));
    }

    // java.sql, on a fresh database as `c`.
    void javaSql_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *script, const char *expected) {
            QTest::newRow(name) << QByteArray(script) << QString::fromUtf8(expected);
        };
        row("statement",
            "var s = c.createStatement(); s.executeUpdate('CREATE TABLE t (a)'); var n = "
            "s.executeUpdate('INSERT INTO t VALUES (1), (2)');"
            "var r = s.executeQuery('SELECT sum(a) FROM t'); r.next(); return n + ',' + "
            "r.getInt(1);",
            "2,3");
        row("prepared statement",
            "c.createStatement().execute('CREATE TABLE t (a INTEGER, b TEXT, c REAL, d)'); var p = "
            "c.prepareStatement('INSERT INTO t VALUES (?, ?, ?, ?)');"
            "p.setInt(1, 5.0); p.setString(2, 7); p.setDouble(3, '1.5'); p.setNull(4, "
            "java.sql.Types.VARCHAR); p.executeUpdate();"
            "var r = c.prepareStatement('SELECT a, typeof(a), b, typeof(b), c, d IS NULL FROM "
            "t').executeQuery(); r.next();"
            "return [1, 2, 3, 4, 5, 6].map(function (i) { return r.getString(i); }).join();",
            "5,integer,7,text,1.5,1");
        row("setObject by type",
            "var p = c.prepareStatement('SELECT typeof(?), typeof(?), typeof(?), ?'); "
            "p.setObject(1, '5', java.sql.Types.INTEGER); p.setObject(2, 5, "
            "java.sql.Types.VARCHAR);"
            "p.setObject(3, 5); p.setObject(4, 'true', java.sql.Types.BOOLEAN); var r = "
            "p.executeQuery(); r.next(); return [1, 2, 3, 4].map(function (i) { return "
            "r.getString(i); }).join();",
            "integer,text,real,1");
        row("batch",
            "c.createStatement().execute('CREATE TABLE t (a)'); var p = c.prepareStatement('INSERT "
            "INTO t VALUES (?)'); [1, 2, 3].forEach(function (n) { p.setInt(1, n); p.addBatch(); "
            "});"
            "var counts = p.executeBatch(), r = c.createStatement().executeQuery('SELECT max(a) "
            "FROM t'); r.next(); return counts.length + ',' + counts[2] + ',' + r.getInt(1);",
            "3,1,3");
        row("generated keys",
            "c.createStatement().execute('CREATE TABLE t (id INTEGER PRIMARY KEY, a)'); var p = "
            "c.prepareStatement('INSERT INTO t (a) VALUES (?)', "
            "java.sql.Statement.RETURN_GENERATED_KEYS);"
            "p.setString(1, 'x'); p.executeUpdate(); var k = p.getGeneratedKeys(); k.next(); "
            "return k.getInt(1);",
            "1");
        row("execute tells of rows",
            "var s = c.createStatement(); var a = s.execute('CREATE TABLE t (a)'), b = s.execute(' "
            "-- all\\n select 1'); return a + ',' + b + ',' + s.getResultSet().next();",
            "false,true,true");
        row("transaction",
            "c.createStatement().execute('CREATE TABLE t (a)'); c.setAutoCommit(false); "
            "c.createStatement().executeUpdate('INSERT INTO t VALUES (1)'); c.rollback();"
            "var r = c.createStatement().executeQuery('SELECT count(*) FROM t'); r.next(); return "
            "r.getInt(1) + ',' + c.getAutoCommit();",
            "0,false");
        row("timestamps",
            "var t = java.sql.Timestamp.valueOf('2026-01-02 03:04:05.5'); return t + ',' + (t "
            "instanceof java.sql.Timestamp) + ',' + new java.sql.Date(t.getTime()) + ',' + "
            "java.sql.Date.valueOf('2026-1-2').getTime();",
            "2026-01-02 03:04:05.5,true,2026-01-02,1767312000000");
        row("fractions of a timestamp",
            "var T = java.sql.Timestamp, t = T.valueOf('2026-01-02 03:04:05.123456'); $g('t', t);"
            "return [String($g('t')), t.clone(), t.getNanos(), t.toInstant(),"
            "t.after(new T(t.getTime())), (t.setTime(0), $g('t'))].join();",
            "2026-01-02 03:04:05.123456,2026-01-02 03:04:05.123456,123456000,"
            "2026-01-02T03:04:05.123456Z,true,1970-01-01 00:00:00.0");
        row("PGobject",
            "var o = new Packages.org.postgresql.util.PGobject(); o.setType('json'); "
            "o.setValue('{}'); var p = c.prepareStatement('SELECT ?'); p.setObject(1, o);"
            "var r = p.executeQuery(); r.next(); return o.getType() + r.getString(1) + o;",
            "json{}{}");
        row("error",
            "try { c.createStatement().executeQuery('SELECT nope'); } catch (e) { return "
            "e.javaException instanceof java.sql.SQLException && String(e).indexOf('nope') > 0; }",
            "true");
        row("dates and times",
            "var r = c.createStatement().executeQuery(\"SELECT '2026-01-02 03:04:05.5', "
            "'03:04:05', '2026-01-02', '2026-01-02T03:04:05+01'\"); r.next();"
            "var tokyo = "
            "java.util.Calendar.getInstance(java.util.TimeZone.getTimeZone('Asia/Tokyo'));"
            "return [r.getTimestamp(1), r.getTime(2), r.getTimestamp(3), "
            "r.getTimestamp(4).getTime(), r.getTimestamp(1, tokyo).getTime()].join();",
            "2026-01-02 03:04:05.5,03:04:05,2026-01-02 00:00:00.0,1767319445000,1767290645500");
        row("large objects",
            "var r = c.createStatement().executeQuery(\"SELECT x'414243', 'text'\"); r.next(); var "
            "b = r.getBlob(1), t = r.getClob(2);"
            "return [b.length(), b.getBytes(2, 5).join(' '), b.getBinaryStream().read(), "
            "t.getSubString(1, t.length()), t.getCharacterStream().read()].join();",
            "3,66 67,65,text,116");
        row("a date keeps its time",
            "var p = c.prepareStatement('SELECT ?, ?'), t = "
            "java.sql.Timestamp.valueOf('2026-01-02 03:04:05').getTime();"
            "p.setDate(1, new java.sql.Date(t)); p.setTime(2, new java.util.Date(t)); var r = "
            "p.executeQuery(); r.next(); return r.getString(1) + ',' + r.getString(2);",
            "1767323045000,03:04:05");
        row("dates are milliseconds",
            "var p = c.prepareStatement('SELECT ?, ?'); p.setObject(2, new java.util.Date(120));"
            "p.setTimestamp(1, java.sql.Timestamp.valueOf('2026-01-02 03:04:05.123999'));"
            "var r = p.executeQuery(); r.next(); p.setTime(1, r.getTime(2)); var s = "
            "p.executeQuery(); s.next();"
            "return [r.getString(1), r.getString(2), r.getTimestamp(1), r.getDate(1).getTime(), "
            "s.getString(1)].join();",
            "1767323045123,120,2026-01-02 03:04:05.123,1767323045123,120");
        row("unset parameter",
            "var p = c.prepareStatement('SELECT ?, ?'); p.setInt(2, 1); try { p.executeQuery(); } "
            "catch (e) { return e.javaException.getMessage(); }",
            "No value specified for parameter 1");
        row("timeout",
            "var s = c.createStatement(), before = c.isValid(60); s.setQueryTimeout(1);"
            "try { s.executeQuery('WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n) "
            "SELECT max(i) FROM n'); }"
            "catch (e) { return [before, /timed out/.test(e), c.isValid(0)].join(); }",
            "true,true,false");
        row("scrollable",
            "var R = java.sql.ResultSet; "
            "c.createStatement(R.TYPE_SCROLL_INSENSITIVE, R.CONCUR_READ_ONLY); return 'ok';",
            "ok");
        row("closed", "var before = c.isClosed(); c.close(); return before + ',' + c.isClosed();",
            "false,true");
        row("result set",
            "var r = c.createStatement().executeQuery('SELECT 1'); r.close(); return r.isClosed();",
            "true");
        row("driver",
            "java.lang.Class.forName('org.postgresql.Driver'); "
            "java.sql.DriverManager.registerDriver(new Packages.org.sqlite.JDBC()); return 'ok';",
            "ok");
    }
    void javaSql()
    {
        QFETCH(QByteArray, script);
        ScriptFixture f;
        f.context.services.databases = &m_databases;
        QTEST(f.returned("var c = java.sql.DriverManager.getConnection('jdbc:sqlite:"
                         + m_folder.filePath(u"a.db"_s).toUtf8() + "'); try { " + script
                         + " } finally { c.close(); }"),
              "expected");
    }

    void refusedArguments()
    {
        for (const char *call :
             {"c.createStatement(R.TYPE_FORWARD_ONLY, R.CONCUR_UPDATABLE)",
              "c.prepareStatement('SELECT 1', ['id'])",
              "c.prepareStatement('SELECT 1', R.TYPE_SCROLL_SENSITIVE, R.CONCUR_READ_ONLY)",
              "c.createStatement().executeUpdate('SELECT 1', [1])",
              "c.prepareStatement('SELECT ?').setObject(1, 'a', java.sql.Types.ARRAY)",
              "M.setLoginTimeout(5)", "M.registerDriver({})",
              "M.getConnection('jdbc:sqlite:', 'ann')",
              "c.createStatement().executeQuery('SELECT 1').deleteRow()",
              "c.createStatement().executeQuery('SELECT 1').getMetaData().getColumnType(1)"}) {
            const QString result = returned(
                "var R = java.sql.ResultSet, M = java.sql.DriverManager, c = db.getConnection();"
                + QByteArray(call));
            QVERIFY2(result.contains(u"is not supported"), call);
        }
    }

    void generatedKeys()
    {
        QCOMPARE(returned("db.executeUpdate('CREATE TABLE t (id INTEGER PRIMARY KEY, x TEXT)'); "
                          "db.executeUpdate(\"INSERT INTO t (id, x) VALUES (41, 'a')\");"
                          "var k = db.executeUpdateAndGetGeneratedKeys('INSERT INTO t (x) VALUES "
                          "(?)', ['b']); k.next(); return k.getLong(1);"),
                 u"42"_s);
    }

    void transactions()
    {
        QCOMPARE(returned("db.executeUpdate('CREATE TABLE t (x)'); db.setAutoCommit(false); "
                          "db.executeUpdate('INSERT INTO t VALUES (1)'); db.rollback();"
                          "db.executeUpdate('INSERT INTO t VALUES (2)'); db.commit(); "
                          "db.executeUpdate('INSERT INTO t VALUES (3)');"),
                 QString());
        // Closing the connection rolled back uncommitted changes.
        QCOMPARE(returned("var r = db.executeCachedQuery('SELECT group_concat(x) FROM t'); "
                          "r.next(); return r.getString(1);"),
                 u"2"_s);
    }

    void aConnectionInACycleIsClosedWithItsRun()
    {
        ScriptFixture f; // Its runtime outlives the run.
        f.context.services.databases = &m_databases;
        const QString path = m_folder.filePath(u"a.db"_s);
        QCOMPARE(f.returned("var db = DatabaseConnectionFactory.createDatabaseConnection("
                            "'org.sqlite.JDBC', 'jdbc:sqlite:"
                            + path.toUtf8()
                            + "');"
                              "function run(sql) { return sql ? db.executeUpdate(sql) : run; }"
                              "run('CREATE TABLE t (x)'); db.setAutoCommit(false);"
                              "run('INSERT INTO t VALUES (1)'); return 'left open';"),
                 u"left open"_s);
        // The open transaction would block this.
        QCOMPARE(returned("db.executeUpdate('INSERT INTO t VALUES (2)');"
                          "var r = db.executeCachedQuery('SELECT group_concat(x) FROM t');"
                          "r.next(); return r.getString(1);"),
                 u"2"_s);
    }

    void errorsCanBeCaught()
    {
        QVERIFY(returned("try { db.executeUpdate('NONSENSE'); } catch (e) { return String(e); }")
                    .startsWith(QLatin1String("JavaException: java.sql.SQLException: ")));
        QVERIFY(returned("db.close(); try { db.executeCachedQuery('SELECT 1'); } catch (e) { "
                         "return String(e); }")
                    .contains(QLatin1String("closed")));
    }

    void unknownDriversAreNamed()
    {
        ScriptFixture f;
        f.context.services.databases = &m_databases;
        const QString text = f.returned(
            "try { DatabaseConnectionFactory.createDatabaseConnection('com.ibm.db2.jcc.DB2Driver', "
            "'jdbc:db2://h/db', 'u', 'p'); }"
            " catch (e) { return String(e); }");
        QVERIFY(text.contains(QLatin1String("com.ibm.db2.jcc.DB2Driver"))
                && text.contains(QLatin1String("jdbc:db2")));
        ScriptFixture none;
        QCOMPARE(none.writerError("return DatabaseConnectionFactory.createDatabaseConnection('', "
                                  "'jdbc:sqlite:');"),
                 u"TypeError: databases are not available in this context"_s);
    }

    void propertiesAreHonoredOrRefused()
    {
        const auto options = [](const char *query) {
            const auto url = JdbcUrl::parse(u"jdbc:postgresql:lab?"_s + QLatin1String(query), {});
            return url ? url->connectOptions() : u"refused"_s;
        };
        QCOMPARE(options("password=a#b&sslmode=require"), u"sslmode='require'"_s);
        QCOMPARE(options("ssl"), u"sslmode='verify-full'"_s);
        QCOMPARE(options("ssl=true&sslmode=verify-ca"), u"sslmode='verify-ca'"_s);
        QCOMPARE(options("currentSchema=lab"), u"options=' -c search_path=lab'"_s);
        QCOMPARE(options("ApplicationName=a'b"), u"application_name='a\\'b'"_s);
        for (const char *query : {"sslMode=require", "sslmode=required", "ssl=yes",
                                  "sslfactory=a.B", "sslmode=require&sslmode=disable"})
            QCOMPARE(options(query), u"refused"_s);
        QVERIFY(!JdbcUrl::parse(u"jdbc:sqlite:a.db?cipher=aes"_s, {}));
    }

    void findsPlaceholdersOutsideQuotesAndComments()
    {
        const auto marked = [](const char *sql, SqlSyntax syntax) {
            const auto statements = splitSql(QString::fromUtf8(sql), syntax, 1);
            QStringList texts;
            for (const QStringList &pieces : statements ? *statements : std::vector<QStringList>())
                texts << pieces.join(u'@');
            return texts.join(u'|').toUtf8();
        };
        QCOMPARE(marked("'\\' ? E'\\'?' $a$;?$a$ /*/*?*/?*/ --?\n; a ?? b;", SqlSyntax::PostgreSql),
                 QByteArray("'\\' @ E'\\'?' $a$;?$a$ /*/*?*/?*/ --?\n| a ? b"));
        QCOMPARE(marked("'\\'?' `?` 1--? #?", SqlSyntax::MySql), QByteArray("'\\'?' `?` 1--@ #?"));
        QCOMPARE(marked("'\\' ?", SqlSyntax::MySqlWithoutBackslashes), QByteArray("'\\' @"));
        QCOMPARE(marked("VALUES ('?')", SqlSyntax::MySql), QByteArray());
    }

    void decimalsPrintAsInJavaAndBindWithoutAnExponent()
    {
        const auto both = [](const char *text) {
            const QVariant value = sqlValue(QString::fromUtf8(text), SqlColumnType::Decimal);
            return QString(SqlLiteral::in(value)->text + u' ' + sqlParameterText(value)).toUtf8();
        };
        QCOMPARE(both("-.50"), "-0.50 -0.50");
        QCOMPARE(both("0.000001"), "0.000001 0.000001");
        QCOMPARE(both("0.00000012"), "1.2E-7 0.00000012");
        QCOMPARE(both("0.00000000"), "0E-8 0.00000000");
        QCOMPARE(both("100"), "100 100");
    }

    void translatesEscapes()
    {
        const auto translated = [](const char *sql, SqlSyntax syntax, SqlCallForm form) {
            return withoutJdbcEscapes(QString::fromUtf8(sql), syntax, form).simplified().toUtf8();
        };
        QCOMPARE(translated("{ CALL p }", SqlSyntax::MySql, SqlCallForm::Call), "CALL p ()");
        QCOMPARE(
            translated("{call p(?, '}', {d '2026-01-02'})}", SqlSyntax::MySql, SqlCallForm::Call),
            "CALL p(?, '}', {d '2026-01-02'})");
        QCOMPARE(translated("{call p({fn ifnull(f(1, 2),'%2')})}", SqlSyntax::PostgreSql,
                            SqlCallForm::Select),
                 "SELECT * FROM p( coalesce(f(1, 2), '%2')) AS result");
        QCOMPARE(translated("} $${d ''}$$ {x} {", SqlSyntax::PostgreSql, SqlCallForm::Select),
                 "} $${d ''}$$ {x} {");
    }

    void translatesUrlsForOdbc()
    {
        const auto translated = [](const char *text, const char *driver) {
            const auto url = JdbcUrl::parse(QString::fromUtf8(text), {});
            const auto result = url ? odbcConnectionString(*url, {QString::fromUtf8(driver)})
                                    : Result<QString>(url.error());
            return (result ? *result : result.error().message).toUtf8();
        };
        const char *verified =
            "jdbc:sqlserver://h:14;DatabaseName=lab;encrypt=true;password={a;}}b};";
        QCOMPARE(translated(verified, "ODBC Driver 18 for SQL Server"),
                 QByteArray("DRIVER={ODBC Driver 18 for SQL "
                            "Server};Server=h,14;Database=lab;Encrypt=yes;TrustServerCertificate="
                            "no;PWD={a;}}b};"));
        QVERIFY(translated(verified, "FreeTDS").contains("msodbcsql18"));
        QVERIFY(translated("jdbc:jtds:sqlserver://h/lab;ssl=require", "FreeTDS")
                    .contains("Server=h;Port=1433;Database=lab;Encryption=require;"));
        QVERIFY(translated("jdbc:sqlserver://h", "").contains("tdsodbc"));
        QVERIFY(translated("jdbc:sqlserver://h;trustStore=a", "FreeTDS").contains("not supported"));
        QCOMPARE(translated("jdbc:oracle:thin:ann/p@ss@//h:1521/lab", "Oracle 21"),
                 QByteArray("DRIVER={Oracle 21};DBQ=//h:1521/lab;UID=ann;PWD=p@ss;"));
        QVERIFY(translated("jdbc:oracle:thin:@h:1521:lab", "Oracle 21").contains("(SID=lab)"));
        QVERIFY(translated("jdbc:odbc:Driver=/tmp/a.so", "").contains("must have the form"));
    }

    void urls()
    {
        const auto url = JdbcUrl::parse(
            u"jdbc:postgresql://db.example:5433/lab?user=ann&password=a%26b&ssl=true"_s, {});
        QVERIFY(url);
        QCOMPARE(url->host, u"db.example"_s);
        QCOMPARE(url->port, 5433);
        QCOMPARE(url->database, u"lab"_s);
        QCOMPARE(url->user + url->password, u"anna&b"_s);
        QCOMPARE(JdbcUrl::parse(u"jdbc:postgresql:lab"_s, {})->host, u"localhost"_s);
        QCOMPARE(JdbcUrl::parse(u"jdbc:sqlite:/a/b.db?mode=ro"_s, {})->database, u"/a/b.db"_s);
        QVERIFY(!JdbcUrl::parse(u"jdbc:postgresql://host"_s, {}));
    }

private:
    QTemporaryDir m_folder;
    SqlScriptDatabases m_databases;
};

MILLRACE_TEST(tst_ScriptDatabase)

} // namespace tst_script_database

#include "tst_script_database.moc"
