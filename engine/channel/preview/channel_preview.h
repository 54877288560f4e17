// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel.h"
#include "engine/channel/preview/simulation_gaps.h"
#include "engine/channel/scripts/global_script.h"
#include "engine/script/trace/global_copies.h"
#include "engine/script/trace/script_trace.h"
#include "engine/store/memory_message_store.h"

namespace millrace {

class SimulatedClock;

/// A channel that runs the real pipeline with its own store, its own global maps, simulated
/// connectors and restricted scripts. See docs/reference/preview.md.
///
/// What goes wrong is part of the results. Use it on one thread at a time; that thread does all the
/// work.
class ChannelPreview
{
public:
    /// A file with recorded calls.
    struct SavedRecording
    {
        QString path; ///< Relative to the folder of the channel's tests.
        Result<CallRecording> recording;
    };
    /// Opens a preview of a channel that is not deployed. Returns null for any other.
    using OpenUndeployed =
        std::function<std::unique_ptr<ChannelPreview>(const ChannelId &, const std::stop_token &)>;
    /// What a preview takes from its workspace.
    struct Workspace
    {
        /// As for deploying the channel. What it refers to must outlive the preview.
        ChannelServices services;
        std::vector<CodeTemplate> globalTemplates = {}; ///< For the global deploy script.
        GlobalCopies globalMap = {};
        GlobalCopies globalChannelMap = {};
        std::vector<SavedRecording> recordings = {};
        /// If set, such a preview answers the messages that are routed to its channel.
        OpenUndeployed openUndeployed = {};
        CallSession::RoutedStatus routedStatus = {};
    };
    /// How closely the scripts are followed.
    struct Observation
    {
        PreviewRequest::Detail detail;
        ScriptDebugger *debugger; ///< May be null. Must outlive the preview.
    };
    /// What makes a stored message run as it did.
    struct Replay
    {
        MessageId messageId = 1;
        std::map<MetaDataId, RecordedReply> replies = {};
        std::span<const ContentType> omitted = {}; ///< Left out of the output, to save time.
    };

    /// Compiles the channel and runs the deploy scripts. `stop` interrupts this and all later work.
    ChannelPreview(const PreviewSetup &setup, const Workspace &workspace, Observation observation,
                   const std::stop_token &stop);
    ~ChannelPreview();
    Q_DISABLE_COPY_MOVE(ChannelPreview)

    /// Discards all that the inputs have left, and runs the deploy scripts again with the replies,
    /// calls, clock and global maps of `setup`, which must have the same code. Returns false if
    /// that takes a new preview; this one must then be discarded.
    bool restart(const PreviewSetup &setup);

    const DiagnosticLevels &levels() const { return m_levels; }
    /// Returns the errors that keep the channel from running.
    const std::vector<ChannelProblem> &problems() const { return m_problems; }
    /// Processes one input and keeps nothing of it, except for what its scripts recorded. One
    /// that is being reprocessed keeps its ID. It is not split, and neither is one that has the
    /// source map of a message of a batch.
    PreviewOutput process(RawMessage input);
    /// Like process(), for the input of a stored message.
    PreviewOutput process(RawMessage input, Replay replay);
    /// Returns what the scripts have recorded since the last call, without outputs and maps.
    PreviewResult takeTrace() { return m_trace->takeResult(); }
    /// Like takeTrace(), without starting over.
    PreviewResult trace() const { return m_trace->result(); }
    /// Returns numbers for the statements that were reached since the last call. There are none
    /// without PreviewSetup::tracksStatements.
    std::set<int> takeReached() { return m_trace->takeReached(); }
    /// Returns all statements, given some numbers from takeReached().
    ScriptCoverage coverage(const std::set<int> &reached) const
    {
        return m_trace->sites().coverage(reached);
    }
    /// Returns how far sleeping scripts have moved the preview's clock, and moves it back.
    std::chrono::milliseconds takeSleepTime();
    /// Returns the calls of all inputs so far.
    const CallSession &calls() const { return m_trace->calls(); }
    /// Processes `inputs` and returns the whole result.
    PreviewResult run(const std::vector<RawMessage> &inputs);

private:
    class Host;

    PreviewOutput dispatch(RawMessage input, std::span<const ContentType> omitted);
    CallSession::Options loadRecordings(const PreviewSetup &setup);
    void putGlobalEntries(const ValueMap &global, const ValueMap &globalChannel);
    void open(const ChannelConfig &config, const ChannelServices &services);
    void deploy(const PreviewSetup &setup);
    void runGlobalDeployScript();
    void receiveLogEntry(const LogEntry &entry) const;

    const PreviewSetup m_setup; ///< The first one.
    const Workspace m_workspace;
    const QByteArray m_published; ///< See CallSession::Options.
    std::shared_ptr<SimulatedClock> m_clock; ///< Null for the system's.
    const std::stop_token m_stop;
    SimulatedReplies m_replies;
    const ConnectorRegistry m_connectors;
    const SimulationGaps m_gaps;
    MemoryMessageStore m_store;
    const std::unique_ptr<Host> m_host;
    ConfigurationValues m_configuration;
    SharedMap m_globalMap;
    SharedMap m_globalChannelMap;
    std::shared_ptr<ScriptTrace> m_trace;
    std::vector<ChannelProblem> m_problems;
    DiagnosticLevels m_levels;
    ScriptLimits m_globalLimits;
    CompiledGlobalScript m_globalDeployScript;
    std::unique_ptr<Channel> m_channel; ///< Null if there are problems.
    std::optional<std::stop_callback<std::function<void()>>> m_whenStopped;
};

} // namespace millrace
