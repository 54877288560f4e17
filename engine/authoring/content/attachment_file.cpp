// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/attachment_file.h"

#include "engine/base/literals.h"

#include <QMimeDatabase>

namespace millrace::authoring {

namespace {

QByteArray withoutLineBreaks(QByteArray text)
{
    for (const char *lineBreak :
         {"\r", "\n", "\\.br\\", "\\X0D0A\\", "\\X0D\\", "\\X0A\\", "\\r", "\\n"})
        text.replace(lineBreak, "");
    return text.replace("\\/", "/").trimmed();
}

} // namespace

std::optional<QByteArray> decodedAttachment(const Attachment &attachment)
{
    constexpr qsizetype minFileBytes = 12;
    constexpr qsizetype sniffedBytes = 4096;
    const auto decoded = QByteArray::fromBase64Encoding(withoutLineBreaks(attachment.content),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded || decoded.decoded.size() < minFileBytes)
        return std::nullopt;

    // Only plain text, or data of an unknown type, can itself look like Base64.
    const QMimeDatabase types;
    const auto isSpecific = [](const QMimeType &type) {
        return type.isValid() && !type.isDefault() && type.name() != u"text/plain"
            && type.name() != u"text/csv";
    };
    const QByteArray start = decoded.decoded.left(sniffedBytes);
    const bool isFile = isSpecific(
                            types.mimeTypeForName(attachment.type.section(u';', 0, 0).trimmed()))
        || isSpecific(types.mimeTypeForData(start))
        || (decoded.decoded.isValidUtf8() && start.contains(' '));
    return isFile ? std::optional(*decoded) : std::nullopt;
}

} // namespace millrace::authoring
