// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes MIME entities and multipart bodies (RFC 2045 and RFC 2046) for mail, HTTP and
/// SOAP. The functions can be called from any thread.

#include "engine/base/result.h"
#include "engine/text/base64.h"

#include <QByteArray>

#include <utility>
#include <vector>

namespace millrace {

/// Header names and values in wire order. This is the same type as HttpHeaders.
using MimeHeaders = std::vector<std::pair<QByteArray, QByteArray>>;

/// A mail, or one part of a multipart body.
struct MimePart
{
    MimeHeaders headers = {}; ///< Unfolded.
    QByteArray body = {}; ///< Without the Content-Transfer-Encoding that `headers` name.
};

/// A parsed multipart body. Parts that are themselves multipart are not parsed.
struct MimeMultipart
{
    QByteArray preamble = {}; ///< Everything before the first boundary, with its last line break.
    std::vector<MimePart> parts = {};
};

/// Splits `body` at `boundary` and decodes the parts. Lines may end with CRLF or LF. Fails with
/// Invalid if the first or the closing boundary is missing, a header or Base64 content is
/// malformed, or there are more than 10,000 parts or 100 headers in one part.
Result<MimeMultipart> readMultipart(const QByteArray &body, const QByteArray &boundary);

/// Formats `part` and applies its Content-Transfer-Encoding. Headers are folded only if they exceed
/// the line limit of RFC 5322, because many HTTP servers cannot unfold them. Fails with Invalid if
/// a header has an invalid name or contains a line break or NUL.
Result<QByteArray> writeMimePart(const MimePart &part);

/// Joins `parts` with `boundary`. Fails like writeMimePart(), or if a part contains the boundary.
Result<QByteArray> writeMultipart(const std::vector<MimePart> &parts, const QByteArray &boundary);

/// Returns an unpredictable boundary that needs no quotes in a Content-Type header.
QByteArray newMimeBoundary();

/// Returns `text` as a quoted string for a header (RFC 5322, section 3.2.4).
QByteArray mimeQuoted(QByteArray text);

} // namespace millrace
