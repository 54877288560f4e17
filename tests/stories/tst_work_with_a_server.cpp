// SPDX-License-Identifier: GPL-3.0-or-later
// A user who keeps an OIE server goes from an empty list of servers to the debugger, stopped in a
// message that has failed there, and on to its delivery by the server.
#include "engine/api/server_service.h"
#include "engine/authoring/documents.h"
#include "engine/channel_xml/xml_tree.h"
#include "tests/support/need.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"

#include "ui/common/widgets/message_bar.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QProcess>
#include <QTemporaryFile>
#include <QTreeWidget>

namespace tst_work_with_a_server {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// Runs tests/support/fake_oie.py with a channel that fails one of its two messages.
class FakeServer
{
public:
    explicit FakeServer(
        const QByteArray &script = "var text = msg;\nif (text == 'bad') throw 'no ward';")
    {
        QFile golden(sourcePath("tests/cases/raw_raw/channel.xml"));
        QVERIFY(golden.open(QIODevice::ReadOnly) && m_file.open());
        PropertyTree channel = need(readXml(golden.readAll()));
        channel.find("sourceConnector/transformer/elements")
            ->children.front()
            .set("script", script);
        m_file.write(writeProperties(channel));
        m_file.flush();
        id = channel.trimmed("id");
        m_process.start(u"python3"_s,
                        {u"-B"_s, sourcePath("tests/support/fake_oie.py"), m_file.fileName()});
        while (!m_process.canReadLine() && m_process.waitForReadyRead(-1)) {
        }
        url = u"http://127.0.0.1:"_s + QString::fromLatin1(m_process.readLine().trimmed());
    }
    ~FakeServer()
    {
        m_process.closeWriteChannel();
        m_process.waitForFinished();
    }

    ChannelId id;
    QString url;

private:
    QTemporaryFile m_file;
    QProcess m_process;
};

class tst_WorkWithAServer : public QObject
{
    Q_OBJECT

    // Presses Enter in a dialog, which must fit.
    bool submit(ExampleWindow &window, const char *name)
    {
        QDialog *dialog = window.find<QDialog>(name);
        if (!dialog)
            return false;
        inspect(*dialog, name);
        QTest::keyClick(dialog, Qt::Key_Return);
        return waitForIdle() && !window.find(name);
    }

    void inspect(QWidget &widget, const char *name)
    {
        m_flaws += layoutFlaws(widget, LayoutCheck::Everything);
        keepScreen(
            widget,
            u"servers-%1-%2"_s.arg(QLatin1String(QTest::currentDataTag()), QLatin1String(name)));
    }

    static QString say(const char *text)
    {
        return QCoreApplication::translate("millrace::ui::ServersPage", text);
    }

    void fixAndPush(ExampleWindow &window, const ChannelId &id)
    {
        const auto saveStep = [&window, &id](const QByteArray &script) {
            auto &channels = window.engine().channels();
            PropertyTree document = channels.channelConfig(id)->document;
            document.find("sourceConnector/transformer/elements")
                ->children.front()
                .set("script", script);
            return await(channels.saveChannel(need(authoring::readChannel(document)),
                                              Unconditional()))
                .ok();
        };
        QVERIFY(saveStep("msg = 'undefined';"));
        QVERIFY(window.run(u"servers.refresh"_s));
        QVERIFY(window.run(u"servers.push"_s));
        QVERIFY(!window.find("confirm")->isEnabled()); // The profile is read-only.
        QVERIFY(submit(window, "serverConfirmation"));

        QVERIFY(window.run(u"servers.edit"_s));
        window.find<QComboBox>("serverAccess")->setCurrentIndex(1);
        QVERIFY(submit(window, "serverDialog"));
        QVERIFY(window.run(u"servers.push"_s));
        QVERIFY(!window.find("confirm")->isEnabled()); // The good message has other output.
        window.find<QCheckBox>("acceptDifferences")->setChecked(true);
        QVERIFY(window.find("confirm")->isEnabled());
        window.find<QDialog>("serverConfirmation")->reject();
        QVERIFY(saveStep("var text = msg;"));
        QVERIFY(window.run(u"servers.refresh"_s));
        QVERIFY(window.run(u"servers.push"_s));
        inspect(*window.find("serverConfirmation"), "push");
        QVERIFY(window.click(window.find("confirm")));
        QVERIFY(window.run(u"servers.deploy"_s));
        inspect(*window, "deploy");
        QVERIFY(window.clickLink(say("Deploy")));
        const auto *bar = window.find<MessageBar>("serversBar");
        QVERIFY2(bar->text().contains(u"STARTED"_s) && bar->kind() == MessageBar::Kind::Good,
                 qPrintable(bar->text()));

        QVERIFY(window.run(u"servers.reprocess"_s));
        const QString row = window.find<QListWidget>("serverFailures")->item(0)->text();
        QVERIFY2(row.contains(u"no ward"_s), qPrintable(row));
        window.find<QCheckBox>("allServerFailures")->click();
        inspect(*window.find("serverConfirmation"), "reprocess");
        QVERIFY(window.click(window.find("confirm")));
        QCOMPARE(bar->text().trimmed(), say("The server has sent %1 of %2.").arg(1).arg(1));
        QVERIFY(window.run(u"servers.rollBack"_s));
        QVERIFY(window.clickLink(say("Roll back")));
        QVERIFY2(bar->text().contains(u"previous version again"_s), qPrintable(bar->text()));
        inspect(*window, "rolledBack");
    }

    QStringList m_flaws;

private Q_SLOTS:
    void offersFailuresThatWereNotPulled()
    {
        const FakeServer server;
        ExampleWindow window({1280, 720}, u"en"_s);
        ServerProfile profile{u"prod"_s, server.url, u"admin"_s, u"admin"_s};
        profile.access = ServerProfile::Access::ReadWrite;
        QVERIFY(await(window.engine().services().servers.addServer(profile)));
        QVERIFY(window.open(u"servers"_s));
        auto *table = window.find<QTreeWidget>("serverChannels");
        QCOMPARE(table->headerItem()->text(6), u"Waiting"_s); // As on the page Channels.
        table->setCurrentItem(table->topLevelItem(1));
        QVERIFY(window.run(u"servers.reprocess"_s));
        const auto *list = window.find<QListWidget>("serverFailures");
        QVERIFY(list);
        QCOMPARE(list->count(), 1);
        QCOMPARE(list->item(0)->data(Qt::UserRole).toLongLong(), 2);
        QVERIFY(submit(window, "serverConfirmation"));
    }

    void namesTheReceiversBeforeRecording()
    {
        const FakeServer server("new java.net.URL('http://lab.invalid/codes').openStream();");
        ExampleWindow window({1280, 720}, u"en"_s);
        QVERIFY(await(window.engine().services().servers.addServer(
            ServerProfile{u"prod"_s, server.url, u"admin"_s, u"admin"_s})));
        QVERIFY(window.open(u"servers"_s));
        QVERIFY(window.run(u"servers.pull"_s));
        QVERIFY(submit(window, "pullDialog"));
        QVERIFY(window.run(u"servers.prove"_s));
        QVERIFY(window.clickLink(say("Read from the real systems…")));
        auto *question = window.find<QMessageBox>("recordingQuestion");
        QVERIFY(question);
        QVERIFY2(question->informativeText().contains(u"lab.invalid"_s),
                 qPrintable(question->informativeText()));
        question->reject();
    }

    void fixesAFailedMessage_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << u"en"_s;
        QTest::newRow("de") << u"de"_s;
    }

    void fixesAFailedMessage()
    {
        QFETCH(QString, language);
        const FakeServer server;
        ExampleWindow window({1280, 720}, language);
        QVERIFY(window.open(u"servers"_s));
        inspect(*window, "empty");
        QVERIFY(window.click(window.find("emptyStateButton")));
        QTest::keyClicks(window.find("serverUrl"), server.url);
        QTest::keyClicks(window.find("serverUser"), u"admin"_s);
        QTest::keyClicks(window.find("serverPassword"), u"admin"_s);
        QVERIFY(submit(window, "serverDialog"));
        QVERIFY(window.run(u"servers.pull"_s));
        QVERIFY(submit(window, "pullDialog"));
        inspect(*window, "pulled");
        QVERIFY(window.clickLink(say("Debug a failed message")));

        const Debugger &debugger = window->previews().session(server.id).debugger();
        QVERIFY(debugger.frame());
        QCOMPARE(debugger.frame()->position.location.line, 2);
        QCOMPARE(window.page()->location().page, PageId::Steps);
        keepScreen(*window, u"servers-debugger"_s);
        QCOMPARE(window.snapshot(server.id).state, ChannelState::Undeployed);
        QVERIFY(window.click(window.find("saveAndPush")));
        QCOMPARE(window.page()->location().page, PageId::Servers);
        QVERIFY(submit(window, "serverConfirmation"));

        QVERIFY(window.open(u"servers"_s));
        QVERIFY(window.run(u"servers.prove"_s));
        QCOMPARE(window.find<MessageBar>("serversBar")->kind(), MessageBar::Kind::Good);
        auto *table = window.find<QTreeWidget>("serverChannels");
        table->setCurrentItem(table->topLevelItem(1));
        QVERIFY(waitForIdle());
        inspect(*window, "proved");
        fixAndPush(window, server.id);
        QCOMPARE(m_flaws, QStringList());
    }
};

MILLRACE_GUI_TEST(tst_WorkWithAServer)

} // namespace tst_work_with_a_server

#include "tst_work_with_a_server.moc"
