// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>

#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <utility>
#include <vector>

namespace millrace {

/// Header names and values in wire order. A name may repeat.
using HttpHeaders = std::vector<std::pair<QByteArray, QByteArray>>;

/// Returns the first value of header `name`, ignoring case, or an empty value.
QByteArray headerValue(const HttpHeaders &headers, QByteArrayView name);

/// A request and the limits for sending it.
struct HttpRequest
{
    QByteArray method; ///< In upper case.
    QByteArray url;
    HttpHeaders headers;
    std::optional<QByteArray> body;
    QByteArray proxy; ///< "host:port", or empty to connect directly.
    std::chrono::milliseconds timeout{0}; ///< For connecting and for inactivity; 0 means none.
    qint64 maxResponseBytes = 0; ///< A longer response fails; 0 means no limit.
};

/// A complete response of any status.
struct HttpResponse
{
    int statusCode = 0;
    QByteArray statusLine; ///< For example "HTTP/1.1 200 OK".
    HttpHeaders headers;
    QByteArray body; ///< Decompressed.
};

/// A blocking HTTP/1.1 client that keeps its connections open between requests. Use it from one
/// thread at a time.
class HttpClient
{
public:
    HttpClient();
    ~HttpClient();
    HttpClient(const HttpClient &) = delete;
    HttpClient &operator=(const HttpClient &) = delete;

    /// Sends `request` and returns the response, without following redirects or answering
    /// challenges. Fails with Io (connection failure or oversized response), Timeout, Stopped
    /// (`stop` was requested) or Invalid (bad URL or header name).
    Result<HttpResponse> exchange(const HttpRequest &request, std::stop_token stop);

private:
    struct Transfer;
    Result<void> prepare(const HttpRequest &request, Transfer &transfer);
    Result<void> run(Transfer &transfer, std::stop_token stop);

    void *m_multi;
    void *m_easy;
};

/// Keeps idle clients so that their connections are reused. Thread-safe.
class HttpClientPool
{
public:
    /// Returns the most recently used idle client, or a new one.
    std::unique_ptr<HttpClient> take();
    /// Returns `client` to the pool.
    void put(std::unique_ptr<HttpClient> client);
    /// Closes all idle clients.
    void clear();

private:
    std::mutex m_mutex;
    std::vector<std::unique_ptr<HttpClient>> m_idle; ///< Guarded by m_mutex.
};

} // namespace millrace
