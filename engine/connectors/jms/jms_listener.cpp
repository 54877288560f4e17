// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/jms/jms_listener.h"

#include "engine/base/byte_source.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/connectors/jms/jms_descriptor.h"
#include "engine/connectors/shared_properties.h"
#include "engine/net/amqp/message_codec.h"

#include <QCryptographicHash>

#include <climits>

namespace millrace {

namespace {

std::vector<PropertySpec> jmsListenerSpecs()
{
    return {
        {.key = "selector",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Selector"),
         .help = SpecText::tr("Receives only the messages whose properties meet this condition, "
                              "such as ward = 'ICU'.")},
        {.key = "reconnectIntervalMillis",
         .kind = PropertyKind::Duration,
         .defaultValue = "10000",
         .label = SpecText::tr("Reconnect interval"),
         .help = SpecText::tr("The time to wait after a failure, in milliseconds."),
         .validate = numberBetween(0, INT_MAX)},
        {.key = "durableTopic",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Durable subscription"),
         .help = SpecText::tr("The broker keeps messages while the channel is stopped. This needs "
                              "a client ID."),
         .shownWhenKey = "topic",
         .shownWhenValues = {"true"}},
    };
}

Result<JmsListener::Settings> readListenerSettings(const PropertyTree &properties,
                                                   const amqp::ConnectLocally &connectLocally)
{
    ASSIGN_OR_RETURN(const JmsProvider provider, JmsProvider::from(properties));
    ASSIGN_OR_RETURN(const auto destination,
                     provider.destination(properties.trimmed("destinationName")));
    ASSIGN_OR_RETURN(const qint64 interval,
                     readNumber(properties, "reconnectIntervalMillis", 10000, 0, INT_MAX));
    amqp::ReceiverOptions receiver{destination, properties.trimmed("selector")};
    if (properties.flag("topic", false) && properties.flag("durableTopic", false)) {
        receiver.durableName = provider.options().clientId;
        if (receiver.durableName.isEmpty())
            return Error{ErrorCode::Invalid, u"clientId is needed for a durable subscription."_s};
    }
    constexpr qint64 shortestInterval = 50; // Keeps a lasting failure from using a whole core.
    return JmsListener::Settings{provider, connectLocally, receiver,
                                 std::chrono::milliseconds(std::max(interval, shortestInterval))};
}

// The header changes with each delivery, so it is left out.
QString batchIdOf(const AmqpMessage &message)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(message.messageId.toByteArray().toHex() + ' ');
    hash.addData(message.body);
    return QString::fromLatin1(hash.result().toHex());
}

} // namespace

ConnectorType JmsListener::descriptor(const amqp::ConnectLocally &connectLocally)
{
    ConnectorType type = jmsDescriptor(ConnectorMode::Source,
                                       joinSpecs({sourceConnectorSpecs(), jmsListenerSpecs()}),
                                       connectLocally);
    type.transportName = u"JMS Listener"_s;
    type.readsAgain = true;
    type.propertiesClass = "com.mirth.connect.connectors.jms.JmsReceiverProperties";
    type.sourceMapKeys = QStringList();
    type.createSource =
        [connectLocally](ConnectorContext &context) -> Result<std::unique_ptr<SourceConnector>> {
        ASSIGN_OR_RETURN(const auto settings,
                         readListenerSettings(context.config().properties, connectLocally));
        return std::unique_ptr<SourceConnector>(std::make_unique<JmsListener>(context, settings));
    };
    return type;
}

JmsListener::JmsListener(ConnectorContext &context, Settings settings)
    : RetryingSource(context), m_settings(std::move(settings))
{}

Result<void> JmsListener::start()
{
    ASSIGN_OR_RETURN(const auto options,
                     jmsClientOptions(m_settings.provider, context(), m_settings.connectLocally));
    m_options = options;
    resetFailing();
    m_lastError.clear();
    // The embedded broker answers at once, so a started channel can already have its subscription.
    if (m_options.url.isEmpty()) {
        const Result<void> subscribed = subscribe(context().haltToken());
        if (!subscribed && subscribed.error().code == ErrorCode::Invalid)
            return subscribed;
    }
    m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
    return {};
}

void JmsListener::stop()
{
    m_thread = {};
}

QString JmsListener::endpoint() const
{
    return jmsSummary(properties());
}

void JmsListener::run(const std::stop_token &stop)
{
    const ThreadName name(
        u"JMS Receiver on %1 (%2)"_s.arg(context().channelName(), context().channelId()));
    StopSignal stopped;
    const std::stop_callback wake(stop, [&stopped] { stopped.raise(); });
    while (!stop.stop_requested()) {
        if (receiveOne(stop))
            continue;
        // A working connection is kept, because a subscription may end with it.
        if (m_client && !m_client->isConnected())
            m_client.reset();
        stopped.waitFor(m_settings.reconnectInterval);
    }
    m_client.reset();
    context().connectionChanged(ConnectionState::Disconnected, endpoint());
}

Result<void> JmsListener::subscribe(const std::stop_token &stop)
{
    context().connectionChanged(ConnectionState::Connecting, endpoint());
    ASSIGN_OR_RETURN(auto client, amqp::Client::connect(m_options, stop));
    ASSIGN_OR_RETURN(const auto receiver, client->openReceiver(m_settings.receiver, stop));
    m_client = std::move(client);
    m_receiver = receiver;
    m_hasAcknowledged = false;
    m_lastError.clear();
    context().connectionChanged(ConnectionState::Connected, endpoint());
    return {};
}

bool JmsListener::receiveOne(const std::stop_token &stop)
{
    const auto failed = [this](const Error &error) {
        report(error, error.message);
        return false;
    };
    if (const Result<void> subscribed = m_client ? Result<void>() : subscribe(stop); !subscribed)
        return failed(subscribed.error());

    setFailing(false);
    const Result<amqp::Received> received = m_client->receive(m_receiver, stop);
    if (!received)
        return failed(received.error());

    context().connectionChanged(ConnectionState::Receiving, {});
    const bool isStored = storeWithRetries(*received, stop);
    using enum amqp::Settlement;
    const QString refusal = oversizeError(*received);
    // Only the embedded broker is known to keep a rejected message.
    const amqp::Settlement refusing = m_options.url.isEmpty() ? Reject : Keep;
    const amqp::Settlement taken = refusal.isEmpty() ? Accept : refusing;
    // A stop waits for this.
    const Result<void> settled = m_client->settle(received->delivery, isStored ? taken : Release,
                                                  refusal, context().haltToken());
    if (!isStored)
        return false;
    if (!settled)
        return failed(settled.error());

    m_hasAcknowledged = true;
    m_lastError.clear();
    context().connectionChanged(ConnectionState::Idle, {});
    return true;
}

QString JmsListener::oversizeError(const amqp::Received &received) const
{
    if (received.size <= m_options.maxMessageBytes)
        return {};
    return u"A message from %1 has %2 bytes, more than a listener's limit of %3 bytes. %4"_s.arg(
        endpoint(), QString::number(received.size), QString::number(m_options.maxMessageBytes),
        m_options.url.isEmpty()
            ? u"It is now a dead message of the broker."_s
            : u"The broker still has it, and offers it again on each new connection."_s);
}

// Other brokers may count each release, and discard the message at a limit. The embedded one does
// not, and a message that it has back can be removed by an administrator.
bool JmsListener::storeWithRetries(const amqp::Received &received, const std::stop_token &stop)
{
    const bool isReleaseFree = m_options.url.isEmpty();
    RawMessage refused;
    refused.error = oversizeError(received);
    do {
        const Result<void> stored = refused.error.isEmpty() ? store(received.encoded)
                                                            : context().storeAsError(refused);
        if (stored)
            return true;
        const QString summary = u"The channel did not take a message, so the broker keeps it"_s;
        report({stored.error().code, summary + u": "_s + stored.error().message}, summary);
        if (isReleaseFree)
            return false;
        sleepUnlessStopped(m_settings.reconnectInterval, stop);
    } while (!stop.stop_requested() && m_client->isConnected());
    return false;
}

Result<void> JmsListener::store(const QByteArray &encoded)
{
    ASSIGN_OR_RETURN(const AmqpMessage message, amqp::decodeMessage(encoded));
    RawMessage raw;
    if (message.bodyKind == AmqpMessage::BodyKind::Binary || !message.body.isValidUtf8())
        raw.form = ContentForm::Binary;
    raw.outputDurability = Durability::Durable;

    // After a crash, the embedded broker flags up to a thousand messages. But it confirms each
    // acknowledgment, so this listener can have had only the first.
    const bool isKnownToBeNew = m_options.url.isEmpty() && m_hasAcknowledged;
    if (message.header.deliveryCount > 0 && !isKnownToBeNew)
        raw.warnings += diagnostic("possible-duplicate/broker"_code);

    // A batch that comes back continues after the messages that the channel has taken.
    const bool isBatch = context().splitting() != Splitting::Off;
    const QString inputId = isBatch ? batchIdOf(message) : QString();
    MemorySource batch(message.body);
    if (!isBatch)
        raw.content = message.body;
    const Result<DispatchResult> result = isBatch
        ? context().dispatchStream(std::move(raw), batch, {.inputId = inputId})
        : context().dispatch(std::move(raw));
    if (!result)
        return result.error();
    if (result->response && result->notDelivered)
        result->notDelivered(); // Store the response; there is no peer to send it to.
    // After the acknowledgment, a crash could make an identical batch look like a repetition.
    if (isBatch)
        context().forgetInput(inputId);
    return {};
}

void JmsListener::report(const Error &error, const QString &summary)
{
    if (error.code == ErrorCode::Stopped)
        return;
    setFailing(true);
    context().connectionChanged(ConnectionState::Failure, summary);
    if (std::exchange(m_lastError, error.message) == error.message)
        return;
    Log::warning("connector", u"The JMS Listener cannot receive"_s,
                 {{"channel", context().channelName()}, Log::confidential("error", error.message)});
    context().reportSourceError(error.message);
}

} // namespace millrace
