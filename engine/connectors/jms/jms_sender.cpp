// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/jms/jms_sender.h"

#include "engine/base/literals.h"
#include "engine/connectors/jms/jms_descriptor.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"
#include "engine/net/amqp/message_codec.h"

#include <QDateTime>
#include <QUuid>

namespace millrace {

namespace {

// Message data can name any number of destinations.
constexpr size_t maxSendersPerConnection = 100;

PropertySpec jmsTemplateSpec()
{
    return {.key = "template",
            .kind = PropertyKind::MultiLine,
            .defaultValue = "${message.encodedData}",
            .label = SpecText::tr("Template"),
            .help = SpecText::tr("The text of the message."),
            .use = PropertyUse::Template,
            .target = TemplateTarget::Content};
}

Result<QByteArray> encodeTextMessage(const broker::DestinationName &destination,
                                     const QByteArray &text)
{
    AmqpMessage message;
    message.header.isDurable = true;
    message.messageId = QString(u"ID:"_s + QUuid::createUuid().toString(QUuid::WithoutBraces));
    message.to = destination.name;
    message.creationTime = QDateTime::currentMSecsSinceEpoch();
    message.bodyKind = AmqpMessage::BodyKind::Text;
    message.body = text;
    return amqp::encodeMessage(message);
}

SendResult sendResultOfOutcome(const amqp::SendOutcome &outcome)
{
    using enum amqp::SendOutcome::Kind;
    switch (outcome.kind) {
    case Accepted: return SendResult::Accepted;
    case Rejected:
    case Released: return SendResult::Refused;
    case Unknown: return SendResult::MayHaveArrived;
    case NotSent: break;
    }
    return SendResult::NotSent;
}

// Other refusals, such as a full or missing queue, end when somebody attends to the broker.
bool isFaultOfMessage(const amqp::SendOutcome &outcome)
{
    return outcome.condition == "amqp:link:message-size-exceeded"
        || outcome.condition == "amqp:decode-error" || outcome.condition == "amqp:invalid-field";
}

} // namespace

ConnectorType JmsSender::descriptor(const amqp::ConnectLocally &connectLocally)
{
    ConnectorType type = jmsDescriptor(
        ConnectorMode::Destination, joinSpecs({{jmsTemplateSpec()}, destinationConnectorSpecs()}),
        connectLocally);
    type.transportName = u"JMS Sender"_s;
    type.propertiesClass = "com.mirth.connect.connectors.jms.JmsDispatcherProperties";
    type.payloadKey = "template";
    type.expectsPayload = true;
    type.createDestination =
        [connectLocally](
            ConnectorContext &context) -> Result<std::unique_ptr<DestinationConnector>> {
        const PropertyTree &properties = context.config().properties;
        ASSIGN_OR_RETURN(const JmsProvider provider, JmsProvider::from(properties));
        if (const QString name = fixedText(properties, "destinationName"); !name.isEmpty())
            RETURN_IF_ERROR(provider.destination(name));
        return std::unique_ptr<DestinationConnector>(
            std::make_unique<JmsSender>(context, provider, connectLocally));
    };
    return type;
}

JmsSender::JmsSender(ConnectorContext &context, JmsProvider provider,
                     amqp::ConnectLocally connectLocally)
    : DestinationConnector(context), m_provider(std::move(provider)),
      m_connectLocally(std::move(connectLocally))
{}

Result<void> JmsSender::start()
{
    ASSIGN_OR_RETURN(const auto options, jmsClientOptions(m_provider, context(), m_connectLocally));
    m_options = options;
    // The Broker page lists producers by this ID, and a random one would say nothing.
    if (m_options.url.isEmpty() && m_options.clientId.isEmpty())
        m_options.clientId = u"Channel "_s + context().channelName();
    return {};
}

void JmsSender::stop()
{
    std::vector<Connection> closing;
    const std::lock_guard lock(m_mutex);
    closing.swap(m_idle);
}

QString JmsSender::endpoint() const
{
    return jmsSummary(properties());
}

Response JmsSender::send(const OutgoingMessage &message, std::stop_token stop)
{
    const auto destination = m_provider.destination(message.properties->trimmed("destinationName"));
    if (!destination)
        return failure(MessageStatus::Error, SendResult::NotSent, destination.error().message);
    const Result<QByteArray> encoded = encodeTextMessage(*destination, message.value("template"));
    if (!encoded)
        return failure(MessageStatus::Error, SendResult::NotSent, encoded.error().message);

    context().connectionChanged(ConnectionState::Sending, endpoint());
    Connection connection = takeConnection();
    const bool wasKept = connection.client != nullptr;
    amqp::SendOutcome outcome = sendOn(connection, *destination, *encoded, stop);
    const SendResult first = sendResultOfOutcome(outcome);
    using Kind = amqp::SendOutcome::Kind;
    const bool isUndecided = outcome.kind == Kind::NotSent || outcome.kind == Kind::Unknown;
    if (wasKept && isUndecided && !connection.client->isConnected() && !stop.stop_requested()) {
        connection = {};
        outcome = sendOn(connection, *destination, *encoded, stop);
    }
    keepConnection(std::move(connection));
    if (outcome.kind != Kind::Accepted) {
        return failure(isFaultOfMessage(outcome) ? MessageStatus::Error : MessageStatus::Queued,
                       std::max(first, sendResultOfOutcome(outcome)), outcome.error);
    }
    if (first == SendResult::MayHaveArrived)
        message.message->addWarning(diagnostic("possible-duplicate/retry"_code));
    context().connectionChanged(ConnectionState::Idle, {});
    Response response;
    response.status = MessageStatus::Sent;
    response.statusMessage = u"JMS message sent successfully"_s;
    return response;
}

JmsSender::Connection JmsSender::takeConnection()
{
    const std::lock_guard lock(m_mutex);
    if (m_idle.empty())
        return {};
    Connection connection = std::move(m_idle.back());
    m_idle.pop_back();
    return connection;
}

void JmsSender::keepConnection(Connection connection)
{
    // A refused link empties the senders. It would use memory until the connection is closed.
    if (connection.senders.empty() || connection.senders.size() >= maxSendersPerConnection
        || !connection.client->isConnected())
        return;
    const std::lock_guard lock(m_mutex);
    m_idle.push_back(std::move(connection));
}

amqp::SendOutcome JmsSender::sendOn(Connection &connection,
                                    const broker::DestinationName &destination,
                                    const QByteArray &encoded, const std::stop_token &stop)
{
    if (!connection.client) {
        auto client = amqp::Client::connect(m_options, stop);
        if (!client)
            return {.error = client.error().message};
        connection.client = std::move(*client);
    }
    if (!connection.senders.contains(destination)) {
        const auto sender = connection.client->openSender({destination}, stop);
        if (!sender) {
            connection.senders.clear();
            return {.error = sender.error().message};
        }
        connection.senders[destination] = *sender;
    }
    return connection.client->send({{connection.senders.at(destination), encoded}}, stop).front();
}

Response JmsSender::failure(MessageStatus status, SendResult result, const QString &error)
{
    // The error may quote a name from the message, so it stays out of the connection log.
    context().connectionChanged(ConnectionState::Failure, endpoint());
    return sendFailure(status, result, u"JMS Sender"_s, u"Error sending JMS message"_s, error);
}

} // namespace millrace
