// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/message.h"

#include <stop_token>

namespace millrace {

/// Input that the channel has stored, and that its source has not yet confirmed. A plain value.
struct AwaitedInput
{
    /// Has MapKey::awaitedInput, which identifies the input. MapKey::batchComplete is false if the
    /// last message of a batch is not among `messages`.
    ValueMap sourceMap = {};
    std::vector<MessageId> messages = {};
    bool mayBeUnfinished = false; ///< A message may be in no queue, and yet not be processed.

    QString key() const { return sourceMap.value(MapKey::awaitedInput).toText(); }
};

/// For a source that confirms its input only after the delivery, so that another engine can take
/// over at any time. Such input must not also be sent from here, perhaps long after newer messages.
/// So it is held while the source does not know who is responsible for it.
///
/// A repair is never held or withdrawn. Thread-safe. The methods can block.
class DeliveryWatch
{
public:
    virtual ~DeliveryWatch() = default;

    /// Waits until each message is processed and in no queue. Returns false if `stop` is requested
    /// first. If that takes long, the channel's status says that `waiter` waits.
    virtual bool waitForDelivery(const AwaitedInput &input, const QString &waiter,
                                 const std::stop_token &stop) = 0;
    /// Writes the results of all deliveries so far to disk. Fails with Io.
    virtual Result<void> sync() = 0;

    /// Keeps the queues from sending `input`, and waits for the attempts in progress unless
    /// `halted`. Returns false, and holds nothing, if at most repairs of it are still queued.
    virtual bool hold(const AwaitedInput &input, const std::stop_token &halted) = 0;
    /// Returns what is held, in no order. That includes what was undelivered at the last start.
    virtual std::vector<AwaitedInput> held() const = 0;
    /// Lets the queues send a held input.
    virtual void release(const AwaitedInput &input) = 0;
    /// Like release(), for input that the source will confirm without waiting for these messages.
    /// They are never held or withdrawn again. Fails with the store's error.
    virtual Result<void> disown(const AwaitedInput &input) = 0;

    /// Whether another engine is known to have an input, or to be able to get it.
    enum class Handover { Certain, Unknown };
    /// Takes a held input out of the queues. Its messages become errors with the text `reason`,
    /// which are resolved if the handover is certain. Fails with Stopped or the store's error, and
    /// the input then stays held.
    virtual Result<void> withdraw(const AwaitedInput &input, Handover handover,
                                  const QString &reason, const std::stop_token &stop) = 0;
};

} // namespace millrace
