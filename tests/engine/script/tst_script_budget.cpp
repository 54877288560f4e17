// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the memory and time that scripts use outside the interpreter.
#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

namespace tst_script_budget {

using namespace millrace;

namespace {

QByteArray xslt(const QByteArray &templates, const QByteArray &source)
{
    return "var t = javax.xml.transform, read = s => new t.stream.StreamSource(new "
           "java.io.StringReader(s));"
           "t.TransformerFactory.newInstance().newTransformer(read(`<x:stylesheet version='1.0' "
           "xmlns:x='http://www.w3.org/1999/XSL/Transform'>"
        + templates + "</x:stylesheet>`)).transform(read(" + source
        + "), new t.stream.StreamResult(new java.io.StringWriter()));";
}

const QByteArray wideDocument = "'<r>' + '<a/>'.repeat(1000) + '</r>'";

} // namespace

class TestScriptBudget : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void memoryRunsOut_data()
    {
        QTest::addColumn<QByteArray>("script");
        const auto row = [](const char *name, const QByteArray &script) {
            QTest::newRow(name) << script;
        };
        row("global map", "for (var i = 0; i < 200; i++) globalMap.put('k' + i, big);");
        row("global channel map", "for (var i = 0; i < 200; i++) $gc('k' + i, big);");
        row("channel map", "for (var i = 0; i < 200; i++) channelMap['k' + i] = big;");
        row("shared references", "channelMap.put('k', {a: new Array(200).fill(big)});");
        row("replaceAll", "new java.lang.String('a'.repeat(200)).replaceAll('a', big);");
        row("JSON to XML", "JsonUtil.toXml(JSON.stringify({r: {[big]: new Array(200).fill(1)}}));");
        row("indentation",
            "XmlUtil.prettyPrint('<a>'.repeat(900) + '<b/>'.repeat(9000) + '</a>'.repeat(900));");
        row("inherited namespace",
            "new XML(`<r xmlns='${big}'>${'<a/>'.repeat(400)}</r>`).children().toXMLString();");
        row("XML names", "for (var i = 0; i < 400; i++) new XML('<' + big + i + '/>');");
        row("XSLT",
            xslt("<x:template match='a'><x:copy-of select='/'/></x:template>", wideDocument));
    }

    void memoryRunsOut()
    {
        QFETCH(QByteArray, script);
        ScriptFixture f({.memoryBytes = 16 << 20});
        const QString result = f.returned("var big = 'x'.repeat(1e5); try {" + script
                                          + "} catch (e) { return 'caught ' + e; }");
        QVERIFY2(result.contains(u"(scriptMegabytes) of 16 MB"), qPrintable(result));
        QCOMPARE(f.returned("return 'next';"), u"next"_s);
    }

    void freedMemoryIsNotCounted()
    {
        ScriptFixture f({.memoryBytes = 16 << 20});
        QCOMPARE(f.returned("var big = 'x'.repeat(1e5); for (var i = 0; i < 100; i++) {"
                            "for (var map of [globalMap, channelMap]) { map.put('k', big); "
                            "map.put('k' + i, big); "
                            "map.remove('k' + i); } new java.lang.String('a').replaceAll('a', "
                            "big); } return 'done';"),
                 u"done"_s);
    }

    void globalMapsAreLimitedAcrossRuns()
    {
        ScriptFixture f({.memoryBytes = 16 << 20});
        const QByteArray script = "$g('k' + globalMap.size(), 'x'.repeat(3e6)); return 'stored';";
        QCOMPARE(f.returned(script), u"stored"_s);
        QCOMPARE(f.returned(script), u"stored"_s);
        QVERIFY(f.returned(script).contains(u"The global map would exceed"));
        f.globalMap.clear();
        QCOMPARE(f.returned(script), u"stored"_s);
    }

    void entityReferencesAreLimited()
    {
        ScriptFixture f;
        const auto source = [](const QByteArray &count) {
            return "`<!DOCTYPE r [<!ENTITY e '${'x'.repeat(50)}'>]><r>${'&e;'.repeat(" + count
                + ")}</r>`";
        };
        QCOMPARE(f.returned(xslt({}, source("100"))), QString());
        QVERIFY(f.returned(xslt({}, source("3000"))).contains(u"too many entity references"));
    }

    void timeRunsOut()
    {
        ScriptFixture f({.message = {.processorTime = std::chrono::milliseconds(500)}});
        const QByteArray cubic = "<x:template match='a'><x:value-of "
                                 "select='count(//a[count(//a[count(//a)])])'/></x:template>";
        for (const QByteArray &script : {QByteArray("for (;;);"), xslt(cubic, wideDocument)}) {
            const QString result = f.returned(script);
            QVERIFY2(result.contains(u"messageSeconds"), qPrintable(result));
        }
    }
};

MILLRACE_TEST(TestScriptBudget)

} // namespace tst_script_budget

#include "tst_script_budget.moc"
