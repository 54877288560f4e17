// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/net/amqp/message_codec.h"
#include "engine/publisher/dispatcher.h"
#include "tests/support/wait.h"

namespace millrace::test {

/// Stands in for the AMQP client and its broker, and records what a publisher does. Like the
/// embedded broker, it takes nothing more from a client after a failure. Thread-safe.
class FakeBroker
{
public:
    using Kind = amqp::SendOutcome::Kind;
    /// Decides the outcome of a message, on the dispatcher's thread. It may block.
    using Judge = std::function<Kind(const QByteArray &body, const std::stop_token &stop)>;

    struct Record
    {
        QByteArrayList bodies; ///< Of the accepted messages.
        std::vector<AmqpMessage> messages; ///< Those accepted, with `to` set to their address.
        std::vector<AmqpMessage> transmitted; ///< All that were judged.
        QList<int> batchSizes;
        QList<int> pauses; ///< In seconds, while the broker was online.
        int connections = 0;
        QString password;
    };

    /// Returns options with which a retry happens as soon as the broker is online.
    publisher::PublisherOptions options()
    {
        const auto connect =
            [this](const publisher::Connection &connection,
                   const std::stop_token &) -> Result<std::unique_ptr<amqp::Client>> {
            if (!isOnline)
                return Error{ErrorCode::Io, u"connection refused"_s};
            const std::lock_guard lock(m_mutex);
            ++m_record.connections;
            m_record.password = connection.password.value_or(QString());
            return std::unique_ptr<amqp::Client>(std::make_unique<Client>(*this));
        };
        const auto pause = [this](std::chrono::milliseconds duration, std::stop_token stop) {
            if (isOnline) {
                const std::lock_guard lock(m_mutex);
                m_record.pauses << int(duration.count() / 1000);
            }
            isOnline.waitFor(true, std::move(stop));
        };
        return {.connect = connect, .pause = pause};
    }

    void judgeWith(Judge judge)
    {
        const std::lock_guard lock(m_mutex);
        m_judge = std::move(judge);
    }
    Record record() const
    {
        const std::lock_guard lock(m_mutex);
        return m_record;
    }

    Waitable<bool> isOnline{true};
    /// Senders for this destination are refused.
    static inline const QString forbidden = u"client.forbidden"_s;

private:
    class Client final : public amqp::Client
    {
    public:
        explicit Client(FakeBroker &broker) : m_broker(broker) {}

        bool isConnected() const override { return m_broker.isOnline && !m_isLost; }
        Result<LinkId> openSender(const amqp::SenderOptions &options,
                                  const std::stop_token &) override
        {
            if (options.destination.name == forbidden || !options.isOrdered
                || options.deduplicationName.isEmpty())
                return Error{ErrorCode::Invalid, u"not allowed"_s};
            m_addresses << options.destination.address();
            return m_addresses.size() - 1;
        }
        std::vector<amqp::SendOutcome> send(const std::vector<Outgoing> &messages,
                                            const std::stop_token &stop) override
        {
            Record &record = m_broker.m_record;
            std::unique_lock lock(m_broker.m_mutex);
            record.batchSizes << int(messages.size());
            const Judge judge = m_broker.m_judge;
            std::vector<amqp::SendOutcome> outcomes;
            for (const Outgoing &outgoing : messages) {
                if (m_isLost || m_hasRefused) {
                    outcomes.push_back({m_isLost ? Kind::Unknown : Kind::Released, u"later"_s});
                    continue;
                }
                AmqpMessage message = *amqp::decodeMessage(outgoing.encoded);
                message.to = m_addresses.at(outgoing.sender);
                lock.unlock();
                const Kind kind = judge ? judge(message.body, stop) : Kind::Accepted;
                lock.lock();
                record.transmitted.push_back(message);
                if (kind == Kind::Accepted) {
                    record.bodies << message.body;
                    record.messages.push_back(message);
                }
                m_isLost = kind == Kind::Unknown;
                m_hasRefused = kind != Kind::Accepted;
                outcomes.push_back({kind, u"secret trouble"_s});
            }
            return outcomes;
        }
        Result<LinkId> openReceiver(const amqp::ReceiverOptions &, const std::stop_token &) override
        {
            return Error{};
        }
        Result<amqp::Received> receive(LinkId, const std::stop_token &) override { return Error{}; }
        Result<void> settle(qint64, amqp::Settlement, const QString &,
                            const std::stop_token &) override
        {
            return Error{};
        }

    private:
        FakeBroker &m_broker;
        QStringList m_addresses;
        bool m_isLost = false;
        bool m_hasRefused = false;
    };

    mutable std::mutex m_mutex;
    Record m_record;
    Judge m_judge;
};

/// Returns the numbers from `first` to `last` as text.
inline QByteArrayList numbered(int first, int last)
{
    QByteArrayList texts;
    for (int i = first; i <= last; ++i)
        texts << QByteArray::number(i);
    return texts;
}

} // namespace millrace::test
