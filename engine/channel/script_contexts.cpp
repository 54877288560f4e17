// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/script_contexts.h"

#include "engine/base/literals.h"
#include "engine/channel/attachment/script_attachments.h"
#include "engine/channel/attempt_journal.h"
#include "engine/channel/error_events.h"
#include "engine/channel/spi/template_text.h"

namespace millrace {

namespace {

Response failed(const Error &error)
{
    return {MessageStatus::Error, {}, {}, error.message, ResponseCheck::None};
}

// A halt reaches scripts a moment after it ends waits. A script must not carry on in between.
Response routingFailed(const CompiledChannel &parts, const std::stop_token &halted,
                       const Error &error)
{
    if (halted.stop_requested())
        parts.scripts->requestStop();
    return failed(error);
}

Response route(const CompiledChannel &parts, const QString &target, bool byId, RawMessage message)
{
    const ChannelId id = byId ? target : parts.host->channelIdByName(target);
    if (id.isEmpty())
        return failed({ErrorCode::NotFound, u"There is no channel named \"%1\""_s.arg(target)});
    message.duringOutage = DuringOutage::Wait;
    const std::stop_token halted = message.trail->halted;
    const auto outcome = parts.host->routeMessage(id, std::move(message));
    return outcome ? outcome->value_or(Response{}) : routingFailed(parts, halted, outcome.error());
}

} // namespace

ScriptMaps sharedMaps(const CompiledChannel &parts)
{
    ScriptMaps maps;
    maps.globalChannel = parts.globalChannelMap;
    maps.global = parts.globalMap;
    maps.configuration = parts.configurationMap->current();
    maps.serverId = parts.scriptServices.serverId;
    return maps;
}

ScriptContext scriptContext(const CompiledChannel &parts)
{
    ScriptContext context;
    context.channelId = parts.config.id;
    context.channelName = parts.config.name;
    context.maps = sharedMaps(parts);
    context.destinations = parts.destinationNames;
    context.services = parts.scriptServices;
    context.replacer = replaceValues;
    context.attachments = std::make_shared<ChannelAttachments>(parts, nullptr);
    context.report = [&parts](ErrorEventType type, const QString &error) {
        publishError(parts, type, error);
    };
    return context;
}

ScriptContext scriptContext(const CompiledChannel &parts, ConnectorMessage &message,
                            const ProcessingContext &processing, PendingCommits &pending)
{
    ScriptContext context = scriptContext(parts);
    context.maps.source = &message.sourceMap;
    context.maps.connector = &message.connectorMap;
    context.maps.channel = &message.channelMap;
    context.maps.response = &message.responseMap;
    context.connectorMessage = &message;
    context.fileDurability = processing.outputDurability;
    context.attachments = std::make_shared<ChannelAttachments>(parts, &pending);
    context.report = [&parts, &message](ErrorEventType type, const QString &error) {
        publishError(parts, message, type, error);
    };
    // The message is being worked on for as long as this context exists, except while routing.
    std::shared_ptr<Attempt::Scope> work;
    if (processing.trail->attempt)
        work = std::make_shared<Attempt::Scope>(processing.trail->attempt, Attempt::Scope::Work);
    context.router = [&parts, &pending, &processing, work](const QString &target, bool byId,
                                                           RawMessage raw) {
        const Attempt::Scope pause(processing.trail->attempt, Attempt::Scope::Pause);
        if (const auto settled = pending.waitForAll(); !settled)
            return routingFailed(parts, processing.stop, settled.error());
        raw.outputDurability = processing.outputDurability;
        raw.trail = processing.trail;
        return route(parts, target, byId, std::move(raw));
    };
    return context;
}

ScriptContext readerScriptContext(const CompiledChannel &parts, const std::stop_token &halted)
{
    ScriptContext context = scriptContext(parts);
    context.router = [&parts, halted](const QString &target, bool byId, RawMessage message) {
        message.outputDurability = Durability::Durable; // The script may delete its input next.
        message.trail = std::make_shared<MessageTrail>(MessageTrail{parts.config.id, 0, halted});
        return route(parts, target, byId, std::move(message));
    };
    return context;
}

} // namespace millrace
