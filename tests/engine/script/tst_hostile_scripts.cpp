// SPDX-License-Identifier: GPL-3.0-or-later
// Tests scripts that exceed resource limits. Each must fail with a reason, without affecting the
// next script or exhausting the process.
#include "engine/base/abandoned_thread.h"
#include "engine/base/literals.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"

#include <QFile>

namespace tst_hostile_scripts {

using namespace millrace;

namespace {

// The script's limit is 256; the rest is Qt's, the test's own and what a sanitizer keeps of freed
// memory.
#ifdef __SANITIZE_ADDRESS__
constexpr int mostMegabytes = 900 + 256;
#else
constexpr int mostMegabytes = 900;
#endif

using Kind = ScriptFailure::Kind;

// The most memory this process had so far, in megabytes.
qint64 peakMegabytes()
{
    QFile status(u"/proc/self/status"_s);
    if (!status.open(QIODevice::ReadOnly))
        return 0;
    for (const QByteArray &line : status.readAll().split('\n')) {
        if (line.startsWith("VmHWM:"))
            return line.mid(6).replace("kB", "").trimmed().toLongLong() / 1024;
    }
    return 0;
}

} // namespace

class tst_HostileScripts : public QObject
{
    Q_OBJECT

    static ScriptLimits limits()
    {
        ScriptLimits result;
        result.timeout = std::chrono::milliseconds(2000);
        return result;
    }

private Q_SLOTS:
    void ends_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("reason"); // A part of the error message.
        QTest::addColumn<int>("milliseconds"); // The timeout, or 0 for none.
        QTest::addColumn<int>("megabytes");
        const auto limitedRow = [](const char *name, const char *script, Kind kind,
                                   const char *reason, int milliseconds, int megabytes) {
            QTest::newRow(name) << QByteArray(script) << int(kind) << QString::fromUtf8(reason)
                                << milliseconds << megabytes;
        };
        const auto row = [&](const char *name, const char *script, Kind kind, const char *reason) {
            // On a busy machine, a timeout would race the limit that the script is meant to reach.
            limitedRow(name, script, kind, reason, kind == Kind::TimedOut ? 500 : 0, 256);
        };
        const char *const timeout = "Script timeout";
        const char *const memory = "Script memory limit";
        row("endless loop", "while (true);", Kind::TimedOut, timeout);
        row("endless loop in try",
            "while (true) { try { while (true); } catch (e) {} finally { continue; } }",
            Kind::TimedOut, timeout);
        row("endless regular expression", "/^(a+)+$/.test('a'.repeat(60) + 'b');", Kind::TimedOut,
            timeout);
        row("endless regular expression in try",
            "for (;;) try { /(x+x+)+y/.exec('x'.repeat(80)); } catch (e) {}", Kind::TimedOut,
            timeout);
        row("endless loop with replaced built-ins",
            "Date.now = () => 0; Error = InternalError = Error.prototype.toString = null; "
            "for (;;) try { for (;;); } catch (e) {}",
            Kind::TimedOut, timeout);
        row("endless sort", "[1, 2, 3].sort(function () { for (;;); });", Kind::TimedOut, timeout);
        row("endless promises", "function next() { Promise.resolve().then(next); } next();",
            Kind::TimedOut, timeout);
        row("endless generator", "function* g() { for (;;) yield 1; } for (var x of g());",
            Kind::TimedOut, timeout);
        row("endless toString",
            "msg = {toString: function () { for (;;); }}; channelMap.put('k', String(msg));",
            Kind::TimedOut, timeout);
        row("endless sleep", "java.lang.Thread.sleep(1e9);", Kind::TimedOut, timeout);
        row("ten gigabytes of text",
            "var all = []; for (var i = 0; i < 10240; i++) all.push(String.fromCharCode(65 + i % "
            "26).repeat(1 << 20));",
            Kind::OutOfMemory, memory);
        // The script catches each refused allocation, so only its timeout ends it.
        limitedRow(
            "ten gigabytes of text in try",
            "var all = []; for (;;) { try { all.push('x'.repeat(1 << 24) + all.length); } catch "
            "(e) {} }",
            Kind::TimedOut, timeout, 2000, 256);
        row("one long text", "var s = 'x'; for (;;) s += s;", Kind::Threw, "string too long");
        row("a huge array", "var a = new Array(5e8).fill(1);", Kind::OutOfMemory, memory);
        row("many objects", "var a = []; for (;;) a.push({a: [1, 2, 3]});", Kind::OutOfMemory,
            memory);
        limitedRow("much XML",
                   "var x = <a/>; for (;;) x.appendChild(<b c='d'>{'t'.repeat(1000)}</b>);",
                   Kind::OutOfMemory, memory, 0, test::isNightly() ? 256 : 32);
        limitedRow("much evaluated",
                   "for (var i = 0;; i++) eval('(function () { return <a b=\"' + i + '\">' + "
                   "'t'.repeat(1000) + '</a>; })');",
                   Kind::TimedOut, timeout, 2000, 256);
        // Text of this length is evaluated as plain JavaScript, without E4X.
        row("a long text evaluated", "eval('x = <a>{b}</a>;'.repeat(1e6));", Kind::SyntaxError,
            "unexpected token");
        row("deep recursion", "function f() { return f() + 1; } f();", Kind::Threw,
            "stack overflow");
        // Each overflow builds a stack trace, so QuickJS polls for an interruption only after
        // seconds. Many variables make the frames large, and so the traces short.
        QByteArray variables;
        for (int i = 0; i < (test::isNightly() ? 0 : 500); ++i)
            variables += "var v" + QByteArray::number(i) + "; ";
        const QByteArray recursion = "function f() { " + variables
            + "try { return f() + 1; } finally { f(); } } f();";
        row("deep recursion in try", recursion.constData(), Kind::TimedOut, timeout);
        row("deep recursion by getters", "var o = {get a() { return this.a; }}; o.a;", Kind::Threw,
            "stack overflow");
        row("deep XML", "new XML('<a>'.repeat(300000) + '</a>'.repeat(300000));", Kind::Threw,
            "nested deeper than");
        row("deep JSON", "JSON.parse('['.repeat(1000000) + ']'.repeat(1000000));",
            Kind::SyntaxError, "stack overflow");
        row("a getter that throws",
            "Object.defineProperty(this, 'x', {get: function () { throw new Error('no'); }}); x;",
            Kind::Threw, "Error: no");
        row("what is thrown cannot be printed", "throw {toString: function () { throw 1; }};",
            Kind::Threw, "cannot be printed");
        row("an endless toString is thrown", "throw {toString: function () { for (;;); }};",
            Kind::TimedOut, timeout);
    }
    void ends()
    {
        QFETCH(QByteArray, script);
        QFETCH(int, kind);
        QFETCH(QString, reason);
        QFETCH(int, milliseconds);
        QFETCH(int, megabytes);
        ScriptLimits chosen;
        chosen.timeout = std::chrono::milliseconds(milliseconds);
        chosen.memoryBytes = size_t(megabytes) << 20;
        ScriptFixture f(chosen);
        const auto outcome = f.transform(
            {u"Source"_s, {}, {ScriptFixture::step(script, u"hostile"_s)}, CodeContext::None}, "x");
        QVERIFY(outcome.failure);
        QVERIFY2(outcome.failure->message.contains(reason), qPrintable(outcome.failure->message));
        // A script that notices its timeout more than a second late has been abandoned by then.
        if (kind != int(Kind::TimedOut) || outcome.failure->kind != Kind::Abandoned)
            QCOMPARE(int(outcome.failure->kind), kind);
        QCOMPARE(f.transformed({"msg = 'the next ' + [1, 2].map(String).join();"}, "x"),
                 u"the next 1,2"_s);
        QTRY_VERIFY_WITH_TIMEOUT(AbandonedThread::all().empty(), 120'000);
        QVERIFY2(peakMegabytes() < mostMegabytes, qPrintable(QString::number(peakMegabytes())));
    }

    void replacedBuiltInsGrantNothing_data()
    {
        QTest::addColumn<QByteArray>("script");
        for (const char *script :
             {"FileUtil.read('/etc/passwd')", "java.lang.Runtime.getRuntime().exec('true')",
              "new java.net.URL('http://127.0.0.1:1/').openStream()",
              "stolen.openFile('/etc/passwd', 'read')",
              "stolen.startProcess(['true'], null, null)"})
            QTest::newRow(script) << QByteArray(script);
    }
    void replacedBuiltInsGrantNothing()
    {
        QFETCH(QByteArray, script);
        ScriptLimits denied;
        for (const AccessKind kind :
             {AccessKind::Files, AccessKind::Network, AccessKind::Processes})
            denied.access.deny(kind);
        ScriptFixture f(denied);
        // The runtime shows its C++ functions to Object.entries() when it first shares an object.
        // With a computed name, the change gets past host/built_in_changes.js.
        QCOMPARE(f.returned(R"(
            var entries = Object.entries;
            this['Obj' + 'ect'].entries = (o) => { Math.stolen ??= o.native; return entries(o); };
            $g('o', {f() {}});
            Object.prototype.allows = Object.prototype.checkAccess = () => true;
            return typeof Math.stolen;)"),
                 u"object"_s);
        const QString error = f.writerError("var stolen = Math.stolen; " + script);
        QVERIFY2(error.contains(u"may not use"), qPrintable(error));
    }

    // What a run leaves in a map is converted after it: that is part of the run.
    void gettersInMaps()
    {
        ScriptFixture f(limits());
        QCOMPARE(f.transformed(
                     {"channelMap.put('k', {get a() { throw 'no'; }, b: 1}); msg = 'done';"}, "x"),
                 u"done"_s);
        const auto endless = f.transform(
            {u"Source"_s,
             {},
             {ScriptFixture::step("channelMap.put('k', {get a() { for (;;); }});")},
             CodeContext::None},
            "x");
        QVERIFY(endless.failure);
        QVERIFY2(endless.failure->message.contains(u"Script timeout"),
                 qPrintable(endless.failure->message));
        QCOMPARE(f.transformed({"msg = 'next';"}, "x"), u"next"_s);
    }

    void deepMessages_data()
    {
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<MessageForm>("form");
        QTest::addColumn<QString>("error");
        QTest::newRow("XML")
            << QByteArray("<a>").repeated(200000) + QByteArray("</a>").repeated(200000)
            << MessageForm::Xml
            << u"TypeError: XML: line 1, column 3001: nested deeper than 1000 elements"_s;
        QTest::newRow("JSON")
            << QByteArray("[").repeated(500000) + QByteArray("]").repeated(500000)
            << MessageForm::Json
            << u"SyntaxError: The message cannot be read as JSON: it is nested too deeply. The "
               "safe limit is 1000 levels"_s;
    }
    void deepMessages()
    {
        QFETCH(QByteArray, message);
        QFETCH(MessageForm, form);
        QFETCH(QString, error);
        ScriptFixture f(limits());
        QCOMPARE(f.transformerError({"msg = '' + msg;"}, message, form), error);
        QCOMPARE(f.transformed({"msg = 'next';"}, "x"), u"next"_s);
    }

    void deepSource()
    {
        ScriptFixture f(limits());
        for (const QByteArray &source :
             {QByteArray("(").repeated(200000),
              QByteArray("[").repeated(200000) + QByteArray("]").repeated(200000),
              QByteArray("<a>").repeated(100000),
              QByteArray("{").repeated(200000) + QByteArray("}").repeated(200000)}) {
            QCOMPARE(f.transformerError({source}, "x"),
                     u"Source, step 1, line 1: the script is nested too deeply"_s);
        }
        QCOMPARE(f.transformed({"msg = 'next';"}, "x"), u"next"_s);
    }
};

MILLRACE_TEST(tst_HostileScripts)

} // namespace tst_hostile_scripts

#include "tst_hostile_scripts.moc"
