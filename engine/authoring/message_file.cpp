// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/message_file.h"

#include "engine/text/charset.h"

namespace millrace::authoring {

QByteArray decodeMessageFile(const QByteArray &content, const ConnectorConfig &source)
{
    const PropertyTree &settings = source.properties;
    if (content.isValidUtf8() || settings.flag("binary", false)
        || settings.flag("dataTypeBinary", false))
        return content;
    const Result<Charset> charset = Charset::named(settings.string("charsetEncoding"));
    return charset ? charset->toUtf8(content) : content;
}

} // namespace millrace::authoring
