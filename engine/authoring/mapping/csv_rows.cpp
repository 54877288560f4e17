// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/csv_rows.h"

#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimited/delimited_header.h"
#include "engine/model/config/hidden_steps.h"

#include <QRegularExpression>

namespace millrace::authoring::mapping {

namespace {

QStringList columnNamesFor(const QStringList &titles)
{
    QStringList names;
    for (const QString &title : titles) {
        const QString name = columnNameFor(title);
        names << (name.isEmpty() || names.contains(name) ? u"column%1"_s.arg(names.size() + 1)
                                                         : name);
    }
    return names;
}

void renameColumns(std::vector<Row> &rows, const Table &table, const QStringList &titles)
{
    const auto rename = [&](Path &path) {
        if (const qsizetype at = path.size() == 2 ? titles.indexOf(path[1].name) : -1; at >= 0)
            path[1].name = table.inbound.columnNames.at(at);
    };
    for (Row &row : rows) {
        renameColumns(row.rows, table, titles);
        if (auto *assignment = std::get_if<Assignment>(&row.content);
            assignment && row.isGenerated) {
            for (Source &source : assignment->sources)
                rename(source.field);
            for (auto *condition : partsOf(assignment->condition))
                rename(condition->subject.field);
            if (table.isInPlace)
                rename(assignment->target);
        } else if (auto *loop = std::get_if<Loop>(&row.content)) {
            for (auto *condition : partsOf(loop->condition))
                rename(condition->subject.field);
        }
    }
}

Result<void> takeSingleRows(PropertyTree &connector, const QStringList &titles)
{
    PropertyTree &transformer = *connector.child("transformer");
    const Arrival arrival = arrivalAt(connector);
    Table table = readTable(transformer, arrival);
    table.inbound.hasHeader = false;
    if (!titles.isEmpty()) {
        const char namesKey[] = "inboundProperties/serializationProperties/columnNames";
        table.inbound.columnNames = columnNamesFor(titles);
        renameColumns(table.rows, table, titles);
        transformer.set(namesKey, {});
        std::vector<PropertyTree> &names = transformer.find(namesKey)->children;
        names.clear();
        for (const QString &name : std::as_const(table.inbound.columnNames))
            names.push_back({"string", {}, name.toUtf8(), {}});
        if (arrival == Arrival::Split) {
            transformer.set("inboundProperties/batchProperties/batchSkipRecords", "1");
            recordHeader(*transformer.child("inboundProperties"), titles);
        }
    }
    return writeTable(transformer, table);
}

bool readsCsv(const PropertyTree &connector)
{
    return connector.trimmed("transformer/inboundDataType") == u"DELIMITED";
}

bool passesCsvOn(const PropertyTree &source)
{
    return source.trimmed("transformer/outboundDataType") == u"DELIMITED"
        && outboundTemplateOf(*source.child("transformer")).isEmpty();
}

// Code reads a column as in msg['row']['name'], msg.row[0].name or row.name.
void collectColumnsInCode(const PropertyTree &element, QStringList &names)
{
    static const QRegularExpression cell(
        uR"(\brow\d*(?:['"]\])?(?:\[\w+\])?(?|\.(\w+)|\[['"]([^'"]+)))"_s);
    if (!element.flag("enabled", true) || definesTableFunctions(element.text))
        return;
    for (const QRegularExpressionMatch &match : cell.globalMatch(QString::fromUtf8(element.text)))
        names += match.captured(1);
    for (const PropertyTree &child : element.children)
        collectColumnsInCode(child, names);
}

bool namesWholeMessage(const PropertyTree &setting)
{
    return setting.text.contains("message.encodedData") || setting.text.contains("message.rawData")
        || std::ranges::any_of(setting.children, namesWholeMessage);
}

// Its receiver then takes each column by its position.
bool sendsRowsOn(const PropertyTree &destination)
{
    const PropertyTree *settings = destination.child("properties");
    const PropertyTree *steps = destination.find("transformer/elements");
    const bool keepsRows = passesCsvOn(destination) || !steps || steps->children.empty();
    return destination.flag("enabled", true) && keepsRows && settings
        && namesWholeMessage(*settings);
}

void collectUsedColumns(const std::vector<Row> &rows, const Table &table, QStringList &names)
{
    const auto add = [&names](const Path &path) {
        if (!path.empty())
            names += path.back().name;
    };

    for (const Row &row : rows) {
        if (!row.isEnabled)
            continue;
        collectUsedColumns(row.rows, table, names);
        if (const auto *assignment = std::get_if<Assignment>(&row.content)) {
            std::ranges::for_each(assignment->sources, add, &Source::field);
            for (auto *condition : partsOf(assignment->condition))
                add(condition->subject.field);
            if (table.isInPlace)
                add(assignment->target);
        } else if (const auto *loop = std::get_if<Loop>(&row.content)) {
            for (auto *condition : partsOf(loop->condition))
                add(condition->subject.field);
        }
    }
}

} // namespace

QStringList mappedTitles(const PropertyTree &channel)
{
    const PropertyTree *properties = channel.find("sourceConnector/transformer/inboundProperties");
    const QStringList titles = properties ? expectedHeader(*properties) : QStringList();
    if (titles.isEmpty())
        return {};

    QStringList mapped(titles.size());
    const auto addTableOf = [&](const PropertyTree &connector) {
        if (!readsCsv(connector) || !connector.flag("enabled", true))
            return;
        const Table table = readTable(*connector.child("transformer"), arrivalAt(connector));
        QStringList used;
        collectUsedColumns(table.rows, table, used);
        for (const char *list : {"filter/elements", "transformer/elements"}) {
            if (const PropertyTree *elements = connector.find(list))
                collectColumnsInCode(*elements, used);
        }
        for (qsizetype at = 0; at < titles.size(); ++at) {
            if (used.contains(table.inbound.columnNames.value(at))
                || used.contains(u"column%1"_s.arg(at + 1)))
                mapped[at] = titles[at];
        }
    };

    const PropertyTree &source = *channel.child("sourceConnector");
    addTableOf(source);
    const PropertyTree *destinations = channel.child("destinationConnectors");
    if (!destinations || !passesCsvOn(source))
        return mapped;
    std::ranges::for_each(destinations->children, addTableOf);
    return std::ranges::any_of(destinations->children, sendsRowsOn) ? titles : mapped;
}

bool maySplitIntoRows(const PropertyTree &channel, MetaDataId connector)
{
    const PropertyTree *source = channel.child("sourceConnector");
    return source && readsCsv(*source) && (connector == sourceMetaDataId || passesCsvOn(*source));
}

Result<void> splitIntoRows(PropertyTree &channel, const QStringList &titles)
{
    PropertyTree edited = channel;
    PropertyTree &source = *edited.child("sourceConnector");
    source.set("properties/sourceConnectorProperties/processBatch", "true");
    source.set("transformer/inboundProperties/batchProperties/splitType", "Record");
    RETURN_IF_ERROR(takeSingleRows(source, titles));
    if (PropertyTree *destinations = edited.child("destinationConnectors")) {
        for (PropertyTree &destination : destinations->children) {
            if (passesCsvOn(source) && readsCsv(destination))
                RETURN_IF_ERROR(takeSingleRows(destination, titles));
        }
    }
    channel = std::move(edited);
    return {};
}

} // namespace millrace::authoring::mapping
