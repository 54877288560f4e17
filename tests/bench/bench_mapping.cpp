// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the processor time of mapping tables within one run: four rows in place with four plain
// steps, and loops over 2,000 items with loops over 200. Fails above 3 and 15 times. Only the
// transformer runs, so the rest of a channel would lower the ratios.

#include "engine/authoring/mapping/row_writer.h"
#include "tests/engine/authoring/mapping_fixture.h"

#include <QCoreApplication>

#include <cstdio>
#include <ctime>

using namespace millrace;
using namespace millrace::authoring::mapping;
using namespace millrace::test;

namespace {

const QString header = u"MSH|^~\\&|A|B|C|D|20260102||ADT^A01|1|P|2.5\r"_s;

// Returns the milliseconds for one message, from the best of five runs.
double millisecondsFor(const PropertyTree &transformer, const QString &input, int count)
{
    TransformerRunner runner;
    const auto time = [&](int messages) {
        const std::clock_t start = std::clock();
        const auto outcomes = runner.outcomes(transformer, QStringList(messages, input));
        if (messages > 0 && !outcomes.front().complaints.isEmpty())
            qFatal("%s", qPrintable(outcomes.front().complaints.front()));
        return 1000.0 * double(std::clock() - start) / CLOCKS_PER_SEC;
    };
    double all = time(count);
    double compiling = time(0);
    for (int run = 1; run < 5; ++run) {
        all = std::min(all, time(count));
        compiling = std::min(compiling, time(0));
    }
    return (all - compiling) / count;
}

PropertyTree withRows(PropertyTree transformer, std::vector<Row> rows)
{
    Table table = readTable(transformer);
    table.inbound.hasHeader = table.inbound.kind == Format::Kind::Csv;
    table.rows = std::move(rows);
    need(writeTable(transformer, table));
    return transformer;
}

bool report(const char *name, double measured, double baseline, double limit)
{
    std::printf("%-34s %8.3f ms %8.3f ms %6.2f times\n", name, measured, baseline,
                measured / baseline);
    return measured <= limit * baseline;
}

bool fourRowsInPlace()
{
    const QString input = header
        + u"EVN|A01|20260102\rPID|1||7^^^H^MR||Doe^Jane||19700101|F|||1 Street^^Town\rPV1|1|I|W^1^2\r"_s;
    const Path family{{u"PID"_s}, {u"PID.5"_s}, {u"PID.5.1"_s}};
    const Path sex{{u"PID"_s}, {u"PID.8"_s}};
    const auto constant = [](const QString &field, const QString &text) {
        return Row{Assignment{{{u"MSH"_s}, {field}, {field + u".1"_s}},
                              {{Source::Kind::Constant, {}, text}}}};
    };
    const Conversion codes{.kind = Conversion::Kind::Codes,
                           .codes = {{u"F"_s, u"2"_s}, {u"M"_s, u"1"_s}}};
    const PropertyTree rows = withRows(
        newTransformer("HL7V2", "HL7V2"),
        {constant(u"MSH.5"_s, u"EHR"_s),
         constant(u"MSH.6"_s, u"MAIN"_s),
         {Assignment{family, {{Source::Kind::Field, family}}, {}, {{Conversion::Kind::UpperCase}}}},
         {Assignment{sex, {{Source::Kind::Field, sex}}, {}, {codes}}}});
    PropertyTree plain = newTransformer("HL7V2", "HL7V2");
    for (
        const QString &line :
        {u"msg['MSH']['MSH.5']['MSH.5.1'] = 'EHR';"_s,
         u"msg['MSH']['MSH.6']['MSH.6.1'] = 'MAIN';"_s,
         u"msg['PID']['PID.5']['PID.5.1'] = msg['PID']['PID.5']['PID.5.1'].toString().toUpperCase();"_s,
         u"msg['PID']['PID.8']['PID.8.1'] = {F: '2', M: '1'}[msg['PID']['PID.8']['PID.8.1']];"_s})
        plain.child("elements")->children.push_back(javaScriptStep({}, line));
    return report("four rows in place / plain steps", millisecondsFor(rows, input, 1000),
                  millisecondsFor(plain, input, 1000), 3);
}

// The message is `start` followed by copies of `item`. A loop copies `field` of each into `target`.
bool longLoop(const char *name, const PropertyTree &formats, const QString &start,
              const QString &item, const Path &field, const Path &target)
{
    const PropertyTree transformer = withRows(
        formats,
        {{Loop{{field.front()}, {target.front()}, 0},
          {{Assignment{target, {{Source::Kind::Field, field}}}}}}});
    return report(name, millisecondsFor(transformer, start + item.repeated(2000), 1),
                  millisecondsFor(transformer, start + item.repeated(200), 10), 15);
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const auto inList = [](const QString &list, const QString &field) {
        return Path{{list, PathPart::current}, {field}};
    };
    const QString titles = u"test,value\n"_s;
    const QString row = u"GLU,5.4\n"_s;
    const Path cell = inList(u"row"_s, u"value"_s);
    const Path result = inList(u"OBX"_s, u"OBX.5"_s);
    const QString oru = header + u"PID|1\rOBR|1\rOBX|1\rSPM|1\r"_s;
    bool isFast = fourRowsInPlace();
    isFast &= longLoop("CSV to HL7, 2,000 / 200", newTransformer("DELIMITED", "HL7V2", oru), titles,
                       row, cell, result);
    isFast &= longLoop("CSV to CSV", newTransformer("DELIMITED", "DELIMITED", u"a\n"_s), titles,
                       row, cell, inList(u"row"_s, u"column1"_s));
    isFast &= longLoop("CSV to XML", newTransformer("DELIMITED", "XML", u"<a><b/><end/></a>"_s),
                       titles, row, cell, inList(u"b"_s, u"c"_s));
    isFast &= longLoop("HL7 to JSON, with the order",
                       newTransformer("HL7V2", "JSON", uR"({"entry":[{}]})"_s),
                       header + u"OBR|1\r"_s, u"OBX|1\r"_s,
                       {result.front(), {u"OBR"_s}, {u"OBR.1"_s}}, inList(u"entry"_s, u"order"_s));
    return isFast ? 0 : 1;
}
