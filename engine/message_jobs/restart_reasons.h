// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares what a run has recorded with the channel as it is now, to find the earliest stage that
/// has failed or whose inputs may have changed. No script is searched. These are pure functions.

#include "engine/channel/channel_inputs.h"
#include "engine/model/channel_config.h"
#include "engine/model/message_jobs.h"
#include "engine/model/run_record.h"

namespace millrace {

/// Returns the record of the source's last run, completed from those of its destinations.
RunRecord sourceRunOf(const Message &message);

/// Returns why a destination that lacks `message` restarts where it does, if it is the only one to
/// be repaired. `now` are the digests of `channel`.
RestartReason restartReasonAt(const Message &message, const ConnectorConfig &destination,
                              const ChannelConfig &channel, const InputDigests &now);

/// Returns the enabled destinations before `destination` in its chain.
std::vector<MetaDataId> precedingInChain(const ChannelConfig &channel, MetaDataId destination);

} // namespace millrace
