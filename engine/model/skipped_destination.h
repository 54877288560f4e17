// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The destinations that a reprocessed message leaves out. They are kept in its source map, so that
/// they survive the source queue and a crash. The functions are thread-safe.

#include "engine/base/ids.h"
#include "engine/model/value.h"

namespace millrace {

/// A destination that is left out, with what it added to the maps when it got the original.
struct SkippedDestination
{
    MetaDataId metaDataId = 0;
    int chainId = 0;
    int orderId = 0;
    ValueMap channelMap = {};
    ValueMap responseMap = {};
};

/// Returns the entries of `sourceMap`, in the order in which they were stored.
std::vector<SkippedDestination> skippedDestinations(const ValueMap &sourceMap);
/// Replaces the entries of `sourceMap`.
void setSkippedDestinations(ValueMap &sourceMap, const std::vector<SkippedDestination> &skipped);

} // namespace millrace
