// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the tables that versions up to 1.6 have saved. Users' files have these texts, so do not
// change them here. Each line of tables_of_1_6.jsonl has a transformer from the generated tests of
// that version, without the text of its functions, and the output that it gave for each input.
// MILLRACE_EARLIER_TABLES names another such file.
#include "engine/authoring/documents.h"
#include "engine/authoring/mapping/table_problems.h"
#include "tests/engine/authoring/table_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace tst_earlier_tables {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::test::rows;

PropertyTree functions(const QByteArray &setup = {})
{
    const QByteArray code = "var Mapping = {};\n" + setup;
    const QByteArray checksum =
        QCryptographicHash::hash(code, QCryptographicHash::Sha256).toHex().left(8);
    return script(QByteArray("// Functions for the steps of the mapping table. Checksum: "
                             + checksum + '\n' + code)
                      .constData());
}

PropertyTree row(const QByteArray &value, const QByteArray &target)
{
    return script(QByteArray("Mapping.row = 'r';\nvar mappedValue = " + value
                             + ";\nMapping.outbound.write(" + target + ", mappedValue);")
                      .constData());
}

PropertyTree loop(int depth, QByteArray items, std::vector<PropertyTree> steps,
                  const QByteArray &added = {})
{
    const auto numbered = [depth](QByteArray code) {
        return code.replace('#', QByteArray::number(depth));
    };
    PropertyTree step = oieStep("model.IteratorStep", {{"properties/children", ""}});
    step.set("properties/target",
             numbered("inItems# = itemIndex# > 0 ? inItems# : Mapping.inbound.all(" + items + ')'));
    step.set("properties/indexVariable", numbered("itemIndex#"));
    items = "var inItems#, inItem# = inItems#[itemIndex#];";
    if (!added.isEmpty())
        items += "\nvar outItem# = Mapping.outbound.add(" + added + ");";
    steps.insert(steps.begin(), script(numbered(items).constData()));
    step.find("properties/children")->children = steps;
    return step;
}

bool hasScriptOfTable(const std::vector<Row> &rows)
{
    return std::ranges::any_of(rows, [](const Row &one) {
        return std::holds_alternative<Script>(one.content)
            ? writeProperties(one.step).contains("Mapping.")
            : hasScriptOfTable(one.rows);
    });
}

// Returns what is wrong with a saved table, before or after its update, or an empty string.
QString problemOf(const QJsonObject &saved)
{
    PropertyTree transformer = need(
        authoring::readElement(saved["transformer"_L1].toString().toUtf8()));
    const QStringList inputs = saved["inputs"_L1].toVariant().toStringList();
    const QStringList outputs = saved["outputs"_L1].toVariant().toStringList();
    if (hasScriptOfTable(readTable(transformer).rows))
        return u"A row has become a script"_s;

    const bool canRun = writeProperties(transformer).contains("Mapping.fail = ");
    const auto before = canRun ? TransformerRunner().outcomes(transformer, inputs)
                               : std::vector<TransformerRunner::Outcome>();
    need(updateTable(transformer, {}));
    if (writeProperties(transformer).contains("Mapping."))
        return u"The update has left earlier functions"_s;

    const auto after = TransformerRunner().outcomes(transformer, inputs);
    for (size_t at = 0; at < after.size(); ++at) {
        const QString &output = outputs[qsizetype(at)];
        if (canRun && !before[at].encoded.isNull() && before[at].encoded != output)
            return u"The saved code gives another output"_s;
        // Only what caused a warning may change.
        if (canRun && !before[at].complaints.isEmpty())
            continue;
        if (after[at].encoded != output || after[at].isRefused)
            return u"%1\ninstead of\n%2\n%3"_s.arg(after[at].encoded, output,
                                                   after[at].complaints.join(u' '));
    }
    return {};
}

class TestEarlierTables : public QObject, TableFixture
{
    Q_OBJECT

private Q_SLOTS:
    void updatedTablesGiveTheSameOutput()
    {
        QFile file(qEnvironmentVariable("MILLRACE_EARLIER_TABLES",
                                        sourcePath("tests/engine/authoring/tables_of_1_6.jsonl")));
        QVERIFY(file.open(QIODevice::ReadOnly) && !file.atEnd());
        int failures = 0;
        while (!file.atEnd()) {
            const QJsonObject saved = QJsonDocument::fromJson(file.readLine()).object();
            if (QString problem = problemOf(saved); !problem.isEmpty()) {
                qWarning("%s: %s", qPrintable(saved["name"_L1].toString()),
                         qPrintable(problem.replace(u'\r', u' ')));
                ++failures;
            }
        }
        QCOMPARE(failures, 0);
    }

    void keepsTheSavedCodeUntilTheUpdate()
    {
        start("HL7V2", "JSON", u"{}"_s);
        steps() = {
            functions(),
            row("Mapping.pick(msg, ['PID', 'PID.7'], {name: 'PID-7', type: 'value', levels: "
                "2});\nmappedValue = Mapping.date(mappedValue, 'HL7', 'ISO')",
                "tmp, ['born']"),
            row("Mapping.text((Mapping.unescape(msg.PID['PID.1']['PID.1.1'])))", "tmp, ['a']"),
            script("tmp.b = Mapping.inbound.get(msg, ['PID', 'PID.1']);")};
        const PropertyTree saved = transformer;
        table = readTable(transformer);
        QVERIFY(table.rows.size() == 3 && table.rows[0].isOutdated && table.rows[1].isOutdated);
        QVERIFY(writeTable(transformer, table) && transformer == saved);
        table.rows.pop_back();
        QVERIFY(!writeTable(transformer, table) && transformer == saved);
        QVERIFY(!planDrop(table, constant(u"x"_s, "c")));

        QVERIFY(update("outdated-table/rows"_code));
        QCOMPARE(sent(u"MSH|^~\\&|||||2026-0700\rPID|\\T\\||||||194402111200"_s),
                 R"({"born":"1944-02-11T12:00:00-07:00","a":"&","b":"&"})");
    }

    void leavesWhatNoRowMeansAsAScript_data()
    {
        QTest::addColumn<QByteArray>("code");
        const auto add = [](const char *name, const PropertyTree &step) {
            QTest::newRow(name) << step.value("script");
        };
        const QByteArray id = "Mapping.pick(msg, ['PID', 'PID.3', 'PID.3.1'], {";
        const QByteArray rule = "name: 'PID-3.1', type: 'value'})";
        const QByteArray target = "msg, ['PID', 'PID.3', 'PID.3.1']";
        add("an edited value", row(id + rule + " + 'x'", target));
        add("an added statement", row("'a';\nlogger.info(1)", target));
        add("a join of 1.5",
            row("'GH';\nmappedValue = Mapping.join(mappedValue, '', " + id + rule + ')', target));
        add("the first item of 1.3",
            row(id + "take: 'match', up: 1, key: ['PID.3.2'], is: 'MR', " + rule, target));
        add("minutes for the month",
            row("'1';\nmappedValue = Mapping.date(mappedValue, 'HL7', 'mm/dd/yyyy')", target));
        add("a row of 1.1",
            script("var mappedValue = 'a';\n"
                   "Mapping.outbound.set(msg, ['PID', 'PID.1'], mappedValue);"));
    }

    void leavesWhatNoRowMeansAsAScript()
    {
        QFETCH(QByteArray, code);
        start("HL7V2", "HL7V2");
        const PropertyTree step = script(code.constData());
        const PropertyTree known = row("'a'", "inItem1, ['OBX.1']");
        for (const PropertyTree &saved : {step, loop(1, "msg, ['OBX']", {known, step})}) {
            steps() = {functions(), saved};
            table = readTable(transformer);
            QVERIFY(table.rows.size() == 1 && table.rows[0].content == Row::Content(Script()));
            QVERIFY(checkTables(inChannel()).at(0).is("former-table-rows"_code));
        }
    }

    void runsEarlierStepsBesideNewRows()
    {
        QFile file(sourcePath("tests/engine/authoring/table_of_1_1.xml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        transformer = need(authoring::readElement(file.readAll()));
        const QString input = header + u"OBR|7\rOBX|||||5.90|a^b~c\r"_s;
        table = readTable(transformer);
        QCOMPARE(sent(input), R"({"entry":[{"value":5.9,"text":"a"}]})");

        drop(copy("OBR/OBR.1", "id"));
        QCOMPARE(sent(input), R"({"entry":[{"value":5.9,"text":"a"}],"id":"7"})");
        table = readTable(transformer);
        QCOMPARE(sent(input), R"({"entry":[{"value":5.9,"text":"a"}],"id":"7"})");
    }

    void takesATemplateItemOnlyOnce()
    {
        start("JSON", "JSON", uR"({"b":[{"n":1},{"n":2}]})"_s);
        steps() = {functions("Mapping.takeTemplateItem(tmp, ['b', 0]);\nMapping.mine = 3;"),
                   loop(1, "msg, ['a']", {}, "tmp, ['b'], Mapping.templateItem(['b', 0])"),
                   script("tmp.c = Mapping.mine;")};
        need(updateTable(transformer, {}));
        table = readTable(transformer);
        QCOMPARE(sent(uR"({"a":[1]})"_s), R"({"b":[{"n":2},{"n":1}],"c":3})");
    }

    void convertsNoRowsOfEditedFunctions()
    {
        start("JSON", "JSON");
        steps() = {functions(), row("'a'", "msg, ['a']")};
        steps()[0].set("script", steps()[0].value("script") + "\nMapping.mine = 1;");
        QVERIFY(!hasGeneratedRows(readTable(transformer).rows));
    }

    void replacesLoopsThatFollowedTheirSample()
    {
        start("HL7V2", "HL7V2");
        steps() = {functions(),
                   loop(1, "msg, ['OBR']",
                        {loop(2, "inItem1, ['OBX']",
                              {loop(3, "inItem2, ['NTE']", {row("''", "inItem3, ['NTE.1']")})})})};
        QVERIFY(update("outdated-table/missed-segments"_code));
        const QString notes = header + u"PID|1\rNTE|a|L\rOBR|1\rOBX|1\rNTE|b|L"_s;
        QCOMPARE(outcome(notes), QString(notes).remove(u'a').remove(u'b'));

        start("EDI/X12", "JSON", u"{}"_s);
        steps() = {functions(),
                   loop(1, "msg, ['CLP']",
                        {row("Mapping.pick(msg, ['NM1', 'NM1.01', 'NM1.01.1'], {take: 'first', "
                             "name: 'NM1-1', type: 'unknown'})",
                             "outItem1, []")},
                        "tmp, ['a']")};
        QVERIFY(update("outdated-table/other-items"_code));
        QCOMPARE(run(u"ST*835~CLP*1~NM1*x~CLP*2~NM1*y~SE*1~"_s), uR"({"a":["x","y"]})"_s);
    }

    void refusesTheHeaderOfVersion1InABatch()
    {
        start("DELIMITED", "DELIMITED");
        steps() = {functions("Mapping.inbound = Mapping.csv({hasHeader: true});")};
        PropertyTree channel = inChannel();
        QVERIFY(readTable(transformer).inbound.hasHeader && checkTables(channel).empty());
        channel.set("sourceConnector/properties/sourceConnectorProperties/processBatch", "true");
        QVERIFY(checkTables(channel).at(0).is("table-skips-rows"_code));
        channel.children.push_back(
            {"destinationConnectors", {}, {}, {{"connector", {}, {}, {transformer}}}});
        channel.set("destinationConnectors/connector/metaDataId", "1");
        QCOMPARE(std::ranges::count_if(checkTables(channel), &ChannelProblem::isError), 2);
    }

private:
    // Returns whether Problems had only `problem`, and the update has solved it.
    bool update(const DiagnosticCode &problem)
    {
        const auto problems = checkTables(inChannel());
        const bool isUpdated = problems.size() == 1 && problems.front().diagnostic.is(problem)
            && updateTable(transformer, {}) && checkTables(inChannel()).empty();
        table = readTable(transformer);
        return isUpdated;
    }
};

MILLRACE_TEST(TestEarlierTables)

} // namespace tst_earlier_tables

#include "tst_earlier_tables.moc"
