// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Message Browser's panes: stage selection, missing stages, headers and saved state.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/panes_fixture.h"
#include "ui/common/theme/style.h"
#include "ui/common/theme/theme.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_path.h"
#include "ui/common/viewer/pane_panels.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/text.h"

#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTextBlock>
#include <QTextBrowser>
#include <QToolButton>

namespace tst_message_panes {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_MessagePanes : public PanesFixture
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { begin(u"tst_message_panes"_s); }
    void init() { openPanes(); }
    void fiveStagesAtOnce();
    void panesByKey();
    void pathChoosesTheConnector();
    void longPathKeepsTheDestinationInView();
    void takesTheChannelFromTheMessage();
    void opensAtTheFirstChange_data();
    void opensAtTheFirstChange();
    void lateMessageClearsThePanes();
    void titleMenu();
    void explainsMissingStages();
    void sentPanel();
    void responsePanel();
    void emptyContentKeepsNoOtherNotice();
    void errorResponseIsAmongTheErrors();
    void wrapsLines();
    void maximizesAPane();
    void findsText();
    void highlightsFields();
    void revealsErrors();
    void namesTheRejectingRule();
    void menuHeadingsHaveRoom();
    void narrowPanesShortenTheirTexts();
    void notStoredLeadsToTheMode();
    void stateIsRemembered();
    void namesForScreenReaders();
};

void tst_MessagePanes::fiveStagesAtOnce()
{
    QCOMPARE(m_panes->paneCount(), 5);
    const auto lines = [](QByteArray text) { return QString::fromUtf8(text.replace('\r', '\n')); };
    QCOMPARE(shownText(m_panes->pane(1)), lines(raw));
    QVERIFY(shownText(m_panes->pane(2)).contains(u"\n    <PID.5><PID.5.1>TESTFAMILY</PID.5.1>"_s));
    QCOMPARE(shownText(m_panes->pane(3)), lines(encoded));
    QCOMPARE(shownText(m_panes->pane(4)), lines(encoded)); // the payload of Sent
    QCOMPARE(shownText(m_panes->pane(5)), lines(ack));
    for (int number = 1; number <= 5; ++number) {
        QVERIFY(m_panes->pane(number)->text()->isVisible());
        QVERIFY(m_panes->pane(number)->width() > 200);
        QVERIFY(m_panes->pane(number)->height() > 120);
    }
}

void tst_MessagePanes::panesByKey()
{
    for (int number = 1; number <= 5; ++number) {
        QTest::keyClick(m_panes.get(), Qt::Key(Qt::Key_0 + number), Qt::ControlModifier);
        QCOMPARE(m_panes->activePane(), number);
        QVERIFY(m_panes->pane(number)->isAncestorOf(QApplication::focusWidget()));
    }
}

void tst_MessagePanes::titleMenu()
{
    const auto *owner = m_panes->pane(3)->findChild<QLabel *>(u"stageOwner"_s);
    QCOMPARE(m_panes->pane(3)->findChild<QLabel *>(u"stageTitle"_s)->text(), u"3 Encoded"_s);
    QCOMPARE(owner->text(), u"Source"_s);
    QMenu *menu = m_panes->pane(3)->findChild<QToolButton *>(u"paneMenu"_s)->menu();
    Q_EMIT menu->aboutToShow();
    const QList<QAction *> stages = menu->actions().sliced(4, 6); // They follow the views.
    QStringList texts;
    for (const QAction *action : stages)
        texts += action->text();
    QCOMPARE(texts.join(u','), u"Source,Encoded,D1 Archive,Encoded,D2 Lab,Encoded"_s);
    stages.last()->trigger();
    QCOMPARE(m_panes->pane(3)->stage(), (StageKey{2, ContentType::Encoded}));
    QCOMPARE(owner->text(), u"D2 Lab"_s);
}

void tst_MessagePanes::pathChoosesTheConnector()
{
    ChannelConfig config = channel();
    config.destinations[1].transformer.steps.emplace_back().enabled = true;
    m_panes->setChannel(config);
    const auto steps = m_panes->findChildren<QAbstractButton *>(u"pathStep"_s);
    QCOMPARE(steps.size(), 3);
    QCOMPARE(steps[2]->accessibleName(), u"D2 Lab · Error"_s);
    const auto connectorsAfter = [this](QAbstractButton *step) {
        QTest::mouseClick(step, Qt::LeftButton);
        QString connectors;
        for (const StageKey stage : m_panes->stages())
            connectors += QString::number(stage.connector);
        return connectors;
    };
    QCOMPARE(connectorsAfter(steps[1]), u"00111"_s);
    QCOMPARE(m_panes->pane(5)->notice(), u"File written"_s);
    QCOMPARE(connectorsAfter(steps[2]), u"02222"_s);
    QCOMPARE(connectorsAfter(steps[0]), u"00020"_s); // Response shows what the sender got.
}

void tst_MessagePanes::longPathKeepsTheDestinationInView()
{
    Message wide = message();
    for (int id = 3; id <= 40; ++id) {
        wide.connectorMessages.push_back(wide.connectorMessages[1]);
        wide.connectorMessages.back().metaDataId = id;
        wide.connectorMessages.back().orderId = id;
    }
    m_panes->setMessage(wide);
    const auto steps = m_panes->findChildren<QAbstractButton *>(u"pathStep"_s);
    QVERIFY(steps.first()->isVisible() && !steps.last()->isVisible());
    auto *more = m_panes->findChild<QToolButton *>(u"wholePath"_s);
    QVERIFY(m_panes->path()->rect().contains(more->geometry()) && more->isVisible());
    Q_EMIT more->menu()->aboutToShow();
    more->menu()->actions().last()->trigger();
    QCOMPARE(m_panes->destination(), 40);
    QVERIFY(steps.last()->isVisible());
}

void tst_MessagePanes::takesTheChannelFromTheMessage()
{
    ChannelConfig other = channel();
    other.id = u"c2"_s;
    other.name = u"Billing"_s;
    other.destinations.resize(1);
    other.destinations[0].name = u"Ledger"_s;
    m_panes->setChannelLookup([&other](const ChannelId &) { return Result(other); });
    Message billed = message();
    billed.channelId = other.id;
    billed.connectorMessages.pop_back();
    m_panes->setMessage(billed);
    m_panes->setChannel(channel());
    QCOMPARE(m_panes->pane(4)->accessibleName(), u"D1 Ledger · Sent"_s);
    QCOMPARE(m_panes->path()->steps().front().label, u"Billing 12040"_s);
    QVERIFY(shownText(m_panes->pane(4)).startsWith(u"MSH|"_s));
}

void tst_MessagePanes::opensAtTheFirstChange_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::newRow("HL7") << QByteArray(raw + QByteArray("NTE|1\r").repeated(200) + "NTE|2||old\r");
    QTest::newRow("large") << QByteArray(withObservations(3000).connectorMessages[0].raw->data
                                         + "NTE|2||old\r");
    QTest::newRow("JSON") << QByteArray("{\"a\":[" + QByteArray("1,").repeated(200) + "\"old\"]}");
}

void tst_MessagePanes::opensAtTheFirstChange()
{
    QFETCH(QByteArray, before);
    Message changed = message();
    changed.connectorMessages[0].raw = Content{before, {}};
    changed.connectorMessages[0].encoded = Content{before.replace("old", "new"), {}};
    changed.connectorMessages[2].sent->data = sentXml(before);
    m_panes->setMessage(changed);
    QVERIFY(waitForIdle());
    const ContentText *text = m_panes->pane(3)->text();
    QCOMPARE(text->differences().size(), 1u);
    QVERIFY(text->viewport()->rect().contains(text->cursorRect(text->document()->find(u"new"_s))));
}

void tst_MessagePanes::lateMessageClearsThePanes()
{
    m_panes->expectMessage();
    m_panes->setMessage(message());
    QVERIFY(waitForIdle() && m_panes->message());
    m_panes->expectMessage();
    QVERIFY(waitForIdle() && !m_panes->message());
    QVERIFY(shownText(m_panes->pane(1)).isEmpty() && m_panes->path()->steps().empty());
}

void tst_MessagePanes::explainsMissingStages()
{
    ChannelConfig config = channel();
    config.storageMode = StorageMode::Raw;
    m_panes->setChannel(config);
    Message bare = message();
    for (ConnectorMessage &connector : bare.connectorMessages) {
        connector.transformed.reset();
        connector.encoded.reset();
        connector.sent.reset();
        connector.response.reset();
    }
    m_panes->setMessage(bare);
    QCOMPARE(m_panes->pane(2)->notice(),
             u"Not stored: the storage mode Raw keeps only Raw. Development would keep it."_s);
    QCOMPARE(
        m_panes->pane(4)->notice(),
        u"Not stored: the storage mode Raw keeps only Raw. Production or Development would keep it."_s);
    QVERIFY(m_panes->pane(1)->notice().isEmpty());
    // A message that has more than Raw was stored in another mode, and under another name.
    bare.connectorMessages.front().encoded = bare.connectorMessages.front().raw;
    for (ConnectorMessage &connector : bare.connectorMessages)
        connector.connectorName = u"Former name"_s;
    m_panes->setMessage(bare);
    QVERIFY(m_panes->pane(4)->notice().contains(u"a different storage mode"_s));
    QVERIFY(
        std::ranges::any_of(m_panes->pane(4)->findChildren<QLabel *>(), [](const QLabel *label) {
            return label->text().endsWith(u"Former name"_s);
        }));
    m_panes->clear(u"Nothing to show yet."_s);
    QCOMPARE(m_panes->pane(1)->notice(), u"Nothing to show yet."_s);
}

void tst_MessagePanes::sentPanel()
{
    ContentPane *pane = m_panes->pane(4);
    QVERIFY(pane->findChild<QLabel *>(u"contentType"_s)->text().endsWith(u"lab.test:7010"_s));
    // The address takes no row of its own, so the lines are level with those of the next pane.
    QCOMPARE(pane->text()->mapTo(pane, QPoint()).y(),
             m_panes->pane(1)->text()->mapTo(m_panes->pane(1), QPoint()).y());
    action("All settings", pane)->trigger();
    QVERIFY(pane->findChild<SentSettings *>()->isVisible());
    QVERIFY(!action("Full XML", m_panes->pane(1)));
    action("Full XML", pane)->trigger();
    QVERIFY(
        shownText(pane).startsWith(u"<com.mirth.connect.connectors.tcp.TcpDispatcherProperties"_s));
    action("Full XML", pane)->trigger();
    QVERIFY(shownText(pane).startsWith(u"MSH|"_s));
}

void tst_MessagePanes::responsePanel()
{
    QStringList labels;
    for (const QLabel *label : m_panes->pane(5)->findChildren<QLabel *>()) {
        if (label->isVisible())
            labels += label->text();
    }
    QCOMPARE(m_panes->pane(5)->findChild<ChipLabel *>()->accessibleName(), u"Error"_s);
    const QString reason = u"Unknown patient 000123"_s;
    QCOMPARE(labels.filter(reason).size() + shownText(m_panes->pane(5)).count(reason), 1);

    Message unsent = message();
    unsent.connectorMessages.back().response = Response{
        MessageStatus::Error,
        {},
        u"Error connecting to a:1: Connection refused"_s,
        u"TCP Sender error\nERROR MESSAGE: Error connecting to a:1: Connection refused"_s};
    m_panes->setMessage(unsent);
    QCOMPARE(m_panes->pane(5)->notice(), u"Connection refused"_s);
}

void tst_MessagePanes::emptyContentKeepsNoOtherNotice()
{
    ContentPane *sent = m_panes->pane(4);
    Message failed = message();
    failed.connectorMessages[0].status = MessageStatus::Error;
    failed.connectorMessages.resize(1);
    m_panes->setMessage(failed);
    QVERIFY2(sent->notice().contains(u"did not get this message"_s), qPrintable(sent->notice()));
    Message empty = message();
    empty.connectorMessages[0].raw->data.clear();
    empty.connectorMessages[2].sent = Content{sentXml({}), {}};
    m_panes->setMessage(empty);
    QCOMPARE(sent->notice(), u"The sent content is empty."_s);
    QCOMPARE(m_panes->pane(1)->notice(), u"The content is empty."_s);
    action("Full XML", sent)->trigger();
    QVERIFY(
        shownText(sent).startsWith(u"<com.mirth.connect.connectors.tcp.TcpDispatcherProperties"_s));
    QVERIFY(sent->notice().isEmpty());
    action("Full XML", sent)->trigger();
    QCOMPARE(sent->notice(), u"The sent content is empty."_s);
    m_panes->clear(u"No message is selected."_s);
    m_panes->setMessage(empty);
    QCOMPARE(sent->notice(), u"The sent content is empty."_s);
    m_panes->setMessage(message());
    QVERIFY(sent->notice().isEmpty());
    QVERIFY(shownText(sent).startsWith(u"MSH|"_s));
}

void tst_MessagePanes::errorResponseIsAmongTheErrors()
{
    Message refused = message();
    ConnectorMessage &lab = refused.connectorMessages[2];
    lab.processingError.clear();
    lab.response = Response{MessageStatus::Error, {}, u"The ward is full"_s, {}};
    m_panes->setMessage(refused);
    QCOMPARE(m_panes->details()->errorCount(), 1);
    QVERIFY2(m_panes->details()->errors()->toPlainText().contains(
                 u"D2 Lab · Response\nThe ward is full"_s),
             qPrintable(m_panes->details()->errors()->toPlainText()));
    lab.response->error = u"No bed is free"_s;
    m_panes->setMessage(refused);
    QVERIFY(m_panes->details()->errors()->toPlainText().contains(u"No bed is free"_s));
    lab.status = MessageStatus::Queued; // it is tried again
    m_panes->setMessage(refused);
    QCOMPARE(m_panes->details()->errorCount(), 0);
}

void tst_MessagePanes::wrapsLines()
{
    Message wide = message();
    QByteArray &data = wide.connectorMessages[0].raw->data;
    for (int line = 0; line < 30; ++line)
        data += "NTE|1||" + QByteArray("long text ").repeated(300) + '\r';
    data += "NTE|2||" + QByteArray("long text ").repeated(300) + "needle\r";
    m_panes->setMessage(wide);
    ContentText *text = m_panes->pane(1)->text();
    QVERIFY(waitForIdle());
    QCOMPARE(text->horizontalScrollBar()->maximum(), 0);
    m_panes->setSearch(searchFor(u"needle"_s));
    QVERIFY(waitForIdle());
    QTextCursor hit(text->document());
    hit.setPosition(text->hits().at(0).start);
    QVERIFY(hit.block().lineCount() > 20);
    QVERIFY(text->viewport()->rect().contains(text->cursorRect(hit)));
    const QImage marked = text->grab().toImage();
    text->setHits({});
    QVERIFY(text->grab().toImage() != marked);
    QTest::keyClick(m_panes.get(), Qt::Key_Z, Qt::AltModifier);
    QVERIFY(waitForIdle());
    QVERIFY(text->horizontalScrollBar()->maximum() > 0);
}

void tst_MessagePanes::maximizesAPane()
{
    const auto visible = [this] {
        QString numbers;
        for (int number = 1; number <= m_panes->paneCount(); ++number)
            numbers += m_panes->pane(number)->isVisible() ? QString::number(number) : QString();
        return numbers;
    };
    m_panes->focusPane(2);
    QVERIFY(waitForIdle());
    const QSize before = m_panes->pane(2)->size();
    QTest::keyClick(m_panes->pane(2)->text(), Qt::Key_F4);
    QVERIFY(waitForIdle());
    QCOMPARE(visible(), u"2"_s);
    QVERIFY(m_panes->pane(2)->width() >= 3 * before.width() - 2);
    QTest::keyClick(m_panes.get(), Qt::Key_4, Qt::ControlModifier);
    QCOMPARE(visible(), u"4"_s);
    QVERIFY(m_panes->pane(4)->text()->hasFocus());
    QTest::keyClick(m_panes->pane(4)->text(), Qt::Key_Escape);
    QVERIFY(waitForIdle());
    QCOMPARE(visible(), u"12345"_s);
    QCOMPARE(m_panes->pane(2)->size(), before);
    Q_EMIT m_panes->pane(5)->findChild<QToolButton *>(u"paneMenu"_s)->menu()->aboutToShow();
    action("Maximize pane", m_panes->pane(5))->trigger();
    QCOMPARE(visible(), u"5"_s);
    QTest::keyClick(m_panes.get(), Qt::Key_6, Qt::ControlModifier);
    QVERIFY(visible().isEmpty() && m_panes->details()->width() == m_panes->width());
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_F4);
    QCOMPARE(visible(), u"12345"_s);
}

void tst_MessagePanes::findsText()
{
    m_panes->focusPane(3);
    QTest::keyClick(m_panes->pane(3)->text(), Qt::Key_F, Qt::ControlModifier);
    auto *input = m_panes->findChild<QLineEdit *>(u"findInPanes"_s);
    QVERIFY(input->hasFocus());
    QTest::keyClicks(input, u"labsys"_s);
    QTest::keyClick(input, Qt::Key_Return);
    QCOMPARE(m_panes->pane(3)->text()->textCursor().selectedText(), u"LABSYS"_s);
    QCOMPARE(m_panes->findChild<QLabel *>(u"hits"_s)->text(), u"Match 1 of 2"_s);
    QTest::keyClick(input, Qt::Key_Return);
    QCOMPARE(m_panes->activePane(), 4);
    QTest::keyClick(input, Qt::Key_Escape);
    QVERIFY(!input->isVisible());
    QVERIFY(m_panes->pane(4)->text()->hasFocus());
    QVERIFY(m_panes->pane(4)->text()->hits().empty());
}

void tst_MessagePanes::highlightsFields()
{
    Message accented = message();
    accented.connectorMessages[0].raw->data.replace("HOSP|", "Hôpital 000123|");
    m_panes->setMessage(accented);
    m_panes->setSearch(
        {{{.text = u"0001*3"_s, .types = fieldContentTypes(), .field = u"PID-3.1"_s}}, {}});
    for (const int number : {1, 2}) {
        const ContentText *text = m_panes->pane(number)->text();
        QCOMPARE(text->hits().size(), 1u);
        const int start = int(text->content().text.lastIndexOf(u"000123"_s));
        QCOMPARE(text->hits().front(), (TextRange{start, start + 6}));
    }
}

void tst_MessagePanes::revealsErrors()
{
    Message fine = message();
    fine.connectorMessages.pop_back();
    const auto show = [this](const Message &shown) {
        m_panes->setMessage(shown);
        m_panes->revealOutcome();
        return m_panes->details()->page();
    };
    using Page = ui::MessageDetails::Page;
    m_panes = std::make_unique<MessagePanes>();
    m_panes->setChannel(channel());
    m_panes->details()->setPage(Page::Info);
    QCOMPARE(show(fine), Page::Info);
    QCOMPARE(m_panes->destination(), 1);
    QCOMPARE(show(message()), Page::Errors);
    QCOMPARE(m_panes->destination(), 2);
    QCOMPARE(show(fine), Page::Info);
    m_panes->setDestination(1);
    QCOMPARE(show(message()), Page::Errors);
    QCOMPARE(m_panes->destination(), 1); // The user has chosen it.
    Message refused = message();
    refused.connectorMessages.back().sendResult = SendResult::Refused;
    QCOMPARE(show(refused), Page::Info); // The Response pane has its reason.
}

void tst_MessagePanes::namesTheRejectingRule()
{
    Message filtered = message();
    filtered.connectorMessages.resize(1);
    ConnectorMessage &source = filtered.connectorMessages[0];
    source.status = MessageStatus::Filtered;
    source.encoded.reset();
    source.filteredBy = {{{}, SourceLocation::Kind::Rule, 1, u"Admissions"_s, 1}};
    m_panes->setMessage(filtered);
    QCOMPARE(m_panes->pane(3)->notice(), u"Filtered by rule 2 “Admissions”."_s);
    QSignalSpy opened(m_panes.get(), &MessagePanes::scriptRequested);
    ui::test::keepScreen(*m_panes, u"panes-filtered"_s);
    QTest::mouseClick(m_panes->pane(3)->findChild<QWidget *>(u"ruleLink"_s), Qt::LeftButton);
    QCOMPARE(opened.at(0).at(1).value<SourceLocation>(), source.filteredBy.front());
}

void tst_MessagePanes::menuHeadingsHaveRoom()
{
    Style style;
    QMenu menu;
    menu.setStyle(&style);
    QAction *heading = menu.addSection(u"D1 Archive"_s);
    menu.addAction(u"Raw"_s);
    QVERIFY(menu.actionGeometry(heading).height() >= menu.fontMetrics().height());
}

void tst_MessagePanes::narrowPanesShortenTheirTexts()
{
    m_panes->resize(m_panes->minimumSizeHint().width(), 700);
    ContentText *text = m_panes->pane(1)->text();
    QVERIFY(text->find(u"TESTFAMILY"_s));
    QTest::mouseClick(text->viewport(), Qt::LeftButton, {}, text->cursorRect().center());
    QVERIFY2(m_panes->statusText().startsWith(u"PID-5.1 · Family Name"_s)
                 && m_panes->statusText().contains(u"10 characters"_s),
             qPrintable(m_panes->statusText()));
    QVERIFY(waitForIdle());
    const auto *address = m_panes->pane(4)->findChild<ElidedLabel *>(u"contentType"_s);
    QVERIFY(address->isCut());
    QVERIFY(address->toolTip().contains(u"lab.test:7010 · HL7 v2"_s));
    QCOMPARE(layoutFlaws(*m_panes->pane(4), LayoutCheck::Labels), QStringList());
}

void tst_MessagePanes::notStoredLeadsToTheMode()
{
    ChannelConfig config = channel();
    config.storageMode = StorageMode::Raw;
    m_panes->setChannel(config);
    Message onlyRaw = message();
    onlyRaw.connectorMessages[0].transformed.reset();
    m_panes->setMessage(onlyRaw);
    QSignalSpy storage(m_panes.get(), &MessagePanes::storageRequested);
    ContentPane *pane = m_panes->pane(2);
    QVERIFY2(pane->notice().contains(u"Development would keep it"_s), qPrintable(pane->notice()));
    auto *link = pane->findChild<LinkButton *>(u"storageLink"_s);
    QVERIFY(link->isVisible());
    ui::test::keepScreen(*m_panes, u"panes-not-stored"_s);
    QTest::mouseClick(link, Qt::LeftButton);
    QCOMPARE(storage.count(), 1);
    m_panes->setMessage(message());
    QVERIFY(!link->isVisible());
}

void tst_MessagePanes::stateIsRemembered()
{
    m_panes->showStage({2, ContentType::Encoded});
    const QByteArray state = m_panes->saveState();
    MessagePanes other;
    other.setChannel(channel());
    other.restoreState(state);
    QCOMPARE(other.stages(), m_panes->stages());
    QCOMPARE(other.destination(), 2);
    // Nonsense, or a channel without that destination, changes nothing.
    MessagePanes third;
    ChannelConfig config = channel();
    config.destinations.pop_back();
    third.setChannel(config);
    const auto before = third.stages();
    third.restoreState(state);
    third.restoreState("nonsense");
    QCOMPARE(third.stages(), before);
}

void tst_MessagePanes::namesForScreenReaders()
{
    for (const QAbstractButton *button : m_panes->findChildren<QAbstractButton *>()) {
        const bool isPartOfField = qobject_cast<QLineEdit *>(
            button->parentWidget()); // the field has the name
        if (button->isVisible() && !isPartOfField)
            QVERIFY2(!button->text().isEmpty() || !button->accessibleName().isEmpty(),
                     button->metaObject()->className());
    }
    for (int number = 1; number <= 5; ++number)
        QVERIFY(!m_panes->pane(number)->text()->accessibleName().isEmpty());
}

MILLRACE_GUI_TEST(tst_MessagePanes)

} // namespace tst_message_panes

#include "tst_message_panes.moc"
