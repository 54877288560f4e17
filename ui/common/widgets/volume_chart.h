// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/volume.h"

#include <QWidget>

namespace millrace::ui {

class Tokens;

/// Paints a bar for each interval, whose full height stands for `peak` messages. Errors are red,
/// bars with a backlog amber, an outage is a red base, and a deployment is a vertical line.
void paintVolumeBars(QPainter *painter, const QRectF &plot,
                     const std::vector<VolumeInterval> &volume, qint64 peak, const Tokens &tokens);
/// Returns the sum of consecutive intervals.
VolumeInterval totalVolume(const std::vector<VolumeInterval> &volume, size_t first = 0,
                           size_t last = SIZE_MAX);
/// Describes the figures of an interval in one line.
QString volumeText(const VolumeInterval &interval);

/// A bar chart of messages over time, with axes and a line for the backlog. A click or Enter
/// activates a bar, and dragging or Shift with the arrow keys selects several. UI thread only.
class VolumeChart : public QWidget
{
    Q_OBJECT

public:
    explicit VolumeChart(QWidget *parent = nullptr);

    /// Keeps the selection if the intervals cover the same time as before.
    void setVolume(std::vector<VolumeInterval> volume);
    const std::vector<VolumeInterval> &volume() const { return m_volume; }
    /// Returns the area of a bar, which must exist.
    QRectF slotOf(int bar) const;
    QSize sizeHint() const override;

Q_SIGNALS:
    void activated(millrace::Timestamp start, millrace::Timestamp end);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QRectF plot() const;
    int barAt(const QPointF &position) const; ///< Returns the nearest, or -1 if there are none.
    VolumeInterval selection() const;
    QString caption() const;
    void paintAxes(QPainter *painter, const Tokens &tokens) const;
    void paintBacklog(QPainter *painter, const Tokens &tokens) const;
    void select(int anchor, int current);

    std::vector<VolumeInterval> m_volume;
    qint64 m_top = 0; ///< The number at the top of the axis of messages.
    qint64 m_waitingTop = 0; ///< Likewise for the backlog. Zero if there was none.
    int m_anchor = -1; ///< The bars from this one to m_current are selected.
    int m_current = -1;
    bool m_isDragging = false;
};

} // namespace millrace::ui
