// SPDX-License-Identifier: GPL-3.0-or-later
// The command that works with OIE servers.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/preview_options.h"
#include "app/cli/commands/report_file.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "app/cli/output/progress_line.h"
#include "app/cli/output/terminal.h"
#include "engine/api/server_service.h"
#include "engine/base/durable_file.h"

namespace millrace::commands {
namespace {

// One call of an action.
struct OieCall
{
    const CommandLine &line;
    const EngineServices &services;
    ServerService &servers = services.servers;
    QString server = line.files.value(1);
};

// The texts come from a server or a channel, so they must not control the terminal.
void printOieLine(const QString &text)
{
    printText(escapedForTerminal(text));
}

void printOieWarnings(const QStringList &warnings)
{
    for (const QString &warning : warnings)
        printError(u"warning: "_s + escapedForTerminal(warning), LogLevel::Warning);
}

// Returns the IDs for --channel. One that the workspace lacks is looked up on the server.
Result<std::vector<ChannelId>> oieChannels(const OieCall &call)
{
    std::vector<ChannelId> ids;
    std::optional<ServerOverview> overview;
    for (const QString &name : call.line.values(u"--channel"_s)) {
        ids.push_back(call.services.channels.channelIdByName(name));
        if (!ids.back().isEmpty())
            continue;
        if (!overview) {
            ASSIGN_OR_RETURN(
                overview,
                resultWithProgress("Waiting for the server", call.servers.overview(call.server)));
        }
        const auto found = std::ranges::find(overview->channels, name, &ServerChannel::name);
        if (found == overview->channels.end())
            return Error{ErrorCode::NotFound, u"there is no channel named \"%1\""_s.arg(name)};
        ids.back() = found->id;
    }
    return ids;
}

Result<ExitCode> listOieServers(const OieCall &call)
{
    ASSIGN_OR_RETURN(const auto profiles, awaitResult(call.servers.servers()));
    Listing listing(call.line);
    for (const ServerProfile &profile : profiles) {
        QStringList problems;
        if (profile.isLoginRefused)
            problems += u"login refused"_s;
        for (const QString &channel : profile.unfinishedPushes)
            problems += u"unfinished push of "_s + channel;
        listing.print(
            {{u"name"_s, profile.name},
             {u"url"_s, profile.url},
             {u"user"_s, profile.user},
             {u"access"_s,
              profile.access == ServerProfile::Access::ReadOnly ? u"read-only"_s : u"read-write"_s},
             {u"pinned"_s, !profile.certificate.isEmpty()},
             {u"problem"_s, problems.join(u", "_s)}});
    }
    return ExitCode::Done;
}

// Pins the certificate only if the user has named it, so that nobody in between can be trusted.
Result<void> applyOieFingerprint(const OieCall &call, ServerProfile &profile)
{
    const auto digits = [](QString text) { return text.remove(u':').toUpper(); };
    const QString wanted = call.line.value(u"--fingerprint"_s);
    if (!profile.url.startsWith(u"https"_s, Qt::CaseInsensitive)
        || (wanted.isEmpty() && !call.line.has(u"--url"_s)))
        return {};

    ASSIGN_OR_RETURN(const ServerCertificate presented,
                     awaitResult(call.servers.readCertificate(profile.url)));
    const QString fingerprint = QString::fromLatin1(presented.info.fingerprint);
    if (digits(wanted) == digits(fingerprint)
        || (wanted.isEmpty() && presented.info.pem == profile.certificate))
        profile.certificate = presented.info.pem;
    else if (wanted.isEmpty() && presented.isVerified)
        profile.certificate.clear();
    else if (wanted.isEmpty())
        return Error{
            ErrorCode::Invalid,
            u"no authority vouches for the certificate of %1. If this is the server's, add: --fingerprint %2"_s
                .arg(profile.url, fingerprint)};
    else
        return Error{ErrorCode::Invalid,
                     u"the server's certificate has another fingerprint: "_s + fingerprint};
    return {};
}

Result<void> applyOieOptions(const OieCall &call, ServerProfile &profile)
{
    const CommandLine &line = call.line;
    profile.url = line.value(u"--url"_s, profile.url);
    profile.user = line.value(u"--user"_s, profile.user);
    if (line.has(u"--password-file"_s)) {
        ASSIGN_OR_RETURN(const QByteArray text, readInput(line.value(u"--password-file"_s)));
        profile.password = QString::fromUtf8(text).remove(u'\r').section(u'\n', 0, 0);
    }
    if (line.has(u"--access"_s)) {
        const qsizetype access = QStringList{u"read-only"_s, u"read-write"_s}.indexOf(
            line.value(u"--access"_s));
        if (access < 0)
            return Error{ErrorCode::Invalid, u"--access takes read-only or read-write"_s};
        profile.access = ServerProfile::Access(access);
    }
    return applyOieFingerprint(call, profile);
}

Result<ExitCode> addOieServer(const OieCall &call)
{
    ServerProfile profile{call.server};
    RETURN_IF_ERROR(applyOieOptions(call, profile));
    return exitCodeOf(awaitResult(call.servers.addServer(profile)),
                      u"Added the server \"%1\""_s.arg(call.server));
}

Result<ExitCode> changeOieServer(const OieCall &call)
{
    ASSIGN_OR_RETURN(auto profiles, awaitResult(call.servers.servers()));
    const auto profile = std::ranges::find(profiles, call.server, &ServerProfile::name);
    if (profile == profiles.end())
        return Error{ErrorCode::NotFound, u"there is no server named \"%1\""_s.arg(call.server)};
    RETURN_IF_ERROR(applyOieOptions(call, *profile));
    return exitCodeOf(awaitResult(call.servers.changeServer(*profile)),
                      u"Changed the server \"%1\""_s.arg(call.server));
}

Result<ExitCode> removeOieServer(const OieCall &call)
{
    return exitCodeOf(awaitResult(call.servers.removeServer(call.server)),
                      u"Removed the server \"%1\""_s.arg(call.server));
}

Result<ExitCode> printOieStatus(const OieCall &call)
{
    constexpr std::array syncNames{"same",      "changed-here", "changed-there", "changed-both",
                                   "only-here", "only-there",   "invalid"};
    ASSIGN_OR_RETURN(
        const ServerOverview overview,
        resultWithProgress("Waiting for the server", call.servers.overview(call.server)));
    if (overview.globalScripts != SyncState::Same)
        printOieWarnings({u"the global scripts are "_s
                          + QLatin1String(syncNames.at(size_t(overview.globalScripts)))});
    if (!overview.tablesError.isEmpty())
        printOieWarnings({u"the lookup tables were not compared: "_s + overview.tablesError});
    for (const QString &table : overview.differingTables)
        printOieWarnings({u"the lookup table \"%1\" has other rows on the server"_s.arg(table)});
    Listing listing(call.line);
    for (const ServerChannel &channel : overview.channels) {
        const Counters &counts = channel.statistics;
        const QString note = isUnfinished(channel.push) ? u"unfinished push"_s
            : channel.runsOtherVersion                  ? u"runs an earlier version"_s
                                                        : QString();
        listing.print({{u"id"_s, channel.id},
                       {u"name"_s, channel.name},
                       {u"compared"_s, QLatin1String(syncNames.at(size_t(channel.sync)))},
                       {u"state"_s, channelStateName(channel.state)},
                       {u"received"_s, counts.received},
                       {u"filtered"_s, counts.filtered},
                       {u"sent"_s, counts.sent},
                       {u"error"_s, counts.error},
                       {u"queued"_s, counts.queued},
                       {u"pulled"_s, channel.pulledMessages},
                       {u"note"_s, note}});
    }
    return ExitCode::Done;
}

// Returns the values of --id, with 0 for one that is not a number.
std::vector<MessageId> oieMessageIds(const CommandLine &line)
{
    std::vector<MessageId> ids;
    for (const QString &text : line.values(u"--id"_s))
        ids.push_back(text.toLongLong());
    return ids;
}

Result<ExitCode> pullFromOie(const OieCall &call)
{
    const CommandLine &line = call.line;
    PullRequest request{call.server};
    const Result<qint64> messages = line.number(u"--messages"_s, request.messages, 0, 1'000'000);
    const Result<qint64> rate = line.number(u"--rate"_s, request.messagesPerSecond, 1, 1000);
    const Result<ImportParts> accepted = importPartsFromNames(line.values(u"--accept"_s));
    if (!messages || !rate || !accepted)
        return misused(!messages ? messages.error() : !rate ? rate.error() : accepted.error());
    request.messages = int(*messages);
    request.messagesPerSecond = int(*rate);
    request.accepted = *accepted;
    request.messageIds = oieMessageIds(line);
    if (line.has(u"--deidentify"_s))
        request.content = PullRequest::Content::Deidentified;
    if (line.has(u"--configuration-map"_s))
        request.configurationMap = PullRequest::ConfigurationMap::Include;
    if (line.has(u"--overwrite"_s))
        request.localEdits = PullRequest::LocalEdits::Overwrite;
    ASSIGN_OR_RETURN(request.channels, oieChannels(call));

    ASSIGN_OR_RETURN(const PullOutcome outcome,
                     resultWithProgress("Pulling", call.servers.pull(request)));
    printOieWarnings(outcome.warnings + outcome.kept);
    for (const HeldChange &change : outcome.held)
        printOieWarnings(
            {u"held back %1 \"%2\", which can affect other channels. To apply it, add: --accept %1"_s
                 .arg(importPartName(change.part), change.name.simplified())});
    for (const QString &problem : outcome.problems)
        printError(escapedForTerminal(problem));
    printRecord(call.line,
                {{u"channels"_s, outcome.channels},
                 {u"messages"_s, outcome.messages},
                 {u"pulledBefore"_s, outcome.knownMessages}},
                printJson);
    return outcome.problems.isEmpty() ? ExitCode::Done : ExitCode::Failed;
}

Result<ExitCode> proveAgainstOie(const OieCall &call)
{
    const Result<SideEffects> allowed = allowOption(call.line);
    if (!allowed)
        return misused(allowed.error());
    ProofRequest request{
        .server = call.server, .ignored = call.line.values(u"--ignore"_s), .allowed = *allowed};
    if (call.line.has(u"--record-calls"_s))
        request.recorded = recordableEffects;
    if (call.line.has(u"--patient-data"_s))
        request.patientData = ProofRequest::PatientData::Include;
    ASSIGN_OR_RETURN(request.channels, oieChannels(call));
    const QString path = call.line.value(u"--report"_s, u"proof.html"_s);
    RETURN_IF_ERROR(checkReportFile(path, "<title>Millrace against "));
    ASSIGN_OR_RETURN(const Proof proof,
                     resultWithProgress("Replaying", call.servers.prove(request)));

    RETURN_IF_ERROR(writeFileAtomically(path, proof.html, FileAccess::OwnerOnly));
    qint64 checked = 0;
    bool hasFailed = false;
    for (const ChannelProof &channel : proof.channels) {
        std::ranges::for_each(verdictLines(channel.name, channel.verdict, channel.report),
                              printOieLine);
        if (channel.report.obstacle.unrecorded && !request.recorded)
            printOieLine(
                u"  To make the scripts' reads and skip their writes, add --record-calls."_s);
        checked += channel.report.checked;
        hasFailed = hasFailed || channel.verdict.isFailure();
    }
    printOieLine(u"%1 checked. The report is in %2"_s.arg(counted(checked, u"message"_s), path));
    return checked > 0 && !hasFailed ? ExitCode::Done : ExitCode::Failed;
}

// Returns the only channel, for the actions that change the server.
Result<ChannelId> oieChannel(const OieCall &call)
{
    if (call.line.values(u"--channel"_s).size() != 1)
        return Error{ErrorCode::Invalid,
                     u"oie %1 needs one --channel NAME"_s.arg(call.line.files.first())};
    ASSIGN_OR_RETURN(const std::vector<ChannelId> ids, oieChannels(call));
    return ids.front();
}

Result<ExitCode> printOieResult(const QFuture<Result<QString>> &change)
{
    const Result<QString> result = resultWithProgress("Waiting for the server", change);
    if (!result)
        return failed({result.error().code, escapedForTerminal(result.error().message)});
    printOieLine(*result);
    return ExitCode::Done;
}

Result<ExitCode> pushToOie(const OieCall &call)
{
    ASSIGN_OR_RETURN(const ChannelId id, oieChannel(call));
    ASSIGN_OR_RETURN(const PushReview review,
                     resultWithProgress("Checking", call.servers.reviewPush(call.server, id)));
    for (const PushDifference &difference : review.differences) {
        printOieLine(difference.title);
        for (const QString &line : difference.lines)
            printOieLine(u"  "_s + line);
    }

    std::ranges::for_each(review.checks, printOieLine);
    for (const ChannelProof &proof : review.proofs)
        std::ranges::for_each(verdictLines(proof.name, proof.verdict, proof.report), printOieLine);
    printOieWarnings(review.warnings + review.harm);
    for (const QString &refusal : review.refusals)
        printError(escapedForTerminal(refusal));
    if (!review.refusals.isEmpty())
        return ExitCode::Failed;

    const bool lacksConsent = !review.harm.isEmpty() && !call.line.has(u"--accept-differences"_s);
    const bool isWanted = call.line.has(u"--yes"_s);
    if (isWanted && !lacksConsent)
        return printOieResult(call.servers.push(call.server, id, review.token));

    printOieLine(lacksConsent
                     ? u"Nothing was pushed. If this is intended, add --yes --accept-differences."_s
                     : u"Nothing was pushed. To push, add --yes."_s);
    return isWanted ? ExitCode::Failed : ExitCode::Done;
}

Result<ExitCode> deployOnOie(const OieCall &call)
{
    ASSIGN_OR_RETURN(const ChannelId id, oieChannel(call));
    ASSIGN_OR_RETURN(const QStringList warnings,
                     awaitResult(call.servers.reviewDeployment(call.server, id)));
    printOieWarnings(warnings);
    if (!warnings.isEmpty() && !call.line.has(u"--yes"_s))
        return Error{ErrorCode::Invalid,
                     u"nothing was deployed. To accept the warnings, add --yes"_s};
    return printOieResult(call.servers.deploy(call.server, id, warnings));
}

Result<ExitCode> finishOiePush(const OieCall &call)
{
    ASSIGN_OR_RETURN(const ChannelId id, oieChannel(call));
    QStringList accepted;
    if (call.line.has(u"--yes"_s)) {
        ASSIGN_OR_RETURN(accepted, awaitResult(call.servers.reviewFinish(call.server, id)));
        printOieWarnings(accepted);
    }
    return printOieResult(call.servers.finishPush(call.server, id, accepted));
}

constexpr char oieRollbackEffects[] =
    "A rollback also restores shared code templates. A channel that was not deployed before is\n"
    "undeployed, and one that the push has created is deleted unless it has messages.";

Result<ExitCode> rollBackOnOie(const OieCall &call)
{
    ASSIGN_OR_RETURN(const ChannelId id, oieChannel(call));
    printOieWarnings({QString::fromLatin1(oieRollbackEffects).simplified()});
    QStringList accepted;
    if (call.line.has(u"--yes"_s)) {
        ASSIGN_OR_RETURN(accepted, awaitResult(call.servers.reviewRollback(call.server, id)));
        printOieWarnings(accepted);
    }
    return printOieResult(call.servers.rollBack(call.server, id, accepted));
}

Result<ExitCode> reprocessOnOie(const OieCall &call)
{
    const std::vector<MessageId> messages = oieMessageIds(call.line);
    if (messages.empty() || std::ranges::min(messages) < 1)
        return misused({ErrorCode::Invalid,
                        u"oie reprocess needs --id N, with the server's ID of a message"_s});
    ASSIGN_OR_RETURN(const ChannelId id, oieChannel(call));
    ASSIGN_OR_RETURN(
        const auto results,
        resultWithProgress("Reprocessing", call.servers.reprocess(call.server, id, messages)));
    for (const ServerReprocessing &result : results)
        printOieLine(u"%1: %2"_s.arg(result.id).arg(result.text));
    return std::ranges::count(results, ServerReprocessing::Outcome::Failed,
                              &ServerReprocessing::outcome)
            > 0
        ? ExitCode::Failed
        : ExitCode::Done;
}

struct OieAction
{
    const char *usage;
    const char *help;
    const char *options; ///< Those that it takes, separated by spaces.
    Need need;
    Result<ExitCode> (*run)(const OieCall &);
};

constexpr char oieProfileOptions[] = "--url --user --password-file --fingerprint --access";
// Even reading from a server can change the workspace, because a refused login is stored.
constexpr OieAction oieActions[] = {
    {"servers", "List the servers", "", Need::Read, listOieServers},
    {"add SERVER", "Add a server, which is read-only at first", oieProfileOptions, Need::Create,
     addOieServer},
    {"set SERVER", "Change its profile", oieProfileOptions, Need::Write, changeOieServer},
    {"remove SERVER", "Forget it", "", Need::Write, removeOieServer},
    {"status SERVER", "Compare its channels with the workspace's", "", Need::Write, printOieStatus},
    {"pull SERVER", "Import its channels and a sample of their messages",
     "--channel --messages --id --rate --deidentify --configuration-map --overwrite --accept",
     Need::Write, pullFromOie},
    {"prove SERVER", "Replay the pulled messages and write a report",
     "--channel --report --patient-data --ignore --allow --record-calls --reach-site", Need::Read,
     proveAgainstOie},
    {"push SERVER", "Review a channel; with --yes, save it there",
     "--channel --yes --accept-differences", Need::Write, pushToOie},
    {"deploy SERVER", "Deploy what was pushed", "--channel --yes", Need::Write, deployOnOie},
    {"finish SERVER", "Continue an interrupted push or deployment", "--channel --yes", Need::Write,
     finishOiePush},
    {"rollback SERVER", "Restore the version before the last push", "--channel --yes", Need::Write,
     rollBackOnOie},
    {"reprocess SERVER", "Have it send failed messages again", "--channel --id", Need::Write,
     reprocessOnOie},
};

Result<ExitCode> workWithOie(const CommandLine &line, EngineAccess &engine)
{
    const auto words = [](const char *text) { return QString::fromLatin1(text).split(u' '); };
    const auto action = std::ranges::find(
        oieActions, line.files.first(),
        [&](const OieAction &each) { return words(each.usage).first(); });
    if (action == std::end(oieActions))
        return misused({ErrorCode::Invalid, u"oie has no action \"%1\""_s.arg(line.files.first())});
    if (line.files.size() != words(action->usage).size())
        return misused(
            {ErrorCode::Invalid, u"usage: millrace oie "_s + QLatin1String(action->usage)});

    const bool readsFolder = line.files.first() == u"push" || line.files.first() == u"prove";
    QStringList options = words(action->options)
        + words("--json --data-dir --key-file --ssh --remote-program");
    if (readsFolder)
        options << u"--ignore-files"_s;
    for (const auto &[option, values] : line.options) {
        if (!options.contains(option))
            return misused(
                {ErrorCode::Invalid, u"oie %1 does not take %2"_s.arg(line.files.first(), option)});
    }

    if (readsFolder)
        RETURN_IF_ERROR(openCheckedWorkspace(line, engine));
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(action->need));
    const Result<ExitCode> code = action->run({line, services});
    engine.flushEvents();
    return code;
}

} // namespace

void addOieCommands(CommandList &list)
{
    QByteArray actions = "Actions:";
    for (const OieAction &action : oieActions)
        actions += "\n  " + QByteArray(action.usage).leftJustified(18) + action.help;
    actions += "\n\n" + QByteArray(oieRollbackEffects);
    actions += "\n\nreprocess sends a message that has failed at the source to all destinations.\n"
               "After a timeout, or if the server has pruned a copy that someone else has sent,\n"
               "a receiver may have it already.";
    list.add(Topic::Channel, "oie", workWithOie, "Work with the channels of an OIE server",
             {" ACTION [SERVER]", 1, 2})
        .option("--url", "URL", "add, set: the address, such as https://host:8443")
        .option("--user", "NAME", "add, set: the user")
        .option("--password-file", "FILE", "add, set: the password, or - to read it from stdin")
        .option("--fingerprint", "SHA256", "add, set: trust the certificate that has this one")
        .option("--access", "ACCESS", "add, set: read-only or read-write")
        .option("--channel", "NAME", "The channel; for pull and prove, only this one (repeatable)")
        .option("--messages", "N", "pull: how many of each channel (default: 100)")
        .option("--rate", "N", "pull: messages per second (default: 20)")
        .flag("--deidentify", "pull: replace what identifies a patient")
        .flag("--configuration-map", "pull: include it, and the lookup tables")
        .flag("--overwrite", "pull: replace what was changed here")
        .option("--accept", "PART", "pull: as for import (repeatable)")
        .option("--report", "FILE", "prove: where to write it (default: proof.html)")
        .flag("--patient-data", "prove: show the values that differ in the report")
        .option("--ignore", "RULE", "prove: ignore these fields, such as MSH-7 (repeatable)")
        .allow()
        .flag("--record-calls", "prove: really make the reads of scripts, and skip their writes")
        .flag("--reach-site", reachSiteHelp)
        .flag("--yes", "push: really push. deploy, finish, rollback: accept the warnings")
        .flag("--accept-differences", "push: even if messages or tests would fail or change")
        .option("--id", "N", "pull, reprocess: a message's ID on the server (repeatable)")
        .ignoreFiles()
        .footer(actions.toStdString())
        .example("oie add prod --url https://host:8443 --user me --password-file -")
        .example("oie pull prod --channel ADT --messages 200")
        .example("oie prove prod --report proof.html")
        .example("oie push prod --channel ADT --yes");
}

} // namespace millrace::commands
