// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/catalog.h"

#include <unordered_map>

namespace millrace::broker {

/// Supplies the encoded form of messages. It holds those that are not on disk, and some that are.
/// Use it on the broker's thread.
class ContentCache
{
public:
    /// `store` must outlive this object.
    explicit ContentCache(BrokerStore &store) : m_store(store) {}

    /// Keeps the content until each call has been matched by unpin().
    void pin(Sequence sequence, const QByteArray &encoded);
    /// After the last one, the content is kept only if there is space.
    void unpin(Sequence sequence);
    /// Drops the content of a message that has been removed, unless it is pinned.
    void forget(Sequence sequence);
    qint64 pinnedBytes() const { return m_pinnedBytes; }

    /// Returns the content of `entry`, and reads ahead in `entries`. Fails with Io or Corrupt.
    Result<QByteArray> content(const Entries &entries, Entries::const_iterator entry);

private:
    struct Item
    {
        QByteArray encoded;
        int pins = 0;
    };

    BrokerStore &m_store;
    std::unordered_map<Sequence, Item> m_items;
    std::unordered_map<Sequence, Result<QByteArray>> m_readAhead;
    qint64 m_pinnedBytes = 0;
    qint64 m_spareBytes = 0;
};

} // namespace millrace::broker
