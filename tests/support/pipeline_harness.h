// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel.h"
#include "engine/model/event_bus/event_bus.h"
#include "engine/store/sql_message_store.h"
#include "tests/support/wait.h"

#include <QTemporaryDir>

#include <functional>
#include <map>
#include <mutex>

namespace millrace::test {

using Send = std::function<Response(const OutgoingMessage &, std::stop_token)>;

/// Runs one channel on a real store. The test feeds the source, and supplies a C++ function for
/// each destination. Functions that do not return a Result abort on store errors. Configure and
/// deploy it from one thread.
class PipelineHarness : public ConnectorHost
{
public:
    /// `others` are connector types besides "Test Source" and "Test Destination". `folder` may hold
    /// an existing database; by default a temporary one is created.
    explicit PipelineHarness(std::vector<ConnectorType> others = {}, const QString &folder = {},
                             int journalAfterMessages = SqlStoreOptions().journalAfterMessages);
    ~PipelineHarness() override;

    /// The channel to deploy. Initially it has RAW data types and no destinations.
    ChannelConfig config;
    ChannelScripts globalScripts; ///< Set before deploy().
    EventBus eventBus;
    /// Adds a "Test Destination" that calls `send`.
    ConnectorConfig &addDestination(const QString &name, Send send);
    /// Returns a JavaScript step or rule.
    static ScriptElement script(const QByteArray &text);
    static Response sent(const QByteArray &reply = {});
    static Response failed(MessageStatus status, const QString &error);

    /// Builds and starts the channel, replacing the previous one.
    Result<void> deploy();
    /// Builds and starts another channel on the same store. Destroy it before this object.
    Result<std::unique_ptr<Channel>> deployBeside(const ChannelConfig &other);
    Result<DispatchResult> dispatch(const QByteArray &content,
                                    Channel::Admission admission = Channel::Admission::Normal);
    /// Dispatches `content`, confirms delivery of the response and returns the stored message.
    Message process(const QByteArray &content);
    Message load(MessageId id);
    const ConnectorMessage *connectorMessage(const Message &message, MetaDataId metaDataId) const;

    /// Blocks until all queues of the running channel are empty and all writes are committed.
    /// Like the other waits, returns false after waitTimeout.
    bool waitForQueues();
    /// Blocks until `isStored` returns true. It is called now and after each of the channel's
    /// commits.
    bool waitForCommit(const std::function<bool()> &isStored);
    /// Blocks until the channel is in `state`.
    bool waitForState(ChannelState state);
    /// Blocks until the test destinations have returned from `count` sends in total.
    bool waitForSends(qsizetype count) const { return m_sendCount.waitForAtLeast(count); }

    Channel &channel() { return *m_channel; }
    SqlMessageStore &store() { return *m_store; }
    /// Inserts a store between the channel and the real one. Call this before deploy().
    void useStore(std::function<std::unique_ptr<MessageStore>(MessageStore &)> wrap);

    /// The responses to recovered messages. The source reports recoveredDelivery for each.
    QByteArrayList recoveredReplies;
    Delivery recoveredDelivery;

    /// Receives messages routed to other channels, on the channel's threads.
    std::function<Result<std::optional<Response>>(const ChannelId &, RawMessage)> route;

    Result<std::optional<Response>> routeMessage(const ChannelId &target,
                                                 RawMessage message) override;
    ChannelId channelIdByName(const QString &name) const override { return name; }
    void connectionChanged(const ChannelId &, MetaDataId, ConnectionState state,
                           const QString &text) override;
    /// Returns the connection log as lines like "FAILURE: no such folder". Thread-safe.
    QStringList events() const;
    ConfigurationValues &configurationMap() { return m_configurationMap; }
    SharedMap &globalMap() { return m_globalMap; }

private:
    Result<std::unique_ptr<Channel>> build(const ChannelConfig &channel);
    void flushStore();

    Waitable<qint64> m_commitCount;
    Waitable<qsizetype> m_sendCount;
    QTemporaryDir m_folder;
    std::unique_ptr<SqlMessageStore> m_store;
    std::unique_ptr<MessageStore> m_countingStore;
    std::unique_ptr<MessageStore> m_wrapped;
    std::map<MetaDataId, Send> m_sends;
    ConnectorRegistry m_connectors;
    DataTypeRegistry m_dataTypes;
    SharedMap m_globalMap;
    SharedMap m_globalChannelMap;
    ConfigurationValues m_configurationMap;
    mutable std::mutex m_mutex;
    QStringList m_events; // guarded by m_mutex
    std::unique_ptr<Channel> m_channel;
};

} // namespace millrace::test
