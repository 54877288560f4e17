// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/stop_source.h"
#include "engine/channel/hosting/connector_host.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/event_bus/event_bus.h"
#include "engine/model/workspace/original.h"
#include "engine/script/script_pool.h"
#include "engine/store/config/configuration_store.h"
#include "engine/workspace/shared_code.h"
#include "engine/workspace/workspace_repository.h"

#include <QStringList>

#include <mutex>
#include <stop_token>

namespace millrace {

/// Stores the four global scripts and runs the deploy and undeploy scripts. The preprocessor and
/// postprocessor are compiled into each channel at deployment. Thread-safe.
class GlobalScripts
{
public:
    /// The arguments must outlive this object.
    GlobalScripts(ConfigurationStore &store, EventBus &events, const WorkspaceRepository &workspace,
                  SharedMap &globalMap);

    /// Sets the services that the scripts may use. Call it before the first script runs.
    void setServices(ScriptServices services, ConnectorHost &router)
    {
        m_services = std::move(services);
        m_router = &router;
    }

    /// Loads the scripts from the store. Fails with Io.
    Result<void> load();
    ChannelScripts texts() const;
    /// Returns a counter that increases with each save.
    int version() const;
    /// Saves the scripts, even if they are invalid, and returns one message per syntax error. No
    /// channel deploys while the preprocessor or postprocessor is invalid. A change is added to
    /// their history in the same transaction. Fails with Io.
    Result<QStringList> save(const ChannelScripts &texts, RevisionCause cause = {},
                             const Original<ChannelScripts> &original = {});

    /// Returns the saved deploy and undeploy scripts with the libraries of all channels, or nothing
    /// if both are empty.
    WorkspaceCode savedDeployCode() const;
    /// Runs the deploy script of `code` on the calling thread. An error is logged and published for
    /// alerts, but does not prevent deployment.
    void runDeploy(const WorkspaceCode &code);
    /// Runs the undeploy script of the code that runDeploy() was given last, in the same way.
    void runUndeploy();
    /// Aborts the scripts that are running.
    void interrupt();

private:
    void run(const QString &place, CodeContext codeContext, const QString &text,
             const std::vector<CodeTemplateLibrary> &libraries, ErrorEventType errorType);

    ConfigurationStore &m_store;
    EventBus &m_events;
    const WorkspaceRepository &m_workspace;
    SharedMap &m_globalMap;
    ScriptServices m_services;
    ConnectorHost *m_router = nullptr;

    std::mutex m_saveMutex; ///< Serializes saves. Locked before m_mutex.
    mutable std::mutex m_mutex;
    ChannelScripts m_texts; ///< Guarded by m_mutex.
    WorkspaceCode m_deployedCode; ///< Guarded by m_mutex.
    int m_version = 0; ///< Guarded by m_mutex.
    std::stop_source m_halt = newStopSource(); ///< For the running scripts. Guarded by m_mutex.
};

} // namespace millrace
