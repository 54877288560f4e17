// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Base64 for documents and images. Qt's functions convert one byte at a time, which is ten times
/// slower on a processor with AVX2. Nothing here can fail. Thread-safe.

#include <QByteArray>

#include <optional>

namespace millrace {

/// Equals QByteArray::toBase64() without options.
QByteArray encodeBase64(QByteArrayView bytes);
/// Equals QByteArray::fromBase64() without options, which skips all characters outside the
/// alphabet, including padding.
QByteArray decodeBase64(QByteArrayView text);

/// Decodes `text` if it is Base64 with the right padding, and has no other characters than line
/// breaks before that padding and after it. Returns nothing for any other text.
std::optional<QByteArray> decodeRegularBase64(QByteArrayView text);

/// Returns `bytes` as Base64 in lines of 76 characters (RFC 2045, section 6.8). Every line ends
/// with CRLF.
QByteArray mimeBase64(const QByteArray &bytes);

} // namespace millrace
