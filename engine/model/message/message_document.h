// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The lossless format of message exports and Data Pruner archives: one JSON object per line. See
/// app/cli/message_json.h for the display format. The functions are reentrant.

#include "engine/base/result.h"
#include "engine/model/message/message.h"

namespace millrace {

/// A message and the content of its attachments.
struct MessageDocument
{
    /// The raw content and source map of destinations derive from the source and are not written.
    Message message;
    std::vector<Attachment> attachments;
    QString serverId = {}; ///< The OIE server that has processed it, if that is known. Not written.
};

/// Returns one line of JSON, without a line break.
QByteArray messageToDocument(const MessageDocument &document);
/// Parses one line. Fails with Invalid if it is malformed, or Newer if a later version wrote it.
Result<MessageDocument> messageFromDocument(const QByteArray &line);

} // namespace millrace
