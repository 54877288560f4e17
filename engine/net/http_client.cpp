// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/http_client.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/curl_session.h"
#include "engine/net/http_authentication.h"
#include "engine/net/http_content.h"
#include "engine/text/deflate.h"

#include <QUrl>
#include <QUuid>

#include <algorithm>
#include <limits>

namespace millrace {

namespace {

auto headerNamed(QByteArrayView name)
{
    return
        [name](const auto &header) { return name.compare(header.first, Qt::CaseInsensitive) == 0; };
}

// Formats the headers for libcurl, where "Name;" is an empty header and "Name:" removes a default.
Result<QByteArrayList> headerLines(HttpHeaders headers)
{
    removeHeader(headers, "Content-Length");
    removeHeader(headers, "Transfer-Encoding");
    QByteArrayList lines;
    for (auto &[name, value] : headers) {
        if (!isHttpToken(name))
            return Error{ErrorCode::Invalid,
                         u"\"%1\" is not a valid header name"_s.arg(QString::fromUtf8(name))};
        // A line break in a value would inject another header.
        value = value.replace('\r', ' ').replace('\n', ' ').replace('\0', ' ').trimmed();
        lines.append(value.isEmpty() ? QByteArray(name + ';') : QByteArray(name + ": " + value));
    }
    lines.append("Expect:"); // Avoids a one-second wait before a large body.
    for (const QByteArray name : {"Accept", "Content-Type"}) { // libcurl has defaults for these.
        if (!hasHeader(headers, name))
            lines.append(name + ':');
    }
    return lines;
}

// libcurl rejects unknown encodings, although some servers name a charset there. So it decodes only
// for a request that chooses its own encodings, such as Brotli.
bool acceptsDefaultEncodings(const HttpRequest &request)
{
    return !request.bodySink && !hasHeader(request.headers, "Accept-Encoding");
}

// Leaves an unknown encoding as it is. Fails with Exhausted beyond `maxBytes`, or with Invalid.
Result<QByteArray> withoutEncoding(const QByteArray &body, const QByteArray &encoding,
                                   qint64 maxBytes)
{
    if (encoding == "gzip" || encoding == "x-gzip")
        return gunzipped(body, maxBytes);
    if (encoding != "deflate" || body.isEmpty())
        return body;
    // Some servers omit the container (RFC 9110, section 8.4.1.2).
    for (const DeflateFormat format : {DeflateFormat::Zlib, DeflateFormat::Raw}) {
        const InflateResult inflated = inflateBytes(body, format, maxBytes);
        if (inflated.status == InflateResult::Status::Complete)
            return inflated.data;
        if (inflated.status == InflateResult::Status::TooLarge)
            return Error{ErrorCode::Exhausted, u"the body is too large"_s};
    }
    return Error{ErrorCode::Invalid, u"the body is not valid deflate data"_s};
}

// Undoes the encodings, last one first. A limit of 0 means none. Fails as withoutEncoding() does.
Result<void> decodeResponseBody(HttpResponse &response, qint64 maxBytes)
{
    const Budget::Suspension suspension; // The request is delivered, even if the channel halts now.
    QByteArrayList encodings;
    for (const auto &header : response.headers) {
        if (headerNamed("Content-Encoding")(header))
            encodings += header.second.toLower().split(',');
    }
    constexpr qsizetype maxEncodings = 5; // Each one multiplies the work.
    if (encodings.size() > maxEncodings)
        return Error{ErrorCode::Invalid, u"the body has too many encodings"_s};
    while (!encodings.isEmpty()) {
        const Result<QByteArray> body = withoutEncoding(
            response.body, encodings.takeLast().trimmed(),
            maxBytes > 0 ? maxBytes : std::numeric_limits<int>::max());
        if (!body)
            return body.error();
        response.body = *body;
    }
    return {};
}

// libcurl has to answer, because only it sees the response to the CONNECT of an HTTPS request.
void setProxyLogin(CurlTransfer &transfer, const HttpRequest &request)
{
    const HttpAuthentication kind = request.proxyAuthentication;
    if (request.proxy.isEmpty() || kind == HttpAuthentication::None
        || hasHeader(request.headers, "Proxy-Authorization"))
        return;
    unsigned long schemes = CURLAUTH_ONLY; // Waits for the challenge.
    if (kind != HttpAuthentication::Digest)
        schemes |= CURLAUTH_BASIC;
    if (kind == HttpAuthentication::Digest || kind == HttpAuthentication::DigestOrBasic)
        schemes |= CURLAUTH_DIGEST;
    transfer.set(CURLOPT_PROXYAUTH, schemes);
    // libcurl decodes these two like parts of a URL.
    transfer.setText(CURLOPT_PROXYUSERNAME, request.credentials.userName.toPercentEncoding());
    transfer.setText(CURLOPT_PROXYPASSWORD, request.credentials.password.toPercentEncoding());
}

void setRequestOptions(CurlTransfer &transfer, const HttpRequest &request)
{
    constexpr long oneDay = 24L * 3600 * 1000; // To libcurl, 0 means five minutes.
    const long connectTimeout = long(request.connectTimeout.count());
    transfer.set(CURLOPT_CONNECTTIMEOUT_MS, connectTimeout > 0 ? connectTimeout : oneDay);
    transfer.setIdleTimeout(request.idleTimeout);
    transfer.set(CURLOPT_HTTP_VERSION, long(CURL_HTTP_VERSION_1_1));
    transfer.set(CURLOPT_PATH_AS_IS, 1L);
    transfer.setText(CURLOPT_PROXY, request.proxy);
    setProxyLogin(transfer, request);
    transfer.set(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    if (!request.bodySink)
        transfer.set(CURLOPT_ACCEPT_ENCODING, "gzip, deflate");
    if (acceptsDefaultEncodings(request))
        transfer.set(CURLOPT_HTTP_CONTENT_DECODING, 0L);

    // Adding an empty line enables cookies. CURLOPT_COOKIEFILE leaks on reset in libcurl 7.88.
    if (request.keepsCookies)
        transfer.set(CURLOPT_COOKIELIST, "");
    const QByteArray &method = request.method;
    if (method == "HEAD") {
        transfer.set(CURLOPT_NOBODY, 1L);
    } else if (request.streamedBody) {
        transfer.set(CURLOPT_POST, 1L);
        transfer.set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t(request.streamedBody->size()));
    } else if (request.body || method == "POST" || method == "PUT" || method == "PATCH") {
        // Servers may require a Content-Length for these methods even if there is no body.
        transfer.set(CURLOPT_POSTFIELDSIZE_LARGE,
                     curl_off_t(request.body ? request.body->size() : 0));
        transfer.set(CURLOPT_POSTFIELDS, request.body ? request.body->constData() : "");
    }
    transfer.set(CURLOPT_CUSTOMREQUEST, method.constData());
}

constexpr long httpUploadBufferBytes = 512L << 10;

// Feeds HttpRequest::streamedBody to libcurl's callbacks.
struct BodyFeeder
{
    CurlTransfer &transfer;
    Blob body;
    std::unique_ptr<ByteSource> source = {};
    Result<qsizetype> lastRead = 0;
    qint64 position = 0;

    void connect()
    {
        source = body.open();
        transfer.set(CURLOPT_UPLOAD_BUFFERSIZE, httpUploadBufferBytes);
        transfer.set(CURLOPT_READFUNCTION, &onRead);
        transfer.set(CURLOPT_READDATA, this);
        transfer.set(CURLOPT_SEEKFUNCTION, &onSeek);
        transfer.set(CURLOPT_SEEKDATA, this);
    }

    static size_t onRead(char *buffer, size_t, size_t size, void *target)
    {
        auto &self = *static_cast<BodyFeeder *>(target);
        const auto read = [&] {
            self.lastRead = self.source->read(buffer, qsizetype(size));
            if (self.lastRead)
                self.position += *self.lastRead;
        };
        return self.transfer.runGuarded(read) && self.lastRead ? size_t(*self.lastRead)
                                                               : CURL_READFUNC_ABORT;
    }

    // libcurl starts over if the server has closed a connection that was kept open.
    static int onSeek(void *target, curl_off_t offset, int origin)
    {
        auto &self = *static_cast<BodyFeeder *>(target);
        const auto seek = [&] {
            self.source = self.body.mid(offset, self.body.size() - offset).open();
            self.position = offset;
        };
        return origin == SEEK_SET && self.transfer.runGuarded(seek) ? CURL_SEEKFUNC_OK
                                                                    : CURL_SEEKFUNC_FAIL;
    }
};

// Collects a response from libcurl's callbacks.
struct ResponseCollector
{
    CurlTransfer &transfer;
    qint64 maxBytes = 0;
    decltype(HttpRequest::bodySink) sink = {};
    Result<void> sinkResult = {};
    HttpResponse response = {};
    bool isTooLarge = false;
    bool awaitsAnswer = false;
    bool wasRepeated = false;

    // libcurl calls this before each request, also one that it repeats by itself.
    static int onRequest(void *target, char *, char *, int, int)
    {
        auto &self = *static_cast<ResponseCollector *>(target);
        self.transfer.noteActivity();
        self.wasRepeated |= std::exchange(self.awaitsAnswer, true);
        return CURL_PREREQFUNC_OK;
    }

    static size_t onBody(char *data, size_t, size_t size, void *target)
    {
        auto &self = *static_cast<ResponseCollector *>(target);
        if (self.sink && self.transfer.responseCode() / 100 == 2) {
            const auto pass = [&] {
                self.sinkResult = self.sink(QByteArrayView(data, qsizetype(size)));
            };
            return self.transfer.runGuarded(pass) && self.sinkResult ? size : 0;
        }
        self.isTooLarge = self.maxBytes > 0
            && self.response.body.size() + qint64(size) > self.maxBytes;
        if (self.isTooLarge)
            return 0;
        self.transfer.noteActivity();
        const auto append = [&] { self.response.body.append(data, qsizetype(size)); };
        return self.transfer.runGuarded(append) ? size : 0;
    }

    static size_t onHeader(char *data, size_t, size_t size, void *target)
    {
        auto &self = *static_cast<ResponseCollector *>(target);
        self.transfer.noteActivity();
        const auto add = [&] { self.addHeaderLine(QByteArray(data, qsizetype(size)).trimmed()); };
        return self.transfer.runGuarded(add) ? size : 0;
    }

    void addHeaderLine(const QByteArray &line)
    {
        if (line.startsWith("HTTP/")) { // Any earlier lines belonged to an interim response.
            response.statusLine = line;
            awaitsAnswer &= transfer.responseCode() == 0; // A proxy's tunnel gives no code.
            response.headers.clear();
        } else if (const qsizetype colon = line.indexOf(':'); colon > 0) {
            response.headers.emplace_back(line.left(colon).trimmed(),
                                          line.mid(colon + 1).trimmed());
        }
    }
};

HttpFailure failureFor(CURLcode code)
{
    switch (code) {
    case CURLE_URL_MALFORMAT:
    case CURLE_UNSUPPORTED_PROTOCOL: return HttpFailure::InvalidRequest;
    case CURLE_COULDNT_RESOLVE_HOST: return HttpFailure::UnknownHost;
    case CURLE_COULDNT_CONNECT: return HttpFailure::ConnectionFailed;
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_SSL_CERTPROBLEM: return HttpFailure::Tls;
    case CURLE_OPERATION_TIMEDOUT: return HttpFailure::Timeout;
    case CURLE_GOT_NOTHING: return HttpFailure::NoResponse;
    default: return HttpFailure::Other;
    }
}

// Returns the path and query of `url`.
QByteArray requestTarget(const QByteArray &url)
{
    const QByteArray address = url.left(url.indexOf('#') < 0 ? url.size() : url.indexOf('#'));
    const qsizetype scheme = address.indexOf("://");
    qsizetype start = scheme < 0 ? 0 : scheme + 3;
    while (start < address.size() && address[start] != '/' && address[start] != '?')
        ++start;
    const QByteArray target = address.mid(start);
    return target.startsWith('/') ? target : '/' + target;
}

std::optional<QByteArray> answerChallenge(const HttpRequest &request, const HttpHeaders &headers)
{
    // An unsupported Digest variant must not fall back to Basic, which reveals the password.
    if (request.authentication != HttpAuthentication::Basic && hasChallenge(headers, "Digest")) {
        return digestAuthorization(
            headers, request.credentials, request.method, requestTarget(request.url),
            QUuid::createUuid().toByteArray(QUuid::Id128), request.body.value_or(QByteArray()));
    }
    if (request.authentication != HttpAuthentication::Digest && hasChallenge(headers, "Basic"))
        return basicAuthorization(request.credentials);
    return std::nullopt;
}

HttpRequest withAuthorization(HttpRequest request, const QByteArray &authorization)
{
    removeHeader(request.headers, "Authorization");
    request.headers.emplace_back("Authorization", authorization);
    return request;
}

bool shouldRedirect(const HttpRequest &request, const HttpResponse &response)
{
    if (request.redirects == HttpRedirects::None
        || headerValue(response.headers, "Location").isEmpty())
        return false;
    const int status = response.statusCode;
    if (status != 301 && status != 302 && status != 307 && status != 308)
        return status == 303;
    return request.redirects == HttpRedirects::All || request.method == "GET"
        || request.method == "HEAD";
}

void applyRedirect(HttpRequest &request, const HttpResponse &response)
{
    const QUrl from = QUrl::fromEncoded(request.url);
    const QUrl to = from.resolved(QUrl::fromEncoded(headerValue(response.headers, "Location")));
    request.url = to.toEncoded();
    if ((response.statusCode == 303 && request.method != "HEAD")
        || (response.statusCode < 303 && request.method == "POST")) {
        request.method = "GET";
        request.body.reset();
        request.streamedBody.reset();
        std::erase_if(request.headers, [](const auto &header) {
            return header.first.toLower().startsWith("content-");
        });
    }
    if (from.scheme() != to.scheme() || from.host() != to.host() || from.port() != to.port()) {
        request.authentication = HttpAuthentication::None;
        removeHeader(request.headers, "Host");
        std::erase_if(request.headers,
                      [](const auto &header) { return isCredentialName(header.first); });
    }
}

} // namespace

bool isHttpToken(const QByteArray &name)
{
    return !name.isEmpty() && std::all_of(name.begin(), name.end(), [](char c) {
        return c > ' ' && c < 127 && !QByteArrayView("()<>@,;:\\\"/[]?={}").contains(c);
    });
}

QByteArray headerValue(const HttpHeaders &headers, QByteArrayView name)
{
    const auto found = std::find_if(headers.begin(), headers.end(), headerNamed(name));
    return found == headers.end() ? QByteArray() : found->second;
}

bool hasHeader(const HttpHeaders &headers, QByteArrayView name)
{
    return std::any_of(headers.begin(), headers.end(), headerNamed(name));
}

void removeHeader(HttpHeaders &headers, QByteArrayView name)
{
    std::erase_if(headers, headerNamed(name));
}

HttpClient::HttpClient() : m_session(std::make_unique<CurlSession>()) {}

HttpClient::~HttpClient() = default;

Result<HttpResponse> HttpClient::send(HttpRequest request, const Cancellation &cancellation)
{
    m_initialResponse = m_latestHead = {};
    m_wasConnected = m_wasRepeated = false;
    if (!isHttpToken(request.method)) {
        return fail(HttpFailure::InvalidRequest,
                    {ErrorCode::Invalid,
                     u"\"%1\" is not a valid method"_s.arg(QString::fromUtf8(request.method))});
    }
    for (int redirects = 0; redirects <= request.maxRedirects; ++redirects) {
        Result<HttpResponse> response = sendAuthenticated(request, cancellation);
        if (redirects == 0)
            m_initialResponse = m_latestHead;
        if (!response || !shouldRedirect(request, *response))
            return response;
        applyRedirect(request, *response);
    }
    return fail(
        HttpFailure::TooManyRedirects,
        {ErrorCode::Io, u"the server redirected more than %1 times"_s.arg(request.maxRedirects)});
}

Result<HttpResponse> HttpClient::sendAuthenticated(const HttpRequest &request,
                                                   const Cancellation &cancellation)
{
    if (request.authentication == HttpAuthentication::PreemptiveBasic)
        return sendOnce(withAuthorization(request, basicAuthorization(request.credentials)),
                        cancellation);
    Result<HttpResponse> response = sendOnce(request, cancellation);
    if (!response || response->statusCode != 401
        || request.authentication == HttpAuthentication::None)
        return response;
    const std::optional<QByteArray> answer = answerChallenge(request, response->headers);
    return answer ? sendOnce(withAuthorization(request, *answer), cancellation) : response;
}

Result<HttpResponse> HttpClient::sendOnce(const HttpRequest &request,
                                          const Cancellation &cancellation)
{
    // Streaming a large body shows whether libcurl got to its end.
    if (!request.streamedBody && request.body && request.body->size() > httpUploadBufferBytes) {
        HttpRequest streamed = request;
        streamed.streamedBody = Blob(*request.body);
        return sendOnce(streamed, cancellation);
    }
    const Result<QByteArrayList> lines = headerLines(request.headers);
    if (!lines)
        return fail(HttpFailure::InvalidRequest, lines.error());
    if (request.tls && request.url.left(6).toLower() != "https:") {
        return fail(
            HttpFailure::InvalidRequest,
            {ErrorCode::Invalid, u"TLS is enabled, but the URL does not start with https://"_s});
    }
    CurlTransfer transfer(*m_session, request.url, "http,https");
    transfer.setTls(request.tls);
    transfer.setGate(request.gate);
    ResponseCollector collector{transfer, request.maxResponseBytes, request.bodySink};
    setRequestOptions(transfer, request);
    BodyFeeder feeder{transfer, request.streamedBody.value_or(Blob())};
    if (request.streamedBody)
        feeder.connect();
    transfer.setList(CURLOPT_HTTPHEADER, *lines);
    transfer.set(CURLOPT_WRITEFUNCTION, &ResponseCollector::onBody);
    transfer.set(CURLOPT_WRITEDATA, &collector);
    transfer.set(CURLOPT_HEADERFUNCTION, &ResponseCollector::onHeader);
    transfer.set(CURLOPT_HEADERDATA, &collector);
    transfer.set(CURLOPT_PREREQFUNCTION, &ResponseCollector::onRequest);
    transfer.set(CURLOPT_PREREQDATA, &collector);

    const Result<void> done = transfer.perform(cancellation);
    m_wasConnected = m_wasConnected || transfer.wasConnected();
    m_wasRepeated |= collector.wasRepeated
        && (request.method == "POST" || request.method == "PATCH");
    m_latestHead = {};
    // An early status says nothing about a request that was not sent completely.
    if (!collector.response.statusLine.isEmpty() && feeder.position == feeder.body.size()
        && transfer.code() != CURLE_SEND_ERROR)
        m_latestHead = {
            transfer.responseCode(), collector.response.statusLine, collector.response.headers, {}};
    if (!feeder.lastRead)
        return fail(HttpFailure::Other, feeder.lastRead.error());
    if (!collector.sinkResult)
        return fail(HttpFailure::Other, collector.sinkResult.error());
    if (done && acceptsDefaultEncodings(request)) {
        const Result<void> decoded = decodeResponseBody(collector.response, collector.maxBytes);
        if (!decoded && decoded.error().code != ErrorCode::Exhausted)
            return fail(HttpFailure::Other, {ErrorCode::Io, decoded.error().message});
        collector.isTooLarge = !decoded;
    }
    if (collector.isTooLarge) {
        return fail(HttpFailure::ResponseTooLarge,
                    {ErrorCode::Io,
                     u"the response exceeds the limit of %1 bytes"_s.arg(collector.maxBytes)});
    }
    if (!done)
        return fail(failureFor(transfer.code()), done.error());
    collector.response.statusCode = transfer.responseCode();
    return std::move(collector.response);
}

Error HttpClient::fail(HttpFailure failure, Error error)
{
    m_lastFailure = failure;
    return error;
}

std::unique_ptr<HttpClient> HttpClientPool::take()
{
    const std::lock_guard lock(m_mutex);
    if (m_idle.empty())
        return std::make_unique<HttpClient>();
    std::unique_ptr<HttpClient> client = std::move(m_idle.back());
    m_idle.pop_back();
    return client;
}

void HttpClientPool::put(std::unique_ptr<HttpClient> client)
{
    const std::lock_guard lock(m_mutex);
    m_idle.push_back(std::move(client));
}

void HttpClientPool::clear()
{
    std::vector<std::unique_ptr<HttpClient>> closing;
    const std::lock_guard lock(m_mutex);
    closing.swap(m_idle);
}

} // namespace millrace
