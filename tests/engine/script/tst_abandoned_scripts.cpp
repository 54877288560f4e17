// SPDX-License-Identifier: GPL-3.0-or-later
// Tests scripts that ignore a halt or their time limits. Each test frees its script afterward, so
// that the sanitizers see what the script does when its caller is gone.
#include "engine/base/abandoned_thread.h"
#include "engine/base/literals.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <future>
#include <list>

namespace tst_abandoned_scripts {

using namespace millrace;
using namespace std::chrono_literals;
using test::pollTimeoutMs;

namespace {

// QuickJS checks for an interruption only once in thousands of these slow calls.
const QByteArray searchUntilFreed =
    "var flag = $g('flag'), text = 'a'.repeat(1e5), part = 'a'.repeat(300) + 'b';"
    "$g('started', true); while (!flag[0]) text.indexOf(part);";
const QByteArray waitInJava = "var gate = $g('gate'); gate.acquireUninterruptibly();";

// A channel whose global map belongs to `other`.
std::unique_ptr<ScriptFixture> beside(ScriptFixture &other, const ScriptLimits &limits,
                                      std::optional<ClassPath> jvm = {})
{
    auto fixture = std::make_unique<ScriptFixture>(limits, std::vector<CodeTemplate>(), jvm);
    fixture->context.maps.global = &other.globalMap;
    return fixture;
}

std::future<QString> start(ScriptFixture &fixture, const QByteArray &script)
{
    return std::async(std::launch::async, [&fixture, script] { return fixture.returned(script); });
}

bool has(const ScriptFixture &fixture, const char *key)
{
    return !fixture.globalMap.get(QLatin1String(key)).isNull();
}

} // namespace

class TestAbandonedScripts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anAbandonedScriptHasNoFurtherEffect_data()
    {
        QTest::addColumn<int>("timeout");
        QTest::addColumn<int>("processorTime");
        QTest::addColumn<QString>("reason");
        QTest::newRow("timeout") << 1000 << 0 << "scriptSeconds";
        QTest::newRow("processor time") << 0 << 200 << "messageSeconds";
        QTest::newRow("halt") << 0 << 0 << "halt";
    }

    void anAbandonedScriptHasNoFurtherEffect()
    {
        QFETCH(int, timeout);
        QFETCH(int, processorTime);
        QFETCH(QString, reason);
        ScriptFixture other;
        other.returned("$g('flag', new Int32Array(1)); globalMap.putSync('key', 1);");
        auto f = beside(
            other, {.timeout = timeout * 1ms, .message = {.processorTime = processorTime * 1ms}});
        auto running = start(*f,
                             "$c('list', [1]); $g('own', {n: 1}); globalMap.lock('key');"
                                 + searchUntilFreed
                                 + "try { $c('late', 1); } finally { $g('late', 1); }");
        QTRY_VERIFY_WITH_TIMEOUT(has(other, "started"), pollTimeoutMs);
        if (reason == u"halt")
            f->pool->requestStop();
        const QString result = running.get();
        QVERIFY2(result.contains(reason) && result.contains(u"abandoned"), qPrintable(result));
        QCOMPARE(AbandonedThread::all().size(), 1u);

        f->pool->reset();
        QCOMPARE(f->returned("return 'next';"), u"next"_s);
        QCOMPARE(other.returned("globalMap.lock('key'); return 'locked';"), u"locked"_s);
        QVERIFY(other.returned("return $g('own').n;").contains(u"an abandoned script"));

        f.reset();
        other.returned("$g('flag')[0] = 1;");
        QTRY_VERIFY_WITH_TIMEOUT(AbandonedThread::all().empty(), pollTimeoutMs);
        QVERIFY(!has(other, "late"));
        QCOMPARE(other.returned("return $g('own').n;"), u"1"_s);
    }

    void aSharedFunctionIsAbandoned()
    {
        ScriptFixture other, owner;
        owner.context.maps.global = &other.globalMap;
        other.returned("$g('flag', new Int32Array(1));");
        owner.returned("$g('search', function () { $c('list', [1]);" + searchUntilFreed
                       + "$g('late', 1); }); $g('one', () => 1);");
        auto f = beside(other, {});
        auto running = start(*f, "$g('search')();");
        QTRY_VERIFY_WITH_TIMEOUT(has(other, "started"), pollTimeoutMs);
        f->pool->requestStop();
        QVERIFY(running.get().contains(u"abandoned"));
        QCOMPARE(owner.returned("return 'next';"), u"next"_s);

        f.reset();
        other.returned("$g('flag')[0] = 1;");
        QTRY_VERIFY_WITH_TIMEOUT(AbandonedThread::all().empty(), pollTimeoutMs);
        QVERIFY(!has(other, "late"));
        QCOMPARE(other.returned("return $g('one')();"), u"1"_s);
    }

    void aScriptThatAVisitorBlocksIsAbandoned()
    {
        ScriptFixture visitor;
        auto owner = beside(visitor, {});
        auto blocked = start(*owner,
                             "$g('wait', function () { $g('inside', true);"
                             "  while (!$g('go')) java.lang.Thread.sleep(5); return 'left'; });"
                             "for (;;) java.lang.Thread.sleep(60000);");
        QTRY_VERIFY_WITH_TIMEOUT(has(visitor, "wait"), pollTimeoutMs);
        auto visit = start(visitor, "return $g('wait')();");
        QTRY_VERIFY_WITH_TIMEOUT(has(visitor, "inside"), pollTimeoutMs);
        owner->pool->requestStop();
        QVERIFY(blocked.get().contains(u"abandoned"));

        owner.reset();
        beside(visitor, {})->returned("$g('go', true);");
        QCOMPARE(visit.get(), u"left"_s);
        QTRY_VERIFY_WITH_TIMEOUT(AbandonedThread::all().empty(), pollTimeoutMs);
    }

    void javaCallsAreAbandonedUpToTheLimit()
    {
        ScriptFixture other({}, {}, ClassPath());
        QCOMPARE(other.returned("$g('gate', new java.util.concurrent.Semaphore(0, true));"), u""_s);
        const auto waiting = [&] { return other.returned("return $g('gate').getQueueLength();"); };
        std::list<std::unique_ptr<ScriptFixture>> channels;
        std::list<std::future<QString>> runs;
        for (size_t i = 0; i <= AbandonedThread::limit; ++i) {
            runs.push_back(start(*channels.emplace_back(beside(other, {}, ClassPath())),
                                 waitInJava + "$g('late', 1);"));
        }
        QTRY_COMPARE_WITH_TIMEOUT(waiting(), QString::number(runs.size()), pollTimeoutMs);
        for (const auto &channel : channels)
            channel->pool->requestStop();
        const auto takeEnded = [&] {
            runs.remove_if([](std::future<QString> &run) {
                return run.wait_for(0s) == std::future_status::ready
                    && run.get().contains(u"abandoned");
            });
            return runs.size();
        };
        QTRY_COMPARE_WITH_TIMEOUT(takeEnded(), 1u, pollTimeoutMs);
        QCOMPARE(AbandonedThread::all().size(), AbandonedThread::limit);

        other.returned("$g('gate').release(100);");
        runs.clear();
        channels.clear();
        QTRY_VERIFY_WITH_TIMEOUT(AbandonedThread::all().empty(), pollTimeoutMs);
        QVERIFY(!has(other, "late"));
    }

    void guardedBuiltInsEndByThemselves_data()
    {
        QTest::addColumn<QByteArray>("script");
        for (const char *script :
             {"a.join('')", "a.indexOf(2)", "a.forEach(x => x)", "[].concat(a)", "[[a]].flat(2)",
              "Object.freeze(a).includes(2)", "logger.info(a.sort())", "/\\s+[xy]/.test(spaces)",
              "new java.lang.String(spaces).replaceAll('\\\\s+[xy]', '')"})
            QTest::newRow(script) << QByteArray(script);
    }

    void guardedBuiltInsEndByThemselves()
    {
        QFETCH(QByteArray, script);
        ScriptFixture f({.timeout = 200ms});
        const QString result = f.returned(
            "var a = [], spaces = ' '.repeat(1e5); a[4e9] = 1; for (;;) try {" + script
            + "} catch (e) { return 'caught ' + e; }");
        QVERIFY2(result.contains(u"scriptSeconds") && !result.contains(u"abandoned"),
                 qPrintable(result));
    }

    void longArraysStillWork()
    {
        ScriptFixture f;
        QCOMPARE(f.returned("var a = ['x'], seen = []; a[2e6] = 'y';"
                            "a.forEach((item, i, all) => seen.push(i, all === a));"
                            "return [a.join(''), seen, a.reverse() === a, a.indexOf('x'),"
                            "  Object.getPrototypeOf(Array.prototype) === Object.prototype,"
                            "  a.slice.name, a.slice.length].join(' ');"),
                 u"xy 0,true,2000000,true true 2000000 true slice 2"_s);
    }
};

MILLRACE_TEST(TestAbandonedScripts)

} // namespace tst_abandoned_scripts

#include "tst_abandoned_scripts.moc"
