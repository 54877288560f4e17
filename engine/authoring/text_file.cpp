// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/text_file.h"

#include "engine/base/literals.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/charset.h"

namespace millrace::authoring {

Result<QByteArray> decodeTextFile(const QByteArray &bytes, const QString &encoding)
{
    const Result<Charset> chosen = Charset::named(encoding);
    if (!chosen)
        return Error{ErrorCode::Invalid, u"The encoding \"%1\" is unknown"_s.arg(encoding)};
    const Charset charset = Charset::ofByteOrderMark(bytes).value_or(*chosen);
    const std::optional<QByteArray> text = charset.decode(bytes);

    // ASCII in UTF-16 is well-formed in most encodings, but no text has NUL.
    if (!text || text->contains('\0')) {
        return Error{ErrorCode::Invalid,
                     u"The file is not in %1"_s.arg(QString::fromLatin1(charset.name()))};
    }
    return withoutByteOrderMark(*text);
}

bool isPropertiesFile(const QString &fileName)
{
    return fileName.endsWith(u".properties", Qt::CaseInsensitive);
}

} // namespace millrace::authoring
