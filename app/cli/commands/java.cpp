// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for resources and for a channel's Java setting.
#include "app/cli/commands/commands.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QJsonArray>
#include <QUuid>

namespace millrace::commands {

namespace {

QStringList javaModeNames()
{
    return {u"automatic"_s, u"built-in"_s, u"jvm"_s};
}

Error noSuchResource(const QString &name)
{
    return {ErrorCode::NotFound, u"there is no resource named \"%1\""_s.arg(name)};
}

// The channel may know a resource by an earlier name, or use one that the workspace lacks.
Result<void> removeResourceByName(ChannelConfig &channel, const QString &name,
                                  const std::vector<LibraryResource> &resources)
{
    std::vector<QString> ids = channel.resourceIds;
    std::erase_if(ids, [&](const QString &id) {
        const LibraryResource *resource = findResource(resources, id, resourceName(channel, id));
        return resourceName(channel, id) != name && (!resource || resource->name != name);
    });
    if (ids.empty())
        return Error{ErrorCode::NotFound, u"the channel has no resource named \"%1\""_s.arg(name)};
    for (const QString &id : ids)
        removeResource(channel.document, id);
    return {};
}

Result<void> changeChannelJava(const CommandLine &line, const EngineServices &services)
{
    ASSIGN_OR_RETURN(const ChannelId id,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    ASSIGN_OR_RETURN(const ChannelConfig original, services.channels.channelConfig(id));
    ChannelConfig channel = original;
    const std::vector<LibraryResource> resources = services.configuration.resources();
    const QStringList added = line.values(u"--add-resource"_s);
    for (const QString &name : line.values(u"--remove-resource"_s)) {
        if (added.contains(name))
            return Error{ErrorCode::Invalid, u"\"%1\" is both added and removed"_s.arg(name)};
        RETURN_IF_ERROR(removeResourceByName(channel, name, resources));
    }

    for (const QString &name : added) {
        const LibraryResource *resource = findResource(resources, {}, name);
        if (!resource)
            return noSuchResource(name);
        addResource(channel.document, *resource);
    }

    if (const qsizetype mode = javaModeNames().indexOf(line.value(u"--mode"_s)); mode >= 0)
        setJavaMode(channel.document, JavaMode(mode));
    ASSIGN_OR_RETURN(const ChannelConfig changed, authoring::readChannel(channel.document));
    return awaitResult(services.channels.saveChannel(changed, original));
}

Result<ExitCode> printChannelJava(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ChannelService &channels = services.channels;
    const Result<ChannelId> id = namedChannel(channels, line.value(u"--channel"_s));
    const Result<ChannelConfig> channel = id ? channels.channelConfig(*id) : id.error();
    if (!channel)
        return failed(channel.error());

    QJsonArray resources;
    for (const QString &resourceId : channel->resourceIds)
        resources << resourceName(*channel, resourceId);
    QJsonArray problems;
    for (const ChannelProblem &problem : channels.checkChannel(*channel).result()) {
        if (problem.has(ProblemTrait::Java))
            problems << problem.sentence();
    }

    ASSIGN_OR_RETURN(const auto choice, awaitResult(channels.chooseJava(*channel)));
    printRecord(line,
                {{u"mode"_s, javaModeNames().at(int(channel->javaMode))},
                 {u"resources"_s, resources},
                 {u"usesJvm"_s, choice.usesJvm},
                 {u"choice"_s, choice.text()},
                 {u"problems"_s, problems}});
    return ExitCode::Done;
}

Result<ExitCode> resources(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    ConfigurationService &service = services.configuration;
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

Result<ExitCode> addResource(const CommandLine &line, EngineAccess &engine)
{
    const QString directory = line.value(u"--directory"_s);
    if (directory.isEmpty()) {
        printError(u"add-resource needs --directory DIR"_s);
        return ExitCode::Usage;
    }
    if (line.value(u"--name"_s).isEmpty())
        return misused({ErrorCode::Invalid, u"add-resource needs --name NAME"_s});

    const auto path = enginePath(line, directory);
    if (!path)
        return misused(path.error());

    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Create));
    return exitCodeOf(retryOnConflict([&]() -> Result<void> {
        const std::vector<LibraryResource> original = services.configuration.resources();
        const auto known = findItemBy(original, &LibraryResource::name, line.value(u"--name"_s));
        const LibraryResource added{.id = known && line.has(u"--replace"_s)
                                        ? known->id
                                        : QUuid::createUuid().toString(QUuid::WithoutBraces),
                                    .name = line.value(u"--name"_s),
                                    .description = line.value(u"--description"_s),
                                    .directory = QDir::cleanPath(*path),
                                    .includesSubdirectories = !line.has(u"--no-subdirectories"_s),
                                    .isIncludedWithGlobalScripts = line.has(u"--global-scripts"_s),
                                    .loadsParentFirst = line.has(u"--parent-first"_s)};
        return awaitResult(
            services.configuration.saveResources(withResource(original, added), original));
    }));
}

Result<ExitCode> removeResource(const CommandLine &line, EngineAccess &engine)
{
    if (line.value(u"--name"_s).isEmpty())
        return misused({ErrorCode::Invalid, u"remove-resource needs --name NAME"_s});
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Write));
    return exitCodeOf(retryOnConflict([&]() -> Result<void> {
        const std::vector<LibraryResource> original = services.configuration.resources();
        std::vector<LibraryResource> edited = original;
        const auto known = std::ranges::find(edited, line.value(u"--name"_s),
                                             &LibraryResource::name);
        if (known == edited.end())
            return noSuchResource(line.value(u"--name"_s));
        edited.erase(known);
        return awaitResult(services.configuration.saveResources(edited, original));
    }));
}

Result<ExitCode> java(const CommandLine &line, EngineAccess &engine)
{
    if (line.has(u"--mode"_s) && !javaModeNames().contains(line.value(u"--mode"_s)))
        return misused(
            {ErrorCode::Invalid, u"--mode is one of %1"_s.arg(javaModeNames().join(u", "_s))});
    if (!line.has(u"--mode"_s) && !line.has(u"--add-resource"_s)
        && !line.has(u"--remove-resource"_s))
        return printChannelJava(line, engine);
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Write));
    return exitCodeOf(retryOnConflict([&] { return changeChannelJava(line, services); }),
                      u"Saved the channel. The change applies from its next deployment."_s);
}

} // namespace

void addJavaCommands(CommandList &list)
{
    list.add(Topic::Java, "resources", resources, "Print the resources and their JAR files")
        .example("resources");
    list.add(Topic::Java, "add-resource", addResource, "Add a folder of JAR files as a resource")
        .option("--name", "NAME", "The resource (required)")
        .option("--directory", "DIR", "The folder (required)")
        .option("--description", "TEXT", "Notes about the resource")
        .flag("--no-subdirectories", "Do not search subdirectories")
        .flag("--global-scripts", "Include the libraries with global scripts")
        .flag("--parent-first", "Prefer installed libraries to those of the resource")
        .flag("--replace", "Replace the resource that has this name")
        .success("Saved the resource")
        .example("add-resource --name Drivers --directory /opt/drivers");
    list.add(Topic::Java, "remove-resource", removeResource, "Remove a resource, but not its files")
        .option("--name", "NAME", "The resource (required)")
        .success("Removed the resource")
        .example("remove-resource --name Drivers");
    list.add(Topic::Java, "java", java, "Print or change a channel's Java setting and resources")
        .channel()
        .option("--mode", "MODE", "automatic, built-in or jvm")
        .choices("automatic built-in jvm")
        .option("--add-resource", "NAME", "Use this resource (repeatable)")
        .option("--remove-resource", "NAME", "Stop using this resource (repeatable)")
        .example("java --channel ADT --add-resource Drivers --mode automatic");
}

} // namespace millrace::commands
