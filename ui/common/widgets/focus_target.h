// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>

class QWidget;

namespace millrace::ui {

/// Returns the widget to focus when the user enters `pane`: the one that last had the focus, or
/// else its focus proxy or first control. Returns null if there is none. UI thread only.
QWidget *focusTarget(QWidget *pane);

/// A widget that may not be able to take what the user has typed into its table. UI thread only.
class TypedInput
{
public:
    /// Commits the typed text, wherever the focus is. Returns false if the widget now shows a
    /// question about it, or why it is refused.
    virtual bool commitTyping() = 0;

protected:
    ~TypedInput() = default;
};

/// Commits the table cell that the user is editing, if any, and each visible TypedInput. A shortcut
/// does not move the focus, so a command that saves or closes must call this first. If it returns
/// false, the command must not run, as it would leave the edit out. UI thread only.
[[nodiscard]] bool commitEditedCell();

/// Returns whether a table cell in the window of `widget` has typed text that is not committed.
bool isCellBeingTyped(const QWidget *widget);

/// Tells a Save button that a table cell in its window has text that is not committed yet. UI
/// thread only.
class CellTyping : public QObject
{
public:
    /// Calls `changed` when isActive() changes. `owner` becomes the parent.
    CellTyping(QWidget *owner, std::function<void()> changed);

    bool isActive() const { return m_isActive; }

private:
    void update();

    QWidget *m_owner;
    std::function<void()> m_changed;
    bool m_isActive = false;
};

} // namespace millrace::ui
