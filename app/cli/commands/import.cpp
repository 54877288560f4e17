// SPDX-License-Identifier: GPL-3.0-or-later
// The import command. It uses the running engine if there is one, or else opens the workspace.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/control_protocol.h"
#include "app/cli/message_selection.h"
#include "app/cli/workspace_actions.h"
#include "engine/authoring/channel_parts.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

#include <QJsonArray>

#include <functional>
#include <map>

namespace millrace::commands {

namespace {

struct File
{
    QString name;
    authoring::PreparedImport content;
    QStringList notes = {};
};

struct ImportReply
{
    QStringList warnings;
    int skipped = 0;
};

struct Target
{
    std::map<ChannelId, QString> channels; // The names of the existing channels.
    std::function<Result<ImportReply>(const QByteArray &xml)> import;
};

Result<ImportReply> importByEngine(const CommandLine &line, const QByteArray &xml)
{
    QJsonObject request{{u"command"_s, u"import"_s},
                        {u"xml"_s, QString::fromLatin1(xml.toBase64())}};
    if (line.has(u"--accept"_s))
        request.insert(u"accept"_s, QJsonArray::fromStringList(line.values(u"--accept"_s)));
    const auto asked = sendControlRequest(line.dataDir, request);
    if (!asked || !*asked)
        return asked ? asked->error() : asked.error();
    QStringList warnings;
    for (const QJsonValue &warning :
         (**asked).toObject().value(QLatin1String("warnings")).toArray())
        warnings << warning.toString();
    return ImportReply{warnings, (**asked).toObject().value(QLatin1String("skipped")).toInt()};
}

Result<Target> openTarget(const CommandLine &line, const ImportParts &accepted)
{
    Target target;
    // Check whether an engine is running.
    if (const auto asked = sendControlRequest(line.dataDir, {{u"command"_s, u"status"_s}})) {
        if (!*asked)
            return asked->error();
        for (const QJsonValue &channel :
             (**asked).toObject().value(QLatin1String("channels")).toArray())
            target.channels.emplace(channel[QLatin1String("id")].toString(),
                                    channel[QLatin1String("name")].toString());
        target.import = [line](const QByteArray &xml) { return importByEngine(line, xml); };
        return target;
    }
    ASSIGN_OR_RETURN(auto opened, openWorkspace(line, EngineOptions::Access::Run));
    const std::shared_ptr<Engine> engine = std::move(opened);
    for (const ChannelSnapshot &channel : engine->channels().snapshots())
        target.channels.emplace(channel.id, channel.name);
    target.import = [engine, accepted](const QByteArray &xml) -> Result<ImportReply> {
        ASSIGN_OR_RETURN(const auto outcome,
                         engine->channels().importUntrusted(xml, accepted).result());
        return ImportReply{importWarnings(outcome), outcome.skipped};
    };
    return target;
}

Error inFile(const QString &name, const Error &error)
{
    return {error.code, u"%1: %2"_s.arg(name, error.message)};
}

Result<authoring::PartTarget> partTarget(const CommandLine &line)
{
    ASSIGN_OR_RETURN(const auto numbers, connectorNumbers(line, u"--destination"_s));
    if (!numbers.empty() && !line.has(u"--into"_s))
        return Error{ErrorCode::Invalid, u"--destination goes with --into"_s};
    if (numbers.empty() && line.has(u"--response"_s))
        return Error{ErrorCode::Invalid, u"--response goes with --destination"_s};
    using Stage = authoring::PartTarget::Stage;
    return authoring::PartTarget{numbers.empty() ? sourceMetaDataId : numbers.front(),
                                 line.has(u"--response"_s) ? Stage::Response : Stage::Message};
}

// Returns the --into channel with `parts` added. It is then imported like any other, so that the
// new code waits for a deployment.
Result<File> channelWithParts(const CommandLine &line, const std::vector<File> &parts,
                              const authoring::PartTarget &target)
{
    ASSIGN_OR_RETURN(const auto engine, openWorkspace(line, EngineOptions::Access::ReadOnly));
    ASSIGN_OR_RETURN(const auto id, namedChannel(engine->channels(), line.value(u"--into"_s)));
    Result<ChannelConfig> channel = engine->channels().channelConfig(id);
    if (!channel)
        return channel.error();
    QStringList notes;
    for (const File &part : parts) {
        const auto added = authoring::importChannelPart(*channel, part.content.xml, target);
        if (!added)
            return inFile(part.name, added.error());
        if (added->isConnector && line.has(u"--destination"_s))
            return inFile(part.name, {ErrorCode::Invalid, u"a connector takes no --destination"_s});
        if (added->replaces && !line.has(u"--replace"_s))
            return inFile(part.name,
                          {ErrorCode::Invalid, u"overwriting the existing part needs --replace"_s});
        channel = authoring::readChannel(added->document);
        if (!channel)
            return inFile(part.name, channel.error());
        notes << added->notes;
    }
    return File{line.files.join(u", "_s), {writeProperties(channel->document), {}}, notes};
}

// Fails if a file would replace a channel. Parse errors are left for the import to report.
Result<void> checkNew(const std::vector<File> &files, const Target &target)
{
    for (const File &file : files) {
        QStringList refused;
        for (const auto &[id, name] : target.channels) {
            if (file.content.channels.contains(id))
                refused << u"\"%1\""_s.arg(name);
        }
        if (!refused.isEmpty()) {
            return Error{ErrorCode::Invalid,
                         u"%1: nothing was imported. The workspace has already, by "
                         "the id: %2; --replace replaces what is there"_s.arg(
                             file.name, refused.join(u", "_s))};
        }
    }
    return {};
}

} // namespace

ExitCode importFiles(const CommandLine &line)
{
    const auto accepted = importPartsFromNames(line.values(u"--accept"_s));
    if (!accepted) {
        printError(u"--accept: "_s + accepted.error().message);
        return ExitCode::Usage;
    }
    const auto place = partTarget(line);
    if (!place) {
        printError(place.error().message);
        return ExitCode::Usage;
    }
    std::vector<File> files;
    for (const QString &name : line.files) {
        auto xml = readInput(name);
        if (!xml)
            return failed(xml.error());
        const auto prepared = authoring::prepareImport(name, *xml);
        if (!prepared)
            return failed(inFile(name, prepared.error()));
        files.push_back({name, *prepared});
    }
    if (line.has(u"--into"_s)) {
        const Result<File> channel = channelWithParts(line, files, *place);
        if (!channel)
            return failed(channel.error());
        files = {*channel};
    }
    const auto target = openTarget(line, *accepted);
    if (!target)
        return failed(target.error());
    if (!line.has(u"--replace"_s)) {
        if (const auto checked = checkNew(files, *target); !checked)
            return failed(checked.error());
    }
    ExitCode code = ExitCode::Done;
    for (const File &file : files) {
        const auto reply = target->import(file.content.xml);
        if (!reply)
            return failed(inFile(file.name, reply.error()));
        for (const QString &warning : file.notes + reply->warnings)
            printError(u"%1: warning: %2"_s.arg(file.name, warning));
        if (reply->skipped > 0)
            code = failed(
                inFile(file.name, {ErrorCode::Invalid, u"only part of it was imported"_s}));
    }
    return code;
}

} // namespace millrace::commands
