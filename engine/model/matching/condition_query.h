// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Adds one condition of a search to a MessageQuery. Internal to search_query.cpp. Thread-safe.
///
/// The functions fail with Invalid, with a message that states the problem and what is allowed.

#include "engine/model/config/channel_config.h"
#include "engine/model/matching/condition_text.h"
#include "engine/model/matching/filter_words.h"
#include "engine/model/queries/message_query.h"

#include <QDateTime>

namespace millrace {

/// A condition without its negation, and what it is resolved against.
struct SearchedCondition
{
    WrittenCondition condition; ///< Its test is positive, unless it has a quantifier.
    Wanted wanted;
    const ChannelConfig &channel;
    const QDateTime &now;

    const QString &subject() const { return condition.comparison.field; }
    ConditionTest test() const { return condition.comparison.test; }
    QStringList values() const { return condition.comparison.texts(); }
};

Result<void> addKeywordCondition(MessageQuery &query, const FilterKeyword &keyword,
                                 const SearchedCondition &searched);
Result<void> addColumnCondition(MessageQuery &query, const SearchedCondition &searched);
Result<void> addFieldCondition(MessageQuery &query, const SearchedCondition &searched);

/// Returns the error for a name that is no connector of `channel`.
Error unknownConnector(const QString &name, const ChannelConfig &channel);

} // namespace millrace
