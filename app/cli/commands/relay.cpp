// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/commands.h"
#include "app/cli/control_socket.h"
#include "app/cli/output/console.h"

#include <array>
#include <csignal>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

namespace millrace::commands {

namespace {

// Copies until either side ends.
void copyStream(int from, int to)
{
    std::array<char, 64 << 10> buffer;
    for (ssize_t size = 0;
         (size = TEMP_FAILURE_RETRY(::read(from, buffer.data(), buffer.size()))) > 0;) {
        for (ssize_t done = 0; done < size;) {
            const ssize_t written = TEMP_FAILURE_RETRY(
                ::write(to, buffer.data() + done, size_t(size - done)));
            if (written < 0)
                return;
            done += written;
        }
    }
}

ExitCode relay(const CommandLine &line)
{
    const auto transport = connectToEngine(line.dataDir);
    if (!transport) {
        printError(transport.error().message);
        return ExitCode::NoEngine;
    }
    std::signal(SIGPIPE, SIG_IGN);
    // Nothing can interrupt a read of standard input, so this thread ends with the process. It has
    // its own descriptor for that reason.
    std::thread([socket = ::dup((*transport)->descriptor())] {
        copyStream(STDIN_FILENO, socket);
        ::shutdown(socket, SHUT_WR);
    }).detach();
    copyStream((*transport)->descriptor(), STDOUT_FILENO);
    return ExitCode::Done;
}

} // namespace

void addRelayCommands(CommandList &list)
{
    list.add(Topic::Hidden, "relay", relay,
             "Connect standard input and output to the running engine, for --ssh")
        .example("relay --data-dir /var/lib/millrace");
}

} // namespace millrace::commands
