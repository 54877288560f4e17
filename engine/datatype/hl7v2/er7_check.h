// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Checks an HL7 v2 message as a whole, whatever has made it. Text that does not start with a
/// header segment is not taken for one, and passes. The warnings quote nothing of the message. The
/// functions are thread-safe.

#include "engine/model/diagnostics/diagnostic.h"
#include "engine/text/charset.h"

namespace millrace {

/// Returns the number of the first line of `message` that does not start with a segment's name and
/// the field separator, from 1, or else 0. Blank lines pass. CR and LF end a line, unless the
/// message uses a `segmentDelimiter` that has neither.
qsizetype firstBrokenLine(QByteArrayView message, QByteArrayView segmentDelimiter = "\r");

/// Returns a warning that names the firstBrokenLine() of a received `message` and the segment
/// before it, if there is such a line.
std::optional<Diagnostic> receivedLineWarning(QByteArrayView message,
                                              QByteArrayView segmentDelimiter);

/// Returns the number of the line that has the byte at `offset`, or 0 if `message` is not HL7.
qsizetype hl7LineAt(QByteArrayView message, qsizetype offset, QByteArrayView segmentDelimiter);

/// Returns the usual name of the first character set in MSH-18, which may be unknown. It is empty
/// if `message` declares none.
QByteArray declaredHl7Charset(QByteArrayView message);

/// Returns a warning if MSH-18 of the UTF-8 text `message` names a known character set in which it
/// has other bytes than in `used`. ASCII text passes.
std::optional<Diagnostic> declaredCharsetWarning(const QByteArray &message, const Charset &used);

} // namespace millrace
