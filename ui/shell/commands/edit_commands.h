// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAction>
#include <QPointer>
#include <QWidget>

class QKeyEvent;
class QMenu;

namespace millrace::ui {

class PageArea;

/// Registers Cut, Copy, Paste, Find and the commands of scripts, for the Edit menu and the locator.
///
/// Each widget handles the keys of these commands in its own way. So the commands have no shortcuts
/// themselves, and do what their key would do where the focus is. UI thread only.
class EditCommands : public QObject
{
    Q_OBJECT

public:
    /// `pages` takes ownership.
    explicit EditCommands(PageArea *pages);

    /// Returns the shortcut of any command, or else the key that one of these stands for.
    static QKeySequence shownKey(const QAction *action);
    /// Makes `menu` show those keys.
    static void showKeysIn(QMenu *menu);
    /// Runs the command for a key that the focused widget has ignored. Returns whether there is
    /// one.
    bool takeKey(const QKeyEvent &event);

private:
    /// What a command acts on.
    enum class Subject { Selection, EditableSelection, Search, Script };

    void add(const QString &id, const QString &text, const QString &key, Subject subject,
             const QString &description);
    /// Returns what the command would do now, or nothing if it does not apply.
    std::function<void()> effectOf(const QKeySequence &key, Subject subject);
    std::function<void()> pressing(const QKeySequence &key, QWidget *widget);
    void enable();

    PageArea *m_pages;
    QPointer<QWidget> m_focused; ///< Stays while a menu or the locator has the focus.
    std::vector<std::pair<QAction *, Subject>> m_commands;
    bool m_isPressing = false;
};

} // namespace millrace::ui
