// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/model/queries/message_jobs.h"

#include <deque>
#include <functional>

namespace millrace {

class CrashCount;

/// Processes one message of a batch under its own permit.
using DispatchOne = std::function<Result<DispatchResult>(RawMessage)>;
/// Stores the remaining messages of a batch in the source queue. Fails if not all were stored.
using QueueRest = std::function<Result<void>(std::deque<RawMessage>)>;

/// Splits `payload` and dispatches the messages one at a time on the calling thread. Reads one
/// message ahead to determine `batchComplete`, so at most two are in memory. For an EarlyReply,
/// up to 128 MB are held back instead and passed to `queueRest`.
///
/// Returns the result of the message whose response answers the batch (the first or the last). The
/// result is empty if it was passed to `options.reply` or the payload held no message. The first
/// splitter or dispatch error ends the batch: earlier messages stay processed and later ones are
/// not read. If the splitter fails after a message, an ERROR without content is stored for the
/// rest. Input that is cut off, miscounted or dropped is reported as incomplete_input.h describes.
///
/// Splitting off each message has its own Budget, and fails with Exhausted or Stopped.
/// It counts as work of `crashCount`, which may be null.
///
/// With `options.inputId`, continues after the stored position. Fails with Busy if the input no
/// longer splits as it did; the next call then starts over.
Result<DispatchResult> runBatch(const CompiledChannel &compiled, RawMessage envelope,
                                ByteSource &payload, const StreamOptions &options,
                                const std::stop_token &halted, const DispatchOne &dispatch,
                                const QueueRest &queueRest,
                                const std::shared_ptr<CrashCount> &crashCount);

/// Returns what the source would make of `edited`, if that has more records than the stored message
/// `original`. No batch script runs, so for such a source any additional line counts as a record.
std::optional<AddedRecords> findAddedRecords(const CompiledChannel &compiled,
                                             const QByteArray &original, const QByteArray &edited);

/// Returns the result for a repeat of the message `inputId`, or one whose message ID is 0 if that
/// message is new. Fails with Io.
Result<DispatchResult> findEarlierDispatch(const CompiledChannel &compiled, const QString &inputId);

/// Stores `input` as it is, as one message that has failed with `input.error`, and returns that. No
/// script runs. Without content, the message can be resolved but not reprocessed. Requires a
/// channel that stores messages, and fails with the store's error.
Result<ConnectorMessage> storeFailedInput(const CompiledChannel &compiled, const RawMessage &input);

/// Deletes the stored position of an input. Blocks; a failure is logged.
void forgetBatchPosition(const CompiledChannel &compiled, const QString &inputId);

} // namespace millrace
