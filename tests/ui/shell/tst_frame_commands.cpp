// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the command registry, custom shortcuts and the locator.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/shell/keys_page.h"
#include "ui/shell/locator/locator.h"
#include "ui/shell/locator/phrase_match.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"
#include "ui/shell/pages.h"

#include <QAbstractItemModelTester>
#include <QKeySequenceEdit>
#include <QListView>
#include <QMenuBar>
#include <QPushButton>
#include <QScopeGuard>
#include <QShortcut>
#include <QSignalSpy>
#include <QTreeView>

namespace tst_frame_commands {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_FrameCommands : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void phrases_data();
    void phrases();
    void everyCommandIsComplete();
    void noTwoCommandsShareAKey_data();
    void noTwoCommandsShareAKey();
    void editorAndExportHaveEachTheirKey();
    void locatorFindsCommands();
    void locatorKnowsTheAdministratorsNames();
    void locatorFollowsMask();
    void locatorFindsChannels();
    void locatorFindsPatients();
    void locatorGoesBackOnEscape();
    void locatorShowsWhereOneWas();
    void locatorOpensAMessage();
    void keysAreChangedAndKept();
    void aKeysCommandStaysWhenOthersCome();
    void reportsConflicts();

private:
    template<typename T>
    T *find(const char *name) const
    {
        return m_window->findChild<T *>(QLatin1String(name));
    }
    void open();
    ChannelId addChannel(const QString &name);
    Locator *locator() const { return find<Locator>("locator"); }
    QStringList found() const;
    QAction *command(const char *id) const { return m_window->registry()->find(QLatin1String(id)); }
    void selectCommand(const char *id);

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MainWindow> m_window;
};

void tst_FrameCommands::init()
{
    m_workspace = std::make_unique<Workspace>();
    open();
}

void tst_FrameCommands::cleanup()
{
    m_window.reset();
    m_workspace.reset();
}

void tst_FrameCommands::open()
{
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->resize(1440, 900);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

ChannelId tst_FrameCommands::addChannel(const QString &name)
{
    // The window has heard of it by then: it listens since before.
    QSignalSpy heard(&m_workspace->engine().channels(), &ChannelService::channelListChanged);
    const Result<ImportOutcome> outcome = await(m_workspace->engine().channels().importXml(
        fillTemplate(channelTemplates()[1], {name, freePort(), {}})));
    [&] {
        QVERIFY(waitForIdle());
        QVERIFY(!heard.isEmpty());
    }();
    return outcome.ok() ? outcome->channels.front() : ChannelId();
}

QStringList tst_FrameCommands::found() const
{
    const QAbstractItemModel *model = locator()->list()->model();
    QStringList texts;
    for (int row = 0; row < model->rowCount(); ++row)
        texts << model->index(row, 0).data().toString();
    return texts;
}

void tst_FrameCommands::phrases_data()
{
    QTest::addColumn<QString>("pattern");
    QTest::addColumn<QString>("better"); // empty: no match
    QTest::addColumn<QString>("worse");
    QTest::newRow("start before middle") << "dep" << "Deploy" << "Undeploy";
    QTest::newRow("word start") << "log" << "Show log" << "Catalogue";
    QTest::newRow("words in any order") << "messages adt" << "ADT in · Messages" << "";
    QTest::newRow("initials") << "mtw" << "Move to a new window" << "Empty twine";
    QTest::newRow("shorter") << "lab" << "Lab" << "Lab results for the other ward";
    QTest::newRow("upper case does not matter") << "DASH" << "Dashboard" << "";
    QTest::newRow("umlauts") << "grün" << "Grün" << "";
}

void tst_FrameCommands::phrases()
{
    QFETCH(QString, pattern);
    QFETCH(QString, better);
    QFETCH(QString, worse);
    const auto good = matchPhrase(pattern, better);
    QVERIFY(good);
    QVERIFY(!good->positions.isEmpty());
    if (!worse.isEmpty()) {
        const auto bad = matchPhrase(pattern, worse);
        QVERIFY(!bad || bad->score < good->score);
    }
    QVERIFY(!matchPhrase(pattern + u"xq"_s, better));
}

void tst_FrameCommands::everyCommandIsComplete()
{
    QSet<QString> ids;
    for (const QAction *action : m_window->registry()->all()) {
        QVERIFY2(action->objectName().contains(QLatin1Char('.')), qPrintable(action->objectName()));
        QVERIFY2(!ids.contains(action->objectName()), qPrintable(action->objectName()));
        ids << action->objectName();
        QVERIFY2(!action->text().isEmpty(), qPrintable(action->objectName()));
        QVERIFY2(!m_window->registry()->descriptionOf(action).isEmpty(),
                 qPrintable(action->objectName()));
        if (!action->icon().isNull())
            QVERIFY2(
                !action->icon().pixmap(16).isNull(),
                qPrintable(action->objectName())); // an icon that is not there ended the program
    }
    // Every command with a shortcut must be discoverable in a menu.
    QSet<const QAction *> inMenus;
    for (const QMenu *menu : m_window->menuBar()->findChildren<QMenu *>()) {
        for (const QAction *action : menu->actions())
            inMenus << action;
    }
    for (const QAction *action : m_window->registry()->all())
        QVERIFY2(action->shortcut().isEmpty() || inMenus.contains(action),
                 qPrintable(action->objectName()));
}

void tst_FrameCommands::noTwoCommandsShareAKey_data()
{
    QTest::addColumn<bool>("isOfAChannel");
    for (const PageType &type : pageTypes())
        QTest::newRow(qPrintable(pageName(type.id)))
            << QStringList{u"messages"_s, u"channel"_s,       u"steps"_s,
                           u"tests"_s,    u"connectorText"_s, u"trace"_s}
                   .contains(pageName(type.id));
}

// A key that two may mean does nothing at all: neither the commands of the window nor those of the
// page in front, nor what else in that page has a key.
void tst_FrameCommands::noTwoCommandsShareAKey()
{
    QFETCH(bool, isOfAChannel);
    const QString name = QString::fromLatin1(QTest::currentDataTag());
    const ChannelId id = addChannel(u"Lab"_s);
    m_window->navigateTo(targetAt(name, isOfAChannel ? id : ChannelId()));
    Page *page = m_window->pages()->current();
    QCOMPARE(pageName(page->location().page), name);
    const CommandRegistry *registry = m_window->registry();
    const auto expectNoOther = [registry](const QKeySequence &key, const QString &whose,
                                          const QAction *except) {
        const QAction *other = registry->commandWith(key, except);
        QVERIFY2(!other,
                 qPrintable(u"%1: %2 and %3"_s.arg(key.toString(), whose,
                                                   other ? other->objectName() : QString())));
    };
    for (const QAction *action : registry->all())
        expectNoOther(action->shortcut(), action->objectName(), action);
    for (const QShortcut *shortcut : page->findChildren<QShortcut *>())
        expectNoOther(shortcut->key(), shortcut->parent()->objectName(), nullptr);
    for (QAction *action : page->findChildren<QAction *>()) {
        if (!registry->all().contains(action))
            expectNoOther(action->shortcut(), action->text(), nullptr);
    }
}

void tst_FrameCommands::editorAndExportHaveEachTheirKey()
{
    const ChannelId id = addChannel(u"Lab"_s);
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    m_window->navigateTo({PageId::Messages, id});
    QVERIFY(waitForIdle());
    QVERIFY(command("messages.export")->isEnabled());
    QSignalSpy exported(command("messages.export"), &QAction::triggered);
    QTest::keyClick(m_window.get(), Qt::Key_X, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(exported.count(), 1);
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Messages);
    QTest::keyClick(m_window.get(), Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Channel);
}

void tst_FrameCommands::locatorFindsCommands()
{
    QAbstractItemModelTester tester(locator()->list()->model());
    QTest::keyClick(m_window.get(), Qt::Key_P, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(QApplication::focusWidget(), locator());
    QTest::keyClicks(locator(), u"shortcuts"_s);
    QCOMPARE(found().value(0), u"Shortcuts"_s);
    QVERIFY(locator()->list()->isVisible());
    QTest::keyClick(locator(), Qt::Key_Return);
    QVERIFY(qobject_cast<KeysPage *>(m_window->pages()->current()));
    QVERIFY(!locator()->list()->isVisible());
    QVERIFY(locator()->text().isEmpty());
    // Nothing of that name.
    QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
    QTest::keyClicks(locator(), u"qqqq"_s);
    QVERIFY(found().isEmpty());
    QTest::keyClick(locator(), Qt::Key_Return);
    QCOMPARE(QApplication::focusWidget(), locator());
}

void tst_FrameCommands::locatorKnowsTheAdministratorsNames()
{
    const std::pair<const char *, QString> names[] = {
        {"server log", u"Log"_s},
        {"backup config", u"Export workspace…"_s},
        {"restore config", u"Import channels…"_s},
        {"message browser", u"Messages of all channels"_s},
        {"connection log", u"Connections"_s},
        {"validate connector", u"Problems"_s},
        {"edit global scripts", u"Global scripts"_s},
        {"reference list", u"Script reference"_s}};
    for (const auto &[typed, expected] : names) {
        locator()->open(QLatin1String(typed));
        QCOMPARE(found().value(0), expected);
    }
}

void tst_FrameCommands::locatorFollowsMask()
{
    const auto unmask = qScopeGuard([] { setMasking(Masking::Off); });
    locator()->setText(u"Sampleson"_s);
    QCOMPARE(locator()->displayText(), u"Sampleson"_s);
    setMasking(Masking::On);
    QVERIFY(!locator()->displayText().contains(u"Sampleson"));
    locator()->setText(u">deploy"_s);
    QCOMPARE(locator()->displayText(), u">deploy"_s);
}

void tst_FrameCommands::locatorFindsChannels()
{
    addChannel(u"Lab results"_s);
    const ChannelId id = addChannel(u"Admissions"_s);
    locator()->open();
    locator()->setText(u"admis"_s);
    QVERIFY(found().contains(u"Admissions"_s));
    QVERIFY(!found().contains(u"Lab results"_s));
    locator()->setText(u"admis mess"_s);
    QCOMPARE(found().value(0), u"Admissions · Messages"_s);
    QTest::mouseClick(
        locator()->list()->viewport(), Qt::LeftButton, {},
        locator()->list()->visualRect(locator()->list()->model()->index(0, 0)).center());
    QCOMPARE(m_window->pages()->current()->location(), (NavigationTarget{PageId::Messages, id}));
}

void tst_FrameCommands::locatorFindsPatients()
{
    addChannel(u"Admissions"_s);
    const QString patient = u"Find this patient in all channels"_s;
    locator()->open();
    locator()->setText(u"Admis"_s);
    QVERIFY(found().indexOf(patient) > 0);
    locator()->setText(u"PID-5=Lee"_s);
    QVERIFY(!found().contains(patient));

    locator()->setText(u"Ann Lee"_s);
    QCOMPARE(found().value(0), patient);
    QTest::keyClick(locator(), Qt::Key_Return);
    QVERIFY(waitForIdle());
    QCOMPARE(m_window->pages()->current()->findChild<FilterLine *>()->search(),
             u"patient:\"Ann Lee\""_s);
}

void tst_FrameCommands::locatorGoesBackOnEscape()
{
    m_window->registry()->run(u"view.channelList"_s);
    auto *filter = find<QWidget>("workspaceFilter");
    filter->setFocus();
    QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
    QCOMPARE(QApplication::focusWidget(), locator());
    QTest::keyClicks(locator(), u"da"_s);
    QTest::keyClick(locator(), Qt::Key_Down);
    QCOMPARE(locator()->list()->currentIndex().row(), 1);
    QTest::keyClick(locator(), Qt::Key_Up);
    QCOMPARE(locator()->list()->currentIndex().row(), 0);
    QTest::keyClick(locator(), Qt::Key_Escape);
    QCOMPARE(QApplication::focusWidget(), filter);
    QVERIFY(!locator()->list()->isVisible());
}

void tst_FrameCommands::locatorShowsWhereOneWas()
{
    m_window->navigateTo({PageId::Keys});
    m_window->navigateTo({PageId::Start});
    QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
    QCOMPARE(found(), QStringList{u"Shortcuts"_s}); // not where one is
    QTest::keyClick(locator(), Qt::Key_Return);
    QVERIFY(qobject_cast<KeysPage *>(m_window->pages()->current()));
    // And back by key.
    QTest::keyClick(m_window.get(), Qt::Key_Left, Qt::AltModifier);
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Start);
    QTest::keyClick(m_window.get(), Qt::Key_Right, Qt::AltModifier);
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Keys);
}

void tst_FrameCommands::locatorOpensAMessage()
{
    const ChannelId id = addChannel(u"Numbers"_s);
    m_window->navigateTo({PageId::Messages, id});
    QCOMPARE(m_window->pages()->current()->location().subject, id);
    locator()->open();
    locator()->setText(u"#7"_s);
    QCOMPARE(found(), QStringList{u"Message 7"_s});
    locator()->setText(u"#x"_s);
    QVERIFY(found().isEmpty());
}

void tst_FrameCommands::selectCommand(const char *id)
{
    m_window->navigateTo(targetAt(u"keys"_s, {}, {QLatin1String(id)}));
}

// Found by tst_monkey: the buttons were for a command that was no longer the current one.
void tst_FrameCommands::aKeysCommandStaysWhenOthersCome()
{
    selectCommand("view.dashboard");
    const QKeySequence key = find<QKeySequenceEdit>("keysKey")->keySequence();
    Q_EMIT m_window->registry()->pageCommandsChanged();
    QVERIFY(find<QTreeView>("keysTable")->currentIndex().isValid());
    QCOMPARE(find<QKeySequenceEdit>("keysKey")->keySequence(), key);
    QTest::mouseClick(find<QPushButton>("keysDefault"), Qt::LeftButton);
    QCOMPARE(find<QKeySequenceEdit>("keysKey")->keySequence(), key);
}

void tst_FrameCommands::keysAreChangedAndKept()
{
    selectCommand("help.about");
    auto *edit = find<QKeySequenceEdit>("keysKey");
    auto *assign = find<QPushButton>("keysAssign");
    QVERIFY(!assign->isEnabled());
    edit->setFocus();
    QTest::keyClick(edit, Qt::Key_F12, Qt::ControlModifier);
    // QKeySequenceEdit ends the sequence on an internal timer.
    QTRY_VERIFY_WITH_TIMEOUT(assign->isEnabled(), pollTimeoutMs);
    QTest::mouseClick(assign, Qt::LeftButton);
    QCOMPARE(command("help.about")->shortcut(), QKeySequence(u"Ctrl+F12"_s));
    QVERIFY(command("help.about")->toolTip().endsWith(u"(Ctrl+F12)"_s));
    // The dashboard loses its key; both are as they were set at the next start.
    selectCommand("view.dashboard");
    QTest::mouseClick(find<QPushButton>("keysRemove"), Qt::LeftButton);
    m_window.reset();
    open();
    QCOMPARE(command("help.about")->shortcut(), QKeySequence(u"Ctrl+F12"_s));
    QVERIFY(command("view.dashboard")->shortcut().isEmpty());
    selectCommand("view.dashboard");
    QTest::mouseClick(find<QPushButton>("keysDefault"), Qt::LeftButton);
    QCOMPARE(command("view.dashboard")->shortcut(), QKeySequence(u"Ctrl+Alt+D"_s));
    QVERIFY(!QSettings().contains(u"keys/view.dashboard"_s));
}

void tst_FrameCommands::reportsConflicts()
{
    selectCommand("help.about");
    auto *edit = find<QKeySequenceEdit>("keysKey");
    edit->setKeySequence(QKeySequence(u"Ctrl+S"_s));
    auto *conflict = find<MessageBar>("keysConflict");
    QVERIFY(conflict->isVisible());
    QVERIFY2(conflict->text().contains(u"“Save”"_s), qPrintable(conflict->text()));
    QVERIFY(!find<QPushButton>("keysAssign")->isEnabled());
    QTest::mouseClick(conflict->findChild<LinkButton *>(), Qt::LeftButton);
    QCOMPARE(command("help.about")->shortcut(), QKeySequence(u"Ctrl+S"_s));
    QVERIFY(command("file.save")->shortcut().isEmpty());
    QVERIFY(!conflict->isVisible());
}

MILLRACE_GUI_TEST(tst_FrameCommands)

} // namespace tst_frame_commands

#include "tst_frame_commands.moc"
