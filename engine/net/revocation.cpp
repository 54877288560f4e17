// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/revocation.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/net/http_client.h"

#include <QDeadlineTimer>

#include <openssl/err.h>

#include <algorithm>

namespace millrace {

namespace {

using RevocationStatus = RevocationChecker::Status;

// The peer waits for the handshake meanwhile, so these are short.
constexpr std::chrono::seconds revocationIdleTimeout{3};
constexpr std::chrono::seconds revocationDownloadTimeout{15};
constexpr std::chrono::seconds revocationRefreshInterval{300};
// After a timeout, so that a silent server does not delay every connection.
constexpr std::chrono::seconds revocationRetryInterval{30};
constexpr size_t maxRevocationEntries = 10000;

void addHttpUrl(QByteArrayList &urls, const GENERAL_NAME *name)
{
    if (name->type != GEN_URI)
        return;
    const QByteArray url = openssl::toBytes(name->d.uniformResourceIdentifier);
    if (url.toLower().startsWith("http"))
        urls << url;
}

QByteArrayList responderUrls(const X509 *certificate)
{
    const openssl::Owned<AUTHORITY_INFO_ACCESS> list(static_cast<AUTHORITY_INFO_ACCESS *>(
        X509_get_ext_d2i(certificate, NID_info_access, nullptr, nullptr)));
    QByteArrayList urls;
    for (int i = 0; i < sk_ACCESS_DESCRIPTION_num(list.get()); ++i) {
        const ACCESS_DESCRIPTION *access = sk_ACCESS_DESCRIPTION_value(list.get(), i);
        if (OBJ_obj2nid(access->method) == NID_ad_OCSP)
            addHttpUrl(urls, access->location);
    }
    return urls;
}

QByteArrayList crlUrls(const X509 *certificate)
{
    const openssl::Owned<CRL_DIST_POINTS> points(static_cast<CRL_DIST_POINTS *>(
        X509_get_ext_d2i(certificate, NID_crl_distribution_points, nullptr, nullptr)));
    QByteArrayList urls;
    for (int i = 0; i < sk_DIST_POINT_num(points.get()); ++i) {
        const DIST_POINT_NAME *point = sk_DIST_POINT_value(points.get(), i)->distpoint;
        const GENERAL_NAMES *names = point && point->type == 0 ? point->name.fullname : nullptr;
        for (int j = 0; j < sk_GENERAL_NAME_num(names); ++j)
            addHttpUrl(urls, sk_GENERAL_NAME_value(names, j));
    }
    return urls;
}

// Posts `ocspRequest`, unless it is empty.
Result<QByteArray> downloadStatus(const QByteArray &url, const QByteArray &ocspRequest = {})
{
    HttpRequest request;
    request.method = ocspRequest.isEmpty() ? "GET" : "POST";
    request.url = url;
    if (!ocspRequest.isEmpty()) {
        request.headers = {{"Content-Type", "application/ocsp-request"}};
        request.body = ocspRequest;
    }

    request.redirects = HttpRedirects::Safe;
    request.maxRedirects = 5;
    request.connectTimeout = request.idleTimeout = revocationIdleTimeout;
    request.maxResponseBytes = 32 << 20;
    const QDeadlineTimer deadline(revocationDownloadTimeout);
    const Result<HttpResponse> response = HttpClient().send(
        std::move(request), {.poll = [&deadline] { return deadline.hasExpired(); }});
    if (!response && response.error().code == ErrorCode::Stopped)
        return Error{ErrorCode::Timeout, u"the download takes too long"_s};
    if (!response)
        return response.error();
    if (response->statusCode != 200)
        return Error{ErrorCode::Io, u"HTTP status %1"_s.arg(response->statusCode)};
    return response->body;
}

std::chrono::seconds timeUntilUpdate(const ASN1_TIME *nextUpdate)
{
    int days = 0, seconds = 0;
    if (!nextUpdate || !ASN1_TIME_diff(&days, &seconds, nullptr, nextUpdate))
        return {};
    return std::chrono::seconds(std::clamp(days, -1, 3650) * 86400LL + seconds);
}

// Only the issuer of a certificate, or a responder that it has appointed, may speak about it.
openssl::Owned<X509_STORE> storeTrustingOnly(X509 *issuer)
{
    openssl::Owned<X509_STORE> store(X509_STORE_new());
    if (!store || !X509_STORE_add_cert(store.get(), issuer))
        throw std::bad_alloc();
    X509_STORE_set_flags(store.get(), X509_V_FLAG_PARTIAL_CHAIN);
    return store;
}

Result<RevocationStatus> statusFromCrl(const QByteArray &url, X509 *certificate, X509 *issuer)
{
    ASSIGN_OR_RETURN(QByteArray bytes, downloadStatus(url));
    if (bytes.startsWith("-----BEGIN"))
        bytes = QByteArray::fromBase64(bytes.split('-').value(10)); // Between the two markers.
    const auto crl = openssl::fromDer(d2i_X509_CRL, bytes);
    const auto store = storeTrustingOnly(issuer);
    const openssl::Owned<X509_STORE_CTX> verification(X509_STORE_CTX_new());
    if (!crl || !verification || !X509_STORE_add_crl(store.get(), crl.get())
        || !X509_STORE_CTX_init(verification.get(), store.get(), certificate, nullptr))
        return openssl::takeError(u"the CRL cannot be read"_s);
    // This also checks the signature, the dates and the scope of the CRL.
    X509_STORE_CTX_set_flags(verification.get(), X509_V_FLAG_CRL_CHECK);
    const bool isGood = X509_verify_cert(verification.get()) == 1;
    const int error = X509_STORE_CTX_get_error(verification.get());
    if (!isGood && error != X509_V_ERR_CERT_REVOKED)
        return Error{ErrorCode::Invalid, QString::fromUtf8(X509_verify_cert_error_string(error))};
    return RevocationStatus{!isGood, timeUntilUpdate(X509_CRL_get0_nextUpdate(crl.get()))};
}

Result<RevocationStatus> statusFromResponder(const QByteArray &url, X509 *certificate, X509 *issuer)
{
    const openssl::Owned<OCSP_REQUEST> request(OCSP_REQUEST_new());
    OCSP_CERTID *id = request ? OCSP_cert_to_id(nullptr, certificate, issuer) : nullptr;
    if (!id || !OCSP_request_add0_id(request.get(), id))
        return openssl::takeError(u"the request cannot be made"_s);
    QByteArray der(std::max(0, i2d_OCSP_REQUEST(request.get(), nullptr)), '\0');
    auto *cursor = reinterpret_cast<unsigned char *>(der.data());
    i2d_OCSP_REQUEST(request.get(), &cursor);

    ASSIGN_OR_RETURN(const QByteArray bytes, downloadStatus(url, der));
    const auto response = openssl::fromDer(d2i_OCSP_RESPONSE, bytes);
    if (!response)
        return openssl::takeError(u"the response cannot be read"_s);
    const openssl::Owned<OCSP_BASICRESP> answer(OCSP_response_get1_basic(response.get()));
    if (!answer) {
        const char *reason = OCSP_response_status_str(OCSP_response_status(response.get()));
        return Error{ErrorCode::Io, u"the responder answered "_s + QLatin1String(reason)};
    }
    // An issuer that signs the response itself need not include its certificate.
    if (!OCSP_basic_add1_cert(answer.get(), issuer)
        || OCSP_basic_verify(answer.get(), nullptr, storeTrustingOnly(issuer).get(),
                             OCSP_NOEXPLICIT)
            != 1)
        return openssl::takeError(u"the response is not signed for the issuer"_s);

    int status = V_OCSP_CERTSTATUS_UNKNOWN;
    ASN1_GENERALIZEDTIME *thisUpdate = nullptr, *nextUpdate = nullptr;
    OCSP_resp_find_status(answer.get(), id, &status, nullptr, nullptr, &thisUpdate, &nextUpdate);
    if (status == V_OCSP_CERTSTATUS_UNKNOWN)
        return Error{ErrorCode::NotFound, u"the responder does not know the certificate"_s};
    constexpr long clockSkew = 900; // In seconds, as in Java.
    if (status == V_OCSP_CERTSTATUS_GOOD
        && !OCSP_check_validity(thisUpdate, nextUpdate, clockSkew, nextUpdate ? -1 : clockSkew))
        return openssl::takeError(u"the response is out of date"_s);
    return RevocationStatus{status != V_OCSP_CERTSTATUS_GOOD, timeUntilUpdate(nextUpdate)};
}

} // namespace

int RevocationChecker::check(const STACK_OF(X509) * chain, const TlsConfig &config)
{
    for (int i = 0; i + 1 < sk_X509_num(chain); ++i) {
        X509 *certificate = sk_X509_value(chain, i);
        for (const Source source : {Source::Ocsp, Source::Crl}) {
            const RevocationMode mode = source == Source::Ocsp ? config.ocsp : config.crl;
            if (mode == RevocationMode::Disabled)
                continue;
            const Result<Status> status = statusOf(certificate, sk_X509_value(chain, i + 1),
                                                   source);
            if (status && status->isRevoked)
                return X509_V_ERR_CERT_REVOKED;
            if (!status && mode == RevocationMode::HardFail)
                return source == Source::Ocsp ? X509_V_ERR_OCSP_VERIFY_FAILED
                                              : X509_V_ERR_UNABLE_TO_GET_CRL;
        }
    }
    return X509_V_OK;
}

Result<RevocationStatus> RevocationChecker::statusOf(X509 *certificate, X509 *issuer, Source source)
{
    const std::pair key(openssl::toPem(certificate), source);
    std::optional<Entry> earlier;
    if (const std::lock_guard lock(m_mutex); m_entries.contains(key))
        earlier = m_entries.at(key);
    // A revocation is final, since an earlier answer that is still valid could be replayed.
    const auto isRevoked = [](const Entry &entry) {
        return entry.status && entry.status->isRevoked;
    };
    if (earlier && (isRevoked(*earlier) || Clock::now() < earlier->refreshAt))
        return earlier->status;

    const bool isOcsp = source == Source::Ocsp;
    Result<Status> status = Error{ErrorCode::NotFound, u"the certificate names no HTTP address"_s};
    // A certificate without an address is not worth a warning at each connection either.
    bool isLasting = true;
    for (const QByteArray &url : isOcsp ? responderUrls(certificate) : crlUrls(certificate)) {
        status = (isOcsp ? statusFromResponder : statusFromCrl)(url, certificate, issuer);
        if (status)
            break;
        const Error error = status.error();
        isLasting = error.code == ErrorCode::Timeout;
        status = Error{error.code, QString::fromUtf8(url) + u": "_s + error.message};
    }
    ERR_clear_error();

    const Clock::time_point now = Clock::now();
    Entry entry{status, isLasting ? now + revocationRetryInterval : now, now};
    if (status) {
        entry.validUntil = now + status->validFor;
        entry.refreshAt = now + std::min(status->validFor, revocationRefreshInterval);
    } else {
        Log::warning("tls", u"The revocation status of a certificate could not be obtained"_s,
                     {{"subject", openssl::toText(X509_get_subject_name(certificate))},
                      {"source", isOcsp ? u"OCSP"_s : u"CRL"_s},
                      {"problem", status.error().message}});
        // An outage does not end an answer that is still valid.
        if (earlier && earlier->status && now < earlier->validUntil)
            entry = {earlier->status, entry.refreshAt, earlier->validUntil};
    }
    const std::lock_guard lock(m_mutex);
    if (m_entries.size() >= maxRevocationEntries)
        std::erase_if(m_entries, [&](const auto &each) { return !isRevoked(each.second); });
    m_entries.insert_or_assign(key, entry);
    return entry.status;
}

} // namespace millrace
