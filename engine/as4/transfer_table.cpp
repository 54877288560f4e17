// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/transfer_table.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/store/spool/spool.h"

#include <QUuid>

namespace millrace::as4 {

namespace {

constexpr qint64 postponeMilliseconds = 10'000;

} // namespace

void TransferTable::waitForChange(Lock &lock, std::chrono::milliseconds longest,
                                  const std::stop_token &stop)
{
    m_changed.wait_for(lock, stop, longest, [this] { return m_hasChanged; });
    m_hasChanged = false;
}

void TransferTable::wake()
{
    m_hasChanged = true;
    m_changed.notify_all();
}

Result<void> TransferTable::load()
{
    ASSIGN_OR_RETURN(TransferStore::Pending pending, m_store.pending());
    m_lastTransfer = pending.lastTransfer;
    m_lastSerial = pending.lastSerial;
    for (OutboxItem &item : pending.outbox)
        m_outbox[{item.kind, item.target}].push_back(item);
    for (const TransferId id : pending.transfers) {
        const auto found = find(TransferStore::Key::Id, id);
        if (!found && found.error().code != ErrorCode::Corrupt)
            return found.error();
        if (!found)
            Log::error("as4", u"A damaged transfer cannot continue"_s,
                       {{"transfer", QString::number(id)}});
    }
    return {};
}

Record TransferTable::newRecord(Direction direction, const QString &profile)
{
    Record record;
    record.id = ++m_lastTransfer;
    record.direction = direction;
    record.profile = profile;
    record.created = m_options.now();
    record.token = QUuid::createUuid().toString(QUuid::WithoutBraces);
    return record;
}

Result<void> TransferTable::commit(Change change, const std::optional<OutboxLane> &sent)
{
    Record &record = change.record;
    const Active *before = active(record.id);
    MILLRACE_CHECK(!before
                   || (before->record.direction == record.direction
                       && before->record.profile == record.profile));
    MILLRACE_CHECK(!sent || m_outbox.contains(*sent));
    record.updated = m_options.now();
    for (Change::NewEvent &event : change.events) {
        event.id = nextSerial();
        event.time = record.updated;
        if (event.isReceipt)
            record.receiptEvent = event.id;
    }
    for (OutboxItem &item : change.outbox) {
        item.id = nextSerial();
        item.transfer = record.id;
        item.created = record.updated;
    }
    RETURN_IF_ERROR(m_store.commit(change, sent ? m_outbox.at(*sent).front().id : 0));

    if (sent)
        popOutbox(*sent);
    for (const OutboxItem &item : change.outbox)
        m_outbox[{item.kind, item.target}].push_back(item);
    const bool hasNewState = !before || before->record.state != record.state;
    // The partner may have a receipt for a message that was waiting for its channel.
    const bool isGivenUp = before
        && (record.state == TransferState::Failed
            || (record.state == TransferState::Rejected
                && before->record.state == TransferState::WaitingForChannel));
    if (isGivenUp && m_options.onFailure) {
        m_options.onFailure({LateFailure::Kind::FailedTransfer, record.profile, record.id,
                             record.error, record.channelId, record.channelMessageId});
    }
    if (record.isFinished()) {
        deactivate(record);
    } else {
        Active &transfer = activate(record);
        if (change.dropsFragments)
            transfer.fragments.clear();
        for (const auto &[number, fragment] : change.fragments)
            transfer.fragments[number] = fragment;
    }
    if (hasNewState)
        removeUnusedFiles(record);
    wake();
    return {};
}

TransferTable::Active &TransferTable::activate(const Record &record)
{
    MILLRACE_CHECK(!record.isFinished());
    Active &transfer = m_active[record.id];
    transfer.record = record;
    m_lanes[record.direction][record.profile][record.id] = &transfer;
    return transfer;
}

void TransferTable::deactivate(const Record &record)
{
    std::map<QString, Lane> &lanes = m_lanes[record.direction];
    lanes[record.profile].erase(record.id);
    if (lanes[record.profile].empty())
        lanes.erase(record.profile);
    m_active.erase(record.id);
}

Result<void> TransferTable::remove(TransferId id)
{
    const Result<void> removed = m_store.remove(id);
    if (removed)
        removeUnusedFiles(id);
    return removed;
}

void TransferTable::removeUnusedFiles(TransferId id)
{
    const auto found = find(TransferStore::Key::Id, id);
    if (!found)
        return;
    Record gone;
    gone.id = id;
    gone.expires = 1;
    removeUnusedFiles(found->value_or(gone));
}

void TransferTable::removeUnusedFiles(const Record &record)
{
    // Only a record that has been stored may decide which files go.
    const Active *stored = active(record.id);
    MILLRACE_CHECK(stored ? stored->record.state == record.state : record.isFinished());
    if (m_busy.contains(record.id))
        return;

    QStringList needed;
    if (!record.isFinished() || record.state == TransferState::Failed) {
        for (size_t i = 0; i < record.payloadSizes.size(); ++i)
            needed << record.payloadName(i);
    }

    if (record.group)
        needed << record.groupFolder();
    if (!record.sourceType.isEmpty())
        needed << record.sourceName();
    if (needed.isEmpty())
        return m_options.spool.remove(record.folder());

    for (const QString &entry : m_options.spool.list(record.folder())) {
        if (const QString name = record.folder() + u'/' + entry; !needed.contains(name))
            m_options.spool.remove(name);
    }
}

TransferTable::Active *TransferTable::active(TransferId id)
{
    const auto found = m_active.find(id);
    return found == m_active.end() ? nullptr : &found->second;
}

Result<std::optional<Record>> TransferTable::find(TransferStore::Key key, const QVariant &value)
{
    if (const Active *known = key == TransferStore::Key::Id ? active(value.toLongLong()) : nullptr)
        return std::optional(known->record);
    const Result<std::optional<Record>> found = m_store.find(key, value);
    if (!found || !*found)
        return found;
    const Record &record = **found;
    if (const Active *known = active(record.id))
        return std::optional(known->record);
    // Apart from loading, this happens if a commit was reported as failed but took effect.
    if (!record.isFinished()) {
        ASSIGN_OR_RETURN(Fragments fragments, m_store.fragments(record.id));
        activate(record).fragments = std::move(fragments);
        wake();
    }
    return found;
}

Result<Record> TransferTable::get(TransferId id)
{
    ASSIGN_OR_RETURN(std::optional<Record> found, find(TransferStore::Key::Id, id));
    if (!found)
        return Error{ErrorCode::NotFound, u"There is no transfer %1"_s.arg(id)};
    return std::move(*found);
}

Job TransferTable::newJob(TransferId id, std::function<Result<void>(const std::stop_token &)> work)
{
    m_busy.insert(id);
    const TransferState stateBefore = m_active.at(id).record.state;
    return [this, id, stateBefore, work = std::move(work)](const std::stop_token &stop) {
        const Result<void> done = work(stop);
        const Lock guard(m_mutex);
        if (!done && !stop.stop_requested())
            postpone(id, done.error());
        m_busy.erase(m_busy.find(id));
        if (const Active *transfer = active(id); !transfer || transfer->record.state != stateBefore)
            removeUnusedFiles(id);
        wake();
    };
}

void TransferTable::postpone(TransferId id, const Error &error)
{
    Active *transfer = active(id);
    if (!transfer)
        return;
    transfer->postponedUntil = m_options.now() + postponeMilliseconds;
    Change change{transfer->record};
    change.noteError("POSTPONED", error.message);
    if (change.record.error == transfer->record.error)
        return;
    Log::warning("as4", u"A transfer is postponed"_s,
                 {{"transfer", QString::number(id)}, Log::reason(error)});
    transfer->record.error = change.record.error;
    (void)commit(std::move(change)); // The database may be the problem.
}

bool TransferTable::isIdle(const Active &transfer) const
{
    return !m_busy.contains(transfer.record.id) && transfer.postponedUntil <= m_options.now();
}

Result<void> TransferTable::dropOutboxItem(const OutboxLane &lane)
{
    const Result<void> removed = m_store.removeOutboxItem(m_outbox.at(lane).front().id);
    if (removed)
        popOutbox(lane);
    return removed;
}

void TransferTable::popOutbox(const OutboxLane &lane)
{
    const auto items = m_outbox.find(lane);
    MILLRACE_CHECK(items != m_outbox.end() && !items->second.empty());
    items->second.pop_front();
    if (items->second.empty())
        m_outbox.erase(items);
}

} // namespace millrace::as4
