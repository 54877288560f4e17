// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a message records when it is sent again. Most of it is kept in the source map, so that it
/// survives the queues and a crash. See docs/internals/repairs.md. The functions are thread-safe.

#include "engine/model/message.h"

namespace millrace {

/// The error of a connector whose failure stays open because its repair was filtered.
inline const QString filteredRepairError = u"The repair was filtered, and has sent nothing."_s;

/// The key of the source map under which an edited copy has the ID of its original. A plain copy of
/// that message inherits the entry, so compare it with Message::originalId.
inline const QString editedFromKey = u"editedFrom"_s;

/// Returns the connectors that the entry `key` of a source map lists, in its order.
std::vector<MetaDataId> listedConnectors(const ValueMap &sourceMap, const QString &key);
/// Returns whether that entry lists the connector `id`.
bool listsConnector(const ValueMap &sourceMap, const QString &key, MetaDataId id);
/// Returns the value of such an entry.
ValueList connectorList(const std::vector<MetaDataId> &ids);
/// Sets such an entry, or removes it if `ids` is empty.
void setListedConnectors(ValueMap &sourceMap, const QString &key,
                         const std::vector<MetaDataId> &ids);
/// Removes the entries that describe one run of a message instead of its input.
void removeRunRecords(ValueMap &sourceMap);

/// Returns what is kept of a connector message with the status ERROR when it is replaced.
EarlierAttempt attemptOf(const ConnectorMessage &failed);
/// Encodes attempts as a content row.
QByteArray attemptsToStored(const std::vector<EarlierAttempt> &attempts);
/// Reverses attemptsToStored().
std::vector<EarlierAttempt> attemptsFromStored(const QByteArray &stored);

/// An open failure further along the path of an earlier run of a message. It is closed when the
/// connector that led to it routes the message again.
struct EarlierFailure
{
    static constexpr MetaDataId anyConnector = -1;

    MetaDataId via = anyConnector; ///< The connector that has led to it.
    /// If set, only a route to this channel closes it. A script can route to several.
    ChannelId nextChannel = {};
    ChannelId channelId = {};
    MessageId messageId = 0;
    /// The Reprocessing::repaired of the message that takes its place in that channel.
    std::vector<MetaDataId> connectors = {};
};

/// Returns the entries of `sourceMap`.
std::vector<EarlierFailure> earlierFailures(const ValueMap &sourceMap);
/// Replaces the entries of `sourceMap`.
void setEarlierFailures(ValueMap &sourceMap, const std::vector<EarlierFailure> &failures);
/// Gives a message that `sender` routes the entries that it may close.
void passOnEarlierFailures(const ConnectorMessage &sender, RawMessage &routed);

} // namespace millrace
