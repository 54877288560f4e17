// SPDX-License-Identifier: GPL-3.0-or-later
// The connector-action command. It prefers a running engine, which has the global maps.
#include "app/cli/action_request.h"
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/control_protocol.h"
#include "engine/base/literals.h"

#include <QEventLoop>
#include <QJsonArray>

namespace millrace::commands {

namespace {

Result<QString> submitActionRequest(const CommandLine &line, const QJsonObject &request)
{
    if (const auto asked = sendControlRequest(line.dataDir, request)) {
        if (!*asked)
            return asked->error();
        return (**asked).toString();
    }
    ASSIGN_OR_RETURN(const auto engine, openWorkspace(line, EngineOptions::Access::Run));
    std::optional<Result<QString>> output;
    QEventLoop loop;
    answerActionRequest(&loop, engine->channels(), request, [&](const Result<QString> &text) {
        output = text;
        loop.quit();
    });
    if (!output)
        loop.exec();
    return output.value_or(Error{ErrorCode::Stopped, u"the action was interrupted"_s});
}

} // namespace

ExitCode connectorAction(const CommandLine &line)
{
    bool isNumber = false;
    QJsonObject request{{u"command"_s, line.command},
                        {u"channel"_s, line.value(u"--channel"_s)},
                        {u"connector"_s, line.value(u"--connector"_s).toInt(&isNumber)},
                        {u"action"_s, line.files.value(0)},
                        {u"save"_s, line.has(u"--save"_s)}};
    if (!isNumber || (line.has(u"--save"_s) && line.files.isEmpty())) {
        printError(isNumber ? u"--save needs an action"_s
                            : u"connector-action needs --connector N"_s);
        return ExitCode::Usage;
    }
    if (line.files.size() > 1)
        request.insert(u"answers"_s, QJsonArray::fromStringList(line.files.mid(1)));
    const Result<QString> output = submitActionRequest(line, request);
    if (!output)
        return failed(output.error());
    if (!output->isEmpty())
        printOut(output->toUtf8());
    return ExitCode::Done;
}

} // namespace millrace::commands
