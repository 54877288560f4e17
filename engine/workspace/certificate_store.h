// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/secrets/certificate.h"

#include <atomic>
#include <map>
#include <mutex>
#include <thread>
#include <vector>

namespace millrace {

class ConfigurationStore;
class EventBus;

/// Keeps the workspace's certificates and private keys in its encrypted settings, and warns before
/// they expire. Thread-safe, but changes must be made one at a time. See ConfigurationService for
/// their errors.
class CertificateStore
{
public:
    /// Both arguments must outlive this object.
    CertificateStore(ConfigurationStore &settings, EventBus &events)
        : m_settings(settings), m_events(events)
    {}

    /// Reads the stored entries, and keeps damaged ones by their alias. Fails with Io.
    Result<void> load();
    /// Reports damaged and expiring entries to the log and the event log, now and then daily.
    void startWatching();

    /// Returns all entries, sorted by alias.
    std::vector<CertificateInfo> list() const;
    /// Returns an entry with its private key. Fails with NotFound or Corrupt.
    Result<CertificateBundle> findEntry(const QString &alias) const;
    /// Like findEntry(), but fails with Invalid for a key without a certificate.
    Result<CertificateBundle> find(const QString &alias) const;
    Result<void> add(const CertificateImport &request);
    Result<void> createSelfSigned(const QString &alias, const QStringList &hosts);
    Result<void> remove(const QString &alias);
    /// Returns a counter that increases with each change.
    int version() const { return m_version; }

private:
    struct Entry
    {
        CertificateInfo info;
        CertificateBundle bundle;
    };

    void reportExpiry(const CertificateInfo &certificate) const;

    ConfigurationStore &m_settings;
    EventBus &m_events;
    mutable std::mutex m_mutex;
    std::map<QString, Entry> m_entries; ///< Guarded by m_mutex.
    std::atomic<int> m_version = 0;
    std::jthread m_watcher; ///< Declared last because it uses the other members.
};

} // namespace millrace
