// SPDX-License-Identifier: GPL-3.0-or-later
// Tests scripts in JVM mode. The results in data/jvm_snippets.jsonl are those of OIE 4.5.2.
#include "engine/model/values/live_object.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <future>

namespace tst_jvm {

using namespace millrace;

struct JvmFixture : ScriptFixture
{
    explicit JvmFixture(const ScriptLimits &limits = {}, const QStringList &files = {})
        : ScriptFixture(limits, {}, ClassPath{files})
    {}
};

class JvmTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // The JVM cannot be unloaded, so this has to be first.
    void withoutAJreTheErrorSaysWhatToInstall()
    {
        const QByteArray home = qgetenv("JAVA_HOME");
        qputenv("JAVA_HOME", "/nonexistent");
        const auto restore = qScopeGuard([&] { qputenv("JAVA_HOME", home); });
        JvmFixture f;
        QCOMPARE(f.returned("return 'no Java'"), u"no Java"_s);
        QVERIFY(f.returned("return new java.util.BitSet()").contains(u"default-jre-headless"));
    }

    void jodaTimeWorksWithOrWithoutItsPackage()
    {
        JvmFixture f;
        QCOMPARE(
            f.returned("importPackage(org.joda.time); var date = new java.util.Date(0);"
                       "var next = new DateTime(date, DateTimeZone.UTC).plusDays(1);"
                       "return org.joda.time.format.DateTimeFormat.forPattern('dd').print(next)"
                       " + date.before(next.toDate());"),
            u"02true"_s);
    }

    void onlyRealFailuresOfFilesAreWarnings()
    {
        JvmFixture f;
        QStringList warnings;
        f.context.warn = [&](const Diagnostic &warning) { warnings << warning.text(); };
        QCOMPARE(f.returned("var File = java.io.File, missing = new File('/dev/null/a');"
                            "return [new File('/').mkdir(), missing.delete(), missing.mkdirs(),"
                            "missing.renameTo(missing)].join();"),
                 u"false,false,false,false"_s);
        QCOMPARE(warnings, QStringList({u"File.mkdirs() failed."_s, u"File.renameTo() failed."_s}));
    }

    void matchesOie_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("expected");
        QFile file(test::sourcePath("tests/engine/script/data/jvm_snippets.jsonl"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        while (!file.atEnd()) {
            const QJsonObject row = QJsonDocument::fromJson(file.readLine()).object();
            QTest::newRow(qPrintable(row[u"name"].toString()))
                << row[u"script"].toString() << row[u"result"].toString();
        }
    }
    void matchesOie()
    {
        QFETCH(QString, script);
        QFETCH(QString, expected);
        QCOMPARE(JvmFixture().returned("return '' + (function() {" + script.toUtf8() + "\n})();"),
                 expected);
    }

    void theApiReturnsRealValues_data()
    {
        QTest::addColumn<QByteArray>("expression");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *expression, const char *expected) {
            QTest::newRow(expression) << QByteArray(expression) << QString::fromUtf8(expected);
        };
        row("date.toInstant().atZone(java.time.ZoneId.systemDefault()).toLocalDate()",
            "2020-03-04");
        row("date.toInstant().equals(new java.text.SimpleDateFormat('y M d').parse('2020 3 4')"
            ".toInstant())",
            "true");
        row("date.toGMTString() + DateUtil.formatDate('/d', date)", "4 Mar 2020 00:00:00 GMT/4");
        row("$('stored').toInstant().equals(java.time.Instant.EPOCH)", "true");
        row("$('stored').toGMTString()", "1 Jan 1970 00:00:00 GMT");
        row("connectorMessage.getReceivedDate().toZonedDateTime().getClass().getName()",
            "java.time.ZonedDateTime");
        row("connectorMap.keySet().stream().sorted().collect(Collectors.joining(','))", "a,b");
        row("connectorMap.entrySet().stream().max(java.util.Map.Entry.comparingByValue()).get()."
            "key",
            "a");
        row("connectorMap.keySet().equals(java.util.Set.of('b', 'a'))", "true");
        row("java.util.Set.of('b', 'a').equals(connectorMap.keySet())", "true");
        row("list.stream().collect(Collectors.joining(','))", "x,y");
        row("list.parallelStream().count() + list.listIterator(1).next()", "2y");
        row("list.equals(java.util.List.of('x', 'y'))", "true");
        row("list.toArray(java.lang.reflect.Array.newInstance(java.lang.String, 0))[1]", "y");
        row("$('a').codePoints().sum() + ' ' + $('a').indent(1).length()", "50 3");
    }
    void theApiReturnsRealValues()
    {
        QFETCH(QByteArray, expression);
        QFETCH(QString, expected);
        JvmFixture f;
        f.message.receivedDate = 1;
        f.sourceMap.insert(u"stored"_s, DateValue{0});
        QCOMPARE(f.returned("var date = DateUtil.getDate('yyyyMMdd', '20200304');"
                            "var list = Lists.list('x').append('y'); $co('a', '2'); $co('b', '1');"
                            "var Collectors = java.util.stream.Collectors;"
                            "return String("
                            + expression + ")"),
                 expected);
    }

    void aStoredMapStaysAJavaMap()
    {
        JvmFixture jvm;
        ScriptFixture builtIn;
        for (ScriptFixture *f : {static_cast<ScriptFixture *>(&jvm), &builtIn}) {
            f->returned("var m = new java.util.LinkedHashMap(); m.put('mrn', '7'); m.put('o', {z: "
                        "1, o: {}});"
                        "m.put('dob', new java.util.ArrayList(['a'])); $c('o', m)");
            f->channelMap = *mapFromStored(mapToStored(f->channelMap));
            QCOMPARE(f->returned("return $('o') + ' ' + JSON.stringify($('o').get('o'))"),
                     uR"({mrn=7, o=[object Object], dob=[a]} {"z":1,"o":{}})"_s);
        }
    }

    void errorsNameWhatIsMissing()
    {
        JvmFixture f;
        QCOMPARE(f.returned("new com.example.Missing()"),
                 u"<TypeError: the Java class com.example.Missing is not known; it is in none of "
                 "the channel's resources>"_s);
        QVERIFY(f.returned("var bits = new java.util.BitSet(); bits.nope()")
                    .contains(u"Cannot find function nope in object bits"));
    }

    void channelsWithTheSameJarsShareTheirClasses()
    {
        const QStringList jars{test::buildPath("tests/engine/script/example_library.jar")};
        const QByteArray script =
            "importPackage(Packages.example.library);"
            "return new Counter().number + ' ' + Counter.isOnContextClassPath()";
        JvmFixture first({}, jars), second({}, jars), without;
        QCOMPARE(first.returned(script), u"1 true"_s);
        QCOMPARE(second.returned(script), u"2 true"_s);
        QVERIFY(without.returned("new Packages.example.library.Counter()").contains(u"not known"));
    }

    void aDamagedJarIsNamed()
    {
        QTemporaryFile jar;
        QVERIFY(jar.open() && jar.write("text") == 4 && jar.flush());
        const QString error = JvmFixture({}, {jar.fileName()}).returned("java.util.BitSet");
        QVERIFY2(error.contains(jar.fileName() + u" is not a readable JAR"_s), qPrintable(error));
    }

    void restrictedScriptsCannotUseTheJvm()
    {
        ScriptLimits limits;
        limits.access.deny(AccessKind::Processes);
        JvmFixture unrestricted, restricted(limits);
        QVERIFY(restricted.returned("new java.util.BitSet()").contains(u"are restricted"));

        ScriptFixture builtIn(limits);
        builtIn.context.maps.global = &unrestricted.globalMap;
        unrestricted.returned("$g('runtime', java.lang.Runtime.getRuntime());"
                              "$g('run', function() { return java.lang.Runtime.getRuntime(); })");
        QVERIFY(builtIn.returned("$g('runtime').exec('true')").contains(u"are restricted"));
        QVERIFY(builtIn.returned("$g('run')()").contains(u"are restricted"));
    }

    void objectsInMapsOutliveTheirChannel()
    {
        JvmFixture user;
        ScriptFixture builtIn;
        builtIn.context.maps.global = &user.globalMap;
        {
            JvmFixture maker;
            maker.context.maps.global = &user.globalMap;
            maker.returned("var m = new java.util.TreeMap(); m.put('o', {n: 1}); $g('m', m);"
                           "$g('order', function(a, b) { return b - a; })");
        }
        QCOMPARE(user.returned("var l = new java.util.ArrayList([1, 2]); l.sort($g('order'));"
                               "$g('m').get('o').n++; return l + ' ' + ($g('m') === $g('m'))"),
                 u"[2.0, 1.0] true"_s);
        QCOMPARE(builtIn.returned("return $g('m').firstKey() + $g('m').get('o').n"), u"o2"_s);
    }

    void mapsStoreTheContentOfObjects()
    {
        JvmFixture jvm;
        ScriptFixture builtIn;
        const QByteArray script =
            "var m = new java.util.LinkedHashMap(); $c('m', m);"
            "m.put('l', new java.util.ArrayList(['a', 1])); m.put('d', new java.util.Date(0));"
            "$c('b', new java.lang.String('ab').getBytes()); $c('t', new "
            "java.lang.StringBuilder('t'));"
            "$c('n', new java.math.BigDecimal('1.5')); return 'done'";
        QCOMPARE(jvm.returned(script), u"done"_s);
        QCOMPARE(builtIn.returned(script), u"done"_s);
        for (const QString &key : {u"m"_s, u"b"_s, u"t"_s, u"n"_s})
            QCOMPARE(LiveObject::dataOf(jvm.channelMap.value(key)).toText(),
                     LiveObject::dataOf(builtIn.channelMap.value(key)).toText());
    }

    void storedValuesPrintAsTheirObjects()
    {
        JvmFixture jvm;
        ScriptFixture builtIn;
        for (ScriptFixture *f : {static_cast<ScriptFixture *>(&jvm), &builtIn}) {
            f->returned("$c('v', new java.util.ArrayList([new java.math.BigDecimal('1.10'),"
                        "new java.math.BigDecimal('12345678'), java.sql.Date.valueOf('2020-01-02'),"
                        "java.sql.Timestamp.valueOf('2020-01-02 03:04:05.123')]))");
            f->channelMap = *mapFromStored(mapToStored(f->channelMap));
            QCOMPARE(f->returned("return $c('v').join('|') + ' ' + $c('v')[0].scale()"),
                     u"1.10|12345678|2020-01-02|2020-01-02 03:04:05.123 2"_s);
        }
    }

    void eightThreadsShareAnObject()
    {
        JvmFixture f;
        f.returned("$g('m', new java.util.concurrent.ConcurrentHashMap())");
        const auto id = f.pool->compileScript(u"Writer"_s,
                                              u"var m = $g('m'); for (var i = 0; i < 250; ++i) {"
                                              "m.put(UUIDGenerator.getUUID(), {}); }"_s);
        std::vector<std::future<bool>> runs;
        for (int i = 0; i < 8; ++i) {
            runs.push_back(std::async(std::launch::async, [&] {
                ScriptContext context = f.context;
                return f.pool->runWriter(*id, context).value.has_value();
            }));
        }
        for (std::future<bool> &run : runs)
            QVERIFY(run.get());
        QCOMPARE(f.returned("return '' + $g('m').size()"), u"2000"_s);
    }

    void aTimeoutInterruptsJava_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::newRow("sleep") << "for (;;) try { java.lang.Thread.sleep(1e9) } catch (e) {}"_ba;
        QTest::newRow("callback") << "java.util.Optional.of(1).map(function() { for (;;); })"_ba;
        QTest::newRow("sleeping thread")
            << "var t = new java.lang.Thread(function() { java.lang.Thread.sleep(1e9); }); t.start(); t.join()"_ba;
        QTest::newRow("thread")
            << "var t = new java.lang.Thread(function() { for (;;); }); t.start(); t.join()"_ba;
    }
    void aTimeoutInterruptsJava()
    {
        QFETCH(QByteArray, script);
        JvmFixture().returned("java.lang.Thread"); // Starts the JVM.
        JvmFixture f({.timeout = std::chrono::milliseconds(500)});
        QVERIFY(f.returned(script).contains(u"time limit"));
        QCOMPARE(JvmFixture().returned("return '' + java.lang.Thread.interrupted()"), u"false"_s);
    }

    void aLateCallSeesNoOtherMessage()
    {
        JvmFixture f;
        f.returned("var own = 'own'; $g('task', new java.util.concurrent.FutureTask(function() {"
                   "return own + ' ' + typeof channelMap; }))");
        QCOMPARE(f.returned("new java.lang.Thread($g('task')).start(); return $g('task').get()"),
                 u"own undefined"_s);
    }

    void endlessRecursionThroughJavaIsAnError()
    {
        JvmFixture f;
        const QString error = f.writerError(
            "(function again() { java.util.Optional.of(1).map(again); })()");
        // The stack may run out in the script or in the call from Java.
        QVERIFY2(error == u"InternalError: stack overflow"
                     || error.endsWith(u"out of memory or stack"),
                 qPrintable(error));
        QCOMPARE(f.returned("return new java.util.BitSet().toString()"), u"{}"_s);
    }

    void objectsThatJavaDroppedAreFreed()
    {
        JvmFixture f({.memoryBytes = 128u << 20});
        QCOMPARE(f.returned("for (var i = 0; i < 400; ++i) {"
                            "java.util.Objects.isNull({data: new Int8Array(1 << 20)}); }"
                            "return 'done'"),
                 u"done"_s);
    }
};

MILLRACE_TEST(JvmTest)

} // namespace tst_jvm

#include "tst_jvm.moc"
