// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/stories/monkey.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "tests/support/idle.h"
#include "tests/ui/targets.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/shell/page_area.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QAccessible>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScopedValueRollback>
#include <QScreen>
#include <QScrollBar>
#include <QTabBar>
#include <QThread>
#include <QTimer>
#include <QWindow>

namespace millrace::ui::test {

namespace {

const QSize windowSize(1440, 900);
constexpr double narrowScreen = 1366; // at the scale of the window's texts
constexpr int trailLength = 40;
constexpr int patientSteps = 25; // that a dialog is tried out before it is closed
constexpr int patientAnswers = 300;
constexpr auto answerEvery = std::chrono::milliseconds(2);

bool isEditable(const QWidget *widget)
{
    return widget->testAttribute(Qt::WA_InputMethodEnabled) && widget->focusPolicy() != Qt::NoFocus;
}

bool isInteractive(const QWidget *widget)
{
    return qobject_cast<const QAbstractButton *>(widget) || qobject_cast<const QLineEdit *>(widget)
        || qobject_cast<const QAbstractItemView *>(widget)
        || qobject_cast<const QComboBox *>(widget) || qobject_cast<const QPlainTextEdit *>(widget)
        || qobject_cast<const QAbstractSpinBox *>(widget) || qobject_cast<const QTabBar *>(widget)
        || isEditable(widget);
}

// Parts that Qt makes for itself within a widget that has a name; and tabs are called by the one in
// front.
bool isPartOfQt(const QWidget *widget)
{
    const auto *tabs = qobject_cast<const QTabBar *>(widget);
    return widget->objectName().startsWith(u"qt_"_s) || qobject_cast<const QHeaderView *>(widget)
        || (tabs && tabs->count() == 0) || qobject_cast<const QTabBar *>(widget->parentWidget())
        || qobject_cast<const QComboBox *>(widget->parentWidget())
        || qobject_cast<const QComboBox *>(widget->window()->parentWidget())
        || qobject_cast<const QAbstractSpinBox *>(widget->parentWidget())
        || qobject_cast<const QAbstractItemView *>(widget->parentWidget());
}

QString describe(const QWidget *widget)
{
    QStringList path;
    for (const QWidget *each = widget; each && path.size() < 4; each = each->parentWidget()) {
        if (path.isEmpty() || !each->objectName().isEmpty())
            path << u"%1#%2"_s.arg(QLatin1String(each->metaObject()->className()),
                                   each->objectName());
    }
    return path.join(u" in "_s);
}

// Lists the visible descendants that need more than `width`. Scrolled content needs nothing.
QStringList wideParts(const QWidget *parent, int width)
{
    QStringList parts;
    for (const QWidget *child : parent->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
        const int needed = std::max(child->minimumSizeHint().width(), child->minimumWidth());
        if (needed <= width || child->isWindow() || !child->isVisible())
            continue;
        parts << u"%1#%2 %3"_s.arg(QLatin1String(child->metaObject()->className()),
                                   child->objectName(), QString::number(needed))
              << wideParts(child, width);
    }
    return parts;
}

} // namespace

Monkey::Monkey(Workspace &workspace, quint32 seed, const QString &logFile)
    : m_workspace(workspace), m_seed(seed), m_log(logFile)
{
    if (!logFile.isEmpty() && !m_log.open(QIODevice::WriteOnly | QIODevice::Unbuffered))
        qWarning("no log: %s", qPrintable(m_log.errorString()));
    // Nothing of an earlier walk may remain, and nothing may depend on how fast this one is.
    QGuiApplication::clipboard()->clear();
    setMasking(Masking::Off);
    QSettings().setValue(u"reduceMotion"_s, true);
    qApp->installEventFilter(this);
    m_answerTimer.setInterval(answerEvery);
    connect(&m_answerTimer, &QTimer::timeout, this, &Monkey::answer);
    openWindow();
}

Monkey::~Monkey() = default;

// Holds back the timers that waitForIdle() does not fire, except for its own deadline.
bool Monkey::eventFilter(QObject *receiver, QEvent *event)
{
    const auto *timer = event->type() == QEvent::Timer ? qobject_cast<QTimer *>(receiver) : nullptr;
    if (!timer || timer == &m_answerTimer)
        return false;
    const std::chrono::milliseconds interval(timer->interval());
    return timer->isSingleShot()
        ? interval > millrace::test::longestDebounce && interval < millrace::test::waitTimeout
        : interval.count() > 0;
}

void Monkey::openWindow()
{
    m_wantsNewWindow = false;
    m_window.reset();
    m_window = std::make_unique<MainWindow>(m_workspace.engine().services());
    connect(m_window.get(), &MainWindow::rebuildRequested, this,
            [this] { m_wantsNewWindow = true; });
    m_window->resize(windowSize);
    m_window->show();
    m_window->activateWindow();
    settle();
}

void Monkey::step()
{
    QElapsedTimer timer;
    timer.start();
    ++m_steps;
    // With numbers of its own for each step, a change to one page alters less of the walk.
    const quint32 seeds[] = {m_seed, quint32(m_steps)};
    m_random = QRandomGenerator(seeds);
    m_answers = 0;
    m_loopLevel = QThread::currentThread()->loopLevel();
    m_answerTimer.start();
    act();
    m_dragSteps = 0;
    settle();
    m_answerTimer.stop();
    if (!m_window->isVisible() || m_wantsNewWindow) {
        note(u"  a new window"_s);
        openWindow();
    }
    look();
    if (timer.elapsed() > m_slowest) {
        m_slowest = timer.elapsed();
        m_slowestStep = m_trail.value(m_trail.size() - 1);
    }
}

void Monkey::act()
{
    if (QWidget *popup = QApplication::activePopupWidget()) {
        answerPopup(popup);
        return;
    }
    QWidget *modal = QApplication::activeModalWidget();
    m_modalSteps = modal && modal == m_modal ? m_modalSteps + 1 : 0;
    m_modal = modal;
    if (modal) {
        answerModal(modal);
        return;
    }
    static constexpr Act acts[] = {{20, &Monkey::runCommand}, {40, &Monkey::click},
                                   {18, &Monkey::pressKeys},  {8, &Monkey::typeText},
                                   {7, &Monkey::goSomewhere}, {4, &Monkey::drag},
                                   {3, &Monkey::sendMessage}};
    int left = random(100);
    for (const Act &each : acts) {
        left -= each.weight;
        if (left < 0) {
            (this->*each.run)();
            return;
        }
    }
}

// --- acts
// --------------------------------------------------------------------------------------------------------------

void Monkey::runCommand()
{
    QList<QAction *> commands;
    for (QAction *action : m_window->registry()->all()) {
        if (action->isEnabled())
            commands << action;
    }
    QAction *command = anyOf(commands);
    if (command->objectName() == u"file.quit"_s && chance(80))
        return; // once in a while
    note(u"command %1"_s.arg(command->objectName()));
    command->trigger();
}

void Monkey::click()
{
    const QList<QWidget *> all = windows();
    clickIn(chance(70) ? m_window.get() : anyOf(all));
}

void Monkey::clickIn(QWidget *window)
{
    const bool prefersParts = chance(70);
    QWidget *widget = anyWidget(window, [prefersParts](const QWidget *each) {
        return !prefersParts || isInteractive(each)
            || qobject_cast<const QAbstractItemView *>(each->parentWidget());
    });
    if (!widget)
        return;
    const int kind = random(100);
    QString place;
    const QPoint point = anyPoint(widget, &place);
    note(u"%1 %2 at %3"_s.arg(kind < 70       ? u"click"_s
                                  : kind < 85 ? u"double click"_s
                                              : u"right click"_s,
                              describe(widget), place));
    clickAt(widget, point, kind < 85 ? Qt::LeftButton : Qt::RightButton, kind >= 70 && kind < 85);
}

void Monkey::pressKeys()
{
    static constexpr int plain[] = {
        Qt::Key_Tab,    Qt::Key_Return, Qt::Key_Escape, Qt::Key_Up,     Qt::Key_Down,
        Qt::Key_Left,   Qt::Key_Right,  Qt::Key_Space,  Qt::Key_Delete, Qt::Key_Backspace,
        Qt::Key_F2,     Qt::Key_F6,     Qt::Key_Home,   Qt::Key_End,    Qt::Key_PageDown,
        Qt::Key_PageUp, Qt::Key_Menu,   Qt::Key_A,      Qt::Key_X,      Qt::Key_7,
        Qt::Key_F3};
    static constexpr int withControl[] = {
        Qt::Key_Z,     Qt::Key_Z,    Qt::Key_Y,         Qt::Key_S, Qt::Key_A, Qt::Key_C,
        Qt::Key_V,     Qt::Key_X,    Qt::Key_K,         Qt::Key_F, Qt::Key_W, Qt::Key_Tab,
        Qt::Key_Space, Qt::Key_Down, Qt::Key_Backslash, Qt::Key_D};
    const bool control = chance(35);
    const int key = control ? withControl[random(int(std::size(withControl)))]
                            : plain[random(int(std::size(plain)))];
    Qt::KeyboardModifiers modifiers = control ? Qt::ControlModifier : Qt::NoModifier;
    if (chance(15))
        modifiers |= Qt::ShiftModifier;
    if (chance(5))
        modifiers |= Qt::AltModifier;
    for (int times = chance(20) ? 1 + random(5) : 1; times > 0; --times)
        pressKey(key, modifiers);
}

void Monkey::typeText()
{
    QWidget *field = anyWidget(m_window.get(), isEditable);
    if (!field)
        return;
    static const QStringList texts{u"abc"_s,
                                   u"${message.rawData}"_s,
                                   u"65535"_s,
                                   u"-1"_s,
                                   u"<a b='c'>&amp;</a>"_s,
                                   QString(300, QLatin1Char('x')),
                                   u"state:error id>5 "_s,
                                   u"ÄÖÜ 漢字 שלום"_s,
                                   u"if (msg['PID']) {\n  channelMap.put('a', 1);\n}"_s,
                                   u"*"_s,
                                   u"[(\\"_s,
                                   u" "_s,
                                   u"Source\tDestination"_s,
                                   u"in/../out"_s,
                                   u"0"_s,
                                   u"99999999999999999999"_s};
    const QString text = anyOf(texts);
    note(u"type \"%1\" into %2"_s.arg(text.left(20), describe(field)));
    clickAt(field, anyPoint(field), Qt::LeftButton);
    if (chance(40))
        pressKey(Qt::Key_A, Qt::ControlModifier);
    typeKeys(text);
    if (chance(40))
        pressKey(chance(50) ? Qt::Key_Return : Qt::Key_Tab);
}

void Monkey::goSomewhere()
{
    static const QStringList ofAll{u"dashboard"_s,     u"start"_s,           u"keys"_s,
                                   u"globalScripts"_s, u"codeTemplates"_s,   u"configurationMap"_s,
                                   u"certificates"_s,  u"resources"_s,       u"endpoints"_s,
                                   u"alerts"_s,        u"events"_s,          u"testPeer"_s,
                                   u"history"_s,       u"files"_s,           u"search"_s,
                                   u"settings"_s,      u"scriptReference"_s, u"broker"_s,
                                   u"as4"_s,           u"queues"_s,          u"connections"_s,
                                   u"globalMaps"_s,    u"threads"_s,         u"timings"_s};
    static const QList<NavigationTarget> ofChannels{
        {PageId::Messages},
        {PageId::Messages},
        targetAt(u"trace"_s, {}, {u"1"_s}),
        targetAt(u"channel"_s, {}, {u"summary"_s}),
        targetAt(u"channel"_s, {}, {u"source"_s}),
        targetAt(u"channel"_s, {}, {u"destinations"_s, u"1"_s}),
        targetAt(u"channel"_s, {}, {u"scripts"_s}),
        targetAt(u"steps"_s, {}, {u"0"_s, u"transformer"_s, u"0"_s}),
        targetAt(u"steps"_s, {}, {u"0"_s, u"filter"_s}),
        targetAt(u"tests"_s, {}, {u"saved"_s}),
        {PageId::Review, {}, HistoryCheckPlace()},
        targetAt(u"connectorText"_s, {}, {u"1"_s}),
        targetAt(u"steps"_s, {}, {u"1"_s, u"response"_s})};
    const auto channels = m_workspace.engine().channels().snapshots();
    NavigationTarget place = targetAt(anyOf(ofAll));
    ChannelSnapshot channel;
    if (!channels.empty() && chance(80)) {
        place = anyOf(ofChannels);
        channel = anyOf(channels);
    }
    note(u"go to %1 %2"_s.arg(place.toString(), channel.name));
    place.subject = channel.id;
    m_window->navigateTo(place);
}

void Monkey::drag()
{
    QWidget *from = anyWidget(m_window.get(), [](const QWidget *each) {
        return qobject_cast<const QTabBar *>(each)
            || qobject_cast<const QAbstractItemView *>(each->parentWidget()) || isEditable(each);
    });
    if (!from)
        return;
    note(u"drag from %1"_s.arg(describe(from)));
    m_dragWindow = from->window()->windowHandle();
    const QPoint start = from->mapTo(from->window(), anyPoint(from));
    m_dragSteps = 4;
    if (m_dragWindow)
        QTest::mousePress(m_dragWindow, Qt::LeftButton, {}, start);
    // A drag of data runs a loop of its own, in which answer() goes on moving and lets go.
    for (int distance = 6; distance < 60 && m_dragWindow && m_dragSteps > 0; distance += 18)
        QTest::mouseMove(m_dragWindow, start + QPoint(distance / 2, distance));
    while (m_dragWindow && m_dragSteps > 0)
        continueDrag();
}

void Monkey::continueDrag()
{
    const QPoint to(random(m_dragWindow->width()), random(m_dragWindow->height()));
    if (--m_dragSteps > 0)
        QTest::mouseMove(m_dragWindow, to);
    else
        QTest::mouseRelease(m_dragWindow, Qt::LeftButton, {}, to);
}

void Monkey::sendMessage()
{
    const auto channels = m_workspace.engine().channels().snapshots();
    if (channels.empty())
        return;
    const ChannelSnapshot &channel = channels[size_t(random(int(channels.size())))];
    note(u"send to %1"_s.arg(channel.name));
    for (int left = 1 + random(5); left > 0; --left) {
        whenReady(this, m_workspace.engine().messages().send(channel.id, someMessage()),
                  [](const auto &) {});
        settle();
    }
}

// --- what waits for an answer
// ------------------------------------------------------------------------------------------

void Monkey::answer()
{
    // Whether the timer expires while an action processes events is a matter of chance. Only a
    // nested event loop needs an answer now; everything else is left to the next step.
    const int loopLevel = QThread::currentThread()->loopLevel();
    if (loopLevel <= m_loopLevel)
        return;
    const QScopedValueRollback level(m_loopLevel, loopLevel);
    const QScopedValueRollback isAnswering(m_isAnswering, true);
    m_answerTimer.start(); // Without a restart, it would not expire in a loop within this call.
    if (++m_answers > 20 * patientAnswers)
        qFatal("a loop of events never ends: %s", qPrintable(m_trail.join(QLatin1Char('\n'))));
    QWidget *modal = QApplication::activeModalWidget();
    if (QWidget *popup = QApplication::activePopupWidget())
        answerPopup(popup);
    else if (modal && m_answers > patientAnswers)
        qobject_cast<QDialog *>(modal) ? qobject_cast<QDialog *>(modal)->reject()
                                       : void(modal->close());
    else if (modal)
        answerModal(modal);
    else if (m_dragSteps > 0 && m_dragWindow)
        continueDrag();
    m_answerTimer.start(); // Lets the loop end before the next answer.
}

void Monkey::answerPopup(QWidget *popup)
{
    if (m_answers > patientAnswers) {
        popup->close();
        return;
    }
    auto *menu = qobject_cast<QMenu *>(popup);
    if (menu && chance(70)) {
        QList<QAction *> actions;
        for (QAction *action : menu->actions()) {
            if (action->isVisible() && action->isEnabled() && !action->isSeparator())
                actions << action;
        }
        if (!actions.isEmpty()) {
            QAction *chosen = anyOf(actions);
            static const QRegularExpression number(u"\\d+"_s); // Such as a time or a port.
            note(u"  choose \"%1\""_s.arg(chosen->text().replace(number, u"#"_s)));
            clickAt(menu, menu->actionGeometry(chosen).center(), Qt::LeftButton);
            return;
        }
    }
    static constexpr int keys[] = {Qt::Key_Escape, Qt::Key_Escape, Qt::Key_Down,
                                   Qt::Key_Return, Qt::Key_Up,     Qt::Key_A};
    const int key = keys[random(int(std::size(keys)))];
    note(u"  key %1 in the popup %2"_s.arg(QKeySequence(key).toString(), describe(popup)));
    if (chance(30))
        clickAt(popup, popup->rect().center(), Qt::LeftButton);
    else if (QWindow *window = popup->windowHandle())
        QTest::keyClick(window, Qt::Key(key));
}

void Monkey::answerModal(QWidget *modal)
{
    if (auto *files = qobject_cast<QFileDialog *>(modal)) {
        note(u"  close the file dialog"_s);
        files->reject();
        return;
    }
    if (m_modalSteps > patientSteps + 10) {
        find(u"A dialog stays: %1"_s.arg(describe(modal)));
        modal->close();
        return;
    }
    if (m_modalSteps > patientSteps || chance(5)) {
        note(u"  Escape in %1"_s.arg(describe(modal)));
        pressKey(Qt::Key_Escape);
    } else if (chance(75)) {
        clickIn(modal);
    } else if (QWidget *field = anyWidget(modal, isEditable)) {
        note(u"  type into %1"_s.arg(describe(field)));
        clickAt(field, anyPoint(field), Qt::LeftButton);
        typeKeys(u"a7"_s);
    }
}

// --- mouse and keyboard
// --------------------------------------------------------------------------------------------------

void Monkey::clickAt(QWidget *widget, const QPoint &position, Qt::MouseButton button, bool isDouble)
{
    const QPointer<QWindow> window = widget->window()->windowHandle();
    const QPoint point = widget->mapTo(widget->window(), position);
    const QPointer<QWidget> top = widget->window();
    const auto isThere = [&] { return window && top && window->isVisible(); };
    if (isThere())
        QTest::mousePress(window, button, {}, point);
    if (isThere())
        QTest::mouseRelease(window, button, {}, point);
    if (isDouble)
        settle();
    if (isDouble && isThere())
        QTest::mousePress(window, button, {}, point, 1);
    if (isDouble && isThere())
        QTest::mouseRelease(window, button, {}, point);
    settle();
}

void Monkey::pressKey(int key, Qt::KeyboardModifiers modifiers)
{
    note(u"key %1"_s.arg(QKeySequence(key | int(modifiers)).toString()));
    const QPointer<QWindow> window = QGuiApplication::focusWindow();
    if (window)
        QTest::keyPress(window, Qt::Key(key), modifiers);
    if (window)
        QTest::keyRelease(window, Qt::Key(key), modifiers);
    settle();
}

// Unlike the functions of QTest, this processes no events between the letters. Otherwise a list of
// completions would open after a different letter each time.
void Monkey::typeKeys(const QString &text)
{
    for (const QChar letter : text) {
        const QPointer<QWindow> window = QGuiApplication::focusWindow();
        if (!window)
            break;
        const int key = letter == QLatin1Char('\n') ? int(Qt::Key_Return)
            : letter == QLatin1Char('\t')           ? int(Qt::Key_Tab)
            : letter.unicode() < 128                ? int(letter.toUpper().unicode())
                                                    : int(Qt::Key_unknown);
        const QString typed = letter == QLatin1Char('\n') ? u"\r"_s : QString(letter);
        qt_handleKeyEvent(window, QEvent::KeyPress, key, Qt::NoModifier, typed);
        if (window)
            qt_handleKeyEvent(window, QEvent::KeyRelease, key, Qt::NoModifier, typed);
    }
    settle();
}

QList<QWidget *> Monkey::windows() const
{
    QList<QWidget *> found;
    for (QWidget *each : QApplication::topLevelWidgets()) {
        if (each->isVisible() && each->windowType() != Qt::ToolTip)
            found << each;
    }
    // Qt lists them in an order that depends on their addresses.
    std::ranges::sort(found, {}, [](const QWidget *each) {
        return std::tuple(describe(each), each->windowTitle(), each->x(), each->y());
    });
    return found;
}

QWidget *Monkey::anyWidget(QWidget *window, const std::function<bool(const QWidget *)> &filter)
{
    QList<QWidget *> found;
    for (QWidget *each : window->findChildren<QWidget *>()) {
        if (each->window() == window && each->isVisible() && each->isEnabled() && filter(each)
            && !each->visibleRegion().isEmpty())
            found << each;
    }
    return found.isEmpty() ? nullptr : anyOf(found);
}

// The description is in percent, because sizes vary a little with ports, paths and times.
QPoint Monkey::anyPoint(const QWidget *widget, QString *description)
{
    const QRect seen = widget->visibleRegion().boundingRect();
    // Most lists are short, so their rows are near the top.
    const bool isList = qobject_cast<const QAbstractItemView *>(widget->parentWidget());
    const int x = random(100);
    const int y = random(isList && chance(60) ? 20 : 100);
    if (description)
        *description = u"%1%, %2%"_s.arg(x).arg(y);
    return seen.topLeft() + QPoint(seen.width() * x / 100, seen.height() * y / 100);
}

// --- looking around
// ------------------------------------------------------------------------------------------------------

void Monkey::settle()
{
    // A nested loop may have been started by the very call that waitForIdle() would wait for.
    if (m_isAnswering)
        return;
    const auto deliverEvents = [this] {
        if (!m_staysBusy && !millrace::test::waitForIdle()) {
            m_staysBusy = true; // The monkey has started a long job, which is allowed.
            qWarning("From step %d on, this walk cannot be repeated", m_steps);
        }
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    };
    deliverEvents();
    // Offscreen there is no window manager that gives the keyboard back when a popup or dialog has
    // closed.
    if (!QGuiApplication::focusWindow() && m_window->isVisible()
        && !QApplication::activeModalWidget()) {
        m_window->activateWindow();
        deliverEvents();
    }
}

void Monkey::look()
{
    for (const QWidget *window : windows()) {
        if (qobject_cast<const QFileDialog *>(window))
            continue;
        const int screen = scaled(narrowScreen, window);
        const int needed = window->layout() ? window->minimumSizeHint().width() : 0;
        if (needed > screen) {
            find(u"Needs %1 of a screen of %2 px: %3"_s.arg(needed).arg(screen).arg(
                wideParts(window, screen / 5).join(u", "_s)));
        }
        // A torn-off page keeps the size it had, also where it had that at a larger scale.
        if (window->objectName() != QLatin1String("pageWindow")
            && window->width() > std::max(windowSize.width(), screen))
            find(u"Wider than a screen of %1 px: %2"_s.arg(screen).arg(describe(window)));
        if (m_steps % 5 == 0)
            lookForNames(window);
    }
}

void Monkey::lookForNames(const QWidget *window)
{
    for (QWidget *widget : window->findChildren<QWidget *>()) {
        if (!widget->isVisible() || !isInteractive(widget) || widget->focusPolicy() == Qt::NoFocus
            || isPartOfQt(widget))
            continue;
        QAccessibleInterface *face = QAccessible::queryAccessibleInterface(widget);
        if (!face || face->text(QAccessible::Name).isEmpty())
            find(u"No accessible name: %1"_s.arg(describe(widget)));
    }
}

void Monkey::leave()
{
    for (QWidget *modal = QApplication::activeModalWidget(); modal;
         modal = QApplication::activeModalWidget())
        modal->close();
    while (QWidget *popup = QApplication::activePopupWidget())
        popup->close();
    m_window->close(); // stays, with a question, where something is unsaved
    settle();
    m_window.reset();
}

void Monkey::note(const QString &what)
{
    static const QRegularExpression uuid(u"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"_s);
    m_trail << u"%1 %2"_s.arg(m_steps).arg(QString(what).replace(uuid, u"ID"_s));
    if (m_trail.size() > trailLength)
        m_trail.removeFirst();
    if (m_log.isOpen())
        m_log.write(m_trail.constLast().toUtf8() + '\n');
}

void Monkey::find(const QString &finding)
{
    if (m_findings.contains(finding))
        return;
    m_findings << finding;
    if (m_log.isOpen())
        m_log.write("FOUND " + finding.toUtf8() + '\n');
}

} // namespace millrace::ui::test

#include "moc_monkey.cpp"
