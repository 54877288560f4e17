// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/row_edits.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

struct RowEditTexts
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::RowEditTexts)
};

enum class RowSide { Source, Target };

bool hasQualifiedSource(const mapping::Assignment &assignment)
{
    return std::ranges::any_of(
        assignment.sources, [](const mapping::Source &source) { return source.where.has_value(); });
}

// Adapts the target to a condition that the sources have gained or lost since `before`.
void followCondition(mapping::Assignment &assignment, const mapping::Assignment &before,
                     const mapping::Table &table, const FieldLookup &targets)
{
    const bool changedMatches = matchedItems(before, table).has_value();
    const bool isItemSettled = mayMeanMatchedItem(before, table) && !changedMatches;
    if (assignment.sources == before.sources || isItemSettled)
        return;

    if (changedMatches)
        assignment = withMatchedTarget(assignment, table);
    else if (mayMeanMatchedItem(assignment, table))
        targetMatches(assignment, table);
    if (matchedItems(assignment, table))
        return;

    // Outside HL7, only the sample tells which parts need their indexes again.
    if (changedMatches && table.inbound.kind != mapping::Format::Kind::Hl7) {
        const QString text = shownField(assignment.target, table.inbound,
                                        mapping::FirstItem::Named);
        if (const Result<mapping::Path> target = readField(text, targets))
            assignment.target = *target;
    } else if (hasQualifiedSource(assignment)) {
        assignment.target = explicitTarget(assignment, table);
    }
}

void replacePrefix(mapping::Path &path, const mapping::Path &before, const mapping::Path &after)
{
    if (before.empty() || !startsWith(path, before))
        return;
    path.erase(path.begin(), path.begin() + std::ssize(before));
    path.insert(path.begin(), after.begin(), after.end());
}

// Calls `change` with each source or target path in `row` and in its rows.
void changePaths(mapping::Row &row, RowSide side,
                 const std::function<void(mapping::Path &)> &change)
{
    const auto changeSubjects = [&](std::optional<mapping::Condition> &condition) {
        for (mapping::Condition *part : partsOf(condition)) {
            if (side == RowSide::Source)
                change(part->subject.field);
        }
    };
    if (auto *assignment = std::get_if<mapping::Assignment>(&row.content)) {
        if (side == RowSide::Target)
            change(assignment->target);
        for (mapping::Source &source : assignment->sources) {
            if (side == RowSide::Source)
                change(source.field);
        }
        changeSubjects(assignment->condition);
    } else if (auto *loop = std::get_if<mapping::Loop>(&row.content)) {
        change(side == RowSide::Target ? loop->target : loop->source);
        changeSubjects(loop->condition);
    }
    for (mapping::Row &inner : row.rows)
        changePaths(inner, side, change);
}

// In place, such a loop cannot say where its segments belong.
Result<mapping::Path> readLoopTarget(const QString &text, const FieldLookup &lookup)
{
    ASSIGN_OR_RETURN(const mapping::Path list, readList(text, lookup));
    const bool hasSegments = lookup.format.kind == mapping::Format::Kind::Hl7
        || mapping::isX12(lookup.format);
    if (lookup.isInPlace && hasSegments && hl7Depth(list) == 0) {
        return Error{ErrorCode::Invalid,
                     RowEditTexts::tr("Without an outbound template, a loop cannot add segments. "
                                      "Use Add > Insert or replace a segment.")};
    }
    return list;
}

} // namespace

FieldLookup TableFields::sourceLookup(const mapping::Table &table,
                                      const std::vector<mapping::Loop> &loops) const
{
    FieldLookup lookup{table.inbound, sources};
    lookup.isInPlace = table.isInPlace;
    lookup.isSource = true;
    for (const mapping::Loop &loop : loops)
        lookup.lists.push_back(loop.source);
    return lookup;
}

FieldLookup TableFields::targetLookup(const mapping::Table &table,
                                      const std::vector<mapping::Loop> &loops) const
{
    FieldLookup lookup{table.targetFormat(), targets};
    lookup.isInPlace = table.isInPlace;
    for (const mapping::Loop &loop : loops) {
        if (!loop.target.empty() || table.isInPlace)
            lookup.lists.push_back(loop.target.empty() ? loop.source : loop.target);
    }
    return lookup;
}

mapping::Path onlyField(const mapping::Assignment &assignment)
{
    return assignment.sources.size() == 1 ? assignment.sources.front().field : mapping::Path();
}

qsizetype hl7Depth(const mapping::Path &path)
{
    return path.empty() ? 0 : path.back().name.count(u'.');
}

bool hasParticularItem(const mapping::Path &path)
{
    return std::ranges::any_of(path, [](const mapping::PathPart &part) { return part.index >= 0; });
}

bool mayCopyWhole(const mapping::Table &table, const mapping::Path &source,
                  const mapping::Path &target)
{
    using Kind = mapping::Format::Kind;
    const Kind kind = table.inbound.kind;
    return !source.empty() && !target.empty() && kind == table.targetFormat().kind
        && kind != Kind::Csv
        && (kind != Kind::Hl7
            || (hl7Depth(source) == hl7Depth(target)
                && (hl7Depth(source) > 0 || source.back().name == target.back().name)));
}

bool namesOneSegment(const QString &typed)
{
    const QString segments = typed.section(u'-', 0, 0).section(u'.', 0, 0);
    return segments.contains(u'[') || segments.contains(u'/');
}

bool mayHaveNotes(const mapping::Path &target, const FieldLookup &lookup)
{
    static const QStringList others{u"NTE"_s, u"OBR"_s, u"ORC"_s};
    if (lookup.format.kind != mapping::Format::Kind::Hl7 || target.empty() || hl7Depth(target) > 0
        || others.contains(target.back().name) || target.back().name.startsWith(u'Z'))
        return false;

    QStringList segments{lookup.format.structure, mapping::commonHl7Structure(), u"|"_s};
    for (const mapping::Path &field : lookup.fields) {
        if (hl7Depth(field) == 0)
            segments << field.back().name;
    }
    const QRegularExpression withNotes(
        uR"(%1\*? \(?((PD1|ARV|TQ1)\*? )*(NTE|PRT|TCD|SID))"_s.arg(target.back().name));
    return segments.join(u' ').contains(withNotes);
}

bool mayMeanMatchedItem(const mapping::Assignment &assignment, const mapping::Table &table)
{
    const mapping::Assignment moved = withMatchedTarget(assignment, table);
    return matchedItems(moved, table)
        && std::ranges::all_of(assignment.target, [&moved](const mapping::PathPart &part) {
               return part.index <= 0 || std::ranges::contains(moved.target, part);
           });
}

void targetMatches(mapping::Assignment &assignment, const mapping::Table &table)
{
    assignment = withMatchedTarget(assignment, table);

    // Each repetition of a field in a matching segment stays in its place.
    const std::optional<mapping::MatchedItems> matched = matchedItems(assignment, table);
    if (matched && table.inbound.kind == mapping::Format::Kind::Hl7
        && mapping::withoutFirstIndexes(assignment.target) == matched->source.field)
        assignment.target = matched->source.field;
}

void followTypedTarget(mapping::Assignment &assignment, const QString &typed,
                       const mapping::Table &table)
{
    if (!typed.contains(u'['))
        return targetMatches(assignment, table);

    const mapping::Assignment matching = withMatchedTarget(assignment, table);
    const QString shown = shownField(matching.target, table.targetFormat(),
                                     mapping::FirstItem::Named);
    const bool keepsIndexes = shown.mid(shown.indexOf(u'['))
        == typed.mid(typed.indexOf(u'[')).trimmed();
    if (keepsIndexes)
        assignment = matching;
}

void keepRepetitions(mapping::Assignment &assignment, const mapping::Table &table,
                     const mapping::RowPath &path)
{
    if (table.isInPlace && hasQualifiedSource(assignment))
        return;

    const auto readsAll = [](const mapping::Source &source) {
        return !source.field.empty() && !hasParticularItem(source.field);
    };
    // In place, a whole field without an index would lose its other repetitions.
    if (std::ranges::any_of(assignment.sources, readsAll)
        && (!table.isInPlace || hl7Depth(assignment.target) > 1))
        assignment = keepingRepetitions(assignment, table,
                                        rowsIn(table, {path.begin(), path.end() - 1}));
}

Result<mapping::Path> readRemovedField(const QString &text, FieldLookup lookup)
{
    lookup.untypedIndex = mapping::PathPart::single;
    if (lookup.format.kind == mapping::Format::Kind::Csv && text.trimmed() == u"row")
        return mapping::Path{{u"row"_s}};
    if (lookup.format.kind == mapping::Format::Kind::Hl7 && lookup.lists.empty())
        lookup.fields.clear();
    return readField(withoutEvery(text).value_or(text), lookup);
}

Result<void> setTarget(mapping::Table &table, const mapping::RowPath &path, const QString &text,
                       const TableFields &fields)
{
    // The text says where the value is in the output.
    table = withNumbering(table, mapping::Numbering::Steps);
    auto &assignment = std::get<mapping::Assignment>(rowAt(table, path)->content);
    const FieldLookup lookup = fields.targetLookup(table, loopsAround(table, path));
    if (assignment.isRemoval()) {
        ASSIGN_OR_RETURN(assignment.target, readRemovedField(text, lookup));
    } else {
        // Only an index makes a row for every segment one for a single segment.
        assignment.isForEverySegment &= !namesOneSegment(text);
        RETURN_IF_ERROR(readTarget(text, lookup, assignment));
    }
    if (!mayCopyWhole(table, onlyField(assignment), assignment.target))
        assignment.copy = mapping::Assignment::Copy::Text;
    followTypedTarget(assignment, text, table);
    assignment = withOwnSegments(assignment, table);
    table = withNumbering(table, mapping::Numbering::Template);
    return {};
}

void followSources(mapping::Table &table, const mapping::RowPath &path,
                   const mapping::Assignment &before, const TableFields &fields)
{
    auto &assignment = std::get<mapping::Assignment>(rowAt(table, path)->content);
    const std::vector<mapping::Loop> loops = loopsAround(table, path);
    if (assignment.isRemoval()) {
        assignment.isForEverySegment = false;
    } else if (before.isRemoval() && loops.empty() && segmentCount(before.target) == 1
               && before.target.front().index == mapping::PathPart::single
               && mayRepeatInHl7(before.target.front())) {
        // The target of a removal stands for all segments, also once it gets a value.
        assignment = forEverySegment(assignment, table);
    }
    if (!mayCopyWhole(table, onlyField(assignment), assignment.target))
        assignment.copy = mapping::Assignment::Copy::Text;
    keepRepetitions(assignment, table, path);
    followCondition(assignment, before, table, fields.targetLookup(table, loops));
}

Result<void> setLoopSource(mapping::Table &table, const mapping::RowPath &path, const QString &text,
                           const TableFields &fields)
{
    ASSIGN_OR_RETURN(const mapping::Path list,
                     readList(text, fields.sourceLookup(table, loopsAround(table, path))));
    mapping::Row &row = *rowAt(table, path);
    const mapping::Path before = std::get<mapping::Loop>(row.content).source;
    changePaths(row, RowSide::Source,
                [&](mapping::Path &one) { replacePrefix(one, before, list); });
    return {};
}

Result<void> setLoopTarget(mapping::Table &table, const mapping::RowPath &path, const QString &text,
                           const TableFields &fields)
{
    mapping::Row &row = *rowAt(table, path);
    auto &loop = std::get<mapping::Loop>(row.content);
    if (text.trimmed().isEmpty()) {
        loop.target.clear();
        loop.templateItem.reset();
        return {};
    }

    const FieldLookup lookup = fields.targetLookup(table, loopsAround(table, path));
    ASSIGN_OR_RETURN(const mapping::Path list, readLoopTarget(text, lookup));
    const mapping::Path before = loop.target;
    changePaths(row, RowSide::Target,
                [&](mapping::Path &one) { replacePrefix(one, before, list); });
    loop.target = list;
    if (table.isInPlace)
        return {};
    if (const Result<mapping::Path> item = readField(text, lookup);
        item && text.trimmed().endsWith(u']'))
        loop.templateItem = std::max(item->back().index, 0);
    else if (list != before)
        loop.templateItem = 0;
    return {};
}

Result<std::vector<mapping::DropChoice>> planTypedLoop(const mapping::Table &table,
                                                       const QString &target, const QString &source,
                                                       const TableFields &fields)
{
    ASSIGN_OR_RETURN(const mapping::Path items, readList(source, fields.sourceLookup(table, {})));
    if (target.trimmed().isEmpty())
        return planLoop(table, items, {});

    const FieldLookup lookup = fields.targetLookup(table, {});
    ASSIGN_OR_RETURN(mapping::Path list, readLoopTarget(target, lookup));
    if (const Result<mapping::Path> item = readField(target, lookup))
        list.back().index = item->back().index;
    return planLoop(table, items, list);
}

} // namespace millrace::ui
