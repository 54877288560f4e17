// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>
#include <QPointer>

#include <chrono>
#include <functional>
#include <vector>

class QAbstractButton;
class QLabel;
class QScrollArea;
class QToolButton;

namespace millrace::ui {

class NoticeArea;

/// A nonmodal replacement for a message box, with actions as links. It shows one message at a time
/// and is hidden when it has none.
///
/// Unless its role is Content, a bar belongs in no layout. While its owner is visible, the window's
/// NoticeArea shows it in the status bar or as a banner, and is its parent meanwhile.
/// No operation can fail. UI thread only.
class MessageBar : public QFrame
{
    Q_OBJECT

public:
    /// Determines the color and icon.
    enum class Kind { Info, Good, Warning, Error };
    /// Who places the bar.
    enum class Role {
        Notice,
        /// Is in the layout of a pane or dialog, whose state it describes.
        Content,
    };
    /// A link and the function that it calls when clicked.
    struct Link
    {
        QString text;
        std::function<void()> action;
    };

    /// `owner` deletes the bar. It may be null only if the role will be Content.
    explicit MessageBar(QWidget *owner = nullptr);

    /// See NoticeArea::front().
    static MessageBar *noticeOf(QWidget &window);

    /// Shows the result of an action, replacing the previous message. `lead` is a bold headline
    /// before `text`. Both are plain text, and `text` may have several lines. An Error opens in
    /// full, and so does a Warning that does not fit into the line.
    void show(Kind kind, const QString &lead, const QString &text = {},
              std::vector<Link> links = {});
    /// Like show(), for work that goes on or for what the user has not caused. It stays until it is
    /// replaced or closed, and does not open by itself.
    void announce(Kind kind, const QString &lead, const QString &text = {},
                  std::vector<Link> links = {});
    /// Like announce(), in a banner, for a state that lasts.
    void showState(Kind kind, const QString &lead, const QString &text = {},
                   std::vector<Link> links = {});
    /// Shows a question in a banner. The close button and Escape cancel it.
    void ask(const QString &lead, const QString &text, std::vector<Link> answers);
    /// Updates only the headline, as for progress, without notifying screen readers.
    void setLead(const QString &lead);
    /// Hides the bar without emitting dismissed().
    void dismiss();
    /// Dismisses a message of show(), unless it is an Error.
    void endResult();
    /// Acts like the close button. Returns false and does nothing if the bar has none.
    bool cancel();
    /// Returns the headline and the text together.
    QString text() const;
    Kind kind() const { return m_kind; }
    /// Returns whether there is a message, even if another bar is shown instead.
    bool hasMessage() const { return m_hasMessage; }
    void setRole(Role role) { m_role = role; }
    /// Returns whether the bar shows a question.
    bool asks() const { return isVisible() && m_purpose == Purpose::Question; }
    /// Sets whether the bar has a close button. It has one by default.
    void setDismissable(bool dismissable);
    /// Focuses the close button. In contrast, setFocus() focuses the first link.
    void focusCloseButton();

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    int heightForWidth(int width) const override;

Q_SIGNALS:
    /// Emitted when the user clicks the close button.
    void dismissed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    friend class NoticeArea;
    struct Arrangement;
    enum class Purpose { Result, Announcement, State, Question };

    void setMessage(Purpose purpose, Kind kind, const QString &lead, const QString &text,
                    std::vector<Link> links);
    bool isBanner() const { return m_purpose == Purpose::State || m_purpose == Purpose::Question; }
    bool isFailure() const { return m_purpose == Purpose::Result && m_kind == Kind::Error; }
    bool endsWithCommand() const { return m_purpose == Purpose::Result && !isFailure(); }
    bool isCut() const;
    void leaveArea();
    void setLine(bool isLine);
    void setOthers(int count);
    QString html() const;

    QList<QAbstractButton *> buttons() const;
    Arrangement arrangement(int width) const;
    void placeParts();
    void placeInLine();
    void paintLine(QPainter &painter);
    void restyle();

    const QPointer<QWidget> m_owner;
    Kind m_kind = Kind::Info;
    Role m_role = Role::Notice;
    Purpose m_purpose = Purpose::Result;
    bool m_hasMessage = false;

    // For the NoticeArea.
    QPointer<NoticeArea> m_area; ///< Set while that shows the bar.
    std::chrono::steady_clock::time_point m_appeared;
    bool m_isLine = false;
    bool m_isSeen = false; ///< The user has clicked or typed since the message appeared.
    bool m_hasCommandFollowed = false;
    bool m_opensDetails = false;

    QString m_lead;
    QString m_rest;
    int m_unwrappedWidth = 0; ///< Of the text.
    QRect m_lineText; ///< The room for the text in a line.

    QLabel *m_text;
    QScrollArea *m_scroller = nullptr; ///< Created for the first text that is too long.
    QList<QAbstractButton *> m_links;
    QToolButton *m_close;
    QToolButton *m_expand;
    QToolButton *m_more;
};

} // namespace millrace::ui
