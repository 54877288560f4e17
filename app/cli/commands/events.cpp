// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for alerts, events and settings.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/listing.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/commands/progress_line.h"
#include "app/cli/control_protocol.h"
#include "app/cli/workspace_actions.h"
#include "engine/base/literals.h"

#include <QDateTime>
#include <QFileInfo>

namespace millrace::commands {

namespace {

Result<EventQuery> readEventQuery(const CommandLine &line)
{
    const auto refuse = [&line](const QString &option, const QString &expected) {
        return Error{ErrorCode::Invalid,
                     u"%1 takes %2, not \"%3\""_s.arg(option, expected, line.value(option))};
    };
    EventQuery query;
    if (line.has(u"--level"_s)) {
        const auto level = eventLevelFromName(line.value(u"--level"_s).toUpper());
        if (!level)
            return refuse(u"--level"_s, u"INFORMATION, WARNING or ERROR"_s);
        query.level = *level;
    }
    for (const EventOutcome outcome : {EventOutcome::Success, EventOutcome::Failure}) {
        if (line.value(u"--outcome"_s).toUpper() == eventOutcomeName(outcome))
            query.outcome = outcome;
    }
    if (line.has(u"--outcome"_s) && !query.outcome)
        return refuse(u"--outcome"_s, u"SUCCESS or FAILURE"_s);
    for (const QString &option : {u"--since"_s, u"--before"_s}) {
        if (!line.has(option))
            continue;
        const QDateTime time = QDateTime::fromString(line.value(option), Qt::ISODate);
        if (!time.isValid())
            return refuse(option, u"a time such as 2026-11-30T08:00:00Z"_s);
        if (option == u"--since"_s)
            query.since = time.toMSecsSinceEpoch();
        else
            query.until = time.toMSecsSinceEpoch();
    }
    query.text = line.value(u"--text"_s);
    return query;
}

ExitCode printAlert(ConfigurationService &configuration, const QString &name)
{
    for (const Alert &alert : configuration.alerts()) {
        if (alert.name != name)
            continue;
        const Result<QByteArray> xml = configuration.exportAlert(alert.id).result();
        if (!xml)
            return failed(xml.error());
        printOut(*xml);
        return ExitCode::Done;
    }
    return failed({ErrorCode::NotFound, u"there is no alert named \"%1\""_s.arg(name)});
}

} // namespace

ExitCode events(const CommandLine &line)
{
    Result<EventQuery> query = readEventQuery(line);
    if (!query)
        return misused(query.error());
    auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    if (line.has(u"--export"_s)) {
        const QString path = QFileInfo(line.value(u"--export"_s)).absoluteFilePath();
        const Result<qint64> count = resultWithProgress(
            "Exporting", (*engine)->monitor().exportEvents(*query, path));
        if (!count)
            return failed(count.error());
        printJson({{u"done"_s, *count}});
        return ExitCode::Done;
    }
    for (Listing listing(line, printJson);;) {
        const auto page = (*engine)->monitor().serverEvents(*query).result();
        if (!page)
            return failed(page.error());
        if (page->empty())
            return ExitCode::Done;
        for (const ServerEvent &event : *page)
            listing.print(serverEventJson(event));
        query->after = page->back().id;
    }
}

ExitCode alerts(const CommandLine &line)
{
    bool changes = false;
    for (const QString &actionName : {u"enable"_s, u"disable"_s, u"remove"_s}) {
        for (const QString &name : line.values(u"--"_s + actionName)) {
            const QJsonObject request{
                {u"command"_s, u"alert"_s}, {u"verb"_s, actionName}, {u"name"_s, name}};
            const ExitCode code = changeWorkspace(line, request, [&](Engine &engine) {
                return changeAlert(engine.configuration(), actionName, name);
            });
            if (code != ExitCode::Done)
                return code;
            changes = true;
        }
    }
    if (changes)
        return ExitCode::Done;
    auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    if (line.has(u"--export"_s))
        return printAlert((*engine)->configuration(), line.value(u"--export"_s));
    Listing listing(line, printJson);
    for (const Alert &alert : (*engine)->configuration().alerts())
        listing.print(alertJson(alert));
    return ExitCode::Done;
}

ExitCode settings(const CommandLine &line)
{
    QJsonObject values;
    for (const QString &pair : line.values(u"--set"_s)) {
        const qsizetype equals = pair.indexOf(QLatin1Char('='));
        if (equals < 1) {
            printError(u"--set takes NAME=VALUE, not \"%1\""_s.arg(pair));
            return ExitCode::Usage;
        }
        values.insert(pair.left(equals), pair.mid(equals + 1));
    }
    const bool testsEmail = line.has(u"--send-test-email"_s);
    if (testsEmail && !values.isEmpty()) {
        printError(u"--send-test-email cannot be combined with --set"_s);
        return ExitCode::Usage;
    }
    if (!values.isEmpty()) {
        return changeWorkspace(
            line, {{u"command"_s, u"settings"_s}, {u"values"_s, values}},
            [&values](Engine &engine) { return changeSettings(engine.configuration(), values); });
    }
    auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    ConfigurationService &service = (*engine)->configuration();
    if (testsEmail) {
        const Result<void> sent = service.sendTestEmail(service.workspaceSettings()).result();
        return sent ? ExitCode::Done : failed(sent.error());
    }
    printJson(settingsJson(service.workspaceSettings()));
    return ExitCode::Done;
}

} // namespace millrace::commands
