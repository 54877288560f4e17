// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messages/viewer/stage_content.h"

#include <QSplitter>

#include <vector>

namespace millrace::ui {

class ContentPane;

/// The predefined sets of stages in the Message Browser. Custom is the user's own choice.
enum class PaneLayout { SourceStages, DestinationStages, BeforeAndAfter, Everything, Custom };
/// Returns the stages that `layout` shows for `destination`. Pass sourceMetaDataId for a channel
/// without destinations.
std::vector<StageKey> stagesOfLayout(PaneLayout layout, MetaDataId destination);
/// Returns the translated name of `layout`.
QString paneLayoutName(PaneLayout layout);

/// The room that a pane's content needs.
enum class PaneShape {
    Wide, ///< Few long lines, as in ER7.
    Tall, ///< Many short lines, as in indented XML.
    Empty, ///< Only a notice.
};
/// The indexes of the panes in each column, from the top.
using PaneColumns = std::vector<std::vector<size_t>>;
/// Distributes panes row by row over the columns that fit into `width`, in pixels at the base font.
/// A tall pane gets a cell that is left over. Empty panes get no column of their own unless all are
/// empty.
PaneColumns paneColumns(const std::vector<PaneShape> &panes, int width);

/// Arranges ContentPanes according to paneColumns(), and shrinks empty ones to their notice. Sizes
/// that the user has set last until the arrangement changes. It has no failure modes. UI thread
/// only.
class PaneGrid : public QSplitter
{
    Q_OBJECT

public:
    explicit PaneGrid(QWidget *parent = nullptr);

    /// Takes ownership of `panes` and deletes the previous ones that are not among them.
    void setPanes(const std::vector<ContentPane *> &panes);
    /// Shows only `pane`, or all panes if it is null.
    void setMaximized(const ContentPane *pane);
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QSplitter *column(size_t index) const { return static_cast<QSplitter *>(widget(int(index))); }
    void arrangeLater();
    void arrange();
    void placePanes();
    void showPanes();
    void sizePanes();

    std::vector<ContentPane *> m_panes;
    std::vector<PaneShape> m_shapes;
    PaneColumns m_columns;
    const ContentPane *m_maximized = nullptr;
    bool m_isSizedByUser = false;
    bool m_isArrangementDue = false;
};

} // namespace millrace::ui
