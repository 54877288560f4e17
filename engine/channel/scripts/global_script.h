// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/hosting/connector_host.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/script/script_pool.h"

#include <stop_token>

namespace millrace {

/// The global deploy or undeploy script.
struct GlobalScript
{
    QString name; ///< For error messages.
    CodeContext context = CodeContext::GlobalDeploy;
    QString text;
};

/// What a global script runs with.
struct GlobalScriptEnvironment
{
    ScriptLimits limits;
    std::vector<CodeTemplate> templates;
    std::vector<LibraryResource> resources; ///< With absolute directories.
    ScriptPoolOptions pool;
    SharedMap &globalMap;
    std::shared_ptr<const ValueMap> configuration;
    ScriptServices services;
    ConnectorHost *router;
    ScriptErrorReport report; ///< May be null.
};

/// A global script that can run several times.
struct CompiledGlobalScript
{
    std::unique_ptr<ScriptPool> pool = {}; ///< Null until it has been compiled.
    ScriptId id = {};
};

/// Compiles `script` and runs it, until `halted` interrupts it. Fails with
/// Invalid if it cannot be started, and with Script if its run fails.
Result<void> runGlobalScript(const GlobalScript &script, const GlobalScriptEnvironment &environment,
                             const std::stop_token &halted);
/// An overload that keeps the script in `compiled`, and does not compile it if it is there.
Result<void> runGlobalScript(const GlobalScript &script, const GlobalScriptEnvironment &environment,
                             const std::stop_token &halted, CompiledGlobalScript &compiled);

} // namespace millrace
