// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the conditions of rules, rows and loops, and what typed constants and drags become.
#include "engine/authoring/documents.h"
#include "engine/authoring/mapping/field_rule.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/editor/steps/steps_fixture.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/widgets/code_table_editor.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/steps/mapping_table/row_text.h"
#include "ui/editor/steps/rule_fields.h"

#include <QCheckBox>
#include <QClipboard>
#include <QPushButton>

namespace tst_conditions {

using namespace millrace;
using namespace millrace::authoring::mapping;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr StepList filter{0, StepPart::Filter};
constexpr StepList transformer{0, StepPart::Transformer};

const QByteArray header = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\r";
const QByteArray patient = "PID|1||9^^^^SS~1^^^^MR\rPV1|1|I\rOBR|1\r";
const QByteArray sodium = "OBX|1|NM|NA||140|||N\r";
const QByteArray potassium = "OBX|2|NM|K||7|||HH\r";
const QByteArray report = "OBX|3|ED|PDF||x\rNTE|1||scan\r";
const QByteArray sample = header + patient + sodium + potassium + report;

// Sets a data type on both sides.
ChannelDocument::Change withType(const QString &name)
{
    return [name](PropertyTree &tree) {
        for (const TemplateSide side : {TemplateSide::Inbound, TemplateSide::Outbound}) {
            setTransformerDataType(
                tree, transformer, side,
                *std::ranges::find(authoring::dataTypes(), name, &DataTypeDescription::name));
        }
    };
}

// Single quotation marks stand for double ones.
QByteArray json(QByteArray text)
{
    return text.replace('\'', '"');
}

class TestConditions : public QObject
{
    Q_OBJECT

    void addRule(const QString &field, const QString &test, const QString &values)
    {
        m_editor->add(StepKind::RuleBuilder);
        fillRule(field, test, values);
    }
    void addRule(const QString &condition)
    {
        m_editor->add(StepKind::RuleBuilder);
        m_editor->typeField(condition);
    }
    void fillRule(const QString &field, const QString &test, const QString &values)
    {
        m_editor->typeField(field);
        m_editor->pick(test);
        m_editor->typeValues(values);
    }
    QString problem() const
    {
        const auto *line = m_editor->find<ErrorLine>("step.test.problem");
        return line->isVisible() ? line->text() : QString();
    }
    // Returns the rules that a released version has saved in a folder of this test.
    static std::vector<PropertyTree> savedRules(const QString &path)
    {
        QFile file(sourcePath("tests/ui/editor/steps/data/") + path);
        MILLRACE_CHECK(file.open(QIODevice::ReadOnly));
        return authoring::readElement(file.readAll())
            ->find("sourceConnector/filter/elements")
            ->children;
    }
    // Returns a rule of version 1.5 for HL7 with these keys and this comparison.
    static PropertyTree ruleOf15(const QString &keys, const QString &comparison)
    {
        PropertyTree rule = savedRules(u"conditions_1_5/where/channel.xml"_s).front();
        const QString code = rule.string("field");
        rule.set(
            "field",
            u"(function () {\n    var tested = texts(msg, [%1]);\n    return (tested.length > 0 "
            "? tested : ['']).some(function (value) { return %2; });\n    %3"_s
                .arg(keys, comparison, code.mid(code.indexOf(u"function texts")))
                .toUtf8());
        return rule;
    }
    // Returns + for each input that is accepted, - if it is filtered, and ! if it fails.
    QByteArray verdicts(const QByteArrayList &inputs)
    {
        QByteArray marks;
        for (const ConnectorMessage &source : m_editor->run(inputs)) {
            const bool isAccepted = source.status == MessageStatus::Transformed;
            marks += isAccepted ? '+' : source.status == MessageStatus::Filtered ? '-' : '!';
        }
        return marks;
    }
    QByteArray output(const QByteArray &input = sample)
    {
        const ConnectorMessage source = m_editor->run({input}).front();
        return source.encoded ? source.encoded->data : source.processingError.toUtf8();
    }
    QString cell(StepColumn column) const
    {
        return m_editor->current().siblingAtColumn(column).data().toString();
    }
    QString result() const { return m_editor->current().data(OutcomeRole).toString(); }
    QModelIndex node(const QString &path) const
    {
        const QAbstractItemModel *model = m_editor->tree()->model();
        return model
            ->match(model->index(0, 0), SampleTreeModel::PathRole, path, 1,
                    Qt::MatchStartsWith | Qt::MatchRecursive)
            .value(0);
    }
    void clickConversion()
    {
        QTreeView *view = m_editor->steps().view();
        const QRect rect = view->visualRect(m_editor->current().siblingAtColumn(ConversionColumn));
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, rect.center());
        StepsEditor::settle();
    }
    // Fills in the condition that the form of a row has just added.
    void fillCondition(const QString &field, const QString &test, const QString &values)
    {
        const QWidget *line = m_editor->find("rowCondition");
        line->findChild<QLineEdit *>(u"conditionSubject"_s)->setText(field);
        line->findChild<QComboBox *>(u"conditionOperator"_s)->setCurrentText(test);
        auto *box = line->findChild<QLineEdit *>(u"conditionValues"_s);
        box->setText(values);
        QTest::keyClick(box, Qt::Key_Return);
        StepsEditor::settle();
    }
    void keepScreen(const char *name)
    {
        QWidget *dialog = QApplication::activeModalWidget();
        if (const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS"); !folder.isEmpty())
            (dialog ? dialog : &m_editor->page())
                ->grab()
                .save(u"%1/conditions-%2.png"_s.arg(folder, QLatin1String(name)));
    }

    std::unique_ptr<StepsEditor> m_editor;

private Q_SLOTS:
    void initTestCase() { m_editor = std::make_unique<StepsEditor>(); }
    void cleanupTestCase() { m_editor.reset(); }
    void cleanup()
    {
        for (QWidget *open :
             {QApplication::activePopupWidget(), QApplication::activeModalWidget()}) {
            if (open)
                open->close();
        }
        m_editor->steps().clearTarget();
    }

    void aRuleTestsAnyEveryOrOneValue()
    {
        const QByteArrayList inputs{sample, header + potassium, header + sodium, header};
        m_editor->start(filter, sample);
        addRule(u"OBX-8"_s, u"is"_s, u"HH"_s);
        QCOMPARE(m_editor->labels(), QStringList(u"any OBX-8 is \"HH\""_s));
        QCOMPARE(result(), u"Would accept (tested: N, HH, '')"_s);
        QCOMPARE(verdicts(inputs), "++--");
        m_editor->pick(u"is not"_s);
        QCOMPARE(m_editor->labels(), QStringList(u"no OBX-8 is \"HH\""_s));
        QCOMPARE(verdicts(inputs), "--++");
        m_editor->pick(u"any"_s, "conditionQuantifier");
        QCOMPARE(verdicts(inputs), "+-++");

        m_editor->typeField(u"OBX[1]-8[1]"_s);
        QCOMPARE(m_editor->labels(), QStringList(u"OBX[1]-8[1] is not \"HH\""_s));
        QCOMPARE(result(), u"Would accept (tested: N)"_s);
        m_editor->pick(u"is"_s);
        m_editor->typeField(u"OBX-2 where OBX-3.1 is not PDF and OBX-5 exists"_s);
        m_editor->pick(u"every"_s, "conditionQuantifier");
        keepScreen("where");
        QCOMPARE(m_editor->picker<QLineEdit>("conditionSubject")->text(), u"OBX-2"_s);
        m_editor->typeValues(u"NM, ${none}"_s);
        QCOMPARE(
            m_editor->labels().front(),
            uR"x(every OBX-2 is "NM", ${none} where (OBX-3.1 is not "PDF" and OBX-5 is not empty))x"_s);
        QCOMPARE(verdicts({sample, header + "OBX|1|ST|X||a\r" + sodium}), "+-");
    }

    void aSecondRuleTestsTheSameItem()
    {
        m_editor->start(filter, sample);
        addRule(u"OBX-3"_s, u"is"_s, u"NA"_s);
        addRule(u"OBX-8"_s, u"is"_s, u"HH"_s);
        keepScreen("same");
        QCOMPARE(m_editor->labels().last(), u"any OBX-8 is \"HH\" where OBX-3 is \"NA\""_s);
        QCOMPARE(verdicts({sample}), "-");

        m_editor->steps().setCurrent({0});
        m_editor->typeValues(u"K"_s);
        QCOMPARE(m_editor->labels().last(), u"any OBX-8 is \"HH\" where OBX-3 is \"K\""_s);
        QCOMPARE(verdicts({sample}), "+");
        m_editor->steps().setCurrent({1});
        m_editor->choose("step.sameItem", 1);
        QCOMPARE(m_editor->labels().last(), u"any OBX-8 is \"HH\""_s);
        addRule(u"OBX-8"_s, u"is"_s, u"N"_s);
        QCOMPARE(verdicts({sample}), "+");
    }

    void aRuleFollowsAnotherOnlyWhileBothMustHold()
    {
        const auto setJoin = [this](RuleJoin join) {
            m_editor->steps().view()->model()->setData(m_editor->current(), int(join), JoinRole);
            StepsEditor::settle();
        };
        m_editor->start(filter, sample);
        addRule(u"OBX-3"_s, u"is"_s, u"NA"_s);
        addRule(u"OBX-8"_s, u"is"_s, u"HH"_s);
        setJoin(RuleJoin::Or);
        QCOMPARE(verdicts({header + potassium, header + sodium, header + report}), "++-");
        setJoin(RuleJoin::And);
        QCOMPARE(m_editor->labels().last(), u"any OBX-8 is \"HH\" where OBX-3 is \"NA\""_s);

        m_editor->steps().setCurrent({0});
        m_editor->typeField(u"OBX-3."_s);
        m_editor->typeField(u"OBX-3.4"_s);
        QCOMPARE(m_editor->labels().last(), u"any OBX-8 is \"HH\" where OBX-3.4 is \"NA\""_s);

        QVERIFY(m_editor->document().edit(
            u"Delete"_s, [](PropertyTree &tree) { removeRules(tree, filter, {{0}}); }));
        StepsEditor::settle();
        QCOMPARE(m_editor->labels(), QStringList(u"any OBX-8 is \"HH\""_s));
    }

    void aClickSelectsItsRowAlthoughTheListChangesItsHeight()
    {
        m_editor->start(transformer, sample);
        for (int field = 11; field <= 18; ++field)
            m_editor->typeRow(u"PV1-%1"_s.arg(field), u"x"_s);
        m_editor->add(StepKind::JavaScript);

        QTreeView *view = m_editor->steps().view();
        const int scriptRow = m_editor->current().row();
        for (const int row : {scriptRow - 1, scriptRow}) {
            const QModelIndex index = view->model()->index(row, 1);
            view->scrollTo(index);
            QTest::mouseClick(view->viewport(), Qt::LeftButton, {},
                              view->visualRect(index).center());
            StepsEditor::settle();
            QCOMPARE(m_editor->current().row(), row);
            QCOMPARE(view->selectionModel()->selectedRows(), {index.siblingAtColumn(0)});
        }
    }

    void aSecondComparisonIsNotTakenForAValue()
    {
        m_editor->start(transformer, sample);
        m_editor->typeRow(u"PV1-2"_s, u"Remove only if PV1-2 != I and PV1-2 != E"_s);
        QCOMPARE(output(), sample);
        m_editor->steps().clearTarget(); // The page does not leave a text that it has refused.

        m_editor->start(filter, sample);
        addRule(u"OBX-5 where OBX-3.1 is K or OBX-3.1 is NA"_s, u"is"_s, u"140"_s);
        QCOMPARE(verdicts({sample}), ""); // What is refused does not compile.
    }

    void aWordThatMayMeanMoreIsRefusedUntilItIsQuoted()
    {
        const QByteArray input = header + "PID|1|PID-4.1||7||||||Hispanic or Latino\r";
        for (const auto &[field, value] :
             {std::pair(u"PID-2.1"_s, u"PID-4.1"_s), {u"PID-10"_s, u"Hispanic or Latino"_s}}) {
            m_editor->start(filter, input);
            addRule(field, u"is"_s, value);
            QCOMPARE(verdicts({input}), "");
            QVERIFY(problem().contains(quotedConstant(value)));
            m_editor->typeValues(quotedConstant(value));
            QCOMPARE(verdicts({input, sample}), "+-");

            m_editor->start(filter, input);
            m_editor->add(StepKind::RuleBuilder);
            m_editor->typeField(field + u" == "_s + value);
            QVERIFY(!problem().isEmpty());
            QCOMPARE(m_editor->labels().front(), field + u" == "_s + value);
            QCOMPARE(verdicts({input}), "");
            m_editor->typeField(field + u" == "_s + quotedConstant(value));
            QCOMPARE(verdicts({input, sample}), "+-");

            m_editor->start(transformer, input);
            m_editor->typeRow(u"PID-1"_s, u"2 only if %1 = %2"_s.arg(field, value));
            QCOMPARE(output(input), input);
            QVERIFY(
                m_editor->find<MessageBar>("stepsAnswer")->text().contains(quotedConstant(value)));
            m_editor->steps().clearTarget();
            m_editor->typeRow(u"PID-1"_s, u"2 only if %1 = %2"_s.arg(field, quotedConstant(value)));
            QVERIFY(output(input).contains("PID|2|"));
        }
    }

    void aRuleAndARowAgreeOnAWhereAndOnOtherFormats_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("condition");
        QTest::addColumn<QByteArrayList>("inputs");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *type, const char *condition, const QByteArrayList &inputs,
                            const char *expected) {
            QTest::newRow(condition) << QString::fromUtf8(type) << QString::fromUtf8(condition)
                                     << inputs << QByteArray(expected);
        };

        const QByteArrayList results{sample, header + sodium, header + "OBX|1|NM|K\r", header};
        row("HL7V2", "any OBX-5 is empty where OBX-3 is K", results, "--+-");
        row("HL7V2", "OBX-8 is HH where OBX-3 is K, NA and OBX-2 is not ED", results, "+---");
        row("HL7V2", "no OBX-8 is HH where OBX-3 is K", results, "-+++");
        row("HL7V2", "PID-3.1 is 1 where PID-3.5 is MR", {sample, header + "PID|||1^^^^SS~2^^^^MR"},
            "+-");
        row("HL7V2", "OBX-5 > 6.5 where OBX-3 starts with k in any case", results, "+---");
        row("HL7V2", "OBX-3 matches ^[KN]{1,2}A$", results, "++--");
        row("HL7V2", "NTE exists", results, "+---");
        row("HL7V2", "PRT-4 is OP", {header + "PRT||||OP", sample}, "+-");
        row("HL7V2", "OBX-5 is \"a^b\"",
            {header + "OBX|||||a\\S\\b", "MSH|$~!&|A\rOBX|||||a$b$c", "MSH|^~!&|A\rOBX|||||a!S!b",
             header + "OBX|||||a^bc"},
            "+++-");

        const QByteArrayList people{
            json("{'id':[{'k':'SS','v':9},{'k':'MR','v':1}],'n':{'a':'x'}}"),
            json("{'id':{'k':'MR'},'n':{'a':''}}"), "{}"};
        row("JSON", "any $.id.v is empty where $.id.k is MR", people, "-+-");
        row("JSON", "$.id.v is 1, 2", people, "+--");
        row("JSON", "$.n is empty", people, "-++");
        row("JSON", "$.v is 250.10",
            {json("{'v':250.10}"), json("{'v':'250.1'}"), json("{'v':25}")}, "+--");

        const QByteArrayList names{"<p><n use='a'><g>Ann</g><f value='Lee'/></n></p>",
                                   "<p><n use='b'><g/></n></p>", "<p/>"};
        row("XML", "/*/n contains Lee", names, "+--");
        row("XML", "any /*/n/g is empty where /*/n/@use is not a", names, "-+-");

        const QByteArrayList claims{"ST*837~SV1*HC:99213:25*40~", "ST*837~SV1*HC:99214~",
                                    "ST*837~"};
        row("EDI/X12", "SV1-1 is HC^99213", claims, "+--");
        row("EDI/X12", "SV1-1 contains 9921", claims, "++-");
    }
    void aRuleAndARowAgreeOnAWhereAndOnOtherFormats()
    {
        QFETCH(QString, type);
        QFETCH(QString, condition);
        QFETCH(QByteArrayList, inputs);
        QFETCH(QByteArray, expected);
        m_editor->start(filter, inputs.front(), withType(type));
        m_editor->add(StepKind::RuleBuilder);
        m_editor->typeField(condition);
        QCOMPARE(verdicts(inputs), expected);

        m_editor->start(transformer, inputs.front(), withType(type));
        m_editor->typeRow(u"${holds}"_s, u"\"+\" only if "_s + condition);
        QByteArray marks;
        for (const ConnectorMessage &source : m_editor->run(inputs))
            marks += source.channelMap.contains(u"holds"_s) ? '+' : '-';
        QCOMPARE(marks, expected);
    }

    // Each folder was written by version 1.5.0, as StepsEditor::run() describes.
    // MILLRACE_SAVED_CONDITIONS names a folder with more of them.
    void savedConditionsKeepTheirOutcomesBesideNewOnes()
    {
        const QDir all(qEnvironmentVariable(
            "MILLRACE_SAVED_CONDITIONS", sourcePath("tests/ui/editor/steps/data/conditions_1_5")));
        const QStringList names = all.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
        QVERIFY(!names.isEmpty());
        for (const QString &name : names) {
            const auto read = [&](const QString &path) {
                QFile file(all.filePath(name + u'/' + path));
                return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
            };
            QByteArrayList inputs;
            QByteArrayList outputs;
            for (int n = 1; !read(u"messages/%1.txt"_s.arg(n)).isEmpty(); ++n) {
                inputs << read(u"messages/%1.txt"_s.arg(n));
                outputs << read(u"encoded/%1.txt"_s.arg(n));
            }
            if (inputs.isEmpty() || !inputs.front().startsWith("MSH"))
                continue;

            const PropertyTree saved = *authoring::readElement(read(u"channel.xml"_s));
            const bool hasRules = stepElement(saved, filter, {0}) != nullptr;
            m_editor->start(hasRules ? filter : transformer, inputs.front(),
                            [&](PropertyTree &tree) {
                                *tree.child("sourceConnector") = *saved.child("sourceConnector");
                            });
            if (m_editor->shows("stepsOutdated"))
                m_editor->find("stepsOutdated")->findChild<LinkButton *>()->click();
            if (hasRules)
                addRule(u"MSH-3 is not unheard-of"_s);
            else
                m_editor->typeRow(u"${new}"_s, u"MSH-3 only if MSH-3 is not unheard-of"_s);
            m_editor->answer(0);
            QVERIFY(writeProperties(m_editor->document().tree()).contains("unheard-of"));

            QByteArrayList now;
            for (const ConnectorMessage &source : m_editor->run(inputs))
                now << (source.encoded ? source.encoded->data : QByteArray());
            QVERIFY2(now == outputs, qPrintable(name));
        }
    }

    void savedRulesKeepTheirCodeUntilTheyAreEdited()
    {
        std::vector<PropertyTree> rules = savedRules(u"conditions_1_5/same_item/channel.xml"_s);
        rules.append_range(savedRules(u"rules_1_6.xml"_s));
        QStringList labels;
        for (PropertyTree &rule : rules) {
            QVERIFY(fieldRuleOf(rule));
            labels << fieldRuleOf(rule)->label();
            PropertyTree changed = rule;
            changed.set("field", rule.value("field").replace('\n', ' '));
            QVERIFY(fieldRuleOf(changed) == fieldRuleOf(rule));
            for (const char *code : {"n++", "(tested", "(msg"}) {
                changed.set("field", rule.value("field").replace(code, QByteArray(code) + " + 1"));
                QVERIFY2(!fieldRuleOf(changed), code);
            }
        }
        QCOMPARE(
            labels.mid(2).join(u'\n'),
            uR"x(every OBX-2 is "NM", ${none} where (OBX-3.1 is not "PDF" and OBX-5 is not empty)
any /*/n/g is empty where /*/n/@use is not "a"
SV1-1 contains "9921"
any $.id.v is "1" where $.id.k is "MR"
any flag is "HH")x"_s);

        m_editor->start(filter, sample,
                        [&](PropertyTree &tree) { insertSteps(tree, filter, {0}, rules); });
        m_editor->edit([](PropertyTree &tree) { removeRules(tree, filter, {{3}}); });
        for (const int row : {0, 1, 2}) {
            QCOMPARE(stepElement(m_editor->document().tree(), filter, {row})->value("field"),
                     rules[size_t(row)].value("field"));
        }
    }

    void aRuleOfVersion15WithoutAnEquivalentRunsAsJavaScript()
    {
        const PropertyTree rule = ruleOf15(u"'OBX', 'OBX.6', 'OBX.6.1'"_s, u"value == '10^9/L'"_s);
        m_editor->start(filter, sample,
                        [&](PropertyTree &tree) { insertSteps(tree, filter, {0}, {rule}); });
        QVERIFY(!fieldRuleOf(rule) && m_editor->shows("step.field"));
        QCOMPARE(m_editor->labels().front(), u"JavaScript"_s);
        QCOMPARE(verdicts({header + "OBX||||||10\\S\\9/L", header + "OBX||||||10^9/L"}), "--");
    }

    void aRuleKeepsTestPatientsOutInAnyCase()
    {
        const QByteArrayList inputs{header + "PID|||||ZZTEST1^A", header + "PID|||||zzTest^A",
                                    header + "PID|||||Doe^ZZTEST"};
        m_editor->start(filter, sample);
        addRule(u"PID-5.1 does not start with ZZTEST"_s);
        QCOMPARE(m_editor->picker<QComboBox>("conditionOperator")->currentText(),
                 u"does not start with"_s);
        QCOMPARE(verdicts(inputs), "-++");
        m_editor->picker<QCheckBox>("conditionAnyCase")->click();
        QCOMPARE(m_editor->labels().front(), u"no PID-5.1 starts with \"ZZTEST\" in any case"_s);
        QCOMPARE(verdicts(inputs), "--+");
        keepScreen("case");

        m_editor->pick(u"JavaScript…"_s);
        QVERIFY(m_editor->shows("stepScript"));
        QCOMPARE(verdicts(inputs), "--+");
        m_editor->document().undoStack()->undo();
        StepsEditor::settle();
        QVERIFY(m_editor->picker<QCheckBox>("conditionAnyCase")->isChecked());
    }

    void whatCannotBeTestedIsRefusedAtItsField()
    {
        for (const auto &[condition, advice] : {std::pair("OBX-5 > high", "neither a number"),
                                                {"OBX-5 matches \\AK", "Use ^ and $"},
                                                {"OBX-5 matches (?i)k", "in any case"},
                                                {"OBX-5 matches (?<=a)b", "(?<="},
                                                {"OBX-5 matches a++", "OIE would read +"},
                                                {"OBX-5 matches (a", "not a valid"},
                                                {"OBX-5 is not ZZ*", "no wildcard"},
                                                {"OBX-5", "needs a value"},
                                                {"patient name", "is not a field"}}) {
            m_editor->start(filter, sample);
            addRule(QLatin1String(condition));
            QVERIFY2(problem().contains(QLatin1String(advice)), qPrintable(problem()));
            QCOMPARE(verdicts({sample}), "");
        }
    }

    void aFieldThatIsJavaScriptHasTheFormOfARuleBuilder()
    {
        m_editor->start(filter, sample);
        addRule(u"${ward}"_s);
        QCOMPARE(m_editor->find<QPlainTextEdit>("step.field")->toPlainText(), u"$('ward')"_s);
        m_editor->typeField(u"'PID-5.1 is not ZZTEST'"_s);
        QTRY_VERIFY(m_editor->shows("step.field.problem"));
        QVERIFY(m_editor->find<ErrorLine>("step.field.problem")->text().contains(u"and no field"));
        m_editor->typeField(u"OBX-5 >= 140"_s);
        QVERIFY(m_editor->shows("step.test") && !m_editor->shows("step.field"));
        QCOMPARE(verdicts({sample, header + potassium}), "+-");
        m_editor->typeField(
            u"OBX-5 >= 1 where OBX-3 matches n and OBX-2 ends with m in any case"_s);
        QCOMPARE(problem(), QString());
    }

    void rowsChangeEachPatientButNeverMixThem()
    {
        const QByteArray swap = header
            + "PID|||1^^^^MR~9\rZPI|1\rMRG|7\rPID|||2^^^^MR\rMRG|8\rZDS|2\r";
        m_editor->start(transformer, sample);
        m_editor->typeRow(u"every PID-3.1"_s, u"\"H\" + PID-3.1 where PID-3.5 is MR"_s);
        m_editor->answer(0);
        m_editor->typeRow(u"Z*"_s, u"Remove if MSH-9 is ADT"_s);
        QCOMPARE(output(swap), header + "PID|||H1^^^^MR~9\rMRG|7\rPID|||H2^^^^MR\rMRG|8\r");

        m_editor->start(transformer, sample);
        m_editor->typeRow(u"PID-3.1"_s, u"first of MRG-1.1 + PID-3.1 where PID-3.5 is MR"_s);
        m_editor->answer(0);
        QVERIFY(output(swap).contains("the message has several"));
    }

    void aWhereOnAnotherSegmentDoesNotClearTheTarget()
    {
        const QByteArray charges = header + "PV1|1|I\rFT1|1|own\rFT1|2\rNTE|1|L\r";
        m_editor->start(transformer, charges);
        m_editor->typeRow(u"every FT1-2"_s, u"PV1-2 where FT1-2 is empty"_s);
        QCOMPARE(output(charges), charges);
        m_editor->steps().clearTarget();
        m_editor->typeRow(u"every FT1-2"_s, u"PV1-2 only if FT1-2 is empty"_s);
        m_editor->answer(0);
        m_editor->typeRow(u"NTE"_s, u"Remove where NTE-2 is L"_s);
        QCOMPARE(output(charges), header + "PV1|1|I\rFT1|1|own\rFT1|2|I\r");
    }

    void aRuleOnAComponentTestsEachPatient()
    {
        m_editor->start(filter, sample);
        addRule(u"PV1-3.1"_s, u"is not"_s, u"PSY"_s);
        QCOMPARE(verdicts({header + "PV1|||ICU\rPV1|||PSY\r", header + "PV1|||ICU\r"}), "-+");
    }

    void aRuleOfVersion15SaysWhatItReads()
    {
        const PropertyTree rule = ruleOf15(u"'OBX', 'OBX.5', 'OBX.5.1'"_s,
                                           u"value.indexOf('MRSA') >= 0"_s);
        m_editor->start(filter, sample,
                        [&](PropertyTree &tree) { insertSteps(tree, filter, {0}, {rule}); });
        const QByteArrayList inputs{header + "OBX|||||MRSA", header + "OBX|||||1^MRSA isolated"};
        QCOMPARE(m_editor->labels().front(), u"any OBX-5.1.1 contains \"MRSA\""_s);
        QCOMPARE(verdicts(inputs), "+-");
        m_editor->typeValues(u"MRS"_s);
        QCOMPARE(verdicts(inputs), "+-");
        m_editor->typeField(u"OBX-5"_s);
        QCOMPARE(verdicts(inputs), "++");
    }

    void aSavedRuleKeepsItsCodeAndShowsItsPosition()
    {
        for (const auto &[code, label] :
             {std::pair("XMLList(msg['OBX'][1])['OBX.2']['OBX.2.1'].toString()",
                        "OBX[2]-2.1 is \"ST\""),
              {"XMLList(msg['OBX'][0])['OBX.2']['OBX.2.1'].toString()", "OBX[1]-2.1 is \"ST\""},
              {"msg['OBX']['OBX.2']['OBX.2.1'].toString()",
               "OBX-2.1 is \"ST\" (unless it repeats)"}}) {
            PropertyTree rule = newStep(StepKind::RuleBuilder, StepPart::Filter);
            rule.set("field", code);
            rule.set("condition", "EQUALS");
            rule.set("values/string", "'NM'");
            m_editor->start(filter, sample,
                            [&](PropertyTree &tree) { insertSteps(tree, filter, {0}, {rule}); });
            m_editor->typeValues(u"ST"_s);
            QCOMPARE(m_editor->labels().front(), QLatin1String(label));
            QCOMPARE(stepElement(m_editor->document().tree(), filter, {0})->value("field"), code);
        }
    }

    void aRuleIsReadBackAfterOieHasJoinedItsLines()
    {
        FieldRule rule{{mapping::Format::Kind::Json},
                       {{{u"a'"_s}, {u"b"_s, 1}}, ConditionTest::ContainsNone}};
        rule.test.values = {u"'; }) && value.indexOf('"_s, u"f(1, ')')"_s, u"'*/  //'"_s};
        rule.test.letterCase = LetterCase::Ignored;
        rule.where = {{{{u"a'"_s}, {u"k"_s}}, ConditionTest::Less, {u"$('k')"_s}}};
        const std::optional<FieldRule> read = readFieldRule(
            fieldRuleCode(rule).replace(u'\n', u' '));
        QVERIFY(read && read->test == rule.test && read->where == rule.where);
        QVERIFY(!readFieldRule(fieldRuleCode(rule).replace(u"n++"_s, u"n += 2"_s)));
        rule.format = {.kind = mapping::Format::Kind::Csv, .hasHeader = true};
        QVERIFY(readFieldRule(fieldRuleCode(rule).replace(u'\n', u' ')) == rule);
    }

    void aDraggedCodeIsComparedWithItsValue()
    {
        m_editor->start(filter, sample);
        m_editor->dropOnEmptyArea(node(u"['OBX'][2]['OBX.2']"_s));
        QCOMPARE(m_editor->labels(), QStringList(u"any OBX-2 is \"ED\""_s));
        QCOMPARE(m_editor->picker<QLineEdit>("conditionSubject")->text(), u"OBX-2"_s);
    }

    void aDestinationSetFilterDecidesOnce()
    {
        m_editor->start(transformer, sample);
        m_editor->add(StepKind::DestinationSetFilter);
        m_editor->choose("step.behavior", 2);
        fillRule(u"OBX-8"_s, u"is not"_s, u"HH"_s);
        QCOMPARE(m_editor->labels().front(), u"Remove all if no OBX-8 is \"HH\""_s);
        QVERIFY2(result().contains(u"tested: N, HH"), qPrintable(result()));
        m_editor->add(StepKind::JavaScript);
        m_editor->setScript(
            u"msg['MSH']['MSH.3']['MSH.3.1'] = String(destinationSet.removeAll());"_s);
        QVERIFY(output().startsWith("MSH|^~\\&|true|"));
        QVERIFY(output(header + sodium).startsWith("MSH|^~\\&|false|"));
    }

    void rulesTestAllItemsOfOtherFormats()
    {
        const QByteArray ids = json("{'id':[{'k':'SS','v':9},{'k':'MR','v':1}]}");
        m_editor->start(filter, ids, withType(u"JSON"_s));
        addRule(u"id.v where id.k is MR"_s, u"is"_s, u"1"_s);
        QCOMPARE(m_editor->labels().front(), u"any $.id.v is \"1\" where $.id.k is \"MR\""_s);
        QCOMPARE(
            verdicts({ids, json("{'id':{'k':'MR','v':'1'}}"), json("{'id':[null,{'v':1}]}"), "{}"}),
            "++--");

        const QByteArray names =
            "<p xmlns='urn:x'><n use='a'><g>A</g></n><n use='b'><g>B</g></n></p>";
        m_editor->start(filter, names, withType(u"XML"_s));
        addRule(u"n/g where n/@use is b"_s, u"is"_s, u"B"_s);
        QCOMPARE(verdicts({names, "<p><n use='a'><g>B</g></n><n use='b'/></p>", "<p/>"}), "+--");

        m_editor->start(filter, "mrn,flag\n1,N\n2,HH\n", [](PropertyTree &tree) {
            withType(u"DELIMITED"_s)(tree);
            QVERIFY(setCsvHeader(tree, transformer, TemplateSide::Inbound, true));
        });
        addRule(u"flag"_s, u"is"_s, u"HH"_s);
        QCOMPARE(m_editor->labels().front(), u"any flag is \"HH\""_s);
        QCOMPARE(verdicts({"mrn,flag\n1,N\n2,HH\n", "Flag,mrn\nN,HH\n", "mrn\n1\n"}), "+-!");
    }

    void aCaretSeparatesComponentsUnlessItIsQuoted()
    {
        m_editor->start(transformer, sample);
        m_editor->typeRow(u"MSH-9"_s, u"ORU^R01"_s);
        QCOMPARE(cell(SourceColumn) + u'|' + result(), u"ORU^R01|ORU^R01"_s);
        m_editor->typeRow(u"MSH-6"_s, u"\"G^H\""_s);
        QCOMPARE(result(), u"G\\S\\H"_s);
        m_editor->typeRow(u"PV1-19"_s, u"7^^^GH&1.2.3&ISO^VN"_s);
        m_editor->typeRow(u"OBX[1]-6"_s, u"10^9/L"_s);
        QVERIFY(QApplication::activePopupWidget());
        m_editor->answer(0);
        const QByteArray sent = output();
        for (const char *part :
             {"|G\\S\\H|20260101||ORU^R01|", "|7^^^GH&1.2.3&ISO^VN\r", "|140|10\\S\\9/L|"})
            QVERIFY2(sent.contains(part), sent);
    }

    void aCaretInAJoinCanSeparateComponents()
    {
        m_editor->start(transformer, sample);
        for (const auto &[target, source, answer] :
             {std::tuple(u"PV1-3"_s, u"PV1-2 + \"^\" + MSH-3"_s, 0),
              std::tuple(u"PV1-6"_s, u"PV1-4 + \"^\" + MSH-3"_s, 0),
              std::tuple(u"PV1-7"_s, u"PV1-2 + \"^\" + MSH-3"_s, 1)}) {
            m_editor->typeRow(target, source);
            QVERIFY(QApplication::activePopupWidget());
            m_editor->answer(answer);
            QVERIFY2(cell(SourceColumn).endsWith(u" + MSH-3"), qPrintable(cell(SourceColumn)));
        }
        QVERIFY2(output().contains("PV1|1|I|I^A|||^A|I\\S\\A\r"), output());
    }

    void aMisspelledColumnIsOffered()
    {
        const FieldLookup lookup{{.kind = mapping::Format::Kind::Csv, .hasHeader = true},
                                 {{{u"row"_s}, {u"first"_s}}, {{u"row"_s}, {u"last"_s}}}};
        mapping::Assignment assignment;
        QVERIFY(!readSources(u"frist"_s, lookup, assignment));
        QCOMPARE(correctedField(u"frist"_s, lookup), u"first"_s);
        for (const QString &other : {u"first"_s, u"final"_s, u"\"frist\""_s})
            QVERIFY(!correctedField(other, lookup));
    }

    void textThatLooksLikeMoreIsRefused()
    {
        for (const QString &text : {u"A-${id}"_s, u"ER where PV1-2 is E"_s, u"Dr. PV1-7.2"_s,
                                    u"now"_s, u"null"_s, u"upper(a)"_s}) {
            m_editor->start(transformer, sample);
            m_editor->typeRow(u"PV1-18"_s, text);
            QCOMPARE(output(), sample);
            QVERIFY(m_editor->shows("stepsAnswer"));
            m_editor->steps().clearTarget();
            m_editor->typeRow(u"PV1-18"_s, quotedConstant(text));
            QVERIFY(output().contains('|' + text.toUtf8() + '\r'));
        }
    }

    void aTemplateSaysWhatIsANumber()
    {
        m_editor->start(transformer, sample);
        QApplication::clipboard()->setText(QString::fromUtf8(json("{'n': 15, 'text': '15'}")));
        for (QAction *action : m_editor->page().findChildren<QAction *>()) {
            if (action->text() == u"Paste" && action->objectName().isEmpty()
                && action->parent()->inherits("millrace::ui::TemplateCommands")) {
                action->trigger();
                break;
            }
        }
        auto *values = qobject_cast<QDialog *>(QApplication::activeModalWidget());
        QVERIFY(values && values->objectName() == u"templateValuesDialog");
        values->accept();
        StepsEditor::settle();
        m_editor->activate();
        QCOMPARE(output().simplified().replace(' ', ""), json("{'n':'','text':''}"));
        m_editor->typeRow(u"n"_s, u"PV1-1"_s);
        m_editor->typeRow(u"text"_s, u"PV1-1"_s);
        QCOMPARE(output().simplified().replace(' ', ""), json("{'n':1,'text':'1'}"));
    }

    void aSkippedRowShowsWhatItKeeps()
    {
        m_editor->start(transformer, sample);
        m_editor->typeRow(u"PV1-1"_s, u"ER"_s);
        m_editor->find<QAction>("steps.onlyIf")->trigger();
        m_editor->activate();
        fillCondition(u"PV1-2"_s, u"is"_s, u"E"_s);
        QCOMPARE(cell(ConversionColumn), u"Only if PV1-2 is \"E\""_s);
        QCOMPARE(result(), u"Skipped, keeps 1 (tested: I)"_s);
        QCOMPARE(output(), sample);
        QCOMPARE(output(header + "PV1|1|E\r"), header + "PV1|ER|E\r");
    }

    void aConditionTestsTheRowsOwnItem()
    {
        m_editor->start(transformer, sample);
        m_editor->typeRow(u"OBX-4"_s, u"high only if OBX-8 = HH"_s);
        m_editor->answer(0);
        m_editor->typeRow(u"PID-2"_s, u"PID-3.1 only if PID-3.5 = MR"_s);
        m_editor->answer(0);
        m_editor->typeRow(u"OBX"_s, u"Remove only if OBX-2 = ED"_s);
        m_editor->answer(0);
        QCOMPARE(result(), u"2 removed (tested: NM, NM, ED)"_s);
        m_editor->typeRow(u"PID-3"_s, u"remove"_s);
        clickConversion();
        m_editor->activate();
        fillCondition(u"PID-3.5"_s, u"is"_s, u"SS"_s);
        keepScreen("rows");
        QCOMPARE(output(),
                 header + "PID|1|1|1^^^^MR\rPV1|1|I\rOBR|1\r" + sodium
                     + "OBX|2|NM|K|high|7|||HH\r");
    }

    void aLoopHasTheSameEditor()
    {
        m_editor->start(transformer, sample);
        m_editor->typeRow(u"for each OBR/OBX"_s, {});
        m_editor->typeRow(u"OBX-4"_s, u"x"_s);
        StepPath loop = m_editor->steps().current();
        loop.pop_back();
        m_editor->steps().setCurrent(loop);
        clickConversion();
        m_editor->activate();
        fillCondition(u"OBX-8"_s, u"contains"_s, u"H"_s);
        QCOMPARE(cell(ConversionColumn), u"any OBX-8 contains \"H\""_s);
        m_editor->steps().setCurrent({loop[0], loop[1], 1});
        m_editor->add(StepKind::JavaScript);
        QCOMPARE(m_editor->drag(node(u"['OBX'][0]['OBX.8']"_s))->text(),
                 u"XMLList(inItem2['OBX.8'][0])['OBX.8.1'].toString()"_s);
        QCOMPARE(output(header + "OBR|1\rOBX|1|||||||N~H\rOBX|2\r"),
                 header + "OBR|1\rOBX|1|||x||||N~H\rOBX|2\r");
    }

    void aRepeatedSegmentOffersAPlainIterator()
    {
        m_editor->start(transformer, sample);
        m_editor->dropOnEmptyArea(node(u"['OBX'][1]['OBX.5']"_s));
        m_editor->answer(0);
        QCOMPARE(cell(SourceColumn), u"OBX-5[1].1"_s);
        QVERIFY(!m_editor->shows("step.mapping.problem"));
        QCOMPARE(m_editor->document().channel().source.transformer.steps.size(), 1u);
        QCOMPARE(m_editor->run({sample})
                     .front()
                     .channelMap.first()
                     .toText()
                     .remove(u' ')
                     .remove(u'"')
                     .remove(u'[')
                     .remove(u']'),
                 u"140,7,x"_s);

        // The empty part of the form is the largest empty area.
        QWidget *form = m_editor->find("step.mapping");
        while (!form->inherits("millrace::ui::StepForm"))
            form = form->parentWidget();
        m_editor->steps().setCurrent({0});
        QVERIFY(drop(form, form->rect().center(), *m_editor->drag(node(u"['PV1']['PV1.2']"_s)),
                     Qt::CopyAction));
        StepsEditor::settle();
        keepScreen("dragged");
        QCOMPARE(cell(SourceColumn), u"PV1-2"_s);
    }

    void aMeaningFollowsItsCode()
    {
        CodeTableEditor editor;
        editor.suggest({{u"A"_s, u"Ambiguous"_s}, {u"F"_s, u"Female"_s}});
        auto *table = editor.findChild<QTableWidget *>();
        table->item(0, 0)->setText(u"F"_s);
        QCOMPARE(table->item(0, 2)->text(), u"Female"_s);
    }
};

MILLRACE_GUI_TEST(TestConditions)

} // namespace tst_conditions

#include "tst_conditions.moc"
