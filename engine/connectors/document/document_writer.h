// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/output_names.h"

#include <QSet>

namespace millrace {

/// The Document Writer destination. Converts an XHTML template to PDF or RTF and stores it as a
/// file, an attachment or both. A template that cannot be converted is ERROR; an I/O error is
/// QUEUED. send() is thread-safe.
class DocumentWriter : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    explicit DocumentWriter(ConnectorContext &context);

    Result<void> start() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override;

private:
    /// Raises `progress` once the file exists.
    Result<Response> write(const OutgoingMessage &message, const std::stop_token &stop,
                           SendResult &progress);
    Result<QByteArray> render(const PropertyTree &settings, const std::stop_token &stop) const;
    Result<QByteArray> loadLink(const QByteArray &link, const std::stop_token &stop) const;
    /// Returns the name that the file got.
    Result<QByteArray> writeFile(const OutgoingMessage &message, const QByteArray &document);
    /// Fails like renameTemporaryFile(), and so replaces no file of another message.
    Result<void> createFile(const QByteArray &path, const QByteArray &document,
                            const ConnectorMessage &message);
    Result<QByteArray> attach(const OutgoingMessage &message, const QByteArray &document) const;

    const QSet<QByteArray> m_fixedLinks; ///< The attribute values that no message can have chosen.
    WriteClaims m_claims;
    OutputNames m_names;
};

} // namespace millrace
