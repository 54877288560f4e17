// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/deliverer.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <QScopeGuard>

namespace millrace::as4 {

namespace {

// Distinguishes a damaged payload from a damaged database, which the channel reports alike.
bool isDamaged(const Result<UserMessage> &message)
{
    return !message || std::ranges::any_of(message->payloads, [](const Payload &payload) {
        const Result<void> read = payload.content.copyTo([](auto) { return Result<void>(); });
        return !read && read.error().code == ErrorCode::Corrupt;
    });
}

// Returns nothing if the error is not about the message, which then waits as long as it takes.
std::optional<qint64> retriesAfter(const Error &error, const Policy &policy)
{
    constexpr qint64 maxRetriesOfRefusal = 3;
    if (error.code == ErrorCode::Invalid || error.code == ErrorCode::Script
        || error.code == ErrorCode::Exhausted)
        return std::min(policy.retry.count, maxRetriesOfRefusal);
    return std::nullopt;
}

} // namespace

void Deliverer::attach(Consumer consumer)
{
    const TransferTable::Lock lock = m_table.lock();
    const ChannelId id = consumer.channelId;
    m_consumers.insert_or_assign(id, std::move(consumer));
    for (const auto &[profile, lane] : m_table.lanes(Direction::Inbound)) {
        for (const auto &[transferId, transfer] : lane) {
            transfer->postponedUntil = 0;
            if (transfer->record.state == TransferState::WaitingForChannel)
                transfer->record.due = 0;
        }
    }
    m_table.wake();
}

void Deliverer::detach(const ChannelId &channelId)
{
    TransferTable::Lock lock = m_table.lock();
    m_consumers.erase(channelId);
    m_delivered.wait(lock, [&] { return !m_delivering.contains(channelId); });
}

const Consumer *Deliverer::consumerOf(const Agreement &agreement) const
{
    for (const auto &[id, consumer] : m_consumers) {
        if (agreement.isServedBy(consumer))
            return &consumer;
    }
    return nullptr;
}

void Deliverer::plan(Jobs &jobs)
{
    for (const auto &[profile, lane] : m_table.lanes(Direction::Inbound)) {
        const TransferTable::Active *next = nullptr;
        for (const auto &[id, transfer] : lane) {
            const qint64 position = transfer->record.position;
            if (position > 0 && (!next || position < next->record.position))
                next = transfer;
        }
        if (!next || next->record.state != TransferState::WaitingForChannel
            || !m_table.isIdle(*next) || next->record.due > m_options.now())
            continue;
        const Result<Agreement> agreement = Agreement::named(m_options, profile,
                                                             Direction::Inbound);
        if (agreement && consumerOf(*agreement))
            jobs.push_back(m_table.newJob(
                next->record.id,
                std::bind_front(&Deliverer::deliver, this, next->record, *agreement)));
    }
}

Result<void> Deliverer::deliver(const Record &record, const Agreement &agreement,
                                const std::stop_token &stop)
{
    TransferTable::Lock lock = m_table.lock();
    const Consumer *attached = consumerOf(agreement);
    if (!attached || stop.stop_requested())
        return {};
    const bool mustSendReceipt = !record.groupId.isEmpty() && agreement.wantsReceipt(record.groupId)
        && record.channelId.isEmpty(); // Otherwise it was acknowledged when it was set aside.
    if (record.header.isTest()) {
        Change change{m_table.active(record.id)->record};
        change.note("TEST_RECEIVED");
        if (mustSendReceipt)
            m_inbound.queueReceipt(change);
        finish(change, TransferState::Acknowledged, agreement);
        return m_table.commit(std::move(change));
    }
    const Consumer consumer = *attached;
    const auto entry = m_delivering.insert(consumer.channelId);
    const auto leave = qScopeGuard([&] {
        if (!lock.owns_lock())
            lock.lock();
        m_delivering.erase(entry);
        m_delivered.notify_all();
    });
    lock.unlock();
    const Result<UserMessage> message = record.openMessage(m_options.spool);
    const Result<MessageId> delivered = message
        ? consumer.deliver({record.token, record.id, record.profile, *message})
        : message.error();
    const bool isLost = !delivered && delivered.error().code == ErrorCode::Corrupt
        && isDamaged(message);
    const bool isRefused = message && !delivered && mustSendReceipt && !consumer.canStore(*message);
    lock.lock();
    Change change{m_table.active(record.id)->record};
    // A partner that has its receipt has no copy, so only a payload that is gone is given up then.
    if (isLost || isRefused) {
        change.record.messageKey.clear(); // The partner can send it again.
        m_inbound.reject(change, agreement,
                         isLost
                             ? Fault{EbmsCode::DeliveryFailure, u"The stored payload is damaged"_s}
                             : Inbound::unstorableFault(),
                         Inbound::Reporting::Push);
        return m_table.commit(std::move(change));
    }
    if (!delivered) {
        const std::optional<qint64> retries = retriesAfter(delivered.error(), agreement.policy);
        if (!message || !retries)
            return delivered.error();
        change.noteError("DELIVERY_REFUSED", delivered.error().message);
        if (++change.record.failures <= *retries) {
            change.record.due = m_options.now() + agreement.retryDelay(change.record.failures);
        } else {
            if (mustSendReceipt) // The partner would hold back its later messages.
                m_inbound.queueReceipt(change);
            setAside(change, agreement, consumer);
        }
        return m_table.commit(std::move(change));
    }

    change.record.channelId = consumer.channelId;
    change.record.channelMessageId = *delivered;
    change.note("SOURCE_DELIVERED",
                u"Message %1 of the channel %2"_s.arg(*delivered).arg(consumer.channelName));
    if (mustSendReceipt)
        m_inbound.queueReceipt(change);
    finish(change, TransferState::Delivered, agreement);
    RETURN_IF_ERROR(m_table.commit(std::move(change)));
    lock.unlock();
    consumer.forget(record.token);
    return {};
}

// A delivery ends all errors but that of the receipt, which may have been tried first.
void Deliverer::finish(Change &change, TransferState state, const Agreement &agreement) const
{
    const bool mayLackReceipt = !change.record.error.isEmpty() && change.record.receiptEvent == 0;
    change.finish(state, agreement, m_options);
    const auto events = mayLackReceipt ? m_table.store().events(change.record.id)
                                       : std::vector<Event>();
    for (const Event &event : events ? *events : std::vector<Event>()) {
        if (event.isError && event.name.startsWith(u"RECEIPT_"))
            change.record.error = event.detail;
    }
}

void Deliverer::setAside(Change &change, const Agreement &agreement, const Consumer &consumer) const
{
    const QString problem = change.record.error;
    change.record.channelId = consumer.channelId;
    change.noteError("TRANSFER_FAILED", problem);
    change.notify(agreement, &Policy::Notify::errors);
    change.finish(TransferState::Failed, agreement, m_options);
    Log::error("as4", u"The channel keeps refusing a message, which can be resubmitted"_s,
               {{"transfer", QString::number(change.record.id)},
                {"profile", change.record.profile},
                Log::confidential("reason", problem)});
}

} // namespace millrace::as4
