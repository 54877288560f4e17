// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/map/map_columns.h"

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr double columnMargin = 16;

// A horizontal strip of the map whose edges cut nothing.
struct MapStrip
{
    double top = 0;
    double bottom = 0;
};

// Merges those that overlap, and sorts them from the top.
std::vector<MapStrip> stripsOf(const site::SiteMap &map)
{
    std::vector<MapStrip> parts;
    parts.reserve(map.nodes.size() + map.routes.size());
    for (const site::MapNode &node : map.nodes)
        parts.push_back({node.box.top(), node.box.bottom()});
    for (const site::MapRoute &route : map.routes) {
        QRectF bounds = map.nodes[route.from].box | map.nodes[route.to].box | route.label;
        for (const QPointF &point : route.curve)
            bounds |= QRectF(point, QSizeF(1, 1));
        parts.push_back({bounds.top(), bounds.bottom()});
    }
    std::ranges::sort(parts, {}, &MapStrip::top);

    std::vector<MapStrip> strips;
    for (const MapStrip &part : parts) {
        if (strips.empty() || part.top > strips.back().bottom)
            strips.push_back(part);
        strips.back().bottom = std::max(strips.back().bottom, part.bottom);
    }
    return strips;
}

// Joins neighbors as long as they are no higher than `height`.
std::vector<MapStrip> joinedStrips(const std::vector<MapStrip> &strips, double height)
{
    std::vector<MapStrip> joined;
    for (const MapStrip &strip : strips) {
        if (joined.empty() || strip.bottom - joined.back().top > height)
            joined.push_back(strip);
        joined.back().bottom = strip.bottom;
    }
    return joined;
}

QSizeF sizeSideBySide(const std::vector<MapStrip> &columns, double columnWidth)
{
    double height = 0;
    for (const MapStrip &column : columns)
        height = std::max(height, column.bottom - column.top);
    return {columnWidth * double(columns.size()), height + 2 * columnMargin};
}

// Returns the strips that become the columns, or none if the map is best as it is.
std::vector<MapStrip> bestColumns(const site::SiteMap &map, const QSizeF &room)
{
    const auto zoomFor = [&room](const QSizeF &size) {
        return std::min({room.width() / size.width(), room.height() / size.height(), 1.0});
    };
    const std::vector<MapStrip> strips = stripsOf(map);
    std::vector<MapStrip> best;
    double bestZoom = zoomFor(map.size);
    constexpr double step = 16;
    for (int steps = int(map.size.height() / step); steps > 0; --steps) {
        std::vector<MapStrip> columns = joinedStrips(strips, steps * step);
        const QSizeF size = sizeSideBySide(columns, map.size.width());
        if (size.width() * leastReadableZoom > room.width())
            break; // Scrolling down is easier than scrolling in both directions.
        if (columns.size() > 1 && zoomFor(size) > bestZoom) {
            bestZoom = zoomFor(size);
            best = std::move(columns);
        }
    }
    return best;
}

} // namespace

site::SiteMap inColumns(site::SiteMap map, const QSizeF &room)
{
    const std::vector<MapStrip> columns = map.nodes.empty() ? std::vector<MapStrip>()
                                                            : bestColumns(map, room);
    if (columns.empty())
        return map;

    const auto offsetOf = [&columns, width = map.size.width()](const QRectF &box) {
        const auto column = std::ranges::lower_bound(columns, box.top(), {}, &MapStrip::bottom);
        return QPointF(width * double(column - columns.begin()), columnMargin - column->top);
    };
    for (site::MapRoute &route : map.routes) {
        const QPointF offset = offsetOf(map.nodes[route.from].box);
        route.label.translate(offset);
        for (QPointF &point : route.curve)
            point += offset;
    }
    for (site::MapNode &node : map.nodes)
        node.box.translate(offsetOf(node.box));
    map.size = sizeSideBySide(columns, map.size.width());
    return map;
}

} // namespace millrace::ui
