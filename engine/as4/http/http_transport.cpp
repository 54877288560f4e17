// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/http/http_transport.h"

#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"

namespace millrace::as4 {

Result<Reply> HttpTransport::post(const Profile &profile, const Package &package, qint64 maxBytes,
                                  const std::stop_token &stop)
{
    constexpr qint64 maxErrorBytes = 2 << 20; // The body of an error status is held in memory.
    ASSIGN_OR_RETURN(const SharedTls tls, tlsFor(profile));
    const std::unique_ptr<Spool::Writer> writer = m_spool.newWriter(Spool::Use::Discard);
    qint64 received = 0;

    HttpRequest request;
    request.method = "POST";
    request.url = profile.url.toUtf8();
    request.gate = m_gate;
    request.headers = {{"Content-Type", package.contentType}, {"MIME-Version", "1.0"}};
    request.streamedBody = package.body;
    request.proxy = profile.proxy.toUtf8();
    request.connectTimeout = request.idleTimeout = std::chrono::seconds(profile.timeoutSeconds);
    request.tls = tls;
    request.maxResponseBytes = std::clamp<qint64>(maxBytes, 1, maxErrorBytes);
    request.bodySink = [&](QByteArrayView bytes) -> Result<void> {
        received += bytes.size();
        if (received > maxBytes)
            return Error{ErrorCode::Invalid,
                         u"the response exceeds the limit of %1 bytes"_s.arg(maxBytes)};
        return writer->write(bytes);
    };

    std::unique_ptr<HttpClient> client = m_clients.take();
    const Result<HttpResponse> response = client->send(std::move(request), {stop});
    const HttpFailure failure = client->lastFailure();
    m_clients.put(std::move(client));
    if (!response && failure == HttpFailure::ResponseTooLarge)
        return Error{ErrorCode::Invalid, response.error().message};
    if (!response)
        return response.error();
    const Result<Blob> body = response->statusCode / 100 == 2 ? writer->finish()
                                                              : Blob(response->body);
    if (!body)
        return body.error();
    return Reply{response->statusCode,
                 {headerValue(response->headers, "Content-Type"), *body},
                 headerValue(response->headers, "Retry-After")};
}

Result<SharedTls> HttpTransport::tlsFor(const Profile &profile)
{
    if (!profile.url.startsWith(u"https:", Qt::CaseInsensitive))
        return SharedTls();
    const auto find = [this](const QString &alias) {
        return alias.isEmpty() ? CertificateBundle() : m_findCertificate(alias);
    };
    ASSIGN_OR_RETURN(const CertificateBundle trusted, find(profile.tlsTrustedCertificate));
    ASSIGN_OR_RETURN(const CertificateBundle identity, find(profile.tlsClientCertificate));

    const std::lock_guard lock(m_mutex);
    SharedTls &context = m_contexts[{profile.tlsTrustedCertificate, profile.tlsClientCertificate}];
    if (context && context->config().trustedCertificates == trusted.trusted
        && context->config().identity.certificates == identity.certificates)
        return context;
    Result<SharedTls> created = TlsContext::create(
        {.identity = identity,
         .trustedCertificates = trusted.trusted,
         .trustsSystemAuthorities = profile.tlsTrustedCertificate.isEmpty()},
        TlsRole::Client);
    if (created)
        context = *created;
    return created;
}

} // namespace millrace::as4
