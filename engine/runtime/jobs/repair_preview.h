// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/runtime/jobs/message_jobs.h"

#include <chrono>

namespace millrace {

class ReprocessPlanner;
class PreviewRunner;

/// Runs as many of the messages `ids` through a preview as it can in `time`, and compares the
/// results with their stored content. `planner` must be for a resend or ReprocessWay::ProcessAgain.
///
/// The result only informs the user, so a channel that cannot be previewed is no error. Blocks.
/// Fails with Stopped if `control` is stopped, with the reader's error, or if the deployed code
/// cannot be read.
Result<ReprocessPreview> previewRepair(const std::vector<MessageId> &ids,
                                       const ReprocessPlanner &planner,
                                       std::chrono::milliseconds time, MessageReader &reader,
                                       const PreviewRunner &previews, const JobControl &control);

} // namespace millrace
