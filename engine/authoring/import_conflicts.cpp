// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/import_conflicts.h"

#include "engine/channel_xml/workspace_xml.h"

#include <QUuid>

#include <algorithm>
#include <set>

namespace millrace::authoring {

namespace {

// Groups also contain <channel> elements, but those are only references.
bool isChannel(const PropertyTree &element)
{
    return element.name == "channel" && element.child("sourceConnector");
}

struct NewChannel
{
    QByteArray id;
    QByteArray name; // Empty unless the channel is a copy.
};
using NewChannels = std::map<QByteArray, NewChannel>; // by the old id

// Returns whether the element holds a channel ID, judging by its name and its parent's.
bool namesAChannel(const PropertyTree &element, const QByteArray &parent)
{
    return element.name == "channelId" || (element.name == "id" && parent == "channel")
        || (element.name == "string" && parent.endsWith("Ids"));
}

enum class Within { Workspace, Channel, SharedItem };

// Replaces channel IDs in channels, groups, tags, dependencies, connector settings and channel
// scripts. Items that replace workspace-wide ones do not follow a copy, but keep referring to the
// existing channel.
void renumber(PropertyTree &element, const NewChannels &channels, const QByteArray &parent = {},
              Within within = Within::Workspace)
{
    static const std::set<QByteArray> shared{"alertModel", "codeTemplate", "globalScripts",
                                             "configurationMap"};
    if (shared.contains(element.name))
        within = Within::SharedItem;
    if (isChannel(element)) {
        within = Within::Channel;
        if (const auto found = channels.find(element.trimmed("id").toUtf8());
            found != channels.end() && !found->second.name.isEmpty()) {
            element.set("name", found->second.name);
            element.set("revision", "1");
        }
    }

    for (const auto &[id, channel] : channels) {
        if (within == Within::SharedItem && !channel.name.isEmpty())
            continue;
        const bool isUuid = !QUuid::fromString(QUtf8StringView(id)).isNull();
        if (element.text.trimmed() == id && (isUuid || namesAChannel(element, parent)))
            element.text = channel.id;
        else if (isUuid && within != Within::Workspace)
            element.text.replace(id, channel.id);
    }

    for (PropertyTree &child : element.children)
        renumber(child, channels, element.name, within);
}

void renumberFiles(std::vector<PreparedImport> &files, const NewChannels &channels,
                   QStringList &report)
{
    if (channels.empty())
        return;
    for (PreparedImport &file : files) {
        if (Result<PropertyTree> tree = readExport(file.xml, report)) {
            renumber(*tree, channels);
            file.xml = writeProperties(*tree);
        }
    }
}

ChannelNames namesIn(const std::vector<PreparedImport> &files)
{
    ChannelNames names;
    for (const PreparedImport &file : files)
        names.insert(file.channels.begin(), file.channels.end());
    return names;
}

// Returns nothing if the file has anything else, which must not be lost.
std::vector<CodeTemplate> onlyTemplatesIn(const PreparedImport &file)
{
    if (!file.channels.empty() || !file.xml.contains("<codeTemplate"))
        return {};
    const Result<PropertyTree> root = readElement(file.xml);
    const Result<std::vector<CodeTemplate>> templates = readCodeTemplates(file.xml);
    const bool hasNothingElse = root && templates
        && (root->name == "codeTemplate" || root->children.size() == templates->size());
    return hasNothingElse ? *templates : std::vector<CodeTemplate>();
}

QString unusedLibraryName(const QString &channel, const std::vector<CodeTemplateLibrary> &existing)
{
    const QString first = QStringLiteral("Imported with ") + channel;
    QString name = first;
    const auto isTaken = [&name](const CodeTemplateLibrary &library) {
        return library.name.compare(name, Qt::CaseInsensitive) == 0;
    };
    for (int number = 2; std::ranges::any_of(existing, isTaken); ++number)
        name = first + u' ' + QString::number(number);
    return name;
}

} // namespace

std::map<ChannelId, ChannelId> conflictingChannels(const std::vector<PreparedImport> &files,
                                                   const ChannelNames &existing)
{
    const ChannelNames imported = namesIn(files);
    std::map<QString, ChannelId> byName;
    for (const auto &[id, name] : existing) {
        if (!imported.contains(id)) // Otherwise the import may be renaming it.
            byName.emplace(name, id);
    }
    std::map<ChannelId, ChannelId> conflicts;
    for (const auto &[id, name] : imported) {
        if (existing.contains(id))
            conflicts.emplace(id, id);
        else if (const auto namesake = byName.extract(name))
            conflicts.emplace(id, namesake.mapped());
    }
    return conflicts;
}

void prepareReplacements(std::vector<PreparedImport> &files, const ChannelNames &existing,
                         QStringList &report)
{
    NewChannels channels;
    for (const auto &[id, existingId] : conflictingChannels(files, existing)) {
        if (id == existingId)
            continue;
        channels[id.toUtf8()] = {existingId.toUtf8(), {}};
        report << QStringLiteral("\"%1\" has another ID than the channel that it replaces. It "
                                 "takes over that channel's ID, messages and queues.")
                      .arg(existing.at(existingId));
    }
    renumberFiles(files, channels, report);
}

void prepareCopies(std::vector<PreparedImport> &files, const ChannelNames &existing,
                   const CopyNamer &copyName, QStringList &report)
{
    const ChannelNames imported = namesIn(files);
    std::set<QString> taken;
    for (const ChannelNames *names : {&existing, &imported}) {
        for (const auto &[id, name] : *names)
            taken.insert(name);
    }
    NewChannels channels;
    for (const auto &[id, existingId] : conflictingChannels(files, existing)) {
        const QString name = copyName(
            imported.at(id), [&taken](const QString &copy) { return taken.contains(copy); });
        taken.insert(name);
        channels[id.toUtf8()] = {QUuid::createUuid().toByteArray(QUuid::WithoutBraces),
                                 name.toUtf8()};
    }
    renumberFiles(files, channels, report);
}

// The library is a new one, so that the channels do not get the code of earlier imports.
void prepareSingleTemplates(std::vector<PreparedImport> &files,
                            const std::vector<CodeTemplateLibrary> &existing)
{
    const ChannelNames channels = namesIn(files);
    if (channels.empty())
        return;

    CodeTemplateLibrary library;
    library.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    library.name = unusedLibraryName(channels.begin()->second, existing);
    for (const auto &[id, name] : channels)
        library.enabledChannels.insert(id);

    const std::vector<CodeTemplate> known = codeTemplatesOf(existing);
    for (PreparedImport &file : files) {
        const auto hasLibrary = [&](const CodeTemplate &code) {
            const QByteArray element = "<id>" + code.id.toUtf8() + "</id>";
            return std::ranges::count(known, code.id, &CodeTemplate::id) > 0
                || std::ranges::any_of(files, [&](const PreparedImport &other) {
                       return &other != &file && other.xml.contains(element);
                   });
        };
        library.templates = onlyTemplatesIn(file);
        if (!library.templates.empty() && std::ranges::none_of(library.templates, hasLibrary))
            file.xml = writeProperties(writeCodeTemplateLibrary(library));
    }
}

} // namespace millrace::authoring
