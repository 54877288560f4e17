// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/jms/jms_descriptor.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_plugins.h"
#include "engine/connectors/tls_properties.h"
#include "engine/net/amqp/broker_list.h"

namespace millrace {

namespace {

std::vector<PropertySpec> jmsProviderSpecs(ConnectorMode mode)
{
    return {
        {.key = "useJndi",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use JNDI"),
         .help = SpecText::tr("Finds the broker and the destination by their JNDI names.")},
        {.key = "jndiProviderUrl",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Provider URL"),
         .help = SpecText::tr("The address of the broker, such as amqp://host:5672. "
                              "For a cluster, write failover:(amqp://a,amqp://b)."),
         .shownWhenKey = "useJndi",
         .shownWhenValues = {"true"}},
        {.key = "jndiInitialContextFactory",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Initial context factory"),
         .help = SpecText::tr("Must be org.apache.qpid.jms.jndi.JmsInitialContextFactory."),
         .shownWhenKey = "useJndi",
         .shownWhenValues = {"true"}},
        {.key = "jndiConnectionFactoryName",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Connection factory name"),
         .help = SpecText::tr("Usually ConnectionFactory."),
         .shownWhenKey = "useJndi",
         .shownWhenValues = {"true"}},
        {.key = "connectionFactoryClass",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Connection factory class"),
         .help = SpecText::tr("Empty for the embedded broker. For another AMQP 1.0 broker, "
                              "org.apache.qpid.jms.JmsConnectionFactory."),
         .shownWhenKey = "useJndi",
         .shownWhenValues = {"false"}},
        {.key = "connectionProperties",
         .kind = PropertyKind::StringMap,
         .defaultValue = "",
         .label = SpecText::tr("Connection properties"),
         .help = SpecText::tr("For another broker, set remoteURI to its address, such as "
                              "amqp://host:5672. For a cluster, write "
                              "failover:(amqp://a,amqp://b).")},
        {.key = "username",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Username"),
         .help = SpecText::tr("The username for authentication."),
         .group = PropertyGroup::Authentication},
        {.key = "password",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Password"),
         .help = SpecText::tr("The password for authentication."),
         .group = PropertyGroup::Authentication},
        {.key = "destinationName",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Destination name"),
         .help = SpecText::tr("The name of the queue or topic. With JNDI, dynamicQueues/NAME or "
                              "dynamicTopics/NAME."),
         .use = mode == ConnectorMode::Source ? PropertyUse::Literal : PropertyUse::Template,
         .requiredWhen = [mode](const PropertyTree &) { return mode == ConnectorMode::Source; },
         .target = TemplateTarget::Line,
         .namesReceiver = true},
        {.key = "topic",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Topic"),
         .help = SpecText::tr("A topic gives each message to every subscriber. A queue gives it to "
                              "one consumer.")},
        {.key = "clientId",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Client ID"),
         .help = SpecText::tr("Identifies the connection to the broker, and names a durable "
                              "subscription.")},
    };
}

std::vector<SocketAddress> brokerNodesOf(const PropertyTree &properties)
{
    const Result<JmsProvider> provider = JmsProvider::from(properties);
    if (!provider)
        return {};
    const auto list = amqp::BrokerList::parse(provider->options().url);
    return list ? list->nodes : std::vector<SocketAddress>();
}

std::vector<ExternalResource> jmsResources(const PropertyTree &properties)
{
    using Kind = ExternalResource::Kind;
    std::vector<ExternalResource> resources;
    std::vector<SocketAddress> nodes = brokerNodesOf(properties);
    if (nodes.empty())
        nodes.emplace_back();
    if (!JmsProvider::isEmbedded(properties)) {
        for (const SocketAddress &node : nodes)
            resources.push_back({Kind::Connects, "destinationName", node.host, node.port});
    }

    // Two lists of the same nodes name the same subscription, whatever their order.
    const SocketAddress address = std::ranges::min(nodes, {}, &SocketAddress::text);
    if (const Result<JmsProvider> provider = JmsProvider::from(properties); provider
        && !provider->options().clientId.isEmpty() && properties.flag("topic", false)
        && properties.flag("durableTopic", false))
        resources.push_back({Kind::Subscribes, "clientId", address.host, address.port,
                             provider->options().clientId});
    return resources;
}

// Attaches no link, because that could create a queue or take a message.
Result<ActionOutcome> testJmsConnection(const ActionRequest &request,
                                        const amqp::ConnectLocally &connectLocally)
{
    ASSIGN_OR_RETURN(const JmsProvider provider, JmsProvider::from(request.properties));
    ASSIGN_OR_RETURN(amqp::ClientOptions options,
                     jmsClientOptions(provider, request.context, connectLocally));
    options.clientId.clear(); // The deployed connector may be using it.
    options.timeout = std::chrono::seconds(10);
    if (options.url.isEmpty()) {
        RETURN_IF_ERROR(amqp::Client::connect(options, request.stop));
        return ActionOutcome{u"Connected to the embedded broker."_s};
    }

    // A mistake in the second address would otherwise show only when the first node fails.
    ASSIGN_OR_RETURN(const amqp::BrokerList list, amqp::BrokerList::parse(options.url));
    QStringList results;
    std::optional<ErrorCode> failure;
    for (const QString &url : list.urls()) {
        options.url = url;
        const auto client = amqp::Client::connect(options, request.stop);
        if (client) {
            results << u"Connected to %1."_s.arg(url);
            continue;
        }
        failure = client.error().code;
        results << (list.nodes.size() > 1 ? u"%1: %2"_s.arg(url, client.error().message)
                                          : client.error().message);
    }
    if (failure)
        return Error{*failure, results.join(u'\n')};
    return ActionOutcome{results.join(u'\n')};
}

Result<ActionOutcome> useEmbeddedBroker(const ActionRequest &request)
{
    const PropertyTree &properties = request.properties;
    ActionOutcome outcome{SpecText::tr("The connector now uses the embedded broker."),
                          {{"useJndi", "false"}}};
    for (const char *key :
         {"jndiProviderUrl", "jndiInitialContextFactory", "jndiConnectionFactoryName",
          "connectionFactoryClass", "connectionProperties", "username", "password"})
        outcome.changes.push_back({key});
    for (const TlsPlugin &plugin : tlsPlugins()) {
        if (properties.find(plugin.path))
            outcome.changes.push_back({plugin.path + '/' + plugin.switchKey, "false"});
    }
    if (const auto named = dynamicJndiDestination(properties.trimmed("destinationName"))) {
        const bool isTopic = named->kind == broker::DestinationKind::Topic;
        outcome.changes.push_back({"destinationName", named->name.toUtf8()});
        outcome.changes.push_back({"topic", isTopic ? "true" : "false"});
    }
    return outcome;
}

} // namespace

ConnectorType jmsDescriptor(ConnectorMode mode, const std::vector<PropertySpec> &ownSpecs,
                            const amqp::ConnectLocally &connectLocally)
{
    ConnectorType type;
    type.mode = mode;
    type.properties = joinSpecs({jmsProviderSpecs(mode), ownSpecs});
    type.elementClasses.emplace("connectionProperties", "linked-hash-map");
    type.iconName = u"stack"_s;
    type.summary = jmsSummary;
    type.externalResources = jmsResources;
    type.writesToWorkspace = &JmsProvider::isEmbedded;
    type.overriddenSettings = [mode](const PropertyTree &properties) {
        std::vector<SettingProblem> problems;
        if (mode == ConnectorMode::Destination) {
            if (properties.trimmed("destinationName").isEmpty()) // It would fail each message.
                problems.push_back({"destinationName", diagnostic("invalid-setting/empty"_code)});
        } else if (properties.flag("topic", false) && !properties.flag("durableTopic", false)) {
            problems.push_back({"durableTopic", diagnostic("non-durable-topic"_code)});
        }
        if (const Result<JmsProvider> provider = JmsProvider::from(properties)) {
            for (const auto &[key, name] : provider->ignoredOptions())
                problems.push_back(
                    {key.toUtf8(), diagnostic("ineffective-setting/option"_code, {name})});
        }
        return problems;
    };

    type.addAction({.id = "use-embedded-broker",
                    .label = SpecText::tr("Use the embedded broker"),
                    .help = SpecText::tr("Clears the provider settings and the login."),
                    .afterKey = "useJndi"},
                   useEmbeddedBroker);
    type.addAction(testConnectionAction("destinationName"),
                   [connectLocally](const ActionRequest &request) {
                       return testJmsConnection(request, connectLocally);
                   });
    addTlsSettings(type, {TlsRole::Client});
    offerTlsWhile(type, std::not_fn(&JmsProvider::isEmbedded));
    return type;
}

QString jmsSummary(const PropertyTree &properties)
{
    const QString name = properties.trimmed("destinationName");
    QStringList nodes;
    for (const SocketAddress &node : brokerNodesOf(properties))
        nodes << node.text();
    return nodes.isEmpty() ? name : u"%1 on %2"_s.arg(name, nodes.join(", "_L1));
}

Result<amqp::ClientOptions> jmsClientOptions(const JmsProvider &provider,
                                             const ConnectorContext &context,
                                             const amqp::ConnectLocally &connectLocally)
{
    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(context, TlsRole::Client));
    amqp::ClientOptions options = provider.options();
    options.tls = tls;
    options.gate = context.limits().gate;
    options.connectLocally = connectLocally;
    options.maxMessageBytes = context.limits().maxFrameBytes;
    return options;
}

} // namespace millrace
