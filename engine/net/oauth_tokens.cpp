// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/oauth_tokens.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/client_assertion.h"
#include "engine/net/http_client.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

#include <algorithm>

namespace millrace {

namespace {

// Returns the text by which the client proves its identity, as it is sent.
Result<QByteArray> clientProof(const OAuthClient &client)
{
    const QByteArray secret = QUrl::toPercentEncoding(client.secret);
    switch (client.proof) {
    case OAuthClient::Proof::SecretInBody: return secret;
    case OAuthClient::Proof::SecretInHeader:
        return QByteArray(QUrl::toPercentEncoding(client.id) + ':' + secret).toBase64();
    case OAuthClient::Proof::Assertion: break;
    }
    return clientAssertion(client, QDateTime::currentSecsSinceEpoch());
}

QByteArray withFurtherParameters(const QByteArray &form, const OAuthClient &client)
{
    QByteArrayList standard = form.split('&');
    QByteArrayList further;
    for (const auto &[name, value] : client.parameters) {
        if (name.trimmed().isEmpty())
            continue;
        const QByteArray start = name.trimmed().toPercentEncoding() + '=';
        standard.removeIf([&start](const QByteArray &each) { return each.startsWith(start); });
        further += start + value.toPercentEncoding();
    }
    return (standard + further).join('&');
}

Result<HttpResponse> requestToken(const OAuthClient &client, const QByteArray &proof,
                                  const SharedTls &tls, std::chrono::milliseconds timeout,
                                  const Cancellation &cancellation)
{
    HttpRequest request;
    request.method = "POST";
    request.url = client.tokenUrl.toUtf8();
    request.gate = client.gate;
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"},
                       {"Accept", "application/json"}};

    QByteArray form = "grant_type=client_credentials";
    const QByteArray id = "&client_id=" + QUrl::toPercentEncoding(client.id);
    switch (client.proof) {
    case OAuthClient::Proof::SecretInBody: form += id + "&client_secret=" + proof; break;
    case OAuthClient::Proof::SecretInHeader:
        request.headers.emplace_back("Authorization", "Basic " + proof);
        break;
    case OAuthClient::Proof::Assertion:
        form += id + "&client_assertion_type="
            + QUrl::toPercentEncoding(u"urn:ietf:params:oauth:client-assertion-type:jwt-bearer"_s)
            + "&client_assertion=" + proof;
        break;
    }
    if (!client.scope.isEmpty())
        form += "&scope=" + QUrl::toPercentEncoding(client.scope);
    request.body = withFurtherParameters(form, client);

    request.proxy = client.proxy;
    request.connectTimeout = request.idleTimeout = timeout;
    request.maxResponseBytes = 1 << 20;
    // The other TLS settings are for the receiver. They must not weaken this connection.
    if (tls && client.tokenUrl.startsWith("https:"_L1, Qt::CaseInsensitive)) {
        ASSIGN_OR_RETURN(
            const SharedTls trusting,
            TlsContext::create({.identity = client.presentsCertificate ? tls->config().identity
                                                                       : CertificateBundle(),
                                .trustedCertificates = tls->config().trustedCertificates},
                               TlsRole::Client));
        request.tls = trusting;
    }
    return HttpClient().send(std::move(request), cancellation);
}

// Quotes only the members of an error response (RFC 6749, section 5.2).
QString tokenRefusal(int status, const QJsonObject &answer, const OAuthClient &client,
                     const QByteArray &proof)
{
    QByteArrayList secrets{proof, client.secret.toUtf8()};
    for (const auto &[name, value] : client.parameters) {
        if (isCredentialName(name))
            secrets += value;
    }

    QString reason = answer[u"error"].toString() + u' ' + answer[u"error_description"].toString();
    for (const QByteArray &secret : std::as_const(secrets)) {
        if (secret.isEmpty())
            continue;
        reason.replace(QString::fromUtf8(secret), u"********"_s);
        reason.replace(QString::fromLatin1(secret.toPercentEncoding()), u"********"_s);
    }
    return u"the token endpoint gave no access token: status %1 %2"_s
        .arg(QString::number(status), reason.simplified().left(200))
        .trimmed();
}

template<typename T>
bool isAnswered(const std::shared_future<T> &request, std::chrono::milliseconds patience = {})
{
    return request.wait_for(patience) == std::future_status::ready;
}

} // namespace

Result<QByteArray> OAuthTokens::get(const OAuthClient &client, const SharedTls &tls,
                                    std::chrono::milliseconds timeout,
                                    const Cancellation &cancellation)
{
    while (!cancellation.isRequested()) {
        std::optional<std::promise<Result<Token>>> own;
        std::unique_lock lock(m_mutex);
        if (!canShareRequest(client)) {
            m_latest = own.emplace().get_future().share();
            m_client = client;
        }
        const Request request = m_latest;
        lock.unlock();

        if (own) {
            // The token is for all messages, so it is not charged to this one.
            const Budget::Suspension suspension;
            own->set_value(
                unlessOutOfMemory([&] { return fetch(client, tls, timeout, cancellation); }));
        }
        constexpr std::chrono::milliseconds cancellationCheck(50);
        while (!isAnswered(request, cancellationCheck) && !cancellation.isRequested()) {
        }
        if (!isAnswered(request))
            break;

        const Result<Token> &token = request.get();
        if (token)
            return token->value;
        // If only the thread that made the request was interrupted, another one takes over.
        if (own || token.error().code != ErrorCode::Stopped)
            return token.error();
    }
    return Error{ErrorCode::Stopped, u"the request for a token was interrupted"_s};
}

bool OAuthTokens::canShareRequest(const OAuthClient &client) const
{
    if (!m_latest.valid() || m_client != client)
        return false;
    if (!isAnswered(m_latest))
        return true;
    const Result<Token> &token = m_latest.get();
    return token && std::chrono::system_clock::now() < token->renewAt;
}

Result<OAuthTokens::Token> OAuthTokens::fetch(const OAuthClient &client, const SharedTls &tls,
                                              std::chrono::milliseconds timeout,
                                              const Cancellation &cancellation)
{
    const auto now = std::chrono::system_clock::now();
    Result<QByteArray> proof = clientProof(client);
    if (!proof)
        return Error{ErrorCode::Io, proof.error().message};

    Result<HttpResponse> response = requestToken(client, *proof, tls, timeout, cancellation);

    // In the header, the ID and the secret are percent-encoded (RFC 6749, section 2.3.1). Many
    // servers do not decode them, and so refuse a secret such as "a+b=".
    const bool isRefused = response && (response->statusCode == 400 || response->statusCode == 401);
    const QByteArray unencoded = QString(client.id + u':' + client.secret).toUtf8().toBase64();
    if (isRefused && client.proof == OAuthClient::Proof::SecretInHeader && unencoded != *proof
        && !response->body.contains("invalid_scope")) {
        proof = unencoded;
        response = requestToken(client, *proof, tls, timeout, cancellation);
    }

    if (!response) {
        const Error &error = response.error();
        return Error{error.code == ErrorCode::Invalid ? ErrorCode::Io : error.code,
                     u"the token endpoint could not be used: "_s + error.message};
    }
    const QJsonObject answer = QJsonDocument::fromJson(response->body).object();
    const QByteArray token = answer[u"access_token"].toString().toUtf8();
    if (response->statusCode != 200 || token.isEmpty())
        return Error{ErrorCode::Io, tokenRefusal(response->statusCode, answer, client, *proof)};
    if (std::ranges::any_of(token, [](char c) { return c < ' ' || c > '~'; }))
        return Error{ErrorCode::Io, u"the token endpoint gave a token with invalid characters"_s};

    // Some endpoints write the number as a string, and some leave it out.
    bool hasLifetime = false;
    const qint64 stated = answer[u"expires_in"].toVariant().toLongLong(&hasLifetime);
    const qint64 seconds = hasLifetime ? std::clamp<qint64>(stated, 0, 24 * 3600) : 3600;
    return Token{token,
                 now + std::chrono::seconds(seconds - std::min<qint64>(60, (seconds + 1) / 2))};
}

void OAuthTokens::discard(const QByteArray &token)
{
    const std::lock_guard lock(m_mutex);
    if (m_latest.valid() && isAnswered(m_latest) && m_latest.get()
        && m_latest.get()->value == token)
        m_latest = {};
}

void OAuthTokens::clear()
{
    const std::lock_guard lock(m_mutex);
    m_latest = {};
}

} // namespace millrace
