// SPDX-License-Identifier: GPL-3.0-or-later
// Walks through a channel with 26 destinations on the smallest screen. The checks are those of
// story_inspector.h, which this also tests.
#include "engine/authoring/connector_types.h"
#include "tests/stories/story_inspector.h"
#include "tests/support/test_main.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/widgets/elided_label.h"

#include <QMenu>
#include <QPushButton>
#include <QTabBar>
#include <QTreeWidget>

namespace tst_large_channel {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class LargeChannelTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsPlantedFlaws()
    {
        QWidget window;
        window.resize(400, 300);
        const auto place = [&window](auto *widget, const QRect &rect) {
            widget->setParent(&window);
            widget->setGeometry(rect);
            return widget;
        };
        auto *close = place(new QPushButton(u"Close"_s), {0, 0, 100, 30});
        place(new QPushButton(u"Send"_s), {106, 0, 100, 30});
        place(new ElidedLabel, {0, 40, 40, 30})->setText(tr("Our own sentence"));
        place(new ElidedLabel, {50, 40, 40, 30})->setText(u"The name of a channel"_s);
        place(new QLabel(tr("Set queueBufferSize")), {100, 40, 200, 30});
        place(new QLabel(u"Squeezed"_s), {310, 40, 4, 30})->setWordWrap(true);
        auto *table = place(new QTreeWidget, {0, 80, 300, 100});
        table->setHeaderLabels({u"A"_s, u"B"_s});
        new QTreeWidgetItem(table, QStringList{u"A"_s, u"    B"_s});
        QMenu menu;
        for (const QString &text : {tr("Take one"), tr("Take all")})
            menu.addAction(text)->setCheckable(true);

        window.show();
        window.grab();
        QTest::mouseRelease(close, Qt::LeftButton);
        menu.show();
        const QString flaws = takeStoryFlaws().join(u'\n');
        for (const char *flaw : {"order of", "Our own", "internal name", "no space", "title at",
                                 "exclusive", "without effect"})
            QVERIFY2(flaws.contains(QLatin1String(flaw)), flaw);
        QVERIFY(!flaws.contains(u"name of a channel"));
    }

    void walksThrough26Destinations()
    {
        ExampleWindow window({1280, 720});
        QVERIFY(window.open(u"channel"_s));
        const auto document = window->documents().open(window.id());
        const QStringList types{u"HTTP Sender"_s, u"TCP Sender"_s, u"File Writer"_s};
        std::vector<MetaDataId> added;
        QVERIFY(document->edit(u"Add"_s, [&](PropertyTree &tree) {
            for (auto at = std::ssize(document->channel().destinations); at < 26; ++at) {
                const ConnectorTypeInfo *type = findConnectorType(
                    authoring::connectorTypes(), types[at % 3], ConnectorMode::Destination);
                added.push_back(addDestination(tree, u"Radiology of hospital %1"_s.arg(at), *type));
            }
            connectorElement(tree, added.front())->set("enabled", "false");
        }));
        QVERIFY(window.press(Qt::Key_Shift));

        const auto visit = [&window](const QString &page, const QStringList &place) {
            QVERIFY(window.open(page, place) && window.press(Qt::Key_Shift));
            for (QTabBar *tabs : window.page()->findChildren<QTabBar *>()) {
                for (int tab = 0; tabs->isVisible() && tab < tabs->count(); ++tab) {
                    if (tabs->isTabVisible(tab))
                        QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
                    QVERIFY(waitForIdle());
                }
            }
        };
        visit(u"channel"_s, {u"source"_s});
        for (size_t at = 0; at < 3; ++at)
            visit(u"channel"_s, {u"destinations"_s, QString::number(added[at])});
        visit(u"steps"_s, {u"0"_s, u"transformer"_s});
        QVERIFY(window.click(window.find("previewSample")) && QApplication::activePopupWidget());
        QApplication::activePopupWidget()->close();
        visit(u"steps"_s, {QString::number(added.back()), u"filter"_s});
        QVERIFY(window.run(u"view.panel.problems"_s));
        visit(u"messages"_s, {});
    }
};

MILLRACE_GUI_TEST(LargeChannelTest)

} // namespace tst_large_channel

#include "tst_large_channel.moc"
