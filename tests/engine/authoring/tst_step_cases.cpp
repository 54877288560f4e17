// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/data_types.h"
#include "engine/authoring/samples/step_cases.h"
#include "engine/base/literals.h"
#include "tests/support/test_main.h"

#include <QJsonDocument>

namespace tst_step_cases {

using namespace millrace;
using namespace millrace::authoring;
using Format = mapping::Format;

const QByteArray result = "MSH|^~\\&|LAB|GH|EHR|GH|20260102||ORU^R01|1|P|2.5.1\r"
                          "PID|1||1001^^^GH^MR||Doe^Jo||19440211|F\r"
                          "ORC|RE|P1\r"
                          "OBR|1||F1|GLU|||20260102083015-0500\r"
                          "OBX|1|NM|GLU||5.4";

CaseSubject subjectOf(const QString &script, const QString &type = u"HL7V2"_s)
{
    const QMap<QString, Format::Kind> kinds{{u"HL7V2"_s, Format::Kind::Hl7},
                                            {u"JSON"_s, Format::Kind::Json},
                                            {u"DELIMITED"_s, Format::Kind::Csv}};
    CaseSubject subject{fieldsOfScript(script), {type, {}}, {}};
    subject.formats.inbound.kind = kinds.value(type, Format::Kind::Xml);
    subject.formats.inbound.records = dataFormat(type).records;
    return subject;
}

// Each case must be a message that the data type reads.
QString casesOf(const CaseSubject &subject, const QByteArray &message)
{
    QStringList lines;
    for (const StepCase &one : stepCases(subject, message)) {
        const bool isReadable = serialize(subject.type, one.message)
            && (subject.type.name != u"JSON" || !QJsonDocument::fromJson(one.message).isNull());
        lines << one.label() + u'=' + (isReadable ? one.values.join(u';') : u"unreadable"_s);
    }
    return lines.join(u" | "_s);
}

QByteArray messageOf(const CaseSubject &subject, const QByteArray &message, StepCase::Kind kind)
{
    const std::vector<StepCase> cases = stepCases(subject, message);
    const auto found = std::ranges::find(cases, kind, &StepCase::kind);
    return found == cases.end() ? QByteArray() : found->message;
}

class tst_StepCases : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void scriptsNameTheirFields()
    {
        const auto fields = [](const QString &script) {
            QStringList paths;
            for (const ReadField &field : fieldsOfScript(script))
                paths << mapping::pathText(field.path);
            return paths.join(u' ');
        };
        QCOMPARE(
            fields(u"var pid = msg['PID']; tmp['PID']['PID.2'] = pid['PID.3'][0].toString();"_s),
            u"PID/PID.3[1]"_s);
        QCOMPARE(fields(u"for each (var x in msg.OBX) f(x['OBX.5']); // msg['NTE']"_s),
                 u"OBX/OBX.5"_s);
        QCOMPARE(fields(u"var out = tmp['PID']; out['PID.3'] = 1; list.length; f(msg);"_s),
                 QString());
        QCOMPARE(fields(u"function f(s) { return s['PV1.2']; }"_s), u"PV1.2"_s);
        QCOMPARE(fields(u"if (msg.name.length) g(msg.name[0].family.trim());"_s),
                 u"name[1]/family"_s);
    }

    void hl7FieldsGetTheCasesOfTheirType()
    {
        QCOMPARE(casesOf(subjectOf(u"msg['PID']['PID.3']['PID.3.4']"_s), result),
                 uR"(This sample=GH | Empty= | No PID= | Two that differ=GH;GI | HL7's null="" | )"
                 uR"(With parts=GH&B&C | Escaped=GH \T\ Co)"_s);
        QCOMPARE(casesOf(subjectOf(u"msg['PID']['PID.7']['PID.7.1']"_s), result),
                 uR"(This sample=19440211 | Empty= | No PID= | HL7's null="" | )"
                 "With a time=194402110830 | Only a year=1944"_s);
        QCOMPARE(casesOf(subjectOf(u"msg['PID']['PID.8']"_s), result),
                 uR"(This sample=F | Empty= | No PID= | HL7's null="" | With parts=F^B^C | )"
                 "Unlisted code=XX"_s);
        QVERIFY(casesOf(subjectOf(u"msg['OBR']['OBR.7']"_s), result)
                    .endsWith(u"No seconds=202601020830-0500 | No time=20260102"));
        QVERIFY(
            casesOf(subjectOf(u"msg['OBX']['OBX.5']"_s), result).endsWith(u"Not a number=<5.4"));
        QCOMPARE(casesOf(subjectOf(u"msg['MSH']['MSH.2']"_s), result).count(u'='), 1);
    }

    void onlyTheFieldChanges()
    {
        using enum StepCase::Kind;
        const CaseSubject order = subjectOf(u"msg['ORC']['ORC.2']['ORC.2.1']"_s);
        QCOMPARE(messageOf(order, result, Empty), QByteArray(result).replace("|P1", "|"));
        QCOMPARE(messageOf(order, result, RepeatedSegment),
                 QByteArray(result + '\r' + result.mid(result.indexOf("ORC")).replace("P1", "P2")));
        QCOMPARE(messageOf(subjectOf(u"msg['ZPI']['ZPI.2']"_s), result, Filled),
                 QByteArray(result + "\rZPI||ABC"));

        const QByteArray unusual = QByteArray(result).replace('^', '$').replace("\r", "\r\n");
        QCOMPARE(messageOf(subjectOf(u"msg['PID']['PID.8']"_s), unusual, Parts),
                 QByteArray(unusual).replace("|F\r", "|F$B$C\r"));
    }

    void conditionsGetValuesOnBothSides()
    {
        const auto tested = [](ConditionTest test, const QString &value) {
            CaseSubject subject = subjectOf(u"msg['OBX']['OBX.5']"_s);
            subject.fields.front().comparison = {test, {value}};
            return casesOf(subject, result).section(u" | Empty"_s, 0, 0).section(u" | "_s, 1);
        };
        QCOMPARE(tested(ConditionTest::NoneOf, u"H"_s), u"Matching value=H | Other value=XX"_s);
        QCOMPARE(tested(ConditionTest::StartsWith, u"X"_s),
                 u"Matching value=XB | Other value=QQ"_s);
        QCOMPARE(tested(ConditionTest::Matches, uR"(^(A|B)\d{3}$)"_s),
                 u"Matching value=A111 | Other value=XX"_s);
        QCOMPARE(tested(ConditionTest::Greater, u"6.5"_s), u"Below=5.5 | Equal=6.5 | Above=7.5"_s);
    }

    void otherFormatsStayWellFormed()
    {
        const QByteArray json = R"( {"id": 7, "name": [{"family": "Doe", "use": "x"}]})";
        QCOMPARE(casesOf(subjectOf(u"msg.name[i].family"_s, u"JSON"_s), json),
                 uR"(This sample=Doe | Empty= | Absent= | Two that differ=Doe;Dof | Null=null | )"
                 uR"(Escaped=Doe, "A" & B)"_s);
        QCOMPARE(messageOf(subjectOf(u"msg.id"_s, u"JSON"_s), json, StepCase::Kind::Absent),
                 R"( { "name": [{"family": "Doe", "use": "x"}]})"_ba);

        const QByteArray xml = "<p:r xmlns:p='u'><p:n id='é1'><f>Doe</f></p:n><born/></p:r>";
        QCOMPARE(casesOf(subjectOf(u"msg['n']['f']"_s, u"XML"_s), xml),
                 uR"(This sample=Doe | Empty= | Absent= | Two that differ=Doe;Dof | )"
                 uR"(Escaped=Doe, "A" & B)"_s);
        QVERIFY(casesOf(subjectOf(u"msg['n']['@id']"_s, u"XML"_s), xml).contains(u"differ=é1;é2"));
        QVERIFY(casesOf(subjectOf(u"msg['born']"_s, u"XML"_s), xml).contains(u"With a value=ABC"));

        CaseSubject csv = subjectOf(u"msg['row'][i]['born']"_s, u"DELIMITED"_s);
        csv.formats.inbound.hasHeader = true;
        QCOMPARE(casesOf(csv, "id,born\n1,2/11/1944\n"),
                 u"This sample=2/11/1944 | Empty= | Two that differ=2/11/1944;2/11/1940 | "
                 "With a time=2/11/1944 8:30"_s);

        const QByteArray x12 =
            "ISA*00*          *00*          *ZZ*A              *ZZ*B              "
            "*260102*0830*^*00501*000000001*0*P*:~\nST*837*1~\nNM1*IL*1*DOE~\nSE*3*1~";
        QCOMPARE(casesOf(subjectOf(u"msg['NM1']['NM1.03']"_s, u"EDI/X12"_s), x12),
                 u"This sample=DOE | Empty= | No NM1= | Second NM1=DOE;DOF | With parts=DOE:B:C"_s);
        const CaseSubject name = subjectOf(u"msg['NM1']['NM1.03']"_s, u"EDI/X12"_s);
        const QByteArray twoSets = x12 + "ST*837*2~REF*X~SE*3*2~";
        QVERIFY(messageOf(name, twoSets, StepCase::Kind::Absent)
                    .endsWith("SE*2*1~ST*837*2~REF*X~SE*3*2~"));
        QVERIFY(messageOf(name, twoSets, StepCase::Kind::RepeatedSegment)
                    .endsWith("SE*4*1~ST*837*2~REF*X~SE*3*2~"));
    }

    void unsuitableSamplesHaveNoCases()
    {
        const CaseSubject subject = subjectOf(u"msg['PID']['PID.8']"_s);
        for (const QByteArray &message :
             {QByteArray(), "MSH"_ba, "a,b"_ba, "<a><b></a>"_ba,
              QByteArray(result + QByteArray(CaseSubject::maxBytes, 'x'))})
            QVERIFY(stepCases(subject, message).empty());
        QVERIFY(stepCases(subjectOf(u"1"_s), result).empty());
    }
};

MILLRACE_TEST(tst_StepCases)

} // namespace tst_step_cases

#include "tst_step_cases.moc"
