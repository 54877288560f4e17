// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/name_pattern.h"

#include "engine/base/literals.h"
#include "engine/base/wall_clock.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// How a made-up message differs from the first one.
struct NameTrial
{
    std::chrono::milliseconds later = {};
    MessageId messageId = 1;
};

RenderedText renderTrial(const QByteArray &pattern, const NameTrial &trial,
                         const ScriptMaps &maps = {})
{
    const QDateTime morning(QDate(2021, 1, 12), QTime(9, 10, 10), QTimeZone::utc());
    const Timestamp time = morning.toMSecsSinceEpoch() + trial.later.count();
    const ClockScope clock(std::make_shared<SimulatedClock>(time, QTimeZone::utc()));

    const QString own = QString::number(trial.messageId).repeated(36);
    ConnectorMessage message;
    message.messageId = trial.messageId;
    message.channelId = message.channelName = message.connectorName = u"name"_s;
    message.receivedDate = time;
    message.raw = message.encoded = Content{own.toLatin1(), {}};
    // The real counter would skip a number.
    const ValueMap variables{
        {u"COUNT"_s, QString::number(time)}, {u"UUID"_s, own}, {u"originalFilename"_s, own}};

    const Result<RenderedText> name = TemplateText(pattern).trace(
        {&message, maps, &variables, time});
    return name ? *name : RenderedText{.text = {}, .unresolved = {pattern}};
}

bool changesWith(const QByteArray &pattern, const NameTrial &trial, const ScriptMaps &maps = {})
{
    return renderTrial(pattern, {}, maps).text != renderTrial(pattern, trial, maps).text;
}

// A directive, `$!name` or a default value can hide a variable that the made-up messages lack.
bool mayUseVariables(const QByteArray &pattern, const ScriptMaps &maps = {})
{
    const bool mayHideOne = pattern.contains('#') || pattern.contains("$!")
        || pattern.contains('|');
    return pattern.contains('$')
        && (mayHideOne || !renderTrial(pattern, {}, maps).unresolved.isEmpty());
}

} // namespace

bool followsTimeOfDay(const QByteArray &pattern)
{
    using namespace std::chrono_literals;
    return changesWith(pattern, {.later = 4h + 11min + 11s + 111ms});
}

bool showsTime(const QByteArray &name, Timestamp time)
{
    QByteArray digits = name;
    digits.removeIf([](char each) { return each < '0' || each > '9'; });

    // The source's script may have read the clock just before the minute changed.
    for (const Timestamp each : {time, time - 60'000}) {
        const bool hasEpochTime = name.contains(QByteArray::number(each / 100'000));
        if (hasEpochTime)
            return true;
        const QDateTime local = QDateTime::fromMSecsSinceEpoch(each);
        for (const QString &form : {u"yyMMddHHmm"_s, u"ddMMyyyyHHmm"_s, u"MMddyyyyHHmm"_s}) {
            if (digits.contains(local.toString(form).toLatin1()))
                return true;
        }
    }
    return false;
}

bool isFixedName(const QByteArray &pattern, const ScriptMaps &maps)
{
    ScriptMaps configured; // Calling an object in a global map could change it.
    configured.configuration = maps.configuration;
    return !mayUseVariables(pattern, configured)
        && !changesWith(pattern, {.later = std::chrono::days(400), .messageId = 2}, configured);
}

bool variesOnlyWithInputName(const QByteArray &pattern, const ScriptMaps &maps)
{
    static const QRegularExpression inputName(
        uR"(\$!?(\{originalFilename\}|originalFilename(?![\w.-])))"_s);
    const QByteArray rest = QString::fromUtf8(pattern).remove(inputName).toUtf8();
    return isFixedName(rest, maps) && !followsTimeOfDay(rest);
}

bool isFixedInGlobalFolder(const PropertyTree &settings, const ScriptMaps &maps)
{
    const QByteArray folder = settings.value("host");
    if (!isFixedName(settings.value("outputPattern"), maps) || isFixedName(folder, maps))
        return false;

    ValueMap texts = maps.configuration ? *maps.configuration : ValueMap();
    for (const SharedMap *map : {maps.global, maps.globalChannel}) {
        const ValueMap entries = map ? map->entries() : ValueMap();
        for (auto each = entries.begin(); each != entries.end(); ++each) {
            if (each.value().get<QString>())
                texts.insert(each.key(), each.value());
        }
    }
    ScriptMaps constants;
    constants.configuration = std::make_shared<const ValueMap>(std::move(texts));
    return isFixedName(folder, constants);
}

std::vector<SettingProblem> coarseNameWarnings(const PropertyTree &settings)
{
    using namespace std::chrono_literals;
    const QByteArray name = settings.value("outputPattern");
    const QByteArray path = settings.value("host") + '/' + name;
    const bool isCoarse = changesWith(name, {.later = 11min + 11s}) && !mayUseVariables(name)
        && !changesWith(path, {.later = 111ms, .messageId = 2});
    if (!isCoarse)
        return {};
    return {{"outputPattern", diagnostic("file-name-not-unique"_code)}};
}

} // namespace millrace
