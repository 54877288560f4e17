// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/channel_commands/installed_examples.h"

#include "engine/authoring/adt_example.h"
#include "engine/authoring/as4_example.h"
#include "engine/authoring/broker_example.h"
#include "ui/common/channel_commands/channel_template.h"

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr qint64 seriesLength = 20; // The number of messages that a link of an example sends.

struct ExampleParts
{
    std::vector<ChannelId> channels;
    qint64 firstMessages; // What each of them gets when the example is opened.
    QString laterText = {}; // Occurs in each message that a link of the example sends.
};

std::vector<ExampleParts> allExampleParts()
{
    using namespace authoring;
    return {
        {{exampleChannelId(), exampleLabId()}, adt_example::sampleCount, u"EVN|A08|2026030211"_s},
        {{exampleChannelId(Example::Fhir)}, adt_example::sampleCount},
        {{exampleChannelId(Example::Database)}, adt_example::sampleCount},
        {{broker_example::publisherId, broker_example::subscriberId},
         broker_example::documentCount,
         u"</ward><bed>"_s},
        {{as4_example::senderId, as4_example::receiverId, as4_example::receiptsId}, 1}};
}

bool sendsTo(const ChannelSnapshot &sender, const ChannelSnapshot &receiver)
{
    const QString address = receiver.connectors.empty() ? QString()
                                                        : receiver.connectors.front().endpoint;
    return std::ranges::any_of(sender.connectors, [&](const ConnectorSnapshot &connector) {
        return connector.metaDataId != sourceMetaDataId && !connector.endpoint.isEmpty()
            && (connector.endpoint == receiver.id || connector.endpoint == address);
    });
}

InstalledExample examine(const ChannelSnapshot &channel, const ExampleParts &parts,
                         const std::vector<ChannelSnapshot> &channels, const Attention &attention,
                         const std::set<ChannelId> &edited, qint64 laterMessages)
{
    using enum InstalledExample::Use;
    InstalledExample example{channel.id, channel.name, None, channel.statistics.lifetime.received,
                             attention.waitingIn(channel.id) + attention.failedIn(channel.id)};
    const auto sender = std::ranges::find_if(channels, [&](const ChannelSnapshot &other) {
        return std::ranges::count(parts.channels, other.id) == 0 && sendsTo(other, channel);
    });
    // The links send whole series. A single message is a copy that the user has sent.
    const qint64 ownMessages = parts.firstMessages + laterMessages - laterMessages % seriesLength;
    if (edited.contains(channel.id)) {
        example.use = Edited;
    } else if (example.received > ownMessages || example.undelivered > 0
               || !channel.areStatisticsKnown) {
        example.use = Messages;
    } else if (sender != channels.end()) {
        example.use = Needed;
        example.neededBy = sender->name;
    }
    return example;
}

} // namespace

std::optional<MessageQuery> laterExampleMessages(const ChannelId &id)
{
    for (const ExampleParts &parts : allExampleParts()) {
        if (parts.laterText.isEmpty() || std::ranges::count(parts.channels, id) == 0)
            continue;
        MessageQuery query;
        query.channelId = id;
        query.since = parts.firstMessages + 1;
        query.contents = {{.text = parts.laterText, .types = {ContentType::Raw}}};
        query.limit = 1000;
        return query;
    }
    return std::nullopt;
}

std::vector<InstalledExample> installedExamples(const std::vector<ChannelSnapshot> &channels,
                                                const Attention &attention,
                                                const std::set<ChannelId> &edited,
                                                const std::map<ChannelId, qint64> &later)
{
    using enum InstalledExample::Use;
    std::vector<InstalledExample> all;
    for (const ExampleParts &parts : allExampleParts()) {
        std::vector<InstalledExample> found;
        QString kept;
        for (const ChannelId &id : parts.channels) {
            const auto channel = std::ranges::find(channels, id, &ChannelSnapshot::id);
            if (channel == channels.end())
                continue;
            found.push_back(examine(*channel, parts, channels, attention, edited,
                                    later.contains(id) ? later.at(id) : 0));
            if (kept.isEmpty() && found.back().use != None)
                kept = channel->name;
        }

        for (InstalledExample &each : found) {
            if (each.use == None && !kept.isEmpty()) {
                each.use = Needed;
                each.neededBy = kept;
            }
            all.push_back(each);
        }
    }
    return all;
}

} // namespace millrace::ui
