// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/global_scripts.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/channel/java/java_plan.h"
#include "engine/channel/script_contexts.h"
#include "engine/channel/spi/template_text.h"
#include "engine/model/script_text.h"

#include <QDateTime>

namespace millrace {

namespace {

const QString storeCategory = u"Global"_s;

struct GlobalScriptSlot
{
    QString storeName; // The name in backups.
    QString place; // The name in error messages.
    QString ChannelScripts::*text;
};

const std::vector<GlobalScriptSlot> &scriptSlots()
{
    static const std::vector<GlobalScriptSlot> all{
        {u"Deploy"_s, u"Global deploy script"_s, &ChannelScripts::deploy},
        {u"Undeploy"_s, u"Global undeploy script"_s, &ChannelScripts::undeploy},
        {u"Preprocessor"_s, u"Global preprocessor"_s, &ChannelScripts::preprocessing},
        {u"Postprocessor"_s, u"Global postprocessor"_s, &ChannelScripts::postprocessing},
    };
    return all;
}

} // namespace

GlobalScripts::GlobalScripts(ConfigurationStore &store, EventBus &events,
                             const WorkspaceRepository &workspace, SharedMap &globalMap)
    : m_store(store), m_events(events), m_workspace(workspace), m_globalMap(globalMap)
{}

Result<void> GlobalScripts::load()
{
    auto stored = m_store.settings(storeCategory);
    if (!stored)
        return stored.error();
    const std::lock_guard lock(m_mutex);
    for (const GlobalScriptSlot &place : scriptSlots())
        m_texts.*place.text = (*stored)[place.storeName];
    return {};
}

ChannelScripts GlobalScripts::texts() const
{
    const std::lock_guard lock(m_mutex);
    return m_texts;
}

int GlobalScripts::version() const
{
    const std::lock_guard lock(m_mutex);
    return m_version;
}

Result<QStringList> GlobalScripts::save(const ChannelScripts &texts)
{
    QStringList problems;
    const auto pool = ScriptPool::create(u"Global scripts"_s, m_workspace.scriptLimits());
    for (const GlobalScriptSlot &place : scriptSlots()) {
        if (const auto compiled = pool->compileScript(place.place, texts.*place.text); !compiled)
            problems << compiled.error().message;
        if (auto saved = m_store.saveSetting(storeCategory, place.storeName, texts.*place.text);
            !saved)
            return saved.error();
    }
    const std::lock_guard lock(m_mutex);
    m_texts = texts;
    ++m_version;
    return problems;
}

void GlobalScripts::runDeploy()
{
    run(u"Global deploy script"_s, CodeContext::GlobalDeploy, texts().deploy,
        ErrorEventType::DeployScript);
}

void GlobalScripts::runUndeploy()
{
    run(u"Global undeploy script"_s, CodeContext::GlobalUndeploy, texts().undeploy,
        ErrorEventType::UndeployScript);
}

// Compiles on each run, because these scripts run rarely and may have changed.
void GlobalScripts::run(const QString &place, CodeContext codeContext, const QString &text,
                        ErrorEventType errorType)
{
    if (isEmptyScript(text))
        return;
    const auto report = [this](ErrorEventType type, const QString &error) {
        ErrorEvent event;
        event.time = QDateTime::currentMSecsSinceEpoch();
        event.type = type;
        event.error = error;
        m_events.publish(std::move(event));
    };
    const auto failed = [&](const QString &error) {
        Log::error("engine", error);
        report(errorType, error);
    };
    const ScriptLimits limits = m_workspace.scriptLimits();
    const std::vector<CodeTemplate> templates = codeTemplatesOf(m_workspace.libraries());
    const JavaPlan java = planGlobalJava(findJavaNeeds(place, text, codeContext, templates),
                                         m_workspace.locatedResources(), limits.access);
    if (const ChannelProblem *problem = firstError(java.problems)) {
        failed(u"%1 was not run. %2"_s.arg(place, problem->sentence()));
        return;
    }
    for (const ChannelProblem &problem : java.problems)
        Log::warning("engine", problem.sentence());
    const std::shared_ptr<ScriptPool> pool = ScriptPool::create(u"Global scripts"_s, limits,
                                                                templates, java.jvm);
    const auto script = pool->compileScript(place, text, codeContext);
    if (!script) {
        failed(script.error().message);
        return;
    }
    ScriptContext context;
    context.maps.global = &m_globalMap;
    context.maps.configuration = m_workspace.configurationValues().current();
    context.maps.serverId = m_services.serverId;
    context.services = m_services;
    context.replacer = replaceValues;
    context.report = report;
    if (codeContext == CodeContext::GlobalUndeploy)
        context.loggerName = "undeploy";
    const std::stop_source halt = newStopSource();
    context.router = scriptRouter(
        m_router, *pool,
        std::make_shared<MessageTrail>(
            MessageTrail{.channelId = {}, .halted = halt.get_token(), .isLifecycleScript = true}));
    {
        const std::lock_guard lock(m_mutex);
        m_running.emplace(pool, halt);
    }
    const auto outcome = pool->runLifecycle(*script, context);
    {
        const std::lock_guard lock(m_mutex);
        m_running.erase(pool);
    }
    if (outcome.failure)
        failed(outcome.failure->text(place));
}

void GlobalScripts::interrupt()
{
    std::unique_lock lock(m_mutex);
    auto running = m_running;
    lock.unlock();
    for (auto &[pool, halt] : running) {
        pool->requestStop();
        halt.request_stop(); // Runs callbacks, so it must be outside the lock.
    }
}

} // namespace millrace
