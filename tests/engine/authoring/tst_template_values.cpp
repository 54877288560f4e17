// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/template_values.h"
#include "engine/base/literals.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace tst_template_values {

using namespace millrace;
using namespace millrace::authoring;

QByteArray shapeOf(const QByteArray &example, const TextFormat &format)
{
    return withKeptValues(example, templateValues(example, format));
}

class TestTemplateValues : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsOnlyTheTypeVersionAndRouting()
    {
        QCOMPARE(shapeOf("MSH|^~\\&|A|B|C|D|2026||ADT^A08|77|P|2.5\rPID|1||7^^^H&1~8||Müller^A\r",
                         TextKind::Hl7),
                 "MSH|^~\\&|A|B|C|D|||ADT^A08||P|2.5\rPID|||^^^&~||^\r");
        QCOMPARE(shapeOf("<a xmlns='u' version='2'><b c=\"1\" xsi:type='PQ'>ü&amp;</b><d/></a>",
                         TextKind::Xml),
                 "<a xmlns='u' version='2'><b c=\"\" xsi:type='PQ'></b><d/></a>");
        QCOMPARE(shapeOf(R"({"resourceType":"Patient","a":["ü",{"type":"b"}],"c":null,"d":[]})",
                         TextKind::Json),
                 R"({"resourceType":"Patient","a":["",{"type":""}],"c":null,"d":[]})");
        QCOMPARE(shapeOf("{\"a\":", TextKind::Json), "{\"a\":");
    }

    void keepsTheEnvelopeOfX12()
    {
        TextFormat x12(TextKind::Records);
        x12.dataType.name = u"EDI/X12"_s;
        QCOMPARE(shapeOf("ST*837*1~NM1*IL*Doe~NM1*a:b~SE*4*1~ST*837*2~", x12),
                 "ST*837*1~NM1**~NM1*:~SE*4*1~ST*837*2~");
        const QByteArray header = "ISA*00*          *01*PASSWORD  *ZZ*A              *ZZ*B         "
                                  "     *260101*1200*^*00501*000000001*0*P*:~GS*HC*A*B~";
        QCOMPARE(shapeOf(header, x12), QByteArray(header).replace("PASSWORD", "        "));
    }

    void namesTheNumbersThatARowMustClear()
    {
        const QByteArray example = R"({"a":[{"b":"x"},{"n":[7,true]}],"m":1.5})";
        std::vector<TemplateValue> values = templateValues(example, TextKind::Json);
        QStringList cleared;
        for (const TemplateValue &value : values)
            cleared << mapping::pathText(value.typedField);
        QCOMPARE(cleared.join(u' '), u" a[2]/n[1] a[2]/n[2] m"_s);
        values.back().isKept = true;
        QCOMPARE(withKeptValues(example, values), R"({"a":[{"b":""},{"n":[0,false]}],"m":1.5})");
    }
};

MILLRACE_TEST(TestTemplateValues)

} // namespace tst_template_values

#include "tst_template_values.moc"
