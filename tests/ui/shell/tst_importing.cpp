// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what the window offers when an imported channel does not fit the workspace as it is.
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/problems/problem_model.h"

#include <QFileInfo>
#include <QLineEdit>
#include <QTableView>
#include <QTreeView>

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

    void listsWhatIsMissingAndTicksItOff()
    {
        ExampleWindow window({1280, 720});
        ConfigurationService &configuration = window.engine().configuration();
        CodeTemplateLibrary library;
        library.id = library.name = u"Names"_s;
        library.templates = {
            {u"Format"_s, "function formatName() {}", {CodeContext::Undeploy}, u"t"_s}};
        QVERIFY(await(configuration.saveCodeTemplateLibraries({library}, Unconditional())).ok());
        PropertyTree channel = *authoring::readElement(fileWriter(u"Bills"_s, u"c:\\hl7\\out"_s));
        channel.set("deployScript",
                    "logger.info($cfg('billing.facility'));\nformatName();\nnobody();");
        QVERIFY(open(window, writeProperties(channel)));
        QCOMPARE(window.find<MessageBar>("notice")->text().count(u"is a Windows path"_s), 0);

        auto *view = window.find<QTreeView>("problemsTree");
        QVERIFY(view->isVisible());
        const auto remedy = [view](int row) {
            const QAbstractItemModel *model = view->model();
            return model->index(row, ProblemModel::RemedyColumn, model->index(0, 0));
        };
        const auto remedies = [&] {
            QStringList all;
            for (int row = 0; remedy(row).isValid(); ++row)
                all << remedy(row).data().toString();
            return all.join(u", "_s);
        };
        const auto apply = [&](int row) {
            view->scrollTo(remedy(row));
            QTest::mouseClick(view->viewport(), Qt::LeftButton, {},
                              view->visualRect(remedy(row)).center());
            return waitForIdle();
        };
        QCOMPARE(remedies(), u"Map Windows paths, Add key, Choose libraries, Open line 3"_s);
        QVERIFY(apply(0) && apply(1));
        auto *value = window.find<QTableView>("configurationTable")->findChild<QLineEdit *>();
        QVERIFY(value);
        QTest::keyClicks(value, u"North"_s);
        QTest::keyClick(value, Qt::Key_Return);
        QVERIFY(waitForIdle() && window.click(window.find("configurationSave")));
        QVERIFY(configuration.configurationMap()
                == (ConfigurationMap{{u"billing.facility"_s, u"North"_s, {}}}));
        QCOMPARE(remedies(), u"Solved, Solved, Choose libraries, Open line 3"_s);

        library.includeNewChannels = true;
        QVERIFY(await(configuration.saveCodeTemplateLibraries({library}, Unconditional())).ok()
                && waitForIdle());
        QCOMPARE(remedies(), u"Solved, Solved, Solved, Open line 3, Choose contexts"_s);
        QVERIFY(apply(4));
        QCOMPARE(window.page()->location().at<ScriptPlace>()->script, u"t"_s);

        QVERIFY(window.run(u"view.panel.problems"_s) && window.run(u"view.panel.problems"_s));
        QCOMPARE(remedies(), u"Choose contexts, Open line 3"_s);
        QVERIFY(QDir(window.engine().services().dataDir + u"-files"_s).removeRecursively());
    }

    void mapsWindowsPathsAfterAnImportAndOnTheEndpointsPage()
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
        QVERIFY(window.open(u"endpoints"_s) && window.clickLink(u"Map a folder…"_s));
        window.find<QLineEdit>("endpointFolder")->setText(u"\\\\nas"_s);
        window.find<QLineEdit>("endpointTarget")->setText(base + u"nas"_s);
        QVERIFY(window.click(window.find("formSubmit")));
        window->navigateTo({PageId::Channel, id});
        QVERIFY(waitForIdle());
        QVERIFY(window.find("saveAndDeploy")->isEnabled());
        QCOMPARE(window.engine().configuration().workspaceSettings().pathMappings,
                 u"C:=%1C; \\\\nas=%1nas"_s.arg(base));
        QVERIFY(QDir(base).removeRecursively());
    }
};

MILLRACE_GUI_TEST(TestImporting)

} // namespace tst_importing

#include "tst_importing.moc"
