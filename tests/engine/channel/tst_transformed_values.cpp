// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that a transformer writes values where they belong, and warns where it cannot.
#include "engine/channel/filter_transformer.h"
#include "engine/channel/warnings/known_damage.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

namespace tst_transformed_values {

using namespace millrace;

class tst_TransformedValues : public QObject
{
    Q_OBJECT

    const DataTypeRegistry m_registry;

    // Returns the encoded content, followed by each warning in angle brackets.
    QByteArray transformed(const QString &inbound, const QByteArray &content,
                           const QByteArray &step, const QString &outbound = {},
                           const QByteArray &outboundTemplate = {})
    {
        TransformerConfig transformer;
        transformer.inbound.name = inbound;
        transformer.outbound.name = outbound.isEmpty() ? inbound : outbound;
        transformer.outboundTemplate = outboundTemplate;
        transformer.steps.push_back(ScriptFixture::step(step));
        return transformed(transformer, content);
    }

    QByteArray transformed(const TransformerConfig &transformer, const QByteArray &content)
    {
        ScriptFixture f;
        f.message.raw = Content{content, transformer.inbound.name};
        const auto made = FilterTransformer::create(
            {u"Source"_s, CodeContext::SourceFilterTransformer}, {}, transformer, *f.pool,
            m_registry);
        if (!made)
            return made.error().message.toUtf8();
        Timings timings;
        if ((*made)->run(f.message, f.context, StorageSettings(), timings)
            != FilterTransformer::Verdict::Accepted)
            return "error: " + f.message.processingError.toUtf8();
        QByteArray result = f.message.encoded->data;
        for (const QString &warning :
             textsOf(f.message.warnings + knownDamageIn(result, f.message)))
            result += '<' + warning.toUtf8() + '>';
        return result;
    }

    static QByteArray descending(const QByteArray &names)
    {
        return "<Script: " + names
            + ", so values were written in other positions than their names say.>";
    }

private Q_SLOTS:
    void hl7PartsArePlacedByNumber_data()
    {
        QTest::addColumn<QByteArray>("step");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const QByteArray &step, const QByteArray &expected) {
            QTest::newRow(step) << step << expected;
        };
        row("p['PID.8']['PID.8.1'] = 'F'; p['PID.7']['PID.7.1'] = '19800229'",
            "PID|1||7||Last||19800229|F\r");
        row("p['PID.5']['PID.5.3'] = ''; p['PID.5']['PID.5.2'] = 'First'",
            "PID|1||7||Last^First^\r");
        row("var c = p['PID.5']['PID.5.2']; c['PID.5.2.3'] = 'c'; c['PID.5.2.1'] = 'a'",
            "PID|1||7||Last^a&&c\r");
        row("var o = createSegment('OBX', msg); for each (var n in [1, 3, 2, 11, 5]) "
            "o['OBX.' + n]['OBX.' + n + '.1'] = n",
            "PID|1||7||Last\rOBX|1|2|3||5||||||11\r");
        row("p['PID.3'][1] = <PID.3><PID.3.1>8</PID.3.1></PID.3>",
            "PID|1||7||Last|8\r" + descending("PID.3 follows PID.5"));
        row("msg.appendChild(new XML('<ZPI>1|a</ZPI>'))", "PID|1||7||Last\rZPI|1|a\r");
        row("p.setChildren('1|a')", "PID|1|a\r");
        row("createSegmentAfter('NTE', p['PID.3'][0])['NTE.3']['NTE.3.1'] = 'n'",
            "PID|1||7||Last\rNTE|||n\r");
        row("createSegmentAfter('NTE', p['PID.3']['PID.3.1'])['NTE.1'] = 'n'",
            "PID|1||7||Last\rNTE|n\r");
        row("p['PID.3'][1] = '8'", "PID|1||7~8||Last\r");
        row("createSegment('PID.3', p, 1)['PID.3.1'] = '8'", "PID|1||7~8||Last\r");
        row("p['PID.8'] = 'F'; p['PID.6'] = <PID.6><PID.6.1>M</PID.6.1></PID.6>",
            "PID|1||7||Last|M||F\r");
        row("p.appendChild(<PID.3><PID.3.1>8</PID.3.1></PID.3>)",
            "PID|1||7||Last|8\r" + descending("PID.3 follows PID.5"));
        row("p['PID.6'] = msg.MSH['MSH.3']",
            "PID|1||7||Last|A\r" + descending("MSH.3 follows PID.5"));
        row("msg = msg.toString().replace('</PID.5>', '<PID.5.3/><PID.5.2>x</PID.5.2></PID.5>')",
            "PID|1||7||Last^^^x\r" + descending("PID.5.2 follows PID.5.3"));
    }
    void hl7PartsArePlacedByNumber()
    {
        QFETCH(QByteArray, step);
        QFETCH(QByteArray, expected);
        const QByteArray header = "MSH|^~\\&|A|||||||1\r";
        QCOMPARE(transformed(u"HL7V2"_s, header + "PID|1||7||Last\r", "var p = msg.PID;" + step),
                 header + expected);
    }

    void hl7ElementsAtTheWrongLevel_data()
    {
        QTest::addColumn<QByteArray>("step");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *title, const QByteArray &step, const QByteArray &expected) {
            QTest::newRow(title) << step << expected;
        };
        const QByteArray pid = "PID|1||1||a^b||19700101|F";
        const QByteArray nte = "NTE|1||n\r";
        // These follow OIE's results for the seeds of tests/tools/generated_steps.
        row("component as the last field, seed 1942", "p['PID.8'] = p['PID.3']['PID.3.1']",
            "PID|1||1||a^b||19700101|1\r" + nte);
        row("field as a segment, seed 1413", "p['PID.5'].setName('ZPI')",
            "PID|1||1||ZPI|a^b\r||||||19700101|F\r" + nte);
        row("segment after a field, seed 800", "p[0].appendChild(createSegment('ZPI'))",
            pid + "|ZPI\r\r" + nte);
        row("field after the last segment, seed 722", "msg.appendChild(p['PID.5'])",
            pid + '\r' + nte + "|a^b|");
        // Here OIE moves the later values, or joins the next segment to the field.
        row("component as a field", "p['PID.5'] = p['PID.5']['PID.5.1']",
            "PID|1||1||a||19700101|F\r" + nte);
        row("component as a repetition",
            "p['PID.3'][1] = '2'; p['PID.3'][0] = p['PID.5']['PID.5.1']",
            "PID|1||a~2||a^b||19700101|F\r" + nte);
        row("component as a new repetition", "p['PID.3'][1] = p['PID.5']['PID.5.1']",
            "PID|1||1~a||a^b||19700101|F\r" + nte);
        row("component in a component", "p['PID.5']['PID.5.1'].setChildren(p['PID.8']['PID.8.1'])",
            "PID|1||1||F^b||19700101|F\r" + nte);
        row("subcomponent as a component", "p['PID.5']['PID.5.2'] = <PID.5.2.1>c</PID.5.2.1>",
            "PID|1||1||a^c||19700101|F\r" + nte);
        row("field between segments", "msg.insertChildAfter(p[0], <PID.9>x</PID.9>)",
            pid + "\rx\r" + nte);
    }
    void hl7ElementsAtTheWrongLevel()
    {
        QFETCH(QByteArray, step);
        QFETCH(QByteArray, expected);
        const QByteArray header = "MSH|^~\\&|A|||||||1\r";
        QCOMPARE(transformed(u"HL7V2"_s, header + "PID|1||1||a^b||19700101|F\rNTE|1||n\r",
                             "var p = msg.PID;" + step),
                 header + expected);
    }

    void anIteratorThatSplitsSegmentsGetsAWarning()
    {
        PropertyTree builder{
            "com.mirth.connect.plugins.messagebuilder.MessageBuilderStep", {}, {}, {}};
        builder.set("messageSegment", "tmp['AL1'][i]['AL1.3']['AL1.3.1']");
        builder.set("mapping", "msg['AL1'][i]['AL1.3']['AL1.3.1'].toString()");
        ScriptElement iterator;
        iterator.className = "com.mirth.connect.model.IteratorStep";
        iterator.properties.set("properties/target", "msg['AL1']");
        iterator.properties.set("properties/indexVariable", "i");
        iterator.properties.set("properties/children", {});
        iterator.properties.find("properties/children")->children = {builder};
        const QByteArray header = "MSH|^~\\&|A\r";
        TransformerConfig config{
            {iterator}, {u"HL7V2"_s, {}}, {u"HL7V2"_s, {}}, {}, header + "AL1|||\rGT1|1\r"};
        QCOMPARE(transformed(config, header + "AL1|||a\rAL1|||b\r"),
                 header + "AL1|||a\rGT1|1\rAL1|||b\r<Script: "
                     + diagnostic("split-segments"_code, {u"AL1"_s}).text().toUtf8() + '>');
        QCOMPARE(transformed(config, header + "AL1|||a\r"), header + "AL1|||a\rGT1|1\r");
        config.outboundTemplate = header + "AL1|||\rNTE|1\r";
        QCOMPARE(transformed(config, header + "AL1|||a\rAL1|||b\r"),
                 header + "AL1|||a\rNTE|1\rAL1|||b\r");
        config.outboundTemplate = header + "AL1|||\rGT1|1\rAL1|||\r";
        QCOMPARE(transformed(config, header + "AL1|||a\rAL1|||b\r"),
                 header + "AL1|||a\rGT1|1\rAL1|||b\r");
    }

    void x12PartsArePlacedByNumber()
    {
        QCOMPARE(transformed(u"EDI/X12"_s, "NM1*IL~",
                             "msg.NM1['NM1.04']['NM1.04.1'] = 'b';"
                             "msg.NM1['NM1.03']['NM1.03.1'] = 'a';"),
                 "NM1*IL**a*b~");
        QCOMPARE(transformed(u"EDI/X12"_s, "NM1*IL*1~", "msg.NM1.appendChild(<NM1.01>a</NM1.01>)"),
                 "NM1*IL*1*a~" + descending("NM1.01 follows NM1.02"));
    }

    void otherXmlKeepsTheOrderOfAssignment()
    {
        QCOMPARE(transformed(u"XML"_s, "<row/>", "msg['row.2'] = 'b'; msg['row.1'] = 'a';"),
                 "<row><row.2>b</row.2><row.1>a</row.1></row>");
    }

    void truncationCharacterIsKept()
    {
        for (const QByteArray content :
             {"MSH|^~\\&#|A^B|||||||1\rPID|a#\r", "MSH|*~\\&#|A*B|||||||1\rPID|a*b\r"})
            QCOMPARE(transformed(u"HL7V2"_s, content, "msg.toString()"), content);
    }

    void jsonNumbersKeepTheirDigitsOrAreReported()
    {
        const auto json = [this](const QByteArray &content, const QByteArray &step = "1") {
            return transformed(u"JSON"_s, content, step);
        };
        for (const QByteArray content :
             {"[12345678901234567891]", "[-0.12345678901234567891]", "[1.23456789012345678901e30]",
              "[1.50,1E3,0e0,-0,1e-400,0.00000010,9007199254740992,0.30000000000000004,true]",
              R"(["12345678901234567891"])", R"({"a":[{"v":1.0},{"v":1}],"b":{"v":1.00}})"})
            QCOMPARE(json(content), content);
        QCOMPARE(json("[1,12345678901234567891]", "msg.pop()"), "[1]");
        QCOMPARE(json("[1.0,1]", "msg.shift()"), "[1]");
        QCOMPARE(json(R"({"a":1.50,"b":2.0})", "msg.a++; msg.c = 2"), R"({"a":2.5,"b":2.0,"c":2})");
        QCOMPARE(transformed(u"RAW"_s, "x", "1", u"JSON"_s, "[9007199254740993]"),
                 "[9007199254740993]");

        const QByteArray warning =
            "<A JSON number has changed, because a script cannot hold it exactly.>";
        QCOMPARE(json("[1e400]"), "[null]" + warning);
        QCOMPARE(json("[12345678901234567891]", "msg[0] += ''"),
                 R"(["12345678901234567000"])" + warning);
        QCOMPARE(json("[12345678901234567891,12345678901234567892]", "msg.shift()"),
                 "[12345678901234567000]" + warning);
    }

    void repeatedJsonKeysAreReported()
    {
        const auto json = [this](const QByteArray &content) {
            return transformed(u"JSON"_s, content, "1");
        };
        const QByteArray warning =
            "<Script: A JSON object has the same key twice. Only its last value was read.>";
        QCOMPARE(json(R"({"a":1,"b":{"c":[]},"a":2})"), R"({"a":2,"b":{"c":[]}})" + warning);
        QCOMPARE(json(R"([{"b":{"a":1,"\u0061":2}}])"), R"([{"b":{"a":2}}])" + warning);
        for (const QByteArray distinct :
             {R"([{"a":1},{"a":2}])", R"({"b":{"a":1},"a":{"a":"a"},"A":["a","a"]})"})
            QCOMPARE(json(distinct), distinct);
    }

    void jsonWithAnInvalidByteIsDamaged()
    {
        QVERIFY(transformed(u"JSON"_s, "{\"a\":\"Jos\xE9\"}", "1")
                    .endsWith("bytes that are invalid in the source's encoding.>"));
    }

    void dicomTemplateMayBeXml()
    {
        const QByteArray file = transformed(
            u"RAW"_s, "x", "tmp['tag00100020'] = 'P4711X';", u"DICOM"_s,
            R"(<dicom><tag00100020 len="2" tag="00100020" vr="LO">XX</tag00100020></dicom>)");
        QVERIFY2(QByteArray::fromBase64(file).contains("P4711X"), file);
    }

    void aListOfTextsIsNotMarkup()
    {
        const auto text = [this](const QByteArray &expression) {
            return transformed(u"XML"_s, "<a><t x='&lt;' y='2'>a&amp;b<br/>&lt;2</t></a>",
                               "tmp = " + expression, u"RAW"_s, "x");
        };
        QCOMPARE(text("String(msg.t.text())"), "a&b<2");
        QCOMPARE(text("'' + msg.t.attributes()"), "<2");
        QCOMPARE(text("(msg.@n = msg.t.text(), String(msg.@n))"), "a&b<2");
    }

    void anAssignedAttributeKeepsTheElement()
    {
        const auto xml = [this](const QByteArray &step) {
            return transformed(u"XML"_s, "<d><id root='a'/><name><family/></name></d>", step);
        };
        const QByteArray expected = R"(<d><id root="a"/><name><family>a</family></name></d>)";
        QCOMPARE(xml("msg.name.family = msg.id.@root"), expected); // As in OIE, seed 2169.
        QCOMPARE(xml("msg.name.family = msg.id.@root[0]"), expected);
        QCOMPARE(xml("delete msg.name.family; msg.name.family = msg.id.@root"), expected);
        QCOMPARE(xml("msg.name.family[0] = msg.id.@root"), expected); // OIE fails, seed 2686.
    }

    void replaceAddsAMissingElement()
    {
        const auto xml = [this](const QByteArray &step) {
            return transformed(u"XML"_s, "<d><id/><t>b</t></d>", step);
        };
        QCOMPARE(xml("msg.id.replace('b', <item>z</item>)"), // As in OIE, seed 2030.
                 "<d><id><item>z</item></id><t>b</t></d>");
        QCOMPARE(xml("msg.id.replace('b', 'z'); msg.t.replace('b', msg.id)"),
                 "<d><id/><t>b</t></d>");
    }
};

MILLRACE_TEST(tst_TransformedValues)

} // namespace tst_transformed_values

#include "tst_transformed_values.moc"
