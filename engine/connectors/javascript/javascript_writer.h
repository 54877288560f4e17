// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

#include <memory>

namespace millrace {

/// The JavaScript Writer destination. Runs its script, whose return value is the response. A script
/// error fails the send as ERROR; an empty script succeeds. send() is thread-safe.
class JavaScriptWriter : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    using DestinationConnector::DestinationConnector;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;

private:
    static std::vector<PropertySpec> propertySpecs();
    static Result<std::unique_ptr<DestinationConnector>> create(ConnectorContext &context);
};

} // namespace millrace
