// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Restores what a channel received from a stored message. The functions block, and must be called
/// on the thread of the reader.

#include "engine/model/testing/channel_test.h"
#include "engine/store/message_store.h"

namespace millrace {

/// Returns the raw content with its attachments put back, and the source map. Fails with NotFound
/// if the content is not stored, with Invalid if an attachment is not as it was received, with
/// Corrupt, or with the reader's error.
Result<RawMessage> storedInput(MessageReader &reader, const Message &message,
                               const ChannelConfig &channel);

/// Loads a message and prepares it for saving as a test. Fails like storedInput().
Result<TestDraft> draftFromStore(MessageReader &reader, const ChannelConfig &channel,
                                 MessageId messageId);

/// Returns the attachments that the Sent content refers to, without those that cannot be read.
std::vector<Attachment> loadSentAttachments(MessageReader &reader, const Message &stored);

} // namespace millrace
