// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/queue_correction.h"

#include "engine/base/actor.h"
#include "engine/base/literals.h"
#include "engine/channel/destination.h"
#include "engine/channel/queue/queued_rows.h"
#include "engine/model/workspace/original.h"

#include <algorithm>

namespace millrace {

namespace {

// Returns the query for the row that follows `place` in a queue.
ConnectorMessageQuery queryAfterPlace(const ChannelId &channelId, MetaDataId connector,
                                      QueuePlace place)
{
    return {.channelId = channelId,
            .metaDataId = connector,
            .status = connector == sourceMetaDataId ? MessageStatus::Received
                                                    : MessageStatus::Queued,
            .after = place / queuePlacesPerId,
            .limit = 1,
            .afterPlace = place};
}

QString fateOfQueuedRow(const std::optional<ConnectorSummary> &row)
{
    if (!row)
        return u"has been deleted"_s;
    const QString status = u"has the status "_s + statusName(row->status);
    if (row->status != MessageStatus::Error)
        return status;
    return status + u" with the result "_s + sendResultName(row->sendResult);
}

} // namespace

bool QueueCorrection::isNeededFor(const RawMessage &raw)
{
    return raw.reprocessing && raw.run && !raw.run->keptPlaces.empty();
}

Result<void> QueueCorrection::passSourceQueue(QueueBuffer &sourceQueue)
{
    return m_pauses.emplace_back(sourceQueue).beginWhenIdle(m_halted);
}

Result<void> QueueCorrection::begin(RawMessage &raw)
{
    if (!m_compiled.storage.storeRaw) {
        return Error{ErrorCode::Conflict,
                     u"A queued message cannot be replaced while its channel stores no content"_s};
    }

    const auto run = std::make_shared<RunRecord>(*raw.run);
    const std::vector<KeptPlace> planned = std::exchange(run->keptPlaces, {});
    raw.run = run;

    const std::unique_ptr<MessageReader> reader = m_compiled.store->openReader();
    for (const auto &destination : m_compiled.destinations) {
        const MetaDataId metaDataId = destination->position().metaDataId;
        std::vector<MessageId> ids;
        for (const KeptPlace &kept : planned) {
            if (kept.destination == metaDataId)
                ids.push_back(kept.messageId);
        }
        if (!ids.empty() && destination->queue())
            RETURN_IF_ERROR(
                m_pauses.emplace_back(destination->queue()->buffer()).begin(ids, m_halted));

        for (const MessageId id : ids) {
            ASSIGN_OR_RETURN(ConnectorMessage row, readReplaced(*reader, metaDataId, id));
            RETURN_IF_ERROR(replace(*reader, std::move(row), *raw.reprocessing, *run));
        }
    }
    return {};
}

Result<ConnectorMessage> QueueCorrection::readReplaced(MessageReader &reader,
                                                       MetaDataId destination, MessageId id) const
{
    ASSIGN_OR_RETURN(auto row, readQueuedRow(reader, m_compiled.config.id, destination, id));
    if (row)
        return std::move(*row);

    MessageQuery query;
    query.channelId = m_compiled.config.id;
    query.ids = {id};
    ASSIGN_OR_RETURN(const MessagePage found, reader.find(query));
    const std::optional<ConnectorSummary> now = found.messages.empty()
        ? std::nullopt
        : findItemBy(found.messages.front().connectors, &ConnectorSummary::metaDataId, destination);
    return Error{ErrorCode::Conflict,
                 u"Message %1 has left the queue of \"%2\" in the meantime, and %3. It was not "
                 "sent again."_s.arg(QString::number(id),
                                     m_compiled.config.connector(destination)->name,
                                     fateOfQueuedRow(now))};
}

Result<void> QueueCorrection::replace(MessageReader &reader, ConnectorMessage row,
                                      Reprocessing &reprocessing, RunRecord &run)
{
    // If the run fails or is filtered before this destination, that leaves an open failure.
    run.takenOver.insert(row.metaDataId);
    if (row.sendResult >= SendResult::MayHaveArrived)
        run.mayHaveArrivedAt.insert(row.metaDataId);

    const bool isOverwritten = reprocessing.target == Reprocessing::Target::Overwrite
        && reprocessing.messageId == row.messageId;
    if (isOverwritten) {
        run.keptPlaces.push_back({row.metaDataId, row.messageId, row.placeInQueue()});
        if (row.errorCode() != 0) {
            EarlierAttempt &attempt = reprocessing.earlierAttempts.emplace_back(attemptOf(row));
            attempt.way = ReprocessWay::ProcessAgain;
            attempt.user = Actor::current().user;
        }
        return {};
    }

    ASSIGN_OR_RETURN(const QueuePlace place, placeForCopyOf(reader, row));
    run.keptPlaces.push_back({row.metaDataId, row.messageId, place});
    m_originals.push_back(std::move(row));
    return {};
}

// No two rows may share a place. The original returns to that of its ID if it is overwritten later,
// so the copy gets the one just before it.
Result<QueuePlace> QueueCorrection::placeForCopyOf(MessageReader &reader,
                                                   const ConnectorMessage &original) const
{
    if (original.placeInQueue() != original.messageId * queuePlacesPerId)
        return original.placeInQueue();

    const QueuePlace place = original.placeInQueue() - 1;
    ASSIGN_OR_RETURN(const auto next,
                     reader.connectorMessages(
                         queryAfterPlace(m_compiled.config.id, original.metaDataId, place - 1)));
    if (next.empty() || next.front().placeInQueue() != place)
        return place;
    return Error{
        ErrorCode::Conflict,
        u"Message %1 is an edited copy of this message, and is still queued. Edit that one."_s.arg(
            next.front().messageId)};
}

void QueueCorrection::addToFirstCommit(ConnectorMessage &source, WriteBatch &batch)
{
    for (ConnectorMessage &original : m_originals) {
        failQueuedRow(original, batch);
        batch.resolveFailures(
            {source.messageId, {original.messageId}, {original.metaDataId}, false});
    }

    // The places before that of message 1 let recovery find it without reading the source queue.
    source.queuePlace = 1 + source.messageId % (queuePlacesPerId - 1);
}

std::optional<QueuePlace> keptPlaceOf(const ConnectorMessage &row)
{
    const std::vector<KeptPlace> &places = runOf(row).keptPlaces;
    const auto kept = std::ranges::find(places, row.metaDataId, &KeptPlace::destination);
    return kept == places.end() ? std::nullopt : std::optional(kept->place);
}

Result<std::vector<ConnectorMessage>> interruptedCorrections(MessageReader &reader,
                                                             const ChannelId &channelId)
{
    std::vector<ConnectorMessage> corrections;
    for (QueuePlace after = 0;; after = corrections.back().placeInQueue()) {
        ASSIGN_OR_RETURN(
            auto next,
            reader.connectorMessages(queryAfterPlace(channelId, sourceMetaDataId, after)));
        if (next.empty() || next.front().placeInQueue() >= queuePlacesPerId)
            return corrections;
        corrections.push_back(std::move(next.front()));
    }
}

} // namespace millrace
