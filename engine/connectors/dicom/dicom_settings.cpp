// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/dicom/dicom_settings.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"

#include <QUrl>

#include <algorithm>
#include <climits>

namespace millrace {

namespace {

QString unusedDicomHelp()
{
    return SpecText::tr("Kept for OIE. It has no effect in Millrace.");
}

PropertySpec unusedDicomSpec(const char *key, PropertyKind kind, const char *defaultValue,
                             const QString &label)
{
    return {.key = key,
            .kind = kind,
            .defaultValue = defaultValue,
            .label = label,
            .help = unusedDicomHelp(),
            .rank = PropertyRank::Rare};
}

PropertySpec pduLengthSpec(const char *key, const QString &label)
{
    return {.key = key,
            .kind = PropertyKind::Number,
            .defaultValue = "16",
            .label = label,
            .help = SpecText::tr("The size of P-DATA-TF packets. Values above 1024 are bytes."),
            .rank = PropertyRank::Rare};
}

PropertySpec socketBufferSpec(const char *key, const QString &label)
{
    return {.key = key,
            .kind = PropertyKind::Number,
            .defaultValue = "0",
            .label = label,
            .help = SpecText::tr("0 lets the system choose. Values above 1024 are bytes."),
            .choices = {{"0", SpecText::tr("the default")}},
            .rank = PropertyRank::Rare};
}

PropertySpec closeDelaySpec()
{
    return {.key = "soCloseDelay",
            .kind = PropertyKind::Number,
            .defaultValue = "50",
            .label = SpecText::tr("Socket close delay after A-ABORT (ms)"),
            .help = SpecText::tr("How long to wait for the peer to close the connection."),
            .rank = PropertyRank::Rare};
}

PropertySpec packingSpec()
{
    return {.key = "pdv1",
            .kind = PropertyKind::Flag,
            .defaultValue = "false",
            .label = SpecText::tr("Pack PDV"),
            .help = SpecText::tr("Sends a command and its data in the same P-DATA-TF packet."),
            .rank = PropertyRank::Rare};
}

std::vector<PropertySpec> dicomListenerSpecs()
{
    return {
        {.key = "applicationEntity",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Application entity"),
         .help = SpecText::tr("The AE title of this listener. If it is set, associations that call "
                              "another AE title are rejected.")},
        {.key = "localHost",
         .kind = PropertyKind::Hidden,
         .defaultValue = "",
         .label = {},
         .help = {}},
        {.key = "localPort",
         .kind = PropertyKind::Hidden,
         .defaultValue = "",
         .label = {},
         .help = {}},
        {.key = "localApplicationEntity",
         .kind = PropertyKind::Hidden,
         .defaultValue = "",
         .label = {},
         .help = {}},
        closeDelaySpec(),
        unusedDicomSpec("releaseTo", PropertyKind::Number, "5",
                        SpecText::tr("A-RELEASE-RP timeout (s)")),
        {.key = "requestTo",
         .kind = PropertyKind::Number,
         .defaultValue = "5",
         .label = SpecText::tr("ASSOCIATE-RQ timeout (ms)"),
         .help = SpecText::tr(
             "How long a new connection may be silent. As in OIE, 5 means five seconds."),
         .choices = {{"5", SpecText::tr("means 5 seconds")}},
         .rank = PropertyRank::Rare},
        {.key = "idleTo",
         .kind = PropertyKind::Number,
         .defaultValue = "60",
         .label = SpecText::tr("DIMSE-RQ timeout (ms)"),
         .help = SpecText::tr(
             "How long an association may be idle. As in OIE, 60 means one minute."),
         .choices = {{"60", SpecText::tr("means one minute")}},
         .rank = PropertyRank::Rare},
        unusedDicomSpec("reaper", PropertyKind::Number, "10",
                        SpecText::tr("DIMSE-RSP interval period (s)")),
        {.key = "rspDelay",
         .kind = PropertyKind::Duration,
         .defaultValue = "0",
         .label = SpecText::tr("DIMSE-RSP delay"),
         .help = SpecText::tr("Milliseconds to wait before confirming an object."),
         .rank = PropertyRank::Rare},
        packingSpec(),
        pduLengthSpec("sndpdulen", SpecText::tr("Max PDU length sent (KB)")),
        pduLengthSpec("rcvpdulen", SpecText::tr("Max PDU length received (KB)")),
        unusedDicomSpec("async", PropertyKind::Number, "0", SpecText::tr("Max async operations")),
        {.key = "bigEndian",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Accept explicit VR big endian"),
         .help = SpecText::tr("Also accepts this retired transfer syntax."),
         .shownWhenKey = "defts",
         .shownWhenValues = {"false"}},
        unusedDicomSpec("bufSize", PropertyKind::Number, "1",
                        SpecText::tr("Transcoder buffer size (KB)")),
        {.key = "defts",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Only accept default transfer syntax"),
         .help = SpecText::tr("Accepts only implicit VR little endian.")},
        unusedDicomSpec("dest", PropertyKind::Text, "",
                        SpecText::tr("Store received objects in directory")),
        {.key = "nativeData",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Only uncompressed pixel data"),
         .help = SpecText::tr("Rejects compressed transfer syntaxes."),
         .shownWhenKey = "defts",
         .shownWhenValues = {"false"}},
        socketBufferSpec("sorcvbuf", SpecText::tr("Receive socket buffer size (KB)")),
        socketBufferSpec("sosndbuf", SpecText::tr("Send socket buffer size (KB)")),
        unusedDicomSpec("tcpDelay", PropertyKind::Flag, "true", SpecText::tr("TCP delay")),
    };
}

std::vector<PropertySpec> dicomTargetSpecs()
{
    return {
        {.key = "host",
         .kind = PropertyKind::HostName,
         .defaultValue = "127.0.0.1",
         .label = SpecText::tr("Remote host"),
         .help = SpecText::tr("The host name or address of the DICOM server."),
         .use = PropertyUse::Template,
         .validate = notEmpty},
        {.key = "port",
         .kind = PropertyKind::Port,
         .defaultValue = "104",
         .label = SpecText::tr("Remote port"),
         .help = SpecText::tr("The port to connect to."),
         .use = PropertyUse::Template,
         .validate = portOrTemplate,
         .requiredWhen = always},
        {.key = "applicationEntity",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Remote application entity"),
         .help = SpecText::tr("The called AE title. The default is DCMRCV."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line,
         .namesReceiver = true},
        {.key = "localHost",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Local host"),
         .help = SpecText::tr("The local address of the connection."),
         .use = PropertyUse::Template,
         .rank = PropertyRank::Rare,
         .target = TemplateTarget::Host},
        {.key = "localPort",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Local port"),
         .help = SpecText::tr(
             "The port on the local host at which storage commitment reports are accepted."),
         .use = PropertyUse::Template,
         .shownWhenKey = "stgcmt",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare,
         .target = TemplateTarget::Port},
        {.key = "localApplicationEntity",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Local application entity"),
         .help = SpecText::tr("The calling AE title. The default is DCMSND."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line},
        {.key = "template",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "${DICOMMESSAGE}",
         .label = SpecText::tr("Template"),
         .help = SpecText::tr("A DICOM file as Base64."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content},
    };
}

std::vector<PropertySpec> dicomSenderSpecs()
{
    return {
        {.key = "acceptTo",
         .kind = PropertyKind::Duration,
         .defaultValue = "5000",
         .label = SpecText::tr("Timeout A-ASSOCIATE-AC"),
         .help = SpecText::tr("Milliseconds to wait for the association. 0 means no timeout."),
         .choices = {{"0", SpecText::tr("no timeout")}},
         .rank = PropertyRank::Rare},
        unusedDicomSpec("async", PropertyKind::Number, "0", SpecText::tr("Max async operations")),
        unusedDicomSpec("bufSize", PropertyKind::Number, "1",
                        SpecText::tr("Transcoder buffer size (KB)")),
        {.key = "connectTo",
         .kind = PropertyKind::Duration,
         .defaultValue = "0",
         .label = SpecText::tr("TCP connection timeout"),
         .help = SpecText::tr("Milliseconds to wait for the connection. 0 means no timeout."),
         .choices = {{"0", SpecText::tr("no timeout")}},
         .rank = PropertyRank::Rare},
        {.key = "priority",
         .kind = PropertyKind::Choice,
         .defaultValue = "med",
         .label = SpecText::tr("Priority"),
         .help = SpecText::tr("The priority of the C-STORE request."),
         .choices = {{"high", SpecText::tr("High")},
                     {"med", SpecText::tr("Medium")},
                     {"low", SpecText::tr("Low")}},
         .rank = PropertyRank::Rare},
        {.key = "passcode",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Pass code"),
         .help = SpecText::tr("The password for authentication."),
         .use = PropertyUse::Template,
         .group = PropertyGroup::Authentication},
        packingSpec(),
        pduLengthSpec("rcvpdulen", SpecText::tr("Max PDU length received (KB)")),
        unusedDicomSpec("reaper", PropertyKind::Number, "10",
                        SpecText::tr("DIMSE-RSP interval period (s)")),
        {.key = "releaseTo",
         .kind = PropertyKind::Number,
         .defaultValue = "5",
         .label = SpecText::tr("A-RELEASE-RP timeout (s)"),
         .help = SpecText::tr("Seconds to wait for the association to end. 0 means no timeout."),
         .choices = {{"0", SpecText::tr("no timeout")}},
         .rank = PropertyRank::Rare},
        {.key = "rspTo",
         .kind = PropertyKind::Number,
         .defaultValue = "60",
         .label = SpecText::tr("DIMSE-RSP timeout (s)"),
         .help = SpecText::tr("Seconds to wait for a response or report. 0 means no timeout."),
         .choices = {{"0", SpecText::tr("no timeout")}},
         .rank = PropertyRank::Rare},
        unusedDicomSpec("shutdownDelay", PropertyKind::Number, "1000",
                        SpecText::tr("Shutdown delay (ms)")),
        pduLengthSpec("sndpdulen", SpecText::tr("Max PDU length sent (KB)")),
        closeDelaySpec(),
        socketBufferSpec("sorcvbuf", SpecText::tr("Receive socket buffer size (KB)")),
        socketBufferSpec("sosndbuf", SpecText::tr("Send socket buffer size (KB)")),
        {.key = "stgcmt",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Request storage commitment"),
         .help = SpecText::tr(
             "A message counts as sent only once the server has committed to keeping it.")},
        unusedDicomSpec("tcpDelay", PropertyKind::Flag, "true", SpecText::tr("TCP delay")),
        {.key = "ts1",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Default presentation syntax"),
         .help = SpecText::tr(
             "Offers implicit VR little endian in a separate presentation context."),
         .rank = PropertyRank::Rare},
        {.key = "uidnegrsp",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Request positive user identity response"),
         .help = SpecText::tr("Sends nothing unless the server confirms the user."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Authentication},
        {.key = "username",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Username"),
         .help = SpecText::tr("The username for authentication."),
         .use = PropertyUse::Template,
         .group = PropertyGroup::Authentication,
         .target = TemplateTarget::UserName},
    };
}

std::vector<PropertySpec> dicomKeyStoreSpecs()
{
    return {
        {.key = "keyPW",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Key password"),
         .help = SpecText::tr("Needed if the key's password differs from the keystore's."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Tls},
        {.key = "keyStore",
         .kind = PropertyKind::File,
         .defaultValue = "",
         .label = SpecText::tr("Keystore"),
         .help = SpecText::tr(
             "A JKS, PKCS #12 or PEM file with the local certificate and its key."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Tls},
        {.key = "keyStorePW",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Keystore password"),
         .help = SpecText::tr("The password of that file."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Tls},
        {.key = "noClientAuth",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Client authentication TLS"),
         .help = SpecText::tr("Requires a trusted certificate on incoming connections."),
         .shownWhenKey = "tls",
         .shownWhenValues = {"aes", "3des", "without"},
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Tls},
        unusedDicomSpec("nossl2", PropertyKind::Flag, "true",
                        SpecText::tr("Accept SSL v2 TLS handshake")),
        {.key = "tls",
         .kind = PropertyKind::Choice,
         .defaultValue = "notls",
         .label = SpecText::tr("TLS with keystore"),
         .help = SpecText::tr(
             "Every choice but No TLS uses TLS 1.2 or later with current ciphers."),
         .choices = {{"notls", SpecText::tr("No TLS")},
                     {"aes", SpecText::tr("AES")},
                     {"3des", SpecText::tr("3DES")},
                     {"without", SpecText::tr("Without")}},
         .group = PropertyGroup::Tls},
        {.key = "trustStore",
         .kind = PropertyKind::File,
         .defaultValue = "",
         .label = SpecText::tr("Trust store"),
         .help = SpecText::tr("A JKS, PKCS #12 or PEM file with the trusted certificates."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Tls},
        {.key = "trustStorePW",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Trust store password"),
         .help = SpecText::tr("The password of that file."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Tls},
    };
}

// OIE's form asks for kilobytes, but its server takes a changed value as bytes.
int readDicomSize(const PropertyTree &properties, QByteArrayView key, qint64 defaultValue)
{
    const qint64 value = std::clamp<qint64>(properties.number(key, defaultValue), 0, INT_MAX);
    return int(value <= 1024 ? value * 1024 : value);
}

quint32 readPduLength(const PropertyTree &properties, QByteArrayView key)
{
    const auto bytes = quint32(readDicomSize(properties, key, 16));
    return bytes == 0 ? DicomLimits::maxPduBytes : std::min(bytes, DicomLimits::maxPduBytes);
}

// In OIE, these defaults are seconds and all other values are milliseconds.
Socket::Timeout readListenerTimeout(const PropertyTree &properties, QByteArrayView key,
                                    qint64 defaultSeconds)
{
    const qint64 value = properties.number(key, defaultSeconds);
    return Socket::Timeout(value == defaultSeconds ? value * 1000 : value);
}

Socket::Timeout readSeconds(const PropertyTree &properties, QByteArrayView key, qint64 defaultValue)
{
    return std::chrono::seconds(std::clamp<qint64>(properties.number(key, defaultValue), 0, 86400));
}

Result<CertificateBundle> readDicomStore(const ConnectorContext &context, const QByteArray &key,
                                         const QByteArray &passwordKey)
{
    const PropertyTree &properties = context.config().properties;
    const QString name = properties.trimmed(key);
    if (name.isEmpty())
        return CertificateBundle();
    Result<CertificateBundle> bundle = readKeyStore(
        context.limits(), name.startsWith("file:"_L1) ? QUrl(name).toLocalFile() : name,
        {properties.string(passwordKey), properties.string("keyPW")});
    if (!bundle)
        return Error{bundle.error().code,
                     u"%1: %2"_s.arg(QString::fromLatin1(key), bundle.error().message)};
    return bundle;
}

} // namespace

std::vector<PropertySpec> dicomSpecs(ConnectorMode mode)
{
    if (mode == ConnectorMode::Source)
        return joinSpecs({listenerConnectorSpecs("104"), sourceConnectorSpecs(),
                          dicomListenerSpecs(), dicomKeyStoreSpecs()});
    return joinSpecs({destinationConnectorSpecs(), dicomTargetSpecs(), dicomSenderSpecs(),
                      dicomKeyStoreSpecs()});
}

void addDicomTlsSettings(ConnectorType &type, TlsRole role)
{
    addTlsSettings(type, {role});
    // Validation warns about an unused key store, so it must be possible to clear it.
    type.showWhile({"keyPW", "keyStore", "keyStorePW", "trustStore", "trustStorePW"},
                   [](const PropertyTree &settings) {
                       return settings.trimmed("tls", u"notls"_s) != u"notls"
                           || !settings.trimmed("keyStore").isEmpty();
                   });
}

std::vector<SettingProblem> ineffectiveDicomSettings(const PropertyTree &properties,
                                                     ConnectorMode mode)
{
    std::vector<SettingProblem> problems;
    const auto warn = [&problems](const QByteArray &key, const Diagnostic &found) {
        problems.push_back({key, found});
    };
    for (const PropertySpec &spec : dicomSpecs(mode)) {
        const QByteArray value = properties.value(spec.key).trimmed();
        if (spec.help == unusedDicomHelp() && !value.isEmpty() && value != spec.defaultValue)
            warn(spec.key, diagnostic("ineffective-setting"_code));
    }
    const QByteArray cipher = properties.value("tls").trimmed();
    if (cipher == "3des" || cipher == "without")
        warn("tls", diagnostic("obsolete-tls/cipher"_code));
    if (cipher == "notls" && !properties.trimmed("keyStore").isEmpty())
        warn("keyStore", diagnostic("unused-keystore"_code));
    if (properties.flag("stgcmt", false) && properties.trimmed("localHost").isEmpty()
        && !properties.trimmed("localPort").isEmpty())
        warn("localPort", diagnostic("ineffective-setting/local-port"_code));
    return problems;
}

DicomLimits readDicomLimits(const PropertyTree &properties, const ConnectorLimits &limits,
                            ConnectorMode mode)
{
    DicomLimits result;
    result.sentPduBytes = readPduLength(properties, "sndpdulen");
    result.receivedPduBytes = readPduLength(properties, "rcvpdulen");
    result.sendBufferBytes = readDicomSize(properties, "sosndbuf", 0);
    result.receiveBufferBytes = readDicomSize(properties, "sorcvbuf", 0);
    result.packsFragments = properties.flag("pdv1", false);
    result.closeDelay = Socket::Timeout(
        std::clamp<qint64>(properties.number("soCloseDelay", 50), 0, INT_MAX));
    if (mode == ConnectorMode::Source) {
        result.associateTimeout = readListenerTimeout(properties, "requestTo", 5);
        result.messageTimeout = readListenerTimeout(properties, "idleTo", 60);
        result.maxDataBytes = limits.maxFrameBytes;
        result.spool = limits.spool;
    } else {
        result.associateTimeout = Socket::Timeout(properties.number("acceptTo", 5000));
        result.messageTimeout = readSeconds(properties, "rspTo", 60);
        result.releaseTimeout = readSeconds(properties, "releaseTo", 5);
        result.maxDataBytes = 1 << 20; // A sender receives only commitment reports.
    }
    return result;
}

Result<QByteArray> readDicomTitle(const PropertyTree &properties, QByteArrayView key,
                                  const QByteArray &defaultValue)
{
    const QByteArray title = properties.value(key).trimmed();
    if (title.size() > 16
        || std::ranges::any_of(title, [](char c) { return c < ' ' || c > '~' || c == '\\'; })) {
        return Error{ErrorCode::Invalid,
                     u"%1 must have at most 16 ASCII characters and no backslash"_s.arg(
                         QString::fromLatin1(key))};
    }
    return title.isEmpty() ? defaultValue : title;
}

Result<SharedTls> loadDicomTls(const ConnectorContext &context, TlsRole role)
{
    const PropertyTree &properties = context.config().properties;
    if (const QByteArray cipher = properties.value("tls").trimmed();
        cipher.isEmpty() || cipher == "notls")
        return loadTls(context, role);
    if (isTlsEnabled(properties))
        return Error{ErrorCode::Invalid,
                     u"tls must be notls while the other TLS settings are enabled"_s};

    const Result<CertificateBundle> identity = readDicomStore(context, "keyStore", "keyStorePW");
    const Result<CertificateBundle> trust = readDicomStore(context, "trustStore", "trustStorePW");
    if (!identity || !trust)
        return identity ? trust.error() : identity.error();

    TlsConfig config;
    config.identity = *identity;
    config.trustedCertificates = trust->trusted;
    config.trustsSystemAuthorities = role == TlsRole::Client
        && properties.trimmed("trustStore").isEmpty();

    // Despite its name, this setting turns client authentication on.
    if (role == TlsRole::Server && properties.flag("noClientAuth", true))
        config.clientAuthentication = ClientAuthentication::Required;
    return TlsContext::create(config, role);
}

} // namespace millrace
