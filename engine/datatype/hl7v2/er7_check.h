// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Checks an HL7 v2 message as a whole, whatever has made it. Text that does not start with a
/// header segment is not taken for one, and passes. The warnings quote nothing of the message. The
/// functions are thread-safe.

#include "engine/text/charset.h"

namespace millrace {

/// Returns a warning about the first line of `message` that does not start with a segment's name
/// and the field separator, or that contains a tag such as `</PID.3.1>`, or an empty string. Blank
/// lines pass. CR and LF end a line, unless the message uses a `segmentDelimiter` that has neither.
QString brokenSegmentWarning(QByteArrayView message, QByteArrayView segmentDelimiter = "\r");

/// Returns a warning if `text`, which may have any format, contains a tag such as `</PID.3.1>`
/// without that of its field, or an empty string. In XML, only escaped tags count.
QString strayComponentWarning(QByteArrayView text);

/// Returns a warning if MSH-18 of the UTF-8 text `message` names a known character set in which it
/// has other bytes than in `used`, or an empty string. ASCII text passes.
QString declaredCharsetWarning(const QByteArray &message, const Charset &used);

} // namespace millrace
