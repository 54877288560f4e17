// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/decoded_text.h"

#include <QString>

#include <algorithm>
#include <charconv>
#include <optional>
#include <string_view>

namespace millrace {

namespace {

struct DecodedEscape
{
    size_t length = 0; // Zero if there is no escape.
    QByteArray text = {};
};

std::optional<char32_t> codeInEscape(std::string_view digits, int base)
{
    quint32 code = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), code,
                                              base);
    const bool isValid = error == std::errc() && end == digits.data() + digits.size()
        && code <= QChar::LastValidCodePoint;
    return isValid ? std::optional(char32_t(code)) : std::nullopt;
}

QByteArray utf8OfCode(char32_t code)
{
    const char32_t valid = QChar::isSurrogate(code) ? char32_t(QChar::ReplacementCharacter) : code;
    return QStringView(QChar::fromUcs4(valid)).toUtf8();
}

DecodedEscape jsonEscapeAt(std::string_view text)
{
    constexpr std::string_view letters = "\"\\/bfnrt";
    constexpr std::string_view meanings = "\"\\/\b\f\n\r\t";
    if (const size_t at = text.size() > 1 ? letters.find(text[1]) : text.npos; at != text.npos)
        return {2, QByteArray(1, meanings[at])};

    constexpr size_t length = 6;
    const auto unitAt = [text](size_t at) {
        return text.size() >= at + length && text.substr(at).starts_with("\\u")
            ? codeInEscape(text.substr(at + 2, 4), 16)
            : std::nullopt;
    };
    const std::optional<char32_t> first = unitAt(0);
    if (!first)
        return {};
    const char32_t second = unitAt(length).value_or(0);
    if (QChar::isHighSurrogate(*first) && QChar::isLowSurrogate(second))
        return {2 * length, utf8OfCode(QChar::surrogateToUcs4(char16_t(*first), char16_t(second)))};
    return {length, utf8OfCode(*first)};
}

DecodedEscape xmlEscapeAt(std::string_view text)
{
    constexpr std::pair<std::string_view, char> entities[] = {
        {"&amp;", '&'}, {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}};
    for (const auto &[name, meaning] : entities) {
        if (text.starts_with(name))
            return {name.size(), QByteArray(1, meaning)};
    }
    if (!text.starts_with("&#"))
        return {};

    const bool isHex = text.starts_with("&#x");
    const size_t start = isHex ? 3 : 2;
    const size_t end = text.find_first_not_of("0123456789abcdefABCDEF", start);
    if (end == text.npos || text[end] != ';')
        return {};
    const auto code = codeInEscape(text.substr(start, end - start), isHex ? 16 : 10);
    return code ? DecodedEscape{end + 1, utf8OfCode(*code)} : DecodedEscape();
}

DecodedEscape hl7EscapeAt(std::string_view text)
{
    constexpr std::pair<std::string_view, char> sequences[] = {{"\\F\\", '|'},  {"\\S\\", '^'},
                                                               {"\\R\\", '~'},  {"\\T\\", '&'},
                                                               {"\\E\\", '\\'}, {"\\.br\\", '\n'}};
    for (const auto &[name, meaning] : sequences) {
        if (text.starts_with(name))
            return {name.size(), QByteArray(1, meaning)};
    }
    if (!text.starts_with("\\X"))
        return {};

    const size_t end = text.find_first_not_of("0123456789abcdefABCDEF", 2);
    if (end == text.npos || text[end] != '\\' || end == 2 || end % 2 != 0)
        return {};

    // The bytes are in the sender's charset, which is no longer known.
    const QByteArray bytes = QByteArray::fromHex(QByteArray(text.data() + 2, qsizetype(end - 2)));
    return {end + 1, bytes.isValidUtf8() ? bytes : QString::fromLatin1(bytes).toUtf8()};
}

// Returns nothing if `text` has no escape that begins with `marker`.
std::optional<QByteArray> withoutEscapesOfKind(const QByteArray &text, char marker,
                                               DecodedEscape (*escapeAt)(std::string_view))
{
    const std::string_view bytes(text.constData(), size_t(text.size()));
    QByteArray result;
    size_t copied = 0;
    for (size_t at = 0; (at = bytes.find(marker, at)) != bytes.npos;) {
        const DecodedEscape escape = escapeAt(bytes.substr(at));
        if (escape.length > 0) {
            result.append(bytes.data() + copied, qsizetype(at - copied)).append(escape.text);
            copied = at + escape.length;
        }
        at += std::max<size_t>(escape.length, 1);
    }
    if (copied == 0)
        return std::nullopt;
    return result.append(QByteArrayView(text).sliced(qsizetype(copied)));
}

// Returns whether `text` has `escape` followed by something other than one of `harmless`.
bool hasEscapeOtherThan(std::string_view text, std::string_view escape,
                        std::initializer_list<std::string_view> harmless)
{
    for (size_t at = 0; (at = text.find(escape)) != text.npos;) {
        text.remove_prefix(at + escape.size());
        if (std::ranges::none_of(harmless, [text](auto each) { return text.starts_with(each); }))
            return true;
    }
    return false;
}

} // namespace

QByteArrayList decodedForms(const QByteArray &text)
{
    QByteArrayList forms;
    const auto add = [&](char marker, DecodedEscape (*escapeAt)(std::string_view)) {
        if (const std::optional<QByteArray> form = withoutEscapesOfKind(text, marker, escapeAt))
            forms += *form;
    };
    if (text.contains('"'))
        add('\\', jsonEscapeAt);
    add('&', xmlEscapeAt);
    add('\\', hl7EscapeAt);
    return forms;
}

bool hasEscapedLetters(QByteArrayView text)
{
    const std::string_view bytes(text.data(), size_t(text.size()));
    return hasEscapeOtherThan(bytes, "\\u", {"000", "001"})
        || hasEscapeOtherThan(bytes, "\\X", {"0D\\", "0A\\", "0D0A\\"})
        || hasEscapeOtherThan(bytes, "&#", {"xd;", "xD;", "xa;", "xA;", "x9;", "13;", "10;", "9;"})
        || hasEscapeOtherThan(bytes, "&amp;#", {});
}

QByteArray withoutHl7Escapes(const QByteArray &text)
{
    return withoutEscapesOfKind(text, '\\', hl7EscapeAt).value_or(text);
}

QByteArray withoutX12Wrapping(const QByteArray &text)
{
    constexpr qsizetype terminatorOffset = 105; // ISA has a fixed length.
    const auto isLineBreak = [](char c) { return c == '\r' || c == '\n'; };
    if (!text.startsWith("ISA"))
        return text;

    QByteArray joined = text;
    joined.removeIf(isLineBreak);
    if (joined.size() <= terminatorOffset
        || QChar::isLetterOrNumber(uchar(joined[terminatorOffset])))
        return text; // A line break is the terminator.

    const auto breaksSegment = [&](char before, char c) {
        return isLineBreak(c) && !isLineBreak(before) && before != joined.at(terminatorOffset);
    };
    return std::ranges::adjacent_find(text, breaksSegment) == text.end() ? text : joined;
}

} // namespace millrace
