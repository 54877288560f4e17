// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/batch_handler.h"

#include "engine/base/literals.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/statistics/statistics.h"

#include <algorithm>
#include <ranges>

namespace millrace {

void countBatch(const WriteBatch &batch, ChannelStatistics &statistics)
{
    const QueueCounting queue = batch.settings().enabled ? QueueCounting::Rows
                                                         : QueueCounting::None;
    for (const WriteBatch::Operation &operation : batch.operations()) {
        if (const auto *insert = std::get_if<WriteBatch::InsertConnectorMessage>(&operation);
            insert && insert->isCounted) {
            countReceived(statistics, insert->metaDataId);
            countTransition(statistics, insert->metaDataId, std::nullopt, insert->status, queue);
        } else if (const auto *update = std::get_if<WriteBatch::UpdateStatus>(&operation)) {
            countTransition(statistics, update->metaDataId, update->previous, update->now, queue);
        } else if (const auto *reopened = std::get_if<WriteBatch::ReopenMessage>(&operation)) {
            for (const WriteBatch::ReplacedRow &row : reopened->counted)
                countReplaced(statistics, row.metaDataId, row.status, queue);
        }
    }
}

MessageId nextIdAfter(const WriteBatch &batch, MessageId next)
{
    for (const WriteBatch::Operation &operation : batch.operations()) {
        if (const auto *insert = std::get_if<WriteBatch::InsertMessage>(&operation))
            next = std::max(next, insert->messageId + 1);
    }
    return next;
}

bool countAtOnce(OpenChannel &channel, const WriteBatch &batch)
{
    if (batch.settings().enabled || !batch.isProgress() || !batch.callbacks().empty())
        return false;
    const std::lock_guard lock(channel.mutex);
    if (channel.isFlushDue) {
        countBatch(batch, channel.statistics);
        countBatch(batch, channel.unwritten);
    }
    return channel.isFlushDue;
}

BatchWrite::BatchWrite(std::shared_ptr<OpenChannel> target, WriteBatch changes, Durability required)
    : channel(std::move(target)), batch(std::move(changes))
{
    durability = required;
    series = batch.series();
    if (!batch.settings().enabled || batch.operations().empty())
        needs = Needs::Nothing;
    else if (batch.reads())
        needs = Needs::Queries;

    for (const WriteBatch::Operation &operation : batch.operations()) {
        if (const auto *content = std::get_if<WriteBatch::StoreContent>(&operation))
            bytes += content->content.size();
    }
}

QString BatchWrite::description() const
{
    return u"channel %1"_s.arg(channel->id);
}

void BatchHandler::begin(Isolation isolation)
{
    m_isolation = isolation;
    m_merged.clear();
}

// Returns false if the batch must be applied by itself. It is copied, for another attempt.
bool BatchHandler::merge(const BatchWrite &item)
{
    const WriteBatch &batch = item.batch;
    if (m_isolation != Isolation::None || !batch.series() || !batch.isProgress() || !item.lease
        || *item.lease)
        return false;
    if (batch.beginsMessage()) {
        m_merged.push_back({batch.series(), item.channel, batch});
        return true;
    }
    const auto earlier = std::ranges::find(m_merged | std::views::reverse, batch.series(),
                                           &NewMessage::series);
    if (earlier.base() == m_merged.begin())
        return false;
    earlier->batch.absorb(WriteBatch(batch));
    return true;
}

Result<void> BatchHandler::applyMerged(SqlConnection &connection)
{
    for (NewMessage &message : std::exchange(m_merged, {}))
        RETURN_IF_ERROR(applierFor(connection, message.channel).apply(message.batch));
    return {};
}

Result<void> BatchHandler::apply(SqlConnection &connection, SqlWrite &write)
{
    auto &item = static_cast<BatchWrite &>(write);
    if (!item.channel->tables)
        return Error{ErrorCode::NotFound, u"the channel was removed"_s};
    if (merge(item))
        return {};
    RETURN_IF_ERROR(applyMerged(connection));
    BatchApplier &applier = applierFor(connection, item.channel);
    if (item.batch.isPossiblyStored()) {
        ASSIGN_OR_RETURN(const bool isApplied, applier.isApplied(item.batch));
        item.wasStoredEarlier = isApplied;
    }
    if (item.wasStoredEarlier)
        return {};
    return item.lease ? applier.apply(item.batch) : item.lease.error();
}

Result<void> BatchHandler::beforeCommit(SqlConnection &connection,
                                        std::span<SqlWrite *const> applied)
{
    RETURN_IF_ERROR(applyMerged(connection));
    m_uncommitted.clear();
    for (const SqlWrite *write : applied) {
        const auto &item = static_cast<const BatchWrite &>(*write);
        if (item.wasStoredEarlier)
            continue;
        if (*item.lease) { // PostgreSQL reports only now whether the batch has failed.
            RETURN_IF_ERROR(connection.flush());
            (*item.lease)->setCommitting();
        }
        ChannelUpdate &update = m_uncommitted[item.channel->tables->local];
        if (!update.channel) {
            update.channel = item.channel;
            const std::lock_guard lock(item.channel->mutex);
            update.before = item.channel->statistics;
            update.after = update.before;
        }
        countBatch(item.batch, update.after);
        update.nextId = nextIdAfter(item.batch, update.nextId);
    }

    for (auto &[local, update] : m_uncommitted)
        update.change = difference(update.after, update.before);
    return store(connection, m_uncommitted);
}

void BatchHandler::afterCommit()
{
    for (const auto &[local, update] : m_uncommitted) {
        const std::lock_guard lock(update.channel->mutex);
        addDifference(update.channel->statistics, update.change, Floor::Zero);
    }
    m_uncommitted.clear();
}

void BatchHandler::completed(SqlWrite &write)
{
    auto &item = static_cast<BatchWrite &>(write);
    if (item.lease && *item.lease)
        std::exchange(*item.lease, nullptr)->setCommitted();
    if (item.needs == SqlWrite::Needs::Nothing && !item.batch.operations().empty()) {
        OpenChannel &channel = *item.channel;
        const std::lock_guard lock(channel.mutex);
        const ChannelStatistics before = channel.statistics;
        countBatch(item.batch, channel.statistics);
        addDifference(channel.unwritten, difference(channel.statistics, before), Floor::None);
        channel.isFlushDue = true;
        m_unflushed.insert(item.channel);
    }
    if (item.wasStoredEarlier) { // Only the counters in memory lack it.
        const std::lock_guard lock(item.channel->mutex);
        countBatch(item.batch, item.channel->statistics);
    }
    for (const std::function<void()> &callback : item.batch.callbacks())
        callback();
}

Result<void> BatchHandler::flush(SqlConnection &connection)
{
    ChannelUpdates updates;
    for (const std::shared_ptr<OpenChannel> &channel : m_unflushed) {
        if (!channel->tables)
            continue;
        ChannelUpdate &update = updates[channel->tables->local];
        update.channel = channel;
        const std::lock_guard lock(channel->mutex);
        update.change = std::exchange(channel->unwritten, {});
        channel->isFlushDue = false;
    }

    SqlTransaction transaction(connection);
    Result<void> state = transaction.begin();
    if (state)
        state = store(connection, updates);
    if (state)
        state = transaction.commit();
    if (state) {
        m_unflushed.clear();
        return {};
    }

    // Keep the counts for the next attempt.
    for (const auto &[local, update] : updates) {
        const std::lock_guard lock(update.channel->mutex);
        addDifference(update.channel->unwritten, update.change, Floor::None);
    }
    return Error{state.error().code, u"channel statistics: "_s + state.error().message};
}

void BatchHandler::afterTask()
{
    std::erase_if(m_appliers,
                  [](const auto &entry) { return entry.second->tables() != entry.first->tables; });
}

BatchApplier &BatchHandler::applierFor(SqlConnection &connection,
                                       const std::shared_ptr<OpenChannel> &channel)
{
    std::unique_ptr<BatchApplier> &applier = m_appliers[channel];
    if (!applier)
        applier = std::make_unique<BatchApplier>(connection, channel->tables);
    return *applier;
}

Result<void> BatchHandler::store(SqlConnection &connection, const ChannelUpdates &updates)
{
    for (const auto &[local, update] : updates) {
        RETURN_IF_ERROR(
            applierFor(connection, update.channel).updateTotals(update.change, update.nextId));
    }
    return {};
}

} // namespace millrace
