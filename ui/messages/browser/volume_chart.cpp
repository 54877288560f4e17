// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/volume_chart.h"

#include "engine/base/literals.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/text.h"

#include <QDateTime>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

namespace millrace::ui {

namespace {

QString intervalTime(Timestamp time)
{
    return QDateTime::fromMSecsSinceEpoch(time).toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

} // namespace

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
    m_volume = std::move(volume);
    m_peak = m_volume.empty() ? 0
                              : std::ranges::max(m_volume, {}, &VolumeInterval::messages).messages;
    setCurrent(-1);
}

QSize VolumeChart::sizeHint() const
{
    return {scaled(400, this), scaled(120, this)};
}

// The caption is above the bars, and the times are below them.
QRectF VolumeChart::slotOf(int bar) const
{
    const int margin = scaled(8, this);
    const int line = fontMetrics().height() + scaled(4, this);
    const QRectF plot = rect().adjusted(margin, line, -margin, -line);
    const double width = plot.width() / double(m_volume.size());
    return {plot.left() + bar * width, plot.top(), width, plot.height()};
}

int VolumeChart::barAt(const QPointF &position) const
{
    for (int bar = 0; bar < std::ssize(m_volume); ++bar) {
        if (slotOf(bar).contains(position))
            return bar;
    }
    return -1;
}

QString VolumeChart::caption() const
{
    if (m_current < 0)
        return tr("Messages over time, with errors in red. Highest bar: %1").arg(grouped(m_peak));
    const VolumeInterval &interval = m_volume[size_t(m_current)];
    return tr("%1 to %2 · Messages: %3 · With errors: %4")
        .arg(intervalTime(interval.start), intervalTime(interval.end), grouped(interval.messages),
             grouped(interval.errors));
}

void VolumeChart::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[Token::Base]);
    if (m_peak == 0)
        return;
    for (int bar = 0; bar < std::ssize(m_volume); ++bar) {
        const QRectF slot = slotOf(bar);
        if (bar == m_current)
            painter.fillRect(slot, tokens[Token::QuietSelection]);
        const double width = std::min<double>(slot.width() * 0.8, scaled(48, this));
        const auto fill = [&](qint64 count, Token token) {
            // A single error among thousands of messages must remain visible.
            const double height = std::max(slot.height() * double(count) / double(m_peak), 2.0);
            if (count > 0)
                painter.fillRect(
                    QRectF(slot.center().x() - width / 2, slot.bottom() - height, width, height),
                    tokens[token]);
        };
        fill(m_volume[size_t(bar)].messages, Token::Accent);
        fill(m_volume[size_t(bar)].errors, Token::Error);
    }
    const QRectF plot = slotOf(0).united(slotOf(int(m_volume.size()) - 1));
    painter.fillRect(QRectF(plot.left(), plot.bottom(), plot.width(), 1), tokens[Token::Line]);
    painter.setPen(tokens[Token::Text2]);
    const QRectF text(plot.left(), scaled(2, this), plot.width(), height() - scaled(4, this));
    painter.drawText(text, Qt::AlignLeft | Qt::AlignTop, caption());
    painter.drawText(text, Qt::AlignLeft | Qt::AlignBottom, intervalTime(m_volume.front().start));
    painter.drawText(text, Qt::AlignRight | Qt::AlignBottom, intervalTime(m_volume.back().end));
}

void VolumeChart::setCurrent(int bar)
{
    m_current = bar;
    setCursor(bar < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
    setAccessibleDescription(caption());
    update();
}

void VolumeChart::activateCurrent()
{
    if (m_current >= 0)
        Q_EMIT activated(m_volume[size_t(m_current)].start, m_volume[size_t(m_current)].end);
}

void VolumeChart::mouseMoveEvent(QMouseEvent *event)
{
    setCurrent(barAt(event->position()));
}

void VolumeChart::mouseReleaseEvent(QMouseEvent *event)
{
    setCurrent(barAt(event->position()));
    if (event->button() == Qt::LeftButton)
        activateCurrent();
}

void VolumeChart::leaveEvent(QEvent *)
{
    setCurrent(-1);
}

void VolumeChart::keyPressEvent(QKeyEvent *event)
{
    const int last = int(m_volume.size()) - 1;
    switch (event->key()) {
    case Qt::Key_Left: setCurrent(m_current > 0 ? m_current - 1 : last); break;
    case Qt::Key_Right: setCurrent(m_current < last ? m_current + 1 : std::min(0, last)); break;
    case Qt::Key_Return:
    case Qt::Key_Enter: activateCurrent(); break;
    default: QWidget::keyPressEvent(event);
    }
}

} // namespace millrace::ui

#include "moc_volume_chart.cpp"
