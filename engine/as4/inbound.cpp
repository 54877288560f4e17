// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/inbound.h"

#include "engine/as4/fragment_rules.h"
#include "engine/as4/receipts.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/store/spool/spool.h"

namespace millrace::as4 {

namespace {

// Anybody can cause refusals and replays, so the space that they use is limited.
constexpr size_t maxRefusalsPerHour = 60;
constexpr qsizetype maxRefusedEnvelopeBytes = 64 << 10;
constexpr qint64 maxDuplicateEvents = 20;

Inbound::Reporting reportingOf(const Agreement &agreement)
{
    return agreement.profile.binding == Binding::Pull ? Inbound::Reporting::Push
                                                      : Inbound::Reporting::Response;
}

Fault joinTimeoutFault()
{
    return {EbmsCode::ReceiveIntervalExceeded, u"The fragments did not all arrive in time"_s};
}

// Returns the message ID with a digest of the content, which a signature has computed already.
Result<QString> fragmentIdentity(const UserMessage &fragment,
                                 const std::vector<Reference> &signature)
{
    const auto part = std::ranges::find_if(
        signature, [](const Reference &reference) { return reference.uri.startsWith(u"cid:"); });
    const Result<QByteArray> digest = part != signature.end()
        ? part->digest
        : sha256(fragment.payloads.front().content, {});
    if (!digest)
        return digest.error();
    return QString(QString::fromLatin1(digest->toHex()) + fragment.id);
}

Fault duplicateFragmentFault(qint64 number)
{
    return {EbmsCode::DuplicateFragment, u"Another fragment has the number %1"_s.arg(number)};
}

// Appends to the `detail` of an event what Incoming::verify() has required of the message.
QString withSecurity(const QString &detail, const UserMessage &message, const Agreement &agreement)
{
    QStringList parts{detail};
    if (agreement.policy.security.signs)
        parts << u"signature verified"_s;
    if (agreement.policy.security.encrypts && !message.payloads.empty())
        parts << u"decrypted"_s;
    parts.removeAll(QString());
    const QString text = parts.join(u", "_s);
    return text.left(1).toUpper() + text.mid(1);
}

bool isSecurityFault(const Fault &fault)
{
    return fault.ebms >= EbmsCode::FailedAuthentication
        && fault.ebms <= EbmsCode::PolicyNoncompliance;
}

} // namespace

Fault Inbound::unstorableFault()
{
    return {EbmsCode::DeliveryFailure,
            u"The receiving channel does not store attachments, which this message needs"_s};
}

Result<Inbound::Accepted, Fault> Inbound::accept(Incoming &incoming, const Agreement &agreement,
                                                 const Consumer &consumer)
{
    const Result<Protection> protection = agreement.protection(m_options,
                                                               Agreement::Purpose::UserMessage);
    if (!protection)
        return Fault(protection.error());
    const Result<Incoming::Verified, Fault> verified = incoming.verify(*protection);
    Result<Message, Fault> message = verified
        ? incoming.unpack(agreement.policy.fileSize.maxMessageSize)
        : verified.error();
    if (message)
        agreement.selectAgreedIds(*message->user);

    const Result<QString> identity = message && message->fragment
        ? fragmentIdentity(*message->user, verified->references)
        : QString();
    if (!identity)
        return Fault(identity.error());
    // Once a message has been pulled without receipts, ours is the only copy.
    const bool mayRefuse = agreement.profile.binding == Binding::Push
        || agreement.policy.receipts.enabled;
    const bool isUnstorable = message && !message->fragment && mayRefuse && !message->user->isTest()
        && !consumer.canStore(*message->user);

    const TransferTable::Lock lock = m_table.lock();
    if (!message) {
        // A pulled message that was damaged on its way can be pulled again.
        recordRefusal(incoming, agreement, message.error(),
                      verified ? reportingOf(agreement) : Reporting::Response);
        return message.error();
    }
    if (isUnstorable) {
        const auto earlier = m_table.find(TransferStore::Key::Message,
                                          inboundKey(agreement.profile, message->user->id));
        if (!earlier)
            return Fault(earlier.error());
        if (!*earlier) { // A message that was accepted before still gets its receipt.
            recordRefusal(incoming, agreement, unstorableFault(), reportingOf(agreement));
            return unstorableFault();
        }
    }
    if (!message->fragment)
        return acceptWhole(*message->user, incoming.envelope(), verified->references, agreement);
    return acceptFragment(*message, inboundKey(agreement.profile, *identity), incoming.envelope(),
                          verified->references, agreement);
}

// The record has no keys, so it can affect neither a group nor the detection of duplicates.
void Inbound::recordRefusal(const Incoming &incoming, const Agreement &agreement,
                            const Fault &fault, Reporting reporting, const QString &explanation)
{
    std::deque<Timestamp> &refusals = m_refusals[agreement.profile.name];
    const Timestamp now = m_options.now();
    while (!refusals.empty() && refusals.front() <= now - 3'600'000)
        refusals.pop_front();
    if (fault.code != ErrorCode::Invalid || refusals.size() >= maxRefusalsPerHour)
        return;
    refusals.push_back(now);
    Change change{m_table.newRecord(Direction::Inbound, agreement.profile.name)};
    change.record.messageId = incoming.header().user->id;
    change.note("REQUEST_RECEIVED").envelope = incoming.envelope().left(maxRefusedEnvelopeBytes);
    reject(change, agreement, fault, reporting);
    if (!explanation.isEmpty())
        change.noteError("PROFILE_MISMATCH", faultText({fault.ebms, explanation}));
    change.record.expires = now + refusalRetention;
    (void)m_table.commit(std::move(change)); // The sender gets the error anyway.
}

Result<Inbound::Accepted, Fault> Inbound::acceptWhole(const UserMessage &message,
                                                      const QByteArray &envelope,
                                                      const std::vector<Reference> &references,
                                                      const Agreement &agreement)
{
    const QString key = inboundKey(agreement.profile, message.id);
    const auto earlier = m_table.find(TransferStore::Key::Message, key);
    if (!earlier)
        return Fault(earlier.error());
    Change change{*earlier ? **earlier
                           : m_table.newRecord(Direction::Inbound, agreement.profile.name)};
    Record &record = change.record;
    Accepted accepted{record.id, !*earlier};
    Result<void> state;
    if (accepted.isNew) {
        record.state = TransferState::WaitingForChannel;
        record.messageKey = key;
        record.references = {references};
        record.fragmentCount = record.fragmentsDone = 1;
        record.position = m_table.nextSerial();
        state = record.keepMessage(m_options.spool, message);
        change
            .note("MESSAGE_RECEIVED",
                  withSecurity(u"%1 bytes"_s.arg(record.size), message, agreement))
            .envelope = envelope;
    } else {
        noteDuplicate(change);
    }

    const Policy::Receipts &receipts = agreement.policy.receipts;
    if (receipts.enabled
        && (receipts.reply == ReplyPattern::Callback
            || agreement.profile.binding == Binding::Pull)) {
        queueReceipt(change);
    } else if (receipts.enabled && state) {
        const Result<Packed> receipt = packSignal(receiptFor(record, agreement.policy), agreement,
                                                  m_options);
        if (receipt)
            accepted.response = receipt->package;
        else
            state = Error{ErrorCode::Io, receipt.error().message};
        if (receipt && accepted.isNew) {
            change.note("RECEIPT_SENT").envelope = receipt->envelope;
            change.events.back().isReceipt = true;
            change.notify(agreement, &Policy::Notify::receipt);
        }
    }
    if (state)
        state = m_table.commit(std::move(change));
    if (state)
        return accepted;
    m_table.removeUnusedFiles(accepted.transfer);
    return Fault(state.error());
}

Result<Inbound::Accepted, Fault> Inbound::acceptFragment(const Message &message,
                                                         const QString &identity,
                                                         const QByteArray &envelope,
                                                         const std::vector<Reference> &references,
                                                         const Agreement &agreement)
{
    const UserMessage &user = *message.user;
    const FragmentHeader &header = *message.fragment;
    const QString key = inboundKey(agreement.profile, header.groupId);
    const auto earlier = m_table.find(TransferStore::Key::Group, key);
    if (!earlier)
        return Fault(earlier.error());
    Change change{*earlier ? **earlier
                           : m_table.newRecord(Direction::Inbound, agreement.profile.name)};
    Record &record = change.record;
    if (!*earlier) {
        record.state = TransferState::Receiving;
        record.groupId = header.groupId;
        record.groupKey = key;
        record.conversationId = user.conversationId;
        record.due = record.created + agreement.joinTimeout();
        record.group = Message{user, FragmentHeader{header.groupId, 1}};
        record.group->user->payloads.front().content = {};
    }
    if (record.state == TransferState::Receiving && record.due <= m_options.now()) {
        const Result<void> expired = expire(record, agreement);
        return expired ? joinTimeoutFault() : Fault(expired.error());
    }
    if (record.state == TransferState::Expired)
        return joinTimeoutFault();
    if (record.state == TransferState::Rejected)
        return Fault(EbmsCode::BadFragmentGroup, u"The group has been rejected"_s);

    Accepted accepted{record.id};
    Signal response{.id = newEbmsId(), .timestamp = m_options.now(), .refToMessageId = user.id};
    if (agreement.wantsFragmentReceipts())
        response = receiptFor(user, references, agreement.policy, m_options.now());
    if (record.state == TransferState::Receiving) {
        response.errors = fragmentWarnings(user, *record.group->user, agreement.policy);
        const Result<bool, Fault> added = addFragment(change, message, identity, agreement);
        Result<void> stored;
        if (!added && added.error().code == ErrorCode::Invalid) {
            change.noteError("FRAGMENT_REJECTED", faultText(added.error()), header.number)
                .envelope = envelope;
            reject(change, agreement, added.error(), reportingOf(agreement));
            stored = m_table.commit(std::move(change));
        } else if (added && *added) {
            accepted.isNew = true;
            const QString warning = response.errors.empty() ? QString()
                                                            : response.errors.front().text();
            change
                .note("FRAGMENT_RECEIVED", withSecurity(warning, *message.user, agreement),
                      header.number)
                .envelope = envelope;
            stored = m_table.commit(std::move(change));
        }
        if (!added || !stored) {
            m_table.removeUnusedFiles(accepted.transfer);
            return added ? Fault(stored.error()) : added.error();
        }
    } else {
        // The group is complete, so nothing but a retransmission may be acknowledged.
        const Result<Fragments> received = m_table.store().fragments(record.id);
        if (!received)
            return Fault(received.error());
        if (!received->contains(header.number))
            return Fault(EbmsCode::BadFragmentNum, u"The group is complete"_s);
        if (received->at(header.number).messageKey != identity)
            return duplicateFragmentFault(header.number);
    }
    if (response.receipt || !response.errors.empty()) {
        const Result<Packed> packed = packSignal(response, agreement, m_options);
        if (!packed)
            return Fault(Error{ErrorCode::Io, packed.error().message});
        accepted.response = packed->package;
    }
    return accepted;
}

// Returns false for a retransmission.
Result<bool, Fault> Inbound::addFragment(Change &change, const Message &message,
                                         const QString &identity, const Agreement &agreement)
{
    Record &record = change.record;
    const qint64 number = message.fragment->number;
    const Blob &content = message.user->payloads.front().content;
    const Fragments none;
    const TransferTable::Active *transfer = m_table.active(record.id);
    const Fragments &received = transfer ? transfer->fragments : none;
    const Result<FragmentHeader, Fault> merged = mergeFragmentHeader(
        *record.group->fragment, *message.fragment, received.empty() ? 0 : received.rbegin()->first,
        agreement.policy);
    if (!merged)
        return merged.error();

    if (const auto same = received.find(number); same != received.end()) {
        if (same->second.messageKey == identity)
            return false;
        return duplicateFragmentFault(number);
    }
    const qint64 limit = agreement.policy.fileSize.maxMessageSize;
    if (record.receivedBytes + content.size() > limit + maxSignalBytes)
        return Fault(EbmsCode::OutOfStorageSpace, u"The message exceeds %1 bytes"_s.arg(limit));
    if (const Result<void> kept = m_options.spool.keep(record.fragmentName(number), content); !kept)
        return Fault(kept.error());

    change.fragments[number] = {FragmentState::Received, content.size(), identity};
    record.group->fragment = *merged;
    record.receivedBytes += content.size();
    record.size = std::max<qint64>(merged->messageSize.value_or(0), 0);
    record.fragmentCount = merged->count.value_or(0);
    if (++record.fragmentsDone == record.fragmentCount) {
        record.state = TransferState::Joining;
        record.position = m_table.nextSerial();
        record.due = 0;
    }
    return true;
}

void Inbound::reject(Change &change, const Agreement &agreement, const Fault &fault,
                     Reporting reporting) const
{
    Record &record = change.record;
    const bool hasExpired = fault.ebms == EbmsCode::ReceiveIntervalExceeded;
    if (reporting == Reporting::Push && !agreement.profile.url.isEmpty()) {
        // A fragment's ID also shows the sender which of its attempts is meant.
        const QString reference = record.group ? record.group->user->id : record.messageId;
        if (const Result<QByteArray> envelope = writeEnvelope(
                {.signal = errorSignal(fault, reference, m_options.now())}))
            change.outbox.push_back({OutboxItem::Kind::Error, record.profile, *envelope});
    }

    change.noteError(hasExpired                   ? "JOIN_TIMEOUT"
                         : isSecurityFault(fault) ? "SECURITY_FAILED"
                                                  : "TRANSFER_REJECTED",
                     faultText(fault));
    change.notify(agreement, &Policy::Notify::errors);
    if (record.fragmentsDone > 0)
        change.note("PURGED", u"%1 fragments"_s.arg(record.fragmentsDone));
    change.finish(hasExpired ? TransferState::Expired : TransferState::Rejected, agreement,
                  m_options);
    Log::warning("as4", u"An inbound message was rejected"_s,
                 {{"transfer", QString::number(record.id)},
                  {"profile", record.profile},
                  Log::confidential("reason", faultText(fault))});
}

Result<void> Inbound::expire(const Record &record, const Agreement &agreement)
{
    Change change{record};
    reject(change, agreement, joinTimeoutFault(), Reporting::Push);
    return m_table.commit(std::move(change));
}

void Inbound::queueReceipt(Change &change) const
{
    const Record &record = change.record;
    const auto lane = m_table.outbox().find({OutboxItem::Kind::Receipt, record.profile});
    // The first item may be on its way already, and may be the one that the partner has missed.
    if (lane == m_table.outbox().end()
        || std::ranges::find(lane->second.begin() + 1, lane->second.end(), record.id,
                             &OutboxItem::transfer)
            == lane->second.end())
        change.outbox.push_back({OutboxItem::Kind::Receipt, record.profile});
}

void Inbound::noteDuplicate(Change &change)
{
    if (++change.record.duplicates <= maxDuplicateEvents)
        change.note("DUPLICATE_RECEIVED");
}

} // namespace millrace::as4
