// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/files/http_files.h"

#include "engine/base/literals.h"
#include "engine/net/http_content.h"

#include <QDateTime>
#include <QXmlStreamReader>

#include <curl/curl.h>

namespace millrace {

HttpRequest requestTo(const FileServer &server, const QByteArray &method, const QByteArray &url)
{
    HttpRequest request;
    request.method = method;
    request.url = url;
    request.tls = server.tls;
    request.connectTimeout = server.timeout;
    request.idleTimeout = server.timeout;
    request.maxResponseBytes = server.maxListingBytes;
    return request;
}

Result<QByteArray> downloadRange(HttpRequest request, FileRange range, const HttpFetch &fetch)
{
    if (!range.text().isEmpty())
        request.headers.emplace_back("Range", "bytes=" + range.text());
    QByteArray bytes;
    bytes.reserve(range.length);
    request.bodySink = [&](QByteArrayView piece) -> Result<void> {
        if (bytes.append(piece).size() > range.length)
            return Error{ErrorCode::Io, u"the server does not support range requests"_s};
        return {};
    };
    const Result<HttpResponse> response = fetch(std::move(request));
    const bool hasGrown = range.reachesEnd && bytes.size() > range.length;
    if (!response && !hasGrown)
        return response.error();
    return bytes;
}

bool isWebPage(const HttpResponse &response)
{
    return headerValue(response.headers, "Content-Type").toLower().contains("html")
        || startsLikeHtml(response.body);
}

Error webPageError()
{
    return {ErrorCode::Io, u"the server answered with a web page, which may be a login page"_s};
}

Result<std::vector<XmlRecord>> xmlRecords(const QByteArray &document, QStringView name)
{
    std::vector<XmlRecord> records;
    QXmlStreamReader reader(document);
    QString text;
    bool isInside = false;
    while (!reader.atEnd()) {
        reader.readNext();
        if (reader.isDTD()) {
            reader.raiseError(u"it has a DOCTYPE"_s);
        } else if (reader.isCharacters()) {
            text += reader.text();
        } else if (reader.isStartElement() || reader.isEndElement()) {
            if (reader.name() == name) {
                isInside = reader.isStartElement();
                if (isInside)
                    records.emplace_back();
            } else if (isInside && reader.isEndElement()) {
                records.back().insert(reader.name().toUtf8(), text.toUtf8());
            }
            text.clear();
        }
    }

    if (reader.hasError())
        return Error{ErrorCode::Io, u"the server's XML is not valid: "_s + reader.errorString()};
    return records;
}

Result<XmlRecord> xmlRecord(const QByteArray &document, QStringView name)
{
    ASSIGN_OR_RETURN(const std::vector<XmlRecord> records, xmlRecords(document, name));
    if (records.empty())
        return Error{ErrorCode::Io, u"the server's answer has no <%1>"_s.arg(name)};
    return records.front();
}

Timestamp serverTime(const QByteArray &text)
{
    const QDateTime iso = QDateTime::fromString(QString::fromLatin1(text), Qt::ISODateWithMs);
    if (iso.isValid())
        return iso.toMSecsSinceEpoch();
    constexpr qint64 endOfYear9999 = 253'402'300'799;
    return std::clamp<qint64>(curl_getdate(text.constData(), nullptr), 0, endOfYear9999) * 1000;
}

QByteArray plainEntityTag(QByteArray tag)
{
    return tag.replace("W/\"", "").replace("\"", "");
}

} // namespace millrace
