// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message_jobs.h"
#include "ui/messages/browser/job_scope.h"

namespace millrace::ui {

/// Says what `plans` would send where, and what they leave out.
QString reprocessPlanText(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Says what is risky about `plans`, or returns an empty string.
QString reprocessPlanWarning(const std::vector<ReprocessPlan> &plans);
/// Returns for how many messages of `plans` the scripts run again.
qint64 scriptRunsIn(const std::vector<ReprocessPlan> &plans);
/// Says how a repair sends `messages` messages, if the scripts run again for `scriptRuns` of them.
QString repairMethodText(qint64 messages, qint64 scriptRuns);

} // namespace millrace::ui
