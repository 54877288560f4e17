// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the tree of a pattern into a list of instructions, which regex_matcher.h runs.

#include "engine/text/java/regex_parser.h"

namespace millrace::regex {

/// One step of a match. Unless it says otherwise, the next instruction follows it.
struct Instruction
{
    enum class Code {
        /// Matches `construct`, and goes on at `target`. The instructions of its part, if it has
        /// one, come in between and end with Accept.
        Match,
        Branch, ///< Goes on, and later tries `target` instead.
        Jump, ///< Goes on at `target`.
        Open, ///< Notes the start of a group in `slot`.
        Close, ///< Captures the group of `construct`, whose start is in `slot`.
        /// A loop is StartLoop, TestLoop, Iterate, its part, and a Jump to TestLoop. `slot` has the
        /// count of iterations, and the next slot has the start of the latest.
        StartLoop,
        TestLoop, ///< Goes on for another iteration, or leaves for `target`.
        Iterate,
        Accept,
        AcceptAt, ///< Accepts only at the position in `slot`, where a lookbehind stands.
        AcceptPattern,
    };

    Code code = Code::Match;
    Construct construct = {};
    int target = 0;
    int slot = 0;
    /// For TestLoop: a failed iteration would fail again at the same position, so it need not be
    /// repeated. This keeps a pattern such as `(a+)+$` from taking exponential time, as in Java.
    bool remembersFailures = false;
};

/// A compiled pattern. Immutable, so several threads may use it at once.
struct Program
{
    /// Compiling cannot fail.
    explicit Program(const Tree &tree);

    std::vector<Instruction> instructions;
    int groupCount = 0;
    QHash<QString, int> groupNumbers; ///< By name.
    /// The number of integers that a match needs. They start with the two ends of each group.
    int slotCount = 0;
    bool mayStartInsidePair = false; ///< See CharacterClass::isWide.
    /// Whether what an attempt has captured can affect the rest of it, or later attempts.
    bool dependsOnCaptures = false;
};

} // namespace millrace::regex
