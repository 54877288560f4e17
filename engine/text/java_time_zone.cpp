// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java_time_zone.h"

#include "engine/base/literals.h"

#include <QDateTime>
#include <QLocale>

namespace millrace {

QTimeZone javaTimeZone(const QByteArray &id)
{
    if (id == "UTC" || id == "GMT" || id == "Z" || id == "UT")
        return QTimeZone::utc();
    if (id.startsWith("GMT+") || id.startsWith("GMT-"))
        return QTimeZone("UTC" + id.mid(3));
    if (id == QTimeZone::systemTimeZoneId())
        return QTimeZone::systemTimeZone();
    // Check first, because the constructor would also accept a POSIX rule.
    return QTimeZone::isTimeZoneIdAvailable(id) ? QTimeZone(id) : QTimeZone();
}

Timestamp instantOfLocalTime(qint64 localMillis, const QTimeZone &zone)
{
    const auto offsetAt = [&zone](Timestamp time) {
        return qint64(zone.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(time, Qt::UTC))) * 1000;
    };
    // The offsets one day earlier and one day later are the only candidates.
    constexpr qint64 day = 86'400'000;
    const qint64 before = offsetAt(localMillis - day);
    const qint64 after = offsetAt(localMillis + day);
    const bool beforeApplies = offsetAt(localMillis - before) == before;
    const bool afterApplies = offsetAt(localMillis - after) == after;
    return localMillis - (beforeApplies || !afterApplies ? before : after);
}

QString javaZoneName(const QDateTime &time, int letters)
{
    if (time.timeSpec() == Qt::UTC || time.timeZone() == QTimeZone::utc())
        return letters >= 4 ? u"Coordinated Universal Time"_s : u"UTC"_s;
    return letters >= 4 ? time.timeZone().displayName(time, QTimeZone::LongName, QLocale::c())
                        : time.timeZoneAbbreviation();
}

} // namespace millrace
