// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/endpoints/endpoint_labels.h"

#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/widgets/mask_switch.h"

#include <algorithm>

namespace millrace::ui {

std::vector<ChannelId> channelsOfEndpoint(const EndpointRow &row)
{
    std::vector<ChannelId> ids;
    for (const EndpointUser &user : row.users) {
        if (!user.channel.isEmpty() && std::ranges::count(ids, user.channel) == 0)
            ids.push_back(user.channel);
    }
    return ids;
}

QString EndpointLabels::address() const
{
    const Endpoint &endpoint = m_row.rule.endpoint;
    return endpoint.kind == Endpoint::Kind::Script ? tr("Script") : unlessMasked(endpoint.address);
}

// Destinations and scripts can name a folder after a patient.
QString EndpointLabels::unlessMasked(const QString &path) const
{
    const Endpoint &endpoint = m_row.rule.endpoint;
    const bool mayBePrivate = endpoint.kind == Endpoint::Kind::Folder
        && endpoint.role == Endpoint::Role::Destination;
    return mayBePrivate && isMaskOn() && !path.isEmpty() ? u"••••••"_s : path;
}

QString EndpointLabels::nameOf(const EndpointUser &user) const
{
    switch (user.kind) {
    case EndpointUser::Kind::Alerts: return tr("Alerts");
    case EndpointUser::Kind::Publisher: return tr("Publisher");
    case EndpointUser::Kind::As4: return u"AS4"_s;
    case EndpointUser::Kind::Connector:
    case EndpointUser::Kind::Script: break;
    }
    return user.channel.isEmpty() ? tr("Global scripts") : m_channels.name(user.channel);
}

QStringList EndpointLabels::users() const
{
    QStringList names;
    for (const EndpointUser &user : m_row.users)
        names += nameOf(user);
    names.removeDuplicates();
    return names;
}

QString EndpointLabels::shortUsers() const
{
    constexpr qsizetype manyChannels = 5;
    const QStringList names = users();
    if (names.size() >= manyChannels && names.size() == std::ssize(channelsOfEndpoint(m_row)))
        return tr("%1 channels").arg(names.size());
    if (names.size() > 1)
        return tr("%1 and %2 more").arg(names.first(), QString::number(names.size() - 1));
    if (m_row.users.size() == 1 && !m_row.users.front().place.isEmpty())
        return u"%1, %2"_s.arg(names.first(), m_row.users.front().place);
    return names.value(0);
}

QString EndpointLabels::handling() const
{
    switch (m_row.handling) {
    case EndpointHandling::Real: return tr("Real");
    case EndpointHandling::Unmapped: return isIsolated() ? tr("Blocked") : tr("Not mapped");
    case EndpointHandling::Local: return tr("Local");
    case EndpointHandling::Redirected: return isIsolated() ? tr("Redirected") : tr("Mapped");
    case EndpointHandling::Idle:
    case EndpointHandling::Simulated: break;
    }
    return defaultHandling();
}

QString EndpointLabels::defaultHandling() const
{
    const Endpoint &endpoint = m_row.rule.endpoint;
    if (!isIsolated())
        return tr("Not mapped");
    if (endpoint.kind == Endpoint::Kind::Folder)
        return tr("Local");
    if (endpoint.role == Endpoint::Role::Source)
        return tr("Idle");
    return canBeSimulated() ? tr("Simulated") : tr("Blocked");
}

EndpointLabels::Detail EndpointLabels::detail() const
{
    if (m_row.handling == EndpointHandling::Simulated || m_row.handling == EndpointHandling::Idle)
        return simulationDetail();
    if (m_row.handling == EndpointHandling::Unmapped) {
        return {isIsolated() ? tr("The path is outside the workspace's local folders")
                             : tr("A Windows path needs a local folder"),
                Token::Error};
    }

    QString here = m_row.here;
    if (isIsolated() && here.startsWith(m_list.filesFolder))
        here.remove(0, m_list.filesFolder.lastIndexOf(u'/') + 1);
    if (here.startsWith(u"jdbc:"))
        here = here.section(u':', 1);
    if (m_row.isMissing)
        return {tr("%1 does not exist").arg(here.isEmpty() ? address() : here), Token::Warning};
    return {unlessMasked(here)};
}

EndpointLabels::Detail EndpointLabels::simulationDetail() const
{
    using enum EndpointRule::Behavior;
    const EndpointRule::Behavior chosen = m_row.rule.behavior;
    if (chosen == Accepts && m_row.unanswered > 0) {
        const bool isDatabase = m_row.rule.endpoint.kind == Endpoint::Kind::Database;
        return {isDatabase ? tr("No recorded answer to its query")
                           : tr("No recorded answer to its request"),
                Token::Error};
    }
    if (chosen == Accepts && m_row.replayed > 0 && !hasUser(EndpointUser::Kind::Connector))
        return {tr("%n recorded answer(s)", nullptr, int(m_row.replayed))};
    if (!acceptsBehavior())
        return {};

    const bool fails = chosen == Refuses || chosen == IsDown;
    return {.text = behavior(chosen),
            .color = fails ? Token::Warning : Token::Text,
            .isBehavior = true};
}

QString EndpointLabels::behavior(EndpointRule::Behavior behavior)
{
    switch (behavior) {
    case EndpointRule::Behavior::Accepts: return tr("Accepts");
    case EndpointRule::Behavior::Refuses: return tr("Refuses");
    case EndpointRule::Behavior::IsDown: return tr("Is down");
    }
    Q_UNREACHABLE();
}

bool EndpointLabels::acceptsTarget() const
{
    const Endpoint::Kind kind = m_row.rule.endpoint.kind;
    return isIsolated() ? kind != Endpoint::Kind::Script : kind == Endpoint::Kind::Folder;
}

bool EndpointLabels::acceptsBehavior() const
{
    const Endpoint &endpoint = m_row.rule.endpoint;
    const bool followsListener = m_row.handling == EndpointHandling::Local
        && endpoint.kind == Endpoint::Kind::Host && endpoint.role == Endpoint::Role::Destination;
    return (m_row.handling == EndpointHandling::Simulated || followsListener) && canBeSimulated();
}

bool EndpointLabels::hasUser(EndpointUser::Kind kind) const
{
    return std::ranges::count(m_row.users, kind, &EndpointUser::kind) > 0;
}

// Alerts, the publisher and AS4 get no simulated answers.
bool EndpointLabels::canBeSimulated() const
{
    return m_row.users.empty() || hasUser(EndpointUser::Kind::Connector)
        || hasUser(EndpointUser::Kind::Script);
}

} // namespace millrace::ui
