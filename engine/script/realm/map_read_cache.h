// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/realm/object_exchange.h"

#include <QHash>

namespace millrace {

/// The results of calls such as `get('a')` on a shared Java map since its last change, which other
/// realms can take without a RealmVisit. Only calls whose arguments and result are strings,
/// numbers, Booleans or null are kept. Thread-safe.
class MapReadCache
{
public:
    /// Returns an owned script object with a new cache. The map calls its method `clear()`.
    static JSValue newObject(JSContext *context);
    /// Returns the cache of such an object, or null.
    static std::shared_ptr<MapReadCache> of(JSValueConst object);

    /// `call` has the name of the method and its arguments.
    std::optional<PortableValue> find(std::span<const PortableValue> call) const;
    /// Call this before leaving the map's realm, so that no change can come in between.
    void add(std::span<const PortableValue> call, const PortableValue &result);
    void clear();

private:
    mutable std::mutex m_mutex;
    QHash<QByteArray, PortableValue> m_results; // guarded by m_mutex
    qsizetype m_bytes = 0; // guarded by m_mutex
};

} // namespace millrace
