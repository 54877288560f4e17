// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What ServerService exchanges about the OIE servers that a workspace works with. All types are
/// plain values, and their texts are in English. See docs/reference/servers.md.

#include "engine/model/monitoring/channel_state.h"
#include "engine/model/secrets/certificate.h"
#include "engine/model/testing/replay_verdict.h"
#include "engine/model/workspace/import_review.h"

namespace millrace {

/// How to reach a server.
struct ServerProfile
{
    enum class Access { ReadOnly, ReadWrite };

    QString name = {};
    QString url = {}; ///< Such as "https://host:8443".
    QString user = {};
    QString password = {}; ///< It is never returned. When saving, empty keeps the stored one.
    /// The only certificate that is accepted, as PEM. If empty, the system's authorities decide.
    QByteArray certificate = {};
    Access access = Access::ReadOnly;
    // Saving ignores the other members.
    bool isLoginRefused = false; ///< No login is tried until a password is saved.
    QStringList unfinishedPushes = {}; ///< The names of the channels.
    QStringList pulledChannels = {}; ///< Their IDs.
};

/// The certificate that a server presents.
struct ServerCertificate
{
    CertificateInfo info = {};
    bool isVerified = false; ///< Whether the system's authorities vouch for it and for its host.
};

/// How the workspace's version of something relates to the server's.
enum class SyncState {
    Same,
    ChangedHere,
    ChangedThere,
    ChangedBoth, ///< Also if they differ and neither was ever pulled or pushed.
    OnlyHere,
    OnlyThere,
    Unreadable, ///< The server cannot load its version, or Millrace cannot.
};

/// How far the last push of a channel has come. The values are stored.
enum class PushStage { None, Saving, Saved, Deploying, Deployed, RollingBack };

/// Returns whether a push was interrupted in `stage`, unless it is still running.
constexpr bool isUnfinished(PushStage stage)
{
    return stage == PushStage::Saving || stage == PushStage::Deploying
        || stage == PushStage::RollingBack;
}

/// A channel of a server or of the workspace.
struct ServerChannel
{
    ChannelId id = {};
    QString name = {};
    SyncState sync = SyncState::Same; ///< Of the channel and the code templates that it uses.
    ChannelState state = ChannelState::Undeployed; ///< On the server, like the next two.
    Counters statistics = {};
    /// Whether it runs an earlier version than the saved one, which is the only one that can be
    /// read.
    bool runsOtherVersion = false;
    qint64 pulledMessages = 0;
    PushStage push = PushStage::None;
};

/// The present state of a server.
struct ServerOverview
{
    QString version = {};
    std::vector<ServerChannel> channels = {}; ///< Sorted by name.
    SyncState globalScripts = SyncState::Same;
    /// The lookup tables of the workspace that a BridgeLink server has with other rows.
    QStringList differingTables = {};
    QString tablesError = {}; ///< Set if they could not be compared.
};

/// Copies channels and messages from a server.
struct PullRequest
{
    enum class Content { Original, Deidentified };
    enum class ConfigurationMap { LeaveOut, Include };
    enum class LocalEdits { Keep, Overwrite };

    QString server = {};
    std::vector<ChannelId> channels = {}; ///< Empty means all.
    int messages = 100; ///< For each channel. At most half of this number are failures.
    int messagesPerSecond = 20;
    Content content = Content::Original;
    ConfigurationMap configurationMap = ConfigurationMap::LeaveOut;
    LocalEdits localEdits = LocalEdits::Keep;
    ImportParts accepted = {}; ///< See ChannelService::importUntrusted().
    /// If not empty, the server's IDs of the messages to pull instead. It needs exactly one
    /// channel.
    std::vector<MessageId> messageIds = {};
};

/// What a pull has done.
struct PullOutcome
{
    qint64 channels = 0; ///< Those that were new or changed.
    qint64 messages = 0;
    qint64 knownMessages = 0; ///< Those of the sample that had been pulled before.
    QStringList kept = {}; ///< A sentence for each local edit that was not overwritten.
    QStringList warnings = {};
    QStringList problems = {}; ///< What could not be pulled.
    std::vector<HeldChange> held = {}; ///< Pull again, accepting these, to apply them.
};

/// A message that has failed on a server.
struct ServerFailure
{
    MessageId id = 0; ///< In the workspace, or zero if it was not pulled.
    MessageId serverId = 0;
    Timestamp receivedDate = 0;
    MetaDataId connector = sourceMetaDataId; ///< The first that has failed.
    QString connectorName = {};
    // Only ServerService::failures() sets these, and only for a message that was pulled.
    QString error = {}; ///< An errorSummary().
    QString controlId = {}; ///< MSH-10.
};

/// Replays the messages that were pulled from a server. It does not connect to that.
struct ProofRequest
{
    enum class PatientData { LeaveOut, Include };

    QString server = {};
    std::vector<ChannelId> channels = {}; ///< Empty means all that were pulled.
    PatientData patientData = PatientData::LeaveOut;
    QStringList ignored = {}; ///< See HistoryCheckRequest.
    SideEffects allowed = {};
    SideEffects recorded = {}; ///< See PreviewSetup. The answers are not kept.
};

/// The result of replaying the pulled messages of one channel.
struct ChannelProof
{
    ChannelId id = {};
    QString name = {};
    ReplayVerdict verdict = {};
    /// It has the server's message IDs, and patient data only on request. Its `effect` is for the
    /// window, and always has the content.
    HistoryCheckReport report = {};
};

struct Proof
{
    std::vector<ChannelProof> channels = {}; ///< Sorted by name.
    QByteArray html = {}; ///< A report that needs no other files.
};

/// A setting or script that a push changes. Secrets are masked.
struct PushDifference
{
    QString title = {};
    QStringList lines = {}; ///< As from diffLines().
};

/// What the user should see before a channel is pushed.
struct PushReview
{
    std::vector<PushDifference> differences = {};
    QStringList refusals = {}; ///< Why it cannot be pushed.
    QStringList warnings = {};
    QStringList checks = {}; ///< The results of the saved tests, and what was not checked.
    QString token = {}; ///< Identifies both versions, so that only what was reviewed is pushed.
    QStringList harm = {}; ///< What the checks have found that the user must consent to.
    /// Of the channel, and then of those that share an edited code template.
    std::vector<ChannelProof> proofs = {};
};

/// What a server has made of a message that it was asked to reprocess.
struct ServerReprocessing
{
    enum class Outcome { Delivered, Skipped, Waiting, Failed };

    MessageId id = 0; ///< On the server.
    Outcome outcome = Outcome::Skipped;
    QString text = {};
};

} // namespace millrace
