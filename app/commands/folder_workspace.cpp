// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/folder_workspace.h"

#include "app/commands/open_workspace.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QTemporaryDir>

namespace millrace::commands {

namespace {

struct TemporaryWorkspace
{
    QTemporaryDir folder;
    std::unique_ptr<Engine> engine; // Closed before its folder is removed.
};

} // namespace

Result<std::shared_ptr<Engine>> openWorkspaceOrFolder(const CommandLine &line)
{
    if (!line.has(u"--folder"_s)
        && (line.has(u"--data-dir"_s) || !QDir().exists(QString::fromUtf16(folderMarkerName)))) {
        auto opened = openWorkspace(line, EngineOptions::Access::ReadOnly);
        if (!opened)
            return opened.error();
        return std::shared_ptr<Engine>(std::move(*opened));
    }
    if (line.has(u"--data-dir"_s) || line.has(u"--key-file"_s))
        return Error{ErrorCode::Invalid, u"a folder of files takes no --data-dir or --key-file"_s};
    const auto workspace = std::make_shared<TemporaryWorkspace>();
    if (!workspace->folder.isValid())
        return Error{ErrorCode::Io, workspace->folder.errorString()};
    auto opened = Engine::open({.dataDir = workspace->folder.path()});
    if (!opened)
        return opened.error();
    workspace->engine = std::move(*opened);
    const QString files = QDir(line.value(u"--folder"_s)).absolutePath();
    if (const auto loaded = workspace->engine->folder().load(files).result(); !loaded)
        return loaded.error();
    return std::shared_ptr<Engine>(workspace, workspace->engine.get());
}

} // namespace millrace::commands
