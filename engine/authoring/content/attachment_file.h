// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/message.h"

#include <optional>

namespace millrace::authoring {

/// Returns the file that `attachment` holds as Base64 text, as it does when it was cut out of an
/// HL7 or JSON message. Line breaks may be escaped as in those formats.
///
/// Returns nothing if the attachment is streamed, is no Base64, or may be so only by chance, as
/// the text "NONE" is. Thread-safe.
std::optional<QByteArray> decodedAttachment(const Attachment &attachment);

} // namespace millrace::authoring
