// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/indentation.h"

#include "engine/text/byte_order_mark.h"
#include "engine/text/json_tokenizer.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <algorithm>
#include <optional>

namespace millrace::authoring {

namespace {

void startIndentedLine(QByteArray &out, qsizetype depth)
{
    constexpr qsizetype maxLevels = 64; // Keeps the output linear in the size of the input.
    if (!out.isEmpty())
        out += '\n';
    out.append(2 * std::clamp<qsizetype>(depth, 0, maxLevels), ' ');
}

// Such as "OBX.5" in HL7 v2, or "N1.02" in X12.
bool isNameOfSegmentField(QByteArrayView name)
{
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    const auto isInSegment = [&](char c) { return isDigit(c) || (c >= 'A' && c <= 'Z'); };
    const qsizetype dot = name.indexOf('.');
    return (dot == 2 || dot == 3) && dot + 1 < name.size()
        && std::ranges::all_of(name.first(dot), isInSegment)
        && std::ranges::all_of(name.sliced(dot + 1), isDigit);
}

} // namespace

QByteArray indentXml(QByteArrayView xml)
{
    using Kind = XmlTokenizer::Token;
    QByteArray out;
    out.reserve(xml.size() * 2);
    qsizetype depth = 0;
    bool isInContent = false; // A line break before the next end tag would change a value.
    std::optional<qsizetype> fieldDepth; // Set inside a field, which stays on one line.
    XmlTokenizer tokens(xml, byteOrderMarkSize(xml));
    for (Kind kind = tokens.next(); kind != Kind::EndOfInput; kind = tokens.next()) {
        const QByteArrayView text = xml.first(tokens.end()).sliced(tokens.begin());
        if (kind == Kind::Text && text.trimmed().isEmpty()) {
            if (!isInContent || !xml.sliced(tokens.end()).startsWith("</"))
                continue;
        } else if (text.startsWith("</")) {
            --depth;
            if (!isInContent && !fieldDepth)
                startIndentedLine(out, depth);
            if (fieldDepth == depth)
                fieldDepth.reset();
            isInContent = false;
        } else if (kind == Kind::Text || kind == Kind::CData
                   || (kind == Kind::Error && tokens.name().isEmpty())) {
            isInContent = true;
        } else {
            if (!fieldDepth)
                startIndentedLine(out, depth);
            if (!fieldDepth && kind == Kind::StartTag && isNameOfSegmentField(tokens.name()))
                fieldDepth = depth;
            isInContent = kind == Kind::StartTag || (kind == Kind::Error && !text.contains("/>"));
            if (isInContent)
                ++depth;
        }
        out += text;
    }
    return out;
}

QByteArray indentJson(QByteArrayView json)
{
    using Kind = JsonTokenizer::Token;
    QByteArray out;
    out.reserve(json.size() * 2);
    qsizetype depth = 0;
    Kind previous = Kind::EndOfInput;
    JsonTokenizer tokens(json);
    for (Kind kind = tokens.next(); kind != Kind::EndOfInput; kind = tokens.next()) {
        if (kind == Kind::Close) {
            --depth;
            if (previous != Kind::Open)
                startIndentedLine(out, depth);
        } else if (previous == Kind::Open || previous == Kind::Comma) {
            startIndentedLine(out, depth);
        } else if (previous == Kind::Colon || (previous == Kind::Literal && kind == previous)) {
            out += ' ';
        }
        out += tokens.text();
        if (kind == Kind::Open)
            ++depth;
        previous = kind;
    }
    return out;
}

} // namespace millrace::authoring
