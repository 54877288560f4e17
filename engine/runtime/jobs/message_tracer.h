// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/queries/message_trace.h"

namespace millrace {

class ChannelRepository;
class ConnectorRegistry;
class MessageStore;

/// Follows a message through the channels by the origins that are stored with routed messages. Each
/// step is an index lookup, so the time does not depend on the size of the channels. Thread-safe.
class MessageTracer
{
public:
    /// The arguments must outlive this object.
    MessageTracer(const ChannelRepository &repository, const ConnectorRegistry &connectors,
                  MessageStore &store)
        : m_repository(repository), m_connectors(connectors), m_store(store)
    {}

    /// Blocks, and fails with NotFound or with the store's error.
    Result<MessageTrace> trace(const ChannelId &id, MessageId messageId) const;

private:
    const ChannelRepository &m_repository;
    const ConnectorRegistry &m_connectors;
    MessageStore &m_store;
};

} // namespace millrace
