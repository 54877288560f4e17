// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/check.h"
#include "tests/support/wait.h"

#include <QByteArrayList>

#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>

namespace millrace::test {

/// librdkafka's mock cluster on loopback, and clients that share no code with the
/// connectors. A failure aborts. Use it from one thread.
class MockKafka
{
public:
    static constexpr int16_t produceRequest = 0;
    static constexpr int16_t fetchRequest = 1;
    static constexpr int16_t commitRequest = 8;

    explicit MockKafka(int brokers = 1)
        : m_host(newClient(RD_KAFKA_PRODUCER, {})),
          m_cluster(rd_kafka_mock_cluster_new(m_host.get(), brokers), rd_kafka_mock_cluster_destroy)
    {}

    rd_kafka_mock_cluster_t *cluster() const { return m_cluster.get(); }
    QByteArray servers() const { return rd_kafka_mock_cluster_bootstraps(cluster()); }

    void createTopic(const char *topic, int partitions = 1)
    {
        MILLRACE_CHECK(!rd_kafka_mock_topic_create(cluster(), topic, partitions, 1));
    }

    /// Writes records with the key "k" and the header "h: v". A null value is a tombstone.
    void put(const char *topic, const QByteArrayList &values, int partition = 0)
    {
        const Handle producer = newClient(RD_KAFKA_PRODUCER, {{"bootstrap.servers", servers()}});
        for (const QByteArray &value : values) {
            MILLRACE_CHECK(!rd_kafka_producev(
                producer.get(), RD_KAFKA_VTYPE_TOPIC, topic, RD_KAFKA_VTYPE_PARTITION, partition,
                RD_KAFKA_VTYPE_KEY, "k", size_t(1), RD_KAFKA_VTYPE_HEADER, "h", "v", ssize_t(1),
                RD_KAFKA_VTYPE_VALUE, value.isNull() ? nullptr : value.constData(),
                size_t(value.size()), RD_KAFKA_VTYPE_END));
        }
        MILLRACE_CHECK(!rd_kafka_flush(producer.get(), pollTimeoutMs));
    }

    /// Writes a record with more headers than librdkafka reads.
    void putWithUnreadableHeaders(const char *topic, const QByteArray &value)
    {
        const Handle producer = newClient(RD_KAFKA_PRODUCER, {{"bootstrap.servers", servers()}});
        rd_kafka_headers_t *headers = rd_kafka_headers_new(0);
        for (int i = 0; i <= 100'000; ++i)
            rd_kafka_header_add(headers, "h", 1, "", 0);
        MILLRACE_CHECK(!rd_kafka_producev(
            producer.get(), RD_KAFKA_VTYPE_TOPIC, topic, RD_KAFKA_VTYPE_HEADERS, headers,
            RD_KAFKA_VTYPE_VALUE, value.constData(), size_t(value.size()), RD_KAFKA_VTYPE_END));
        MILLRACE_CHECK(!rd_kafka_flush(producer.get(), pollTimeoutMs));
    }

    /// Returns all records of a partition as "key|name=value,…|value". A missing key is "null".
    QByteArrayList records(const char *topic, int partition = 0)
    {
        const Handle consumer = member("reader");
        rd_kafka_assign(consumer.get(), at(topic, partition, RD_KAFKA_OFFSET_BEGINNING).get());
        for (QByteArrayList all;;) {
            const std::unique_ptr<rd_kafka_message_t, void (*)(rd_kafka_message_t *)> message(
                rd_kafka_consumer_poll(consumer.get(), pollTimeoutMs), rd_kafka_message_destroy);
            MILLRACE_CHECK(message);
            if (message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF)
                return all;
            MILLRACE_CHECK(!message->err);
            all << textOf(*message);
        }
    }

    /// Returns the offset at which `group` would continue, or a negative number.
    qint64 committed(const char *group, const char *topic, int partition = 0)
    {
        const List list = at(topic, partition, RD_KAFKA_OFFSET_INVALID);
        MILLRACE_CHECK(!rd_kafka_committed(member(group).get(), list.get(), pollTimeoutMs));
        return list->elems[0].offset;
    }

    /// Sets that offset, for a group that has never had a member.
    void commit(const char *group, const char *topic, int partition, qint64 offset)
    {
        MILLRACE_CHECK(
            !rd_kafka_commit(member(group).get(), at(topic, partition, offset).get(), 0));
    }

private:
    using Handle = std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t *)>;
    using List = std::unique_ptr<rd_kafka_topic_partition_list_t,
                                 void (*)(rd_kafka_topic_partition_list_t *)>;

    static Handle newClient(rd_kafka_type_t type,
                            const std::map<QByteArray, QByteArray> &properties)
    {
        rd_kafka_conf_t *conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "log_level", "0", nullptr, 0);
        for (const auto &[name, value] : properties)
            rd_kafka_conf_set(conf, name.constData(), value.constData(), nullptr, 0);
        return {rd_kafka_new(type, conf, nullptr, 0), rd_kafka_destroy};
    }

    Handle member(const char *group) const
    {
        return newClient(RD_KAFKA_CONSUMER,
                         {{"bootstrap.servers", servers()},
                          {"group.id", group},
                          {"enable.auto.commit", "false"},
                          {"enable.partition.eof", "true"},
                          {"fetch.wait.max.ms", "10"}});
    }

    static List at(const char *topic, int partition, qint64 offset)
    {
        List list(rd_kafka_topic_partition_list_new(1), rd_kafka_topic_partition_list_destroy);
        rd_kafka_topic_partition_list_add(list.get(), topic, partition)->offset = offset;
        return list;
    }

    static QByteArray textOf(const rd_kafka_message_t &message)
    {
        const auto bytes = [](const void *data, size_t size) {
            return QByteArray(static_cast<const char *>(data), qsizetype(size));
        };
        QByteArrayList pairs;
        if (rd_kafka_headers_t *headers = nullptr; !rd_kafka_message_headers(&message, &headers)) {
            const char *name = nullptr;
            const void *value = nullptr;
            for (size_t i = 0, size = 0; !rd_kafka_header_get_all(headers, i, &name, &value, &size);
                 ++i)
                pairs << QByteArray(name) + '=' + bytes(value, size);
        }
        const QByteArray key = message.key ? bytes(message.key, message.key_len) : "null";
        return key + '|' + pairs.join(',') + '|' + bytes(message.payload, message.len);
    }

    Handle m_host;
    std::unique_ptr<rd_kafka_mock_cluster_t, void (*)(rd_kafka_mock_cluster_t *)> m_cluster;
};

} // namespace millrace::test
