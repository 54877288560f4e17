// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/dialogs/import_dialogs.h"

#include "engine/base/when_ready.h"
#include "engine/model/errors/problem_groups.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/diff/import_review_dialog.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/shell/dialogs/remedy_dialogs.h"
#include "ui/shell/edits/revision_watch.h"

#include <QFile>
#include <QFileDialog>
#include <QFileInfo>

#include <algorithm>

namespace millrace::ui {

ImportDialogs::ImportDialogs(ChannelService &channelService,
                             const ConfigurationService &configurationService,
                             ChannelList &channels, ChannelCommands &commands,
                             ChannelDocuments &documents, RemedyDialogs &remedies,
                             MessageBar *notice, MessageBar *question, QWidget *window)
    : QObject(window), m_channelService(channelService), m_channels(channels), m_commands(commands),
      m_documents(documents), m_remedies(remedies),
      m_importer(channelService, configurationService, window), m_notice(notice),
      m_question(question), m_window(window)
{
    connect(&m_importer, &Importer::known, this, &ImportDialogs::confirmReplace);
    connect(m_question, &MessageBar::dismissed, this, &ImportDialogs::cancelImport);
    connect(&m_importer, &Importer::progressed, this, [this](int number, int count) {
        const QString lead = tr("Importing file %1 of %2…").arg(number).arg(count);
        if (number == 1)
            m_notice->announce(MessageBar::Kind::Info, lead);
        else if (m_notice->kind() == MessageBar::Kind::Info)
            m_notice->setLead(lead);
    });

    connect(&m_importer, &Importer::finished, this, &ImportDialogs::showImport);
}

void ImportDialogs::importFiles(const QStringList &files)
{
    const auto proceed = [this, files] { m_importer.importFiles(files); };
    if (m_importGuard)
        m_importGuard(files, proceed);
    else
        proceed();
}

void ImportDialogs::chooseImport()
{
    const QStringList files = QFileDialog::getOpenFileNames(
        m_window, tr("Import channels"), {}, tr("Channel files (*.xml);;All files (*)"));
    if (!files.isEmpty())
        importFiles(files);
}

void ImportDialogs::chooseFolderImport()
{
    const QString folder = QFileDialog::getExistingDirectory(m_window, tr("Import a folder"));
    if (!folder.isEmpty())
        importFiles({folder});
}

void ImportDialogs::openFiles(const QStringList &fileNames)
{
    QStringList channelFiles;
    for (const QString &fileName : fileNames) {
        if (QFileInfo(fileName).isDir()) {
            channelFiles << fileName;
            continue;
        }
        QFile file(fileName);
        if (!file.open(QIODevice::ReadOnly)) {
            m_notice->show(MessageBar::Kind::Error,
                           tr("%1 cannot be read.").arg(QFileInfo(fileName).fileName()),
                           file.errorString());
            continue;
        }
        const QByteArray content = file.readAll();
        if (fileKind(content) == FileKind::ChannelFile) {
            channelFiles << fileName;
        } else {
            Q_EMIT messageFileOpened(content, QFileInfo(fileName).fileName());
        }
    }
    if (!channelFiles.isEmpty())
        importFiles(channelFiles);
}

void ImportDialogs::confirmReplace(const std::vector<ChannelId> &ids)
{
    m_channels.reload();
    QStringList names;
    for (const ChannelId &id : ids)
        names << m_channels.name(id);
    const auto unsavedNow = [this, ids] {
        QStringList unsavedNames;
        for (const auto &document : m_documents.all()) {
            if (std::find(ids.begin(), ids.end(), document->id()) == ids.end())
                continue;
            document->flush();
            if (document->isModified())
                unsavedNames << document->channel().name;
        }
        return unsavedNames;
    };

    const QStringList unsaved = unsavedNow();
    constexpr qsizetype maxListedNames = 5;
    const QString lead = ids.size() == 1
        ? tr("%1 already exists in this workspace.").arg(names.front())
        : tr("%n channels already exist in this workspace.", nullptr, int(ids.size()));
    QStringList lines;
    if (ids.size() > 1)
        lines << names.mid(0, maxListedNames).join(tr(", "))
                + (names.size() > maxListedNames ? tr(", …") : QString());
    if (!unsaved.isEmpty())
        lines << tr("Replacing discards unsaved edits of %1.").arg(unsaved.join(tr(", ")));
    QStringList queued;
    for (const ChannelId &id : ids) {
        if (const ChannelSnapshot *channel = m_channels.find(id);
            channel && channel->statistics.current.queued > 0)
            queued << channel->name;
    }

    if (!queued.isEmpty())
        lines << tr("The imported destinations would send the queued messages of %1.")
                     .arg(queued.join(tr(", ")));
    const RevisionWatch revisions(m_channelService, ids);
    const auto goOn = [this, ids, unsaved, unsavedNow, revisions](Importer::Known choice) {
        return [this, ids, unsaved, unsavedNow, revisions, choice] {
            m_question->dismiss();
            if (choice == Importer::Known::Replace
                && (!revisions.checkUnchanged(*m_notice) || unsavedNow().size() > unsaved.size()))
                confirmReplace(ids); // There are new edits that the question did not cover.
            else
                m_importer.goOn(choice);
        };
    };

    m_question->ask(lead, lines.join(QLatin1Char('\n')),
                    {{tr("Replace"), goOn(Importer::Known::Replace)},
                     {tr("Import as copy"), goOn(Importer::Known::Copy)}});
}

void ImportDialogs::importAndDeploy(const QStringList &files)
{
    m_deploysImport = true;
    importFiles(files);
}

void ImportDialogs::cancelImport()
{
    m_deploysImport = false;
    m_notice->show(MessageBar::Kind::Info,
                   tr("Not imported: %1.").arg(m_importer.cancel().join(tr(", "))));
}

void ImportDialogs::showImport(const Importer::Outcome &outcome)
{
    m_channels.reload();
    for (const auto &document : m_documents.all()) {
        // The user chose to replace the channel. Deploying saves first and must not restore the old
        // edits.
        if (document->isModified()
            && std::find(outcome.channels.begin(), outcome.channels.end(), document->id())
                != outcome.channels.end())
            document->reload();
    }

    QStringList names;
    for (const ChannelId &id : outcome.channels)
        names << m_channels.name(id);
    if (names.isEmpty())
        names = outcome.parts;
    const QString lead = names.isEmpty() ? tr("Nothing was imported.")
        : names.size() <= 3              ? tr("Imported %1.").arg(names.join(tr(", ")))
        : outcome.channels.empty() ? tr("Imported %n workspace items.", nullptr, int(names.size()))
                                   : tr("Imported %n channels.", nullptr, int(names.size()));
    if (!outcome.channels.empty()) {
        m_commands.setSelection({outcome.channels.front()});
        Q_EMIT navigationRequested({PageId::Dashboard});
        m_notice->announce(MessageBar::Kind::Info, lead, tr("Checking…"));
    }
    checkImport(outcome, lead, 0, {});
}

// Validates one channel at a time, from the one at `next` on.
void ImportDialogs::checkImport(const Importer::Outcome &outcome, const QString &lead, size_t next,
                                ProblemModel::Checklist problems)
{
    for (; next < outcome.channels.size(); ++next) {
        const Result<ChannelConfig> channel = m_channelService.channelConfig(
            outcome.channels[next]);
        if (!channel)
            continue;
        whenReady(this, m_channelService.checkChannel(*channel),
                  [this, outcome, lead, next, problems](const std::vector<ChannelProblem> &found) {
                      ProblemModel::Checklist all = problems;
                      for (const ChannelProblem &problem : found) {
                          if (!isWorkspaceWarning(problem))
                              all[outcome.channels[next]].push_back(problem);
                      }
                      checkImport(outcome, lead, next + 1, std::move(all));
                  });
        return;
    }
    showCheckedImport(outcome, lead, problems);
}

void ImportDialogs::showCheckedImport(const Importer::Outcome &outcome, const QString &lead,
                                      const ProblemModel::Checklist &problems)
{
    QStringList warnings = outcome.warnings;
    std::vector<ChannelId> deployable = outcome.channels;
    std::vector<CheckedChannel> checked;
    for (const auto &[id, found] : problems) {
        checked.push_back({id, m_channels.name(id), found});
        for (const ChannelProblem &problem : found) {
            if (problem.is("missing-plugin/connector"_code))
                std::erase(deployable, id);
        }
    }

    ProblemList::Count count;
    ProblemModel::Checklist checklist;
    for (const ProblemGroup &group : groupProblems(std::move(checked))) {
        ++(group.isError ? count.errors : count.warnings);
        checklist[group.channel.isEmpty() ? ProblemList::workspaceId : group.channel].push_back(
            group.problem);
    }

    if (!problems.empty())
        warnings.prepend(
            tr("Problems lists %1 for this import.").arg(ProblemList::countText(count)));
    std::vector<ChannelConfig> imported;
    for (const ChannelId &id : outcome.channels) {
        if (const Result<ChannelConfig> channel = m_channelService.channelConfig(id))
            imported.push_back(*channel);
    }

    const authoring::PathProposal paths = m_remedies.proposePaths(imported);
    std::vector<MessageBar::Link> links;
    if (!outcome.channels.empty()) {
        if (!paths.mappings.isEmpty())
            links.push_back({tr("Map Windows paths"), [this, paths, deployable] {
                                 m_remedies.mapPaths(paths, deployable);
                             }});
        if (!deployable.empty())
            links.push_back(m_remedies.deployLink(deployable));
    }

    if (!outcome.migration.isEmpty()) {
        links.push_back({tr("Migration report"), [this, report = outcome.migration] {
                             showMigrationReport(report, m_window);
                         }});
    }

    const MessageBar::Kind kind = !outcome.problems.isEmpty() ? MessageBar::Kind::Error
        : !warnings.isEmpty() || !outcome.migration.isEmpty() ? MessageBar::Kind::Warning
                                                              : MessageBar::Kind::Good;
    const QString text = (outcome.problems + warnings).join(QLatin1Char('\n'));
    if (kind == MessageBar::Kind::Warning && !outcome.migration.isEmpty()) // Only this leads to it.
        m_notice->announce(kind, lead, text, std::move(links));
    else
        m_notice->show(kind, lead, text, std::move(links));
    if (!problems.empty())
        Q_EMIT problemsImported(checklist);

    if (std::exchange(m_deploysImport, false) && !deployable.empty() && outcome.problems.isEmpty())
        m_commands.runForAll(ChannelCommands::Command::Deploy, deployable);
}

} // namespace millrace::ui

#include "moc_import_dialogs.cpp"
