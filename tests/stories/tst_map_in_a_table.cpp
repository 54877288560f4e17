// SPDX-License-Identifier: GPL-3.0-or-later
// Builds mappings with the mouse and keyboard in a window of 1280 by 720, and runs messages through
// them that differ from the sample. The count of actions starts on the Transformer page.
#include "engine/authoring/connector_types.h"
#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/mapping/table_problems.h"
#include "tests/stories/mapping_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/document/step_text.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/replace/searched_fields.h"
#include "ui/editor/steps/step_delegate.h"
#include "ui/editor/steps/step_list_pane.h"

#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QTableWidget>

namespace tst_map_in_a_table {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QByteArray labs = "mrn,last,dob,sex,test,value,units\n"
                        "1001,Sampleson,1944-02-11,female,GLU,5.4,mmol/L\n"
                        "1001,Sampleson,1944-02-11,female,NA,140,mmol/L\n"
                        "1001,Sampleson,1944-02-11,female,WBC,6.1,10^9/L\n";
const QByteArray resultHeader = "MSH|^~\\&|LAB|H|EHR|H|20260302||ORU^R01|1|P|2.5.1\r";
const QByteArray twoOrders = resultHeader
    + "PID|1||77||Doe^Jane\rOBR|1||A1|CHEM\rOBX|1|NM|GLU||5.4||||||F\rOBX|2|NM|NA||140||||||P\r"
      "OBR|2||B2|CBC\rOBX|1|NM|WBC||6.1||||||C\r";
const QByteArray admitHeader = "MSH|^~\\&|WARD|H|LAB|H|20260102||ADT^A01|1|P|2.5\r";

class TestMapInATable : public QObject
{
    Q_OBJECT

    void start(const QString &dataType, const QByteArray &sample,
               std::vector<PropertyTree> steps = {}, const QByteArray &outboundTemplate = {})
    {
        PropertyTree tree = *authoring::readElement(
            fillTemplate(channelTemplates().at(3), {u"Labs"_s, 0, {}}));
        setTransformerDataType(
            tree, {}, TemplateSide::Inbound,
            *std::ranges::find(authoring::dataTypes(), dataType, &DataTypeDescription::name));
        setMessageTemplate(tree, {}, TemplateSide::Inbound, sample);
        setMessageTemplate(tree, {}, TemplateSide::Outbound, outboundTemplate);
        insertSteps(tree, {}, {0}, std::move(steps));
        m_channel = savePreviewChannel(m_workspace->engine(), tree);
        openWindow();
    }
    void openWindow()
    {
        m_user.reset();
        m_user = std::make_unique<MappingUser>(m_workspace->engine());
        m_user->window()->navigateTo(targetAt(u"steps"_s, m_channel, {u"0"_s, u"transformer"_s}));
        QVERIFY(waitForIdle());
    }
    std::shared_ptr<ChannelDocument> document() const
    {
        return m_user->window()->documents().open(m_channel);
    }
    PreviewResult preview(const QByteArray &input) const
    {
        RawMessage message;
        message.content = input;
        return *await(m_workspace->engine().preview().preview(
            {{.channel = document()->channel(), .timeout = std::chrono::seconds(60)}, {message}}));
    }
    // Returns what the edited channel makes of `input`, without an MSH.
    QByteArrayList outputs(const QByteArray &input) const
    {
        const PreviewResult result = preview(input);
        if (!result.problems.empty())
            return {result.problems.front().sentence().toUtf8()};
        if (!result.errors.empty())
            return {result.errors.front().text.toUtf8()};
        QByteArrayList texts;
        for (const Message &one : result.outputs.at(0).messages) {
            QByteArray text = one.connectorMessages.at(0).encoded->data;
            texts
                << text.mid(text.startsWith("MSH") ? text.indexOf('\r') + 1 : 0).replace('"', '\'');
        }
        return texts;
    }
    QByteArray output(const QByteArray &input) const { return outputs(input).value(0); }
    QStringList problems() const
    {
        ChannelConfig channel = document()->channel();
        channel.document.set("exportData/metadata/userId", "1"); // Includes portability warnings.
        QStringList sentences;
        for (const ChannelProblem &problem :
             m_workspace->engine().channels().checkChannel(channel).result()) {
            if (!problem.is("no-destination"_code)) // These stories end at the source.
                sentences << problem.sentence();
        }
        return sentences;
    }
    QStringList markedOutput() const
    {
        const QString text = m_user->content();
        QStringList marked;
        for (const TextRange &range : m_user->see<ContentText>("previewText")->hits())
            marked << text.mid(range.start, range.end - range.start);
        return marked;
    }
    // Returns the last names of targets, and the first 20 characters of results, that do not fit.
    QStringList cutTexts(const QModelIndex &parent = {}) const
    {
        const QTreeView *view = m_user->table();
        QStringList cut;
        const auto check = [&](const QModelIndex &cell, const QString &text) {
            QStyleOptionViewItem option;
            option.initFrom(view);
            option.font = view->font();
            option.rect = view->visualRect(cell);
            option.rect.moveTop(0); // The table scrolls above the form.
            option.rect &= view->viewport()->rect();
            if (view->fontMetrics().horizontalAdvance(text + u'…')
                > StepDelegate::textRect(option, cell).width())
                cut << text;
        };
        for (int at = 0; at < view->model()->rowCount(parent); ++at) {
            const QModelIndex row = view->model()->index(at, 0, parent);
            if (row.data(TargetRole).isValid() && !row.data(LoopRole).toBool()) {
                check(row, row.data(TargetRole).toString().section(u'.', -1));
                const QModelIndex result = row.siblingAtColumn(ResultColumn);
                check(result, result.data().toString().left(20));
            }
            cut += cutTexts(row);
        }
        return cut;
    }
    bool typeTarget(const QString &text)
    {
        return m_user->counted(2, m_user->write("stepTarget", text + u'\n'));
    }
    bool press(int key, Qt::KeyboardModifiers modifiers = {})
    {
        m_user->press(key, modifiers);
        return m_user->counted(1, true);
    }
    bool undo() { return press(Qt::Key_Z, Qt::ControlModifier); }
    bool select(const QString &target)
    {
        return m_user->clickItem(m_user->table(), m_user->cellOf(target, SourceColumn));
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MappingUser> m_user;
    ChannelId m_channel;

private Q_SLOTS:
    void init() { m_workspace = std::make_unique<Workspace>(); }
    void cleanup()
    {
        m_user.reset();
        m_workspace.reset();
    }

    void csvToOru()
    {
        start(u"DELIMITED"_s, labs);
        MappingUser *user = m_user.get();
        QVERIFY(user->counted(2, user->chooseFromMenu("sampleType", {u"CSV with header"_s})));
        QVERIFY(
            user->counted(2, user->chooseFromMenu("outboundTake", {u"An HL7 v2 message type…"_s})));
        QVERIFY(user->confirm("hl7TypeDialog")); // ORU^R01 2.5.1
        QVERIFY(user->map(u"mrn"_s, u"PID.3"_s) && user->map(u"last"_s, u"PID.5"_s));
        QVERIFY(user->map(u"dob"_s, u"PID.7"_s) && user->map(u"sex"_s, u"PID.8"_s));
        QVERIFY(user->convert(u"PID-8"_s, u"Table of codes"_s));
        QApplication::clipboard()->setText(u"female\tF\nmale\tM\n"_s);
        QVERIFY(press(Qt::Key_V, Qt::ControlModifier));
        user->keepScreen("table-1-codes");
        QVERIFY(user->map(u"test"_s, u"OBX.3"_s));
        user->keepScreen("table-2-question");
        QCOMPARE(user->answerToEdit(), u"One OBX for each row"_s);
        QVERIFY(user->map(u"value"_s, u"OBX.5"_s) && user->map(u"units"_s, u"OBX.6"_s));
        QVERIFY(user->set(u"OBX.2"_s, u"NM"_s) && user->set(u"OBX.11"_s, u"F"_s));
        qInfo("%d actions", user->actions());
        QCOMPARE_LE(user->actions(), 30);

        const QStringList rows{
            u"MSH-10|Message ID||1"_s,           u"PID-3.1|mrn||1001"_s,
            u"PID-5.1|last||Sampleson"_s,        u"PID-7|dob|Date ISO → HL7|19440211"_s,
            u"PID-8|sex|Table, 2 codes|F"_s,     u"One OBX|for each row||3 segments"_s,
            u" OBX-1|Count from 1||1 · 2 · 3"_s, u" OBX-3.1|test||GLU · NA · WBC"_s,
            u" OBX-5|value||5.4 · 140 · 6.1"_s,  u" OBX-6.1|units||mmol/L · mmol/L · 10\\S\\9/L"_s,
            u" OBX-2|\"NM\"||NM · NM · NM"_s,    u" OBX-11|\"F\"||F · F · F"_s};
        QCOMPARE(user->tableRows().mid(1), rows);
        QCOMPARE(user->status(), u"OBR-4 Universal Service Identifier is required and empty"_s);
        QVERIFY(
            user->field(user->outbound(), u"OBR"_s).data(SampleTreeModel::MissingRole).toBool());
        QVERIFY(select(u"OBX-3.1"_s));
        QCOMPARE(markedOutput(), (QStringList{u"GLU"_s, u"NA"_s, u"WBC"_s}));
        QCOMPARE(user->inbound()->currentIndex().data(SampleTreeModel::NameRole).toString(),
                 u"test"_s);
        QCOMPARE(user->outbound()->currentIndex().data(SampleTreeModel::NameRole).toString(),
                 u"OBX.3.1"_s);
        user->keepScreen("table-3-csv");
        QCOMPARE(problems(), QStringList());
        QCOMPARE(output("units,value,test,sex,dob,last,mrn\n10^9/L,5|4,K,male,2001-12-31,O&B,7\n"),
                 "PID|||7||O\\T\\B||20011231|M\rOBR|\rOBX|1|NM|K||5\\F\\4|10\\S\\9/L|||||F\r");
        QCOMPARE(output(labs.left(labs.indexOf('\n') + 1)), "OBR|\r");

        // It opens as it was left, and the table of codes keeps its rows.
        QVERIFY(press(Qt::Key_S, Qt::ControlModifier));
        openWindow();
        user = m_user.get();
        QCOMPARE(user->tableRows().mid(1), rows);
        QVERIFY(select(u"PID-8"_s));
        QCOMPARE(user->see<QTableWidget>("codeTable")->item(1, 1)->text(), u"M"_s);
        QVERIFY(user->choose("rowUnconverted", u"Use this value"_s) && !document()->isModified());
        QVERIFY(user->enter(u"U\n"_s));
        // A click would lead to the form, whereas typing edits the cell.
        user->table()->setFocus();
        user->table()->setCurrentIndex(user->cellOf(u"One OBX"_s, ConversionColumn));
        QVERIFY(user->enter(u"test != NA, K\n"_s));
        QCOMPARE(output(QByteArray(labs).replace("female", "x")),
                 "PID|||1001||Sampleson||19440211|U\rOBR|\rOBX|1|NM|GLU||5.4|mmol/L|||||F\r"
                 "OBX|2|NM|WBC||6.1|10\\S\\9/L|||||F\r");
        QVERIFY(undo());
        QCOMPARE(user->table()->currentIndex().data(TargetRole).toString(), u"One OBX"_s);
        QVERIFY(undo() && !document()->isModified());
        QCOMPARE(user->table()->currentIndex().data(TargetRole).toString(), u"PID-8"_s);
        QVERIFY(user->set(u"PID.8"_s, u"U"_s));
        VERIFY_CONTAINS(user->question().value(0), u"(removes: Table of codes)"_s);
        QVERIFY(user->answer(u"Cancel"_s));
    }

    void csvOfThreePatients()
    {
        const QByteArray patients =
            "mrn,last name,dob\n1,Doe,1944-02-11\n2,Roe,1950-03-12\n3,Poe,1961-04-13\n";
        start(u"DELIMITED"_s, patients);
        MappingUser *user = m_user.get();
        QVERIFY(user->counted(2, user->chooseFromMenu("sampleType", {u"CSV with header"_s})));
        QVERIFY(
            user->counted(2, user->chooseFromMenu("outboundTake", {u"An HL7 v2 message type…"_s})));
        QVERIFY(user->confirm("hl7TypeDialog", u"ADT^A04"_s));
        QVERIFY(user->map(u"last name"_s, u"PID.5"_s));
        QCOMPARE(user->question().first(2),
                 (QStringList{u"One message for each row"_s,
                              u"Only the first: PID-5.1 ← first row: last name"_s}));
        QVERIFY(user->acceptDefault());
        QVERIFY(user->map(u"mrn"_s, u"PID.3"_s) && user->map(u"dob"_s, u"PID.7"_s));
        qInfo("%d actions", user->actions());
        user->keepScreen("table-6-patients");
        QCOMPARE(problems(), QStringList());
        QCOMPARE(outputs(patients + "4,O'Neil\n").join(),
                 "EVN|\rPID|||1||Doe||19440211\rPV1|\r"
                 "EVN|\rPID|||2||Roe||19500312\rPV1|\rEVN|\rPID|||3||Poe||19610413\rPV1|\r"
                 "EVN|\rPID|||4||O'Neil\rPV1|\r");

        const auto sources = [this](const QByteArray &file) {
            std::vector<ConnectorMessage> all;
            const PreviewResult result = preview(file);
            for (const Message &message : result.outputs.at(0).messages)
                all.push_back(message.connectorMessages.at(0));
            return all;
        };
        QCOMPARE(
            sources("\xEF\xBB\xBF\"MRN\",Last Name,dob,ward\n1,Doe,,W\n").at(0).warnings.size(), 0);
        VERIFY_CONTAINS(sources("last name,mrn,dob\nDoe,1\nRoe,2\n").at(1).warnings.value(0).text(),
                        u"moved: mrn, last name"_s);
        QVERIFY(
            sources("mrn,dob,last name\n1,,Doe\n").at(0).warnings.value(0).is("moved-column"_code));
        const ConnectorMessage renamed = sources("mrn,surname,dob\n1,Doe,\n").at(0);
        QVERIFY(renamed.warnings.value(0).is("changed-header"_code));
        QCOMPARE(renamed.status, MessageStatus::Transformed);
        const std::vector<ConnectorMessage> headless = sources("1,Doe\n2,Roe\n");
        QVERIFY(headless.at(0).status == MessageStatus::Error
                && headless[0].raw->data == "1,Doe\n");
        QVERIFY(headless.at(1).status != MessageStatus::Error);
        VERIFY_CONTAINS(sources("mrn;last name;dob\n1;Doe;1944-02-11\n").at(1).processingError,
                        u"another column delimiter: \";\""_s);
        const std::vector<ConnectorMessage> mixed = sources(
            "mrn,last name,dob\n1;Doe;\n2\n3,Poe\n");
        VERIFY_CONTAINS(mixed.at(0).processingError, u"one column instead of 3"_s);
        VERIFY_CONTAINS(mixed.at(1).processingError, u"one column instead of 3"_s);
        QCOMPARE(mixed.at(2).status, MessageStatus::Transformed);

        // Without the batch, the same setting makes the steps skip the header.
        QVERIFY(document()->edit({}, [](PropertyTree &tree) {
            tree.set("sourceConnector/properties/sourceConnectorProperties/processBatch", "false");
        }));
        VERIFY_CONTAINS(QString::fromUtf8(output("mrn,last_name,dob\n9,Loe,\n")),
                        u"PID|||9||Loe"_s);
    }

    void eachDraggedFieldGetsItsOwnVariable()
    {
        const QByteArray input = admitHeader
            + "PID|||1||Doe^Jane\rNK1|1|Kin^Al\rPV1||I|||||7^House\r";
        PropertyTree script = newStep(StepKind::JavaScript, StepPart::Transformer);
        script.set("script", "$c('patientNameGivenName', 'kept');");
        start(u"HL7V2"_s, input, {script});
        QTreeView *tree = m_user->inbound();
        for (const char *path :
             {"['PID.5.1']", "['PID.5.2']", "['NK1.2.1']", "['NK1.2.1']", "['PV1.7.2']"}) {
            const QModelIndex index = m_user->field(tree, QString::fromLatin1(path));
            QVERIFY2(index.isValid(), path);
            const std::unique_ptr<QMimeData> data(tree->model()->mimeData({index}));
            m_user->page()->findChild<StepListPane *>()->addForField(*draggedField(*data));
            QVERIFY(waitForIdle());
        }

        const ValueMap map =
            preview(input).outputs.at(0).messages.at(0).connectorMessages.at(0).channelMap;
        QStringList values;
        for (const QString &key : map.keys())
            values << map.value(key).toText();
        values.sort();
        QCOMPARE(values.join(u' '), u"Doe House Jane Kin Kin kept"_s);
        QCOMPARE(map.value(u"patientNameFamilyName"_s).toText(), u"Doe"_s);
        QCOMPARE(map.value(u"attendingDoctorFamilyName"_s).toText(), u"House"_s);
    }

    void editsTheMatchingItemInPlace()
    {
        const QByteArray input = admitHeader
            + "PID|||9^^^^SS~1^^^^MR\rOBR|1\rOBX|||A||a\rOBX|||B||b\r";
        start(u"HL7V2"_s, input);
        MappingUser *user = m_user.get();
        QVERIFY(typeTarget(u"PID-3.1"_s) && user->enter(u"\"0\" + PID-3.1\n"_s));
        QVERIFY(user->takeWhere(u"PID-3.5"_s, u"MR"_s));
        QCOMPARE(user->tableRows().value(0),
                 u"PID-3.1|\"0\" + PID-3.1 where PID-3.5 is \"MR\"||01"_s);
        QVERIFY(typeTarget(u"PID-3.1"_s)
                && user->enter(u"\"P\" + PID-3.1 where PID-3.5 is PI, if any\n"_s));
        VERIFY_CONTAINS(user->tableRows().value(1), u"|No match"_s);
        QVERIFY(typeTarget(u"OBX-6"_s) && user->enter(u"OBX-5 where OBX-3.1 is B\n"_s));
        const QByteArray matching = "PID|||9^^^^SS~01^^^^MR\rOBR|1\rOBX|||A||a\rOBX|||B||b|b\r";
        QCOMPARE(output(input), matching);

        QVERIFY(user->open(u"OBX-6"_s, TargetColumn) && user->enter(u"OBX[1]-6\n"_s));
        QVERIFY(output(input).endsWith("OBX|||A||a|b\rOBX|||B||b\r"));
        QVERIFY(mapping::checkTables(document()->tree()).empty());
    }

    void editsTheMatchingJsonItemInPlace()
    {
        const QByteArray input = R"({"id":[{"k":"A","v":"1"},{"k":"B","v":"2"}]})";
        start(u"JSON"_s, input);
        MappingUser *user = m_user.get();
        QVERIFY(typeTarget(u"id.v"_s) && user->enter(u"\"0\" + id.v where id.k is B\n"_s));
        QCOMPARE(output(input), "{'id':[{'k':'A','v':'1'},{'k':'B','v':'02'}]}");
        QVERIFY(user->open(u"$.id.v"_s, SourceColumn) && user->enter(u"\"x\"\n"_s));
        QCOMPARE(user->tableRows().value(0), u"$.id[0].v|\"x\"||x"_s);

        QVERIFY(user->open(u"$.id[0].v"_s, SourceColumn)
                && user->enter(u"id.v where id.k is B\n"_s));
        QCOMPARE(user->answerToEdit(), u"$.id.v ← $.id.v where $.id.k is \"B\""_s);
        QVERIFY(user->clickLink(u"Instead: $.id[0].v ← $.id.v where $.id.k is \"B\""_s));
        QCOMPARE(output(input), "{'id':[{'k':'A','v':'2'},{'k':'B','v':'2'}]}");
    }

    void twoIdentifiersStayApart()
    {
        const QByteArray admission = admitHeader + "PID|1||999^^^SSA^SS~1001^^^GH^MR|7^^^^MR|Doe\r";
        start(u"HL7V2"_s, admission, {}, admitHeader + "PID|1\r");
        MappingUser *user = m_user.get();
        const auto row = [user] { return user->tableRows().value(0); };
        QVERIFY(user->map(u"PID.3.1"_s, u"PID.19"_s) && user->question().isEmpty());
        VERIFY_CONTAINS(row(), u"PID-3.1 has 2"_s);
        QCOMPARE(user->cellOf(u"PID-19"_s, TargetColumn).data(NumberRole).toString(), u"1"_s);
        user->keepScreen("table-8-several");
        QVERIFY(user->takeWhere(u"PID-3.5"_s, u"MR"_s));
        user->keepScreen("table-9-where");
        QCOMPARE(row(), u"PID-19|PID-3.1 where PID-3.5 is \"MR\"||1001"_s);

        QVERIFY(user->open(u"PID-19"_s, SourceColumn)
                && user->enter(u"\"P/\" + PID-3.1 where PID-3.5 is MR, if any\n"_s));
        QVERIFY(user->convert(u"PID-19"_s, u"JavaScript…"_s));
        QApplication::clipboard()->setText(u".slice(1)"_s);
        QVERIFY(press(Qt::Key_V, Qt::ControlModifier));
        user->keepScreen("table-10-expression");
        QVERIFY(select(u"PID-19"_s) && waitForIdle());
        QCOMPARE(row(),
                 u"PID-19|\"P/\" + PID-3.1 where PID-3.5 is \"MR\", if any|value.slice(1)|/1001"_s);

        // A rule takes the same notation.
        QVERIFY(document()->edit({}, [](PropertyTree &tree) {
            insertSteps(tree, {0, StepPart::Filter}, {0},
                        {newStep(StepKind::RuleBuilder, StepPart::Filter)});
        }));
        user->window()->navigateTo(targetAt(u"steps"_s, m_channel, {u"0"_s, u"filter"_s, u"0"_s}));
        const auto accepts = [this](const QByteArray &input) {
            return preview(input).outputs.at(0).messages.at(0).connectorMessages.at(0).status
                == MessageStatus::Transformed;
        };
        for (const QString &field : {u"PID"_s, u"PID-3.1"_s}) {
            QVERIFY(waitForIdle() && user->write("conditionSubject", field + u" exists"_s)
                    && waitForIdle());
            QVERIFY(accepts(admission) && !accepts(admitHeader));
        }
        user->keepScreen("table-11-rule");

        // So do search and replace, which do not see the generated code.
        std::vector<FieldEdit> edits;
        for (const authoring::DocumentField &field : searchedFields(document()->tree())) {
            QVERIFY(!field.text.contains(u"MappingTable."));
            if (field.text.contains(u"PID-3"))
                edits.push_back({field, QString(field.text).replace(u"PID-3"_s, u"PID-4"_s)});
        }
        QCOMPARE(edits.size(), 3u);
        QVERIFY(document()->edit({}, [&](PropertyTree &tree) {
            QCOMPARE(applyFieldEdits(tree, edits), QStringList());
        }));
        QVERIFY(output(admission).endsWith("|/7\r") && !accepts(admitHeader + "PID|1||1\r"));

        QVERIFY(document()->edit({}, [](PropertyTree &tree) {
            PropertyTree &rule = *stepElement(tree, {0, StepPart::Filter}, {0});
            mapping::FieldRule compared = mapping::fieldRuleOf(rule).value();
            compared.test.test = ConditionTest::OneOf;
            compared.test.values = {u"'7^^^H'"_s};
            setFieldRule(rule, compared);
        }));
        QVERIFY(waitForIdle());
        user->keepScreen("table-12-rule-warning");
        QVERIFY(
            std::ranges::any_of(user->window()->findChildren<QLabel *>(), [](const QLabel *label) {
                return label->isVisible() && label->text().contains(u"PID-4.1 is one component");
            }));
    }

    void textResultsKeepAllTheirParts()
    {
        const QByteArray results = resultHeader
            + "OBR|1\rOBX|1|TX|1^Diagnosis||No evidence of~malignancy||||||F\rNTE|||a\rNTE|||b\r"
              "OBR|2\rOBX|2|CE|2^Culture||3092008^Staphylococcus aureus^SCT||||||F\r";
        start(u"HL7V2"_s, results);
        MappingUser *user = m_user.get();
        QVERIFY(user->counted(2, user->chooseFromMenu("outboundTake", {u"A FHIR R4 resource…"_s})));
        QVERIFY(user->confirm("fhirResourceDialog", u"Bundle"_s));
        QVERIFY(user->confirm("fhirResourceDialog", u"Observation"_s));
        const QString observation = u"['entry'][0]['resource']"_s;
        QVERIFY(user->map(u"OBX.3.2"_s, observation + u"['code']['text']"_s));
        QVERIFY(user->map(u"OBX.11"_s, observation + u"['status']"_s));
        QVERIFY(user->map(u"OBX.5"_s, observation + u"['valueString']"_s));
        QVERIFY(user->map(u"NTE.3"_s, observation + u"['note'][0]['text']"_s));
        qInfo("%d actions", user->actions());
        user->keepScreen("table-7-text");
        QCOMPARE(cutTexts(), QStringList());
        const QString bundle = QString::fromUtf8(output(results));
        VERIFY_CONTAINS(bundle,
                        uR"('No evidence of\nmalignancy','note':[{'text':'a'},{'text':'b'}])"_s);
        VERIFY_CONTAINS(bundle, u"'3092008^Staphylococcus aureus^SCT'"_s);
        VERIFY_CONTAINS(user->status(), u"Valid FHIR"_s);
    }

    void savingTakesWhatIsBeingTyped()
    {
        const QByteArray admit = admitHeader + "PID|1||7||Doe||19440211\r";
        start(u"HL7V2"_s, admit);
        QVERIFY(m_user->write("stepTarget", u"PID-8"_s) && press(Qt::Key_Tab));
        QVERIFY(m_user->enter(u"U"_s));
        QVERIFY(press(Qt::Key_S, Qt::ControlModifier) && waitForIdle());
        QVERIFY(!document()->isModified());
        QCOMPARE(output(admit), "PID|1||7||Doe||19440211|U\r");
        QVERIFY(select(u"PID-8"_s) && m_user->enter(u"F"_s));
        QVERIFY(press(Qt::Key_S, Qt::ControlModifier) && waitForIdle());
        QVERIFY(!document()->isModified());
        QCOMPARE(output(admit), "PID|1||7||Doe||19440211|F\r");
    }

    void aQuestionAboutANewRowComesFirst_data()
    {
        QTest::addColumn<QKeySequence>("keys");
        for (const char *keys : {"Ctrl+Alt+P", "Ctrl+S", "Ctrl+W", ""})
            QTest::newRow(*keys ? keys : "another transformer")
                << QKeySequence(QLatin1String(keys));
    }
    void aQuestionAboutANewRowComesFirst()
    {
        QFETCH(QKeySequence, keys);
        start(u"HL7V2"_s, twoOrders);
        QVERIFY(typeTarget(u"PID-8"_s) && m_user->enter(u"U\n"_s));
        const NavigationTarget place = m_user->page()->location();
        QVERIFY(typeTarget(u"OBX[1]-6"_s) && m_user->enter(u"10^9"_s));
        for (const bool cancels : {true, false}) {
            if (keys.isEmpty())
                m_user->window()->navigateTo(
                    targetAt(u"steps"_s, m_channel, {u"1"_s, u"transformer"_s}));
            else
                press(keys[0].key(), keys[0].keyboardModifiers());
            QVERIFY(waitForIdle() && !m_user->question().isEmpty());
            QVERIFY(document()->isModified() && m_user->page()->location() == place);
            if (cancels) {
                QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Escape);
                QVERIFY(m_user->activate() && waitForIdle());
            }
        }
        QVERIFY(m_user->answer(u"It is part of the text"_s));
        QCOMPARE(output(twoOrders).count("|10\\S\\9|"), 1);
    }

    void questionsRespectWhatIsTyped()
    {
        start(u"HL7V2"_s, twoOrders);
        QVERIFY(typeTarget(u"PID-9[1].1"_s) && m_user->enter(u"X\n"_s));
        QCOMPARE(m_user->question(), QStringList());

        QVERIFY(m_user->enter(u"OBX[1]-6\n10^9\n"_s) && !m_user->question().isEmpty());
        QTest::keyClicks(QApplication::activePopupWidget(), u"PID-8\tU\r"_s);
        QVERIFY(m_user->answer(m_user->question().value(0)));
        QVERIFY(output(twoOrders).contains("|U|X"));
    }

    void changesEverySegmentAndInventsNone()
    {
        start(u"HL7V2"_s, admitHeader + "PID|1\rOBR|1|a\rOBX|1\rNTE|1||x\r");
        QVERIFY(typeTarget(u"NTE-3"_s) && m_user->enter(u"\"-\"\n"_s));
        QCOMPARE(m_user->answerToEdit(), u"Every NTE-3 ← \"-\""_s);
        QVERIFY(typeTarget(u"MRG-1.1"_s) && m_user->enter(u"\"GH\" + MRG-1.1\n"_s));
        QVERIFY(typeTarget(u"every OBX-2"_s) && m_user->enter(u"OBR-2.1 only if OBX-1 = 1\n"_s));
        QVERIFY(typeTarget(u"every NTE-1"_s) && m_user->enter(u"#\n"_s));
        m_user->keepScreen("table-every-segment");
        QCOMPARE(m_user->tableRows().size(), 4);
        QVERIFY(m_user->tableRows().value(0).startsWith(u"every NTE-3|\"-\"||-"));
        VERIFY_CONTAINS(m_user->tableRows().value(1), u"||0 segments"_s);
        QVERIFY(m_user->tableRows().value(2).endsWith(u"|a (tested: 1)"));
        QCOMPARE(
            output(
                admitHeader
                + "PID|1\rNTE|7||p\rOBR|1|a\rNTE|7||o\rNTE|7||o\rOBX|1\rOBX|2\rOBR|2|b\rOBX|1\r"),
            "PID|1\rNTE|1||-\rOBR|1|a\rNTE|1||-\rNTE|2||-\rOBX|1|a\rOBX|2\rOBR|2|b\rOBX|1|b\r");
        QCOMPARE(output(admitHeader + "PID|1\rMRG|7~8\r"), "PID|1\rMRG|GH7~GH8\r");
        QCOMPARE(problems(), QStringList());
    }

    void aTypedLoopReachesEverySegment()
    {
        start(u"HL7V2"_s, admitHeader + "PID|1\rOBR|1|a\rOBX|1|||s\rNTE|1||x\r");
        QVERIFY(typeTarget(u"for each OBX"_s));
        QVERIFY(typeTarget(u"OBX-2"_s) && m_user->enter(u"OBR-2.1\n"_s));
        QVERIFY(m_user->map(u"OBX.1"_s, u"OBX.4"_s, m_user->inbound()));
        QCOMPARE(m_user->question(), QStringList());
        QCOMPARE(m_user->tableRows().size(), 3);
        QCOMPARE(output(admitHeader + "PID|1\rOBX|1|x\rOBR|1|a\rOBX|2\rOBR|2|b\rOBX|3\r"),
                 "PID|1\rOBX|1|x||1\rOBR|1|a\rOBX|2|a||2\rOBR|2|b\rOBX|3|b||3\r");
    }

    void aClaimReadsItsOwnPatient()
    {
        const QByteArray claims =
            "ST*835*1~CLP*a~NM1*82*1*Doc~NM1*QC*1*Doe~CLP*b~NM1*QC*1*Roe~SE*4*1~";
        start(u"EDI/X12"_s, claims);
        QVERIFY(m_user->chooseFromMenu("outboundType", {u"XML"_s}));
        QVERIFY(document()->edit({}, [](PropertyTree &tree) {
            setMessageTemplate(tree, {}, TemplateSide::Outbound,
                               "<a><claim><id/><name/></claim></a>");
        }));
        QVERIFY(m_user->map(u"['CLP.01.1']"_s, u"id"_s));
        QCOMPARE(m_user->answerToEdit(), u"One /*/claim for each CLP"_s);
        QVERIFY(typeTarget(u"/*/claim[1]/name"_s) && m_user->enter(u"NM1-3 where NM1-1 is QC\n"_s));
        QCOMPARE(m_user->question(), QStringList());
        VERIFY_CONTAINS(m_user->tableRows().value(2), u"|Doe · Roe"_s);
    }

    void aSwapGetsAHint()
    {
        start(u"HL7V2"_s, admitHeader + "PID|1\r");
        QVERIFY(typeTarget(u"MSH-3"_s) && m_user->enter(u"MSH-5\n"_s));
        QVERIFY(typeTarget(u"MSH-5"_s) && m_user->enter(u"MSH-3\n"_s));
        m_user->keepScreen("table-swap");
        QVERIFY(!m_user->tableRows().value(0).contains(u"To swap"));
        VERIFY_CONTAINS(m_user->tableRows().value(1), u"To swap two fields"_s);
    }

    void aMapperTakesFieldsAndQuotesText()
    {
        start(u"HL7V2"_s, twoOrders, {newStep(StepKind::Mapper, StepPart::Transformer)});
        m_user->window()->navigateTo(
            targetAt(u"steps"_s, m_channel, {u"0"_s, u"transformer"_s, u"0"_s}));
        QVERIFY(m_user->write("step.variable", u"mrn"_s)
                && m_user->write("step.mapping", u"PID-3.1"_s));
        QVERIFY(m_user->write("step.defaultValue", u"no value"_s)
                && m_user->click("step.variable"));
        QVERIFY(m_user->see("step.defaultValue.problem"));
        QVERIFY(m_user->write("step.defaultValue", u"'no value'"_s));

        const PropertyTree &step = *stepElement(document()->tree(), {}, {0});
        VERIFY_CONTAINS(step.string("mapping"), u"['PID.3.1']"_s);
        QCOMPARE(step.value("defaultValue"), "'no value'");
    }

    void proposesTheDateFormatOfTheSample()
    {
        start(u"HL7V2"_s, admitHeader + "PID|11.02.1944\r");
        QVERIFY(typeTarget(u"PID-8"_s) && m_user->enter(u"PID-1\n"_s));
        QVERIFY(m_user->convert(u"PID-8"_s, u"Date"_s));
        QCOMPARE(m_user->see<QComboBox>("dateFrom")->currentText(), u"d.M.yyyy"_s);
    }

    void leavingTakesACellAndWaitsForARefusedRow()
    {
        const QByteArray admit = admitHeader + "PID|1||7||Doe||19440211\r";
        start(u"HL7V2"_s, admit);
        QVERIFY(typeTarget(u"PID-8"_s) && m_user->enter(u"U\n"_s));
        QVERIFY(typeTarget(u"PID-2"_s) && m_user->enter(u"PID5.1"_s));
        QVERIFY(press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier) && waitForIdle()
                && document()->isModified());
        VERIFY_CONTAINS(m_user->answerToEdit(), u"not an inbound field"_s);
        QVERIFY(press(Qt::Key_Escape) && select(u"PID-8"_s) && m_user->enter(u"F"_s));
        m_user->window()->navigateTo(targetAt(u"steps"_s, m_channel, {u"1"_s, u"transformer"_s}));
        QVERIFY(waitForIdle());
        QCOMPARE(output(admit), "PID|1||7||Doe||19440211|F\r");
    }

    void typingLeavesNoUnfinishedRow()
    {
        start(u"HL7V2"_s, admitHeader + "PID|1||7||Doe||19440211\r");
        MappingUser *user = m_user.get();
        QVERIFY(typeTarget(u"PID-7"_s) && press(Qt::Key_Return) && press(Qt::Key_Escape));
        QVERIFY(typeTarget(u"PID-8"_s) && user->enter(u"PID5.1\n"_s));
        VERIFY_CONTAINS(user->answerToEdit(), u"not an inbound field"_s);
        QVERIFY(press(Qt::Key_Escape) && !document()->isModified());
        QVERIFY(typeTarget(u"PID-4"_s) && user->enter(u"PID-5\n"_s));
        QVERIFY(user->enter(u"PID-8\nU\n"_s));
        QCOMPARE(output(admitHeader + "PID|1||7||Doe^J~Roe||19440211\r"),
                 "PID|1||7|Doe^J~Roe|Doe^J~Roe||19440211|U\r");
        QCOMPARE(document()->channel().source.transformer.steps.size(), 2u); // No functions.
        QVERIFY(user->enter(u"PID-3.1\n\"X\" + PID-3.1\n"_s));
        QCOMPARE(output(admitHeader + "PID|||1^a~2^b\r"), "PID|||X1^a~X2^b|||||U\r");
    }

    void twoOrdersToABundle()
    {
        start(u"HL7V2"_s, twoOrders);
        MappingUser *user = m_user.get();
        QVERIFY(user->counted(2, user->chooseFromMenu("outboundTake", {u"A FHIR R4 resource…"_s})));
        QVERIFY(user->confirm("fhirResourceDialog", u"Bundle"_s));
        QVERIFY(user->confirm("fhirResourceDialog", u"Observation"_s));
        const QString observation = u"['entry'][0]['resource']"_s;
        QVERIFY(
            user->map(u"['OBX'][1]['OBX.3']['OBX.3.1']"_s, observation + u"['code']['text']"_s));
        QCOMPARE(user->answerToEdit(), u"For each OBR, one $.entry for each OBX"_s);
        QVERIFY(user->map(u"OBX.11"_s, observation + u"['status']"_s));
        QVERIFY(user->map(u"OBX.5"_s, observation + u"['valueQuantity']['value']"_s));
        QVERIFY(user->map(u"['OBR'][1]['OBR.3']['OBR.3.1']"_s,
                          observation + u"['identifier'][0]['value']"_s));
        qInfo("%d actions", user->actions());
        VERIFY_CONTAINS(user->status(), u"Valid FHIR"_s);
        user->keepScreen("table-4-bundle");
        QCOMPARE(listedStepCount(document()->channel().source.transformer), 8u);
        QVERIFY(user->inbound() && user->outbound()
                && user->cellOf(u"valueQuantity.value"_s, SourceColumn).isValid());
        QCOMPARE(cutTexts(), QStringList());
        const auto entry = [](const char *code, const char *status, const char *value,
                              const char *order) {
            return u"{'resource':{'resourceType':'Observation','code':{'text':'%1'},'status':'%2',"
                   "'valueQuantity':{'value':%3},'identifier':[{'value':'%4'}]}}"_s
                       .arg(QLatin1String(code), QLatin1String(status), QLatin1String(value),
                            QLatin1String(order))
                       .toUtf8();
        };
        // Leaves out the URL of each entry, if all have one.
        const auto withUrls = [this](const QByteArray &input) {
            static const QRegularExpression url(u",'fullUrl':'urn:uuid:[0-9a-f-]{36}'"_s);
            QString text = QString::fromUtf8(output(input));
            return text.count(url) == text.count(u"'resource':"_s) ? text.remove(url).toUtf8()
                                                                   : text.toUtf8() + " lacks a URL";
        };
        const QByteArray bundle = "{'resourceType':'Bundle','type':'collection'";
        const QByteArray observations = entry("GLU", "final", "5.4", "A1") + ','
            + entry("NA", "preliminary", "140", "A1") + ','
            + entry("WBC", "corrected", "6.1", "B2");
        QCOMPARE(withUrls(twoOrders), bundle + ",'entry':[" + observations + "]}");
        QCOMPARE(output(resultHeader + "OBR|1||A1\r"), bundle + '}');
        QCOMPARE(problems(), QStringList());

        MetaDataId sender = 0;
        QVERIFY(document()->edit({}, [&sender](PropertyTree &tree) {
            sender = addDestination(tree, u"Server"_s,
                                    *findConnectorType(authoring::connectorTypes(),
                                                       u"HTTP Sender"_s,
                                                       ConnectorMode::Destination));
        }));
        QCOMPARE(document()->channel().connector(sender)->properties.value("contentType"),
                 "application/fhir+json");
        document()->undoStack()->undo();

        // A resource that is added later is not one of the loop's, and outlasts the loop.
        QVERIFY(user->chooseFromMenu("outboundType",
                                     {u"Template"_s, u"Add a resource to the Bundle…"_s}));
        QVERIFY(user->confirm("fhirResourceDialog")); // Patient
        QVERIFY(user->set(u"['entry'][1]['resource']['active']"_s, u"true"_s));
        const QByteArray patient = "{'resource':{'resourceType':'Patient','active':true}}";
        QCOMPARE(withUrls(twoOrders), bundle + ",'entry':[" + patient + ',' + observations + "]}");
        QVERIFY(select(u"Loop"_s) && press(Qt::Key_Delete));
        const QString left = QString::fromUtf8(
            bundle + ",'entry':[{'resource':{'resourceType':'Observation'}}," + patient.chopped(1));
        VERIFY_CONTAINS(QString::fromUtf8(output(twoOrders)), QString(left + u",'fullUrl':"_s));
    }

    void threeChangesInPlace()
    {
        start(u"HL7V2"_s,
              admitHeader + "EVN||20260102\rPID|1||7^^^H~8^^^G||Doe^Jane" + QByteArray(14, '|')
                  + "123-45\rPV1|1|I\r");
        MappingUser *user = m_user.get();
        QVERIFY(typeTarget(u"MSH-5.1"_s) && user->enter(u"R&D\n"_s));
        QVERIFY(user->map(u"['PID.3'][0]"_s, u"PID.4"_s, user->inbound()));
        QVERIFY(typeTarget(u"pid-19"_s) && user->enter(u"\"\"\n"_s));
        qInfo("%d actions", user->actions());
        QCOMPARE_LE(user->actions(), 10);
        user->keepScreen("table-5-in-place");
        QCOMPARE(user->tableRows().value(0), u"MSH-5.1|\"R&D\"||R\\T\\D"_s);
        VERIFY_CONTAINS(user->content(), u"|R\\T\\D|"_s);
        QCOMPARE(output(admitHeader + "PID|1||a^b~c~d" + QByteArray(16, '|') + "9|x\rZPI|1\r"),
                 "PID|1||a^b~c~d|a^b~c~d" + QByteArray(15, '|') + "|x\rZPI|1\r");
        QCOMPARE(output(admitHeader + "PID|1\r"), "PID|1\r");
        QCOMPARE(problems(), QStringList());

        // The target of an existing row leads to that row, and a drag onto it asks.
        QVERIFY(typeTarget(u"MSH-5.1"_s) && user->enter(u"PID-5.2 + \" \" + PID-5.1\n"_s));
        QCOMPARE(user->tableRows().value(0), u"MSH-5.1|PID-5.2 + \" \" + PID-5.1||Jane Doe"_s);
        QVERIFY(user->map(u"PV1.2"_s, u"MSH.5"_s, user->inbound()));
        QCOMPARE(user->question().value(0), u"MSH-5 ← PV1-2 (overwrites a mapping)"_s);
        QVERIFY(user->answer(u"Cancel"_s));
        QCOMPARE(user->tableRows().size(), 3);
        QVERIFY(typeTarget(u"PID-x"_s));
        VERIFY_CONTAINS(user->answerToEdit(), u"not a field"_s);
        QVERIFY(select(u"PID-19"_s));
        for (int step = 0; step < 5; ++step)
            QVERIFY(undo());
        QVERIFY(!document()->isModified());
    }

    void stepsFromOieStayUntilTheyAreEdited()
    {
        const auto builder = [](const char *target, const char *source) {
            PropertyTree step = newStep(StepKind::MessageBuilder, StepPart::Transformer);
            step.set("messageSegment", target);
            step.set("mapping", source);
            return step;
        };
        start(
            u"HL7V2"_s, admitHeader + "PID|1||7||Doe\rAL1|||a\rAL1|||b\r",
            {builder("tmp['PID']['PID.3']['PID.3.1']", "msg['PID']['PID.3']['PID.3.1'].toString()"),
             builder("tmp['PID']['PID.5']['PID.5.1']",
                     "msg['PID']['PID.5']['PID.5.1'].toString()")},
            admitHeader + "PID|||||\rAL1|||\rGT1|1\r");
        MappingUser *user = m_user.get();
        const auto stepText = [this](int row) {
            PropertyTree step = *stepElement(document()->tree(), {}, {row});
            step.set("sequenceNumber", {});
            return writeProperties(step);
        };
        const QByteArray first = stepText(0);
        QCOMPARE(user->tableRows(),
                 (QStringList{u"PID-3.1|PID-3.1||7"_s, u"PID-5.1|PID-5.1||Doe"_s}));
        QVERIFY(user->open(u"PID-5.1"_s, SourceColumn) && press(Qt::Key_Return));
        QVERIFY(user->see("step.mapping") && !document()->isModified());
        QVERIFY(user->convert(u"PID-5.1"_s, u"Upper case"_s));
        QVERIFY(!user->find("step.mapping"));
        QVERIFY(typeTarget(u"AL1 for each AL1"_s) && user->map(u"AL1.3"_s, u"AL1.3"_s));
        QCOMPARE(output(admitHeader + "PID|||8||Roe\rAL1|||x^y\rAL1|||z\r"),
                 "PID|||8||ROE\rAL1|1||x^y\rAL1|2||z\rGT1|1\r");

        // A row leaves and enters the loop by keyboard, and never passes a hidden step.
        QVERIFY(select(u"AL1-3"_s) && press(Qt::Key_Down, Qt::AltModifier));
        QCOMPARE(user->tableRows().last().section(u'|', 0, 1), u"AL1-3|AL1-3"_s);
        QVERIFY(press(Qt::Key_Up, Qt::AltModifier) && press(Qt::Key_Up, Qt::AltModifier));
        QCOMPARE(user->tableRows().value(3), u" AL1-3|AL1-3|Whole field|Copied"_s);
        QVERIFY(press(Qt::Key_C, Qt::ControlModifier) && select(u"PID-3.1"_s)
                && press(Qt::Key_V, Qt::ControlModifier));
        VERIFY_CONTAINS(user->answerToEdit(), u"item of a loop"_s);
        QVERIFY(press(Qt::Key_Up, Qt::AltModifier));
        QCOMPARE(stepText(1), first);
        QVERIFY(select(u"One AL1"_s) && press(Qt::Key_C, Qt::ControlModifier) && select(u"AL1-3"_s)
                && press(Qt::Key_V, Qt::ControlModifier));
        VERIFY_CONTAINS(user->answerToEdit(), u"item of a loop"_s);

        // Without the generated rows, nothing of them stays.
        for (const QString &target : {u"One AL1"_s, u"PID-5.1"_s})
            QVERIFY(select(target) && press(Qt::Key_Delete));
        QCOMPARE(document()->channel().source.transformer.steps.size(), 1u);
        QCOMPARE(stepText(0), first);
    }

    void editsKeepOtherItems()
    {
        const QByteArray results = resultHeader + "OBX|1||a\rOBX|2||b\rOBX|3||c\r";
        start(u"HL7V2"_s, results, {}, resultHeader + "OBX||A\rOBX||B\rOBX||C\r");
        MappingUser *user = m_user.get();
        QVERIFY(typeTarget(u"OBX[3]-4"_s) && user->enter(u"x\n"_s));
        QVERIFY(typeTarget(u"OBX for each OBX"_s));
        const QByteArray expected = "OBX||B\rOBX||C||x\rOBX|1|A\rOBX|2|A\rOBX|3|A\r";
        QCOMPARE(output(results), expected);

        // The row passes the loop, and keeps its item on the clipboard.
        QVERIFY(select(u"OBX[2]-4"_s) && press(Qt::Key_Down, Qt::AltModifier));
        QVERIFY(user->tableRows().last().startsWith(u"OBX[2]-4|"));
        QVERIFY(press(Qt::Key_Up, Qt::AltModifier));
        QVERIFY(user->tableRows().first().startsWith(u"OBX[2]-4|"));
        QVERIFY(press(Qt::Key_X, Qt::ControlModifier) && press(Qt::Key_V, Qt::ControlModifier));
        QCOMPARE(output(results), expected);

        for (const QString &target : {u"OBX[2]\n"_s, u"obx\n"_s}) {
            QVERIFY(user->open(u"One OBX"_s, TargetColumn) && user->enter(target));
            QCOMPARE(output(results), "OBX||A\rOBX||C||x\rOBX|1|B\rOBX|2|B\rOBX|3|B\r");
        }

        // A field that is dragged into the text of a step in the loop reads the current item.
        QVERIFY(select(u"OBX-1"_s));
        const std::unique_ptr<QMimeData> dragged(
            user->inbound()->model()->mimeData({user->field(user->inbound(), u"['OBX.3.1']"_s)}));
        VERIFY_CONTAINS(dragged->text(), u"inItem1['OBX.3']['OBX.3.1']"_s);
    }

    void editsKeepWhatStepsFromOieDo()
    {
        PropertyTree builder = newStep(StepKind::MessageBuilder, StepPart::Transformer);
        builder.set("messageSegment", "tmp['OBX'][1]['OBX.3']['OBX.3.1']");
        builder.set("mapping", "'x'");
        PropertyTree mapper = newStep(StepKind::Mapper, StepPart::Transformer);
        mapper.set("variable", "v");
        mapper.set("mapping", "JSON.parse('{}')");
        start(u"HL7V2"_s, twoOrders, {builder, mapper}, resultHeader + "OBX|1\rOBX|2\rOBX|3\r");
        MappingUser *user = m_user.get();
        QVERIFY(user->open(u"${v}"_s, SourceColumn) && user->enter(u"=[1]\n"_s));
        QVERIFY(!document()->isModified());
        QVERIFY(user->answer(u"Store the value as text, even if it is a number or an object"_s));
        QVERIFY(document()->isModified() && select(u"${v}"_s) && undo());
        QVERIFY(typeTarget(u"OBX for each OBR"_s));
        VERIFY_CONTAINS(user->answerToEdit(), u"uses OBX[1] of tmp"_s);
        QVERIFY(!document()->isModified());
    }

    void treesOpenOnWhatIsMapped()
    {
        start(u"HL7V2"_s, twoOrders);
        MappingUser *user = m_user.get();
        QVERIFY(!user->inbound()->isExpanded(user->field(user->inbound(), u"MSH"_s)));
        QVERIFY(!user->field(user->inbound(), u"PID.19"_s).isValid());
        QVERIFY(user->write("sampleFilter", u"PID-19"_s) && waitForIdle());
        QVERIFY(user->field(user->inbound(), u"PID.19"_s).isValid());
        QVERIFY(user->write("sampleFilter", u"OBR"_s) && waitForIdle());
        const auto height = [user](const QString &name) {
            return user->inbound()->visualRect(user->field(user->inbound(), name)).height();
        };
        QCOMPARE(height(u"OBR.22"_s), height(u"OBR.1"_s)); // Its long name is shortened.

        QVERIFY(user->chooseFromMenu("outboundTake", {u"A FHIR R4 resource…"_s}));
        QVERIFY(user->confirm("fhirResourceDialog", u"Bundle"_s));
        QVERIFY(user->confirm("fhirResourceDialog", u"Observation"_s));
        const int before = user->actions();
        QVERIFY(user->field(user->outbound(), u"['entry'][0]['resource']['status']"_s).isValid());
        QCOMPARE(user->actions(), before); // Nothing had to be expanded.
        QVERIFY(!user->outbound()->isExpanded(user->field(user->outbound(), u"signature"_s)));
        QVERIFY(user->write("outboundFilter", u"code.text"_s) && waitForIdle());
        QVERIFY(user->field(user->outbound(), u"['resource']['code']['text']"_s).isValid());
        QVERIFY(!user->field(user->outbound(), u"['resource']['status']"_s).isValid());
    }

    void mapsX12AndXml()
    {
        start(u"EDI/X12"_s, "ST*270*1~NM1*IL*1*Doe~NM1*PR*2*A&B~SE*4*1~");
        QCOMPARE(m_user->content().trimmed().count(u'\n'), 3);
        QVERIFY(m_user->chooseFromMenu("outboundType", {u"XML"_s}));
        QVERIFY(document()->edit({}, [](PropertyTree &tree) {
            setMessageTemplate(tree, {}, TemplateSide::Outbound,
                               "<a><id/><party><name/></party><end/></a>");
        }));
        QVERIFY(m_user->map(u"['NM1.03.1']"_s, u"name"_s));
        QCOMPARE(m_user->answerToEdit(), u"One /*/party for each NM1"_s);
        QVERIFY(m_user->map(u"['ST.02.1']"_s, u"id"_s));
        QVERIFY(select(u"name"_s));
        QCOMPARE(markedOutput().size(), 2);
        QCOMPARE(output("ST*270*9~NM1***x<y~NM1***z~SE*4~").simplified().replace("> <", "><"),
                 "<a><id>9</id><party><name>x&lt;y</name></party><party><name>z</name></party><end/"
                 "></a>");
    }

    void theLatestMessageIsTheSample()
    {
        start(u"HL7V2"_s, admitHeader + "PID|1||7\r");
        m_user.reset();
        Engine &engine = m_workspace->engine();
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, m_channel)));
        for (const QByteArray &content : {admitHeader, twoOrders}) {
            RawMessage message;
            message.content = content;
            QVERIFY(await(engine.messages().send(m_channel, message)));
        }
        QVERIFY(await(engine.deployment().apply(ChannelAction::Undeploy, m_channel)));
        openWindow();
        QCOMPARE(m_user->see<QAbstractButton>("previewSample")->text(), u"Message 2"_s);
        QVERIFY(m_user->field(m_user->inbound(), u"OBR"_s).isValid());
        QVERIFY(typeTarget(u"PID-8"_s) && m_user->enter(u"U\n"_s));
        QCOMPARE(document()->channel().source.transformer.inboundTemplate,
                 admitHeader + "PID|1||7\r");
        QVERIFY(!writeProperties(document()->tree()).contains("Jane"));
    }
};

MILLRACE_GUI_TEST(TestMapInATable)

} // namespace tst_map_in_a_table

#include "tst_map_in_a_table.moc"
