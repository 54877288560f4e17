// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/channel_writer.h"

#include <algorithm>

namespace millrace {

QByteArray writeChannel(const ChannelConfig &channel)
{
    return writeProperties(channel.document).chopped(1);
}

QByteArray writeExport(const PropertyTree &document)
{
    static const QByteArrayList lists =
        QByteArray(
            "attachmentContents attachmentNames attachmentTypes attachments channelIds channelTags "
            "children codeTemplateLibraries codeTemplates cronJobs dependencyIds dependentIds "
            "disabledChannelIds elements enabledChannelIds headers inboundProperties list map "
            "mapVariables metaDataColumns metaDataIds outboundProperties parameters "
            "pluginProperties prefixSubstitutions properties replacements resourceIds "
            "responseHeaders staticResources values")
            .split(' ');

    // Text has its brackets escaped, and the end tag after a child begins a new line.
    QByteArray xml = writeProperties(document);
    for (const QByteArray &name : lists)
        xml.replace(QByteArray("></" + name + '>'), QByteArray("/>"));

    // If one of these is present but empty, OIE reads no column at all.
    for (const char *empty : {"<columnWidths></columnWidths>", "<columnNames></columnNames>"}) {
        for (qsizetype at; (at = xml.indexOf(empty)) >= 0;) {
            const qsizetype lineBreak = xml.lastIndexOf('\n', at);
            xml.remove(lineBreak, at - lineBreak + qsizetype(qstrlen(empty)));
        }
    }
    return xml;
}

void setName(ChannelConfig &channel, const QString &name)
{
    channel.name = name;
    channel.document.set("name", name.toUtf8());
}

void setRevision(ChannelConfig &channel, int revision)
{
    channel.revision = revision;
    channel.document.set("revision", QByteArray::number(revision));
}

void setNextMetaDataId(ChannelConfig &channel, MetaDataId next)
{
    channel.nextMetaDataId = next;
    channel.document.set("nextMetaDataId", QByteArray::number(next));
}

void setEnabled(ChannelConfig &channel, bool enabled)
{
    channel.enabled = enabled;
    channel.document.set("exportData/metadata/enabled", enabled ? "true" : "false");
}

void addDependency(ChannelConfig &channel, const ChannelId &dependency)
{
    auto &ids = channel.dependencyIds;
    if (std::find(ids.begin(), ids.end(), dependency) != ids.end())
        return;
    ids.push_back(dependency);
    const QByteArrayView list = "exportData/dependencyIds";
    if (!channel.document.find(list))
        channel.document.set(list, {});
    PropertyTree id;
    id.name = "string";
    id.text = dependency.toUtf8();
    channel.document.find(list)->children.push_back(std::move(id));
}

} // namespace millrace
