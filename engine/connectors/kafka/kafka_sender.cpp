// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_sender.h"

#include "engine/base/literals.h"
#include "engine/connectors/kafka/kafka_descriptor.h"
#include "engine/connectors/kafka/kafka_producer.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/setting_rules.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/template_bytes.h"

namespace millrace {

namespace {

constexpr qint64 longestKafkaTimeout = 86'400'000;

std::vector<PropertySpec> kafkaSenderSpecs()
{
    const std::vector<PropertySpec> address{
        {.key = "topic",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Topic"),
         .help = SpecText::tr("The topic to write to. It must exist."),
         .use = PropertyUse::Template,
         .requiredWhen = always,
         .target = TemplateTarget::Line,
         .namesReceiver = true},
        {.key = "recordKey",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Key"),
         .help = SpecText::tr("Records with the same key, such as a patient's ID, stay in order. "
                              "Without a key, they are spread over the partitions."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Parameters},
        {.key = "headers",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Headers"),
         .help = SpecText::tr("The headers of the record."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Parameters},
        {.key = "sendTimeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "30000",
         .label = SpecText::tr("Send timeout"),
         .help = SpecText::tr("How long to wait until Kafka has the record, in milliseconds."),
         .validate = numberBetween(1, longestKafkaTimeout),
         .rank = PropertyRank::Rare}};
    const PropertySpec value{.key = "template",
                             .kind = PropertyKind::MultiLine,
                             .defaultValue = "${message.encodedData}",
                             .label = SpecText::tr("Template"),
                             .help = SpecText::tr("The value of the record."),
                             .use = PropertyUse::Template,
                             .target = TemplateTarget::Content};
    return joinSpecs(
        {address,
         kafkaContentSpecs(SpecText::tr("The template is Base64, and its bytes are sent.")),
         {value},
         destinationConnectorSpecs()});
}

// A topic's name needs no escaping.
QByteArray kafkaReceipt(const kafka::Position &position)
{
    return uR"({"topic":"%1","partition":%2,"offset":%3})"_s
        .arg(position.topic, QString::number(position.partition), QString::number(position.offset))
        .toUtf8();
}

// Each concurrent send has a producer, which is kept until it fails.
class KafkaSender final : public DestinationConnector
{
public:
    KafkaSender(ConnectorContext &context, std::chrono::milliseconds timeout, TextEncoding encoding)
        : DestinationConnector(context), m_timeout(timeout), m_encoding(std::move(encoding))
    {}

    Result<void> start() override
    {
        ASSIGN_OR_RETURN(m_settings, loadKafkaSettings(context()));
        return {};
    }

    void stop() override
    {
        std::vector<std::unique_ptr<kafka::Producer>> closing;
        const std::lock_guard lock(m_mutex);
        closing.swap(m_idle);
    }

    QString endpoint() const override { return kafkaSummary(properties()); }

    Response send(const OutgoingMessage &message, std::stop_token stop) override
    {
        const Result<kafka::Record> record = recordOf(message);
        if (!record)
            return failure(MessageStatus::Error, SendResult::NotSent, record.error());

        context().connectionChanged(ConnectionState::Sending, endpoint());
        Result<std::unique_ptr<kafka::Producer>> producer = takeProducer();
        if (!producer)
            return failure(MessageStatus::Queued, SendResult::NotSent, producer.error());
        const auto written = (*producer)->write(*record, stop);
        if (!written) {
            const kafka::Producer::Failure &why = written.error();
            return failure(why.isFaultOfRecord ? MessageStatus::Error : MessageStatus::Queued,
                           why.result, why);
        }

        keepProducer(std::move(*producer));
        context().connectionChanged(ConnectionState::Idle, {});
        return {
            MessageStatus::Sent,
            kafkaReceipt(*written),
            u"Written to partition %1 at offset %2"_s.arg(written->partition).arg(written->offset),
            {}};
    }

private:
    Result<kafka::Record> recordOf(const OutgoingMessage &message) const
    {
        kafka::Record record{{message.properties->trimmed("topic")}};
        RETURN_IF_ERROR(kafka::checkTopicName(u"The topic"_s, record.position.topic));
        // Messages for which the template yields nothing stay in order among themselves.
        if (const QByteArray key = message.value("recordKey");
            !key.isEmpty() || !properties().value("recordKey").isEmpty())
            record.key = key;
        for (const auto &[name, value] : nameValues(message.properties->find("headers")))
            record.headers.emplace_back(name, value);
        const ContentForm form = message.properties->flag("binary", false) ? ContentForm::Binary
                                                                           : ContentForm::Text;
        ASSIGN_OR_RETURN(record.value,
                         templateBytes(message, message.value("template"), form, m_encoding));
        return record;
    }

    Result<std::unique_ptr<kafka::Producer>> takeProducer()
    {
        if (const std::lock_guard lock(m_mutex); !m_idle.empty()) {
            std::unique_ptr<kafka::Producer> kept = std::move(m_idle.back());
            m_idle.pop_back();
            return kept;
        }
        auto producer = std::make_unique<kafka::Producer>();
        RETURN_IF_ERROR(producer->open(m_settings, m_timeout));
        return producer;
    }

    void keepProducer(std::unique_ptr<kafka::Producer> producer)
    {
        const std::lock_guard lock(m_mutex);
        m_idle.push_back(std::move(producer));
    }

    Response failure(MessageStatus status, SendResult result, const Error &error)
    {
        context().connectionChanged(ConnectionState::Failure, endpoint());
        return sendFailure(status, result, u"Kafka Sender"_s, u"Error writing to Kafka"_s,
                           error.message);
    }

    const std::chrono::milliseconds m_timeout;
    const TextEncoding m_encoding;
    kafka::ClientSettings m_settings; // Constant while started.
    std::mutex m_mutex;
    std::vector<std::unique_ptr<kafka::Producer>> m_idle; // Guarded by m_mutex.
};

Result<std::unique_ptr<DestinationConnector>> createKafkaSender(ConnectorContext &context)
{
    const PropertyTree &properties = context.config().properties;
    RETURN_IF_ERROR(kafka::ClientSettings::from(properties));
    if (const QString topic = properties.trimmed("topic");
        !topic.contains(u'$') && !topic.contains(u'#'))
        RETURN_IF_ERROR(kafka::checkTopicName(u"topic"_s, topic));
    ASSIGN_OR_RETURN(const qint64 timeout,
                     readNumber(properties, "sendTimeout", 30000, 1, longestKafkaTimeout));
    ASSIGN_OR_RETURN(const TextEncoding encoding, TextEncoding::from(properties));
    return std::unique_ptr<DestinationConnector>(
        std::make_unique<KafkaSender>(context, std::chrono::milliseconds(timeout), encoding));
}

} // namespace

ConnectorType kafkaSenderDescriptor()
{
    ConnectorType type = kafkaDescriptor(ConnectorMode::Destination, kafkaSenderSpecs());
    type.transportName = u"Kafka Sender"_s;
    type.propertiesClass = "millrace.connectors.KafkaSenderProperties";
    type.elementClasses.emplace("headers", "linked-hash-map");
    type.payloadKey = "template";
    type.expectsPayload = true;
    type.settingRules = {binaryPayloadRule("binary", type.payloadKey)};
    type.createDestination = createKafkaSender;
    type.completeSimulatedResponse = [](const OutgoingMessage &message, Response &response) {
        const QString topic = message.properties->trimmed("topic");
        if (response.status == MessageStatus::Sent && response.message.isEmpty()
            && kafka::checkTopicName({}, topic))
            response.message = kafkaReceipt({topic});
    };
    return type;
}

} // namespace millrace
