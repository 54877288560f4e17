// SPDX-License-Identifier: GPL-3.0-or-later
// Tests groups, tags and pages in the workspace tree, using the mouse, keyboard and drag and drop.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/shell/dialogs/tags_dialog.h"
#include "ui/shell/workspace_pane.h"
#include "ui/shell/workspace_tree.h"

#include <QAbstractButton>
#include <QAbstractItemModelTester>
#include <QDropEvent>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>
#include <QSignalSpy>

namespace tst_workspace_pane {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_WorkspacePane : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void followsRowByRow();
    void namesNewGroupInline();
    void renamesInline();
    void dialogShowsNoTagsNotice();
    void closedWhileAGroupIsNamed();
    void namesDoNotRevertDuringSave();
    void aNameTwiceIsRefused();
    void channelsAreDraggedToGroups();
    void menuMovesAndTags();
    void tagsHaveNamesAndColours();
    void tagsChangedMeanwhileStay();
    void aGroupIsDeletedWithoutItsChannels();
    void filterFindsNamesTagsAndGroups();
    void otherListsGetGroupsAndTags();
    void groupActsOnItsChannels();

private:
    ChannelId import(const QString &name);
    QModelIndex row(const QString &name) const;
    QString parentOf(const QString &name) const { return row(name).parent().data().toString(); }
    void drop(const std::vector<ChannelId> &channels, const QPoint &position);
    QAction *menuAction(QMenu *menu, const QString &text) const;

    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<ChannelList> m_channels;
    std::unique_ptr<ChannelCommands> m_commands;
    std::unique_ptr<WorkspacePane> m_pane;
};

void tst_WorkspacePane::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_theme = std::make_unique<Theme>(*qApp);
    m_channels = std::make_unique<ChannelList>(m_workspace->engine().channels(),
                                               m_workspace->engine().configuration());
    m_commands = std::make_unique<ChannelCommands>(m_workspace->engine().channels(),
                                                   m_workspace->engine().deployment(),
                                                   m_workspace->engine().messages(), *m_channels);
    m_pane = std::make_unique<WorkspacePane>(*m_channels, *m_commands);
    m_pane->resize(260, 500);
    m_pane->show();
    m_pane->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_pane.get()));
}

void tst_WorkspacePane::cleanup()
{
    m_pane.reset();
    m_commands.reset();
    m_channels.reset();
    m_workspace.reset();
}

ChannelId tst_WorkspacePane::import(const QString &name)
{
    const Result<ImportOutcome> outcome = await(m_workspace->engine().channels().importXml(
        fillTemplate(channelTemplates()[1], {name, freePort(), {}})));
    const ChannelId id = outcome.ok() ? outcome->channels.front() : ChannelId();
    [&] {
        QVERIFY(waitForIdle());
        QVERIFY(m_channels->find(id));
    }(); // The engine has sent its notification.
    return id;
}

QModelIndex tst_WorkspacePane::row(const QString &name) const
{
    const QAbstractItemModel *model = m_pane->view()->model();
    const QModelIndexList found = model->match(model->index(0, 0), Qt::DisplayRole, name, 1,
                                               Qt::MatchExactly | Qt::MatchRecursive);
    return found.isEmpty() ? QModelIndex() : found.first();
}

// As the end of a drag comes to the tree.
void tst_WorkspacePane::drop(const std::vector<ChannelId> &channels, const QPoint &position)
{
    const std::unique_ptr<QMimeData> mime(WorkspaceTree::mimeOf(channels));
    QDragEnterEvent enter(position, Qt::MoveAction, mime.get(), Qt::LeftButton, {});
    QCoreApplication::sendEvent(m_pane->view()->viewport(), &enter);
    QVERIFY(enter.isAccepted());
    QDragMoveEvent move(position, Qt::MoveAction, mime.get(), Qt::LeftButton, {});
    QCoreApplication::sendEvent(m_pane->view()->viewport(), &move);
    QDropEvent event(position, Qt::MoveAction, mime.get(), Qt::LeftButton, {});
    QCoreApplication::sendEvent(m_pane->view()->viewport(), &event);
}

QAction *tst_WorkspacePane::menuAction(QMenu *menu, const QString &text) const
{
    for (QAction *action : menu->actions()) {
        if (action->text() == text)
            return action;
        if (QMenu *below = action->menu()) {
            if (QAction *found = menuAction(below, text))
                return found;
        }
    }
    return nullptr;
}

void tst_WorkspacePane::followsRowByRow()
{
    WorkspaceModel model(*m_channels);
    const QAbstractItemModelTester tester(&model,
                                          QAbstractItemModelTester::FailureReportingMode::QtTest);
    QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
    const ChannelId lab = import(u"Lab in"_s);
    QVERIFY(model.findChannel(lab));
    m_channels->saveGroups({{u"g"_s, u"Laboratory"_s, {}, 1, {lab}}});
    QCOMPARE(model.findChannel(lab)->parent(), model.findGroup(u"g"_s));
    QCOMPARE(model.findGroup(u"g"_s)->data(WorkspaceModel::CountRole).toInt(), 1);
    QVERIFY(await(m_workspace->engine().channels().removeChannel(lab)).ok());
    QVERIFY(waitForIdle());
    QVERIFY(!model.findChannel(lab));
    QCOMPARE(model.findGroup(u"g"_s)->data(WorkspaceModel::CountRole).toInt(), 0);
    QCOMPARE(reset.count(), 0);
}

void tst_WorkspacePane::namesNewGroupInline()
{
    m_pane->newGroupAction()->trigger();
    QVERIFY(waitForIdle());
    QVERIFY(m_pane->findChild<QLineEdit *>(u"groupName"_s));
    auto *editor = m_pane->findChild<QLineEdit *>(u"groupName"_s);
    editor->selectAll();
    QTest::keyClicks(editor, u"Admissions"_s);
    QTest::keyClick(editor, Qt::Key_Return);
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().configuration().channelGroups().size(), size_t(1));
    QCOMPARE(m_workspace->engine().configuration().channelGroups()[0].name, u"Admissions"_s);
    // And by F2.
    m_pane->view()->setCurrentIndex(row(u"Admissions"_s));
    m_pane->view()->setFocus();
    QTest::keyClick(m_pane->view(), Qt::Key_F2);
    QVERIFY(waitForIdle());
    QVERIFY(m_pane->findChild<QLineEdit *>(u"groupName"_s));
    editor = m_pane->findChild<QLineEdit *>(u"groupName"_s);
    editor->selectAll();
    QTest::keyClicks(editor, u"Wards"_s);
    QTest::keyClick(editor, Qt::Key_Return);
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().configuration().channelGroups()[0].name, u"Wards"_s);
}

// The editor covers the old name completely.
void tst_WorkspacePane::renamesInline()
{
    m_channels->saveGroups({{u"g"_s, u"Admissions and more"_s, {}, 1, {}}});
    QVERIFY(waitForIdle());
    QVERIFY(row(u"Admissions and more"_s).isValid());
    m_pane->view()->setCurrentIndex(row(u"Admissions and more"_s));
    m_pane->view()->setFocus();
    QTest::keyClick(m_pane->view(), Qt::Key_F2);
    QVERIFY(waitForIdle());
    QVERIFY(m_pane->findChild<QLineEdit *>(u"groupName"_s));
    auto *editor = m_pane->findChild<QLineEdit *>(u"groupName"_s);
    const QRect row = m_pane->view()->visualRect(m_pane->view()->currentIndex());
    keepScreen(*m_pane, u"rename"_s);
    QVERIFY(editor->x() >= row.x() + 20); // the icon stays in sight
    QVERIFY(row.contains(editor->geometry()));
    QVERIFY(editor->width() > row.width() / 2);
    editor->clear();
    const QImage seen = m_pane->view()->viewport()->grab(editor->geometry()).toImage();
    QVERIFY(seen.width() > 80);
    QTest::keyClick(editor, Qt::Key_Escape);
    // Behind the caret, and between the frame's lines.
    const QRgb ground = seen.pixel(seen.width() / 2, seen.height() / 4);
    for (int x = 20; x < seen.width() - 8; ++x) {
        for (int y = 5; y < seen.height() - 5; ++y)
            QCOMPARE(seen.pixel(x, y), ground);
    }
}

void tst_WorkspacePane::dialogShowsNoTagsNotice()
{
    TagsDialog dialog({});
    dialog.show();
    const auto *empty = dialog.findChild<QLabel *>(u"tagsEmpty"_s);
    auto *remove = dialog.findChild<QAbstractButton *>(u"tagsDelete"_s);
    QVERIFY(empty->isVisible());
    QVERIFY(!remove->isEnabled());
    keepScreen(dialog, u"tags-empty"_s);
    QTest::mouseClick(dialog.findChild<QAbstractButton *>(u"tagsNew"_s), Qt::LeftButton);
    QVERIFY(!empty->isVisible());
    QTest::mouseClick(remove, Qt::LeftButton);
    QVERIFY(empty->isVisible());
    QVERIFY(!remove->isEnabled());
}

void tst_WorkspacePane::closedWhileAGroupIsNamed()
{
    m_channels->saveGroups({{u"g"_s, u"Admissions"_s, {}, 1, {}}});
    QVERIFY(waitForIdle());
    QVERIFY(row(u"Admissions"_s).isValid());
    m_pane->view()->setCurrentIndex(row(u"Admissions"_s));
    m_pane->view()->setFocus();
    QTest::keyClick(m_pane->view(), Qt::Key_F2);
    QVERIFY(waitForIdle());
    QVERIFY(m_pane->findChild<QLineEdit *>(u"groupName"_s));
    QTest::keyClicks(m_pane->findChild<QLineEdit *>(u"groupName"_s), u"x"_s);
    m_pane.reset();
    QCOMPARE(m_channels->groups().front().name, u"Admissions"_s);
}

// Saved one after the other: the answer to the first comes when the second was shown already.
void tst_WorkspacePane::namesDoNotRevertDuringSave()
{
    const auto groupNamed = [](const QString &name) {
        return ChannelGroup{u"g"_s, name, {}, 1, {}};
    };
    m_channels->saveGroups({groupNamed(u"0"_s)});
    QStringList shown;
    QObject context; // as long as the list
    connect(m_channels.get(), &ChannelList::groupsOrTagsChanged, &context,
            [this, &shown] { shown << m_channels->groups().front().name; });
    QStringList wanted;
    for (int number = 1; number <= 20; ++number) {
        wanted << QString::number(number);
        m_channels->saveGroups({groupNamed(wanted.back())});
    }
    const auto isStored = [this] {
        const std::vector<ChannelGroup> stored =
            m_workspace->engine().configuration().channelGroups();
        return !stored.empty() && stored.front().name == QLatin1String("20");
    };
    QVERIFY(waitForIdle());
    QVERIFY(isStored());
    QVERIFY(await(m_workspace->engine().messages().prunerSettings()).ok()); // a while longer
    shown.removeDuplicates(); // the engine's answer adds a revision to the last
    QCOMPARE(shown, wanted);
}

void tst_WorkspacePane::aNameTwiceIsRefused()
{
    QSignalSpy failed(m_channels.get(), &ChannelList::failed);
    m_channels->saveGroups({{u"a"_s, u"A"_s, {}, 1, {}}, {u"b"_s, u"B"_s, {}, 1, {}}});
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().configuration().channelGroups().size(), size_t(2));
    m_pane->view()->model()->setData(row(u"B"_s), u"A"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(failed.count(), 1);
    QVERIFY(row(u"B"_s).isValid()); // it has its name again
}

void tst_WorkspacePane::channelsAreDraggedToGroups()
{
    const ChannelId one = import(u"One"_s);
    const ChannelId two = import(u"Two"_s);
    m_channels->saveGroups({{u"g"_s, u"Group"_s, {}, 1, {}}});
    drop({one}, m_pane->view()->visualRect(row(u"Group"_s)).center());
    QCOMPARE(parentOf(u"One"_s), u"Group"_s);
    QVERIFY(m_pane->view()->isExpanded(row(u"Group"_s)));
    drop({two}, m_pane->view()->visualRect(row(u"One"_s)).center()); // onto a channel:
                                                                     // to its group
    QCOMPARE(parentOf(u"Two"_s), u"Group"_s);
    QVERIFY(waitForIdle());
    QVERIFY(m_workspace->engine().configuration().channelGroups().size() == 1
            && m_workspace->engine().configuration().channelGroups()[0].channels.size() == 2);
    drop({one}, {20, m_pane->view()->viewport()->height() - 5}); // below all: out of its group
    QVERIFY(parentOf(u"One"_s).isEmpty());
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().configuration().channelGroups()[0].channels,
             std::vector<ChannelId>{two});
}

void tst_WorkspacePane::menuMovesAndTags()
{
    const ChannelId one = import(u"One"_s);
    m_channels->saveGroups({{u"g"_s, u"Group"_s, {}, 1, {}}});
    QTest::mouseClick(m_pane->view()->viewport(), Qt::LeftButton, {},
                      m_pane->view()->visualRect(row(u"One"_s)).center());
    QMenu menu;
    m_pane->fillMenu(&menu, row(u"One"_s));
    for (int at = 0; at < ChannelCommands::commandCount; ++at) {
        const auto command = ChannelCommands::Command(at);
        const bool usesSelection = command != ChannelCommands::Command::DeployAll
            && command != ChannelCommands::Command::RedeployAll;
        QCOMPARE(menu.actions().contains(m_commands->action(command)), usesSelection);
    }
    menuAction(&menu, u"Group"_s)->trigger();
    QCOMPARE(parentOf(u"One"_s), u"Group"_s);
    menuAction(&menu, u"New tag…"_s)->trigger();
    QVERIFY(waitForIdle());
    QVERIFY(m_pane->findChild<QInputDialog *>(u"newTag"_s));
    auto *dialog = m_pane->findChild<QInputDialog *>(u"newTag"_s);
    dialog->setTextValue(u"Urgent"_s);
    dialog->accept();
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().configuration().channelTags().size(), size_t(1));
    QVERIFY(m_workspace->engine().configuration().channelTags()[0].channels.contains(one));
    QMenu again;
    m_pane->fillMenu(&again, row(u"One"_s));
    QAction *tag = menuAction(&again, u"Urgent"_s);
    QVERIFY(tag->isChecked());
    tag->trigger();
    QVERIFY(waitForIdle());
    QVERIFY(m_workspace->engine().configuration().channelTags()[0].channels.empty());
}

// The dialog had put all back to what they were when it was opened.
void tst_WorkspacePane::tagsChangedMeanwhileStay()
{
    const ChannelId one = import(u"One"_s);
    const auto tag = [](const char *id, const char *name, const TagColor &color,
                        std::set<ChannelId> channels = {}) {
        return ChannelTag{QLatin1String(id), QLatin1String(name), color, std::move(channels)};
    };
    m_channels->saveTags({tag("t1", "Alpha", {1, 1, 1}), tag("t2", "Beta", {2, 2, 2}),
                          tag("t3", "Gamma", {3, 3, 3}), tag("t4", "Zeta", {4, 4, 4})});
    m_pane->editTagsAction()->trigger();
    auto *dialog = m_pane->findChild<TagsDialog *>();
    auto *list = dialog->findChild<QListWidget *>(u"tagsList"_s);
    auto *name = dialog->findChild<QLineEdit *>(u"tagName"_s);
    auto *save = dialog->findChild<QPushButton *>(u"tagsSave"_s);
    QTest::mouseClick(dialog->findChild<QAbstractButton *>(u"tagsNew"_s), Qt::LeftButton);
    list->setCurrentRow(3);
    QTest::mouseClick(dialog->findChild<QAbstractButton *>(u"tagsDelete"_s), Qt::LeftButton);
    list->setCurrentRow(1);
    name->setFocus();
    name->selectAll();
    QTest::keyClicks(name, u"Mine"_s);
    // Meanwhile: a channel has Beta, Alpha has another name and colour, Gamma is gone, and there is
    // one more.
    m_channels->saveTags({tag("t1", "Other", {9, 9, 9}), tag("t2", "Beta", {8, 8, 8}, {one}),
                          tag("t4", "Zeta", {4, 4, 4}), tag("t5", "Mine", {5, 5, 5})});
    QCOMPARE(list->count(), 4);
    QCOMPARE(list->currentItem()->text(), u"Mine"_s);
    QCOMPARE(name->text(), u"Mine"_s);
    QVERIFY2(!save->isEnabled(), "its name is another's now");
    QVERIFY(dialog->findChild<ErrorLine *>(u"tagProblem"_s)->isVisible());
    name->selectAll();
    QTest::keyClicks(name, u"Ours"_s);
    QTest::mouseClick(save, Qt::LeftButton);
    const std::vector<ChannelTag> &tags = m_channels->tags();
    QCOMPARE(tags.size(), size_t(4));
    QCOMPARE(tags[0], tag("t5", "Mine", {5, 5, 5}));
    QCOMPARE(tags[1].name, u"New tag"_s);
    QCOMPARE(tags[2], tag("t1", "Other", {9, 9, 9}));
    QCOMPARE(tags[3], tag("t2", "Ours", {8, 8, 8}, {one}));
}

// OIE's colors.
void tst_WorkspacePane::tagsHaveNamesAndColours()
{
    const ChannelId one = import(u"One"_s);
    m_channels->saveTags(
        {{u"t1"_s, u"Live"_s, {46, 125, 180}, {one}}, {u"t2"_s, u"Test"_s, {1, 2, 3}, {}}});
    m_pane->editTagsAction()->trigger();
    auto *dialog = m_pane->findChild<TagsDialog *>();
    QVERIFY(dialog && dialog->isVisible());
    auto *list = dialog->findChild<QListWidget *>(u"tagsList"_s);
    QCOMPARE(list->count(), 2);
    QCOMPARE(list->currentItem()->text(), u"Live"_s);
    QVERIFY(dialog->findChild<QAbstractButton *>(u"tagColour0"_s)->isChecked());
    auto *red = dialog->findChild<QAbstractButton *>(u"tagColour7"_s);
    QCOMPARE(red->accessibleName(), u"Red"_s);
    QTest::mouseClick(red, Qt::LeftButton);
    QVERIFY(red->isChecked());
    // A duplicate name is reported and not saved.
    auto *name = dialog->findChild<QLineEdit *>(u"tagName"_s);
    auto *save = dialog->findChild<QPushButton *>(u"tagsSave"_s);
    name->setFocus();
    name->selectAll();
    QTest::keyClicks(name, u"test"_s);
    QVERIFY(!save->isEnabled());
    QVERIFY(dialog->findChild<ErrorLine *>(u"tagProblem"_s)->isVisible());
    name->selectAll();
    QTest::keyClicks(name, u"Production"_s);
    QVERIFY(save->isEnabled());
    QTest::mouseClick(dialog->findChild<QAbstractButton *>(u"tagsNew"_s), Qt::LeftButton);
    QCOMPARE(list->count(), 3);
    QTest::keyClicks(name, u"Lab"_s); // its name waits, selected
    ui::test::keepScreen(*dialog, u"tags-dialog"_s);
    list->setCurrentRow(1);
    QTest::mouseClick(dialog->findChild<QAbstractButton *>(u"tagsDelete"_s), Qt::LeftButton);
    QTest::mouseClick(save, Qt::LeftButton);
    const auto isThere = [](const std::vector<ChannelTag> &all) {
        return std::any_of(all.begin(), all.end(), [](const ChannelTag &tag) {
            return tag.name == QLatin1String("Production");
        });
    };
    QVERIFY(waitForIdle());
    QVERIFY(isThere(m_workspace->engine().configuration().channelTags())
            && isThere(m_channels->tags()));
    const std::vector<ChannelTag> tags = m_channels->tags();
    const auto live = std::find_if(tags.begin(), tags.end(), [](const ChannelTag &tag) {
        return tag.id == QLatin1String("t1");
    });
    QVERIFY(live != tags.end());
    QCOMPARE(live->name, u"Production"_s);
    QCOMPARE(live->color, (TagColor{190, 60, 50}));
    QCOMPARE(live->channels, std::set<ChannelId>{one});
    QVERIFY(std::any_of(tags.begin(), tags.end(),
                        [](const ChannelTag &tag) { return tag.name == QLatin1String("Lab"); }));

    // Seen in the tree, beside the name.
    const QImage image =
        m_pane->view()->viewport()->grab(m_pane->view()->visualRect(row(u"One"_s))).toImage();
    int marked = 0;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x)
            marked += image.pixelColor(x, y) == QColor(190, 60, 50) ? 1 : 0;
    }
    QVERIFY2(marked > 10, qPrintable(QString::number(marked)));
    QVERIFY(row(u"One"_s).data(Qt::ToolTipRole).toString().contains(u"Production"_s));
    ui::test::keepScreen(*m_pane, u"tree-tags"_s);
    // And kept in a backup.
    const auto backup = await(m_workspace->engine().configuration().exportWorkspace());
    QVERIFY(backup.ok() && backup->contains("<red>190</red>"));
}

void tst_WorkspacePane::aGroupIsDeletedWithoutItsChannels()
{
    const ChannelId one = import(u"One"_s);
    m_channels->saveGroups({{u"g"_s, u"Group"_s, {}, 1, {one}}});
    QMenu menu;
    m_pane->fillMenu(&menu, row(u"Group"_s));
    QSignalSpy exports(m_pane.get(), &WorkspacePane::groupExportRequested);
    menuAction(&menu, u"Export group…"_s)->trigger();
    QCOMPARE(exports.first().first().toString(), u"g"_s);
    menuAction(&menu, u"Delete group…"_s)->trigger();
    QVERIFY(waitForIdle() && row(u"Group"_s).isValid());
    m_pane->findChild<QAbstractButton *>(u"confirmDeleteGroup"_s)->click();
    QVERIFY(!row(u"Group"_s).isValid());
    QVERIFY(row(u"One"_s).isValid());
    QVERIFY(waitForIdle());
    QVERIFY(m_workspace->engine().configuration().channelGroups().empty());
}

void tst_WorkspacePane::filterFindsNamesTagsAndGroups()
{
    const ChannelId one = import(u"One"_s);
    import(u"Two"_s);
    m_channels->saveGroups({{u"g"_s, u"Group"_s, {}, 1, {one}}});
    m_channels->saveTags({{u"t"_s, u"Urgent"_s, {1, 2, 3, 255}, {one}}});
    auto *filter = m_pane->findChild<FilterEdit *>(u"workspaceFilter"_s);
    QTest::keyClicks(filter, u"urg"_s);
    QVERIFY(row(u"One"_s).isValid());
    QVERIFY(!row(u"Two"_s).isValid());
    filter->setText(u"group"_s);
    QVERIFY(row(u"One"_s).isValid());
    QVERIFY(!row(u"Two"_s).isValid());
    filter->setText(u"two"_s);
    QVERIFY(!row(u"Group"_s).isValid());
    QVERIFY(row(u"Two"_s).isValid());
}

void tst_WorkspacePane::otherListsGetGroupsAndTags()
{
    m_commands->setSelection({import(u"One"_s)});
    QMenu menu;
    m_commands->addTo(&menu);
    QVERIFY(menu.findChild<QMenu *>(u"moveToGroup"_s) && menu.findChild<QMenu *>(u"tags"_s));
}

void tst_WorkspacePane::groupActsOnItsChannels()
{
    const ChannelId one = import(u"One"_s);
    const ChannelId two = import(u"Two"_s);
    m_channels->saveGroups({{u"g"_s, u"Group"_s, {}, 1, {one, two}}});
    QTest::mouseClick(m_pane->view()->viewport(), Qt::LeftButton, {},
                      m_pane->view()->visualRect(row(u"Group"_s)).center());
    QCOMPARE(m_commands->selection().size(), size_t(2));
    QSignalSpy opened(m_pane.get(), &WorkspacePane::channelOpened);
    m_pane->view()->setCurrentIndex(row(u"Two"_s));
    QTest::keyClick(m_pane->view(), Qt::Key_Return);
    QCOMPARE(opened.first().first().toString(), two);
}

MILLRACE_GUI_TEST(tst_WorkspacePane)

} // namespace tst_workspace_pane

#include "tst_workspace_pane.moc"
