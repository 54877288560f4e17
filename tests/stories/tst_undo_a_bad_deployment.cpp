// SPDX-License-Identifier: GPL-3.0-or-later
// A revision has doubled some charges. The user reverts it and sends exactly those again.
// MILLRACE_MESSAGES sets a larger number of messages, which must be a multiple of 10.
#include "engine/base/literals.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"

#include <QLabel>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace tst_undo_a_bad_deployment {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

// The output always has the time and a new control ID, so no two runs give the same bytes.
QByteArray billingChannel(const QString &folder)
{
    QByteArray xml = fillTemplate(channelTemplates()[0], {u"Charges"_s, freePort(), folder});
    const QByteArray noSteps = "<elements></elements>";
    xml.replace(xml.indexOf(noSteps), noSteps.size(), R"(<elements>
<com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2"><name>Stamp</name>
<sequenceNumber>0</sequenceNumber><enabled>true</enabled>
<script>msg['MSH']['MSH.7']['MSH.7.1'] = DateUtil.getCurrentDate('yyyyMMddHHmmss');
msg['MSH']['MSH.10']['MSH.10.1'] = UUIDGenerator.getUUID();
// More
</script></com.mirth.connect.plugins.javascriptstep.JavaScriptStep></elements>)");
    return xml.replace("${SYSTIME}-${message.messageId}", "charges")
        .replace("<errorOnExists>true", "<errorOnExists>false")
        .replace("<temporary>true", "<temporary>false")
        .replace("<outputAppend>false", "<outputAppend>true");
}

// Returns the segment of a charge. Half of them are for the laboratory.
QByteArray charge(int number)
{
    return "FT1|1|" + QByteArray::number(number) + "|||||" + (number % 2 == 0 ? "LAB" : "RAD")
        + "|||1";
}

} // namespace

class tst_UndoABadDeployment : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void resendsTheWrongMessagesAfterARevert()
    {
        const int messageCount = std::max(100, qEnvironmentVariableIntValue("MILLRACE_MESSAGES"));
        QTemporaryDir receiver;
        Workspace workspace;
        Engine &engine = workspace.engine();
        QByteArray xml = billingChannel(receiver.path());
        ChannelId id;
        QByteArrayList wrong;
        for (int number = 1; number <= messageCount; ++number) {
            const int firstOfBadRevision = messageCount * 4 / 10 + 1;
            if (number == firstOfBadRevision)
                xml.replace(
                    "// More",
                    "if (msg.FT1['FT1.7']['FT1.7.1'] == 'LAB') msg.FT1['FT1.10']['FT1.10.1'] = 2;");
            if (number == 1 || number == firstOfBadRevision) {
                id = need(await(engine.channels().importXml(xml))).channels.front();
                need(await(engine.deployment().apply(ChannelAction::Deploy, id)));
            }
            RawMessage message;
            message.content = "MSH|^~\\&|A|H|BILL|H|20260102||DFT^P03|1|P|2.5\r" + charge(number)
                + '\r';
            need(engine.messages().send(id, message).result());
            if (number >= firstOfBadRevision && number % 2 == 0)
                wrong += charge(number);
        }
        QCOMPARE(wrong.size(), messageCount * 3 / 10);
        const auto received = [&receiver] {
            QFile file(QDir(receiver.path()).entryInfoList(QDir::Files).value(0).filePath());
            QByteArrayList segments = file.open(QIODevice::ReadOnly) ? file.readAll().split('\r')
                                                                     : QByteArrayList();
            segments.removeIf([](const QByteArray &segment) { return !segment.startsWith("FT1"); });
            return segments;
        };
        QCOMPARE(received().size(), messageCount);
        QVERIFY(received().last().endsWith("|2"));

        SimulatedUser person(engine);
        person.window()->resize(askedSize({1280, 720}));
        person.window()->navigateTo(targetForMessages(id));
        QVERIFY(waitForIdle());
        MessageBrowser *browser = qobject_cast<MessagesPage *>(person.page())->browser();
        person.keepScreen("deployment-1-message");
        QVERIFY(person.click("messageRevision"));
        auto *revisions = person.see<QTreeWidget>("revisionTable");
        QCOMPARE(revisions->currentItem()->text(0), u"2"_s);
        QVERIFY(person.clickItem(revisions, revisions->model()->index(1, 0)));
        QVERIFY(person.click("tool.history.revert") && waitForIdle());
        need(await(engine.deployment().apply(ChannelAction::Deploy, id)));
        person.press(Qt::Key_Left, Qt::AltModifier);
        browser->setFilterText(u"revision:2 FT1-7=LAB"_s);
        QVERIFY(waitForIdle() && person.click("reprocess") && person.click("group-delivered")
                && waitForIdle());
        const auto *start = person.see<QPushButton>("jobStart");
        QVERIFY(start);
        person.keepScreen("deployment-2-plan");
        QCOMPARE(start->text(), u"Reprocess %1 messages"_s.arg(wrong.size()));
        QVERIFY(person.click("jobStart"));
        QTRY_COMPARE_WITH_TIMEOUT(browser->messageActions()->bar()->text().section(u'.', 0, 0),
                                  u"%1 messages reprocessed and delivered"_s.arg(wrong.size()),
                                  pollTimeoutMs);
        QCOMPARE(received().sliced(messageCount), wrong);

        QVERIFY(person.click("reprocess") && waitForIdle());
        QVERIFY(person.chooseFromMenu("reprocessOptions", {u"Earlier jobs"_s}) && waitForIdle());
        QCOMPARE(person.find<QLabel>("progressOfJob1")->text(),
                 u"Done: %1 accepted"_s.arg(wrong.size()));
        person.keepScreen("deployment-3-done");

        // The count of a search follows a job that adds matches.
        QVERIFY(person.click("jobCancel"));
        browser->setFilterText(u"\"FT1|1|2|\""_s);
        QCOMPARE(person.see<QLabel>("searchResult")->text(), u"1 found"_s);
        QVERIFY(person.click("reprocess") && person.click("group-delivered")
                && person.click("jobStart"));
        QVERIFY(waitForIdle());
        QCOMPARE(person.see<QLabel>("searchResult")->text(), u"1, and 1 resent copy"_s);
        QCOMPARE(browser->shownMessage(), browser->table()->currentMessage());

        // The link leads to the message's own revision, although there is a newer one now.
        browser->showMessage(1);
        QVERIFY(waitForIdle() && person.click("messageRevision"));
        QCOMPARE(person.see<QTreeWidget>("revisionTable")->currentItem()->text(0), u"1"_s);
    }
};

MILLRACE_GUI_TEST(tst_UndoABadDeployment)

} // namespace tst_undo_a_bad_deployment

#include "tst_undo_a_bad_deployment.moc"
