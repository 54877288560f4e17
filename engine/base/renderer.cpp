// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/renderer.h"

#include "engine/base/literals.h"

#include <QFile>
#include <QFileInfo>

#include <cerrno>
#include <csignal>
#include <vector>

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

namespace millrace {

namespace {

Error rendererError(int number)
{
    return {ErrorCode::Io, u"cannot run the renderer: "_s + qt_error_string(number)};
}

// Unlike a temporary file, this leaves no content on the disk. Unlike a pipe, it never blocks.
bool openInMemory(QFile &file)
{
    const int descriptor = memfd_create("document", MFD_CLOEXEC);
    return descriptor >= 0
        && file.open(descriptor, QIODevice::ReadWrite | QIODevice::Unbuffered,
                     QFile::AutoCloseHandle);
}

Result<pid_t> spawnProgram(QByteArrayList command, const QFile &input, const QFile &output)
{
    std::vector<char *> arguments;
    for (QByteArray &argument : command)
        arguments.push_back(argument.data());
    arguments.push_back(nullptr);

    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, input.handle(), STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&files, output.handle(), STDOUT_FILENO);
    // Warnings may quote the document.
    posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP); // Ctrl+C lets messages finish.
    pid_t process = 0;
    const int error = posix_spawn(&process, arguments[0], &files, &attributes, arguments.data(),
                                  environ);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    if (error != 0)
        return rendererError(error);
    return process;
}

Result<int> waitForStatus(pid_t process, const std::stop_token &stop)
{
    {
        // The process is not reaped while the callback exists, so its ID cannot be reused.
        const std::stop_callback killer(stop, [process] { ::kill(process, SIGKILL); });
        siginfo_t info = {};
        if (TEMP_FAILURE_RETRY(waitid(P_PID, id_t(process), &info, WEXITED | WNOWAIT)) != 0)
            return rendererError(errno);
    }
    int status = 0;
    if (waitpid(process, &status, 0) != process)
        return rendererError(errno);
    return status;
}

} // namespace

Result<QByteArray> findRenderProgram()
{
    const QString path = QFileInfo(QFile::symLinkTarget(u"/proc/self/exe"_s)).path()
        + u"/millrace-render"_s;
    if (QFileInfo(path).isExecutable())
        return QFile::encodeName(path);
    return Error{ErrorCode::NotFound,
                 u"the program %1 is missing; install the package millrace"_s.arg(path)};
}

Result<QByteArray> runRenderer(const QByteArrayList &command, const QByteArray &request,
                               const std::stop_token &stop)
{
    QFile input;
    QFile output;
    if (!openInMemory(input) || !openInMemory(output) || input.write(request) != request.size()
        || !input.seek(0))
        return rendererError(errno);
    ASSIGN_OR_RETURN(const pid_t process, spawnProgram(command, input, output));
    const Result<int> status = waitForStatus(process, stop);
    if (stop.stop_requested())
        return Error{ErrorCode::Stopped, u"the channel was halted"_s};
    if (!status)
        return status.error();

    if (WIFSIGNALED(*status)) {
        const int number = WTERMSIG(*status);
        if (number == SIGKILL || number == SIGTERM)
            return Error{ErrorCode::Io, u"the renderer was killed"_s};
        return Error{
            ErrorCode::Exhausted,
            u"the document is too large or complex; the renderer ended with signal %1"_s.arg(
                number)};
    }
    const int code = WEXITSTATUS(*status);
    if (!output.seek(0))
        return rendererError(errno);
    if (code == EX_DATAERR)
        return Error{ErrorCode::Invalid, QString::fromUtf8(output.readAll())};
    if (code == EX_UNAVAILABLE)
        return Error{ErrorCode::NotFound, QString::fromUtf8(output.readAll())};
    if (code != EX_OK)
        return Error{ErrorCode::Io, u"the renderer failed with exit code %1"_s.arg(code)};
    return output.readAll();
}

} // namespace millrace
