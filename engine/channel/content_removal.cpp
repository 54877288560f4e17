// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/content_removal.h"

namespace millrace {

void removeOnCompletion(const ChannelConfig &channel, MessageId messageId, WriteBatch &batch)
{
    if (channel.removeContentOnCompletion) {
        batch.removeContent(messageId,
                            channel.removeOnlyFilteredOnCompletion
                                ? WriteBatch::RemovalScope::FilteredOnly
                                : WriteBatch::RemovalScope::All,
                            WriteBatch::RemovalCondition::Complete);
    }
    if (channel.removeAttachmentsOnCompletion)
        batch.removeAttachments(messageId, WriteBatch::RemovalCondition::Complete);
}

} // namespace millrace
