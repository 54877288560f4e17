// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The actions of `millrace as4`. See ActionTable for the functions, which can be called on any
/// thread.

#include "app/cli/action_table.h"

namespace millrace {

class As4Service;

QStringList as4ActionHelp();
Result<ActionNeeds> checkAs4Action(const QStringList &arguments);
ActionAnswer answerAs4Request(As4Service &service, const QJsonObject &request);

} // namespace millrace
