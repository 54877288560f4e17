// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/channel_commands/importer.h"
#include "ui/common/core/activity.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/theme/language.h"
#include "ui/common/theme/theme.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/shell/attached_engine.h"
#include "ui/shell/dialogs/attach_dialog.h"
#include "ui/workspace/endpoints/isolation_offer.h"

#include <QMainWindow>

class QSplitter;
class QToolButton;

namespace millrace::ui {

class BottomPanel;
class ChannelDialogs;
class CommandRegistry;
class EditCommands;
class HelpPage;
class ImportDialogs;
class Locator;
class MessageBar;
class PageArea;
class PageRail;
class PageRecovery;
class RemedyDialogs;
class StallWatchdog;
class StatusLine;
class UnsavedEdits;
class WorkspacePane;

/// The main window of one workspace: the rail, the pages, and a status bar that opens Problems and
/// the log below them. It creates these parts and routes NavigationTarget values between them, so
/// they do not depend on each other.
///
/// Failed commands are reported in a message bar below the pages. The services must outlive the
/// window. UI thread only.
class MainWindow : public QMainWindow
{
    Q_OBJECT

public:
    /// Safe restores no pages, and validates only the channels that the user opens.
    enum class Start { Normal, Safe };

    /// `attached` is set if the engine runs in another process, and so outlives the window.
    /// Copies of unsaved edits go to `localFolder` on this machine, by default the workspace.
    explicit MainWindow(const EngineServices &services,
                        const std::optional<AttachedEngine> &attached = {},
                        const QString &localFolder = {}, Start start = Start::Normal);
    ~MainWindow() override;

    /// Opens the page for the target, or shows an error if its subject no longer exists. A topic of
    /// the documentation appears beside the current page, unless that is the page Help.
    void navigateTo(const NavigationTarget &location);
    /// Shows the window, maximized if it has no saved geometry and the screen is small.
    void showWithinScreen();
    PageArea *pages() const { return m_pages; }
    CommandRegistry *registry() const { return m_registry; }
    ChannelDocuments &documents() { return m_documents; }
    const ProblemList &problems() const { return m_problems; }
    Previews &previews() { return m_previews; }
    StallWatchdog *watchdog() const { return m_watchdog; } ///< Null in release builds.
    /// Imports the channel files and opens a message file in the Send Message dialog. Files are
    /// classified by content; see fileKind().
    void openFiles(const QStringList &fileNames);
    /// See Importer::setFolderReader().
    void setFolderReader(FolderReader reader);
    /// Carries out what another window has passed to isolatedWorkspaceRequested().
    void continueImport(const PendingImport &import);
    /// Copies the unsaved edits now, so that the next start brings them back. Returns false if that
    /// has failed, or if a page has edits that it cannot copy.
    bool writeRecoveryCopies();
    /// Shows why the attached engine can't be reached. An empty text says that it can. With
    /// `retry`, the user must ask for the next attempt.
    void setConnectionProblem(const QString &problem, const std::function<void()> &retry = {});

Q_SIGNALS:
    /// Asks the application to switch to the engine on another machine.
    void attachRequested(const millrace::ui::RemoteAddress &address);
    /// Asks the application to switch to the workspace in `folder`.
    /// An empty `folder` means the default workspace.
    void openWorkspaceRequested(const QString &folder);
    /// Asks the application to create an isolated workspace in `folder`, and to call
    /// continueImport() on its window. That is offered only if this signal is connected.
    void isolatedWorkspaceRequested(const QString &folder,
                                    const millrace::ui::PendingImport &import);
    /// Asks the application to recreate the window because the scale or language changed.
    void rebuildRequested();

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    bool focusNextPrevChild(bool next) override;
    void closeEvent(QCloseEvent *event) override;

private:
    void makeCentralWidget();
    void connectNavigation();
    void makeViewCommands();
    void makeChannelCommands();
    void makeCorners();
    void showChannelList(const QPoint &position);
    void makeCommands();
    void makeExampleCommands();
    void showHelp(const NavigationTarget &topic);
    void makePageCommands();
    void makePanels();
    QToolButton *addPanel(QWidget *panel, const QString &id, const QString &title,
                          const QString &toolTip);
    void makeMenus();
    void connectParts();
    void addIsolationQuestions();
    void offerIsolation(const PendingImport &import, const std::function<void()> &importHere);
    void addEnvironmentLabel();
    void layOutColumns();

    void currentPageChanged();
    void pageEntered();
    void refreshPageCommands();
    void currentTextChanged();
    void showFirstPage();
    void warnOfExpiringCertificates();
    void chooseWorkspace();
    void chooseRemoteEngine();
    QString shutdownConsequence();
    void confirmShutdown(const QString &actionText, const std::function<void()> &then);
    void showAbout();
    void focusNextPane(int step);
    void restoreLayout();
    void layOutRows();
    void saveLayout();
    QString workspaceKey(const QString &group) const;

    const EngineServices m_services;
    const std::optional<AttachedEngine> m_attached;
    const QString m_localFolder; ///< Where unsaved edits are kept.
    Language m_language; ///< Must be constructed before anything that has translated text.
    Theme m_theme;
    ChannelList m_channels;
    Activity m_activity;
    UndeliveredFeed m_undelivered;
    ChannelCommands m_commands;
    ChannelMaker m_maker;
    ChannelDocuments m_documents;
    ProblemList m_problems;
    Previews m_previews;
    CommandRegistry *m_registry;
    StatusLine *m_status = nullptr;
    ChannelDialogs *m_dialogs = nullptr;
    RemedyDialogs *m_remedies = nullptr;
    ImportDialogs *m_imports = nullptr;
    QMenu *m_newChannelMenu = nullptr;
    EditCommands *m_edit = nullptr;
    Locator *m_locator = nullptr;
    StallWatchdog *m_watchdog = nullptr;

    QSplitter *m_columns = nullptr;
    QSplitter *m_rows = nullptr;
    PageRail *m_rail = nullptr;
    WorkspacePane *m_workspace = nullptr;
    MessageBar *m_notice = nullptr;
    MessageBar *m_question = nullptr;
    MessageBar *m_importQuestion = nullptr;
    MessageBar *m_connection = nullptr;
    PageArea *m_pages = nullptr;
    PageRecovery *m_pageRecovery = nullptr;
    BottomPanel *m_bottom = nullptr;
    QSplitter *m_pagesAndHelp = nullptr;
    HelpPage *m_help = nullptr; ///< Beside the pages. It is created when it is first shown.
    UnsavedEdits *m_unsaved = nullptr;
    bool m_isCloseConfirmed = false;
    int m_bottomHeight = 0; ///< The height while it is open.
};

} // namespace millrace::ui
