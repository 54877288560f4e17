// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Message Browser with messages sent through a running channel.
#include "engine/base/literals.h"
#include "engine/model/errors/error_cause.h"
#include "engine/services/engine.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/adt_channel.h"
#include "tests/ui/browser_fixture.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/job_scope.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"

#include <QAbstractButton>
#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QToolButton>

namespace tst_message_browser {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using ui::test::adt;
using ui::test::adtChannel;
using ui::test::await;

class tst_MessageBrowser : public QObject, ui::test::BrowserFixture
{
    Q_OBJECT

public:
    tst_MessageBrowser() : BrowserFixture({1400, 800}) {}

private Q_SLOTS:
    void initTestCase();
    void init() { startEngine(); }
    void cleanup() { stopEngine(); }
    void showsEmptyChannelNotice();
    void newMessagesAppearAndCanBeRead();
    void liveOff();
    void findsTheSameFailureInOtherChannels();
    void marksEditedCopies();
    void marksAttachments();
    void filters();
    void highlightsSearchMatches();
    void wrongFilterExplainsItself();
    void filterFromOutside();
    void showsAMessageByItsNumber();
    void messageBeyondTheFirstPageStaysShown();
    void lateAnswerIsNotShown();
    void filterRunBeforeTheMessageArrived();
    void channelListLeavesWhatIsAskedFor();
    void errorLeadsToItsScript();
    void copiesInTheOtherForm();
    void channelThatIsRemoved();
};

void tst_MessageBrowser::initTestCase()
{
    QCoreApplication::setOrganizationName(u"millrace-test"_s);
    QCoreApplication::setApplicationName(u"tst_message_browser"_s);
}

void tst_MessageBrowser::showsEmptyChannelNotice()
{
    open();
    auto *text = m_browser->findChild<QLabel *>(u"emptyStateTitle"_s);
    QVERIFY(waitForIdle());
    QVERIFY(text->isVisible());
    QCOMPARE(text->text(), u"No messages"_s);
    QVERIFY(!m_browser->findChild<QAbstractButton *>(u"emptyAction"_s)->isVisible());
}

void tst_MessageBrowser::newMessagesAppearAndCanBeRead()
{
    open();
    send(1, 30);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 30);
    QVERIFY(m_browser->table()->isVisible());
    const QModelIndex row = model()->indexOf(model()->idAt(4));
    m_browser->table()->scrollTo(row);
    QTest::mouseClick(m_browser->table()->viewport(), Qt::LeftButton, {},
                      m_browser->table()->visualRect(row).center());
    const MessageId id = model()->idAt(4);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->shownMessage(), id);
    const QString family = u"FAM%1"_s.arg(30 - 4);
    const auto shown = [&](int pane) {
        return m_browser->panes()->pane(pane)->text()->toPlainText();
    };
    QVERIFY(waitForIdle());
    QVERIFY(shown(1).contains(family));
    QVERIFY(shown(2).contains(
        u"<PID.5.1>%1_X</PID.5.1>"_s.arg(family))); // the channel's transformer appends _X
    QVERIFY(shown(3).contains(u"|%1_X^GIVEN"_s.arg(family)));
    QVERIFY(shown(4).contains(u"|%1_X^GIVEN"_s.arg(family))); // Sent to the file
    QCOMPARE(m_browser->panes()->pane(4)->stage(), (StageKey{1, ContentType::Sent}));
    QVERIFY(m_browser->panes()->pane(5)->notice().startsWith(u"File successfully written"));
    // The next row by key.
    m_browser->table()->setFocus();
    QTest::keyClick(m_browser->table(), Qt::Key_Down);
    QVERIFY(waitForIdle());
    QVERIFY(shown(1).contains(u"FAM25"_s));
    // More come while one reads: the row stays.
    const MessageId reading = m_browser->shownMessage();
    send(31, 33);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 33);
    QCOMPARE(m_browser->table()->currentMessage(), reading);
    QCOMPARE(m_browser->shownMessage(), reading);
}

void tst_MessageBrowser::marksAttachments()
{
    send(1, 1);
    QByteArray xml = adtChannel(m_folder->path());
    xml.replace("<preprocessingScript>",
                "<preprocessingScript>addAttachment('note', 'text/plain');");
    QVERIFY(await(m_engine->channels().importXml(xml)).ok());
    QVERIFY(await(m_engine->deployment().apply(ChannelAction::Deploy, m_channel)).ok());
    send(2, 2);
    open();
    QVERIFY(waitForIdle());
    const auto note = [this](int row) {
        return model()
            ->index(row, model()->columnOf(MessageListModel::Column::Note))
            .data()
            .toString();
    };
    QVERIFY(note(0).endsWith(u"With attachments"_s));
    QVERIFY(!note(1).contains(u"attachments"_s));
}

void tst_MessageBrowser::marksEditedCopies()
{
    send(1, 1);
    RawMessage edited;
    edited.content = adt(2);
    edited.reprocessing = Reprocessing{.messageId = 1};
    QVERIFY(await(m_engine->messages().send(m_channel, edited)).ok());
    open();
    QVERIFY(waitForIdle());
    const QModelIndex note = model()->index(0, model()->columnOf(MessageListModel::Column::Note));
    QVERIFY2(note.data().toString().contains(u"Edited and resent from 1"_s),
             qPrintable(note.data().toString()));
}

void tst_MessageBrowser::findsTheSameFailureInOtherChannels()
{
    const auto channel = [](const QString &id, MetaDataId number, const QString &destination) {
        ChannelConfig config;
        config.id = id;
        config.destinations.emplace_back().metaDataId = number;
        config.destinations.back().name = destination;
        return config;
    };
    const std::vector channels{channel(u"a"_s, 1, u"EHR"_s), channel(u"b"_s, 2, u"EHR"_s),
                               channel(u"c"_s, 1, u"Billing"_s)};
    ConnectorSummary failed;
    failed.metaDataId = 1;
    failed.signature = errorSignature(ParsedError::of(u"Connection refused"_s));
    const std::vector<MessageQuery> found = sameFailuresIn(channels, channels[0], failed);
    QCOMPARE(found.size(), 1u);
    QCOMPARE(found[0].channelId, u"b"_s);
    QCOMPARE(found[0].causes, QStringList{errorCause(failed.signature, 2)});
    failed.errorLocation.line = 3;
    QVERIFY(sameFailuresIn(channels, channels[0], failed).empty());
}

void tst_MessageBrowser::liveOff()
{
    send(1, 2);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 2);
    m_browser->findChild<QAction *>(u"messages.live"_s)->trigger();
    send(3, 5);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->waitingCount(), 3);
    QCOMPARE(model()->rowCount(), 2);
    LinkButton *show = nullptr;
    for (LinkButton *link : m_browser->findChildren<LinkButton *>()) {
        if (link->isVisible() && link->text() == u"3 new messages"_s)
            show = link;
    }
    QVERIFY(show);
    QTest::mouseClick(show, Qt::LeftButton);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 5);
    QCOMPARE(model()->waitingCount(), 0);
}

void tst_MessageBrowser::filters()
{
    send(1, 12);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 12);
    type(u"FAM7"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    QVERIFY(!model()->isLoading());
    type(u"status:E"_s);
    auto *text = m_browser->findChild<QLabel *>(u"emptyText"_s);
    QVERIFY(waitForIdle());
    QVERIFY(text->isVisible());
    QCOMPARE(text->text(), u"No messages match."_s);
    QCOMPARE(m_browser->shownMessage(),
             MessageId(0)); // The panes show only messages that are in the table.
    QTest::mouseClick(m_browser->findChild<QAbstractButton *>(u"emptyAction"_s), Qt::LeftButton);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 12);
    QCOMPARE(m_browser->shownMessage(), MessageId(12));
    QVERIFY(m_browser->filterText().isEmpty());
    type(u"id:3..5"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
    QTest::keyClick(line(), Qt::Key_Escape);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 12);
}

void tst_MessageBrowser::highlightsSearchMatches()
{
    send(1, 12);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 12);
    auto *label = m_browser->findChild<QLabel *>(u"hits"_s);
    m_browser->setFilterText(u"raw~\"^pid.*fam7\""_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    QCOMPARE(label->text(), u"1 match"_s);
    const ContentText *text = m_browser->panes()->pane(1)->text();
    QVERIFY(waitForIdle());
    QCOMPARE(text->hits().size(), 1u);
    m_browser->table()->setFocus();
    QTest::keyClick(m_browser->table(), Qt::Key_F3);
    QCOMPARE(text->textCursor().selectedText(), u"PID|1||1007||FAM7"_s);
    QCOMPARE(label->text(), u"Match 1 of 1"_s);
    QVERIFY(m_browser->table()->hasFocus()); // one goes on through the rows
    type(u"given"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 12);
    QVERIFY(label->text().endsWith(u"matches"_s));
    QTest::keyClick(line(), Qt::Key_F3, Qt::ShiftModifier);
    QVERIFY2(label->text().startsWith(u"Match "_s), qPrintable(label->text()));
    type(u"status:S"_s);
    QVERIFY(waitForIdle());
    QVERIFY(!label->isVisible());
}

void tst_MessageBrowser::wrongFilterExplainsItself()
{
    send(1, 1);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    type(u"status:X"_s);
    auto *problem = m_browser->findChild<QLabel *>(u"filterProblem"_s);
    QVERIFY(problem->isVisible());
    QVERIFY(problem->text().contains(u"not a status"_s));
    QVERIFY(line()->property("invalid").toBool());
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 0); // Its rows would be taken for the result.
    type(u"status:S"_s);
    QVERIFY(!problem->isVisible());
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);

    const auto showsCount = [this] {
        return std::ranges::any_of(line()->findChildren<QLabel *>(), &QWidget::isVisible);
    };
    QVERIFY(showsCount());
    type(u"status:X"_s);
    QVERIFY(!showsCount());
}

void tst_MessageBrowser::filterFromOutside()
{
    send(1, 3);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
    m_browser->setFilter({MessageStatus::Error, MessageStatus::Queued}, 2);
    QCOMPARE(m_browser->filterText(), u"status:E,Q connector:\"to nothing\""_s);
    QCOMPARE(m_browser->panes()->destination(), 2);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 0);
    m_browser->setFilter({MessageStatus::Sent}, std::nullopt);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
    m_browser->setFilter({}, std::nullopt);
    QCOMPARE(m_browser->filterText(), QString());
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
}

void tst_MessageBrowser::showsAMessageByItsNumber()
{
    send(1, 5);
    open();
    m_browser->showMessage(2);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->shownMessage(), MessageId(2));
    QCOMPARE(m_browser->table()->currentMessage(), MessageId(2));
    QVERIFY(m_browser->panes()->pane(1)->text()->toPlainText().contains(u"FAM2"_s));
    type(u"id:4"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    m_browser->showMessage(3);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->table()->currentMessage(), MessageId(3));
    m_browser->showMessage(99);
    QVERIFY(waitForIdle());
    QVERIFY(m_browser->panes()->pane(1)->notice().contains(u"99"_s));
}

void tst_MessageBrowser::messageBeyondTheFirstPageStaysShown()
{
    send(1, 201);
    open();
    m_browser->showMessage(
        1); // at once: the first page, which does not hold it, is still on its way
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->table()->currentMessage(), MessageId(1));
    // By its number; or, where the table was not laid out yet, by the next page, which a view
    // without rows asks for at once.
    QVERIFY(m_browser->filterText() == u"id:1"_s || model()->rowCount() == 201);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->shownMessage(), MessageId(1));
    QSignalSpy looked(&m_engine->messages(), &MessageService::messagesChanged);
    send(202, 202);
    QVERIFY(waitForIdle());
    QVERIFY(!looked.isEmpty());
    QVERIFY(!model()->isLoading());
    QCOMPARE(m_browser->table()->currentMessage(), MessageId(1));
    QCOMPARE(m_browser->table()->selectedMessages(), std::vector<MessageId>{1});
    QCOMPARE(m_browser->shownMessage(), MessageId(1));
}

void tst_MessageBrowser::lateAnswerIsNotShown()
{
    send(1, 2);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->shownMessage(), MessageId(2));
    m_browser->showMessage(1); // is asked for …
    m_browser->setFilterText(u"status:E"_s); // … and is not among what is found
    auto *text = m_browser->findChild<QLabel *>(u"emptyText"_s);
    QVERIFY(waitForIdle());
    QVERIFY(text->isVisible());
    QVERIFY(await(m_engine->messages().loadMessage(m_channel, 1)).ok()); // behind the browser's own
    QCoreApplication::processEvents();
    QCOMPARE(m_browser->shownMessage(), MessageId(0));
    QVERIFY(!m_browser->panes()->message());
}

// Filtering cancels the pending load and finds the same message, which must then be reloaded.
void tst_MessageBrowser::filterRunBeforeTheMessageArrived()
{
    send(1, 2);
    m_browser = std::make_unique<MessageBrowser>(m_engine->channels(), m_engine->deployment(),
                                                 m_engine->messages(), m_channel);
    bool isRun = false;
    connect(model(), &MessageTableModel::pageLoaded, m_browser.get(),
            [this, &isRun] { // after the browser, which has asked for the message
                if (!std::exchange(isRun, true))
                    m_browser->setFilterText(u"id:2"_s);
            });
    m_browser->show();
    QVERIFY(waitForIdle());
    QVERIFY(isRun);
    QCOMPARE(model()->rowCount(), 1);
    QCOMPARE(m_browser->shownMessage(), MessageId(2));
}

void tst_MessageBrowser::channelListLeavesWhatIsAskedFor()
{
    send(1, 2);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->shownMessage(), MessageId(2));
    m_browser->showMessage(99);
    Q_EMIT m_engine->channels().channelListChanged();
    QVERIFY(waitForIdle());
    QVERIFY(m_browser->panes()->pane(1)->notice().contains(u"99"_s));
    QVERIFY(await(m_engine->messages().loadMessage(m_channel, 2)).ok());
    QCoreApplication::processEvents();
    QVERIFY(m_browser->panes()->pane(1)->notice().contains(u"99"_s));
}

void tst_MessageBrowser::errorLeadsToItsScript()
{
    QByteArray xml = adtChannel(m_folder->path());
    const QByteArray first = "<sequenceNumber>0</sequenceNumber>";
    xml.replace(xml.indexOf(first), first.size(), "<sequenceNumber>4</sequenceNumber>");
    xml.replace("return;</postprocessingScript>", "fail();</postprocessingScript>");
    QVERIFY(await(m_engine->channels().importXml(xml)).ok());
    CodeTemplateLibrary library;
    library.id = u"l1"_s;
    library.name = u"Dates"_s;
    library.templates = {{u"toIso"_s, "function toIso() {}", {}, u"t1"_s}};
    QVERIFY(await(m_engine->configuration().saveCodeTemplateLibraries({library}, Unconditional()))
                .ok());
    ChannelList channels(m_engine->channels(), m_engine->configuration());
    ChannelDocuments documents(m_engine->channels(), m_engine->dataDir(), m_engine->recoveryKey());
    MessagesPage page(m_engine->channels(), m_engine->deployment(), m_engine->messages(),
                      m_engine->configuration(), documents, channels, m_channel);
    QSignalSpy opened(&page, &Page::navigationRequested);
    const auto place = [&](const SourceLocation &error) {
        Q_EMIT page.browser()->scriptRequested(m_channel, sourceMetaDataId, error);
        return opened.last()[0].value<NavigationTarget>().toString();
    };
    using enum SourceLocation::Kind;
    QCOMPARE(place({CodeContext::SourceFilterTransformer, Step, 0, {}, 3}),
             u"steps/%1/0/transformer/4/3"_s.arg(m_channel)); // by sequence number
    QCOMPARE(place({CodeContext::SourceFilterTransformer, Step, 1, {}, 3}),
             u"/"_s); // was removed meanwhile
    QCOMPARE(place({CodeContext::Postprocessor, Script, 0, {}, 2}),
             u"channel/%1/scripts/postprocessor/2"_s.arg(m_channel));
    // The channel has a postprocessor too, but the global one failed.
    QCOMPARE(place({CodeContext::GlobalPostprocessor, Script, 0, {}, 2}),
             u"globalScripts//postprocessor/2"_s);
    QCOMPARE(place({CodeContext::GlobalPreprocessor, Script, 0, {}, 2}),
             u"globalScripts//preprocessor/2"_s); // the channel has none
    QCOMPARE(place({CodeContext::Preprocessor, CodeTemplate, 0, u"Dates / toIso"_s, 9}),
             u"codeTemplates//t1/9"_s);
    QCOMPARE(place({CodeContext::Preprocessor, CodeTemplate, 0, u"Dates / other"_s, 9}), u"/"_s);
}

// ER7 as the XML that scripts see, and back as it would go out; masked as all copies are.
void tst_MessageBrowser::copiesInTheOtherForm()
{
    send(1, 1);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->shownMessage(), MessageId(1));
    const auto copy = [this](int number) {
        Q_EMIT m_browser->panes()->pane(number)->text()->customContextMenuRequested({1, 1});
        QWidget *menu = QApplication::activePopupWidget();
        if (!menu)
            return u"(no menu)"_s;

        menu->close();
        auto *action =
            menu->findChild<QMenu *>(u"copyAs"_s)->findChild<QAction *>(u"copyOtherForm"_s);
        if (!action)
            return QString();
        action->trigger();
        return action->text();
    };
    const auto clipboard = [] { return QApplication::clipboard()->text(); };
    const auto contents = [this](int number) {
        return QString::fromUtf8(m_browser->panes()->pane(number)->bytes());
    };
    QVERIFY(waitForIdle());
    QVERIFY(contents(1).contains(u"FAM1"_s) && contents(2).contains(u"FAM1"_s));
    QCOMPARE(copy(1), u"XML"_s);
    QVERIFY2(clipboard().contains(u"<HL7Message>"_s)
                 && clipboard().contains(u"<PID.5.1>FAM1</PID.5.1>"_s),
             qPrintable(clipboard()));
    QCOMPARE(copy(2), u"HL7 v2"_s);
    const ConnectorMessage &source = *findConnector(*m_browser->panes()->message(),
                                                    sourceMetaDataId);
    QCOMPARE(clipboard().toUtf8(), source.encoded->data); // as the engine made it

    // With masking on, neither identifies the patient.
    setMasking(Masking::On);
    QVERIFY(waitForIdle());
    QVERIFY(!m_browser->panes()->pane(1)->text()->toPlainText().contains(u"FAM1"_s));
    for (int number : {1, 2}) {
        QVERIFY(!copy(number).isEmpty());
        QVERIFY2(!clipboard().contains(u"FAM1"_s) && clipboard().contains(u"ADT"_s),
                 qPrintable(clipboard()));
    }
    setMasking(Masking::Off);
    QVERIFY(waitForIdle());
    QVERIFY(m_browser->panes()->pane(1)->text()->toPlainText().contains(u"FAM1"_s));

    // What was no such XML says so in its pane.
    QApplication::clipboard()->setText(u"before"_s);
    Message broken = *m_browser->panes()->message();
    for (ConnectorMessage &connector : broken.connectorMessages) {
        if (connector.isSource())
            connector.transformed->data = "<HL7Message><MSH>";
    }
    m_browser->panes()->setMessage(broken);
    QCOMPARE(copy(2), u"HL7 v2"_s);
    QCOMPARE(clipboard(), u"before"_s);
    auto *bar = m_browser->panes()->pane(2)->findChild<MessageBar *>();
    QVERIFY(bar->isVisible());
    QVERIFY2(bar->text().startsWith(u"The content cannot be copied as HL7 v2. "_s)
                 && bar->text().size() > 35,
             qPrintable(bar->text()));
}

void tst_MessageBrowser::channelThatIsRemoved()
{
    open();
    send(1, 1);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    const auto removed = m_engine->channels().removeChannel(m_channel).result();
    QVERIFY(removed);
    const auto isTold = [&] {
        for (const MessageBar *bar : m_browser->findChildren<MessageBar *>()) {
            if (bar->isVisible() && bar->kind() == MessageBar::Kind::Error)
                return true;
        }
        return false;
    };
    QVERIFY(waitForIdle());
    QVERIFY(isTold());
}

MILLRACE_GUI_TEST(tst_MessageBrowser)

} // namespace tst_message_browser

#include "tst_message_browser.moc"
