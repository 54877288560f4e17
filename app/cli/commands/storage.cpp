// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that back up, restore, compact and check a workspace, and manage its key.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/commands/progress_line.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QJsonArray>

namespace millrace::commands {

namespace {

QString pathOperand(const CommandLine &line)
{
    return QDir::cleanPath(QDir::current().absoluteFilePath(line.files.front()));
}

ExitCode printBackupReport(const Result<BackupReport> &report)
{
    if (!report)
        return failed(report.error());
    printJsonLine({{u"messages"_s, report->messages}, {u"includesKey"_s, report->includesKey}});
    return ExitCode::Done;
}

} // namespace

ExitCode backup(const CommandLine &line)
{
    const auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    const Result<BackupReport> report = resultWithProgress(
        "Backing up", (*engine)->storage().backUp(pathOperand(line)));
    if (report && report->includesKey) {
        printError(u"warning: the backup contains its key, so whoever has it can read the messages "
                   "and passwords. Move millrace.key out of it and keep that separately."_s,
                   LogLevel::Warning);
    }
    return printBackupReport(report);
}

ExitCode restore(const CommandLine &line)
{
    const Result<BackupReport> report = [&line] {
        const ProgressLine progress("Restoring");
        return Engine::restore(pathOperand(line), workspaceOptions(line));
    }();
    if (!report)
        return failed(report.error());
    if (const auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly); !engine) {
        printError(u"the backup was restored, but the workspace can't be opened"_s);
        return failed(engine.error());
    }
    return printBackupReport(report);
}

ExitCode compact(const CommandLine &line)
{
    const Result<qint64> freed = [&line] {
        const ProgressLine progress("Compacting");
        return Engine::compact(workspaceOptions(line));
    }();
    if (!freed) {
        printError(freed.error().message);
        return freed.error().code == ErrorCode::Busy ? ExitCode::InUse : ExitCode::Failed;
    }
    printJsonLine({{u"freedBytes"_s, *freed}});
    return ExitCode::Done;
}

ExitCode check(const CommandLine &line)
{
    const auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    const Result<CheckReport> report = resultWithProgress("Checking", (*engine)->storage().check());
    if (!report)
        return failed(report.error());
    printJsonLine({{u"messages"_s, report->messages},
                   {u"problemCount"_s, report->problemCount},
                   {u"problems"_s, QJsonArray::fromStringList(report->problems)}});
    return report->problemCount == 0 ? ExitCode::Done : ExitCode::Failed;
}

ExitCode exportKey(const CommandLine &line)
{
    const auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    const Result<void> written = (*engine)->storage().exportKey(pathOperand(line)).result();
    return written ? ExitCode::Done : failed(written.error());
}

ExitCode rotateKey(const CommandLine &line)
{
    const Result<RotatedKey> key = [&line] {
        const ProgressLine progress("Rotating the key");
        return Engine::rotateKey(workspaceOptions(line));
    }();
    if (!key)
        return failed(key.error());
    printJsonLine({{u"fingerprint"_s, key->id}, {u"oldKeyFile"_s, key->oldKeyFile}});
    return ExitCode::Done;
}

} // namespace millrace::commands
