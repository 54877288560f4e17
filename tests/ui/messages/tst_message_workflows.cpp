// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Message Browser in the main window, on the example from the start page.
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"
#include "tests/ui/example_lab.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/screens.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/viewer/documents/hex_view.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/viewer/message_path.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/send/send_dialog.h"
#include "ui/messages/compare_page.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/reprocess/reprocess_form.h"
#include "ui/monitor/panels/tail_panel.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_panes.h"

#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTableWidget>
#include <QTextBrowser>
#include <QToolButton>
#include <QTreeWidget>

namespace tst_message_workflows {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;
using Column = MessageTableModel::Column;

class tst_MessageWorkflows : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void showsRowsAndStages_data();
    void showsRowsAndStages();
    void showsTheExampleInTheEditor();
    void movingThroughMessagesMovesNoPane();
    void newSearchClearsThePanes();
    void pathLeadsThroughChannels();
    void maximizesViewerAndTable();
    void choosesColumns();
    void searchesByField();
    void opensTheRejectingRule();
    void comparesMessages();
    void namesAMoveUnderMaskAndInLatin1();
    void sendsWithOptionsAndExplainsFailure();
    void showsBadFrames();
    void reprocessesInASeparateWindow();

private:
    template<typename T>
    T *find(const char *name) const
    {
        return m_window->findChild<T *>(QLatin1String(name));
    }
    void saveExample(const std::function<void(PropertyTree &)> &change);
    MessageListModel *model() const { return m_browser->table()->messages(); }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MainWindow> m_window;
    MessageBrowser *m_browser = nullptr;
};

void tst_MessageWorkflows::init()
{
    if (keepsScreens()) // The pictures show the temporary folder, which is named after this.
        QCoreApplication::setApplicationName(u"millrace"_s);
    m_workspace = std::make_unique<Workspace>();
    QSettings().setValue(u"theme"_s, qEnvironmentVariable("MILLRACE_THEME", u"light"_s));
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->resize(1440, 900);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    find<QAbstractButton>("startExample")->click();
    QVERIFY(waitForIdle());
    QVERIFY(waitForExampleLab(m_workspace->engine().messages(), 5));
    find<MessageBar>("notice")->dismiss();
    find<QAbstractButton>("exampleClose")->click();
    m_window->navigateTo(targetForMessages(exampleChannelId()));
    QVERIFY(waitForIdle());
    m_browser = m_window->findChild<MessageBrowser *>();
    QCOMPARE(m_browser->shownMessage(), MessageId(5));
}

void tst_MessageWorkflows::cleanup()
{
    m_window.reset();
    m_workspace.reset();
}

void tst_MessageWorkflows::saveExample(const std::function<void(PropertyTree &)> &change)
{
    ChannelService &channels = m_workspace->engine().channels();
    PropertyTree document = channels.channelConfig(exampleChannelId())->document;
    change(document);
    QVERIFY(await(channels.saveChannel(*authoring::readChannel(document), Unconditional())));
    QVERIFY(waitForIdle());
}

void tst_MessageWorkflows::showsRowsAndStages_data()
{
    QTest::addColumn<QSize>("size");
    QTest::addColumn<int>("leastRows");
    QTest::newRow("1280") << QSize(1280, 720) << 6;
    QTest::newRow("1440") << QSize(1440, 900) << 10;
    QTest::newRow("1920") << QSize(1920, 1080) << 12;
}

void tst_MessageWorkflows::showsRowsAndStages()
{
    QFETCH(QSize, size);
    QFETCH(int, leastRows);
    m_window->resize(size);
    QVERIFY(waitForIdle());
    Q_EMIT m_browser->panes()->columnRequested(u"PID-5.1"_s);
    const auto reset = qScopeGuard([this] { Q_EMIT m_browser->table()->columnsReset(); });
    m_browser->showMessage(3);
    QTRY_COMPARE(model()->index(0, model()->columnCount() - 1).data().toString(), u"Fictum"_s);
    QVERIFY(waitForIdle());
    keepScreen(*m_window, u"browser-%1"_s.arg(size.width()));
    QCOMPARE(m_window->size(), size);
    const MessagePanes *panes = m_browser->panes();
    // What is changed first must be in view.
    const QStringList expected{u"MSH|"_s, u"LABSYS"_s, u"LABSYS"_s, u"LABSYS"_s, u"MSA|AA|"_s};
    QCOMPARE(panes->paneCount(), expected.size());
    for (int number = 1; number <= panes->paneCount(); ++number) {
        const ContentText *text = panes->pane(number)->text();
        const QRect visible = text->viewport()->visibleRegion().boundingRect();
        const QTextCursor found = text->document()->find(expected[number - 1]);
        QVERIFY(!found.isNull() && visible.contains(text->cursorRect(found)));
        QCOMPARE(text->horizontalScrollBar()->maximum(), 0);
        QVERIFY(visible.height() >= (number <= 3 ? 7 : 3) * text->fontMetrics().height());
        QVERIFY(visible.width() >= 36 * text->fontMetrics().horizontalAdvance(u'x'));
    }
    const MessageTableView *table = m_browser->table();
    QCOMPARE(table->horizontalScrollBar()->maximum(), 0);
    QVERIFY(table->columnWidth(model()->columnOf(Column::Note)) >= 200);
    for (int more = 0; more < leastRows; ++more) // The table is only as high as its rows.
        QVERIFY(await(m_workspace->engine().messages().send(exampleChannelId(), someMessage())));
    QVERIFY(waitForIdle());
    const int rows = table->viewport()->visibleRegion().boundingRect().height()
        / table->visualRect(model()->index(0, 0)).height();
    qInfo("%d rows; panes of %d by %d pixels", rows, panes->pane(1)->width(),
          panes->pane(1)->height());
    QVERIFY(rows >= leastRows);
    QCOMPARE(layoutFlaws(*m_browser, LayoutCheck::Labels), QStringList());
}

void tst_MessageWorkflows::movingThroughMessagesMovesNoPane()
{
    saveExample([](PropertyTree &channel) {
        channel.set("preprocessingScript",
                    "if (message == 'throw') throw 'no '.repeat(300); return message;");
    });
    Engine &engine = m_workspace->engine();
    QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, exampleChannelId())));
    QByteArrayList contents{"throw", "not HL7", QByteArray("\0\1\2", 3), "{\"a\": 1}"};
    for (const SampleMessage &sample : sampleMessages())
        contents += sample.content;
    contents += contents.last() + "\rNTE|1||" + QByteArray("long ").repeated(2000);
    for (int number = 0; number < 95; ++number) {
        RawMessage message;
        message.content = contents[number % contents.size()];
        if (number % 7 == 0)
            message.attachments = {{Attachment::newId(), u"text/plain"_s, "note"}};
        QVERIFY(await(engine.messages().send(exampleChannelId(), message)));
    }
    m_window->resize(1280, 720);
    m_browser->setFilterText(u"id:1.."_s);
    QVERIFY(waitForIdle());
    const MessagePanes *panes = m_browser->panes();
    const auto places = [&] {
        QList<QRect> rects;
        for (int number = 1; number <= 6; ++number) {
            const QWidget *cell = number < 6 ? static_cast<QWidget *>(panes->pane(number))
                                             : panes->details();
            rects += QRect(cell->mapTo(m_window.get(), QPoint()), cell->size());
        }
        return rects;
    };
    QList<QRect> first = places();
    QStringList subject;
    m_browser->showMessage(100);
    QSet<QString> looks;
    const MessageId last = isNightly() ? 1 : 76; // The contents repeat.
    for (MessageId id = 100; id >= last; --id) {
        QVERIFY(waitForIdle());
        QCOMPARE(panes->message()->messageId, id);
        // Only the line between the two rows may move, and only for another type or destination.
        const Value type = panes->message()->connectorMessages[0].metaData.value(u"TYPE"_s);
        const QStringList now{type.toText(), QString::number(panes->destination())};
        QCOMPARE(places()[0].topLeft(), first[0].topLeft());
        QCOMPARE(places()[5].bottomLeft(), first[5].bottomLeft());
        if (std::exchange(subject, now) != now)
            first = places();
        QCOMPARE(places(), first);
        looks += panes->pane(2)->notice().left(20) + panes->pane(4)->notice();
        QTest::keyClick(m_browser->table(), Qt::Key_Down);
    }
    QVERIFY(looks.size() >= 2);
    m_browser->setFilterText(u"Sampleson"_s);
    QVERIFY(waitForIdle() && !panes->findChild<QLineEdit *>(u"findInPanes"_s)->isVisible());
    first = places();
    panes->findChild<QAction *>(u"messages.find"_s)->trigger();
    QVERIFY(waitForIdle() && find<QLineEdit>("findInPanes")->isVisible());
    QCOMPARE(places(), first);
    keepScreen(*m_window, u"browser-hits"_s);
    m_browser->setFilterText(u"status:E"_s);
    QVERIFY(waitForIdle());
    keepScreen(*m_window, u"browser-errors"_s);
}

void tst_MessageWorkflows::newSearchClearsThePanes()
{
    m_browser->setFilterText(u"Fictum"_s);
    QVERIFY(!m_browser->panes()->message());
    QVERIFY(m_browser->panes()->pane(1)->text()->toPlainText().isEmpty());
    QVERIFY(!m_window->registry()->find(u"messages.trace"_s)->isEnabled());
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->panes()->message()->messageId, MessageId(5));
}

// README shows these screens.
void tst_MessageWorkflows::showsTheExampleInTheEditor()
{
    const ChannelId id = exampleChannelId();
    m_window->navigateTo({PageId::Channel, id, SummaryPlace()});
    QTRY_VERIFY(waitForIdle() && find<QWidget>("storageCost")->isVisible());
    keepScreen(*m_window, u"example-summary"_s);

    m_window->navigateTo(
        {PageId::Channel, id, ConnectorPlace{1, "destinationConnectorProperties/threadCount"}});
    QTRY_VERIFY(waitForIdle()
                && find<QPlainTextEdit>("sentRequest")->toPlainText().contains(u"|LABSYS|"));
    keepScreen(*m_window, u"example-destinations"_s);

    m_window->navigateTo(
        {PageId::Steps, id, StepPlace{sourceMetaDataId, StepPart::Transformer, u"0"_s}});
    QVERIFY(waitForIdle());
    keepScreen(*m_window, u"example-transformer"_s);
}

void tst_MessageWorkflows::reprocessesInASeparateWindow()
{
    m_window->pages()->panes()->moveToWindow(m_window->pages()->current());
    QVERIFY(waitForIdle());
    QVERIFY(m_browser->window() != m_window.get());

    m_browser->messageActions()->action(MessageActions::Command::Reprocess)->trigger();
    QVERIFY(waitForIdle());
    const auto *form = m_browser->findChild<ReprocessForm *>();
    QVERIFY(form && form->isVisible());
}

void tst_MessageWorkflows::pathLeadsThroughChannels()
{
    saveExample([](PropertyTree &tree) {
        const PropertyTree standalone = *authoring::readElement(exampleChannel(0));
        PropertyTree &lab = *tree.find("destinationConnectors/connector");
        for (const char *element : {"properties", "transportName"})
            *lab.child(
                element) = *standalone.child("destinationConnectors")->children[1].child(element);
        lab.set("properties/channelId", exampleLabId().toUtf8());
    });
    QVERIFY(
        await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, exampleChannelId())));
    RawMessage transfer;
    transfer.content = sampleMessages()[4].content;
    QVERIFY(await(m_workspace->engine().messages().send(exampleChannelId(), transfer)));
    m_window->navigateTo(targetForMessage(exampleChannelId(), 6));
    QVERIFY(waitForIdle());

    const auto page = [this] { return m_window->pages()->current(); };
    const auto path = [page] {
        QString text;
        for (const PathStep &step : page()->findChild<MessagePath *>()->steps())
            text += (step.followsPrevious ? u'>' : u',') + step.label + u' '
                + QLatin1Char(char(*step.status));
        return text;
    };
    QCOMPARE(path(), u">ADT example 6 T>D1 Lab S>Example lab S,D2 Archive S,D3 Ward list F"_s);
    page()->findChildren<QAbstractButton *>(u"pathStep"_s).at(2)->click();
    QVERIFY(waitForIdle());
    QCOMPARE(page()->location(), targetForMessage(exampleLabId(), 6));
    QVERIFY2(path().startsWith(u">ADT example S>Example lab 6 T>"_s), qPrintable(path()));
}

void tst_MessageWorkflows::maximizesViewerAndTable()
{
    const int height = m_browser->panes()->height();
    m_browser->table()->setFocus();
    QTest::keyClick(m_window.get(), Qt::Key_F7);
    QVERIFY(waitForIdle());
    QVERIFY(!m_browser->table()->isVisible() && m_browser->panes()->height() > height);
    QVERIFY(m_browser->panes()->pane(1)->text()->hasFocus());
    QTest::keyClick(m_window.get(), Qt::Key_F7, Qt::ShiftModifier);
    QVERIFY(m_browser->table()->hasFocus() && !m_browser->panes()->isVisible());
    QTest::keyClick(m_window.get(), Qt::Key_F7, Qt::ShiftModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->panes()->height(), height);
    m_browser->panes()->focusPane(1);
    QVERIFY(m_browser->panes()->pane(1)->text()->find(u"Fictum"_s));
    QTest::keyClick(m_window.get(), Qt::Key_F, Qt::ControlModifier);
    QCOMPARE(find<QLineEdit>("findInPanes")->text(), u"Fictum"_s);
    keepScreen(*m_window, u"browser-details"_s);
}

void tst_MessageWorkflows::choosesColumns()
{
    const int time = model()->columnOf(Column::Time);
    auto *menu = find<QMenu>("columnMenu");
    Q_EMIT menu->aboutToShow();
    QCOMPARE(menu->actions().at(time - 1)->text(), u"Time"_s);
    QVERIFY(m_browser->table()->isColumnHidden(time));
    menu->actions().at(time - 1)->trigger();
    QVERIFY(!m_browser->table()->isColumnHidden(time));
    m_window->registry()->run(u"window.closeTab"_s);
    QVERIFY(waitForIdle());
    m_window->navigateTo(targetForMessages(exampleChannelId()));
    QVERIFY(!m_window->findChild<MessageBrowser *>()->table()->isColumnHidden(time));
}

void tst_MessageWorkflows::searchesByField()
{
    const auto found = [this](const QString &filter) {
        m_browser->setFilterText(filter);
        return waitForIdle() ? model()->rowCount() : -1;
    };
    QCOMPARE(found(u"PID-5.1=Sampleson"_s), 1);
    QCOMPARE(m_browser->shownMessage(), MessageId(1));
    QCOMPARE(m_browser->panes()->pane(1)->text()->hits().size(), 1u);
    QCOMPARE(found(u"PID-5.2=Sampleson"_s), 0);
    QCOMPARE(found(u"MSH-9=ADT^A01,ADT^A03"_s), 2);
    QCOMPARE(found(u"PID-5.1==sampleson"_s), 0);
    QCOMPARE(found(u"PID-5.1!=Sampleson PID-6 is empty"_s), 4);
}

void tst_MessageWorkflows::opensTheRejectingRule()
{
    const QModelIndex note = model()->index(0, model()->columnOf(Column::Note));
    const QString expected = u"Filtered by rule 1 “Only admissions and discharges”."_s;
    QCOMPARE(note.data().toString(), QString());
    saveExample([](PropertyTree &channel) {
        auto &rules =
            channel.child("destinationConnectors")->children[2].find("filter/elements")->children;
        rules.push_back(rules.front());
        rules.front().set("name", "Inserted later");
        rules.back().set("sequenceNumber", "1");
        rules.back().set("operator", "AND");
    });
    m_browser->panes()->setDestination(3);
    keepScreen(*m_window, u"browser-filtered"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->panes()->pane(4)->notice(), expected);
    QCOMPARE(m_browser->panes()->pane(5)->notice(), u"Filtered."_s);
    QSignalSpy opened(m_window->pages()->current(), &Page::navigationRequested);
    QVERIFY(waitForIdle());
    m_browser->panes()->pane(4)->findChild<LinkButton *>(u"ruleLink"_s)->click();
    QCOMPARE(opened.at(0).at(0).value<NavigationTarget>().toString(),
             u"steps/%1/3/filter/1/1"_s.arg(exampleChannelId()));
}

void tst_MessageWorkflows::comparesMessages()
{
    m_browser->table()->selectionModel()->select(
        model()->indexOf(1), QItemSelectionModel::Select | QItemSelectionModel::Rows);
    QTest::keyClick(m_window.get(), Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(waitForIdle());
    const auto *page = qobject_cast<ComparePage *>(m_window->pages()->current());
    QVERIFY(page);
    auto *differences = find<QTreeWidget>("differences");
    const auto row = [differences](const QString &field) {
        const QTreeWidgetItem *item = differences->findItems(field, Qt::MatchExactly).value(0);
        return item ? QStringList{item->text(1), item->text(2), item->text(3)} : QStringList();
    };
    QCOMPARE(row(u"PID-5.1"_s), (QStringList{u"Family Name"_s, u"Sampleson"_s, u"Fictum"_s}));
    QCOMPARE(row(u"MSH-3"_s), QStringList());
    differences->setCurrentItem(differences->findItems(u"PID-5.1"_s, Qt::MatchExactly).first());
    QStringList selected;
    for (const ContentText *text : page->findChildren<ContentText *>())
        selected += text->textCursor().selectedText();
    selected.sort();
    QCOMPARE(selected, (QStringList{u"Fictum"_s, u"Sampleson"_s}));
    keepScreen(*m_window, u"compare"_s);
    auto *stages = find<QTreeWidget>("comparedStages");
    QCOMPARE(stages->topLevelItem(3)->text(1), u"Sent / Filtered"_s);
    stages->setCurrentItem(stages->findItems(u"Sent"_s, Qt::MatchRecursive).first());
    QCOMPARE(row(u"PID-5.1"_s).value(1), u"SAMPLESON"_s);

    m_window->registry()->run(u"view.mask"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(row(u"PID-5.1"_s).value(1), QString(9, QChar(0x2022)));
    for (const ContentText *text : page->findChildren<ContentText *>())
        QVERIFY(!text->toPlainText().contains(u"SAMPLESON"_s));
    m_window->registry()->run(u"view.mask"_s);

    m_window->navigateTo(targetForComparison({exampleChannelId(), 1}, {exampleLabId(), 1}));
    QVERIFY(waitForIdle());
    stages->setCurrentItem(stages->topLevelItem(0)->child(0));
    QCOMPARE(row(u"MSH-5"_s).mid(1), (QStringList{u"MILLRACE"_s, u"LABSYS"_s}));
    m_window->navigateTo(targetForComparison({exampleChannelId(), 1}, {exampleLabId(), 99}));
    QVERIFY(waitForIdle());
    QString notices;
    for (const ContentPane *pane : page->findChildren<ContentPane *>())
        notices += pane->notice();
    QVERIFY(notices.contains(u"99 could not be read"_s));
    QCOMPARE(differences->topLevelItemCount(), 0);
}

void tst_MessageWorkflows::namesAMoveUnderMaskAndInLatin1()
{
    const auto sideWith = [](const QByteArray &segments) {
        ComparedMessage side{{}, {}};
        side.message.connectorMessages.emplace_back().raw = Content{
            "MSH|^~\\&|A\rPID|1||7||M\xFCller\r" + segments, u"HL7V2"_s};
        side.mask = std::make_shared<const PatientMask>(side.message);
        return side;
    };
    const auto stages = compareStages(
        {sideWith("PV1|1\rAL1|1\rDG1|1\r"), sideWith("AL1|1\rDG1|1\rPV1|1\r")});
    QCOMPARE(stages.at(0).differences.at(0).after, u"PV1 at position 5"_s);
}

void tst_MessageWorkflows::sendsWithOptionsAndExplainsFailure()
{
    const QByteArray sample = sampleMessages().front().content;
    saveExample([&sample](PropertyTree &channel) {
        channel.set("preprocessingScript", "if ($('fail')) throw 'told to fail'; return message;");
        channel.set("sourceConnector/transformer/inboundTemplate", sample);
    });
    QVERIFY(
        await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, exampleChannelId())));
    QVERIFY(waitForIdle()); // The command is disabled while the channel is being deployed.
    m_window->registry()->run(u"channel.sendMessage"_s);
    QVERIFY(find<SendDialog>("sendDialog"));
    QMenu *samples = find<QToolButton>("sendSamples")->menu();
    Q_EMIT samples->aboutToShow();
    QCOMPARE(samples->actions().first()->text(), u"Inbound message template"_s);
    samples->actions().first()->trigger();
    find<QListWidget>("sendDestinations")->item(1)->setCheckState(Qt::Unchecked);
    find<QToolButton>("sendAddVariable")->click();
    auto *map = find<QTableWidget>("sendSourceMap");
    map->item(0, 0)->setText(u"ward"_s);
    map->item(0, 1)->setText(u"7"_s);
    find<QAbstractButton>("sendButton")->click();
    QVERIFY(waitForIdle());
    const Message sent = *await(
        m_workspace->engine().messages().loadMessage(exampleChannelId(), 6));
    QCOMPARE(sent.connectorMessages.front().sourceMap.value(u"ward"_s).toText(), u"7"_s);
    QVERIFY(findConnector(sent, 1) && !findConnector(sent, 2) && findConnector(sent, 3));

    map->item(0, 0)->setText(u"fail"_s);
    find<QAbstractButton>("sendButton")->click();
    auto *outcome = find<MessageBar>("sendOutcome");
    QCOMPARE(outcome->text().trimmed(), u"Sending…"_s);
    QVERIFY(waitForIdle());
    QVERIFY2(outcome->text().contains(u"told to fail"_s), qPrintable(outcome->text()));
    auto *dialog = find<SendDialog>("sendDialog");
    keepScreen(*dialog, u"send-failed"_s);
    outcome->findChildren<LinkButton *>().last()->click();
    QVERIFY(waitForIdle());
    QVERIFY(!dialog->isVisible());
    QCOMPARE(m_browser->shownMessage(), MessageId(7));
    QVERIFY(m_browser->panes()->details()->errors()->isVisible());
    keepScreen(*m_window, u"browser-failed"_s);
    dialog->setContent(sample, u"another"_s);
    QVERIFY(outcome->isHidden());
}

void tst_MessageWorkflows::showsBadFrames()
{
    const ChannelConfig channel = *m_workspace->engine().channels().channelConfig(
        exampleChannelId());
    MllpClient client(
        quint16(channel.source.properties.number("listenerConnectorProperties/port", 0)));
    QVERIFY(client.sendRaw("\013MSH|^~\\&|Doe"));
    client.finishSending();
    QVERIFY(client.waitForClose());
    m_window->registry()->run(u"tools.connections"_s);
    auto *panel = m_window->findChild<ConnectionsPanel *>();
    QTableView *view = panel->view();
    const auto link = [view] {
        return view->model()->match(view->model()->index(0, 4), Qt::DisplayRole, u"13"_s).value(0);
    };
    QTRY_VERIFY_WITH_TIMEOUT(link().isValid(), pollTimeoutMs);
    keepScreen(*m_window, u"connections"_s);
    for (const char *expected : {"0b 4d 53 48 7c", "0b 2a 2a 2a 7c"}) {
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, view->visualRect(link()).center());
        auto *dialog = find<QDialog>("badFrameDialog");
        QVERIFY(dialog);
        QVERIFY(dialog->findChild<HexView *>()->line(0).contains(QLatin1String(expected)));
        keepScreen(*dialog, u"bad-frame"_s);
        delete dialog;
        m_window->registry()->run(u"view.mask"_s);
    }
}

MILLRACE_GUI_TEST(tst_MessageWorkflows)

} // namespace tst_message_workflows

#include "tst_message_workflows.moc"
