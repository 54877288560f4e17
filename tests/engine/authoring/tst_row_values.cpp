// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that a row gives the right value, or keeps the message from being sent.
#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/date_formats.h"
#include "tests/engine/authoring/table_fixture.h"
#include "tests/support/test_main.h"

namespace tst_row_values {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::test::rows;

class TestRowValues : public QObject, TableFixture
{
    Q_OBJECT

private Q_SLOTS:
    void takesTheOnlyValue()
    {
        using enum Source::Pick;
        const Assignment id = copy("PID/PID.3/PID.3.1", "v");
        const Assignment mrn = where("PID/PID.3/PID.3.5", u"MR"_s, id);
        const char *two = "PID|||~9^^^^SS~1^^^^MR";
        QCOMPARE(value(id, two), "refused: v: PID-3.1 has 2 values, and they differ.");
        QCOMPARE(value(id, "PID|||~1~\"\"~1^^^^MR"), "1");
        QCOMPARE(value(picking(First, id), two), "9");
        QCOMPARE(value(picking(First, id), "PID|||^^^^MR~9"), "");
        QCOMPARE(value(picking(All, id), two), "9\\n1");
        QCOMPARE(value(mrn, two), "1");
        QCOMPARE(value(mrn, "PID|"), "");
        QCOMPARE(value(mrn, "PID|||9"),
                 "warned: v: PID-3.1 has no value that meets the condition.");

        const char *merged = "PID|||9~1^^^^MR~2^^^^MR";
        QVERIFY(value(mrn, merged).startsWith("refused"));
        QCOMPARE(value(picking(First, mrn), merged), "1");
        QCOMPARE(value(picking(All, mrn), merged), "1\\n2");
        QVERIFY(value(copy("ZPI/ZPI.1", "v"), "ZPI|a~b").startsWith("refused"));
        QVERIFY(value(copy("PID/PID.3/PID.3.4", "v"), "PID|||1^^^MAIN&1.2.3&ISO")
                    .startsWith("refused: v: PID-3.4 has several parts"));
    }

    void takesTheFirstNameAddressAndPhone()
    {
        const Assignment given = copy("PID/PID.5/PID.5.2", "v");
        QCOMPARE(value(given, "PID|||||~Doe^Jane~Roe^Ann"), "Jane");
        QCOMPARE(value(given, "PID|||||Doe~Roe^Ann"), ""); // There is no Ann Doe.
        QVERIFY(value(picking(Source::Pick::Only, given), "PID|||||a^b~c^d").startsWith("refused"));
        QCOMPARE(value(copy("PID/PID.11/PID.11.3", "v"), "PID|||||||||||a^^b~c^^d"), "b");

        const char *phones = "PID|||||||||||||^NET^Internet^a@b~^^^^^^5551~^^^^^212^5552";
        QCOMPARE(value(copy("PID/PID.13/PID.13.7", "v"), phones), "5551");
        QCOMPARE(value(copy("PID/PID.13/PID.13.6", "v"), phones), "");
        QCOMPARE(value(copy("PID/PID.13/PID.13.4", "v"), phones), "a@b");
        QVERIFY(value(copy("NK1/NK1.2/NK1.2.1", "v"), "NK1||a\rNK1||b").startsWith("refused"));
    }

    void takesAllLinesOfAText()
    {
        const Assignment result = copy("OBX/OBX.5", "v");
        QCOMPARE(value(result, "OBX||ST|||a^b~c"), "a^b\\nc");
        QCOMPARE(value(result, "OBX||TX|||a\rOBX||TX\rOBX||FT|||b~c"), "a\\n\\nb\\nc");
        QCOMPARE(
            value(where("OBX/OBX.3", u"N"_s, result), "OBX||TX|N||a\rOBX||NM|K||1\rOBX||TX|N||b"),
            "a\\nb");
        for (const char *several : {"OBX||ST|||a\rOBX||TX|||b", "OBX||NM|||1~2"})
            QVERIFY(value(result, several).startsWith("refused"));
    }

    void doesWhatTheRowSaysWithOtherValues()
    {
        using enum Conversion::Kind;
        const Conversion codes{.kind = Codes, .codes = {{u"F"_s, u"female"_s}}};
        QCOMPARE(converted(codes, "F^Female"), "female");
        QCOMPARE(converted(codes, "X"),
                 "refused: v: A value is not in the table of codes. Code: X");

        const Conversion script{.kind = Expression, .expression = u"if (!value)\n return '';"_s};
        for (Conversion conversion : {codes, script, Conversion{Date, u"HL7"_s, u"ISO"_s},
                                      Conversion{Number}, Conversion{Boolean}}) {
            QVERIFY(converted(conversion, "2/11/44").startsWith("refused"));
            QCOMPARE(converted(conversion, ""), "");
            QCOMPARE(converted(conversion, "\"\""), "");
            conversion.keepsOthers = true;
            QCOMPARE(converted(conversion, "2/11/44"), "2/11/44");
            conversion.fallback = u"other"_s;
            QCOMPARE(converted(conversion, "2/11/44"), "other");
        }
        start("HL7V2", "HL7V2");
        table.rows = {{copy("PID/PID.1", "PID/PID.1")}};
        std::get<Assignment>(table.rows[0].content).conversions = {
            {.kind = Codes, .fallback = u"U"_s}};
        QVERIFY(sent(header + u"PID|\"\""_s).endsWith("PID|U"));

        converted({.kind = Number, .fallback = u"0"_s}, "");
        QCOMPARE(sent(header + u"PID|<5"_s), R"({"v":0})");
    }

    void convertsDates_data()
    {
        QTest::addColumn<QStringList>("parts");
        for (const char *text : {"HL7|ISO|202603021015-0330|2026-03-02T10:15:00-03:30",
                                 "HL7|ISO|202603|2026-03",
                                 "HL7|ISO|202603021015|2026-03-02T10:15:00",
                                 "HL7|ISO instant|20260302|",
                                 "HL7|ISO with offset|20260302|2026-03-02",
                                 "HL7|ISO|2026-03-02|2026-03-02",
                                 "ISO|HL7|2026-03-02T10:15:21.5Z|20260302101521.5+0000",
                                 "HL7|ISO|20260230|",
                                 "M/d/yyyy|HL7|3/2/2026|20260302",
                                 "M/d/yyyy|HL7|13/2/2026|",
                                 "HL7|dd.MM.yyyy|2026|",
                                 "M/d/yy|HL7|3/2/26|20260302",
                                 "M/d/yy|HL7|3/2/2026|",
                                 "dd-MMM-yyyy|HL7|11-FEB-1944|19440211",
                                 "dd-MMM-yyyy|HL7|11-Foo-1944|",
                                 "HL7|MMMM d, yy|19440211|February 11, 44",
                                 "M/d/yyyy h:mm a|HL7|1/2/2026 13:00 PM|",
                                 "M/d/yyyy h:mm a|HL7|1/2/2026 12:05 AM|202601020005",
                                 "HL7|hh:mm a|202601021205|12:05 PM",
                                 "HL7|yyyy-MM-dd'T'HH:mm:ss.SSSXXX|20260302101521.5+0100|2026-03-"
                                 "02T10:15:21.500+01:00",
                                 "yyyy-MM-dd'T'HH:mmXXX|HL7|2026-03-02T10:15Z|202603021015+0000"})
            QTest::newRow(text) << QString::fromLatin1(text).split(u'|');
    }

    void convertsDates()
    {
        QFETCH(QStringList, parts);
        const QByteArray result = converted({Conversion::Kind::Date, parts[0], parts[1]},
                                            parts[2].toLatin1());
        QCOMPARE(result.startsWith("refused: v: A value is not a date") ? "" : result,
                 parts[3].toLatin1());
    }

    void putsNoBirthIntoTheFuture()
    {
        const int nextYear = QDate::currentDate().year() + 1;
        const QByteArray segment = "ZPI|1/2/" + QByteArray::number(nextYear + 1).right(2);
        for (const auto &[target, year] :
             {std::pair("birthDate", nextYear - 99), std::pair("appointment", nextYear + 1)}) {
            Assignment row = copy("ZPI/ZPI.1", target);
            row.conversions = {{Conversion::Kind::Date, u"M/d/yy"_s, u"yyyy"_s}};
            QCOMPARE(value(row, segment).toInt(), year);
        }
    }

    void refusesPatternsThatMeanSomethingElse()
    {
        for (const char *format : {"mm/dd/yyyy", "YYYY-MM-DD", "yyyyMMdd hh:mm", "d 'of", "-", ""})
            QVERIFY2(!checkDateFormat(QString::fromLatin1(format)), format);
    }

    void takesTheOffsetOfTheValueTheMessageOrTheTable()
    {
        start("HL7V2", "JSON", u"{}"_s);
        Assignment row = copy("OBX/OBX.14", "v");
        row.conversions = {{Conversion::Kind::Date, hl7DateFormat, isoOffsetFormat}};
        table.rows = {{row}};
        table.zone = u"America/Chicago"_s;
        const auto offset = [this](const char *created, const char *observed) {
            return run(u"MSH|^~\\&|||||%1\rOBX||||||||||||||%2"_s.arg(QLatin1String(created),
                                                                      QLatin1String(observed)))
                .chopped(2)
                .right(6);
        };
        QCOMPARE(offset("20260630120500-0700", "202606301200+0200"), u"+02:00"_s);
        QCOMPARE(offset("20260630120500-0700", "202606301200"), u"-07:00"_s);
        QCOMPARE(offset("20260630120500", "202606301200"), u"-05:00"_s);
        QCOMPARE(offset("", "202603080159"), u"-06:00"_s);
        QCOMPARE(offset("", "202603080300"), u"-05:00"_s);
        QCOMPARE(offset("", "202611010130"), u"-05:00"_s);
        QCOMPARE(offset("", "202611010200"), u"-06:00"_s);
        QCOMPARE(TransformerRunner::portabilityWarnings(transformer), QStringList());

        // Java would take each of these for UTC.
        for (const QString &unknown : {u"Chicago"_s, u"UTC-05:00"_s}) {
            table.zone = unknown;
            QVERIFY(checkTable(table).error().message.contains(u"not a time zone"));
        }
        table.zone.clear();
        need(writeTable(transformer, table));
        QVERIFY(!readTable(transformer).zone.isEmpty());
    }

    void decodesEscapesOutsideHl7()
    {
        const Assignment note = copy("NTE/NTE.3", "v");
        QCOMPARE(value(note, R"(NTE|||\H\high\N\ M\XC3BC\ller)"), "high Müller");
        QCOMPARE(value(note, R"(NTE|||\.in+4\a\.sp2\b\.sk 3\c\.ce\d\P\)"), "a\\n\\nb   c\\nd#");
        QCOMPARE(value(note, R"(NTE|||C:\temp\a)"), R"(C:\\temp\\a)");
        for (const char *unknown : {R"(NTE|||M\XFC\ller)", R"(NTE|||\M2442\a)"})
            QVERIFY(value(note, unknown).startsWith("refused"));
        QCOMPARE(sent(u"MSH|^~\\&||||||||||||||||8859/1\rNTE|||M\\XFC\\ller"_s),
                 R"({"v":"Müller"})");
    }

    void completesTheEnvelopeOfX12()
    {
        const QString input =
            u"ISA*00*          *00*          *ZZ*SENDER         *ZZ*RECEIVER       *260101*1200*^*"
            "00501*000000007*0*P*:~GS*HC*S*R*20260101*1200*7*X*005010X222A1~ST*837*0001~REF*a~"
            "NM1*41~SE*4*0001~ST*837*0002~NM1*41~SE*0003*0002~GE*2*7~IEA*1*000000007~"_s;
        start("EDI/X12", "EDI/X12");
        table.rows = {{constant(u"PAYER"_s, "ISA/ISA.08/ISA.08.1")},
                      {constant(u"12"_s, "ISA/ISA.13/ISA.13.1")},
                      {Assignment{path("REF"), {{Source::Kind::Removal}}}}};
        QCOMPARE(run(input),
                 QString(input)
                     .replace(u"RECEIVER"_s, u"PAYER   "_s)
                     .replace(u"000000007"_s, u"000000012"_s)
                     .replace(u"REF*a~NM1*41~SE*4"_s, u"NM1*41~SE*3"_s));
        table.rows = {{constant(u"A NAME THAT IS TOO LONG"_s, "ISA/ISA.08/ISA.08.1")}};
        QVERIFY(sent(input).contains("ISA-8 has more than 15 characters"));
    }

    void runsARowIfAllPartsOfItsConditionHold()
    {
        using enum ConditionTest;
        start("HL7V2", "HL7V2");
        Condition high{{Source::Kind::Field, path("OBX/OBX.1")}, Greater, {u"6"_s}};
        high.also = {{.subject = {Source::Kind::Field, path("OBX/OBX.2")},
                      .test = StartsWith,
                      .values = {u"k"_s},
                      .letterCase = LetterCase::Ignored},
                     Condition::ofScript(u"var id = msg.PID['PID.1'];\nreturn id['PID.1.1'];"_s)};
        table.rows = {{need(withCondition({path("OBX"), {{Source::Kind::Removal}}}, high, table))}};
        const QString results = u"OBX|10|NA\rOBX|5|K\rOBX|6.1|K+"_s;
        QCOMPARE(outcome(header + u"PID|1\r"_s + results), header + u"PID|1\rOBX|10|NA\rOBX|5|K"_s);
        QCOMPARE(outcome(header + u"PID|\r"_s + results), header + u"PID|\r"_s + results);

        for (const QString &code : {u"var a = 1;"_s, u"1 +"_s, u"a) + (b"_s, QString()}) {
            table.rows = {{Assignment{path("PID/PID.1"), {{Source::Kind::Expression, {}, code}}}}};
            QVERIFY2(!checkTable(table), qPrintable(code));
        }
    }

    void neverTestsTwoItemsForOneSource()
    {
        start("HL7V2", "JSON", u"{}"_s);
        Condition code{{Source::Kind::Field, path("OBX/OBX.3")}, ConditionTest::OneOf, {u"K"_s}};
        Assignment row = need(withCondition(copy("OBX/OBX.5", "v"), code, table));
        row = need(withCondition(picking(Source::Pick::First, row), code, table));
        QCOMPARE(value(row, "OBX||NM|N||1\rOBX||NM|K||2\rOBX||NM|K||3"), "2");

        code.also = {{{Source::Kind::Field, path("OBX/OBX.11")}, ConditionTest::OneOf, {u"F"_s}}};
        QVERIFY(withCondition(row, code, table).error().message.contains(u"into a loop"));
    }

private:
    // Returns the text of the one member that `row` gives JSON, or what sent() says instead.
    QByteArray value(const Assignment &row, const QByteArray &segments)
    {
        start("HL7V2", "JSON", u"{}"_s);
        table.rows = {{row}};
        const QByteArray output = sent(header + QString::fromUtf8(segments));
        if (!output.startsWith('{'))
            return output;
        return output == "{}" ? QByteArray() : output.mid(output.indexOf(':') + 2).chopped(2);
    }

    QByteArray converted(const Conversion &conversion, const QByteArray &field)
    {
        Assignment row = copy("PID/PID.1", "v");
        row.conversions = {conversion};
        return value(row, "PID|" + field);
    }
};

MILLRACE_TEST(TestRowValues)

} // namespace tst_row_values

#include "tst_row_values.moc"
