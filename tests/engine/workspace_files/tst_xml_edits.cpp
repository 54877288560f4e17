// SPDX-License-Identifier: GPL-3.0-or-later
// Tests changing XML files that another program wrote.
#include "engine/channel_xml/xml_edits.h"
#include "engine/channel_xml/xml_tree.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/test_main.h"

namespace tst_xml_edits {

using namespace millrace;
using namespace millrace::test;

PropertyTree parsed(const QByteArray &xml)
{
    return require(readXml(xml));
}

class XmlEditsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsTheBytesOfWhatIsUnchanged_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QByteArray>("wanted");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const char *file, const char *wanted,
                            const char *expected) {
            QTest::newRow(name) << QByteArray(file) << QByteArray(wanted) << QByteArray(expected);
        };
        row("value", "\xEF\xBB\xBF<a x='1'>\n\t<!-- b -->\n\t<b >1</b>\n\t<c></c>\n</a>\n\n",
            "<a x='1'><b>2</b><c/></a>",
            "\xEF\xBB\xBF<a x='1'>\n\t<!-- b -->\n\t<b >2</b>\n\t<c></c>\n</a>\n\n");
        row("new element", "<a>\r\n\t<b/>\r\n</a>", "<a><b/><c><d>1\n2</d></c></a>",
            "<a>\r\n\t<b/>\r\n\t<c>\r\n\t  <d>1\r\n2</d>\r\n\t</c>\r\n</a>");
        row("removed and moved", "<a>\n <b >1</b>\n <c >2</c>\n <d >3</d>\n</a>",
            "<a><d>3</d><b>1</b></a>", "<a>\n <d >3</d>\n <b >1</b>\n</a>");
        row("one line of a script", "<a>x('&#228;');\ny(&quot;);\nz(');</a>",
            "<a>x('\xC3\xA4');\ny(1 &lt; \");\nz(');</a>",
            "<a>x('&#228;');\ny(1 &lt; &quot;);\nz(');</a>");
        row("CDATA", "<a><b><![CDATA[<\n1]]></b><c><![CDATA[<]]></c></a>",
            "<a><b>&lt;\n2</b><c>&lt;</c></a>", "<a><b>&lt;\n2</b><c><![CDATA[<]]></c></a>");
        row("another encoding", "<?xml version='1.0' encoding='ISO-8859-1'?><a>1</a>",
            "<a>\xC3\xA4</a>", "<?xml version=\"1.0\" encoding=\"UTF-8\"?><a>\xC3\xA4</a>\n");
    }
    void keepsTheBytesOfWhatIsUnchanged()
    {
        QFETCH(QByteArray, file);
        QFETCH(QByteArray, wanted);
        QFETCH(QByteArray, expected);
        QCOMPARE(patchedXml(file, parsed(file)), file);
        QCOMPARE(patchedXml(file, parsed(wanted)), expected);
    }

    void whatMillraceLeavesOutOrAddsIsNoEdit()
    {
        const PropertyTree original = parsed("<a><b>1</b><revision>7</revision><c>2</c>"
                                             "<data><time>3</time></data></a>");
        const PropertyTree base = parsed("<a><b>1</b><c>2</c><description/></a>");
        QCOMPARE(patchedXml(writeProperties(original),
                            withEdits(original, base,
                                      parsed("<a><b>1</b><c>4</c><description/>"
                                             "<data><on>no</on></data></a>"))),
                 writeProperties(parsed("<a><b>1</b><revision>7</revision><c>4</c>"
                                        "<data><time>3</time><on>no</on></data></a>")));
    }
};

MILLRACE_TEST(XmlEditsTest)

} // namespace tst_xml_edits

#include "tst_xml_edits.moc"
