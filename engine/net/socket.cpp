// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/socket.h"

#include "engine/base/literals.h"
#include "engine/base/progress_clock.h"
#include "engine/base/side_thread.h"
#include "engine/base/thread_name.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <memory>
#include <system_error>

#include <arpa/inet.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr int backlog = 256;
constexpr ssize_t maxDiscardedBytes = 1 << 20;

QString systemText(int error)
{
    // strerror() is not thread-safe.
    return QString::fromStdString(std::generic_category().message(error));
}

struct AddressListDeleter
{
    void operator()(addrinfo *list) const { freeaddrinfo(list); }
};
using AddressList = std::unique_ptr<addrinfo, AddressListDeleter>;

Result<AddressList> resolve(const QString &host, quint16 port, int flags)
{
    addrinfo hints = {};
    hints.ai_family = AF_UNSPEC;
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = flags | AI_NUMERICSERV;
    const QByteArray name = host.toUtf8();
    if (name.contains('\0'))
        return Error{ErrorCode::Invalid, u"the address contains a NUL character"_s};
    const QByteArray service = QByteArray::number(port);
    addrinfo *list = nullptr;
    const int error = getaddrinfo(name.isEmpty() ? nullptr : name.constData(), service.constData(),
                                  &hints, &list);
    if (error == 0)
        return AddressList(list);
    const QString why = error == EAI_SYSTEM ? systemText(errno)
                                            : QString::fromUtf8(gai_strerror(error));
    return Error{ErrorCode::Invalid, u"address %1 is not known: %2"_s.arg(host, why)};
}

// getaddrinfo() cannot be interrupted while it waits for a name server.
Result<AddressList> resolveUnlessStopped(const QString &host, quint16 port, int flags,
                                         const StopSignal &stop)
{
    if (Result<AddressList> numeric = resolve(host, port, flags | AI_NUMERICHOST))
        return numeric;
    return SideThread(u"Resolver Thread < "_s + ThreadName::current())
        .call([host, port, flags] { return resolve(host, port, flags); },
              [&stop] { return stop.isRaised(); });
}

SocketAddress addressOf(const sockaddr_storage &storage)
{
    char text[INET6_ADDRSTRLEN] = {};
    if (storage.ss_family == AF_INET6) {
        const auto &address = reinterpret_cast<const sockaddr_in6 &>(storage);
        inet_ntop(AF_INET6, &address.sin6_addr, text, sizeof text);
        return {QString::fromLatin1(text), ntohs(address.sin6_port)};
    }
    const auto &address = reinterpret_cast<const sockaddr_in &>(storage);
    inet_ntop(AF_INET, &address.sin_addr, text, sizeof text);
    return {QString::fromLatin1(text), ntohs(address.sin_port)};
}

FileDescriptor newSocket(const addrinfo &address)
{
    return FileDescriptor(::socket(address.ai_family,
                                   address.ai_socktype | SOCK_NONBLOCK | SOCK_CLOEXEC,
                                   address.ai_protocol));
}

void setSocketOption(const FileDescriptor &fd, int level, int option, int value)
{
    setsockopt(fd.get(), level, option, &value, sizeof value);
}

void configureStream(const FileDescriptor &fd)
{
    setSocketOption(fd, IPPROTO_TCP, TCP_NODELAY, 1); // Replies are small and latency matters.
    // Detect a vanished peer within two minutes. The system's default is over two hours.
    setSocketOption(fd, SOL_SOCKET, SO_KEEPALIVE, 1);
    setSocketOption(fd, IPPROTO_TCP, TCP_KEEPIDLE, 60);
    setSocketOption(fd, IPPROTO_TCP, TCP_KEEPINTVL, 10);
    setSocketOption(fd, IPPROTO_TCP, TCP_KEEPCNT, 6);
}

Result<void> bindTo(const FileDescriptor &fd, const QString &host, quint16 port,
                    const StopSignal &stop)
{
    ASSIGN_OR_RETURN(const AddressList local, resolveUnlessStopped(host, port, AI_PASSIVE, stop));
    setSocketOption(fd, SOL_SOCKET, SO_REUSEADDR, 1);
    if (::bind(fd.get(), local->ai_addr, local->ai_addrlen) != 0)
        return Error{
            ErrorCode::Io,
            u"cannot use the local address %1:%2: %3"_s.arg(host).arg(port).arg(systemText(errno))};
    return {};
}

Error listenError(const QString &host, quint16 port, int error)
{
    const QString place = host.isEmpty() ? u"all addresses"_s : host;
    switch (error) {
    case EADDRINUSE:
        return {ErrorCode::Busy, u"port %1 on %2 is already in use"_s.arg(port).arg(place)};
    case EADDRNOTAVAIL:
        return {ErrorCode::Invalid,
                u"cannot listen on %1:%2: this machine has no such address"_s.arg(place).arg(port)};
    case EACCES:
        return {
            ErrorCode::Io,
            u"cannot listen on %1:%2: ports below 1024 require privileges"_s.arg(place).arg(port)};
    default:
        return {ErrorCode::Io,
                u"cannot listen on %1:%2: %3"_s.arg(place).arg(port).arg(systemText(error))};
    }
}

void addToExcerpt(QByteArray *excerpt, QByteArrayView bytes)
{
    constexpr qsizetype maxBytes = 64 << 10;
    if (excerpt && excerpt->size() < maxBytes)
        excerpt->append(bytes);
}

} // namespace

FileDescriptor &FileDescriptor::operator=(FileDescriptor &&other) noexcept
{
    if (this != &other) {
        close();
        m_fd = std::exchange(other.m_fd, -1);
    }
    return *this;
}

void FileDescriptor::close()
{
    if (isOpen())
        ::close(std::exchange(m_fd, -1));
}

StopSignal::StopSignal() : m_event(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {}

void StopSignal::raise()
{
    m_raised = true;
    // Waiters do not read the event, so it wakes all of them.
    [[maybe_unused]] const int result = eventfd_write(m_event.get(), 1);
}

void StopSignal::reset()
{
    eventfd_t count = 0;
    [[maybe_unused]] const int result = eventfd_read(m_event.get(), &count);
    m_raised = false;
}

bool StopSignal::waitFor(std::chrono::milliseconds time) const
{
    pollfd event{m_event.get(), POLLIN, 0};
    if (!isRaised())
        ::poll(&event, 1, int(time.count()));
    return isRaised();
}

Result<Socket> Socket::listenOn(const QString &host, quint16 port)
{
    const Result<AddressList> list = resolve(host, port, AI_PASSIVE);
    if (!list)
        return Error{list.error().code,
                     u"cannot listen on port %1: %2"_s.arg(port).arg(list.error().message)};
    const addrinfo &address = **list;
    FileDescriptor fd = newSocket(address);
    if (!fd.isOpen())
        return listenError(host, port, errno);
    // Allow a restart while old connections are in TIME_WAIT.
    setSocketOption(fd, SOL_SOCKET, SO_REUSEADDR, 1);
    if (::bind(fd.get(), address.ai_addr, address.ai_addrlen) != 0
        || ::listen(fd.get(), backlog) != 0)
        return listenError(host, port, errno);
    return Socket(std::move(fd));
}

Result<Socket> Socket::connectTo(const QString &host, quint16 port, const QString &localHost,
                                 quint16 localPort, Timeout timeout, const StopSignal &stop)
{
    const Result<AddressList> list = resolveUnlessStopped(host, port, 0, stop);
    if (!list)
        return Error{stop.isRaised() ? ErrorCode::Stopped : ErrorCode::Io, list.error().message};

    Error last{ErrorCode::Io, {}};
    for (const addrinfo *address = list->get(); address; address = address->ai_next) {
        Socket socket(newSocket(*address));
        if (!socket.m_fd.isOpen()) {
            last.message = systemText(errno);
            continue;
        }
        configureStream(socket.m_fd);
        if (!localHost.isEmpty() || localPort != 0)
            RETURN_IF_ERROR(bindTo(socket.m_fd, localHost, localPort, stop));
        if (::connect(socket.m_fd.get(), address->ai_addr, address->ai_addrlen) == 0)
            return socket;
        int error = errno;
        if (error == EINPROGRESS) {
            const SocketOutcome outcome = socket.waitFor(POLLOUT, timeout, stop);
            if (outcome == SocketOutcome::Stopped)
                return Error{ErrorCode::Stopped, u"stopped while connecting"_s};
            if (outcome == SocketOutcome::TimedOut)
                return Error{ErrorCode::Timeout,
                             u"no connection within %1 ms"_s.arg(timeout.count())};
            socklen_t size = sizeof error;
            if (getsockopt(socket.m_fd.get(), SOL_SOCKET, SO_ERROR, &error, &size) == 0
                && error == 0)
                return socket;
        }
        last.message = systemText(error);
    }
    return last;
}

Result<Socket> Socket::listenOn(const EndpointGate &gate, const QString &host, quint16 port)
{
    ASSIGN_OR_RETURN(const HostAndPort local, gate.listenAddress({host, port}));
    Result<Socket> socket = listenOn(local.host, local.port);
    if (socket && gate.isIsolated())
        socket->m_heldPort = gate.directory().holdPort(local.port);
    return socket;
}

Result<Socket> Socket::connectTo(const EndpointGate &gate, const QString &host, quint16 port,
                                 const QString &localHost, quint16 localPort, Timeout timeout,
                                 const StopSignal &stop)
{
    ASSIGN_OR_RETURN(const HostAndPort target, gate.connectAddress({host, port}));
    if (!gate.isIsolated())
        return connectTo(host, port, localHost, localPort, timeout, stop);

    Result<Socket> socket = connectTo(target.host, target.port, {}, 0, timeout, stop);
    if (socket && !(target.isLoopback() && HostAndPort{host, port}.isLoopback()))
        socket->m_redirectedHost = target.host;
    return socket;
}

SocketOutcome Socket::failed()
{
    m_error = errno;
    return SocketOutcome::Failed;
}

SocketOutcome Socket::waitFor(short events, Timeout timeout, const StopSignal &stop)
{
    using Clock = std::chrono::steady_clock;
    const Clock::time_point end = Clock::now() + timeout;
    for (;;) {
        if (stop.isRaised())
            return SocketOutcome::Stopped;
        int wait = -1;
        if (timeout.count() > 0)
            wait = int(std::max<qint64>(0, std::chrono::ceil<Timeout>(end - Clock::now()).count()));
        pollfd descriptors[] = {{m_fd.get(), events, 0}, {stop.descriptor(), POLLIN, 0}};
        const int ready = ::poll(descriptors, 2, wait);
        if (ready == 0)
            return SocketOutcome::TimedOut;
        if (ready > 0 && descriptors[1].revents == 0) {
            ProgressClock::note();
            return SocketOutcome::Done;
        }
        if (ready < 0 && errno != EINTR)
            return failed();
    }
}

Result<std::pair<Socket, Socket>> Socket::connectedPair()
{
    int ends[2];
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends) != 0)
        return Error{ErrorCode::Io, QString::fromStdString(std::generic_category().message(errno))};
    return std::pair(Socket(FileDescriptor(ends[0])), Socket(FileDescriptor(ends[1])));
}

std::optional<Socket> Socket::accept(const StopSignal &stop)
{
    if (waitFor(POLLIN, Timeout::zero(), stop) != SocketOutcome::Done)
        return std::nullopt;
    Result<Socket> accepted = acceptPending();
    return accepted ? std::optional(std::move(*accepted)) : std::nullopt;
}

Result<Socket> Socket::acceptPending()
{
    FileDescriptor fd(::accept4(m_fd.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
    if (!fd.isOpen()) {
        m_error = errno;
        return Error{m_error == EAGAIN ? ErrorCode::NotFound : ErrorCode::Io, errorText()};
    }
    configureStream(fd);
    return Socket(std::move(fd));
}

// The timeout covers all attempts, so a peer cannot extend it by sending single bytes.
template<typename Attempt>
SocketOutcome Socket::runTls(const Attempt &attempt, Timeout timeout, const StopSignal &stop)
{
    using Clock = std::chrono::steady_clock;
    const Clock::time_point end = Clock::now() + timeout;
    for (;;) {
        short events = POLLIN;
        switch (attempt()) {
        case TlsSession::Step::Done: return SocketOutcome::Done;
        case TlsSession::Step::Closed: return SocketOutcome::Closed;
        case TlsSession::Step::Failed: return SocketOutcome::Failed;
        case TlsSession::Step::WantsWrite: events = POLLOUT; break;
        case TlsSession::Step::WantsRead: break;
        }
        if (timeout.count() > 0) {
            timeout = std::chrono::ceil<Timeout>(end - Clock::now());
            if (timeout.count() <= 0)
                return SocketOutcome::TimedOut;
        }
        if (const SocketOutcome outcome = waitFor(events, timeout, stop);
            outcome != SocketOutcome::Done)
            return outcome;
    }
}

Result<void> Socket::startTls(const SharedTls &tls, const QString &peerHost, Timeout timeout,
                              const StopSignal &stop)
{
    if (!tls)
        return {};
    m_tls = std::make_unique<TlsSession>(*tls, m_fd.get(),
                                         m_redirectedHost.isEmpty() ? peerHost : m_redirectedHost);
    const SocketOutcome outcome = runTls([this] { return m_tls->handshake(); }, timeout, stop);
    if (outcome == SocketOutcome::Done)
        return {};
    if (outcome == SocketOutcome::TimedOut)
        return Error{ErrorCode::Timeout, u"no TLS handshake within %1 ms"_s.arg(timeout.count())};
    if (outcome == SocketOutcome::Stopped)
        return Error{ErrorCode::Stopped, u"stopped while connecting"_s};
    const Error error{outcome == SocketOutcome::Closed ? ErrorCode::NotFound : ErrorCode::Io,
                      u"TLS handshake failed: "_s + errorText()};
    finishSending(); // Lets the alert reach the peer.
    return error;
}

Result<void> Socket::awaitTlsAcceptance(Timeout timeout, const StopSignal &stop)
{
    if (!m_tls)
        return {};
    switch (runTls([this] { return m_tls->checkAcceptance(); }, timeout, stop)) {
    case SocketOutcome::Done:
    case SocketOutcome::TimedOut: return {};
    case SocketOutcome::Stopped: return Error{ErrorCode::Stopped, u"stopped while connecting"_s};
    case SocketOutcome::Closed:
    case SocketOutcome::Failed: break;
    }
    return Error{ErrorCode::Io, u"TLS handshake failed: "_s + errorText()};
}

SocketOutcome Socket::receive(QByteArray &buffer, QByteArrayView &received, Timeout timeout,
                              const StopSignal &stop)
{
    received = {};
    for (;;) {
        if (stop.isRaised())
            return SocketOutcome::Stopped;
        if (m_tls)
            return runTls([&] { return m_tls->read(buffer, received); }, timeout, stop);
        // Try recv() before poll(), because under load data is usually available.
        const ssize_t count = ::recv(m_fd.get(), buffer.data(), size_t(buffer.size()), 0);
        if (count > 0) {
            received = QByteArrayView(buffer.constData(), count);
            return SocketOutcome::Done;
        }
        if (count == 0)
            return SocketOutcome::Closed;
        if (errno != EAGAIN && errno != EWOULDBLOCK && errno != EINTR)
            return failed();
        if (const SocketOutcome outcome = waitFor(POLLIN, timeout, stop);
            outcome != SocketOutcome::Done)
            return outcome;
    }
}

SocketOutcome Socket::send(const QByteArray &bytes, Timeout stall, const StopSignal &stop)
{
    QByteArrayView rest = bytes;
    while (!rest.isEmpty()) {
        if (m_tls) {
            const SocketOutcome sent = runTls([&] { return m_tls->write(rest); }, stall, stop);
            if (sent != SocketOutcome::Done)
                return sent;
            continue;
        }
        const ssize_t count = ::send(m_fd.get(), rest.data(), size_t(rest.size()), MSG_NOSIGNAL);
        if (count >= 0) {
            rest = rest.sliced(count);
            continue;
        }
        if (errno != EAGAIN && errno != EWOULDBLOCK && errno != EINTR)
            return failed();
        if (const SocketOutcome outcome = waitFor(POLLOUT, stall, stop);
            outcome != SocketOutcome::Done)
            return outcome;
    }
    return SocketOutcome::Done;
}

SocketOutcome Socket::discardInput(QByteArray *excerpt)
{
    if (!m_tls)
        return discardRawInput(excerpt);
    QByteArray buffer(4096, Qt::Uninitialized);
    QByteArrayView received;
    for (ssize_t discarded = 0; discarded < maxDiscardedBytes; discarded += received.size()) {
        switch (m_tls->read(buffer, received)) {
        case TlsSession::Step::Done: addToExcerpt(excerpt, received); break;
        case TlsSession::Step::WantsRead:
        case TlsSession::Step::WantsWrite: return SocketOutcome::Done;
        case TlsSession::Step::Closed: return SocketOutcome::Closed;
        case TlsSession::Step::Failed: return SocketOutcome::Failed;
        }
    }
    return SocketOutcome::TimedOut;
}

SocketOutcome Socket::discardRawInput(QByteArray *excerpt)
{
    char bytes[4096];
    for (ssize_t discarded = 0; discarded < maxDiscardedBytes;) {
        const ssize_t count = ::recv(m_fd.get(), bytes, sizeof bytes, MSG_DONTWAIT);
        if (count == 0)
            return SocketOutcome::Closed;
        if (count > 0) {
            discarded += count;
            addToExcerpt(excerpt, QByteArrayView(bytes, count));
        } else if (errno != EINTR) {
            return errno == EAGAIN || errno == EWOULDBLOCK ? SocketOutcome::Done : failed();
        }
    }
    return SocketOutcome::TimedOut;
}

void Socket::finishSending()
{
    if (m_tls)
        m_tls->close();
    // Closing with unread data sends a reset, which can discard the last reply.
    ::shutdown(m_fd.get(), SHUT_WR);
    if (discardInput() == SocketOutcome::Failed && m_tls)
        discardRawInput();
}

void Socket::finishReceiving()
{
    ::shutdown(m_fd.get(), SHUT_RD);
}

bool Socket::hasPeerClosed() const
{
    pollfd closed{m_fd.get(), POLLRDHUP, 0};
    return ::poll(&closed, 1, 0) == 1;
}

SocketAddress Socket::localAddress() const
{
    sockaddr_storage storage = {};
    socklen_t size = sizeof storage;
    getsockname(m_fd.get(), reinterpret_cast<sockaddr *>(&storage), &size);
    return addressOf(storage);
}

SocketAddress Socket::peerAddress() const
{
    sockaddr_storage storage = {};
    socklen_t size = sizeof storage;
    getpeername(m_fd.get(), reinterpret_cast<sockaddr *>(&storage), &size);
    return addressOf(storage);
}

QString Socket::errorText() const
{
    return m_tls && !m_tls->errorText().isEmpty() ? m_tls->errorText() : systemText(m_error);
}

} // namespace millrace
