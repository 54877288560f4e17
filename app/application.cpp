// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/application.h"

#include "app/commands/console.h"
#include "app/desktop_keyring.h"
#include "engine/base/large_blocks.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/private_files.h"
#include "engine/base/when_ready.h"
#include "ui/shell/main_window.h"

#include <QApplication>
#include <QDir>
#include <QEventLoop>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>
#include <QTimer>

namespace millrace {

namespace {

constexpr std::chrono::seconds shutdownTimeout{10};

// Shows the error in a dialog, as there is no main window yet. Returns an empty string if canceled.
QString askForAnotherFolder(const QString &folder, const QString &reason)
{
    QMessageBox box(
        QMessageBox::Warning, u"Millrace"_s,
        Application::tr("The workspace %1 can't be opened.").arg(QDir::toNativeSeparators(folder)));
    box.setInformativeText(reason);
    QPushButton *choose = box.addButton(Application::tr("Choose another folder…"),
                                        QMessageBox::AcceptRole);
    box.addButton(QMessageBox::Close);
    box.exec();
    return box.clickedButton() == choose
        ? QFileDialog::getExistingDirectory(nullptr, Application::tr("Open a workspace"), folder)
        : QString();
}

} // namespace

Application::Application()
{
    connect(&m_process, &EngineProcess::stopRequested, this, [this] {
        // Nobody may be there to answer a question, so unsaved edits are kept for the next start.
        if (m_window)
            m_window->writeRecoveryCopies();
        QCoreApplication::exit();
    });
    connect(&m_process, &EngineProcess::haltRequested, this, [this] {
        if (m_engine)
            m_engine->deployment().interruptAll();
    });
}

Application::~Application()
{
    close();
}

// Closes the window, then undeploys the channels, interrupting them after a timeout.
void Application::close()
{
    m_window.reset();
    if (m_engine) {
        // Do not quit when switching to another workspace.
        const bool quits = QGuiApplication::quitOnLastWindowClosed();
        QGuiApplication::setQuitOnLastWindowClosed(false);
        QEventLoop loop;
        QTimer shutdownTimer;
        shutdownTimer.setSingleShot(true);
        connect(&shutdownTimer, &QTimer::timeout, &loop,
                [this] { m_engine->deployment().interruptAll(); });
        shutdownTimer.start(shutdownTimeout);
        whenReady(&loop, m_engine->deployment().undeployAll(),
                  [&loop](const Result<void> &) { loop.quit(); });
        loop.exec();
        QGuiApplication::setQuitOnLastWindowClosed(quits);
    }
    m_control.reset();
    m_engine.reset();
}

Result<void> Application::openWorkspace(const QString &folder, const QString &keyFile)
{
    EngineOptions options;
    options.dataDir = folder;
    options.keyFile = keyFile;
    options.keyring = std::make_shared<DesktopKeyring>();
    options.haltTimeout = EngineProcess::haltTimeout;
    auto opened = Engine::open(options);
    if (!opened)
        return opened.error();

    close();
    m_engine = std::move(*opened);
    Log::toFile(folder);
    warnIfWorkspaceIsShared(folder);
    m_control = std::make_unique<ControlServer>(m_engine->services());
    if (const auto listening = m_control->listen(); !listening)
        Log::warning("app", listening.error().message); // Only the command line needs the socket.
    showWindow();
    m_engine->deployment().deployAtStartup({}); // Failures are shown on each channel.
    return {};
}

// Replaces the main window. The old one is destroyed first, so that it saves its layout.
void Application::showWindow()
{
    const bool quits = QGuiApplication::quitOnLastWindowClosed();
    QGuiApplication::setQuitOnLastWindowClosed(false);
    m_window.reset();
    m_window = std::make_unique<ui::MainWindow>(m_engine->services());
    connect(m_window.get(), &ui::MainWindow::openWorkspaceRequested, this,
            &Application::openAnother, Qt::QueuedConnection);
    connect(m_window.get(), &ui::MainWindow::rebuildRequested, this, &Application::showWindow,
            Qt::QueuedConnection);
    m_window->showWithinScreen();
    QGuiApplication::setQuitOnLastWindowClosed(quits);
}

void Application::openAnother(const QString &folder)
{
    if (m_engine && QDir(folder) == QDir(m_engine->dataDir()))
        return;
    if (const auto opened = openWorkspace(QDir::cleanPath(folder)); !opened)
        QMessageBox::warning(m_window.get(), u"Millrace"_s, opened.error().message);
}

int runUi(int argc, char **argv, const CommandLine &line)
{
    pinMmapThreshold();
    QApplication qt(argc, argv);
    // Set late, because the organization name must not affect the default data folder.
    QCoreApplication::setOrganizationName(u"Millrace"_s);
    // Saved searches may name patients. QSettings keeps the mode of an existing file.
    const QString preferences = QSettings().fileName();
    if (preparePrivateFolder(QFileInfo(preferences).path()))
        preparePrivateFile(preferences);
    Application application;
    QString folder = line.dataDir;
    for (;;) {
        const auto opened = application.openWorkspace(folder, line.value(u"--key-file"_s));
        if (opened)
            break;
        commands::printError(opened.error().message);
        const QString other = askForAnotherFolder(folder, opened.error().message);
        if (other.isEmpty())
            return int(opened.error().code == ErrorCode::Busy ? ExitCode::InUse : ExitCode::Failed);
        folder = other;
    }
    return qt.exec();
}

} // namespace millrace

#include "moc_application.cpp"
