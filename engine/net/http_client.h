// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/blob.h"
#include "engine/base/result.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/net/cancellation.h"
#include "engine/net/tls.h"

#include <QByteArray>

#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

namespace millrace {

class CurlSession;

/// Header names and values in wire order. A name may repeat.
using HttpHeaders = std::vector<std::pair<QByteArray, QByteArray>>;

/// Returns the first value of header `name`, ignoring case, or an empty value.
QByteArray headerValue(const HttpHeaders &headers, QByteArrayView name);
/// Returns whether header `name` is present, ignoring case.
bool hasHeader(const HttpHeaders &headers, QByteArrayView name);
/// Removes all values of header `name`, ignoring case.
void removeHeader(HttpHeaders &headers, QByteArrayView name);
/// Returns whether `name` is valid as a method or header name (RFC 9110, section 5.6.2).
bool isHttpToken(const QByteArray &name);

/// A user name and password in UTF-8.
struct HttpCredentials
{
    QByteArray userName;
    QByteArray password;
};

/// How credentials are sent. All but PreemptiveBasic wait for the server's challenge.
enum class HttpAuthentication { None, PreemptiveBasic, Basic, Digest, DigestOrBasic };

/// Which redirects are followed. Credentials and cookies are never sent to another origin.
enum class HttpRedirects {
    None,
    Safe, ///< Those of GET and HEAD requests, and 303 See Other.
    All, ///< Also those of other methods. A POST becomes a GET after 301 or 302.
};

/// A request and the options for sending it. A timeout or limit of 0 means none.
struct HttpRequest
{
    QByteArray method; ///< In upper case.
    QByteArray url;
    HttpHeaders headers; ///< Content-Length and Transfer-Encoding are replaced by the client's.
    std::optional<QByteArray> body;

    HttpAuthentication authentication = HttpAuthentication::None;
    HttpCredentials credentials;
    HttpRedirects redirects = HttpRedirects::None;
    int maxRedirects = 50; ///< The request fails after this many, even if it is 0.
    bool keepsCookies = false; ///< From then on, the client stores and returns cookies (RFC 6265).
    QByteArray proxy; ///< "host:port", or empty to connect directly.
    std::chrono::milliseconds connectTimeout{0};
    std::chrono::milliseconds idleTimeout{0}; ///< For each period of inactivity once connected.
    qint64 maxResponseBytes = 0;
    SharedTls tls = {}; ///< If set, the URL and every redirect must use HTTPS.
    /// If set, receives the body of a 2xx response in pieces, without decompression or a size
    /// limit. Its error fails the request.
    std::function<Result<void>(QByteArrayView)> bodySink = {};
    std::optional<Blob> streamedBody = {}; ///< Sent instead of `body`. Its error fails the request.
    /// The challenges of `proxy` that are answered with `credentials`. None are sent preemptively.
    HttpAuthentication proxyAuthentication = HttpAuthentication::None;
    EndpointGate gate = {}; ///< Must be set for an endpoint of a workspace.
};

/// A complete response of any status.
struct HttpResponse
{
    int statusCode = 0;
    QByteArray statusLine; ///< For example "HTTP/1.1 200 OK".
    HttpHeaders headers;
    QByteArray body; ///< Decompressed.
};

/// Why a request failed, in more detail than ErrorCode gives.
enum class HttpFailure {
    Other,
    InvalidRequest,
    UnknownHost,
    ConnectionFailed,
    Tls,
    Timeout,
    NoResponse,
    ResponseTooLarge,
    TooManyRedirects,
};

/// The blocking HTTP/1.1 client of connectors and scripts. It keeps connections open between
/// requests. Use it from one thread at a time.
class HttpClient
{
public:
    HttpClient();
    ~HttpClient();

    /// Sends `request`, answers authentication challenges, follows redirects and returns
    /// the final response. An HTTP error status is not a failure. Fails with Invalid (bad method,
    /// URL or header name), Timeout, Stopped or Io.
    Result<HttpResponse> send(HttpRequest request, const Cancellation &cancellation);
    /// Returns the cause of the most recent error from send().
    HttpFailure lastFailure() const { return m_lastFailure; }
    /// Returns the status and headers that answered the most recent send() before any redirect,
    /// even if it failed afterwards. The status code is 0 if none arrived.
    const HttpResponse &initialResponse() const { return m_initialResponse; }
    /// Returns whether the most recent send() had a connection, so that it may have sent something.
    bool wasConnected() const { return m_wasConnected; }
    /// Returns whether the most recent send() has repeated a POST or PATCH, because a connection
    /// that was kept open ended without an answer. The server may have acted on both.
    bool wasRepeated() const { return m_wasRepeated; }

private:
    Result<HttpResponse> sendAuthenticated(const HttpRequest &request,
                                           const Cancellation &cancellation);
    Result<HttpResponse> sendOnce(const HttpRequest &request, const Cancellation &cancellation);
    Error fail(HttpFailure failure, Error error);

    const std::unique_ptr<CurlSession> m_session;
    HttpFailure m_lastFailure = HttpFailure::Other;
    HttpResponse m_latestHead; ///< Of the last call of sendOnce().
    HttpResponse m_initialResponse;
    bool m_wasConnected = false;
    bool m_wasRepeated = false;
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
