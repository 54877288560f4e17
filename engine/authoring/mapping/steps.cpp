// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/steps.h"

#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/mapping/functions_step.h"
#include "engine/authoring/mapping/migration/earlier_functions.h"
#include "engine/authoring/mapping/plain_steps.h"
#include "engine/authoring/mapping/row_reader.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/row_writer.h"
#include "engine/authoring/mapping/stored_data.h"
#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "engine/model/config/script_elements.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

using Steps = std::vector<PropertyTree>;

const char headerRecordsKey[] = "inboundProperties/batchProperties/batchSkipRecords";

Steps inExecutionOrder(const PropertyTree *list)
{
    Steps steps;
    if (list) {
        for (const size_t at : scriptElementOrder(*list))
            steps.push_back(list->children[at]);
    }
    return steps;
}

Steps renumbered(Steps steps, const QByteArray &prefix = {})
{
    for (size_t at = 0; at < steps.size(); ++at) {
        const QByteArray number = prefix + QByteArray::number(qsizetype(at));
        steps[at].set("sequenceNumber", number);
        if (PropertyTree *list = steps[at].find("properties/children"))
            list->children = renumbered(inExecutionOrder(list), number + '-');
    }
    return steps;
}

DataFormat dataFormatAt(const PropertyTree &transformer, const QByteArray &side)
{
    return DataTypeRegistry::shared().formatOf(transformer.trimmed(QByteArray(side + "DataType")));
}

Format::Kind kindOf(const PropertyTree &transformer, const QByteArray &side)
{
    const DataFormat format = dataFormatAt(transformer, side);
    if (format.syntax == TextKind::Hl7) {
        // The strict parser gives XML with groups and other names, which only it can escape.
        const bool isStrict = transformer.flag(
            QByteArray(side + "Properties/serializationProperties/useStrictParser"), false);
        return isStrict ? Format::Kind::Xml : Format::Kind::Hl7;
    }
    if (format.records == RecordLayout::Rows)
        return Format::Kind::Csv;

    switch (format.serialization) {
    case SerializationKind::Xml: return Format::Kind::Xml;
    case SerializationKind::Json: return Format::Kind::Json;
    case SerializationKind::Raw: break;
    }
    return Format::Kind::Other;
}

RecordLayout xmlRecordsOf(const PropertyTree &transformer, const QByteArray &side)
{
    return kindOf(transformer, side) == Format::Kind::Xml ? dataFormatAt(transformer, side).records
                                                          : RecordLayout::None;
}

std::optional<QStringList> outboundDelimiters(const PropertyTree &transformer)
{
    const DataTypeInfo *type = DataTypeRegistry::shared().find(
        transformer.trimmed("outboundDataType"));
    if (!type || !type->outboundDelimiters)
        return std::nullopt;
    const PropertyTree *properties = transformer.child("outboundProperties");
    return type->outboundDelimiters(properties ? *properties : PropertyTree());
}

QString givenName(const PropertyTree &step, const RecognizedStep &recognized)
{
    const QString name = step.string("name");
    return name == recognized.generatedName ? QString() : name;
}

// A loop of an earlier version is converted with all its steps or not at all, because their
// functions cannot share its items with the present ones.
bool isPartlyConverted(const Row &loop)
{
    return loop.isOutdated && std::ranges::any_of(loop.rows, [](const Row &row) {
               return !row.isGenerated && needsEarlierFunctions(row.step);
           });
}

// Reads the steps of one transformer as rows.
class RowsReader
{
public:
    explicit RowsReader(const Steps &steps)
        : m_hasPresentFunctions(std::ranges::any_of(steps, isFunctionsStep)),
          m_hasEditedEarlierFunctions(std::ranges::any_of(steps, [](const PropertyTree &step) {
              return definesEarlierFunctions(step) && !isEarlierHelperStep(step);
          }))
    {}

    // `position` is that of the first of `steps`.
    std::vector<Row> read(const Steps &steps, const Scope &scope, std::vector<int> position) const
    {
        std::vector<Row> rows;
        for (const PropertyTree &step : steps) {
            if (!scope.levels.empty() || !isHidden(step))
                rows.push_back(read(step, scope, position));
            ++position.back();
        }
        return rows;
    }

private:
    // Only one step before the rows can be hidden; see hidden_steps.h.
    bool isHidden(const PropertyTree &step) const
    {
        return isFunctionsStep(step) || isLastStep(step)
            || (!m_hasPresentFunctions && isEarlierHelperStep(step));
    }

    Row read(const PropertyTree &step, const Scope &scope, const std::vector<int> &position) const
    {
        Row script{Script(), {}, step.string("name"), step.flag("enabled", true), step, position};
        const RecognizedStep found = recognizeStep(step, scope);
        if (found.isOutdated && m_hasEditedEarlierFunctions)
            return script;

        Row row = script;
        row.content = found.content;
        row.name = givenName(step, found);
        row.isGenerated = found.isGenerated;
        row.isOutdated = found.isOutdated;
        if (const auto *loop = std::get_if<Loop>(&row.content)) {
            Steps inner = inExecutionOrder(step.find("properties/children"));
            if (found.isGenerated)
                inner.erase(inner.begin());
            std::vector<int> first = position;
            first.push_back(found.isGenerated ? 1 : 0);
            row.rows = read(inner, scope.inside(*loop, found.indexVariable), first);
        }
        return isPartlyConverted(row) ? script : row;
    }

    const bool m_hasPresentFunctions;
    const bool m_hasEditedEarlierFunctions;
};

std::vector<Row> readRows(const Steps &steps, const Table &table)
{
    return RowsReader(steps).read(steps, {table}, {0});
}

bool containsJavaScript(const Row &row)
{
    const auto *assignment = std::get_if<Assignment>(&row.content);
    return std::holds_alternative<Script>(row.content)
        || (assignment
            && std::ranges::count(assignment->sources, Source::Kind::Expression, &Source::kind) > 0)
        || (assignment
            && std::ranges::count(assignment->conversions, Conversion::Kind::Expression,
                                  &Conversion::kind)
                > 0)
        || std::ranges::any_of(row.rows, containsJavaScript);
}

// Returns the code with which steps that are not generated may change the message.
QByteArray handwrittenTargets(const std::vector<Row> &rows, const Scope &scope)
{
    QByteArray code;
    for (const Row &row : rows) {
        if (const auto *loop = std::get_if<Loop>(&row.content))
            code += handwrittenTargets(
                row.rows, scope.inside(*loop, row.step.trimmed("properties/indexVariable")));
        else if (row.step.child("messageSegment")) // An edited one becomes a generated step.
            code += std::holds_alternative<Script>(row.content)
                    || recognizeStep(row.step, scope).content == row.content
                ? row.step.value("messageSegment")
                : QByteArray();
        else if (std::holds_alternative<Script>(row.content) && !row.step.child("variable"))
            code += writeProperties(row.step);
    }
    return code;
}

// Writes the steps of a table, except for the helper steps.
class RowsWriter
{
public:
    Result<Steps> write(const std::vector<Row> &rows, const Scope &scope)
    {
        Steps steps;
        const QByteArray handwritten = scope.levels.empty() ? handwrittenTargets(rows, scope) : "";
        const auto isHandwritten = [&handwritten](const Path &path) {
            return !path.empty() && handwritten.contains(path.front().name.toLatin1());
        };
        for (const Row &row : rows) {
            const auto *assignment = std::get_if<Assignment>(&row.content);
            // Other steps may rely on the fields that the functions create on the way, or put text
            // directly into a field.
            const bool isPlain = assignment && plainScript(*assignment, scope)
                && staysInOrder(*assignment, {rows.data(), &row})
                && !isHandwritten(assignment->target)
                && !isHandwritten(assignment->sources.front().field);
            ASSIGN_OR_RETURN(
                PropertyTree step,
                write(row, {scope.table, scope.levels, isPlain ? Style::Plain : Style::Functions}));
            steps.push_back(std::move(step));
        }
        return steps;
    }

    bool needsFunctions() const { return m_needsFunctions; }

private:
    Result<PropertyTree> write(const Row &row, const Scope &scope)
    {
        PropertyTree step = row.step;
        const bool isScript = std::holds_alternative<Script>(row.content);
        RecognizedStep found = isScript ? RecognizedStep() : recognizeStep(step, scope);
        if (step.name.isEmpty() || found.content != row.content || found.isGenerated) {
            const QString index = step.trimmed("properties/indexVariable");
            if (!index.isEmpty() && !index.startsWith(u"itemIndex") && containsJavaScript(row)) {
                return Error{
                    ErrorCode::Invalid,
                    u"Cannot rewrite the Iterator over %1, because its scripts may use "
                    "the index variable %2"_s.arg(step.trimmed("properties/target"), index)};
            }
            ASSIGN_OR_RETURN(const PropertyTree generated, generateStep(row.content, scope));
            const QString code = generatedCodeOf(step);
            const bool isCurrent = found.content == row.content && storedDataIn(code)
                && isSameCode(code, generatedCodeOf(generated));
            if (!isCurrent)
                step = generated;
            found = {row.content, true, generated.string("name")};
        }
        if (row.name != givenName(step, found))
            step.set("name", (row.name.isEmpty() ? found.generatedName : row.name).toUtf8());
        if (row.isEnabled != step.flag("enabled", true))
            step.set("enabled", row.isEnabled ? "true" : "false");
        m_needsFunctions |= found.isGenerated && scope.style != Style::Plain
            && !std::holds_alternative<RemoveEmptyValues>(row.content);

        if (const auto *loop = std::get_if<Loop>(&row.content)) {
            ASSIGN_OR_RETURN(Steps inner,
                             write(row.rows, scope.inside(*loop, found.indexVariable)));
            PropertyTree &list = *step.find("properties/children");
            if (found.isGenerated)
                inner.insert(inner.begin(), inExecutionOrder(&list).front());
            for (size_t at = 0; at < inner.size(); ++at)
                inner[at].set("sequenceNumber", QByteArray::number(qsizetype(at)));
            list.children = std::move(inner);
        }
        return step;
    }

    bool m_needsFunctions = false;
};

void replaceCodeOfRows(PropertyTree &list, const std::vector<Row> &rows, const Table &table)
{
    const std::vector<size_t> order = scriptElementOrder(list);
    for (const Row &row : rows) {
        PropertyTree &step = list.children[order[size_t(row.position.back())]];
        if (PropertyTree *inner = step.find("properties/children"); inner && !row.rows.empty())
            replaceCodeOfRows(*inner, row.rows, table);
        if (!row.isGenerated || std::holds_alternative<RemoveEmptyValues>(row.content))
            continue;
        QByteArray text = rowText(row.content, table).toUtf8();
        if (row.isOutdated)
            text += "\nNot yet updated";
        if (PropertyTree *inner = step.find("properties/children")) {
            inner->children.erase(inner->children.begin()
                                  + qsizetype(scriptElementOrder(*inner).front()));
            step.set("properties/target", text);
            step.set("properties/indexVariable", {});
        } else {
            step.set("row", text);
        }

        // A generated name only repeats the start of the text.
        for (PropertyTree &child : step.children) {
            if (child.name == "name" && row.name.isEmpty())
                child.name = "generatedName";
        }
        std::erase_if(step.children,
                      [](const PropertyTree &child) { return child.name == "script"; });
    }
}

} // namespace

QByteArray outboundTemplateOf(const PropertyTree &transformer)
{
    const PropertyTree *element = transformer.child("outboundTemplate");
    if (!element)
        return {};
    const bool isEncoded = element->attribute("encoding") == "base64";
    return (isEncoded ? QByteArray::fromBase64(element->text) : element->text).trimmed();
}

bool isHelperStep(const PropertyTree &step)
{
    return isFunctionsStep(step) || isLastStep(step) || isEarlierHelperStep(step);
}

Arrival arrivalAt(const PropertyTree &connector)
{
    return connector.flag("properties/sourceConnectorProperties/processBatch", false)
        ? Arrival::Split
        : Arrival::Whole;
}

Table readFormats(const PropertyTree &transformer, Arrival arrival)
{
    Table table{{kindOf(transformer, "inbound")},
                {kindOf(transformer, "outbound")},
                outboundTemplateOf(transformer).isEmpty()};
    table.arrival = arrival;
    table.inbound.records = xmlRecordsOf(transformer, "inbound");
    table.outbound.records = xmlRecordsOf(transformer, "outbound");
    if (table.inbound.kind == Format::Kind::Csv) {
        table.inbound.hasHeader = arrival == Arrival::Whole
            && transformer.number(headerRecordsKey, 0) == 1;
        if (const PropertyTree *names = transformer.find(
                "inboundProperties/serializationProperties/columnNames")) {
            for (const PropertyTree &name : names->children)
                table.inbound.columnNames << QString::fromUtf8(name.text);
        }
    }

    if (table.targetFormat().kind == Format::Kind::Xml)
        table.delimiters = outboundDelimiters(transformer);
    if (const PropertyTree *list = transformer.child("elements")) {
        for (const PropertyTree &step : list->children)
            readFormatSettings(step, table);
    }
    return table;
}

Table readTable(const PropertyTree &transformer, Arrival arrival)
{
    Table table = readFormats(transformer, arrival);
    table.rows = readRows(inExecutionOrder(transformer.child("elements")), table);
    return table;
}

Result<void> writeTable(PropertyTree &transformer, const Table &table)
{
    if (hasOutdatedRows(table.rows)) {
        if (table == readTable(transformer, table.arrival))
            return {};
        return Error{ErrorCode::Invalid, u"Update the table before you change it."_s};
    }

    const Steps before = inExecutionOrder(transformer.child("elements"));
    RowsWriter writer;
    ASSIGN_OR_RETURN(Steps steps, writer.write(table.rows, {table}));
    keepEarlierHelperSteps(steps, before);
    // Scripts may use the functions too, for example after a generated step has been edited.
    const bool keepsFunctions = std::ranges::any_of(steps, [](const PropertyTree &step) {
        return writeProperties(step).contains("MappingTable.");
    });
    // Only that step holds these settings.
    if (writer.needsFunctions() || keepsFunctions || !table.inbound.structure.isEmpty()
        || !table.targetFormat().structure.isEmpty() || table.outbound.hasHeader) {
        Table written = table;
        written.rows = readRows(steps, table);
        RETURN_IF_ERROR(addHelperSteps(steps, written));
    }

    if (table.inbound.kind == Format::Kind::Csv && table.arrival == Arrival::Whole
        && table.inbound.hasHeader != (transformer.number(headerRecordsKey, 0) == 1))
        transformer.set(headerRecordsKey, table.inbound.hasHeader ? "1" : "0");
    steps = renumbered(std::move(steps));
    if (steps != renumbered(before)) {
        transformer.set("elements", {});
        transformer.child("elements")->children = std::move(steps);
    }
    return {};
}

Result<void> checkTable(const Table &table)
{
    PropertyTree transformer;
    return writeTable(transformer, table);
}

Result<QString> fieldExpression(const Table &table, const RowPath &loop, const Path &field,
                                FieldUse use)
{
    const Scope scope = scopeInside(table, loop);
    Row row{Assignment{field, {{Source::Kind::Field, field}}}};
    bindToLoops(row, scope, 0);
    const auto &bound = std::get<Assignment>(row.content);
    if (use == FieldUse::InboundText)
        return fieldScript(bound.sources.front().field, scope);
    const Side side = use == FieldUse::InboundElement ? Side::Source : Side::Target;
    const Path &path = side == Side::Source ? bound.sources.front().field : bound.target;
    if (boundLength(path) == 0)
        return Error{ErrorCode::NotFound, u"The field is outside the loop"_s};
    return elementScript(path, side, scope);
}

PropertyTree withRowTexts(PropertyTree document)
{
    if (const std::optional<FieldRule> rule = fieldRuleOf(document)) {
        std::erase_if(document.children, [](const PropertyTree &child) {
            return child.name == "field" || child.name == "condition" || child.name == "values";
        });
        document.set("test", rule->label().toUtf8());
        return document;
    }

    PropertyTree *list = document.child("elements");
    if (list && (document.name == "transformer" || document.name == "responseTransformer")) {
        const Table table = readTable(document);
        const QByteArray code = writeProperties(*list);
        const auto lacks = [&code](const QByteArray &object) {
            return code.contains(object + '.') && !code.contains("var " + object + " = ");
        };
        const bool lacksFunctions = hasGeneratedRows(table.rows)
            && (lacks("MappingTable") || lacks(earlierFunctionsObject.toUtf8()));
        replaceCodeOfRows(*list, table.rows, table);
        std::erase_if(list->children, isHelperStep);
        if (!table.zone.isEmpty())
            document.set("timeZone", table.zone.toUtf8());
        if (lacksFunctions)
            document.set("mappingFunctions", "missing");
    }
    for (PropertyTree &child : document.children)
        child = withRowTexts(std::move(child));
    return document;
}

} // namespace millrace::authoring::mapping
