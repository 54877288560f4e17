// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

namespace millrace {

/// The place from which a message was sent to another channel, or handed over to the publisher.
struct MessageOrigin
{
    ChannelId channelId;
    MessageId messageId = 0; ///< Zero if the sending channel does not store its messages.
    MetaDataId metaDataId = sourceMetaDataId;

    bool operator==(const MessageOrigin &) const = default;
};

} // namespace millrace
