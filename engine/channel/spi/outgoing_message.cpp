// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/outgoing_message.h"

#include "engine/channel/spi/encoded_text.h"

namespace millrace {

Result<QByteArray> OutgoingMessage::encode(const QByteArray &text,
                                           const TextEncoding &encoding) const
{
    const EncodedText encoded(text, encoding);
    if (encoded.warning)
        RETURN_IF_ERROR(warn(*encoded.warning));
    return encoded.bytes;
}

} // namespace millrace
