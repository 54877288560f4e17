// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "tests/support/test_main.h"

#include <QRegularExpression>

namespace tst_hl7_strict {

using namespace millrace;

namespace {

std::unique_ptr<DataType> strictType(const QByteArray &alsoEnabled = {})
{
    PropertyTree tree;
    for (const QByteArray group : {"serializationProperties/", "deserializationProperties/"}) {
        tree.set(group + "useStrictParser", "true");
        if (!alsoEnabled.isEmpty())
            tree.set(group + alsoEnabled, "true");
    }
    return DataTypeRegistry().create(u"HL7V2"_s, tree).value();
}

QByteArray header(const QByteArray &type = "ORU^R01", const QByteArray &version = "2.5")
{
    return "MSH|^~\\&|A|B|||||" + type + "|1|P|" + version + '\r';
}

QByteArray v2Xml(const QByteArray &root, const QByteArray &body)
{
    return '<' + root
        + "><MSH><MSH.1>|</MSH.1><MSH.2>^~\\&amp;</MSH.2><MSH.9><MSG.1>ACK</MSG.1></MSH.9>"
          "<MSH.12><VID.1>2.5</VID.1></MSH.12></MSH>"
        + body + "</" + root + '>';
}

// Returns the result without indentation, or the error.
QString shown(const Result<QByteArray> &result)
{
    return result ? QString::fromUtf8(*result).remove(QRegularExpression(u"\n *"_s))
                  : u"error: "_s + result.error().message;
}

void addRow(const char *title, const QByteArray &input, const QByteArray &expected)
{
    QTest::newRow(title) << input << QString::fromUtf8(expected);
}

void addColumns()
{
    QTest::addColumn<QByteArray>("input");
    QTest::addColumn<QString>("expected");
}

} // namespace

class TestHl7Strict : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void roundTrips_data()
    {
        addColumns();
        for (const QByteArray version :
             {"2.1", "2.2", "2.3", "2.3.1", "2.4", "2.5", "2.5.1", "2.6", "2.7", "2.8", "2.8.1"}) {
            addRow(version.constData(), header("ORU^R01", version) + "OBR|1\rOBX|1|NM|||4\r",
                   "<OBX.2>NM</OBX.2><OBX.5>4</OBX.5></OBX></ORU_R01.OB");
        }
        addRow("structure of another event", header("ADT^A04"), "<ADT_A01 xmlns=");
        addRow("repeated group", header() + "OBR|1\rOBX|1\rNTE|1\rOBR|2\r",
               "</NTE></ORU_R01.OBSERVATION></ORU_R01.ORDER_OBSERVATION>"
               "<ORU_R01.ORDER_OBSERVATION><OBR>");
        addRow("Z segment", header("ADT^A01") + "PID|1\rZPI|a^b&c\rPV1|1\r",
               "</PID><ZPI><ZPI.1><UNKNOWN.1>a</UNKNOWN.1><UNKNOWN.2><UNKNOWN.1>b</UNKNOWN.1>");
        addRow("second place of a segment", header("ADT^A01") + "PID|1\rPV1|1\rROL|1\r",
               "</PV1><ROL>");
        addRow("out of order", header("ADT^A01") + "PV1|1\rNK1|1\r", "<NK1 misplaced=\"true\">");
        addRow("group after a Z segment", header() + "OBR|1\rSPM|1\rOBX|1\rZAB|\rOBX|2\r",
               "<ZAB/><OBX misplaced=");
        addRow("second patient", header("ADT^A01") + "PID|1\rPV1|1\rPID|2\rNK1|2\r", "</PID><NK1 ");
        addRow("empty segment", header("ADT^A01") + "PV1|\r", "<PV1/>");
        addRow("empty repetition", header() + "PID|||~1\r", "<PID.3></PID.3><PID.3><CX.1>1<");
        addRow("surplus of a primitive", header() + "PID|1^x\r",
               "<PID.1 millrace-er7=\"1^x\">1</PID.1>");
        addRow("surplus of a composite", header() + "OBR||||a^^^^^^^h\r", "<CE.8>h</CE.8>");
        addRow("escapes", header() + "NTE|||a\\F\\\\E\\b \\.br\\ \\X0A\\  \\X000d\\\r",
               "<NTE.3>a|\\b <escape V=\".br\"/> \\X0A\\  &#13;</NTE.3>");
        addRow("lone escape character", header() + "NTE|||C:\\dir\r", ">C:\\dir</NTE.3>");
        addRow("escaped command", header() + "NTE|||\\E\\.br\\E\\\r", ">\\.br\\</NTE.3>");
        addRow("inner spaces", header() + "PID|||a  b\r", "<CX.1>a  b</CX.1>");
        addRow("other delimiters", "MSH#$%!*#A######ACK#1#P#2.5\rMSA#a!F!|^\r", "<MSA.1>a#|^<");
    }

    void roundTrips()
    {
        QFETCH(const QByteArray, input);
        QFETCH(const QString, expected);
        const Result<QByteArray> xml = strictType()->serialize(input);
        QVERIFY2(shown(xml).contains(expected), qPrintable(shown(xml)));
        QCOMPARE(shown(strictType()->deserialize(*xml)), QString::fromUtf8(input));
    }

    void writes_data()
    {
        addColumns();
        const auto row = [](const char *title, const QByteArray &body, const QByteArray &expected) {
            addRow(title, v2Xml("ADT_A01", body), expected);
        };
        row("sorts fields", "<PID><PID.8>F</PID.8><PID.1>1</PID.1></PID>", "\rPID|1|||||||F\r");
        row("sorts segments", "<PV1/><PID/><ZPI/><EVN/>", "\rEVN|\rPID|\rZPI|\rPV1|\r");
        row("text of a composite", "<PID><PID.3>a^b</PID.3></PID>", "\rPID|||a\\S\\b\r");
        row("line breaks", "<PID><PID.1>\n a\n b </PID.1></PID>", "\rPID|a b\r");
        row("changed value", "<PID><PID.1 millrace-er7='1^x'>2</PID.1></PID>", "\rPID|2\r");
        row("forged original", "<PID><PID.1 millrace-er7='1^x|y'>1</PID.1></PID>", "\rPID|1\r");
        row("forged command", "<PID><PID.1><escape V='.a|b'/></PID.1></PID>",
            "\rPID|\\E\\.a\\F\\b\\E\\\r");
        row("folders", "<PID><PID.1>\\Cardio\\ \\Mail\\ \\Xray\\</PID.1></PID>",
            "\rPID|\\E\\Cardio\\E\\ \\E\\Mail\\E\\ \\E\\Xray\\E\\\r");
        row("hexadecimal sequences",
            "<PID><PID.1>\\C2842\\ \\M2442\\ \\X0D0A\\ \\Z1\\</PID.1></PID>",
            "\rPID|\\C2842\\ \\M2442\\ \\X0D0A\\ \\Z1\\\r");
        row("required segment", "<ADT_A01.INSURANCE><IN2/></ADT_A01.INSURANCE>", "\rIN1|\rIN2|\r");
        row("two values", "<PID><PID.3><CX.1>a</CX.1><CX.1>b</CX.1></PID.3></PID>",
            "error: The element <CX.1> has more than one value");
        row("no number", "<PID><name>a</name></PID>", "error: The element <name> in <PID> has no");
        row("stray text", "<PID>a</PID>", "error: The element <PID> has text outside a field");
        row("malformed", "<PID>", "line 1");
        addRow("no header", "<ACK/>", "error: MSH.1 must have");
    }

    void writes()
    {
        QFETCH(const QByteArray, input);
        QFETCH(const QString, expected);
        const QString er7 = shown(strictType()->deserialize(input));
        QVERIFY2(er7.contains(expected), qPrintable(er7));
    }

    void rejects_data()
    {
        addColumns();
        addRow("no header", "PID|1", "does not start with an MSH");
        addRow("encoding characters", "MSH|^~|A", "MSH-2");
        addRow("version", header("ACK", "9.9"), "MSH-12");
        addRow("structure", header("ZZZ^Z01"), "MSH-9");
        addRow("broken line", header() + "NTE|||a\rb\r", "Segment 3");
        addRow("observation type", header() + "OBX|1|XX|||1\r", "OBX-5 in segment 2");
    }

    void rejects()
    {
        QFETCH(const QByteArray, input);
        QFETCH(const QString, expected);
        const Result<QByteArray> xml = strictType()->serialize(input);
        QVERIFY2(!xml && xml.error().message.contains(expected), qPrintable(shown(xml)));
    }

    void validates_data()
    {
        addColumns();
        addRow("number", header() + "OBX|1|NM|||high\r", "OBX.5 must be a number");
        addRow("set ID", header() + "PID|-1\r", "PID-1 in segment 2");
        addRow("time", header() + "PID|||||||1970-01-01\r", "TS.1 must be a date and time");
        addRow("hour alone", header("ORU^R01", "2.4") + "PID|||||||1970010112\r", "TS.1 must be");
        addRow("length", header() + "PID||||||||" + QByteArray(201, 'F'), "at most 200");
        addRow("choice", header("ORM^O01") + "ORC|NW\rOBR|1\rRXO|a\r", "only one of its");
    }

    void validates()
    {
        QFETCH(const QByteArray, input);
        QFETCH(const QString, expected);
        const auto type = strictType("useStrictValidation");
        const Result<QByteArray> xml = strictType()->serialize(input);
        QVERIFY2(xml.ok(), qPrintable(shown(xml)));
        for (const auto &result :
             {type->serialize(input), type->serialize(*xml), type->deserialize(*xml)})
            QVERIFY2(!result && result.error().message.contains(expected),
                     qPrintable(shown(result)));
        QVERIFY(!type->metaData(input).type);
    }

    void followsTheOtherSettings()
    {
        const auto type = strictType("stripNamespaces");
        QVERIFY(type->needsSerialization() && type->needsDeserialization());
        const QByteArray message = "\xef\xbb\xbf" + header().replace('\r', "\r\n") + "PID|1\n";
        QVERIFY(shown(type->serialize(message)).contains(u"<ORU_R01 ><MSH>"));
        QCOMPARE(type->metaData(message).type, u"ORU-R01"_s);
        QCOMPARE(type->metaData(header("ZZZ^Z01")).source, u"B"_s);
    }

    void staysWithinTheBudget()
    {
        const auto type = strictType();
        const BudgetLimits small{.memoryBytes = 1 << 20};
        const QByteArray er7 = header() + "PID|||" + QByteArray(200'000, '~') + '1';
        const QByteArray xml = v2Xml("ACK", "<MSA><MSA.2000000000>a</MSA.2000000000></MSA>");
        QVERIFY(!withinBudget(small, 0, {}, [&] { (void)type->serialize(er7); }));
        QVERIFY(!withinBudget(small, 0, {}, [&] { (void)type->deserialize(xml); }));
    }
};

MILLRACE_TEST(TestHl7Strict)

} // namespace tst_hl7_strict

#include "tst_hl7_strict.moc"
