// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/bracket_closer.h"

#include "ui/common/code_editor/code_area.h"

#include <QKeyEvent>

namespace millrace::ui {

namespace {

char closerOf(char opener)
{
    switch (opener) {
    case '(': return ')';
    case '[': return ']';
    case '{': return '}';
    case '\'':
    case '"': return opener;
    default: return '\0';
    }
}

bool isOneOf(char character, QByteArrayView characters)
{
    return characters.contains(character);
}

} // namespace

bool BracketCloser::isAdded(int position) const
{
    return m_area.send(CodeArea::SCI_INDICATORVALUEAT, CodeArea::AutoBracketMark, position);
}

bool BracketCloser::takeKey(const QKeyEvent &event)
{
    if (m_area.hasSelectedText() || m_area.isReadOnly()
        || m_area.send(CodeArea::SCI_GETSELECTIONS) > 1)
        return false;
    if (event.key() == Qt::Key_Backspace && !event.modifiers())
        return deletePair();
    return event.text().size() == 1 && typeOver(event.text().front().toLatin1());
}

bool BracketCloser::typeOver(char character)
{
    const int caret = m_area.caret();
    const bool isBracket = isOneOf(character, ")]}");
    if (!isBracket && !isOneOf(character, "'\""))
        return false;
    if (caret > 0 && m_area.isInStringOrComment(caret - 1)
        && (m_area.byteAt(caret - 1) == '\\' && !m_area.lineBefore(caret).endsWith(u"\\\\")))
        return false;

    // Enter between two brackets has moved the closing one to the next line.
    int at = caret;
    while (isBracket && isOneOf(m_area.byteAt(at), " \t\r\n"))
        ++at;
    if (m_area.byteAt(at) != character || !isAdded(at))
        return false;
    if (at > caret && !m_area.lineBefore(caret).trimmed().isEmpty()
        && m_area.isInStringOrComment(caret - 1))
        return false;

    m_area.clearMark(CodeArea::AutoBracketMark, at, at + 1);
    const int lineStart = m_area.send(CodeArea::SCI_POSITIONFROMLINE, m_area.lineOf(caret));
    const int nextStart = m_area.send(CodeArea::SCI_POSITIONFROMLINE, m_area.lineOf(at));
    m_area.send(CodeArea::SCI_GOTOPOS, at + 1);
    if (m_area.lineBefore(caret).trimmed().isEmpty()) // The bracket replaces the blank line.
        m_area.send(CodeArea::SCI_DELETERANGE, lineStart, nextStart - lineStart);
    else
        m_area.send(CodeArea::SCI_DELETERANGE, caret, at - caret);
    return true;
}

bool BracketCloser::deletePair()
{
    const int caret = m_area.caret();
    if (caret == 0 || !isAdded(caret) || closerOf(m_area.byteAt(caret - 1)) != m_area.byteAt(caret))
        return false;
    m_area.replaceRange(caret - 1, caret + 1, {});
    return true;
}

void BracketCloser::close(char character)
{
    const int caret = m_area.caret();
    const char closer = closerOf(character);
    if (!closer || m_area.send(CodeArea::SCI_GETSELECTIONS) > 1
        || (caret < m_area.length() && !isOneOf(m_area.byteAt(caret), " \t\r\n)]};,")))
        return;
    // A quote opens a string only if it follows code.
    const bool isQuote = closer == character;
    const bool followsText = !m_area.lineBefore(caret - 1).isEmpty()
        && m_area.isInStringOrComment(caret - 2);
    if (isQuote ? followsText || m_area.styleAt(caret - 1) != ScriptStyle::String
                : m_area.isInStringOrComment(caret - 1))
        return;
    m_area.replaceRange(caret, caret, QString(QLatin1Char(closer)));
    m_area.mark(CodeArea::AutoBracketMark, caret, caret + 1);
    m_area.send(CodeArea::SCI_GOTOPOS, caret);
}

} // namespace millrace::ui
