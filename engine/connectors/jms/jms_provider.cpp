// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/jms/jms_provider.h"

#include "engine/base/literals.h"
#include "engine/connectors/tls_properties.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/amqp/broker_list.h"

#include <QRegularExpression>

namespace millrace {

namespace {

constexpr QLatin1String qpidFactory{"org.apache.qpid.jms.JmsConnectionFactory"};
constexpr QLatin1String qpidContextFactory{"org.apache.qpid.jms.jndi.JmsInitialContextFactory"};

Error settingError(const QString &key, const QString &problem)
{
    return {ErrorCode::Invalid, key + u' ' + problem};
}

Error otherProvider(const QString &key, const QString &problem)
{
    return {ErrorCode::Unsupported,
            u"%1 %2 Millrace speaks AMQP 1.0 and loads no JMS provider. Enter the broker's AMQP "
            "address as for Qpid JMS, or choose Use the embedded broker."_s.arg(key, problem)};
}

// Unlike the Password setting, these would be stored with every message that is sent.
Error misplacedCredentials(const QString &key)
{
    return settingError(key,
                        u"must not contain credentials. Enter them as Username and Password."_s);
}

// These options of Qpid JMS affect only its speed and use of resources. Any other one may concern
// security, or which messages arrive.
bool isTuningOption(const QString &name)
{
    static const QRegularExpression tuning(
        uR"(\A(jms\.(prefetchPolicy\.\w+|(connect|close|send|request)Timeout|forceAsyncSend)"
        uR"(|forceSyncSend|forceAsyncAcks|clientIDPrefix|connectionIDPrefix|useDaemonThread))"
        uR"(|transport\.((send|receive)BufferSize|trafficClass|connectTimeout|soTimeout|soLinger)"
        uR"(|tcpKeepAlive|tcpNoDelay|useEpoll|useKQueue|sharedEventLoopThreads|traceBytes))"
        uR"(|amqp\.(maxFrameSize|drainTimeout|traceFrames))\z)"_s);
    return name.contains(tuning);
}

bool hasCredentials(const QString &urls)
{
    static const QRegularExpression betweenUrls(uR"([(,](?=\s*\w+://)|\)(?=\?))"_s);
    return std::ranges::any_of(urls.split(betweenUrls), [](const QString &url) {
        return maskedUrl(url.toUtf8()) != url.toUtf8();
    });
}

std::vector<std::pair<QString, QString>> connectionProperties(const PropertyTree &properties)
{
    std::vector<std::pair<QString, QString>> entries;
    if (const PropertyTree *table = properties.find("connectionProperties")) {
        for (const PropertyTree &entry : table->children) {
            const auto cell = [&entry](size_t i) {
                return i < entry.children.size()
                    ? QString::fromUtf8(entry.children[i].text).trimmed()
                    : QString();
            };
            entries.emplace_back(cell(0), cell(1));
        }
    }
    return entries;
}

} // namespace

std::optional<broker::DestinationName> dynamicJndiDestination(const QString &name)
{
    const QString rest = name.section(u'/', 1);
    if (name.startsWith("dynamicQueues/"_L1))
        return broker::DestinationName{broker::DestinationKind::Queue, rest};
    if (name.startsWith("dynamicTopics/"_L1))
        return broker::DestinationName{broker::DestinationKind::Topic, rest};
    return std::nullopt;
}

bool JmsProvider::isEmbedded(const PropertyTree &properties)
{
    return !properties.flag("useJndi", false)
        && properties.trimmed("connectionFactoryClass").isEmpty()
        && connectionProperties(properties).empty();
}

Result<JmsProvider> JmsProvider::from(const PropertyTree &properties)
{
    JmsProvider provider;
    provider.m_usesJndi = properties.flag("useJndi", false);
    provider.m_isTopic = properties.flag("topic", false);
    if (provider.m_usesJndi) {
        RETURN_IF_ERROR(provider.readJndi(properties));
    } else if (!isEmbedded(properties)
               && properties.trimmed("connectionFactoryClass") != qpidFactory) {
        return otherProvider(u"connectionFactoryClass"_s, u"is not %1."_s.arg(qpidFactory));
    }

    if (!isEmbedded(properties))
        RETURN_IF_ERROR(provider.readConnectionProperties(properties));
    if (hasCredentials(properties.trimmed("jndiProviderUrl")))
        return misplacedCredentials(u"jndiProviderUrl"_s);

    amqp::ClientOptions &options = provider.m_options;
    if (isTlsEnabled(properties) && options.url.isEmpty()) {
        return settingError(u"connectionFactoryClass"_s,
                            u"is empty, which selects the embedded broker. Turn TLS off."_s);
    }
    if (isTlsEnabled(properties) && !options.url.startsWith("amqps:"_L1, Qt::CaseInsensitive))
        return settingError(provider.m_urlKey, u"needs an amqps:// URL, because TLS is enabled."_s);

    if (const QString user = properties.string("username"); !user.isEmpty())
        options.user = user;
    if (const QString id = properties.trimmed("clientId"); !id.isEmpty())
        options.clientId = id;
    options.password = properties.string("password");
    return provider;
}

Result<broker::DestinationName> JmsProvider::destination(const QString &name) const
{
    const QString key = u"destinationName"_s;
    if (name.isEmpty())
        return settingError(key, u"is empty."_s);
    if (!m_usesJndi) {
        return broker::DestinationName{
            m_isTopic ? broker::DestinationKind::Topic : broker::DestinationKind::Queue, name};
    }
    if (const auto dynamic = dynamicJndiDestination(name))
        return *dynamic;
    return settingError(key,
                        u"is not a known JNDI name. Write dynamicQueues/NAME or "
                        "dynamicTopics/NAME."_s);
}

Result<void> JmsProvider::readJndi(const PropertyTree &properties)
{
    if (properties.trimmed("jndiInitialContextFactory") != qpidContextFactory) {
        return otherProvider(u"jndiInitialContextFactory"_s,
                             u"is not %1."_s.arg(qpidContextFactory));
    }
    static const QStringList defaultFactories = {
        u"ConnectionFactory"_s, u"QueueConnectionFactory"_s, u"TopicConnectionFactory"_s};
    if (!defaultFactories.contains(properties.trimmed("jndiConnectionFactoryName"))) {
        return settingError(u"jndiConnectionFactoryName"_s,
                            u"is not a known JNDI name. Write ConnectionFactory."_s);
    }
    const QString url = properties.trimmed("jndiProviderUrl");
    return url.isEmpty() ? Result<void>() : readUrl(u"jndiProviderUrl"_s, url);
}

// OIE sets these on the connection factory, wherever that came from.
Result<void> JmsProvider::readConnectionProperties(const PropertyTree &properties)
{
    const QString key = u"connectionProperties"_s;
    for (const auto &[name, value] : connectionProperties(properties)) {
        if (name == "remoteURI"_L1) {
            RETURN_IF_ERROR(readUrl(key, value));
        } else if (isCredentialName(name.toUtf8())) {
            return misplacedCredentials(key);
        } else if (!setOption(key, "jms."_L1 + name, value)) {
            return settingError(key,
                                u"has the property \"%1\", which is not supported."_s.arg(name));
        }
    }
    if (!m_options.url.isEmpty())
        return {};
    return m_usesJndi
        ? settingError(u"jndiProviderUrl"_s, u"is empty."_s)
        : settingError(key, u"needs the property remoteURI, such as amqp://host:5672."_s);
}

Result<void> JmsProvider::readUrl(const QString &key, const QString &url)
{
    if (hasCredentials(url))
        return misplacedCredentials(key);
    m_urlKey = key;
    const auto list = amqp::BrokerList::parse(url);
    if (!list)
        return otherProvider(key, u"has no usable address. %1."_s.arg(list.error().message));
    m_options.url = list->urls().join(u',');
    if (list->nodes.size() > 1 && !url.startsWith("failover:"_L1))
        m_plainListKey = key;

    for (const auto &[name, value] : list->options) {
        if (!setOption(key, name, value))
            return settingError(key,
                                u"has the URL option \"%1\", which is not supported."_s.arg(name));
    }
    return {};
}

bool JmsProvider::setOption(const QString &key, const QString &name, const QString &value)
{
    if (name == "jms.username"_L1)
        m_options.user = value;
    else if (name == "jms.clientID"_L1)
        m_options.clientId = value;
    else if (name == "amqp.vhost"_L1)
        m_options.virtualHost = value;
    else if (name == "amqp.idleTimeout"_L1 && value.toInt() > 0)
        m_options.timeout = std::chrono::milliseconds(value.toInt());
    else if (isTuningOption(name))
        m_ignoredOptions.push_back({key, name});
    else
        return false;
    return true;
}

} // namespace millrace
