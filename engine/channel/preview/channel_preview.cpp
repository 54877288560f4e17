// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/preview/channel_preview.h"

#include "engine/base/literals.h"
#include "engine/base/log_redirect.h"
#include "engine/base/wall_clock.h"
#include "engine/channel/java/java_plan.h"
#include "engine/channel/scripts/global_script.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel_xml/secrets.h"
#include "engine/datatype/delimited/delimited_header.h"
#include "engine/model/scripts/script_text.h"
#include "engine/model/testing/channel_test.h"
#include "engine/script/realm/unshared_data.h"

namespace millrace {

namespace {

const QString globalDeployScript = u"Global deploy script"_s;

ChannelConfig storingEverything(ChannelConfig config)
{
    config.storageMode = StorageMode::Development;
    config.removeContentOnCompletion = false;
    config.removeAttachmentsOnCompletion = false;
    return config;
}

std::shared_ptr<SimulatedClock> simulatedClockOf(const PreviewSetup &setup)
{
    if (!setup.clock) // Scripts really sleep if their calls are real.
        return setup.allowed || setup.recorded ? nullptr : std::make_shared<SimulatedClock>();
    return std::make_shared<SimulatedClock>(*setup.clock, testTimeZone(setup.timeZone));
}

QByteArray publishedTextOf(const ChannelConfig &channel, const std::vector<CodeTemplate> &templates)
{
    QByteArray text = writeProperties(withoutSecrets(channel.document));
    for (const CodeTemplate &each : templates)
        text += each.code;
    return text;
}

JavaChoice globalJavaChoice(const ChannelServices &services,
                            const std::vector<CodeTemplate> &templates)
{
    const QString &script = services.globalScripts.deploy;
    if (isEmptyScript(script))
        return {};
    return planGlobalJava(
               findJavaNeeds(globalDeployScript, script, CodeContext::GlobalDeploy, templates),
               services.resources, services.scriptLimits.access, Execution::Preview)
        .choice;
}

// Scripts that use the JVM cannot be restricted. Skipping and replaying do not depend on this.
void blockSideEffects(ScriptAccess &access, const JavaChoice &java, SideEffects allowed)
{
    for (const auto &[effect, kind] : {std::pair(SideEffect::Files, AccessKind::Files),
                                       std::pair(SideEffect::Network, AccessKind::Network),
                                       std::pair(SideEffect::Processes, AccessKind::Processes)}) {
        if (!java.usesJvm && !allowed.testFlag(effect))
            access.block(kind);
    }
    if (allowed.testFlag(SideEffect::Jvm))
        access.allowDrivers();
}

// In an isolated workspace, a recording reaches the site, but only while its writes are skipped.
void openSiteForRecording(ScriptAccess &access, const PreviewSetup &setup)
{
    const SideEffects reading = setup.recorded & ~setup.allowed;
    if (reading.testFlag(SideEffect::Network))
        access.setGate(access.gate().forRecording());
    if (reading.testFlag(SideEffect::Files))
        access.setPathMap(access.pathMap().unconfined());
}

// Lowers the timeout of `limits`, and returns the error for it if it is the preview's.
QString limitTime(ScriptLimits &limits, std::chrono::milliseconds timeout, SideEffects real)
{
    if (limits.timeout.count() > 0 && limits.timeout <= timeout)
        return {};
    limits.timeout = timeout;
    const QString question = real ? u"Does it wait that long, or have an endless loop?"_s
                                  : u"Does it have an endless loop?"_s;
    return u"The preview stopped the script after %1 s. %2"_s.arg(
        QString::number(double(timeout.count()) / 1000), question);
}

// Whoever allows a side effect, as for a lookup, does not expect a Database Writer to write. So a
// connector that only has the option of a script then gets a reply in place of running it.
std::map<MetaDataId, SimulatedReply> repliesFor(const PreviewSetup &setup,
                                                const ConnectorRegistry &connectors)
{
    std::map<MetaDataId, SimulatedReply> replies = setup.replies;
    if (!setup.allowed)
        return replies;
    for (const ConnectorConfig &destination : setup.channel.destinations) {
        const ConnectorType *type = connectors.find(destination.transportName, destination.mode);
        const bool hasOptionalScript = type && sendsByScript(*type, destination.properties)
            && !sendsByScript(*type, PropertyTree());
        SimulatedReply &reply = replies[destination.metaDataId];
        if (hasOptionalScript && reply.kind == SimulatedReply::Kind::Ack)
            reply = {SimulatedReply::Kind::Text};
    }
    return replies;
}

// The settings of a simulated connector and of the storage have no effect on the result.
bool preventsPreview(const ChannelProblem &problem, const ChannelConfig &config,
                     const ConnectorRegistry &connectors)
{
    if (!problem.isError() || problem.is("insufficient-storage-mode"_code))
        return false;
    if (problem.location.part != ProblemPart::Properties || !problem.location.connector
        || problem.is("invalid-batch"_code) || problem.is("duplicate-name"_code))
        return true;
    const ConnectorConfig &connector = *config.connector(*problem.location.connector);
    const ConnectorType *type = connectors.find(connector.transportName, connector.mode);
    return type && sendsByScript(*type, connector.properties);
}

} // namespace

// Passes on only routing, which scripts skip unless it is allowed or recorded.
class ChannelPreview::Host final : public ConnectorHost
{
public:
    Host(const ChannelPreview &preview, const Workspace &workspace)
        : m_preview(preview), m_real(workspace.services.host),
          m_openUndeployed(workspace.openUndeployed)
    {}

    Result<std::optional<Response>> routeMessage(const ChannelId &target,
                                                 RawMessage message) override
    {
        message.sourceMap = unsharedData(message.sourceMap);
        message.origin.reset(); // No stored message led to this one.
        if (const auto other = m_openUndeployed ? m_openUndeployed(target, m_preview.m_stop)
                                                : nullptr)
            return routeToPreview(*other, std::move(message));
        // The other channel is a real one.
        const LogRedirect toTheLog(nullptr);
        const ClockScope systemClock(nullptr);
        return m_real.routeMessage(target, std::move(message));
    }
    ChannelId channelIdByName(const QString &name) const override
    {
        return m_real.channelIdByName(name);
    }
    void connectionChanged(const ChannelId &, MetaDataId, ConnectionState, const QString &) override
    {}

private:
    Result<std::optional<Response>> routeToPreview(ChannelPreview &other, RawMessage message) const
    {
        m_preview.m_trace->addLogEntry(
            {LogLevel::Warning,
             u"The target of router is not deployed, so its preview has answered, with simulated "
             "destinations"_s,
             {}});
        message.trail.reset();
        const PreviewOutput output = other.process(std::move(message));
        for (const BlockedCall &call : other.takeTrace().blocked) {
            if (call.hasThrown() || call.reason == BlockedCall::Reason::UncopiedObject)
                m_preview.m_trace->addBlockedCall({call.kind, call.target, {}, call.reason});
        }
        if (!output.error.isEmpty())
            return Error{ErrorCode::Invalid, output.error};
        return output.response;
    }

    const ChannelPreview &m_preview;
    ConnectorHost &m_real;
    const OpenUndeployed m_openUndeployed;
};

ChannelPreview::ChannelPreview(const PreviewSetup &setup, const Workspace &workspace,
                               Observation observation, const std::stop_token &stop)
    : m_setup(setup), m_workspace(workspace),
      m_published(publishedTextOf(setup.channel, workspace.services.codeTemplates)),
      m_clock(simulatedClockOf(setup)), m_stop(stop),
      m_replies{repliesFor(setup, workspace.services.connectors)},
      m_connectors(simulatedConnectors(setup.channel, workspace.services.connectors,
                                       workspace.services.dataTypes, m_replies)),
      m_gaps(setup.channel, workspace.services), m_store(setup.channel.id, setup.channel.name),
      m_host(std::make_unique<Host>(*this, workspace))
{
    const ChannelServices &real = workspace.services;
    ChannelServices services{.store = m_store,
                             .connectors = m_connectors,
                             .dataTypes = real.dataTypes,
                             .host = *m_host,
                             .globalMap = m_globalMap,
                             .configurationMap = m_configuration,
                             .scriptLimits = real.scriptLimits,
                             .globalScripts = real.globalScripts,
                             .scriptServices = real.scriptServices,
                             .codeTemplates = real.codeTemplates,
                             .resources = real.resources,
                             .execution = Execution::Preview,
                             .warningPolicy = real.warningPolicy,
                             .mappedTitles = real.mappedTitles};
    m_levels = real.warningPolicy.levels();
    const QStringList files = scriptFilesOfChannel(setup.channel);
    const bool readsFiles = setup.allowed.testFlag(SideEffect::Files);
    services.scriptLimits.access.limitScriptFiles(readsFiles ? files : QStringList());
    const JavaChoice java = planJava(setup.channel, services).choice;
    const JavaChoice globalJava = globalJavaChoice(services, workspace.globalTemplates);
    const bool usesJvm = java.usesJvm || globalJava.usesJvm;
    const SideEffects realEffects = setup.allowed | setup.recorded;
    const int slowdown = observation.debugger || realEffects ? 10 : 1;
    m_trace = std::make_shared<ScriptTrace>(
        ScriptTrace::Options{
            observation.detail, observation.debugger,
            limitTime(services.scriptLimits, setup.timeout * slowdown, realEffects),
            setup.tracksStatements},
        loadRecordings(setup));
    if (!m_problems.empty())
        return;
    for (const auto &[path, recording] : workspace.recordings) {
        if (!recording) {
            m_trace->addLogEntry(
                {LogLevel::Warning,
                 u"tests/%1 is not replayed: %2"_s.arg(path, recording.error().message),
                 {}});
        }
    }
    m_replies.onSend = [this](const PropertyTree &sent) { m_trace->calls().addSentSettings(sent); };
    services.scriptPool = {.trace = m_trace};
    openSiteForRecording(services.scriptLimits.access, setup);
    m_globalLimits = services.scriptLimits;
    blockSideEffects(services.scriptLimits.access, java, setup.allowed | setup.recorded);
    blockSideEffects(m_globalLimits.access, globalJava, setup.allowed | setup.recorded);
    if (!files.isEmpty() && !readsFiles) {
        m_trace->addBlockedCall({SideEffect::Files, files.first(), {}});
        m_problems.push_back(
            {diagnostic("preview-not-allowed/files"_code, {files.first()}), {}, {}});
        return;
    }
    if (usesJvm && !setup.allowed.testFlag(SideEffect::Jvm)) {
        const QString reason = (java.usesJvm ? java : globalJava).subject;
        m_trace->addBlockedCall({SideEffect::Jvm, reason, {}});
        m_problems.push_back({diagnostic("preview-not-allowed/jvm"_code, {reason}), {}, {}});
        return;
    }

    const LogRedirect redirect(std::bind_front(&ChannelPreview::receiveLogEntry, this));
    open(storingEverything(setup.channel), services);
    if (!m_channel)
        return;
    m_whenStopped.emplace(stop, [this] { m_channel->interrupt(); });
    const ClockScope clock(m_clock);
    deploy(setup);
    if (const Result<void> started = m_channel->start(); !started)
        m_problems.push_back(
            {diagnostic("preview-failed"_code, {started.error().message}), {}, {}});
}

ChannelPreview::~ChannelPreview()
{
    const LogRedirect discard([](const LogEntry &) {});
    m_whenStopped.reset();
    m_channel.reset();
    m_globalDeployScript = {};
}

bool ChannelPreview::restart(const PreviewSetup &setup)
{
    // Real calls leave what cannot be discarded here, such as the static fields of Java classes.
    const bool hasRealEffects = setup.allowed || setup.recorded || m_setup.allowed
        || m_setup.recorded;
    const bool lacksData = (setup.maps == PreviewMaps::Copied && m_setup.maps != setup.maps)
        || (setup.savedCalls == SavedCalls::Replayed && m_setup.savedCalls != setup.savedCalls);
    if (hasRealEffects || lacksData || setup.timeout != m_setup.timeout)
        return false;

    // The compiled settings depend on which keys the configuration map has.
    const QStringList keys = m_configuration.current()->keys();
    CallSession::Options calls = loadRecordings(setup);
    if (!m_problems.empty() || calls.configuration.keys() != keys)
        return false;

    const LogRedirect redirect(std::bind_front(&ChannelPreview::receiveLogEntry, this));
    m_globalMap.clear();
    m_globalChannelMap.clear();
    m_channel->compiled().scripts->restoreBuiltIns();
    if (m_globalDeployScript.pool)
        m_globalDeployScript.pool->restoreBuiltIns();
    m_store.setNextMessageId(1);
    m_trace->takeResult();
    m_trace->skippedFiles() = {};

    m_trace->calls().restart(std::move(calls));
    m_replies.chosen = repliesFor(setup, m_connectors);
    m_clock = simulatedClockOf(setup);
    const ClockScope clock(m_clock);
    deploy(setup);
    return true;
}

// Also sets the configuration map, in which the recordings fill the gaps.
CallSession::Options ChannelPreview::loadRecordings(const PreviewSetup &setup)
{
    CallSession::Options options{
        setup.allowed, setup.recorded, {}, *m_workspace.services.configurationMap.current()};
    if (const Result<CallRecording> own = CallRecording::read(setup.calls)) {
        options.recordings.push_back(*own);
    } else {
        m_problems.push_back(
            {diagnostic("preview-failed/calls"_code, {own.error().message}), {}, {}});
    }

    for (const SavedRecording &saved : m_workspace.recordings) {
        if (saved.recording && setup.savedCalls == SavedCalls::Replayed)
            options.recordings.push_back(*saved.recording);
    }

    for (const CallRecording &recording : options.recordings) {
        const QMap<QString, QString> &entries = recording.configuration;
        // A real call needs the real entries, and a masked password could lock an account.
        for (auto entry = entries.begin();
             entry != entries.end() && !setup.recorded && !(setup.allowed & recordableEffects);
             ++entry) {
            if (!options.configuration.contains(entry.key()))
                options.configuration.insert(entry.key(), entry.value());
        }
    }

    m_configuration.replace(options.configuration);
    options.published = m_published;
    // A test depends on nothing but its own recording.
    options.readsRedirected = setup.savedCalls == SavedCalls::Replayed;
    options.routedStatus = m_workspace.routedStatus;
    options.secrets = m_workspace.services.scriptLimits.access.gate().secretValues();
    return options;
}

void ChannelPreview::putGlobalEntries(const ValueMap &global, const ValueMap &globalChannel)
{
    for (const auto &[map, values] :
         {std::pair(&m_globalMap, &global), std::pair(&m_globalChannelMap, &globalChannel)}) {
        for (auto entry = values->begin(); entry != values->end(); ++entry)
            map->put(entry.key(), *entry);
    }
}

void ChannelPreview::open(const ChannelConfig &config, const ChannelServices &services)
{
    ChannelBuild build = buildChannel(config, services, m_globalChannelMap);
    m_problems = std::exchange(build.problems, {});
    std::erase_if(m_problems, [&](const ChannelProblem &problem) {
        return !preventsPreview(problem, config, m_connectors);
    });
    if (!m_problems.empty())
        return;
    if (auto opened = Channel::open(std::move(build)))
        m_channel = std::move(*opened);
    else
        m_problems.push_back({diagnostic("preview-failed"_code, {opened.error().message}), {}, {}});
}

void ChannelPreview::deploy(const PreviewSetup &setup)
{
    if (setup.maps == PreviewMaps::Copied) {
        m_workspace.globalMap.putInto(m_globalMap, *m_trace);
        m_workspace.globalChannelMap.putInto(m_globalChannelMap, *m_trace);
    }
    putGlobalEntries(setup.globalMap, setup.globalChannelMap);

    // Deploy scripts often open connections, so their errors are only recorded.
    runGlobalDeployScript();
    (void)m_channel->runDeployScript();
    putGlobalEntries(setup.globalMap, setup.globalChannelMap);
}

void ChannelPreview::runGlobalDeployScript()
{
    const ChannelServices &services = m_workspace.services;
    const auto done = runGlobalScript(
        {globalDeployScript, CodeContext::GlobalDeploy, services.globalScripts.deploy},
        {m_globalLimits,
         m_workspace.globalTemplates,
         services.resources,
         {.trace = m_trace},
         m_globalMap,
         m_configuration.current(),
         services.scriptServices,
         m_host.get(),
         {}},
        m_stop, m_globalDeployScript);
    if (!done && done.error().code != ErrorCode::Script) // The trace has the errors of a run.
        m_trace->addError({done.error().message, {.location = {CodeContext::GlobalDeploy}}});
}

// An entry with a category repeats an error that the message has.
void ChannelPreview::receiveLogEntry(const LogEntry &entry) const
{
    if (entry.level < LogLevel::Warning || !entry.field(u"category").isEmpty())
        return;
    const QString reason = entry.field(u"reason") + entry.field(u"warning"); // It has at most one.
    m_trace->addLogEntry(
        {entry.level, reason.isEmpty() ? entry.text : entry.text + u": "_s + reason, {}});
}

PreviewOutput ChannelPreview::process(RawMessage input)
{
    return dispatch(std::move(input), {});
}

PreviewOutput ChannelPreview::dispatch(RawMessage input, std::span<const ContentType> omitted)
{
    if (!m_problems.empty())
        return {.error = m_problems.front().sentence()};

    const LogRedirect redirect(std::bind_front(&ChannelPreview::receiveLogEntry, this));
    const ClockScope clock(m_clock);
    m_trace->calls().setInput(input.content);
    m_trace->skippedFiles() = {};
    if (input.reprocessing)
        m_store.setNextMessageId(input.reprocessing->messageId);

    // A stored message has been split off its batch already, and is not in this store to replace.
    // But the header of CSV that was stored whole, before the channel split it, is no row.
    const CompiledChannel &compiled = m_channel->compiled();
    const bool skipsHeader = compiled.batching
        && !expectedHeader(compiled.config.source.transformer.inbound.properties).isEmpty();
    const bool isStored = (std::exchange(input.reprocessing, std::nullopt) && !skipsHeader)
        || input.sourceMap.contains(MapKey::batchId);
    constexpr auto admission = Channel::Admission::Normal;
    PreviewOutput output;
    if (const auto result = isStored ? m_channel->dispatch(std::move(input), admission)
                                     : m_channel->dispatchPayload(std::move(input), admission)) {
        output.response = result->response;
        if (result->delivered)
            result->delivered({});
    } else {
        output.error = result.error().message;
    }

    for (MemoryMessageStore::Entry &entry : m_store.takeAll(omitted)) {
        if (!entry.attachments.empty())
            output.attachments.emplace(entry.message.messageId, std::move(entry.attachments));
        output.messages.push_back(std::move(entry.message));
    }
    using enum SimulationGaps::Input;
    m_gaps.report(output, isStored ? AlreadySplit : Received, m_replies, *m_trace);
    return output;
}

PreviewOutput ChannelPreview::process(RawMessage input, Replay replay)
{
    input.reprocessing = Reprocessing{replay.messageId};
    m_replies.recorded = std::move(replay.replies);
    PreviewOutput output = dispatch(std::move(input), replay.omitted);
    m_replies.recorded.clear();
    return output;
}

std::chrono::milliseconds ChannelPreview::takeSleepTime()
{
    if (!m_clock)
        return {};
    const std::chrono::milliseconds slept = m_clock->advanced();
    m_clock->advance(-slept);
    return slept;
}

PreviewResult ChannelPreview::run(const std::vector<RawMessage> &inputs)
{
    std::vector<PreviewOutput> outputs;
    for (size_t i = 0; i < inputs.size() && m_problems.empty(); ++i)
        outputs.push_back(process(inputs[i]));
    PreviewResult result = takeTrace();
    result.problems = m_problems;
    result.levels = m_levels;
    result.outputs = std::move(outputs);
    result.recording = calls().recording().text();
    // Reading an object can run the user's toString(). If that does not end, the maps stay empty.
    (void)withinBudget({.processorTime = m_setup.timeout}, 0, m_stop, [this, &result] {
        result.globalChannelMap = GlobalCopies::dataOf(m_globalChannelMap);
        result.globalMap = GlobalCopies::dataOf(m_globalMap);
    });
    return result;
}

} // namespace millrace
