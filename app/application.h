// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/command_line.h"
#include "app/control_server.h"
#include "app/engine_process.h"
#include "engine/services/engine.h"

#include <QObject>

#include <memory>

namespace millrace {

namespace ui {
class MainWindow;
}

/// Runs the desktop application and returns the process exit code. Requires a display. If the
/// workspace cannot be opened, asks the user for another folder.
int runUi(int argc, char **argv, const CommandLine &line);

/// Owns the engine, control server and main window of the open workspace. Closing a workspace
/// undeploys its channels, interrupting them after 10 seconds. Main thread only.
class Application : public QObject
{
    Q_OBJECT

public:
    Application();
    ~Application() override;

    /// Opens the workspace in `folder`, closes the previous one and shows the main window. On
    /// failure, such as Busy if another engine is using the folder, the previous workspace stays
    /// open. `keyFile` is as in EngineOptions.
    Result<void> openWorkspace(const QString &folder, const QString &keyFile = {});

private:
    void openAnother(const QString &folder);
    void showWindow();
    void close();

    EngineProcess m_process;
    std::unique_ptr<Engine> m_engine;
    std::unique_ptr<ControlServer> m_control;
    std::unique_ptr<ui::MainWindow> m_window;
};

} // namespace millrace
