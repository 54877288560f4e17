// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/commands.h"
#include "app/cli/commands/failover.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/workspace_check.h"
#include "app/cli/output/console.h"
#include "app/cli/workspace_folder.h"
#include "app/server/control_server.h"
#include "app/server/engine_process.h"
#include "app/server/service_notifier.h"
#include "engine/api/broker_service.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/log_format.h"
#include "engine/base/private_files.h"
#include "engine/base/when_ready.h"
#include "engine/services/engine.h"
#include "engine/services/metrics/metrics_server.h"

#include <QCoreApplication>
#include <QTimer>

#include <algorithm>
#include <atomic>
#include <optional>
#include <thread>
#include <utility>

namespace millrace::commands {

namespace {

const QString maxFrameOption = u"--max-frame-bytes"_s; // The default is 128 MB.
constexpr qint64 defaultStartSeconds = 60;
constexpr qint64 maxTimeoutSeconds = 24 * 60 * 60;
const QString metricsOption = u"--metrics"_s;

// Returns the imported channels, or prints the error and returns std::nullopt.
std::optional<std::vector<ChannelId>> importOne(Engine &engine, const QString &name)
{
    const auto xml = readExportInput(name);
    if (!xml) {
        printError(xml.error().message);
        return std::nullopt;
    }
    const auto outcome = engine.channels().importXml(*xml).result();
    if (!outcome) {
        printError(u"%1: %2"_s.arg(name, outcome.error().message));
        return std::nullopt;
    }
    for (const QString &warning : importWarnings(*outcome))
        printError(u"%1: warning: %2"_s.arg(name, warning), LogLevel::Warning);
    printMigrationSummary(outcome->migratedItems);
    return outcome->channels;
}

// The channels of each --deploy file, and whether all files were imported.
struct Imported
{
    std::vector<std::vector<ChannelId>> files;
    bool all = true;
};
Imported importAll(Engine &engine, const QStringList &names)
{
    Imported imported;
    for (const QString &name : names) {
        if (auto channels = importOne(engine, name))
            imported.files.push_back(std::move(*channels));
        else
            imported.all = false;
    }
    return imported;
}

// Deploys the imported channels file by file, since later files may depend on earlier ones, and
// then the others: all enabled ones with --deploy-all, or else those that were deployed before.
bool deployChannels(Engine &engine, const Imported &imported, const CommandLine &line)
{
    std::vector<std::vector<ChannelId>> groups(imported.files.size() + 1);
    bool deploysAll = line.has(u"--deploy-all"_s);
    const EngineServices &services = engine.services();
    const Result<void> checked = deploysAll ? checkLinkedFolder(line, services) : Result<void>();

    // A lost folder must not keep a service from starting.
    const bool filesDiffer = !checked && services.folder.status().error.isEmpty();
    if (filesDiffer) {
        printError(checked.error().message);
        if (!line.has(u"--keep-going"_s))
            return false;
    } else if (!checked) {
        printError(u"warning: what ran before is restored instead of deploying all, because "_s
                       + checked.error().message,
                   LogLevel::Warning);
    }

    deploysAll = deploysAll && checked;
    std::vector<ChannelId> deployed;
    for (const ChannelSnapshot &channel : engine.channels().snapshots()) {
        const auto file = std::ranges::find_if(imported.files, [&channel](const auto &ids) {
            return std::ranges::find(ids, channel.id) != ids.end();
        });
        if (file == imported.files.end() && !deploysAll)
            continue;
        groups[size_t(file - imported.files.begin())].push_back(channel.id);
        if (channel.enabled)
            deployed.push_back(channel.id);
    }

    const std::vector<ChannelFailure> failures =
        engine.deployment().deployAtStartup(groups).result();
    reportProblems(services, deployed, failures);
    bool hasFailed = filesDiffer;
    for (const ChannelFailure &failure : failures) {
        // Neither must a waiting message. The engine has restored what ran before.
        if (failure.error.code == ErrorCode::Conflict) {
            printError(u"warning: "_s + failure.error.message, LogLevel::Warning);
        } else {
            printError(failure.error.message);
            hasFailed = true;
        }
    }
    return !hasFailed;
}

Result<void> applyLogFormat(const CommandLine &line)
{
    const QString format = line.value(u"--log-format"_s);
    if (!line.has(u"--log-format"_s) || format == u"text")
        return {};
    if (format != u"json")
        return Error{ErrorCode::Invalid,
                     u"--log-format takes text or json, not \"%1\""_s.arg(format)};
    Log::setFormat(Log::Format::Json);
    qInstallMessageHandler([](QtMsgType type, const QMessageLogContext &, const QString &text) {
        const bool isError = type == QtCriticalMsg || type == QtFatalMsg;
        printError(text, isError ? LogLevel::Error : LogLevel::Warning);
    });
    return {};
}

ExitCode serve(const CommandLine &line)
{
    if (const Result<void> applied = applyLogFormat(line); !applied)
        return misused(applied.error());
    const Result<EngineOptions> workspace = workspaceOptions(line);
    if (!workspace)
        return failed(workspace.error());
    EngineOptions options = *workspace;
    if (line.has(u"--database"_s) && options.database.isEmpty()) {
        printError(u"--database is empty"_s);
        return ExitCode::Usage;
    }
    if (line.has(maxFrameOption)) {
        bool ok = false;
        options.maxFrameBytes = line.value(maxFrameOption).toInt(&ok);
        if (!ok || options.maxFrameBytes <= 0) {
            printError(u"%1 takes a number of bytes from 1 to 2147483647, not \"%2\""_s.arg(
                maxFrameOption, line.value(maxFrameOption)));
            return ExitCode::Usage;
        }
    }
    const Result<qint64> brokerPort = line.number(u"--broker-port"_s, 0, 0, 65535);
    if (!brokerPort)
        return misused(brokerPort.error());
    const Result<qint64> startSeconds = line.number(u"--start-timeout"_s, defaultStartSeconds, 0,
                                                    maxTimeoutSeconds);
    if (!startSeconds)
        return misused(startSeconds.error());
    const Result<qint64> stopSeconds = line.number(
        u"--stop-timeout"_s, EngineProcess::defaultStopTimeout.count(), 0, maxTimeoutSeconds);
    if (!stopSeconds)
        return misused(stopSeconds.error());
    const Result<MetricsAddress> metricsAddress = MetricsAddress::parse(line.value(metricsOption));
    if (line.has(metricsOption) && !metricsAddress)
        return misused({ErrorCode::Invalid, u"--metrics: "_s + metricsAddress.error().message});
    const ServiceNotifier notifier;
    notifier.setStatus("Opening the workspace");
    const EngineProcess process{std::chrono::seconds(*stopSeconds)};
    options.haltTimeout = EngineProcess::haltTimeout;
    options.onFenced = exitAsFenced;
    if (line.has(u"--deploy-all"_s)) // What ran before is the fallback; see deployChannels().
        options.restoring = EngineOptions::Restoring::Always;
    if (line.has(u"--broker-port"_s))
        options.brokerPortAtRelease = int(*brokerPort);
    auto opened = line.has(u"--standby"_s) ? openAsStandby(options, process, notifier)
                                           : openEngine(options);
    if (!opened)
        return failedToLock(opened.error());
    const std::unique_ptr<Engine> engine = std::move(*opened);
    Log::toFile(line.dataDir);
    if (line.has(u"--log-confidential"_s))
        Log::setConfidentialFields(Log::ConfidentialFields::Written);
    warnIfWorkspaceIsShared(line.dataDir);
    MetricsServer metrics(engine->services());
    if (line.has(metricsOption)) {
        const Result<QString> url = metrics.listen(*metricsAddress);
        if (!url)
            return failed({url.error().code, u"--metrics: "_s + url.error().message});
        printOut("metrics " + url->toUtf8());
    }
    QCoreApplication &application = *QCoreApplication::instance();
    std::atomic<bool> isStopping = false;
    QObject::connect(&process, &EngineProcess::stopRequested, &process, [&] {
        isStopping = true;
        metrics.advanceTo(MetricsServer::Phase::Stopping);
        notifier.reportStopping();
        whenReady(&application, engine->beginShutdown(),
                  [](const Result<void> &) { QCoreApplication::quit(); });
    });
    bool isHalting = false;
    QObject::connect(&process, &EngineProcess::haltRequested, &process, [&] {
        if (!std::exchange(isHalting, true))
            Log::warning("app", u"The channels that have not stopped yet are halted"_s);
        engine->deployment().interruptAll();
    });
    if (const Result<bool> isHeld = engine->deployment().isHeld().result(); isHeld && *isHeld) {
        printError(u"warning: this workspace was restored from a backup, and nothing runs until "
                   "the command release"_s,
                   LogLevel::Warning);
    } else if (line.has(u"--broker-port"_s)) {
        if (const auto online = engine->services().broker.goOnline(int(*brokerPort)).result();
            !online)
            return failed(
                {online.error().code, u"The broker cannot listen: "_s + online.error().message});
    }
    ControlServer control(engine->services());
    if (const auto listening = control.listen(); !listening)
        return failed(listening.error());

    std::atomic<bool> isReady = false;
    const auto reportReady = [&](const QByteArray &status) {
        if (isReady.exchange(true))
            return notifier.setStatus(status);
        metrics.advanceTo(MetricsServer::Phase::Running);
        notifier.reportReady(status);
        printOut("ready");
    };
    const bool keepGoing = line.has(u"--keep-going"_s);
    QTimer startTimer;
    startTimer.setSingleShot(true);
    // The deployments go on, because a slow deploy script may still succeed.
    startTimer.callOnTimeout([&] {
        if (isReady || isStopping)
            return;
        printError(u"Not all channels have started after %1 s; see the command status"_s.arg(
                       *startSeconds),
                   LogLevel::Warning);
        reportReady("Running; some channels are still being deployed");
    });
    if (keepGoing)
        startTimer.start(std::chrono::seconds(*startSeconds));

    // Deploy on another thread, so that signals and commands are handled meanwhile.
    std::atomic<ExitCode> code = ExitCode::Done;
    std::thread starter([&] {
        notifier.setStatus("Deploying channels");
        const Imported imported = importAll(*engine, line.values(u"--deploy"_s));
        const bool deployed = !isStopping && (imported.all || keepGoing)
            && deployChannels(*engine, imported, line);
        if (isStopping)
            return;
        if (keepGoing || (imported.all && deployed)) {
            reportReady(imported.all && deployed
                            ? "Running"
                            : "Running; not all channels could be deployed at startup");
        } else {
            code = ExitCode::NotDeployed;
            QMetaObject::invokeMethod(&application, &QCoreApplication::quit, Qt::QueuedConnection);
        }
    });
    QCoreApplication::exec();
    starter.join();
    control.answerSends();
    return code;
}

} // namespace

void addServeCommands(CommandList &list)
{
    list.add(Topic::Engine, "serve", serve, "Run the engine without the UI")
        .option("--deploy", "FILE", "Import this trusted file and deploy it (repeatable)")
        .flag("--deploy-all", "Deploy every enabled channel, including imported ones")
        .ignoreFiles()
        .flag("--log-confidential", "Also log error details, which may contain patient data")
        .option("--log-format", "FORMAT", "text (the default) or json, with one object per line")
        .choices("text json")
        .option("--metrics", "[ADDRESS:]PORT",
                "Serve /metrics and /healthz; on 127.0.0.1 by default")
        .flag("--keep-going", "Keep running if an import or deployment fails")
        .option("--start-timeout", "SECONDS",
                "With --keep-going, be ready after this long at the latest; 60 by default")
        .option("--stop-timeout", "SECONDS",
                "Halt the channels this long after a signal to stop; 45 by default")
        .option("--broker-port", "N",
                "The port of the embedded broker, if it has a user; 0 selects one")
        .option("--max-frame-bytes", "N", "The size limit of a received frame")
        .flag("--standby", "Wait, and take over when the engine on the same database fails")
        .exclusive("--standby", "--deploy")
        .exclusive("--standby", "--deploy-all")
        .option("--database", "URL", "Keep a new workspace in postgresql://user@host/name")
        .example("serve --deploy adt.xml")
        .example("serve --data-dir /var/lib/millrace --deploy-all --keep-going");
}

} // namespace millrace::commands
