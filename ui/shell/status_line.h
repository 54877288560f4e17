// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/channel_list.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/theme/theme.h"

#include <map>

class QLabel;
class QMenu;
class QStatusBar;
class QToolButton;

namespace millrace::ui {

class Activity;
class MessageBar;
class UndeliveredFeed;
struct DeployedEffect;

/// Keeps the status bar up to date. The left side shows the current page's status text, or a
/// notice; the right side shows workspace totals. No operation can fail. UI thread
/// only.
class StatusLine : public QObject
{
    Q_OBJECT

public:
    /// Adds its widgets to `bar`, which takes ownership of this object. The other arguments
    /// must outlive this object.
    StatusLine(QStatusBar *bar, const ChannelList &channels, const UndeliveredFeed &undelivered,
               const Activity &activity, const Theme &theme);

    /// Sets the current page's status text.
    void setPageText(const QString &text);
    /// Shows a notice that a command has succeeded.
    void showSuccess(const QString &text);
    /// Shows the notice of a deployment, with links to Review and Reprocess where they apply.
    void showDeployment(const QString &lead, const DeployedEffect &effect);
    /// Shows what `owner` is doing, whichever page is current, until `text` is empty or `owner` is
    /// destroyed.
    void setOngoing(const QObject *owner, const QString &text);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &target);

private:
    void refresh();
    void endOngoing(QObject *owner) { setOngoing(owner, {}); }
    void openFailures();
    QString startedText() const;

    QStatusBar *m_bar;
    const ChannelList &m_channels;
    const UndeliveredFeed &m_undelivered;
    const Activity &m_activity;
    const Theme &m_theme;
    QString m_pageText;
    QLabel *m_text;
    MessageBar *m_success;
    QLabel *m_count;
    QToolButton *m_queued;
    QToolButton *m_warned;
    QToolButton *m_failed;
    QMenu *m_failurePlaces;
    QLabel *m_ongoing;
    std::map<const QObject *, QString> m_ongoingTexts;
};

} // namespace millrace::ui
