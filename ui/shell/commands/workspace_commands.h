// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "ui/editor/replace/workspace_search.h"
#include "ui/shell/locator/locator_index.h"

namespace millrace::ui {

class MessageBar;
class SearchPage;

/// The commands that look across the whole workspace: Search, Go to Definition, Find Usages and
/// History. It also finds script text for the locator, and points out when the linked folder needs
/// the user's attention. Failures appear in the window's message bar. UI thread only.
class WorkspaceCommands : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive this one, which `pages` owns.
    WorkspaceCommands(const EngineServices &services, CommandRegistry &registry, PageArea &pages,
                      ChannelDocuments &documents, const ChannelCommands &channelCommands,
                      MessageBar &notice);

    /// Makes `index` list the script lines that contain the typed text.
    void extend(LocatorIndex &index);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);

private:
    QString nameAtCaret();
    SearchPage *findUsages();
    void goToDefinition();
    void goToDefinitionElsewhere(const QString &name, const NavigationTarget &from);
    void showHistory();
    void showFolderStatus();
    std::vector<LocatorItem> scriptLines(const QString &text);

    FolderService &m_folder;
    PageArea &m_pages;
    const ChannelCommands &m_channelCommands;
    MessageBar &m_notice;
    MessageBar *m_folderNotice; ///< Separate, so that it replaces no failure.
    const std::shared_ptr<SharedCodeEditors> m_editors;
    WorkspaceText m_text;
    std::function<void()> m_afterRefresh;
};

} // namespace millrace::ui
