// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Parses the Message Browser's filter into a MessageQuery. A message must match all terms.
/// Matching ignores case unless noted. The functions are thread-safe.
///
/// - `status:E,Q`, `status:error`: a connector has one of these statuses.
/// - `outcome:failed,waiting`: see MessageOutcome. `cause:1a2b3c4d`: see errorCause().
/// - `cause:unset-variable`, `cause:w1a2b3c4d`: the code of a warning, or its warningCause().
/// - `channel:Lab`: only this channel, of several that are searched.
/// - `connector:"D2 Lab",3`: limits the other terms to these connectors.
/// - `after:2h`, `before:2026-11-30`, `on:today`: the received date (see filter_time.h).
/// - `id:120`, `id:100..200`, `id>=100`: likewise `original`, `import` and `attempts`.
/// - `has:error`, `has:failure`, `has:waiting`, `has:warning`, `has:attachment`, `processed:no`.
/// - `has:resolved-warning`, `has:repair`; `delay>5m`, `delay:5m` (at least): see
/// MessageSummary::delay().
/// - `patient:"ann lee 1944-02-11"`: see PatientSearch.
/// - `any:a,b`: one of these whole words in any content.
/// - `raw:smith`, `sent:"a b"`: text in that content. `text:` and free text search all content.
/// - `jane doe`: both words, in any order. `"jane doe"`: this phrase.
/// - `raw~"OBX\|5"`: a PCRE pattern. ^ and $ match at each line; (?-i) makes case matter.
/// - `mrn=12*`, `weight>=70`, `mrn~"^1"`: custom metadata columns.
/// - `mrn=12,34`: one of several values of a text column.
/// - `mrn==Abc` is case-sensitive, and `mrn=` matches a missing value.
/// - `PID-5.1=smith`, `/a/b/@c~^1`, `$.a[0]=1,2`: the values at a path, compared like a text
/// column.
/// - `sent[Lab]:PID-5.1=smith`: the same in another stage than Raw; see field_stage.h.
/// - `any OBX-8 is "H" where OBX-3 is "K"`: see FieldCondition.
/// - `-status:F`, `-word`, `mrn!=1`, `raw!~x`: negation.

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_query.h"

#include <QDateTime>
#include <QString>

#include <vector>

namespace millrace {

/// A range of the filter text, for highlighting and error marks.
struct FilterWord
{
    enum class Kind { Key, Value, Text };
    int start = 0; ///< In UTF-16 code units.
    int length = 0;
    Kind kind = Kind::Text;
    QString problem; ///< The error message; empty if the range is valid.
};

/// A parsed filter. Check isValid() before using its query.
struct MessageFilter
{
    MessageQuery conditions; ///< Without a channel ID.
    std::vector<FilterWord> words;

    bool isEmpty() const { return words.empty(); }
    bool isValid() const { return problem().isEmpty(); }
    /// Returns the first error message, or an empty string.
    QString problem() const;
    /// Returns `conditions` as a query on `channel`.
    MessageQuery query(const ChannelId &channel) const;
};

/// Parses `line`, resolving connector and column names in `channel` and relative times against
/// `now`. Errors are recorded in the result's `words`.
MessageFilter parseMessageFilter(const QString &line, const ChannelConfig &channel,
                                 const QDateTime &now = QDateTime::currentDateTime());

/// Fails with Invalid, giving both spellings, if `line` has a condition without quotation marks,
/// such as `OBX-5 is not valid`. Up to version 1.5 that was a search for four words, so a line that
/// may have been written then must not run as a condition.
Result<void> checkQuotedConditions(const QString &line);

/// Returns a channel that has the metadata columns and the destinations of all `channels`, for
/// checking and completing a filter that searches them together.
ChannelConfig combinedChannel(const std::vector<ChannelConfig> &channels);
/// Returns the queries that search `channels` for `line`. A channel is left out if it lacks a
/// connector that the filter names. Fails with Invalid if the filter is.
Result<std::vector<MessageQuery>> channelQueries(const QString &line,
                                                 const std::vector<ChannelConfig> &channels);

/// Returns the filter key for a metadata column. Characters not allowed in keys become underscores.
QString columnKey(const QString &column);

/// Returns the filter text for `statuses` at `connector`. It is empty if neither is given.
QString messageFilterLine(const std::vector<MessageStatus> &statuses,
                          std::optional<MetaDataId> connector, const ChannelConfig &channel);
QString messageFilterLine(const std::vector<MessageStatus> &statuses,
                          std::optional<MetaDataId> connector, const QString &connectorName);
/// Returns a term such as `connector:"D2 Lab"`, using the ID if the connector has no name.
QString connectorTerm(MetaDataId connector, const QString &name);
QString connectorTerm(MetaDataId connector, const ChannelConfig &channel);
/// Returns a term such as `mrn="a b"`, or `mrn!="a b"` for Wanted::Absent.
QString columnTerm(const MetaDataColumn &column, const Value &value, Wanted wanted);
/// Returns a term such as `PID-8==F`. `value` must not be empty.
QString fieldTerm(const QString &path, const QString &value);
/// Returns a term such as `channel:"Lab results"`.
QString channelTerm(const QString &name);
/// Returns a term such as `cause:1a2b3c4d`.
QString causeTerm(const QString &cause, Wanted wanted);
/// The terms that find what every summary counts as failed and as waiting.
inline const QString failedTerm = QStringLiteral("has:failure");
/// Finds the messages that have an open warning.
inline const QString warningTerm = QStringLiteral("has:warning");
inline const QString waitingTerm = QStringLiteral("has:waiting");
/// Returns a term such as `outcome:failed`.
QString outcomeTerm(MessageOutcome outcome, Wanted wanted);
/// Returns a term such as `after:"2026-11-30 10:15:00.000"` for the keyword `word`.
QString timeTerm(const QString &word, Timestamp time);
/// Returns a term such as `raw:"a b"` for the keyword `word` and the first line of `text`.
QString contentTerm(const QString &word, const QString &text, Wanted wanted);

} // namespace millrace
