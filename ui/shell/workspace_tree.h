// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/channel_list.h"

#include <QCollator>
#include <QHash>
#include <QSortFilterProxyModel>
#include <QStandardItemModel>
#include <QTreeView>

class QMimeData;

namespace millrace::ui {

/// The tree model of the sidebar: groups with their channels, and then ungrouped channels.
/// It follows ChannelList incrementally and saves nothing itself.
///
/// The find functions return null if there is no such row. UI thread only.
class WorkspaceModel : public QStandardItemModel
{
    Q_OBJECT

public:
    /// The kinds of rows, in display order.
    enum class Kind { Group, Channel };
    enum Role {
        KindRole = Qt::UserRole + 1,
        IdRole,
        CountRole,
        DifferentRole,
        FilterRole,
        TagsRole
    };

    /// `channels` must outlive this object.
    explicit WorkspaceModel(const ChannelList &channels, QObject *parent = nullptr);

    QStandardItem *findGroup(const QString &id) const;
    QStandardItem *findChannel(const ChannelId &id) const;

Q_SIGNALS:
    /// Emitted when the user edits a group's name in the tree.
    void groupRenamed(const QString &id, const QString &name);

private:
    void reconcile();
    void refreshStates(const std::vector<ChannelSnapshot> &changed);
    void removeStaleRows();
    void fill(QStandardItem *item, const ChannelGroup &group);
    void fill(QStandardItem *item, const ChannelSnapshot &channel);

    const ChannelList &m_channels;
    QHash<ChannelId, QStandardItem *> m_channelItems;
    QHash<ChannelId, ChannelSnapshot> m_shown; ///< To skip the rows that have not changed.
    bool m_filling = false; ///< True during programmatic changes.
};

/// Filters a WorkspaceModel and sorts it by kind, then by name in natural order.
class WorkspaceProxy : public QSortFilterProxyModel
{
public:
    explicit WorkspaceProxy(QObject *parent);

protected:
    bool lessThan(const QModelIndex &left, const QModelIndex &right) const override;

private:
    QCollator m_order;
};

/// The view of a WorkspaceModel. It supports dragging channels into and out of groups, and ignores
/// other drops.
class WorkspaceTree : public QTreeView
{
    Q_OBJECT

public:
    explicit WorkspaceTree(QWidget *parent = nullptr);

    /// Returns the selected channels, including the members of selected groups.
    std::vector<ChannelId> selectedChannels() const;
    /// Returns drag data for `channels`. The caller takes ownership.
    static QMimeData *mimeOf(const std::vector<ChannelId> &channels);

Q_SIGNALS:
    /// Asks to move channels into a group, or out of their groups if `groupId` is empty.
    void channelsDropped(const std::vector<QString> &channelIds, const QString &groupId);

protected:
    void startDrag(Qt::DropActions actions) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dragMoveEvent(QDragMoveEvent *event) override;
    void dragLeaveEvent(QDragLeaveEvent *event) override;
    void dropEvent(QDropEvent *event) override;
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;

private:
    QModelIndex groupAt(const QPoint &position) const; ///< Invalid if there is none.
    void markTarget(const QModelIndex &group);

    QPersistentModelIndex m_target; ///< The group under the drag.
};

/// Returns the kind of the row at `index`, a valid index of WorkspaceModel or of a proxy for it.
inline WorkspaceModel::Kind workspaceRowKind(const QModelIndex &index)
{
    return WorkspaceModel::Kind(index.data(WorkspaceModel::KindRole).toInt());
}

} // namespace millrace::ui
