// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

namespace tst_script_errors {

using namespace millrace;

ScriptFailure failureOf(const QByteArray &script)
{
    ScriptFixture f;
    const FilterTransformerSource source{
        u"Source"_s,
        {},
        {ScriptFixture::step("var a = {b: {total() {}}}, u, s = 'x';"),
         ScriptFixture::step(script)}};
    return f.transform(source, "<r><p>secret</p></r>", MessageForm::Xml)
        .failure.value_or(ScriptFailure{});
}

class tst_ScriptErrors : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void namesTheFunction_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<QString>("message");
        QTest::addColumn<QString>("position");
        const auto row = [](const char *script, const QString &message, int line, int column) {
            QTest::newRow(script) << QByteArray(script) << u"TypeError: "_s + message
                                  << u"line %1, column %2:"_s.arg(line).arg(column);
        };
        const QString missing = u"Cannot find function foo in object a.b."_s;
        row("a.b.foo(s.trim())", missing, 1, 5);
        row("s.concat(a.b.foo ())", missing, 1, 14);
        row("return s.trim(),\n  a.b.foo(1)", missing, 2, 7);
        row("return s ? a.b.foo() : s.trim()", missing, 1, 16);
        row("return u ? s.trim() : a.b.foo()", missing, 1, 27);
        row("[1].map(x => a.b.foo())", missing, 1, 18);
        row("'é😀'; msg..p == msg.@q + a.b.foo()", missing, 1, 30);
        row("<x>\n{s}{a.b.foo()}</x>", missing, 2, 9);
        row("try { a.b.foo() } catch (e) { throw e }", missing, 1, 11);
        row("u()", u"u is not a function."_s, 1, 1);
        row("new a.c(1)", u"Cannot find function c in object a."_s, 1, 7);
        row("a[s]()", u"a[s] is not a function."_s, 1, 1);
        row("msg['p'].foo()", u"Cannot find function foo in object msg['p']."_s, 1, 10);
        row("s.length()", u"Cannot find function length in object s."_s, 1, 3);
        row("msg.p[3]['q.1'].r", u"Cannot read property \"q.1\" from undefined"_s, 1, 9);
        row("u[s + 'secret']", u"Cannot read property [s + '******'] from undefined"_s, 1, 2);
        row("u['k'] += 1", u"Cannot read property \"k\" from undefined or null"_s, 1, 2);
        row("a.c.trim()", u"Cannot call method \"trim\" of undefined"_s, 1, 4);
        row("[1].map(u)", u"not a function"_s, 1, 8);
        row("channelMap.putt(s, s)",
            u"Cannot find function putt in object channelMap. Did you mean put?"_s, 1, 12);
        row("s.toUppercase()",
            u"Cannot find function toUppercase in object s. Did you mean toUpperCase?"_s, 1, 3);
        row("msg.p.lenght()",
            u"Cannot find function lenght in object msg.p. Did you mean length?"_s, 1, 7);
    }
    void namesTheFunction()
    {
        QFETCH(QByteArray, script);
        const ScriptFailure failure = failureOf(script);
        QTEST(failure.message, "message");
        QTEST(failure.stack.section(u'\n', 0, 0).trimmed(), "position");
    }

    void storedTextShowsTheLineWithoutStrings()
    {
        const QString text =
            failureOf("\n\ts.concat('pässword').foo(msg['p']);\r\nu = 1;").text(u"Transformer"_s);
        QCOMPARE(text.section(u'\n', 0, 5),
                 u"Transformer error\n"
                 "ERROR SOURCE:\tstep 2, line 2\n"
                 "ERROR MESSAGE:\tTypeError: Cannot find function foo in object "
                 "s.concat('********').\n"
                 "    line 2, column 23:\n"
                 "        s.concat('********').foo(msg['p']);\n"
                 "                             ^"_s);
    }

    void otherErrors()
    {
        QCOMPARE(failureOf("chanelMap.put(s, s)").message,
                 u"ReferenceError: \"chanelMap\" is not defined. Did you mean channelMap?"_s);
        QCOMPARE(failureOf("var patient; pateint.x").message,
                 u"ReferenceError: \"pateint\" is not defined. Did you mean patient?"_s);
        QCOMPARE(failureOf("throw new TypeError('not a function')").message,
                 u"TypeError: not a function"_s);
        QCOMPARE(failureOf("new XML('<a><b></a>')").message,
                 u"TypeError: XML: line 1, column 7: <b> is closed by </a>"_s);
        QCOMPARE(failureOf("throw s").stack,
                 u"    line 1, column 7:\n        throw s\n              ^"_s);
    }

    void caughtErrorNamesTheFunction()
    {
        ScriptFixture f;
        QCOMPARE(f.returned("try { channelMap.putt() } catch (e) { return e.message }"),
                 u"Cannot find function putt in object channelMap."_s);
        QCOMPARE(f.returned("var u; try { u() } catch (e if /^u is/.test(e.message)) { return 1 }"),
                 u"1"_s);
    }
};

MILLRACE_TEST(tst_ScriptErrors)

} // namespace tst_script_errors

#include "tst_script_errors.moc"
