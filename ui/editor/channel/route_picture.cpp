// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/route_picture.h"

#include "engine/authoring/connector_types.h"
#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/theme/fonts.h"
#include "ui/editor/channel/connector_text.h"

#include <QDeadlineTimer>
#include <QEvent>
#include <QPainter>

namespace millrace::ui {

namespace {

constexpr double maxRouteHeight = 200; // Leaves the storage slider in view at 1280×720.
constexpr double routeEdge = 10;
constexpr double routeRowGap = 6;
constexpr double routeColumnGap = 28;
constexpr double routeArrowLength = 16;
constexpr int maxCutRouteTitles = 3;

QPoint entryOf(const QWidget *node)
{
    return {node->x(), node->geometry().center().y()};
}

QPoint exitOf(const QWidget *node)
{
    return entryOf(node) + QPoint(node->width(), 0);
}

// Returns the places among `routes` that lead to `target`, such as "D1, D3".
QString routingPlaces(const std::vector<authoring::ChannelRoute> &routes,
                      const ChannelSnapshot &target)
{
    QStringList places;
    for (const authoring::ChannelRoute &route : routes) {
        if (!route.leadsTo(target.id, target.name))
            continue;
        if (!route.connector)
            places << RoutePicture::tr("Scripts");
        else if (*route.connector == sourceMetaDataId)
            places << connectorLabel(sourceMetaDataId, {});
        else
            places << u"D%1"_s.arg(*route.connector);
    }
    places.removeDuplicates();
    return places.join(u", "_s);
}

} // namespace

RoutePicture::RoutePicture(ChannelDocument &document, const ChannelList &channels, QWidget *parent)
    : QScrollArea(parent), m_document(document), m_channels(channels)
{
    setObjectName(u"routePicture"_s);
    setAccessibleName(tr("Route of the messages"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    viewport()->setBackgroundRole(QPalette::AlternateBase);
    setWidget(new QWidget);
    widget()->installEventFilter(this);

    m_readMore.setSingleShot(true);
    connect(&m_readMore, &QTimer::timeout, this, &RoutePicture::refresh);
    connect(&document, &ChannelDocument::changed, this, &RoutePicture::refresh);
    connect(&channels, &ChannelList::listChanged, this, &RoutePicture::refresh);
    refresh();
}

void RoutePicture::follow(const ChannelService &service, const UndeliveredFeed &undelivered)
{
    m_service = &service;
    m_undelivered = &undelivered;
    connect(&undelivered, &UndeliveredFeed::changed, this, &RoutePicture::refresh);
    refresh();
}

// Reads each saved version once. Hundreds of channels take several turns of the event loop.
void RoutePicture::readOtherChannels()
{
    const QDeadlineTimer turn(std::chrono::milliseconds(15));
    for (const ChannelSnapshot &channel : m_channels.all()) {
        SavedRoutes &saved = m_saved[channel.id];
        const std::pair version(channel.revision, channel.lastModified);
        if (saved.version == version)
            continue;
        if (turn.hasExpired())
            return m_readMore.start();

        saved = {version, {}};
        if (const Result<ChannelConfig> config = m_service->channelConfig(channel.id))
            saved.routes = authoring::channelRoutes(*config);
    }
}

RouteStop RoutePicture::stopOf(const ConnectorConfig &connector) const
{
    const MetaDataId id = connector.metaDataId;
    const auto &types = authoring::connectorTypes();
    const ConnectorTypeInfo *type = findConnectorType(types, connector.transportName,
                                                      connector.mode);
    const QString endpoint = endpointText(types, connector, m_channels);

    RouteStop stop;
    stop.kind = connector.isSource() ? RouteStop::Kind::Source : RouteStop::Kind::Destination;
    stop.title = connectorLabel(id, connector.isSource() ? QString() : connector.name);
    stop.shortTitle = connector.isSource() ? stop.title : u"D%1"_s.arg(id);
    stop.detail = endpoint.isEmpty() ? connector.transportName : endpoint;
    stop.iconName = type ? type->iconName : u"plug"_s;
    stop.target = {PageId::Channel, m_document.id(), ConnectorPlace{id}};
    stop.isEnabled = connector.isSource() || connector.enabled;
    stop.beginsChain = !connector.waitForPrevious;
    if (!stop.isEnabled)
        stop.detail = tr("disabled");

    if (m_undelivered) {
        using enum UndeliveredBadge::Kind;
        const Attention &attention = m_undelivered->attention();
        stop.waiting = UndeliveredBadge::of(Waiting, attention, m_document.id(), id);
        stop.failed = UndeliveredBadge::of(Failed, attention, m_document.id(), id);
    }
    return stop;
}

std::vector<RouteStop> RoutePicture::stops() const
{
    std::vector<RouteStop> all;
    const auto addChannel = [&all](RouteStop::Kind kind, const ChannelSnapshot &other,
                                   const QString &pattern, const QString &places) {
        if (places.isEmpty())
            return;
        const NavigationTarget summary{PageId::Channel, other.id, SummaryPlace()};
        all.push_back({kind, other.name, other.name, pattern.arg(places), u"channel"_s, summary,
                       other.enabled});
    };

    const ChannelConfig &channel = m_document.channel();
    const ChannelSnapshot *own = m_channels.find(channel.id);
    for (const ChannelSnapshot &other : m_channels.all()) {
        if (own && other.id != own->id && m_saved.contains(other.id))
            addChannel(RouteStop::Kind::ChannelBefore, other, tr("through its %1"),
                       routingPlaces(m_saved.at(other.id).routes, *own));
    }

    all.push_back(stopOf(channel.source));
    for (const ConnectorConfig &destination : channel.destinations)
        all.push_back(stopOf(destination));

    const std::vector<authoring::ChannelRoute> routes = authoring::channelRoutes(channel);
    for (const ChannelSnapshot &other : m_channels.all())
        addChannel(RouteStop::Kind::ChannelAfter, other, tr("from %1"),
                   routingPlaces(routes, other));
    return all;
}

// The nodes are reused, so that a changing count does not take the focus away.
void RoutePicture::refresh()
{
    if (!isVisible() && !m_nodes.empty())
        return;
    if (m_service)
        readOtherChannels();

    const std::vector<RouteStop> all = stops();
    for (; m_nodes.size() > all.size(); m_nodes.pop_back()) {
        m_nodes.back()->hide();
        m_nodes.back()->deleteLater();
    }
    while (m_nodes.size() < all.size()) {
        auto *node = new RouteNode(widget());
        connect(node, &RouteNode::navigationRequested, this, &RoutePicture::navigationRequested);
        m_nodes.push_back(node);
        node->show();
    }

    for (size_t at = 0; at < all.size(); ++at)
        m_nodes[at]->setStop(all[at]);
    arrange();
}

void RoutePicture::arrange()
{
    using enum RouteNode::Size;
    const int maxHeight = scaled(maxRouteHeight, this);
    QSize needed;
    for (const auto &[size, chains] :
         {std::pair(WithDetail, Chains::Stacked), std::pair(Title, Chains::Stacked),
          std::pair(Title, Chains::Packed), std::pair(ShortTitle, Chains::Packed)}) {
        const QRect used = place(size, chains);
        needed = {used.right() + 1, used.bottom() + 1 + scaled(routeEdge, this)};

        // Shorter titles would not make a long column of channels any lower.
        const bool areChainsInView = std::ranges::all_of(
            nodesOf(RouteStop::Kind::Destination), [&](const RouteNode *node) {
                return node->geometry().bottom() < maxHeight - scaled(routeEdge, this);
            });
        const bool isLowEnough = size == WithDetail ? needed.height() <= maxHeight
                                                    : areChainsInView;
        const bool isReadable = std::ranges::count_if(nodesOf(RouteStop::Kind::Destination),
                                                      &RouteNode::isTitleCut)
            <= maxCutRouteTitles;
        if (isLowEnough && isReadable && needed.width() <= width())
            break;
    }
    widget()->resize(needed);
    widget()->update();
    setFixedHeight(std::min(needed.height(), maxHeight));
}

std::vector<RouteNode *> RoutePicture::nodesOf(RouteStop::Kind kind) const
{
    std::vector<RouteNode *> nodes = m_nodes;
    std::erase_if(nodes, [kind](const RouteNode *node) { return node->stop().kind != kind; });
    return nodes;
}

QRect RoutePicture::place(RouteNode::Size size, Chains chains)
{
    using enum RouteStop::Kind;
    const int gap = scaled(routeColumnGap, this);
    const int margin = scaled(16, this);
    m_lines.clear();
    for (RouteNode *node : m_nodes)
        node->fit(size, width() / (size == RouteNode::Size::WithDetail ? 5 : 7));

    const QRect before = placeColumn(ChannelBefore, margin);
    const RouteNode *source = nodesOf(Source).front();
    QRect used = before | placeColumn(Source, before.isNull() ? margin : before.right() + gap);
    for (const RouteNode *node : nodesOf(ChannelBefore))
        addArrow(exitOf(node), entryOf(source));

    const int afterWidth = placeColumn(ChannelAfter, 0).width();
    const int reserved = afterWidth == 0 ? 0 : afterWidth + gap;
    const QRect own = source->geometry()
        | placeChains(chains, exitOf(source), width() - margin - reserved);
    used |= own;
    if (afterWidth == 0)
        return used;

    // Any connector or script can route, so these arrows start at a bracket around them all.
    const int bracket = own.right() + gap / 4;
    const QRect after = placeColumn(ChannelAfter, own.right() + gap);
    const int bottom = std::max(own.bottom(), after.bottom());
    m_lines.addPolygon(QPolygon(QList<QPoint>{
        {bracket - 3, own.top()}, {bracket, own.top()}, {bracket, bottom}, {bracket - 3, bottom}}));
    for (const RouteNode *node : nodesOf(ChannelAfter))
        addArrow({bracket, entryOf(node).y()}, entryOf(node));
    return used | after;
}

QRect RoutePicture::placeColumn(RouteStop::Kind kind, int left)
{
    QRect used;
    int top = scaled(routeEdge, this);
    for (RouteNode *node : nodesOf(kind)) {
        node->move(left, top);
        top += node->height() + scaled(routeRowGap, this);
        used |= node->geometry();
    }
    return used;
}

QRect RoutePicture::placeChains(Chains chains, const QPoint &source, int right)
{
    const int left = source.x() + scaled(routeColumnGap, this);
    const int arrow = scaled(routeArrowLength, this);
    const int rowGap = scaled(routeRowGap, this);
    QRect used;
    const RouteNode *previous = nullptr;
    for (RouteNode *node : nodesOf(RouteStop::Kind::Destination)) {
        const bool beginsChain = !previous || node->stop().beginsChain;
        const bool fitsInRow = previous && exitOf(previous).x() + arrow + node->width() <= right;
        const int nextRow = previous ? previous->y() + previous->height() + rowGap
                                     : scaled(routeEdge, this);

        if (beginsChain && (chains == Chains::Stacked || !fitsInRow)) {
            node->move(left, nextRow);
            addArrow(source, entryOf(node));
        } else if (!fitsInRow) {
            // The line returns between the rows, as the eye does in a text.
            node->move(left + arrow, nextRow);
            const QPoint below(previous->geometry().center().x(), nextRow - rowGap);
            const QPoint turn(below.x(), nextRow - rowGap / 2);
            m_lines.addPolygon(QPolygon(QList<QPoint>{below, turn}));
            addArrow(turn, entryOf(node));
        } else if (beginsChain) {
            node->move(exitOf(previous).x() + arrow, previous->y());
            const QPoint middle = exitOf(previous) + QPoint(arrow / 2, 0);
            for (const int x : {-2, 1})
                m_lines.addPolygon(QPolygon(
                    QList<QPoint>{middle + QPoint(x, -rowGap), middle + QPoint(x, rowGap)}));
        } else {
            node->move(exitOf(previous).x() + arrow, previous->y());
            addArrow(exitOf(previous), entryOf(node));
        }
        used |= node->geometry();
        previous = node;
    }
    return used;
}

void RoutePicture::addArrow(const QPoint &from, const QPoint &to)
{
    const int bend = to.x() - scaled(routeColumnGap / 2, this);
    const int head = scaled(3, this);
    const QPoint tip = to - QPoint(2, 0);
    m_lines.addPolygon(QPolygon(QList<QPoint>{from, {bend, from.y()}, {bend, to.y()}, tip}));
    m_lines.addPolygon(
        QPolygon(QList<QPoint>{tip - QPoint(head, head), tip, tip - QPoint(head, -head)}));
}

void RoutePicture::showEvent(QShowEvent *event)
{
    QScrollArea::showEvent(event);
    refresh();
}

void RoutePicture::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    if (!m_nodes.empty())
        arrange();
}

bool RoutePicture::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == widget() && event->type() == QEvent::Paint) {
        QPainter painter(widget());
        painter.setRenderHint(QPainter::Antialiasing);
        painter.translate(0.5, 0.5);
        painter.strokePath(m_lines, QPen(Tokens::of(palette())[Token::Control]));
    }
    return QScrollArea::eventFilter(watched, event);
}

} // namespace millrace::ui

#include "moc_route_picture.cpp"
