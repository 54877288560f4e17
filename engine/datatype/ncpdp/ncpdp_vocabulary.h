// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Maps NCPDP codes to XML element names and back. Returned views point into static tables or into
/// the argument. The functions cannot fail and are thread-safe.

#include <QByteArray>

namespace millrace {

/// A version of the Telecommunication standard. Versions other than D.0 are treated as 5.1.
enum class NcpdpVersion { V51, D0 };

/// Maps a code such as "B1" to "Billing". Returns an unknown code unchanged.
QByteArrayView ncpdpTransactionName(QByteArrayView code);

/// Maps an ID such as "AM07" to "Claim". Returns an unknown ID unchanged.
QByteArrayView ncpdpSegmentName(QByteArrayView id, NcpdpVersion version);
/// Reverses ncpdpSegmentName().
QByteArrayView ncpdpSegmentId(QByteArrayView name, NcpdpVersion version);

/// Maps an ID such as "C2" to "CardholderId". An unknown ID "ZZ" gives "ZZ_field".
QByteArray ncpdpFieldName(QByteArrayView id, NcpdpVersion version);
/// Reverses ncpdpFieldName(). Returns an unknown name unchanged.
QByteArrayView ncpdpFieldId(QByteArrayView name, NcpdpVersion version);

/// Returns whether the field may repeat within a field whose name ends in "Count".
bool ncpdpFieldRepeats(QByteArrayView name, NcpdpVersion version);

} // namespace millrace
