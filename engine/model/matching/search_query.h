// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the terms of a search into a MessageQuery. Internal to message_filter.cpp. Thread-safe.

#include "engine/model/matching/search_text.h"
#include "engine/model/queries/message_query.h"

#include <QDateTime>

namespace millrace {

/// Adds the conditions of `terms` to `query`, and returns what is wrong with them, in their order.
/// Names are resolved in `channel`, and relative times against `now`.
std::vector<SearchProblem> addSearchTerms(MessageQuery &query, std::span<const SearchTerm> terms,
                                          const ChannelConfig &channel, const QDateTime &now);

} // namespace millrace
