// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that what the strict HL7 parser cannot show to a script does not outlive the visible value.
#include "engine/channel/filter_transformer.h"
#include "engine/channel/scripts/script_data_types.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

namespace tst_original_values {

using namespace millrace;

class tst_OriginalValues : public QObject
{
    Q_OBJECT

    const DataTypeRegistry m_registry;

    // Runs `step` on a message with `fields` in PID, and returns the encoded content.
    QByteArray encoded(const QByteArray &fields, const QByteArray &step,
                       const QString &outboundType, const char *writesStrictly = "true")
    {
        TransformerConfig transformer;
        transformer.inbound.name = u"HL7V2"_s;
        transformer.inbound.properties.set("serializationProperties/useStrictParser", "true");
        transformer.outbound.name = outboundType;
        if (outboundType == u"HL7V2")
            transformer.outbound.properties.set("deserializationProperties/useStrictParser",
                                                writesStrictly);
        transformer.steps.push_back(ScriptFixture::step(step));
        ScriptFixture f;
        const RegistryDataTypes types(m_registry);
        f.context.services.dataTypes = &types;
        f.message.raw = Content{"MSH|^~\\&|||||||ADT^A01|1|P|2.5\rPID|" + fields + '\r',
                                u"HL7V2"_s};
        const auto made = FilterTransformer::create(
            {u"Source"_s, CodeContext::SourceFilterTransformer}, {}, transformer, *f.pool,
            m_registry);
        if (!made)
            return made.error().message.toUtf8();
        Timings timings;
        return (*made)->run(f.message, f.context, StorageSettings(), timings)
                == FilterTransformer::Verdict::Accepted
            ? f.message.encoded->data
            : "error: " + f.message.processingError.toUtf8();
    }

private Q_SLOTS:
    void areDiscardedWithTheValue_data()
    {
        QTest::addColumn<QByteArray>("step");
        for (const char *step :
             {"msg.PID['PID.1'] = '';", "msg.PID['PID.1'][0] = '1';", "msg.PID.children()[0] = '';",
              "msg.PID['PID.1'].setChildren('');",
              "msg.PID['PID.1'][0].setChildren(new XMLList());", "delete msg.PID['PID.1'];",
              "msg.PID['PID.1'].appendChild('2');", "msg.PID['PID.1'][0].* = '';",
              "msg.PID['PID.1'][0].replace('*', '');", "delete msg.PID['PID.1'].*;",
              "$c('m', msg); delete $c('m').PID['PID.1'].*;",
              "var all = msg..*.(localName() == 'PID.1'); all[0] = '';",
              "msg = msg.toString().replace('>1</PID', '></PID');",
              "msg = new XML(connectorMessage.getTransformedData().replace('>1</PID', '></PID'));",
              "msg = SerializerFactory.getSerializer('HL7V2', {useStrictParser: "
              "true}).toXML(connectorMessage.getRawData()) + '';"})
            QTest::newRow(step) << QByteArray(step);
    }

    void areDiscardedWithTheValue()
    {
        QFETCH(const QByteArray, step);
        for (const QByteArray field : {"1^secret", "^secret"}) {
            for (const QString &type : {u"HL7V2"_s, u"XML"_s}) {
                const QByteArray result = encoded(field + "||a", step, type);
                QVERIFY2(result.contains("MSH") && !result.startsWith("error")
                             && !result.contains("secret"),
                         result);
            }
        }
    }

    void areWrittenAlsoIfOnlyTheInboundTypeIsStrict()
    {
        const QByteArray header = "MSH|^~\\&|||||||ADT^A01|1|P|2.5\r";
        for (const QByteArray fields : {"1^x||a", "1||a\rIN1|1"}) { // IN1 is in a group.
            QCOMPARE(encoded(fields, "1;", u"HL7V2"_s, "false"), header + "PID|" + fields + '\r');
        }
        QCOMPARE(encoded("1", "msg = <HL7Message><ZZZ><ZZZ.2>a</ZZZ.2></ZZZ></HL7Message>;",
                         u"HL7V2"_s, "false"),
                 "ZZZ||a\r");
    }

    void stayWithAnUnchangedValue()
    {
        for (const QByteArray step :
             {"1;", "msg.PID['PID.8'] = 'F';", "msg = msg.copy();", "msg.PID = msg.PID.copy();",
              "msg.normalize();", "$c('m', msg); msg = $c('m');"}) {
            QVERIFY2(encoded("1^x||a", step, u"HL7V2"_s).contains("\rPID|1^x||a"), step);
            QVERIFY2(encoded("1^x||a", step, u"XML"_s).contains("=\"1^x\">1<"), step);
        }
    }

    void areNotAmongTheAttributes()
    {
        QCOMPARE(encoded("1^x",
                         "var f = msg.PID['PID.1']; msg = f.@*.length() + ' ' + "
                         "/\\^x/.test(f.toXMLString());",
                         u"RAW"_s),
                 "0 false");
    }
};

MILLRACE_TEST(tst_OriginalValues)

} // namespace tst_original_values

#include "tst_original_values.moc"
