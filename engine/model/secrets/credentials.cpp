// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/secrets/credentials.h"

#include <QByteArrayList>
#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

qsizetype firstOfOrEnd(const QByteArray &text, QByteArrayView characters, qsizetype from)
{
    return std::find_first_of(text.begin() + from, text.end(), characters.begin(), characters.end())
        - text.begin();
}

// A URL, split around the places that can hold credentials.
struct SplitUrl
{
    explicit SplitUrl(const QByteArray &url)
    {
        const UrlLayout layout(url);
        qsizetype host = layout.host;
        // An unescaped delimiter in a password ends the authority early and leaves an invalid port.
        const QByteArray server = url.sliced(host, layout.path - host);
        const qsizetype colon = server.lastIndexOf(':');
        if (colon > server.lastIndexOf(']') && server.mid(colon + 1).toUShort() == 0)
            host = std::max(host, url.lastIndexOf('@') + 1);
        const qsizetype query = firstOfOrEnd(url, "?", host);
        scheme = url.first(layout.authority);
        userInfo = url.sliced(layout.authority, host - layout.authority);
        resource = url.mid(host, query + 1 - host);
        parameters = url.mid(query + 1).split('&');
    }

    QByteArray joined() const { return scheme + userInfo + resource + parameters.join('&'); }

    QByteArray scheme; // Includes "://".
    QByteArray userInfo; // Includes "@".
    QByteArray resource; // Includes "?".
    QByteArrayList parameters;
};

// Returns "name=" if `parameter` is a credential, or else an empty array.
QByteArray credentialPrefix(const QByteArray &parameter)
{
    const qsizetype equals = parameter.indexOf('=');
    return equals > 0 && isCredentialName(parameter.first(equals)) ? parameter.first(equals + 1)
                                                                   : QByteArray();
}

// Replaces each credential in a JDBC URL with what `replacement` returns for it.
template<typename Replacement>
QByteArray replaceJdbcCredentials(const QByteArray &url, Replacement replacement)
{
    static const QRegularExpression credential(
        QStringLiteral(R"(^\s*jdbc:oracle:\w+:\K.+(?=@)|://\K[^?;]+(?=@))"
                       R"(|[?&]([\w.]*(?:password|pwd|secret|token)\d?)=\K[^&]+)"
                       R"(|[,/]\s*(?1)\s*=\s*\K(?:'(?:[^']|'')*'|[^,;]+))"
                       R"(|[;:]\s*(?1)\s*=\s*\K(?:\{(?:[^}]|\}\})*\}|[^;]+))"),
        QRegularExpression::CaseInsensitiveOption);
    QByteArray result;
    qsizetype copied = 0;
    const QString text = QString::fromLatin1(url); // Keeps the offsets.
    for (auto matches = credential.globalMatch(text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        result += url.sliced(copied, match.capturedStart() - copied);
        result += replacement(match.captured().toLatin1());
        copied = match.capturedEnd();
    }
    return result + url.sliced(copied);
}

} // namespace

bool isCredentialName(const QByteArray &name)
{
    static constexpr const char *names[] = {
        "authorization", "proxyauthorization", "xauthorization", "auth", "xauth", "pass", "key",
        "sig",           "assertion"};
    static constexpr const char *endings[] = {
        "password",        "passwd",     "pwd",       "passphrase",      "passcode",
        "storepw",         "keypw",      "secret",    "token",           "cookie",
        "apikey",          "accesskey",  "authkey",   "secretkey",       "functionskey",
        "subscriptionkey", "privatekey", "signature", "clientassertion", "security.credentials"};
    QByteArray plain = name.trimmed().toLower();
    plain.removeIf([](char c) { return c == '-' || c == '_'; });
    if (plain.contains("idempoten")) // Such a token identifies the message and must be kept.
        return false;
    return std::ranges::any_of(names, [&plain](const char *each) { return plain == each; })
        || std::ranges::any_of(endings,
                               [&plain](const char *each) { return plain.endsWith(each); });
}

bool isJdbcUrl(const QByteArray &url)
{
    return url.trimmed().startsWith("jdbc:");
}

UrlLayout::UrlLayout(const QByteArray &url)
{
    if (isJdbcUrl(url)) { // Without "://", everything after the credentials names the server.
        query = firstOfOrEnd(url, "?;", 0);
        const qsizetype slashes = url.first(query).indexOf("://");
        authority = slashes < 0 ? 0 : slashes + 3;
        host = std::max(authority, url.first(query).lastIndexOf('@') + 1);
        path = slashes < 0 ? query : firstOfOrEnd(url, "/?;", host);
        return;
    }
    const qsizetype colon = firstOfOrEnd(url, ":/?#", 0);
    authority = url.mid(colon, 3) == "://" ? colon + 3 : 0;
    path = firstOfOrEnd(url, "/?#", authority);
    host = std::max(authority, url.first(path).lastIndexOf('@') + 1);
    query = firstOfOrEnd(url, "?#", path);
}

QByteArray maskedUrl(const QByteArray &url)
{
    if (isJdbcUrl(url))
        return replaceJdbcCredentials(url, [](const QByteArray &) { return credentialMask; });
    SplitUrl split(url);
    if (!split.userInfo.isEmpty())
        split.userInfo = QByteArray(credentialMask) + '@';
    for (QByteArray &parameter : split.parameters) {
        if (const QByteArray prefix = credentialPrefix(parameter); !prefix.isEmpty())
            parameter = prefix + credentialMask;
    }
    return split.joined();
}

QByteArray unmaskedUrl(const QByteArray &masked, const QByteArray &current)
{
    if (isJdbcUrl(masked)) {
        QByteArrayList found;
        replaceJdbcCredentials(current, [&found](const QByteArray &text) {
            found.append(text);
            return text;
        });
        return replaceJdbcCredentials(masked, [&found](const QByteArray &) {
            return found.isEmpty() ? QByteArray() : found.takeFirst();
        });
    }

    SplitUrl split(masked);
    SplitUrl source(current);
    if (!split.userInfo.isEmpty())
        split.userInfo = source.userInfo;
    for (QByteArray &parameter : split.parameters) {
        const QByteArray prefix = credentialPrefix(parameter);
        if (prefix.isEmpty())
            continue;
        parameter = prefix;
        for (qsizetype i = 0; i < source.parameters.size(); ++i) {
            if (source.parameters[i].startsWith(prefix)) {
                parameter = source.parameters.takeAt(i);
                break;
            }
        }
    }
    return split.joined();
}

} // namespace millrace
