// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_escaping.h"

#include "engine/text/byte_search.h"

#include <QChar>

#include <algorithm>
#include <charconv>

namespace millrace {

namespace {

constexpr char32_t invalidCodePoint = QChar::ReplacementCharacter;
constexpr char32_t malformedCodePoint = QChar::LastValidCodePoint + 1;

constexpr std::pair<std::string_view, char> predefinedEntities[] = {
    {"&amp;", '&'}, {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}};

// Qt's converters cannot be used here and below, because they reject unpaired surrogates.
char32_t takeCodePoint(const char *&at, const char *end)
{
    const uchar first = uchar(*at++);
    if (first < 0x80)
        return first;
    const int trailing = first >= 0xf0 ? 3 : first >= 0xe0 ? 2 : first >= 0xc0 ? 1 : 0;
    const auto isTrailing = [](char c) { return (uchar(c) & 0xc0) == 0x80; };
    if (trailing == 0 || end - at < trailing || !std::all_of(at, at + trailing, isTrailing))
        return malformedCodePoint;
    char32_t code = first & (0x7f >> trailing);
    for (int i = 0; i < trailing; ++i)
        code = code << 6 | (uchar(*at++) & 0x3f);
    constexpr char32_t smallest[] = {0, 0x80, 0x800, 0x10000};
    return code >= smallest[trailing] && code <= 0x10ffff ? code : malformedCodePoint;
}

void appendCodePoint(std::string &out, char32_t code)
{
    constexpr char32_t leadBits[] = {0, 0xc0, 0xe0, 0xf0};
    int trailing = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
    out += char(leadBits[trailing] | code >> (6 * trailing));
    while (trailing-- > 0)
        out += char(0x80 | (code >> (6 * trailing) & 0x3f));
}

// Leaves `text` unchanged unless it starts with a valid character reference.
std::optional<char32_t> takeCharacterReference(std::string_view &text)
{
    if (!text.starts_with("&#"))
        return std::nullopt;
    const bool isHex = text.starts_with("&#x");
    const char *const digits = text.data() + (isHex ? 3 : 2);
    const char *const end = text.data() + text.size();
    quint32 code = 0;
    const auto [rest, error] = std::from_chars(digits, end, code, isHex ? 16 : 10);
    if (error != std::errc() || rest == end || *rest != ';' || code > 0x10ffff)
        return std::nullopt;
    text = {rest + 1, end};
    return code;
}

// Leaves `text` unchanged unless it starts with a valid reference.
std::optional<char32_t> takeReference(std::string_view &text)
{
    if (const auto code = takeCharacterReference(text)) {
        if (!QChar::isHighSurrogate(*code))
            return code;
        std::string_view rest = text;
        const auto low = takeCharacterReference(rest);
        if (!low || !QChar::isLowSurrogate(*low))
            return code;
        text = rest;
        return QChar::surrogateToUcs4(char16_t(*code), char16_t(*low));
    }
    for (const auto &[entity, character] : predefinedEntities) {
        if (text.starts_with(entity)) {
            text.remove_prefix(entity.size());
            return character;
        }
    }
    return std::nullopt;
}

std::string referenceErrorMessage(std::string_view text)
{
    constexpr size_t maxQuotedLength = 40;
    if (text.starts_with("&#"))
        return "malformed character reference";
    const size_t end = text.substr(0, maxQuotedLength + 1).find(';');
    if (end != std::string_view::npos && isXmlName(text.substr(1, end - 1)))
        return "the entity " + std::string(text.substr(0, end + 1)) + " is not known";
    return "& is not followed by a reference";
}

} // namespace

QByteArray XmlEscaper::escaped(QByteArrayView text) const
{
    QByteArray out;
    out.reserve(text.size());
    append(out, text);
    return out;
}

// Advances `at` by one character and returns its replacement, which may be stored in `buffer`.
QByteArrayView XmlEscaper::takeCharacter(const char *&at, const char *end, Buffer &buffer) const
{
    const char *const start = at;
    char32_t code = takeCodePoint(at, end);
    for (const auto &[entity, character] : predefinedEntities) {
        if (*start == character)
            return entity;
    }
    const bool isKeptByte = code == malformedCodePoint || (code & ~0xffU) == 0xdc00;
    if (isKeptByte) // A reference would hide it; see kept_bytes.h.
        return {start, at};
    if (QChar::isSurrogate(code)) {
        if (m_range != Range::Supplementary)
            code = invalidCodePoint;
    } else if (m_range == Range::Supplementary && code >= 0x80 && code <= 0xffff) {
        return {start, at};
    }
    const bool isHex = m_range == Range::HexadecimalControls;
    char *to = std::copy_n("&#x", isHex ? 3 : 2, buffer.data());
    to = std::to_chars(to, &buffer.back(), quint32(code), isHex ? 16 : 10).ptr;
    *to++ = ';';
    return {buffer.data(), to - buffer.data()};
}

QByteArray xmlCDataSection(QByteArrayView text)
{
    return "<![CDATA[" + text.toByteArray().replace("]]>", "]]]]><![CDATA[>") + "]]>";
}

std::optional<XmlSyntaxError> appendDecodedXml(std::string &out, QByteArrayView raw,
                                               XmlContent content, UnpairedSurrogates surrogates)
{
    const auto findSpecial = [content](QByteArrayView text) {
        switch (content) {
        case XmlContent::Text: return findAnyByte<'\r', '&'>(text);
        case XmlContent::Attribute: return findAnyByte<'\r', '&', '\n', '\t'>(text);
        case XmlContent::CData: break;
        }
        return findAnyByte<'\r'>(text);
    };

    std::string_view rest(raw.data(), size_t(raw.size()));
    for (;;) {
        const auto plain = size_t(findSpecial(rest));
        out.append(rest.substr(0, plain));
        rest.remove_prefix(plain);
        if (rest.empty())
            return std::nullopt;
        if (rest.front() != '&') {
            out += content == XmlContent::Attribute ? ' ' : '\n';
            rest.remove_prefix(rest.starts_with("\r\n") ? 2 : 1);
        } else if (const auto code = takeReference(rest)) {
            const bool replace = QChar::isSurrogate(*code)
                && surrogates == UnpairedSurrogates::Replace;
            appendCodePoint(out, replace ? invalidCodePoint : *code);
        } else {
            return XmlSyntaxError{rest.data() - raw.data(), referenceErrorMessage(rest)};
        }
    }
}

} // namespace millrace
