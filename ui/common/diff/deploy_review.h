// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/deployment_service.h"

#include <functional>

namespace millrace::ui {

/// Starts a deployment, to which it passes the endangered queues that the user has accepted.
using ReviewedDeployment = std::function<void(const QStringList &acceptedQueues)>;

/// Examines code that the user has reviewed, and calls `proceed` if it is to be deployed.
using CheckAfterReview = std::function<void(const std::function<void()> &proceed)>;

/// Calls `deploy` once the channels may be deployed. If any was imported, was changed in the linked
/// folder or differs from it, a dialog first shows that, and the user can cancel. Every deployment
/// that the UI starts goes through this function. `check`, if set, follows the review.
///
/// Nothing is called after `context` is destroyed. UI thread only.
void whenReviewed(DeploymentService &deployment, const std::vector<ChannelId> &ids,
                  QObject *context, const ReviewedDeployment &deploy,
                  const CheckAfterReview &check = {});

} // namespace millrace::ui
