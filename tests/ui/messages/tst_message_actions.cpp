// SPDX-License-Identifier: GPL-3.0-or-later
// Tests Message Browser actions on a real engine: reprocess, export, import,
// delete, saved searches and filter menus.
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/model/message/message_document.h"
#include "engine/services/engine.h"
#include "tests/support/idle.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/adt_channel.h"
#include "tests/ui/browser_fixture.h"
#include "tests/ui/screens.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/message_filter/saved_searches.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/viewer/message_path.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/error_groups_view.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/reprocess/reprocess_form.h"
#include "ui/messages/reprocess/reprocess_plan_text.h"
#include "ui/messages/search_results_model.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QFile>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QRegularExpression>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBrowser>
#include <QTimer>
#include <QToolButton>

namespace tst_message_actions {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using ui::test::adt;
using ui::test::adtChannel;

namespace {

// Triggers the action of the open menu, and closes it.
void inOpenMenu(const std::function<bool(const QAction *)> &isWanted, QString *offered = nullptr)
{
    auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
    QVERIFY(menu);
    QAction *wanted = nullptr;
    for (QAction *action : menu->actions()) {
        if (offered)
            *offered += action->text() + QLatin1Char('\n');
        if (isWanted(action))
            wanted = action;
    }
    menu->close();
    if (wanted)
        wanted->trigger();
}

auto named(const QString &text)
{
    return [text](const QAction *action) { return action->text() == text; };
}

} // namespace

class tst_MessageActions : public QObject, ui::test::BrowserFixture
{
    Q_OBJECT

public:
    tst_MessageActions() : BrowserFixture({1400, 900}) {}

private Q_SLOTS:
    void initTestCase();
    void init() { startEngine(); }
    void cleanup() { stopEngine(); }
    void theFormFollowsANewSelection();
    void reprocessesAsNewMessages();
    void newOnesAreThoseOfThisRun();
    void reprocessesInPlace();
    void reprocessNeedsTheChannel();
    void neverDeploysADraft();
    void plansAgainAfterADeployment();
    void comesBackIfItsPlanIsRefused();
    void addsUpThePreviewsOfSeveralChannels();
    void reportsRepeatedFailure();
    void closesEarlierTriesWithOneClick();
    void choosesAmongTheGroupsOfARepair();
    void anEditThatMayHaveArrivedNeedsItsGroup();
    void runsOnlyTheCheckedFollowers();
    void copiesAFixToALaterChannel();
    void exportsEncryptedArchive();
    void anInvalidSearchIsNoScope();
    void exportsDeidentifiedMessages();
    void escapeAndDisabledDestinations();
    void jobsShowTheirProgressAndAreCancelled();
    void saysWhyNothingWouldBeSent();
    void reprocessFollowsTheSelectedErrorGroup();
    void resolvesAWarningWithoutTheFailure();
    void aGroupSaysThatItHasEndedOrHasSeveralTexts();
    void setsTheLevelOfAWarning();
    void responseFollowsTheSource();
    void saysWhatWasNotSearched();
    void exportsAndImportsWholeMessages();
    void exportsOneContentByteForByte();
    void deletesSelection();
    void formClosesWhenOtherMessagesAreChosen();
    void deletesAllThatMatch();
    void deletesOneQueueAndSaysSo();
    void keepsAnEditThatWasNotSent();
    void filtersByCells();
    void filtersByFields();
    void listsThePeopleOfASearch();
    void namesThePatientThatWasSearchedFor();
    void aSearchedColumnShowsWhatMatched();
    void namesThePatientAndTypeOfAnAppointment();
    void previewsCopies();
    void reloadsOnlyNewAndVisibleRows();
    void followsRowsThatStopOrStartMatching();
    void aFieldHasTheStageOfItsPane();
    void savesSearches();
    void nothingToDoWithoutMessages();

private:
    void savePreprocessor(const char *script);
    void sendWithWarning();
    void select(const std::vector<int> &rows);
    template<typename T>
    T *find(const char *name) const
    {
        return m_browser->findChild<T *>(QLatin1String(name));
    }
    void click(const char *name);
    void clickLink(const QString &text);
    /// Clicks a button that leads to a new plan, and waits for that.
    void choose(const char *button)
    {
        click(button);
        QVERIFY(waitForIdle());
    }
    void openForCopies()
    {
        choose("reprocess");
        choose("group-delivered");
    }
    void chooseAllMatches()
    {
        find<QComboBox>("reprocessScope")->setCurrentIndex(1);
        QVERIFY(waitForIdle());
    }
    void toggle(const char *action)
    {
        find<QAction>(action)->trigger();
        QVERIFY(waitForIdle());
    }
    QString scopeText() const { return find<QComboBox>("reprocessScope")->currentText(); }
    void focusTable();
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers);
    QString barText() const { return m_browser->messageActions()->bar()->text(); }
    QString meaning() const { return find<QLabel>("jobMeaning")->text(); }
    QString startText() const { return find<QPushButton>("jobStart")->text(); }
    void openTableMenu(MessageTableModel::Column column, int row);
    QString fieldCell(const QString &field) const;
};

void tst_MessageActions::initTestCase()
{
    QCoreApplication::setOrganizationName(u"millrace-test"_s);
    QCoreApplication::setApplicationName(u"tst_message_actions"_s);
    ui::test::useTheme();
}

void tst_MessageActions::select(const std::vector<int> &rows)
{
    MessageTableView *table = m_browser->table();
    table->setFocus();
    for (size_t i = 0; i < rows.size(); ++i) {
        const QRect cell = table->visualRect(model()->index(rows[i], 0));
        QTest::mouseClick(table->viewport(), Qt::LeftButton,
                          i == 0 ? Qt::NoModifier : Qt::ControlModifier,
                          QPoint(cell.right() - 5, cell.center().y()));
    }
    QCOMPARE(table->selectedMessages().size(), rows.size());
}

void tst_MessageActions::click(const char *name)
{
    auto *button = find<QAbstractButton>(name);
    QVERIFY2(button && button->isVisible() && button->isEnabled(), name);
    QTest::mouseClick(button, Qt::LeftButton, {}, QPoint(8, button->height() / 2));
}

void tst_MessageActions::clickLink(const QString &text)
{
    const auto shown = [&]() -> LinkButton * {
        for (LinkButton *link : m_browser->findChildren<LinkButton *>()) {
            if (link->isVisible() && link->text() == text)
                return link;
        }
        return nullptr;
    };
    // waitForIdle() would wait for the job that the link may be meant to cancel.
    QTRY_VERIFY2_WITH_TIMEOUT(shown(), qPrintable(text), pollTimeoutMs);
    QTest::mouseClick(shown(), Qt::LeftButton);
}

// The offscreen platform activates the filter's completion popup, which a click would close.
void tst_MessageActions::focusTable()
{
    if (QWidget *popup = QApplication::activePopupWidget())
        popup->hide();
    m_browser->activateWindow();
    m_browser->table()->setFocus();
    QTRY_VERIFY_WITH_TIMEOUT(m_browser->table()->hasFocus(), millrace::test::pollTimeoutMs);
}

void tst_MessageActions::press(Qt::Key key, Qt::KeyboardModifiers modifiers)
{
    QTest::keyClick(QApplication::focusWidget() ? QApplication::focusWidget() : m_browser.get(),
                    key, modifiers);
}

void tst_MessageActions::theFormFollowsANewSelection()
{
    send(1, 4);
    open();
    QVERIFY(waitForIdle());
    select({1, 3});
    press(Qt::Key_R, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    select({0});
    QCOMPARE(scopeText(), u"The 2 messages selected earlier"_s);

    select({0, 2, 3});
    QVERIFY(waitForIdle());
    QCOMPARE(scopeText(), u"The 3 selected messages"_s);
    choose("group-delivered");
    std::vector<MessageId> requested;
    connect(m_browser->messageActions()->form(), &ReprocessForm::reprocessRequested, this,
            [&](const std::vector<ReprocessRequest> &requests) {
                requested = *requests.back().messages.ids;
            });
    choose("jobStart");
    std::ranges::sort(requested);
    QCOMPARE(requested, (std::vector<MessageId>{1, 2, 4}));
}

void tst_MessageActions::reprocessesAsNewMessages()
{
    send(1, 3);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
    select({0, 1});
    press(Qt::Key_R, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    QVERIFY(m_browser->messageActions()->form());
    QCOMPARE(scopeText(), u"The 2 selected messages"_s);
    QVERIFY(!find<QPushButton>("jobStart")->isEnabled());
    QCOMPARE(meaning(), u"Nothing will be sent."_s);
    QVERIFY(!find<QWidget>("process-again")->isVisible());
    click("group-delivered");
    QVERIFY(!find<QPushButton>("jobStart")->isEnabled()); // There is no plan yet.
    QVERIFY(waitForIdle());
    QCOMPARE(find<QLabel>("jobWarning")->text(), u"Certain or possible duplicates: 4."_s);
    QCOMPARE(startText(), u"Reprocess 2 messages"_s);
    ui::test::keepScreen(*m_browser, u"messages-reprocess"_s);
    QVERIFY2(meaning().contains(u"2 to “to nothing”"_s), qPrintable(meaning()));
    toggle("destination2");
    QVERIFY(waitForIdle());
    QVERIFY2(!meaning().contains(u"to nothing"_s), qPrintable(meaning()));
    find<QPushButton>("jobStart")->setFocus();
    press(Qt::Key_Space, {});
    press(Qt::Key_Space, {}); // This must not start a second job.
    QVERIFY(waitForIdle());
    QVERIFY(!m_browser->messageActions()->form());
    QCOMPARE(barText().trimmed(), u"2 messages reprocessed and delivered."_s);
    QCOMPARE(model()->rowCount(), 5);
    const Message again = *m_engine->messages().loadMessage(m_channel, 5).result();
    QVERIFY(again.originalId.has_value());
    QCOMPARE(again.connectorMessages.size(),
             2u); // the source and the one destination that was left ticked
    ui::test::keepScreen(*m_browser, u"messages-reprocessed"_s);
    clickLink(u"Show the results"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->filterText(), u"id:4..5"_s);
    QCOMPARE(model()->rowCount(), 2);
}

// Messages created by an earlier run do not count as new.
void tst_MessageActions::newOnesAreThoseOfThisRun()
{
    send(1, 3);
    ReprocessRequest earlier;
    earlier.messages.query.channelId = m_channel;
    earlier.messages.ids = std::vector<MessageId>{1, 2, 3};
    QCOMPARE(m_engine->messages().reprocess(earlier).result()->done, 3);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 6);
    select({3, 5}); // messages 3 and 1
    openForCopies();
    click("jobStart");
    clickLink(u"Show the results"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 2);
    QCOMPARE(model()->idAt(0), MessageId(8));
    QCOMPARE(model()->idAt(1), MessageId(7));
}

void tst_MessageActions::reprocessesInPlace()
{
    send(1, 2);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 2);
    select({0});
    openForCopies();
    QCOMPARE(scopeText(), u"Message 2"_s);
    toggle("overwrite");
    QVERIFY(meaning().contains(u"take the place of the previous ones"_s));
    chooseAllMatches();
    QVERIFY(!find<QCheckBox>("group-delivered")->isChecked());
    QVERIFY(!find<QAction>("overwrite")->isChecked());
    choose("group-delivered");
    toggle("overwrite");
    QCOMPARE(startText(), u"Reprocess 2 messages"_s);
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(barText().trimmed(), u"2 messages reprocessed and delivered."_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 2);
    QCOMPARE(m_engine->messages().loadMessage(m_channel, 3).result().error().code,
             ErrorCode::NotFound);
    // The time it took is that of the second run.
    const auto again = m_engine->messages().loadMessage(m_channel, 2).result();
    QVERIFY(again && again->connectorMessages.front().receivedDate > again->receivedDate);
    Timestamp end = 0;
    for (const ConnectorMessage &message : again->connectorMessages)
        end = std::max({end, message.sendDate, message.responseDate});
    const QString took = u"%1\u202fms"_s.arg(end - again->connectorMessages.front().receivedDate);
    QVERIFY(waitForIdle());
    QCOMPARE(
        model()->index(0, model()->columnOf(MessageTableModel::Column::Time)).data().toString(),
        took);
}

void tst_MessageActions::reprocessNeedsTheChannel()
{
    send(1, 1);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Stop, m_channel).result());
    savePreprocessor("throw 'a draft';");
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    select({0});
    openForCopies();
    QVERIFY2(meaning().contains(u"is not started"_s), qPrintable(meaning()));
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->messageActions()->bar()->kind(), MessageBar::Kind::Error);
    ui::test::keepScreen(*m_browser, u"messages-failed"_s);
    clickLink(u"Start the channel"_s);
    QVERIFY(waitForIdle());
    QVERIFY(barText().startsWith(u"The channel is started."_s));
    clickLink(u"Reprocess…"_s);
    QVERIFY(waitForIdle());
    choose("group-delivered");
    QVERIFY(!meaning().contains(u"is not started"_s));
    QVERIFY(waitForIdle());
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(barText().trimmed(), u"1 message reprocessed and delivered."_s);
}

void tst_MessageActions::savePreprocessor(const char *script)
{
    PropertyTree document = m_engine->channels().channelConfig(m_channel)->document;
    document.set("preprocessingScript", script);
    QVERIFY(m_engine->channels()
                .saveChannel(*authoring::readChannel(document), Unconditional())
                .result());
}

void tst_MessageActions::neverDeploysADraft()
{
    send(1, 1);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Pause, m_channel).result());
    open();
    savePreprocessor("return message.replace('GIVEN', 'DRAFT');");
    QVERIFY(waitForIdle());
    select({0});
    openForCopies();
    QCOMPARE(startText(), u"Reprocess message 1"_s);
    QVERIFY(meaning().contains(u"without the changes"_s));
    click("jobStart");
    QTRY_COMPARE_WITH_TIMEOUT(m_browser->shownMessage(), MessageId(2), pollTimeoutMs);
    QVERIFY(m_browser->panes()->pane(3)->text()->toPlainText().contains(u"GIVEN"_s));
    QCOMPARE(m_engine->channels().snapshots().front().state, ChannelState::Paused);
}

void tst_MessageActions::plansAgainAfterADeployment()
{
    savePreprocessor("throw 'broken';");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 1);
    open();
    QVERIFY(waitForIdle());
    choose("reprocess");
    QVERIFY(find<QLabel>("repairPreview")->text().contains(u"nothing to send"_s));

    savePreprocessor("return message;");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    QTRY_VERIFY_WITH_TIMEOUT(find<QLabel>("repairPreview")->text().contains(u"new content"_s),
                             pollTimeoutMs);
    QVERIFY(waitForIdle());
    QVERIFY(find<QLabel>("jobWarning")->text().endsWith(u"this form has been updated."_s));
    ui::test::keepScreen(*m_browser, u"messages-new-plan"_s);
    choose("jobStart");
    QCOMPARE(barText().trimmed(), u"1 message reprocessed and delivered."_s);
}

void tst_MessageActions::comesBackIfItsPlanIsRefused()
{
    savePreprocessor("throw 'broken';");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 1);
    open();
    QVERIFY(waitForIdle());
    choose("reprocess");

    // Without the event loop, the form cannot learn of this deployment before the click.
    savePreprocessor("return message;");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    find<QPushButton>("jobStart")->click();
    QVERIFY(waitForIdle());
    QVERIFY2(barText().contains(u"Nothing was sent"_s), qPrintable(barText()));
    QCOMPARE(m_engine->messages().loadMessage(m_channel, 1).result()->outcome(),
             MessageOutcome::Failed);

    QVERIFY(m_browser->messageActions()->form());
    QVERIFY(find<QLabel>("jobWarning")->text().endsWith(u"this form has been updated."_s));
    ui::test::keepScreen(*m_browser, u"messages-refused-plan"_s);
    choose("jobStart");
    QCOMPARE(barText().trimmed(), u"1 message reprocessed and delivered."_s);
}

void tst_MessageActions::addsUpThePreviewsOfSeveralChannels()
{
    JobScope scope;
    scope.channel = [](const ChannelId &) {
        return JobChannel{.config = {}, .destinations = {{1, {u"EHR"_s}}}};
    };
    std::vector<ReprocessPlan> plans(3);
    for (ReprocessPlan &plan : plans)
        plan.preview = ReprocessPreview{
            .total = 3, .changed = 1, .same = 2, .differences = {{u"PID-3"_s, 1}}};
    QCOMPARE(previewText(plans, scope),
             u"Preview of all 9: PID-3 changes in 3; the same content in 6"_s);

    // One of the copies skips a destination, to which all others go.
    ReprocessPlan copies;
    copies.messages = 36;
    copies.sends = {{1, 35}, {2, 36}};
    copies.skippedEarlier = {{1, 1}};
    QCOMPARE(scriptFacts({copies}, scope).all(), QStringList());
}

void tst_MessageActions::reportsRepeatedFailure()
{
    savePreprocessor("throw 'broken';");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 1);
    open();
    QVERIFY(waitForIdle());
    select({0});
    press(Qt::Key_R, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    QVERIFY(find<QRadioButton>("process-again")->isChecked());
    QVERIFY(find<QRadioButton>("stored-content")->isHidden());
    choose("jobStart");
    QCOMPARE(model()->rowCount(), 1);
    QCOMPARE(barText().trimmed(), u"1 message reprocessed. It ended with an error."_s);
    QCOMPARE(m_browser->messageActions()->bar()->kind(), MessageBar::Kind::Error);
    QTRY_VERIFY_WITH_TIMEOUT(
        find<QTextBrowser>("errors")->toPlainText().contains(u"Earlier attempt"_s), pollTimeoutMs);
    QVERIFY(find<QTextBrowser>("errors")->toPlainText().contains(u"Then processed again"_s));
    ui::test::keepScreen(*m_browser, u"messages-failed-again"_s);
}

void tst_MessageActions::closesEarlierTriesWithOneClick()
{
    PropertyTree document = m_engine->channels().channelConfig(m_channel)->document;
    document.set("preprocessingScript", "throw 'broken';");
    document.set("sourceConnector/properties/sourceConnectorProperties/responseVariable",
                 "Auto-generate (Destinations completed)");
    QVERIFY(m_engine->channels()
                .saveChannel(*authoring::readChannel(document), Unconditional())
                .result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    for (int tries = 0; tries < 3; ++tries)
        send(1, 1);

    open();
    QVERIFY(waitForIdle());
    select({0, 1, 2});
    press(Qt::Key_R, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(find<QLabel>("count-possibly-replaced")->text(), u"2"_s);
    QCOMPARE(startText(), u"Reprocess 1 message"_s);
    QVERIFY(find<QLabel>("note-possibly-replaced")
                ->text()
                .contains(u"Message 2 was received again as message 3, which has not been sent"_s));
    ui::test::keepScreen(*m_browser, u"messages-possibly-replaced"_s);
    choose("group-possibly-replaced");
    QCOMPARE(startText(), u"Reprocess 3 messages"_s);

    choose("resolvePossiblyReplaced");
    QCOMPARE(barText().trimmed(), u"2 messages resolved."_s);
    QCOMPARE(startText(), u"Reprocess 1 message"_s);
    QVERIFY(!find<QCheckBox>("group-possibly-replaced")->isVisible());
}

void tst_MessageActions::choosesAmongTheGroupsOfARepair()
{
    QByteArray xml = adtChannel(m_folder->path());
    xml.replace(
        "<metaDataColumns>",
        "<metaDataColumns><metaDataColumn><name>PAT</name><type>STRING</type></metaDataColumn>");
    QVERIFY(m_engine->channels().importXml(xml).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    Message message;
    message.connectorMessages.resize(2);
    ConnectorMessage &source = message.connectorMessages[0];
    source.status = MessageStatus::Transformed;
    source.metaData = {{u"PAT"_s, u"3A"_s}};
    ConnectorMessage &destination = message.connectorMessages[1];
    destination.metaDataId = 1;
    destination.connectorName = u"Pharmacy"_s;
    QFile file(m_folder->filePath(u"failures.messages"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    using enum SendResult;
    for (const SendResult result :
         {NotSent, MayHaveArrived, Refused, MayHaveArrived, Accepted, NotSent}) {
        const bool isDelivered = ++message.messageId == 5;
        const QByteArray identifier = QByteArray::number(1000 + message.messageId);
        source.raw = Content{adt(int(message.messageId)).replace(identifier, ""), u"HL7V2"_s};
        source.sourceMap = {{MapKey::destinationSet, ValueList{qint32(1)}}};
        destination.status = isDelivered ? MessageStatus::Sent : MessageStatus::Error;
        destination.processingError = isDelivered ? QString() : u"It failed"_s;
        destination.sendResult = result;
        file.write(messageToDocument({message, {}}) + '\n');
    }
    file.close();
    QCOMPARE(m_engine->messages().importMessages(m_channel, {file.fileName()}).result()->done, 6);
    // A repair leaves out imported messages, so make them this engine's own.
    const auto database = SqlConnection::open(m_engine->dataDir() + u"/millrace.db"_s,
                                              DatabaseAccess::ReadWrite);
    QVERIFY(database && (*database)->execute("UPDATE d_m1 SET import_id = NULL"));
    open();
    type(u"outcome:failed"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(
        model()->index(1, model()->columnOf(MessageTableModel::Column::Note)).data().toString(),
        u"Pharmacy may have received it: It failed"_s);
    click("reprocess");
    QCOMPARE(scopeText(), u"All 5 of this search"_s); // The user has selected no row.
    const auto startAfter = [this](const char *button) {
        click(button);
        return waitForIdle() ? startText() : QString();
    };
    QVERIFY(waitForIdle());
    QCOMPARE(startText(), u"Reprocess 3 messages"_s);
    QCOMPARE(find<QLabel>("count-may-have-arrived")->text(), u"2"_s);
    QVERIFY(!find<QCheckBox>("group-accepted")->isVisible());

    // Raw has no identifier, and no column is named MRN.
    QVERIFY(find<QLabel>("newerUnchecked")->isVisible());
    QVERIFY(!find<QLabel>("outdatedWarning")->isVisible());
    ui::test::keepScreen(*m_browser, u"messages-key-column"_s);
    const QList<QAction *> columns = find<QToolButton>("keyColumn")->menu()->actions();
    QCOMPARE(columns.first()->text(), u"PAT"_s);
    columns.first()->trigger();
    QVERIFY(waitForIdle());

    // The delivered message has overtaken the four failures before it.
    QCOMPARE(find<QLabel>("count-possibly-replaced")->text(), u"4"_s);
    QVERIFY(!find<QCheckBox>("group-possibly-replaced")->isChecked());
    QCOMPARE(startText(), u"Reprocess 1 message"_s);
    QCOMPARE(startAfter("group-possibly-replaced"), u"Reprocess 3 messages"_s);
    QCOMPARE(
        find<QLabel>("outdatedWarning")->text(),
        u"For 2 of the chosen messages, a newer one with the same PAT was sent or queued since."_s);
    QVERIFY(find<QLabel>("newerUnchecked")->isHidden());
    ui::test::keepScreen(*m_browser, u"messages-repair-groups"_s);
    QCOMPARE(startAfter("showOutdated"), u"Reprocess 3 messages"_s);
    QCOMPARE(m_browser->filterText(), u"id:1,3,5"_s); // The last is the newer message.
    QCOMPARE(startAfter("leaveOutOutdated"), u"Reprocess 1 message"_s);
    QCOMPARE(startAfter("leaveOutOutdated"), u"Reprocess 3 messages"_s);
    QCOMPARE(startAfter("group-may-have-arrived"), u"Reprocess 5 messages"_s);
    QCOMPARE(find<QLabel>("jobWarning")->text(), u"Certain or possible duplicates: 2."_s);
    QCOMPARE(startAfter("group-not-sent"), u"Reprocess 3 messages"_s);

    // Looking at a group does not change what is sent.
    QCOMPARE(startAfter("show-may-have-arrived"), u"Reprocess 3 messages"_s);
    QCOMPARE(m_browser->filterText(), u"id:2,4"_s);
    QCOMPARE(model()->rowCount(), 2);
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(barText().trimmed(), u"3 messages reprocessed and delivered. Left out: 2."_s);
}

void tst_MessageActions::anEditThatMayHaveArrivedNeedsItsGroup()
{
    Message message;
    message.messageId = 1;
    message.connectorMessages.resize(2);
    ConnectorMessage &source = message.connectorMessages[0];
    source.status = MessageStatus::Transformed;
    source.raw = Content{adt(1), u"HL7V2"_s};
    source.sourceMap = {{MapKey::destinationSet, ValueList{qint32(1)}}};
    ConnectorMessage &destination = message.connectorMessages[1];
    destination.metaDataId = 1;
    destination.status = MessageStatus::Error;
    destination.processingError = u"It failed"_s;
    destination.sendResult = SendResult::MayHaveArrived;
    QFile file(m_folder->filePath(u"failure.messages"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(messageToDocument({message, {}}) + '\n');
    file.close();
    need(m_engine->messages().importMessages(m_channel, {file.fileName()}).result());
    open();
    QVERIFY(waitForIdle());
    choose("reprocess");
    choose("editFirst");

    const auto needsGroup = [this] {
        return !find<QPushButton>("jobStart")->isEnabled()
            && meaning() == u"To send it, check “May have arrived” under Include.";
    };
    QCOMPARE(find<QPushButton>("reprocessTo")->text(), find<QAction>("destination1")->text());
    QVERIFY2(needsGroup(), qPrintable(meaning()));
    ui::test::keepScreen(*m_browser, u"messages-edit-may-have-arrived"_s);
    toggle("destination2"); // A choice under To does not replace that check.
    QVERIFY2(needsGroup(), qPrintable(meaning()));
    choose("group-may-have-arrived");
    QVERIFY(find<QPushButton>("jobStart")->isEnabled());
}

void tst_MessageActions::runsOnlyTheCheckedFollowers()
{
    PropertyTree document = RelayChannel{"Lab", {"Missing", "none"}}.config().document;
    *document.find("destinationConnectors")->children[1].find("filter/elements") =
        *authoring::readElement(R"(<elements>
<com.mirth.connect.plugins.javascriptrule.JavaScriptRule version="4.5.2">
<sequenceNumber>0</sequenceNumber><enabled>true</enabled>
<script>$gc('runs', Number($gc('runs')) + 1); return $gc('runs') > 1;</script>
</com.mirth.connect.plugins.javascriptrule.JavaScriptRule></elements>)");
    m_channel = u"Lab"_s;
    QVERIFY(m_engine->channels()
                .saveChannel(*authoring::readChannel(document), Unconditional())
                .result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 1);
    open();
    QVERIFY(waitForIdle());

    for (const MessageStatus expected : {MessageStatus::Filtered, MessageStatus::Sent}) {
        choose("reprocess");
        QVERIFY(!find<QPushButton>("jobStart")->isEnabled());
        choose("process-again");
        choose("wayDetails");
        ui::test::keepScreen(*m_browser, u"messages-followers"_s);
        if (expected == MessageStatus::Filtered)
            choose("follower2");
        choose("jobStart");
        const Message message = *m_engine->messages().loadMessage(m_channel, 1).result();
        QCOMPARE(message.connectorMessages.back().status, expected);
    }
}

void tst_MessageActions::copiesAFixToALaterChannel()
{
    const auto deploy = [this](const RelayChannel &channel) {
        m_channel = QString::fromUtf8(channel.name);
        QVERIFY(m_engine->channels().saveChannel(channel.config(), Unconditional()).result());
        QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    };
    deploy({"Later", {"none"}, "if (!/fixed/.test(msg)) throw 'wrong';"});
    deploy({"First", {"Later"}});
    send(1, 1);
    deploy({"First", {"Later"}, "msg = 'fixed';"});
    open();
    QVERIFY(waitForIdle());

    choose("reprocess");
    QVERIFY2(meaning().contains(u"mark the failures as resolved"_s), qPrintable(meaning()));
    choose("jobCancel");
    MessageSelection first{{}, std::vector<MessageId>{1}};
    first.query.channelId = m_channel;
    QVERIFY(m_engine->messages().resolve({.messages = first, .note = u"Sent again"_s}).result());
    openForCopies();
    choose("jobStart");
    const Result<Message> routed = m_engine->messages().loadMessage(u"Later"_s, 2).result();
    QVERIFY(routed);
    QCOMPARE(routed->connectorMessages.front().raw->data, QByteArray("fixed"));
}

void tst_MessageActions::exportsDeidentifiedMessages()
{
    send(1, 2);
    open();
    QVERIFY(waitForIdle());
    select({0, 1});
    m_browser->messageActions()->action(MessageActions::Command::Export)->trigger();
    click("how1");
    find<QCheckBox>("jobDeidentify")->click();
    QVERIFY(!find<QWidget>("how1")->isVisible() && !find<QWidget>("jobFileName")->isVisible());

    const QDir folder(m_folder->filePath(u"samples"_s));
    find<QLineEdit>("jobPath")->setText(folder.path());
    QVERIFY(waitForIdle());
    ui::test::keepScreen(*m_browser, u"messages-deidentify"_s);
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(folder.entryList(QDir::Files),
             (QStringList{u"message-0001.hl7"_s, u"message-0002.hl7"_s}));
}

void tst_MessageActions::anInvalidSearchIsNoScope()
{
    using Command = MessageActions::Command;
    send(1, 3);
    open();
    m_browser->setFilterText(u"MSH"_s);
    QVERIFY(waitForIdle());
    line()->setText(u"status:X"_s);

    m_browser->messageActions()->action(Command::Delete)->trigger();
    QCOMPARE(find<QComboBox>("jobScope")->count(), 1);
    QCOMPARE(find<QComboBox>("jobScope")->currentText(), u"Message 3"_s);
    m_browser->messageActions()->action(Command::Reprocess)->trigger();
    QCOMPARE(find<QComboBox>("reprocessScope")->count(), 1);
    QCOMPARE(find<QComboBox>("reprocessScope")->currentText(), u"Message 3"_s);

    m_browser->table()->clearSelection();
    QVERIFY(!m_browser->messageActions()->action(Command::Delete)->isEnabled());

    m_browser->setFilterText(u"status:X"_s);
    QVERIFY(waitForIdle());
    for (const Command command : {Command::Delete, Command::Reprocess})
        QVERIFY(!m_browser->messageActions()->action(command)->isEnabled());
}

void tst_MessageActions::exportsEncryptedArchive()
{
    send(1, 2);
    open();
    QVERIFY(waitForIdle());
    select({0, 1});
    m_browser->messageActions()->action(MessageActions::Command::Export)->trigger();
    QVERIFY(!find<QLineEdit>("jobPassword")->isEnabled());
    find<QComboBox>("jobArchive")->setCurrentText(u"zip"_s);
    QVERIFY(find<QLineEdit>("jobPath")->text().endsWith(u".zip"_s));
    const QString path = m_folder->filePath(u"out.zip"_s);
    const auto start = [&](const QString &password) {
        find<QLineEdit>("jobPath")->setText(path);
        find<QLineEdit>("jobPassword")->setText(password);
        ui::test::keepScreen(*m_browser, u"messages-archive-"_s + startText().left(6));
        click("jobStart");
        QVERIFY(waitForIdle());
    };
    start(u"secret"_s);
    m_browser->messageActions()->action(MessageActions::Command::Import)->trigger();
    start({});
    QVERIFY2(barText().contains(u"needs a password"_s), qPrintable(barText()));
    m_browser->messageActions()->action(MessageActions::Command::Import)->trigger();
    start(u"secret"_s);
    QCOMPARE(barText().trimmed(), u"2 messages imported."_s);
}

void tst_MessageActions::escapeAndDisabledDestinations()
{
    send(1, 1);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    select({0});
    openForCopies();
    toggle("destination1");
    toggle("destination2");
    QVERIFY(!find<QPushButton>("jobStart")->isEnabled());
    QVERIFY(meaning().contains(u"Select at least one"_s));
    find<QWidget>("reprocessScope")->setFocus();
    press(Qt::Key_Escape, {});
    QVERIFY(!m_browser->messageActions()->form());
    QCOMPARE(QApplication::focusWidget(), m_browser->table());
    QCOMPARE(model()->rowCount(), 1);
}

void tst_MessageActions::jobsShowTheirProgressAndAreCancelled()
{
    QByteArray xml = adtChannel(m_folder->path());
    // The second reprocessed message waits for as long as this folder exists.
    QTemporaryDir gate;
    const QByteArray script = "<preprocessingScript>$gc('count', Number($gc('count')) + 1); if "
                              "($gc('count') == 22) while (new java.io.File('"
        + gate.path().toUtf8() + "').exists()) java.lang.Thread.sleep(10);";
    xml.replace("<preprocessingScript>", script);
    QVERIFY(m_engine->channels().importXml(xml).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 20);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 20);
    choose("reprocess");
    chooseAllMatches();
    choose("group-delivered");
    click("jobStart");
    QTRY_VERIFY2_WITH_TIMEOUT(barText().contains(u"Reprocessing… 5 %"_s), qPrintable(barText()),
                              pollTimeoutMs);
    clickLink(u"Cancel"_s);
    QVERIFY(gate.remove());
    QVERIFY(waitForIdle());
    const size_t stored = m_engine->messages().messageIds(m_channel, 0, 1000).result()->size();
    QVERIFY2(stored == 21 || stored == 22, qPrintable(QString::number(stored)));
    const QString canceled = u"Canceled after %1 of 20: %1 accepted"_s.arg(stored - 20);
    QCOMPARE(barText().trimmed(), canceled);

    // Starting it again would leave out what the job has sent.
    choose("reprocess");
    chooseAllMatches();
    choose("group-delivered");
    QCOMPARE(startText(), u"Reprocess %1 messages"_s.arg(40 - stored));
    QVERIFY(find<QLabel>("resentWarning")->isVisible());
    click("leaveOutResent");
    QVERIFY(waitForIdle());
    QCOMPARE(startText(), u"Reprocess 20 messages"_s);
    toggle("messages.jobs");
    QCOMPARE(find<QLabel>("progressOfJob1")->text(), canceled);
    ui::test::keepScreen(*m_browser, u"messages-earlier-jobs"_s);
    click("resumeJob1");
    QVERIFY(waitForIdle());
    QCOMPARE(m_engine->messages().messageIds(m_channel, 0, 1000).result()->size(), 40u);

    press(Qt::Key_J, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(find<QLabel>("progressOfJob1")->text(), u"Done: 20 accepted"_s);
    QVERIFY(find<QWidget>("resumeJob1")->isHidden());
    click("showJob1");
    QCOMPARE(m_browser->filterText(), u"id:21..40"_s);
}

void tst_MessageActions::saysWhyNothingWouldBeSent()
{
    send(1, 1);
    open();
    QVERIFY(waitForIdle());
    DeleteRequest everything;
    everything.messages.query.channelId = m_channel;
    click("reprocess");
    QVERIFY(m_engine->messages().deleteMessages(everything).result());
    chooseAllMatches();
    QVERIFY(waitForIdle());
    QCOMPARE(meaning(), u"Nothing will be sent. None of the chosen messages is stored."_s);
}

void tst_MessageActions::reprocessFollowsTheSelectedErrorGroup()
{
    savePreprocessor("if ($gc('seen')) throw 'later';\n$gc('seen', true); throw 'first';");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 3);
    open();
    m_browser->setView(MessageBrowser::View::Errors);
    QVERIFY(waitForIdle());
    click("reprocess");
    QVERIFY(waitForIdle());
    QCOMPARE(startText(), u"Reprocess 2 messages"_s);
    auto *groups = find<QAbstractItemView>("errorGroups");
    groups->setFocus();
    groups->setCurrentIndex(groups->model()->index(1, 0));
    QVERIFY(waitForIdle());
    QCOMPARE(startText(), u"Reprocess 1 message"_s);
}

void tst_MessageActions::sendWithWarning()
{
    RawMessage raw;
    raw.content = "MSH|^~\\&|A|B|C|D|2026||ADT^A01|1|P|2.5\rPID|1||7\r";
    raw.warnings = {diagnostic("charset-mismatch"_code, {u"ISO-8859-1"_s, u"UTF-8"_s})};
    QVERIFY(m_engine->messages().send(m_channel, raw).result());
}

void tst_MessageActions::resolvesAWarningWithoutTheFailure()
{
    savePreprocessor("throw 'no ward';");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    sendWithWarning();
    open();
    m_browser->setView(MessageBrowser::View::Errors);
    QVERIFY(waitForIdle());
    auto *groups = find<ErrorGroupsView>("errorGroups");
    QCOMPARE(groups->topLevelItemCount(), 2);
    groups->setCurrentItem(groups->topLevelItem(1));
    QVERIFY(waitForIdle());

    m_browser->messageActions()->action(MessageActions::Command::Resolve)->trigger();
    find<QLineEdit>("jobNote")->setText(u"Harmless"_s);
    QVERIFY(waitForIdle());
    ui::test::keepScreen(*m_browser, u"messages-warning-group"_s);
    choose("jobStart");
    QCOMPARE(groups->topLevelItemCount(), 1);
    QVERIFY(groups->hasFocus());
    QVERIFY(!groups->currentGroup()->warning);
    QCOMPARE(groups->currentGroup()->unresolved, 1);

    m_browser->setView(MessageBrowser::View::List);
    m_browser->setFilterText(u"has:resolved-warning"_s);
    QVERIFY(waitForIdle());
    select({0});
    QVERIFY(waitForIdle());
    const QTextBrowser *errors = m_browser->panes()->details()->errors();
    QVERIFY(errors->toPlainText().contains(u"] · Resolved by a user\nNote: Harmless"_s));
    m_browser->messageActions()->action(MessageActions::Command::Resolve)->trigger();
    QVERIFY(find<QRadioButton>("appliesTo1")->isChecked());
    ui::test::keepScreen(*m_browser, u"messages-warning-resolved"_s);
}

void tst_MessageActions::aGroupSaysThatItHasEndedOrHasSeveralTexts()
{
    ErrorGroup group;
    group.example = u"Connection refused"_s;
    ErrorGroup ended = group;
    ended.hasEnded = true;
    ended.texts = 3;
    ErrorGroupsView view;
    view.setGroups({group, ended}, {});
    QCOMPARE(view.topLevelItem(0)->text(ErrorGroupsView::Error), u"Connection refused"_s);
    QCOMPARE(view.topLevelItem(1)->text(ErrorGroupsView::Error),
             u"No longer failing · 1 of 3 error texts · Connection refused"_s);
}

void tst_MessageActions::setsTheLevelOfAWarning()
{
    sendWithWarning();
    ConfigurationService &configuration = m_engine->configuration();
    const ChannelList channels(m_engine->channels(), configuration);
    ChannelDocuments documents(m_engine->channels(), m_engine->dataDir(), m_engine->recoveryKey());
    MessagesPage page(m_engine->channels(), m_engine->deployment(), m_engine->messages(),
                      configuration, documents, channels, m_channel);
    page.show();
    page.browser()->showMessage(1);
    QVERIFY(waitForIdle());
    const Diagnostic warning =
        page.browser()->panes()->message()->connectorMessages.at(0).warnings.value(0);

    Q_EMIT page.browser()->panes()->details()->errors()->anchorClicked(QUrl(u"warning:0"_s));
    NavigationTarget opened;
    connect(&page, &Page::navigationRequested, &page,
            [&opened](const NavigationTarget &target) { opened = target; });
    page.findChild<QAction *>(u"aboutCode"_s)->trigger();
    QCOMPARE(std::get<HelpPlace>(opened.place).anchor.toUtf8(), warning.code);

    QVERIFY(page.findChild<QAction *>(u"level.warn"_s)->isChecked());
    page.findChild<QAction *>(u"level.off"_s)->trigger();
    QVERIFY(waitForIdle());
    QVERIFY(configuration.workspaceSettings().levelsFor(m_channel).levelOf(warning)
            == DiagnosticLevel::Off);
    QVERIFY(configuration.workspaceSettings().levelsFor({}).chosen.empty());

    page.browser()->setView(MessageBrowser::View::Errors);
    QVERIFY(waitForIdle());
    Q_EMIT page.findChild<ErrorGroupsView *>()->customContextMenuRequested({});
    QCOMPARE(page.findChildren<QMenu *>(u"warningMenu"_s).last()->actions().first(),
             page.browser()->messageActions()->action(MessageActions::Command::Resolve));
}

void tst_MessageActions::responseFollowsTheSource()
{
    send(1, 1);
    open();
    m_browser->showMessage(1);
    QVERIFY(waitForIdle());
    for (const MetaDataId connector : {sourceMetaDataId, 1}) {
        Q_EMIT m_browser->findChild<MessagePath *>()->connectorChosen(connector);
        QVERIFY(
            (m_browser->panes()->pane(5)->stage() == StageKey{connector, ContentType::Response}));
    }
}

void tst_MessageActions::saysWhatWasNotSearched()
{
    send(1, 1);
    savePreprocessor("addAttachment('Sampleson', 'text/plain');");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(2, 2);
    open();
    m_browser->setFilterText(u"sampleson"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(find<QLabel>("searchResult")->text(), u"0 found"_s);
    QVERIFY(find<QWidget>("searchGaps")->isVisible());
    QVERIFY(find<QLabel>("emptyText")->text().contains(u"Not searched: attachments in"_s));
    ui::test::keepScreen(*m_browser, u"messages-not-searched"_s);
    m_browser->setFilterText(u"sampleson id:1"_s);
    QVERIFY(waitForIdle());
    QVERIFY(!m_browser->findChild<QWidget *>(u"searchGaps"_s)->isVisible());
    QCOMPARE(find<QLabel>("searchResult")->text(), u"0 found"_s);
}

void tst_MessageActions::exportsAndImportsWholeMessages()
{
    send(1, 3);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
    select({0});
    press(Qt::Key_X, Qt::ControlModifier | Qt::ShiftModifier);
    find<QComboBox>("jobScope")->setCurrentIndex(1);
    const QString path = m_folder->filePath(u"all.messages"_s);
    find<QLineEdit>("jobPath")->clear();
    QVERIFY(!find<QPushButton>("jobStart")->isEnabled());
    QTest::keyClicks(find<QLineEdit>("jobPath"), m_folder->path());
    QVERIFY2(meaning().contains(u"a file is needed"_s), qPrintable(meaning()));
    QVERIFY(!find<QPushButton>("jobStart")->isEnabled());
    find<QLineEdit>("jobPath")->clear();
    QTest::keyClicks(find<QLineEdit>("jobPath"), path);
    QTest::keyClick(find<QLineEdit>("jobPath"), Qt::Key_Return);
    QVERIFY(waitForIdle());
    QVERIFY2(barText().startsWith(u"3 messages exported to"_s), qPrintable(barText()));
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll().count('\n'), 3);

    // Enter alone does not replace an existing file.
    press(Qt::Key_X, Qt::ControlModifier | Qt::ShiftModifier);
    find<QLineEdit>("jobPath")->setText(path);
    QTest::keyClick(find<QLineEdit>("jobPath"), Qt::Key_Return);
    QVERIFY(waitForIdle());
    QVERIFY(find<QPushButton>("jobStart"));
    QCOMPARE(startText(), u"Replace file"_s);
    click("jobCancel");
    QVERIFY(waitForIdle());

    press(Qt::Key_Delete, Qt::ControlModifier);
    find<QComboBox>("jobScope")->setCurrentIndex(1);
    QVERIFY2(meaning().contains(u"stopped and restarted"_s), qPrintable(meaning()));
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(barText().trimmed(), u"All messages of the channel were deleted."_s);
    QCOMPARE(model()->rowCount(), 0);

    m_browser->messageActions()->action(MessageActions::Command::Import)->trigger();
    QTest::keyClicks(find<QLineEdit>("jobPath"), path);
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(barText().trimmed(), u"3 messages imported."_s);
    QCOMPARE(model()->rowCount(), 3);
    type(u"import:2"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
}

void tst_MessageActions::exportsOneContentByteForByte()
{
    send(1, 2);
    open();
    m_browser->setFilterText(u"MSH"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 2);
    select({0, 1});
    press(Qt::Key_X, Qt::ControlModifier | Qt::ShiftModifier);
    // A row that is not needed leaves no gap before the next one.
    const auto gap = [this](const char *above, const char *below) {
        const QWidget *first = find<QWidget>(above);
        return find<QWidget>(below)->mapTo(m_browser.get(), QPoint()).y()
            - first->mapTo(m_browser.get(), QPoint(0, first->height())).y();
    };
    QVERIFY(waitForIdle());
    QVERIFY(gap("jobScope", "how0") > 0);
    QVERIFY(gap("how2", "jobArchive") < 2 * gap("jobScope", "how0"));
    click("how1");
    const QString folder = m_folder->filePath(u"raws"_s);
    QFile taken(m_folder->filePath(u"taken"_s));
    QVERIFY(taken.open(QIODevice::WriteOnly));
    find<QLineEdit>("jobPath")->setText(taken.fileName());
    QVERIFY2(meaning().contains(u"a folder is needed"_s), qPrintable(meaning()));
    QVERIFY(!find<QPushButton>("jobStart")->isEnabled());
    find<QLineEdit>("jobPath")->setText(folder);
    QVERIFY(find<QLineEdit>("jobFileName")->isVisible());
    ui::test::keepScreen(*m_browser, u"messages-export"_s);
    find<QLineEdit>("jobFileName")->setText(u"m${messageId}.hl7"_s);
    click("jobStart");
    QVERIFY(waitForIdle());
    QVERIFY2(barText().startsWith(u"2 messages exported"_s), qPrintable(barText()));
    QCOMPARE(m_browser->table()->selectionModel()->selectedRows().size(), 2);
    for (const int number : {1, 2}) {
        QFile file(folder + u"/m%1.hl7"_s.arg(number));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), adt(number));
    }
}

void tst_MessageActions::deletesSelection()
{
    send(1, 4);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 4);
    select({1, 2});
    press(Qt::Key_Delete, Qt::ControlModifier);
    QVERIFY(m_browser->messageActions()->panel()->isVisible());
    QVERIFY(m_browser->panes()->isVisible());
    QVERIFY(m_browser->messageActions()->panel()->mapTo(m_browser.get(), QPoint()).x()
            >= m_browser->panes()->width());
    QVERIFY(!find<QPushButton>("jobStart")->hasFocus()); // Enter alone deletes nothing
    QCOMPARE(startText(), u"Delete 2 messages"_s);
    ui::test::keepScreen(*m_browser, u"messages-delete"_s);
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(barText().trimmed(), u"2 messages deleted."_s);
    QCOMPARE(model()->rowCount(), 2);
    QCOMPARE(model()->idAt(0), MessageId(4));
    QCOMPARE(model()->idAt(1), MessageId(1));
}

void tst_MessageActions::formClosesWhenOtherMessagesAreChosen()
{
    using enum MessageActions::Command;
    send(1, 3);
    open();
    QVERIFY(waitForIdle());
    const std::function<void()> changes[] = {
        [this] { select({1}); },
        [this] { QTest::keyClick(find<QLineEdit>("filterLine"), Qt::Key_Return); },
        [this] { m_browser->setFilterText(u"id:1..3"_s); },
        [this] { m_browser->showMessage(1); },
    };
    const MessageActions *actions = m_browser->messageActions();
    for (const MessageActions::Command command : {Delete, Export}) {
        for (const std::function<void()> &change : changes) {
            focusTable();
            select({0});
            actions->action(command)->trigger();
            QVERIFY(waitForIdle());
            QVERIFY(actions->panel()->isVisible());
            change();
            QVERIFY(actions->panel()->isHidden());
            QVERIFY(waitForIdle());
        }
    }

    // Reprocess stays beside the messages until the user searches for others.
    focusTable();
    select({0});
    choose("reprocess");
    select({1});
    QVERIFY(actions->form());
    QCOMPARE(scopeText(), u"Message 3"_s);
    m_browser->setFilterText(u"id:2"_s);
    QVERIFY(!actions->form());
}

void tst_MessageActions::deletesAllThatMatch()
{
    send(1, 5);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 5);
    type(u"raw:FAM3"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    QVERIFY(!model()->isLoading());
    focusTable();
    press(Qt::Key_Delete, Qt::ControlModifier);
    find<QComboBox>("jobScope")->setCurrentIndex(1);
    QCOMPARE(find<QComboBox>("jobScope")->currentText(), u"The one that matches"_s);
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(barText().trimmed(),
             u"1 message deleted, entirely or for the matching destinations."_s);
    QTest::keyClick(find<QLineEdit>("filterLine"), Qt::Key_Escape);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 4);
    QVERIFY(!model()->indexOf(3).isValid());
}

void tst_MessageActions::deletesOneQueueAndSaysSo()
{
    const RelayChannel lab{.name = "Lab", .targets = {"Archive", "Billing"}, .queues = true};
    m_channel = u"Lab"_s;
    QVERIFY(m_engine->channels().saveChannel(lab.config(), Unconditional()).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 3);
    open();
    QVERIFY(waitForIdle());
    type(u"status:Q connector:\"To Billing\""_s);
    QVERIFY(waitForIdle());
    focusTable();
    press(Qt::Key_Delete, Qt::ControlModifier);
    find<QComboBox>("jobScope")->setCurrentIndex(1);
    QVERIFY(waitForIdle());
    const QLabel *undelivered = find<QLabel>("jobUndelivered");
    QCOMPARE(undelivered->text(), u"This deletes undelivered messages: 3 for D2 To Billing."_s);
    click("entireMessages");
    QVERIFY(waitForIdle());
    QVERIFY(undelivered->text().endsWith(u": 3 for D1 To Archive, 3 for D2 To Billing."_s));
    click("entireMessages");
    click("jobStart");
    QVERIFY(waitForIdle());
    QCOMPARE(barText().trimmed(), u"3 messages deleted for the matching destinations."_s);
    QCOMPARE(model()->rowCount(), 0);
    m_browser->setFilterText(u"status:Q"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
}

void tst_MessageActions::keepsAnEditThatWasNotSent()
{
    send(7, 7);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, m_channel).result());
    open();
    QVERIFY(waitForIdle());
    choose("reprocess");
    choose("editFirst");
    QCOMPARE(find<QLabel>("jobWarning")->text(), u"Certain or possible duplicates: 2."_s);
    QVERIFY(find<QPlainTextEdit>("copyText")->find(u"FAM7"_s));
    QTest::keyClicks(find<QPlainTextEdit>("copyText"), u"OTHER"_s);
    m_browser->setFilterText(u"MSH"_s);
    choose("jobStart");

    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    QVERIFY(waitForIdle());
    choose("jobStart");
    const Result<Message> copy = m_engine->messages().loadMessage(m_channel, 2).result();
    QVERIFY(copy && !m_browser->messageActions()->form());
    QCOMPARE(copy->connectorMessages.front().raw->data, adt(7).replace("FAM7", "OTHER"));
}

void tst_MessageActions::openTableMenu(MessageTableModel::Column column, int row)
{
    MessageTableView *table = m_browser->table();
    const QModelIndex cell = model()->index(row, model()->columnOf(column));
    table->scrollTo(cell);
    const QPoint at = table->visualRect(cell).center();
    QContextMenuEvent event(QContextMenuEvent::Mouse, at, table->viewport()->mapToGlobal(at));
    QApplication::sendEvent(table->viewport(), &event);
}

void tst_MessageActions::filtersByCells()
{
    send(1, 4);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 4);
    auto *line = find<QLineEdit>("filterLine");
    QTest::keyClicks(line, u"status:X after:today raw~\"OBX\\|5\""_s);
    ui::test::keepScreen(*m_browser, u"messages-wrong-filter"_s);
    line->clear();
    line->setFocus();
    QTest::keyClick(line, Qt::Key_Down);
    QVERIFY(waitForIdle());
    QVERIFY(QApplication::activePopupWidget());
    ui::test::keepScreen(*QApplication::activePopupWidget(), u"messages-completion"_s);
    QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Escape);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 4);
    QString offered;
    openTableMenu(MessageTableModel::Column::Id, 1);
    inOpenMenu(named(u"From 3 on"_s), &offered);
    QCOMPARE(m_browser->filterText(), u"id:3.."_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 2);
    QVERIFY2(offered.contains(u"Reprocess"_s) && offered.contains(u"Up to 3"_s),
             qPrintable(offered));
    openTableMenu(MessageTableModel::Column::Received, 0);
    inOpenMenu(named(u"Only on that day"_s));
    QVERIFY2(m_browser->filterText().startsWith(u"id:3.. on:20"_s),
             qPrintable(m_browser->filterText()));
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 2);
    // A connector's row: its status there, and the opposite.
    m_browser->table()->expand(model()->index(0, 0));
    MessageTableView *table = m_browser->table();
    const QModelIndex connector = model()->index(1, 0, model()->index(0, 0));
    QVERIFY(connector.isValid());
    table->setCurrentIndex(connector);
    const QPoint at = table->visualRect(connector).center();
    QContextMenuEvent event(QContextMenuEvent::Keyboard, at, table->viewport()->mapToGlobal(at));
    QApplication::sendEvent(table->viewport(), &event);
    inOpenMenu(named(u"Exclude Sent"_s));
    QVERIFY2(m_browser->filterText().endsWith(u"-status:S"_s), qPrintable(m_browser->filterText()));
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 0);
}

QString tst_MessageActions::fieldCell(const QString &field) const
{
    for (int column = 0; column < model()->columnCount(); ++column) {
        if (model()->fieldAt(column) == field)
            return model()->index(0, column).data().toString();
    }
    return {};
}

void tst_MessageActions::aSearchedColumnShowsWhatMatched()
{
    RawMessage message;
    message.content = adt(1).trimmed()
        + "\rOBX|1||26453-1^Erythrocytes||4.5\rOBX|2||718-7^Hemoglobin||13\rOBX|3||K||7\r";
    need(m_engine->messages().send(m_channel, message).result());
    open();

    const std::array<std::array<QString, 3>, 7> cases{{
        {u"OBX-3=718-7"_s, u"OBX-3"_s, u"718-7^Hemoglobin"_s},
        {u"OBX-3=K"_s, u"OBX-3"_s, u"K"_s},
        {u"OBX-5 > 6"_s, u"OBX-5"_s, u"13 ~ 7"_s},
        {u"OBX-5 > 6 where OBX-3 is K"_s, u"OBX-5"_s, u"7"_s},
        {u"OBX-5 is not 1"_s, u"OBX-5"_s, u"4.5 ~ 13 ~ 7"_s},
        {u"OBX-5=13 or OBX-3=none"_s, u"OBX-5"_s, u"13"_s},
        {u"all:OBX-3.2=Hemo*"_s, u"all:OBX-3.2"_s, u"Hemoglobin"_s},
    }};
    for (const auto &[search, field, value] : cases) {
        m_browser->setFilterText(search);
        QVERIFY(waitForIdle());
        QTRY_COMPARE_WITH_TIMEOUT(fieldCell(field), value, pollTimeoutMs);
    }
}

void tst_MessageActions::namesThePatientAndTypeOfAnAppointment()
{
    PropertyTree document = RelayChannel{.name = "Bookings"}.config().document;
    document.set("sourceConnector/transformer/inboundDataType", "JSON");
    const ChannelConfig channel = need(authoring::readChannel(document));
    need(m_engine->channels().saveChannel(channel, Unconditional()).result());
    m_channel = channel.id;
    need(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    RawMessage message;
    message.content = R"({"resourceType":"Appointment","participant":[
        {"actor":{"reference":"Practitioner/1","display":"Dr Careful"}},
        {"actor":{"identifier":{"value":"room-2"}}},
        {"actor":{"reference":"Patient/7","display":"Ann Lee"}}]})";
    need(m_engine->messages().send(m_channel, message).result());
    open();
    QTRY_COMPARE_WITH_TIMEOUT(fieldCell(patientField), u"Ann Lee · Patient/7"_s, pollTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(fieldCell(u"$.resourceType"_s), u"Appointment"_s, pollTimeoutMs);
    ui::test::keepScreen(*m_browser, u"messages-appointment"_s);
}

void tst_MessageActions::previewsCopies()
{
    send(1, 2);
    savePreprocessor("return message.replace('GIVEN', 'OTHER');");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    open();
    QVERIFY(waitForIdle());
    select({0, 1});
    openForCopies();
    const QString preview = find<QLabel>("copyPreview")->text();
    QVERIFY2(preview.startsWith(u"Preview of all 2: PID-5.2"), qPrintable(preview));
    choose("compareCopies");
    QVERIFY(find<QWidget>("previewComparison")->isVisible());
    ui::test::keepScreen(*m_browser, u"messages-copy-preview"_s);
}

void tst_MessageActions::namesThePatientThatWasSearchedFor()
{
    RawMessage message;
    message.content = adt(1).replace("1001||FAM1^GIVEN",
                                     "123||First^Robin\rPID|2||871||Second^Kim");
    need(m_engine->messages().send(m_channel, message).result());
    open();
    const auto cell = [this] { return fieldCell(patientField); };

    type(u"patient:second"_s);
    QTRY_COMPARE_WITH_TIMEOUT(cell(), u"Second, Kim · 871 · …"_s, pollTimeoutMs);
    type(u"patient:robin"_s);
    QTRY_COMPARE_WITH_TIMEOUT(cell(), u"First, Robin · 123 · …"_s, pollTimeoutMs);
}

void tst_MessageActions::listsThePeopleOfASearch()
{
    for (const char *patient :
         {"000123||Sampleson^Robin||19520413", "000871||Sampleson^Kim||19881102", "5||Other^Sam",
          "000123||Sampleson^Robin||19520413"}) {
        RawMessage message;
        message.content = adt(1).replace("1001||FAM1^GIVEN", patient);
        need(m_engine->messages().send(m_channel, message).result());
    }
    const auto shown = [this](const char *name) {
        QList<QWidget *> all = m_browser->findChildren<QWidget *>(QLatin1String(name));
        all.removeIf([](const QWidget *each) { return !each->isVisible(); });
        return all;
    };
    const auto texts = [&shown](const char *name) {
        QStringList all;
        for (const QWidget *each : shown(name))
            all += each->property("text").toString();
        return all;
    };

    open();
    QVERIFY(waitForIdle());
    QVERIFY(shown("peopleRow").isEmpty());
    type(u"patient:sampleson"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(texts("peopleCount"), QStringList{u"2 identifiers"_s});
    QCOMPARE(texts("person"),
             (QStringList{u"000123: Sampleson, Robin · 1952-04-13 (2)"_s,
                          u"000871: Sampleson, Kim · 1988-11-02 (1)"_s}));

    setMasking(Masking::On);
    QVERIFY(waitForIdle());
    const QString whileMasked = texts("person").join(u' ');
    setMasking(Masking::Off);
    QVERIFY(waitForIdle());
    QVERIFY(!whileMasked.isEmpty()
            && !whileMasked.contains(QRegularExpression(u"Robin|1952|123"_s)));

    using Command = MessageActions::Command;
    m_browser->table()->selectAll();
    for (const Command command : {Command::Export, Command::Delete, Command::Reprocess}) {
        m_browser->messageActions()->action(command)->trigger();
        QVERIFY(waitForIdle());
        QCOMPARE(texts("severalPeople"),
                 QStringList{
                     u"These messages may concern several patients: they share no identifier."_s});
    }
    ui::test::keepScreen(*m_browser, u"messages-people"_s);

    QTest::mouseClick(shown("person").first(), Qt::LeftButton);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 2);
    QCOMPARE(texts("peopleCount"), QStringList{u"1 identifier"_s});
    m_browser->messageActions()->action(Command::Export)->trigger();
    QVERIFY(waitForIdle());
    QVERIFY(shown("severalPeople").isEmpty());

    QTest::mouseClick(shown("searchAsText").first(), Qt::LeftButton);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->filterText(), u"\"000123\""_s);
    QVERIFY(shown("peopleRow").isEmpty());

    type(u"Kim"_s);
    QVERIFY(waitForIdle());
    MessageTableView *table = m_browser->table();
    table->setCurrentIndex(model()->index(0, model()->columnOf(MessageListModel::Column::Field)));
    QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
    QApplication::sendEvent(table->viewport(), &event);
    inOpenMenu(named(u"Search for this patient"_s));
    QCOMPARE(m_browser->filterText(), u"patient:\"000871\""_s);

    RawMessage merge;
    merge.content = adt(1).replace("1001||FAM1^GIVEN", "77||Newname^Robin") + "\rMRG|000123\r";
    need(m_engine->messages().send(m_channel, merge).result());
    type(u"patient:77 patient:77"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(texts("mergedIdentifier"), QStringList{u"Merged with 000123"_s});
    ui::test::keepScreen(*m_browser, u"messages-merge"_s);
    QTest::mouseClick(shown("mergedIdentifier").first(), Qt::LeftButton);
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->filterText(), u"patient:\"000123\""_s);
    QCOMPARE(model()->rowCount(), 3);
}

void tst_MessageActions::filtersByFields()
{
    send(1, 3);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(m_browser->shownMessage(), MessageId(3));
    ContentPane *pane = m_browser->panes()->pane(1);
    QVERIFY(waitForIdle());
    QVERIFY(pane->text()->toPlainText().contains(u"FAM3"_s));
    const int at = int(pane->text()->toPlainText().indexOf(u"FAM3"_s));
    pane->text()->showRange(at + 1, at + 1);
    Q_EMIT pane->text()->customContextMenuRequested({1, 1});
    inOpenMenu([](const QAction *action) {
        return action->objectName() == QLatin1String("filterByValue");
    });
    QCOMPARE(m_browser->filterText(), u"raw contains \"FAM3\""_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
}

void tst_MessageActions::aFieldHasTheStageOfItsPane()
{
    savePreprocessor("return message.replace('FAM1', 'OTHER');");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 1);
    open();
    QVERIFY(waitForIdle());
    ContentPane *sent = m_browser->panes()->pane(4);
    const QString name = m_browser->panes()->channel().connector(sent->stage().connector)->name;
    const QString field = u"sent[%1]:PID-5.1"_s.arg(name);
    Q_EMIT sent->columnRequested(u"PID-5.1"_s);
    QVERIFY(model()->fieldColumns().contains(field));
    Q_EMIT sent->filterRequested(u"PID-5.1=OTHER"_s);
    QCOMPARE(m_browser->filterText(), u"%1 is \"OTHER\""_s.arg(field));
    QVERIFY(waitForIdle());
    ui::test::keepScreen(*m_browser, u"messages-field-stage"_s);
    Q_EMIT m_browser->table()->fieldColumnClosed(field);

    m_browser->setFilterText(u"PID-5.1=OTHER"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 0);
    m_browser->setFilterText(u"all:PID-5.1=OTHER"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
}

void tst_MessageActions::reloadsOnlyNewAndVisibleRows()
{
    savePreprocessor("throw 'no ward';");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 20);
    MessageService &service = m_engine->messages();
    MessageQuery query;
    query.channelId = m_channel;
    SearchResultsModel ofSeveral(service);
    MessageTableModel ofOne(
        [&service](const MessageQuery &each) { return service.findMessages(each); }, {});
    const std::array<MessageListModel *, 2> lists{&ofSeveral, &ofOne};
    for (MessageListModel *list : lists) {
        list->setRowsInView(4);
        list->setQueries({query});
    }
    QVERIFY(waitForIdle());

    QCOMPARE(*service.resolve({.messages = {query}, .note = u"Faxed"_s}).result(), 20);
    send(21, 21);
    for (MessageListModel *list : lists) {
        const auto isUpToDate = [list](int row) {
            return list->summary(list->index(row, 0))->outcome() == MessageOutcome::Resolved;
        };
        list->refreshChannels({m_channel}, 0, 19);
        QVERIFY(waitForIdle());
        QCOMPARE(list->rowCount(), 21);
        QVERIFY(isUpToDate(3) && isUpToDate(20) && !isUpToDate(12));

        list->refreshChannels({}, 10, 13);
        QVERIFY(waitForIdle());
        QVERIFY(isUpToDate(12));
    }

    QVERIFY(service.deleteMessages({{query}}).result());
    for (MessageListModel *list : lists) {
        list->refreshChannels({m_channel}, 0, 3);
        QVERIFY(waitForIdle());
        QCOMPARE(list->rowCount(), 0);
    }
}

void tst_MessageActions::followsRowsThatStopOrStartMatching()
{
    savePreprocessor("throw 'no ward';");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    send(1, 30);
    MessageService &service = m_engine->messages();
    MessageTableModel list(
        [&service](const MessageQuery &each) { return service.findMessages(each); }, {});
    list.setRowsInView(4);
    MessageQuery all;
    all.channelId = m_channel;

    MessageQuery older = all;
    older.before = 11;
    QVERIFY(service.resolve({.messages = {older}, .note = u"Faxed"_s}).result());
    MessageQuery failed = all;
    failed.outcomes = {MessageOutcome::Failed};
    list.setQueries({failed});
    QVERIFY(waitForIdle());
    QCOMPARE(list.rowCount(), 20);
    QVERIFY(
        service.resolve({.messages = {older}, .action = ResolveRequest::Action::Reopen}).result());
    list.refreshChannels({m_channel}, 16, 19);
    QVERIFY(waitForIdle());
    QCOMPARE(list.rowCount(), 30);

    MessageQuery search = all;
    search.contents = {{u"FAM"_s}};
    list.setQueries({search});
    QVERIFY(waitForIdle());
    QCOMPARE(list.rowCount(), 30);
    QVERIFY(service.deleteMessages({{all}}).result());
    list.refreshChannels({m_channel}, 0, 3);
    QVERIFY(waitForIdle());
    QCOMPARE(list.rowCount(), 0);
}

void tst_MessageActions::savesSearches()
{
    send(1, 3);
    open();
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
    auto *menu = find<QMenu>("savedMenu");
    Q_EMIT menu->aboutToShow();
    QVERIFY(!find<QAction>("saveThisSearch")->isEnabled()); // nothing to save
    type(u"raw:FAM2"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
    Q_EMIT menu->aboutToShow();
    QApplication::setActiveWindow(
        m_browser.get()); // offscreen, the hidden list of choices stays the active one
    find<QAction>("saveThisSearch")->trigger();
    auto *name = find<QLineEdit>("searchName");
    QVERIFY(name->isVisible());
    QVERIFY(waitForIdle());
    QVERIFY(name->hasFocus());
    QCOMPARE(name->text(), u"Raw contains FAM2"_s);
    QTest::keyClicks(name, u"The second"_s);
    ui::test::keepScreen(*m_browser, u"messages-save-search"_s);
    QTest::keyClick(name, Qt::Key_Return);
    QVERIFY(!name->isVisible());
    QCOMPARE(savedSearches(m_engine->recoveryKey(), m_channel),
             (std::vector<SavedSearch>{{u"The second"_s, u"raw contains \"FAM2\""_s}}));
    QTest::keyClick(find<QLineEdit>("filterLine"), Qt::Key_Escape);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 3);
    Q_EMIT menu->aboutToShow();
    for (QAction *action : menu->actions()) {
        if (action->text() == QLatin1String("The second"))
            action->trigger();
    }
    QCOMPARE(m_browser->filterText(), u"raw contains \"FAM2\""_s);
    QVERIFY(waitForIdle());
    QCOMPARE(model()->rowCount(), 1);
}

void tst_MessageActions::nothingToDoWithoutMessages()
{
    open();
    QVERIFY(waitForIdle());
    QVERIFY(!model()->isLoading());
    ui::test::keepScreen(*m_browser, u"messages-empty"_s);
    using Command = MessageActions::Command;
    for (const Command command :
         {Command::Reprocess, Command::TakeOut, Command::Resolve, Command::Export, Command::Delete})
        QVERIFY(!m_browser->messageActions()->action(command)->isEnabled());
    QVERIFY(m_browser->messageActions()->action(Command::Import)->isEnabled());
    QVERIFY(!find<QAbstractButton>("reprocess")->isEnabled());
    for (const QAction *action : m_browser->messageActions()->actions()) {
        QVERIFY(!action->shortcut().isEmpty());
        QVERIFY(!action->toolTip().isEmpty());
    }
}

MILLRACE_GUI_TEST(tst_MessageActions)

} // namespace tst_message_actions

#include "tst_message_actions.moc"
