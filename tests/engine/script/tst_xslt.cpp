// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/script/host/xslt.h"
#include "engine/script/step_generator.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>
#include <QtTest>

#include <thread>

namespace tst_xslt {

using namespace millrace;

class tst_Xslt : public QObject
{
    Q_OBJECT

    static QByteArray sheet(const QByteArray &body)
    {
        return "<xsl:stylesheet version=\"1.0\" xmlns:xsl=\"http://www.w3.org/1999/XSL/Transform\">"
            + body + "</xsl:stylesheet>";
    }
    // The result, or the error in brackets.
    static QByteArray transformed(XsltRequest request)
    {
        const auto result = transformXml(request);
        return result ? *result : '[' + result.error().message.toUtf8() + ']';
    }

    // The result of an XSLT step whose root template is `body`, or its error in angle brackets.
    static QString stepResult(const QByteArray &body, const QByteArray &source,
                              std::optional<ClassPath> jvm)
    {
        ScriptElement step;
        step.className = "com.mirth.connect.plugins.xsltstep.XsltStep";
        step.properties.set("sourceXml", "msg");
        step.properties.set("resultVariable", "x");
        step.properties.set(
            "template",
            '`'
                + sheet("<xsl:output omit-xml-declaration='yes'/><xsl:decimal-format name='de' "
                        "decimal-separator=',' grouping-separator='.'/><xsl:template match='/'>"
                        + body + "</xsl:template>")
                + '`');
        ScriptFixture f({}, {}, std::move(jvm));
        const auto outcome = f.transform(
            {u"Source"_s, {}, {step, ScriptFixture::step("msg = $('x');")}}, source);
        return outcome.value ? QString::fromUtf8(outcome.value->message)
                             : u'<' + outcome.failure->message + u'>';
    }

private Q_SLOTS:
    void concatTakesOneArgument()
    {
        QCOMPARE(stepResult("<xsl:value-of select='concat(/a)'/>", "<a>1</a>", {}), u"1"_s);
    }

    void anErrorSuggestsTheJvmAndShowsNoInternals()
    {
        ScriptElement step;
        step.className = "com.mirth.connect.plugins.xsltstep.XsltStep";
        step.properties.set("sourceXml", "'<a/>'");
        step.properties.set(
            "template", '`' + sheet("<xsl:template match='/'><xsl:output/></xsl:template>") + '`');
        ScriptFixture f;
        const auto script = f.pool->compileFilterTransformer(
            {u"Source"_s, {}, {step}, CodeContext::SourceFilterTransformer});
        FilterTransformerInput input;
        input.message = "<a/>";
        const QString text = f.pool->runFilterTransformer(*script, f.context, input)
                                 .failure.value()
                                 .text(u"Transformer"_s);
        QVERIFY2(text.contains(u"Java setting JVM") && text.contains(u"step 1"), qPrintable(text));
        QVERIFY2(!text.contains(u".js") && !text.contains(u"__steps") && !text.contains(u"native"),
                 qPrintable(text));
    }

    void valuesEqualThoseOfTheJdk_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("expected");
        const auto row = [](const QByteArray &body, const char *expected) {
            QTest::newRow(body) << body << QString::fromUtf8(expected);
        };
        const auto value = [&](const QByteArray &select, const char *expected) {
            row("<xsl:value-of select=\"" + select + "\"/>", expected);
        };
        value("number(r/a)", "3001234567");
        value("r/a * 1000000", "3001234567000000");
        value("1 div 1000000", "0.000001");
        value("number(r/b)", "4.35");
        value("0 * -1", "0");
        value("1 div 0", "Infinity");
        value("concat(r/a + 1, '-', r/b * 2)", "3001234568-8.7");
        value("substring(r/a + 1, 9)", "68");
        value("string-length(r/a + 1)", "10");
        value("format-number(0.125, '0.00')", "0.12");
        value("format-number(0.375, '0.00')", "0.38");
        value("format-number(12345678901234.56, '0.00')", "12345678901234.56");
        value("format-number(-12345678901234.56, '0.00')", "-12345678901234.56");
        value("format-number(-2.5, '0')", "-2");
        value("format-number(r/b, '#,##0.0 mg')", "4.3 mg");
        value("format-number(0.125, '0%')", "12%");
        value("format-number(1234.125, '#.##0,00', 'de')", "1.234,12");
        value("format-number(r/n, '0.0')", "NaN");
        row("<xsl:copy-of select='r/a + 1'/><xsl:copy-of select='r/b'/>", "3001234568<b>4.35</b>");
        row("<o n=\"{r/a + 1}{{x}}{concat('}', 1)}\"/>", "<o n=\"3001234568{x}}1\"/>");
        const auto sorted = [&](const QByteArray &sort, const char *expected) {
            row("<xsl:for-each select='r/n'><xsl:sort " + sort
                    + "/><xsl:value-of select='.'/>;</xsl:for-each>",
                expected);
        };
        sorted("", "Ávila;baker;Baker;Dean;de Vries;Zorn;");
        sorted("select='.' order='descending'", "Zorn;de Vries;Dean;Baker;baker;Ávila;");
        sorted("case-order='upper-first' lang='en'", "Ávila;Baker;baker;Dean;de Vries;Zorn;");
        sorted("select='string-length()' data-type='number'",
               "Zorn;Dean;Baker;Ávila;baker;de Vries;");
    }
    void valuesEqualThoseOfTheJdk()
    {
        QFETCH(QByteArray, body);
        const QByteArray source = "<r><a>3001234567</a><b>4.35</b><n>Zorn</n><n>de Vries</n>"
                                  "<n>Baker</n><n>Ávila</n><n>baker</n><n>Dean</n></r>";
        QTEST(stepResult(body, source, ClassPath()), "expected");
        QTEST(stepResult(body, source, std::nullopt), "expected");
    }

    void stylesheetsCallJavaOnTheJvm()
    {
        const QByteArray body = "<xsl:value-of xmlns:j='http://xml.apache.org/xalan/java' "
                                "select='j:java.lang.Integer.toHexString(255)'/>";
        QCOMPARE(stepResult(body, "<a/>", ClassPath()), u"ff"_s);
    }

    void theJvmReadsWhatJava17Does()
    {
        const QByteArray text = QByteArray("&amp;").repeated(150'000);
        const QByteArray source = QByteArray("<a>").repeated(150) + text
            + QByteArray("</a>").repeated(150);
        QCOMPARE(stepResult("<xsl:value-of select='string-length(.)'/>", source, ClassPath()),
                 u"150000"_s);
    }

    void theJvmLoadsNoExternalEntity()
    {
        QCOMPARE(stepResult("[<xsl:value-of select='a'/>]",
                            "<!DOCTYPE a SYSTEM 'missing.dtd' [<!ENTITY e SYSTEM "
                            "'file:///etc/passwd'>]><a>&e;</a>",
                            ClassPath()),
                 u"[]"_s);
    }

    void methods_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const char *body, const char *expected) {
            QTest::newRow(name) << QByteArray(body) << QByteArray(expected);
        };
        row("xml", "<xsl:template match='/'><o a='\xC3\xA9'/></xsl:template>",
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?><o a=\"\xC3\xA9\"/>");
        row("without declaration",
            "<xsl:output omit-xml-declaration='yes'/><xsl:template "
            "match='/'><o>&lt;&amp;\"</o></xsl:template>",
            "<o>&lt;&amp;\"</o>");
        row("text",
            "<xsl:output method='text'/><xsl:template match='/'>[<xsl:value-of "
            "select='/r/a'/>]</xsl:template>",
            "[1]");
        row("indented",
            "<xsl:output indent='yes' omit-xml-declaration='yes'/><xsl:template "
            "match='/'><o><p>x</p><q/></o></xsl:template>",
            "<o>\n    <p>x</p>\n    <q/>\n</o>\n");
        row("cdata",
            "<xsl:output cdata-section-elements='o' omit-xml-declaration='yes'/><xsl:template "
            "match='/'><o>a&lt;b</o></xsl:template>",
            "<o><![CDATA[a<b]]></o>");
        row("parameter",
            "<xsl:param name='p'/><xsl:output method='text'/><xsl:template match='/'><xsl:value-of "
            "select='$p'/></xsl:template>",
            "it's \"given\"");
    }
    void methods()
    {
        QFETCH(QByteArray, body);
        XsltRequest request;
        request.source = "<r><a>1</a></r>";
        request.stylesheet = sheet(body);
        request.parameters = {{"p", "it's \"given\""}};
        QTEST(transformed(request), "expected");
    }

    void identity()
    {
        XsltRequest request;
        request.source = "<?xml version='1.0'?><!DOCTYPE a [<!ENTITY e 'text'>]><a b='1' "
                         "a='2'><!-- c --><x><![CDATA[<]]></x>&e; mixed</a>";
        request.outputProperties = {{"indent", "yes"}, {"omit-xml-declaration", "yes"}};
        QCOMPARE(
            transformed(request),
            QByteArray(
                "<a b=\"1\" a=\"2\">\n    <!-- c -->\n    <x>&lt;</x>\n    text mixed\n</a>\n"));
    }

    void errorsIncludeReason()
    {
        XsltRequest request;
        request.source = "no xml";
        QVERIFY(transformed(request).startsWith("[The source is not valid XML: line 1"));
        request.source = "<a/>";
        request.stylesheet = "<bad";
        QVERIFY(transformed(request).startsWith("[The stylesheet is not valid XML"));
        request.stylesheet = sheet(
            "<xsl:template match='/'><xsl:value-of select='1 +'/></xsl:template>");
        QVERIFY(transformed(request).startsWith("["));
        QVERIFY(!checkStylesheet("<no/>", XsltFiles::Readable));
    }

    void endlessRecursionEnds()
    {
        XsltRequest request;
        request.source = "<a/>";
        request.stylesheet = sheet(
            "<xsl:template match='/' name='t'><xsl:call-template name='t'/></xsl:template>");
        QVERIFY(transformed(request).startsWith("[The transformation failed"));
    }

    void nothingOutsideIsRead()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"secret.xml"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("<s>classified</s>");
        file.close();
        const QByteArray path = file.fileName().toUtf8();
        XsltRequest request;
        request.source = "<!DOCTYPE a [<!ENTITY e SYSTEM '" + path + "'>]><a>&e;</a>";
        QVERIFY(!transformed(request).contains("classified"));

        request.source = "<a/>";
        request.stylesheet = sheet(
            "<xsl:output method='text'/><xsl:template match='/'><xsl:value-of select=\"document('"
            + path + "')\"/></xsl:template>");
        QCOMPARE(transformed(request), QByteArray("classified"));
        request.files = XsltFiles::Refused;
        QVERIFY(!transformed(request).contains("classified"));
    }

    // libxslt has one error handler for all threads.
    void threadsKeepTheirErrors()
    {
        std::vector<std::thread> threads;
        std::array<bool, 4> right{};
        for (size_t i = 0; i < right.size(); ++i) {
            threads.emplace_back([&right, i] {
                XsltRequest request;
                request.source = "<a/>";
                bool all = true;
                for (int round = 0; round < 50; ++round) {
                    const QByteArray name = "f" + QByteArray::number(i);
                    request.stylesheet = sheet("<xsl:template match='/'><xsl:call-template name='"
                                               + name + "'/></xsl:template>");
                    all &= transformed(request).contains(name);
                }
                right[i] = all;
            });
        }
        for (std::thread &thread : threads)
            thread.join();
        QVERIFY(std::all_of(right.begin(), right.end(), [](bool r) { return r; }));
    }

    // The expected references are those of the JDK.
    void writesCharacterReferences()
    {
        const auto output = [](const QByteArray &attributes) {
            XsltRequest request;
            request.source = "<a>é€α</a>";
            request.stylesheet = sheet(
                "<xsl:output omit-xml-declaration='yes' indent='no' " + attributes
                + "/><xsl:template match='/'><p t='{.}'><xsl:value-of select='.'/></p>"
                  "</xsl:template>");
            return transformed(request).trimmed();
        };
        QCOMPARE(output(""), "<p t=\"é€α\">é€α</p>");
        QCOMPARE(output("encoding='ISO-8859-1'"), "<p t=\"é&#8364;&#945;\">é&#8364;&#945;</p>");
        QCOMPARE(output("method='text' encoding='ISO-8859-1'"), "é&#8364;&#945;");
        QVERIFY(output("method='html'").contains(">&eacute;&euro;"));
        QVERIFY(output("method='html' encoding='ISO-8859-1'").contains(">&eacute;"));
    }
};

MILLRACE_TEST(tst_Xslt)

} // namespace tst_xslt

#include "tst_xslt.moc"
