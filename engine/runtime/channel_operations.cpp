// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/channel_operations.h"

#include "engine/base/actor.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/channel/channel.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/runtime/deployment_record.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/endpoint_list.h"
#include "engine/runtime/global_scripts.h"
#include "engine/workspace/channel_repository.h"

#include <QScopeGuard>

#include <algorithm>
#include <future>
#include <iterator>
#include <map>

namespace millrace {

namespace {

// How long an operation waits for the recovery of one message.
constexpr std::chrono::seconds recoveryPatience{5};
constexpr std::chrono::milliseconds recoveryPollInterval{50};

// Returns the channels to skip after `id` failed: its dependents when starting, its dependencies
// when stopping.
std::set<ChannelId> blockedBy(const ChannelId &id, ChannelDeployer::Task task,
                              const ChannelDependencies &dependencies)
{
    switch (task) {
    case ChannelDeployer::Task::Deploy:
    case ChannelDeployer::Task::Restore:
    case ChannelDeployer::Task::Start: return dependencies.dependentsOf(id);
    case ChannelDeployer::Task::Stop:
    case ChannelDeployer::Task::Pause: return dependencies.dependenciesOf(id);
    default: return {};
    }
}

bool isStartup(ChannelDeployer::Task task)
{
    return task == ChannelDeployer::Task::Deploy || task == ChannelDeployer::Task::Restore
        || task == ChannelDeployer::Task::Start;
}

} // namespace

void ChannelOperations::post(std::function<Failures(const std::stop_token &)> operation, Done done)
{
    std::stop_token superseded;
    {
        const std::lock_guard lock(m_mutex);
        superseded = m_superseded.get_token();
    }
    m_tasks.post(u"Channel Operations Thread"_s,
                 [operation = std::move(operation), done = std::move(done),
                  superseded = std::move(superseded), actor = Actor::current()] {
                     const ActorScope requester(actor);
                     done(operation(superseded));
                 });
}

void ChannelOperations::run(ChannelAction action, std::vector<ChannelId> ids,
                            const QStringList &acceptedQueues, Done done)
{
    // The operation ahead in the queue may be waiting for the very channels to be halted.
    if (action == ChannelAction::Halt)
        return halt(ids, done);
    post([this, action, acceptedQueues, ids = std::move(ids)](
             const std::stop_token &stop) { return runAction(action, ids, acceptedQueues, stop); },
         std::move(done));
}

void ChannelOperations::halt(const std::vector<ChannelId> &ids, const Done &done)
{
    if (ids.empty())
        return done({});

    struct Progress
    {
        std::mutex mutex;
        size_t finished = 0;
        Failures failures;
    };

    const auto progress = std::make_shared<Progress>();
    m_deployer.interrupt(ids);
    for (const ChannelId &id : ids) {
        const auto collect = [progress, id, done, count = ids.size()](const Result<void> &outcome) {
            std::unique_lock lock(progress->mutex);
            if (!outcome)
                progress->failures.push_back({id, outcome.error()});
            const bool isLast = ++progress->finished == count;
            lock.unlock();
            if (isLast)
                done(progress->failures);
        };
        m_deployer.post(id, Task::Halt, ChannelDeployer::Scope::PartOfSet, collect);
    }
}

void ChannelOperations::deployAtStartup(std::vector<std::vector<ChannelId>> groups,
                                        Previous previous, Done done)
{
    const auto operation = [this, previous,
                            groups = std::move(groups)](const std::stop_token &stop) mutable {
        std::vector<ChannelId> all;
        for (auto &group : groups) {
            takeDisabled(group, Task::Deploy); // They are logged, and must not fail the start.
            all.insert(all.end(), group.begin(), group.end());
        }
        std::vector<ChannelId> restored;
        for (const ChannelId &id : m_repository.ids()) {
            if (!m_record.state(id) || m_deployer.isDeployed(id) || std::ranges::count(all, id) > 0)
                continue;
            const auto config = m_repository.trusted(id);
            if (previous == Previous::Restore && config && config->enabled)
                restored.push_back(id);
            else
                m_record.remove(id);
        }
        all.insert(all.end(), restored.begin(), restored.end());
        m_deployer.setInitialDeploy(true);
        const auto finish = qScopeGuard([this] { m_deployer.setInitialDeploy(false); });
        return bringUp(all, stop, [&] {
            Failures failures;
            for (const auto &group : groups)
                std::ranges::move(deploy(group, {}, stop), std::back_inserter(failures));
            std::ranges::move(restore(restored, stop), std::back_inserter(failures));
            m_deployer.reportStrandedMessages();
            return failures;
        });
    };
    post(operation, std::move(done));
}

void ChannelOperations::deployAll(Done done)
{
    post(
        [this](const std::stop_token &stop) {
            return runAction(ChannelAction::Deploy, m_repository.enabledIds(), {}, stop);
        },
        std::move(done));
}

void ChannelOperations::redeployAll(GlobalMap map, const QStringList &acceptedQueues, Done done)
{
    post(
        [this, map, acceptedQueues](const std::stop_token &stop) {
            std::vector<ChannelId> enabled = m_repository.enabledIds();
            Failures failures = takeRefused(enabled, m_repository.ids(), acceptedQueues);
            std::vector<ChannelId> deployed = m_deployer.activeIds();
            std::erase_if(deployed, [&failures](const ChannelId &id) {
                return std::any_of(
                    failures.begin(), failures.end(),
                    [&id](const ChannelFailure &refused) { return refused.id == id; });
            });
            for (const ChannelId &id : deployed) {
                if (std::ranges::count(enabled, id) == 0)
                    m_record.remove(id);
            }
            const Failures others = bringUp(enabled, stop, [&] {
                undeploy(deployed, stop);
                // Channels that keep running still use the map.
                if (map == GlobalMap::Clear && failures.empty())
                    m_globalMap.clear();
                return deploy(enabled, acceptedQueues, stop);
            });
            failures.insert(failures.end(), others.begin(), others.end());
            return failures;
        },
        std::move(done));
}

void ChannelOperations::undeployAll(Done done)
{
    std::stop_source superseded = newStopSource();
    {
        const std::lock_guard lock(m_mutex);
        superseded = std::exchange(m_superseded, newStopSource());
    }

    superseded.request_stop();
    const auto operation = [this](const std::stop_token &stop) {
        m_record.freeze();
        std::vector<ChannelId> stuck = m_deployer.activeIds();
        std::erase_if(stuck, [this](const ChannelId &id) { return !isRecoveryStuck(id); });
        if (!stuck.empty()) {
            m_abandoned = m_transitions.begin(Kind::Abandoned, m_repository.ids());
            halt(stuck, [](const Failures &) {});
        }
        Failures failures = undeploy(m_deployer.activeIds(), stop);
        m_abandoned.reset();
        m_record.thaw();
        return failures;
    };
    post(operation, std::move(done));
}

ChannelOperations::Failures ChannelOperations::runAction(ChannelAction action,
                                                         const std::vector<ChannelId> &ids,
                                                         const QStringList &acceptedQueues,
                                                         const std::stop_token &stop)
{
    if (const Task task = ChannelDeployer::taskFor(action); isStartup(task)) {
        std::vector<ChannelId> rest = ids;
        const Failures skipped = takeDisabled(rest, task);
        Failures failures = bringUp(rest, stop, [&] {
            return task == Task::Deploy ? deploy(rest, acceptedQueues, stop)
                                        : runTiers(task, rest, stop, acceptedQueues);
        });
        failures.insert(failures.end(), skipped.begin(), skipped.end());
        return failures;
    }

    if (action == ChannelAction::Undeploy) {
        for (const ChannelId &id : ids)
            m_record.remove(id);
        return undeploy(ids, stop);
    }
    if (action == ChannelAction::Stop)
        return drainAndRun(Task::Stop, ids, stop);
    const auto pausing = m_transitions.begin(Kind::Pausing, ids);
    return runTiers(Task::Pause, ids, stop);
}

// Runs `steps`, which start the channels `ids`, while messages routed to them wait.
ChannelOperations::Failures ChannelOperations::bringUp(const std::vector<ChannelId> &ids,
                                                       const std::stop_token &stop,
                                                       const std::function<Failures()> &steps)
{
    ChannelTransitions::Guard starting = m_transitions.begin(Kind::Starting, ids);
    Failures failures = steps();
    if (stop.stop_requested())
        m_abandoned = m_transitions.begin(Kind::Abandoned, m_repository.ids());
    starting.reset();

    const Clock::time_point released = Clock::now();
    for (auto &[id, outcome] : std::exchange(m_deferred, {})) {
        bool isStuck = false;
        while (!isStuck && outcome.wait_for(recoveryPollInterval) != std::future_status::ready)
            isStuck = isRecoveryStuck(id, released);
        if (isStuck)
            reportStuckRecovery(id);
        else if (const Result<void> started = outcome.get(); !started)
            failures.push_back({id, started.error()});
    }
    return failures;
}

// Returns false if the operation must go on without the outcome.
bool ChannelOperations::waitForStart(const ChannelId &id, std::future<Result<void>> &outcome)
{
    while (outcome.wait_for(recoveryPollInterval) != std::future_status::ready) {
        // The channel that it waits for may be one that this operation has yet to start.
        if (const auto channel = m_deployments.channel(id);
            channel && channel->compiled().waits->waitsForTransition(id)) {
            m_deferred.emplace_back(id, std::move(outcome));
            return false;
        }
        if (isRecoveryStuck(id)) {
            reportStuckRecovery(id);
            return false;
        }
    }
    return true;
}

bool ChannelOperations::isRecoveryStuck(const ChannelId &id, Clock::time_point notBefore) const
{
    const auto channel = m_deployments.channel(id);
    if (!channel)
        return false;
    const auto since = channel->recoveringSince();
    return since && Clock::now() - std::max(*since, notBefore) >= recoveryPatience;
}

void ChannelOperations::reportStuckRecovery(const ChannelId &id)
{
    const QString text = u"A message is taking long to recover; the channel starts after it"_s;
    m_deployments.setTaskProblem(id, text);
    if (const auto config = m_repository.find(id))
        Log::warning("engine", text, {{"channel", config->name}});
}

// Drains all channels before it stops any, so that their last messages can still reach each other.
ChannelOperations::Failures ChannelOperations::drainAndRun(Task task,
                                                           const std::vector<ChannelId> &ids,
                                                           const std::stop_token &stop)
{
    // Stopping fails for a channel that is not deployed, and then its dependencies keep running.
    const ChannelDependencies dependencies = m_repository.dependencies();
    std::vector<ChannelId> draining = ids;
    for (const ChannelId &id : ids) {
        if (m_deployer.isDeployed(id))
            continue;
        for (const ChannelId &spared : blockedBy(id, task, dependencies))
            std::erase(draining, spared);
    }
    // A channel that starts later in this operation also has to wait for the drain.
    std::vector<ChannelId> group = draining;
    for (const ChannelId &id : m_repository.ids()) {
        if (m_transitions.contains(Kind::Starting, id))
            group.push_back(id);
    }
    const auto stopping = m_transitions.begin(Kind::Stopping, group);
    runTiers(Task::Drain, draining, stop);
    return runTiers(task, ids, stop);
}

// Removes from `ids` the channels that the deployer would skip, and returns the reasons. Otherwise
// one that still runs would be undeployed first, and its dependents would be held back.
ChannelOperations::Failures ChannelOperations::takeDisabled(std::vector<ChannelId> &ids,
                                                            Task task) const
{
    Failures skipped;
    for (const ChannelId &id : std::exchange(ids, {})) {
        if (m_deployer.wouldDeployDisabled(id, task))
            skipped.push_back({id, m_deployer.skipDisabled(id)});
        else
            ids.push_back(id);
    }
    return skipped;
}

// Removes from `ids` the deployed channels whose saved version is refused, and returns their
// errors. `along` lists all channels being redeployed. A rejected channel keeps its port, so the
// others are checked again.
ChannelOperations::Failures ChannelOperations::takeRefused(std::vector<ChannelId> &ids,
                                                           std::vector<ChannelId> along,
                                                           const QStringList &acceptedQueues)
{
    Failures refused;
    for (size_t known = 0;; known = refused.size()) {
        std::vector<ChannelId> others;
        for (const ChannelId &id : ids) {
            const bool isDeployed = m_deployer.isDeployed(id);
            if (const std::optional<Error> error = m_deployer.checkRedeploy(id, along, others,
                                                                            acceptedQueues)) {
                refused.push_back({id, *error});
                std::erase(along, id);
            } else if (isDeployed) {
                others.push_back(id);
            }
        }
        std::erase_if(ids, [&refused](const ChannelId &id) {
            return std::any_of(refused.begin(), refused.end(),
                               [&id](const ChannelFailure &one) { return one.id == id; });
        });
        if (refused.size() == known)
            return refused;
    }
}

// Channels that are already deployed are undeployed first.
ChannelOperations::Failures ChannelOperations::deploy(std::vector<ChannelId> ids,
                                                      const QStringList &acceptedQueues,
                                                      const std::stop_token &stop)
{
    Failures failures = takeRefused(ids, ids, acceptedQueues);
    m_deployer.warnOfLostRoutes(ids);
    std::vector<ChannelId> deployed;
    for (const ChannelId &id : ids) {
        if (m_deployer.isDeployed(id))
            deployed.push_back(id);
    }
    undeploy(deployed, stop);
    if (ids.empty() || stop.stop_requested())
        return failures;
    m_deployer.runGlobalDeployScript(Task::Deploy, ids);
    const Failures others = runTiers(Task::Deploy, ids, stop, acceptedQueues);
    failures.insert(failures.end(), others.begin(), others.end());
    return failures;
}

ChannelOperations::Failures ChannelOperations::restore(const std::vector<ChannelId> &ids,
                                                       const std::stop_token &stop)
{
    if (ids.empty() || stop.stop_requested())
        return {};
    m_deployer.runGlobalDeployScript(Task::Restore, ids);
    return runTiers(Task::Restore, ids, stop);
}

ChannelOperations::Failures ChannelOperations::undeploy(const std::vector<ChannelId> &ids,
                                                        const std::stop_token &stop)
{
    if (ids.empty())
        return {};
    Failures failures = drainAndRun(Task::Undeploy, ids, stop);
    m_globalScripts.runUndeploy();
    return failures;
}

// Returns the version of each channel that `task` works with.
ChannelOperations::Versions ChannelOperations::versionsFor(Task task) const
{
    Versions versions;
    for (const ChannelRepository::ConfigPtr &saved : m_repository.all()) {
        const ChannelId &id = saved->id;
        if (task != Task::Restore)
            versions[id] = saved;
        else if (const auto recorded = m_record.versions().find(id); recorded && *recorded)
            versions[id] = std::make_shared<const ChannelConfig>((*recorded)->channel);
        else if (const ChannelRepository::ConfigPtr trusted = m_repository.trusted(id))
            versions[id] = trusted;
    }
    return versions;
}

// Channels start in parallel, so a forgotten copy could take the port of the original, and with it
// the messages. It is made to wait instead of being refused, because a variable such as ${port} may
// have another value in each channel.
ChannelOperations::PortOwners ChannelOperations::findPortOwners(const std::vector<ChannelId> &ids,
                                                                const Versions &versions) const
{
    std::map<QByteArray, std::vector<ChannelId>> usersByPort;
    for (const ChannelId &id : ids) {
        if (!versions.contains(id))
            continue;
        for (const QByteArray &port : listeningPorts(*versions.at(id), m_workspace, m_connectors))
            usersByPort[port].push_back(id);
    }

    PortOwners owners;
    for (const auto &[port, users] : usersByPort) {
        for (const ChannelId &id : users) {
            for (const ChannelId &other : users) {
                if (m_record.portClaim(other) > m_record.portClaim(id))
                    owners.emplace(id, other);
            }
        }
    }
    return owners;
}

// Returns the channels that certainly want the same port as another, while neither has a claim to
// it. Chance would decide which of them gets the messages, so neither is deployed. The
// values describe the clashes.
std::map<ChannelId, QString> ChannelOperations::findPortRivals(const std::vector<ChannelId> &ids,
                                                               const Versions &versions) const
{
    std::map<ChannelId, QString> rivals;
    if (m_connectors.limits().gate.isIsolated())
        return rivals; // Their listeners may have been given different ports.

    std::map<QByteArray, std::vector<OtherChannel>> usersByPort;
    for (const ChannelId &id : ids) {
        if (!versions.contains(id) || m_record.portClaim(id) != PortClaim::None)
            continue;
        for (const QByteArray &port : listeningPorts(*versions.at(id), m_workspace, m_connectors))
            usersByPort[port].push_back({versions.at(id)});
    }

    for (const auto &[port, users] : usersByPort) {
        for (const OtherChannel &user : users) {
            ValidationContext others{users};
            std::erase_if(others.otherChannels, [&user](const OtherChannel &other) {
                return other.config == user.config;
            });
            for (const ChannelProblem &problem :
                 checkChannelConflicts(*user.config, m_connectors, others)) {
                if (problem.is("shared-port/both-start"_code))
                    rivals.emplace(user.config->id, problem.text());
            }
        }
    }
    return rivals;
}

// The operation does not wait for an owner whose recovery is held up, so its port may still be
// free.
std::optional<ChannelId> ChannelOperations::findStartingOwner(const ChannelId &id,
                                                              const PortOwners &owners) const
{
    const auto [first, last] = owners.equal_range(id);
    for (auto entry = first; entry != last; ++entry) {
        const auto owner = m_deployments.channel(entry->second);
        if (owner && owner->state() == ChannelState::Starting)
            return entry->second;
    }
    return std::nullopt;
}

ChannelOperations::Failures ChannelOperations::runTiers(Task task,
                                                        const std::vector<ChannelId> &ids,
                                                        const std::stop_token &stop,
                                                        const QStringList &acceptedQueues)
{
    const Versions versions = versionsFor(task);
    ChannelDependencies dependencies;
    for (const auto &[id, version] : versions)
        dependencies.add(*version);

    // A channel waits for the owners of its ports, but is not skipped if they fail.
    const PortOwners owners = isStartup(task) ? findPortOwners(ids, versions) : PortOwners();
    ChannelDependencies order = dependencies;
    for (const auto &[id, owner] : owners) {
        if (!order.dependenciesOf(owner).contains(id))
            order.add(id, owner);
    }
    const auto plan = order.plan(ids,
                                 isStartup(task) ? ChannelDependencies::Order::DependenciesFirst
                                                 : ChannelDependencies::Order::DependentsFirst);

    std::map<ChannelId, QString> rivals;
    if (task == Task::Deploy)
        rivals = findPortRivals(ids, versions);

    Failures failures;
    std::map<ChannelId, ChannelId> blocked; // Maps to the channel that failed.

    const auto begin = [&](const std::vector<ChannelId> &tier) {
        Running running;
        for (const ChannelId &id : tier) {
            if (const auto found = blocked.find(id); found != blocked.end()) {
                failures.push_back({id, m_deployer.skip(id, task, found->second)});
                continue;
            }
            const std::optional<ChannelId> owner = findStartingOwner(id, owners);
            if (owner || rivals.contains(id)) {
                failures.push_back({id,
                                    owner ? m_deployer.skipForPort(id, *owner)
                                          : m_deployer.skipForClash(id, rivals.at(id))});
                for (const ChannelId &dependent : dependencies.dependentsOf(id))
                    blocked.emplace(dependent, id);
                continue;
            }
            const auto done = std::make_shared<std::promise<Result<void>>>();
            running.emplace_back(id, done->get_future());
            m_deployer.post(id, task, ChannelDeployer::Scope::PartOfSet,
                            [done](Result<void> outcome) { done->set_value(std::move(outcome)); },
                            sourceMetaDataId, {.acceptedQueues = acceptedQueues});
        }
        return running;
    };
    const auto end = [&](Running running) {
        for (auto &[id, outcome] : running) {
            if (isStartup(task) && !waitForStart(id, outcome))
                continue;
            const Result<void> ended = outcome.get();
            if (ended)
                continue;
            failures.push_back({id, ended.error()});
            // A refusal for the sake of a queue must not take down the channels that ran beside it.
            if (isStartup(task) && ended.error().code == ErrorCode::Conflict
                && (m_deployer.isDeployed(id) || m_deployer.isInitialDeploy()))
                continue;
            for (const ChannelId &other : blockedBy(id, task, dependencies))
                blocked.emplace(other, id);
        }
    };

    Running unordered = begin(plan.unordered);
    for (const auto &tier : plan.tiers) {
        if (stop.stop_requested())
            break;
        end(begin(tier));
    }
    end(std::move(unordered));
    return failures;
}

} // namespace millrace
