// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts and validates the primitive values of the strict HL7 parser. Thread-safe.

#include "engine/datatype/hl7v2/er7.h"
#include "engine/datatype/hl7v2_strict/structures.h"

namespace millrace {

/// A run of text, or a formatting command such as ".br", which v2.xml writes as `<escape>`.
struct Hl7TextRun
{
    QByteArray text;
    bool isCommand = false;
};
using Hl7Text = std::vector<Hl7TextRun>;

/// The attribute of a segment that arrived out of order and is to stay after its predecessor.
inline constexpr QByteArrayView misplacedAttribute = "misplaced";

/// Whether the white space around a value is part of it.
enum class Hl7Spacing { Trim, Preserve };

/// Returns Preserve for the fields that hold free text, NTE-3 and OBX-5.
Hl7Spacing spacingOfField(QByteArrayView segment, qsizetype field);

/// Returns `er7` up to the first component or subcomponent separator.
QByteArrayView firstHl7Value(QByteArrayView er7, const Er7Delimiters &delimiters);

/// Replaces the escape sequences for delimiters and separates the formatting commands. All other
/// sequences stay in the text.
Hl7Text decodeHl7Text(QByteArrayView er7, const Er7Delimiters &delimiters);

/// Returns `text` in ER7. Escape sequences that decodeHl7Text() leaves in the text are kept.
QByteArray encodeHl7Text(const Hl7Text &text, const Er7Delimiters &delimiters, Hl7Spacing spacing);

/// Returns what a value of the primitive `type` must be if `value` is not valid, or else an empty
/// string. It checks formats and lengths like OIE, but no code tables.
QString hl7ValueProblem(const Hl7Type &type, QByteArrayView value, QByteArrayView version);

} // namespace millrace
