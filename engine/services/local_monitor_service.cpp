// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_monitor_service.h"

#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/message/run_record.h"
#include "engine/net/in_flight_budget.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/connection_log.h"
#include "engine/runtime/jobs/event_export.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/runtime/jobs/message_tracer.h"
#include "engine/runtime/monitoring/alert_manager.h"
#include "engine/runtime/monitoring/attention_monitor.h"
#include "engine/runtime/monitoring/heartbeat.h"
#include "engine/runtime/monitoring/status_reporter.h"
#include "engine/runtime/monitoring/undelivered_monitor.h"
#include "engine/runtime/monitoring/volume_recorder.h"
#include "engine/script/script_context.h"
#include "engine/services/reader_thread.h"
#include "engine/services/request_runner.h"
#include "engine/workspace/event_log.h"
#include "engine/workspace/reserved_files.h"

#include <QFile>

#include <set>

namespace millrace {

namespace {

// A script can queue a message without an error, and give only a status message.
QString reasonForRetry(const ConnectorMessage &message)
{
    for (const QString &error : {message.responseError, message.processingError}) {
        if (!error.isEmpty())
            return errorSummary(error);
    }
    return message.response ? errorSummary(reasonFromResponse(message)) : QString();
}

Result<std::vector<QueueState>> readQueues(MessageReader &reader, const UndeliveredWork &work,
                                           const StatusReporter &status)
{
    std::vector<QueueState> queues;
    for (const UndeliveredItem &item : work.items) {
        if (!item.isConnectorQueue())
            continue;
        const bool isSource = item.store == UndeliveredStore::SourceQueue;
        QueueState queue{item.channelId, item.metaDataId, item.waiting};
        ConnectorMessageQuery query;
        query.channelId = item.channelId;
        query.metaDataId = item.metaDataId;
        query.status = isSource ? MessageStatus::Received : MessageStatus::Queued;
        query.limit = 1;
        query.afterPlace = 0;
        const auto head = reader.connectorMessages(query);
        // NotFound only means that the channel is being removed.
        if (!head && head.error().code != ErrorCode::NotFound)
            return Error{
                head.error().code,
                u"The queue \"%1\" can't be read. %2"_s.arg(item.name, head.error().message)};
        int refusals = 0;
        if (head && !head->empty()) {
            refusals = runOf(head->front()).refusals;
            queue.oldest = head->front().messageId;
            queue.received = head->front().receivedDate;
            if (!isSource) {
                queue.attempts = head->front().sendAttempts;
                queue.lastError = reasonForRetry(head->front());
            }
        }
        status.addNextSteps(queue, refusals);
        queues.push_back(queue);
    }

    // After a start, a count that fails has no earlier figures to fall back on.
    if (queues.empty() && !work.problem.isEmpty())
        return Error{ErrorCode::Io, u"The queues cannot be counted. "_s + work.problem};
    return queues;
}

// Returns whether `value` changed. Containers without script objects stay shared, which lets the
// caller recognize them as unchanged.
bool snapshotScriptObjects(Value &value)
{
    bool changed = false;
    if (const auto *object = value.get<std::shared_ptr<const ScriptObject>>()) {
        value = Value(std::make_shared<const ScriptObjectSnapshot>((*object)->text()));
        changed = true;
    } else if (const ValueList *list = value.list()) {
        ValueList items = *list;
        for (Value &item : items)
            changed |= snapshotScriptObjects(item);
        if (changed)
            value = std::move(items);
    } else if (const auto *record = value.get<std::shared_ptr<const ValueObject>>()) {
        ValueObject members = **record;
        for (auto &member : members)
            changed |= snapshotScriptObjects(member.second);
        if (changed)
            value = std::move(members);
    }
    return changed;
}

} // namespace

LocalMonitorService::LocalMonitorService(
    RequestRunner &runner, ReaderThread &reader, const StatusReporter &status,
    const ChannelDeployer &deployer, const SharedMap &globalMap, const ConnectionLog &connections,
    EventStore &events, const AlertManager &alerts, const MessageTracer &tracer,
    const ReservedFiles &reserved, UndeliveredMonitor &undelivered, const InFlightBudget &inFlight,
    AttentionMonitor &attention, VolumeRecorder &history, MessageAudit &audit, Heartbeat *heartbeat)
    : m_runner(runner), m_reader(reader), m_status(status), m_deployer(deployer),
      m_globalMap(globalMap), m_connections(connections), m_events(events), m_alerts(alerts),
      m_tracer(tracer), m_reserved(reserved), m_undelivered(undelivered), m_inFlight(inFlight),
      m_attention(attention), m_history(history), m_audit(audit), m_heartbeat(heartbeat)
{}

QFuture<Result<UndeliveredWork>> LocalMonitorService::undelivered()
{
    return m_undelivered.read();
}

QFuture<Result<Attention>> LocalMonitorService::attention()
{
    return m_runner.run([this] { return Result(m_attention.check()); });
}

QFuture<Result<std::vector<VolumeSeries>>> LocalMonitorService::volume(const VolumeRequest &request)
{
    return m_history.read(request);
}

QFuture<Result<InFlightState>> LocalMonitorService::inFlight()
{
    const auto [limitBytes, usedBytes, waiting, refused] = m_inFlight.usage();
    return readyFuture(Result(InFlightState{limitBytes, usedBytes, waiting, refused}));
}

QFuture<Result<QString>> LocalMonitorService::storageProblem()
{
    return readyFuture(Result(m_status.storageProblem()));
}

QFuture<Result<std::optional<bool>>> LocalMonitorService::hasStandby()
{
    const auto state = m_heartbeat ? std::optional(m_heartbeat->hasStandby()) : std::nullopt;
    return readyFuture(Result<std::optional<bool>>(state));
}

QFuture<Result<std::vector<QueueState>>> LocalMonitorService::queues()
{
    return m_runner.run([this]() -> Result<std::vector<QueueState>> {
        ASSIGN_OR_RETURN(const UndeliveredWork work, m_undelivered.read().result());
        const Actor actor = Actor::current();
        const auto read = [&](MessageReader &reader) -> Result<std::vector<QueueState>> {
            ASSIGN_OR_RETURN(std::vector<QueueState> states, readQueues(reader, work, m_status));
            std::map<ChannelId, std::set<MessageId>> quoted;
            for (const QueueState &state : states) {
                if (!state.lastError.isEmpty())
                    quoted[state.channelId].insert(state.oldest);
            }
            for (const auto &[channel, ids] : quoted)
                m_audit.viewed(actor, channel, std::vector<MessageId>(ids.begin(), ids.end()));
            return states;
        };
        return m_reader.read(read).result();
    });
}

QFuture<Result<std::vector<QueueState>>> LocalMonitorService::queuesWithoutErrors()
{
    return m_runner.run([this]() -> Result<std::vector<QueueState>> {
        ASSIGN_OR_RETURN(const UndeliveredWork work, m_undelivered.read().result());
        const auto read = [&](MessageReader &reader) { return readQueues(reader, work, m_status); };
        ASSIGN_OR_RETURN(std::vector<QueueState> states, m_reader.read(read).result());
        for (QueueState &state : states)
            state.lastError.clear();
        return states;
    });
}

QFuture<Result<std::vector<ChannelTiming>>> LocalMonitorService::timings()
{
    return readyFuture(Result(m_deployer.timings()));
}

QFuture<Result<std::vector<SharedMapState>>> LocalMonitorService::sharedMaps()
{
    return m_runner.run([this]() -> Result<std::vector<SharedMapState>> {
        std::vector<SharedMapState> maps = m_deployer.globalChannelMaps();
        maps.insert(maps.begin(), SharedMapState{{}, m_globalMap.snapshot()});
        for (SharedMapState &map : maps) {
            for (Value &value : map.values)
                snapshotScriptObjects(value);
        }
        return maps;
    });
}

QFuture<Result<std::vector<QString>>> LocalMonitorService::threadNames()
{
    return readyFuture(Result(ThreadName::all()));
}

QFuture<Result<std::vector<ThreadActivity>>> LocalMonitorService::threadActivities()
{
    return readyFuture(Result(m_deployer.threadActivities()));
}

QFuture<Result<std::map<QString, qint64>>> LocalMonitorService::alertCounts()
{
    return readyFuture(Result(m_alerts.counts()));
}

QFuture<Result<MessageTrace>> LocalMonitorService::trace(const ChannelId &id, MessageId messageId)
{
    return m_runner.run([this, id, messageId] { return m_tracer.trace(id, messageId); });
}

QFuture<Result<std::vector<ServerEvent>>> LocalMonitorService::serverEvents(const EventQuery &query)
{
    return m_runner.run([this, query] { return m_events.events(query); });
}

QFuture<Result<qint64>> LocalMonitorService::exportEvents(const EventQuery &query,
                                                          const QString &path,
                                                          ExistingFile existing)
{
    const auto work = [this, query, path, existing](const JobControl &control) -> Result<qint64> {
        RETURN_IF_ERROR(m_reserved.checkTarget(path, existing));
        return writeEventFile(m_events, query, path, control);
    };
    return m_runner.job(u"Event Export Thread"_s, {u"Export events"_s, {{u"path"_s, path}}}, work);
}

QFuture<Result<void>> LocalMonitorService::recordEvent(const QString &name,
                                                       const QMap<QString, QString> &attributes)
{
    Result<void> outcome;
    if (attributes.contains(u"error"_s))
        outcome = Error{ErrorCode::Io, attributes.value(u"error"_s)};
    const std::vector<ServerEvent> rows{auditEvent(name, outcome, attributes)};
    return m_runner.run([this, rows] { return m_events.appendEvents(rows); });
}

QFuture<Result<std::vector<ConnectionEvent>>> LocalMonitorService::connectionEvents(qint64 after)
{
    return readyFuture(Result(m_connections.events(after)));
}

QFuture<Result<std::vector<LogEntry>>> LocalMonitorService::logEntries(qint64 after)
{
    return readyFuture(Result(Log::after(after)));
}

void LocalMonitorService::setLogLevel(LogLevel level)
{
    Log::setLevel(level);
}

} // namespace millrace
