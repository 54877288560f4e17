// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/server_configuration.h"

#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/elements.h"

#include <algorithm>

namespace millrace {

namespace {

PropertyTree entry(const QByteArray &key, const QString &value)
{
    return mapEntry(key, value.toUtf8());
}

template<typename T, typename Write>
PropertyTree list(const QByteArray &name, const std::vector<T> &items, Write write)
{
    PropertyTree tree = element(name);
    for (const T &item : items)
        tree.children.push_back(write(item));
    return tree;
}

PropertyTree globalScripts(const ChannelScripts &scripts)
{
    PropertyTree map = element("globalScripts");
    map.children = {entry("Undeploy", scripts.undeploy),
                    entry("Postprocessor", scripts.postprocessing), entry("Deploy", scripts.deploy),
                    entry("Preprocessor", scripts.preprocessing)};
    return map;
}

PropertyTree dependencies(const std::vector<ChannelConfig> &channels)
{
    PropertyTree list = element("channelDependencies");
    const auto add = [&list](const ChannelId &dependent, const ChannelId &dependency) {
        PropertyTree tree = element("channelDependency");
        tree.set("dependentId", dependent.toUtf8());
        tree.set("dependencyId", dependency.toUtf8());
        if (std::find(list.children.begin(), list.children.end(), tree) == list.children.end())
            list.children.push_back(std::move(tree));
    };
    for (const ChannelConfig &channel : channels) {
        for (const ChannelId &dependency : channel.dependencyIds)
            add(channel.id, dependency);
        for (const ChannelId &dependent : channel.dependentIds)
            add(dependent, channel.id);
    }
    return list;
}

} // namespace

QByteArray writeServerConfiguration(const ImportFile &workspace, const QString &date)
{
    PropertyTree root{"serverConfiguration", {{"version", writtenVersion}}, {}, {}};
    root.children.push_back(element("date", date.toUtf8()));
    root.children.push_back(list("channelGroups", workspace.groups, writeChannelGroup));
    root.children.push_back(list("channels", workspace.channels,
                                 [](const ChannelConfig &channel) { return channel.document; }));
    root.children.push_back(list("channelTags", workspace.tags, writeChannelTag));
    root.children.push_back(
        list("alerts", workspace.alerts, [](const Alert &alert) { return alert.document; }));
    root.children.push_back(
        list("codeTemplateLibraries", workspace.libraries, writeCodeTemplateLibrary));
    PropertyTree settings{"serverSettings", {{"version", writtenVersion}}, {}, {}};
    if (workspace.clearGlobalMap)
        settings.set("clearGlobalMap", flagText(*workspace.clearGlobalMap));
    if (workspace.newChannelColumns)
        settings.children.push_back(
            list("defaultMetaDataColumns", *workspace.newChannelColumns, writeMetaDataColumn));
    for (const auto &[name, value] : workspace.smtpSettings)
        settings.set(name.toUtf8(), value.toUtf8());
    if (!settings.children.empty())
        root.children.push_back(std::move(settings));
    if (workspace.globalScripts)
        root.children.push_back(globalScripts(*workspace.globalScripts));
    PropertyTree plugins = workspace.settings ? writeMillraceSettings(*workspace.settings)
                                              : element("pluginProperties");
    if (!workspace.lookupTables.empty())
        plugins.children.push_back(writeLookupTables(workspace.lookupTables));
    if (!plugins.children.empty())
        root.children.push_back(std::move(plugins));
    if (!workspace.resources.empty()) {
        root.children.push_back({"resourceProperties",
                                 {{"version", writtenVersion}},
                                 {},
                                 {list("list", workspace.resources, writeResource)}});
    }

    root.children.push_back(dependencies(workspace.channels));
    root.children.push_back(writeConfigurationMap(
        "configurationMap", workspace.configurationMap.value_or(ConfigurationMap())));
    return writeExport(root);
}

QByteArray writeGroupFile(const ChannelGroup &group, const std::vector<PropertyTree> &documents)
{
    PropertyTree tree = writeChannelGroup(group);
    tree.child("channels")->children = documents;
    return writeExport(tree).chopped(1);
}

} // namespace millrace
