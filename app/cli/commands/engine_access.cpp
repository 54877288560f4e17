// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/engine_access.h"

#include "app/cli/control_socket.h"
#include "app/cli/output/console.h"
#include "app/cli/ssh_dialer.h"
#include "app/cli/workspace_folder.h"
#include "engine/base/literals.h"
#include "engine/base/path_map.h"

#include <QDir>
#include <QFileInfo>

namespace millrace::commands {

namespace {

rpc::Dialer dialerFor(const CommandLine &line)
{
    if (!line.has(u"--ssh"_s))
        return [dataDir = line.dataDir] { return connectToEngine(dataDir); };
    return sshDialer(line.value(u"--ssh"_s), line.value(u"--data-dir"_s, serviceDataDir),
                     line.value(u"--remote-program"_s, u"millrace-server"_s));
}

Result<std::unique_ptr<rpc::RemoteEngine>> attachOnce(const CommandLine &line,
                                                      rpc::Subscription subscription,
                                                      const QStringList &channelNames = {})
{
    // A command ends with its connection, instead of going on with a restarted engine.
    constexpr std::chrono::hours retryInterval{24};
    auto remote = std::make_unique<rpc::RemoteEngine>(dialerFor(line), retryInterval, subscription,
                                                      channelNames);
    RETURN_IF_ERROR(awaitResult(remote->attached()));
    return remote;
}

// Returns `services`, unless the command would leave an isolated workspace without confirmation.
Result<EngineServices> unlessLeavingIsolation(const EngineServices &services,
                                              const CommandLine &line)
{
    const QStringList allowed = line.values(u"--allow"_s);
    const bool leaves = line.has(u"--record-calls"_s) || allowed.contains(u"jvm"_s)
        || allowed.contains(u"processes"_s);
    if (services.isolation == Isolation::Isolated && leaves && !line.has(u"--reach-site"_s)) {
        return Error{
            ErrorCode::Invalid,
            u"the workspace is isolated, but recorded calls, Java and other programs can reach the real systems. Add --reach-site to confirm that"_s};
    }
    return services;
}

// A running engine has the key that this process lacks. But it must not hand that out, and calls
// that really happen must have this process's files and environment.
bool mayBorrowKey(const CommandLine &line, const Error &error)
{
    return error.message.contains(u"--key-file") && !line.has(u"--key-file"_s)
        && line.command != u"export-key" && !line.has(u"--allow"_s)
        && !line.has(u"--record-calls"_s);
}

} // namespace

Result<EngineServices> EngineAccess::open(Need need, rpc::Subscription subscription,
                                          const QStringList &channelNames)
{
    m_remote.reset();
    m_local.reset();
    const bool usesSsh = m_line.has(u"--ssh"_s);
    if (usesSsh || need != Need::Read) {
        auto attached = attachOnce(m_line, subscription, channelNames);
        if (attached) {
            m_remote = std::move(*attached);
            return unlessLeavingIsolation(m_remote->services(), m_line);
        }
        const bool isStopped = attached.error().code == ErrorCode::Stopped;
        m_isEngineMissing = usesSsh || (isStopped && need == Need::RunningEngine);
        if (m_isEngineMissing || !isStopped)
            return attached.error();
    }

    ASSIGN_OR_RETURN(EngineOptions options, workspaceOptions(m_line));
    const bool isReading = need == Need::Read || need == Need::Inspect;
    const QDir folder(options.dataDir);
    const bool mayCreate = need == Need::Create
        || (!isReading && folder.exists() && folder.isEmpty());
    if (!mayCreate && options.database.isEmpty() && !hasWorkspace(options.dataDir)) {
        return Error{
            ErrorCode::NotFound,
            u"there is no workspace in %1. Name another with --data-dir DIR, or create this "
            "one with \"millrace import FILE...\""_s.arg(options.dataDir)};
    }

    if (isReading)
        options.access = EngineOptions::Access::ReadOnly;
    options.lifetime = need == Need::Publish ? EngineOptions::Lifetime::OneCommand
                                             : EngineOptions::Lifetime::Maintenance;
    options.forwardEvent = [&line = m_line](const ServerEvent &event) -> Result<void> {
        ASSIGN_OR_RETURN(const auto remote, attachOnce(line, rpc::Subscription::Status));
        return awaitResult(remote->services().monitor.recordEvent(event.name, event.attributes));
    };

    Result<std::unique_ptr<Engine>> opened = openEngine(options);
    if (!opened && need == Need::Read && mayBorrowKey(m_line, opened.error())) {
        if (auto attached = attachOnce(m_line, subscription, channelNames)) {
            m_remote = std::move(*attached);
            return unlessLeavingIsolation(m_remote->services(), m_line);
        }
    }
    ASSIGN_OR_RETURN(m_local, std::move(opened));
    return unlessLeavingIsolation(m_local->services(), m_line);
}

Result<EngineServices> EngineAccess::openTemporary()
{
    m_remote.reset();
    m_local.reset();
    if (!m_temporaryFolder.emplace().isValid())
        return Error{ErrorCode::Io, m_temporaryFolder->errorString()};
    ASSIGN_OR_RETURN(m_local, Engine::open({.dataDir = m_temporaryFolder->path()}));
    return m_local->services();
}

void EngineAccess::refresh() const
{
    if (m_remote)
        m_remote->refresh();
}

void EngineAccess::flushEvents() const
{
    if (m_local)
        m_local->flushEvents();
}

Result<std::unique_ptr<Engine>> openEngine(const EngineOptions &options)
{
    const bool isNew = !hasWorkspace(options.dataDir);
    auto engine = Engine::open(options);
    if (engine && isNew)
        printError(u"created a workspace in %1"_s.arg(options.dataDir), LogLevel::Info);
    return engine;
}

Result<EngineOptions> workspaceOptions(const CommandLine &line)
{
    RETURN_IF_ERROR(checkDefaultFolderOwner(line));

    EngineOptions options;
    options.dataDir = line.dataDir;
    options.database = line.value(u"--database"_s);
    options.keyFile = line.value(u"--key-file"_s);
    options.keyring = line.keyring;
    if (line.has(u"--isolated"_s))
        options.isolation = Isolation::Isolated;
    return options;
}

Result<ChannelId> namedChannel(ChannelService &channelService, const QString &name)
{
    const ChannelId id = channelService.channelIdByName(name);
    if (!id.isEmpty())
        return id;
    QStringList names;
    for (const ChannelSnapshot &channel : channelService.snapshots()) {
        if (channel.id == name)
            return channel.id;
        names << channel.name;
    }
    return Error{ErrorCode::NotFound,
                 u"there is no channel named \"%1\"%2"_s.arg(
                     name, suggestionOrList(name, names, u"channels"_s))};
}

Result<QString> enginePath(const CommandLine &line, const QString &path)
{
    if (PathMap::isForeign(path)) // The engine maps or refuses it.
        return path;
    if (line.has(u"--ssh"_s) && QFileInfo(path).isRelative())
        return Error{
            ErrorCode::Invalid,
            u"with --ssh, \"%1\" must be an absolute path on the engine's machine"_s.arg(path)};
    return QFileInfo(path).absoluteFilePath();
}

} // namespace millrace::commands
