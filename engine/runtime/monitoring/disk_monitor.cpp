// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/disk_monitor.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/channel.h"
#include "engine/channel/faults/error_events.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/store/sql_message_store.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/event_log.h"

namespace millrace {

DiskMonitor::DiskMonitor(const QString &folder, SqlMessageStore &store,
                         const ChannelRepository &repository, const DeploymentRegistry &deployments,
                         EventBus &events)
    : m_folder(folder), m_reserve(folder), m_store(store), m_repository(repository),
      m_deployments(deployments), m_events(events)
{
    check();
    m_thread = std::jthread([this](const std::stop_token &stop) {
        const ThreadName name(u"Disk Monitor Thread"_s);
        while (sleepUnlessStopped(std::chrono::milliseconds(250), stop))
            check();
    });
}

void DiskMonitor::check()
{
    const std::optional<DiskSpace> space = m_reserve.measure();
    if (!space)
        return;

    if (!space->hasReserve)
        m_reserve.restore();
    const bool wasLow = !m_problem.isEmpty();
    if (isLow(*space) != wasLow) {
        m_problem = wasLow
            ? QString()
            : u"The disk of %1 is almost full. Sources are paused until you free space or delete "
              "messages."_s.arg(m_folder);
        report(*space);
    }

    for (const ChannelId &id : m_repository.ids()) {
        const std::shared_ptr<Channel> channel = m_deployments.channel(id);
        if (!channel)
            continue;
        channel->holdSource(m_problem);
        if (!wasLow && !m_problem.isEmpty() && channel->state() == ChannelState::Started)
            publishSourceError(channel->compiled(), m_problem);
    }
}

bool DiskMonitor::isLow(const DiskSpace &space) const
{
    const int factor = m_problem.isEmpty() ? 1 : 2; // Keeps the sources from flapping.
    const qint64 needed = factor * space.margin;
    if (space.usable() >= needed)
        return false;
    // SQLite reuses the space of deleted messages, but its log needs some on the disk itself.
    const Result<qint64> reusable = m_store.reclaimSpace();
    return !reusable || space.usable() + *reusable < needed
        || space.free < factor * space.reserve / 8;
}

void DiskMonitor::report(const DiskSpace &space) const
{
    const bool isOver = m_problem.isEmpty();
    const QString name = isOver ? u"Disk space available"_s : u"Disk space low"_s;
    const QString freeBytes = QString::number(space.free);
    Log::write(isOver ? LogLevel::Warning : LogLevel::Error, "engine", name,
               {{"folder", m_folder}, {"freeBytes", freeBytes}});
    m_events.publish(auditEvent(name, isOver ? Result<void>() : Error{ErrorCode::Io, m_problem},
                                {{u"folder"_s, m_folder}, {u"freeBytes"_s, freeBytes}}));
}

} // namespace millrace
