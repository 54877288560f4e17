// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// New channels for a document type or an AS4 profile, as `<channel>` elements without a name. The
/// functions are thread-safe and cannot fail.

#include "engine/model/config/channel_config.h"
#include "engine/model/messaging/publisher.h"

namespace millrace::authoring {

/// Returns a channel that publishes each message as a document of `type`.
PropertyTree publishingChannel(const publisher::DocumentType &type);
/// Returns a durable subscriber, which writes each document to `folder`.
PropertyTree subscribingChannel(const publisher::DocumentType &type, const QString &clientId,
                                const QString &folder);

/// Returns a channel that writes each AS4 message that it receives to `folder`.
PropertyTree as4ListeningChannel(const QString &host, int port, const QString &folder);
/// Returns a channel that sends each file in `folder` with the exchange profile `profile`.
PropertyTree as4SendingChannel(const QString &profile, const QString &folder);
/// Sets the exchange profile of the channel's first destination, if that is an AS4 Sender.
void setExchangeProfile(PropertyTree &channel, const QString &profile);
/// Returns whether `transportName` is that of the AS4 Listener.
bool isAs4Listener(const QString &transportName);

} // namespace millrace::authoring
