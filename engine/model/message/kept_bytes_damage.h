// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes damage to text, and names its place. The functions are thread-safe and cannot fail.

#include "engine/model/diagnostics/diagnostic.h"

namespace millrace {

/// Returns the field in which the `start` of a message ends, such as "PID-5". It is empty if that
/// is not a segment of HL7 v2.
QString hl7FieldAtEnd(QByteArrayView start);

/// Returns the diagnostic for a use of the kept bytes in `text`. `use` says who has used them, as
/// in "A script has read". In HL7, it names the first such field at or after the offset `from`.
Diagnostic keptBytesDamage(const QByteArray &text, const QString &use, qsizetype from = 0);

} // namespace millrace
