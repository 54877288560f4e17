// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/json_tokenizer.h"

#include <algorithm>
#include <string_view>

namespace millrace {

JsonTokenizer::Token JsonTokenizer::next()
{
    const qsizetype size = m_input.size();
    const auto isSpace = [](char c) { return c == ' ' || (c >= '\t' && c <= '\r'); };
    while (m_end < size && isSpace(m_input[m_end]))
        ++m_end;
    m_begin = m_end;
    if (m_end == size)
        return Token::EndOfInput;

    switch (m_input[m_end++]) {
    case '{':
    case '[': return Token::Open;
    case '}':
    case ']': return Token::Close;
    case ',': return Token::Comma;
    case ':': return Token::Colon;
    case '"':
        while (m_end < size && m_input[m_end] != '"')
            m_end = std::min(size, m_end + (m_input[m_end] == '\\' ? 2 : 1));
        m_content = text().sliced(1);
        m_end = std::min(size, m_end + 1);
        return Token::String;
    default:
        constexpr std::string_view punctuation = "{}[],:\"";
        while (m_end < size && !isSpace(m_input[m_end])
               && punctuation.find(m_input[m_end]) == std::string_view::npos)
            ++m_end;
        m_content = text();
        return Token::Literal;
    }
}

} // namespace millrace
