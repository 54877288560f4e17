// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAction>
#include <QHash>
#include <QKeySequence>
#include <QList>
#include <QObject>
#include <QPointer>

#include <functional>

class QWidget;

namespace millrace::ui {

/// The text, icon, default shortcut and tooltip of a command. The registry appends the shortcut to
/// the tooltip.
struct CommandAppearance
{
    QString text; ///< Includes the mnemonic, as in "&Import".
    QString iconName = {};
    QString keys = {};
    QString toolTip = {};
};

/// Holds all commands of a window for the menus, toolbar and locator. A command is a QAction whose
/// objectName is its ID, such as "file.import". Custom shortcuts persist in QSettings.
///
/// Adding an empty or duplicate ID is a programming error and asserts. UI thread only.
class CommandRegistry : public QObject
{
    Q_OBJECT

public:
    /// `window` owns the registry and receives the shortcuts.
    explicit CommandRegistry(QWidget *window);

    /// Creates a command, owned by the registry, that calls `run`.
    QAction *add(const QString &id, const CommandAppearance &face, std::function<void()> run);
    /// Registers an existing action without taking ownership.
    void add(QAction *action);
    /// Replaces the commands of the current page. Their shortcuts are window-wide only while the
    /// page is current, so two pages side by side may use the same ones.
    ///
    /// A command that edits the selection of a list, such as Delete, must have the context
    /// Qt::WidgetShortcut and be added to that list. Its key then works only while the list has the
    /// focus.
    void setPageCommands(const QList<QAction *> &actions);
    QList<QAction *> pageCommands() const;
    /// Makes the shortcuts work in another window as well.
    void attachTo(QWidget *window) const;

    /// Returns the command, or null if the ID is unknown.
    QAction *find(const QString &id) const;
    /// Returns the window's commands in the order added, followed by the page's.
    QList<QAction *> all() const;
    /// Triggers the command. Does nothing if it is unknown or disabled.
    void run(const QString &id) const;
    /// Returns the command's tooltip without the shortcut.
    QString descriptionOf(const QAction *action) const;

    QKeySequence defaultKey(const QAction *action) const;
    /// Sets and stores the shortcut without checking for conflicts. An empty `key` removes the
    /// shortcut, and the default key removes the customization.
    void setKey(QAction *action, const QKeySequence &key);
    /// Returns a command other than `except` whose shortcut equals or starts with `key`, or null.
    QAction *commandWith(const QKeySequence &key, const QAction *except) const;

Q_SIGNALS:
    void pageCommandsChanged();

private:
    struct Known
    {
        QString what;
        QKeySequence key; ///< The default shortcut.
    };
    void learn(QAction *action);
    void showKey(QAction *action) const;

    QWidget *m_window;
    QList<QAction *> m_actions;
    QList<QPointer<QAction>> m_pageActions;
    QHash<QString, Known> m_known; ///< By command ID.
};

} // namespace millrace::ui
