// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"

#include <QDeadlineTimer>

namespace millrace {

/// A connector's connection to its database, opened on demand. Use it from one thread at a time.
class DatabaseConnection
{
public:
    /// `context` must outlive this object.
    explicit DatabaseConnection(const ConnectorContext &context) : m_context(context) {}
    Q_DISABLE_COPY_MOVE(DatabaseConnection)

    /// Returns a connection for the URL and credentials in `properties`, reusing the open one if it
    /// has the same and still works. `stop` interrupts this call and the connection's methods.
    /// Fails like ScriptDatabases::connect() and loadTls().
    Result<ScriptDatabase *> open(const PropertyTree &properties, const std::stop_token &stop);
    /// Opens the connection and runs ScriptDatabase::update(). Closes it after a failure.
    Result<int> update(const PropertyTree &properties, const QByteArray &statement,
                       const ValueList &parameters, const std::stop_token &stop);
    /// Returns whether the latest update(), which has failed, may have taken effect.
    SendResult updateFailure() const { return m_updateFailure; }

    /// Replaces the token that was passed to open().
    void interruptOn(const std::stop_token &stop) { m_stop = stop; }
    /// Closes the connection, if it is open.
    void close() { m_database.reset(); }

private:
    bool isAlive();

    const ConnectorContext &m_context;
    std::stop_token m_stop;
    SendResult m_updateFailure = SendResult::NotSent;
    ScriptDatabases::Address m_address;
    QDeadlineTimer m_untilCheck;
    QDeadlineTimer m_untilStale;
    std::unique_ptr<ScriptDatabase> m_database;
};

} // namespace millrace
