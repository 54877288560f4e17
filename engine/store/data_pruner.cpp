// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/data_pruner.h"

#include <algorithm>

namespace millrace {

namespace {

// Limits each read, since a long one would keep the write-ahead log from shrinking.
constexpr MessageId idsPerRead = 100'000;

} // namespace

Result<void> DataPruner::prune(const PruneRules &rules, const Archive &archive,
                               const std::stop_token &stop, PruneStatistics &statistics)
{
    MessageRemoval messages;
    messages.channelId = rules.channelId;
    messages.spare = rules.pruneErrored ? MessageRemoval::Spare::Waiting
                                        : MessageRemoval::Spare::WaitingOrErrored;
    messages.receivedBefore = rules.messagesBefore;
    messages.cause = MessageRemoval::Cause::Pruner;
    MessageRemoval contents = messages;
    contents.part = MessageRemoval::Part::Contents;
    contents.receivedBefore = rules.contentsBefore;
    const bool prunesContents = rules.contentsBefore
        && (!rules.messagesBefore || *rules.contentsBefore > *rules.messagesBefore);

    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    ASSIGN_OR_RETURN(const MessageId highest, reader->highestId(rules.channelId));
    Result<std::vector<MessageId>> whole = std::vector<MessageId>();
    if (rules.messagesBefore)
        whole = candidates(*reader, messages, highest, stop);
    if (!whole)
        return whole.error();
    Result<std::vector<MessageId>> stripped = std::vector<MessageId>();
    if (prunesContents)
        stripped = candidates(*reader, contents, highest, stop);
    if (!stripped)
        return stripped.error();
    std::vector<MessageId> staying; // Excludes messages that are deleted anyway.
    std::set_difference(stripped->begin(), stripped->end(), whole->begin(), whole->end(),
                        std::back_inserter(staying));

    if (archive && !stop.stop_requested() && whole->size() + staying.size() > 0) {
        std::vector<MessageId> all;
        std::merge(whole->begin(), whole->end(), staying.begin(), staying.end(),
                   std::back_inserter(all));
        RETURN_IF_ERROR(archive(*reader, all));
    }
    const Result<void> removed = remove(std::move(messages), *whole, rules.blockSize, stop,
                                        statistics.messages);
    if (!removed)
        return removed;
    const Result<void> emptied = remove(std::move(contents), staying, rules.blockSize, stop,
                                        statistics.contents);
    statistics.isHalted = stop.stop_requested();
    return emptied;
}

Result<std::vector<MessageId>> DataPruner::candidates(MessageReader &reader,
                                                      const MessageRemoval &removal, MessageId upTo,
                                                      const std::stop_token &stop)
{
    std::vector<MessageId> ids;
    // A source is never received before its message, so this range covers all candidates.
    ASSIGN_OR_RETURN(const std::optional<IdRange> range,
                     reader.idsReceived(removal.channelId, {}, removal.receivedBefore));
    if (!range.has_value())
        return ids;
    upTo = std::min(upTo, range->highest);
    for (MessageId after = range->lowest - 1; after < upTo && !stop.stop_requested();
         after += idsPerRead) {
        ASSIGN_OR_RETURN(const std::vector<MessageId> found,
                         reader.removableIds(removal, after, std::min(after + idsPerRead, upTo)));
        ids.insert(ids.end(), found.begin(), found.end());
    }
    return ids;
}

Result<void> DataPruner::remove(MessageRemoval removal, const std::vector<MessageId> &ids,
                                int blockSize, const std::stop_token &stop, qint64 &removed)
{
    const size_t block = size_t(std::max(1, blockSize));
    for (size_t start = 0; start < ids.size() && !stop.stop_requested(); start += block) {
        const auto first = ids.begin() + qsizetype(start);
        removal.ids.assign(first, first + qsizetype(std::min(block, ids.size() - start)));
        ASSIGN_OR_RETURN(const RemovalCounts counts, m_store.removeMessages(removal));
        removed += counts.messages;
    }
    return {};
}

} // namespace millrace
