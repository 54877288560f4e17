// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/tls.h"

#include "engine/base/literals.h"
#include "engine/net/openssl_objects.h"
#include "engine/net/revocation.h"
#include "engine/net/subject_filter.h"

#include <openssl/err.h>

#include <cerrno>
#include <system_error>

#include <sys/socket.h>

namespace millrace {

namespace {

int nativeTlsVersion(TlsVersion version)
{
    return version == TlsVersion::V1_2 ? TLS1_2_VERSION : TLS1_3_VERSION;
}

int tlsVerifyMode(const TlsConfig &config, TlsRole role)
{
    if (role == TlsRole::Client || config.clientAuthentication == ClientAuthentication::Requested)
        return SSL_VERIFY_PEER;
    return config.clientAuthentication == ClientAuthentication::Required
        ? SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT
        : SSL_VERIFY_NONE;
}

bool isHostMismatch(long error)
{
    return error == X509_V_ERR_HOSTNAME_MISMATCH || error == X509_V_ERR_IP_ADDRESS_MISMATCH;
}

// Host name verification is a separate setting, so it stays in effect.
int acceptAnyIssuer(int, X509_STORE_CTX *store)
{
    if (isHostMismatch(X509_STORE_CTX_get_error(store)))
        return 0;
    X509_STORE_CTX_set_error(store, X509_V_OK);
    return 1;
}

bool expectPeerHost(X509_VERIFY_PARAM *parameters, const QByteArray &host)
{
    if (openssl::isIpAddress(host))
        return X509_VERIFY_PARAM_set1_ip_asc(parameters, host.constData()) == 1;
    X509_VERIFY_PARAM_set_hostflags(parameters, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    // To OpenSSL, an empty name means any host and a leading dot any subdomain.
    return !host.isEmpty() && !host.startsWith('.')
        && X509_VERIFY_PARAM_set1_host(parameters, host.constData(), size_t(host.size())) == 1;
}

Result<openssl::Owned<X509_STORE>> createTrustStore(const TlsConfig &config)
{
    ASSIGN_OR_RETURN(const auto trusted, openssl::readCertificates(config.trustedCertificates));
    if (trusted.empty() && !config.trustsSystemAuthorities)
        return Error{ErrorCode::Invalid,
                     u"no certificate is trusted, so every peer would be rejected"_s};
    openssl::Owned<X509_STORE> store(X509_STORE_new());
    bool ok = store
        && (!config.trustsSystemAuthorities || X509_STORE_set_default_paths(store.get()));
    for (const auto &certificate : trusted)
        ok = ok && X509_STORE_add_cert(store.get(), certificate.get());
    if (!ok)
        return openssl::takeError(u"the trusted certificates cannot be loaded"_s);
    return store;
}

// OpenSSL has one list for each version, and skips the names that it lacks.
bool restrictCipherSuites(SSL_CTX *context, const TlsConfig &config)
{
    QByteArrayList version12, version13;
    for (const QString &suite : config.cipherSuites) {
        const QByteArray name = OPENSSL_cipher_name(qPrintable(suite));
        if (name != "(NONE)" && !name.endsWith("_SCSV")) // Java lists signals as suites.
            (name.startsWith("TLS_") ? version13 : version12) << name;
    }
    const bool offers12 = config.minimumVersion == TlsVersion::V1_2 && !version12.isEmpty()
        && SSL_CTX_set_cipher_list(context,
                                   version12.join(':').append(":!aNULL:!eNULL").constData());
    const bool offers13 = config.maximumVersion == TlsVersion::V1_3 && !version13.isEmpty()
        && SSL_CTX_set_ciphersuites(context, version13.join(':').constData());
    return (offers12 || offers13)
        && SSL_CTX_set_min_proto_version(context, offers12 ? TLS1_2_VERSION : TLS1_3_VERSION)
        && SSL_CTX_set_max_proto_version(context, offers13 ? TLS1_3_VERSION : TLS1_2_VERSION);
}

QString describeRejectedPeer(long error, const QString &host)
{
    if (isHostMismatch(error))
        return u"the peer's certificate is not valid for the host name %1"_s.arg(host);
    if (error == X509_V_ERR_CERT_HAS_EXPIRED)
        return u"the peer's certificate has expired"_s;
    if (error == X509_V_ERR_CERT_REVOKED)
        return u"the peer's certificate, or that of its issuer, is revoked"_s;
    if (error == X509_V_ERR_CERT_REJECTED)
        return u"the peer's certificate does not have the required subject"_s;
    if (error == X509_V_ERR_UNABLE_TO_GET_CRL || error == X509_V_ERR_OCSP_VERIFY_FAILED) {
        return u"the %1 check of the peer's certificate gave no result, and its mode is Hard "
               "fail; the log has the reason"_s.arg(
                   error == X509_V_ERR_UNABLE_TO_GET_CRL ? u"CRL"_s : u"OCSP"_s);
    }
    return u"the peer's certificate is not trusted (%1)"_s.arg(
        QString::fromUtf8(X509_verify_cert_error_string(error)));
}

QString describeTlsFailure(int reason)
{
    switch (reason) {
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE: return u"the peer sent no client certificate"_s;
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
        return u"the peer requires a client certificate"_s;
    case SSL_R_SSLV3_ALERT_HANDSHAKE_FAILURE:
        return u"the peer requires a client certificate or other cipher suites"_s;
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_REVOKED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA: return u"the peer rejected the local certificate"_s;
    case SSL_R_HTTP_REQUEST:
    case SSL_R_PACKET_LENGTH_TOO_LONG:
    case SSL_R_WRONG_VERSION_NUMBER: return u"the peer does not use TLS"_s;
    case SSL_R_UNSAFE_LEGACY_RENEGOTIATION_DISABLED:
        return QString::fromLatin1(outdatedTlsServerAdvice);
    default: return u"TLS protocol error"_s;
    }
}

} // namespace

struct TlsContext::Data
{
    TlsConfig config;
    TlsRole role = TlsRole::Client;
    openssl::Certificates chain;
    openssl::Owned<EVP_PKEY> key;
    openssl::Owned<X509_STORE> trusted; // Null if peers are not verified.
    openssl::Owned<SSL_CTX> native;
    SubjectFilter subjects;
    RevocationChecker revocation;

    // Replaces OpenSSL's verification. The addresses in a certificate are used only once it has
    // turned out to come from a trusted authority.
    static int verify(X509_STORE_CTX *store, void *data)
    {
        if (X509_verify_cert(store) != 1)
            return 0;
        Data &self = *static_cast<Data *>(data);
        int error = X509_V_ERR_CERT_REJECTED;
        try {
            // If the peer's own certificate is trusted, OpenSSL has not verified the issuers that
            // came with it.
            const bool isTrustedItself = X509_STORE_CTX_get_num_untrusted(store) == 0;
            if (self.subjects.accepts(X509_get_subject_name(X509_STORE_CTX_get0_cert(store)))) {
                error = isTrustedItself
                    ? X509_V_OK
                    : self.revocation.check(X509_STORE_CTX_get0_chain(store), self.config);
            }
        } catch (const std::bad_alloc &) { // It must not pass through OpenSSL.
            error = X509_V_ERR_OUT_OF_MEM;
        }
        X509_STORE_CTX_set_error(store, error);
        return error == X509_V_OK;
    }
};

TlsContext::TlsContext() : d(std::make_unique<Data>()) {}

TlsContext::~TlsContext() = default;

const TlsConfig &TlsContext::config() const
{
    return d->config;
}

TlsRole TlsContext::role() const
{
    return d->role;
}

Result<SharedTls> TlsContext::create(const TlsConfig &config, TlsRole role)
{
    const SharedTls context(new TlsContext);
    Data &data = *context->d;
    data.config = config;
    data.role = role;
    ASSIGN_OR_RETURN(auto chain, openssl::readCertificates(config.identity.certificates));
    data.chain = std::move(chain);
    if (!data.chain.empty()) {
        if (config.identity.privateKey.isEmpty())
            return Error{ErrorCode::Invalid, u"the local certificate has no private key"_s};
        ASSIGN_OR_RETURN(auto key, openssl::readPrivateKey(config.identity.privateKey));
        data.key = std::move(key);
    } else if (role == TlsRole::Server) {
        return Error{ErrorCode::Invalid, u"a TLS server needs a local certificate"_s};
    }

    if (config.verifiesPeer && tlsVerifyMode(config, role) != SSL_VERIFY_NONE) {
        ASSIGN_OR_RETURN(auto trusted, createTrustStore(config));
        data.trusted = std::move(trusted);
    }

    ASSIGN_OR_RETURN(auto subjects, SubjectFilter::create(config.subjectMatch, config.subject));
    data.subjects = std::move(subjects);
    data.native.reset(SSL_CTX_new(TLS_method()));
    if (!data.native)
        return openssl::takeError(u"TLS is not available"_s);
    RETURN_IF_ERROR(context->applyTo(data.native.get()));
    return context;
}

Result<void> TlsContext::applyTo(ssl_ctx_st *context, const QString &peerHost) const
{
    ERR_clear_error();
    if (d->key) {
        bool ok = SSL_CTX_use_cert_and_key(context, d->chain.front().get(), d->key.get(), nullptr,
                                           1);
        for (size_t i = 1; i < d->chain.size(); ++i)
            ok = ok && SSL_CTX_add1_chain_cert(context, d->chain[i].get());
        if (!ok)
            return openssl::takeError(u"the local certificate cannot be used"_s);
    }

    const int mode = tlsVerifyMode(d->config, d->role);
    SSL_CTX_set_verify(context, mode, d->config.verifiesPeer ? nullptr : &acceptAnyIssuer);
    X509_VERIFY_PARAM *parameters = SSL_CTX_get0_param(context);
    // As in Java, any trusted certificate ends a chain, even if it is not a root.
    X509_VERIFY_PARAM_set_flags(parameters, X509_V_FLAG_PARTIAL_CHAIN);
    if (d->config.allowsExpired)
        X509_VERIFY_PARAM_set_flags(parameters, X509_V_FLAG_NO_CHECK_TIME);
    const bool checksHost = d->config.verifiesHostName && !peerHost.isEmpty();
    if (!SSL_CTX_set1_verify_cert_store(context, d->trusted.get())
        || !SSL_CTX_set_min_proto_version(context, nativeTlsVersion(d->config.minimumVersion))
        || !SSL_CTX_set_max_proto_version(context, nativeTlsVersion(d->config.maximumVersion))
        || (checksHost && !expectPeerHost(parameters, peerHost.toUtf8())))
        return openssl::takeError(u"the TLS settings cannot be applied"_s);
    if (!d->config.cipherSuites.isEmpty() && !restrictCipherSuites(context, d->config))
        return openssl::takeError(u"none of the chosen cipher suites can be used"_s);
    if (d->config.checksRevocation() || d->config.subjectMatch != SubjectMatch::Any)
        SSL_CTX_set_cert_verify_callback(context, &Data::verify, d.get());

    if (d->role == TlsRole::Client && d->config.allowsOutdatedServer)
        SSL_CTX_set_options(context, SSL_OP_LEGACY_SERVER_CONNECT);
    if (d->role == TlsRole::Server) {
        // Sessions are never resumed, so every connection is verified.
        SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
        SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
        // A TLS 1.3 ticket only serves to confirm a client's certificate.
        SSL_CTX_set_num_tickets(context, mode == SSL_VERIFY_NONE ? 0 : 1);
        const unsigned char name[] = "millrace";
        SSL_CTX_set_session_id_context(context, name, sizeof name);
    }
    return {};
}

struct TlsSession::Callbacks
{
    static TlsSession &sessionOf(BIO *bio) { return *static_cast<TlsSession *>(BIO_get_data(bio)); }

    static int finish(BIO *bio, ssize_t count, int direction)
    {
        const int error = count < 0 ? errno : 0;
        BIO_clear_retry_flags(bio);
        if (error == EAGAIN || error == EINTR)
            BIO_set_flags(bio, direction | BIO_FLAGS_SHOULD_RETRY);
        else if (error != 0)
            sessionOf(bio).m_systemError = error;
        return int(count);
    }

    static int read(BIO *bio, char *bytes, int size)
    {
        TlsSession &session = sessionOf(bio);
        const ssize_t count = ::recv(session.m_descriptor, bytes, size_t(size), 0);
        session.m_isAtEnd = count == 0;
        return finish(bio, count, BIO_FLAGS_READ);
    }

    static int write(BIO *bio, const char *bytes, int size)
    {
        return finish(bio, ::send(sessionOf(bio).m_descriptor, bytes, size_t(size), MSG_NOSIGNAL),
                      BIO_FLAGS_WRITE);
    }

    static long control(BIO *bio, int command, long, void *)
    {
        return command == BIO_CTRL_FLUSH || (command == BIO_CTRL_EOF && sessionOf(bio).m_isAtEnd);
    }

    // OpenSSL's own socket BIO raises SIGPIPE.
    static BIO *createBio()
    {
        static const BIO_METHOD *const method = [] {
            BIO_METHOD *created = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK,
                                               "socket");
            if (created) {
                BIO_meth_set_read(created, &read);
                BIO_meth_set_write(created, &write);
                BIO_meth_set_ctrl(created, &control);
            }
            return created;
        }();
        return method ? BIO_new(method) : nullptr;
    }

    static void onMessage(int isSent, int version, int type, const void *bytes, size_t size, SSL *,
                          void *self)
    {
        if (isSent || version != TLS1_3_VERSION || type != SSL3_RT_HANDSHAKE || size == 0)
            return;
        const int message = *static_cast<const unsigned char *>(bytes);
        if (message == SSL3_MT_CERTIFICATE_REQUEST)
            static_cast<TlsSession *>(self)->m_awaitsAcceptance = true;
        else if (message == SSL3_MT_NEWSESSION_TICKET)
            static_cast<TlsSession *>(self)->m_awaitsAcceptance = false;
    }
};

TlsSession::TlsSession(const TlsContext &context, int descriptor, const QString &peerHost)
    : m_ssl(SSL_new(context.d->native.get())), m_descriptor(descriptor), m_peerHost(peerHost)
{
    BIO *bio = m_ssl ? Callbacks::createBio() : nullptr;
    if (!bio) {
        m_hasFailed = true;
        m_error = openssl::takeReason();
        return;
    }

    BIO_set_data(bio, this);
    BIO_set_init(bio, 1);
    SSL_set_bio(m_ssl, bio, bio);
    SSL_set_mode(m_ssl, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
    SSL_set_options(m_ssl, SSL_OP_IGNORE_UNEXPECTED_EOF); // Many peers omit close_notify.
    if (context.role() == TlsRole::Server) {
        SSL_set_accept_state(m_ssl);
        return;
    }

    SSL_set_connect_state(m_ssl);
    SSL_set_msg_callback(m_ssl, &Callbacks::onMessage);
    SSL_set_msg_callback_arg(m_ssl, this);
    QByteArray host = peerHost.toUtf8();
    if (!openssl::isIpAddress(host))
        SSL_set_tlsext_host_name(m_ssl, host.data());
    if (context.config().verifiesHostName && !expectPeerHost(SSL_get0_param(m_ssl), host)) {
        m_hasFailed = true;
        m_error = u"the host name \"%1\" cannot be verified"_s.arg(peerHost);
    }
}

TlsSession::~TlsSession()
{
    SSL_free(m_ssl);
}

TlsSession::Step TlsSession::stepAfter(int result)
{
    const int kind = SSL_get_error(m_ssl, result);
    switch (kind) {
    case SSL_ERROR_NONE: return Step::Done;
    case SSL_ERROR_WANT_READ: return Step::WantsRead;
    case SSL_ERROR_WANT_WRITE: return Step::WantsWrite;
    case SSL_ERROR_ZERO_RETURN: m_error = u"the peer closed the connection"_s; return Step::Closed;
    default: break;
    }
    if (kind == SSL_ERROR_SYSCALL) {
        m_error = QString::fromStdString(std::generic_category().message(m_systemError));
    } else if (const long verified = SSL_get_verify_result(m_ssl); verified != X509_V_OK) {
        m_error = describeRejectedPeer(verified, m_peerHost);
    } else {
        m_error = openssl::takeError(describeTlsFailure(ERR_GET_REASON(ERR_peek_error()))).message;
    }
    ERR_clear_error();
    m_hasFailed = true;
    return Step::Failed;
}

TlsSession::Step TlsSession::handshake()
{
    ERR_clear_error();
    const Step step = m_hasFailed ? Step::Failed : stepAfter(SSL_do_handshake(m_ssl));
    // A health check may reset its connection before the first byte, instead of closing it.
    const bool isProbe = step == Step::Failed && m_systemError == ECONNRESET && SSL_is_server(m_ssl)
        && BIO_number_read(SSL_get_rbio(m_ssl)) == 0;
    return isProbe ? Step::Closed : step;
}

TlsSession::Step TlsSession::checkAcceptance()
{
    if (!m_awaitsAcceptance)
        return Step::Done;
    ERR_clear_error();
    char byte = 0;
    const Step step = stepAfter(SSL_peek(m_ssl, &byte, 1));
    return m_awaitsAcceptance ? step : Step::Done;
}

TlsSession::Step TlsSession::read(QByteArray &buffer, QByteArrayView &received)
{
    if (m_hasFailed)
        return Step::Failed;
    ERR_clear_error();
    size_t count = 0;
    const Step step = stepAfter(SSL_read_ex(m_ssl, buffer.data(), size_t(buffer.size()), &count));
    if (step == Step::Done)
        received = QByteArrayView(buffer.constData(), qsizetype(count));
    return step;
}

TlsSession::Step TlsSession::write(QByteArrayView &rest)
{
    if (m_hasFailed)
        return Step::Failed;
    ERR_clear_error();
    size_t count = 0;
    const Step step = stepAfter(SSL_write_ex(m_ssl, rest.data(), size_t(rest.size()), &count));
    if (step == Step::Done)
        rest = rest.sliced(qsizetype(count));
    else if (step == Step::Failed)
        checkAcceptance(); // An unread alert says more than "Broken pipe".
    return step;
}

void TlsSession::close()
{
    if (!m_hasFailed && SSL_is_init_finished(m_ssl))
        SSL_shutdown(m_ssl);
    ERR_clear_error();
}

} // namespace millrace
