// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"

#include <functional>
#include <stop_token>

namespace millrace {

/// Selects the messages that one pruning run removes from a channel.
struct PruneRules
{
    ChannelId channelId;
    /// Messages received before this time are deleted.
    std::optional<Timestamp> messagesBefore;
    /// Messages received before this time lose their content and attachments. Has no effect unless
    /// it is later than `messagesBefore`.
    std::optional<Timestamp> contentsBefore;
    bool pruneErrored = false; ///< Whether messages with status ERROR are pruned too.
    int blockSize = 1000; ///< Messages removed between two checks of the stop token.
};

/// The result of pruning one channel.
struct PruneStatistics
{
    qint64 messages = 0; ///< Messages deleted.
    qint64 contents = 0; ///< Messages that were kept but lost their content.
    bool isHalted = false; ///< The run was stopped early.
};

/// Removes old messages or their content from one channel. Scheduling is up to the caller.
///
/// Usable from any thread, but a channel must not be pruned by two threads at once.
class DataPruner
{
public:
    /// Archives the messages about to be pruned, in ascending order. Called before anything is
    /// removed; if it fails, nothing is pruned.
    using Archive =
        std::function<Result<void>(MessageReader &reader, const std::vector<MessageId> &ids)>;

    /// `store` must outlive the pruner.
    explicit DataPruner(MessageStore &store) : m_store(store) {}

    /// Prunes the channel and blocks until done. Messages that are unprocessed, QUEUED or PENDING
    /// at the moment of removal are kept, as are those that arrive during the run.
    ///
    /// Fails with NotFound (unknown channel), Io, Corrupt or the error of `archive`. `statistics`
    /// counts what was removed, even after a failure.
    Result<void> prune(const PruneRules &rules, const Archive &archive, const std::stop_token &stop,
                       PruneStatistics &statistics);

private:
    Result<std::vector<MessageId>> candidates(MessageReader &reader, const MessageRemoval &removal,
                                              MessageId upTo, const std::stop_token &stop);
    Result<void> remove(MessageRemoval removal, const std::vector<MessageId> &ids, int blockSize,
                        const std::stop_token &stop, qint64 &removed);

    MessageStore &m_store;
};

} // namespace millrace
