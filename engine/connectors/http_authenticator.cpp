// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http_authenticator.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/connectors/http_authentication_properties.h"
#include "engine/connectors/name_values.h"
#include "engine/model/values/multi_map.h"
#include "engine/net/digest_verifier.h"
#include "engine/net/http_content.h"
#include "engine/net/mime.h"

#include <algorithm>

namespace millrace {

namespace {

HttpVerdict challengeWith(const QByteArray &header)
{
    HttpVerdict verdict;
    verdict.headers.emplace_back("WWW-Authenticate", header);
    return verdict;
}

// Fails, and logs why, if a `${…}` stays unresolved. Nobody may then sign in through this setting.
Result<QByteArray> renderSecuritySetting(const ConnectorContext &context, const TemplateText &text,
                                         const ValueMap &variables)
{
    Result<QByteArray> rendered = context.render(text, TemplateTarget::Password, variables);
    if (!rendered) {
        Log::warning("connector", u"An authentication setting cannot be resolved"_s,
                     {{"channel", context.channelName()}, Log::reason(rendered.error())});
    }
    return rendered;
}

// The realm and its users, which Basic and Digest share.
class PasswordAuthenticator : public HttpAuthenticator
{
public:
    PasswordAuthenticator(const ConnectorContext &context, const PropertyTree &plugin)
        : m_context(context), m_realm(plugin.value("realm", "My Realm"))
    {
        if (plugin.flag("isUseCredentialsVariable", false))
            m_variable = plugin.trimmed("credentialsVariable");
        for (const auto &[name, password] : nameValues(plugin.find("credentials")))
            m_users.emplace_back(TemplateText(name), TemplateText(password));
    }

protected:
    Result<QByteArray> render(const TemplateText &text, const ValueMap &variables) const
    {
        return renderSecuritySetting(m_context, text, variables);
    }

    // A challenge needs some text even if the setting fails.
    QByteArray challengeText(const TemplateText &text, const ValueMap &variables) const
    {
        const Result<QByteArray> rendered = render(text, variables);
        return rendered ? *rendered : QByteArray();
    }

    QByteArray realm(const ValueMap &variables) const { return challengeText(m_realm, variables); }

    std::optional<QByteArray> passwordOf(const QByteArray &user, const ValueMap &variables) const
    {
        if (user.trimmed().isEmpty() || !render(m_realm, variables))
            return std::nullopt;
        if (m_variable) {
            for (const auto &[name, password] :
                 nameValues(m_context.sharedMaps().shared(*m_variable))) {
                if (name == user)
                    return password;
            }
            return std::nullopt;
        }
        for (const auto &[name, text] : m_users) {
            if (const Result<QByteArray> known = render(name, variables); !known || *known != user)
                continue;
            // An unset $!{variable} must not leave nothing as the password.
            const Result<QByteArray> password = render(text, variables);
            if (password && !(password->isEmpty() && text.hasReferences()))
                return *password;
        }
        return std::nullopt;
    }

private:
    const ConnectorContext &m_context;
    const TemplateText m_realm;
    std::optional<QString> m_variable;
    std::vector<std::pair<TemplateText, TemplateText>> m_users;
};

class BasicAuthenticator final : public PasswordAuthenticator
{
public:
    using PasswordAuthenticator::PasswordAuthenticator;

    Result<HttpVerdict, HttpRefusal> authenticate(HttpExchange &exchange,
                                                  const ValueMap &variables) override
    {
        const QByteArray header = headerValue(exchange.request().headers, "Authorization");
        const QByteArray pair = QByteArray::fromBase64(header.mid(6));
        const qsizetype colon = pair.indexOf(':');
        if (header.left(6).toLower() == "basic " && colon > 0) {
            const std::optional<QByteArray> password = passwordOf(pair.left(colon), variables);
            if (password && secretsMatch(*password, pair.mid(colon + 1)))
                return HttpVerdict{.isAccepted = true};
        }
        return challengeWith("Basic realm=" + mimeQuoted(realm(variables)));
    }
};

class DigestAuthenticator final : public PasswordAuthenticator
{
public:
    DigestAuthenticator(const ConnectorContext &context, const PropertyTree &plugin)
        : PasswordAuthenticator(context, plugin),
          m_verifier(chosen(plugin.find("algorithms"), {"MD5", "MD5-sess"}),
                     chosen(plugin.find("qopModes"), {"auth", "auth-int"})),
          m_opaque(plugin.value("opaque")), m_maxBodyBytes(context.limits().maxFrameBytes)
    {}

    // Returns those of `all` that are in `set`, where "auth-int" is written AUTH_INT.
    static QByteArrayList chosen(const PropertyTree *set, QByteArrayList all)
    {
        all.removeIf([set](const QByteArray &name) {
            const QByteArray constant = name.toUpper().replace('-', '_');
            return set && std::ranges::none_of(set->children, [&](const PropertyTree &item) {
                       return item.text.trimmed() == constant;
                   });
        });
        return all;
    }

    Result<HttpVerdict, HttpRefusal> authenticate(HttpExchange &exchange,
                                                  const ValueMap &variables) override
    {
        const QByteArray header = headerValue(exchange.request().headers, "Authorization");
        const AuthenticationParameters credentials =
            authenticationParameters(header, "Digest").value_or(AuthenticationParameters());
        const auto password = passwordOf(credentials.value("username"), variables);
        const QByteArray ownRealm = realm(variables);
        auto outcome = DigestVerifier::Outcome::Rejected;
        if (password && credentials.value("realm") == ownRealm && render(m_opaque, variables)) {
            Result<QByteArray, HttpRefusal> body = QByteArray();
            if (credentials.value("qop") == "auth-int")
                body = exchange.readBody(m_maxBodyBytes);
            if (!body)
                return body.error();
            outcome = m_verifier.verify(credentials, *password, exchange.request(), *body);
        }
        if (outcome == DigestVerifier::Outcome::Accepted)
            return HttpVerdict{.isAccepted = true};
        return challengeWith(m_verifier.newChallenge(
            ownRealm, challengeText(m_opaque, variables).trimmed(), outcome));
    }

private:
    DigestVerifier m_verifier;
    const TemplateText m_opaque;
    const qint64 m_maxBodyBytes;
};

class ScriptAuthenticator final : public HttpAuthenticator
{
public:
    explicit ScriptAuthenticator(ConnectorContext &context) : m_context(context) {}

    Result<HttpVerdict, HttpRefusal> authenticate(HttpExchange &,
                                                  const ValueMap &variables) override
    {
        const Result<ScriptVerdict> verdict = m_context.runAuthenticationScript(m_key, variables);
        if (!verdict)
            return HttpRefusal(verdict.error().code == ErrorCode::Stopped ? 503 : 500,
                               verdict.error());
        return HttpVerdict{verdict->isAccepted, nameValues(verdict->headers)};
    }

private:
    ConnectorContext &m_context;
    const QByteArray m_key = authenticationKey(ListenerAuthentication::JavaScript, "script");
};

// Forwards each request's access token to a server that knows whether it is valid.
class TokenAuthenticator final : public HttpAuthenticator
{
public:
    TokenAuthenticator(const ConnectorContext &context, const PropertyTree &plugin,
                       Cancellation cancellation)
        : m_context(context), m_isInQuery(plugin.value("tokenLocation").trimmed() == "QUERY"),
          m_name(plugin.value("locationKey", "Authorization").trimmed()),
          m_url(plugin.value("verificationURL").trimmed()), m_cancellation(std::move(cancellation))
    {}

    Result<HttpVerdict, HttpRefusal> authenticate(HttpExchange &,
                                                  const ValueMap &variables) override
    {
        const Result<QByteArray> name = m_context.render(m_name, TemplateTarget::Line, variables);
        const Result<QByteArray> url = m_context.render(m_url, TemplateTarget::Url, variables);
        if (!name || !url)
            return HttpRefusal(400, name ? url.error() : name.error());
        if (!renderSecuritySetting(m_context, m_name, variables)
            || !renderSecuritySetting(m_context, m_url, variables))
            return challengeWith("Bearer");

        HttpHeaders tokens = nameValues(
            variables.value(m_isInQuery ? u"parameters"_s : u"headers"_s));
        std::erase_if(tokens, [&](const auto &pair) {
            return pair.first != (m_isInQuery ? *name : name->toLower());
        });

        // Without a token, there is something to verify only if the URL carries request data.
        const auto isOfRequest = [&variables](const QByteArray &variable) {
            return variables.contains(QString::fromUtf8(variable));
        };
        if (tokens.empty() && std::ranges::none_of(m_url.variables(), isOfRequest))
            return challengeWith("Bearer");

        for (auto &token : tokens)
            token.first = *name;
        const Result<HttpResponse> response = verify(*url, tokens);
        if (!response || response->statusCode >= 500) {
            const QString why = response ? u"status %1"_s.arg(response->statusCode)
                                         : response.error().message;
            return HttpRefusal(503, {ErrorCode::Io, u"the token could not be verified: "_s + why});
        }

        // A redirect usually leads to a login page, whose status says nothing about the token.
        if (response->statusCode / 100 == 2)
            return HttpVerdict{.isAccepted = true};
        return challengeWith("Bearer error=\"invalid_token\"");
    }

private:
    Result<HttpResponse> verify(const QByteArray &url, const HttpHeaders &tokens)
    {
        HttpRequest request;
        request.method = "GET";
        request.gate = m_context.limits().gate;
        request.url = m_isInQuery ? withQuery(url, encodedForm(tokens, Charset())) : url;
        if (!m_isInQuery)
            request.headers = tokens;
        request.connectTimeout = request.idleTimeout = std::chrono::seconds(30);
        request.maxResponseBytes = 1 << 20;
        std::unique_ptr<HttpClient> client = m_clients.take();
        Result<HttpResponse> response = client->send(std::move(request), m_cancellation);
        m_clients.put(std::move(client));
        return response;
    }

    const ConnectorContext &m_context;
    const bool m_isInQuery;
    const TemplateText m_name;
    const TemplateText m_url;
    const Cancellation m_cancellation;
    HttpClientPool m_clients;
};

} // namespace

Result<std::unique_ptr<HttpAuthenticator>> HttpAuthenticator::create(
    ConnectorContext &context, const Cancellation &cancellation)
{
    const PropertyTree &properties = context.config().properties;
    ASSIGN_OR_RETURN(const ListenerAuthentication type, listenerAuthentication(properties));
    const PropertyTree *plugin = properties.find(authenticationKey(type, "").chopped(1));
    std::unique_ptr<HttpAuthenticator> authenticator;
    switch (type) {
    case ListenerAuthentication::None: break;
    case ListenerAuthentication::Basic:
        authenticator = std::make_unique<BasicAuthenticator>(context, *plugin);
        break;
    case ListenerAuthentication::Digest:
        if (DigestAuthenticator::chosen(plugin->find("algorithms"), {"MD5", "MD5-sess"}).isEmpty())
            return Error{ErrorCode::Invalid,
                         QString::fromUtf8(authenticationKey(type, "algorithms") + " is empty")};
        authenticator = std::make_unique<DigestAuthenticator>(context, *plugin);
        break;
    case ListenerAuthentication::JavaScript:
        authenticator = std::make_unique<ScriptAuthenticator>(context);
        break;
    case ListenerAuthentication::OAuth2:
        authenticator = std::make_unique<TokenAuthenticator>(context, *plugin, cancellation);
        break;
    }
    return authenticator;
}

ValueMap requestVariables(const HttpRequestHead &request, const HttpHeaders &parameters)
{
    return {{u"headers"_s, MultiMap::fromPairs(MultiMap::Kind::Headers, request.headers)},
            {u"localAddress"_s, request.local.host},
            {u"localPort"_s, qint32(request.local.port)},
            {u"method"_s, QString::fromLatin1(request.method)},
            {u"parameters"_s, MultiMap::fromPairs(MultiMap::Kind::Parameters, parameters)},
            {u"protocol"_s, QString::fromLatin1(request.protocol)},
            {u"remoteAddress"_s, request.peer.host},
            {u"remotePort"_s, qint32(request.peer.port)},
            {u"uri"_s, QString::fromUtf8(request.path)}};
}

} // namespace millrace
