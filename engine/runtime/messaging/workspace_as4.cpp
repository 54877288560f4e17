// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/messaging/workspace_as4.h"

#include "engine/base/literals.h"
#include "engine/channel/message_trail.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/net/amqp/message_codec.h"
#include "engine/runtime/message_router.h"
#include "engine/store/sql_message_store.h"
#include "engine/workspace/certificate_store.h"

namespace millrace {

namespace {

Result<void> notifyChannel(MessageRouter &router, const QString &channel, const QByteArray &json,
                           const std::stop_token &stop)
{
    RawMessage message;
    message.content = json;
    message.outputDurability = Durability::Durable;
    message.trail = std::make_shared<MessageTrail>(MessageTrail{{}, 0, stop});
    const ChannelId named = router.channelIdByName(channel);
    const auto routed = router.routeMessage(named.isEmpty() ? channel : named, std::move(message));
    return routed ? Result<void>() : routed.error();
}

Result<void> notifyBroker(const amqp::ConnectLocally &connectLocally,
                          const broker::DestinationName &destination, const QByteArray &json,
                          const std::stop_token &stop)
{
    ASSIGN_OR_RETURN(const QByteArray encoded,
                     amqp::encodeMessage({.header = {.isDurable = true},
                                          .contentType = u"application/json"_s,
                                          .bodyKind = AmqpMessage::BodyKind::Text,
                                          .body = json}));
    ASSIGN_OR_RETURN(const auto client,
                     amqp::Client::connect({.connectLocally = connectLocally}, stop));
    ASSIGN_OR_RETURN(
        const auto sender,
        client->openSender({.destination = destination, .creditTimeout = std::chrono::seconds(2)},
                           stop));
    const amqp::SendOutcome outcome = client->send({{sender, encoded}}, stop).front();
    if (outcome.kind == amqp::SendOutcome::Kind::Accepted)
        return {};
    return Error{
        ErrorCode::Io,
        u"%1 did not accept the notification: %2"_s.arg(destination.address(), outcome.error)};
}

} // namespace

WorkspaceAs4::WorkspaceAs4(SqlMessageStore &store, const CertificateStore &certificates,
                           MessageRouter &router, amqp::ConnectLocally connectLocally,
                           LateFailureSink onFailure, const EndpointGate &gate)
    : m_router(router), m_connectLocally(std::move(connectLocally)),
      m_configuration(store.configuration(), store.spool()),
      m_transport(store.spool(), std::bind_front(&CertificateStore::find, &certificates),
                  gate.of({EndpointUser::Kind::As4})),
      m_msh({.writers = store.writers(),
             .codec = store.codec(),
             .spool = store.spool(),
             .configuration = [this] { return m_configuration.current(); },
             .findCertificate = std::bind_front(&CertificateStore::find, &certificates),
             .post = std::bind_front(&as4::HttpTransport::post, &m_transport),
             .notify = std::bind_front(&WorkspaceAs4::notify, this),
             .onFailure = std::move(onFailure)})
{}

Result<void> WorkspaceAs4::load()
{
    const Result<void> loaded = m_configuration.load();
    return loaded ? m_msh.load() : loaded;
}

As4Access WorkspaceAs4::access(const QString &workspaceId)
{
    return {workspaceId, std::bind_front(&as4::Msh::submit, &m_msh),
            std::bind_front(&as4::Msh::attach, &m_msh), std::bind_front(&as4::Msh::detach, &m_msh),
            std::bind_front(&as4::Msh::handle, &m_msh)};
}

Result<void> WorkspaceAs4::notify(const QString &target, const QByteArray &json,
                                  const std::stop_token &stop)
{
    if (const std::optional<broker::DestinationName> destination = broker::parseAddress(target))
        return notifyBroker(m_connectLocally, *destination, json, stop);
    return notifyChannel(m_router, target.section(u"://"_s, 1), json, stop);
}

} // namespace millrace
