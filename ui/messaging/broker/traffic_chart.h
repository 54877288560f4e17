// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/tokens.h"
#include "ui/messaging/broker/broker_feed.h"

#include <QWidget>

namespace millrace::ui {

/// Plots the depth or the rates of a TrafficHistory. Its accessible description has the latest
/// values. No operation can fail. UI thread only.
class TrafficChart : public QWidget
{
    Q_OBJECT

public:
    enum class Kind { Depth, InAndOut, Out };

    TrafficChart(Kind kind, QWidget *parent);

    void setHistory(const TrafficHistory &history);
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct Line
    {
        QString legend;
        Token ink;
        Qt::PenStyle style;
        /// X is the time before the last sample, in milliseconds. The time during which the page
        /// was hidden separates runs.
        QList<QPolygonF> runs;
    };

    void addLine(const TrafficHistory &history, qint64 TrafficSample::*counter, Line line);
    void paintLegend(QPainter &painter, QRect area) const;

    const Kind m_kind;
    std::vector<Line> m_lines;
    double m_peak = 0;
};

} // namespace millrace::ui
