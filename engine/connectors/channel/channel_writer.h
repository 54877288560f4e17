// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

#include <memory>

namespace millrace {

/// The Channel Writer destination. Routes the message to another channel and waits for its
/// response; the target "none" discards it. If the target is not deployed, is stopped or would
/// deadlock, the send fails as QUEUED. send() is thread-safe.
class ChannelWriter : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    using DestinationConnector::DestinationConnector;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    bool discards(const PropertyTree &settings) const override;
    bool onlyRoutes() const override { return true; }
    QString endpoint() const override { return properties().trimmed("channelId"); }

private:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<DestinationConnector>> create(ConnectorContext &context);

    ValueMap sourceMapFor(const OutgoingMessage &message) const;
};

} // namespace millrace
