// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/transport.h"

#include "engine/base/literals.h"

#include <QFile>

#include <algorithm>
#include <csignal>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

namespace millrace::rpc {

namespace {

Error systemError(const QString &subject, int number)
{
    return {ErrorCode::Io, u"%1: %2"_s.arg(subject, qt_error_string(number))};
}

} // namespace

Result<std::unique_ptr<Transport>> Transport::toSocket(const QString &path)
{
    sockaddr_un address = {};
    address.sun_family = AF_UNIX;
    const QByteArray name = QFile::encodeName(path);
    if (size_t(name.size()) >= sizeof address.sun_path)
        return systemError(path, ENAMETOOLONG);
    std::ranges::copy(name, address.sun_path);
    std::unique_ptr<Transport> transport(new Transport);
    transport->m_socket = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (transport->m_socket < 0
        || ::connect(transport->m_socket, reinterpret_cast<sockaddr *>(&address), sizeof address)
            != 0)
        return systemError(path, errno);
    return transport;
}

Result<std::unique_ptr<Transport>> Transport::toProgram(const QStringList &command)
{
    std::unique_ptr<Transport> transport(new Transport);
    int sockets[2] = {-1, -1};
    transport->m_errors = ::memfd_create("stderr",
                                         MFD_CLOEXEC); // Unlike a pipe, it never fills up.
    if (transport->m_errors < 0
        || ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, sockets) != 0)
        return systemError(command.first(), errno);
    transport->m_socket = sockets[0];

    QByteArrayList words;
    for (const QString &word : command)
        words << word.toLocal8Bit();
    std::vector<char *> arguments;
    for (QByteArray &word : words)
        arguments.push_back(word.data());
    arguments.push_back(nullptr);
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_adddup2(&actions, sockets[1], STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, sockets[1], STDOUT_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, transport->m_errors, STDERR_FILENO);
    pid_t process = 0;
    const int failure = ::posix_spawnp(&process, arguments[0], &actions, nullptr, arguments.data(),
                                       environ);
    ::posix_spawn_file_actions_destroy(&actions);
    ::close(sockets[1]);
    if (failure != 0)
        return systemError(command.first(), failure);
    transport->m_process = process;
    return transport;
}

Transport::~Transport()
{
    finish();
    for (const int descriptor : {m_socket, m_errors}) {
        if (descriptor >= 0)
            ::close(descriptor);
    }
}

QString Transport::finish()
{
    if (m_process == 0)
        return {};
    ::kill(m_process, SIGKILL);
    TEMP_FAILURE_RETRY(::waitpid(m_process, nullptr, 0));
    m_process = 0;
    QByteArray text(2000, Qt::Uninitialized);
    const off_t start = std::max<off_t>(0, ::lseek(m_errors, 0, SEEK_END) - text.size());
    text.resize(std::max<ssize_t>(0, ::pread(m_errors, text.data(), size_t(text.size()), start)));
    return QString::fromLocal8Bit(text).remove(u'\r').trimmed();
}

} // namespace millrace::rpc
