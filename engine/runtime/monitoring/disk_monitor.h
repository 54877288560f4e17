// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/disk_reserve.h"

#include <thread>

namespace millrace {

class ChannelRepository;
class DeploymentRegistry;
class EventBus;
class SqlMessageStore;

/// Watches the disk of a SQLite workspace on its own thread, from construction to destruction.
/// Maintains the DiskReserve and holds all sources while space is low. See
/// docs/reference/durability.md.
class DiskMonitor
{
public:
    /// The objects referred to must outlive this one.
    DiskMonitor(const QString &folder, SqlMessageStore &store, const ChannelRepository &repository,
                const DeploymentRegistry &deployments, EventBus &events);

private:
    void check();
    bool isLow(const DiskSpace &space) const;
    void report(const DiskSpace &space) const;

    const QString m_folder;
    const DiskReserve m_reserve;
    SqlMessageStore &m_store;
    const ChannelRepository &m_repository;
    const DeploymentRegistry &m_deployments;
    EventBus &m_events;
    QString m_problem; ///< Empty while there is enough space.
    std::jthread m_thread; ///< Declared last because it uses the other members.
};

} // namespace millrace
