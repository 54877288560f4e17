// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"

#include <deque>
#include <mutex>
#include <vector>

namespace millrace {

/// Finds the message that a second acknowledgment names, as in HL7's enhanced mode, and reports a
/// rejection. Thread-safe.
class LateReplies
{
public:
    /// `context` must outlive this object.
    explicit LateReplies(ConnectorContext &context) : m_context(context) {}

    /// Takes the first reply to a message, decoded. The latest 1,000 that accept one are
    /// remembered.
    void remember(const QByteArray &reply, MessageId id);
    /// Takes a decoded reply that no send is waiting for. It may block.
    void examine(const QByteArray &reply);

private:
    struct Accepted
    {
        QByteArray controlId;
        MessageId id = 0;
    };

    void forgetOldest(const QByteArray &controlId);
    std::vector<MessageId> takeAll(const QByteArray &controlId);

    ConnectorContext &m_context;
    std::mutex m_mutex; ///< Guards m_sent.
    std::deque<Accepted> m_sent; ///< Oldest first.
};

} // namespace millrace
