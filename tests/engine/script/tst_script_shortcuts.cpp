// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/engine/script/java_rows.h"
#include "tests/support/test_main.h"

namespace tst_script_shortcuts {

using namespace millrace;

// The faster paths of common calls must give the results of the general ones.
class TestScriptShortcuts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void stringifiesAsTheStandardFunction_data()
    {
        QTest::addColumn<QByteArray>("value");
        for (const char *value : {
                 "{a: [1, -2, 1.5, 1e21, 1e-7, -0, NaN, -Infinity, true, false, null], b: {}, c: "
                 "[]}",
                 "[{b: 1, a: 2, 7: 3, 2: 4}, {a: undefined, b: [undefined]}, {a: undefined}]",
                 R"([{'k"\n': '\\ \b\f\r\t\x00\x1f\x7f'}, {'k"\n': 'é€\ud83d\ude00\ud55c\ufeff'}])",
                 R"({'\udc80': '\ud800', '': ''})",
                 "[1, , 3]",
                 "[function () {}, Symbol(), {f: function () {}}, new Date(0), /x/]",
                 "[new Number(1), new String('s'), new java.lang.String('j'), Object.create(null)]",
                 "{get a() { return 1; }, b: {toJSON: function (key) { return key; }}}",
                 "[Object.defineProperty({a: 1}, 'toJSON', {value: function () { return 2; }})]",
                 "[Object.defineProperty({a: 1}, 'b', {value: 2}), Object.create({c: 3})]",
                 "[new Proxy({a: 1}, {get: function () { return 2; }}), new Int8Array(2)]",
                 "(Array.prototype.toJSON = function () { return 'a'; }, {a: [1]})",
                 "(Object.prototype.toJSON = function () { return 'o'; }, [{}])",
                 "Array(100).fill().reduce(function (inner) { return [inner]; }, 1)",
                 "['x'.repeat(9000) + 'y'.repeat(9000)]",
             })
            QTest::newRow(value) << QByteArray(value);
    }
    void stringifiesAsTheStandardFunction()
    {
        QFETCH(QByteArray, value);
        ScriptFixture f;
        // An empty indentation changes nothing, but is left to the standard function.
        QCOMPARE(f.returned("var v = " + value
                            + ", text = JSON.stringify(v);"
                              "return text === JSON.stringify(v, null, '') || text;"),
                 u"true"_s);
    }

    void others_data()
    {
        addRows({
            {"a getter runs once",
             "var n = 0; JSON.stringify([{get a() { return ++n; }}, new Date()]); return n;", "1"},
            {"a cycle is found",
             "var a = [{}]; a[0].a = a; try { JSON.stringify(a); } catch (e) { return e.name; }",
             "TypeError"},
            {"long texts",
             "return [2047, 2048, 8191, 8192, 1 << 20].every(function (size) {"
             "  return ['z', 'é', '\\0'].every(function (last) {"
             "    var text = 'a'.repeat(size - 1) + last;"
             "    return text === String(new java.lang.String(new java.lang.String(text)"
             "      .getBytes('UTF-8'), 'UTF-8')); }); });",
             "true"},
            {"a stream of writes of many sizes",
             "var out = new java.io.ByteArrayOutputStream(), wanted = '';"
             "for (var i = 0; i < 600; i++) {"
             "  var text = String(i).repeat(i % 7 == 0 ? i : i % 3);"
             "  out.write(new java.lang.String('<' + text + '>').getBytes(), 1, text.length);"
             "  out.write(44); wanted += text + ',';"
             "  if (i % 250 == 0 && out.toString() != wanted) return i; }"
             "var copy = out.toByteArray(); out.reset(); out.write(65);"
             "return [new java.lang.String(copy) == wanted, out.size(), out].join();",
             "true,1,A"},
            {"reads of a range",
             "var input = new java.io.ByteArrayInputStream("
             "  new java.lang.String('abcdefg').getBytes(), 1, 5);"
             "var buffer = new java.lang.String('....').getBytes();"
             "return [input.read(), input.read(buffer, 1, 2), new java.lang.String(buffer),"
             "  input.read(buffer), new java.lang.String(buffer), input.read(buffer)].join();",
             "98,2,.cd.,2,efd.,-1"},
        });
    }
    void others() { runRow(); }
};

MILLRACE_TEST(TestScriptShortcuts)

} // namespace tst_script_shortcuts

#include "tst_script_shortcuts.moc"
