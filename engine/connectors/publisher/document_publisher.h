// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/model/messaging/publisher.h"

namespace millrace {

/// Publishes a document, and blocks and fails like PublisherService::publish(). Thread-safe.
using PublishDocument = std::function<Result<publisher::Receipt>(const publisher::PublishRequest &,
                                                                 const std::stop_token &)>;

/// The Document Publisher destination; see docs/reference/publisher.md. A message is SENT once the
/// broker or the outbound store has its document. send() is thread-safe.
class DocumentPublisher : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with. Without `publish`, it cannot send.
    static ConnectorType descriptor(const PublishDocument &publish);

    DocumentPublisher(ConnectorContext &context, PublishDocument publish)
        : DestinationConnector(context), m_publish(std::move(publish))
    {}
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override { return properties().trimmed("documentType"); }

private:
    const PublishDocument m_publish;
};

} // namespace millrace
