// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/commands.h"
#include "app/commands/console.h"
#include "app/control_server.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/private_files.h"
#include "engine/base/when_ready.h"
#include "engine/services/engine.h"

#include <QCoreApplication>
#include <QSocketNotifier>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <fcntl.h>
#include <optional>
#include <set>
#include <thread>
#include <unistd.h>
#include <utility>

namespace millrace::commands {

namespace {

const QString maxFrameOption = u"--max-frame-bytes"_s; // The default is 128 MB.

// The signal handler only writes a byte, which is async-signal-safe. The event loop does the rest.
int signalPipe[2] = {-1, -1};

void onSignal(int)
{
    const char byte = 1;
    [[maybe_unused]] const ssize_t written = ::write(signalPipe[1], &byte, 1);
}

// The first SIGTERM or SIGINT shuts down gracefully. The second interrupts message processing.
void stopOnSignals(Engine &engine, QCoreApplication &application)
{
    if (::pipe2(signalPipe, O_CLOEXEC | O_NONBLOCK) != 0)
        return;
    auto *notifier = new QSocketNotifier(signalPipe[0], QSocketNotifier::Read, &application);
    QObject::connect(notifier, &QSocketNotifier::activated, &application,
                     [&engine, &application, isStopping = false]() mutable {
                         char byte = 0;
                         [[maybe_unused]] const ssize_t taken = ::read(signalPipe[0], &byte, 1);
                         if (std::exchange(isStopping, true))
                             engine.deployment().interruptAll();
                         else
                             whenReady(&application, engine.deployment().undeployAll(),
                                       [](const Result<void> &) { QCoreApplication::quit(); });
                     });
    struct sigaction action = {};
    action.sa_handler = onSignal;
    ::sigaction(SIGTERM, &action, nullptr);
    ::sigaction(SIGINT, &action, nullptr);
}

// Returns the imported channels, or prints the error and returns std::nullopt.
std::optional<std::vector<ChannelId>> importOne(Engine &engine, const QString &name)
{
    const auto xml = readInput(name);
    if (!xml) {
        printError(xml.error().message);
        return std::nullopt;
    }
    const auto outcome = engine.channels().importXml(*xml).result();
    if (!outcome) {
        printError(u"%1: %2"_s.arg(name, outcome.error().message));
        return std::nullopt;
    }
    for (const QString &warning : outcome->warnings)
        printError(u"%1: warning: %2"_s.arg(name, warning));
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

// Returns true if all the enabled channels were deployed.
bool deploy(Engine &engine, const std::vector<ChannelId> &ids)
{
    std::vector<ChannelId> enabled;
    for (const ChannelSnapshot &channel : engine.channels().snapshots()) {
        if (channel.enabled && std::find(ids.begin(), ids.end(), channel.id) != ids.end())
            enabled.push_back(channel.id);
    }
    if (enabled.empty())
        return true;
    const std::vector<ChannelFailure> failures =
        engine.deployment().applyToSet(ChannelAction::Deploy, enabled).result();
    for (const ChannelFailure &failure : failures)
        printError(failure.error.message);
    return failures.empty();
}

// Deploys the imported channels file by file, since later files may depend on earlier ones, and
// then the other enabled channels.
bool deployAll(Engine &engine, const Imported &imported)
{
    if (!engine.configuration().workspaceSettings().deployAtStart)
        return true;
    std::set<ChannelId> done;
    bool all = true;
    for (const std::vector<ChannelId> &ids : imported.files) {
        all = deploy(engine, ids) && all;
        done.insert(ids.begin(), ids.end());
    }
    std::vector<ChannelId> others;
    for (const ChannelSnapshot &channel : engine.channels().snapshots()) {
        if (!done.contains(channel.id))
            others.push_back(channel.id);
    }
    return deploy(engine, others) && all;
}

} // namespace

ExitCode serve(const CommandLine &line)
{
    EngineOptions options;
    options.dataDir = line.dataDir;
    options.database = line.value(u"--database"_s);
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
    auto opened = Engine::open(options);
    if (!opened) {
        printError(opened.error().message);
        return opened.error().code == ErrorCode::Busy ? ExitCode::InUse : ExitCode::Failed;
    }
    const std::unique_ptr<Engine> engine = std::move(*opened);
    Log::toFile(line.dataDir);
    if (line.has(u"--log-confidential"_s))
        Log::setConfidentialFields(Log::ConfidentialFields::Written);
    warnIfWorkspaceIsShared(line.dataDir);
    QCoreApplication &application = *QCoreApplication::instance();
    stopOnSignals(*engine, application);
    ControlServer control(engine->services());
    if (const auto listening = control.listen(); !listening)
        return failed(listening.error());

    // Deploy on another thread, so that signals and commands are handled meanwhile.
    std::atomic<ExitCode> code = ExitCode::Done;
    std::thread starter([&] {
        const bool keepGoing = line.has(u"--keep-going"_s);
        const Imported imported = importAll(*engine, line.values(u"--deploy"_s));
        const bool deployed = (imported.all || keepGoing) && deployAll(*engine, imported);
        if (keepGoing || (imported.all && deployed)) {
            printOut("ready");
        } else {
            code = ExitCode::NotDeployed;
            QMetaObject::invokeMethod(&application, &QCoreApplication::quit, Qt::QueuedConnection);
        }
    });
    QCoreApplication::exec();
    starter.join();
    return code;
}

} // namespace millrace::commands
