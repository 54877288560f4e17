// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/job_scope.h"

#include "engine/model/error_text.h"

namespace millrace::ui {

std::vector<MessageQuery> sameFailuresIn(const std::vector<ChannelConfig> &channels,
                                         const ChannelConfig &own, const ConnectorSummary &failed)
{
    const ConnectorConfig *sender = own.connector(failed.metaDataId);
    if (!sender || failed.metaDataId == sourceMetaDataId || failed.errorLocation.line > 0)
        return {};
    std::vector<MessageQuery> queries;
    for (const ChannelConfig &channel : channels) {
        MessageQuery query;
        query.channelId = channel.id;
        query.outcomes = {MessageOutcome::Failed};
        for (const ConnectorConfig &other : channel.destinations) {
            if (other.name == sender->name && other.transportName == sender->transportName)
                query.causes += errorCause(failed.error, other.metaDataId, failed.errorLocation);
        }
        if (channel.id != own.id && !query.causes.isEmpty())
            queries.push_back(std::move(query));
    }
    return queries;
}

} // namespace millrace::ui
