// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/message_router.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/faults/error_events.h"
#include "engine/runtime/channel_transitions.h"
#include "engine/runtime/connection_log.h"
#include "engine/runtime/deployment_record.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/workspace/channel_repository.h"

namespace millrace {

namespace {

// Waiting messages poll, because any change of state or new wait can put them in a cycle.
constexpr std::chrono::milliseconds transitionPollInterval{20};

Error senderHalted()
{
    return {ErrorCode::Stopped, u"The sending channel was halted"_s};
}

} // namespace

// Returns the deployed version, or else the saved one, or null.
std::shared_ptr<const ChannelConfig> MessageRouter::activeConfig(const ChannelId &id) const
{
    if (const auto channel = m_deployments.channel(id))
        return {channel, &channel->config()};
    return m_repository.find(id);
}

Error MessageRouter::unavailable(const ChannelId &id) const
{
    const auto config = m_repository.find(id);
    return config ? notDeployed(config->name) : noSuchChannel(id);
}

Result<DispatchResult> MessageRouter::dispatch(const ChannelId &id, RawMessage raw,
                                               Channel::Admission admission)
{
    if (const auto channel = m_deployments.channel(id))
        return channel->dispatchPayload(std::move(raw), admission);
    return unavailable(id);
}

Result<DispatchResult> MessageRouter::reprocess(const ChannelId &id, RawMessage raw)
{
    if (const auto channel = m_deployments.channel(id))
        return channel->dispatch(std::move(raw), Channel::Admission::Forced);
    return unavailable(id);
}

Result<void> MessageRouter::sendStoredContent(const ChannelId &id, const Message &message,
                                              const QString &inputId)
{
    if (const auto channel = m_deployments.channel(id))
        return channel->sendStoredContent(message, inputId);
    return unavailable(id);
}

Result<MessageRouter::Entrance> MessageRouter::tryEnter(const ChannelId &id,
                                                        Channel::Admission admission) const
{
    const auto channel = m_deployments.channel(id);
    if (!channel)
        return unavailable(id);
    ASSIGN_OR_RETURN(auto entered, channel->admit(admission));
    return Entrance{channel, std::move(entered)};
}

Result<MessageRouter::Entrance> MessageRouter::enter(const ChannelId &id,
                                                     const MessageTrail *sender)
{
    using Kind = ChannelTransitions::Kind;
    const std::stop_token halted = sender ? sender->halted : std::stop_token();
    for (bool isRetry = false; !halted.stop_requested(); isRetry = true) {
        // Read before trying, so that a start that finishes in between is not missed.
        const bool isStarting = m_transitions.contains(Kind::Starting, id);
        auto entrance = tryEnter(id,
                                 m_transitions.contains(Kind::Pausing, id)
                                     ? Channel::Admission::Forced
                                     : Channel::Admission::Normal);
        if (entrance)
            return entrance;
        if (!isRetry) // The transition may have begun just after it was read.
            continue;

        // A channel that is starting waits only for its own messages, even if its set is stopping.
        std::set<ChannelId> awaited = m_transitions.group(Kind::Stopping, id);
        if (const auto task = m_deployments.entry(id).transition;
            task == ChannelState::Deploying || task == ChannelState::Starting) {
            // It can neither wait for the recovery nor overtake the recovered messages.
            if (sender && sender->holdsUpLifecycleScript())
                return entrance;
            awaited.clear();
        }
        awaited.insert(id);
        std::set<ChannelId> scriptChannels = m_transitions.group(Kind::Starting, id);
        scriptChannels.insert(awaited.begin(), awaited.end());
        const WaitGraph::Wait wait(m_waits, sender, WaitGraph::Wait::For::Transition, awaited,
                                   scriptChannels);
        if (wait.closesCycle())
            return tryEnter(id, Channel::Admission::Awaited);
        if (!isStarting)
            return entrance;
        sleepUnlessStopped(transitionPollInterval, halted);
    }
    return senderHalted();
}

MessageRouter::Reply MessageRouter::deliver(const ChannelId &target, RawMessage message)
{
    ASSIGN_OR_RETURN(const auto entrance, enter(target, message.trail.get()));
    auto result = entrance.channel->dispatchPayload(std::move(message),
                                                    Channel::Admission::NextOfBatch);
    // To the sender, Stopped means that the target has not seen the message. A target that was
    // halted after it had let the message in may have sent it on.
    if (!result) {
        const Error &error = result.error();
        return Error{error.code == ErrorCode::Stopped ? ErrorCode::Io : error.code, error.message};
    }
    result->delivered({}); // Returning the response counts as delivering it.
    return result->response;
}

// Delivers on another thread, so that halting the sender neither waits for the target nor
// interrupts it.
MessageRouter::Reply MessageRouter::deliverUnlessHalted(const ChannelId &target, RawMessage message)
{
    struct Call
    {
        std::mutex mutex;
        std::condition_variable_any replied;
        std::optional<Reply> reply;
    };

    const auto call = std::make_shared<Call>();
    const std::stop_token halted = message.trail->halted;
    auto task = [this, call, target, raw = std::move(message),
                 caller = ThreadName::current()]() mutable {
        const ThreadName name(caller);
        // The pool would swallow the exception, and the sender would wait forever.
        Reply reply = unlessOutOfMemory([&] { return deliver(target, std::move(raw)); });
        const std::lock_guard replying(call->mutex);
        call->reply.emplace(std::move(reply));
        call->replied.notify_one();
    };
    if (!m_pool.run(std::move(task)).valid())
        return Error{ErrorCode::Busy, u"No thread could be started to route the message"_s};

    std::unique_lock lock(call->mutex);
    if (!call->replied.wait(lock, halted, [&call] { return call->reply.has_value(); }))
        return senderHalted();
    return std::move(*call->reply);
}

Result<std::optional<Response>> MessageRouter::routeMessage(const ChannelId &target,
                                                            RawMessage message)
{
    const std::shared_ptr<const MessageTrail> sender = message.trail;
    if (!sender)
        return deliver(target, std::move(message));
    Reply reply = deliverUnlessHalted(target, std::move(message));
    if (reply || (reply.error().code != ErrorCode::Stopped && reply.error().code != ErrorCode::Io))
        return reply;
    // A halted sender leaves its message for recovery instead of recording this failure.
    while (m_transitions.contains(ChannelTransitions::Kind::Halting, target))
        std::this_thread::sleep_for(transitionPollInterval);
    if (m_transitions.contains(ChannelTransitions::Kind::Abandoned, target)) {
        if (const auto channel = m_deployments.channel(sender->channelId))
            channel->interrupt();
    }
    return reply;
}

ChannelId MessageRouter::channelIdByName(const QString &name) const
{
    const ChannelId saved = m_repository.idByName(name);
    const auto namesake = m_deployments.channel(saved);
    if (namesake && namesake->config().name == name)
        return saved;
    for (const ChannelId &id : m_repository.ids()) {
        if (const auto channel = m_deployments.channel(id)) {
            if (channel->config().name == name)
                return id;
        } else if (m_transitions.contains(ChannelTransitions::Kind::Starting, id)) {
            // It is being restored or redeployed, and messages wait for that.
            const auto recorded = m_record.versions().find(id);
            if (recorded && *recorded && (*recorded)->channel.name == name)
                return id;
        }
    }
    const bool mayGetTheName = !namesake
        || m_transitions.contains(ChannelTransitions::Kind::Starting, saved);
    return mayGetTheName ? saved : ChannelId();
}

void MessageRouter::sourceFailed(const ChannelId &channelId, const QString &error)
{
    if (const auto channel = m_deployments.channel(channelId))
        publishSourceError(channel->compiled(), error);
}

void MessageRouter::connectionChanged(const ChannelId &channelId, MetaDataId metaDataId,
                                      ConnectionState state, const QString &text)
{
    if (const auto config = activeConfig(channelId))
        m_connections.record(*config, metaDataId, state, text);
}

void MessageRouter::reportBadFrame(const ChannelId &channelId, MetaDataId metaDataId,
                                   const QString &text, const ByteExcerpt &bytes)
{
    if (const auto config = activeConfig(channelId))
        m_connections.record(*config, metaDataId, ConnectionState::Failure, text, bytes);
}

} // namespace millrace
