// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Runs a saved test like any other sample, and compares its results with the saved ones. The
/// functions block. What goes wrong in the channel is part of their results.

#include "engine/testing/channel_runner.h"

namespace millrace {

/// What one version of a channel has made of a sample.
struct SampleRun
{
    ChannelRun deployment = {};
    ChannelRun message = {}; ///< Empty if it was not processed.
    std::optional<TestOutcome> test = {};
};

/// Returns `setup` with the replies, clock and global maps of `test`, but with its own calls. Fails
/// with Invalid if the test is damaged or does not fit the channel.
Result<PreviewSetup> setupOfTest(PreviewSetup setup, const ChannelTest &test);

/// See TestService::recordTest(). Fails only with Stopped.
Result<TestRecording> recordSavedTest(ChannelRunner &runner, const PreviewSetup &setup,
                                      const ChannelTest &test);

/// Like recordSavedTest(), but replays only the test's own calls, and compares the results with the
/// expected ones. Fails only with Stopped.
Result<SampleRun> runSavedTest(ChannelRunner &runner, const PreviewSetup &setup,
                               const ChannelTest &test);

} // namespace millrace
