// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/property_text.h"

#include "engine/base/literals.h"
#include "engine/model/settings/encoding_setting.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int maxPortNumber = 65535;

struct PropertyTextTr
{
    Q_DECLARE_TR_FUNCTIONS(PropertyText)
};

} // namespace

QString specText(const QString &text)
{
    return text.isEmpty() ? text
                          : QCoreApplication::translate("PropertySpec", text.toUtf8().constData());
}

QString acceptedText(const PropertySpec &spec)
{
    QStringList accepted;
    switch (spec.kind) {
    case PropertyKind::Port:
        accepted += u"%1–%2"_s.arg(spec.defaultValue == "0" ? 0 : 1).arg(maxPortNumber);
        break;
    case PropertyKind::Number:
    case PropertyKind::NumberList: accepted += PropertyTextTr::tr("whole numbers"); break;
    case PropertyKind::Duration: accepted += PropertyTextTr::tr("milliseconds"); break;
    case PropertyKind::HostName: accepted += PropertyTextTr::tr("a host name or address"); break;
    case PropertyKind::Folder: accepted += PropertyTextTr::tr("a directory path"); break;
    case PropertyKind::File: accepted += PropertyTextTr::tr("a file path"); break;
    case PropertyKind::Flag: accepted += PropertyTextTr::tr("on, off"); break;
    case PropertyKind::ElementChoice:
    case PropertyKind::ChoiceSet:
    case PropertyKind::Choice:
        for (const PropertyChoice &choice : spec.choices)
            accepted += specText(choice.label);
        break;
    case PropertyKind::Encoding: accepted += PropertyTextTr::tr("a character set name"); break;
    case PropertyKind::Script: accepted += PropertyTextTr::tr("JavaScript"); break;
    case PropertyKind::CronJobs: accepted += PropertyTextTr::tr("cron expressions"); break;
    case PropertyKind::Channel: accepted += PropertyTextTr::tr("a channel, or none"); break;
    case PropertyKind::WeekDays: accepted += PropertyTextTr::tr("days"); break;
    case PropertyKind::StringMap:
    case PropertyKind::NameValues: accepted += PropertyTextTr::tr("names and values"); break;
    case PropertyKind::Hidden:
    case PropertyKind::Records:
    case PropertyKind::Text:
    case PropertyKind::MultiLine:
    case PropertyKind::Password:
    case PropertyKind::TextList: accepted += PropertyTextTr::tr("text"); break;
    }

    if (spec.use == PropertyUse::Template)
        accepted += u"${…}"_s;
    return accepted.join(u", "_s);
}

QString valueText(const PropertySpec &spec, const QByteArray &value)
{
    if (spec.kind == PropertyKind::Flag)
        return value.trimmed() == "true" ? PropertyTextTr::tr("on") : PropertyTextTr::tr("off");
    if (spec.kind == PropertyKind::Password)
        return value.isEmpty() ? PropertyTextTr::tr("empty") : u"•••"_s;
    for (const PropertyChoice &choice : spec.choices) {
        if (choice.value == value.trimmed())
            return specText(choice.label);
    }
    if (value.trimmed().isEmpty())
        return PropertyTextTr::tr("empty");
    QString text = QString::fromUtf8(value).simplified();
    if (spec.kind == PropertyKind::Duration)
        text += PropertyTextTr::tr(" ms");
    return text;
}

bool differsFromDefault(const PropertySpec &spec, const PropertyTree &properties)
{
    if (!isListKind(spec.kind)) {
        const QByteArray value = propertyValue(spec, properties).trimmed();
        if (spec.kind == PropertyKind::Encoding && value == encodingAsDeclared)
            return false; // Every new connector starts with it.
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
