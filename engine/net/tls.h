// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/secrets/certificate.h"

#include <QByteArrayView>
#include <QStringList>

#include <chrono>
#include <memory>

struct ssl_ctx_st;
struct ssl_st;

namespace millrace {

/// Explains OpenSSL's "unsafe legacy renegotiation disabled".
inline constexpr char outdatedTlsServerAdvice[] =
    "the server lacks secure renegotiation; update it, or turn on Allow an outdated server in the "
    "connector's TLS settings";

/// The side of a TLS handshake.
enum class TlsRole { Client, Server };

/// The supported protocol versions. Earlier ones are prohibited by RFC 8996.
enum class TlsVersion { V1_2, V1_3 };

/// Whether a server asks for client certificates. One that is presented is always verified.
enum class ClientAuthentication { None, Requested, Required };

/// Whether one source of revocation status is consulted. A revoked certificate is then always
/// refused. With HardFail, so is one whose status cannot be determined.
enum class RevocationMode { Disabled, SoftFail, HardFail };

/// How the subject of a peer's certificate must match a distinguished name. With Partial, it may
/// have further attributes.
enum class SubjectMatch { Any, Exact, Partial };

/// How long a handshake may take if no setting limits it.
inline constexpr std::chrono::milliseconds tlsHandshakeTimeout{30000};

/// The TLS settings of any connection. A plain value whose defaults verify a server fully.
struct TlsConfig
{
    CertificateBundle identity = {}; ///< Presented to the peer. A server must have one.
    QByteArray trustedCertificates = {}; ///< PEM: authorities, or the certificates of peers.
    bool trustsSystemAuthorities = true;
    bool verifiesPeer = true; ///< If false, any issuer and any validity period are accepted.
    bool verifiesHostName = true; ///< For clients.
    bool allowsExpired = false;
    bool allowsOutdatedServer = false; ///< One without secure renegotiation (RFC 5746).
    ClientAuthentication clientAuthentication = ClientAuthentication::None; ///< For servers.
    TlsVersion minimumVersion = TlsVersion::V1_2;
    TlsVersion maximumVersion = TlsVersion::V1_3;
    QStringList cipherSuites = {}; ///< By their IANA names. If empty, OpenSSL's defaults.
    RevocationMode crl = RevocationMode::Disabled;
    RevocationMode ocsp = RevocationMode::Disabled;
    SubjectMatch subjectMatch = SubjectMatch::Any;
    QString subject = {}; ///< As in RFC 4514.

    bool checksRevocation() const
    {
        return crl != RevocationMode::Disabled || ocsp != RevocationMode::Disabled;
    }
};

class TlsContext;
/// Null if TLS is not configured.
using SharedTls = std::shared_ptr<const TlsContext>;

/// A TlsConfig with its certificates parsed, for any number of connections. Immutable and
/// thread-safe.
class TlsContext
{
public:
    /// Fails with Invalid if a certificate or key is unusable, if a server has no identity, if
    /// peers are to be verified but nothing is trusted, or if the subject or all cipher suites are
    /// unusable.
    static Result<SharedTls> create(const TlsConfig &config, TlsRole role);
    ~TlsContext();

    const TlsConfig &config() const;
    TlsRole role() const;
    /// Applies the settings to the OpenSSL context of another library. A client must pass
    /// `peerHost` unless that library verifies the host name itself. Fails with Invalid.
    Result<void> applyTo(ssl_ctx_st *context, const QString &peerHost = {}) const;

private:
    friend class TlsSession;
    struct Data;

    TlsContext();

    const std::unique_ptr<Data> d;
};

/// The TLS state of one non-blocking socket; see Socket::startTls(). No method waits for the peer,
/// but handshake() waits for revocation checks. Use it from one thread at a time.
class TlsSession
{
public:
    /// After WantsRead or WantsWrite, wait for the socket and repeat the call.
    enum class Step { Done, WantsRead, WantsWrite, Closed, Failed };

    /// `descriptor` must stay open while this object is used. Errors are left for handshake().
    TlsSession(const TlsContext &context, int descriptor, const QString &peerHost);
    ~TlsSession();
    TlsSession(const TlsSession &) = delete;
    TlsSession &operator=(const TlsSession &) = delete;

    Step handshake();
    /// Returns Done once there is no doubt that the server has accepted this client.
    Step checkAcceptance();
    /// Reads into `buffer`, up to its size, and sets `received` to the bytes read.
    Step read(QByteArray &buffer, QByteArrayView &received);
    /// Sends a part of `rest` and removes it from there.
    Step write(QByteArrayView &rest);
    /// Tells the peer that no more data follows, if the socket has room for that.
    void close();
    /// Returns the reason for the last Closed or Failed.
    const QString &errorText() const { return m_error; }
    /// Returns whether the connection ended without the peer's close_notify alert.
    bool wasCutOff() const { return m_isAtEnd; }

private:
    struct Callbacks;

    Step stepAfter(int result);

    ssl_st *m_ssl = nullptr;
    const int m_descriptor;
    const QString m_peerHost;
    QString m_error;
    int m_systemError = 0;
    bool m_isAtEnd = false;
    bool m_hasFailed = false;
    bool m_awaitsAcceptance = false;
};

} // namespace millrace
