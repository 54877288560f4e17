// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Warns about what works here but not in OIE 4.5.2; see docs/compatibility.md. The
/// functions run no script, read the files of External Scripts, and can be called from any thread.

#include "engine/channel/validation/channel_check.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace {

/// Returns whether the channel's file shows that OIE or Mirth Connect has saved it: it has their
/// record of the time or user, or another version than Millrace writes.
bool cameFromOie(const ChannelConfig &config);

/// Returns whether the channel has a connector that shows that it is not meant for OIE.
bool isMadeForMillrace(const ChannelConfig &config, const ChannelServices &services);

/// Returns the warnings about a channel's own scripts and settings. The code templates of
/// `services` only count as polyfills.
std::vector<ChannelProblem> checkChannelPortability(const ChannelConfig &config,
                                                    const ChannelServices &services);

/// Returns a warning for each other channel whose name OIE's Administrator takes for the same.
std::vector<ChannelProblem> checkSimilarNames(const ChannelConfig &config,
                                              const ValidationContext &context);

/// Returns the warnings about code that channels share. `analyses` may be null.
std::vector<ChannelProblem> checkSharedCodePortability(
    const std::vector<CodeTemplate> &templates, const ChannelScripts &globalScripts,
    const std::shared_ptr<AnalysisCache> &analyses = {});

} // namespace millrace
