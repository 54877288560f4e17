// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/engine.h"
#include "tests/ui/screens.h"
#include "ui/common/core/page.h"
#include "ui/shell/main_window.h"

#include <QAbstractItemView>
#include <QPointer>

#include <functional>
#include <memory>

namespace millrace::ui::test {

/// Returns `usual`, unless MILLRACE_WINDOW_WIDTH and MILLRACE_WINDOW_HEIGHT ask for screenshots of
/// another size.
inline QSize askedSize(QSize usual)
{
    const QSize asked(qEnvironmentVariableIntValue("MILLRACE_WINDOW_WIDTH"),
                      qEnvironmentVariableIntValue("MILLRACE_WINDOW_HEIGHT"));
    return asked.isEmpty() ? usual : asked;
}

/// Drives a MainWindow with the mouse and keyboard, finding visible widgets by object name or text.
/// An action that is not possible logs a warning and returns false or null, so wrap it in QVERIFY.
/// UI thread only.
class SimulatedUser
{
public:
    /// Opens a window on `engine`.
    explicit SimulatedUser(Engine &engine);
    ~SimulatedUser();

    MainWindow *window() const { return m_window.get(); }
    Page *page() const;
    /// Closes the window. Returns false if it stays open.
    bool leave();

    /// Returns the visible widget called `name`, or null.
    template<typename Widget = QWidget>
    Widget *find(const char *name) const
    {
        for (Widget *widget : m_window->findChildren<Widget *>(QLatin1String(name))) {
            if (widget->isVisible())
                return widget;
        }
        return nullptr;
    }
    /// Waits until the UI is idle, then returns the widget if it is visible and enabled.
    template<typename Widget = QWidget>
    Widget *see(const char *name) const
    {
        const bool isThere = expect(QLatin1String(name), [&] {
            const Widget *widget = find<Widget>(name);
            return widget && widget->isEnabled();
        });
        return isThere ? find<Widget>(name) : nullptr;
    }
    /// Waits until the UI is idle and returns `condition()`. Logs `what` if that is false.
    static bool expect(const QString &what, const std::function<bool()> &condition);
    /// Returns the row, at any depth, with `text` in its first column.
    static QModelIndex row(const QAbstractItemView *view, const QString &text,
                           Qt::MatchFlag match = Qt::MatchExactly);
    QString cell(const char *view, const QString &row, const QString &heading) const;

    bool click(QWidget *widget);
    bool click(const char *name) { return click(see(name)); }
    bool clickItem(QAbstractItemView *view, const QModelIndex &index);
    bool clickTab(const char *tabBar, const QString &text);
    /// Clicks a section of the channel's outline. `path` leads to it, as in {"Source", "Filter"}.
    bool openSection(const QStringList &path);
    bool clickLink(const QString &text);
    bool closeNotice();
    /// Clicks a segment of a SegmentedSwitch, ignoring any count after its text.
    bool clickSegment(const char *segments, const QString &text);
    bool choose(const char *comboBox, const QString &text);
    /// Opens a button's menu and clicks the entries in `path`.
    bool chooseFromMenu(const char *button, const QStringList &path);
    /// Opens the list of samples and clicks an entry of its Built-in menu.
    bool chooseBuiltInSample(const QString &text)
    {
        return click("previewSample") && chooseFromMenu("sampleBuiltIn", {text});
    }
    /// Like chooseFromMenu(), for the menu that a command opens.
    bool chooseFromCommand(const char *id, const QStringList &path);
    /// Clicks a field and replaces its text by typing.
    bool write(const char *field, const QString &text);
    /// Types into the focus widget.
    void type(const QString &text);
    void press(int key, Qt::KeyboardModifiers modifiers = {});
    /// Drags a row and drops it at a point in `onto`.
    bool drag(QAbstractItemView *from, const QModelIndex &index, QWidget *onto, const QPoint &at);

    void keepScreen(const char *name) const { test::keepScreen(*m_window, QLatin1String(name)); }

private:
    QWidget *focus() const;
    bool chooseFromPopup(const std::function<void()> &open, const QStringList &path);
    /// Reactivates the window after a popup, which the offscreen platform does not do.
    void comeBack();

    std::unique_ptr<MainWindow> m_window;
};

} // namespace millrace::ui::test
