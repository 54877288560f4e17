// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_channel_service.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/target_file.h"
#include "engine/channel/hosting/connector_actions.h"
#include "engine/net/socket.h"
#include "engine/oie_server/server_records.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/destination_check.h"
#include "engine/runtime/jobs/prune_scheduler.h"
#include "engine/runtime/monitoring/status_reporter.h"
#include "engine/runtime/portability_check.h"
#include "engine/services/local_folder_service.h"
#include "engine/services/request_runner.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace_files/workspace_files.h"
#include <QFileInfo>
#include <QMetaMethod>
#include <QTemporaryFile>

#include <set>

namespace millrace {

namespace {

QString channelKey(const ChannelId &id)
{
    return u"channel "_s + id;
}

QMap<QString, QString> importedNames(const ImportOutcome &outcome)
{
    QMap<QString, QString> names;
    const auto add = [&names](const QString &kind, const QStringList &imported) {
        if (!imported.isEmpty())
            names.insert(kind, imported.join(u", "_s));
    };
    add(u"channels"_s, QStringList(outcome.channels.begin(), outcome.channels.end()));
    add(u"alerts"_s, outcome.alerts);
    add(u"channelGroups"_s, outcome.groups);
    add(u"channelTags"_s, outcome.tags);
    add(u"codeTemplateLibraries"_s, outcome.libraries);
    add(u"resources"_s, outcome.resources);
    add(u"lookupTables"_s, outcome.lookupTables);
    if (outcome.configurationEntries > 0)
        add(u"configurationMap"_s, {QString::number(outcome.configurationEntries)});
    if (outcome.globalScripts)
        add(u"globalScripts"_s, {u"true"_s});
    return names;
}

ChannelProblem differenceWarning(const ProblemLocation &location, const QString &difference)
{
    return {diagnostic("differs-from-files"_code, {difference}), location, u"Files for git"_s,
            difference};
}

} // namespace

LocalChannelService::LocalChannelService(RequestRunner &runner, ChannelRepository &repository,
                                         const StatusReporter &status,
                                         const ChannelCompiler &compiler, ChannelDeployer &deployer,
                                         WorkspaceFiles &files, const ConnectorRegistry &connectors,
                                         const PruneScheduler &pruner,
                                         const LocalFolderService &folder,
                                         ConfigurationStore &store, int lowestSuggestedPort)
    : m_runner(runner), m_repository(repository), m_status(status), m_compiler(compiler),
      m_deployer(deployer), m_files(files), m_connectors(connectors), m_pruner(pruner),
      m_folder(folder), m_store(store), m_lowestSuggestedPort(lowestSuggestedPort)
{}

std::vector<ChannelSnapshot> LocalChannelService::snapshots() const
{
    return m_status.snapshots();
}

Result<ChannelConfig> LocalChannelService::channelConfig(const ChannelId &id) const
{
    return m_repository.config(id);
}

ChannelId LocalChannelService::channelIdByName(const QString &name) const
{
    return m_repository.idByName(name);
}

QFuture<Result<void>> LocalChannelService::saveChannel(const ChannelConfig &channel,
                                                       const Original<ChannelConfig> &original)
{
    const auto save = [this, channel, original]() -> Result<void> {
        ASSIGN_OR_RETURN(const auto warnings,
                         m_repository.save(channel, ChannelRepository::Origin::User, original));
        for (const QString &warning : warnings)
            Log::warning("engine", warning, {{"channel", channel.name}});
        return {};
    };
    return m_runner.change(channelKey(channel.id),
                           {u"Save channel"_s, {{u"channels"_s, channel.id}}}, save);
}

QFuture<Result<void>> LocalChannelService::setChannelEnabled(const ChannelId &id, bool enabled)
{
    const QString name = enabled ? u"Enable channel"_s : u"Disable channel"_s;
    return m_runner.change(channelKey(id), {name, {{u"channelId"_s, id}}},
                           [this, id, enabled] { return m_repository.setEnabled(id, enabled); });
}

QFuture<Result<void>> LocalChannelService::removeChannel(const ChannelId &id)
{
    const SharedPromise<Result<void>> promise;
    m_deployer.post(id, ChannelDeployer::Task::Remove, ChannelDeployer::Scope::Alone, promise);
    return promise.future();
}

// A server is compared with all channels of the workspace, and any of them can be pushed to it.
void LocalChannelService::dropPortabilityWithoutServer(std::vector<ChannelProblem> &problems) const
{
    const auto isAboutPortability = std::mem_fn(&ChannelProblem::isAboutPortability);
    if (std::ranges::any_of(problems, isAboutPortability) && oie::ServerRecords(m_store).isEmpty())
        std::erase_if(problems, isAboutPortability);
}

QFuture<std::vector<ChannelProblem>> LocalChannelService::checkChannel(const ChannelConfig &channel)
{
    const auto work = [this, channel] {
        const ThreadName name(u"Channel Check Thread"_s);
        std::vector<ChannelProblem> problems = m_compiler.check(channel);
        for (const QString &difference : m_folder.knownDifferences({channel.id}))
            problems.push_back(differenceWarning({}, difference));
        if (channel.pruning.metadataDays || channel.pruning.contentDays) {
            if (const Result<PrunerSettings> pruner = m_pruner.settings())
                std::ranges::move(checkPruning(channel.pruning, *pruner),
                                  std::back_inserter(problems));
        }

        if (!cameFromOie(channel))
            dropPortabilityWithoutServer(problems);
        return m_compiler.applyLevels(std::move(problems), channel.id);
    };
    return m_runner.run(work, {});
}

QFuture<std::vector<ChannelProblem>> LocalChannelService::checkWorkspace()
{
    const auto work = [this] {
        const ThreadName name(u"Channel Check Thread"_s);
        std::vector<ChannelProblem> problems = m_compiler.checkSharedCode();
        for (const QString &difference : m_folder.differencesOutsideChannels())
            problems.push_back(differenceWarning({{}, ProblemPart::LinkedFolder}, difference));

        const auto isFromOie = [](const auto &channel) { return cameFromOie(*channel); };
        if (std::ranges::none_of(m_repository.all(), isFromOie))
            dropPortabilityWithoutServer(problems);
        return m_compiler.applyLevels(std::move(problems), {});
    };
    return m_runner.run(work, {});
}

QFuture<JavaChoice> LocalChannelService::chooseJava(const ChannelConfig &channel)
{
    return m_runner.run([this, channel] { return m_compiler.javaPlan(channel).choice; }, {});
}

QFuture<WorkspaceNames> LocalChannelService::workspaceNames()
{
    return m_runner.run([this] { return m_connectors.limits().workspaceNames(); }, {});
}

QFuture<std::vector<ChannelProblem>> LocalChannelService::checkDestinations(
    const ChannelConfig &channel)
{
    const auto work = [this, channel] {
        return millrace::checkDestinations(channel, m_connectors, m_runner.shutdownToken());
    };
    return m_runner.run(work, {});
}

QFuture<Result<ActionOutcome>> LocalChannelService::runConnectorAction(const ChannelConfig &channel,
                                                                       const ActionCall &call)
{
    const auto work = [this, channel, call](std::stop_token stop) {
        const ThreadName name(u"Connector Action Thread"_s);
        ScriptMaps maps = m_compiler.workspaceMaps();
        maps.globalChannel = m_deployer.globalChannelMap(channel.id);
        return millrace::runConnectorAction(channel, call, m_connectors, maps,
                                            m_compiler.javaPlan(channel).drivers, stop);
    };
    return m_runner.runCancelable(
        RequestRunner::Audit{u"Run connector action"_s,
                             {{u"channelId"_s, channel.id},
                              {u"connector"_s, QString::number(call.connector)},
                              {u"action"_s, QString::fromUtf8(call.action)}}},
        work);
}

QFuture<int> LocalChannelService::findFreePort(int first)
{
    std::set<int> taken; // A channel that is not running still needs its port.
    for (const auto &config : m_repository.all()) {
        for (const ConnectorResource &resource : connectorResources(*config, m_connectors)) {
            if (resource.use.kind == ExternalResource::Kind::Listens)
                taken.insert(resource.use.port);
        }
    }
    int port = std::max(first, m_lowestSuggestedPort);
    while (port < 65535
           && (taken.contains(port) || !Socket::listenOn(u"127.0.0.1"_s, quint16(port))))
        ++port;
    return readyFuture(port);
}

QFuture<Result<void>> LocalChannelService::createFolder(const QString &path)
{
    return m_runner.runAudited({u"Create folder"_s, {{u"path"_s, path}}}, [path]() -> Result<void> {
        RETURN_IF_ERROR(checkLocalPath(path));
        return createFolders(path, FileAccess::Default);
    });
}

QFuture<Result<void>> LocalChannelService::createFile(const QString &path,
                                                      const QByteArray &content)
{
    const auto work = [path, content]() -> Result<void> {
        QTemporaryFile file(QFileInfo(path).path() + u"/.XXXXXX"_s); // File Readers skip dot files.
        if (!file.open() || file.write(content) != content.size() || !file.flush()
            || !file.rename(path))
            return Error{ErrorCode::Io, u"%1 can't be created: %2"_s.arg(path, file.errorString())};
        file.setAutoRemove(false);
        return {};
    };
    return m_runner.runAudited({u"Create file"_s, {{u"path"_s, path}}}, work);
}

QFuture<Result<ImportOutcome>> LocalChannelService::importXml(const QByteArray &xml)
{
    return runImport(xml, ChannelRepository::Origin::User, allPartsExceptPermissions());
}

QFuture<Result<ImportOutcome>> LocalChannelService::importUntrusted(
    const QByteArray &xml, const ImportParts &accepted, const Original<qint64> &reviewed)
{
    return runImport(xml, ChannelRepository::Origin::UntrustedFile, accepted, reviewed);
}

QFuture<Result<ImportOutcome>> LocalChannelService::runImport(const QByteArray &xml,
                                                              ChannelRepository::Origin origin,
                                                              const ImportParts &accepted,
                                                              const Original<qint64> &reviewed)
{
    return m_runner.run([this, xml, origin, accepted, reviewed] {
        Result<ImportOutcome> outcome = m_files.importXml(xml, origin, accepted, reviewed);
        m_deployer.compareSharedCode();
        QMap<QString, QString> attributes = importedNames(outcome ? *outcome : ImportOutcome());
        QStringList parts;
        for (const ImportPart part : accepted)
            parts += importPartName(part);
        attributes.insert(u"accepted"_s, parts.join(u", "_s));
        m_runner.record({u"Import"_s, attributes}, outcome);
        return outcome;
    });
}

QFuture<Result<QByteArray>> LocalChannelService::exportChannel(const ChannelId &id)
{
    return m_runner.runAudited({u"Export channel"_s, {{u"channelId"_s, id}}},
                               [this, id] { return m_files.exportChannel(id); });
}

QFuture<Result<QByteArray>> LocalChannelService::exportChannelGroup(const QString &id)
{
    return m_runner.runAudited({u"Export channel group"_s, {{u"groupId"_s, id}}},
                               [this, id] { return m_files.exportGroup(id); });
}

bool LocalChannelService::isWatched() const
{
    return isSignalConnected(QMetaMethod::fromSignal(&ChannelService::channelsChanged))
        || isSignalConnected(QMetaMethod::fromSignal(&ChannelService::channelListChanged));
}

} // namespace millrace
