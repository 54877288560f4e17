// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the processor time of mapping tables within one run: four rows in place and loops over
// 30 items with scripts that have the same output, and loops over 2,000 items with loops over 200.
// Fails above 3 times, and 15 for the long loops. Only the transformer runs,
// so the rest of a channel would lower the ratios.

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

struct Workload
{
    PropertyTree transformer;
    QString input;
    int count;

    // Returns the milliseconds for one message.
    double time(TransformerRunner &runner) const
    {
        const auto outcomes = runner.outcomes(transformer, QStringList(count + 1, input));
        if (!outcomes.front().complaints.isEmpty())
            qFatal("%s", qPrintable(outcomes.front().complaints.front()));
        return 1000.0 * double(std::clock() - runner.warmedUp) / CLOCKS_PER_SEC / count;
    }
};

PropertyTree withRows(PropertyTree transformer, std::vector<Row> rows)
{
    Table table = readTable(transformer);
    table.inbound.hasHeader = table.inbound.kind == Format::Kind::Csv;
    table.rows = std::move(rows);
    need(writeTable(transformer, table));
    return transformer;
}

// The two take turns, because the speed of a machine drifts. The median pair counts.
bool report(const char *name, const Workload &one, const Workload &other, double limit)
{
    TransformerRunner runner;
    std::vector<std::pair<double, double>> pairs(9);
    for (auto &pair : pairs)
        pair = {one.time(runner), other.time(runner)};
    std::ranges::sort(pairs, {}, [](const auto &pair) { return pair.first / pair.second; });

    const auto [measured, baseline] = pairs[pairs.size() / 2];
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
    return report("four rows in place / plain steps", {rows, input, 200}, {plain, input, 200}, 3);
}

// The message is `start` followed by copies of `item`. A loop copies `field` of each into `target`.
bool longLoop(const char *name, const PropertyTree &formats, const QString &start,
              const QString &item, const Path &field, const Path &target)
{
    const PropertyTree transformer = withRows(
        formats,
        {{Loop{{field.front()}, {target.front()}, 0},
          {{Assignment{target, {{Source::Kind::Field, field}}}}}}});
    return report(name, {transformer, start + item.repeated(2000), 1},
                  {transformer, start + item.repeated(200), 10}, 15);
}

// Reads a path such as "OBR*/OBX*/OBX.5", where * marks the item of a loop and # the first one.
Path pathOf(const QString &text)
{
    Path path;
    for (const QString &part : text.split(u'/')) {
        if (part.endsWith(u'*') || part.endsWith(u'#'))
            path.push_back({part.chopped(1), part.endsWith(u'*') ? PathPart::current : 0});
        else
            path.push_back({part});
    }
    return path;
}

// Returns "one `target` for each `source`", with a row for each pair of fields in them.
Row loopOf(const QString &source, const QString &from, const QString &target, const QString &to)
{
    Row loop{Loop{pathOf(source), pathOf(target), 0}};
    for (int at = 0; at <= from.count(u' '); ++at) {
        const Path field = pathOf(source + u'/' + from.section(u' ', at, at));
        loop.rows.push_back({Assignment{pathOf(target + u'/' + to.section(u' ', at, at)),
                                        {{Source::Kind::Field, field}}}});
    }
    return loop;
}

bool againstOneScript(const char *name, PropertyTree formats, const std::vector<Row> &rows,
                      const QString &script, const QString &input)
{
    const PropertyTree table = withRows(formats, rows);
    formats.child("elements")->children = {javaScriptStep({}, script)};
    const QString output = TransformerRunner().run(table, {input}).first();
    if (const QString other = TransformerRunner().run(formats, {input}).first(); other != output)
        qFatal("%s differs:\n%s\n%s", name, qPrintable(output.left(400)),
               qPrintable(other.left(400)));
    return report(name, {table, input, 20}, {formats, input, 20}, 3);
}

// `tuned` keeps each item in a variable. An ordinary script has the whole paths that drags insert.
bool againstScript(const char *name, const PropertyTree &formats, const std::vector<Row> &rows,
                   const QString &tuned, const QString &input)
{
    QString ordinary = tuned;
    ordinary
        .replace(u"for each (var obx in msg['OBX'])"_s,
                 u"for (var i = 0; i < msg['OBX'].length(); i++)"_s)
        .replace(u"obx["_s, u"msg['OBX'][i]["_s)
        .replace(u"row = msg['row'][n]"_s, u"i = n - 1"_s)
        .replace(u"row["_s, u"msg['row'][n]["_s)
        .remove(u"tmp.appendChild(out);"_s)
        .replace(u"/>');"_s, u"/>'); tmp.appendChild(out);"_s)
        .replace(u"out['OBX"_s, u"tmp['OBX'][i]['OBX"_s)
        .replace(u"out['column"_s, u"tmp['row'][i + 1]['column"_s);
    const bool isFast = againstOneScript(name, formats, rows, ordinary, input);
    return againstOneScript("    / tuned script", formats, rows, tuned, input) && isFast;
}

// The tables are those that five drags give. The scripts neither escape nor check anything.
bool thirtyItems()
{
    QString results = header + u"PID|1||7^^^H^MR||Doe^Jane\rOBR|1|O1|F1|PANEL^Panel\r"_s;
    QString csv = u"code,name,value,units,time\n"_s;
    for (int number = 10; number < 40; ++number) {
        results += u"OBX|%1|NM|T%1^Test %1||%1.5|mg/dL|1-50|N|||F|||2026010203%1%1+0100\r"_s.arg(
            number);
        csv += u"T%1,Test %1,%1.5,mg/dL,2026010203%1%1\n"_s.arg(number);
    }
    const QString fields = u"OBX.3/OBX.3.1 OBX.3/OBX.3.2 OBX.5 OBX.6/OBX.6.1 OBX.14/OBX.14.1"_s;
    const auto forEachResult = [&](const QString &target, const QString &to) {
        return Row{Loop{pathOf(u"OBR*"_s)}, {loopOf(u"OBR*/OBX*"_s, fields, target, to)}};
    };
    const QString readResult = uR"(for each (var obx in msg['OBX']) {
        var code = obx['OBX.3']['OBX.3.1'].toString(), name = obx['OBX.3']['OBX.3.2'].toString(),
            value = obx['OBX.5']['OBX.5.1'].toString(), units = obx['OBX.6']['OBX.6.1'].toString(),
            time = obx['OBX.14']['OBX.14.1'].toString();)"_s;
    const QString readRow = uR"(for (var n = 1; n < msg['row'].length(); n++) {
        var row = msg['row'][n], code = row['column1'].toString(), name = row['column2'].toString(),
            value = row['column3'].toString(), units = row['column4'].toString(),
            time = row['column5'].toString();)"_s;
    const QString writeResult = uR"(var out = new XML('<OBX/>');
        out['OBX.3']['OBX.3.1'] = code; out['OBX.3']['OBX.3.2'] = name;
        out['OBX.5']['OBX.5.1'] = value; out['OBX.6']['OBX.6.1'] = units;
        out['OBX.14']['OBX.14.1'] = time; tmp.appendChild(out); })"_s;
    const QString writeRow = uR"(var out = new XML('<row/>');
        out['column1'] = code; out['column2'] = name; out['column3'] = value;
        out['column4'] = units; out['column5'] = time; tmp.appendChild(out); } delete tmp['row'][0];)"_s;
    const QString writeEntry = uR"(tmp.entry.push({resource: {resourceType: 'Observation',
        code: {coding: [{code: code}], text: name}, valueQuantity: {value: Number(value), unit: units},
        issued: time.replace(/(....)(..)(..)(..)(..)(..)(...)/, '$1-$2-$3T$4:$5:$6$7:')}}); }
        tmp.entry.shift();)"_s;

    Row bundle = forEachResult(
        u"entry*"_s,
        u"resource/code/coding#/code resource/code/text resource/valueQuantity/value "
        "resource/valueQuantity/unit resource/issued"_s);
    std::vector<Row> &rows = bundle.rows.front().rows;
    std::get<Assignment>(rows[2].content).conversions = {{Conversion::Kind::Number}};
    std::get<Assignment>(rows[4].content).conversions = {
        {Conversion::Kind::Date, u"HL7"_s, u"ISO"_s}};

    const QString oru = header + u"PID|1\rOBR|1\r"_s;
    bool isFast = againstScript(
        "30 items, HL7 to HL7 / script", newTransformer("HL7V2", "HL7V2", oru),
        {forEachResult(u"OBR#/OBX*"_s, fields)}, readResult + writeResult, results);
    isFast &= againstScript(
        "30 items, HL7 to FHIR",
        newTransformer("HL7V2", "JSON",
                       uR"({"entry":[{"resource":{"resourceType":"Observation"}}]})"_s),
        {bundle, {RemoveEmptyValues()}}, readResult + writeEntry, results);
    isFast &= againstScript(
        "30 items, HL7 to CSV", newTransformer("HL7V2", "DELIMITED", u",,,,"_s),
        {forEachResult(u"row*"_s, u"column1 column2 column3 column4 column5"_s)},
        readResult + writeRow, results);
    isFast &= againstScript(
        "30 items, CSV to HL7", newTransformer("DELIMITED", "HL7V2", oru),
        {loopOf(u"row*"_s, u"code name value units time"_s, u"OBR#/OBX*"_s, fields)},
        readRow + writeResult, csv);
    return isFast;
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
    isFast &= thirtyItems();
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
