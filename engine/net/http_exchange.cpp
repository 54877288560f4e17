// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/http_exchange.h"

#include "engine/base/literals.h"
#include "engine/net/http_content.h"
#include "engine/net/in_flight_budget.h"
#include "engine/text/deflate.h"

namespace millrace {

namespace {

Result<QByteArray, HttpRefusal> decodedBodyOf(HttpExchange &exchange, qint64 maxBytes)
{
    QByteArrayList codings;
    for (const auto &[name, value] : exchange.request().headers) {
        if (name.compare("Content-Encoding", Qt::CaseInsensitive) == 0)
            codings.append(value.toLower());
    }

    const QByteArray coding = codings.join(',');
    // Some clients put their charset in this header.
    if (coding.isEmpty() || coding == "identity" || Charset::find(QString::fromLatin1(coding)))
        return exchange.readBody(maxBytes);
    if (coding != "gzip" && coding != "x-gzip")
        return HttpRefusal(415, {ErrorCode::Invalid, u"the Content-Encoding is not gzip"_s});

    ASSIGN_OR_RETURN(const auto body, exchange.readBody(maxBytes));
    Result<void> reserved;
    const Result<QByteArray> content = gunzipped(body, maxBytes, [&](qint64 bytes) {
        reserved = exchange.memory().hold(body.size() + bytes);
        return !reserved;
    });
    if (!reserved)
        return HttpRefusal::forMemory(reserved.error());
    if (content)
        return *content;

    // OIE answers corrupt data with 500.
    return HttpRefusal(content.error().code == ErrorCode::Exhausted ? 413 : 500,
                       {ErrorCode::Invalid, content.error().message});
}

} // namespace

HttpRefusal HttpRefusal::forMemory(const Error &error)
{
    if (error.code == ErrorCode::Exhausted)
        return {413, {ErrorCode::Invalid, error.message}};
    return {503, error};
}

Result<QByteArray, HttpRefusal> readDecodedBody(HttpExchange &exchange, qint64 maxBytes)
{
    ASSIGN_OR_RETURN(const auto body, decodedBodyOf(exchange, maxBytes));
    // The exchange keeps the encoded body too, which can be much larger than its content.
    const qint64 bytes = std::max(body.size(), exchange.readBody(maxBytes)->size());
    if (const Result<void> reserved = exchange.memory().admit(bytes); !reserved)
        return HttpRefusal::forMemory(reserved.error());
    return body;
}

bool hasFormBody(const HttpRequestHead &request)
{
    return (request.method == "POST" || request.method == "PUT")
        && headerValue(request.headers, "Content-Type")
               .toLower()
               .startsWith("application/x-www-form-urlencoded");
}

Result<HttpHeaders, HttpRefusal> readParameters(HttpExchange &exchange)
{
    constexpr qint64 maxFormBytes = 4 << 20; // A form is read before its sender is authenticated.
    const HttpRequestHead &request = exchange.request();
    Result<HttpHeaders> parameters = decodedForm(request.query, Charset());
    if (!parameters)
        return HttpRefusal(400, parameters.error());
    if (hasFormBody(request)) {
        ASSIGN_OR_RETURN(const auto body, readDecodedBody(exchange, maxFormBytes));
        const Result<Charset> charset = Charset::named(
            QString::fromLatin1(HttpContentType::of(request.headers).charsetName()));
        if (!charset)
            return HttpRefusal(400, {ErrorCode::Invalid, u"the form has an unknown charset"_s});
        const Result<HttpHeaders> fields = decodedForm(body, *charset);
        if (!fields)
            return HttpRefusal(400, fields.error());
        parameters->insert(parameters->end(), fields->begin(), fields->end());
    }
    return std::move(*parameters);
}

void compressIfAccepted(HttpReply &reply, const HttpRequestHead &request)
{
    if (reply.body.isEmpty() || hasHeader(reply.headers, "Content-Encoding")
        || !acceptsGzip(request.headers))
        return;
    reply.body = deflateBytes(reply.body, DeflateFormat::Gzip);
    reply.headers.emplace_back("Content-Encoding", "gzip");
    reply.headers.emplace_back("Vary", "Accept-Encoding");
}

} // namespace millrace
