// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/filter_time.h"

#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace {

namespace {

FilterTimeSpan between(const QDateTime &start, const QDateTime &end)
{
    return {start.toMSecsSinceEpoch(), end.toMSecsSinceEpoch()};
}

FilterTimeSpan dayOf(QDate date)
{
    return between(date.startOfDay(), date.addDays(1).startOfDay());
}

// When the clocks go back, a local time occurs twice, and Qt may choose either.
Timestamp firstOccurrenceOf(const QDateTime &local)
{
    const Timestamp time = local.toMSecsSinceEpoch();
    const int offsetBefore = QDateTime::fromMSecsSinceEpoch(time - 3 * 3'600'000).offsetFromUtc();
    const Timestamp earlier = time - 1000LL * (offsetBefore - local.offsetFromUtc());
    return earlier < time && QDateTime::fromMSecsSinceEpoch(earlier).time() == local.time()
        ? earlier
        : time;
}

// The span matches the precision: a minute for "10:15", a second for "10:15:30", a millisecond with
// a fraction.
std::optional<FilterTimeSpan> timeOn(QDate date, const QString &text)
{
    struct Form
    {
        const char *format;
        qint64 millis;
    };
    for (const Form &form : {Form{"H:m", 60'000}, Form{"H:m:s", 1000}, Form{"H:m:s.z", 1}}) {
        const QTime time = QTime::fromString(text, QLatin1String(form.format));
        if (time.isValid()) {
            const Timestamp start = firstOccurrenceOf(QDateTime(date, time));
            return FilterTimeSpan{start, start + form.millis};
        }
    }
    return std::nullopt;
}

std::optional<FilterTimeSpan> dateOf(const QString &text)
{
    if (const QDate day = QDate::fromString(text, u"yyyy-M-d"_s); day.isValid())
        return dayOf(day);
    if (const QDate month = QDate::fromString(text, u"yyyy-M"_s); month.isValid())
        return between(month.startOfDay(), month.addMonths(1).startOfDay());
    if (const QDate year = QDate::fromString(text, u"yyyy"_s); year.isValid())
        return between(year.startOfDay(), year.addYears(1).startOfDay());
    return std::nullopt;
}

// Parses a relative time such as "2h".
std::optional<FilterTimeSpan> agoOf(const QString &text, const QDateTime &now)
{
    static const QRegularExpression form(u"^(\\d{1,6})([smhdw])$"_s);
    const QRegularExpressionMatch match = form.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    const qint64 count = match.captured(1).toLongLong();
    const QChar unit = match.captured(2)[0];
    const QDateTime then = unit == QLatin1Char('d') ? now.addDays(-count)
        : unit == QLatin1Char('w') ? now.addDays(-7 * count)
                                   : now.addSecs(-count
                                                 * (unit == QLatin1Char('s')       ? 1
                                                        : unit == QLatin1Char('m') ? 60
                                                                                   : 3600));
    return between(then, then);
}

} // namespace

std::optional<FilterTimeSpan> readTimeSpan(const QString &written, const QDateTime &now)
{
    const QString text = written.trimmed().toLower();
    for (const auto &[word, days] : {std::pair("today"_L1, 0), {"yesterday"_L1, -1}}) {
        const QDate day = now.date().addDays(days);
        if (text == word)
            return dayOf(day);
        if (text.section(u' ', 0, 0) == word)
            return timeOn(day, text.sliced(word.size()).trimmed());
    }
    if (text == QLatin1String("now"))
        return between(now, now);
    if (const auto ago = agoOf(text, now))
        return ago;
    if (const auto date = dateOf(text))
        return date;
    if (text.endsWith(u'z')) {
        const QDateTime utc = QDateTime::fromString(text.toUpper(), Qt::ISODateWithMs);
        return utc.isValid() ? std::optional(between(utc, utc)) : std::nullopt;
    }

    static const QRegularExpression gap(u"[ t]+"_s);
    const qsizetype at = text.indexOf(gap);
    if (at < 0)
        return timeOn(now.date(), text);

    const QDate day = QDate::fromString(text.first(at), u"yyyy-M-d"_s);
    return day.isValid() ? timeOn(day, text.sliced(at).remove(QLatin1Char('t')).trimmed())
                         : std::nullopt;
}

QString timeSpanExamples()
{
    return QCoreApplication::translate(
        "MessageFilter",
        "today, yesterday, 2026-11-30, \"2026-11-30 10:15\", 10:15, or an age such as 30m, 2h, 7d");
}

} // namespace millrace
