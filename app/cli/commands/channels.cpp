// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that read the channels of a workspace or of a folder of plain files, without an engine.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/names.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "engine/authoring/export_file.h"
#include "engine/authoring/export_secrets.h"
#include "engine/base/literals.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

QJsonObject listedChannelJson(const ChannelConfig &channel, const OpenedWorkspace &workspace)
{
    const ConfigurationService &configuration = workspace.services.configuration;
    const std::vector<ChannelGroup> groups = configuration.channelGroups();
    const ChannelGroup *group = groupOf(groups, channel.id);
    QJsonArray tags;
    for (const ChannelTag &tag : tagsOf(configuration.channelTags(), channel.id))
        tags.append(tag.name);
    QJsonArray destinations;
    for (const ConnectorConfig &destination : channel.destinations)
        destinations.append(destination.transportName);
    QJsonObject json{{u"id"_s, channel.id},
                     {u"name"_s, channel.name},
                     {u"enabled"_s, channel.enabled},
                     {u"group"_s, group ? QJsonValue(group->name) : QJsonValue()},
                     {u"tags"_s, tags},
                     {u"source"_s, channel.source.transportName},
                     {u"destinations"_s, destinations}};
    if (workspace.project)
        json.insert(u"file"_s, workspace.project->item({.id = channel.id})->mainPath());
    return json;
}

Result<ExitCode> listChannels(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace,
                     openWorkspaceOrFolder(line, engine, LinkedFolder::Ignore));
    const ChannelService &service = workspace.services.channels;
    std::vector<ChannelId> ids;
    if (selectsSeveralChannels(line)) {
        ASSIGN_OR_RETURN(ids,
                         selectedChannels(line, workspace.services, DisabledMembers::Included));
    } else {
        for (const ChannelSnapshot &channel : service.snapshots())
            ids.push_back(channel.id);
    }
    Listing listing(line);
    for (const ChannelId &id : ids) {
        ASSIGN_OR_RETURN(const ChannelConfig channel, service.channelConfig(id));
        listing.print(listedChannelJson(channel, workspace));
    }
    return ExitCode::Done;
}

// The XML of an export, and the channels in it.
struct ExportedChannels
{
    QByteArray xml;
    std::vector<ChannelId> ids = {};
};

Result<ExportedChannels> exportSelection(const CommandLine &line, const OpenedWorkspace &workspace)
{
    const EngineServices &services = workspace.services;
    ExportedChannels exported;
    if (line.has(u"--all"_s)) {
        ASSIGN_OR_RETURN(exported.xml, services.configuration.exportWorkspace().result());
        for (const ChannelSnapshot &channel : services.channels.snapshots())
            exported.ids.push_back(channel.id);
    } else if (line.has(u"--group"_s)) {
        ASSIGN_OR_RETURN(const ChannelGroup group, namedGroup(services, line.value(u"--group"_s)));
        ASSIGN_OR_RETURN(exported.xml, services.channels.exportChannelGroup(group.id).result());
        exported.ids = group.channels;
    } else {
        ChannelId id = workspace.currentChannel;
        if (line.has(u"--channel"_s)) {
            ASSIGN_OR_RETURN(id, namedChannel(services.channels, line.value(u"--channel"_s)));
        }
        ASSIGN_OR_RETURN(exported.xml, services.channels.exportChannel(id).result());
        exported.ids = {id};
    }
    return exported;
}

QStringList exportWarnings(const CommandLine &line, const OpenedWorkspace &workspace,
                           const ExportedChannels &exported)
{
    const EngineServices &services = workspace.services;
    QStringList warnings = services.configuration.checkPortability({exported.xml}).result();
    for (const ChannelId &id : exported.ids) {
        const Result<ChannelConfig> channel = services.channels.channelConfig(id);
        for (const QString &setting :
             channel ? authoring::settingsWithoutSecret(channel->document) : QStringList()) {
            warnings << u"%1: %2 has the placeholder __SECRET__; enter the secret where you import "
                        "the file"_s.arg(channel->name, setting);
        }
    }
    if (line.has(u"--all"_s) && workspace.project) {
        warnings << (workspace.project->settings().children.empty()
                         ? u"the folder has no configuration map, resources or server settings, "
                           "and restoring this file can reset those of a server"_s
                         : u"the folder has no server settings, and restoring this file can reset "
                           "those of a server"_s);
    }
    return warnings;
}

Error secretsNeedChoice(const authoring::ExportSecrets &secrets)
{
    const QString without = secrets.inText.isEmpty()
        ? u"Add --without-secrets to leave them out; OIE would try the placeholder __SECRET__ as a "
          "password, which can lock an account"_s
        : u"Before --without-secrets can leave them out, move those in scripts and requests to the "
          "configuration map"_s;
    return {ErrorCode::Invalid,
            u"the export would hold passwords or other secrets (%1). Add --with-secrets to write "
            "them in plain text. %2"_s.arg(secrets.summary().join(u"; "_s), without)};
}

Result<ExitCode> exportChannels(const CommandLine &line, EngineAccess &engine)
{
    const Error unnamed{ErrorCode::Invalid,
                        u"export needs --channel NAME, --group NAME or --all"_s};
    const bool isNamed = !line.value(u"--channel"_s).isEmpty() || line.has(u"--group"_s)
        || line.has(u"--all"_s);
    if (!isNamed && projectFolderFor(line).isEmpty())
        return misused(unnamed);
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace, openWorkspaceOrFolder(line, engine));
    if (!isNamed && workspace.currentChannel.isEmpty())
        return misused(unnamed);
    ASSIGN_OR_RETURN(const ExportedChannels exported, exportSelection(line, workspace));
    engine.flushEvents();
    QByteArray xml = exported.xml;
    if (!line.has(u"--with-secrets"_s)) {
        ASSIGN_OR_RETURN(const auto secrets, authoring::findExportSecrets({xml}));
        if (!secrets.isEmpty() && !line.has(u"--without-secrets"_s))
            return misused(secretsNeedChoice(secrets));
        ASSIGN_OR_RETURN(xml, authoring::withoutExportSecrets(xml));
        if (!secrets.isEmpty()) {
            printError(u"warning: left out %1. Enter them where you import the file, before you "
                       "deploy"_s.arg(secrets.summary().join(u"; "_s)));
        }
    }
    printOut(xml.trimmed());
    for (const QString &warning : exportWarnings(line, workspace, exported))
        printError(u"warning: "_s + warning);
    return ExitCode::Done;
}

template<typename T>
void printNamesOf(const std::vector<T> &items)
{
    for (const T &item : items)
        printOut(item.name.toUtf8());
}

Result<ExitCode> complete(const CommandLine &line, EngineAccess &engine)
{
    const QString option = u"--"_s + line.files[1];
    const bool isChannel = option == u"--channel" || option == u"--into";
    if (!isChannel && option != u"--group" && option != u"--tag") {
        for (const QString &choice : choicesOf(line.files[0], option))
            printOut(choice.toUtf8());
        return ExitCode::Done;
    }

    // A command that takes no folder means the workspace's channels, even inside a clone.
    CommandLine source = line;
    if (!hasOption(line.files[0], u"--folder"_s))
        source.options[u"--ignore-files"_s] << u"true"_s;
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace,
                     openWorkspaceOrFolder(source, engine, LinkedFolder::Ignore));
    if (isChannel)
        printNamesOf(workspace.services.channels.snapshots());
    else if (option == u"--group")
        printNamesOf(workspace.services.configuration.channelGroups());
    else
        printNamesOf(workspace.services.configuration.channelTags());
    return ExitCode::Done;
}

} // namespace

void addChannelCommands(CommandList &list)
{
    list.add(Topic::Channel, "channels", listChannels,
             "List the channels of the workspace or of a folder of files")
        .option("--group", "NAME", "Only the channels of this group (repeatable)")
        .option("--tag", "NAME", "Only the channels with this tag (repeatable)")
        .folder()
        .example("channels")
        .example("channels --folder interfaces --group Laboratory");
    list.add(Topic::Channel, "export", exportChannels,
             "Print a channel, a group or the server configuration as XML")
        .option("--channel", "NAME", "This channel")
        .option("--group", "NAME", "This group with its channels")
        .flag("--all", "All channels and configuration, as a backup that OIE restores")
        .flag("--with-secrets", "Write passwords and the configuration map in plain text")
        .flag("--without-secrets", "Leave them out. OIE would try the placeholder as a password.")
        .exclusive("--with-secrets", "--without-secrets")
        .exclusive("--channel", "--group")
        .exclusive("--channel", "--all")
        .exclusive("--group", "--all")
        .folder()
        .ignoreFiles()
        .example("export --channel ADT > adt.xml")
        .example("export --all --with-secrets > backup.xml");
    list.add(Topic::Hidden, "complete", complete,
             "Print the values of an option, for the completion in a shell",
             {" COMMAND OPTION", 2, 2})
        .folder()
        .example("complete deploy channel");
}

} // namespace millrace::commands
