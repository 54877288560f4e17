// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/log.h"
#include "engine/base/result.h"
#include "engine/base/target_file.h"
#include "engine/model/monitoring/attention.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/monitoring/engine_state.h"
#include "engine/model/monitoring/event.h"
#include "engine/model/monitoring/thread_activity.h"
#include "engine/model/monitoring/volume.h"
#include "engine/model/queries/message_trace.h"

#include <QFuture>

#include <map>

namespace millrace {

/// Inspects a running engine: its queues, shared maps, logs, threads and the paths of messages.
///
/// Methods are thread-safe, do not block and can fail with Io; see EngineServices. There are no
/// signals, so clients poll for the data that they display.
class MonitorService
{
public:
    virtual ~MonitorService() = default;

    /// Counts the undelivered messages in all stores. Finishes within seconds even if the database
    /// does not answer; see UndeliveredWork::problem.
    virtual QFuture<Result<UndeliveredWork>> undelivered() = 0;
    /// Like undelivered(), together with what needs attention.
    virtual QFuture<Result<Attention>> attention() = 0;
    /// Returns the stored history of those requested channels that have ever been deployed. Fails
    /// with Invalid for bad boundaries.
    virtual QFuture<Result<std::vector<VolumeSeries>>> volume(const VolumeRequest &request) = 0;
    /// Returns why the engine cannot store messages, or an empty string if it can. Does not wait
    /// for the database.
    virtual QFuture<Result<QString>> storageProblem() = 0;
    /// Returns whether a standby was watching at the engine's last heartbeat. The value is empty if
    /// there can be none, as on SQLite. Does not wait for the database.
    virtual QFuture<Result<std::optional<bool>>> hasStandby() = 0;
    /// Returns the use of the memory for incoming messages. Does not wait for the database.
    virtual QFuture<Result<InFlightState>> inFlight() = 0;
    /// Returns the non-empty queues, sorted by channel name. An error can quote its message, so
    /// the event log records it as a view of that one.
    virtual QFuture<Result<std::vector<QueueState>>> queues() = 0;
    /// Like queues(), without the errors and so without an event.
    virtual QFuture<Result<std::vector<QueueState>>> queuesWithoutErrors() = 0;
    /// Returns where the deployed channels have spent their time, by channel, connector and stage.
    /// Each stage precedes its rules and steps. Does not wait for the database.
    virtual QFuture<Result<std::vector<ChannelTiming>>> timings() = 0;
    /// Returns the global map, followed by the non-empty global channel maps of deployed channels.
    /// Each script object is replaced by a ScriptObjectSnapshot.
    virtual QFuture<Result<std::vector<SharedMapState>>> sharedMaps() = 0;
    /// Returns the sorted names of the engine's threads.
    virtual QFuture<Result<std::vector<QString>>> threadNames() = 0;
    /// Returns what the busy threads of the deployed channels are doing, by channel and oldest
    /// first.
    virtual QFuture<Result<std::vector<ThreadActivity>>> threadActivities() = 0;
    /// Returns, by alert ID, how often each alert has fired since the engine started.
    virtual QFuture<Result<std::map<QString, qint64>>> alertCounts() = 0;
    /// Follows a stored message to the channels that it came from and went to. Fails with NotFound.
    virtual QFuture<Result<MessageTrace>> trace(const ChannelId &id, MessageId messageId) = 0;

    /// Returns the matching entries of the persistent event log.
    virtual QFuture<Result<std::vector<ServerEvent>>> serverEvents(const EventQuery &query) = 0;
    /// Writes all matching events, regardless of the query's limit and order, to a CSV file on the
    /// engine's machine and returns their number. Canceling the future leaves the file unchanged.
    /// Fails like checkTargetFile().
    virtual QFuture<Result<qint64>> exportEvents(const EventQuery &query, const QString &path,
                                                 ExistingFile existing = ExistingFile::Keep) = 0;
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

/// The methods of MonitorService that work over a socket; see EngineServices.
#define MILLRACE_MONITOR_SERVICE_METHODS(X)                                                        \
    X(undelivered, 0, Nothing)                                                                     \
    X(attention, 0, Nothing)                                                                       \
    X(volume, 1, Nothing)                                                                          \
    X(storageProblem, 0, Nothing)                                                                  \
    X(hasStandby, 0, Nothing)                                                                      \
    X(inFlight, 0, Nothing)                                                                        \
    X(queues, 0, Nothing)                                                                          \
    X(queuesWithoutErrors, 0, Nothing)                                                             \
    X(timings, 0, Nothing)                                                                         \
    X(sharedMaps, 0, Nothing)                                                                      \
    X(threadNames, 0, Nothing)                                                                     \
    X(threadActivities, 0, Nothing)                                                                \
    X(alertCounts, 0, Nothing)                                                                     \
    X(trace, 2, Nothing)                                                                           \
    X(serverEvents, 1, Nothing)                                                                    \
    X(exportEvents, 3, Nothing)                                                                    \
    X(recordEvent, 2, Nothing)                                                                     \
    X(connectionEvents, 1, Nothing)                                                                \
    X(logEntries, 1, Nothing)                                                                      \
    X(setLogLevel, 1, Nothing)

} // namespace millrace
