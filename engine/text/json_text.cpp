// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/json_text.h"

#include "engine/text/byte_order_mark.h"
#include "engine/text/byte_search.h"

#include <QLocale>

#include <algorithm>
#include <cmath>
#include <functional>

namespace millrace {

namespace {

void appendUnicodeEscape(QByteArray &out, char16_t c)
{
    constexpr char digits[] = "0123456789abcdef";
    out += "\\u";
    for (int shift = 12; shift >= 0; shift -= 4)
        out += digits[(c >> shift) & 0xf];
}

void appendAscii(QByteArray &out, char c)
{
    switch (c) {
    case '"': out += "\\\""; break;
    case '\\': out += "\\\\"; break;
    case '\b': out += "\\b"; break;
    case '\f': out += "\\f"; break;
    case '\n': out += "\\n"; break;
    case '\r': out += "\\r"; break;
    case '\t': out += "\\t"; break;
    default:
        if (c < 0x20)
            appendUnicodeEscape(out, char16_t(c));
        else
            out += c;
    }
}

bool isPlainInJson(char16_t c)
{
    return c >= 0x20 && c != '"' && c != '\\';
}

} // namespace

void appendJsonString(QByteArray &out, QStringView text)
{
    if (text.size() > out.size()) // Reserving for every string would defeat geometric growth.
        out.reserve(out.size() + text.size() + 2);
    const auto isSpecial = [](QChar c) {
        return c.unicode() >= 0x80 || !isPlainInJson(c.unicode());
    };
    out += '"';
    for (qsizetype i = 0; i < text.size(); ++i) {
        const auto plain = text.begin() + i;
        const auto special = std::find_if(plain, text.end(), isSpecial);
        const qsizetype start = out.size();
        out.resize(start + (special - plain));
        std::transform(plain, special, out.data() + start, std::mem_fn(&QChar::toLatin1));
        if (special == text.end())
            break;
        i = special - text.begin();
        const char16_t c = text[i].unicode();
        if (c < 0x80) {
            appendAscii(out, char(c));
        } else if (c < 0x800) {
            out += char(0xc0 | (c >> 6));
            out += char(0x80 | (c & 0x3f));
        } else if (QChar::isHighSurrogate(c) && i + 1 < text.size()
                   && text[i + 1].isLowSurrogate()) {
            const char32_t point = QChar::surrogateToUcs4(c, text[++i].unicode());
            out += char(0xf0 | (point >> 18));
            out += char(0x80 | ((point >> 12) & 0x3f));
            out += char(0x80 | ((point >> 6) & 0x3f));
            out += char(0x80 | (point & 0x3f));
        } else if (QChar::isSurrogate(c)) {
            appendUnicodeEscape(out, c);
        } else {
            out += char(0xe0 | (c >> 12));
            out += char(0x80 | ((c >> 6) & 0x3f));
            out += char(0x80 | (c & 0x3f));
        }
    }
    out += '"';
}

void appendJsonString(QByteArray &out, QByteArrayView utf8)
{
    if (utf8.size() > out.size())
        out.reserve(out.size() + utf8.size() + 2);
    out += '"';
    for (const char *at = utf8.begin(); at != utf8.end();) {
        const char *special = at + findOffset(at, 0, utf8.end() - at, [](auto byte) {
                                  return ((byte(0) >= 0) & (byte(0) < ' ')) | (byte(0) == '"')
                                      | (byte(0) == '\\');
                              });
        out.append(at, special - at);
        at = special;
        if (at != utf8.end())
            appendAscii(out, *at++);
    }
    out += '"';
}

void appendJsonNumber(QByteArray &out, double number)
{
    constexpr double largestExact = 9007199254740992.0; // 2^53
    if (std::fabs(number) <= largestExact && number == std::trunc(number))
        out += QByteArray::number(qint64(number));
    else
        out += QByteArray::number(number, 'g', QLocale::FloatingPointShortest);
}

QByteArray escapeByteOrderMarks(QByteArray json)
{
    return json.contains(byteOrderMark) ? json.replace(byteOrderMark, "\\ufeff") : json;
}

} // namespace millrace
