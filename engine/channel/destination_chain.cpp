// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/destination_chain.h"

#include "engine/base/wall_clock.h"
#include "engine/channel/destination_processor.h"
#include "engine/model/message/run_record.h"

#include <QDateTime>

#include <new>

namespace millrace {

namespace {

// Step 15. It shares `batch` with the result of the previous destination, so that an unfinished
// chain always has a connector message from which recovery can continue.
void beginNextDestination(const ConnectorMessage &source, ChainRun &run, WriteBatch &batch)
{
    const Destination &destination = *run.destinations[run.messages.size()];
    ConnectorMessage next = nextConnectorMessage(run.messages.back(), source, destination);
    storeAsReceived(batch, next);
    run.messages.push_back(std::move(next));
}

} // namespace

Destination *enabledDestination(const CompiledChannel &compiled, MetaDataId id)
{
    for (const auto &destination : compiled.destinations) {
        if (destination->position().metaDataId == id)
            return destination.get();
    }
    return nullptr;
}

std::vector<MetaDataId> enabledDestinationIds(const CompiledChannel &compiled,
                                              const std::optional<std::vector<MetaDataId>> &wanted)
{
    std::vector<MetaDataId> ids;
    for (const auto &destination : compiled.destinations) {
        const MetaDataId id = destination->position().metaDataId;
        if (!wanted || std::ranges::count(*wanted, id) > 0)
            ids.push_back(id);
    }
    return ids;
}

void storeAsReceived(WriteBatch &batch, const ConnectorMessage &row)
{
    batch.insertConnectorMessage(row);
    batch.storeMaps(row);
}

// Step 8 for the source, and the end of step 10 for a destination.
void storeTransformed(WriteBatch &batch, const ConnectorMessage &row)
{
    const std::pair<ContentType, const std::optional<Content> &> contents[] = {
        {ContentType::ProcessedRaw, row.processedRaw},
        {ContentType::Transformed, row.transformed},
        {ContentType::Encoded, row.encoded}};
    for (const auto &[type, content] : contents) {
        if (content)
            batch.storeContent(row, type, content->data, content->dataType);
    }
    batch.storeMetaData(row);
    if (row.doubt != UnconfirmedReason::None || row.routes > 0)
        batch.updateUnconfirmedReason(row);
}

ConnectorMessage failUnreached(const ConnectorMessage &source, const Destination &destination,
                               const QString &reason, WriteBatch &batch)
{
    ConnectorMessage row = nextConnectorMessage(source, source, destination);
    batch.insertConnectorMessage(row);

    row.status = MessageStatus::Error;
    row.setError(ErrorKind::Processing, reason);
    batch.storeErrors(row, ErrorKind::Processing);
    batch.updateStatus(row, MessageStatus::Received);
    return row;
}

ConnectorMessage nextConnectorMessage(const ConnectorMessage &before,
                                      const ConnectorMessage &source,
                                      const Destination &destination)
{
    ConnectorMessage message;
    message.messageId = source.messageId;
    message.channelId = source.channelId;
    message.channelName = source.channelName;
    message.metaDataId = destination.position().metaDataId;
    message.connectorName = destination.config().name;
    message.chainId = destination.position().chainId;
    message.orderId = destination.position().orderId;
    message.receivedDate = wallClockTime();
    message.revision = source.revision;
    if (before.run)
        message.run = std::make_shared<const RunRecord>(recordForNext(*before.run));
    if (runOf(source).mayHaveArrivedAt.contains(message.metaDataId))
        message.sendResult = SendResult::MayHaveArrived;
    message.raw = source.encoded;
    message.sourceMap = source.sourceMap;
    inheritMaps(message, before, runOf(source).skipped);
    return message;
}

void runChain(const CompiledChannel &compiled, const ConnectorMessage &source, ChainRun &run,
              const ProcessingContext &processing, PendingCommits &pending)
try {
    for (size_t i = 0; i < run.destinations.size(); ++i) {
        if (processing.stop.stop_requested()) {
            run.complete = false; // Halted; recovery continues from the last commit.
            return;
        }
        auto processed = DestinationProcessor(compiled, *run.destinations[i], run.messages[i],
                                              processing, pending)
                             .process();
        if (processed.outcome == DestinationProcessor::Outcome::Lost) {
            run.complete = false;
            return;
        }
        const bool continues = processed.outcome == DestinationProcessor::Outcome::Done
            && i + 1 < run.destinations.size();
        if (continues)
            beginNextDestination(source, run, *processed.last);
        pending.submit(std::move(*processed.last), processing.durability); // T3b.
        if (!continues)
            return;
    }
} catch (const std::bad_alloc &) { // Other chains may still be using the message.
    run.complete = false;
}

} // namespace millrace
