// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/channel_builder.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/hosting/deferred_connector.h"
#include "engine/channel/isolation/isolated_connectors.h"
#include "engine/channel/isolation/simulated_destination.h"
#include "engine/channel/java/java_plan.h"
#include "engine/channel/response_selector.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/settings/setting_variables.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/channel/validation/bare_variables.h"
#include "engine/channel/validation/foreign_paths.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/channel/validation/setting_check.h"
#include "engine/model/config/column_names.h"
#include "engine/model/settings/property_values.h"
#include "engine/store/column_limits.h"

#include <set>

#include <deque>

namespace millrace {

namespace {

// A queue works from stored content, so the storage mode must keep it.
void checkQueues(const ChannelConfig &config, const SourceSettings &source,
                 const StorageSettings &storage, ProblemReport &report)
{
    if (!source.respondAfterProcessing && !storage.allowsSourceQueue()) {
        report.add(
            diagnostic("insufficient-storage-mode/source"_code, {storageModeName(storage.mode)}),
            {sourceMetaDataId, ProblemPart::Storage}, describeConnector(config.source));
    }
    for (const ConnectorConfig &destination : config.destinations) {
        if (destination.enabled && DestinationSettings::from(destination.properties).queueEnabled
            && !storage.allowsDestinationQueue()) {
            report.add(diagnostic("insufficient-storage-mode/destination"_code,
                                  {storageModeName(storage.mode)}),
                       {destination.metaDataId, ProblemPart::Storage},
                       describeConnector(destination));
        }
    }
}

void checkNames(const ChannelConfig &config, ProblemReport &report)
{
    std::set<QString> names;
    std::set<MetaDataId> ids;
    for (const ConnectorConfig &destination : config.destinations) {
        const ProblemLocation position{destination.metaDataId, ProblemPart::Properties, u"name"_s};
        if (!names.insert(destination.name).second)
            report.add(diagnostic("duplicate-name/destination"_code, {destination.name}), position,
                       {});
        if (!ids.insert(destination.metaDataId).second)
            report.add(
                diagnostic("duplicate-name/id"_code, {QString::number(destination.metaDataId)}),
                position, {});
    }
}

void checkColumns(const ChannelConfig &config, const ChannelServices &services,
                  ProblemReport &report)
{
    const int limit = maxColumnNameBytesOn(services.hasDatabaseServer ? StoreDatabase::Postgres
                                                                      : StoreDatabase::Sqlite);
    if (const auto problem = columnNameProblem(config.metaDataColumns, limit))
        report.add(*problem, {{}, ProblemPart::Summary, u"metaDataColumns"_s}, {});
}

class Builder
{
public:
    Builder(const ChannelConfig &config, const ChannelServices &services,
            SharedMap &globalChannelMap, TemplateCode templates)
        : m_services(services), m_java(planJava(config, services)), m_report(services.codeTemplates)
    {
        m_compiled.config = config;
        m_compiled.isFromBridgeLink = isBridgeLinkChannel(config.document);
        m_compiled.storage = StorageSettings::forMode(config.storageMode);
        m_compiled.storage.encryption = config.encryption;
        m_compiled.storage.storeAttachments = m_compiled.storage.storeAttachments
            && config.storeAttachments;
        m_compiled.sourceSettings = SourceSettings::from(config.source.properties);
        m_compiled.threadSuffix = u"%1 (%2)"_s.arg(config.name, config.id);
        m_compiled.inputs = ChannelInputs(config, services);
        m_compiled.wording = ChannelWording(config, services);
        m_compiled.java = m_java.choice;
        ScriptPoolOptions poolOptions = services.scriptPool;
        poolOptions.drivers = m_java.drivers;
        m_compiled.scripts = ScriptPool::create(config.name, services.scriptLimits,
                                                templates == TemplateCode::Compiled
                                                    ? services.codeTemplates
                                                    : std::vector<CodeTemplate>(),
                                                m_java.jvm, poolOptions);
        m_compiled.execution = services.execution;
        m_compiled.budget = services.scriptLimits.message;
        m_compiled.warningPolicy = services.warningPolicy;
        m_compiled.mappedTitles = services.mappedTitles;
        m_compiled.globalChannelMap = &globalChannelMap;
        m_compiled.globalMap = &services.globalMap;
        m_compiled.configurationMap = &services.configurationMap;
        m_compiled.host = &services.host;
        m_compiled.store = &services.store;
        m_compiled.events = services.events;
        m_compiled.waits = services.waits;
        m_compiled.crashCounts = services.crashCounts;
        m_compiled.scriptServices = services.scriptServices;
        for (const ConnectorConfig &destination : config.destinations) {
            if (destination.enabled)
                m_compiled.destinationNames.push_back({destination.metaDataId, destination.name});
        }
    }

    ChannelBuild build()
    {
        checkNames(m_compiled.config, m_report);
        if (!isPreview()) // Its store has no columns.
            checkColumns(m_compiled.config, m_services, m_report);
        checkQueues(m_compiled.config, m_compiled.sourceSettings, m_compiled.storage, m_report);
        scripts();
        attachments();
        source();
        destinations();
        m_report.merge(
            checkChannelSettings(m_compiled.config, m_services.connectors, m_services.dataTypes));
        if (!isPreview()) // Simulated connectors use no files.
            m_report.merge(checkConnectorPaths(m_compiled.config, m_services.connectors, paths()));
        std::vector<ChannelProblem> problems = m_report.take();
        // These come first, because a missing JVM may be the cause of other errors.
        problems.insert(problems.begin(), m_java.problems.begin(), m_java.problems.end());
        return {std::move(m_compiled), std::move(problems)};
    }

private:
    const PathMap &paths() const { return m_services.scriptLimits.access.pathMap(); }
    bool isPreview() const { return m_services.execution == Execution::Preview; }
    bool isIsolated() const
    {
        return m_services.connectors.limits().gate.isIsolated() && !isPreview();
    }
    ConnectorType runnable(const ConnectorType &type) const
    {
        return isIsolated() ? isolatedConnectorType(type, m_services.dataTypes) : type;
    }

    ScriptId compile(ProblemLocation position, const QString &where, const QString &script,
                     CodeContext context)
    {
        const auto id = m_compiled.scripts->compileScript(where, script, context);
        if (id)
            return *id;
        m_report.script(std::move(position), where, script, id.error());
        return {};
    }

    void scripts()
    {
        for (const ChannelLevelScript &script : channelScripts(m_compiled.config, m_services))
            m_compiled.*script.compiled = compile(script.location, script.where, script.text,
                                                  script.context);
    }

    void attachments()
    {
        const ConnectorConfig &source = m_compiled.config.source;
        if (source.properties.flag(streamingKey, false) && !m_compiled.storage.storeAttachments) {
            m_report.add(diagnostic("insufficient-storage-mode/attachments"_code),
                         {sourceMetaDataId, ProblemPart::Storage}, describeConnector(source));
        }
        auto handler = AttachmentHandler::create(m_compiled.config.attachmentHandler,
                                                 *m_compiled.scripts);
        if (handler) {
            m_compiled.attachmentHandler = std::move(*handler);
            return;
        }

        const bool isPlugin = handler.error().code == ErrorCode::Unsupported;
        m_report.compileError(isPlugin ? "missing-plugin"_code : "invalid-attachment-handler"_code,
                              {{}, ProblemPart::Attachments}, handler.error());
    }

    std::unique_ptr<DataType> dataType(const ConnectorConfig &connector,
                                       const DataTypeConfig &config, const QByteArray &field,
                                       const QString &where)
    {
        auto type = m_services.dataTypes.create(config.name, config.properties);
        if (type)
            return std::move(*type);
        const DiagnosticCode code = m_services.dataTypes.find(config.name)
            ? "invalid-data-type"_code
            : "missing-plugin"_code;
        m_report.add(diagnostic(code, {type.error().message}),
                     {connector.metaDataId, ProblemPart::DataTypes, {}, 0, field}, where);
        return {};
    }

    // Compiles a filter and transformer, or a response transformer. Returns null after reporting an
    // error.
    std::unique_ptr<FilterTransformer> stage(const ConnectorConfig &connector,
                                             const FilterTransformer::Origin &position,
                                             ProblemPart part, const FilterConfig &filter,
                                             const TransformerConfig &transformer)
    {
        const QByteArray element = part == ProblemPart::Transformer ? "transformer/"
                                                                    : "responseTransformer/";
        const auto inbound = dataType(connector, transformer.inbound, element + "inboundDataType",
                                      position.name + u", inbound data type"_s);
        const auto outbound = dataType(connector, transformer.outbound,
                                       element + "outboundDataType",
                                       position.name + u", outbound data type"_s);
        const bool hasTypes = inbound && outbound;
        Result<std::unique_ptr<FilterTransformer>, CompileError> made = CompileError(Error());
        if (hasTypes) {
            made = FilterTransformer::create(position, filter, transformer, *m_compiled.scripts,
                                             m_services.dataTypes);
            if (made)
                return std::move(*made);
        }

        const ScriptAccess &access = m_services.scriptLimits.access;
        const bool hasFaultyRule = m_report.elements(
            {connector.metaDataId, ProblemPart::Filter}, position.name,
            checkElements(filter.rules, ElementList::Rules, access));
        const bool hasFaultyStep = m_report.elements(
            {connector.metaDataId, part}, position.name,
            checkElements(transformer.steps, ElementList::Steps, access));
        if (hasTypes && !hasFaultyRule && !hasFaultyStep)
            m_report.compileError("syntax-error"_code, {connector.metaDataId, part}, made.error());
        return {};
    }

    const ConnectorType *connectorType(const ConnectorConfig &config, const QString &where)
    {
        const ConnectorType *type = m_services.connectors.find(config.transportName, config.mode);
        if (type)
            return type;

        const ProblemLocation location{config.metaDataId, ProblemPart::Properties};
        if (!isIsolated()) {
            m_report.add(diagnostic("missing-plugin/connector"_code, {config.transportName}),
                         location, where);
            return nullptr;
        }
        m_report.add(diagnostic("simulated-plugin"_code, {config.transportName}), location, where);
        return &m_standIns.emplace_back(unknownConnectorType(config));
    }

    ChannelConnectorContext &addContext(const ConnectorConfig &config)
    {
        ConnectorLimits limits = m_services.connectors.limits();
        limits.message = m_compiled.budget;
        return *m_compiled.connectorContexts.emplace_back(std::make_unique<ChannelConnectorContext>(
            m_compiled.config, config, std::move(limits), m_java.drivers));
    }

    // An isolated workspace simulates what an ordinary one refuses, such as another JMS provider.
    void warnIfUnsupported(ChannelConnectorContext &context)
    {
        const ConnectorConfig &config = context.config();
        const ConnectorType *type = m_services.connectors.find(config.transportName, config.mode);
        if (!type || !isIsolated())
            return;

        const auto warn = [&](const auto &made) {
            if (made || made.error().code != ErrorCode::Unsupported)
                return;
            m_report.add(diagnostic("simulated-plugin/settings"_code, {made.error().message}),
                         {config.metaDataId, ProblemPart::Properties}, describeConnector(config));
        };
        if (config.isSource())
            warn(createOrDeferSource(*type, context));
        else
            warn(createOrDeferDestination(*type, context));
    }

    // Validates a connector's properties and compiles its scripts into `context`.
    void compileProperties(ChannelConnectorContext &context, const ConnectorType &declared,
                           const std::optional<Error> &factoryError, CodeContext codeContext)
    {
        const ConnectorConfig &config = context.config();
        const ConnectorType type = typeForValidation(declared, config.properties);
        const QString where = u"%1 (%2)"_s.arg(describeConnector(config), config.transportName);
        if (factoryError)
            m_report.connector(config, type, where, *factoryError);
        warnIfUnsupported(context);
        m_report.properties(config, type, where);
        for (const PropertySpec &spec : type.properties) {
            if (spec.kind != PropertyKind::Script)
                continue;
            const QString text = isInUse(spec, type, config.properties)
                ? config.properties.string(spec.key)
                : QString();
            const ScriptId script = compile(
                {config.metaDataId, ProblemPart::Properties, QString::fromUtf8(spec.key)},
                describeConnector(config), text, codeContext);
            context.addScript(spec.key, script);
        }
    }

    void source()
    {
        const ConnectorConfig &config = m_compiled.config.source;
        const QString where = describeConnector(config);
        warnOfResponse();
        if (auto inbound = m_services.dataTypes.create(config.transformer.inbound.name,
                                                       config.transformer.inbound.properties);
            inbound) {
            m_compiled.sourceInbound = std::move(*inbound);
            batching();
        }

        m_compiled.sourceFilterTransformer = stage(
            config, {where, CodeContext::SourceFilterTransformer}, ProblemPart::Transformer,
            config.filter, config.transformer);
        const ConnectorType *type = connectorType(config, where);
        if (!type)
            return;

        ChannelConnectorContext &context = addContext(config);
        auto connector = createOrDeferSource(runnable(*type), context);
        if (connector)
            m_compiled.source = std::move(*connector);
        compileProperties(context, *type,
                          connector ? std::nullopt : std::optional(connector.error()),
                          CodeContext::SourceReceiver);
    }

    void warnOfResponse()
    {
        const QString &wanted = m_compiled.sourceSettings.responseVariable;
        const QString taken = responseSetting(m_compiled.sourceSettings);
        if (taken == wanted)
            return;
        m_report.add(diagnostic("response-with-source-queue"_code, {wanted, taken}),
                     {sourceMetaDataId, ProblemPart::Properties,
                      u"sourceConnectorProperties/responseVariable"_s},
                     describeConnector(m_compiled.config.source));
    }

    void batching()
    {
        if (!m_compiled.sourceSettings.processBatch)
            return;

        const QString where = u"Source, Process Batch"_s;
        const ProblemLocation position{sourceMetaDataId, ProblemPart::DataTypes};
        const DataTypeConfig &inbound = m_compiled.config.source.transformer.inbound;
        const DataTypeInfo *type = m_services.dataTypes.find(inbound.name);
        if (!type->batchFormat) {
            m_report.add(diagnostic("invalid-batch/data-type"_code, {type->label}),
                         {sourceMetaDataId, ProblemPart::Properties,
                          u"sourceConnectorProperties/processBatch"_s},
                         where);
            return;
        }

        auto format = type->batchFormat(inbound.properties);
        if (!format) {
            m_report.add(diagnostic("invalid-batch"_code, {format.error().message}), position,
                         where);
            return;
        }

        Batching batching{std::move(*format), {}};
        if (!batching.format.createSplitter) {
            const auto script = m_compiled.scripts->compileScript(
                u"Batch script"_s, batching.format.script, CodeContext::Batch);
            if (!script)
                m_report.script(position, u"Batch script"_s, batching.format.script,
                                script.error());
            else if (!script->valid())
                m_report.add(diagnostic("invalid-batch/script"_code), position, where);
            else
                batching.script = *script;
        }
        m_compiled.batching = std::move(batching);
    }

    void destinations()
    {
        for (const auto &positions : destinationChains(m_compiled.config)) {
            Chain chain;
            chain.id = positions.front().chainId;
            for (const ChainPosition &position : positions) {
                std::unique_ptr<Destination> destination = makeDestination(
                    *m_compiled.config.connector(position.metaDataId), position);
                if (!destination) {
                    MILLRACE_CHECK(
                        m_report.hasError()); // Otherwise the channel would run without it.
                    continue;
                }
                chain.destinations.push_back(destination.get());
                m_compiled.destinations.push_back(std::move(destination));
            }
            m_compiled.chains.push_back(std::move(chain));
        }
    }

    std::unique_ptr<FilterTransformer> responseStage(const ConnectorConfig &config,
                                                     const QString &where)
    {
        const FilterTransformer::Origin position{u"Response of "_s + where,
                                                 CodeContext::ResponseTransformer};
        if (config.responseTransformer)
            return stage(config, position, ProblemPart::ResponseTransformer, {},
                         *config.responseTransformer);
        // By default the response has the outbound data type, whose errors were already reported
        // for the transformer.
        const DataTypeConfig &type = config.transformer.outbound;
        auto made = FilterTransformer::create(position, {}, {{}, type, type, {}, {}},
                                              *m_compiled.scripts, m_services.dataTypes);
        if (made)
            return std::move(*made);
        if (m_services.dataTypes.create(type.name, type.properties))
            m_report.compileError("syntax-error"_code,
                                  {config.metaDataId, ProblemPart::ResponseTransformer},
                                  made.error());
        return {};
    }

    // Returns null after reporting an error.
    std::unique_ptr<Destination> makeDestination(const ConnectorConfig &config,
                                                 const ChainPosition &position)
    {
        const QString where = describeConnector(config);
        Destination::Components components;
        components.position = position;
        components.filterTransformer = stage(
            config, {where, CodeContext::DestinationFilterTransformer}, ProblemPart::Transformer,
            config.filter, config.transformer);
        components.responseTransformer = responseStage(config, where);
        const ConnectorType *type = connectorType(config, where);
        if (!type)
            return {};
        ChannelConnectorContext &context = addContext(config);
        // A simulated connector does not read its settings, so their variables need no values.
        auto connector = isPreview() ? type->createDestination(context)
                                     : createOrDeferDestination(runnable(*type), context);
        compileProperties(context, *type,
                          connector ? std::nullopt : std::optional(connector.error()),
                          CodeContext::DestinationDispatcher);
        components.bareVariables = bareVariablesOf(config, m_compiled.config, m_services);
        components.wording = m_compiled.wording;
        if (!connector || !components.filterTransformer || !components.responseTransformer)
            return {};
        components.connector = std::move(*connector);

        const QString threadNameSuffix =
            u"%1, %2 (%3)"_s.arg(m_compiled.threadSuffix, config.name).arg(config.metaDataId);
        components.threadName = u"%1 Process Thread on %2"_s.arg(type->transportName,
                                                                 threadNameSuffix);
        auto settings = DestinationSettings::from(config.properties);
        if (isPreview())
            settings.threadCount = 1;
        if (settings.queueEnabled) {
            components.queue = std::make_shared<DestinationQueue>(DestinationQueue::Options{
                m_compiled.config.id, config.metaDataId, settings, threadNameSuffix,
                [maps = sharedMaps(m_compiled)](const QString &key) { return maps.shared(key); },
                isPreview() ? RetrySettings() : RetrySettings::from(config.properties),
                m_compiled.work});
        }
        return std::make_unique<Destination>(config, *type, std::move(components));
    }

    const ChannelServices &m_services;
    const JavaPlan m_java;
    CompiledChannel m_compiled;
    ProblemReport m_report;
    std::deque<ConnectorType> m_standIns;
};

} // namespace

ChannelBuild buildChannel(const ChannelConfig &config, const ChannelServices &services,
                          SharedMap &globalChannelMap, TemplateCode templates)
{
    return Builder(config, services, globalChannelMap, templates).build();
}

std::vector<ChannelLevelScript> channelScripts(const ChannelConfig &config,
                                               const ChannelServices &services)
{
    const auto at = [](const QString &item) {
        return ProblemLocation{{}, ProblemPart::Scripts, item};
    };

    const auto atGlobal = [](const QString &item) {
        return ProblemLocation{{}, ProblemPart::GlobalScripts, item};
    };

    const ChannelScripts &own = config.scripts;
    const ChannelScripts &global = services.globalScripts;
    return {
        {at(u"Deploy"_s), u"Deploy script"_s, CodeContext::Deploy, own.deploy,
         &CompiledChannel::deployScript},
        {at(u"Undeploy"_s), u"Undeploy script"_s, CodeContext::Undeploy, own.undeploy,
         &CompiledChannel::undeployScript},
        {at(u"Preprocessor"_s), u"Preprocessor"_s, CodeContext::Preprocessor, own.preprocessing,
         &CompiledChannel::preprocessor},
        {at(u"Postprocessor"_s), u"Postprocessor"_s, CodeContext::Postprocessor, own.postprocessing,
         &CompiledChannel::postprocessor},
        {atGlobal(u"Preprocessor"_s), u"Global preprocessor"_s, CodeContext::GlobalPreprocessor,
         global.preprocessing, &CompiledChannel::globalPreprocessor},
        {atGlobal(u"Postprocessor"_s), u"Global postprocessor"_s, CodeContext::GlobalPostprocessor,
         global.postprocessing, &CompiledChannel::globalPostprocessor},
    };
}

QString describeConnector(const ConnectorConfig &connector)
{
    if (connector.isSource())
        return u"Source"_s;
    return u"Destination %1 \"%2\""_s.arg(connector.metaDataId).arg(connector.name);
}

} // namespace millrace
