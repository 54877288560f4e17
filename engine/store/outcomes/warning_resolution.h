// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Resolves and reopens the warnings of stored messages. Internal to the store.
///
/// A resolved warning moves to a content row of another type. So the index of the rows of the type
/// Warnings is enough to count the open ones, and a warning that is stored later is open.
///
/// Call these functions on the connection's thread, in a transaction. They can fail with Io, Busy
/// or Corrupt. The warnings of a connector message with a damaged row stay as they are.

#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"

namespace millrace {

/// Applies `resolution` to the warnings of `ids`, which must not be empty. Returns the messages
/// that it has changed.
Result<std::set<MessageId>> resolveWarningsByUser(const ChannelRows &channel,
                                                  std::span<const MessageId> ids,
                                                  const UserResolution &resolution);
/// Resolves the warnings of earlier runs that the message has been delivered without.
Result<void> resolveWarningsByCopy(const ChannelRows &channel,
                                   const WriteBatch::ResolveWarnings &operation);

} // namespace millrace
