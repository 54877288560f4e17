// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/outbound.h"

#include "engine/as4/receipts.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/db/writer_pool.h"
#include "engine/store/outcomes/handovers.h"
#include "engine/store/spool/spool.h"

#include <variant>

namespace millrace::as4 {

namespace {

// Only this text marks a stored transfer as canceled, so it must not change.
constexpr QLatin1String canceledTransferError("The transfer was canceled");

UserMessage userMessageOf(const Submission &submission, const Profile &profile, Timestamp now)
{
    UserMessage message{.id = submission.messageId,
                        .timestamp = now,
                        .refToMessageId = submission.refToMessageId,
                        .mpc = profile.mpc,
                        .from = profile.own,
                        .to = profile.partner,
                        .agreement = profile.agreement,
                        .pmodeId = profile.pmodeId,
                        .service = profile.service,
                        .serviceType = profile.serviceType,
                        .action = profile.action,
                        .conversationId = submission.conversationId,
                        .properties = submission.properties,
                        .payloads = submission.payloads,
                        .agreementType = profile.agreementType};
    if (submission.isTest) {
        message.service = testService;
        message.serviceType.clear();
        message.action = testAction;
    }

    if (message.conversationId.isEmpty())
        message.conversationId = message.id;
    for (Payload &payload : message.payloads) {
        if (payload.contentId.isEmpty())
            payload.contentId = newEbmsId();
    }
    return message;
}

bool haveSameDigests(const std::vector<Reference> &a, const std::vector<Reference> &b)
{
    return std::ranges::equal(a, b, {}, &Reference::digest, &Reference::digest);
}

// A resend of its message resolves a transfer only through its destination.
Result<void> checkThatResendsAreNoticed(SqlConnection &connection, const Transfer &transfer)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(u"SELECT 1 FROM path_entry WHERE kind = ? AND reference = ?"
                         " AND channel_id = ? AND message_id = ? AND metadata_id IS NULL"_s,
                         {int(Continuation::Kind::Transfer), QString::number(transfer.id),
                          transfer.channelId, transfer.channelMessageId}));
    if (!rows.next())
        return {};
    return Error{ErrorCode::Invalid,
                 u"Its message %1 may have been sent again. If so, remove the transfer. "
                 "Otherwise resubmit it by its ID"_s.arg(transfer.channelMessageId)};
}

bool isPlainForJoined(const Record &record, const Signal &signal, const Agreement &agreement)
{
    return !record.groupId.isEmpty() && signal.receipt && signal.receipt->references.empty()
        && agreement.profile.binding != Binding::Pull;
}

// Domibus gives digests only in the receipts of the fragments, which prove as much.
Result<std::monostate, Fault> checkReceiptOf(const Record &record, const Signal &signal,
                                             const Agreement &agreement)
{
    const bool hasLostFragment = record.state == TransferState::Failed
        && record.fragmentsDone < record.fragmentCount;
    Policy required = agreement.policy;
    if (isPlainForJoined(record, signal, agreement) && agreement.wantsFragmentReceipts()
        && !hasLostFragment)
        required.receipts.nonRepudiation = false;
    return checkReceipt(signal, record.messageId, record.references, required);
}

} // namespace

Result<TransferId> Outbound::submit(const Submission &submission)
{
    ASSIGN_OR_RETURN(const Agreement agreement,
                     Agreement::named(m_options, submission.profile, Direction::Outbound));
    const UserMessage message = userMessageOf(submission, agreement.profile, m_options.now());
    // What could not be read back would be stored for nothing.
    ASSIGN_OR_RETURN(const QByteArray envelope, writeEnvelope({.user = message}));
    if (const Result<Message, Fault> readable = readEnvelope(envelope); !readable)
        return Error(readable.error());

    const TransferTable::Lock lock = m_table.lock();
    ASSIGN_OR_RETURN(const auto earlier,
                     m_table.find(TransferStore::Key::Message, outboundKey(message.id)));
    if (const std::optional<Record> &record = earlier) {
        if (record->profile == submission.profile && record->channelId == submission.channelId
            && record->channelMessageId == submission.channelMessageId)
            return record->id;
        return Error{ErrorCode::Invalid, u"Transfer %1 has this message ID"_s.arg(record->id)};
    }
    Change change{m_table.newRecord(Direction::Outbound, submission.profile)};
    const TransferId id = change.record.id;
    change.record.messageKey = outboundKey(message.id);
    change.record.channelId = submission.channelId;
    change.record.channelMessageId = submission.channelMessageId;
    change.submitter = submission.connector;
    Result<void> state = change.record.keepMessage(m_options.spool, message);
    if (state) {
        change.note("SUBMITTED", u"%1 bytes"_s.arg(change.record.size));
        change.note("PROFILE_RESOLVED",
                    u"%1, with the policy %2"_s.arg(submission.profile, agreement.policy.name));
        begin(change, agreement);
        state = m_table.commit(std::move(change));
    }
    if (state)
        return id;
    m_table.removeUnusedFiles(id);
    return state.error();
}

void Outbound::begin(Change &change, const Agreement &agreement)
{
    Record &record = change.record;
    record.state = TransferState::Submitted;
    record.group.reset();
    record.groupId.clear();
    record.groupKey.clear();
    record.fragmentCount = record.fragmentsDone = record.failures = record.due = 0;
    change.dropsFragments = true;
    const Policy::FileSize &sizes = agreement.policy.fileSize;
    if (!sizes.splits || record.size <= sizes.fragmentSize)
        beginTransmission(change, agreement, 1);
}

void Outbound::beginTransmission(Change &change, const Agreement &agreement, qint64 count)
{
    change.record.state = agreement.profile.binding == Binding::Push
        ? TransferState::Sending
        : TransferState::WaitingForPull;
    change.record.fragmentCount = count;
    for (qint64 number = 1; number <= count; ++number)
        change.fragments[number] = {};
}

Result<Record> Outbound::getFailed(TransferId id)
{
    Result<Record> record = m_table.get(id);
    if (record && record->state != TransferState::Failed)
        return Error{ErrorCode::Invalid, u"Transfer %1 is not a failed one"_s.arg(id)};
    return record;
}

Result<void> Outbound::resubmit(TransferId id, Resubmission how)
{
    const TransferTable::Lock lock = m_table.lock();
    return restart(id, how);
}

Result<qint64> Outbound::resubmitFailed(const QString &profile)
{
    if (const auto named = Agreement::named(m_options, profile, Direction::Outbound);
        !named && !profile.isEmpty() && !Agreement::named(m_options, profile, Direction::Inbound))
        return named.error();
    // It is held throughout, so that no newer message is sent between two of these.
    const TransferTable::Lock lock = m_table.lock();
    ASSIGN_OR_RETURN(std::vector<Transfer> failed,
                     m_table.store().transfers({.state = TransferState::Failed,
                                                .profile = profile,
                                                .limit = std::numeric_limits<int>::max()}));
    ASSIGN_OR_RETURN(const std::set<TransferId> resolved, m_table.store().resolved());
    std::erase_if(failed, [&resolved](const Transfer &each) {
        return each.error == canceledTransferError || resolved.contains(each.id);
    });
    std::ranges::sort(failed, {}, &Transfer::id);
    const auto restartUnlessReplaced = [&](const Transfer &transfer) -> Result<void> {
        RETURN_IF_ERROR(m_options.writers.read([&transfer](SqlConnection &connection) {
            return checkThatResendsAreNoticed(connection, transfer);
        }));
        return restart(transfer.id, Resubmission::SameMessageId);
    };

    qint64 count = 0;
    std::map<QString, Error> problems; // By profile.
    for (const Transfer &transfer : failed) {
        if (problems.contains(transfer.profile))
            continue;
        if (const Result<void> started = restartUnlessReplaced(transfer))
            ++count;
        else
            problems.emplace(
                transfer.profile,
                Error{started.error().code,
                      u"Transfer %1: %2"_s.arg(transfer.id).arg(started.error().message)});
    }
    if (problems.empty())
        return count;
    const Error &problem = problems.begin()->second;
    return Error{problem.code,
                 u"%1 of %2 transfers were resubmitted. %3"_s.arg(count)
                     .arg(failed.size())
                     .arg(problem.message)};
}

Result<void> Outbound::restart(TransferId id, Resubmission how)
{
    const Result<Record> failed = getFailed(id);
    const Result<Agreement> agreement = failed
        ? Agreement::named(m_options, failed->profile, failed->direction)
        : failed.error();
    if (!agreement)
        return agreement.error();

    Change change{*failed};
    Record &record = change.record;
    record.expires = record.missingReceipts = record.failures = 0;
    record.error.clear();
    if (record.direction == Direction::Inbound) { // It keeps its ID and its place in the order.
        record.state = TransferState::WaitingForChannel;
        change.note("RESUBMITTED", record.messageId);
        return m_table.commit(std::move(change));
    }

    // The profile may have been corrected meanwhile.
    record.header = userMessageOf(
        {.profile = record.profile,
         .messageId = how == Resubmission::NewMessageId ? newEbmsId() : record.messageId,
         .conversationId = record.conversationId,
         .refToMessageId = record.header.refToMessageId,
         .properties = record.header.properties,
         .payloads = record.header.payloads,
         .isTest = record.header.isTest()},
        agreement->profile, record.header.timestamp);
    if (how == Resubmission::NewMessageId) {
        record.messageId = record.header.id;
        record.messageKey = outboundKey(record.messageId);
        record.references.clear();
    }

    change.note("RESUBMITTED", record.messageId);
    begin(change, *agreement);
    return m_table.commit(std::move(change));
}

Result<void> Outbound::cancel(TransferId id)
{
    const TransferTable::Lock lock = m_table.lock();
    ASSIGN_OR_RETURN(const Record record, m_table.get(id));
    if (record.isFinished() || record.direction != Direction::Outbound)
        return Error{ErrorCode::Invalid,
                     u"Transfer %1 is not an unfinished outbound one"_s.arg(id)};
    const Result<Agreement> agreement = Agreement::named(m_options, record.profile,
                                                         Direction::Outbound);
    Change change{record};
    fail(change, agreement ? *agreement : Agreement(), canceledTransferError);
    return m_table.commit(std::move(change));
}

Result<void> Outbound::remove(TransferId id)
{
    const TransferTable::Lock lock = m_table.lock();
    const Result<Record> failed = getFailed(id);
    const bool isDamaged = !failed && failed.error().code == ErrorCode::Corrupt;
    return failed || isDamaged ? m_table.remove(id) : failed.error();
}

void Outbound::plan(Jobs &jobs)
{
    const Timestamp now = m_options.now();
    for (const auto &[profile, lane] : m_table.lanes(Direction::Outbound)) {
        for (const auto &[id, transfer] : lane) {
            const Record &record = transfer->record;
            if (record.state == TransferState::Sending) // The backlog behind it can be long.
                break;
            if (record.state == TransferState::WaitingForReceipt && record.due <= now
                && m_table.isIdle(*transfer))
                jobs.push_back(m_table.newJob(
                    id, [this, id = id](const auto &) { return handleMissingReceipt(id); }));
        }
    }
}

Result<void> Outbound::handleMissingReceipt(TransferId id)
{
    const TransferTable::Lock lock = m_table.lock();
    const TransferTable::Active *transfer = m_table.active(id);
    if (!transfer || transfer->record.state != TransferState::WaitingForReceipt)
        return {};
    Change change{transfer->record};
    ASSIGN_OR_RETURN(const Agreement agreement,
                     Agreement::named(m_options, change.record.profile, Direction::Outbound));
    const QString problem = faultText(
        {EbmsCode::MissingReceipt,
         u"No receipt within %1 s"_s.arg(agreement.policy.receipts.timeoutSeconds)});
    change.noteError("RECEIPT_MISSING", problem);
    repeatOrFail(change, agreement, problem);
    return m_table.commit(std::move(change));
}

void Outbound::repeatOrFail(Change &change, const Agreement &agreement,
                            const QString &problem) const
{
    if (++change.record.missingReceipts > agreement.policy.retry.count)
        return fail(change, agreement, problem);
    change.note(change.record.group ? "RESPLIT" : "RESEND");
    begin(change, agreement);
}

void Outbound::applyRefusal(Change &change, const Agreement &agreement, const QString &problem,
                            const ErrorReport *error) const
{
    const Record &record = change.record;
    // A partner that has taken all fragments has accepted their size, so space may become free.
    const bool lackedSpaceToJoin = error && error->is(EbmsCode::OutOfStorageSpace)
        && record.state == TransferState::WaitingForReceipt;
    if (record.group
        && (lackedSpaceToJoin || (error && error->is(EbmsCode::ReceiveIntervalExceeded))))
        return repeatOrFail(change, agreement, problem);
    // ebMS has no code for a duplicate, so products that refuse one use Other. The attempt that
    // arrived is not counted if a crash or a resubmission has followed it.
    const bool mayHaveArrived = record.failures > 0 || record.missingReceipts > 0
        || (error && error->is(EbmsCode::Other));
    const QString warning = u" (The partner may have the message from an earlier attempt. With a "
                            "new message ID, it could be processed twice.)"_s;
    fail(change, agreement, mayHaveArrived ? QString(problem + warning) : problem);
}

Result<std::optional<Record>> Outbound::findByReference(const QString &messageId)
{
    const auto found = m_table.find(TransferStore::Key::Message, outboundKey(messageId));
    if (!found || *found)
        return found;
    // See messageIdOf(). The group of an earlier attempt is not found, as it no longer matters.
    const QString groupId = messageId.section(u'_', 1);
    return m_table.find(TransferStore::Key::Group, outboundKey(groupId));
}

Result<std::monostate, Fault> Outbound::acceptSignal(Incoming &incoming, const Consumer &consumer)
{
    const Signal &signal = *incoming.header().signal;
    const ErrorReport *failure = failureIn(signal);
    if (!failure && !signal.receipt)
        return std::monostate();
    const QString reference = failure && !failure->refToMessageId.isEmpty()
        ? failure->refToMessageId
        : signal.refToMessageId;

    const TransferTable::Lock lock = m_table.lock();
    const auto found = findByReference(reference);
    if (!found)
        return Fault(found.error());
    const Result<Agreement> agreement = Agreement::named(
        m_options, *found ? (*found)->profile : QString(), Direction::Outbound);
    if (!agreement || !agreement->isServedBy(consumer)) {
        if (failure) // An error about an error could go back and forth.
            return std::monostate();
        return Fault(EbmsCode::ProcessingModeMismatch, u"The receipt is for an unknown message"_s);
    }
    // Anybody can push a signal, so one that is not authentic must not fail the transfer.
    const Result<Protection> protection = agreement->protection(
        m_options, failure ? Agreement::Purpose::Error : Agreement::Purpose::Receipt);
    if (!protection)
        return Fault(protection.error());
    RETURN_IF_ERROR(incoming.verify(*protection));

    Change change{**found};
    const Record &record = change.record;
    if (failure && !record.isFinished()) {
        change.noteError("ERROR_RECEIVED", failure->text()).envelope = incoming.envelope();
        applyRefusal(change, *agreement, failure->text(), failure);
    } else if (failure && record.error.isEmpty()) { // The partner has lost what it had taken.
        change.noteError("ERROR_RECEIVED", failure->text()).envelope = incoming.envelope();
        change.notify(*agreement, &Policy::Notify::errors);
    } else if (!failure && reference == record.messageId) {
        // A late receipt still proves that a failed transfer has arrived.
        const bool isLate = record.state == TransferState::Failed
            && checkReceiptOf(record, signal, *agreement);
        if (!record.isFinished() || isLate)
            applyReceipt(change, *agreement, incoming);
    }
    if (const Result<void> stored = change.events.empty() ? Result<void>()
                                                          : m_table.commit(std::move(change));
        !stored)
        return Fault(stored.error());
    return std::monostate();
}

QString Outbound::messageIdOf(const Record &record, qint64 number)
{
    return record.group ? u"%1_%2"_s.arg(number).arg(record.groupId) : record.messageId;
}

TransferTable::Active *Outbound::unchanged(const Record &record)
{
    TransferTable::Active *transfer = m_table.active(record.id);
    return transfer && transfer->record.messageId == record.messageId
            && transfer->record.groupId == record.groupId
            && transfer->record.state != TransferState::Submitted
        ? transfer
        : nullptr;
}

Result<Packed> Outbound::packForSending(const Record &record, qint64 number,
                                        const Agreement &agreement, const std::stop_token &stop)
{
    // The profile's keys and URL would otherwise give one partner's message to another.
    const Party &partner = agreement.profile.partner;
    if (record.header.to.id != partner.id || record.header.to.type != partner.type)
        return Error{ErrorCode::Invalid,
                     u"The message is for %1, but the profile's partner is now %2"_s.arg(
                         record.header.to.id, partner.id)};
    ASSIGN_OR_RETURN(const Protection protection,
                     agreement.protection(m_options, Agreement::Purpose::UserMessage));
    const Resources resources{m_options.spool, m_options.now(), stop};
    if (record.group) {
        const Result<Blob> content = m_options.spool.open(record.fragmentName(number));
        if (!content && content.error().code == ErrorCode::NotFound)
            return Error{ErrorCode::Corrupt, content.error().message};
        if (!content)
            return content.error();
        Message fragment = *record.group;
        fragment.user->id = messageIdOf(record, number);
        fragment.user->payloads.front().content = *content;
        fragment.fragment->number = number;
        return pack(fragment, protection, PayloadCompression::None, resources);
    }

    const Result<UserMessage> message = record.openMessage(m_options.spool);
    Result<Packed> packed = message
        ? pack({.user = *message}, protection, agreement.compression(), resources)
        : message.error();
    if (!packed
        || std::ranges::any_of(record.references,
                               std::bind_front(haveSameDigests, packed->references)))
        return packed;
    const TransferTable::Lock lock = m_table.lock();
    const TransferTable::Active *transfer = unchanged(record);
    if (!transfer)
        return Error{ErrorCode::Stopped, u"The transfer has ended"_s};
    Change change{transfer->record};
    change.record.references.push_back(packed->references);
    change.note("PACKAGED").envelope = packed->envelope;
    RETURN_IF_ERROR(m_table.commit(std::move(change)));
    return packed;
}

void Outbound::markSent(Change &change, const Agreement &agreement, qint64 number) const
{
    Record &record = change.record;
    change.fragments[number] = {FragmentState::Sent};
    record.failures = 0;
    if (record.due <= m_options.now()) // Otherwise the error says why another fragment waits.
        record.error.clear();
    if (++record.fragmentsDone < record.fragmentCount)
        return;

    if (agreement.profile.binding == Binding::Pull) {
        change.note(record.group ? "GROUP_PULLED" : "MESSAGE_PULLED");
        change.notify(agreement, &Policy::Notify::pulled);
    }

    if (agreement.wantsReceipt(record.groupId)) {
        record.state = TransferState::WaitingForReceipt;
        record.due = m_options.now() + 1000 * agreement.policy.receipts.timeoutSeconds;
    } else if (agreement.wantsFragmentReceipts()) {
        change.note("RECEIPT_RECEIVED", u"All fragments are acknowledged"_s);
        change.notify(agreement, &Policy::Notify::receipt);
        change.finish(TransferState::Acknowledged, agreement, m_options);
    } else {
        change.finish(TransferState::Sent, agreement, m_options);
    }
}

void Outbound::applyReceipt(Change &change, const Agreement &agreement,
                            const Incoming &receipt) const
{
    const Signal &signal = *receipt.header().signal;
    const auto valid = checkReceiptOf(change.record, signal, agreement);
    if (!valid) {
        QString reason = faultText(valid.error());
        if (isPlainForJoined(change.record, signal, agreement))
            reason +=
                u". If the partner has digests only for fragments, set Receipt level to Both"_s;
        change.noteError("RECEIPT_INVALID", reason).envelope = receipt.envelope();
        return fail(change, agreement, reason);
    }

    const Policy &policy = agreement.policy;
    QStringList verified; // The callers have verified the signature.
    if (policy.security.signs && policy.receipts.isSigned)
        verified << u"Signature verified"_s;
    if (policy.receipts.nonRepudiation && !receipt.header().signal->receipt->references.empty())
        verified << u"Digests match what was sent"_s;
    Change::NewEvent &event = change.note("RECEIPT_RECEIVED", verified.join(u". "_s));
    event.envelope = receipt.envelope();
    event.isReceipt = true;
    change.notify(agreement, &Policy::Notify::receipt);
    change.note("PURGED", u"The payload and its fragments"_s);
    change.finish(TransferState::Acknowledged, agreement, m_options);
}

void Outbound::fail(Change &change, const Agreement &agreement, const QString &problem) const
{
    change.noteError("TRANSFER_FAILED", problem);
    change.notify(agreement, &Policy::Notify::errors);
    change.finish(TransferState::Failed, agreement, m_options);
    Log::error("as4", u"A transfer has failed, and can be resubmitted"_s,
               {{"transfer", QString::number(change.record.id)},
                {"profile", change.record.profile},
                Log::confidential("reason", problem)});
}

} // namespace millrace::as4
