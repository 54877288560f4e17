// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"
#include "engine/testing/history_aggregator.h"

namespace millrace {

/// Runs the stored messages `ids`, in this order, through a preview and compares
/// the results with the stored ones. See TestService::checkHistory().
///
/// If the channel differs from `baseline`, which may be null, the messages run through both, unless
/// that would repeat a side effect. The setup must then have its libraries and global scripts.
///
/// Blocks. This thread reads and compares while another one runs the channel. `progress` is called
/// on this thread, at least every 50 ms of waiting, with the number of messages done. Fails with
/// Stopped, or with the reader's error.
Result<HistoryCheckReport> checkAgainstHistory(const HistoryCheckRequest &request,
                                               const std::vector<MessageId> &ids,
                                               MessageReader &reader, const OpenPreview &open,
                                               const std::stop_token &stop,
                                               const std::function<void(qint64)> &progress,
                                               const Baseline *baseline);

/// Changes the input of a stored message, for a second run through the same channel.
using InputVariant = std::function<void(MessageId, RawMessage &)>;

/// Like checkAgainstHistory(), but passes each message to `observer`. Returns the obstacle of the
/// deployment; if that has a text, no message was run.
///
/// If `variant` is set, a second preview runs the inputs that it has changed. The observer gets
/// those results in place of a Baseline's. `variant` is called on this thread.
Result<TestObstacle> replayMessages(const PreviewSetup &setup, const std::vector<MessageId> &ids,
                                    MessageReader &reader, const OpenPreview &open,
                                    ReplayObserver &observer, const std::stop_token &stop,
                                    const std::function<void(qint64)> &progress,
                                    const InputVariant &variant = {});

} // namespace millrace
