// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSlider>

#include <vector>

namespace millrace::ui {

/// A slider with a few stops at given positions, so that they line up with table columns. Values,
/// keys and accessibility are those of QSlider. No operation fails. UI thread only.
class StopSlider : public QSlider
{
    Q_OBJECT

public:
    StopSlider(int stops, QWidget *parent = nullptr);

    /// Sets the x coordinates of the stops. Pass one per stop, in ascending order.
    void setStopPositions(const std::vector<int> &x);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;

private:
    int nearestStop(int x) const;

    std::vector<int> m_positions;
};

} // namespace millrace::ui
