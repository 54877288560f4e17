// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/server/control_server.h"

#include "app/cli/action_request.h"
#include "app/cli/as4_requests.h"
#include "app/cli/broker_requests.h"
#include "app/cli/control_protocol.h"
#include "app/cli/control_request.h"
#include "app/cli/history_requests.h"
#include "app/cli/index_requests.h"
#include "app/cli/message_selection.h"
#include "app/cli/monitor_json.h"
#include "app/cli/publisher_requests.h"
#include "app/cli/workspace_actions.h"
#include "engine/api/message_deletion.h"
#include "engine/base/actor.h"
#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/when_ready.h"
#include "engine/model/message_json.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonArray>
#include <QtConcurrentRun>

namespace millrace {

namespace {

using Outcome = Result<QJsonValue>;

Outcome successResponse(const QJsonValue &result)
{
    return result;
}

Outcome errorResponse(const Error &error)
{
    return error;
}

QJsonObject countersJson(const Counters &counters)
{
    return {{u"received"_s, counters.received},
            {u"filtered"_s, counters.filtered},
            {u"sent"_s, counters.sent},
            {u"error"_s, counters.error},
            {u"queued"_s, counters.queued}};
}

QJsonObject outdatedQueuesJson(const std::vector<OutdatedQueue> &queues)
{
    QJsonArray rows;
    for (const OutdatedQueue &queue : queues) {
        rows.append(QJsonObject{{u"destination"_s, queue.metaDataId},
                                {u"oldAddress"_s, queue.oldAddress},
                                {u"newAddress"_s, queue.newAddress}});
    }
    return {{u"queues"_s, rows}};
}

bool isMessageJob(const QString &command)
{
    static const QStringList names{u"reprocess"_s,       u"delete-messages"_s,
                                   u"import-messages"_s, u"clear-statistics"_s,
                                   u"readdress"_s,       u"retry"_s};
    return names.contains(command);
}

std::optional<std::vector<MetaDataId>> numbersFromJson(const QJsonValue &value)
{
    if (!value.isArray())
        return std::nullopt;
    std::vector<MetaDataId> numbers;
    for (const QJsonValue &number : value.toArray())
        numbers.push_back(number.toInt());
    return numbers;
}

QJsonObject jobJson(const JobOutcome &outcome)
{
    QJsonArray failures;
    for (const MessageFailure &failure : outcome.failures)
        failures.append(
            QJsonObject{{u"messageId"_s, failure.messageId}, {u"reason"_s, failure.reason}});
    return {{u"done"_s, outcome.done},
            {u"failed"_s, outcome.failed},
            {u"failures"_s, failures},
            {u"endedBecause"_s, outcome.abortReason}};
}

QJsonObject dryRunJson(const DeleteRequest &request, const ConnectorCounts &counts)
{
    QJsonArray rows;
    for (const auto &[connector, count] : counts)
        rows.append(QJsonObject{{u"metaDataId"_s, connector}, {u"count"_s, count}});
    return {{u"undelivered"_s, rows}, {u"exact"_s, !deletionDependsOnContent(request)}};
}

QJsonObject pruneJson(const PruneReport &report)
{
    const auto threshold = [](std::optional<Timestamp> time) {
        return timestampToJson(time.value_or(0));
    };
    return {{u"id"_s, report.channelId},
            {u"name"_s, report.channelName},
            {u"messagesBefore"_s, threshold(report.messagesBefore)},
            {u"contentsBefore"_s, threshold(report.contentsBefore)},
            {u"messages"_s, report.messages},
            {u"contents"_s, report.contents},
            {u"archives"_s, QJsonArray::fromStringList(report.archives)},
            {u"halted"_s, report.isHalted},
            {u"problem"_s, report.problem}};
}

} // namespace

QJsonObject statusJson(const std::vector<ChannelSnapshot> &channels)
{
    QJsonArray rows;
    for (const ChannelSnapshot &channel : channels) {
        QJsonArray connectors;
        for (const ConnectorSnapshot &connector : channel.connectors) {
            connectors.append(
                QJsonObject{{u"metaDataId"_s, connector.metaDataId},
                            {u"name"_s, connector.name},
                            {u"state"_s, channelStateName(connector.state)},
                            {u"statistics"_s, countersJson(connector.statistics.lifetime)}});
        }
        QJsonObject row{{u"id"_s, channel.id},
                        {u"name"_s, channel.name},
                        {u"state"_s, channelStateName(channel.state)},
                        {u"statistics"_s, countersJson(channel.statistics.lifetime)},
                        {u"connectors"_s, connectors}};
        if (!channel.connectors.empty() && channel.connectors.front().isRetrying)
            row.insert(u"sourceFailing"_s, true);
        if (!channel.storageProblem.isEmpty())
            row.insert(u"storageProblem"_s, channel.storageProblem);
        if (!channel.waitingFor.empty())
            row.insert(u"waitingFor"_s, waitingForJson(channel));
        rows.append(row);
    }
    return {{u"channels"_s, rows}};
}

struct ControlServer::Reply
{
    void operator()(const Outcome &outcome) const
    {
        if (outcome)
            call.succeed(*outcome);
        else
            call.fail(outcome.error());
    }

    // Answers with the result of a job, and reports its progress until then.
    template<typename T, typename ToJson>
    void afterJob(const QFuture<Result<T>> &job, ToJson toJson) const
    {
        call.follow(QFuture<void>(job), [reply = *this, job, toJson] {
            const Result<T> result = job.result();
            reply(result ? successResponse(toJson(*result)) : errorResponse(result.error()));
        });
    }

    rpc::Call call;
};

ControlServer::ControlServer(const EngineServices &services)
    : m_services(services),
      m_server(services, {{u"command"_s, {[this](const QJsonValue &params, const rpc::Call &call) {
                               if (const Result<QJsonObject> request = parseControlRequest(params))
                                   answer(*request, {call});
                               else
                                   call.fail(request.error(), rpc::Fault::InvalidParams);
                           }}}})
{
    // QLocalServer removes its socket when accept() fails, for example for lack of descriptors.
    // So do the programs that clean up temporary folders.
    connect(&m_socketCheck, &QTimer::timeout, this, [this] {
        if (!QFileInfo::exists(m_path) && listen())
            Log::warning("app", u"The control socket had disappeared and was reopened"_s);
    });
}

Result<void> ControlServer::listen()
{
    const QString folder = controlSocketFolder();
    if (folder.isEmpty())
        return Error{ErrorCode::Io,
                     u"There is no private folder for the control socket (set XDG_RUNTIME_DIR)"_s};
    m_path = controlSocketPath(folder, m_services.dataDir);
    RETURN_IF_ERROR(m_server.listen(m_path));
    m_socketCheck.start(controlSocketCheckInterval);
    return FolderLock::publishAddress(m_services.dataDir, folder);
}

void ControlServer::answerSends()
{
    for (auto &send : std::exchange(m_sends, {}))
        send.waitForFinished();
    QCoreApplication::sendPostedEvents();
}

void ControlServer::status(const Reply &reply)
{
    whenReady(this, m_services.monitor.undelivered(), [this, reply](const auto &work) {
        if (!work)
            return reply(errorResponse(work.error()));
        QJsonObject json = statusJson(m_services.channels.snapshots());
        json.insert(u"undelivered"_s, undeliveredJson(*work));
        const Result<QString> problem = m_services.monitor.storageProblem().result();
        if (problem && !problem->isEmpty())
            json.insert(u"storageProblem"_s, *problem);
        reply(successResponse(json));
    });
}

void ControlServer::answer(const QJsonObject &request, const Reply &reply)
{
    const QString command = request.value(QLatin1String("command")).toString();
    if (command == QLatin1String("status")) {
        status(reply);
    } else if (command == QLatin1String("threads")) {
        whenReady(this, m_services.monitor.threadNames(), [reply](const auto &threads) {
            if (!threads)
                return reply(errorResponse(threads.error()));
            QJsonArray names;
            for (const QString &name : *threads)
                names.append(name);
            reply(successResponse(QJsonObject{{u"threads"_s, names}}));
        });
    } else if (command == QLatin1String("queues")) {
        whenReady(this, m_services.monitor.queues(), [this, reply](const auto &queues) {
            reply(queues ? successResponse(queuesJson(*queues, m_services.channels.snapshots()))
                         : errorResponse(queues.error()));
        });
    } else if (command == u"broker" || command == u"as4" || command == u"index") {
        const auto work = [&services = m_services, command, request, actor = Actor::current()] {
            const ActorScope scope(actor);
            const ActionAnswer result = command == u"as4" ? answerAs4Request(services.as4, request)
                : command == u"index" ? answerIndexRequest(services.storage, request)
                                      : answerBrokerRequest(services.broker, request);
            return result ? successResponse(*result) : errorResponse(result.error());
        };
        whenReady(this, QtConcurrent::run(&m_blockingRequests, work), reply);
    } else if (command == QLatin1String("connector-action")) {
        answerActionRequest(this, m_services.channels, request,
                            [reply](const Result<QString> &text) {
                                reply(text ? successResponse(*text) : errorResponse(text.error()));
                            });
    } else if (command == QLatin1String("send")) {
        send(request, reply);
    } else if (command == QLatin1String("import")) {
        const auto accepted = importPartsFromNames(
            request.value(QLatin1String("accept")).toVariant().toStringList());
        if (!accepted)
            return reply(errorResponse(accepted.error()));
        const QByteArray xml = QByteArray::fromBase64(
            request.value(QLatin1String("xml")).toString().toLatin1());
        whenReady(this, m_services.channels.importUntrusted(xml, *accepted),
                  [reply](const Result<ImportOutcome> &outcome) {
                      if (!outcome) {
                          reply(errorResponse(outcome.error()));
                          return;
                      }
                      reply(successResponse(QJsonObject{
                          {u"channels"_s,
                           QJsonArray::fromStringList(
                               QStringList(outcome->channels.begin(), outcome->channels.end()))},
                          {u"skipped"_s, outcome->skipped},
                          {u"warnings"_s, QJsonArray::fromStringList(importWarnings(*outcome))}}));
                  });
    } else if (command == QLatin1String("alert")) {
        replyWhenDone(changeAlert(m_services.configuration,
                                  request.value(QLatin1String("verb")).toString(),
                                  request.value(QLatin1String("name")).toString()),
                      reply);
    } else if (command == QLatin1String("settings")) {
        replyWhenDone(changeSettings(m_services.configuration,
                                     request.value(QLatin1String("values")).toObject()),
                      reply);
    } else if (command.endsWith(QLatin1String("-certificate"))) {
        replyWhenDone(changeCertificates(m_services.configuration, request), reply);
    } else if (command.startsWith(QLatin1String("publisher-"))) {
        runPublisherRequest(m_services.publisher, request, this, reply);
    } else if (command.endsWith(QLatin1String("-resource"))) {
        replyWhenDone(changeResources(m_services.configuration, request), reply);
    } else if (command == QLatin1String("revert") || command == QLatin1String("clear-history")) {
        replyWhenDone(changeHistory(m_services.history, request), reply);
    } else if (command.endsWith(QLatin1String("-folder"))) {
        whenReady(this, changeFolder(m_services.folder, request),
                  [this, reply](const Result<void> &changed) {
                      reply(changed ? successResponse(folderStatusJson(m_services.folder.status()))
                                    : errorResponse(changed.error()));
                  });
    } else if (command == QLatin1String("java")) {
        replyWhenDone(changeChannelJava(m_services.channels, m_services.configuration, request),
                      reply);
    } else if (command == QLatin1String("record-event")) {
        const QJsonObject given = request.value(QLatin1String("attributes")).toObject();
        QMap<QString, QString> attributes;
        for (auto it = given.begin(); it != given.end(); ++it)
            attributes.insert(it.key(), it.value().toString());
        replyWhenDone(m_services.monitor.recordEvent(
                          request.value(QLatin1String("name")).toString(), attributes),
                      reply);
    } else if (command == QLatin1String("redeploy")) {
        whenReady(this, m_services.deployment.redeployAll(),
                  [reply](const std::vector<ChannelFailure> &failures) {
                      reply(failures.empty() ? successResponse(QJsonValue())
                                             : errorResponse(failures.front().error));
                  });
    } else if (command == QLatin1String("prune")) {
        prune(reply);
    } else if (command == QLatin1String("halt-pruner")) {
        m_services.messages.haltPruner();
        reply(successResponse(QJsonValue()));
    } else if (command == QLatin1String("pruner-settings")) {
        prunerSettings(request.value(QLatin1String("changes")).toObject(), reply);
    } else if (isMessageJob(command)) {
        const QString name = request.value(QLatin1String("channel")).toString();
        const ChannelId id = m_services.channels.channelIdByName(name);
        if (id.isEmpty())
            reply(errorResponse(
                {ErrorCode::NotFound, u"there is no channel named \"%1\""_s.arg(name)}));
        else
            messageJob(command, id, request, reply);
    } else {
        lifecycle(command, request, reply);
    }
}

void ControlServer::messageJob(const QString &command, const ChannelId &id,
                               const QJsonObject &request, const Reply &reply)
{
    const auto answerDone = [reply](const Result<void> &outcome) {
        reply(outcome ? successResponse(QJsonValue()) : errorResponse(outcome.error()));
    };
    const MessageSelection messages = selectionFromJson(
        id, request.value(QLatin1String("messages")).toObject());
    const std::optional<std::vector<MetaDataId>> destinations = numbersFromJson(
        request.value(QLatin1String("destinations")));
    if (command == QLatin1String("reprocess")) {
        const bool overwrites = request.value(QLatin1String("overwrite")).toBool();
        reply.afterJob(
            m_services.messages.reprocess({messages, destinations,
                                           overwrites ? ReprocessRequest::Target::Overwrite
                                                      : ReprocessRequest::Target::NewMessages}),
            jobJson);
    } else if (command == QLatin1String("readdress")) {
        const QJsonValue destination = request.value(QLatin1String("destination"));
        if (destination.isUndefined())
            reply.afterJob(m_services.messages.outdatedQueues({id}), outdatedQueuesJson);
        else
            reply.afterJob(m_services.messages.readdressQueue(id, destination.toInt()), jobJson);
    } else if (command == QLatin1String("retry")) {
        replyWhenDone(m_services.deployment.retryQueue(
                          id, request.value(QLatin1String("destination")).toInt()),
                      reply);
    } else if (command == QLatin1String("import-messages")) {
        QStringList files;
        for (const QJsonValue &file : request.value(QLatin1String("files")).toArray())
            files << file.toString();
        const QString password = request.value(QLatin1String("password")).toString();
        reply.afterJob(m_services.messages.importMessages(id, files, password), jobJson);
    } else if (command == QLatin1String("delete-messages")
               && request.value(QLatin1String("dryRun")).toBool()) {
        const DeleteRequest deletion{messages, destinations};
        const bool keepsRunning = !request.value(QLatin1String("all")).toBool()
            && std::ranges::any_of(m_services.channels.snapshots(),
                                   [&id](const ChannelSnapshot &channel) {
                                       return channel.id == id
                                           && (channel.state == ChannelState::Started
                                               || channel.state == ChannelState::Paused);
                                   });
        countUndeliveredDeletions(m_services.messages, deletion,
                                  keepsRunning ? UnprocessedMessages::Kept
                                               : UnprocessedMessages::Deleted,
                                  this, [reply, deletion](const Result<ConnectorCounts> &counts) {
                                      reply(counts ? successResponse(dryRunJson(deletion, *counts))
                                                   : errorResponse(counts.error()));
                                  });
    } else if (command == QLatin1String("delete-messages")
               && request.value(QLatin1String("all")).toBool()) {
        const bool restarts = request.value(QLatin1String("restart")).toBool();
        whenReady(this,
                  m_services.messages.deleteAllMessages(
                      {id,
                       restarts ? DeleteAllRequest::WhenRunning::StopAndRestart
                                : DeleteAllRequest::WhenRunning::Refuse,
                       request.value(QLatin1String("clearStatistics")).toBool()}),
                  answerDone);
    } else if (command == QLatin1String("delete-messages")) {
        reply.afterJob(m_services.messages.deleteMessages({messages, destinations}),
                       [](qint64 count) { return QJsonObject{{u"done"_s, count}}; });
    } else {
        ClearStatisticsRequest clearing;
        clearing.channelId = id;
        clearing.connectors = numbersFromJson(request.value(QLatin1String("connectors")));
        clearing.channelTotals = !clearing.connectors;
        clearing.includeLifetime = request.value(QLatin1String("lifetime")).toBool();
        if (const QJsonValue statuses = request.value(QLatin1String("statuses"));
            statuses.isArray())
            clearing.statuses = selectionFromJson(id, request).query.statuses;
        whenReady(this, m_services.messages.clearStatistics(clearing), answerDone);
    }
}

void ControlServer::send(const QJsonObject &request, const Reply &reply)
{
    const QString name = request.value(QLatin1String("channel")).toString();
    const ChannelId id = m_services.channels.channelIdByName(name);
    if (id.isEmpty()) {
        reply(
            errorResponse({ErrorCode::NotFound, u"there is no channel named \"%1\""_s.arg(name)}));
        return;
    }
    RawMessage message;
    message.content = QByteArray::fromBase64(
        request.value(QLatin1String("content")).toString().toLatin1());
    const QJsonObject sourceMap = request.value(QLatin1String("sourceMap")).toObject();
    for (auto it = sourceMap.begin(); it != sourceMap.end(); ++it)
        message.sourceMap.insert(it.key(), it.value().toString());
    if (const QJsonValue destinations = request.value(QLatin1String("destinations"));
        destinations.isArray()) {
        message.destinationIds.emplace();
        for (const QJsonValue &destination : destinations.toArray())
            message.destinationIds->push_back(destination.toInt());
    }
    std::erase_if(m_sends, [](const auto &send) { return send.isFinished(); });
    whenReady(this, m_sends.emplace_back(m_services.messages.send(id, std::move(message))),
              [reply](const Result<SendOutcome> &outcome) {
                  if (!outcome) {
                      reply(errorResponse(outcome.error()));
                      return;
                  }
                  reply(successResponse(QJsonObject{
                      {u"messageId"_s, outcome->messageId},
                      {u"status"_s, statusName(outcome->status)},
                      {u"response"_s,
                       outcome->response ? QJsonValue(responseToJson(*outcome->response))
                                         : QJsonValue()}}));
              });
}

void ControlServer::prune(const Reply &reply)
{
    whenReady(this, m_services.messages.prune(),
              [reply](const Result<std::vector<PruneReport>> &reports) {
                  if (!reports) {
                      reply(errorResponse(reports.error()));
                      return;
                  }
                  QJsonArray channels;
                  for (const PruneReport &report : *reports)
                      channels.append(pruneJson(report));
                  reply(successResponse(QJsonObject{{u"channels"_s, channels}}));
              });
}

void ControlServer::prunerSettings(const QJsonObject &changes, const Reply &reply)
{
    whenReady(
        this, m_services.messages.prunerSettings(),
        [this, changes, reply, actor = Actor::current()](const Result<PrunerSettings> &now) {
            const ActorScope scope(actor);
            if (!now) {
                reply(errorResponse(now.error()));
                return;
            }
            PrunerSettings settings = *now;
            settings.enabled = changes.value(QLatin1String("enabled")).toBool(settings.enabled);
            settings.schedule =
                changes.value(QLatin1String("schedule")).toString(settings.schedule);
            settings.blockSize =
                changes.value(QLatin1String("blockSize")).toInt(settings.blockSize);
            settings.archives = changes.value(QLatin1String("archives")).toBool(settings.archives);
            settings.archiveFolder =
                changes.value(QLatin1String("archiveFolder")).toString(settings.archiveFolder);
            if (changes.contains(QLatin1String("eventDays"))) {
                const QJsonValue days = changes.value(QLatin1String("eventDays"));
                settings.eventDays = days.isNull() ? std::nullopt : std::optional(days.toInt());
            }
            const QJsonObject answer{{u"enabled"_s, settings.enabled},
                                     {u"schedule"_s, settings.schedule},
                                     {u"blockSize"_s, settings.blockSize},
                                     {u"archives"_s, settings.archives},
                                     {u"archiveFolder"_s, settings.archiveFolder},
                                     {u"eventDays"_s,
                                      settings.eventDays ? QJsonValue(*settings.eventDays)
                                                         : QJsonValue(QJsonValue::Null)}};
            whenReady(this, m_services.messages.setPrunerSettings(settings),
                      [reply, answer](const Result<void> &saved) {
                          reply(saved ? successResponse(answer) : errorResponse(saved.error()));
                      });
        });
}

void ControlServer::lifecycle(const QString &command, const QJsonObject &request,
                              const Reply &reply)
{

    static const std::map<QString, ChannelAction> operations{
        {u"deploy"_s, ChannelAction::Deploy}, {u"undeploy"_s, ChannelAction::Undeploy},
        {u"start"_s, ChannelAction::Start},   {u"stop"_s, ChannelAction::Stop},
        {u"pause"_s, ChannelAction::Pause},   {u"halt"_s, ChannelAction::Halt},
    };
    const auto operation = operations.find(command);
    if (operation == operations.end()) {
        reply(errorResponse({ErrorCode::Invalid, u"unknown command \"%1\""_s.arg(command)}));
        return;
    }
    const QString name = request.value(QLatin1String("channel")).toString();
    const ChannelId id = m_services.channels.channelIdByName(name);
    if (id.isEmpty()) {
        reply(
            errorResponse({ErrorCode::NotFound, u"there is no channel named \"%1\""_s.arg(name)}));
        return;
    }
    if (operation->second == ChannelAction::Deploy) {
        deploy(id, reply);
        return;
    }
    if (operation->second == ChannelAction::Start) {
        for (const ChannelSnapshot &channel : m_services.channels.snapshots()) {
            if (channel.id == id && channel.needsReview
                && channel.state == ChannelState::Undeployed) {
                reply(errorResponse(
                    {ErrorCode::Invalid,
                     u"channel \"%1\" was only imported; review it, then use deploy"_s.arg(name)}));
                return;
            }
        }
    }
    const QJsonValue destination = request.value(QLatin1String("destination"));
    const auto task = [&] {
        if (!destination.isDouble())
            return m_services.deployment.apply(operation->second, id);
        return command == QLatin1String("start")
            ? m_services.deployment.startConnector(id, destination.toInt())
            : m_services.deployment.stopConnector(id, destination.toInt());
    };
    replyWhenDone(task(), reply);
}

void ControlServer::deploy(const ChannelId &id, const Reply &reply)
{
    const auto replyWithWarnings = [reply](const std::vector<ChannelProblem> &problems) {
        QJsonArray warnings;
        for (const ChannelProblem &problem : problems) {
            if (problem.kind == ProblemKind::Setting)
                warnings.append(problem.sentence());
        }
        reply(successResponse(warnings));
    };
    whenReady(this, m_services.deployment.apply(ChannelAction::Deploy, id),
              [this, id, reply, replyWithWarnings](const Result<void> &deployed) {
                  const Result<ChannelConfig> config = m_services.channels.channelConfig(id);
                  if (deployed && config)
                      whenReady(this, m_services.channels.checkChannel(*config), replyWithWarnings);
                  else
                      reply(errorResponse(deployed ? config.error() : deployed.error()));
              });
}

void ControlServer::replyWhenDone(const QFuture<Result<void>> &future, const Reply &reply)
{
    whenReady(this, future, [reply](const Result<void> &outcome) {
        reply(outcome ? successResponse(QJsonValue()) : errorResponse(outcome.error()));
    });
}

} // namespace millrace

#include "moc_control_server.cpp"
