// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

namespace millrace {

/// The place from which a Channel Writer or `router` sent a message to another channel.
struct MessageOrigin
{
    ChannelId channelId;
    MessageId messageId = 0; ///< Zero if the sending channel does not store its messages.
    MetaDataId metaDataId = sourceMetaDataId;

    bool operator==(const MessageOrigin &) const = default;
};

} // namespace millrace
