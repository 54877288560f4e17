// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/channel_routes.h"

#include "engine/script/analysis/name_uses.h"

namespace millrace::authoring {

namespace {

void addRoutesIn(const PropertyTree &element, std::optional<MetaDataId> connector,
                 std::vector<ChannelRoute> &routes)
{
    const bool isDisabled = element.name != "channel" && !element.children.empty()
        && !element.flag("enabled", true);
    if (isDisabled || element.name == "description" || element.name == "exportData")
        return;

    if (element.name == "sourceConnector" || element.name == "connector") {
        connector = MetaDataId(element.number("metaDataId", sourceMetaDataId));
        if (element.trimmed("transportName") == u"Channel Writer")
            routes.push_back(
                {connector, ChannelRoute::By::Id, element.trimmed("properties/channelId")});
    }

    if (element.text.contains("routeMessage")) {
        const NameUses names = namesIn(element.text);
        for (const NameUse &use : names.uses) {
            if (use.in == NameUse::In::ChannelIds)
                routes.push_back({connector, ChannelRoute::By::Id, use.name});
            else if (use.in == NameUse::In::ChannelNames)
                routes.push_back({connector, ChannelRoute::By::Name, use.name});
        }
    }

    for (const PropertyTree &child : element.children)
        addRoutesIn(child, connector, routes);
}

} // namespace

std::vector<ChannelRoute> channelRoutes(const ChannelConfig &channel)
{
    std::vector<ChannelRoute> routes;
    addRoutesIn(channel.document, std::nullopt, routes);
    return routes;
}

} // namespace millrace::authoring
