// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that take an action as their first argument.
#include "app/cli/as4_requests.h"
#include "app/cli/broker_requests.h"
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/commands/progress_line.h"
#include "app/cli/control_protocol.h"
#include "app/cli/index_requests.h"

#include <QFileInfo>
#include <QJsonArray>

namespace millrace::commands {

namespace {

ExitCode runTableAction(const CommandLine &line, const QString &command,
                        const Result<ActionNeeds> &needs,
                        ActionAnswer (*answerLocally)(const EngineServices &, const QJsonObject &))
{
    if (!needs)
        return misused(needs.error());
    QStringList arguments = line.files;
    if (*needs == ActionNeeds::OutputFile)
        arguments.back() = QFileInfo(arguments.back()).absoluteFilePath();
    QJsonObject request{{u"command"_s, command},
                        {u"arguments"_s, QJsonArray::fromStringList(arguments)}};
    if (*needs == ActionNeeds::RunningEngine)
        return requestAndPrint(line, request);
    if (*needs == ActionNeeds::Input) {
        const Result<QByteArray> content = readInput(arguments.back());
        if (!content)
            return failed(content.error());
        request.insert(u"content"_s, QString::fromLatin1(content->toBase64()));
    }
    if (const Result<ActionAnswer> answer = sendControlRequest(line.dataDir, request))
        return printAnswer(line, *answer);
    const bool onlyReads = *needs == ActionNeeds::ReadAccess || *needs == ActionNeeds::OutputFile;
    const auto engine = openWorkspace(
        line, onlyReads ? EngineOptions::Access::ReadOnly : EngineOptions::Access::Run);
    if (!engine)
        return failed(engine.error());
    return printAnswer(line, answerLocally((*engine)->services(), request));
}

} // namespace

ExitCode administerBroker(const CommandLine &line)
{
    return runTableAction(line, u"broker"_s, checkBrokerAction(line.files),
                          [](const EngineServices &services, const QJsonObject &request) {
                              return answerBrokerRequest(services.broker, request);
                          });
}

ExitCode administerAs4(const CommandLine &line)
{
    return runTableAction(line, u"as4"_s, checkAs4Action(line.files),
                          [](const EngineServices &services, const QJsonObject &request) {
                              return answerAs4Request(services.as4, request);
                          });
}

ExitCode administerIndexes(const CommandLine &line)
{
    return runTableAction(line, u"index"_s, checkIndexAction(line.files),
                          [](const EngineServices &services, const QJsonObject &request) {
                              // The engine that builds the index ends with this command.
                              const ActionAnswer answer = answerIndexRequest(services.storage,
                                                                             request);
                              if (!answer || ActionArguments::of(request).front() != u"enable")
                                  return answer;
                              const Result<void> built = resultWithProgress(
                                  "Indexing", services.storage.updateIndexes());
                              return built ? answer : built.error();
                          });
}

} // namespace millrace::commands
