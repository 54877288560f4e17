// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/alerts/alert_channel_tree.h"

#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/message_text.h"
#include "ui/common/widgets/small_rows.h"

#include <QScopedValueRollback>

#include <limits>

namespace millrace::ui {

namespace {

// A top-level row holds a channel ID, which is empty for new channels. Its children hold
// connectors.
constexpr int idRole = Qt::UserRole;
// Stands for any destination that is added later.
constexpr MetaDataId newDestination = std::numeric_limits<MetaDataId>::max();

// Lists the channel explicitly, with the connectors for which `isWatched` returns true.
void listChannel(AlertChannels &watched, const QTreeWidgetItem *channel,
                 const std::function<bool(MetaDataId)> &isWatched)
{
    const ChannelId id = channel->data(0, idRole).toString();
    AlertConnectors connectors;
    for (int row = 0; row < channel->childCount(); ++row) {
        const MetaDataId connector = channel->child(row)->data(0, idRole).toInt();
        if (connector == newDestination)
            connectors.newDestinations = isWatched(connector);
        else
            (isWatched(connector) ? connectors.enabled : connectors.disabled).insert(connector);
    }

    if (id.isEmpty()) {
        watched.newChannelSource = !connectors.enabled.empty();
        watched.newChannelDestination = connectors.newDestinations;
        return;
    }

    watched.enabled.erase(id);
    watched.disabled.erase(id);
    watched.partial.erase(id);
    if (connectors.disabled.empty() && connectors.newDestinations)
        watched.enabled.insert(id);
    else if (connectors.enabled.empty() && !connectors.newDestinations)
        watched.disabled.insert(id);
    else
        watched.partial.emplace(id, connectors);
}

} // namespace

AlertChannelTree::AlertChannelTree(const ChannelList &channels, QWidget *parent)
    : QTreeWidget(parent), m_channels(channels)
{
    setObjectName(u"alertChannels"_s);
    setAccessibleName(tr("Channels and connectors"));
    setHeaderHidden(true);
    setUniformRowHeights(true);
    setItemDelegate(new SmallRowDelegate(this));
    connect(this, &QTreeWidget::itemChanged, this, &AlertChannelTree::takeCheck);
    connect(&channels, &ChannelList::listChanged, this, &AlertChannelTree::fill);
    fill();
}

void AlertChannelTree::setChannels(const AlertChannels &watched)
{
    if (std::exchange(m_watched, watched) != watched)
        showChecks();
}

void AlertChannelTree::fill()
{
    const QScopedValueRollback updating(m_isUpdating, true);
    clear();
    const auto addChannel = [this](const ChannelId &id, const QString &name,
                                   const std::vector<ConnectorSnapshot> &connectors) {
        auto *channel = new QTreeWidgetItem(QStringList{name});
        channel->setData(0, idRole, id);
        for (const ConnectorSnapshot &connector : connectors) {
            (new QTreeWidgetItem(channel,
                                 QStringList{connectorLabel(connector.metaDataId, connector.name)}))
                ->setData(0, idRole, connector.metaDataId);
        }
        (new QTreeWidgetItem(channel, QStringList{tr("[New destinations]")}))
            ->setData(0, idRole, newDestination);
        addTopLevelItem(channel);
    };
    addChannel({}, tr("[New channels]"), {ConnectorSnapshot()});
    for (const ChannelSnapshot &channel : m_channels.all())
        addChannel(channel.id, channel.name, channel.connectors);
    showChecks();
}

void AlertChannelTree::showChecks()
{
    const QScopedValueRollback updating(m_isUpdating, true);
    for (int top = 0; top < topLevelItemCount(); ++top) {
        QTreeWidgetItem *channel = topLevelItem(top);
        const ChannelId id = channel->data(0, idRole).toString();
        int checked = 0;
        for (int row = 0; row < channel->childCount(); ++row) {
            QTreeWidgetItem *connector = channel->child(row);
            const bool isWatched = m_watched.select(id, connector->data(0, idRole).toInt());
            connector->setCheckState(0, isWatched ? Qt::Checked : Qt::Unchecked);
            checked += isWatched ? 1 : 0;
        }
        channel->setCheckState(0,
                               checked == 0                           ? Qt::Unchecked
                                   : checked == channel->childCount() ? Qt::Checked
                                                                      : Qt::PartiallyChecked);
    }
}

void AlertChannelTree::takeCheck(const QTreeWidgetItem *item)
{
    if (m_isUpdating)
        return;
    AlertChannels watched = m_watched;
    const QTreeWidgetItem *clicked = item->parent() ? item->parent() : item;
    // Unlisted channels follow the row for new ones, so they are listed before that changes.
    for (int top = 0; top < topLevelItemCount(); ++top) {
        const QTreeWidgetItem *channel = topLevelItem(top);
        const ChannelId id = channel->data(0, idRole).toString();
        if (channel != clicked && (clicked != topLevelItem(0) || m_watched.partial.contains(id)))
            continue;
        listChannel(watched, channel, [&](MetaDataId connector) {
            const bool isEdited = channel == clicked
                && (item == clicked || item->data(0, idRole).toInt() == connector);
            return isEdited ? item->checkState(0) == Qt::Checked : m_watched.select(id, connector);
        });
    }
    setChannels(watched);
    Q_EMIT edited(watched);
}

} // namespace millrace::ui

#include "moc_alert_channel_tree.cpp"
