// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/http_client.h"
#include "engine/oie_server/server_records.h"

namespace millrace::oie {

/// The login that the clients of one server share. Checking a password costs a server far more than
/// any other request.
struct Session
{
    std::mutex mutex; ///< Held during a login, so that a wrong password is sent only once.
    QByteArray cookie; ///< Guarded by `mutex`, like `url`.
    QUrl url; ///< Where the cookie is from.
};

/// Sends requests to the REST API of one server, and logs in when necessary. Every request passes
/// through one function, which is what makes a profile read-only.
///
/// Methods block. They fail with Io or Timeout if the outcome is unknown, with Stopped, with
/// Exhausted if an answer is too large, or with Invalid. Use it on one thread.
class Client
{
public:
    /// Reads the server's profile, but does not connect. `records` must outlive the client.
    static Result<Client> open(ServerRecords &records, const QString &name,
                               std::shared_ptr<Session> session, Cancellation cancellation);

    const QString &name() const { return m_profile.name; }
    /// Returns whether a request has failed because the login was refused, as all others will.
    bool isLoginRefused() const { return m_profile.isLoginRefused; }
    /// Fails with Invalid if the profile is read-only.
    Result<void> checkWritable() const;

    /// Returns the body of a successful answer. `path` follows "/api" and is percent-encoded.
    /// Fails with NotFound for the messages of a channel that was never deployed.
    Result<QByteArray> send(const QByteArray &method, const QByteArray &path,
                            const QByteArray &body = {},
                            const QByteArray &contentType = "application/xml");
    /// Gets XML whose root element is `root`. Fails with NotFound if the server has no such item.
    Result<PropertyTree> get(const QByteArray &path, const QByteArray &root);
    /// Gets the answer of a plugin that offers only JSON.
    Result<QByteArray> getJson(const QByteArray &path);
    /// Returns the error for an answer to `path` that is not what an OIE server would send.
    Error malformed(const QByteArray &path, const QString &reason) const;
    /// Ends the session, if there is one.
    void logOut();

private:
    Client(ServerRecords &records, std::shared_ptr<Session> session, Cancellation cancellation)
        : m_records(&records), m_session(std::move(session)),
          m_cancellation(std::move(cancellation))
    {}

    HttpRequest request(const QByteArray &method, const QByteArray &path) const;
    Result<QByteArray> sendInSession(const HttpRequest &request, const QByteArray &path);
    Result<HttpResponse> exchange(const HttpRequest &request);
    Result<QByteArray> cookieOtherThan(const QByteArray &expired);

    ServerRecords *m_records;
    std::shared_ptr<Session> m_session;
    Cancellation m_cancellation;
    ServerProfile m_profile;
    QUrl m_url;
    SharedTls m_tls;
    std::unique_ptr<HttpClient> m_http = std::make_unique<HttpClient>();
};

/// Returns "/channels/ID".
QByteArray channelPath(const ChannelId &id);

/// See ServerService::readCertificate(). Blocks.
Result<ServerCertificate> readServerCertificate(const QString &address);

} // namespace millrace::oie
