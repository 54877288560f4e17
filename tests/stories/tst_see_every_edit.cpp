// SPDX-License-Identifier: GPL-3.0-or-later
// Looks around without editing, changes types and back, undoes from other pages, and renames.
#include "tests/engine/services/folder_fixture.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/steps/sample_tree.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QScrollArea>
#include <QScrollBar>
#include <QTreeView>

namespace tst_see_every_edit {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const ChannelId id = u"one"_s;
const StepList source{sourceMetaDataId};

class SeeEveryEditTest : public QObject
{
    Q_OBJECT

    Engine &engine() { return m_workspace->engine(); }
    void save(const PropertyTree &tree)
    {
        require(engine().channels().saveChannel(require(authoring::readChannel(tree)),
                                                Unconditional()));
    }
    std::shared_ptr<ChannelDocument> document() { return m_user->window()->documents().open(id); }
    QByteArray stepValue(int row, const char *key)
    {
        document()->flush();
        return stepElement(document()->tree(), source, {row})->value(key);
    }
    bool open(const QString &page, const QString &subpath, const QString &subject = id)
    {
        m_user->window()->navigateTo(targetAt(page, subject, subpath.split(u'/')));
        return waitForIdle();
    }
    QString location() const
    {
        const NavigationTarget at = m_user->page()->location();
        return pageName(at.page) + u' ' + pathOf(at).join(u'/');
    }
    bool press(int key, Qt::KeyboardModifiers modifiers = {})
    {
        m_user->press(key, modifiers);
        return waitForIdle();
    }
    bool undo() { return press(Qt::Key_Z, Qt::ControlModifier); }
    bool redo() { return press(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier); }
    QString status() const
    {
        const auto *notice = waitForIdle() ? m_user->find<MessageBar>("statusSuccess") : nullptr;
        if (notice)
            return notice->text().trimmed();
        return m_user->see<QLabel>("statusText")->text();
    }
    bool doubleClick(QAbstractItemView *view, const QModelIndex &row)
    {
        if (!m_user->clickItem(view, row))
            return false;
        QTest::mouseDClick(view->viewport(), Qt::LeftButton, {}, view->visualRect(row).center());
        return waitForIdle();
    }
    QModelIndex field(const QString &path) const
    {
        const QAbstractItemModel *model = m_user->see<QTreeView>("sampleTree")->model();
        return model
            ->match(model->index(0, 0), SampleTreeModel::PathRole, path, 1,
                    Qt::MatchContains | Qt::MatchRecursive)
            .value(0);
    }
    bool doubleClickField(const QString &path)
    {
        return doubleClick(m_user->see<QTreeView>("sampleTree"), field(path));
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_user;

private Q_SLOTS:
    // The source has a script and a Mapper, and there are two destinations.
    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        PropertyTree tree = sampleChannel("one", "One");
        setTransformerDataType(
            tree, source, TemplateSide::Inbound,
            *std::ranges::find(authoring::dataTypes(), u"HL7V2"_s, &DataTypeDescription::name));
        setMessageTemplate(tree, source, TemplateSide::Inbound,
                           someMessage().content + "PID|1||7||Doe^Jane|||F|||1 Main^^Town\r");
        PropertyTree mapper = newStep(StepKind::Mapper, source.part);
        mapper.set("variable", "gender");
        mapper.set("mapping", "'F'");
        insertSteps(tree, source, {1}, {mapper});
        cloneDestination(tree, 1, u"Archive"_s);
        save(tree);
        m_user = std::make_unique<SimulatedUser>(engine());
        m_user->window()->resize(1280, 720);
    }

    void cleanup()
    {
        m_user.reset();
        m_workspace.reset();
    }

    void aTreeInsertsOnlyAtAVisibleCaret()
    {
        for (const char *step : {"0", "1"}) {
            QVERIFY(open(u"steps"_s, u"0/transformer/"_s + QLatin1String(step)));
            QVERIFY(doubleClickField(u"['PID.11']"_s) && press(Qt::Key_Return));
            QVERIFY(doubleClickField(u"['PID.8.1']"_s) && press(Qt::Key_Return));
            QVERIFY(!document()->isModified());
        }

        QVERIFY(m_user->click("step.defaultValue"));
        const QModelIndex branch = field(u"['PID.5']"_s);
        QVERIFY(doubleClickField(u"['PID.5']"_s) && !document()->isModified());
        QVERIFY(m_user->see<QTreeView>("sampleTree")->isExpanded(branch));
        QVERIFY(doubleClickField(u"['PID.8.1']"_s));
        const QByteArray inserted = stepValue(1, "defaultValue");
        QVERIFY2(inserted.contains("['PID.8.1']"), inserted);

        QWidget *input = m_user->see("step.defaultValue");
        auto *area = qobject_cast<QScrollArea *>(
            input->parentWidget()->parentWidget()->parentWidget()->parentWidget());
        area->setMaximumHeight(80);
        QVERIFY(waitForIdle());
        area->verticalScrollBar()->setValue(0);
        QVERIFY(doubleClickField(u"['PID.5.1']"_s));
        QCOMPARE(stepValue(1, "defaultValue"), inserted);

        QVERIFY(open(u"steps"_s, u"0/transformer/0/2"_s) && doubleClickField(u"['PID.8.1']"_s));
        QVERIFY(stepValue(0, "script").contains("1;\n" + inserted));
    }

    void theReferenceInsertsOnlyAtAVisibleCaret()
    {
        PropertyTree tree = document()->tree();
        tree.set("deployScript", QByteArray(200, '\n'));
        save(tree);
        QVERIFY(open(u"channel"_s, u"scripts/deploy/1"_s));
        QVERIFY(press(Qt::Key_J, Qt::ControlModifier | Qt::ShiftModifier));
        auto *list = m_user->see<QTreeView>("referenceTree");
        const QModelIndex entry = list->model()->index(0, 0, list->model()->index(0, 0));
        QScrollBar *bar = nullptr;
        for (const ScriptEditor *editor : m_user->page()->findChildren<ScriptEditor *>()) {
            if (editor->isVisible())
                bar =
                    qobject_cast<QAbstractScrollArea *>(editor->focusProxy())->verticalScrollBar();
        }
        bar->setValue(100);
        QVERIFY(doubleClick(list, entry) && !document()->isModified());
        bar->setValue(0);
        QVERIFY(doubleClick(list, entry) && document()->isModified());
    }

    void aKeyActsOnTheListThatHasTheFocus()
    {
        const auto pressEditingKeys = [this] {
            return press(Qt::Key_Delete) && press(Qt::Key_Space)
                && press(Qt::Key_Down, Qt::AltModifier) && press(Qt::Key_D, Qt::ControlModifier)
                && press(Qt::Key_X, Qt::ControlModifier);
        };
        save(sampleChannel("two", "Two"));
        QVERIFY(open(u"steps"_s, u"0/transformer/0"_s));
        QVERIFY(m_user->clickItem(m_user->see<QTreeView>("sampleTree"), field(u"['PID']"_s)));
        QVERIFY(pressEditingKeys() && !document()->isModified());
        m_user->window()->registry()->run(u"view.channelList"_s);
        auto *channels = m_user->see<QTreeView>("workspaceTree");
        QVERIFY(m_user->clickItem(channels, SimulatedUser::row(channels, u"Two"_s)));
        QVERIFY(pressEditingKeys() && !document()->isModified());

        auto *steps = m_user->see<QTreeView>("stepTree");
        QVERIFY(m_user->clickItem(steps, steps->model()->index(0, 0)) && press(Qt::Key_Delete));
        QCOMPARE(steps->model()->rowCount(), 1);
    }

    void aBlankChannelPassesOnWhatItsSourceReads()
    {
        QVERIFY(open(u"start"_s, {}, {}));
        QVERIFY(m_user->click("template3") && m_user->write("templateName", u"CSV\n"_s));
        QVERIFY(m_user->see("channelPage") && m_user->openSection({u"Source"_s}));
        QVERIFY(m_user->choose("field.transformer/inboundDataType", u"Delimited text"_s));
        QVERIFY(m_user->openSection({u"Destinations"_s}));
        QVERIFY(m_user->chooseFromMenu("addDestination", {u"File Writer"_s}));
        const auto edited = m_user->window()->documents().open(m_user->page()->location().subject);
        QCOMPARE(edited->channel().source.transformer.outbound.name, u"DELIMITED");
        for (const ConnectorConfig &destination : edited->channel().destinations)
            QCOMPARE(destination.transformer.outbound.name, u"DELIMITED");

        QVERIFY(m_user->openSection({u"Source"_s, u"Transformer"_s}));
        QVERIFY(m_user->see<QLabel>("stepsEmpty")->text().contains(u"unchanged"));
        QVERIFY(m_user->chooseFromMenu("outboundType", {u"XML"_s}));
        QVERIFY(m_user->see<QLabel>("stepsEmpty")->text().contains(u"written as XML"));
    }

    void theStatusBarFollowsAChangeOfType()
    {
        QVERIFY(open(u"channel"_s, u"destinations/1"_s));
        for (const QString &type : {u"File Writer"_s, u"TCP Sender"_s, u"HTTP Sender"_s}) {
            QVERIFY(m_user->choose("connectorType", type) && waitForIdle());
            VERIFY_CONTAINS(status(), m_user->page()->statusText());
        }
        QVERIFY2(!status().contains(u"must"), qPrintable(status()));
    }

    void changingATypeAndBackKeepsWhatWasEntered()
    {
        QVERIFY(open(u"channel"_s, u"destinations/1"_s));
        QVERIFY(m_user->choose("connectorType", u"File Writer"_s) && document()->isModified());
        QVERIFY(m_user->choose("connectorType", u"HTTP Sender"_s) && !document()->isModified());
        QVERIFY(open(u"steps"_s, u"0/transformer/1"_s));
        QVERIFY(m_user->chooseFromCommand("steps.changeKind", {u"JavaScript"_s})
                && document()->isModified());
        QVERIFY(m_user->chooseFromCommand("steps.changeKind", {u"Mapper"_s})
                && !document()->isModified());

        const char *authentication = "field.properties/pluginProperties/authentication";
        const QString key = u"pluginProperties/com.mirth.connect.plugins.httpauth.basic."
                            "BasicHttpAuthProperties/realm"_s;
        const QByteArray realm = "field.properties/" + key.toUtf8();
        QVERIFY(open(u"channel"_s, u"source"_s)
                && m_user->choose("connectorType", u"HTTP Listener"_s));
        m_user->page()->goTo(
            targetAt(u"channel"_s, id, {u"source"_s, u"pluginProperties/authentication"_s}));
        QVERIFY(m_user->choose(authentication, u"Basic"_s));
        m_user->page()->goTo(targetAt(u"channel"_s, id, {u"source"_s, key}));
        QVERIFY(m_user->write(realm, u"Ward"_s));
        QVERIFY(m_user->choose(authentication, u"Digest"_s));
        QVERIFY(!writeProperties(document()->tree()).contains("Ward"));
        QVERIFY(m_user->choose(authentication, u"Basic"_s));
        QCOMPARE(m_user->see<QLineEdit>(realm)->text(), u"Ward");
    }

    void undoShowsAndNamesWhatItChanges()
    {
        QVERIFY(open(u"channel"_s, u"destinations/1"_s));
        QVERIFY(m_user->choose("connectorType", u"File Writer"_s));
        QVERIFY(press(Qt::Key_S, Qt::ControlModifier));
        QVERIFY(open(u"steps"_s, u"0/transformer/1"_s)
                && m_user->write("step.defaultValue", u"1"_s));
        QVERIFY(open(u"steps"_s, u"0/transformer/0/2"_s) && press(Qt::Key_End));
        m_user->type(u"12"_s);
        QVERIFY(press(Qt::Key_End, Qt::ControlModifier) && undo());
        m_user->type(u"3"_s); // The caret is where the text was.
        QCOMPARE(stepValue(0, "script"), "var a = 1;\nvar b = 2;3\nvar c = 3;");

        QVERIFY(undo() && undo());
        QCOMPARE(location(), u"steps 0/transformer/1");
        QVERIFY(m_user->see("step.defaultValue")->hasFocus());
        QVERIFY2(status().endsWith(u"Undone: Change Default value"), qPrintable(status()));
        QVERIFY(undo());
        QVERIFY2(location().startsWith(u"channel destinations/1"), qPrintable(location()));
        QVERIFY(status().endsWith(u"Undone: Change connector type to File Writer"));
        QVERIFY(m_user->openSection({u"Summary"_s}) && redo());
        QVERIFY(location().startsWith(u"channel destinations/1"));
        QVERIFY(status().endsWith(u"Redone: Change connector type to File Writer"));
        QVERIFY(redo());
        QCOMPARE(location(), u"steps 0/transformer/1");
    }

    void undoStaysOnAPageThatShowsTheChange()
    {
        QVERIFY(open(u"connectorText"_s, u"1/content"_s));
        m_user->type(u"a"_s);
        QVERIFY(document()->isModified() && undo() && !document()->isModified());
        QCOMPARE(location(), u"connectorText 1/content");
    }

    void thePageOfAMissingSettingSaysSo()
    {
        QVERIFY(open(u"connectorText"_s, u"1/content"_s));
        const auto *missing = m_user->page()->findChild<EmptyState *>(QString(),
                                                                      Qt::FindDirectChildrenOnly);
        QVERIFY(missing && !missing->isVisible());
        QVERIFY(open(u"connectorText"_s, u"1/query"_s) && missing->isVisible());
        QVERIFY(open(u"connectorText"_s, u"1/content"_s) && !missing->isVisible());
        m_user->type(u"a"_s);
        QVERIFY(document()->isModified());
    }

    void undoOpensTheDataTypeThatItChanges()
    {
        const QByteArray key = "outboundProperties/deserializationProperties/segmentDelimiter";
        QVERIFY(open(u"channel"_s, u"summary"_s) && m_user->write("field.name", u"Uno"_s));
        require(document()->edit({}, [&](PropertyTree &tree) {
            connectorElement(tree, 1)->set("transformer/" + key, "|");
        }));
        QVERIFY(undo());
        const auto *list = m_user->see<QListWidget>("dataTypeList");
        QVERIFY(list && list->currentItem()->text().contains(u"Lab · Outbound"));
        QVERIFY(undo() && !m_user->find("dataTypesDialog") && !document()->isModified());
    }

    void undoShowsTheCodeTemplateThatItChanges()
    {
        const CodeTemplateLibrary first = sampleLibrary(u"a"_s, "a();");
        const CodeTemplateLibrary second = sampleLibrary(u"b"_s, "b();");
        require(
            engine().configuration().saveCodeTemplateLibraries({first, second}, Unconditional()));
        QVERIFY(open(u"codeTemplates"_s, first.templates[0].id + u"/1"_s, {}));
        m_user->type(u"1"_s);
        QVERIFY(open(u"codeTemplates"_s, second.templates[0].id + u"/1"_s, {}) && undo());
        QCOMPARE(location(), u"codeTemplates "_s + first.templates[0].id);
    }

    void theReviewNamesScriptsThatRouteToAnOldName()
    {
        PropertyTree feed = sampleChannel("feed", "Feed");
        feed.set(stepScriptPath, "router.routeMessage('One', msg);");
        feed.set("deployScript", "router.routeMessage('One more', 'One!');");
        save(feed);
        for (const ChannelId &channel : {id, u"feed"_s})
            require(engine().deployment().apply(ChannelAction::Deploy, channel));
        QVERIFY(require(engine().deployment().review({id})).isEmpty());

        QVERIFY(open(u"channel"_s, u"summary"_s) && m_user->write("field.name", u"Uno"_s));
        QVERIFY(press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier));
        const auto *routes = m_user->see<QListWidget>("reviewRoutes");
        QVERIFY(routes);
        QCOMPARE(routes->count(), 1);
        const QString sentence = routes->item(0)->text();
        QVERIFY2(sentence.contains(u"\"Feed\"") && sentence.contains(u"Count")
                     && sentence.endsWith(u"routes to \"One\", which is renamed to \"Uno\"."),
                 qPrintable(sentence));
        QVERIFY(m_user->click("reviewCancel"));

        // Correcting the script helps only if it is deployed too.
        feed.set(stepScriptPath, "router.routeMessage('Uno', msg);");
        save(feed);
        QCOMPARE(require(engine().deployment().review({id})).lostRoutes.size(), 1);
        QVERIFY(require(engine().deployment().review({id, u"feed"_s})).isEmpty());
    }
};

MILLRACE_GUI_TEST(SeeEveryEditTest)

} // namespace tst_see_every_edit

#include "tst_see_every_edit.moc"
