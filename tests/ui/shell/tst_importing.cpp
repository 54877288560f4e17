// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what the window offers when an imported channel does not fit the workspace as it is.
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/window_fixture.h"

#include <QFileInfo>
#include <QLabel>

namespace tst_importing {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class TestImporting : public QObject
{
    Q_OBJECT

    static bool open(ExampleWindow &window, const QByteArray &xml)
    {
        window->openFiles({window.workspace().file(u"channel.xml"_s, xml)});
        return waitForIdle();
    }
    static QByteArray fileWriter(const QString &name, const QString &folder)
    {
        return fillTemplate(channelTemplates().at(2), {name, 0, folder});
    }

private Q_SLOTS:
    void replacesOrCopiesANamesake()
    {
        ExampleWindow window;
        const ChannelId id = window.import(fileWriter(u"Lab"_s, u"/old"_s));
        const auto folderOf = [&](const ChannelId &channel) {
            return window.engine()
                .channels()
                .channelConfig(channel)
                ->destinations.at(0)
                .properties.trimmed("host");
        };
        QVERIFY(open(window, fileWriter(u"Lab"_s, u"/copied"_s)));
        QVERIFY(window.clickLink(u"Import as copy"_s));
        QCOMPARE(window.engine().channels().snapshots().size(), size_t(3));
        QCOMPARE(folderOf(id), u"/old"_s);
        QVERIFY(open(window, fileWriter(u"Lab"_s, u"/new"_s)));
        QVERIFY(window.clickLink(u"Replace"_s));
        QCOMPARE(window.engine().channels().snapshots().size(), size_t(3));
        QCOMPARE(folderOf(id), u"/new"_s);
    }

    void readsTheScriptsBesideAFile()
    {
        ExampleWindow window;
        PropertyTree channel = *authoring::readElement(fileWriter(u"Lab"_s, u"/out"_s));
        channel.set("deployScript", "");
        channel.child("deployScript")->attributes = {{"millraceFile", "deploy.js"}};
        const auto imported = [&] {
            return window.engine().channels().channelConfig(channel.trimmed("id"));
        };
        QVERIFY(open(window, writeProperties(channel)));
        QVERIFY(!imported());
        window.workspace().file(u"deploy.js"_s, "start();");
        QVERIFY(open(window, writeProperties(channel)));
        QVERIFY(imported());
        QCOMPARE(imported()->scripts.deploy, u"start();"_s);
    }

    void mapsWindowsPathsAfterAnImportAndAtTheField()
    {
        ExampleWindow window;
        const QString base = window.engine().services().dataDir + u"-files/"_s;
        QVERIFY(open(window, fileWriter(u"Drive"_s, u"c:\\hl7\\out"_s)));
        QVERIFY(window.clickLink(u"Map Windows paths"_s));
        QVERIFY(QFileInfo(base + u"C/hl7/out"_s).isDir());

        const ChannelId id = window.import(fileWriter(u"Share"_s, u"\\\\NAS\\lab"_s));
        window->navigateTo(targetAt(u"channel"_s, id, {u"destinations"_s}));
        QVERIFY(waitForIdle());
        QVERIFY(!window.find("saveAndDeploy")->isEnabled());
        QVERIFY(window.click(window.find("map.host")));
        QCOMPARE(window.find<QLabel>("local.host")->text(), u"Mapped to %1nas/lab"_s.arg(base));
        QVERIFY(window.find("saveAndDeploy")->isEnabled());
        QCOMPARE(window.engine().configuration().workspaceSettings().pathMappings,
                 u"C:=%1C; \\\\nas=%1nas"_s.arg(base));
        QVERIFY(QDir(base).removeRecursively());
    }
};

MILLRACE_GUI_TEST(TestImporting)

} // namespace tst_importing

#include "tst_importing.moc"
