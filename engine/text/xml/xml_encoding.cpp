// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_encoding.h"

#include "engine/base/literals.h"
#include "engine/text/charset.h"

#include <QByteArrayList>
#include <QStringConverter>

#include <algorithm>

namespace millrace {

// QXmlStreamReader stops at an encoding that Qt lacks, without naming it.
QByteArray declaredXmlEncoding(QByteArrayView xml)
{
    if (!xml.startsWith("<?xml"))
        return {};
    const QByteArrayView declaration = xml.first(std::max<qsizetype>(xml.indexOf("?>"), 0));
    const qsizetype at = declaration.indexOf("encoding");
    if (at < 0)
        return {};
    constexpr qsizetype maxLength = 100;
    QByteArray rest = declaration.sliced(at).toByteArray().left(maxLength);
    return rest.replace('\'', '"').split('"').value(1).toLower();
}

Result<QByteArray> xmlToUtf8(const QByteArray &xml, const QString &subject,
                             const QByteArray &externalCharset)
{
    QString name = QString::fromLatin1(externalCharset.isEmpty() ? declaredXmlEncoding(xml)
                                                                 : externalCharset.toLower());
    if (const auto marked = QStringConverter::encodingForData(xml)) // XmlReader skips the mark.
        name = QString::fromLatin1(QStringConverter::nameForEncoding(*marked));
    const bool isUtf8 = name.isEmpty() || name == "us-ascii"_L1;
    const std::optional<Charset> charset = isUtf8 ? Charset() : Charset::find(name);
    if (!charset)
        return Error{ErrorCode::Invalid,
                     u"%1's encoding \"%2\" is not supported"_s.arg(subject, name)};
    CharsetDecoder decoder(*charset);
    const QByteArray utf8 = decoder.decode(xml, CharsetDecoder::Chunk::Last);
    if (decoder.hasError())
        return Error{
            ErrorCode::Invalid,
            u"%1 is not in the encoding %2"_s.arg(subject, QString::fromLatin1(charset->name()))};
    return utf8;
}

} // namespace millrace
