// SPDX-License-Identifier: GPL-3.0-or-later
// Tests page navigation, tabs, history and prompts for unsaved changes.
#include "engine/base/literals.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/core/activity.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_pane.h"
#include "ui/shell/page_panes.h"

#include <QAbstractButton>
#include <QMenu>
#include <QSignalSpy>
#include <QTabBar>
#include <QTimer>
#include <QUndoGroup>
#include <QUndoStack>

namespace tst_frame_pages {

using namespace millrace;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

// A text that can be edited, as an editor's page would be. Pages of one subject share one stack.
class NotePage : public Page
{
    Q_OBJECT

public:
    NotePage(const NavigationTarget &location, QUndoStack *stack, QWidget *parent)
        : Page(parent), m_place(location), m_stack(stack)
    {
        connect(stack, &QUndoStack::cleanChanged, this, &Page::titleChanged);
    }

    NavigationTarget location() const override { return m_place; }
    void goTo(const NavigationTarget &location) override
    {
        m_place = location;
        Q_EMIT moved();
    }
    QString title() const override { return m_place.subject; }
    QString iconName() const override { return u"file"_s; }
    bool isModified() const override { return !m_stack->isClean(); }
    void save() override
    {
        ++saves;
        if (canSave)
            m_stack->setClean();
    }
    void discard() override { ++discards; }
    QUndoStack *undoStack() const override { return m_stack; }
    void showEvent(QShowEvent *event) override
    {
        Page::showEvent(event);
        if (takesFocus)
            setFocus();
    }
    void edit() { m_stack->push(new QUndoCommand(u"Type"_s)); }

    bool canSave = true;
    bool takesFocus = false; // when it is shown
    static inline int saves = 0;
    static inline int discards = 0;

private:
    NavigationTarget m_place;
    QUndoStack *m_stack;
};

NavigationTarget note(const QString &subject, const QString &item = {})
{
    return {PageId::Channel, subject, SummaryPlace{item}};
}

} // namespace

class tst_FramePages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void reusesOrCreatesPages();
    void tabMarksUnsavedChanges();
    void closingAsks_data();
    void closingAsks();
    void failedSaveKeepsThePage();
    void twoPagesOfOneDocument();
    void backAndForward();
    void goneSubjectsAreForgotten();
    void undoFollowsThePage();
    void middleClickCloses();
    void theNextPageMayTakeTheFocus();
    void splitsAndJoins();
    void detachedWindows();
    void aTabIsDraggedOut();
    void restoresSession();
    void tabMenu();

private:
    NotePage *open(const QString &subject, const QString &item = {})
    {
        return qobject_cast<NotePage *>(m_area->open(note(subject, item)));
    }
    PagePane *pane() const { return m_area->findChild<PagePane *>(); }
    void answer(const QString &text) const;

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<QWidget> m_window;
    PageArea *m_area = nullptr;
    std::map<QString, std::unique_ptr<QUndoStack>> m_stacks;
};

void tst_FramePages::init()
{
    NotePage::saves = NotePage::discards = 0;
    m_workspace = std::make_unique<Workspace>();
    m_window = std::make_unique<QWidget>();
    auto *window = m_window.get();
    auto *theme = new Theme(*qApp, window);
    auto *channels = new ChannelList(m_workspace->engine().channels(),
                                     m_workspace->engine().configuration(), window);
    auto *commands = new ChannelCommands(m_workspace->engine().channels(),
                                         m_workspace->engine().deployment(),
                                         m_workspace->engine().messages(), *channels, window);
    auto *documents = new ChannelDocuments(m_workspace->engine().channels(),
                                           m_workspace->engine().dataDir(),
                                           m_workspace->engine().recoveryKey(), window);
    auto *maker = new ChannelMaker(
        m_workspace->engine().channels(), m_workspace->engine().deployment(),
        m_workspace->engine().messages(), m_workspace->engine().configuration(),
        m_workspace->engine().services().publisher, *channels, window);
    auto *registry = new CommandRegistry(window);
    auto *problems = new ProblemList(m_workspace->engine().channels(),
                                     m_workspace->engine().configuration(), *documents, window);
    const EngineServices services = m_workspace->engine().services();
    auto *previews = new Previews({services.channels, services.messages, services.configuration,
                                   services.preview, services.tests},
                                  *documents, *problems, window);
    auto *undelivered = new UndeliveredFeed(services.monitor, *channels);
    undelivered->setParent(window);
    const PageType notes{
        PageId::Channel,
        [this](const NavigationTarget &location, const PageContext &, QWidget *parent) -> Page * {
            if (location.subject == QLatin1String("gone"))
                return nullptr;
            std::unique_ptr<QUndoStack> &stack =
                m_stacks[location.subject.section(QLatin1Char('/'), 0, 0)];
            if (!stack)
                stack = std::make_unique<QUndoStack>();
            return new NotePage(location, stack.get(), parent);
        }};
    m_area = new PageArea({notes},
                          {m_workspace->engine().services(), *theme, *channels, *undelivered,
                           *commands, *documents, *maker, *registry, *problems, *previews},
                          window);
    window->resize(900, 600);
    m_area->resize(window->size());
    window->show();
    window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window));
}

void tst_FramePages::cleanup()
{
    delete m_area;
    m_window.reset();
    m_stacks.clear();
    m_workspace.reset();
}

void tst_FramePages::answer(const QString &text) const
{
    MessageBar *bar = pane()->question();
    QVERIFY(bar->isVisible());
    if (text == u"Cancel")
        return QTest::mouseClick(bar->findChild<QWidget *>(u"messageBarClose"_s), Qt::LeftButton);
    for (LinkButton *link : bar->findChildren<LinkButton *>()) {
        if (link->text() == text) {
            QTest::mouseClick(link, Qt::LeftButton);
            return;
        }
    }
    QFAIL(qPrintable(u"no "_s + text));
}

void tst_FramePages::reusesOrCreatesPages()
{
    NotePage *first = open(u"a"_s);
    QVERIFY(first);
    QCOMPARE(open(u"b"_s)->title(), u"b"_s);
    QCOMPARE(open(u"a"_s, u"line 7"_s), first);
    QCOMPARE(first->location(), note(u"a"_s, u"line 7"_s));
    QCOMPARE(m_area->current(), first);
    QCOMPARE(m_area->pages().size(), 2);
    QVERIFY(!m_area->open(note(u"gone"_s)));
    QVERIFY(!m_area->open({PageId::Broker}));
    QCOMPARE(m_area->current(), first);
    m_area->stepTab(1);
    QCOMPARE(m_area->current()->title(), u"b"_s);
    m_area->stepTab(1);
    QCOMPARE(m_area->current(), first);
}

void tst_FramePages::tabMarksUnsavedChanges()
{
    NotePage *page = open(u"a"_s);
    QTabBar *tabs = pane()->tabs();
    QCOMPARE(tabs->accessibleTabName(0), u"a"_s);
    page->edit();
    QCOMPARE(tabs->accessibleTabName(0), u"a (not saved)"_s);
    page->save();
    QCOMPARE(tabs->accessibleTabName(0), u"a"_s);
}

void tst_FramePages::closingAsks_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<int>("left"); // of the three pages
    QTest::addColumn<int>("saves");
    QTest::addColumn<int>("discards");
    QTest::newRow("save") << u"Save"_s << 0 << 1 << 0;
    QTest::newRow("discard") << u"Discard"_s << 0 << 0 << 1;
    QTest::newRow("cancel") << u"Cancel"_s << 2 << 0 << 0; // the first had nothing to save
}

void tst_FramePages::closingAsks()
{
    QFETCH(QString, text);
    QFETCH(int, left);
    QFETCH(int, saves);
    QFETCH(int, discards);
    open(u"a"_s);
    open(u"b"_s)->edit();
    open(u"c"_s);
    m_area->close(m_area->pages());
    QCOMPARE(m_area->current()->title(), u"b"_s);
    QVERIFY2(pane()->question()->text().contains(u"b has unsaved edits"_s),
             qPrintable(pane()->question()->text()));
    answer(text);
    QCOMPARE(int(m_area->pages().size()), left);
    QCOMPARE(NotePage::saves, saves);
    QCOMPARE(NotePage::discards, discards);
    QVERIFY(!pane()->question()->isVisible());
}

void tst_FramePages::failedSaveKeepsThePage()
{
    NotePage *page = open(u"a"_s);
    page->edit();
    page->canSave = false;
    m_area->close({page});
    answer(u"Save"_s);
    QCOMPARE(m_area->pages().size(), 1);
    // Who then edits on and saves does not mean to close it any more.
    page->edit();
    page->canSave = true;
    page->save();
    QCOMPARE(m_area->pages().size(), 1);
}

void tst_FramePages::twoPagesOfOneDocument()
{
    NotePage *first = open(u"a"_s);
    NotePage *second = open(u"a/filter"_s);
    first->edit();
    QVERIFY(second->isModified());
    QCOMPARE(m_area->modifiedPages().size(), 1);
    m_area->close({second});
    QCOMPARE(m_area->pages(), QList<Page *>{first}); // its edits are still open
    m_area->close({first});
    QVERIFY(pane()->question()->isVisible());
}

void tst_FramePages::backAndForward()
{
    NotePage *first = open(u"a"_s, u"1"_s);
    open(u"b"_s);
    open(u"a"_s, u"2"_s);
    NavigationHistory &history = m_area->history();
    QVERIFY(!history.canGoForward());
    m_area->goBack();
    QCOMPARE(m_area->current()->title(), u"b"_s);
    m_area->goBack();
    QCOMPARE(pathOf(first->location()).value(1), u"1"_s);
    QVERIFY(!history.canGoBack());
    m_area->goForward();
    m_area->goForward();
    QCOMPARE(pathOf(first->location()).value(1), u"2"_s);
    // A closed page is opened again.
    m_area->goBack();
    m_area->close({m_area->current()});
    m_area->goBack();
    m_area->goBack();
    open(u"c"_s);
    QVERIFY(!history.canGoForward());
    QCOMPARE(history.recent().first(), note(u"c"_s));
}

void tst_FramePages::goneSubjectsAreForgotten()
{
    open(u"a"_s);
    NotePage *doomed = open(u"b"_s);
    doomed->edit();
    QSignalSpy emptied(m_area, &PageArea::emptied);
    Q_EMIT doomed->subjectRemoved();
    QCOMPARE(m_area->pages().size(), 1); // without a question: there is nothing left to save to
    QVERIFY(!m_area->history().recent().contains(note(u"b"_s)));
    m_area->close(m_area->pages());
    QCOMPARE(emptied.size(), 1);
}

void tst_FramePages::undoFollowsThePage()
{
    NotePage *first = open(u"a"_s);
    first->edit();
    open(u"b"_s);
    QVERIFY(!m_area->undoGroup()->canUndo());
    open(u"a"_s);
    QVERIFY(m_area->undoGroup()->canUndo());
    m_area->undoGroup()->undo();
    QVERIFY(!first->isModified());
}

void tst_FramePages::middleClickCloses()
{
    open(u"a"_s);
    open(u"b"_s);
    QTabBar *tabs = pane()->tabs();
    QTest::mouseClick(tabs, Qt::MiddleButton, {}, tabs->tabRect(0).center());
    QCOMPARE(m_area->pages().size(), 1);
    QCOMPARE(m_area->current()->title(), u"b"_s);
    QTest::mouseClick(tabs->tabButton(0, QTabBar::RightSide), Qt::LeftButton);
    QVERIFY(m_area->pages().isEmpty());
}

// Found by tst_monkey: it was asked for while the page that was closed still counted as the one in
// front.
void tst_FramePages::theNextPageMayTakeTheFocus()
{
    NotePage *first = open(u"a"_s);
    first->setFocusPolicy(Qt::StrongFocus);
    first->takesFocus = true;
    NotePage *second = open(u"b"_s);
    NotePage *aside = open(u"c"_s);
    m_area->panes()->moveToOtherSide(aside);
    m_area->panes()->bringToFront(second);
    m_area->panes()->bringToFront(aside);
    QCOMPARE(m_area->current(), aside);
    m_area->close({second});
    QCOMPARE(m_area->current(), first);
    QVERIFY(first->hasFocus());
}

void tst_FramePages::splitsAndJoins()
{
    PagePanes *panes = m_area->panes();
    NotePage *first = open(u"a"_s);
    QVERIFY(!panes->canMoveToOtherSide(first)); // alone it would leave an empty side
    panes->moveToOtherSide(first);
    QVERIFY(!panes->isSplit());
    NotePage *second = open(u"b"_s);
    panes->moveToOtherSide(second);
    QVERIFY(panes->isSplit());
    QVERIFY(first->isVisible() && second->isVisible());
    QCOMPARE(m_area->current(), second);
    QTest::mouseClick(panes->paneOf(first)->tabs(), Qt::LeftButton, {},
                      panes->paneOf(first)->tabs()->tabRect(0).center());
    QCOMPARE(m_area->current(), first);
    // New pages open in this window. Pages that are already open stay in theirs.
    NotePage *third = open(u"c"_s);
    QCOMPARE(panes->paneOf(third), panes->paneOf(first));
    QCOMPARE(open(u"b"_s), second);
    QCOMPARE(panes->paneOf(second)->pages().size(), 1);
    m_area->close({second});
    QVERIFY(!panes->isSplit());
    panes->moveToOtherSide(third);
    QVERIFY(panes->isSplit());
    panes->join();
    QVERIFY(!panes->isSplit());
    QCOMPARE(m_area->pages(), (QList<Page *>{first, third}));
    QCOMPARE(m_area->current(), third);
}

void tst_FramePages::detachedWindows()
{
    PagePanes *panes = m_area->panes();
    NotePage *first = open(u"a"_s);
    NotePage *second = open(u"b"_s);
    panes->moveToWindow(second);
    QVERIFY(panes->isInWindow(second));
    QVERIFY(second->window() != m_window.get() && second->isVisible());
    QVERIFY(second->window()->windowTitle().startsWith(u"b"_s));
    QCOMPARE(m_area->current(), second);
    QCOMPARE(open(u"b"_s, u"9"_s), second);
    // What is opened next belongs to the main window.
    QVERIFY(!panes->isInWindow(open(u"c"_s)));
    panes->moveBack(second);
    QVERIFY(!panes->isInWindow(second));
    QCOMPARE(second->window(), m_window.get());
    // Closing such a window loses nothing.
    panes->moveToWindow(second);
    second->edit();
    second->window()->close();
    QVERIFY(!panes->isInWindow(second));
    QCOMPARE(m_area->pages().size(), 3);
    QVERIFY(m_area->pages().contains(first));
}

void tst_FramePages::aTabIsDraggedOut()
{
    open(u"a"_s);
    NotePage *page = open(u"b"_s);
    const auto drag = [this, page](const QPoint &to) {
        QTabBar *tabs = m_area->panes()->paneOf(page)->tabs();
        int tab = 0;
        while (tabs->tabText(tab) != page->title())
            ++tab;
        const QPoint from = tabs->tabRect(tab).center();
        QTest::mousePress(tabs, Qt::LeftButton, {}, from);
        QTest::mouseMove(tabs, from + QPoint(0, 20));
        QTest::mouseMove(tabs, from + QPoint(0, 90));
        QTest::mouseMove(tabs, tabs->mapFromGlobal(to));
        QTest::mouseRelease(tabs, Qt::LeftButton, {}, tabs->mapFromGlobal(to));
    };
    // To the right part of the area: side by side.
    drag(m_area->mapToGlobal(QPoint(m_area->width() - 40, m_area->height() / 2)));
    QVERIFY(m_area->panes()->isSplit());
    // Onto the other side: back.
    drag(m_area->mapToGlobal(QPoint(40, m_area->height() / 2)));
    QVERIFY(!m_area->panes()->isSplit());
    QCOMPARE(m_area->pages().size(), 2);
    // Out of the window: a window of its own there.
    const QPoint outside = m_window->geometry().bottomRight() + QPoint(60, 60);
    drag(outside);
    QVERIFY(m_area->panes()->isInWindow(page));
    QVERIFY(page->window()->geometry().contains(outside));
}

void tst_FramePages::restoresSession()
{
    open(u"a"_s, u"line 7"_s);
    NotePage *second = open(u"b"_s);
    open(u"c"_s);
    m_area->panes()->moveToOtherSide(open(u"d"_s));
    m_area->panes()->moveToWindow(open(u"e"_s));
    QVERIFY(second);
    open(u"b"_s);
    const QByteArray session = m_area->session();
    delete m_area;
    m_window.reset();
    m_stacks.clear();
    m_workspace.reset();
    init();
    QVERIFY(m_area->restoreSession(session));
    QStringList titles;
    for (const Page *page : m_area->pages())
        titles << page->title();
    QCOMPARE(titles.join(QString()), u"abcde"_s);
    QCOMPARE(m_area->current()->title(), u"b"_s);
    QCOMPARE(m_area->find(note(u"a"_s))->location(), note(u"a"_s, u"line 7"_s));
    QVERIFY(m_area->panes()->isSplit());
    QVERIFY(m_area->panes()->isInWindow(m_area->find(note(u"e"_s))));
    QVERIFY(!m_area->history().canGoBack());
    QVERIFY(!m_area->restoreSession("[{\"places\":[\"channel/gone\"]}]"));
    QVERIFY(!m_area->restoreSession("no JSON"));
}

void tst_FramePages::tabMenu()
{
    open(u"a"_s);
    open(u"b"_s);
    open(u"c"_s);
    const auto choose = [this](int tab, const QString &text) {
        QTabBar *tabs = pane()->tabs();
        Q_EMIT tabs->customContextMenuRequested(tabs->tabRect(tab).center());
        auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QVERIFY(menu);
        menu->close();
        for (QAction *action : menu->actions()) {
            if (action->text().remove(QLatin1Char('&')) == text)
                action->trigger();
        }
    };
    choose(1, u"Close tabs to the right"_s);
    QCOMPARE(m_area->pages().size(), 2);
    choose(1, u"Close others"_s);
    QCOMPARE(m_area->pages().size(), 1);
    QCOMPARE(m_area->current()->title(), u"b"_s);
    open(u"c"_s);
    choose(1, u"Split to the right"_s);
    QVERIFY(m_area->panes()->isSplit());
}

MILLRACE_GUI_TEST(tst_FramePages)

} // namespace tst_frame_pages

#include "tst_frame_pages.moc"
