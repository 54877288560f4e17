// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Summaries of all messages that match a search, as plain values. They quote message content. See
/// docs/reference/repairing.md and docs/reference/searching.md.

#include "engine/model/monitoring/volume.h"
#include "engine/model/queries/message_query.h"

namespace millrace {

/// The messages of one channel that have an error or a warning with the same cause.
struct ErrorGroup
{
    ChannelId channelId;
    QString cause; ///< For MessageQuery::causes, or MessageQuery::warningCauses.
    MetaDataId metaDataId = 0;
    QString connectorName;
    SourceLocation location;
    QString example; ///< The error of `newestId` in one line.
    MessageId newestId = 0;
    qint64 count = 0;
    qint64 unresolved = 0; ///< How many of them have an open failure or warning with this cause.
    Timestamp first = 0;
    Timestamp last = 0;
    /// Set for a group of warnings, without the confidential arguments. `example` is its text.
    std::optional<Diagnostic> warning = {};
    qint64 texts = 1; ///< How many different reasons the errors have.
    bool hasEnded = false; ///< Whether it has MessageSummary::endedErrors, which are no failures.
};

/// Asks for statistics of the Raw content of the messages that match any of `queries`.
struct FieldStatisticsRequest
{
    std::vector<MessageQuery> queries;
    int maxMessages = 10'000; ///< Only the newest are read.
    /// If not empty, the messages are compared with as many of the matches of these.
    std::vector<MessageQuery> baseline = {};
};

/// A value, and the number of messages that have it.
struct ValueCount
{
    QString value;
    qint64 messages = 0;
};

/// The statistics of one field in the messages of one type. Empty values do not count.
struct FieldStatistic
{
    static constexpr size_t maxFrequentValues = 10;

    QString path; ///< For ContentCondition::field, such as "PID-5" or "PID-5.1".
    qint64 filled = 0; ///< The number of messages that have a value.
    int minLength = 0; ///< In Unicode code points.
    int maxLength = 0;
    /// The most values in one HL7 segment, or in one XML or JSON message.
    int maxRepetitions = 0;
    qint64 distinctValues = 0;
    /// Some values were too long or too many to count, so the counts of values are lower bounds.
    bool hasUncountedValues = false;
    std::vector<ValueCount> frequentValues; ///< Most frequent first.
};

/// The fields of the messages of one type.
struct MessageTypeStatistics
{
    /// Such as "ADT^A01", an XML root or a FHIR resource type. Empty if the type is unknown.
    QString name;
    /// The path whose value is `name`, or empty if there is none.
    QString path;
    qint64 messages = 0;
    std::vector<FieldStatistic> fields; ///< In the order of the message.
};

/// A difference between the messages of a baseline and those that are compared with it.
struct FieldChange
{
    enum class Kind { New, Missing, MoreFrequent, LessFrequent };
    /// In XML and JSON, a Segment is an element or object that contains fields.
    enum class Part { MessageType, Segment, Field, Value };

    Kind kind = Kind::New;
    Part part = Part::Field;
    QString path = {}; ///< Such as "ZPD" or "OBR-16". For a type, see MessageTypeStatistics::path.
    QString value = {}; ///< The value, or the name of the type.
    /// The field that the counted messages have. For a segment, its most frequent one.
    QString field = {};
    /// The name and path of the message type, if the change concerns only one of several.
    QString type = {};
    QString typePath = {};
    qint64 inBaseline = 0; ///< How many of `baselineMessages` have it.
    qint64 baselineMessages = 0;
    qint64 inCompared = 0;
    qint64 comparedMessages = 0;
};

/// The result of a FieldStatisticsRequest.
struct FieldStatistics
{
    qint64 messages = 0; ///< The number that was read.
    bool hasMore = false; ///< Older messages match too, possibly in the baseline.
    /// How many have no Raw content in HL7 v2, XML or JSON that could be read completely.
    qint64 unreadable = 0;
    std::vector<MessageTypeStatistics> types; ///< Most frequent first.
    std::vector<VolumeInterval> volume; ///< Consecutive, oldest first. Includes the baseline.
    qint64 baselineMessages = 0; ///< The number that was read of the baseline.
    std::vector<FieldChange> changes = {}; ///< Most important first.
    /// The messages of all `types` together, if there are several. It has no name.
    std::optional<MessageTypeStatistics> allTypes = {};
};

} // namespace millrace
