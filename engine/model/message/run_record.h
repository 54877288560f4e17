// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a run of a message records for a later repair. A *run* is one pass through a channel: the
/// first, or one that a repair or a resend has started. See docs/internals/repairs.md. The
/// functions are thread-safe.

#include "engine/model/message/message.h"

#include <QByteArrayList>

#include <map>
#include <set>

namespace millrace {

using ConnectorSet = std::set<MetaDataId>;

/// The error of a connector whose failure stays open because its repair was filtered.
inline const QString filteredRepairError = u"The repair was filtered, and has sent nothing."_s;

/// What a destination did to the maps when it last ran, for a run that leaves it out.
struct SkippedDestination
{
    MetaDataId metaDataId = 0;
    int chainId = 0;
    int orderId = 0;
    ValueMap channelMap = {}; ///< The entries that it has added or changed.
    ValueMap responseMap = {}; ///< Likewise. Empty if it has not run, or its maps are not stored.
    QStringList removedKeys = {}; ///< Of the channel map.
};

/// The part of a connector message that the scripts of a send and of its response can change.
struct StateBeforeSend
{
    ValueMap connectorMap = {};
    ValueMap channelMap = {};
    ValueMap responseMap = {};
    QStringList addedAttachments = {};
    UnconfirmedReason doubt = UnconfirmedReason::None;
    int routes = 0;
};

/// When a run has reached a connector.
struct RunStart
{
    MetaDataId connector = sourceMetaDataId;
    Timestamp time = 0;
};

/// A queued message that a run replaces at one destination, without changing the order there.
struct KeptPlace
{
    MetaDataId destination = 0;
    MessageId messageId = 0; ///< The run's own message, or the original of an edited copy.
    QueuePlace place = 0;
};

/// Which warnings keep a destination from sending its content. The values are stored.
enum class ContentCheck {
    AllLevels, ///< Each one whose level is Fail.
    ChosenLevels, ///< Only those to which a user has given that level.
    None, ///< A user has chosen to send damaged content as it is.
};

/// Damage that a script or a parser has caused, and that matters only where it reaches an output.
struct KnownDamage
{
    Diagnostic warning;
    QByteArrayList signs = {}; ///< An output that contains one of these has the damage,
    QByteArrayList intactForms = {}; ///< unless it also contains one of these.
    int firstField = 0; ///< For a cut HL7 segment: no field with a lower number is affected.

    bool operator==(const KnownDamage &) const = default;
};

/// The record of one run at one connector. A destination begins with a copy of the record of the
/// connector before it; see recordForNext().
struct RunRecord
{
    // What the run replaces.

    /// The messages of the same channel that hold its earlier runs. That includes the message
    /// itself if it runs again in place.
    std::set<MessageId> replaces = {};
    /// The destination whose stored content the run sends. Empty if it runs from Raw. Version 1.3
    /// has listed several here, including some that were to run their scripts again.
    std::vector<MetaDataId> storedSends = {};
    /// When the runs began that have been replaced in place. Only the source has these.
    std::vector<RunStart> earlierStarts = {};
    /// Whether the first run answered its sender with an error, if no stored response says that.
    std::optional<bool> wasAnsweredWithError = {};
    bool isEdited = false; ///< Whether it is an edited copy of Message::originalId.
    /// Set if a script has routed the message with the variables that a Channel Writer would pass.
    bool imitatesChannelWriter = false;

    // Which failures it takes over.

    /// These connectors had failed. If the run does not reach one or is filtered there, that
    /// connector fails again.
    ConnectorSet takenOver = {};
    ConnectorSet mayHaveArrivedAt = {}; ///< In a failed attempt of an earlier run.

    // What its content was made from.

    QByteArray inputs = {}; ///< See ChannelInputs::digest(). Empty if that is not known.
    std::optional<QByteArray> addressDigest = {}; ///< See OutgoingProperties::addressDigest().
    /// The response map as the source has left it. The stored one also has the later entries. Only
    /// the source has this and the next member.
    ValueMap sourceResponses = {};
    std::vector<SkippedDestination> skipped = {}; ///< In their order.
    /// The entries that a destination passes on, but which the store cannot give back exactly.
    QStringList inexactKeys = {};
    bool hasInexactMapsAtSend = false; ///< Likewise, for the maps that this destination sent with.
    bool sendsByScript = false; ///< Whether a script has made what was sent.
    /// Set if a response transformer has followed a failed send, or stored content is sent.
    std::optional<StateBeforeSend> beforeSend = {};
    /// The channel map with which the chain has gone on, if this destination has queued the
    /// message.
    std::optional<ValueMap> handedOn = {};
    QStringList addedAttachments = {}; ///< By the scripts of this connector.
    /// Those that the scripts had added which now run again. They are deleted, or hidden from
    /// scripts if a skipped destination refers to them.
    QStringList replacedAttachments = {};

    // What the receiver has told a queue that has RetrySettings.

    int refusals = 0; ///< The attempts that count toward RetrySettings::giveUpAfter.
    int retryAfterMillis = 0; ///< The pause that the last response has asked for.

    std::vector<KeptPlace> keptPlaces = {};
    /// A keyed digest of the credentials that the content was made with. It is recorded only if a
    /// variable of the message supplies the server. guardConfiguredCredentials() appends its own.
    QByteArray credentialsDigest = {};
    /// What this destination has done to the maps. It is recorded when a later run replaces it.
    std::optional<SkippedDestination> contribution = {};

    // What keeps its content from being sent.

    /// The warnings of the source that fail each destination. A queue does not load the source.
    Diagnostics sourceDamage = {};
    ContentCheck contentCheck = ContentCheck::AllLevels;
    std::vector<KnownDamage> knownDamage = {}; ///< Of this connector and those before it.
    /// What looks like damage, but has been read from outside by their scripts; see OutputSources.
    QByteArrayList outsideMarks = {};

    /// Returns whether the record matters even if its connector succeeds. For the others, see
    /// WriteBatch::storeRun().
    bool isAlwaysStored() const;
    bool skips(MetaDataId destination) const;
    /// For the record of a source: returns whether the run replaces one of the same message.
    bool isInPlace() const { return !earlierStarts.empty(); }

    /// Returns the content row, which is CBOR.
    QByteArray toStored() const;
    /// Reverses toStored(). Fails with Corrupt.
    static Result<RunRecord> fromStored(const QByteArray &stored);
};

/// An attachment as it was when a run was replaced.
struct KeptAttachment
{
    QString id; ///< By which the content of that run refers to it.
    AttachmentInfo copy; ///< Its ID is that of the stored copy; see isKeptAttachmentId().
};

/// What a run had made when another one replaced it. See engine/model/message/earlier_runs.h.
struct EarlierRun
{
    Timestamp replaced = 0;
    /// The source, followed by the replaced destinations. They lack the stages before Encoded, and
    /// what is the same in each run: the IDs of the message and the channel, and the source map.
    std::vector<ConnectorMessage> connectorMessages = {};
    std::vector<KeptAttachment> attachments = {};
};

/// Returns the content row for `runs`, which is CBOR.
QByteArray earlierRunsToStored(const std::vector<EarlierRun> &runs);
/// Returns the earlier runs that the source of a message has, oldest first. The result is empty if
/// they cannot be read.
std::vector<EarlierRun> earlierRunsOf(const ConnectorMessage &source);

/// Returns the record of `row`, or an empty one. The reference is valid until the next editRun().
const RunRecord &runOf(const ConnectorMessage &row);
/// Returns the record of `row` for a change that does not affect the earlier copies of `row`.
RunRecord &editRun(ConnectorMessage &row);
/// Returns the record with which the connector after `before` begins.
RunRecord recordForNext(const RunRecord &before);
/// Returns whether a script would find the same values in `map` after it has been stored.
bool survivesStorage(const ValueMap &map);
/// Completes the RunRecord::inexactKeys of `row` from its maps.
void recordInexactMaps(ConnectorMessage &row);
/// Gives `next` the maps of `before`, as changed by those of `skipped` that lie between the two.
void inheritMaps(ConnectorMessage &next, const ConnectorMessage &before,
                 const std::vector<SkippedDestination> &skipped);

/// Tells the target of a route where to find the messages that the routed one may replace. The
/// routes of one script or batch share an instance, on one thread.
struct EarlierRoutes
{
    enum class Sender { ChannelWriter, Script };
    /// A message of an earlier run whose path has failed.
    struct Part
    {
        MessageId id = 0;
        bool isWhole = false; ///< Whether it is the one message of a Channel Writer.
        QByteArray digest = {}; ///< Of its Raw content and variables. Empty if that is unknown.
    };

    Sender sender = Sender::Script;
    std::set<MessageId> runs = {}; ///< The sender's RunRecord::replaces.
    Timestamp before = 0; ///< When the sender's present run began.
    /// By target and ascending ID. A target reads its list once, and removes what it has replaced.
    std::map<ChannelId, std::vector<Part>> unclaimed = {};
};

/// Returns RawMessage::earlierRoutes for what `row` routes. That is null in a first run.
std::shared_ptr<EarlierRoutes> earlierRoutesOf(const ConnectorMessage &row,
                                               EarlierRoutes::Sender sender);

/// Returns the destinations that the source map lists under MapKey::destinationSet, in its order.
std::vector<MetaDataId> destinationSetOf(const ValueMap &sourceMap);
/// Returns the value of that entry.
ValueList connectorList(const std::vector<MetaDataId> &ids);
/// Removes the entries that describe one run of a message instead of its input.
void removeRunEntries(ValueMap &sourceMap);
/// Returns the variables that a sender has passed, in a form that can be compared. It leaves out
/// what differs between two runs of that sender: message IDs and positions in a batch.
QByteArray passedVariables(ValueMap sourceMap);
/// Returns the key of a destination in the response map, such as "d1".
QString responseMapKey(MetaDataId destination);

/// Returns whether the response of a source tells its sender of an error, as a status or a NACK.
bool isErrorAnswer(const Response &response);
/// Returns the connector message `id`, or null.
const ConnectorMessage *connectorAt(const Message &message, MetaDataId id);
/// Returns whether a user has deleted the connector message of `destination`.
bool wasDeletedAt(const Message &message, MetaDataId destination);
/// Returns whether an open failure has prevented `destination` from running, so it has no row.
bool isBlockedByFailure(const Message &message, MetaDataId destination);
/// Returns whether a run that replaces `message` at `connector` takes over a failure there.
bool hasFailureToTakeOver(const Message &message, MetaDataId connector);
/// Returns the result of all attempts of `message` at a destination that have not ended as SENT.
SendResult resultOfFailures(const Message &message, MetaDataId destination);

/// Returns what is kept of a connector message with the status ERROR or QUEUED when it is replaced.
EarlierAttempt attemptOf(const ConnectorMessage &failed);
/// Makes the attempt that `failed` describes the ConnectorMessage::retried of `row`, and counts it.
void recordRetriedAttempt(ConnectorMessage &row, const ConnectorMessage &failed);
/// Returns whether the failure of `retried` is over at a destination that now has `status` and, if
/// any, an error with `signature`. That is so once the retries have ended in another way.
bool hasEnded(const EarlierAttempt &retried, MessageStatus status, const QString &signature);
/// Returns the ConnectorMessage::retried of `row` if it hasEnded(), or null.
const EarlierAttempt *endedFailureOf(const ConnectorMessage &row);
/// The concerns that still matter once the stored content has been sent, because a receiver may
/// then lack something.
inline constexpr StoredContentConcern concernsKeptWithRepair[] = {
    StoredContentConcern::EarlierUndelivered, StoredContentConcern::FollowerSkipped,
    StoredContentConcern::PostprocessorSkipped};
/// Returns the name of a concern in JSON and in searches, such as "follower-skipped".
QString concernName(StoredContentConcern concern);
/// Encodes attempts as a content row.
QByteArray attemptsToStored(const std::vector<EarlierAttempt> &attempts);
/// Reverses attemptsToStored().
std::vector<EarlierAttempt> attemptsFromStored(const QByteArray &stored);

} // namespace millrace
