// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/channel/spi/delivery_watch.h"
#include "engine/connectors/kafka/kafka_consumer.h"

namespace millrace::kafka {

/// Returns the variables that the message of `record` gets. Thread-safe.
ValueMap sourceMapOf(const Record &record);
/// Returns the position in such a map. Thread-safe.
Position positionIn(const ValueMap &sourceMap);

/// Makes messages of records, and passes them to the channel. Thread-safe.
class RecordIntake
{
public:
    /// `context` must outlive this object. `encoding` is not set for binary values.
    RecordIntake(ConnectorContext &context, std::optional<TextEncoding> encoding);

    /// Returns null unless Wait for delivery is on. Call it only while the channel is deployed.
    DeliveryWatch *watch() const;
    /// Returns the AwaitedInput::key() of `record`.
    QString keyOf(const Record &record) const;
    /// Returns whether `input` was read by a listener that waits, with the same cluster and group.
    bool isResponsibleFor(const AwaitedInput &input) const;

    /// Blocks until the channel has processed `record`, or has stored it as a failure, and
    /// describes its messages in `input`, also after an error. Waits for one of Max Processing
    /// Threads, and outlasts a fault of the store, until `stop` makes it fail with Stopped.
    Result<void> store(const Record &record, const QString &key, AwaitedInput &input,
                       const std::stop_token &stop);
    /// Stores a failure that stands for lost records. Fails like store().
    Result<void> storeGap(const Consumer::Gap &gap, const std::stop_token &stop);
    /// Returns whether a call is waiting for the store to work again.
    bool isHeldUpByStore() const { return m_heldUpCalls > 0; }

private:
    RawMessage envelopeOf(const Record &record) const;
    Result<void> dispatch(RawMessage envelope, const Record &record, AwaitedInput &input);
    Result<void> dispatchBatch(RawMessage envelope, const QByteArray &content, AwaitedInput &input);
    Result<void> storeAsError(const RawMessage &failed, const Position &position,
                              const std::stop_token &stop);
    Result<void> outlastStore(const std::function<Result<void>()> &attempt,
                              const std::stop_token &stop);

    ConnectorContext &m_context;
    const std::optional<TextEncoding> m_encoding;
    const bool m_waitsForDelivery;
    const QString m_keyPrefix;
    FairSemaphore m_threads; ///< Unlike those of the channel, these can be given up at a rebalance.
    std::atomic<int> m_heldUpCalls = 0;
};

} // namespace millrace::kafka
