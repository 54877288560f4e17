// SPDX-License-Identifier: GPL-3.0-or-later
// The import command. It uses the running engine if there is one, or else opens the workspace.
#include "app/commands/commands.h"
#include "app/commands/console.h"
#include "app/commands/open_workspace.h"
#include "app/control_protocol.h"
#include "app/workspace_actions.h"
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
    QByteArray xml;
};

struct Target
{
    std::map<ChannelId, QString> channels; // The names of the existing channels.
    std::function<Result<QStringList>(const QByteArray &xml)> import; // Returns warnings.
};

Result<QStringList> importByEngine(const CommandLine &line, const QByteArray &xml)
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
    return warnings;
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
    auto opened = openWorkspace(line, EngineOptions::Access::Run);
    if (!opened)
        return opened.error();
    const std::shared_ptr<Engine> engine = std::move(*opened);
    for (const ChannelSnapshot &channel : engine->channels().snapshots())
        target.channels.emplace(channel.id, channel.name);
    target.import = [engine, accepted](const QByteArray &xml) -> Result<QStringList> {
        const auto outcome = engine->channels().importUntrusted(xml, accepted).result();
        return outcome ? Result<QStringList>(importWarnings(*outcome)) : outcome.error();
    };
    return target;
}

// Groups and backups nest channels at any depth. A channel without a source is only a reference.
void refuseKnown(const PropertyTree &element, const std::map<ChannelId, QString> &known,
                 QStringList &refused)
{
    if (element.name == "channel" && element.child("sourceConnector")) {
        if (const auto found = known.find(element.trimmed("id")); found != known.end())
            refused << u"\"%1\""_s.arg(found->second);
    }
    for (const PropertyTree &child : element.children)
        refuseKnown(child, known, refused);
}

// Fails if a file would replace a channel. Parse errors are left for the import to report.
Result<void> checkNew(const std::vector<File> &files, const Target &target)
{
    for (const File &file : files) {
        QStringList refused;
        if (const auto tree = authoring::readElement(file.xml))
            refuseKnown(*tree, target.channels, refused);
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
    std::vector<File> files;
    for (const QString &name : line.files) {
        auto xml = readInput(name);
        if (!xml)
            return failed(xml.error());
        files.push_back({name, std::move(*xml)});
    }
    const auto target = openTarget(line, *accepted);
    if (!target)
        return failed(target.error());
    if (!line.has(u"--replace"_s)) {
        if (const auto checked = checkNew(files, *target); !checked)
            return failed(checked.error());
    }
    for (const File &file : files) {
        const auto warnings = target->import(file.xml);
        if (!warnings)
            return failed(
                {warnings.error().code, u"%1: %2"_s.arg(file.name, warnings.error().message)});
        for (const QString &warning : *warnings)
            printError(u"%1: warning: %2"_s.arg(file.name, warning));
    }
    return ExitCode::Done;
}

} // namespace millrace::commands
