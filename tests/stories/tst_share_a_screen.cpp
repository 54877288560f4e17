// SPDX-License-Identifier: GPL-3.0-or-later
// The user turns on Mask and goes through every page that shows messages. The patient's name must
// be in no text, tooltip or copy. The same walk without Mask proves that each stop could leak it.
#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/targets.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/code_editor/line_overlay.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/step_edits.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/documents/hex_view.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/messages/compare_page.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/messages_page.h"

#include <QClipboard>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QTabBar>
#include <QTextEdit>
#include <QTreeWidget>

namespace tst_share_a_screen {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QByteArray name = "Quixwell";
const QByteArray admission = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\rPID|1||4711||" + name
    + "^Robin\rOBX|1|TX|c||Seen by " + name + '\r';
const QByteArray resource = "{\"resourceType\":\"Patient\",\"gender\":\"" + name + "\"}";

QString modelText(const QAbstractItemModel &model, const QModelIndex &parent = {})
{
    QString text;
    for (int row = 0; row < model.rowCount(parent); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column) {
            for (const int role : {Qt::DisplayRole, Qt::EditRole, Qt::ToolTipRole})
                text += model.index(row, column, parent).data(role).toString() + u' ';
        }
        if (const QModelIndex first = model.index(row, 0, parent); model.hasChildren(first))
            text += modelText(model, first);
    }
    return text;
}

// Returns all that a widget shows, tells in a tooltip, or lets the user copy.
QString textOf(QWidget *widget)
{
    QString text = widget->toolTip() + widget->accessibleName() + widget->accessibleDescription();
    QApplication::clipboard()->clear();
    if (const auto *line = qobject_cast<QLineEdit *>(widget)) {
        text += line->displayText();
    } else if (auto *plain = qobject_cast<QPlainTextEdit *>(widget)) {
        text += plain->toPlainText();
        plain->selectAll();
        plain->copy();
    } else if (const auto *rich = qobject_cast<QTextEdit *>(widget)) {
        text += rich->toPlainText();
    } else if (auto *view = qobject_cast<QAbstractItemView *>(widget); view && view->model()) {
        text += modelText(*view->model());
        for (QAction *action : view->actions()) {
            if (action->shortcut() == QKeySequence::Copy)
                action->trigger();
        }
    } else if (const auto *hex = qobject_cast<HexView *>(widget)) {
        for (qint64 row = 0; row < hex->lineCount(); ++row)
            text += hex->line(row).right(16);
    } else if (const auto *editor = qobject_cast<ScriptEditor *>(widget)) {
        for (const auto &[number, note] : editor->overlay()->notes())
            text += note.text + note.details;
    } else {
        text += widget->property("text").toString();
    }
    return text + QApplication::clipboard()->text();
}

class TestShareAScreen : public QObject
{
    Q_OBJECT

    void look(const QString &stop)
    {
        QVERIFY(waitForIdle());
        QList<QPointer<QWidget>> widgets;
        for (QWidget *widget : (*m_window)->findChildren<QWidget *>())
            widgets += widget;
        for (QWidget *widget : widgets) {
            if (widget && widget->isVisible()
                && textOf(widget).contains(QLatin1String(name), Qt::CaseInsensitive))
                m_seen[stop] += QLatin1String(widget->metaObject()->className()) + u' '
                    + widget->objectName() + u"; "_s;
        }
        if (isMaskOn())
            keepScreen(**m_window, u"masked-"_s + stop);
    }

    void lookAtTabs(const QString &stop, const char *tabBar)
    {
        QVERIFY(waitForIdle());
        auto *tabs = m_window->find<QTabBar>(tabBar);
        QVERIFY2(tabs, tabBar);
        for (int tab = tabs->count(); tab-- > 0;) {
            tabs->setCurrentIndex(tab);
            look(stop);
        }
    }

    // Message 1 is delivered, and 2 fails in the transformer. 3 is JSON, in which Mask finds no
    // patient, and fails in the preprocessor.
    void fillWorkspace()
    {
        const EngineServices &services = m_window->engine().services();
        PropertyTree document = services.channels.channelConfig(m_window->id())->document;
        PropertyTree step = newStep(StepKind::JavaScript, StepPart::Transformer);
        step.set("script",
                 "var family = msg['PID']['PID.5']['PID.5.1'].toString();\n"
                 "channelMap.put('family', family); globalMap.put('last', family);\n"
                 "addAttachment('Letter to ' + family, 'text/plain'); logger.info(family);\n"
                 "if (msg['PID']['PID.3']['PID.3.1'] == '0') throw 'No bed for ' + family;\n");
        insertSteps(document, {}, {0}, {step});
        setMetaDataColumns(document, {{u"FAMILY"_s, MetaDataColumnType::String, u"family"_s}});
        document.set("preprocessingScript",
                     "if (message.charAt(0) == '{') throw 'Not HL7: ' + message; return message;");
        QVERIFY(await(
            services.channels.saveChannel(*authoring::readChannel(document), Unconditional())));
        QVERIFY(await(services.deployment.apply(ChannelAction::Deploy, m_window->id())));
        for (const QByteArray &content :
             {admission, QByteArray(admission).replace("4711", "0").replace(name, name + 's'),
              resource})
            QVERIFY(await(
                services.messages.send(m_window->id(), {content, ContentForm::Text, {}, {}})));
        QVERIFY(await(services.broker.goOnline()));
        AmqpMessage queued;
        queued.bodyKind = AmqpMessage::BodyKind::Text;
        queued.body = resource;
        QVERIFY(await(services.broker.send({broker::DestinationKind::Queue, u"a"_s}, queued)));
    }

    void walkThroughBrowser()
    {
        (*m_window)->navigateTo(targetForMessages(m_window->id()));
        auto *browser = m_window->page()->findChild<MessageBrowser *>();
        MessagePanes *panes = browser->panes();
        browser->setFilterText({});
        for (const MessageId id : {1, 2, 3}) {
            QVERIFY(waitForIdle());
            browser->showMessage(id);
            const QString stop = u"message-%1"_s.arg(id);
            lookAtTabs(stop, "detailTabs");
            using enum ContentPane::View;
            for (const ContentPane::View view : {Hex, Tree, Table, Text}) {
                for (int number = 1; number <= panes->paneCount(); ++number)
                    panes->pane(number)->setView(view);
                look(stop);
            }
        }
        browser->showMessage(1);
        QVERIFY(waitForIdle());
        panes->details()->setPage(ui::MessageDetails::Page::Attachments);
        QTreeWidget *attachments = panes->details()->attachments()->list();
        attachments->setCurrentItem(attachments->topLevelItem(0));
        look(u"attachment"_s);
        QVERIFY(m_window->run(u"messages.reprocess"_s));
        m_window->find<QAbstractButton>("editFirst")->click();
        look(u"edited-copy"_s);
        QVERIFY(m_window->click(m_window->find("jobCancel")));
        browser->setFilterText(QString::fromLatin1(name));
        QVERIFY(waitForIdle() && m_window->run(u"messages.export"_s));
        look(u"search"_s);
        QCOMPARE(browser->findChild<QMenu *>(u"savedMenu"_s)->menuAction()->isEnabled(),
                 !isMaskOn());
        browser->setFilterText(QString::fromLatin1(name + "-not-found"));
        look(u"nothing-found"_s);
        browser->setFilterText({});
        QVERIFY(waitForIdle());
        browser->showMessage(2);
        QVERIFY(waitForIdle() && m_window->run(u"messages.preview"_s));
        lookAtTabs(u"preview"_s, "previewTabs");
    }

    void walk()
    {
        m_seen.clear();
        walkThroughBrowser();
        (*m_window)->navigateTo(targetForSearch({}));
        for (const QString &view : {u"List"_s, u"Errors"_s, u"Fields"_s}) {
            QVERIFY(m_window->run(u"messages.show"_s + view));
            look(u"all-"_s + view);
        }
        const ChannelId id = m_window->id();
        for (const MessageId other : {2, 3}) {
            (*m_window)->navigateTo(targetForComparison({id, 1}, {id, other}));
            look(u"compare-%1"_s.arg(other));
        }
        (*m_window)->navigateTo(targetAt(u"trace"_s, id, {u"2"_s}));
        look(u"trace"_s);
        (*m_window)->navigateTo({PageId::Review, id, HistoryCheckPlace()});
        look(u"review"_s);
        QVERIFY(m_window->open(u"broker"_s));
        auto *queue = m_window->find<RowTable>("brokerMessages");
        QTRY_VERIFY_WITH_TIMEOUT(queue->model()->rowCount() > 0, pollTimeoutMs);
        queue->selectRow(0);
        look(u"broker"_s);
        QVERIFY(m_window->open(u"testPeer"_s));
        m_window->page()
            ->findChild<QPlainTextEdit *>(u"senderContent"_s)
            ->setPlainText(QString::fromUtf8(admission));
        look(u"sender"_s);
        for (const QString &page : {u"as4"_s, u"events"_s, u"alerts"_s, u"dashboard"_s}) {
            QVERIFY(m_window->open(page));
            look(page);
        }
        for (const QString &panel : {u"log"_s, u"connections"_s, u"globalMaps"_s, u"queues"_s}) {
            QVERIFY(m_window->run((panel == u"log" ? u"view.panel."_s : u"tools."_s) + panel));
            if (!isMaskOn()
                && (panel == u"log"_s || panel == u"globalMaps"_s)) // They poll the engine.
                QTRY_VERIFY_WITH_TIMEOUT((look(panel), m_seen.contains(panel)), pollTimeoutMs);
            look(panel);
        }
        QVERIFY(m_window->run(u"tools.queues"_s));
    }

    ExampleWindow *m_window = nullptr;
    QMap<QString, QString> m_seen; ///< The widgets that showed the name, by stop.

private Q_SLOTS:
    void noPageShowsTheName()
    {
        ExampleWindow window({1280, 720});
        m_window = &window;
        fillWorkspace();
        walk();
        for (const char *stop :
             {"message-1", "message-2", "message-3", "attachment", "edited-copy", "search",
              "nothing-found", "preview", "compare-2", "compare-3", "broker", "sender", "log",
              "globalMaps", "all-List", "all-Errors", "all-Fields"})
            QVERIFY2(m_seen.contains(QLatin1String(stop)), stop);

        QVERIFY(window.click(window.find("statusMask")));
        QCOMPARE(window.find<QAbstractButton>("statusMask")->text(), u"Mask on"_s);
        for (const char *pages : {"that were open", "that are opened later"}) {
            walk();
            QVERIFY2(
                m_seen.isEmpty(),
                qPrintable(u"Pages %1: %2: %3"_s.arg(QLatin1String(pages), m_seen.keys().join(u' '),
                                                     m_seen.values().join(u' '))));
            window->pages()->close(window->pages()->pages());
        }
    }
};

MILLRACE_GUI_TEST(TestShareAScreen)

} // namespace tst_share_a_screen

#include "tst_share_a_screen.moc"
