// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/folder_workspace.h"

#include "app/cli/commands/console.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

#include <QDir>

namespace millrace::commands {

namespace {

// Returns the ID of the --channel, or none for all channels.
Result<std::vector<ChannelId>> channelsToCheck(const CommandLine &line,
                                               const EngineServices &services)
{
    std::vector<ChannelId> ids;
    if (line.has(u"--channel"_s)) {
        if (!services.folder.status().folder.isEmpty()) // The channel may be new or renamed.
            RETURN_IF_ERROR(awaitResult(services.folder.synchronize()));
        // An unknown channel may be one whose files cannot be read.
        if (const auto id = namedChannel(services.channels, line.value(u"--channel"_s)))
            ids.push_back(*id);
    }
    return ids;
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

} // namespace

Result<void> checkLinkedFolder(const CommandLine &line, const EngineServices &services)
{
    if (line.has(u"--ignore-files"_s))
        return {};
    ASSIGN_OR_RETURN(const auto ids, channelsToCheck(line, services));
    ASSIGN_OR_RETURN(const QStringList differences, awaitResult(services.folder.differences(ids)));
    if (differences.isEmpty())
        return {};
    return Error{ErrorCode::Conflict, describeDifferences(services.folder.status(), differences)};
}

Result<void> checkBeforeDeploying(const CommandLine &line, const EngineServices &services)
{
    if (line.has(u"--ignore-files"_s))
        return {};
    ASSIGN_OR_RETURN(const auto ids, channelsToCheck(line, services));
    ASSIGN_OR_RETURN(const DeploymentReview review, awaitResult(services.deployment.review(ids)));
    for (const QString &sentence : review.lostRoutes)
        printError(u"warning: "_s + sentence);
    if (review.fileDifferences.isEmpty())
        return {};
    // One option overrides both kinds of findings, so both are reported together.
    ASSIGN_OR_RETURN(const QStringList files, awaitResult(services.folder.differences(ids)));
    QStringList queues = review.fileDifferences;
    queues.removeIf([&files](const QString &sentence) { return files.contains(sentence); });
    QStringList parts;
    if (!queues.isEmpty()) {
        parts
            << u"queued messages do not match this version\n  %1\nDeliver them with the version that queued them, or remove them. To deploy anyway, add --ignore-files"_s
                   .arg(queues.join(u"\n  "_s));
    }
    if (!files.isEmpty())
        parts << describeDifferences(services.folder.status(), files);
    return Error{ErrorCode::Conflict, parts.join(u'\n')};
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

Result<OpenedWorkspace> openWorkspaceOrFolder(const CommandLine &line, EngineAccess &engine)
{
    const QDir start(line.value(u"--folder"_s));
    const QString found = ProjectFolder::find(start.absolutePath());
    if (!line.has(u"--folder"_s) && (line.has(u"--data-dir"_s) || line.has(u"--ssh"_s) || found.isEmpty())) {
        ASSIGN_OR_RETURN(const EngineServices services, openCheckedWorkspace(line, engine));
        return OpenedWorkspace{services};
    }
    if (line.has(u"--data-dir"_s) || line.has(u"--key-file"_s))
        return Error{ErrorCode::Invalid, u"a folder of files takes no --data-dir or --key-file"_s};
    if (line.has(u"--ssh"_s))
        return Error{ErrorCode::Invalid, u"a folder of files takes no --ssh"_s};
    ASSIGN_OR_RETURN(const EngineServices services, engine.openTemporary());
    const QString root = found.isEmpty() ? start.absolutePath() : found;
    RETURN_IF_ERROR(services.folder.load(root).result());
    ASSIGN_OR_RETURN(const ProjectFolder project, ProjectFolder::read(root));
    return OpenedWorkspace{services, project.channelAt(start.absolutePath()), project};
}

} // namespace millrace::commands
