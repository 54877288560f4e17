// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/charset.h"

#include "engine/base/literals.h"
#include "engine/text/byte_search.h"
#include "engine/text/kept_bytes.h"

#include <QStringConverter>

// QStringConverter cannot choose the replacement character or report truncated input.
#include <unicode/ucnv.h>
#include <unicode/ucnv_cb.h>

#include <algorithm>
#include <array>

namespace millrace {

namespace {

// Returns ICU's own name for the converter that `alias` selects, or an empty array.
QByteArray converterName(const char *alias)
{
    UErrorCode status = U_ZERO_ERROR;
    const icu::LocalUConverterPointer converter(ucnv_open(alias, &status));
    return converter.isValid() ? ucnv_getName(converter.getAlias(), &status) : "";
}

// `name` is known to exist, so this can only run out of memory.
UConverter *openConverter(const QByteArray &name)
{
    UErrorCode status = U_ZERO_ERROR;
    return q_check_ptr(ucnv_open(name.constData(), &status));
}

// ICU's default callback drops invisible characters instead of replacing them.
void writeSubstitute(const void *count, UConverterFromUnicodeArgs *arguments, const UChar *,
                     int32_t, UChar32, UConverterCallbackReason reason, UErrorCode *status)
{
    if (reason > UCNV_IRREGULAR)
        return;
    if (count)
        ++*static_cast<qsizetype *>(const_cast<void *>(count));
    *status = U_ZERO_ERROR;
    ucnv_cbFromUWriteSub(arguments, 0, status);
}

// ICU's default writes U+001A for some bytes.
void writeReplacementCharacter(const void *hasError, UConverterToUnicodeArgs *arguments,
                               const char *, int32_t, UConverterCallbackReason reason,
                               UErrorCode *status)
{
    if (reason > UCNV_IRREGULAR)
        return;
    *static_cast<bool *>(const_cast<void *>(hasError)) = true;
    *status = U_ZERO_ERROR;
    ucnv_cbToUWriteUChars(arguments, u"\ufffd", 1, 0, status);
}

void writeKeptBytes(const void *hasError, UConverterToUnicodeArgs *arguments, const char *bytes,
                    int32_t length, UConverterCallbackReason reason, UErrorCode *status)
{
    if (reason > UCNV_IRREGULAR)
        return;
    *static_cast<bool *>(const_cast<void *>(hasError)) = true;
    *status = U_ZERO_ERROR;
    QString escapes;
    for (const char byte : QByteArrayView(bytes, length))
        escapes += QChar(0xdc00 + uchar(byte));
    ucnv_cbToUWriteUChars(arguments, QStringView(escapes).utf16(), length, 0, status);
}

// QString::toUtf8() would replace the escapes of kept bytes.
QByteArray utf8WithKeptBytes(QStringView text)
{
    QByteArray utf8;
    qsizetype done = 0;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i].row() == 0xdc && (i == 0 || !text[i - 1].isHighSurrogate())) {
            utf8 += text.sliced(done, i - done).toUtf8();
            utf8 += escapedBytes(QByteArray(1, char(text[i].cell())));
            done = i + 1;
        }
    }
    return utf8 + text.sliced(done).toUtf8();
}

// Other character sets that are based on ASCII may still differ in a few characters.
bool hasAllOfAscii(const QByteArray &converterName)
{
    return converterName == "ISO-8859-1" || converterName == "US-ASCII";
}

// ICU counts in 32 bits, so input is converted in slices of this many units.
constexpr qsizetype conversionSlice = 1 << 20;

// ICU's tables for PC code pages, such as Cp850 and Shift_JIS, permute three control characters,
// one of which ends an MLLP frame. Java maps them as ASCII does.
constexpr QStringView asciiControls = u"\x1a\x1c\x7f";
constexpr QStringView permutedControls = u"\x1c\x7f\x1a";

bool permutesControls(const UConverter *converter)
{
    UErrorCode status = U_ZERO_ERROR;
    const icu::LocalUConverterPointer probe(ucnv_open(ucnv_getName(converter, &status), &status));
    std::array<UChar, 4> decoded{};
    ucnv_toUChars(probe.getAlias(), decoded.data(), int(decoded.size()), "\x1a\x1c\x7f", 3,
                  &status);
    return U_SUCCESS(status) && QStringView(decoded.data(), 3) == permutedControls;
}

void correctControls(QString &text, const UConverter *converter, QStringView from, QStringView to)
{
    const auto occurs = [&text](QChar control) { return text.contains(control); };
    if (std::none_of(from.begin(), from.end(), occurs) || !permutesControls(converter))
        return;
    for (QChar &character : text) {
        if (const qsizetype index = from.indexOf(character); index >= 0)
            character = to[index];
    }
}

} // namespace

// With As declared, each message looks up a name, which would open several converters.
std::optional<Charset> Charset::find(const QString &name)
{
    thread_local std::pair<QString, std::optional<Charset>> last;
    if (name != last.first)
        last = {name, open(name)};
    return last.second;
}

std::optional<Charset> Charset::open(const QString &name)
{
    // ICU would interpret other characters as a path or as converter options.
    const auto isLegal = [](QChar c) {
        return c.unicode() < 0x80 && (c.isLetterOrNumber() || "-+:_."_L1.contains(c));
    };
    if (name.isEmpty() || !std::all_of(name.begin(), name.end(), isLegal))
        return std::nullopt;

    // Java's aliases that ICU lacks or defines differently.
    static constexpr std::pair<const char *, const char *> javaAliases[] = {
        {"ISO-10646-UCS-2", "UTF-16BE"},
        {"UNICODEBIG", "UTF-16"},
        {"X-UTF-32BE", "UTF-32BE"},
        {"X-UTF-32LE", "UTF-32LE"},
    };
    Charset charset;
    charset.m_alias = name.toLatin1().toUpper();
    for (const auto &[alias, standardName] : javaAliases) {
        if (charset.m_alias == alias)
            charset.m_alias = standardName;
    }
    charset.m_converterName = converterName(charset.m_alias.constData());
    charset.m_skipsByteOrderMark = charset.m_converterName == "UTF-32BE"
        || charset.m_converterName == "UTF-32LE";
    if (charset.m_converterName.isEmpty())
        return std::nullopt;

    const icu::LocalUConverterPointer converter(openConverter(charset.m_converterName));
    if (ucnv_getMinCharSize(converter.getAlias()) > 1)
        charset.m_shape = Shape::Wide;
    else if (ucnv_getMaxCharSize(converter.getAlias()) == 1)
        charset.m_shape = Shape::SingleByte;
    // These bytes differ in EBCDIC, in national variants of ASCII, and in encodings that shift.
    const QByteArray probe = "AZaz09#$@[\\]^`{|}~\n\x1b$B+-";
    charset.m_isAsciiBased = charset.toUtf8(probe) == probe;
    return charset;
}

std::optional<Charset> Charset::ofByteOrderMark(QByteArrayView bytes)
{
    const std::optional<QStringConverter::Encoding> marked = QStringConverter::encodingForData(
        bytes);
    if (!marked)
        return std::nullopt;
    return named(QString::fromLatin1(QStringConverter::nameForEncoding(*marked))).value();
}

Result<Charset> Charset::named(const QString &name)
{
    const QString trimmed = name.trimmed();
    if (trimmed.isEmpty() || trimmed.compare("DEFAULT_ENCODING"_L1, Qt::CaseInsensitive) == 0)
        return Charset();
    if (std::optional<Charset> charset = find(trimmed)) {
        charset->m_skipsByteOrderMark |= charset->m_converterName == "UTF-16BE"
            || charset->m_converterName == "UTF-16LE";
        return *charset;
    }
    return Error{ErrorCode::Invalid,
                 u"charsetEncoding: unknown character set \"%1\""_s.arg(trimmed)};
}

QByteArray Charset::name() const
{
    if (isUtf8())
        return m_converterName;
    for (const char *standard : {"MIME", "IANA"}) {
        UErrorCode status = U_ZERO_ERROR;
        const char *name = ucnv_getStandardName(m_alias.constData(), standard, &status);
        // Variants of a character set can share a standard name.
        if (name && converterName(name) == m_converterName)
            return name;
    }
    return m_alias;
}

std::optional<QByteArray> Charset::decode(const QByteArray &bytes) const
{
    if (isUtf8())
        return hasKeptBytes(bytes) ? std::nullopt : std::optional(bytes);
    if (isSingleByte() && bytes.isValidUtf8() && !hasOnlyAscii(bytes))
        return std::nullopt;

    CharsetDecoder decoder(*this);
    QByteArray text = decoder.decode(bytes, CharsetDecoder::Chunk::Last);
    return decoder.hasError() ? std::nullopt : std::optional(std::move(text));
}

QByteArray Charset::keep(const QByteArray &bytes) const
{
    if (isUtf8() && keptBytesIn(bytes) == KeptBytes::Plain)
        return bytes;
    if (!m_isAsciiBased)
        return escapedBytes(bytes);

    // The second byte of a character may look like a delimiter, so go by characters.
    const icu::LocalUConverterPointer converter(openConverter(m_converterName));
    QByteArray text;
    for (const char *at = bytes.begin(); at != bytes.end();) {
        const char *const start = at;
        if (uchar(*at) < 0x80) {
            text += *at++;
            continue;
        }
        constexpr qsizetype longestCharacter = 4;
        UErrorCode status = U_ZERO_ERROR;
        ucnv_reset(converter.getAlias());
        ucnv_getNextUChar(converter.getAlias(), &at,
                          at + std::min(bytes.end() - at, std::ptrdiff_t(longestCharacter)),
                          &status);
        at = std::max(at, start + 1);
        text += escapedBytes({start, at});
    }
    return text;
}

QByteArray Charset::toUtf8(const QByteArray &bytes) const
{
    return isUtf8() ? bytes : CharsetDecoder(*this).decode(bytes, CharsetDecoder::Chunk::Last);
}

QByteArray Charset::fromUtf8(const QByteArray &utf8, qsizetype *replacedCount) const
{
    if (isUtf8())
        return withRestoredBytes(utf8);
    if (hasAllOfAscii(m_converterName) && hasOnlyAscii(utf8))
        return utf8;
    if (!hasKeptBytes(utf8))
        return encodeCharacters(utf8, replacedCount);

    QByteArray bytes;
    for (const TextRun &run : textRunsOf(utf8))
        bytes += run.isKept ? run.content : encodeCharacters(run.content, replacedCount);
    return bytes;
}

QByteArray Charset::encodeCharacters(const QByteArray &utf8, qsizetype *replacedCount) const
{
    if (utf8.isEmpty())
        return utf8;
    // ICU would write these two in the machine's byte order.
    const bool needsByteOrder = m_converterName == "UTF-16" || m_converterName == "UTF-32";
    const icu::LocalUConverterPointer owner(
        openConverter(m_converterName + (needsByteOrder ? "BE" : "")));
    UConverter *converter = owner.getAlias();
    UErrorCode status = U_ZERO_ERROR;
    ucnv_setFromUCallBack(converter, writeSubstitute, replacedCount, nullptr, nullptr, &status);
    // Java writes the byte 0x3F even in EBCDIC. The wider Unicode encodings need no substitute.
    if (ucnv_getMinCharSize(converter) == 1)
        ucnv_setSubstChars(converter, "?", 1, &status);

    // QString::fromUtf8() drops a leading U+FEFF, which users add to get a byte order mark.
    QString text = QString::fromUtf8(QByteArray(' ' + utf8));
    correctControls(text, converter, asciiControls, permutedControls);
    const UChar *source = QStringView(text).utf16() + 1;
    const UChar *const end = source + text.size() - 1;
    QByteArray bytes = m_converterName == "UTF-16" ? "\xfe\xff" : "";
    std::array<char, 4096> buffer;
    do {
        const UChar *limit = source + std::min<qsizetype>(end - source, conversionSlice);
        char *target = buffer.data();
        status = U_ZERO_ERROR;
        ucnv_fromUnicode(converter, &target, buffer.data() + buffer.size(), &source, limit, nullptr,
                         limit == end, &status);
        bytes.append(buffer.data(), target - buffer.data());
    } while (status == U_BUFFER_OVERFLOW_ERROR || (U_SUCCESS(status) && source < end));
    return bytes;
}

CharsetDecoder::CharsetDecoder(const Charset &charset, Malformed malformed)
    : m_converter(openConverter(charset.m_converterName)),
      m_skipsByteOrderMark(charset.m_skipsByteOrderMark)
{
    UErrorCode status = U_ZERO_ERROR;
    const auto write = malformed == Malformed::Keep ? writeKeptBytes : writeReplacementCharacter;
    ucnv_setToUCallBack(m_converter, write, &m_hasError, nullptr, nullptr, &status);
}

CharsetDecoder::~CharsetDecoder()
{
    ucnv_close(m_converter);
}

QByteArray CharsetDecoder::decode(QByteArrayView bytes, Chunk chunk)
{
    const char *source = bytes.isNull() ? "" : bytes.data();
    const char *const end = source + bytes.size();
    QString text;
    std::array<UChar, 2048> buffer;
    UErrorCode status = U_ZERO_ERROR;
    do {
        const char *limit = source + std::min<qsizetype>(end - source, conversionSlice);
        UChar *target = buffer.data();
        status = U_ZERO_ERROR;
        ucnv_toUnicode(m_converter, &target, buffer.data() + buffer.size(), &source, limit, nullptr,
                       chunk == Chunk::Last && limit == end, &status);
        text += QStringView(buffer.data(), target);
    } while (status == U_BUFFER_OVERFLOW_ERROR || (U_SUCCESS(status) && source < end));
    if (!text.isEmpty() && std::exchange(m_skipsByteOrderMark, false) && text[0] == u'\ufeff')
        text.remove(0, 1);
    correctControls(text, m_converter, permutedControls, asciiControls);
    return m_hasError ? utf8WithKeptBytes(text) : text.toUtf8();
}

Utf8Source::Utf8Source(ByteSource &bytes, const Charset &charset) : m_bytes(bytes)
{
    if (!charset.isUtf8())
        m_decoder.emplace(charset, CharsetDecoder::Malformed::Keep);
}

Result<qsizetype> Utf8Source::read(char *buffer, qsizetype size)
{
    if (!m_decoder)
        return m_bytes.read(buffer, size);
    // A chunk may be too short to complete a character.
    while (m_offset == m_decoded.size() && !m_atEnd) {
        QByteArray bytes;
        ASSIGN_OR_RETURN(const bool more, readMore(m_bytes, bytes));
        using Chunk = CharsetDecoder::Chunk;
        m_atEnd = !more;
        m_decoded = m_decoder->decode(bytes, m_atEnd ? Chunk::Last : Chunk::More);
        m_offset = 0;
    }
    const qsizetype length = std::min(size, m_decoded.size() - m_offset);
    std::memcpy(buffer, m_decoded.constData() + m_offset, size_t(length));
    m_offset += length;
    return length;
}

} // namespace millrace
