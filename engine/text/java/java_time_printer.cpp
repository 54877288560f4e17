// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_time_format.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/java/calendar_days.h"
#include "engine/text/java/java_time_zone.h"
#include "engine/text/java/padded_number.h"

namespace millrace::java_time {

namespace {

// Returns the number of the week of `day`, in the month or year that begins on `first`.
qint64 weekNumber(qint64 day, qint64 first, WeekRules week)
{
    return days::floorDiv(day - days::firstWeek(first, week), 7) + 1;
}

qint64 weekBasedYear(qint64 day, WeekRules week)
{
    qint64 year = dateOf(day).year + 1;
    while (weekNumber(day, epochDay(year, 1, 1), week) < 1)
        --year;
    return year;
}

bool isOffsetId(const QString &id)
{
    return id == "Z"_L1 || id.startsWith(u'+') || id.startsWith(u'-');
}

class Printer
{
public:
    Printer(const Temporal &value, QByteArrayView locale) : m_value(value), m_locale(locale)
    {
        m_text.reserve(32);
    }

    Result<void> print(const std::vector<Element> &elements)
    {
        for (const Element &element : elements) {
            Budget::spend(element.kind == Element::Kind::Region ? 100 : 1);
            RETURN_IF_ERROR(print(element));
        }
        return {};
    }
    const QString &text() const { return m_text; }

private:
    Result<void> print(const Element &element)
    {
        switch (element.kind) {
        case Element::Kind::Literal: m_text += element.text; return {};
        case Element::Kind::Name: return printName(element);
        case Element::Kind::Offset:
        case Element::Kind::GmtOffset: return printOffset(element);
        case Element::Kind::Zone:
        case Element::Kind::Region: return printZone(element);
        case Element::Kind::Instant: return printInstant();
        case Element::Kind::Optional: return printOptional(element);
        case Element::Kind::IsoFraction: return printIsoFraction();
        default: return printDigits(element);
        }
    }

    static Error unsupported(Field field)
    {
        return {ErrorCode::NotFound, u"Unsupported field: "_s + labelOf(field)};
    }

    Result<qint64> valueOf(Field field) const
    {
        if (m_value.rest.has(field))
            return m_value.rest.value(field);
        const Part kind = partOf(field);
        const std::optional<qint64> &part = kind == Part::Time ? m_value.nano
            : kind == Part::Date                               ? m_value.day
                                                               : m_value.offset;
        if (!part || (m_value.isInstant && field != Field::NanoOfSecond))
            return unsupported(field);
        return kind == Part::Offset ? *part : fieldOf(field, *part);
    }

    Result<qint64> valueOf(const Element &element) const
    {
        if (element.field)
            return valueOf(*element.field);
        ASSIGN_OR_RETURN(const qint64 day, valueOf(Field::EpochDay));
        ASSIGN_OR_RETURN(const JavaLocale *locale, supportedJavaLocale(m_locale));
        const WeekRules week = locale->week;
        switch (element.letter) {
        case 'Y': return weekBasedYear(day, week);
        case 'w': return weekNumber(day, epochDay(weekBasedYear(day, week), 1, 1), week);
        case 'W': return weekNumber(day, day - dateOf(day).day + 1, week);
        case 'Q':
        case 'q': return qint64(dateOf(day).month + 2) / 3;
        default: return day - days::onOrBefore(day, week.firstDay) + 1;
        }
    }

    bool hasInstant() const
    {
        return m_value.day && m_value.nano && (m_value.offset || !m_value.zoneId.isEmpty());
    }

    // Requires hasInstant().
    Result<qint64> instantSeconds() const
    {
        const qint64 local = *m_value.day * 86'400 + *m_value.nano / secondNanos;
        if (std::abs(local) >= qint64(1) << 53)
            return Error{ErrorCode::Exhausted, u"the time has more than 53 bits"_s};
        if (const auto offset = m_value.offset ? m_value.offset : m_value.fixedZoneOffset)
            return local - *offset;
        RETURN_IF_ERROR(checkZoneRules(local));
        ASSIGN_OR_RETURN(const QTimeZone zone, installedTimeZone(m_value.zoneId.toUtf8()));
        return instantOfLocalTime(local * 1000, zone) / 1000;
    }

    static Result<void> checkZoneRules(qint64 second)
    {
        if (std::abs(second) >= days::limit * 86'400)
            return Error{ErrorCode::Exhausted, u"the zone has no rules for that year"_s};
        return {};
    }

    Result<void> printDigits(const Element &element)
    {
        ASSIGN_OR_RETURN(const qint64 value, valueOf(element));
        const qsizetype start = m_text.size();
        if (element.kind == Element::Kind::TwoDigitYear) {
            appendPadded(m_text, std::abs(value) % 100, 2);
            return {};
        }
        if (element.kind == Element::Kind::Fraction) {
            appendPadded(m_text, value, 9);
            m_text.truncate(start + element.count);
            return {};
        }

        appendPadded(m_text, value, element.count);
        const qsizetype digits = m_text.size() - start - (value < 0 ? 1 : 0);
        if (digits > element.mostDigits || (value < 0 && element.sign == Element::Sign::Never)) {
            const QString name = element.field
                ? QString::fromLatin1(infoOf(*element.field).constant)
                : QString(QLatin1Char(element.letter));
            return Error{
                ErrorCode::Invalid,
                u"Field %1 cannot be printed as the value %2 does not fit"_s.arg(name).arg(value)};
        }

        if (value >= 0 && element.sign == Element::Sign::IfWide && digits > element.count)
            m_text.insert(start, u'+');
        return {};
    }

    Result<void> printIsoFraction()
    {
        ASSIGN_OR_RETURN(const qint64 nano, valueOf(Field::NanoOfSecond));
        if (nano == 0)
            return {};
        m_text += u'.';
        appendPadded(m_text, nano, 9);
        while (m_text.endsWith(u'0'))
            m_text.chop(1);
        return {};
    }

    Result<void> printName(const Element &element)
    {
        ASSIGN_OR_RETURN(
            const QStringList names,
            fieldNames(element.letter, element.count, element.isEnglish ? "en_US" : m_locale));
        ASSIGN_OR_RETURN(const qint64 value, valueOf(element));
        const qint64 index = value - (element.field ? infoOf(*element.field).minimum : 1);
        m_text += index >= 0 && index < names.size() ? names[index] : QString::number(value);
        return {};
    }

    Result<void> printOffset(const Element &element)
    {
        ASSIGN_OR_RETURN(const qint64 total, valueOf(Field::OffsetSeconds));
        const bool isGmt = element.kind == Element::Kind::GmtOffset;
        const qint64 hours = std::abs(total) / 3600;
        const qint64 minutes = std::abs(total) / 60 % 60;
        const qint64 seconds = isGmt || element.count >= 4 ? std::abs(total) % 60 : 0;
        m_text += isGmt ? "GMT"_L1 : ""_L1;
        if (hours + minutes + seconds == 0) {
            m_text += element.text;
            return {};
        }

        const auto appendPart = [&](qint64 part) {
            if (isGmt || element.count == 3 || element.count == 5)
                m_text += u':';
            appendPadded(m_text, part, 2);
        };

        m_text += total < 0 ? u'-' : u'+';
        appendPadded(m_text, hours, isGmt && element.count == 1 ? 1 : 2);
        if (element.count > 1 || minutes + seconds > 0)
            appendPart(minutes);
        if (seconds > 0)
            appendPart(seconds);
        return {};
    }

    Result<void> printZone(const Element &element)
    {
        const QString &id = m_value.zoneId;
        if (id.isEmpty() || (element.kind == Element::Kind::Region && isOffsetId(id)))
            return Error{ErrorCode::NotFound, noZoneMessage};
        const bool isNamedOffset = m_value.fixedZoneOffset && id != "UTC"_L1 && id != "GMT"_L1;
        if (element.count == 0 || isNamedOffset) {
            m_text += id;
            return {};
        }
        RETURN_IF_ERROR(checkZoneName(id.toUtf8(), int(element.count), m_locale));
        if (!hasInstant())
            return Error{ErrorCode::Exhausted, u"the name of a zone needs an instant"_s};
        ASSIGN_OR_RETURN(const qint64 second, instantSeconds());
        RETURN_IF_ERROR(checkZoneRules(second));
        ASSIGN_OR_RETURN(const QTimeZone zone, installedTimeZone(id.toUtf8()));
        const bool isDaylight =
            calendarFieldsAt(second * 1000, {zone, {}}).values[CalendarFields::DstOffset] != 0;
        m_text += javaZoneName(zone, isDaylight ? QTimeZone::DaylightTime : QTimeZone::StandardTime,
                               int(element.count));
        return {};
    }

    Result<void> printInstant()
    {
        if (!hasInstant())
            return unsupported(Field::InstantSeconds);
        ASSIGN_OR_RETURN(const qint64 second, instantSeconds());
        const qint64 nano = days::floorMod(second, 86'400) * secondNanos
            + *m_value.nano % secondNanos;
        m_text += isoText(days::floorDiv(second, 86'400), nano, Seconds::Always) + u'Z';
        return {};
    }

    Result<void> printOptional(const Element &element)
    {
        const qsizetype start = m_text.size();
        const Result<void> printed = print(element.children);
        if (printed || printed.error().code != ErrorCode::NotFound)
            return printed;
        m_text.truncate(start);
        return {};
    }

    const Temporal &m_value;
    const QByteArrayView m_locale;
    QString m_text;
};

} // namespace

Result<QString> print(const Format &format, const Temporal &value, QByteArrayView locale)
{
    Printer printer(value, locale);
    RETURN_IF_ERROR(printer.print(format.elements));
    return printer.text();
}

Result<QStringList> fieldNames(char letter, qsizetype count, QByteArrayView locale)
{
    ASSIGN_OR_RETURN(const JavaLocale *data, supportedJavaLocale(locale));
    const bool isNarrow = count == 5;
    const bool isOnlyEnglish = isNarrow || QByteArrayView("cQq").contains(letter)
        || (letter == 'G' && count == 4);
    if (locale.isEmpty() || (isOnlyEnglish && !locale.startsWith("en")))
        return Error{ErrorCode::Exhausted, u"the locale has no such names"_s};

    const auto sized = [&](const QStringList &full, const QStringList &abbreviated) {
        QStringList names = count >= 4 ? full : abbreviated;
        for (qsizetype i = 0; isNarrow && i < names.size(); ++i)
            names[i].truncate(1);
        return names;
    };

    switch (letter) {
    case 'G': return sized({u"Before Christ"_s, u"Anno Domini"_s}, data->eras);
    case 'a': return data->amPm;
    case 'M': return sized(data->months, data->shortMonths);
    case 'L': return sized(data->standaloneMonths, data->shortStandaloneMonths);
    case 'Q':
    case 'q':
        return sized({u"1st quarter"_s, u"2nd quarter"_s, u"3rd quarter"_s, u"4th quarter"_s},
                     {u"Q1"_s, u"Q2"_s, u"Q3"_s, u"Q4"_s});
    default:
        QStringList names = sized(data->weekdays, data->shortWeekdays);
        names.append(names.takeFirst()); // In java.time, Sunday is the last day.
        return names;
    }
}

} // namespace millrace::java_time
