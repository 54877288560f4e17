// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/site/connector_address.h"

#include "engine/authoring/connector_types.h"
#include "engine/connectors/file/file_properties.h"
#include "engine/connectors/file/remote_location.h"
#include "engine/connectors/jms/jms_provider.h"
#include "engine/connectors/kafka/kafka_settings.h"
#include "engine/connectors/tls_properties.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/workspace/endpoint.h"

#include <QRegularExpression>

namespace millrace::site {

namespace {

using AddressKind = ConnectorAddress::Kind;
using Encryption = ConnectorAddress::Encryption;

void fillIn(PropertyTree &setting, const ConfigurationMap &configuration)
{
    if (setting.text.contains('$'))
        setting.text = withConfiguration(QString::fromUtf8(setting.text), configuration).toUtf8();
    for (PropertyTree &child : setting.children)
        fillIn(child, configuration);
}

// Also takes a host and port, because anything can be pasted into their fields.
ConnectorAddress addressOfUrl(AddressKind kind, const QString &protocol, const QString &url)
{
    static const QRegularExpression parts(
        uR"(\A(?:([^/?#@]*)://)*(?:[^/?#]*@)?([^/?#;]*)([^?#;]*))"_s);
    const QRegularExpressionMatch match = parts.match(QString::fromUtf8(maskedUrl(url.toUtf8())));
    const QString scheme = match.captured(1).toUpper();
    ConnectorAddress address{kind, protocol.isEmpty() ? scheme : protocol, match.captured(2),
                             match.captured(3), Encryption::None};
    if (scheme == u"HTTPS")
        address.encryption = Encryption::Tls;
    else if (scheme == u"SFTP")
        address.encryption = Encryption::Ssh;
    else if (scheme == u"S3" || scheme == u"SMB")
        address.encryption = Encryption::Elsewhere;
    return address;
}

ConnectorAddress addressOfWebServer(const QString &protocol, const QString &url)
{
    ConnectorAddress address = addressOfUrl(AddressKind::Host, protocol, url);
    if (!url.startsWith(u"http", Qt::CaseInsensitive))
        address.encryption = Encryption::Elsewhere;
    address.isComputed = url.startsWith(u'#'); // A directive such as #if.
    return address;
}

// Without a Location URI, the messages go wherever the WSDL says.
ConnectorAddress addressOfService(const PropertyTree &settings, const QString &url)
{
    if (!settings.trimmed("locationURI").isEmpty())
        return addressOfWebServer(u"Web Service"_s, url);
    ConnectorAddress wsdl = addressOfWebServer(u"Web Service in the WSDL at"_s, url);
    wsdl.kind = AddressKind::Other;
    wsdl.encryption = Encryption::Elsewhere;
    wsdl.isComputed = true;
    return wsdl;
}

ConnectorAddress addressOfFolder(const PropertyTree &settings)
{
    const QString folder = urlPrefix(settings) + settings.trimmed("host");
    if (folder.contains(u"://"))
        return addressOfUrl(AddressKind::Storage, {}, folder);
    return {AddressKind::Storage, u"File"_s, Endpoint::ofFolder(folder, {}).address};
}

ConnectorAddress addressOfDatabase(const PropertyTree &settings)
{
    static const QRegularExpression user(uR"(\b(user\w*|uid)\s*=[^,;&)]*)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    // What follows the colon is not a port, and so is a password with "?" or ";" in it.
    static const QRegularExpression login(uR"((?<=://)[^/?;@:[]*:(?!\d+[/?;,]).*@)"_s);
    if (settings.flag("useScript", false))
        return {AddressKind::Unknown};
    QString url = QString::fromUtf8(maskedUrl(settings.value("url").trimmed())).remove(login);
    if (url.startsWith(u"jdbc:sqlite:"))
        return {AddressKind::Other, u"SQLite"_s, url.section(u':', 2).section(u'?', 0, 0)};

    // A variable in the prefix hides the form of the URL, and so where its login ends.
    const QString head = url.section(u'@', 0, 0);
    if (head != url && !head.contains(u"://") && !head.endsWith(u':')
        && !head.endsWith(QLatin1String(credentialMask)))
        url = head.left(head.indexOf(u'}') + 1);
    return {AddressKind::Other,
            u"JDBC"_s,
            Endpoint::ofDatabase(url, {}).address.remove(user),
            {},
            Encryption::Elsewhere};
}

ConnectorAddress addressOfQueue(const PropertyTree &settings, const QString &summary)
{
    using enum broker::DestinationKind;
    ConnectorAddress address = addressOf({settings.flag("topic", false) ? Topic : Queue, summary});
    if (JmsProvider::isEmbedded(settings))
        return address;
    const Result<JmsProvider> provider = JmsProvider::from(settings);
    address.isComputed = !provider; // Then `summary` does not tell which broker it is.
    if (!provider)
        address.encryption = Encryption::Elsewhere;
    else if (provider->options().url.contains(u"amqps:", Qt::CaseInsensitive))
        address.encryption = Encryption::Tls;
    else
        address.encryption = Encryption::None;
    return address;
}

ConnectorAddress addressOfSocket(const ConnectorTypeInfo &type, const PropertyTree &settings,
                                 const QString &family, const QString &summary)
{
    const bool listens = settings.flag("serverMode", type.mode == ConnectorMode::Source);
    const bool isMllp = settings.trimmed("transmissionModeProperties/pluginPointName") == u"MLLP";
    QString path = settings.child("serviceName") ? u"/services/"_s + settings.trimmed("serviceName")
                                                 : settings.trimmed("contextPath");
    if (!path.isEmpty() && !path.startsWith(u'/'))
        path.prepend(u'/');
    ConnectorAddress address = addressOfUrl(listens ? AddressKind::Listener : AddressKind::Host,
                                            isMllp ? u"MLLP"_s : family, summary + path);
    const auto isSet = [&settings](const char *key, const QString &off) {
        const QString value = settings.trimmed(key).toLower();
        return !value.isEmpty() && value != off;
    };
    if (isSet("tls", u"notls"_s) || isSet("encryption", u"none"_s))
        address.encryption = Encryption::Tls;
    if (hasVariable(settings.value("encryption")))
        address.encryption = Encryption::Elsewhere;
    return address;
}

ConnectorAddress addressInSettings(const ConnectorTypeInfo &type, const PropertyTree &settings)
{
    const QString &name = type.transportName;
    const QString family = name.section(u' ', 0, -2);
    const QString summary = type.summary ? type.summary(settings) : QString();
    if (family == u"Channel" || (name == u"Document Writer" && summary.isEmpty()))
        return {};
    if (family == u"JavaScript")
        return {AddressKind::Unknown};
    if (family == u"File" || name == u"Document Writer")
        return addressOfFolder(settings);
    if (family == u"Database")
        return addressOfDatabase(settings);
    if (family == u"JMS")
        return addressOfQueue(settings, summary);
    if (family == u"Kafka")
        return {AddressKind::Storage, family, summary, {}, Encryption::None};
    if (name == u"AS4 Sender")
        return {AddressKind::Other, family, summary, {}, Encryption::Elsewhere};
    if (name == u"Document Publisher")
        return {AddressKind::Other, name, summary};
    if (name == u"HTTP Sender")
        return addressOfWebServer(family, settings.trimmed("host"));
    if (name == u"Web Service Sender")
        return addressOfService(settings, summary);
    return addressOfSocket(type, settings, family, summary);
}

} // namespace

ConnectorAddress addressOf(const broker::DestinationName &destination)
{
    const bool isTopic = destination.kind == broker::DestinationKind::Topic;
    return {AddressKind::Storage, isTopic ? u"JMS topic"_s : u"JMS"_s, destination.name};
}

ConnectorAddress addressOfAs4Partner(const QString &url)
{
    return addressOfWebServer(u"AS4"_s, url);
}

QString withConfiguration(const QString &text, const ConfigurationMap &configuration)
{
    static const QRegularExpression reference(
        uR"re(\$!?(?|\{([\w.-]+)\}|\{maps\.get\(['"]([^'"]+)['"]\)\}|([A-Za-z_][\w-]*)))re"_s);
    QString filled;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : reference.globalMatch(text)) {
        const auto entry = std::ranges::find(configuration, match.captured(1),
                                             &ConfigurationEntry::key);
        if (entry == configuration.end())
            continue;
        filled += text.sliced(copied, match.capturedStart() - copied) + entry->value;
        copied = match.capturedEnd();
    }
    return filled + text.sliced(copied);
}

std::vector<ConnectorConfig> splitByAddress(const ConnectorConfig &source)
{
    std::vector<ConnectorConfig> parts;
    if (source.transportName == u"Kafka Listener") {
        for (const QString &topic : kafka::commaSeparated(source.properties, "topics"))
            parts.emplace_back(source).properties.set("topics", topic.toUtf8());
    }
    return parts.empty() ? std::vector{source} : parts;
}

ConnectorAddress addressOf(const ConnectorConfig &connector, const ConfigurationMap &configuration,
                           ConfigurationValues values)
{
    const ConnectorTypeInfo *type = findConnectorType(authoring::connectorTypes(),
                                                      connector.transportName, connector.mode);
    if (!type)
        return {AddressKind::Unknown};

    PropertyTree filled = connector.properties;
    fillIn(filled, configuration);
    const ConnectorAddress actual = addressInSettings(*type, filled);
    ConnectorAddress address = values == ConfigurationValues::Shown
        ? actual
        : addressInSettings(*type, connector.properties);
    address.isComputed = actual.isComputed || hasVariable(actual.place.toUtf8());
    address.encryption = isTlsEnabled(filled) ? Encryption::Tls : actual.encryption;
    if (address.protocol == u"HTTP" && address.encryption == Encryption::Tls)
        address.protocol = u"HTTPS"_s;
    return address;
}

} // namespace millrace::site
