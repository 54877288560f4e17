// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_encoding.h"

#include "engine/base/literals.h"
#include "engine/text/charset.h"

#include <QByteArrayList>
#include <QStringConverter>

#include <algorithm>

namespace millrace {

namespace {

// The encoding that the XML declaration names, in lower case; "utf-8" where it names none.
QByteArray declaredEncoding(const QByteArray &xml)
{
    const qsizetype end = xml.startsWith("<?xml") ? xml.indexOf("?>") : -1;
    const QByteArray declaration = xml.left(std::max<qsizetype>(end, 0));
    const qsizetype at = declaration.indexOf("encoding");
    const QByteArrayList parts = at < 0 ? QByteArrayList()
                                        : declaration.mid(at, 100).replace('\'', '"').split('"');
    return parts.size() > 1 ? parts[1].toLower() : QByteArray("utf-8");
}

} // namespace

Result<QByteArray> xmlToUtf8(const QByteArray &xml, const QString &subject,
                             const QByteArray &externalCharset)
{
    QString name = QString::fromLatin1(externalCharset.isEmpty() ? declaredEncoding(xml)
                                                                 : externalCharset.toLower());
    if (const auto marked = QStringConverter::encodingForData(xml)) // XmlReader skips the mark.
        name = QString::fromLatin1(QStringConverter::nameForEncoding(*marked));
    const std::optional<Charset> charset = name == "us-ascii"_L1 ? Charset() : Charset::find(name);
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
