// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the rows for HL7 data types that are dropped on those of FHIR. With MILLRACE_HL7_SAMPLES,
// each message in that folder is converted too, into MILLRACE_FHIR_FOLDER, for another validator.
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/fhir_rows.h"
#include "engine/datatype/fhir/validator.h"
#include "tests/engine/authoring/table_fixture.h"
#include "tests/support/test_main.h"

#include <QDir>

namespace tst_fhir_rows {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::test::rows;

class TestFhirRows : public QObject, TableFixture
{
    Q_OBJECT

private Q_SLOTS:
    void makesAPatient()
    {
        start("HL7V2", "JSON", uR"({"resourceType":"Patient"})"_s);
        dropType("PID/PID.3[0]", "CX", "identifier[0]", "Identifier");
        dropType("PID/PID.5[0]", "XPN", "name[0]", "HumanName");
        dropType("PID/PID.11[0]", "XAD", "address[0]", "Address");
        dropType("PID/PID.13[0]", "XTN", "telecom[0]", "ContactPoint");
        dropType("PID/PID.16", "CE", "maritalStatus", "CodeableConcept");
        QCOMPARE(
            valid("PID|||1^^^H&1.2.3.4&ISO^MR~2^^^G^X||Doe^Jane^^^Dr^^L~Roe^^A||||||"
                  "1 Main^^Ames^IA^^^H||555~^^FX^^^212^5551^7~^NET^^a@b|||M^Married^L"),
            "{resourceType:Patient,identifier:[{value:1,system:urn:oid:1.2.3.4,type:{coding:[{"
            "code:MR,system:http://terminology.hl7.org/CodeSystem/v2-0203}]},assigner:{display:"
            "H}},{value:2,type:{coding:[{code:X}]},assigner:{display:G}}],name:[{family:Doe,"
            "given:[Jane],prefix:[Dr],use:official},{family:Roe,given:[A]}],address:[{line:[1 "
            "Main],city:Ames,state:IA,use:home}],telecom:[{value:555,system:phone},{value:212 "
            "5551 ext. 7,system:fax},{system:email,value:a@b}],maritalStatus:{coding:[{code:M,"
            "display:Married}],text:Married}}");
        QCOMPARE(valid("PID|||||||||||&Main St&12||555^NET^Internet^a@b|||^Wed"),
                 "{resourceType:Patient,address:[{line:[12 Main St]}],telecom:[{value:555,system:"
                 "phone}],maritalStatus:{coding:[{display:Wed}],text:Wed}}");
        QCOMPARE(valid("PID|"), "{resourceType:Patient}");
        convertSamples(u"patient"_s, "\rPID|");

        const Table before = table;
        const auto again = need(planTypeDrop(
            table, {path("PID/PID.15"), u"CE"_s, path("maritalStatus"), u"CodeableConcept"_s}));
        QVERIFY(again.front().overwrites && again.front().table.rows.size() == before.rows.size());
    }

    void letsTheTypeOfAResultChooseItsValue()
    {
        start("HL7V2", "JSON", uR"({"resourceType":"Observation","status":"final"})"_s);
        dropType("OBX[0]/OBX.3", "CE", "code", "CodeableConcept");
        dropType("OBX[0]/OBX.5[0]", "VARIES", "valueQuantity", "Quantity");
        table.zone = u"UTC"_s;
        const auto value = [this](const QByteArray &type, const QByteArray &fields) {
            const QByteArray json = valid("OBX||" + type + "|1-8^K^LN||" + fields);
            return json.mid(json.indexOf("text:K}") + 7).chopped(1);
        };
        QCOMPARE(value("NM", "5.10|mg^^UCUM"),
                 ",valueQuantity:{value:5.10,unit:mg,code:mg,system:http://unitsofmeasure.org}");
        QCOMPARE(value("NM", "5|MG"), ",valueQuantity:{value:5,unit:MG}");
        QCOMPARE(value("NM", "5|^mg/dL"), ",valueQuantity:{value:5,unit:mg/dL}");
        QCOMPARE(value("NM", "|MG"), "");
        QCOMPARE(value("SN", ">=^5|g"), ",valueQuantity:{comparator:>=,value:5,unit:g}");
        QCOMPARE(value("SN", "^1^-^3"), ",valueRange:{low:{value:1},high:{value:3}}");
        QCOMPARE(value("SN", "<^1^:^128"), ",valueString:< 1 : 128");
        QCOMPARE(value("SN", "<^1^-^3"), ",valueString:< 1 - 3");
        QCOMPARE(value("CWE", "9^Staph^SCT"),
                 ",valueCodeableConcept:{coding:[{code:9,display:Staph,system:http://snomed.info/"
                 "sct}],text:Staph}");
        QCOMPARE(value("TS", "202601021200"), ",valueDateTime:2026-01-02T12:00:00+00:00");
        QCOMPARE(value("TX", "a^b~c"), ",valueString:a^b\\nc");
        for (const char *wrong : {"OBX||NM|K||<5", "OBX||SN|K||<>^5", "OBX||NM|K||1\rOBX||NM|N||2"})
            QVERIFY2(sent(header + QLatin1String(wrong)).startsWith("refused"), wrong);
        convertSamples(u"observation"_s, "\rOBX|");
    }

    void givesEachEntryOfABundleItsOwnUrl()
    {
        start("HL7V2", "JSON",
              uR"({"resourceType":"Bundle","type":"collection","entry":[{"resource":)"
              R"({"resourceType":"Observation","status":"unknown"}}]})"_s);
        table.rows = {{fullUrlRow(0)}};
        dropType("OBR[0]/OBX[0]/OBX.3", "CE", "entry[0]/resource/code", "CodeableConcept");
        dropType("OBR[0]/OBX[0]/OBX.5[0]", "NM", "entry[0]/resource/valueQuantity", "Quantity");
        table.zone = u"UTC"_s;
        const QByteArray bundle = valid("OBR|\rOBX||NM|K||1\rOBR|\rOBX||ST|N||a");
        QCOMPARE(bundle.count("urn:uuid:"), 2);
        QVERIFY2(bundle.contains("code:K}]},valueQuantity:{value:1}")
                     && bundle.contains("code:N}]},valueString:a"),
                 bundle);
        convertSamples(u"bundle"_s, "\rOBR|");
    }

private:
    void dropType(const char *source, const char *sourceType, const char *target,
                  const char *targetType)
    {
        const TypeDrop dropped{path(source), QLatin1String(sourceType), path(target),
                               QLatin1String(targetType)};
        QVERIFY(hasFhirRows(dropped));
        table = need(planTypeDrop(table, dropped)).front().table;
    }

    // Returns the output without its quotation marks, or else what is wrong with it.
    QByteArray valid(const QByteArray &segments)
    {
        const QByteArray json = sent(header + QString::fromUtf8(segments));
        const std::vector<fhir::Problem> problems = fhir::validate(json);
        return problems.empty() ? QByteArray(json).replace('"', QByteArray())
                                : QByteArray(json + problems.front().sentence().toUtf8());
    }

    void convertSamples(const QString &kind, const QByteArray &needed)
    {
        if (!qEnvironmentVariableIsSet("MILLRACE_HL7_SAMPLES"))
            return;
        const QDir samples(qEnvironmentVariable("MILLRACE_HL7_SAMPLES"));
        for (const QString &name : samples.entryList(QDir::Files)) {
            QFile input(samples.filePath(name));
            QVERIFY(input.open(QIODevice::ReadOnly));
            QByteArray message = input.readAll().replace("\r\n", "\r").replace('\n', '\r');
            if (!message.contains(needed))
                continue;
            // One resource has room for one result.
            if (const qsizetype second = message.indexOf(needed, message.indexOf(needed) + 1);
                second > 0 && kind == u"observation")
                message.truncate(second);
            QFile output(
                u"%1/%2-%3.json"_s.arg(qEnvironmentVariable("MILLRACE_FHIR_FOLDER"), kind, name));
            QVERIFY(output.open(QIODevice::WriteOnly));
            output.write(sent(QString::fromUtf8(message)));
        }
    }
};

MILLRACE_TEST(TestFhirRows)

} // namespace tst_fhir_rows

#include "tst_fhir_rows.moc"
