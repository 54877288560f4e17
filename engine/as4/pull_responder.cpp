// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/pull_responder.h"

#include "engine/base/literals.h"
#include "engine/store/config/sql_configuration_store.h"
#include "engine/store/spool/spool.h"

#include <variant>

namespace millrace::as4 {

namespace {

constexpr qint64 leaseMilliseconds = 5 * 60'000;
constexpr qint64 maxRequestAge = 5 * 60'000;

bool selects(const QString &wanted, const QString &actual)
{
    return wanted.isEmpty() || wanted == actual;
}

bool selects(const Party &wanted, const Party &actual)
{
    return selects(wanted.id, actual.id) && selects(wanted.type, actual.type)
        && selects(wanted.role, actual.role);
}

bool selects(const PullRequest &pull, const Record &record)
{
    const UserMessage &message = record.header;
    const auto isPresent = [&](const Property &property) {
        return std::ranges::count(message.properties, property) > 0;
    };
    return selects(pull.groupId, record.groupId)
        && selects(pull.refToMessageId, message.refToMessageId)
        && selects(pull.conversationId, message.conversationId)
        && selects(pull.agreement, message.agreement) && selects(pull.service, message.service)
        && selects(pull.action, message.action) && selects(pull.from, message.from)
        && selects(pull.to, message.to) && std::ranges::all_of(pull.properties, isPresent);
}

qint64 wantedNumber(const PullRequest &pull)
{
    return pull.groupId.isEmpty() ? 0 : pull.fragment;
}

} // namespace

Result<std::monostate, Fault> PullResponder::respond(Incoming &incoming, const Consumer &consumer,
                                                     const Request &request)
{
    ASSIGN_OR_RETURN(const auto authorized, authorize(incoming, consumer));
    const Signal &signal = *incoming.header().signal;
    TransferTable::Lock lock = m_table.lock();
    if (!isFresh(signal, authorized.singleUseIds))
        return Fault(EbmsCode::FailedAuthentication,
                     u"The pull request was repeated, or its time is more than 5 minutes off"_s);

    // An earlier run may have served this request. A partner whose clock is slow just asks again.
    const Result<bool> isNew = isNewSinceStart(authorized);
    if (!isNew)
        return Fault(isNew.error());
    if (!*isNew)
        return Fault(EbmsCode::EmptyMessagePartitionChannel, {});

    for (const Agreement &agreement : authorized.agreements) {
        const Result<std::optional<Lease>> leased = lease(*signal.pull, agreement);
        if (!leased)
            return Fault(leased.error());
        if (!*leased)
            continue;
        lock.unlock();
        const Lease &taken = **leased;
        const Result<Packed> packed = m_outbound.packForSending(taken.record, taken.number,
                                                                agreement, request.stop);
        const Result<void> written = packed ? request.respond({200, packed->package})
                                            : packed.error();
        lock.lock();
        (void)conclude(taken, packed, written); // If this is not stored, it is offered again.
        if (packed)
            return std::monostate();
        return Fault(Error{ErrorCode::Io, packed.error().message});
    }
    return Fault(EbmsCode::EmptyMessagePartitionChannel, {});
}

Result<PullResponder::Authorization, Fault> PullResponder::authorize(Incoming &incoming,
                                                                     const Consumer &consumer)
{
    const Signal &signal = *incoming.header().signal;
    Authorization authorized{
        .singleUseIds = {signal.id}, .created = signal.timestamp, .latest = signal.timestamp};
    Fault refusal(
        EbmsCode::ProcessingModeMismatch,
        u"No exchange profile lets a partner pull from this partition channel at this URL"_s);
    for (const Agreement &agreement : Agreement::all(m_options, Direction::Outbound)) {
        if (agreement.profile.binding != Binding::Pull || !agreement.isServedBy(consumer)
            || agreement.profile.mpc != signal.pull->mpc)
            continue;
        const Result<Protection> protection = agreement.protection(m_options,
                                                                   Agreement::Purpose::PullRequest);
        if (!protection) {
            refusal = protection.error();
        } else if (const auto verified = incoming.verify(*protection); verified) {
            authorized.agreements.push_back(agreement);
            if (const std::optional<PasswordProof> &proof = verified->password) {
                authorized.singleUseIds.insert(QString::fromLatin1(proof->digest.toHex()));
                authorized.created = std::min(authorized.created, proof->created);
                authorized.latest = std::max(authorized.latest, proof->created);
            }
        } else {
            refusal = {EbmsCode::FailedAuthentication, verified.error().message};
        }
    }

    if (authorized.agreements.empty())
        return refusal;
    return authorized;
}

// Whoever replays a request would otherwise take messages away from the partner.
bool PullResponder::isFresh(const Signal &signal, const std::set<QString> &ids)
{
    const Timestamp now = m_options.now();
    while (!m_recentRequests.empty() && m_recentRequests.front().first < now - 2 * maxRequestAge) {
        m_recentIds.erase(m_recentRequests.front().second);
        m_recentRequests.pop_front();
    }
    const auto isUsed = [this](const QString &id) { return m_recentIds.contains(id); };
    if (std::abs(now - signal.timestamp) > maxRequestAge || std::ranges::any_of(ids, isUsed))
        return false;
    for (const QString &id : ids) {
        m_recentIds.insert(id);
        m_recentRequests.emplace_back(now, id);
    }
    return true;
}

// A request from a fast clock can be dated after our next start, so such a time is stored.
Result<bool> PullResponder::isNewSinceStart(const Authorization &authorized)
{
    const Timestamp now = m_options.now();
    m_remembersSince = std::min(m_remembersSince, now);
    bool isNew = authorized.created >= m_remembersSince;

    const QString category = u"as4.pullTimes"_s;
    SqlConfigurationStore settings(m_options.writers, m_options.codec);
    for (const Agreement &agreement : authorized.agreements) {
        const QString &profile = agreement.profile.name;
        if (!m_timesAhead.contains(profile)) {
            ASSIGN_OR_RETURN(const std::optional<QString> text,
                             settings.setting(category, profile));
            // Our clock may have been set back since, which must not lock the partner out.
            const Timestamp time = std::min<Timestamp>(text.value_or(QString()).toLongLong(),
                                                       m_remembersSince + maxRequestAge);
            m_timesAhead[profile] = {time, time};
        }
        TimeAhead &ahead = m_timesAhead[profile];
        if (authorized.created <= std::min(ahead.beforeStart, m_remembersSince + maxRequestAge))
            isNew = false;
        if (authorized.latest > std::max(now, ahead.stored)) {
            RETURN_IF_ERROR(
                settings.saveSetting(category, profile, QString::number(authorized.latest)));
            ahead.stored = authorized.latest;
        }
    }
    return isNew;
}

// Only the oldest selected transfer is offered, even if it just waits for its receipt: a response
// can be lost after it was written, and the next message would then overtake it.
Result<std::optional<PullResponder::Lease>> PullResponder::lease(const PullRequest &pull,
                                                                 const Agreement &agreement)
{
    const std::optional<Lease> none;
    const auto &lanes = m_table.lanes(Direction::Outbound);
    const auto lane = lanes.find(agreement.profile.name);
    if (lane == lanes.end())
        return none;

    const auto oldest = std::ranges::find_if(
        lane->second, [&](const auto &entry) { return selects(pull, entry.second->record); });
    if (oldest == lane->second.end())
        return none;

    const TransferId id = oldest->first;
    RETURN_IF_ERROR(confirmEarlier(id, pull, agreement));
    TransferTable::Active *transfer = m_table.active(id);
    if (!transfer)
        return none;

    const Timestamp now = m_options.now();
    const qint64 wanted = wantedNumber(pull);
    for (auto &[number, fragment] : transfer->fragments) {
        if (wanted > 0 ? number == wanted && !fragment.isPurged
                       : fragment.state == FragmentState::Ready && fragment.claimedUntil <= now) {
            fragment.claimedUntil = now + leaseMilliseconds;
            return std::optional(Lease{transfer->record, number, agreement});
        }
    }
    return none;
}

// A selective request shows what the partner has stored, so that those fragments can be deleted.
Result<void> PullResponder::confirmEarlier(TransferId id, const PullRequest &pull,
                                           const Agreement &agreement)
{
    TransferTable::Active *transfer = m_table.active(id);
    const qint64 wanted = wantedNumber(pull);
    Change change{transfer->record};
    for (const auto &[number, fragment] : transfer->fragments) {
        if (number < wanted && fragment.state == FragmentState::Ready)
            m_outbound.markSent(change, agreement, number);
    }
    if (change.record.fragmentsDone != transfer->record.fragmentsDone)
        RETURN_IF_ERROR(m_table.commit(std::move(change)));
    transfer = m_table.active(id);
    if (!transfer || !transfer->record.group
        || (pull.groupId.isEmpty() && pull.conversationId.isEmpty()))
        return {};
    for (auto &[number, fragment] : transfer->fragments) {
        if (fragment.state == FragmentState::Sent && (wanted <= 0 || number < wanted)
            && !std::exchange(fragment.isPurged, true))
            m_options.spool.remove(transfer->record.fragmentName(number));
    }
    return {};
}

Result<void> PullResponder::conclude(const Lease &lease, const Result<Packed> &packed,
                                     const Result<void> &written)
{
    TransferTable::Active *transfer = m_outbound.unchanged(lease.record);
    if (!transfer)
        return {};

    Fragment &fragment = transfer->fragments.at(lease.number);
    fragment.claimedUntil = 0;
    if (fragment.state != FragmentState::Ready)
        return {};

    Change change{transfer->record};
    const qint64 number = lease.record.group ? lease.number : 0;
    change.note("PULL_REQUEST_RECEIVED", {}, number);
    if (written) {
        if (number > 0)
            change.note("FRAGMENT_PULLED", {}, number).envelope = packed->envelope;
        m_outbound.markSent(change, lease.agreement, lease.number);
    } else if (const ErrorCode code = written.error().code;
               code == ErrorCode::Corrupt || (!packed && code == ErrorCode::Invalid)) {
        m_outbound.fail(change, lease.agreement, written.error().message);
    } else {
        change.noteError(number > 0 ? "FRAGMENT_RETRY" : "MESSAGE_RETRY", written.error().message,
                         number);
    }
    return m_table.commit(std::move(change));
}

} // namespace millrace::as4
