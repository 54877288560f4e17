// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/model/messaging/publisher.h"

namespace millrace {

/// Publishes a document, and blocks and fails like PublisherService::publish(). Thread-safe.
using PublishDocument = std::function<Result<publisher::Receipt>(const publisher::PublishRequest &,
                                                                 const std::stop_token &)>;

/// What a Document Publisher can ask about a document without publishing it. The functions are
/// thread-safe, and may be null.
struct DocumentChecks
{
    /// Checks the document as publishing does.
    std::function<Result<void>(const publisher::PublishRequest &)> validate = {};
};

/// The Document Publisher destination; see docs/reference/publisher.md. A message is SENT once the
/// broker or the outbound store has its document. send() is thread-safe.
class DocumentPublisher : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with. Without `publish`, it cannot send.
    static ConnectorType descriptor(const PublishDocument &publish,
                                    const DocumentChecks &checks = {});

    DocumentPublisher(ConnectorContext &context, PublishDocument publish, DocumentChecks checks)
        : DestinationConnector(context), m_publish(std::move(publish)), m_checks(std::move(checks))
    {}
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override { return properties().trimmed("documentType"); }

private:
    const PublishDocument m_publish;
    const DocumentChecks m_checks;
};

} // namespace millrace
