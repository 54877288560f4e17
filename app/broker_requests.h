// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The actions of `millrace broker`, shared by the control server and by the command when it opens
/// the workspace itself.

#include "engine/api/broker_service.h"

#include <QJsonObject>

namespace millrace {

/// What an action needs besides its arguments.
enum class BrokerActionNeeds {
    Nothing,
    RunningEngine,
    Input, ///< The content of the file that its last argument names.
};

/// Returns one line for each action, with its arguments and purpose.
QStringList brokerActionHelp();
/// Checks the name of an action and the number of its arguments. Fails with Invalid.
Result<BrokerActionNeeds> checkBrokerAction(const QStringList &arguments);
/// Answers the control request "broker". Blocks, and can be called on any thread.
Result<QJsonValue> answerBrokerRequest(BrokerService &service, const QJsonObject &request);

} // namespace millrace
