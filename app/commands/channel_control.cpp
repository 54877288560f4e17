// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that control the channels of a running engine.
#include "app/commands/commands.h"
#include "app/commands/console.h"
#include "app/message_selection.h"
#include "engine/base/literals.h"

#include <QJsonArray>

#include <optional>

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
    return requestAndPrint(line, request);
}

} // namespace millrace::commands
