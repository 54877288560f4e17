// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/importer.h"

#include "engine/authoring/documents.h"
#include "engine/authoring/outline.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/commands/channel_maker.h"
#include "ui/review/import_review_dialog.h"

#include <QFile>
#include <QFileInfo>
#include <QStringDecoder>
#include <QUuid>
#include <QtConcurrentRun>

#include <algorithm>
#include <set>

namespace millrace::ui {

namespace {

// Groups also contain <channel> elements, but those are only references.
bool isChannel(const PropertyTree &element)
{
    return element.name == "channel" && element.child("sourceConnector");
}

struct NewChannel
{
    QByteArray id;
    QByteArray name;
};
using NewChannels = std::map<QByteArray, NewChannel>; // by the old id

// Returns whether the element holds a channel ID, judging by its name and its parent's.
bool namesAChannel(const PropertyTree &element, const QByteArray &parent)
{
    return element.name == "channelId" || (element.name == "id" && parent == "channel")
        || (element.name == "string" && parent.endsWith("Ids"));
}

enum class Within { Workspace, Channel };

// Replaces channel IDs in channels, groups, tags, dependencies, connector settings and channel
// scripts. Items that replace workspace-wide ones keep referring to the existing channels.
void renumber(PropertyTree &element, const NewChannels &channels, const QByteArray &parent = {},
              Within within = Within::Workspace)
{
    static const std::set<QByteArray> shared{"alertModel", "codeTemplate", "globalScripts",
                                             "configurationMap"};
    if (shared.contains(element.name))
        return;
    if (isChannel(element)) {
        within = Within::Channel;
        if (const auto found = channels.find(element.trimmed("id").toUtf8());
            found != channels.end()) {
            element.set("name", found->second.name);
            element.set("revision", "1");
        }
    }
    for (const auto &[id, channel] : channels) {
        const bool isUuid = !QUuid::fromString(QUtf8StringView(id)).isNull();
        if (element.text.trimmed() == id && (isUuid || namesAChannel(element, parent)))
            element.text = channel.id;
        else if (isUuid && within == Within::Channel)
            element.text.replace(id, channel.id);
    }
    for (PropertyTree &child : element.children)
        renumber(child, channels, element.name, within);
}

} // namespace

FileKind fileKind(const QByteArray &content)
{
    QByteArray utf8 = content;
    if (const auto encoding = QStringConverter::encodingForData(content, u'<'))
        utf8 = QString(QStringDecoder(*encoding).decode(content)).toUtf8();
    if (authoring::textKindOf(utf8, {}) != TextKind::Xml)
        return FileKind::Message;
    const Outline outline = authoring::outline(utf8, TextKind::Xml, 2);
    if (outline.nodes.size() < 2)
        return content.trimmed().startsWith("<?xml") || content.trimmed().startsWith("<channel")
            ? FileKind::ChannelFile
            : FileKind::Message;
    static const QStringList roots{u"channel"_s,
                                   u"channelGroup"_s,
                                   u"list"_s,
                                   u"serverConfiguration"_s,
                                   u"codeTemplateLibrary"_s,
                                   u"codeTemplate"_s,
                                   u"alertModel"_s};
    return roots.contains(outline.nodes[1].name) ? FileKind::ChannelFile : FileKind::Message;
}

Importer::Importer(ChannelService &channelService, QWidget *window)
    : m_channelService(channelService), m_window(window)
{}

void Importer::importFiles(const QStringList &fileNames)
{
    Import import;
    for (const QString &fileName : fileNames) {
        const QString shortName = QFileInfo(fileName).fileName();
        QFile file(fileName);
        if (file.open(QIODevice::ReadOnly))
            import.files.push_back({shortName, file.readAll(), {}});
        else
            import.outcome.problems << u"%1: %2"_s.arg(shortName, file.errorString());
    }
    whenReady(this, QtConcurrent::run([import] { return examined(import); }),
              [this](const Import &examinedImport) { confirmOrProceed(examinedImport); });
}

Importer::Import Importer::examined(Import import)
{
    for (const File &file : std::exchange(import.files, {})) {
        if (const auto prepared = authoring::prepareImport(file.name, file.content))
            import.files.push_back({file.name, prepared->xml, prepared->channels});
        else
            import.outcome.problems << u"%1: %2"_s.arg(file.name, prepared.error().message);
    }
    return import;
}

std::vector<ChannelId> Importer::knownOf(const Import &import) const
{
    std::set<ChannelId> ids;
    for (const ChannelSnapshot &channel : m_channelService.snapshots()) {
        for (const File &file : import.files) {
            if (file.channels.contains(channel.id))
                ids.insert(channel.id);
        }
    }
    return {ids.begin(), ids.end()};
}

void Importer::confirmOrProceed(Import import)
{
    if (knownOf(import).empty()) {
        next(std::move(import));
        return;
    }
    // Ask again, for the waiting files and the new ones together.
    m_waiting.files.insert(m_waiting.files.end(), import.files.begin(), import.files.end());
    m_waiting.outcome.problems += import.outcome.problems;
    Q_EMIT known(knownOf(m_waiting));
}

QStringList Importer::cancel()
{
    QStringList names;
    for (const File &file : m_waiting.files)
        names << file.name;
    m_waiting = {};
    return names;
}

void Importer::goOn(Known choice)
{
    Import import = std::exchange(m_waiting, {});
    if (choice == Known::Replace) {
        next(std::move(import));
        return;
    }
    std::set<QString> taken;
    for (const ChannelSnapshot &channel : m_channelService.snapshots())
        taken.insert(channel.name);
    std::map<ChannelId, QString> names;
    for (const File &file : import.files)
        names.insert(file.channels.begin(), file.channels.end());
    for (const auto &[id, name] : names)
        taken.insert(name);
    std::map<ChannelId, QString> newNames;
    for (const ChannelId &id : knownOf(import)) {
        const QString name = ChannelMaker::copyName(
            names[id], [&taken](const QString &copy) { return taken.contains(copy); });
        taken.insert(name);
        newNames.emplace(id, name);
    }
    whenReady(this, QtConcurrent::run([import, newNames] { return withCopies(import, newNames); }),
              [this](const Import &copies) { next(copies); });
}

Importer::Import Importer::withCopies(Import import, const std::map<ChannelId, QString> &newNames)
{
    NewChannels channels;
    for (const auto &[id, name] : newNames)
        channels[id.toUtf8()] = {QUuid::createUuid().toByteArray(QUuid::WithoutBraces),
                                 name.toUtf8()};
    for (File &file : import.files) {
        auto tree = authoring::readExport(file.content, import.outcome.migration);
        if (!tree)
            continue;
        renumber(*tree, channels);
        file.content = writeProperties(*tree);
    }
    return import;
}

void Importer::next(Import import)
{
    if (import.files.empty()) {
        Q_EMIT finished(import.outcome);
        return;
    }
    const File file = std::move(import.files.front());
    import.files.erase(import.files.begin());
    importWithReview(
        m_channelService, file.name, file.content, m_window,
        [this, import, shortName = file.name](const Result<ImportOutcome> &result) mutable {
            Outcome &outcome = import.outcome;
            if (result.ok()) {
                outcome.channels.insert(outcome.channels.end(), result->channels.begin(),
                                        result->channels.end());
                outcome.parts << result->groups << result->libraries << result->tags
                              << result->alerts << result->resources;
                outcome.migration << result->migration;
                if (result->configurationEntries > 0)
                    outcome.parts << tr("Configuration map");
                if (result->globalScripts)
                    outcome.parts << tr("Global scripts");
                for (const QString &warning : result->warnings)
                    outcome.warnings << u"%1: %2"_s.arg(shortName, warning);
            } else {
                outcome.problems << u"%1: %2"_s.arg(shortName, result.error().message);
            }
            next(std::move(import));
        });
}

} // namespace millrace::ui

#include "moc_importer.cpp"
