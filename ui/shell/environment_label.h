// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/workspace.h"

#include <QLabel>

namespace millrace::ui {

/// Shows the workspace's environment name on its color. It is hidden if it has neither. No
/// operation can fail. UI thread only.
class EnvironmentLabel : public QLabel
{
public:
    explicit EnvironmentLabel(QWidget *parent);

    /// `place` follows the name, and says where an attached engine runs.
    void showSettings(const WorkspaceSettings &settings, const QString &place = {});

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QColor m_color;
};

} // namespace millrace::ui
