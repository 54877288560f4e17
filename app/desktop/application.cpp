// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/application.h"

#include "app/cli/commands/failover.h"
#include "app/cli/control_socket.h"
#include "app/cli/output/console.h"
#include "app/cli/ssh_dialer.h"
#include "app/cli/workspace_folder.h"
#include "app/desktop/desktop_keyring.h"
#include "engine/base/durable_file.h"
#include "engine/base/large_blocks.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/log_buffer.h"
#include "engine/base/private_files.h"
#include "engine/base/when_ready.h"
#include "engine/services/workspace_damage.h"
#include "engine/workspace_files/isolation_mark.h"
#include "engine/workspace_files/project_folder.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/shell/main_window.h"

#include <QApplication>
#include <QCryptographicHash>
#include <QDir>
#include <QEventLoop>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <QProgressDialog>
#include <QPushButton>
#include <QSemaphore>
#include <QSettings>
#include <QStandardPaths>
#include <QTimer>

namespace millrace {

namespace {

constexpr std::chrono::seconds shutdownTimeout{10};
constexpr std::chrono::seconds startSettling{3};

// Shows the error in a dialog, as there is no main window yet. Returns an empty string if canceled.
QString askForAnotherFolder(const QString &folder, const QString &reason)
{
    QMessageBox box(QMessageBox::Warning, u"Millrace"_s,
                    Application::tr("The workspace %1 cannot be opened.")
                        .arg(QDir::toNativeSeparators(folder)));
    box.setInformativeText(reason);
    QPushButton *choose = box.addButton(Application::tr("Choose another folder…"),
                                        QMessageBox::AcceptRole);
    box.addButton(QMessageBox::Close);
    box.exec();
    return box.clickedButton() == choose
        ? QFileDialog::getExistingDirectory(nullptr, Application::tr("Open a workspace"), folder)
        : QString();
}

// Returns the folder of the workspace to open for `folder`. A repository gets one that is outside
// it, because the database and the key must stay out of version control.
QString workspaceFolderFor(const QString &folder)
{
    if (QDir(folder).exists(u"millrace.db"_s) || !ProjectFolder::isProject(folder))
        return folder;
    const QString path = QDir(folder).canonicalPath();
    const QByteArray digest = QCryptographicHash::hash(path.toUtf8(), QCryptographicHash::Sha256);
    return u"%1/projects/%2/%3"_s.arg(
        QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation),
        QString::fromLatin1(digest.toHex().left(16)), QDir(path).dirName());
}

bool lacksWorkspace(const QString &folder)
{
    return !hasWorkspace(workspaceFolderFor(folder));
}

// Returns nothing if the user cancels.
std::optional<Isolation> askForIsolation(QWidget *parent, const QString &folder)
{
    QMessageBox box(
        QMessageBox::Question, u"Millrace"_s,
        Application::tr("Open %1 in an isolated workspace?").arg(QDir(folder).dirName()),
        QMessageBox::Cancel, parent);
    box.setTextFormat(Qt::PlainText);
    box.setInformativeText(Application::tr(
        "In an ordinary workspace, deployed channels reach the real systems that they name. In an "
        "isolated one, they run unchanged with simulated receivers, and with local ports and "
        "folders. You cannot change this later."));
    QPushButton *isolated = box.addButton(Application::tr("Create isolated workspace"),
                                          QMessageBox::AcceptRole);
    const QPushButton *ordinary = box.addButton(Application::tr("Create ordinary workspace"),
                                                QMessageBox::ActionRole);
    box.setDefaultButton(isolated);
    box.exec();
    if (box.clickedButton() == isolated)
        return Isolation::Isolated;
    return box.clickedButton() == ordinary ? std::optional(Isolation::Ordinary) : std::nullopt;
}

// The key of the preference with the workspace that the user last switched to, if it is isolated.
constexpr char lastIsolatedKey[] = "workspaceAtStart";

QString folderAtStart(const CommandLine &line)
{
    const bool isChosen = line.has(u"--data-dir"_s) || line.has(u"--key-file"_s)
        || !qEnvironmentVariableIsEmpty("MILLRACE_DATA_DIR");
    const QString last = QSettings().value(lastIsolatedKey).toString();
    return isChosen || last.isEmpty() || !hasWorkspace(last) ? line.dataDir : last;
}

// This file exists from the opening of a workspace until its channels are deployed and checked.
QString startMarkerIn(const QString &folder)
{
    return QDir(folder).filePath(u"millrace.starting"_s);
}

bool asksToSetAside(const QStringList &items)
{
    QMessageBox box(QMessageBox::Warning, u"Millrace"_s,
                    Application::tr("These items of the workspace are damaged:") + u'\n'
                        + items.mid(0, 20).join(u'\n'));
    box.setTextFormat(Qt::PlainText);
    box.setInformativeText(
        Application::tr("You can open the workspace without them. No channel is deployed then, so "
                        "that you can first restore them from their history or a linked folder, "
                        "or enter them again. Messages are kept."));
    const QPushButton *setAside = box.addButton(Application::tr("Open without them"),
                                                QMessageBox::AcceptRole);
    box.addButton(QMessageBox::Cancel);
    box.exec();
    return box.clickedButton() == setAside;
}

// Returns true when the user has supplied the key, and false if they give up.
bool asksForKey(const EngineOptions &options)
{
    QString problem = Application::tr("The key of the workspace %1 was not found.")
                          .arg(QDir::toNativeSeparators(options.dataDir));
    for (;;) {
        QMessageBox box(QMessageBox::Warning, u"Millrace"_s, problem);
        box.setTextFormat(Qt::PlainText);
        box.setInformativeText(
            Application::tr("Its channels and settings are encrypted with that key. To get it, "
                            "choose Export key under Settings > Backup on a computer where the "
                            "workspace still opens. Millrace keeps a copy of the key in the "
                            "desktop's keyring or, without one, in the workspace folder."));
        const QPushButton *choose = box.addButton(Application::tr("Choose the key file…"),
                                                  QMessageBox::AcceptRole);
        box.addButton(QMessageBox::Cancel);
        box.exec();
        if (box.clickedButton() != choose)
            return false;

        const QString file = QFileDialog::getOpenFileName(nullptr,
                                                          Application::tr("Choose the key file"));
        if (file.isEmpty())
            continue;
        const Result<void> installed = installKey(options, file);
        if (installed)
            return true;
        problem = installed.error().message;
    }
}

Result<std::unique_ptr<Engine>> openOrOfferRepair(const EngineOptions &options)
{
    auto opened = Engine::open(options);
    // Whoever passes --key-file keeps the key elsewhere on purpose, and wants no copy of it.
    const bool mayLackKey = !opened && opened.error().code == ErrorCode::Invalid
        && options.keyFile.isEmpty();
    if (mayLackKey && lacksKey(options) && asksForKey(options))
        opened = Engine::open(options);
    if (opened || opened.error().code != ErrorCode::Corrupt)
        return opened;
    const Result<QStringList> damaged = findDamagedItems(options);
    if (!damaged || damaged->isEmpty() || !asksToSetAside(*damaged))
        return opened;
    RETURN_IF_ERROR(setAsideDamagedItems(options));
    return Engine::open(options);
}

bool asksForSafeStart()
{
    QMessageBox box(QMessageBox::Warning, u"Millrace"_s,
                    Application::tr("Millrace ended unexpectedly while it opened this workspace."));
    box.setInformativeText(
        Application::tr("A channel may be the cause. To change or delete it, open the workspace "
                        "without deploying or checking its channels."));
    QPushButton *safe = box.addButton(Application::tr("Open without deploying"),
                                      QMessageBox::AcceptRole);
    const QPushButton *normal = box.addButton(Application::tr("Open normally"),
                                              QMessageBox::AcceptRole);
    box.setDefaultButton(safe);
    box.setEscapeButton(safe);
    box.exec();
    return box.clickedButton() != normal;
}

void showAttachFailure(QWidget *parent, const QString &host, const Error &error)
{
    QMessageBox box(QMessageBox::Warning, u"Millrace"_s,
                    Application::tr("The engine on %1 cannot be reached.").arg(host),
                    QMessageBox::Close, parent);
    box.setInformativeText(error.message);
    box.exec();
}

// Skips what `from` cannot read, because rotate-key has already converted the copies on its
// machine.
Result<void> reencryptRecoveryCopies(const QString &localFolder, const SecretKey &from,
                                     const SecretKey &to)
{
    for (const QFileInfo &copy : QDir(localFolder + u"/recovery"_s).entryInfoList(QDir::Files)) {
        QFile file(copy.filePath());
        if (!file.open(QIODevice::ReadOnly))
            return Error{ErrorCode::Io, u"%1: %2"_s.arg(file.fileName(), file.errorString())};
        const Result<QByteArray> plain = from.decryptText(file.readAll());
        if (!plain)
            continue;
        ASSIGN_OR_RETURN(const QByteArray converted, to.encryptText(*plain));
        RETURN_IF_ERROR(writeFileAtomically(file.fileName(), converted, FileAccess::OwnerOnly));
    }
    return {};
}

} // namespace

Application::Application(const QString &defaultFolder) : m_defaultFolder(defaultFolder)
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
    m_startTimer.reset();
    m_isSafeStart = false;
    m_window.reset();
    if (const std::optional<SecretKey> key = std::exchange(m_newRecoveryKey, {})) {
        const Result<void> converted = reencryptRecoveryCopies(
            m_localFolder, m_remote->services().recoveryKey, *key);
        if (!converted)
            Log::warning("app", u"Unsaved edits keep the old key. "_s + converted.error().message);
    }
    if (m_engine) {
        QFile::remove(startMarkerIn(m_engine->dataDir()));
        // Do not quit when switching to another workspace.
        const bool quits = QGuiApplication::quitOnLastWindowClosed();
        QGuiApplication::setQuitOnLastWindowClosed(false);
        QEventLoop loop;
        QTimer shutdownTimer;
        shutdownTimer.setSingleShot(true);
        connect(&shutdownTimer, &QTimer::timeout, &loop,
                [this] { m_engine->deployment().interruptAll(); });
        shutdownTimer.start(shutdownTimeout);
        whenReady(&loop, m_engine->beginShutdown(), [&loop](const Result<void> &) { loop.quit(); });
        loop.exec();
        QGuiApplication::setQuitOnLastWindowClosed(quits);
    }

    m_control.reset();
    m_engine.reset();
    m_remote.reset();
    m_attached.reset();
    m_connectionProblem.clear();
    m_retryConnection = {};
    m_localFolderLock.reset();
}

Result<void> Application::openWorkspace(const QString &chosen, const QString &keyFile,
                                        Isolation isolation)
{
    // A clone can bring any record, so another workspace than its own is not opened automatically.
    const QString folder = workspaceFolderFor(chosen);
    const QString isolated = readIsolationMark(chosen);
    const bool isOwnMark = hasWorkspace(folder) ? QDir(isolated) == QDir(folder)
                                                : isolation == Isolation::Isolated;
    if (!isolated.isEmpty() && !isOwnMark) {
        return Error{
            ErrorCode::Invalid,
            tr("This folder is linked to the isolated workspace %1. Open that instead. To run its "
               "channels against the real systems, first delete .millrace-isolated in this folder.")
                .arg(isolated)};
    }

    if (folder != chosen)
        RETURN_IF_ERROR(createFolders(folder, FileAccess::OwnerOnly));
    EngineOptions options;
    options.dataDir = folder;
    options.keyFile = keyFile;
    options.isolation = isolation;
    options.keyring = std::make_shared<DesktopKeyring>();
    options.haltTimeout = EngineProcess::haltTimeout;
    options.onFenced = [this](const Error &error) {
        // The standby starts a second after this call, so there is no time to ask the user.
        constexpr int patienceMs = 300;
        QSemaphore copied;
        QMetaObject::invokeMethod(
            this,
            [this, &copied] {
                if (m_window)
                    m_window->writeRecoveryCopies();
                copied.release();
            },
            Qt::QueuedConnection);
        (void)copied.tryAcquire(1, patienceMs);
        commands::exitAsFenced(error);
    };
    const qint64 logBeforeOpening = Log::position();
    auto opened = openOrOfferRepair(options);
    // An engine that is already running there need not be isolated.
    if (!opened && opened.error().code == ErrorCode::Busy && isolation == Isolation::Ordinary) {
        const Result<void> attached = attach([folder] { return connectToEngine(folder); }, {},
                                             folder);
        // A command can hold the workspace too, and nothing can attach to that.
        if (attached || attached.error().code != ErrorCode::Stopped)
            return attached;
    }
    if (!opened)
        return opened.error();
    if (FolderService &files = (*opened)->folder(); folder != chosen) {
        const QString project = QDir(chosen).canonicalPath();
        RETURN_IF_ERROR(
            (files.status().folder == project ? files.synchronize() : files.link(project))
                .result());
    }

    const bool isSafeStart = QFile::exists(startMarkerIn(folder)) && asksForSafeStart();
    const qint64 logAfterOpening = Log::position();
    const bool replacesAnother = m_window != nullptr;
    close();
    // The other workspace's entries may quote its messages, and would link to those of this one.
    if (replacesAnother)
        Log::keepBetween(logBeforeOpening, logAfterOpening);
    m_isSafeStart = isSafeStart;
    m_engine = std::move(*opened);
    (void)writeFileAtomically(startMarkerIn(folder), {},
                              FileAccess::OwnerOnly); // The disk may be full.
    m_localFolder = claimLocalFolder(folder);
    Log::toFile(folder);
    warnIfWorkspaceIsShared(folder);
    m_control = std::make_unique<ControlServer>(m_engine->services());
    if (const auto listening = m_control->listen(); !listening)
        Log::warning("app", listening.error().message); // Only the command line needs the socket.
    showWindow();
    if (!m_isSafeStart)
        deployAndFinishStart();
    return {};
}

// The delay includes the first messages, which may be those that were recovered.
void Application::deployAndFinishStart()
{
    m_startTimer = std::make_unique<QTimer>();
    connect(m_startTimer.get(), &QTimer::timeout, this, [this] {
        if (m_window->problems().isChecking())
            return;
        m_startTimer->stop();
        QFile::remove(startMarkerIn(m_engine->dataDir()));
    });
    // Failures are shown on each channel.
    whenReady(m_startTimer.get(), m_engine->deployment().deployAtStartup({}),
              [this](const std::vector<ChannelFailure> &) { m_startTimer->start(startSettling); });
}

Result<void> Application::attachThroughSsh(const ui::RemoteAddress &address)
{
    const QByteArray name = QCryptographicHash::hash(
        (address.host + u':' + address.dataDir).toUtf8(), QCryptographicHash::Sha256);
    const QString localFolder = QStandardPaths::writableLocation(
                                    QStandardPaths::AppLocalDataLocation)
        + u"/remote/"_s + QString::fromLatin1(name.toHex().left(16));
    RETURN_IF_ERROR(createFolders(localFolder, FileAccess::OwnerOnly));
    return attach(sshDialer(address.host, address.dataDir, address.program), address.host,
                  localFolder);
}

Result<void> Application::attach(const rpc::Dialer &dialer, const QString &host,
                                 const QString &localFolder, UnsavedEdits edits)
{
    auto remote = std::make_unique<rpc::RemoteEngine>(dialer);
    Result<void> attached = Error{ErrorCode::Stopped, tr("Attaching was canceled.")};
    {
        QProgressDialog progress(tr("Attaching to the engine…"), tr("Cancel"), 0, 0,
                                 m_window.get());
        progress.setWindowTitle(host.isEmpty() ? u"Millrace"_s : host);
        whenReady(&progress, remote->attached(), [&](const Result<void> &outcome) {
            attached = outcome;
            progress.accept();
        });
        connect(&progress, &QProgressDialog::canceled, &progress, &QDialog::reject);
        progress.exec();
    }
    if (!attached)
        return attached;

    if (edits == UnsavedEdits::TakeAlong)
        m_newRecoveryKey = remote->services().recoveryKey;
    close();
    m_remote = std::move(remote);
    m_attached = ui::AttachedEngine{host};
    m_localFolder = claimLocalFolder(localFolder);

    const auto retryLogin = [this] {
        m_remote->retry();
        showConnectionProblem(m_connectionProblem);
    };
    // It is queued because it destroys the window, whose link calls it.
    const auto retryAttaching = [this, dialer, host, localFolder] {
        QTimer::singleShot(
            0, this, std::bind_front(&Application::attachAgain, this, dialer, host, localFolder));
    };
    connect(m_remote.get(), &rpc::RemoteEngine::disconnected, this,
            [this](const QString &problem) { showConnectionProblem(problem); });
    connect(m_remote.get(), &rpc::RemoteEngine::loginRefused, this,
            [this, retryLogin](const QString &problem) {
                showConnectionProblem(tr("The login was refused: %1").arg(problem), retryLogin);
            });
    connect(m_remote.get(), &rpc::RemoteEngine::replaced, this,
            [this, retryAttaching](const std::optional<SecretKey> &rotatedKey) {
                if (rotatedKey)
                    m_newRecoveryKey = rotatedKey;
                showConnectionProblem(
                    tr("The engine has a new key, or runs another workspace. Retry "
                       "attaches to it, and recovers your edits."),
                    retryAttaching);
            });
    connect(m_remote.get(), &rpc::RemoteEngine::connected, this, [this] {
        m_newRecoveryKey.reset();
        showConnectionProblem({});
    });
    showWindow();
    return {};
}

void Application::attachAgain(const rpc::Dialer &dialer, const QString &host,
                              const QString &localFolder)
{
    // A second click would get here from the dialogs of the first.
    if (!m_retryConnection || QApplication::activeModalWidget())
        return;

    const bool mayReplaceWindow = m_window->writeRecoveryCopies()
        || QMessageBox::question(m_window.get(), u"Millrace"_s,
                                 tr("Some of your unsaved edits will be lost. Attach anyway?"),
                                 QMessageBox::Yes | QMessageBox::No, QMessageBox::No)
            == QMessageBox::Yes;
    if (!mayReplaceWindow)
        return;

    const Result<void> attached = attach(dialer, host, localFolder, UnsavedEdits::TakeAlong);
    if (!attached && attached.error().code != ErrorCode::Stopped)
        QMessageBox::warning(m_window.get(), u"Millrace"_s, attached.error().message);
}

void Application::showConnectionProblem(const QString &problem, const std::function<void()> &retry)
{
    m_connectionProblem = problem;
    m_retryConnection = retry;
    m_window->setConnectionProblem(m_connectionProblem, m_retryConnection);
}

// Windows must not offer or delete each other's copies of unsaved edits, so each locks a folder:
// `first` or one in it. A folder in which a window has left copies is preferred, and also gets
// those of the other windows that have ended.
QString Application::claimLocalFolder(const QString &first)
{
    const auto folderOf = [&first](int number) {
        return number == 1 ? first : first + u"/windows/%1"_s.arg(number);
    };
    const auto copiesOf = [&folderOf](int number) {
        return QDir(folderOf(number) + u"/recovery"_s);
    };
    const auto claim = [&first](int number, std::optional<QLockFile> &lock) {
        lock.emplace(controlSocketPath(controlSocketFolder(), first) + u".window%1"_s.arg(number))
            .setStaleLockTime(0);
        return lock->tryLock() || lock->error() != QLockFile::LockFailedError;
    };

    int own = 0;
    m_hasOtherEdits = false;
    for (const QString &name : QStringList(u"1"_s)
             + QDir(first + u"/windows"_s).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const int number = name.toInt();
        const QDir copies = copiesOf(number);
        if (number < 1 || copies.isEmpty())
            continue;
        if (own == 0) {
            own = claim(number, m_localFolderLock) ? number : 0;
        } else if (std::optional<QLockFile> lock; claim(number, lock) && lock->isLocked()) {
            // A copy stays where it is if both windows have edited the same item.
            for (const QString &file : copies.entryList({u"*.xml"_s, u"*.page"_s}, QDir::Files)) {
                if (!QFile::rename(copies.filePath(file), copiesOf(own).filePath(file)))
                    m_hasOtherEdits = true;
            }
        }
    }
    if (own != 0)
        return folderOf(own);

    int number = 1;
    while (!claim(number, m_localFolderLock))
        ++number;
    return folderOf(number);
}

// Replaces the main window. The old one is destroyed first, so that it saves its layout.
void Application::showWindow()
{
    const bool quits = QGuiApplication::quitOnLastWindowClosed();
    QGuiApplication::setQuitOnLastWindowClosed(false);
    m_window.reset();
    m_window = std::make_unique<ui::MainWindow>(
        m_engine ? m_engine->services() : m_remote->services(), m_attached, m_localFolder,
        m_isSafeStart ? ui::MainWindow::Start::Safe : ui::MainWindow::Start::Normal);
    m_window->setConnectionProblem(m_connectionProblem, m_retryConnection);
    m_window->setFolderReader(ProjectFolder::readForImport);
    connect(
        m_window.get(), &ui::MainWindow::attachRequested, this,
        [this](const ui::RemoteAddress &address) {
            const Result<void> attached = attachThroughSsh(address);
            if (!attached && attached.error().code != ErrorCode::Stopped)
                showAttachFailure(m_window.get(), address.host, attached.error());
        },
        Qt::QueuedConnection);
    connect(m_window.get(), &ui::MainWindow::openWorkspaceRequested, this,
            &Application::openAnother, Qt::QueuedConnection);
    connect(m_window.get(), &ui::MainWindow::isolatedWorkspaceRequested, this,
            &Application::openIsolated, Qt::QueuedConnection);
    connect(m_window.get(), &ui::MainWindow::rebuildRequested, this, &Application::showWindow,
            Qt::QueuedConnection);
    if (std::exchange(m_hasOtherEdits, false)) {
        (new ui::MessageBar(m_window->centralWidget()))
            ->announce(
                ui::MessageBar::Kind::Warning,
                tr("Another window also had unsaved edits of an item that was just recovered."),
                tr("To get them back, save or discard the recovered edits, and restart "
                   "Millrace."));
    }
    m_window->showWithinScreen();
    QGuiApplication::setQuitOnLastWindowClosed(quits);
}

Result<void> Application::openAtStart(const QString &chosen, const QString &keyFile)
{
    if (workspaceFolderFor(chosen) == chosen || !lacksWorkspace(chosen))
        return openWorkspace(chosen, keyFile);
    if (const std::optional<Isolation> isolation = askForIsolation(nullptr, chosen))
        return openWorkspace(chosen, keyFile, *isolation);
    return Error{ErrorCode::Stopped, tr("No workspace was created.")};
}

void Application::openAnother(const QString &chosen)
{
    const QString folder = QDir::cleanPath(chosen.isEmpty() ? m_defaultFolder : chosen);
    const QString linked = m_engine ? m_engine->folder().status().folder : QString();
    if (m_engine
        && (QDir(workspaceFolderFor(folder)) == QDir(m_engine->dataDir())
            || (!linked.isEmpty() && QDir(folder) == QDir(linked))))
        return;

    // A workspace would put its database and its key among such files.
    const bool isNew = lacksWorkspace(folder) && !chosen.isEmpty();
    if (isNew && !ProjectFolder::isProject(folder) && ProjectFolder::hasExports(folder))
        return m_window->openFiles({folder});

    const std::optional<Isolation> isolation = isNew ? askForIsolation(m_window.get(), folder)
                                                     : Isolation::Ordinary;
    if (isolation)
        (void)switchTo(folder, *isolation);
}

void Application::openIsolated(const QString &folder, const ui::PendingImport &import)
{
    if (switchTo(folder, Isolation::Isolated))
        m_window->continueImport(import);
}

// Also shows the error.
Result<void> Application::switchTo(const QString &folder, Isolation isolation)
{
    const Result<void> opened = openWorkspace(folder, {}, isolation);
    if (!opened)
        QMessageBox::warning(m_window.get(), u"Millrace"_s, opened.error().message);
    else if (m_engine && m_engine->services().isolation == Isolation::Isolated)
        QSettings().setValue(lastIsolatedKey, QDir(m_engine->dataDir()).absolutePath());
    else
        QSettings().remove(lastIsolatedKey);
    return opened;
}

int runUi(int argc, char **argv, const CommandLine &line)
{
    // Qt would abort, with advice to reinstall the program.
    if (qEnvironmentVariableIsEmpty("DISPLAY") && qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY")
        && qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")
        && qgetenv("XDG_SESSION_TYPE") != "wayland") {
        commands::printError(u"there is no display for the UI. \"millrace serve\" runs the engine "
                             "without one, and \"millrace help\" lists the other commands"_s);
        return int(ExitCode::Usage);
    }

    pinMmapThreshold();
    QApplication qt(argc, argv);
    QApplication::setWindowIcon(ui::programIcon());
    QApplication::setDesktopFileName(u"millrace"_s); // Wayland finds the icon by this name.
    const QString defaultFolder = QDir(defaultDataDir(ProgramKind::Desktop)).absolutePath();
    // Set late, because the organization name must not affect the default data folder.
    QCoreApplication::setOrganizationName(u"Millrace"_s);

    // Saved searches may name patients. QSettings keeps the mode of an existing file.
    const QString preferences = QSettings().fileName();
    if (preparePrivateFolder(QFileInfo(preferences).path()))
        preparePrivateFile(preferences);
    Application application(defaultFolder);
    if (line.has(u"--ssh"_s)) {
        ui::RemoteAddress address{line.value(u"--ssh"_s)};
        if (line.has(u"--data-dir"_s))
            address.dataDir = line.value(u"--data-dir"_s);
        if (line.has(u"--remote-program"_s))
            address.program = line.value(u"--remote-program"_s);
        const Result<void> attached = application.attachThroughSsh(address);
        if (attached)
            return application.run(line.files);
        commands::printError(attached.error().message);
        if (attached.error().code != ErrorCode::Stopped)
            showAttachFailure(nullptr, address.host, attached.error());
        return int(ExitCode::NoEngine);
    }

    QString folder = folderAtStart(line);
    for (;;) {
        const auto opened = application.openAtStart(folder, line.value(u"--key-file"_s));
        if (opened)
            break;
        commands::printError(opened.error().message);
        const QString other = askForAnotherFolder(folder, opened.error().message);
        if (other.isEmpty())
            return int(opened.error().code == ErrorCode::Busy ? ExitCode::InUse : ExitCode::Failed);
        folder = other;
    }
    return application.run(line.files);
}

int Application::run(const QStringList &files)
{
    if (!files.isEmpty())
        m_window->openFiles(files);
    return QApplication::exec();
}

} // namespace millrace

#include "moc_application.cpp"
