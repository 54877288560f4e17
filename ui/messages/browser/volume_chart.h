// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message_reports.h"

#include <QWidget>

namespace millrace::ui {

/// A bar chart of the number of messages and errors over time. The arrow keys or the mouse choose a
/// bar, and Enter or a click activates it. UI thread only.
class VolumeChart : public QWidget
{
    Q_OBJECT

public:
    explicit VolumeChart(QWidget *parent = nullptr);

    void setVolume(std::vector<VolumeInterval> volume);
    QSize sizeHint() const override;

Q_SIGNALS:
    void activated(millrace::Timestamp start, millrace::Timestamp end);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QRectF slotOf(int bar) const;
    int barAt(const QPointF &position) const; ///< Returns -1 if there is none.
    QString caption() const;
    void setCurrent(int bar);
    void activateCurrent();

    std::vector<VolumeInterval> m_volume;
    qint64 m_peak = 0;
    int m_current = -1;
};

} // namespace millrace::ui
