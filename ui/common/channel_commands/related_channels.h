// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/deployment_service.h"

#include <functional>

namespace millrace::ui {

/// Continues a command with the related channels that the user has included, which may be none.
using WithRelatedChannels = std::function<void(const std::vector<ChannelSnapshot> &included)>;

/// Calls `proceed` unless the user cancels. If `action` on `ids` would leave related channels
/// behind (see DeploymentService::relatedChannels()), a message box first offers to include them.
///
/// Nothing is called after `context` is destroyed. UI thread only.
void whenRelatedChosen(DeploymentService &deployment, ChannelAction action,
                       const std::vector<ChannelId> &ids, QObject *context,
                       const WithRelatedChannels &proceed);

} // namespace millrace::ui
