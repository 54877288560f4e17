// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/queued_rows.h"

#include "engine/model/config/retry_settings.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/message/run_record.h"

namespace millrace {

Result<std::optional<ConnectorMessage>> readQueuedRow(MessageReader &reader,
                                                      const ChannelId &channelId,
                                                      MetaDataId destination, MessageId id)
{
    const ConnectorMessageQuery query{
        .channelId = channelId, .metaDataId = destination, .after = id - 1, .upTo = id};
    ASSIGN_OR_RETURN(auto rows, reader.connectorMessages(query));
    if (rows.empty())
        return std::optional<ConnectorMessage>();
    return std::optional(std::move(rows.front()));
}

void failQueuedRow(ConnectorMessage &row, WriteBatch &batch)
{
    // A script can queue a message without an error, and give only a status message.
    Response response = row.processedResponse.value_or(row.response.value_or(Response()));
    QString reason = row.processingError.isEmpty() ? row.responseError : row.processingError;
    if (reason.isEmpty() && row.response)
        reason = reasonFromResponse(row);
    reason += takenOutNote;

    row.status = MessageStatus::Error;
    row.setError(ErrorKind::Processing, reason.trimmed(),
                 row.errorLocations.value(ErrorKind::Processing));
    batch.storeErrors(row, ErrorKind::Processing);
    batch.updateStatus(row, MessageStatus::Queued);

    // Storing what could be read of damaged maps would hide the damage.
    if (!row.damage.isEmpty())
        return;
    response.status = MessageStatus::Error;
    response.error = row.processingError;
    row.responseMap.insert(responseMapKey(row.metaDataId), response);
    batch.storeMaps(row);
}

} // namespace millrace
