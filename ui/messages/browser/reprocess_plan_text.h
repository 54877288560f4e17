// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message_jobs.h"
#include "ui/messages/browser/job_scope.h"

namespace millrace::ui {

/// Says what `plans` would send where, and what they leave out.
QString reprocessPlanText(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Says what is risky about `plans`, or returns an empty string.
QString reprocessPlanWarning(const std::vector<ReprocessPlan> &plans);
/// Says where the repairs of `plans` restart and why, and what their scripts had routed.
QString repairStagesText(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Likewise, if edits that the plans do not include are to be deployed first.
QString editedRepairText(const std::vector<ReprocessPlan> &plans, const JobScope &scope);

} // namespace millrace::ui
