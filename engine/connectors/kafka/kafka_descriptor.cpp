// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_descriptor.h"

#include "engine/base/literals.h"
#include "engine/connectors/kafka/kafka_client.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"

#include <QDeadlineTimer>

namespace millrace {

namespace {

PropertySpec kafkaServersSpec()
{
    return {.key = "servers",
            .kind = PropertyKind::Text,
            .defaultValue = "",
            .label = SpecText::tr("Servers"),
            .help = SpecText::tr("One or more brokers of the cluster, such as a:9092, b:9092. The "
                                 "others are discovered through them."),
            .requiredWhen = always};
}

std::vector<PropertySpec> kafkaConnectionSpecs()
{
    const std::vector<QByteArray> logins{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"};
    return {
        {.key = "saslMechanism",
         .kind = PropertyKind::Choice,
         .defaultValue = "NONE",
         .label = SpecText::tr("SASL mechanism"),
         .help = SpecText::tr("How to log in. PLAIN sends the password as it is, so use it with "
                              "TLS."),
         .choices = {{"NONE", SpecText::tr("None")},
                     {"PLAIN", SpecText::tr("PLAIN")},
                     {"SCRAM-SHA-256", SpecText::tr("SCRAM-SHA-256")},
                     {"SCRAM-SHA-512", SpecText::tr("SCRAM-SHA-512")}},
         .group = PropertyGroup::Authentication},
        {.key = "username",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Username"),
         .help = SpecText::tr("The username for authentication."),
         .shownWhenKey = "saslMechanism",
         .shownWhenValues = logins,
         .requiredWhen = always,
         .group = PropertyGroup::Authentication},
        {.key = "password",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Password"),
         .help = SpecText::tr("The password for authentication."),
         .shownWhenKey = "saslMechanism",
         .shownWhenValues = logins,
         .requiredWhen = always,
         .group = PropertyGroup::Authentication},
        {.key = "tuning",
         .kind = PropertyKind::StringMap,
         .defaultValue = "",
         .label = SpecText::tr("Tuning"),
         .help = SpecText::tr("Further properties of the Kafka client, such as compression.type. "
                              "The help lists those that are allowed."),
         .rank = PropertyRank::Rare},
    };
}

QStringList kafkaTopicsOf(const PropertyTree &properties)
{
    return properties.child("topics") ? kafka::commaSeparated(properties, "topics")
                                      : QStringList(properties.trimmed("topic"));
}

std::vector<ExternalResource> kafkaResources(const PropertyTree &properties)
{
    std::vector<ExternalResource> resources;
    for (const QString &text : kafka::commaSeparated(properties, "servers")) {
        const HostAndPort server = HostAndPort::parse(text).value_or(HostAndPort());
        resources.push_back(
            {ExternalResource::Kind::Connects, "servers", server.host, server.port});
    }
    if (resources.empty())
        resources.push_back({ExternalResource::Kind::Connects, "servers"});
    return resources;
}

// Repeats `ask`, which waits only briefly, so that a stop or a refusal ends the test.
Result<void> askKafka(kafka::Client &client, const std::stop_token &stop,
                      const std::function<Result<void>(std::chrono::milliseconds)> &ask)
{
    for (const QDeadlineTimer deadline(std::chrono::seconds(10));;) {
        const Result<void> answer = ask(std::chrono::seconds(2));
        if (answer || answer.error().code != ErrorCode::Io)
            return answer;
        rd_kafka_poll(client.handle(), 100);
        if (client.isCutOff() || deadline.hasExpired() || stop.stop_requested())
            return client.hasConnectionError() ? client.error(RD_KAFKA_RESP_ERR__TRANSPORT)
                                               : answer;
    }
}

// Joins no group and writes nothing.
Result<ActionOutcome> testKafkaConnection(const ActionRequest &request)
{
    ASSIGN_OR_RETURN(const kafka::ClientSettings settings, loadKafkaSettings(request.context));
    kafka::Client client;
    RETURN_IF_ERROR(client.open(RD_KAFKA_PRODUCER, settings, {}));
    QStringList results;
    RETURN_IF_ERROR(askKafka(client, request.stop, [&](auto timeout) -> Result<void> {
        ASSIGN_OR_RETURN(const auto cluster, client.metadata({}, timeout));
        results << u"Connected to Kafka. Brokers: %1."_s.arg(cluster->broker_cnt);
        return {};
    }));

    for (const QString &topic : kafkaTopicsOf(request.properties)) {
        if (topic.isEmpty() || topic.contains(u'$')) // That depends on the message.
            continue;
        RETURN_IF_ERROR(kafka::checkTopicName(u"The topic"_s, topic));
        const auto describeTopic = [&](auto timeout) -> Result<void> {
            ASSIGN_OR_RETURN(const auto partitions, client.partitionsOf(topic, timeout));
            // The first server may well answer, while the leaders that it names cannot be reached.
            RETURN_IF_ERROR(client.offsetsAt(kafka::Client::Edge::End, partitions, timeout));
            results << u"Partitions of %1: %2."_s.arg(topic).arg(partitions.size());
            return {};
        };
        RETURN_IF_ERROR(askKafka(client, request.stop, describeTopic));
    }
    return ActionOutcome{results.join(u' ')};
}

} // namespace

ConnectorType kafkaDescriptor(ConnectorMode mode, const std::vector<PropertySpec> &ownSpecs)
{
    ConnectorType type;
    type.mode = mode;
    type.properties = joinSpecs({{kafkaServersSpec()}, ownSpecs, kafkaConnectionSpecs()});
    type.elementClasses.emplace("tuning", "linked-hash-map");
    type.iconName = u"stack"_s;
    type.summary = kafkaSummary;
    type.externalResources = kafkaResources;
    type.addAction(testConnectionAction("servers"), testKafkaConnection);
    addTlsSettings(type, {TlsRole::Client});
    return type;
}

std::vector<PropertySpec> kafkaContentSpecs(const QString &help)
{
    PropertySpec charset = charsetSpec();
    charset.shownWhenKey = "binary";
    charset.shownWhenValues = {"false"};
    return {{.key = "binary",
             .kind = PropertyKind::Flag,
             .defaultValue = "false",
             .label = SpecText::tr("Binary"),
             .help = help,
             .group = PropertyGroup::Content},
            charset};
}

QString kafkaSummary(const PropertyTree &properties)
{
    QStringList servers;
    for (const QString &text : kafka::commaSeparated(properties, "servers"))
        servers << text.section(u'@', -1); // A login may have been pasted here.
    servers.sort(); // The map joins the connectors that have the same summary.
    const QString topics = kafkaTopicsOf(properties).join(", "_L1);
    if (topics.isEmpty() || servers.isEmpty())
        return topics + servers.join(", "_L1);
    return u"%1 on %2"_s.arg(topics, servers.join(", "_L1));
}

Result<kafka::ClientSettings> loadKafkaSettings(const ConnectorContext &context)
{
    ASSIGN_OR_RETURN(auto settings, kafka::ClientSettings::from(context.config().properties));
    ASSIGN_OR_RETURN(settings.tls, loadTls(context, TlsRole::Client));
    if (settings.tls)
        RETURN_IF_ERROR(kafka::checkTlsSupport(settings.tls->config()));
    settings.gate = context.limits().gate;
    return settings;
}

} // namespace millrace
