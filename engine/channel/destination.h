// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/filter_transformer.h"
#include "engine/channel/queue/destination_queue.h"
#include "engine/channel/settings/outgoing_properties.h"
#include "engine/channel/spi/connector_registry.h"

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <vector>

namespace millrace {

class Reattacher;
struct CompiledChannel;

/// One destination of a deployed channel. Owns the connector, filter, transformers, property
/// templates and optional queue. DestinationProcessor takes a message through them.
///
/// Call start(), startQueue(), stop() and halt() from the channel's lifecycle thread. The other
/// methods are thread-safe.
class Destination
{
public:
    /// The components that buildChannel() creates for a destination.
    struct Components
    {
        ChainPosition position;
        std::unique_ptr<FilterTransformer> filterTransformer;
        std::unique_ptr<FilterTransformer> responseTransformer;
        std::unique_ptr<DestinationConnector> connector;
        QString threadName; ///< Names the thread during a send.
        std::shared_ptr<DestinationQueue> queue; ///< Null if queueing is off.
        QByteArrayList bareVariables; ///< See bareVariablesOf().
        ChannelWording wording;
    };
    Destination(const ConnectorConfig &config, const ConnectorType &type, Components components);

    const ConnectorConfig &config() const { return m_config; }
    const DestinationSettings &settings() const { return m_settings; }
    const ChainPosition &position() const { return m_components.position; }
    DestinationConnector &connector() const { return *m_components.connector; }
    const FilterTransformer &filterTransformer() const { return *m_components.filterTransformer; }
    const FilterTransformer &responseTransformer() const
    {
        return *m_components.responseTransformer;
    }
    const QString &threadName() const { return m_components.threadName; }
    /// Returns the queue, or null. It is shared because commit callbacks can outlive the
    /// destination.
    const std::shared_ptr<DestinationQueue> &queue() const { return m_components.queue; }

    /// Starts the connector and loads the queue, so that recovery can send. Fails with the
    /// connector's or the store's error.
    Result<void> start(const CompiledChannel &compiled);
    /// Starts sending queued messages. Fails with Busy if no thread can be created.
    Result<void> startQueue(const CompiledChannel &compiled, std::stop_token halted);
    /// Replaces startQueue() in a preview: makes an attempt for the message in the queue, unless
    /// the chain has made one, and removes it from the queue.
    void attemptQueuedOnce(const CompiledChannel &compiled, const std::stop_token &halted);
    /// Waits for sends in progress, then stops the connector. A queue keeps accepting messages.
    void stop();
    /// Aborts sends in progress. Must be followed by stop().
    void halt() { m_components.connector->halt(); }
    bool isStarted() const;

    /// Returns whether a new message is sent immediately: there is no queue, or it is empty and
    /// used only on failure.
    bool sendsDirectly() const;
    /// Makes stop() wait while a chain is sending. Converts to false if the destination is already
    /// stopped and the message must be queued.
    class DirectSend
    {
    public:
        /// `destination` must outlive this object.
        explicit DirectSend(Destination &destination);
        DirectSend(const DirectSend &) = delete;
        DirectSend &operator=(const DirectSend &) = delete;
        ~DirectSend();
        explicit operator bool() const { return m_isAllowed; }

    private:
        Destination &m_destination;
        bool m_isAllowed;
    };
    /// Sleeps for the retry interval. Returns false if the destination was stopped or halted.
    bool waitForRetry(std::stop_token halted);

    const OutgoingProperties &properties() const { return m_properties; }
    /// Returns whether the connector encodes its content, or hands it to another channel.
    bool passesKeptBytes() const { return m_passesKeptBytes; }
    /// See ConnectorType::keepsAttachmentsApart.
    bool keepsAttachmentsApart() const { return m_keepsAttachmentsApart; }
    /// Returns `properties` with attachment tokens expanded for sending, or nothing if there are no
    /// tokens. Those of streamed attachments stay in ConnectorType::streamedKey. Fails if an
    /// attachment cannot be read or merged.
    Result<std::optional<PropertyTree>> withAttachments(Reattacher &reattacher,
                                                        const PropertyTree &properties) const;

private:
    const ConnectorConfig m_config;
    const DestinationSettings m_settings;
    const OutgoingProperties m_properties;
    const std::function<QByteArray(const PropertyTree &)> m_streamedKey; ///< May be null.
    const bool m_keepsAttachmentsApart;
    const bool m_passesKeptBytes;
    Components m_components;

    mutable std::mutex m_mutex;
    std::condition_variable_any m_changed;
    bool m_isStarted = false; ///< Guarded by m_mutex.
    int m_directSends = 0; ///< Guarded by m_mutex.
};

} // namespace millrace
