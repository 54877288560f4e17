// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Loads messages and attachments by ID, each call from one consistent snapshot.
///
/// Call these functions on the thread of the connection. They can all fail with Io, Busy or
/// Corrupt.

#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"
#include "engine/store/spool/spool.h"

namespace millrace::LoadQueries {

/// Returns a message with all its content. Fails with NotFound if it does not exist.
Result<Message> load(const ChannelRows &channel, MessageId messageId);
/// See MessageReader::loadBatch().
Result<std::vector<Result<Message>>> loadBatch(const ChannelRows &channel,
                                               std::span<const MessageId> messageIds,
                                               std::span<const ContentType> omitted,
                                               qint64 maxBytes, MessageDetails details);
/// See MessageReader::idsWithRelatives().
Result<std::set<MessageId>> idsWithRelatives(const ChannelRows &channel,
                                             std::span<const MessageId> messageIds);
/// Returns the Message Browser's rows for the given messages, newest first. Skips unknown IDs.
/// `destinations` becomes their MessageSummary::searchedDestinations.
Result<std::vector<MessageSummary>> summaries(const ChannelRows &channel,
                                              const std::vector<MessageId> &messageIds,
                                              const std::vector<MetaDataId> &destinations = {});
/// Returns the messages in `ids` with their connectors and maps, but without their stages or
/// continuations. Call it in a transaction.
Result<std::map<MessageId, Message>> withoutStages(const ChannelRows &channel, const QString &ids);
/// Returns the messages in `ids`, a non-empty list such as "7,5,4", by ascending ID. They have only
/// what their own rows say: no sizes, errors, metadata or continuations. Call it in a transaction.
Result<std::vector<MessageSummary>> outlines(const ChannelRows &channel, const QString &ids);
/// Adds the errors to the results of outlines().
Result<void> addErrors(const ChannelRows &channel, std::map<MessageId, MessageSummary> &messages);
/// Lists a message's attachments, sorted by ID. The list is empty for an unknown message.
Result<std::vector<AttachmentInfo>> listAttachments(const ChannelRows &channel,
                                                    MessageId messageId);
/// Returns an attachment with its content. Fails with NotFound if it does not exist.
Result<Attachment> attachment(const ChannelRows &channel, MessageId messageId, const QString &id,
                              const Spool &spool);
/// Returns the names in the spool that a message's attachments refer to.
Result<QStringList> spoolNames(const ChannelRows &channel, MessageId messageId);

} // namespace millrace::LoadQueries
