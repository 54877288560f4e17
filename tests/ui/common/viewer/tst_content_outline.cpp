// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/indentation.h"
#include "engine/base/literals.h"
#include "tests/support/test_main.h"
#include "ui/common/viewer/content_tree.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/sent_properties.h"
#include "ui/common/viewer/text/code_spans.h"
#include "ui/editor/steps/sample_tree.h"

#include <QRandomGenerator>
#include <QTest>

namespace tst_content_outline {

using namespace millrace;
using namespace millrace::ui;

/// Checks that the viewers read content by the engine's rules.
class tst_ContentOutline : public QObject
{
    Q_OBJECT

    static TextFormat records(const QString &dataType)
    {
        TextFormat format(TextKind::Records);
        format.dataType.name = dataType;
        return format;
    }

    // Returns "parent/name=value@displayed text" for each leaf of the tree.
    static QStringList leaves(const QByteArray &content, const TextFormat &format)
    {
        const DisplayText text = displayText(content, format.kind, Indent::Off);
        const ContentNodes nodes = contentNodes(text, format, FieldMap(text, format));
        QStringList found;
        for (const ContentNode &node : nodes) {
            if (node.parent >= 0 && node.children.empty())
                found += u"%1/%2=%3@%4"_s.arg(nodes[size_t(node.parent)].name, node.name,
                                              node.value,
                                              text.text.mid(node.start, node.end - node.start));
        }
        return found;
    }

private Q_SLOTS:
    void numbersBatchHeadersLikeMsh()
    {
        for (const QString &id : {u"MSH"_s, u"FHS"_s, u"BHS"_s}) {
            for (const char *rest : {"|^~\\&|APP", "#^~\\&#APP"}) {
                const QStringList found = leaves(id.toUtf8() + rest, TextKind::Hl7);
                QCOMPARE(found.size(), 3);
                QCOMPARE(found.last(), u"%1/%1-3=APP@APP"_s.arg(id));
            }
        }
    }

    void usesConfiguredSegmentDelimiter()
    {
        TextFormat format(TextKind::Hl7);
        format.dataType.name = u"HL7V2"_s;
        format.dataType.properties.set("serializationProperties/segmentDelimiter", "!");
        QCOMPARE(leaves("MSH|^~\\&|A!PID|7", format).last(), u"PID/PID-1=7@7"_s);
    }

    void mapsOffsetsToDisplayText()
    {
        QCOMPARE(leaves("NTE|ö€😀\r\nPID|x", TextKind::Hl7),
                 (QStringList{u"NTE/NTE-1=ö€😀@ö€😀"_s, u"PID/PID-1=x@x"_s}));
        // The display wraps this line inside a tag.
        const QByteArray wide = "<a>" + QByteArray(4090, ' ') + "<name>x</name></a>";
        QCOMPARE(leaves(wide, TextKind::Xml), QStringList{u"a/name=x@<na\nme>x</name>"_s});
    }

    void acceptsControlCharactersInXml()
    {
        const auto sent = readSentProperties(
            "<com.mirth.connect.connectors.tcp.TcpDispatcherProperties>"
            "<template>&#xb;x\x1c</template>"
            "</com.mirth.connect.connectors.tcp.TcpDispatcherProperties>");
        QVERIFY(sent);
        QCOMPARE(sent->payload, QByteArray("\x0bx\x1c"));

        const SampleTree tree = sampleTree("<a><b>&#x1c;\x01</b><c>2</c></a>");
        QCOMPARE(tree.nodes.size(), 3u);
        QCOMPARE(tree.nodes[1].value, u"\x1c\x01"_s);
        QCOMPARE(tree.error, QString());
    }

    void reportsIncompleteSamples()
    {
        for (const char *sample : {"<a>\n<b>1</b", "<a>\n<b/>", "<a>\n<b></a>", "<a>\n&x;</a>",
                                   "{\"a\":\n[1,", "{\n\"a\" 1}"})
            QVERIFY2(sampleTree(sample).error.startsWith(u"Line 2, column "), sample);
        QVERIFY(sampleTree(QByteArray("<a>").repeated(1000)).isCut);
        QVERIFY(sampleTree(QByteArray(1000, '[')).isCut);
    }

    void continuesAfterMalformedContent()
    {
        QCOMPARE(leaves("<a><b x=1>2</b><!-- > <d> --><c>3 & 4", TextKind::Xml),
                 (QStringList{u"a/b=2@<b x=1>2</b>"_s, u"a/c=3 & 4@<c>3 & 4"_s}));
        QCOMPARE(leaves("{\"a\":[1 2],\"b\":\"cu", TextKind::Json),
                 (QStringList{u"a/[0]=1@1"_s, u"a/[1]=2@2"_s, u"/b=cu@\"cu"_s}));
    }

    void outlinesX12()
    {
        QCOMPARE(leaves("ST*837~\r\nSV1**HC:99~\r\n", records(u"EDI/X12"_s)),
                 (QStringList{u"ST/ST.01=837@837"_s, u"SV1.02/SV1.02.1=HC@HC"_s,
                              u"SV1.02/SV1.02.2=99@99"_s}));
    }

    void outlinesNcpdp()
    {
        const QByteArray header = QByteArray("123456D0B1").leftJustified(56, '0');
        const QStringList found = leaves(header + "\036\034AM04\034C2987", records(u"NCPDP"_s));
        QCOMPARE(found.size(), 10);
        QCOMPARE(found.first(), u"TransactionHeaderRequest/BinNumber=123456@123456"_s);
        QCOMPARE(found.last(), u"Insurance/CardholderId=987@987"_s);
    }

    void outlinesDelimitedTextByDirection()
    {
        TextFormat format = records(u"DELIMITED"_s);
        format.dataType.properties.set("deserializationProperties/columnDelimiter", ";");
        QCOMPARE(leaves("a;b\r\n\"c,d\",e\r\n", format),
                 (QStringList{u"row/column1=a;b@a;b"_s, u"row/column1=c,d@\"c,d\""_s,
                              u"row/column2=e@e"_s}));
        format.direction = ContentDirection::Outbound;
        QCOMPARE(leaves("a;b", format), (QStringList{u"row/column1=a@a"_s, u"row/column2=b@b"_s}));
    }

    void masksIrregularMessages_data()
    {
        QTest::addColumn<QByteArray>("content");
        const auto row = [](const char *name, const QByteArray &content) {
            QTest::newRow(name) << content;
        };
        row("no header", "PID|1||||VAN&SECRET");
        row("MSH in a name", "PID|1||||SECRET^RAMSHAW");
        row("no subcomponent delimiter", "MSH|^~|A\nPID|1||||VAN&SECRET");
        row("leading garbage", "log: MSH#^~\\&#A\rPID#1####SECRET");
        row("batch with other delimiters", "FHS|^~\\&\rMSH#^~\\&#A\rPID#1####SECRET");
        row("text that resembles a header", "MSH|^~\\&|A\rBHS Hospital\rPID|1||||SECRET");
        row("indented segment", "MSH|^~\\&|A\r PID|1||||SECRET");
        row("wrapped value", "PID|" + QByteArray(4085, '-') + "||||SECRET");
        row("CDATA", "<a><![CDATA[<PID><PID.5>SECRET</PID.5></PID>]]></a>");
        row("unclosed comment", "<a><!-- <PID><PID.5>SECRET</PID.5></PID></a>");
        row("malformed attribute", "<PID.5 a=1>SECRET</PID.5>");
        row("wrong end tag", "<PID.5>SECRET</x>");
        row("cut off", "<PID.5>SECRET");
    }

    void masksIrregularMessages()
    {
        QFETCH(QByteArray, content);
        Message message;
        message.connectorMessages.emplace_back().raw = Content{content, u"HL7V2"_s};
        QCOMPARE(PatientMask(message).hidden(u"SECRET"_s), masked(u"SECRET"_s));
        const TextKind kind = authoring::textKindOf(content, u"HL7V2"_s);
        for (const Indent indent : {Indent::Off, Indent::On}) {
            DisplayText text = displayText(content, kind, indent);
            PatientMask().hide(text, kind); // By position alone.
            QVERIFY(!text.text.contains(u"SEC") && !text.text.contains(u"RET"));
        }
    }

    void limitsIndentation()
    {
        const auto indented = [](const QByteArray &opening) {
            QByteArrayList lines;
            for (int depth = 0; depth < 10'000; ++depth)
                lines << QByteArray(2 * std::min(depth, 64), ' ') + opening;
            return lines.join('\n');
        };
        QCOMPARE(authoring::indentJson(QByteArray(10'000, '[')), indented("["));
        QCOMPARE(authoring::indentXml(QByteArray("<a>").repeated(10'000)), indented("<a>"));
    }

    void keepsRangesWithinArbitraryContent()
    {
        const QByteArrayList pieces =
            QByteArray("MSH PID ISA | ^ ~ & * : , ; \r \n \t < > </ /> <a <PID.5> <!-- --> "
                       "<![CDATA[ <? b= \" \\ { } [ ] 1 ö 😀 \xff \034 \035 \036")
                .split(' ');
        const std::vector<TextFormat> formats{TextKind::Hl7,       TextKind::Xml,
                                              TextKind::Json,      records(u"EDI/X12"_s),
                                              records(u"NCPDP"_s), records(u"DELIMITED"_s)};
        QRandomGenerator generator(1);
        for (int round = 0; round < 3000; ++round) {
            QByteArray content;
            for (int count = round % 30; count > 0; --count)
                content += pieces[generator.bounded(int(pieces.size()))];
            for (const TextFormat &format : formats) {
                for (const OutlineNode &node : authoring::outline(content, format, 8).nodes)
                    QVERIFY(0 <= node.start && node.start <= node.end
                            && node.end <= content.size());
                const DisplayText text = displayText(content, format.kind, Indent::On);
                for (const ContentNode &node : contentNodes(text, format, FieldMap(text, format)))
                    QVERIFY(node.start <= node.end && node.end <= text.text.size());
                std::vector<SyntaxSpan> spans;
                authoring::syntaxSpans(text.text, format.kind, LineState(round % 5), {}, &spans);
                for (const SyntaxSpan &span : spans)
                    QVERIFY(span.start >= 0 && span.start + span.length <= text.text.size());
            }
        }
    }
};

MILLRACE_TEST(tst_ContentOutline)

} // namespace tst_content_outline

#include "tst_content_outline.moc"
