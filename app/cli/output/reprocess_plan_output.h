// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Presents the plans of the command `reprocess`. Warnings go to standard error.

#include "app/cli/commands/record_layout.h"
#include "engine/api/channel_service.h"
#include "engine/model/queries/message_jobs.h"

#include <QJsonObject>

namespace millrace::commands {

/// Returns the output of --dry-run. `way` is unset if the user has yet to choose one.
QJsonObject reprocessPlansJson(const std::vector<ReprocessPlan> &plans,
                               std::optional<ReprocessWay> way);
/// Returns how that output is printed on a terminal, where its many zeros are left out.
RecordLayout reprocessPlansLayout();

/// Returns the facts that speak against `way`, as sentences without a final period.
QStringList factsAgainst(ReprocessWay way, const ReprocessPlan &plan,
                         const std::vector<ChannelSnapshot> &channels);

/// Says what a job leaves out, and what is risky about it.
void warnOfPlan(const ReprocessRequest &request, const ReprocessPlan &plan,
                const std::vector<ChannelSnapshot> &channels);
/// Says what else could be done with the messages of a repair that sends nothing.
void warnOfEmptyRepair(const ReprocessPlan &plan);
/// Says where a job does not run the channel as the user may have just corrected it.
void warnOfVersions(const ReprocessRequest &request, const std::vector<ReprocessPlan> &plans,
                    const std::vector<ChannelSnapshot> &channels);

} // namespace millrace::commands
