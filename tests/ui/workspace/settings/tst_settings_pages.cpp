// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Certificates, Configuration Map and Settings pages.
#include "engine/base/literals.h"
#include "engine/model/errors/warning_levels.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/key_location_line.h"
#include "ui/common/forms/metadata_columns.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/workspace/settings/certificates_page.h"
#include "ui/workspace/settings/configuration_model.h"
#include "ui/workspace/settings/configuration_page.h"
#include "ui/workspace/settings/settings_page.h"
#include "ui/workspace/settings/storage_panel.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTableView>
#include <QTableWidget>
#include <QToolButton>
#include <QTreeWidget>

namespace tst_settings_pages {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_SettingsPages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void createsImportsAndRemovesCertificates();
    void modelFollowsTheMap();
    void valuesAreAddedByKey();
    void editsAreUndone();
    void aClickSavesTheMap();
    void aKeyTwiceIsNotSaved();
    void importsAndExportsFiles();
    void showsExternalChanges();
    void settingsAreSaved();
    void mailServerIsSavedAndTested();
    void settingsAreUndone();
    void warningLevelsAreClonedAndReset();
    void newChannelsGetTheseColumns();
    void reportsInvalidScheduleAtField();
    void editsWhileSettingsAreSavedStay();
    void backsUpRestoresAndChecks();
    void editsWhileTheMapIsSavedStay();
    void thePrunerRunsNow();
    void everythingHasAName();

private:
    template<typename T>
    static T *find(const Page &page, const char *name)
    {
        return page.findChild<T *>(QLatin1String(name));
    }
    void show(Page &page);

    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<Workspace> m_workspace;
};

void tst_SettingsPages::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_theme = std::make_unique<Theme>(*qApp);
}

void tst_SettingsPages::cleanup()
{
    m_workspace.reset();
}

void tst_SettingsPages::show(Page &page)
{
    page.resize(900, 640);
    page.show();
    page.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&page));
}

void tst_SettingsPages::createsImportsAndRemovesCertificates()
{
    ConfigurationService &service = m_workspace->engine().configuration();
    CertificatesPage page(service);
    show(page);
    auto *table = find<QTreeWidget>(page, "certificateTable");
    QVERIFY(!find<QAction>(page, "certificates.remove")->isEnabled());

    find<QAction>(page, "certificates.create")->trigger();
    find<QLineEdit>(page, "certificateHosts")->setText(u"lab.test, a/b"_s);
    page.findChild<QDialog *>()->accept();
    QVERIFY(waitForIdle());
    QVERIFY(page.findChild<ErrorLine *>()->text().contains(u"a/b"_s));
    find<QLineEdit>(page, "certificateHosts")->setText(u"lab.test, ::1"_s);
    page.findChild<QDialog *>()->accept();
    QVERIFY(waitForIdle());
    QCOMPARE(table->topLevelItemCount(), 1);
    const CertificateInfo created = service.certificates().front();
    QCOMPARE(created.hosts, QStringList({u"lab.test"_s, u"::1"_s}));

    page.importFiles({m_workspace->file(u"partner.pem"_s, created.pem)});
    page.findChildren<QDialog *>().last()->accept();
    QVERIFY(waitForIdle());
    QCOMPARE(table->topLevelItemCount(), 2);
    QCOMPARE(table->topLevelItem(0)->text(3), u"Yes"_s);
    QCOMPARE(table->topLevelItem(1)->text(3), u"No"_s);

    find<QAction>(page, "certificates.remove")->trigger();
    QVERIFY(waitForIdle());
    QCOMPARE(table->topLevelItemCount(), 2);
    page.findChild<MessageBar *>()->findChild<LinkButton *>()->click();
    QVERIFY(waitForIdle());
    QCOMPARE(table->topLevelItemCount(), 1);
    QCOMPARE(table->topLevelItem(0)->text(0), u"partner"_s);
}

void tst_SettingsPages::modelFollowsTheMap()
{
    ConfigurationModel model;
    const QAbstractItemModelTester tester(&model,
                                          QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setMap({{u"a"_s, u"1"_s, {}}, {u"a"_s, u"2"_s, {}}});
    QCOMPARE(model.rowCount(), 2);
    QVERIFY(model.index(1, 0).data(Qt::ToolTipRole).toString().contains(u"must be unique"_s));
    model.setMap({{u"b"_s, u"1"_s, {}}});
    QCOMPARE(model.index(0, 0).data().toString(), u"b"_s);
    model.setMap({});
    QCOMPARE(model.rowCount(), 0);
}

void tst_SettingsPages::valuesAreAddedByKey()
{
    ConfigurationPage page(m_workspace->engine().configuration());
    show(page);
    QVERIFY(!page.isModified());
    QTest::mouseClick(find<QAbstractButton>(page, "emptyStateButton"), Qt::LeftButton);
    auto *table = find<QTableView>(page, "configurationTable");
    auto *editor = table->viewport()->findChild<QLineEdit *>();
    QVERIFY(editor);
    QTest::keyClicks(editor, u"host"_s);
    QTest::keyClick(editor, Qt::Key_Tab); // to the value, which opens too
    editor = table->viewport()->findChildren<QLineEdit *>().last();
    QTest::keyClicks(editor, u"lab.test"_s);
    QVERIFY(page.isModified());
    QVERIFY(m_workspace->engine().configuration().configurationMap().empty());
    page.save(); // what is being typed counts
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified());
    QCOMPARE(m_workspace->engine().configuration().configurationMap(),
             (ConfigurationMap{{u"host"_s, u"lab.test"_s, {}}}));
}

void tst_SettingsPages::editsAreUndone()
{
    QVERIFY(await(m_workspace->engine().configuration().saveConfigurationMap(
                      {{u"a"_s, u"1"_s, {}}, {u"b"_s, u"2"_s, {}}}, Unconditional()))
                .ok());
    ConfigurationPage page(m_workspace->engine().configuration());
    show(page);
    auto *table = find<QTableView>(page, "configurationTable");
    QCOMPARE(table->model()->rowCount(), 2);
    table->model()->setData(table->model()->index(0, 1), u"9"_s);
    table->selectRow(1);
    QTest::mouseClick(find<QToolButton>(page, "tool.configuration.remove"), Qt::LeftButton);
    QCOMPARE(table->model()->rowCount(), 1);
    QCOMPARE(table->model()->index(0, 1).data().toString(), u"9"_s);
    page.undoStack()->undo();
    QCOMPARE(table->model()->index(1, 0).data().toString(), u"b"_s);
    page.undoStack()->undo();
    QCOMPARE(table->model()->index(0, 1).data().toString(), u"1"_s);
    QVERIFY(!page.isModified());
}

void tst_SettingsPages::aClickSavesTheMap()
{
    QVERIFY(await(m_workspace->engine().configuration().saveConfigurationMap({{u"a"_s, u"1"_s, {}}},
                                                                             Unconditional()))
                .ok());
    ConfigurationPage page(m_workspace->engine().configuration());
    show(page);
    auto *save = find<QToolButton>(page, "configurationSave");
    QVERIFY(!save->isEnabled());
    auto *table = find<QTableView>(page, "configurationTable");
    table->model()->setData(table->model()->index(0, 1), u"9"_s);
    QTest::mouseClick(save, Qt::LeftButton);
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified() && !save->isEnabled());
    QCOMPARE(m_workspace->engine().configuration().configurationMap().front().value, u"9"_s);
}

void tst_SettingsPages::aKeyTwiceIsNotSaved()
{
    QVERIFY(await(m_workspace->engine().configuration().saveConfigurationMap(
                      {{u"a"_s, {}, {}}, {u"b"_s, {}, {}}}, Unconditional()))
                .ok());
    ConfigurationPage page(m_workspace->engine().configuration());
    show(page);
    auto *table = find<QTableView>(page, "configurationTable");
    table->model()->setData(table->model()->index(1, 0), u"a"_s);
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(page.findChild<MessageBar *>()->isVisible());
    QVERIFY(page.findChild<MessageBar *>()->text().contains(u"twice"_s));
    QVERIFY(page.isModified());
    table->model()->setData(table->model()->index(1, 0), u"c"_s);
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified());
    QVERIFY(!page.findChild<MessageBar *>()->isVisible());
}

void tst_SettingsPages::importsAndExportsFiles()
{
    ConfigurationPage page(m_workspace->engine().configuration());
    show(page);
    QVERIFY(page.importText("# the lab\nhost = lab.test\n").isEmpty());
    auto *table = find<QTableView>(page, "configurationTable");
    QCOMPARE(table->model()->index(0, 2).data().toString(), u"the lab"_s);
    QVERIFY(page.isModified());
    const QString out = m_workspace->file(u"out.properties"_s, {});
    page.exportFile(out);
    QFile file(out);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), QByteArray("# the lab\nhost = lab.test\n"));
    QVERIFY(page.importText("x=\\uZZZZ").contains(u"Line 1"_s));
    page.exportFile(u"/nowhere/at/all"_s);
    QVERIFY(std::ranges::any_of(page.findChildren<MessageBar *>(), [](const MessageBar *bar) {
        return bar->text().contains(u"was not exported"_s);
    }));
}

void tst_SettingsPages::showsExternalChanges()
{
    ConfigurationPage page(m_workspace->engine().configuration());
    show(page);
    auto *table = find<QTableView>(page, "configurationTable");
    QVERIFY(await(m_workspace->engine().configuration().saveConfigurationMap({{u"a"_s, {}, {}}},
                                                                             Unconditional()))
                .ok());
    QVERIFY(waitForIdle());
    QCOMPARE(table->model()->rowCount(), 1);
    // But nothing of one's own is lost.
    table->model()->setData(table->model()->index(0, 1), u"mine"_s);
    QSignalSpy changed(&m_workspace->engine().configuration(),
                       &ConfigurationService::workspaceChanged);
    QVERIFY(await(m_workspace->engine().configuration().saveConfigurationMap({{u"b"_s, {}, {}}},
                                                                             Unconditional()))
                .ok());
    QVERIFY(waitForIdle());
    QVERIFY(!changed.isEmpty());
    QCOMPARE(table->model()->index(0, 1).data().toString(), u"mine"_s);
}

void tst_SettingsPages::mailServerIsSavedAndTested()
{
    Engine &engine = m_workspace->engine();
    SettingsPage page(engine.messages(), engine.configuration(), engine.storage());
    show(page);
    QVERIFY(waitForIdle());
    find<QPushButton>(page, "sendTestEmail")->click();
    QVERIFY(waitForIdle());
    QVERIFY(page.findChild<MessageBar *>(QString(), Qt::FindDirectChildrenOnly)->isVisible());

    QVERIFY(!find<QLineEdit>(page, "smtpPassword")->isEnabled());
    find<QCheckBox>(page, "smtpAuth")->click();
    QTest::keyClicks(find<QLineEdit>(page, "smtpPassword"), u"secret"_s);
    find<QComboBox>(page, "smtpSecure")->setCurrentIndex(1);
    QVERIFY(!find<QLineEdit>(page, "smtpOAuthClientSecret")->isEnabled());
    find<QCheckBox>(page, "smtpOAuth")->click();
    QVERIFY(!find<QLineEdit>(page, "smtpPassword")->isEnabled());
    QTest::keyClicks(find<QLineEdit>(page, "smtpOAuthClientSecret"), u"other"_s);
    page.save();
    QVERIFY(waitForIdle());
    const WorkspaceSettings saved = engine.configuration().workspaceSettings();
    QVERIFY(saved.smtpAuth);
    QCOMPARE(saved.smtpPassword, u"secret"_s);
    QCOMPARE(saved.smtpSecure, u"tls"_s);
    QVERIFY(saved.usesSmtpOAuth());
    QCOMPARE(saved.smtpOAuthClientSecret, u"other"_s);
}

void tst_SettingsPages::settingsAreSaved()
{
    SettingsPage page(m_workspace->engine().messages(), m_workspace->engine().configuration(),
                      m_workspace->engine().storage());
    show(page);
    QVERIFY(waitForIdle());
    QVERIFY(!find<QLineEdit>(page, "prunerSchedule")->text().isEmpty());
    QVERIFY(!page.isModified());
    QTest::mouseClick(find<QCheckBox>(page, "scriptNetwork"), Qt::LeftButton, {}, {8, 8});
    auto *seconds = find<QSpinBox>(page, "scriptSeconds");
    seconds->setFocus();
    seconds->selectAll();
    QTest::keyClicks(seconds, u"45"_s);
    QTest::keyClick(seconds, Qt::Key_Tab);
    QTest::mouseClick(find<QCheckBox>(page, "prunerEnabled"), Qt::LeftButton, {}, {8, 8});
    QVERIFY(page.isModified());
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified());
    QVERIFY(!m_workspace->engine().configuration().workspaceSettings().scriptsMayUseNetwork);
    QCOMPARE(m_workspace->engine().configuration().workspaceSettings().scriptSeconds, 45);
    QVERIFY(await(m_workspace->engine().messages().prunerSettings())->enabled);
}

void tst_SettingsPages::warningLevelsAreClonedAndReset()
{
    Engine &engine = m_workspace->engine();
    ChannelList channels(engine.channels(), engine.configuration());
    ChannelMaker maker(engine.channels(), engine.deployment(), engine.messages(),
                       engine.configuration(), engine.services().publisher, channels);
    const auto templates = channelTemplates();
    const auto blank = std::ranges::find_if(templates, &ChannelTemplate::isBlank);
    maker.makeFromTemplate(int(blank - templates.begin()), {u"Strict"_s, 0, {}});
    QVERIFY(waitForIdle());

    const ChannelId id = channels.idOf(u"Strict"_s);
    WorkspaceSettings settings = engine.configuration().workspaceSettings();
    settings.warningLevels = withLevel({}, id, "invalid-template-text", DiagnosticLevel::Fail);
    QVERIFY(await(engine.configuration().saveWorkspaceSettings(settings, Unconditional())));
    maker.clone(id);
    QVERIFY(waitForIdle());

    SettingsPage page(engine.messages(), engine.configuration(), engine.storage());
    page.setChannels(channels);
    show(page);
    auto *list = find<QTreeWidget>(page, "warningLevels");
    QCOMPARE(list->topLevelItemCount(), 2);
    ui::test::keepScreen(page, u"settings-warning-levels"_s);

    list->setCurrentItem(list->findItems(u"Strict copy"_s, Qt::MatchExactly, 2).value(0));
    find<QPushButton>(page, "resetWarningLevel")->click();

    // A level that is set in the meantime is not overwritten.
    WorkspaceSettings elsewhere = engine.configuration().workspaceSettings();
    for (QString *levels : {&elsewhere.warningLevels, &settings.warningLevels})
        *levels = withLevel(*levels, {}, "empty-message", DiagnosticLevel::Off);
    QVERIFY(await(engine.configuration().saveWorkspaceSettings(elsewhere, Unconditional())));
    QVERIFY(waitForIdle());
    page.save();
    QVERIFY(waitForIdle());
    QCOMPARE(engine.configuration().workspaceSettings().warningLevels, elsewhere.warningLevels);
    find<QPushButton>(page, "confirmFailLevel")->click();
    QVERIFY(waitForIdle());
    QCOMPARE(engine.configuration().workspaceSettings().warningLevels, settings.warningLevels);
}

// Corresponds to a server setting in OIE.
void tst_SettingsPages::newChannelsGetTheseColumns()
{
    Engine &engine = m_workspace->engine();
    SettingsPage page(engine.messages(), engine.configuration(), engine.storage());
    show(page);
    auto *columns = page.findChild<MetaDataColumnsTable *>();
    QCOMPARE(columns->columns().size(), size_t(2));
    QTest::mouseClick(find<LinkButton>(page, "addMetaDataColumn"), Qt::LeftButton);
    QTest::keyClicks(columns->table()->viewport()->findChild<QLineEdit *>(), u"mrn"_s);
    QTest::keyClick(columns->table()->viewport()->findChild<QLineEdit *>(), Qt::Key_Return);
    QVERIFY(waitForIdle());
    QCOMPARE(columns->columns().size(), size_t(3));
    columns->table()->item(2, 2)->setText(u"mrn"_s);
    QVERIFY(page.isModified());
    const MetaDataColumn mrn{u"MRN"_s, MetaDataColumnType::String, u"mrn"_s};
    QCOMPARE(columns->columns().back(), mrn);
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified());
    QCOMPARE(engine.configuration().workspaceSettings().newChannelColumns.back(), mrn);

    ChannelList channels(engine.channels(), engine.configuration());
    ChannelMaker maker(engine.channels(), engine.deployment(), engine.messages(),
                       engine.configuration(), engine.services().publisher, channels);
    QSignalSpy made(&maker, &ChannelMaker::editable);
    const auto templates = channelTemplates();
    const auto blank = std::find_if(templates.begin(), templates.end(),
                                    [](const ChannelTemplate &one) { return one.isBlank; });
    maker.makeFromTemplate(int(blank - templates.begin()), {u"Fresh"_s, 0, {}});
    QVERIFY(waitForIdle());
    QCOMPARE(made.count(), 1);
    const auto channel = engine.channels().channelConfig(made[0][0].toString());
    QVERIFY(channel.ok());
    QCOMPARE(channel->metaDataColumns,
             engine.configuration().workspaceSettings().newChannelColumns);

    // Backups store it in the same element as OIE.
    const auto backup = await(engine.configuration().exportWorkspace());
    QVERIFY(backup.ok() && backup->contains("<defaultMetaDataColumns>")
            && backup->contains("<name>MRN</name>"));
    // An empty list is valid. A duplicate name is reported.
    columns->table()->item(2, 0)->setText(u"type"_s);
    QVERIFY(page.findChild<ErrorLine *>(u"metaDataColumnsProblem"_s)->isVisible());
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(page.findChild<MessageBar *>()->kind() == MessageBar::Kind::Error);
    QCOMPARE(engine.configuration().workspaceSettings().newChannelColumns.back(), mrn);
}

void tst_SettingsPages::settingsAreUndone()
{
    SettingsPage page(m_workspace->engine().messages(), m_workspace->engine().configuration(),
                      m_workspace->engine().storage());
    show(page);
    QVERIFY(waitForIdle());
    QVERIFY(!find<QLineEdit>(page, "prunerSchedule")->text().isEmpty());
    auto *files = find<QCheckBox>(page, "scriptFiles");
    QVERIFY(files->isChecked());
    QTest::mouseClick(files, Qt::LeftButton, {}, {8, 8});
    QTest::mouseClick(find<QCheckBox>(page, "prunerArchives"), Qt::LeftButton, {}, {8, 8});
    QVERIFY(find<QLineEdit>(page, "prunerFolder")->isEnabled());
    QTest::keyClicks(find<QLineEdit>(page, "prunerFolder"), u"/arch"_s);
    QCOMPARE(page.undoStack()->count(), 3); // typing is one step
    page.undoStack()->undo();
    QCOMPARE(find<QLineEdit>(page, "prunerFolder")->text(), QString());
    page.undoStack()->undo();
    page.undoStack()->undo();
    QVERIFY(files->isChecked());
    QVERIFY(!page.isModified());
}

void tst_SettingsPages::reportsInvalidScheduleAtField()
{
    SettingsPage page(m_workspace->engine().messages(), m_workspace->engine().configuration(),
                      m_workspace->engine().storage());
    show(page);
    auto *schedule = find<QLineEdit>(page, "prunerSchedule");
    QVERIFY(waitForIdle());
    QVERIFY(!schedule->text().isEmpty());
    QTest::mouseClick(find<QCheckBox>(page, "prunerEnabled"), Qt::LeftButton, {}, {8, 8});
    schedule->selectAll();
    QTest::keyClicks(schedule, u"every day"_s);
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(find<ErrorLine>(page, "prunerProblem")->isVisible());
    QVERIFY(schedule->property("invalid").toBool());
    QVERIFY(page.isModified());
    schedule->selectAll();
    QTest::keyClicks(schedule, u"0 0 3 * * ?"_s);
    QVERIFY(!find<ErrorLine>(page, "prunerProblem")->isVisible()); // cleared on each key
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified());
}

void tst_SettingsPages::editsWhileSettingsAreSavedStay()
{
    SettingsPage page(m_workspace->engine().messages(), m_workspace->engine().configuration(),
                      m_workspace->engine().storage());
    show(page);
    QVERIFY(waitForIdle());
    QVERIFY(!find<QLineEdit>(page, "prunerSchedule")->text().isEmpty());
    auto *programs = find<QCheckBox>(page, "scriptPrograms");
    const bool before = programs->isChecked();
    find<QSpinBox>(page, "scriptSeconds")->setValue(45);
    page.save();
    QTest::mouseClick(programs, Qt::LeftButton, {}, {8, 8});
    const PrunerSettings pruner = *await(m_workspace->engine().messages().prunerSettings());
    QVERIFY(await(m_workspace->engine().messages().setPrunerSettings(pruner, Unconditional()))
                .ok()); // behind the page's own
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().configuration().workspaceSettings().scriptSeconds, 45);
    QCOMPARE(m_workspace->engine().configuration().workspaceSettings().scriptsMayRunPrograms,
             before);
    QVERIFY(page.isModified());
    QCOMPARE(programs->isChecked(), !before);
    page.undoStack()->undo(); // what undo leads to was not saved either
    page.undoStack()->undo();
    QVERIFY(page.isModified());
    page.undoStack()->redo();
    page.undoStack()->redo();
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified());
    QCOMPARE(m_workspace->engine().configuration().workspaceSettings().scriptsMayRunPrograms,
             !before);
    // A save asked for while one is under way comes after it.
    find<QSpinBox>(page, "scriptSeconds")->setValue(46);
    page.save();
    find<QSpinBox>(page, "scriptSeconds")->setValue(47);
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified());
    QCOMPARE(m_workspace->engine().configuration().workspaceSettings().scriptSeconds, 47);
}

void tst_SettingsPages::backsUpRestoresAndChecks()
{
    const QTemporaryDir folder;
    const QString backup = folder.filePath(u"backup"_s);
    const QString restored = folder.filePath(u"restored"_s);
    const QString key = folder.filePath(u"key"_s);
    StoragePanel panel(m_workspace->engine().storage());
    const auto reports =
        [bar = panel.findChild<MessageBar *>(u"storageResult"_s)](const QString &text) {
            return waitForIdle() && bar->text().contains(text);
        };
    panel.findChild<QPushButton *>(u"checkWorkspace"_s)->click();
    QVERIFY(reports(u"No damage"_s));
    panel.backUp(backup, BackupKey::Included);
    QVERIFY(reports(u"includes the key"_s));
    panel.restore(backup, m_workspace->engine().dataDir());
    QVERIFY(reports(u"is not empty"_s));
    panel.restore(backup, restored);
    QVERIFY(reports(u"Restored"_s));
    QVERIFY(panel.findChild<QLabel *>(u"keyLocation"_s)->text().contains(u"millrace.key"_s));
    panel.findChild<KeyLocationLine *>()->exportKey(key);
    QVERIFY(waitForIdle());
    QVERIFY(panel.findChild<MessageBar *>(u"keyExportResult"_s)->text().contains(u"Exported"_s));
    QVERIFY(Engine::open(
                {.dataDir = restored, .access = EngineOptions::Access::ReadOnly, .keyFile = key})
                .ok());
}

// After an undo and a different edit, the stack index is the same but the map differs.
void tst_SettingsPages::editsWhileTheMapIsSavedStay()
{
    ConfigurationPage page(m_workspace->engine().configuration());
    show(page);
    QVERIFY(page.importText("a=1\n").isEmpty());
    const ConfigurationMap saved{{u"a"_s, u"1"_s, {}}};
    page.save();
    page.undoStack()->undo();
    QVERIFY(page.importText("b=2\n").isEmpty());
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().configuration().configurationMap(), saved);
    QVERIFY(
        await(m_workspace->engine().configuration().saveConfigurationMap(saved, Unconditional()))
            .ok()); // behind the page's own
    QVERIFY(page.isModified());
    auto *table = find<QTableView>(page, "configurationTable");
    QCOMPARE(table->model()->rowCount(), 1);
    QCOMPARE(table->model()->index(0, 0).data().toString(), u"b"_s);
    page.save();
    QVERIFY(waitForIdle());
    QVERIFY(!page.isModified());
    QCOMPARE(m_workspace->engine().configuration().configurationMap(),
             (ConfigurationMap{{u"b"_s, u"2"_s, {}}}));
}

void tst_SettingsPages::thePrunerRunsNow()
{
    SettingsPage page(m_workspace->engine().messages(), m_workspace->engine().configuration(),
                      m_workspace->engine().storage());
    show(page);
    auto *button = find<QPushButton>(page, "pruneNow");
    QTest::mouseClick(button, Qt::LeftButton);
    QVERIFY(waitForIdle());
    QVERIFY(button->isEnabled());
    QVERIFY2(find<QLabel>(page, "pruneReport")->text().contains(u"Nothing to do"_s),
             qPrintable(find<QLabel>(page, "pruneReport")->text()));
}

void tst_SettingsPages::everythingHasAName()
{
    ConfigurationPage map(m_workspace->engine().configuration());
    SettingsPage settings(m_workspace->engine().messages(), m_workspace->engine().configuration(),
                          m_workspace->engine().storage());
    QStringList nameless;
    for (const Page *page : {static_cast<Page *>(&map), static_cast<Page *>(&settings)}) {
        for (const QWidget *widget : page->findChildren<QWidget *>()) {
            const bool isInteractive = (widget->focusPolicy() & Qt::TabFocus)
                && !widget->objectName().startsWith(QLatin1String("qt_"))
                && !widget->inherits("QComboBoxListView");
            const bool isNamed = !widget->accessibleName().isEmpty()
                || qobject_cast<const QPushButton *>(widget);
            if (isInteractive && (widget->objectName().isEmpty() || !isNamed)
                && !qobject_cast<const QLineEdit *>(widget->parentWidget()))
                nameless << u"%1 '%2'"_s.arg(QLatin1String(widget->metaObject()->className()),
                                             widget->objectName());
        }
    }
    nameless.removeIf([](const QString &name) {
        return name.startsWith(QLatin1String("QScrollArea"))
            || name.startsWith(QLatin1String("MessageBar"));
    });
    QCOMPARE(nameless, QStringList());
}

MILLRACE_GUI_TEST(tst_SettingsPages)

} // namespace tst_settings_pages

#include "tst_settings_pages.moc"
