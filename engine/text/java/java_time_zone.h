// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Java's rules for time zones, on top of QTimeZone. Thread-safe.

#include "engine/base/ids.h"
#include "engine/base/result.h"

#include <QTimeZone>

namespace millrace {

/// Returns the system's zone without looking at the disk each time, as Qt does. A change of the
/// variable TZ has an effect at once, and a change of the system's setting within a second.
/// During a test, it is the zone of its SimulatedClock instead.
QTimeZone defaultTimeZone();
/// Returns the ID of the system's zone in the same way.
QByteArray defaultTimeZoneId();

/// Returns the zone for a Java zone ID: an IANA name, "UTC", "GMT", "Z" or an offset such as
/// "GMT+02:00". Returns an invalid zone for an unknown ID.
QTimeZone javaTimeZone(const QByteArray &id);
/// Like javaTimeZone(), and also reads the offsets of java.time's ZoneId, such as "+02:00" and
/// "UTC-5". Unlike QTimeZone, it takes no other word for a zone.
QTimeZone zoneOfZoneId(const QByteArray &id);
/// Like javaTimeZone(), but fails with ErrorCode::Io and names the remedy if the zone exists and
/// only its data is missing from the system. Qt would treat such a zone as UTC.
Result<QTimeZone> installedTimeZone(const QByteArray &id);
/// Like defaultTimeZone(), but fails as installedTimeZone() does.
Result<QTimeZone> installedDefaultTimeZone();
/// Fails with Invalid if the default zone is misspelled or not installed. Qt and the C library use
/// UTC in its place, and do not say so.
Result<void> checkDefaultTimeZone();

/// Returns the instant at which the clocks of `zone` show `localMillis`, a local time encoded as
/// if it were UTC. As in java.time, a skipped time moves forward by the length of the gap, and a
/// repeated time means its first occurrence.
Timestamp instantOfLocalTime(qint64 localMillis, const QTimeZone &zone);

/// Returns the English name of the zone of `time` for a pattern of `letters` times 'z': an
/// abbreviation such as "EST", or the full name for four or more.
QString javaZoneName(const QDateTime &time, int letters);
/// Fails with ErrorCode::Exhausted if that name may be another one in the locale with this ID.
Result<void> checkZoneName(QByteArrayView zoneId, int letters, QByteArrayView locale);

} // namespace millrace
