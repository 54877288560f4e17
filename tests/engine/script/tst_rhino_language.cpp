// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/engine/script/compact_script.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

namespace tst_rhino_language {

using namespace millrace;

void row(const char *script, const char *expected)
{
    QTest::newRow(script) << QByteArray(script) << QString::fromUtf8(expected);
}

void columns()
{
    QTest::addColumn<QByteArray>("script");
    QTest::addColumn<QString>("expected");
}

// Runs the current row as it is and without optional whitespace.
void runRow()
{
    QFETCH(QByteArray, script);
    ScriptFixture f;
    QTEST(f.returned(script), "expected");
    QTEST(f.returned(compactScript(script)), "expected");
}

// Like runRow(), for a script that may return any value.
void runRowAsText()
{
    QFETCH(QByteArray, script);
    ScriptFixture f;
    for (const QByteArray &body : {script, compactScript(script)})
        QTEST(f.returned("return String(function () {" + body + "}())"), "expected");
}

class tst_RhinoLanguage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void compacts()
    {
        QCOMPARE(compactScript("try {\n throw ('a b'); // c\n} catch (e) { x = a + +b\n"
                               " return <a b='c'> { d } </a> }"),
                 "try{throw('a b');}catch(e){x=a+ +b\nreturn<a b='c'> {d} </a>}");
    }

    void spacing_data()
    {
        columns();
        row("try { throw ('x') } catch (e) { return e }", "x");
        row("try { throw (new Error('x')) } catch (e) { return e.message }", "x");
        row("try { throw 'x' } catch (e if (e == 'y')) { } catch (e) { return e }", "x");
        row("try { throw [1] } catch (e) { return e[0] }", "1");
        row("try { throw <a>1</a> } catch (e) { return e.text() }", "1");
        row("return <a>1</a>.toString()", "1");
        row("return <><a/><b/></>.length()", "2");
        row("return <a>{1e3.toFixed(1)}</a>.toString()", "1000.0");
        row("var x = <a><b>1</b></a>; return (x)..b.length()", "1");
        row("var x = <a><b c='1'/></a>; return (x).b.(@c == 1).length()", "1");
        row("var x = <a>1</a>; return (x) == 1", "true");
        row("var x = <a>1</a>; return (x) != 1", "false");
        row("var x = <a/>; return ((x) + x).length()", "2");
        row("var x = <a/>; return typeof (x) + typeof <b/> + typeof [x][0]", "xmlxmlxml");
        row("var x = <a/>, o = {a: 1}; if (!o) ; else (o).a += o.a; return o.a", "2");
        row("var x = <a/>, o = {a: 1}; do (o).a += o.a; while (0); return o.a", "2");
        row("var x = <a/>; switch (true) { case (x) == x: return 'same' }", "same");
        row("return 'b' in <a><b/></a>", "true");
        row("return void <a/> === undefined", "true");
        row("var r = ''; for each (var [a] in [[1], [2]]) r += a; return r", "12");
        row("var r = ''; for each (var a in <><b>1</b></>) r += a; return r", "1");
        row("var r = ''; for (var a of <><b>1</b></>) r += a; return r", "1");
        row("function* g() { yield <a>1</a> } return g().next().value.text()", "1");
        row("return [a * 2 for each (a in [1, 2])].join()", "2,4");
        row("var x = <a><b/></a>; return delete (x)..b && x.*.length()", "0");
        row("default xml namespace = 'u'; return <a/>.name().uri", "u");
        row("return eval('try{throw(1)}catch(e){e}')", "1");
        row("var a\xE2\x80\x8B = 1; return a", "1");
        // Line breaks end the same statements as before.
        row("var x = <a/>, y = 1\ntypeof x\nreturn y", "1");
        row("var x = <a/>, i = 0, y = x == i++\n(i = 5)\nreturn i", "5");
        row("const a\n[1].length\nreturn typeof a", "undefined");
        row("const a = 1\na = 2\nreturn a", "1");
        row("var x = <a b='1'/>; x\n.@b++\nreturn x.@b.toString()", "2");
        row("var x = <a><b/></a>; return delete\nx..b", "true");
        row("var x = <a/>; if (x) x.@b = 1\nelse x.@b = 2\nreturn x.@b.toString()", "1");
        row("var b = [1 +\na for each (a in [1])]\nreturn new Error().lineNumber", "3");
        row("var b = <a>\n{1\n}\n</a>\nreturn new Error().lineNumber", "5");
    }
    void spacing() { runRow(); }

    void literalReplace_data()
    {
        columns();
        row("return 'a&b&&'.replace(/&/g, '&amp;') + 'aaa'.replace(/aa/g, 'b')",
            "a&amp;b&amp;&amp;ba");
        row(R"(return 'a\r\nb.c/d\\'.replace(/\r\n/g, '').replace(/\./g, '-').replace(/\/d\\/g, '!'))",
            "ab-c!");
        row(R"(return 'a.1d'.replace(/\d/g, '#').replace(/a./g, 'x'))", "x#d");
        row("return 'aAa'.replace(/a/, '1') + 'aAa'.replace(/a/gi, '2') + 'aba'.replace(/a/gy, "
            "'3')",
            "1Aa2223ba");
        row("return 'ab'.replace(/a/g, '[$&$$]') + 'ab'.replace(/a/g, () => '$&')", "[a$]b$&b");
        row(R"(return escape('\ufeff\u00e9-\ud83d-\ude00\0-'.replace(/-/g, '')))",
            "%uFEFF%E9%uD83D%uDE00%00");
        row("var r = /a/g; r.lastIndex = 2; return 'aba'.replace(r, 'x') + r.lastIndex", "xbx0");
        row("'abc'.replace(/b/g, 'x'); return RegExp.leftContext + RegExp.lastMatch", "ab");
        row("return '' + 'aa'.repeat(100).replace(/a/g, 'b'.repeat(100000)).length", "20000000");
    }
    void literalReplace() { runRow(); }

    // With a limit, the standard function does the work.
    void splitsAsTheStandard()
    {
        ScriptFixture f;
        QCOMPARE(f.returned(R"(var text = '\r\nMSH|a||b\rPID|1\n\nOBX|\ud83d\ude00 x\r\n';
            return [/\r\n|\n|\r/, /\|/g, /\|/y, /(\|)|(\n)/, /(?:)/, /(?:)/u, /\|*/, /\|*?/, /^/m, /$/,
                    /(?=[A-Z]{3})/, /(?<=\|)/, /pid/i, /\b/, /none/, /[^]*/].filter(pattern =>
                uneval(text.split(pattern)) !== uneval(text.split(pattern, 1000))).join())"),
                 QString());
        QCOMPARE(f.returned("'a long text, with a comma'.split(/(,)/); return RegExp.$1"),
                 QStringLiteral(","));
    }

    void declarations_data()
    {
        columns();
        row("const a = 1; a = 2; return a", "1");
        row("const a = 1; return [a = 2, a++, ++a, a += 5, a].join()", "2,1,2,6,1");
        row("const a = 1; var b; [a, b] = [2, 3]; ({a} = {a: 4}); return a + b", "4");
        row("const a = 1; (function () { a = 3 })(); for (a in {b: 1}) ; return a", "1");
        row("const a = 1; var x = <a>{a = 2}</a>; a += x; return x + ',' + a", "2,1");
        row("const {a, b: [c]} = {a: 1, b: [2]}; a = c = 4; return a + c", "3");
        row("const a; a = 2; return typeof a", "undefined");
        row("if (true) { const a = 1; } return a", "1");
        row("if (true) const a = 1; return a", "1");
        row("if (true) let a = 1; return a", "1");
        row("if (false) ; else let a = 1, [b] = [2]; return a + b", "3");
        row("var a = 1; { if (false) let a = 2; var r = typeof a } return r + a", "undefined1");
        row("for (var i = 0; i < 1; i++) { if (true) let a = 2; return a }", "2");
        row("b: let a = 1; with ({}) let c = 2; return a + c", "3");
        row("for (var i = 0; i < 1; i++) function f() { return 1 } return f()", "1");
        row("do function f() { return 1 } while (false); return f()", "1");
        row("while (false) function f() { } return typeof f", "undefined");
        row("if (false) { const a = 1 } a = 2; return typeof a", "undefined");
        row("try { const a = 1 } finally { } return (() => a)()", "1");
        row("var r = typeof a; const a = 1; return r", "undefined");
        row("var r = typeof a; let a = 1; return r + a", "undefined1");
        row("a = 2; let a; return a", "2");
        row("let a = a + 1; return a", "NaN");
        row("var r = f(); let a = 1; function f() { return typeof a } return r", "undefined");
        row("var a = 5; { var r = typeof a; let a = 1, [b] = [2]; r += a + b } return r + a",
            "undefined35");
        row("switch (2) { case 1: let a = 1; case 2: a = 2; return a }", "2");
        row("{ let a = 1 } return typeof a", "undefined");
        row("var a = 1; let a = 2; return a", "2");
        row("function f(a) { let a = 2; return a } return f(1)", "2");
        // Other variables of the same name, and properties, remain assignable.
        row("const a = 1; return [(a => ++a)(1), ((b, {a = 0}) => ++a)(0, {}),"
            " (function (a) { return ++a })(2)].join()",
            "2,1,3");
        row("const a = 1; { let a = 1; a++; return a }", "2");
        row("const a = 1; try { throw 1 } catch (a) { a++; return a }", "2");
        row("const a = 1; for (let a = 0; ; a++) if (a) return [a for (a of [7])][0]", "7");
        row("const a = {b: 1}, k = 'b'; a.b++; a[k]++; [a[k]] = [a.b + 1]; return a.b", "4");
        row("const a = 1; var [b = a] = [], {[a]: c = a} = {}; return b + c", "2");
        row("const a = 1; with ({a: 2}) { a = 3; return a }", "3");
        row("'use strict'; const a = 1; try { a = 2 } catch (e) { return e.name }", "TypeError");
        // Modern code that OIE refuses, or in which it repeats the first value.
        row("const a = 1; { const a = 2 } return a", "1");
        row("var r = []; for (var i = 0; i < 3; i++) { const a = i; r.push(() => a) }"
            " return r.map(f => f()).join()",
            "0,1,2");
        row("var a = 1; switch (a) { case 1: let a = 2; return a }", "2");
    }
    void declarations() { runRow(); }

    void redeclarationIsStillAnError()
    {
        ScriptFixture f;
        QCOMPARE(f.writerError("a; let a = 1; let a = 2; return 1"),
                 u"Destination 1 'Lab', line 1: invalid redefinition of lexical identifier"_s);
        QCOMPARE(f.writerError("a; let a = 1; var a = 2; return 1"),
                 u"Destination 1 'Lab', line 1: invalid redefinition of lexical identifier"_s);
        QCOMPARE(f.transformerError({"a; let a;", "a; let a;"}, "x"),
                 u"Source, step 2, line 1: invalid redefinition of lexical identifier"_s);
    }

    void stepsShareDeclarations()
    {
        CodeTemplate constants;
        constants.code = "const limit = 1, hidden = 1;";
        constants.contexts = {CodeContext::SourceFilterTransformer};
        ScriptFixture f({}, {constants});
        QCOMPARE(f.transformed({"const a = 1;", "a = 2; msg = a"}, "x"), u"1"_s);
        QCOMPARE(f.transformed({"if (msg) { const a = 1 }", "msg = a"}, "x"), u"1"_s);
        QCOMPARE(f.transformed({"msg = typeof a", "let a = 1"}, "x"), u"undefined"_s);
        QCOMPARE(f.transformed({"let a = 1", "{ const a = 2 }", "msg = a"}, "x"), u"1"_s);
        QCOMPARE(f.transformed({"var hidden", "limit = hidden = 2; msg = limit + hidden"}, "x"),
                 u"3"_s);
    }

    void iterators_data()
    {
        columns();
        const auto items = [](const QByteArray &expression, const QString &expected) {
            QTest::newRow(expression)
                << "var l = new java.util.ArrayList(), m = new java.util.HashMap(), r = [];"
                   "l.add('a'); l.add('b'); m.put('k', 'v'); var it = "
                    + expression + "; for (var e in it) r.push(e); return r.join('|')"
                << expected;
        };
        items("Iterator(l)", u"a|b"_s);
        items("new Iterator(l)", u"0,a|1,b"_s);
        items("Iterator(l.iterator())", u"a|b"_s);
        items("Iterator(m)", u"k,v"_s);
        items("Iterator(m.entrySet())", u"k=v"_s);
        items("Iterator(m.keySet())", u"k"_s);
        items("Iterator(new java.util.HashSet(l))", u"a|b"_s);
        items("Iterator(new java.lang.String('a,b').split(','))", u"0,a|1,b"_s);
        items("Iterator(Iterator({a: 1}))", u"a,1"_s);
        items("Iterator({a: 1}, true)", u"a"_s);
        items("Iterator(Object.create({z: 1}))", u"z,1"_s);
        items("Iterator(<a><b>1</b><b>2</b></a>.b)", u"0,1|1,2"_s);
        items("Iterator && {a: 1, b: 2}", u"a|b"_s);
        row("var m = new java.util.HashMap(); m.put('k', 'v');"
            " for (var e in Iterator(m.entrySet())) return e.key + e.value",
            "kv");
        row("for each (var [k, v] in Iterator(['x'])) return typeof k + v", "numberx");
        row("try { Iterator([]).next() } catch (e if e instanceof StopIteration) { return '' + e }",
            "[object StopIteration]");
        row("Iterator(null)", "<TypeError: null has no properties.>");
    }
    void iterators() { runRow(); }

    void sourceText_data()
    {
        columns();
        row("return ({a: 1}).toSource()", "({a:1})");
        row("return uneval({'b c': 'x\"\\n\\u00e9\\u20ac', 3: null, n: {z: [1, , {}]}, 'if': -0})",
            "({3:null, 'b c':\"x\\\"\\n\\xe9\\u20ac\", n:{z:[1, , {}]}, 'if':-0})");
        row("return [1, 'a', undefined, , ].toSource()", "[1, \"a\", undefined, , ]");
        row("return 'a'.toSource() + uneval('a')", "(new String(\"a\"))\"a\"");
        row("return uneval([new Date(5), /a/g, <a>1</a>, new Error('x')])",
            "[(new Date(5)), /a/g, <a>1</a>, (new Error(\"x\", \"\"))]");
        row("var c = {}; c.c = c; return c.toSource()", "({c:{}})");
    }
    void sourceText() { runRow(); }

    void dates()
    {
        ScriptFixture f;
        // The expectations hold in any time zone.
        const auto text = [&](const QByteArray &method) {
            return f.returned("return new Date(2024, 6, 3, 21, 6, 40)." + method + "()");
        };
        const int offset = QDateTime(QDate(2024, 7, 3), QTime(21, 6)).offsetFromUtc() / 60;
        const QString zone = f.returned(
            "return DateUtil.formatDate('z', new Date(2024, 6, 3, 21, 6, 40))");
        const QString time = QString::asprintf("21:06:40 GMT%c%02d%02d (", offset > 0 ? '+' : '-',
                                               qAbs(offset) / 60, qAbs(offset) % 60)
            + zone + u')';
        QCOMPARE(text("toString"), u"Wed Jul 03 2024 "_s + time);
        QCOMPARE(text("toTimeString"), time);
        QCOMPARE(text("toLocaleString"), u"July 3, 2024 9:06:40 PM "_s + zone);
        QCOMPARE(text("toLocaleDateString"), u"July 3, 2024"_s);
        QCOMPARE(text("toLocaleTimeString"), u"9:06:40 PM "_s + zone);
        QCOMPARE(f.returned("return Date.parse(String(new Date(1e12)))"), u"1000000000000"_s);
        QCOMPARE(f.returned("return new Date(NaN).toLocaleString()"), u"Invalid Date"_s);
    }

    // The expected values of the next five tests were recorded from OIE's Rhino.
    void errors_data()
    {
        columns();
        row("try { var o; o.a } catch (e) { return e }",
            "TypeError: Cannot read property \"a\" from undefined");
        row("try { var o = null; o['a b'] } catch (e) { return e }",
            "TypeError: Cannot read property \"a b\" from null");
        row("try { var o = {}; o.a[0] } catch (e) { return e.message }",
            "Cannot read property \"0\" from undefined");
        row("try { var o = {}; o['a']['b']() } catch (e) { return e.message }",
            "Cannot call method \"b\" of undefined");
        row("try { var o = null; o.a = 1 } catch (e) { return e.message.split(' to ')[0] }",
            "Cannot set property \"a\" of null");
        row("try { nope() } catch (e) { return e }", "ReferenceError: \"nope\" is not defined.");
        row("try { null.a } catch (e) { return Object.keys(e) }", "message,fileName,lineNumber");
        row("try { throw new Error('empty array') } catch (e) { return JSON.stringify(e) }",
            "{\"message\":\"empty array\"}");
        row("try { new Date(NaN).toISOString() } catch (e) { return e }",
            "RangeError: Date is invalid.");
        row("try { new XML('<a><b></a>') } catch (e) { return e }",
            "TypeError: The element type \"b\" must be terminated by the matching end-tag "
            "\"</b>\".");
        row("try { new XML('<a>R & D</a>') } catch (e) { return e.message }",
            "The entity name must immediately follow the '&' in the entity reference.");
        row("try { new XML('<a>&nbsp;</a>') } catch (e) { return e.message }",
            "The entity \"nbsp\" was referenced, but not declared.");
        row("try { (<root/>).a.name() } catch (e) { return e.message }",
            "name is not a function, it is xml.");
        row("try { JSON.parse('') } catch (e) { return e }", "SyntaxError: Empty JSON string");
        row("try { JSON.parse('{a: 1}') } catch (e) { return e.message }",
            "Unexpected token in object literal");
        row("try { JSON.parse('[1, {\"a\": \"b\"},]') } catch (e) { return e.message }",
            "Unexpected comma in array literal");
        row("try { JSON.parse('{} x') } catch (e) { return e.message }",
            "Expected end of stream at char 3");
        row("try { JSON.parse('[-]') } catch (e) { return e.message }",
            "Unsupported number format: -]");
        row("try { JSON.parse('1', () => { throw new SyntaxError('mine') }) } catch (e) { return e "
            "}",
            "SyntaxError: mine");
        row("function E() { Error.captureStackTrace(this, E) } return typeof new E().stack",
            "string");
    }
    void errors() { runRowAsText(); }

    void builtIns_data()
    {
        columns();
        row("return new Date('2020-03-04T10:00').toISOString()", "2020-03-04T10:00:00.000Z");
        row("return ['2020-03-04 10:00:00', '2020-02-30', '2020-03-04T10:00:00.5Z', "
            "'1'].map(Date.parse)",
            "NaN,NaN,NaN,NaN");
        row("return Date.parse('Wed, 4 Mar 2020 10:00 PM GMT-3:30 (a (b))')", "1583371800000");
        row("var d = new Date(new String('3/4/20 1:02')); return [d.getFullYear(), d.getHours()]",
            "1920,1");
        row("var d = new Date(new Date(5)); return [+d, d instanceof Date, d.constructor === Date]",
            "5,true,true");
        row("/(x)/.test('x'); new Date('2020-03-04'); return RegExp.$1", "x");
        row("return ['Z', 'a b', 'é', 'B', 'ab', 'a', 'A', '1', '_'].sort((a, b) => "
            "a.localeCompare(b))",
            "_,1,a,A,ab,a b,B,é,Z");
        row("return ['a'.localeCompare('C'), 'c'.localeCompare('A'), 'a'.localeCompare('a')]",
            "-1,1,0");
        row("return 'b1 a1 b2 a2 c1 b3 a3 c2 a4 b4'.split(' ').sort((a, b) => a[0] > b[0] ? 1 : "
            "-1)",
            "a1,a2,a3,a4,b1,b2,b3,b4,c1,c2");
        row("return 'thequickbrownfxjmpsvlazydg'.split('').sort((a, b) => a - b || "
            "a.localeCompare(b)).join('')",
            "abcdefghijklmnopqrstuvwxyz");
        row("return [3, undefined, , 1].sort((a, b) => a - b)", "1,3,,");
        row("return Array.join([1, 2], '-') + String.toUpperCase('a')", "1-2A");
    }
    void builtIns() { runRowAsText(); }

    void syntax_data()
    {
        columns();
        row("function g() { var x = yield 1; yield x } var i = g(); i.next(); return "
            "i.next(7).value",
            "7");
        row("function f() { function g() { yield 1 } return g().next().value } return f()", "1");
        row("var x = 5; let (x = x + 1, y = x, z) { return [x, y, typeof z] }", "6,5,undefined");
        row("var x = 5; return (let (x = x + 1) x * 2) + x", "17");
        row("return ['xx{3}', 'xxxxxx'].map(s => /^x{2}{3}$/.test(s))", "true,false");
        row("return 'a{0}'.replace(/{0}/g, 'b')", "ab");
        row(R"(return /^(?:{3}|{4,})x+?{1,2}y\b{5}{2}$/.test('{4,}x{1,2}y{5}}'))", "true");
        row(R"(return /^[(]{2}\*{2}(a){2}[{1}\]]{2}$/.test('((**aa{]'))", "true");
        row("if (false) { f() = 1; a.b().c() += 1; f()++; --f(); (f()) = 1; for (f() in {}) ; }"
            " return 1",
            "1");
        row("var n = 0; function f() { n++ } try { f() = n++ } catch (e) { return e.name + n }",
            "ReferenceError0");
        row("var o = {a: 1}; function f() { return o } f().a = 2; f().a++; return o.a", "3");
        row("var a = [1, 2, 3], r = []; for each (var v in a) { r.push(v); a[2] = 9 } return r",
            "1,2,9");
    }
    void syntax() { runRowAsText(); }

    void functionText_data()
    {
        columns();
        row("function f(a,b){/*c*/if(a)return -a;else if(b){b++}else a='\"'} return f",
            "\nfunction f(a, b) {\n    if (a) {\n        return -a;\n    } else {\n        if (b) "
            "{\n            b++;\n        } else {\n            a = \"\\\"\";\n        }\n    "
            "}\n}\n");
        row("return function(){x:for(;;)switch(1){case a?b:c:default:break x}}",
            "\nfunction () {\nx:\n    for (; ; ) {\n        switch (1) {\n          case a ? b : "
            "c:\n          default:\n            break x;\n        }\n    }\n}\n");
        row("return function(){try{do a();while(0)}catch(e if e){}finally{}}",
            "\nfunction () {\n    try {\n        do {\n            a();\n        } while (0);\n    "
            "}\n    catch (e if e) {\n    }\n    finally {\n    }\n}\n");
        row("return function(k){return<a b={k+1}> {k} </a>..b.(@c==/ /).*}",
            "\nfunction (k) {\n    return <a b={k + 1}> {k} </a>..b.(@c == / /).*;\n}\n");
        row("return uneval(function(){for each(var a in{b:[1,,2,],if:3});{a- -a}})",
            "(function () {for each (var a in {b: [1, , 2], if: 3}) {}a - -a;})");
        row("return (a,b)=>a+b", "\n(a, b) => a + b\n");
    }
    void functionText() { runRowAsText(); }

    void xml_data()
    {
        columns();
        row(R"(var s = 'b="1" c="2"'; return <a {s}/>.toXMLString())", R"(<a b="1" c="2"/>)");
        row(R"(var s = 'b="1"'; return <a {s} d='2'>x</a>.toXMLString())",
            R"(<a b="1" d="2">x</a>)");
        row("return <a {''}/>.toXMLString()", "<a/>");
        row("var x = <r><a>1</a></r>; x.a[0] = x.b; return x.toXMLString()", "<r><a>1</a></r>");
        row("var x = <r><a k='1'>1</a></r>; x.a[1] = 'z'; return x",
            "<r><a k=\"1\">1</a><a k=\"1\">z</a></r>");
        row("var x = <r><a><b>1</b><c/></a></r>; x.a.children()[0] = ''; return x",
            "<r><a><c/></a></r>");
        row("var x = <r><a><b>1</b><c/></a></r>; x.a[0].children()[0] = ''; return x",
            "<r><a><b/><c/></a></r>");
        row("var x = <root/>; try { x['a b'] = 1 } catch (e) { return e.name + x.toXMLString() }",
            "TypeError<root/>");
        row("var x = <r k='1'><a>1</a></r>; return [x.a == x.@k, x.a.text() == x.@k]",
            "false,true");
        row("var x = <root/>, n = new Namespace('q', 'u'); x.n::b = 1; x.@n::k = 2; return x",
            "<root xmlns:q=\"u\" q:k=\"2\"><q:b>1</q:b></root>");
        row("var x = <r><a/></r>; x.setNamespace(new Namespace('u')); return x",
            "<e4x_0:r xmlns:e4x_0=\"u\"><a/></e4x_0:r>");
    }
    void xml() { runRowAsText(); }

    void functionTextKeepsItsMeaning()
    {
        ScriptFixture f;
        QCOMPARE(f.returned("function f(a = 1, ...r) { let b = 2 // c\n { let b = 3 }\n a\n ++b\n"
                            " l: { break l } for (const c of [1]) b += c\n"
                            " return `${a} ${- -b}` + 1 .toFixed() + r?.length + 'a\\'\"' }"
                            " return [f(), eval('(' + f + ')')(), /\\/\\//.test(f)].join()"),
                 u"1 410a'\",1 410a'\",false"_s);
    }

    void longArraysAreSortedStably()
    {
        ScriptFixture f;
        QCOMPARE(f.returned("return 'b1a1b2a2b3a3b4a4b5a5b6a6b7a7b8a8b9a9b0a0'.match(/../g)"
                            ".sort((a, b) => a[0] > b[0]).join('')"),
                 u"a1a2a3a4a5a6a7a8a9a0b1b2b3b4b5b6b7b8b9b0"_s);
    }

    void spacesBetweenInlineElementsSurvive()
    {
        ScriptFixture f;
        const auto copied = [&](const QByteArray &xml) {
            return f.transformed({"msg = msg.copy(); msg.@n = msg.children().length()"}, xml,
                                 MessageForm::Xml);
        };
        QCOMPARE(copied("<p><b>no</b> <i>table</i></p>"),
                 u"<p n=\"2\"><b>no</b> <i>table</i></p>"_s);
        QCOMPARE(copied("<p>a<b>b</b>\n  <i>c</i></p>"), u"<p n=\"3\">a<b>b</b> <i>c</i></p>"_s);
        QCOMPARE(copied("<p> <b/> <i/> </p>"), u"<p n=\"2\"><b/><i/></p>"_s);
        QCOMPARE(copied("<p><b/>\n<i/></p>"), u"<p n=\"2\"><b/><i/></p>"_s);
    }

    void namespaceDeclarations_data()
    {
        columns();
        row("return <z:a xmlns:z='z' xmlns:b='b'/>.toXMLString()",
            "<z:a xmlns:z=\"z\" xmlns:b=\"b\"/>");
        row("return <r><z:a xmlns:z='z' xmlns:b='b'/></r>",
            "<r><z:a xmlns:b=\"b\" xmlns:z=\"z\"/></r>");
        row("return <a xmlns='a'><b xmlns='a'/></a>", "<a xmlns=\"a\"><b/></a>");
        row("return <a xmlns:p='p'><b xmlns:p='p' p:x='1'/></a>",
            "<a xmlns:p=\"p\"><b p:x=\"1\"/></a>");
        row("return <a xmlns:p='p'><b xmlns:p='q'><c xmlns:p='p'/></b></a>",
            "<a xmlns:p=\"p\"><b xmlns:p=\"q\"><c xmlns:p=\"p\"/></b></a>");
    }
    void namespaceDeclarations() { runRow(); }
};

MILLRACE_TEST(tst_RhinoLanguage)

} // namespace tst_rhino_language

#include "tst_rhino_language.moc"
