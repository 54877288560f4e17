// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a DeleteRequest removes. The engine and the clients that announce a deletion share these
/// rules.

#include "engine/base/result.h"
#include "engine/model/queries/message_jobs.h"

#include <functional>
#include <map>

class QObject;

namespace millrace {

class MessageService;

/// How much of each selected message a request deletes.
enum class DeletionExtent {
    Messages, ///< All of it.
    Destinations, ///< Only connector messages of destinations.
    Matches, ///< All of it if its source matches the query, or else the destinations that do.
};

/// Returns how much of each selected message `request` deletes.
DeletionExtent deletionExtent(const DeleteRequest &request);
/// Returns the connectors of a selected message that `request` can delete, in ascending order. The
/// source stands for the entire message.
std::vector<MetaDataId> deletionCandidates(const DeleteRequest &request,
                                           const MessageSummary &message);
/// Returns whether conditions on content, columns or warnings may spare some of the candidates.
bool deletionDependsOnContent(const DeleteRequest &request);
/// Returns the query that finds those of `candidates` in which `request` deletes `connector`. It is
/// needed only if deletionDependsOnContent(). `candidates` must not be empty.
MessageQuery deletionQuery(const DeleteRequest &request, MetaDataId connector,
                           const std::vector<MessageId> &candidates);

/// Whether a deletion includes the messages that a channel has yet to finish processing.
enum class UnprocessedMessages { Kept, Deleted };
/// Numbers of connector messages by connector.
using ConnectorCounts = std::map<MetaDataId, qint64>;

/// Counts the undelivered connector messages that `request` would delete now, and passes them or
/// the error of a search to `done`.
///
/// Does not block. Call this on the thread of `context`, which `service` must outlive. Destroying
/// `context` ends the count without a call.
void countUndeliveredDeletions(MessageService &service, const DeleteRequest &request,
                               UnprocessedMessages unprocessed, QObject *context,
                               std::function<void(const Result<ConnectorCounts> &)> done);

} // namespace millrace
