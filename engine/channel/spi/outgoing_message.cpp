// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/outgoing_message.h"

#include "engine/channel/spi/encoded_text.h"

namespace millrace {

Result<QByteArray> OutgoingMessage::encode(const QByteArray &text, const Charset &charset) const
{
    const EncodedText encoded(text, charset);
    if (!encoded.warning.isEmpty()) {
        if (const Result<void> allowed = warn(encoded.warning); !allowed)
            return allowed.error();
    }
    return encoded.bytes;
}

} // namespace millrace
