// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for alerts, events and settings.
#include "app/commands/commands.h"
#include "app/commands/console.h"
#include "app/commands/open_workspace.h"
#include "app/control_protocol.h"
#include "app/workspace_actions.h"
#include "engine/base/literals.h"

#include <QDateTime>
#include <QJsonDocument>

namespace millrace::commands {

namespace {

void printJson(const QJsonObject &object)
{
    printOut(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

} // namespace

ExitCode events(const CommandLine &line)
{
    EventQuery query;
    if (line.has(u"--level"_s)) {
        const auto level = eventLevelFromName(line.value(u"--level"_s).toUpper());
        if (!level) {
            printError(u"--level takes INFORMATION, WARNING or ERROR, not \"%1\""_s.arg(
                line.value(u"--level"_s)));
            return ExitCode::Usage;
        }
        query.level = *level;
    }
    if (line.has(u"--since"_s)) {
        const QDateTime since = QDateTime::fromString(line.value(u"--since"_s), Qt::ISODate);
        if (!since.isValid()) {
            printError(u"--since takes a time such as 2026-11-30T08:00:00Z, not \"%1\""_s.arg(
                line.value(u"--since"_s)));
            return ExitCode::Usage;
        }
        query.since = since.toMSecsSinceEpoch();
    }
    auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    for (;;) {
        const auto page = (*engine)->monitor().serverEvents(query).result();
        if (!page)
            return failed(page.error());
        if (page->empty())
            return ExitCode::Done;
        for (const ServerEvent &event : *page)
            printJson(serverEventJson(event));
        query.after = page->back().id;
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
    for (const Alert &alert : (*engine)->configuration().alerts())
        printJson(alertJson(alert));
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
