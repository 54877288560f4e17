// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/http_oauth.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/oauth_setting.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/client_assertion.h"

namespace millrace {

namespace {

// OIE rejects unknown elements, unless they look like the settings of a plugin.
constexpr char oAuthElement[] = "pluginProperties/millrace.OAuth";

QByteArray oAuthKey(const char *name)
{
    return QByteArray(oAuthElement) + '/' + name;
}

// Unlike the secret, the URL is stored with each message.
std::optional<QString> checkTokenUrl(const QByteArray &url)
{
    if (maskedUrl(url) == url)
        return std::nullopt;
    return u"It must not contain credentials."_s;
}

std::vector<PropertySpec> httpOAuthSpecs()
{
    return {
        {.key = oAuthSwitchKey,
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use OAuth 2.0"),
         .help = SpecText::tr("Gets an access token with the client credentials grant, and sends "
                              "it with each request.")},
        {.key = oAuthKey("tokenUrl"),
         .defaultValue = "",
         .label = SpecText::tr("Token endpoint URL"),
         .help = SpecText::tr("Where the client asks for its tokens."),
         .validate = checkTokenUrl,
         .requiredWhen = always},
        {.key = oAuthKey("clientId"),
         .defaultValue = "",
         .label = SpecText::tr("Client ID"),
         .help = SpecText::tr("The ID of the application at the identity provider."),
         .use = PropertyUse::Template,
         .requiredWhen = always,
         .target = TemplateTarget::UserName},
        {.key = oAuthKey("method"),
         .kind = PropertyKind::Choice,
         .defaultValue = "client_secret_basic",
         .label = SpecText::tr("Identify by"),
         .help = SpecText::tr("How the client proves its identity. SMART Backend Services "
                              "require a signed assertion."),
         .choices = {{"client_secret_basic", SpecText::tr("Secret in the header")},
                     {"client_secret_post", SpecText::tr("Secret in the body")},
                     {"private_key_jwt", SpecText::tr("Signed assertion")}}},
        {.key = oAuthKey("clientSecret"),
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Client secret"),
         .help = SpecText::tr("The secret of that application."),
         .use = PropertyUse::Template,
         .shownWhenKey = oAuthKey("method"),
         .shownWhenValues = {"client_secret_basic", "client_secret_post"},
         .requiredWhen = always},
        {.key = oAuthKey("keyAlias"),
         .defaultValue = "",
         .label = SpecText::tr("Signing key"),
         .help = SpecText::tr("The alias of a private key, from the certificates in Settings."),
         .shownWhenKey = oAuthKey("method"),
         .shownWhenValues = {"private_key_jwt"},
         .requiredWhen = always,
         .namedItem = WorkspaceItem::PrivateKey},
        {.key = oAuthKey("keyId"),
         .defaultValue = "",
         .label = SpecText::tr("Key ID"),
         .help = SpecText::tr("The name (kid) under which the server knows the public key."),
         .shownWhenKey = oAuthKey("method"),
         .shownWhenValues = {"private_key_jwt"}},
        {.key = oAuthKey("scope"),
         .defaultValue = "",
         .label = SpecText::tr("OAuth scope"),
         .help = SpecText::tr("The permissions to ask for, separated by spaces, such as "
                              "system/Patient.write.")},
        {.key = oAuthKey("parameters"),
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Token parameters"),
         .help = SpecText::tr(
             "Further parameters for the token request, such as audience or resource."),
         .target = TemplateTarget::Parameters},
    };
}

OAuthClient::Proof oAuthProofOf(const PropertyTree &properties)
{
    using enum OAuthClient::Proof;
    const QString method = properties.trimmed(oAuthKey("method"));
    if (method == "private_key_jwt"_L1)
        return Assertion;
    return method == "client_secret_post"_L1 ? SecretInBody : SecretInHeader;
}

std::vector<SettingProblem> oAuthSettingWarnings(const PropertyTree &properties)
{
    if (!properties.flag(oAuthSwitchKey, false))
        return {};

    std::vector<SettingProblem> problems;
    for (const QByteArray &key : {oAuthKey("tokenUrl"), QByteArray("host")}) {
        if (isPlainHttpOverNetwork(properties, key)) {
            problems.push_back({key, diagnostic("unencrypted-credentials/oauth"_code)});
        }
    }
    if (properties.flag("useAuthentication", false) && !properties.flag("useProxyServer", false)) {
        problems.push_back(
            {"useAuthentication", diagnostic("ineffective-setting/authentication"_code)});
    }
    return problems;
}

Result<ActionOutcome> testTokenRequest(const ActionRequest &request)
{
    ASSIGN_OR_RETURN(std::optional<OAuthClient> client, loadOAuthClient(request.context));
    if (!client)
        return Error{ErrorCode::Invalid, u"OAuth is off."_s};
    if (request.properties.flag("useProxyServer", false))
        client->proxy = hostAndPort(request.properties, "proxyAddress", "proxyPort").toUtf8();

    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(request.context, TlsRole::Client));
    RETURN_IF_ERROR(
        OAuthTokens().get(*client, tls, std::chrono::seconds(10), {.token = request.stop}));
    return ActionOutcome{.message = u"Got an access token from %1."_s.arg(client->tokenUrl)};
}

} // namespace

void addOAuthSettings(ConnectorType &type)
{
    for (PropertySpec spec : httpOAuthSpecs()) {
        spec.group = PropertyGroup::Authentication;
        if (spec.key != oAuthSwitchKey && spec.shownWhenKey.isEmpty()) {
            spec.shownWhenKey = oAuthSwitchKey;
            spec.shownWhenValues = {"true"};
        }
        type.properties.push_back(std::move(spec));
    }
    type.optionalElements.push_back({oAuthElement, oAuthSwitchKey, {"true"}});
    type.addAction(
        {.id = "test-token",
         .label = SpecText::tr("Request a token"),
         .help = SpecText::tr(
             "Tests these settings by requesting an access token, which is then discarded."),
         .afterKey = oAuthKey("parameters")},
        testTokenRequest);

    type.overriddenSettings = [others = type.overriddenSettings](const PropertyTree &properties) {
        std::vector<SettingProblem> problems = others(properties);
        std::ranges::move(oAuthSettingWarnings(properties), std::back_inserter(problems));
        return problems;
    };
    type.missingCertificates =
        [others = type.missingCertificates](const ConnectorContext &context) {
            std::vector<SettingProblem> problems = others(context);
            if (const auto client = loadOAuthClient(context); !client)
                problems.push_back(
                    {oAuthKey("keyAlias"),
                     diagnostic("missing-certificate/oauth"_code, {client.error().message})});
            return problems;
        };
    type.externalResources = [others = type.externalResources](const PropertyTree &properties) {
        std::vector<ExternalResource> resources = others(properties);
        if (properties.flag(oAuthSwitchKey, false) && !properties.flag("useProxyServer", false))
            resources.emplace_back(urlResource(properties, oAuthKey("tokenUrl"))).isAuxiliary =
                true;
        return resources;
    };
}

Result<std::optional<OAuthClient>> loadOAuthClient(const ConnectorContext &context)
{
    const PropertyTree &properties = context.config().properties;
    if (!properties.flag(oAuthSwitchKey, false))
        return std::optional<OAuthClient>();

    OAuthClient client{.tokenUrl = properties.trimmed(oAuthKey("tokenUrl")),
                       .id = properties.trimmed(oAuthKey("clientId")),
                       .secret = properties.string(oAuthKey("clientSecret")),
                       .scope = properties.trimmed(oAuthKey("scope")),
                       .proof = oAuthProofOf(properties),
                       .presentsCertificate = true,
                       .keyId = properties.trimmed(oAuthKey("keyId")),
                       .parameters = nameValues(properties.find(oAuthKey("parameters")))};
    client.gate = context.limits().gate;
    if (client.proof != OAuthClient::Proof::Assertion)
        return std::optional(client);

    const auto unusable = [](const QString &reason) {
        return Error{ErrorCode::Invalid, u"the OAuth signing key cannot be used: "_s + reason};
    };
    if (!context.limits().findCertificate)
        return unusable(u"there is no certificate store"_s);
    const auto bundle = context.limits().findCertificate(properties.trimmed(oAuthKey("keyAlias")));
    if (!bundle)
        return unusable(bundle.error().message);
    if (bundle->privateKey.isEmpty())
        return unusable(u"the certificate has no private key"_s);

    client.privateKey = bundle->privateKey;
    client.certificate = bundle->certificates;
    if (const Result<QByteArray> trial = clientAssertion(client, 0); !trial)
        return unusable(trial.error().message);
    return std::optional(client);
}

OAuthClient withCredentialsOf(OAuthClient client, const OutgoingMessage &message)
{
    client.id = message.properties->trimmed(oAuthKey("clientId"));
    client.secret = message.properties->string(oAuthKey("clientSecret"));
    return client;
}

} // namespace millrace
