// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads what a message has kept of the runs that were replaced. Processing a message again can
/// fail to make content, as when a script has deleted the file that it read, so the earlier content
/// may be the only copy. See docs/internals/repairs.md. These are pure functions.

#include "engine/model/message/run_record.h"

namespace millrace {

/// The beginning of the IDs under which the attachments of earlier runs are stored. The list of a
/// message's attachments omits these, so scripts and tokens cannot reach them.
inline constexpr QLatin1String keptAttachmentPrefix("~earlier-run-");

inline bool isKeptAttachmentId(const QString &id)
{
    return id.startsWith(keptAttachmentPrefix);
}

/// Returns whether a destination of `run` has Sent content.
bool hasSentContent(const EarlierRun &run);
/// Returns whether `row` has Sent or Encoded content, or a variable, that `other` lacks. A step may
/// have read a report, and failed before any content was made from it.
bool hasMoreThan(const ConnectorMessage &row, const ConnectorMessage &other);
/// Returns whether `run` has Sent content, or anything else that the other `runs` lack.
bool hasOwnContent(const EarlierRun &run, const std::vector<EarlierRun> &runs);
/// Returns those of the earlier runs of `message` that have content of their own, oldest first.
std::vector<EarlierRun> runsWithContentOf(const Message &message);
/// Returns `run` of `message` in the form of a message, whose attachments can be loaded.
Message earlierRunAsMessage(const Message &message, const EarlierRun &run);

/// Returns the latest run that has made Sent content for a destination, with only the source and
/// that destination. Returns nothing if the destination has such content now, or if the receiver
/// has accepted that of the earlier run.
std::optional<EarlierRun> earlierContentOf(const Message &message, MetaDataId destination);
/// Returns `message` as if its failure had the content that earlierContentOf() has found. If the
/// last run has ended at the source, the source gets its earlier result too.
Message withEarlierContent(Message message, const EarlierRun &earlier);
/// Combines the two functions above. Returns `message` if there is no earlier content.
Message withLatestContent(const Message &message, MetaDataId destination);
/// Gives `source` the result that it had in an earlier run. Raw and the reply stay as they are.
void restoreSource(ConnectorMessage &source, const ConnectorMessage &earlier);

} // namespace millrace
