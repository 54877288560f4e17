// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_date_format.h"

#include "engine/base/literals.h"
#include "engine/text/java/calendar_days.h"
#include "engine/text/java/java_time_zone.h"
#include "engine/text/java/padded_number.h"

#include <QCache>
#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>
#include <climits>
#include <ctime>

namespace millrace {

namespace {

using DateField = CalendarFields::Field;
using DateTokens = std::vector<DatePatternToken>;

// Returns the pattern letter of a field, or 0 for literal text.
char letterOf(const DatePatternToken &token)
{
    return token.kind == DatePatternToken::Kind::Field ? token.text[0].toLatin1() : '\0';
}

// Returns the calendar field that a pattern letter stands for, or Count.
DateField fieldOf(char letter)
{
    switch (letter) {
    case 'G': return CalendarFields::Era;
    case 'y':
    case 'Y': return CalendarFields::Year;
    case 'M':
    case 'L': return CalendarFields::Month;
    case 'w': return CalendarFields::WeekOfYear;
    case 'W': return CalendarFields::WeekOfMonth;
    case 'd': return CalendarFields::DayOfMonth;
    case 'D': return CalendarFields::DayOfYear;
    case 'E':
    case 'u': return CalendarFields::DayOfWeek;
    case 'F': return CalendarFields::DayOfWeekInMonth;
    case 'a': return CalendarFields::AmPm;
    case 'K':
    case 'h': return CalendarFields::Hour;
    case 'H':
    case 'k': return CalendarFields::HourOfDay;
    case 'm': return CalendarFields::Minute;
    case 's': return CalendarFields::Second;
    case 'S': return CalendarFields::Millisecond;
    case 'Z':
    case 'z':
    case 'X': return CalendarFields::ZoneOffset;
    default: return CalendarFields::Count;
    }
}

Result<DateTokens> checkedTokens(const QString &pattern)
{
    Result<DateTokens> tokens = tokenizeDatePattern(pattern);
    if (!tokens)
        return tokens;
    for (const DatePatternToken &token : *tokens) {
        const char letter = letterOf(token);
        if (letter && fieldOf(letter) == CalendarFields::Count) {
            return Error{ErrorCode::Invalid,
                         u"Illegal pattern character '%1'"_s.arg(QLatin1Char(letter))};
        }
        if (letter == 'X' && token.text.size() > 3) {
            return Error{ErrorCode::Invalid,
                         u"A date format may have one to three X, not %1"_s.arg(token.text.size())};
        }
    }
    return tokens;
}

// Like checkedTokens(), but each thread keeps the patterns that it has used last.
Result<std::shared_ptr<const DateTokens>> compiledPattern(const QString &pattern)
{
    constexpr qsizetype maxCharacters = 4096;
    thread_local QCache<QString, std::shared_ptr<const DateTokens>> known(maxCharacters);
    if (const auto *tokens = known.object(pattern))
        return *tokens;
    ASSIGN_OR_RETURN(DateTokens checked, checkedTokens(pattern));
    const auto tokens = std::make_shared<const DateTokens>(std::move(checked));
    known.insert(pattern, new std::shared_ptr(tokens), pattern.size() + 1);
    return tokens;
}

// A month that is the only field of a pattern has its standalone name.
char contextLetter(const DatePatternToken &token, const DateTokens &tokens)
{
    const char letter = letterOf(token);
    const bool isAlone = letter == 'M' && token.text.size() >= 3
        && std::count_if(tokens.begin(), tokens.end(), letterOf) == 1;
    return isAlone ? 'L' : letter;
}

// Returns the names for a field, or null if it is a number or a zone.
const QStringList *namesOf(const JavaLocale &locale, char letter, qsizetype count)
{
    const bool isLong = count >= 4;
    if (count < 3 && fieldOf(letter) == CalendarFields::Month)
        return nullptr;
    switch (letter) {
    case 'G': return &locale.eras;
    case 'a': return &locale.amPm;
    case 'E': return isLong ? &locale.weekdays : &locale.shortWeekdays;
    case 'M': return isLong ? &locale.months : &locale.shortMonths;
    case 'L': return isLong ? &locale.standaloneMonths : &locale.shortStandaloneMonths;
    default: return nullptr;
    }
}

void appendOffset(QString &text, int millis, char letter, int count)
{
    if (letter == 'X' && millis == 0) {
        text += u'Z';
        return;
    }
    const int minutes = std::abs(millis) / 60'000;
    text += millis <= -60'000 ? u'-' : u'+';
    appendPadded(text, minutes / 60, 2);
    if (letter == 'X' && count == 3)
        text += u':';
    if (letter != 'X' || count > 1)
        appendPadded(text, minutes % 60, 2);
}

int weekYear(const CalendarFields &fields)
{
    const auto &values = fields.values;
    const int yearOfEra = values[CalendarFields::Year];
    const int year = values[CalendarFields::Era] == 1 ? yearOfEra : 1 - yearOfEra;
    const int week = values[CalendarFields::WeekOfYear];
    if (values[CalendarFields::Month] == 0 && week >= 52)
        return year - 1;
    return values[CalendarFields::Month] == 11 && week == 1 ? year + 1 : year;
}

int numberFor(const CalendarFields &fields, char letter, int count)
{
    const int value = letter == 'Y' ? weekYear(fields) : fields.values.at(fieldOf(letter));
    switch (letter) {
    case 'y':
    case 'Y': return count == 2 ? value % 100 : value;
    case 'M':
    case 'L': return value + 1;
    case 'u': return value == 1 ? 7 : value - 1;
    case 'k': return value == 0 ? 24 : value;
    case 'h': return value == 0 ? 12 : value;
    default: return value;
    }
}

// `offset` is in milliseconds. `zoneName` is called with the number of letters.
template<typename ZoneName>
Result<QString> formatFields(const QString &pattern, Timestamp time, int offset, WeekRules week,
                             const JavaLocale &locale, ZoneName zoneName)
{
    ASSIGN_OR_RETURN(const auto tokens, compiledPattern(pattern));
    const CalendarFields fields = days::fieldsOf(time + offset, week);
    QString result;
    result.reserve(pattern.size());
    for (const DatePatternToken &token : *tokens) {
        const char letter = contextLetter(token, *tokens);
        const int count = int(token.text.size());
        if (!letter)
            result += token.text;
        else if (const QStringList *names = namesOf(locale, letter, count))
            result += names->at(fields.values.at(fieldOf(letter)) - (letter == 'E' ? 1 : 0));
        else if (letter == 'z')
            result += zoneName(count);
        else if (letter == 'Z' || letter == 'X')
            appendOffset(result, offset, letter, count);
        else
            appendPadded(result, numberFor(fields, letter, count), count);
    }
    return result;
}

// Reads the fields of one date and resolves them to an instant.
class DateParser
{
public:
    DateParser(const QString &text, const CalendarSettings &settings, const JavaLocale &locale)
        : m_text(text), m_settings(settings), m_locale(locale)
    {}

    Result<ScannedDate> parse(const DateTokens &tokens)
    {
        for (size_t i = 0; i < tokens.size(); ++i) {
            const qsizetype count = tokens[i].text.size();
            // Only the pattern's width can separate adjacent numbers.
            const bool isAdjacent = i + 1 < tokens.size() && isNumeric(tokens[i + 1]);
            const char letter = contextLetter(tokens[i], tokens);
            if (letter ? !read(letter, count, isAdjacent ? m_position + count : m_text.size())
                       : !readLiteral(tokens[i].text)) {
                if (m_missingZone)
                    return *m_missingZone;
                return ScannedDate{std::nullopt, m_position, m_zoneId};
            }
        }

        Result<Timestamp> time = resolve();
        // In the first year of the window, the day decides the century.
        if (time && m_isCenturyOpen && *time < windowStart().toMSecsSinceEpoch()) {
            m_fields.values[CalendarFields::Year] += 100;
            if (m_weekYear)
                *m_weekYear += 100;
            time = resolve();
        }

        if (!time && time.error().code != ErrorCode::Invalid)
            return time.error();
        return ScannedDate{time ? std::optional(*time) : std::nullopt, m_position, m_zoneId};
    }

private:
    // A two-digit year lies within the hundred years from this time.
    static QDateTime windowStart() { return QDateTime::currentDateTimeUtc().addYears(-80); }

    static bool isAsciiDigit(QChar c) { return c >= u'0' && c <= u'9'; }

    bool isNumeric(const DatePatternToken &token) const
    {
        const char letter = letterOf(token);
        return letter && fieldOf(letter) != CalendarFields::ZoneOffset
            && !namesOf(m_locale, letter, token.text.size());
    }
    bool isStrict() const { return m_settings.parsing == DateParsing::Strict; }
    bool startsWith(const QString &name) const
    {
        return QStringView(m_text).sliced(m_position).startsWith(name, Qt::CaseInsensitive);
    }

    QRegularExpressionMatch take(const QRegularExpression &expression, qsizetype end)
    {
        const auto match = expression.match(m_text.left(end), m_position,
                                            QRegularExpression::NormalMatch,
                                            QRegularExpression::AnchorAtOffsetMatchOption);
        m_position += match.capturedLength();
        return match;
    }

    bool readLiteral(const QString &literal)
    {
        for (const QChar c : literal) {
            if (m_position >= m_text.size() || m_text[m_position] != c)
                return false;
            ++m_position;
        }
        return true;
    }

    bool read(char letter, qsizetype count, qsizetype end)
    {
        const qsizetype start = m_position;
        while (m_position < m_text.size()
               && (m_text[m_position] == u' ' || m_text[m_position] == u'\t')) {
            ++m_position;
        }

        if (m_position == m_text.size()) {
            m_position = start;
            return false;
        }
        if (letter == 'X')
            return readIsoOffset(count);
        if (letter == 'z' || letter == 'Z')
            return readZone();
        if (!namesOf(m_locale, letter, count))
            return end <= m_text.size() && readNumber(letter, count, end);

        // Java does not skip the blanks before a name.
        const qsizetype afterBlanks = std::exchange(m_position, start);
        if (readName(letter))
            return true;

        m_position = afterBlanks;
        return false;
    }

    // Reads what NumberFormat accepts, which includes a minus sign and an exponent.
    std::optional<int> takeNumber(qsizetype end)
    {
        // Nearly always, there are just a few ASCII digits.
        constexpr int maxPlainDigits = 9;
        int plain = 0;
        qsizetype at = m_position;
        for (; at < std::min(end, m_position + maxPlainDigits) && isAsciiDigit(m_text[at]); ++at)
            plain = 10 * plain + (m_text[at].unicode() - u'0');
        const auto mayContinue = [](QChar c) {
            return c.unicode() >= 0x80 || c == u'E' || isAsciiDigit(c);
        };
        if (at > m_position && (at == end || !mayContinue(m_text[at]))) {
            m_position = at;
            return plain;
        }

        static const QRegularExpression number(uR"((-?)(\p{Nd}+)(?:E(-?[0-9]+))?)"_s);
        const QRegularExpressionMatch match = take(number, end);
        if (!match.hasMatch())
            return std::nullopt;
        QString digits = match.captured(1);
        for (const char32_t c : match.captured(2).toUcs4())
            digits += QString::number(QChar::digitValue(c));
        const double real = (digits + u'e' + QString::number(match.captured(3).toInt())).toDouble();
        bool isLong = false;
        const qint64 whole = digits.toLongLong(&isLong);
        return isLong && match.capturedLength(3) == 0
            ? int(whole)
            : int(std::clamp<double>(real, INT_MIN, INT_MAX));
    }

    bool readNumber(char letter, qsizetype count, qsizetype end)
    {
        const qsizetype start = m_position;
        const std::optional<int> number = takeNumber(end);
        if (!number)
            return false;

        int value = *number;
        const int clockLimit = letter == 'k' ? 24 : letter == 'h' ? 12 : letter == 'u' ? 7 : 0;
        if (clockLimit && isStrict() && (value < 1 || value > clockLimit))
            return false;

        if (letter == 'u')
            value = value >= 1 && value <= 7 ? value % 7 + 1 : value;
        else if (clockLimit && value == clockLimit)
            value = 0;
        else if (fieldOf(letter) == CalendarFields::Month)
            value = int(qint64(value) - 1);
        else if (fieldOf(letter) == CalendarFields::Year && count <= 2 && m_position == start + 2
                 && m_text[start] != u'-') {
            const int first = windowStart().date().year();
            value = first + int(days::floorMod(value - first, 100));
            m_isCenturyOpen = value == first;
        }

        if (letter == 'Y') {
            m_weekYear = value;
            m_fields.stamps[CalendarFields::Year] = CalendarFields::Unset;
        } else {
            m_fields.assign(fieldOf(letter), value);
        }
        return true;
    }

    bool readName(char letter)
    {
        qsizetype length = 0;
        for (const int count : {4, 3}) {
            const QStringList &names = *namesOf(m_locale, letter, count);
            for (int i = 0; i < names.size(); ++i) {
                if (names[i].size() > length && startsWith(names[i])) {
                    length = names[i].size();
                    m_fields.assign(fieldOf(letter), letter == 'E' ? i + 1 : i);
                }
            }
        }
        m_position += length;
        return length > 0;
    }

    // `expression` captures the sign, hours and minutes.
    bool readOffset(const QRegularExpression &expression)
    {
        const QRegularExpressionMatch match = take(expression, m_text.size());
        const int hours = match.captured(2).toInt();
        const int minutes = match.captured(3).toInt();
        const int sign = match.captured(1) == "-"_L1 ? -1 : 1;
        m_fields.assign(CalendarFields::ZoneOffset, sign * (hours * 60 + minutes) * 60'000);
        m_fields.assign(CalendarFields::DstOffset, 0);
        return match.hasMatch() && hours <= 23 && minutes <= 59;
    }

    bool readIsoOffset(qsizetype count)
    {
        static const QRegularExpression offsets[] = {
            QRegularExpression(uR"(Z|([+-])(\d\d))"_s),
            QRegularExpression(uR"(Z|([+-])(\d\d)(\d\d))"_s),
            QRegularExpression(uR"(Z|([+-])(\d\d):(\d\d))"_s)};
        return readOffset(offsets[count - 1]);
    }

    bool readZone()
    {
        static const QRegularExpression offset(uR"(([+-])(\d\d)(\d\d))"_s);
        static const QRegularExpression gmt(uR"((?i)GMT(?:([+-])(\d\d?):(\d\d)|(?![+-])))"_s);
        if (startsWith(u"+"_s) || startsWith(u"-"_s))
            return readOffset(offset);
        if (startsWith(u"GMT"_s))
            return readOffset(gmt);
        if (readNameOf(m_settings.zone) || readNameOf(defaultTimeZone()))
            return true;

        std::optional<Error> missing;
        // Java goes on to search all zones. These are the ones it finds for the common names.
        for (const char *id :
             {"America/Los_Angeles", "America/Denver", "America/Chicago", "America/New_York",
              "Pacific/Honolulu", "America/Anchorage", "America/Halifax", "America/St_Johns",
              "Europe/Paris", "Asia/Jerusalem", "Asia/Tokyo", "Europe/Bucharest", "UTC",
              "Europe/London", "Australia/Sydney"}) {
            const Result<QTimeZone> zone = installedTimeZone(id);
            if (!zone)
                missing = missing.value_or(zone.error());
            else if (readNameOf(*zone))
                return true;
        }

        m_missingZone = missing;
        return false;
    }

    bool readNameOf(const QTimeZone &zone)
    {
        for (const auto type : {QTimeZone::StandardTime, QTimeZone::DaylightTime}) {
            for (const int letters : {4, 1}) {
                const QString name = javaZoneName(zone, type, letters);
                if (!startsWith(name))
                    continue;
                m_position += name.size();
                m_fields.stamps[CalendarFields::ZoneOffset] = CalendarFields::Unset;
                m_fields.assign(CalendarFields::DstOffset,
                                type == QTimeZone::DaylightTime ? daylightSavings(zone) : 0);
                if (&zone != &m_settings.zone) {
                    m_settings.zone = zone;
                    m_zoneId = zone.id();
                }
                return true;
            }
        }
        return false;
    }

    Result<Timestamp> resolve() const
    {
        CalendarFields fields = m_fields;
        if (!m_weekYear || fields.stamps[CalendarFields::Year] != CalendarFields::Unset)
            return resolveCalendarFields(fields, m_settings);

        // A week year overrides the month and day. The date is found first, without a zone.
        CalendarFields date;
        date.assign(CalendarFields::Year, *m_weekYear);
        date.assign(CalendarFields::WeekOfYear, 1);
        for (const DateField field : {CalendarFields::WeekOfYear, CalendarFields::DayOfWeek}) {
            if (fields.stamps[field] != CalendarFields::Unset)
                date.assign(field, fields.values[field]);
        }
        if (const qint64 weekday = date.values[CalendarFields::DayOfWeek];
            date.stamps[CalendarFields::DayOfWeek] && (weekday < 1 || weekday > 7)) {
            // A day number beyond Monday to Sunday carries over into the week.
            date.values[CalendarFields::WeekOfYear] = int(date.values[CalendarFields::WeekOfYear]
                                                          + days::floorDiv(weekday - 1, 7));
            date.values[CalendarFields::DayOfWeek] = int(days::floorMod(weekday, 7) + 1);
        }
        const Result<Timestamp> day = resolveCalendarFields(date,
                                                            {QTimeZone::utc(), m_settings.week});
        if (!day)
            return day;
        const CalendarFields found = days::fieldsOf(*day, m_settings.week);
        if (isStrict() && weekYear(found) != *m_weekYear)
            return Error{ErrorCode::Invalid, u"The year has no such week"_s};
        std::fill_n(fields.stamps.begin(), int(CalendarFields::AmPm), int(CalendarFields::Unset));
        for (const DateField field : {CalendarFields::Era, CalendarFields::Year,
                                      CalendarFields::Month, CalendarFields::DayOfMonth}) {
            fields.assign(field, found.values[field]);
        }
        return resolveCalendarFields(fields, m_settings);
    }

    const QString &m_text;
    CalendarSettings m_settings;
    const JavaLocale &m_locale;
    qsizetype m_position = 0;
    CalendarFields m_fields;
    std::optional<int> m_weekYear;
    bool m_isCenturyOpen = false;
    QByteArray m_zoneId;
    std::optional<Error> m_missingZone; // Set if a name may belong to a zone without data.
};

// Calls `use` with the data of the US locale.
template<typename Use>
auto withUsLocale(Use use) -> decltype(use(JavaLocale()))
{
    if (const JavaLocale *locale = findJavaLocale("en_US"))
        return use(*locale);
    return Error{ErrorCode::Io, u"ICU has no data for the locale en_US"_s};
}

} // namespace

Result<std::vector<DatePatternToken>> tokenizeDatePattern(const QString &pattern)
{
    using Kind = DatePatternToken::Kind;
    DateTokens tokens;
    bool isQuoted = false;
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        const QChar c = pattern[i];
        const auto repeats = [&] { return i + 1 < pattern.size() && pattern[i + 1] == c; };
        if (c == u'\'' && !repeats()) {
            isQuoted = !isQuoted;
        } else if (c == u'\'' || isQuoted) {
            if (tokens.empty() || tokens.back().kind != Kind::Quoted)
                tokens.push_back({Kind::Quoted, {}});
            tokens.back().text += c;
            if (c == u'\'')
                ++i;
        } else if (c.unicode() < 0x80 && c.isLetter()) {
            tokens.push_back({Kind::Field, c});
            for (; repeats(); ++i)
                tokens.back().text += c;
        } else {
            tokens.push_back({Kind::Symbol, c});
        }
    }

    if (isQuoted) {
        return Error{ErrorCode::Invalid,
                     u"A quote is not closed in the date format \"%1\""_s.arg(pattern)};
    }
    return tokens;
}

Result<void> checkJavaDatePattern(const QString &pattern)
{
    RETURN_IF_ERROR(compiledPattern(pattern));
    return {};
}

Result<QString> formatJavaDate(const QString &pattern, Timestamp time, DateZone zone)
{
    if (zone == DateZone::Utc)
        return formatJavaDate(pattern, time, QTimeZone::utc());
    if (time < 0)
        return formatJavaDate(pattern, time, defaultTimeZone());
    // Every acknowledgment comes here. Without TZ, tzset() and thus Qt look at the disk each time.
    if (qEnvironmentVariableIsSet("TZ"))
        tzset();
    const time_t seconds = time / 1000;
    tm local = {};
    const int offset = localtime_r(&seconds, &local) ? int(local.tm_gmtoff) * 1000 : 0;
    return withUsLocale([&](const JavaLocale &locale) {
        return formatFields(pattern, time, offset, locale.week, locale, [time](int letters) {
            return javaZoneName(QDateTime::fromMSecsSinceEpoch(time, defaultTimeZone()), letters);
        });
    });
}

Result<QString> formatJavaDate(const QString &pattern, Timestamp time, const QTimeZone &zone)
{
    return withUsLocale([&](const JavaLocale &locale) {
        return formatJavaDate(pattern, time, {zone, locale.week}, locale);
    });
}

Result<QString> formatJavaDate(const QString &pattern, Timestamp time,
                               const CalendarSettings &settings, const JavaLocale &locale)
{
    const int offset = days::utcOffset(time, settings.zone);
    return formatFields(pattern, time, offset, settings.week, locale, [&](int letters) {
        return javaZoneName(QDateTime::fromMSecsSinceEpoch(time, settings.zone), letters);
    });
}

Result<ScannedDate> scanJavaDate(const QString &pattern, const QString &text,
                                 const CalendarSettings &settings, const JavaLocale &locale)
{
    ASSIGN_OR_RETURN(const auto tokens, compiledPattern(pattern));
    return DateParser(text, settings, locale).parse(*tokens);
}

Result<ParsedDate> parseJavaDate(const QString &pattern, const QString &text, const QTimeZone &zone,
                                 DateParsing parsing)
{
    const Result<ScannedDate> date = withUsLocale([&](const JavaLocale &locale) {
        return scanJavaDate(pattern, text, {zone, locale.week, parsing}, locale);
    });
    if (!date)
        return date.error();
    if (!date->time)
        return Error{ErrorCode::NotFound, u"Unparseable date: \"%1\""_s.arg(text)};
    return ParsedDate{*date->time, date->position};
}

} // namespace millrace
