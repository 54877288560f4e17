// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/call_watch.h"
#include "engine/base/result.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/net/cancellation.h"
#include "engine/net/socket.h"
#include "engine/net/tls.h"

#include <QByteArrayList>

#include <curl/curl.h>

#include <chrono>
#include <exception>
#include <optional>
#include <set>
#include <vector>

namespace millrace {

/// The libcurl handles and connection cache for a series of CurlTransfer objects. The first
/// session initializes libcurl. Use a session from one thread at a time.
///
/// This header is private to engine/net. If the handles cannot be allocated, transfers fail.
class CurlSession
{
public:
    /// libcurl blocks in some steps of FTP and SMTP, so a thread has to watch their transfers.
    enum class Blocking { Never, Sometimes };

    explicit CurlSession(Blocking blocking = Blocking::Never);
    /// Waits only briefly for the reply to a logout.
    ~CurlSession();
    CurlSession(const CurlSession &) = delete;
    CurlSession &operator=(const CurlSession &) = delete;

private:
    friend class CurlTransfer;

    static int onClose(void *self, curl_socket_t socket);

    const Blocking m_blocking;
    const std::shared_ptr<CallWatch> m_watch = std::make_shared<CallWatch>();
    std::optional<FileDescriptor> m_lingering; ///< Set during CurlTransfer::setLingering().
    CURLM *m_multi = nullptr;
    CURL *m_easy = nullptr;
    std::set<SharedTls> m_tlsContexts; ///< Those that cached connections may have been made with.
};

/// One blocking, interruptible transfer, with the options that all protocols share. Certificates
/// are verified, and proxy environment variables are ignored, as they are in OIE. A session can
/// have only one transfer at a time.
class CurlTransfer
{
public:
    /// `protocols` is a comma-separated list of the schemes that `url` may have. `session` must
    /// outlive this object.
    CurlTransfer(CurlSession &session, const QByteArray &url, const char *protocols);
    ~CurlTransfer();
    CurlTransfer(const CurlTransfer &) = delete;
    CurlTransfer &operator=(const CurlTransfer &) = delete;

    /// Sets a libcurl option. If libcurl rejects it, perform() fails without connecting.
    template<typename T>
    void set(CURLoption option, T value)
    {
        if (m_code == CURLE_OK)
            m_code = curl_easy_setopt(m_session.m_easy, option, value);
    }
    /// Sets a string option. If `text` contains NUL, perform() fails with Invalid.
    void setText(CURLoption option, const QByteArray &text);
    /// Sets an option that takes a list of strings.
    void setList(CURLoption option, const QByteArrayList &items);
    /// Uses a client's `tls` wherever the transfer uses TLS, which the URL and other options
    /// decide. Does nothing if it is null.
    void setTls(const SharedTls &tls);
    /// Makes perform() ask `gate`, and fail as that does. An isolated workspace uses no proxy and
    /// no local address.
    void setGate(const EndpointGate &gate) { m_gate = gate; }
    /// Limits how long the peer may be inactive once connected. Zero, the default, means no limit.
    void setIdleTimeout(std::chrono::milliseconds timeout) { m_idleTimeout = timeout; }
    /// Starts the idle timeout, also before a connection is made. Traffic restarts it.
    void noteActivity();
    /// Makes the socket that libcurl closes last stay open for reading until the transfer is over.
    /// If a closed socket gets data, such as a TLS session ticket, the kernel drops what is unsent.
    void setLingering() { m_session.m_lingering.emplace(); }
    /// Returns whether a stop or the timeout has shut the sockets down, which libcurl may take for
    /// the end of the data.
    bool wasShutDown() const;
    /// Makes libcurl take its next step without waiting. Call it from a callback.
    void skipNextWait() const { curl_multi_wakeup(m_session.m_multi); }
    /// Returns whether the first connection uses TLS 1.3 or later. Call it from a callback.
    bool usesTls13() const;

    /// Runs `work` for a libcurl callback, which no exception may leave. Returns false if it threw;
    /// the callback must then abort the transfer, and perform() rethrows the exception.
    template<typename Work>
    bool runGuarded(const Work &work) noexcept
    {
        try {
            work();
            return true;
        } catch (...) {
            m_exception = std::current_exception();
            return false;
        }
    }

    /// Runs the transfer. Fails with Stopped, Timeout, Invalid (bad URL) or Io.
    Result<void> perform(const Cancellation &cancellation);
    /// Returns libcurl's reason for a failure.
    CURLcode code() const { return m_code; }
    /// Returns whether a connection was made, including any TLS handshake.
    bool wasConnected() const { return m_wasConnected; }
    /// Returns the server's last status code, or 0.
    int responseCode() const;

private:
    static CURLcode onTlsContext(CURL *, void *native, void *tls);
    static int onConnected(void *self, char *, char *, int, int);
    static int onProgress(void *self, curl_off_t, curl_off_t received, curl_off_t, curl_off_t sent);
    void rejectNul(const QByteArray &text);
    Result<void> passGate();
    Result<void> waitWithWatchdog();
    Result<void> waitUntilDone();
    Error error() const;

    CurlSession &m_session;
    const QByteArray m_url;
    EndpointGate m_gate;
    Cancellation m_cancellation;
    std::exception_ptr m_exception;
    std::vector<curl_slist *> m_lists;
    std::chrono::milliseconds m_idleTimeout{0};
    bool m_wasConnected = false;
    curl_off_t m_transferredBytes = 0;
    CURLcode m_code = CURLE_OK;
    char m_errorText[CURL_ERROR_SIZE] = "";
};

} // namespace millrace
