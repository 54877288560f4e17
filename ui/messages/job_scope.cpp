// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/job_scope.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/text.h"

#include "engine/model/errors/error_cause.h"

namespace millrace::ui {

std::vector<MetaDataId> JobScope::searchedDestinations(const ChannelId &id) const
{
    const auto query = std::ranges::find(matching, id, &MessageQuery::channelId);
    return query == matching.end() ? std::vector<MetaDataId>() : query->destinations();
}

bool JobScope::isCauseOfWarning() const
{
    return sameCause && !sameCause->warningCauses.isEmpty();
}

int JobScope::selectedCount() const
{
    int count = 0;
    for (const auto &[channelId, ids] : selected)
        count += int(ids.size());
    return count;
}

QString JobScope::label(Extent extent) const
{
    if (extent == Extent::SameCause && isCauseOfWarning())
        return tr("All with this warning");
    if (extent == Extent::SameCause)
        return tr("All that failed this way");
    if (extent == Extent::Selected) {
        return selectedCount() == 1 ? tr("Message %1").arg(selected.begin()->second.front())
                                    : tr("The %1 selected messages").arg(grouped(selectedCount()));
    }

    if (filter.isEmpty())
        return hasSeveralChannels ? tr("All messages of these channels")
                                  : tr("All messages of the channel");
    if (!isCounted)
        return tr("All that match");
    return found == 1 ? tr("The one that matches")
                      : tr("All %1 of this search").arg(grouped(found));
}

std::vector<MessageSelection> JobScope::selections(Extent extent) const
{
    std::vector<MessageSelection> all;
    if (extent == Extent::Selected) {
        for (const auto &[channelId, ids] : selected) {
            all.push_back({{}, ids});
            all.back().query.channelId = channelId;
        }
    } else if (extent == Extent::SameCause) {
        all.push_back({*sameCause});
        for (const MessageQuery &query : sameCauseElsewhere)
            all.push_back({query});
    } else {
        for (const MessageQuery &query : matching)
            all.push_back({query});
    }
    return all;
}

std::vector<MessageSelection> JobScope::seenSelections(Extent extent) const
{
    std::vector<MessageSelection> all = selections(extent);
    for (MessageSelection &messages : all) {
        std::optional<Timestamp> &before = messages.query.receivedBefore;
        if (!messages.ids)
            before = std::min(before.value_or(capturedAt + 1), capturedAt + 1);
    }
    return all;
}

bool JobScope::replaceSameCause(const MessageQuery &query)
{
    if (!sameCause)
        return false;
    if (sameCause->channelId == query.channelId && sameCause->causes == query.causes
        && sameCause->warningCauses == query.warningCauses && sameCauseElsewhere.empty())
        return false;

    sameCause = query;
    sameCauseElsewhere.clear();
    return true;
}

QString JobScope::destinationName(const ChannelId &channelId, MetaDataId id) const
{
    const JobChannel state = channel(channelId);
    QString name = state.destinations.contains(id) ? state.destinations.at(id).name
                                                   : QString::number(id);
    if (hasSeveralChannels || !covers(channelId))
        name.prepend(state.config.name + u" / "_s);
    return name;
}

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
                query.causes += errorCause(failed.signature, other.metaDataId);
        }
        if (channel.id != own.id && !query.causes.isEmpty())
            queries.push_back(std::move(query));
    }
    return queries;
}

} // namespace millrace::ui
