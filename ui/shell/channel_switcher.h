// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

class QAction;
class QListWidget;

namespace millrace::ui {

class ChannelList;
class FilterEdit;

/// A popup that lists all channels, to open one. Typing filters by name, group or tag. It deletes
/// itself when it closes. UI thread only.
class ChannelSwitcher : public QFrame
{
    Q_OBJECT

public:
    /// Selects the channel `current`, if there is one. Each of `commands` gets a link below the
    /// list.
    ChannelSwitcher(const ChannelList &channels, const QString &current,
                    const QList<QAction *> &commands, QWidget *parent);

    /// Shows the popup at a global position, moved onto the screen if necessary.
    void popup(const QPoint &position);

Q_SIGNALS:
    void chosen(const QString &channelId);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void applyFilter();
    void chooseCurrent();

    FilterEdit *m_filter;
    QListWidget *m_list;
};

} // namespace millrace::ui
