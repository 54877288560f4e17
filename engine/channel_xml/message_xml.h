// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes the "XML serialized message" format of OIE, which its exports, its Data Pruner
/// and its REST API use. Reentrant.

#include "engine/model/config/property_tree.h"
#include "engine/model/message/message_document.h"

class QIODevice;

namespace millrace {

/// Returns `firstLine` and the following lines of `file` that belong to the same `<message>`.
QByteArray readMessageLines(const QByteArray &firstLine, QIODevice &file);

/// Parses one `<message>`. Credentials in Sent content are masked, and map values of unknown Java
/// classes become their XML. Fails with Invalid if the message is malformed or encrypted.
Result<MessageDocument> messageFromXml(const QByteArray &xml);

/// Like messageFromXml(), for the `<attachment>` elements in `list`.
Result<std::vector<Attachment>> attachmentsFromXml(const PropertyTree &list);
/// Returns whether `value` is the XML that stands for an object of an unknown Java class.
bool isUnknownJavaObject(const Value &value);

/// The place of a `<message>` in a file.
struct ListedMessage
{
    MessageId id = 0;
    qint64 offset = 0;
    qint64 size = 0;
};
/// Returns whether `file` continues with a `<list>`, as the REST API returns it.
bool isAtMessageList(QIODevice &file);
/// Reads the rest of `file`, and returns where its messages are, by ascending ID. The last one may
/// be cut off.
std::vector<ListedMessage> findListedMessages(QIODevice &file);

/// Returns a `<message>` that OIE can import, with a final line break. Streamed attachments must
/// have been loaded.
QByteArray messageToXml(const MessageDocument &document);

} // namespace millrace
