// SPDX-License-Identifier: GPL-3.0-or-later
// Bulk operations on stored messages. All but export-messages need a running engine.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/commands/progress_line.h"
#include "app/cli/control_protocol.h"
#include "app/cli/message_selection.h"
#include "engine/base/literals.h"
#include "engine/services/engine.h"

#include <QFileInfo>
#include <QJsonArray>

namespace millrace::commands {

namespace {

ExitCode wrongUsage(const Error &error)
{
    printError(error.message);
    return ExitCode::Usage;
}

QJsonArray toJson(const std::vector<MetaDataId> &numbers)
{
    QJsonArray array;
    for (const MetaDataId number : numbers)
        array.append(number);
    return array;
}

// Returns the first line of --password-file, or an empty string without that option.
Result<QString> archivePassword(const CommandLine &line)
{
    if (!line.has(u"--password-file"_s))
        return QString();
    ASSIGN_OR_RETURN(const QByteArray content, readInput(line.value(u"--password-file"_s)));
    const QString password = QString::fromUtf8(content).remove(u'\r').section(u'\n', 0, 0);
    if (password.isEmpty())
        return Error{ErrorCode::Invalid, u"The first line of the password file is empty"_s};
    return password;
}

// Prints the job's result. The exit code is 1 if a message failed or the job ended early.
ExitCode requestJob(const CommandLine &line, QJsonObject request)
{
    request.insert(u"command"_s, line.command);
    request.insert(u"channel"_s, line.value(u"--channel"_s));
    const auto asked = sendControlRequest(line.dataDir, request);
    if (!asked) {
        printError(asked.error().message);
        return ExitCode::NoEngine;
    }
    if (!*asked)
        return failed(asked->error());
    const QJsonObject answer = (**asked).toObject();
    if (!answer.isEmpty())
        printJson(answer);
    const bool allDone = answer.value(QLatin1String("failed")).toInteger() == 0
        && answer.value(QLatin1String("endedBecause")).toString().isEmpty();
    return allDone ? ExitCode::Done : ExitCode::Failed;
}

// Ignores errors: those that also concern the deletion are reported with it.
void warnOfUndelivered(const CommandLine &line, QJsonObject request)
{
    request.insert(u"command"_s, line.command);
    request.insert(u"channel"_s, line.value(u"--channel"_s));
    request.insert(u"dryRun"_s, true);
    const auto asked = sendControlRequest(line.dataDir, request);
    if (!asked || !*asked)
        return;
    const QJsonObject answer = (**asked).toObject();
    QStringList counts;
    for (const QJsonValue row : answer["undelivered"_L1].toArray()) {
        const MetaDataId id = row["metaDataId"_L1].toInt();
        counts << u"%1 of %2"_s.arg(row["count"_L1].toInteger())
                      .arg(id == sourceMetaDataId ? u"the source"_s : u"destination %1"_s.arg(id));
    }
    if (!counts.isEmpty()) {
        printError(u"warning: this deletes undelivered messages: %1%2"_s.arg(
                       answer["exact"_L1].toBool() ? QString() : u"up to "_s, counts.join(u", "_s)),
                   LogLevel::Warning);
    }
}

} // namespace

ExitCode reprocess(const CommandLine &line)
{
    const auto selection = messageSelection(line);
    if (!selection)
        return wrongUsage(selection.error());
    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return wrongUsage(destinations.error());
    QJsonObject request{{u"messages"_s, selectionToJson(*selection)},
                        {u"all"_s, line.has(u"--all"_s)},
                        {u"overwrite"_s, line.has(u"--overwrite"_s)}};
    if (!destinations->empty())
        request.insert(u"destinations"_s, toJson(*destinations));
    return requestJob(line, request);
}

ExitCode readdress(const CommandLine &line)
{
    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return wrongUsage(destinations.error());
    if (destinations->size() > 1)
        return wrongUsage(Error{ErrorCode::Invalid, u"--destination can be given only once"_s});
    QJsonObject request;
    if (!destinations->empty())
        request.insert(u"destination"_s, destinations->front());
    return requestJob(line, request);
}

ExitCode deleteMessages(const CommandLine &line)
{
    const auto selection = messageSelection(line);
    if (!selection)
        return wrongUsage(selection.error());
    const auto destinations = connectorNumbers(line, u"--destination"_s);
    if (!destinations)
        return wrongUsage(destinations.error());
    const bool all = line.has(u"--all"_s);
    if (!all && (line.has(u"--restart"_s) || line.has(u"--clear-statistics"_s)))
        return wrongUsage(
            {ErrorCode::Invalid, u"--restart and --clear-statistics go with --all"_s});
    if (all && !destinations->empty())
        return wrongUsage({ErrorCode::Invalid, u"--destination does not go with --all"_s});
    if (all && line.has(u"--connector"_s))
        return wrongUsage({ErrorCode::Invalid, u"--connector does not go with --all"_s});
    QJsonObject request{{u"all"_s, all},
                        {u"restart"_s, line.has(u"--restart"_s)},
                        {u"clearStatistics"_s, line.has(u"--clear-statistics"_s)},
                        {u"messages"_s, selectionToJson(*selection)}};
    if (!destinations->empty())
        request.insert(u"destinations"_s, toJson(*destinations));
    if (line.has(u"--dry-run"_s))
        request.insert(u"dryRun"_s, true);
    else if (!all) // Counting a long queue would take far longer than deleting everything.
        warnOfUndelivered(line, request);
    return requestJob(line, request);
}

ExitCode importMessages(const CommandLine &line)
{
    QJsonArray files; // The engine may have a different working directory.
    for (const QString &name : line.files)
        files.append(QFileInfo(name).absoluteFilePath());
    const Result<QString> password = archivePassword(line);
    if (!password)
        return failed(password.error());
    return requestJob(line, {{u"files"_s, files}, {u"password"_s, *password}});
}

ExitCode clearStatistics(const CommandLine &line)
{
    const auto connectors = connectorNumbers(line, u"--connector"_s);
    if (!connectors)
        return wrongUsage(connectors.error());
    const auto statuses = statusNames(line);
    if (!statuses)
        return wrongUsage(statuses.error());
    QJsonObject request{{u"lifetime"_s, line.has(u"--lifetime"_s)}};
    if (!connectors->empty())
        request.insert(u"connectors"_s, toJson(*connectors));
    QJsonArray names;
    for (const MessageStatus status : *statuses)
        names.append(statusName(status));
    if (!names.isEmpty())
        request.insert(u"statuses"_s, names);
    request.insert(u"command"_s, line.command);
    request.insert(u"channel"_s, line.value(u"--channel"_s));
    return requestAndPrint(line, request);
}

ExitCode exportMessages(const CommandLine &line)
{
    const auto selection = messageSelection(line);
    if (!selection)
        return wrongUsage(selection.error());
    ExportRequest request;
    request.messages = *selection;
    request.path = QFileInfo(line.files.first()).absoluteFilePath();
    const auto content = oneContent(line);
    if (!content)
        return wrongUsage(content.error());
    request.content = *content;
    const auto archive = archiveFormat(line);
    if (!archive)
        return wrongUsage(archive.error());
    request.archive = *archive;
    const Result<QString> password = archivePassword(line);
    if (!password)
        return failed(password.error());
    request.password = *password;
    if (line.has(u"--include-credentials"_s))
        request.credentials = ExportRequest::Credentials::Included;
    const Result<OpenedChannel> opened = openChannel(line);
    if (!opened)
        return failed(opened.error());
    const auto &[engine, channel] = *opened;
    request.messages.query.channelId = channel;
    const auto written = resultWithProgress("Exporting",
                                            engine->messages().exportMessages(request));
    if (!written)
        return failed(written.error());
    printJson({{u"done"_s, *written}});
    return ExitCode::Done;
}

} // namespace millrace::commands
