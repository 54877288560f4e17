// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/folder_workspace.h"

#include "app/cli/commands/console.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

#include <QDir>

namespace millrace::commands {

namespace {

// Returns the nearest folder at or above `start` that has the marker file.
std::optional<QDir> enclosingFolder(const QDir &start)
{
    if (!start.exists())
        return std::nullopt;
    for (QDir folder(start.canonicalPath());;) {
        if (folder.exists(QString::fromUtf16(folderMarkerName)))
            return folder;
        if (folder.isRoot() || !folder.cdUp())
            return std::nullopt;
    }
}

// Returns the ID of the channel whose folder is or contains `start`, or an empty one.
Result<ChannelId> enclosingChannel(const QDir &root, const QDir &start)
{
    const QStringList parts = root.relativeFilePath(start.canonicalPath()).split(u'/');
    if (parts.size() < 2 || parts[0] != u"channels")
        return ChannelId();
    ASSIGN_OR_RETURN(const QByteArray xml,
                     readInput(root.filePath(u"channels/%1/channel.xml"_s.arg(parts[1]))));
    ASSIGN_OR_RETURN(const PropertyTree document, authoring::readElement(xml));
    return document.trimmed("id");
}

} // namespace

Result<void> checkLinkedFolder(const CommandLine &line, const EngineServices &services)
{
    if (line.has(u"--ignore-files"_s))
        return {};
    std::vector<ChannelId> ids;
    if (line.has(u"--channel"_s)) {
        RETURN_IF_ERROR(awaitResult(services.folder.synchronize())); // It may be new or renamed.
        // An unknown channel may be one whose files cannot be read.
        if (const auto id = namedChannel(services.channels, line.value(u"--channel"_s)))
            ids.push_back(*id);
    }
    ASSIGN_OR_RETURN(const QStringList differences, awaitResult(services.folder.differences(ids)));
    if (differences.isEmpty())
        return {};
    return Error{ErrorCode::Conflict,
                 u"the workspace differs from its linked folder\n  %1\nRun \"millrace folder\" to "
                 "decide, or add --ignore-files to use the workspace's version"_s.arg(
                     differences.join(u"\n  "_s))};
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
    const std::optional<QDir> found = enclosingFolder(start);
    if (!line.has(u"--folder"_s) && (line.has(u"--data-dir"_s) || line.has(u"--ssh"_s) || !found)) {
        ASSIGN_OR_RETURN(const EngineServices services, openCheckedWorkspace(line, engine));
        return OpenedWorkspace{services};
    }
    if (line.has(u"--data-dir"_s) || line.has(u"--key-file"_s))
        return Error{ErrorCode::Invalid, u"a folder of files takes no --data-dir or --key-file"_s};
    if (line.has(u"--ssh"_s))
        return Error{ErrorCode::Invalid, u"a folder of files takes no --ssh"_s};
    ASSIGN_OR_RETURN(const EngineServices services, engine.openTemporary());
    const QDir root = found.value_or(start);
    ASSIGN_OR_RETURN(const auto scriptFiles, services.folder.load(root.absolutePath()).result());
    ASSIGN_OR_RETURN(const ChannelId channel, enclosingChannel(root, start));
    return OpenedWorkspace{services, channel, scriptFiles};
}

} // namespace millrace::commands
