// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Messages page in the main window: its room, its list, and the steps behind changes.
#include "engine/authoring/documents.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/model/config/retry_settings.h"
#include "tests/support/test_main.h"
#include "tests/ui/adt_channel.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/viewer/changes/changes_page.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/compare_page.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/ticket_report.h"
#include "ui/shell/help/context_help.h"

#include <QClipboard>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QScrollBar>
#include <QTextBlock>
#include <QTreeWidget>

namespace tst_messages_page {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

QByteArray resultMessage(int observations)
{
    QByteArray message = "MSH|^~\\&|LAB|H|EHR|H|20260302094107||ORU^R01^ORU_R01|M7512|P|2.5\r"
                         "PID|1||000123^^^H^MR||Sampleson^Robin||19440211|F|||1 Long Road^^Town\r"
                         "PV1|1|I|WARD1^103^A\rORC|RE|O1|F1\rOBR|1|O1|F1|BMP^Basic panel\r";
    for (int number = 1; number <= observations; ++number)
        message += "OBX|" + QByteArray::number(number) + "|NM|2345-7^Glucose||5.4|mmol/L\r";
    return message + "NTE|1||Fasting\r";
}

// Returns the ADT channel with JavaScript steps in its first destination.
QByteArray channelWith(const QString &folder, const QByteArrayList &scripts)
{
    const QByteArray element = "com.mirth.connect.plugins.javascriptstep.JavaScriptStep";
    QByteArray steps;
    for (qsizetype at = 0; at < scripts.size(); ++at) {
        steps += '<' + element + "><name>s</name><sequenceNumber>" + QByteArray::number(at)
            + "</sequenceNumber><enabled>true</enabled><script>" + scripts[at] + "</script></"
            + element + '>';
    }
    QByteArray xml = adtChannel(folder);
    const qsizetype name = xml.indexOf("<name>") + 6;
    xml.replace(name, xml.indexOf("</name>") - name, "Laboratory Results to the EHR1");
    return xml.insert(xml.indexOf("</elements>", xml.indexOf("<name>to file")), steps);
}

const QByteArray upperCaseUnits = "for each (var obx in msg.OBX) {\n"
                                  "    obx['OBX.6']['OBX.6.1'] = 'MMOL';\n}";

class tst_MessagesPage : public QObject
{
    Q_OBJECT

    void start(const QByteArrayList &scripts, QSize size = {1280, 720},
               const QString &language = u"en"_s)
    {
        m_window = std::make_unique<ExampleWindow>(size, language);
        m_id = m_window->import(channelWith(m_folder.path(), scripts));
        QVERIFY(await(m_window->engine().deployment().apply(ChannelAction::Deploy, m_id)));
    }

    void send(const QByteArray &content, int times = 1)
    {
        for (RawMessage message; times-- > 0;) {
            message.content = content;
            QVERIFY(await(m_window->engine().messages().send(m_id, message)));
        }
    }

    MessageBrowser *open(const NavigationTarget &target)
    {
        (*m_window)->navigateTo(target);
        return waitForIdle() ? m_window->page()->findChild<MessageBrowser *>() : nullptr;
    }

    static QStringList changes(const MessageBrowser *browser)
    {
        const QTreeWidget *table = browser->panes()->details()->changes()->table();
        QStringList rows;
        for (int row = 0; row < table->topLevelItemCount(); ++row) {
            const QTreeWidgetItem *item = table->topLevelItem(row);
            rows += item->text(ChangesPage::Field).section(u' ', 0, 0) + u": "_s
                + item->text(ChangesPage::By);
        }
        return rows;
    }

    QTemporaryDir m_folder;
    std::unique_ptr<ExampleWindow> m_window;
    ChannelId m_id;

private Q_SLOTS:
    void initTestCase() { useTheme(); }
    void cleanup() { m_window.reset(); }

    void theListSaysWhichOrdersNeverCame()
    {
        start({});
        const auto sendOrder = [this](const char *number) {
            send(resultMessage(2).replace("O1", number));
        };
        sendOrder("O51");
        sendOrder("O52");
        MessageBrowser *browser = open(targetForSearch({}));
        const MessageListModel *list = browser->table()->messages();
        const auto says = [browser](const QString &text) {
            return std::ranges::count(browser->findChildren<QLabel *>(), text, &QLabel::text) > 0;
        };

        auto *line = browser->findChild<QLineEdit *>(u"filterLine"_s);
        line->setText(u"ORC-2="_s);
        QApplication::clipboard()->setText(u"O51\r\nO52\r\nO53\r\n"_s);
        line->paste();
        QCOMPARE(line->text(), u"ORC-2=O51,O52,O53"_s);
        QTest::keyClick(line, Qt::Key_Return);
        QTRY_VERIFY(says(u"2 found"_s));
        QTRY_VERIFY(
            browser->window()->findChild<MessageBar *>(u"unmatchedBar"_s)->text().endsWith(u"O53"));

        const int patient = list->columnOf(MessageListModel::Column::Field);
        QCOMPARE(list->fieldColumns(), (QStringList{patientField, u"ORC-2"_s}));
        QTRY_COMPARE(list->index(0, patient).data().toString(), u"Sampleson, Robin · 000123"_s);
        QCOMPARE(list->index(0, patient + 1).data().toString(), u"O52"_s);
        keepScreen(**m_window, u"messages-list-of-values"_s);

        sendOrder("O53");
        QTRY_VERIFY(says(u"3 found"_s));
        browser->setFilterText(u"any:O51,O5,O6,O7,O8"_s);
        QTRY_VERIFY(browser->window()
                        ->findChild<MessageBar *>(u"unmatchedBar"_s)
                        ->text()
                        .contains(u"O5, O6, O7, O8"));
        QCOMPARE(list->fieldColumns(), QStringList{patientField});
    }

    void fieldsAreReadOnlyForVisibleRows_andOutputsObeyMask()
    {
        start({});
        send(resultMessage(1), 205);
        MessageBrowser *browser = open(targetForMessages(m_id));
        const MessageListModel *list = browser->table()->messages();
        QSignalSpy needed(list, &MessageListModel::fieldValuesNeeded);
        Q_EMIT browser->panes()->columnRequested(u"PID-5.1"_s);
        const QModelIndex name = list->index(0, list->columnCount() - 1);
        QTRY_COMPARE(name.data().toString(), u"Sampleson"_s);
        QVERIFY(needed.size() < 30);
        QCOMPARE(browser->table()->selectedMessages(), std::vector<MessageId>{205});

        const auto unmask = qScopeGuard([] { setMasking(Masking::Off); });
        for (const bool isMasked : {false, true}) {
            setMasking(isMasked ? Masking::On : Masking::Off);
            QFile file(m_folder.filePath(u"list%1.csv"_s.arg(isMasked)));
            browser->exportList(file.fileName());
            QTRY_VERIFY(file.exists());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QString csv = QString::fromUtf8(file.readAll());
            QCOMPARE(csv.count(u'\n'), 206);

            QApplication::clipboard()->clear();
            browser->findChild<QAction *>(u"messages.copyReport"_s)->trigger();
            QTRY_VERIFY(!QApplication::clipboard()->text().isEmpty());
            const QString report = QApplication::clipboard()->text();
            QCOMPARE(report.contains(u"not de-identified"), isMasked);
            for (const QString &output : {csv, report, name.data().toString()})
                QCOMPARE(output.contains(u"Sampleson", Qt::CaseInsensitive), !isMasked);
        }
        Q_EMIT browser->table()->columnsReset();
        QCOMPARE(browser->table()->selectedMessages(), std::vector<MessageId>{205});
    }

    void aReportHasOneExchangeAndNoCredentials()
    {
        Message message;
        message.connectorMessages.resize(2);
        message.connectorMessages[0].raw = Content{"only for us", {}};
        message.connectorMessages[0].earlierAttempts = {
            {1, u"EHR"_s, 1000, SendResult::Refused, u"Unknown unit at https://me:MARKED@ehr"_s},
            {2, u"Billing"_s, 1000, SendResult::Refused, u"only for us"_s}};
        ConnectorMessage &row = message.connectorMessages[1];
        row.metaDataId = 1;
        row.sendResult = SendResult::Accepted;

        for (const char *text :
             {"{\"a\": \"kept\", \"access_token\": \"x\\\"MARKED\"}", "a=kept&client_secret=MARKED",
              "<a b='kept'><w:Password Type='t'>MARKED</w:Password></a>",
              "<kept apiKey=\"x MARKED\"/>", "<kept/><name>Set-Cookie</name><value>MARKED</value>",
              "kept\r\nX-Api-Key: MARKED", "<a href=\"/kept?token=MARKED\"/>",
              "kept Bearer MARKED.MARKED", "kept: Authorization: Basic MARKED",
              "ISA*03*MARKED    *01*MARKED    *ZZ*kept", "MSH|^~\\&|kept|||||MARKED|ACK"}) {
            row.sent = Content{text, {}};
            row.response.emplace().message = text;
            const QString report = ticketReport(message, 1, u"Lab"_s, nullptr);
            QVERIFY2(!report.contains(u"MARKED") && !report.contains(u"only for us"),
                     qPrintable(report));
            QCOMPARE(report.count(u"kept"), 2);
            QVERIFY(report.contains(u"Refused: Unknown unit"));
        }
    }

    void aReportHasNoQueryAndOnlyStandardHeaders()
    {
        Message message;
        message.connectorMessages.resize(2);
        ConnectorMessage &row = message.connectorMessages[1];
        row.metaDataId = 1;
        row.sendResult = SendResult::Refused;
        row.sent = Content{
            "<com.mirth.connect.connectors.http.HttpDispatcherProperties version='4.5.2'>"
            "<host>https://ehr.test/in?code=MARKED</host><method>post</method>"
            "<headers class='linked-hash-map'>"
            "<entry><string>X-Client</string><list><string>MARKED</string></list></entry>"
            "<entry><string>Accept</string><list><string>text/kept</string></list></entry>"
            "</headers><contentType>text/plain</contentType><content>body</content>"
            "</com.mirth.connect.connectors.http.HttpDispatcherProperties>",
            {}};
        row.processingError = u"Cannot reach https://ehr.test/in?code=MARKED"_s;
        row.response.emplace().message = "No route for /in?code=MARKED";

        const PatientMask mask(message);
        QVERIFY(!ticketReport(message, 1, u"Lab"_s, &mask).contains(u"MARKED"));
        const QString report = ticketReport(message, 1, u"Lab"_s, nullptr);
        QVERIFY2(!report.contains(u"MARKED") && report.contains(u"POST https://ehr.test/in?***")
                     && report.contains(u"X-Client: ***") && report.contains(u"Accept: text/kept"),
                 qPrintable(report));
    }

    void stagesHaveRoom_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        QTest::newRow("1280") << QSize(1280, 720) << u"en"_s;
        QTest::newRow("1280-de") << QSize(1280, 720) << u"de"_s;
        QTest::newRow("1920") << QSize(1920, 1080) << u"en"_s;
    }

    void stagesHaveRoom()
    {
        QFETCH(QSize, size);
        QFETCH(QString, language);
        start({upperCaseUnits}, size, language);
        send(resultMessage(6), 6);
        for (const NavigationTarget &target :
             {targetForSearch(u"ORU"_s), targetForMessages(m_id)}) {
            const MessageBrowser *browser = open(target);
            const QString name = u"messages-%1-%2"_s.arg(target.subject.isEmpty() ? u"all" : u"one",
                                                         QLatin1String(QTest::currentDataTag()));
            keepScreen(**m_window, name);
            QCOMPARE((*m_window)->size(), size);
            const MessageTableView *table = browser->table();
            QCOMPARE(table->model()->rowCount(), 6);
            QCOMPARE(table->height(), table->heightForRows(6));
            QCOMPARE(table->horizontalScrollBar()->maximum(), 0);
            QVERIFY(table->columnWidth(table->messages()->columnOf(MessageListModel::Column::Note))
                    >= 200);
            QVERIFY(m_window->find("filterLine")->width() > 400);
            for (int number = 1; number <= 4; ++number) { // A file has no response to measure.
                const ContentText *text = browser->panes()->pane(number)->text();
                const QTextDocument *document = text->document();
                QTextBlock line = document->lastBlock().previous(); // It does not wrap.
                const double pitch = document->documentLayout()->blockBoundingRect(line).height();
                const QSizeF room = QSizeF(text->viewport()->size())
                    - QSizeF(2, 1) * document->documentMargin();
                const int columns = int(room.width()
                                        / QFontMetricsF(text->font()).horizontalAdvance(u'0'));
                const int lines = int(room.height() / pitch);
                qInfo("%s, pane %d: %d columns, %d lines", qPrintable(name), number, columns,
                      lines);
                QVERIFY(columns >= 50 && lines >= (number == 4 ? 3 : 12)); // Sent repeats Encoded.
            }
            QVERIFY(browser->panes()->pane(5)->height() >= browser->panes()->pane(4)->height());

            const QRect list = table->geometry();
            QVERIFY(m_window->click(m_window->find("reprocess")));
            keepScreen(**m_window, name + u"-job"_s);
            QVERIFY(m_window->find("reprocessForm") && browser->panes()->isVisible());
            QCOMPARE(table->geometry().topLeft(), list.topLeft());
            QVERIFY(browser->width() <= m_window->page()->width());
            QVERIFY(browser->height() <= m_window->page()->height());
            QVERIFY(m_window->press(Qt::Key_Escape) && !m_window->find("reprocessForm"));
            QCOMPARE(table->geometry(), list);
        }
    }

    void aLongMessageGetsTheRoom_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<int>("leastRows");
        QTest::newRow("1280") << QSize(1280, 720) << 14;
        QTest::newRow("1920") << QSize(1920, 1080) << 24;
    }

    void aLongMessageGetsTheRoom()
    {
        QFETCH(QSize, size);
        QFETCH(int, leastRows);
        start({upperCaseUnits}, size);
        send(resultMessage(1).replace("ORU^R01^ORU_R01", "ADT^A08"));
        for (int count = 1; count <= 50; ++count)
            send(resultMessage(count % 2 == 0 ? 54 : count));
        MessageBrowser *browser = open(targetForMessages(m_id));
        keepScreen(**m_window, u"long-message-"_s + QLatin1String(QTest::currentDataTag()));

        const MessagePanes *panes = browser->panes();
        const ContentText *raw = panes->pane(1)->text();
        const QTextDocument *document = raw->document();
        const double pitch = document->documentLayout()
                                 ->blockBoundingRect(document->lastBlock().previous())
                                 .height();
        const int rows = int((raw->viewport()->height() - document->documentMargin()) / pitch);
        qInfo("Raw has %d rows", rows);
        QVERIFY(rows >= leastRows);
        QVERIFY(browser->table()->height() <= browser->height() / 3);

        const auto dividers = [&] {
            return QList{panes->pane(1)->mapTo(browser, QPoint()), panes->pane(5)->pos()};
        };
        const auto step = [&] {
            QTest::keyClick(browser->table(), Qt::Key_Down);
            return waitForIdle();
        };
        const QList<QPoint> before = dividers();
        for (int id = 50; id > 1; --id) {
            QVERIFY(step());
            QCOMPARE(browser->shownMessage(), id);
            QCOMPARE(dividers(), before);
        }

        auto *divider = browser->findChild<QWidget *>(u"rowDivider"_s);
        QTest::mousePress(divider, Qt::LeftButton);
        QTest::mouseMove(divider, divider->rect().center() - QPoint(0, 100));
        QTest::mouseRelease(divider, Qt::LeftButton);
        const QList<QPoint> dragged = dividers();
        QVERIFY(std::abs(before[1].y() - 100 - dragged[1].y()) <= 2);
        QVERIFY(step());
        QCOMPARE(browser->shownMessage(), 1);
        QCOMPARE(dividers(), dragged);
    }

    void theRowsShareTheHeightByTheirContent()
    {
        start({});
        send(resultMessage(54));
        MessagePanes *panes = open(targetForMessages(m_id))->panes();
        const auto show = [&](const QString &type, const auto &change) {
            Message message = *panes->message();
            message.connectorMessages[0].connectorMap.insert(u"mirth_type"_s, type);
            change(message.connectorMessages[0], message.connectorMessages[1]);
            panes->setMessage(message);
            panes->revealOutcome();
            QVERIFY(waitForIdle());
            keepScreen(**m_window, u"room-"_s + type);
        };
        const auto upperPercent = [panes] {
            const int upper = panes->pane(1)->height();
            return qRound(100.0 * upper / (upper + panes->pane(4)->height()));
        };
        QVERIFY(upperPercent() >= 70);

        const auto showDocument = [&](const QString &type, const QByteArray &text) {
            show(type, [&](ConnectorMessage &source, ConnectorMessage &destination) {
                source.raw = source.transformed = destination.encoded = Content{text, type};
                destination.sent = destination.encoded;
            });
            return upperPercent();
        };
        const QByteArray observation =
            "<entry><observation><code code='2823-3'/></observation></entry>";
        QVERIFY(showDocument(u"HL7V3"_s,
                             "<ClinicalDocument xmlns='urn:hl7-org:v3'>" + observation.repeated(40)
                                 + "</ClinicalDocument>")
                >= 70);
        const QByteArray entry = R"({"resource":{"resourceType":"Observation","status":"final"}})";
        QVERIFY(showDocument(u"JSON"_s,
                             R"({"resourceType":"Bundle","type":"collection","entry":[)"
                                 + QByteArrayList(40, entry).join(',') + "]}")
                >= 70);

        show(u"response"_s, [](ConnectorMessage &, ConnectorMessage &destination) {
            destination.response->message = QByteArray("A line of the response\n").repeated(200);
        });
        QCOMPARE(upperPercent(), 50);
        show(u"failure"_s, [](ConnectorMessage &, ConnectorMessage &destination) {
            destination.response.reset();
            destination.status = MessageStatus::Error;
            destination.setError(ErrorKind::Processing, u"Error writing the file: no space"_s, {});
        });
        QVERIFY(upperPercent() >= 50 && panes->details()->height() >= 240);

        QCOMPARE(panes->pane(2)->width() / 10, panes->pane(5)->width() / 10);
        ChannelConfig channel = panes->channel();
        channel.storageMode = StorageMode::Production;
        panes->setChannel(channel);
        show(u"production"_s, [](ConnectorMessage &source, ConnectorMessage &destination) {
            source.transformed.reset();
            destination.transformed.reset();
        });
        QVERIFY(panes->pane(2)->width() < panes->pane(1)->width() / 2);
    }

    void aNarrowListKeepsThePatient()
    {
        start({}, {1440, 900});
        send(resultMessage(1), 2);
        const MessageBrowser *browser = open(targetForSearch(u"ORU"_s));
        const MessageTableView *table = browser->table();
        const auto titles = [table] {
            QStringList shown;
            for (int visual = 0; visual < table->header()->count(); ++visual) {
                const int column = table->header()->logicalIndex(visual);
                const QString cell = table->model()->index(0, column).data().toString();
                const QString title = table->model()->headerData(column, Qt::Horizontal).toString();
                const bool isWhole = title == u"Destinations"
                    || table->fontMetrics().horizontalAdvance(cell) + 16
                        <= table->columnWidth(column);
                if (!table->isColumnHidden(column))
                    shown += isWhole ? title : QString(title + u" is cut"_s);
            }
            return shown.join(u' ');
        };
        const QString all = titles();
        QVERIFY2(all.contains(u"Channel") && all.contains(u"SOURCE"), qPrintable(all));

        QVERIFY(m_window->click(m_window->find("reprocess")));
        keepScreen(**m_window, u"list-beside-a-form"_s);
        QCOMPARE(titles(), u"Received ID MRN TYPE Patient Destinations Outcome Note"_s);
        QCOMPARE(table->horizontalScrollBar()->maximum(), 0);
        QVERIFY(m_window->press(Qt::Key_Escape));
        QCOMPARE(titles(), all);
    }

    void fieldsStartWithAllTypes()
    {
        start({});
        send(resultMessage(1), 3);
        send(resultMessage(0).replace("ORU^R01^ORU_R01", "ADT^A08") + "ZAB|x\r");
        QVERIFY(open(targetForMessages(m_id)) && m_window->run(u"messages.showFields"_s));
        QTRY_COMPARE(m_window->find<QComboBox>("messageTypes")->currentText(), u"All types (4)"_s);
        const auto filled = [this](const QString &path) {
            const auto rows =
                m_window->find<QTreeWidget>("fieldTable")->findItems(path, Qt::MatchExactly);
            return rows.size() == 1 ? rows[0]->text(2) : QString();
        };
        QCOMPARE(filled(u"PID-7"_s), u"100 %"_s);
        QCOMPARE(filled(u"OBX-5"_s), u"75 %"_s);
        QCOMPARE(filled(u"ZAB-1"_s), u"25 %"_s);

        m_window->find<QComboBox>("messageTypes")->setCurrentIndex(2);
        QCOMPARE(filled(u"ZAB-1"_s), u"100 %"_s);
    }

    void segmentNamesStayInView()
    {
        start({});
        const auto leftEdgeOf = [this](const QByteArray &name) {
            send(resultMessage(0) + name + '|' + QByteArray("word ").repeated(60) + "needle\r");
            MessageBrowser *browser = open(
                targetForSearch(u"needle %1"_s.arg(QString::fromLatin1(name))));
            browser->panes()->tools()->setOn(PaneTools::Toggle::Wrap, false);
            ContentText *raw = browser->panes()->pane(1)->text();
            const int hit = int(raw->toPlainText().indexOf(u"needle"_s));
            raw->showRange(hit + 6, hit + 6);
            keepScreen(**m_window, u"pinned-names"_s);
            const QImage edge = raw->viewport()->grab(QRect(0, 0, 30, raw->height())).toImage();
            const bool isScrolled = raw->horizontalScrollBar()->value() > 0;
            browser->panes()->tools()->setOn(PaneTools::Toggle::Wrap, true);
            return isScrolled ? edge : QImage();
        };
        QVERIFY(leftEdgeOf("ZAB") != leftEdgeOf("ZCD"));
    }

    void aComparisonNamesTheTestsAndFoldsEqualChanges()
    {
        start({});
        const auto result = [](const QByteArray &potassium, const QByteArray &status) {
            QByteArray message = resultMessage(0);
            int number = 0;
            for (const QByteArray name : {"Sodium", "Potassium", "Chloride", "Urea"}) {
                ++number;
                message += "OBX|" + QByteArray::number(number) + "|NM|" + name.left(2) + '^' + name
                    + "||" + (number == 2 ? potassium : "1") + "||||||" + status + '\r';
            }
            return message;
        };
        send(result("4.1", "P"));
        send(result("6.4", "F"));
        QVERIFY(waitForIdle());
        open(targetForComparison({m_id, 1}, {m_id, 2}));
        const auto *table = m_window->find<QTreeWidget>("differences");
        QTRY_COMPARE(table->topLevelItemCount(), 2);
        const auto row = [table](int at) {
            return QString(table->topLevelItem(at)->text(0) + u": "_s
                           + table->topLevelItem(at)->text(1));
        };
        QCOMPARE(row(0),
                 u"4 × OBX-11: Observation Result Status, Sodium, Potassium, Chloride, Urea"_s);
        QCOMPARE(row(1), u"OBX[2]-5: Observation Value, Potassium"_s);
    }

    void aMessageThatWasTakenOutDoesNotReadAsQueued()
    {
        Message message;
        ConnectorMessage &row = message.connectorMessages.emplace_back();
        row.metaDataId = 1;
        row.status = row.response.emplace().status = MessageStatus::Queued;
        const auto shown = [&] {
            return stageContent(message, {}, {1, ContentType::Response}).response->status;
        };
        QCOMPARE(shown(), MessageStatus::Queued);
        row.status = MessageStatus::Error;
        row.processingError = u"Connection refused"_s + takenOutNote;
        QCOMPARE(shown(), MessageStatus::Error);
    }

    void f1FollowsTheFocus()
    {
        start({});
        send(resultMessage(1));
        MessageBrowser *browser = open(targetForMessages(m_id));
        QVERIFY(browser);
        const auto topic = [this] { return pathOf(contextHelp(m_window->page())).join(u'#'); };

        m_window->find("filterLine")->setFocus();
        QCOMPARE(topic(), u"reference/searching.md"_s);
        browser->table()->setFocus();
        QCOMPARE(topic(), u"reference/message_browser.md"_s);

        QVERIFY(m_window->click(m_window->find("reprocess")));
        QCOMPARE(topic(), u"reference/repairing.md#reprocess"_s);
        QVERIFY(m_window->press(Qt::Key_Escape));

        m_window->find("messageViews")->setFocus();
        browser->setView(MessageBrowser::View::Errors);
        QCOMPARE(topic(), u"reference/repairing.md#errors-by-cause"_s);
        browser->setView(MessageBrowser::View::Fields);
        QCOMPARE(topic(), u"reference/searching.md#field-statistics"_s);
        QVERIFY(waitForIdle());
    }

    void changesNameTheirSteps_data()
    {
        QTest::addColumn<int>("observations");
        QTest::addColumn<QStringList>("units");
        QTest::newRow("none") << 0 << QStringList();
        QTest::newRow("several") << 2
                                 << QStringList{u"OBX-6: Step 2, line 2"_s,
                                                u"OBX[2]-6: Step 2, line 2"_s};
    }

    void changesNameTheirSteps()
    {
        QFETCH(int, observations);
        QFETCH(QStringList, units);
        start({"msg['MSH']['MSH.3']['MSH.3.1'] = 'X';", upperCaseUnits,
               "delete msg['NTE']; msg.appendChild(new XML('&lt;ZID/>'));"
               "msg['ZID']['ZID.1']['ZID.1.1'] = 'new';",
               "msg['PV1']['PV1.2']['PV1.2.1'] = UUIDGenerator.getUUID();"});
        send(resultMessage(observations));
        const MessageBrowser *browser = open(targetForMessages(m_id));
        // The replay gives PV1-2 another value, so it proves nothing about that field.
        const QStringList first{u"MSH-3: Source step 1, line 2; Step 1, line 1"_s,
                                u"PID-5.1: Source step 1, line 1"_s, u"PV1-2: Transformer"_s};
        const QStringList last{u"NTE: Step 3, line 1"_s, u"ZID: Step 3, line 1"_s};
        QCOMPARE(changes(browser), first + units + last);
        QCOMPARE(browser->table()->model()->rowCount(), 1); // The replay has stored nothing.

        QTreeWidget *table = browser->panes()->details()->changes()->table();
        const QModelIndex link = table->model()->index(3 + observations, ChangesPage::By);
        table->scrollTo(link);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(link).center());
        QVERIFY(waitForIdle());
        const NavigationTarget opened = m_window->page()->location();
        QVERIFY(opened.at<StepPlace>() && opened.at<StepPlace>()->connector == 1);
        QCOMPARE(opened.at<StepPlace>()->step, u"2"_s);
    }

    void changedChannelReplaysTheOwnRevision()
    {
        start({upperCaseUnits});
        send(resultMessage(1));
        m_window->import(channelWith(m_folder.path(), {"var first;", upperCaseUnits}));
        QVERIFY(await(m_window->engine().deployment().apply(ChannelAction::Deploy, m_id)));
        const QStringList rows = changes(open(targetForMessages(m_id)));
        QCOMPARE(rows.first(), u"MSH-3: Source step 1, line 2"_s);
        QVERIFY2(rows.last().startsWith(u"OBX-6: Step 1, line 2 of revision "_s),
                 qPrintable(rows.last()));
    }

    void rawAndSentHaveRoom_data() { stagesHaveRoom_data(); }

    void rawAndSentHaveRoom()
    {
        QFETCH(QSize, size);
        QFETCH(QString, language);
        start({"msg.OBX[3]['OBX.6']['OBX.6.1'] = 'MMOL';",
               "// Not for the EHR.\ndelete msg.OBX[1];",
               "createSegment('ZSR', msg);\nmsg.ZSR['ZSR.2']['ZSR.2.1'] = 'LAB';"},
              size, language);
        QByteArray content = resultMessage(0);
        int number = 0;
        for (const char *result :
             {"2345-7^Glucose||5.4", "0000-0^Internal check||1", "2951-2^Sodium||140",
              "2823-3^Potassium||4.3", "2075-0^Chloride||101.6", "3094-0^Urea||5.2"})
            content += "OBX|" + QByteArray::number(++number) + "|NM|" + result + "|mmol/L|||||F\r";
        send(content, 2);
        const MessageBrowser *browser = open(targetForMessages(m_id));
        if (language == u"en")
            QCOMPARE(changes(browser).mid(2),
                     (QStringList{u"OBX[2],: Step 2, line 2"_s, u"OBX[3]-6: Step 1, line 1"_s,
                                  u"ZSR: Step 3, line 1"_s}));

        Message refused = *browser->panes()->message();
        refused.connectorMessages[1].status = MessageStatus::Error;
        refused.connectorMessages[1].response = {
            MessageStatus::Error,
            "MSH|^~\\&|EHR\rMSA|AE|M7512|Unknown unit\rERR||OBX^3^6|103|E",
            {},
            {}};
        browser->panes()->setMessage(refused);
        keepScreen(**m_window, u"five-stages-"_s + QLatin1String(QTest::currentDataTag()));
        browser->panes()->setView(PaneGrid::View::RawAndSent);
        QVERIFY(waitForIdle());
        keepScreen(**m_window, u"raw-and-sent-"_s + QLatin1String(QTest::currentDataTag()));
        for (const int pane : {1, 4}) {
            const ContentText *text = browser->panes()->pane(pane)->text();
            const QTextDocument *document = text->document();
            const double pitch =
                document->documentLayout()->blockBoundingRect(document->firstBlock()).height();
            const int lines = int((text->viewport()->height() - document->documentMargin())
                                  / pitch);
            qInfo("Pane %d: %d lines", pane, lines);
            QVERIFY(lines >= 14);
        }
        browser->panes()->setView(PaneGrid::View::FiveStages);
    }

    void mappingRowsNameTheirSources()
    {
        using namespace authoring::mapping;
        start({});
        PropertyTree channel = *authoring::readElement(channelWith(m_folder.path(), {}));
        PropertyTree &transformer = *channel.find("destinationConnectors/connector/transformer");
        transformer.set("outboundDataType", "JSON");
        *transformer.child("outboundProperties") = *authoring::readElement(
            "<outboundProperties "
            "class='com.mirth.connect.plugins.datatypes.json.JSONDataTypeProperties'/>");
        std::erase_if(transformer.children,
                      [](const PropertyTree &each) { return each.name == "outboundTemplate"; });
        transformer.children.push_back(
            *authoring::readElement("<outboundTemplate encoding='base64'>e30=</outboundTemplate>"));

        const auto field = [](const PathPart &segment, const QString &name) {
            return Source{Source::Kind::Field, {segment, {name}, {name + u".1"_s}}};
        };
        const PathPart obx{u"OBX"_s, PathPart::current};
        const PathPart item{u"results"_s, PathPart::current};
        Table table = readTable(transformer);
        table.rows = {
            {Assignment{{{u"order"_s}}, {field({u"OBR"_s}, u"OBR.2"_s)}}},
            {Assignment{{{u"status"_s}}, {{Source::Kind::Constant, {}, u"F"_s}}}},
            {Assignment{{{u"family"_s}}, {field({u"PID"_s}, u"PID.5"_s)}}},
            {Loop{{obx}, {item}}, {{Assignment{{item, {u"value"_s}}, {field(obx, u"OBX.5"_s)}}}}}};
        QVERIFY(writeTable(transformer, table));
        m_window->import(writeProperties(channel));
        QVERIFY(await(m_window->engine().deployment().apply(ChannelAction::Deploy, m_id)));
        send(resultMessage(2));

        MessagePanes *panes = open(targetForMessages(m_id))->panes();
        QStringList origins;
        for (const ChangedField &change : panes->details()->changes()->changes().fields)
            origins += change.origin;
        // The source has changed the name before the row reads it.
        QCOMPARE(
            origins.join(u';'),
            u";From OBR-2;Constant;From PID-5.1, as changed earlier;From OBX-5;From OBX[2]-5"_s);

        const int position = int(panes->pane(4)->text()->content().text.lastIndexOf(u"5.4"));
        panes->pane(4)->text()->showRange(position, position);
        keepScreen(**m_window, u"mapped-origin"_s);
        QVERIFY(panes->statusText().contains(u"Mapped from OBX[2]-5"_s));
        QCOMPARE(panes->pane(1)->text()->marks().size(), 1u);
    }

    void listCountAndPanesAgree_data()
    {
        QTest::addColumn<bool>("isOfAll");
        QTest::newRow("one channel") << false;
        QTest::newRow("all channels") << true;
    }

    void listCountAndPanesAgree()
    {
        QFETCH(bool, isOfAll);
        start({"throw 'no';"});
        send(resultMessage(1), 3);
        const QString filter = u"outcome:failed"_s;
        const MessageBrowser *browser = open(
            isOfAll ? targetForSearch(filter)
                    : NavigationTarget{PageId::Messages, m_id, MessagesPlace{filter}});
        const auto count = [this] { return m_window->find<QLabel>("searchResult")->text(); };
        QCOMPARE(count(), u"3 found"_s);
        QCOMPARE(browser->shownMessage(), 3);

        QVERIFY(m_window->run(u"messages.resolve"_s));
        QTest::keyClicks(QApplication::focusWidget(), u"faxed"_s);
        QVERIFY(waitForIdle() && m_window->press(Qt::Key_Return));
        QCOMPARE(count(), u"2 found"_s);
        QCOMPARE(browser->table()->height(), browser->table()->heightForRows(2));
        QCOMPARE(browser->panes()->pane(1)->notice(), u"Message 3 is no longer in the list."_s);

        send(resultMessage(1), 2);
        QVERIFY(waitForIdle());
        QCOMPARE(count(), u"4 found"_s);
        QVERIFY(!browser->panes()->message());
    }
};

MILLRACE_GUI_TEST(tst_MessagesPage)

} // namespace tst_messages_page

#include "tst_messages_page.moc"
