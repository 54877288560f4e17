// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/oauth_tokens.h"

#include "engine/base/literals.h"
#include "engine/net/http_client.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

#include <algorithm>

namespace millrace {

namespace {

Result<HttpResponse> requestToken(const OAuthClient &client, const SharedTls &tls,
                                  std::chrono::milliseconds timeout,
                                  const Cancellation &cancellation)
{
    HttpRequest request;
    request.method = "POST";
    request.url = client.tokenUrl.toUtf8();
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"},
                       {"Accept", "application/json"}};
    QByteArray form = "grant_type=client_credentials&client_id="
        + QUrl::toPercentEncoding(client.id)
        + "&client_secret=" + QUrl::toPercentEncoding(client.secret);
    if (!client.scope.isEmpty())
        form += "&scope=" + QUrl::toPercentEncoding(client.scope);
    request.body = form;
    request.connectTimeout = request.idleTimeout = timeout;
    request.maxResponseBytes = 1 << 20;
    // The other TLS settings are for the mail server. They must not weaken this connection.
    if (tls && client.tokenUrl.startsWith("https:"_L1, Qt::CaseInsensitive)) {
        ASSIGN_OR_RETURN(
            const SharedTls trusting,
            TlsContext::create({.trustedCertificates = tls->config().trustedCertificates},
                               TlsRole::Client));
        request.tls = trusting;
    }
    return HttpClient().send(std::move(request), cancellation);
}

// Quotes only the members of an error response (RFC 6749, section 5.2).
QString tokenRefusal(int status, const QJsonObject &answer, const OAuthClient &client)
{
    QString reason = answer[u"error"].toString() + u' ' + answer[u"error_description"].toString();
    for (const QString &secret :
         {client.secret, QString::fromLatin1(QUrl::toPercentEncoding(client.secret))})
        reason.replace(secret, u"********"_s);
    return u"the token endpoint gave no access token: status %1 %2"_s
        .arg(QString::number(status), reason.simplified().left(200))
        .trimmed();
}

} // namespace

Result<QByteArray> OAuthTokens::get(const OAuthClient &client, const SharedTls &tls,
                                    std::chrono::milliseconds timeout,
                                    const Cancellation &cancellation)
{
    const auto now = std::chrono::system_clock::now();
    if (const std::lock_guard lock(m_mutex);
        !m_token.isEmpty() && m_client == client && now < m_renewAt)
        return m_token;

    const Result<HttpResponse> response = requestToken(client, tls, timeout, cancellation);
    if (!response) {
        const Error &error = response.error();
        return Error{error.code == ErrorCode::Invalid ? ErrorCode::Io : error.code,
                     u"the token endpoint could not be used: "_s + error.message};
    }
    const QJsonObject answer = QJsonDocument::fromJson(response->body).object();
    const QByteArray token = answer[u"access_token"].toString().toUtf8();
    if (response->statusCode != 200 || token.isEmpty())
        return Error{ErrorCode::Io, tokenRefusal(response->statusCode, answer, client)};

    // Some endpoints write the number as a string, and some leave it out.
    bool hasLifetime = false;
    const qint64 stated = answer[u"expires_in"].toVariant().toLongLong(&hasLifetime);
    const qint64 seconds = hasLifetime ? std::clamp<qint64>(stated, 0, 24 * 3600) : 3600;
    const std::lock_guard lock(m_mutex);
    m_client = client;
    m_token = token;
    m_renewAt = now + std::chrono::seconds(seconds - std::min<qint64>(60, (seconds + 1) / 2));
    return token;
}

void OAuthTokens::discard(const QByteArray &token)
{
    const std::lock_guard lock(m_mutex);
    if (m_token == token)
        m_token.clear();
}

} // namespace millrace
