// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"

namespace millrace {

/// A file that a connector attaches to what it sends, like the script class of the same name.
struct AttachmentEntry
{
    QByteArray name;
    QByteArray content; ///< UTF-8 text or Base64, depending on the connector and `mimeType`.
    QByteArray mimeType;
};

/// Reads the list that the setting `attachmentsVariable` names, and expands its attachment tokens.
/// A missing variable is logged and counts as empty. Any other value fails with Invalid.
/// Thread-safe.
Result<std::vector<AttachmentEntry>> attachmentEntriesOf(const ConnectorContext &context,
                                                         const OutgoingMessage &message);

} // namespace millrace
