// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/url_content.h"

#include "engine/base/literals.h"

#include <QFile>
#include <QFileInfo>

namespace millrace {

namespace {

Result<HttpResponse> readFileUrl(const QUrl &url, const ConnectorLimits &limits)
{
    ASSIGN_OR_RETURN(const QString path, limits.pathMap().toLocal(url.toLocalFile()));
    const QFileInfo info(path);
    RETURN_IF_ERROR(limits.checkPath(QFile::encodeName(info.filePath())));
    if (!info.isFile()) // Opening a pipe would block.
        return Error{ErrorCode::Io, u"there is no such file"_s};
    if (info.size() > limits.maxFrameBytes)
        return Error{ErrorCode::Io,
                     u"the file exceeds the limit of %1 bytes"_s.arg(limits.maxFrameBytes)};
    QFile file(info.filePath());
    HttpResponse response;
    if (file.open(QIODevice::ReadOnly))
        response.body = file.read(info.size());
    if (file.error() != QFile::NoError)
        return Error{ErrorCode::Io, file.errorString()};
    return response;
}

} // namespace

Result<HttpResponse> readUrl(const QUrl &url, HttpRequest options, const ConnectorLimits &limits,
                             const std::stop_token &stop)
{
    if (url.isLocalFile())
        return readFileUrl(url, limits);
    options.method = "GET";
    options.url = url.toEncoded();
    options.gate = limits.gate;
    options.redirects = HttpRedirects::Safe;
    options.maxResponseBytes = limits.maxFrameBytes;
    Result<HttpResponse> response = HttpClient().send(std::move(options), {.token = stop});
    if (response && response->statusCode != 200)
        return Error{ErrorCode::Io,
                     u"the server responded with status %1"_s.arg(response->statusCode)};
    return response;
}

} // namespace millrace
