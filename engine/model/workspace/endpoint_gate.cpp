// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/workspace/endpoint_gate.h"

#include "engine/base/literals.h"

namespace millrace {

EndpointGate EndpointGate::of(EndpointUser user, Endpoint::Role role) const
{
    EndpointGate gate = *this;
    gate.m_user = std::move(user);
    gate.m_role = role;
    return gate;
}

EndpointGate EndpointGate::forRecording() const
{
    EndpointGate gate = *this;
    gate.m_isRecording = true;
    return gate;
}

void EndpointGate::note(const Endpoint &endpoint, EndpointDirectory::Use use) const
{
    if (m_directory && !endpoint.address.isEmpty())
        m_directory->noteUse(endpoint, m_user, use);
}

QMap<QString, QString> EndpointGate::variables() const
{
    return m_directory ? m_directory->variables() : QMap<QString, QString>();
}

QStringList EndpointGate::secretValues() const
{
    const QMap<QString, QString> saved = variables();
    QStringList values = saved.values();
    for (const QString &name : saved.keys())
        values += qEnvironmentVariable(name.toUtf8().constData());
    return values;
}

void EndpointGate::noteVariable(const QString &name) const
{
    if (m_directory)
        m_directory->noteVariable(name, m_user);
}

EndpointRoute EndpointGate::route(const Endpoint &endpoint) const
{
    note(endpoint);
    if (!isIsolated())
        return {};
    const EndpointRoute found = m_directory->route(endpoint);
    return m_isRecording && found.handling == EndpointHandling::Simulated ? EndpointRoute() : found;
}

Result<EndpointRoute> EndpointGate::open(const Endpoint &endpoint) const
{
    const EndpointRoute found = route(endpoint);

    // Another workspace or program may have the port of a listener that is not running.
    const bool followsListener = found.handling == EndpointHandling::Local
        && endpoint.kind == Endpoint::Kind::Host;
    if (followsListener && !m_directory->holdsPort(HostAndPort::parse(found.rule.target)->port))
        return Error{ErrorCode::Io,
                     u"the workspace's listener for %1 is not started"_s.arg(endpoint.address)};

    if (!found.isSimulated())
        return found;
    const QString name = endpoint.address.isEmpty() ? u"this address"_s : endpoint.address;
    return Error{ErrorCode::Io, u"the workspace is isolated, and %1 is not redirected"_s.arg(name)};
}

Result<HostAndPort> EndpointGate::connectAddress(const HostAndPort &configured) const
{
    ASSIGN_OR_RETURN(const EndpointRoute found, open(Endpoint::ofHost(configured, m_role)));
    if (found.handling == EndpointHandling::Real)
        return configured;
    if (const std::optional<HostAndPort> target = HostAndPort::parse(found.rule.target))
        return *target;
    return Error{ErrorCode::Io, u"%1 is redirected to an invalid address"_s.arg(configured.text())};
}

Result<HostAndPort> EndpointGate::listenAddress(const HostAndPort &configured) const
{
    const Endpoint listener = Endpoint::ofListener(configured);
    note(listener);
    if (!isIsolated())
        return configured;
    if (configured.port == 0)
        return HostAndPort{u"127.0.0.1"_s, 0};
    return m_directory->localAddress(listener);
}

} // namespace millrace
