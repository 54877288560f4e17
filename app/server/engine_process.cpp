// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/server/engine_process.h"

#include "app/cli/command_line.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"

#include <QDeadlineTimer>

#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <optional>
#include <poll.h>
#include <sys/resource.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr unsigned secondsAfterSecondSignal = 3;
constexpr unsigned secondsAfterStopTimeout = 10;
constexpr std::chrono::seconds haltInterval{2};

// Carries signal numbers to the watcher thread; 0 ends it. Global because a handler has no context,
// and never closed because a handler can run at any time.
int signalPipe[2] = {-1, -1};

void forwardSignal(int number)
{
    const int savedErrno = errno;
    const char byte = char(number);
    [[maybe_unused]] const ssize_t written = ::write(signalPipe[1], &byte, 1);
    errno = savedErrno;
}

[[noreturn]] void exitAtOnce(int)
{
    ::_exit(int(ExitCode::Failed));
}

// Never postpones an exit that is already due earlier. Async-signal-safe.
void exitWithin(unsigned seconds)
{
    if (const unsigned left = ::alarm(seconds); left > 0 && left < seconds)
        ::alarm(left);
}

// Returns the next signal, or nothing once `deadline` has passed.
std::optional<char> nextSignal(const QDeadlineTimer &deadline)
{
    pollfd readable{signalPipe[0], POLLIN, 0};
    if (TEMP_FAILURE_RETRY(::poll(&readable, 1, int(deadline.remainingTime()))) == 0)
        return std::nullopt;
    char number = 0;
    return TEMP_FAILURE_RETRY(::read(signalPipe[0], &number, 1)) == 1 ? number : char(0);
}

void raiseDescriptorLimit()
{
    rlimit limit = {};
    if (::getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        ::setrlimit(RLIMIT_NOFILE, &limit);
    }
}

[[noreturn]] void exitLeavingThreads()
{
    std::signal(SIGALRM, exitAtOnce); // In case the log is what blocks.
    ::alarm(1);
    for (const QString &thread : ThreadName::all())
        Log::error("app", u"Exiting without waiting for a thread"_s, {{"thread", thread}});
    exitAtOnce(0);
}

} // namespace

EngineProcess::EngineProcess(std::chrono::seconds stopTimeout) : m_stopTimeout(stopTimeout)
{
    raiseDescriptorLimit();
    std::signal(SIGPIPE, SIG_IGN);
    if (::pipe2(signalPipe, O_CLOEXEC) != 0)
        return; // Signals then end the process at once, which loses no stored message.
    ::fcntl(signalPipe[1], F_SETFL, O_NONBLOCK);
    m_watcher = std::thread([this] { watchSignals(); });
    std::signal(SIGTERM, forwardSignal);
    std::signal(SIGINT, forwardSignal);
    if (std::signal(SIGHUP, SIG_IGN) != SIG_IGN) // Respect nohup.
        std::signal(SIGHUP, forwardSignal);
}

EngineProcess::~EngineProcess()
{
    if (!m_watcher.joinable())
        return;
    forwardSignal(0);
    m_watcher.join();
    // The rest of the exit can block too, for example in a pool's thread.
    std::signal(SIGALRM, exitAtOnce);
    for (const int number : {SIGTERM, SIGINT})
        std::signal(number, [](int) { exitWithin(secondsAfterSecondSignal); });
}

// Has its own thread, because the main thread may be among those that are blocked.
void EngineProcess::watchSignals()
{
    bool isStopping = false;
    QDeadlineTimer nextHalt(QDeadlineTimer::Forever);
    for (std::optional<char> number; (number = nextSignal(nextHalt)) != char(0);) {
        if (number == SIGALRM)
            exitLeavingThreads();
        if (number == SIGHUP && isStopping) // A terminal that closes can send several.
            continue;
        if (!std::exchange(isStopping, true)) {
            std::signal(SIGALRM, forwardSignal);
            exitWithin(unsigned(m_stopTimeout.count()) + secondsAfterStopTimeout);
            nextHalt = QDeadlineTimer(m_stopTimeout);
            QMetaObject::invokeMethod(this, &EngineProcess::stopRequested, Qt::QueuedConnection);
            continue;
        }
        if (number)
            exitWithin(secondsAfterSecondSignal);
        nextHalt = QDeadlineTimer(haltInterval);
        QMetaObject::invokeMethod(this, &EngineProcess::haltRequested, Qt::QueuedConnection);
    }
}

} // namespace millrace

#include "moc_engine_process.cpp"
