// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/monitoring/event.h"

#include <vector>

namespace millrace {

/// Stores a workspace's event log: user actions and engine events.
///
/// Thread-safe; calls block. Every method can fail with Io, Busy or Corrupt; changes to a read-only
/// workspace fail with Io.
class EventStore
{
public:
    virtual ~EventStore() = default;

    /// Appends the events in one transaction, assigning each the next ID and this server's ID.
    virtual Result<void> appendEvents(const std::vector<ServerEvent> &events) = 0;
    /// Returns the matching events by ID, in the order that the query asks for.
    virtual Result<std::vector<ServerEvent>> events(const EventQuery &query) = 0;
    /// Deletes events older than `before` and returns their number. The newest event is always
    /// kept, so that IDs are never reused.
    virtual Result<int> pruneEvents(Timestamp before) = 0;
};

} // namespace millrace
