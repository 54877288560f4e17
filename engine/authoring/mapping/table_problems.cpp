// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/table_problems.h"

#include "engine/authoring/mapping/csv_rows.h"
#include "engine/authoring/mapping/functions_step.h"
#include "engine/authoring/mapping/migration/table_update.h"
#include "engine/authoring/mapping/plain_steps.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/datatype/delimited/delimited_header.h"
#include "engine/model/config/script_elements.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// Calls `visit` with each generated row, at any depth.
template<typename Rows, typename Visit>
void visitGeneratedRows(Rows &rows, const Visit &visit)
{
    for (auto &row : rows) {
        if (row.isGenerated)
            visit(row);
        visitGeneratedRows(row.rows, visit);
    }
}

std::vector<Path> sourceFieldsOf(const Row &row)
{
    std::vector<Path> fields;
    if (const auto *assignment = std::get_if<Assignment>(&row.content)) {
        for (const Source &source : assignment->sources)
            fields.push_back(source.field);
        for (const Condition *condition : partsOf(assignment->condition))
            fields.push_back(condition->subject.field);
    } else if (const auto *loop = std::get_if<Loop>(&row.content)) {
        for (const Condition *condition : partsOf(loop->condition))
            fields.push_back(condition->subject.field);
    }
    std::erase(fields, Path());
    return fields;
}

bool hasTableSteps(const PropertyTree *steps)
{
    return steps && std::ranges::any_of(steps->children, [](const PropertyTree &step) {
               return isHelperStep(step) || guessPlainAssignment(step.string("script"));
           });
}

// The user may rename a column, but one that has moved needs a new record.
bool fitsColumnNames(const QStringList &titles, const QStringList &names)
{
    return !titles.isEmpty() && HeaderComparison(names, titles).moved.isEmpty();
}

// Returns whether a batch drops the header of `table` unread, or compares it with another order of
// the Column names.
bool hasUncheckedHeader(const PropertyTree &transformer, const Table &table)
{
    const PropertyTree *properties = transformer.child("inboundProperties");
    return properties && !table.inbound.columnNames.isEmpty()
        && properties->number("batchProperties/batchSkipRecords", 0) > 0
        && properties->trimmed("batchProperties/splitType") != u"JavaScript"
        && !fitsColumnNames(recordedHeader(*properties), table.inbound.columnNames);
}

bool appendsOutput(const PropertyTree &destination)
{
    const PropertyTree *settings = destination.child("properties");
    return settings && destination.value("transportName") == "File Writer"
        && destination.flag("enabled", true) && settings->flag("outputAppend", true)
        && !settings->flag("errorOnExists", false) && !settings->flag("temporary", false)
        && settings->value("template").contains("message.encodedData");
}

// Returns whether `destination` appends the output of several messages to one file. A variable in
// the path may give each its own, unless it is the date, the channel or a file that was split.
bool appendsToSharedFile(const PropertyTree &destination, Arrival arrival)
{
    if (!appendsOutput(destination))
        return false;

    const PropertyTree *settings = destination.child("properties");
    QString path = settings->string("outputPattern");
    static const QRegularExpression shared(uR"(\$\{?(date\.get|DATE|channelName|channelId)\b)"_s);
    path.remove(shared);
    if (arrival == Arrival::Split)
        path.remove(u"${originalFilename}"_s);
    // A variable at the start of the directory is a configured folder.
    path += settings->string("host").mid(1).remove(shared);
    return !path.contains(u'$');
}

// A name from the message, such as ${accession}.xml, comes again with a corrected report.
bool appendsXmlDocuments(const PropertyTree &destination)
{
    static const QRegularExpression unique(
        uR"(\$!?\{?(message\.messageId|UUID|COUNT|SYSTIME)\b)"_s);
    const QString type = destination.trimmed("transformer/outboundDataType");
    return (type == u"XML" || type == u"HL7V3") && appendsOutput(destination)
        && !destination.string("properties/outputPattern").contains(unique)
        && !destination.string("properties/host").contains(unique);
}

class TableChecker
{
public:
    TableChecker(const PropertyTree &channel, const PropertyTree &connector, ProblemPart part,
                 std::vector<ChannelProblem> &found)
        : m_channel(channel), m_connector(connector), m_part(part), m_found(found)
    {}

    void check(const PropertyTree &transformer)
    {
        const PropertyTree *steps = transformer.child("elements");
        checkHeader(transformer);
        checkHeaderOfScript(transformer);
        if (!hasTableSteps(steps))
            return;

        const Table table = readTable(transformer,
                                      m_part == ProblemPart::Transformer ? arrivalAt(m_connector)
                                                                         : Arrival::Whole);
        if (table.inbound.hasHeader && m_part == ProblemPart::Transformer && batchDropsHeader()) {
            return report(diagnostic("table-skips-rows"_code));
        }

        checkColumns(table);
        checkRuleColumns(table);
        checkAppendedHeader(table);

        const std::vector<size_t> order = scriptElementOrder(*steps);
        for (const size_t at : order) {
            const PropertyTree &step = steps->children[at];
            if (hasOtherCsvSettings(step, table)) {
                return report(diagnostic("outdated-table/columns"_code));
            }
            if (isLastStep(step) && at != order.back()) {
                return report(diagnostic("outdated-table/order"_code, {step.string("name")}));
            }
        }

        for (const Diagnostic &problem : earlierStepProblems(table))
            report(problem);
    }

private:
    bool batchDropsHeader() const
    {
        const PropertyTree *source = m_channel.child("sourceConnector");
        const PropertyTree *batch = source
            ? source->find("transformer/inboundProperties/batchProperties")
            : nullptr;
        return source && arrivalAt(*source) == Arrival::Split
            && maySplitIntoRows(m_channel, MetaDataId(m_connector.number("metaDataId", 0)))
            && (!batch || batch->trimmed("splitType", u"Record"_s) == u"Record"
                || batch->number("batchSkipRecords", 0) > 0);
    }

    void checkAppendedHeader(const Table &table)
    {
        const PropertyTree *source = m_channel.child("sourceConnector");
        const PropertyTree *destinations = m_channel.child("destinationConnectors");
        if (!table.targetFormat().hasHeader || m_part != ProblemPart::Transformer || !source
            || !destinations)
            return;

        for (const PropertyTree &destination : destinations->children) {
            const PropertyTree *steps = destination.find("transformer/elements");
            const bool sendsOutput = &destination == &m_connector
                || (source == &m_connector && (!steps || steps->children.empty()));
            if (sendsOutput && appendsToSharedFile(destination, arrivalAt(*source)))
                report(diagnostic("repeated-header"_code, {destination.string("name")}));
        }
    }

    void checkColumns(const Table &table)
    {
        static const QRegularExpression numbered(uR"(\Acolumn\d+\z)"_s);
        if (table.inbound.kind != Format::Kind::Csv || table.inbound.hasHeader)
            return;

        QStringList unknown;
        visitGeneratedRows(table.rows, [&](const Row &row) {
            for (const Path &field : sourceFieldsOf(row)) {
                const QString &name = field.back().name;
                if (row.isEnabled && !name.contains(numbered)
                    && !table.inbound.columnNames.contains(name))
                    unknown << name;
            }
        });

        if (unknown.removeDuplicates(); !unknown.isEmpty()) {
            report(diagnostic(table.arrival == Arrival::Split ? "unknown-table-column/batch"_code
                                                              : "unknown-table-column"_code,
                              {unknown.join(u", "_s)}));
        }
    }

    // The table that relies on the source's header may be that of a destination.
    void checkHeader(const PropertyTree &transformer)
    {
        if (arrivalAt(m_connector) != Arrival::Split
            || !hasUncheckedHeader(transformer, readFormats(transformer, Arrival::Split)))
            return;

        const auto hasTable = [](const PropertyTree &connector) {
            return hasTableSteps(connector.find("transformer/elements"));
        };
        const PropertyTree *destinations = m_channel.child("destinationConnectors");
        if (hasTable(m_connector)
            || (destinations && std::ranges::any_of(destinations->children, hasTable))) {
            report(diagnostic("unchecked-header/unrecorded"_code));
        }
    }

    void checkHeaderOfScript(const PropertyTree &transformer)
    {
        const PropertyTree *properties = transformer.child("inboundProperties");
        if (properties && arrivalAt(m_connector) == Arrival::Split
            && properties->trimmed("batchProperties/splitType") == u"JavaScript"
            && !recordedHeader(*properties).isEmpty()) {
            report(diagnostic("unchecked-header/script"_code));
        }
    }

    // The table follows a column that has moved, so nothing else would show that a rule does not.
    void checkRuleColumns(const Table &table)
    {
        const PropertyTree *rules = m_connector.find("filter/elements");
        if (!rules || !table.inbound.hasHeader || m_part != ProblemPart::Transformer)
            return;

        const auto readsCell = [](const PropertyTree &rule) {
            return rule.flag("enabled", true) && rule.value("field").contains("['row']");
        };
        if (std::ranges::any_of(rules->children, readsCell)) {
            report(diagnostic("filter-by-position"_code));
        }
    }

    void report(const Diagnostic &problem)
    {
        const auto id = MetaDataId(m_connector.number("metaDataId", 0));
        const QString where = u"%1, %2"_s.arg(
            id == sourceMetaDataId
                ? u"Source"_s
                : u"Destination %1 \"%2\""_s.arg(QString::number(id), m_connector.string("name")),
            m_part == ProblemPart::Transformer ? u"transformer"_s : u"response transformer"_s);
        m_found.push_back({problem, {id, m_part}, where});
    }

    const PropertyTree &m_channel;
    const PropertyTree &m_connector;
    const ProblemPart m_part;
    std::vector<ChannelProblem> &m_found;
};

} // namespace

std::vector<ChannelProblem> checkTables(const PropertyTree &channel)
{
    std::vector<ChannelProblem> problems;
    const auto check = [&](const PropertyTree &connector) {
        if (appendsXmlDocuments(connector)) {
            const auto id = MetaDataId(connector.number("metaDataId", 0));
            problems.push_back(
                {diagnostic("repeated-header/xml"_code),
                 {id, ProblemPart::Properties, u"outputAppend"_s},
                 u"Destination %1 \"%2\""_s.arg(QString::number(id), connector.string("name"))});
        }
        for (const auto &[name, part] :
             {std::pair("transformer", ProblemPart::Transformer),
              std::pair("responseTransformer", ProblemPart::ResponseTransformer)}) {
            if (const PropertyTree *transformer = connector.child(name);
                transformer && connector.flag("enabled", true))
                TableChecker(channel, connector, part, problems).check(*transformer);
        }
    };
    if (const PropertyTree *source = channel.child("sourceConnector"))
        check(*source);
    if (const PropertyTree *destinations = channel.child("destinationConnectors"))
        std::ranges::for_each(destinations->children, check);
    return problems;
}

Result<void> updateTable(PropertyTree &transformer, const PropertyTree &connector)
{
    const Arrival arrival = transformer.name == "transformer" ? arrivalAt(connector)
                                                              : Arrival::Whole;
    return writeTable(transformer, withUpdatedRows(readTable(transformer, arrival)));
}

Result<void> recordTitles(PropertyTree &transformer, const QStringList &titles)
{
    const QStringList names = readFormats(transformer, Arrival::Split).inbound.columnNames;
    const HeaderComparison comparison(names, titles);
    const bool isRecord = comparison.hasNumber && comparison.isData();
    if (names.isEmpty() || titles.size() < names.size() || !comparison.moved.isEmpty()
        || isRecord) {
        return Error{
            ErrorCode::Invalid,
            u"The row must have a title for each of the Column names, in their order: %1"_s.arg(
                names.join(u", "_s))};
    }
    recordHeader(*transformer.child("inboundProperties"), titles);
    return {};
}

} // namespace millrace::authoring::mapping
