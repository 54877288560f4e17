// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/site/map_layout.h"

#include "engine/authoring/site/long_routes.h"
#include "engine/base/renderer.h"

#include <QFile>
#include <QLineF>
#include <QStandardPaths>

namespace millrace::site {

namespace {

constexpr double pointsPerInch = 72;
constexpr double mapMargin = 16;
constexpr double nodeHeight = 48;

// An estimate, so that the layout depends on no font. A text that does not fit is elided.
double widthOf(const MapNode &node)
{
    const qsizetype letters = std::max(node.title.size(), node.detail.size());
    return std::clamp(7.3 * double(letters) + 44, 170.0, 340.0);
}

// The room for two lines such as "Lab: 20 waiting".
QSizeF countsSize(const MapRoute &route)
{
    const double name = route.name.isEmpty() ? 0 : 7 * double(route.name.size() + 2);
    return {80 + std::min(name, 120.0), 32};
}

bool isLargeMap(const SiteMap &map)
{
    return map.routes.size() > 300;
}

// `omitted` has indexes of routes.
QByteArray dotSource(const SiteMap &map, MapUse use, const std::set<size_t> &omitted)
{
    // Without the limits, hundreds of entangled channels take minutes.
    QString source = u"digraph { rankdir=LR; nodesep=0.25; ranksep=%1; %2\n"_s.arg(
        use == MapUse::Window ? u"0.6"_s : u"0.8"_s,
        isLargeMap(map) ? u"nslimit=1; mclimit=0.1;"_s : QString());
    source += u"node [shape=box, fixedsize=true, label=\"\", height=%1];\n"_s.arg(nodeHeight
                                                                                  / pointsPerInch);
    source += u"edge [dir=none];\n"_s;

    // Dot stacks unconnected parts from the bottom, in the order of their first nodes. Channels
    // decide, so that the parts are sorted by name.
    QStringList channels;
    QStringList others;
    for (size_t at = 0; at < map.nodes.size(); ++at) {
        const MapNode &node = map.nodes[at];
        (node.channel.isEmpty() ? others : channels)
            .prepend(u"%1 [width=%2];\n"_s.arg(at).arg(widthOf(node) / pointsPerInch));
    }
    source += (channels + others).join(QString());

    std::set<std::pair<size_t, size_t>> pairs;
    for (const MapRoute &route : map.routes)
        pairs.emplace(route.from, route.to);
    const QString room = u"label=<<table fixedsize='true' width='%1' height='%2'>"
                         "<tr><td></td></tr></table>>"_s;
    for (size_t at = 0; at < map.routes.size(); ++at) {
        if (omitted.contains(at))
            continue;
        const MapRoute &route = map.routes[at];
        QStringList attributes;
        if (!pairs.contains({route.to, route.from})) // The way back would have to circle the boxes.
            attributes << u"tailport=e, headport=w"_s;
        if (use == MapUse::Window && !route.connectors.empty()
            && !route.connectors.contains(sourceMetaDataId))
            attributes << room.arg(countsSize(route).width()).arg(countsSize(route).height());
        source += u"%1 -> %2 [%3];\n"_s.arg(route.from).arg(route.to).arg(attributes.join(u','));
    }
    return QString(source + u'}').toUtf8();
}

// Reads the format "plain", whose unit is the inch and whose origin is at the bottom:
//
//     graph SCALE WIDTH HEIGHT
//     node NAME X Y WIDTH HEIGHT ...
//     edge TAIL HEAD N X1 Y1 ... XN YN [LABEL X Y] STYLE COLOR
void readPositions(const QByteArray &plain, SiteMap &map)
{
    std::map<std::pair<size_t, size_t>, MapRoute *> routes;
    for (MapRoute &route : map.routes)
        routes[{route.from, route.to}] = &route;

    for (const QByteArray &line : plain.split('\n')) {
        const QByteArrayList words = line.split(' ');
        const auto length = [&](qsizetype at) {
            return words.value(at).toDouble() * pointsPerInch;
        };
        const auto point = [&](qsizetype at) {
            return QPointF(mapMargin + length(at), map.size.height() - mapMargin - length(at + 1));
        };
        const auto boxAt = [&](qsizetype at, const QSizeF &size) {
            return QRectF(point(at) - QPointF(size.width(), size.height()) / 2, size);
        };

        const size_t first = words.value(1).toUInt();
        if (words.first() == "graph")
            map.size = {length(2) + 2 * mapMargin, length(3) + 2 * mapMargin};
        if (words.first() == "node" && first < map.nodes.size())
            map.nodes[first].box = boxAt(2, {length(4), length(5)});

        const auto route = routes.find({first, words.value(2).toUInt()});
        if (words.first() != "edge" || route == routes.end())
            continue;
        const qsizetype end = std::min<qsizetype>(4 + 2 * words.value(3).toInt(), words.size());
        for (qsizetype at = 4; at < end; at += 2)
            route->second->curve.push_back(point(at));
        if (words.size() > end + 2)
            route->second->label = boxAt(words.size() - 4, countsSize(*route->second));
    }
}

// Joins the boxes of a route without regard to those in between.
void drawDirectly(MapRoute &route, const SiteMap &map)
{
    const QRectF &from = map.nodes[route.from].box;
    const QRectF &to = map.nodes[route.to].box;
    const QPointF start(from.right(), from.center().y());
    const QPointF end(to.left(), to.center().y());
    const QPointF bend(2 * mapMargin, 0);
    route.curve = {start, start + bend, end - bend, end};
}

} // namespace

Result<SiteMap> layOut(SiteMap map, MapUse use, const std::stop_token &stop)
{
    const QString dot = QStandardPaths::findExecutable(u"dot"_s);
    if (dot.isEmpty())
        return Error{ErrorCode::NotFound,
                     u"the map needs the program dot; install the package graphviz"_s};

    // Dot's time grows faster than the number of columns that routes cross. But only dot can make
    // room for the window's counts.
    const bool avoidsLongRoutes = use == MapUse::Report && isLargeMap(map);
    const std::set<size_t> direct = avoidsLongRoutes ? tooLongRoutes(map) : std::set<size_t>();
    const Result<QByteArray> plain = runRenderer(
        {"/bin/sh", "-c", "ulimit -t 60; exec \"$0\" -Tplain", QFile::encodeName(dot)},
        dotSource(map, use, direct), stop);
    if (!plain) {
        return Error{stop.stop_requested() ? ErrorCode::Stopped : ErrorCode::Io,
                     u"%1 did not lay out the map: %2"_s.arg(dot, plain.error().message)};
    }

    readPositions(*plain, map);
    for (const size_t index : direct)
        drawDirectly(map.routes[index], map);
    const auto isPlaced = [](const MapNode &node) { return node.box.isValid(); };
    const auto isDrawn = [](const MapRoute &route) {
        return route.curve.size() >= 4 && route.curve.size() % 3 == 1;
    };
    if (!std::ranges::all_of(map.nodes, isPlaced) || !std::ranges::all_of(map.routes, isDrawn))
        return Error{ErrorCode::Io, u"%1 left out a part of the map"_s.arg(dot)};
    return map;
}

std::array<QPointF, 3> arrowheadOf(const MapRoute &route)
{
    const QPointF tip = route.curve.back();
    const double angle = QLineF(tip, route.curve[route.curve.size() - 2]).angle();
    return {tip, tip + QLineF::fromPolar(10, angle + 24).p2(),
            tip + QLineF::fromPolar(10, angle - 24).p2()};
}

} // namespace millrace::site
