// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the Base64 in a message, such as an embedded document. Any short word occurs in it by
/// chance, so a search for text skips it. The functions are thread-safe and cannot fail.

#include <QByteArray>

#include <vector>

namespace millrace {

/// A half-open range of bytes that are Base64.
struct Base64Run
{
    qsizetype start = 0;
    qsizetype end = 0;
    bool isPlain = true; ///< Whether it has neither line breaks nor escapes.
};

/// Shorter runs are usually identifiers, keys or checksums.
inline constexpr qsizetype minBase64Run = 256;
/// A run continues after a line break only from a line of at least this length.
inline constexpr qsizetype minBase64Line = 60;

/// Returns the runs of at least `minLength` Base64 characters of mixed case, in order. A run can be
/// divided into lines, and `+`, `/` and line breaks can be escaped as in JSON, XML, HL7 or a URL.
/// `minLength` must be at least 24.
std::vector<Base64Run> base64Runs(QByteArrayView content, qsizetype minLength = minBase64Run);
/// Returns `content` with an ellipsis in place of each run. So it is shorter if it had any.
QByteArray withoutBase64(const QByteArray &content);

} // namespace millrace
