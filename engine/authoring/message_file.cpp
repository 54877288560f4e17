// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/message_file.h"

#include "engine/datatype/text_encoding.h"

namespace millrace::authoring {

QByteArray decodeMessageFile(const QByteArray &content, const ConnectorConfig &source)
{
    const std::optional<TextEncoding> encoding = TextEncoding::ofSource(source.properties);
    return encoding ? encoding->decode(content) : content;
}

} // namespace millrace::authoring
