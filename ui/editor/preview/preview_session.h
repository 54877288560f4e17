// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/model/testing/channel_test.h"
#include "ui/editor/preview/debugger.h"
#include "ui/editor/preview/preview_input.h"
#include "ui/editor/preview/preview_run.h"
#include "ui/editor/preview/sample_set.h"

#include <QTimer>

namespace millrace::ui {

class ChannelDocument;
class Previews;

/// The live preview of one channel: its sample, what it may do, and its latest result. All editors
/// of the channel share it. See docs/reference/preview.md.
///
/// While a view is shown, the channel runs shortly after each change. A change cancels the run or
/// debugger session in progress, and late results are dropped. An imported channel does not run
/// before trust() is called. UI thread only.
class PreviewSession : public QObject
{
    Q_OBJECT

public:
    /// The milliseconds between the last change and an automatic run.
    static constexpr int typingPause = 300;

    /// How lastRun() relates to the code and the sample as they are now.
    enum class State {
        Outdated,
        Running,
        Current,
        Debugging, ///< It covers what has happened up to the last pause.
    };
    /// What kept the latest attempt from running.
    enum class Obstacle {
        None,
        Untrusted,
        NoSample,
        Problems, ///< See problems().
        Failure, ///< See failure().
    };

    /// `previews` must outlive the session.
    PreviewSession(Previews &previews, const ChannelId &channel);
    ~PreviewSession() override;

    const ChannelId &channelId() const { return m_channelId; }
    Previews &previews() const { return m_previews; }
    /// Follows the edits of the channel's document.
    void watch(ChannelDocument &document);
    /// Each call must be paired with a call of removeView().
    void addView();
    void removeView();
    /// Sets the connector that is being edited; see previewInput().
    void setConnector(MetaDataId connector);
    MetaDataId connector() const { return m_connector; }
    /// Reports a keystroke that may not have reached the document yet.
    void noteTyping();

    /// Until one is set, this is the latest stored message from the time when a view was added.
    const PreviewSample &sample() const { return m_sample; }
    void setSample(PreviewSample sample);
    /// Returns whether sample() is only a placeholder, since none was set and no message was found.
    bool hasDefaultSample() const { return m_hasDefaultSample; }
    /// Returns all samples of the channel.
    SampleSet &samples() { return m_samples; }
    /// Loads a message of the channel as the sample, or sets failure().
    void loadSample(MessageId message);
    /// Returns the errors that a stored sample had, until the code is changed.
    const std::vector<PreviewScriptError> &storedErrors() const { return m_storedErrors; }
    /// Returns the resolvedReply() of a destination.
    ReplyChoice reply(const ConnectorConfig &destination) const;
    /// Returns the replies that the user has typed or taken from a template. Unlike a NACK or a
    /// timeout, they stand for the peer's usual answer, so the other samples get them too.
    std::map<MetaDataId, SimulatedReply> usualReplies() const;
    void setReply(MetaDataId destination, ReplyChoice reply);
    SideEffects allowed() const { return m_allowed; }
    void setAllowed(SideEffects effects);
    /// Lets the imported channel run, until another import replaces it.
    void trust();
    /// Returns whether the channel was imported and the user has not yet agreed to run it.
    bool needsConsent();
    /// Returns false if the user has turned that off or has allowed side effects.
    bool runsAutomatically() const;

    void run() { start({}); }
    /// Runs once with real reads, and keeps them in unsavedCalls().
    /// `asker` is the parent of the question; see whenRecordingConfirmed().
    void record(QWidget *asker);
    /// Returns the text of a CallRecording that is replayed until the window closes.
    const QByteArray &unsavedCalls() const { return m_unsavedCalls; }
    void discardUnsavedCalls();
    /// Starts or resumes the debugger. A new session pauses at the breakpoints, and also at `entry`
    /// if there are none or `step` is not Continue.
    void debug(DebugStep step, const std::optional<ScriptPosition> &entry);
    /// Trusts the channel, loads a stored message, and runs it up to the exception that fails it.
    void debugFailure(MessageId message);
    Debugger &debugger() { return m_debugger; }

    State state() const { return m_state; }
    /// Returns whether a run is under way or about to start.
    bool isBusy() const;
    Obstacle obstacle() const { return m_obstacle; }
    /// Returns whether lastRun() shows what the code does now.
    bool isFresh() const;
    /// Returns the last run that met no obstacle, or null.
    const std::shared_ptr<const PreviewRun> &lastRun() const { return m_lastRun; }
    /// Returns what lastRun() has run, if there is one.
    const PreviewRequest &lastRequest() const { return m_lastRequest; }
    /// Returns the errors that kept the channel from running.
    const std::vector<ChannelProblem> &problems() const { return m_problems; }
    const QString &failure() const { return m_failure; }
    /// Shows `reason` until the next run.
    void fail(const QString &reason);
    /// Returns the calls that the latest attempt could neither make nor answer.
    const std::vector<BlockedCall> &blocked() const { return m_blocked; }

    /// Returns whether the sample has run, and is an input of the channel rather than of one of its
    /// destinations.
    bool canBecomeTest() const;
    /// Returns a test with the name, input and replies of this preview. For a stored sample, take
    /// the input and the source map from TestService::draftTest() instead.
    ChannelTest draftTest() const;

Q_SIGNALS:
    /// Emitted when state(), obstacle(), the sample or a choice has changed.
    void stateChanged();
    /// Emitted after stateChanged() when an attempt has ended or the debugger has paused.
    void resultChanged();

private:
    void start(SideEffects recorded);
    void keepRecording(const QByteArray &recording);
    void loadLatestMessage();
    void setSampleWithAttachments(PreviewSample sample);
    void codeChanged();
    void compareChannel();
    void invalidate(int delay);
    void schedule(int delay);
    std::optional<PreviewRequest> prepare();
    void analyze(const PreviewRequest &request, const PreviewResult &result);
    void finish(Obstacle obstacle);
    void connectDebugger();
    void startDebugger(const std::vector<Breakpoint> &breakpoints);

    Previews &m_previews;
    const ChannelId m_channelId;
    Debugger m_debugger;
    MetaDataId m_connector = sourceMetaDataId;
    PreviewSample m_sample;
    bool m_hasDefaultSample = true;
    bool m_isLoadingSample = false;
    std::optional<LatestRequest::Ticket> m_failureSample; ///< What debugFailure() is waiting for.
    LatestRequest m_sampleRequest; ///< Identifies a stored message that is no longer wanted.
    std::vector<PreviewScriptError> m_storedErrors;
    std::map<MetaDataId, ReplyChoice> m_replies;
    SideEffects m_allowed;
    QByteArray m_unsavedCalls;
    std::optional<PropertyTree> m_trusted; ///< The saved version that the user has agreed to run.

    int m_views = 0;
    QTimer m_timer{this};
    bool m_isTyping = false;
    LatestRequest m_latest;
    QFuture<Result<PreviewResult>> m_running;
    PropertyTree m_attempted; ///< The channel at the latest attempt.
    PreviewRequest m_debugged;

    State m_state = State::Outdated;
    Obstacle m_obstacle = Obstacle::None;
    std::shared_ptr<const PreviewRun> m_lastRun;
    PreviewRequest m_lastRequest;
    std::vector<ChannelProblem> m_problems;
    std::vector<BlockedCall> m_blocked;
    QString m_failure;
    SampleSet m_samples{*this}; ///< Declared last because it uses the other members.
};

} // namespace millrace::ui
