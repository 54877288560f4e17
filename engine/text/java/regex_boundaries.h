// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the boundaries of characters, words and lines in UTF-16 text, as java.util.regex does.
/// Positions are from 0 to the size of the text. Half of a surrogate pair counts as a character if
/// a position splits the pair. Reentrant.

#include "engine/text/java/regex_parser.h"

namespace millrace::regex {

/// Returns the code point at `position`, which must be before the end, and moves past it.
inline char32_t takeCharacter(QStringView text, int &position)
{
    char32_t c = 0;
    U16_NEXT(text.utf16(), position, text.size(), c);
    return c;
}

/// Returns whether `position` is between the halves of a surrogate pair.
inline bool splitsPair(QStringView text, qsizetype position)
{
    return position > 0 && position < text.size() && text[position].isLowSurrogate()
        && text[position - 1].isHighSurrogate();
}

/// Returns whether `c` is one of the characters that `\R` matches.
bool isLineBreak(char16_t c);
/// Returns whether `position` is such a boundary. Text alone has no PreviousMatchEnd.
bool isAtBoundary(QStringView text, int position, Boundary boundary);
/// Returns the end of the grapheme cluster at `position`, which must be before the end.
int graphemeEnd(QStringView text, int position);

} // namespace millrace::regex
