// SPDX-License-Identifier: GPL-3.0-or-later
// Bulk operations on stored messages.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/message_queries.h"
#include "app/cli/message_json.h"
#include "app/cli/message_selection.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "app/cli/output/progress_line.h"
#include "app/cli/output/reprocess_plan_output.h"
#include "engine/api/message_deletion.h"
#include "engine/base/literals.h"
#include "engine/services/engine.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <csignal>

namespace millrace::commands {

namespace {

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

QJsonObject jobJson(const JobOutcome &outcome)
{
    QJsonArray failures;
    for (const MessageFailure &failure : outcome.failures)
        failures.append(
            QJsonObject{{u"messageId"_s, failure.messageId}, {u"reason"_s, failure.reason}});
    return {{u"done"_s, outcome.done},
            {u"failed"_s, outcome.failed},
            {u"skipped"_s, outcome.skipped},
            {u"endedInError"_s, outcome.endedInError},
            {u"delivered"_s, outcome.delivered},
            {u"filtered"_s, outcome.filtered},
            {u"waiting"_s, outcome.waiting},
            {u"scriptsRanAgain"_s, outcome.scriptsRanAgain},
            {u"leftOpen"_s, outcome.leftOpen},
            {u"remaining"_s, outcome.remaining},
            {u"job"_s, outcome.jobId},
            {u"failures"_s, failures},
            {u"endedBecause"_s, outcome.abortReason}};
}

QJsonObject storedJobJson(const ReprocessJob &job, const QHash<ChannelId, QString> &channelNames)
{
    // In the order of ReprocessResult.
    constexpr const char *resultNames[] = {"accepted", "waiting",          "filtered",
                                           "not-sent", "refused",          "may-have-arrived",
                                           "failed",   "no-longer-stored", "left-out"};
    const bool repairs = job.recipients == ReprocessRequest::Recipients::Undelivered;
    const QString kind = repairs ? u"repair"_s : u"resend"_s;
    QJsonObject results;
    QStringList summary;
    for (const auto &[result, count] : job.results) {
        const QLatin1String name(resultNames[int(result)]);
        results.insert(name, count);
        summary += u"%1 %2"_s.arg(count).arg(name);
    }

    QJsonArray ids;
    QStringList names;
    for (const ChannelId &id : job.channelIds) {
        ids.append(id);
        names += channelNames.value(id, id);
    }

    return {{u"id"_s, job.id},
            {u"state"_s, jobStateName(job.state)},
            {u"reason"_s, job.reason},
            {u"kind"_s, kind},
            {u"way"_s, job.way ? QJsonValue(reprocessWayName(*job.way)) : QJsonValue()},
            {u"created"_s, timestampToJson(job.created)},
            {u"updated"_s, timestampToJson(job.updated)},
            {u"channelId"_s, job.channelIds.front()},
            {u"channelIds"_s, ids},
            {u"channel"_s, names.join(u", "_s)},
            {u"destinations"_s, QJsonArray::fromStringList(job.destinationNames)},
            {u"total"_s, job.total},
            {u"handled"_s, job.handled()},
            {u"results"_s, results},
            {u"summary"_s, summary.join(u", "_s)}};
}

// Only a search needs the definitions of the channels.
rpc::Subscription subscriptionForSelection(const CommandLine &line)
{
    return line.has(u"--query"_s) ? rpc::Subscription::Everything : rpc::Subscription::Status;
}

QJsonObject dryRunJson(const ConnectorCounts &counts)
{
    QJsonArray rows;
    for (const auto &[connector, count] : counts)
        rows.append(QJsonObject{{u"metaDataId"_s, connector}, {u"count"_s, count}});
    return {{u"undelivered"_s, rows}, {u"exact"_s, true}};
}

std::optional<std::vector<MetaDataId>> unlessEmpty(const std::vector<MetaDataId> &connectors)
{
    return connectors.empty() ? std::nullopt : std::optional(connectors);
}

// Returns the first line of --password-file, or an empty string without that option.
Result<QString> archivePassword(const CommandLine &line)
{
    if (!line.has(u"--password-file"_s))
        return QString();
    ASSIGN_OR_RETURN(const QByteArray content, readInput(line.value(u"--password-file"_s)));
    const QString password = QString::fromUtf8(content).remove(u'\r').section(u'\n', 0, 0);
    if (password.isEmpty())
        return Error{ErrorCode::Invalid, u"The first line of the password file is empty"_s};
    return password;
}

// Prints the job's result. The exit code is 1 if a message failed or the job ended early.
Result<ExitCode> finishJob(const CommandLine &line, const QFuture<Result<JobOutcome>> &job)
{
    ASSIGN_OR_RETURN(const auto outcome, awaitResult(job));
    printRecord(line, jobJson(outcome), printJson, {{u"job"_s, MemberFormat::OptionalId}});
    return outcome.failed == 0 && outcome.abortReason.isEmpty() ? ExitCode::Done : ExitCode::Failed;
}

// Global because a signal handler has no context.
volatile std::sig_atomic_t isCancelRequested = 0;

// Like finishJob(), for a stored job. SIGINT and SIGTERM cancel it after the current message, and a
// second signal ends the command at once.
Result<ExitCode> finishReprocessing(const CommandLine &line,
                                    const std::function<QFuture<Result<JobOutcome>>()> &start)
{
    struct sigaction action = {};
    action.sa_handler = [](int) { isCancelRequested = 1; };
    action.sa_flags = int(SA_RESETHAND | SA_RESTART);
    for (const int number : {SIGINT, SIGTERM})
        ::sigaction(number, &action, nullptr);
    QFuture<Result<JobOutcome>> job = start();
    // A short job should end at once, and a long one should not keep this process busy.
    std::chrono::milliseconds pause{5};
    constexpr std::chrono::milliseconds longestPause{50};
    for (ProgressLine progress("Reprocessing"); !job.isFinished();) {
        if (isCancelRequested && !job.isCanceled()) {
            job.cancel();
            printError(u"canceling after the current message"_s, LogLevel::Warning);
        }
        progress.setProgress(job.progressValue(), job.progressMaximum());
        std::this_thread::sleep_for(std::min(pause++, longestPause));
    }

    if (job.resultCount() == 0) {
        return Error{ErrorCode::Stopped,
                     u"the job was canceled; the command \"jobs\" says what it has sent, and "
                     "\"reprocess --resume JOB\" sends the rest"_s};
    }

    if (const Result<JobOutcome> outcome = job.result();
        outcome && !outcome->abortReason.isEmpty()) {
        printError(u"%1; \"reprocess --resume %2\" sends the rest"_s.arg(
            outcome->abortReason, QString::number(outcome->jobId)));
    } else if (outcome && outcome->endedInError > 0) {
        printError(withCount(outcome->endedInError,
                             u"warning: %1 {message has|messages have} ended in an error"_s),
                   LogLevel::Warning);
    }
    if (const Result<JobOutcome> outcome = job.result();
        outcome && outcome->abortReason.isEmpty() && outcome->remaining > 0) {
        printError(
            u"the job is paused; \"reprocess --resume %1\" sends the rest"_s.arg(outcome->jobId),
            LogLevel::Warning);
    }
    ASSIGN_OR_RETURN(const ExitCode code, finishJob(line, job));
    if (const JobOutcome outcome = *job.result(); outcome.done == 0 && outcome.leftOpen > 0) {
        return Error{
            ErrorCode::Invalid,
            u"nothing was sent, because no stored content can be sent; use --process-again"_s};
    }
    return code;
}

Result<ConnectorCounts> countUndelivered(const CommandLine &line, const EngineServices &services,
                                         const DeleteRequest &request)
{
    const auto channel = findItemBy(services.channels.snapshots(), &ChannelSnapshot::id,
                                    request.messages.query.channelId);
    const bool keepsRunning = !line.has(u"--all"_s) && channel
        && (channel->state == ChannelState::Started || channel->state == ChannelState::Paused);
    std::optional<Result<ConnectorCounts>> result;
    QEventLoop loop;
    countUndeliveredDeletions(services.messages, request,
                              keepsRunning ? UnprocessedMessages::Kept
                                           : UnprocessedMessages::Deleted,
                              &loop, [&](const Result<ConnectorCounts> &counts) {
                                  result = counts;
                                  loop.quit();
                              });
    if (!result)
        loop.exec();
    return result.value_or(Error{ErrorCode::Stopped, u"the command was interrupted"_s});
}

void warnOfUndelivered(const ConnectorCounts &undelivered)
{
    QStringList counts;
    for (const auto &[id, count] : undelivered) {
        counts << u"%1 of %2"_s.arg(count).arg(
            id == sourceMetaDataId ? u"the source"_s : u"destination %1"_s.arg(id));
    }
    if (!counts.isEmpty()) {
        printError(u"warning: this deletes undelivered messages: %1"_s.arg(counts.join(u", "_s)),
                   LogLevel::Warning);
    }
}

// Says how many matches of `query` a deletion spares because they are unfinished.
Result<void> warnOfUnfinished(MessageService &messages, MessageQuery query)
{
    query.isProcessed = false;
    query.limit = 2000;
    size_t count = 0;
    while (true) {
        ASSIGN_OR_RETURN(const MessagePage page, awaitResult(messages.findMessages(query)));
        count += page.messages.size();
        if (!page.more)
            break;
        query.before = page.messages.back().messageId;
    }
    if (count > 0)
        printError(u"warning: %1 unfinished messages match, but are not deleted"_s.arg(count),
                   LogLevel::Warning);
    return {};
}

// Applies the options that choose among the selected messages.
Result<void> readRepairChoices(const CommandLine &line, ReprocessRequest &request)
{
    for (const QString &option : {u"--include"_s, u"--exclude"_s}) {
        for (const QString &name : line.values(option)) {
            if (name == "possibly-replaced"_L1) {
                using enum ReprocessRequest::PossiblyReplaced;
                request.possiblyReplaced = option == "--include"_L1 ? Send : HoldBack;
                continue;
            }
            if (name == "waiting"_L1) {
                using enum ReprocessRequest::Waiting;
                request.waiting = option == "--include"_L1 ? Include : LeaveOut;
                continue;
            }
            if (name == "taken-out"_L1) {
                using enum ReprocessRequest::TakenOut;
                request.takenOut = option == "--include"_L1 ? Include : LeaveOut;
                continue;
            }
            const std::optional<SendResult> result = sendResultFromName(name);
            if (!result)
                return Error{
                    ErrorCode::Invalid,
                    option
                        + u" takes not-sent, refused, may-have-arrived, accepted, possibly-replaced, waiting or taken-out"_s};
            if (option == "--include"_L1)
                request.results.insert(*result);
            else
                request.results.erase(*result);
        }
    }

    if (line.has(u"--key-column"_s))
        request.keyColumn = line.value(u"--key-column"_s);
    if (line.has(u"--leave-out-outdated"_s))
        request.outdated = ReprocessRequest::Outdated::LeaveOut;
    if (line.has(u"--include-resent"_s))
        request.alreadyResent = ReprocessRequest::AlreadyResent::Send;
    if (line.has(u"--only-first"_s))
        request.extent = ReprocessRequest::Extent::FirstMessage;
    if (line.has(u"--dry-run"_s))
        request.preview = ReprocessRequest::Preview::Run;
    request.confirmedServers = line.values(u"--confirm-server"_s);
    return {};
}

std::optional<ReprocessWay> chosenWay(const CommandLine &line)
{
    if (line.has(u"--stored-content"_s))
        return ReprocessWay::StoredContent;
    if (line.has(u"--process-again"_s))
        return ReprocessWay::ProcessAgain;
    return std::nullopt;
}

// Returns a repair, a resend, or both if the command resends and also names a way. The messages are
// not set.
Result<std::vector<ReprocessRequest>> reprocessRequests(const CommandLine &line)
{
    using Recipients = ReprocessRequest::Recipients;
    ASSIGN_OR_RETURN(const auto destinations, connectorNumbers(line, u"--destination"_s));
    ReprocessRequest request{.messages = {},
                             .destinations = unlessEmpty(destinations),
                             .recipients = Recipients::Undelivered,
                             .way = chosenWay(line)};

    const bool resends = line.has(u"--resend"_s);
    if (resends && !request.way) { // The user asks for duplicates.
        request.results.insert({SendResult::MayHaveArrived, SendResult::Accepted});
        request.waiting = ReprocessRequest::Waiting::Include;
    }
    RETURN_IF_ERROR(readRepairChoices(line, request));
    if (!resends) {
        if (line.has(u"--overwrite"_s))
            request.way = ReprocessWay::ProcessAgain;
        return std::vector{request};
    }

    ReprocessRequest resend = request.way ? copiesBeside(request) : request;
    resend.recipients = Recipients::All;
    if (line.has(u"--overwrite"_s))
        resend.target = ReprocessRequest::Target::Overwrite;
    return request.way ? std::vector{request, resend} : std::vector{resend};
}

// Returns the command that is running, as it could be typed into a shell.
QString typedCommand()
{
    static const QRegularExpression plain(uR"(\A[\w@%+=:,./-]+\z)"_s);
    QStringList words = QCoreApplication::arguments();
    for (QString &word : words) {
        if (!word.contains(plain))
            word = u"'%1'"_s.arg(word.replace(u'\'', uR"('\'')"_s));
    }
    return words.join(u' ');
}

// Prints the command for each possible way, with the facts that speak against it. Without `plans`,
// both are possible.
ExitCode askForWay(const std::vector<ReprocessPlan> &plans,
                   const std::vector<ChannelSnapshot> &channels)
{
    const std::pair<ReprocessWay, QString> ways[] = {
        {ReprocessWay::StoredContent,
         u"If the problem was at the receiver, or with its address or password, send the stored content:"_s},
        {ReprocessWay::ProcessAgain,
         u"If you have changed the channel, or later steps wait for this delivery, process again:"_s}};

    const bool hasChoice = canSendStoredContent(plans);
    QString text = hasChoice
        ? u"nothing was sent, because you have to choose how; --dry-run shows a preview"_s
        : u"nothing was sent, because you have to confirm the following; --dry-run shows a preview"_s;
    for (const auto &[way, heading] : ways) {
        if (!hasChoice && way == ReprocessWay::StoredContent)
            continue;
        text += u"\n\n%1\n  %2 --%3"_s.arg(hasChoice ? heading
                                                     : u"To process the messages again:"_s,
                                           typedCommand(), reprocessWayName(way));
        for (const ReprocessPlan &plan : plans) {
            const auto channel = findItemBy(channels, &ChannelSnapshot::id, plan.channelId);
            const QString place = channel && plans.size() > 1 ? u"%1: "_s.arg(channel->name)
                                                              : u""_s;
            for (const QString &fact : factsAgainst(way, plan, channels))
                text += u"\n  - "_s + place + fact;
        }
    }
    return misused({ErrorCode::Invalid, text});
}

// Returns the options that are missing before stored content can be sent with the new credentials.
QStringList missingConfirmations(const ReprocessRequest &request,
                                 const std::vector<ReprocessPlan> &plans)
{
    QStringList options;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[server, count] : plan.storedContent.serversToConfirm) {
            if (request.way == ReprocessWay::StoredContent
                && !request.confirmedServers.contains(server))
                options += u"--confirm-server "_s + server;
        }
    }
    options.removeDuplicates();
    return options;
}

Result<ExitCode> resumeJob(const CommandLine &line, EngineAccess &engine)
{
    const auto id = line.number(u"--resume"_s, std::nullopt, 1, std::numeric_limits<int>::max());
    if (!id)
        return misused(id.error());
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));

    const std::optional<ReprocessWay> way = chosenWay(line);
    return finishReprocessing(line, [&] { return services.messages.resumeReprocessing(*id, way); });
}

Result<ExitCode> cancelJob(const CommandLine &line, EngineAccess &engine)
{
    const auto id = line.number(u"--cancel"_s, std::nullopt, 1, std::numeric_limits<int>::max());
    if (!id)
        return misused(id.error());
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    RETURN_IF_ERROR(awaitResult(services.messages.cancelReprocessing(*id)));
    printSuccess(u"Job %1 is canceled, and begins no further message"_s.arg(*id));
    return ExitCode::Done;
}

Result<ExitCode> listJobs(const CommandLine &line, EngineAccess &engine)
{
    if (line.has(u"--cancel"_s))
        return cancelJob(line, engine);

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Inspect, rpc::Subscription::Status));
    std::vector<ChannelId> channels;
    if (line.has(u"--channel"_s)) {
        ASSIGN_OR_RETURN(channels.emplace_back(),
                         namedChannel(services.channels, line.value(u"--channel"_s)));
    }

    ASSIGN_OR_RETURN(
        const auto jobs,
        awaitResult(services.messages.reprocessJobs(channels, std::numeric_limits<int>::max())));
    QHash<ChannelId, QString> names;
    for (const ChannelSnapshot &channel : services.channels.snapshots())
        names.insert(channel.id, channel.name);
    QJsonArray rows;
    for (const ReprocessJob &job : jobs)
        rows.append(storedJobJson(job, names));
    const auto printArray = [](const QJsonObject &record) {
        const QByteArray json =
            QJsonDocument(record[u"jobs"].toArray()).toJson(QJsonDocument::Compact);
        printOut(json);
    };

    Listing(line, printArray).print({{u"jobs"_s, rows}});
    return ExitCode::Done;
}

Result<ExitCode> reprocess(const CommandLine &line, EngineAccess &engine)
{
    if (line.has(u"--resume"_s))
        return resumeJob(line, engine);

    const auto selection = messageSelection(line);
    if (!selection)
        return misused(selection.error());

    Result<std::vector<ReprocessRequest>> requests = reprocessRequests(line);
    if (!requests)
        return misused(requests.error());

    const bool onlyPlans = line.has(u"--dry-run"_s);
    // A plan depends on the deployed version and on the running jobs.
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(onlyPlans ? Need::Inspect : Need::RunningEngine,
                                 subscriptionForSelection(line)));
    ASSIGN_OR_RETURN(const MessageSelection messages, inNamedChannel(line, services, *selection));
    for (ReprocessRequest &each : *requests) {
        each.messages = messages;
        const bool isById = messages.ids || !messages.query.ids.empty();
        if (isById && !line.values(u"--exclude"_s).contains(u"taken-out"))
            each.takenOut = ReprocessRequest::TakenOut::Include;
        if (!each.destinations)
            each.destinations = unlessEmpty(messages.query.destinations());
    }
    ASSIGN_OR_RETURN(const auto plans,
                     resultWithProgress("Planning", services.messages.planReprocess(*requests)));

    // This is only for the output. The job makes sure by itself that no choice is needed.
    ReprocessRequest request = requests->front();
    if (!request.way)
        request.way = preselectedWay(plans);
    const std::vector<ChannelSnapshot> channels = services.channels.snapshots();
    warnOfVersions(request, plans, channels);
    if (onlyPlans) {
        printRecord(line, reprocessPlansJson(plans, request.way), printJson,
                    reprocessPlansLayout());
        return ExitCode::Done;
    }

    RETURN_IF_ERROR(checkClock(earliestStartOf(plans)));
    const auto lacksKeyColumn = [](const ReprocessPlan &each) {
        return each.keyColumn.isEmpty() && each.messages > 0;
    };
    if (request.outdated == ReprocessRequest::Outdated::LeaveOut
        && std::ranges::any_of(plans, lacksKeyColumn))
        return misused(
            {ErrorCode::Invalid, u"--leave-out-outdated needs --key-column in this channel"_s});

    if (!request.way)
        return askForWay(plans, channels);
    if (const QStringList missing = missingConfirmations(request, plans); !missing.isEmpty()) {
        return misused(
            {ErrorCode::Invalid,
             u"nothing was sent, because the credentials have changed, and the stored content goes "
             "to the server that a variable had supplied then. If the server has changed too, use "
             "--process-again. Otherwise add %1"_s.arg(missing.join(u' '))});
    }

    for (const ReprocessPlan &each : plans) {
        warnOfPlan(request, each, channels);
        if (requests->size() == 1)
            warnOfEmptyRepair(each);
    }
    requests->front().plannedVersions = versionsOf(plans);
    return finishReprocessing(line, [&] {
        return requests->size() == 1 ? services.messages.reprocess(requests->front())
                                     : services.messages.reprocessChannels(*requests);
    });
}

Result<ExitCode> resolveMessages(const CommandLine &line, EngineAccess &engine)
{
    const auto selection = messageSelection(line);
    if (!selection)
        return misused(selection.error());
    using enum ResolveRequest::Action;
    ResolveRequest request{{}, line.has(u"--reopen"_s) ? Reopen : Resolve, line.value(u"--note"_s)};
    if (request.action == Resolve && request.note.trimmed().isEmpty())
        return misused({ErrorCode::Invalid, u"resolve needs --note TEXT or --reopen"_s});
    if (line.has(u"--warnings"_s))
        request.subject = ResolveRequest::Subject::Warnings;
    else if (line.has(u"--failures"_s))
        request.subject = ResolveRequest::Subject::Failures;

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, subscriptionForSelection(line)));
    ASSIGN_OR_RETURN(request.messages, inNamedChannel(line, services, *selection));
    ASSIGN_OR_RETURN(const qint64 count,
                     resultWithProgress("Marking", services.messages.resolve(request)));
    if (request.action == Resolve && request.messages.ids) {
        const TakeOutRequest counting{request.messages, {}, TakeOutRequest::Action::OnlyCount};
        ASSIGN_OR_RETURN(const auto queues,
                         awaitResult(services.messages.takeOutOfQueue(counting)));
        for (const TakenOut &queue : queues) {
            printError(u"warning: the queue of \"%1\" keeps %2; to stop the attempts, use "
                       "\"millrace take-out\""_s.arg(queue.destinationName,
                                                     counted(queue.messages, u"message"_s)),
                       LogLevel::Warning);
        }
        if (count == 0 && !queues.empty())
            return Error{ErrorCode::Invalid,
                         u"Nothing was resolved, because the messages are still waiting"_s};
    }
    printDone(line, u"Changed"_s, count, u"message"_s);
    return ExitCode::Done;
}

Result<ExitCode> takeOut(const CommandLine &line, EngineAccess &engine)
{
    const auto selection = messageSelection(line);
    if (!selection)
        return misused(selection.error());
    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return misused(destinations.error());

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, subscriptionForSelection(line)));
    TakeOutRequest request{{}, unlessEmpty(*destinations)};
    ASSIGN_OR_RETURN(request.messages, inNamedChannel(line, services, *selection));
    if (line.has(u"--dry-run"_s))
        request.action = TakeOutRequest::Action::OnlyCount;
    ASSIGN_OR_RETURN(const std::vector<TakenOut> queues,
                     resultWithProgress("Taking out", services.messages.takeOutOfQueue(request)));

    QJsonArray rows;
    for (const TakenOut &queue : queues) {
        rows.append(QJsonObject{{u"destination"_s, queue.metaDataId},
                                {u"messages"_s, queue.messages},
                                {u"overtaking"_s, queue.overtaking}});
    }
    if (queues.empty())
        printError(u"warning: none of these messages is queued"_s, LogLevel::Warning);
    printRecord(line, {{u"queues"_s, rows}}, printJson);
    return ExitCode::Done;
}

Result<ExitCode> readdress(const CommandLine &line, EngineAccess &engine)
{
    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return misused(destinations.error());
    if (destinations->size() > 1)
        return misused(Error{ErrorCode::Invalid, u"--destination can be given only once"_s});
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    if (!destinations->empty())
        return finishJob(line, services.messages.readdressQueue(channel, destinations->front()));
    ASSIGN_OR_RETURN(const auto outdated, awaitResult(services.messages.outdatedQueues({channel})));
    printRecord(line, outdatedQueuesJson(outdated), printJson);
    return ExitCode::Done;
}

// Reads the engine's counts, because searching a long queue would take far longer than deleting
// it.
void warnOfAllUndelivered(MonitorService &monitor, const ChannelId &channel)
{
    const Result<UndeliveredWork> read = awaitResult(monitor.undelivered());
    const UndeliveredWork work = read ? *read : UndeliveredWork{.problem = read.error().message};
    QStringList counts;
    for (const UndeliveredItem &item : work.items) {
        if (item.channelId == channel && item.isConnectorQueue())
            counts << u"%1 in %2"_s.arg(QString::number(item.waiting + item.failed), item.name);
    }
    if (const auto own = findItemBy(work.channels, &ChannelAttention::channelId, channel);
        own && own->failed > 0)
        counts << u"%1 failed and not resolved"_s.arg(own->failed);
    if (!work.problem.isEmpty())
        counts << u"any that could not be counted. "_s + work.problem;
    if (!counts.isEmpty())
        printError(u"warning: this deletes undelivered messages: "_s + counts.join(u", "_s),
                   LogLevel::Warning);
}

Result<ExitCode> deleteMessages(const CommandLine &line, EngineAccess &engine)
{
    const auto selection = messageSelection(line);
    if (!selection)
        return misused(selection.error());

    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return misused(destinations.error());

    const bool all = line.has(u"--all"_s);
    if (!all && (line.has(u"--restart"_s) || line.has(u"--clear-statistics"_s)))
        return misused({ErrorCode::Invalid, u"--restart and --clear-statistics go with --all"_s});
    if (all && !destinations->empty())
        return misused({ErrorCode::Invalid, u"--destination does not go with --all"_s});
    if (all && line.has(u"--connector"_s))
        return misused({ErrorCode::Invalid, u"--connector does not go with --all"_s});

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, subscriptionForSelection(line)));
    DeleteRequest request{{}, unlessEmpty(*destinations)};
    ASSIGN_OR_RETURN(request.messages, inNamedChannel(line, services, *selection));
    const ChannelId channel = request.messages.query.channelId;

    // A running channel keeps its unfinished messages, and so must one whose engine is down.
    if (!engine.isAttached() && !all && !request.messages.ids
        && !request.messages.query.isProcessed) {
        // Like the count below, this must not keep a full disk from being freed.
        if (const auto warned = warnOfUnfinished(services.messages, request.messages.query);
            !warned)
            printError(u"warning: "_s + warned.error().message, LogLevel::Warning);
        request.messages.query.isProcessed = true;
    }

    if (line.has(u"--dry-run"_s)) {
        ASSIGN_OR_RETURN(const ConnectorCounts counts, countUndelivered(line, services, request));
        printRecord(
            line, dryRunJson(counts), printJson,
            {{u"undelivered"_s, MemberFormat::ListOrNone}, {u"exact"_s, MemberFormat::Hidden}});
        return ExitCode::Done;
    }

    if (all) {
        warnOfAllUndelivered(services.monitor, channel);
        using enum DeleteAllRequest::WhenRunning;
        return exitCodeOf(
            resultWithProgress("Deleting",
                               services.messages.deleteAllMessages(
                                   {channel, line.has(u"--restart"_s) ? StopAndRestart : Refuse,
                                    line.has(u"--clear-statistics"_s)})),
            u"Deleted all messages of the channel"_s);
    }

    // An error that also concerns the deletion is reported with it.
    if (const Result<ConnectorCounts> counts = countUndelivered(line, services, request))
        warnOfUndelivered(*counts);
    ASSIGN_OR_RETURN(const auto count,
                     resultWithProgress("Deleting", services.messages.deleteMessages(request)));
    printDone(line, u"Deleted"_s, count, u"message"_s);
    return ExitCode::Done;
}

Result<ExitCode> importMessages(const CommandLine &line, EngineAccess &engine)
{
    QStringList files;
    for (const QString &name : line.files) {
        const auto path = enginePath(line, name);
        if (!path)
            return misused(path.error());
        files << *path;
    }

    const Result<QString> password = archivePassword(line);
    if (!password)
        return failed(password.error());

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    const auto job = services.messages.importMessages(channel, files, *password);
    ASSIGN_OR_RETURN(const JobOutcome outcome, resultWithProgress("Importing", job));
    if (outcome.skipped > 0)
        printError(withCount(outcome.skipped, u"%1 {message|messages} had been imported before"_s),
                   LogLevel::Warning);
    if (outcome.missingAttachments > 0) {
        printError(
            u"warning: %1 attachments that the messages refer to are not in the files; export "
            "the messages with their attachments"_s.arg(outcome.missingAttachments),
            LogLevel::Warning);
    }

    if (outcome.foreign > 0)
        printError(u"%1 of the imported messages were exported from another channel"_s.arg(
                       outcome.foreign),
                   LogLevel::Warning);
    return finishJob(line, job);
}

Result<ExitCode> clearStatistics(const CommandLine &line, EngineAccess &engine)
{
    const auto connectors = connectorNumbers(line, u"--connector"_s);
    if (!connectors)
        return misused(connectors.error());
    const auto statuses = statusNames(line);
    if (!statuses)
        return misused(statuses.error());
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    ClearStatisticsRequest request;
    request.channelId = channel;
    request.connectors = unlessEmpty(*connectors);
    request.channelTotals = connectors->empty();
    request.includeLifetime = line.has(u"--lifetime"_s);
    if (!statuses->empty())
        request.statuses = *statuses;
    return exitCodeOf(awaitResult(services.messages.clearStatistics(request)));
}

Result<ExitCode> exportMessages(const CommandLine &line, EngineAccess &engine)
{
    if (const Result<void> named = checkSearchedChannels(line); !named)
        return misused(named.error());
    if (!line.has(u"--channel"_s) && (line.has(u"--id"_s) || line.has(u"--since"_s)))
        return misused({ErrorCode::Invalid, u"--id and --since go with --channel"_s});

    const auto selection = messageSelection(line);
    if (!selection)
        return misused(selection.error());

    ExportRequest request;
    const auto path = enginePath(line, line.files.first());
    if (!path)
        return misused(path.error());

    request.path = *path;
    request.existing = line.has(u"--replace"_s) ? ExistingFile::Replace : ExistingFile::Keep;
    const auto content = oneContent(line);
    if (!content)
        return misused(content.error());

    request.content = *content;
    const auto archive = archiveFormat(line);
    if (!archive)
        return misused(archive.error());

    request.archive = *archive;
    const Result<QString> password = archivePassword(line);
    if (!password)
        return failed(password.error());

    request.password = *password;
    const QString format = line.value(u"--format"_s, u"millrace"_s);
    if (format == u"oie")
        request.format = ExportRequest::Format::Oie;
    else if (format != u"millrace")
        return misused(
            {ErrorCode::Invalid, u"--format takes millrace or oie, not \"%1\""_s.arg(format)});
    if (line.has(u"--include-credentials"_s))
        request.credentials = ExportRequest::Credentials::Included;
    if (line.has(u"--deidentify"_s))
        request.patientData = ExportRequest::PatientData::Deidentified;
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ASSIGN_OR_RETURN(request.messages,
                     inSearchedChannels(line, services, *selection, SearchUse::Read));
    const auto outcome = resultWithProgress("Exporting", services.messages.exportMessages(request));
    if (!outcome)
        return failed(outcome.error());

    if (!printsText(line)) {
        QJsonObject answer{{u"done"_s, outcome->written}};
        if (outcome->leftOut > 0)
            answer.insert(u"leftOut"_s, outcome->leftOut);
        printJson(answer);
        return ExitCode::Done;
    }

    printDone(line, u"Exported"_s, outcome->written, u"message"_s);
    if (outcome->leftOut > 0) {
        const QString reason = request.isDeidentified() ? u"that could not be de-identified"_s
                                                        : u"without this content"_s;
        printError(u"Left out %1 %2"_s.arg(counted(outcome->leftOut, u"message"_s), reason),
                   LogLevel::Warning);
    }
    return ExitCode::Done;
}

} // namespace

void addMessageJobCommands(CommandList &list)
{
    list.add(Topic::Message, "reprocess", reprocess,
             "Repair failed messages in place, or resend messages")
        .selection()
        .destinations()
        .flag("--overwrite", "With --resend: add no messages. Otherwise like --process-again")
        .flag("--resend", "Send copies, also of what has been delivered")
        .option(
            "--include", "RESULT",
            "Add may-have-arrived, accepted, possibly-replaced, waiting or taken-out (repeatable)")
        .choices("may-have-arrived accepted possibly-replaced waiting taken-out")
        .option("--exclude", "RESULT",
                "Leave out what is not-sent, refused or taken-out (repeatable)")
        .choices("not-sent refused taken-out")
        .option("--key-column", "NAME", "The metadata column that identifies the patient")
        .flag("--leave-out-outdated", "Leave out what a newer delivered message has overtaken")
        .flag("--include-resent", "Also repeat what an unfinished resend has sent")
        .option("--confirm-server", "SERVER",
                "Let this server get changed credentials (repeatable)")
        .flag("--only-first", "Send the oldest message, and leave the job paused")
        .flag("--dry-run", "Only say what would go where, with a preview")
        .mode("--resume", "JOB", "Send the rest of a paused, canceled or interrupted job",
              OptionBuilder::Earlier::ExcludeIt)
        .flag("--stored-content", "Send the Sent content of the failures unchanged")
        .flag("--process-again", "Process the failures again from Raw")
        .exclusive("--stored-content", "--process-again")
        .exclusive("--stored-content", "--overwrite")
        .example("reprocess --channel ADT --status ERROR --from 2026-11-30 --dry-run");
    list.add(Topic::Message, "jobs", listJobs, "List the repairs and resends, with their results")
        .option("--channel", "NAME", "Only the jobs of this channel")
        .option("--cancel", "JOB", "Cancel a running or paused job, whoever has started it")
        .exclusive("--cancel", "--channel")
        .example("jobs --channel ADT");
    list.add(Topic::Message, "resolve", resolveMessages, "Mark failures and warnings as resolved")
        .selection()
        .option("--note", "TEXT", "How they were resolved")
        .flag("--reopen", "Mark them as open again")
        .flag("--failures", "Leave the warnings as they are")
        .flag("--warnings", "Leave the failures as they are")
        .exclusive("--failures", "--warnings")
        .exclusive("--note", "--reopen")
        .example("resolve --channel ADT --id 42 --note 'Entered by hand'");
    list.add(Topic::Message, "delete-messages", deleteMessages, "Delete stored messages")
        .selection()
        .destinations()
        .flag("--dry-run", "Only count the undelivered messages that would be deleted")
        .flag("--restart", "With --all: stop and restart a running channel")
        .flag("--clear-statistics", "With --all: reset the statistics too")
        .example("delete-messages --channel ADT --before 2026-01-01 --dry-run");
    list.add(Topic::Message, "export-messages", exportMessages,
             "Export messages to a file, or content to a folder", {" PATH", 1, 1})
        .searchedChannels()
        .messageFilters()
        .flag("--replace", "Replace an existing file or archive")
        .flag("--include-credentials", "Do not mask headers such as Authorization")
        .option("--content", "TYPE", "Export only this content, such as raw, sent or channelMap")
        .choices("raw processedRaw transformed encoded sent response responseTransformed "
                 "processedResponse sourceMap channelMap connectorMap responseMap")
        .option("--name", "PATTERN", "With --content: the file name pattern")
        .option("--format", "FORMAT", "For complete messages: millrace (the default) or oie")
        .exclusive("--format", "--content")
        .flag("--deidentify", "Write only HL7 v2 Raw content, without what identifies people")
        .exclusive("--deidentify", "--content")
        .exclusive("--deidentify", "--format")
        .exclusive("--deidentify", "--include-credentials")
        .option("--archive", "FORMAT", "Write an archive: zip, tar.gz or tar.bz2")
        .choices("zip tar.gz tar.bz2")
        .option("--password-file", "FILE", "With --archive zip: encrypt with this password")
        .example("export-messages --channel ADT --status ERROR failed.xml");
    list.add(Topic::Message, "import-messages", importMessages,
             "Import exported messages from files, folders or archives", fileList)
        .channel()
        .option("--password-file", "FILE", "The password of encrypted ZIP files")
        .example("import-messages --channel ADT failed.xml");
    list.add(Topic::Queue, "take-out", takeOut, "Take messages out of a queue, as failures")
        .selection()
        .destinations()
        .flag("--dry-run", "Only count them, and the messages that would overtake them")
        .example("take-out --channel ADT --id 42 --destination 1");
    list.add(Topic::Queue, "readdress", readdress,
             "List the queues that still use a former address")
        .channel()
        .option("--destination", "N", "Send this destination's queue to its current address")
        .example("readdress --channel ADT");
    list.add(Topic::Channel, "clear-statistics", clearStatistics,
             "Reset a channel's current statistics")
        .channel()
        .option("--connector", "N", "Only this connector (repeatable)")
        .option("--status", "STATUS", "Only this status (repeatable)")
        .choices("RECEIVED FILTERED SENT ERROR")
        .flag("--lifetime", "Reset the lifetime statistics too")
        .success("Cleared the statistics")
        .example("clear-statistics --channel ADT --status ERROR");
}

} // namespace millrace::commands
