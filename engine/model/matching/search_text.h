// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the text of a search into a tree of conditions, and writes its label. The language is
/// described in docs/reference/searching.md; message_filter.h turns the tree into a query. The
/// functions are thread-safe, and accept any text.

#include "engine/model/config/channel_config.h"
#include "engine/model/matching/condition_text.h"
#include "engine/model/matching/filter_words.h"

#include <span>

namespace millrace {

/// Why a part of a search cannot be read, and where that is. Positions are in UTF-16 code units.
struct SearchProblem
{
    QString message; ///< Empty if there is no problem.
    int start = 0;
    int length = 0;
};

/// A word or phrase to search for, a condition, or several of these that are joined.
struct SearchTerm
{
    enum class Kind {
        Text,
        Keyword, ///< A condition on a FilterKeyword, such as `status is E` or `raw:smith`.
        Column, ///< A condition on a custom metadata column.
        Field, ///< A condition on a path or a segment, with or without a stage.
        All, ///< The `members`, joined by `and`.
        Any, ///< The `members`, joined by `or`.
    };

    Kind kind = Kind::Text;
    /// For a condition. The field of its comparison is the subject in its usual spelling, such as
    /// `outcome`, `mrn` or `sent[Lab]:PID-5.1`. There are no values while they are still missing.
    WrittenCondition condition = {};
    QString text = {}; ///< For a Text.
    std::vector<SearchTerm> members = {};
    /// Whether `not` or `-` precedes it, unless the test of the condition says that already.
    bool isNegated = false;
    bool isQuoted = false; ///< Whether the text, or each value, was typed in quotation marks.
    bool followsAnd = false; ///< Whether the word `and` was typed before it.
    bool hasTwinColumn = false; ///< A column has the name of the keyword, which so needs a colon.
    int start = 0; ///< In UTF-16 code units.
    int length = 0;
    int valueStart = 0; ///< Where the values of a condition begin, or would begin.
    SearchProblem problem = {}; ///< The first one in it or in its members.

    bool isCondition() const { return kind >= Kind::Keyword && kind <= Kind::Field; }
    /// Returns the keyword of a Keyword, and otherwise null.
    const FilterKeyword *keyword() const;
    /// Returns whether it is a condition on the keyword `key`, negated or not.
    bool hasKey(FilterKey key) const;
    /// Returns whether it has `isNegated` or a negative test, but not both.
    bool excludes() const;
};

/// Returns the terms of `line` that must all hold. Each is one chip in the window. `channel`
/// supplies the names of the columns, which are text without it. Only the form is checked here:
/// parseMessageFilter() also checks the values.
std::vector<SearchTerm> splitSearch(const QString &line, const ChannelConfig &channel = {});

/// Returns the one spelling in which a term without a problem is shown. splitSearch() reads it as
/// the same term, also beside others. All and Any have parentheses.
QString searchLabel(const SearchTerm &term);
/// Returns the labels of `terms` as one search.
QString searchLabel(std::span<const SearchTerm> terms);

/// Returns one condition with `where` for two that test different parts of the same repeating
/// segment or field, or nothing if they do not.
std::optional<SearchTerm> mergedTerm(const SearchTerm &first, const SearchTerm &second);
/// Returns the comparisons of a condition with `where` as independent conditions.
std::vector<SearchTerm> separatedTerms(const SearchTerm &term);

/// Returns `line` with `terms` added. Each replaces a condition with the same subject and the same
/// positive test. One without a value, such as "connector:", only removes that condition.
QString withFilterTerms(const QString &line, const QString &terms, const ChannelConfig &channel);

} // namespace millrace
