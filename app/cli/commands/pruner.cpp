// SPDX-License-Identifier: GPL-3.0-or-later
// The Data Pruner commands. They require a running engine.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/control_protocol.h"
#include "engine/base/literals.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

namespace millrace::commands {

ExitCode prune(const CommandLine &line)
{
    if (line.has(u"--halt"_s))
        return requestAndPrint(line, {{u"command"_s, u"halt-pruner"_s}});
    const auto asked = sendControlRequest(line.dataDir, {{u"command"_s, line.command}});
    if (!asked) {
        printError(asked.error().message);
        return ExitCode::NoEngine;
    }
    if (!*asked)
        return failed(asked->error());
    printOut(QJsonDocument((**asked).toObject()).toJson(QJsonDocument::Compact));
    for (const QJsonValue &channel :
         (**asked).toObject().value(QLatin1String("channels")).toArray()) {
        if (!channel.toObject().value(QLatin1String("problem")).toString().isEmpty())
            return ExitCode::Failed;
    }
    return ExitCode::Done;
}

ExitCode prunerSettings(const CommandLine &line)
{
    QJsonObject changes;
    if (line.has(u"--enable"_s) || line.has(u"--disable"_s))
        changes.insert(u"enabled"_s, line.has(u"--enable"_s));
    if (line.has(u"--schedule"_s))
        changes.insert(u"schedule"_s, line.value(u"--schedule"_s));
    for (const auto &[option, key] :
         {std::pair("--block-size", "blockSize"), std::pair("--event-days", "eventDays")}) {
        const QString name = QString::fromLatin1(option);
        if (!line.has(name))
            continue;
        bool ok = false;
        changes.insert(QString::fromLatin1(key), line.value(name).toInt(&ok));
        if (!ok) {
            printError(u"%1 takes a number, not \"%2\""_s.arg(name, line.value(name)));
            return ExitCode::Usage;
        }
    }
    if (line.has(u"--keep-events"_s))
        changes.insert(u"eventDays"_s, QJsonValue::Null);
    if (line.has(u"--archive"_s)) {
        changes.insert(u"archives"_s, true);
        changes.insert(u"archiveFolder"_s,
                       QFileInfo(line.value(u"--archive"_s)).absoluteFilePath());
    }
    if (line.has(u"--no-archive"_s))
        changes.insert(u"archives"_s, false);
    return requestAndPrint(line, {{u"command"_s, line.command}, {u"changes"_s, changes}});
}

} // namespace millrace::commands
