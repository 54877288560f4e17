// SPDX-License-Identifier: GPL-3.0-or-later
// The command that lists the codes of warnings, and changes their levels.
#include "app/cli/commands/warnings.h"

#include "app/cli/commands/commands.h"
#include "app/cli/commands/names.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "engine/authoring/documents.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/errors/warning_levels.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

QString warningCategoryName(DiagnosticCategory category)
{
    switch (category) {
    case DiagnosticCategory::Message: return u"message"_s;
    case DiagnosticCategory::Sample: return u"sample"_s;
    case DiagnosticCategory::Problem: return u"problem"_s;
    case DiagnosticCategory::Portability: return u"portability"_s;
    }
    Q_UNREACHABLE();
}

QJsonObject warningTypeJson(const DiagnosticType &type)
{
    QJsonArray allowed;
    for (const DiagnosticLevel level : allowedLevels(type))
        allowed.append(diagnosticLevelName(level));
    return {{u"code"_s, QString::fromLatin1(type.code)},
            {u"category"_s, warningCategoryName(type.category)},
            {u"defaultLevel"_s, diagnosticLevelName(type.level)},
            {u"allowedLevels"_s, allowed},
            {u"meaning"_s, QString::fromUtf8(type.meaning)},
            {u"remedy"_s, QString::fromUtf8(type.remedy)}};
}

using LevelChanges = std::vector<std::pair<QByteArray, std::optional<DiagnosticLevel>>>;

// Reads --reset and --set. A code of another version can be reset if it is among `current`.
Result<LevelChanges> requestedLevels(const CommandLine &line, const DiagnosticLevels &current)
{
    LevelChanges changes;
    for (const QString &name : line.values(u"--reset"_s)) {
        if (!current.chosen.contains(name.toUtf8()))
            RETURN_IF_ERROR(checkDiagnosticCode(name.toUtf8()));
        changes.emplace_back(name.toUtf8(), std::nullopt);
    }

    for (const QString &entry : line.values(u"--set"_s)) {
        const QByteArray code = entry.section(u'=', 0, 0).toUtf8();
        RETURN_IF_ERROR(checkDiagnosticCode(code));
        const auto level = diagnosticLevelFromName(entry.section(u'=', 1).toLower());
        if (!level)
            return Error{ErrorCode::Invalid,
                         u"--set takes CODE=off, CODE=warn or CODE=fail, not \"%1\""_s.arg(entry)};
        RETURN_IF_ERROR(checkNewLevels(withLevel({}, {}, code, level), {}));
        changes.emplace_back(code, level);
    }
    return changes;
}

Result<void> changeWorkspaceLevels(const CommandLine &line, ConfigurationService &service,
                                   const LevelChanges &changes)
{
    const WorkspaceSettings original = service.workspaceSettings();
    WorkspaceSettings settings = original;
    for (const auto &[code, level] : changes)
        settings.warningLevels = withLevel(settings.warningLevels, {}, code, level);
    RETURN_IF_ERROR(checkFailLevelsConfirmed(line, original, settings));
    if (settings == original)
        return {};
    return awaitResult(service.saveWorkspaceSettings(settings, original));
}

Result<void> changeChannelLevels(const EngineServices &services, const ChannelId &id,
                                 const LevelChanges &changes)
{
    const WorkspaceSettings original = services.configuration.workspaceSettings();
    ASSIGN_OR_RETURN(const ChannelConfig channel, services.channels.channelConfig(id));
    WorkspaceSettings settings = original;
    QString saved = savedLevels(channel.document);
    for (const auto &[code, level] : changes) {
        const LevelPlaces places = withChannelLevel(settings, id, saved, code, level);
        settings.warningLevels = places.setting;
        saved = places.saved;
    }

    if (saved != savedLevels(channel.document)) {
        PropertyTree document = channel.document;
        setSavedLevels(document, saved);
        ASSIGN_OR_RETURN(const ChannelConfig edited, authoring::readChannel(document));
        RETURN_IF_ERROR(awaitResult(services.channels.saveChannel(edited, channel)));
        printError(u"saved the level in channel \"%1\"; it applies from the next deployment"_s.arg(
                       channel.name),
                   LogLevel::Info);
    }
    if (settings == original)
        return {};
    return awaitResult(services.configuration.saveWorkspaceSettings(settings, original));
}

// Returns the levels of the saved version of a channel, or for an empty ID those of the workspace.
DiagnosticLevels currentLevels(const EngineServices &services, const ChannelId &id)
{
    const Result<ChannelConfig> channel = services.channels.channelConfig(id);
    return effectiveLevels(services.configuration.workspaceSettings(), id,
                           channel ? savedLevels(channel->document) : QString());
}

Result<ExitCode> listWarningLevels(const CommandLine &line, EngineAccess &engine)
{
    if (line.has(u"--all"_s)) {
        Listing listing(line);
        for (const DiagnosticType &type : diagnosticTable())
            listing.print(warningTypeJson(type));
        return ExitCode::Done;
    }
    if (line.values(u"--channel"_s).size() > 1)
        return misused({ErrorCode::Invalid, u"warnings takes only one --channel"_s});

    const bool changes = line.has(u"--set"_s) || line.has(u"--reset"_s);
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(changes ? Need::Write : Need::Read));
    ChannelId channel;
    if (line.has(u"--channel"_s)) {
        ASSIGN_OR_RETURN(const auto ids,
                         selectedChannels(line, services, DisabledMembers::Included));
        channel = ids.front();
    }
    ASSIGN_OR_RETURN(const LevelChanges requested,
                     requestedLevels(line, currentLevels(services, channel)));
    RETURN_IF_ERROR(channel.isEmpty()
                        ? changeWorkspaceLevels(line, services.configuration, requested)
                        : changeChannelLevels(services, channel, requested));
    QByteArrayList named;
    for (const auto &change : requested)
        named << change.first;

    const DiagnosticLevels levels = currentLevels(services, channel);
    Listing listing(line);
    for (const DiagnosticType &type : diagnosticTable()) {
        const bool isListed = changes ? named.contains(QByteArray(type.code))
                                      : allowedLevels(type).size() > 1;
        if (!isListed)
            continue;
        QJsonObject row = warningTypeJson(type);
        row.insert(u"level"_s, diagnosticLevelName(levels.levelOf(diagnosticNamed(type.code))));
        listing.print(row);
    }
    return ExitCode::Done;
}

} // namespace

Result<void> checkFailLevelsConfirmed(const CommandLine &line, const WorkspaceSettings &before,
                                      const WorkspaceSettings &after)
{
    RETURN_IF_ERROR(checkNewLevels(after.warningLevels, before.warningLevels));
    const QStringList codes = codesChangingFail(before, after.warningLevels);
    if (codes.isEmpty() || line.has(u"--yes"_s))
        return {};
    return Error{ErrorCode::Invalid,
                 u"changing %1 to or from fail changes at once which messages the running channels "
                 "send; add --yes to do that"_s.arg(codes.join(u", "_s))};
}

void addWarningCommands(CommandList &list)
{
    list.add(Topic::Workspace, "warnings", listWarningLevels,
             "Print or change the levels of warnings")
        .option("--channel", "NAME", "For this channel instead of the workspace")
        .option("--set", "CODE=LEVEL", "Set a code to off, warn or fail (repeatable)")
        .option("--reset", "CODE", "Remove the level that was set (repeatable)")
        .flag("--yes", "Confirm a change to or from fail for the workspace")
        .flag("--all", "Describe all codes, without a workspace")
        .exclusive("--all", "--channel")
        .exclusive("--all", "--set")
        .exclusive("--all", "--reset")
        .example("warnings --channel ADT --set unset-variable=fail");
}

} // namespace millrace::commands
