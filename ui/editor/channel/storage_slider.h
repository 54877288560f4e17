// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSlider>

#include <vector>

namespace millrace::ui {

/// Chooses the storage mode. Its stops line up with the columns of the table below it. Values,
/// keys and accessibility are those of QSlider. No operation fails. UI thread only.
class StorageSlider : public QSlider
{
    Q_OBJECT

public:
    StorageSlider(int stops, QWidget *parent = nullptr);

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
