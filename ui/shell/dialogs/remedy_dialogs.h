// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "engine/authoring/windows_paths.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/widgets/message_bar.h"

namespace millrace::ui {

class ChannelCommands;
class ChannelDocuments;

/// Carries out the remedies that Problems offers, and asks what they need to know. Results and
/// errors appear in the notice. UI thread only.
class RemedyDialogs : public QObject
{
    Q_OBJECT

public:
    /// `window` is the parent of the dialogs. All arguments must outlive this object.
    RemedyDialogs(const EngineServices &services, ChannelCommands &commands,
                  ChannelDocuments &documents, MessageBar *notice, MessageBar *question,
                  QWidget *window);

    /// Does what the ProblemRemedy of `problem` says.
    void applyRemedy(const ChannelId &id, const ChannelProblem &problem);

    /// Returns local folders for those Windows paths of `channels` that are not mapped yet.
    authoring::PathProposal proposePaths(const std::vector<ChannelConfig> &channels) const;
    /// Creates the folders and then saves the rules, one at a time, after the first `done` of them.
    /// Then it offers to deploy the channels that are `deployable`.
    void mapPaths(const authoring::PathProposal &proposal, const std::vector<ChannelId> &deployable,
                  qsizetype done = 0);
    /// Returns a link for the notice, which dismisses it and deploys the channels.
    MessageBar::Link deployLink(const std::vector<ChannelId> &ids);

Q_SIGNALS:
    /// Emitted after JAR files have been copied into the workspace.
    void librariesAdded();
    void navigationRequested(const millrace::ui::NavigationTarget &location);

private:
    using TableChange =
        std::function<Result<void>(PropertyTree &transformer, const PropertyTree &connector)>;
    /// Changes the table at `location` in the editor, without saving it.
    void updateTable(const ChannelId &id, const ProblemLocation &location,
                     const TableChange &change);
    void askCsvHeader(const ChannelId &id);
    void addLibraries(const ChannelId &id);
    void copyJarFiles(const QString &folder);

    ChannelService &m_channelService;
    ConfigurationService &m_configurationService;
    EndpointService &m_endpointService;
    ChannelCommands &m_commands;
    ChannelDocuments &m_documents;
    const QString m_dataDir;
    const Isolation m_isolation;
    MessageBar *m_notice;
    MessageBar *m_question;
    QWidget *m_window;
};

} // namespace millrace::ui
