// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/line_overlay.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/line_shift.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/tokens.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace millrace::ui {

namespace {

constexpr double noteColumnShare = 0.2; // Of the editor's width.
constexpr double minNoteColumn = 96;
constexpr double maxNoteColumn = 360;
constexpr double notePadding = 6;
constexpr int codeColumns = 80; // The notes give way to this many characters.

} // namespace

LineOverlay::LineOverlay(CodeArea &area) : QObject(&area), m_area(area)
{
    area.viewport()->installEventFilter(this);
    area.setMarginSensitivity(CodeArea::SymbolColumn, true);
    connect(&area, &CodeArea::painted, this, &LineOverlay::paint);
    connect(&area, &QsciScintillaBase::SCN_UPDATEUI, this, &LineOverlay::describeCaretLine);
    connect(&area, &QsciScintilla::marginClicked, this, [this](int margin, int line) {
        if (margin == CodeArea::SymbolColumn)
            Q_EMIT marginClicked(line + 1);
    });
    // A replacement arrives as a deletion and an insertion, so lines are only compared on demand.
    connect(&area, &QsciScintilla::textChanged, this, [this] {
        m_isEdited = true;
        if (!m_notes.empty() || !m_breakpoints.empty())
            m_area.viewport()->update();
    });
}

void LineOverlay::followEdits()
{
    if (!std::exchange(m_isEdited, false))
        return;
    const QString before = std::exchange(m_text, m_area.text());
    if (m_notes.empty() && m_breakpoints.empty())
        return;
    const LineShift shift(before, m_text);
    m_breakpoints = shift(m_breakpoints);
    m_conditional = shift(m_conditional);
    for (auto &[line, note] : std::exchange(m_notes, {}))
        m_notes.emplace(shift(line), std::move(note));
    m_notes.erase(0);
}

void LineOverlay::setNotes(LineNotes notes)
{
    followEdits();
    m_notes = std::move(notes);
    describeCaretLine();
    m_area.viewport()->update();
}

const LineNotes &LineOverlay::notes()
{
    if (!m_notes.empty())
        followEdits();
    return m_notes;
}

void LineOverlay::setFreshness(Freshness freshness)
{
    if (std::exchange(m_freshness, freshness) != freshness)
        m_area.viewport()->update();
}

void LineOverlay::setColumn(Column column)
{
    m_column = column;
    reserveColumn();
}

void LineOverlay::reserveColumn()
{
    const int code = QFontMetrics(noteFont()).horizontalAdvance(QString(codeColumns + 1, u'0'));
    const int spare = m_area.viewport()->width() - m_area.marginsWidth() - code;
    const int width = m_column == Column::None
        ? 1
        : std::min({int(m_area.width() * noteColumnShare), scaled(maxNoteColumn, &m_area),
                    std::max(spare, scaled(minNoteColumn, &m_area))});
    if (width != m_area.send(CodeArea::SCI_GETMARGINRIGHT))
        m_area.send(CodeArea::SCI_SETMARGINRIGHT, 0, width);
}

void LineOverlay::setBreakpoints(std::set<int> lines, std::set<int> conditional)
{
    followEdits();
    m_breakpoints = std::move(lines);
    m_conditional = std::move(conditional);
    describeCaretLine();
    m_area.viewport()->update();
}

const std::set<int> &LineOverlay::breakpoints()
{
    if (!m_breakpoints.empty())
        followEdits();
    return m_breakpoints;
}

void LineOverlay::setPausedLine(int line)
{
    if (std::exchange(m_pausedLine, line) != line)
        m_area.viewport()->update();
}

// Screen readers cannot see what is painted.
void LineOverlay::describeCaretLine()
{
    const int line = m_area.lineOf(m_area.caret()) + 1;
    QStringList parts;
    if (breakpoints().contains(line))
        parts << (m_conditional.contains(line) ? tr("Conditional breakpoint") : tr("Breakpoint"));
    if (notes().contains(line))
        parts << (m_notes.at(line).kind == LineNote::Kind::Value ? m_notes.at(line).text
                                                                 : m_notes.at(line).details);
    if (const QString text = parts.join(u". "_s); text != m_area.accessibleDescription())
        m_area.setAccessibleDescription(text);
}

bool LineOverlay::isVisible(int line) const
{
    const int first = m_area.send(CodeArea::SCI_GETFIRSTVISIBLELINE);
    const int last = first + m_area.send(CodeArea::SCI_LINESONSCREEN);
    return line >= 1 && line <= m_area.lines()
        && line > m_area.send(CodeArea::SCI_DOCLINEFROMVISIBLE, first)
        && line <= m_area.send(CodeArea::SCI_DOCLINEFROMVISIBLE, last) + 1
        && m_area.send(CodeArea::SCI_GETLINEVISIBLE, line - 1);
}

QRect LineOverlay::rowOf(int line) const
{
    const int start = m_area.send(CodeArea::SCI_POSITIONFROMLINE, line - 1);
    return {0, m_area.send(CodeArea::SCI_POINTYFROMPOSITION, 0, start), m_area.viewport()->width(),
            m_area.send(CodeArea::SCI_TEXTHEIGHT)};
}

QFont LineOverlay::noteFont() const
{
    QFont font = editorFont();
    font.setPointSizeF(std::max(1.0, font.pointSizeF() + m_area.send(CodeArea::SCI_GETZOOM)));
    return font;
}

// A note starts in the column. If it is too long for that, it also uses the space after its line.
QRect LineOverlay::noteRect(int line, const LineNote &note) const
{
    const int end = m_area.send(CodeArea::SCI_GETLINEENDPOSITION, line - 1);
    const int padding = scaled(notePadding, &m_area);
    const int right = m_area.viewport()->width() - padding;
    const int column = m_area.viewport()->width() - m_area.send(CodeArea::SCI_GETMARGINRIGHT)
        + padding;
    const int lineEnd = std::max(m_area.send(CodeArea::SCI_POINTXFROMPOSITION, 0, end),
                                 m_area.marginsWidth());
    const int width = QFontMetrics(noteFont()).horizontalAdvance(note.text) + 2 * padding + 1;
    const int left = std::min(column, std::max(lineEnd + 3 * padding, right - width));
    return {left, m_area.send(CodeArea::SCI_POINTYFROMPOSITION, 0, end) + 1,
            std::min(width, right - left), m_area.send(CodeArea::SCI_TEXTHEIGHT) - 2};
}

void LineOverlay::paint(QPainter *painter)
{
    const Tokens &tokens = Tokens::of(m_area.palette());
    painter->setRenderHint(QPainter::Antialiasing);
    if (m_column == Column::Reserved) {
        const int left = m_area.viewport()->width() - m_area.send(CodeArea::SCI_GETMARGINRIGHT);
        painter->fillRect(m_area.viewport()->rect().adjusted(left, 0, 0, 0),
                          tokens[Token::Alternate]);
    }

    if (isVisible(m_pausedLine)) {
        QColor tint = tokens[Token::Warning];
        tint.setAlpha(48);
        painter->fillRect(rowOf(m_pausedLine), tint);
        paintMargin(painter, m_pausedLine);
    }

    for (const int line : breakpoints()) {
        if (isVisible(line))
            paintMargin(painter, line);
    }

    painter->setFont(noteFont());
    for (const auto &[line, note] : notes()) {
        if (isVisible(line))
            paintNote(painter, line, note);
    }
}

void LineOverlay::paintMargin(QPainter *painter, int line) const
{
    const Tokens &tokens = Tokens::of(m_area.palette());
    QRect cell = rowOf(line);
    cell.setWidth(m_area.marginWidth(CodeArea::SymbolColumn));
    painter->fillRect(cell, tokens[Token::Alternate]); // Covers the symbol of a problem.
    const bool hasBreakpoint = m_breakpoints.contains(line);
    if (hasBreakpoint) {
        const double radius = scaled(line == m_pausedLine ? 14 : 10, &m_area) / 2.0;
        painter->setPen(Qt::NoPen);
        painter->setBrush(tokens[Token::Error]);
        painter->drawEllipse(QRectF(cell).center(), radius, radius);
        if (m_conditional.contains(line) && line != m_pausedLine) {
            painter->setBrush(tokens[Token::Alternate]);
            painter->drawEllipse(QRectF(cell).center(), radius / 2, radius / 2);
        }
    }
    if (line == m_pausedLine)
        paintIcon(painter, cell.adjusted(2, 0, -2, 0), u"arrow-right"_s,
                  tokens[hasBreakpoint ? Token::Base : Token::Warning]);
}

void LineOverlay::paintNote(QPainter *painter, int line, const LineNote &note) const
{
    const Tokens &tokens = Tokens::of(m_area.palette());
    const auto [ink, fill] = m_freshness == Freshness::Outdated
        ? std::pair(Token::Disabled, Token::Faint)
        : note.kind == LineNote::Kind::Error   ? std::pair(Token::Error, Token::ErrorFill)
        : note.kind == LineNote::Kind::Warning ? std::pair(Token::Warning, Token::WarningFill)
                                               : std::pair(Token::Accent, Token::Header);
    const QRect box = noteRect(line, note);
    const int padding = scaled(notePadding, &m_area);
    const QRect inner = box.adjusted(padding, 0, -padding, 0);
    if (inner.width() <= 0)
        return;
    painter->setPen(Qt::NoPen);
    painter->setBrush(tokens[fill]);
    painter->drawRoundedRect(box, 3, 3);
    painter->setPen(tokens[ink]);
    painter->drawText(inner, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                      painter->fontMetrics().elidedText(note.text, Qt::ElideRight, inner.width()));
}

bool LineOverlay::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        reserveColumn();
    if (event->type() != QEvent::ToolTip)
        return QObject::eventFilter(watched, event);
    const auto *help = static_cast<QHelpEvent *>(event);
    for (const auto &[line, note] : notes()) {
        if (!isVisible(line) || !noteRect(line, note).contains(help->pos()))
            continue;
        const QString &text = note.details.isEmpty() ? note.text : note.details;
        QToolTip::showText(help->globalPos(),
                           u"<p style=\"white-space:pre-wrap\">%1</p>"_s.arg(text.toHtmlEscaped()),
                           m_area.viewport(), noteRect(line, note));
        return true;
    }
    return false;
}

} // namespace millrace::ui

#include "moc_line_overlay.cpp"
