// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/file_properties.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/connectors/file/connection_test.h"
#include "engine/connectors/file/remote_location.h"
#include "engine/connectors/local_file.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/files/remote_file_system.h"

#include <QByteArrayList>

#include <algorithm>
#include <limits>

namespace millrace {

namespace {

std::vector<PropertySpec> ftpSpecs()
{
    return {
        {.key = "schemeProperties/initialCommands",
         .kind = PropertyKind::TextList,
         .defaultValue = "",
         .label = SpecText::tr("Initial commands"),
         .help = SpecText::tr(
             "FTP commands that are sent before each operation. The server may refuse them."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"FTP"},
         .rank = PropertyRank::Rare},
    };
}

std::vector<PropertySpec> sftpSpecs()
{
    return {
        {.key = "schemeProperties/passwordAuth",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Password authentication"),
         .help = SpecText::tr("Logs in with the password."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"SFTP"}},
        {.key = "schemeProperties/keyAuth",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Public key authentication"),
         .help = SpecText::tr("Logs in with a private key."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"SFTP"}},
        {.key = "schemeProperties/keyFile",
         .kind = PropertyKind::File,
         .defaultValue = "",
         .label = SpecText::tr("Private key file"),
         .help = SpecText::tr("A key in OpenSSH or PEM format."),
         .use = PropertyUse::Template,
         .shownWhenKey = "schemeProperties/keyAuth",
         .shownWhenValues = {"true"},
         .requiredWhen = always},
        {.key = "schemeProperties/passPhrase",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Passphrase"),
         .help = SpecText::tr("Leave empty if the key is not encrypted."),
         .use = PropertyUse::Template,
         .shownWhenKey = "schemeProperties/keyAuth",
         .shownWhenValues = {"true"}},
        {.key = "schemeProperties/hostKeyChecking",
         .kind = PropertyKind::Choice,
         .defaultValue = "ask",
         .label = SpecText::tr("Host key checking"),
         .help = SpecText::tr("Yes accepts only known keys, and Ask also records the first key of "
                              "a new server. No lets anyone impersonate the server."),
         .choices = {{"yes", SpecText::tr("Yes")},
                     {"ask", SpecText::tr("Ask")},
                     {"no", SpecText::tr("No")}},
         .shownWhenKey = "scheme",
         .shownWhenValues = {"SFTP"}},
        {.key = "schemeProperties/knownHostsFile",
         .kind = PropertyKind::File,
         .defaultValue = "",
         .label = SpecText::tr("Known hosts file"),
         .help = SpecText::tr(
             "Host keys in OpenSSH format. Leave empty to use the workspace's file."),
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = {"SFTP"},
         .rank = PropertyRank::Rare},
        {.key = "schemeProperties/configurationSettings",
         .kind = PropertyKind::StringMap,
         .defaultValue = "",
         .label = SpecText::tr("Configuration options"),
         .help = SpecText::tr(
             "SSH options, such as kex, server_host_key or PreferredAuthentications."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"SFTP"},
         .rank = PropertyRank::Rare},
    };
}

std::vector<PropertySpec> s3Specs()
{
    return {
        {.key = "schemeProperties/useDefaultCredentialProviderChain",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Use default credential provider chain"),
         .help = SpecText::tr(
             "If the username and password are empty, uses the AWS credentials of this computer."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"S3"}},
        {.key = "schemeProperties/useTemporaryCredentials",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use temporary credentials"),
         .help = SpecText::tr("Requests a session from the AWS Security Token Service."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"S3"},
         .rank = PropertyRank::Rare},
        {.key = "schemeProperties/duration",
         .kind = PropertyKind::Number,
         .defaultValue = "7200",
         .label = SpecText::tr("Duration (seconds)"),
         .help = SpecText::tr(
             "How long temporary credentials are valid, from 900 to 129600 seconds."),
         .shownWhenKey = "schemeProperties/useTemporaryCredentials",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "schemeProperties/region",
         .defaultValue = "us-east-1",
         .label = SpecText::tr("Region"),
         .help = SpecText::tr("The AWS region of the bucket."),
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = {"S3"},
         .target = TemplateTarget::Host},
        {.key = "schemeProperties/customHeaders",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Custom HTTP headers"),
         .help = SpecText::tr(
             "Metadata for written objects. Names that start with x-amz- are sent unchanged."),
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = {"S3"},
         .rank = PropertyRank::Rare,
         .target = TemplateTarget::Headers},
    };
}

std::vector<PropertySpec> smbSpecs()
{
    const std::vector<PropertyChoice> versions = {
        {"SMB1", SpecText::tr("SMB v1 (insecure)")}, {"SMB202", SpecText::tr("SMB v2.0.2")},
        {"SMB210", SpecText::tr("SMB v2.1")},        {"SMB300", SpecText::tr("SMB v3.0")},
        {"SMB302", SpecText::tr("SMB v3.0.2")},      {"SMB311", SpecText::tr("SMB v3.1.1")}};
    return {
        {.key = "schemeProperties/smbMinVersion",
         .kind = PropertyKind::Choice,
         .defaultValue = "SMB202",
         .label = SpecText::tr("SMB minimum version"),
         .help = SpecText::tr("The oldest SMB version to accept."),
         .choices = versions,
         .shownWhenKey = "scheme",
         .shownWhenValues = {"SMB"},
         .rank = PropertyRank::Rare},
        {.key = "schemeProperties/smbMaxVersion",
         .kind = PropertyKind::Choice,
         .defaultValue = "SMB311",
         .label = SpecText::tr("SMB maximum version"),
         .help = SpecText::tr("The newest SMB version to offer."),
         .choices = versions,
         .shownWhenKey = "scheme",
         .shownWhenValues = {"SMB"},
         .rank = PropertyRank::Rare},
    };
}

void addFileConditions(ConnectorType &type)
{
    const auto uses = [](const PropertyTree &settings, QStringView scheme) {
        return settings.trimmed("scheme") == scheme;
    };

    const auto logsIn = [=](const PropertyTree &settings) {
        return !uses(settings, u"S3") || !settings.flag("anonymous", true);
    };

    offerTlsWhile(type, [=](const PropertyTree &settings) {
        return uses(settings, u"FTP") || uses(settings, u"S3")
            || (uses(settings, u"WEBDAV") && settings.flag("secure", true));
    });

    type.showWhile({implicitFtpsKey()},
                   [=](const PropertyTree &settings) { return uses(settings, u"FTP"); });
    type.showWhile({"password", "schemeProperties/useDefaultCredentialProviderChain",
                    "schemeProperties/useTemporaryCredentials", "schemeProperties/duration"},
                   logsIn);
    type.showWhile({"password"}, [=](const PropertyTree &settings) {
        return !uses(settings, u"SFTP") || settings.flag("schemeProperties/passwordAuth", true);
    });

    type.showWhile({"username"}, [=](const PropertyTree &settings) {
        const QString name = settings.trimmed("username");
        // Validation warns about any other unused name.
        return logsIn(settings) || (!name.isEmpty() && name != u"anonymous");
    });

    type.showWhile({"errorMoveToDirectory", "errorMoveToFileName"},
                   [](const PropertyTree &settings) {
                       return settings.trimmed("errorReadingAction") == u"MOVE"
                           || settings.trimmed("errorResponseAction") == u"MOVE";
                   });
    type.showWhile({"maxIdleTime"}, [](const PropertyTree &settings) {
        return settings.flag("keepConnectionOpen", true);
    });

    type.showWhile({"binary", "charsetEncoding"}, [](const PropertyTree &settings) {
        return !settings.flag(streamingKey, false);
    });

    type.showWhile({"charsetEncoding"},
                   [](const PropertyTree &settings) { return !settings.flag("binary", false); });
}

// Only Amazon S3 reads the flag. But while it is set, OIE's Administrator replaces any login.
QByteArrayList anonymousFor(const PropertyTree &settings, const ConnectorContent &)
{
    if (!isRemote(settings) || settings.trimmed("scheme") == u"S3")
        return {};
    const bool isAnonymous = settings.value("username", "anonymous") == "anonymous"
        && settings.value("password", "anonymous") == "anonymous";
    return {isAnonymous ? "true" : "false"};
}

// As an access key, the word would also keep the default credentials from being used.
QByteArrayList withoutPlaceholderLogin(const PropertyTree &settings, const ConnectorContent &)
{
    const bool hasPlaceholder = settings.trimmed("scheme") == u"S3"
        && !settings.flag("anonymous", true) && settings.value("username") == "anonymous"
        && settings.value("password") == "anonymous";
    return hasPlaceholder ? QByteArrayList{"", ""} : QByteArrayList();
}

// Turns a pasted URL into the method and the address.
QByteArrayList addressOfUrl(const PropertyTree &settings, const ConnectorContent &)
{
    const QByteArray address = settings.value("host").trimmed();
    const qsizetype end = address.indexOf("://");
    if (end < 0 || !isRemote(settings))
        return {};
    const QByteArray scheme = address.left(end).toUpper();
    const QByteArray rest = address.mid(end + 3);
    // The URL of a bucket must not send its access key to a WebDAV server as a login.
    const bool isS3 = settings.trimmed("scheme") == u"S3";
    if (isS3 && scheme != "S3")
        return {};
    if (scheme == "HTTP" || scheme == "HTTPS")
        return {"WEBDAV", scheme == "HTTPS" ? "true" : "false", rest};
    if (std::ranges::count(remoteSchemes(), scheme) > 0)
        return {scheme, settings.value("secure", "true"), rest};
    return {};
}

} // namespace

std::vector<QByteArray> remoteSchemes()
{
    return {"FTP", "SFTP", "S3", "SMB", "WEBDAV"};
}

std::vector<PropertySpec> schemeSpecs()
{
    const PropertySpec scheme{.key = "scheme",
                              .kind = PropertyKind::Choice,
                              .defaultValue = "FILE",
                              .label = SpecText::tr("Method"),
                              .help = SpecText::tr("How the files are reached."),
                              .choices = {{"FILE", SpecText::tr("Local file")},
                                          {"FTP", SpecText::tr("FTP")},
                                          {"SFTP", SpecText::tr("SFTP")},
                                          {"S3", SpecText::tr("Amazon S3")},
                                          {"SMB", SpecText::tr("SMB")},
                                          {"WEBDAV", SpecText::tr("WebDAV")}}};
    return joinSpecs({{scheme}, ftpSpecs(), sftpSpecs(), s3Specs(), smbSpecs()});
}

std::vector<PropertySpec> accountSpecs()
{
    return {
        {.key = "anonymous",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Anonymous"),
         .help = SpecText::tr("Logs in to the server without an account."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"S3"}},
        {.key = "username",
         .defaultValue = "anonymous",
         .label = SpecText::tr("Username"),
         .help = SpecText::tr("The account on the server, or the access key ID for Amazon S3."),
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes(),
         .requiredWhen =
             [](const PropertyTree &properties) { return properties.trimmed("scheme") == u"SFTP"; },
         .target = TemplateTarget::UserName},
        {.key = "password",
         .kind = PropertyKind::Password,
         .defaultValue = "anonymous",
         .label = SpecText::tr("Password"),
         .help = SpecText::tr("The account's password, or the secret access key for Amazon S3."),
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes()},
        {.key = "timeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "10000",
         .label = SpecText::tr("Timeout"),
         .help = SpecText::tr("Milliseconds to wait for the server."),
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes(),
         .validate = numberBetween(0, std::numeric_limits<qint32>::max())},
    };
}

std::vector<PropertySpec> protocolSpecs()
{
    return {
        {.key = "secure",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Secure mode"),
         .help = SpecText::tr("Uses the encrypted form of the protocol."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"WEBDAV"}},
        {.key = "passive",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Passive mode"),
         .help = SpecText::tr("The server chooses the port for the data connection."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"FTP"}},
        {.key = "validateConnection",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Validate connection"),
         .help = SpecText::tr("Tests a connection before reusing it."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"FTP"}},
    };
}

void addRemoteSchemes(ConnectorType &type)
{
    for (const char *name : {"FTP", "Sftp", "S3", "Smb"}) {
        const QByteArray className = "com.mirth.connect.connectors.file." + QByteArray(name)
            + "SchemeProperties";
        type.optionalElements.push_back(
            {"schemeProperties", "scheme", {QByteArray(name).toUpper()}, {{"class", className}}});
    }
    type.elementClasses["schemeProperties/configurationSettings"] = "linked-hash-map";
    type.elementClasses["schemeProperties/customHeaders"] = "linked-hash-map";
    type.addAction(testConnectionAction("timeout"),
                   [mode = type.mode](const ActionRequest &request) {
                       return testFileConnection(request, mode);
                   });
    addTlsSettings(type, {TlsRole::Client});
    addFileConditions(type);
    type.settingRules.insert(
        type.settingRules.end(),
        {{.keys = {"scheme", "secure", "host"}, .values = addressOfUrl, .completesKeys = {"host"}},
         {.keys = {"anonymous"},
          .values = anonymousFor,
          .completesKeys = {"scheme", "username", "password"}},
         {.keys = {"username", "password"},
          .values = withoutPlaceholderLogin,
          .completesKeys = {"anonymous"}}});
}

Result<void> checkScheme(const PropertyTree &properties)
{
    const QString prefix = urlPrefix(properties);
    if (isTlsEnabled(properties) && prefix != "ftp://"_L1 && prefix != "s3://"_L1
        && prefix != "https://"_L1)
        return Error{ErrorCode::Invalid,
                     u"scheme must be FTP, S3 or WebDAV in secure mode, because TLS is enabled"_s};
    if (isTlsEnabled(properties) && prefix == "ftp://"_L1)
        RETURN_IF_ERROR(checkFtpsSupport({.isPassive = properties.flag("passive", true)}));
    RETURN_IF_ERROR(isRemote(properties) ? checkRemoteSettings(properties) : Result<void>());
    if (prefix == "smb://"_L1) // OIE accepts a URL as the move-to directory.
        return {};

    const auto moves = [&](const char *key) { return properties.value(key).trimmed() == "MOVE"; };
    QByteArrayList folderKeys = {"host"};
    if (moves("afterProcessingAction"))
        folderKeys.append("moveToDirectory");
    if (moves("errorReadingAction") || moves("errorResponseAction"))
        folderKeys.append("errorMoveToDirectory");
    for (const QByteArray &key : folderKeys) {
        if (looksLikeUrl(properties.value(key).trimmed()))
            return Error{ErrorCode::Invalid,
                         u"%1 is a URL, but it must be a path"_s.arg(QString::fromUtf8(key))};
    }
    return {};
}

QString folderSummary(const PropertyTree &properties)
{
    const QString folder = urlPrefix(properties) + properties.trimmed("host");
    return isRemote(properties) ? QString::fromUtf8(maskedUrl(folder.toUtf8())) : folder;
}

QString pathSummary(const PropertyTree &properties, QByteArrayView nameKey)
{
    QString folder = folderSummary(properties);
    const QString name = properties.trimmed(nameKey);
    if (!folder.isEmpty() && !name.isEmpty() && !folder.endsWith(u'/'))
        folder += u'/';
    return folder + name;
}

} // namespace millrace
