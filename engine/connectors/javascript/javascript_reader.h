// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/channel/spi/polling_source.h"

namespace millrace {

/// The JavaScript Reader source. Runs its script on the polling thread at each poll and dispatches
/// the messages that it returns. A script error is reported, and polling continues.
class JavaScriptReader : public PollingSource
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    using PollingSource::PollingSource;
    ~JavaScriptReader() override { stop(); }

protected:
    Result<void> poll(const std::stop_token &stop) override;

private:
    static std::vector<PropertySpec> propertySpecs();
    static Result<std::unique_ptr<SourceConnector>> create(ConnectorContext &context);
};

} // namespace millrace
