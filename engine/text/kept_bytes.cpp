// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/kept_bytes.h"

#include "engine/text/byte_search.h"

#include <QList>
#include <QString>

#include <unicode/utf8.h>

#include <algorithm>

namespace millrace {

namespace {

constexpr qsizetype surrogateBytes = 3;

struct TextUnit
{
    KeptBytes form = KeptBytes::None;
    qsizetype size = 1;
};

// Returns the surrogate that `text` starts with, or 0.
char32_t leadingSurrogate(QByteArrayView text)
{
    const bool isSurrogate = text.size() >= surrogateBytes && text[0] == '\xed'
        && (uchar(text[1]) & 0xe0U) == 0xa0 && U8_IS_TRAIL(text[2]);
    return isSurrogate ? 0xd000U | (uchar(text[1]) & 0x3fU) << 6U | (uchar(text[2]) & 0x3fU) : 0;
}

TextUnit leadingUnit(QByteArrayView text)
{
    if (U8_IS_SINGLE(text[0]))
        return {};

    // Scripts and Java write other surrogates, also in pairs, and read them back unchanged.
    if (const char32_t surrogate = leadingSurrogate(text)) {
        const bool isPair = U16_IS_LEAD(surrogate)
            && U16_IS_TRAIL(leadingSurrogate(text.sliced(surrogateBytes)));
        if (isPair)
            return {KeptBytes::None, 2 * surrogateBytes};
        return {(surrogate & 0xff00U) == 0xdc00 ? KeptBytes::Escaped : KeptBytes::None,
                surrogateBytes};
    }

    const qsizetype size = 1 + U8_COUNT_TRAIL_BYTES(text[0]);
    const bool isCharacter = size <= text.size() && text.first(size).isValidUtf8();
    return isCharacter ? TextUnit{KeptBytes::None, size} : TextUnit{KeptBytes::Plain, 1};
}

// Calls `visit` with the form and the bytes of each unit.
template<typename Visitor>
void forEachUnit(QByteArrayView text, Visitor visit)
{
    while (!text.isEmpty()) {
        const TextUnit unit = leadingUnit(text);
        visit(unit.form, text.first(unit.size));
        text = text.sliced(unit.size);
    }
}

char byteOfEscape(QByteArrayView escape)
{
    return char(leadingSurrogate(escape) & 0xffU);
}

} // namespace

KeptBytes keptBytesIn(QByteArrayView text)
{
    if (hasOnlyAscii(text) || text.isValidUtf8())
        return KeptBytes::None;

    KeptBytes found = KeptBytes::None;
    while (!text.isEmpty() && found != KeptBytes::Plain) {
        const TextUnit unit = leadingUnit(text);
        if (unit.form != KeptBytes::None)
            found = unit.form;
        text = text.sliced(unit.size);
    }
    return found;
}

QByteArray escapedBytes(QByteArrayView bytes)
{
    QByteArray escapes;
    escapes.reserve(bytes.size() * surrogateBytes);
    for (const char byte : bytes) {
        escapes.append('\xed')
            .append(char(0xb0U | uchar(byte) >> 6U))
            .append(char(0x80U | (uchar(byte) & 0x3fU)));
    }
    return escapes;
}

QByteArray withEscapedBytes(QByteArrayView text)
{
    if (keptBytesIn(text) != KeptBytes::Plain)
        return text.toByteArray();

    QByteArray escaped;
    forEachUnit(text, [&escaped](KeptBytes form, QByteArrayView unit) {
        if (form == KeptBytes::None)
            escaped.append(unit);
        else
            escaped.append(escapedBytes(unit));
    });
    return escaped;
}

QByteArray withRestoredBytes(const QByteArray &text)
{
    if (keptBytesIn(text) != KeptBytes::Escaped)
        return text;

    QByteArray bytes;
    forEachUnit(text, [&bytes](KeptBytes form, QByteArrayView unit) {
        if (form == KeptBytes::None)
            bytes.append(unit);
        else
            bytes.append(byteOfEscape(unit));
    });
    return bytes;
}

QByteArray withKeptBytesShown(const QByteArray &text)
{
    if (!hasKeptBytes(text))
        return text;

    QByteArray shown;
    for (const TextRun &run : textRunsOf(text))
        shown += run.isKept ? QString::fromLatin1(run.content).toUtf8() : run.content;
    return shown;
}

QList<TextRun> textRunsOf(QByteArrayView text)
{
    QList<TextRun> runs;
    const QByteArray escaped = withEscapedBytes(text);
    forEachUnit(escaped, [&runs](KeptBytes form, QByteArrayView unit) {
        const bool isKept = form != KeptBytes::None;
        if (runs.isEmpty() || runs.last().isKept != isKept)
            runs.append({{}, isKept});
        if (isKept)
            runs.last().content.append(byteOfEscape(unit));
        else
            runs.last().content.append(unit);
    });
    return runs;
}

} // namespace millrace
