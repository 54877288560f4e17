// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Formats message properties for display, so that all views word them alike. The functions are
/// thread-safe and cannot fail.

#include "engine/model/message/content_type.h"
#include "engine/model/message/message.h"
#include "engine/model/queries/message_query.h"
#include "ui/common/theme/tokens.h"

#include <QString>

namespace millrace::ui {

/// Returns local time with milliseconds. The date is omitted for today, and the year for this year.
QString shortTime(Timestamp time);
/// Returns text such as "2026-03-02 09:15:02.418 UTC", or an empty string for 0.
QString utcTime(Timestamp time);
/// Returns the label of a stage, such as "Raw".
QString contentLabel(ContentType type);
/// Returns "Source" or a destination label such as "D2 Lab".
QString connectorLabel(MetaDataId id, const QString &name);
/// Returns a data type's label, such as "HL7 v2" for "HL7V2". Unknown names are returned unchanged.
QString dataTypeLabel(const QString &dataType);

/// Returns the milliseconds from receipt to the last response, or -1 if the message is unfinished.
qint64 messageDuration(const MessageSummary &message);
/// Returns the destination statuses by chain, such as "Sent, Error | Sent", for copying and screen
/// readers.
QString destinationsText(const MessageSummary &message);
/// Returns the first line of the message's error or, without one, what the message is waiting for
/// or which rules filtered it.
QString messageNote(const MessageSummary &message);
/// Returns the translated name of `outcome`, such as "Delivered".
QString outcomeLabel(MessageOutcome outcome);
/// Like that for the message's outcome, but says "Received" instead of "Filtered" if it has passed
/// the source's filter and reached no destination.
QString outcomeLabel(const MessageSummary &message);
QString outcomeLabel(const Message &message);
Token outcomeToken(MessageOutcome outcome);
/// Says why a message is Unconfirmed. Empty for UnconfirmedReason::None.
QString unconfirmedReasonText(UnconfirmedReason reason);
/// Says what has resolved the failures of a message, and names its failed AS4 transfers. It may be
/// empty, and quotes nothing.
QString resolutionText(const MessageSummary &message);
/// Returns the continuation that has decided a message's `outcome` and needs an explanation, or
/// null.
const Continuation *decidingContinuation(MessageOutcome outcome,
                                         const std::vector<Continuation> &continuations);
/// Says where a path has failed, waits or has ended, as in "In Lab › EHR: Refused". It quotes
/// nothing, so the caller adds the place's error.
QString continuationText(const Continuation &continuation);
/// Returns a list such as "rule 1 “Admissions”, rule 3".
QString rulesText(const std::vector<SourceLocation> &rules);
/// Returns "1 attempt", "4 attempts" and so on.
QString attemptsText(int attempts);
/// Returns the text of the Note column for a connector row.
QString connectorNote(const ConnectorSummary &connector);
/// Returns a label such as "May have arrived".
QString sendResultLabel(SendResult result);
/// Returns "Send the stored content" or "Process again".
QString reprocessWayLabel(ReprocessWay way);
/// Says how a message was sent again after an EarlierAttempt, as in "Then processed again".
QString nextAttemptLabel(const EarlierAttempt &attempt);
/// Says how many attempts have failed, between the formatted times `first` and `last`.
QString failedAttemptsText(int count, const QString &first, const QString &last);

/// Returns the label of a connector's result that a test calls `name`, such as "processedResponse",
/// or an empty string if there is no such result.
QString resultPartLabel(const QString &name);

} // namespace millrace::ui
