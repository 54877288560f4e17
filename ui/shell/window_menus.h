// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

class QMainWindow;
class QMenu;

namespace millrace::ui {

class CommandRegistry;

/// Builds the main window's menu bar, and keeps the Page and Debug menus in step with the current
/// page.
///
/// All commands must be registered before construction; a missing one is a programming error. UI
/// thread only.
class WindowMenus : public QObject
{
    Q_OBJECT

public:
    /// `newChannelMenu` lists the channel templates. `registry` must outlive this object.
    WindowMenus(QMainWindow *window, const CommandRegistry &registry, QMenu *newChannelMenu);

private:
    /// The ID "-" adds a separator.
    QMenu *addMenu(const QString &title, std::initializer_list<const char *> ids);
    void addAll(QMenu *menu, const QString &prefix) const;
    /// Moves those of the commands `ids` that `menu` has to a submenu, in place of the first.
    void fold(QMenu *menu, const QString &title, std::initializer_list<const char *> ids) const;
    void fillPageMenu();

    QMainWindow *m_window;
    const CommandRegistry &m_registry;
    QMenu *m_pageMenu = nullptr;
    QMenu *m_debugMenu = nullptr;
};

} // namespace millrace::ui
