// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/command_line.h"
#include "app/server/control_server.h"
#include "app/server/engine_process.h"
#include "engine/services/engine.h"
#include "engine/services/rpc/remote_engine.h"
#include "ui/shell/attached_engine.h"
#include "ui/shell/dialogs/attach_dialog.h"

#include <QLockFile>
#include <QObject>
#include <QTimer>

#include <memory>

namespace millrace {

namespace ui {
class MainWindow;
struct PendingImport;
} // namespace ui

/// Runs the desktop application and returns the process exit code. Requires a display. If the
/// workspace cannot be opened, asks the user for another folder.
int runUi(int argc, char **argv, const CommandLine &line);

/// Owns the main window, and either the engine and control server of the open workspace or the
/// connection to another process's engine. Closing a workspace undeploys the channels of its own
/// engine, interrupting them after 10 seconds; another one keeps running. Main thread only.
class Application : public QObject
{
    Q_OBJECT

public:
    /// `defaultFolder` is the workspace that the window offers to go back to.
    explicit Application(const QString &defaultFolder = {});
    ~Application() override;

    /// Opens the workspace in `chosen`, or attaches to the engine that is running it. Then closes
    /// the previous one and shows the main window. On failure, such as Busy if another user's
    /// engine has the folder, the previous workspace stays open. `keyFile` and `isolation` are as
    /// in EngineOptions. If the last start did not finish, asks whether to deploy and check the
    /// channels.
    ///
    /// If `chosen` is a ProjectFolder, opens a workspace that is linked to it, in the user's data.
    Result<void> openWorkspace(const QString &chosen, const QString &keyFile = {},
                               Isolation isolation = Isolation::Ordinary);
    /// Opens the workspace of a start. If that is a new one for a ProjectFolder, it first asks
    /// whether to isolate it, and fails with Stopped if the user cancels.
    Result<void> openAtStart(const QString &chosen, const QString &keyFile);
    /// Like openWorkspace(), for an engine on another machine. Fails with Stopped if the user
    /// cancels.
    Result<void> attachThroughSsh(const ui::RemoteAddress &address);
    /// Opens channel and message files as if they were dropped on the window, and runs the event
    /// loop. Returns the exit code. A workspace must be open.
    int run(const QStringList &files);

private:
    enum class UnsavedEdits { Leave, TakeAlong };

    Result<void> attach(const rpc::Dialer &dialer, const QString &host, const QString &localFolder,
                        UnsavedEdits edits = UnsavedEdits::Leave);
    void attachAgain(const rpc::Dialer &dialer, const QString &host, const QString &localFolder);
    void showConnectionProblem(const QString &problem, const std::function<void()> &retry = {});
    QString claimLocalFolder(const QString &first);
    void openAnother(const QString &chosen);
    Result<void> switchTo(const QString &folder, Isolation isolation);
    void openIsolated(const QString &folder, const ui::PendingImport &import);
    void deployAndFinishStart();
    void showWindow();
    void close();

    const QString m_defaultFolder;
    EngineProcess m_process;
    std::unique_ptr<Engine> m_engine;
    std::unique_ptr<ControlServer> m_control;
    std::unique_ptr<rpc::RemoteEngine> m_remote;
    std::optional<ui::AttachedEngine> m_attached; ///< Describes m_remote.
    QString m_connectionProblem;
    std::function<void()> m_retryConnection; ///< Set while that problem waits for the user.
    std::optional<SecretKey> m_newRecoveryKey; ///< close() gives it to the copies of unsaved edits.
    QString m_localFolder; ///< Where the window keeps copies of unsaved edits.
    std::optional<QLockFile> m_localFolderLock;
    bool m_hasOtherEdits = false; ///< Whether copies of unsaved edits remain in another folder.
    bool m_isSafeStart = false;
    std::unique_ptr<QTimer> m_startTimer; ///< Set for a normal start of an own engine.
    std::unique_ptr<ui::MainWindow> m_window;
};

} // namespace millrace
