// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that control the channels of a running engine.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/names.h"
#include "app/cli/commands/workspace_check.h"
#include "app/cli/message_json.h"
#include "app/cli/message_selection.h"
#include "app/cli/monitor_json.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "app/cli/output/progress_line.h"
#include "engine/api/endpoint_service.h"
#include "engine/authoring/connector_forms.h"
#include "engine/base/literals.h"
#include "engine/base/stoppable_sleep.h"

#include <QJsonArray>

#include <limits>
#include <thread>

namespace millrace::commands {

namespace {

constexpr char acceptQueuesHelp[] = "Deploy even if that endangers a queue";

// Until it is destroyed, the thread tells the user whenever the channels wait for something else.
std::jthread reportWaiting(const EngineAccess &engine, const ChannelService &channels,
                           const std::vector<ChannelId> &ids)
{
    return std::jthread([&engine, &channels, ids](const std::stop_token &stop) {
        for (std::map<ChannelId, QString> reported;
             sleepUnlessStopped(std::chrono::seconds(2), stop);) {
            engine.refresh();
            for (const ChannelSnapshot &channel : channels.snapshots()) {
                const QString work =
                    QJsonValue(waitingForJson(channel)).toVariant().toStringList().join(u"; "_s);
                if (work.isEmpty() || std::ranges::count(ids, channel.id) == 0
                    || std::exchange(reported[channel.id], work) == work)
                    continue;
                const QString prefix = ids.size() == 1 ? QString() : u"%1: "_s.arg(channel.name);
                printError(prefix + u"waiting for %1; \"millrace halt\" interrupts it"_s.arg(work));
            }
        }
    });
}

Result<ExitCode> send(const CommandLine &line, EngineAccess &engine)
{
    RawMessage message;
    ASSIGN_OR_RETURN(message.content, readInput(line.files.first()));
    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return misused(destinations.error());

    if (!destinations->empty())
        message.destinationIds = *destinations;
    const auto sourceMap = sourceMapOption(line);
    if (!sourceMap)
        return misused(sourceMap.error());

    for (auto entry = sourceMap->begin(); entry != sourceMap->end(); ++entry)
        message.sourceMap.insert(entry.key(), entry->toString());

    // Only an isolated workspace needs the channel's settings, which take time to transfer.
    ASSIGN_OR_RETURN(const EngineServices first,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    const bool isIsolated = first.isolation == Isolation::Isolated;
    ASSIGN_OR_RETURN(const EngineServices services,
                     isIsolated ? engine.open(Need::RunningEngine) : Result<EngineServices>(first));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    if (isIsolated) {
        ASSIGN_OR_RETURN(const ChannelConfig config, services.channels.channelConfig(channel));
        const ValueMap given = std::exchange(message.sourceMap,
                                             authoring::sampleSourceMap(config.source));
        message.sourceMap.insert(given);
    }
    ASSIGN_OR_RETURN(const auto outcome,
                     awaitResult(services.messages.send(channel, std::move(message))));
    if (outcome.messageId == 0) {
        return Error{ErrorCode::Invalid,
                     u"the source has split the content as a batch, and found "
                     "no message after any header records"_s};
    }

    // Unlike the message, its trace has no content, so reading it is not audited as a view. A
    // channel that stores no messages has no outcome.
    const Result<MessageTrace> trace = awaitResult(
        services.monitor.trace(channel, outcome.messageId));
    printRecord(line,
                {{u"messageId"_s, outcome.messageId},
                 {u"outcome"_s,
                  trace ? QJsonValue(outcomeName(
                              trace->messages[size_t(trace->requested)].summary.outcome()))
                        : QJsonValue()},
                 {u"status"_s, statusName(outcome.status)},
                 {u"response"_s,
                  outcome.response ? QJsonValue(responseToJson(*outcome.response)) : QJsonValue()}},
                printJson);
    return ExitCode::Done;
}

Result<ExitCode> status(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    QJsonObject json;
    if (line.has(u"--threads"_s)) {
        ASSIGN_OR_RETURN(const auto names, awaitResult(services.monitor.threadNames()));
        json.insert(u"threads"_s,
                    QJsonArray::fromStringList(QStringList(names.begin(), names.end())));
        ASSIGN_OR_RETURN(const auto activities, awaitResult(services.monitor.threadActivities()));
        json.insert(u"activities"_s, activitiesJson(activities, services.channels.snapshots()));
    } else {
        ASSIGN_OR_RETURN(const Attention attention, awaitResult(services.monitor.attention()));
        engine.refresh(); // Counting can take seconds.
        ASSIGN_OR_RETURN(const auto problem, awaitResult(services.monitor.storageProblem()));
        json = statusJson(services.channels.snapshots(), attention);
        json.insert(u"undelivered"_s, undeliveredJson(attention.work));
        json.insert(u"attention"_s,
                    attentionJson(attention, services.channels.snapshots(),
                                  printsText(line) ? Audience::Reader : Audience::Script));
        if (!problem.isEmpty())
            json.insert(u"storageProblem"_s, problem);
        ASSIGN_OR_RETURN(const auto hasStandby, awaitResult(services.monitor.hasStandby()));
        if (hasStandby) {
            json.insert(u"standby"_s, *hasStandby);
            if (printsText(line))
                printOut(*hasStandby ? "A standby is watching.\n" : "No standby is watching.\n");
        }
        if (attention.isHeld) {
            json.insert(u"held"_s, true);
            if (printsText(line))
                printText(
                    u"This workspace was restored from a backup. Nothing runs until: millrace "
                    "release\n"_s);
        }
        const Result<FormerOutput> output = problem.isEmpty()
            ? awaitResult(services.endpoints.formerOutput())
            : FormerOutput();
        if (output && !output->channels.empty()) {
            json.insert(
                u"formerOutput"_s,
                QJsonObject{{u"folders"_s, QJsonArray::fromStringList(output->folders)},
                            {u"channels"_s, QJsonArray::fromStringList(output->channelNames)}});
            if (printsText(line))
                printText(formerOutputText(*output) + u'\n');
        }
    }

    if (services.isolation == Isolation::Isolated) {
        json.insert(u"isolated"_s, true);
        if (printsText(line))
            printOut("This workspace is isolated. See: millrace endpoints\n");
    }
    Listing(line, printJson).print(json);
    return ExitCode::Done;
}

QString pastTenseOf(ChannelAction action)
{
    switch (action) {
    case ChannelAction::Deploy: return u"Deployed"_s;
    case ChannelAction::Undeploy: return u"Undeployed"_s;
    case ChannelAction::Start: return u"Started"_s;
    case ChannelAction::Pause: return u"Paused"_s;
    case ChannelAction::Halt: return u"Halted"_s;
    default: return u"Stopped"_s;
    }
}

// Names each failure of an action on the channels `ids`, and counts the others.
ExitCode reportOutcomes(const EngineAccess &engine, ChannelAction action,
                        const std::vector<ChannelId> &ids,
                        const std::vector<ChannelFailure> &failures)
{
    engine.refresh();
    const std::vector<ChannelSnapshot> channels = engine.services().channels.snapshots();
    std::set<ChannelId> failedIds;
    for (const ChannelFailure &failure : failures) {
        const auto channel = findItemBy(channels, &ChannelSnapshot::id, failure.id);
        const QString &text = failure.error.message;
        printError(!channel || text.contains(u'"' + channel->name + u'"')
                       ? text
                       : u"%1: %2"_s.arg(channel->name, text));
        failedIds.insert(failure.id);
    }

    QStringList done;
    qsizetype started = 0;
    for (const ChannelSnapshot &channel : channels) {
        if (std::ranges::count(ids, channel.id) > 0 && !failedIds.contains(channel.id)) {
            done << channel.name;
            started += channel.state == ChannelState::Started;
        }
    }

    QString summary = pastTenseOf(action) + u' '
        + (ids.size() == 1 && done.size() == 1 ? done.first() : counted(done.size(), u"channel"_s));
    if (action == ChannelAction::Deploy && (ids.size() > 1 || started == 0))
        summary += u"; %1 started"_s.arg(started);
    if (failures.empty()) {
        printSuccess(summary);
        return ExitCode::Done;
    }

    return failed(
        {ErrorCode::Invalid, u"%1, %2 failed"_s.arg(summary, QString::number(failedIds.size()))});
}

// Prints the warnings of the review, and returns the endangered queues that the user accepts.
Result<QStringList> reviewDeployment(const CommandLine &line, const EngineServices &services,
                                     const std::vector<ChannelId> &ids)
{
    if (ids.empty())
        return QStringList();
    ASSIGN_OR_RETURN(const DeploymentReview review,
                     awaitResult(services.deployment.reviewSaved(ids)));
    const QStringList accepted = line.has(u"--accept-queues"_s) ? review.endangeredQueues
                                                                : QStringList();
    for (const QString &sentence : review.lostRoutes + accepted)
        printError(u"warning: "_s + sentence, LogLevel::Warning);
    return accepted;
}

// Starting a channel that is not deployed deploys it.
std::vector<ChannelId> channelsDeployedBy(ChannelAction action, const ChannelService &channels,
                                          const std::vector<ChannelId> &ids)
{
    std::vector<ChannelId> deployed;
    for (const ChannelSnapshot &channel : channels.snapshots()) {
        const bool isDeployed = action == ChannelAction::Deploy
            || (action == ChannelAction::Start && channel.state == ChannelState::Undeployed);
        if (isDeployed && std::ranges::count(ids, channel.id) > 0)
            deployed.push_back(channel.id);
    }
    return deployed;
}

void warnOfRelatedChannels(DeploymentService &deployment, ChannelAction action,
                           const std::vector<ChannelId> &ids)
{
    const auto related = awaitResult(deployment.relatedChannels(action, ids));
    if (!related) // The action itself reports an engine that cannot be reached.
        return;

    const bool starts = action == ChannelAction::Deploy || action == ChannelAction::Start;
    const QString subject = ids.size() == 1 ? u"this channel"_s : u"one of these channels"_s;
    const QString text = starts ? u"warning: %1 depends on \"%2\", which stays %3"_s
                                : u"warning: \"%2\" depends on %1, and stays %3"_s;
    for (const ChannelSnapshot &other : *related)
        printError(text.arg(subject, other.name, channelStateName(other.state).toLower()),
                   LogLevel::Warning);
}

Result<ExitCode> applyToChannels(const EngineAccess &engine, ChannelAction action,
                                 const std::vector<ChannelId> &ids,
                                 const QStringList &acceptedQueues = {})
{
    const EngineServices &services = engine.services();
    const std::vector<ChannelId> deployed = channelsDeployedBy(action, services.channels, ids);
    warnOfRelatedChannels(services.deployment, action, ids);
    std::vector<ChannelFailure> failures;
    {
        const ProgressLine progress("Working");
        std::jthread reporter;
        if (action != ChannelAction::Halt)
            reporter = reportWaiting(engine, services.channels, ids);
        if (ids.size() == 1) {
            const Result<void> done = awaitResult(
                services.deployment.apply(action, ids.front(), acceptedQueues));
            if (!done)
                failures.push_back({ids.front(), done.error()});
        } else {
            ASSIGN_OR_RETURN(
                failures, awaitResult(services.deployment.applyToSet(action, ids, acceptedQueues)));
        }
    }
    reportProblems(services, deployed, failures);
    if (ids.size() == 1 && !failures.empty())
        return failures.front().error;
    return reportOutcomes(engine, action, ids, failures);
}

// A large site takes seconds to send all of its channels to a command.
Result<EngineServices> attachToSelection(const CommandLine &line, EngineAccess &engine,
                                         rpc::Subscription subscription)
{
    const bool namesAll = !line.has(u"--group"_s) && !line.has(u"--tag"_s);
    return engine.open(Need::RunningEngine, subscription,
                       namesAll ? line.values(u"--channel"_s) : QStringList());
}

Result<ExitCode> deploy(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services,
                     attachToSelection(line, engine, rpc::Subscription::Everything));
    RETURN_IF_ERROR(checkLinkedFolder(line, services));
    ASSIGN_OR_RETURN(const auto ids, selectedChannels(line, services, DisabledMembers::Skipped));
    if (line.has(u"--enable"_s)) {
        for (const ChannelId &id : ids)
            RETURN_IF_ERROR(awaitResult(services.channels.setChannelEnabled(id, true)));
    }

    ASSIGN_OR_RETURN(const QStringList accepted, reviewDeployment(line, services, ids));
    return applyToChannels(engine, ChannelAction::Deploy, ids, accepted);
}

Result<ExitCode> redeploy(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::RunningEngine));
    RETURN_IF_ERROR(checkLinkedFolder(line, services));
    std::vector<ChannelId> enabled;
    for (const ChannelSnapshot &channel : services.channels.snapshots()) {
        if (channel.enabled)
            enabled.push_back(channel.id);
        else
            warnOfDisabledChannel(channel.name);
    }
    ASSIGN_OR_RETURN(const QStringList accepted, reviewDeployment(line, services, enabled));
    ASSIGN_OR_RETURN(const auto failures,
                     resultWithProgress("Redeploying", services.deployment.redeployAll(accepted)));
    reportProblems(services, enabled, failures);
    return reportOutcomes(engine, ChannelAction::Deploy, enabled, failures);
}

template<ChannelAction action>
Result<ExitCode> applyAction(const CommandLine &line, EngineAccess &engine)
{
    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return misused(destinations.error());
    const bool hasSeveral = selectsSeveralChannels(line);
    if (hasSeveral && !destinations->empty())
        return misused({ErrorCode::Invalid, u"--destination goes with one --channel"_s});
    const bool mayDeploy = action == ChannelAction::Start && destinations->empty();
    using enum rpc::Subscription;
    ASSIGN_OR_RETURN(
        const EngineServices services,
        attachToSelection(line, engine, mayDeploy || hasSeveral ? Everything : Status));
    ASSIGN_OR_RETURN(
        std::vector<ChannelId> ids,
        selectedChannels(line, services,
                         mayDeploy ? DisabledMembers::Skipped : DisabledMembers::Included));
    if (mayDeploy && !channelsDeployedBy(action, services.channels, ids).empty())
        RETURN_IF_ERROR(checkLinkedFolder(line, services));
    if (hasSeveral && !mayDeploy) { // Otherwise one that is not deployed would count as a failure.
        for (const ChannelSnapshot &channel : services.channels.snapshots()) {
            if (channel.state == ChannelState::Undeployed)
                std::erase(ids, channel.id);
        }
    }
    if (destinations->empty())
        return applyToChannels(engine, action, ids);

    const std::jthread reporter = reportWaiting(engine, services.channels, ids);
    const MetaDataId destination = destinations->back();
    RETURN_IF_ERROR(awaitResult(action == ChannelAction::Start
                                    ? services.deployment.startConnector(ids.front(), destination)
                                    : services.deployment.stopConnector(ids.front(), destination)));
    printSuccess(u"%1 destination %2"_s.arg(pastTenseOf(action)).arg(destination));
    return ExitCode::Done;
}

Result<ExitCode> deleteChannel(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::RunningEngine));
    const QString name = line.value(u"--channel"_s);
    ASSIGN_OR_RETURN(const ChannelId id, namedChannel(services.channels, name));
    ASSIGN_OR_RETURN(const Attention attention, awaitResult(services.monitor.attention()));
    const qint64 undelivered = attention.waitingIn(id) + attention.failedIn(id);
    if (attention.work.isUnknown(undelivered) && !line.has(u"--discard-undelivered"_s))
        return Error{ErrorCode::Busy, attention.work.problem};
    if (undelivered > 0 && !line.has(u"--discard-undelivered"_s)) {
        return Error{
            ErrorCode::Invalid,
            u"\"%1\" has %2 waiting or failed; --discard-undelivered deletes those too"_s.arg(
                name, counted(undelivered, u"message"_s))};
    }
    if (!line.has(u"--yes"_s)) {
        return Error{
            ErrorCode::Invalid,
            u"this deletes \"%1\" and all of its messages; confirm with --yes"_s.arg(name)};
    }
    return exitCodeOf(awaitResult(services.channels.removeChannel(id)));
}

Result<ExitCode> queues(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const UndeliveredWork work, awaitResult(services.monitor.undelivered()));
    const Result<std::vector<QueueState>> states = awaitResult(services.monitor.queues());
    // An incomplete count still prints what is known, with the reason.
    if (!work.problem.isEmpty())
        printError(u"warning: the list may be incomplete. "_s + work.problem, LogLevel::Warning);
    else if (!states)
        return states.error();

    QJsonObject json = queuesJson(states ? *states : std::vector<QueueState>(),
                                  services.channels.snapshots());
    json.insert(u"undelivered"_s, undeliveredJson(work));
    Listing(line, printJson).print(json);
    return ExitCode::Done;
}

Result<ExitCode> timings(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(auto rows, awaitResult(services.monitor.timings()));
    if (line.has(u"--channel"_s)) {
        ASSIGN_OR_RETURN(const ChannelId channel,
                         namedChannel(services.channels, line.value(u"--channel"_s)));
        std::erase_if(rows, [&](const ChannelTiming &row) { return row.channelId != channel; });
    }
    Listing(line, printJson).print(timingsJson(rows, services.channels.snapshots()));
    return ExitCode::Done;
}

Result<ExitCode> retry(const CommandLine &line, EngineAccess &engine)
{
    const auto destination = line.number(u"--destination"_s, std::nullopt, 1,
                                         std::numeric_limits<MetaDataId>::max());
    if (!destination)
        return misused(destination.error());
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    const auto id = MetaDataId(*destination);
    if (line.has(u"--continue"_s))
        return exitCodeOf(awaitResult(services.deployment.continueQueue(channel, id)));
    return exitCodeOf(awaitResult(services.deployment.retryQueue(channel, id)));
}

} // namespace

void addChannelControlCommands(CommandList &list)
{
    list.add(Topic::Channel, "status", status,
             "Print what needs attention, and the channels' states")
        .flag("--threads", "Print the threads and their messages instead")
        .example("status")
        .example("status --ssh millrace@server --json");
    list.add(Topic::Channel, "deploy", deploy, "Deploy channels")
        .channels()
        .ignoreFiles()
        .flag("--accept-queues", acceptQueuesHelp)
        .flag("--enable", "First enable the channels that --channel names")
        .example("deploy ADT Results")
        .example("deploy --group Laboratory");
    list.add(Topic::Channel, "undeploy", applyAction<ChannelAction::Undeploy>, "Undeploy channels")
        .channels()
        .example("undeploy --channel ADT");
    list.add(Topic::Channel, "redeploy", redeploy,
             "Undeploy all channels and deploy the enabled ones")
        .ignoreFiles()
        .flag("--accept-queues", acceptQueuesHelp)
        .example("redeploy");
    list.add(Topic::Channel, "start", applyAction<ChannelAction::Start>,
             "Start channels or a destination")
        .channels()
        .option("--destination", "N", "Start only this destination")
        .ignoreFiles()
        .example("start --tag inbound")
        .example("start --channel ADT --destination 2");
    list.add(Topic::Channel, "stop", applyAction<ChannelAction::Stop>,
             "Stop channels or a destination")
        .channels()
        .option("--destination", "N", "Stop only this destination; it must have a queue")
        .example("stop --group Laboratory")
        .example("stop --channel ADT --destination 2");
    list.add(Topic::Channel, "pause", applyAction<ChannelAction::Pause>,
             "Stop the source connectors of channels")
        .channels()
        .example("pause --channel ADT");
    list.add(Topic::Channel, "halt", applyAction<ChannelAction::Halt>,
             "Stop channels, interrupting their messages")
        .channels()
        .example("halt --channel ADT");
    list.add(Topic::Channel, "delete-channel", deleteChannel, "Delete a channel and its messages")
        .channel()
        .flag("--yes", "Confirm it; the messages cannot be restored")
        .flag("--discard-undelivered", "Also if messages are waiting or have failed")
        .success("Deleted the channel")
        .example("delete-channel --channel Tutorial --yes");
    list.add(Topic::Channel, "timings", timings, "Print the time spent in each stage and step")
        .option("--channel", "NAME", "Print only this channel")
        .example("timings --channel ADT");
    list.add(Topic::Queue, "queues", queues,
             "Print the queues with their last errors and next attempts")
        .example("queues");
    list.add(Topic::Queue, "retry", retry, "Make a destination's queue try again now")
        .channel()
        .option("--destination", "N", "The destination (required)")
        .flag("--continue", "Also let a held queue give up messages again")
        .success("The queue tries again now")
        .example("retry --channel ADT --destination 2");
    list.add(Topic::Message, "send", send, "Send a file or standard input to a channel",
             {" FILE|-", 1, 1})
        .channel()
        .destinations()
        .option("--source-map", "KEY=VALUE", "Add a source map entry (repeatable)")
        .example("send --channel ADT admission.hl7");
}

} // namespace millrace::commands
