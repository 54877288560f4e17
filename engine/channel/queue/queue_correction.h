// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/queue/queue_pause.h"
#include "engine/model/message/run_record.h"

#include <list>

namespace millrace {

/// Lets a run replace queued messages without changing the order; see RunRecord::keptPlaces and
/// docs/reference/queues.md.
///
/// From the first commit of the run until it reaches a destination, that queue has no row for the
/// message. So the queue is paused while this object exists. After a crash, recovery finishes the
/// run before the queues start. Not thread-safe.
class QueueCorrection
{
public:
    /// Returns whether `raw` replaces a queued message.
    static bool isNeededFor(const RawMessage &raw);

    /// `compiled` must outlive this object.
    QueueCorrection(const CompiledChannel &compiled, std::stop_token halted)
        : m_compiled(compiled), m_halted(std::move(halted))
    {}

    /// Pauses the source queue and waits for its threads, so that the run can precede its messages
    /// without exceeding Max Processing Threads. Call before begin(). Fails with Stopped.
    Result<void> passSourceQueue(QueueBuffer &sourceQueue);
    /// Pauses the queues, waits for any send of the replaced messages, and completes the record of
    /// `raw`. Fails with Conflict if one is no longer queued, with Stopped, or with the store's
    /// error.
    Result<void> begin(RawMessage &raw);
    /// Adds to the first commit of the run, before `source` is inserted.
    void addToFirstCommit(ConnectorMessage &source, WriteBatch &batch);

private:
    Result<ConnectorMessage> readReplaced(MessageReader &reader, MetaDataId destination,
                                          MessageId id) const;
    Result<QueuePlace> placeForCopyOf(MessageReader &reader,
                                      const ConnectorMessage &original) const;
    Result<void> replace(MessageReader &reader, ConnectorMessage row, Reprocessing &reprocessing,
                         RunRecord &run);

    const CompiledChannel &m_compiled;
    const std::stop_token m_halted;
    std::list<QueuePause> m_pauses;
    std::vector<ConnectorMessage> m_originals; ///< The replaced rows that are not overwritten.
};

/// Returns the place that the run of `row` keeps in the queue of its destination, if any.
std::optional<QueuePlace> keptPlaceOf(const ConnectorMessage &row);

/// Returns the corrections that were interrupted while RECEIVED at their source. Fails with the
/// error of `reader`.
Result<std::vector<ConnectorMessage>> interruptedCorrections(MessageReader &reader,
                                                             const ChannelId &channelId);

} // namespace millrace
