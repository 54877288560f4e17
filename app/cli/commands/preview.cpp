// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/commands.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/preview_cases.h"
#include "app/cli/commands/preview_options.h"
#include "app/cli/message_json.h"
#include "app/cli/output/console.h"
#include "app/cli/output/terminal.h"
#include "engine/authoring/message_file.h"
#include "engine/authoring/samples/sample_verdict.h"
#include "engine/authoring/sent_content.h"
#include "engine/authoring/sent_request.h"
#include "engine/base/literals.h"

#include <QJsonObject>
#include <QRegularExpression>

namespace millrace::commands {

namespace {

bool namesPreviewedChannel(const CommandLine &line)
{
    return line.has(u"--channel-file"_s) || line.has(u"--channel"_s);
}

Error noChannelToPreview()
{
    return {ErrorCode::Invalid, u"preview needs --channel-file FILE or --channel NAME"_s};
}

// Returns the request without its channel.
Result<PreviewRequest> readPreviewOptions(const CommandLine &line)
{
    if (!namesPreviewedChannel(line) && projectFolderFor(line).isEmpty())
        return noChannelToPreview();
    PreviewRequest request;
    ASSIGN_OR_RETURN(const SideEffects allowed, allowOption(line));
    request.setup.allowed = allowed;
    RETURN_IF_ERROR(readCallOptions(line, request.setup));
    ASSIGN_OR_RETURN(request.setup.replies, replyOptions(line));
    if (line.has(u"--timeout"_s)) {
        const double seconds = line.value(u"--timeout"_s).toDouble();
        if (!(seconds >= 0.1 && seconds <= 86400))
            return badOption("--timeout", u"0.1 to 86400 seconds"_s, line.value(u"--timeout"_s));
        request.setup.timeout = std::chrono::milliseconds(qint64(seconds * 1000));
    }
    if (line.has(u"--values"_s))
        request.detail = PreviewRequest::Detail::Values;

    RawMessage input;
    ASSIGN_OR_RETURN(input.sourceMap, sourceMapValues(line));
    request.inputs.assign(size_t(line.files.size()), input);
    return request;
}

Result<void> completeRequest(const CommandLine &line, const OpenedWorkspace &workspace,
                             PreviewRequest &request)
{
    const EngineServices &services = workspace.services;
    ASSIGN_OR_RETURN(ChannelConfig channel,
                     namesPreviewedChannel(line)
                         ? channelToPreview(line, services)
                         : services.channels.channelConfig(workspace.currentChannel));
    for (const auto &[destination, reply] : request.setup.replies) {
        if (!channel.connector(destination))
            return Error{ErrorCode::NotFound,
                         u"--reply: the channel has no destination %1"_s.arg(destination)};
    }
    request.setup.channel = std::move(channel);
    for (qsizetype i = 0; i < line.files.size(); ++i) {
        ASSIGN_OR_RETURN(const QByteArray content, readInput(line.files[i]));
        request.inputs[size_t(i)].content = authoring::decodeMessageFile(
            content, request.setup.channel.source);
    }
    return {};
}

QString blockedCallText(const BlockedCall &call)
{
    using enum BlockedCall::Reason;
    switch (call.reason) {
    case Blocked:
        return u"blocked (%1): %2"_s.arg(sideEffectNames(call.kind).join(u' '), call.target);
    case NoReply: return u"not checked: %1; see --reply"_s.arg(call.sentence());
    case Variable:
    case AfterSkippedWrite: return u"not checked: "_s + call.sentence();
    case UncopiedObject: return u"partly checked: "_s + call.sentence();
    case Unrecorded:
    case Assumed: break;
    }
    return call.sentence() + u"; see --record-calls"_s;
}

void printTrace(const ChannelConfig &channel, const PreviewResult &result)
{
    const auto print = [&channel](const ScriptPosition &position, const QString &text) {
        printError(position.toString(channel) + u": "_s + text);
    };
    for (const LineValues &line : result.lines) {
        const QString more = line.count > line.values.size() ? u" (%1 times)"_s.arg(line.count)
                                                             : QString();
        print(line.position, u"%1 → %2%3"_s.arg(line.name, line.values.join(u"; "_s), more));
    }
    for (const PreviewLogEntry &entry : result.log)
        print(entry.position, u"log: "_s + entry.text);
    for (const OieDifference &difference : result.oieDifferences)
        print(difference.position, u"differs on OIE: "_s + difference.textWithCode());
    for (const BlockedCall &call : result.blocked)
        print(call.position, blockedCallText(call));
    for (const ListedCall &call : result.calls) {
        constexpr const char *handlings[] = {"replayed", "recorded", "skipped", "redirected"};
        print(call.position, QLatin1String(handlings[int(call.handling)]) + u": "_s + call.name);
    }

    // The trace does not say which of several files has failed; printFileProblems() does.
    for (const PreviewScriptError &error : result.errors) {
        const CodeContext context = error.position.location.context;
        const bool isOfNoFile = context == CodeContext::Deploy
            || context == CodeContext::GlobalDeploy;
        if ((isOfNoFile || result.outputs.size() < 2)
            && !result.isCausedByMissingReply(error.position))
            print(error.position, error.text);
    }

    QStringList notRun;
    for (const PreviewOutput &output : result.outputs) {
        for (const ScriptPosition &script : output.scriptsNotRun)
            notRun += scriptNotRunText(script, channel);
    }
    notRun.removeDuplicates();
    for (const QString &text : std::as_const(notRun))
        printError(text);
}

QString problemTextWithCode(const SampleProblem &problem)
{
    if (problem.code.isEmpty())
        return problem.text;
    return u"%1 [%2]"_s.arg(problem.text, QString::fromUtf8(problem.code));
}

QString placeOfProblem(const ChannelConfig &channel, const ScriptPosition &position)
{
    return (position.location.line == 0 ? ScriptPosition{position.connector} : position)
        .toString(channel);
}

// Prints the warnings for the file with the index `at`, and its errors if there are several
// files.
void printFileProblems(const QStringList &files, size_t at, const ChannelConfig &channel,
                       const PreviewResult &result)
{
    if (result.outputs[at].messages.empty() && !result.outputs[at].error.isEmpty())
        return; // The caller reports a refusal.

    using Kind = SampleProblem::Kind;
    PreviewResult own{.outputs = {{result.outputs[at].messages}}, .levels = result.levels};
    if (files.size() == 1)
        own.calls = result.calls;
    std::ranges::copy_if(
        result.blocked, std::back_inserter(own.blocked),
        [](const BlockedCall &call) { return call.reason == BlockedCall::Reason::NoReply; });

    QStringList lines;
    for (const SampleProblem &problem : authoring::sampleVerdict(channel, own)) {
        const bool isAboutOutput = problem.isWarning() || problem.kind == Kind::InvalidFhir;
        if (isAboutOutput || (problem.kind == Kind::Error && files.size() > 1))
            lines << u"%1: %2: %3: %4"_s.arg(
                files[qsizetype(at)], problem.isFailure() ? u"error"_s : u"warning"_s,
                placeOfProblem(channel, problem.position), problemTextWithCode(problem));
    }
    lines.removeDuplicates();
    for (const QString &text : std::as_const(lines))
        printError(text);
}

// Prints `content` below `label`, with one line for each of its own, such as each segment.
void printPreviewPart(const QString &label, const QByteArray &content)
{
    static const QRegularExpression lineEnd(u"\r\n|\r|\n"_s);
    QStringList lines = QString::fromUtf8(content).split(lineEnd);
    if (lines.last().isEmpty())
        lines.removeLast();
    if (!lines.isEmpty())
        printOut("    " + label.toUtf8() + ':');
    for (const QString &text : std::as_const(lines))
        printOut("      " + escapedForTerminal(text).toUtf8());
}

void printPreviewText(const QString &title, const Message &message)
{
    printOut(escapedForTerminal(title).toUtf8());
    for (const ConnectorMessage &connector : message.connectorMessages) {
        const QString name = connector.isSource() ? u"Source"_s : connector.connectorName;
        const bool isSimulated = connector.sent && !authoring::sentRequest(connector).runsScript;
        const QString note = isSimulated ? u" (simulated)"_s : QString();
        printOut(escapedForTerminal(
                     u"  %1: would be %2%3"_s.arg(name, statusName(connector.status), note))
                     .toUtf8());
        const bool isSent = connector.sent && !authoring::isWithheld(connector);
        if (isSent)
            printPreviewPart(u"Would send"_s, authoring::sentPayload(connector.sent->data));
        else if (connector.encoded)
            printPreviewPart(u"Encoded"_s, connector.encoded->data);
        if (connector.response)
            printPreviewPart(u"Response"_s, connector.response->message);
        // The rest of an error is the stack, whose top is on stderr.
        printPreviewPart(u"Error"_s,
                         connector.processingError.section(u"\n\tat "_s, 0, 0).toUtf8());
    }
}

Result<ExitCode> preview(const CommandLine &line, EngineAccess &engine)
{
    Result<PreviewRequest> request = readPreviewOptions(line);
    if (!request) {
        printError(request.error().message);
        return request.error().code == ErrorCode::Invalid ? ExitCode::Usage : ExitCode::Failed;
    }
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace, openWithoutBrokenExports(line, engine));
    if (!namesPreviewedChannel(line) && workspace.currentChannel.isEmpty())
        return misused(noChannelToPreview());
    RETURN_IF_ERROR(completeRequest(line, workspace, *request));
    if (line.has(u"--variations"_s))
        return printStepCases(line, workspace.services.tests, *request);

    const Result<PreviewResult> result = workspace.services.preview.preview(*request).result();
    if (!result)
        return failed(result.error());

    engine.flushEvents();
    printTrace(request->setup.channel, *result);
    RETURN_IF_ERROR(saveCallsFile(line, request->setup, result->recording));
    for (const ChannelProblem &problem : result->problems)
        printError(problem.sentenceWithCode());
    bool isRefused = false;
    for (size_t i = 0; i < result->outputs.size(); ++i) {
        const PreviewOutput &output = result->outputs[i];
        for (size_t at = 0; at < output.messages.size(); ++at) {
            const QString &file = line.files[qsizetype(i)];
            if (!printsText(line))
                printJsonLine(messageToJson(output.messages[at], printedCredentials(line)));
            else if (output.messages.size() == 1)
                printPreviewText(file, output.messages[at]);
            else
                printPreviewText(u"%1, message %2"_s.arg(file, QString::number(at + 1)),
                                 output.messages[at]);
        }
        printFileProblems(line.files, i, request->setup.channel, *result);
        if (!output.error.isEmpty())
            printError(u"%1: %2"_s.arg(line.files[qsizetype(i)], output.error));
        isRefused |= !output.error.isEmpty();
    }
    if (!result->problems.empty())
        return ExitCode::NotDeployed;
    return isRefused ? ExitCode::Failed : ExitCode::Done;
}

} // namespace

void addPreviewCommands(CommandList &list)
{
    list.add(Topic::Test, "preview", preview,
             "Run a channel on messages without deploying it, and print the results",
             {" MESSAGE...", 1, std::numeric_limits<int>::max()})
        .option("--channel-file", "FILE", "The channel, which need not be imported")
        .option("--channel", "NAME", "A channel of the workspace or folder")
        .exclusive("--channel", "--channel-file")
        .folder()
        .configurationMap()
        .ignoreFiles()
        .option("--source-map", "KEY=VALUE", "Add a source map entry (repeatable)")
        .option("--reply", "N=REPLY",
                "How destination N is answered: ack, nack, timeout or @FILE (repeatable)")
        .allow()
        .option("--calls", "FILE", "Replay these recorded calls before the saved ones")
        .flag("--record-calls", recordCallsHelp)
        .flag("--reach-site", reachSiteHelp)
        .option("--timeout", "SECONDS", "The time limit of each script (default: 2)")
        .flag("--values", "Print the values of each line to standard error")
        .flag("--include-credentials", "Do not mask headers such as Authorization")
        .flag("--variations", "Print what each rule and step does with other values")
        .exclusive("--variations", "--allow")
        .exclusive("--variations", "--record-calls")
        .exclusive("--variations", "--values")
        .example("preview --channel ADT admission.hl7")
        .example("preview --channel-file adt.xml --reply 2=nack --values admission.hl7");
}

} // namespace millrace::commands
