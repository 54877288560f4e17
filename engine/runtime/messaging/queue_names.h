// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/validation/channel_check.h"

namespace millrace {

/// Returns a warning for each JMS connector whose queue on the embedded broker has no channel at
/// its other end, while a queue with a similar name lacks just such a connector. The broker creates
/// a queue on first use, so nothing else would show the mistake. Thread-safe.
std::vector<ChannelProblem> checkQueueNames(const ChannelConfig &config,
                                            const ValidationContext &context);

} // namespace millrace
