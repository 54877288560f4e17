// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/messaging/workspace_publisher.h"

#include "engine/workspace/certificate_store.h"
#include "engine/workspace/workspace_repository.h"

namespace millrace {

publisher::PublisherOptions workspacePublisherOptions(const CertificateStore &certificates,
                                                      amqp::ConnectLocally connectLocally,
                                                      LateFailureSink onFailure,
                                                      const EndpointGate &gate)
{
    const auto connect = [&certificates, connectLocally, gate](
                             const publisher::Connection &connection,
                             const std::stop_token &stop) -> Result<std::unique_ptr<amqp::Client>> {
        amqp::ClientOptions options{.url = connection.url,
                                    .connectLocally = connectLocally,
                                    .user = connection.user,
                                    .password = connection.password.value_or(QString()),
                                    .gate = gate.of({EndpointUser::Kind::Publisher})};
        if (options.url.isEmpty()) // The Broker page lists producers by this ID.
            options.clientId = u"Publisher"_s;
        if (!connection.trustedCertificate.isEmpty()) {
            ASSIGN_OR_RETURN(const CertificateBundle bundle,
                             certificates.find(connection.trustedCertificate));
            ASSIGN_OR_RETURN(const SharedTls tls,
                             TlsContext::create({.trustedCertificates = bundle.trusted,
                                                 .trustsSystemAuthorities = false},
                                                TlsRole::Client));
            options.tls = tls;
        }
        return amqp::Client::connect(options, stop);
    };
    return {.connect = connect, .onFailure = std::move(onFailure)};
}

Result<publisher::Receipt> WorkspaceScriptPublisher::publish(
    const publisher::PublishRequest &request, const Cancellation &cancellation)
{
    RETURN_IF_ERROR(checkPermission(request.documentType));
    return m_publisher.publish(request, cancellation);
}

Result<void> WorkspaceScriptPublisher::validate(const publisher::PublishRequest &request) const
{
    const Result<void> permitted = checkPermission(request.documentType);
    return permitted ? m_publisher.validate(request) : permitted;
}

Result<void> WorkspaceScriptPublisher::checkPermission(const QString &documentType) const
{
    if (!m_publisher.isExternal(documentType)
        || !m_workspace.scriptLimits().access.isDenied(AccessKind::Network))
        return {};
    return Error{ErrorCode::Script,
                 u"Scripts of this workspace may not use the network (the broker of %1)"_s.arg(
                     documentType)};
}

} // namespace millrace
