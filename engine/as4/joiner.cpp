// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/joiner.h"

#include "engine/as4/fragment_rules.h"
#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"

namespace millrace::as4 {

void Joiner::plan(Jobs &jobs)
{
    const Timestamp now = m_options.now();
    for (const auto &[profile, lane] : m_table.lanes(Direction::Inbound)) {
        const TransferTable::Active *next = nullptr;
        for (const auto &[id, transfer] : lane) {
            const Record &record = transfer->record;
            if (record.state == TransferState::Joining) {
                if (!next || record.position < next->record.position)
                    next = transfer;
            } else if (record.state == TransferState::Receiving && record.due <= now
                       && m_table.isIdle(*transfer)) {
                jobs.push_back(
                    m_table.newJob(id, [this, id = id](const auto &) { return expire(id); }));
            }
        }
        if (next && m_table.isIdle(*next))
            jobs.push_back(m_table.newJob(next->record.id,
                                          std::bind_front(&Joiner::join, this, next->record)));
    }
}

Result<void> Joiner::expire(TransferId id)
{
    const TransferTable::Lock lock = m_table.lock();
    const TransferTable::Active *transfer = m_table.active(id);
    if (!transfer || transfer->record.state != TransferState::Receiving)
        return {};
    const Result<Agreement> agreement = Agreement::named(m_options, transfer->record.profile,
                                                         Direction::Inbound);
    return m_inbound.expire(transfer->record, agreement ? *agreement : Agreement());
}

// Nothing else changes a transfer in the state Joining.
Result<void> Joiner::join(const Record &record, const std::stop_token &stop)
{
    ASSIGN_OR_RETURN(const Agreement agreement,
                     Agreement::named(m_options, record.profile, Direction::Inbound));
    Change change{record};
    change.note("JOIN_STARTED");
    const Result<Joined, Fault> joined = unpackSource(record, agreement, stop);

    const TransferTable::Lock lock = m_table.lock();
    const Result<void> stored = joined ? store(change, *joined, agreement) : Error(joined.error());
    if (stored)
        return {};
    const ErrorCode code = stored.error().code;
    // Space may become free. Without a receipt to wait for, the sender has no copy any more.
    const bool staysFull = code == ErrorCode::Exhausted && agreement.wantsReceipt(record.groupId)
        && m_options.now() >= record.created + 2 * agreement.joinTimeout();
    if (code != ErrorCode::Invalid && code != ErrorCode::Corrupt && !staysFull)
        return stored;
    m_inbound.reject(change, agreement, joined ? Fault(stored.error()) : joined.error(),
                     Inbound::Reporting::Push);
    return m_table.commit(std::move(change));
}

Result<Blob, Fault> Joiner::concatenate(const Record &record, const Policy &policy,
                                        const Resources &resources) const
{
    Blob body;
    for (qint64 number = 1; number <= record.fragmentCount; ++number) {
        const Result<Blob> fragment = m_options.spool.open(record.fragmentName(number));
        if (!fragment && fragment.error().code == ErrorCode::NotFound)
            return Fault(Error{ErrorCode::Corrupt, fragment.error().message});
        if (!fragment)
            return Fault(fragment.error());
        body += *fragment;
    }

    const FragmentHeader &header = *record.group->fragment;
    if (isCompressed(header)) {
        if (body.size() != header.compression->size)
            return Fault(EbmsCode::DecompressionError,
                         u"The fragments do not add up to CompressedMessageSize"_s);
        const Result<Blob> plain = gunzip(
            body, header.messageSize.value_or(policy.fileSize.maxMessageSize), resources);
        if (!plain && plain.error().code == ErrorCode::Invalid)
            return Fault(EbmsCode::DecompressionError, plain.error().message);
        if (!plain)
            return Fault(plain.error());
        body = *plain;
    }

    if (body.size() != header.messageSize.value_or(body.size()))
        return Fault(EbmsCode::BadFragmentStructure,
                     u"The fragments do not add up to MessageSize"_s);
    return body;
}

Result<Joiner::Joined, Fault> Joiner::unpackSource(const Record &record, const Agreement &agreement,
                                                   const std::stop_token &stop) const
{
    const FragmentHeader &header = *record.group->fragment;
    if (!header.mime)
        return Fault(EbmsCode::BadFragmentStructure, u"No fragment has a MessageHeader"_s);

    const Result<Protection> protection = agreement.protection(m_options,
                                                               Agreement::Purpose::SourceMessage);
    if (!protection)
        return Fault(protection.error());

    // The certificates need only have been valid when the transfer began.
    const Resources resources{m_options.spool, record.created, stop};
    ASSIGN_OR_RETURN(const auto body, concatenate(record, agreement.policy, resources));
    ASSIGN_OR_RETURN(const auto parsed,
                     Incoming::parse({contentTypeOf(*header.mime), body}, resources));
    Incoming &source = *parsed;
    Message unverified = source.header();
    if (unverified.user)
        agreement.selectAgreedIds(*unverified.user);
    if (!unverified.user || unverified.fragment
        || !hasSameRouting(*unverified.user, *record.group->user))
        return Fault(EbmsCode::HeaderMismatch,
                     u"The joined message does not have the header of its fragments"_s);

    const Result<Incoming::Verified, Fault> verified = source.verify(*protection);
    Result<Message, Fault> message = verified
        ? source.unpack(agreement.policy.fileSize.maxMessageSize)
        : verified.error();
    if (!message)
        return message.error();
    agreement.selectAgreedIds(*message->user);

    const Result<SourceDigests> digests = SourceDigests::of(message->user->id, body, source.parts(),
                                                            verified->references, stop);
    if (!digests)
        return Fault(digests.error());
    return Joined{*message->user, source.envelope(), *digests};
}

Result<void> Joiner::store(Change change, const Joined &joined, const Agreement &agreement)
{
    Record &record = change.record;
    const QString key = inboundKey(agreement.profile, joined.message.id);
    const auto earlier = m_table.find(TransferStore::Key::Message, key);
    if (!earlier)
        return Error{ErrorCode::Io, earlier.error().message};

    record.sourceDigest = joined.digests.whole;
    record.error.clear();
    change.note("JOIN_DONE").envelope = joined.envelope;

    // It finds itself if its last commit was reported as failed but took effect.
    if (*earlier && (*earlier)->id != record.id) {
        Change original{**earlier};
        Inbound::noteDuplicate(original);
        if (original.record.isFinished() && agreement.wantsReceipt(record.groupId))
            m_inbound.queueReceipt(original);
        RETURN_IF_ERROR(m_table.commit(std::move(original)));
        record.messageId = joined.message.id;
        change.note("DUPLICATE_RECEIVED", u"Transfer %1 has this message"_s.arg((*earlier)->id));
        change.finish(TransferState::Duplicate, agreement, m_options);
        return m_table.commit(std::move(change));
    }

    RETURN_IF_ERROR(record.keepMessage(m_options.spool, joined.message));
    record.state = TransferState::WaitingForChannel;
    record.messageKey = key;
    record.references = {joined.digests.references};
    record.group.reset();
    return m_table.commit(std::move(change));
}

} // namespace millrace::as4
