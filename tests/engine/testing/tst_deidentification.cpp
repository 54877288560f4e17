// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the replacement of what identifies a patient.
#include "engine/authoring/content/field_comparison.h"
#include "engine/testing/deidentification.h"
#include "tests/support/marked_message.h"
#include "tests/support/test_main.h"

#include <QDate>

namespace tst_deidentification {

using namespace millrace;

const QByteArray soundMessage =
    "MSH|^~\\&|LAB|HOSP|EHR|WARD|20260302101530||ORU^R01|M1|P|2.5\r"
    "PID|1||00481516^^^HOSP^MR~987654321^^^SSA^SS||Müller\\T\\Sampleson^Robin^^^Dr^^L||19440211|F"
    "|||12 Elmwood Road^^Testtown^NY^10452^USA^H||555-867-5309^PRN^PH\r"
    "NK1|1|SAMPLESON^Kim|SPO\r"
    "NTE||\r"
    "OBR|1|ORD77123|||||20260301080000+0100\r"
    "OBX|1|NM|WT||63.4|kg\r"
    "OBX|2|TX|NOTE||Ms Sampleson, born 02/11/1944, MRN00481516, seen by Dr Unrelated\r"
    "ZPI|robin";
const QByteArray message = soundMessage + "\rcall Robin";

QByteArray xmlMessage(const QByteArray &segments)
{
    return "<?xml version='1.0'?>\n<HL7Message xmlns:v2='urn:hl7-org:v2xml'><MSH><MSH.1>|</MSH.1>"
           "<MSH.2>^~\\&amp;</MSH.2></MSH>"
        + segments + "</HL7Message>";
}

QString valueOf(const QByteArray &content, const char *name)
{
    for (const auto &field : authoring::contentFields(content, TextKind::Hl7)) {
        if (field.name() == QLatin1String(name))
            return field.value;
    }
    return {};
}

class DeidentificationTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void replacesConsistently()
    {
        const TestDraft draft{
            {.input = message,
             .sourceMap = {{u"originalFilename"_s, u"00481516_sampleson.hl7"_s},
                           {u"parameters"_s, ValueList{u"987654321"_s}},
                           {u"localPort"_s, qint32(6661)}},
             .replies = {{1, {SimulatedReply::Kind::Text, R"({"family":"Sampleson"})"}}},
             .expected = {{u"source/encoded"_s, message}}},
            {{2, "MSH|^~\\&|A\rMSA|AE|M1|No bed for Robin\rPID|1||55512345\r"}}};
        for (quint64 seed = 0; seed < 20; ++seed) {
            const Result<Deidentified> result = deidentify(draft, seed);
            QVERIFY(result);
            const ChannelTest &test = result->draft.test;
            const QString all = QString::fromUtf8(test.input + mapToStored(test.sourceMap)
                                                  + test.replies.at(1).text
                                                  + result->draft.storedReplies.at(2));
            for (const char *secret :
                 {"481516", "987654321", "Müller", "Sampleson", "Robin", "19440211", "02/11/1944",
                  "Elmwood", "Testtown", "10452", "867-5309", "77123", "20260302", "55512345"})
                QVERIFY2(!all.contains(QString::fromUtf8(secret), Qt::CaseInsensitive), secret);
            QVERIFY(test.expected.isEmpty());

            const auto value = [&test](const char *name) { return valueOf(test.input, name); };
            for (const char *kept : {"MSH-2", "MSH-4", "MSH-9.1", "PID-3.4", "PID-5.7", "PID-8",
                                     "PID-11.4", "PID-13.2", "OBX-5", "NTE"})
                QCOMPARE(value(kept), valueOf(message, kept));
            QCOMPARE(QString::fromUtf8(test.input).size(), QString::fromUtf8(message).size());
            const QString family = value("PID-5.1").section(u"\\T\\"_s, 1);
            const QString mrn = value("PID-3.1");
            const QDate born = QDate::fromString(value("PID-7"), u"yyyyMMdd"_s);
            QVERIFY(mrn.startsWith(u"00") && mrn.toInt() > 99999);
            QCOMPARE(value("NK1-2.1"), family.toUpper());
            QCOMPARE(value("OBX[2]-5"),
                     u"Ms %1, born %2, MRN%3, seen by Dr Unrelated"_s.arg(
                         family, born.toString(u"MM/dd/yyyy"_s), mrn));
            QCOMPARE(born.daysTo(QDate::fromString(value("OBR-7").left(8), u"yyyyMMdd"_s)),
                     QDate(1944, 2, 11).daysTo({2026, 3, 1}));
            QVERIFY(value("OBR-7").endsWith(u"080000+0100"));
            QCOMPARE(test.sourceMap.keys(), (QStringList{u"localPort"_s, u"originalFilename"_s}));
            QCOMPARE(test.sourceMap[u"originalFilename"_s].toText(),
                     u"%1_%2.hl7"_s.arg(mrn, family.toLower()));
            QVERIFY(result->replaced.contains(u"PID-5"_s));
            QCOMPARE(result->unverified,
                     (QStringList{u"replies/d1"_s, u"OBX-5"_s, u"ZPI-1"_s, u"(text)"_s, u"MSA-3"_s,
                                  u"sourceMap/originalFilename"_s}));
        }
    }

    void anExportKeepsNothingThatNobodyHasChecked()
    {
        const QByteArray more = "\rOBX|3|ED|PDF||^AP^PDF^Base64^JVBERi0xLjQK\r"
                                "NTE|1||Told her neighbor|Stranger ANN\r"
                                "OBX|4|CE|HIV||POS^Positive\rZIN|1|19991231|Outsider^Pat\r";
        MessageDeidentifier deidentifier(7);
        const QByteArray first = *deidentifier.deidentify(soundMessage + more);
        for (const char *secret :
             {"481516", "Sampleson", "Robin", "19440211", "Unrelated", "JVBER", "Told", "neighbor",
              "Stranger", "ANN", "Outsider", "1999", "Positive"})
            QVERIFY2(!first.contains(secret), secret);
        QCOMPARE(valueOf(first, "OBX-5"), u"63.4"_s);
        QCOMPARE(valueOf(first, "OBX[4]-5.1"), u"POS"_s);
        QVERIFY(first.startsWith("MSH|^~\\&|LAB|HOSP|") && first.endsWith("\rZIN|||^\r"));

        const QByteArray second = *deidentifier.deidentify(
            xmlMessage("<PID><PID.3><PID.3.1>00481516</PID.3.1></PID.3></PID>"
                       "<NTE><NTE.3><NTE.3.1><![CDATA[Stranger]]></NTE.3.1></NTE.3></NTE>"));
        QVERIFY(second.contains("<PID.3.1>" + valueOf(first, "PID-3.1").toUtf8() + '<'));
        QVERIFY(second.contains("<NTE.3.1></NTE.3.1>"));

        for (const char *other : {R"({"name":"MSH|Robin"})", "MSHELLEY,Mary", "<a>Robin</a>", ""})
            QVERIFY2(!deidentifier.deidentify(other), other);
        for (const char *version : {"2.3", "2.8"}) {
            const millrace::test::MarkedMessage marked(version);
            const QString text = QString::fromUtf8(*deidentifier.deidentify(marked.content));
            QCOMPARE(marked.survivors(marked.personal, text), QString());
            QCOMPARE(marked.survivors(marked.freeText, text), QString());
        }
    }

    void damageLeavesNoName_data()
    {
        QTest::addColumn<QByteArray>("content");
        const QByteArray header = "MSH|^~\\&|A||||||ADT^A01|1|P|2.5";
        QTest::newRow("written line break")
            << QByteArray(header + "\\rPID|1||4711001^^^MAIN^MR||Family^Given||19440211");
        QTest::newRow("missing separator") << QByteArray(
            header + "\rPID|1||4711001^^^MAIN^MR|Family^Given||19440211|F|||Elmwood^^Testtown");
        QTest::newRow("missing line break")
            << QByteArray(header + "|||AL|NEPID|||4711001^^^MAIN^MR||Family^Given||19440211");
        QTest::newRow("wrapped line")
            << QByteArray(header + "\rPID|1||4711001^^^MAIN^MR||\nFamily^Given||19440211");
        QTest::newRow("no version")
            << QByteArray("MSH|^~\\&|A||||||ADT^A01|1|P|4711001|Family^Given");
    }
    void damageLeavesNoName()
    {
        QFETCH(QByteArray, content);
        QVERIFY(!MessageDeidentifier(7).deidentify(content));

        // A test keeps the damage, because that is often what it is about.
        const QByteArray input = deidentify({{.input = content}}, 1)->draft.test.input;
        QCOMPARE(input.size(), content.size());
        QVERIFY(input.startsWith("MSH|^~\\&|A||||||ADT^A01|"));
        for (const char *secret : {"4711001", "Family", "Given", "19440211", "Elmwood", "Testtown"})
            QVERIFY2(!input.contains(secret), secret);
    }

    void theTextOfACodeDoesNotGiveTheNameAway()
    {
        const QByteArray content =
            "MSH|^~\\&|A||||||ORU^R01|1|P|2.5\rPID|1||4711^^^MAIN^MR||White^Ann\r"
            "OBR|1|||80061^LIPID|||20260301\r"
            "OBX|1|NM|6690-2^White blood cells^LN||7\r"
            "OBX|2|CE|X^Seen||POS^Told Mr Stranger";
        const QByteArray exported = *MessageDeidentifier(7).deidentify(content);
        for (const QByteArray &output :
             {exported, deidentify({{.input = content}}, 1)->draft.test.input})
            QVERIFY2(output.contains("|6690-2^^LN||7") && output.contains("|80061^|"), output);
        QVERIFY2(exported.endsWith("|X^||POS^") && exported.contains("^^^MAIN^MR|"), exported);
    }

    void anAppointmentKeepsItsTime_data()
    {
        QTest::addColumn<QByteArray>("version");
        for (const char *version : {"2.3", "2.5.1", "2.8"})
            QTest::newRow(version) << QByteArray(version);
    }
    void anAppointmentKeepsItsTime()
    {
        QFETCH(QByteArray, version);
        const QByteArray output = *MessageDeidentifier(7).deidentify(
            "MSH|^~\\&|A||||20260301||SIU^S12|1|P|" + version
            + "\rSCH|1||||||||||^^^202603050930^202603051000\rORC|NW||||||^^^202603050930");
        const QDate sent = QDate::fromString(valueOf(output, "MSH-7"), u"yyyyMMdd"_s);
        const QString expected = sent.addDays(4).toString(u"yyyyMMdd"_s) + u"0930"_s;
        QCOMPARE(valueOf(output, "SCH-11.4"), expected);
        QCOMPARE(valueOf(output, "ORC-7.4"), expected);
    }

    void movesDatesInOtherForms()
    {
        for (const char *stamp : {"20190302093000.123456", "20190302093000Z", "2019-03-02",
                                  "20190302093000+01:00", "2019-03-02T09:30:00", "03/02/2019"}) {
            const QByteArray result = *MessageDeidentifier(7).deidentify(soundMessage + "\rEVN|A01|"
                                                                         + stamp + '\r');
            QVERIFY2(!result.contains(stamp), stamp);
        }
    }

    void aValueTypeEndsWithItsSegmentInXml()
    {
        const QByteArray result = *MessageDeidentifier(7).deidentify(
            xmlMessage("<OBX><OBX.2><OBX.2.1>NM</OBX.2.1></OBX.2></OBX>"
                       "<OBX><OBX.5><OBX.5.1>Jones</OBX.5.1></OBX.5></OBX>"));
        QVERIFY(!result.contains("Jones"));
    }

    void replacesEachPersonalFieldOfTheStandard()
    {
        for (const char *version : {"2.3", "2.8"}) {
            const millrace::test::MarkedMessage marked(version);
            QVERIFY(marked.personal.size() > 250);
            const Result<Deidentified> result = deidentify({{.input = marked.content}}, 1);
            const QString text = QString::fromUtf8(result->draft.test.input);
            QCOMPARE(marked.survivors(marked.personal, text), QString());
            QVERIFY(text.contains(marked.freeText.at(u"OBR-13"_s)));
            QVERIFY(result->unverified.contains(u"OBR-13"_s));
        }
    }

    void replacesTheLaterComponentsOfPeople()
    {
        const QByteArray input =
            "MSH|^~\\&|A||||||ORU^R01|1|P|2.8\rPV1|1|I|||||77^Abel^Beth^Cleo^^^MD\r"
            "NK1|1||||^NET^Internet^dora@eden.test\rOBX|1|XPN|c||Finn^Gail\rOBR"
            + QByteArray(32, '|') + "1&Hugh&Iris|2^John^Kate\r";
        const QByteArray output = deidentify({{.input = input}}, 1)->draft.test.input;
        for (const char *name : {"Abel", "Beth", "Cleo", "dora", "eden", "Finn", "Gail", "Hugh",
                                 "Iris", "John", "Kate"})
            QVERIFY2(!output.contains(name), name);
        QVERIFY(output.contains("^^^MD") && output.contains("^NET^Internet^"));
    }

    void replacesTheParametersOfAQuery()
    {
        const QByteArray input =
            "MSH|^~\\&|A||||||QBP^Q11|1|P|2.5\rQPD|Z34|1|123456|@PID.5^Smith|19800229|F\r";
        const QByteArray output = deidentify({{.input = input}}, 1)->draft.test.input;
        QVERIFY(!output.contains("123456") && !output.contains("Smith")
                && !output.contains("19800229"));
        QVERIFY(output.contains("|@PID.5^") && output.endsWith("|F\r"));
    }

    void keepsCodesThatResembleAMemberOfStaff()
    {
        const QByteArray input = "MSH|^~\\&|LAB||||||ORU^R01|1|P|2.5\rPV1|1|I|||||2345^Lab^Greta\r"
                                 "OBX|1|TX|2345-7^Glucose||Ask Greta\r";
        const QByteArray output = deidentify({{.input = input}}, 1)->draft.test.input;
        QVERIFY(output.contains("|LAB|") && output.contains("|2345-7^Glucose|"));
        QVERIFY(!output.contains("Greta") && !output.contains("2345^"));
    }

    void hidesHowFarDatesHaveMoved()
    {
        const TestDraft draft{
            {.input = "MSH|^~\\&|A|B|C|D|20240105123000||ADT^A01|20240105123000001|P|2.5\r",
             .sourceMap = {{u"originalFilename"_s, u"ADT_20240105.hl7"_s},
                           {u"fileLastModified"_s, qint64(1704457800000)}}}};
        const ChannelTest test = deidentify(draft, 1)->draft.test;
        QVERIFY(!(test.input + mapToStored(test.sourceMap)).contains("20240105"));
        QCOMPARE(test.sourceMap.keys(), QStringList(u"originalFilename"_s));
    }

    void replacesInXml_data()
    {
        QTest::addColumn<QByteArray>("patient");
        QTest::newRow("as OIE names it")
            << QByteArray("<PID.3><PID.3.1>481516</PID.3.1><PID.3.4>HOSP</PID.3.4></PID.3>\n"
                          "<PID.5><PID.5.1>M&#252;ller &amp; Sampleson</PID.5.1>"
                          "<PID.5.2><![CDATA[Robin]]></PID.5.2></PID.5><PID.7> 19440211\n</PID.7>");
        QTest::newRow("as the standard names it") << QByteArray(
            "<PID.3><CX.1>481516</CX.1><CX.4><HD.1>HOSP</HD.1></CX.4></PID.3>\n"
            "<PID.5><XPN.1><FN.1>Müller &amp; Sampleson</FN.1></XPN.1><XPN.2>Robin</XPN.2></PID.5>"
            "<v2:PID.7><TS.1>19440211</TS.1></v2:PID.7>");
    }
    void replacesInXml()
    {
        QFETCH(QByteArray, patient);
        const QByteArray xml = xmlMessage(
            "<ORU_R01.PATIENT><PID>" + patient
            + "</PID></ORU_R01.PATIENT><NTE><NTE.3>Call MÜLLER &lt;soon&gt;</NTE.3></NTE>");
        const Result<Deidentified> result = deidentify(
            {{.input = xml}, {{1, xmlMessage("<PID><PID.5>Otherson</PID.5></PID>")}}}, 1);
        QVERIFY(result);
        const QByteArray &input = result->draft.test.input;
        const QString all = QString::fromUtf8(input + result->draft.storedReplies.at(1));
        for (const char *secret : {"481516", "ller", "Sampleson", "Robin", "19440211", "Otherson"})
            QVERIFY2(!all.contains(QLatin1String(secret), Qt::CaseInsensitive), secret);
        for (const char *kept : {">HOSP<", " &amp; ", " &lt;soon&gt;<", "^~\\&amp;"})
            QVERIFY2(input.contains(kept), kept);
        QVERIFY(!authoring::outline(input, TextKind::Xml, 100).error);
        QCOMPARE(result->replaced, (QStringList{u"PID-3"_s, u"PID-5"_s, u"PID-7"_s, u"NTE-3"_s}));
        QCOMPARE(result->unverified, QStringList(u"NTE-3"_s));
    }

    void listsWhatItCannotVerify()
    {
        const TestDraft draft{{.input = "MSH|^~\\&|A\r",
                               .sourceMap = {{u"patient"_s, u"Doe"_s},
                                             {u"mrn"_s, qint32(4711)},
                                             {u"localPort"_s, qint32(6661)}},
                               .replies = {{1, {}}}},
                              {{2, "<name>Doe</name>"}}};
        QCOMPARE(deidentify(draft, 1)->unverified,
                 (QStringList{u"replies/d2"_s, u"sourceMap/mrn"_s, u"sourceMap/patient"_s}));
    }

    void refusesWhatItCannotHandle()
    {
        for (const QByteArray &input :
             {QByteArray(R"({"name":"Doe"})"), QByteArray("<HL7Message><PID/></HL7Message>"),
              QByteArray("Doe,Jo"), QByteArray("MSHELLEY,Mary"), QByteArray("FHS,Doe,Jo"),
              QByteArray("ISA*00*~NM1*IL*1*Doe*Jo~"), QByteArray("<patient>Doe</patient>"),
              xmlMessage("<name>Doe</name>"), xmlMessage("<PID name='Doe'/>"),
              xmlMessage("<!-- Doe -->"),
              xmlMessage("<PID><PID.5><family>Doe</family></PID.5></PID>"), xmlMessage("<PID>"),
              QByteArray(message + "\xff")}) {
            const Result<Deidentified> result = deidentify({{.input = input}}, 1);
            QVERIFY2(!result, input.constData());
            QCOMPARE(result.error().code, ErrorCode::Invalid);
        }
    }
};

MILLRACE_TEST(DeidentificationTest)

} // namespace tst_deidentification

#include "tst_deidentification.moc"
