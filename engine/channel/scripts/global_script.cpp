// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/scripts/global_script.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/java/java_plan.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/spi/template_text.h"
#include "engine/model/scripts/script_text.h"

namespace millrace {

namespace {

Result<CompiledGlobalScript> compileGlobalScript(const GlobalScript &script,
                                                 const GlobalScriptEnvironment &environment)
{
    JavaPlan java = planGlobalJava(
        findJavaNeeds(script.name, script.text, script.context, environment.templates),
        environment.resources, environment.limits.access,
        environment.pool.trace ? Execution::Preview : Execution::Deployed);
    const EndpointGate &gate = environment.limits.access.gate();
    const bool needsConsent = java.jvm && gate.isIsolated() && !environment.pool.trace;
    if (needsConsent
        && !gate.directory().hasConsent(
            {}, findDirectJavaUses(script.text, script.context, environment.templates)))
        java.problems.push_back({diagnostic("needs-consent"_code), {}, {}});

    if (const ChannelProblem *problem = firstError(java.problems))
        return Error{ErrorCode::Invalid,
                     u"%1 was not run. %2"_s.arg(script.name, problem->sentence())};
    for (const ChannelProblem &problem : java.problems)
        Log::warning("engine", problem.sentence());
    ScriptPoolOptions options = environment.pool;
    options.drivers = java.drivers;
    std::unique_ptr<ScriptPool> pool = ScriptPool::create(u"Global scripts"_s, environment.limits,
                                                          environment.templates, java.jvm, options);
    const auto compiled = pool->compileScript(script.name, script.text, script.context);
    if (!compiled)
        return Error{ErrorCode::Invalid, compiled.error().message};
    return CompiledGlobalScript{std::move(pool), *compiled};
}

} // namespace

Result<void> runGlobalScript(const GlobalScript &script, const GlobalScriptEnvironment &environment,
                             const std::stop_token &halted)
{
    CompiledGlobalScript compiled;
    return runGlobalScript(script, environment, halted, compiled);
}

Result<void> runGlobalScript(const GlobalScript &script, const GlobalScriptEnvironment &environment,
                             const std::stop_token &halted, CompiledGlobalScript &compiled)
{
    if (isEmptyScript(script.text))
        return {};
    if (!compiled.pool) {
        ASSIGN_OR_RETURN(compiled, compileGlobalScript(script, environment));
    }

    ScriptPool *pool = compiled.pool.get();
    ScriptContext context;
    context.maps.global = &environment.globalMap;
    context.maps.configuration = environment.configuration;
    context.maps.serverId = environment.services.serverId;
    context.services = environment.services;
    context.replacer = replaceValues;
    context.report = environment.report;
    context.warn = [&script](const Diagnostic &warning) {
        Log::warning("engine", warning.text(), {{"script", script.name}});
    };
    if (script.context == CodeContext::GlobalUndeploy)
        context.loggerName = "undeploy";
    context.router = scriptRouter(
        environment.router, *pool,
        std::make_shared<MessageTrail>(
            MessageTrail{.channelId = {}, .halted = halted, .isLifecycleScript = true}));
    const std::stop_callback onHalt(halted, [&pool] { pool->requestStop(); });
    if (const auto outcome = pool->runLifecycle(compiled.id, context); outcome.failure)
        return Error{ErrorCode::Script, outcome.failure->text(script.name)};
    return {};
}

} // namespace millrace
