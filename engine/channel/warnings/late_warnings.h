// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/diagnostics/diagnostic.h"
#include "engine/store/message_store.h"

#include <memory>
#include <mutex>
#include <unordered_map>

namespace millrace {

/// Collects the warnings that arise for a message on other threads, after its script has ended.
///
/// A message's processing replaces its stored warnings with those that it knows. So it shares this
/// object with its queues' attempts and with the operations that they have started, and the last
/// owner stores what was added with the source connector message. That blocks, and a failure is
/// logged. Thread-safe.
class LateWarnings
{
public:
    /// Gives all who work on a message of one channel the same LateWarnings. It must be owned by a
    /// shared pointer. Thread-safe.
    class Registry : public std::enable_shared_from_this<Registry>
    {
    public:
        std::shared_ptr<LateWarnings> of(MessageId id);

    private:
        friend LateWarnings;
        void forget(MessageId id);

        std::mutex m_mutex; ///< Guards m_inUse.
        std::unordered_map<MessageId, std::weak_ptr<LateWarnings>> m_inUse;
        std::mutex m_storing; ///< Held from loading a message's warnings to storing them.
    };

    /// For Registry::of().
    LateWarnings(std::shared_ptr<Registry> registry, MessageId id);
    ~LateWarnings();
    Q_DISABLE_COPY_MOVE(LateWarnings)

    /// A warning and the connector message that has caused it.
    struct Entry
    {
        MessageStore *store; ///< Must outlive the LateWarnings.
        StorageSettings storage;
        MessageOrigin message;
        Diagnostic warning;
        /// If set, it stores the warning and its consequences with that connector message.
        std::function<void(ConnectorMessage, WriteBatch &)> apply = {};
    };
    void add(Entry entry);

private:
    const std::shared_ptr<Registry> m_registry; ///< An operation can outlast the channel.
    const MessageId m_id;
    std::mutex m_mutex; ///< Guards m_entries.
    std::vector<Entry> m_entries;
};

} // namespace millrace
