// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/hosting/channel_connector_context.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/batch.h"
#include "engine/channel/channel.h"
#include "engine/channel/destination.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel/warnings/recorded_failure.h"
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace {

Channel &ChannelConnectorContext::channel() const
{
    MILLRACE_CHECK(m_channel && "A connector must not use its channel before it is started.");
    return *m_channel;
}

std::optional<ConnectorMessage> ChannelConnectorContext::importedOriginalOf(
    const ConnectorMessage &copy) const
{
    if (!copy.sourceMap.contains(MapKey::reprocessed))
        return std::nullopt;
    const std::unique_ptr<MessageReader> reader = channel().compiled().store->openReader();
    const Result<Message> own = reader->load(channelId(), copy.messageId);
    if (!own)
        return std::nullopt;

    // A copy can be reprocessed in turn. Each is newer than its original, which ends the loop.
    Result<Message> original = own;
    while (original && !original->importId && original->originalId
           && *original->originalId < original->messageId)
        original = reader->load(channelId(), *original->originalId);
    if (!original || !original->importId || original->messageId == own->messageId)
        return std::nullopt;

    const auto partOf = [](const Message &message, MetaDataId id) {
        const auto found = std::ranges::find(message.connectorMessages, id,
                                             &ConnectorMessage::metaDataId);
        return found == message.connectorMessages.end() ? nullptr : &*found;
    };
    const auto rawOf = [&partOf](const Message &message) {
        const ConnectorMessage *source = partOf(message, sourceMetaDataId);
        return source && source->raw ? source->raw->data : QByteArray();
    };
    const ConnectorMessage *part = partOf(*original, copy.metaDataId);
    if (!part || rawOf(*own) != rawOf(*original))
        return std::nullopt;
    return *part;
}

std::unique_ptr<ChannelConnectorContext> ChannelConnectorContext::withProperties(
    PropertyTree properties) const
{
    ChannelConfig owner;
    owner.id = channelId();
    owner.name = channelName();
    ConnectorConfig changed = config();
    changed.properties = std::move(properties);
    auto copy = std::make_unique<ChannelConnectorContext>(owner, std::move(changed), limits(),
                                                          jvm());
    copy->m_channel = m_channel;
    copy->m_scripts = m_scripts;
    return copy;
}

Result<DispatchResult> ChannelConnectorContext::dispatch(RawMessage payload)
{
    return channel().dispatchPayload(std::move(payload), Channel::Admission::Source);
}

Result<DispatchResult> ChannelConnectorContext::dispatchStream(RawMessage envelope,
                                                               ByteSource &payload,
                                                               const StreamOptions &options)
{
    return channel().dispatchStream(std::move(envelope), payload, options);
}

void ChannelConnectorContext::forgetInput(const QString &inputId)
{
    forgetBatchPosition(channel().compiled(), inputId);
}

Result<void> ChannelConnectorContext::dispatchAll(const Fetch &fetch)
{
    return channel().dispatchAll(fetch);
}

Result<void> ChannelConnectorContext::dispatchSeries(const Series &series)
{
    return channel().dispatchSeries(series);
}

Result<void> ChannelConnectorContext::storeAsError(const RawMessage &input)
{
    const CompiledChannel &compiled = channel().compiled();
    if (!compiled.storage.enabled) {
        reportSourceError(input.error);
        return {};
    }
    ASSIGN_OR_RETURN(const ConnectorMessage failed, storeFailedInput(compiled, input));
    publishError(compiled, failed, ErrorEventType::SourceConnector, input.error);
    logFailure(compiled, failed, input.error);
    return {};
}

DeliveryWatch *ChannelConnectorContext::deliveryWatch()
{
    return &channel().awaitedInputs();
}

std::stop_token ChannelConnectorContext::haltToken() const
{
    return channel().haltToken();
}

Splitting ChannelConnectorContext::splitting() const
{
    const std::optional<Batching> &batching = channel().compiled().batching;
    if (!batching)
        return Splitting::Off;
    return batching->format.splitsConnections ? Splitting::Connections : Splitting::Payloads;
}

Result<ScriptId> ChannelConnectorContext::findScript(const QByteArray &key) const
{
    if (const auto found = m_scripts.find(key); found != m_scripts.end())
        return found->second;
    return Error{
        ErrorCode::NotFound,
        u"%1 has no script property \"%2\""_s.arg(config().transportName, QString::fromUtf8(key))};
}

Result<std::vector<RawMessage>> ChannelConnectorContext::runSourceScript(const QByteArray &key)
{
    ASSIGN_OR_RETURN(const ScriptId script, findScript(key));
    if (!script.valid())
        return std::vector<RawMessage>();
    ConnectorMessage unstored;
    ScriptContext scope = readerScriptContext(channel().compiled(), channel().haltToken(),
                                              &unstored);
    const WordFinder findWords = watchOutputOfReader(scope, channel().compiled(),
                                                     config().properties.value(key));
    auto outcome = channel().compiled().scripts->runReader(script, scope);
    if (outcome.failure)
        return sourceScriptError(*outcome.failure);
    for (RawMessage &message : *outcome.value) { // Any of them may be the one that is affected.
        message.warnings = unstored.warnings
            + checkRoutedWords(channel().compiled(), findWords, ContentCheck::AllLevels, message);
        unstored.warnings.removeIf(isRoutingWarning); // A failed call is counted once.
    }
    // Without a message, only the source can report it.
    const Diagnostics lost = channel().compiled().warningPolicy.failing(unstored.warnings,
                                                                        WarningReach::Itself);
    if (!lost.isEmpty())
        reportSourceError(textsOf(lost).join(u'\n'));
    return std::move(*outcome.value);
}

Result<ScriptVerdict> ChannelConnectorContext::runAuthenticationScript(const QByteArray &key,
                                                                       ValueMap sourceMap)
{
    ASSIGN_OR_RETURN(const ScriptId script, findScript(key));
    if (!script.valid())
        return ScriptVerdict();
    ScriptContext scope = readerScriptContext(channel().compiled(), channel().haltToken());
    scope.maps.source = &sourceMap;
    const auto outcome = channel().compiled().scripts->runAuthenticator(script, scope);
    if (!outcome.failure)
        return *outcome.value;
    const bool isStopped = outcome.failure->kind == ScriptFailure::Kind::Stopped;
    return Error{isStopped ? ErrorCode::Stopped : ErrorCode::Script,
                 outcome.failure->text(u"Authentication script"_s)};
}

std::optional<Response> ChannelConnectorContext::runDestinationScript(
    const QByteArray &key, const OutgoingMessage &message, const ScriptResponses &responses)
{
    const QString &transport = config().transportName;
    const auto failure = [&transport](const QString &error) {
        return Response{MessageStatus::Error,
                        {},
                        u"Error evaluating %1"_s.arg(transport),
                        error,
                        ResponseCheck::None};
    };

    const Result<ScriptId> script = findScript(key);
    if (!script) {
        Response response = failure(script.error().message);
        response.failure = SendResult::NotSent;
        return response;
    }
    if (!script->valid())
        return std::nullopt;

    ScriptContext scope = message.scriptScope();
    scope.loggerName = responses.loggerName;
    // Only the script knows its receiver. But until it reaches outside, it cannot have sent
    // anything.
    const auto result = std::make_shared<std::atomic<SendResult>>(SendResult::NotSent);
    scope.noteEffect = [result] { *result = SendResult::MayHaveArrived; };
    if (scope.router) {
        scope.router = [route = scope.router, note = scope.noteEffect](
                           const QString &target, bool byId, RawMessage routed) {
            note();
            return route(target, byId, std::move(routed));
        };
    }

    auto outcome = channel().compiled().scripts->runWriter(*script, scope);
    if (!outcome.failure) {
        if (!outcome.value->isScriptsOwn && !responses.successText.isEmpty())
            outcome.value->response.statusMessage = responses.successText;
        outcome.value->response.failure = *result;
        return outcome.value->response;
    }

    Response response = failure(outcome.failure->text(transport));
    // Another attempt would hang too, and a Java call that is still running may yet deliver.
    if (outcome.failure->kind == ScriptFailure::Kind::Abandoned)
        response.retry = SendRetry::Never;
    else
        response.status = responses.failureStatus;
    response.errorLocation = outcome.failure->location;
    response.failure = *result;
    return response;
}

Result<ScriptRows> ChannelConnectorContext::runRowQuery(const QByteArray &key)
{
    ASSIGN_OR_RETURN(const ScriptId script, findScript(key));
    if (!script.valid())
        return ScriptRows();
    ScriptContext scope = readerScriptContext(channel().compiled(), haltToken());
    watchOutputOfReader(scope, channel().compiled(), config().properties.value(key));
    auto outcome = channel().compiled().scripts->runRowQuery(script, scope);
    if (outcome.failure)
        return sourceScriptError(*outcome.failure);
    return std::move(*outcome.value);
}

Result<void> ChannelConnectorContext::runRowUpdate(const QByteArray &key, const ProcessedRows &rows,
                                                   ConnectorMessage *message)
{
    ASSIGN_OR_RETURN(const ScriptId script, findScript(key));
    if (!script.valid())
        return {};
    ScriptContext scope = readerScriptContext(channel().compiled(), haltToken());
    scope.processedRows = rows;
    if (message) {
        scope.connectorMessage = message;
        scope.mayEditDestinationSet = true;
        scope.maps.source = &message->sourceMap;
        scope.maps.connector = &message->connectorMap;
        scope.maps.channel = &message->channelMap;
        scope.maps.response = &message->responseMap;
    }
    const auto outcome = channel().compiled().scripts->runRowUpdate(script, scope);
    return outcome.failure ? Result<void>(sourceScriptError(*outcome.failure)) : Result<void>();
}

Error ChannelConnectorContext::sourceScriptError(const ScriptFailure &failure) const
{
    const bool isStopped = failure.kind == ScriptFailure::Kind::Stopped;
    return {isStopped ? ErrorCode::Stopped : ErrorCode::Script,
            failure.text(config().transportName)};
}

ScriptMaps ChannelConnectorContext::sharedMaps() const
{
    return millrace::sharedMaps(channel().compiled());
}

Result<std::optional<Response>> ChannelConnectorContext::routeMessage(const ChannelId &target,
                                                                      RawMessage message)
{
    return channel().compiled().host->routeMessage(target, std::move(message));
}

void ChannelConnectorContext::connectionChanged(ConnectionState state, const QString &text)
{
    channel().compiled().host->connectionChanged(channelId(), config().metaDataId, state, text);
}

void ChannelConnectorContext::reportBadFrame(const QString &text, const ByteExcerpt &bytes)
{
    channel().compiled().host->reportBadFrame(channelId(), config().metaDataId, text, bytes);
}

void ChannelConnectorContext::reportSourceError(const QString &error)
{
    channel().compiled().host->sourceFailed(channelId(), error);
}

void ChannelConnectorContext::reportLateRejection(MessageId id, const Diagnostic &warning)
{
    recordLateRejection(channel().compiled(), config(), id, warning);
}

void ChannelConnectorContext::recordWarningEvent(const QString &name, const QString &details)
{
    publishWarningEvent(channel().compiled(), name, u"details"_s, details);
}

} // namespace millrace
