// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the "XML serialized message" exports and Data Pruner archives of OIE. Reentrant.

#include "engine/model/message_document.h"

class QIODevice;

namespace millrace {

/// Returns `firstLine` and the following lines of `file` that belong to the same `<message>`.
QByteArray readMessageLines(const QByteArray &firstLine, QIODevice &file);

/// Parses one `<message>`. Credentials in Sent content are masked, and map values of unknown Java
/// classes become their XML. Fails with Invalid if the message is malformed or encrypted.
Result<MessageDocument> messageFromXml(const QByteArray &xml);

} // namespace millrace
