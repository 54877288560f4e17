// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the file protocols on top of HTTP share. The functions can be called from any thread.

#include "engine/net/files/remote_file_system.h"

#include <QMap>

namespace millrace {

/// Returns a request with the timeouts, limits and TLS settings of `server`.
HttpRequest requestTo(const FileServer &server, const QByteArray &method, const QByteArray &url);

/// Sends a request, and fails unless the response reports success.
using HttpFetch = std::function<Result<HttpResponse>(HttpRequest)>;
/// Implements RemoteFileSystem::download() with a GET request.
Result<QByteArray> downloadRange(HttpRequest request, FileRange range, const HttpFetch &fetch);

/// Returns whether `response` is declared as HTML or starts like it. Gateways answer any request
/// with their login page and status 200.
bool isWebPage(const HttpResponse &response);
/// Returns the outage to report if such a page takes the place of the server's answer.
Error webPageError();

/// The texts of the descendants of an element, by local name.
using XmlRecord = QMap<QByteArray, QByteArray>;
/// Returns the elements of `document` with the local name `name`. Fails with Io if it is malformed.
Result<std::vector<XmlRecord>> xmlRecords(const QByteArray &document, QStringView name);
/// Returns the first of xmlRecords(). Fails with Io if there is none.
Result<XmlRecord> xmlRecord(const QByteArray &document, QStringView name);

/// Parses an HTTP or ISO 8601 date. Returns 0 if it is neither.
Timestamp serverTime(const QByteArray &text);
/// Returns an entity tag without quotes, and without the mark that it is weak.
QByteArray plainEntityTag(QByteArray tag);

} // namespace millrace
