// SPDX-License-Identifier: GPL-3.0-or-later
// Makes more than forty different edits to a channel, undoes them with Ctrl+Z regardless of focus,
// and redoes them.
#include "engine/base/literals.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/command_registry.h"
#include "ui/editor/channel/destination_table.h"
#include "ui/editor/channel/destination_table_model.h"

#include <QLineEdit>
#include <QTabBar>
#include <QTreeView>
#include <QUndoStack>

namespace tst_forty_edits {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

const char *const portField = "field.properties/listenerConnectorProperties/port";

} // namespace

class tst_FortyEdits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void areTakenBackAndMadeAgain();

private:
    void editTheSource();
    void editTheSummary();
    void editTheDestinations();
    void editTheSteps();
    void editFilterAndScripts();
    void undoAll();
    void redoAll();

    // The edit that was just done is one step to undo.
    bool isStep(bool isDone)
    {
        return isDone
            && SimulatedUser::expect(u"step %1"_s.arg(m_edits + 1),
                                     [this] { return m_stack->index() == m_edits + 1; })
            && ++m_edits;
    }
    bool press(int key, Qt::KeyboardModifiers modifiers = {})
    {
        m_person->press(key, modifiers);
        return true;
    }
    DestinationTable *table() { return m_person->see<DestinationTable>("destinationTable"); }
    QTreeView *steps() { return m_person->see<QTreeView>("stepTree"); }
    bool select(int row) { return m_person->clickItem(steps(), steps()->model()->index(row, 0)); }
    QString tabText() const
    {
        return m_person->find<QTabBar>("pageTabs")
            ->accessibleTabName(m_person->find<QTabBar>("pageTabs")->currentIndex());
    }
    bool canSave() const
    {
        return m_person->window()->registry()->find(u"file.save"_s)->isEnabled();
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_person;
    std::shared_ptr<ChannelDocument> m_document;
    QUndoStack *m_stack = nullptr;
    int m_edits = 0;
};

void tst_FortyEdits::editTheSource()
{
    QVERIFY(m_person->openSection({u"Source"_s}));
    QVERIFY(isStep(m_person->write(portField, u"46001"_s)));
    QVERIFY(isStep(
        m_person->write("field.properties/listenerConnectorProperties/host", u"localhost"_s)));
    QVERIFY(isStep(m_person->choose("field.properties/sourceConnectorProperties/responseVariable",
                                    u"Auto-generate (before processing)"_s)));
    QVERIFY(m_person->clickTab("connectorTabs", u"Connection"_s));
    QVERIFY(isStep(m_person->click("field.properties/keepConnectionOpen")));
}

void tst_FortyEdits::editTheSummary()
{
    QVERIFY(m_person->openSection({u"Summary"_s}));
    QVERIFY(isStep(m_person->write("field.name", u"Forty edits"_s)));
    QCOMPARE(m_person->page()->title(), u"Forty edits"_s);
    QVERIFY(isStep(m_person->write("field.description", u"All of it\nis taken back"_s)));
    QVERIFY(m_person->click("removeContent") && isStep(true));
    m_person->see("storageSlider")->setFocus(Qt::TabFocusReason);
    QVERIFY(isStep(press(Qt::Key_Right)));
    QVERIFY(isStep(
        m_person->write("field.exportData/metadata/pruningSettings/pruneMetaDataDays", u"30"_s)));
}

void tst_FortyEdits::editTheDestinations()
{
    QVERIFY(m_person->openSection({u"Destinations"_s}));
    QVERIFY(isStep(m_person->chooseFromMenu("addDestination", {u"File Writer"_s})));
    QVERIFY(isStep(m_person->write("field.properties/host", u"/data/out"_s)));
    QVERIFY(isStep(m_person->write("field.properties/template", u"${message.rawData}"_s)));
    QVERIFY(isStep(m_person->chooseFromMenu("addDestination", {u"TCP Sender"_s})));
    QVERIFY(isStep(m_person->write("field.properties/remoteAddress", u"lab.test"_s)));
    QVERIFY(isStep(
        m_person->click("field.properties/destinationConnectorProperties/queueEnabled.always")));
    const int last = table()->model()->rowCount() - 1;
    QTest::mouseClick(table()->viewport(), Qt::LeftButton, {}, table()->orderRect(last).center());
    QVERIFY(isStep(true));
    QVERIFY(
        m_person->clickItem(table(), table()->model()->index(last, DestinationTableModel::Name)));
    m_person->press(Qt::Key_F2);
    m_person->type(u"Lab of the town"_s);
    QVERIFY(isStep(press(Qt::Key_Return)));
    table()->setFocus(Qt::TabFocusReason);
    QVERIFY(isStep(press(Qt::Key_D, Qt::ControlModifier)));
    QVERIFY(isStep(press(Qt::Key_Up, Qt::AltModifier)));
    QVERIFY(isStep(press(Qt::Key_Up, Qt::AltModifier)));
    QVERIFY(isStep(press(Qt::Key_Down, Qt::AltModifier)));
    const auto middle = [&](int row) {
        return table()
            ->visualRect(table()->model()->index(row, DestinationTableModel::Name))
            .center();
    };
    QWidget *area = table()->viewport();
    QTest::mousePress(area, Qt::LeftButton, {}, middle(0));
    QTest::mouseMove(area, middle(1));
    QTest::mouseMove(area, middle(1) + QPoint(0, 8));
    QTest::mouseRelease(area, Qt::LeftButton, {}, middle(1) + QPoint(0, 8));
    QVERIFY(isStep(true));
    table()->setCurrentIndex(table()->model()->index(0, DestinationTableModel::On));
    QVERIFY(isStep(press(Qt::Key_Space)));
    QVERIFY(isStep(m_person->choose("connectorType", u"HTTP Sender"_s)));
    table()->setFocus(Qt::TabFocusReason);
    QVERIFY(isStep(press(Qt::Key_Delete)));
    m_person->keepScreen("forty-1-destinations");
}

void tst_FortyEdits::editTheSteps()
{
    QVERIFY(m_person->openSection({u"Source"_s}));
    QVERIFY(m_person->openSection({u"Source"_s, u"Transformer"_s}));
    QVERIFY(m_person->chooseBuiltInSample(u"A02, transfer"_s));
    QVERIFY(waitForIdle());
    QVERIFY(isStep(
        m_person->chooseFromMenu("sampleType", {u"Save the sample as the inbound template"_s})));
    const int before = steps()->model()->rowCount();
    QVERIFY(select(before - 1));
    QVERIFY(isStep(m_person->chooseFromMenu("stepsAdd", {u"Other step types"_s, u"Mapper"_s})));
    QCOMPARE(steps()->model()->rowCount(), before + 1);
    QVERIFY(isStep(m_person->write("step.variable", u"family"_s)));
    QVERIFY(isStep(
        m_person->write("step.mapping", u"msg['PID']['PID.5']['PID.5.1'].toString().trim()"_s)));
    QVERIFY(isStep(m_person->choose("step.scope", u"Global map"_s)));
    QVERIFY(select(before) && press(Qt::Key_F2));
    QVERIFY(isStep(m_person->write("stepNameEditor", u"Family name\n"_s)));
    QVERIFY(isStep(m_person->chooseFromMenu("stepsAdd", {u"JavaScript"_s})));
    auto *editor = m_person->see<ScriptEditor>("stepScript");
    QVERIFY(editor && m_person->click(editor->focusProxy()));
    m_person->type(u"var first = 1;"_s);
    QVERIFY(isStep(press(Qt::Key_Escape)));
    QVERIFY(select(before));
    QVERIFY(isStep(press(Qt::Key_Space)));
    QVERIFY(isStep(press(Qt::Key_D, Qt::ControlModifier)));
    QVERIFY(isStep(press(Qt::Key_Down, Qt::AltModifier)));
    m_person->window()->resize(1440, 1400); // The simulated drag cannot scroll the list.
    QVERIFY(waitForIdle());
    steps()->scrollToTop();
    const QRect top = steps()->visualRect(steps()->model()->index(0, 0));
    QVERIFY(isStep(m_person->drag(steps(), steps()->model()->index(before + 2, 0),
                                  steps()->viewport(), QPoint(top.center().x(), top.top() + 1))));
    QVERIFY(press(Qt::Key_C, Qt::ControlModifier));
    QVERIFY(isStep(press(Qt::Key_V, Qt::ControlModifier)));
    QVERIFY(isStep(m_person->chooseFromCommand("steps.changeKind", {u"XSLT"_s})));
    QVERIFY(select(1));
    QVERIFY(isStep(press(Qt::Key_Delete)));
    QVERIFY(m_person->write("sampleFilter", u"PID.5.1"_s));
    auto *sample = m_person->see<QTreeView>("sampleTree");
    const auto field = [sample] {
        return SimulatedUser::row(sample, u"PID.5.1 "_s, Qt::MatchStartsWith);
    };
    QVERIFY(SimulatedUser::expect(u"PID.5.1"_s, [&] { return field().isValid(); }));
    QVERIFY(isStep(m_person->drag(sample, field(), steps()->viewport(),
                                  QPoint(40, steps()->viewport()->height() - 8))));
    m_person->keepScreen("forty-2-steps");
}

void tst_FortyEdits::editFilterAndScripts()
{
    QVERIFY(m_person->openSection({u"Source"_s, u"Filter"_s}));
    QVERIFY(isStep(m_person->chooseFromMenu("stepsAdd", {u"Rule Builder"_s})));
    QVERIFY(isStep(m_person->write("conditionSubject", u"MSH-9.2 is not empty"_s)));
    QVERIFY(m_person->chooseFromMenu("sampleType", {u"Edit the template as text"_s}));
    QVERIFY(m_person->click("sampleText"));
    m_person->press(Qt::Key_End, Qt::ControlModifier);
    m_person->type(u"ZZZ|1"_s);
    QVERIFY(isStep(true));
    QVERIFY(m_person->openSection({u"Scripts"_s}));
    auto *list = m_person->see<QAbstractItemView>("scriptList");
    QVERIFY(m_person->clickItem(list, SimulatedUser::row(list, u"Deploy"_s)));
    auto *editor = m_person->see<ScriptEditor>("deployEditor");
    QVERIFY(editor && m_person->click(editor->focusProxy()));
    m_person->type(u"var up = 1;"_s);
    QVERIFY(isStep(press(Qt::Key_Escape)));
    m_person->keepScreen("forty-3-scripts");
}

// Ctrl+Z where the focus happens to be: in a script first, later in a field that one looks at
// meanwhile.
void tst_FortyEdits::undoAll()
{
    for (int left = m_edits; left > 0; --left) {
        if (left == m_edits / 2) {
            QVERIFY(m_person->openSection({u"Source"_s}));
            QVERIFY(m_person->click(portField));
            m_person->keepScreen("forty-4-half-way");
        }
        QVERIFY(canSave() && m_person->page()->isModified());
        m_person->press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(m_stack->index(), left - 1);
    }
}

void tst_FortyEdits::redoAll()
{
    for (int done = 1; done <= m_edits; ++done) {
        m_person->press(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(m_stack->index(), done);
    }
}

void tst_FortyEdits::areTakenBackAndMadeAgain()
{
    m_workspace = std::make_unique<Workspace>();
    const auto imported = await(
        m_workspace->engine().channels().importXml(exampleChannel(freePort())));
    QVERIFY(imported.ok());
    const ChannelId id = imported->channels.front();
    m_person = std::make_unique<SimulatedUser>(m_workspace->engine());
    auto *dashboard = m_person->see<QTreeView>("dashboardTree");
    QVERIFY(m_person->clickItem(dashboard, SimulatedUser::row(dashboard, u"ADT example"_s)));
    m_person->press(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(m_person->see("channelPage"));
    m_document = m_person->window()->documents().open(id);
    m_stack = m_document->undoStack();
    const PropertyTree before = m_document->tree();
    QVERIFY(!canSave());

    void (tst_FortyEdits::*const parts[])() = {
        &tst_FortyEdits::editTheSource, &tst_FortyEdits::editTheSummary,
        &tst_FortyEdits::editTheDestinations, &tst_FortyEdits::editTheSteps,
        &tst_FortyEdits::editFilterAndScripts};
    for (const auto part : parts) {
        (this->*part)();
        if (QTest::currentTestFailed())
            return;
    }
    QVERIFY2(m_edits >= 40, qPrintable(QString::number(m_edits)));
    QVERIFY(tabText().contains(u"not saved"_s));
    const PropertyTree after = m_document->tree();

    undoAll();
    if (QTest::currentTestFailed())
        return;
    QVERIFY(!canSave());
    QVERIFY(!m_person->page()->isModified());
    QCOMPARE(tabText(), u"ADT example"_s);
    QVERIFY(m_document->tree() == before);
    m_person->keepScreen("forty-5-clean");

    redoAll();
    if (QTest::currentTestFailed())
        return;
    QVERIFY(m_document->tree() == after);
    QVERIFY(canSave() && tabText().contains(u"not saved"_s));
    m_person->keepScreen("forty-6-again");
    m_person->press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    QVERIFY(!canSave());
    QCOMPARE(m_workspace->engine().channels().channelConfig(id)->name, u"Forty edits"_s);
    // The clean state is at the last save.
    m_person->press(Qt::Key_Z, Qt::ControlModifier);
    QVERIFY(canSave());
    m_person->press(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(!canSave());
    QVERIFY(m_person->leave());
    m_document.reset();
    m_person.reset();
}

MILLRACE_GUI_TEST(tst_FortyEdits)

} // namespace tst_forty_edits

#include "tst_forty_edits.moc"
