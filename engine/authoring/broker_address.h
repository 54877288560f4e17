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

/// Returns a client ID that begins like `name`, and that no other subscriber is likely to have.
QString newClientId(const QString &name);

} // namespace millrace::authoring
