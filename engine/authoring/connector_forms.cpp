// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/connector_forms.h"

#include "engine/base/literals.h"
#include "engine/model/property_values.h"

#include <QByteArrayList>

#include <algorithm>

namespace millrace::authoring {

namespace {

// One setting of a connector, and the values of the others with their defaults.
struct FormSetting
{
    const ConnectorTypeInfo &type;
    const PropertyTree &properties;
    const PropertySpec &spec;

    // Compares the last element of the key.
    bool isNamed(const QByteArrayList &names) const
    {
        return names.contains(spec.key.mid(spec.key.lastIndexOf('/') + 1));
    }
    QByteArray value(const QByteArray &key) const
    {
        const QByteArray text = properties.value(key).trimmed();
        const auto other = std::ranges::find(type.properties, key, &PropertySpec::key);
        return text.isEmpty() && other != type.properties.end() ? other->defaultValue : text;
    }
    bool isOn(const QByteArray &key) const { return properties.flag(key, value(key) == "true"); }
    bool isTlsSwitch() const
    {
        return spec.group == PropertyGroup::Tls && isNamed({"enabled", "sslEnabled"});
    }
};

bool tlsFieldApplies(const FormSetting &setting)
{
    const bool isServer = setting.properties.flag(
        "serverMode", setting.type.transportName.endsWith("Listener"_L1));
    if (setting.isNamed({"clientAuthentication", "mutualTlsEnabled"}))
        return isServer;
    if (setting.isNamed({"hostnameVerificationEnabled", "verifyHostname"}))
        return !isServer;
    if (!isServer
        || !setting.isNamed({"trustedCertificateAliases", "trustCACerts", "trustAllCertificates",
                             "allowExpiredCertificates"}))
        return true;
    const QByteArray plugin = setting.spec.key.split('/').first(2).join('/');
    return setting.value(plugin + "/clientAuthentication") != "DISABLED";
}

bool queueFieldApplies(const FormSetting &setting)
{
    const QByteArray parent = "destinationConnectorProperties/";
    if (setting.isNamed({"retryCount"}))
        return !setting.isOn(parent + "queueEnabled") || setting.isOn(parent + "sendFirst");
    if (setting.isNamed({"threadAssignmentVariable"}))
        return setting.value(parent + "threadCount") != "1";
    return true;
}

bool fileFieldApplies(const FormSetting &setting)
{
    const QByteArray scheme = setting.value("scheme");
    const bool isAnonymousS3 = scheme == "S3" && setting.isOn("anonymous");
    if (setting.isTlsSwitch()) {
        return setting.isOn(setting.spec.key) || scheme == "FTP" || scheme == "S3"
            || (scheme == "WEBDAV" && setting.isOn("secure"));
    }
    if (setting.isNamed({"implicitFTPS"}))
        return scheme == "FTP";
    if (setting.isNamed({"username"})) // Validation warns about any other unused name.
        return !isAnonymousS3 || setting.value("username") != "anonymous";
    if (setting.isNamed(
            {"useDefaultCredentialProviderChain", "useTemporaryCredentials", "duration"}))
        return !isAnonymousS3;
    if (setting.isNamed({"password"}))
        return scheme == "SFTP" ? setting.isOn("schemeProperties/passwordAuth") : !isAnonymousS3;
    if (setting.isNamed({"errorMoveToDirectory", "errorMoveToFileName"})) {
        return setting.value("errorReadingAction") == "MOVE"
            || setting.value("errorResponseAction") == "MOVE";
    }
    if (setting.isNamed({"maxIdleTime"}))
        return setting.isOn("keepConnectionOpen");
    return !setting.isNamed({"charsetEncoding"}) || !setting.isOn("binary");
}

bool tcpFieldApplies(const FormSetting &setting)
{
    if (setting.isNamed({"host", "port", "localAddress", "localPort"}))
        return setting.isOn("serverMode") || setting.isOn("overrideLocalBinding");
    if (setting.isNamed({"validateResponse"}))
        return !setting.isOn("ignoreResponse");
    // A sender also decodes the response with it.
    return !setting.isNamed({"charsetEncoding"}) || !setting.isOn("dataTypeBinary")
        || (setting.type.mode == ConnectorMode::Destination && !setting.isOn("ignoreResponse"));
}

bool databaseFieldApplies(const FormSetting &setting)
{
    if (!setting.isTlsSwitch() || setting.isOn(setting.spec.key))
        return true;
    const QByteArray url = setting.value("url").toLower();
    const bool hasOtherDriver = url.startsWith("jdbc:sqlite:") || url.startsWith("jdbc:oracle:")
        || url.startsWith("jdbc:sqlserver:") || url.startsWith("jdbc:jtds:");
    return !setting.isOn("useScript") && !hasOtherDriver;
}

bool dicomFieldApplies(const FormSetting &setting)
{
    // Validation warns about an unused keystore, so it must be possible to clear it.
    return !setting.isNamed({"keyPW", "keyStore", "keyStorePW", "trustStore", "trustStorePW"})
        || setting.value("tls") != "notls" || !setting.value("keyStore").isEmpty();
}

bool documentFieldApplies(const FormSetting &setting)
{
    return !setting.isNamed({"encrypt"}) || setting.isOn("encrypt")
        || setting.value("documentType").toLower() != "rtf";
}

bool httpFieldApplies(const FormSetting &setting)
{
    return !setting.isNamed({"dataTypeBinary"})
        || QByteArrayList{"post", "put", "patch"}.contains(setting.value("method").toLower());
}

} // namespace

std::vector<PropertySpec> formSpecs(const ConnectorTypeInfo &type, const PropertyTree &properties)
{
    std::vector<PropertySpec> specs = editableSpecs(type, properties);
    for (PropertySpec &spec : specs) {
        if (spec.kind != PropertyKind::Script || spec.scriptWhenKey.isEmpty())
            continue;
        // Only the post-process statement depends on another setting.
        const auto mode = std::ranges::find(specs, spec.shownWhenKey, &PropertySpec::key);
        if (mode == specs.end()) {
            spec.label = SpecText::tr("JavaScript");
        } else {
            spec.label = SpecText::tr("Post-process script");
            mode->label = SpecText::tr("Run post-process script");
        }
    }
    return specs;
}

bool settingApplies(const ConnectorTypeInfo &type, const QByteArray &key,
                    const PropertyTree &properties)
{
    const auto spec = std::ranges::find(type.properties, key, &PropertySpec::key);
    if (spec == type.properties.end())
        return true;
    const FormSetting setting{type, properties, *spec};
    if (spec->group == PropertyGroup::Tls && !tlsFieldApplies(setting))
        return false;
    if (key.startsWith("destinationConnectorProperties/") && !queueFieldApplies(setting))
        return false;
    static const std::pair<const char *, bool (*)(const FormSetting &)> rules[] = {
        {"File ", fileFieldApplies},         {"TCP ", tcpFieldApplies},
        {"Database ", databaseFieldApplies}, {"DICOM ", dicomFieldApplies},
        {"Document ", documentFieldApplies}, {"HTTP ", httpFieldApplies}};
    for (const auto &[family, applies] : rules) {
        if (type.transportName.startsWith(QLatin1String(family)))
            return applies(setting);
    }
    return true;
}

} // namespace millrace::authoring
