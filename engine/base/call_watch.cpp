// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/call_watch.h"

#include "engine/base/literals.h"
#include "engine/base/progress_clock.h"

#include <algorithm>
#include <cerrno>
#include <utility>

#include <dlfcn.h>
#include <fcntl.h>
#include <linux/sockios.h>
#include <linux/tcp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

namespace millrace {

namespace {

thread_local CallWatch *currentCallWatch = nullptr;

// Returns 0 if `descriptor` is no socket.
quint64 socketInode(int descriptor)
{
    struct stat status = {};
    return ::fstat(descriptor, &status) == 0 && S_ISSOCK(status.st_mode) ? status.st_ino : 0;
}

bool readTcpInfo(int descriptor, tcp_info &info)
{
    socklen_t size = sizeof info;
    return ::getsockopt(descriptor, IPPROTO_TCP, TCP_INFO, &info, &size) == 0;
}

// The library may close its descriptor at any moment, and the number may then be reused. A
// duplicate cannot change after it was checked. It is not kept, or closing would have no effect.
void shutDownIfSame(int descriptor, quint64 inode)
{
    const int duplicate = ::fcntl(descriptor, F_DUPFD_CLOEXEC, 0);
    if (duplicate < 0)
        return;
    if (socketInode(duplicate) == inode) {
        // Otherwise the kernel would go on sending, and could overtake the next attempt.
        const linger discard = {1, 0};
        if (int undelivered = 0; ::ioctl(duplicate, SIOCOUTQ, &undelivered) == 0 && undelivered > 0)
            ::setsockopt(duplicate, SOL_SOCKET, SO_LINGER, &discard, sizeof discard);
        ::shutdown(duplicate, SHUT_RDWR);
    }
    ::close(duplicate);
}

} // namespace

CallWatch::Scope::Scope(CallWatch &watch) : m_outer(std::exchange(currentCallWatch, &watch)) {}

CallWatch::Scope::~Scope()
{
    currentCallWatch = m_outer;
}

CallWatch *CallWatch::current()
{
    return currentCallWatch;
}

bool CallWatch::add(int descriptor)
{
    tcp_info info = {};
    if (!readTcpInfo(descriptor, info))
        return true;
    const std::lock_guard lock(m_mutex);
    forgetClosedSockets();
    m_sockets.push_back({descriptor, socketInode(descriptor)});
    m_lastProgress = Clock::now(); // A library that tries several hosts has a limit for each.
    return !m_isShutDown;
}

bool CallWatch::hasSockets()
{
    const std::lock_guard lock(m_mutex);
    forgetClosedSockets();
    return !m_sockets.empty();
}

void CallWatch::setTimeout(std::chrono::milliseconds timeout, Traffic traffic)
{
    const std::lock_guard lock(m_mutex);
    m_timeout = timeout;
    m_traffic = traffic;
    m_lastProgress = Clock::now();
}

void CallWatch::noteProgress()
{
    const std::lock_guard lock(m_mutex);
    m_lastProgress = Clock::now();
}

Result<void> CallWatch::check()
{
    constexpr std::chrono::milliseconds worthMeasuring{10};
    const std::lock_guard lock(m_mutex);
    const Clock::time_point now = Clock::now();
    if (m_traffic == Traffic::IsProgress && now - m_lastProgress > worthMeasuring)
        measureTraffic(now);
    ProgressClock::note(m_lastProgress);
    if (m_timeout.count() > 0 && now - m_lastProgress >= m_timeout)
        return Error{ErrorCode::Timeout,
                     u"the peer sent no data for %1 ms"_s.arg(m_timeout.count())};
    return {};
}

void CallWatch::shutDown()
{
    const std::lock_guard lock(m_mutex);
    m_isShutDown = true;
    forgetClosedSockets();
    for (const WatchedSocket &socket : m_sockets)
        shutDownIfSame(socket.descriptor, socket.inode);
}

bool CallWatch::isShutDown() const
{
    const std::lock_guard lock(m_mutex);
    return m_isShutDown;
}

void CallWatch::reopen()
{
    const std::lock_guard lock(m_mutex);
    m_isShutDown = false;
}

void CallWatch::forgetClosedSockets()
{
    std::erase_if(m_sockets, [](const WatchedSocket &socket) {
        return socketInode(socket.descriptor) != socket.inode;
    });
}

// Acknowledgments count, because a slow link can take long to empty the kernel's buffer after the
// library's last write.
void CallWatch::measureTraffic(Clock::time_point now)
{
    forgetClosedSockets();
    for (WatchedSocket &socket : m_sockets) {
        tcp_info info = {};
        if (!readTcpInfo(socket.descriptor, info))
            continue;
        const quint64 bytes = info.tcpi_bytes_received + info.tcpi_bytes_acked;
        const std::chrono::milliseconds age(
            std::min(info.tcpi_last_data_recv, info.tcpi_last_ack_recv));
        if (std::exchange(socket.bytes, bytes) != bytes)
            m_lastProgress = std::max(m_lastProgress, now - age);
    }
}

} // namespace millrace

// Takes the place of the C library's function for all libraries in the process. libsmbclient, ODBC
// and JDBC never tell their sockets, and libpq and MariaDB only after the login.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): Those are reserved names.
extern "C" [[gnu::visibility("default")]] int connect(int descriptor, const sockaddr *address,
                                                      socklen_t size)
{
    static const auto original = reinterpret_cast<decltype(&connect)>(dlsym(RTLD_NEXT, "connect"));
    millrace::CallWatch *const watch = millrace::CallWatch::current();
    try {
        if (watch && !watch->add(descriptor)) {
            errno = ECONNABORTED;
            return -1;
        }
    } catch (const std::bad_alloc &) {
        errno = ENOMEM;
        return -1;
    }
    return original(descriptor, address, size);
}
