// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/failover.h"

#include "app/cli/control_socket.h"
#include "app/cli/output/console.h"
#include "app/server/engine_process.h"
#include "app/server/service_notifier.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"

#include <QEventLoop>

#include <csignal>
#include <cstdlib>
#include <thread>
#include <utility>

#include <unistd.h>

namespace millrace::commands {

namespace {

// Waits on another thread, because signals are delivered by the event loop.
Result<void> awaitTakeoverOrExit(EngineOptions options, const EngineProcess &process,
                                 const std::function<void()> &onWaiting)
{
    options.keyring = nullptr;
    QEventLoop loop;
    // A standby has nothing to close, and its thread may be blocked on the network.
    QObject::connect(&process, &EngineProcess::stopRequested, &loop,
                     [] { std::_Exit(int(ExitCode::Done)); });
    Result<void> result;
    std::thread waiter([&] {
        const ThreadName name(u"Standby Thread"_s);
        result = Engine::awaitTakeover(options, onWaiting);
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    loop.exec();
    waiter.join();
    return result;
}

} // namespace

Result<std::unique_ptr<Engine>> openAsStandby(EngineOptions options, const EngineProcess &process,
                                              const ServiceNotifier &notifier)
{
    options.start = EngineOptions::Start::Takeover;
    bool isAnnounced = false;
    std::shared_ptr<void> mark;
    const auto announce = [&] {
        if (std::exchange(isAnnounced, true))
            return;
        mark = markStandby(options.dataDir);
        Log::toFile(options.dataDir);
        Log::info("app", u"Standing by"_s);
        notifier.reportReady("Standing by");
        printOut("standby");
    };
    for (;;) {
        RETURN_IF_ERROR(awaitTakeoverOrExit(options, process, announce));
        auto engine = Engine::open(options);
        if (engine || engine.error().code != ErrorCode::Busy)
            return engine;
        Log::info("app", u"Another engine was faster; standing by again"_s);
    }
}

// An orderly shutdown would go on sending, and would wait for commits that cannot succeed.
void exitAsFenced(const Error &error)
{
    std::signal(SIGALRM, SIG_DFL); // In case the log blocks.
    ::alarm(1);
    Log::error("app", u"This engine is no longer the active one, and exits"_s,
               {{"reason", error.message}});
    std::_Exit(int(ExitCode::Failed));
}

} // namespace millrace::commands
