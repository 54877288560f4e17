// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes and saves the tests of `millrace test --record` and `--accept`. The functions block. Main
/// thread only.

#include "app/cli/commands/folder_workspace.h"

namespace millrace::commands {

/// A new or changed test that has yet to be saved.
struct TestUpdate
{
    ChannelId channel;
    ChannelTest test;
};

/// Runs the test that `--record` names, and returns it with the results as the expected ones. It
/// has the `--input`, and is otherwise the existing test. Fails with Invalid if the channel cannot
/// run, with NotFound if there is neither, or with Io.
Result<ChannelTest> recordedTest(const CommandLine &line, const EngineServices &services,
                                 const PreviewSetup &setup);
/// Runs `test` with real reads, and returns what it must have as its calls.
Result<QByteArray> recordedCalls(const EngineServices &services, PreviewSetup setup,
                                 const ChannelTest &test);
/// Returns `test` so that it expects the results of its `outcome`, which must have no obstacle.
Result<ChannelTest> acceptedTest(const EngineServices &services, const PreviewSetup &setup,
                                 ChannelTest test, const TestOutcome &outcome);
/// Saves tests where `workspace` was read from, and prints where each is. Its services are invalid
/// afterwards. Fails like TestService::saveTest(), or with Io.
Result<void> saveTests(EngineAccess &engine, const OpenedWorkspace &workspace,
                       const std::vector<TestUpdate> &updates);

} // namespace millrace::commands
