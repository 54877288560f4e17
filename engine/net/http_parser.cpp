// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/http_parser.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/http_content.h"

// Boost 1.74 asserts on valid input whose last chunk arrives byte by byte.
#define BOOST_DISABLE_ASSERTS
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/status.hpp>

#include <algorithm>
#include <cctype>
#include <limits>

namespace millrace {

namespace http = boost::beast::http;

namespace {

// Bounds a chunk's header and the trailers, for which Beast has no limit.
constexpr qsizetype maxChunkMetadataBytes = 32 << 10;

QByteArray fromBeast(boost::beast::string_view text)
{
    return QByteArray(text.data(), qsizetype(text.size()));
}

Error malformedRequest(const std::string &reason)
{
    return {ErrorCode::Invalid, u"malformed HTTP request: "_s + QString::fromStdString(reason)};
}

// Splits the target, which may be a whole URL, and finds the host that the client addressed.
Result<void> splitTarget(HttpRequestHead &head)
{
    QByteArray rest = head.target;
    head.origin = headerValue(head.headers, "Host");
    if (!rest.startsWith('/')) {
        const UrlLayout layout(rest);
        if (layout.authority == 0)
            return malformedRequest("the target is not a path");
        head.origin = rest.mid(layout.host, layout.path - layout.host);
        rest = rest.mid(layout.path);
    }
    const auto isOfHost = [](char c) {
        return std::isalnum(uchar(c)) || QByteArrayView("-._~:[]%").contains(c);
    };
    if (!std::all_of(head.origin.cbegin(), head.origin.cend(), isOfHost))
        return malformedRequest("bad Host");
    const qsizetype mark = rest.contains('?') ? rest.indexOf('?') : rest.size();
    head.path = mark == 0 ? QByteArray("/") : rest.left(mark);
    head.query = rest.mid(mark + 1);
    return {};
}

} // namespace

struct HttpParser::Data
{
    http::request_parser<http::buffer_body> parser;
    qint64 headBytesLeft = 0;

    boost::beast::error_code put(QByteArrayView &input, qsizetype limit)
    {
        boost::beast::error_code error;
        const boost::asio::const_buffer bytes(input.data(), size_t(std::min(input.size(), limit)));
        input = input.sliced(qsizetype(parser.put(bytes, error)));
        return error;
    }
};

HttpParser::HttpParser(qint64 maxHeadBytes) : d(std::make_unique<Data>())
{
    // Beast's own header limit restarts with each piece of input.
    d->headBytesLeft = std::min(maxHeadBytes, maxHeadBytesLimit);
    d->parser.header_limit(std::numeric_limits<std::uint32_t>::max());
    d->parser.body_limit(std::numeric_limits<std::uint64_t>::max());
}

HttpParser::~HttpParser() = default;

Result<bool, HttpRefusal> HttpParser::parseHead(QByteArrayView &input, HttpRequestHead &head)
{
    const qsizetype available = input.size();
    const boost::beast::error_code error = d->put(input, d->headBytesLeft);
    if (error && error != http::error::need_more)
        return HttpRefusal(400, malformedRequest(error.message()));
    if (!d->parser.is_header_done()) {
        if (available >= d->headBytesLeft)
            return HttpRefusal(431, {ErrorCode::Invalid, u"the headers are too large"_s});
        d->headBytesLeft -= available - input.size();
        return false;
    }

    const auto &message = d->parser.get();
    head.method = fromBeast(message.method_string());
    head.target = fromBeast(message.target());
    head.protocol = message.version() == 10 ? "HTTP/1.0" : "HTTP/1.1";
    for (const auto &field : message) {
        // Beast would take the request for one without a body.
        if (field.name() == http::field::transfer_encoding
            && !boost::beast::iequals(field.value(), "chunked"))
            return HttpRefusal(501, malformedRequest("the Transfer-Encoding is not chunked"));
        // Scripts find standard headers by their usual spelling in an XML body.
        const bool isStandard = field.name() != http::field::unknown;
        head.headers.emplace_back(
            fromBeast(isStandard ? http::to_string(field.name()) : field.name_string()),
            fromBeast(field.value()));
    }
    const size_t hostCount = message.count(http::field::host);
    if (hostCount > 1 || (hostCount == 0 && message.version() != 10))
        return HttpRefusal(400, malformedRequest("there must be one Host header"));
    if (const Result<void> split = splitTarget(head); !split)
        return HttpRefusal(400, split.error());
    return true;
}

Result<qsizetype> HttpParser::parseBody(QByteArrayView &input, char *buffer, qsizetype size)
{
    auto &output = d->parser.get().body();
    output.data = buffer;
    output.size = size_t(size);
    while (!isDone() && !input.isEmpty() && output.size > 0) {
        const qsizetype available = input.size();
        const boost::beast::error_code error = d->put(input, maxChunkMetadataBytes);
        if (error == http::error::need_more && input.size() == available) {
            if (available >= maxChunkMetadataBytes)
                return malformedRequest("a chunk's header or trailer is too large");
            break;
        }
        if (error && error != http::error::need_more && error != http::error::need_buffer)
            return malformedRequest(error.message());
    }
    return size - qsizetype(output.size);
}

bool HttpParser::isDone() const
{
    return d->parser.is_done();
}

bool HttpParser::keepsAlive() const
{
    return isDone() && d->parser.keep_alive();
}

std::optional<quint64> HttpParser::contentLength() const
{
    const auto length = d->parser.content_length();
    return length ? std::optional<quint64>(*length) : std::nullopt;
}

QByteArray httpReasonPhrase(int statusCode)
{
    const http::status status = http::int_to_status(unsigned(statusCode));
    return status == http::status::unknown ? QByteArray()
                                           : fromBeast(http::obsolete_reason(status));
}

} // namespace millrace
