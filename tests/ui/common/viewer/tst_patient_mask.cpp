// SPDX-License-Identifier: GPL-3.0-or-later
// Tests masking of patient identifiers in all pane views.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/marked_message.h"
#include "tests/support/test_main.h"
#include "tests/ui/panes_fixture.h"
#include "ui/common/viewer/documents/hex_view.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/pane_panels.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/messages/ticket_report.h"

#include <QCheckBox>
#include <QClipboard>
#include <QLabel>
#include <QTextBrowser>
#include <QThreadPool>
#include <QTreeWidget>

namespace tst_patient_mask {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_PatientMask : public PanesFixture
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { begin(u"tst_patient_mask"_s); }
    void init() { openPanes(); }
    void maskHidesThePatient();
    void maskCoversTheSentPanel();
    void maskCoversTheReason();
    void masksReformattedValues();
    void masksAValueThatIsCutOff();
    void masksAcrossAWrap();
    void hidesWhatItCannotMask_data();
    void hidesWhatItCannotMask();
    void keepsTheCategoryOfAnError();
    void keepsTheStandardTextsOfCodes();
    void hidesAnErrorThatCannotBeParsed();
    void hidesEachPersonalFieldAndFreeText();
    void hidesTheWordsOfAPeer();
    void showsCredentialsOnRequest();
    void masksLargeMessageInBackground();
};

void tst_PatientMask::maskHidesThePatient()
{
    Message withMaps = message();
    withMaps.connectorMessages[2].processingError = u"No such patient: 000123"_s;
    m_panes->setMessage(withMaps);
    m_panes->focusPane(1);
    const int family = int(shownText(m_panes->pane(1)).indexOf(u"TESTFAMILY"_s));
    toggleMask();
    for (int number = 1; number <= 5; ++number) {
        const QString text = shownText(m_panes->pane(number));
        QVERIFY2(!text.contains(u"TESTFAMILY"_s) && !text.contains(u"000123"_s), qPrintable(text));
        QVERIFY2(number % 2 == 0 || text.contains(u"LAB"_s),
                 qPrintable(text)); // the sender is no patient
    }
    QCOMPARE(shownText(m_panes->pane(1)).mid(family, 10), QString(10, QChar(0x2022)));
    ui::MessageDetails *details = m_panes->details();
    QCOMPARE(details->maps()
                 ->findItems(u"mrn"_s, Qt::MatchExactly | Qt::MatchRecursive)
                 .first()
                 ->text(2),
             QString(6, QChar(0x2022)));
    QVERIFY(!details->errors()->toPlainText().contains(u"000123"_s));
    ui::test::keepScreen(*m_panes, u"panes-masked"_s);
    // Neither copying nor the byte view reveals the patient.
    m_panes->pane(1)->text()->selectAll();
    m_panes->pane(1)->text()->copy();
    QVERIFY(!QApplication::clipboard()->text().contains(u"TESTFAMILY"_s));
    m_panes->pane(1)->setView(ContentPane::View::Hex);
    auto *hex = m_panes->pane(1)->findChild<HexView *>();
    QString bytes;
    for (qint64 line = 0; line < hex->lineCount(); ++line)
        bytes += hex->line(line).right(16);
    QVERIFY2(!bytes.contains(u"TESTFAM"_s), qPrintable(bytes));
    m_panes->pane(1)->setView(ContentPane::View::Text);
    toggleMask();
    QVERIFY(shownText(m_panes->pane(1)).contains(u"TESTFAMILY"_s));
    QVERIFY(details->errors()->toPlainText().contains(u"000123"_s));
}

void tst_PatientMask::maskCoversTheSentPanel()
{
    Message sent = message();
    sent.connectorMessages[2].sent = Content{
        "<com.mirth.connect.connectors.file.FileDispatcherProperties "
        "version=\"4.5.2\"><host>/out</host>"
        "<outputPattern>TESTFAMILY_000123.hl7</outputPattern><comment>for "
        "000123</comment><template>"
            + escapePropertyText(encoded)
            + "</template></com.mirth.connect.connectors.file.FileDispatcherProperties>",
        {}};
    m_panes->setMessage(sent);
    ContentPane *pane = m_panes->pane(4);
    QCOMPARE(pane->stage(), (StageKey{2, ContentType::Sent}));
    const auto told = [pane] {
        QString all;
        for (const QLabel *label : pane->findChildren<QLabel *>())
            all += label->text() + label->toolTip();
        for (const QTreeWidgetItem *item :
             pane->findChild<SentSettings *>()->findItems({}, Qt::MatchContains))
            all += item->text(1) + item->toolTip(1);
        return all;
    };
    QVERIFY2(told().contains(u"/out/TESTFAMILY_000123.hl7"_s) && told().contains(u"for 000123"_s),
             qPrintable(told()));
    toggleMask();
    QVERIFY2(!told().contains(u"TESTFAMILY"_s) && !told().contains(u"000123"_s),
             qPrintable(told()));
    QVERIFY2(told().contains(u"/out/"_s), qPrintable(told()));
    ui::test::keepScreen(*m_panes, u"panes-masked-sent"_s);
}

void tst_PatientMask::maskCoversTheReason()
{
    m_panes->showStage({2, ContentType::ResponseTransformed});
    QVERIFY2(m_panes->pane(5)->notice().contains(u"Unknown patient 000123"_s),
             qPrintable(m_panes->pane(5)->notice()));
    toggleMask();
    QVERIFY2(m_panes->pane(5)->notice().contains(masked(u"Unknown patient 000123"_s)),
             qPrintable(m_panes->pane(5)->notice()));
    QVERIFY(!m_panes->pane(5)->notice().contains(u"000123"_s));
}

void tst_PatientMask::masksLargeMessageInBackground()
{
    Message large = message();
    QByteArray data = raw;
    while (data.size() < (300 << 10))
        data += "OBX|1|TX|3141-9^WEIGHT^LN||Weight of TESTFAMILY||||||F|||20260302101458\r";
    large.connectorMessages[0].raw->data = data;
    m_panes->setMessage(large);
    ContentPane *pane = m_panes->pane(1);
    QVERIFY(waitForIdle());
    QVERIFY(pane->text()->isComplete() && shownText(pane).contains(u"TESTFAMILY"_s));
    toggleMask();
    QCOMPARE(pane->notice(), u"Masking…"_s); // nothing is seen before it is known
    QCOMPARE(m_panes->details()->maps()->topLevelItemCount(), 0);
    QVERIFY(waitForIdle());
    QVERIFY(pane->notice().isEmpty() && pane->text()->isComplete()
            && shownText(pane).size() > (250 << 10));
    QVERIFY(!shownText(pane).contains(u"TESTFAMILY"_s));
    // Bytes are masked when they are looked at.
    auto *hex = pane->findChild<HexView *>();
    QCOMPARE(hex->lineCount(), 0);
    pane->setView(ContentPane::View::Hex);
    QVERIFY(waitForIdle());
    QVERIFY(hex->lineCount() > 0);
    QVERIFY(!hex->line(hex->lineCount() / 2).contains(u"TESTFAM"_s));
    pane->setView(ContentPane::View::Text);
    // A mask that comes too late is dropped.
    m_panes->setMessage(large);
    toggleMask();
    QVERIFY(waitForIdle());
    QVERIFY(pane->text()->isComplete() && shownText(pane).contains(u"TESTFAMILY"_s));
    QThreadPool::globalInstance()->waitForDone();
    QCoreApplication::processEvents();
    QVERIFY(pane->notice().isEmpty() && shownText(pane).contains(u"TESTFAMILY"_s));
}

void tst_PatientMask::masksReformattedValues()
{
    Message born = message();
    born.connectorMessages[0].raw->data = raw.chopped(1) + "||197003041200\r";
    const PatientMask mask(born);
    for (const QString &form : {u"1970-03-04"_s, u"04.03.1970"_s, u"3/4/1970"_s, u"19700304"_s,
                                u"March 4, 1970"_s, u"Testfamily"_s})
        QCOMPARE(mask.hidden(form), masked(form));
    QCOMPARE(mask.hidden(u"2026-03-02"_s), u"2026-03-02"_s);
}

void tst_PatientMask::masksAValueThatIsCutOff()
{
    Message named = message();
    named.connectorMessages[0].raw->data = "MSH|^~\\&|||||||ADT^A01|1|P|2.5\r"
                                           "PID|1||||Vander Berg-Olsen^Ann\r";
    const PatientMask mask(named);
    for (const QString &start : {u"Vander"_s, u"Vander Berg"_s, u"VANDER BERG"_s})
        QCOMPARE(mask.hidden(u"400 Unknown: %1"_s.arg(start)),
                 u"400 Unknown: %1"_s.arg(masked(start)));
    QCOMPARE(mask.hidden(u"400 Unknown: Van"_s), u"400 Unknown: Van"_s);
}

// The name is in a field that is otherwise shown, and in the patient's own.
void tst_PatientMask::masksAcrossAWrap()
{
    for (const QByteArray &field : QByteArrayList{"ORC|1|", "PID|2||||"}) {
        for (int before = 1; before < 10; ++before) {
            const QByteArray content = raw + field.leftJustified(4096 - before, '-') + "TESTFAMILY";
            DisplayText text = displayText(QByteArrayView(content), TextKind::Hl7, Indent::Off);
            PatientMask(message()).hide(text, TextKind::Hl7);
            QCOMPARE(text.text.right(11), masked(u"TESTFAMILY"_s.insert(before, u'\n')));
        }
    }
}

void tst_PatientMask::hidesWhatItCannotMask_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QByteArray>("shown");
    const auto row = [](const char *name, const QByteArray &content, const QByteArray &shown) {
        QTest::newRow(name) << content << shown;
    };
    row("text", "Ann Lee", "*** ***");
    row("JSON", R"({"name":["A\"nn"],"id":47,"ok":true})",
        R"({"name":["*****"],"id":**,"ok":true})");
    row("cut JSON", R"({"name":"Ann)", R"({"name":"***)");
    row("XML", "<p id='4>7'>Ann<!-- <b>Lee --><![CDATA[<Lee>]]></p>",
        "<p id='***'>******* ****** ********************</p>");
    row("serialized text", "<HL7Message><Anne></Anne><Ann Lee>",
        "<HL7Message>***************** ****");
    row("cut XML", "<p>Ann <Lee", "<p>*** ****");
    const QByteArray header = "MSH|^~\\&|LAB\r";
    row("short name", header + "PID|1||||Li", header + "PID|1||||**");
    row("free text", header + "NTE|1||Ann\rOBX|1|TX|c||Ann\rOBX|2|NM|c||70",
        header + "NTE|1||***\rOBX|1|TX|c||***\rOBX|2|NM|c||70");
    row("text for a code", header + "AL1|1||c^Nut|^Ann\rPV1|1|Ann Lee",
        header + "AL1|1||c^Nut|^***\rPV1|1|*** ***");

    row("NACK", header + "MSA|AE|7|Ann\rERR||PID^1^3|204^Ann|E",
        header + "MSA|AE|7|***\rERR||PID^1^3|204^***|E");
    const QByteArray interchange = "ISA" + QByteArray(16, '|') + ":~";
    row("X12", interchange + "NM1|IL|LEE:A~", interchange + "NM1|**|***:*~");
    row("custom segment", header + "ZPI|Ann^Lee", header + "ZPI|***^***");
    row("stray line", header + "Ann Lee\rLEE|x", header + "*** ***\r***|*");
}

void tst_PatientMask::hidesWhatItCannotMask()
{
    QFETCH(QByteArray, content);
    QFETCH(QByteArray, shown);
    QCOMPARE(PatientMask().hidden(content), shown);
    const TextKind kind = authoring::textKindOf(content, {});
    DisplayText text = displayText(QByteArrayView(content), kind, Indent::Off);
    PatientMask().hide(text, kind);
    QCOMPARE(text.text, QString::fromUtf8(shown).replace(u'*', u'•').replace(u'\r', u'\n'));
    QCOMPARE(PatientMask().hidden(u"No Ann"_s), u"•• •••"_s);
}

void tst_PatientMask::keepsTheCategoryOfAnError()
{
    QCOMPARE(maskedError(u"Transformer error: TypeError: Doe"_s),
             u"Transformer error: TypeError: •••"_s);
    QCOMPARE(maskedError(u"Doe error"_s), u"••• •••••"_s);
}

void tst_PatientMask::keepsTheStandardTextsOfCodes()
{
    toggleMask();
    const QString http =
        u"HTTP Sender error\nERROR MESSAGE: Received error response from HTTP server: HTTP/1.1 "_s;
    QCOMPARE(shownReason(http + u"503 Service Unavailable\n"_s), u"503 Service Unavailable"_s);
    QCOMPARE(shownReason(http + u"503 \nService Unavailable"_s), u"503 Service Unavailable"_s);
    QCOMPARE(shownReason(http + u"404 Ann Gone\n"_s), u"404 ••• ••••"_s);
    const QString nack = u"NACK sent from receiver. (Error)\n"_s;
    QCOMPARE(shownReason(nack + u"Required field missing for Ann"_s),
             u"Required field missing ••• •••"_s);
    QCOMPARE(
        shownReason(nack + u"\nMSH|^~\\&\rMSA|AE|1\rERR|||101^Required field missing^HL70357"_s),
        u"101^Required field missing^HL70357"_s);
}

void tst_PatientMask::hidesAnErrorThatCannotBeParsed()
{
    for (const QString &error : {u"Ann Lee script error: no ward"_s,
                                 u"Bed of Ann, line 1944: is not running"_s, u"123 Main Street"_s})
        QCOMPARE(maskedError(error), masked(error));
}

void tst_PatientMask::hidesEachPersonalFieldAndFreeText()
{
    MarkedMessage marked("2.8");
    Message shown = message();
    shown.connectorMessages[0].raw->data = marked.content;
    m_panes->setMessage(shown);
    toggleMask();
    QVERIFY(waitForIdle());

    MarkedMessage::Markers hidden = marked.personal;
    hidden.merge(marked.freeText);
    const QString pane = shownText(m_panes->pane(1));
    QVERIFY(pane.contains(u"\nPV1|1|Xq"_s));
    QCOMPARE(marked.survivors(hidden, pane), QString());
    QCOMPARE(marked.survivors(hidden, ticketReport(shown, 0, {}, m_panes->patientMask())),
             QString());

    QString cells;
    for (const auto &[field, marker] : hidden)
        cells += maskedField(field, marker);
    QCOMPARE(marked.survivors(hidden, cells), QString());
    QCOMPARE(m_panes->patientMask()->hidden(QByteArray("MSH|^~\\&\rAL1|1||李"), '*'),
             "MSH|^~\\&\rAL1|1||***");
    QCOMPARE(maskedField(u"NTE-2"_s, u"LEE"_s), masked(u"LEE"_s));
    QCOMPARE(maskedField(u"response[Lab]:MSA-1"_s, u"AE"_s), u"AE"_s);
    QCOMPARE(maskedField(u"OBX-3"_s, u"2345-7^Glucose^LN"_s), u"2345-7^Glucose^LN"_s);
}

void tst_PatientMask::hidesTheWordsOfAPeer()
{
    Message refused = message();
    ConnectorMessage &row = refused.connectorMessages[2];
    const QString words = u"MRN belongs to Otherson"_s;
    row.processingError = row.response->error = u"NACK sent from receiver. (Error)\n"_s + words;
    row.response->statusMessage = words;
    row.response->message = "MSH|^~\\&|EHR\rMSA|AE|1|" + words.toUtf8();
    m_panes->setMessage(refused);
    toggleMask();
    const QString shown = ticketReport(refused, 2, {}, m_panes->patientMask())
        + shownText(m_panes->pane(5)) + m_panes->details()->errors()->toPlainText()
        + shownReason(row.processingError);
    QVERIFY2(shown.contains(u"MSA|AE|1|•"_s) && !shown.contains(u"Otherson"_s), qPrintable(shown));

    QCOMPARE(shownReason(u"TCP Sender error: Error connecting to lab:80: Connection refused"_s),
             u"Connection refused"_s);
    QCOMPARE(
        shownReason(
            u"HTTP Sender error: Received error response from HTTP server: HTTP/1.1 422 Bad: Ann"_s),
        u"422 •••"_s);
}

void tst_PatientMask::showsCredentialsOnRequest()
{
    Message received = message();
    const Value secret(u"Basic c2VjcmV0"_s);
    for (ConnectorMessage &row : received.connectorMessages)
        row.sourceMap.insert(u"headers"_s,
                             ValueObject{{u"authorization"_s, Value(ValueList(1, secret))},
                                         {u"host"_s, Value(u"lab"_s)}});
    const auto headers = [this] {
        return m_panes->details()
            ->maps()
            ->findItems(u"headers"_s, Qt::MatchExactly | Qt::MatchRecursive)
            .first()
            ->text(2);
    };
    m_panes->setMessage(received);
    QVERIFY2(headers().contains(u"lab"_s) && !headers().contains(u"c2Vj"_s), qPrintable(headers()));
    m_panes->findChild<QCheckBox *>(u"showCredentials"_s)->click();
    QVERIFY(headers().contains(secret.toText()));

    ++received.messageId;
    for (ConnectorMessage &row : received.connectorMessages)
        row.messageId = received.messageId;
    m_panes->setMessage(received);
    QVERIFY(!headers().contains(u"c2Vj"_s));
}

MILLRACE_GUI_TEST(tst_PatientMask)

} // namespace tst_patient_mask

#include "tst_patient_mask.moc"
