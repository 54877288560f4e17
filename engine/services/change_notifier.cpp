// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/change_notifier.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"
#include "engine/model/event_bus/event_bus.h"
#include "engine/runtime/channel_deployer.h"

#include <condition_variable>
#include <utility>

namespace millrace {

ChangeNotifier::ChangeNotifier(EngineServices services, std::function<int()> configurationVersion,
                               std::function<bool()> areChannelsWatched, ChannelDeployer &deployer,
                               EventBus &events)
    : m_services(std::move(services)), m_configurationVersion(std::move(configurationVersion)),
      m_areChannelsWatched(std::move(areChannelsWatched)), m_deployer(deployer), m_events(events)
{}

void ChangeNotifier::start()
{
    m_lastVersion = m_configurationVersion();
    m_thread = std::jthread([this](const std::stop_token &token) {
        constexpr std::chrono::milliseconds interval(250);
        const ThreadName name(u"Engine Notifier Thread"_s);
        std::mutex mutex;
        std::condition_variable_any timer;
        while (!token.stop_requested()) {
            if (poll(m_areChannelsWatched() ? Scope::Everything : Scope::Configuration))
                QMetaObject::invokeMethod(
                    &m_context, [this] { emitPending(); }, Qt::QueuedConnection);
            std::unique_lock lock(mutex);
            timer.wait_for(lock, token, interval, [] { return false; });
        }
    });
}

void ChangeNotifier::stop()
{
    m_thread = {};
}

void ChangeNotifier::flush()
{
    poll(Scope::Everything);
    emitPending();
}

ChangeNotifier::Changes ChangeNotifier::pollChannels()
{
    Changes changes;
    std::map<ChannelId, ChannelSnapshot> current;
    for (const ChannelSnapshot &channel : m_services.channels.snapshots()) {
        const auto found = m_lastChannels.find(channel.id);
        const ChannelSnapshot *last = found == m_lastChannels.end() ? nullptr : &found->second;
        if (!last || last->name != channel.name || last->revision != channel.revision)
            changes.channelList = true;
        if (!last || *last != channel)
            changes.channels.push_back(channel);
        // A channel can be created and receive messages between two polls.
        if ((last ? last->statistics : ConnectorStatistics()) != channel.statistics) {
            changes.messages.append(channel.id);
            m_events.publish(MessageCountEvent{channel.id, channel.statistics});
        }
        current.emplace(channel.id, channel);
    }

    if (current.size() != m_lastChannels.size())
        changes.channelList = true;
    m_lastChannels = std::move(current);
    return changes;
}

// Queues the changes since the previous poll. Returns whether there were any.
bool ChangeNotifier::poll(Scope scope)
{
    const std::lock_guard polling(m_pollMutex);
    m_deployer.compareSharedCode();
    Changes changes = scope == Scope::Everything ? pollChannels() : Changes();
    const int version = m_configurationVersion();
    changes.configuration = version != std::exchange(m_lastVersion, version);
    if (!changes.configuration && !changes.channelList && changes.channels.empty())
        return false;
    const std::lock_guard lock(m_mutex);
    m_pending.push_back(std::move(changes));
    return true;
}

std::optional<ChangeNotifier::Changes> ChangeNotifier::takePending()
{
    const std::lock_guard lock(m_mutex);
    if (m_pending.empty())
        return std::nullopt;
    Changes changes = std::move(m_pending.front());
    m_pending.pop_front();
    return changes;
}

void ChangeNotifier::emitPending()
{
    while (const std::optional<Changes> changes = takePending()) {
        if (changes->configuration)
            Q_EMIT m_services.configuration.workspaceChanged();
        if (changes->channelList)
            Q_EMIT m_services.channels.channelListChanged();
        if (!changes->channels.empty())
            Q_EMIT m_services.channels.channelsChanged(changes->channels);
        if (!changes->messages.isEmpty())
            Q_EMIT m_services.messages.messagesChanged(changes->messages);
    }
}

} // namespace millrace
