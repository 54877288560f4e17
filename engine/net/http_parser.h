// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/http_exchange.h"

#include <memory>
#include <optional>

namespace millrace {

/// Parses one HTTP/1.x request (RFC 9112) as it arrives, with Boost.Beast. Each call removes what
/// it used from the start of `input`; the rest must be passed again. After an error the parser
/// cannot continue. Not thread-safe.
class HttpParser
{
public:
    /// The highest limit for the request line and the headers together.
    static constexpr qint64 maxHeadBytesLimit = 64 << 10;

    explicit HttpParser(qint64 maxHeadBytes);
    ~HttpParser();

    /// Returns true once the head is complete, and then fills in `head`, except for its addresses.
    /// The origin has no scheme yet, and is empty if the client named no host.
    Result<bool, HttpRefusal> parseHead(QByteArrayView &input, HttpRequestHead &head);
    /// Copies up to `size` bytes of the body to `buffer` and returns their number, which is 0 if
    /// more input is needed or the body has ended. Fails with Invalid.
    Result<qsizetype> parseBody(QByteArrayView &input, char *buffer, qsizetype size);

    /// Returns whether the whole request has been parsed.
    bool isDone() const;
    /// Returns whether the request is done and the client allows another one on its connection.
    bool keepsAlive() const;
    /// Returns the Content-Length of a complete head, if it has one.
    std::optional<quint64> contentLength() const;

private:
    struct Data;
    const std::unique_ptr<Data> d;
};

/// Returns the reason phrase of a status, such as "Not Found", or nothing for an unknown one.
QByteArray httpReasonPhrase(int statusCode);

} // namespace millrace
