// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Chooses samples among stored messages. The functions block, and must be called on the thread of
/// the reader, with whose errors they fail.

#include "engine/model/testing/kept_sample.h"
#include "engine/store/message_store.h"

#include <stop_token>

namespace millrace {

/// Returns about 20 of the messages `ids`, as authoring::ShapeCensus chooses them. Those without
/// Raw content are left out. Fails with Stopped if `stop` is requested.
Result<std::vector<KeptSample>> chooseSamplesAmong(MessageReader &reader,
                                                   const ChannelConfig &channel,
                                                   std::vector<MessageId> ids,
                                                   const std::stop_token &stop);

/// Returns `samples` without the stored messages whose Raw content is gone.
Result<std::vector<KeptSample>> withoutPrunedSamples(MessageReader &reader,
                                                     const ChannelId &channel,
                                                     std::vector<KeptSample> samples);

} // namespace millrace
