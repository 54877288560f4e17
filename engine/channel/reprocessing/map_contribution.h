// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/run_record.h"

namespace millrace {

/// Returns how the destination `row` of `message` has changed the maps that it began with. The rest
/// of its maps came from the connectors before it, which may run again and set other values.
///
/// `message` must have its source. The result has no position in a chain. This is a pure function.
SkippedDestination contributionOf(const Message &message, const ConnectorMessage &row);

} // namespace millrace
