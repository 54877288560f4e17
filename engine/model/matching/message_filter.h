// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the text of a search into a MessageQuery, and writes the terms that links and menus search
/// for. The language is described in docs/reference/searching.md, and read by search_text.h. The
/// functions are thread-safe.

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

/// Fails with Invalid if a slip in the valid search `line` could select other messages than were
/// meant, as a mistyped condition does that is searched as text. For commands that delete, send or
/// resolve what they find, without showing it first.
Result<void> checkSearchToActOn(const QString &line, const ChannelConfig &channel);

/// Returns a channel that has the metadata columns and the destinations of all `channels`, for
/// checking and completing a filter that searches them together.
ChannelConfig combinedChannel(const std::vector<ChannelConfig> &channels);
/// Returns the queries that search `channels` for `line`. A channel is left out if it lacks a
/// connector that the filter names. Fails with Invalid if the filter is.
Result<std::vector<MessageQuery>> channelQueries(const QString &line,
                                                 const std::vector<ChannelConfig> &channels);

/// Returns the filter key for a metadata column. Characters not allowed in keys become underscores.
QString columnKey(const QString &column);
/// Returns the first column of `channel` whose columnKey() is `key` in any case, or null.
const MetaDataColumn *columnWithKey(const ChannelConfig &channel, const QString &key);

/// Returns the filter text for `statuses` at `connector`. It is empty if neither is given.
QString messageFilterLine(const std::vector<MessageStatus> &statuses,
                          std::optional<MetaDataId> connector, const ChannelConfig &channel);
QString messageFilterLine(const std::vector<MessageStatus> &statuses,
                          std::optional<MetaDataId> connector, const QString &connectorName);
/// Returns a term such as `connector:"D2 Lab"`, using the ID if the connector has no name.
QString connectorTerm(MetaDataId connector, const QString &name);
QString connectorTerm(MetaDataId connector, const ChannelConfig &channel);
/// Returns a term such as `mrn is "a b"`, or `mrn is not "a b"` for Wanted::Absent.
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
