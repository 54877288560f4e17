// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/runtime/jobs/message_jobs.h"
#include "engine/store/events/event_store.h"

namespace millrace {

/// Writes all events that match `query`, oldest first, to a CSV file (RFC 4180) that only its owner
/// can read, and returns their number. Blocks. Fails with Io or Stopped, leaving an existing file
/// unchanged.
Result<qint64> writeEventFile(EventStore &store, EventQuery query, const QString &path,
                              const JobControl &control);

} // namespace millrace
