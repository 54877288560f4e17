// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds out which of the values in a search such as `ORC-2=a,b,c` no message has. Thread-safe.

#include "engine/model/queries/message_query.h"

#include <functional>
#include <span>

namespace millrace {

/// Returns the regular expression that matches any of `values`.
QString patternOfList(std::span<const ListedValue> values);
/// Returns whether `query` looks for a list of two or more values or IDs.
bool listsValues(const MessageQuery &query);

/// Returns the IDs of at most `limit` matches, newest first.
using FindIds = std::function<Result<std::vector<MessageId>>(const MessageQuery &)>;
/// Implements MessageService::unmatchedValues(). Fails if `find` does.
Result<QStringList> findUnmatchedValues(const std::vector<MessageSelection> &searches,
                                        const FindIds &find);

} // namespace millrace
