// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messages/viewer/stage_content.h"

#include <QSplitter>

#include <vector>

namespace millrace::ui {

/// The predefined sets of stages in the Message Browser. Custom is the user's own choice.
enum class PaneLayout { SourceStages, DestinationStages, BeforeAndAfter, Everything, Custom };
/// Returns the stages that `layout` shows for `destination`. Pass sourceMetaDataId for a channel
/// without destinations.
std::vector<StageKey> stagesOfLayout(PaneLayout layout, MetaDataId destination);
/// Returns the translated name of `layout`.
QString paneLayoutName(PaneLayout layout);

/// Arranges up to four panes in one row, and five or six in two rows. It has no failure modes. UI
/// thread only.
class PaneGrid : public QSplitter
{
    Q_OBJECT

public:
    explicit PaneGrid(QWidget *parent = nullptr);

    /// Takes ownership of `panes` and lays them out in order at equal sizes. A previous pane that
    /// is not listed is deleted if its row is removed.
    void setPanes(const std::vector<QWidget *> &panes);
};

} // namespace millrace::ui
