// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/broker_address.h"

#include "engine/base/literals.h"
#include "engine/connectors/jms/jms_provider.h"
#include "engine/model/settings/property_values.h"
#include "engine/script/near_miss.h"

#include <QRegularExpression>
#include <QUuid>

namespace millrace::authoring {

broker::DestinationName topicOfDocuments(const QString &documentType)
{
    return {broker::DestinationKind::Topic, u"doc."_s + documentType};
}

QString documentTypeMeantBy(const broker::DestinationName &named, const QStringList &documentTypes)
{
    const QString prefix = topicOfDocuments({}).name;
    const bool hasPrefix = named.name.startsWith(prefix, Qt::CaseInsensitive);
    const QString name = named.name.mid(hasPrefix ? prefix.size() : 0);
    if (documentTypes.contains(name))
        return name;
    const QString near = nearMiss(name, documentTypes);
    const bool isPattern = name.contains(u'*') || name.contains(u'>');
    return (hasPrefix && !isPattern) || near.compare(name, Qt::CaseInsensitive) == 0 ? near
                                                                                     : QString();
}

QString brokerNameMeantBy(const QString &name, QStringList others)
{
    const auto withoutDigits = [](QString text) {
        text.removeIf([](QChar each) { return each.isDigit(); });
        return text;
    };
    others.removeIf(
        [&](const QString &other) { return withoutDigits(other) == withoutDigits(name); });
    return nearMiss(name, others);
}

broker::DestinationName queueOfRecipient(const QString &recipient)
{
    return {broker::DestinationKind::Queue, u"client."_s + recipient};
}

bool isJmsConnector(const QString &transportName)
{
    return transportName == u"JMS Listener" || transportName == u"JMS Sender";
}

bool usesEmbeddedBroker(const PropertyTree &properties)
{
    return JmsProvider::isEmbedded(properties);
}

std::optional<broker::DestinationName> embeddedDestinationOf(const ConnectorConfig &connector)
{
    if (!isJmsConnector(connector.transportName) || !usesEmbeddedBroker(connector.properties))
        return std::nullopt;
    const bool isTopic = selectsTopic(connector.properties);
    return broker::DestinationName{isTopic ? broker::DestinationKind::Topic
                                           : broker::DestinationKind::Queue,
                                   connector.properties.trimmed("destinationName")};
}

bool isUnusedProviderSetting(const QByteArray &key, const PropertyTree &properties)
{
    static const QByteArrayList provider{"useJndi", "connectionFactoryClass",
                                         "connectionProperties"};
    const bool isLogin = key == "username" || key == "password";
    const bool hasLogin = !properties.value("username").isEmpty()
        || !properties.value("password").isEmpty();
    return (provider.contains(key) || (isLogin && !hasLogin)) && usesEmbeddedBroker(properties);
}

bool selectsTopic(const PropertyTree &properties)
{
    return properties.flag("topic", false);
}

std::optional<QString> durableClientIdOf(const ConnectorConfig &listener)
{
    if (!listener.properties.flag("durableTopic", false))
        return std::nullopt;
    return listener.properties.trimmed("clientId");
}

bool replacesSubscription(const ConnectorConfig &listener,
                          const broker::SubscriptionStatus &subscription)
{
    const std::optional<broker::DestinationName> topic = embeddedDestinationOf(listener);
    const QString selector = listener.properties.trimmed("selector");
    return topic && subscription.isDurable && durableClientIdOf(listener) == subscription.clientId
        && subscription.name == subscription.clientId
        && !hasVariable(QString(topic->name + selector).toUtf8())
        && (*topic != subscription.destination || selector != subscription.selector);
}

bool isDocumentPublisher(const QString &transportName)
{
    return transportName == u"Document Publisher";
}

QString publishedTypeOf(const ConnectorConfig &connector)
{
    return isDocumentPublisher(connector.transportName)
        ? connector.properties.trimmed("documentType")
        : QString();
}

void selectOtherBroker(PropertyTree &properties)
{
    properties.set("connectionFactoryClass", "org.apache.qpid.jms.JmsConnectionFactory");
}

void setBrokerDestination(PropertyTree &properties, const broker::DestinationName &destination)
{
    properties.set("destinationName", destination.name.toUtf8());
    properties.set("topic", destination.kind == broker::DestinationKind::Topic ? "true" : "false");
}

void completeSubscriber(PropertyTree &properties, const QString &channelName)
{
    const bool subscribes = selectsTopic(properties) && usesEmbeddedBroker(properties);
    if (!subscribes)
        return;
    properties.set("durableTopic", "true");
    if (properties.trimmed("clientId").isEmpty())
        properties.set("clientId", newClientId(channelName).toUtf8());
}

QString newClientId(const QString &name)
{
    static const QRegularExpression others(u"[^a-z0-9]+"_s);
    QStringList words = name.toLower().split(others, Qt::SkipEmptyParts);
    words << QUuid::createUuid().toString(QUuid::Id128).left(6);
    return words.join(u'-');
}

} // namespace millrace::authoring
