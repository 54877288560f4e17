// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/channel_operations.h"

#include "engine/base/literals.h"
#include "engine/services/channel_repository.h"
#include "engine/services/global_scripts.h"

#include <algorithm>
#include <future>
#include <map>

namespace millrace {

namespace {

// Returns the channels to skip after `id` failed: its dependents when starting, its dependencies
// when stopping.
std::set<ChannelId> blockedBy(const ChannelId &id, ChannelDeployer::Task task,
                              const ChannelDependencies &dependencies)
{
    switch (task) {
    case ChannelDeployer::Task::Deploy:
    case ChannelDeployer::Task::Start: return dependencies.dependentsOf(id);
    case ChannelDeployer::Task::Stop:
    case ChannelDeployer::Task::Pause: return dependencies.dependenciesOf(id);
    default: return {};
    }
}

bool isStartup(ChannelDeployer::Task task)
{
    return task == ChannelDeployer::Task::Deploy || task == ChannelDeployer::Task::Start;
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
                  superseded = std::move(superseded)] { done(operation(superseded)); });
}

void ChannelOperations::run(ChannelAction action, std::vector<ChannelId> ids, Done done)
{
    // The operation ahead in the queue may be waiting for the very channels to be halted.
    if (action == ChannelAction::Halt) {
        for (const ChannelId &id : ids)
            m_deployer.interrupt(id);
    }
    post([this, action, ids = std::move(ids)](
             const std::stop_token &stop) { return runAction(action, ids, stop); },
         std::move(done));
}

void ChannelOperations::deployAll(Done done)
{
    post([this](const std::stop_token &stop) { return deploy(m_repository.enabledIds(), stop); },
         std::move(done));
}

void ChannelOperations::redeployAll(GlobalMap map, Done done)
{
    post(
        [this, map](const std::stop_token &stop) {
            std::vector<ChannelId> enabled = m_repository.enabledIds();
            Failures failures = takeRefused(enabled, m_repository.ids());
            std::vector<ChannelId> deployed = m_deployer.activeIds();
            std::erase_if(deployed, [&failures](const ChannelId &id) {
                return std::any_of(
                    failures.begin(), failures.end(),
                    [&id](const ChannelFailure &refused) { return refused.id == id; });
            });
            undeploy(deployed, stop);
            if (map == GlobalMap::Clear
                && failures.empty()) // Channels that keep running still use it.
                m_globalMap.clear();
            const Failures others = deploy(std::move(enabled), stop);
            failures.insert(failures.end(), others.begin(), others.end());
            return failures;
        },
        std::move(done));
}

void ChannelOperations::undeployAll(Done done)
{
    std::stop_source superseded;
    {
        const std::lock_guard lock(m_mutex);
        superseded = std::exchange(m_superseded, std::stop_source());
    }
    superseded.request_stop();
    post([this](const std::stop_token &stop) { return undeploy(m_deployer.activeIds(), stop); },
         std::move(done));
}

ChannelOperations::Failures ChannelOperations::runAction(ChannelAction action,
                                                         const std::vector<ChannelId> &ids,
                                                         const std::stop_token &stop)
{
    if (action == ChannelAction::Deploy)
        return deploy(ids, stop);
    if (action == ChannelAction::Undeploy)
        return undeploy(ids, stop);
    return runTiers(ChannelDeployer::taskFor(action), ids, stop);
}

// Removes from `ids` the deployed channels whose saved version is invalid, and returns their
// errors. `along` lists all channels being redeployed. A rejected channel keeps its port, so the
// others are checked again.
ChannelOperations::Failures ChannelOperations::takeRefused(std::vector<ChannelId> &ids,
                                                           std::vector<ChannelId> along)
{
    Failures refused;
    for (size_t known = 0;; known = refused.size()) {
        std::vector<ChannelId> others;
        for (const ChannelId &id : ids) {
            const bool isDeployed = m_deployer.isDeployed(id);
            if (const std::optional<Error> error = m_deployer.checkRedeploy(id, along, others)) {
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
                                                      const std::stop_token &stop)
{
    Failures failures = takeRefused(ids, ids);
    std::vector<ChannelId> deployed;
    for (const ChannelId &id : ids) {
        if (m_deployer.isDeployed(id))
            deployed.push_back(id);
    }
    undeploy(deployed, stop);
    if (ids.empty() || stop.stop_requested())
        return failures;
    m_globalScripts.runDeploy();
    const Failures others = runTiers(Task::Deploy, ids, stop);
    failures.insert(failures.end(), others.begin(), others.end());
    return failures;
}

ChannelOperations::Failures ChannelOperations::undeploy(const std::vector<ChannelId> &ids,
                                                        const std::stop_token &stop)
{
    if (ids.empty())
        return {};
    Failures failures = runTiers(Task::Undeploy, ids, stop);
    m_globalScripts.runUndeploy();
    return failures;
}

ChannelOperations::Failures ChannelOperations::runTiers(Task task,
                                                        const std::vector<ChannelId> &ids,
                                                        const std::stop_token &stop)
{
    const ChannelDependencies dependencies = m_repository.dependencies();
    const auto plan = dependencies.plan(ids,
                                        isStartup(task)
                                            ? ChannelDependencies::Order::DependenciesFirst
                                            : ChannelDependencies::Order::DependentsFirst);
    Failures failures;
    std::map<ChannelId, ChannelId> blocked; // Maps to the channel that failed.

    using Running = std::vector<std::pair<ChannelId, std::future<Result<void>>>>;
    const auto begin = [&](const std::vector<ChannelId> &tier) {
        Running running;
        for (const ChannelId &id : tier) {
            if (const auto found = blocked.find(id); found != blocked.end()) {
                failures.push_back({id, m_deployer.skip(id, task, found->second)});
                continue;
            }
            const auto done = std::make_shared<std::promise<Result<void>>>();
            running.emplace_back(id, done->get_future());
            m_deployer.post(id, task, ChannelDeployer::Scope::PartOfSet,
                            [done](Result<void> outcome) { done->set_value(std::move(outcome)); });
        }
        return running;
    };
    const auto end = [&](Running running) {
        for (auto &[id, outcome] : running) {
            const Result<void> ended = outcome.get();
            if (ended)
                continue;
            failures.push_back({id, ended.error()});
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
