// SPDX-License-Identifier: GPL-3.0-or-later
// Makes tables from random drags, edits, moves and deletions, and compares what the engine makes of
// their steps with an independent evaluation. Every value is unique, so one that lands in the wrong
// place cannot go unnoticed. The oracles in dragged_mapping.h look for lost and combined values,
// and the one in in_place_mapping.h for changes outside the targets. The one in reshaped_mapping.h
// runs messages of other shapes than the sample.
//
// MILLRACE_MAPPINGS sets the number of tables, and MILLRACE_MAPPINGS_SEED the first seed. With
// MILLRACE_MAPPINGS_FOLDER, each table is also written there, to be run on OIE.
#include "engine/authoring/data_types.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/mapping/fhir_rows.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/inputs.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/several_values.h"
#include "tests/engine/authoring/dragged_mapping.h"
#include "tests/engine/authoring/in_place_mapping.h"
#include "tests/engine/authoring/reshaped_mapping.h"
#include "tests/engine/authoring/table_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDir>
#include <QRandomGenerator>

namespace tst_generated_mappings {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::test::evaluation;
using millrace::test::in_place::InPlaceMapping;

// A table with the messages to try it on.
class GeneratedMapping
{
public:
    explicit GeneratedMapping(int seed) : m_random(quint32(seed))
    {
        inbound = anyDialect();
        const bool isInPlace = oneIn(inbound.format.kind == Format::Kind::Hl7 ? 3 : 5);
        outbound = isInPlace ? inbound : anyDialect();
        // As in OIE, a template without a namespace gets that of the message.
        if (inbound.format.kind == Format::Kind::Xml && inbound.isUnusual)
            outbound.isUnusual = true;
        outboundTemplate = *anyMessage(outbound, 2);
        m_values.clear();
        inputs = {anyMessage(inbound, 4), anyMessage(inbound, 4)};
        transformer = newTransformer(inbound.dataType(), outbound.dataType(),
                                     isInPlace ? QString() : outbound.write(outboundTemplate));
        table = readTable(transformer);
        table.inbound = inbound.format;
        if (!isInPlace)
            table.outbound = outbound.format;
        if (outbound.format.kind == Format::Kind::Json && oneIn(2))
            table.rows.push_back({RemoveEmptyValues()});
    }

    // Makes one change as a user would. Returns false if the table refuses it.
    bool edit()
    {
        Table edited = table;
        std::vector<RowPath> paths;
        collectPaths(table.rows, {}, paths);
        const int action = paths.size() < 2 ? 0 : below(16);
        if (action < 7) {
            const Assignment dropped = anyDrop();
            const auto choices = planDrop(table, dropped, {{size_t(below(4))}});
            if (!choices && dropped.copy == Assignment::Copy::Text
                && dropped.sources[0].kind != Source::Kind::Counter)
                qFatal("An ordinary drop is refused: %s", qPrintable(choices.error().message));
            if (choices)
                edited = inLoopsInstead(oneIn(2) ? choices->front() : any(*choices), dropped);
        } else if (action < 12) {
            change(*rowAt(edited, any(paths)));
        } else if (action < 14) {
            RowPath to = any(paths);
            to.back() += below(2);
            if (!moveRow(edited, any(paths), to))
                return false;
        } else if (action < 15) {
            need(removeRow(edited, any(paths)));
        } else {
            edited.rows.insert(edited.rows.begin(), oneIn(2) ? scriptRow() : variableRow());
        }
        if (!writeTable(transformer, edited))
            return false;
        table = edited;
        return true;
    }

    // Gives a row or loop a condition, or adds a removal.
    bool restrict()
    {
        Table edited = table;
        std::vector<RowPath> paths;
        collectPaths(table.rows, {}, paths);
        Row *row = paths.empty() || oneIn(2) ? nullptr : rowAt(edited, any(paths));
        if (!row) {
            edited = need(planRow(table, anyRemoval())).front().table;
        } else if (auto *loop = std::get_if<Loop>(&row->content)) {
            loop->condition = anyCondition(fieldIn(loop->source).field);
        } else if (auto *assignment = std::get_if<Assignment>(&row->content)) {
            Path item = assignment->sources.front().field;
            while (!item.empty() && item.back().index != PathPart::current)
                item.pop_back();
            assignment->condition = anyCondition(fieldIn(item).field);
        }
        if (!writeTable(transformer, edited))
            return false;
        table = edited;
        return true;
    }

    Dialect inbound;
    Dialect outbound;
    Node outboundTemplate;
    Nodes inputs;
    PropertyTree transformer;
    Table table;

private:
    enum class Wanted { Leaf, Composite };

    // A row for every segment has an oracle of its own. The evaluator gets the loops instead.
    Table inLoopsInstead(const DropChoice &choice, const Assignment &dropped) const
    {
        if (!std::get<Assignment>(rowAt(choice.table, choice.row)->content).isForEverySegment)
            return choice.table;
        const auto loops = planLoop(table, firstParts(dropped.target, segmentCount(dropped.target)),
                                    {});
        const auto rows = loops ? planRow(loops->front().table, dropped) : loops;
        return rows ? rows->front().table : table;
    }

    int below(int limit) { return m_random.bounded(limit); }
    bool oneIn(int count) { return below(count) == 0; }
    template<typename List>
    typename List::value_type any(const List &list)
    {
        return list.at(below(int(list.size())));
    }

    Dialect anyDialect()
    {
        const Format::Kind kind = oneIn(4) ? Format::Kind::Hl7 : Format::Kind(below(4));
        Dialect dialect{{kind}, oneIn(3)};
        dialect.format.hasHeader = kind == Format::Kind::Csv && oneIn(2);
        if (kind == Format::Kind::Hl7 && oneIn(2)) {
            const QString version = oneIn(2) ? u"2.5.1"_s : u"2.4"_s;
            dialect.format.structure = hl7StructureOf(emptyHl7Message(version, u"ORU^R01"_s));
        }
        return dialect;
    }

    QString newText()
    {
        static const QStringList special =
            u"| ^ ~ \\ & , \" ' < ]]> # $ % ! @ ü \\F\\ %1 ;"_s.split(u' ')
            << u"\n"_s << u";\n"_s << u" "_s;
        return u"v%1%2Z"_s.arg(QString::number(++m_count), oneIn(2) ? any(special) : QString());
    }

    QString newValue()
    {
        const QDate date = QDate(1990, 1, 1).addDays(++m_count);
        m_values << (oneIn(4) ? date.toString(oneIn(2) ? u"yyyyMMdd" : u"yyyy-MM-dd") : newText());
        return m_values.last();
    }

    void fill(Node &node, const Shape &shape, int mostItems)
    {
        if (shape.children.empty())
            node.text = newValue();
        for (const Shape &part : shape.children) {
            const int count = part.repeats ? below(mostItems + 1) : oneIn(mostItems + 1) ? 0 : 1;
            for (int item = 0; item < count; ++item)
                fill(*node.append({part.name, part.repeats ? 0 : PathPart::single}), part,
                     mostItems);
        }
    }

    NodePointer anyMessage(const Dialect &dialect, int mostItems)
    {
        const auto root = std::make_shared<Node>();
        if (dialect.format.kind == Format::Kind::Json)
            root->append({u"resourceType"_s})->text = u"Bundle"_s;
        // Without a header, CSV without rows would be no message at all.
        do
            fill(*root, dialect.shape(), mostItems);
        while (dialect.write(*root).isEmpty());
        return root;
    }

    // Returns an empty path if the random walk finds nothing of the kind.
    Path anyField(const Dialect &dialect, Wanted wanted)
    {
        Path path;
        for (Shape shape = dialect.shape(); !shape.children.empty();) {
            // The last children have the nested lists.
            shape = oneIn(3) ? Shape(shape.children.back()) : any(shape.children);
            path.push_back({shape.name, !shape.repeats ? PathPart::single : oneIn(5) ? 1 : 0});
            if (wanted == Wanted::Composite && shape.isComposite)
                return path;
        }
        return wanted == Wanted::Leaf ? path : Path();
    }

    Source anySource()
    {
        switch (below(12)) {
        case 0: return {Source::Kind::Constant, {}, oneIn(4) ? QString() : newText()};
        case 1: return {Source::Kind::Variable, {}, u"v"_s};
        case 2: return {Source::Kind::Counter};
        case 3: return {Source::Kind::Expression, {}, u"%1 * 7"_s.arg(++m_count + 100000000)};
        default: return {Source::Kind::Field, anyField(inbound, Wanted::Leaf)};
        }
    }

    Assignment anyDrop()
    {
        Assignment whole{anyField(outbound, Wanted::Composite),
                         {{Source::Kind::Field, anyField(inbound, Wanted::Composite)}}};
        whole.copy = Assignment::Copy::Whole;
        if (whole.target.empty() || whole.sources[0].field.empty()
            || inbound.format.kind != outbound.format.kind)
            return {anyField(outbound, Wanted::Leaf), {anySource()}};
        if (inbound.format.kind == Format::Kind::Hl7 && oneIn(2))
            whole.target.back().index = whole.sources[0].field.back().index = PathPart::single;
        return whole;
    }

    QStringList someValues()
    {
        QStringList values;
        for (const QString &value : std::as_const(m_values)) {
            if (oneIn(2) && values.size() < 60)
                values << value;
        }
        return values;
    }

    Conversion anyConversion()
    {
        static const QStringList dates{u"HL7"_s, u"ISO"_s, u"dd.MM.yyyy"_s};
        Conversion conversion{Conversion::Kind(below(int(Conversion::Kind::Codes) + 1))};
        if (conversion.kind == Conversion::Kind::Date) {
            conversion.from = dates[below(2)];
            conversion.to = any(dates);
        } else if (conversion.kind == Conversion::Kind::Codes) {
            for (const QString &value : someValues())
                conversion.codes.emplace_back(value, newText());
        }
        if (conversion.kind == Conversion::Kind::Default
            || (conversion.kind == Conversion::Kind::Codes && oneIn(2)))
            conversion.fallback = newText();
        else
            conversion.keepsOthers = conversion.kind == Conversion::Kind::Date
                || conversion.kind == Conversion::Kind::Codes;
        return conversion;
    }

    // Returns any field of the current item of `list`.
    Source fieldIn(const Path &list)
    {
        for (;;) {
            Path field = anyField(inbound, Wanted::Leaf);
            if (std::ranges::mismatch(list, field, {}, &PathPart::name, &PathPart::name).in1
                == list.end()) {
                std::ranges::copy(list, field.begin());
                return {Source::Kind::Field, field};
            }
        }
    }

    Path withSomeOpenLists(Path path)
    {
        for (PathPart &part : path)
            part.index = part.index >= 0 && !oneIn(4) ? PathPart::single : part.index;
        return path;
    }

    Condition anyCondition(const Path &field)
    {
        Condition condition{{Source::Kind::Field, withSomeOpenLists(field)},
                            Condition::Test(below(4)),
                            oneIn(4) ? QStringList{QString()} : someValues(),
                            oneIn(2) ? Quantifier::Any : Quantifier::Every};
        if (condition.test >= Condition::Test::Contains)
            condition.values = {QString::number(below(10)), u"-"_s};
        return condition;
    }

    // These trees have no place for the notes of a removed segment, or for an ORC without an OBR.
    Assignment anyRemoval()
    {
        const Path field = withSomeOpenLists(anyField(outbound, Wanted::Leaf));
        Assignment removal{firstParts(field, size_t(1 + below(int(field.size())))),
                           {{Source::Kind::RemovalWithNotes}}};
        if (removal.target.back().name == u"ORC")
            removal.target.pop_back();
        if (!oneIn(4)) {
            removal.condition = anyCondition(anyField(inbound, Wanted::Leaf));
            if (table.isInPlace && !oneIn(4))
                removal.condition->subject.field = field;
        }
        return removal;
    }

    void change(Row &row)
    {
        auto *assignment = std::get_if<Assignment>(&row.content);
        auto *loop = std::get_if<Loop>(&row.content);
        if (oneIn(8)) {
            row.isEnabled = !row.isEnabled;
        } else if (loop && oneIn(4)) {
            loop->templateItem.reset();
        } else if (loop) {
            loop->condition = {fieldIn(loop->source), Condition::Test(below(2)),
                               oneIn(4) ? QStringList{QString()} : someValues()};
        } else if (assignment && oneIn(8)) {
            row.name = newText();
        } else if (assignment && oneIn(3)) {
            assignment->sources.push_back(oneIn(3) ? Source{Source::Kind::Counter} : anySource());
            assignment->separator = oneIn(2) ? u", "_s : u"^"_s;
            for (Source &source : assignment->sources) {
                if (!source.field.empty() && inbound.format.kind != Format::Kind::Csv
                    && m_count % 2 == 0)
                    source.pick = Source::Pick::All;
            }
        } else if (assignment) {
            assignment->conversions.push_back(anyConversion());
        }
    }

    Row scriptRow()
    {
        Row row{Script(), {}, u"script%1"_s.arg(++m_count)};
        row.step.name = "com.mirth.connect.plugins.javascriptstep.JavaScriptStep";
        row.step.attributes = {{"version", "4.5.2"}}; // OIE would migrate it otherwise.
        row.step.set("enabled", "true"); // OIE would skip it otherwise.
        row.step.set("script", u"channelMap.put('v', '%1');"_s.arg(row.name).toUtf8());
        return row;
    }

    Row variableRow()
    {
        Assignment assignment{{}, {anySource()}};
        if (oneIn(2)) {
            assignment.sources = {{Source::Kind::Constant, {}, u' ' + newText() + u' '}};
            assignment.conversions = {{Conversion::Kind::Trim}};
        }
        assignment.variable = u"v"_s;
        assignment.map = u"channelMap"_s;
        return {assignment};
    }

    static void collectPaths(const std::vector<Row> &rows, RowPath path, std::vector<RowPath> &all)
    {
        path.push_back(0);
        for (const Row &row : rows) {
            all.push_back(path);
            collectPaths(row.rows, path, all);
            ++path.back();
        }
    }

    QRandomGenerator m_random;
    int m_count = 0;
    QStringList m_values; // Those of the inputs.
};

// A mistake in the steps: `right` is replaced with `wrong`.
struct Fault
{
    QByteArray right = {};
    QByteArray wrong = {};

    void plantIn(PropertyTree &element) const
    {
        element.text.replace(right, wrong);
        for (PropertyTree &child : element.children)
            plantIn(child);
    }
};

// Writes a folder with channel.xml, the inputs in messages/ and the source's Encoded content for
// each in encoded/. The channel has a Channel Reader, and the default properties of its data types.
void writeChannel(const QString &kind, int seed, const PropertyTree &mapping,
                  const QStringList &inputs,
                  const std::vector<TransformerRunner::Outcome> &outcomes)
{
    const QString title = u"%1_%2"_s.arg(kind).arg(seed);
    if (!qEnvironmentVariableIsSet("MILLRACE_MAPPINGS_FOLDER"))
        return;
    const QDir folder(qEnvironmentVariable("MILLRACE_MAPPINGS_FOLDER") + u'/' + title);
    const auto write = [&folder](const QString &name, const QByteArray &content) {
        QFile file(folder.filePath(name));
        if (!folder.mkpath(QFileInfo(file).path()) || !file.open(QIODevice::WriteOnly)
            || file.write(content) < 0)
            qFatal("Cannot write %s", qPrintable(file.fileName()));
    };
    QFile file(sourcePath("tests/cases/json_no_steps/channel.xml"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    PropertyTree channel = need(authoring::readElement(file.readAll()));
    channel.set("id", u"00000000-0000-4000-8000-%1"_s.arg(seed, 12, 10, QChar(u'0')).toUtf8());
    channel.set("name", title.toUtf8());
    const auto setType = [](PropertyTree &transformer, const QByteArray &side,
                            const QString &name) {
        const auto type = std::ranges::find(authoring::dataTypes(), name,
                                            &DataTypeDescription::name);
        transformer.set(QByteArray(side + "DataType"), name.toUtf8());
        PropertyTree &properties = *transformer.child(QByteArray(side + "Properties"));
        properties = {
            properties.name, {{"class", type->propertiesClass}, {"version", "4.5.2"}}, {}, {}};
        for (const PropertySpec &spec : type->properties) {
            if (!spec.defaultValue.isEmpty())
                properties.set(spec.key, spec.defaultValue);
        }
        const QByteArray family =
            QByteArray(type->propertiesClass).replace("DataTypeProperties", "");
        for (PropertyTree &part : properties.children)
            part.attributes = {{"class", family + part.name.left(1).toUpper() + part.name.mid(1)},
                               {"version", "4.5.2"}};
    };
    PropertyTree &source = *channel.find("sourceConnector/transformer");
    setType(source, "inbound", mapping.string("inboundDataType"));
    setType(source, "outbound", mapping.string("outboundDataType"));
    const char namesKey[] = "inboundProperties/serializationProperties/columnNames";
    if (const PropertyTree *names = mapping.find(namesKey)) {
        source.set(namesKey, {});
        *source.find(namesKey) = *names;
    }
    source.set("elements", {});
    *source.child("elements") = *mapping.child("elements");
    source.set("outboundTemplate", mapping.value("outboundTemplate").toBase64());
    source.child("outboundTemplate")->attributes = {{"encoding", "base64"}};
    for (const QByteArray side : {"inbound", "outbound"})
        setType(*channel.find("destinationConnectors/connector/transformer"), side, u"RAW"_s);
    write(u"channel.xml"_s, writeProperties(channel));
    for (qsizetype at = 0; at < inputs.size(); ++at) {
        write(u"messages/%1.txt"_s.arg(at + 1), inputs[at].toUtf8());
        // OIE has no levels, so there a refused message fails in the transformer.
        const TransformerRunner::Outcome &outcome = outcomes[size_t(at)];
        write(u"encoded/%1.txt"_s.arg(at + 1), outcome.isRefused ? "" : outcome.encoded.toUtf8());
    }
}

// Returns what is wrong with the table of `seed`, or an empty string.
QString problemOf(int seed, const Fault &fault = {})
{
    GeneratedMapping mapping(seed);
    // Two more edits follow the conditions and removals. They would only hide a planted fault.
    for (int edits = 0; edits < (fault.right.isEmpty() ? 20 : 14); ++edits) {
        if (!(edits >= 14 && edits < 18 ? mapping.restrict() : mapping.edit()))
            continue;
        const Table read = readTable(mapping.transformer);
        PropertyTree again = mapping.transformer;
        if (read != mapping.table || !writeTable(again, read) || again != mapping.transformer)
            return u"These steps are not read back:\n"_s
                + QString::fromUtf8(writeProperties(mapping.transformer));
        mapping.table = read;
    }
    if (const QStringList warnings = TransformerRunner::portabilityWarnings(mapping.transformer);
        !warnings.isEmpty())
        return warnings.join(u'\n');
    if (!fault.right.isEmpty())
        fault.plantIn(mapping.transformer);

    QStringList inputs;
    for (const NodePointer &input : mapping.inputs)
        inputs << mapping.inbound.write(*input);
    QStringList outputs;
    const auto outcomes = TransformerRunner().outcomes(mapping.transformer, inputs);
    for (const TransformerRunner::Outcome &outcome : outcomes)
        outputs << (outcome.encoded.isNull() ? outcome.complaints.join(u'\n') : outcome.encoded);
    if (fault.right.isEmpty())
        writeChannel(u"mapping"_s, seed, mapping.transformer, inputs, outcomes);
    for (qsizetype at = 0; at < inputs.size(); ++at) {
        Evaluator evaluator(mapping.table, *mapping.inputs[size_t(at)], mapping.outboundTemplate);
        const QString expected = mapping.outbound.normalized(
            mapping.outbound.write(*evaluator.output()));
        const QString actual = mapping.outbound.normalized(outputs[at]);
        if (actual != expected) {
            const qsizetype start = std::max<qsizetype>(
                0, std::ranges::mismatch(actual, expected).in1 - actual.begin() - 100);
            return u"The output for input %1 differs.\nEngine:    %2\nEvaluator: %3"_s
                .arg(QString::number(at), actual.mid(start, 400), expected.mid(start, 400))
                .replace(u'\r', u"\\r"_s);
        }
    }
    return {};
}

// Likewise, by the oracle that knows only what was dragged.
QString lossOf(int seed)
{
    const DraggedMapping mapping(seed);
    if (mapping.mostAnswers > 2)
        return u"A drag has %1 answers"_s.arg(mapping.mostAnswers);
    QStringList inputs;
    for (const DraggedMapping::Input &input : mapping.inputs)
        inputs += input.messages;
    const auto all = TransformerRunner().outcomes(mapping.transformer, inputs);

    auto first = all.begin();
    for (const DraggedMapping::Input &input : mapping.inputs) {
        const std::vector<TransformerRunner::Outcome> outcomes(first,
                                                               first + input.messages.size());
        if (const QString problem = mapping.problemOf(input, outcomes); !problem.isEmpty())
            return problem + u'\n'
                + QString::fromUtf8(writeProperties(withRowTexts(mapping.transformer)));
        first += input.messages.size();
    }
    writeChannel(u"dragged"_s, seed, mapping.transformer, inputs, all);
    return {};
}

// Likewise, by the oracle that knows only which values may change in place.
QString damageOf(int seed, const Fault &fault = {})
{
    InPlaceMapping mapping(seed);
    if (!fault.right.isEmpty())
        fault.plantIn(mapping.transformer);
    const auto outcomes = TransformerRunner().outcomes(mapping.transformer, mapping.inputs);
    QStringList problems;
    QStringList complaints = TransformerRunner::portabilityWarnings(mapping.transformer);
    QStringList outputs;
    for (const TransformerRunner::Outcome &outcome : outcomes) {
        if (!outcome.encoded.isEmpty())
            problems << mapping.problemOf(outputs.size(), outcome.encoded);
        complaints += outcome.complaints;
        outputs << outcome.encoded;
    }
    if (fault.right.isEmpty()) {
        if (readTable(mapping.transformer) != mapping.table)
            problems << u"The steps are not read back"_s;
        writeChannel(u"in_place"_s, seed, mapping.transformer, mapping.inputs, outcomes);
    }

    problems.removeAll(QString());
    return (problems + complaints).join(u'\n');
}

// Likewise, by the oracle that knows which group each segment was generated for.
QString wrongSegmentOf(int seed, const Fault &fault = {})
{
    reshaped::ReshapedMapping mapping(seed);
    if (readTable(mapping.transformer) != mapping.table)
        return u"The steps are not read back"_s;
    if (!fault.right.isEmpty())
        fault.plantIn(mapping.transformer);

    QStringList problems = TransformerRunner::portabilityWarnings(mapping.transformer);
    QStringList outputs;
    const auto outcomes = TransformerRunner().outcomes(mapping.transformer, mapping.inputs);
    for (const auto &outcome : outcomes) {
        problems << mapping.problemOf(outputs.size(), outcome);
        outputs << outcome.encoded;
    }
    if (fault.right.isEmpty())
        writeChannel(u"reshaped"_s, seed, mapping.transformer, mapping.inputs, outcomes);
    problems.removeAll(QString());
    return problems.value(0);
}

// Gives each row that can take them a choice and an Expression.
void makeChoices(std::vector<Row> &rows, const Table &table, const QStringList &values,
                 QRandomGenerator &random)
{
    using enum Source::Pick;
    for (Row &row : rows) {
        makeChoices(row.rows, table, values, random);
        auto *assignment = std::get_if<Assignment>(&row.content);
        if (!assignment || assignment->isRemoval())
            continue;
        if (assignment->copy == Assignment::Copy::Text && assignment->conversions.empty())
            assignment->conversions = {{.kind = Conversion::Kind::Expression,
                                        .expression = u"value && value.slice(1) + value.length"_s}};

        Source &source = assignment->sources.front();
        if (!takesPick(source, *assignment, table))
            continue;
        source.pick = std::array{First, All, Only, Usual}[random.bounded(4u)];
        if (random.bounded(2) == 0) {
            source.where = qualifierFor(source.field, source.field,
                                        values.value(random.bounded(values.size() + 1)));
            source.where->test = ConditionTest(random.bounded(int(ConditionTest::Matches)));
            source.where->letterCase = LetterCase(random.bounded(2));
        }
    }
}

class TestGeneratedMappings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void engineAgreesWithEvaluator()
    {
        const int first = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS_SEED");
        const int asked = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS");
        int failures = 0;
        for (int seed = first; seed < first + (asked > 0 ? asked : 8) && failures < 5; ++seed) {
            if (const QString problem = problemOf(seed); !problem.isEmpty()) {
                qWarning("Seed %d: %s", seed, qPrintable(problem));
                ++failures;
            }
        }
        QCOMPARE(failures, 0);
    }

    void defaultAnswersLoseAndCombineNothing()
    {
        const int first = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS_SEED");
        const int asked = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS");
        int failures = 0;
        for (int seed = first; seed < first + (asked > 0 ? asked : 40); ++seed) {
            if (const QString problem = lossOf(seed); !problem.isEmpty()) {
                qWarning("Seed %d: %s", seed, qPrintable(problem));
                ++failures;
            }
        }
        QCOMPARE(failures, 0);
    }

    void changesOnlyTargetsInPlace()
    {
        const int first = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS_SEED");
        const int asked = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS");
        int failures = 0;
        for (int seed = first; seed < first + (asked > 0 ? asked : 16); ++seed) {
            if (const QString problem = damageOf(seed); !problem.isEmpty()) {
                qWarning("Seed %d: %s", seed, qPrintable(problem));
                ++failures;
            }
        }
        QCOMPARE(failures, 0);
    }

    void followsLabelsInOtherShapes()
    {
        const int first = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS_SEED");
        const int asked = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS");
        int failures = 0;
        for (int seed = first; seed < first + (asked > 0 ? asked : 40); ++seed) {
            if (const QString problem = wrongSegmentOf(seed); !problem.isEmpty()) {
                qWarning("Seed %d: %s", seed, qPrintable(problem));
                ++failures;
            }
        }
        QCOMPARE(failures, 0);
    }

    void catchesValuesOfOtherGroups_data()
    {
        QTest::addColumn<QByteArray>("right");
        QTest::addColumn<QByteArray>("wrong");
        const auto row = [](const char *name, const char *right, const char *wrong) {
            QTest::newRow(name) << QByteArray(right) << QByteArray(wrong);
        };
        row("a row reads the first patient", "(all.PID || []).length > 1", "false");
        row("a claim does not end", "CLP: 6, CLM: 6, ", "");
        row("a missing group clears the target", "if (lacking)", "if (false)");
        row("a join keeps its constant", "hasValue ? joined", "true ? joined");
    }

    void catchesValuesOfOtherGroups()
    {
        QFETCH(QByteArray, right);
        QFETCH(QByteArray, wrong);
        int seed = 0;
        while (seed < 60 && wrongSegmentOf(seed, {right, wrong}).isEmpty())
            ++seed;
        QVERIFY(seed < 60);
        QCOMPARE(wrongSegmentOf(seed), QString());
    }

    void catchesAChangeOfOtherItems()
    {
        const Fault fault{"return MappingTable.condition.holds(part, rule);", "return true;"};
        int seed = 0;
        while (seed < 20 && !damageOf(seed, fault).contains(u"Outside the targets"))
            ++seed;
        QVERIFY(seed < 20);
    }

    // The oracle for the output of these is OIE.
    void choicesArePortable()
    {
        const int asked = qEnvironmentVariableIntValue("MILLRACE_MAPPINGS");
        for (int seed = 0; seed < (asked > 0 ? asked : 8); ++seed) {
            DraggedMapping mapping(seed);
            QRandomGenerator random{quint32(seed)};
            Table table = readTable(mapping.transformer);
            makeChoices(table.rows, table, mapping.inputs[2].expected, random);
            need(writeTable(mapping.transformer, table));
            QCOMPARE(TransformerRunner::portabilityWarnings(mapping.transformer), QStringList());

            QStringList inputs;
            for (const DraggedMapping::Input &input : mapping.inputs)
                inputs += input.messages;
            writeChannel(u"chosen"_s, seed, mapping.transformer, inputs,
                         TransformerRunner().outcomes(mapping.transformer, inputs));
        }
    }

    // Likewise. tst_row_values and tst_fhir_rows have the oracles in Millrace.
    void conversionsArePortable()
    {
        using namespace test::rows;
        PropertyTree results = newTransformer("HL7V2", "JSON", uR"({"entry":[{}]})"_s);
        Table table = need(planTypeDrop(readTable(results),
                                        {path("OBX[0]/OBX.5[0]"), u"NM"_s,
                                         path("entry[0]/valueQuantity"), u"Quantity"_s}))
                          .front()
                          .table;
        table.zone = u"America/Chicago"_s;
        Assignment born = copy("PID/PID.7", "birth");
        born.conversions = {
            {Conversion::Kind::Date, u"d-MMM-yy h:mm a"_s, u"MMMM d yyyy'T'HH:mm:ss.SSSXXX"_s}};
        born.condition = Condition::ofScript(u"// XML\nreturn msg.PID['PID.1']['PID.1.1'];"_s);
        table.rows.insert(table.rows.begin(), {born});
        need(writeTable(results, table));
        QStringList inputs;
        for (const char *segments :
             {"PID|1||||||11-FEB-44 1:05 PM\rOBX||TS|||202611010130\rOBX||DTM|||202603080300+0100",
              "PID|||||||x\rOBX||NM|||1.50|g^^UCUM\rOBX||SN|||^1^-^2\rOBX||SN|||<^1^:^8",
              "PID|1||||||x", "OBX||CWE|||a^b^LN\rOBX||FT|||\\H\\M\\XC3BC\\\\N\\\\.sp2\\a~b"})
            inputs << header + QLatin1String(segments);

        PropertyTree claims = newTransformer("EDI/X12", "EDI/X12");
        table = readTable(claims);
        table.rows = {{constant(u"PAYER"_s, "ISA/ISA.08/ISA.08.1")},
                      {Assignment{path("REF"), {{Source::Kind::Removal}}}}};
        need(writeTable(claims, table));
        const QStringList interchange{
            u"ISA*00*          *00*          *ZZ*A              *ZZ*B              *260101*1200*^*"
            "00501*000000007*0*P*:~GS*HC*S*R*20260101*1200*7*X*1~ST*837*1~REF*a~SE*3*1~GE*1*7~"
            "IEA*1*000000007~"_s};

        int number = 0;
        for (const auto &[transformer, messages] :
             {std::pair(results, inputs), std::pair(claims, interchange)}) {
            QCOMPARE(TransformerRunner::portabilityWarnings(transformer), QStringList());
            const auto outcomes = TransformerRunner().outcomes(transformer, messages);
            QCOMPARE(outcomes.front().complaints, QStringList());
            writeChannel(u"converted"_s, ++number, transformer, messages, outcomes);
        }
    }

    void catchesPlantedFaults_data()
    {
        QTest::addColumn<QByteArray>("right");
        QTest::addColumn<QByteArray>("wrong");
        QTest::addColumn<int>("firstSeed"); // Only saves time, by skipping those known to miss it.
        const auto row = [](const char *name, const char *right, const char *wrong,
                            int firstSeed = 0) {
            QTest::newRow(name) << QByteArray(right) << QByteArray(wrong) << firstSeed;
        };
        row("HL7 text is not escaped", "return m == marks.length ? text", "return true ? text");
        row("every item gets the first values", "inItems1[itemIndex1]", "inItems1[0]");
        row("an order gets the results of all orders", "var scope = scopeOf(node, name), found",
            "var scope = scopeOf(node.parent(), name), found");
        row("a new segment splits a group", "at = itemAt(last).to", "at = last + 1");
        row("the header row becomes an item", "n = skipped(node)", "n = 0", 12);
        row("the value for other codes is ignored", "? repetition : otherwise",
            "? repetition : repetition", 10);
    }

    void catchesPlantedFaults()
    {
        QFETCH(QByteArray, right);
        QFETCH(QByteArray, wrong);
        QFETCH(int, firstSeed);
        int seed = firstSeed;
        while (seed < 60 && problemOf(seed, {right, wrong}).isEmpty())
            ++seed;
        QVERIFY(seed < 60);
        QCOMPARE(problemOf(seed), QString());
        qInfo("Caught by seed %d", seed);
    }
};

MILLRACE_TEST(TestGeneratedMappings)

} // namespace tst_generated_mappings

#include "tst_generated_mappings.moc"
