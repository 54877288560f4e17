// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/deployment_service.h"

#include <functional>

namespace millrace::ui {

/// Starts a deployment, to which it passes the endangered queues that the user has accepted.
using ReviewedDeployment = std::function<void(const QStringList &acceptedQueues)>;

/// Calls `deploy` once the channels may be deployed. If any was imported, was changed in the linked
/// folder or differs from it, a dialog first shows that, and the user can cancel. Every deployment
/// that the UI starts goes through this function.
///
/// Nothing is called after `context` is destroyed. UI thread only.
void whenReviewed(DeploymentService &deployment, const std::vector<ChannelId> &ids,
                  QObject *context, const ReviewedDeployment &deploy);

} // namespace millrace::ui
