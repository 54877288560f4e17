// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Walks through the matches of a search in short steps, so that the walk can end at any time. The
/// functions fail like MessageReader::find(), or with Stopped.

#include "engine/base/result.h"
#include "engine/runtime/search_aids/aid_context.h"

#include <span>

namespace millrace::search_aids {

/// A search, with one query for each channel.
using Queries = std::vector<MessageQuery>;

/// Takes some matches of a channel, newest first, and returns how many of them it has used. Using
/// fewer than all ends the walk.
using PageVisitor = std::function<Result<size_t>(const MessageQuery &, std::span<MessageSummary>)>;

/// Shows `visit` the matches that also meet all of `texts`, until `isOver`. The channels take
/// turns, and each has at least one. Returns the queries for the matches that remain, if any.
Result<Queries> walkMatches(const Context &context, Queries queries,
                            const std::vector<ContentCondition> &texts, const IsOver &isOver,
                            const PageVisitor &visit);

/// A number of messages.
struct Count
{
    qint64 messages = 0;
    bool isPartial = false; ///< Older messages may match too.
};

/// Counts the matches, newest first, until `isOver`.
Result<Count> countMatches(const Context &context, const Queries &queries, const IsOver &isOver);

/// Returns a query with only the channel, the IDs and the dates of `query`.
MessageQuery rangeOf(const MessageQuery &query);

/// Returns `queries` with a condition on a patient, an outcome, a cause or a connector. The last
/// two replace their like. A channel in which the condition cannot hold is left out.
Queries withCondition(const Context &context, const Queries &queries, const QString &condition);

/// Returns a condition such as `outcome is "failed"`.
QString equalityCondition(const QString &subject, const QString &value);

/// Returns the names of the destinations of the channels, each once and in their order.
QStringList destinationNames(const Context &context, const Queries &queries);

} // namespace millrace::search_aids
