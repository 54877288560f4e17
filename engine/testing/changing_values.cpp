// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/changing_values.h"

#include "engine/base/literals.h"

#include <QDateTime>
#include <QRegularExpression>

#include <bitset>

namespace millrace {

namespace {

QString twoDigits(int number)
{
    return QString::number(number % 100).rightJustified(2, u'0');
}

// The ways in which a value can show a time. A date such as March 3 fits several.
enum ShownFormat { YearFirst, DayFirst, MonthFirst, ShortDate, TimeOfDay, DateText, EpochTime };
using TimeFormats = std::bitset<EpochTime + 1>;

TimeFormats formatsOfMoment(const QString &value, const QString &digits, const QDateTime &moment)
{
    const QDate date = moment.date();
    const QTime time = moment.time();
    const QString year = QString::number(date.year());
    const QString month = twoDigits(date.month());
    const QString day = twoDigits(date.day());
    const QString hour = twoDigits(time.hour());
    const QString minute = twoDigits(time.minute());
    const auto showsDate = [&](const QString &stamp) {
        const qsizetype at = digits.indexOf(stamp);
        // Another time of that day is data.
        const QString rest = digits.mid(at + stamp.size());
        return at >= 0 && (rest.size() < 4 || rest.startsWith(hour + minute));
    };

    TimeFormats formats;
    formats[YearFirst] = showsDate(year + month + day);
    formats[DayFirst] = showsDate(day + month + year);
    formats[MonthFirst] = showsDate(month + day + year);

    // As in X12's envelope, and in the text of a Java or JavaScript date.
    formats[ShortDate] = value == year.right(2) + month + day;
    formats[TimeOfDay] = (value.size() == 4 || value.size() == 6)
        && value.startsWith(hour + minute);
    formats[DateText] = value.contains(u' ' + hour + u':' + minute + u':')
        && value.contains(u' ' + day + u' ') && value.contains(year);
    return formats;
}

bool showsEpochTime(const QString &value, const TimeSpan &span)
{
    static const QRegularExpression epoch(uR"((?<!\d)(\d{10})(?:\d{3})?(?!\d))"_s);
    const qint64 seconds = epoch.match(value).captured(1).toLongLong();
    return seconds > 0 && seconds >= span.from / 1000 && seconds <= span.to / 1000;
}

// The formats in which a value shows the start or end of a span.
struct ShownTime
{
    TimeFormats local;
    TimeFormats utc;

    TimeFormats inAnyZone() const { return local | utc; }
};

// Rules out most values, such as UUIDs, without the costly conversion to local time. Each format of
// more than six characters has the year, which in any zone is that of the day before or after.
bool mayShowMoment(const QString &value, const QString &digits, Timestamp time)
{
    const QDate date = QDateTime::fromMSecsSinceEpoch(time, Qt::UTC).date();
    return value.size() <= 6 || digits.contains(QString::number(date.addDays(-1).year()))
        || digits.contains(QString::number(date.addDays(1).year()));
}

ShownTime shownTime(const QString &value, const TimeSpan &span)
{
    constexpr qsizetype longestValue = 100; // A longer text has more to say than the time.
    if (value.size() > longestValue)
        return {};
    const QString digits = digitsOf(value);
    if (digits.size() < 4)
        return {};
    ShownTime shown;
    shown.utc[EpochTime] = showsEpochTime(value, span);
    for (const Timestamp time : {span.from, span.to}) {
        if (!mayShowMoment(value, digits, time))
            continue;
        const QDateTime local = QDateTime::fromMSecsSinceEpoch(time);
        shown.local |= formatsOfMoment(value, digits, local);
        shown.utc |= formatsOfMoment(value, digits, local.toUTC());
    }
    return shown;
}

const QRegularExpression &uuidExpression()
{
    static const QRegularExpression uuid(
        uR"([[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12})"_s);
    return uuid;
}

QString withoutUuids(QString text)
{
    return text.replace(uuidExpression(), u"(UUID)"_s);
}

// Keeps all but the digits and the names of days and months.
QString formOf(QString text)
{
    static const QRegularExpression names(
        uR"(\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\b)"_s);
    for (QChar &c : text) {
        if (c.isDigit())
            c = u'0';
    }
    return text.remove(names);
}

QStringList wordsAndGaps(const QString &text)
{
    static const QRegularExpression boundary(
        uR"((?<=[[:alnum:]])(?![[:alnum:]])|(?<![[:alnum:]])(?=[[:alnum:]]))"_s);
    return withoutUuids(text).split(boundary, Qt::SkipEmptyParts);
}

// For each word that differs between two runs, the length of the beginning that they share.
using Stability = QList<std::optional<qsizetype>>;

// The result is empty if the runs have different numbers of words.
Stability stabilityOfWords(const RandomValue &value)
{
    const QStringList one = wordsAndGaps(value.first);
    const QStringList other = wordsAndGaps(value.second);
    if (one.size() != other.size())
        return {};

    const QString month = QDate::currentDate().toString(u"yyyyMM"_s);
    const QString epoch = QString::number(QDateTime::currentSecsSinceEpoch()).first(5);
    Stability stability(one.size());
    for (qsizetype at = 0; at < one.size(); ++at) {
        if (one[at] == other[at])
            continue;
        const bool isClock = one[at].contains(month) || one[at].contains(epoch);
        stability[at] = isClock ? 0
                                : std::ranges::mismatch(one[at], other[at]).in1 - one[at].begin();
    }
    return stability;
}

} // namespace

QString digitsOf(const QString &text)
{
    QString digits = text;
    return digits.removeIf([](QChar c) { return !c.isDigit(); });
}

bool showsTime(const QString &value, const TimeSpan &span)
{
    return shownTime(value, span).inAnyZone().any();
}

bool differsByRun(const QString &first, const TimeSpan &firstSpan, const QString &second,
                  const TimeSpan &secondSpan)
{
    if (first.size() != second.size())
        return false;
    const QString was = withoutUuids(first);
    const QString is = withoutUuids(second);
    if (was == is)
        return true;

    const ShownTime a = shownTime(was, firstSpan);
    const ShownTime b = shownTime(is, secondSpan);
    // Runs that start together share their clock, so only an edit can have changed the zone.
    const TimeFormats common = firstSpan.from == secondSpan.from
        ? (a.local & b.local) | (a.utc & b.utc)
        : a.inAnyZone() & b.inAnyZone();
    return common.any() && formOf(was) == formOf(is);
}

bool differsInValueOfInput(const QString &text, const QString &other, const QByteArray &input)
{
    if (text == other)
        return false;

    for (const auto &match : uuidExpression().globalMatch(text)) {
        if (!other.contains(match.captured()) && input.contains(match.captured().toUtf8()))
            return true;
    }
    return false;
}

QString RandomValue::mask(const QString &value, const RandomValue &ofOtherVersion) const
{
    const Stability own = stabilityOfWords(*this);
    const Stability other = stabilityOfWords(ofOtherVersion);
    QStringList words = wordsAndGaps(value);
    if (own.size() != words.size())
        return value;

    for (qsizetype at = 0; at < words.size(); ++at) {
        if (!own[at])
            continue;
        // A random part may be appended to data. The last few characters may agree by chance, and
        // more of them in one version than in the other. Both must be cut at the same place.
        constexpr qsizetype byChance = 5;
        const qsizetype theirs = other.value(at).value_or(*own[at]);
        const qsizetype shared = *own[at] - theirs < byChance ? std::min(*own[at], theirs)
                                                              : *own[at];
        words[at] = words[at].left(std::max<qsizetype>(0, shared - byChance)) + u'*';
    }
    return words.join(QString());
}

} // namespace millrace
