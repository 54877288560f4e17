// SPDX-License-Identifier: GPL-3.0-or-later
// Builds a channel from a blank one with the mouse and keyboard: MLLP, a filter, three FHIR fields,
// HTTP and a database. Counts each click, drag, shortcut and typed text as one action.
#include "tests/stories/mapping_user.h"
#include "tests/support/http_peer.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/messages/messages_page.h"

#include <QClipboard>
#include <QDialog>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTreeView>

namespace tst_map_to_fhir {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// Runs `sql` and returns the first column of its rows.
QStringList query(const QString &file, const QString &sql)
{
    QStringList values;
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, file);
        database.setDatabaseName(file);
        database.open();
        for (QSqlQuery rows(sql, database); rows.next();)
            values << rows.value(0).toString();
    }
    QSqlDatabase::removeDatabase(file);
    return values;
}

class TestMapToFhir : public QObject
{
    Q_OBJECT

    bool counted(int actions, bool isDone) { return m_user->counted(actions, isDone); }
    bool open(const QStringList &section) { return counted(1, m_user->openSection(section)); }
    bool write(const char *field, const QString &text)
    {
        return counted(2, m_user->write(field, text));
    }
    bool dragToSteps(const QString &source)
    {
        auto *inbound = m_user->see<QTreeView>("sampleTree");
        return inbound
            && counted(1,
                       m_user->drag(inbound, m_user->field(inbound, source),
                                    m_user->see<QTreeView>("stepTree")->viewport(), {40, 60}));
    }

    std::unique_ptr<MappingUser> m_user;

private Q_SLOTS:
    // A filter, four rows in place, two MLLP destinations and a file. Version 1.1.0 took 63
    // actions.
    void routesAdmissions()
    {
        Workspace workspace;
        m_user = std::make_unique<MappingUser>(workspace.engine());
        const auto closeWindow = qScopeGuard([this] { m_user.reset(); });
        MappingUser *user = m_user.get();
        QVERIFY(counted(1, user->click("template3"))
                && counted(1, user->write("templateName", u"ADT\n"_s)) && user->see("channelPage"));
        QVERIFY(open({u"Source"_s})
                && counted(2, user->choose("connectorType", u"TCP Listener"_s)));
        QVERIFY(write("field.properties/listenerConnectorProperties/port",
                      QString::number(freePort())));
        QVERIFY(open({u"Source"_s, u"Filter"_s}) && dragToSteps(u"['MSH.9.2']"_s));
        QVERIFY(write("conditionValues", u"A01, A08\n"_s));

        QVERIFY(open({u"Source"_s, u"Transformer"_s}) && counted(1, user->click("stepTarget")));
        for (const char *text :
             {"MSH-5.1", "LAB", "MSH-6.1", "NORTH", "PID-5.1", "PID-5.1", "PID-8", "PID-8"})
            QVERIFY2(user->enter(QString::fromLatin1(text) + u'\n'), text);
        QVERIFY(user->convert(u"PID-5.1"_s, u"Upper case"_s));
        QVERIFY(user->convert(u"PID-8"_s, u"Table of codes"_s));
        QApplication::clipboard()->setText(u"F\t2\nM\t1\n"_s);
        user->press(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(counted(1, true));
        VERIFY_CONTAINS(user->content(), u"|LAB|NORTH|"_s);
        VERIFY_CONTAINS(user->content(), u"|SAMPLESON^Robin^M||19440211|1|"_s);

        QVERIFY(open({u"Destinations"_s}));
        for (const QString &host : {u"127.0.0.2"_s, u"127.0.0.3"_s}) {
            QVERIFY(counted(2, user->chooseFromMenu("addDestination", {u"TCP Sender"_s})));
            QVERIFY(user->enter(host)
                    && write("field.properties/remotePort", QString::number(freePort())));
            QCOMPARE(user->see<QLineEdit>("field.properties/remoteAddress")->text(), host);
        }
        QVERIFY(counted(2, user->chooseFromMenu("addDestination", {u"File Writer"_s})));
        QVERIFY(user->enter(QFileInfo(workspace.file(u"adt.hl7"_s, {})).path()));
        QVERIFY(write("field.properties/outputPattern", u"adt.hl7"_s));
        QVERIFY(counted(1, user->click("saveAndDeploy")));
        QCOMPARE(user->see<QAbstractButton>("channelState")->text(), u"Started"_s);
        qInfo("%d actions", user->actions());
        QCOMPARE_LE(user->actions(), 63 * 4 / 5);
    }

    void fromBlankToTwoDestinations()
    {
        const HttpPeer server(HttpPeer::always(HttpPeer::reply("201 Created", {}, {})));
        Workspace workspace;
        const QString registry = workspace.file(u"registry.db"_s, {});
        query(registry, u"CREATE TABLE patients (id TEXT)"_s);
        m_user = std::make_unique<MappingUser>(workspace.engine());
        const auto closeWindow = qScopeGuard([this] { m_user.reset(); });
        QVERIFY(m_user->click("template3") && m_user->write("templateName", u"To FHIR\n"_s));
        QVERIFY(m_user->see("channelPage"));

        QVERIFY(open({u"Source"_s})
                && counted(2, m_user->choose("connectorType", u"TCP Listener"_s)));
        // A user would keep the suggested port, but another test might take it.
        const quint16 port = freePort();
        QVERIFY(m_user->write("field.properties/listenerConnectorProperties/port",
                              QString::number(port)));

        QVERIFY(open({u"Source"_s, u"Filter"_s}) && dragToSteps(u"['MSH.9.2']"_s));
        QVERIFY(m_user->enter(u"A01\n"_s));

        QVERIFY(open({u"Source"_s, u"Transformer"_s}) && write("sampleFilter", u"PID"_s));
        QVERIFY(dragToSteps(u"['PID.3.1']"_s));
        // Without a choice, a message with different identifiers would fail.
        QVERIFY(counted(2, m_user->choose("rowPick", u"first"_s)));

        QVERIFY(open({u"Destinations"_s}));
        QVERIFY(counted(2, m_user->chooseFromMenu("addDestination", {u"HTTP Sender"_s})));
        QVERIFY(m_user->enter(QString::fromLatin1(server.url("/Patient"))));
        QVERIFY(counted(2, m_user->chooseFromMenu("addDestination", {u"Database Writer"_s})));
        QVERIFY(write("field.properties/url", u"jdbc:sqlite:"_s + registry));
        QVERIFY(write("field.properties/query",
                      u"INSERT INTO patients VALUES (${patientIdentifierListIdNumber})"_s));
        m_user->keepScreen("fhir-1-database");

        QVERIFY(open({u"Destinations"_s, u"D1"_s, u"Transformer"_s}));
        QVERIFY(counted(2, m_user->chooseFromMenu("outboundTake", {u"A FHIR R4 resource…"_s})));
        QVERIFY(m_user->confirm("fhirResourceDialog")); // Patient.
        m_user->keepScreen("fhir-2-resource");
        QVERIFY(m_user->map(u"['PID.3.1']"_s, u"['identifier'][0]['value']"_s));
        QCOMPARE(m_user->answerToEdit(), u"One $.identifier for each PID-3"_s);
        QVERIFY(m_user->map(u"['PID.7.1']"_s, u"['birthDate']"_s)
                && m_user->map(u"['PID.8.1']"_s, u"['gender']"_s));
        m_user->keepScreen("fhir-3-mapped");
        for (const char *name : {"sampleTree", "outboundTree", "stepTree"})
            QVERIFY2(!m_user->see<QTreeView>(name)->viewport()->visibleRegion().isEmpty(), name);
        QVERIFY(counted(1, m_user->click("saveAndDeploy")));
        qInfo("%d actions", m_user->actions());
        QCOMPARE_LE(m_user->actions(), 35);

        MllpClient sender(port);
        for (const QByteArray event : {"A08", "A01"})
            QVERIFY(sender.ask("MSH|^~\\&|A|B|C|D|20260102||ADT^" + event + "|1|P|2.5\rPID|1||"
                               + event + "-1^^^H^MR~999^^^G^SS||Doe^Jane||19440211|F\r"));
        QCOMPARE(server.requests().size(), 1);
        QCOMPARE(server.requests().front().body,
                 R"({"resourceType":"Patient","identifier":[{"value":"A01-1"},{"value":"999"}],)"
                 R"("birthDate":"1944-02-11","gender":"female"})");
        QVERIFY(
            server.requests().front().header("content-type").startsWith("application/fhir+json"));
        QCOMPARE(query(registry, u"SELECT id FROM patients"_s), QStringList{u"A01-1"_s});

        QVERIFY(m_user->click("rail.tests") && m_user->openSection({u"Test sender"_s})
                && m_user->chooseFromMenu("senderChannel", {u"To FHIR"_s}));
        QVERIFY(m_user->click("senderSend") && server.waitForRequests(2));

        ChannelService &channels = workspace.engine().channels();
        ChannelConfig saved = *channels.channelConfig(channels.snapshots().front().id);
        saved.document.set("exportData/metadata/userId", "1"); // As if it came from OIE.
        // The portability warnings are only about the starting values that OIE lacks.
        for (const ChannelProblem &problem : channels.checkChannel(saved).result())
            QVERIFY2(problem.sentence().contains(u"OIE ignores"), qPrintable(problem.sentence()));

        m_user->window()->navigateTo(targetForMessage(saved.id, 2));
        QVERIFY(waitForIdle());
        const auto description = [this](int pane) {
            const auto *panes = m_user->page()->findChild<MessagePanes *>();
            return panes->pane(pane)->findChild<QLabel *>(u"contentType"_s)->text();
        };
        m_user->keepScreen("fhir-4-sent");
        QVERIFY2(description(4).startsWith(u"Valid FHIR Patient"_s), qPrintable(description(4)));
        QVERIFY2(description(5).startsWith(u"20"_s), qPrintable(description(5))); // The status.
    }
};

MILLRACE_GUI_TEST(TestMapToFhir)

} // namespace tst_map_to_fhir

#include "tst_map_to_fhir.moc"
