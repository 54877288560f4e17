// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/changing_values.h"

#include "engine/base/literals.h"

#include <QDateTime>
#include <QRegularExpression>

namespace millrace {

namespace {

QString twoDigits(int number)
{
    return QString::number(number % 100).rightJustified(2, u'0');
}

bool showsMoment(const QString &value, const QString &digits, const QDateTime &moment)
{
    const QDate date = moment.date();
    const QTime time = moment.time();
    const QString year = QString::number(date.year());
    const QString month = twoDigits(date.month());
    const QString day = twoDigits(date.day());
    const QString hour = twoDigits(time.hour());
    const QString minute = twoDigits(time.minute());
    for (const QString &stamp : {year + month + day, day + month + year, month + day + year}) {
        const qsizetype at = digits.indexOf(stamp);
        // Another time of that day is data.
        const QString rest = digits.mid(at + stamp.size());
        if (at >= 0 && (rest.size() < 4 || rest.startsWith(hour + minute)))
            return true;
    }
    // As in X12's envelope, and in the text of a Java or JavaScript date.
    return value == year.right(2) + month + day
        || ((value.size() == 4 || value.size() == 6) && value.startsWith(hour + minute))
        || (value.contains(u' ' + hour + u':' + minute + u':') && value.contains(u' ' + day + u' ')
            && value.contains(year));
}

bool showsEpochTime(const QString &value, const TimeSpan &span)
{
    static const QRegularExpression epoch(uR"((?<!\d)(\d{10})(?:\d{3})?(?!\d))"_s);
    const qint64 seconds = epoch.match(value).captured(1).toLongLong();
    return seconds > 0 && seconds >= span.from / 1000 && seconds <= span.to / 1000;
}

QString withoutUuids(QString text)
{
    static const QRegularExpression uuid(
        uR"([[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12})"_s);
    return text.replace(uuid, u"(UUID)"_s);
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

} // namespace

QString digitsOf(const QString &text)
{
    QString digits = text;
    return digits.removeIf([](QChar c) { return !c.isDigit(); });
}

bool showsTime(const QString &value, const TimeSpan &span)
{
    constexpr qsizetype longestValue = 100; // A longer text has more to say than the time.
    if (value.size() > longestValue)
        return false;
    const QString digits = digitsOf(value);
    if (digits.size() < 4)
        return false;
    for (const Timestamp time : {span.from, span.to}) {
        const QDateTime local = QDateTime::fromMSecsSinceEpoch(time);
        if (showsMoment(value, digits, local) || showsMoment(value, digits, local.toUTC()))
            return true;
    }
    return showsEpochTime(value, span);
}

bool differsByRun(const QString &first, const TimeSpan &firstSpan, const QString &second,
                  const TimeSpan &secondSpan)
{
    if (first.size() != second.size())
        return false;
    return (showsTime(first, firstSpan) && showsTime(second, secondSpan)
            && formOf(first) == formOf(second))
        || withoutUuids(first) == withoutUuids(second);
}

} // namespace millrace
