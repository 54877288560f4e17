// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides where a condition begins in a search: at a known subject that an operator follows.
/// Internal to search_text.cpp. Thread-safe.

#include "engine/model/matching/condition_operators.h"
#include "engine/model/matching/search_text.h"

namespace millrace {

/// The beginning of a condition, up to its values.
struct ConditionHead
{
    SearchTerm::Kind kind = SearchTerm::Kind::Field;
    WrittenCondition condition = {}; ///< Without the values of its comparison.
    WrittenOperator op = {}; ///< Its `end` is the length of the head.
    const FilterKeyword *keyword = nullptr;
    bool hasTwinColumn = false;
};

/// Returns the head with which `text` begins, if any.
std::optional<ConditionHead> conditionHeadOf(const QString &text, const ChannelConfig &channel);
/// Returns what is wrong with `text`, which has no head, if it begins like a condition and so must
/// not be searched as words. Otherwise the result is empty.
QString unknownSubjectProblem(const QString &text, const ChannelConfig &channel);

} // namespace millrace
