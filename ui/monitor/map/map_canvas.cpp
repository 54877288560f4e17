// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/map/map_canvas.h"

#include "engine/authoring/site/map_layout.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/text.h"
#include "ui/monitor/map/map_columns.h"

#include <QMenu>
#include <QMouseEvent>
#include <QPainterPath>
#include <QScrollBar>
#include <QToolTip>

#include <cmath>

namespace millrace::ui {

namespace {

using site::MapNode;
using site::MapRoute;

constexpr int mapFontPixels = 13;
constexpr double mapLineHeight = 16;
constexpr double leastZoomWithText = 0.3; // Smaller text is unreadable, and slow to paint.

QRectF secondLineOf(const MapNode &node)
{
    const double left = node.kind == MapNode::Kind::Channel ? 28 : 18;
    return node.box.adjusted(left, 24, -10, -6);
}

bool hasFailingSource(const ChannelSnapshot &channel)
{
    return !channel.connectors.empty() && channel.connectors.front().isRetrying;
}

} // namespace

MapCanvas::MapCanvas(const ChannelList &channels, ChannelCommands &commands, ReceivedCount received,
                     QWidget *parent)
    : QGraphicsView(parent), m_channels(channels), m_commands(commands),
      m_received(std::move(received))
{
    setObjectName(u"mapCanvas"_s);
    setAccessibleName(tr("Map of senders, channels and receivers"));
    setScene(new QGraphicsScene(this)); // It stays empty; the view scrolls and zooms.
    setFrameShape(QFrame::NoFrame);
    setRenderHint(QPainter::Antialiasing);
    setAlignment(Qt::AlignCenter);
    setDragMode(ScrollHandDrag);
    connect(&channels, &ChannelList::channelsChanged, this, [this] { viewport()->update(); });
    connect(&commands, &ChannelCommands::selectionChanged, this, &MapCanvas::showSelection);
}

void MapCanvas::setMap(site::SiteMap map)
{
    m_map = m_stacked = std::move(map);
    m_countedRoutes.clear();
    for (size_t at = 0; at < m_map.routes.size(); ++at) {
        if (m_map.routes[at].label.isValid())
            m_countedRoutes.emplace(m_map.routes[at].channel, at);
    }
    setSceneRect({QPointF(), m_map.size.expandedTo({1, 1})});
    fitReadably();
    showSelection();
}

void MapCanvas::setAttention(const Attention &attention)
{
    m_attention = attention;
    viewport()->update();
}

void MapCanvas::setZoom(double zoom)
{
    setTransform(QTransform::fromScale(zoom, zoom));
}

void MapCanvas::fitReadably()
{
    if (m_isZoomed)
        return;
    const double natural = scaled(100, this) / 100.0;
    const int room = width() - verticalScrollBar()->sizeHint().width() - 4;
    m_map = inColumns(m_stacked, QSizeF(room, height() - 4) / natural);
    setSceneRect({QPointF(), m_map.size.expandedTo({1, 1})});
    const double fitting = std::min(room / sceneRect().width(),
                                    (height() - 4) / sceneRect().height());
    setZoom(std::clamp(fitting, leastReadableZoom * natural, natural));
    viewport()->update();
}

void MapCanvas::resetZoom()
{
    m_isZoomed = false;
    fitReadably();
}

void MapCanvas::zoomBy(double factor)
{
    m_isZoomed = true;
    setZoom(std::clamp(transform().m11() * factor, 0.01, 4.0));
}

void MapCanvas::zoomToFit()
{
    m_isZoomed = true;
    setZoom(std::min({(width() - 4) / sceneRect().width(), (height() - 4) / sceneRect().height(),
                      scaled(100, this) / 100.0}));
}

QFont MapCanvas::mapFont() const
{
    QFont result = font();
    result.setPixelSize(mapFontPixels);
    result.setHintingPreference(QFont::PreferNoHinting); // Its widths then fit at every zoom.
    return result;
}

std::vector<MapCanvas::Count> MapCanvas::counts(const ChannelId &channel, const QString &term,
                                                qint64 waiting, qint64 failed,
                                                const QString &prefix) const
{
    std::vector<Count> found;
    const auto add = [&](const QString &count, Token color, const QString &search) {
        const QString text = found.empty() ? prefix + count : count;
        const QSizeF size(QFontMetricsF(semibold(mapFont())).horizontalAdvance(text) + 2,
                          mapLineHeight);
        found.push_back({text,
                         color,
                         {PageId::Messages, channel, MessagesPlace{search + term}},
                         {QPointF(), size}});
    };
    if (waiting > 0)
        add(tr("%1 waiting").arg(grouped(waiting)), Token::Warning, waitingTerm);
    if (failed > 0)
        add(tr("%1 failed").arg(grouped(failed)), Token::Error, failedTerm);
    return found;
}

std::vector<MapCanvas::Count> MapCanvas::countsOf(const MapRoute &route) const
{
    if (!route.label.isValid())
        return {};
    qint64 waiting = 0;
    qint64 failed = 0;
    QString term;
    for (const MetaDataId connector : route.connectors) {
        waiting += m_attention.waitingIn(route.channel, connector);
        failed += m_attention.failedIn(route.channel, connector);
        if (route.connectors.size() == 1)
            term = u' ' + connectorTerm(connector, QString());
    }

    QString prefix;
    if (!route.name.isEmpty() && route.connectors.size() == 1)
        prefix = QFontMetricsF(mapFont()).elidedText(route.name, Qt::ElideRight, 110) + u": "_s;

    // Dot puts the room for a label above its arrow.
    std::vector<Count> found = counts(route.channel, term, waiting, failed, prefix);
    double bottom = route.label.bottom() - 1 - mapLineHeight * double(found.size());
    for (Count &count : found) {
        count.box.moveCenter(route.label.center());
        count.box.moveBottom(bottom += mapLineHeight);
    }
    return found;
}

std::vector<MapCanvas::Count> MapCanvas::countsOf(const MapNode &node) const
{
    if (node.kind != MapNode::Kind::Channel)
        return {};
    std::set<MetaDataId> onArrows;
    for (auto [each, end] = m_countedRoutes.equal_range(node.channel); each != end; ++each) {
        const std::set<MetaDataId> &connectors = m_map.routes[each->second].connectors;
        onArrows.insert(connectors.begin(), connectors.end());
    }

    // The channel's number of failures counts a message once, however many connectors it failed at.
    qint64 waiting = m_attention.waitingIn(node.channel);
    qint64 failed = m_attention.failedIn(node.channel);
    for (const MetaDataId connector : onArrows) {
        waiting -= m_attention.waitingIn(node.channel, connector);
        failed -= m_attention.failedIn(node.channel, connector);
    }
    qint64 failedElsewhere = 0;
    if (const ChannelSnapshot *channel = m_channels.find(node.channel)) {
        for (const ConnectorSnapshot &connector : channel->connectors) {
            if (!onArrows.contains(connector.metaDataId))
                failedElsewhere += m_attention.failedIn(node.channel, connector.metaDataId);
        }
    }

    std::vector<Count> found = counts(node.channel, {}, waiting, std::max(failed, failedElsewhere));
    QPointF corner = secondLineOf(node).topLeft() + QPointF(0, 1);
    for (Count &count : found) {
        count.box.moveTopLeft(corner);
        corner.rx() += count.box.width() + 6;
    }
    return found;
}

bool MapCanvas::isSelected(const ChannelId &channel) const
{
    return std::ranges::count(m_commands.selection(), channel) > 0
        || std::ranges::count(m_commands.selectedConnectors(), channel, &SelectedConnector::channel)
        > 0;
}

void MapCanvas::drawBackground(QPainter *painter, const QRectF &exposed)
{
    painter->fillRect(exposed, Tokens::of(palette())[Token::Alternate]);
    painter->setRenderHint(QPainter::Antialiasing, transform().m11() >= leastZoomWithText);
    const QRectF area = exposed.adjusted(-100, -50, 100, 50); // Labels stick out of their arrows.
    for (const MapRoute &route : m_map.routes) {
        const auto [top, bottom] = std::ranges::minmax(route.curve, {}, &QPointF::y);
        if (bottom.y() >= area.top() && top.y() <= area.bottom())
            paintRoute(painter, route);
    }
    for (const MapNode &node : m_map.nodes) {
        if (area.intersects(node.box))
            paintNode(painter, node);
    }
}

void MapCanvas::paintRoute(QPainter *painter, const MapRoute &route) const
{
    const std::vector<Count> found = countsOf(route);
    const QColor color = Tokens::of(palette())[found.empty() ? Token::Text2 : found.back().color];
    const bool isMarked = isSelected(m_map.nodes[route.from].channel)
        || isSelected(m_map.nodes[route.to].channel);
    QPen pen(color, isMarked ? 2 : 1, Qt::SolidLine, Qt::FlatCap);
    pen.setCosmetic(true); // It stays visible when zoomed out, and is much faster.

    QPainterPath path(route.curve.front());
    for (size_t at = 1; at < route.curve.size(); at += 3)
        path.cubicTo(route.curve[at], route.curve[at + 1], route.curve[at + 2]);
    painter->strokePath(path, pen);
    painter->setPen(Qt::NoPen);
    painter->setBrush(color);
    painter->drawPolygon(site::arrowheadOf(route).data(), 3);
    paintCounts(painter, found);
}

void MapCanvas::paintCounts(QPainter *painter, const std::vector<Count> &counts) const
{
    if (counts.empty() || transform().m11() < leastZoomWithText)
        return;
    painter->setFont(semibold(mapFont()));
    for (const Count &count : counts) {
        painter->setPen(Tokens::of(palette())[count.color]);
        painter->drawText(count.box, Qt::AlignVCenter | Qt::TextDontClip, count.text);
    }
}

QString MapCanvas::detailOf(const MapNode &node) const
{
    const ChannelSnapshot *channel = m_channels.find(node.channel);
    if (!channel || (!channel->enabled && channel->state == ChannelState::Undeployed))
        return node.detail;
    if (channel->state != ChannelState::Started)
        return channelStateLabel(channel->state);
    if (hasFailingSource(*channel))
        return tr("Source failing");
    return tr("%1 received").arg(grouped(m_received(node.channel)));
}

void MapCanvas::paintNode(QPainter *painter, const MapNode &node) const
{
    const Tokens &tokens = Tokens::of(palette());
    const bool isChannel = node.kind == MapNode::Kind::Channel;
    const std::vector<Count> found = countsOf(node);
    QPen border(tokens[node.kind == MapNode::Kind::System ? Token::Line : Token::Control], 1,
                node.kind == MapNode::Kind::Unknown ? Qt::DashLine : Qt::SolidLine);
    Token fill = isChannel ? Token::Base : Token::Window;
    if (!found.empty())
        border.setColor(tokens[found.back().color]);
    if (isChannel && isSelected(node.channel)) {
        border = QPen(tokens[Token::Accent], hasFocus() ? 2 : 1);
        fill = Token::Selection;
    }
    painter->setPen(border);
    painter->setBrush(tokens[fill]);
    const double radius = isChannel ? 5 : 20;
    painter->drawRoundedRect(node.box, radius, radius);
    if (transform().m11() < leastZoomWithText)
        return;

    const auto write = [&](const QRectF &box, const QString &text, const QFont &font, Token color) {
        painter->setFont(font);
        painter->setPen(tokens[color]);
        painter->drawText(box, Qt::AlignVCenter | Qt::TextSingleLine,
                          QFontMetricsF(font).elidedText(text, Qt::ElideMiddle, box.width()));
    };
    const QRectF second = secondLineOf(node);
    const QRectF first = second.translated(0, isChannel || !node.detail.isEmpty() ? -18 : -9);
    write(first, node.title, node.isNeighbor ? mapFont() : semibold(mapFont()),
          node.isNeighbor ? Token::Text2 : Token::Text);
    if (found.empty())
        write(second, detailOf(node), mapFont(), Token::Text2);
    paintCounts(painter, found);
    if (const ChannelSnapshot *channel = m_channels.find(node.channel)) {
        const QRectF glyph(node.box.left() + 8, first.top(), 16, first.height());
        if (hasFailingSource(*channel))
            paintIcon(painter, glyph.toRect(), QStringLiteral("warning"), tokens[Token::Warning]);
        else
            paintChannelStateGlyph(painter, glyph.toRect(), channel->state, mapFont(), tokens);
    }
}

const MapNode *MapCanvas::nodeAt(const QPoint &position) const
{
    const QPointF point = mapToScene(position);
    const auto found = std::ranges::find_if(
        m_map.nodes, [&point](const MapNode &node) { return node.box.contains(point); });
    return found == m_map.nodes.end() ? nullptr : &*found;
}

std::optional<MapCanvas::Count> MapCanvas::countAt(const QPoint &position) const
{
    const QPointF point = mapToScene(position);
    const MapNode *node = nodeAt(position);
    std::vector<Count> near = node ? countsOf(*node) : std::vector<Count>();
    for (const MapRoute &route : m_map.routes) {
        if (route.label.contains(point))
            near = countsOf(route);
    }
    for (const Count &count : near) {
        if (count.box.contains(point) && transform().m11() >= leastZoomWithText)
            return count;
    }
    return std::nullopt;
}

// Also names the connectors that lead to the node.
QString MapCanvas::toolTipOf(const MapNode &node) const
{
    QStringList lines{node.title, detailOf(node)};
    for (const MapRoute &route : m_map.routes) {
        const ChannelSnapshot *channel = m_channels.find(route.channel);
        if (&m_map.nodes[route.to] != &node || !channel)
            continue;
        for (const ConnectorSnapshot &each : channel->connectors) {
            if (each.metaDataId != sourceMetaDataId && route.connectors.contains(each.metaDataId))
                lines << u"← %1 › %2"_s.arg(channel->name, each.name);
        }
    }
    lines.removeAll(QString());
    constexpr qsizetype maxLines = 20;
    if (lines.size() > maxLines)
        lines = lines.first(maxLines) << u"…"_s;
    return u"<p style=\"white-space:pre\">%1</p>"_s.arg(lines.join(u'\n').toHtmlEscaped());
}

bool MapCanvas::viewportEvent(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        const MapNode *node = nodeAt(help->pos());
        QToolTip::showText(help->globalPos(), node ? toolTipOf(*node) : QString(), this);
        return true;
    }
    if (event->type() == QEvent::MouseMove) {
        const auto *mouse = static_cast<QMouseEvent *>(event);
        if (mouse->buttons() == Qt::NoButton)
            viewport()->setCursor(countAt(mouse->pos()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }
    return QGraphicsView::viewportEvent(event);
}

void MapCanvas::resizeEvent(QResizeEvent *event)
{
    QGraphicsView::resizeEvent(event);
    fitReadably();
}

void MapCanvas::wheelEvent(QWheelEvent *event)
{
    if (!event->modifiers().testFlag(Qt::ControlModifier))
        return QGraphicsView::wheelEvent(event);
    const QPoint position = event->position().toPoint();
    const QPointF anchor = mapToScene(position);
    zoomBy(std::pow(1.25, event->angleDelta().y() / 120.0));
    centerOn(mapToScene(viewport()->rect().center() + mapFromScene(anchor) - position));
}

void MapCanvas::mousePressEvent(QMouseEvent *event)
{
    if (const auto count = countAt(event->pos()); count && event->button() == Qt::LeftButton)
        return Q_EMIT navigationRequested(count->messages);
    const MapNode *node = nodeAt(event->pos());
    if (!node || node->channel.isEmpty())
        return QGraphicsView::mousePressEvent(event);

    std::vector<ChannelId> selection = m_commands.selection();
    if (event->modifiers().testFlag(Qt::ControlModifier)) {
        if (std::erase(selection, node->channel) == 0 || selection.empty())
            selection.push_back(node->channel);
    } else if (event->button() == Qt::LeftButton || !isSelected(node->channel)) {
        selection = {node->channel};
    }
    m_commands.setSelection(selection);
}

void MapCanvas::mouseDoubleClickEvent(QMouseEvent *event)
{
    const MapNode *node = nodeAt(event->pos());
    if (node && !node->channel.isEmpty() && !countAt(event->pos()))
        Q_EMIT navigationRequested({PageId::Channel, node->channel});
}

void MapCanvas::contextMenuEvent(QContextMenuEvent *event)
{
    const MapNode *node = event->reason() == QContextMenuEvent::Mouse ? nodeAt(event->pos())
                                                                      : selectedNode();
    if (!node || node->channel.isEmpty())
        return;
    QMenu *menu = newContextMenu(this);
    m_commands.addTo(menu);
    menu->popup(event->globalPos());
}

void MapCanvas::keyPressEvent(QKeyEvent *event)
{
    const MapNode *node = selectedNode();
    if (event->key() == Qt::Key_Up || event->key() == Qt::Key_Down)
        selectNext(event->key() == Qt::Key_Up ? -1 : 1);
    else if (node && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter))
        Q_EMIT navigationRequested({PageId::Channel, node->channel});
    else if (event->key() == Qt::Key_Plus || event->key() == Qt::Key_Minus)
        zoomBy(event->key() == Qt::Key_Plus ? 1.25 : 0.8);
    else
        QGraphicsView::keyPressEvent(event);
}

const MapNode *MapCanvas::selectedNode() const
{
    const auto found = std::ranges::find_if(
        m_map.nodes, [this](const MapNode &node) { return isSelected(node.channel); });
    return found == m_map.nodes.end() ? nullptr : &*found;
}

void MapCanvas::showSelection()
{
    // A channel under the pointer is in view, and must stay there for a double click.
    const MapNode *node = selectedNode();
    const bool isSingle = m_commands.selection().size() <= 1;
    if (node && isSingle && !viewport()->rect().intersects(mapFromScene(node->box).boundingRect()))
        centerOn(node->box.center());
    viewport()->update();
}

// Goes through the channels from top to bottom, and in each row from left to right.
void MapCanvas::selectNext(int step)
{
    QList<const MapNode *> order;
    for (const MapNode &node : m_map.nodes) {
        if (!node.channel.isEmpty())
            order << &node;
    }
    std::ranges::sort(order, {}, [](const MapNode *node) {
        return std::pair(qRound(node->box.y()), node->box.x());
    });
    const qsizetype current = order.indexOf(selectedNode());
    if (const MapNode *next = order.value(current < 0 ? 0 : current + step)) {
        m_commands.setSelection({next->channel});
        ensureVisible(next->box);
    }
}

} // namespace millrace::ui

#include "moc_map_canvas.cpp"
