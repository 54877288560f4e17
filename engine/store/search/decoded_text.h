// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Removes the escapes of JSON, XML and HL7 v2 from a text of any format, so that a search for
/// Müller finds `M\u00fcller`. Unlike a parser, this leaves a malformed escape as it is. All text
/// is UTF-8. The functions are thread-safe and cannot fail.

#include <QByteArrayList>

namespace millrace {

/// Returns `text` without one level of escapes, once for each of the three kinds that it has.
QByteArrayList decodedForms(const QByteArray &text);
/// Returns whether decoding `text`, also twice, may give letters or digits that it lacks. Escaped
/// punctuation and line breaks are common, and do not count.
bool hasEscapedLetters(QByteArrayView text);
/// Decodes sequences such as `\T\` and `\XFC\`, for the usual delimiters.
QByteArray withoutHl7Escapes(const QByteArray &text);
/// Removes the line breaks of an X12 interchange that is wrapped at a fixed width. Any other text
/// is returned unchanged.
QByteArray withoutX12Wrapping(const QByteArray &text);

} // namespace millrace
