// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the route, the menus and the clipboard in a main window of 1280×720.

#include "engine/authoring/connector_types.h"
#include "tests/support/test_main.h"
#include "tests/ui/preview_channel.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/destination_table.h"
#include "ui/editor/channel/destination_table_model.h"
#include "ui/editor/channel/route_node.h"
#include "ui/editor/channel/storage_slider.h"

#include <QClipboard>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>

namespace tst_editing_commands {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

PropertyTree channelNamed(const QByteArray &name, const QByteArray &script = "1;")
{
    PropertyTree tree = previewChannel({scriptStep("Script", script)});
    tree.set("id", name);
    tree.set("name", name);
    tree.set("nextMetaDataId", "1");
    tree.find("destinationConnectors")->children.clear();
    return tree;
}

PropertyTree &addSender(PropertyTree &tree, const QString &name, const QString &type)
{
    const ConnectorTypeInfo &info = *findConnectorType(authoring::connectorTypes(), type,
                                                       ConnectorMode::Destination);
    return *connectorElement(tree, addDestination(tree, name, info));
}

bool isWhollyVisible(const QWidget *widget)
{
    return widget->visibleRegion().boundingRect() == widget->rect();
}

class TestEditingCommands : public QObject
{
    Q_OBJECT

    std::optional<ExampleWindow> m_window;

    ExampleWindow &window() { return *m_window; }
    bool save(const PropertyTree &tree)
    {
        return !savePreviewChannel(window().engine(), tree).isEmpty() && waitForIdle();
    }
    ChannelConfig shown()
    {
        return window()->documents().open(window().page()->location().subject)->channel();
    }
    bool go(const QString &channel, const Place &place)
    {
        const bool isSteps = std::holds_alternative<StepPlace>(place);
        window()->navigateTo({isSteps ? PageId::Steps : PageId::Channel, channel, place});
        return waitForIdle();
    }
    bool enter(const QString &text)
    {
        QTest::keyClicks(QApplication::focusWidget(), text);
        return waitForIdle() && window().press(Qt::Key_Return);
    }
    bool locate(const QString &text)
    {
        return window().press(Qt::Key_K, Qt::ControlModifier) && enter(text);
    }
    QList<RouteNode *> nodes() { return window().page()->findChildren<RouteNode *>(); }

private Q_SLOTS:
    void init() { m_window.emplace(QSize(1280, 720)); }
    void cleanup() { m_window.reset(); }

    void theRouteLinksToItsNeighbors()
    {
        PropertyTree middle = channelNamed("Middle", "// router.routeMessage('Before', msg);");
        addSender(middle, u"On"_s, u"Channel Writer"_s).set("properties/channelId", "After");
        PropertyTree &off = addSender(middle, u"Off"_s, u"Channel Writer"_s);
        off.set("properties/channelId", "Before");
        off.set("enabled", "false");
        QVERIFY(save(middle) && save(channelNamed("After")) && go(u"Middle"_s, SummaryPlace()));
        QVERIFY(save(channelNamed("Before", "router.routeMessage('Middle', msg);")));

        QStringList titles;
        for (const RouteNode *node : nodes())
            titles << node->stop().shortTitle;
        QCOMPARE(titles.join(u' '), u"Before Source D1 D2 After");

        nodes()[3]->setFocus();
        QVERIFY(window().press(Qt::Key_Tab) && window().press(Qt::Key_Return));
        QCOMPARE(shown().name, u"After");
    }

    void twentyDestinationsLeaveTheSliderInView()
    {
        for (const int chainLength : {1, 4, 20}) {
            PropertyTree tree = channelNamed(QByteArray::number(chainLength));
            for (int at = 0; at < 20; ++at)
                addSender(tree, u"Laboratory system %1"_s.arg(at), u"TCP Sender"_s)
                    .set("waitForPrevious", at % chainLength == 0 ? "false" : "true");
            QVERIFY(save(tree) && go(tree.string("id"), SummaryPlace()));
            QCOMPARE(nodes().size(), 21);
            QVERIFY(std::ranges::all_of(nodes(), isWhollyVisible));
            QVERIFY(isWhollyVisible(window().page()->findChild<StorageSlider *>()));
        }
    }

    void aBadgeLeadsToItsMessages()
    {
        using Column = DestinationTableModel::Column;
        PropertyTree tree = channelNamed("Lab");
        for (const char *queues : {"true", "false"}) {
            PropertyTree &sender = addSender(tree, QLatin1String(queues), u"TCP Sender"_s);
            sender.set("properties/remotePort", QByteArray::number(freePort()));
            sender.set("properties/destinationConnectorProperties/queueEnabled", queues);
        }
        QVERIFY(save(tree) && go(u"Lab"_s, ConnectorPlace()));
        auto *table = window().find<DestinationTable>("destinationTable");
        QVERIFY(table->isColumnHidden(Column::Waiting) && table->isColumnHidden(Column::Failed));

        QVERIFY(await(window().engine().deployment().apply(ChannelAction::Deploy, u"Lab"_s)).ok());
        QVERIFY(await(window().engine().messages().send(u"Lab"_s, someMessage())).ok());
        const QModelIndex failed = table->model()->index(1, Column::Failed);
        QTRY_COMPARE_WITH_TIMEOUT(failed.data().toString(), u"1", pollTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(failed.sibling(0, Column::Waiting).data().toString(), u"1",
                                  pollTimeoutMs);
        QVERIFY(!table->isColumnHidden(Column::Failed));
        QCOMPARE(failed.siblingAtRow(0).data().toString(), u"");

        table->setCurrentIndex(failed);
        QVERIFY(window().press(Qt::Key_Return));
        QCOMPARE(window().page()->location().page, PageId::Messages);
        QVERIFY(go(u"Lab"_s, SummaryPlace()) && window().clickLink(u"1 waiting"_s));
        QCOMPARE(window().page()->location().page, PageId::Messages);
    }

    void destinationsGoThroughTheClipboard()
    {
        PropertyTree tree = channelNamed("From");
        addSender(tree, u"Web"_s, u"HTTP Sender"_s).set("properties/password", "s3cret");
        addSender(tree, u"Lab"_s, u"TCP Sender"_s).set("properties/template", " a\r\x0b\r\n");
        insertSteps(tree, {2}, {0}, {scriptStep("Own", "2;")});
        QVERIFY(save(tree) && save(channelNamed("To")) && go(u"From"_s, ConnectorPlace()));
        const ChannelConfig from = shown();
        QVERIFY(locate(u"select all"_s) && window().run(u"edit.copy"_s));
        QCOMPARE(QApplication::clipboard()->text(), u"Web\nLab");

        QVERIFY(go(u"To"_s, ConnectorPlace()) && window().press(Qt::Key_V, Qt::ControlModifier));
        QVERIFY(*shown().document.child("destinationConnectors")
                == *from.document.child("destinationConnectors"));
        QVERIFY(locate(u"paste destination"_s));
        QCOMPARE(shown().destinations.back().name, u"Lab 2");
        QCOMPARE(shown().destinations.back().metaDataId, 4);
        QVERIFY(window().run(u"edit.undo"_s));
        QCOMPARE(shown().destinations.size(), 2);

        window().find("connectorType")->setFocus();
        QVERIFY(window().press(Qt::Key_V, Qt::ControlModifier) && !window().run(u"edit.cut"_s));
        QCOMPARE(shown().destinations.size(), 2);

        QApplication::clipboard()->setText(
            u"<connector><mode>SOURCE</mode><properties/></connector>"_s);
        const PropertyTree before = shown().document;
        QVERIFY(locate(u"paste destination"_s) && shown().document == before);

        QVERIFY(go(u"To"_s, ConnectorPlace{2}) && locate(u"remote port"_s));
        QVERIFY(QApplication::focusWidget()->objectName().contains(u"remotePort"));

        QVERIFY(go(u"From"_s, ConnectorPlace{1}) && window().run(u"page.cutDestination"_s)
                && window().run(u"page.pasteDestination"_s));
        QVERIFY(window().find<MessageBar>("editorBar")->text().contains(u"D1 was pasted as D3"));
    }

    void stepsAndRulesNeedNoMouse()
    {
        QVERIFY(save(channelNamed("From")) && save(channelNamed("To")));
        for (const StepPart part : {StepPart::Filter, StepPart::Transformer}) {
            QVERIFY(go(u"From"_s, StepPlace{0, part}) && locate(u"add javascript"_s)
                    && enter(u"42;"_s));
            QVERIFY(locate(u"copy step"_s) && go(u"To"_s, StepPlace{0, part})
                    && window().run(u"edit.paste"_s));
            const ConnectorConfig source = shown().source;
            const auto &list = part == StepPart::Filter ? source.filter.rules
                                                        : source.transformer.steps;
            QVERIFY(!list.empty());
            QCOMPARE(list.back().properties.trimmed("script"), u"42;");
        }
    }

    void anEmptyTableTakesTyping()
    {
        QVERIFY(save(channelNamed("Lab")) && go(u"Lab"_s, StepPlace()));
        QVERIFY(window().press(Qt::Key_Delete) && window().press(Qt::Key_P)
                && window().press(Qt::Key_I));
        QCOMPARE(window().find<QLineEdit>("stepTarget")->text(), u"pi");
    }

    void renamingIsOneUndoStep()
    {
        const QString script = u"var own = 1;\nvar shared = own + own;"_s;
        PropertyTree tree = channelNamed("Lab", script.toUtf8());
        insertSteps(tree, {}, {1}, {scriptStep("Next", "$c('a', shared);")});
        QVERIFY(save(tree) && go(u"Lab"_s, StepPlace()));
        auto *editor = window().find<ScriptEditor>("stepScript");
        editor->goTo(1, 6);
        QVERIFY(locate(u"rename variable"_s) && enter(u"count"_s));
        QCOMPARE(shown().source.transformer.steps[0].properties.string("script"),
                 u"var count = 1;\nvar shared = count + count;");
        QVERIFY(window().run(u"edit.undo"_s));
        QCOMPARE(editor->text(), script);

        editor->goTo(2, 6);
        QVERIFY(waitForIdle() && window().press(Qt::Key_F2));
        QVERIFY(window().find("renameProblem") && !window().find("renameName"));
    }

    void everyMenuFitsBelowTheMenuBar()
    {
        QVERIFY(go(window().id(), ScriptPlace())); // That adds commands to the channel's page.
        for (const PageType &type : pageTypes()) {
            window().open(pageName(type.id));
            for (const QMenu *menu : window()->menuBar()->findChildren<QMenu *>()) {
                int height = 0;
                for (QAction *action : menu->actions())
                    height += menu->actionGeometry(action).height();
                QVERIFY2(height <= 660,
                         qPrintable(
                             u"%1 on %2: %3"_s.arg(menu->title(), pageName(type.id)).arg(height)));
            }
        }
    }
};

MILLRACE_GUI_TEST(TestEditingCommands)

} // namespace tst_editing_commands

#include "tst_editing_commands.moc"
