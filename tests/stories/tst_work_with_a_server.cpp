// SPDX-License-Identifier: GPL-3.0-or-later
// A user who keeps an OIE server goes from an empty list of servers to the debugger, stopped in a
// message that has failed there.
#include "engine/channel_xml/xml_tree.h"
#include "tests/stories/layout_flaws.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/code/script_editor.h"
#include "ui/preview/preview_session.h"
#include "ui/preview/previews.h"
#include "ui/widgets/message_bar.h"

#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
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
    FakeServer()
    {
        QFile golden(QStringLiteral(MILLRACE_SOURCE_DIR "/tests/cases/raw_raw/channel.xml"));
        QVERIFY(golden.open(QIODevice::ReadOnly) && m_file.open());
        PropertyTree channel = need(readXml(golden.readAll()));
        channel.find("sourceConnector/transformer/elements")
            ->children.front()
            .set("script", "var text = msg;\nif (text == 'bad') throw 'no ward';");
        m_file.write(writeProperties(channel));
        m_file.flush();
        id = channel.trimmed("id");
        m_process.start(u"python3"_s,
                        {u"-B"_s, QStringLiteral(MILLRACE_SOURCE_DIR "/tests/support/fake_oie.py"),
                         m_file.fileName()});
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
        m_flaws += layoutFlaws(widget, {});
        keepScreen(
            widget,
            u"servers-%1-%2"_s.arg(QLatin1String(QTest::currentDataTag()), QLatin1String(name)));
    }

    static QString say(const char *text)
    {
        return QCoreApplication::translate("millrace::ui::ServersPage", text);
    }

    QStringList m_flaws;

private Q_SLOTS:
    void reachesTheDebugger_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << u"en"_s;
        QTest::newRow("de") << u"de"_s;
    }

    void reachesTheDebugger()
    {
        QFETCH(QString, language);
        const FakeServer server;
        ExampleWindow window({1280, 720}, language);
        QVERIFY(window.open(u"servers"_s));
        inspect(*window, "empty");
        QVERIFY(window.clickLink(say("Add a server")));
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

        QVERIFY(window.open(u"servers"_s));
        QVERIFY(window.run(u"servers.prove"_s));
        QCOMPARE(window.find<MessageBar>("serversBar")->kind(), MessageBar::Kind::Good);
        auto *table = window.find<QTreeWidget>("serverChannels");
        table->setCurrentItem(table->topLevelItem(1));
        QVERIFY(waitForIdle());
        inspect(*window, "proved");
        QCOMPARE(m_flaws, QStringList());
    }
};

MILLRACE_GUI_TEST(tst_WorkWithAServer)

} // namespace tst_work_with_a_server

#include "tst_work_with_a_server.moc"
