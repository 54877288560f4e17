// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Selects and reads the messages of a server. The functions block, and fail like Client.

#include "engine/model/message/message_document.h"
#include "engine/oie_server/oie_client.h"

#include <set>

namespace millrace::oie {

/// A message in a list of the server.
struct ServerMessage
{
    MessageId id = 0;
    Timestamp receivedDate = 0;
    QString serverId = {};
};

/// A message with what a list says about its connectors.
struct ListedOnServer
{
    struct Connector
    {
        MetaDataId id = sourceMetaDataId;
        QString name = {};
        QString status = {}; ///< Such as "SENT".
        Timestamp receivedDate = 0;
    };

    /// Returns whether the server has processed it further or again since `copy` was imported.
    bool hasChangedSince(Message copy) const;

    ServerMessage message;
    std::vector<Connector> connectors = {};
};

/// The messages to pull from one channel.
struct MessageSample
{
    ChannelId channelId = {};
    std::vector<ServerMessage> messages = {}; ///< Oldest first.
    bool hasAttachments = false; ///< If false, none of them has any.
};

/// Selects up to `count` processed messages: the latest that have failed, for at most half of that
/// number, and then the latest that have not.
Result<MessageSample> selectSample(Client &client, const ChannelId &id, int count);

/// Returns those of the messages `ids` that the server has processed, oldest first. It needs one
/// request for up to 100 neighboring IDs.
Result<std::vector<ListedOnServer>> findMessages(Client &client, const ChannelId &id,
                                                 const std::set<MessageId> &ids);

/// Returns the latest `count` processed messages that have failed, newest first.
Result<std::vector<ListedOnServer>> findFailures(Client &client, const ChannelId &id, size_t count);

/// Reads a message without its attachments. Fails with NotFound if it is gone, and with Corrupt if
/// it cannot be imported. Unlike a list, this has all connectors, and content in clear text.
Result<MessageDocument> readMessage(Client &client, const ChannelId &id, MessageId messageId);
/// Fails with Corrupt if one cannot be imported.
Result<std::vector<Attachment>> readAttachments(Client &client, const ChannelId &id,
                                                MessageId messageId);

/// Returns what is left of a message once nothing identifies its patient: its de-identified input
/// and replies, and its statuses. Adds the fields with free text to `unverified`. Fails like
/// deidentify(). Does no I/O.
Result<MessageDocument> deidentified(const MessageDocument &document, quint64 seed,
                                     QStringList &unverified);

} // namespace millrace::oie
