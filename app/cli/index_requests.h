// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The actions of `millrace index`. See ActionTable for the functions, which can be called on any
/// thread.

#include "app/cli/action_table.h"

namespace millrace {

class StorageService;

QStringList indexActionHelp();
Result<ActionNeeds> checkIndexAction(const QStringList &arguments);
ActionAnswer answerIndexRequest(StorageService &service, const QJsonObject &request);

} // namespace millrace
