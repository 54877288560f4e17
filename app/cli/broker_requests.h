// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The actions of `millrace broker`. See ActionTable for the functions, which can be called on any
/// thread.

#include "app/cli/action_table.h"
#include "engine/api/broker_service.h"

namespace millrace {

QStringList brokerActionHelp();
Result<ActionNeeds> checkBrokerAction(const QStringList &arguments);
ActionAnswer answerBrokerRequest(BrokerService &service, const QJsonObject &request);

} // namespace millrace
