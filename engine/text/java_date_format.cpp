// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java_date_format.h"

#include "engine/base/literals.h"
#include "engine/text/java_time_zone.h"

#include <QCalendar>
#include <QDateTime>
#include <QHash>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// Java's calendar changes from Julian to Gregorian on this day.
const QDate firstGregorianDay(1582, 10, 15);

struct Moment
{
    QDateTime dateTime;
    QCalendar calendar;
    int era; // 0 = BC, 1 = AD
    int yearOfEra;
    int month;
    int day;

    explicit Moment(const QDateTime &at)
        : dateTime(at), calendar(at.date() < firstGregorianDay ? QCalendar::System::Julian
                                                               : QCalendar::System::Gregorian)
    {
        const QCalendar::YearMonthDay parts = calendar.partsFromDate(at.date());
        era = parts.year > 0 ? 1 : 0;
        yearOfEra = std::abs(parts.year);
        month = parts.month;
        day = parts.day;
    }

    QDate date() const { return dateTime.date(); }
    QTime time() const { return dateTime.time(); }
    int dayOfYear() const { return date().dayOfYear(calendar); }
    // 0 = Sunday: weeks start there, and a week belongs to the year that holds its Saturday.
    int weekday() const { return date().dayOfWeek() % 7; }
    QDate endOfWeek() const { return date().addDays(6 - weekday()); }
    int weekYear() const { return endOfWeek().year(calendar); }
    int weekOfYear() const { return (endOfWeek().dayOfYear(calendar) - 1) / 7 + 1; }
    int weekOfMonth() const { return (day + 6 - weekday() - 1) / 7 + 1; }
};

QString padded(qint64 number, int width)
{
    return QString::number(number).rightJustified(width, QLatin1Char('0'));
}

QString yearText(int year, int count)
{
    return count == 2 ? padded(year % 100, 2) : padded(year, count);
}

QString offsetText(int seconds, bool colon)
{
    const int minutes = std::abs(seconds) / 60;
    return QLatin1Char(seconds < 0 ? '-' : '+') + padded(minutes / 60, 2)
        + QLatin1String(colon ? ":" : "") + padded(minutes % 60, 2);
}

Result<QString> isoOffset(const QDateTime &at, int count)
{
    if (count > 3)
        return Error{ErrorCode::Invalid,
                     u"A date format may have one to three X, not %1"_s.arg(count)};
    const int seconds = at.offsetFromUtc();
    if (seconds == 0)
        return u"Z"_s;
    const QString text = offsetText(seconds, count == 3);
    return count == 1 ? text.left(3) : text;
}

Result<QString> field(const Moment &at, char letter, int count)
{
    const int hour = at.time().hour();
    const QLocale english = QLocale::c();
    const auto format = count >= 4 ? QLocale::LongFormat : QLocale::ShortFormat;
    switch (letter) {
    case 'G': return at.era == 1 ? u"AD"_s : u"BC"_s;
    case 'y': return yearText(at.yearOfEra, count);
    case 'Y': return yearText(at.weekYear(), count);
    case 'M':
    case 'L': return count >= 3 ? english.monthName(at.month, format) : padded(at.month, count);
    case 'w': return padded(at.weekOfYear(), count);
    case 'W': return padded(at.weekOfMonth(), count);
    case 'D': return padded(at.dayOfYear(), count);
    case 'd': return padded(at.day, count);
    case 'F': return padded((at.day - 1) / 7 + 1, count);
    case 'E': return english.dayName(at.date().dayOfWeek(), format);
    case 'u': return padded(at.date().dayOfWeek(), count);
    case 'a': return hour < 12 ? u"AM"_s : u"PM"_s;
    case 'H': return padded(hour, count);
    case 'k': return padded(hour == 0 ? 24 : hour, count);
    case 'K': return padded(hour % 12, count);
    case 'h': return padded(hour % 12 == 0 ? 12 : hour % 12, count);
    case 'm': return padded(at.time().minute(), count);
    case 's': return padded(at.time().second(), count);
    case 'S': return padded(at.time().msec(), count);
    case 'z': return javaZoneName(at.dateTime, count);
    case 'Z': return offsetText(at.dateTime.offsetFromUtc(), false);
    case 'X': return isoOffset(at.dateTime, count);
    default:
        return Error{ErrorCode::Invalid,
                     u"Illegal pattern character '%1'"_s.arg(QLatin1Char(letter))};
    }
}

using DateTokens = std::vector<DatePatternToken>;

// Returns the pattern letter of a field, or 0 for literal text.
char letterOf(const DatePatternToken &token)
{
    return token.kind == DatePatternToken::Kind::Field ? token.text[0].toLatin1() : '\0';
}

Result<QString> formatMoment(const QString &pattern, const Moment &at)
{
    const Result<DateTokens> tokens = tokenizeDatePattern(pattern);
    if (!tokens)
        return tokens.error();
    QString result;
    for (const DatePatternToken &token : *tokens) {
        const char letter = letterOf(token);
        const Result<QString> text = letter ? field(at, letter, int(token.text.size()))
                                            : token.text;
        if (!text)
            return text.error();
        result += *text;
    }
    return result;
}

// Reads the fields of one date and resolves them to an instant.
class DateParser
{
public:
    DateParser(const QString &text, const QTimeZone &zone) : m_text(text), m_zone(zone) {}

    std::optional<ParsedDate> parse(const DateTokens &tokens, DateParsing parsing)
    {
        for (size_t i = 0; i < tokens.size(); ++i) {
            // Only the pattern's width can separate adjacent numbers.
            const bool isAdjacent = i + 1 < tokens.size() && isNumeric(tokens[i + 1]);
            if (!read(tokens[i], isAdjacent ? tokens[i].text.size() : m_text.size()))
                return std::nullopt;
        }
        const std::optional<qint64> local = localMillis();
        if (!local || (parsing == DateParsing::Strict && !fieldsAreInRange(*local)))
            return std::nullopt;
        return ParsedDate{has('Z') ? *local - value('Z') * 60'000
                                   : instantOfLocalTime(*local, m_zone),
                          m_position};
    }

private:
    static bool isNumeric(const DatePatternToken &token)
    {
        const char letter = letterOf(token);
        if (letter == 'M' || letter == 'L')
            return token.text.size() <= 2;
        return QByteArrayView("yYudDHhKkmsSwWF").contains(letter);
    }

    bool has(char letter) const { return m_fields.contains(letter); }
    qint64 value(char letter, qint64 defaultValue = 0) const
    {
        return m_fields.value(letter, defaultValue);
    }
    QChar peek() const { return m_position < m_text.size() ? m_text[m_position] : QChar(); }

    bool skip(QStringView expected, Qt::CaseSensitivity sensitivity = Qt::CaseSensitive)
    {
        if (!QStringView(m_text).sliced(m_position).startsWith(expected, sensitivity))
            return false;
        m_position += expected.size();
        return true;
    }

    QRegularExpressionMatch take(const QRegularExpression &expression)
    {
        const auto match = expression.match(m_text, m_position, QRegularExpression::NormalMatch,
                                            QRegularExpression::AnchorAtOffsetMatchOption);
        m_position += match.capturedLength();
        return match;
    }

    bool read(const DatePatternToken &token, qsizetype maxDigits)
    {
        const char letter = letterOf(token) == 'L' ? 'M' : letterOf(token);
        if (isNumeric(token))
            return readNumber(letter, token.text.size(), maxDigits);
        switch (letter) {
        case '\0': return skip(token.text);
        case 'M': return readName('M', 12, &QLocale::monthName);
        case 'E': return readName('E', 7, &QLocale::dayName);
        case 'a': return readChoice('a', u"AM", u"PM");
        case 'G': return readChoice('G', u"BC", u"AD");
        case 'X': return readIsoOffset();
        default: return readZone();
        }
    }

    bool readNumber(char letter, qsizetype letters, qsizetype maxDigits)
    {
        constexpr qint64 maxValue = 10'000'000'000; // Keeps localMillis() from overflowing.
        while (peek() == u' ')
            ++m_position;
        const bool isNegative = skip(u"-");
        const bool hasSign = isNegative || skip(u"+");
        qint64 number = 0;
        qsizetype digits = 0;
        for (; digits < maxDigits && peek().isDigit(); ++digits, ++m_position) {
            number = number * 10 + peek().digitValue();
            if (number > maxValue)
                return false;
        }
        if ((letter == 'y' || letter == 'Y') && letters <= 2 && digits == 2 && !hasSign) {
            // A two-digit year is at most 20 years in the future.
            const int latest = QDate::currentDate().year() + 20;
            number = latest - (latest - number) % 100;
        }
        m_fields[letter] = isNegative ? -number : number;
        return digits > 0;
    }

    bool readName(char letter, int count,
                  QString (QLocale::*nameOf)(int, QLocale::FormatType) const)
    {
        for (int number = 1; number <= count; ++number) {
            for (const auto format : {QLocale::LongFormat, QLocale::ShortFormat}) {
                if (skip((QLocale::c().*nameOf)(number, format), Qt::CaseInsensitive)) {
                    m_fields[letter] = number;
                    return true;
                }
            }
        }
        return false;
    }

    bool readChoice(char letter, QStringView zero, QStringView one)
    {
        const bool isOne = skip(one, Qt::CaseInsensitive);
        m_fields[letter] = isOne ? 1 : 0;
        return isOne || skip(zero, Qt::CaseInsensitive);
    }

    // `expression` captures the sign, hours and minutes.
    bool readOffset(const QRegularExpression &expression)
    {
        const QRegularExpressionMatch match = take(expression);
        if (!match.hasMatch())
            return false;
        const int minutes = match.captured(2).toInt() * 60 + match.captured(3).toInt();
        m_fields['Z'] = match.captured(1) == "-"_L1 ? -minutes : minutes;
        return true;
    }

    bool readIsoOffset()
    {
        static const QRegularExpression offset(uR"(Z|([+-])(\d\d)(?::?(\d\d))?)"_s);
        return readOffset(offset);
    }

    bool readZone()
    {
        static const QRegularExpression offset(uR"(([+-])(\d\d):?(\d\d))"_s);
        static const QRegularExpression gmtOffset(uR"((?:GMT|UTC?)([+-])(\d\d?)(?::?(\d\d))?)"_s);
        static const QRegularExpression name(u"[A-Za-z]+(/[A-Za-z_]+)+|[A-Z]{1,4}(?![A-Za-z/])"_s);
        static constexpr std::pair<const char *, int> abbreviations[] = {
            {"EST", -300},  {"EDT", -240},  {"CST", -360}, {"CDT", -300},
            {"MST", -420},  {"MDT", -360},  {"PST", -480}, {"PDT", -420},
            {"AKST", -540}, {"AKDT", -480}, {"HST", -600}, {"CET", 60},
            {"CEST", 120},  {"BST", 60},    {"IST", 330},  {"JST", 540},
        };
        if (readOffset(offset) || readOffset(gmtOffset))
            return true;
        const QByteArray id = take(name).captured().toLatin1();
        for (const auto &[abbreviation, minutes] : abbreviations) {
            if (id == abbreviation) {
                m_fields['Z'] = minutes;
                return true;
            }
        }
        m_zone = javaTimeZone(id);
        return !id.isEmpty() && m_zone.isValid();
    }

    QDate date(QCalendar::System system) const
    {
        constexpr qint64 maxYear = 275'000;
        const bool byWeek = has('Y') && !has('y');
        const bool byDayOfYear = has('D') && !has('d');
        const qint64 yearOfEra = value(byWeek ? 'Y' : 'y', 1970);
        const qint64 months = (value('G', 1) == 1 ? yearOfEra : 1 - yearOfEra) * 12
            + (byWeek || byDayOfYear ? 0 : value('M', 1) - 1);
        const qint64 month = (months % 12 + 12) % 12;
        const qint64 year = (months - month) / 12;
        if (std::abs(year) > maxYear)
            return {};
        // QDate has no year 0.
        const QDate first(int(year > 0 ? year : year - 1), int(month + 1), 1, QCalendar(system));
        if (byWeek)
            return first.addDays(7 * (value('w', 1) - 1) + value('E') % 7 - first.dayOfWeek() % 7);
        return first.addDays(value(byDayOfYear ? 'D' : 'd', 1) - 1);
    }

    qint64 hourOfDay() const
    {
        if (has('H'))
            return value('H');
        if (has('k'))
            return value('k') == 24 ? 0 : value('k');
        return value('K', value('h') == 12 ? 0 : value('h')) + 12 * value('a');
    }

    // Returns the local time, encoded as if it were UTC.
    std::optional<qint64> localMillis() const
    {
        constexpr qint64 maxMillis = 8'640'000'000'000'000; // The range of a JavaScript Date.
        QDate day = date(QCalendar::System::Gregorian);
        if (day < firstGregorianDay)
            day = date(QCalendar::System::Julian);
        const qint64 hours = QDate(1970, 1, 1).daysTo(day) * 24 + hourOfDay();
        const qint64 millis = ((hours * 60 + value('m')) * 60 + value('s')) * 1000 + value('S');
        return day.isValid() && std::abs(millis) <= maxMillis ? std::optional(millis)
                                                              : std::nullopt;
    }

    // A field that carried over has a different value when it is formatted again.
    bool fieldsAreInRange(qint64 localMillis) const
    {
        const Moment at(QDateTime::fromMSecsSinceEpoch(localMillis, Qt::UTC));
        const QByteArrayView letters("yMdDHkKhmsS");
        return std::all_of(letters.begin(), letters.end(), [&](char letter) {
            return !has(letter) || field(at, letter, 1)->toLongLong() == value(letter);
        });
    }

    const QString &m_text;
    QTimeZone m_zone;
    qsizetype m_position = 0;
    QHash<char, qint64> m_fields; // By pattern letter. 'Z' is the offset in minutes.
};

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

Result<QString> formatJavaDate(const QString &pattern, Timestamp time, DateZone zone)
{
    const Qt::TimeSpec spec = zone == DateZone::Utc ? Qt::UTC : Qt::LocalTime;
    return formatMoment(pattern, Moment(QDateTime::fromMSecsSinceEpoch(time, spec)));
}

Result<QString> formatJavaDate(const QString &pattern, Timestamp time, const QTimeZone &zone)
{
    return formatMoment(pattern, Moment(QDateTime::fromMSecsSinceEpoch(time, zone)));
}

Result<ParsedDate> parseJavaDate(const QString &pattern, const QString &text, const QTimeZone &zone,
                                 DateParsing parsing)
{
    // Formatting validates the pattern, so both directions accept the same letters.
    if (const Result<QString> sample = formatJavaDate(pattern, 0, DateZone::Utc); !sample)
        return sample.error();
    if (const auto date = DateParser(text, zone).parse(*tokenizeDatePattern(pattern), parsing))
        return *date;
    return Error{ErrorCode::NotFound, u"Unparseable date: \"%1\""_s.arg(text)};
}

} // namespace millrace
