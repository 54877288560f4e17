// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QPointer>
#include <QWidget>

class QAction;

namespace millrace::ui {

class MessageBar;

/// Decides where the MessageBars of one window appear, and when their notices end.
///
/// The notices share a line, which shows the newest. Questions and states are banners below the
/// pages. A result ends with the user's next command or page. A failure stays until it is closed,
/// or until a later action has a result. No operation can fail. UI thread only.
class NoticeArea : public QObject
{
    Q_OBJECT

public:
    /// Returns the area of the window that has `widget`, and creates it at the first call.
    static NoticeArea &of(QWidget &widget);
    /// Keeps the shortcut of `action` from ending notices, as for one that leads to them.
    static void ignoreCommand(QAction &action);

    /// Returns the place for banners. The caller puts it into the window's layout.
    QWidget *createBanners();
    /// Returns the place for the line, which shows `idleText` while there is no notice. The caller
    /// puts it into the status bar. In a window without these places, all bars are added to its
    /// layout as banners.
    QWidget *createLine(QWidget *idleText);

    /// Returns the newest question, or else the notice in the line, or else a banner. May be null.
    MessageBar *front() const;
    /// Ends the results that were there before the user's last click or key.
    void endResults();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    friend class MessageBar;

    explicit NoticeArea(QWidget &window);

    /// Takes in a new message of `bar`.
    void add(MessageBar &bar);
    void postpone(MessageBar &bar);
    void arrange();
    /// Returns `bar` to its owner, so that it can follow a page into another window.
    void release(MessageBar &bar);
    void returnFocus(const MessageBar &bar);
    /// Shows all of the text of `bar` above the line, or hides it if it is shown.
    void toggleDetails(MessageBar &bar);
    void closeDetails();

    QList<MessageBar *> bars() const;
    void place(MessageBar &bar, QWidget &parent);
    bool isPartOfNotice(const QWidget *widget) const;
    bool isCommand(QObject *receiver, const QEvent &event) const;

    QWidget &m_window;
    QPointer<QWidget> m_banners;
    QPointer<QWidget> m_line;
    QPointer<QWidget> m_idleText;
    QPointer<QWidget> m_details;
    QPointer<MessageBar> m_detailsOf;
    QPointer<QWidget> m_focusBefore;
    bool m_hasBars = false;
};

} // namespace millrace::ui
