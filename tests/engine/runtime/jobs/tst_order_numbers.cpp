// SPDX-License-Identifier: GPL-3.0-or-later
// Tests which pairs of messages are known to be about different orders or documents.
#include "engine/runtime/jobs/order_numbers.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_order_numbers {

using namespace millrace;

namespace {

QByteArray hl7(const QByteArray &segments)
{
    return "MSH|^~\\&|||||||ORU^R01|1|P|2.5\rPID|1||7\r" + segments + '\r';
}

QByteArray document(const QByteArray &numbers)
{
    return hl7("TXA||||||||||||" + numbers);
}

QByteArray hl7Xml(const QByteArray &filler)
{
    return "<HL7Message><MSH><MSH.9><MSH.9.1>ORU</MSH.9.1></MSH.9></MSH><OBR><OBR.3><OBR.3.1>"
        + filler + "</OBR.3.1></OBR.3></OBR></HL7Message>";
}

QByteArray cda(const QByteArray &ids)
{
    return "<ClinicalDocument xmlns='urn:hl7-org:v3'>" + ids + "<recordTarget/></ClinicalDocument>";
}

QByteArray report(const QByteArray &id, const QByteArray &number)
{
    return QByteArray("{'resourceType':'Bundle','entry':[{'resource':{'resourceType':'Patient',"
                      "'id':'p'}},{'resource':{'resourceType':'DiagnosticReport','id':'"
                      + id + "','identifier':[{'value':'" + number + "'}]}}]}")
        .replace('\'', '"');
}

QByteArray xmlReport(const QByteArray &number)
{
    return "<DiagnosticReport xmlns='http://hl7.org/fhir'><identifier><value value='" + number
        + "'/></identifier></DiagnosticReport>";
}

} // namespace

class tst_OrderNumbers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void compares_data()
    {
        QTest::addColumn<QByteArray>("first");
        QTest::addColumn<QByteArray>("second");
        QTest::addColumn<bool>("areApart");
        const auto apart = [](const char *name, const QByteArray &first, const QByteArray &second) {
            QTest::newRow(name) << first << second << true;
        };
        const auto related = [](const char *name, const QByteArray &first,
                                const QByteArray &second) {
            QTest::newRow(name) << first << second << false;
        };

        apart("results", hl7("OBR|1||F1"), hl7("OBR|1||F2"));
        apart("one requisition", hl7("ORC|NW|P1||G"), hl7("ORC|NW|P2||G"));
        related("order and result", hl7("ORC|NW|P1"), hl7("OBR|1|P1|F1"));
        related("placer and filler", hl7("ORC|NW|P1"), hl7("OBR|1||F1"));
        related("spelling", hl7("OBR|1||00f1^LAB"), hl7("OBR|1||F1"));
        related("null", hl7("OBR|1||\"\""), hl7("OBR|1||F1"));
        related("only a namespace", hl7("OBR|1||^LAB"), hl7("OBR|1||F1"));
        related("child order", hl7("ORC|NW|P1"), hl7("ORC|CH|P2||||||P1&EHR"));
        apart("charges", hl7("FT1|1|T1"), hl7("FT1|1|T2"));
        apart("appointments", hl7("SCH|A1|B1"), hl7("SCH|A2|B2"));
        related("rescheduled", hl7("SCH|A1|B1"), hl7("SCH||B1"));
        apart("documents", document("D1"), document("D2"));
        apart("third component", document("^^1"), document("^^2"));
        related("replacement", document("^^1"), document("^^2|^^1"));
        apart("XML", hl7Xml("F1"), hl7Xml("F2"));
        related("XML and ER7", hl7Xml("F1"), hl7("OBR|1||F1"));
        apart("CDA", cda("<id root='1' extension='a'/>"), cda("<id root='1' extension='b'/>"));
        apart("CDA roots", cda("<id root='1'/>"), cda("<id root='2'/>"));
        related("CDA set", cda("<id root='1'/><setId root='9'/>"),
                cda("<id root='2'/><setId root='9'/>"));
        related("CDA parent", cda("<id root='1'/>"),
                cda("<id root='2'/><relatedDocument><parentDocument><id root='1'/>"
                    "</parentDocument></relatedDocument>"));
        apart("FHIR", report("a", "F1"), report("b", "F2"));
        related("FHIR resource", report("a", "F1"), report("a", "F2"));
        related("FHIR without identifiers", report("a", ""), report("b", ""));
        apart("FHIR in XML", xmlReport("F1"), xmlReport("F2"));
        related("FHIR in both", xmlReport("F1"), report("a", "F1"));
        related("text", "1,K,6.9", "2,K,4.1");
    }

    void compares()
    {
        QFETCH(QByteArray, first);
        QFETCH(QByteArray, second);
        const OrderNumbers one = orderNumbersIn(first);
        const OrderNumbers other = orderNumbersIn(second);
        const bool sharesAny = std::ranges::any_of(
            one.numbers, [&other](const QString &each) { return other.numbers.contains(each); });
        QTEST(one.canBeToldFrom(other.issuer) && !sharesAny, "areApart");
        QCOMPARE(other.canBeToldFrom(one.issuer), one.canBeToldFrom(other.issuer));
    }
};

MILLRACE_TEST(tst_OrderNumbers)

} // namespace tst_order_numbers

#include "tst_order_numbers.moc"
