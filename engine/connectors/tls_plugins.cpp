// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tls_plugins.h"

#include "engine/base/literals.h"

namespace millrace {

namespace {

std::vector<PropertySpec> sslManagerSpecs()
{
    return {
        {.key = "enabled",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use TLS"),
         .help = SpecText::tr("Encrypts every connection. OIE needs the SSL Manager plugin to load "
                              "a channel that has this on.")},
        {.key = "localCertificateAlias",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Local certificate"),
         .help = SpecText::tr("The alias of an entry with a private key on the Certificates page. "
                              "A client needs one only for mutual TLS."),
         .shownWhenKey = "enabled",
         .shownWhenValues = {"true"},
         .namedItem = WorkspaceItem::PrivateKey},
        {.key = "clientAuthentication",
         .kind = PropertyKind::Choice,
         .defaultValue = "DISABLED",
         .label = SpecText::tr("Client certificate"),
         .help = SpecText::tr(
             "When listening, whether clients must present a trusted certificate."),
         .choices = {{"DISABLED", SpecText::tr("Not requested")},
                     {"REQUESTED", SpecText::tr("Requested")},
                     {"REQUIRED", SpecText::tr("Required")}},
         .shownWhenKey = "enabled",
         .shownWhenValues = {"true"}},
        {.key = "trustedCertificates/trustedCertificateAliases",
         .kind = PropertyKind::TextList,
         .defaultValue = "",
         .label = SpecText::tr("Trusted certificates"),
         .help = SpecText::tr("The aliases of authorities or peers on the Certificates page."),
         .shownWhenKey = "trustAllCertificates",
         .shownWhenValues = {"false"},
         .namedItem = WorkspaceItem::Certificate},
        {.key = "trustedCertificates/trustCACerts",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Trust system authorities"),
         .help = SpecText::tr(
             "Also accepts certificates from the authorities that the operating system trusts."),
         .shownWhenKey = "trustAllCertificates",
         .shownWhenValues = {"false"}},
        {.key = "hostnameVerificationEnabled",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Verify host name"),
         .help = SpecText::tr(
             "When connecting, requires that the server's certificate names the host."),
         .shownWhenKey = "enabled",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "trustAllCertificates",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Trust all certificates"),
         .help = SpecText::tr("Lets anyone pose as the peer. Use this only for tests."),
         .shownWhenKey = "enabled",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "allowExpiredCertificates",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Allow expired certificates"),
         .help = SpecText::tr("Ignores the validity period of the peer's certificates."),
         .shownWhenKey = "trustAllCertificates",
         .shownWhenValues = {"false"},
         .rank = PropertyRank::Rare},
        {.key = "implicitFTPS",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Implicit FTPS"),
         .help = SpecText::tr(
             "For FTP, starts TLS on connecting. If off, it is negotiated with AUTH TLS."),
         .shownWhenKey = "enabled",
         .shownWhenValues = {"true"}},
    };
}

ClientAuthentication clientAuthenticationNamed(const QString &name)
{
    if (name == u"REQUIRED")
        return ClientAuthentication::Required;
    return name == u"REQUESTED" ? ClientAuthentication::Requested : ClientAuthentication::None;
}

TlsRequest readSslManager(const PropertyTree &element, TlsRole role)
{
    TlsRequest request;
    TlsConfig &config = request.config;
    config.trustsSystemAuthorities = element.flag("trustedCertificates/trustCACerts",
                                                  role == TlsRole::Client);
    config.verifiesPeer = !element.flag("trustAllCertificates", false);
    config.verifiesHostName = element.flag("hostnameVerificationEnabled", true);
    config.allowsExpired = element.flag("allowExpiredCertificates", false);
    config.clientAuthentication = clientAuthenticationNamed(
        element.trimmed("clientAuthentication"));
    request.identity = {"localCertificateAlias", element.trimmed("localCertificateAlias")};
    const QByteArray listKey = "trustedCertificates/trustedCertificateAliases";
    if (const PropertyTree *aliases = element.find(listKey)) {
        for (const PropertyTree &alias : aliases->children)
            request.trusted.push_back({listKey, QString::fromUtf8(alias.text).trimmed()});
    }
    return request;
}

std::vector<PropertySpec> sslSettingsSpecs()
{
    return {
        // Every such element has this child, so the form is shown only for files that use the
        // plugin.
        {.key = "tls12", .kind = PropertyKind::Hidden, .defaultValue = "", .label = {}, .help = {}},
        {.key = "sslEnabled",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use TLS with key stores"),
         .help = SpecText::tr("Encrypts every connection with the key store settings that this "
                              "channel was imported with."),
         .shownWhenKey = "tls12",
         .shownWhenValues = {"true", "false"}},
        {.key = "mutualTlsEnabled",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Mutual TLS"),
         .help = SpecText::tr(
             "When listening, whether clients must present a trusted certificate."),
         .shownWhenKey = "sslEnabled",
         .shownWhenValues = {"true"}},
        {.key = "verifyHostname",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Verify host name"),
         .help = SpecText::tr(
             "When connecting, requires that the server's certificate names the host."),
         .shownWhenKey = "sslEnabled",
         .shownWhenValues = {"true"}},
        {.key = "keystoreSettingFromSystem",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Managed key store"),
         .help = SpecText::tr("Uses an entry on the Certificates page instead of a file."),
         .shownWhenKey = "sslEnabled",
         .shownWhenValues = {"true"}},
        {.key = "keystoreUid",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Local certificate"),
         .help = SpecText::tr("The alias of an entry with a private key on the Certificates page. "
                              "A client needs one only for mutual TLS."),
         .shownWhenKey = "keystoreSettingFromSystem",
         .shownWhenValues = {"true"},
         .namedItem = WorkspaceItem::PrivateKey},
        {.key = "keystorePath",
         .kind = PropertyKind::File,
         .defaultValue = "",
         .label = SpecText::tr("Key store"),
         .help = SpecText::tr("A PEM, PKCS #12 or JKS file."),
         .shownWhenKey = "keystoreSettingFromSystem",
         .shownWhenValues = {"false"}},
        {.key = "keystorePassword",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Key store password"),
         .help = SpecText::tr("The password of that file."),
         .shownWhenKey = "keystoreSettingFromSystem",
         .shownWhenValues = {"false"}},
        {.key = "certAlias",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Key name"),
         .help = SpecText::tr("Needed only if the file has several private keys."),
         .shownWhenKey = "keystoreSettingFromSystem",
         .shownWhenValues = {"false"}},
        {.key = "certPassword",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Key password"),
         .help = SpecText::tr("Needed only if it differs from the password of the file."),
         .shownWhenKey = "keystoreSettingFromSystem",
         .shownWhenValues = {"false"}},
        {.key = "truststoreSettingFromSystem",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Managed trust store"),
         .help = SpecText::tr("Uses an entry on the Certificates page instead of a file."),
         .shownWhenKey = "sslEnabled",
         .shownWhenValues = {"true"}},
        {.key = "truststoreUid",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Trusted certificates"),
         .help = SpecText::tr("The alias of an entry on the Certificates page."),
         .shownWhenKey = "truststoreSettingFromSystem",
         .shownWhenValues = {"true"},
         .namedItem = WorkspaceItem::Certificate},
        {.key = "truststorePath",
         .kind = PropertyKind::File,
         .defaultValue = "",
         .label = SpecText::tr("Trust store"),
         .help = SpecText::tr("A PEM, PKCS #12 or JKS file."),
         .shownWhenKey = "truststoreSettingFromSystem",
         .shownWhenValues = {"false"}},
        {.key = "truststorePassword",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Trust store password"),
         .help = SpecText::tr("The password of that file."),
         .shownWhenKey = "truststoreSettingFromSystem",
         .shownWhenValues = {"false"}},
    };
}

// The arguments are the keys of one store's settings.
CertificateSource sslSettingsStore(const PropertyTree &element, const QByteArray &managed,
                                   const QByteArray &alias, const QByteArray &path,
                                   const QByteArray &password)
{
    if (element.flag(managed, false))
        return {alias, element.trimmed(alias)};
    return {path, {}, element.trimmed(path), {.password = element.string(password)}};
}

TlsRequest readSslSettings(const PropertyTree &element, TlsRole role)
{
    TlsRequest request;
    request.identity = sslSettingsStore(element, "keystoreSettingFromSystem", "keystoreUid",
                                        "keystorePath", "keystorePassword");
    request.identity.access.keyPassword = element.string("certPassword");
    request.identity.access.entry = element.trimmed("certAlias");
    request.trusted.push_back(sslSettingsStore(element, "truststoreSettingFromSystem",
                                               "truststoreUid", "truststorePath",
                                               "truststorePassword"));

    TlsConfig &config = request.config;
    config.trustsSystemAuthorities = request.trusted.front().isEmpty();
    config.verifiesHostName = element.flag("verifyHostname", true);
    // Until the plugin has migrated an element, its newer flags are false without being chosen.
    if (role == TlsRole::Client && element.flag("mutualTlsMigrated", false))
        config.verifiesPeer = element.flag("serverCertValidationEnabled", true);
    if (element.flag("mutualTlsEnabled", false)
        || element.flag("clientCertValidationEnabled", false))
        config.clientAuthentication = ClientAuthentication::Required;
    else if (element.flag("clientCertOptionalEnabled", false))
        config.clientAuthentication = ClientAuthentication::Requested;
    if (!element.flag("tls12", true))
        config.minimumVersion = TlsVersion::V1_3;
    if (!element.flag("tls13", true))
        config.maximumVersion = TlsVersion::V1_2;
    if (config.minimumVersion > config.maximumVersion)
        request.problems.push_back({"tls12", diagnostic("invalid-tls/version"_code)});
    if (element.flag("tls11", false))
        request.problems.push_back({"tls11", diagnostic("obsolete-tls/version"_code)});
    return request;
}

std::vector<PropertySpec> tlsManagerSpecs()
{
    const std::vector<PropertyChoice> revocationModes{{"DISABLED", SpecText::tr("Disabled")},
                                                      {"SOFT_FAIL", SpecText::tr("Soft fail")},
                                                      {"HARD_FAIL", SpecText::tr("Hard fail")}};
    return {
        {.key = "isTlsManagerEnabled",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use TLS with TLS Manager"),
         .help = SpecText::tr("Encrypts every connection with the settings of OIE's TLS Manager "
                              "plugin that this channel was imported with.")},
        {.key = "serverCertificateAlias",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Server certificate"),
         .help = SpecText::tr(
             "When listening, the alias of an entry with a private key on the Certificates page."),
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"},
         .namedItem = WorkspaceItem::PrivateKey},
        {.key = "clientAuthMode",
         .kind = PropertyKind::Choice,
         .defaultValue = "NONE",
         .label = SpecText::tr("Client certificate"),
         .help = SpecText::tr(
             "When listening, whether clients must present a trusted certificate."),
         .choices = {{"NONE", SpecText::tr("Not requested")},
                     {"REQUESTED", SpecText::tr("Requested")},
                     {"REQUIRED", SpecText::tr("Required")}},
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"}},
        {.key = "clientCertificateAlias",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Local certificate"),
         .help = SpecText::tr("The alias of an entry with a private key on the Certificates page. "
                              "A client needs one only for mutual TLS."),
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"},
         .namedItem = WorkspaceItem::PrivateKey},
        {.key = "trustedServerCertificates",
         .kind = PropertyKind::TextList,
         .defaultValue = "",
         .label = SpecText::tr("Trusted certificates"),
         .help = SpecText::tr("The aliases of authorities or peers on the Certificates page."),
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"},
         .namedItem = WorkspaceItem::Certificate},
        {.key = "trustSystemTruststore",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Trust system authorities"),
         .help = SpecText::tr(
             "Also accepts certificates from the authorities that the operating system trusts."),
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"}},
        {.key = "isHostnameVerificationEnabled",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Verify host name"),
         .help = SpecText::tr(
             "When connecting, requires that the server's certificate names the host."),
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "crlMode",
         .kind = PropertyKind::Choice,
         .defaultValue = "HARD_FAIL",
         .label = SpecText::tr("CRL check"),
         .help = SpecText::tr("Looks for the peer's certificate in its authority's revocation "
                              "list. Soft fail accepts the peer if that list is unavailable."),
         .choices = revocationModes,
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"}},
        {.key = "ocspMode",
         .kind = PropertyKind::Choice,
         .defaultValue = "HARD_FAIL",
         .label = SpecText::tr("OCSP check"),
         .help = SpecText::tr("Asks the authority's responder about the peer's certificate. Soft "
                              "fail accepts the peer if there is no answer."),
         .choices = revocationModes,
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"}},
        {.key = "subjectDnValidationMode",
         .kind = PropertyKind::Choice,
         .defaultValue = "NONE",
         .label = SpecText::tr("Subject check"),
         .help = SpecText::tr("Accepts only certificates whose subject equals a name, or has all "
                              "of its attributes."),
         .choices = {{"NONE", SpecText::tr("None")},
                     {"PARTIAL", SpecText::tr("Partial match")},
                     {"EXACT", SpecText::tr("Exact match")}},
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "subjectDnValidationFilter",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Required subject"),
         .help = SpecText::tr("A distinguished name, such as CN=lab,O=Clinic."),
         .shownWhenKey = "subjectDnValidationMode",
         .shownWhenValues = {"PARTIAL", "EXACT"},
         .rank = PropertyRank::Rare},
        {.key = "isUseServerDefaultProtocols",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Default protocols"),
         .help = SpecText::tr("Offers TLS 1.2 and 1.3."),
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "usedProtocols",
         .kind = PropertyKind::TextList,
         .defaultValue = "",
         .label = SpecText::tr("Protocols"),
         .help = SpecText::tr("TLSv1.2, TLSv1.3 or both."),
         .shownWhenKey = "isUseServerDefaultProtocols",
         .shownWhenValues = {"false"},
         .rank = PropertyRank::Rare},
        {.key = "isUseServerDefaultCiphers",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Default cipher suites"),
         .help = SpecText::tr("Offers the default cipher suites of OpenSSL."),
         .shownWhenKey = "isTlsManagerEnabled",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "usedCiphers",
         .kind = PropertyKind::TextList,
         .defaultValue = "",
         .label = SpecText::tr("Cipher suites"),
         .help = SpecText::tr("Their standard names, such as TLS_AES_256_GCM_SHA384."),
         .shownWhenKey = "isUseServerDefaultCiphers",
         .shownWhenValues = {"false"},
         .rank = PropertyRank::Rare},
    };
}

QStringList tlsManagerList(const PropertyTree &element, QByteArrayView key)
{
    QStringList items;
    if (const PropertyTree *list = element.find(key)) {
        for (const PropertyTree &item : list->children)
            items << QString::fromUtf8(item.text).trimmed();
    }
    return items;
}

RevocationMode tlsManagerRevocation(const PropertyTree &element, QByteArrayView key)
{
    const QString mode = element.trimmed(key);
    if (mode == u"DISABLED")
        return RevocationMode::Disabled;
    return mode == u"SOFT_FAIL" ? RevocationMode::SoftFail : RevocationMode::HardFail;
}

void readTlsManagerProtocols(const PropertyTree &element, TlsRequest &request)
{
    TlsConfig &config = request.config;
    if (!element.flag("isUseServerDefaultProtocols", true)) {
        const QStringList protocols = tlsManagerList(element, "usedProtocols");
        if (!protocols.contains(u"TLSv1.2"))
            config.minimumVersion = TlsVersion::V1_3;
        if (!protocols.contains(u"TLSv1.3"))
            config.maximumVersion = TlsVersion::V1_2;
        if (config.minimumVersion > config.maximumVersion)
            request.problems.push_back({"usedProtocols", diagnostic("invalid-tls/version"_code)});
    }
    if (!element.flag("isUseServerDefaultCiphers", true)) {
        config.cipherSuites = tlsManagerList(element, "usedCiphers");
        if (config.cipherSuites.isEmpty())
            request.problems.push_back({"usedCiphers", diagnostic("invalid-tls/ciphers"_code)});
    }
}

TlsRequest readTlsManager(const PropertyTree &element, TlsRole role)
{
    TlsRequest request;
    const QByteArray aliasKey = role == TlsRole::Server ? "serverCertificateAlias"
                                                        : "clientCertificateAlias";
    request.identity = {aliasKey, element.trimmed(aliasKey)};
    for (const QString &alias : tlsManagerList(element, "trustedServerCertificates"))
        request.trusted.push_back({"trustedServerCertificates", alias});

    TlsConfig &config = request.config;
    config.trustsSystemAuthorities = element.flag("trustSystemTruststore", true);
    config.verifiesHostName = element.flag("isHostnameVerificationEnabled", true);
    config.clientAuthentication = clientAuthenticationNamed(element.trimmed("clientAuthMode"));
    config.crl = tlsManagerRevocation(element, "crlMode");
    config.ocsp = tlsManagerRevocation(element, "ocspMode");
    const QString subjectMode = element.trimmed("subjectDnValidationMode");
    if (subjectMode == u"EXACT" || subjectMode == u"PARTIAL")
        config.subjectMatch = subjectMode == u"EXACT" ? SubjectMatch::Exact : SubjectMatch::Partial;
    if (role == TlsRole::Server && config.clientAuthentication == ClientAuthentication::None)
        config.subjectMatch = SubjectMatch::Any; // The filter is not in use, and may be empty.
    config.subject = element.trimmed("subjectDnValidationFilter");
    readTlsManagerProtocols(element, request);
    return request;
}

} // namespace

const std::vector<TlsPlugin> &tlsPlugins()
{
    static const std::vector<TlsPlugin> plugins{
        {.path =
             "pluginProperties/com.mirth.connect.plugins.ssl.model.SSLConnectorPluginProperties",
         .switchKey = "enabled",
         .hostNameKey = "hostnameVerificationEnabled",
         .specs = sslManagerSpecs(),
         .otherSettings = SettingSchema()
                              .flags(
                                  {"ocspHardFail", "crlHardFail", "hideIssuerDNs", "useSTARTTLS"})
                              .opaque({"ocspURI", "crlURI", "trustedSubjectDNs"}),
         .unsupported = {"ocspEnabled", "crlEnabled", "subjectDNValidationEnabled"},
         .read = &readSslManager},
        {.path = "pluginProperties/com.mirth.connect.plugins.ssl.SSLSettingsProperties",
         .switchKey = "sslEnabled",
         .hostNameKey = "verifyHostname",
         .specs = sslSettingsSpecs(),
         .otherSettings = SettingSchema()
                              .flags({"mutualTlsMigrated", "clientCertValidationEnabled",
                                      "clientCertOptionalEnabled", "serverCertValidationEnabled",
                                      "tls11", "tls13", "softFailIfResponderUnavailable"})
                              .texts({"keystoreType", "truststoreType", "myCertificateAlias"})
                              .choice("validationMode", {"pkix"}, Qt::CaseInsensitive),
         .unsupported = {"revocationMode", "pinnedLeafPins", "subjectSanFilterPatterns"},
         .read = &readSslSettings},
        {.path = "pluginProperties/"
                 "org.openintegrationengine.tlsmanager.shared.properties.TLSConnectorProperties",
         .switchKey = "isTlsManagerEnabled",
         .hostNameKey = "isHostnameVerificationEnabled",
         .specs = tlsManagerSpecs(),
         // The plugin verifies servers whatever this says.
         .otherSettings = SettingSchema().flags({"isServerCertificateValidationEnabled"}),
         .unsupported = {},
         .read = &readTlsManager},
    };
    return plugins;
}

} // namespace millrace
