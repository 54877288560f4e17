// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/errors/warning_levels.h"

#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace {

namespace {

constexpr DiagnosticLevel everyDiagnosticLevel[] = {DiagnosticLevel::Off, DiagnosticLevel::Warn,
                                                    DiagnosticLevel::Fail};

QStringList levelEntries(const QString &setting)
{
    return setting.simplified().remove(u' ').split(u';', Qt::SkipEmptyParts);
}

std::optional<ChosenLevel> readLevelEntry(const QString &entry)
{
    const auto level = diagnosticLevelFromName(entry.section(u'=', 1));
    if (!level)
        return std::nullopt;

    const QByteArray key = entry.section(u'=', 0, 0).toUtf8();
    const qsizetype slash = key.indexOf('/');
    if (slash < 0)
        return ChosenLevel{{}, key, *level};
    return ChosenLevel{QString::fromUtf8(QByteArray::fromPercentEncoding(key.first(slash))),
                       key.sliced(slash + 1), *level};
}

Result<void> checkLevelEntry(const QString &entry)
{
    const std::optional<ChosenLevel> chosen = readLevelEntry(entry);
    if (!chosen)
        return Error{
            ErrorCode::Invalid,
            u"A level is written as CODE=off, CODE=warn or CODE=fail, not \"%1\""_s.arg(entry)};
    RETURN_IF_ERROR(checkDiagnosticCode(chosen->code));

    const DiagnosticType &type = *findDiagnosticType(chosen->code);
    if (type.allows(chosen->level))
        return {};

    QStringList names;
    for (const DiagnosticLevel level : allowedLevels(type))
        names += diagnosticLevelName(level);
    return Error{
        ErrorCode::Invalid,
        u"The level of %1 can only be %2, not %3"_s.arg(
            QLatin1String(type.code), names.join(u" or "_s), diagnosticLevelName(chosen->level))};
}

bool failsWith(const DiagnosticLevels &levels, const QByteArray &code)
{
    return findDiagnosticType(code)
        && levels.levelOf(diagnosticNamed(code)) == DiagnosticLevel::Fail;
}

} // namespace

QString diagnosticLevelName(DiagnosticLevel level)
{
    switch (level) {
    case DiagnosticLevel::Off: return u"off"_s;
    case DiagnosticLevel::Warn: return u"warn"_s;
    case DiagnosticLevel::Fail: return u"fail"_s;
    }
    Q_UNREACHABLE();
}

std::optional<DiagnosticLevel> diagnosticLevelFromName(const QString &name)
{
    for (const DiagnosticLevel level : everyDiagnosticLevel) {
        if (name == diagnosticLevelName(level))
            return level;
    }
    return std::nullopt;
}

std::vector<DiagnosticLevel> allowedLevels(const DiagnosticType &type)
{
    std::vector<DiagnosticLevel> levels;
    for (const DiagnosticLevel level : everyDiagnosticLevel) {
        if (type.allows(level))
            levels.push_back(level);
    }
    return levels;
}

std::vector<ChosenLevel> chosenLevels(const QString &setting)
{
    std::vector<ChosenLevel> levels;
    for (const QString &entry : levelEntries(setting)) {
        if (const std::optional<ChosenLevel> chosen = readLevelEntry(entry))
            levels.push_back(*chosen);
    }
    return levels;
}

QString withLevel(const QString &setting, const ChannelId &channel, const QByteArray &code,
                  std::optional<DiagnosticLevel> level)
{
    QStringList entries = levelEntries(setting);
    entries.removeIf([&](const QString &entry) {
        const std::optional<ChosenLevel> chosen = readLevelEntry(entry);
        return chosen && chosen->channelId == channel && chosen->code == code;
    });

    if (level) {
        // An imported channel chooses its own ID, which must not be able to add an entry.
        QByteArray key = channel.toUtf8().toPercentEncoding();
        if (!key.isEmpty())
            key += '/';
        entries += u"%1=%2"_s.arg(QString::fromUtf8(key.append(code)), diagnosticLevelName(*level));
    }
    entries.sort();
    return entries.join(u"; "_s);
}

Result<void> checkDiagnosticCode(const QByteArray &code)
{
    if (findDiagnosticType(code))
        return {};
    return Error{
        ErrorCode::Invalid,
        u"There is no warning with the code \"%1\"; \"millrace warnings --all\" lists the codes"_s
            .arg(QString::fromUtf8(code))};
}

Result<void> checkNewLevels(const QString &setting, const QString &before)
{
    const QStringList known = levelEntries(before);
    for (const QString &entry : levelEntries(setting)) {
        if (!known.contains(entry))
            RETURN_IF_ERROR(checkLevelEntry(entry));
    }
    return {};
}

DiagnosticLevels effectiveLevels(const WorkspaceSettings &settings, const ChannelId &channel,
                                 const QString &saved)
{
    DiagnosticLevels levels = settings.levelsFor(channel);
    for (const ChosenLevel &own : chosenLevels(saved)) {
        const auto switchesOffOrWarn = [&](const ChosenLevel &each) {
            return each.channelId == channel && each.code == own.code
                && each.level != DiagnosticLevel::Fail;
        };
        if (own.level == DiagnosticLevel::Fail
            || std::ranges::none_of(chosenLevels(settings.warningLevels), switchesOffOrWarn))
            levels.chosen[own.code] = own.level;
    }
    return levels;
}

LevelPlaces withChannelLevel(const WorkspaceSettings &settings, const ChannelId &channel,
                             const QString &saved, const QByteArray &code,
                             std::optional<DiagnosticLevel> level)
{
    WorkspaceSettings inherited = settings;
    inherited.warningLevels = withLevel(settings.warningLevels, channel, code, std::nullopt);
    const QString withoutOwn = withLevel(saved, {}, code, std::nullopt);
    if (!findDiagnosticType(code)) // Another version has made the entry.
        return {inherited.warningLevels, withoutOwn};

    const auto levelIn = [&](const WorkspaceSettings &each, const QString &own) {
        return effectiveLevels(each, channel, own).levelOf(diagnosticNamed(code));
    };
    const bool workspaceFails = levelIn(settings, {}) == DiagnosticLevel::Fail;
    const bool inheritsFail = levelIn(inherited, {}) == DiagnosticLevel::Fail;
    if (!level && workspaceFails == inheritsFail)
        return {inherited.warningLevels, withoutOwn};

    const DiagnosticLevel wanted = level.value_or(levelIn(inherited, {}));
    if (wanted == DiagnosticLevel::Fail || workspaceFails)
        return {settings.warningLevels, withLevel(saved, {}, code, wanted)};

    // Going back to the inherited level leaves no entry behind.
    const QString own = levelIn(settings, saved) == DiagnosticLevel::Fail ? withoutOwn : saved;
    if (!inheritsFail && levelIn(inherited, own) == wanted)
        return {inherited.warningLevels, own};
    return {withLevel(settings.warningLevels, channel, code, wanted), own};
}

QStringList codesChangingFail(const WorkspaceSettings &before, const QString &setting)
{
    WorkspaceSettings after = before;
    after.warningLevels = setting;
    QStringList codes;
    for (const ChosenLevel &each : chosenLevels(before.warningLevels + u';' + setting)) {
        if (failsWith(before.levelsFor(each.channelId), each.code)
            != failsWith(after.levelsFor(each.channelId), each.code))
            codes << QString::fromUtf8(each.code);
    }
    codes.removeDuplicates();
    return codes;
}

} // namespace millrace
