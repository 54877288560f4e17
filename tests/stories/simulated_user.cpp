// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/stories/simulated_user.h"

#include "engine/base/literals.h"
#include "tests/stories/story_inspector.h"
#include "tests/support/idle.h"
#include "tests/ui/drop.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/shell/page_area.h"

#include <QAbstractButton>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QRadioButton>
#include <QScrollArea>
#include <QSettings>
#include <QTabBar>
#include <QTimer>
#include <QTreeView>

using namespace millrace::test;
namespace millrace::ui::test {

namespace {

constexpr int menuIntervalMs =
    20; // between looks at a menu, which may have an event loop of its own

bool failed(const QString &what)
{
    qWarning("%s", qPrintable(what));
    return false;
}

QString shownText(const QAction *action)
{
    return action->text().remove(QLatin1Char('&')).section(QLatin1Char('\t'), 0, 0);
}

// Scroll the target into view first, as a user would.
void bringIntoView(QWidget *widget)
{
    for (QWidget *around = widget->parentWidget(); around; around = around->parentWidget()) {
        if (auto *area = qobject_cast<QScrollArea *>(around))
            area->ensureWidgetVisible(widget);
    }
}

// Small boxes with a text beside them are clicked at the box.
QPoint clickPoint(const QWidget *widget)
{
    const bool isBox = qobject_cast<const QCheckBox *>(widget)
        || qobject_cast<const QRadioButton *>(widget);
    return isBox ? QPoint(8, widget->height() / 2) : widget->rect().center();
}

void inspectAllStories()
{
    startStoryInspector();
    observeIdle(inspectStory);
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(inspectAllStories)

SimulatedUser::SimulatedUser(Engine &engine)
{
    if (keepsScreens())
        QSettings().setValue(u"theme"_s, qEnvironmentVariable("MILLRACE_THEME", u"light"_s));
    m_window = std::make_unique<MainWindow>(engine.services());
    m_window->resize(askedSize({1440, 900}));
    m_window->show();
    m_window->activateWindow();
    if (!QTest::qWaitForWindowActive(m_window.get(), millrace::test::pollTimeoutMs))
        failed(u"the window does not come up"_s);
}

SimulatedUser::~SimulatedUser() = default;

Page *SimulatedUser::page() const
{
    return m_window->pages()->current();
}

bool SimulatedUser::leave()
{
    m_window->close();
    if (m_window->isVisible() && !clickLink(u"Stop channels and quit"_s))
        return false;
    return !m_window->isVisible() || failed(u"the window stays"_s);
}

bool SimulatedUser::expect(const QString &what, const std::function<bool()> &condition)
{
    return (millrace::test::waitForIdle() && condition()) || failed(u"Expected: %1"_s.arg(what));
}

QModelIndex SimulatedUser::row(const QAbstractItemView *view, const QString &text,
                               Qt::MatchFlag match)
{
    if (!view || !view->model())
        return {};
    const QAbstractItemModel *model = view->model();
    const QModelIndexList found = model->match(model->index(0, 0), Qt::DisplayRole, text, 1,
                                               match | Qt::MatchCaseSensitive | Qt::MatchRecursive);
    return found.value(0);
}

QString SimulatedUser::cell(const char *view, const QString &rowText, const QString &heading) const
{
    const QModelIndex index = row(find<QAbstractItemView>(view), rowText);
    for (int column = 0; index.isValid() && column < index.model()->columnCount(); ++column) {
        if (index.model()->headerData(column, Qt::Horizontal).toString() == heading)
            return index.siblingAtColumn(column).data().toString();
    }
    return {};
}

bool SimulatedUser::click(QWidget *widget)
{
    if (!widget)
        return false;
    if (!QApplication::activePopupWidget())
        comeBack();
    bringIntoView(widget);
    QTest::mouseClick(widget, Qt::LeftButton, {}, clickPoint(widget));
    return true;
}

bool SimulatedUser::clickItem(QAbstractItemView *view, const QModelIndex &index)
{
    if (!view || !index.isValid())
        return failed(u"no such row"_s);
    view->scrollTo(index);
    const QRect cell = view->visualRect(index);
    if (!cell.isValid())
        return failed(u"the row is out of sight"_s);
    QTest::mouseClick(view->viewport(), Qt::LeftButton, {},
                      cell.intersected(view->viewport()->rect()).center());
    return true;
}

bool SimulatedUser::clickTab(const char *tabBar, const QString &text)
{
    auto *tabs = see<QTabBar>(tabBar);
    for (int tab = 0; tabs && tab < tabs->count(); ++tab) {
        if (tabs->tabText(tab) != text)
            continue;
        QTest::mouseClick(tabs, Qt::LeftButton, {},
                          QPoint(tabs->tabRect(tab).left() + 12, tabs->tabRect(tab).center().y()));
        return tabs->currentIndex() == tab || failed(u"the tab %1 does not come"_s.arg(text));
    }
    return failed(u"no tab %1"_s.arg(text));
}

bool SimulatedUser::openSection(const QStringList &path)
{
    auto *outline = see<QAbstractItemView>("pageOutline");
    if (!outline)
        return false;
    const QAbstractItemModel *model = outline->model();
    QModelIndex section;
    for (const QString &text : path)
        section = model->match(model->index(0, 0, section), Qt::DisplayRole, text).value(0);
    return clickItem(outline, section);
}

bool SimulatedUser::clickLink(const QString &text)
{
    const auto find = [&]() -> LinkButton * {
        for (LinkButton *link : m_window->findChildren<LinkButton *>()) {
            if (link->isVisible() && link->isEnabled() && link->text() == text)
                return link;
        }
        return nullptr;
    };
    return expect(text, [&] { return find() != nullptr; }) && click(find());
}

bool SimulatedUser::closeNotice()
{
    return expect(u"a notice"_s, [this] { return MessageBar::noticeOf(*m_window); })
        && click(MessageBar::noticeOf(*m_window)->findChild<QWidget *>(u"messageBarClose"_s));
}

bool SimulatedUser::clickSegment(const char *segments, const QString &text)
{
    auto *whole = see(segments);
    for (QAbstractButton *segment :
         whole ? whole->findChildren<QAbstractButton *>() : QList<QAbstractButton *>()) {
        if (segment->isVisible() && segment->text().section(u"  "_s, 0, 0) == text)
            return click(segment);
    }
    return failed(u"no segment %1"_s.arg(text));
}

bool SimulatedUser::choose(const char *comboBox, const QString &text)
{
    auto *box = see<QComboBox>(comboBox);
    const int row = box ? box->findText(text) : -1;
    if (row < 0)
        return failed(u"%1 does not offer %2"_s.arg(QLatin1String(comboBox), text));
    bringIntoView(box);
    comeBack();
    QTest::mouseClick(box, Qt::LeftButton, {},
                      QPoint(box->width() - 8, box->height() / 2)); // its arrow
    QPointer<QAbstractItemView> list = box->view();
    if (!expect(u"the list of %1"_s.arg(QLatin1String(comboBox)),
                [&] { return list->isVisible(); }))
        return false;
    while (list->currentIndex().row() != row)
        QTest::keyClick(list, list->currentIndex().row() < row ? Qt::Key_Down : Qt::Key_Up);
    QTest::keyClick(list, Qt::Key_Return);
    const bool isDone = expect(text, [&] { return !list || !list->isVisible(); });
    comeBack();
    return isDone;
}

bool SimulatedUser::chooseFromMenu(const char *button, const QStringList &path)
{
    QWidget *opener = see(button);
    return opener && chooseFromPopup([&] { click(opener); }, path);
}

bool SimulatedUser::chooseFromCommand(const char *id, const QStringList &path)
{
    return chooseFromPopup([&] { m_window->registry()->run(QLatin1String(id)); }, path);
}

bool SimulatedUser::chooseFromPopup(const std::function<void()> &open, const QStringList &path)
{
    QStringList left = path;
    int attemptsLeft = millrace::test::pollTimeoutMs / menuIntervalMs;
    QTimer menuTimer; // some menus have an event loop of their own
    QObject::connect(&menuTimer, &QTimer::timeout, &menuTimer, [&] {
        auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        if (menu && --attemptsLeft == 0) {
            menu->close();
            return;
        }
        for (QAction *action : menu && !left.isEmpty() ? menu->actions() : QList<QAction *>()) {
            if (shownText(action) != left.first() || !action->isEnabled())
                continue;
            left.removeFirst();
            const QPoint at = menu->actionGeometry(action).center();
            // In Qt 6.8, a click closes the menu unless the mouse has moved in it.
            for (int step = 0; step < 10; ++step) {
                QMouseEvent move(QEvent::MouseMove, at, menu->mapToGlobal(at), {}, {}, {});
                QApplication::sendEvent(menu, &move);
            }
            QTest::mouseClick(menu, Qt::LeftButton, {}, at);
            return;
        }
    });
    menuTimer.start(menuIntervalMs);
    open();
    const bool isDone = QTest::qWaitFor(
                            [&] { return left.isEmpty() && !QApplication::activePopupWidget(); },
                            millrace::test::pollTimeoutMs)
        || failed(u"No menu entry %1"_s.arg(path.join(u" > "_s)));
    comeBack();
    return isDone;
}

bool SimulatedUser::write(const char *field, const QString &text)
{
    QWidget *widget = see(field);
    if (!click(widget))
        return false;
    if (!expect(u"the focus of %1"_s.arg(QLatin1String(field)), [&] { return widget->hasFocus(); }))
        return false;
    press(Qt::Key_A, Qt::ControlModifier);
    type(text);
    return true;
}

void SimulatedUser::type(const QString &text)
{
    for (const QChar &letter : text) // the focus moves: the first letter in a cell opens its editor
        letter == QLatin1Char('\n') ? QTest::keyClick(focus(), Qt::Key_Return)
                                    : QTest::keyClicks(focus(), QString(letter));
}

void SimulatedUser::press(int key, Qt::KeyboardModifiers modifiers)
{
    QTest::keyClick(focus(), Qt::Key(key), modifiers);
}

bool SimulatedUser::drag(QAbstractItemView *from, const QModelIndex &index, QWidget *onto,
                         const QPoint &at)
{
    if (!onto || !clickItem(from, index))
        return false;
    const std::unique_ptr<QMimeData> data(from->model()->mimeData({index}));
    const Qt::DropAction action = onto == from->viewport() ? from->defaultDropAction()
                                                           : Qt::CopyAction;
    return data
        && (drop(onto, at, *data, action) || failed(u"what was dragged is not taken there"_s));
}

QWidget *SimulatedUser::focus() const
{
    QWidget *focused = QApplication::focusWidget();
    return focused ? focused : m_window.get();
}

void SimulatedUser::comeBack()
{
    if (!QApplication::activeModalWidget() && !m_window->isActiveWindow())
        QApplication::setActiveWindow(m_window.get());
}

} // namespace millrace::ui::test
