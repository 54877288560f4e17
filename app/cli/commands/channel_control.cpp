// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that control the channels of a running engine.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/control_protocol.h"
#include "app/cli/message_selection.h"
#include "engine/base/literals.h"
#include "engine/base/stoppable_sleep.h"

#include <QJsonArray>

#include <limits>
#include <optional>
#include <thread>

namespace millrace::commands {

namespace {

// Returns the values of --destination, or prints an error if one is not a number.
std::optional<QJsonArray> destinations(const CommandLine &line)
{
    QJsonArray numbers;
    for (const QString &text : line.values(u"--destination"_s)) {
        bool ok = false;
        numbers.append(text.toInt(&ok));
        if (!ok) {
            printError(u"--destination takes a number, not \"%1\""_s.arg(text));
            return std::nullopt;
        }
    }
    return numbers;
}

// Until `stop` is requested, tells the user whenever the channel waits for something else.
void reportWaiting(const CommandLine &line, const std::stop_token &stop)
{
    for (QString reported; sleepUnlessStopped(std::chrono::seconds(2), stop);) {
        const auto status = sendControlRequest(line.dataDir, {{u"command"_s, u"status"_s}});
        if (!status || !*status)
            return;
        for (const QJsonValue &channel : (**status)[u"channels"_s].toArray()) {
            const QString work = channel[u"waitingFor"_s].toVariant().toStringList().join(u"; "_s);
            if (channel[u"name"_s].toString() == line.value(u"--channel"_s) && !work.isEmpty()
                && std::exchange(reported, work) != work)
                printError(u"waiting for %1; \"millrace halt\" interrupts it"_s.arg(work));
        }
    }
}

} // namespace

ExitCode send(const CommandLine &line)
{
    const auto content = readInput(line.files.first());
    if (!content)
        return failed(content.error());
    QJsonObject request{{u"command"_s, u"send"_s},
                        {u"channel"_s, line.value(u"--channel"_s)},
                        {u"content"_s, QString::fromLatin1(content->toBase64())}};
    if (line.has(u"--destination"_s)) {
        const auto numbers = destinations(line);
        if (!numbers)
            return ExitCode::Usage;
        request.insert(u"destinations"_s, *numbers);
    }
    const Result<QJsonObject> sourceMap = sourceMapOption(line);
    if (!sourceMap) {
        printError(sourceMap.error().message);
        return ExitCode::Usage;
    }
    request.insert(u"sourceMap"_s, *sourceMap);
    return requestAndPrint(line, request);
}

ExitCode status(const CommandLine &line)
{
    const bool threads = line.has(u"--threads"_s);
    return requestAndPrint(line, {{u"command"_s, threads ? u"threads"_s : u"status"_s}});
}

ExitCode redeploy(const CommandLine &line)
{
    return requestAndPrint(line, {{u"command"_s, u"redeploy"_s}});
}

ExitCode lifecycle(const CommandLine &line)
{
    QJsonObject request{{u"command"_s, line.command}, {u"channel"_s, line.value(u"--channel"_s)}};
    if (line.has(u"--destination"_s)) {
        const auto numbers = destinations(line);
        if (!numbers)
            return ExitCode::Usage;
        request.insert(u"destination"_s, numbers->last());
    }
    std::jthread reporter;
    if (line.command != u"halt"_s)
        reporter = std::jthread(
            [&line](const std::stop_token &stop) { reportWaiting(line, stop); });
    return requestAndPrint(line, request);
}

ExitCode queues(const CommandLine &line)
{
    return requestAndPrint(line, {{u"command"_s, u"queues"_s}});
}

ExitCode retry(const CommandLine &line)
{
    const auto destination = line.number(u"--destination"_s, std::nullopt, 1,
                                         std::numeric_limits<MetaDataId>::max());
    if (!destination)
        return misused(destination.error());
    return requestAndPrint(line,
                           {{u"command"_s, u"retry"_s},
                            {u"channel"_s, line.value(u"--channel"_s)},
                            {u"destination"_s, *destination}});
}

} // namespace millrace::commands
