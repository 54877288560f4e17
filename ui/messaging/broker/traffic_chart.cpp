// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/traffic_chart.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/text.h"

#include <QPainter>

#include <cmath>

namespace millrace::ui {

namespace {

// Returns the lowest of 2, 4, 10, 20, 40 and so on that holds `peak`. Its half is whole.
qint64 axisTop(double peak)
{
    for (qint64 power = 1;; power *= 10) {
        for (const qint64 factor : {2, 4, 10}) {
            if (double(factor * power) >= peak)
                return factor * power;
        }
    }
}

} // namespace

TrafficChart::TrafficChart(Kind kind, QWidget *parent) : QWidget(parent), m_kind(kind)
{
    setAccessibleName(kind == Kind::Depth ? tr("Depth") : tr("Rate"));
    setFont(counterFont(font()));
}

QSize TrafficChart::minimumSizeHint() const
{
    return {scaled(160, this), scaled(80, this)};
}

void TrafficChart::setHistory(const TrafficHistory &history)
{
    m_lines.clear();
    m_peak = 0;
    if (m_kind == Kind::Depth)
        addLine(history, &TrafficSample::depth, {u"%1"_s, Token::Accent, Qt::SolidLine, {}});
    if (m_kind == Kind::InAndOut)
        addLine(history, &TrafficSample::in, {tr("In %1/s"), Token::Accent, Qt::SolidLine, {}});
    if (m_kind != Kind::Depth)
        addLine(history, &TrafficSample::out, {tr("Out %1/s"), Token::Good, Qt::DashLine, {}});
    QStringList legends;
    for (const Line &line : m_lines)
        legends << line.legend;
    setAccessibleDescription(legends.join(u", "_s));
    update();
}

void TrafficChart::addLine(const TrafficHistory &history, qint64 TrafficSample::*counter, Line line)
{
    constexpr qint64 longestStep = 5000;
    constexpr qint64 shortestStep = 500; // The extra read after a command would make a spike.
    const TrafficSample *previous = nullptr;
    constexpr double unknown = -1;
    double value = unknown;
    for (const TrafficSample &sample : history) {
        const qint64 step = previous ? sample.time - previous->time : longestStep + 1;
        if (step > longestStep) {
            line.runs.emplace_back();
            value = unknown;
        }
        if (m_kind == Kind::Depth)
            value = double(sample.*counter);
        else if (step < shortestStep)
            continue;
        else if (step <= longestStep)
            value = std::max(0.0,
                             double(sample.*counter - previous->*counter) * 1e3 / double(step));
        previous = &sample;
        if (value != unknown) {
            line.runs.back() << QPointF(double(sample.time - history.back().time), value);
            m_peak = std::max(m_peak, value);
        }
    }

    line.legend = line.legend.arg(value != unknown ? grouped(std::llround(value)) : u"–"_s);
    m_lines.push_back(std::move(line));
}

void TrafficChart::paintLegend(QPainter &painter, QRect area) const
{
    const Tokens &tokens = Tokens::of(palette());
    const auto write = [&](const QString &text) {
        painter.setPen(tokens[Token::Text]);
        painter.drawText(area, Qt::AlignVCenter, text);
        area.setLeft(area.left() + painter.fontMetrics().horizontalAdvance(text)
                     + scaled(12, this));
    };
    painter.setFont(semibold(font()));
    write(accessibleName());
    painter.setFont(font());
    for (const Line &line : m_lines) {
        painter.setPen(QPen(tokens[line.ink], 1.5, line.style));
        painter.drawLine(area.left(), area.center().y(), area.left() + scaled(16, this),
                         area.center().y());
        area.setLeft(area.left() + scaled(22, this));
        write(line.legend);
    }
}

void TrafficChart::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = Tokens::of(palette());
    QPainter painter(this);
    painter.fillRect(rect(), tokens[Token::Base]);
    const int margin = scaled(10, this);
    const int textHeight = fontMetrics().height();
    paintLegend(painter, {margin, margin / 2, width() - margin, textHeight});

    const qint64 top = axisTop(m_peak);
    const int labelWidth = fontMetrics().horizontalAdvance(grouped(top));
    const QRect plot = rect().adjusted(labelWidth + margin * 3 / 2, textHeight + margin * 3 / 2,
                                       -margin, -textHeight - margin / 2);
    for (int half = 0; half <= 2; ++half) {
        const int y = plot.bottom() - plot.height() * half / 2;
        painter.setPen(tokens[Token::Line]);
        painter.drawLine(plot.left(), y, plot.right(), y);
        painter.setPen(tokens[Token::Text2]);
        painter.drawText(QRect(margin, y - textHeight / 2, labelWidth, textHeight), Qt::AlignRight,
                         grouped(top * half / 2));
    }
    const QRect times(plot.left(), plot.bottom() + 2, plot.width(), textHeight);
    painter.drawText(times, Qt::AlignLeft, u'−' + durationText(BrokerFeed::historyMillis));
    painter.drawText(times, Qt::AlignRight, tr("now"));

    painter.setRenderHint(QPainter::Antialiasing);
    const QTransform toPlot(plot.width() / double(BrokerFeed::historyMillis), 0, 0,
                            -plot.height() / double(top), plot.right(), plot.bottom() + 0.5);
    for (const Line &line : m_lines) {
        painter.setPen(QPen(tokens[line.ink], 1.5, line.style));
        for (const QPolygonF &run : line.runs)
            painter.drawPolyline(toPlot.map(run));
    }
}

} // namespace millrace::ui

#include "moc_traffic_chart.cpp"
