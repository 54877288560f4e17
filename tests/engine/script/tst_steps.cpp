// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the scripts generated from transformer steps and filter rules.
#include "engine/base/literals.h"
#include "engine/script/analysis/element_check.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>

namespace tst_steps {

using namespace millrace;

namespace {

const QByteArray message = "<r><o n='1'><c>a</c></o><o n='2'><c>b</c></o></r>";

ScriptElement element(const char *className,
                      const std::vector<std::pair<const char *, QByteArray>> &properties)
{
    ScriptElement result;
    result.className = className;
    result.name = u"it"_s;
    result.properties.name = className;
    for (const auto &[path, value] : properties)
        result.properties.set(path, value);
    return result;
}

ScriptElement javaScript(const QByteArray &script)
{
    return element("com.mirth.connect.plugins.javascriptstep.JavaScriptStep", {{"script", script}});
}

ScriptElement mapper(const QByteArray &variable, const QByteArray &mapping,
                     const QByteArray &defaultValue = {})
{
    return element("com.mirth.connect.plugins.mapper.MapperStep",
                   {{"variable", variable},
                    {"mapping", mapping},
                    {"defaultValue", defaultValue},
                    {"scope", "CHANNEL"}});
}

ScriptElement builder(const QByteArray &segment, const QByteArray &mapping)
{
    return element("com.mirth.connect.plugins.messagebuilder.MessageBuilderStep",
                   {{"messageSegment", segment}, {"mapping", mapping}, {"defaultValue", ""}});
}

ScriptElement javaScriptRule(const QByteArray &script, const QByteArray &joint = {})
{
    return element("com.mirth.connect.plugins.javascriptrule.JavaScriptRule",
                   {{"script", script}, {"operator", joint}});
}

ScriptElement ruleBuilder(const QByteArray &field, const QByteArray &condition,
                          const QByteArray &value)
{
    return element("com.mirth.connect.plugins.rulebuilder.RuleBuilderRule",
                   {{"field", field}, {"condition", condition}, {"values/string", value}});
}

ScriptElement iterator(const char *className, const QByteArray &target, const QByteArray &index,
                       const std::vector<ScriptElement> &children,
                       const QByteArray &intersects = "false")
{
    ScriptElement result = element(className,
                                   {{"properties/target", target},
                                    {"properties/indexVariable", index},
                                    {"properties/intersectIterations", intersects}});
    PropertyTree list;
    list.name = "children";
    for (const ScriptElement &child : children)
        list.children.push_back(child.properties);
    result.properties.child("properties")->children.push_back(list);
    return result;
}

ScriptElement iteratorStep(const QByteArray &target, const QByteArray &index,
                           const std::vector<ScriptElement> &children)
{
    return iterator("com.mirth.connect.model.IteratorStep", target, index, children);
}

ScriptElement iteratorRule(const QByteArray &target, const std::vector<ScriptElement> &children,
                           const QByteArray &intersects)
{
    return iterator("com.mirth.connect.model.IteratorRule", target, "i", children, intersects);
}

} // namespace

class tst_Steps : public QObject
{
    Q_OBJECT

private:
    // The encoded message, or "filtered", or the failure in angle brackets.
    static QString run(const std::vector<ScriptElement> &rules,
                       const std::vector<ScriptElement> &steps, const QByteArray &text = message,
                       MessageForm form = MessageForm::Xml,
                       const std::optional<QByteArray> &outbound = {},
                       MessageForm outboundForm = MessageForm::Xml)
    {
        ScriptFixture f;
        const auto outcome = f.transform({u"Source"_s, rules, steps, CodeContext::None}, text, form,
                                         outbound, outboundForm);
        if (!outcome.value)
            return QLatin1Char('<') + outcome.failure->message + QLatin1Char('>');
        return outcome.value->accepted ? QString::fromUtf8(outcome.value->message) : u"filtered"_s;
    }

private Q_SLOTS:
    // Fields

    void fieldsAreInsertedAsInOie()
    {
        const auto mapped = [](const ScriptElement &step, const QByteArray &key = "'v'") {
            return run({}, {javaScript("var n = 2;"), step, javaScript("msg = $(" + key + ");")});
        };
        QCOMPARE(mapped(mapper("v", "msg.o[0].c.toString();")), u"a"_s);
        QCOMPARE(mapped(mapper("v", "'x'; mapping += 'y' // why")), u"xy"_s);
        QCOMPARE(mapped(mapper("v", "''", "'none' // why")), u"none"_s);
        QCOMPARE(mapped(mapper("v' + n + '", "'x'"), "'v2'"), u"x"_s);
        QCOMPARE(mapped(mapper("Ann's", "'x'"), "\"Ann's\""), u"x"_s);
    }

    void conditionsAreInsertedAsInOie_data()
    {
        QTest::addColumn<QByteArrayList>("rule");
        QTest::addColumn<bool>("passes");
        QTest::addColumn<bool>("isDoubtful");
        const auto row = [](const QByteArrayList &rule, bool passes, bool isDoubtful) {
            QTest::newRow(rule.join(' ')) << rule << passes << isDoubtful;
        };
        row({"'ORU'", "EQUALS", "'ORU'"}, true, false);
        row({"'ORU'", "EQUALS", "'A||B'"}, false, false);
        row({"'SIU'", "EQUALS", "'ADT' || 'ORU'"}, true, true);
        row({"'SIU'", "EQUALS", "('ADT' || 'ORU')"}, false, true);
        for (const char *list :
             {"('A', 'B')", "(('A', 'B'))", "['A', 'B']", "'B' | 'A'", "('A' && 'B')", "/A|B/"})
            row({"'A'", "EQUALS", list}, false, true);
        for (const char *value :
             {"($('absent') || 'A')", "['A', 'B'][0]", "'AB'.slice(0, 1)", "(msg.o ? 'A' : 'B')"})
            row({"'A'", "EQUALS", value}, true, false);
        row({"'B'", "EQUALS", "msg.o ? 'A' : 'C'"}, true, true);
        row({"('A', 'B')", "EQUALS", "'A'"}, false, true);
        row({"'abc'", "CONTAINS", "'x', 'b'"}, false, true);
        row({"'abc'", "CONTAINS", "'b', 1"}, true, false);
        row({"'ORU'", "EQUALS", "'ORU' && msg.o[0].c == 'a'"}, true, false);
        row({"'ORU'", "EQUALS", "'ORU' && msg.o[0].c == 'b'"}, false, false);
        row({"'ORU'", "NOT_EQUAL", "1 > 0 ? 'ORU' : 'ADT'"}, true, false);
        row({"msg.o && msg.o[0].c", "NOT_EQUAL", "'b'"}, true, false);
        row({"'ORU'", "NOT_EQUAL", "'ADT' && 'ORU'"}, true, true);
        row({"'a' + 'b'", "EQUALS", "'ab'"}, true, false);
        row({"'a' + 'b'", "CONTAINS", "'x'"}, true, true);
        row({"'a' || ''", "NOT_EXIST", ""}, true, true);
        row({"'abc'", "CONTAINS", "'x' || 'b'"}, false, true);
    }
    void conditionsAreInsertedAsInOie()
    {
        QFETCH(QByteArrayList, rule);
        const ScriptElement built = ruleBuilder(rule[0], rule[1], rule[2]);
        QTEST(run({built}, {javaScript("msg = 'ran';")}) == u"ran", "passes");
        QTEST(!doubtfulFields(built).empty(), "isDoubtful");
    }

    void acceptsWhatRhinoAccepts()
    {
        const auto result = [](const QByteArray &script) { return run({}, {javaScript(script)}); };
        QCOMPARE(result("var s = ''; for each (var i = 0; i < 2; i++) s += i; msg = s;"), u"01"_s);
        QCOMPARE(result("msg = 'é\\users\\xml\\\\u\\x41\\u0042';"), u"éusersxml\\uAB"_s);
        QCOMPARE(result("msg = <?xml version=\"1.0\"?>\n<!-- c -->\n<a>{1}</a>;"), u"<a>1</a>"_s);
    }

    // Iterator step

    void iteratorCollectsMappings()
    {
        const auto shown = [](const std::vector<ScriptElement> &steps) {
            std::vector<ScriptElement> all = steps;
            all.push_back(javaScript(
                "msg = JSON.stringify(channelMap.get('v')) + (typeof i == 'undefined' ? '' : i);"));
            return run({}, all);
        };
        QCOMPARE(shown({iteratorStep("msg.o", "i", {mapper("v", "msg.o[i].c.toString()")})}),
                 u"[\"a\",\"b\"]2"_s);
        QCOMPARE(shown({iteratorStep("msg.none", "i", {mapper("v", "1")})}), u"[]0"_s);
        QCOMPARE(
            shown({iteratorStep("msg.o", "i", {mapper("v", "msg.o[i].d.e[0].f", "'none' + i")})}),
            u"[\"none0\",\"none1\"]2"_s);
        QCOMPARE(shown({iteratorStep("'abc'", "i", {mapper("v", "i")})}), u"[0,1,2]3"_s);
        QCOMPARE(shown({iteratorStep("undefined", "i", {mapper("v", "i")})}), u"[]0"_s);
    }

    void iteratorsNest()
    {
        const ScriptElement inner = iteratorStep("[0, 1]", "j", {mapper("v", "'' + i + j")});
        QCOMPARE(run({},
                     {iteratorStep("msg.o", "i", {inner}),
                      javaScript("msg = channelMap.get('v').join();")}),
                 u"00,01,10,11"_s);
    }

    void iteratorBuildsParents()
    {
        const auto step = iteratorStep(
            "msg.o", "i",
            {builder("tmp['list']['item'][i]['code']", "msg.o[i].c.toString()"),
             builder("tmp['list']['item'][i]['@n']", "i")});
        QCOMPARE(run({}, {step}, message, MessageForm::Xml, QByteArray("<out/>")),
                 u"<out><list><item n=\"0\"><code>a</code></item><item "
                 "n=\"1\"><code>b</code></item></list></out>"_s);
        const auto json = iteratorStep("msg.o", "i",
                                       {builder("tmp.a[i].b.c", "msg.o[i].c.toString()")});
        QCOMPARE(run({}, {json}, message, MessageForm::Xml, QByteArray("{}"), MessageForm::Json),
                 u"{\"a\":[{\"b\":{\"c\":\"a\"}},{\"b\":{\"c\":\"b\"}}]}"_s);
    }

    void reevaluatesIteratorLength()
    {
        QCOMPARE(run({}, {iteratorStep("msg.o", "i", {javaScript("delete msg.o[i];")})}),
                 u"<r><o n=\"2\"><c>b</c></o></r>"_s);
    }

    void returnAndContinueInAnIterator()
    {
        QCOMPARE(run({},
                     {iteratorStep("msg.o", "i", {javaScript("msg = 'x' + i; return;")}),
                      javaScript("msg = 'after';")}),
                 u"x0"_s);
        QCOMPARE(run({},
                     {iteratorStep("[1, 2]", "i",
                                   {javaScript("if (i == 0) continue; msg = 'x' + i;")})}),
                 u"x1"_s);
    }

    void disabledChildrenAreAbsent()
    {
        ScriptElement disabled = javaScript("msg = 'ran';");
        disabled.properties.set("enabled", "false");
        QCOMPARE(
            run({},
                {iteratorStep("msg.o", "i", {disabled}), javaScript("msg = '' + msg.o.length();")}),
            u"2"_s);
    }

    // Iterator rule

    void iteratorRules_data()
    {
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<QByteArray>("intersects");
        QTest::addColumn<bool>("passes");
        QTest::newRow("any") << QByteArray("msg.o") << QByteArray("return msg.o[i].c == 'b';")
                             << QByteArray("false") << true;
        QTest::newRow("any, none does")
            << QByteArray("msg.o") << QByteArray("return msg.o[i].c == 'x';") << QByteArray("false")
            << false;
        QTest::newRow("all") << QByteArray("msg.o")
                             << QByteArray("return msg.o[i].c.length() == 1;") << QByteArray("true")
                             << true;
        QTest::newRow("all, one does not")
            << QByteArray("msg.o") << QByteArray("return msg.o[i].c == 'a';") << QByteArray("true")
            << false;
        QTest::newRow("any of nothing")
            << QByteArray("msg.x") << QByteArray("return true;") << QByteArray("false") << false;
        QTest::newRow("all of nothing")
            << QByteArray("msg.x") << QByteArray("return false;") << QByteArray("true") << true;
        QTest::newRow("a node is no yes") << QByteArray("msg.o") << QByteArray("return msg.o[i];")
                                          << QByteArray("false") << false;
    }
    void iteratorRules()
    {
        QFETCH(QByteArray, target);
        QFETCH(QByteArray, script);
        QFETCH(QByteArray, intersects);
        QFETCH(bool, passes);
        QCOMPARE(run({iteratorRule(target, {javaScriptRule(script)}, intersects)},
                     {javaScript("msg = 'ran';")}),
                 passes ? u"ran"_s : u"filtered"_s);
    }

    void iteratorRuleChildren()
    {
        const auto verdict = [](const std::vector<ScriptElement> &children) {
            return run({iteratorRule("[1]", children, "false")}, {javaScript("msg = 'ran';")});
        };
        QCOMPARE(verdict({}), u"filtered"_s);
        QCOMPARE(verdict({javaScriptRule("return true;"), javaScriptRule("return false;", "OR"),
                          javaScriptRule("return false;", "AND")}),
                 u"ran"_s);
        QCOMPARE(verdict({javaScriptRule("return true;"), javaScriptRule("return false;", "AND")}),
                 u"filtered"_s);
    }

    // Operators: OR binds after AND

    void rulePrecedence_data()
    {
        QTest::addColumn<QByteArrayList>("joints");
        QTest::addColumn<QList<bool>>("answers");
        QTest::addColumn<bool>("passes");
        QTest::newRow("t or f and f")
            << QByteArrayList{"", "OR", "AND"} << QList<bool>{true, false, false} << true;
        QTest::newRow("f and f or t")
            << QByteArrayList{"", "AND", "OR"} << QList<bool>{false, false, true} << true;
        QTest::newRow("f or t and f")
            << QByteArrayList{"", "OR", "AND"} << QList<bool>{false, true, false} << false;
        QTest::newRow("t and f") << QByteArrayList{"", "AND"} << QList<bool>{true, false} << false;
    }
    void rulePrecedence()
    {
        QFETCH(QByteArrayList, joints);
        QFETCH(QList<bool>, answers);
        QFETCH(bool, passes);
        std::vector<ScriptElement> rules;
        for (qsizetype i = 0; i < joints.size(); ++i) {
            rules.push_back(javaScriptRule(answers[i] ? "return true;" : "return false;"));
            rules.back().ruleOperator = joints[i] == "OR" ? RuleOperator::Or
                : joints[i] == "AND"                      ? RuleOperator::And
                                                          : RuleOperator::None;
        }
        QCOMPARE(run(rules, {javaScript("msg = 'ran';")}), passes ? u"ran"_s : u"filtered"_s);
    }

    // External Script

    void externalScriptIsPutIn()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"step.js"_s);
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            "\xEF\xBB\xBF var external = '\xC3\xA9'; function twice(x) { return x + x; } // open");
        file.close();
        const auto step = element("com.mirth.connect.plugins.scriptfilestep.ExternalScriptStep",
                                  {{"scriptPath", path.toUtf8()}});
        QCOMPARE(run({}, {step, javaScript("msg = twice(external);")}),
                 QString::fromUtf8("\xC3\xA9\xC3\xA9"));
    }

    void missingExternalScriptNamesItsFile()
    {
        const auto step = element("com.mirth.connect.plugins.scriptfilestep.ExternalScriptStep",
                                  {{"scriptPath", "/nowhere/step.js"}});
        QVERIFY(run({}, {step}).contains(u"/nowhere/step.js"_s));
    }

    // XSLT

    void xsltStepPutsTextIntoTheMap()
    {
        const auto step = element(
            "com.mirth.connect.plugins.xsltstep.XsltStep",
            {{"sourceXml", "msg"},
             {"resultVariable", "x"},
             {"template",
              "'<xsl:stylesheet version=\"1.0\" "
              "xmlns:xsl=\"http://www.w3.org/1999/XSL/Transform\"><xsl:template match=\"/\">"
              "<n><xsl:value-of select=\"count(//o)\"/></n></xsl:template></xsl:stylesheet>'"}});
        QCOMPARE(run({}, {step, javaScript("msg = typeof $('x') + $('x');")}),
                 u"object<?xml version=\"1.0\" encoding=\"UTF-8\"?><n>2</n>"_s);
        auto bad = step;
        bad.properties.set("template", "'<bad'");
        QVERIFY(run({}, {bad}).contains(u"TransformerException"_s));
    }

    void xsltStepTakesAPastedStylesheet()
    {
        const auto step = element(
            "com.mirth.connect.plugins.xsltstep.XsltStep",
            {{"sourceXml", "msg"},
             {"resultVariable", "x"},
             {"template",
              "<?xml version='1.0' encoding='UTF-8'?>\n<!-- Counts: o -->\n"
              "<xsl:stylesheet version='1.0' xmlns:xsl='http://www.w3.org/1999/XSL/Transform'>\n"
              "<xsl:output method='text'/><xsl:template match='/'>"
              "<xsl:value-of select='count(r/o)'/></xsl:template></xsl:stylesheet>"}});
        QCOMPARE(run({}, {step, javaScript("msg = $('x');")}), u"2"_s);
    }

    void unknownKindsAreNamed()
    {
        QVERIFY(run({}, {element("org.example.FhirStep", {})}).contains(u"FhirStep"_s));
    }
};

MILLRACE_TEST(tst_Steps)

} // namespace tst_steps

#include "tst_steps.moc"
