// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/earlier_runs.h"

namespace millrace {

bool hasSentContent(const EarlierRun &run)
{
    return std::ranges::any_of(run.connectorMessages,
                               [](const ConnectorMessage &row) { return row.sent.has_value(); });
}

bool hasMoreThan(const ConnectorMessage &row, const ConnectorMessage &other)
{
    const auto adds = [](const std::optional<Content> &own, const std::optional<Content> &theirs) {
        return own && (!theirs || own->data != theirs->data);
    };
    const auto addsEntries = [](const ValueMap &own, const ValueMap &theirs) {
        ValueMap merged = theirs;
        merged.insert(own);
        return mapToStored(merged) != mapToStored(theirs);
    };
    return adds(row.sent, other.sent) || adds(row.encoded, other.encoded)
        || addsEntries(row.connectorMap, other.connectorMap)
        || addsEntries(row.channelMap, other.channelMap);
}

bool hasOwnContent(const EarlierRun &run, const std::vector<EarlierRun> &runs)
{
    const auto isInNoOtherRun = [&](const auto &items, const auto &isSame) {
        return std::ranges::none_of(runs, [&](const EarlierRun &other) {
            return &other != &run && std::ranges::any_of(other.*items, isSame);
        });
    };
    const auto isOwnRow = [&](const ConnectorMessage &row) {
        const auto coversIt = [&row](const ConnectorMessage &other) {
            return other.metaDataId == row.metaDataId && !hasMoreThan(row, other);
        };
        return hasMoreThan(row, {}) && isInNoOtherRun(&EarlierRun::connectorMessages, coversIt);
    };
    const auto isOwnAttachment = [&](const KeptAttachment &kept) {
        return isInNoOtherRun(&EarlierRun::attachments, [&kept](const KeptAttachment &other) {
            return other.copy.id == kept.copy.id;
        });
    };
    return hasSentContent(run) || std::ranges::any_of(run.connectorMessages, isOwnRow)
        || std::ranges::any_of(run.attachments, isOwnAttachment);
}

std::vector<EarlierRun> runsWithContentOf(const Message &message)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    std::vector<EarlierRun> runs = source ? earlierRunsOf(*source) : std::vector<EarlierRun>();
    for (auto run = runs.end(); run != runs.begin();) {
        if (!hasOwnContent(*--run, runs))
            run = runs.erase(run);
    }
    return runs;
}

Message earlierRunAsMessage(const Message &message, const EarlierRun &run)
{
    Message earlier = message;
    earlier.processed = true;
    earlier.connectorMessages = run.connectorMessages;
    earlier.continuations.clear();
    earlier.attachments.clear();
    for (const KeptAttachment &attachment : run.attachments)
        earlier.attachments.push_back(attachment.copy);
    return earlier;
}

std::optional<EarlierRun> earlierContentOf(const Message &message, MetaDataId destination)
{
    if (const ConnectorMessage *row = connectorAt(message, destination); row && row->sent)
        return std::nullopt;

    std::vector<EarlierRun> runs = runsWithContentOf(message);
    for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
        std::erase_if(run->connectorMessages, [destination](const ConnectorMessage &row) {
            return !row.isSource() && (row.metaDataId != destination || !row.sent);
        });
        if (!hasSentContent(*run))
            continue;
        if (run->connectorMessages.back().status == MessageStatus::Sent)
            return std::nullopt;
        return std::move(*run);
    }
    return std::nullopt;
}

Message withEarlierContent(Message message, const EarlierRun &earlier)
{
    ConnectorMessage row = earlier.connectorMessages.back();
    row.status = MessageStatus::Error;
    row.resolvedBy.reset();
    row.sendResult = std::max(row.sendResult, resultOfFailures(message, row.metaDataId));

    std::vector<ConnectorMessage> &rows = message.connectorMessages;
    const auto place = std::ranges::lower_bound(rows, row.metaDataId, {},
                                                &ConnectorMessage::metaDataId);
    if (place != rows.end() && place->metaDataId == row.metaDataId)
        *place = std::move(row);
    else
        rows.insert(place, std::move(row));

    ConnectorMessage &source = rows.front();
    const bool hasEndedThere = isOpenFailure(source) || source.status == MessageStatus::Filtered;
    if (hasEndedThere && earlier.connectorMessages.front().status == MessageStatus::Transformed)
        restoreSource(source, earlier.connectorMessages.front());
    return message;
}

Message withLatestContent(const Message &message, MetaDataId destination)
{
    const std::optional<EarlierRun> earlier = earlierContentOf(message, destination);
    return earlier ? withEarlierContent(message, *earlier) : message;
}

void restoreSource(ConnectorMessage &source, const ConnectorMessage &earlier)
{
    source.status = earlier.status;
    source.setError(ErrorKind::Processing, {});
    source.filteredBy.clear();
    source.processedRaw = source.transformed = std::nullopt;
    source.encoded = earlier.encoded;
    source.connectorMap = earlier.connectorMap;
    source.channelMap = earlier.channelMap;
    source.responseMap = earlier.responseMap;
    source.metaData = earlier.metaData;
    if (source.doubt == UnconfirmedReason::None)
        source.doubt = earlier.doubt;
    source.warnings = earlier.warnings;
    source.resolvedWarnings = earlier.resolvedWarnings;
    editRun(source).sourceResponses = runOf(earlier).sourceResponses;
}

} // namespace millrace
