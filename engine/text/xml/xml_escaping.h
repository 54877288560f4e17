// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/text/xml/xml_tokenizer.h"

#include <QByteArray>

#include <array>

namespace millrace {

/// Replaces characters of UTF-8 text with XML references.
///
/// OIE's XML writers each escape a different set of characters, and our output must match theirs,
/// so the set is a parameter. `& < > " '` become the predefined entities, and all other characters
/// of the set become character references. Escaping cannot fail. Immutable and thread-safe.
class XmlEscaper
{
public:
    /// Selects the characters that are escaped in addition to the listed ones.
    enum class Range {
        None,
        /// Characters above U+FFFF, and the unpaired surrogates that JavaScript strings can hold.
        Supplementary,
        NonAscii, ///< Characters above U+007F. Kept bytes are not escaped.
        NonPrintableAscii, ///< Like NonAscii, and also all ASCII control characters.
        HexadecimalControls, ///< Characters below U+0020 except tab and line feed, as in `&#xd;`.
    };

    /// Creates an escaper for the ASCII `characters` and for `range`.
    constexpr explicit XmlEscaper(std::string_view characters, Range range = Range::None)
        : m_range(range)
    {
        for (size_t byte = 0; byte < m_isSpecial.size(); ++byte)
            m_isSpecial[byte] = mayStartRange(byte, range);
        for (const char c : characters)
            m_isSpecial[uchar(c)] = true;
    }

    /// Appends the escaped `text` to `out`, which needs a member `append(const char *, size)`.
    template<typename Out>
    void append(Out &out, QByteArrayView text) const
    {
        const char *plain = text.begin();
        for (const char *at = plain; at != text.end();) {
            if (!m_isSpecial[uchar(*at)]) {
                ++at;
                continue;
            }
            out.append(plain, at - plain);
            Buffer buffer;
            const QByteArrayView reference = takeCharacter(at, text.end(), buffer);
            out.append(reference.data(), reference.size());
            plain = at;
        }
        if (plain != text.end())
            out.append(plain, text.end() - plain);
    }

    /// Returns the escaped `text`.
    QByteArray escaped(QByteArrayView text) const;

private:
    using Buffer = std::array<char, 16>;

    static constexpr bool mayStartRange(size_t byte, Range range)
    {
        switch (range) {
        case Range::None: return false;
        case Range::Supplementary: return byte == 0xed || (byte >= 0xf0 && byte <= 0xf4);
        case Range::NonAscii: return byte >= 0x80;
        case Range::NonPrintableAscii: return byte < 0x20 || byte >= 0x7f;
        case Range::HexadecimalControls: return byte < 0x20 && byte != '\t' && byte != '\n';
        }
        return false;
    }
    QByteArrayView takeCharacter(const char *&at, const char *end, Buffer &buffer) const;

    std::array<bool, 256> m_isSpecial{};
    Range m_range;
};

/// Escapes element content so that a parser reads it back unchanged.
inline constexpr XmlEscaper xmlTextEscaper("&<>\r");
/// Escapes element content as E4X does.
inline constexpr XmlEscaper e4xTextEscaper("&<>\r", XmlEscaper::Range::Supplementary);
/// Escapes an attribute value in double quotes so that a parser reads it back unchanged.
inline constexpr XmlEscaper xmlAttributeEscaper("&<>\"\t\n\r");

/// Returns `text` as a CDATA section, or as several if it contains "]]>".
QByteArray xmlCDataSection(QByteArrayView text);

/// Selects the decoding rules of appendDecodedXml() (XML 1.0, sections 2.11 and 3.3.3).
enum class XmlContent {
    Text, ///< References are replaced. CRLF and CR become LF.
    Attribute, ///< References are replaced. Literal line breaks and tabs become spaces.
    CData, ///< CRLF and CR become LF.
};

/// Selects what a reference to half of a surrogate pair becomes.
enum class UnpairedSurrogates {
    Replace, ///< U+FFFD.
    Keep, ///< Its three-byte encoding, which QuickJS reads as that code unit.
};

/// Decodes content or an attribute value from XmlTokenizer and appends it to `out` as UTF-8.
///
/// Accepts references to control characters and surrogate pairs written as two references, because
/// OIE writes both. Returns an error for an unknown entity or a malformed reference; its offset is
/// relative to `raw`, and `out` then holds the text before it. Thread-safe.
std::optional<XmlSyntaxError> appendDecodedXml(
    std::string &out, QByteArrayView raw, XmlContent content,
    UnpairedSurrogates surrogates = UnpairedSurrogates::Replace);

} // namespace millrace
