// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the Channels page makes use of a wide window.
#include "tests/support/need.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/monitor/map/map_canvas.h"

#include <QAbstractItemView>
#include <QScrollBar>

namespace tst_wide_dashboard {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_WideDashboard : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase() { useTheme(); }

    static void showsTheWholeMapAndKeepsALinkNearItsCause()
    {
        ExampleWindow window(QSize(1920, 1080));
        const auto save = [&window](const RelayChannel &channel) {
            need(await(window.engine().channels().saveChannel(channel.config(), Unconditional())));
        };
        save({.name = "Lab", .step = "throw 'refused';"});
        for (int number = 0; number < 10; ++number) {
            const QByteArray name = "Ward " + QByteArray::number(number);
            save({.name = name, .step = "router.routeMessage('After " + name + "', msg);"});
        }
        need(await(window.engine().deployment().apply(ChannelAction::Deploy, u"Lab"_s)));
        RawMessage message;
        message.content = "text";
        need(await(window.engine().messages().send(u"Lab"_s, message)));
        window->navigateTo({PageId::Dashboard});
        const auto *causes = window.page()->findChild<QAbstractItemView *>(u"dashboardAttention"_s);
        QTRY_VERIFY_WITH_TIMEOUT(causes->isVisible(), pollTimeoutMs);
        QVERIFY(waitForIdle());
        keepScreen(*causes->window(), u"dashboard-wide"_s);

        const QModelIndex action = causes->model()->index(0, causes->model()->columnCount() - 1);
        QVERIFY(causes->visualRect(action).left() < causes->width() / 2);

        const auto *canvas = window.page()->findChild<MapCanvas *>();
        const site::SiteMap &map = canvas->map();
        QVERIFY(canvas->isVisible() && map.nodes.size() > 20);
        QCOMPARE(canvas->verticalScrollBar()->maximum(), 0);
        QCOMPARE(canvas->horizontalScrollBar()->maximum(), 0);
        for (const site::MapNode &one : map.nodes) {
            const auto overlaps = [&one](const QRectF &box) { return box.intersects(one.box); };
            QCOMPARE(std::ranges::count_if(map.nodes, overlaps, &site::MapNode::box), 1);
        }
        for (const site::MapRoute &route : map.routes)
            QVERIFY(map.nodes[route.to].box.adjusted(-3, -3, 3, 3).contains(route.curve.back()));
    }
};

MILLRACE_GUI_TEST(tst_WideDashboard)

} // namespace tst_wide_dashboard

#include "tst_wide_dashboard.moc"
