// SPDX-License-Identifier: GPL-3.0-or-later
// Tests scaling, menus and the tool panes, and checks for untranslated text.
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "tests/support/idle.h"
#include "tests/support/nightly.h"
#include "tests/support/pseudo_translator.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/language.h"
#include "ui/common/viewer/pane_tools.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/monitor/panels/state_panel.h"
#include "ui/shell/bottom_panel.h"
#include "ui/shell/locator/locator.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"
#include "ui/shell/stall_watchdog.h"

#include <QAbstractButton>
#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTabBar>
#include <QTableView>
#include <QThread>
#include <QTranslator>
#include <QTreeView>

namespace tst_frame_look {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_FrameLook : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void anotherScaleAsksForANewWindow();
    void columnsFollowTheScale();
    void restoresTabsAfterRestart();
    void scaleIsTheFonts();
    void locatorIsReachedAtEveryScale_data();
    void locatorIsReachedAtEveryScale();
    void menusHoldTheirTexts_data();
    void menusHoldTheirTexts();
    void englishHasItsPlurals();
    void motionCanBeReduced();
    void queuesMapsAndThreads();
    void maskCoversTheToolPanes();
    void stateRowsStayWhereTheyAre();
    void stallsAreCounted();
    void pseudoLocale();

private:
    void open();
    ChannelId addQueue();
    void openPanel(const QString &id);
    QStringList flaws() const;
    void shoot(const QString &name) const;
    QTableView *table(const char *name) const
    {
        return m_window->findChild<QTableView *>(QLatin1String(name));
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MainWindow> m_window;
};

void tst_FrameLook::init()
{
    m_workspace = std::make_unique<Workspace>();
}

void tst_FrameLook::cleanup()
{
    m_window.reset();
    m_workspace.reset();
}

void tst_FrameLook::open()
{
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    const int scale = QSettings().value(u"scale"_s, 100).toInt();
    m_window->resize(1440 * qMax(100, scale) / 100, 900 * qMax(100, scale) / 100);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

// A channel whose destination can't write, so that what it gets stays in its queue; its deploy
// script fills the maps.
ChannelId tst_FrameLook::addQueue()
{
    QByteArray xml = fillTemplate(channelTemplates()[2], {u"Waiting"_s, 0, u"/proc/nowhere"_s});
    const auto put = [&xml](const QByteArray &before, const QByteArray &after) {
        MILLRACE_CHECK(xml.contains(before));
        xml.replace(before, after);
    };
    put("<deployScript>return;</deployScript>",
        "<deployScript>globalMap.put('patients', ['Ann', {id: 7}]); globalChannelMap.put('ward', "
        "'&lt;ward&gt;&lt;bed&gt;3&lt;/bed&gt;&lt;/ward&gt;'); return;</deployScript>");
    const Result<ImportOutcome> outcome = await(m_workspace->engine().channels().importXml(xml));
    const ChannelId id = outcome.ok() ? outcome->channels.front() : ChannelId();
    [&] {
        QVERIFY(await(m_workspace->engine().configuration().saveConfigurationMap(
                          {{u"host"_s, u"lab.test"_s, {}}}, Unconditional()))
                    .ok());
        QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
        for (int message = 0; message < 3; ++message)
            QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    }();
    return id;
}

void tst_FrameLook::openPanel(const QString &id)
{
    m_window->registry()->run(id == u"log" || id == u"problems" ? u"view.panel."_s + id
                                                                : u"tools."_s + id);
}

void tst_FrameLook::shoot(const QString &name) const
{
    const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS");
    if (folder.isEmpty())
        return;
    QVERIFY(waitForIdle());
    m_window->grab().save(u"%1/%2.png"_s.arg(folder, name));
}

void tst_FrameLook::anotherScaleAsksForANewWindow()
{
    open();
    m_window->navigateTo({PageId::Keys});
    QSignalSpy asked(m_window.get(), &MainWindow::rebuildRequested);
    m_window->registry()->run(u"view.scale.150"_s);
    QCOMPARE(asked.size(), 1);
    m_window->registry()->run(u"view.scale.150"_s); // as it is already
    QCOMPARE(asked.size(), 1);
    m_window.reset();
    open();
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Keys); // where one was
    QVERIFY(m_window->registry()->find(u"view.scale.150"_s)->isChecked());
}

// Widths that were chosen at 100 % were half of what the texts needed at 200 %.
void tst_FrameLook::columnsFollowTheScale()
{
    open();
    m_window->navigateTo({PageId::Dashboard});
    openPanel(u"log"_s);
    const auto dashboard = [this] {
        m_window->navigateTo({PageId::Dashboard});
        return m_window->findChild<QTreeView *>(u"dashboardTree"_s)->header();
    };
    const auto log = [this] { return table("logTable")->horizontalHeader(); };
    const int endpoint = 180, time = log()->sectionSize(0);
    dashboard()->resizeSection(2, endpoint);
    dashboard()->setSectionHidden(8, true);
    // Of a channel whose messages were never looked at before.
    const ChannelId id = addQueue();
    const auto messages = [this, &id] {
        m_window->navigateTo({PageId::Messages, id});
        return m_window->findChild<QTreeView *>(u"messageTable"_s)->header();
    };
    const int received = 170;
    messages()->resizeSection(1, received);
    m_window->registry()->run(u"view.scale.200"_s);
    m_window.reset();
    open();
    const auto isTwice = [](int width, int before) { return std::abs(width - 2 * before) <= 4; };
    QVERIFY2(isTwice(dashboard()->sectionSize(2), endpoint),
             qPrintable(QString::number(dashboard()->sectionSize(2))));
    QVERIFY(dashboard()->isSectionHidden(8));
    QVERIFY2(isTwice(log()->sectionSize(0), time),
             qPrintable(QString::number(log()->sectionSize(0))));
    QVERIFY2(isTwice(messages()->sectionSize(1), received),
             qPrintable(QString::number(messages()->sectionSize(1))));
    m_window->registry()->run(u"view.scale.100"_s);
    m_window.reset();
    open();
    QVERIFY(std::abs(dashboard()->sectionSize(2) - endpoint) <= 2);
    QVERIFY(std::abs(log()->sectionSize(0) - time) <= 2);
}

void tst_FrameLook::restoresTabsAfterRestart()
{
    open();
    const auto tabs = [this] { return m_window->findChild<QTabBar *>(u"pageTabs"_s); };
    const ChannelId id = addQueue();
    m_window->navigateTo({PageId::Channel, id});
    m_window->navigateTo({PageId::Settings});
    m_window->navigateTo({PageId::Keys});
    QVERIFY(waitForIdle());
    QCOMPARE(tabs()->count(), 1);
    const QSize size = tabs()->size();
    QVERIFY(!size.isEmpty());
    m_window.reset();
    open();
    QCOMPARE(tabs()->count(), 1);
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Keys);
    QCOMPARE(m_window->pages()->pages().size(), 2); // Other places are opened when they are needed.
    QVERIFY(waitForIdle());
    QCOMPARE(tabs()->size(), size);
    shoot(u"restarted"_s);
    QTest::mouseClick(tabs(), Qt::LeftButton, {}, tabs()->tabRect(0).center());
    QCOMPARE(m_window->pages()->current()->location().subject, id);
}

void tst_FrameLook::scaleIsTheFonts()
{
    open();
    const int height = m_window->findChild<QWidget *>(u"rail.dashboard"_s)->height();
    const double points = m_window->font().pointSizeF();
    m_window.reset();
    QSettings().setValue(u"scale"_s, 200);
    open();
    QCOMPARE(m_window->font().pointSizeF(), points * 2);
    QCOMPARE(m_window->findChild<QWidget *>(u"rail.dashboard"_s)->height(), height * 2);
}

void tst_FrameLook::locatorIsReachedAtEveryScale_data()
{
    QTest::addColumn<QString>("theme");
    QTest::addColumn<int>("scale");
    QTest::newRow("light-100") << u"light"_s << 100;
    QTest::newRow("dark-200") << u"dark"_s << 200;
    if (isNightly()) {
        QTest::newRow("light-200") << u"light"_s << 200;
        QTest::newRow("dark-100") << u"dark"_s << 100;
    }
}

void tst_FrameLook::locatorIsReachedAtEveryScale()
{
    QFETCH(QString, theme);
    QFETCH(int, scale);
    QSettings().setValue(u"theme"_s, theme);
    QSettings().setValue(u"scale"_s, scale);
    open();
    m_window->resize(1600, 1000);
    auto *locator = m_window->findChild<Locator *>(u"locator"_s);
    QVERIFY(waitForIdle());
    QVERIFY(locator->isVisible());
    m_window->registry()->run(u"view.channelList"_s);
    auto *filter = m_window->findChild<QLineEdit *>(u"workspaceFilter"_s);
    filter->setFocus();
    QVERIFY(locator->textMargins().right() > 0); // its hint was cut by the key
    const auto focused = [] { return qobject_cast<Locator *>(QApplication::focusWidget()); };
    const auto type = [&focused](const QString &text) {
        QTest::keyClicks(QApplication::focusWidget(), text);
        return focused() ? focused()->text() : QString();
    };
    QTest::keyClick(filter, Qt::Key_K, Qt::ControlModifier);
    QVERIFY(focused());
    QCOMPARE(focused(), locator);
    QCOMPARE(type(u"da"_s), u"da"_s);
    QVERIFY(m_window->rect().contains(
        QRect(focused()->mapTo(m_window.get(), QPoint()), focused()->size())));
    QVERIFY(focused()->list()->isVisible());
    shoot(u"locator-%1-%2"_s.arg(theme).arg(scale));
    QPointer<Locator> used = focused();
    // It stays where it belongs when the window changes, its list with it.
    m_window->resize(1200, 1000);
    QVERIFY(waitForIdle());
    QVERIFY(m_window->rect().contains(QRect(used->mapTo(m_window.get(), QPoint()), used->size())));
    QVERIFY(m_window->rect().contains(
        QRect(used->list()->mapTo(m_window.get(), QPoint()), used->list()->size())));
    m_window->resize(1600, 1000);
    QTest::keyClick(used, Qt::Key_Escape);
    QCOMPARE(QApplication::focusWidget(), filter);
    QVERIFY(filter->text().isEmpty());
    QVERIFY(!used->list()->isVisible());
    // A command by its name, and it does what it says.
    QTest::keyClick(filter, Qt::Key_P, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(type(u"shortcuts"_s), u"> shortcuts"_s);
    QTest::keyClick(focused(), Qt::Key_Return);
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Keys);
    // Whoever clicks elsewhere has done with it.
    QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
    QCOMPARE(focused(), used);
    QTest::mouseClick(filter, Qt::LeftButton);
    QCOMPARE(QApplication::focusWidget(), filter);
}

void tst_FrameLook::menusHoldTheirTexts_data()
{
    locatorIsReachedAtEveryScale_data();
}

// Each entry is wide enough for its text, shortcut and decorations.
void tst_FrameLook::menusHoldTheirTexts()
{
    QFETCH(QString, theme);
    QFETCH(int, scale);
    QSettings().setValue(u"theme"_s, theme);
    QSettings().setValue(u"scale"_s, scale);
    open();
    int shown = 0;
    for (QMenu *menu : m_window->menuBar()->findChildren<QMenu *>()) {
        if (menu->isEmpty())
            continue;
        menu->popup(m_window->mapToGlobal(QPoint(0, 0)));
        if (const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS"); !folder.isEmpty())
            menu->grab().save(
                u"%1/menu%2-%3-%4.png"_s.arg(folder).arg(shown).arg(theme).arg(scale));
        ++shown;
        const QFontMetrics metrics(menu->font());
        int keys = 0;
        for (const QAction *action : menu->actions())
            keys = std::max(
                keys,
                metrics.horizontalAdvance(action->shortcut().toString(QKeySequence::NativeText)));
        for (QAction *action : menu->actions()) {
            const QRect row = menu->actionGeometry(action);
            const int text =
                metrics.size(Qt::TextShowMnemonic | Qt::TextSingleLine, action->text()).width();
            // The column of marks is 0.79 of a row's height, and some air on both sides.
            const int needed = text + keys + int(row.height() * 0.79) + scaled(16, menu);
            QVERIFY2(action->isSeparator() || row.width() >= needed,
                     qPrintable(u"%1 “%2”: %3 of %4"_s.arg(menu->title(), action->text())
                                    .arg(row.width())
                                    .arg(needed)));
        }
        menu->hide();
    }
    QVERIFY(shown > 8);
}

void tst_FrameLook::englishHasItsPlurals()
{
    open();
    QCOMPARE(Language::available().front(), u"en"_s);
    QCOMPARE(QCoreApplication::translate("millrace::ui::FindBar", "%n matches", nullptr, 1),
             u"1 match"_s);
    QCOMPARE(QCoreApplication::translate("millrace::ui::FindBar", "%n matches", nullptr, 2),
             u"2 matches"_s);
}

void tst_FrameLook::motionCanBeReduced()
{
    open();
    m_window->registry()->run(u"view.reduceMotion"_s);
    QCOMPARE(QApplication::style()->styleHint(QStyle::SH_Widget_Animation_Duration), 0);
    QVERIFY(QSettings().value(u"reduceMotion"_s).toBool());
    m_window->registry()->run(u"view.reduceMotion"_s);
    QVERIFY(QApplication::style()->styleHint(QStyle::SH_Widget_Animation_Duration) > 0);
}

void tst_FrameLook::maskCoversTheToolPanes()
{
    open();
    m_window->navigateTo({PageId::Messages, addQueue()});
    openPanel(u"globalMaps"_s);
    Log::info("script", u"born 1970-03-04"_s);
    const auto shows = [this](const char *name, const QString &text) {
        const QAbstractItemModel *model = table(name)->model();
        const QModelIndex start = model->index(0, model->columnCount() - 1);
        return start.isValid()
            && !model->match(start, Qt::DisplayRole, text, 1, Qt::MatchContains).isEmpty();
    };
    QTRY_VERIFY_WITH_TIMEOUT(shows("logTable", u"1970-03"_s) && shows("mapsTable", u"<bed>"_s),
                             pollTimeoutMs);

    setMasking(Masking::On);
    QVERIFY(!shows("logTable", u"1970-03"_s) && !shows("mapsTable", u"<bed>"_s));
    QVERIFY(shows("logTable", u"Channel deployed"_s) && shows("mapsTable", u"lab.test"_s));
    setMasking(Masking::Off);
    QVERIFY(shows("logTable", u"1970-03"_s) && shows("mapsTable", u"<bed>"_s));
}

void tst_FrameLook::queuesMapsAndThreads()
{
    open();
    const ChannelId id = addQueue();
    openPanel(u"queues"_s);
    QTableView *queues = table("queuesTable");
    QAbstractItemModelTester tester(queues->model());
    QTRY_COMPARE_WITH_TIMEOUT(queues->model()->rowCount(), 1, pollTimeoutMs);
    const auto cell = [](QTableView *view, int row, int column) {
        return view->model()->index(row, column).data().toString();
    };
    QTRY_COMPARE_WITH_TIMEOUT(cell(queues, 0, 2), u"3"_s, pollTimeoutMs);
    QCOMPARE(cell(queues, 0, 0), u"Waiting"_s);
    QCOMPARE(cell(queues, 0, 4), u"1"_s);
    QTest::mouseClick(queues->viewport(), Qt::LeftButton, {},
                      queues->visualRect(queues->model()->index(0, 2)).center());
    const NavigationTarget location = m_window->pages()->current()->location();
    QCOMPARE(location.subject, id);
    QCOMPARE(pathOf(location).value(1), u"status:Q connector:\"File\""_s);

    openPanel(u"globalMaps"_s);
    QTableView *maps = table("mapsTable");
    QTRY_COMPARE_WITH_TIMEOUT(maps->model()->rowCount(), 3, pollTimeoutMs);
    QCOMPARE(cell(maps, 0, 1), u"patients"_s);
    QCOMPARE(cell(maps, 1, 0), u"Waiting · Global channel map"_s);
    QCOMPARE(cell(maps, 2, 3), u"lab.test"_s);
    maps->setCurrentIndex(maps->model()->index(1, 0));
    auto *value = m_window->findChild<QPlainTextEdit *>(u"mapsValue"_s);
    QVERIFY2(value->toPlainText().contains(u"\n  <bed>3</bed>"_s),
             qPrintable(value->toPlainText()));
    // What is selected follows its value.
    QVERIFY(await(m_workspace->engine().configuration().saveConfigurationMap(
                      {{u"host"_s, u"lab2.test"_s, {}}}, Unconditional()))
                .ok());
    maps->setCurrentIndex(maps->model()->index(2, 0));
    QTRY_COMPARE_WITH_TIMEOUT(value->toPlainText(), u"lab2.test"_s, pollTimeoutMs);
    QCOMPARE(cell(maps, 2, 3), u"lab2.test"_s);
    QVERIFY(await(m_workspace->engine().configuration().saveConfigurationMap(
                      {{u"host"_s, u"lab.test"_s, {}}}, Unconditional()))
                .ok());
    QTRY_COMPARE_WITH_TIMEOUT(value->toPlainText(), u"lab.test"_s, pollTimeoutMs);
    auto *filter = m_window->findChild<QLineEdit *>(u"mapsFilter"_s);
    QTest::keyClicks(filter, u"lab.test"_s);
    QCOMPARE(maps->model()->rowCount(), 1);

    openPanel(u"timings"_s);
    QTableView *timings = table("timingsTable");
    QTRY_VERIFY_WITH_TIMEOUT(timings->model()->rowCount() > 2, pollTimeoutMs);
    QCOMPARE(cell(timings, 0, 1), u"Source"_s);
    QCOMPARE(cell(timings, 0, 2), u"Filter and transformer"_s);
    m_window->findChild<QCheckBox *>(u"timingsSlowestFirst"_s)->click();
    const auto isSlowestFirst = [&] {
        QList<double> averages;
        for (int row = 0; row < timings->model()->rowCount(); ++row)
            averages << QLocale().toDouble(cell(timings, row, 4));
        return averages.first() > 0 && std::ranges::is_sorted(averages, std::greater());
    };
    QTRY_VERIFY_WITH_TIMEOUT(isSlowestFirst(), pollTimeoutMs);

    openPanel(u"threads"_s);
    QTableView *threads = table("threadsTable");
    QTRY_VERIFY_WITH_TIMEOUT(cell(threads, 0, 5) == u"Destination Queue Thread 1", pollTimeoutMs);
    QCOMPARE(cell(threads, 0, 0), u"Waiting"_s);
}

void tst_FrameLook::stateRowsStayWhereTheyAre()
{
    StateModel model({u"Key"_s, u"Value"_s}, {}, -1);
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    const auto set = [&model](const QString &keys) {
        std::vector<StateRow> rows;
        for (const QChar key : keys)
            rows.push_back({key, {key, u"v"_s}});
        model.setRows(std::move(rows));
        QString shown;
        for (int row = 0; row < model.rowCount(); ++row)
            shown += model.index(row, 0).data().toString();
        return shown;
    };
    QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
    QSignalSpy removed(&model, &QAbstractItemModel::rowsRemoved);
    QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
    QCOMPARE(set(u"bdf"_s), u"bdf"_s);
    QCOMPARE(inserted.count(), 1); // neighbours come together
    const QPersistentModelIndex d = model.index(1, 0);
    QCOMPARE(set(u"abcdefg"_s), u"abcdefg"_s);
    QCOMPARE(d.row(), 3);
    QCOMPARE(set(u"abcdefg"_s), u"abcdefg"_s);
    QCOMPARE(changed.count(), 0);
    QCOMPARE(set(u"gxdb"_s), u"gxdb"_s);
    QCOMPARE(d.row(), 2); // Moved, not recreated.
    QCOMPARE(set(u"d"_s), u"d"_s);
    QCOMPARE(d.row(), 0);
    removed.clear();
    QCOMPARE(set({}), QString());
    QCOMPARE(removed.count(), 1);
    QVERIFY(!d.isValid());
}

void tst_FrameLook::stallsAreCounted()
{
    StallWatchdog watchdog;

    watchdog.reset();
    QThread::msleep(120); // the thread is busy
    QTRY_VERIFY_WITH_TIMEOUT(watchdog.stalls() > 0, pollTimeoutMs);
    QVERIFY(watchdog.longestMillis() > StallWatchdog::limitMillis);
}

// Texts that are shown and were never translated, or do not fit.
QStringList tst_FrameLook::flaws() const
{
    QStringList flaws = layoutFlaws(*m_window, LayoutCheck::Labels);
    static const QRegularExpression word(u"\\p{L}{3}"_s);
    const auto look = [&flaws](const QString &where, const QString &text) {
        // Names of channels, keys and what the user typed are data.
        static const QStringList data{u"Waiting"_s,  u"D1 File"_s,  u"Ctrl"_s,
                                      u"Alt"_s,      u"Millrace"_s, u"/"_s,
                                      u"text.txt"_s, u"SOURCE"_s,   u"TYPE"_s};
        const bool isData = std::any_of(
            data.begin(), data.end(), [&text](const QString &name) { return text.contains(name); });
        if (text.contains(word) && !text.contains(QChar(0x27E6)) && !isData)
            flaws << u"untranslated: %1 “%2”"_s.arg(where, text);
    };
    for (QWidget *widget : m_window->findChildren<QWidget *>()) {
        if (!widget->isVisible())
            continue;
        if (const auto *label = qobject_cast<QLabel *>(widget); label && label->pixmap().isNull()) {
            look(label->objectName(), label->text());
            // layoutFlaws() exempts these, but the frame has room for all of them.
            if (label->textInteractionFlags().testFlag(Qt::TextSelectableByMouse)
                && !label->wordWrap() && label->sizeHint().width() > label->width() + 1
                && label->sizePolicy().horizontalPolicy() != QSizePolicy::Ignored)
                flaws << u"cut: %1 “%2”"_s.arg(label->objectName(), label->text());
        } else if (const auto *button = qobject_cast<QAbstractButton *>(widget);
                   button && !button->text().isEmpty()) {
            look(button->objectName(), button->text());
        } else if (const auto *tabs = qobject_cast<QTabBar *>(widget)) {
            for (int tab = 0; tab < tabs->count(); ++tab)
                look(tabs->objectName(), tabs->tabText(tab));
        } else if (const auto *header = qobject_cast<QHeaderView *>(widget);
                   header && header->orientation() == Qt::Horizontal) {
            for (int section = 0; header->model() && section < header->count(); ++section)
                look(header->parentWidget()->objectName(),
                     header->model()->headerData(section, Qt::Horizontal).toString());
        }
        look(widget->objectName(), widget->toolTip());
    }
    for (const QAction *action : m_window->registry()->all()) {
        const bool isName = action->objectName().startsWith(
            u"view.language."_s); // called by its own name
        if (!isName)
            look(action->objectName(), action->text());
        look(action->objectName(), m_window->registry()->descriptionOf(action));
    }
    for (const QAction *menu : m_window->menuBar()->actions())
        look(u"menu"_s, menu->text());
    return flaws;
}

void tst_FrameLook::pseudoLocale()
{
    PseudoTranslator pseudo; // Uninstalls itself.
    QCoreApplication::installTranslator(&pseudo);
    open();
    // What the window installed for English lies over it.
    QCoreApplication::removeTranslator(&pseudo);
    QCoreApplication::installTranslator(&pseudo);
    QStringList found;
    const auto inspect = [&](const QString &screen) {
        QVERIFY(waitForIdle());
        for (const QString &flaw : flaws())
            found << screen + u": "_s + flaw;
        shoot(u"pseudo-"_s + screen);
    };
    m_window->navigateTo({PageId::Start});
    inspect(u"start"_s);
    const ChannelId id = addQueue();
    for (const char *page :
         {"dashboard", "globalScripts", "lookupTables", "codeTemplates", "configurationMap",
          "certificates", "resources", "endpoints", "alerts", "events", "testPeer", "broker", "as4",
          "history", "files", "search", "settings", "queues", "globalMaps"}) {
        m_window->navigateTo(targetAt(QLatin1String(page)));
        inspect(QLatin1String(page));
    }
    openPanel(u"log"_s);
    inspect(u"log"_s);
    openPanel(u"log"_s); // Closes it.
    m_window->navigateTo(targetAt(u"keys"_s, {}, {u"file.save"_s}));
    inspect(u"keys"_s);
    m_window->navigateTo({PageId::Messages, id});
    inspect(u"messages"_s);
    QVERIFY(pathOf(m_window->pages()->current()->location()).contains(u"message"_s));
    QVERIFY2(found.isEmpty(), qPrintable(QLatin1Char('\n') + found.join(QLatin1Char('\n'))));
}

MILLRACE_GUI_TEST(tst_FrameLook)

} // namespace tst_frame_look

#include "tst_frame_look.moc"
