// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/outbox.h"

#include "engine/as4/receipts.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <algorithm>
#include <ranges>

namespace millrace::as4 {

namespace {

constexpr qint64 localRetryDelay = 5000;
constexpr qint64 notificationLifetime = qint64(30) * 24 * 3'600'000;

std::optional<qint64> retryUnless(const Result<void> &done)
{
    return done ? std::nullopt : std::optional(localRetryDelay);
}

// For such an inbound transfer, only the receipt can still fail.
bool hasArrived(const Transfer &transfer)
{
    return transfer.state == TransferState::Delivered || transfer.state == TransferState::Duplicate
        || transfer.state == TransferState::Acknowledged;
}

bool hasFailedReceipt(const Transfer &transfer)
{
    return hasArrived(transfer) && !transfer.error.isEmpty();
}

} // namespace

void Outbox::plan(Jobs &jobs)
{
    for (const auto &[lane, items] : m_table.outbox()) {
        Attempts &attempts = m_attempts[lane];
        if (attempts.due <= m_options.now() && !std::exchange(attempts.isBusy, true))
            jobs.push_back(std::bind_front(&Outbox::run, this, items.front(), attempts.failures));
    }
}

qint64 Outbox::retryNow()
{
    for (auto &[lane, attempts] : m_attempts)
        attempts.due = 0;
    qint64 count = 0;
    for (const auto &[lane, items] : m_table.outbox())
        count += std::ssize(items);
    return count;
}

Result<void> Outbox::queueFailedReceipts(const QString &profile)
{
    constexpr int newest = 1000; // Records are kept for years, but a partner waits only for hours.
    ASSIGN_OR_RETURN(const std::vector<Transfer> transfers,
                     m_table.store().transfers(
                         {.direction = Direction::Inbound, .profile = profile, .limit = newest}));
    for (const Transfer &transfer : transfers | std::views::reverse) {
        if (!hasFailedReceipt(transfer) || isWaitingReceipt(transfer))
            continue;
        ASSIGN_OR_RETURN(Record record, m_table.get(transfer.id));
        // A receipt can repeat the message's header, which is not for another partner.
        const Result<Agreement> agreement = Agreement::named(m_options, transfer.profile,
                                                             Direction::Inbound);
        if (!agreement || agreement->profile.partner.id != record.header.from.id)
            continue;
        Change change{std::move(record)};
        change.outbox.push_back({OutboxItem::Kind::Receipt, transfer.profile});
        RETURN_IF_ERROR(m_table.commit(std::move(change)));
    }
    return {};
}

bool Outbox::isWaitingReceipt(const Transfer &transfer) const
{
    const auto items = m_table.outbox().find({OutboxItem::Kind::Receipt, transfer.profile});
    return items != m_table.outbox().end()
        && std::ranges::contains(items->second, transfer.id, &OutboxItem::transfer);
}

void Outbox::setDueOfReceipt(Transfer &transfer) const
{
    const auto attempts = m_attempts.find({OutboxItem::Kind::Receipt, transfer.profile});
    if (hasArrived(transfer) && attempts != m_attempts.end() && isWaitingReceipt(transfer))
        transfer.due = attempts->second.due;
}

void Outbox::run(const OutboxItem &item, qint64 failures, const std::stop_token &stop)
{
    const std::optional<qint64> delay = item.kind == OutboxItem::Kind::Notification
        ? sendNotification(item, failures, stop)
        : sendSignal(item, failures, stop);
    const TransferTable::Lock lock = m_table.lock();
    m_attempts[{item.kind, item.target}] = delay ? Attempts{m_options.now() + *delay, failures + 1}
                                                 : Attempts();
    m_table.wake();
}

std::optional<qint64> Outbox::sendNotification(const OutboxItem &item, qint64 failures,
                                               const std::stop_token &stop)
{
    const Result<void> sent = m_options.notify(item.target, item.content, stop);
    if (!sent) {
        const bool isTooOld = item.created + notificationLifetime < m_options.now();
        if ((failures == 0 || isTooOld) && !stop.stop_requested()) {
            Log::warning("as4",
                         isTooOld ? u"A notification was discarded after 30 days"_s
                                  : u"A notification cannot be sent yet"_s,
                         {{"transfer", QString::number(item.transfer)}, Log::reason(sent.error())});
        }
        if (!isTooOld || stop.stop_requested())
            return localRetryDelay;
    }
    const TransferTable::Lock lock = m_table.lock();
    return retryUnless(m_table.dropOutboxItem({item.kind, item.target}));
}

Result<Packed> Outbox::packItem(const OutboxItem &item, const Agreement &agreement)
{
    if (item.kind == OutboxItem::Kind::Error) {
        const Result<Message, Fault> error = readEnvelope(item.content);
        if (!error)
            return Error(error.error());
        return packSignal(*error->signal, agreement, m_options);
    }
    const TransferTable::Lock lock = m_table.lock();
    ASSIGN_OR_RETURN(const Record record, m_table.get(item.transfer));
    return packSignal(receiptFor(record, agreement.policy), agreement, m_options);
}

std::optional<qint64> Outbox::sendSignal(const OutboxItem &item, qint64 failures,
                                         const std::stop_token &stop)
{
    const TransferTable::OutboxLane lane{item.kind, item.target};
    const Result<Agreement> agreement = Agreement::named(m_options, item.target,
                                                         Direction::Inbound);
    const Result<Packed> packed = agreement ? packItem(item, *agreement) : agreement.error();
    const Result<Answer> answer = packed
        ? Answer::to(packed->package, maxSignalBytes, *agreement, m_options, stop)
        : packed.error();
    if (!answer && stop.stop_requested())
        return 0;

    const TransferTable::Lock lock = m_table.lock();
    const Result<Record> record = m_table.get(item.transfer);
    if (!record && record.error().code != ErrorCode::NotFound
        && record.error().code != ErrorCode::Corrupt)
        return localRetryDelay;
    if (!record || !agreement)
        return retryUnless(m_table.dropOutboxItem(lane));
    Change change{*record};
    const bool isReceipt = item.kind == OutboxItem::Kind::Receipt;
    if (answer && answer->kind == Answer::Kind::Accepted) {
        // The receipts for replays add nothing to the record.
        if (isReceipt && record->receiptEvent != 0 && !hasFailedReceipt(*record)) {
            m_puller.pullNow(item.target);
            return retryUnless(m_table.dropOutboxItem(lane));
        }
        change.note(isReceipt ? "RECEIPT_SENT" : "ERROR_SENT").envelope = packed->envelope;
        if (isReceipt) {
            change.events.back().isReceipt = true;
            if (hasArrived(*record))
                change.record.error.clear();
            change.notify(*agreement, &Policy::Notify::receipt);
        }
        m_puller.pullNow(item.target); // The partner may have held back its next message.
        return retryUnless(m_table.commit(std::move(change), lane));
    }

    const QString problem = answer ? answer->problem : answer.error().message;
    const bool mayPass = !answer || answer->kind == Answer::Kind::Unavailable;
    const bool isRetried = mayPass && failures < agreement->policy.retry.count;
    if (isReceipt)
        change.noteError(isRetried ? "RECEIPT_RETRY" : "RECEIPT_FAILED", problem);
    else
        change.note(isRetried ? "ERROR_RETRY" : "ERROR_FAILED", problem).isError = true;
    if (isRetried) {
        (void)m_table.commit(std::move(change)); // Only the event would be lost.
        return std::max(agreement->retryDelay(failures + 1),
                        answer ? answer->notBefore - m_options.now() : 0);
    }
    change.notify(*agreement, &Policy::Notify::errors);
    return retryUnless(m_table.commit(std::move(change), lane));
}

} // namespace millrace::as4
