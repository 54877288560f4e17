// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Message searches and their results, as plain values. Results are sorted newest first; to get the
/// next page, set MessageQuery::before to the last ID received. Queries are not validated until the
/// store runs them.

#include "engine/base/ids.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/errors/resolved_warning.h"
#include "engine/model/message/content_type.h"
#include "engine/model/message/message_origin.h"
#include "engine/model/message/message_outcome.h"
#include "engine/model/message/message_status.h"
#include "engine/model/message/send_result.h"
#include "engine/model/scripts/source_location.h"
#include "engine/model/values/value.h"

#include <QStringList>

#include <algorithm>
#include <optional>
#include <vector>

namespace millrace {

/// An inclusive range. An unset bound is unlimited.
struct NumberRange
{
    std::optional<qint64> from;
    std::optional<qint64> to;

    bool isEmpty() const { return !from && !to; }
    bool operator==(const NumberRange &) const = default;
};

/// Whether a condition must match or must not match.
enum class Wanted { Present, Absent };

/// One of the values that a user has listed, as in `ORC-2=a,b`.
struct ListedValue
{
    QString text; ///< As typed.
    QString pattern; ///< Matches only this value. That of the list joins these with `|`.
};

/// The data type of a content, whose delimiters may be known only to the channel, as for CSV.
struct StageFormat
{
    MetaDataId connector = 0;
    ContentType content = ContentType::Raw;
    DataTypeConfig dataType = {};
};

/// A case-insensitive search in stored content.
struct ContentCondition
{
    QString text;
    /// A Pattern is a regular expression. Its ^ and $ match at each line, including lines that end
    /// in CR alone. For a Patient, see PatientSearch; its `types` are Raw. For a Condition,
    /// `text` is the label of a FieldCondition and `field` the field that it tests.
    enum class Kind { Text, Pattern, Patient, Condition };
    Kind kind = Kind::Text;
    /// The contents to search. Empty means all, but see FieldStages for a `field`.
    std::vector<ContentType> types = {};
    Wanted wanted = Wanted::Present;
    /// If set, only the values at this path are searched; see FieldSelector. A Text must then equal
    /// a whole value, with `*` as a wildcard.
    QString field = {};
    std::vector<ListedValue> listed = {}; ///< Set if the Pattern stands for a list of values.
    std::optional<MetaDataId> connector = {}; ///< For a `field`. Overrides those of the query.
    std::vector<StageFormat> formats = {}; ///< For a `field`. See stageFormatsOf().
};

/// A condition on a custom metadata column.
struct ColumnCondition
{
    QString column;
    enum class Comparison {
        Equal,
        Less,
        LessOrEqual,
        Greater,
        GreaterOrEqual,
        Within,
        Wildcards,
        Pattern,
        HasValue
    };
    Comparison comparison = Comparison::Equal;
    /// A value of the column's type, or text for Wildcards ("ADT^*") and Pattern (a regular
    /// expression).
    Value value = {};
    Value end = {}; ///< The exclusive upper bound for Within.
    Qt::CaseSensitivity letters = Qt::CaseInsensitive; ///< Applies to text.
    Wanted wanted = Wanted::Present;
    std::vector<ListedValue> listed = {}; ///< Set if the Pattern stands for a list of values.
};

/// In MessageQuery::fields, this stands for the name and first identifier of the patient.
inline const QString patientField = QStringLiteral("Patient");

/// A search in one channel. A message must meet all conditions that are set or non-empty.
struct MessageQuery
{
    ChannelId channelId;
    std::optional<MessageId> before; ///< Exclusive upper bound of the ID.
    std::optional<MessageId> since; ///< Inclusive lower bound of the ID.
    std::vector<MessageId> ids;
    std::optional<Timestamp> receivedFrom; ///< Inclusive.
    std::optional<Timestamp> receivedBefore; ///< Exclusive.
    std::vector<MessageStatus> statuses; ///< Some connector message has one of these.
    std::vector<MessageStatus> withoutStatuses; ///< No connector message has one of these.
    /// Restricts the conditions on status, attempts, errors, content and columns to these
    /// connectors. The message must have reached one of them, or an open failure must have kept it
    /// from one of the destinations().
    std::vector<MetaDataId> connectors;
    NumberRange attempts; ///< Applies to the connector message that matches `statuses`.
    NumberRange originalId;
    NumberRange importId;
    std::optional<bool> hasError;
    std::optional<bool> hasAttachment;
    std::optional<bool> isProcessed;
    std::vector<ContentCondition> contents;
    std::vector<ColumnCondition> columns;
    int limit = 200;
    /// Only the messages that were routed here from this message, by any of its connectors.
    std::optional<MessageOrigin> routedFrom = {};
    std::optional<bool> hasWarning = {}; ///< Only open warnings count.
    std::vector<MessageOutcome> outcomes = {}; ///< The message has one of these.
    /// Some connector message has an error with one of these causes; see errorCause().
    QStringList causes = {};
    QStringList withoutCauses = {};
    /// If positive, a search stops after about this many milliseconds; see MessagePage::stoppedAt.
    int maxMillis = 0;
    NumberRange revision = {}; ///< Applies like `attempts`; see ConnectorMessage::revision.
    /// Whether a failure is counted at this message, and not only later on its path.
    std::optional<bool> hasFailure = {};
    /// Whether the message waits in this channel, and not only later on its path.
    std::optional<bool> hasWaiting = {};
    /// Whether a failed attempt has been replaced in place; see MessageSummary::earlierErrors.
    std::optional<bool> hasRepair = {};
    bool wasRetried = false; ///< Only the messages that have a ConnectorMessage::retried.
    NumberRange delay = {}; ///< In milliseconds; see MessageSummary::delay().
    /// No condition, but the paths whose values MessageService puts into MessageSummary::fields.
    QStringList fields = {};
    std::optional<bool> hasResolvedWarning = {};
    /// One of the warningsOf() a connector has one of these codes or causes; see warningCause().
    QStringList warningCauses = {};
    QStringList withoutWarningCauses = {};
    std::vector<MessageId> withoutIds = {}; ///< Such as the matches that the caller has already.
    /// No condition. Of several patients, `patientField` names the one that matches these terms, or
    /// else those of searchedPatients().
    QStringList shownPatient = {};
    /// One query of each list must match. They take the channel and `connectors` from this one, and
    /// only their conditions count.
    std::vector<std::vector<MessageQuery>> alternatives = {};
    std::vector<MessageQuery> excluded = {}; ///< Likewise, but none of these may match.

    /// Returns the destinations that outcomes are about, and that reprocessing goes to by default.
    /// Empty means all. That includes a query that names the source, whose path is the whole one.
    std::vector<MetaDataId> destinations() const;
    /// Returns whether it has `alternatives` or `excluded` queries.
    bool hasParts() const { return !alternatives.empty() || !excluded.empty(); }
    /// Returns `contents`, followed by those of all `alternatives`.
    std::vector<ContentCondition> allContents() const;
    /// Returns whether it, or one of its parts, compares a custom metadata column.
    bool readsColumns() const;
    /// Returns whether the query cannot use an index and may have to scan many messages.
    bool isSearch() const;
    /// Returns whether it asks for repairs or for the text of an error. Then `causes` and the
    /// groups of errors also cover the attempts that a repair has replaced.
    bool coversEarlierErrors() const;
    /// These return whether a condition requires a warning, or an error or failure.
    bool asksForWarnings() const;
    bool asksForErrors() const;
};

/// A connector message without its contents and maps.
struct ConnectorSummary
{
    MetaDataId metaDataId = 0;
    QString connectorName;
    MessageStatus status = MessageStatus::Received;
    int chainId = 0;
    int orderId = 0;
    int sendAttempts = 0;
    int errorCode = 0;
    Timestamp sendDate = 0;
    Timestamp responseDate = 0;
    /// When the connector received the message. Reprocessing in place updates this date, but not
    /// that of the message.
    Timestamp receivedDate = 0;
    std::vector<SourceLocation> filteredBy = {}; ///< See ConnectorMessage::filteredBy.
    Diagnostics warnings = {}; ///< See ConnectorMessage::warnings.
    ResolvedBy resolvedBy = {}; ///< For the status ERROR.
    QString error = {}; ///< The errorSummary() of its first error, if any.
    QString cause = {}; ///< The errorCause() of that error.
    SourceLocation errorLocation = {};
    SendResult sendResult = SendResult::NotSent; ///< See ConnectorMessage::sendResult.
    UnconfirmedReason doubt = UnconfirmedReason::None; ///< See ConnectorMessage::doubt.
    int routes = 0; ///< See ConnectorMessage::routes.
    ResolvedWarnings resolvedWarnings = {}; ///< See ConnectorMessage::resolvedWarnings.
    QString warningNote = {}; ///< See ConnectorMessage::warningNote.
    QString signature = {}; ///< The errorSignature() of `error`.
};

/// A message without its contents: one row of the Message Browser.
struct MessageSummary
{
    MessageId messageId = 0;
    bool processed = false;
    Timestamp receivedDate = 0;
    qint64 rawSize = -1; ///< In bytes, or -1 if not stored.
    ValueMap metaData; ///< The source's custom metadata.
    QString note; ///< A one-line summary of the first error, if any.
    std::vector<ConnectorSummary> connectors; ///< Sorted by metadata ID.
    std::optional<MessageId> originalId = {}; ///< The message that this one was reprocessed from.
    std::optional<MessageOrigin> origin = {}; ///< Set if another channel routed it here.
    /// Of several routed messages that follow one connector, only the worst is here.
    std::vector<Continuation> continuations = {};
    QString resolutionNote = {}; ///< What the user who resolved its failures has written.
    std::optional<MessageId> importId = {}; ///< See Message::importId.
    bool hasAttachments = false;
    bool isEdited = false; ///< Whether it is an edited copy of `originalId`.
    /// The failed attempts that repairs have replaced, oldest first. They have only their
    /// connector, `receivedDate`, `error` and `cause`.
    std::vector<ConnectorSummary> earlierErrors = {};
    QStringList fields = {}; ///< One text for each of MessageQuery::fields.
    /// The endedFailureOf() each destination. They have the same members as `earlierErrors`, with
    /// `receivedDate` for the first attempt, `sendDate` for the last, and their number.
    std::vector<ConnectorSummary> endedErrors = {};
    /// The MessageQuery::destinations() of the search that has found it.
    std::vector<MetaDataId> searchedDestinations = {};
    /// The connectors whose open failures have kept the message from one of those.
    std::vector<MetaDataId> blockers = {};

    /// Returns the message as far as it concerns `searchedDestinations`: their connectors, their
    /// `blockers`, and what follows them. If there are none, that is all of it.
    MessageSummary searchedPart() const;
    bool isInSearchedPart(MetaDataId connector) const;
    /// Returns the outcome of searchedPart().
    MessageOutcome outcome() const;
    /// Returns the milliseconds from its receipt until the last of its destinations that are SENT
    /// began its successful attempt, or nothing if none is.
    std::optional<qint64> delay() const;
};

/// Returns the errors of `message` that `query` is about, with one for each cause.
std::vector<ConnectorSummary> errorsOf(const MessageSummary &message, const MessageQuery &query);
/// Likewise, for MessageSummary::endedErrors.
std::vector<ConnectorSummary> endedErrorsOf(const MessageSummary &message,
                                            const MessageQuery &query);

/// One page of search results.
struct MessagePage
{
    std::vector<MessageSummary> messages; ///< Newest first.
    bool more = false; ///< Whether older messages match too.
    MessageId newestId = 0; ///< The channel's highest ID when the search began.
    MessageId lowestId = 0; ///< The lowest ID that the date range allows, or zero.
    /// If MessageQuery::maxMillis ended the search, the `before` that continues it. Otherwise zero.
    MessageId stoppedAt = 0;
    Timestamp stoppedAtDate = 0; ///< When the newest message below `stoppedAt` was received.
};

/// The messages that a job works on: `ids` if set, or else all that match `query`, ignoring its
/// `limit`.
struct MessageSelection
{
    MessageQuery query; ///< Always supplies the channel.
    std::optional<std::vector<MessageId>> ids = {};
};

} // namespace millrace
