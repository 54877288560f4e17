// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes the structure of message content for viewers, with the tokenizers and delimiter rules
/// of the engine's data types.
///
/// Content is UTF-8 and may be malformed or cut off. The functions are thread-safe and take linear
/// time, so large content belongs on a worker thread.

#include "engine/model/config/channel_config.h"
#include "engine/model/message/data_format.h"
#include "engine/model/message/outline.h"

namespace millrace {

/// The syntax of a text together with the settings that define its delimiters.
struct TextFormat
{
    /// Converts implicitly from TextKind, because only Records needs a data type.
    TextFormat(TextKind textKind = TextKind::Plain) : kind(textKind) {}

    /// Returns the layout of the data type if the text has records.
    RecordLayout records() const;

    TextKind kind;
    DataTypeConfig dataType; ///< Used for Records, and for the segment delimiter of Hl7.
    ContentDirection direction = ContentDirection::Inbound;
};

namespace authoring {

/// Detects the syntax from the start of `content`. The data type's name, which may be empty,
/// decides only where the content does not.
TextKind textKindOf(const QByteArray &content, const QString &dataType);

/// Returns the structure of `content` with at most `maxNodes` nodes. Plain text has only a root.
/// Syntax errors and invalid settings for Records are reported in Outline::error. Exceeding
/// `maxNodes` or 500 levels sets Outline::isTruncated. HL7 v2 fills Outline::fields instead,
/// with at most `maxNodes` values.
Outline outline(const QByteArray &content, const TextFormat &format, size_t maxNodes);

/// Returns all HL7 v2 values of ER7 or XML content in document order, with byte ranges. Other
/// content has none.
std::vector<FieldRange> hl7Fields(const QByteArray &content, const TextFormat &format);

/// Returns XML character data with its references replaced. Malformed ones are kept as written.
QString plainXmlText(const QString &text);

} // namespace authoring
} // namespace millrace
