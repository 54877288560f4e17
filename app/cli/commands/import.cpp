// SPDX-License-Identifier: GPL-3.0-or-later
// The import command. It uses the running engine if there is one, or else opens the workspace.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/workspace_check.h"
#include "app/cli/message_selection.h"
#include "app/cli/output/console.h"
#include "app/cli/output/progress_line.h"
#include "engine/authoring/channel_parts.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/import_conflicts.h"
#include "engine/authoring/text_file.h"
#include "engine/authoring/windows_paths.h"
#include "engine/base/literals.h"
#include "engine/workspace_files/project_folder.h"

#include <QDir>
#include <QFileInfo>
#include <QSet>

namespace millrace::commands {

namespace {

struct File
{
    QString name;
    authoring::PreparedImport content;
    QStringList notes = {};
};

Error inFile(const QString &name, const Error &error)
{
    return {error.code, u"%1: %2"_s.arg(name, error.message)};
}

Result<std::vector<File>> readImportedFolder(const QString &name, std::vector<Error> &leftOut)
{
    ASSIGN_OR_RETURN(const authoring::FolderImport folder, ProjectFolder::readForImport(name));
    for (const Error &error : folder.leftOut)
        leftOut.push_back(inFile(name, error));

    std::vector<File> files;
    for (const auto &[path, xml] : folder.files) {
        ASSIGN_OR_RETURN(const auto content, authoring::prepareImport({}, xml));
        files.push_back({path, content});
    }
    files.front().notes = folder.notes;
    return files;
}

Result<File> readImportedFile(const QString &name, const QString &encoding)
{
    ASSIGN_OR_RETURN(const QByteArray xml,
                     authoring::isPropertiesFile(name) ? readTextInput(name, encoding)
                                                       : readExportInput(name));
    const auto prepared = authoring::prepareImport(name, xml);
    return prepared ? Result<File>(File{name, *prepared}) : inFile(name, prepared.error());
}

// Returns the keys of the configuration map that importing `file` has stored.
QSet<QString> importedKeys(const File &file, const ImportOutcome &outcome)
{
    if (outcome.configurationEntries == 0)
        return {};
    const Result<PropertyTree> root = authoring::readElement(file.content.xml);
    if (!root)
        return {};
    const PropertyTree *inBackup = root->child("configurationMap");
    QSet<QString> keys;
    for (const PropertyTree &entry : (inBackup ? *inBackup : *root).children)
        keys << entry.string("string");
    for (const HeldChange &change : outcome.held) {
        if (change.part == ImportPart::ConfigurationMap)
            keys.remove(change.name);
    }
    return keys;
}

// Returns, for example, "Imported 2 channels and 1 alert".
QString importSummary(const std::vector<ImportOutcome> &outcomes, qsizetype keys)
{
    QStringList parts;
    // Several files can have the same item.
    const auto add = [&](const QString &noun, const auto member) {
        QSet<QString> items;
        for (const ImportOutcome &outcome : outcomes) {
            for (const QString &item : outcome.*member)
                items << item;
        }
        if (!items.isEmpty())
            parts << counted(items.size(), noun);
    };

    add(u"channel"_s, &ImportOutcome::channels);
    add(u"group"_s, &ImportOutcome::groups);
    add(u"tag"_s, &ImportOutcome::tags);
    add(u"library"_s, &ImportOutcome::libraries);
    add(u"alert"_s, &ImportOutcome::alerts);
    add(u"resource"_s, &ImportOutcome::resources);
    add(u"lookup table"_s, &ImportOutcome::lookupTables);
    if (keys > 0)
        parts << counted(keys, u"configuration key"_s);
    if (std::ranges::any_of(outcomes, &ImportOutcome::globalScripts))
        parts << u"the global scripts"_s;
    const QString last = parts.isEmpty() ? u"nothing"_s : parts.takeLast();
    return parts.isEmpty() ? u"Imported %1"_s.arg(last)
                           : u"Imported %1 and %2"_s.arg(parts.join(u", "_s), last);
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
Result<File> channelWithParts(const CommandLine &line, EngineAccess &engine,
                              const std::vector<File> &parts, const authoring::PartTarget &target)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ASSIGN_OR_RETURN(const auto id, namedChannel(services.channels, line.value(u"--into"_s)));
    Result<ChannelConfig> channel = services.channels.channelConfig(id);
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

QString numberedCopyName(const QString &name, const std::function<bool(const QString &)> &isTaken)
{
    QString copy = name + u" copy"_s;
    for (int number = 2; isTaken(copy); ++number)
        copy = u"%1 copy %2"_s.arg(name, QString::number(number));
    return copy;
}

// Applies --replace or --copy, and fails if one is needed. Parse errors are left for the import to
// report.
Result<void> resolveConflicts(const CommandLine &line, std::vector<File> &files,
                              const EngineServices &services)
{
    authoring::ChannelNames existing;
    for (const ChannelSnapshot &channel : services.channels.snapshots())
        existing.emplace(channel.id, channel.name);
    std::vector<authoring::PreparedImport> contents;
    for (const File &file : files)
        contents.push_back(file.content);
    authoring::prepareSingleTemplates(contents, services.configuration.codeTemplateLibraries());
    if (line.has(u"--copy"_s))
        authoring::prepareCopies(contents, existing, numberedCopyName, files.front().notes);
    else if (line.has(u"--replace"_s))
        authoring::prepareReplacements(contents, existing, files.front().notes);
    for (size_t at = 0; at < files.size(); ++at)
        files[at].content = contents[at];
    if (line.has(u"--replace"_s) || line.has(u"--copy"_s))
        return {};

    const auto conflicts = authoring::conflictingChannels(contents, existing);
    for (const File &file : files) {
        QStringList refused;
        for (const auto &[id, existingId] : conflicts) {
            if (file.content.channels.contains(id))
                refused << u"\"%1\""_s.arg(existing.at(existingId));
        }
        if (!refused.isEmpty()) {
            return Error{ErrorCode::Invalid,
                         u"%1: nothing was imported. The workspace already has %2; use --replace "
                         "or --copy"_s.arg(file.name, refused.join(u", "_s))};
        }
    }
    return {};
}

QString shellWord(QString text)
{
    return u'\'' + text.replace(u'\'', u"'\\''"_s) + u'\'';
}

void printPathCommand(const CommandLine &line, const EngineServices &services,
                      const std::vector<ChannelId> &imported)
{
    std::vector<ChannelConfig> channels;
    for (const ChannelId &id : imported) {
        if (const Result<ChannelConfig> channel = services.channels.channelConfig(id))
            channels.push_back(*channel);
    }
    const QString current = services.configuration.workspaceSettings().pathMappings;
    const Result<PathMap> known = PathMap::parse(current);
    const authoring::PathProposal proposal = authoring::proposePathMappings(
        channels, known ? *known : PathMap(), services.dataDir);
    if (proposal.mappings.isEmpty())
        return;
    QString command = u"millrace endpoints"_s;
    for (const QString &option :
         {u"--data-dir"_s, u"--key-file"_s, u"--ssh"_s, u"--remote-program"_s}) {
        if (line.has(option))
            command += u" %1 %2"_s.arg(option, shellWord(line.value(option)));
    }
    for (const QString &mapping : proposal.mappings)
        command += u" --map "_s + shellWord(mapping);
    printError(u"To map the Windows paths to local folders, run: "_s + command, LogLevel::Warning);
}

Result<ExitCode> importFiles(const CommandLine &line, EngineAccess &engine)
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
    std::vector<Error> leftOut;
    for (const QString &name : line.files) {
        if (QFileInfo(name).isDir()) {
            ASSIGN_OR_RETURN(const std::vector<File> inFolder, readImportedFolder(name, leftOut));
            files.insert(files.end(), inFolder.begin(), inFolder.end());
        } else {
            ASSIGN_OR_RETURN(files.emplace_back(),
                             readImportedFile(name, line.value(u"--encoding"_s)));
        }
    }

    // A library that is meant for all channels is enabled only for those that are there already.
    std::ranges::stable_partition(files,
                                  [](const File &file) { return !file.content.channels.empty(); });

    // A mistaken argument must not leave a new workspace behind.
    if (const auto &refusal = files.front().content.refusal; refusal && !line.has(u"--ssh"_s)
        && !line.has(u"--into"_s) && !QFileInfo::exists(line.dataDir))
        return inFile(files.front().name, *refusal);

    if (line.has(u"--into"_s)) {
        const Result<File> channel = channelWithParts(line, engine, files, *place);
        if (!channel)
            return failed(channel.error());
        files = {*channel};
    }

    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Create));
    if (line.has(u"--isolated"_s) && services.isolation != Isolation::Isolated) {
        return Error{
            ErrorCode::Invalid,
            u"nothing was imported, because this workspace is not isolated. Name a new folder with --data-dir"_s};
    }
    if (const auto resolved = resolveConflicts(line, files, services); !resolved)
        return failed(resolved.error());

    std::vector<ChannelId> imported;
    std::vector<ImportOutcome> outcomes;
    QSet<QString> keys;
    QStringList migrated;
    ExitCode code = ExitCode::Done;
    for (const File &file : files) {
        const auto reply = resultWithProgress(
            "Importing", services.channels.importUntrusted(file.content.xml, *accepted));
        if (!reply)
            return failed(inFile(file.name, reply.error()));
        for (const QString &warning : file.notes + importWarnings(*reply))
            printError(u"%1: warning: %2"_s.arg(file.name, warning));
        imported.insert(imported.end(), reply->channels.begin(), reply->channels.end());
        outcomes.push_back(*reply);
        migrated << reply->migratedItems;
        keys += importedKeys(file, *reply);
        if (reply->skipped > 0)
            code = failed(
                inFile(file.name, {ErrorCode::Invalid, u"only part of it was imported"_s}));
    }

    engine.refresh();
    reportProblems(services, imported);
    printMigrationSummary(migrated);
    for (const Error &error : leftOut)
        code = failed({error.code, u"not imported: "_s + error.message});
    if (services.isolation == Isolation::Ordinary)
        printPathCommand(line, services, imported);
    printSuccess(importSummary(outcomes, keys.size()));
    return code;
}

} // namespace

void addImportCommands(CommandList &list)
{
    list.add(Topic::Channel, "import", importFiles,
             "Import OIE files, or a folder of them, of mirthSync or of Millrace",
             {" FILE|DIR...", 1, fileList.max})
        .flag("--isolated", "Create a workspace whose channels do not reach their real systems")
        .flag("--replace", "Replace channels that have the same ID or name, or existing parts")
        .flag("--copy", "Import channels that have a known ID or name as copies")
        .exclusive("--replace", "--copy")
        .option("--encoding", "NAME", "The encoding of a .properties file, if it is not UTF-8")
        .option("--into", "NAME", "Import connectors, filters or transformers into this channel")
        .option("--destination", "N", "With --into: the destination that gets the steps")
        .flag("--response", "With --destination: import as its response transformer")
        .option("--accept", "PART",
                "Apply changes that affect other channels: code-templates, global-scripts, "
                "configuration-map, lookup-tables, alerts, settings, pruner, resources, all of "
                "these, or script-permissions (repeatable)")
        .choices("code-templates global-scripts configuration-map alerts settings pruner resources "
                 "lookup-tables all script-permissions")
        .example("import --replace adt.xml")
        .example("import --accept all mirthsync-clone");
}

} // namespace millrace::commands
