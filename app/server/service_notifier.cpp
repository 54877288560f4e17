// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/server/service_notifier.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <QScopeGuard>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace millrace {

namespace {

// Returns 0 or an errno value. A name that starts with "@" is in the abstract namespace.
int sendLocalDatagram(const QByteArray &name, const QByteArray &bytes)
{
    sockaddr_un address = {};
    address.sun_family = AF_UNIX;
    if (size_t(name.size()) >= sizeof address.sun_path)
        return ENAMETOOLONG;
    std::ranges::copy(name, address.sun_path);
    if (name.startsWith('@'))
        address.sun_path[0] = '\0';
    const int descriptor = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (descriptor < 0)
        return errno;
    const auto closer = qScopeGuard([descriptor] { ::close(descriptor); });
    const timeval limit{.tv_sec = 5, .tv_usec = 0}; // In case the receiver's queue stays full.
    ::setsockopt(descriptor, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    const auto length = socklen_t(offsetof(sockaddr_un, sun_path) + size_t(name.size()));
    const auto sent = TEMP_FAILURE_RETRY(
        ::sendto(descriptor, bytes.constData(), size_t(bytes.size()), MSG_NOSIGNAL,
                 reinterpret_cast<const sockaddr *>(&address), length));
    return sent < 0 ? errno : 0;
}

} // namespace

ServiceNotifier::ServiceNotifier() : m_socketName(qgetenv("NOTIFY_SOCKET"))
{
    qunsetenv("NOTIFY_SOCKET");
}

void ServiceNotifier::send(const QByteArray &state) const
{
    if (m_socketName.isEmpty())
        return;
    if (const int error = sendLocalDatagram(m_socketName, state); error != 0) {
        Log::warning(
            "app", u"The service manager could not be notified"_s,
            {{"socket", QString::fromLocal8Bit(m_socketName)}, {"reason", qt_error_string(error)}});
    }
}

} // namespace millrace
