// SPDX-License-Identifier: GPL-3.0-or-later
// In these scripts, # stands for each use of the variable `a` that is to be renamed to `b`.

#include "engine/authoring/variable_rename.h"
#include "engine/base/literals.h"
#include "tests/support/test_main.h"

namespace tst_variable_rename {

using namespace millrace;

QByteArray renamed(QByteArray script, qsizetype position, const QString &name = u"b"_s,
                   const authoring::ScriptNeighbors &neighbors = {})
{
    const auto edits = authoring::renameVariable(script.replace('#', 'a'), position, name,
                                                 neighbors);
    if (!edits)
        return "refused";
    for (auto edit = edits->rbegin(); edit != edits->rend(); ++edit)
        script.replace(edit->start, edit->end - edit->start, edit->text);
    return script;
}

class TestVariableRename : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void followsScopes_data()
    {
        QTest::addColumn<QByteArray>("script");
        for (const char *script :
             {R"js(var # = 1; f(#, x.a, "a", /a/, {a: #}); // a)js",
              "var #; function f(a) { return a; } # = 2;",
              "function f(#) { return () => #; } var a;", "function #(a) { return a; } #(1);",
              "var f = function #() { #(); }; a();", "try {} catch (#) { f(#); } a;",
              "for (let # = 0; # < 2; ++#) f(#); var a;",
              "for each (var # in msg.a) f(#.@a, #..a);",
              "var #; x = <a a={#}>a{#}</a>; y = `a${#}`;",
              "var #; a: for (;;) { f(c ? # : #); break a; }",
              "var #; x = {a() {}, get a() {}, [#]: 1, ...#};",
              R"js(f(#); if (x) { var # = "ü"; } f(#);)js", "f(# => # + 1, (a, c) => a);",
              "var [#, {a: c}] = x; switch (c) { case #: f(); }",
              R"js(var # = new Namespace("u"); f(msg.#::a);)js",
              "const # = 1; function f() { const a = 2; return a; } f(#);",
              "var #; function f() { function a() {} a(); }", "x = [# * 2 for each (# in y)]; a;"})
            QTest::newRow(script) << QByteArray(script);
    }

    void followsScopes()
    {
        QFETCH(QByteArray, script);
        for (qsizetype at = script.indexOf('#'); at >= 0; at = script.indexOf('#', at + 1)) {
            QCOMPARE(renamed(script, at), QByteArray(script).replace('#', 'b'));
            QCOMPARE(renamed(script, at + 1), renamed(script, at));
        }
    }

    void keepsTheNamesOfProperties()
    {
        QCOMPARE(renamed("var {a = 1} = x; f({c, a});", 5), "var {a: b = 1} = x; f({c, a: b});");
    }

    void refusesWhatCouldChangeTheResult()
    {
        for (const QByteArray script :
             {"f(#);", "var a; x.#;", "var #, b;", "var #; function f() { return b; }",
              R"js(var #; eval("a");)js", "var #; with (x) a;", "var #; x.(a == 1);", "var #; (",
              "{ const # = 1; } f(a);", "try {} catch (#) { var a = 1; } f(a);",
              "var #; let (a = a) { f(a); }"})
            QVERIFY2(renamed(script, script.indexOf('#')) == "refused", script.constData());
        for (const QString &name :
             u"|1a|a b|a,c|if|let|this|null|arguments|undefined|tmp"_s.split(u'|'))
            QVERIFY2(renamed("var a;", 4, name) == "refused", qPrintable(name));
        QCOMPARE(renamed("var msg = 1;", 4), "refused");
    }

    void respectsOtherScripts()
    {
        for (const char *other : {"f(a)", "var a = a || 0;", "var b;", "a +", "eval('a')"})
            QCOMPARE(renamed("var a;", 4, u"b"_s, {{other}}), "refused");
        QCOMPARE(renamed("var a;", 4, u"b"_s, {{"x.a; function f(a) {}"}}), "var b;");
        QCOMPARE(renamed("var a;", 4, u"b"_s, {.isLibrary = true}), "refused");
        QCOMPARE(renamed("function f(a) {}", 11, u"b"_s, {.isLibrary = true}), "function f(b) {}");
    }
};

MILLRACE_TEST(TestVariableRename)

} // namespace tst_variable_rename

#include "tst_variable_rename.moc"
