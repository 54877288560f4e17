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

/// Describes a path that the engine will use.
struct PathQuestion
{
    QString title; ///< What the path is for.
    QString current = {};
    QString warning = {}; ///< Shown if the path has to be typed.
};

/// Asks for a path, and returns an empty string if the user cancels. `browse` opens a file dialog
/// with the given title. That would show the wrong machine's files for a remote engine, so the path
/// is typed then.
QString askForEnginePath(QWidget *parent, const PathQuestion &question,
                         const std::function<QString(const QString &title)> &browse);
/// Like askForEnginePath(), for a folder.
QString askForEngineFolder(QWidget *parent, const PathQuestion &question);

} // namespace millrace::ui
