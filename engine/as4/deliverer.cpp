// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/deliverer.h"

#include "engine/base/literals.h"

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

} // namespace

void Deliverer::attach(Consumer consumer)
{
    const TransferTable::Lock lock = m_table.lock();
    const ChannelId id = consumer.channelId;
    m_consumers.insert_or_assign(id, std::move(consumer));
    for (const auto &[profile, lane] : m_table.lanes(Direction::Inbound)) {
        for (const auto &[transferId, transfer] : lane)
            transfer->postponedUntil = 0;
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
            || !m_table.isIdle(*next))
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
    const bool owesReceipt = !record.groupId.isEmpty() && agreement.wantsReceipt(record.groupId);
    const bool isRefused = message && !delivered && owesReceipt && !consumer.canStore(*message);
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
    if (!delivered)
        return delivered.error();

    change.record.channelId = consumer.channelId;
    change.record.channelMessageId = *delivered;
    change.note("SOURCE_DELIVERED",
                u"Message %1 of the channel %2"_s.arg(*delivered).arg(consumer.channelName));
    if (owesReceipt)
        m_inbound.queueReceipt(change);
    change.finish(TransferState::Delivered, agreement, m_options);
    if (const Result<void> stored = m_table.commit(std::move(change)); !stored)
        return stored;
    lock.unlock();
    consumer.forget(record.token);
    return {};
}

} // namespace millrace::as4
