// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/document/channel_document.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/editor/channel/undelivered_badge.h"

#include <QAbstractTableModel>

#include <map>

namespace millrace::ui {

class ChannelList;

/// A table of the destinations in a ChannelDocument, which must outlive it. Edits become undo
/// steps; setData() returns false for an empty name or a read-only cell. Document changes update
/// rows in place, preserving the selection. UI thread only.
class DestinationTableModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column {
        Chain,
        On,
        Id,
        Name,
        Type,
        Endpoint,
        Queue,
        Waiting,
        Failed,
        Filter,
        Transformer,
        columnCountValue
    };
    /// Roles for painting the chain column and problem markers.
    enum Role {
        ChainRole = Qt::UserRole + 200, ///< int, starting at 1.
        BeginsChainRole, ///< bool: first in its chain.
        EndsChainRole, ///< bool: last in its chain.
        WaitsRole, ///< bool: waits for the previous one. Invalid in row 0.
        OrderRole, ///< WaitsRole in words, such as "after D1". Invalid in row 0.
        ProblemsRole
    };

    DestinationTableModel(ChannelDocument &document, const ChannelList &channels,
                          QObject *parent = nullptr);

    /// Returns the destination in `row`, or -1 if out of range.
    MetaDataId idAt(int row) const;
    /// Returns the row of destination `id`, or -1.
    int rowOf(MetaDataId id) const;
    /// Sets the number of problems of each destination.
    void setProblems(const std::map<MetaDataId, int> &problems);
    /// Fills the columns Waiting and Failed.
    void setAttention(const Attention &attention);
    /// Returns what a cell of those columns shows. For other cells, the result is empty.
    UndeliveredBadge badgeAt(const QModelIndex &index) const;
    /// Sets "Wait for previous destination". Ignores a row that is out of range.
    void setWaits(int row, bool waits);
    /// Enables or disables the destinations `ids`, as one undo step.
    void setEnabled(const std::vector<MetaDataId> &ids, bool enabled);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

private:
    void syncWithDocument();
    QString text(const ConnectorConfig &destination, int column) const;
    QVariant chainData(int row, int role) const;

    ChannelDocument &m_document;
    const ChannelList &m_channels;
    std::vector<MetaDataId> m_ids;
    std::vector<int> m_chains;
    Attention m_attention;
    std::map<MetaDataId, int> m_problems;
};

} // namespace millrace::ui
