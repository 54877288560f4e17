// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/kafka/kafka_listener.h"
#include "engine/connectors/kafka/kafka_sender.h"
#include "tests/engine/connectors/connector_fixture.h"
#include "tests/support/mock_kafka.h"
#include "tests/support/pipeline_harness.h"

namespace millrace::test {

/// Returns a Kafka connector for the topic "adt" and the group "g". `settings` are key=value pairs
/// with semicolons; "+" marks a row of Tuning.
inline ConnectorConfig kafkaConfig(const ConnectorType &type, const QByteArray &servers,
                                   const QByteArray &settings)
{
    ConnectorConfig config = destinationConfig(
        type.transportName,
        defaultProperties(QString::fromLatin1(type.propertiesClass.split('.').last())));
    config.mode = type.mode;
    config.properties.attributes = {{"class", type.propertiesClass}};
    config.properties.set("servers", servers);
    const QByteArray all =
        (type.mode == ConnectorMode::Source ? "topics=adt;groupId=g;" : "topic=adt;") + settings;
    for (const QByteArray &setting : all.split(';')) {
        const QByteArray key = setting.left(setting.indexOf('='));
        const QByteArray value = setting.mid(key.size() + 1);
        if (key.startsWith('+')) {
            config.properties.find("tuning")->children.push_back(
                {"entry", {}, {}, {{"string", {}, key.mid(1), {}}, {"string", {}, value, {}}}});
        } else if (!key.isEmpty()) {
            config.properties.set(key, value);
        }
    }
    return config;
}

/// A channel with a Kafka Listener, and a destination with a queue whose receiver can be away.
class KafkaWorker
{
public:
    explicit KafkaWorker(const MockKafka &kafka, const QByteArray &settings = {})
    {
        const ConnectorConfig source = kafkaConfig(kafkaListenerDescriptor(), kafka.servers(),
                                                   settings);
        pipeline.config.source.transportName = source.transportName;
        pipeline.config.source.properties = source.properties;
        PropertyTree &out =
            pipeline.addDestination(u"Out"_s, std::bind_front(&KafkaWorker::send, this)).properties;
        out.set("destinationConnectorProperties/queueEnabled", "true");
        out.set("destinationConnectorProperties/retryIntervalMillis", "20");
    }

    QByteArray delivered() const
    {
        const std::lock_guard lock(m_mutex);
        return m_delivered.join(' ');
    }
    ConnectorMessage source(MessageId id) { return pipeline.load(id).connectorMessages.front(); }
    bool isFailing() { return pipeline.channel().compiled().source->isFailing(); }

    /// Gives the channel and its queue several threads, as a new channel has.
    void useLanes()
    {
        pipeline.config.source.properties.set("sourceConnectorProperties/processingThreads", "4");
        PropertyTree &out = pipeline.config.destinations[0].properties;
        out.set("destinationConnectorProperties/sendFirst", "true");
        out.set("destinationConnectorProperties/threadCount", "4");
        out.set("destinationConnectorProperties/threadAssignmentVariable", "partition");
    }

    std::atomic<bool> isAway = false;
    std::atomic<bool> refusesStuck = true; ///< The message "stuck".
    Waitable<int> refusals;
    Waitable<int> deliveries;

private:
    Response send(const OutgoingMessage &message, std::stop_token)
    {
        if (isAway || (refusesStuck && message.value("template") == "stuck")) {
            ++refusals;
            return PipelineHarness::failed(MessageStatus::Queued, u"away"_s);
        }
        const std::lock_guard lock(m_mutex);
        m_delivered << message.value("template");
        ++deliveries;
        return PipelineHarness::sent();
    }

    mutable std::mutex m_mutex;
    QByteArrayList m_delivered;

public:
    PipelineHarness pipeline{{kafkaListenerDescriptor()}}; ///< Last, because it calls send().
};

} // namespace millrace::test
