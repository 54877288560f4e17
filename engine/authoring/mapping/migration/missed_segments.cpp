// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/migration/missed_segments.h"

#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

const Loop *segmentLoopOf(const Row &row)
{
    const auto *loop = std::get_if<Loop>(&row.content);
    const bool isOverSegments = loop && row.isGenerated && loop->target.empty()
        && segmentCount(loop->source) == loop->source.size();
    return isOverSegments ? loop : nullptr;
}

QString ownSegmentText(const Path &path)
{
    return withoutGroups(path).front().name;
}

// Returns the segments that `row` changes only inside a group. A condition on that group, or an
// index, shows that no others are meant.
QStringList segmentsMissedBy(const Row &row, const Table &table)
{
    const Loop *loop = segmentLoopOf(row);
    if (!loop || !row.isEnabled || !table.isInPlace || table.inbound.kind != Format::Kind::Hl7)
        return {};

    QStringList names;
    if (loop->source.size() > 1)
        names << ownSegmentText(loop->source);
    if (loop->condition)
        return names;

    const bool isOverOrders = loop->source.back().name == u"ORC"
        || loop->source.back().name == u"OBR";
    for (const Row &inner : row.rows) {
        names << segmentsMissedBy(inner, table);
        const auto *assignment = std::get_if<Assignment>(&inner.content);
        if (assignment && inner.isEnabled && isOverOrders
            && changesSegmentInPlace(*assignment, table)
            && startsWith(assignment->target, loop->source)
            && withoutGroups(assignment->target).front().index == PathPart::single)
            names << ownSegmentText(assignment->target);
    }
    return names;
}

bool usesLoopVariables(const Assignment &assignment)
{
    static const QRegularExpression variable(uR"(\b(inItems?|itemIndex)\d)"_s);
    QString code = assignment.condition ? assignment.condition->subject.text : QString();
    for (const Source &source : assignment.sources)
        code += u' ' + source.text;
    for (const Conversion &conversion : assignment.conversions)
        code += u' ' + conversion.expression;
    return code.contains(variable);
}

// Returns the row for every segment that takes the place of one inside the loop over `list`.
std::optional<Row> rowForEverySegment(Row row, const Path &list, const Table &table)
{
    auto *assignment = std::get_if<Assignment>(&row.content);
    if (!assignment || !row.isGenerated || usesLoopVariables(*assignment)
        || !startsWith(assignment->target, list)
        || withoutGroups(assignment->target).front().index >= 0)
        return std::nullopt;

    if (assignment->isRemoval() && !assignment->condition
        && segmentCount(assignment->target) == list.size()) {
        assignment->target = withoutGroups(assignment->target);
        assignment->target.front().index = PathPart::single;
        return row;
    }
    *assignment = forEverySegment(*assignment, table);
    const bool isConverted = assignment->isForEverySegment || matchedItems(*assignment, table);
    return isConverted ? std::optional(row) : std::nullopt;
}

// Returns the loop over all segments of its name that takes the place of one with a condition.
std::optional<Row> loopAcrossGroups(Row row, const Table &table)
{
    Loop &loop = std::get<Loop>(row.content);
    const Path grouped = std::exchange(loop.source, withoutGroups(loop.source));
    Path &tested = loop.condition->subject.field;
    if (!startsWith(tested, grouped) || !isListAcrossOrders(loop.source))
        return std::nullopt;
    tested.erase(tested.begin(), tested.begin() + std::ssize(grouped) - 1);

    for (Row &inner : row.rows) {
        std::optional<Row> replaced = rowForEverySegment(inner, grouped, table);
        if (!replaced)
            return std::nullopt;
        const auto &assignment = std::get<Assignment>(replaced->content);
        // The counter would no longer restart in each group.
        if (assignment.target.front().name != loop.source.front().name
            || std::ranges::count(assignment.sources, Source::Kind::Counter, &Source::kind) > 0)
            return std::nullopt;
        bindToLoops(*replaced, Scope{table}.inside(loop), 0);
        inner = *replaced;
    }
    return row;
}

std::optional<std::vector<Row>> rowsInPlaceOf(const Row &row, const Table &table)
{
    const Loop *loop = segmentLoopOf(row);
    if (!loop)
        return std::nullopt;
    if (loop->condition) {
        const std::optional<Row> flat = loopAcrossGroups(row, table);
        return flat ? std::optional(std::vector{*flat}) : std::nullopt;
    }

    std::vector<Row> rows;
    for (const Row &inner : row.rows) {
        if (const std::optional<Row> one = rowForEverySegment(inner, loop->source, table))
            rows.push_back(*one);
        else if (const auto several = rowsInPlaceOf(inner, table))
            rows.insert(rows.end(), several->begin(), several->end());
        else
            return std::nullopt;
    }
    for (Row &replacement : rows)
        replacement.isEnabled &= row.isEnabled;
    return rows;
}

void replaceListOf(Path &path, const Path &before, const Path &after)
{
    if (!startsWith(path, before))
        return;
    path.erase(path.begin(), path.begin() + std::ssize(before));
    path.insert(path.begin(), after.begin(), after.end());
}

// Returns the paths in `row` itself that lead into the inbound message.
std::vector<Path *> inboundPathsOf(Row &row, const Table &table)
{
    std::vector<Path *> paths;
    std::optional<Condition> *condition = nullptr;
    if (auto *loop = std::get_if<Loop>(&row.content)) {
        paths.push_back(&loop->source);
        condition = &loop->condition;
    } else if (auto *assignment = std::get_if<Assignment>(&row.content)) {
        for (Source &source : assignment->sources)
            paths.push_back(&source.field);
        if (table.isInPlace && boundLength(assignment->target) > 0)
            paths.push_back(&assignment->target);
        condition = &assignment->condition;
    }
    if (condition && *condition)
        paths.push_back(&(*condition)->subject.field);
    return paths;
}

void replaceListIn(std::vector<Row> &rows, const Path &before, const Path &after,
                   const Table &table)
{
    for (Row &row : rows) {
        for (Path *path : inboundPathsOf(row, table))
            replaceListOf(*path, before, after);
        replaceListIn(row.rows, before, after, table);
    }
}

// Makes the rows inside the X12 `lists` read their own items, and returns the segments concerned.
QStringList readOwnItems(std::vector<Row> &rows, const std::vector<Path> &lists, const Table &table)
{
    QStringList names;
    for (Row &row : rows) {
        const auto *assignment = std::get_if<Assignment>(&row.content);
        if (!row.isGenerated || !row.isEnabled || (assignment && assignment->isForEverySegment))
            continue;

        auto *loop = std::get_if<Loop>(&row.content);
        std::vector<Path> inner = lists;
        for (Path *path : inboundPathsOf(row, table)) {
            const bool isList = loop && path == &loop->source;
            const Path before = *path;
            const bool isFromRoot = segmentCount(before) == 1 && before.front().index < 0
                && boundLength(before) == (isList ? before.size() : 0);
            const Path own = inOwnItem(before, inner);
            // The other items of a loop's own list are read only on purpose.
            if (isFromRoot && own != before && !inLoopOverSegment(before, inner)) {
                names << before.front().name;
                if (isList) {
                    std::vector<Row> whole{row};
                    replaceListIn(whole, before, own, table);
                    *loop = std::get<Loop>(whole.front().content);
                    row.rows = whole.front().rows;
                }
                *path = own;
            }
            if (isList)
                inner.push_back(*path);
        }
        names << readOwnItems(row.rows, inner, table);
    }
    return names;
}

} // namespace

ShapeProblems shapeProblemsOf(const Table &table)
{
    ShapeProblems problems;
    for (const Row &row : table.rows)
        problems.missedSegments << segmentsMissedBy(row, table);
    if (isX12(table.inbound)) {
        std::vector<Row> rows = table.rows;
        problems.otherItems = readOwnItems(rows, {}, table);
    }
    problems.missedSegments.removeDuplicates();
    problems.otherItems.removeDuplicates();
    return problems;
}

void updateShapeProblems(Table &table)
{
    std::vector<Row> rows;
    for (Row &row : table.rows) {
        std::optional<std::vector<Row>> replaced;
        if (!segmentsMissedBy(row, table).isEmpty())
            replaced = rowsInPlaceOf(row, table);
        if (replaced)
            rows.insert(rows.end(), replaced->begin(), replaced->end());
        else
            rows.push_back(row);
    }
    if (isX12(table.inbound))
        readOwnItems(rows, {}, table);
    table.rows = std::move(rows);
}

} // namespace millrace::authoring::mapping
