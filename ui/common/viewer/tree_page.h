// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/viewer/content_tree.h"

#include <QWidget>

class QLabel;
class QTimer;
class QTreeView;

namespace millrace::ui {

class FilterEdit;

/// Shows the active content pane as a tree that can be filtered by name or value. Large trees are
/// filtered in the background. Positions are offsets into the pane's DisplayText. It has no failure
/// modes. UI thread only.
class TreePage : public QWidget
{
    Q_OBJECT

public:
    explicit TreePage(QWidget *parent = nullptr);

    /// Shows `nodes`, which must not be null, or `notice` if there is only a root.
    void setNodes(std::shared_ptr<const ContentNodes> nodes, const QString &notice);
    /// Selects the innermost node at `position`, if there is one.
    void showPosition(int position);
    QTreeView *tree() const { return m_tree; }

Q_SIGNALS:
    /// The user chose the node that covers [start, end).
    void positionChosen(int start, int end);

private:
    void applyFilter();
    void showRows(std::shared_ptr<const ContentNodes> nodes, int levels);

    std::shared_ptr<const ContentNodes> m_nodes; ///< Unfiltered.
    int m_position = -1; ///< The last argument of showPosition().
    LatestRequest m_latest;
    ContentTreeModel *m_model;
    FilterEdit *m_filter;
    QTreeView *m_tree;
    QLabel *m_notice;
    QTimer *m_filterPause; ///< Debounces typing in the filter.
};

} // namespace millrace::ui
