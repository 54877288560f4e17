// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/remote_location.h"

#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/connectors/local_file.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/net/files/file_system.h"
#include "engine/net/files/ssh_session.h"

#include <QFile>
#include <QRegularExpression>
#include <QUrl>

#include <limits>

namespace millrace {

namespace {

constexpr char strictCheckingSetting[] = "StrictHostKeyChecking";

QByteArray schemeOf(const PropertyTree &properties)
{
    return properties.value("scheme", "FILE").trimmed();
}

Error invalidRemoteSetting(const QString &text)
{
    return {ErrorCode::Invalid, text};
}

std::map<QByteArray, QByteArray> sshConfiguration(const PropertyTree &properties)
{
    std::map<QByteArray, QByteArray> settings;
    for (const auto &[name, value] :
         nameValues(properties.find("schemeProperties/configurationSettings")))
        settings[name.trimmed()] = value.trimmed();
    return settings;
}

// Returns whether an option that we lack makes OIE refuse weak servers. The others that we lack
// only tune its library, which ignores unknown names too.
bool demandsSshSecurity(const QByteArray &name, const QByteArray &value)
{
    return (name == "require_strict_kex" && value != "no")
        || (name == "dhgex_min" && value.toInt() > 2048);
}

QByteArray hostKeyChecking(const PropertyTree &properties)
{
    const auto settings = sshConfiguration(properties);
    return settings.contains(strictCheckingSetting)
        ? settings.at(strictCheckingSetting)
        : properties.value("schemeProperties/hostKeyChecking", "ask").trimmed();
}

Result<FileProtocol> readSftpOptions(const PropertyTree &configured, const PropertyTree &rendered)
{
    SftpOptions options;
    options.usesPassword = configured.flag("schemeProperties/passwordAuth", true);
    if (configured.flag("schemeProperties/keyAuth", false)) {
        options.keyFile = rendered.value("schemeProperties/keyFile").trimmed();
        options.passphrase = rendered.value("schemeProperties/passPhrase");
        if (options.keyFile.isEmpty())
            return invalidRemoteSetting(u"schemeProperties/keyFile is empty"_s);
    }

    options.knownHostsFile = rendered.value("schemeProperties/knownHostsFile").trimmed();
    const QByteArray checking = hostKeyChecking(configured);
    if (checking == "ask" || checking.isEmpty())
        options.hostKeys = HostKeyPolicy::FirstSeen;
    else if (checking == "no")
        options.hostKeys = HostKeyPolicy::Any;
    else if (checking != "yes" && !checking.contains('$'))
        return invalidRemoteSetting(u"Host key checking must be yes, ask or no"_s);
    options.configuration = sshConfiguration(configured);
    options.configuration.erase(strictCheckingSetting);
    for (const auto &setting : options.configuration) {
        if (demandsSshSecurity(setting.first, setting.second))
            return invalidRemoteSetting(
                u"schemeProperties/configurationSettings has the unsupported option \"%1\""_s.arg(
                    QString::fromUtf8(setting.first)));
    }
    return FileProtocol(options);
}

Result<FileProtocol> readFtpOptions(const PropertyTree &properties)
{
    FtpOptions options{.isPassive = properties.flag("passive", true),
                       .hasImplicitTls = wantsImplicitFtps(properties),
                       .validatesConnection = properties.flag("validateConnection", true)};
    if (const PropertyTree *commands = properties.find("schemeProperties/initialCommands")) {
        for (const PropertyTree &command : commands->children)
            options.initialCommands.append(command.text.trimmed());
    }
    options.initialCommands.removeAll(QByteArray());
    return FileProtocol(options);
}

Result<FileProtocol> readS3Options(const PropertyTree &configured, const PropertyTree &rendered)
{
    S3Options options{.region = rendered.value("schemeProperties/region", "us-east-1").trimmed(),
                      .isAnonymous = configured.flag("anonymous", true),
                      .usesDefaultCredentials = configured.flag(
                          "schemeProperties/useDefaultCredentialProviderChain", true),
                      .metadata = nameValues(rendered.find("schemeProperties/customHeaders"))};
    if (configured.flag("schemeProperties/useTemporaryCredentials", false)) {
        const qint64 seconds = configured.number("schemeProperties/duration", 7200);
        options.sessionDuration = std::chrono::seconds(std::clamp<qint64>(seconds, 900, 129'600));
    }
    return FileProtocol(options);
}

Result<FileProtocol> readSmbOptions(const PropertyTree &properties)
{
    const QByteArrayList versions = {"SMB1", "SMB202", "SMB210", "SMB300", "SMB302", "SMB311"};
    const QByteArrayList sambaNames = {"NT1",     "SMB2_02", "SMB2_10",
                                       "SMB3_00", "SMB3_02", "SMB3_11"};
    const qsizetype lowest = versions.indexOf(
        properties.value("schemeProperties/smbMinVersion", "SMB202").trimmed());
    const qsizetype highest = versions.indexOf(
        properties.value("schemeProperties/smbMaxVersion", "SMB311").trimmed());
    if (lowest < 0 || highest < lowest)
        return invalidRemoteSetting(
            u"schemeProperties/smbMinVersion must be an SMB version that is not "
            "above the maximum"_s);
    return FileProtocol(SmbOptions{sambaNames[lowest], sambaNames[highest]});
}

Result<FileProtocol> readProtocol(const PropertyTree &configured, const PropertyTree &rendered)
{
    const QByteArray scheme = schemeOf(configured);
    if (scheme == "FTP")
        return readFtpOptions(configured);
    if (scheme == "SFTP")
        return readSftpOptions(configured, rendered);
    if (scheme == "S3")
        return readS3Options(configured, rendered);
    if (scheme == "SMB")
        return readSmbOptions(configured);
    if (scheme == "WEBDAV")
        return FileProtocol(WebDavOptions{configured.flag("secure", true)});
    return invalidRemoteSetting(
        u"scheme is %1, but it must be FILE, FTP, SFTP, S3, SMB or WEBDAV"_s.arg(
            QString::fromUtf8(scheme)));
}

quint16 defaultFilePort(const PropertyTree &properties)
{
    const QByteArray scheme = schemeOf(properties);
    if (scheme == "FTP")
        return wantsImplicitFtps(properties) ? 990 : 21;
    if (scheme == "WEBDAV")
        return properties.flag("secure", true) ? 443 : 80;
    return scheme == "SFTP" ? 22 : 445;
}

// Decodes only spaces. Other escapes would let message data hide "..".
QByteArray absoluteRemotePath(QByteArray path)
{
    QByteArrayList segments = path.replace("%20", " ").split('/');
    segments.removeAll(QByteArray());
    segments.removeAll(QByteArray("."));
    return '/' + segments.join('/');
}

// Parses "server[:port][/folder]", or "bucket[/prefix]".
Result<RemoteLocation> readAddress(const PropertyTree &configured, QByteArray address)
{
    const QByteArray scheme = schemeOf(configured);
    RemoteLocation location;
    if (scheme == "S3") {
        location.folder = absoluteRemotePath(address);
        if (address.isEmpty() || address.startsWith('/') || looksLikeUrl(address))
            return invalidRemoteSetting(u"host must have the form bucket/prefix"_s);
        return location;
    }

    if (scheme == "SMB")
        address.replace('\\', '/');
    const QByteArray authority = address.split('/').value(0);
    const QUrl url(u"//"_s + QString::fromUtf8(authority), QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty() || url.hasQuery() || url.hasFragment()
        || authority.contains('@') || authority.contains('%') || authority.endsWith(':'))
        return invalidRemoteSetting(u"host must have the form server[:port]/directory"_s);

    location.server.host = url.host(QUrl::FullyEncoded).toUtf8();
    location.server.port = quint16(url.port(defaultFilePort(configured)));
    const bool isHome = scheme == "SFTP" && address == authority;
    location.folder = isHome ? QByteArray(".") : absoluteRemotePath(address.mid(authority.size()));
    return location;
}

// Checks and completes the options that could not be judged before they were rendered.
Result<void> completeProtocol(FileProtocol &protocol, const ConnectorLimits &limits)
{
    if (auto *sftp = std::get_if<SftpOptions>(&protocol)) {
        for (QByteArray *path : {&sftp->keyFile, &sftp->knownHostsFile}) {
            ASSIGN_OR_RETURN(const QByteArray local, limits.pathMap().toLocal(*path));
            *path = local;
            RETURN_IF_ERROR(path->isEmpty() ? Result<void>() : limits.checkPath(*path));
            RETURN_IF_ERROR(refuseSpecialFile(QFile::decodeName(*path)));
        }
        if (sftp->knownHostsFile.isEmpty())
            sftp->knownHostsFile = limits.knownHostsFile;
    } else if (const auto *s3 = std::get_if<S3Options>(&protocol)) {
        static const QRegularExpression label(u"\\A[a-z0-9-]+\\z"_s); // Part of a host name.
        if (!QString::fromUtf8(s3->region).contains(label))
            return invalidRemoteSetting(u"schemeProperties/region is not an AWS region"_s);
        if (!std::ranges::all_of(s3->metadata,
                                 [](const auto &each) { return isHttpToken(each.first); }))
            return invalidRemoteSetting(u"schemeProperties/customHeaders has an invalid name"_s);
    }
    return {};
}

} // namespace

bool isRemote(const PropertyTree &properties)
{
    return schemeOf(properties) != "FILE";
}

void useLocalFolders(PropertyTree &properties)
{
    if (!isRemote(properties))
        return;

    const QByteArray scheme = schemeOf(properties);
    const QByteArray address = properties.value("host").trimmed().replace('\\', '/');
    const QByteArray server = scheme == "S3" ? QByteArray() : address.split('/').first();
    for (const char *key : {"moveToDirectory", "errorMoveToDirectory"}) {
        const QByteArray folder = properties.value(key).trimmed();
        const bool isRelative = (scheme == "FTP" || scheme == "SFTP") && !folder.startsWith('/');
        if (!folder.isEmpty())
            properties.set(key, "//" + joinPath(isRelative ? address : server, folder));
    }
    properties.set("host", "//" + address);
    properties.set("scheme", "FILE");
}

QString urlPrefix(const PropertyTree &properties)
{
    if (schemeOf(properties) == "WEBDAV")
        return properties.flag("secure", true) ? u"https://"_s : u"http://"_s;
    return isRemote(properties) ? QString::fromUtf8(schemeOf(properties).toLower() + "://")
                                : QString();
}

Result<void> checkRemoteSettings(const PropertyTree &properties)
{
    RETURN_IF_ERROR(readProtocol(properties, properties));
    const QByteArray address = properties.value("host").trimmed();
    if (address.contains('$') && !looksLikeUrl(address))
        return {};
    const Result<RemoteLocation> location = readAddress(properties, address);
    return location ? Result<void>() : location.error();
}

std::vector<SettingProblem> remoteSettingWarnings(const PropertyTree &properties)
{
    std::vector<SettingProblem> problems;
    const auto warn = [&problems](const char *key, const Diagnostic &found) {
        problems.push_back({key, found});
    };

    const QByteArray scheme = schemeOf(properties);
    if (scheme == "SFTP" && hostKeyChecking(properties) == "no")
        warn("schemeProperties/hostKeyChecking", diagnostic("unverified-peer/ssh"_code));
    for (const auto &[name, value] : sshConfiguration(properties)) {
        if (scheme == "SFTP" && !isSshSetting(name) && name != strictCheckingSetting
            && !demandsSshSecurity(name, value)) {
            warn("schemeProperties/configurationSettings",
                 diagnostic("ineffective-setting/option"_code, {QString::fromUtf8(name)}));
        }
    }

    const QString user = properties.trimmed("username");
    if (scheme == "S3" && properties.flag("anonymous", true) && !user.isEmpty()
        && user != "anonymous"_L1)
        warn("username", diagnostic("ineffective-setting/username"_code));

    if ((scheme == "S3" || scheme == "WEBDAV") && properties.flag("outputAppend", false)
        && !properties.flag("temporary", false))
        warn("outputAppend", diagnostic("cannot-append/method"_code));
    return problems;
}

ExternalResource remoteResource(const PropertyTree &properties)
{
    ExternalResource resource{.kind = ExternalResource::Kind::Connects, .key = "host"};
    if (const auto location = readAddress(properties, fixedText(properties, "host").toUtf8())) {
        resource.host = QString::fromUtf8(location->server.host);
        resource.port = location->server.port;
    }
    return resource;
}

Result<RemoteLocation> RemoteLocation::from(const ConnectorContext &context,
                                            const PropertyTree &rendered, SharedTls tls)
{
    if (context.limits().gate.isIsolated())
        return Error{ErrorCode::Io,
                     u"the workspace is isolated, so a local folder stands for this server"_s};

    const PropertyTree &configured = context.config().properties;
    Result<RemoteLocation> location = readAddress(configured, rendered.value("host").trimmed());
    Result<FileProtocol> protocol = readProtocol(configured, rendered);
    if (!location || !protocol)
        return location ? protocol.error() : location.error();
    RETURN_IF_ERROR(completeProtocol(*protocol, context.limits()));
    ASSIGN_OR_RETURN(
        const qint64 timeout,
        readNumber(configured, "timeout", 10'000, 0, std::numeric_limits<qint32>::max()));
    FileServer &target = location->server;
    target.protocol = std::move(*protocol);
    target.userName = rendered.value("username", "anonymous");
    target.password = rendered.value("password", "anonymous");
    target.tls = std::move(tls);
    target.timeout = std::chrono::milliseconds(timeout);
    target.maxListingBytes = context.limits().maxFrameBytes;
    return location;
}

QByteArray RemoteLocation::shown(const QByteArray &path) const
{
    if (std::holds_alternative<SmbOptions>(server.protocol))
        return "smb://" + server.host + joinPath(path, {});
    return std::holds_alternative<S3Options>(server.protocol) ? path.mid(1) : path;
}

Result<QByteArray> RemoteLocation::resolve(const QByteArray &current,
                                           const QByteArray &target) const
{
    QByteArray path = target;
    if (std::holds_alternative<SmbOptions>(server.protocol)) {
        path.replace('\\', '/');
        if (const QByteArray root = shown("/"); path.toLower().startsWith(root))
            path = path.mid(root.size());
    }
    if (looksLikeUrl(path))
        return invalidRemoteSetting(u"the directory is a URL, but it must be a path"_s);
    const bool hasWorkingFolder = std::holds_alternative<FtpOptions>(server.protocol)
        || std::holds_alternative<SftpOptions>(server.protocol);
    return hasWorkingFolder && !path.startsWith('/') ? joinPath(current, path)
                                                     : absoluteRemotePath(path);
}

} // namespace millrace
