// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace millrace::ui {

/// Marks `window` as showing an engine on another machine. UI thread only.
void setEngineHost(QWidget &window, const QString &host);
/// Returns the host that the window around `widget` shows, or an empty string for this machine.
QString engineHost(const QWidget &widget);

/// Asks for a path that the engine will use, and returns an empty string if the user cancels.
/// `browse` opens a file dialog. That would show the wrong machine's files for a remote engine, so
/// the path is typed then, below `warning`.
QString askForEnginePath(QWidget *parent, const std::function<QString()> &browse,
                         const QString &warning = {});

} // namespace millrace::ui
