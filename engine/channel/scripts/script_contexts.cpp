// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/scripts/script_contexts.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/wall_clock.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/attachment/script_attachments.h"
#include "engine/channel/faults/crash_counts.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/scripts/routing_failures.h"
#include "engine/channel/spi/template_text.h"
#include "engine/channel/warnings/known_damage.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel/warnings/own_output_guard.h"
#include "engine/channel/warnings/send_checks.h"
#include "engine/datatype/json/json_numbers.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/message/run_record.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// The script that routes a message.
struct Sender
{
    ScriptPool &scripts;
    std::stop_token halted;
    QString channelName; // Empty for a global script.
    ConnectorMessage *message; // Null if the script has none.
    std::shared_ptr<RoutingFailures> failures;
};

// Warnings are logged, so this quotes neither a target that may be message data, as in
// routeMessage(msg, 'Lab'), nor the error of another channel's script.
Diagnostic routingWarning(DiagnosticCode code, const QString &target, const Error &error)
{
    static const QRegularExpression plainName(uR"(^[\w .()-]{1,80}$)"_s,
                                              QRegularExpression::UseUnicodePropertiesOption);
    const QString reason = error.code == ErrorCode::NotFound ? u"There is no such channel"_s
        : Log::reason(error).isConfidential                  ? u"It refused the message"_s
                                                             : error.message;
    if (target.contains(plainName))
        return diagnostic(code, {target, reason});
    return diagnosticNamed(QByteArray(code.name) + "/unnamed", {reason});
}

// Few scripts look at the response, so the failure is also logged and stored with the message.
Response routingFailed(const Sender &sender, const QString &target, const Error &error)
{
    // A repair does not run a reader's script or a batch script again.
    const bool isBeforeMessage = sender.message && sender.message->messageId == 0
        && sender.message->channelId.isEmpty();
    const Diagnostic warning = routingWarning(
        isBeforeMessage ? "input-routing-failed"_code : "routing-failed"_code, target, error);
    if (sender.halted.stop_requested()) {
        // A halt reaches scripts a moment after it ends waits. A script must not carry on in
        // between. Recovery routes its message again.
        sender.scripts.requestStop();
    } else {
        Log::error("channel", warning.text(),
                   {{"channel", sender.channelName},
                    {"message",
                     sender.message && sender.message->messageId != 0
                         ? QString::number(sender.message->messageId)
                         : QString()}});
        if (sender.message) {
            sender.failures->add(*sender.message, target, scriptWarning(warning));
            sender.message->addUnconfirmedReason(UnconfirmedReason::FailedRouting);
        }
    }
    return {MessageStatus::Error, {}, warning.text(), error.message, ResponseCheck::None};
}

std::optional<Response> route(ConnectorHost &host, const Sender &sender, const QString &target,
                              bool byId, RawMessage message)
{
    const ChannelId id = byId ? target : host.channelIdByName(target);
    if (id.isEmpty() && !byId) {
        Response response = routingFailed(
            sender, target,
            {ErrorCode::NotFound, u"There is no channel named \"%1\""_s.arg(target)});
        response.statusMessage = u""_s; // As in OIE, this failure is explained in the message.
        response.message = "Could not find channel to route to for channel name: "
            + target.toUtf8();
        return response;
    }
    message.duringOutage = DuringOutage::Wait;
    const bool isLinked = sender.message && message.origin && message.origin->messageId > 0;
    const auto outcome = host.routeMessage(id, std::move(message));
    if (!outcome)
        return routingFailed(sender, target, outcome.error());
    if (isLinked)
        ++sender.message->routes;
    return *outcome;
}

std::shared_ptr<RoutingFailures> watchRoutingResults(ScriptContext &context,
                                                     ConnectorMessage &message)
{
    auto failures = std::make_shared<RoutingFailures>();
    context.noteRoutingErrorRead = [failures, &message](const QString &target) {
        failures->markAsRead(message, target);
    };
    return failures;
}

// A script that routes the message comes before the check that would have stopped it. One that runs
// after a send may report that very failure, so only its own words count.
Diagnostics damageToPassOn(const CompiledChannel &compiled, const ProcessingContext &processing,
                           const ConnectorMessage &message, const Message *whole,
                           const RawMessage &routed)
{
    const RunRecord &run = runOf(message);
    const bool isBeforeSend = message.status == MessageStatus::Received
        || message.status == MessageStatus::Queued;
    if (!isBeforeSend) {
        const Diagnostics words = checkRoutedWords(
            compiled, wordFinder(compiled, processing, message, whole), run.contentCheck, routed);
        const bool mayBeOfOthers = !words.isEmpty()
            && mayEmptyGlobalValue(compiled.wording.allCode());
        return mayBeOfOthers ? Diagnostics() : words;
    }

    Diagnostics damage = compiled.warningPolicy.failing(run.sourceDamage + message.warnings,
                                                        WarningReach::Message);
    damage.removeIf(isRoutedWord); // It matters only if it is in `routed`.
    if (compiled.warningPolicy.check(damage, run.contentCheck))
        return checkRouted(compiled, processing, message, routed);
    return {diagnostic("routed-damage"_code,
                       {compiled.config.name, QString::fromUtf8(damage.first().code)})};
}

using UniqueTime = std::function<Timestamp()>;

UniqueTime uniqueTimeFor(const CompiledChannel &compiled,
                         std::shared_ptr<ScriptClock::Reservation> own)
{
    if (compiled.execution == Execution::Preview) // Its clock may stand still.
        return {};
    return [&compiled, own = std::move(own)] { return compiled.scriptClock->read(*own); };
}

Result<RenderedText> traceWithUniqueTime(const UniqueTime &uniqueTime, const QByteArray &text,
                                         TemplateScope scope)
{
    const bool showsMilliseconds = text.contains("SYSTIME") || text.contains("$DATE")
        || text.contains("{DATE}") || hasMillisecondPattern(text);
    if (!uniqueTime || !showsMilliseconds)
        return traceForScript(text, scope);

    scope.time = uniqueTime();
    const ClockScope clock(std::make_shared<SimulatedClock>(*scope.time));
    return traceForScript(text, scope);
}

// The text may be message data, and warnings are logged, so this one quotes only a plain name.
// `current` receives it, and may be null.
Result<QByteArray> replaceValuesAndWarn(ConnectorMessage *current, const UniqueTime &uniqueTime,
                                        const QByteArray &text, const ConnectorMessage *message,
                                        const ScriptMaps &maps, const ValueMap &variables)
{
    static const QRegularExpression plainName(uR"(^\$\{[A-Za-z_][\w-]{0,63}\}$)"_s);
    ASSIGN_OR_RETURN(RenderedText replaced,
                     traceWithUniqueTime(uniqueTime, text, {message, maps, &variables}));
    QByteArrayList missing = replaced.missingValues();
    missing.removeIf(hasAttachmentTokens);
    if (current && !missing.isEmpty()) {
        const QString first = QString::fromUtf8(missing.first());
        const Diagnostic warning = diagnostic(
            "unset-variable/replacer"_code, {first.contains(plainName) ? first : u"A variable"_s});
        noteDamage(*current, warning, missing);
    }
    return std::move(replaced.text);
}

// Only a transformer has a result that shows whether the number was used.
void warnOfRoundedJson(ConnectorMessage &message, const QByteArray &json)
{
    JsonNumbers numbers;
    numbers.collect(json);
    noteDamage(message, diagnostic("rounded-number"_code), numbers.roundedTexts());
}

bool syncForScript(const CompiledChannel &compiled, PendingCommits &pending)
{
    const bool isSynced = pending.sync().ok();
    if (!isSynced) // The channel is halted, which reaches scripts a moment later.
        compiled.scripts->requestStop();
    return isSynced;
}

ScriptContext channelScriptContext(const CompiledChannel &compiled)
{
    ScriptContext context;
    context.channelId = compiled.config.id;
    context.channelName = compiled.config.name;
    context.maps = sharedMaps(compiled);
    context.destinations = compiled.destinationNames;
    context.isDestination = [&compiled](const QString &name) {
        return std::ranges::count(compiled.config.destinations, name, &ConnectorConfig::name) > 0;
    };
    context.services = compiled.scriptServices;
    context.attachments = std::make_shared<ChannelAttachments>(compiled, compiled.storage, nullptr,
                                                               nullptr);
    context.report = [&compiled](ErrorEventType type, const QString &error) {
        publishError(compiled, type, error);
    };
    return context;
}

ScriptRouter routerOf(ConnectorHost *host, const Sender &sender,
                      std::shared_ptr<const MessageTrail> trail)
{
    return [host, sender, trail = std::move(trail)](const QString &target, bool byId,
                                                    RawMessage message) {
        message.outputDurability = Durability::Durable; // The script may delete its input next.
        message.trail = trail;
        if (!trail->channelId.isEmpty())
            message.origin = MessageOrigin{trail->channelId};
        return route(*host, sender, target, byId, std::move(message));
    };
}

} // namespace

ScriptRouter scriptRouter(ConnectorHost *host, ScriptPool &scripts,
                          const std::shared_ptr<const MessageTrail> &trail)
{
    return routerOf(host, {scripts, trail->halted, {}, nullptr, nullptr}, trail);
}

ScriptMaps sharedMaps(const CompiledChannel &compiled)
{
    ScriptMaps maps;
    maps.globalChannel = compiled.globalChannelMap;
    maps.global = compiled.globalMap;
    maps.configuration = compiled.configurationMap->current();
    maps.serverId = compiled.scriptServices.serverId;
    maps.hasBridgeLinkNames = compiled.isFromBridgeLink;
    return maps;
}

void allowLateWarnings(ScriptContext &context, const CompiledChannel &compiled,
                       const ProcessingContext &processing, MetaDataId connector)
{
    if (compiled.execution == Execution::Preview || !processing.storage.enabled)
        return;
    context.warnLater = [&compiled, &processing, connector] {
        const MessageOrigin message{compiled.config.id, processing.messageId, connector};
        return [warnings = processing.lateWarnings, store = compiled.store,
                storage = processing.storage, policy = compiled.warningPolicy,
                message](const Diagnostic &warning) {
            if (!policy.isOff(warning))
                warnings->add({store, storage, message, scriptWarning(warning)});
        };
    };
}

ScriptContext scriptContext(const CompiledChannel &compiled, ConnectorMessage &message,
                            const ProcessingContext &processing, PendingCommits &pending,
                            const Message *whole)
{
    ScriptContext context = channelScriptContext(compiled);
    context.message = whole;
    context.maps.source = &message.sourceMap;
    context.maps.connector = &message.connectorMap;
    context.maps.channel = &message.channelMap;
    context.maps.response = &message.responseMap;
    context.connectorMessage = &message;
    context.fileDurability = processing.outputDurability;
    context.attachments = std::make_shared<ChannelAttachments>(compiled, processing.storage,
                                                               &message, &pending, processing.stop);
    context.uniqueTime = uniqueTimeFor(compiled, processing.millisecond);
    context.replacer = std::bind_front(replaceValuesAndWarn, &message, context.uniqueTime);
    context.warn = [&message](const Diagnostic &warning) {
        message.addWarning(scriptWarning(warning));
    };
    allowLateWarnings(context, compiled, processing, message.metaDataId);
    context.parsedJson = std::bind_front(warnOfRoundedJson, std::ref(message));
    context.readOutsideText = std::bind_front(noteOutsideText, std::ref(message));
    context.ownOutput = std::make_shared<OwnOutputGuard>(OwnOutputGuard::Setup{
        compiled.warningPolicy, wordFinder(compiled, processing, message, whole), context.warn,
        runOf(message).contentCheck, processing.hasScriptSent.get()});
    context.noteEffect = [&processing] { *processing.hasScriptReachedOut = true; };
    context.noteSimulatedSend = [&message] {
        if (message.doubt == UnconfirmedReason::None)
            message.doubt = UnconfirmedReason::SimulatedReceiver;
    };
    context.report = [&compiled, &message](ErrorEventType type, const QString &error) {
        publishError(compiled, message, type, error);
    };

    context.beforeEffect = [&compiled, &pending, &processing, &message] {
        // The results of earlier sends may not have been awaited. The source stage has none.
        const bool isSourceStage = message.isSource() && message.status == MessageStatus::Received;
        if (processing.storage.durable && !isSourceStage && !pending.waitUntilWritten()
            && processing.stop.stop_requested()) {
            compiled.scripts->requestStop();
            return false;
        }
        return syncForScript(compiled, pending);
    };

    // The message is being worked on for as long as this context exists, except while routing.
    std::shared_ptr<CrashCount::Scope> work;
    if (processing.trail->crashCount)
        work = std::make_shared<CrashCount::Scope>(processing.trail->crashCount,
                                                   CrashCount::Scope::Work);
    const auto earlierRoutes = earlierRoutesOf(message, EarlierRoutes::Sender::Script);
    const auto failures = watchRoutingResults(context, message);
    context.router = [&compiled, &pending, &processing, &message, whole, earlierRoutes, failures,
                      work](const QString &target, bool byId,
                            RawMessage raw) -> std::optional<Response> {
        const CrashCount::Scope pause(processing.trail->crashCount, CrashCount::Scope::Pause);
        const Sender sender{*compiled.scripts, processing.stop, compiled.config.name, &message,
                            failures};
        if (const auto settled = pending.waitUntilWritten(); !settled)
            return routingFailed(sender, target, settled.error());
        if (processing.trail->defersSync)
            pending.followOthers();
        raw.outputDurability = processing.outputDurability;
        raw.trail = processing.trail;
        raw.origin = MessageOrigin{compiled.config.id,
                                   processing.storage.enabled ? processing.messageId : 0,
                                   message.metaDataId};
        raw.earlierRoutes = earlierRoutes;
        raw.warnings += damageToPassOn(compiled, processing, message, whole, raw);
        if (raw.sourceMap.contains(MapKey::sourceMessageId))
            raw.run = std::make_shared<const RunRecord>(RunRecord{.imitatesChannelWriter = true});
        return route(*compiled.host, sender, target, byId, std::move(raw));
    };
    return context;
}

ScriptContext scriptContext(const CompiledChannel &compiled,
                            std::shared_ptr<const MessageTrail> sender, ConnectorMessage *unstored)
{
    ScriptContext context = channelScriptContext(compiled);
    context.uniqueTime = uniqueTimeFor(compiled, std::make_shared<ScriptClock::Reservation>());
    context.replacer = std::bind_front(replaceValuesAndWarn, nullptr, context.uniqueTime);
    context.router = routerOf(compiled.host,
                              {*compiled.scripts, sender->halted, compiled.config.name, unstored,
                               unstored ? watchRoutingResults(context, *unstored) : nullptr},
                              sender);
    context.warn = [&compiled, unstored](const Diagnostic &warning) {
        if (unstored)
            unstored->addWarning(scriptWarning(warning));
        const bool mayGetNoMessage = !unstored || unstored->messageId == 0;
        if (mayGetNoMessage && !compiled.warningPolicy.isOff(warning)
            && compiled.loggedWarnings->admit(sourceMetaDataId, warning.text()))
            Log::warning("channel", warning.text(), {{"channel", compiled.config.name}});
    };

    if (unstored)
        context.parsedJson = std::bind_front(warnOfRoundedJson, std::ref(*unstored));
    // Only attachment and batch scripts have such a trail.
    if (sender->defersSync || (sender->previous && sender->previous->defersSync)) {
        const auto pending = std::make_shared<PendingCommits>(compiled, sender->halted);
        pending->followOthers();
        context.beforeEffect = [&compiled, pending] { return syncForScript(compiled, *pending); };
        context.router = [pending, router = context.router](const QString &target, bool byId,
                                                            RawMessage message) {
            pending->followOthers();
            return router(target, byId, std::move(message));
        };
    }
    return context;
}

ScriptContext readerScriptContext(const CompiledChannel &compiled, const std::stop_token &halted,
                                  ConnectorMessage *unstored)
{
    return scriptContext(
        compiled, std::make_shared<MessageTrail>(MessageTrail{compiled.config.id, 0, halted}),
        unstored);
}

WordFinder watchOutputOfReader(ScriptContext &context, const CompiledChannel &compiled,
                               const QByteArray &script)
{
    const auto read = std::make_shared<OutputSources>();
    context.readOutsideText = [read](const QByteArray &text) {
        for (const QByteArray &mark : suspectMarksIn(text)) {
            if (!read->marks.contains(mark))
                read->marks += mark;
        }
    };

    WordFinder findWords = [&compiled, script,
                            find = wordFinder(compiled, read)](const QByteArray &text) {
        const Diagnostics words = find(text);
        const bool mayBeOfOthers = !words.isEmpty()
            && mayEmptyGlobalValue(compiled.wording.codeRunBy(script));
        return mayBeOfOthers ? Diagnostics() : words;
    };
    context.router = [&compiled, findWords, router = context.router](const QString &target,
                                                                     bool byId, RawMessage routed) {
        routed.warnings += checkRoutedWords(compiled, findWords, ContentCheck::AllLevels, routed);
        return router(target, byId, std::move(routed));
    };

    // The call belongs to none of the messages that the script returns.
    const auto report = [&compiled, reported = Diagnostics()](const Diagnostic &warning) mutable {
        if (reported.contains(warning) || compiled.warningPolicy.isOff(warning))
            return;
        reported += warning;
        if (compiled.loggedWarnings->admit(sourceMetaDataId, warning.text()))
            Log::warning("channel", warning.text(), {{"channel", compiled.config.name}});
        if (!compiled.warningPolicy.failing({warning}, WarningReach::Itself).isEmpty())
            compiled.host->sourceFailed(compiled.config.id, failureText({warning}));
    };
    context.ownOutput = std::make_shared<OwnOutputGuard>(
        OwnOutputGuard::Setup{compiled.warningPolicy, findWords, report});
    return findWords;
}

ScriptContext lifecycleScriptContext(const CompiledChannel &compiled, const std::stop_token &halted)
{
    return scriptContext(
        compiled,
        std::make_shared<MessageTrail>(MessageTrail{
            .channelId = compiled.config.id, .halted = halted, .isLifecycleScript = true}));
}

} // namespace millrace
