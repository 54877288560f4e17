// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Parses a pattern of java.util.regex, as of Java 17. The flags are applied while parsing, so the
/// tree has none.

#include "engine/base/result.h"
#include "engine/text/java/regex_classes.h"

#include <QHash>

#include <bitset>
#include <climits>
#include <vector>

namespace millrace::regex {

/// The `max` of a quantifier such as `*`.
constexpr int unbounded = INT_MAX;

/// A CharacterClass in a form that is quick to search.
class CharacterSet
{
public:
    CharacterSet() = default;
    explicit CharacterSet(const icu::UnicodeSet &members);

    bool contains(char32_t c) const { return c < m_latin1.size() ? m_latin1[c] : isInRanges(c); }
    size_t rangeCount() const { return m_limits.size() / 2; }

private:
    bool isInRanges(char32_t c) const;

    std::bitset<256> m_latin1;
    std::vector<char32_t> m_limits; ///< The start and the exclusive end of each range, ascending.
};

/// A condition on a position. With the flag `(?d)`, only LF ends a line.
enum class Boundary {
    TextStart,
    TextEnd,
    LineStart,
    LineEnd,
    LastLineEnd,
    UnixLineStart,
    UnixLineEnd,
    UnixLastLineEnd,
    PreviousMatchEnd,
    Word,
    UnicodeWord,
};

/// The order in which a quantifier tries its counts: `*`, `*?` or `*+`.
enum class Greed { Greedy, Lazy, Possessive };

/// One construct of a pattern, without its parts. `kind` determines which members are used.
struct Construct
{
    enum class Kind {
        Character, ///< Uses set.
        LineBreak, ///< `\R`.
        Grapheme, ///< `\X`.
        Position, ///< Uses boundary and isNegated.
        Reference, ///< Uses group and folding.
        Sequence,
        Choice,
        Group, ///< Uses group.
        Atomic,
        Lookahead, ///< Uses isNegated.
        /// Uses isNegated, and min and max for the length of its part, in UTF-16 units unless
        /// countsCodePoints is set.
        Lookbehind,
        Run, ///< Repeats one character. Uses set, min, max and greed.
        /// Repeats its part, and never backtracks into an iteration. Uses min, max, greed, and
        /// group for what captures each iteration.
        Repeat,
        /// Repeats a group that can match in several ways. Uses min, max and greed.
        Loop,
    };

    Kind kind = Kind::Sequence;
    CharacterSet set = {};
    Boundary boundary = Boundary::TextStart;
    CaseFolding folding = CaseFolding::None;
    Greed greed = Greed::Greedy;
    int group = 0; ///< The number of a capturing group, or 0 for none.
    int min = 0;
    int max = 0;
    bool isNegated = false;
    bool countsCodePoints = false;
};

/// A construct with its parts. Only a Sequence and a Choice can have more than one.
struct Node
{
    Construct construct;
    std::vector<Node> parts = {};
};

/// A parsed pattern.
struct Tree
{
    Node root;
    int groupCount = 0;
    QHash<QString, int> groupNumbers; ///< By name.
    bool hasReferences = false;
    bool hasWideClass = false; ///< See CharacterClass::isWide.
};

/// Fails with ErrorCode::Invalid for a syntax error, and with ErrorCode::NotFound for something
/// that only Java supports. Reentrant.
Result<Tree> parse(const QString &pattern);

} // namespace millrace::regex
