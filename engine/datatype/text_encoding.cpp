// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/text_encoding.h"

#include "engine/base/literals.h"
#include "engine/datatype/hl7v2/er7_check.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/kept_bytes.h"
#include "engine/text/xml/xml_encoding.h"

#include <QStringConverter>

#include <algorithm>

namespace millrace {

namespace {

bool isAsciiByte(char byte)
{
    return uchar(byte) < 0x80;
}

bool startsWithDeclaration(QByteArrayView text)
{
    return text.startsWith("MSH") || text.startsWith("FHS") || text.startsWith("BHS")
        || text.startsWith("<?x");
}

// Returns the encoding that a byte order mark gives. Without a mark, a declaration in UTF-16 or
// UTF-32 shows its own byte order (XML 1.0, appendix F).
std::optional<Charset> charsetOfStart(QByteArrayView bytes)
{
    if (std::optional<Charset> marked = Charset::ofByteOrderMark(bytes))
        return marked;

    constexpr qsizetype headBytes = 12;
    const QByteArrayView head = bytes.first(std::min(bytes.size(), headBytes));
    if (!head.contains('\0'))
        return std::nullopt;
    using enum QStringConverter::Encoding;
    for (const QStringConverter::Encoding wide : {Utf16LE, Utf16BE, Utf32LE, Utf32BE}) {
        if (startsWithDeclaration(QString(QStringDecoder(wide).decode(head)).toLatin1()))
            return Charset::find(QString::fromLatin1(QStringConverter::nameForEncoding(wide)));
    }
    return std::nullopt;
}

// Most bytes are well-formed in UTF-16, and UTF-16 is well-formed in most other encodings. So
// between these, only the start tells.
bool startsAsWideText(const QByteArray &bytes, const Charset &other)
{
    const std::optional<Charset> shown = charsetOfStart(bytes);
    if (!shown || !shown->isWide())
        return false;
    constexpr qsizetype headBytes = 8;
    const QByteArray head = bytes.left(headBytes);
    return withoutByteOrderMark(shown->toUtf8(head)) != withoutByteOrderMark(other.toUtf8(head));
}

bool startsAsNarrowText(QByteArrayView bytes)
{
    return bytes.startsWith(byteOrderMark) || startsWithDeclaration(bytes);
}

} // namespace

Result<TextEncoding> TextEncoding::named(const QString &name)
{
    if (name.trimmed() == QLatin1StringView(encodingAsDeclared))
        return asDeclared();
    ASSIGN_OR_RETURN(const Charset charset, Charset::named(name));
    return TextEncoding(charset);
}

Result<TextEncoding> TextEncoding::from(const PropertyTree &properties, QByteArrayView key,
                                        const QByteArray &defaultValue)
{
    const QString name = QString::fromUtf8(encodingValue(properties, key, defaultValue)).trimmed();
    Result<TextEncoding> encoding = named(name);
    if (!encoding) {
        return Error{ErrorCode::Invalid,
                     u"%1: unknown character set \"%2\""_s.arg(QString::fromLatin1(key), name)};
    }
    return encoding;
}

std::optional<TextEncoding> TextEncoding::ofSource(const PropertyTree &properties)
{
    if (properties.flag("binary", false) || properties.flag("dataTypeBinary", false))
        return std::nullopt;
    for (const char *key : {"charsetEncoding", requestEncodingKey}) {
        if (properties.find(key) == nullptr)
            continue;
        if (const Result<TextEncoding> encoding = from(properties, key))
            return *encoding;
    }
    return std::nullopt;
}

TextEncoding TextEncoding::asDeclared()
{
    TextEncoding encoding;
    encoding.m_kind = Kind::AsDeclared;
    return encoding;
}

TextEncoding TextEncoding::withContentType(const QByteArray &name) const
{
    if (name.isEmpty())
        return *this;
    const bool isUtf8 = name.compare("UTF-8", Qt::CaseInsensitive) == 0; // Saves the lookup.
    const Result<Charset> charset = isUtf8 ? Charset() : Charset::named(QString::fromLatin1(name));
    TextEncoding encoding(charset ? *charset : Charset());
    if (!charset)
        encoding.m_kind = Kind::UnknownContentType;
    else if (asksContent())
        encoding.m_kind = Kind::ContentType;
    return encoding;
}

TextEncoding TextEncoding::forAnswerTo(QByteArrayView request) const
{
    if (!asksContent())
        return *this;
    TextEncoding encoding = *this;
    const std::optional<Charset> charset = charsetToRead(request);
    if (charset && !(charset->isWide() && startsAsNarrowText(request)))
        encoding.m_charset = *charset;
    return encoding;
}

TextEncoding TextEncoding::forBatch(QByteArrayView head) const
{
    if (isFixed())
        return *this;
    const bool isDecidedByHead = charsetOfStart(head) || !declaredXmlEncoding(head).isEmpty();
    if (asksContent() && !isDecidedByHead)
        return *this;
    const std::optional<Charset> charset = charsetToRead(head);
    if (charset && !(charset->isWide() && startsAsNarrowText(head)))
        return {*charset};
    TextEncoding unknown;
    unknown.m_kind = Kind::UnknownContentType;
    return unknown;
}

std::optional<Charset> TextEncoding::charsetToRead(QByteArrayView bytes) const
{
    if (m_kind == Kind::Fixed)
        return m_charset;
    if (std::optional<Charset> shown = charsetOfStart(bytes))
        return shown;
    return charsetToWrite(bytes);
}

std::optional<Charset> TextEncoding::charsetToWrite(QByteArrayView utf8) const
{
    switch (m_kind) {
    case Kind::Fixed:
    case Kind::ContentType: return m_charset;
    case Kind::AsDeclared: return charsetDeclaredIn(utf8);
    case Kind::UnknownContentType: break;
    }
    return std::nullopt;
}

QByteArray TextEncoding::nameFor(QByteArrayView utf8) const
{
    return charsetToWrite(utf8).value_or(Charset()).name();
}

std::optional<Charset> TextEncoding::charsetDeclaredIn(QByteArrayView text) const
{
    if (text.startsWith(byteOrderMark))
        return Charset();
    QByteArray name = declaredXmlEncoding(text);
    if (name.isEmpty())
        name = declaredHl7Charset(text);
    if (name.isEmpty())
        return m_charset;
    if (name.compare("UTF-8", Qt::CaseInsensitive) == 0) // Saves the lookup.
        return Charset();
    return Charset::find(QString::fromLatin1(name));
}

QByteArray TextEncoding::decode(const QByteArray &bytes) const
{
    const std::optional<Charset> charset = charsetToRead(bytes);
    if (!charset || (charset->isWide() && startsAsNarrowText(bytes)))
        return Charset().keep(bytes);
    if (startsAsWideText(bytes, *charset))
        return escapedBytes(bytes);
    if (m_kind != Kind::Fixed && charset->isAsciiBased() && std::ranges::all_of(bytes, isAsciiByte))
        return bytes;

    std::optional<QByteArray> text = charset->decode(bytes);
    return text ? std::move(*text) : charset->keep(bytes);
}

std::optional<Diagnostic> TextEncoding::mismatchWith(const QByteArray &utf8) const
{
    const bool hasCharset = m_kind == Kind::Fixed || m_kind == Kind::ContentType;
    return hasCharset ? declaredCharsetWarning(utf8, m_charset) : std::nullopt;
}

} // namespace millrace
