// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

#include <cerrno>
#include <cstring>

#include <netinet/in.h>
#include <sys/socket.h>

namespace millrace::testing {

/// Returns a TCP port on 127.0.0.1 that stays reserved until this process exits. Connections to it
/// are refused until the test, or a process that it starts, listens on it.
///
/// The reservation is a socket that is bound but does not listen. Linux then assigns the port
/// neither to a bind to port 0 nor to an outgoing connection, but lets a listener with SO_REUSEADDR
/// bind to it by number. Aborts if no port is available. Thread-safe.
inline quint16 freePort()
{
    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in address = {};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    const int on = 1;
    if (fd < 0 || ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0
        || ::bind(fd, reinterpret_cast<sockaddr *>(&address), size) != 0
        || ::getsockname(fd, reinterpret_cast<sockaddr *>(&address), &size) != 0) {
        qFatal("Cannot reserve a port: %s", std::strerror(errno));
    }
    return ntohs(address.sin_port);
}

} // namespace millrace::testing
