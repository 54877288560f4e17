// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/database/database_connection.h"

#include <mutex>

namespace millrace {

/// The Database Writer destination. Runs an SQL statement or a script for each message; see
/// docs/reference/connectors/database.md. As in OIE, every failure is QUEUED. send() is
/// thread-safe, and each concurrent call has a connection of its own.
class DatabaseWriter : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    using DestinationConnector::DestinationConnector;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    void stop() override;
    QString endpoint() const override;

private:
    static Result<std::unique_ptr<DestinationConnector>> create(ConnectorContext &context);
    Response runScript(const OutgoingMessage &message);
    std::unique_ptr<DatabaseConnection> takeConnection();

    std::mutex m_mutex;
    std::vector<std::unique_ptr<DatabaseConnection>> m_idle; ///< Guarded by m_mutex.
};

} // namespace millrace
