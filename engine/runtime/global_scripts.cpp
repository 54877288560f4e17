// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/global_scripts.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/channel/scripts/global_script.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/model/scripts/script_text.h"
#include "engine/runtime/monitoring/abandoned_scripts.h"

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
    ASSIGN_OR_RETURN(auto stored, m_store.settings(storeCategory));
    const std::lock_guard lock(m_mutex);
    for (const GlobalScriptSlot &place : scriptSlots())
        m_texts.*place.text = stored[place.storeName];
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

Result<QStringList> GlobalScripts::save(const ChannelScripts &texts, RevisionCause cause,
                                        const Original<ChannelScripts> &original)
{
    const auto versionOf = [](const ChannelScripts &scripts) {
        return RevisionLog::Version{
            {HistorySubject::Kind::GlobalScripts}, {}, globalScriptsDocument(scripts)};
    };

    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(this->texts()));
    const RevisionLog::Version before = versionOf(this->texts());
    const RevisionLog::Version after = versionOf(texts);
    StoredSettings changes;
    if (before.document != after.document)
        RETURN_IF_ERROR(RevisionLog(m_store).add(before, after, cause, changes));
    QStringList problems;
    const auto pool = ScriptPool::create(u"Global scripts"_s, m_workspace.scriptLimits());
    for (const GlobalScriptSlot &place : scriptSlots()) {
        if (const auto compiled = pool->compileScript(place.place, texts.*place.text); !compiled)
            problems << compiled.error().message;
        changes.push_back({storeCategory, place.storeName, texts.*place.text});
    }

    RETURN_IF_ERROR(m_store.saveSettings(changes));
    const std::lock_guard lock(m_mutex);
    m_texts = texts;
    ++m_version;
    return problems;
}

WorkspaceCode GlobalScripts::savedDeployCode() const
{
    WorkspaceCode code;
    const ChannelScripts saved = texts();
    if (!isEmptyScript(saved.deploy) || !isEmptyScript(saved.undeploy)) {
        code.globalScripts.deploy = saved.deploy;
        code.globalScripts.undeploy = saved.undeploy;
        code.libraries = m_workspace.libraries();
    }
    return code;
}

void GlobalScripts::runDeploy(const WorkspaceCode &code)
{
    {
        const std::lock_guard lock(m_mutex);
        m_deployedCode = code;
    }
    run(u"Global deploy script"_s, CodeContext::GlobalDeploy, code.globalScripts.deploy,
        code.libraries, ErrorEventType::DeployScript);
}

void GlobalScripts::runUndeploy()
{
    std::unique_lock lock(m_mutex);
    const WorkspaceCode code = m_deployedCode;
    lock.unlock();
    run(u"Global undeploy script"_s, CodeContext::GlobalUndeploy, code.globalScripts.undeploy,
        code.libraries, ErrorEventType::UndeployScript);
}

// Compiles on each run, because these scripts run rarely and may have changed.
void GlobalScripts::run(const QString &place, CodeContext codeContext, const QString &text,
                        const std::vector<CodeTemplateLibrary> &libraries, ErrorEventType errorType)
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

    std::unique_lock lock(m_mutex);
    const std::stop_token halted = m_halt.get_token();
    lock.unlock();
    const Result<void> done = runGlobalScript({place, codeContext, text},
                                              {m_workspace.scriptLimits(),
                                               codeTemplatesOf(libraries),
                                               m_workspace.locatedResources(),
                                               {.onAbandoned = reportAbandonedScriptsTo(m_events)},
                                               m_globalMap,
                                               m_workspace.configurationValues().current(),
                                               m_services,
                                               m_router,
                                               report},
                                              halted);
    if (!done) {
        const QString error = done.error().message;
        Log::error("engine", error);
        report(errorType, error);
    }
}

void GlobalScripts::interrupt()
{
    std::unique_lock lock(m_mutex);
    std::stop_source halt = std::exchange(m_halt, newStopSource());
    lock.unlock();
    halt.request_stop(); // Runs callbacks, so it must be outside the lock.
}

} // namespace millrace
