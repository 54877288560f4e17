// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/endpoint_list.h"

#include "engine/channel/isolation/connector_endpoints.h"
#include "engine/channel/spi/template_text.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/model/settings/property_values.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace millrace {

namespace {

using EndpointRows = std::map<Endpoint, EndpointRow>;

// Only the references to the configuration map are rendered. The others need a message, or have an
// effect, as ${COUNT} does.
void fillInConfiguration(PropertyTree &setting,
                         const std::shared_ptr<const ValueMap> &configuration)
{
    static const QRegularExpression reference(uR"(\$!?\{([\w-]+)[^}]*\})"_s);
    TemplateScope scope;
    scope.maps.configuration = configuration;
    const QString written = QString::fromUtf8(setting.text);
    for (const QRegularExpressionMatch &match : reference.globalMatch(written)) {
        if (match.captured(1) != u"maps" && !configuration->contains(match.captured(1)))
            continue;
        const TemplateText text(match.captured().toUtf8());
        if (const Result<QByteArray> value = text.render(scope))
            setting.text.replace(text.source(), *value);
    }
    for (PropertyTree &child : setting.children)
        fillInConfiguration(child, configuration);
}

void addEndpointUser(EndpointRow &row, const EndpointUser &user)
{
    if (std::ranges::count(row.users, user) == 0)
        row.users.push_back(user);
}

// A folder that was met at run time, such as one for each day, joins the row of a parent.
Endpoint rowOfUse(const Endpoint &used, const EndpointRows &rows)
{
    if (used.kind != Endpoint::Kind::Folder)
        return used;
    for (Endpoint parent = used; !parent.address.isEmpty();) {
        if (rows.contains(parent))
            return parent;
        parent.address.truncate(
            std::max(parent.address.lastIndexOf(u'/'), parent.address.lastIndexOf(u'\\')));
    }
    return used;
}

void addRowOfRule(EndpointRows &rows, const Endpoint &endpoint)
{
    const Endpoint ofSource{endpoint.kind, Endpoint::Role::Source, endpoint.address};
    const bool isShown = endpoint.kind == Endpoint::Kind::Folder && rows.contains(ofSource);
    if (!isShown && endpoint.kind != Endpoint::Kind::Listener) // A former one only keeps its port.
        rows.try_emplace(endpoint);
}

void describeFolderRow(EndpointRow &row, const PathMap &paths, const QString &filesFolder)
{
    const Endpoint &folder = row.rule.endpoint;
    const Result<QString> local = paths.toLocal(pathOfFolder(folder));
    if (!local) {
        row.handling = EndpointHandling::Unmapped;
        return;
    }

    row.isMissing = !paths.isConfined() && folder.role == Endpoint::Role::Source
        && !QFileInfo(*local).isDir();
    if (paths.isConfined() || *local != folder.address) {
        const bool isBeside = paths.isConfined() && row.rule.target.isEmpty()
            && local->startsWith(filesFolder);
        row.handling = isBeside ? EndpointHandling::Local : EndpointHandling::Redirected;
        row.here = *local;
    }
}

std::vector<EnvironmentVariable> listVariables(const ChannelRepository &channels,
                                               const EndpointRepository &endpoints)
{
    std::map<QString, std::vector<EndpointUser>> uses = endpoints.variableUses();
    const QMap<QString, QString> saved = endpoints.variables();
    for (const QString &name : saved.keys())
        uses.try_emplace(name);

    std::vector<EnvironmentVariable> variables;
    for (auto &[name, users] : uses) {
        std::erase_if(users, [&channels](const EndpointUser &user) {
            return !user.channel.isEmpty() && !channels.find(user.channel);
        });
        const bool isSaved = saved.contains(name);
        if (isSaved || !users.empty())
            variables.push_back(
                {name, originOfVariable(name, saved, endpoints.isolation()), isSaved, users});
    }
    return variables;
}

} // namespace

std::multimap<Endpoint, EndpointUser> declaredEndpoints(const ChannelRepository &channels,
                                                        const WorkspaceRepository &workspace,
                                                        const ConnectorRegistry &connectors)
{
    const std::shared_ptr<const ValueMap> configuration = workspace.configurationValues().current();
    const Isolation isolation = workspace.gate().isIsolated() ? Isolation::Isolated
                                                              : Isolation::Ordinary;
    std::multimap<Endpoint, EndpointUser> found;
    for (const ChannelRepository::ConfigPtr &channel : channels.all()) {
        for (const ConnectorConfig *connector : runningConnectors(*channel)) {
            const ConnectorType *type = connectors.find(connector->transportName, connector->mode);
            if (!type)
                continue;
            PropertyTree settings = connector->properties;
            fillInConfiguration(settings, configuration);
            const EndpointUser user{EndpointUser::Kind::Connector, channel->id,
                                    connector->metaDataId};
            for (const ConnectorEndpoint &each :
                 endpointsOfConnector(*type, settings, channel->id, isolation)) {
                // An address with a variable is listed once it has been used, as it was used.
                const QString &address = each.endpoint.address;
                if (!address.isEmpty() && !hasVariable(address.toUtf8()))
                    found.emplace(each.endpoint, user);
            }
        }
    }
    return found;
}

QSet<QByteArray> listeningPorts(const ChannelConfig &channel, const WorkspaceRepository &workspace,
                                const ConnectorRegistry &connectors)
{
    QSet<QByteArray> ports;
    for (const ConnectorResource &resource : connectorResources(channel, connectors)) {
        const PropertyTree *setting = resource.connector->properties.find(resource.use.key);
        if (resource.use.kind != ExternalResource::Kind::Listens || !setting)
            continue;
        PropertyTree port = *setting;
        fillInConfiguration(port, workspace.configurationValues().current());
        ports.insert(port.text.trimmed());
    }
    return ports;
}

EndpointList listEndpoints(const ChannelRepository &channels, const WorkspaceRepository &workspace,
                           const ConnectorRegistry &connectors, EndpointRepository &endpoints)
{
    const bool isIsolated = endpoints.isolation() == Isolation::Isolated;
    const auto mapped = mappedFolders(isIsolated ? QString() : workspace.settings().pathMappings);
    EndpointList list{
        {}, endpoints.filesFolder(), listVariables(channels, endpoints), endpoints.sampleReplies()};

    EndpointRows rows;
    for (const auto &[endpoint, user] : declaredEndpoints(channels, workspace, connectors))
        addEndpointUser(rows[endpoint], user);
    const WorkspaceSettings settings = workspace.settings();
    if (const auto mail = HostAndPort::parse(settings.smtpHost + u':' + settings.smtpPort))
        addEndpointUser(rows[Endpoint::ofHost(*mail, Endpoint::Role::Destination)],
                        {EndpointUser::Kind::Alerts});
    for (const EndpointRule &rule : endpoints.table()->rules())
        addRowOfRule(rows, rule.endpoint);
    for (const auto &[folder, target] : mapped)
        addRowOfRule(rows, Endpoint::ofFolder(folder, Endpoint::Role::Destination));

    for (auto &[endpoint, used] : endpoints.uses()) {
        std::erase_if(used.users, [&channels](const EndpointUser &user) {
            return !user.channel.isEmpty() && !channels.find(user.channel);
        });
        if (used.users.empty() || (isIsolated && endpoint.address.startsWith(list.filesFolder)))
            continue;
        EndpointRow &row = rows[rowOfUse(endpoint, rows)];
        row.replayed += used.replayed;
        row.unanswered += used.unanswered;
        for (const EndpointUser &user : used.users)
            addEndpointUser(row, user);
    }

    const PathMap paths = workspace.pathMap();
    for (auto &[endpoint, row] : rows) {
        if (isIsolated) {
            const EndpointRoute route = endpoints.route(endpoint);
            row.handling = route.handling;
            row.here = route.rule.target;
        }
        row.rule = endpoints.table()->rule(endpoint);
        row.rule.password.reset();
        if (endpoint.kind == Endpoint::Kind::Folder) {
            if (mapped.contains(endpoint.address))
                row.rule.target = mapped.at(endpoint.address);
            describeFolderRow(row, paths, list.filesFolder);
        }
        list.rows.push_back(std::move(row));
    }
    return list;
}

std::map<QString, QString> mappedFolders(const QString &pathMappings)
{
    std::map<QString, QString> targets;
    for (const QString &entry : pathMappings.split(u';')) {
        const Endpoint folder = Endpoint::ofFolder(entry.section(u'=', 0, 0),
                                                   Endpoint::Role::Destination);
        if (!folder.address.isEmpty())
            targets[folder.address] = entry.section(u'=', 1).trimmed();
    }
    return targets;
}

} // namespace millrace
