// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for alerts, events and settings.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/warnings.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "app/cli/output/progress_line.h"
#include "app/cli/output/terminal.h"
#include "engine/base/literals.h"

#include <QDateTime>
#include <QJsonArray>

#include <unistd.h>

namespace millrace::commands {

namespace {

QJsonObject settingsJson(const WorkspaceSettings &settings)
{
    QJsonObject values;
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        const QString text = setting.shownText(settings);
        values.insert(setting.name,
                      setting.isFlag()         ? QJsonValue(text == QLatin1String("true"))
                          : setting.isNumber() ? QJsonValue(text.toInt())
                                               : QJsonValue(text));
    }
    return values;
}

void printSettingsText(const WorkspaceSettings &settings)
{
    qsizetype width = 0;
    for (const WorkspaceSetting &setting : workspaceSettingList())
        width = std::max(width, QString(setting.name).size());

    // A long value continues in its column. It may have no spaces to break at.
    const qsizetype room = std::max<qsizetype>(20, terminalColumns(STDOUT_FILENO) - width - 2);
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        const QString value = escapedForTerminal(setting.shownText(settings));
        printOut(QString(QString(setting.name).leftJustified(width + 2) + value.left(room))
                     .trimmed()
                     .toUtf8());
        for (qsizetype at = room; at < value.size(); at += room)
            printOut(QByteArray(width + 2, ' ') + value.mid(at, room).toUtf8());
    }
}

QJsonObject alertConditionsJson(const AlertConditions &conditions)
{
    QJsonObject json;
    for (const auto &[key, limit] : {std::pair(u"maxWaiting"_s, conditions.maxWaiting),
                                     {u"maxWaitingMinutes"_s, conditions.maxWaitingMinutes},
                                     {u"maxFailingMinutes"_s, conditions.maxFailingMinutes},
                                     {u"maxSilentMinutes"_s, conditions.maxSilentMinutes},
                                     {u"maxAttentionMinutes"_s, conditions.maxAttentionMinutes}}) {
        if (limit > 0)
            json.insert(key, limit);
    }
    const QuietHours &quiet = conditions.quietHours;
    const auto time = [](int minute) { return QTime(minute / 60, minute % 60).toString(u"HH:mm"); };
    if (quiet.from != quiet.until)
        json.insert(u"quietHours"_s, QString(time(quiet.from) + u'-' + time(quiet.until)));
    if (quiet.includesWeekends)
        json.insert(u"quietWeekends"_s, true);
    return json;
}

QJsonObject alertJson(const Alert &alert)
{
    QJsonObject json{{u"id"_s, alert.id},
                     {u"name"_s, alert.name},
                     {u"enabled"_s, alert.enabled},
                     {u"problems"_s, QJsonArray::fromStringList(alertProblems(alert))}};
    if (alert.conditions.hasLimit())
        json.insert(u"conditions"_s, alertConditionsJson(alert.conditions));
    return json;
}

QJsonObject serverEventJson(const ServerEvent &event)
{
    QJsonObject attributes;
    for (auto it = event.attributes.begin(); it != event.attributes.end(); ++it)
        attributes.insert(it.key(), it.value());
    return {{u"id"_s, event.id},
            {u"time"_s,
             QDateTime::fromMSecsSinceEpoch(event.time, Qt::UTC).toString(Qt::ISODateWithMs)},
            {u"name"_s, event.name},
            {u"level"_s, eventLevelName(event.level)},
            {u"outcome"_s, eventOutcomeName(event.outcome)},
            {u"attributes"_s, attributes},
            {u"userId"_s, event.userId},
            {u"ipAddress"_s, event.ipAddress},
            {u"serverId"_s, event.serverId}};
}

Result<void> changeSettings(const CommandLine &line, ConfigurationService &configurationService,
                            const QJsonObject &values)
{
    const WorkspaceSettings original = configurationService.workspaceSettings();
    WorkspaceSettings settings = original;
    const std::vector<WorkspaceSetting> &all = workspaceSettingList();
    for (auto it = values.begin(); it != values.end(); ++it) {
        const auto setting = std::find_if(
            all.begin(), all.end(),
            [&it](const WorkspaceSetting &one) { return one.name == it.key(); });
        if (setting == all.end()) {
            return Error{ErrorCode::Invalid,
                         u"there is no setting \"%1\"; there are: %2"_s.arg(
                             it.key(), settingsJson(settings).keys().join(u", "_s))};
        }
        const QString text = it.value().toString();
        if (!setting->set(settings, text)) {
            const QString form = setting->isFlag() ? u"%1 is true or false, not \"%2\""_s
                : setting->isNumber()              ? u"%1 is a number, not \"%2\""_s
                                                   : u"%1 is a list as "
                                                     "[{\"name\":\"TYPE\",\"type\":\"STRING\","
                                                     "\"mapping\":\"mirth_type\"}], not \"%2\""_s;
            return Error{ErrorCode::Invalid, form.arg(it.key(), text)};
        }
    }
    RETURN_IF_ERROR(checkFailLevelsConfirmed(line, original, settings));
    return awaitResult(configurationService.saveWorkspaceSettings(settings, original));
}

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

Result<QString> namedAlert(const ConfigurationService &configuration, const QString &name)
{
    if (const auto alert = findItemBy(configuration.alerts(), &Alert::name, name))
        return alert->id;
    return Error{ErrorCode::NotFound, u"there is no alert named \"%1\""_s.arg(name)};
}

Result<ExitCode> events(const CommandLine &line, EngineAccess &engine)
{
    Result<EventQuery> query = readEventQuery(line);
    if (!query)
        return misused(query.error());

    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    if (line.has(u"--export"_s)) {
        const auto path = enginePath(line, line.value(u"--export"_s));
        if (!path)
            return misused(path.error());
        const ExistingFile existing = line.has(u"--replace"_s) ? ExistingFile::Replace
                                                               : ExistingFile::Keep;
        const Result<qint64> count = resultWithProgress(
            "Exporting", services.monitor.exportEvents(*query, *path, existing));
        if (!count)
            return failed(count.error());
        printDone(line, u"Exported"_s, *count, u"event"_s);
        return ExitCode::Done;
    }

    for (Listing listing(line, printJson);;) {
        const auto page = services.monitor.serverEvents(*query).result();
        if (!page)
            return failed(page.error());
        if (page->empty())
            return ExitCode::Done;
        for (const ServerEvent &event : *page)
            listing.print(serverEventJson(event));
        query->after = page->back().id;
    }
}

Result<ExitCode> alerts(const CommandLine &line, EngineAccess &engine)
{
    const bool changes = line.has(u"--enable"_s) || line.has(u"--disable"_s)
        || line.has(u"--remove"_s);
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(changes ? Need::Write : Need::Read));
    ConfigurationService &service = services.configuration;
    for (const QString &option : {u"--enable"_s, u"--disable"_s, u"--remove"_s}) {
        for (const QString &name : line.values(option)) {
            ASSIGN_OR_RETURN(const QString id, namedAlert(service, name));
            RETURN_IF_ERROR(awaitResult(option == u"--remove"
                                            ? service.removeAlert(id, Unconditional())
                                            : service.setAlertEnabled(id, option == u"--enable")));
            // Turns "--enable" into "Enabled".
            printSuccess(
                u"%1%2d the alert \"%3\""_s.arg(option[2].toUpper(), option.sliced(3), name));
        }
    }

    if (changes)
        return ExitCode::Done;
    if (line.has(u"--export"_s)) {
        ASSIGN_OR_RETURN(const QString id, namedAlert(service, line.value(u"--export"_s)));
        ASSIGN_OR_RETURN(const auto xml, awaitResult(service.exportAlert(id)));
        printOut(xml);
        const QStringList warnings = service.checkPortability({xml}).result();
        for (const QString &warning : warnings)
            printError(u"warning: "_s + warning);
        return ExitCode::Done;
    }

    Listing listing(line, printJson);
    for (const Alert &alert : services.configuration.alerts())
        listing.print(alertJson(alert));
    return ExitCode::Done;
}

Result<ExitCode> settings(const CommandLine &line, EngineAccess &engine)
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
        ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Write));
        RETURN_IF_ERROR(
            retryOnConflict([&] { return changeSettings(line, services.configuration, values); }));
        printSuccess(u"Changed "_s + values.keys().join(u", "_s));
        return ExitCode::Done;
    }

    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ConfigurationService &service = services.configuration;
    if (testsEmail) {
        const Result<void> sent = service.sendTestEmail(service.workspaceSettings()).result();
        return exitCodeOf(sent, u"Sent the test email"_s);
    }

    if (printsText(line))
        printSettingsText(service.workspaceSettings());
    else
        printJson(settingsJson(service.workspaceSettings()));
    return ExitCode::Done;
}

} // namespace

void addEventCommands(CommandList &list)
{
    list.add(Topic::Workspace, "settings", settings, "Print or change the workspace settings")
        .option("--set", "NAME=VALUE", "Change a setting (repeatable)")
        .flag("--yes", "Confirm a change of warningLevels to or from fail")
        .flag("--send-test-email", "Send an email to smtpFrom with the saved settings")
        .example("settings")
        .example("settings --set smtpHost=mail.example.org");
    list.add(Topic::Workspace, "alerts", alerts, "Print or change alerts")
        .option("--export", "NAME", "Print this alert as XML")
        .option("--enable", "NAME", "Enable this alert (repeatable)")
        .option("--disable", "NAME", "Disable this alert (repeatable)")
        .option("--remove", "NAME", "Remove this alert (repeatable)")
        .exclusive("--export", "--enable")
        .exclusive("--export", "--disable")
        .exclusive("--export", "--remove")
        .example("alerts --disable 'Laboratory is down'");
    list.add(Topic::Workspace, "events", events, "Print the event log")
        .option("--level", "LEVEL", "The minimum level: INFORMATION, WARNING or ERROR")
        .choices("INFORMATION WARNING ERROR")
        .option("--since", "TIME", "The earliest time, such as 2026-11-30T08:00:00Z")
        .option("--before", "TIME", "Only events before this time")
        .option("--outcome", "OUTCOME", "SUCCESS or FAILURE")
        .choices("SUCCESS FAILURE")
        .option("--text", "TEXT", "Only events whose name or attributes contain this text")
        .option("--export", "FILE", "Write the events to this CSV file instead")
        .flag("--replace", "With --export: replace an existing file")
        .example("events --level WARNING --since 2026-11-30T08:00:00Z");
}

} // namespace millrace::commands
