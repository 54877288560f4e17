// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what makes the stages readable: wrapping, scrolling together, the path and other formats.
#include "tests/support/test_main.h"
#include "tests/ui/panes_fixture.h"
#include "ui/common/viewer/changes/changes_page.h"
#include "ui/common/viewer/documents/pdf_view.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_path.h"
#include "ui/common/viewer/text/value_wrap.h"
#include "ui/common/widgets/link_button.h"

#include <QBuffer>
#include <QLabel>
#include <QPainter>
#include <QPdfWriter>
#include <QScrollBar>
#include <QTextBlock>
#include <QTreeWidget>

namespace tst_stage_reading {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QByteArray claim = "ISA*00*          *00*          *ZZ*SENDER         *ZZ*RECEIVER       "
                         "*260302*0941*^*00501*000000001*0*P*:~GS*HC*S*R*20260302*0941*1*X*5010~"
                         "NM1*85*2*CLINIC~NM1*IL*1*SAMPLESON*ROBIN~SV1*HC:99213*40~IEA*1*1~";

// Returns a message that destination 2 has received as `before`, and sent as `after`.
Message changed(const Content &before, const Content &after)
{
    Message result = message();
    result.connectorMessages[0].raw = result.connectorMessages[0].encoded = before;
    result.connectorMessages[0].transformed.reset();
    result.connectorMessages[2].encoded = after;
    result.connectorMessages[2].sent = Content{sentXml(after.data), {}};
    return result;
}

// Returns `pattern` once for each number from 1 to 99, which replaces the #.
QByteArray numbered(const QByteArray &pattern)
{
    QByteArray all;
    for (int number = 1; number < 100; ++number)
        all += QByteArray(pattern).replace('#', QByteArray::number(number));
    return all;
}

class tst_StageReading : public PanesFixture
{
    Q_OBJECT

    bool shows(int pane, const QString &value) const
    {
        const ContentText *text = m_panes->pane(pane)->text();
        const QTextCursor found = text->document()->find(value);
        return !found.isNull() && text->viewport()->rect().contains(text->cursorRect(found));
    }

    QStringList marked(int pane) const
    {
        const ContentText *text = m_panes->pane(pane)->text();
        QStringList values;
        for (const TextRange &range : text->differences())
            values += text->content().text.mid(range.start, range.end - range.start);
        return values;
    }

    QStringList changes() const
    {
        QStringList rows;
        for (const ChangedField &field : m_panes->details()->changes()->changes().fields)
            rows += QStringList{field.name, field.before, field.after, field.authorsText()}.join(
                u'|');
        return rows;
    }

private Q_SLOTS:
    void initTestCase() { begin(u"tst_stage_reading"_s); }
    void init()
    {
        openPanes();
        m_panes->setDestination(2);
    }

    void wrapPositions_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("line"); // The row has room up to the @.
        QTest::addColumn<QString>("row");
        const auto add = [](const char *name, TextKind kind, const char *line, const char *row) {
            QTest::newRow(name) << int(kind) << QString::fromLatin1(line)
                                << QString::fromLatin1(row);
        };
        add("HL7", TextKind::Hl7, "PID|1|Doe^Mara An@n|F", "PID|1|Doe^");
        add("value just fits", TextKind::Hl7, "PID|1|Doe@^Mara", "PID|1|Doe");
        add("long text", TextKind::Hl7, "one two thr@ee", "one two ");
        add("long word", TextKind::Hl7, "abcd@ef", "abcd");
        add("XML", TextKind::Xml, "  <a>Mara An@n</a>", "  <a>");
        add("attribute", TextKind::Xml, "<a b=\"1\" c=\"x > y@z\"/>", "<a b=\"1\" ");
        add("indentation", TextKind::Xml, "   <abc@def>", "   <abc");
        add("JSON", TextKind::Json, " \"a\": \"x\\\", y@z\"", " \"a\": ");
        add("plain", TextKind::Plain, "Dear Ma@ra", "Dear ");
    }

    void wrapPositions()
    {
        QFETCH(int, kind);
        QFETCH(QString, line);
        const int limit = int(line.indexOf(u'@'));
        line.remove(u'@');
        QTEST(line.left(wrapPosition(line, 0, limit, TextKind(kind), u"|^")), "row");
    }

    void rowsEndBetweenValues_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("dataType");
        QTest::newRow("HL7") << QByteArray("MSH|^~\\&|" + numbered("Mara Ann#|")) << u"HL7V2"_s;
        QTest::newRow("X12") << QByteArray("NM1*" + numbered("Mara Ann#*")) << u"EDI/X12"_s;
        QTest::newRow("delimited") << numbered("Mara Ann#,") << u"DELIMITED"_s;
    }

    void rowsEndBetweenValues()
    {
        QFETCH(QByteArray, content);
        QFETCH(QString, dataType);
        m_panes->setMessage(changed({content, dataType}, {content, dataType}));
        for (const int width : {1400, 1215, 900}) {
            m_panes->resize(width, 700);
            QVERIFY(waitForIdle());
            const QTextBlock block = m_panes->pane(1)->text()->document()->firstBlock();
            const QTextLayout *rows = block.layout();
            QVERIFY(rows->lineCount() > 10);
            for (int row = 1; row < rows->lineCount(); ++row) {
                const QString rest = block.text().mid(rows->lineAt(row).textStart());
                QVERIFY2(rest.startsWith(u"Mara") || !rest[0].isLetterOrNumber(), qPrintable(rest));
                QVERIFY(!rest[0].isSpace() && rows->lineAt(row).x() > rows->lineAt(0).x());
            }
        }
    }

    void panesScrollTogether_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("dataType");
        QTest::newRow("HL7") << QByteArray(raw + numbered("NTE|#||v#v\r")) << u"HL7V2"_s;
        QTest::newRow("X12") << QByteArray(claim + numbered("REF*A*v#v~")) << u"EDI/X12"_s;
        QTest::newRow("XML") << QByteArray("<a>" + numbered("<b>v#v</b>") + "</a>") << u"XML"_s;
        QTest::newRow("JSON") << QByteArray("{\"a\":[" + numbered("\"v#v\",") + "0]}") << u"JSON"_s;
        QTest::newRow("delimited") << numbered("#,v#v\n") << u"DELIMITED"_s;
    }

    void panesScrollTogether()
    {
        QFETCH(QByteArray, content);
        QFETCH(QString, dataType);
        m_panes->setMessage(
            changed({content, dataType}, {QByteArray(content).replace("v80v", "new"), dataType}));
        QVERIFY(waitForIdle());
        QVERIFY(shows(1, u"v80v"_s) && shows(3, u"new"_s) && shows(4, u"new"_s));
        QCOMPARE(changes().size(), 1);

        QScrollBar *bar = m_panes->pane(4)->text()->verticalScrollBar();
        while (!shows(4, u"v30v"_s) && bar->value() > 0)
            bar->triggerAction(QScrollBar::SliderSingleStepSub);
        QVERIFY(shows(1, u"v30v"_s) && shows(3, u"v30v"_s) && !shows(1, u"v80v"_s));

        QTreeWidget *table = m_panes->details()->changes()->table();
        table->setCurrentItem(table->topLevelItem(0));
        QVERIFY(shows(1, u"v80v"_s) && shows(4, u"new"_s));
    }

    void aResponseScrollsAlongButHasNoChanges()
    {
        const QByteArray content = "{\"a\":[" + numbered("\"v#v\",") + "0]}";
        Message echoed = changed({content, u"JSON"_s}, {content, u"JSON"_s});
        echoed.connectorMessages[2].response.emplace().message = QByteArray(content).replace("v80v",
                                                                                             "new");
        m_panes->setMessage(echoed);
        QVERIFY(waitForIdle() && !shows(5, u"v90v"_s));
        QScrollBar *bar = m_panes->pane(4)->text()->verticalScrollBar();
        while (!shows(4, u"v90v"_s) && bar->value() < bar->maximum())
            bar->triggerAction(QScrollBar::SliderSingleStepAdd);
        QVERIFY(m_panes->pane(5)->text()->verticalScrollBar()->value() > 0);
        QVERIFY(marked(1).isEmpty() && marked(5).isEmpty());
    }

    void rawOpensWhereAFieldWasAdded()
    {
        const QByteArray before = raw + numbered("NTE|#||v#v\r");
        m_panes->setMessage(changed({before, u"HL7V2"_s}, {before + "ZZZ|new\r", u"HL7V2"_s}));
        QVERIFY(waitForIdle());
        QVERIFY(shows(1, u"v99v"_s) && shows(4, u"new"_s));
        QCOMPARE(changes(), QStringList{u"ZZZ||Added|Transformer"_s});
    }

    void x12()
    {
        const QByteArray after = QByteArray(claim).replace("ROBIN", "R").replace("99213", "99214");
        m_panes->setMessage(changed({claim, u"EDI/X12"_s}, {after, u"EDI/X12"_s}));
        keepScreen(*m_panes, u"panes-x12"_s);
        for (const int pane : {1, 3, 4}) {
            ContentText *text = m_panes->pane(pane)->text();
            QCOMPARE(text->blockCount(), 6);
            QVERIFY(!text->document()->findBlockByNumber(2).layout()->formats().isEmpty());
            QCOMPARE(originalText(text->content(), 0, text->content().text.size()).toUtf8(),
                     pane == 1 ? claim : after);
        }
        QCOMPARE(marked(1), (QStringList{u"ROBIN"_s, u"99213"_s}));
        QCOMPARE(marked(4), (QStringList{u"R"_s, u"99214"_s}));
        QCOMPARE(changes(),
                 (QStringList{u"NM1[2]-4 Individual or Organizational Name|ROBIN|R|Transformer"_s,
                              u"SV1-1.2 Professional Service|99213|99214|Transformer"_s}));
        QVERIFY(m_panes->pane(4)
                    ->findChild<QLabel *>(u"contentType"_s)
                    ->text()
                    .startsWith(u"same as Encoded"));
        toggleMask();
        QVERIFY(!changes().join(u' ').contains(u"ROBIN") && changes().size() == 2);
    }

    void changesOfAnotherDataType()
    {
        m_panes->setMessage(changed({raw, u"HL7V2"_s}, {"{\"id\":\"000123\"}", u"JSON"_s}));
        QCOMPARE(changes(),
                 (QStringList{u"Data type|HL7 v2|JSON|Transformer"_s,
                              u"$.id||\"000123\"|Transformer"_s}));
    }

    void changesAreMasked()
    {
        toggleMask();
        QCOMPARE(changes(),
                 (QStringList{u"MSH-5 Receiving Application|MILLRACE|LABSYS|Source transformer"_s,
                              u"PID-5.2 Given Name|•••••|•••••|Source transformer"_s}));
    }

    void preprocessorOrTransformer()
    {
        ChannelConfig config = channel();
        config.scripts.preprocessing = u"return message.replace('MILLRACE', 'LABSYS');"_s;
        Message stored = message();
        const auto by = [&] {
            return messageChanges(stored, config, 2, nullptr, nullptr).fields.at(0).authorsText();
        };
        config.storageMode = StorageMode::Production; // The message was stored in Development.
        QCOMPARE(by(), u"Source transformer"_s);
        config.storageMode = StorageMode::Development; // And now the other way round.
        stored.connectorMessages[0].transformed.reset();
        QCOMPARE(by(), u"Preprocessor or Source transformer"_s);
        config.scripts.preprocessing.clear(); // There may be a global one.
        QCOMPARE(by(), u"Preprocessor or Source transformer"_s);
        stored.connectorMessages[0].processedRaw = Content{encoded, {}};
        stored.connectorMessages[2].sent->data = sentXml(
            QByteArray(encoded).replace("LABSYS", "X"));
        QCOMPARE(by(), u"Preprocessor; Template"_s);
    }

    void eachStageSaysThatItEqualsTheOneBefore()
    {
        const auto title = [this](int pane) {
            return m_panes->pane(pane)->findChild<QLabel *>(u"contentType"_s)->text();
        };
        const Content before{R"({"id":1})", u"JSON"_s};
        const Content after{R"({"id":2})", u"JSON"_s};
        Message stored = changed(before, after);
        stored.connectorMessages[0].transformed = after;
        m_panes->setMessage(stored);
        keepScreen(*m_panes, u"panes-same"_s);
        QVERIFY(!title(2).contains(u"same as"));
        QVERIFY2(title(3).startsWith(u"same as Transformed"), qPrintable(title(3)));

        stored.connectorMessages[0].transformed = before;
        m_panes->setMessage(stored);
        QVERIFY2(title(2).startsWith(u"same as Raw"), qPrintable(title(2)));
        QVERIFY(!title(3).contains(u"same as"));
    }

    void aRefusalDoesNotExplainAnEarlierStage()
    {
        Message stored = message();
        ConnectorMessage &refused = stored.connectorMessages[2];
        refused.status = MessageStatus::Error;
        refused.processingError = u"NACK sent from receiver"_s;
        refused.transformed.reset();
        ChannelConfig config = channel();
        for (ConnectorConfig &destination : config.destinations)
            destination.transformer.steps.emplace_back().enabled = true;
        const QString reason =
            stageContent(stored, config, {refused.metaDataId, ContentType::Transformed}).reason;
        QVERIFY2(reason.startsWith(u"When this message passed"), qPrintable(reason));
    }

    void sameAsEncodedOnlyIfTrue()
    {
        const auto saysSame = [this] {
            return m_panes->pane(4)
                ->findChild<QLabel *>(u"contentType"_s)
                ->text()
                .contains(u"same as");
        };
        Message stored = changed({raw, u"HL7V2"_s}, {encoded, u"HL7V2"_s});
        m_panes->setMessage(stored);
        QVERIFY(saysSame());
        m_panes->showStage({sourceMetaDataId, ContentType::Encoded});
        QVERIFY(!saysSame());
        m_panes->showStage({2, ContentType::Encoded});
        QVERIFY(saysSame());

        const QByteArray form = "<contentType>application/x-www-form-urlencoded</contentType>";
        const QByteArray parameters = "<parameters><entry><string>a</string><list><string>b</"
                                      "string></list></entry></parameters>";
        const QByteArray root = "com.mirth.connect.connectors.http.HttpDispatcherProperties>";
        for (const auto &[settings, isSent] : {std::pair{form, true},
                                               {parameters, true},
                                               {form + parameters, false},
                                               {"<method>get</method>", false}}) {
            stored.connectorMessages[2].sent->data = '<' + root + settings + "<content>"
                + escapePropertyText(encoded) + "</content></" + root;
            m_panes->setMessage(stored);
            QCOMPARE(saysSame(), isSent);
            QCOMPARE(m_panes->pane(4)->bytes(), isSent ? encoded : QByteArray());
            QCOMPARE(m_panes->pane(4)->notice().contains(u"not sent"_s), !isSent);
            QCOMPARE(m_panes->details()->changes()->changes().lastStage == ContentType::Sent,
                     isSent);
        }
    }

    void missingStageDoesNotAssumeThePresentMode()
    {
        Message stored = message(); // As mode RAW keeps it.
        for (ConnectorMessage &connector : stored.connectorMessages) {
            connector.revision = 1;
            connector.transformed = connector.encoded = connector.sent = std::nullopt;
        }
        ChannelConfig now = channel();
        now.revision = 2;
        for (const StageKey key : {StageKey{0, ContentType::ProcessedRaw}, {1, ContentType::Sent}})
            QVERIFY(stageContent(stored, now, key).reason.contains(u"another revision"_s));
    }

    void delimitedChangesAreMarkedInEachStage()
    {
        Message stored = changed({"a,,c\n", u"DELIMITED"_s}, {"a,,new\n", u"DELIMITED"_s});
        stored.connectorMessages[2].transformed = Content{
            "<delimited><row><column1>a</column1><column2/><column3>new</column3></row>"
            "</delimited>",
            u"XML"_s};
        m_panes->setMessage(stored);
        QCOMPARE(marked(2).size(), 1);
        QVERIFY(marked(2).front().contains(u"new"_s));
        QTreeWidget *table = m_panes->details()->changes()->table();
        table->setCurrentItem(table->topLevelItem(0));
        for (const int pane : {1, 2, 3, 4})
            QVERIFY(m_panes->pane(pane)->text()->hasMark());
    }

    void rightClickChoosesTheField()
    {
        ContentText *text = m_panes->pane(1)->text();
        text->setContextMenuPolicy(Qt::PreventContextMenu);
        QTextCursor cursor = text->textCursor();
        cursor.setPosition(int(text->toPlainText().indexOf(u"TESTFAMILY"_s)) + 4);
        QTest::mouseClick(text->viewport(), Qt::RightButton, {}, text->cursorRect(cursor).center());
        QCOMPARE(m_panes->fieldText(), u"PID-5.1"_s);
        m_panes->clear({});
        QCOMPARE(m_panes->statusText(), QString());
    }

    void noChangeNamesTheStages()
    {
        Message stored = changed({raw, u"HL7V2"_s}, {raw, u"HL7V2"_s});
        const QLabel *notice = m_panes->findChild<QLabel *>(u"changesNotice"_s);
        m_panes->setMessage(stored);
        QCOMPARE(notice->text(), u"No field has changed between Raw and Sent."_s);
        stored.connectorMessages[2].sent->data = sentXml("{\"wrapped\":\"MSH\"}");
        m_panes->setMessage(stored);
        QCOMPARE(notice->text(), u"No field has changed between Raw and Encoded."_s);
    }

    void replaysOnlyWhatIsTrustedAndUnchanged()
    {
        ChannelSnapshot snapshot;
        snapshot.revision = snapshot.deployedRevision = 2;
        const auto request = replayRequest(message(), channel(), snapshot);
        QVERIFY(request && !request->setup.allowed);
        Message earlier = message();
        earlier.connectorMessages[0].revision = 1;
        ChannelConfig deployedLater = channel();
        deployedLater.revision = 2;
        QVERIFY(!replayRequest(earlier, deployedLater, snapshot));
        earlier.connectorMessages[0].revision = 2;
        QVERIFY(replayRequest(earlier, deployedLater, snapshot));
        ++snapshot.revision;
        QVERIFY(!replayRequest(message(), channel(), snapshot));
        snapshot = {};
        snapshot.needsReview = true;
        QVERIFY(!replayRequest(message(), channel(), snapshot));
    }

    void pathKeepsItsWorstStep()
    {
        for (const MessageStatus worst : {MessageStatus::Error, MessageStatus::Queued}) {
            Message wide = message();
            wide.connectorMessages[2].resolvedBy = 7;
            for (int id = 3; id <= 40; ++id) {
                wide.connectorMessages.push_back(wide.connectorMessages[1]);
                wide.connectorMessages.back().metaDataId = id;
            }
            m_panes->setMessage(wide);
            PathLinks links;
            links.after[33] = {{u"Next"_s, MessageStatus::Sent}, {u"Worst"_s, worst}};
            m_panes->path()->setLinks(links);
            for (const int width : {1400, 600}) {
                m_panes->resize(width, 700);
                QVERIFY(waitForIdle());
                QStringList shown;
                for (const auto *step : m_panes->findChildren<QAbstractButton *>(u"pathStep"_s)) {
                    if (step->isVisible() && m_panes->path()->rect().contains(step->geometry()))
                        shown += step->accessibleName();
                }
                QVERIFY(shown.contains(u"Worst"_s) && shown.first().startsWith(u"Message 12"));
            }
        }
    }

    void sqlValues()
    {
        Message stored = message();
        stored.connectorMessages[2].sent->data =
            "<com.mirth.connect.connectors.jdbc.DatabaseDispatcherProperties>"
            "<query>INSERT INTO t VALUES (?, ?, ?)</query><parameters><string>TESTFAMILY</string>"
            "<null/><string/></parameters>"
            "</com.mirth.connect.connectors.jdbc.DatabaseDispatcherProperties>";
        m_panes->setMessage(stored);
        QCOMPARE(shownText(m_panes->pane(4)),
                 u"INSERT INTO t VALUES (?, ?, ?)\n-- 1: 'TESTFAMILY'\n-- 2: NULL\n-- 3: ''"_s);
        QCOMPARE(m_panes->details()->changes()->changes().lastStage, ContentType::Encoded);
        toggleMask();
        QVERIFY(!shownText(m_panes->pane(4)).contains(u"TESTFAMILY"));
    }

    void smallPdfCanBeOpened()
    {
        QBuffer pdf;
        QVERIFY(pdf.open(QIODevice::WriteOnly));
        {
            QPdfWriter writer(&pdf);
            QPainter(&writer).drawLine(0, 0, 100, 100);
        }
        const Content report{raw + "OBX|1|ED|R||^AP^PDF^Base64^" + pdf.data().toBase64() + "||\r",
                             u"HL7V2"_s};
        m_panes->setMessage(changed(report, report));
        ContentText *text = m_panes->pane(1)->text();
        QCOMPARE(text->content().folds.size(), 1u);
        text->showRange(text->content().folds[0].start, text->content().folds[0].start);
        QTest::keyClick(text, Qt::Key_Return);
        for (LinkButton *link : m_panes->pane(1)->findChildren<LinkButton *>()) {
            if (link->text() == u"Open")
                link->click();
        }
        QVERIFY(waitForIdle());
        const QPointer view = m_panes->pane(1)->findChild<PdfView *>();
        QVERIFY(view && view->isVisible());
        QCOMPARE(view->pageCount(), 1);
        toggleMask();
        QVERIFY(waitForIdle() && !view);
    }
};

MILLRACE_GUI_TEST(tst_StageReading)

} // namespace tst_stage_reading

#include "tst_stage_reading.moc"
