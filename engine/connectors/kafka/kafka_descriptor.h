// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the Kafka Listener and the Kafka Sender share. The functions can be called from any thread.

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/kafka/kafka_settings.h"

namespace millrace {

/// Returns a descriptor with the servers, `ownSpecs`, the login, the tuning, the TLS settings and
/// Test connection. The caller adds the names and the factory.
ConnectorType kafkaDescriptor(ConnectorMode mode, const std::vector<PropertySpec> &ownSpecs);

/// Returns the specs of the flag `binary`, with `help`, and of the encoding of text.
std::vector<PropertySpec> kafkaContentSpecs(const QString &help);

/// Returns where a connector receives or sends, such as "adt on a:9092, b:9092".
QString kafkaSummary(const PropertyTree &properties);

/// Returns the complete settings of a connector that is starting. Fails as ClientSettings::from(),
/// loadTls() and checkTlsSupport() do.
Result<kafka::ClientSettings> loadKafkaSettings(const ConnectorContext &context);

} // namespace millrace
