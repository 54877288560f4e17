// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/original.h"
#include "engine/script/script_lookups.h"
#include "engine/store/config/configuration_store.h"

#include <mutex>

namespace millrace {

/// Stores the workspace's lookup tables. Reads are served from memory; writes block until they are
/// stored, and scripts see them from then on. Thread-safe.
class LookupRepository final : public ScriptLookups
{
public:
    /// `store` must outlive this object.
    explicit LookupRepository(ConfigurationStore &store) : m_store(store) {}

    /// Loads the tables. A damaged one is logged and left out. Fails with Io.
    Result<void> load();
    /// Returns a counter that increases with each change.
    int version() const;

    LookupTables tables() const;
    std::shared_ptr<const DatedLookupTable> find(const QString &name) const override;
    QByteArray digest() const override;

    /// Replaces all tables in one transaction. Fails like checkLookupTables(), with Conflict (see
    /// Original), or with Io.
    Result<void> save(const LookupTables &tables, const Original<LookupTables> &original = {});
    /// Like save(), but keeps the tables that have other names.
    Result<void> import(const LookupTables &tables);

private:
    using Tables = std::map<QString, std::shared_ptr<const DatedLookupTable>>;

    Result<void> put(const LookupTables &tables); ///< Requires m_saveMutex.

    ConfigurationStore &m_store;
    /// Serializes changes. Held while writing to the store; locked before m_mutex.
    std::mutex m_saveMutex;
    mutable std::mutex m_mutex;
    Tables m_tables; ///< Guarded by m_mutex.
    QByteArray m_digest; ///< Guarded by m_mutex.
    int m_version = 0; ///< Guarded by m_mutex.
};

} // namespace millrace
