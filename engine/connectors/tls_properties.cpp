// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tls_properties.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/connectors/tls_plugins.h"
#include "engine/net/certificates.h"
#include "engine/net/key_store.h"

#include <QFile>
#include <QFileInfo>

#include <openssl/x509.h>

#include <algorithm>

namespace millrace {

namespace {

constexpr char outdatedServerKey[] = "pluginProperties/millrace.OutdatedTls/allowsServer";

// A plugin counts as enabled unless it clearly says otherwise.
const PropertyTree *enabledTlsElement(const TlsPlugin &plugin, const PropertyTree &properties)
{
    const PropertyTree *element = properties.find(plugin.path);
    if (!element || !element->child(plugin.switchKey))
        return element;
    const auto enables = [&](const PropertyTree &child) {
        return child.name == plugin.switchKey && child.text.trimmed() != "false";
    };
    return std::ranges::any_of(element->children, enables) ? element : nullptr;
}

bool isTlsOptionOff(const PropertyTree *option)
{
    static const QByteArrayList off{"", "false", "disabled"};
    return !option || (option->children.empty() && off.contains(option->text.trimmed().toLower()));
}

bool checksTlsPeers(const TlsConfig &config, TlsRole role)
{
    return role == TlsRole::Client || config.clientAuthentication != ClientAuthentication::None;
}

std::optional<SettingProblem> firstMalformedTlsSetting(const TlsPlugin &plugin,
                                                       const PropertyTree &element)
{
    if (!element.flag(plugin.switchKey, false))
        return SettingProblem{plugin.switchKey, diagnostic("malformed-setting/flag"_code)};
    SettingSchema schema = plugin.otherSettings;
    schema.opaque(plugin.unsupported).properties(plugin.specs, element);
    QByteArrayList unsupported = plugin.unsupported;
    for (const SettingProblem &problem : schema.check(element)) {
        if (problem.isError())
            return problem;
        unsupported << problem.path; // An unknown setting may be meant to keep peers out.
    }
    for (const QByteArray &key : std::as_const(unsupported)) {
        if (!isTlsOptionOff(element.find(key))) {
            return SettingProblem{key, diagnostic("unsupported-security/tls"_code)};
        }
    }
    return std::nullopt;
}

TlsRequest readTlsElement(const TlsPlugin &plugin, const PropertyTree &element, TlsRole role)
{
    TlsRequest request;
    if (const auto problem = firstMalformedTlsSetting(plugin, element)) {
        request.problems.push_back(*problem);
        return request;
    }

    request = plugin.read(element, role);
    const TlsConfig &config = request.config;
    const auto warn = [&](const Diagnostic &found) {
        request.problems.push_back({plugin.switchKey, found});
    };

    if (role == TlsRole::Server && request.identity.isEmpty())
        request.problems.push_back(
            {request.identity.key, diagnostic("invalid-tls/certificate"_code)});
    else if (!checksTlsPeers(config, role))
        request.trusted.clear();
    else if (!config.verifiesPeer)
        warn(diagnostic("unverified-peer/certificate"_code));
    else if (role == TlsRole::Client && !config.verifiesHostName)
        request.problems.push_back(
            {plugin.hostNameKey, diagnostic("unverified-peer/host-name"_code)});
    else if (role == TlsRole::Server && config.trustsSystemAuthorities)
        warn(diagnostic("unverified-peer/public-authority"_code));
    if (!config.verifiesPeer)
        request.trusted.clear();
    return request;
}

// Returns nothing if TLS is off. The paths of the problems are relative to `properties`.
std::optional<TlsRequest> readTlsRequest(const PropertyTree &properties, TlsRole role)
{
    std::optional<TlsRequest> request;
    for (const TlsPlugin &plugin : tlsPlugins()) {
        const PropertyTree *element = enabledTlsElement(plugin, properties);
        if (!element)
            continue;
        if (request)
            request->problems.assign(1, {plugin.switchKey, diagnostic("invalid-tls/twice"_code)});
        else
            request = readTlsElement(plugin, *element, role);
        for (SettingProblem &problem : request->problems)
            problem.path = plugin.path + '/' + problem.path;
    }
    return request;
}

// TLS would otherwise go on as if no certificate had been named.
Result<CertificateBundle> withCertificate(const CertificateBundle &bundle, const QString &name)
{
    if (bundle.certificates.isEmpty())
        return Error{ErrorCode::Invalid,
                     u"\"%1\" is a private key without a certificate"_s.arg(name)};
    return bundle;
}

Result<CertificateBundle> loadCertificateSource(const CertificateSource &source,
                                                const ConnectorLimits &limits)
{
    if (source.isEmpty())
        return CertificateBundle();
    if (source.alias.isEmpty())
        return readKeyStore(limits, source.path, source.access);
    if (!limits.findCertificate)
        return Error{ErrorCode::NotFound, u"there is no certificate store"_s};
    ASSIGN_OR_RETURN(const CertificateBundle bundle, limits.findCertificate(source.alias));
    return withCertificate(bundle, source.alias);
}

std::vector<SettingProblem> certificateWarnings(const ConnectorContext &context, TlsRole role)
{
    const PropertyTree &properties = context.config().properties;
    std::vector<SettingProblem> warnings;
    for (const TlsPlugin &plugin : tlsPlugins()) {
        const PropertyTree *element = enabledTlsElement(plugin, properties);
        if (!element)
            continue;
        const TlsRequest request = readTlsElement(plugin, *element, role);
        const auto check = [&](const CertificateSource &source) {
            if (const auto loaded = loadCertificateSource(source, context.limits()); !loaded) {
                warnings.push_back(
                    {QByteArray(plugin.path + '/' + source.key),
                     diagnostic("missing-certificate"_code, {loaded.error().message})});
            }
        };
        check(request.identity);
        std::ranges::for_each(request.trusted, check);
    }
    return warnings;
}

// These and the keys in addTlsConditions() are those of all plugins.
QByteArrayList tlsKeysOnlyFor(TlsRole role)
{
    if (role == TlsRole::Server)
        return {"clientAuthentication", "mutualTlsEnabled", "clientAuthMode",
                "serverCertificateAlias"};
    return {"hostnameVerificationEnabled", "verifyHostname", "isHostnameVerificationEnabled",
            "clientCertificateAlias"};
}

bool tlsSettingApplies(const QByteArray &key, const ConnectorType &type,
                       const std::set<TlsRole> &roles)
{
    for (const TlsRole role : {TlsRole::Client, TlsRole::Server}) {
        if (tlsKeysOnlyFor(role).contains(key))
            return roles.contains(role);
    }
    return key != "implicitFTPS" || type.propertiesClass.contains(".file.");
}

// Hides the settings of the role that the connector does not have at the moment.
void addTlsConditions(ConnectorType &type, const QByteArray &prefix,
                      const SettingCondition &isServer)
{
    for (const QByteArray &key : tlsKeysOnlyFor(TlsRole::Server))
        type.showWhile({prefix + key}, isServer);
    for (const QByteArray &key : tlsKeysOnlyFor(TlsRole::Client))
        type.showWhile({prefix + key}, std::not_fn(isServer));
    const auto checksPeers = [=](const PropertyTree &properties) {
        const auto asksClients = [&](const char *key) {
            const QString clients = properties.trimmed(QByteArray(prefix + key));
            return clients == u"REQUESTED" || clients == u"REQUIRED";
        };
        return !isServer(properties) || asksClients("clientAuthentication")
            || asksClients("clientAuthMode");
    };
    for (const char *key :
         {"trustedCertificates/trustedCertificateAliases", "trustedCertificates/trustCACerts",
          "trustAllCertificates", "allowExpiredCertificates", "trustedServerCertificates",
          "trustSystemTruststore", "crlMode", "ocspMode", "subjectDnValidationMode",
          "subjectDnValidationFilter"})
        type.showWhile({prefix + key}, checksPeers);
}

void addOutdatedServerSetting(ConnectorType &type, const SettingCondition &isServer)
{
    // These libraries set up TLS themselves.
    for (const char *kind : {"jdbc", "jms", "kafka"}) {
        if (type.propertiesClass.toLower().contains(kind))
            return;
    }

    const QByteArray key = outdatedServerKey;
    type.optionalElements.push_back({key.left(key.lastIndexOf('/')), key, {"true"}});
    type.properties.push_back(
        {.key = key,
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Allow an outdated server"),
         .help = SpecText::tr("Connects to a server without secure renegotiation. An attacker on "
                              "the network could then put data in front of what is sent."),
         .rank = PropertyRank::Rare});
    type.properties.back().group = PropertyGroup::Tls;
    type.showWhile({key}, [isServer](const PropertyTree &properties) {
        return isTlsEnabled(properties) && !isServer(properties);
    });
}

} // namespace

void addTlsSettings(ConnectorType &type, const std::set<TlsRole> &roles)
{
    const auto isServer = [roles, mode = type.mode](const PropertyTree &properties) {
        return roles.size() == 1 ? roles.contains(TlsRole::Server)
                                 : properties.flag("serverMode", mode == ConnectorMode::Source);
    };

    for (const TlsPlugin &plugin : tlsPlugins()) {
        const QByteArray prefix = plugin.path + '/';
        addTlsConditions(type, prefix, isServer);
        if (&plugin != &tlsPlugins().front()) { // The others are for imported channels.
            type.showWhile({prefix + plugin.switchKey}, [&plugin](const PropertyTree &properties) {
                return properties.find(plugin.path) != nullptr;
            });
        }
        for (PropertySpec spec : plugin.specs) {
            if (!tlsSettingApplies(spec.key, type, roles))
                spec.kind = PropertyKind::Hidden;
            // Anyone can get a certificate from a public authority, so it identifies no client.
            if (spec.key.endsWith("trustCACerts") && type.mode == ConnectorMode::Source
                && roles.contains(TlsRole::Server))
                spec.defaultValue = "false";
            spec.key.prepend(prefix);
            if (!spec.shownWhenKey.isEmpty())
                spec.shownWhenKey.prepend(prefix);
            spec.group = PropertyGroup::Tls;
            type.properties.push_back(std::move(spec));
        }
        type.optionalElements.push_back({plugin.path, prefix + plugin.specs.front().key, {"true"}});
        type.otherSettings.opaque({plugin.path}); // Checked below, and only if it is enabled.
    }

    if (roles.contains(TlsRole::Client))
        addOutdatedServerSetting(type, isServer);

    type.missingCertificates = [isServer](const ConnectorContext &context) {
        return certificateWarnings(
            context, isServer(context.config().properties) ? TlsRole::Server : TlsRole::Client);
    };

    type.overriddenSettings = [others = type.overriddenSettings,
                               isServer](const PropertyTree &properties) {
        const TlsRole role = isServer(properties) ? TlsRole::Server : TlsRole::Client;
        std::vector<SettingProblem> problems = others ? others(properties)
                                                      : std::vector<SettingProblem>();
        if (const auto request = readTlsRequest(properties, role))
            problems.insert(problems.end(), request->problems.begin(), request->problems.end());
        return problems;
    };
}

void offerTlsWhile(ConnectorType &type, const SettingCondition &isSupported)
{
    for (const TlsPlugin &plugin : tlsPlugins()) {
        const QByteArray key = plugin.path + '/' + plugin.switchKey;
        type.showWhile({key}, [=](const PropertyTree &properties) {
            return properties.flag(key, false) || isSupported(properties);
        });
    }
}

QByteArray implicitFtpsKey()
{
    return tlsPlugins().front().path + "/implicitFTPS";
}

bool isTlsEnabled(const PropertyTree &properties)
{
    return std::ranges::any_of(tlsPlugins(), [&](const TlsPlugin &plugin) {
        return enabledTlsElement(plugin, properties) != nullptr;
    });
}

bool wantsImplicitFtps(const PropertyTree &properties)
{
    const PropertyTree *element = enabledTlsElement(tlsPlugins().front(), properties);
    return element && element->flag("implicitFTPS", true);
}

bool wantsStartTls(const PropertyTree &properties)
{
    const PropertyTree *element = enabledTlsElement(tlsPlugins().front(), properties);
    return element && element->flag("useSTARTTLS", false);
}

Result<SharedTls> loadTls(const PropertyTree &properties, const ConnectorLimits &limits,
                          TlsRole role)
{
    std::optional<TlsRequest> request = readTlsRequest(properties, role);
    if (!request)
        return SharedTls();

    const auto errorAt = [](const QByteArray &key, const Error &error) {
        return Error{error.code,
                     u"TLS setting %1: %2"_s.arg(QString::fromUtf8(key), error.message)};
    };

    for (const SettingProblem &problem : request->problems) {
        if (problem.isError())
            return errorAt(problem.path, {ErrorCode::Invalid, problem.diagnostic.text()});
    }

    const Result<CertificateBundle> identity = loadCertificateSource(request->identity, limits);
    if (!identity)
        return errorAt(request->identity.key, identity.error());

    request->config.identity = *identity;
    request->config.allowsOutdatedServer = properties.flag(outdatedServerKey, false);
    for (const CertificateSource &source : request->trusted) {
        const Result<CertificateBundle> bundle = loadCertificateSource(source, limits);
        if (!bundle)
            return errorAt(source.key, bundle.error());
        request->config.trustedCertificates += bundle->trusted;
    }
    if (limits.gate.isIsolated()) // A certificate can name any host for these.
        request->config.crl = request->config.ocsp = RevocationMode::Disabled;
    return TlsContext::create(request->config, role);
}

Result<SharedTls> loadTls(const ConnectorContext &context, TlsRole role)
{
    Result<SharedTls> tls = loadTls(context.config().properties, context.limits(), role);
    if (!tls || !*tls)
        return tls;
    const Result<CertificateInfo> local = describeCertificates({}, (*tls)->config().identity);
    if (local
        && local->validityAt(QDateTime::currentDateTimeUtc()) != CertificateInfo::Validity::Valid) {
        Log::warning("connector", u"The local certificate is not valid now, or expires soon"_s,
                     {{"channel", context.channelName()},
                      {"connector", QString::number(context.config().metaDataId)}});
    }
    return tls;
}

QByteArray trustedCertificatesOf(const TlsConfig &tls)
{
    QFile system(qEnvironmentVariable(X509_get_default_cert_file_env(),
                                      QFile::decodeName(X509_get_default_cert_file())));
    if (!tls.trustsSystemAuthorities || !system.open(QIODevice::ReadOnly))
        return tls.trustedCertificates;
    return tls.trustedCertificates + '\n' + system.readAll();
}

Result<CertificateBundle> readKeyStore(const ConnectorLimits &limits, const QString &path,
                                       const KeyStoreAccess &access)
{
    ASSIGN_OR_RETURN(const QString local, limits.pathMap().unconfined().toLocal(path));
    RETURN_IF_ERROR(limits.checkPath(QFile::encodeName(local)));
    if (!QFileInfo(local).isFile()) // Opening a pipe would block.
        return Error{ErrorCode::Io, u"there is no file %1"_s.arg(local)};
    QFile file(local);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, u"cannot read %1: %2"_s.arg(path, file.errorString())};
    Result<CertificateBundle> bundle = parseKeyStore(file.read(maxKeyStoreBytes + 1), access);
    if (!bundle)
        return Error{bundle.error().code, u"%1: %2"_s.arg(path, bundle.error().message)};
    return withCertificate(*bundle, path);
}

} // namespace millrace
