// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/site/site_map.h"

#include "engine/api/as4_service.h"
#include "engine/api/publisher_service.h"
#include "engine/authoring/broker_address.h"
#include "engine/authoring/channel_routes.h"
#include "engine/authoring/site/await_result.h"
#include "engine/authoring/site/connector_address.h"
#include "engine/model/config/property_spec.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/workspace/shown_path.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::site {

namespace {

// Returns the port of a listener's or host's address, or the variable that stands for it.
QString portOf(const ConnectorAddress &address)
{
    const QString afterHost = address.place.section(u']', -1);
    if (afterHost.contains(u':'))
        return afterHost.section(u':', -1);
    return address.encryption == ConnectorAddress::Encryption::Tls ? u"443"_s : u"80"_s;
}

bool isOnThisMachine(const ConnectorAddress &address)
{
    const QString host = address.place.chopped(
        address.place.endsWith(u':' + portOf(address)) ? portOf(address).size() + 1 : 0);
    return host.isEmpty() || HostAndPort{host}.isLoopback();
}

// Is the same for a listener and for the senders that reach it.
QString socketKey(const ConnectorAddress &address)
{
    return isOnThisMachine(address) ? portOf(address) : address.place.toLower();
}

// Returns false if a listener accepts connections from this machine only.
bool admitsOtherMachines(const ConnectorAddress &listener)
{
    static const QRegularExpression loopback(uR"(\A(localhost:|127\.|\[?::1\]?:))"_s,
                                             QRegularExpression::CaseInsensitiveOption);
    return !listener.place.contains(loopback);
}

// Leaves out the name that a new destination starts with, which says nothing about its receiver.
void addReceiverName(QStringList &names, const ConnectorConfig &destination)
{
    static const QRegularExpression initial(uR"(\A(Destination( \d+)?)?\z)"_s);
    const QString name = destination.name.simplified();
    if (!name.contains(initial) && !names.contains(name, Qt::CaseInsensitive))
        names << name;
}

class MapBuilder
{
public:
    MapBuilder(const Site &site, MapUse use)
        : m_site(site), m_use(use), m_finder(site.libraries, site.globalScripts)
    {}

    SiteMap build(const EndpointList &used)
    {
        for (const ChannelConfig &channel : m_site.channels) {
            const QString detail = channel.enabled ? QString() : text(SpecText::tr("Disabled"));
            m_byId[channel.id] = m_byName[channel.name] = node(
                channel.id, {MapNode::Kind::Channel, channel.name, detail, channel.id});
        }
        for (const ChannelConfig &channel : m_site.channels)
            findSockets(channel);
        for (const ChannelConfig &channel : m_site.channels)
            addSource(channel);
        for (const ChannelConfig &channel : m_site.channels)
            addOutputs(channel);
        for (const ChannelConfig &channel : m_site.channels)
            addMatchingTopics(channel);
        for (const EndpointRow &row : used.rows)
            addScriptUses(row);
        nameReceivers();
        return std::move(m_map);
    }

private:
    QString text(const QString &english) const
    {
        return m_use == MapUse::Window
            ? QCoreApplication::translate("PropertySpec", qUtf8Printable(english))
            : english;
    }

    // Returns the profile of an AS4 Sender, or else null.
    const as4::Profile *profileOf(const ConnectorConfig &connector) const
    {
        const auto found = std::ranges::find(m_site.as4Profiles,
                                             connector.properties.trimmed("exchangeProfile"),
                                             &as4::Profile::name);
        const bool isKnown = connector.transportName == u"AS4 Sender"
            && found != m_site.as4Profiles.end();
        return isKnown && found->direction == as4::Direction::Outbound ? &*found : nullptr;
    }

    // Returns the queue or topic of the embedded broker that a destination always sends to.
    std::optional<broker::DestinationName> brokerTargetOf(const ConnectorConfig &destination) const
    {
        if (destination.transportName != u"Document Publisher")
            return authoring::embeddedDestinationOf(destination);
        const QString name = destination.properties.trimmed("documentType");
        const QString recipient = destination.properties.trimmed("recipient");
        const auto type = std::ranges::find(m_site.documentTypes, name,
                                            &publisher::DocumentType::name);
        const bool isExternal = type != m_site.documentTypes.end()
            && type->connection != publisher::localConnection;
        if (name.isEmpty() || isExternal || hasVariable(QString(name + recipient).toUtf8()))
            return std::nullopt;
        return recipient.isEmpty() ? authoring::topicOfDocuments(name)
                                   : authoring::queueOfRecipient(recipient);
    }

    ConnectorAddress address(const ConnectorConfig &connector) const
    {
        if (const as4::Profile *profile = profileOf(connector);
            profile && profile->binding == as4::Binding::Push)
            return addressOfAs4Partner(profile->url);
        if (connector.transportName == u"Document Publisher" && brokerTargetOf(connector))
            return addressOf(*brokerTargetOf(connector));
        return addressOf(connector, m_site.configuration,
                         m_use == MapUse::Window ? ConfigurationValues::Shown
                                                 : ConfigurationValues::Omitted);
    }

    // Adds `wanted`, unless a node with the same texts has been added for `scope`.
    size_t node(const QString &scope, const MapNode &wanted)
    {
        const auto [entry, isNew] = m_nodes.try_emplace(
            std::tuple(wanted.kind, scope, wanted.title, wanted.detail), m_map.nodes.size());
        if (isNew)
            m_map.nodes.push_back(wanted);
        return entry->second;
    }

    // Returns the index of the route.
    size_t connect(size_t from, size_t to, const ChannelId &channel,
                   std::optional<MetaDataId> connector)
    {
        const auto [entry, isNew] = m_routes.try_emplace({from, to}, m_map.routes.size());
        if (isNew)
            m_map.routes.push_back({from, to, channel});
        if (connector)
            m_map.routes[entry->second].connectors.insert(*connector);
        return entry->second;
    }

    QString protocolText(const ConnectorAddress &address) const
    {
        if (address.encryption != ConnectorAddress::Encryption::Tls || address.protocol == u"HTTPS")
            return address.protocol;
        return text(SpecText::tr("%1 with TLS")).arg(address.protocol);
    }

    size_t nodeOf(const ChannelId &channel, const ConnectorConfig &connector,
                  const ConnectorAddress &address)
    {
        using enum ConnectorAddress::Kind;
        if (address.kind == Unknown) {
            const QString title = connector.isSource() ? text(SpecText::tr("Unknown sender"))
                                                       : connector.name;
            return node(channel, {MapNode::Kind::Unknown, title, connector.transportName});
        }

        QString detail = protocolText(address);
        if (address.isComputed) {
            return node(channel,
                        {MapNode::Kind::Unknown, text(SpecText::tr("Unknown address")),
                         detail + u' ' + address.place});
        }
        if (address.place.isEmpty())
            return node(channel, {MapNode::Kind::System, connector.transportName});

        const QString title = address.kind == Listener && isOnThisMachine(address)
            ? text(SpecText::tr("Port %1")).arg(portOf(address))
            : address.place;
        if (address.kind == Storage && !address.path.isEmpty())
            detail += u' ' + Endpoint::ofFolder(address.path, {}).address;
        // What is written to a host or database need not be what is read from it.
        const bool isOnlyRead = connector.isSource() && address.kind != Storage;
        return node(isOnlyRead ? u"source"_s : QString(), {MapNode::Kind::System, title, detail});
    }

    static bool listensAtKnownPort(const ChannelConfig &channel, const ConnectorAddress &source)
    {
        return source.kind == ConnectorAddress::Kind::Listener && !source.isComputed
            && channel.enabled;
    }

    static bool isSentToHost(const ConnectorAddress &target)
    {
        return target.kind == ConnectorAddress::Kind::Host && !target.place.isEmpty();
    }

    void findSockets(const ChannelConfig &channel)
    {
        if (const ConnectorAddress source = address(channel.source);
            listensAtKnownPort(channel, source))
            m_listeners[socketKey(source)].insert(m_byId[channel.id]);
        for (const ConnectorConfig &destination : channel.destinations) {
            if (const ConnectorAddress target = address(destination);
                destination.enabled && isSentToHost(target))
                m_calledSockets.insert(socketKey(target));
        }
    }

    void addSource(const ChannelConfig &channel)
    {
        const ConnectorAddress source = address(channel.source);
        const bool isOnlyForOwnChannels = listensAtKnownPort(channel, source)
            && m_calledSockets.contains(socketKey(source)) && !admitsOtherMachines(source);
        if (source.kind == ConnectorAddress::Kind::None || isOnlyForOwnChannels)
            return;
        for (const ConnectorConfig &part : splitByAddress(channel.source)) {
            connect(nodeOf(channel.id, part, address(part)), m_byId[channel.id], channel.id,
                    sourceMetaDataId);
        }
    }

    size_t targetOf(const ChannelId &channel, const authoring::ChannelRoute &route)
    {
        using enum authoring::ChannelRoute::By;
        const auto unknown = [&](const QString &why) {
            return node(channel,
                        {MapNode::Kind::Unknown, text(SpecText::tr("Unknown channel")), why});
        };
        if (route.by == Computed)
            return unknown(text(SpecText::tr("chosen by a script")));

        const QString target = route.isChannelWriter
            ? withConfiguration(route.target, m_site.configuration)
            : route.target;
        const std::map<QString, size_t> &channels = route.by == Id ? m_byId : m_byName;
        if (const auto found = channels.find(target); found != channels.end())
            return found->second;
        if (route.isChannelWriter && hasVariable(target.toUtf8()))
            return unknown(text(SpecText::tr("chosen by a variable")));
        return node(
            {},
            {MapNode::Kind::Unknown, route.target, text(SpecText::tr("not in this workspace"))});
    }

    std::set<size_t> listenersAt(const ConnectorAddress &target) const
    {
        const auto found = isSentToHost(target) ? m_listeners.find(socketKey(target))
                                                : m_listeners.end();
        return found == m_listeners.end() ? std::set<size_t>() : found->second;
    }

    std::optional<size_t> channelOf(const as4::Profile &profile) const
    {
        for (const std::map<QString, size_t> *channels : {&m_byId, &m_byName}) {
            if (const auto found = channels->find(profile.channel); found != channels->end())
                return found->second;
        }
        return std::nullopt;
    }

    std::set<size_t> channelsThatPull(const as4::Profile &offering) const
    {
        std::set<size_t> found;
        const std::optional<size_t> endpoint = channelOf(offering);
        for (const as4::Profile &each : m_site.as4Profiles) {
            const bool isCounterpart = each.direction == as4::Direction::Inbound
                && each.binding == as4::Binding::Pull && each.own.id == offering.partner.id
                && each.partner.id == offering.own.id && each.service == offering.service
                && each.action == offering.action && each.mpc == offering.mpc;
            if (isCounterpart && endpoint && channelOf(each)
                && listenersAt(addressOfAs4Partner(each.url)).contains(*endpoint))
                found.insert(*channelOf(each));
        }
        return found;
    }

    // A subscriber with a wildcard also gets the topics that have boxes of their own.
    void addMatchingTopics(const ChannelConfig &channel)
    {
        const auto subscribed = authoring::embeddedDestinationOf(channel.source);
        if (!subscribed || subscribed->kind != broker::DestinationKind::Topic)
            return;
        const QString pattern = withConfiguration(subscribed->name, m_site.configuration);
        for (const auto &[topic, name] : m_topics) {
            if (broker::matchesPattern(pattern, name))
                connect(topic, m_byId[channel.id], channel.id, sourceMetaDataId);
        }
    }

    void addOutputs(const ChannelConfig &channel)
    {
        const size_t from = m_byId[channel.id];
        for (const authoring::ChannelRoute &route : m_finder.routesOf(channel)) {
            if (!route.isChannelWriter)
                connect(from, targetOf(channel.id, route), channel.id, std::nullopt);
            else if (!route.target.isEmpty() && route.target != u"none")
                connect(from, targetOf(channel.id, route), channel.id, route.connector);
        }

        for (const ConnectorConfig &destination : channel.destinations) {
            const ConnectorAddress target = address(destination);
            if (!destination.enabled || target.kind == ConnectorAddress::Kind::None)
                continue;
            const as4::Profile *profile = profileOf(destination);
            const std::set<size_t> own = profile && profile->binding == as4::Binding::Pull
                ? channelsThatPull(*profile)
                : listenersAt(target);
            if (own.empty()) {
                const size_t receiver = nodeOf(channel.id, destination, target);
                if (const auto sent = brokerTargetOf(destination);
                    sent && sent->kind == broker::DestinationKind::Topic && !target.isComputed)
                    m_topics[receiver] = withConfiguration(sent->name, m_site.configuration);
                connect(from, receiver, channel.id, destination.metaDataId);
                if (target.kind != ConnectorAddress::Kind::Unknown) // That has the name already.
                    addReceiverName(m_receiverNames[receiver], destination);
                continue;
            }
            for (const size_t receiver : own) {
                const size_t route = connect(from, receiver, channel.id, destination.metaDataId);
                addReceiverName(m_routeNames[route], destination);
            }
        }
    }

    // Comes last, because nodes are told apart by their complete addresses.
    void nameReceivers()
    {
        for (MapNode &each : m_map.nodes) {
            if (each.kind == MapNode::Kind::System)
                each.title = shownPath(each.title, m_site.folder);
        }
        for (const auto &[index, names] : m_receiverNames) {
            MapNode &receiver = m_map.nodes[index];
            if (names.isEmpty())
                continue;
            if (receiver.kind == MapNode::Kind::System)
                receiver.detail = addressLine(receiver);
            receiver.title = names.join(u", "_s);
        }
        for (const auto &[index, names] : m_routeNames)
            m_map.routes[index].name = names.join(u", "_s);
    }

    // Turns "ehr" over "SFTP /in" into "SFTP ehr/in". A local folder needs no protocol.
    static QString addressLine(const MapNode &system)
    {
        if (system.detail.isEmpty() || system.detail == u"File")
            return system.title;
        const qsizetype path = system.detail.indexOf(u" /");
        const QString protocol = path < 0 ? system.detail : system.detail.first(path);
        return protocol + u' ' + system.title + system.detail.mid(protocol.size() + 1);
    }

    void addScriptUses(const EndpointRow &row)
    {
        const Endpoint &endpoint = row.rule.endpoint;
        if (endpoint.kind != Endpoint::Kind::Host && endpoint.kind != Endpoint::Kind::Database)
            return;
        for (const EndpointUser &user : row.users) {
            if (user.kind != EndpointUser::Kind::Script || !m_byId.contains(user.channel))
                continue;
            const MapNode used{MapNode::Kind::System, endpoint.address,
                               text(SpecText::tr("used by a script"))};
            if (endpoint.role == Endpoint::Role::Source)
                connect(node(u"source"_s, used), m_byId[user.channel], user.channel, std::nullopt);
            else
                connect(m_byId[user.channel], node({}, used), user.channel, std::nullopt);
        }
    }

    const Site &m_site;
    const MapUse m_use;
    const authoring::RouteFinder m_finder;
    SiteMap m_map;
    std::map<std::tuple<MapNode::Kind, QString, QString, QString>, size_t> m_nodes;
    std::map<std::pair<size_t, size_t>, size_t> m_routes;
    std::map<QString, size_t> m_byId;
    std::map<QString, size_t> m_byName;
    std::map<QString, std::set<size_t>> m_listeners; // Channels, by socketKey().
    std::set<QString> m_calledSockets; // The socketKey() of each host that a destination calls.
    std::map<size_t, QString> m_topics; // Those that channels send to, by node.
    std::map<size_t, QStringList> m_receiverNames; // By node.
    std::map<size_t, QStringList> m_routeNames;
};

} // namespace

Site readSite(const EngineServices &services, const std::stop_token &stop)
{
    Site site{{},
              services.configuration.codeTemplateLibraries(),
              services.configuration.globalScripts(),
              services.configuration.configurationMap(),
              services.dataDir};
    for (const ChannelSnapshot &snapshot : services.channels.snapshots()) {
        if (Result<ChannelConfig> channel = services.channels.channelConfig(snapshot.id))
            site.channels.push_back(std::move(*channel)); // Otherwise it has just been deleted.
    }
    if (const auto types = awaitResult(services.publisher.documentTypes(), stop);
        types && types->ok())
        site.documentTypes = **types;
    if (const auto exchanges = awaitResult(services.as4.configuration(), stop);
        exchanges && exchanges->ok())
        site.as4Profiles = (*exchanges)->profiles;
    return site;
}

SiteMap mapOf(const Site &site, MapUse use, const EndpointList &used)
{
    return MapBuilder(site, use).build(used);
}

SiteMap partOf(const SiteMap &map, const std::set<ChannelId> &channels)
{
    const auto isChosen = [&](size_t node) { return channels.contains(map.nodes[node].channel); };
    std::set<size_t> written; // The systems that a chosen channel sends to.
    std::set<size_t> read;
    for (const MapRoute &route : map.routes) {
        if (isChosen(route.from) && map.nodes[route.to].channel.isEmpty())
            written.insert(route.to);
        if (isChosen(route.to) && map.nodes[route.from].channel.isEmpty())
            read.insert(route.from);
    }

    SiteMap part;
    std::map<size_t, size_t> indexes;
    const auto keep = [&](size_t node) {
        const auto [entry, isNew] = indexes.try_emplace(node, part.nodes.size());
        if (isNew) {
            MapNode &kept = part.nodes.emplace_back(map.nodes[node]);
            kept.isNeighbor = kept.kind == MapNode::Kind::Channel && !isChosen(node);
        }
        return entry->second;
    };
    for (size_t node = 0; node < map.nodes.size(); ++node) {
        if (isChosen(node))
            keep(node);
    }
    for (const MapRoute &route : map.routes) {
        if (isChosen(route.from) || isChosen(route.to) || written.contains(route.from)
            || read.contains(route.to))
            part.routes.push_back(
                {keep(route.from), keep(route.to), route.channel, route.connectors, route.name});
    }
    return part;
}

} // namespace millrace::site
