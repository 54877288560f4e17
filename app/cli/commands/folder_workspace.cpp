// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/folder_workspace.h"

#include "app/cli/commands/names.h"
#include "app/cli/output/console.h"
#include "app/cli/workspace_folder.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "engine/workspace_files/isolation_mark.h"

#include <QDir>

namespace millrace::commands {

namespace {

// Returns the IDs of the selected channels, or none for all channels.
Result<std::vector<ChannelId>> channelsToCheck(const CommandLine &line,
                                               const EngineServices &services)
{
    if (!line.has(u"--channel"_s) && !selectsSeveralChannels(line))
        return std::vector<ChannelId>();
    if (!services.folder.status().folder.isEmpty()) // A channel may be new or renamed.
        RETURN_IF_ERROR(awaitResult(services.folder.synchronize()));
    // An unknown channel may be one whose files cannot be read.
    const auto ids = selectedChannels(line, services, DisabledMembers::Included);
    return ids ? *ids : std::vector<ChannelId>();
}

// Returns whether one of `differences` is a channel whose name one that is set aside still has.
bool isNameSetAside(const FolderStatus &status, const QStringList &differences)
{
    return std::ranges::any_of(status.issues, [&](const FolderIssue &issue) {
        return issue.files && differences.contains(issue.error)
            && std::ranges::any_of(status.issues, [&issue](const FolderIssue &other) {
                   return other.kind == FolderIssue::Kind::SetAside
                       && other.name == issue.files->trimmed("name");
               });
    });
}

QString describeDifferences(const FolderStatus &status, const QStringList &differences)
{
    QString text = u"the workspace differs from its linked folder\n  %1"_s;
    if (!status.error.isEmpty()) {
        text =
            u"the linked folder cannot be used\n  %1\nPut its files back if they are missing, and link it again with \"millrace folder --link DIR\""_s;
    } else if (!isNameSetAside(status, differences)) { // Ignoring it would use the wrong channel.
        text +=
            u"\nRun \"millrace folder\" to decide, or add --ignore-files to use the workspace's version"_s;
    }
    return text.arg(differences.join(u"\n  "_s));
}

Result<void> loadConfigurationMap(const QString &path, const QString &encoding,
                                  const EngineServices &services)
{
    ASSIGN_OR_RETURN(const QByteArray content, readTextInput(path, encoding));
    // The name selects the format. A build server's file of secrets may have any name.
    const auto prepared = authoring::prepareImport(u".properties"_s, content);
    if (!prepared)
        return Error{prepared.error().code, u"%1: %2"_s.arg(path, prepared.error().message)};
    RETURN_IF_ERROR(services.channels.importXml(prepared->xml).result());
    return {};
}

bool namesWorkspace(const CommandLine &line)
{
    return line.has(u"--data-dir"_s) || line.has(u"--ssh"_s) || line.has(u"--ignore-files"_s);
}

// A service on the same machine must not keep other users from checking their files.
bool hasOwnWorkspace(const CommandLine &line)
{
    return hasWorkspace(line.dataDir) && checkDefaultFolderOwner(line).ok();
}

// A channel file should not depend on a workspace that the user did not name, unless its saved
// tests are wanted.
bool usesOnlyChannelFile(const CommandLine &line)
{
    return line.has(u"--channel-file"_s) && !namesWorkspace(line)
        && (line.command != u"test" || !hasOwnWorkspace(line));
}

Error nothingToOpen(const CommandLine &line)
{
    QString example = u"PATH"_s;
    for (const QString &name : QDir().entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        if (ProjectFolder::isProject(QDir().absoluteFilePath(name))) {
            example = name;
            break;
        }
    }
    return {
        ErrorCode::NotFound,
        u"there is no workspace in %1, and no channel file in %2. Name files with --folder %3 or a "
        "workspace with --data-dir DIR, or create one with \"millrace import FILE...\""_s.arg(
            line.dataDir, QDir::currentPath(), example)};
}

// An old file has templates without a library, and only the server knows which channels use them.
Result<void> enableLooseTemplates(ConfigurationService &configuration)
{
    std::vector<CodeTemplateLibrary> libraries = configuration.codeTemplateLibraries();
    const auto loose = std::ranges::find(libraries, QString::fromLatin1(looseTemplatesLibraryId),
                                         &CodeTemplateLibrary::id);
    if (loose == libraries.end())
        return {};
    loose->includeNewChannels = true;
    RETURN_IF_ERROR(configuration.saveCodeTemplateLibraries(libraries, Unconditional()).result());
    return {};
}

// Does for exported files what FolderService::load() does for a layout.
Result<QStringList> loadExports(const ProjectFolder &project, const EngineServices &services)
{
    const ImportParts accepted{ImportPart::CodeTemplates, ImportPart::GlobalScripts,
                               ImportPart::ConfigurationMap, ImportPart::LookupTables,
                               ImportPart::Resources};
    QStringList reasons;
    for (const Error &error : project.errors())
        reasons << error.message;
    for (const ExportedFile &file : project.exports()) {
        const Result<ImportOutcome> outcome =
            services.channels.importUntrusted(file.xml, accepted).result();
        const QStringList refusals = outcome ? outcome->warnings.filter(u"Left out: "_s)
                                             : QStringList(outcome.error().message);
        for (const QString &refusal : refusals)
            reasons << u"%1: %2"_s.arg(file.path, refusal);
    }
    RETURN_IF_ERROR(enableLooseTemplates(services.configuration));
    return reasons;
}

// `root` is empty if there is nothing to load.
Result<OpenedWorkspace> openFiles(const QString &root, const CommandLine &line,
                                  EngineAccess &engine)
{
    const QString isolated = root.isEmpty() ? QString() : readIsolationMark(root);
    const bool hasRealCalls = line.has(u"--allow"_s) || line.has(u"--record-calls"_s);
    if (!isolated.isEmpty() && hasRealCalls && !line.has(u"--reach-site"_s)) {
        return Error{
            ErrorCode::Invalid,
            u"this folder is linked to an isolated workspace, but its scripts would reach the real systems. Add --data-dir %1 to stay isolated, or --reach-site"_s
                .arg(isolated)};
    }

    const bool isProject = !root.isEmpty() && ProjectFolder::isProject(root);
    ProjectFolder project;
    if (!root.isEmpty()) {
        ASSIGN_OR_RETURN(project,
                         isProject ? ProjectFolder::read(root) : ProjectFolder::readExports(root));
    }

    for (const QString &omission : project.omissions())
        printError(u"warning: "_s + omission, LogLevel::Warning);
    ASSIGN_OR_RETURN(const EngineServices services, engine.openTemporary());
    ASSIGN_OR_RETURN(const QStringList leftOut,
                     isProject ? services.folder.load(root).result()
                               : loadExports(project, services));

    // The files were read twice, and an editor or git may have changed them in between.
    for (const ChannelSnapshot &channel : services.channels.snapshots()) {
        if (!project.item({.id = channel.id}))
            return Error{ErrorCode::Busy, root + u": the files changed while they were read"_s};
    }

    if (line.has(u"--configuration-map"_s))
        RETURN_IF_ERROR(loadConfigurationMap(line.value(u"--configuration-map"_s),
                                             line.value(u"--encoding"_s), services));
    if (line.has(u"--warning-levels"_s)) {
        WorkspaceSettings settings = services.configuration.workspaceSettings();
        settings.warningLevels = line.value(u"--warning-levels"_s);
        RETURN_IF_ERROR(
            services.configuration.saveWorkspaceSettings(settings, Unconditional()).result());
    }

    const ChannelId channel = project.channelAt(line.value(u"--folder"_s, QDir::currentPath()));
    return OpenedWorkspace{services, channel, std::move(project), false, leftOut};
}

// Only a running engine has the global maps that these commands copy. But calls that really happen
// must have this user's files and rights, and not the engine's.
Result<EngineServices> openForChecking(const CommandLine &line, EngineAccess &engine)
{
    const bool copiesGlobalMaps = line.command == u"preview" || line.command == u"check-history";
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(copiesGlobalMaps ? Need::Inspect : Need::Read));
    const bool hasRealCalls = line.has(u"--allow"_s) || line.has(u"--record-calls"_s);
    if (!hasRealCalls || !engine.isAttached() || line.has(u"--ssh"_s))
        return services;
    printError(u"with --allow or --record-calls, the global maps start empty"_s, LogLevel::Info);
    return engine.open(Need::Read);
}

} // namespace

Result<void> checkLinkedFolder(const CommandLine &line, const EngineServices &services)
{
    if (line.has(u"--ignore-files"_s))
        return {};
    ASSIGN_OR_RETURN(const auto ids, channelsToCheck(line, services));
    ASSIGN_OR_RETURN(const QStringList differences, awaitResult(services.folder.differences(ids)));
    const FolderStatus status = services.folder.status();
    for (const QString &omission : status.omissions)
        printError(u"warning: "_s + omission, LogLevel::Warning);
    if (differences.isEmpty())
        return {};
    return Error{ErrorCode::Conflict, describeDifferences(status, differences)};
}

Result<EngineServices> openCheckedWorkspace(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices readable, openForChecking(line, engine));
    if (line.has(u"--ignore-files"_s) || readable.folder.status().folder.isEmpty())
        return readable;
    ASSIGN_OR_RETURN(const EngineServices writable, engine.open(Need::Write));
    RETURN_IF_ERROR(checkLinkedFolder(line, writable));
    return openForChecking(line, engine);
}

QString projectFolderFor(const CommandLine &line)
{
    if (line.has(u"--folder"_s)) {
        const QString start = QDir(line.value(u"--folder"_s)).absolutePath();
        const QString found = ProjectFolder::find(start);
        return found.isEmpty() ? start : found; // It may be exported files.
    }
    if (namesWorkspace(line))
        return {};
    const QString here = QDir::currentPath();
    if (const QString found = ProjectFolder::find(here); !found.isEmpty())
        return found;
    // A backup must fail rather than export the older backups beside it.
    const bool usesExports = line.command != u"export" && line.command != u"complete"
        && !line.has(u"--channel-file"_s) && !hasOwnWorkspace(line)
        && ProjectFolder::hasExports(here);
    return usesExports ? here : QString();
}

Result<OpenedWorkspace> openWhatIsUsable(const CommandLine &line, EngineAccess &engine,
                                         LinkedFolder linked)
{
    if (const QString root = projectFolderFor(line); !root.isEmpty()) {
        if (line.has(u"--data-dir"_s) || line.has(u"--key-file"_s))
            return Error{ErrorCode::Invalid,
                         u"a folder of files takes no --data-dir or --key-file"_s};
        if (line.has(u"--ssh"_s))
            return Error{ErrorCode::Invalid, u"a folder of files takes no --ssh"_s};
        return openFiles(root, line, engine);
    }

    if (usesOnlyChannelFile(line)) {
        // A pipe can be read only once, and the command has yet to do that.
        const QString path = line.value(u"--channel-file"_s);
        Result<OpenedWorkspace> opened = openFiles(QFileInfo(path).isFile() ? path : QString(),
                                                   line, engine);
        if (opened)
            opened->isChannelFile = true;
        return opened;
    }

    if (!namesWorkspace(line) && !hasWorkspace(line.dataDir))
        return nothingToOpen(line);
    if (line.has(u"--configuration-map"_s)) {
        return Error{
            ErrorCode::Invalid,
            u"--configuration-map is for a folder of files; a workspace has its own map"_s};
    }
    if (line.has(u"--warning-levels"_s)) {
        return Error{
            ErrorCode::Invalid,
            u"--warning-levels is for a folder of files; a workspace has its own levels"_s};
    }

    ASSIGN_OR_RETURN(const EngineServices services,
                     linked == LinkedFolder::Check ? openCheckedWorkspace(line, engine)
                                                   : engine.open(Need::Read));
    return OpenedWorkspace{services};
}

Result<OpenedWorkspace> openWorkspaceOrFolder(const CommandLine &line, EngineAccess &engine,
                                              LinkedFolder linked)
{
    Result<OpenedWorkspace> opened = openWhatIsUsable(line, engine, linked);
    if (opened && !opened->leftOut.isEmpty())
        return Error{ErrorCode::Invalid, opened->leftOut.join(u"\n  "_s)};
    return opened;
}

Result<OpenedWorkspace> openWithoutBrokenExports(const CommandLine &line, EngineAccess &engine)
{
    Result<OpenedWorkspace> opened = openWhatIsUsable(line, engine);
    if (!opened || opened->leftOut.isEmpty())
        return opened;

    const bool hasOtherExports = !opened->isChannelFile && !opened->project->exports().empty();
    const bool hasEffects = line.has(u"--accept"_s) || line.has(u"--allow"_s)
        || line.has(u"--record-calls"_s);
    if (!hasOtherExports || hasEffects)
        return Error{ErrorCode::Invalid, opened->leftOut.join(u"\n  "_s)};

    for (const QString &reason : std::as_const(opened->leftOut))
        printError(u"warning: continuing without "_s + reason, LogLevel::Warning);
    return opened;
}

} // namespace millrace::commands
