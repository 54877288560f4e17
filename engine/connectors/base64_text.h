// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/text/base64.h"

namespace millrace {

/// Decodes Base64, the form in which binary data passes through a channel. Ignores whitespace,
/// and accepts the URL-safe alphabet, as OIE does. Returns nothing if `text` is not valid Base64.
inline std::optional<QByteArray> bytesFromBase64(const QByteArray &text)
{
    if (std::optional<QByteArray> bytes = decodeRegularBase64(text))
        return bytes;
    const QByteArray compact = text.simplified().replace(' ', "");
    auto decoded = QByteArray::fromBase64Encoding(compact, QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded && !text.trimmed().contains(' ')) { // Words with hyphens are not Base64.
        decoded = QByteArray::fromBase64Encoding(
            compact, QByteArray::Base64UrlEncoding | QByteArray::AbortOnBase64DecodingErrors);
    }
    return decoded ? std::optional(*decoded) : std::nullopt;
}

} // namespace millrace
