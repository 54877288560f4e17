// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAction>

namespace millrace::ui {

/// The commands of a ScriptWorkbench, with their IDs, texts and default shortcuts. The workbench
/// connects and enables them. UI thread only.
struct PreviewCommands
{
    /// Creates the actions, which `owner` owns.
    explicit PreviewCommands(QObject *owner);

    /// Returns all commands in menu order.
    QList<QAction *> all() const;

    QAction *run;
    QAction *olderMessage;
    QAction *newerMessage;
    QAction *saveAsTest;
    QAction *record;
    QAction *recordedCalls;
    QAction *autoRun;
    QAction *values;
    QAction *pane;
    QAction *input;
    QAction *sent;
    QAction *reference;
    QAction *maximize;
    QAction *debug; ///< Starts or continues.
    QAction *stepOver;
    QAction *stepInto;
    QAction *stepOut;
    QAction *stop;
    QAction *breakpoint;
    QAction *condition;
    QAction *exceptions;
    QAction *clearBreakpoints;
};

} // namespace millrace::ui
