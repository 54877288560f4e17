// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The senders, channels and receivers of a workspace, as a graph. The types are plain values. The
/// functions are thread-safe and cannot fail. See docs/reference/dashboard.md.

#include "engine/api/engine_services.h"
#include "engine/model/messaging/as4.h"
#include "engine/model/messaging/publisher.h"

#include <QRectF>

#include <stop_token>

namespace millrace::site {

/// The saved configuration that a map is made from.
struct Site
{
    std::vector<ChannelConfig> channels; ///< Sorted by name.
    std::vector<CodeTemplateLibrary> libraries = {};
    ChannelScripts globalScripts = {};
    ConfigurationMap configuration = {};
    QString folder = {}; ///< That of the workspace. Paths inside it are shown relative to it.
    std::vector<publisher::DocumentType> documentTypes = {};
    std::vector<as4::Profile> as4Profiles = {};
};

/// Copies the configuration. For many channels, that is too slow for the UI thread. The result is
/// incomplete once `stop` is requested.
Site readSite(const EngineServices &services, const std::stop_token &stop);

/// A box on the map.
struct MapNode
{
    enum class Kind { Channel, System, Unknown };

    Kind kind = Kind::System;
    QString title = {};
    QString detail = {}; ///< The second line.
    ChannelId channel = {}; ///< Only for a Channel.
    bool isNeighbor = false; ///< A channel that partOf() has added to those that were asked for.
    QRectF box = {}; ///< Set by layOut().

    bool operator==(const MapNode &) const = default;
};

/// An arrow. Two nodes have at most one in each direction.
struct MapRoute
{
    size_t from = 0; ///< An index into SiteMap::nodes.
    size_t to = 0;
    ChannelId channel = {}; ///< The one whose configuration has the route.
    /// The connectors that it stands for. Empty if only steps and scripts take it.
    std::set<MetaDataId> connectors = {};
    /// The names of those connectors if they reach a channel's listener, where no box has them.
    QString name = {};
    /// Set by layOut(): the start, and then three points for each cubic Bézier segment.
    std::vector<QPointF> curve = {};
    QRectF label = {}; ///< Set by layOut() if it reserves room for counts.

    bool operator==(const MapRoute &) const = default;
};

struct SiteMap
{
    std::vector<MapNode> nodes = {};
    std::vector<MapRoute> routes = {};
    QSizeF size = {}; ///< Set by layOut().

    bool operator==(const SiteMap &) const = default;
};

/// Whom a map is for.
enum class MapUse {
    Window, ///< It is translated, and shows the values of the configuration map in addresses.
    Report, ///< It is in English, and has the names of those values instead.
};

/// Returns the map of the enabled connectors and the routes of `site`. It also gets the hosts and
/// databases in `used` that scripts have connected to. A receiver has the names of the destinations
/// that send to it as its title, and its address below that.
SiteMap mapOf(const Site &site, MapUse use, const EndpointList &used = {});

/// Returns `channels` and what they are connected to, also through a port, folder or queue.
SiteMap partOf(const SiteMap &map, const std::set<ChannelId> &channels);

} // namespace millrace::site
