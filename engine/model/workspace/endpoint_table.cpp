// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/workspace/endpoint_table.h"

#include "engine/base/literals.h"

#include <QDir>
#include <QRegularExpression>

namespace millrace {

namespace {

Endpoint keyOfRule(Endpoint endpoint)
{
    if (endpoint.kind == Endpoint::Kind::Folder)
        endpoint.role = Endpoint::Role::Destination;
    return endpoint;
}

quint16 portOfAddress(const QString &address)
{
    return HostAndPort::parse(address).value_or(HostAndPort()).port;
}

bool hasPasswordInUrl(const QString &jdbcUrl)
{
    static const QRegularExpression password(
        uR"((password|pwd)\s*=|//[^/;?]*:[^/;?]*@|:(thin|oci):[^@]+@)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return jdbcUrl.contains(password);
}

bool isSameServer(const QString &one, const QString &other)
{
    static const QRegularExpression loopback(uR"(\b(127(\.\d+){3}|0\.0\.0\.0)\b|\[::1\])"_s);
    const auto plain = [](const QString &text) {
        return text.toLower().replace(loopback, u"localhost"_s);
    };
    return plain(one) == plain(other);
}

} // namespace

EndpointRule EndpointTable::rule(const Endpoint &endpoint) const
{
    const auto found = m_rules.find(keyOfRule(endpoint));
    EndpointRule rule = found == m_rules.end() ? EndpointRule() : found->second;
    rule.endpoint = endpoint;
    return rule;
}

std::vector<EndpointRule> EndpointTable::rules() const
{
    std::vector<EndpointRule> all;
    for (const auto &[key, rule] : m_rules)
        all.push_back(rule);
    return all;
}

Result<void> EndpointTable::check(const EndpointRule &rule) const
{
    const auto invalid = [](const QString &text) { return Error{ErrorCode::Invalid, text}; };
    const Endpoint &endpoint = rule.endpoint;
    if (endpoint.address.isEmpty())
        return invalid(u"The endpoint has no address"_s);
    if (rule.target.isEmpty())
        return {};

    QString target = rule.target;
    switch (endpoint.kind) {
    case Endpoint::Kind::Script:
        return invalid(u"A script cannot be redirected, but its calls can"_s);
    case Endpoint::Kind::Folder:
        if (!target.startsWith(u'/') || PathMap::isForeign(target))
            return invalid(u"The target must be an absolute local folder"_s);
        // A source may read the same folder.
        target = QDir::cleanPath(target);
        if (target == u"/"
            || QString(QDir::cleanPath(endpoint.address) + u'/').startsWith(target + u'/'))
            return invalid(u"The target must not be or contain the original folder"_s);
        return {};
    case Endpoint::Kind::Database:
        if (!target.startsWith(u"jdbc:"))
            return invalid(
                u"The target must be a JDBC URL, such as jdbc:postgresql://localhost/test"_s);
        if (hasPasswordInUrl(target))
            return invalid(u"Enter the password separately, since the URL is shown"_s);
        target = Endpoint::ofDatabase(target, endpoint.role).address;
        break;
    case Endpoint::Kind::Listener:
    case Endpoint::Kind::Host:
        if (!HostAndPort::parse(target))
            return invalid(u"The target must have the form host:port"_s);
        break;
    }

    // A listener may keep its port on loopback.
    const bool isOriginal = endpoint.kind == Endpoint::Kind::Listener
        ? target == endpoint.address
        : isSameServer(target, endpoint.address);
    if (endpoint.role == Endpoint::Role::Source && isOriginal)
        return invalid(
            u"A source cannot use its original address, where it would take the site's messages"_s);
    return {};
}

Result<void> EndpointTable::checkFolder(const Endpoint &endpoint) const
{
    const QString folder = QDir::cleanPath(u'/' + endpoint.address) + u'/';
    for (const auto &[redirected, rule] : m_rules) {
        const bool areFolders = endpoint.kind == Endpoint::Kind::Folder
            && redirected.kind == endpoint.kind && !rule.target.isEmpty();
        if (areFolders && folder.startsWith(QDir::cleanPath(rule.target) + u'/')) {
            return Error{
                ErrorCode::Invalid,
                u"%1 cannot be isolated while %2 is redirected to %3. Choose another target"_s.arg(
                    endpoint.address, redirected.address, rule.target)};
        }
    }
    return {};
}

void EndpointTable::setRule(const EndpointRule &rule)
{
    if (rule == EndpointRule{rule.endpoint})
        m_rules.erase(keyOfRule(rule.endpoint));
    else
        m_rules[keyOfRule(rule.endpoint)] = rule;
}

bool EndpointTable::usesPort(quint16 port) const
{
    const auto isConfigured = [port](const Endpoint &each) {
        return portOfAddress(each.address) == port;
    };
    const auto isAssigned = [port](const auto &each) {
        return portOfAddress(each.second.target) == port;
    };
    return std::ranges::any_of(m_listeners, isConfigured)
        || std::ranges::any_of(m_rules, isAssigned);
}

// A listener also names its local port itself, as in a WSDL or a redirect.
std::optional<HostAndPort> EndpointTable::listenerAt(const QString &address) const
{
    const std::optional<HostAndPort> wanted = HostAndPort::parse(address);
    if (!wanted)
        return std::nullopt;
    if (!wanted->isLoopback()) {
        const Endpoint listener = Endpoint::ofListener(*wanted);
        return m_listeners.contains(listener) ? HostAndPort::parse(rule(listener).target)
                                              : std::nullopt;
    }

    std::optional<HostAndPort> found;
    for (const Endpoint &listener : m_listeners) {
        const std::optional<HostAndPort> local = HostAndPort::parse(rule(listener).target);
        if (local && portOfAddress(listener.address) == wanted->port)
            return local;
        if (local && local->port == wanted->port)
            found = local;
    }
    return found;
}

EndpointRoute EndpointTable::route(const Endpoint &endpoint) const
{
    using enum EndpointHandling;
    EndpointRule chosen = rule(endpoint);
    if (endpoint.kind == Endpoint::Kind::Listener)
        return {Local, chosen};
    if (!chosen.target.isEmpty())
        return {Redirected, chosen};
    if (endpoint.kind == Endpoint::Kind::Folder)
        return {Local, chosen};

    const bool mayFollow = endpoint.kind == Endpoint::Kind::Host
        && chosen.behavior == EndpointRule::Behavior::Accepts;
    if (const auto listener = mayFollow ? listenerAt(endpoint.address) : std::nullopt) {
        chosen.target = listener->text();
        return {Local, chosen};
    }
    return {endpoint.role == Endpoint::Role::Source ? Idle : Simulated, chosen};
}

PathMap EndpointTable::pathMap(const QString &filesFolder) const
{
    PathMap map;
    map.confineTo(filesFolder);
    for (const auto &[endpoint, rule] : m_rules) {
        if (endpoint.kind != Endpoint::Kind::Folder || rule.target.isEmpty())
            continue;
        const QString path = pathOfFolder(endpoint);
        map.add(PathMap::isForeign(path) ? path : QDir::cleanPath(u'/' + path), rule.target);
    }
    return map;
}

QString pathOfFolder(const Endpoint &folder)
{
    static const QRegularExpression scheme(uR"(\A\w\w+:(?=//))"_s);
    return QString(folder.address).remove(scheme);
}

} // namespace millrace
