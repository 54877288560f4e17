// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_source.h"
#include "engine/net/http_client.h"
#include "engine/net/socket.h"

namespace millrace {

class MemoryReservation;

/// The request line and headers that a server received. A plain value.
struct HttpRequestHead
{
    QByteArray method;
    QByteArray target; ///< As sent, usually the path and the query.
    QByteArray path; ///< Percent-encoded.
    QByteArray query; ///< Percent-encoded, without the "?".
    QByteArray protocol; ///< "HTTP/1.1" or "HTTP/1.0".
    QByteArray origin; ///< How the client addressed the server, as in "https://lab.test:8443".
    HttpHeaders headers; ///< In UTF-8.
    SocketAddress local;
    SocketAddress peer;
};

/// A response for a server to send. The server writes Content-Length, Transfer-Encoding and
/// Connection itself, and replaces control characters in header values with spaces.
struct HttpReply
{
    int statusCode = 200; ///< From 200 to 999.
    HttpHeaders headers = {};
    QByteArray body = {};
};

/// Why a request is not accepted, with the status that tells the client.
struct HttpRefusal : Error
{
    HttpRefusal(int status, Error error) : Error(std::move(error)), statusCode(status) {}

    /// Returns the refusal for an error of a MemoryReservation: 413 or 503.
    static HttpRefusal forMemory(const Error &error);

    int statusCode;
};

/// One request and its response. It is valid only during the call of the server's handler, on
/// that thread. The body is not received until it is read.
class HttpExchange
{
public:
    virtual ~HttpExchange() = default;

    virtual const HttpRequestHead &request() const = 0;
    /// Returns the body as a stream of any length, with its Content-Encoding still applied.
    /// Reading fails with Invalid (malformed or incomplete), Timeout, Stopped or Io.
    virtual ByteSource &body() = 0;
    /// Reads all of body() and keeps it, so that either method can read it again. Refuses a body
    /// of more than `maxBytes` with 413, and one that cannot be read with 400, 408 or 503.
    virtual Result<QByteArray, HttpRefusal> readBody(qint64 maxBytes) = 0;
    /// Returns the reservation that covers what readBody() has read. It ends with the exchange.
    virtual MemoryReservation &memory() = 0;

    /// Adds `headers` to whichever response is sent. Their names must be valid.
    virtual void addResponseHeaders(const HttpHeaders &headers) = 0;
    /// Sends the response; call it once. Fails with Timeout, Stopped or Io, or with Invalid for a
    /// malformed header name, in which case nothing was sent.
    virtual Result<void> respond(const HttpReply &reply) = 0;
    /// Like respond(), but the body is the first `size` bytes of `content`. If those cannot be
    /// read, the connection is closed.
    virtual Result<void> respond(const HttpReply &reply, ByteSource &content, qint64 size) = 0;
    /// Responds with an error status and one line of text, and reports the failure to the owner of
    /// the server. The reason is sent to the client only if its code is Invalid.
    virtual void refuse(const HttpRefusal &refusal) = 0;
    /// Returns whether the client has closed or reset its side of the connection.
    virtual bool hasClientClosed() const = 0;
};

/// Like HttpExchange::readBody(), but also removes the Content-Encoding, and reserves the memory
/// for processing the result.
Result<QByteArray, HttpRefusal> readDecodedBody(HttpExchange &exchange, qint64 maxBytes);

/// Returns whether the body of `request` holds parameters instead of content.
bool hasFormBody(const HttpRequestHead &request);
/// Returns the parameters of the query, followed by those of a form body of up to 4 MiB.
Result<HttpHeaders, HttpRefusal> readParameters(HttpExchange &exchange);

/// Compresses the body of `reply` if it has no Content-Encoding yet and `request` allows it.
void compressIfAccepted(HttpReply &reply, const HttpRequestHead &request);

} // namespace millrace
