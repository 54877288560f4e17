// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/text_encoding.h"

namespace millrace {

/// Text as it is sent to a peer. Destinations use OutgoingMessage::encode() instead.
struct EncodedText
{
    /// Encodes `utf8`. If that is damage, `bytes` is the best effort: characters that `encoding`
    /// lacks become '?', and kept bytes stay as they arrived.
    EncodedText(const QByteArray &utf8, const TextEncoding &encoding);

    /// Returns `warning` for the reply of a listener, which is sent in any case.
    std::optional<Diagnostic> replyWarning() const;

    Charset charset;
    QByteArray bytes;
    /// Set if `bytes` is damaged, or MSH-18 declares another charset. Store it with the message.
    std::optional<Diagnostic> warning;
};

} // namespace millrace
