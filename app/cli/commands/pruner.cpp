// SPDX-License-Identifier: GPL-3.0-or-later
// The Data Pruner commands.
#include "app/cli/commands/commands.h"
#include "app/cli/message_json.h"
#include "app/cli/output/console.h"
#include "app/cli/output/progress_line.h"
#include "engine/base/literals.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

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

Result<ExitCode> prune(const CommandLine &line, EngineAccess &engine)
{
    if (line.has(u"--halt"_s)) {
        ASSIGN_OR_RETURN(const EngineServices services,
                         engine.open(Need::RunningEngine, rpc::Subscription::Status));
        services.messages.haltPruner();
        engine.refresh();
        printSuccess(u"Asked the Data Pruner to stop"_s);
        return ExitCode::Done;
    }

    // Opening a mistyped folder for writing would create a workspace, and prune nothing.
    RETURN_IF_ERROR(engine.open(Need::Inspect, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const auto reports, resultWithProgress("Pruning", services.messages.prune()));
    QJsonArray channels;
    ExitCode code = ExitCode::Done;
    for (const PruneReport &report : reports) {
        channels.append(pruneJson(report));
        if (!report.problem.isEmpty())
            code = ExitCode::Failed;
    }

    if (channels.isEmpty() && printsText(line))
        printSuccess(u"No messages were pruned"_s);
    else
        printRecord(line, {{u"channels"_s, channels}}, printJson);
    return code;
}

Result<PrunerSettings> withPrunerOptions(const CommandLine &line, PrunerSettings edited)
{
    for (const QString &option : {u"--block-size"_s, u"--event-days"_s}) {
        bool isNumber = false;
        line.value(option).toInt(&isNumber);
        if (line.has(option) && !isNumber)
            return Error{ErrorCode::Invalid,
                         u"%1 takes a number, not \"%2\""_s.arg(option, line.value(option))};
    }

    if (line.has(u"--enable"_s) || line.has(u"--disable"_s))
        edited.enabled = line.has(u"--enable"_s);
    edited.schedule = line.value(u"--schedule"_s, edited.schedule);
    if (line.has(u"--block-size"_s))
        edited.blockSize = line.value(u"--block-size"_s).toInt();
    if (line.has(u"--event-days"_s))
        edited.eventDays = line.value(u"--event-days"_s).toInt();
    if (line.has(u"--keep-events"_s))
        edited.eventDays.reset();
    if (line.has(u"--archive"_s)) {
        edited.archives = true;
        ASSIGN_OR_RETURN(edited.archiveFolder, enginePath(line, line.value(u"--archive"_s)));
    }

    if (line.has(u"--no-archive"_s))
        edited.archives = false;
    return edited;
}

Result<ExitCode> prunerSettings(const CommandLine &line, EngineAccess &engine)
{
    const auto checked = withPrunerOptions(line, {});
    if (!checked)
        return misused(checked.error());

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, rpc::Subscription::Status));
    return retryOnConflict([&]() -> Result<ExitCode> {
        ASSIGN_OR_RETURN(const auto original, awaitResult(services.messages.prunerSettings()));
        ASSIGN_OR_RETURN(const PrunerSettings edited, withPrunerOptions(line, original));
        RETURN_IF_ERROR(awaitResult(services.messages.setPrunerSettings(edited, original)));
        printRecord(
            line,
            {{u"enabled"_s, edited.enabled},
             {u"schedule"_s, edited.schedule},
             {u"blockSize"_s, edited.blockSize},
             {u"archives"_s, edited.archives},
             {u"archiveFolder"_s, edited.archiveFolder},
             {u"eventDays"_s, edited.eventDays ? QJsonValue(*edited.eventDays) : QJsonValue()}},
            printJson);
        return ExitCode::Done;
    });
}

} // namespace

void addPrunerCommands(CommandList &list)
{
    list.add(Topic::Storage, "prune", prune, "Run the Data Pruner now")
        .flag("--halt", "Stop the current run instead")
        .example("prune");
    list.add(Topic::Storage, "pruner-settings", prunerSettings,
             "Change and print the Data Pruner's settings")
        .flag("--enable", "Enable scheduled pruning")
        .flag("--disable", "Disable scheduled pruning")
        .option("--schedule", "CRON", "The schedule, as a Quartz cron expression")
        .option("--block-size", "N", "The number of messages to prune at a time")
        .option("--archive", "FOLDER", "Archive messages here before pruning them")
        .flag("--no-archive", "Do not archive messages")
        .option("--event-days", "N", "Prune events older than this many days")
        .flag("--keep-events", "Do not prune events")
        .exclusive("--enable", "--disable")
        .exclusive("--archive", "--no-archive")
        .exclusive("--event-days", "--keep-events")
        .example("pruner-settings --enable --schedule '0 0 3 * * ?'");
}

} // namespace millrace::commands
