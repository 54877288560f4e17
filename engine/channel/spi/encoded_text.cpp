// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/encoded_text.h"

#include "engine/base/literals.h"
#include "engine/model/message/kept_bytes_damage.h"
#include "engine/text/kept_bytes.h"

#include <algorithm>

namespace millrace {

namespace {

// Kept bytes cannot be converted. Plain ones were read as UTF-8, and escaped ones in another
// encoding, so the form tells whether writing them in `charset` would need that.
bool takesKeptBytes(const Charset &charset, const QByteArray &text, KeptBytes form)
{
    if (form == KeptBytes::Plain)
        return charset.isUtf8();
    if (charset.isUtf8())
        return withRestoredBytes(text).isValidUtf8();
    return charset.isAsciiBased() || textRunsOf(text).size() == 1;
}

Diagnostic lackingCharacters(const QByteArray &utf8, const Charset &charset,
                             const QByteArray &bytes)
{
    const QByteArray received = charset.toUtf8(bytes);
    const auto firstReplaced = std::ranges::mismatch(utf8, received).in1;
    const QString field = hl7FieldAtEnd({utf8.begin(), firstReplaced});
    const QString name = QString::fromLatin1(charset.name());
    return field.isEmpty() ? diagnostic("replaced-characters"_code, {name})
                           : diagnostic("replaced-characters/field"_code, {name, field});
}

} // namespace

EncodedText::EncodedText(const QByteArray &utf8, const TextEncoding &encoding)
{
    const KeptBytes kept = keptBytesIn(utf8);
    const std::optional<Charset> known = encoding.charsetToWrite(utf8);

    // A declaration that its own bytes contradict is passed on with them.
    const bool ignoresDeclaration = encoding.asksContent() && kept != KeptBytes::None
        && (kept == KeptBytes::Plain || (known && known->isWide()));
    if (known && !ignoresDeclaration)
        charset = *known;

    qsizetype replacedCount = 0;
    const bool isUnchanged = charset.isUtf8() && kept == KeptBytes::None;
    bytes = isUnchanged ? utf8 : charset.fromUtf8(utf8, &replacedCount);

    const auto isAscii = [](uchar byte) { return byte < 0x80; };
    if (kept != KeptBytes::None && !encoding.asksContent() && !takesKeptBytes(charset, utf8, kept))
        warning = keptBytesDamage(utf8, u"The destination would convert"_s);
    else if (replacedCount > 0)
        warning = lackingCharacters(utf8, charset, bytes);
    else if (!known && kept == KeptBytes::None && !std::ranges::all_of(utf8, isAscii))
        warning = diagnostic("replaced-characters/unknown"_code);
    else
        warning = encoding.mismatchWith(utf8);
}

std::optional<Diagnostic> EncodedText::replyWarning() const
{
    if (!warning || warning->is("charset-mismatch"_code))
        return warning;
    return diagnostic("damaged-reply"_code, {QString::fromLatin1(charset.name())});
}

} // namespace millrace
