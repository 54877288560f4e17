// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What connectors need to pass attachments to a channel; see docs/reference/message_processing.md.

#include <QByteArray>
#include <QString>

namespace millrace {

/// The flag that makes a source stream its input as an attachment. Validation then requires the
/// channel to store attachments.
inline constexpr char streamingKey[] = "streaming/enabled";

/// Returns the token for attachment `id` of the current message.
QByteArray localAttachmentToken(const QString &id);

} // namespace millrace
