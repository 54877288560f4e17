// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/channel_test.h"
#include "engine/testing/changing_values.h"

#include <functional>
#include <memory>
#include <span>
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
    /// For a deployment, the deploy scripts that have ended early.
    std::vector<ScriptPosition> scriptsNotRun = {};
    /// The error of a deploy script, unless a blocked call or a missing key may have caused it.
    std::optional<PreviewScriptError> deployFailure = {};
    /// The global objects that the run or its deploy scripts have read without getting a full copy.
    std::set<QString> uncopiedObjects = {};
};

/// What one version of a channel has made of an input, or of its deployment.
struct ChannelRun
{
    PreviewOutput output = {};
    PreviewResult trace = {}; ///< Has no outputs.
    RunNotes notes = {};
    TimeSpan span = {};
    bool hasTimedOut = false;

    bool isBlocked() const { return notes.obstacle.blocked || !notes.obstacle.text.isEmpty(); }
    bool isComparable() const { return !isBlocked() && !hasTimedOut && !output.messages.empty(); }
};

/// What has become of a message, when it was stored or in a replay.
struct ReplayedMessage
{
    Message message;
    TimeSpan span = {}; ///< When it was processed.
    /// For a stored message, only those that its Sent content refers to, and only if the observer
    /// needsAttachments().
    std::vector<Attachment> attachments = {};
    RunNotes notes = {}; ///< Empty for a stored message.
};

/// Runs samples, tests and stored messages through one version of a channel, which it compiles
/// once. The inputs between two calls of deploy() share their global maps, and no others do.
///
/// Methods block. What goes wrong in the channel is part of the results. Use it on one thread at a
/// time.
class ChannelRunner
{
public:
    /// `stop` interrupts all work.
    ChannelRunner(OpenPreview open, std::stop_token stop);
    ~ChannelRunner();

    /// Starts over, and runs the deploy scripts. Each `setup` must have the same code. The channel
    /// is compiled again only after a timeout, and where ChannelPreview::restart() requires it.
    ///
    /// Deploy scripts often open connections that the messages do not need, so a call that they
    /// were refused gives the obstacle no text.
    ChannelRun deploy(const PreviewSetup &setup);
    /// Processes an input. Like the next two methods, it requires a call of deploy().
    ChannelRun process(const RawMessage &input);
    /// Processes the input of a stored message, whose destinations reply as they did. The output
    /// lacks the `omitted` content. After three timeouts in a row, the others time out at once.
    ChannelRun replay(const Message &stored, const RawMessage &input,
                      std::span<const ContentType> omitted);
    const ChannelPreview &preview() const { return *m_preview; }

    /// Fails with Stopped if the results are incomplete because of the stop token.
    Result<void> checkNotStopped() const;

private:
    ChannelRun observe(const std::function<PreviewOutput()> &work);

    const OpenPreview m_open;
    const std::stop_token m_stop;
    std::unique_ptr<ChannelPreview> m_preview;
    std::optional<ChannelRun> m_compileFailure;
    std::optional<Timestamp> m_clock;
    std::chrono::milliseconds m_timeout{};
    int m_timeoutsInARow = 0;
    std::set<QString> m_uncopiedAtDeployment;
};

/// The start of the names of the parts in RunNotes::writes.
inline const QString writePartPrefix = u"write"_s;
/// Adds a write to `results`. The first has the number 1.
void addWrite(TestResults &results, size_t number, const QByteArray &call,
              const QByteArray &content);

} // namespace millrace
