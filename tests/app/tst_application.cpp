// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/application.h"
#include "engine/base/log.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/shell/main_window.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFileDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QProcess>
#include <QScopeGuard>
#include <QTimer>

namespace tst_application {

using namespace millrace;
using namespace millrace::test;

class TestApplication : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void offersTheEditsThatAnAttachedWindowHasLeft()
    {
        TestWorkspace workspace;
        ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        workspace.save(sampleChannel("a", "A"));
        {
            ui::ChannelDocuments documents(workspace->channels(),
                                           workspace.path(u"data/windows/2"_s),
                                           workspace->services().recoveryKey);
            const auto document = documents.open(u"a"_s);
            QVERIFY(
                document->edit({}, [](PropertyTree &tree) { tree.set("description", "Mine"); }));
            documents.writeRecoveryCopies();
        }
        workspace.close();

        Application application;
        QVERIFY(application.openWorkspace(workspace.path(u"data"_s)));
        QVERIFY(std::ranges::any_of(QApplication::topLevelWidgets(), [](QWidget *widget) {
            auto *window = qobject_cast<ui::MainWindow *>(widget);
            return window && window->documents().recoveries().size() == 1;
        }));
    }

    void recoversTheEditsOfAllWindows()
    {
        TestWorkspace workspace;
        ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        workspace.save(sampleChannel("a", "A"));
        workspace.save(sampleChannel("b", "B"));
        const auto leaveEdit = [&workspace](const QString &folder, const QString &channel) {
            ui::ChannelDocuments documents(workspace->channels(), workspace.path(folder),
                                           workspace->services().recoveryKey);
            const auto document = documents.open(channel);
            QVERIFY(document->edit(
                {}, [&folder](PropertyTree &tree) { tree.set("description", folder.toUtf8()); }));
            documents.writeRecoveryCopies();
        };
        leaveEdit(u"data"_s, u"a"_s);
        leaveEdit(u"data/windows/2"_s, u"a"_s);
        leaveEdit(u"data/windows/2"_s, u"b"_s);
        workspace.close();

        Application application;
        QVERIFY(application.openWorkspace(workspace.path(u"data"_s)));
        QString notices;
        for (const QWidget *window : QApplication::topLevelWidgets()) {
            for (const auto *bar : window->findChildren<ui::MessageBar *>())
                notices += bar->hasMessage() ? bar->text() : QString();
        }
        QVERIFY2(notices.contains(u"recovered: A, B.") && notices.contains(u"Another window"),
                 qPrintable(notices));
        QCOMPARE(QDir(workspace.path(u"data/windows/2/recovery"_s)).entryList(QDir::Files),
                 QStringList(u"a.xml"_s));
    }

    void savesTheEditsOfAnAttachedWindowAfterItsEngineWasReplaced_data()
    {
        QTest::addColumn<bool>("isRotated");
        QTest::addColumn<bool>("isOtherWorkspace");
        QTest::addColumn<bool>("retries");
        QTest::newRow("new key, Retry") << true << false << true;
        QTest::newRow("new key, window closed") << true << false << false;
        QTest::newRow("other workspace, Retry") << false << true << true;
        QTest::newRow("other workspace, window closed") << false << true << false;
        QTest::newRow("both, window closed") << true << true << false;
    }

    void savesTheEditsOfAnAttachedWindowAfterItsEngineWasReplaced()
    {
        QFETCH(bool, isRotated);
        QFETCH(bool, isOtherWorkspace);
        QFETCH(bool, retries);
        TestWorkspace workspace;
        ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        const auto addChannels = [&workspace] {
            workspace.save(sampleChannel("a", "A"));
            workspace.save(sampleChannel("b", "B"));
            workspace.close();
        };
        addChannels();

        const QString folder = workspace.path(u"data"_s);
        // The copies of unsaved edits stay with the window, as they do on another machine.
        const auto moveWorkspace = [&workspace](const QString &from, const QString &to) {
            const QDir source(workspace.path(from));
            QVERIFY(QDir().mkpath(workspace.path(to)));
            for (const QString &name : source.entryList(QDir::Files))
                QVERIFY(QFile::rename(source.filePath(name), workspace.path(to + u'/' + name)));
        };
        QProcess server;
        const auto serve = [&] {
            server.start(buildPath("app/millrace"), {u"serve"_s, u"--data-dir"_s, folder});
            QByteArray said;
            QTRY_VERIFY_WITH_TIMEOUT((said += server.readAllStandardOutput()).contains("ready"),
                                     pollTimeoutMs);
        };
        const auto stop = [&server] {
            server.terminate();
            QVERIFY(server.waitForFinished(pollTimeoutMs));
        };
        const auto window = [] {
            ui::MainWindow *found = nullptr;
            for (QWidget *widget : QApplication::topLevelWidgets())
                found = found ? found : qobject_cast<ui::MainWindow *>(widget);
            return found;
        };
        const auto edit = [&window](const QString &channel) {
            const auto document = window()->documents().open(channel);
            QVERIFY(
                document->edit({}, [](PropertyTree &tree) { tree.set("description", "Mine"); }));
            window()->writeRecoveryCopies();
        };
        const auto retryLink = [&window]() -> ui::LinkButton * {
            for (auto *link : window()->findChildren<ui::LinkButton *>()) {
                if (link->text() == u"Retry" && link->isVisible())
                    return link;
            }
            return nullptr;
        };

        serve();
        auto application = std::make_unique<Application>();
        QVERIFY(application->openWorkspace(folder));
        edit(u"a"_s);
        const auto replaceEngine = [&](const std::function<void()> &change) {
            stop();
            QTRY_VERIFY_WITH_TIMEOUT(!retryLink(), pollTimeoutMs);
            change();
            edit(u"b"_s); // This copy has the old key, like those on another machine.
            serve();
            QTRY_VERIFY_WITH_TIMEOUT(retryLink(), pollTimeoutMs);
        };
        if (isRotated) {
            replaceEngine([&folder] {
                EngineOptions options;
                options.dataDir = folder;
                require(Engine::rotateKey(options));
            });
        }
        if (isOtherWorkspace) {
            replaceEngine([&] {
                moveWorkspace(u"data"_s, u"first"_s);
                workspace.reopen();
                addChannels();
            });
        }
        QVERIFY(!QTest::currentTestFailed());

        if (retries) {
            const QPointer<ui::MainWindow> first = window();
            retryLink()->click();
            QTRY_VERIFY_WITH_TIMEOUT(!first, pollTimeoutMs);
        } else {
            application.reset();
            if (isOtherWorkspace) {
                stop();
                moveWorkspace(u"data"_s, u"second"_s);
                moveWorkspace(u"first"_s, u"data"_s);
                serve();
            }
            application = std::make_unique<Application>();
            QVERIFY(application->openWorkspace(folder));
        }
        for (const QString &channel : {u"a"_s, u"b"_s}) {
            const auto document = window()->documents().open(channel);
            QSignalSpy saved(document.get(), &ui::ChannelDocument::saved);
            document->save();
            QVERIFY(saved.wait(pollTimeoutMs));
        }
        stop();
        workspace.reopen();
        QCOMPARE(workspace.channel(u"a"_s).description, u"Mine"_s);
        QCOMPARE(workspace.channel(u"b"_s).description, u"Mine"_s);
    }

    void keepsTheEditsOfAPageThatHaveAnotherKey()
    {
        TestWorkspace workspace;
        ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        workspace.close();
        const QString copy = workspace.path(
            u"data/recovery/%1.page"_s.arg(ui::pageName(ui::PageId::GlobalScripts)));
        const QByteArray edits = require(SecretKey::generate().encryptText(R"({"edits": 1})"));
        QVERIFY(QDir().mkpath(QFileInfo(copy).path()));
        putContent(copy, edits);

        Application application;
        QVERIFY(application.openWorkspace(workspace.path(u"data"_s)));
        QString notices;
        for (QWidget *widget : QApplication::topLevelWidgets()) {
            if (auto *window = qobject_cast<ui::MainWindow *>(widget))
                window->navigateTo({ui::PageId::GlobalScripts});
            for (const auto *bar : widget->findChildren<ui::MessageBar *>())
                notices += bar->text();
        }
        QVERIFY2(notices.contains(u"cannot be recovered"), qPrintable(notices));
        QCOMPARE(contentOf(copy), edits);
    }

    void asksForAMissingKeyAndKeepsIt()
    {
        TestWorkspace workspace;
        ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        workspace.save(sampleChannel("a", "A"));
        workspace.close();
        const QString folder = workspace.path(u"data"_s);
        const QString exported = workspace.path(u"exported.key"_s);
        const QString other = workspace.path(u"other.key"_s);
        QVERIFY(QFile::rename(folder + u"/millrace.key"_s, exported));
        putContent(other, SecretKey::generate().toText());

        QStringList files{other, exported};
        QStringList shown;
        QTimer user;
        connect(&user, &QTimer::timeout, [&] {
            QWidget *dialog = QApplication::activeModalWidget();
            if (auto *box = qobject_cast<QMessageBox *>(dialog)) {
                shown << box->text();
                if (files.isEmpty())
                    return box->reject();
                for (QAbstractButton *button : box->buttons()) {
                    if (box->buttonRole(button) == QMessageBox::AcceptRole)
                        button->click();
                }
            } else if (qobject_cast<QFileDialog *>(dialog)) {
                dialog->findChild<QLineEdit *>(u"fileNameEdit"_s)->setText(files.takeFirst());
                static_cast<QDialog *>(dialog)->accept();
            }
        });
        user.start(0);
        QVERIFY(Application().openWorkspace(folder));
        QCOMPARE(shown.size(), 2);
        QVERIFY(shown[0].contains(u"was not found"_s)
                && shown[1].contains(u"does not have the key"_s));

        QVERIFY(QFile::remove(exported));
        QVERIFY(Application().openWorkspace(folder));
        QCOMPARE(shown.size(), 2);
    }

    void opensACloneWithAWorkspaceOutsideIt()
    {
        const QTemporaryDir home;
        ui::test::Workspace::useSettings(home.filePath(u"settings"_s));
        const QByteArray dataHome = qgetenv("XDG_DATA_HOME");
        const auto restore = qScopeGuard([dataHome] { qputenv("XDG_DATA_HOME", dataHome); });
        qputenv("XDG_DATA_HOME", QFile::encodeName(home.filePath(u"data"_s)));
        const QString clone = home.filePath(u"clone"_s);
        for (const QByteArray &name : QByteArrayList{"First", "Pulled"}) {
            putContent(clone + u"/Channels/Default Group/A.xml"_s,
                       writeProperties(sampleChannel("a", name)));
            const auto files = contentsBelow(clone);
            {
                Application application;
                QVERIFY(application.openWorkspace(clone));
            }
            QCOMPARE(contentsBelow(clone), files);
            const QStringList databases =
                contentsBelow(home.path()).keys().filter(QRegularExpression(u"/millrace.db$"_s));
            QCOMPARE(databases.size(), 1);
            const auto engine = require(
                Engine::open({.dataDir = QFileInfo(home.filePath(databases[0])).path()}));
            QCOMPARE(engine->channels().channelIdByName(QString::fromLatin1(name)), u"a"_s);
        }
    }

    void forgetsTheLogOfThePreviousWorkspace()
    {
        TestWorkspace first;
        TestWorkspace second;
        ui::test::Workspace::useSettings(first.path(u"settings"_s));
        first.close();
        second.close();
        const auto count = [](const QString &text) {
            return int(std::ranges::count(Log::after(0), text, &LogEntry::text));
        };
        Application application;
        QVERIFY(application.openWorkspace(first.path(u"data"_s)));
        Log::info("test", u"In the first"_s);
        QVERIFY(!application.openWorkspace(first.path(u"data/millrace.db/none"_s)));
        QCOMPARE(count(u"In the first"_s), 1);

        QVERIFY(application.openWorkspace(second.path(u"data"_s)));
        Log::info("test", u"In the second"_s);
        QCOMPARE(count(u"In the first"_s), 0);
        QCOMPARE(count(u"In the second"_s), 1);
    }

    void asksWhetherToIsolateAClone()
    {
        TestWorkspace workspace;
        ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        const QString clone = workspace.path(u"clone"_s);
        workspace.save(sampleChannel("a", "A"));
        QVERIFY(workspace->folder().link(clone).result());
        workspace.close();
        qputenv("XDG_DATA_HOME", workspace.path(u"share"_s).toUtf8());
        const auto restore = qScopeGuard([] { qunsetenv("XDG_DATA_HOME"); });

        int questions = 0;
        QTimer user;
        connect(&user, &QTimer::timeout, this, [&questions] {
            if (const auto *box = qobject_cast<QMessageBox *>(QApplication::activeModalWidget())) {
                ++questions;
                box->defaultButton()->click();
            }
        });
        user.start();
        for (int start = 0; start < 2; ++start) {
            Application application;
            QVERIFY(application.openAtStart(clone, {}));
            QVERIFY(std::ranges::any_of(QApplication::topLevelWidgets(), [](const QWidget *widget) {
                return widget->windowTitle().contains(u"Isolated"_s);
            }));
        }
        QCOMPARE(questions, 1);
    }

    void offersASafeStartAfterACrash()
    {
        TestWorkspace workspace;
        ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        workspace.save(sampleChannel("a", "A"));
        QVERIFY(workspace->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
        workspace.close();
        const QString marker = workspace.path(u"data/millrace.starting"_s);
        for (const bool isSafe : {true, false}) {
            QVERIFY(QFile(marker).open(QIODevice::WriteOnly));
            QTimer user;
            connect(&user, &QTimer::timeout, this, [isSafe] {
                const auto *box = qobject_cast<QMessageBox *>(QApplication::activeModalWidget());
                for (QAbstractButton *button : box ? box->buttons() : QList<QAbstractButton *>()) {
                    if (button->text()
                        == (isSafe ? u"Open without deploying"_s : u"Open normally"_s))
                        button->click();
                }
            });
            user.start();
            Application application;
            QVERIFY(application.openWorkspace(workspace.path(u"data"_s)));
            user.stop();
            QVERIFY(QFile::exists(marker));
            const ui::MainWindow *window = nullptr;
            for (QWidget *widget : QApplication::topLevelWidgets())
                window = window ? window : qobject_cast<ui::MainWindow *>(widget);
            QCOMPARE(window->problems().isChecking(), !isSafe);
            if (!isSafe)
                QTRY_VERIFY_WITH_TIMEOUT(!QFile::exists(marker), pollTimeoutMs);
        }
        // The safe start has neither deployed the channel nor forgotten that it was deployed.
        QFile log(workspace.path(u"data/millrace.log"_s));
        QVERIFY(log.open(QIODevice::ReadOnly));
        QCOMPARE(log.readAll().count("Channel deployed"), 1);
    }
};

MILLRACE_GUI_TEST(TestApplication)

} // namespace tst_application

#include "tst_application.moc"
