// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The formats between which a row converts dates. Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// These keep the precision of a value and its own offset, and add none.
inline const QString hl7DateFormat = QStringLiteral("HL7");
inline const QString isoDateTimeFormat = QStringLiteral("ISO");
/// This drops the time.
inline const QString isoDateFormat = QStringLiteral("ISO date");
/// As FHIR's dateTime. A time without an offset gets that of MSH-7, or else of Table::zone.
inline const QString isoOffsetFormat = QStringLiteral("ISO with offset");
/// Likewise, as FHIR's instant. A date without a time cannot be converted.
inline const QString isoInstantFormat = QStringLiteral("ISO instant");

/// Returns those five, in the order in which a form lists them.
QStringList namedDateFormats();

/// Fails with Invalid, saying why, unless `format` is one of those or a pattern of yyyy, yy, MMMM,
/// MMM, MM, M, dd, d, HH, H, hh, h, a, mm, ss, SSS, Z and XXX. Other letters need apostrophes.
Result<void> checkDateFormat(const QString &format);

/// Returns whether `conversion` writes each time with an offset.
bool needsOffset(const Conversion &conversion);

/// Returns whether one of `rows`, at any depth, may have to take an offset from Table::zone.
bool needsZone(const std::vector<Row> &rows);

} // namespace millrace::authoring::mapping
