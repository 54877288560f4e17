// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace::ui {

/// The name of the EDI data type in channel files.
inline constexpr QLatin1String ediTypeName("EDI/X12");

/// Returns the name of an X12 segment that health care transactions use, such as "Claim
/// Information" for "CLM", or else an empty string. Names are not translated. Thread-safe.
QString x12SegmentName(QStringView id);
/// Likewise for an element of the envelope, from 1. Of any other, it returns the segment's name.
QString x12ElementName(QStringView id, int number);

} // namespace millrace::ui
