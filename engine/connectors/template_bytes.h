// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/outgoing_message.h"
#include "engine/connectors/base64_text.h"

namespace millrace {

/// Returns the bytes to send for `text`, a rendered template of `message`. Fails with Invalid if
/// binary data is not Base64, or as OutgoingMessage::encode() does.
inline Result<QByteArray> templateBytes(const OutgoingMessage &message, const QByteArray &text,
                                        ContentForm form, const TextEncoding &encoding)
{
    if (form == ContentForm::Text)
        return message.encode(text, encoding);
    if (const std::optional<QByteArray> bytes = bytesFromBase64(text))
        return *bytes;
    return Error{ErrorCode::Invalid, u"the template is not base64"_s};
}

} // namespace millrace
