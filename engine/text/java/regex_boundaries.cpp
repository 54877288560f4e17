// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/regex_boundaries.h"

#include "engine/base/budget.h"

#include <QTextBoundaryFinder>

#include <unicode/uchar.h>

namespace millrace::regex {

namespace {

bool isLineTerminator(char16_t c)
{
    return isLineBreak(c) && c != u'\v' && c != u'\f';
}

bool splitsCrLf(QStringView text, int position)
{
    return position > 0 && text.sliced(position - 1).startsWith(u"\r\n");
}

UChar32 characterAt(QStringView text, int position)
{
    return UChar32(takeCharacter(text, position));
}

// Java 17 finds words in all scripts, although its \w matches only ASCII. An accent belongs to the
// word if its letter does.
bool isInWord(QStringView text, int position, Boundary boundary)
{
    static const CharacterSet unicodeWord(escapedClass('w', Repertoire::Unicode)->members);
    UChar32 c = characterAt(text, position);
    if (boundary == Boundary::UnicodeWord)
        return unicodeWord.contains(char32_t(c));
    if (c == '_')
        return true;
    while (position > 0 && u_charType(c) == U_NON_SPACING_MARK) {
        Budget::spend(1);
        c = characterAt(text, --position);
    }
    return u_isalnum(c);
}

} // namespace

bool isLineBreak(char16_t c)
{
    return (c >= u'\n' && c <= u'\r') || c == 0x85 || c == 0x2028 || c == 0x2029;
}

bool isAtBoundary(QStringView text, int position, Boundary boundary)
{
    const QStringView rest = text.sliced(position);
    const char16_t before = position == 0 ? u'\n' : text[position - 1].unicode();
    const char16_t after = rest.isEmpty() ? u'\n' : rest[0].unicode();
    switch (boundary) {
    case Boundary::TextStart: return position == 0;
    case Boundary::TextEnd: return rest.isEmpty();
    case Boundary::LineStart:
        return !rest.isEmpty() && isLineTerminator(before) && !splitsCrLf(text, position);
    case Boundary::LineEnd: return isLineTerminator(after) && !splitsCrLf(text, position);
    case Boundary::LastLineEnd:
        return (rest.size() <= 1 || rest == u"\r\n")
            && isAtBoundary(text, position, Boundary::LineEnd);
    case Boundary::UnixLineStart: return !rest.isEmpty() && before == u'\n';
    case Boundary::UnixLineEnd: return after == u'\n';
    case Boundary::UnixLastLineEnd: return rest.size() <= 1 && after == u'\n';
    case Boundary::PreviousMatchEnd: return false;
    case Boundary::Word:
    case Boundary::UnicodeWord: break;
    }

    const int previous = position - (splitsPair(text, position - 1) ? 2 : 1);
    return (position > 0 && isInWord(text, previous, boundary))
        != (!rest.isEmpty() && isInWord(text, position, boundary));
}

int graphemeEnd(QStringView text, int position)
{
    // The finder analyzes all that it is given, so it gets only as much as it needs.
    for (qsizetype length = 8;; length *= 2) {
        const QStringView part = text.mid(position, length);
        Budget::spend(part.size());
        const qsizetype end =
            QTextBoundaryFinder(QTextBoundaryFinder::Grapheme, part).toNextBoundary();
        if (end < length - 1)
            return position + int(end);
    }
}

} // namespace millrace::regex
