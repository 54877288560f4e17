// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/channel_commands/importer.h"

#include "engine/authoring/content/outline.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/export_file.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/diff/import_review_dialog.h"

#include <QFileInfo>
#include <QStringDecoder>
#include <QtConcurrentRun>

namespace millrace::ui {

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

Importer::Importer(ChannelService &channelService, const ConfigurationService &configurationService,
                   QWidget *window)
    : m_channelService(channelService), m_configurationService(configurationService),
      m_window(window)
{}

void Importer::importFiles(const QStringList &fileNames)
{
    whenReady(this,
              QtConcurrent::run([fileNames, reader = m_readFolder,
                                 libraries = m_configurationService.codeTemplateLibraries()] {
                  Import import = examined(fileNames, reader);
                  authoring::prepareSingleTemplates(import.files, libraries);
                  return import;
              }),
              [this](const Import &import) { confirmOrProceed(import); });
}

Importer::Import Importer::examined(const QStringList &fileNames, const FolderReader &readFolder)
{
    Import import;
    const auto add = [&import](const QString &path, const Result<QByteArray> &xml) {
        const QString name = QFileInfo(path).fileName();
        const Result<authoring::PreparedImport> prepared = xml
            ? authoring::prepareImport(name, *xml)
            : xml.error();
        if (prepared) {
            import.names << name;
            import.files.push_back(*prepared);
        } else {
            import.outcome.problems << u"%1: %2"_s.arg(name, prepared.error().message);
        }
    };

    for (const QString &fileName : fileNames) {
        if (!readFolder || !QFileInfo(fileName).isDir()) {
            add(fileName, authoring::readExportFile(fileName));
            continue;
        }

        const Result<authoring::FolderImport> folder = readFolder(fileName);
        if (!folder) {
            import.outcome.problems << folder.error().message;
            continue;
        }
        for (const auto &[path, xml] : folder->files)
            add(path, xml);
        import.outcome.warnings << folder->notes;
        for (const Error &error : folder->leftOut)
            import.outcome.problems << error.message;
    }
    return import;
}

authoring::ChannelNames Importer::existingChannels() const
{
    authoring::ChannelNames names;
    for (const ChannelSnapshot &channel : m_channelService.snapshots())
        names.emplace(channel.id, channel.name);
    return names;
}

std::vector<ChannelId> Importer::knownOf(const Import &import) const
{
    std::vector<ChannelId> ids;
    for (const auto &[id, existing] :
         authoring::conflictingChannels(import.files, existingChannels()))
        ids.push_back(existing);
    return ids;
}

void Importer::confirmOrProceed(Import import)
{
    if (knownOf(import).empty()) {
        next(std::make_shared<Import>(std::move(import)));
        return;
    }
    // Ask again, for the waiting files and the new ones together.
    m_waiting.files.insert(m_waiting.files.end(), import.files.begin(), import.files.end());
    m_waiting.names += import.names;
    m_waiting.outcome.problems += import.outcome.problems;
    Q_EMIT known(knownOf(m_waiting));
}

QStringList Importer::cancel()
{
    return std::exchange(m_waiting, {}).names;
}

void Importer::goOn(Known choice)
{
    auto resolve = [choice, import = std::exchange(m_waiting, {}), existing = existingChannels()] {
        Import resolved = import;
        QStringList &report = resolved.outcome.migration;
        if (choice == Known::Replace)
            authoring::prepareReplacements(resolved.files, existing, report);
        else
            authoring::prepareCopies(resolved.files, existing, ChannelMaker::copyName, report);
        return resolved;
    };
    whenReady(this, QtConcurrent::run(std::move(resolve)),
              [this](const Import &import) { next(std::make_shared<Import>(import)); });
}

// `import` is shared, because the callbacks are copied several times for each file.
void Importer::next(const std::shared_ptr<Import> &import)
{
    if (import->files.empty()) {
        Q_EMIT finished(import->outcome);
        return;
    }

    if (const int count = import->done + int(import->files.size()); count > 1)
        Q_EMIT progressed(++import->done, count);
    const QString shortName = import->names.takeFirst();
    const QByteArray xml = import->files.front().xml;
    import->files.erase(import->files.begin());
    importWithReview(m_channelService, shortName, xml, m_window,
                     [this, import, shortName](const Result<ImportOutcome> &result) {
                         Outcome &outcome = import->outcome;
                         if (result.ok()) {
                             outcome.channels.insert(outcome.channels.end(),
                                                     result->channels.begin(),
                                                     result->channels.end());
                             outcome.parts << result->groups << result->libraries << result->tags
                                           << result->alerts << result->resources
                                           << result->lookupTables;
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
                         next(import);
                     });
}

} // namespace millrace::ui

#include "moc_importer.cpp"
