// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Requests for bulk operations on stored messages and their results, as plain values.
/// MessageService runs them and documents their errors.

#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/base/target_file.h"
#include "engine/model/message/content_type.h"
#include "engine/model/message/message.h"
#include "engine/model/queries/message_query.h"

#include <QStringList>

#include <map>
#include <set>

namespace millrace {

/// The ReprocessPlan::version of each channel.
using ChannelVersions = std::map<ChannelId, QString>;

/// Sends stored messages of one channel again: either their failures, in place (a repair), or
/// linked copies (a resend). A job that does both has a request for each; see copiesBeside() and
/// docs/reference/repairing.md.
struct ReprocessRequest
{
    MessageSelection messages;
    std::optional<std::vector<MetaDataId>> destinations = {}; ///< Unset means all.
    /// Where the results of a resend go. A repair ignores this.
    enum class Target { NewMessages, Overwrite };
    Target target = Target::NewMessages;
    /// Which of the `destinations` get a message. Each original goes once, however many of its
    /// copies are selected.
    enum class Recipients {
        All,
        /// A repair: those that have failed, and those that a failure has kept the message from.
        Undelivered,
        /// Those that an edited copy goes to unless the user chooses others: the ones that have
        /// failed or queued the message, or else all. Only for a plan; see MessageService::send().
        Edited,
    };
    Recipients recipients = Recipients::All;

    /// A destination that has failed gets the message only if its result is one of these.
    std::set<SendResult> results = {SendResult::NotSent, SendResult::Refused};
    /// The custom metadata column that says whom a message is about. If unset, the patient's
    /// identifier in Raw says that, or else a column named MRN. If empty, no message counts as
    /// outdated.
    std::optional<QString> keyColumn = {};
    /// What to do if a destination has since sent a newer message with the same value there.
    enum class Outdated { Send, LeaveOut };
    Outdated outdated = Outdated::Send;

    /// What a resend does with the messages that an unfinished resend has sent already.
    enum class AlreadyResent { LeaveOut, Send };
    AlreadyResent alreadyResent = AlreadyResent::LeaveOut;
    /// What to do with the failures of ReprocessPlan::possiblyReplaced.
    enum class PossiblyReplaced { HoldBack, Send };
    PossiblyReplaced possiblyReplaced = PossiblyReplaced::HoldBack;
    /// What to do where a message is in a destination's queue. If it is processed again in place,
    /// it keeps its position there.
    enum class Waiting { LeaveOut, Include };
    Waiting waiting = Waiting::LeaveOut;
    /// What to do where a user has taken a message out of a queue. `results` applies there too.
    enum class TakenOut { LeaveOut, Include };
    TakenOut takenOut = TakenOut::LeaveOut;

    // These apply to a repair.

    /// The same for all requests of a job. If it is unset, a plan assumes ProcessAgain, and a job
    /// uses preselectedWay() or is refused.
    std::optional<ReprocessWay> way = {};
    /// Which of ReprocessPlan::followers run. Unset means those among `destinations`.
    std::optional<std::vector<MetaDataId>> followers = {};
    /// Those of StoredContentPlan::serversToConfirm that may get the current credentials.
    QStringList confirmedServers = {};
    /// Whether a plan has a ReprocessPlan::preview, which takes up to about two seconds.
    enum class Preview { Skip, Run };
    Preview preview = Preview::Skip;

    // The last members apply to any request.

    /// With FirstMessage, a new job pauses after one message. The job's first request decides.
    enum class Extent { AllMessages, FirstMessage };
    Extent extent = Extent::AllMessages;
    /// For Recipients::Edited: the edited text, if the plan is to have ReprocessPlan::addedRecords.
    std::optional<QByteArray> editedContent = {};
    /// The versionsOf() the plans that the user has seen. A job is refused if one of them no longer
    /// applies. The job's first request decides.
    ChannelVersions plannedVersions = {};

    bool isRepair() const { return recipients == Recipients::Undelivered; }
};

/// Returns the request that copies the messages of `repair` to the destinations where they have
/// neither failed nor are queued. Put it after all repairs of the job.
ReprocessRequest copiesBeside(ReprocessRequest repair);

/// Some of the messages of a ReprocessPlan or a ReprocessJob.
struct PlannedMessages
{
    static constexpr size_t maxIds = 1000;

    qint64 count = 0;
    std::vector<MessageId> ids = {}; ///< At most the first `maxIds`.

    void add(MessageId id)
    {
        ++count;
        if (ids.size() < maxIds)
            ids.push_back(id);
    }
};

/// The messages of a ReprocessPlan that a newer one about the same patient has overtaken.
struct OutdatedMessages
{
    qint64 count = 0;
    std::vector<MessageId> ids = {}; ///< At most the first PlannedMessages::maxIds / 2.
    std::set<MessageId> newerIds = {}; ///< Those that have overtaken `ids`.
    /// The columns to offer as ReprocessRequest::keyColumn if messages cannot be checked.
    QStringList offeredColumns = {};

    void add(MessageId id, const std::set<MessageId> &newer)
    {
        ++count;
        if (ids.size() >= PlannedMessages::maxIds / 2)
            return;
        ids.push_back(id);
        newerIds.insert(newer.begin(), newer.end());
    }
};

/// Why the stored content of a failure cannot be sent.
enum class StoredContentObstacle {
    NoContent, ///< It failed before its send, or its Sent content is not stored or not usable.
    Script, ///< The destination is a script.
    MapsNotStored, ///< The send or its response transformer needs values that were not stored.
    Address, ///< The address was edited, and cannot be made from what the message has stored.
    Imported, ///< Another engine has made the content.
    Waiting, ///< It is in the queue already.
};

/// The servers that each destination sends to, such as "ehr:6661". Has only the first few of each.
using ServersByDestination = std::map<MetaDataId, QStringList>;

/// Adds `server` to the list of `destination`, unless it is empty, known, or the list is long.
void addServer(ServersByDestination &servers, MetaDataId destination, const QString &server);

/// What ReprocessWay::StoredContent would mean for the chosen failures, in numbers of messages. One
/// with several failures can be both possible and impossible.
struct StoredContentPlan
{
    qint64 possible = 0;
    PlannedMessages impossible = {}; ///< These failures would stay open.
    std::map<StoredContentObstacle, qint64> obstacles = {}; ///< Of `impossible`.
    std::map<StoredContentConcern, qint64> concerns = {}; ///< Of `possible`.
    ServersByDestination servers = {};
    /// The servers that a variable has supplied, and that would get other credentials than the
    /// content was made with. They may be the ones that an edit was meant to replace.
    std::map<QString, qint64> serversToConfirm = {};
};

/// What ReprocessWay::ProcessAgain makes of the oldest failures in a preview, in numbers of
/// messages. Each counts once, in the first of the five numbers that applies to a failure of it.
struct ReprocessPreview
{
    /// A field in which the new content differs from the stored one.
    struct Difference
    {
        QString field; ///< Such as "OBX[*]-6".
        qint64 messages = 0;
        /// Both are set only if the field changes in the same way each time.
        std::optional<QString> before = {};
        std::optional<QString> after = {};
    };
    /// The new content of a message at a destination, where that is not the stored one.
    struct Example
    {
        MessageId messageId = 0;
        MetaDataId destination = 0;
        Content sent = {};
        std::optional<Content> encoded = {};
    };

    qint64 total = 0; ///< The messages that would be processed, whether previewed or not.

    qint64 unknown = 0; ///< A script needs files, the network or Java, for example.
    qint64 withoutContent = 0; ///< They would be filtered, or fail before their send.
    qint64 changed = 0;
    qint64 added = 0; ///< A destination that has no content would get some.
    qint64 same = 0;

    std::map<MetaDataId, qint64> addedAt = {}; ///< By destination, however the message counts.
    /// Those in which a destination runs after another one, whose response is a simulated success.
    qint64 lackingResponses = 0;
    std::vector<Difference> differences = {}; ///< The most frequent first.
    std::vector<Example> examples = {}; ///< The first few.
    ServersByDestination servers = {};
    QString obstacle = {}; ///< Why the channel cannot be previewed at all.

    qint64 covered() const { return unknown + withoutContent + changed + added + same; }
};

/// Says that the source would split an edited text into more messages than the stored one.
struct AddedRecords
{
    int messages = 0; ///< How many it would make of the edited text. Zero if a script splits it.
    bool skipsHeader = false; ///< Whether it would take the beginning of the text for a header.
};

/// Why a failed message may no longer be wanted.
enum class ReplacementReason {
    EarlierTry, ///< Its sender got an error, and has sent an equal message since.
    RoutedAgain, ///< A sender on its route has run again, and has routed other messages.
    Corrected, ///< A user has since sent a copy of it.
    Overtaken, ///< The destination has since got one with the same patient, type and order.
};

/// The later message that may have replaced a failed one.
struct Replacement
{
    ReplacementReason reason = ReplacementReason::EarlierTry;
    MessageId by = 0; ///< In the same channel. Zero for RoutedAgain.
    bool wasSent = false; ///< Whether that message is SENT where the earlier one has failed.
};

/// What a ReprocessRequest would do now, in numbers of messages.
struct ReprocessPlan
{
    ChannelId channelId;
    /// Identifies the deployed channel, its shared code, the configuration map and the lookup
    /// tables. For a channel that is not deployed, it identifies what a deployment would use.
    QString version = {};
    bool isRepair = false; ///< That of the request.
    /// The latest time that is stored with the messages which would be sent again in place, if that
    /// is in the future, or else zero. See checkClock().
    Timestamp notBefore = 0;
    qint64 messages = 0; ///< Those that would be reprocessed.
    /// By destination, before filters apply. Omits what is in `filteredBefore`.
    std::map<MetaDataId, qint64> sends;
    std::map<MetaDataId, qint64> repeats; ///< The `sends` that the destination has, or may have.
    std::map<MetaDataId, qint64> keptPlaces; ///< The `sends` that replace a message in the queue.
    PlannedMessages scriptsRunAgain = {}; ///< Those of `messages` that are processed from Raw.
    /// The messages that run again at a destination which has filtered them.
    std::map<MetaDataId, qint64> filteredBefore = {};
    /// The destinations that a filter can keep a message from, if it is processed from Raw.
    std::set<MetaDataId> behindFilter = {};
    std::optional<ReprocessPreview> preview = {}; ///< See ReprocessRequest::preview.

    // These apply to Recipients::Edited.

    /// The skipped destinations whose variables or response the copy can read. These are the
    /// original's, which is wrong if the edit changes whom the message is about.
    std::set<MetaDataId> skippedWithValues = {};
    std::optional<AddedRecords> addedRecords = {};
    /// Set if the copy cannot be sent, because it would follow what the original has routed to
    /// another channel, and which still waits there.
    std::optional<Continuation::Place> waitingElsewhere = {};

    // The facts about both ways, whichever the request has.

    StoredContentPlan storedContent = {}; ///< Empty for a resend.
    /// The destinations that come after a chosen failure in its chain, and were filtered or not
    /// reached. Includes those that ReprocessRequest::followers leaves out.
    std::map<MetaDataId, qint64> followers = {};
    /// The destinations that a run from Raw skips before one that it runs. The files and global
    /// values that they have written may now be those of another message.
    std::map<MetaDataId, qint64> skippedEarlier = {};
    /// The messages for which the response or the maps of such a destination are not stored.
    qint64 lackingMaps = 0;
    /// How many messages the scripts had routed that a run from Raw repeats, by target. An empty ID
    /// stands for the targets that do not have them stored.
    std::map<ChannelId, qint64> routedAgain = {};
    /// Those that are repaired only in a later channel, although a filtered destination or a
    /// postprocessor follows the route here. Neither way runs these.
    qint64 skippedBehindRoute = 0;
    /// The destinations outside ReprocessRequest::destinations that a failure has kept `messages`
    /// from, and that do not run. Each stays open, as a failure of its own.
    std::map<MetaDataId, qint64> leftUnreached = {};

    // The groups, whether or not they are chosen. A message with several destinations can be in
    // several groups.

    std::map<SendResult, PlannedMessages> groups = {}; ///< The failures.
    PlannedMessages waiting = {}; ///< See ReprocessRequest::waiting.
    PlannedMessages takenOut = {}; ///< These are in `groups` only if they are included.
    PlannedMessages copyable = {}; ///< For a repair: those that copiesBeside() would consider.

    PlannedMessages corrected = {}; ///< For a resend: those that have a later, edited copy.
    QString keyColumn = {}; ///< The one that was used, or `patientField`, or empty.
    /// Those in the chosen groups that are outdated, whether or not they are left out.
    OutdatedMessages outdated = {};
    qint64 unchecked = 0; ///< Those of `messages` for which that is not known.

    // These are left out.

    qint64 delivered = 0; ///< No chosen destination has failed or lacks them.
    qint64 filtered = 0; ///< Those of `delivered` that some connector has filtered.
    qint64 copies = 0; ///< Another selected message has the same original.
    qint64 notChosen = 0; ///< Their results are not chosen, or they are outdated.
    qint64 routed = 0; ///< A Channel Writer has failed, but its target has them.
    qint64 resolved = 0;
    qint64 imported = 0; ///< Another engine has processed them. A repair needs their IDs.
    qint64 inProgress = 0;
    qint64 unreadable = 0; ///< Their raw content is missing or damaged.
    /// Those that a later message may have replaced, at one destination or more. See
    /// ReprocessRequest::possiblyReplaced for whether they are left out.
    PlannedMessages possiblyReplaced = {};
    std::map<ReplacementReason, qint64> replacementReasons = {};
    std::map<MessageId, Replacement> replacements = {}; ///< For the IDs of `possiblyReplaced`.
    /// Selects the failures of `possiblyReplaced`, and no others, for
    /// ResolveRequest::Reach::Message.
    std::vector<MessageSelection> replacedFailures = {};
    /// Those that an unfinished job has sent, or a running one is about to send. See
    /// ReprocessRequest::alreadyResent for whether they are left out.
    PlannedMessages alreadyResent = {};
};

/// Returns the way that needs no choice for the job with these plans, if there is one. That is
/// ProcessAgain if no failure has stored content that can be sent and no earlier destination is
/// skipped. It is StoredContent if all have such content and nothing speaks against it.
std::optional<ReprocessWay> preselectedWay(const std::vector<ReprocessPlan> &plans);

/// Returns whether any failure of these plans has stored content that can be sent. If none has,
/// that way is not offered.
bool canSendStoredContent(const std::vector<ReprocessPlan> &plans);
/// Returns the value for ReprocessRequest::plannedVersions.
ChannelVersions versionsOf(const std::vector<ReprocessPlan> &plans);
/// Returns the latest ReprocessPlan::notBefore.
Timestamp earliestStartOf(const std::vector<ReprocessPlan> &plans);
/// Fails with Stopped if the time `stored` is in the future, as after the clock has been set back.
/// The runs of a message are told apart by their times, so the new one would count as the older.
Result<void> checkClock(Timestamp stored);

/// Returns "stored-content" or "process-again", as the command line and the database have it.
QString reprocessWayName(ReprocessWay way);

/// What has become of one message of a ReprocessJob. The values are stored.
enum class ReprocessResult {
    Accepted,
    Waiting,
    Filtered,
    NotSent,
    Refused,
    MayHaveArrived,
    Failed, ///< At its source, or after a destination had handed it over.
    Removed, ///< The result is no longer stored.
    LeftOut, ///< When its turn came, it needed no sending or could not be read.
};

/// A stored repair or resend, which has a fixed list of messages.
struct ReprocessJob
{
    enum class State {
        Running,
        Paused, ///< Its messages keep failing, for example; see `reason`.
        Canceled,
        Interrupted, ///< The engine was shut down or has crashed.
        Finished,
    };

    qint64 id = 0;
    State state = State::Running;
    QString reason = {}; ///< Why it is paused.
    Timestamp created = 0;
    Timestamp updated = 0; ///< When it was last started or has last ended.
    ReprocessRequest::Recipients recipients = ReprocessRequest::Recipients::All;
    std::vector<ChannelId> channelIds = {}; ///< Not empty.
    QStringList destinationNames = {};
    qint64 total = 0;
    /// Of the messages that have had their turn. Only Waiting can still change. No entry is zero.
    std::map<ReprocessResult, qint64> results = {};
    std::map<ChannelId, PlannedMessages> messages = {}; ///< Those that it has made or repaired.
    std::optional<ReprocessWay> way = {}; ///< Unset if it only resends.

    bool canResume() const { return state != State::Running && state != State::Finished; }
    /// Returns how many messages have had their turn.
    qint64 handled() const
    {
        qint64 sum = 0;
        for (const auto &[result, count] : results)
            sum += count;
        return sum;
    }
};

/// Returns the name that the command line, the event log and the database use, such as "paused".
inline QString jobStateName(ReprocessJob::State state)
{
    constexpr const char *names[] = {"running", "paused", "canceled", "interrupted", "finished"};
    return QString::fromLatin1(names[int(state)]);
}

/// Marks the failures or warnings of messages as resolved by the user, or takes that back. If the
/// query names connectors or causes, only those are affected.
struct ResolveRequest
{
    MessageSelection messages;
    enum class Action { Resolve, Reopen };
    Action action = Action::Resolve;
    QString note = {}; ///< Required for Resolve.
    /// Path includes the failures of the messages' copies, and of what they have routed.
    /// Message does not. Both apply the connectors of the query even to a list of IDs.
    enum class Reach { Path, Message };
    Reach reach = Reach::Path;
    /// AsSearched means the warnings if the query asks for any, or else the failures if it asks for
    /// errors, or else both.
    enum class Subject { AsSearched, Failures, Warnings };
    Subject subject = Subject::AsSearched;

    bool includesFailures() const
    {
        if (subject != Subject::AsSearched)
            return subject == Subject::Failures;
        return !messages.query.asksForWarnings();
    }
    bool includesWarnings() const
    {
        if (subject != Subject::AsSearched)
            return subject == Subject::Warnings;
        return messages.query.asksForWarnings() || !messages.query.asksForErrors();
    }
};

/// Ends the attempts of queued messages, which become failures with their send results.
struct TakeOutRequest
{
    MessageSelection messages;
    std::optional<std::vector<MetaDataId>> destinations = {}; ///< Unset means all.
    enum class Action { TakeOut, OnlyCount };
    Action action = Action::TakeOut;
};

/// What a TakeOutRequest has done, or would do, in the queue of one destination.
struct TakenOut
{
    MetaDataId metaDataId = 0;
    QString destinationName;
    qint64 messages = 0;
    qint64 overtaking = 0; ///< The messages that stay in the queue behind the first of them.
};

/// Deletes messages, or some of their connector messages.
struct DeleteRequest
{
    MessageSelection messages;
    /// The destinations whose connector messages are deleted. If this includes the source, entire
    /// messages are deleted. If it is unset, the selection decides; see deletionExtent().
    std::optional<std::vector<MetaDataId>> connectors = {};
};

/// Deletes all messages of a channel.
struct DeleteAllRequest
{
    ChannelId channelId;
    enum class WhenRunning { Refuse, StopAndRestart };
    WhenRunning whenRunning = WhenRunning::Refuse;
    bool clearStatistics = false; ///< Also clears the current (not lifetime) statistics.
};

/// Writes messages to files on the engine's machine.
struct ExportRequest
{
    /// One for each channel. With several, the names of files begin with that of their channel.
    std::vector<MessageSelection> messages;
    /// The file that receives complete messages in the import format or, if `content` is set, the
    /// directory that receives one file per message.
    QString path;
    /// Selects one content of one connector for export.
    struct SingleContent
    {
        ContentType type = ContentType::Raw;
        MetaDataId connector = sourceMetaDataId;
        /// May contain ${messageId}, ${connector}, ${channelId} and ${channelName}.
        QString fileName = u"${messageId}.txt"_s;
    };
    std::optional<SingleContent> content = {};
    /// Whether headers such as Authorization are exported; see maskCredentials().
    enum class Credentials { Masked, Included };
    Credentials credentials = Credentials::Masked;
    /// Unless this is None, `path` is an archive that receives one file per message.
    enum class Archive { None, Zip, TarGz, TarBz2 };
    Archive archive = Archive::None;
    QString password = {}; ///< Encrypts the files with AES-256. Requires Archive::Zip.
    /// The format of complete messages. OIE's lacks the warnings and the send results.
    enum class Format { Millrace, Oie };
    Format format = Format::Millrace;
    /// Applies to a single file or archive. The files in a directory are never replaced.
    ExistingFile existing = ExistingFile::Keep;
    /// Deidentified writes only the Raw content of HL7 v2 messages, one numbered file each, and
    /// ignores `content`, `format` and `credentials`.
    enum class PatientData { Kept, Deidentified };
    PatientData patientData = PatientData::Kept;

    bool isDeidentified() const { return patientData == PatientData::Deidentified; }
    /// Returns whether `path` is a directory.
    bool writesFolder() const { return (content || isDeidentified()) && archive == Archive::None; }
};

/// The result of an export, in numbers of messages.
struct ExportOutcome
{
    qint64 written = 0;
    /// Those that lack the content, or cannot be de-identified, or were deleted meanwhile.
    qint64 leftOut = 0;
};

/// A destination queue whose messages have an address that the deployed channel no longer uses.
struct OutdatedQueue
{
    ChannelId channelId;
    MetaDataId metaDataId = 0;
    QString destinationName;
    QString oldAddress; ///< That of the oldest such message.
    QString newAddress; ///< Where that message would go after readdressing.
};

/// A message that a job could not handle.
struct MessageFailure
{
    MessageId messageId = 0;
    QString reason;
};

/// The result of a job that continues after individual messages fail.
struct JobOutcome
{
    static constexpr size_t maxFailures = 1000;

    qint64 done = 0;
    qint64 failed = 0;
    std::vector<MessageFailure> failures; ///< At most the first `maxFailures`.
    QString abortReason; ///< Empty if the job ran to completion.
    /// For reprocessing: how many of the `done` messages had an error again.
    qint64 endedInError = 0;
    MessageId lastMessageId = 0; ///< For reprocessing: the last resulting message, or zero.
    qint64 skipped = 0; ///< How many were left out on purpose, or had been imported before.
    qint64 filtered = 0; ///< For reprocessing: how many of the `done` messages went nowhere.
    qint64 waiting = 0; ///< For reprocessing: how many of the `done` messages were queued.
    qint64 jobId = 0; ///< For reprocessing: the ReprocessJob, or zero if there was nothing to do.
    qint64 foreign = 0; ///< For importing: how many of the `done` messages are of another channel.
    qint64 scriptsRanAgain = 0; ///< For reprocessing: see ReprocessPlan::scriptsRunAgain.
    qint64 missingAttachments = 0; ///< For importing: the tokens that came without an attachment.
    /// For reprocessing: the messages with a failure whose stored content could not be sent.
    qint64 leftOpen = 0;
    qint64 remaining = 0; ///< For reprocessing: the messages that resuming the job would handle.
    qint64 delivered = 0; ///< For reprocessing: how many of the `done` messages have arrived.

    void addFailure(MessageId messageId, const QString &reason)
    {
        ++failed;
        if (failures.size() < maxFailures)
            failures.push_back({messageId, reason});
    }
};

} // namespace millrace
