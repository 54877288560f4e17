// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"

#include <mutex>

namespace millrace {

/// Collects the warnings that arise for a message on other threads, after its script has ended.
///
/// A message's processing replaces its stored warnings with those that it knows. So it shares this
/// object with the operations that it has started, and the last owner stores what was added with
/// the source connector message. That blocks, and a failure is logged. Thread-safe.
class LateWarnings
{
public:
    LateWarnings() = default;
    ~LateWarnings();
    Q_DISABLE_COPY_MOVE(LateWarnings)

    /// A warning and the connector message whose script has caused it.
    struct Entry
    {
        MessageStore *store; ///< Must outlive the LateWarnings.
        StorageSettings storage;
        MessageOrigin message;
        QString text;
    };
    void add(Entry entry);

private:
    std::mutex m_mutex; ///< Guards m_entries.
    std::vector<Entry> m_entries;
};

} // namespace millrace
