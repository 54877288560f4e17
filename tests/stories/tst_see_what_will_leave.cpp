// SPDX-License-Identifier: GPL-3.0-or-later
// A laboratory has refused results. The operator checks what each way would send, and tries one.
#include "engine/base/literals.h"
#include "tests/stories/preview_user.h"
#include "tests/support/http_peer.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/support/paths.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/reprocess/earlier_run_window.h"

#include <QAbstractButton>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTreeWidget>

#include <atomic>

namespace tst_see_what_will_leave {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

QByteArray result(int number, const QByteArray &units = "mmol")
{
    const QByteArray id = QByteArray::number(number);
    return "MSH|^~\\&|LIS|H|LAB|H|20260102||ORU^R01|N" + id + "|P|2.5\rPID|1||P" + id
        + "||Sampleson^Robin\rOBX|1|NM|K||4.1|" + units + '\r';
}

PropertyTree exampleChannel(const QString &name)
{
    QFile file(sourcePath("tests/cases/%1/channel.xml").arg(name));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s", qPrintable(file.errorString()));
    return need(authoring::readElement(file.readAll()));
}

// A channel whose destination Index looks a patient up, before Lab gets the message.
struct Results
{
    QByteArray step = "1;"; ///< Of the source.
    QByteArray content = "${message.encodedData}"; ///< Of Lab, like the next one.
    QByteArray url = {};
    QString typeFrom = u"hl7_batch"_s; ///< The case that has the data type and batch settings.
};

} // namespace

class tst_SeeWhatWillLeave : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_isRefusing = true;
        m_index = std::make_unique<HttpPeer>(
            [](const HttpPeer::Request &) { return HttpPeer::reply("200 OK", {}, "E-77"); });
        m_lab = std::make_unique<HttpPeer>([this](const HttpPeer::Request &) {
            return HttpPeer::reply(m_isRefusing ? "422 Unprocessable Content" : "200 OK", {}, {});
        });
        m_workspace = std::make_unique<Workspace>();
    }

    void cleanup()
    {
        m_person.reset();
        m_workspace.reset();
    }

    void comparesAPreviewAndSendsOnlyTheFirst()
    {
        deploy({});
        receive({result(1), result(2), result(3)});
        deploy({.step = "msg['OBX']['OBX.6']['OBX.6.1'] = 'mmol/L';"});
        QVERIFY(openForm(u"outcome:failed"_s));
        QTRY_VERIFY_WITH_TIMEOUT(text("repairPreview").startsWith(u"Preview of all 3"),
                                 pollTimeoutMs);
        VERIFY_CONTAINS(text("repairPreview"), u"mmol/L");
        QVERIFY(!m_person->find("jobStart")->isEnabled());
        m_person->keepScreen("leave-1-choice");

        QVERIFY(m_person->click("process-again") && m_person->click("comparePreview"));
        QVERIFY(m_person->see("previewComparison") && waitForIdle());
        VERIFY_CONTAINS(text("jobMeaning"), QUrl(QString::fromUtf8(m_lab->url())).authority());
        m_person->keepScreen("leave-2-comparison");
        QCOMPARE(repaired(), QByteArrayList());

        QVERIFY(m_person->click("jobStartFirst"));
        QTRY_COMPARE_WITH_TIMEOUT(browser()->shownMessage(), MessageId(1), pollTimeoutMs);
        QVERIFY(waitForIdle() && !m_person->find("previewComparison"));
        QCOMPARE(repaired(), QByteArrayList{result(1, "mmol/L")});
        m_person->keepScreen("leave-3-first");

        QVERIFY(m_person->clickLink(u"Resume"_s));
        QTRY_COMPARE_WITH_TIMEOUT(repaired().size(), 3, pollTimeoutMs);
        QCOMPARE(repaired().last(), result(3, "mmol/L"));
        QCOMPARE(m_index->requests().size(), 3);
    }

    void readsAndSendsTheReportOfAnEarlierRun()
    {
        deploy({.step = "if ($('reprocessed') == true) throw 'The file is gone';"
                        "$c('report', addAttachment('Benign', 'text/plain').getAttachmentId());",
                .content = "${report}"});
        receive({result(1)});
        QVERIFY(openForm({}) && m_person->click("process-again") && m_person->click("jobStart"));
        QVERIFY(waitForIdle());
        QCOMPARE(repaired(), QByteArrayList());
        QVERIFY(m_person->clickTab("detailTabs", u"Errors"_s));
        m_person->keepScreen("leave-4-failed-again");

        QVERIFY(m_person->clickInErrors(u"Show its content"_s));
        auto *earlier = m_person->see<EarlierRunWindow>("earlierRun");
        QVERIFY(earlier && waitForIdle());
        AttachmentsPage *attachments = earlier->panes()->details()->attachments();
        QCOMPARE(attachments->list()->topLevelItemCount(), 1);
        attachments->list()->setCurrentItem(attachments->list()->topLevelItem(0));
        QTRY_COMPARE_WITH_TIMEOUT(attachments->text()->toPlainText(), u"Benign"_s, pollTimeoutMs);
        keepScreen(*earlier, u"leave-5-earlier-run"_s);
        earlier->close();

        QVERIFY(openForm({}));
        VERIFY_CONTAINS(text("storedContentFacts"), u"earlier run");
        m_person->keepScreen("leave-6-earlier-content");
        QVERIFY(m_person->click("stored-content") && m_person->click("jobStart"));
        QTRY_COMPARE_WITH_TIMEOUT(repaired(), QByteArrayList{"Benign"}, pollTimeoutMs);
    }

    void confirmsTheServerThatGetsANewToken()
    {
        const QByteArray step = "$c('url', '" + m_lab->url() + "');";
        deploy({.step = step, .url = "${url}?token=old"});
        receive({result(1)});
        deploy({.step = step, .url = "${url}?token=new"});
        QVERIFY(openForm({}) && m_person->click("stored-content") && waitForIdle());
        QVERIFY(!m_person->find("jobStart")->isEnabled());
        m_person->keepScreen("leave-7-credentials");

        QVERIFY(m_person->click("confirmServers") && m_person->click("jobStart"));
        QTRY_COMPARE_WITH_TIMEOUT(repaired(), QByteArrayList{result(1)}, pollTimeoutMs);
    }

    void decidesAboutASkippedDestination_data()
    {
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<int>("lookups");
        QTest::newRow("keeps its response") << QByteArray("skippedAnswer0") << 1;
        QTest::newRow("runs it too") << QByteArray("skippedAnswer1") << 2;
    }

    void decidesAboutASkippedDestination()
    {
        QFETCH(QByteArray, answer);
        QFETCH(int, lookups);
        deploy({.content = "patient=${d1.message}"});
        receive({result(1)});
        QVERIFY(openForm({}) && m_person->click("editFirst") && waitForIdle());
        VERIFY_CONTAINS(text("skippedQuestion"), u"Index");
        QVERIFY(!m_person->find("jobStart")->isEnabled());
        m_person->keepScreen("leave-8-skipped");

        QVERIFY(m_person->click(answer.constData()) && m_person->click("jobStart"));
        QTRY_COMPARE_WITH_TIMEOUT(repaired(), QByteArrayList{"patient=E-77"}, pollTimeoutMs);
        QCOMPARE(m_index->requests().size(), lookups);
    }

    void decidesAboutAddedRecords_data()
    {
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<QByteArrayList>("expected");
        QTest::newRow("one message")
            << QByteArray("recordsAnswer0") << QByteArrayList{"id,test\n1,K\n2,Na\n"};
        QTest::newRow("new batch")
            << QByteArray("recordsAnswer1") << QByteArrayList{"1,K\n", "2,Na\n"};
    }

    void decidesAboutAddedRecords()
    {
        QFETCH(QByteArray, answer);
        QFETCH(QByteArrayList, expected);
        deploy({.content = "${message.rawData}", .typeFrom = u"delimited_to_xml"_s});
        receive({"id,test\n1,K\n"});
        QVERIFY(openForm({}) && m_person->click("editFirst") && m_person->click("skippedAnswer0"));
        auto *editor = m_person->see<QPlainTextEdit>("copyText");
        QVERIFY(editor);
        editor->selectAll();
        editor->insertPlainText(u"id,test\n1,K\n2,Na\n"_s);
        QVERIFY(m_person->click("jobStart"));
        VERIFY_CONTAINS(text("recordsQuestion"), u"header");
        QCOMPARE(repaired(), QByteArrayList());
        m_person->keepScreen("leave-9-records");

        QVERIFY(m_person->click(answer.constData()) && m_person->click("jobStart"));
        QTRY_COMPARE_WITH_TIMEOUT(repaired(), expected, pollTimeoutMs);
    }

private:
    void deploy(const Results &channel)
    {
        PropertyTree document =
            RelayChannel{"Results", {"Index", "Lab"}, channel.step}.config().document;
        document.set("sourceConnector/properties/sourceConnectorProperties/processBatch", "true");
        std::vector<PropertyTree *> connectors{document.child("sourceConnector")};
        for (PropertyTree &destination : document.child("destinationConnectors")->children) {
            const bool isLab = connectors.size() == 2;
            const QByteArray labUrl = channel.url.isEmpty() ? m_lab->url() : channel.url;
            PropertyTree sender = *exampleChannel(u"http_sender_requests"_s)
                                       .find("destinationConnectors/connector/properties");
            sender.set("host", isLab ? labUrl : m_index->url());
            sender.set("content", isLab ? channel.content : QByteArray("Who?"));
            destination.set("name", isLab ? "Lab" : "Index");
            destination.set("transportName", "HTTP Sender");
            *destination.find("properties") = sender;
            connectors.push_back(&destination);
        }

        PropertyTree type = *exampleChannel(channel.typeFrom).find("sourceConnector/transformer");
        if (type.find("inboundProperties/batchProperties/batchSkipRecords"))
            type.set("inboundProperties/batchProperties/batchSkipRecords", "1");
        for (PropertyTree *connector : connectors) {
            for (const QByteArray side : {"inbound", "outbound"}) {
                PropertyTree &transformer = *connector->child("transformer");
                transformer.set(side + "DataType", type.value("inboundDataType"));
                PropertyTree &properties = *transformer.child(side + "Properties");
                properties = *type.child("inboundProperties");
                properties.name = side + "Properties";
            }
        }

        need(await(engine().channels().saveChannel(need(authoring::readChannel(document)),
                                                   Unconditional())));
        need(await(engine().deployment().apply(ChannelAction::Deploy, m_id)));
    }

    // Lab refuses these, and accepts everything from then on.
    void receive(const QByteArrayList &contents)
    {
        for (const QByteArray &content : contents) {
            RawMessage message;
            message.content = content;
            need(await(engine().messages().send(m_id, message)));
        }
        m_refused = m_lab->requests().size();
        m_isRefusing = false;
    }

    bool openForm(const QString &filter)
    {
        if (!m_person) {
            m_person = std::make_unique<PreviewUser>(engine());
            m_person->window()->resize(askedSize({1280, 720}));
            m_person->window()->navigateTo({PageId::Messages, m_id});
        }
        if (!filter.isEmpty())
            browser()->setFilterText(filter);
        return waitForIdle() && m_person->click("reprocess") && waitForIdle();
    }

    QByteArrayList repaired() const
    {
        QByteArrayList bodies;
        for (const HttpPeer::Request &request : m_lab->requests())
            bodies += request.body;
        return bodies.mid(m_refused);
    }

    QString text(const char *name) const
    {
        const auto *label = m_person->see<QLabel>(name);
        return label ? label->text() : QString();
    }

    Engine &engine() const { return m_workspace->engine(); }
    MessageBrowser *browser() const
    {
        return qobject_cast<MessagesPage *>(m_person->page())->browser();
    }

    const ChannelId m_id = u"Results"_s;
    std::atomic<bool> m_isRefusing = true;
    qsizetype m_refused = 0;
    std::unique_ptr<HttpPeer> m_index;
    std::unique_ptr<HttpPeer> m_lab;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<PreviewUser> m_person;
};

MILLRACE_GUI_TEST(tst_SeeWhatWillLeave)

} // namespace tst_see_what_will_leave

#include "tst_see_what_will_leave.moc"
