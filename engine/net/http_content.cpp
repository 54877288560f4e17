// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/http_content.h"

#include "engine/base/literals.h"
#include "engine/text/deflate.h"

#include <QRegularExpression>

#include <algorithm>
#include <cctype>

namespace millrace {

namespace {

constexpr qsizetype maxFormFields = 10000;

// Splits at semicolons outside quotes.
QByteArrayList splitParameters(const QByteArray &text)
{
    QByteArrayList parts(1);
    bool isQuoted = false;
    for (const char c : text) {
        isQuoted ^= c == '"';
        if (c == ';' && !isQuoted)
            parts.append(QByteArray());
        else
            parts.last() += c;
    }
    return parts;
}

} // namespace

HttpContentType HttpContentType::parse(const QByteArray &text)
{
    HttpContentType type;
    const QByteArrayList parts = splitParameters(text);
    type.mimeType = parts[0].trimmed().toLower();
    for (qsizetype i = 1; i < parts.size(); ++i) {
        const qsizetype equals = parts[i].indexOf('=');
        QByteArray value = parts[i].mid(equals + 1).trimmed();
        if (value.size() >= 2 && value.startsWith('"') && value.endsWith('"'))
            value = value.mid(1, value.size() - 2);
        if (equals > 0)
            type.parameters.insert(parts[i].left(equals).trimmed().toLower(), value);
    }
    return type;
}

HttpContentType HttpContentType::of(const HttpHeaders &headers)
{
    const QByteArray text = headerValue(headers, "Content-Type");
    return parse(text.isEmpty() ? QByteArray("text/plain") : text);
}

Result<BinaryMimeTypes> BinaryMimeTypes::from(const QString &text, bool isRegex)
{
    BinaryMimeTypes types;
    if (isRegex) {
        const Result<JavaRegex> pattern = JavaRegex::compile(u"(?i)"_s + text);
        if (!pattern)
            return Error{ErrorCode::Invalid,
                         u"not a valid regular expression: "_s + pattern.error().message};
        types.m_pattern = *pattern;
    } else {
        for (const QByteArray &start : text.toUtf8().toLower().split(',')) {
            if (const QByteArray trimmed = start.trimmed(); !trimmed.isEmpty())
                types.m_starts << trimmed;
        }
    }
    return types;
}

bool BinaryMimeTypes::contains(const QByteArray &mimeType) const
{
    if (m_pattern) {
        // If matching fails, treating the content as binary loses nothing.
        const Result<bool> matches = m_pattern->matches(QString::fromLatin1(mimeType));
        return !matches || *matches;
    }
    return std::any_of(m_starts.begin(), m_starts.end(),
                       [&mimeType](const QByteArray &start) { return mimeType.startsWith(start); });
}

QByteArray encodedForm(const HttpHeaders &parameters, const Charset &charset)
{
    const auto encoded = [&charset](const QByteArray &text) {
        return charset.fromUtf8(text).toPercentEncoding(" *", "~").replace(' ', '+');
    };
    QByteArray out;
    for (const auto &[name, value] : parameters)
        out += (out.isEmpty() ? "" : "&") + encoded(name) + '=' + encoded(value);
    return out;
}

Result<HttpHeaders> decodedForm(QByteArray form, const Charset &charset)
{
    HttpHeaders parameters;
    if (form.isEmpty())
        return parameters;
    if (form.count('&') >= maxFormFields)
        return Error{ErrorCode::Invalid, u"there are more than %1 parameters"_s.arg(maxFormFields)};
    for (const QByteArray &field : form.replace('+', ' ').split('&')) {
        if (field.isEmpty())
            continue;
        const qsizetype equals = field.contains('=') ? field.indexOf('=') : field.size();
        const std::optional<QByteArray> name = percentDecoded(field.left(equals));
        const std::optional<QByteArray> value = percentDecoded(field.mid(equals + 1));
        if (!name || !value)
            return Error{ErrorCode::Invalid, u"a parameter has a malformed % escape"_s};
        const std::optional<QByteArray> nameText = charset.decode(*name);
        const std::optional<QByteArray> valueText = charset.decode(*value);
        if (!nameText || !valueText) {
            return Error{ErrorCode::Invalid,
                         u"a parameter is not valid %1"_s.arg(QString::fromLatin1(charset.name()))};
        }
        parameters.emplace_back(*nameText, *valueText);
    }
    return parameters;
}

std::optional<QByteArray> percentDecoded(const QByteArray &text)
{
    for (qsizetype at = text.indexOf('%'); at >= 0; at = text.indexOf('%', at + 1)) {
        if (at + 2 >= text.size() || !std::isxdigit(uchar(text[at + 1]))
            || !std::isxdigit(uchar(text[at + 2])))
            return std::nullopt;
    }
    return QByteArray::fromPercentEncoding(text);
}

QByteArray withQuery(const QByteArray &url, const QByteArray &query)
{
    if (query.isEmpty())
        return url;
    const qsizetype end = url.indexOf('#') < 0 ? url.size() : url.indexOf('#');
    const QByteArray address = url.left(end);
    const char *const joint = !address.contains('?')     ? "?"
        : address.endsWith('?') || address.endsWith('&') ? ""
                                                         : "&";
    return address + joint + query + url.mid(end);
}

bool startsLikeHtml(const QByteArray &body)
{
    static const QRegularExpression html(
        uR"(\A\x{FEFF}?(?>\s+|<\?xml.*?>|<!--.*?-->)*<(?:!doctype\s+)?html\b)"_s,
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::DotMatchesEverythingOption);
    return html.match(QString::fromUtf8(body.left(4096))).hasMatch();
}

// Does not look for the end of the tag, because attribute values can contain '>'. Missing a login
// page loses a message, whereas a false match only holds a queue, which shows why.
bool hasPasswordField(const QByteArray &body)
{
    static const QRegularExpression type(uR"([\s"'/]type\s*+=\s*+["']?password\b)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    // Skips raw text and tags, where "<!--" begins no comment. Conditional, empty and unclosed
    // comments do not match either.
    static const QRegularExpression comment(
        uR"((?:<(script|style|textarea|title)\b.*?(?:</\1|\z))"
        uR"(|<[a-z](?:[^>"']++|"[^"]*+"|'[^']*+')*+)(*SKIP)(*FAIL))"
        uR"(|<!--(?!-?>|\[).*?(?:--!?>|\z(*COMMIT)(*FAIL)))"_s,
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::DotMatchesEverythingOption);
    const auto hasField = [](const QString &page) {
        const qsizetype firstInput = page.indexOf(u"<input", 0, Qt::CaseInsensitive);
        return firstInput >= 0 && type.match(page, firstInput).hasMatch();
    };
    QString page = QString::fromLatin1(body);
    return hasField(page) && hasField(page.remove(comment));
}

Result<QByteArray> gunzipped(QByteArrayView data, qint64 maxBytes,
                             const std::function<bool(qint64)> &shouldStop)
{
    QByteArray content;
    while (!data.isEmpty()) { // There may be several members (RFC 1952, section 2.2).
        const InflateResult member = inflateBytes(
            data, DeflateFormat::Gzip, maxBytes - content.size(),
            [&](qsizetype size) { return shouldStop && shouldStop(content.size() + size); });
        if (member.status == InflateResult::Status::Stopped)
            return Error{ErrorCode::Stopped, u"decompression was stopped"_s};
        if (member.status == InflateResult::Status::TooLarge)
            return Error{ErrorCode::Exhausted,
                         u"the decompressed body exceeds the limit of %1 bytes"_s.arg(maxBytes)};
        if (member.status != InflateResult::Status::Complete)
            return Error{ErrorCode::Invalid, u"the body is not valid gzip data"_s};
        content += member.data;
        data = data.sliced(member.consumed);
    }
    return content;
}

bool acceptsGzip(const HttpHeaders &headers)
{
    for (const QByteArray &item : headerValue(headers, "Accept-Encoding").split(',')) {
        const HttpContentType coding = HttpContentType::parse(item); // The syntax is the same.
        if (coding.mimeType == "gzip")
            return coding.parameters.value("q", "1").toDouble() > 0;
    }
    return false;
}

} // namespace millrace
