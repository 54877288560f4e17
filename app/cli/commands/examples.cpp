// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that create channels from the built-in templates and examples.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/workspace_check.h"
#include "app/cli/output/console.h"
#include "engine/api/as4_service.h"
#include "engine/api/publisher_service.h"
#include "engine/authoring/adt_example.h"
#include "engine/authoring/as4_example.h"
#include "engine/authoring/broker_example.h"
#include "engine/authoring/built_in_channels.h"
#include "engine/authoring/channel_templates.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/starting_values.h"
#include "engine/base/literals.h"

#include <QDateTime>
#include <QDir>
#include <QJsonArray>
#include <QUrl>

namespace millrace::commands {

namespace {

std::string templateList()
{
    QString text = u"Templates:"_s;
    for (const authoring::ChannelRecipe &each : authoring::channelRecipes())
        text += u"\n  %1%2"_s.arg(each.name.leftJustified(18), each.help);
    return text.toStdString();
}

// Sets `type` to the connector type that `option` names, if it is given.
Result<void> readConnectorType(const CommandLine &line, const QString &option, ConnectorMode mode,
                               QString &type)
{
    if (!line.has(option))
        return {};
    QStringList names;
    for (const ConnectorTypeInfo &each : authoring::connectorTypes()) {
        if (each.mode == mode)
            names << each.transportName;
    }
    type = line.value(option);
    if (!names.contains(type))
        return Error{ErrorCode::Invalid, u"%1 takes one of: %2"_s.arg(option, names.join(u", "_s))};
    return {};
}

// Returns the template that the arguments name, with the receiver or connectors of the options.
Result<authoring::ChannelRecipe> chosenRecipe(const CommandLine &line)
{
    const QString wanted = line.files.front();
    const auto &all = authoring::channelRecipes();
    const auto found = std::ranges::find(all, wanted, &authoring::ChannelRecipe::name);
    if (found == all.end())
        return Error{
            ErrorCode::Invalid,
            u"there is no template \"%1\"; see millrace help create-channel"_s.arg(wanted)};

    authoring::ChannelRecipe recipe = *found;
    for (const QString &option : {u"--source"_s, u"--destination"_s}) {
        if (line.has(option) && wanted != u"blank")
            return Error{ErrorCode::Invalid, u"only the template blank takes "_s + option};
    }
    RETURN_IF_ERROR(readConnectorType(line, u"--source"_s, ConnectorMode::Source, recipe.source));
    RETURN_IF_ERROR(readConnectorType(line, u"--destination"_s, ConnectorMode::Destination,
                                      recipe.destination));
    if (line.has(u"--destination"_s))
        recipe.destinationName = u"Destination 1"_s;

    const std::pair<QString, bool> needs[] = {{u"--port"_s, recipe.listens()},
                                              {u"--folder"_s, found->hasFolder()},
                                              {u"--to"_s, wanted == u"mllp-to-mllp"}};
    for (const auto &[option, isNeeded] : needs) {
        if (isNeeded == line.value(option).isEmpty()) {
            return Error{ErrorCode::Invalid,
                         u"the template %1 %2 %3"_s.arg(
                             wanted, isNeeded ? u"needs"_s : u"takes no"_s, option)};
        }
    }

    if (line.has(u"--to"_s)) {
        const QUrl receiver(u"mllp://"_s + line.value(u"--to"_s), QUrl::StrictMode);
        if (receiver.host().isEmpty() || receiver.port() < 1)
            return Error{ErrorCode::Invalid, u"--to takes HOST:PORT"_s};
        const QByteArray sender = authoring::destinationSettingsPath;
        recipe.settings = {{sender + "remoteAddress", receiver.host().toUtf8()},
                           {sender + "remotePort", QByteArray::number(receiver.port())}};
    }
    return recipe;
}

// Applies each NAME=VALUE of `option` to the connector's `properties`, which may be null.
Result<void> applyConnectorOptions(const CommandLine &line, const QString &option,
                                   PropertyTree *properties)
{
    for (const QString &setting : line.values(option)) {
        const QByteArray name = setting.section(u'=', 0, 0).toUtf8();
        PropertyTree *element = properties ? properties->find(name) : nullptr;
        if (!setting.contains(u'=') || !element || !element->children.empty()) {
            return Error{ErrorCode::Invalid,
                         u"%1 takes NAME=VALUE, and the template has no setting \"%2\""_s.arg(
                             option, QString::fromUtf8(name))};
        }
        element->text = setting.section(u'=', 1).toUtf8();
    }
    return {};
}

// Returns the `<channel>` element that the options describe, and sets `folder` if it needs one.
Result<PropertyTree> channelFromTemplate(const CommandLine &line, QString &folder)
{
    const QString name = line.value(u"--name"_s);
    ASSIGN_OR_RETURN(const authoring::ChannelRecipe recipe, chosenRecipe(line));
    if (name.isEmpty())
        return Error{ErrorCode::Invalid, u"create-channel needs --name NAME"_s};

    ASSIGN_OR_RETURN(const qint64 port, line.number(u"--port"_s, 1, 1, 65535));
    if (line.has(u"--folder"_s)) {
        ASSIGN_OR_RETURN(const QString absolute, enginePath(line, line.value(u"--folder"_s)));
        folder = absolute;
    }

    PropertyTree channel = authoring::channelFrom(recipe, {name, int(port), folder});
    RETURN_IF_ERROR(
        applyConnectorOptions(line, u"--set-source"_s, channel.find("sourceConnector/properties")));
    if (PropertyTree *destination = channel.find("destinationConnectors/connector"))
        authoring::removeQueueIfAwaited(channel, *destination);
    RETURN_IF_ERROR(applyConnectorOptions(
        line, u"--set-destination"_s, channel.find("destinationConnectors/connector/properties")));
    return channel;
}

Result<ExitCode> createChannel(const CommandLine &line, EngineAccess &engine)
{
    QString folder;
    Result<PropertyTree> channel = channelFromTemplate(line, folder);
    if (!channel)
        return misused(channel.error());
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Create));
    const QString name = channel->string("name");
    if (!services.channels.channelIdByName(name).isEmpty())
        return Error{ErrorCode::Invalid, u"there is already a channel named \"%1\""_s.arg(name)};
    authoring::replaceMetaDataColumns(*channel,
                                      services.configuration.workspaceSettings().newChannelColumns);
    if (!folder.isEmpty())
        RETURN_IF_ERROR(awaitResult(services.channels.createFolder(folder)));
    ASSIGN_OR_RETURN(const ImportOutcome outcome,
                     awaitResult(services.channels.importXml(writeProperties(*channel))));
    for (const QString &warning : importWarnings(outcome))
        printError(warning, LogLevel::Warning);
    engine.refresh();
    reportProblems(services, outcome.channels);
    printRecord(line, {{u"id"_s, channel->string("id")}, {u"name"_s, name}}, printJson);
    return ExitCode::Done;
}

// Adds what the workspace lacks of an example, so that running it twice does no harm.
class ExampleInstaller
{
public:
    explicit ExampleInstaller(EngineAccess &engine)
        : m_engine(engine), m_services(engine.services())
    {}

    Result<QJsonObject> installAdmissions()
    {
        using namespace authoring::adt_example;
        constexpr int defaultPort = 6661;
        ChannelService &channels = m_services.channels;
        const QString folder = QDir(m_services.dataDir).filePath(u"out"_s);
        RETURN_IF_ERROR(awaitResult(channels.createFolder(folder)));
        ASSIGN_OR_RETURN(const int labPort, awaitResult(channels.findFreePort(firstLabPort)));
        RETURN_IF_ERROR(add(labFile(labPort, folder)));
        ASSIGN_OR_RETURN(const int port, awaitResult(channels.findFreePort(defaultPort)));
        RETURN_IF_ERROR(add(channelFile(port, folder, channels.channelConfig(labId))));
        RETURN_IF_ERROR(deploy());

        const QDir samples(u":/examples/messages"_s);
        const QStringList names = samples.entryList(QDir::Files, QDir::Name).mid(0, sampleCount);
        for (const QString &name : names) {
            RawMessage message;
            message.content = authoring::builtInFile(samples.filePath(name)).replace('\n', '\r');
            RETURN_IF_ERROR(awaitResult(m_services.messages.send(m_ids.back(), message)));
        }
        return QJsonObject{{u"channels"_s, m_names}, {u"sent"_s, sampleCount}};
    }

    Result<QJsonObject> installBroker()
    {
        using namespace authoring::broker_example;
        const QString folder = QDir(m_services.dataDir).filePath(u"out"_s);
        RETURN_IF_ERROR(awaitResult(m_services.channels.createFolder(folder)));
        const publisher::DocumentType type = authoring::exampleDocumentType();
        ASSIGN_OR_RETURN(const auto types, awaitResult(m_services.publisher.documentTypes()));
        if (std::ranges::count(types, type.name, &publisher::DocumentType::name) == 0)
            RETURN_IF_ERROR(
                awaitResult(m_services.publisher.saveDocumentType(type, Unconditional())));
        // A topic drops what is published before its first subscription exists.
        RETURN_IF_ERROR(add(subscriberFile(folder)));
        RETURN_IF_ERROR(add(publisherFile()));
        RETURN_IF_ERROR(deploy());

        const auto publisher = findItemBy(m_services.channels.snapshots(), &ChannelSnapshot::id,
                                          publisherId);
        const qint64 published = publisher ? publisher->statistics.lifetime.received : 0;
        for (const QByteArray &document : documents(published + 1)) {
            RawMessage message;
            message.content = document;
            RETURN_IF_ERROR(awaitResult(m_services.messages.send(publisherId, message)));
        }
        return QJsonObject{{u"channels"_s, m_names}, {u"sent"_s, documentCount}};
    }

    Result<QJsonObject> installAs4()
    {
        namespace example = authoring::as4_example;
        ChannelService &channels = m_services.channels;
        const QString inbox = QDir(m_services.dataDir).filePath(u"out/as4/inbox"_s);
        const QString outbox = QDir(m_services.dataDir).filePath(u"out/as4/outbox"_s);
        for (const QString &folder : {inbox, outbox})
            RETURN_IF_ERROR(awaitResult(channels.createFolder(folder)));
        const std::vector<CertificateInfo> certificates = m_services.configuration.certificates();
        for (const QString &alias : {example::hospital, example::archive}) {
            if (std::ranges::count(certificates, alias, &CertificateInfo::alias) == 0)
                RETURN_IF_ERROR(awaitResult(
                    m_services.configuration.createCertificate(alias, {alias + u".test"_s})));
        }

        for (const QString &name : {u"receive"_s, u"receipts"_s}) {
            ASSIGN_OR_RETURN(const int port,
                             awaitResult(channels.findFreePort(example::firstPort)));
            RETURN_IF_ERROR(add(example::channelFile(name, port, inbox)));
        }

        ASSIGN_OR_RETURN(const auto existing, awaitResult(m_services.as4.configuration()));
        const as4::Configuration missing = example::missingConfiguration(
            existing, channels.channelConfig(example::receiverId),
            channels.channelConfig(example::receiptsId));
        if (!missing.policies.empty() || !missing.profiles.empty())
            RETURN_IF_ERROR(awaitResult(
                m_services.as4.save(missing.policies, missing.profiles, Unconditional())));
        RETURN_IF_ERROR(add(example::channelFile(u"send"_s, 0, outbox)));
        RETURN_IF_ERROR(deploy());
        const QString file = outbox + u"/ecg-%1.csv"_s.arg(QDateTime::currentMSecsSinceEpoch());
        RETURN_IF_ERROR(awaitResult(channels.createFile(file, example::measurements())));
        return QJsonObject{{u"channels"_s, m_names}, {u"outbox"_s, outbox}, {u"inbox"_s, inbox}};
    }

private:
    Result<void> add(const QByteArray &xml)
    {
        ASSIGN_OR_RETURN(const ChannelConfig channel, authoring::readChannelFile(xml));
        if (!m_services.channels.channelConfig(channel.id))
            RETURN_IF_ERROR(awaitResult(m_services.channels.importXml(xml)));
        m_engine.refresh();
        m_ids.push_back(channel.id);
        m_names << channel.name;
        return {};
    }

    // Keeps the order in which the channels were added, and leaves those that are deployed alone.
    Result<void> deploy()
    {
        const std::vector<ChannelSnapshot> snapshots = m_services.channels.snapshots();
        for (const ChannelId &id : m_ids) {
            const auto found = std::ranges::find(snapshots, id, &ChannelSnapshot::id);
            if (found == snapshots.end() || found->state == ChannelState::Undeployed)
                RETURN_IF_ERROR(
                    awaitResult(m_services.deployment.apply(ChannelAction::Deploy, id)));
        }
        reportProblems(m_services, m_ids);
        return {};
    }

    EngineAccess &m_engine;
    const EngineServices &m_services;
    std::vector<ChannelId> m_ids;
    QJsonArray m_names;
};

Result<ExitCode> runExample(const CommandLine &line, EngineAccess &engine)
{
    const QString name = line.files.front();
    if (name != u"admissions" && name != u"broker" && name != u"as4")
        return misused({ErrorCode::Invalid, u"the examples are admissions, broker and as4"_s});
    RETURN_IF_ERROR(engine.open(Need::RunningEngine));
    ExampleInstaller installer(engine);
    ASSIGN_OR_RETURN(const QJsonObject installed,
                     name == u"as4"          ? installer.installAs4()
                         : name == u"broker" ? installer.installBroker()
                                             : installer.installAdmissions());
    printRecord(line, installed, printJson);
    return ExitCode::Done;
}

} // namespace

void addExampleCommands(CommandList &list)
{
    list.add(Topic::Channel, "create-channel", createChannel, "Create a channel from a template",
             {" TEMPLATE", 1, 1})
        .option("--name", "NAME", "The name of the channel (required)")
        .option("--port", "N", "The port to listen on")
        .option("--folder", "DIR", "The folder to read or write")
        .option("--to", "HOST:PORT", "The receiver of mllp-to-mllp")
        .option("--source", "TYPE", "The source of the template blank, such as 'HTTP Listener'")
        .option("--destination", "TYPE", "A destination for the template blank")
        .option("--set-source", "NAME=VALUE",
                "Change an element of the source's properties (repeatable)")
        .option("--set-destination", "NAME=VALUE",
                "Change an element of the destination's properties (repeatable)")
        .footer(templateList())
        .success("Created the channel")
        .example("create-channel mllp-to-file --name ADT --port 6661 --folder received")
        .example("create-channel mllp-to-mllp --name Relay --port 6661 --to lab.example:6660")
        .example("create-channel reader-to-queue --name Orders --set-destination "
                 "destinationName=orders");
    list.add(Topic::Channel, "example", runExample, "Install and start an example",
             {" EXAMPLE", 1, 1})
        .footer("Choices:\n"
                "  admissions        Queues HL7 v2 for a local lab, starting with five samples\n"
                "  broker            Publishes 20 documents through the broker\n"
                "  as4               Sends a large file between two local AS4 partners")
        .example("example admissions")
        .example("example as4");
}

} // namespace millrace::commands
