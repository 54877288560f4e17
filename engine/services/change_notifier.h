// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"

#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <thread>

namespace millrace {

class ChannelDeployer;
class EventBus;

/// Emits the signals of the services. It polls for changes four times per second on its own thread,
/// so that message processing never has to notify anyone.
///
/// Use it on the thread that owns the services, where the signals are emitted. No method fails.
class ChangeNotifier
{
public:
    /// `configurationVersion` must be thread-safe and return a counter that increases with each
    /// change of the configuration. The channels are polled only while `areChannelsWatched`, which
    /// must be thread-safe too, returns true. The objects referred to must outlive this one.
    ChangeNotifier(EngineServices services, std::function<int()> configurationVersion,
                   std::function<bool()> areChannelsWatched, ChannelDeployer &deployer,
                   EventBus &events);

    /// Starts polling. The first poll reports all channels as changed.
    void start();
    /// Stops polling and joins the thread.
    void stop();
    /// Polls now and emits all outstanding signals, in order, before returning.
    void flush();

private:
    struct Changes
    {
        bool configuration = false;
        bool channelList = false;
        std::vector<ChannelSnapshot> channels;
        QStringList messages;
    };

    enum class Scope { Configuration, Everything };

    bool poll(Scope scope);
    Changes pollChannels();
    std::optional<Changes> takePending();
    void emitPending();

    const EngineServices m_services;
    const std::function<int()> m_configurationVersion;
    const std::function<bool()> m_areChannelsWatched;
    ChannelDeployer &m_deployer;
    EventBus &m_events;

    std::mutex m_pollMutex; ///< Held during a poll, so that changes are queued in order.
    std::map<ChannelId, ChannelSnapshot> m_lastChannels; ///< Guarded by m_pollMutex.
    int m_lastVersion = 0; ///< Guarded by m_pollMutex.
    std::mutex m_mutex;
    std::deque<Changes> m_pending; ///< Guarded by m_mutex.
    QObject m_context; ///< Receives queued calls on the owner's thread.
    std::jthread m_thread; ///< Declared last because it uses the other members.
};

} // namespace millrace
