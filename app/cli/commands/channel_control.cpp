// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that control the channels of a running engine.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/listing.h"
#include "app/cli/message_selection.h"
#include "app/cli/monitor_json.h"
#include "engine/base/literals.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/model/message_json.h"

#include <QJsonArray>

#include <limits>
#include <thread>

namespace millrace::commands {

namespace {

// Until it is destroyed, the thread tells the user whenever the channel waits for something else.
std::jthread reportWaiting(const EngineAccess &engine, const ChannelService &channels,
                           const ChannelId &id)
{
    return std::jthread([&engine, &channels, id](const std::stop_token &stop) {
        for (QString reported; sleepUnlessStopped(std::chrono::seconds(2), stop);) {
            engine.refresh();
            const auto channel = findItemBy(channels.snapshots(), &ChannelSnapshot::id, id);
            if (!channel)
                return;
            const QString work =
                QJsonValue(waitingForJson(*channel)).toVariant().toStringList().join(u"; "_s);
            if (!work.isEmpty() && std::exchange(reported, work) != work)
                printError(u"waiting for %1; \"millrace halt\" interrupts it"_s.arg(work));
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
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    ASSIGN_OR_RETURN(const auto outcome,
                     awaitResult(services.messages.send(channel, std::move(message))));
    // Unlike the message, its trace has no content, so reading it is not audited as a view. A
    // channel that stores no messages has no outcome.
    const Result<MessageTrace> trace = awaitResult(
        services.monitor.trace(channel, outcome.messageId));
    printJson({{u"messageId"_s, outcome.messageId},
               {u"outcome"_s,
                trace ? QJsonValue(outcomeName(
                            trace->messages[size_t(trace->requested)].summary.outcome()))
                      : QJsonValue()},
               {u"status"_s, statusName(outcome.status)},
               {u"response"_s,
                outcome.response ? QJsonValue(responseToJson(*outcome.response)) : QJsonValue()}});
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
    } else {
        ASSIGN_OR_RETURN(const Attention attention, awaitResult(services.monitor.attention()));
        engine.refresh(); // Counting can take seconds.
        ASSIGN_OR_RETURN(const auto problem, awaitResult(services.monitor.storageProblem()));
        json = statusJson(services.channels.snapshots(), attention);
        json.insert(u"undelivered"_s, undeliveredJson(attention.work));
        json.insert(u"attention"_s, attentionJson(attention, services.channels.snapshots()));
        if (!problem.isEmpty())
            json.insert(u"storageProblem"_s, problem);
    }
    Listing(line, printJson).print(json);
    return ExitCode::Done;
}

Result<ExitCode> deploy(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::RunningEngine));
    RETURN_IF_ERROR(checkBeforeDeploying(line, services));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    const std::jthread reporter = reportWaiting(engine, services.channels, channel);
    RETURN_IF_ERROR(awaitResult(services.deployment.apply(ChannelAction::Deploy, channel)));
    ASSIGN_OR_RETURN(const ChannelConfig config, services.channels.channelConfig(channel));
    ASSIGN_OR_RETURN(const auto problems, awaitResult(services.channels.checkChannel(config)));
    for (const ChannelProblem &problem : problems) {
        if (problem.kind == ProblemKind::Setting)
            printError(u"warning: "_s + problem.sentence());
    }
    return ExitCode::Done;
}

Result<ExitCode> redeploy(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::RunningEngine));
    RETURN_IF_ERROR(checkBeforeDeploying(line, services));
    ASSIGN_OR_RETURN(const auto failures, awaitResult(services.deployment.redeployAll()));
    return failures.empty() ? ExitCode::Done : failed(failures.front().error);
}

// Starting a channel that is not deployed deploys it.
Result<void> checkStartMayDeploy(const CommandLine &line, const EngineServices &services,
                                 const ChannelId &id)
{
    const auto snapshot = [&] {
        return findItemBy(services.channels.snapshots(), &ChannelSnapshot::id, id)
            .value_or(ChannelSnapshot());
    };
    if (snapshot().state != ChannelState::Undeployed)
        return {};
    RETURN_IF_ERROR(checkBeforeDeploying(line, services));
    if (!snapshot().needsReview)
        return {};
    return Error{
        ErrorCode::Invalid,
        u"channel \"%1\" was only imported; review it, then use deploy"_s.arg(snapshot().name)};
}

template<ChannelAction action>
Result<ExitCode> applyAction(const CommandLine &line, EngineAccess &engine)
{
    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return misused(destinations.error());
    const bool mayDeploy = action == ChannelAction::Start && destinations->empty();
    using enum rpc::Subscription;
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, mayDeploy ? Everything : Status));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    if (mayDeploy)
        RETURN_IF_ERROR(checkStartMayDeploy(line, services, channel));
    std::jthread reporter;
    if (action != ChannelAction::Halt)
        reporter = reportWaiting(engine, services.channels, channel);
    if (destinations->empty())
        return exitCodeOf(awaitResult(services.deployment.apply(action, channel)));
    if (action == ChannelAction::Start)
        return exitCodeOf(
            awaitResult(services.deployment.startConnector(channel, destinations->back())));
    return exitCodeOf(
        awaitResult(services.deployment.stopConnector(channel, destinations->back())));
}

Result<ExitCode> queues(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::RunningEngine, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const auto states, awaitResult(services.monitor.queues()));
    Listing(line, printJson).print(queuesJson(states, services.channels.snapshots()));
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
    return exitCodeOf(
        awaitResult(services.deployment.retryQueue(channel, MetaDataId(*destination))));
}

} // namespace

void addChannelControlCommands(CommandList &list)
{
    list.add(Topic::Channel, "status", status,
             "Print what needs attention, and the channels' states")
        .flag("--threads", "Print the engine's threads instead");
    list.add(Topic::Channel, "deploy", deploy, "Deploy a channel").channel().ignoreFiles();
    list.add(Topic::Channel, "undeploy", applyAction<ChannelAction::Undeploy>, "Undeploy a channel")
        .channel();
    list.add(Topic::Channel, "redeploy", redeploy,
             "Undeploy all channels and deploy the enabled ones")
        .ignoreFiles();
    list.add(Topic::Channel, "start", applyAction<ChannelAction::Start>,
             "Start a channel or destination")
        .channel()
        .option("--destination", "N", "Start only this destination")
        .ignoreFiles();
    list.add(Topic::Channel, "stop", applyAction<ChannelAction::Stop>,
             "Stop a channel or destination")
        .channel()
        .option("--destination", "N", "Stop only this destination; it must have a queue");
    list.add(Topic::Channel, "pause", applyAction<ChannelAction::Pause>,
             "Stop a channel's source connector")
        .channel();
    list.add(Topic::Channel, "halt", applyAction<ChannelAction::Halt>,
             "Stop a channel, interrupting its messages")
        .channel();
    list.add(Topic::Channel, "timings", timings, "Print the time spent in each stage and step")
        .option("--channel", "NAME", "Print only this channel");
    list.add(Topic::Queue, "queues", queues,
             "Print the queues with their last errors and next attempts");
    list.add(Topic::Queue, "retry", retry, "Make a destination's queue try again now")
        .channel()
        .option("--destination", "N", "The destination (required)");
    list.add(Topic::Message, "send", send, "Send a file or standard input to a channel",
             {" FILE|-", 1, 1})
        .channel()
        .destinations()
        .option("--source-map", "KEY=VALUE", "Add a source map entry (repeatable)");
}

} // namespace millrace::commands
