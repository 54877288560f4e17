// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/attention.h"
#include "engine/model/monitoring/volume.h"
#include "ui/common/core/channel_list.h"

#include <QAbstractItemModel>
#include <QHash>
#include <QTimer>

#include <memory>

namespace millrace::ui {

class VolumeFeed;

/// The read-only tree model of the dashboard: groups, channels and connectors with their state and
/// statistics. Ungrouped channels are top-level rows.
///
/// It follows ChannelList incrementally and never resets, so views keep their selection and scroll
/// position. No operation can fail. UI thread only.
class DashboardModel : public QAbstractItemModel
{
    Q_OBJECT

public:
    enum Column {
        Name,
        State,
        Endpoint,
        Received, ///< This, Filtered, Sent and Errors count in the period.
        Filtered,
        Sent,
        Waiting,
        Failed,
        History,
        LastMessage,
        Warnings,
        Errors,
        Revision,
        Deployed,
        Modified,
        Id,
        Description,
        ColumnCount
    };
    /// What the counters cover: the time of the charts, or that of the statistics.
    enum class Period { Charts, SinceCleared, Lifetime };
    enum class Kind { Group, Channel, Connector };
    enum Role {
        KindRole = Qt::UserRole + 1, ///< A Kind as int.
        ChannelIdRole, ///< Empty for a group.
        GroupIdRole, ///< Set only for a group.
        MetaDataIdRole, ///< -1 for a channel or group.
        SortRole,
        ProblemRole, ///< The channel's deployment error, or empty.
        TagsRole, ///< The channel's std::vector<ChannelTag>.
        FilterRole, ///< The searchable text: name, state, endpoint, group and tags.
        AddressRole, ///< The endpoint without the connector type.
        VolumeRole, ///< The row's std::vector<VolumeInterval>.
    };

    /// `channels` and `history` must outlive this object.
    DashboardModel(const ChannelList &channels, const VolumeFeed &history,
                   QObject *parent = nullptr);
    ~DashboardModel() override;

    Period period() const { return m_period; }
    void setPeriod(Period period);
    /// Sets the source of the columns Waiting, Failed and Warnings, and of failing connectors.
    void setAttention(const Attention &attention);
    /// Returns the channel's index, or an invalid index if it is unknown.
    QModelIndex indexOf(const ChannelId &id) const;

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation,
                        int role = Qt::DisplayRole) const override;

private:
    struct Node;
    using Nodes = std::vector<std::unique_ptr<Node>>;

    qint64 count(const Node &node, int column) const;
    bool isCounted(const Node &node, int column) const;
    QString groupState(const Node &group) const;
    const Node *worstChannel(const Node &group) const;
    std::vector<VolumeInterval> volume(const Node &node) const;
    QString sendersText(const Node &node) const;
    Timestamp lastMessage(const Node &node) const;
    QVariant display(const Node &node, int column) const;
    QVariant ink(const Node &node, int column) const;
    QVariant toolTip(const Node &node, int column) const;
    QVariant sortValue(const Node &node, int column) const;
    bool hasConnectorProblem(const Node &node) const;
    QVariant channelState(const Node &node) const;
    QString filterText(const Node &channel) const;

    Node *nodeOf(const QModelIndex &index) const; ///< The root for an invalid index.
    QModelIndex indexOf(const Node *node, int column = 0) const;
    Node *findChannel(const ChannelId &id) const;
    Node *findGroup(const QString &id) const;
    void reconcile();
    void removeStaleRows();
    Node *append(Node *parent, std::unique_ptr<Node> child);
    std::unique_ptr<Node> take(Node *node);
    void follow(const std::vector<ChannelSnapshot> &changed);
    void update(Node *channel, const ChannelSnapshot &snapshot);
    ChannelSnapshot withKnownFailures(ChannelSnapshot snapshot) const;
    void changedRow(const Node *node, int firstColumn, int lastColumn);
    void changedBelow(const Node *node, int firstColumn, int lastColumn);

    const ChannelList &m_list;
    const VolumeFeed &m_history;
    std::unique_ptr<Node> m_root;
    QHash<ChannelId, Node *> m_channelNodes;
    Period m_period = Period::Charts;
    QHash<ChannelId, Attention> m_attention; ///< The part of each channel that has one.
    /// The names of the channels that write to each channel. Unset until it is needed.
    mutable std::optional<QHash<ChannelId, QStringList>> m_senders;
    QTimer m_ageTimer;
};

/// Returns the kind of the row at `index`, a valid index of DashboardModel or of a proxy for it.
inline DashboardModel::Kind dashboardRowKind(const QModelIndex &index)
{
    return DashboardModel::Kind(index.data(DashboardModel::KindRole).toInt());
}

} // namespace millrace::ui
