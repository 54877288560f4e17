// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/server_state.h"

#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/config/bridgelink.h"

#include <QVersionNumber>

namespace millrace::oie {
namespace {

// A state that is unknown here is one of transition, such as SYNCING.
ChannelState stateIn(const PropertyTree &status)
{
    for (int state = 0; state <= int(ChannelState::Stopped); ++state) {
        if (channelStateName(ChannelState(state)) == status.trimmed("state"))
            return ChannelState(state);
    }
    return ChannelState::Starting;
}

ChannelStatus statusIn(const PropertyTree &tree)
{
    ChannelStatus status{stateIn(tree)};
    QMap<QString, qint64> counts;
    for (const PropertyTree &entry : childrenOf(tree, "statistics")) {
        if (entry.children.size() == 2)
            counts.insert(trimmedText(entry.children[0]), entry.children[1].text.toLongLong());
    }

    status.statistics = {counts[u"RECEIVED"_s], counts[u"FILTERED"_s], counts[u"SENT"_s],
                         counts[u"ERROR"_s], tree.number("queued", 0)};
    for (const PropertyTree &connector : childrenOf(tree, "childStatuses"))
        status.queued.insert(MetaDataId(connector.number("metaDataId", 0)),
                             connector.number("queued", 0));
    if (status.state == ChannelState::Undeployed)
        return status;

    status.deployed = tree.number("deployedDate/time", 1);
    status.hasOtherRevision = tree.number("deployedRevisionDelta", 0) != 0;
    status.hasOtherTemplates = tree.flag("codeTemplatesChanged", false);
    for (const PropertyTree &connector : childrenOf(tree, "childStatuses")) {
        if (status.state != ChannelState::Stopped && connector.number("metaDataId", 0) > 0
            && stateIn(connector) == ChannelState::Stopped)
            status.stoppedDestinations += connector.string("name");
    }
    return status;
}

Result<QMap<ChannelId, ChannelStatus>> readStatuses(Client &client, const QByteArray &filter)
{
    ASSIGN_OR_RETURN(const PropertyTree list,
                     client.get("/channels/statuses?includeUndeployed=true" + filter, "list"));
    QMap<ChannelId, ChannelStatus> statuses;
    for (const PropertyTree &status : list.children)
        statuses.insert(status.trimmed("channelId"), statusIn(status));
    return statuses;
}

ChannelScripts globalScriptsIn(const PropertyTree &map)
{
    QMap<QString, QString> scripts;
    for (const PropertyTree &entry : map.children) {
        if (entry.children.size() == 2)
            scripts.insert(trimmedText(entry.children[0]),
                           QString::fromUtf8(entry.children[1].text));
    }
    return {scripts[u"Preprocessor"_s], scripts[u"Postprocessor"_s], scripts[u"Deploy"_s],
            scripts[u"Undeploy"_s]};
}

// With the channels, the server would omit the libraries that apply by Include New Channels.
constexpr char librariesPath[] = "/codeTemplateLibraries?includeCodeTemplates=true";

Result<std::vector<CodeTemplateLibrary>> librariesIn(const PropertyTree &list, const Client &client)
{
    std::vector<CodeTemplateLibrary> libraries;
    for (const PropertyTree &element : list.children) {
        const Result<CodeTemplateLibrary> library = readCodeTemplateLibrary(element);
        if (!library)
            return client.malformed(librariesPath, library.error().message);
        libraries.push_back(*library);
    }
    return libraries;
}

Result<ServerProduct> readProduct(Client &client, const QString &version)
{
    ServerProduct product{isBridgeLink(version, nullptr)};
    // Both products have such versions, but they give new channels different columns.
    if (!product.isBridgeLink && QVersionNumber::fromString(version) > QVersionNumber(4, 5, 2)) {
        ASSIGN_OR_RETURN(const QByteArray xml, client.send("GET", "/server/publicSettings"));
        const Result<PropertyTree> settings = readXml(xml);
        product.isBridgeLink = settings
            && isBridgeLink(version, settings->child("defaultMetaDataColumns"));
    }
    if (product.isBridgeLink) {
        ASSIGN_OR_RETURN(const QByteArray about, client.send("GET", "/server/about"));
        product.hasLookupTables = about.contains("<string>Lookup Table Management System<");
    }
    return product;
}

} // namespace

Result<std::vector<CodeTemplateLibrary>> readServerLibraries(Client &client)
{
    ASSIGN_OR_RETURN(const PropertyTree list, client.get(librariesPath, "list"));
    return librariesIn(list, client);
}

const PropertyTree *ServerState::channel(const ChannelId &id) const
{
    const auto found = std::ranges::find(
        channels, id, [](const PropertyTree &each) { return each.trimmed("id"); });
    return found == channels.end() ? nullptr : &*found;
}

Result<ServerState> readServerState(Client &client)
{
    ServerState state;
    ASSIGN_OR_RETURN(const QByteArray version, client.send("GET", "/server/version"));
    state.version = QString::fromUtf8(version).trimmed();
    if (state.version.isEmpty() || state.version.size() > 40 || !state.version.front().isDigit())
        return client.malformed("/server/version", u"it is not a version"_s);

    ASSIGN_OR_RETURN(state.product, readProduct(client, state.version));
    ASSIGN_OR_RETURN(PropertyTree channels, client.get("/channels", "list"));
    state.channels = std::move(channels.children);
    ASSIGN_OR_RETURN(state.libraryList, client.get(librariesPath, "list"));
    ASSIGN_OR_RETURN(state.libraries, librariesIn(state.libraryList, client));
    ASSIGN_OR_RETURN(state.globalScriptMap, client.get("/server/globalScripts", "map"));
    state.globalScripts = globalScriptsIn(state.globalScriptMap);
    ASSIGN_OR_RETURN(state.statuses, readStatuses(client, {}));
    return state;
}

Result<ChannelStatus> readChannelStatus(Client &client, const ChannelId &id)
{
    ASSIGN_OR_RETURN(const auto statuses,
                     readStatuses(client, "&channelId=" + QUrl::toPercentEncoding(id)));
    return statuses.value(id);
}

Inventory workspaceInventory(const Workbench &workbench)
{
    Inventory inventory;
    for (const ChannelSnapshot &snapshot : workbench.channels.snapshots()) {
        if (const Result<ChannelConfig> channel = workbench.channels.channelConfig(snapshot.id))
            inventory.addChannel(channel->document);
    }
    inventory.addSharedCode(workbench.configuration.codeTemplateLibraries(),
                            workbench.configuration.globalScripts());
    return inventory;
}

Comparison compare(const ServerState &server, const ServerRecord &record,
                   const Workbench &workbench)
{
    Comparison comparison{workspaceInventory(workbench), {}, record.base};
    for (const PropertyTree &channel : server.channels)
        comparison.there.addChannel(channel);
    comparison.there.addSharedCode(server.libraries, server.globalScripts);
    // Every workspace begins with empty global scripts, so those are no edit.
    if (const QString empty = fingerprint(ChannelScripts());
        !record.base.contains(Inventory::globalScriptsKey))
        comparison.base.insert(Inventory::globalScriptsKey, {empty, empty});
    return comparison;
}

Result<std::vector<ImportedMessage>> pulledMessages(MessageReader &reader,
                                                    const ServerRecord &record, const ChannelId &id)
{
    Result<std::vector<ImportedMessage>> messages = reader.importedMessages(id);
    if (!messages && messages.error().code == ErrorCode::NotFound) // The channel has no tables yet.
        return std::vector<ImportedMessage>();
    if (messages) {
        std::erase_if(*messages, [&record](const ImportedMessage &message) {
            return !message.channelId.isEmpty() || !record.serverIds.contains(message.serverId);
        });
    }
    return messages;
}

} // namespace millrace::oie
