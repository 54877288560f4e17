// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/mime.h"

#include "engine/base/literals.h"
#include "engine/net/http_client.h"

#include <QUuid>

#include <algorithm>
#include <cctype>
#include <optional>

namespace millrace {

namespace {

constexpr size_t maxMimeParts = 10'000;
constexpr size_t maxMimeHeaders = 100;
constexpr qsizetype encodedLineLength = 76;
constexpr qsizetype maxMimeLineLength = 998;

bool isMimeBlank(char c)
{
    return c == ' ' || c == '\t';
}

// Returns the start of the next line if only blanks remain in the line at `at`.
std::optional<qsizetype> skipEmptyRestOfLine(const QByteArray &text, qsizetype at)
{
    while (at < text.size() && (isMimeBlank(text[at]) || text[at] == '\r'))
        ++at;
    if (at == text.size())
        return at;
    return text[at] == '\n' ? std::optional(at + 1) : std::nullopt;
}

struct BoundaryLine
{
    qsizetype start = 0;
    qsizetype end = 0;
    bool isClosing = false;
};

// `at` is the start of a line. A line that merely starts with `delimiter` is content.
std::optional<BoundaryLine> findBoundaryLine(const QByteArray &body, const QByteArray &delimiter,
                                             qsizetype at)
{
    do {
        if (QByteArrayView(body).sliced(at).startsWith(delimiter)) {
            const qsizetype rest = at + delimiter.size();
            const bool isClosing = QByteArrayView(body).sliced(rest).startsWith("--");
            if (const auto end = skipEmptyRestOfLine(body, isClosing ? rest + 2 : rest))
                return BoundaryLine{at, *end, isClosing};
        }
        at = body.indexOf('\n', at) + 1;
    } while (at > 0);
    return std::nullopt;
}

// A malformed escape is kept, as RFC 2045, section 6.7 suggests.
QByteArray decodeQuotedPrintable(const QByteArray &text)
{
    QByteArray out;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i] != '=') {
            out += text[i];
        } else if (const auto nextLine = skipEmptyRestOfLine(text, i + 1)) {
            i = *nextLine - 1;
        } else if (i + 2 < text.size() && std::isxdigit(uchar(text[i + 1]))
                   && std::isxdigit(uchar(text[i + 2]))) {
            out += QByteArray::fromHex(text.mid(i + 1, 2));
            i += 2;
        } else {
            out += '=';
        }
    }
    return out;
}

// Only CRLF is written as a line break, so decoding restores every byte.
QByteArray encodeQuotedPrintable(const QByteArray &bytes)
{
    QByteArray out;
    qsizetype lineStart = 0;
    for (qsizetype i = 0; i < bytes.size(); ++i) {
        const char c = bytes[i];
        const char next = i + 1 < bytes.size() ? bytes[i + 1] : '\r';
        if (c == '\r' && next == '\n') {
            out += "\r\n";
            lineStart = out.size();
            ++i;
            continue;
        }
        if (out.size() - lineStart + 3 >= encodedLineLength) {
            out += "=\r\n";
            lineStart = out.size();
        }
        if (isMimeBlank(c) ? next != '\r' : (c > ' ' && c <= '~' && c != '='))
            out += c;
        else
            out += '=' + QByteArray(1, c).toHex().toUpper();
    }
    return out;
}

QByteArray transferEncodingOf(const MimePart &part)
{
    return headerValue(part.headers, "Content-Transfer-Encoding").toLower();
}

Result<MimePart> readMimePart(const QByteArray &text)
{
    MimePart part;
    qsizetype at = 0;
    while (at < text.size()) {
        const qsizetype lineFeed = text.indexOf('\n', at);
        const QByteArray line = text.mid(at, lineFeed < 0 ? -1 : lineFeed + 1 - at);
        at += line.size();
        if (line.trimmed().isEmpty())
            break;
        if (isMimeBlank(line[0]) && !part.headers.empty())
            part.headers.back().second += ' ' + line.trimmed();
        else if (const qsizetype colon = line.indexOf(':'); colon > 0)
            part.headers.emplace_back(line.left(colon).trimmed(), line.mid(colon + 1).trimmed());
        else
            return Error{ErrorCode::Invalid, u"has a malformed header"_s};
        if (part.headers.size() > maxMimeHeaders)
            return Error{ErrorCode::Invalid, u"has more than %1 headers"_s.arg(maxMimeHeaders)};
    }

    part.body = text.mid(at);
    const QByteArray encoding = transferEncodingOf(part);
    if (encoding == "quoted-printable") {
        part.body = decodeQuotedPrintable(part.body);
    } else if (encoding == "base64") {
        part.body.removeIf([](char c) { return std::isspace(uchar(c)) != 0; });
        const auto decoded = QByteArray::fromBase64Encoding(
            part.body, QByteArray::AbortOnBase64DecodingErrors);
        if (!decoded)
            return Error{ErrorCode::Invalid, u"is not valid Base64"_s};
        part.body = *decoded;
    }
    return part;
}

void appendFoldedHeader(QByteArray &out, QByteArrayView line)
{
    while (line.size() > maxMimeLineLength) {
        qsizetype fold = line.first(maxMimeLineLength).lastIndexOf(' ');
        // A line of only blanks would end the header for some readers.
        while (fold > 0 && isMimeBlank(line[fold - 1]))
            --fold;
        if (fold <= 0)
            break;
        out.append(line.first(fold)).append("\r\n");
        line = line.sliced(fold);
    }
    out.append(line).append("\r\n");
}

} // namespace

Result<MimeMultipart> readMultipart(const QByteArray &body, const QByteArray &boundary)
{
    const QByteArray delimiter = "--" + boundary;
    std::optional<BoundaryLine> line = findBoundaryLine(body, delimiter, 0);
    if (boundary.isEmpty() || !line)
        return Error{ErrorCode::Invalid, u"the multipart body has no boundary"_s};

    MimeMultipart multipart{body.left(line->start), {}};
    while (!line->isClosing) {
        if (multipart.parts.size() == maxMimeParts) {
            return Error{ErrorCode::Invalid,
                         u"the multipart body has more than %1 parts"_s.arg(maxMimeParts)};
        }
        const qsizetype start = line->end;
        line = findBoundaryLine(body, delimiter, start);
        if (!line)
            return Error{ErrorCode::Invalid, u"the multipart body has no closing boundary"_s};
        QByteArray text = body.mid(start, line->start - start);
        text.chop(text.endsWith("\r\n") ? 2 : 1); // This line break belongs to the boundary.
        Result<MimePart> part = readMimePart(text);
        if (!part) {
            return Error{ErrorCode::Invalid,
                         u"part %1 of the multipart body %2"_s.arg(multipart.parts.size() + 1)
                             .arg(part.error().message)};
        }
        multipart.parts.push_back(std::move(*part));
    }
    return multipart;
}

Result<QByteArray> writeMimePart(const MimePart &part)
{
    QByteArray out;
    for (const auto &[name, value] : part.headers) {
        if (!isHttpToken(name))
            return Error{ErrorCode::Invalid, u"a header name is empty or invalid"_s};
        if (value.contains('\r') || value.contains('\n') || value.contains('\0')) {
            return Error{
                ErrorCode::Invalid,
                u"the header %1 contains a line break or NUL"_s.arg(QString::fromLatin1(name))};
        }
        appendFoldedHeader(out, QByteArray(name + ": " + value.trimmed()));
    }

    out += "\r\n";
    const QByteArray encoding = transferEncodingOf(part);
    if (encoding == "base64")
        out += mimeBase64(part.body);
    else if (encoding == "quoted-printable")
        out += encodeQuotedPrintable(part.body);
    else
        out += part.body;
    return out;
}

Result<QByteArray> writeMultipart(const std::vector<MimePart> &parts, const QByteArray &boundary)
{
    const QByteArray delimiter = "--" + boundary;
    QByteArray out;
    for (const MimePart &part : parts) {
        ASSIGN_OR_RETURN(const QByteArray text, writeMimePart(part));
        if (text.contains(delimiter))
            return Error{ErrorCode::Invalid, u"a part contains the multipart boundary"_s};
        out.append(delimiter).append("\r\n").append(text).append("\r\n");
    }
    out.append(delimiter).append("--\r\n");
    return out;
}

QByteArray newMimeBoundary()
{
    return QUuid::createUuid().toByteArray(QUuid::Id128);
}

QByteArray mimeQuoted(QByteArray text)
{
    return '"' + text.replace('\\', "\\\\").replace('"', "\\\"") + '"';
}

} // namespace millrace
