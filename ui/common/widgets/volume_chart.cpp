// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/volume_chart.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/text.h"

#include <QDateTime>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

namespace millrace::ui {

namespace {

QString intervalTime(Timestamp time)
{
    return QDateTime::fromMSecsSinceEpoch(time).toString(
        time % 60'000 == 0 ? u"yyyy-MM-dd HH:mm"_s : u"yyyy-MM-dd HH:mm:ss"_s);
}

// Returns a round number that is at least `value`, and whose half is a whole number.
qint64 roundAxisTop(qint64 value)
{
    for (qint64 power = 1;; power *= 10) {
        for (const qint64 factor : {2, 4, 6, 8, 10}) {
            if (factor * power >= value)
                return factor * power;
        }
    }
}

} // namespace

void paintVolumeBars(QPainter *painter, const QRectF &plot,
                     const std::vector<VolumeInterval> &volume, qint64 peak, const Tokens &tokens)
{
    const auto tinted = [&tokens](Token token, float alpha) {
        QColor color = tokens[token];
        color.setAlphaF(alpha);
        return color;
    };

    // The color for text is too dark to be told from red, or from the line of the backlog.
    const QColor amber = tokens.kind() == Tokens::Kind::Light ? tokens[Token::Warning].lighter(175)
                                                              : tinted(Token::Warning, 0.6f);
    const double step = plot.width() / double(volume.size());
    const double width = std::clamp(std::floor(step * 0.8), 1.0, 48.0);
    for (size_t bar = 0; bar < volume.size(); ++bar) {
        const VolumeInterval &interval = volume[bar];
        const double left = std::round(plot.left() + step * double(bar) + (step - width) / 2);
        const auto fill = [&](qint64 count, double leastHeight, const QColor &color) {
            const double height = std::max(std::round(plot.height() * double(std::min(count, peak))
                                                      / double(std::max(1LL, peak))),
                                           leastHeight);
            painter->fillRect(QRectF(left, plot.bottom() - height, width, height), color);
        };
        if (interval.waiting > 0)
            fill(interval.messages, 3, amber);
        else if (interval.messages > 0)
            fill(interval.messages, 2, tinted(Token::Accent, 0.5f));
        // A single error among thousands of messages must remain visible.
        if (interval.errors > 0)
            fill(interval.errors, 4, tokens[Token::Error]);
        if (interval.hasOutage) {
            painter->fillRect(QRectF(plot.left() + step * double(bar), plot.bottom() + 1, step, 2),
                              tokens[Token::Error]);
        }
        if (interval.deployments > 0) {
            painter->fillRect(
                QRectF(std::floor(left + width / 2), plot.top() - 2, 1, plot.height() + 2),
                tokens[Token::Text]);
        }
    }
}

VolumeInterval totalVolume(const std::vector<VolumeInterval> &volume, size_t first, size_t last)
{
    VolumeInterval total;
    for (size_t bar = first; bar <= last && bar < volume.size(); ++bar) {
        total.start = volume[first].start;
        total.end = volume[bar].end;
        total.add(volume[bar]);
    }
    return total;
}

QString volumeText(const VolumeInterval &interval)
{
    QStringList parts{
        VolumeChart::tr("%1 to %2").arg(intervalTime(interval.start), intervalTime(interval.end)),
        VolumeChart::tr("Messages: %1").arg(grouped(interval.messages))};
    if (interval.errors > 0)
        parts << VolumeChart::tr("With errors: %1").arg(grouped(interval.errors));
    if (interval.waiting > 0)
        parts << VolumeChart::tr("Largest backlog: %1").arg(grouped(interval.waiting));
    if (interval.hasOutage)
        parts << VolumeChart::tr("Outage");
    if (interval.deployments > 0)
        parts << VolumeChart::tr("Deployments: %1").arg(grouped(interval.deployments));
    return parts.join(u" · "_s);
}

VolumeChart::VolumeChart(QWidget *parent) : QWidget(parent)
{
    setObjectName(u"volumeChart"_s);
    setAccessibleName(tr("Messages and errors over time"));
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void VolumeChart::setVolume(std::vector<VolumeInterval> volume)
{
    const bool isSameTime = std::ranges::equal(volume, m_volume, {}, &VolumeInterval::start,
                                               &VolumeInterval::start);
    m_volume = std::move(volume);
    qint64 peak = 0;
    for (const VolumeInterval &interval : m_volume)
        peak = std::max(peak, interval.messages);
    m_top = roundAxisTop(peak);
    const qint64 waiting = totalVolume(m_volume).waiting;
    m_waitingTop = waiting > 0 ? roundAxisTop(waiting) : 0;
    m_isDragging = m_isDragging && isSameTime;
    select(isSameTime ? m_anchor : -1, isSameTime ? m_current : -1);
}

QSize VolumeChart::sizeHint() const
{
    return {scaled(400, this), scaled(130, this)};
}

// The caption is above the bars, the times are below, and the numbers are at the sides.
QRectF VolumeChart::plot() const
{
    const int line = fontMetrics().height();
    const auto side = [this](qint64 number) {
        return fontMetrics().horizontalAdvance(grouped(number)) + scaled(16, this);
    };
    return QRectF(rect()).adjusted(side(m_top), line + scaled(14, this), -side(m_waitingTop),
                                   -line - scaled(8, this));
}

QRectF VolumeChart::slotOf(int bar) const
{
    const QRectF all = plot();
    const double width = all.width() / double(m_volume.size());
    return {all.left() + bar * width, all.top(), width, all.height()};
}

int VolumeChart::barAt(const QPointF &position) const
{
    if (m_volume.empty() || plot().width() <= 0)
        return -1;
    return std::clamp(int((position.x() - plot().left()) / slotOf(0).width()), 0,
                      int(m_volume.size()) - 1);
}

VolumeInterval VolumeChart::selection() const
{
    return m_current < 0 ? totalVolume(m_volume)
                         : totalVolume(m_volume, size_t(std::min(m_anchor, m_current)),
                                       size_t(std::max(m_anchor, m_current)));
}

QString VolumeChart::caption() const
{
    return m_volume.empty() ? QString() : volumeText(selection());
}

void VolumeChart::paintAxes(QPainter *painter, const Tokens &tokens) const
{
    const QRectF area = plot();
    const double gap = scaled(6, this);
    const double line = fontMetrics().height();
    for (int half = 0; half <= 2; ++half) {
        const double y = std::round(area.bottom() - area.height() * half / 2);
        painter->fillRect(QRectF(area.left(), y, area.width(), 1), tokens[Token::Line]);
        painter->setPen(tokens[Token::Text2]);
        painter->drawText(QRectF(0, y - line / 2, area.left() - gap, line), Qt::AlignRight,
                          grouped(m_top * half / 2));
        painter->setPen(tokens[Token::Warning]);
        if (m_waitingTop > 0) {
            painter->drawText(QRectF(area.right() + gap, y - line / 2, width(), line),
                              Qt::AlignLeft, grouped(m_waitingTop * half / 2));
        }
    }

    // Labels the bars that begin at multiples of the shortest round time that leaves room.
    const qint64 barSeconds = (m_volume.back().end - m_volume.front().start) / 1000
        / std::ssize(m_volume);
    const double labelWidth = fontMetrics().horizontalAdvance(u"00:00:00"_s) + 4 * gap;
    const double leastSeconds = double(barSeconds) * std::max(1.0, labelWidth / slotOf(0).width());
    constexpr qint64 hour = 3600;
    qint64 every = 24 * hour;
    for (const qint64 shorter :
         {12 * hour, 6 * hour, 3 * hour, hour, hour / 2, hour / 4, 300LL, 60LL, 30LL, 10LL, 1LL}) {
        if (double(shorter) >= leastSeconds)
            every = shorter;
    }

    painter->setPen(tokens[Token::Text2]);
    double free = 0;
    for (int bar = 0; bar < std::ssize(m_volume); ++bar) {
        const QDateTime time = QDateTime::fromMSecsSinceEpoch(m_volume[size_t(bar)].start);
        const qint64 second = time.time().msecsSinceStartOfDay() / 1000;
        const double x = std::round(slotOf(bar).left());
        const bool isDate = second == 0 || barSeconds > 12 * hour;
        if ((!isDate && second % every != 0) || x < free)
            continue;
        const QString label = isDate ? QLocale().toString(time.date(), u"d MMM"_s)
                                     : time.toString(every < 60 ? u"HH:mm:ss"_s : u"HH:mm"_s);
        painter->fillRect(QRectF(x, area.bottom(), 1, gap), tokens[Token::Control]);
        if (x + gap + fontMetrics().horizontalAdvance(label) < width())
            painter->drawText(
                QPointF(x + gap / 2, area.bottom() + gap / 2 + fontMetrics().ascent()), label);
        free = x + fontMetrics().horizontalAdvance(label) + 2 * gap;
    }
}

void VolumeChart::paintBacklog(QPainter *painter, const Tokens &tokens) const
{
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(tokens[Token::Warning], 2));
    QPolygonF line;
    for (int bar = 0; bar <= std::ssize(m_volume); ++bar) {
        const qint64 waiting = bar < std::ssize(m_volume) ? m_volume[size_t(bar)].waiting : 0;
        if (waiting == 0) {
            painter->drawPolyline(std::exchange(line, {}));
            continue;
        }
        const QRectF slot = slotOf(bar);
        const double y = slot.bottom() - slot.height() * double(waiting) / double(m_waitingTop);
        line << QPointF(slot.left(), y) << QPointF(slot.right(), y);
    }
}

void VolumeChart::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[Token::Base]);
    if (m_volume.empty() || plot().width() <= 0)
        return;
    if (m_current >= 0)
        painter.fillRect(slotOf(m_anchor).united(slotOf(m_current)), tokens[Token::QuietSelection]);
    paintAxes(&painter, tokens);
    paintVolumeBars(&painter, plot(), m_volume, m_top, tokens);
    painter.setPen(tokens[m_current < 0 ? Token::Text2 : Token::Text]);
    const QRect text = rect().adjusted(scaled(10, this), scaled(4, this), -scaled(10, this), 0);
    painter.drawText(text, Qt::AlignLeft | Qt::AlignTop,
                     fontMetrics().elidedText(caption(), Qt::ElideRight, text.width()));
    paintBacklog(&painter, tokens);
}

void VolumeChart::select(int anchor, int current)
{
    m_anchor = anchor;
    m_current = current;
    setCursor(current < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
    setAccessibleDescription(caption());
    update();
}

void VolumeChart::mousePressEvent(QMouseEvent *event)
{
    const int bar = barAt(event->position());
    m_isDragging = event->button() == Qt::LeftButton && bar >= 0;
    select(bar, bar);
}

void VolumeChart::mouseMoveEvent(QMouseEvent *event)
{
    const int bar = barAt(event->position());
    select(m_isDragging ? m_anchor : bar, bar);
}

void VolumeChart::mouseReleaseEvent(QMouseEvent *event)
{
    if (!std::exchange(m_isDragging, false))
        return;
    select(m_anchor, barAt(event->position()));
    Q_EMIT activated(selection().start, selection().end);
}

void VolumeChart::leaveEvent(QEvent *)
{
    if (!m_isDragging)
        select(-1, -1);
}

void VolumeChart::keyPressEvent(QKeyEvent *event)
{
    const int last = int(m_volume.size()) - 1;
    const auto moveTo = [&](int bar) {
        const bool extends = event->modifiers().testFlag(Qt::ShiftModifier) && m_anchor >= 0;
        select(extends ? m_anchor : bar, bar);
    };
    switch (event->key()) {
    case Qt::Key_Left: moveTo(m_current < 0 ? last : std::max(0, m_current - 1)); break;
    case Qt::Key_Right: moveTo(std::min(m_current + 1, last)); break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_current >= 0)
            Q_EMIT activated(selection().start, selection().end);
        break;
    default: QWidget::keyPressEvent(event);
    }
}

} // namespace millrace::ui

#include "moc_volume_chart.cpp"
