// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the JMS Listener and the JMS Sender share. The functions can be called from any thread.

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/jms/jms_provider.h"

namespace millrace {

/// Returns a descriptor with the provider settings followed by `ownSpecs`, the TLS settings and the
/// actions. The caller adds the names and the factory.
ConnectorType jmsDescriptor(ConnectorMode mode, const std::vector<PropertySpec> &ownSpecs,
                            const amqp::ConnectLocally &connectLocally);

/// Returns where a connector receives or sends, such as "orders on mq.test:5672".
QString jmsSummary(const PropertyTree &properties);

/// Completes the options of `provider`, for a connector that is starting. Fails as loadTls() does.
Result<amqp::ClientOptions> jmsClientOptions(const JmsProvider &provider,
                                             const ConnectorContext &context,
                                             const amqp::ConnectLocally &connectLocally);

} // namespace millrace
