// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/base64.h"

#include <algorithm>

namespace millrace {

QByteArray mimeBase64(const QByteArray &bytes)
{
    constexpr qsizetype lineLength = 76;
    const QByteArray encoded = bytes.toBase64();
    QByteArray out;
    out.reserve(encoded.size() + 2 * (encoded.size() / lineLength + 1));
    for (qsizetype at = 0; at < encoded.size(); at += lineLength) {
        out.append(encoded.constData() + at, std::min(lineLength, encoded.size() - at));
        out.append("\r\n");
    }
    return out;
}

} // namespace millrace
