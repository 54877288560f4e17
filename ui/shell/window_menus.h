// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

class QMainWindow;
class QMenu;
class QToolBar;

namespace millrace::ui {

class CommandRegistry;

/// Builds the main window's menu bar and toolbar, and keeps the Page menu in step with the current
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

    /// Appends `widget` to the toolbar, which takes ownership.
    void addToToolBar(QWidget *widget);

private:
    /// The ID "-" adds a separator.
    QMenu *addMenu(const QString &title, std::initializer_list<const char *> ids);
    void addAll(QMenu *menu, const QString &prefix) const;
    void makeToolBar();
    void addToToolBar(std::initializer_list<const char *> ids);
    void fillPageMenu();

    QMainWindow *m_window;
    const CommandRegistry &m_registry;
    QMenu *m_newChannelMenu;
    QMenu *m_pageMenu = nullptr;
    QToolBar *m_bar = nullptr;
};

} // namespace millrace::ui
