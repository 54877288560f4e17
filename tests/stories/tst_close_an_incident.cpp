// SPDX-License-Identifier: GPL-3.0-or-later
// A result has not arrived. The user knows only the patient's name, and has 100 channels.
#include "engine/base/literals.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/error_groups_view.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"

#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QTextBrowser>
#include <QToolButton>

namespace tst_close_an_incident {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

constexpr int failureCount = 150;

// Returns a channel with the destinations Archive and EHR. The second has a step that fails for
// messages without a date of birth.
QByteArray channelFile(const QString &name)
{
    QByteArray xml = fillTemplate(channelTemplates()[1], {name, freePort(), {}});
    const qsizetype start = xml.indexOf("<connector ");
    const qsizetype length = xml.indexOf("</connector>") + qstrlen("</connector>") - start;
    const auto destination =
        [original = QString::fromUtf8(xml.mid(start, length))](int id, const QString &title) {
            static const QRegularExpression head(uR"(<metaDataId>1</metaDataId>\s*<name>[^<]*<)"_s);
            return QString(original)
                .replace(head, u"<metaDataId>%1</metaDataId><name>%2<"_s.arg(id).arg(title))
                .toUtf8();
        };
    QByteArray second = destination(2, u"EHR"_s);
    const QByteArray noSteps = "<elements></elements>";
    second.replace(second.indexOf(noSteps), noSteps.size(), R"(<elements>
<com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2"><name>Year</name>
<sequenceNumber>0</sequenceNumber><enabled>true</enabled>
<script>var born = msg['PID']['PID.7']['PID.7.1'].toString();
var year = born.match(/^\d{4}/)[0];
</script></com.mirth.connect.plugins.javascriptstep.JavaScriptStep></elements>)");
    return xml.replace(start, length, destination(1, u"Archive"_s) + second)
        .replace("<nextMetaDataId>2<", "<nextMetaDataId>3<");
}

RawMessage result(int number, const QByteArray &name, const QByteArray &born)
{
    RawMessage message;
    message.content = "MSH|^~\\&|LAB|HOSP|EHR|HOSP|20260102||ORU^R01|N" + QByteArray::number(number)
        + "|P|2.5\rPID|1||" + QByteArray::number(1000 + number) + "^^^HOSP^MR||" + name + "^Robin||"
        + born + (number % 3 == 0 ? "|F" : "|M") + "\rOBX|1|NM|2345-7^Glucose||5.4|mmol/L\r";
    return message;
}

} // namespace

class tst_CloseAnIncident : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_workspace = std::make_unique<Workspace>();
        for (int number = 1; number <= 100; ++number) {
            const QByteArray xml = channelFile(u"Feed %1"_s.arg(number));
            const ChannelId id = need(await(engine().channels().importXml(xml))).channels.front();
            if (number % 19 != 0)
                continue;
            need(await(engine().deployment().apply(ChannelAction::Deploy, id)));
            need(await(engine().messages().send(id, result(0, "Sampleson", "19700101"))));
            if (number == 57)
                m_lab = id;
        }
        for (int number = 1; number <= failureCount; ++number) {
            const RawMessage message = result(number, number == 42 ? "Sampleson" : "Other", "");
            need(await(engine().messages().send(m_lab, message)));
        }
        m_person = std::make_unique<SimulatedUser>(engine());
    }

    void findsTheLineInFourActions()
    {
        m_person->press(Qt::Key_K, Qt::ControlModifier); // 1
        m_person->type(u"sampleson"_s); // 2
        m_person->press(Qt::Key_Return); // 3
        QVERIFY(waitForIdle() && browser());
        QCOMPARE(list()->rowCount(), 6);
        QCOMPARE(cell(0, Column::Channel), u"Feed 57"_s);
        QCOMPARE(cell(0, Column::Outcome), u"Failed"_s);
        QCOMPARE(cell(1, Column::Outcome), u"Delivered"_s);
        m_person->keepScreen("incident-1-search");
        auto *errors = m_person->see<QTextBrowser>("errors");
        QVERIFY(errors);
        const QTextCursor link = errors->document()->find(u"Open step 1"_s);
        QVERIFY2(!link.isNull(), qPrintable(errors->toPlainText()));
        const QPoint at = errors->cursorRect(link).center() - QPoint(8, 0);
        QVERIFY(errors->viewport()->rect().contains(at));
        QTest::mouseClick(errors->viewport(), Qt::LeftButton, {}, at); // 4
        auto *editor = m_person->see<ScriptEditor>("stepScript");
        QVERIFY(editor);
        QCOMPARE(editor->line(), 2);
    }

    void repairsAllInNineActions()
    {
        m_person->press(Qt::Key_End, Qt::ShiftModifier); // 1
        m_person->type(u"var year = born.substring(0, 4);"_s); // 2
        m_person->press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier); // 3
        QVERIFY(waitForIdle());
        m_person->press(Qt::Key_Left, Qt::AltModifier); // 4
        QVERIFY(waitForIdle() && browser());
        m_person->press(Qt::Key_R, Qt::ControlModifier); // 5
        QVERIFY(m_person->choose("reprocessScope", u"All that failed this way"_s)); // 6, 7
        // This skips Archive, so it is not preselected.
        QVERIFY(waitForIdle() && m_person->click("process-again") && waitForIdle()); // 8
        QVERIFY2(plan().startsWith(u"Sends 150 to “Feed 57 / EHR”, oldest first"_s),
                 qPrintable(plan()));
        QCOMPARE(m_person->see<QPushButton>("jobStart")->text(), u"Reprocess 150 messages"_s);
        m_person->keepScreen("incident-2-plan");
        QVERIFY(m_person->click("jobStart")); // 9
        QTRY_COMPARE_WITH_TIMEOUT(browser()->messageActions()->bar()->text().trimmed(),
                                  u"150 messages reprocessed and delivered."_s, pollTimeoutMs);
        expectEachSentOnce();
        QTRY_COMPARE_WITH_TIMEOUT(cell(0, Column::Outcome), u"Delivered"_s, pollTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(list()->rowCount(), 6, pollTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_person->find<QToolButton>("statusFailed")->text(),
                                  u"0 failed"_s, pollTimeoutMs);
        m_person->keepScreen("incident-3-repaired");
    }

    void repeatingItSendsNothingAfterARestart()
    {
        m_person.reset();
        m_workspace->close();
        m_workspace->reopen();
        m_person = std::make_unique<SimulatedUser>(engine());
        QVERIFY(m_person->click("rail.messages"));
        QVERIFY(waitForIdle() && browser());
        QVERIFY(m_person->click("reprocess"));
        QVERIFY(m_person->choose("reprocessScope", u"All messages of these channels"_s)
                && waitForIdle());
        QCOMPARE(plan(), u"Nothing will be sent."_s);
        QVERIFY(!m_person->find("jobStart")->isEnabled());
        QVERIFY(m_person->click("jobCancel"));
        expectEachSentOnce();
    }

    void groupsErrorsAndResolvesThem()
    {
        const std::vector<ChannelSnapshot> channels = engine().channels().snapshots();
        const ChannelId other =
            std::ranges::find(channels, u"Feed 19"_s, &ChannelSnapshot::name)->id;
        need(await(engine().deployment().apply(ChannelAction::Deploy, other)));
        need(await(engine().messages().send(other, result(1, "Other", ""))));
        QVERIFY(m_person->clickTab("messageViews", u"Errors"_s));
        auto *groups = m_person->see<ErrorGroupsView>("errorGroups");
        QVERIFY(groups);
        const auto counts = [groups](int row) {
            const QTreeWidgetItem *item = groups->topLevelItem(row);
            return u"%1: %2 of %3"_s.arg(item->text(ErrorGroupsView::Channel),
                                         item->text(ErrorGroupsView::Unresolved),
                                         item->text(ErrorGroupsView::Count));
        };
        QCOMPARE(groups->topLevelItemCount(), 1); // A repair leaves no error behind.
        QCOMPARE(counts(0), u"Feed 19: 1 of 1"_s);
        QCOMPARE(browser()->channelId(), other);
        m_person->keepScreen("incident-4-errors");

        QVERIFY(m_person->chooseFromMenu("moreActions", {u"Mark as resolved…"_s}));
        QVERIFY(m_person->write("jobNote", u"Phoned"_s) && m_person->click("jobStart"));
        QVERIFY(waitForIdle());
        QCOMPARE(counts(0), u"Feed 19: 0 of 1"_s);
        QVERIFY(m_person->clickItem(groups, groups->model()->index(0, ErrorGroupsView::Count)));
        QVERIFY(waitForIdle());
        QCOMPARE(list()->rowCount(), 1);
        QVERIFY(cell(0, Column::Note).startsWith(u"Resolved by a user · Phoned"_s));
    }

    void aFrequentValueFiltersTheList()
    {
        browser()->setFilterText(u"channel:\"Feed 57\" id:2..151"_s);
        QVERIFY(m_person->click("allFields"));
        auto *fields = m_person->see<QTreeWidget>("fieldTable");
        QVERIFY(fields && m_person->clickItem(fields, SimulatedUser::row(fields, u"PID-8"_s)));
        auto *values = m_person->see<QTreeWidget>("valueTable");
        QCOMPARE(values->topLevelItem(1)->text(0), u"50"_s);
        QCOMPARE(values->topLevelItem(1)->text(2), u"Female"_s);
        m_person->keepScreen("incident-5-fields");
        setMasking(Masking::On);
        QCOMPARE(m_person->cell("fieldTable", u"PID-5.1"_s, u"Most frequent"_s), u"•••••"_s);
        setMasking(Masking::Off);
        QVERIFY(m_person->clickItem(fields, SimulatedUser::row(fields, u"PID-8"_s)));
        QVERIFY(m_person->clickItem(values, values->model()->index(1, 1)) && waitForIdle());
        QCOMPARE(browser()->filterText(), u"channel:\"Feed 57\" id:2..151 PID-8==F"_s);
        QCOMPARE(list()->rowCount(), 50);
    }

    void aChangeOfTheFeedLeadsToItsMessages()
    {
        Engine &engine = m_workspace->engine();
        QVERIFY(await(engine.channels().saveChannel(
            RelayChannel{"Feed", {"none"}, "if (/ZPD/.test(msg)) throw 'Z';"}.config(),
            Unconditional())));
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, u"Feed"_s)));
        RawMessage message = someMessage();
        const QByteArray head = message.content;
        for (int number = 0; number < 36; ++number) {
            message.content = head + (number < 24 ? "PV1|1|I|W1\r" : "PV1|1|I|\rZPD|1\r");
            message.content += "ZVN|" + QByteArray(number < 24 ? "old" : "secret");
            QVERIFY(await(engine.messages().send(u"Feed"_s, message)));
        }
        m_person->window()->navigateTo({PageId::Messages, u"Feed"_s});
        QVERIFY(m_person->click("allFields"));
        QVERIFY(m_person->choose("fieldComparison", u"Compare failed with delivered"_s));
        auto *changes = m_person->see<QTreeWidget>("changeTable");
        const auto rows = [changes] {
            QStringList texts;
            for (int row = 0; row < changes->topLevelItemCount(); ++row) {
                const QTreeWidgetItem *item = changes->topLevelItem(row);
                if (!item->isHidden())
                    texts << (item->text(1) + u' ' + item->text(3)).trimmed();
            }
            return texts.join(u", "_s);
        };
        m_person->keepScreen("incident-6-changes");
        QCOMPARE(rows(), u"ZPD, PV1-3, ZVN-1 secret, ZVN-1 old"_s);
        setMasking(Masking::On);
        const QString hidden = rows();
        setMasking(Masking::Off);
        QVERIFY(!hidden.contains(u"secret"));
        changes->sortByColumn(1, Qt::AscendingOrder);
        QVERIFY(rows().startsWith(u"PV1-3, ZPD"));
        QVERIFY(m_person->write("fieldSearch", u"location"_s));
        QCOMPARE(rows(), u"PV1-3"_s);
        QVERIFY(m_person->clickItem(changes, changes->model()->index(0, 0)) && waitForIdle());
        QCOMPARE(browser()->filterText(), u"outcome:failed PV1-3 is empty"_s);
        QCOMPARE(list()->rowCount(), 12);

        // The Dashboard's links search for this. The comparison works with it.
        browser()->setFilterText(u"has:failure"_s);
        QVERIFY(m_person->click("allFields") && waitForIdle());
        QCOMPARE(rows(), u"PV1-3"_s);
    }

    void cleanupTestCase()
    {
        m_person.reset();
        m_workspace.reset();
    }

private:
    using Column = MessageListModel::Column;

    Engine &engine() const { return m_workspace->engine(); }
    MessageBrowser *browser() const
    {
        const auto *page = qobject_cast<MessagesPage *>(m_person->page());
        return page ? page->browser() : nullptr;
    }
    MessageListModel *list() const { return browser()->table()->messages(); }
    QString cell(int row, Column column) const
    {
        return list()->index(row, list()->columnOf(column)).data().toString();
    }
    QString plan() const { return m_person->find<QLabel>("jobMeaning")->text(); }
    void expectEachSentOnce() const
    {
        const std::vector<ChannelSnapshot> channels = engine().channels().snapshots();
        const ChannelSnapshot &lab = *std::ranges::find(channels, m_lab, &ChannelSnapshot::id);
        QCOMPARE(lab.connectors[1].statistics.lifetime.sent, failureCount + 1);
        QCOMPARE(lab.connectors[2].statistics.lifetime.sent, failureCount + 1);
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_person;
    ChannelId m_lab;
};

MILLRACE_GUI_TEST(tst_CloseAnIncident)

} // namespace tst_close_an_incident

#include "tst_close_an_incident.moc"
