// SPDX-License-Identifier: GPL-3.0-or-later
// Tests how typed targets and sources are read.
#include "tests/support/test_main.h"
#include "tests/ui/editor/steps/steps_fixture.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/widgets/link_button.h"

namespace tst_typed_rows {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr StepList transformer{0, StepPart::Transformer};
const QByteArray header = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\r";
const QByteArray sample = header + "PID|1||9^^^^MR||Doe^Jane||19700101\rPV1|1|I\rOBX|1|NM|K||7\r";

class TestTypedRows : public QObject
{
    Q_OBJECT

    void start(const QString &inboundType, const QByteArray &input, const QString &outboundType,
               const QByteArray &outboundTemplate)
    {
        m_editor->start(transformer, input, [&](PropertyTree &tree) {
            for (const auto &[side, name] : {std::pair(TemplateSide::Inbound, inboundType),
                                             std::pair(TemplateSide::Outbound, outboundType)}) {
                setTransformerDataType(
                    tree, transformer, side,
                    *std::ranges::find(authoring::dataTypes(), name, &DataTypeDescription::name));
            }
            setMessageTemplate(tree, transformer, TemplateSide::Outbound, outboundTemplate);
        });
    }
    QByteArray output(const QByteArray &input) const
    {
        return m_editor->run({input}).front().encoded.value_or(Content()).data.replace('"', '\'');
    }
    // Closes the menu that is open, and returns its entries.
    QString takeMenu() const
    {
        QStringList texts;
        if (QWidget *menu = QApplication::activePopupWidget()) {
            for (const QAction *action : menu->actions())
                texts << action->text();
            menu->close();
            m_editor->activate();
        }
        return texts.join(u'|');
    }

    std::unique_ptr<StepsEditor> m_editor;

private Q_SLOTS:
    void init() { m_editor = std::make_unique<StepsEditor>(); }
    void cleanup() { m_editor.reset(); }

    void aTargetBelowALoopMayLeaveOutItsItem()
    {
        const QByteArray input = R"({"lines":[{"no":"a","sum":"1"},{"no":"b","sum":"2"}]})";
        start(u"JSON"_s, input, u"JSON"_s, R"({"claims":[{"id":"x","paid":"99"}]})");
        m_editor->typeRow(u"$.claims[0].id"_s, u"$.lines.no"_s);
        m_editor->typeRow(u"paid"_s, u"$.lines.sum"_s);
        m_editor->typeRow(u"note"_s, u"\"new\""_s);
        QCOMPARE(output(input).simplified().replace(' ', ""),
                 "{'claims':[{'id':'a','paid':'1'},{'id':'b','paid':'2'}],'note':'new'}");
    }

    void aSegmentIsCopiedFromItsName()
    {
        const QByteArray query = "QPD|Z34^History|7|1^^^^MR~2^^^^SS\r";
        start(u"HL7V2"_s, header + query, u"HL7V2"_s, header + "QAK|\rQPD|x\r");
        m_editor->typeRow(u"QPD"_s, u"QPD"_s);
        m_editor->typeRow(u"QAK-1"_s, u"QAK"_s);
        QCOMPARE(output(header + query), header + "QAK|QAK\r" + query);
    }

    void anX12ElementMayHaveTheNameOfTheGuides()
    {
        const QByteArray input = "ST*835*1~TRN*1*4711~NM1*QC*1*Doe~N3*Main~SVC*HC:99213*5~SE*6*1~";
        start(u"EDI/X12"_s, input, u"JSON"_s, "{}");
        for (const QString &name : {u"TRN02"_s, u"NM103"_s, u"N301"_s, u"SVC01-2"_s, u"CO45"_s})
            m_editor->typeRow(name.left(2), name);
        m_editor->typeRow(u"missing"_s, u"TRN09"_s);
        QCOMPARE(output(input).simplified().replace(' ', ""),
                 "{'TR':'4711','NM':'Doe','N3':'Main','SV':'99213','CO':'CO45'}");
    }

    void componentsOfAnUnknownFieldMayHaveSubcomponents()
    {
        m_editor->start(transformer, sample);
        m_editor->typeRow(u"MSH-22"_s, u"Smith & Sons^^^^^GH&1.2.3&ISO"_s);
        m_editor->answer(1);
        QVERIFY(output(sample).contains("|Smith \\T\\ Sons^^^^^GH&1.2.3&ISO\r"));
    }

    void removingAsksOnlyWhereNotesCanFollow()
    {
        const auto asks = [this](const QString &segment, const QByteArray &input) {
            cleanup(); // A canceled question leaves its target in the line.
            init();
            m_editor->start(transformer, input);
            m_editor->typeRow(segment, u"Remove"_s);
            return takeMenu().contains(u"with its NTE segments");
        };
        QVERIFY(asks(u"OBX"_s, sample) && asks(u"PID"_s, sample));
        QVERIFY(asks(u"PV1"_s, header + "PV1|1|I\rNTE|1||x\r"));
        QVERIFY(!asks(u"PV1"_s, sample));
        QVERIFY(!output(sample).contains("PV1")
                && !m_editor->current().data(ConvertibleRole).toBool());
    }

    void aRowForSeveralSegmentsOffersTheOtherReading()
    {
        const QByteArray two = header + "OBX|1\rOBX|2\r";
        m_editor->start(transformer, two);
        const int before = m_editor->document().undoStack()->index();
        m_editor->typeRow(u"OBX-2"_s, u"NM"_s);
        QCOMPARE(output(two), header + "OBX|1|NM\rOBX|2|NM\r");
        m_editor->find("stepsAnswer")->findChild<LinkButton *>()->click();
        StepsEditor::settle();
        QCOMPARE(output(two), header + "OBX|1|NM\rOBX|2\r");
        QCOMPARE(m_editor->document().undoStack()->index(), before + 1);
    }
};

MILLRACE_GUI_TEST(TestTypedRows)

} // namespace tst_typed_rows

#include "tst_typed_rows.moc"
