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
         .shownWhenValues = {"true"}},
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
         .shownWhenValues = {"false"}},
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

TlsRequest readSslManager(const PropertyTree &element, TlsRole role)
{
    TlsRequest request;
    TlsConfig &config = request.config;
    config.trustsSystemAuthorities = element.flag("trustedCertificates/trustCACerts",
                                                  role == TlsRole::Client);
    config.verifiesPeer = !element.flag("trustAllCertificates", false);
    config.verifiesHostName = element.flag("hostnameVerificationEnabled", true);
    config.allowsExpired = element.flag("allowExpiredCertificates", false);
    const QString clients = element.trimmed("clientAuthentication");
    if (clients == u"REQUIRED")
        config.clientAuthentication = ClientAuthentication::Required;
    else if (clients == u"REQUESTED")
        config.clientAuthentication = ClientAuthentication::Requested;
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
         .shownWhenValues = {"true"}},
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
         .shownWhenValues = {"true"}},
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
        request.problems.push_back(
            {ProblemSeverity::Error, "tls12", u"TLS 1.2 or 1.3 must be enabled."_s});
    if (element.flag("tls11", false))
        request.problems.push_back(
            {ProblemSeverity::Warning, "tls11", u"TLS 1.1 is obsolete and is not offered."_s});
    return request;
}

} // namespace

const std::vector<TlsPlugin> &tlsPlugins()
{
    static const std::vector<TlsPlugin> plugins{
        {.path =
             "pluginProperties/com.mirth.connect.plugins.ssl.model.SSLConnectorPluginProperties",
         .switchKey = "enabled",
         .specs = sslManagerSpecs(),
         .otherSettings = SettingSchema()
                              .flags(
                                  {"ocspHardFail", "crlHardFail", "hideIssuerDNs", "useSTARTTLS"})
                              .opaque({"ocspURI", "crlURI", "trustedSubjectDNs"}),
         .unsupported = {"ocspEnabled", "crlEnabled", "subjectDNValidationEnabled"},
         .read = &readSslManager},
        {.path = "pluginProperties/com.mirth.connect.plugins.ssl.SSLSettingsProperties",
         .switchKey = "sslEnabled",
         .specs = sslSettingsSpecs(),
         .otherSettings = SettingSchema()
                              .flags({"mutualTlsMigrated", "clientCertValidationEnabled",
                                      "clientCertOptionalEnabled", "serverCertValidationEnabled",
                                      "tls11", "tls13", "softFailIfResponderUnavailable"})
                              .texts({"keystoreType", "truststoreType", "myCertificateAlias"})
                              .choice("validationMode", {"pkix"}, Qt::CaseInsensitive),
         .unsupported = {"revocationMode", "pinnedLeafPins", "subjectSanFilterPatterns"},
         .read = &readSslSettings},
    };
    return plugins;
}

} // namespace millrace
