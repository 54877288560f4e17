// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for resources and for a channel's Java setting.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/listing.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/workspace_actions.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QJsonArray>

namespace millrace::commands {

namespace {

ExitCode requestResourceChange(const CommandLine &line, QJsonObject request)
{
    if (line.value(u"--name"_s).isEmpty()) {
        printError(u"%1 needs --name NAME"_s.arg(line.command));
        return ExitCode::Usage;
    }
    request.insert(u"command"_s, line.command);
    request.insert(u"name"_s, line.value(u"--name"_s));
    return changeWorkspace(line, request, [&request](Engine &engine) {
        return changeResources(engine.configuration(), request);
    });
}

ExitCode printChannelJava(const CommandLine &line)
{
    const auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    ChannelService &channels = (*engine)->channels();
    const Result<ChannelId> id = namedChannel(channels, line.value(u"--channel"_s));
    const Result<ChannelConfig> channel = id ? channels.channelConfig(*id) : id.error();
    if (!channel)
        return failed(channel.error());
    QJsonArray resources;
    for (const QString &resourceId : channel->resourceIds)
        resources << resourceName(*channel, resourceId);
    QJsonArray problems;
    for (const ChannelProblem &problem : channels.checkChannel(*channel).result()) {
        if (problem.kind == ProblemKind::Java)
            problems << problem.sentence();
    }
    const JavaChoice choice = channels.chooseJava(*channel).result();
    printJsonLine({{u"mode"_s, javaModeNames().at(int(channel->javaMode))},
                   {u"resources"_s, resources},
                   {u"usesJvm"_s, choice.usesJvm},
                   {u"choice"_s, choice.text()},
                   {u"problems"_s, problems}});
    return ExitCode::Done;
}

} // namespace

ExitCode resources(const CommandLine &line)
{
    const auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    ConfigurationService &service = (*engine)->configuration();
    ExitCode code = ExitCode::Done;
    Listing listing(line);
    for (const LibraryResource &each : service.resources()) {
        const Result<ResourceLibraries> libraries = service.resourceLibraries(each.id).result();
        if (!libraries)
            code = failed(libraries.error());
        listing.print({{u"id"_s, each.id},
                       {u"name"_s, each.name},
                       {u"description"_s, each.description},
                       {u"directory"_s, each.directory},
                       {u"subdirectories"_s, each.includesSubdirectories},
                       {u"globalScripts"_s, each.isIncludedWithGlobalScripts},
                       {u"parentFirst"_s, each.loadsParentFirst},
                       {u"libraries"_s,
                        QJsonArray::fromStringList(libraries ? libraries->files : QStringList())}});
    }
    return code;
}

ExitCode addResource(const CommandLine &line)
{
    const QString directory = line.value(u"--directory"_s);
    if (directory.isEmpty()) {
        printError(u"add-resource needs --directory DIR"_s);
        return ExitCode::Usage;
    }
    return requestResourceChange(
        line,
        {{u"directory"_s, QDir::cleanPath(QDir::current().absoluteFilePath(directory))},
         {u"description"_s, line.value(u"--description"_s)},
         {u"subdirectories"_s, !line.has(u"--no-subdirectories"_s)},
         {u"globalScripts"_s, line.has(u"--global-scripts"_s)},
         {u"parentFirst"_s, line.has(u"--parent-first"_s)},
         {u"replace"_s, line.has(u"--replace"_s)}});
}

ExitCode removeResource(const CommandLine &line)
{
    return requestResourceChange(line, {});
}

ExitCode java(const CommandLine &line)
{
    QJsonObject request;
    if (line.has(u"--mode"_s)) {
        if (!javaModeNames().contains(line.value(u"--mode"_s))) {
            printError(u"--mode is one of %1"_s.arg(javaModeNames().join(u", "_s)));
            return ExitCode::Usage;
        }
        request.insert(u"mode"_s, line.value(u"--mode"_s));
    }
    for (const QString &change : {u"add"_s, u"remove"_s}) {
        if (const QStringList names = line.values(u"--%1-resource"_s.arg(change)); !names.isEmpty())
            request.insert(change, QJsonArray::fromStringList(names));
    }
    if (request.isEmpty())
        return printChannelJava(line);
    request.insert(u"command"_s, line.command);
    request.insert(u"channel"_s, line.value(u"--channel"_s));
    return changeWorkspace(line, request, [&request](Engine &engine) {
        return changeChannelJava(engine.channels(), engine.configuration(), request);
    });
}

} // namespace millrace::commands
