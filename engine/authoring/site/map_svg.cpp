// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/site/map_svg.h"

#include "engine/authoring/site/map_layout.h"

#include <span>

namespace millrace::site {

namespace {

// A part of the picture, and how far it reaches.
struct Shape
{
    double top = 0;
    double bottom = 0;
    double right = 0;
    QString svg;
};

QString coordinates(std::span<const QPointF> points)
{
    QStringList texts;
    for (const QPointF &point : points)
        texts << u"%1,%2"_s.arg(point.x(), 0, 'f', 1).arg(point.y(), 0, 'f', 1);
    return texts.join(u' ');
}

Shape shapeOf(const MapRoute &route)
{
    const auto [top, bottom] = std::ranges::minmax(route.curve, {}, &QPointF::y);
    const std::span<const QPointF> curve(route.curve);
    return {top.y(), bottom.y(), std::ranges::max(route.curve, {}, &QPointF::x).x(),
            u"<path d=\"M%1 C%2\"/><polygon points=\"%3\"/>"_s.arg(
                coordinates(curve.first(1)), coordinates(curve.subspan(1)),
                coordinates(arrowheadOf(route)))};
}

Shape shapeOf(const MapNode &node, size_t index)
{
    static const QStringList classes{u"channel"_s, u"system"_s, u"unknown"_s};
    const QRectF &box = node.box;
    const auto fitted = [room = qsizetype((box.width() - 28) / 7.3)](const QString &text) {
        const QString cut = text.left(room / 2) + u'…' + text.right(room / 2 - 1);
        return (text.size() > room ? cut : text).toHtmlEscaped();
    };
    const bool isChannel = node.kind == MapNode::Kind::Channel;
    QString svg = u"<g class=%1 transform=\"translate(%2)\"><title>%3</title>"
                  "<rect width=\"%4\" height=\"%5\" rx=\"%6\" /><text x=16 y=%7>%8</text>"
                  "<text class=detail x=16 y=38>%9</text></g>"_s.arg(
                      classes[int(node.kind)], coordinates(std::array{box.topLeft()}),
                      QString(node.title + u' ' + node.detail).toHtmlEscaped(),
                      QString::number(box.width()), QString::number(box.height()),
                      isChannel ? u"5"_s : u"20"_s, node.detail.isEmpty() ? u"29"_s : u"20"_s,
                      fitted(node.title), fitted(node.detail));
    if (isChannel)
        svg = u"<a href=\"#c%1\">%2</a>"_s.arg(QString::number(index), svg);
    return {box.top(), box.bottom(), box.right(), svg};
}

} // namespace

QString mapAsSvg(const SiteMap &map)
{
    std::vector<Shape> shapes;
    for (const MapRoute &route : map.routes)
        shapes.push_back(shapeOf(route));
    for (size_t at = 0; at < map.nodes.size(); ++at)
        shapes.push_back(shapeOf(map.nodes[at], at));
    std::ranges::stable_sort(shapes, {}, &Shape::top);

    std::vector<Shape> pictures;
    for (const Shape &shape : shapes) {
        if (pictures.empty() || shape.top > pictures.back().bottom)
            pictures.push_back({shape.top, shape.bottom, shape.right, {}});
        pictures.back().right = std::max(pictures.back().right, shape.right);
        pictures.back().bottom = std::max(pictures.back().bottom, shape.bottom);
        pictures.back().svg += shape.svg + u'\n';
    }

    constexpr int margin = 6;
    QString html;
    for (const Shape &picture : pictures) {
        html += u"<svg width=\"%1\" viewBox=\"0 %2 %1 %3\">\n"_s.arg(qRound(picture.right) + margin)
                    .arg(qRound(picture.top) - margin)
                    .arg(qRound(picture.bottom - picture.top) + 2 * margin)
            + picture.svg + u"</svg>\n"_s;
    }
    return html;
}

} // namespace millrace::site
