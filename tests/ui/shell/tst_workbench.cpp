// SPDX-License-Identifier: GPL-3.0-or-later
// Tests features that span the main window and its pages, and their layout in small windows.
#include "engine/authoring/connector_types.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/screens.h"
#include "tests/ui/targets.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/widgets/field_width.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/channel_page.h"
#include "ui/editor/channel/connector_pane.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/dashboard/dashboard_model.h"
#include "ui/shell/locator/locator.h"
#include "ui/shell/page_outline.h"
#include "ui/shell/page_panes.h"
#include "ui/shell/workspace_pane.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QComboBox>
#include <QInputDialog>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QListView>
#include <QListWidget>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSlider>
#include <QSpinBox>
#include <QStatusBar>
#include <QTabBar>
#include <QTableView>
#include <QTextBlock>
#include <QToolBar>
#include <QToolButton>
#include <QTreeView>

namespace tst_workbench {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

bool editExample(ExampleWindow &window, const ChannelDocument::Change &change)
{
    return window->documents().open(window.id())->edit(u"Edit"_s, change).ok() && waitForIdle();
}

const ChannelConfig &editedExample(ExampleWindow &window)
{
    return window->documents().open(window.id())->channel(); // The page keeps it alive.
}

// Returns the names of the widgets that are wider than their scroll area.
QStringList tooWide(const Page &page)
{
    QList<QScrollArea *> areas = page.findChildren<QScrollArea *>();
    areas << qobject_cast<QScrollArea *>(page.parentWidget()->parentWidget());
    QStringList names;
    for (const QScrollArea *area : std::as_const(areas)) {
        const int excess = area->widget()->width() - area->viewport()->width();
        if (area->isVisible() && excess > 0)
            names << u"%1 is %2 px too wide"_s.arg(
                QLatin1String(area->widget()->metaObject()->className()), QString::number(excess));
    }
    return names;
}

} // namespace

class tst_Workbench : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pagesFit_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("isSplit");
        QStringList languages{u"de"_s}; // It has the longest texts.
        if (isNightly())
            languages << u"en"_s;
        for (const QString &language : std::as_const(languages)) {
            QTest::addRow("%s-small", qPrintable(language))
                << language << QSize(1280, 720) << false;
            QTest::addRow("%s-split", qPrintable(language)) << language << QSize(1440, 900) << true;
        }
    }
    void pagesFit()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        QFETCH(bool, isSplit);
        ExampleWindow window(size, language);
        const CodeTemplate code{u"toIso"_s, "function toIso() {}", allCodeContexts(), u"code"_s};
        QVERIFY(
            await(window.engine().configuration().saveCodeTemplateLibraries(
                      {{u"library"_s, u"Dates"_s, {}, 1, true, {}, {}, {code}}}, Unconditional()))
                .ok());
        QVERIFY(window.open(u"channel"_s)
                && window.press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier));
        if (isSplit)
            QVERIFY(window.run(u"window.split"_s));
        QStringList places{u"dashboard"_s,
                           u"start"_s,
                           u"help"_s,
                           u"keys"_s,
                           u"settings"_s,
                           u"resources"_s,
                           u"endpoints"_s,
                           u"certificates"_s,
                           u"configurationMap"_s,
                           u"globalScripts"_s,
                           u"codeTemplates/library"_s,
                           u"codeTemplates/code"_s,
                           u"channel/summary"_s,
                           u"channel/source"_s,
                           u"channel/scripts"_s,
                           u"steps/0/transformer"_s};
        QVERIFY(editExample(window, [&places](PropertyTree &document) {
            for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
                if (type.mode != ConnectorMode::Destination)
                    continue;
                const MetaDataId id = addDestination(document, type.transportName, type);
                connectorElement(document, id)
                    ->set("properties/destinationConnectorProperties/queueEnabled", "true");
                places << u"channel/destinations/%1/destinationConnectorProperties/rotate"_s.arg(
                    id);
            }
        }));
        QStringList flaws;
        for (const QString &place : std::as_const(places)) {
            QStringList subpath = place.section(u'/', 1, 2).split(u'/', Qt::SkipEmptyParts);
            if (place.count(u'/') > 2)
                subpath << place.section(u'/', 3);
            QVERIFY(window.open(place.section(u'/', 0, 0), subpath));
            for (const QString &flaw :
                 tooWide(*window.page()) + layoutFlaws(*window.page(), LayoutCheck::Labels))
                flaws << place + u": "_s + flaw;
            keepScreen(*window,
                       QLatin1String(QTest::currentDataTag()) + u'-'
                           + place.section(u'/', 0, 2).replace(u'/', u'-'));
        }
        QVERIFY2(flaws.isEmpty(), qPrintable(u'\n' + flaws.join(u'\n')));
        QCOMPARE(window->size(), size);
        QVERIFY(window.find("locator")); // Not in the toolbar's overflow menu.
        // Thirteen destinations leave most of the height to the form.
        QVERIFY(window.page()->findChild<QTableView *>(u"destinationTable"_s)->height() * 3 / 2
                < window.page()->findChildren<ConnectorPane *>().front()->height());
    }

    void aChannelHasOneTab()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s));
        const QTabBar *tabs = window.find<QTabBar>("pageTabs");
        auto *outline = window.find<PageOutline>("pageOutline");
        for (QTreeWidgetItemIterator item(outline); *item; ++item) {
            QTest::mouseClick(outline->viewport(), Qt::LeftButton, {},
                              outline->visualItemRect(*item).center());
            QVERIFY(waitForIdle());
            const bool isCurrent = outline->currentItem() == *item
                || (*item)->text(0) == u"Destinations"_s; // It leads to the first one.
            QVERIFY2(isCurrent, qPrintable((*item)->text(0)));
            QCOMPARE(tabs->count(), 1);
            QCOMPARE(tabs->tabText(tabs->currentIndex()), u"ADT example"_s);
        }
        QCOMPARE(window.page()->location().page, PageId::History);
        QVERIFY(window.click(window.find("saveAndDeploy")));
        QCOMPARE(window.snapshot().state, ChannelState::Started);

        // Closing asks once, and Cancel keeps every section open.
        const qsizetype pages = window->pages()->pages().size();
        QVERIFY(
            editExample(window, [](PropertyTree &document) { document.set("description", "x"); }));
        QVERIFY(window.run(u"window.closeTab"_s) && window.closeNotice());
        QCOMPARE(window->pages()->pages().size(), pages);
        QVERIFY(window.run(u"window.closeTab"_s) && window.clickLink(u"Discard"_s));
        QCOMPARE(tabs->count(), 0);
        QVERIFY(window->documents().all().empty() && !window.find("pageOutline"));
    }

    void twoSectionsOfAChannelCanBeSideBySide()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"steps"_s) && window.open(u"messages"_s)
                && window.run(u"window.split"_s));
        QVERIFY(window.find("stepsPage") && window.page()->location().page == PageId::Messages);
        const PagePane *right = window->pages()->panes()->active();
        QVERIFY(window.click(right->findChild<QWidget *>(u"outlineButton"_s)));
        window.find<QMenu>("outlineMenu")->actions().front()->trigger();
        window.find<QMenu>("outlineMenu")->close();
        QCOMPARE(pathOf(right->current()->location()), QStringList{u"summary"_s});
        QVERIFY(window.run(u"window.split"_s));
        QCOMPARE(window.find<QTabBar>("pageTabs")->count(), 1);
    }

    void placesHaveNoTabsAndKeepTheirEdits()
    {
        ExampleWindow window({1280, 720});
        QVERIFY(window->findChildren<QToolBar *>().isEmpty() && !window.find("bottom"));
        QVERIFY(window.click(window.find("rail.settings")));
        QVERIFY(window.click(window.find("deployAtStart")) && window.page()->isModified());
        QVERIFY(window.click(window.find("rail.queues")) && window.run(u"tools.events"_s));
        QVERIFY(!window.find("pageTabs"));
        QCOMPARE(window.find("rail.settings")->toolTip(), u"Settings (not saved)"_s);
        QCOMPARE(window.find<PageOutline>("pageOutline")->currentItem()->text(0), u"Events"_s);
        QVERIFY(window.open(u"channel"_s) && window.run(u"window.closeOthers"_s));
        QVERIFY(window.click(window.find("rail.queues")));
        QCOMPARE(window.page()->location().page, PageId::Events); // Where the user left it.
        QVERIFY(window.click(window.find("rail.settings")) && window.page()->isModified());
        QVERIFY(window.run(u"file.save"_s) && window.find("rail.settings")->toolTip().isEmpty());
        // Closing the last tab returns to the page that was shown before it.
        QVERIFY(window.run(u"window.nextTab"_s) && window.run(u"window.closeTab"_s));
        QCOMPARE(window.page()->location().page, PageId::Settings);
    }

    void settingsHaveContentsAndASearch()
    {
        ExampleWindow window({1280, 720});
        QVERIFY(window.open(u"settings"_s));
        auto *outline = window.find<PageOutline>("pageOutline");
        const QTreeWidgetItem *email = outline->findItems(u"Email"_s, Qt::MatchRecursive).value(0);
        QTest::mouseClick(outline->viewport(), Qt::LeftButton, {},
                          outline->visualItemRect(email).center());
        QVERIFY(waitForIdle() && !window.find("smtpAuth")->visibleRegion().isEmpty());
        QCOMPARE(outline->currentItem(), email);
        window.find<QScrollArea>("settingsScroll")->verticalScrollBar()->setValue(0);
        QCOMPARE(outline->currentItem()->text(0), u"Environment"_s);
        QTest::keyClicks(window.find("settingsSearch"), u"CRON sched"_s);
        QVERIFY(window.find("prunerSchedule") && !window.find("smtpAuth")
                && !window.find("settingsNoMatch"));
        QTest::keyClicks(window.find("settingsSearch"), u" nonsense"_s);
        QVERIFY(window.find("settingsNoMatch") && window.open(u"settings"_s, {u"smtpAuth"_s}));
        QVERIFY(window.find("smtpAuth")->hasFocus() && !window.page()->isModified());
    }

    void theNameSwitchesChannels()
    {
        ExampleWindow window;
        const ChannelId other = window.import(
            fillTemplate(channelTemplates()[1], {u"Night export"_s, freePort(), {}}));
        QVERIFY(waitForIdle() && window.open(u"channel"_s)
                && window.click(window.find("channelName")));
        QTest::keyClicks(window.find("switcherFilter"), u"exp nig"_s);
        QTest::keyClick(window.find("switcherFilter"), Qt::Key_Return);
        QVERIFY(waitForIdle() && !window.find("channelSwitcher"));
        QCOMPARE(window.page()->location().subject, other);
        QCOMPARE(window.find<QAbstractButton>("channelName")->text(), u"Night export"_s);
        QVERIFY(window.click(window.find("openChannel"))
                && window.clickLink(u"Pin the channel list"_s));
        QVERIFY(window.click(window.find("workspaceUnpin")) && !window.find("workspaceTree"));
    }

    void theStateMenuActsOnItsOwnSide()
    {
        ExampleWindow window({1920, 1080});
        const ChannelId other = window.import(
            fillTemplate(channelTemplates()[1], {u"Other"_s, freePort(), {}}));
        for (const ChannelId &id : {window.id(), other})
            QVERIFY(await(window.engine().deployment().apply(ChannelAction::Deploy, id)));
        QVERIFY(window.open(u"channel"_s));
        window->navigateTo({PageId::Channel, other});
        QVERIFY(window.run(u"window.split"_s));
        const PagePane *right = window->pages()->panes()->active();
        QVERIFY(window.open(u"channel"_s, {u"summary"_s}));
        QMenu *menu = right->findChild<QToolButton *>(u"channelState"_s)->menu();
        menu->popup({});
        menu->setFocus();
        menu->setActiveAction(window->registry()->find(u"channel.stop"_s));
        QTest::keyClick(menu, Qt::Key_Return);
        QVERIFY(waitForIdle());
        QCOMPARE(window.snapshot(other).state, ChannelState::Stopped);
        QCOMPARE(window.snapshot().state, ChannelState::Started);
    }

    void theHeaderFitsHalfOfASmallWindow()
    {
        ExampleWindow window({1200, 720});
        QVERIFY(await(window.engine().deployment().apply(ChannelAction::Deploy, window.id())));
        QVERIFY(window.open(u"channel"_s) && window.run(u"window.split"_s));
        QVERIFY(editExample(window, [](PropertyTree &tree) { tree.set("description", "Mine"); }));
        keepScreen(*window, u"header-split"_s);
        const QWidget *header = window.find("channelHeader");
        QCOMPARE_LE(header->layout()->minimumSize().width(), header->width());

        window->pages()->panes()->join();
        QVERIFY(window.open(u"channel"_s));
        QVERIFY(window.find("editorDiscard") && window.find("reviewCount"));
    }

    void theStateButtonHasOnlyWhatChangesTheState()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s));
        QStringList names;
        for (const QAction *action : window.find<QToolButton>("channelState")->menu()->actions())
            names << action->objectName().section(u'.', 1);
        QCOMPARE(names.join(u' ').simplified(), u"start pause stop halt deploy undeploy"_s);

        QList<QAction *> inMenuBar;
        for (const QMenu *menu : window->menuBar()->findChildren<QMenu *>())
            inMenuBar += menu->actions();
        for (QAction *action : window->registry()->all()) {
            if (action->objectName().startsWith(u"channel."))
                QVERIFY2(inMenuBar.contains(action), qPrintable(action->objectName()));
        }
    }

    void aNewChannelOpensCalmly()
    {
        ExampleWindow window({1920, 1080});
        QVERIFY(window.open(u"channel"_s, {u"summary"_s}));
        QVERIFY(!window.find<QToolButton>("storageDetails")->isChecked());
        keepScreen(*window, u"summary-large"_s);

        QVERIFY(editExample(window, [](PropertyTree &tree) {
            tree.find("destinationConnectors")->children.clear();
        }));
        QVERIFY(window.run(u"file.save"_s));
        const std::vector<ChannelProblem> problems = window->problems().problemsOf(window.id());
        const auto none = std::ranges::find_if(
            problems, [](const ChannelProblem &each) { return each.is("no-destination"_code); });
        QVERIFY(none != problems.end());
        QVERIFY(ProblemList::targetFor(window.id(), *none).place == Place(ConnectorPlace()));

        // No filter has rejected its message, so the counter Filtered stays at 0.
        QVERIFY(await(window.engine().deployment().apply(ChannelAction::Deploy, window.id())));
        QVERIFY(await(window.engine().messages().send(
            window.id(), {sampleMessages().front().content, ContentForm::Text, {}, {}})));
        MessageQuery query;
        query.channelId = window.id();
        const Result<MessagePage> found = await(window.engine().messages().findMessages(query));
        QCOMPARE(outcomeLabel(found->messages.at(0)), u"Received"_s);
    }

    void fieldsHaveThreeWidths()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s, {u"source"_s}));
        const auto widthOf = [&window](const QString &key) {
            const QWidget *field = window.page()->findChild<QLineEdit *>(u"field.properties/"_s
                                                                         + key);
            return field ? field->maximumWidth() : -1;
        };
        keepScreen(*window, u"field-widths"_s);
        QCOMPARE(widthOf(u"listenerConnectorProperties/host"_s),
                 pixelsOf(FieldWidth::Medium, &*window));
        QCOMPARE(widthOf(u"listenerConnectorProperties/port"_s),
                 pixelsOf(FieldWidth::Short, &*window));
        QCOMPARE(widthOf(u"transmissionModeProperties/startOfMessageBytes"_s),
                 pixelsOf(FieldWidth::Short, &*window));
        QCOMPARE(window.page()->statusText(), QString());
    }

    void everyEditorOfAMessageColorsIt()
    {
        const auto isColored = [](const QPlainTextEdit *editor, int line) {
            const auto formats = editor->document()->findBlockByNumber(line).layout()->formats();
            return !formats.isEmpty() && formats.front().length == 3
                && formats.front().format.foreground().color()
                == Tokens::of(editor->palette())[Token::CodeKeyword];
        };
        ExampleWindow window;
        QVERIFY(await(window.engine().deployment().apply(ChannelAction::Deploy, window.id())));
        QVERIFY(window.open(u"testPeer"_s));
        auto *sender = window.find<QPlainTextEdit>("senderContent");
        sender->setPlainText(u"MSH|^~\\&|A\nPID|1||4711"_s);
        QVERIFY(isColored(sender, 0) && isColored(sender, 1));
        keepScreen(*window, u"colors-sender"_s);
        sender->setPlainText(u"POST / HTTP/1.1\n\nMSH|^~\\&|A"_s);
        QVERIFY(!isColored(sender, 0) && isColored(sender, 2));

        // New colors are no edit.
        const QSignalSpy edits(sender, &QPlainTextEdit::textChanged);
        QVERIFY(window.run(u"view.theme.dark"_s));
        const bool isRenewed = isColored(sender, 2);
        QVERIFY(window.run(u"view.theme.light"_s) && isRenewed && edits.isEmpty());

        QVERIFY(window.open(u"steps"_s, {u"0"_s, u"transformer"_s}));
        QVERIFY(window.run(u"preview.saveAsTest"_s));
        QVERIFY(isColored(window.find<QPlainTextEdit>("testInput"), 1));
        keepScreen(*window.find("testInput")->window(), u"colors-test"_s);
        window.find("testInput")->window()->close();
        QVERIFY(window.click(window.find("editorSend")));
        QVERIFY(isColored(window.find<QPlainTextEdit>("sendText"), 1));
        keepScreen(*window.find("sendText")->window(), u"colors-send"_s);
    }

    void theLocatorGetsEveryKeyAfterAListOfCompletions()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"messages"_s));
        auto *filter = window.find<QLineEdit>("filterLine");
        filter->setFocus();
        QVERIFY(window.press(Qt::Key_Down) && QApplication::activePopupWidget());
        QVERIFY(window.run(u"go.locator"_s));
        for (const char letter : {'B', 'i', 'g'})
            QTest::keyClick(window->windowHandle(), letter);
        QCOMPARE(window->findChild<Locator *>()->text(), u"Big"_s);
        QCOMPARE(filter->text(), QString());
    }

    void theLocatorKnowsTheAdministratorsNamesOfADestination()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s, {u"destinations"_s, u"1"_s}));
        auto *locator = window->findChild<Locator *>();
        for (const char *name : {"message templates", "destination mappings", "ports in use",
                                 "export all channels", "user api", "iterator", "import messages",
                                 "lifetime statistics", "clone destination"}) {
            locator->open(QLatin1String(name));
            const QString first =
                locator->list()->model()->index(0, 0).data(Qt::AccessibleTextRole).toString();
            QVERIFY2(first.endsWith(QLatin1String(name) + u" in OIE's Administrator"_s,
                                    Qt::CaseInsensitive),
                     qPrintable(QLatin1String(name) + u": "_s + first));
        }
    }

    void controlYRedoesInAScript()
    {
        ExampleWindow window;
        for (const auto &[page, path] : {std::pair(u"channel"_s, u"scripts/deploy/1"_s),
                                         {u"globalScripts"_s, u"deploy/1"_s}}) {
            QVERIFY(window.open(page, path.split(u'/')));
            auto *area = qobject_cast<CodeArea *>(QApplication::focusWidget());
            QVERIFY(area);
            const QString before = area->text();
            QTest::keyClicks(area, u";"_s);
            QVERIFY(waitForIdle() && window.press(Qt::Key_Z, Qt::ControlModifier));
            QCOMPARE(area->text(), before);
            QVERIFY(window.press(Qt::Key_Y, Qt::ControlModifier));
            QCOMPARE(area->text(), u';' + before);
        }
    }

    void hiddenMessagesWaitWithNewChannels()
    {
        ExampleWindow window;
        window->navigateTo({PageId::Messages});
        QVERIFY(waitForIdle());
        MessageBrowser *browser = qobject_cast<MessagesPage *>(window.page())->browser();
        QVERIFY(window.open(u"dashboard"_s));
        const QSignalSpy searches(browser, &MessageBrowser::searchStarted);
        const ChannelId other = window.import(
            fillTemplate(channelTemplates()[1], {u"Other"_s, freePort(), {}}));
        QVERIFY(await(window.engine().deployment().apply(ChannelAction::Deploy, other)));
        QVERIFY(await(window.engine().messages().send(
            other, {sampleMessages().front().content, ContentForm::Text, {}, {}})));
        QVERIFY(waitForIdle() && searches.isEmpty());

        window->navigateTo({PageId::Messages});
        QVERIFY(waitForIdle());
        QCOMPARE(browser->channelId(), other);
        QCOMPARE(browser->shownMessage(), 1);
    }

    void messagesTakeTheOutlinesRoomInASmallWindow()
    {
        ExampleWindow window({1280, 720});
        QVERIFY(window.open(u"channel"_s) && window.find("pageOutline")
                && window.open(u"messages"_s));
        QVERIFY(!window.find("pageOutline") && !window.find("channelHeader")
                && window.find("outlineButton"));
        window->resize(1440, 900);
        QVERIFY(waitForIdle() && window.find("pageOutline") && window.find("channelHeader"));
    }

    void channelCommandsAreFoundFromATransformer()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"steps"_s) && window.run(u"channel.moveToGroup"_s));
        auto *menu = window.find<QMenu>("moveToGroup");
        menu->actions().last()->trigger(); // New group.
        menu->close();
        QVERIFY(waitForIdle());
        auto *name = window.find<QInputDialog>("groupName");
        name->setTextValue(u"Wards"_s);
        name->accept();
        QVERIFY(waitForIdle());
        const std::vector<ChannelGroup> groups = window.engine().configuration().channelGroups();
        QCOMPARE(groups.at(0).name, u"Wards"_s);
        QCOMPARE(groups.at(0).channels.size(), 1u);
        QVERIFY(window->registry()->find(u"channel.addDestination"_s)->isEnabled());
    }

    void aNoticeIsOneLineInTheStatusBar()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s));
        const auto placeOf = [](const QWidget *widget) {
            return QRect(widget->mapToGlobal(QPoint()), widget->size());
        };
        const QList<QRect> places{placeOf(window.page()), placeOf(window.find("statusFailed"))};
        const QWidget *focused = QApplication::focusWidget();
        for (const char *name : {"notice", "pageQuestion", "editorBar"}) {
            auto *bar = window->findChild<MessageBar *>(QLatin1String(name));
            bar->show(MessageBar::Kind::Error, u"Failed"_s, u"A long reason. "_s.repeated(100));
            QVERIFY(waitForIdle() && placeOf(window->statusBar()).contains(placeOf(bar)));
            QCOMPARE(places, QList({placeOf(window.page()), placeOf(window.find("statusFailed"))}));
            QVERIFY(window.find("noticeDetails") && QApplication::focusWidget() == focused);
            keepScreen(*window, u"notice-failure"_s);
            QVERIFY(window.click(window.find("statusStarted")) && !window.find("noticeDetails"));
            QVERIFY(window.click(bar) && window.find("noticeDetails"));
            QVERIFY(window.closeNotice() && !window.find("noticeDetails"));
        }

        auto *bar = window->findChild<MessageBar *>(u"editorBar"_s);
        bar->announce(MessageBar::Kind::Error, u"Failed"_s);
        QVERIFY(waitForIdle() && bar->isVisible() && !window.find("noticeDetails"));
        QVERIFY(window.run(u"window.closeTab"_s) && !MessageBar::noticeOf(*window));
        QVERIFY(window.find("statusText"));
    }

    void aNoticeEndsWithTheNextCommandOrPage()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s));
        auto *bar = window->findChild<MessageBar *>(u"notice"_s);
        auto *ofPage = window->findChild<MessageBar *>(u"editorBar"_s);
        bar->show(MessageBar::Kind::Good, u"Imported"_s, {}, {{u"Deploy now"_s, [] {}}});
        QVERIFY(window.click(window.find("status.problems")) && window.press(Qt::Key_F6));
        QVERIFY(bar->isVisible());
        QVERIFY(window.open(u"settings"_s) && !bar->hasMessage());

        QVERIFY(window.open(u"channel"_s));
        ofPage->show(MessageBar::Kind::Error, u"Nothing was changed"_s);
        bar->show(MessageBar::Kind::Warning, u"Left out"_s);
        QVERIFY(ofPage->isVisible() && window.click(window.find("messageBarMore")));
        QVERIFY(bar->isVisible());
        QVERIFY(window.press(Qt::Key_D, Qt::ControlModifier | Qt::AltModifier));
        QVERIFY(!bar->hasMessage());
        QVERIFY(window.open(u"channel"_s) && ofPage->isVisible());

        bar->announce(MessageBar::Kind::Info, u"Exporting…"_s, {}, {{u"Cancel"_s, [] {}}});
        QVERIFY(window.click(window.find("tool.go.back")) && bar->hasMessage());
        QVERIFY(window.open(u"channel"_s) && window.click(window.find("saveAndDeploy")));
        QVERIFY(window.find("statusSuccess") && !ofPage->hasMessage());
    }

    void aQuestionIsABannerThatADoubleClickDoesNotAnswer()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s));
        const QPoint corner = window.page()->mapToGlobal(QPoint());
        int answers = 0;
        auto *bar = window->findChild<MessageBar *>(u"question"_s);
        bar->ask(u"Delete?"_s, u"Reason\n"_s.repeated(100), {{u"Delete"_s, [&] { ++answers; }}});
        window->findChild<MessageBar *>(u"notice"_s)->show(MessageBar::Kind::Good, u"Exported"_s);
        QVERIFY(waitForIdle() && bar->asks() && window.find("notice"));
        keepScreen(*window, u"notice-question"_s);
        QCOMPARE(window.page()->mapToGlobal(QPoint()), corner);
        QVERIFY(corner.y() + window.page()->height() <= bar->mapToGlobal(QPoint()).y());
        QVERIFY(bar->height() < window->height() / 2);

        QTest::mouseDClick(bar->focusProxy(), Qt::LeftButton);
        QTest::mouseRelease(bar->focusProxy(), Qt::LeftButton);
        QCOMPARE(answers, 0);
        QVERIFY(window.open(u"settings"_s) && window.clickLink(u"Delete"_s));
        QCOMPARE(answers, 1);
        QVERIFY(window.press(Qt::Key_Escape) && !bar->hasMessage());
    }

    void showsWhatWouldBeSent()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s, {u"destinations"_s, u"2"_s})
                && window.press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier));
        QVERIFY(editExample(window, [](PropertyTree &document) {
            connectorElement(document, 2)->set("properties/channelTemplate", "To ${channelName}");
        }));
        QCOMPARE(window.find<QPlainTextEdit>("sentRequest")->toPlainText(),
                 u"Channel: none\n\nTo ADT example"_s);
        keepScreen(*window, u"sent-preview"_s);
    }

    void setsTheStorageOfASelection()
    {
        ExampleWindow window;
        const ChannelId queued = window.import(
            fillTemplate(channelTemplates()[1], {u"Queued"_s, freePort(), {}})
                .replace("<respondAfterProcessing>true", "<respondAfterProcessing>false"));
        QVERIFY(waitForIdle());
        window.find<QTreeView>("dashboardTree")->selectAll();
        QVERIFY(window.run(u"channel.storage"_s));
        window.find<QComboBox>("bulkStorageMode")->setCurrentText(u"Metadata"_s);
        window.find<QSpinBox>("bulkMetadataDays")->setValue(30);
        QVERIFY(window.click(window.find("bulkStorageSave")));
        QVERIFY(window.find<MessageBar>("bulkStorageBar")
                    ->text()
                    .contains(u"Queued: It has a queue"_s));
        const ChannelService &channels = window.engine().channels();
        QCOMPARE(channels.channelConfig(window.id())->storageMode, StorageMode::Metadata);
        QCOMPARE(channels.channelConfig(window.id())->pruning.metadataDays.value_or(0), 30);
        QVERIFY(!channels.channelConfig(queued)->pruning.metadataDays);
    }

    void splitViewBorrowsTheSidebar()
    {
        ExampleWindow window;
        QVERIFY(!window.find("workspaceTree") && window.run(u"view.channelList"_s));
        QVERIFY(window.open(u"channel"_s) && window.run(u"window.split"_s));
        QVERIFY(!window.find("workspaceTree"));
        QVERIFY(window.run(u"window.split"_s) && window.find("workspaceTree"));
        window->resize(1920, 1080);
        QVERIFY(waitForIdle() && window.run(u"window.split"_s) && window.find("workspaceTree"));
    }

    void anEmptyChannelListHasNoBlankRow()
    {
        Workspace workspace;
        MainWindow window(workspace.engine().services());
        window.show();
        QVERIFY(waitForIdle());
        window.findChild<QAbstractButton *>(u"openChannel"_s)->click();
        QVERIFY(window.findChild<QWidget *>(u"channelSwitcher"_s)->isVisible());
        QVERIFY(!window.findChild<QWidget *>(u"switcherList"_s)->isVisible());
    }

    void firstWindowFitsTheScreen()
    {
        Workspace workspace;
        QSettings().setValue(u"window/geometry"_s, QByteArray("not for this screen"));
        MainWindow window(workspace.engine().services());
        const QSize available = window.screen()->availableSize();
        window.resize(available);
        window.showWithinScreen();
        QVERIFY(window.isMaximized());
    }

    void storageSliderKeepsItsPlace()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s, {u"summary"_s}));
        const auto setQueue = [&window](const char *isOn) {
            return editExample(window, [isOn](PropertyTree &document) {
                connectorElement(document, 1)
                    ->set("properties/destinationConnectorProperties/queueEnabled", isOn);
            });
        };
        auto *slider = window.find<QSlider>("storageSlider");
        const auto place = [&] { return QRect(slider->mapTo(&*window, QPoint()), slider->size()); };
        for (int height = 840; height <= 1000; height += 20) {
            window->resize(1440, height);
            slider->setValue(0);
            QVERIFY(waitForIdle());
            const QRect before = place();
            slider->setValue(2);
            QVERIFY(waitForIdle());
            QCOMPARE(place(), before);
            QVERIFY(setQueue("true") && waitForIdle() && window.find("storageBar"));
            QCOMPARE(place(), before);
        }
    }

    void showsAndCopiesTheChannelId()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s, {u"summary"_s}));
        QVERIFY(window.click(window.find("summaryMore")));
        QCOMPARE(window.find<QLabel>("channelId")->text(), window.id());
        QVERIFY(window.click(window.find("copyChannelId")));
        QCOMPARE(QApplication::clipboard()->text(), window.id());
        QApplication::clipboard()->clear();
        QVERIFY(window.run(u"channel.copyId"_s));
        QCOMPARE(QApplication::clipboard()->text(), window.id());

        QVERIFY(window.open(u"dashboard"_s));
        const QAbstractItemModel *model = window.find<QTreeView>("dashboardTree")->model();
        window.find<QLineEdit>("dashboardFilter")->setText(window.id());
        QCOMPARE(model->index(0, DashboardModel::Id).data().toString(), window.id());
        QCOMPARE(model->index(0, DashboardModel::Description).data().toString(),
                 window.snapshot().description.simplified());
        QCOMPARE(model->index(2, DashboardModel::Endpoint, model->index(0, 0)).data().toString(),
                 u"Channel Writer"_s); // Its target is "none".
    }

    void remembersWhenAChannelWasModified()
    {
        Workspace workspace;
        const Timestamp start = QDateTime::currentMSecsSinceEpoch();
        QVERIFY(await(workspace.engine().channels().importXml(exampleChannel(freePort()))).ok());
        const Timestamp modified = workspace.engine().channels().snapshots().front().lastModified;
        QVERIFY(modified >= start);

        workspace.reopen();
        ChannelService &channels = workspace.engine().channels();
        const ChannelId id = channels.snapshots().front().id;
        QVERIFY(await(channels.saveChannel(*channels.channelConfig(id), Unconditional()))
                    .ok()); // No change.
        MainWindow window(workspace.engine().services());
        const QModelIndex cell = window.findChild<DashboardModel *>()->index(
            0, DashboardModel::Modified);
        QCOMPARE(cell.data(DashboardModel::SortRole).toLongLong(), modified);
        QVERIFY(!cell.data().toString().isEmpty());
    }

    void choosesLibrariesFromTheChannel()
    {
        ExampleWindow window;
        ConfigurationService &configuration = window.engine().configuration();
        QVERIFY(await(configuration.saveCodeTemplateLibraries(
                          {{u"dates"_s, u"Dates"_s, {}, 1, true, {}, {}, {}}}, Unconditional()))
                    .ok());
        QVERIFY(window.open(u"channel"_s, {u"summary"_s, u"libraries"_s}));
        QVERIFY(window.click(window.find("libraries.dates")));
        QVERIFY(!configuration.codeTemplateLibraries().front().isEnabledFor(window.id()));
        QVERIFY(configuration.codeTemplateLibraries().front().isEnabledFor(u"another"_s));
        QVERIFY(window.open(u"codeTemplates"_s, {u"dates"_s}));
        QVERIFY(window.click(window.find("librarySelectAll")));
        QCOMPARE(window.find<QLabel>("libraryChannelsTitle")->text(),
                 u"Enabled for 1 of 1 channels"_s);
        QVERIFY(window.run(u"edit.undo"_s)
                && window.open(u"channel"_s, {u"summary"_s, u"libraries"_s}));
        QVERIFY(window.click(window.find("libraries.add")));
        window.find<QMenu>("libraries.menu")->actions().front()->trigger();
        QVERIFY(waitForIdle());
        QVERIFY(configuration.codeTemplateLibraries().front().isEnabledFor(window.id()));
    }

    void appliesADataTypeToManyEntries()
    {
        ExampleWindow window;
        const QByteArray strip = "serializationProperties/stripNamespaces";
        const QByteArray ack = "responseGenerationProperties/successfulACKCode";
        QVERIFY(window.open(u"channel"_s, {u"summary"_s, u"dataTypes"_s}));
        QVERIFY(editExample(window, [&](PropertyTree &document) {
            PropertyTree &source = *document.find("sourceConnector/transformer");
            source.set(QByteArray("inboundProperties/" + ack), "CA");
            source.set(QByteArray("outboundProperties/" + strip), "true");
            connectorElement(document, 2)->set("transformer/outboundDataType", "RAW");
        }));
        const PropertyTree before = editedExample(window).document;
        const QList<QAction *> targets =
            window.find<QPushButton>("applyDataType")->menu()->actions();
        window.find<QListWidget>("dataTypeList")->setCurrentRow(1); // The source's outbound type.
        targets[2]->trigger(); // All destinations.
        const auto strips = [&](const DataTypeConfig &type) {
            return type.properties.flag(strip, false);
        };
        for (const ConnectorConfig &destination : editedExample(window).destinations) {
            QCOMPARE(destination.transformer.outbound.name, u"HL7V2"_s);
            QVERIFY(strips(destination.transformer.inbound)
                    && strips(destination.transformer.outbound));
            QVERIFY(!strips(destination.responseTransformer->inbound));
        }
        QVERIFY(!strips(editedExample(window).source.transformer.inbound));
        window.page()->undoStack()->undo();
        QVERIFY(editedExample(window).document == before);

        targets[0]->trigger(); // All entries.
        const DataTypeConfig &inbound = editedExample(window).source.transformer.inbound;
        QVERIFY(strips(inbound));
        QCOMPARE(inbound.properties.value(ack), "CA");
    }

    void applyingADataTypeAsksAboutTheValuesOfOtherEntries()
    {
        ExampleWindow window;
        const QByteArray strip = "serializationProperties/stripNamespaces";
        const QByteArray delimiter = "deserializationProperties/segmentDelimiter";
        QVERIFY(window.open(u"channel"_s, {u"summary"_s, u"dataTypes"_s}));
        QVERIFY(editExample(window, [&](PropertyTree &document) {
            document.set(QByteArray("sourceConnector/transformer/inboundProperties/" + strip),
                         "true");
            connectorElement(document, 1)
                ->set(QByteArray("transformer/outboundProperties/" + delimiter), "\\r\\n");
        }));

        for (const auto &[answer, expected] : {std::pair(QMessageBox::AcceptRole, "\\r\\n"),
                                               std::pair(QMessageBox::DestructiveRole, "\\r")}) {
            window.find<QPushButton>("applyDataType")->menu()->actions().first()->trigger();
            auto *question = window.find<QMessageBox>("ownValuesQuestion");
            QVERIFY(question);
            QCOMPARE(question->informativeText(), u"D1 Lab · Outbound: Segment delimiter"_s);
            for (QAbstractButton *button : question->buttons()) {
                if (question->buttonRole(button) == answer)
                    button->click();
            }

            const PropertyTree properties =
                editedExample(window).connector(1)->transformer.outbound.properties;
            QVERIFY(properties.flag(strip, false));
            QCOMPARE(properties.value(delimiter), expected);
        }
    }

    void exportedConnectorsCanBeImported()
    {
        ExampleWindow window;
        const QString file = window.workspace().file(u"connector.xml"_s, {});
        QVERIFY(window.open(u"channel"_s, {u"summary"_s})
                && !window.run(u"page.exportConnector"_s));
        auto *page = qobject_cast<ChannelPage *>(window.page());
        QVERIFY(window.open(u"channel"_s, {u"source"_s}));
        page->exportConnector(file);
        page->importConnector(file);
        QVERIFY(!page->isModified());

        QVERIFY(window.open(u"channel"_s, {u"destinations"_s, u"3"_s}));
        page->exportConnector(file);
        page->importConnector(file);
        const std::vector<ConnectorConfig> &all = editedExample(window).destinations;
        QCOMPARE(all.back().name, u"Ward list 2"_s);
        QVERIFY(all.back().properties == all[2].properties);
        QCOMPARE(all.back().filter.rules.size(), size_t(1));
    }

    void locatorFindsSettingsAndDisabledCommands()
    {
        ExampleWindow window;
        auto *locator = window.find<Locator>("locator");
        const auto choose = [&](const QString &typed, const QString &label) {
            locator->open(typed);
            const QAbstractItemModel *model = locator->list()->model();
            const QModelIndexList rows = model->match(model->index(0, 0), Qt::DisplayRole, label);
            locator->list()->setCurrentIndex(rows.value(0));
            return !rows.isEmpty() && window.press(Qt::Key_Return);
        };
        QVERIFY(choose(u"prun"_s, u"Block size"_s));
        QVERIFY(window.find("prunerBlockSize")->hasFocus());
        QVERIFY(choose(u"backup"_s, u"Back up…"_s));
        QVERIFY(!window.find("backUp")->visibleRegion().isEmpty());

        QVERIFY(choose(u"export"_s, u"Export…"_s)); // No channel is selected.
        QVERIFY(locator->hasFocus());
    }

    void locatorTakesTheKeysFromADetachedWindow()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"settings"_s) && window.run(u"window.moveOut"_s));
        QWidget *detached = window.page()->window();
        QVERIFY(QTest::qWaitForWindowActive(detached));
        QVERIFY(window.press(Qt::Key_K, Qt::ControlModifier));
        QVERIFY(window.find("locator")->hasFocus());
        QVERIFY(window.press(Qt::Key_Escape));
        QVERIFY(detached->isActiveWindow());
    }

    void showsTheEnvironment()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"settings"_s) && !window.find("environment"));
        QVERIFY(!window.find("pageSave")->isEnabled());
        QTest::keyClicks(window.find("environmentName"), u"Production"_s);
        auto *color = window.find<QComboBox>("environmentColor");
        color->setCurrentText(u"Red"_s);
        QVERIFY(window.click(window.find("pageSave")));
        auto *label = window.find<QLabel>("environment");
        QVERIFY(label && label->width() >= label->sizeHint().width());
        QCOMPARE(label->text(), u"Production"_s);
        QCOMPARE(label->grab().toImage().pixelColor(2, 2).name(), color->currentData().toString());
        QCOMPARE(window->windowTitle(), u"Production (data) – Millrace"_s);
        keepScreen(*window, u"environment"_s);
    }

    void groupMenuHasNoCommandsForOneChannel()
    {
        ExampleWindow window;
        QVERIFY(await(window.engine().configuration().saveChannelGroups(
                          {{u"g"_s, u"Wards"_s, {}, 1, {window.id()}}}, Unconditional()))
                    .ok());
        QVERIFY(waitForIdle());
        auto *pane = window->findChild<WorkspacePane *>();
        QMenu menu;
        pane->fillMenu(&menu, pane->view()->model()->index(0, 0));
        const auto has = [&](const QString &id) {
            return menu.actions().contains(window->registry()->find(id));
        };
        QVERIFY(has(u"channel.deploy"_s) && !has(u"channel.rename"_s) && !has(u"channel.export"_s));
    }
};

MILLRACE_GUI_TEST(tst_Workbench)

} // namespace tst_workbench

#include "tst_workbench.moc"
