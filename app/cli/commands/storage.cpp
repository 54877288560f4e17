// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that back up, restore, compact and check a workspace, and manage its key.
#include "app/cli/commands/commands.h"
#include "app/cli/monitor_json.h"
#include "app/cli/output/console.h"
#include "app/cli/output/progress_line.h"
#include "engine/api/endpoint_service.h"
#include "engine/base/literals.h"
#include "engine/services/workspace_damage.h"

#include <QDir>
#include <QJsonArray>

namespace millrace::commands {

namespace {

QString pathOperand(const CommandLine &line)
{
    return QDir::cleanPath(QDir::current().absoluteFilePath(line.files.front()));
}

ExitCode printBackupReport(const CommandLine &line, const Result<BackupReport> &report)
{
    if (!report)
        return failed(report.error());
    printRecord(line, {{u"messages"_s, report->messages}, {u"includesKey"_s, report->includesKey}});
    return ExitCode::Done;
}

BackupKey backupKeyOption(const CommandLine &line)
{
    if (line.has(u"--with-key"_s))
        return BackupKey::Included;
    return line.has(u"--without-key"_s) ? BackupKey::LeftOut : BackupKey::Unchosen;
}

Result<BackupKey> rememberedBackupKey(EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    return awaitResult(services.storage.backupKey());
}

Result<void> rememberBackupKey(EngineAccess &engine, BackupKey key)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Write));
    return awaitResult(services.storage.setBackupKey(key));
}

Result<ExitCode> backup(const CommandLine &line, EngineAccess &engine)
{
    const auto path = enginePath(line, line.files.front());
    if (!path)
        return misused(path.error());
    const BackupKey given = backupKeyOption(line);
    ASSIGN_OR_RETURN(const BackupKey remembered, rememberedBackupKey(engine));
    const BackupKey key = given == BackupKey::Unchosen ? remembered : given;
    if (key == BackupKey::Unchosen) {
        return misused({ErrorCode::Invalid,
                        u"choose once whether backups hold the workspace key. With --with-key, "
                        "whoever has a backup can read everything in it. With --without-key, "
                        "restoring needs the file that export-key writes"_s});
    }
    if (remembered == BackupKey::Unchosen || line.has(u"--remember"_s)) {
        // A workspace that cannot be written is all the more in need of its backup.
        if (const Result<void> saved = rememberBackupKey(engine, key); !saved)
            printError(u"warning: the choice was not saved: "_s + saved.error().message,
                       LogLevel::Warning);
    }

    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    const Result<BackupReport> report = resultWithProgress(
        "Backing up", services.storage.backUp(QDir::cleanPath(*path), key));
    if (!report)
        return failed(report.error());

    printError(u"warning: anyone who has the backup can read the patient data in it, unless a "
               "channel stored that encrypted"_s,
               LogLevel::Warning);
    printError(
        report->includesKey
            ? u"warning: the backup contains its key, which also reveals encrypted messages "
              "and passwords"_s
            : u"warning: restoring the backup needs the workspace key, which it does not "
              "contain. Write that with \"millrace export-key FILE\" and keep it separately."_s,
        LogLevel::Warning);
    return printBackupReport(line, report);
}

void warnOfFormerOutput(const EngineServices &services)
{
    const Result<FormerOutput> output = awaitResult(services.endpoints.formerOutput());
    if (output && !output->channels.empty())
        printError(u"warning: "_s + formerOutputText(*output), LogLevel::Warning);
}

Result<ExitCode> releaseWorkspace(const CommandLine &, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, rpc::Subscription::Status));
    ASSIGN_OR_RETURN(const bool wasHeld, awaitResult(services.deployment.isHeld()));
    ASSIGN_OR_RETURN(const auto failures,
                     resultWithProgress("Releasing", services.deployment.release()));
    if (wasHeld)
        warnOfFormerOutput(services);
    for (const ChannelFailure &failure : failures)
        printError(failure.error.message);
    if (!failures.empty())
        return failed({ErrorCode::Invalid,
                       u"the workspace was released, but not all channels have started"_s});
    printSuccess(wasHeld ? u"Released the workspace"_s : u"The workspace is not held"_s);
    return ExitCode::Done;
}

Result<void> releaseRestored(const CommandLine &line)
{
    EngineAccess engine(line);
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Write));
    RETURN_IF_ERROR(awaitResult(services.deployment.release()));
    return {};
}

Result<void> reportRestored(const CommandLine &line)
{
    EngineAccess engine(line);
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    printError(u"created a workspace in %1"_s.arg(line.dataDir), LogLevel::Info);
    warnOfFormerOutput(services);
    return {};
}

ExitCode restore(const CommandLine &line)
{
    const Result<BackupReport> report = [&line] {
        const ProgressLine progress("Restoring");
        const Result<EngineOptions> options = workspaceOptions(line);
        return options ? Engine::restore(pathOperand(line), *options) : options.error();
    }();
    if (!report)
        return failed(report.error());
    if (const Result<void> opened = reportRestored(line); !opened) {
        printError(u"the backup was restored, but the workspace cannot be opened"_s);
        return failed(opened.error());
    }
    const bool releases = line.has(u"--release"_s);
    if (const Result<void> released = releases ? releaseRestored(line) : Result<void>();
        !released) {
        printError(u"the backup was restored, but the workspace was not released"_s);
        return failed(released.error());
    }
    const QString cause = releases
        ? u"starting this workspace"_s
        : u"nothing runs in this workspace until the command release. That"_s;
    printError(u"warning: %1 sends the messages that were queued at the time of the backup, even "
               "if they have been delivered since"_s.arg(cause),
               LogLevel::Warning);
    return printBackupReport(line, report);
}

ExitCode compact(const CommandLine &line)
{
    const Result<qint64> freed = [&line] {
        const ProgressLine progress("Compacting");
        const Result<EngineOptions> options = workspaceOptions(line);
        return options ? Engine::compact(*options) : options.error();
    }();
    if (!freed)
        return failedToLock(freed.error());
    printRecord(line, {{u"freedBytes"_s, *freed}});
    return ExitCode::Done;
}

ExitCode setAsideDamaged(const CommandLine &line)
{
    const Result<EngineOptions> options = workspaceOptions(line);
    const Result<QStringList> names = options ? setAsideDamagedItems(*options) : options.error();
    if (!names)
        return failedToLock(names.error());
    if (names->isEmpty() && printsText(line))
        printSuccess(u"Nothing had to be set aside"_s);
    else
        printRecord(line, {{u"setAside"_s, QJsonArray::fromStringList(*names)}});
    return ExitCode::Done;
}

bool hasDamagedItems(const CommandLine &line)
{
    const Result<EngineOptions> options = workspaceOptions(line);
    const Result<QStringList> names = options ? findDamagedItems(*options) : options.error();
    return names && !names->isEmpty();
}

Result<ExitCode> check(const CommandLine &line, EngineAccess &engine)
{
    const Result<EngineServices> services = engine.open(Need::Read);
    if (!services
        && (services.error().code != ErrorCode::Corrupt || line.has(u"--ssh"_s)
            || !hasDamagedItems(line)))
        return services.error();
    const Result<CheckReport> report = [&] {
        if (services)
            return resultWithProgress("Checking", services->storage.check());
        const ProgressLine progress("Checking");
        const Result<EngineOptions> options = workspaceOptions(line);
        return options ? checkDamagedWorkspace(*options) : options.error();
    }();
    if (!report)
        return failed(report.error());
    printRecord(line,
                {{u"messages"_s, report->messages},
                 {u"problemCount"_s, report->problemCount},
                 {u"problems"_s, QJsonArray::fromStringList(report->problems)}});
    return report->problemCount == 0 ? ExitCode::Done : ExitCode::Failed;
}

Result<ExitCode> exportKey(const CommandLine &line, EngineAccess &engine)
{
    const auto path = enginePath(line, line.files.front());
    if (!path)
        return misused(path.error());
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    const Result<void> written = services.storage.exportKey(QDir::cleanPath(*path)).result();
    return written ? ExitCode::Done : failed(written.error());
}

ExitCode rotateKey(const CommandLine &line)
{
    const Result<RotatedKey> key = [&line] {
        const ProgressLine progress("Rotating the key");
        const Result<EngineOptions> options = workspaceOptions(line);
        return options ? Engine::rotateKey(*options) : options.error();
    }();
    if (!key)
        return failed(key.error());
    printRecord(line, {{u"fingerprint"_s, key->id}, {u"oldKeyFile"_s, key->oldKeyFile}});
    return ExitCode::Done;
}

} // namespace

void addStorageCommands(CommandList &list)
{
    list.add(Topic::Storage, "backup", backup,
             "Back up the workspace and its messages to a new folder", {" FOLDER", 1, 1})
        .flag("--with-key", "Include the workspace key. The first choice is remembered.")
        .flag("--without-key", "Leave the key out; restoring then needs that of export-key")
        .flag("--remember", "Make this choice for later backups too")
        .exclusive("--with-key", "--without-key")
        .success("Wrote the backup")
        .example("backup --without-key /backups/2026-11-30");
    list.add(Topic::Storage, "restore", restore, "Create the workspace from a backup",
             {" FOLDER", 1, 1})
        .option("--database", "URL", "Restore into postgresql://user@host/name")
        .flag("--release", "Let it run when it is started, without the command release")
        .success("Restored the workspace")
        .example("restore --data-dir restored /backups/2026-11-30");
    list.add(Topic::Storage, "release", releaseWorkspace, "Let a restored workspace run")
        .example("release --data-dir restored");
    list.add(Topic::Storage, "compact", compact, "Shrink the database while no engine is running")
        .example("compact");
    list.add(Topic::Storage, "check", check, "Verify the database and every stored message")
        .example("check");
    list.add(Topic::Storage, "set-aside-damaged", setAsideDamaged,
             "Remove damaged channels and settings while no engine is running")
        .example("set-aside-damaged");
    list.add(Topic::Storage, "export-key", exportKey, "Write the workspace key to a new file",
             {" FILE", 1, 1})
        .success("Wrote the key")
        .example("export-key /media/safe/millrace.key");
    list.add(Topic::Storage, "rotate-key", rotateKey, "Encrypt a stopped workspace with a new key")
        .example("rotate-key");
}

} // namespace millrace::commands
