// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/core/activity.h"

#include <QWidget>

namespace millrace::ui {

/// The toolbar indicator that shows how many channels are started and the message rate. It updates
/// itself from the constructor's arguments, which must outlive it. No operation can fail. UI thread
/// only.
class EngineStatus : public QWidget
{
    Q_OBJECT

public:
    EngineStatus(const ChannelList &channels, const Activity &activity, QWidget *parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    /// Returns the summary, such as "2 of 3 channels started · 14 msg/s".
    QString text() const { return m_text; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void refresh();

    const ChannelList &m_channels;
    const Activity &m_activity;
    QString m_text;
};

} // namespace millrace::ui
