// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/oie_server.h"
#include "ui/common/widgets/tab_order.h"

namespace millrace::ui {

/// An import or pull that has not begun, and so can still go to another workspace. A plain value.
struct PendingImport
{
    QStringList files = {}; ///< Empty for a pull.
    ServerProfile server = {}; ///< It has no password.
    PullRequest pull = {};
};

/// Asks whether channels go to a new isolated workspace or to the open one. It deletes itself when
/// closed. UI thread only.
class IsolationOffer : public Dialog
{
    Q_OBJECT

public:
    /// Suggests a new folder beside `workspace`.
    IsolationOffer(const QString &workspace, QWidget *parent);

Q_SIGNALS:
    /// `folder` is absolute, and is empty or does not exist.
    void isolationChosen(const QString &folder);
    void thisWorkspaceChosen();
};

} // namespace millrace::ui
