// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <optional>

namespace millrace {

/// Decodes Base64, the form in which binary data passes through a channel. Ignores whitespace.
/// Returns nothing if `text` is not valid Base64.
inline std::optional<QByteArray> bytesFromBase64(const QByteArray &text)
{
    const auto decoded = QByteArray::fromBase64Encoding(text.simplified().replace(' ', ""),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? std::optional(*decoded) : std::nullopt;
}

} // namespace millrace
