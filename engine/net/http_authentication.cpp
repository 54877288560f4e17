// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/http_authentication.h"

#include "engine/base/literals.h"
#include "engine/net/mime.h"

#include <QByteArrayList>
#include <QCryptographicHash>
#include <QRegularExpression>

#include <openssl/crypto.h>

namespace millrace {

namespace {

// Returns the parameters of the WWW-Authenticate challenge for `scheme`.
std::optional<AuthenticationParameters> challenge(const HttpHeaders &headers, QByteArrayView scheme)
{
    for (const auto &[name, value] : headers) {
        if (name.compare("WWW-Authenticate", Qt::CaseInsensitive) != 0)
            continue;
        if (auto parameters = authenticationParameters(value, scheme))
            return parameters;
    }
    return std::nullopt;
}

} // namespace

std::optional<AuthenticationParameters> authenticationParameters(const QByteArray &header,
                                                                 QByteArrayView scheme)
{
    // One header can list several challenges, each a scheme followed by name=value parameters.
    static const QRegularExpression item(
        uR"re(([\w-]+)(\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s,"]*)))?)re"_s);
    static const QRegularExpression escape(uR"(\\(.))"_s);
    const QString text = QString::fromUtf8(header);
    std::optional<AuthenticationParameters> parameters;
    for (auto matches = item.globalMatch(text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        const QByteArray token = match.captured(1).toLower().toLatin1();
        const bool hasValue = match.capturedLength(2) > 0;
        if (!parameters) {
            if (!hasValue && token.compare(scheme, Qt::CaseInsensitive) == 0)
                parameters.emplace();
        } else if (hasValue) {
            const QString content = match.captured(3).replace(escape, u"\\1"_s) + match.captured(4);
            parameters->insert(token, content.toUtf8());
        } else if (QStringView(text).sliced(match.capturedEnd()).startsWith(u' ')) {
            break; // The next challenge's parameters follow.
        }
    }
    return parameters;
}

std::optional<QByteArray> digestResponse(const AuthenticationParameters &parameters,
                                         const QByteArray &password, const QByteArray &method,
                                         const QByteArray &body)
{
    const QByteArray name = parameters.value("algorithm", "MD5").toUpper();
    const bool isSession = name.endsWith("-SESS");
    const QByteArray base = isSession ? name.chopped(5) : name;
    if (base != "MD5" && base != "SHA-256")
        return std::nullopt;
    const auto algorithm = base == "MD5" ? QCryptographicHash::Md5 : QCryptographicHash::Sha256;
    const auto hash = [algorithm](const QByteArrayList &parts) {
        return QCryptographicHash::hash(parts.join(':'), algorithm).toHex();
    };
    const QByteArray nonce = parameters.value("nonce"), clientNonce = parameters.value("cnonce");
    const QByteArray qop = parameters.value("qop"), uri = parameters.value("uri");
    QByteArray secret = hash({parameters.value("username"), parameters.value("realm"), password});
    if (isSession)
        secret = hash({secret, nonce, clientNonce});
    const QByteArray target = qop == "auth-int" ? hash({method, uri, hash({body})})
                                                : hash({method, uri});
    if (qop.isEmpty())
        return hash({secret, nonce, target});
    return hash({secret, nonce, parameters.value("nc"), clientNonce, qop, target});
}

bool secretsMatch(const QByteArray &a, const QByteArray &b)
{
    const QByteArray first = QCryptographicHash::hash(a, QCryptographicHash::Sha256);
    const QByteArray second = QCryptographicHash::hash(b, QCryptographicHash::Sha256);
    return CRYPTO_memcmp(first.constData(), second.constData(), size_t(first.size())) == 0;
}

QByteArray basicAuthorization(const HttpCredentials &credentials)
{
    return "Basic " + (credentials.userName + ':' + credentials.password).toBase64();
}

bool hasChallenge(const HttpHeaders &headers, const char *scheme)
{
    return challenge(headers, scheme).has_value();
}

std::optional<QByteArray> digestAuthorization(const HttpHeaders &headers,
                                              const HttpCredentials &credentials,
                                              const QByteArray &method, const QByteArray &uri,
                                              const QByteArray &clientNonce, const QByteArray &body)
{
    std::optional<AuthenticationParameters> parameters = challenge(headers, "Digest");
    if (!parameters || parameters->value("nonce").isEmpty())
        return std::nullopt;
    parameters->insert("username", credentials.userName);
    parameters->insert("realm", parameters->value("realm"));
    parameters->insert("uri", uri);
    // OIE's listener names several algorithms in one challenge.
    const QByteArray algorithm = parameters->take("algorithm").split(',').value(0);
    if (!algorithm.isEmpty())
        parameters->insert("algorithm", algorithm);
    if (parameters->contains("qop")) {
        const QByteArrayList offered = parameters->value("qop").toLower().replace(' ', "").split(
            ',');
        const QByteArray qop = offered.contains("auth") ? "auth" : "auth-int";
        if (!offered.contains(qop))
            return std::nullopt;
        parameters->insert("qop", qop);
        parameters->insert("nc", "00000001");
    }
    if (parameters->contains("qop") || algorithm.toLower().endsWith("-sess"))
        parameters->insert("cnonce", clientNonce);
    const auto response = digestResponse(*parameters, credentials.password, method, body);
    if (!response)
        return std::nullopt;
    parameters->insert("response", *response);

    QByteArrayList items;
    for (const char *key : {"username", "realm", "nonce", "uri", "response", "algorithm", "qop",
                            "nc", "cnonce", "opaque"}) {
        const QByteArray name = key, value = parameters->value(name);
        const bool isToken = name == "algorithm" || name == "qop" || name == "nc";
        if (parameters->contains(name))
            items.append(QByteArray(name + '=' + (isToken ? value : mimeQuoted(value))));
    }
    return QByteArray("Digest " + items.join(QByteArray(", ")));
}

} // namespace millrace
