// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/worker_pool.h"
#include "engine/store/channel_rows.h"

#include <atomic>

namespace millrace {

class MessageMatcher;

/// Tests the content of stored messages for one search. The calling thread reads the rows, and
/// helper threads of a lower priority decode and test most of them. They end with this object.
///
/// Internal to the store. Use it on the connection's thread, outside a transaction.
class ContentScanner
{
public:
    /// Whether each message matches, or why that is unknown.
    using Verdicts = std::map<MessageId, Result<bool>>;

    /// The arguments must outlive this object.
    ContentScanner(const ChannelRows &channel, const MessageMatcher &matcher)
        : m_channel(channel), m_matcher(matcher)
    {}

    /// Returns a verdict for each of `ids`, which must not be empty. Fails with Io, Busy or Corrupt
    /// if the rows cannot be read.
    Result<Verdicts> scan(const std::vector<MessageId> &ids);

private:
    class Pass;

    const ChannelRows &m_channel;
    const MessageMatcher &m_matcher;
    std::atomic<unsigned> m_busyHelpers = 0;
    WorkerPool m_helpers;
};

} // namespace millrace
