// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/http_authentication.h"

#include "engine/base/literals.h"

#include <QCryptographicHash>
#include <QHash>
#include <QRegularExpression>

namespace millrace {

namespace {

// Returns the parameters of the WWW-Authenticate challenge for `scheme`.
std::optional<QHash<QByteArray, QByteArray>> challenge(const HttpHeaders &headers,
                                                       QByteArrayView scheme)
{
    // One header can list several challenges, each a scheme followed by name=value parameters.
    static const QRegularExpression item(
        uR"re(([\w-]+)(\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s,"]*)))?)re"_s);
    static const QRegularExpression escape(uR"(\\(.))"_s);
    for (const auto &[name, value] : headers) {
        if (name.compare("WWW-Authenticate", Qt::CaseInsensitive) != 0)
            continue;
        const QString text = QString::fromUtf8(value);
        std::optional<QHash<QByteArray, QByteArray>> parameters;
        for (auto matches = item.globalMatch(text); matches.hasNext();) {
            const QRegularExpressionMatch match = matches.next();
            const QByteArray token = match.captured(1).toLower().toLatin1();
            const bool hasValue = match.capturedLength(2) > 0;
            if (!parameters) {
                if (!hasValue && token.compare(scheme, Qt::CaseInsensitive) == 0)
                    parameters.emplace();
            } else if (hasValue) {
                const QString content = match.captured(3).replace(escape, u"\\1"_s)
                    + match.captured(4);
                parameters->insert(token, content.toUtf8());
            } else if (QStringView(text).sliced(match.capturedEnd()).startsWith(u' ')) {
                break; // The next challenge's parameters follow.
            }
        }
        if (parameters)
            return parameters;
    }
    return std::nullopt;
}

QByteArray quoted(QByteArray text)
{
    return '"' + text.replace('\\', "\\\\").replace('"', "\\\"") + '"';
}

} // namespace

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
                                              const QByteArray &clientNonce)
{
    const auto asked = challenge(headers, "Digest");
    if (!asked || asked->value("nonce").isEmpty())
        return std::nullopt;
    const QByteArray name = asked->value("algorithm", "MD5").toUpper();
    const bool isSession = name.endsWith("-SESS");
    const QByteArray base = isSession ? name.chopped(5) : name;
    if (base != "MD5" && base != "SHA-256")
        return std::nullopt;
    const auto hash = [&base](const QByteArray &text) {
        return QCryptographicHash::hash(
                   text, base == "MD5" ? QCryptographicHash::Md5 : QCryptographicHash::Sha256)
            .toHex();
    };
    const QByteArrayList offered = asked->value("qop").toLower().replace(' ', "").split(',');
    const bool hasQop = asked->contains("qop");
    if (hasQop && !offered.contains("auth"))
        return std::nullopt;

    const QByteArray realm = asked->value("realm"), nonce = asked->value("nonce");
    QByteArray secret = hash(credentials.userName + ':' + realm + ':' + credentials.password);
    if (isSession)
        secret = hash(secret + ':' + nonce + ':' + clientNonce);
    const QByteArray target = hash(method + ':' + uri);
    const QByteArray count = "00000001";
    const QByteArray answer = hasQop
        ? hash(secret + ':' + nonce + ':' + count + ':' + clientNonce + ":auth:" + target)
        : hash(secret + ':' + nonce + ':' + target);
    QByteArray out = "Digest username=" + quoted(credentials.userName) + ", realm=" + quoted(realm)
        + ", nonce=" + quoted(nonce) + ", uri=" + quoted(uri) + ", response=\"" + answer + '"';
    if (asked->contains("algorithm"))
        out += ", algorithm=" + asked->value("algorithm");
    if (hasQop)
        out += ", qop=auth, nc=" + count;
    if (hasQop || isSession)
        out += ", cnonce=" + quoted(clientNonce);
    if (asked->contains("opaque"))
        out += ", opaque=" + quoted(asked->value("opaque"));
    return out;
}

} // namespace millrace
