// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"

namespace millrace {

/// A repair that sends stored content again. See docs/internals/repairs.md.
struct RepeatedSend
{
    Message message = {}; ///< As it is stored, but for the earlier failures in the source's map.
    /// In the order of the channel. Each has an open failure and Sent content.
    std::vector<MetaDataId> destinations = {};
    std::vector<MessageId> copies = {}; ///< See Reprocessing::copies.
    QString inputId = {}; ///< If set, it is recorded with the message's ID as in RawMessage.
};

/// Sends the Sent content of each destination again, or puts it at the end of its queue. No script
/// runs but those of the send and the response. A failure of the send is recorded in the message.
///
/// Blocks. The caller must hold a processing permit. Fails with Stopped if the channel is halted or
/// its ContentBasis is not that of the content, with NotFound if a failure has been resolved or
/// deleted, or with the store's error.
Result<void> repeatSend(const CompiledChannel &compiled, RepeatedSend repair,
                        const std::stop_token &halted);

} // namespace millrace
