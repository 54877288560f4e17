// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/preview_options.h"
#include "app/cli/message_selection.h"
#include "engine/base/literals.h"
#include "engine/model/message_json.h"

namespace millrace::commands {

namespace {

Result<void> readReply(const QString &option, PreviewSetup &setup)
{
    using Kind = SimulatedReply::Kind;
    static const std::map<QString, Kind> kinds{
        {u"ack"_s, Kind::Ack}, {u"nack"_s, Kind::Nack}, {u"timeout"_s, Kind::Timeout}};
    const MetaDataId destination = option.section(u'=', 0, 0).toInt();
    const QString answer = option.section(u'=', 1);
    if (destination <= 0 || !(kinds.contains(answer) || answer.startsWith(u'@')))
        return badOption("--reply", u"N=ack, N=nack, N=timeout or N=@FILE"_s, option);
    if (kinds.contains(answer)) {
        setup.replies[destination] = {kinds.at(answer)};
        return {};
    }
    ASSIGN_OR_RETURN(const QByteArray text, readInput(answer.mid(1)));
    setup.replies[destination] = {Kind::Text, text};
    return {};
}

// Returns the request without its channel.
Result<PreviewRequest> readPreviewOptions(const CommandLine &line)
{
    if (line.has(u"--channel-file"_s) == line.has(u"--channel"_s))
        return Error{ErrorCode::Invalid, u"preview needs --channel-file FILE or --channel NAME"_s};
    PreviewRequest request;
    ASSIGN_OR_RETURN(const SideEffects allowed, allowOption(line));
    request.setup.allowed = allowed;
    for (const QString &option : line.values(u"--reply"_s))
        RETURN_IF_ERROR(readReply(option, request.setup));
    if (line.has(u"--timeout"_s)) {
        const double seconds = line.value(u"--timeout"_s).toDouble();
        if (!(seconds >= 0.1 && seconds <= 86400))
            return badOption("--timeout", u"0.1 to 86400 seconds"_s, line.value(u"--timeout"_s));
        request.setup.timeout = std::chrono::milliseconds(qint64(seconds * 1000));
    }
    if (line.has(u"--values"_s))
        request.detail = PreviewRequest::Detail::Values;

    ASSIGN_OR_RETURN(const auto sourceMap, sourceMapOption(line));
    RawMessage input;
    for (auto entry = sourceMap.begin(); entry != sourceMap.end(); ++entry)
        input.sourceMap.insert(entry.key(), entry->toString());
    request.inputs.assign(size_t(line.files.size()), input);
    return request;
}

Result<void> completeRequest(const CommandLine &line, const EngineServices &services,
                             PreviewRequest &request)
{
    ASSIGN_OR_RETURN(ChannelConfig channel, channelToPreview(line, services));
    for (const auto &[destination, reply] : request.setup.replies) {
        if (!channel.connector(destination))
            return Error{ErrorCode::NotFound,
                         u"--reply: the channel has no destination %1"_s.arg(destination)};
    }
    request.setup.channel = std::move(channel);
    for (qsizetype i = 0; i < line.files.size(); ++i) {
        ASSIGN_OR_RETURN(const QByteArray content, readInput(line.files[i]));
        request.inputs[size_t(i)].content = content;
    }
    return {};
}

QString describePosition(const ChannelConfig &channel, const ScriptPosition &position)
{
    const ConnectorConfig *connector = channel.connector(position.connector);
    QStringList parts{connector && !connector->isSource() ? connector->name : u"Source"_s,
                      QString::fromLatin1(codeContextName(position.location.context)).toLower(),
                      position.location.toString()};
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

void printTrace(const ChannelConfig &channel, const PreviewResult &result)
{
    const auto print = [&channel](const ScriptPosition &position, const QString &text) {
        printError(describePosition(channel, position) + u": "_s + text);
    };
    for (const LineValues &line : result.lines) {
        const QString more = line.count > line.values.size() ? u" (%1 times)"_s.arg(line.count)
                                                             : QString();
        print(line.position, u"%1 → %2%3"_s.arg(line.name, line.values.join(u"; "_s), more));
    }
    for (const PreviewLogEntry &entry : result.log)
        print(entry.position, u"log: "_s + entry.text);
    for (const BlockedCall &call : result.blocked) {
        print(call.position,
              u"blocked (%1): %2"_s.arg(sideEffectNames(call.kind).join(u' '), call.target));
    }
    for (const PreviewScriptError &error : result.errors)
        print(error.position, error.text);
}

Result<ExitCode> preview(const CommandLine &line, EngineAccess &engine)
{
    Result<PreviewRequest> request = readPreviewOptions(line);
    if (!request) {
        printError(request.error().message);
        return request.error().code == ErrorCode::Invalid ? ExitCode::Usage : ExitCode::Failed;
    }
    // A channel file needs no workspace, and should not depend on one that the user did not name.
    const bool isStandalone = line.has(u"--channel-file"_s) && !line.has(u"--data-dir"_s)
        && !line.has(u"--ssh"_s);
    ASSIGN_OR_RETURN(const EngineServices services,
                     isStandalone ? engine.openTemporary() : engine.open(Need::Read));
    if (const Result<void> completed = completeRequest(line, services, *request); !completed)
        return failed(completed.error());
    const Result<PreviewResult> result = services.preview.preview(*request).result();
    if (!result)
        return failed(result.error());

    engine.flushEvents();
    printTrace(request->setup.channel, *result);
    for (const ChannelProblem &problem : result->problems)
        printError(problem.sentence());
    bool isRefused = false;
    for (size_t i = 0; i < result->outputs.size(); ++i) {
        const PreviewOutput &output = result->outputs[i];
        for (const Message &message : output.messages)
            printJsonLine(messageToJson(message));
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
        .option("--channel", "NAME", "A channel of the workspace")
        .option("--source-map", "KEY=VALUE", "Add a source map entry (repeatable)")
        .option("--reply", "N=REPLY",
                "How destination N is answered: ack, nack, timeout or @FILE (repeatable)")
        .allow()
        .option("--timeout", "SECONDS", "The time limit of each script (default: 2)")
        .flag("--values", "Print the values of each line to standard error");
}

} // namespace millrace::commands
