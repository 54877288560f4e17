// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

#include <chrono>
#include <functional>
#include <vector>

class QHBoxLayout;
class QLabel;
class QToolButton;

namespace millrace::ui {

/// An inline, nonmodal replacement for a message box, with actions as links. It shows one message
/// at a time and is hidden when it has none.
///
/// A window shows one banner at most. The bar that appeared last covers the others, which return
/// when it goes, and it has a button that leads to them. No operation can fail. UI thread only.
class MessageBar : public QFrame
{
    Q_OBJECT

public:
    /// Determines the color and icon.
    enum class Kind { Info, Good, Warning, Error };
    /// How a bar competes with the others of its window.
    enum class Role {
        Banner,
        /// Is covered only by a later warning or error that has a close button. A bar without
        /// one describes a state, and so appears unasked.
        Urgent,
        /// Is part of a pane's content. It neither covers other bars nor is covered.
        Content,
    };
    /// A link and the function that it calls when clicked.
    struct Link
    {
        QString text;
        std::function<void()> action;
    };

    explicit MessageBar(QWidget *parent = nullptr);

    /// Shows a message, replacing the previous one. `lead` is a bold headline before `text`. Both
    /// are plain text, and `text` may have several lines.
    void show(Kind kind, const QString &lead, const QString &text = {},
              std::vector<Link> links = {});
    /// Updates only the headline, as for progress, without notifying screen readers.
    void setLead(const QString &lead);
    /// Hides the bar without emitting dismissed().
    void dismiss();
    /// Acts like the close button. Returns false and does nothing if the bar has none.
    bool cancel();
    /// Returns the headline and the text together.
    QString text() const;
    Kind kind() const { return m_kind; }
    /// Returns whether there is a message, even if another bar covers it.
    bool hasMessage() const { return m_hasMessage; }
    void setRole(Role role) { m_role = role; }
    /// Returns whether the bar shows a question, that is, a warning with links.
    bool asks() const { return isVisible() && m_hasLinks && m_kind == Kind::Warning; }
    /// Sets whether the bar has a close button. It has one by default.
    void setDismissable(bool dismissable);

Q_SIGNALS:
    /// Emitted when the user clicks the close button.
    void dismissed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    static void showOneBanner(const QWidget *window);
    void restyle();

    Kind m_kind = Kind::Info;
    Role m_role = Role::Banner;
    bool m_hasMessage = false;
    bool m_isPostponed = false; ///< The user has gone on to the next bar.
    std::chrono::steady_clock::time_point m_appeared;
    bool m_hasLinks = false;
    QString m_lead;
    QString m_rest;
    QLabel *m_text;
    QHBoxLayout *m_links;
    QToolButton *m_close;
    QToolButton *m_more;
};

} // namespace millrace::ui
