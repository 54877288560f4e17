// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Encodes and decodes HTTP bodies. Parsing is lenient: malformed input gives partial results, not
/// errors. The functions can be called from any thread.

#include "engine/net/http_client.h"
#include "engine/text/charset.h"
#include "engine/text/java_regex.h"

#include <QByteArray>
#include <QHash>

#include <functional>

namespace millrace {

/// A parsed Content-Type header, such as "text/plain; charset=UTF-8".
struct HttpContentType
{
    QByteArray mimeType; ///< In lower case.
    QHash<QByteArray, QByteArray> parameters; ///< Names are in lower case.
    static HttpContentType parse(const QByteArray &text);
    /// Returns the charset parameter, or `defaultValue` if it is missing or unknown.
    Charset charset(const Charset &defaultValue) const;
};

/// The set of MIME types whose content is treated as binary.
class BinaryMimeTypes
{
public:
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
/// Returns a multipart/form-data body with `content` as its only part, and its content type.
std::pair<QByteArray, QByteArray> multipartBody(const QByteArray &content,
                                                const QByteArray &contentType,
                                                const QByteArray &partName,
                                                const QByteArray &boundary);

/// Selects what responseXml() includes. Metadata is the status line and headers.
struct ResponseXmlOptions
{
    bool parseMultipart = true;
    bool includeMetadata = false;
};
/// Converts `response` to OIE's `<HttpResponse>` XML. `charset` applies to text that declares none.
QByteArray responseXml(const HttpResponse &response, const Charset &charset,
                       const BinaryMimeTypes &binary, const ResponseXmlOptions &options);

} // namespace millrace
