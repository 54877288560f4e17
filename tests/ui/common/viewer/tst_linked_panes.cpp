// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what ties the panes together: aligned marks, Raw and Sent, origins, and where they open.
#include "engine/model/config/code_template.h"
#include "tests/support/test_main.h"
#include "tests/ui/panes_fixture.h"
#include "ui/common/viewer/changes/changes_page.h"
#include "ui/common/viewer/changes/value_origins.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/text/named_places.h"
#include "ui/messages/reprocess/copy_editor.h"

#include <QLabel>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>

namespace tst_linked_panes {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QByteArray check = "OBX|2|NM|0^Check||1|x\r";
const QByteArray results = raw + "OBX|1|NM|G^Glucose||5.4|mmol\r" + check
    + "OBX|3|NM|K^Potassium||4.3|mmol\rOBX|4|NM|C^Chloride||101.6|mmol\r";
const QByteArray edited = QByteArray(results).replace(check, "").replace("4.3|mmol", "4.3|MMOL")
    + "ZSR|1|LAB";

Message sent(const QByteArray &before, const QByteArray &after)
{
    Message result = message();
    result.connectorMessages[0].raw = result.connectorMessages[0].encoded = Content{before, {}};
    result.connectorMessages[0].transformed.reset();
    result.connectorMessages[2].encoded = Content{after, {}};
    result.connectorMessages[2].sent = Content{sentXml(after), {}};
    return result;
}

QByteArray longResult()
{
    QByteArray all = raw;
    for (int number = 1; number < 100; ++number)
        all += QByteArray("OBX|#|NM|c#||v#v|u#u\r").replace('#', QByteArray::number(number));
    return all;
}

class tst_LinkedPanes : public PanesFixture
{
    Q_OBJECT

    ContentText *text(int pane) const { return m_panes->pane(pane)->text(); }

    void click(int pane, const QString &value) const
    {
        const int position = int(text(pane)->content().text.indexOf(value)) + 1;
        text(pane)->showRange(position, position);
    }

    QString marked(int pane) const
    {
        QStringList values;
        for (const TextRange &range : text(pane)->marks())
            values += text(pane)->content().text.mid(range.start, range.end - range.start);
        return values.join(u' ');
    }

    QRect placeOf(int pane, const QString &value) const
    {
        return text(pane)->cursorRect(text(pane)->document()->find(value));
    }
    bool shows(int pane, const QString &value) const
    {
        return text(pane)->viewport()->rect().contains(placeOf(pane, value));
    }

    QString changes() const
    {
        QStringList rows;
        for (const ChangedField &field : m_panes->details()->changes()->changes().fields)
            rows += field.name + u':' + field.before + field.origin + u'>' + field.after;
        return rows.join(u"; "_s);
    }

private Q_SLOTS:
    void initTestCase() { begin(u"tst_linked_panes"_s); }
    void init()
    {
        openPanes();
        m_panes->setDestination(2);
    }

    void aRemovedSegmentIsOneChange()
    {
        m_panes->setMessage(sent(results, edited));
        QCOMPARE(changes(),
                 u"OBX[2], Check:>Removed; OBX[2]-6 Units, Potassium:mmol>MMOL; ZSR:>Added"_s);
        click(1, u"4.3"_s);
        QCOMPARE(marked(4), u"4.3"_s);
        click(1, u"Check"_s);
        QCOMPARE(marked(4), QString());
        QCOMPARE(text(1)->lineChanges().at(3), LineChange::Removed);

        QTest::keyClick(text(1), Qt::Key_F8);
        QCOMPARE(marked(1) + marked(4), u"mmolMMOL"_s);
        QTest::keyClick(text(1), Qt::Key_F8, Qt::ShiftModifier);
        QCOMPARE(marked(1).toUtf8(), check.trimmed());
    }

    void oneAssignmentIsOneChange()
    {
        m_panes->setMessage(
            sent(results, QByteArray(results).replace("mmol", "MMOL").replace("|x", "|MMOL")));
        QCOMPARE(
            changes(),
            u"3 × OBX-6 Units, Glucose, Potassium, Chloride:mmol>MMOL; OBX[2]-6 Units, Check:x>MMOL"_s);
        const QByteArray many = raw + check.repeated(600);
        m_panes->setMessage(sent(many, QByteArray(many).replace("|x", "|y")));
        QTRY_COMPARE(changes(), u"600 × OBX-6 Units:x>y"_s);
    }

    void anElementOfTheEnvelopeHasItsOwnName()
    {
        const QByteArray isa = "ISA*00*          *00*          *ZZ*SENDER         *ZZ*RECEIVER     "
                               "  *260302*0941*^*00501*000000001*0*P*:~ST*837*1~";
        Message message = sent(isa, QByteArray(isa).replace("*P*", "*T*"));
        for (ConnectorMessage &connector : message.connectorMessages) {
            for (std::optional<Content> *content : {&connector.raw, &connector.encoded}) {
                if (*content)
                    (*content)->dataType = u"EDI/X12"_s;
            }
        }
        m_panes->setMessage(message);
        QCOMPARE(changes(), u"ISA-15 Interchange Usage Indicator:P>T"_s);
    }

    void aCopyOpensAtTheRefusedField()
    {
        const QByteArray received = QByteArray(results).replace("\r", "\r\n");
        Message refused = sent(received, edited);
        refused.connectorMessages[2].sendResult = SendResult::Refused;
        refused.connectorMessages[2].response->message = "MSH|^~\\&|\rMSA|AE|1\rERR||OBX^2^5\r";
        CopyEditor editor(1, refused.connectorMessages[0]);
        editor.markRefusedField(refused, channel());
        const auto marks = editor.findChild<QPlainTextEdit *>(u"copyText"_s)->extraSelections();
        QCOMPARE(marks.value(0).cursor.selectedText(), u"4.3"_s);
        QCOMPARE(editor.message().content, received);
    }

    void aGenericComponentIsNamedAfterItsField()
    {
        m_panes->setMessage(sent("MSH|^~\\&|||a^1|b^2\r", "MSH|^~\\&|||c^1|b^3\r"));
        QCOMPARE(
            changes(),
            u"MSH-5.1 Receiving Application:a>c; MSH-6.2 Receiving Facility › Universal ID:2>3"_s);
    }

    void linesAreLevel_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const auto row = [](const char *name, const QByteArray &before, const QByteArray &after) {
            QTest::newRow(name) << before << after;
        };
        row("HL7", results, edited);
        row("long", longResult() + "NTE|4.3|a", raw + "NTE|4.3|b\r");
        row("moved", raw + "NTE|1\rPV1|4.3\rPV2|1", raw + "PV1|4.3\rPV2|1\rNTE|1");
        row("XML", "<a><b><c>1</c></b><b><c>4.3</c></b></a>", "<a><b><c>4.3</c></b><d/></a>");
        row("JSON", R"({"a":[{"v":4.3}]})", R"({"z":1,"a":[{"v":1},{"v":4.3}]})");
        row("text", "a\nb\n4.3", "b\n4.3\nc");
    }

    void linesAreLevel()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        m_panes->setMessage(sent(before, after));
        const auto copied = [this](int pane) {
            return originalText(text(pane)->content(), 0, text(pane)->content().text.size());
        };
        const QString both = copied(1) + copied(4);
        const int lines = text(4)->blockCount();

        QTest::keyClick(text(1), Qt::Key_F4, Qt::ShiftModifier);
        QVERIFY(!m_panes->pane(2)->isVisible());
        click(1, u"4.3"_s);
        QCOMPARE(marked(4), u"4.3"_s);
        QCOMPARE(placeOf(1, u"4.3"_s).top(), placeOf(4, u"4.3"_s).top());
        QCOMPARE(text(1)->blockCount(), text(4)->blockCount());
        QCOMPARE(copied(1) + copied(4), both);

        const QByteArray state = m_panes->saveState();
        m_panes->focusPane(2);
        QCOMPARE(text(4)->blockCount(), lines);
        m_panes->restoreState(state);
        QCOMPARE(m_panes->view(), PaneGrid::View::RawAndSent);
    }

    void wrappedLinesStayLevel()
    {
        const QByteArray wide = QByteArray("|some more").repeated(25) + '\r';
        m_panes->setView(PaneGrid::View::RawAndSent);
        m_panes->setMessage(sent(longResult().replace("u5\r", wide),
                                 longResult().replace("7\r", wide).replace("8\r", wide)));
        QVERIFY(waitForIdle());
        keepScreen(*m_panes, u"panes-wrapped-level"_s);
        QCOMPARE(text(4)->horizontalScrollBar()->maximum(), 0);

        const auto topOf = [this](int pane, int line) {
            return text(pane)
                ->cursorRect(QTextCursor(text(pane)->document()->findBlockByNumber(line)))
                .top();
        };
        for (const int leader : {1, 4}) {
            QScrollBar *bar = text(leader)->verticalScrollBar();
            bar->setValue(0);
            for (int step = 0; step < 250; ++step) {
                bar->triggerAction(QScrollBar::SliderSingleStepAdd);
                const int line = text(leader)->cursorForPosition({0, 0}).blockNumber() + 2;
                QCOMPARE(topOf(1, line), topOf(4, line));
            }
            QVERIFY(shows(1, u"v99v"_s) && shows(4, u"v99v"_s));
        }
    }

    void maskingDoesNotChangeThePairs()
    {
        toggleMask();
        m_panes->setMessage(sent("<a><b>Ann</b><b>Bob</b></a>", "<a><b>Bob</b></a>"));
        QCOMPARE(text(1)->lineChanges().at(1), LineChange::Removed);
        QCOMPARE(changes(), u"/a/b:•••>Removed"_s);
    }

    void equalValuesAreCalledThat()
    {
        m_panes->setMessage(sent(
            raw, R"({"name":[{"family":"Testfamily"}],"at":"2026-03-02T10:14:58Z","id":"MSG42"})"));
        QVERIFY(changes().contains(u"at:Same value as MSH-7"_s));
        click(4, u"family"_s);
        QCOMPARE(marked(1), u"TESTFAMILY"_s);
        QVERIFY(
            m_panes->statusText().startsWith(u"$.name[0].family · Same value in Raw: PID-5.1"_s));

        toggleMask();
        QVERIFY(!changes().contains(u"MSH-10"_s)); // It is visible, and "id" is not.
        click(4, u"\"id"_s);
        QCOMPARE(marked(1), QString());
    }

    void anAttributeIsAField()
    {
        m_panes->setMessage(sent("<a z='>' b=\"old\"><c/></a>", "<a b='new' z='>'><c/></a>"));
        click(1, u"old"_s);
        QCOMPARE(m_panes->fieldText() + marked(4), u"/a/@bnew"_s);

        // Large XML is compared without paths, but gives the same names.
        const QByteArray rest =
            QByteArray("<c>" + QByteArray("x ").repeated(100) + "</c>").repeated(1500) + "</a>";
        m_panes->setMessage(sent("<a><b/><b u='old'/>" + rest, "<a><b/><b u='new'/>" + rest));
        QVERIFY(waitForIdle());
        QCOMPARE(changes(), u"/a/b[2]/@u:old>new"_s);
        m_panes->details()->changes()->chooseNext(1);
        QCOMPARE(marked(1), u"old"_s);
    }

    void aClickNamesOnlyItsValue()
    {
        const auto pathsOfX = [](const QByteArray &bytes) {
            const NamedFields fields(bytes, formatOf({bytes, {}}, {}, ContentType::Raw));
            const NamedFields::Field &field = *fields.from(int(bytes.indexOf('x')));
            return u"%1; %2"_s.arg(fields.exactPath(field), fields.pathByCode(field));
        };
        QCOMPARE(pathsOfX("MSH|^~\\&\rOBX|||a^b||x\rOBX|||c||y"),
                 u"OBX[1]-5; OBX-5 where OBX-3.1 is a"_s);
        QCOMPARE(pathsOfX("MSH|^~\\&\rOBX|||a||y\rOBX|||a||x"), u"OBX[2]-5; OBX[2]-5"_s);
        const QByteArray claims = "ST*837~NM1*IL*1*a~NM1*PR*2*b~NM1*IL*1*x~SE*5~";
        const NamedFields x12(claims, formatOf({claims, u"EDI/X12"_s}, {}, ContentType::Raw));
        QCOMPARE(x12.pathByCode(*x12.from(int(claims.indexOf('x')))), u"NM1-3 where NM1-1 is IL"_s);
        QCOMPARE(pathsOfX("MSH|^~\\&\rPID|||x^a~y"), u"PID-3[1].1; PID-3[1].1"_s);
        QCOMPARE(pathsOfX("<a><b c='x'/><b/></a>"), u"/a/b[1]/@c; /a/b[1]/@c"_s);
    }

    void aLoopGivesTheExactSource()
    {
        using namespace authoring::mapping;
        const PathPart obx{u"OBX"_s, PathPart::current};
        const PathPart item{u"r"_s, PathPart::current};
        const auto field = [&](const QString &name) {
            return Source{Source::Kind::Field, {obx, {name}, {name + u".1"_s}}};
        };
        const Row loop{
            Loop{
                {obx}, {item}, {}, Condition{field(u"OBX.3"_s), Condition::Test::NoneOf, {u"0"_s}}},
            {Row{Assignment{{item, {u"u"_s}}, {field(u"OBX.6"_s)}}}}};
        const NamedFields input(results, TextKind::Hl7);
        const NamedFields output(QByteArray(R"({"r":[{"u":"mmol"},{"u":"mmol"},{"u":"mmol"}]})"),
                                 TextKind::Json);
        std::vector<int> written;
        for (const NamedFields::Field &each : output.all())
            written.push_back(output.structure().partOf(each));

        auto sources = mappedSources({{Format::Kind::Hl7}, {Format::Kind::Json}}, loop, input,
                                     output, written);
        QCOMPARE(shownPartNames(input, sources[written[1]], nullptr), u"OBX[3]-6"_s);
    }

    void responsesNamePlaces_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QByteArray>("response");
        const auto row = [](const char *place, const QByteArray &content,
                            const QByteArray &response) {
            QTest::newRow(place) << content << response;
        };
        const auto outcome = [](const QByteArray &path) {
            return QByteArray("{\"issue\":[{\"expression\":[\"" + path + "\"]}]}");
        };
        const QByteArray bundle =
            R"({"entry":[{"resource":{"id":1,"a":2}},{"resource":{"id":2,"valueQuantity":{"value":1,"unit":"x"}}}]})";
        const QByteArray isa = "ISA*00*          *00*          *ZZ*SENDER         *ZZ*RECEIVER     "
                               "  *260302*0941*^*00501*000000001*0*P*:~";
        row("OBX[3]-6", results, ack + "ERR||PID^1^3||W\rERR||OBX^3^6||E");
        row("PID-5", results, ack + "ERR|PID^1^5^101&Missing");
        row("PID", results, ack + "ERR||PID^1^19");
        row("PID-3.4", results, "MSH|^~\\&\rMSA|AE|1|Bad PID-3.4");
        row("$.entry", bundle, outcome("Bundle.entry.where(id=2).resource.id"));
        row("PID-1", results, ack + "ERR||OBX^^6\rERR||PID^^1");
        row("none", results, "MSH|^~\\&\rMSA|AE|1|Bad OBX-5");
        row("$.entry[1].resource.valueQuantity.unit", bundle,
            outcome("Bundle.entry[1].resource/*Observation/2*/.value.ofType(Quantity).unit"));
        row("$.entry[0].resource", bundle, outcome("Bundle.entry[0].resource.status"));
        row("$.entry[1].resource.id", bundle,
            R"({"errors":[{"source":{"pointer":"/entry/1/resource/id"}}]})");
        row("/Patient/name[2]/@use", "<Patient><name/><name use='x'/></Patient>",
            "<O><issue><location value='/f:Patient/f:name[2]'/></issue></O>");
        row("NM1[2]-2", isa + "ST*837*1~NM1*a*b~ST*837*2~NM1*c*d~",
            isa + "AK2*837*2~IK3*NM1*2~IK4*2~");
    }

    void responsesNamePlaces()
    {
        QFETCH(QByteArray, content);
        QFETCH(QByteArray, response);
        const auto fieldsOf = [](const QByteArray &bytes) {
            return NamedFields(bytes, formatOf({bytes, {}}, {}, ContentType::Raw));
        };
        const NamedFields fields = fieldsOf(content);
        const auto place = refusedPlace(fieldsOf(response), fields);
        QCOMPARE(place ? fields.structure().nameOf(place->part) : u"none"_s,
                 QLatin1String(QTest::currentDataTag()));
    }

    void opensAtTheRefusedField()
    {
        Message refused = sent(longResult(), longResult().replace("OBX|2|NM|c2||v2v|u2u\r", ""));
        refused.connectorMessages[2].response->message = ack + "ERR||OBX^80^6";
        m_panes->setMessage(refused);
        QVERIFY(waitForIdle());
        for (const int pane : {1, 3, 4})
            QVERIFY(marked(pane) == u"u81u" && shows(pane, u"u81u"_s));
        QCOMPARE(text(4)->note(), u"Refused: Unknown patient"_s);
        const auto *line = m_panes->pane(4)->findChild<QLabel *>(u"paneNote"_s);
        QVERIFY(line->isVisible() && line->height() >= line->heightForWidth(line->width()));
        QCOMPARE(line->text(), u"Refused: Unknown patient"_s);
        keepScreen(*m_panes, u"panes-refused"_s);

        toggleMask();
        QCOMPARE(text(4)->note(), u"Refused"_s);
        m_panes->setMessage(sent(longResult(), longResult()));
        QVERIFY(marked(1).isEmpty() && text(4)->note().isEmpty() && line->isHidden());
    }

    void theStatusNamesNoFieldOfAnotherMessage()
    {
        m_panes->setMessage(sent(results, results));
        click(1, u"Potassium"_s);
        QVERIFY(m_panes->statusText().contains(u"OBX"_s));
        m_panes->setMessage(sent(raw, raw));
        QVERIFY(waitForIdle());
        QVERIFY2(!m_panes->statusText().contains(u"OBX"_s), qPrintable(m_panes->statusText()));
    }

    void anEndedFailureIsShown()
    {
        Message delivered = sent(raw, raw);
        ConnectorMessage &row = delivered.connectorMessages[2];
        row.status = MessageStatus::Sent;
        row.processingError.clear();
        row.retried = {.metaDataId = row.metaDataId,
                       .connectorName = u"EHR"_s,
                       .time = 90'000,
                       .reason = u"TCP Sender error: Error connecting to Lee: Connection refused"_s,
                       .count = 212,
                       .first = 1000};
        m_panes->setMessage(delivered);
        toggleMask();
        const QString shown = m_panes->details()->errors()->toPlainText();
        QVERIFY2(shown.contains(u"EHR · No longer failing · 212 attempts failed from "_s)
                     && shown.endsWith(u"to •••: Connection refused"_s)
                     && !shown.contains(u"No errors"_s),
                 qPrintable(shown));
    }

    void opensAtTheTestedField()
    {
        ChannelConfig config = channel();
        config.source.filter.rules.emplace_back().properties.set(
            "field", "msg['OBX'][69]['OBX.5']['OBX.5.1'].toString()");
        m_panes->setChannel(config);
        Message filtered = sent(longResult(), {});
        filtered.connectorMessages.resize(1);
        filtered.connectorMessages[0].filteredBy = {{{}, SourceLocation::Kind::Rule}};
        m_panes->setMessage(filtered);
        QVERIFY(waitForIdle() && marked(1) == u"v70v" && shows(1, u"v70v"_s));
    }

    void opensAtTheHitInAllPanes()
    {
        m_panes->setSearch(searchFor(u"v60v"_s));
        m_panes->setMessage(
            sent(longResult(), longResult().replace("v60v", "new").replace("ADT", "X")));
        QVERIFY(waitForIdle() && shows(1, u"v60v"_s) && shows(4, u"new"_s));
    }

    void oddCharactersAreShown()
    {
        m_panes->setMessage(
            sent(raw + "NTE|M\xfcller|x\u200by\x01", raw + "NTE|Müller|x\u200by\x01"));
        QCOMPARE(m_panes->pane(1)->view(), ContentPane::View::Text);
        QVERIFY(text(1)->toPlainText().endsWith(u"M\ufffdller|x·y␁"_s));
        QCOMPARE(m_panes->details()->changes()->changes().count, 1u);
        click(1, u"x\u200b"_s);
        QVERIFY(m_panes->statusText().contains(u"U+200B"_s));
    }

    void sentHasItsTime()
    {
        Message late = message();
        late.connectorMessages[2].sendDate =
            QDateTime({2020, 3, 2}, {0, 11, 5}).toMSecsSinceEpoch();
        m_panes->setMessage(late);
        QVERIFY(!m_panes->pane(4)->findChild<QLabel *>(u"stageOwner"_s)->text().contains(u"00:11"));
        late.connectorMessages[2].sendResult = SendResult::Refused;
        m_panes->setMessage(late);
        QVERIFY(m_panes->pane(4)
                    ->findChild<QLabel *>(u"stageOwner"_s)
                    ->text()
                    .contains(u"03-02 00:11"_s));
    }
};

MILLRACE_GUI_TEST(tst_LinkedPanes)

} // namespace tst_linked_panes

#include "tst_linked_panes.moc"
