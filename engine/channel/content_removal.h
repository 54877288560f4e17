// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// "Remove content on completion" and "Remove attachments on completion".
///
/// No thread knows whether it completes a message: a queue may finish another destination at the
/// same time, and a repair runs only some of the destinations. So each batch that could be the last
/// one asks for the removal, and the store checks all rows of the message in that transaction.
/// The functions are thread-safe.

#include "engine/model/config/channel_config.h"
#include "engine/store/write_batch.h"

namespace millrace {

/// Adds the removals that `channel` is configured for. They take effect only if the message is
/// complete after the earlier changes in `batch`. Later changes are not removed.
void removeOnCompletion(const ChannelConfig &channel, MessageId messageId, WriteBatch &batch);

} // namespace millrace
