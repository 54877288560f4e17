// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/credentials.h"

#include <QByteArrayList>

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

} // namespace

bool isCredentialName(const QByteArray &name)
{
    static constexpr const char *names[] = {
        "authorization", "proxyauthorization", "xauthorization", "auth", "xauth", "pass", "key",
        "sig",           "assertion"};
    static constexpr const char *endings[] = {"password",   "passwd",       "pwd",
                                              "passphrase", "storepw",      "keypw",
                                              "secret",     "token",        "cookie",
                                              "apikey",     "accesskey",    "authkey",
                                              "secretkey",  "functionskey", "subscriptionkey",
                                              "privatekey", "signature",    "clientassertion"};
    QByteArray plain = name.trimmed().toLower();
    plain.removeIf([](char c) { return c == '-' || c == '_'; });
    if (plain.contains("idempoten")) // Such a token identifies the message and must be kept.
        return false;
    return std::ranges::any_of(names, [&plain](const char *each) { return plain == each; })
        || std::ranges::any_of(endings,
                               [&plain](const char *each) { return plain.endsWith(each); });
}

UrlLayout::UrlLayout(const QByteArray &url)
{
    const qsizetype colon = firstOfOrEnd(url, ":/?#", 0);
    authority = url.mid(colon, 3) == "://" ? colon + 3 : 0;
    path = firstOfOrEnd(url, "/?#", authority);
    host = std::max(authority, url.first(path).lastIndexOf('@') + 1);
    query = firstOfOrEnd(url, "?#", path);
}

QByteArray maskedUrl(const QByteArray &url)
{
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
