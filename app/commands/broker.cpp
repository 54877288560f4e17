// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/broker_requests.h"
#include "app/commands/commands.h"
#include "app/commands/console.h"
#include "app/commands/open_workspace.h"
#include "app/control_protocol.h"
#include "engine/base/literals.h"

#include <QJsonArray>

namespace millrace::commands {

ExitCode administerBroker(const CommandLine &line)
{
    const Result<BrokerActionNeeds> needs = checkBrokerAction(line.files);
    if (!needs)
        return misused(needs.error());
    QJsonObject request{{u"command"_s, u"broker"_s},
                        {u"arguments"_s, QJsonArray::fromStringList(line.files)}};
    if (*needs == BrokerActionNeeds::RunningEngine)
        return requestAndPrint(line, request);
    if (*needs == BrokerActionNeeds::Input) {
        const Result<QByteArray> content = readInput(line.files.back());
        if (!content)
            return failed(content.error());
        request.insert(u"content"_s, QString::fromLatin1(content->toBase64()));
    }
    Result<Result<QJsonValue>> answer = sendControlRequest(line.dataDir, request);
    if (!answer) {
        const auto engine = openWorkspace(line, EngineOptions::Access::Run);
        if (!engine)
            return failed(engine.error());
        answer = answerBrokerRequest((*engine)->services().broker, request);
    }
    if (!*answer)
        return failed(answer->error());
    if ((*answer)->isObject())
        printJsonLine((*answer)->toObject());
    return ExitCode::Done;
}

} // namespace millrace::commands
