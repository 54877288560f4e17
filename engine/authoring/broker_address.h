// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells how connectors use the embedded broker. The functions are thread-safe and cannot fail.

#include "engine/model/config/channel_config.h"
#include "engine/model/messaging/broker.h"

namespace millrace::authoring {

/// The setting of a JMS connector that names its queue or topic.
inline constexpr char destinationNameKey[] = "destinationName";

/// Returns the topic to which documents of the type `documentType` are published.
broker::DestinationName topicOfDocuments(const QString &documentType);
/// Returns the one of `documentTypes` whose topic `named` is, or else was probably meant to be.
/// Returns an empty string if there is none.
QString documentTypeMeantBy(const broker::DestinationName &named, const QStringList &documentTypes);
/// Returns the one of `others` that `name` is probably a misspelling of, or an empty string. Names
/// that differ only in their numbers, such as `lab1` and `lab2`, are taken to be meant.
QString brokerNameMeantBy(const QString &name, QStringList others);
/// Returns the queue of the documents that are addressed to `recipient`.
broker::DestinationName queueOfRecipient(const QString &recipient);

/// Returns whether `transportName` is that of the JMS Listener or the JMS Sender.
bool isJmsConnector(const QString &transportName);
/// Returns whether the `properties` of a JMS connector select the embedded broker.
bool usesEmbeddedBroker(const PropertyTree &properties);
/// Returns the queue or topic of a JMS connector on the embedded broker, and otherwise nothing.
std::optional<broker::DestinationName> embeddedDestinationOf(const ConnectorConfig &connector);
/// Returns whether the JMS setting `key` is only for other brokers, and is not set in `properties`,
/// which select the embedded one.
bool isUnusedProviderSetting(const QByteArray &key, const PropertyTree &properties);

/// Returns whether the `properties` of a JMS connector name a topic instead of a queue.
bool selectsTopic(const PropertyTree &properties);
/// Returns the client ID of a JMS Listener whose subscription is durable, and otherwise nothing.
std::optional<QString> durableClientIdOf(const ConnectorConfig &listener);
/// Returns whether starting `listener` would replace `subscription`, because it has that client ID
/// with another topic or selector.
bool replacesSubscription(const ConnectorConfig &listener,
                          const broker::SubscriptionStatus &subscription);
/// Returns whether `transportName` is that of the Document Publisher.
bool isDocumentPublisher(const QString &transportName);
/// Returns the document type of a Document Publisher, and otherwise an empty string.
QString publishedTypeOf(const ConnectorConfig &connector);

/// Switches the `properties` of a JMS connector from the embedded broker to one that is yet to be
/// named.
void selectOtherBroker(PropertyTree &properties);
/// Sets the queue or topic in the `properties` of a JMS connector.
void setBrokerDestination(PropertyTree &properties, const broker::DestinationName &destination);
/// Makes a JMS Listener that has just become a subscriber of the embedded broker durable. If it has
/// no client ID, it gets one of its own, which begins with `channelName`.
void completeSubscriber(PropertyTree &properties, const QString &channelName);

/// Returns a client ID that begins like `name`, and that no other subscriber is likely to have.
QString newClientId(const QString &name);

} // namespace millrace::authoring
