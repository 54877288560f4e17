// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/code_units.h"

#include "engine/script/analysis/script_tokens.h"

namespace millrace {
namespace {

// A line break after `return` or in front of `++` ends a statement.
bool followsSignificantBreak(const ScriptTokens &script, size_t i)
{
    return i > 1 && script[i].newlineBefore
        && (script[i - 1].isOneOf("return break continue yield") || script[i].isOneOf("++ --"))
        && !script[i - 1].isOneOf("; {") && !script[i].isOneOf("; }");
}

// The second case is for code without semicolons.
bool startsUnit(const ScriptTokens &script, size_t i)
{
    const ScriptToken &last = script[i - 1];
    if (i == 1 || last.isOneOf("; { }"))
        return true;
    return script[i].newlineBefore && script[i].isName()
        && (last.kind != e4x::TokenKind::Punctuator || last.isOneOf(") ] ++ --"));
}

// What follows an expression in a template or XML literal is no token of its own.
QByteArray textWithRestOfLiteral(const ScriptTokens &script, size_t i)
{
    const ScriptToken &token = script[i];
    if (!token.is("}") || !script[token.partner].opensEmbedded)
        return token.text.toByteArray();
    const qsizetype end = i + 1 < script.size() ? script[i + 1].start : script.source().size();
    return script.source().sliced(token.start, end - token.start).toByteArray();
}

} // namespace

std::vector<CodeUnit> codeUnitsOf(const QByteArray &script)
{
    const ScriptTokens tokens(script);
    if (tokens.hasSyntaxError())
        return {CodeUnit{script.toPercentEncoding()}};
    std::vector<CodeUnit> units;
    int line = 1;
    qsizetype counted = 0;
    for (size_t i = 1; i < tokens.size(); ++i) {
        if (startsUnit(tokens, i)) {
            const qsizetype start = tokens[i].start;
            line += int(std::count(script.begin() + counted, script.begin() + start, '\n'));
            counted = start;
            units.push_back({{}, line});
        }
        units.back().tokens += followsSignificantBreak(tokens, i) ? " | " : " ";
        units.back().tokens += textWithRestOfLiteral(tokens, i).toPercentEncoding();
    }
    return units;
}

QByteArray bareCodeOf(const QByteArray &script)
{
    QByteArray code;
    for (const CodeUnit &unit : codeUnitsOf(script))
        code += unit.tokens;
    return code;
}

} // namespace millrace
