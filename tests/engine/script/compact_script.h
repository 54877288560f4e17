// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/parser.h"

#include <map>

namespace millrace {

/// Removes the comments of a script and every space that does not separate two tokens. A line break
/// stays unless it follows a token that cannot end a statement, or a semicolon. A script with a
/// syntax error is returned unchanged.
inline QByteArray compactScript(const QByteArray &source)
{
    std::map<qsizetype, e4x::Token> tokens; // By the start of the gap in front of them.
    e4x::ScriptParser parser(source, e4x::XmlValues::None);
    parser.setTokenObserver([&](qsizetype from, const e4x::Token &token) { tokens[from] = token; });
    try {
        parser.parse();
    } catch (const e4x::ScriptSyntaxError &) {
        return source;
    }
    const QByteArrayList joined =
        QByteArray("++ -- // /* << <! <= >> >= == => *= ** :: ..").split(' ');
    QByteArray result;
    qsizetype done = 0;
    for (const auto &[from, token] : tokens) {
        if (from < done || from == token.start)
            continue;
        result += source.sliced(done, from - done);
        done = token.start;
        if (result.isEmpty() || token.kind == e4x::TokenKind::End)
            continue;
        const char left = result.back(), right = token.text.front();
        if (token.newlineBefore && !QByteArrayView(";,{([=").contains(left))
            result += '\n';
        else if (((e4x::isNamePart(left) || left == '/') && e4x::isNamePart(right))
                 || (left >= '0' && left <= '9' && right == '.')
                 || joined.contains(QByteArray(1, left) + right))
            result += ' ';
    }
    return result + source.sliced(done);
}

} // namespace millrace
