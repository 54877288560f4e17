// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the engine's outline of a content into the rows of a tree view. The functions are
/// thread-safe.

#include "ui/common/viewer/text/display_text.h"
#include "ui/common/viewer/text/field_map.h"

#include <QAbstractItemModel>

#include <memory>
#include <vector>

namespace millrace::ui {

/// One row of the tree. `parent` and `children` are indexes of ContentNodes.
struct ContentNode
{
    QString name; ///< For example "PID-5", "patient" or "[2]".
    QString label; ///< The HL7 name or the XML attributes; may be empty.
    QString value;
    int start = 0; ///< In the display text.
    int end = 0;
    int parent = -1;
    int row = 0;
    std::vector<int> children;
    QString description; ///< The tooltip.
};

/// A tree in which parents precede their children. The first node is the invisible root.
using ContentNodes = std::vector<ContentNode>;
/// The size at which a tree is cut off.
inline constexpr size_t maxContentNodes = 200000;
/// Returns the tree of `text`, built from `fields` if it has any. Malformed content gives the parts
/// that can be recognized, and plain text only the root.
ContentNodes contentNodes(const DisplayText &text, const TextFormat &format,
                          const FieldMap &fields);
/// Returns the nodes whose name or value contains `text`, ignoring case, with their ancestors and
/// descendants.
ContentNodes filterNodes(const ContentNodes &nodes, const QString &text);
/// Returns how many levels a tree view can expand without a noticeable delay, that is, without
/// opening more than 100 rows. The result is at most `rowLimit`. `nodes` must contain a root.
int levelsToExpand(const ContentNodes &nodes, int rowLimit);

/// A read-only model of ContentNodes with name and value columns. Out-of-range rows give invalid
/// indexes. UI thread only.
class ContentTreeModel : public QAbstractItemModel
{
    Q_OBJECT

public:
    using QAbstractItemModel::QAbstractItemModel;

    /// Resets the model. `nodes` must contain at least the root.
    void setNodes(ContentNodes nodes)
    {
        setNodes(std::make_shared<const ContentNodes>(std::move(nodes)));
    }
    void setNodes(std::shared_ptr<const ContentNodes> nodes);
    const ContentNodes &nodes() const { return *m_nodes; }
    /// Returns the node of `index`, or null if that is invalid.
    const ContentNode *node(const QModelIndex &index) const;
    /// Returns the innermost node at a position of the display text, or an invalid index.
    QModelIndex indexAt(int position) const;

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &) const override { return 2; }
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation,
                        int role = Qt::DisplayRole) const override;

private:
    int nodeOf(const QModelIndex &index) const
    {
        return index.isValid() ? int(index.internalId()) : 0;
    }

    std::shared_ptr<const ContentNodes> m_nodes = std::make_shared<const ContentNodes>(1);
};

} // namespace millrace::ui
