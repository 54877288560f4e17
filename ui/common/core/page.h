// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"

#include <QJsonObject>
#include <QWidget>

class QUndoStack;

namespace millrace::ui {

/// The base class of everything shown in a tab, such as the dashboard or a channel editor. Pages
/// are created through pageTypes().
///
/// A page's commands are its QWidget::actions(), each with an ID as its objectName. Menus and the
/// Ctrl+K search list them while the page is current. Each page displays its own errors. UI thread
/// only.
class Page : public QWidget
{
    Q_OBJECT

public:
    using QWidget::QWidget;

    /// Returns the current position, for the navigation history and the saved session.
    virtual NavigationTarget location() const = 0;
    /// Navigates within the page. If the place no longer exists, goes to the nearest match.
    virtual void goTo(const NavigationTarget &location) = 0;
    /// Returns the tab's title.
    virtual QString title() const = 0;
    /// Returns the name of the tab's icon; see icon().
    virtual QString iconName() const = 0;
    /// Returns the text for the status bar while the page is current.
    virtual QString statusText() const { return {}; }
    /// Returns what the outline shows beside a part of this page, such as a count. Its changes are
    /// announced by statusTextChanged().
    virtual QString outlineDetail(const NavigationTarget &) const { return {}; }
    /// Returns the term that F1 looks up in the documentation's headings, such as a connector type.
    virtual QString helpKeyword() const { return {}; }

    /// Returns whether there are unsaved edits.
    virtual bool isModified() const { return false; }
    /// Returns whether the page has unsaved edits to an item, such as a code template, that the
    /// given channel uses.
    virtual bool hasEditsUsedBy(const QString &) const { return false; }
    /// Starts saving. If that fails, the page shows the error and stays modified. It never
    /// overwrites someone else's change; see saveRefused().
    virtual void save() {}
    /// Drops the unsaved edits. PageArea discards ChannelDocument edits itself.
    virtual void discard() {}
    /// Returns the edited content, and the version that it is based on, for crash recovery. Empty
    /// if the page has none of its own; ChannelDocuments takes care of channels.
    virtual QJsonObject recoveryState() const { return {}; }
    /// Applies the result of recoveryState() as an unsaved edit.
    virtual void recover(const QJsonObject &) {}
    /// Returns the stack for Undo and Redo, or null if there is none.
    virtual QUndoStack *undoStack() const { return nullptr; }

Q_SIGNALS:
    /// Emitted when title(), iconName() or isModified() changes.
    void titleChanged();
    void statusTextChanged();
    /// Emitted when a background activity of the page starts or ends. `text` describes it, and is
    /// empty at the end.
    void ongoingChanged(const QString &text);
    /// Emitted when the position changes. Adds an entry to the navigation history.
    void moved();
    /// Asks the main window to navigate to a target on any page.
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    /// Emitted if a save has failed because the edits conflict with someone else's change. The page
    /// then shows a ConflictNotice.
    void saveRefused();
    /// Asks the main window to discard unsaved edits, after a question. It picks those of the
    /// page, or of the page's channel.
    void discardRequested();
    /// Emitted when the page's subject has been deleted. The page is then closed.
    void subjectRemoved();
};

} // namespace millrace::ui
