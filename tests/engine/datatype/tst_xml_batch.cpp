// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/engine/datatype/batch_fixture.h"
#include "tests/support/test_main.h"

namespace tst_xml_batch {

using namespace millrace;
using namespace millrace::test;

namespace {

Properties byName(const QByteArray &name)
{
    return {{"batchProperties/splitType", "Element_Name"}, {"batchProperties/elementName", name}};
}

Properties byLevel(int level)
{
    return {{"batchProperties/splitType", "Level"},
            {"batchProperties/level", QByteArray::number(level)}};
}

Properties byQuery(const QByteArray &query)
{
    return {{"batchProperties/splitType", "XPath_Query"}, {"batchProperties/query", query}};
}

} // namespace

class tst_XmlBatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void splits_data()
    {
        QTest::addColumn<Properties>("properties");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArrayList>("messages");
        const auto row = [](const char *name, const Properties &properties,
                            const QByteArray &payload, const QByteArrayList &messages) {
            QTest::newRow(name) << properties << payload << messages;
        };

        row("the case xml_batch_level", byLevel(2),
            "<all xmlns=\"urn:d\" xmlns:q=\"urn:q\"><a><x i=\"1\"/><x i=\"2\">t</x></a>text<q:b "
            "q:y=\"1\"><z/></q:b></all>",
            {"<x i=\"1\" xmlns=\"urn:d\"/>\n", "<x i=\"2\" xmlns=\"urn:d\">t</x>\n",
             "<z xmlns=\"urn:d\"/>\n"});
        row("level 1", byLevel(1), "<r><a>1</a><b/></r>", {"<a>1</a>\n", "<b/>\n"});
        row("level 0", byLevel(0), "<?xml version=\"1.0\"?>\n<!-- c --><r><a/></r>\n",
            {"<r>\n    <a/>\n</r>\n"});
        row("level that is not reached", byLevel(3), "<r><a><b/></a></r>", {});
        row("name in any namespace", byName("rec"),
            "<r xmlns:q=\"urn:q\"><rec>1</rec><q:rec a=\"b\">2</q:rec><other/></r>",
            {"<rec>1</rec>\n", "<q:rec a=\"b\" xmlns:q=\"urn:q\">2</q:rec>\n"});
        row("nested matches", byName("n"),
            "<r><n id=\"1\"><n id=\"2\"/><m><n id=\"3\"/></m></n></r>",
            {"<n id=\"1\">\n    <n id=\"2\"/>\n    <m>\n        <n id=\"3\"/>\n    </m>\n</n>\n",
             "<n id=\"2\"/>\n", "<n id=\"3\"/>\n"});
        row("the root itself", byName("r"), "<r/>", {"<r/>\n"});
        row("no match", byName("nope"), "<r><a/></r>", {});
        row("blank", byName("a"), " \n\t ", {});
        row("empty", byName("a"), "", {});
        row("text of every kind", byLevel(1),
            "<r><a b=\"&lt;&quot;&#10;&amp;'\">x &lt; y &gt; z &amp; \xc3\xa4 "
            "\xf0\x9f\x98\x80<![CDATA[<raw>]]></a></r>",
            {"<a b=\"&lt;&quot;&#10;&amp;'\">x &lt; y &gt; z &amp; \xc3\xa4 "
             "\xf0\x9f\x98\x80<![CDATA[<raw>]]></a>\n"});
        row("mixed content stays in its line", byLevel(1), "<r><p>some <b>bold</b> text</p></r>",
            {"<p>some <b>bold</b> text</p>\n"});
        row("blanks between elements go", byLevel(1),
            "<r>\n  <a>\n\n    <b/>\n    <c> </c>\n  </a>\n</r>",
            {"<a>\n    <b/>\n    <c> </c>\n</a>\n"});
        row("comment and instruction", byLevel(1), "<r><a><!-- c --><?t d?><b/></a></r>",
            {"<a>\n    <!-- c -->\n    <?t d?>\n    <b/>\n</a>\n"});
        row("declared encoding means nothing any more", byLevel(1),
            "<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?><r><a>\xc3\xa4</a></r>",
            {"<a>\xc3\xa4</a>\n"});
        row("declarations of the part", byLevel(1),
            "<r xmlns:p=\"urn:p\"><a xmlns=\"urn:1\" p:x=\"1\"><b xmlns=\"\"/><p:c/></a></r>",
            {"<a xmlns=\"urn:1\" xmlns:p=\"urn:p\" p:x=\"1\">\n    <b xmlns=\"\"/>\n    "
             "<p:c/>\n</a>\n"});
        row("CRLF and CR", byLevel(1), "<r>\r\n<a>1\r\n2\r3</a>\r\n</r>\r\n", {"<a>1\n2\n3</a>\n"});

        for (const Properties &rule : {byLevel(1), byName("a"), byQuery("//a[contains(., 'x')]")}) {
            row(("control characters by " + rule.front().second).constData(), rule,
                "<r>\x1c<a b='\x01'>\x0bx&#28;<![CDATA[\x1d]]></a></r>",
                {"<a b=\"\x01\">\x0bx\x1c<![CDATA[\x1d]]></a>\n"});
        }
        row("byte order mark", byLevel(1), "\xef\xbb\xbf<r><a/></r>", {"<a/>\n"});
        row("split CDATA stays well formed", byLevel(0), "<r><![CDATA[]]]]><![CDATA[>]]></r>",
            {"<r><![CDATA[]]]]><![CDATA[>]]></r>\n"});
        row("no-break space is text", byLevel(0), "<r><a/>&#160;</r>", {"<r><a/>\xc2\xa0</r>\n"});
        row("query: namespace node", byQuery("//a/namespace::q"), "<r xmlns:q='urn:q'><a/></r>",
            {"urn:q"});
        row("query: document order", byQuery("//text() | //b | //@*"),
            "<r><a y='2' x='1'><b/></a>t</r>", {"1", "2", "<b/>\n", "t"});
        row("query: position in mixed content", byQuery("(//text() | //b)[1]"),
            "<r><a><b/></a>t</r>", {"<b/>\n"});
        row("query: path", byQuery("/r/a"), "<r><a>1</a><b><a>2</a></b></r>", {"<a>1</a>\n"});
        row("query: anywhere", byQuery("//a"), "<r><a>1</a><b><a>2</a></b></r>",
            {"<a>1</a>\n", "<a>2</a>\n"});
        row("query: text", byQuery("//a/text()"), "<r><a>1 &amp; 2</a></r>", {"1 &amp; 2"});
        row("query: the document", byQuery("/"), "<r/>", {"<r/>\n"});
    }
    void splits()
    {
        QFETCH(Properties, properties);
        QFETCH(QByteArray, payload);
        QFETCH(QByteArrayList, messages);
        const auto format = formatOf(u"XML"_s, properties);
        QVERIFY2(format.ok(), format.ok() ? "" : qPrintable(format.error().message));
        QVERIFY(!format->splitsConnections);
        compareSplit(*format, payload, BatchOrigin::Payload, messages);
    }

    // The number of messages, or what they say in a word.
    void queries_data()
    {
        QTest::addColumn<QByteArray>("query");
        QTest::addColumn<QByteArray>("found"); // the ids
        const auto row = [](const char *query, const char *found) {
            QTest::newRow(query) << QByteArray(query) << QByteArray(found);
        };
        row("//item", "1 2 3 4");
        row("/list/item", "1 2 4");
        row("/list/*", "1 2 g 4");
        row("//item[1]", "1 3");
        row("(//item)[1]", "1");
        row("//item[last()]", "3 4");
        row("//item[position() > 1]", "2 4");
        row("//item[@kind = 'a']", "1 3");
        row("//item[@kind != 'a']", "2");
        row("//item[not(@kind)]", "4");
        row("//item[name = 'two']", "2");
        row("//item[name='two' or @id=4]", "2 4");
        row("//item[name and @kind]", "1 2 3");
        row("//item[number(@id) * 2 >= 6]", "3 4");
        row("//item[@id mod 2 = 0][1]", "2");
        row("//*[local-name()='item' and starts-with(name, 't')]", "2 3");
        row("//item[contains(name, 'o')][string-length(name) = 3]", "1 2");
        row("//group/item | /list/item[1]", "1 3");
        row("/list/group/..", "l");
        row("//name[. = 'one']/parent::item", "1");
        row("//item[2]/following-sibling::*", "g 4");
        row("//group/preceding-sibling::item[1]", "2");
        row("//item[ancestor::group]", "3");
        row("descendant::item[count(name) = 1]", "1 2 3");
        row("//item[translate(name, 'eno', 'ENO') = 'ONE']", "1");
        row("//item[substring(name, 2, 1) = 'w']", "2");
        row("//item[normalize-space(concat(' ', name, '  ')) = \"three\"]", "3");
        row("//item[-@id = -3]", "3");
        row("//item[round(@id div 3) = 1]", "2 3 4");
        row("//item[sum(//item/@id) = 10 and @id = floor(4.7)]", "4");
        row("//item[boolean(name) = false()]", "4");
        row("self::node()/list", "l");
        row("//*[name() = 'q:other']", "o");
        row("//*[namespace-uri() = 'urn:q']", "o");
        row("//item[@id = 2]/following::*[@id]", "g 3 o 4");
        row("//item[@id = 3]/preceding::*[@id]", "1 2");
        row("//item[@id = 4]/preceding::item[1]", "3");
        row("//*[namespace::q = 'urn:q']", "o");
        row("//item[name != '$a:b(' and (@id = 1 or(@id = 3))]", "1 3");
        row("//other", "");
        row("//div", "");
    }
    void queries()
    {
        QFETCH(QByteArray, query);
        QFETCH(QByteArray, found);
        const QByteArray document =
            "<list id='l'><item id='1' kind='a'><name>one</name></item><item id='2' "
            "kind='b'><name>two</name></item>"
            "<group id='g'><item id='3' kind='a'><name>three</name></item><q:other xmlns:q='urn:q' "
            "id='o'/></group><item id='4'/></list>";
        const auto format = formatOf(u"XML"_s, byQuery(query));
        QVERIFY2(format.ok(), format.ok() ? "" : qPrintable(format.error().message));
        MemorySource source(document);
        QByteArrayList ids;
        for (const QByteArray &message : split(*format, source, BatchOrigin::Payload)) {
            const qsizetype at = message.indexOf("id=\"");
            QVERIFY2(at >= 0, message.constData());
            ids << message.mid(at + 4, message.indexOf('"', at + 4) - at - 4);
        }
        QCOMPARE(ids.join(' '), found);
    }

    void deployRejectsInvalidSettings_data()
    {
        QTest::addColumn<Properties>("properties");
        QTest::addColumn<QString>("problem");
        const auto row = [](const Properties &properties, const char *problem) {
            QTest::newRow(problem)
                << properties << u"XML property batchProperties/"_s + QLatin1String(problem);
        };
        row({}, "elementName: no element name was set");
        row(byLevel(-1), "level: it must be from 0 to 999");
        row({{"batchProperties/splitType", "Junk"}}, "splitType: \"Junk\" is not known");
        row(byQuery(""), "query: a name is missing, at character 1 of \"\"");
        row(byQuery("//a["), "query: a name is missing, at character 5 of \"//a[\"");
        row(byQuery("//a[1"), "query: a ] is missing, at character 6 of \"//a[1\"");
        row(byQuery("//q:a"),
            "query: namespace prefixes are not supported; use local-name(), at character 4 of "
            "\"//q:a\"");
        row(byQuery("id('a')"),
            "query: the function id() is not known, at character 3 of \"id('a')\"");
        row(byQuery("count()"),
            "query: count() has the wrong number of arguments, at character 8 of \"count()\"");
        row(byQuery("$x"), "query: there are no variables, at character 1 of \"$x\"");
        row(byQuery("//a b"), "query: unexpected token, at character 5 of \"//a b\"");
        row(byQuery("sideways::a"), "query: unexpected token, at character 10 of \"sideways::a\"");
        row(byQuery("//a[b or typo(.)]"),
            "query: the function typo() is not known, at character 14");
        row(byQuery("//a[contains(concat(b, ','))]"),
            "query: contains() has the wrong number of arguments");
        row(byQuery("//a) | (//b"), "query: a ) is missing");
        row(byQuery(QByteArray(1000, '(')), "query: it is nested too deeply");
    }
    void deployRejectsInvalidSettings()
    {
        QFETCH(Properties, properties);
        QFETCH(QString, problem);
        const auto format = formatOf(u"XML"_s, properties);
        QVERIFY(!format);
        QVERIFY2(format.error().message.startsWith(problem), qPrintable(format.error().message));
    }

    void batchFailsAtMalformedXml()
    {
        const auto format = formatOf(u"XML"_s, byLevel(1));
        MemorySource open("<r><a/><b></r>");
        QByteArrayList messages = split(*format, open, BatchOrigin::Payload);
        QCOMPARE(messages.size(), 2);
        QCOMPARE(messages[0], QByteArray("<a/>\n"));
        QVERIFY2(
            messages[1].startsWith("<The XML of the batch is not well formed at line 1, column"),
            messages[1].constData());

        for (const QByteArray &text :
             {QByteArray("<r><a/>"), QByteArray("no xml"), QByteArray("<r/><r/>"),
              QByteArray("<r><q:a/></r>"), QByteArray("<r>&nope;</r>"), QByteArray("<a>x&#0;y</a>"),
              QByteArray("<a>\xff</a>")}) {
            MemorySource source(text);
            messages = split(*formatOf(u"XML"_s, byQuery("//a")), source, BatchOrigin::Payload);
            QCOMPARE(messages.size(), 1);
            QVERIFY2(messages[0].startsWith("<The XML of the batch is not well formed"),
                     messages[0].constData());
        }
        MemorySource doctype("<!DOCTYPE r [<!ENTITY e 'x'>]><r><a>&e;</a></r>");
        QCOMPARE(split(*format, doctype, BatchOrigin::Payload),
                 QByteArrayList{"<The XML of the batch has a DOCTYPE, which is not allowed>"});
        MemorySource deep("<r>" + QByteArray("<a>").repeated(5000)
                          + QByteArray("</a>").repeated(5000) + "</r>");
        QCOMPARE(split(*format, deep, BatchOrigin::Payload),
                 QByteArrayList{"<The XML of the batch is nested deeper than 1000 elements>"});
        FailingSource broken("<r><a/><b>", u"gone"_s);
        QCOMPARE(split(*format, broken, BatchOrigin::Payload),
                 QByteArrayList({"<a/>\n", "<gone>"}));
    }

    void junkBehindTheRootFailsTheBatchWhereverPiecesEnd()
    {
        const auto format = formatOf(u"XML"_s, byLevel(1));
        for (const QByteArray &text :
             {QByteArray("<r><a/></r><r/>"), QByteArray("<r><a/></r> junk"),
              QByteArray("<r><a/></r></r>"), QByteArray("<r><a/></r>\n<!")}) {
            PieceSource pieces(text, 1, 1);
            const QByteArrayList messages = split(*format, pieces, BatchOrigin::Payload);
            QCOMPARE(messages.size(), 2);
            QVERIFY2(messages[1].startsWith("<The XML of the batch is not well formed"),
                     messages[1].constData());
        }
        for (const QByteArray &text :
             {QByteArray("<r><a/></r>\n<!-- c -->\n"), QByteArray("<r><a/></r> \n "),
              QByteArray("<r><a/></r><?i?>")}) {
            PieceSource pieces(text, 1, 1);
            QCOMPARE(split(*format, pieces, BatchOrigin::Payload), QByteArrayList{"<a/>\n"});
        }
    }

    void aQueryThatGivesNoNodesFails()
    {
        MemorySource source("<r/>");
        QCOMPARE(split(*formatOf(u"XML"_s, byQuery("count(//r)")), source, BatchOrigin::Payload),
                 QByteArrayList{"<The XPath query cannot be evaluated: expected a node set>"});
    }

    // The splitter must not read more than one or two chunks ahead.
    void onePartIsReadAtATime()
    {
        const QByteArray part = "<a>" + QByteArray(1000, 'x') + "</a>";
        const auto format = formatOf(u"XML"_s, byName("a"));
        CountingSource source("<r>" + part.repeated(4000) + "</r>");
        const auto splitter = format->createSplitter({source});
        for (qint64 count = 1;; ++count) {
            const auto next = splitter->next();
            QVERIFY(next);
            if (!*next)
                break;
            QCOMPARE(**next, part + '\n');
            QVERIFY(source.bytesRead() - count * part.size() <= 2 * 64 * 1024);
        }
        QCOMPARE(source.bytesRead(), 4000 * part.size() + 7);
    }
};

MILLRACE_TEST(tst_XmlBatch)

} // namespace tst_xml_batch

#include "tst_xml_batch.moc"
