// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The input and output of a preview, which runs a channel on sample messages without deploying it.
/// All types are plain values. See docs/reference/preview.md.

#include "engine/base/log.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/diagnostics/diagnostic_levels.h"
#include "engine/model/errors/channel_problem.h"
#include "engine/model/message/message.h"

#include <chrono>
#include <map>

namespace millrace {

/// A way in which a script can reach beyond its preview.
enum class SideEffect {
    Files = 1, ///< Includes SQLite databases.
    Network = 2, ///< Includes mail and other databases.
    Processes = 4,
    Channels = 8, ///< `router`, `publisher`, and the ChannelUtil methods that change something.
    /// Java code cannot be restricted. On the JVM, the other kinds apply only to OIE's user API.
    Jvm = 16,
};
Q_DECLARE_FLAGS(SideEffects, SideEffect)
/// The kinds whose calls can be recorded and replayed.
inline constexpr SideEffects recordableEffects = SideEffects(SideEffect::Files)
    | SideEffect::Network | SideEffect::Channels;
/// Returns the kinds to record after a run that lacked the `unrecorded` ones. A message is routed
/// only if that is among them, so that the user has been told who would get it.
inline SideEffects effectsToRecord(SideEffects unrecorded)
{
    return SideEffects(recordableEffects)
        .setFlag(SideEffect::Channels, unrecorded.testFlag(SideEffect::Channels));
}
/// Returns the names that the command line and the event log use, such as "files".
QStringList sideEffectNames(SideEffects effects);
/// Returns the side effect with such a name, if there is one.
std::optional<SideEffect> sideEffectFromName(QStringView name);

/// What the peer of a simulated destination does.
struct SimulatedReply
{
    enum class Kind {
        Ack, ///< Accepts. A connector that expects a reply gets the data type's acknowledgment.
        Nack, ///< Replies with the data type's negative acknowledgment, or else fails the send.
        Timeout, ///< Does not answer. No time passes.
        Text, ///< Accepts, and replies with `text`.
    };
    Kind kind = Kind::Ack;
    QByteArray text = {};

    bool operator==(const SimulatedReply &) const = default;
};

/// What the global map and the global channel map hold before the deploy scripts of a preview run.
enum class PreviewMaps {
    Copied, ///< Copies of what they would hold if the channel were deployed.
    Empty,
};

/// Whether a preview replays the recordings that are saved with the channel and its tests.
enum class SavedCalls { Replayed, Ignored };

/// A channel, which need not be saved, and the surroundings in which to run it.
struct PreviewSetup
{
    ChannelConfig channel;
    /// If set, these replace the workspace's. They need not be saved either.
    std::optional<std::vector<CodeTemplateLibrary>> libraries = {};
    std::optional<ChannelScripts> globalScripts = {};
    std::map<MetaDataId, SimulatedReply> replies = {}; ///< Other destinations get the default.
    /// What really happens. Of the other kinds, writes are skipped and reads are replayed. It never
    /// exceeds the workspace's script permissions.
    SideEffects allowed = {};
    PreviewMaps maps = PreviewMaps::Copied;
    /// For each script run. It is ten times as long with the debugger, or if calls really happen.
    std::chrono::milliseconds timeout = std::chrono::seconds(2);
    /// The kinds whose reads really happen, and are recorded. A message is routed if a script uses
    /// more of the response than its status. Other writes are still skipped, unless they are
    /// allowed.
    SideEffects recorded = {};
    /// The text of a CallRecording, which answers calls before the saved ones do.
    QByteArray calls = {};
    SavedCalls savedCalls = SavedCalls::Replayed;
    std::optional<Timestamp> clock = {}; ///< If set, the time stands still; see SimulatedClock.
    /// Entries that the maps have before the deploy scripts run, and again before the first input.
    ValueMap globalMap = {};
    ValueMap globalChannelMap = {};
    /// The zone of `clock`, such as "Europe/Berlin". If it is empty or unknown, it is the system's.
    QString timeZone = {};
    bool tracksStatements = false; ///< Whether it notes which statements are reached.
    /// Whether `channel` is from a file, and so unreviewed whatever its ID is.
    bool isFromFile = false;
    /// Whether TestService::runSamples() follows the scripts as for PreviewRequest::Detail::Values,
    /// and sets SampleOutcome::run.
    bool tracesValues = false;
};

/// A statement of a script, including those that it contains.
struct CoveredStatement
{
    int firstLine = 0;
    int lastLine = 0;
    bool wasReached = false;
};
/// The statements of the scripts of a preview, by the text of their script.
using ScriptCoverage = std::map<QByteArray, std::vector<CoveredStatement>>;

/// The input of a preview.
struct PreviewRequest
{
    PreviewSetup setup;
    std::vector<RawMessage> inputs; ///< Processed in order. They share the global maps.
    /// Whether the result has `lines` and `elements`, which slow the scripts down.
    enum class Detail { Results, Values };
    Detail detail = Detail::Results;
};

/// A place in the scripts of a channel.
struct ScriptPosition
{
    /// The connector whose script was running. The source for the channel's own scripts.
    MetaDataId connector = sourceMetaDataId;
    SourceLocation location = {};

    /// Returns English text such as "Lab, response transformer, step 2 'edit', line 3".
    QString toString(const ChannelConfig &channel) const;
    bool operator==(const ScriptPosition &) const = default;
};

/// A value or one of its members, without its content.
struct ValuePart
{
    /// The names that lead to it from the value. "[]" stands for the items of an array.
    QStringList path;
    QString type; ///< As DebugValue::type.
};

/// The values that one expression of a script had. Lines of steps other than JavaScript refer to
/// the generated script.
struct LineValues
{
    ScriptPosition position;
    QString name; ///< The variable that was assigned, "if", "return" and so on. May be empty.
    QStringList values; ///< The first few, each shortened to one line.
    int count = 0; ///< How often the expression was evaluated.
    /// If `name` is that of a variable, the structure of its first value. That of a large value is
    /// incomplete.
    std::vector<ValuePart> parts = {};
};

/// A map entry that a rule or step set or removed.
struct MapChange
{
    QString map; ///< The variable that scripts use, such as "channelMap".
    QString key;
    std::optional<QString> value; ///< As text. Unset if the entry was removed.
};

/// What a top-level rule or step did. Those that are disabled or were not reached have none.
struct ElementOutcome
{
    ScriptPosition position; ///< Its line is 0.
    enum class Verdict { Completed, Accepted, Rejected, Failed }; ///< Completed is for steps.
    Verdict verdict = Verdict::Completed;
    std::vector<MapChange> mapChanges = {};
    /// `tmp`, or else `msg`, in the form of the Transformed content. Both are empty if it did not
    /// change or is very large.
    QByteArray before = {};
    QByteArray after = {};
};

/// What a script wrote with `logger` or `alerts`. It reaches neither the log nor an alert.
struct PreviewLogEntry
{
    LogLevel level = LogLevel::Info;
    QString text;
    ScriptPosition position; ///< The line is 0 if it is unknown.
};

/// An error that ended a script run.
struct PreviewScriptError
{
    QString text; ///< One line, such as "TypeError: x is undefined".
    ScriptPosition position; ///< The innermost position, which may be in a code template.
};

/// A place where a run has had a result that it would not have on OIE. See
/// docs/compatibility.md.
struct OieDifference
{
    Diagnostic diagnostic; ///< What OIE does. It never quotes a value.
    /// Has only the connector and the context if the message was being read or written.
    ScriptPosition position;

    /// Returns the text, followed by the code in brackets.
    QString textWithCode() const;
    /// Returns text such as "Source, preprocessor, line 3: OIE has no…".
    QString sentence(const ChannelConfig &channel) const;
    bool operator==(const OieDifference &) const = default;
};

/// A call that a preview could neither make nor answer.
struct BlockedCall
{
    enum class Reason {
        Blocked, ///< It cannot be recorded. The script got a java.lang.SecurityException.
        Unrecorded, ///< It has no recording. Likewise.
        /// It has no recording, and the script got an invented success: a generated key, or a
        /// response of `router` that it returned or put into a map.
        Assumed,
        /// The destination at `position` got an empty reply in place of its peer's. A script has
        /// failed on it, or the response transformer has not run.
        NoReply,
        /// A query has found nothing where a skipped statement would have written.
        AfterSkippedWrite,
        /// A script may not read the environment variable `target`, and got a
        /// java.lang.SecurityException. No permission helps, so `kind` has no meaning.
        Variable,
        /// A script or template has read the global object `target`, such as "$g('db')", and found
        /// nothing or only a part of it. The run is partly checked. `kind` has no meaning.
        UncopiedObject,
    };

    SideEffect kind = SideEffect::Files;
    /// The path, command or class if it was Blocked, the destination's name for NoReply, and
    /// otherwise the call.
    QString target;
    ScriptPosition position;
    Reason reason = Reason::Blocked;
    QString nearest = {}; ///< The recorded call that resembles it most. May be empty.
    QStringList receivers = {}; ///< The channels and hosts that recording the call would reach.

    /// Returns whether allowing or recording `kind` is the remedy.
    bool needsPermission() const { return reason <= Reason::Assumed; }
    /// Returns whether the script got an exception that it would not get when deployed.
    bool hasThrown() const { return reason <= Reason::Unrecorded || reason == Reason::Variable; }
    /// Returns a sentence that names the call and the nearest one.
    QString sentence() const;
};

/// An outside call that a preview has handled, without its credentials.
struct ListedCall
{
    /// Redirected is for a query that the database of an isolated workspace has answered.
    enum class Handling { Replayed, Recorded, Skipped, Redirected };

    QString name; ///< See OutsideCall::name().
    QByteArray content; ///< The parameters, the message, or what was written.
    bool isWrite = false;
    Handling handling = Handling::Skipped;
    ScriptPosition position;
};

/// The MissingKey::function of an environment variable.
inline constexpr QLatin1String getenvFunction("System.getenv");

/// A key that the global maps or the environment of a preview lack. A server may have it.
struct MissingKey
{
    /// "$g", "$gc", "$cfg", "$" if no map at all has the key, or getenvFunction.
    QString function;
    QString key; ///< It may come from the message.

    /// Returns text such as "$g('ward')".
    QString toString() const;
    bool operator==(const MissingKey &) const = default;
};

/// What became of one input of a preview.
struct PreviewOutput
{
    /// As the Development storage mode would keep them, numbered from 1. A batch gives several.
    std::vector<Message> messages = {};
    std::map<MessageId, std::vector<Attachment>> attachments = {};
    std::optional<Response> response = {}; ///< For the sender.
    QString error = {}; ///< Why the input, or the rest of its batch, was refused.
    /// The scripts that a deployed channel would run, but that the preview has left out.
    std::vector<ScriptPosition> scriptsNotRun = {};
};

/// Returns English text such as "Not run: Source, undeploy script". A deploy script is always
/// started, so the text for one is about its remainder.
QString scriptNotRunText(const ScriptPosition &script, const ChannelConfig &channel);

/// The result of a preview.
struct PreviewResult
{
    /// The errors that kept the channel from running. All that follows is then empty, except for a
    /// BlockedCall if the JVM has to be allowed first.
    std::vector<ChannelProblem> problems = {};
    std::vector<PreviewOutput> outputs = {}; ///< One per input.
    /// The rest covers the deploy scripts and all inputs, in the order of execution. Chains run one
    /// after another. Long lists are cut off.
    std::vector<PreviewScriptError> errors = {};
    std::vector<BlockedCall> blocked = {};
    std::vector<PreviewLogEntry> log = {};
    std::vector<LineValues> lines = {};
    std::vector<ElementOutcome> elements = {};
    ValueMap globalChannelMap = {}; ///< The preview's own maps at its end, as data.
    ValueMap globalMap = {};
    std::vector<ListedCall> calls = {};
    /// The text of a CallRecording with the calls that were recorded or replayed.
    QByteArray recording = {};
    std::vector<OieDifference> oieDifferences = {}; ///< Each occurs once.
    /// What scripts have looked for in the global maps without finding it. Each occurs once.
    std::vector<MissingKey> missingKeys = {};
    DiagnosticLevels levels = {}; ///< The channel's, for the checks that are made on this result.

    /// Returns whether `error` is in a response transformer that had no reply to work on.
    bool isCausedByMissingReply(const ScriptPosition &error) const;
};

/// Identifies a debugger session of an engine.
using DebugSessionId = qint64;

/// A reason for the debugger to pause.
struct Breakpoint
{
    enum class Kind {
        Line,
        Exception ///< Pauses where an exception was thrown that ends a script.
    };

    /// For a Line. In a code template only `kind`, `name` and `line` of the location count;
    /// elsewhere all but `name`. A line without a statement stands for the next one.
    ScriptPosition position;
    QString condition = {}; ///< If set, a Line pauses only if this expression is true or throws.
    Kind kind = Kind::Line;

    bool operator==(const Breakpoint &) const = default;
};

/// How far a script runs before it pauses again. Breakpoints and `debugger` statements always
/// pause it. Steps continue into the next script of the message.
enum class DebugStep { Continue, Into, Over, Out };

/// A variable, property or XML node of a paused script.
struct DebugValue
{
    QString name;
    QString type; ///< Such as "string", "XML" or "java.util.HashMap".
    QString text; ///< Shortened to one line.
    /// For PreviewService::debugChildren() until the script resumes. 0 if there are no children.
    int reference = 0;
};

/// A function call of a paused script.
struct DebugFrame
{
    QString function; ///< Empty at the top level of a script.
    ScriptPosition position;
    /// The reference whose children are the frame's variables, followed by `msg`, `tmp` and the
    /// maps.
    int variables = 0;
};

/// A debugger session that has paused or ended.
struct DebugState
{
    DebugSessionId session = 0;
    std::vector<DebugFrame> stack = {}; ///< Innermost first. Empty if the session has ended.
    /// While paused, it has what happened so far, without outputs and maps.
    PreviewResult result = {};

    bool isPaused() const { return !stack.empty(); }
};

} // namespace millrace

Q_DECLARE_OPERATORS_FOR_FLAGS(millrace::SideEffects)
