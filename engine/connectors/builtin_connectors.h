// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_registry.h"
#include "engine/connectors/as4/as4_access.h"
#include "engine/connectors/publisher/document_publisher.h"
#include "engine/net/amqp/client.h"

namespace millrace {

/// Returns a registry of all connector types that Millrace includes, in the order that the UI
/// offers them. `connectLocally` leads to the embedded broker. Cannot fail and can be called from
/// any thread.
ConnectorRegistry builtinConnectors(const ConnectorLimits &limits = {},
                                    const amqp::ConnectLocally &connectLocally = {},
                                    const PublishDocument &publish = {},
                                    const As4Access &as4Access = {},
                                    const DocumentChecks &documentChecks = {});

} // namespace millrace
