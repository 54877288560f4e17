// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/channel_check.h"

#include "engine/base/folder_access.h"
#include "engine/base/literals.h"
#include "engine/channel/filter_transformer.h"
#include "engine/channel/hosting/deferred_connector.h"
#include "engine/channel/response_selector.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel/validation/content_check.h"
#include "engine/channel/validation/mistake_check.h"
#include "engine/channel/validation/named_items.h"
#include "engine/channel/validation/overwritten_variables.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/channel/validation/stale_helpers.h"
#include "engine/datatype/data_type.h"
#include "engine/model/config/channel_dependencies.h"
#include "engine/script/analysis/script_check.h"
#include "engine/script/step_generator.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace millrace {

namespace {

bool isSameAddress(const ExternalResource &a, const ExternalResource &b)
{
    const auto isEvery = [](const QString &host) {
        return host.isEmpty() || host == QLatin1String("0.0.0.0") || host == QLatin1String("::");
    };
    const auto plain = [](const QString &host) {
        return host == QLatin1String("localhost") ? u"127.0.0.1"_s : host;
    };
    return a.port == b.port && a.port != 0
        && (isEvery(a.host) || isEvery(b.host) || plain(a.host) == plain(b.host));
}

class ClashFinder
{
public:
    ClashFinder(const ChannelConfig &config, const ConnectorRegistry &connectors,
                const ValidationContext &validation, ProblemReport &report)
        : m_config(config), m_connectors(connectors), m_around(validation), m_report(report)
    {}

    void names()
    {
        for (const OtherChannel &otherChannel : m_around.otherChannels) {
            if (otherChannel.config->name == m_config.name) {
                m_report.add(diagnostic("duplicate-name/channel"_code, {m_config.name}),
                             {{}, ProblemPart::Summary, u"name"_s}, {});
            }
        }
    }

    void dependencies()
    {
        std::vector<std::shared_ptr<const ChannelConfig>> others;
        for (const OtherChannel &otherChannel : m_around.otherChannels)
            others.push_back(otherChannel.config);
        if (const QString circle = describeDependencyCycle(m_config, others); !circle.isEmpty()) {
            m_report.add(diagnostic("dependency-cycle"_code, {circle}),
                         {{}, ProblemPart::Dependencies}, {});
        }
    }

    void ports()
    {
        std::vector<ConnectorResource> own;
        for (ConnectorResource &use : connectorResources(m_config, m_connectors)) {
            if (use.use.kind != ExternalResource::Kind::Listens)
                continue;
            for (const ConnectorResource &other : own) {
                if (isSameAddress(use.use, other.use)) {
                    m_report.add(diagnostic("port-in-use/own"_code,
                                            {describeConnector(*other.connector),
                                             QString::number(use.use.port)}),
                                 use.location(), use.where());
                }
            }
            own.push_back(std::move(use));
        }

        for (const ConnectorResource &use : own) {
            // One warning is enough, however many channels have the port.
            const OtherChannel *worst = nullptr;
            for (const OtherChannel &other : m_around.otherChannels) {
                if (listensAt(other, use.use) && (!worst || certainty(other) > certainty(*worst)))
                    worst = &other;
            }
            if (worst)
                clash(use, *worst).cause = u"port %1"_s.arg(use.use.port);
        }
    }

    void sendsToItself()
    {
        const std::vector<ConnectorResource> uses = connectorResources(m_config, m_connectors);
        for (const ConnectorResource &sender : uses) {
            const ExternalResource &peer = sender.use;
            if (peer.kind != ExternalResource::Kind::Connects || peer.isAuxiliary
                || sender.connector->isSource() || peer.host.isEmpty())
                continue;
            // A listener on all interfaces is known to be reached only through loopback.
            const bool isLoopback = peer.host == u"127.0.0.1" || peer.host == u"localhost";
            const auto listensThere = [&](const ConnectorResource &listener) {
                return listener.connector->isSource()
                    && listener.use.kind == ExternalResource::Kind::Listens
                    && isSameAddress(peer, listener.use)
                    && (isLoopback || peer.host == listener.use.host);
            };
            if (std::ranges::any_of(uses, listensThere)) {
                m_report.add(
                    diagnostic("sends-to-itself"_code, {peer.host, QString::number(peer.port)}),
                    sender.location(), sender.where());
            }
        }
    }

    // Each channel would redefine the other's subscription, even if they run at different times.
    void subscriptions()
    {
        for (const ConnectorResource &own : connectorResources(m_config, m_connectors)) {
            if (own.use.kind != ExternalResource::Kind::Subscribes)
                continue;
            const auto isSame = [&use = own.use](const ConnectorResource &theirs) {
                return theirs.use.kind == use.kind && theirs.use.target == use.target
                    && theirs.use.host == use.host && theirs.use.port == use.port;
            };
            for (const OtherChannel &other : m_around.otherChannels) {
                if ((other.isRunning || other.config->enabled)
                    && std::ranges::any_of(*resourcesOf(other), isSame))
                    m_report.add(diagnostic("shared-subscription"_code,
                                            {other.config->name, own.use.target}),
                                 own.location(), own.where());
            }
        }
    }

private:
    enum class Clash { Possible, WhenBothAreDeployed, Now };

    std::shared_ptr<const std::vector<ConnectorResource>> resourcesOf(
        const OtherChannel &other) const
    {
        return other.analysis([this](const ChannelConfig &config) {
            return connectorResources(config, m_connectors);
        });
    }

    bool listensAt(const OtherChannel &other, const ExternalResource &address) const
    {
        const auto isSame = [&address](const ConnectorResource &theirs) {
            return theirs.use.kind == ExternalResource::Kind::Listens
                && isSameAddress(address, theirs.use);
        };
        return (other.isRunning || (other.config->enabled && m_config.enabled))
            && std::ranges::any_of(*resourcesOf(other), isSame);
    }

    Clash certainty(const OtherChannel &other) const
    {
        if (m_config.initialState != InitialState::Started)
            return Clash::Possible;
        if (other.isRunning)
            return Clash::Now;
        return other.config->initialState == InitialState::Started ? Clash::WhenBothAreDeployed
                                                                   : Clash::Possible;
    }

    // Only a certain conflict is an error, since two channels may use a port at different times.
    ChannelProblem &clash(const ConnectorResource &use, const OtherChannel &other)
    {
        const QString &name = other.config->name;
        const QString port = QString::number(use.use.port);
        if (certainty(other) == Clash::Now) {
            return m_report.add(diagnostic("port-in-use/running"_code, {name, port}),
                                use.location(), use.where());
        }
        const DiagnosticCode code = certainty(other) == Clash::WhenBothAreDeployed
            ? "shared-port/both-start"_code
            : "shared-port"_code;
        return m_report.add(diagnostic(code, {name, port}), use.location(), use.where());
    }

    const ChannelConfig &m_config;
    const ConnectorRegistry &m_connectors;
    const ValidationContext &m_around;
    ProblemReport &m_report;
};

bool isPresent(const ValidationContext &validation, const ChannelConfig &config,
               const ChannelId &id)
{
    return id == config.id
        || std::any_of(
               validation.otherChannels.begin(), validation.otherChannels.end(),
               [&](const OtherChannel &otherChannel) { return otherChannel.config->id == id; });
}

std::optional<Diagnostic> whyReadOnly(const QString &folder)
{
    if (folderWriteError(folder) != EROFS)
        return std::nullopt;
    return diagnostic("unusable-folder/read-only"_code, {folder, errnoText(EROFS)});
}

// A missing folder is acceptable if it can be created.
std::optional<Diagnostic> whyNotWritable(const QString &folder)
{
    QFileInfo location(folder);
    if (location.exists() && !location.isDir())
        return diagnostic("unusable-folder/file"_code, {folder});
    if (std::optional<Diagnostic> reason = whyReadOnly(folder))
        return reason;
    while (!location.exists() && location.absolutePath() != location.absoluteFilePath())
        location = QFileInfo(location.absolutePath());
    if (location.isDir() && location.isWritable())
        return std::nullopt;
    // Below a folder that cannot be entered, there is no telling what exists.
    const bool isMissing = !QFileInfo::exists(folder)
        && (!location.isDir() || location.isExecutable());
    if (isMissing)
        return diagnostic("missing-folder/output"_code, {folder});
    return diagnostic("unusable-folder/permissions"_code, {folder});
}

std::optional<Diagnostic> whyNotReadable(const QString &folder)
{
    const QFileInfo location(folder);
    if (!location.exists())
        return diagnostic("missing-folder"_code, {folder});
    if (!location.isDir() || !location.isReadable())
        return diagnostic("unusable-folder/unreadable"_code, {folder});
    return std::nullopt;
}

// These are warnings, because the resource may exist by the time a message arrives.
void checkExternalResources(const ChannelConfig &config, const ConnectorRegistry &connectors,
                            const ValidationContext &validation, ProblemReport &report)
{
    for (const ChannelId &id : config.dependencyIds) {
        if (!isPresent(validation, config, id)) {
            report.add(diagnostic("missing-dependency"_code, {id}), {{}, ProblemPart::Dependencies},
                       {});
        }
    }

    const std::vector<ConnectorResource> uses = connectorResources(config, connectors);
    const auto has = [&uses](ExternalResource::Kind kind) {
        return std::ranges::any_of(
            uses, [kind](const ConnectorResource &each) { return each.use.kind == kind; });
    };

    const bool readsLocalFiles = has(ExternalResource::Kind::ReadsFolder);
    const bool removesFiles = has(ExternalResource::Kind::DeletesFiles)
        || has(ExternalResource::Kind::MovesFiles);
    QStringList readerFolders; // Several actions of a File Reader can name the same folder.
    for (const ConnectorResource &use : uses) {
        const PathMap paths = use.use.kind == ExternalResource::Kind::SendsTo
            ? PathMap()
            : connectors.limits().pathMap();
        if (paths.isConfined()) // Its folders are created when they are needed.
            continue;
        // checkConnectorPaths() reports a path that is not mapped.
        const Result<QString> local = paths.toLocal(use.use.target);
        const QString target = local ? *local : QString();
        if (target.isEmpty())
            continue;
        std::optional<Diagnostic> wrong;
        if (use.use.kind == ExternalResource::Kind::SendsTo) {
            if (!isPresent(validation, config, target)) {
                report
                    .add(diagnostic("unknown-channel/writer"_code, {target}), use.location(),
                         use.where())
                    .cause = u"channel "_s + target;
            }
        } else if (use.use.kind == ExternalResource::Kind::WritesFolder) {
            wrong = whyNotWritable(target);
        } else if (use.use.kind == ExternalResource::Kind::ReadsFolder) {
            wrong = whyNotReadable(target);
            if (!wrong && removesFiles)
                wrong = whyReadOnly(target);
            readerFolders << target;
        } else if (use.use.kind == ExternalResource::Kind::MovesFiles && readsLocalFiles
                   && !readerFolders.contains(target)) {
            wrong = whyReadOnly(target);
            readerFolders << target;
        }
        if (wrong)
            report.add(*wrong, use.location(), use.where()).cause = wrong->text();
    }
}

// Without a step or a template, the outbound type writes what the inbound type has read. That is a
// conversion if one side is XML, or Raw, which may hold anything. Otherwise the names of one
// format's elements end up in the other: "a,b" as Delimited becomes "delimited|row|column1a|..." as
// HL7.
bool garblesMessages(const TransformerConfig &transformer)
{
    const QString &inbound = transformer.inbound.name;
    const QString &outbound = transformer.outbound.name;
    const auto mayChangeMessage = [](const ScriptElement &step) {
        return step.enabled && !step.className.endsWith(".MapperStep")
            && !step.className.endsWith(".DestinationSetFilterStep");
    };
    const DataFormat read = DataTypeRegistry::shared().formatOf(inbound);
    const DataFormat written = DataTypeRegistry::shared().formatOf(outbound);
    if (inbound == outbound || read.serialization == SerializationKind::Raw
        || written.serialization == SerializationKind::Raw
        || !transformer.outboundTemplate.trimmed().isEmpty()
        || std::ranges::any_of(transformer.steps, mayChangeMessage))
        return false;
    return read.serialization != written.serialization
        || (read.syntax != TextKind::Xml && written.syntax != TextKind::Xml);
}

bool mentionsEncodedContent(const PropertyTree &setting)
{
    return setting.text.contains("encodedData") || setting.text.contains("getEncoded")
        || setting.text.contains(".encoded") || setting.text.contains("DICOMMESSAGE")
        || std::ranges::any_of(setting.children, mentionsEncodedContent);
}

void checkDataTypePairs(const ChannelConfig &config, ProblemReport &report)
{
    const auto check = [&report](const ConnectorConfig &connector,
                                 const TransformerConfig &transformer,
                                 const ProblemLocation &location, const QString &where) {
        const bool isUnused = location.part == ProblemPart::Transformer && !connector.isSource()
            && !mentionsEncodedContent(connector.properties);
        if (isUnused || !garblesMessages(transformer))
            return;
        report.add(diagnostic("missing-conversion"_code,
                              {transformer.inbound.name, transformer.outbound.name}),
                   location, where);
    };

    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const QString where = describeConnector(*connector);
        check(*connector, connector->transformer, {connector->metaDataId, ProblemPart::Transformer},
              where);
        if (connector->responseTransformer)
            check(*connector, *connector->responseTransformer,
                  {connector->metaDataId, ProblemPart::ResponseTransformer},
                  u"Response of "_s + where);
    }
}

// Returns "XML" for any data type whose messages are XML, such as HL7 v3.
QString generalTypeOf(const QString &type)
{
    return DataTypeRegistry::shared().formatOf(type).syntax == TextKind::Xml ? u"XML"_s : type;
}

// Raw says nothing about the format, so it suits any other type.
void checkInboundTypes(const ChannelConfig &config, const DataTypeRegistry &types,
                       ProblemReport &report)
{
    const QString &passed = config.source.transformer.outbound.name;
    for (const ConnectorConfig &destination : config.destinations) {
        const QString &read = destination.transformer.inbound.name;
        if (!destination.enabled || generalTypeOf(read) == generalTypeOf(passed) || read == u"RAW"
            || passed == u"RAW")
            continue;
        if (!types.find(passed) || !types.find(read)) // That is an error of its own.
            continue;
        report.add(
            diagnostic("inbound-type-mismatch"_code, {read, passed}),
            {destination.metaDataId, ProblemPart::DataTypes, {}, 0, "transformer/inboundDataType"},
            describeConnector(destination));
    }
}

// Returns the data type that a media type announces, or an empty string for one such as text/plain.
QString dataTypeOfMediaType(const QString &contentType)
{
    const QString type = contentType.section(u';', 0, 0).trimmed().toLower();
    return type.endsWith(u"json")                           ? u"JSON"_s
        : type.endsWith(u"xml")                             ? u"XML"_s
        : type.endsWith(u"er7") || type.endsWith(u"hl7-v2") ? u"HL7V2"_s
        : type == u"text/csv"                               ? u"DELIMITED"_s
                                                            : QString();
}

// Without steps or a template, the content passes through whatever its data type says.
void checkContentTypes(const ChannelConfig &config, ProblemReport &report)
{
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const TransformerConfig &transformer = connector->transformer;
        const QString contentType = connector->properties.trimmed("contentType");
        const QString announced = dataTypeOfMediaType(contentType);
        const QString written = generalTypeOf(transformer.outbound.name);
        const auto writes = [](const TransformerConfig &one) {
            return one.hasEnabledStep() || !one.outboundTemplate.trimmed().isEmpty();
        };
        if (connector->properties.trimmed("content") != u"${message.encodedData}"
            || announced.isEmpty() || announced == written || written == u"RAW"
            || !(writes(transformer) || writes(config.source.transformer)))
            continue;
        report.add(
            diagnostic("content-type-mismatch"_code, {contentType, transformer.outbound.name}),
            {connector->metaDataId, ProblemPart::Properties, u"contentType"_s},
            describeConnector(*connector));
    }
}

// Returns whether a sender can have to wait for a reply until a whole batch has been processed.
bool repliesAfterBatches(const ChannelConfig &config, const ConnectorType &source,
                         const SourceSettings &settings, const StorageSettings &storage)
{
    if (!settings.processBatch)
        return false;
    if (source.replies == ConnectorType::Replies::Always)
        return true;
    return source.replies == ConnectorType::Replies::IfResponseIsSet && sendsResponses(settings)
        && (!settings.firstResponse || !storage.allowsSourceQueue()
            || responseKind(settings) > ResponseKind::SourceStatus
            || config.attachmentHandler.type == u"JavaScript"
            || config.source.properties.trimmed("transmissionModeProperties/endOfMessageBytes")
                   .isEmpty());
}

Diagnostic responseWithSourceQueue(const SourceSettings &settings)
{
    switch (responseKind(settings)) {
    case ResponseKind::Receipt: return diagnostic("source-queue-needed/same-response"_code);
    case ResponseKind::SourceStatus:
    case ResponseKind::DeliveryStatus: return diagnostic("source-queue-needed/early-response"_code);
    case ResponseKind::Content: break;
    }
    return diagnostic("source-queue-needed/lost-response"_code, {settings.responseVariable});
}

// A send that the outage interrupts may have arrived, so only a queue may repeat it.
void checkQueuesForOutages(const ChannelConfig &config, const ConnectorRegistry &connectors,
                           ProblemReport &report)
{
    constexpr char key[] = "destinationConnectorProperties/queueEnabled";
    for (const ConnectorConfig &destination : config.destinations) {
        const ConnectorType *type = connectors.find(destination.transportName,
                                                    ConnectorMode::Destination);
        if (destination.enabled && type && type->writesToWorkspace
            && type->writesToWorkspace(destination.properties)
            && !destination.properties.flag(key, false)) {
            report.add(diagnostic("queue-needed"_code),
                       {destination.metaDataId, ProblemPart::Properties, QString::fromLatin1(key)},
                       describeConnector(destination));
        }
    }
}

void checkDiscardedAttachments(const ChannelConfig &config, ProblemReport &report)
{
    const QString &handler = config.attachmentHandler.type;
    const bool areStored = config.storeAttachments
        && StorageSettings::forMode(config.storageMode).storeAttachments;
    if (areStored || handler.isEmpty() || handler == u"None")
        return;

    report.add(diagnostic(config.storeAttachments ? "discarded-attachments/mode"_code
                                                  : "discarded-attachments"_code),
               {{}, ProblemPart::Attachments}, {});
}

// The pruner follows OIE here, so patient data can outlive the period that the channel states.
void checkRetentionPeriods(const ChannelConfig &config, ProblemReport &report)
{
    const std::optional<int> content = config.pruning.contentDays;
    const std::optional<int> metadata = config.pruning.metadataDays;
    const bool isContentDueFirst = content && (!metadata || *content < *metadata);
    const auto warn = [&report](const Diagnostic &found) {
        report.add(found, {{}, ProblemPart::Storage}, {});
    };

    if (config.storageMode == StorageMode::Disabled && (content || metadata)) {
        warn(diagnostic("ignored-pruning-period/disabled"_code));
    } else if (config.storageMode == StorageMode::Metadata && isContentDueFirst) {
        warn(diagnostic("ignored-pruning-period/metadata"_code));
    } else if (content && metadata && *content > *metadata) {
        report.add(
            diagnostic("ignored-pruning-period/content"_code,
                       {QString::number(*metadata), QString::number(*content)}),
            {{}, ProblemPart::Summary, u"exportData/metadata/pruningSettings/pruneContentDays"_s},
            {});
    }
}

// Whoever assigns messages to threads relies on their order.
void checkQueueOrder(const ChannelConfig &config, ProblemReport &report)
{
    for (const ConnectorConfig &destination : config.destinations) {
        const auto queue = DestinationSettings::from(destination.properties);
        const bool assignsThreads = queue.queueEnabled && queue.threadCount > 1
            && !queue.threadAssignmentVariable.isEmpty();
        if (!destination.enabled || !assignsThreads || !queue.rotate)
            continue;

        report.add(diagnostic("rotation-reorders"_code),
                   {destination.metaDataId, ProblemPart::Properties,
                    u"destinationConnectorProperties/rotate"_s},
                   describeConnector(destination));
    }
}

// The source queue changes the response, so only the user can decide to turn it on.
void checkSourceQueue(const ChannelConfig &config, const ConnectorRegistry &connectors,
                      ProblemReport &report)
{
    const auto settings = SourceSettings::from(config.source.properties);
    const ConnectorType *source = connectors.find(config.source.transportName,
                                                  ConnectorMode::Source);
    if (!source || !settings.respondAfterProcessing)
        return;

    const auto storage = StorageSettings::forMode(config.storageMode);
    DiagnosticCode risk = "source-queue-needed/raw"_code;
    if (repliesAfterBatches(config, *source, settings, storage)) {
        risk = storage.allowsSourceQueue() ? "source-queue-needed/batch"_code
                                           : "source-queue-needed/batch-and-storage"_code;
    } else if (!source->readsAgain || config.storageMode != StorageMode::Raw) {
        return;
    }

    report.add(diagnostic(risk, {responseWithSourceQueue(settings).text()}),
               {sourceMetaDataId, ProblemPart::Properties,
                u"sourceConnectorProperties/respondAfterProcessing"_s},
               describeConnector(config.source));
}

void checkNeedsOfSource(const ChannelConfig &config, const ConnectorRegistry &connectors,
                        ProblemReport &report)
{
    const ConnectorType *source = connectors.find(config.source.transportName,
                                                  ConnectorMode::Source);
    if (!source || !source->channelProblems)
        return;
    for (const SettingProblem &problem : source->channelProblems(config)) {
        report.add(problem.diagnostic,
                   {sourceMetaDataId, ProblemPart::Properties, QString::fromUtf8(problem.path)},
                   describeConnector(config.source));
    }
}

void checkUnreadScripts(const ChannelConfig &config, const ChannelServices &services,
                        ProblemReport &report)
{
    if (scriptFilesOfChannel(config).isEmpty())
        return;
    const ScriptAccess &access = services.scriptLimits.access;
    for (const ChannelScript &script : scriptsOfChannel(config, services.connectors, access)) {
        if (!script.element || !script.text) // Its error has been reported.
            continue;
        for (const QString &path : withheldScriptFiles(*script.element, access)) {
            report.add(diagnostic("unchecked-script-file"_code, {path}), script.location,
                       script.where);
        }
    }
}

// If all templates compile together, so do those of any context, and the scripts can be checked
// without them. That saves compiling them again for each script of each channel.
bool templatesCompileTogether(const ChannelServices &services)
{
    struct Compilation
    {
        bool hasSucceeded = false;
    };
    std::vector<CodeTemplate> templates;
    QCryptographicHash digest(QCryptographicHash::Sha256);
    for (const CodeTemplate &each : services.codeTemplates) {
        templates.push_back({each.name, each.code, {CodeContext::Deploy}});
        digest.addData(QByteArray(QByteArray::number(each.code.size()) + ':'));
        digest.addData(each.code);
    }
    const auto compile = [&](const QByteArray &) {
        const auto pool = ScriptPool::create(u"Code templates"_s, services.scriptLimits, templates);
        return Compilation{pool->compileScript({}, u"return 1;"_s, CodeContext::Deploy).ok()};
    };
    return templates.empty()
        || AnalysisCache::get(services.analyses, digest.result(), compile)->hasSucceeded;
}

// These are warnings, because the certificate or the value may be right by the time of the start.
void checkStarts(const ChannelBuild &build, const ChannelServices &services, ProblemReport &report)
{
    ScriptMaps maps;
    maps.global = &services.globalMap;
    maps.configuration = services.configurationMap.current();
    for (const auto &context : build.compiled.connectorContexts) {
        const ConnectorConfig &connector = context->config();
        const auto isItsError = [&connector](const ChannelProblem &problem) {
            return problem.isError() && problem.location.connector == connector.metaDataId
                && problem.location.part == ProblemPart::Properties;
        };
        const ConnectorType *type = services.connectors.find(connector.transportName,
                                                             connector.mode);
        if (type && std::ranges::none_of(build.problems, isItsError))
            reportStartFailures(*type, *context, maps, report);
    }
}

} // namespace

ProblemLocation ConnectorResource::location() const
{
    return {connector->metaDataId, ProblemPart::Properties, QString::fromUtf8(use.key)};
}

QString ConnectorResource::where() const
{
    QString text = u"%1 (%2)"_s.arg(describeConnector(*connector), connector->transportName);
    for (const PropertySpec &spec : type->properties) {
        if (spec.key == use.key)
            text += QLatin1String(", ") + spec.label;
    }
    return text;
}

std::vector<ConnectorResource> connectorResources(const ChannelConfig &config,
                                                  const ConnectorRegistry &connectors)
{
    std::vector<ConnectorResource> uses;
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const ConnectorType *type = connectors.find(connector->transportName, connector->mode);
        if (!type || !type->externalResources)
            continue;
        for (const ExternalResource &use : type->externalResources(connector->properties))
            uses.push_back({use, connector, type});
    }
    return uses;
}

std::vector<const ConnectorConfig *> runningConnectors(const ChannelConfig &config)
{
    std::vector<const ConnectorConfig *> connectors{&config.source};
    for (const ConnectorConfig &destination : config.destinations) {
        if (destination.enabled)
            connectors.push_back(&destination);
    }
    return connectors;
}

std::vector<ChannelProblem> checkChannelConflicts(const ChannelConfig &config,
                                                  const ConnectorRegistry &connectors,
                                                  const ValidationContext &validation)
{
    ProblemReport report;
    ClashFinder finder(config, connectors, validation, report);
    finder.names();
    finder.dependencies();
    finder.ports();
    finder.sendsToItself();
    finder.subscriptions();
    return report.take();
}

std::vector<ChannelProblem> checkEnabledDestinations(const ChannelConfig &config)
{
    if (std::ranges::any_of(config.destinations, &ConnectorConfig::enabled))
        return {};
    if (config.destinations.empty())
        return {ChannelProblem{diagnostic("no-destination/none"_code), {}, {}}};
    const ProblemLocation first{config.destinations.front().metaDataId, ProblemPart::Properties};
    return {ChannelProblem{diagnostic("no-destination"_code), first, {}}};
}

std::vector<ChannelProblem> checkPruning(const PruningSettings &channel,
                                         const PrunerSettings &pruner)
{
    if (pruner.enabled || (!channel.metadataDays && !channel.contentDays))
        return {};

    ProblemReport report;
    const Diagnostic found = diagnostic("pruner-off"_code);
    const QString key = channel.metadataDays ? u"pruneMetaDataDays"_s : u"pruneContentDays"_s;
    report
        .add(found, {{}, ProblemPart::Summary, u"exportData/metadata/pruningSettings/"_s + key}, {})
        .cause = found.text();
    return report.take();
}

std::vector<ChannelProblem> checkChannel(const ChannelConfig &config,
                                         const ChannelServices &services,
                                         const ValidationContext &validation)
{
    SharedMap map;
    const ChannelBuild build = buildChannel(
        config, services, map,
        templatesCompileTogether(services) ? TemplateCode::Omitted : TemplateCode::Compiled);
    std::vector<ChannelProblem> problems = build.problems;
    ProblemReport outside;
    checkStarts(build, services, outside);
    checkExternalResources(config, services.connectors, validation, outside);
    outside.merge(checkEnabledDestinations(config));
    checkInboundTypes(config, services.dataTypes, outside);
    checkDataTypePairs(config, outside);
    if (services.hasDatabaseServer)
        checkQueuesForOutages(config, services.connectors, outside);
    checkContentTypes(config, outside);
    checkSourceQueue(config, services.connectors, outside);
    checkNeedsOfSource(config, services.connectors, outside);
    checkRetentionPeriods(config, outside);
    checkQueueOrder(config, outside);
    checkDiscardedAttachments(config, outside);
    checkUnreadScripts(config, services, outside);
    for (std::vector<ChannelProblem> more :
         {checkChannelConflicts(config, services.connectors, validation), outside.take(),
          checkUsedNames(config, services, validation),
          checkConnectorContent(config, services.connectors),
          checkNamedItems(config, services.connectors), checkScriptMistakes(config, services),
          checkOverwrittenVariables(config, services.codeTemplates)})
        std::move(more.begin(), more.end(), std::back_inserter(problems));
    return problems;
}

std::vector<ChannelProblem> checkTemplatesAndGlobalScripts(const ChannelServices &services,
                                                           const ValidationContext &validation)
{
    std::vector<ChannelScript> scripts = globalScriptsOf(services.globalScripts);
    if (!templatesCompileTogether(services))
        std::ranges::transform(services.codeTemplates, std::back_inserter(scripts),
                               scriptOfTemplate);
    ProblemReport report;
    for (ChannelScript &script : scripts) {
        if (const std::optional<ScriptProblem> error = checkScript(
                QString::fromUtf8(*script.text))) {
            script.location.line = error->line;
            report.add(diagnostic("syntax-error"_code, {error->text}), script.location,
                       u"%1, line %2"_s.arg(script.where, QString::number(error->line)));
        }
    }
    report.merge(checkNamesInGlobalScripts(services, validation));

    std::vector<ChannelScript> all = globalScriptsOf(services.globalScripts);
    std::ranges::transform(services.codeTemplates, std::back_inserter(all), scriptOfTemplate);
    report.merge(checkStaleHelpers(all));
    report.merge(checkSharedScriptMistakes(services));
    return report.take();
}

} // namespace millrace
