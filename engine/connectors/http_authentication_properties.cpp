// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http_authentication_properties.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"

namespace millrace {

namespace {

constexpr char authenticationChoiceKey[] = "pluginProperties/authentication";

struct AuthenticationPlugin
{
    const char *className;
    const char *authType;
};

// In the order of ListenerAuthentication.
constexpr AuthenticationPlugin authenticationPlugins[] = {
    {"NoneHttpAuthProperties", "NONE"},
    {"basic.BasicHttpAuthProperties", "BASIC"},
    {"digest.DigestHttpAuthProperties", "DIGEST"},
    {"javascript.JavaScriptHttpAuthProperties", "JAVASCRIPT"},
    {"oauth2.OAuth2HttpAuthProperties", "OAUTH2_VERIFICATION"},
};

QByteArray authenticationClass(ListenerAuthentication authentication)
{
    return QByteArray("com.mirth.connect.plugins.httpauth.")
        + authenticationPlugins[size_t(authentication)].className;
}

// The keys in the following lists are relative to their plugin's element.

std::vector<PropertySpec> realmSpecs()
{
    return {
        {.key = "realm",
         .defaultValue = "My Realm",
         .label = SpecText::tr("Realm"),
         .help = SpecText::tr("Tells clients which credentials to use."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line},
    };
}

std::vector<PropertySpec> userListSpecs()
{
    return {
        {.key = "credentials",
         .kind = PropertyKind::StringMap,
         .defaultValue = "",
         .label = SpecText::tr("Credentials"),
         .help = SpecText::tr("The users who may send requests."),
         .use = PropertyUse::Template,
         .shownWhenKey = "isUseCredentialsVariable",
         .shownWhenValues = {"false"},
         .requiredWhen = always,
         .target = TemplateTarget::Password,
         .columns = {{"username", SpecText::tr("Username")},
                     {"password", SpecText::tr("Password"), PropertyKind::Password}}},
        {.key = "isUseCredentialsVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use map for credentials"),
         .help = SpecText::tr(
             "Reads the users from a global variable that maps usernames to passwords.")},
        {.key = "credentialsVariable",
         .defaultValue = "",
         .label = SpecText::tr("Credentials variable"),
         .help = SpecText::tr("The name of the map variable."),
         .shownWhenKey = "isUseCredentialsVariable",
         .shownWhenValues = {"true"},
         .requiredWhen = always},
    };
}

std::vector<PropertySpec> digestSpecs()
{
    const QByteArray owner = authenticationClass(ListenerAuthentication::Digest);
    return {
        {.key = "algorithms",
         .kind = PropertyKind::ChoiceSet,
         .defaultValue = "MD5,MD5_SESS",
         .label = SpecText::tr("Algorithms"),
         .help = SpecText::tr("The digest algorithms that clients may use."),
         .choices = {{"MD5", SpecText::tr("MD5")}, {"MD5_SESS", SpecText::tr("MD5-sess")}},
         .itemName = owner + "_-Algorithm"},
        {.key = "qopModes",
         .kind = PropertyKind::ChoiceSet,
         .defaultValue = "AUTH,AUTH_INT",
         .label = SpecText::tr("QOP modes"),
         .help = SpecText::tr(
             "The qualities of protection that clients may use. Only auth-int covers the body."),
         .choices = {{"AUTH", SpecText::tr("auth")}, {"AUTH_INT", SpecText::tr("auth-int")}},
         .itemName = owner + "_-QOPMode"},
        {.key = "opaque",
         .defaultValue = "${UUID}",
         .label = SpecText::tr("Opaque"),
         .help = SpecText::tr("A value that clients must return unchanged."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line},
    };
}

std::vector<PropertySpec> authenticationScriptSpecs()
{
    return {
        {.key = "script",
         .kind = PropertyKind::Script,
         .defaultValue =
             "// Check the request in sourceMap here.\nreturn AuthenticationResult.Success();",
         .label = SpecText::tr("Script"),
         .help = SpecText::tr(
             "Accepts a request by returning true or AuthenticationResult.Success()."),
         .requiredWhen = always},
    };
}

std::vector<PropertySpec> tokenVerificationSpecs()
{
    return {
        {.key = "tokenLocation",
         .kind = PropertyKind::Choice,
         .defaultValue = "HEADER",
         .label = SpecText::tr("Token location"),
         .help = SpecText::tr("Where clients put the access token."),
         .choices = {{"HEADER", SpecText::tr("Request header")},
                     {"QUERY", SpecText::tr("Query parameter")}}},
        {.key = "locationKey",
         .defaultValue = "Authorization",
         .label = SpecText::tr("Token name"),
         .help = SpecText::tr("The name of that header or parameter."),
         .use = PropertyUse::Template,
         .validate = notEmpty,
         .target = TemplateTarget::Line},
        {.key = "verificationURL",
         .defaultValue = "",
         .label = SpecText::tr("Verification URL"),
         .help = SpecText::tr(
             "Receives the token in a GET request, and accepts it with a 2xx status."),
         .use = PropertyUse::Template,
         .validate = notEmpty,
         .target = TemplateTarget::Url},
    };
}

void addAuthenticationPlugin(ConnectorType &type, ListenerAuthentication authentication,
                             const std::vector<PropertySpec> &specs)
{
    const QByteArray name = authenticationClass(authentication);
    const QByteArray prefix = authenticationKey(authentication, "");
    OptionalElement &element = type.optionalElements.emplace_back();
    element.path = prefix.chopped(1);
    element.whenKey = authenticationChoiceKey;
    element.whenValues = {name};
    element.attributes.emplace_back("version", "4.5.2");

    PropertySpec authType;
    authType.key = "authType";
    authType.kind = PropertyKind::Hidden;
    authType.defaultValue = authenticationPlugins[size_t(authentication)].authType;
    for (PropertySpec &spec : joinSpecs({{authType}, specs})) {
        spec.key.prepend(prefix);
        spec.group = PropertyGroup::Authentication;
        if (spec.shownWhenKey.isEmpty()) {
            spec.shownWhenKey = authenticationChoiceKey;
            spec.shownWhenValues = {name};
        } else {
            spec.shownWhenKey.prepend(prefix);
        }
        if (spec.kind == PropertyKind::StringMap)
            type.elementClasses[spec.key] = "linked-hash-map";
        if (spec.kind == PropertyKind::ChoiceSet)
            type.elementClasses[spec.key] = "linked-hash-set";
        type.properties.push_back(std::move(spec));
    }
}

} // namespace

QByteArray authenticationKey(ListenerAuthentication authentication, const char *name)
{
    return "pluginProperties/" + authenticationClass(authentication) + '/' + name;
}

void addAuthenticationSettings(ConnectorType &type)
{
    using Type = ListenerAuthentication;
    type.properties.push_back(
        {.key = authenticationChoiceKey,
         .kind = PropertyKind::ElementChoice,
         .defaultValue = authenticationClass(Type::None),
         .label = SpecText::tr("Authentication type"),
         .help = SpecText::tr(
             "Requests without valid credentials get status 401 and create no message."),
         .choices = {{authenticationClass(Type::None), SpecText::tr("None")},
                     {authenticationClass(Type::Basic), SpecText::tr("Basic")},
                     {authenticationClass(Type::Digest), SpecText::tr("Digest")},
                     {authenticationClass(Type::JavaScript), SpecText::tr("JavaScript")},
                     {authenticationClass(Type::OAuth2),
                      SpecText::tr("OAuth 2.0 token verification")}},
         .group = PropertyGroup::Authentication});
    addAuthenticationPlugin(type, Type::None, {});
    addAuthenticationPlugin(type, Type::Basic, joinSpecs({realmSpecs(), userListSpecs()}));
    addAuthenticationPlugin(type, Type::Digest,
                            joinSpecs({realmSpecs(), digestSpecs(), userListSpecs()}));
    addAuthenticationPlugin(type, Type::JavaScript, authenticationScriptSpecs());
    addAuthenticationPlugin(type, Type::OAuth2, tokenVerificationSpecs());
}

Result<ListenerAuthentication> listenerAuthentication(const PropertyTree &properties)
{
    auto selected = ListenerAuthentication::None;
    for (size_t i = 0; i < std::size(authenticationPlugins); ++i) {
        const auto each = ListenerAuthentication(i);
        const PropertyTree *plugin = properties.find(authenticationKey(each, "").chopped(1));
        if (!plugin)
            continue;
        if (selected != ListenerAuthentication::None)
            return Error{ErrorCode::Invalid,
                         u"pluginProperties has more than one authentication type"_s};
        const QByteArray expected = authenticationPlugins[i].authType;
        if (plugin->value("authType", expected).trimmed() != expected)
            return Error{
                ErrorCode::Invalid,
                QString::fromUtf8(authenticationKey(each, "authType") + " must be " + expected)};
        selected = each;
    }
    return selected;
}

} // namespace millrace
