// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/channel_commands/importer.h"
#include "ui/common/core/navigation_target.h"
#include "ui/editor/problems/problem_model.h"

namespace millrace::ui {

class ChannelCommands;
class ChannelDocuments;
class ChannelList;
class MessageBar;
class RemedyDialogs;

/// Leads the user through an import: asks for the files and about channels that exist already,
/// validates what was imported, and reports the result in the notice. UI thread only.
class ImportDialogs : public QObject
{
    Q_OBJECT

public:
    /// `question` must be used for nothing else, because dismissing it cancels the import. `window`
    /// is the parent of the dialogs. All arguments must outlive this object.
    ImportDialogs(ChannelService &channelService, const ConfigurationService &configurationService,
                  ChannelList &channels, ChannelCommands &commands, ChannelDocuments &documents,
                  RemedyDialogs &remedies, MessageBar *notice, MessageBar *question,
                  QWidget *window);

    /// Calls `proceed` if `files` are to be imported into this workspace.
    using ImportGuard =
        std::function<void(const QStringList &files, const std::function<void()> &proceed)>;
    /// Sets a function that every import goes through.
    void setImportGuard(ImportGuard guard) { m_importGuard = std::move(guard); }
    void setFolderReader(FolderReader reader) { m_importer.setFolderReader(std::move(reader)); }

    void importFiles(const QStringList &files);
    /// Like importFiles(), and then begins to deploy those channels, which asks for their review.
    void importAndDeploy(const QStringList &files);
    /// Asks for files and imports them.
    void chooseImport();
    /// Asks for a folder and imports what is in it.
    void chooseFolderImport();
    /// Imports the channel files and folders, and emits messageFileOpened() for any other file.
    void openFiles(const QStringList &fileNames);

Q_SIGNALS:
    /// Emitted after an import with the problems of its channels, if there are any.
    void problemsImported(const millrace::ui::ProblemModel::Checklist &problems);
    /// Emitted for a file of openFiles() that has a message. `name` is without its folder.
    void messageFileOpened(const QByteArray &content, const QString &name);
    void navigationRequested(const millrace::ui::NavigationTarget &location);

private:
    void confirmReplace(const std::vector<ChannelId> &ids);
    void cancelImport();
    void showImport(const Importer::Outcome &outcome);
    void checkImport(const Importer::Outcome &outcome, const QString &lead, size_t next,
                     ProblemModel::Checklist problems);
    void showCheckedImport(const Importer::Outcome &outcome, const QString &lead,
                           const ProblemModel::Checklist &problems);

    ChannelService &m_channelService;
    ChannelList &m_channels;
    ChannelCommands &m_commands;
    ChannelDocuments &m_documents;
    RemedyDialogs &m_remedies;
    Importer m_importer;
    ImportGuard m_importGuard;
    bool m_deploysImport = false;
    MessageBar *m_notice;
    MessageBar *m_question;
    QWidget *m_window;
};

} // namespace millrace::ui
