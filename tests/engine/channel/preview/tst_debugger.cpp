// SPDX-License-Identifier: GPL-3.0-or-later
// Tests breakpoints, stepping and the inspection of paused scripts.
#include "tests/engine/services/preview_fixture.h"
#include "tests/support/test_main.h"

namespace tst_debugger {

using namespace millrace;
using namespace millrace::test;
using Kind = SourceLocation::Kind;

Breakpoint inStep(int index, int line)
{
    return {{0, {CodeContext::SourceFilterTransformer, Kind::Step, index, {}, line}}};
}

Breakpoint inTemplate(int line)
{
    return {{0, {CodeContext::None, Kind::CodeTemplate, 0, u"Library / Template"_s, line}}};
}

class TestDebugger : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        f = std::make_unique<PreviewFixture>();
        f->setTemplate("function outer(text) {\n"
                       "    let inner = [text].map(t => upper(t))[0];\n"
                       "    return inner;\n"
                       "}\n"
                       "function upper(s) {\n"
                       "    // A breakpoint here moves down.\n"
                       "    return s.toUpperCase();\n"
                       "}");
    }

    void stepsThroughScripts()
    {
        f->addStep("var a = outer('x');\nvar b = upper(a) + outer(a);\nvar c = 3;");
        f->addStep("var d = outer('y');");
        PreviewFixture::addStep(f->destination(), "var e = 5;\ndebugger;");
        QCOMPARE(start({}, DebugStep::Into), u":1"_s);
        QCOMPARE(step(DebugStep::Into), u"outer:2 :1"_s);
        QCOMPARE(step(DebugStep::Into), u"upper:7 outer:2 :1"_s);
        QCOMPARE(step(DebugStep::Out), u"outer:3 :1"_s);
        QCOMPARE(step(DebugStep::Over), u":2"_s);
        QCOMPARE(step(DebugStep::Into), u"upper:7 :2"_s);
        QCOMPARE(step(DebugStep::Into), u"outer:2 :2"_s);
        QCOMPARE(step(DebugStep::Out), u":3"_s);
        QCOMPARE(step(DebugStep::Over), u":1"_s);
        QCOMPARE(m_state.stack[0].position.location.index, 1);
        QCOMPARE(step(DebugStep::Over), u":1"_s);
        QVERIFY(m_state.stack[0].position.connector != sourceMetaDataId);
        QCOMPARE(step(DebugStep::Continue), u":2"_s);
        QCOMPARE(step(DebugStep::Continue), QString());
        QCOMPARE(connectorOf(m_state.result, 1).status, MessageStatus::Sent);
        QCOMPARE(service().debugEvaluate(m_state.session, 0, u"1"_s).result().error().code,
                 ErrorCode::NotFound);
    }

    void pausesOnlyIfTheConditionHolds()
    {
        f->addStep("for (var n = 0; n < 5; n++)\n    upper('a' + n);\nvar last = 1;");
        const Breakpoint third{inTemplate(7).position, u"s == 'a2' // The third."_s};
        QCOMPARE(start({third}), u"upper:7 :2"_s);
        QCOMPARE(evaluate(1, u"n"_s)->text, u"2"_s);
        QCOMPARE(step(DebugStep::Out, {third}), u":2"_s);
        // A condition that is not met does not disturb a step.
        QCOMPARE(step(DebugStep::Over, {third}), u":2"_s);
        QCOMPARE(evaluate(0, u"n"_s)->text, u"4"_s);
        QCOMPARE(step(DebugStep::Continue, {{inStep(0, 3).position, u"missing.name"_s}}), u":3"_s);
        QCOMPARE(step(DebugStep::Continue), QString());
    }

    void pausesWhereAnExceptionEndsTheScript()
    {
        const std::vector<Breakpoint> exceptions{{{}, {}, Breakpoint::Kind::Exception}};
        f->addStep("try { upper(); } catch (e) {}\nvar kept = 7;\nouter(kept);");
        QCOMPARE(start(exceptions), u"upper:7 outer:2 :3"_s);
        QCOMPARE(evaluate(0, u"s"_s)->text, u"7"_s);
        QCOMPARE(m_state.result.errors.size(), size_t(1));
        QCOMPARE(step(DebugStep::Continue, exceptions), QString());
        QCOMPARE(connectorOf(m_state.result, 0).status, MessageStatus::Error);
        QCOMPARE(start({}), QString());
    }

    void aCallThatHasReturnedIsNotPartOfTheException()
    {
        f->addStep("var a = 1;\nvar b = outer('x') + missing;");
        QCOMPARE(start({{{}, {}, Breakpoint::Kind::Exception}}), u":2"_s);
        QCOMPARE(step(DebugStep::Continue), QString());
    }

    void inspectsEachFrame()
    {
        f->addStep("var first = 1; implicit = new java.util.HashMap(); implicit.put('k', [7]);");
        f->addStep("var name = msg.PID['PID.5']['PID.5.1'].toString(); logger.info(name);\n"
                   "$c('result', outer(name));");
        QCOMPARE(start({inTemplate(6)}), u"upper:7 outer:2 :2"_s);
        QCOMPARE(m_state.result.log.at(0).text, u"Doe"_s);
        QCOMPARE(child(m_state.stack[0].variables, u"s"_s).text, u"\"Doe\""_s);
        QCOMPARE(child(m_state.stack[1].variables, u"text"_s).type, u"string"_s);
        QCOMPARE(child(m_state.stack[1].variables, u"inner"_s).name, QString());
        const int top = m_state.stack[2].variables;
        QCOMPARE(child(top, u"name"_s).text, u"\"Doe\""_s);
        QCOMPARE(child(top, u"first"_s).text, u"1"_s);
        QCOMPARE(child(top, u"implicit"_s).type, u"java.util.HashMap"_s);
        QCOMPARE(child(child(top, u"implicit"_s).reference, u"k"_s).text, u"[7]"_s);
        QCOMPARE(child(child(top, u"connectorMap"_s).reference, u"mirth_type"_s).text,
                 u"\"ADT-A01\""_s);

        DebugValue node = child(top, u"msg"_s);
        for (const char *name : {"PID", "PID.5", "PID.5.2"})
            node = child(node.reference, QLatin1String(name));
        QCOMPARE(node.text, u"\"Jane\""_s);
        QCOMPARE(node.reference, 0);
        const DebugValue list = *evaluate(2, u"msg..OBX.(@a != 'b')"_s);
        QCOMPARE(list.type, u"XMLList"_s);
        QCOMPARE(child(list.reference, u"[1]"_s).type, u"XML"_s);

        QCOMPARE(evaluate(1, u"upper(text)"_s)->text, u"\"DOE\""_s);
        QVERIFY(evaluate(0, u"text"_s).error().message.contains(u"not defined"_s));
        QCOMPARE(evaluate(0, u"s +"_s).error().code, ErrorCode::Script);
        QCOMPARE(evaluate(3, u"1"_s).error().code, ErrorCode::NotFound);
        QVERIFY(evaluate(0, u"s = 'roe'"_s));
        QCOMPARE(step(DebugStep::Out), u"outer:3 :2"_s);
        QCOMPARE(service().debugChildren(m_state.session, top).result().error().code,
                 ErrorCode::NotFound);
        step(DebugStep::Continue);
        QCOMPARE(connectorOf(m_state.result).channelMap.value(u"result"_s).toText(), u"ROE"_s);
    }

    void pausesOncePerPassAndOnlyInItsScript()
    {
        f->addStep("for (var i = 0; i < 2; i++) {\n a = 1; b = 2;\n}");
        f->addStep("\nc = 1;");
        PreviewFixture::addStep(f->destination(), "\nd = 1;");
        QCOMPARE(start({inStep(0, 2)}), u":2"_s);
        QCOMPARE(step(DebugStep::Continue, {inStep(0, 2)}), u":2"_s);
        QCOMPARE(evaluate(0, u"i"_s)->text, u"1"_s);
        QCOMPARE(step(DebugStep::Continue, {inStep(0, 2)}), QString());
    }

    void stepsOverAFunctionOfTheGlobalDeployScript()
    {
        f->setup.globalScripts.emplace().deploy = u"$g('f', function f(x) {\n return x + 1; });"_s;
        f->addStep("var a = $g('f')(1);\nvar b = $g('f')(a);");
        QCOMPARE(start({inStep(0, 1)}), u":1"_s);
        QCOMPARE(step(DebugStep::Over), u":2"_s);
        step(DebugStep::Into);
        QCOMPARE(m_state.stack.at(0).position.location.context, CodeContext::GlobalDeploy);
        QCOMPARE(evaluate(0, u"x"_s)->text, u"2"_s);
    }

    void survivesAnEndlessWatch()
    {
        f->setup.timeout = std::chrono::seconds(2);
        f->addStep("$c('a', 1);");
        start({}, DebugStep::Into);
        QCOMPARE(evaluate(0, u"for (;;);"_s).error().code, ErrorCode::Script);
        step(DebugStep::Continue);
        QCOMPARE(connectorOf(m_state.result).status, MessageStatus::Transformed);
    }

    void endsInEveryState()
    {
        f->addStep("debugger;\nfor (;;) {}");
        start({});
        const DebugSessionId paused = m_state.session;
        service().endDebugging(paused);
        QCOMPARE(service().resumeDebugging(paused, {}, {}).result().error().code,
                 ErrorCode::NotFound);
        start({});
        const auto running = service().resumeDebugging(m_state.session, {}, DebugStep::Continue);
        QCOMPARE(evaluate(0, u"1"_s).error().code, ErrorCode::Busy);
        service().endDebugging(m_state.session);
        QCOMPARE(running.result().error().code, ErrorCode::NotFound);
        start({}); // The engine's destructor ends this one.
    }

    void probesKeepTheMeaning_data()
    {
        QTest::addColumn<QByteArray>("script");
        for (const char *script :
             {"if (1) if (0) r = 1\n else r = 2\n else r = 3",
              "r = 0; a: for (var i = 0; i < 3; i++) b: for (;;) { r += i; continue a }",
              "r = 0; do r++\n while (r < 3) r += 'x'",
              "'use strict'; var r; try { z = 1 } catch (e) { r = e.name }",
              "function g() { 'use strict'; return this } r = typeof g()",
              "var g = function() {}, h = () => 1, k = class {}; r = g.name + h.name + k.name",
              "function g(a) { var b = a + 1; if (b) return b } r = g.toString()",
              "r = g(); function g() { return arguments.length + '' + typeof this }",
              "if (1) const c = 1 + 1; c = 5; r = c",
              "switch (1 + 1) { case 2: r = 'a'; default: r += 'b' }",
              "r = [x * 2 for each (x in [1, 2]) if (function() { return x > 1 }())].join()",
              "r = <a>{function() { var v = 1 + 1; return v }()}</a>.toXMLString()",
              "with (<a b='1'><c>2</c></a>) r = c + @b",
              "let (a = 1 + 1) r = a",
              "function g() { yield 1; var x = yield 2 } r = g().next()",
              "function g() { default xml namespace = 'u'; return <a/> } r = g().namespace()",
              "var a = 1, b = 2; [a, b] = [b, a]; r = a + ',' + b",
              "/(b)/.test('abc'); var o = {a: new java.util.Date(0)}; r = RegExp.$1",
              "var n = 0, o = {toString: function() { return ++n }}, p = o; r = n",
              "try { throw 'a' } catch (e if e == 'b') { r = 1 } catch (e) { r = e }",
              "var local = 4; r = eval('local' + '+ 1'); eval('var made = ' + r); r += made",
              "r = msg.OBX.(function(n) { return n == 2 }(elements()[0].*))['OBX.5'].*.toString()"})
            QTest::newRow(script) << QByteArray(script);
    }
    void probesKeepTheMeaning()
    {
        QFETCH(QByteArray, script);
        f->addStep(script + "\n;$c('r', String(r));");
        const ConnectorMessage plain = connectorOf(f->run(PreviewRequest::Detail::Results));
        QCOMPARE(plain.processingError, QString());
        QCOMPARE(start({}), QString());
        QCOMPARE(connectorOf(m_state.result).processingError, QString());
        QCOMPARE(connectorOf(m_state.result).channelMap.value(u"r"_s).toText(),
                 plain.channelMap.value(u"r"_s).toText());
    }

private:
    PreviewService &service() { return f->engine->preview(); }

    // Returns the call stack as "function:line", or an empty string at the end.
    QString arrive(const QFuture<Result<DebugState>> &future)
    {
        m_state = *future.result();
        QStringList frames;
        for (const DebugFrame &frame : m_state.stack)
            frames << u"%1:%2"_s.arg(frame.function).arg(frame.position.location.line);
        return frames.join(u' ');
    }
    QString start(const std::vector<Breakpoint> &breakpoints, DebugStep how = DebugStep::Continue)
    {
        return arrive(service().startDebugging(f->request(), breakpoints, how));
    }
    QString step(DebugStep how, const std::vector<Breakpoint> &breakpoints = {})
    {
        return arrive(service().resumeDebugging(m_state.session, breakpoints, how));
    }
    Result<DebugValue> evaluate(int frame, const QString &expression)
    {
        return service().debugEvaluate(m_state.session, frame, expression).result();
    }
    // Returns an empty value if there is no such child.
    DebugValue child(int reference, const QString &name)
    {
        const auto children = service().debugChildren(m_state.session, reference).result();
        if (!children)
            return {};
        const auto found = std::ranges::find(*children, name, &DebugValue::name);
        return found == children->end() ? DebugValue() : *found;
    }

    std::unique_ptr<PreviewFixture> f;
    DebugState m_state;
};

MILLRACE_TEST(TestDebugger)

} // namespace tst_debugger

#include "tst_debugger.moc"
