// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/forms/property_check.h"

#include "engine/base/cron_schedule.h"
#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int maxPortNumber = 65535;

// Marks a validator message of the engine for translation.
[[maybe_unused]] constexpr const char *sentences[] = {
    QT_TRANSLATE_NOOP("PropertySpec", "This must not be empty.")};

struct PropertyCheckTr
{
    Q_DECLARE_TR_FUNCTIONS(PropertyCheck)
};

bool isTemplate(const PropertySpec &spec, const QByteArray &value)
{
    return spec.use == PropertyUse::Template && hasVariable(value);
}

QString orVariable(const PropertySpec &spec)
{
    return spec.use == PropertyUse::Template ? PropertyCheckTr::tr(" or a ${variable}") : QString();
}

std::optional<QString> portProblem(const PropertySpec &spec, const QByteArray &value)
{
    const int minValue = spec.defaultValue == "0" ? 0 : 1; // A default of 0 means any port.
    bool isNumber = false;
    const int port = value.trimmed().toInt(&isNumber);
    if (isNumber && port >= minValue && port <= maxPortNumber)
        return std::nullopt;
    const QString allowed = PropertyCheckTr::tr("Use %1–%2%3.")
                                .arg(QString::number(minValue), QString::number(maxPortNumber),
                                     orVariable(spec));
    if (value.trimmed().isEmpty())
        return PropertyCheckTr::tr("A port is required. %1").arg(allowed);
    return PropertyCheckTr::tr("%1 is not a port. %2")
        .arg(QString::fromUtf8(value.trimmed()), allowed);
}

std::optional<QString> numberProblem(const PropertySpec &spec, const QByteArray &value)
{
    bool isNumber = false;
    value.trimmed().toLongLong(&isNumber);
    if (isNumber || (value.trimmed().isEmpty() && spec.defaultValue.isEmpty()))
        return std::nullopt;
    return PropertyCheckTr::tr("\"%1\" is not a number. Use digits only%2.")
        .arg(QString::fromUtf8(value.trimmed()), orVariable(spec));
}

std::optional<QString> choiceProblem(const PropertySpec &spec, const QByteArray &value)
{
    const QByteArray chosen = value.trimmed();
    if (std::any_of(spec.choices.begin(), spec.choices.end(), [&](const PropertyChoice &choice) {
            return choice.value.compare(chosen, spec.choiceCase) == 0;
        }))
        return std::nullopt;
    QStringList labels;
    for (const PropertyChoice &choice : spec.choices)
        labels += specText(choice.label);
    return PropertyCheckTr::tr("\"%1\" is not supported. Choose %2.")
        .arg(QString::fromUtf8(chosen), labels.join(PropertyCheckTr::tr(" or ")));
}

std::optional<QString> cronProblem(const PropertySpec &spec, const PropertyTree &properties)
{
    const PropertyTree *jobs = properties.find(spec.key);
    if (!jobs || jobs->children.empty())
        return PropertyCheckTr::tr(
            "Add a cron expression, such as 0 0/5 * * * ? for every five minutes.");
    for (const PropertyTree &job : jobs->children) {
        const QString expression = job.trimmed("expression");
        if (const auto parsed = CronSchedule::parse(expression); !parsed)
            return PropertyCheckTr::tr("\"%1\": %2.").arg(expression, parsed.error().message);
    }
    return std::nullopt;
}

std::optional<QString> weekDaysProblem(const PropertySpec &spec, const PropertyTree &properties)
{
    const PropertyTree *days = properties.find(spec.key);
    if (!days || days->children.size() < 8)
        return std::nullopt;
    if (std::any_of(days->children.begin() + 1, days->children.end(),
                    [](const PropertyTree &day) { return day.text.trimmed() != "true"; }))
        return std::nullopt;
    return PropertyCheckTr::tr("All days are excluded. Keep at least one day active.");
}

std::optional<QString> numberListProblem(const PropertySpec &spec, const PropertyTree &properties)
{
    const PropertyTree *list = properties.find(spec.key);
    for (const PropertyTree &item : list ? list->children : std::vector<PropertyTree>()) {
        bool isNumber = false;
        item.text.trimmed().toInt(&isNumber);
        if (!isNumber)
            return PropertyCheckTr::tr("\"%1\" is not a number. Use digits only.")
                .arg(QString::fromUtf8(item.text.trimmed()));
    }
    return std::nullopt;
}

} // namespace

QString specText(const QString &text)
{
    return text.isEmpty() ? text
                          : QCoreApplication::translate("PropertySpec", text.toUtf8().constData());
}

std::optional<QString> propertyProblem(const PropertySpec &spec, const PropertyTree &properties)
{
    const QByteArray value = propertyValue(spec, properties);
    if (isTemplate(spec, value))
        return std::nullopt;
    std::optional<QString> problem;
    switch (spec.kind) {
    case PropertyKind::Port: problem = portProblem(spec, value); break;
    case PropertyKind::Number:
    case PropertyKind::Duration: problem = numberProblem(spec, value); break;
    case PropertyKind::Choice: problem = choiceProblem(spec, value); break;
    case PropertyKind::CronJobs: return cronProblem(spec, properties);
    case PropertyKind::WeekDays: return weekDaysProblem(spec, properties);
    case PropertyKind::NumberList: return numberListProblem(spec, properties);
    default: break;
    }
    if (!problem && spec.validate && !isListKind(spec.kind))
        problem = spec.validate(value);
    return problem ? std::optional(specText(*problem)) : std::nullopt;
}

std::vector<PropertyProblem> propertyProblems(const std::vector<PropertySpec> &specs,
                                              const PropertyTree &properties)
{
    std::vector<PropertyProblem> problems;
    for (const PropertySpec &spec : specs) {
        if (!isShown(spec, specs, properties))
            continue;
        if (std::optional<QString> sentence = propertyProblem(spec, properties))
            problems.push_back({spec.key, std::move(*sentence)});
    }
    return problems;
}

QString acceptedText(const PropertySpec &spec)
{
    QStringList accepted;
    switch (spec.kind) {
    case PropertyKind::Port:
        accepted += u"%1–%2"_s.arg(spec.defaultValue == "0" ? 0 : 1).arg(maxPortNumber);
        break;
    case PropertyKind::Number:
    case PropertyKind::NumberList: accepted += PropertyCheckTr::tr("whole numbers"); break;
    case PropertyKind::Duration: accepted += PropertyCheckTr::tr("milliseconds"); break;
    case PropertyKind::HostName: accepted += PropertyCheckTr::tr("a host name or address"); break;
    case PropertyKind::Folder: accepted += PropertyCheckTr::tr("a directory path"); break;
    case PropertyKind::File: accepted += PropertyCheckTr::tr("a file path"); break;
    case PropertyKind::Flag: accepted += PropertyCheckTr::tr("on, off"); break;
    case PropertyKind::ElementChoice:
    case PropertyKind::ChoiceSet:
    case PropertyKind::Choice:
        for (const PropertyChoice &choice : spec.choices)
            accepted += specText(choice.label);
        break;
    case PropertyKind::Encoding: accepted += PropertyCheckTr::tr("a character set name"); break;
    case PropertyKind::Script: accepted += PropertyCheckTr::tr("JavaScript"); break;
    case PropertyKind::CronJobs: accepted += PropertyCheckTr::tr("cron expressions"); break;
    case PropertyKind::Channel: accepted += PropertyCheckTr::tr("a channel, or none"); break;
    case PropertyKind::WeekDays: accepted += PropertyCheckTr::tr("days"); break;
    case PropertyKind::StringMap:
    case PropertyKind::NameValues: accepted += PropertyCheckTr::tr("names and values"); break;
    case PropertyKind::Hidden:
    case PropertyKind::Records:
    case PropertyKind::Text:
    case PropertyKind::MultiLine:
    case PropertyKind::Password:
    case PropertyKind::TextList: accepted += PropertyCheckTr::tr("text"); break;
    }

    if (spec.use == PropertyUse::Template)
        accepted += u"${…}"_s;
    return accepted.join(u", "_s);
}

QString valueText(const PropertySpec &spec, const QByteArray &value)
{
    if (spec.kind == PropertyKind::Flag)
        return value.trimmed() == "true" ? PropertyCheckTr::tr("on") : PropertyCheckTr::tr("off");
    if (spec.kind == PropertyKind::Password)
        return value.isEmpty() ? PropertyCheckTr::tr("empty") : u"•••"_s;
    for (const PropertyChoice &choice : spec.choices) {
        if (choice.value == value.trimmed())
            return specText(choice.label);
    }
    if (value.trimmed().isEmpty())
        return PropertyCheckTr::tr("empty");
    QString text = QString::fromUtf8(value).simplified();
    if (spec.kind == PropertyKind::Duration)
        text += PropertyCheckTr::tr(" ms");
    return text;
}

bool differsFromDefault(const PropertySpec &spec, const PropertyTree &properties)
{
    if (!isListKind(spec.kind)) {
        const QByteArray value = propertyValue(spec, properties).trimmed();
        return value.compare(spec.defaultValue.trimmed(), spec.choiceCase) != 0;
    }

    const PropertyTree *list = properties.find(spec.key);
    if (!list)
        return false;
    QByteArrayList items;
    for (const PropertyTree &item : list->children)
        items << item.text.trimmed();
    if (spec.kind == PropertyKind::WeekDays)
        return items.contains("true");
    if (spec.kind == PropertyKind::ChoiceSet)
        return !std::ranges::is_permutation(items, spec.defaultValue.split(','));
    return !items.isEmpty();
}

FoldedValues foldedValues(const std::vector<PropertySpec> &specs, const PropertyTree &properties)
{
    QStringList changed;
    for (const PropertySpec &spec : specs) {
        if (!differsFromDefault(spec, properties))
            continue;
        const QString value = isListKind(spec.kind)
            ? QString::number(properties.find(spec.key)->children.size())
            : valueText(spec, propertyValue(spec, properties));
        changed << u"%1: %2"_s.arg(specText(spec.label), value);
    }
    return {changed.join(u" · "_s), !changed.isEmpty()};
}

} // namespace millrace::ui
