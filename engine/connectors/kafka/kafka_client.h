// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/call_watch.h"
#include "engine/connectors/kafka/kafka_record.h"
#include "engine/connectors/kafka/kafka_settings.h"

#include <librdkafka/rdkafka.h>

#include <functional>
#include <mutex>

namespace millrace::kafka {

/// Owns an object of librdkafka.
template<typename T>
using Owned = std::unique_ptr<T, void (*)(T *)>;

using Positions = std::vector<Position>;
using PartitionList = rd_kafka_topic_partition_list_t;
Owned<PartitionList> listOf(const Positions &positions);
Positions positionsOf(const PartitionList &list);

/// A handle of librdkafka, with the login, TLS and the workspace's gate applied to all of its
/// connections. Use it from one thread at a time. librdkafka runs its own threads until close().
class Client
{
public:
    Client() = default;
    ~Client() { close(); }
    Q_DISABLE_COPY_MOVE(Client)

    /// Sets the callbacks of a producer or consumer. They can use ownerOf().
    using Configure = std::function<void(rd_kafka_conf_t *)>;
    /// Creates the handle, which connects in the background. The tuning of `settings` overrides
    /// `properties`. Fails with Invalid, or with Unsupported for TLS settings that librdkafka
    /// lacks. The sockets are added to CallWatch::current(), if there is one.
    Result<void> open(rd_kafka_type_t type, const ClientSettings &settings, Properties properties,
                      void *owner = nullptr, const Configure &configure = {});
    /// Shuts all connections down, and waits for librdkafka's threads.
    void close();

    /// Returns null unless the client is open.
    rd_kafka_t *handle() const { return m_handle; }
    /// Returns the `owner` that was passed to open(), given the argument of a callback.
    static void *ownerOf(void *opaque) { return static_cast<Client *>(opaque)->m_owner; }

    /// Asks a broker about `topic`, or only about the cluster if that is empty. Fails as error()
    /// says, also if there is no such topic.
    Result<Owned<const rd_kafka_metadata_t>> metadata(const QString &topic,
                                                      std::chrono::milliseconds timeout);

    /// Returns the partitions of `topic`, without offsets. Fails like metadata().
    Result<Positions> partitionsOf(const QString &topic, std::chrono::milliseconds timeout);

    enum class Edge { Oldest = RD_KAFKA_OFFSET_BEGINNING, End = RD_KAFKA_OFFSET_END };
    /// Asks the leaders of all `partitions` at once, and returns the same list with those offsets.
    Result<Positions> offsetsAt(Edge edge, Positions partitions, std::chrono::milliseconds timeout);

    /// Returns whether a connection has failed since forgetConnectionError(). Such failures are
    /// noticed while the handle is polled.
    bool hasConnectionError() const;
    /// Returns whether every known broker has failed, or one has refused the login.
    bool isCutOff() const;
    void forgetConnectionError();
    /// Returns an Io error that describes `code`, with the last failure of a connection.
    Error error(rd_kafka_resp_err_t code) const;

private:
    struct Callbacks;

    ClientSettings m_settings; ///< Constant while open.
    std::shared_ptr<CallWatch> m_watch; ///< Likewise.
    void *m_owner = nullptr;
    rd_kafka_t *m_handle = nullptr;

    mutable std::mutex m_mutex; ///< Guards the members below.
    QString m_connectionError;
    QString m_refusalOfGate;
    bool m_isCutOff = false;
};

/// Fails with Unsupported if `config` asks for something that librdkafka cannot enforce.
Result<void> checkTlsSupport(const TlsConfig &config);

} // namespace millrace::kafka
