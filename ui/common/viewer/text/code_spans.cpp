// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/code_spans.h"

namespace millrace::ui {

static Token spanColor(const SyntaxSpan &span)
{
    switch (span.role) {
    case SyntaxSpan::Role::Keyword: return Token::CodeKeyword;
    case SyntaxSpan::Role::Delimiter: return Token::Text2;
    case SyntaxSpan::Role::Name: return Token::CodeTag;
    case SyntaxSpan::Role::Attribute: return Token::CodeAttribute;
    case SyntaxSpan::Role::String: return Token::CodeString;
    case SyntaxSpan::Role::Number: return Token::CodeNumber;
    case SyntaxSpan::Role::Comment: return Token::CodeComment;
    }
    return Token::Text;
}

QTextCharFormat spanFormat(const SyntaxSpan &span, const Tokens &tokens)
{
    QTextCharFormat format;
    format.setForeground(tokens[spanColor(span)]);
    if (span.role == SyntaxSpan::Role::Keyword)
        format.setFontWeight(QFont::DemiBold);
    if (span.role == SyntaxSpan::Role::Comment)
        format.setFontItalic(true);
    return format;
}

std::vector<LineState> lineStates(const DisplayText &text, TextKind kind)
{
    std::vector<LineState> states;
    states.reserve(text.ends.size());
    LineState state = LineState::Normal;
    qsizetype start = 0;
    for (const LineEnd end : text.ends) {
        states.push_back(state);
        const QStringView line = text.lineFrom(start);
        start += line.size() + 1;
        // Only XML has constructs that span lines.
        state = kind == TextKind::Xml ? authoring::syntaxSpans(line, kind, state, {}, nullptr)
                                      : LineState::Normal;
        if (state == LineState::Normal && end == LineEnd::Broken)
            state = LineState::Continued;
    }
    return states;
}

} // namespace millrace::ui
