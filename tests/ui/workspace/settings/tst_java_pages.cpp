// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Resources page, and the Java setting and the resources in the channel editor.
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/chip_row.h"
#include "ui/editor/channel/summary_view.h"
#include "ui/workspace/settings/resources_page.h"
#include "ui/workspace/settings/settings_page.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QTreeWidget>

namespace tst_java_pages {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class TestJavaPages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void managesResources();
    void editsTheChannel();
    void savesPortabilityWarnings();
};

void TestJavaPages::managesResources()
{
    Workspace workspace;
    const Theme theme(*qApp);
    ConfigurationService &service = workspace.engine().configuration();
    ResourcesPage page(service);
    page.show();
    const auto act = [&page](const QString &id) {
        page.findChild<QAction *>(u"resources."_s + id)->trigger();
    };
    const auto *libraries = page.findChild<QTreeWidget *>(u"resourceLibraries"_s);
    QVERIFY(waitForIdle());
    QVERIFY(!page.findChild<QAction *>(u"resources.remove"_s)->isEnabled());
    QVERIFY(page.findChild<QLabel *>(u"resourceStatus"_s)
                ->text()
                .contains(u"custom-lib does not exist"));

    act(u"add"_s);
    auto *dialog = page.findChild<QDialog *>();
    dialog->findChild<QLineEdit *>(u"resourceName"_s)->setText(u"Drivers"_s);
    dialog->accept();
    QVERIFY(waitForIdle());
    QVERIFY(dialog->findChild<ErrorLine *>()->text().contains(u"needs a directory"));
    dialog->findChild<QLineEdit *>(u"resourceDirectory"_s)
        ->setText(QFileInfo(workspace.file(u"a.jar"_s, {})).path());
    dialog->accept();
    QVERIFY(waitForIdle());
    QCOMPARE(libraries->topLevelItemCount(), 1);
    QCOMPARE(libraries->topLevelItem(0)->text(0), u"a.jar"_s);
    workspace.file(u"b.jar"_s, {});
    act(u"refresh"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(libraries->topLevelItemCount(), 2);

    LibraryResource expected = service.resources().at(1);
    expected.loadsParentFirst = true;
    act(u"edit"_s);
    dialog = page.findChildren<QDialog *>().last();
    dialog->findChild<QCheckBox *>(u"resourceParentFirst"_s)->click();
    dialog->accept();
    QVERIFY(waitForIdle());
    QCOMPARE(service.resources(), withDefaultResource({expected}));

    act(u"remove"_s);
    page.findChild<MessageBar *>()->findChild<LinkButton *>()->click();
    QVERIFY(waitForIdle());
    QCOMPARE(service.resources().size(), size_t(1));
    QCOMPARE(libraries->topLevelItemCount(), 0);
}

void TestJavaPages::editsTheChannel()
{
    Workspace workspace;
    const Theme theme(*qApp);
    Engine &engine = workspace.engine();
    const auto imported = await(engine.channels().importXml(exampleChannel(freePort())));
    const LibraryResource drivers{
        u"d"_s, u"Drivers"_s, {}, QFileInfo(workspace.file(u"a.jar"_s, {})).path()};
    QVERIFY(await(
        engine.configuration().saveResources(withDefaultResource({drivers}), Unconditional())));
    const ChannelList channels(engine.channels(), engine.configuration());
    ChannelDocument document(engine.channels(),
                             *engine.channels().channelConfig(imported->channels.front()));
    SummaryView view(document, engine.messages(), engine.configuration(), channels);
    view.show();
    view.goTo(u"java"_s);
    const auto choice = [&view] {
        const auto *label = view.findChild<QLabel *>(u"javaChoice"_s);
        return waitForIdle() && label->isVisible() ? label->text().remove(u'\u200B') : QString();
    };
    QCOMPARE(choice(), u"Uses the built-in classes."_s);
    QVERIFY(document.edit(
        u"x"_s, [](PropertyTree &tree) { tree.set("deployScript", "javax.naming.Name"); }));
    QCOMPARE(choice(), u"Uses the JVM for the class javax.naming.Name."_s);
    QVERIFY(document.edit(u"x"_s,
                          [](PropertyTree &tree) { tree.set("deployScript", "com.example.Own"); }));
    QCOMPARE(choice(), u"com.example.Own is not available. See Problems."_s);

    auto *mode = view.findChild<QComboBox *>(u"javaMode"_s);
    QTest::keyClick(mode, Qt::Key_Down);
    QCOMPARE(document.channel().javaMode, JavaMode::BuiltIn);
    QCOMPARE(choice(), QString());
    document.undoStack()->undo();
    QCOMPARE(mode->currentText(), u"Automatic"_s);

    auto *resources = view.findChild<ChipRow *>(u"resources"_s);
    const PropertyTree before = document.tree();
    Q_EMIT resources->added(drivers.id);
    QCOMPARE(choice(), u"Uses the JVM for the libraries of Drivers."_s);
    // On OIE, each connector needs the resource itself, including those that are added later.
    PropertyTree grown = document.tree();
    const auto types = authoring::connectorTypes();
    addDestination(grown, u"New"_s,
                   *std::ranges::find(types, u"File Writer"_s, &ConnectorTypeInfo::transportName));
    QCOMPARE(writeProperties(grown).count("<string>Drivers<"),
             qsizetype(document.channel().destinations.size() + 3));
    Q_EMIT resources->removed(drivers.id);
    QVERIFY(document.tree() == before);
}

void TestJavaPages::savesPortabilityWarnings()
{
    Workspace workspace;
    const Theme theme(*qApp);
    Engine &engine = workspace.engine();
    SettingsPage page(engine.messages(), engine.configuration(), engine.storage());
    QVERIFY(waitForIdle());
    page.findChild<QCheckBox *>(u"portabilityWarnings"_s)->click();
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(!engine.configuration().workspaceSettings().portabilityWarnings);
}

MILLRACE_GUI_TEST(TestJavaPages)

} // namespace tst_java_pages

#include "tst_java_pages.moc"
