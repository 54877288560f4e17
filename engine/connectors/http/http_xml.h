// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Writes OIE's XML forms of HTTP requests and responses. The functions can be called from any
/// thread.

#include "engine/connectors/http/request_encoding.h"
#include "engine/net/http_content.h"
#include "engine/net/http_exchange.h"

namespace millrace {

/// Selects what the XML includes.
struct HttpXmlOptions
{
    BinaryMimeTypes binaryTypes = {}; ///< Written as Base64.
    bool parsesMultipart = true;
    bool includesMetadata = false; ///< The request or status line, the parameters and the headers.
};

/// Returns an `<HttpRequest>` document. Characters that XML forbids in the name of a parameter or
/// header become "_". Fails with Invalid for a malformed multipart body, or
/// with the error of `memory`, in which it reserves the document before writing it.
Result<QByteArray> requestXml(const HttpRequestHead &request, const HttpHeaders &parameters,
                              const QByteArray &body, const HttpXmlOptions &options,
                              const RequestEncoding &encoding, MemoryReservation &memory);

/// Returns an `<HttpResponse>` document. `encoding` applies to text that declares none. A malformed
/// multipart body is included unparsed.
QByteArray responseXml(const HttpResponse &response, const TextEncoding &encoding,
                       HttpXmlOptions options);

} // namespace millrace
