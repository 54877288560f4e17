// SPDX-License-Identifier: GPL-3.0-or-later
// Builds and deploys a channel through the UI: an MLLP source, a filter, a mapper and two chained
// destinations. Then sends three messages and checks the dashboard and the Message Browser.
#include "engine/base/literals.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/editor/channel/destination_table.h"
#include "ui/editor/channel/destination_table_model.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/page_area.h"

#include <QAbstractButton>
#include <QDir>
#include <QLabel>
#include <QTableWidget>
#include <QTreeView>

namespace tst_build_a_channel {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;
using millrace::test::MllpClient;
using millrace::test::MllpResponder;

namespace {

QByteArray message(const QByteArray &event, const QByteArray &id, const QByteArray &family)
{
    return "MSH|^~\\&|WARD|HOSP|MILLRACE|LAB|20260102||ADT^" + event + "|" + id + "|P|2.5\rPID|1||"
        + id + "^^^HOSP^MR||" + family + "^Robin||19440211|M\rPV1|1|I|WARD2\r";
}

QByteArray acknowledgement(const QByteArray &content)
{
    return "MSH|^~\\&|LAB|LAB|WARD|HOSP|20260102||ACK|1|P|2.5\rMSA|AA|"
        + content.split('|').value(9) + "\r";
}

} // namespace

class tst_BuildAChannel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void fromNothingToTwoChainedDestinations();

private:
    void makeTheSource();
    void filterAdmissions();
    void mapTheName();
    void chainTwoDestinations(quint16 labPort);
    void inspectResults();
    bool dragField(const QString &name);

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_person;
    quint16 m_port = 0;
    QString m_folder;
};

// The field of the sample onto the free space of the list.
bool tst_BuildAChannel::dragField(const QString &name)
{
    if (!m_person->write("sampleFilter", name))
        return false;
    auto *tree = m_person->see<QTreeView>("sampleTree");
    auto *list = m_person->see<QTreeView>("stepTree");
    const auto row = [&] {
        return SimulatedUser::row(tree, name + QLatin1Char(' '), Qt::MatchStartsWith);
    }; // its description follows
    const int before = list->model()->rowCount();
    return SimulatedUser::expect(name, [&] { return row().isValid(); })
        && m_person->drag(tree, row(), list->viewport(), QPoint(40, list->viewport()->height() - 2))
        && SimulatedUser::expect(u"a step of %1"_s.arg(name),
                                 [&] { return list->model()->rowCount() > before; });
}

void tst_BuildAChannel::makeTheSource()
{
    m_person->keepScreen("build-1-start");
    QVERIFY(m_person->click("template3")); // Blank
    QVERIFY(m_person->write("templateName", u"Admissions"_s));
    m_person->keepScreen("build-2-name");
    m_person->press(Qt::Key_Return);
    QVERIFY(m_person->see("channelPage"));
    QVERIFY(m_person->openSection({u"Source"_s}));
    QVERIFY(m_person->choose("connectorType", u"TCP Listener"_s));
    QVERIFY(m_person->write("field.properties/listenerConnectorProperties/port",
                            QString::number(m_port)));
    m_person->keepScreen("build-3-source");
}

void tst_BuildAChannel::filterAdmissions()
{
    QVERIFY(m_person->openSection({u"Source"_s, u"Filter"_s}));
    QVERIFY(m_person->see("stepsPage"));
    m_person->keepScreen("build-4-filter-empty");
    QVERIFY(m_person->chooseBuiltInSample(u"A01, admission"_s));
    QVERIFY(m_person->see("sampleTree"));
    QVERIFY(dragField(u"MSH.9.2"_s));
    QVERIFY(m_person->choose("conditionOperator", u"is"_s));
    QVERIFY(m_person->write("conditionValues", u"A04"_s));
    m_person->press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(waitForIdle() && !m_person->find("editorSave")->isEnabled());
    QVERIFY(m_person->write("conditionValues", u"A01"_s));
    QVERIFY(m_person->see("editorSave")->isEnabled());
    m_person->press(Qt::Key_S, Qt::ControlModifier); // The box is still being edited.
    QVERIFY(waitForIdle());
    const ChannelService &channels = m_workspace->engine().channels();
    QVERIFY(writeProperties(channels.channelConfig(m_person->page()->location().subject)->document)
                .contains("A01"));
    m_person->keepScreen("build-5-filter");
}

void tst_BuildAChannel::mapTheName()
{
    QVERIFY(m_person->openSection({u"Source"_s, u"Transformer"_s}));
    QVERIFY(dragField(u"PID.5.1"_s));
    QVERIFY(m_person->chooseFromMenu("stepsAdd", {u"Other step types"_s, u"Message Builder"_s}));
    QVERIFY(m_person->write("step.messageSegment", u"msg['PID']['PID.5']['PID.5.1']"_s));
    QVERIFY(m_person->write("step.mapping",
                            u"channelMap.get('patientNameFamilyName').toUpperCase()"_s));
    m_person->keepScreen("build-6-transformer");
}

void tst_BuildAChannel::chainTwoDestinations(quint16 labPort)
{
    QVERIFY(m_person->openSection({u"Destinations"_s}));
    m_person->keepScreen("build-7-no-destinations");
    QVERIFY(m_person->chooseFromMenu("addDestination", {u"File Writer"_s}));
    QVERIFY(m_person->write("field.properties/host", m_folder));
    QVERIFY(m_person->write("field.properties/outputPattern", u"${message.messageId}.hl7"_s));
    QVERIFY(m_person->chooseFromMenu("addDestination", {u"TCP Sender"_s}));
    QVERIFY(m_person->write("field.properties/remoteAddress", u"127.0.0.1"_s));
    QVERIFY(m_person->write("field.properties/remotePort", QString::number(labPort)));
    auto *table = m_person->see<DestinationTable>("destinationTable");
    QCOMPARE(table->model()->rowCount(), 2);
    const std::pair<int, const char *> names[] = {{0, "Archive"}, {1, "Lab"}};
    for (const auto &[row, name] : names) {
        QVERIFY(
            m_person->clickItem(table, table->model()->index(row, DestinationTableModel::Name)));
        m_person->press(Qt::Key_F2);
        m_person->type(QLatin1String(name));
        m_person->press(Qt::Key_Return);
        QVERIFY(waitForIdle());
        QCOMPARE(table->model()->index(row, DestinationTableModel::Name).data().toString(),
                 QLatin1String(name));
    }
    // A new one waits for the one before; the switch in its row lets it go, and takes it back.
    const auto waits = [table] {
        return table->model()->index(1, 0).data(DestinationTableModel::WaitsRole).toBool();
    };
    QVERIFY(waits());
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->orderRect(1).center());
    QVERIFY(!waits());
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->orderRect(1).center());
    QVERIFY(waits());
    m_person->keepScreen("build-8-chain");
    QVERIFY(m_person->click("saveAndDeploy"));
    QVERIFY(waitForIdle());
    QCOMPARE(m_person->see<QAbstractButton>("channelState")->text(), u"Started"_s);
    QVERIFY(!m_person->page()->isModified());
    m_person->keepScreen("build-9-deployed");
}

void tst_BuildAChannel::inspectResults()
{
    const QString name = u"Admissions"_s;
    m_person->press(Qt::Key_D, Qt::ControlModifier | Qt::AltModifier);
    const auto count = [&](const char *heading) {
        return m_person->cell("dashboardTree", name, QLatin1String(heading));
    };
    QTRY_COMPARE_WITH_TIMEOUT(count("Received"), u"3"_s, pollTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(count("Filtered"), u"1"_s, pollTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(count("Sent"), u"4"_s, pollTimeoutMs);
    QVERIFY(waitForIdle());
    QCOMPARE(count("Errors"), u"0"_s);
    m_person->keepScreen("build-10-dashboard");
    auto *dashboard = m_person->see<QTreeView>("dashboardTree");
    QVERIFY(m_person->clickItem(dashboard, SimulatedUser::row(dashboard, name)));
    m_person->press(Qt::Key_M, Qt::ControlModifier);
    auto *messages = qobject_cast<MessagesPage *>(m_person->page());
    QVERIFY(messages);
    MessageTableView *table = messages->browser()->table();
    QVERIFY(waitForIdle());
    QCOMPARE(table->model()->rowCount(), 3);
    const auto statuses = [table](int row) {
        std::vector<MessageStatus> found;
        for (const ConnectorSummary &connector :
             table->messages()->summary(table->model()->index(row, 0))->connectors)
            found.push_back(connector.status);
        return found;
    };
    using enum MessageStatus;
    const std::vector<MessageStatus> through{Transformed, Sent, Sent};
    QVERIFY(waitForIdle());
    QCOMPARE(statuses(0), through);
    QCOMPARE(statuses(1), std::vector<MessageStatus>{Filtered}); // the update
    QCOMPARE(statuses(2), through);

    QVERIFY(m_person->clickItem(table, table->model()->index(2, 0)));
    QVERIFY(waitForIdle());
    QCOMPARE(messages->browser()->shownMessage(), MessageId(1));
    MessagePanes *panes = messages->browser()->panes();
    const auto shown = [panes](const StageKey &stage) {
        for (int number = 1; number <= panes->paneCount(); ++number) {
            if (panes->pane(number)->stage() == stage && panes->pane(number)->text()->isVisible())
                return panes->pane(number)->text()->toPlainText();
        }
        return QString();
    };
    QVERIFY(waitForIdle());
    QVERIFY(shown({0, ContentType::Raw}).contains(u"Sampleson^Robin"_s));
    QVERIFY(shown({0, ContentType::Transformed}).contains(u"<PID.5.1>SAMPLESON</PID.5.1>"_s));
    QVERIFY(shown({1, ContentType::Encoded}).contains(u"SAMPLESON^Robin"_s));
    QVERIFY(m_person->clickTab("detailTabs", u"Maps"_s));
    QVERIFY(
        SimulatedUser::row(m_person->see<QTreeView>("maps"), u"patientNameFamilyName"_s).isValid());
    m_person->keepScreen("build-11-messages");
    QVERIFY(m_person->clickItem(table, table->model()->index(1, 0)));
    QVERIFY(waitForIdle());
    QCOMPARE(messages->browser()->shownMessage(), MessageId(2));
    m_person->keepScreen("build-12-filtered");
}

void tst_BuildAChannel::fromNothingToTwoChainedDestinations()
{
    m_workspace = std::make_unique<Workspace>();
    m_folder = QDir(m_workspace->engine().dataDir()).filePath(u"archive"_s);
    m_port = freePort();
    m_person = std::make_unique<SimulatedUser>(m_workspace->engine());
    // The second of the chain gets a message when the first has written it, and not before.
    std::atomic<int> late = 0;
    const MllpResponder lab([&](const QByteArray &content) {
        for (const QFileInfo &info : QDir(m_folder).entryInfoList(QDir::Files)) {
            QFile file(info.filePath());
            if (file.open(QIODevice::ReadOnly) && file.readAll() == content)
                ++late;
        }
        return MllpResponder::Answer{millrace::test::mllpFrame(acknowledgement(content)),
                                     MllpResponder::Answer::Then::GoOn};
    });

    makeTheSource();
    if (!QTest::currentTestFailed())
        filterAdmissions();
    if (!QTest::currentTestFailed())
        mapTheName();
    if (!QTest::currentTestFailed())
        chainTwoDestinations(lab.port());
    if (QTest::currentTestFailed())
        return;

    MllpClient sender(m_port);
    QVERIFY(sender.isConnected());
    // As in OIE, a filtered message is acknowledged as rejected.
    const std::pair<QByteArray, QByteArray> sent[] = {
        {message("A01", "1", "Sampleson"), "MSA|AA|1"},
        {message("A08", "2", "Updated"), "MSA|AR|2"},
        {message("A01", "3", "Testova"), "MSA|AA|3"}};
    for (const auto &[content, answer] : sent) {
        const auto reply = sender.ask(content);
        QVERIFY2(reply && reply->contains(answer), reply ? reply->constData() : "no reply");
    }
    QCOMPARE(lab.received().size(), size_t(2));
    QVERIFY(lab.received().front().contains("SAMPLESON^Robin"));
    QCOMPARE(late.load(), 2);
    inspectResults();
    if (!QTest::currentTestFailed())
        QVERIFY(m_person->leave());
    m_person.reset();
    m_workspace.reset(); // before the lab goes
}

MILLRACE_GUI_TEST(tst_BuildAChannel)

} // namespace tst_build_a_channel

#include "tst_build_a_channel.moc"
