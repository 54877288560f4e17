// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Summaries of all messages that match a search, as plain values. They quote message content. See
/// docs/reference/message_browser.md.

#include "engine/model/message_query.h"

namespace millrace {

/// The messages of one channel that have an error with the same cause.
struct ErrorGroup
{
    ChannelId channelId;
    QString cause; ///< For MessageQuery::causes.
    MetaDataId metaDataId = 0;
    QString connectorName;
    SourceLocation location;
    QString example; ///< The error of `newestId` in one line.
    MessageId newestId = 0;
    qint64 count = 0;
    qint64 unresolved = 0; ///< How many of them have an unresolved failure with this cause.
    Timestamp first = 0;
    Timestamp last = 0;
};

/// Asks for statistics of the Raw content of the messages that match any of `queries`.
struct FieldStatisticsRequest
{
    std::vector<MessageQuery> queries;
    int maxMessages = 10'000; ///< Only the newest are read.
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

/// The messages received in [`start`, `end`).
struct VolumeInterval
{
    Timestamp start = 0;
    Timestamp end = 0;
    qint64 messages = 0;
    qint64 errors = 0; ///< How many of them have a connector with the status ERROR.
};

/// The result of a FieldStatisticsRequest.
struct FieldStatistics
{
    qint64 messages = 0; ///< The number that was read.
    bool hasMore = false; ///< Older messages match too.
    /// How many have no Raw content in HL7 v2, XML or JSON that could be read completely.
    qint64 unreadable = 0;
    std::vector<MessageTypeStatistics> types; ///< Most frequent first.
    std::vector<VolumeInterval> volume; ///< Consecutive, oldest first.
};

} // namespace millrace
