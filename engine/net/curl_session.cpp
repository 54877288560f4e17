// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/curl_session.h"

#include "engine/base/literals.h"
#include "engine/base/stoppable_sleep.h"

#include <openssl/ssl.h>

#include <algorithm>
#include <thread>
#include <utility>

#include <sys/socket.h>

namespace millrace {

namespace {

// Shuts the sockets of `watch` down at its timeout, which it then stores in `expiry`. The thread is
// not joinable if the system allows no more.
std::jthread startCurlWatchdog(CallWatch &watch, Result<void> &expiry)
{
    try {
        return std::jthread([&watch, &expiry](const std::stop_token &stop) {
            while (expiry && sleepUnlessStopped(std::chrono::milliseconds(50), stop))
                expiry = watch.check();
            if (!expiry)
                watch.shutDown();
        });
    } catch (const std::system_error &) {
        return {};
    }
}

// The data connection of active FTP does not pass through connect().
int watchAcceptedSocket(void *, curl_socket_t socket, curlsocktype purpose) noexcept
{
    CallWatch *const watch = CallWatch::current();
    const bool mayGoOn = purpose != CURLSOCKTYPE_ACCEPT || !watch || watch->add(socket);
    return mayGoOn ? CURL_SOCKOPT_OK : CURL_SOCKOPT_ERROR;
}

} // namespace

CurlSession::CurlSession(Blocking blocking) : m_blocking(blocking)
{
    static const CURLcode initialized = curl_global_init(CURL_GLOBAL_DEFAULT);
    if (initialized != CURLE_OK)
        return;
    m_multi = curl_multi_init();
    m_easy = curl_easy_init();
}

CurlSession::~CurlSession()
{
    Result<void> expiry;
    std::jthread watchdog;
    if (m_blocking == Blocking::Sometimes && m_watch->hasSockets()) {
        m_watch->setTimeout(std::chrono::milliseconds(100), CallWatch::Traffic::IsIgnored);
        watchdog = startCurlWatchdog(*m_watch, expiry);
        if (!watchdog.joinable())
            m_watch->shutDown();
    }
    curl_easy_cleanup(m_easy);
    curl_multi_cleanup(m_multi);
}

int CurlSession::onClose(void *self, curl_socket_t socket)
{
    FileDescriptor closing(socket);
    if (std::optional<FileDescriptor> &lingering = static_cast<CurlSession *>(self)->m_lingering) {
        ::shutdown(socket, SHUT_WR);
        *lingering = std::move(closing);
    }
    return 0;
}

CurlTransfer::CurlTransfer(CurlSession &session, const QByteArray &url, const char *protocols)
    : m_session(session), m_url(url),
      m_code(session.m_multi && session.m_easy ? CURLE_OK : CURLE_FAILED_INIT)
{
    set(CURLOPT_ERRORBUFFER, static_cast<char *>(m_errorText));
    setText(CURLOPT_URL, url);
    set(CURLOPT_PROTOCOLS_STR, protocols);
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_QUICK_EXIT, 1L); // An interrupted transfer does not wait for its name lookup.
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOPROXY, ""); // Otherwise no_proxy could bypass a proxy that is set later.
    set(CURLOPT_SSL_CTX_FUNCTION, &onTlsContext);
    set(CURLOPT_PREREQFUNCTION, &onConnected);
    set(CURLOPT_PREREQDATA, this);
    set(CURLOPT_XFERINFOFUNCTION, &onProgress);
    set(CURLOPT_XFERINFODATA, this);
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_CLOSESOCKETFUNCTION, &CurlSession::onClose);
    set(CURLOPT_CLOSESOCKETDATA, &session);
    set(CURLOPT_SOCKOPTFUNCTION, &watchAcceptedSocket);
    session.m_watch->reopen();
    session.m_watch->setTimeout({});
}

bool CurlTransfer::wasShutDown() const
{
    return m_session.m_watch->isShutDown();
}

CurlTransfer::~CurlTransfer()
{
    m_session.m_lingering.reset();
    if (m_session.m_easy)
        curl_easy_reset(m_session.m_easy); // The options point into this object.
    for (curl_slist *list : m_lists)
        curl_slist_free_all(list);
}

// libcurl would silently use only the text before the NUL.
void CurlTransfer::rejectNul(const QByteArray &text)
{
    if (!text.contains('\0'))
        return;
    m_code = CURLE_URL_MALFORMAT;
    qstrncpy(m_errorText, "an address or credential contains a NUL character", sizeof m_errorText);
}

void CurlTransfer::setText(CURLoption option, const QByteArray &text)
{
    rejectNul(text);
    set(option, text.constData());
}

void CurlTransfer::setList(CURLoption option, const QByteArrayList &items)
{
    curl_slist *&list = m_lists.emplace_back(nullptr);
    for (const QByteArray &item : items) {
        rejectNul(item);
        if (curl_slist *longer = curl_slist_append(list, item.constData()))
            list = longer;
        else
            m_code = CURLE_OUT_OF_MEMORY;
    }
    set(option, list);
}

void CurlTransfer::setTls(const SharedTls &tls)
{
    if (!tls)
        return;
    m_session.m_tlsContexts.insert(tls);
    set(CURLOPT_SSL_CTX_DATA, tls.get());
    set(CURLOPT_SSL_VERIFYHOST, tls->config().verifiesHostName ? 2L : 0L);
    if (tls->config().checksRevocation()) // A resumed session would skip the check.
        set(CURLOPT_SSL_SESSIONID_CACHE, 0L);
    set(CURLOPT_CAINFO, static_cast<const char *>(nullptr));
    // libcurl reuses a connection if its options match, regardless of the callback. A path that
    // cannot exist keeps the connections of different contexts apart.
    setText(CURLOPT_CAPATH, "/dev/null/" + QByteArray::number(quintptr(tls.get())));
}

void CurlTransfer::noteActivity()
{
    m_wasConnected = true;
    m_session.m_watch->setTimeout(m_idleTimeout);
}

bool CurlTransfer::usesTls13() const
{
    const curl_tlssessioninfo *info = nullptr;
    curl_easy_getinfo(m_session.m_easy, CURLINFO_TLS_SSL_PTR, &info);
    return info && info->backend == CURLSSLBACKEND_OPENSSL && info->internals
        && SSL_version(static_cast<const SSL *>(info->internals)) >= TLS1_3_VERSION;
}

CURLcode CurlTransfer::onTlsContext(CURL *, void *native, void *tls)
{
    // Many servers end a response that has no length by closing without close_notify. Java and
    // libcurl 7 accept that, but libcurl 8 would fail the transfer.
    auto *target = static_cast<ssl_ctx_st *>(native);
    SSL_CTX_set_options(target, SSL_OP_IGNORE_UNEXPECTED_EOF);
    const auto *context = static_cast<const TlsContext *>(tls);
    return !context || context->applyTo(target) ? CURLE_OK : CURLE_SSL_CERTPROBLEM;
}

int CurlTransfer::onConnected(void *self, char *, char *, int, int)
{
    static_cast<CurlTransfer *>(self)->noteActivity();
    return CURL_PREREQFUNC_OK;
}

int CurlTransfer::onProgress(void *self, curl_off_t, curl_off_t received, curl_off_t,
                             curl_off_t sent)
{
    auto &transfer = *static_cast<CurlTransfer *>(self);
    if (std::exchange(transfer.m_transferredBytes, received + sent) != received + sent)
        transfer.noteActivity();
    // While libcurl blocks, only this callback runs on the caller's thread.
    bool aborts = true;
    transfer.runGuarded([&] {
        (void)transfer.m_session.m_watch->check(); // Passes the progress on.
        aborts = transfer.m_cancellation.isRequested();
    });
    return aborts ? 1 : 0;
}

Result<void> CurlTransfer::passGate()
{
    const std::unique_ptr<CURLU, void (*)(CURLU *)> url(curl_url(), curl_url_cleanup);
    const auto part = [&url](CURLUPart which) {
        char *text = nullptr;
        curl_url_get(url.get(), which, &text, CURLU_DEFAULT_PORT);
        const QByteArray copy(text);
        curl_free(text);
        return copy;
    };
    curl_url_set(url.get(), CURLUPART_URL, m_url.constData(),
                 CURLU_GUESS_SCHEME | CURLU_PATH_AS_IS);
    const HostAndPort configured{QString::fromUtf8(part(CURLUPART_HOST)),
                                 part(CURLUPART_PORT).toUShort()};
    ASSIGN_OR_RETURN(const HostAndPort target, m_gate.connectAddress(configured));
    if (!m_gate.isIsolated())
        return {};

    // This holds for any host in the URL.
    setList(CURLOPT_CONNECT_TO, {"::" + target.text().toUtf8()});
    set(CURLOPT_PROXY, "");
    set(CURLOPT_INTERFACE, static_cast<const char *>(nullptr));
    set(CURLOPT_LOCALPORT, 0L);
    if (target.isLoopback() && configured.isLoopback())
        return {};

    // A test system has its own name in its certificate, and expects that in the request.
    curl_url_set(url.get(), CURLUPART_HOST, qUtf8Printable(target.text().section(u':', 0, -2)), 0);
    curl_url_set(url.get(), CURLUPART_PORT, QByteArray::number(target.port).constData(), 0);
    setText(CURLOPT_URL, part(CURLUPART_URL));
    return {};
}

Result<void> CurlTransfer::perform(const Cancellation &cancellation)
{
    if (const Result<void> passed = passGate(); !passed) {
        m_code = CURLE_COULDNT_CONNECT;
        return passed;
    }

    if (m_code == CURLE_OK
        && curl_multi_add_handle(m_session.m_multi, m_session.m_easy) != CURLM_OK)
        m_code = CURLE_FAILED_INIT;
    if (m_code != CURLE_OK)
        return error();
    m_cancellation = cancellation;
    Result<void> done;
    const CallWatch::Scope watched(*m_session.m_watch);
    const bool mayBlock = m_session.m_blocking == CurlSession::Blocking::Sometimes;
    runGuarded([&] { done = mayBlock ? waitWithWatchdog() : waitUntilDone(); });
    const bool isInterrupted = m_code == CURLE_OPERATION_TIMEDOUT
        || m_code == CURLE_ABORTED_BY_CALLBACK || m_exception;
    if (isInterrupted) // Nothing more is sent, and libcurl cannot wait for the reply to a logout.
        m_session.m_watch->shutDown();
    // This closes the connection if the transfer is incomplete.
    curl_multi_remove_handle(m_session.m_multi, m_session.m_easy);
    if (m_exception)
        std::rethrow_exception(m_exception);
    return done;
}

// To libcurl, a socket that was shut down looks like the fault of the peer.
Result<void> CurlTransfer::waitWithWatchdog()
{
    CallWatch &watch = *m_session.m_watch;
    const std::stop_callback interrupt(m_cancellation.token, [&watch] { watch.shutDown(); });
    Result<void> expiry;
    std::jthread watchdog = startCurlWatchdog(watch, expiry);
    if (!watchdog.joinable())
        return Error{ErrorCode::Io, u"the system allows no more threads"_s};
    const Result<void> done = waitUntilDone();
    watchdog = {};
    if (done || !watch.isShutDown())
        return done;
    m_code = expiry ? CURLE_ABORTED_BY_CALLBACK : CURLE_OPERATION_TIMEDOUT;
    return expiry ? error() : expiry;
}

Result<void> CurlTransfer::waitUntilDone()
{
    CURLM *const multi = m_session.m_multi;
    const std::stop_callback wake(m_cancellation.token, [multi] { curl_multi_wakeup(multi); });
    for (;;) {
        int count = 0;
        if (const CURLMcode status = curl_multi_perform(multi, &count); status != CURLM_OK)
            return Error{ErrorCode::Io, QString::fromUtf8(curl_multi_strerror(status))};
        if (const CURLMsg *message = curl_multi_info_read(multi, &count)) {
            m_code = message->data.result;
            return m_code == CURLE_OK ? Result<void>() : error();
        }
        if (m_cancellation.isRequested()) {
            m_code = CURLE_ABORTED_BY_CALLBACK;
            return error();
        }
        if (const Result<void> mayGoOn = m_session.m_watch->check(); !mayGoOn) {
            m_code = CURLE_OPERATION_TIMEDOUT;
            return mayGoOn;
        }
        const bool mustLookOften = m_cancellation.poll || m_idleTimeout.count() > 0;
        curl_multi_poll(multi, nullptr, 0, mustLookOften ? 50 : 1000, nullptr);
    }
}

Error CurlTransfer::error() const
{
    if (m_code == CURLE_ABORTED_BY_CALLBACK)
        return {ErrorCode::Stopped, u"the transfer was interrupted"_s};
    const QString text = QString::fromUtf8(m_errorText[0] ? m_errorText
                                                          : curl_easy_strerror(m_code));
    long cause = 0; // libcurl's text does not say why it could not connect.
    if (m_code == CURLE_COULDNT_CONNECT)
        curl_easy_getinfo(m_session.m_easy, CURLINFO_OS_ERRNO, &cause);
    if (cause != 0)
        return {ErrorCode::Io, text + u": "_s + qt_error_string(int(cause))};
    if (m_code == CURLE_SSL_CONNECT_ERROR && text.contains(u"legacy renegotiation"))
        return {ErrorCode::Io, u"%1 (%2)"_s.arg(QLatin1String(outdatedTlsServerAdvice), text)};
    if (m_code == CURLE_URL_MALFORMAT || m_code == CURLE_UNSUPPORTED_PROTOCOL)
        return {ErrorCode::Invalid, text};
    return {m_code == CURLE_OPERATION_TIMEDOUT ? ErrorCode::Timeout : ErrorCode::Io, text};
}

int CurlTransfer::responseCode() const
{
    long code = 0;
    curl_easy_getinfo(m_session.m_easy, CURLINFO_RESPONSE_CODE, &code);
    return int(code);
}

} // namespace millrace
