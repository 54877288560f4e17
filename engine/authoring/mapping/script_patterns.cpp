// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/script_patterns.h"

#include "engine/base/literals.h"
#include "engine/model/matching/search_pattern.h"

namespace millrace::authoring::mapping {

namespace {

// Matches one element of a pattern that both dialects have, with its quantifier in group 2.
const QRegularExpression &commonPatternElement()
{
    static const QString escape = uR"(\\(?:[dDwWsSbtnrf]|x[[:xdigit:]]{2}|[ -/:-@\[-`{-~]))"_s;
    static const QString beyond16Bits = uR"(\x{10000}-\x{10ffff})"_s;
    static const QRegularExpression element(
        uR"((\[\^?+(?:%1|(?!\[[:=.])[^\]\\%2])++\]|%1|\\B|\((?:\?[:=!]|(?![?*]))|[^\\\[({}*+?%2]))"
        R"(((?:[*+?]|\{\d+(?:,\d*)?\})\??)?)"_s.arg(escape, beyond16Bits));
    return element;
}

// In JavaScript, \s also matches the spaces of Unicode, and a dot does not match its line breaks.
QString withSearchClasses(const QString &element)
{
    const QString spaces = uR"(\t-\r )"_s;
    if (element == u".")
        return uR"([^\n\r])"_s;
    if (element == uR"(\s)" || element == uR"(\S)")
        return (element.back() == u's' ? u"[%1]"_s : u"[^%1]"_s).arg(spaces);
    if (!element.startsWith(u'['))
        return element;

    QString members;
    for (qsizetype at = 0; at < element.size(); ++at) {
        const QString member = element.sliced(at, element[at] == u'\\' ? 2 : 1);
        at += member.size() - 1;
        members += member == uR"(\s)" ? spaces
            : member == uR"(\S)"      ? uR"(\x00-\x08\x0e-\x1f!-\uffff)"_s
                                      : member;
    }
    return members;
}

Error differentPatternPart(const QString &rest)
{
    static const QRegularExpression start(uR"((?s)\\.|\([?*]<?.?|\[\^?(?:\[:\w+:\])?|.)"_s);
    const QString part = start.match(rest).captured();
    QString remedy = u"Write the pattern without it, or use JavaScript."_s;
    if (part == uR"(\A)" || part.toLower() == uR"(\z)")
        remedy = u"Use ^ and $."_s;
    else if (part == u"(?i")
        remedy = u"Use \"in any case\"."_s;
    else if (part == u"{" || part == u"}")
        remedy = u"For the character, type \\%1."_s.arg(part);
    return {ErrorCode::Invalid,
            u"OIE would read %1 in this pattern differently than a search does. %2"_s.arg(part,
                                                                                          remedy)};
}

} // namespace

Result<QString> scriptPatternOf(const QString &pattern)
{
    if (const QRegularExpression compiled = compileSearchPattern(pattern); !compiled.isValid()) {
        return Error{ErrorCode::Invalid,
                     u"This is not a valid regular expression: %1."_s.arg(compiled.errorString())};
    }

    QString source;
    for (qsizetype at = 0; at < pattern.size();) {
        const QRegularExpressionMatch element = commonPatternElement().match(
            pattern, at, QRegularExpression::NormalMatch,
            QRegularExpression::AnchorAtOffsetMatchOption);
        if (!element.hasMatch())
            return differentPatternPart(pattern.sliced(at));
        source += withSearchClasses(element.captured(1)) + element.captured(2);
        at = element.capturedEnd();
    }
    return source;
}

} // namespace millrace::authoring::mapping
