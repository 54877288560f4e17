// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Messages as they pass through a channel; see docs/reference/message_processing.md. All types are
/// plain values that are cheap to copy, because content and maps are implicitly shared.

#include "engine/base/blob.h"
#include "engine/base/durability.h"
#include "engine/base/ids.h"
#include "engine/base/literals.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/errors/resolved_warning.h"
#include "engine/model/message/message_origin.h"
#include "engine/model/message/message_outcome.h"
#include "engine/model/message/message_status.h"
#include "engine/model/message/response.h"
#include "engine/model/values/value.h"

#include <QByteArray>
#include <QFlags>
#include <QStringList>

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace millrace {

/// Whether a source delivered text or binary data.
enum class ContentForm { Text, Binary };

/// The errors that a connector message can have. The values are the bits of its error code.
enum class ErrorKind { Processing = 1, Postprocessor = 2, Response = 4 };
Q_DECLARE_FLAGS(ErrorKinds, ErrorKind)
inline constexpr ErrorKinds allErrorKinds{ErrorKind::Processing, ErrorKind::Postprocessor,
                                          ErrorKind::Response};

/// The position of a message in the batch that it was split from.
struct BatchPosition
{
    std::optional<MessageId> firstId; ///< The batch's first message; unset for that message.
    int sequenceId = 1;
    bool isLast = false;
    /// The ID of the batch's input, such as a file, if that can be read again. At most 64
    /// characters. If it is set, the position is stored so that an interrupted batch can resume.
    QString inputId = {};
    qint64 bytes = 0; ///< The total size of the messages up to and including this one.
};

/// How a failed message is sent again. The values are stored.
enum class ReprocessWay {
    StoredContent, ///< Sends the Sent content unchanged. Only the response transformer runs.
    ProcessAgain, ///< Runs the channel from Raw, including the postprocessor.
};

/// A recorded fact that speaks against sending the stored content.
enum class StoredContentConcern {
    ChannelEdited, ///< Since the content was made, like the next three.
    CodeEdited, ///< A code template or a global script.
    ConfigurationMapEdited,
    LookupTableEdited,
    EditsUnknown, ///< The content may predate an edit; no record says what it was made with.
    EarlierUndelivered, ///< It was made while an earlier destination had failed or was queued.
    FollowerSkipped, ///< See ReprocessPlan::followers.
    PostprocessorSkipped,
    EarlierRun, ///< The last run has made no content, so that of an EarlierRun is sent.
    ChannelWriter, ///< The scripts of its target run now, with today's files and global values.
    ResponseTransformer, ///< Its steps run now, likewise.
    Damaged, ///< It has a warning with the level Fail, and would be sent as it is.
};

/// Describes a failed attempt that was overwritten, by a retry or when the message was reprocessed
/// under its own ID.
struct EarlierAttempt
{
    MetaDataId metaDataId = sourceMetaDataId;
    QString connectorName;
    Timestamp time = 0;
    SendResult sendResult = SendResult::NotSent; ///< Not used for the source.
    QString reason; ///< The errorSummary() of its error, so it may quote the message.
    /// How the message was reprocessed after this attempt. Unset for a retry, and before
    /// version 1.4.
    std::optional<ReprocessWay> way = {};
    QString signature = {}; ///< The errorSignature() of its error. Empty before version 1.5.
    /// If the stored content was sent next: the steps that this has skipped, and whether it was
    /// made after an earlier failure. See concernsKeptWithRepair.
    std::set<StoredContentConcern> concerns = {};
    QString user = {}; ///< Who has reprocessed the message after this attempt, if that is known.
    /// For a retry: how many attempts have failed up to this one, and when the first did.
    int count = 1;
    Timestamp first = 0;
};

/// Identifies the stored message to reprocess, and whether the result replaces it.
struct Reprocessing
{
    MessageId messageId = 0;
    enum class Target { NewMessage, Overwrite };
    Target target = Target::NewMessage;
    /// The IDs of other copies of the stored message. At each destination that the reprocessed
    /// message is sent to, it supersedes the failures of the stored message and of these copies.
    std::vector<MessageId> copies = {};
    /// For Overwrite: the new ConnectorMessage::earlierAttempts.
    std::vector<EarlierAttempt> earlierAttempts = {};
};

struct EarlierRoutes;
struct MessageTrail;
struct RunRecord;

/// What a channel does with a new message while its database cannot be written.
enum class DuringOutage {
    Refuse, ///< Returns an error, so that the sender keeps the message and sends it again.
    Wait, ///< Blocks until the database is writable, because the sender would not try again.
};

/// Content that is stored separately and represented in the message by a token.
struct Attachment
{
    QString id;
    QString type; ///< The MIME type.
    QByteArray content;
    /// Replaces `content` for binary data that is streamed through the workspace's spool.
    std::optional<Blob> streamed = {};

    /// Returns a new UUID. IDs sort by creation time.
    static QString newId();
};

/// The input that a source connector passes to its channel.
struct RawMessage
{
    QByteArray content;
    ContentForm form = ContentForm::Text;
    ValueMap sourceMap;
    std::optional<std::vector<MetaDataId>> destinationIds; ///< Unset means all enabled ones.
    /// Set if another channel routed the message here and is waiting for the response.
    std::shared_ptr<const MessageTrail> trail = {};
    std::optional<BatchPosition> batch = {};
    std::optional<Reprocessing> reprocessing = {};
    /// Set this to Durable if the sender will delete its copy or record the delivery. The files
    /// written for the message are then synced in every storage mode.
    Durability outputDurability = Durability::Relaxed;
    DuringOutage duringOutage = DuringOutage::Refuse;
    std::optional<MessageOrigin> origin = {}; ///< Stored with the message, for tracing.
    /// Attachments that the source connector has already extracted from the content.
    std::vector<Attachment> attachments = {};
    /// An optional key for detecting duplicates, of at most 64 characters. If the channel has
    /// already stored a message with this key, the dispatch stores nothing and returns the ID of
    /// that message. ConnectorContext::forgetInput() releases the key.
    QString inputId = {};
    /// If set, the reason why the content may be incomplete. The message is stored with this error
    /// instead of being processed, so that a user can inspect and reprocess it.
    QString error = {};
    /// If set, receives whether the channel has stored the message and whether it has failed.
    std::shared_ptr<std::atomic<Routing>> routing = {};
    Diagnostics warnings = {}; ///< Warnings from the script that produced the message.
    /// The initial RunRecord of the source's connector message. May be null.
    std::shared_ptr<const RunRecord> run = {};
    /// Set if this message is routed by one that is being reprocessed. It may then replace a
    /// message that was routed earlier and has failed.
    std::shared_ptr<EarlierRoutes> earlierRoutes = {};
    bool isWhole = false; ///< It is one message, even if Process Batch is on.
};

/// The sort key of a queued message, normally its ID times queuePlacesPerId. The values in between
/// allow a reprocessed message to be queued behind a newer one without changing its ID.
using QueuePlace = qint64;
inline constexpr QueuePlace queuePlacesPerId = 1 << 24;

/// The content of a message at one processing stage.
struct Content
{
    QByteArray data;
    QString dataType; ///< For example "HL7V2". Empty for maps, errors and Sent content.
};

/// Produces a content that may never be needed. Thread-safe, and charged to the Budget.
using DeferredContent = std::shared_ptr<const std::function<Content()>>;

/// The state of one message at one connector. A content is unset if its stage was not reached or,
/// for a loaded message, not stored.
struct ConnectorMessage
{
    MessageId messageId = 0;
    MetaDataId metaDataId = sourceMetaDataId;
    ChannelId channelId;
    QString channelName;
    QString connectorName; ///< "Source" for the source.
    MessageStatus status = MessageStatus::Received;
    int chainId = 0;
    int orderId = 0;
    int sendAttempts = 0;
    Timestamp receivedDate = 0;
    Timestamp sendDate = 0;
    Timestamp responseDate = 0;

    std::optional<Content> raw;
    std::optional<Content> processedRaw;
    std::optional<Content> transformed;
    std::optional<Content> encoded;
    std::optional<Content> sent; ///< The connector's properties as XML, with templates rendered.
    std::optional<Response> response;
    QString responseDataType;
    std::optional<Content> responseTransformed;
    std::optional<Response> processedResponse;
    QString processedResponseDataType;

    ValueMap sourceMap;
    ValueMap connectorMap;
    ValueMap channelMap;
    ValueMap responseMap;
    ValueMap metaData; ///< Custom metadata, by upper-case column name.

    QString processingError;
    QString postprocessorError;
    QString responseError;
    /// The script positions that caused the errors, if known. Stored, but not exported.
    QMap<ErrorKind, SourceLocation> errorLocations;
    /// Set by the store, to an error text, if a part of this message failed verification. That part
    /// is left empty, so the message must not be processed or sent.
    QString damage = {};
    /// For a FILTERED message, the first rule that failed in each group of rules joined by AND. The
    /// rules have the names that they had at that time. Stored, but not exported.
    std::vector<SourceLocation> filteredBy = {};
    /// While a message is processed, these stand in for content that is not going to be stored.
    DeferredContent deferredTransformed = {};
    DeferredContent deferredSent = {};
    /// Warnings about this message, for example that characters were replaced. Stored in every mode
    /// that stores errors. A Diagnostic may quote content only in arguments that are marked as
    /// confidential.
    Diagnostics warnings = {};
    ResolvedBy resolvedBy = {}; ///< For the status ERROR. Stored, but not exported.
    /// The highest SendResult of all send attempts. Not used for the source.
    SendResult sendResult = SendResult::NotSent;
    /// The revision of the channel when the message reached this connector, or 0 if that is not
    /// known. Stored, but not exported.
    int revision = 0;
    /// Why the delivery is uncertain, if it is. The outcome is then shown as Unconfirmed, unless it
    /// is Failed or Waiting.
    UnconfirmedReason doubt = UnconfirmedReason::None;
    /// The number of messages that scripts have passed to other channels with `router`. It allows
    /// detecting that one of them is missing from its target channel.
    int routes = 0;
    /// Set if reprocessing has queued the message behind newer ones; see placeInQueue().
    std::optional<QueuePlace> queuePlace = {};
    /// May be null; see runOf(). Stored, but neither exported nor sent to clients.
    std::shared_ptr<const RunRecord> run = {};
    /// The overwritten attempts of all connectors, oldest first. Only set for the source. Stored,
    /// but not exported.
    std::vector<EarlierAttempt> earlierAttempts = {};
    /// The entries of `warnings` that have been resolved. Stored, but not exported, like
    /// warningNote.
    ResolvedWarnings resolvedWarnings = {};
    QString warningNote = {}; ///< What the users who resolved them have written, a line for each.
    /// What the replaced runs had made, in its stored form; see earlierRunsOf(). Only set for the
    /// source. Stored, but not exported.
    QByteArray earlierRuns = {};
    /// The last attempt of a destination that failed and was to be retried; see endedFailureOf().
    /// Stored, but not exported.
    std::optional<EarlierAttempt> retried = {};

    /// Return `transformed` and `sent`, or produce them if they were deferred.
    std::optional<Content> transformedContent() const
    {
        return deferredTransformed ? (*deferredTransformed)() : transformed;
    }
    std::optional<Content> sentContent() const { return deferredSent ? (*deferredSent)() : sent; }

    /// Replaces one error and its location. An empty `text` clears the error.
    void setError(ErrorKind kind, const QString &text, const SourceLocation &location = {})
    {
        switch (kind) {
        case ErrorKind::Processing: processingError = text; break;
        case ErrorKind::Postprocessor: postprocessorError = text; break;
        case ErrorKind::Response: responseError = text; break;
        }
        if (location.line > 0)
            errorLocations.insert(kind, location);
        else
            errorLocations.remove(kind);
    }

    /// Appends `warning`, unless it is there already. Its text is reduced to one line.
    void addWarning(Diagnostic warning);
    void addUnconfirmedReason(UnconfirmedReason added)
    {
        doubt = doubt == UnconfirmedReason::SimulatedReceiver ? added : std::max(doubt, added);
    }

    QueuePlace placeInQueue() const { return queuePlace.value_or(messageId * queuePlacesPerId); }
    bool isSource() const { return metaDataId == sourceMetaDataId; }
    /// Returns the ErrorKind bits of the errors that are set.
    int errorCode() const
    {
        ErrorKinds set;
        set.setFlag(ErrorKind::Processing, !processingError.isEmpty());
        set.setFlag(ErrorKind::Postprocessor, !postprocessorError.isEmpty());
        set.setFlag(ErrorKind::Response, !responseError.isEmpty());
        return set.toInt();
    }
};

/// Describes an attachment without loading its content.
struct AttachmentInfo
{
    QString id;
    QString type; ///< The MIME type.
    qint64 size = 0; ///< In bytes.
    bool isStreamed = false; ///< See Attachment::streamed.
};

/// How attachment tokens are replaced when a message is sent. A local token refers to an attachment
/// of the same message; an absolute token also names a channel and a message.
enum class Reattach {
    Contents, ///< Replaces all tokens with content.
    LocalContents, ///< Replaces only local tokens with content.
    AbsoluteTokens, ///< Converts local tokens to absolute ones.
};

/// A message with all of its connector messages, as loaded from the store.
struct Message
{
    MessageId messageId = 0;
    ChannelId channelId;
    bool processed = false;
    Timestamp receivedDate = 0;
    std::optional<MessageId> originalId; ///< The message that this one was reprocessed from.
    std::optional<MessageId> importId; ///< The ID in the file that it was imported from.
    std::vector<ConnectorMessage> connectorMessages; ///< Sorted by metadata ID.
    std::vector<AttachmentInfo> attachments;
    std::vector<Continuation> continuations = {};

    MessageOutcome outcome() const
    {
        return outcomeOf(connectorMessages, processed, continuations);
    }
    /// Returns the first ConnectorMessage::damage, or an empty string if the message is intact.
    QString damage() const
    {
        for (const ConnectorMessage &connector : connectorMessages) {
            if (!connector.damage.isEmpty())
                return connector.damage;
        }
        return {};
    }
};

/// The map keys that the engine itself sets.
namespace MapKey {
inline const QString destinationSet = u"destinationSet"_s;
inline const QString batchId = u"batchId"_s;
inline const QString batchSequenceId = u"batchSequenceId"_s;
inline const QString batchComplete = u"batchComplete"_s;
inline const QString reprocessed = u"reprocessed"_s;
inline const QString sourceMessageId = u"sourceMessageId"_s; ///< Set by a Channel Writer.
inline const QString replaced = u"replaced"_s;
inline const QString postprocessor = u"Postprocessor"_s;
inline const QString alertId = u"alertId"_s; ///< Set on messages created by an alert.
/// Identifies input that its source confirms only after the delivery; see DeliveryWatch.
inline const QString awaitedInput = u"awaitedInput"_s;
} // namespace MapKey

} // namespace millrace
