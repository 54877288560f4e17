// SPDX-License-Identifier: GPL-3.0-or-later
// An administrator looks at the map of a site, finds a blocked queue there, and saves a report.
#include "engine/authoring/adt_example.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/core/command_registry.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/map/map_view.h"

#include <QLabel>
#include <QScopeGuard>
#include <QScrollBar>

namespace tst_see_the_site {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_SeeTheSite : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { useTheme(); }

    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        save({.name = "Hub", .targets = {"Lab", "Pharmacy"}, .queues = true});
        save({.name = "Lab", .step = "if (msg == 'bad') throw 'refused';"});
        save({.name = "Pharmacy"});
        save({.name = "<b>Router", .step = "router.routeMessage(msg, msg);"});
        for (const QString &id : {u"Hub"_s, u"Lab"_s})
            need(await(engine().deployment().apply(ChannelAction::Deploy, id)));
        m_person = std::make_unique<SimulatedUser>(engine());
        m_person->window()->resize(askedSize({1280, 720}));
        m_person->window()->navigateTo({PageId::Dashboard});
    }

    void cleanup()
    {
        m_person.reset();
        m_workspace.reset();
    }

    void countsAppearAndNothingMoves()
    {
        QVERIFY(openMap());
        QCOMPARE(
            titles(),
            QStringList({u"<b>Router"_s, u"Hub"_s, u"Lab"_s, u"Pharmacy"_s, u"Unknown channel"_s}));
        const site::SiteMap before = canvas()->map();
        for (const auto &[channel, content] :
             {std::pair(u"Hub"_s, "1"), {u"Hub"_s, "2"}, {u"Lab"_s, "bad"}}) {
            RawMessage message;
            message.content = content;
            need(engine().messages().send(channel, message).result());
        }

        const auto countOnArrow = [this] {
            const auto counts = canvas()->countsOf(arrowTo(u"Pharmacy"_s));
            return counts.empty() ? QString() : counts.front().text;
        };
        QTRY_COMPARE_WITH_TIMEOUT(countOnArrow(), u"2 waiting"_s, pollTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(canvas()->countsOf(node(u"Lab"_s)).size(), 1u, pollTimeoutMs);
        QCOMPARE(canvas()->countsOf(node(u"Lab"_s)).front().text, u"1 failed"_s);
        QVERIFY(waitForIdle() && canvas()->map() == before);
        m_person->keepScreen("map-1-counts");

        clickAt(canvas()->countsOf(arrowTo(u"Pharmacy"_s)).front().box);
        const auto *messages = qobject_cast<MessagesPage *>(m_person->page());
        QVERIFY(messages && messages->location().subject == u"Hub");
        QCOMPARE(messages->browser()->filterText(), u"has:waiting connector:2"_s);
    }

    void followsTheFilterAndTheConfiguration()
    {
        QVERIFY(openMap() && m_person->write("dashboardFilter", u"pharm"_s) && waitForIdle());
        QCOMPARE(titles(), QStringList({u"Hub"_s, u"Pharmacy"_s}));
        QVERIFY(node(u"Hub"_s).isNeighbor && !node(u"Pharmacy"_s).isNeighbor);
        m_person->keepScreen("map-2-filtered");

        save({.name = "Pharmacy", .targets = {"Lab"}});
        QVERIFY(waitForIdle());
        QCOMPARE(titles(), QStringList({u"Hub"_s, u"Lab"_s, u"Pharmacy"_s}));
        QVERIFY(m_person->write("dashboardFilter", u"nothing"_s) && waitForIdle());
        QCOMPARE(titles(), QStringList());
    }

    void fillsTheRoomBelowAShortList()
    {
        const auto *list = m_person->see<QAbstractItemView>("dashboardTree");
        QVERIFY(list && m_person->see("mapCanvas") && waitForIdle());
        QCOMPARE(titles().size(), 5);
        QCOMPARE(list->verticalScrollBar()->maximum(), 0);
        QVERIFY(canvas()->height() > list->height());

        for (int number = 0; number < 12; ++number)
            save({.name = "More " + QByteArray::number(number)});
        QVERIFY(waitForIdle() && !canvas());
        QVERIFY(m_person->write("dashboardFilter", u"hub"_s) && waitForIdle() && canvas());
        QCOMPARE(titles(), QStringList({u"Hub"_s, u"Lab"_s, u"Pharmacy"_s}));
    }

    void namesAndFindsTheReceivers()
    {
        const int labPort = freePort();
        const QString out = engine().services().dataDir + u"/out"_s;
        namespace example = authoring::adt_example;
        need(await(engine().channels().importXml(example::labFile(labPort, out))));
        need(await(engine().channels().importXml(example::channelFile(
            freePort(), out, engine().channels().channelConfig(example::labId)))));
        QVERIFY(openMap());
        canvas()->zoomBy(0.1);

        const auto *list = m_person->window()->findChild<QAbstractItemView *>(u"dashboardTree"_s);
        for (const QString &words :
             {u"ward list"_s, u"out/archive"_s, u"adt 127.0.0.1:%1"_s.arg(labPort)}) {
            QVERIFY(m_person->write("dashboardFilter", words) && waitForIdle());
            QCOMPARE(list->model()->rowCount(), 1);
            QCOMPARE(list->model()->index(0, 0).data(), u"ADT example"_s);
        }
        QCOMPARE(node(u"Archive"_s).detail, u"out/archive"_s);
        QCOMPARE(arrowTo(u"Example lab"_s).name, u"Lab"_s);
        QVERIFY(!titles().contains(u"Port %1"_s.arg(labPort)));
        QCOMPARE(canvas()->transform().m11(), 1.0);
    }

    void showsWhatAScriptHasConnectedTo()
    {
        const QString database = u"postgresql://127.0.0.1:%1/orders"_s.arg(freePort());
        save({.name = "Orders",
              .targets = {"Hub"},
              .step = "DatabaseConnectionFactory.createDatabaseConnection('org.postgresql.Driver', "
                      "'jdbc:"
                  + database.toUtf8() + "', 'user', 'password');"});
        save({.name = "Pharmacy", .targets = {"Hub"}});
        need(await(engine().deployment().apply(ChannelAction::Deploy, u"Orders"_s)));
        need(engine().messages().send(u"Orders"_s, someMessage()).result());
        QVERIFY(openMap());
        QCOMPARE(arrowTo(database).channel, u"Orders"_s);
        m_person->keepScreen("map-4-script");
    }

    void sharesTheSelectionWithTheList()
    {
        QVERIFY(openMap());
        clickAt(node(u"Pharmacy"_s).box);
        m_person->window()->registry()->run(u"channel.deploy"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(engine().channels().snapshots().back().state, ChannelState::Started);
        QVERIFY(m_person->clickSegment("dashboardViews", u"List"_s));
        const auto *list = m_person->see<QAbstractItemView>("dashboardTree");
        QVERIFY(list && !m_person->find("mapSave"));
        QCOMPARE(list->selectionModel()->selectedRows().value(0).data(), u"Pharmacy"_s);

        m_person->window()->navigateTo({PageId::Dashboard, {}, ItemPlace{u"Lab"_s}});
        QVERIFY(openMap());
        m_person->press(Qt::Key_Return);
        QVERIFY(waitForIdle());
        QCOMPARE(m_person->page()->location().subject, u"Lab"_s);
    }

    void saysWhatToInstall()
    {
        const QByteArray path = qgetenv("PATH");
        const auto restore = qScopeGuard([&path] { qputenv("PATH", path); });
        qputenv("PATH", "/nowhere");
        save({.name = "Pharmacy", .targets = {"Lab"}});
        QVERIFY(waitForIdle() && !m_person->find("mapView"));
        QVERIFY(m_person->clickSegment("dashboardViews", u"Map"_s));
        const auto *problem = m_person->see<QLabel>("mapProblem");
        QVERIFY(problem && problem->text().contains(u"apt install graphviz"));
        m_person->keepScreen("map-3-missing");

        qputenv("PATH", path);
        QVERIFY(m_person->clickSegment("dashboardViews", u"List"_s) && openMap());
    }

    void savesAReport()
    {
        QVERIFY(openMap());
        QFile file(m_workspace->file(u"site.html"_s, {}));
        m_person->see<MapView>("mapView")->saveReport(file.fileName(), site::RuleValues::Omitted);
        QVERIFY(waitForIdle() && file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().contains("<h2 id=c0>&lt;b&gt;Router</h2>"));
    }

private:
    Engine &engine() const { return m_workspace->engine(); }
    MapCanvas *canvas() const { return m_person->find<MapCanvas>("mapCanvas"); }

    void save(const RelayChannel &channel)
    {
        need(await(engine().channels().saveChannel(channel.config(), Unconditional())));
    }

    bool openMap()
    {
        return m_person->clickSegment("dashboardViews", u"Map"_s) && m_person->see("mapCanvas");
    }

    QStringList titles() const
    {
        QStringList all;
        for (const site::MapNode &each : canvas()->map().nodes)
            all << each.title;
        all.sort();
        return all;
    }

    site::MapNode node(const QString &title) const
    {
        const std::vector<site::MapNode> &nodes = canvas()->map().nodes;
        const auto found = std::ranges::find(nodes, title, &site::MapNode::title);
        return found == nodes.end() ? site::MapNode() : *found;
    }

    site::MapRoute arrowTo(const QString &title) const
    {
        for (const site::MapRoute &route : canvas()->map().routes) {
            if (canvas()->map().nodes[route.to].title == title)
                return route;
        }
        return {};
    }

    void clickAt(const QRectF &box)
    {
        QTest::mouseClick(canvas()->viewport(), Qt::LeftButton, {},
                          canvas()->mapFromScene(box.center()));
        QVERIFY(waitForIdle());
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_person;
};

MILLRACE_GUI_TEST(tst_SeeTheSite)

} // namespace tst_see_the_site

#include "tst_see_the_site.moc"
