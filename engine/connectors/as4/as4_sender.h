// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/as4/as4_access.h"

namespace millrace {

/// The AS4 Sender destination; see docs/reference/connectors/as4.md. A message is SENT once it is
/// stored for transfer. send() is thread-safe.
class As4Sender final : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor(const As4Access &access);

    As4Sender(ConnectorContext &context, As4Access access)
        : DestinationConnector(context), m_access(std::move(access))
    {}
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override;

private:
    const As4Access m_access;
};

} // namespace millrace
