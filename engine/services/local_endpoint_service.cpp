// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_endpoint_service.h"

#include "engine/api/deployment_service.h"
#include "engine/channel/channel.h"
#include "engine/channel/isolation/simulated_destination.h"
#include "engine/channel/java/java_plan.h"
#include "engine/channel/java/resource_files.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/model/scripts/script_text.h"
#include "engine/net/socket.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/endpoint_list.h"
#include "engine/runtime/monitoring/status_reporter.h"
#include "engine/script/database/sql_script_databases.h"
#include "engine/services/output_locations.h"
#include "engine/services/request_runner.h"

#include <QDir>

namespace millrace {

namespace {

Error onlyFoldersError()
{
    return {ErrorCode::Invalid, u"The workspace is not isolated, so it can only map folders"_s};
}

Result<void> tryHostTarget(const QString &target, const std::stop_token &stop)
{
    const HostAndPort address = HostAndPort::parse(target).value_or(HostAndPort());
    StopSignal signal;
    const std::stop_callback wake(stop, [&signal] { signal.raise(); });
    RETURN_IF_ERROR(
        Socket::connectTo(address.host, address.port, {}, 0, std::chrono::seconds(10), signal));
    return {};
}

bool isWithinFolder(const QString &path, const QString &folder)
{
    return path == folder || path.startsWith(folder + u'/') || path.startsWith(folder + u'\\');
}

// Returns the spellings of a local folder with and without its links, each with a final slash.
QStringList spellingsOfFolder(const QString &path)
{
    QStringList spellings{QDir::cleanPath(path), QDir(path).canonicalPath()};
    spellings.removeAll(QString());
    for (QString &each : spellings) {
        if (!each.endsWith(u'/'))
            each += u'/';
    }
    return spellings;
}

// A path below a target counts as local, so that folder of the site would be used as it is.
Result<void> checkOutsideTarget(const Endpoint &original, const QString &target)
{
    if (original.kind != Endpoint::Kind::Folder || !original.address.startsWith(u'/'))
        return {};

    const QStringList targets = spellingsOfFolder(target);
    for (const QString &folder : spellingsOfFolder(original.address)) {
        if (std::ranges::any_of(targets,
                                [&](const QString &each) { return folder.startsWith(each); }))
            return Error{ErrorCode::Invalid,
                         u"The target must not be or contain the original folder %1"_s.arg(
                             original.address)};
    }
    return {};
}

// A PathMap does not translate its own results, which can hide a mapping.
Result<void> checkMappingsApply(const QString &mappings)
{
    const std::map<QString, QString> targets = mappedFolders(mappings);
    for (const auto &[folder, own] : targets) {
        for (const auto &[other, target] : targets) {
            if (other != folder && isWithinFolder(QDir::cleanPath(target), folder))
                return Error{
                    ErrorCode::Invalid,
                    u"%1 cannot be mapped while it contains the target of %2"_s.arg(folder, other)};
        }
    }
    return {};
}

UnisolatedCode unisolatedGlobalCode(const ChannelScripts &scripts,
                                    const WorkspaceRepository &workspace)
{
    UnisolatedCode code{{}, u"Global scripts"_s};
    const std::vector<CodeTemplate> templates = codeTemplatesOf(workspace.libraries());
    for (const auto &[text, context] : {std::pair(scripts.deploy, CodeContext::GlobalDeploy),
                                        std::pair(scripts.undeploy, CodeContext::GlobalUndeploy)}) {
        if (isEmptyScript(text))
            continue;
        const JavaPlan plan = planGlobalJava(findJavaNeeds({}, text, context, templates),
                                             workspace.locatedResources(),
                                             workspace.scriptLimits().access, Execution::Deployed);
        code.usesJvm |= plan.choice.usesJvm;
        code.directUses += findDirectJavaUses(text, context, templates);
    }
    code.directUses.removeDuplicates();
    code.directUses.sort();
    return code;
}

} // namespace

QFuture<Result<EndpointList>> LocalEndpointService::endpoints()
{
    return m_runner.run([this]() -> Result<EndpointList> { return list(); });
}

QFuture<Result<FormerOutput>> LocalEndpointService::formerOutput()
{
    return m_runner.run([this] { return m_parts.outputLocations.findFormer(); });
}

EndpointList LocalEndpointService::list() const
{
    std::map<std::pair<ChannelId, MetaDataId>, qint64> queued;
    for (const ChannelSnapshot &channel : m_parts.status.snapshots()) {
        for (const ConnectorSnapshot &connector : channel.connectors)
            queued[{channel.id, connector.metaDataId}] = connector.statistics.current.queued;
    }

    EndpointList all = listEndpoints(m_parts.channels, m_parts.workspace, m_parts.connectors,
                                     m_parts.endpoints);
    for (EndpointRow &row : all.rows) {
        std::set<std::pair<ChannelId, MetaDataId>> destinations;
        for (const EndpointUser &user : row.users) {
            if (user.connector != sourceMetaDataId
                && destinations.emplace(user.channel, user.connector).second)
                row.waiting += queued[{user.channel, user.connector}];
        }
    }
    return all;
}

QFuture<Result<void>> LocalEndpointService::saveRule(const EndpointRule &rule,
                                                     WaitingMessages waiting)
{
    const bool isUrl = rule.endpoint.kind == Endpoint::Kind::Database;
    const QString target = isUrl ? Endpoint::ofDatabase(rule.target, rule.endpoint.role).address
                                 : rule.target;
    const RequestRunner::Audit audit{
        u"Change endpoint"_s, {{u"endpoint"_s, rule.endpoint.address}, {u"target"_s, target}}};
    return m_runner.change(u"endpoints"_s, audit, [this, rule, waiting] {
        return m_parts.workspace.gate().isIsolated() ? changeRule(rule, waiting) : mapFolder(rule);
    });
}

Result<void> LocalEndpointService::mapFolder(const EndpointRule &rule)
{
    if (rule.endpoint.kind != Endpoint::Kind::Folder
        || rule.behavior != EndpointRule::Behavior::Accepts)
        return onlyFoldersError();
    const QString folder = Endpoint::ofFolder(rule.endpoint.address, rule.endpoint.role).address;
    if (folder.contains(u'=') || folder.contains(u';') || rule.target.contains(u';'))
        return Error{ErrorCode::Invalid,
                     u"A folder with \"=\" or \";\" cannot be mapped; map its parent"_s};

    const WorkspaceSettings before = m_parts.workspace.settings();
    std::map<QString, QString> targets = mappedFolders(before.pathMappings);
    targets[folder] = rule.target;
    QStringList entries;
    for (const auto &[prefix, target] : targets) {
        if (!target.isEmpty())
            entries += prefix + u'=' + target;
    }

    WorkspaceSettings settings = before;
    settings.pathMappings = entries.join(u"; "_s);
    if (!rule.target.isEmpty())
        RETURN_IF_ERROR(checkMappingsApply(settings.pathMappings));
    return m_parts.workspace.saveSettings(settings, before);
}

Result<void> LocalEndpointService::changeRule(const EndpointRule &rule, WaitingMessages waiting)
{
    RETURN_IF_ERROR(m_parts.endpoints.table()->check(rule));
    if (rule.endpoint.kind == Endpoint::Kind::Folder && !rule.target.isEmpty()) {
        RETURN_IF_ERROR(checkOutsideTarget(rule.endpoint, rule.target));
        for (const auto &[named, user] :
             declaredEndpoints(m_parts.channels, m_parts.workspace, m_parts.connectors))
            RETURN_IF_ERROR(checkOutsideTarget(named, rule.target));
    }

    const Endpoint::Kind kind = rule.endpoint.kind;
    EndpointRow row;
    qint64 affected = 0;
    for (const EndpointRow &each : list().rows) {
        const bool isOwn = each.rule.endpoint == rule.endpoint;
        if (isOwn)
            row = each;
        if (isOwn
            || (kind == Endpoint::Kind::Folder
                && isWithinFolder(each.rule.endpoint.address, rule.endpoint.address)))
            affected += each.waiting;
    }

    const bool isNewTarget = rule.target != row.rule.target;
    if (isNewTarget && !rule.target.isEmpty() && affected > 0
        && waiting == WaitingMessages::Undecided) {
        return Error{ErrorCode::Conflict,
                     u"Waiting messages would be sent to the new target: %1"_s.arg(affected)};
    }

    RETURN_IF_ERROR(m_parts.endpoints.saveRule(rule));
    const bool isNewLogin = rule.user != row.rule.user || rule.password;
    if ((isNewTarget || isNewLogin) && kind != Endpoint::Kind::Folder)
        RETURN_IF_ERROR(restartSources(row));
    for (const EndpointUser &user : row.waiting > 0 ? row.users : std::vector<EndpointUser>())
        m_parts.deployment.retryQueue(user.channel, user.connector).waitForFinished();
    return {};
}

// A source decides at its start whether it is idle, and where it listens.
Result<void> LocalEndpointService::restartSources(const EndpointRow &row)
{
    Result<void> outcome;
    for (const EndpointUser &user : row.users) {
        const std::shared_ptr<Channel> channel = m_parts.deployments.channel(user.channel);
        const bool isSource = user.kind == EndpointUser::Kind::Connector
            && user.connector == sourceMetaDataId;
        if (!isSource || !channel || channel->state() != ChannelState::Started)
            continue;

        Result<void> done = m_parts.deployment.stopConnector(user.channel, user.connector).result();
        if (done)
            done = m_parts.deployment.startConnector(user.channel, user.connector).result();
        if (!done) {
            outcome = Error{
                ErrorCode::Io,
                u"The endpoint was saved, but the source of \"%1\" did not restart: %2"_s.arg(
                    channel->config().name, done.error().message)};
        }
    }
    return outcome;
}

QFuture<Result<void>> LocalEndpointService::saveSampleReply(const DestinationReply &reply)
{
    const RequestRunner::Audit audit{
        u"Change sample reply"_s,
        {{u"channelId"_s, reply.channel}, {u"connector"_s, QString::number(reply.destination)}}};
    return m_runner.change(u"endpoints"_s, audit, [this, reply]() -> Result<void> {
        if (!m_parts.workspace.gate().isIsolated())
            return Error{ErrorCode::Invalid, u"Only an isolated workspace simulates receivers"_s};
        if (reply.content.isEmpty())
            return m_parts.endpoints.saveSampleReply(reply);

        const ChannelRepository::ConfigPtr channel = m_parts.channels.find(reply.channel);
        if (!channel || reply.destination == sourceMetaDataId
            || !channel->connector(reply.destination))
            return Error{ErrorCode::NotFound,
                         u"The channel has no destination %1"_s.arg(reply.destination)};

        const ConnectorConfig &destination = *channel->connector(reply.destination);
        const ConnectorType *type = m_parts.connectors.find(destination.transportName,
                                                            destination.mode);
        if (type && sendsByScript(*type, destination.properties)) {
            return Error{ErrorCode::Invalid,
                         u"This destination runs its script, which makes the response. "
                         "Record the script's calls instead."_s};
        }
        return m_parts.endpoints.saveSampleReply(reply);
    });
}

QFuture<Result<void>> LocalEndpointService::saveVariable(const QString &name,
                                                         const std::optional<QString> &value)
{
    const RequestRunner::Audit audit{
        value ? u"Set environment variable"_s : u"Remove environment variable"_s,
        {{u"name"_s, name.section(u'=', 0, 0)}}}; // What follows may be a pasted secret.
    return m_runner.change(u"endpoints"_s, audit, [this, name, value]() -> Result<void> {
        if (name.isEmpty() || name.contains(u'=') || name.contains(QChar()))
            return Error{ErrorCode::Invalid, u"Enter a name without \"=\""_s};
        return m_parts.endpoints.saveVariable(name, value);
    });
}

QFuture<Result<void>> LocalEndpointService::testRule(const EndpointRule &given)
{
    const RequestRunner::Audit audit{u"Test endpoint"_s, {{u"endpoint"_s, given.endpoint.address}}};
    return m_runner.runCancelable(
        audit, [this, given](const std::stop_token &stop) -> Result<void> {
            if (!m_parts.workspace.gate().isIsolated())
                return onlyFoldersError();
            const EndpointRule rule = m_parts.endpoints.withPassword(given);
            RETURN_IF_ERROR(m_parts.endpoints.table()->check(rule));
            const bool isHost = rule.endpoint.kind == Endpoint::Kind::Host;
            if (rule.target.isEmpty()
                || !(isHost || rule.endpoint.kind == Endpoint::Kind::Database))
                return Error{ErrorCode::Invalid,
                             u"Only a redirected host or database can be tested"_s};
            if (isHost)
                return tryHostTarget(rule.target, stop);

            ScriptDatabases::Address address{
                {}, rule.target, rule.user, rule.password.value_or(QString()), {}};
            address.jvm.emplace(); // It is started only for a database without a built-in driver.
            std::vector<LibraryResource> resources = m_parts.workspace.locatedResources();
            resources.emplace_back().directory =
                m_parts.workspace.scriptLimits().access.driverFolder();
            for (const LibraryResource &resource : resources) {
                if (const auto libraries = listLibraries(resource))
                    address.jvm->files += libraries->files;
            }
            RETURN_IF_ERROR(
                SqlScriptDatabases().connect(address, [stop] { return stop.stop_requested(); }));
            return {};
        });
}

QFuture<Result<QString>> LocalEndpointService::createFolder(const Endpoint &endpoint)
{
    return m_runner.run([this, endpoint]() -> Result<QString> {
        if (endpoint.kind != Endpoint::Kind::Folder)
            return Error{ErrorCode::Invalid, u"%1 is not a folder"_s.arg(endpoint.address)};
        ASSIGN_OR_RETURN(const QString local,
                         m_parts.workspace.pathMap().toLocal(pathOfFolder(endpoint)));
        if (!QDir().mkpath(local))
            return Error{ErrorCode::Io, u"The folder %1 cannot be created"_s.arg(local)};
        return local;
    });
}

QFuture<Result<void>> LocalEndpointService::pollOnce(const ChannelId &id)
{
    return m_runner.runAudited(
        {u"Poll source"_s, {{u"channelId"_s, id}}}, [this, id]() -> Result<void> {
            const std::shared_ptr<Channel> channel = m_parts.deployments.channel(id);
            if (!m_parts.workspace.gate().isIsolated() || !channel
                || channel->state() != ChannelState::Started)
                return Error{ErrorCode::Invalid,
                             u"Only a started channel of an isolated workspace polls on request"_s};
            return channel->compiled().source->pollOnRequest(m_runner.shutdownToken());
        });
}

QFuture<Result<std::vector<UnisolatedCode>>> LocalEndpointService::unisolatedCode()
{
    return m_runner.run(
        [this]() -> Result<std::vector<UnisolatedCode>> { return findUnisolatedCode(); });
}

std::vector<UnisolatedCode> LocalEndpointService::findUnisolatedCode() const
{
    if (!m_parts.workspace.gate().isIsolated())
        return {};

    std::vector<UnisolatedCode> all{
        unisolatedGlobalCode(m_parts.compiler.savedCode({}).globalScripts, m_parts.workspace)};
    for (const ChannelRepository::ConfigPtr &channel : m_parts.channels.all()) {
        ChannelServices services = m_parts.compiler.servicesFor(*channel,
                                                                m_parts.workspace.libraries());
        // As at a deployment. Only the names of classes are taken from these files.
        services.scriptLimits.access.limitScriptFiles(scriptFilesOfChannel(*channel));
        all.push_back({channel->id, channel->name, planJava(*channel, services).choice.usesJvm,
                       findDirectJavaUses(*channel, services)});
    }

    for (UnisolatedCode &code : all) {
        if (!code.usesJvm) // The built-in classes for files and the network are isolated.
            code.directUses.removeIf(std::not_fn(isJavaProcessClass));
        code.hasConsent = m_parts.endpoints.hasConsent(code.channel, code.directUses);
    }
    std::erase_if(
        all, [](const UnisolatedCode &code) { return !code.usesJvm && code.directUses.isEmpty(); });
    std::ranges::stable_sort(all, {},
                             [](const UnisolatedCode &code) { return code.directUses.isEmpty(); });
    return all;
}

QFuture<Result<void>> LocalEndpointService::saveConsent(const std::vector<UnisolatedCode> &code)
{
    QStringList given;
    QStringList withdrawn;
    for (const UnisolatedCode &each : code)
        (each.hasConsent ? given : withdrawn) += each.name;
    const RequestRunner::Audit audit{
        u"Change consent to unisolated code"_s,
        {{u"given"_s, given.join(u", "_s)}, {u"withdrawn"_s, withdrawn.join(u", "_s)}}};
    return m_runner.change(u"endpoints"_s, audit, [this, code]() -> Result<void> {
        for (const UnisolatedCode &each : code)
            RETURN_IF_ERROR(m_parts.endpoints.saveConsent(each));
        return {};
    });
}

} // namespace millrace
