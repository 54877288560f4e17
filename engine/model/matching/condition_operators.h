// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The spellings of the operators in conditions, for searches, rules and rows. Thread-safe.

#include "engine/model/matching/condition_text.h"

namespace millrace {

/// An operator in a text.
struct WrittenOperator
{
    enum class Form {
        Symbol,
        Words,
        WithoutValue, ///< Such as `exists`, which compares with the empty text.
    };

    ConditionTest test = ConditionTest::OneOf;
    Form form = Form::Words;
    QString spelling = {}; ///< In lower case, with single spaces.
    qsizetype start = 0; ///< Includes the spaces before it.
    qsizetype end = 0;
    bool isSpaced = false; ///< Whether there are such spaces.

    /// Returns whether its last word is `in`, which much ordinary text has too.
    bool endsWithIn() const { return spelling.section(u' ', -1) == u"in"; }
};

/// Returns the operator with which `text` goes on at `at`, after any spaces.
std::optional<WrittenOperator> conditionOperatorAt(const QString &text, qsizetype at);
/// Returns all operators in `text` that follow something, from left to right.
std::vector<WrittenOperator> conditionOperatorsIn(const QString &text);

} // namespace millrace
