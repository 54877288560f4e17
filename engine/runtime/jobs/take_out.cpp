// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/take_out.h"

#include "engine/base/stop_source.h"
#include "engine/channel/channel.h"
#include "engine/channel/destination.h"
#include "engine/channel/queue/queue_pause.h"
#include "engine/channel/queue/queued_rows.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr size_t takenOutPerPage = 200;

std::span<const MessageId> takeOutPage(std::span<const MessageId> ids, size_t start)
{
    return ids.subspan(start, std::min(takenOutPerPage, ids.size() - start));
}

// Returns null if the destination is gone or disabled, or its queue is turned off.
QueueBuffer *queueBufferOf(const Channel &channel, MetaDataId id)
{
    for (const auto &destination : channel.compiled().destinations) {
        if (destination->position().metaDataId == id && destination->queue())
            return &destination->queue()->buffer();
    }
    return nullptr;
}

} // namespace

QueuedIds selectQueued(const QueuedIds &queues, const TakeOutRequest &request,
                       const std::vector<MessageId> &ids)
{
    std::optional<std::vector<MetaDataId>> named = request.destinations;
    if (!named && !request.messages.query.connectors.empty())
        named = request.messages.query.connectors;

    QueuedIds selected;
    for (const auto &[destination, queue] : queues) {
        if (named && std::ranges::count(*named, destination) == 0)
            continue;
        for (const MessageId id : queue) {
            if (std::ranges::binary_search(ids, id))
                selected[destination].push_back(id);
        }
    }
    return selected;
}

Result<std::vector<MessageId>> failQueuedMessages(MessageStore &store, const ChannelConfig &config,
                                                  Channel *channel, MetaDataId destination,
                                                  std::span<const MessageId> ids,
                                                  const JobControl &control)
{
    std::stop_source either = newStopSource();
    const auto interrupt = [&either] { either.request_stop(); };
    const std::stop_callback onCancel(control.stop, interrupt);
    const std::stop_callback onHalt(channel ? channel->haltToken() : std::stop_token(), interrupt);

    std::optional<QueuePause> pause;
    if (QueueBuffer *buffer = channel ? queueBufferOf(*channel, destination) : nullptr)
        RETURN_IF_ERROR(pause.emplace(*buffer).begin(ids, either.get_token()));

    // The storage mode may have been lowered since the messages were queued.
    StorageSettings storage = StorageSettings::forMode(StorageMode::Production);
    storage.encryption = config.encryption;

    const std::unique_ptr<MessageReader> reader = store.openReader();
    std::vector<MessageId> failed;
    for (size_t start = 0; start < ids.size() && control.checkpoint(qint64(start), std::ssize(ids));
         start += takenOutPerPage) {
        WriteBatch batch(config.id, storage);
        for (const MessageId id : takeOutPage(ids, start)) {
            ASSIGN_OR_RETURN(auto row, readQueuedRow(*reader, config.id, destination, id));
            if (!row)
                continue;
            failQueuedRow(*row, batch);
            failed.push_back(id);
        }
        RETURN_IF_ERROR(store.commit(std::move(batch), Durability::Durable));
    }
    return failed;
}

qint64 countOvertaking(const std::vector<MessageId> &queue, const std::vector<MessageId> &taken)
{
    return (queue.end() - std::ranges::find(queue, taken.front())) - std::ssize(taken);
}

} // namespace millrace
