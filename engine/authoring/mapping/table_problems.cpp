// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/table_problems.h"

#include "engine/authoring/mapping/csv_rows.h"
#include "engine/authoring/mapping/drop_planner.h"
#include "engine/authoring/mapping/functions_step.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/missed_segments.h"
#include "engine/authoring/mapping/plain_steps.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/authoring/mapping/several_values.h"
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
        if (assignment->condition)
            fields.push_back(assignment->condition->subject.field);
    } else if (const auto *loop = std::get_if<Loop>(&row.content); loop && loop->condition) {
        fields.push_back(loop->condition->subject.field);
    }
    std::erase(fields, Path());
    return fields;
}

// A cell of CSV has no parts, and a constant has nothing to lose.
bool mayLoseValue(const Row &row, const Table &table)
{
    const auto *assignment = std::get_if<Assignment>(&row.content);
    if (!row.isOutdated || !row.isEnabled || !assignment)
        return false;
    const auto mayFail = [](const Conversion &conversion) {
        using enum Conversion::Kind;
        return conversion.kind == Date || conversion.kind == Number || conversion.kind == Boolean
            || (conversion.kind == Codes && !conversion.fallback);
    };
    return std::ranges::any_of(assignment->conversions, mayFail)
        || std::ranges::any_of(sourceFieldsOf(row), [&](const Path &field) {
               if (table.inbound.kind == Format::Kind::Csv)
                   return field.front().index != PathPart::current && field.front().index <= 0;
               return assignment->copy == Assignment::Copy::Text
                   || table.inbound.kind != Format::Kind::Hl7 || withAllItems(field, 0) != field;
           });
}

// Returns the number of leading parts of `field` whose indexes the user has chosen. `read` has the
// sources of all rows.
size_t chosenLength(const Path &field, const Path &target, const Table &table,
                    const std::vector<Path> &read)
{
    size_t length = 0;
    for (const Path &other : read) {
        const auto [own, others] = std::ranges::mismatch(field, other);
        if (own != field.end() && others != other.end() && own->name == others->name
            && others->index > 0)
            length = std::max(length, size_t(own - field.begin()) + 1);
    }
    if (table.isInPlace)
        length = std::max(length, size_t(std::ranges::mismatch(field, target).in1 - field.begin()));
    // One outbound segment cannot tell several inbound ones apart. The drag offered a loop.
    const auto isSegment = [](const PathPart &part) { return !part.name.contains(u'.'); };
    if (table.inbound.kind == Format::Kind::Hl7 && table.targetFormat().kind == Format::Kind::Hl7
        && std::ranges::any_of(
            target, [&](const PathPart &part) { return isSegment(part) && part.index >= 0; }))
        length = std::max(length, size_t(std::ranges::count_if(field, isSegment)));
    return length;
}

void updateRows(std::vector<Row> &rows, const Table &table, const std::vector<Path> &read)
{
    for (Row &row : rows) {
        updateRows(row.rows, table, read);
        auto *assignment = std::get_if<Assignment>(&row.content);
        const bool isOfVersion1 = std::exchange(row.isOutdated, false);
        if (!assignment)
            continue;
        for (Source &source : assignment->sources) {
            if (source.pick == Source::Pick::Joined)
                source.pick = Source::Pick::Unchosen;
        }
        if (!isOfVersion1)
            continue;

        const Assignment before = *assignment;
        for (Source &source : assignment->sources) {
            const int index = source.field.empty() ? 0 : source.field.back().index;
            source.field = withAllItems(source.field,
                                        chosenLength(source.field, before.target, table, read));
            keepCopiedItem(*assignment, index, table.inbound.kind);
        }
        if (*assignment != before)
            *assignment = keepingRepetitions(*assignment, table, rows);
    }
}

Assignment withConfirmedTarget(Assignment assignment, const Table &table, MeantItem meant)
{
    if (meant == MeantItem::Matching)
        return withMatchedTarget(assignment, table);
    assignment.target = explicitTarget(assignment, table);
    assignment.hasUnconfirmedTarget = false;
    return assignment;
}

std::optional<Diagnostic> targetProblemOf(const Row &row, const Table &table)
{
    const auto *assignment = std::get_if<Assignment>(&row.content);
    if (!assignment || !assignment->hasUnconfirmedTarget || !row.isEnabled)
        return std::nullopt;

    // In a loop, for example, there is no first item to choose.
    const Assignment first = withConfirmedTarget(*assignment, table, MeantItem::First);
    return diagnostic(matchedItems(first, table) ? "ambiguous-target/unmatched"_code
                                                 : "ambiguous-target/first"_code,
                      {rowText(*assignment, table).section(u'\n', 0, 0)});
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
        visitGeneratedRows(table.rows, [&](const Row &row) {
            if (const std::optional<Diagnostic> problem = targetProblemOf(row, table))
                report(*problem);
        });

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

        checkOutdatedRows(table);
        checkCaseRows(table, *steps);

        const ShapeProblems shape = shapeProblemsOf(table);
        reportRows("outdated-table/missed-segments"_code, shape.missedSegments);
        reportRows("outdated-table/other-items"_code, shape.otherItems);
        reportRows("outdated-table/added-segments"_code, shape.addedSegments);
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

    void checkOutdatedRows(const Table &table)
    {
        QStringList losing;
        QStringList joining;
        visitGeneratedRows(table.rows, [&](const Row &row) {
            const auto *assignment = std::get_if<Assignment>(&row.content);
            if (mayLoseValue(row, table))
                losing << targetText(*assignment, table);
            else if (assignment && row.isEnabled && mayJoinSilently(*assignment, table))
                joining << targetText(*assignment, table);
        });
        reportRows("outdated-table/lost-values"_code, losing);
        reportRows("outdated-table/joined-values"_code, joining);
    }

    void checkCaseRows(const Table &table, const PropertyTree &steps)
    {
        const auto forgetsSpelling = [](const PropertyTree &step) {
            return isFunctionsStep(step) && !step.value("script").contains("Mapping.spellings");
        };
        const bool staysHl7 = table.inbound.kind == Format::Kind::Hl7
            && (table.isInPlace || table.outbound.kind == Format::Kind::Hl7);
        if (!staysHl7 || std::ranges::none_of(steps.children, forgetsSpelling))
            return;

        const auto changesCase = [](const Conversion &conversion) {
            return conversion.kind == Conversion::Kind::UpperCase
                || conversion.kind == Conversion::Kind::LowerCase;
        };
        QStringList targets;
        visitGeneratedRows(table.rows, [&](const Row &row) {
            const auto *assignment = std::get_if<Assignment>(&row.content);
            if (assignment && row.isEnabled
                && std::ranges::any_of(assignment->conversions, changesCase))
                targets << targetText(*assignment, table);
        });
        reportRows("outdated-table/letter-case"_code, targets);
    }

    void reportRows(DiagnosticCode danger, QStringList targets)
    {
        constexpr qsizetype maxNamed = 3;
        if (targets.isEmpty())
            return;
        if (targets.size() > maxNamed)
            targets = targets.first(maxNamed) << u"…"_s;
        report(diagnostic(danger, {targets.join(u", "_s)}));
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
    Table table = readTable(
        transformer, transformer.name == "transformer" ? arrivalAt(connector) : Arrival::Whole);
    std::vector<Path> read;
    visitGeneratedRows(table.rows, [&read](const Row &row) {
        std::ranges::copy(sourceFieldsOf(row), std::back_inserter(read));
    });
    updateRows(table.rows, table, read);
    updateShapeProblems(table);

    const PropertyTree before = transformer;
    RETURN_IF_ERROR(writeTable(transformer, table));
    const QStringList missed = shapeProblemsOf(table).missedSegments;
    if (missed.isEmpty() || transformer != before)
        return {};
    return Error{ErrorCode::Invalid,
                 u"The loop over %1 has steps that depend on its groups. Replace it with rows "
                 "whose targets begin with \"every %1\"."_s.arg(missed.last())};
}

Result<void> confirmTarget(PropertyTree &transformer, const Diagnostic &problem, MeantItem meant)
{
    Table table = readTable(transformer);
    bool isFound = false;
    visitGeneratedRows(table.rows, [&](Row &row) {
        if (targetProblemOf(row, table) == problem) {
            row.content = withConfirmedTarget(std::get<Assignment>(row.content), table, meant);
            isFound = true;
        }
    });

    if (!isFound)
        return Error{ErrorCode::NotFound, u"The row has been changed or removed"_s};
    return writeTable(transformer, table);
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
