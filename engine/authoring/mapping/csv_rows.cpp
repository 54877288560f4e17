// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/csv_rows.h"

#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimited/delimited_header.h"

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
            if (assignment->condition)
                rename(assignment->condition->subject.field);
            if (table.isInPlace)
                rename(assignment->target);
        } else if (auto *loop = std::get_if<Loop>(&row.content); loop && loop->condition) {
            rename(loop->condition->subject.field);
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

void collectUsedColumns(const std::vector<Row> &rows, const Table &table, QStringList &names)
{
    const auto add = [&names](const Path &path) {
        if (!path.empty())
            names += path.back().name;
    };
    // Code reads a column as in msg['row']['name'] or msg.row[0].name.
    const auto addFromCode = [&names](const QString &code) {
        static const QRegularExpression cell(
            uR"(\bmsg(?:\.row|\[['"]row['"]\])(?:\[\w+\])?(?|\.(\w+)|\[['"]([^'"]+)))"_s);
        for (const QRegularExpressionMatch &match : cell.globalMatch(code))
            names += match.captured(1);
    };

    for (const Row &row : rows) {
        if (!row.isEnabled)
            continue;
        collectUsedColumns(row.rows, table, names);
        addFromCode(row.step.string("script") + u' ' + row.step.string("mapping"));
        if (const auto *assignment = std::get_if<Assignment>(&row.content)) {
            std::ranges::for_each(assignment->sources, add, &Source::field);
            if (assignment->condition)
                add(assignment->condition->subject.field);
            if (table.isInPlace)
                add(assignment->target);
        } else if (const auto *loop = std::get_if<Loop>(&row.content); loop && loop->condition) {
            add(loop->condition->subject.field);
        }
    }
}

} // namespace

QStringList mappedTitles(const PropertyTree &channel)
{
    const PropertyTree *properties = channel.find("sourceConnector/transformer/inboundProperties");
    const QStringList titles = properties ? recordedHeader(*properties) : QStringList();
    if (titles.isEmpty())
        return {};

    QStringList mapped(titles.size());
    const auto addTableOf = [&](const PropertyTree &connector) {
        if (!readsCsv(connector) || !connector.flag("enabled", true))
            return;
        const Table table = readTable(*connector.child("transformer"), arrivalAt(connector));
        QStringList used;
        collectUsedColumns(table.rows, table, used);
        for (qsizetype at = 0; at < titles.size(); ++at) {
            if (used.contains(table.inbound.columnNames.value(at))
                || used.contains(u"column%1"_s.arg(at + 1)))
                mapped[at] = titles[at];
        }
    };

    const PropertyTree &source = *channel.child("sourceConnector");
    addTableOf(source);
    if (const PropertyTree *destinations = channel.child("destinationConnectors");
        destinations && passesCsvOn(source))
        std::ranges::for_each(destinations->children, addTableOf);
    return mapped;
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
