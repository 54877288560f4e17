// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel_tests/changing_values.h"
#include "engine/model/channel_test.h"

#include <functional>
#include <memory>
#include <stop_token>

namespace millrace {

class ChannelPreview;

/// Compiles a channel for a preview and runs its deploy scripts.
using OpenPreview =
    std::function<std::unique_ptr<ChannelPreview>(const PreviewSetup &, std::stop_token)>;

/// The time limit for each script of a test. Unlike a preview, a test must not fail on a busy
/// machine.
inline constexpr std::chrono::seconds testScriptTimeout(20);

/// What the scripts of a preview have met.
struct RunNotes
{
    /// What kept the preview from running, or else the first call that it refused. A call with an
    /// assumed answer gives no text.
    TestObstacle obstacle = {};
    std::vector<OieDifference> oieDifferences = {};
    TestResults writes = {}; ///< Such as "write1/call".
    std::set<int> reached = {}; ///< See ChannelPreview::takeReached().
    bool hasScriptError = false;
    std::vector<MissingKey> missingKeys = {};
    std::vector<ListedCall> calls = {};
    bool lacksReply = false; ///< See BlockedCall::Reason::NoReply.
    /// takeDeployNotes() lists the deploy scripts that have ended early.
    std::vector<ScriptPosition> scriptsNotRun = {};
    /// The error of a deploy script, unless a blocked call or a missing key may have caused it.
    std::optional<PreviewScriptError> deployFailure = {};
};

/// Takes the preview's trace and returns what matters of it.
RunNotes takeRunNotes(ChannelPreview &preview);

/// Like takeRunNotes(), for a preview that was just opened. Deploy scripts often open connections
/// that the messages do not need, so a call that they were refused gives no text.
RunNotes takeDeployNotes(ChannelPreview &preview);

/// Runs tests, each in a preview of its own. Methods block and are thread-safe. They fail only with
/// Stopped; what goes wrong in the channel is part of the result.
class TestRunner
{
public:
    explicit TestRunner(OpenPreview open) : m_open(std::move(open)) {}

    /// See TestService::recordTest().
    Result<TestRecording> record(const PreviewSetup &setup, const ChannelTest &test,
                                 const std::stop_token &stop) const;
    /// See TestService::runTest().
    Result<TestOutcome> run(const PreviewSetup &setup, const ChannelTest &test,
                            const std::stop_token &stop) const;

private:
    struct Run
    {
        TestRecording recording;
        std::vector<TestDifference> fhirProblems = {};
        std::vector<OieDifference> oieDifferences = {};
        TestResults expected = {}; ///< The test's, with secrets hidden as in the results.
        std::vector<ScriptPosition> scriptsNotRun = {};
    };
    /// Uses the calls of `setup`, and all else of `test`.
    Result<Run> process(PreviewSetup setup, const ChannelTest &test,
                        const std::stop_token &stop) const;
    Result<Run> recordCalls(PreviewSetup &setup, const ChannelTest &test,
                            const std::stop_token &stop) const;

    const OpenPreview m_open;
};

} // namespace millrace
