// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/steps.h"

#include "engine/authoring/mapping/functions_step.h"
#include "engine/authoring/mapping/row_reader.h"
#include "engine/authoring/mapping/row_writer.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/model/script_elements.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

using Steps = std::vector<PropertyTree>;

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

Format::Kind kindOf(const PropertyTree &transformer, const QByteArray &side)
{
    const QString type = transformer.trimmed(QByteArray(side + "DataType"));
    if (type == u"HL7V2") {
        // The strict parser gives XML with groups and other names, which only it can escape.
        const bool isStrict = transformer.flag(
            QByteArray(side + "Properties/serializationProperties/useStrictParser"), false);
        return isStrict ? Format::Kind::Xml : Format::Kind::Hl7;
    }
    if (type == u"XML" || type == u"HL7V3" || type == u"EDI/X12" || type == u"NCPDP"
        || type == u"DICOM")
        return Format::Kind::Xml;
    if (type == u"JSON")
        return Format::Kind::Json;
    return type == u"DELIMITED" ? Format::Kind::Csv : Format::Kind::Other;
}

std::optional<QStringList> outboundDelimiters(const PropertyTree &transformer)
{
    const QString type = transformer.trimmed("outboundDataType");
    if (type == u"EDI/X12")
        return QStringList();
    if (type != u"NCPDP")
        return std::nullopt;
    const auto delimiter = [&](const QByteArray &name, const char *usual) {
        const QByteArray key = "outboundProperties/deserializationProperties/" + name;
        return QString::fromUtf8(unescapeDelimiter(transformer.value(key, usual)));
    };
    return QStringList{delimiter("segmentDelimiter", "0x1E"), delimiter("groupDelimiter", "0x1D"),
                       delimiter("fieldDelimiter", "0x1C")};
}

QString givenName(const PropertyTree &step, const RecognizedStep &recognized)
{
    const QString name = step.string("name");
    return name == recognized.generatedName ? QString() : name;
}

// `position` is that of the first of `steps`.
std::vector<Row> readRows(const Steps &steps, const Scope &scope, std::vector<int> position)
{
    std::vector<Row> rows;
    for (const PropertyTree &step : steps) {
        if (!scope.levels.empty() || !isFunctionsStep(step)) {
            const RecognizedStep found = recognizeStep(step, scope);
            Row row{found.content, {},       givenName(step, found), step.flag("enabled", true),
                    step,          position, found.isGenerated};
            if (const auto *loop = std::get_if<Loop>(&row.content)) {
                Steps inner = inExecutionOrder(step.find("properties/children"));
                if (found.isGenerated)
                    inner.erase(inner.begin());
                std::vector<int> first = position;
                first.push_back(found.isGenerated ? 1 : 0);
                row.rows = readRows(inner, scope.inside(*loop, found.indexVariable), first);
            }
            rows.push_back(std::move(row));
        }
        ++position.back();
    }
    return rows;
}

bool containsJavaScript(const Row &row)
{
    const auto *assignment = std::get_if<Assignment>(&row.content);
    return std::holds_alternative<Script>(row.content)
        || (assignment
            && std::ranges::count(assignment->sources, Source::Kind::Expression, &Source::kind) > 0)
        || std::ranges::any_of(row.rows, containsJavaScript);
}

// Writes the steps of a table, except for the one with the functions.
class RowsWriter
{
public:
    Result<Steps> write(const std::vector<Row> &rows, const Scope &scope)
    {
        Steps steps;
        for (const Row &row : rows) {
            ASSIGN_OR_RETURN(PropertyTree step, write(row, scope));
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
        if (step.name.isEmpty() || found.content != row.content) {
            const QString index = step.trimmed("properties/indexVariable");
            if (!index.isEmpty() && !index.startsWith(u"itemIndex") && containsJavaScript(row)) {
                return Error{
                    ErrorCode::Invalid,
                    u"Cannot rewrite the Iterator over %1, because its scripts may use "
                    "the index variable %2"_s.arg(step.trimmed("properties/target"), index)};
            }
            ASSIGN_OR_RETURN(step, generateStep(row.content, scope));
            found = {row.content, true, step.string("name")};
        }
        if (row.name != givenName(step, found))
            step.set("name", (row.name.isEmpty() ? found.generatedName : row.name).toUtf8());
        if (row.isEnabled != step.flag("enabled", true))
            step.set("enabled", row.isEnabled ? "true" : "false");
        m_needsFunctions |= found.isGenerated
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

} // namespace

QByteArray outboundTemplateOf(const PropertyTree &transformer)
{
    const PropertyTree *element = transformer.child("outboundTemplate");
    if (!element)
        return {};
    const bool isEncoded = element->attribute("encoding") == "base64";
    return (isEncoded ? QByteArray::fromBase64(element->text) : element->text).trimmed();
}

int maxTemplateItems(const PropertyTree &transformer, const Path &list)
{
    MILLRACE_CHECK(!list.empty());
    const QString text = QString::fromUtf8(outboundTemplateOf(transformer));
    const QString name = QRegularExpression::escape(list.back().name);
    const auto count = [&text](const QString &pattern) {
        return int(text.count(QRegularExpression(pattern)));
    };
    switch (kindOf(transformer, "outbound")) {
    case Format::Kind::Hl7:
        // MSH-2 has one repetition separator, and each further one adds an item to some field.
        return list.back().name.contains(u'.') ? int(text.count(text.mid(5, 1)))
                                               : count(uR"([\r\n]%1)"_s.arg(name));
    case Format::Kind::Csv: return 1 + count(uR"([\r\n][^\r\n])"_s);
    case Format::Kind::Json: break;
    default: return count(uR"((?<![/\w])%1\b)"_s.arg(name));
    }
    const QJsonDocument document = QJsonDocument::fromJson(text.toUtf8());
    QJsonValue value = document.isArray() ? QJsonValue(document.array()) : document.object();
    for (const PathPart &part : list) {
        if (!part.name.isEmpty())
            value = value.toObject().value(part.name);
        if (part.index != PathPart::single && &part != &list.back())
            value = value.toArray().at(std::max(part.index, 0));
    }
    return int(value.toArray().size());
}

Table readFormats(const PropertyTree &transformer)
{
    Table table{{kindOf(transformer, "inbound")},
                {kindOf(transformer, "outbound")},
                outboundTemplateOf(transformer).isEmpty()};
    if (table.targetFormat().kind == Format::Kind::Xml)
        table.delimiters = outboundDelimiters(transformer);
    if (const PropertyTree *list = transformer.child("elements")) {
        for (const PropertyTree &step : list->children)
            readFormatSettings(step, table);
    }
    return table;
}

Table readTable(const PropertyTree &transformer)
{
    Table table = readFormats(transformer);
    table.rows = readRows(inExecutionOrder(transformer.child("elements")), {table}, {0});
    return table;
}

Result<void> writeTable(PropertyTree &transformer, const Table &table)
{
    const Steps before = inExecutionOrder(transformer.child("elements"));
    RowsWriter writer;
    ASSIGN_OR_RETURN(Steps steps, writer.write(table.rows, {table}));
    // Scripts may use the functions too, for example after a generated step has been edited.
    const bool keepsFunctions = std::ranges::any_of(before, isFunctionsStep)
        && std::ranges::any_of(steps, [](const PropertyTree &step) {
                                    return writeProperties(step).contains("Mapping.");
                                });
    const auto hasSettings = [](const Format &format) { return format != Format{format.kind}; };
    if (writer.needsFunctions() || keepsFunctions || hasSettings(table.inbound)
        || hasSettings(table.targetFormat()) || table.outbound.hasHeader)
        RETURN_IF_ERROR(addFunctionsStep(steps, table));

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

Result<QString> fieldExpression(const Table &table, const RowPath &loop, const Path &field)
{
    const Scope scope = scopeInside(table, loop);
    Row row{Assignment{{}, {{Source::Kind::Field, field}}}};
    bindToLoops(row, scope, 0);
    return fieldScript(std::get<Assignment>(row.content).sources.front().field, scope);
}

} // namespace millrace::authoring::mapping
