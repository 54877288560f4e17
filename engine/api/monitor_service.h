// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/log.h"
#include "engine/base/result.h"
#include "engine/model/channel_state.h"
#include "engine/model/engine_state.h"
#include "engine/model/event.h"

#include <QFuture>

namespace millrace {

/// Inspects a running engine: its queues, shared maps, logs and threads.
///
/// Methods are thread-safe, do not block and can fail with Io; see EngineServices. There are no
/// signals, so clients poll for the data that they display.
class MonitorService
{
public:
    virtual ~MonitorService() = default;

    /// Returns the non-empty queues, sorted by channel name.
    virtual QFuture<Result<std::vector<QueueState>>> queues() = 0;
    /// Returns the global map, followed by the non-empty global channel maps of deployed channels.
    /// Each script object is replaced by a ScriptObjectSnapshot.
    virtual QFuture<Result<std::vector<SharedMapState>>> sharedMaps() = 0;
    /// Returns the sorted names of the engine's threads.
    virtual QFuture<Result<std::vector<QString>>> threadNames() = 0;

    /// Returns the matching entries of the persistent event log, oldest first.
    virtual QFuture<Result<std::vector<ServerEvent>>> serverEvents(const EventQuery &query) = 0;
    /// Stores an event for a client that has read the workspace directly. The engine supplies the
    /// time and the user. The attribute `error` marks a failure.
    virtual QFuture<Result<void>> recordEvent(const QString &name,
                                              const QMap<QString, QString> &attributes) = 0;
    /// Returns the connection events numbered above `after`, oldest first. The last 1000 are kept.
    virtual QFuture<Result<std::vector<ConnectionEvent>>> connectionEvents(qint64 after) = 0;
    /// Returns the log entries numbered above `after`, oldest first. The last 2000 are kept.
    virtual QFuture<Result<std::vector<LogEntry>>> logEntries(qint64 after) = 0;
    /// Sets the lowest level that the engine logs.
    virtual void setLogLevel(LogLevel level) = 0;
};

} // namespace millrace
