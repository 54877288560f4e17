// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/late_warnings.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <algorithm>

namespace millrace {

namespace {

Result<void> storeLateWarning(const LateWarnings::Entry &entry)
{
    const MessageOrigin &id = entry.message;
    ASSIGN_OR_RETURN(Message message, entry.store->openReader()->load(id.channelId, id.messageId));
    const auto owner = std::ranges::find(message.connectorMessages, id.metaDataId,
                                         &ConnectorMessage::metaDataId);
    if (owner == message.connectorMessages.end())
        return Error{ErrorCode::NotFound, u"The connector message is not stored"_s};
    if (owner->warnings.contains(entry.warning)) // The script has seen the failure.
        return {};
    if (entry.apply) {
        WriteBatch batch(id.channelId, entry.storage);
        entry.apply(*owner, batch);
        return entry.store->commit(std::move(batch), Durability::Durable);
    }

    // A destination's queue keeps replacing its warnings, so the source gets this one.
    ConnectorMessage &source = message.connectorMessages.front();
    Diagnostic warning = entry.warning;
    if (!owner->isSource())
        warning.connector = owner->connectorName;
    source.addWarning(warning);
    WriteBatch batch(id.channelId, entry.storage);
    batch.storeWarnings(source);
    return entry.store->commit(std::move(batch), Durability::Relaxed);
}

} // namespace

std::shared_ptr<LateWarnings> LateWarnings::Registry::of(MessageId id)
{
    const std::lock_guard lock(m_mutex);
    std::weak_ptr<LateWarnings> &known = m_inUse[id];
    std::shared_ptr<LateWarnings> warnings = known.lock();
    if (!warnings)
        known = warnings = std::make_shared<LateWarnings>(shared_from_this(), id);
    return warnings;
}

void LateWarnings::Registry::forget(MessageId id)
{
    const std::lock_guard lock(m_mutex);
    // The message may have a new one by now.
    if (const auto known = m_inUse.find(id); known != m_inUse.end() && known->second.expired())
        m_inUse.erase(known);
}

LateWarnings::LateWarnings(std::shared_ptr<Registry> registry, MessageId id)
    : m_registry(std::move(registry)), m_id(id)
{}

LateWarnings::~LateWarnings()
{
    m_registry->forget(m_id);
    for (const Entry &entry : m_entries) {
        Result<void> stored;
        try {
            const std::lock_guard lock(m_registry->m_storing);
            stored = storeLateWarning(entry);
        } catch (const std::bad_alloc &) {
            stored = Error{ErrorCode::Exhausted, u"The message is too large to load"_s};
        }
        if (!stored) {
            Log::warning("channel", u"A warning could not be stored"_s,
                         {{"channel", entry.message.channelId},
                          {"message", QString::number(entry.message.messageId)},
                          Log::reason(stored.error())});
        }
    }
}

void LateWarnings::add(Entry entry)
{
    const std::lock_guard lock(m_mutex);
    m_entries.push_back(std::move(entry));
}

} // namespace millrace
