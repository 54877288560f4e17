// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/pusher.h"

#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"

namespace millrace::as4 {

void Pusher::plan(Jobs &jobs)
{
    const Timestamp now = m_options.now();
    for (const auto &[profile, lane] : m_table.lanes(Direction::Outbound)) {
        const Result<Agreement> agreement = Agreement::named(m_options, profile,
                                                             Direction::Outbound);
        if (!agreement || agreement->profile.binding != Binding::Push)
            continue;
        // A message that had to be repeated holds up the others until its receipt has come.
        const auto first = std::ranges::find_if(lane, [](const auto &entry) {
            const Record &each = entry.second->record;
            return each.state != TransferState::WaitingForReceipt || each.missingReceipts > 0;
        });
        if (first == lane.end())
            continue;
        TransferTable::Active &transfer = *first->second;
        const Record &record = transfer.record;
        if (!record.isTransmitting() || std::max(record.due, transfer.postponedUntil) > now)
            continue;
        // One request is enough to learn whether the partner is back.
        const qint64 limit = record.failures > 0 ? 1 : agreement->profile.maxParallelFragments;
        for (auto &[number, fragment] : transfer.fragments) {
            if (qint64(m_table.jobCount(record.id)) >= limit)
                break;
            if (fragment.state != FragmentState::Ready || fragment.claimedUntil > now)
                continue;
            fragment.claimedUntil = neverExpires;
            jobs.push_back(m_table.newJob(
                record.id, std::bind_front(&Pusher::push, this, record, number, *agreement)));
        }
    }
}

Result<void> Pusher::push(const Record &record, qint64 number, const Agreement &agreement,
                          const std::stop_token &stop)
{
    const Result<Packed> packed = m_outbound.packForSending(record, number, agreement, stop);
    const Result<Answer> answer = packed
        ? Answer::to(packed->package, maxSignalBytes, agreement, m_options, stop)
        : packed.error();

    const TransferTable::Lock lock = m_table.lock();
    TransferTable::Active *transfer = m_outbound.unchanged(record);
    if (!transfer || !transfer->record.isTransmitting()
        || transfer->fragments.at(number).state != FragmentState::Ready)
        return {};
    transfer->fragments.at(number).claimedUntil = 0;
    Change change{transfer->record};
    if (!answer) {
        const ErrorCode code = answer.error().code;
        if (code != ErrorCode::Invalid && code != ErrorCode::Corrupt)
            return answer.error();
        m_outbound.fail(change, agreement, answer.error().message);
    } else if (const Result<void> applied = applyAnswer(change, number, agreement, *packed,
                                                        *answer);
               !applied) {
        return applied;
    }
    if (change.events.empty())
        return {};
    const bool isFragmentSent = record.group && change.fragments.contains(number);
    const Result<void> stored = m_table.commit(std::move(change));
    if (stored && isFragmentSent)
        m_options.spool.remove(record.fragmentName(number));
    return stored;
}

Result<void> Pusher::applyAnswer(Change &change, qint64 number, const Agreement &agreement,
                                 const Packed &sent, const Answer &answer) const
{
    const bool isFragment = change.record.group.has_value();
    const qint64 eventNumber = isFragment ? number : 0;
    const QByteArray envelope = answer.message ? answer.message->envelope() : QByteArray();
    const auto refuse = [&](const char *event, const QString &problem) {
        change.noteError(event, problem, eventNumber).envelope = envelope;
        m_outbound.fail(change, agreement, problem);
        return Result<void>();
    };
    const Signal *signal = answer.message && answer.message->header().signal
        ? &*answer.message->header().signal
        : nullptr;
    if (answer.kind == Answer::Kind::Refused) {
        change
            .noteError(isFragment ? "FRAGMENT_FAILED" : "ERROR_RECEIVED", answer.problem,
                       eventNumber)
            .envelope = envelope;
        m_outbound.applyRefusal(change, agreement, answer.problem,
                                signal ? failureIn(*signal) : nullptr);
        return {};
    }
    if (answer.kind == Answer::Kind::Unavailable) {
        retryLater(change, eventNumber, agreement, answer.problem, answer.notBefore);
        return {};
    }

    const Policy::Receipts &receipts = agreement.policy.receipts;
    const bool wantsReceipt = isFragment ? agreement.wantsFragmentReceipts() : receipts.enabled;
    const bool hasReceipt = wantsReceipt && signal && signal->receipt;
    if (wantsReceipt && !hasReceipt && (isFragment || receipts.reply == ReplyPattern::Response)) {
        const QString problem = answer.problem.isEmpty() ? u"The response has no receipt"_s
                                                         : answer.problem;
        retryLater(change, eventNumber, agreement, faultText({EbmsCode::MissingReceipt, problem}));
        return {};
    }
    if (hasReceipt) {
        ASSIGN_OR_RETURN(const Protection protection,
                         agreement.protection(m_options, Agreement::Purpose::Receipt));
        if (const auto verified = answer.message->verify(protection); !verified)
            return refuse("RECEIPT_INVALID",
                          faultText({EbmsCode::InvalidReceipt, verified.error().message}));
    }
    if (hasReceipt && isFragment) {
        const auto valid = checkReceipt(*signal, Outbound::messageIdOf(change.record, number),
                                        {sent.references}, agreement.policy);
        if (!valid)
            return refuse("RECEIPT_INVALID", faultText(valid.error()));
    }

    const QString warning = signal && !signal->errors.empty() ? signal->errors.front().text()
                                                              : QString();
    change.note(isFragment ? "FRAGMENT_SENT" : "MESSAGE_SENT", warning, eventNumber).envelope =
        isFragment ? sent.envelope : QByteArray();
    if (hasReceipt && isFragment)
        change.note("FRAGMENT_ACKNOWLEDGED", {}, number).envelope = envelope;
    m_outbound.markSent(change, agreement, number);
    if (hasReceipt && !isFragment)
        m_outbound.applyReceipt(change, agreement, *answer.message);
    return {};
}

void Pusher::retryLater(Change &change, qint64 number, const Agreement &agreement,
                        const QString &problem, Timestamp notBefore) const
{
    Record &record = change.record;
    const Timestamp now = m_options.now();
    if (record.due <= now) { // Otherwise a parallel request has already counted this outage.
        if (++record.failures > agreement.policy.retry.count)
            return m_outbound.fail(change, agreement, problem);
        record.due = now + agreement.retryDelay(record.failures);
    } else if (notBefore <= record.due) {
        return;
    }
    record.due = std::max(record.due, notBefore);
    change.noteError(number > 0 ? "FRAGMENT_RETRY" : "MESSAGE_RETRY", problem, number);
}

} // namespace millrace::as4
