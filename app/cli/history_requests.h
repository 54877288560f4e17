// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The control requests about revisions and the linked folder, shared by the control server and by
/// commands that open the workspace themselves. Main thread only.

#include "engine/api/folder_service.h"
#include "engine/api/history_service.h"

#include <QJsonObject>

namespace millrace {

/// Returns the names of the kinds of subjects, in the order of HistorySubject::Kind.
QStringList historyKindNames();
/// Applies the control request "revert" or "clear-history".
QFuture<Result<void>> changeHistory(HistoryService &history, const QJsonObject &request);
/// Applies a control request whose name ends with "-folder".
QFuture<Result<void>> changeFolder(FolderService &folder, const QJsonObject &request);

/// Returns the differences between two documents as lines, with a heading for each setting.
QStringList differenceLines(const PropertyTree &before, const PropertyTree &after);
/// Returns the output of `millrace folder`.
QJsonObject folderStatusJson(const FolderStatus &status);

} // namespace millrace
