// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/monitoring/channel_state.h"

#include <map>
#include <memory>
#include <mutex>
#include <optional>

namespace millrace {

class Channel;
class SharedCode;

/// A deployed version of a channel. All members are empty if the channel is not deployed.
struct Deployment
{
    std::shared_ptr<Channel> channel;
    std::shared_ptr<const SharedCode> code; ///< The shared code that it was compiled with.
    Timestamp date = 0;
    QStringList changedCode; ///< The parts of `code` that were saved differently since.
    int comparedVersion = -1; ///< The version of the saved code that `changedCode` reflects.
};

/// Records which channels are deployed. ChannelDeployer writes it; routing, validation and status
/// reports read it without waiting for a deployment.
///
/// Thread-safe. No method fails: an unknown ID is a channel that is not deployed.
class DeploymentRegistry
{
public:
    /// A consistent copy of the run-time state of one channel.
    struct Entry
    {
        Deployment deployment;
        std::optional<ChannelState> transition; ///< Set while a lifecycle task is running.
        QString problem; ///< The error of the last task, if any.
        Timestamp lastMessageDate = 0; ///< Of the earlier deployments since startup.
    };

    Entry entry(const ChannelId &id) const;
    /// Returns the deployed channel, or null.
    std::shared_ptr<Channel> channel(const ChannelId &id) const;

    void setDeployment(const ChannelId &id, Deployment deployment);
    /// Forgets when a removed channel last received a message.
    void clearLastMessageDate(const ChannelId &id);
    void beginTask(const ChannelId &id, std::optional<ChannelState> transition);
    /// Clears the transition and sets the problem in one step.
    void endTask(const ChannelId &id, const QString &problem);
    void setProblem(const ChannelId &id, const QString &problem);
    /// Sets the problem until the running task ends. Ignored if it has already ended.
    void setTaskProblem(const ChannelId &id, const QString &problem);
    /// Records the result of comparing `code` with `version` of the saved code. Ignored if the
    /// channel was redeployed or compared with a later version in the meantime.
    void setChangedCode(const ChannelId &id, const SharedCode &code, int version,
                        const QStringList &changed);

private:
    mutable std::mutex m_mutex;
    std::map<ChannelId, Entry> m_entries; ///< Guarded by m_mutex.
};

/// Returns the Stopped error for a channel that is not deployed.
Error notDeployed(const QString &channelName);

} // namespace millrace
