// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the comparison of contents, the ignore rules, and what counts as a time or a new ID.
#include "engine/authoring/content/content_alignment.h"
#include "engine/authoring/content/content_pieces.h"
#include "engine/authoring/content/field_comparison.h"
#include "engine/testing/changing_values.h"
#include "engine/testing/ignore_rules.h"
#include "engine/testing/message_results.h"
#include "tests/support/test_main.h"

#include <QDateTime>

#include <ranges>

namespace tst_field_comparison {

using namespace millrace;

// A row of addLargeContents().
struct LargeContent
{
    LargeContent()
    {
        QFETCH(QString, dataType);
        QFETCH(QByteArray, frame);
        QFETCH(QByteArray, pattern);
        QFETCH(int, values);
        m_frame = frame;
        m_pattern = pattern;
        count = authoring::valuesPerWindow * 5 / 4 / values;
        changedEvery = values == 1 ? 50 : 1; // Lines that all differ cannot be paired.
        format.dataType.name = dataType;
        format.kind = authoring::textKindOf(frame, dataType);
    }

    QByteArray record(int number, const char *unit) const
    {
        return QByteArray(m_pattern).replace('#', QByteArray::number(number)).replace('@', unit);
    }

    QByteArrayList records() const
    {
        QByteArrayList all;
        for (int number = 0; number < count; ++number)
            all += record(number, "mM");
        return all;
    }

    QByteArray join(const QByteArrayList &all) const
    {
        return QByteArray(m_frame).replace('@', all.join());
    }

    TextFormat format;
    int count = 0;
    int changedEvery = 1;

private:
    QByteArray m_frame;
    QByteArray m_pattern;
};

void addLargeContents()
{
    QTest::addColumn<QString>("dataType");
    QTest::addColumn<QByteArray>("frame");
    QTest::addColumn<QByteArray>("pattern");
    QTest::addColumn<int>("values");
    const auto row = [](const char *type, const char *frame, const char *pattern, int values) {
        QTest::newRow(type) << QString::fromLatin1(type) << QByteArray(frame) << QByteArray(pattern)
                            << values;
    };
    row("HL7V2", "MSH|$~\\&|Lab\rPID|1\r@ZID|end\r", "OBX||NM|T#$N#||#|@\r", 8);
    row("XML", "<?xml version='1.0'?><a><b/><b id='Lab'>x@y</b><c/></a>",
        "<r id='#'><n>N#</n><v>#</v><u>@</u></r>\n", 5);
    row("JSON", R"({"z": "Lab", "a b": [0, [@{}]], "a": 1})", R"({"i":#,"n":"N#","v":#,"u":"@"},)",
        5);
    row("DELIMITED", "Lab,x\n\n@end\n", "#,\"N,\n#\",V#,@\n", 5);
    row("EDI/X12",
        "ISA!00!          !00!          !ZZ!SENDER         !ZZ!RECEIVER       !260102!0304!^!00501!"
        "000000001!0!P!:~GS!Lab~@IEA!1~",
        "NM1!#!N#:V#!@~", 6);
    row("RAW", "Lab\n@end", "Line # @\n", 1);
}

class FieldComparisonTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsDifferences_data()
    {
        QTest::addColumn<QString>("dataType");
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *type, const QByteArray &before,
                            const QByteArray &after, const char *expected) {
            QTest::newRow(name) << QString::fromLatin1(type) << before << after
                                << QString::fromUtf8(expected);
        };
        const auto hl7 = [&](const char *name, const char *before, const char *after,
                             const char *expected) {
            const QByteArray header = "MSH|^~\\&|A|B\r";
            row(name, "HL7V2", header + before, header + after, expected);
        };
        hl7("component", "PID|1||7||Doe^Jo\r", "PID|1||7||DOE^Jo\r", "PID-5.1:Doe>DOE");
        hl7("trailing empty fields", "PID|1||7^^~||Doe|||\r", "PID|1||7||Doe^&", "");
        hl7("new component", "PID|1||7\r", "PID|1||7^^^H\r", "PID-3.4:>H");
        hl7("repeats", "OBX|1\rOBX|2|a~b\r", "OBX|1\rOBX|2|a\r", "OBX[2]-2[2]:b>");
        hl7("removed segment", "NK1|1|Kin\rPV1|1\r", "PV1|1\r", "NK1:NK1|1|Kin>");
        hl7("empty segment", "PV1|1\r", "NTE||\rPV1|1\r", "NTE:>NTE||");
        hl7("order", "PID|1\rPV1|1\r", "PV1|1\rPID|1\r",
            "(order):PID at position 2>PID at position 3");
        hl7("renumbered", "OBX|1|a\rOBX|2|b\rOBX|3|c\r", "OBX|1|b\rOBX|2|c\r",
            "OBX:OBX|1|a> OBX[*]-1:2, 3>1, 2");
        hl7("removed, and the rest changed", "OBX||Na|140|x\rOBX||K|4|x\r", "OBX||K|4|y\r",
            "OBX:OBX||Na|140|x> OBX-4:x>y");
        hl7("order of repetitions", "PID|||a~b~c\r", "PID|||b~c~a\r",
            "PID-3[*]/(order):PID-3 at position 1>PID-3[3] at position 3");
        hl7("empty repetition", "PID|||~a\r", "PID|||a\r", "PID-3:(empty)>");
        hl7("new IDs stay fields", "ZID|a|b\rZID|c|d\r", "ZID|a|b\rZID|e|f\r",
            "ZID[2]-1:c>e ZID[2]-2:d>f");
        row("blank row", "DELIMITED", "a\n\nb\n", "a\nb\n\n", "//row[2]:(empty)>");
        row("equal items", "JSON", "[0,0,0,0,0]", "[0,1,0,1,0]", "$[1]:0>1 $[3]:0>1");
        row("array or object", "JSON", R"({"a":[]})", R"({"a":{}})", "$.a:>{} $.a:[]>");
        row("X12 component", "EDI/X12", "SV1*HC:1~", "SV1*HC:2~", "SV1-1.2:1>2");
        hl7("not a segment", "PID|1\r", "PID|1\rundefined\r", "(text):>undefined");
        row("line ends", "HL7V2", "MSH|^~\\&|A\rPID|1", "MSH|^~\\&|A\nPID|1", "(line ends):CR>LF");
        row("other format", "", "<a/>", "{}", ":<a/>>{}");
        row("XML layout", "XML", "<a x='1' y='2'><b>1</b></a>",
            "<a y=\"2\" x=\"1\">\n  <b>&#49;</b>\n</a>", "");
        row("XML values", "XML", "<a><b>1</b><b u='x'>2</b></a>", "<a><b>1</b><b u='y'>3</b></a>",
            "/a/b[2]/@u:x>y /a/b[2]:2>3");
        row("XML empty element", "XML", "<a><b>1</b></a>", "<a><b>1</b><c/></a>", "/a/c:><c/>");
        row("XML order", "XML", "<a><b>1</b><c>2</c></a>", "<a><c>2</c><b>1</b></a>",
            "(order):/a/b at position 1>/a/b at position 2");
        row("malformed XML", "XML", "<a>1</a>", "<a>1", ":<a>1</a>><a>1");
        row("JSON layout", "JSON", R"({"a":"\u0041","b":[1]})", R"({ "b": [ 1 ], "a": "A" })", "");
        row("JSON values", "JSON", R"({"n":[{"f":"x"}],"id":5,"e":[]})",
            R"({"n":[{"f":"y"}],"id":"5","z":null})",
            R"($.n[0].f:"x">"y" $.id:5>"5" $.z:>null $.e:[]>)");
        row("delimited", "DELIMITED", "a,b,,\nc,d\n", "a,b\nc,e\n", "//row[2]/column2:d>e");
        row("X12", "EDI/X12", "ST*837*1~NM1*IL*1*DOE**~", "ST*837*1~NM1*IL*1*ROE~",
            "NM1-3:DOE>ROE");
        row("lines", "RAW", "a\nb\n", "a\nc\n", "line 2:b>c");
        row("more lines", "RAW", "a", "a\nb", "line 2:>b");
        row("last line end", "RAW", "a\n", "a", ":a\n>a");
        row("binary", "RAW", "\xff", "\xfe", ":\\xFF>\\xFE");
    }

    void comparesLargeContentsByWindows_data() { addLargeContents(); }

    // Every record changes, and some are removed and added.
    void comparesLargeContentsByWindows()
    {
        const LargeContent large;
        QByteArrayList records;
        for (int number = 0; number < large.count; ++number) {
            if (number % 1700 == 900)
                records += large.record(large.count + number, "new");
            if (number % 2300 != 100)
                records += large.record(number, number % large.changedEvery == 0 ? "mEq" : "mM");
        }
        const QByteArray before = large.join(large.records());
        const QByteArray after = large.join(records).replace("Lab", "Ward");
        QVERIFY(!authoring::ContentPieces::split(before, large.format)->fitsIntoWindow());

        const authoring::ContentStructure was = authoring::contentStructure(before, large.format);
        const authoring::ContentStructure is = authoring::contentStructure(after, large.format);
        const authoring::ContentAlignment whole(was, is, authoring::ReplacedItems::ByValue);
        QStringList expected;
        for (const authoring::PartChange &change : whole.changes()) {
            expected += u"%1:%2>%3"_s.arg(nameOfChange(change, was, is),
                                          was.textOf(change.before, before),
                                          is.textOf(change.after, after));
        }
        QStringList found;
        for (const auto &each : authoring::compareContents(before, after, large.format))
            found += u"%1:%2>%3"_s.arg(each.field, each.before, each.after);
        found.sort();
        expected.sort();
        QCOMPARE(found, expected);

        QStringList names;
        authoring::forEachField(before, large.format,
                                [&](const authoring::ContentField &each) { names += each.name(); });
        QStringList wholeNames;
        for (const authoring::ContentField &each : was.fields)
            wholeNames += each.name();
        names.sort();
        wholeNames.sort();
        QCOMPARE(names, wholeNames);
    }

    void findsALongBlock_data() { addLargeContents(); }

    void findsALongBlock()
    {
        const LargeContent large;
        QByteArrayList records = large.records();
        const QByteArray longer = large.join(records);
        const int removed = large.count - 200;
        records.remove(100, removed);
        const QByteArray shorter = large.join(records).replace("Lab", "Ward");
        QCOMPARE(std::ssize(authoring::compareContents(shorter, longer, large.format)),
                 removed + 1);
    }

    void anOversizedSegmentDiffersAsAWhole()
    {
        const QByteArray notes = "MSH|^~\\&\rNTE|1\rNTE|2||"
            + QByteArray("a~").repeated(authoring::valuesPerWindow);
        QStringList fields;
        for (const auto &each :
             authoring::compareContents(notes + "b\rZID|1|x", notes + "c\rZID|1|y", {}))
            fields += each.field;
        QCOMPARE(fields, QStringList({u"NTE[2]"_s, u"ZID-2"_s}));
    }

    // The last segments have the only differences of their kinds.
    void countsWhatItDoesNotDescribe()
    {
        QByteArray before = "MSH|^~\\&\r";
        QByteArray after = before;
        for (int number = 1; number <= 1000; ++number) {
            const QByteArray start = "OBX||NM|" + QByteArray::number(number);
            before += start + "||1|mM\r";
            after += start + (number == 997 ? "||2|" : "||1|")
                + (number == 998       ? ""
                       : number == 999 ? "odd"
                                       : "mEq")
                + '\r';
        }
        const QString part = u"d1/encoded"_s;
        const auto classOf = [](const TestDifference &each) {
            return each.actual == u"odd"_s ? *each.actual : QString();
        };
        const auto found = compareResults({{part, before}}, {{part, after}}, {},
                                          IgnoreRules({u"OBX[1000]-6"_s}), classOf);
        QStringList last;
        for (const TestDifference &each : found | std::views::drop(500))
            last += u"%1 %2"_s.arg(each.field).arg(each.count);
        QCOMPARE(last.join(u", "_s),
                 u"OBX[501]-6 497, OBX[997]-5 1, OBX[998]-6 1, OBX[999]-6 1, OBX[1000]-6 1"_s);
    }

    void findsDifferences()
    {
        QFETCH(QString, dataType);
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        TextFormat format;
        format.dataType.name = dataType;
        QStringList found;
        for (const auto &each : authoring::compareContents(before, after, format))
            found += u"%1:%2>%3"_s.arg(each.field, each.before, each.after);
        QTEST(found.join(u' '), "expected");
    }

    void saysWhenItGivesUp()
    {
        QByteArray rising, falling;
        for (int number = 0; number < 3000; ++number) {
            rising += QByteArray::number(number) + '\n';
            falling.prepend(QByteArray::number(number) + '\n');
        }
        QCOMPARE(authoring::compareContents(rising, falling, {}).front().field, u"(pairing)"_s);
    }

    void pairsLongListsWithoutRareValues()
    {
        QByteArray before = "MSH|^~\\&\r";
        QByteArray after = before;
        for (int number = 0; number < 1000; ++number) {
            const QByteArray start = "OBX||" + QByteArray::number(number % 7);
            before += start + "|mv\r";
            if (number != 500)
                after += start + "|uV\r";
        }
        const auto found = authoring::compareContents(before, after, {});
        QCOMPARE(found.size(), 1000u);
        QCOMPARE(found[500].field, u"OBX[501]"_s);
    }

    void rulesNamePositions()
    {
        const auto passes = [](const QString &rule, const QByteArray &before,
                               const QByteArray &after) {
            const QString part = u"d1/encoded"_s;
            return std::ranges::all_of(
                compareResults({{part, before}}, {{part, after}}, {}, IgnoreRules({rule})),
                &TestDifference::isIgnored);
        };
        QVERIFY(!passes(u"line 2"_s, "a\n10:00\ndose 5", "a\ndose 50"));
        QVERIFY(!passes(u"line 1"_s, "1\nM\xfcller", "2\nM\xf6ller"));
        QVERIFY(passes(u"ZID[*]-2"_s, "MSH|^~\\&\rZID|A|101\rZID|A|102",
                       "MSH|^~\\&\rZID|A|102\rZID|A|103"));
        QVERIFY(passes(u"ZID"_s, "MSH|^~\\&\rZID|A\rZID|B", "MSH|^~\\&\rZID|B"));
        QVERIFY(!passes(u"MSH-3"_s, "MSH|^~\\&|1\rPID|A\rPV1|B", "MSH|^~\\&|2\rPV1|B\rPID|A"));
    }

    void matchesRules_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<bool>("matches");
        const auto row = [](const char *rule, const char *field, bool matches) {
            QTest::addRow("%s %s", rule, field) << QString::fromLatin1(field) << matches;
        };
        row("MSH-7", "MSH-7", true);
        row("MSH-1", "MSH-10", false);
        row("PID-3", "PID-3[2].1", true);
        row("OBX", "OBX[2]-5", true);
        row("OBX-5", "OBX[2]-5", false);
        row("OBX[*]-5", "OBX[2]-5", true);
        row("OBX[*]-5", "OBX-5", true);
        row("OBX[*]-1", "OBX[*]-1", true);
        row("OBX-1", "OBX[*]-1", false);
        row("PID-3", "PID-3[*]/(order)", true);
        row("(order)", "PID-3[*]/(order)", false);
        row("Z*", "ZPI-1", true);
        row("d1/encoded/MSH-7", "MSH-7", true);
        row("d2/encoded/MSH-7", "MSH-7", false);
        row("*/encoded", "PID-5", true);
        row("d1/enc", "PID-5", false);
        row("a/id", "a/id-type", false);
        row("id", "a/id", false);
        row("(order)", "(order)", true);
    }

    void matchesRules()
    {
        QFETCH(QString, field);
        const QString rule = QString::fromLatin1(QTest::currentDataTag()).section(u' ', 0, 0);
        QTEST(IgnoreRules({rule, u" "_s}).matches({u"d1/encoded"_s, field, {}, {}}), "matches");
    }

    void recognizesValuesOfTheRun()
    {
        const auto at = [](const char *time) {
            const Timestamp ms =
                QDateTime::fromString(QLatin1String(time), Qt::ISODate).toMSecsSinceEpoch();
            return TimeSpan{ms, ms + 5};
        };
        const auto varies = [&](const char *before, const char *after) {
            return differsByRun(QLatin1String(before), at("2026-03-02T10:15:30Z"),
                                QLatin1String(after), at("2026-04-07T08:01:02Z"));
        };
        QVERIFY(varies("20260302101530.001", "20260407080102.004"));
        QVERIFY(varies("2026-03-02", "2026-04-07"));
        QVERIFY(varies("out_1772446530002.hl7", "out_1775548862001.hl7"));
        QVERIFY(varies("Mon Mar 02 10:15:30 UTC 2026", "Tue Apr 07 08:01:02 UTC 2026"));
        QVERIFY(varies("urn:5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d01",
                       "urn:00000000-7b0c-4e0a-9d57-0a4a1c9f1d02"));
        QVERIFY(varies("20260302101530|5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d01",
                       "20260407080102|00000000-7b0c-4e0a-9d57-0a4a1c9f1d02"));
        QVERIFY(!varies("19440211", "20260407")); // A date of birth became the current date.
        QVERIFY(!varies("20260302090000", "20260407080102"));
        QVERIFY(!varies("2026-03-02", "2026/04/07"));
        QVERIFY(!varies("in_20260302", "to_20260407"));
        QVERIFY(varies("02.03.2026", "07.04.2026"));
        QVERIFY(!varies("20260302", "07042026")); // The format has changed.
        QVERIFY(!varies("02.03.2026", "04.07.2026"));
        QVERIFY(!varies("260302", "080102"));
        const TimeSpan shared = at("2026-03-02T10:15:30Z"); // As for two versions of a channel.
        QVERIFY(differsByRun(u"20260302101530"_s, shared, u"20260302101531"_s, shared));
        QVERIFY(!differsByRun(u"20260302"_s, shared, u"02032026"_s, shared));
    }
};

MILLRACE_TEST(FieldComparisonTest)

} // namespace tst_field_comparison

#include "tst_field_comparison.moc"
