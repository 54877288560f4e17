// SPDX-License-Identifier: GPL-3.0-or-later
// Fills in the form of rows and loops, and checks what the channel then makes of other messages.
#include "engine/authoring/connector_element.h"
#include "engine/authoring/documents.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/editor/steps/steps_fixture.h"
#include "tests/ui/screens.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/widgets/code_table_editor.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"

#include <QListWidget>

namespace tst_row_form {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr StepList transformer{0, StepPart::Transformer};
const QByteArray header = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\r";
const QByteArray sample = header
    + "PID|1||9^^^^SS~1^^^^MR||Doe^Jane|||F\rOBX|1|NM|K||7\rOBX|2|ED|PDF||x\rZPI|1|2/21/1944\r";

class TestRowForm : public QObject
{
    Q_OBJECT

    // Returns the last visible control of this name in the form.
    template<typename Widget = QWidget>
    Widget *control(const char *name) const
    {
        QList<Widget *> all = m_editor->find("rowForm")->findChildren<Widget *>(
            QLatin1String(name));
        all.removeIf([](const Widget *widget) { return !widget->isVisible(); });
        return all.isEmpty() ? nullptr : all.last();
    }
    template<typename Widget = QWidget>
    Widget &shown(const char *name) const
    {
        Widget *widget = control<Widget>(name);
        if (!widget)
            qFatal("The form does not show %s. Its problem: %s", name, qPrintable(problem()));
        return *widget;
    }
    void type(const char *name, const QString &text)
    {
        QWidget &widget = shown(name);
        auto *picker = qobject_cast<QComboBox *>(&widget);
        QLineEdit *box = picker ? picker->lineEdit() : &shown<QLineEdit>(name);
        widget.setFocus();
        box->setText(text);
        QTest::keyClick(&widget, Qt::Key_Return);
        StepsEditor::settle();
    }
    void choose(const char *name, const QString &text)
    {
        auto &picker = shown<QComboBox>(name);
        picker.setFocus();
        const int entry = picker.findText(text);
        QVERIFY2(entry >= 0, qPrintable(text));
        picker.setCurrentIndex(entry);
        Q_EMIT picker.activated(entry);
        StepsEditor::settle();
    }
    void click(const char *name)
    {
        shown<QAbstractButton>(name).click();
        StepsEditor::settle();
    }
    void writeScript(const char *name, const QString &script)
    {
        shown<ScriptEditor>(name).editText(script);
        m_editor->document().flush();
        StepsEditor::settle();
    }
    void convert(const QString &name)
    {
        click("rowAddConversion");
        const QList<QAction *> entries = QApplication::activePopupWidget()->actions();
        QCOMPARE(entries.last()->text(), u"JavaScript…"_s);
        m_editor->answer(int(std::ranges::find(entries, name, &QAction::text) - entries.begin()));
    }
    void compare(const QString &field, const QString &test, const QString &values)
    {
        type("conditionSubject", field);
        choose("conditionOperator", test);
        if (!values.isEmpty())
            type("conditionValues", values);
    }
    void startRow(NewRow kind, const QString &target)
    {
        m_editor->steps().startRow(kind);
        StepsEditor::settle();
        type("rowTarget", target);
    }
    void addRow(const QString &target, const QString &field)
    {
        startRow(NewRow::Set, target);
        type("rowField", field);
    }
    QString problem() const
    {
        const auto *line = control<ErrorLine>("rowProblem");
        return line ? line->text() : QString();
    }
    // Returns the output without its MSH, or "failed" if the destination does not get it.
    QByteArray output(const QByteArray &segments) const
    {
        const Message message = m_editor->preview({header + segments}).front().messages.at(0);
        const ConnectorMessage &source = message.connectorMessages.at(0);
        if (std::ranges::contains(message.connectorMessages, MessageStatus::Error,
                                  &ConnectorMessage::status))
            return "failed";
        return QByteArray(source.encoded->data).replace(header, "").trimmed().replace('"', '\'');
    }
    int undoSteps() const { return m_editor->document().undoStack()->index(); }
    void undo()
    {
        m_editor->document().undoStack()->undo();
        StepsEditor::settle();
    }
    void keepScreen(const QString &name) const
    {
        ui::test::keepScreen(m_editor->page(), u"form-"_s + name);
    }

    std::unique_ptr<StepsEditor> m_editor;

private Q_SLOTS:
    void initTestCase() { m_editor = std::make_unique<StepsEditor>(); }
    void cleanupTestCase() { m_editor.reset(); }
    void init()
    {
        if (auto *discard = control<LinkButton>("rowDiscard"))
            discard->click();
        m_editor->start(transformer, sample);
    }

    void aNewRowExistsOnlyOnceItIsComplete()
    {
        const int before = undoSteps();
        startRow(NewRow::Set, u"PID-x"_s);
        QVERIFY(problem().contains(u"not a field"));
        type("rowTarget", u"PID-2"_s);
        type("rowField", u"PID5"_s);
        QVERIFY(shown("rowField").parentWidget()->isAncestorOf(control("rowProblem")));
        QVERIFY(!commitEditedCell() && undoSteps() == before);

        type("rowField", u"pid-5.1"_s);
        QVERIFY(commitEditedCell() && problem().isEmpty() && undoSteps() == before + 1);
        QCOMPARE(shown<QLineEdit>("rowField").text(), u"PID-5.1"_s);
        QCOMPARE(output("PID|1||||Roe"), "PID|1|Roe|||Roe");

        // Another kind of source changes nothing before it has its value.
        choose("rowSourceKind", u"Text"_s);
        QVERIFY(!problem().isEmpty() && undoSteps() == before + 1);
        type("rowText", u"now"_s);
        QCOMPARE(output("PID|1"), "PID|1|now");
        undo();
        QCOMPARE(shown<QLineEdit>("rowField").text(), u"PID-5.1"_s);

        addRow(u"PID-2"_s, u"PID-8"_s);
        QVERIFY(problem().contains(u"Another row"));
        click("rowDiscard");
        QCOMPARE(output("PID|1||||Roe"), "PID|1|Roe|||Roe");
    }

    void aDateSaysWhatBecomesOfOtherValues()
    {
        addRow(u"PID-7"_s, u"ZPI-2"_s);
        convert(u"Date"_s);
        click("rowAddCondition");
        compare(u"PID-7"_s, u"is empty"_s, {});
        keepScreen(u"date"_s);
        QCOMPARE(output("PID|1\rZPI|1|3/4/1950"), "PID|1||||||19500304\rZPI|1|3/4/1950");
        QCOMPARE(output("PID|1||||||1999\rZPI|1|3/4/1950"), "PID|1||||||1999\rZPI|1|3/4/1950");

        const QByteArray unknown = "PID|1\rZPI|1|n/a";
        QCOMPARE(output(unknown), "failed");
        choose("rowUnconverted", u"Keep it"_s);
        QCOMPARE(output(unknown), "PID|1||||||n/a\rZPI|1|n/a");
        choose("rowUnconverted", u"Leave it empty"_s);
        QCOMPARE(output(unknown), unknown);
        choose("rowUnconverted", u"Use this value"_s);
        type("rowFallback", u"19000101"_s);
        QCOMPARE(output(unknown), "PID|1||||||19000101\rZPI|1|n/a");

        const int before = undoSteps();
        type("dateTo", u"yyyy-qq"_s);
        QVERIFY(shown("dateTo").parentWidget()->isAncestorOf(control("rowProblem")));
        QCOMPARE(undoSteps(), before);
    }

    void anOffsetComesFromTheZoneOfTheTable()
    {
        addRow(u"PID-2"_s, u"PID-7"_s);
        convert(u"Date"_s);
        QVERIFY(!control("rowZone"));
        type("dateTo", u"ISO with offset"_s);
        type("rowZone", u"Chicago"_s);
        QVERIFY(!problem().isEmpty());
        type("rowZone", u"America/Chicago"_s);
        keepScreen(u"zone"_s);
        QCOMPARE(output("PID|1||||||202601021030"),
                 "PID|1|2026-01-02T10:30:00-06:00|||||202601021030");
    }

    void aPickCombinesWithWhere()
    {
        const QByteArray two = "PID|1||9^^^^SS~1^^^^MR~2^^^^MR";
        addRow(u"PID-2"_s, u"PID-3.1"_s);
        QCOMPARE(output(two), "failed");
        click("rowAddWhere");
        compare(u"PID-3.5"_s, u"starts with"_s, u"M"_s);
        QCOMPARE(output(two), "failed");
        choose("rowPick", u"first"_s);
        keepScreen(u"where"_s);
        QCOMPARE(output(two), "PID|1|1|9^^^^SS~1^^^^MR~2^^^^MR");

        const QString label = m_editor->current().siblingAtColumn(SourceColumn).data().toString();
        m_editor->start(transformer, sample);
        m_editor->typeRow(u"PID-2"_s, label);
        QCOMPARE(output(two), "PID|1|1|9^^^^SS~1^^^^MR~2^^^^MR");
    }

    void aJoinLeavesOutItsSeparator()
    {
        addRow(u"PID-2"_s, u"PID-5.1"_s);
        choose("rowSourceKind", u"Join"_s);
        type("rowField", u"PID-5.2"_s);
        type("rowSeparator", u", "_s);
        keepScreen(u"join"_s);
        QCOMPARE(output("PID|1||||Roe^Al"), "PID|1|Roe, Al|||Roe^Al");
        QCOMPARE(output("PID|1||||Roe"), "PID|1|Roe|||Roe");
        click("rowRemovePart");
        QCOMPARE(output("PID|1||||Roe^Al"), "PID|1|Roe|||Roe^Al");
    }

    void sourcesWithoutAField()
    {
        startRow(NewRow::Set, u"PID-2"_s);
        choose("rowSourceKind", u"New ID"_s);
        QCOMPARE(output("PID|1").size(), 6 + 36);
        choose("rowSourceKind", u"Now"_s);
        QCOMPARE(output("PID|1").size(), 6 + 14);
        choose("rowSourceKind", u"Text"_s);
        type("rowText", u"7^^^GH"_s);
        QCOMPARE(output("PID|1"), "PID|1|7^^^GH");
        click("rowComponents");
        QCOMPARE(output("PID|1"), "PID|1|7\\S\\\\S\\\\S\\GH");
        choose("rowSourceKind", u"Empty"_s);
        QCOMPARE(output("PID|1|x|y"), "PID|1||y");
    }

    void codesOfTheOwnFieldKeepOthers()
    {
        addRow(u"PID-8"_s, u"PID-8"_s);
        convert(u"Table of codes"_s);
        m_editor->find("rowForm")->findChild<CodeTableEditor *>()->addText("F\t2\nM\t1\n");
        StepsEditor::settle();
        keepScreen(u"codes"_s);
        QCOMPARE(output("PID||||||||M"), "PID||||||||1");
        QCOMPARE(output("PID||||||||U"), "PID||||||||U");

        addRow(u"PID-2"_s, u"PID-1"_s);
        convert(u"Table of codes"_s);
        m_editor->find("rowForm")->findChild<CodeTableEditor *>()->addText("1\tone\n");
        StepsEditor::settle();
        QCOMPARE(output("PID|1"), "PID|1|one");
        QCOMPARE(output("PID|2"), "failed");
    }

    void eachListEndsInJavaScript()
    {
        startRow(NewRow::Set, u"PID-2"_s);
        choose("rowSourceKind", u"JavaScript…"_s);
        const int before = undoSteps();
        writeScript("rowScript", u"var name = ("_s);
        QVERIFY(!problem().isEmpty() && undoSteps() == before);
        const QString script =
            u"var name = msg['PID']['PID.5']['PID.5.1'].toString();\nreturn name;"_s;
        writeScript("rowScript", script);
        QCOMPARE(shown<ScriptEditor>("rowScript").text(), script);
        convert(u"JavaScript…"_s);
        writeScript("rowConversionScript", u"value + value.length"_s);
        click("rowAddCondition");
        compare(u"PID-1"_s, u"<"_s, u"3"_s);
        click("rowAddCondition");
        choose("conditionOperator", u"JavaScript…"_s);
        writeScript("rowConditionScript", u"msg['ZPI'].length() == 0"_s);
        keepScreen(u"scripts"_s);
        QCOMPARE(output("PID|1||||A\\T\\B"), "PID|1|A\\T\\B3|||A\\T\\B");
        QCOMPARE(output("PID|3||||A"), "PID|3||||A");
        QCOMPARE(output("PID|1||||A\rZPI|1"), "PID|1||||A\rZPI|1");
    }

    void everySegmentOrOne()
    {
        startRow(NewRow::Set, u"OBX-4"_s);
        choose("rowSourceKind", u"Text"_s);
        type("rowText", u"x"_s);
        QVERIFY(!QApplication::activePopupWidget());
        keepScreen(u"every"_s);
        QCOMPARE(output("OBX|1\rOBX|2"), "OBX|1|||x\rOBX|2|||x");
        click("rowEvery");
        QCOMPARE(output("OBX|1\rOBX|2"), "OBX|1|||x\rOBX|2");
        click("rowEvery");
        QCOMPARE(output("OBX|1\rOBX|2"), "OBX|1|||x\rOBX|2|||x");

        startRow(NewRow::Remove, u"OBX"_s);
        click("rowAddCondition");
        compare(u"OBX-2"_s, u"is"_s, u"ED"_s);
        QCOMPARE(output("OBX|1|ED\rOBX|2|NM"), "OBX|2|NM||x");
    }

    void anEmptyLoopOffersARow()
    {
        m_editor->start(transformer, sample, [](PropertyTree &tree) {
            setMessageTemplate(tree, transformer, TemplateSide::Outbound, header + "NTE|\r");
        });
        startRow(NewRow::Loop, u"NTE"_s);
        type("rowList", u"OBX"_s);
        click("rowAddCondition");
        compare(u"OBX-2"_s, u"is not"_s, u"ED"_s);
        keepScreen(u"loop"_s);
        click("rowAddInner");
        type("rowTarget", u"NTE-3"_s);
        type("rowField", u"OBX-5"_s);
        QCOMPARE(output("OBX|1||||a\rOBX|2|ED|||b\rOBX|3||||c"), "NTE|1||a\rNTE|2||c");
    }

    void aLoopAddsNoSegmentsInPlace()
    {
        const int before = undoSteps();
        m_editor->typeRow(u"NTE for each OBX"_s, {});
        QVERIFY(m_editor->find<MessageBar>("stepsAnswer")->text().contains(u"Insert or replace"));
        QCOMPARE(undoSteps(), before);

        m_editor->typeRow(u"for each OBX"_s, {});
        QVERIFY(m_editor->current().data(EmptyLoopRole).toBool() && !control("rowTarget"));
    }

    void aFieldIsFoundByItsValueOrDropped()
    {
        startRow(NewRow::Set, u"PID-2"_s);
        auto &box = shown<QLineEdit>("rowField");
        QTest::keyClicks(&box, u"jane"_s);
        const auto *list = box.findChild<QListWidget *>();
        QTRY_VERIFY_WITH_TIMEOUT(list->isVisible(), pollTimeoutMs);
        QTest::keyClick(&box, Qt::Key_Down);
        QTest::keyClick(&box, Qt::Key_Return);
        m_editor->activate();
        QCOMPARE(output("PID|1||||Roe^Al"), "PID|1|Al|||Roe^Al");

        const QAbstractItemModel *tree = m_editor->tree()->model();
        const QModelIndex sex = tree->match(tree->index(0, 0), SampleTreeModel::NameRole,
                                            u"PID.8"_s, 1, Qt::MatchExactly | Qt::MatchRecursive)
                                    .value(0);
        QVERIFY(drop(&box, box.rect().center(), *m_editor->drag(sex), Qt::CopyAction));
        StepsEditor::settle();
        QCOMPARE(output("PID|1|||||||M"), "PID|1|M||||||M");
    }

    void aVariableThatOnlyADestinationKnowsIsOffered()
    {
        // A Channel Reader might be given any variable.
        m_editor->start(transformer, sample, [](PropertyTree &tree) {
            const PropertyTree listener = *authoring::readElement(
                fillTemplate(channelTemplates().at(1), {u"Map"_s, freePort(), {}}));
            *tree.child("sourceConnector") = *listener.child("sourceConnector");
            connectorElement(tree, 1)->set("properties/channelTemplate", "${mrn}");
        });
        QTRY_VERIFY_WITH_TIMEOUT(m_editor->shows("stepsOffers"), pollTimeoutMs);
        m_editor->find("stepsOffers")->findChild<LinkButton *>()->click();
        type("rowField", u"PID-1"_s);
        QCOMPARE(m_editor->run({sample}).front().channelMap.value(u"mrn"_s).toText(), u"1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!m_editor->shows("stepsOffers"), pollTimeoutMs);
    }

    void lookingAtRowsChangesNothing()
    {
        for (const auto &[target, source] :
             {std::pair(u"PID-4"_s, u"PID-3"_s),
              {u"${id}"_s, u"\"0\" + PID-3.1 where PID-3.5 is MR, if any"_s},
              {u"every OBX-4"_s, u"Count from 1 only if OBX-2 is not ED"_s},
              {u"PID-9"_s, u"=msg['PID']['PID.8']['PID.8.1'].toString()"_s},
              {u"MSH-9"_s, u"ORU^R01"_s}})
            m_editor->typeRow(target, source);
        const int before = undoSteps();
        const std::vector<mapping::Row> rows = m_editor->steps().table().rows;
        QCOMPARE(rows.size(), 5u);
        for (const mapping::Row &row : rows) {
            m_editor->steps().setCurrent(row.position);
            shown("rowTarget").setFocus();
            shown("rowSourceKind").setFocus();
            QVERIFY(commitEditedCell() && undoSteps() == before);
        }
    }

    void aTableOfAnEarlierVersionIsUpdatedFirst()
    {
        QFile file(sourcePath("tests/ui/editor/steps/data/conditions_1_5/rows/channel.xml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const PropertyTree saved = *authoring::readElement(file.readAll());
        m_editor->start(transformer, sample, [&saved](PropertyTree &tree) {
            *tree.find("sourceConnector/transformer") = *saved.find("sourceConnector/transformer");
        });
        m_editor->steps().setCurrent(m_editor->steps().table().rows.front().position);
        auto *bar = m_editor->find<MessageBar>("stepsOutdated");
        keepScreen(u"outdated"_s);
        QVERIFY(bar->isVisible() && !shown("rowAddCondition").isEnabled());

        bar->findChild<LinkButton *>()->click();
        StepsEditor::settle();
        QVERIFY(!bar->isVisible() && shown("rowAddCondition").isEnabled());
        undo();
        QVERIFY(bar->isVisible());
    }
};

MILLRACE_GUI_TEST(TestRowForm)

} // namespace tst_row_form

#include "tst_row_form.moc"
