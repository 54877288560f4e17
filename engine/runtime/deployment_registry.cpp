// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/deployment_registry.h"

#include "engine/base/literals.h"
#include "engine/channel/channel.h"

#include <algorithm>

namespace millrace {

Error notDeployed(const QString &channelName)
{
    return {ErrorCode::Stopped, u"Channel \"%1\" is not deployed"_s.arg(channelName)};
}

DeploymentRegistry::Entry DeploymentRegistry::entry(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_entries.find(id);
    return found == m_entries.end() ? Entry() : found->second;
}

std::shared_ptr<Channel> DeploymentRegistry::channel(const ChannelId &id) const
{
    return entry(id).deployment.channel;
}

void DeploymentRegistry::setDeployment(const ChannelId &id, Deployment deployment)
{
    const std::lock_guard lock(m_mutex);
    std::swap(m_entries[id].deployment, deployment); // Releases the old one outside the lock.
    if (deployment.channel) {
        Timestamp &last = m_entries[id].lastMessageDate;
        last = std::max(last, deployment.channel->lastMessageDate());
    }
}

void DeploymentRegistry::clearLastMessageDate(const ChannelId &id)
{
    const std::lock_guard lock(m_mutex);
    m_entries[id].lastMessageDate = 0;
}

void DeploymentRegistry::beginTask(const ChannelId &id, std::optional<ChannelState> transition)
{
    const std::lock_guard lock(m_mutex);
    m_entries[id].transition = transition;
}

void DeploymentRegistry::endTask(const ChannelId &id, const QString &problem)
{
    const std::lock_guard lock(m_mutex);
    m_entries[id].transition.reset();
    m_entries[id].problem = problem;
}

void DeploymentRegistry::setProblem(const ChannelId &id, const QString &problem)
{
    const std::lock_guard lock(m_mutex);
    m_entries[id].problem = problem;
}

void DeploymentRegistry::setTaskProblem(const ChannelId &id, const QString &problem)
{
    const std::lock_guard lock(m_mutex);
    if (m_entries[id].transition)
        m_entries[id].problem = problem;
}

void DeploymentRegistry::setChangedCode(const ChannelId &id, const SharedCode &code, int version,
                                        const QStringList &changed)
{
    const std::lock_guard lock(m_mutex);
    Deployment &deployment = m_entries[id].deployment;
    if (deployment.code.get() != &code || deployment.comparedVersion > version)
        return;
    deployment.changedCode = changed;
    deployment.comparedVersion = version;
}

} // namespace millrace
