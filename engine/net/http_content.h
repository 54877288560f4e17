// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Encodes and decodes HTTP bodies. The functions can be called from any thread.

#include "engine/net/http_client.h"
#include "engine/text/charset.h"
#include "engine/text/java/java_regex.h"

#include <QByteArray>
#include <QHash>

#include <functional>
#include <optional>

namespace millrace {

/// A parsed Content-Type header, such as "text/plain; charset=UTF-8".
struct HttpContentType
{
    QByteArray mimeType; ///< In lower case.
    QHash<QByteArray, QByteArray> parameters; ///< Names are in lower case.
    static HttpContentType parse(const QByteArray &text);
    /// Returns the type in `headers`, or text/plain if there is none.
    static HttpContentType of(const HttpHeaders &headers);
    /// Returns the charset parameter, which may be empty.
    QByteArray charsetName() const { return parameters.value("charset"); }
};

/// The set of MIME types whose content is treated as binary.
class BinaryMimeTypes
{
public:
    static constexpr char defaultPattern[] =
        "application/.*(?<!json|xml)$|image/.*|video/.*|audio/.*";

    /// Parses a regular expression or a comma-separated list of prefixes. Fails with Invalid for a
    /// malformed expression.
    static Result<BinaryMimeTypes> from(const QString &text, bool isRegex);
    bool contains(const QByteArray &mimeType) const;

private:
    std::optional<JavaRegex> m_pattern;
    QByteArrayList m_starts;
};

/// Encodes `parameters` as application/x-www-form-urlencoded in `charset`.
QByteArray encodedForm(const HttpHeaders &parameters, const Charset &charset);
/// Parses a query or a form into UTF-8. Fails with Invalid for a malformed escape, bytes that
/// contradict `charset`, or more than 10,000 parameters.
Result<HttpHeaders> decodedForm(QByteArray form, const Charset &charset);
/// Replaces the % escapes of `text`. Returns nothing if one is malformed.
std::optional<QByteArray> percentDecoded(const QByteArray &text);
/// Appends the encoded `query` to the one that `url` may already have.
QByteArray withQuery(const QByteArray &url, const QByteArray &query);

/// Returns whether `body` begins with an HTML document, whatever its declared type.
bool startsLikeHtml(const QByteArray &body);
/// Returns whether `body` has an HTML password field, as a login page does.
bool hasPasswordField(const QByteArray &body);

/// Decompresses all of `data`. Fails with Invalid, or with Exhausted beyond `maxBytes`.
/// `shouldStop` is polled with the size of the output so far, and makes it fail with Stopped.
Result<QByteArray> gunzipped(QByteArrayView data, qint64 maxBytes,
                             const std::function<bool(qint64)> &shouldStop = {});
/// Returns whether the `headers` of a request allow a response that is compressed with gzip.
bool acceptsGzip(const HttpHeaders &headers);

} // namespace millrace
