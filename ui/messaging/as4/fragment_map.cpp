// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/fragment_map.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/text.h"
#include "ui/messaging/as4/as4_text.h"

#include <QHelpEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int mapMargin = 2; // Room for the focus frame.
constexpr QStringView fragmentSymbols = u"·□◧■■"; // In the order of FragmentState.

constexpr Token fragmentInks[] = {Token::Text2, Token::Control, Token::Accent, Token::Good,
                                  Token::Good};

void paintFragment(QPainter &painter, const QRect &cell, as4::FragmentState state,
                   const Tokens &tokens)
{
    const QColor ink = tokens[fragmentInks[int(state)]];
    const auto outline = [&] {
        painter.fillRect(cell, ink);
        painter.fillRect(cell.adjusted(1, 1, -1, -1), tokens[Token::Base]);
    };
    switch (state) {
    case as4::FragmentState::Missing: {
        const int inset = std::max(1, cell.width() * 2 / 5);
        painter.fillRect(cell.adjusted(inset, inset, -inset, -inset), ink);
        break;
    }
    case as4::FragmentState::Ready: outline(); break;
    case as4::FragmentState::InTransit:
        if (cell.width() > 4) // In a smaller cell, it would fill the other half.
            outline();
        painter.fillRect(cell.adjusted(0, 0, -cell.width() / 2, 0), ink);
        break;
    case as4::FragmentState::Sent:
    case as4::FragmentState::Received: painter.fillRect(cell, ink); break;
    }
}

} // namespace

FragmentMap::FragmentMap(QWidget *parent) : QAbstractScrollArea(parent)
{
    setAccessibleName(tr("Fragments"));
    setFrameShape(NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setBackgroundRole(QPalette::Window);
}

void FragmentMap::setFragments(const std::vector<as4::FragmentState> &fragments)
{
    if (fragments == m_fragments)
        return;
    m_fragments = fragments;
    m_current = std::min(std::max(m_current, 1), count());
    arrange();
    announce();
}

void FragmentMap::arrange()
{
    // Always leaves room for the scroll bar, so that its appearance does not move the cells.
    const int available = width() - verticalScrollBar()->sizeHint().width() - 2 * mapMargin;
    const auto heightAt = [this, available](int pitch) {
        m_pitch = pitch;
        m_columns = std::max(1, available / pitch);
        return (count() + m_columns - 1) / m_columns * pitch + 2 * mapMargin;
    };

    // Large cells may take two rows. Only small ones are worth more space.
    const int smallest = std::max(4, scaled(4, this));
    const auto limit = [this](int pitch) {
        return scaled(pitch > scaled(8, this) ? 48 : 96, this);
    };

    int pitch = scaled(20, this);
    while (pitch > smallest && heightAt(pitch) > limit(pitch))
        --pitch;
    const int needed = heightAt(pitch);
    const int shown = std::min(needed, limit(pitch));
    setFixedHeight(shown);
    verticalScrollBar()->setRange(0, needed - shown);
    verticalScrollBar()->setPageStep(shown);
    verticalScrollBar()->setSingleStep(pitch);
}

QRect FragmentMap::cellRect(int number) const
{
    const int side = m_pitch - std::max(1, m_pitch / 6);
    return {mapMargin + (number - 1) % m_columns * m_pitch,
            mapMargin + (number - 1) / m_columns * m_pitch - verticalScrollBar()->value(), side,
            side};
}

int FragmentMap::numberAt(const QPoint &point) const
{
    const QPoint offset = point - cellRect(1).topLeft();
    const int column = offset.x() / m_pitch;
    const int number = offset.y() / m_pitch * m_columns + column + 1;
    return offset.x() >= 0 && offset.y() >= 0 && column < m_columns && number <= count() ? number
                                                                                         : 0;
}

QString FragmentMap::counts(Symbols symbols) const
{
    const QStringList labels = As4Text::fragmentStates();
    QStringList parts;
    for (qsizetype state = labels.size() - 1; state >= 0; --state) {
        if (const auto total = std::ranges::count(m_fragments, as4::FragmentState(state))) {
            const QString text = u"%1 %2"_s.arg(labels[state], grouped(total));
            const QString symbol = uR"(<span style="color: %1">%2</span> )"_s.arg(
                Tokens::of(palette())[fragmentInks[state]].name(), QString(fragmentSymbols[state]));
            parts << (symbols == Symbols::Include ? symbol + text : text);
        }
    }
    return parts.join(symbols == Symbols::Include ? u" &nbsp; "_s : u", "_s);
}

QString FragmentMap::describe(int number) const
{
    return tr("Fragment %1 of %2: %3")
        .arg(grouped(number), grouped(count()),
             As4Text::fragmentStates().at(int(m_fragments[size_t(number - 1)])));
}

QString FragmentMap::legend() const
{
    const QString text = counts(Symbols::Include);
    return hasFocus() && m_current > 0 ? text + u" &nbsp; "_s + describe(m_current) : text;
}

void FragmentMap::announce()
{
    setAccessibleDescription(
        m_current == 0
            ? QString()
            : tr("%1. In all: %2. Arrow keys move, Space finds the next unfinished fragment, and "
                 "Enter shows its last event.")
                  .arg(describe(m_current), counts(Symbols::Omit)));
    viewport()->update();
    Q_EMIT legendChanged();
}

void FragmentMap::setCurrent(int number)
{
    m_current = std::clamp(number, 1, count());
    const QRect cell = cellRect(m_current).adjusted(0, -mapMargin, 0, mapMargin);
    QScrollBar *bar = verticalScrollBar();
    bar->setValue(bar->value() + std::min(cell.top(), 0)
                  + std::max(cell.bottom() + 1 - viewport()->height(), 0));
    announce();
}

int FragmentMap::nextUnfinished() const
{
    for (int step = 0; step < count(); ++step) {
        const int index = (m_current + step) % count();
        if (m_fragments[size_t(index)] < as4::FragmentState::Sent)
            return index + 1;
    }
    return m_current;
}

bool FragmentMap::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    if (const int number = numberAt(help->pos()))
        QToolTip::showText(help->globalPos(), describe(number), viewport(), cellRect(number));
    else
        QToolTip::hideText();
    return true;
}

void FragmentMap::paintEvent(QPaintEvent *)
{
    QPainter painter(viewport());
    const Tokens &tokens = Tokens::of(palette());
    const int firstRow = std::max(0, verticalScrollBar()->value() - mapMargin) / m_pitch;
    for (int number = firstRow * m_columns + 1; number <= count(); ++number) {
        const QRect cell = cellRect(number);
        if (cell.top() >= viewport()->height())
            break;
        paintFragment(painter, cell, m_fragments[size_t(number - 1)], tokens);
    }
    if (hasFocus() && m_current > 0) {
        painter.setPen(
            QPen(tokens[Token::Text], mapMargin, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin));
        painter.drawRect(cellRect(m_current).adjusted(-1, -1, 1, 1));
    }
}

void FragmentMap::resizeEvent(QResizeEvent *event)
{
    QAbstractScrollArea::resizeEvent(event);
    arrange();
}

void FragmentMap::mousePressEvent(QMouseEvent *event)
{
    if (const int number = numberAt(event->pos());
        number > 0 && event->button() == Qt::LeftButton) {
        setCurrent(number);
        Q_EMIT activated(number);
    }
}

void FragmentMap::keyPressEvent(QKeyEvent *event)
{
    if (m_current == 0)
        return event->ignore();
    const int page = std::max(1, viewport()->height() / m_pitch) * m_columns;
    switch (event->key()) {
    case Qt::Key_Left: return setCurrent(m_current - 1);
    case Qt::Key_Right: return setCurrent(m_current + 1);
    case Qt::Key_Up: return setCurrent(m_current - m_columns);
    case Qt::Key_Down: return setCurrent(m_current + m_columns);
    case Qt::Key_PageUp: return setCurrent(m_current - page);
    case Qt::Key_PageDown: return setCurrent(m_current + page);
    case Qt::Key_Home: return setCurrent(1);
    case Qt::Key_End: return setCurrent(count());
    case Qt::Key_Space: return setCurrent(nextUnfinished());
    case Qt::Key_Return:
    case Qt::Key_Enter: Q_EMIT activated(m_current); return;
    default: event->ignore();
    }
}

void FragmentMap::focusInEvent(QFocusEvent *event)
{
    QAbstractScrollArea::focusInEvent(event);
    announce();
}

void FragmentMap::focusOutEvent(QFocusEvent *event)
{
    QAbstractScrollArea::focusOutEvent(event);
    announce();
}

} // namespace millrace::ui

#include "moc_fragment_map.cpp"
