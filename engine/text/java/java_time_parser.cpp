// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_time_format.h"

#include "engine/base/budget.h"
#include "engine/text/java/calendar_days.h"
#include "engine/text/java/java_time_zone.h"

namespace millrace::java_time {

namespace {

// Combines parsed fields into a date and a time, and checks the remaining ones against them.
class Resolver
{
public:
    Resolver(Temporal &value, ResolverStyle style)
        : m_value(value), m_found(value.rest), m_style(style)
    {}

    Result<void> resolve()
    {
        RETURN_IF_ERROR(resolveDate());
        RETURN_IF_ERROR(resolveHour());
        RETURN_IF_ERROR(resolveTime());
        if (m_found.has(Field::OffsetSeconds)) {
            m_value.offset = m_found.take(Field::OffsetSeconds);
            if (!checked(Field::OffsetSeconds, *m_value.offset)) {
                return Error{ErrorCode::Invalid,
                             u"Zone offset not in valid range: -18:00 to +18:00"_s};
            }
        }

        // 24:00, or more in the lenient style, is on a later day.
        const qint64 laterDays = days::floorDiv(m_value.nano.value_or(0), dayNanos);
        if (m_value.nano)
            m_value.nano = days::floorMod(*m_value.nano, dayNanos);
        RETURN_IF_ERROR(checked(Field::EpochDay, m_value.day.value_or(0)));
        RETURN_IF_ERROR(checkRest());
        if (m_value.day && laterDays != 0) {
            ASSIGN_OR_RETURN(m_value.day, checked(Field::EpochDay, *m_value.day + laterDays));
        }
        return {};
    }

private:
    static Error overflow() { return {ErrorCode::Invalid, u"long overflow"_s}; }
    bool isLenient() const { return m_style == ResolverStyle::Lenient; }

    Result<qint64> takeChecked(Field field)
    {
        const qint64 value = m_found.take(field);
        return isLenient() ? value : checked(field, value);
    }

    Result<void> merge(Field field, qint64 value)
    {
        if (m_found.has(field) && m_found.value(field) != value) {
            return Error{ErrorCode::Invalid,
                         u"Conflict found: %1 %2 differs from %3"_s.arg(labelOf(field))
                             .arg(m_found.value(field))
                             .arg(value)};
        }
        m_found.set(field, value);
        return {};
    }

    Result<void> resolveDate()
    {
        const bool hasEra = m_found.has(Field::Era);
        const bool hasYear = m_found.has(Field::Year);
        if (m_found.has(Field::YearOfEra)
            && (m_style != ResolverStyle::Strict || hasEra || hasYear)) {
            ASSIGN_OR_RETURN(const qint64 year, takeChecked(Field::YearOfEra));
            const bool isCommonEra = hasEra ? m_found.take(Field::Era) == 1
                                            : !hasYear || m_found.value(Field::Year) > 0;
            RETURN_IF_ERROR(merge(Field::Year, isCommonEra ? year : 1 - year));
        }

        const bool hasMonth = m_found.has(Field::MonthOfYear) && m_found.has(Field::DayOfMonth);
        if (!m_found.has(Field::Year) || (!hasMonth && !m_found.has(Field::DayOfYear)))
            return {};

        ASSIGN_OR_RETURN(const qint64 year, checked(Field::Year, m_found.take(Field::Year)));
        const qint64 month = hasMonth ? m_found.take(Field::MonthOfYear) : 1;
        qint64 day = m_found.take(hasMonth ? Field::DayOfMonth : Field::DayOfYear);
        if (isLenient()) {
            if (std::max(std::abs(month), std::abs(day)) > largestCount)
                return overflow();
            m_value.day = epochDay(year, month, day);
            return {};
        }

        if (hasMonth && m_style == ResolverStyle::Smart && day > 28 && day <= 31) {
            RETURN_IF_ERROR(checked(Field::MonthOfYear, month));
            day = std::min<qint64>(day, monthLength(year, month));
        }

        ASSIGN_OR_RETURN(m_value.day,
                         hasMonth ? checkedDate(year, month, day) : checkedYearDay(year, day));
        return {};
    }

    Result<void> resolveClockHour(Field clock, Field hour)
    {
        if (!m_found.has(clock))
            return {};
        const bool isAllowedZero = m_style == ResolverStyle::Smart && m_found.value(clock) == 0;
        ASSIGN_OR_RETURN(const qint64 value,
                         isAllowedZero ? m_found.take(clock) : takeChecked(clock));
        return merge(hour, value == infoOf(clock).maximum ? 0 : value);
    }

    Result<void> resolveHour()
    {
        RETURN_IF_ERROR(resolveClockHour(Field::ClockHourOfDay, Field::HourOfDay));
        RETURN_IF_ERROR(resolveClockHour(Field::ClockHourOfAmPm, Field::HourOfAmPm));
        if (!m_found.has(Field::AmPmOfDay) || !m_found.has(Field::HourOfAmPm))
            return {};
        ASSIGN_OR_RETURN(const qint64 hour, takeChecked(Field::HourOfAmPm));
        return merge(Field::HourOfDay, m_found.take(Field::AmPmOfDay) * 12 + hour);
    }

    Result<void> resolveTime()
    {
        if (m_found.has(Field::NanoOfDay)) {
            ASSIGN_OR_RETURN(m_value.nano, takeChecked(Field::NanoOfDay));
            return {};
        }
        if (m_found.has(Field::MilliOfDay)) {
            ASSIGN_OR_RETURN(const qint64 milli, takeChecked(Field::MilliOfDay));
            return setUncheckedTime(0, 0, milli / 1000, milli % 1000 * 1'000'000);
        }

        const bool hasMinute = m_found.has(Field::MinuteOfHour);
        const bool hasSecond = m_found.has(Field::SecondOfMinute);
        const bool hasNano = m_found.has(Field::NanoOfSecond);

        // AM or PM alone means the middle of that half of the day.
        if (m_found.has(Field::AmPmOfDay) && m_style != ResolverStyle::Strict
            && !(m_found.has(Field::HourOfDay) || hasMinute || hasSecond || hasNano)) {
            m_found.set(Field::HourOfDay, m_found.take(Field::AmPmOfDay) * 12 + 6);
        }

        if (!m_found.has(Field::HourOfDay) || (hasSecond && !hasMinute) || (hasNano && !hasSecond))
            return {};
        const qint64 hour = m_found.take(Field::HourOfDay);
        const qint64 minute = m_found.take(Field::MinuteOfHour);
        const qint64 second = m_found.take(Field::SecondOfMinute);
        const qint64 nano = m_found.take(Field::NanoOfSecond);
        const bool isEndOfDay = hour == 24 && minute == 0 && second == 0 && nano == 0;
        if (isLenient() || (m_style == ResolverStyle::Smart && isEndOfDay))
            return setUncheckedTime(hour, minute, second, nano);

        ASSIGN_OR_RETURN(m_value.nano, checkedTime(hour, minute, second, nano));
        return {};
    }

    Result<void> setUncheckedTime(qint64 hour, qint64 minute, qint64 second, qint64 nano)
    {
        const auto size = [](qint64 count) { return std::abs(double(count)); };
        if ((size(hour) * 3600 + size(minute) * 60 + size(second)) * 1e9 + size(nano) > 9e18)
            return overflow();
        m_value.nano = ((hour * 60 + minute) * 60 + second) * secondNanos + nano;
        return {};
    }

    Result<void> checkRest()
    {
        for (int i = 0; i < fieldCount && !m_found.isEmpty(); ++i) {
            const auto field = Field(i);
            const auto &part = partOf(field) == Part::Time ? m_value.nano : m_value.day;
            if (!m_found.has(field) || !part)
                continue;
            const qint64 parsed = m_found.take(field);
            if (const qint64 value = fieldOf(field, *part); value != parsed) {
                return Error{ErrorCode::Invalid,
                             u"Conflict found: Field %1 %2 differs from %1 %3"_s.arg(labelOf(field))
                                 .arg(value)
                                 .arg(parsed)};
            }
        }
        return {};
    }

    Temporal &m_value;
    FieldValues &m_found;
    const ResolverStyle m_style;
};

// Returns the zone that Java picks for an abbreviation that is common in the US or Europe.
QString zoneOfAbbreviation(QStringView name)
{
    constexpr std::pair<QStringView, QStringView> zones[] = {{u"EST EDT", u"America/New_York"},
                                                             {u"CST CDT", u"America/Chicago"},
                                                             {u"MST MDT", u"America/Denver"},
                                                             {u"PST PDT", u"America/Los_Angeles"},
                                                             {u"CET CEST", u"Europe/Paris"}};
    for (const auto &[names, id] : zones) {
        if (name == names.first(3) || name == names.sliced(4))
            return id.toString();
    }
    return name.toString();
}

// Collects the fields of a text in Temporal::rest. The functions that read return whether the text
// matches. They leave the position at the end of what they have read, or at the mismatch.
class Scanner
{
public:
    Scanner(QStringView text, const Format &format, QByteArrayView locale, Temporal &found)
        : m_text(text), m_case(format.ignoresCase ? Qt::CaseInsensitive : Qt::CaseSensitive),
          m_locale(locale), m_found(found)
    {}

    Result<bool> read(const std::vector<Element> &elements)
    {
        for (const Element &element : elements) {
            Budget::spend(element.kind == Element::Kind::Region ? 100 : 1);
            if (Result<bool> matches = read(element); !matches || !*matches)
                return matches;
        }
        return true;
    }
    qsizetype position() const { return m_at; }

private:
    Result<bool> read(const Element &element)
    {
        switch (element.kind) {
        case Element::Kind::Literal: return skip(element.text, m_case);
        case Element::Kind::IsoFraction: return readIsoFraction();
        case Element::Kind::Offset: return readOffset(element);
        case Element::Kind::GmtOffset: return readGmtOffset(element);
        case Element::Kind::Zone:
        case Element::Kind::Region: return readZone(element);
        case Element::Kind::Instant: return readInstant(element);
        case Element::Kind::Optional: return readOptional(element);
        default: break;
        }
        if (!element.field)
            return Error{ErrorCode::Exhausted, u"weeks and quarters cannot be parsed"_s};
        if (element.kind == Element::Kind::Name)
            return readName(element);
        return element.kind == Element::Kind::Number ? readNumber(element) : readFixed(element);
    }

    char16_t charAt(qsizetype at) const { return at < m_text.size() ? m_text.utf16()[at] : u'\0'; }
    bool isSignAt(qsizetype at) const { return charAt(at) == u'+' || charAt(at) == u'-'; }

    // Counts up to `limit` digits.
    qsizetype digitsAt(qsizetype at, qsizetype limit) const
    {
        qsizetype count = 0;
        while (count < limit && charAt(at + count) >= u'0' && charAt(at + count) <= u'9')
            ++count;
        return count;
    }

    // Takes at most 19 digits. The result leaves room for the sums that the Resolver makes.
    qint64 numberAt(qsizetype at, qsizetype digits) const
    {
        quint64 number = 0;
        for (qsizetype i = 0; i < digits; ++i)
            number = 10 * number + quint64(charAt(at + i) - u'0');
        return qint64(std::min<quint64>(number, 9'000'000'000'000'000'000));
    }

    qint64 nanosAt(qsizetype at, qsizetype digits) const
    {
        qint64 nanos = numberAt(at, digits);
        for (; digits < 9; ++digits)
            nanos *= 10;
        return nanos;
    }

    bool skip(QStringView literal, Qt::CaseSensitivity sensitivity = Qt::CaseSensitive)
    {
        if (!m_text.sliced(m_at).startsWith(literal, sensitivity))
            return false;
        m_at += literal.size();
        return true;
    }

    // A field that occurs twice must have the same value.
    bool store(Field field, qint64 value, qsizetype end)
    {
        if (m_found.rest.has(field) && m_found.rest.value(field) != value)
            return false;
        m_found.rest.set(field, value);
        m_at = end;
        return true;
    }

    bool readNumber(const Element &element)
    {
        using Sign = Element::Sign;
        const bool isNegative = charAt(m_at) == u'-';
        const bool hasPlus = charAt(m_at) == u'+';
        if ((isNegative && element.sign == Sign::Never)
            || (hasPlus && element.sign != Sign::IfWide))
            return false;

        const qsizetype from = m_at + (isNegative || hasPlus ? 1 : 0);
        const qsizetype available = digitsAt(from, element.mostDigits + element.reservedDigits);
        if (available < element.count) {
            m_at = from;
            return false;
        }

        const qsizetype digits = std::max(element.count, available - element.reservedDigits);
        const qint64 size = numberAt(from, digits);
        if (isNegative ? size == 0
                       : element.sign == Sign::IfWide && hasPlus != (digits > element.count)) {
            return false;
        }

        m_at = from;
        return store(*element.field, isNegative ? -size : size, from + digits);
    }

    bool readFixed(const Element &element)
    {
        if (digitsAt(m_at, element.count) < element.count)
            return false;
        const qint64 value = element.kind == Element::Kind::Fraction ? nanosAt(m_at, element.count)
                                                                     : 2000 + numberAt(m_at, 2);
        return store(*element.field, value, m_at + element.count);
    }

    bool readIsoFraction()
    {
        if (charAt(m_at) != u'.')
            return true;
        const qsizetype digits = digitsAt(m_at + 1, 9);
        return store(Field::NanoOfSecond, nanosAt(m_at + 1, digits), m_at + 1 + digits);
    }

    Result<bool> readName(const Element &element)
    {
        if (element.count == 5)
            return Error{ErrorCode::Exhausted, u"narrow names cannot be parsed"_s};
        ASSIGN_OR_RETURN(
            const QStringList names,
            fieldNames(element.letter, element.count, element.isEnglish ? "en_US" : m_locale));
        qsizetype longest = -1;
        for (qsizetype i = 0; i < names.size(); ++i) {
            if ((longest < 0 || names[i].size() > names[longest].size())
                && m_text.sliced(m_at).startsWith(names[i], m_case)) {
                longest = i;
            }
        }
        return longest >= 0
            && store(*element.field, infoOf(*element.field).minimum + longest,
                     m_at + names[longest].size());
    }

    // The hours, minutes and seconds of an offset, as far as the text has them.
    struct Clock
    {
        int partCount = 0;
        std::array<qint64, 3> parts{};
        qsizetype end = 0;

        qint64 seconds() const { return (parts[0] * 60 + parts[1]) * 60 + parts[2]; }
    };
    struct ClockSyntax
    {
        bool hasColons = true;
        int mostParts = 3;
        int largestPart = 99;
        int leastHourDigits = 2;
    };
    // Reads the offset whose sign is at `at`.
    Clock clockAt(qsizetype at, ClockSyntax syntax) const
    {
        Clock clock{.end = at + 1};
        while (isSignAt(at) && clock.partCount < syntax.mostParts) {
            const bool isHour = clock.partCount == 0;
            const qsizetype colons = syntax.hasColons && !isHour ? 1 : 0;
            const qsizetype digits = digitsAt(clock.end + colons, 2);
            const qint64 part = numberAt(clock.end + colons, digits);
            if ((colons > 0 && charAt(clock.end) != u':') || part > syntax.largestPart
                || digits < (isHour ? syntax.leastHourDigits : 2)) {
                break;
            }
            clock.parts[size_t(clock.partCount++)] = part;
            clock.end += colons + digits;
        }
        return clock;
    }

    Result<bool> storeOffset(qsizetype signAt, const Clock &clock)
    {
        if (clock.parts[0] > 23) {
            return Error{ErrorCode::Invalid,
                         u"Value out of range: Hour[0-23], Minute[0-59], Second[0-59]"_s};
        }
        return store(Field::OffsetSeconds,
                     charAt(signAt) == u'-' ? -clock.seconds() : clock.seconds(), clock.end);
    }

    Result<bool> readOffset(const Element &element)
    {
        if (m_text.sliced(m_at).startsWith(element.text, m_case))
            return store(Field::OffsetSeconds, 0, m_at + element.text.size());
        const Clock clock = clockAt(m_at,
                                    {.hasColons = element.count == 3 || element.count == 5,
                                     .mostParts = element.count >= 4 ? 3 : 2,
                                     .largestPart = 59});
        if (clock.partCount < (element.acceptsOnlyHours ? 1 : 2))
            return false;
        return storeOffset(m_at, clock);
    }

    Result<bool> readGmtOffset(const Element &element)
    {
        if (!m_text.sliced(m_at).startsWith(u"GMT"))
            return false;
        const qsizetype signAt = m_at + 3;
        if (!isSignAt(signAt))
            return store(Field::OffsetSeconds, 0, signAt);
        const int least = element.count == 4 ? 2 : 1;
        const Clock clock = clockAt(signAt, {.leastHourDigits = least});
        return clock.partCount < least ? false : storeOffset(signAt, clock);
    }

    // Returns the end of a name such as Etc/GMT+1 at the position.
    qsizetype endOfRegion() const
    {
        const auto isLetter = [](char16_t c) { return c < 0x80 && QChar::isLetter(c); };
        const auto continuesAt = [&](qsizetype at) {
            return isLetter(charAt(at)) || digitsAt(at, 1) > 0 || charAt(at) == u'_'
                || isSignAt(at);
        };
        qsizetype end = m_at;
        while (isLetter(charAt(end)))
            ++end;
        while (end > m_at && charAt(end) == u'/' && continuesAt(end + 1)) {
            for (++end; continuesAt(end);)
                ++end;
        }
        Budget::spend(end - m_at);
        return end;
    }

    Result<bool> readZone(const Element &element)
    {
        qsizetype end = endOfRegion();
        QString id = m_text.sliced(m_at, end - m_at).toString();
        const bool isUtc = id == "UTC"_L1 || id == "GMT"_L1 || id == "UT"_L1;
        bool isKnown = isUtc || id == "Z"_L1;
        if (const Clock clock = clockAt(end, {}); (isUtc || id.isEmpty()) && clock.partCount >= 2) {
            end = clock.end;
            id = m_text.sliced(m_at, end - m_at).toString();
            isKnown = clock.parts[1] < 60 && clock.parts[2] < 60
                && checked(Field::OffsetSeconds, clock.seconds());
        } else if (!isKnown && id.size() > 1) {
            if (element.count > 0 && element.count < 4)
                id = zoneOfAbbreviation(id);
            ASSIGN_OR_RETURN(isKnown, isRegion(id.toUtf8()));
        }

        if (!isKnown && element.count > 0 && !id.isEmpty())
            return Error{ErrorCode::Exhausted, u"the name of the zone is not known"_s};
        if (isKnown) {
            m_found.zoneId = id;
            m_at = end;
        }
        return isKnown;
    }

    // An instant is strict, whatever the style of its formatter.
    Result<bool> readInstant(const Element &element)
    {
        if (Result<bool> matches = read(element.children); !matches || !*matches)
            return matches;
        if (m_found.rest.value(Field::SecondOfMinute) == 60
            || m_found.rest.value(Field::HourOfDay) == 24) {
            return Error{ErrorCode::Exhausted, u"the text has a leap second or the hour 24"_s};
        }
        RETURN_IF_ERROR(Resolver(m_found, ResolverStyle::Strict).resolve());
        return true;
    }

    Result<bool> readOptional(const Element &element)
    {
        const Temporal before = m_found;
        const qsizetype start = m_at;
        ASSIGN_OR_RETURN(const bool matches, read(element.children));
        if (!matches) {
            m_found = before;
            m_at = start;
        }
        return true;
    }

    const QStringView m_text;
    const Qt::CaseSensitivity m_case;
    const QByteArrayView m_locale;
    Temporal &m_found;
    qsizetype m_at = 0;
};

} // namespace

Result<Temporal> parse(const Format &format, QStringView text, ResolverStyle style,
                       QByteArrayView locale)
{
    Temporal value;
    Scanner scanner(text, format, locale, value);
    ASSIGN_OR_RETURN(const bool matches, scanner.read(format.elements));
    if (!matches || scanner.position() < text.size()) {
        const QString problem = matches ? u", unparsed text found at index %1"_s
                                        : u" at index %1"_s;
        return Error{ErrorCode::NotFound, problem.arg(scanner.position())};
    }
    RETURN_IF_ERROR(Resolver(value, style).resolve());
    return value;
}

Result<bool> isRegion(const QByteArray &id)
{
    const bool isAbbreviation = id.size() == 3
        && std::ranges::all_of(id, [](char c) { return c >= 'A' && c <= 'Z'; });
    if (isAbbreviation && !QByteArrayView("CET EET MET WET PRC ROK UCT").contains(id))
        return false;
    ASSIGN_OR_RETURN(const QTimeZone zone, installedTimeZone(id));
    return zone.isValid();
}

} // namespace millrace::java_time
