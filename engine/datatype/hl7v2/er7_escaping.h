// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/hl7v2/er7.h"

namespace millrace {

/// Returns `value` with escape sequences for what would end its HL7 field: the `separator` and
/// line breaks. Those of wrapped Base64 are removed instead. Thread-safe.
QByteArray escapedWithinField(QByteArray value, const QByteArray &separator,
                              const QByteArray &escape, LineFeeds lineFeeds);

} // namespace millrace
