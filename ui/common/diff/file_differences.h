// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells the user that the workspace differs from its linked folder. UI thread only.

#include "engine/base/ids.h"

#include <QStringList>

#include <functional>
#include <vector>

class QWidget;

namespace millrace {
class FolderService;
}

namespace millrace::ui {

/// Returns a warning that lists the result of FolderService::differences().
QWidget *makeFileDifferencesNotice(const QStringList &differences, QWidget *parent);

/// Reads the linked folder and calls `proceed`, but asks first if the channels `ids`, or without
/// IDs any channels, still differ from it. Calls it at once if no folder is linked, and not after
/// `parent` is destroyed.
void whenSameAsFiles(FolderService &folder, const std::vector<ChannelId> &ids, QWidget *parent,
                     const std::function<void()> &proceed);

} // namespace millrace::ui
