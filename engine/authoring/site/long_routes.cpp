// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/site/long_routes.h"

#include <algorithm>
#include <cstdlib>

namespace millrace::site {

namespace {

// For each node, the indexes of its routes.
using RoutesByNode = std::vector<std::set<size_t>>;

// Leaves out the trees that hang from the rest of the map, since their routes can always be short.
RoutesByNode entangledRoutes(const SiteMap &map)
{
    RoutesByNode routes(map.nodes.size());
    for (size_t at = 0; at < map.routes.size(); ++at) {
        routes[map.routes[at].from].insert(at);
        routes[map.routes[at].to].insert(at);
    }

    for (size_t first = 0; first < routes.size(); ++first) {
        for (size_t leaf = first; routes[leaf].size() == 1;) {
            const size_t index = *routes[leaf].begin();
            const MapRoute &route = map.routes[index];
            routes[route.from].erase(index);
            routes[route.to].erase(index);
            leaf = leaf == route.from ? route.to : route.from;
        }
    }
    return routes;
}

// Puts each node to the right of those that send to it, except where that closes a circle.
class ColumnFinder
{
public:
    ColumnFinder(const SiteMap &map, const RoutesByNode &routes)
        : m_map(map), m_routes(routes), m_columns(map.nodes.size())
    {}

    int columnOf(size_t node)
    {
        if (m_columns[node] != unknown)
            return m_columns[node];

        m_columns[node] = pending;
        int column = 1;
        for (const size_t index : m_routes[node]) {
            if (m_map.routes[index].to == node)
                column = std::max(column, columnOf(m_map.routes[index].from) + 1);
        }
        return m_columns[node] = column;
    }

private:
    static constexpr int unknown = 0;
    static constexpr int pending = -1;

    const SiteMap &m_map;
    const RoutesByNode &m_routes;
    std::vector<int> m_columns;
};

} // namespace

std::set<size_t> tooLongRoutes(const SiteMap &map)
{
    constexpr int usualLength = 3;
    const RoutesByNode routes = entangledRoutes(map);
    ColumnFinder columns(map, routes);
    std::set<size_t> tooLong;
    size_t crossed = 0;
    for (size_t at = 0; at < map.routes.size(); ++at) {
        const MapRoute &route = map.routes[at];
        if (!routes[route.from].contains(at))
            continue;
        const int from = columns.columnOf(route.from);
        const int length = columns.columnOf(route.to) - from;
        // The layout may break a circle elsewhere, and thereby make any of its routes long.
        if (length < 0 || length > usualLength) {
            tooLong.insert(at);
            crossed += size_t(std::abs(length));
        }
    }
    return crossed > map.routes.size() ? tooLong : std::set<size_t>();
}

} // namespace millrace::site
