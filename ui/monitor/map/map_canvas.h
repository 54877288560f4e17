// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/site/site_map.h"
#include "engine/model/monitoring/attention.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/theme/tokens.h"

#include <QGraphicsView>

#include <functional>

namespace millrace::ui {

class ChannelCommands;
class ChannelList;

/// Paints a map that is laid out, with the current states and counts. Its selection is that of
/// ChannelCommands. No operation can fail. UI thread only.
class MapCanvas : public QGraphicsView
{
    Q_OBJECT

public:
    /// Returns the number of messages that a channel has received in the chosen period.
    using ReceivedCount = std::function<qint64(const ChannelId &)>;

    /// `channels` and `commands` must outlive this object.
    MapCanvas(const ChannelList &channels, ChannelCommands &commands, ReceivedCount received,
              QWidget *parent);

    const site::SiteMap &map() const { return m_map; }
    void setMap(site::SiteMap map);
    void setAttention(const Attention &attention);

    /// Multiplies the size by `factor`, within limits.
    void zoomBy(double factor);
    /// Shows the whole map, at no more than its natural size.
    void zoomToFit();
    /// Lets the size follow the view again, as far as the texts stay readable.
    void resetZoom();

    /// A number of undelivered messages, such as "3 failed", and the search that lists them.
    struct Count
    {
        QString text;
        Token color = Token::Text2;
        NavigationTarget messages = {};
        QRectF box = {}; ///< In the map's coordinates.
    };
    /// Returns the counts beside an arrow.
    std::vector<Count> countsOf(const site::MapRoute &route) const;
    /// Returns the counts of a channel that none of its arrows has, such as those of its source.
    std::vector<Count> countsOf(const site::MapNode &node) const;

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &target);

protected:
    void drawBackground(QPainter *painter, const QRectF &exposed) override;
    bool viewportEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    std::vector<Count> counts(const ChannelId &channel, const QString &term, qint64 waiting,
                              qint64 failed, const QString &prefix = {}) const;
    QFont mapFont() const;
    bool isSelected(const ChannelId &channel) const;
    void paintRoute(QPainter *painter, const site::MapRoute &route) const;
    void paintNode(QPainter *painter, const site::MapNode &node) const;
    void paintCounts(QPainter *painter, const std::vector<Count> &counts) const;
    QString detailOf(const site::MapNode &node) const;
    QString toolTipOf(const site::MapNode &node) const;
    const site::MapNode *nodeAt(const QPoint &position) const;
    std::optional<Count> countAt(const QPoint &position) const;
    const site::MapNode *selectedNode() const;
    void showSelection();
    void selectNext(int step);
    void setZoom(double zoom);
    void fitReadably();

    const ChannelList &m_channels;
    ChannelCommands &m_commands;
    const ReceivedCount m_received;
    site::SiteMap m_stacked; ///< As it was set.
    site::SiteMap m_map; ///< The same, inColumns().
    std::multimap<ChannelId, size_t> m_countedRoutes; ///< Those with a label, as indexes.
    Attention m_attention;
    bool m_isZoomed = false; ///< Until the user zooms, the size follows that of the view.
};

} // namespace millrace::ui
