// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_time_zone.h"

#include "engine/base/literals.h"
#include "engine/base/wall_clock.h"
#include "engine/text/java/calendar_days.h"

#include <QCache>
#include <QDateTime>
#include <QDeadlineTimer>
#include <QRegularExpression>

#include <unicode/locid.h>
#include <unicode/timezone.h>
#include <unicode/tznames.h>

#include <cstdlib>
#include <memory>

namespace millrace {

namespace {

QString fromIcu(const icu::UnicodeString &text)
{
    return text.isBogus() ? QString() : QString::fromUtf16(text.getBuffer(), text.length());
}

// Returns ICU's ID for a zone, which is empty if it does not know the zone.
icu::UnicodeString canonicalZoneId(const QByteArray &id)
{
    icu::UnicodeString canonical;
    UBool isSystemId = false;
    UErrorCode status = U_ZERO_ERROR;
    icu::TimeZone::getCanonicalID(icu::UnicodeString::fromUTF8(id.toStdString()), canonical,
                                  isSystemId, status);
    return U_SUCCESS(status) && isSystemId ? canonical : icu::UnicodeString();
}

QString gmtOffsetName(int seconds)
{
    const int minutes = std::abs(seconds) / 60;
    return QString::asprintf("GMT%c%02d:%02d", seconds < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

// These zones have no rules in Java, whereas newer zone databases make them aliases of places.
struct NamedOffset
{
    const char *id;
    int hours;
    const char *namesake; // A zone that has the same names.
};
constexpr NamedOffset namedOffsets[] = {{"GMT", 0, "Etc/GMT"},
                                        {"EST", -5, "America/New_York"},
                                        {"MST", -7, "America/Denver"},
                                        {"HST", -10, "Pacific/Honolulu"}};

// A zone without rules. Its comment holds the ID, since Qt rejects the IDs that it knows.
QTimeZone fixedZone(const QString &id, int seconds)
{
    return QTimeZone("Java/" + id.toUtf8(), seconds, id, id, QLocale::AnyTerritory, id);
}

QString icuZoneName(const icu::TimeZoneNames *names, const icu::UnicodeString &id,
                    UTimeZoneNameType type)
{
    icu::UnicodeString name;
    if (names)
        names->getDisplayName(id, type, UDate(QDateTime::currentMSecsSinceEpoch()), name);
    return fromIcu(name);
}

using ZoneNames = std::unique_ptr<const icu::TimeZoneNames>;
ZoneNames zoneNames(icu::TimeZoneNames *(*create)(const icu::Locale &, UErrorCode &))
{
    UErrorCode status = U_ZERO_ERROR;
    return ZoneNames(create(icu::Locale::getUS(), status));
}

// If Qt finds no file for a name such as CET, it takes the name for a POSIX rule with the offset 0.
bool comesFromDatabase(const QTimeZone &zone)
{
    return zone.isValid()
        && (zone.id().contains('/')
            || zone.previousTransition(QDateTime::currentDateTimeUtc()).atUtc.isValid());
}

QTimeZone databaseZone(const QByteArray &id)
{
    const QTimeZone zone(id);
    return comesFromDatabase(zone) ? zone : QTimeZone();
}

QTimeZone lookUpZone(const QByteArray &id)
{
    if (id == "UTC" || id == "Z" || id == "UT")
        return QTimeZone::utc();

    for (const NamedOffset &named : namedOffsets) {
        if (id == named.id)
            return fixedZone(QString::fromLatin1(id), named.hours * 3600);
    }

    static const QRegularExpression custom(uR"(\AGMT([+-])([01]?\d|2[0-3])(?::?([0-5]\d))?\z)"_s);
    if (const auto match = custom.match(QString::fromLatin1(id)); match.hasMatch()) {
        const int size = match.captured(2).toInt() * 3600 + match.captured(3).toInt() * 60;
        const int seconds = match.captured(1) == "-"_L1 ? -size : size;
        return fixedZone(gmtOffsetName(seconds), seconds);
    }

    if (id == QTimeZone::systemTimeZoneId()) {
        const QTimeZone system = QTimeZone::systemTimeZone();
        if (comesFromDatabase(system) || canonicalZoneId(id).isEmpty())
            return system;
    }

    // Check first, because the constructor would also accept a POSIX rule or "UTC+01:00".
    if (id.contains('/') && QTimeZone::isTimeZoneIdAvailable(id))
        return QTimeZone(id);

    const icu::UnicodeString canonical = canonicalZoneId(id);
    if (canonical.isEmpty())
        return {};

    // Aliases such as US/Eastern and PST may be missing from the system's database.
    QTimeZone zone = id.size() > 3 || id.endsWith("ET") ? databaseZone(id) : QTimeZone();
    if (!zone.isValid())
        zone = databaseZone(fromIcu(canonical).toUtf8());
    for (int i = 0; !zone.isValid() && i < icu::TimeZone::countEquivalentIDs(canonical); ++i) {
        const QByteArray other = fromIcu(icu::TimeZone::getEquivalentID(canonical, i)).toUtf8();
        if (QTimeZone::isTimeZoneIdAvailable(other))
            zone = QTimeZone(other);
    }

    const bool needsNoData = canonical == u"Etc/UTC" || canonical == u"Etc/GMT";
    return !zone.isValid() && needsNoData ? QTimeZone::utc() : zone;
}

// The zones that one thread has looked up.
struct KnownZones
{
    QByteArray variable;
    QDeadlineTimer expiry;
    QTimeZone system;
    QByteArray systemId;
    QCache<QByteArray, QTimeZone> byId{64};
};

KnownZones &knownZones()
{
    thread_local KnownZones known;
    // Unlike qgetenv(), this neither locks nor allocates. Only tests change the variable.
    const QByteArrayView variable(std::getenv("TZ"));
    if (variable != known.variable || known.expiry.hasExpired()) {
        known.variable = variable.toByteArray();
        known.expiry.setRemainingTime(std::chrono::seconds(1));
        known.system = QTimeZone::systemTimeZone();
        known.systemId = QTimeZone::systemTimeZoneId();
        if (!comesFromDatabase(known.system))
            known.system = lookUpZone(known.systemId);
        known.byId.clear();
    }
    return known;
}

} // namespace

QTimeZone defaultTimeZone()
{
    const QTimeZone fixed = fixedTimeZone();
    return fixed.isValid() ? fixed : knownZones().system;
}

QByteArray defaultTimeZoneId()
{
    const QTimeZone fixed = fixedTimeZone();
    return fixed.isValid() ? fixed.id() : knownZones().systemId;
}

QTimeZone javaTimeZone(const QByteArray &id)
{
    QCache<QByteArray, QTimeZone> &known = knownZones().byId;
    if (const QTimeZone *zone = known.object(id))
        return *zone;
    const QTimeZone zone = lookUpZone(id);
    if (zone.isValid())
        known.insert(id, new QTimeZone(zone));
    return zone;
}

QTimeZone zoneOfZoneId(const QByteArray &id)
{
    static const QRegularExpression offset(uR"(\A(?:UTC?)?([+-].+)\z)"_s);
    const QRegularExpressionMatch match = offset.match(QString::fromLatin1(id));
    return javaTimeZone(match.hasMatch() ? QByteArray("GMT" + match.captured(1).toLatin1()) : id);
}

Result<QTimeZone> installedTimeZone(const QByteArray &id)
{
    QTimeZone zone = javaTimeZone(id);
    if (zone.isValid() || canonicalZoneId(id).isEmpty())
        return zone;
    return Error{ErrorCode::Io,
                 u"This system has no data for the time zone %1. "
                 "Install or update the package tzdata."_s.arg(QString::fromUtf8(id))};
}

Result<QTimeZone> installedDefaultTimeZone()
{
    const QTimeZone zone = defaultTimeZone();
    return zone.isValid() ? zone : installedTimeZone(defaultTimeZoneId());
}

Result<void> checkDefaultTimeZone()
{
    // Only names are judged. TZ can also be a path, or a POSIX rule, which has an offset.
    static const QRegularExpression word(uR"(\A:?(?!(?:utc?|gmt|z|localtime)\z)([a-z_ ]+)\z)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const Result<QTimeZone> zone = installedDefaultTimeZone();
    const QByteArray single = word.match(qEnvironmentVariable("TZ")).captured(1).toUtf8();
    const QByteArray id = single.isEmpty() ? defaultTimeZoneId() : single;
    const bool isUnknown = single.isEmpty() ? zone.ok() && !zone->isValid() && id.indexOf('/') > 0
            && !id.contains(',') && !id.startsWith(":/")
                                            : canonicalZoneId(id).isEmpty();
    if (zone.ok() && !isUnknown)
        return {};
    return Error{ErrorCode::Invalid,
                 u"The time zone %1 was not found. Correct the variable TZ or the system's "
                 "setting, or install or update the package tzdata"_s.arg(QString::fromUtf8(id))};
}

Result<void> checkZoneName(QByteArrayView zoneId, int letters, QByteArrayView locale)
{
    // Only the abbreviation of UTC is the same in all languages.
    if (locale == "en" || locale == "en_US"
        || (letters < 4 && (zoneId == "UTC" || zoneId == "Etc/UTC")))
        return {};
    return Error{ErrorCode::Exhausted, u"time zones have names only in US English"_s};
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

int daylightSavings(const QTimeZone &zone)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    int seconds = 0;
    for (int months = 0; months < 12; months += 3)
        seconds = std::max(seconds, std::abs(zone.daylightTimeOffset(now.addMonths(months))));
    return seconds * 1000;
}

QString javaZoneName(const QTimeZone &zone, QTimeZone::TimeType type, int letters)
{
    const bool isLong = letters >= 4;
    const bool isDaylight = type == QTimeZone::DaylightTime;
    if (zone.id() == "UTC" || zone.id() == "Etc/UTC")
        return isLong ? u"Coordinated Universal Time"_s : u"UTC"_s;
    const bool isFixed = zone.id().startsWith("Java/");
    if (isFixed && (zone.comment().size() > 3 || (!isLong && !isDaylight)))
        return zone.comment();

    // ICU's objects are immutable and slow to create. CLDR has few abbreviations, so Java adds
    // those that the zone database used to have.
    static const ZoneNames cldr = zoneNames(icu::TimeZoneNames::createInstance);
    static const ZoneNames tzdb = zoneNames(icu::TimeZoneNames::createTZDBInstance);
    icu::UnicodeString id = canonicalZoneId(zone.id());
    for (const NamedOffset &named : namedOffsets) {
        if (isFixed && zone.comment() == QLatin1String(named.id))
            id = canonicalZoneId(named.namesake);
    }
    const UTimeZoneNameType nameType = isLong
        ? (isDaylight ? UTZNM_LONG_DAYLIGHT : UTZNM_LONG_STANDARD)
        : (isDaylight ? UTZNM_SHORT_DAYLIGHT : UTZNM_SHORT_STANDARD);
    QString name = icuZoneName(cldr.get(), id, nameType);
    if (name.isEmpty())
        name = icuZoneName(tzdb.get(), id, nameType);
    // ICU lacks the abbreviations of the two summer times that belong to a single zone.
    if (name.isEmpty() && isDaylight && !isLong)
        name = fromIcu(id) == "Europe/London"_L1 ? u"BST"_s
            : fromIcu(id) == "Europe/Dublin"_L1  ? u"IST"_s
                                                 : QString();
    if (!name.isEmpty())
        return name;
    return gmtOffsetName(zone.standardTimeOffset(QDateTime::currentDateTimeUtc())
                         + (isDaylight ? daylightSavings(zone) / 1000 : 0));
}

QString javaZoneName(const QDateTime &time, int letters)
{
    bool isDaylight = time.toMSecsSinceEpoch() >= days::firstZoneRule && time.isDaylightTime();
    // The zone database may describe Ireland's winter as a negative daylight saving time.
    if (time.timeZone().id() == "Europe/Dublin")
        isDaylight = time.offsetFromUtc() > 0;
    return javaZoneName(time.timeZone(),
                        isDaylight ? QTimeZone::DaylightTime : QTimeZone::StandardTime, letters);
}

} // namespace millrace
