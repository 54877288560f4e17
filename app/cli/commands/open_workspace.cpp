// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/open_workspace.h"

#include "app/cli/commands/console.h"
#include "app/cli/control_protocol.h"
#include "app/cli/workspace_actions.h"
#include "engine/base/literals.h"

namespace millrace::commands {

EngineOptions workspaceOptions(const CommandLine &line)
{
    EngineOptions options;
    options.dataDir = line.dataDir;
    options.database = line.value(u"--database"_s);
    options.keyFile = line.value(u"--key-file"_s);
    options.keyring = line.keyring;
    return options;
}

Result<std::unique_ptr<Engine>> openWorkspace(const CommandLine &line, EngineOptions::Access access)
{
    EngineOptions options = workspaceOptions(line);
    options.access = access;
    options.lifetime = EngineOptions::Lifetime::OneCommand;
    options.forwardEvent = [dataDir = line.dataDir](const ServerEvent &event) -> Result<void> {
        ASSIGN_OR_RETURN(
            const auto asked,
            sendControlRequest(dataDir,
                               {{u"command"_s, u"record-event"_s},
                                {u"name"_s, event.name},
                                {u"attributes"_s, serverEventJson(event).value(u"attributes"_s)}}));
        return asked ? Result<void>() : Result<void>(asked.error());
    };
    return Engine::open(options);
}

ExitCode changeWorkspace(const CommandLine &line, const QJsonObject &request,
                         const std::function<QFuture<Result<void>>(Engine &)> &change)
{
    if (const auto asked = sendControlRequest(line.dataDir, request))
        return *asked ? ExitCode::Done : failed(asked->error());
    auto engine = openWorkspace(line, EngineOptions::Access::Run);
    if (!engine)
        return failed(engine.error());
    const auto changed = change(**engine).result();
    return changed ? ExitCode::Done : failed(changed.error());
}

Result<ChannelId> namedChannel(ChannelService &channelService, const QString &name)
{
    const ChannelId id = channelService.channelIdByName(name);
    if (id.isEmpty())
        return Error{ErrorCode::NotFound, u"there is no channel named \"%1\""_s.arg(name)};
    return id;
}

Result<OpenedChannel> openChannel(const CommandLine &line)
{
    ASSIGN_OR_RETURN(auto engine, openWorkspace(line, EngineOptions::Access::ReadOnly));
    ASSIGN_OR_RETURN(const ChannelId id,
                     namedChannel(engine->channels(), line.value(u"--channel"_s)));
    return OpenedChannel{std::move(engine), id};
}

} // namespace millrace::commands
