// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/fair_semaphore.h"
#include "engine/datatype/batch_splitter.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/message/message.h"

#include <chrono>
#include <functional>
#include <optional>

namespace millrace {

class DecodedBatch;

/// The outcome of a message that the channel accepted; processing errors are in `sourceStatus` and
/// `response`. It holds the message's processing permit and keeps the channel from stopping, so
/// destroy it as soon as the reply has been sent. Use it on the dispatching thread.
class DispatchResult
{
public:
    MessageId messageId = 0; ///< 0 if the payload held no message.
    MessageStatus sourceStatus = MessageStatus::Received;
    bool isLeftUnfinished = false; ///< Its processing has broken off, and is left to recovery.
    std::optional<Response> response; ///< The reply to send, if any.
    /// Call this once after trying to send the reply, with an empty string on success.
    std::function<void(const QString &deliveryError)> delivered;
    /// Call this instead of `delivered` to store a response that is not sent.
    std::function<void()> notDelivered;
    /// Returns the source's message with the maps of all destinations. May be null.
    std::function<ConnectorMessage()> merged = {};
    /// Adds a warning about the reply to the message. Call it before `delivered`. May be null.
    std::function<void(const Diagnostic &)> warn = {};
    /// Declared last so that it is released while the callbacks still keep the channel running.
    FairSemaphore::Permit permit;
};

/// The outcome of sending a reply.
struct Delivery
{
    bool attempted = false;
    QString error; ///< Stored as the message's Response Error unless it is empty.
    Diagnostics warnings = {}; ///< Added to those of the message.
};

/// Lets a batch with Batch Response First be answered once it is stored and its first message is
/// processed. The others wait in the source queue, even if that is turned off.
struct EarlyReply
{
    /// Called at most once, on the dispatching thread, in place of any other reply. If it is set,
    /// messages are held back until the payload ends.
    std::function<void(const DispatchResult &)> send = {};
    /// If set, a batch that has waited this long for earlier messages is stored behind them and
    /// acknowledged, so that its sender does not time out and send it again.
    std::optional<std::chrono::milliseconds> maxWait = {};
};

/// Options for a payload that is read while it is being processed.
struct StreamOptions
{
    BatchOrigin origin = BatchOrigin::Payload;
    qint64 maxMessageBytes = 0; ///< A longer message fails the batch; 0 means the engine's limit.
    /// Called on the dispatching thread with the message that answers the batch, once the whole
    /// batch is dispatched. If it is null, the dispatch returns that message's result instead.
    std::function<void(const DispatchResult &)> reply = {};
    /// If set, messages that an earlier dispatch of the same input accepted are skipped, until
    /// ConnectorContext::forgetInput(). At most 64 characters; must change with the content.
    QString inputId = {};
    /// Called on the dispatching thread for each message whose response has the status ERROR.
    std::function<void()> onErrorResponse = {};
    /// Called on the dispatching thread for each message that it has stored.
    std::function<void(const DispatchResult &)> onDispatched = {};
    EarlyReply earlyReply = {};
    /// Called on the dispatching thread after each message is split off, with the size of those
    /// that are in memory.
    std::function<void(qint64 unprocessedBytes)> onSplit = {};
    DecodedBatch *decoding = nullptr; ///< The payload, if the connector decodes it.
    std::optional<qint64> fileBytes = {}; ///< The size of the payload's file, if it is one.
    /// Called when the payload has ended. Returns the RawMessage::error of its last message.
    std::function<QString()> errorAtEnd = {};
    /// Called if the payload cannot be read to its end. Returns whether the connector will try it
    /// again. Otherwise, or if this is null, an ERROR is stored for the rest of the batch.
    std::function<bool()> willReadAgain = {};
};

} // namespace millrace
