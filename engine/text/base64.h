// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace millrace {

/// Returns `bytes` as Base64 in lines of 76 characters (RFC 2045, section 6.8). Every line ends
/// with CRLF. Thread-safe.
QByteArray mimeBase64(const QByteArray &bytes);

} // namespace millrace
