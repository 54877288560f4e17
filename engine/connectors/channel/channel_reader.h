// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

#include <memory>

namespace millrace {

/// The Channel Reader source. It does no I/O and cannot fail: its channel receives messages only
/// from Channel Writers, scripts and the user.
class ChannelReader : public SourceConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    using SourceConnector::SourceConnector;

    bool hasOwnInput() const override { return false; }

private:
    static std::vector<PropertySpec> propertySpecs();
    static Result<std::unique_ptr<SourceConnector>> create(ConnectorContext &context);
};

} // namespace millrace
