// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/content_removal.h"

#include <algorithm>

namespace millrace {

bool defersContentRemoval(const CompiledChannel &compiled)
{
    return std::any_of(compiled.destinations.begin(), compiled.destinations.end(),
                       [](const auto &destination) { return destination->queue() != nullptr; });
}

void submitRemoval(const CompiledChannel &compiled, const ProcessingContext &processing,
                   PendingCommits &pending)
{
    const ChannelConfig &config = compiled.config;
    WriteBatch batch(config.id, compiled.storage, Transaction::Removal);
    if (config.removeContentOnCompletion) {
        batch.removeContent(processing.messageId,
                            config.removeOnlyFilteredOnCompletion
                                ? WriteBatch::RemovalScope::FilteredOnly
                                : WriteBatch::RemovalScope::All,
                            WriteBatch::RemovalCondition::Complete);
    }
    if (config.removeAttachmentsOnCompletion)
        batch.removeAttachments(processing.messageId, WriteBatch::RemovalCondition::Complete);
    if (!batch.isEmpty())
        pending.submit(std::move(batch), processing.durability);
}

} // namespace millrace
