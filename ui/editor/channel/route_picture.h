// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/authoring/channel_routes.h"
#include "ui/editor/channel/route_node.h"

#include <QPainterPath>
#include <QScrollArea>
#include <QTimer>

namespace millrace::ui {

class ChannelDocument;
class ChannelList;
class UndeliveredFeed;

/// Shows where a channel's messages go, in four columns of links: the channels before it, its
/// source, its chains of destinations, and the channels after it. Its height is limited. To stay
/// within that, the boxes say less and less, and finally the picture scrolls. UI thread only.
class RoutePicture : public QScrollArea
{
    Q_OBJECT

public:
    /// `document` and `channels` must outlive this object.
    RoutePicture(ChannelDocument &document, const ChannelList &channels, QWidget *parent);

    /// Adds the channels before this one, and what waits or has failed. The arguments must outlive
    /// this object.
    void follow(const ChannelService &service, const UndeliveredFeed &undelivered);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &target);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Whether each chain begins a row, or follows the previous one after a double bar.
    enum class Chains { Stacked, Packed };
    struct SavedRoutes
    {
        std::pair<int, Timestamp> version{-1, 0};
        std::vector<authoring::ChannelRoute> routes;
    };

    void readOtherChannels();
    RouteStop stopOf(const ConnectorConfig &connector) const;
    std::vector<RouteStop> stops() const;
    void refresh();
    void arrange();
    std::vector<RouteNode *> nodesOf(RouteStop::Kind kind) const;
    /// These place nodes, add their lines, and return the room that they take.
    QRect place(RouteNode::Size size, Chains chains);
    QRect placeColumn(RouteStop::Kind kind, int left);
    QRect placeChains(Chains chains, const QPoint &source, int right);
    void addArrow(const QPoint &from, const QPoint &to);

    ChannelDocument &m_document;
    const ChannelList &m_channels;
    const ChannelService *m_service = nullptr;
    const UndeliveredFeed *m_undelivered = nullptr;
    std::map<ChannelId, SavedRoutes> m_saved;
    QTimer m_readMore{this};
    std::vector<RouteNode *> m_nodes;
    QPainterPath m_lines;
};

} // namespace millrace::ui
