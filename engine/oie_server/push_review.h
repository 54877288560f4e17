// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Collects the facts for planPush(). The functions block, change nothing, and fail like Client.

#include "engine/oie_server/push_plan.h"

namespace millrace::oie {

Result<PushPlan> readPushPlan(Client &client, const ServerRecord &record, const ChannelId &id,
                              const Workbench &workbench);

/// See ServerService::reviewPush().
Result<PushReview> reviewPush(Client &client, const ServerRecord &record, const ChannelId &id,
                              const Workbench &workbench, const JobControl &control);

} // namespace millrace::oie
