// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QPushButton;
class QTreeWidget;

namespace millrace::ui {

class ChannelList;

/// Lists the entries of the setting warningLevels, and lets the user remove them. It saves nothing
/// itself. UI thread only.
class WarningLevelsList : public QWidget
{
    Q_OBJECT

public:
    explicit WarningLevelsList(QWidget *parent = nullptr);

    /// Shows the names of channels instead of their IDs. `channels` must outlive this.
    void setChannels(const ChannelList &channels);
    /// Shows a value of the setting, without emitting edited().
    void setLevels(const QString &setting);
    const QString &levels() const { return m_levels; }

Q_SIGNALS:
    /// The user has changed levels().
    void edited();

private:
    void fill();
    void resetCurrent();

    const ChannelList *m_channels = nullptr;
    QString m_levels;
    QLabel *m_caption;
    QTreeWidget *m_table;
    QPushButton *m_reset;
};

} // namespace millrace::ui
