// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/secret_key.h"
#include "engine/store/events/event_store.h"

namespace millrace {

class ContentCodec;
class SqlConnection;
class WriterPool;

/// Keeps the event log in the `event` table. Thread-safe. Each call blocks, briefly pauses message
/// writes, and can fail with Io, Busy or Corrupt.
class SqlEventStore final : public EventStore
{
public:
    /// `writers` must outlive the store. `serverId` is recorded with each new event.
    SqlEventStore(WriterPool &writers, QByteArray serverId)
        : m_writers(writers), m_serverId(std::move(serverId))
    {}

    Result<void> appendEvents(const std::vector<ServerEvent> &events) override;
    Result<std::vector<ServerEvent>> events(const EventQuery &query) override;
    Result<int> pruneEvents(Timestamp before) override;

private:
    WriterPool &m_writers;
    const QByteArray m_serverId;
};

/// Appends one event in the open transaction of `connection`, whose database no engine is using.
/// Fails with Io, Busy or Corrupt.
Result<void> appendEventIn(SqlConnection &connection, const ContentCodec &codec,
                           const ServerEvent &event);
/// Appends one event to an existing workspace `database` over a connection of its own, without
/// claiming the workspace. Blocks, and fails with Io, Busy or Corrupt.
Result<void> appendEventTo(const QString &database, const SecretKey &key, const ServerEvent &event);

} // namespace millrace
