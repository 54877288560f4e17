// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/folder_workspace.h"

#include "app/cli/commands/console.h"
#include "app/cli/commands/names.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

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

Result<void> loadConfigurationMap(const QString &path, const EngineServices &services)
{
    ASSIGN_OR_RETURN(const QByteArray content, readInput(path));
    // The name selects the format. A build server's file of secrets may have any name.
    const auto prepared = authoring::prepareImport(u".properties"_s, content);
    if (!prepared)
        return Error{prepared.error().code, u"%1: %2"_s.arg(path, prepared.error().message)};
    RETURN_IF_ERROR(services.channels.importXml(prepared->xml).result());
    return {};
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
    ASSIGN_OR_RETURN(const EngineServices readable, engine.open(Need::Read));
    if (line.has(u"--ignore-files"_s) || readable.folder.status().folder.isEmpty())
        return readable;
    ASSIGN_OR_RETURN(const EngineServices writable, engine.open(Need::Write));
    RETURN_IF_ERROR(checkLinkedFolder(line, writable));
    return engine.open(Need::Read);
}

QString projectFolderFor(const CommandLine &line)
{
    if (line.has(u"--folder"_s)) {
        const QString start = QDir(line.value(u"--folder"_s)).absolutePath();
        const QString found = ProjectFolder::find(start);
        return found.isEmpty() ? start : found; // Reading it then says what is wrong.
    }
    const bool wantsWorkspace = line.has(u"--data-dir"_s) || line.has(u"--ssh"_s)
        || line.has(u"--ignore-files"_s);
    return wantsWorkspace ? QString() : ProjectFolder::find(QDir::currentPath());
}

Result<OpenedWorkspace> openWorkspaceOrFolder(const CommandLine &line, EngineAccess &engine,
                                              LinkedFolder linked)
{
    const QString root = projectFolderFor(line);
    if (root.isEmpty()) {
        if (line.has(u"--configuration-map"_s)) {
            return Error{
                ErrorCode::Invalid,
                u"--configuration-map is for a folder of files; a workspace has its own map"_s};
        }
        ASSIGN_OR_RETURN(const EngineServices services,
                         linked == LinkedFolder::Check ? openCheckedWorkspace(line, engine)
                                                       : engine.open(Need::Read));
        return OpenedWorkspace{services};
    }
    if (line.has(u"--data-dir"_s) || line.has(u"--key-file"_s))
        return Error{ErrorCode::Invalid, u"a folder of files takes no --data-dir or --key-file"_s};
    if (line.has(u"--ssh"_s))
        return Error{ErrorCode::Invalid, u"a folder of files takes no --ssh"_s};
    ASSIGN_OR_RETURN(ProjectFolder project, ProjectFolder::read(root));
    QStringList unreadable;
    for (const Error &error : project.errors())
        unreadable << error.message;
    if (!unreadable.isEmpty())
        return Error{project.errors().front().code, unreadable.join(u"\n  "_s)};
    for (const QString &omission : project.omissions())
        printError(u"warning: "_s + omission, LogLevel::Warning);
    ASSIGN_OR_RETURN(const EngineServices services, engine.openTemporary());
    RETURN_IF_ERROR(services.folder.load(root).result());
    // The files were read twice, and an editor or git may have changed them in between.
    for (const ChannelSnapshot &channel : services.channels.snapshots()) {
        if (!project.item({.id = channel.id}))
            return Error{ErrorCode::Busy, root + u": the files changed while they were read"_s};
    }
    if (line.has(u"--configuration-map"_s))
        RETURN_IF_ERROR(loadConfigurationMap(line.value(u"--configuration-map"_s), services));
    const ChannelId channel = project.channelAt(line.value(u"--folder"_s, QDir::currentPath()));
    return OpenedWorkspace{services, channel, std::move(project)};
}

} // namespace millrace::commands
