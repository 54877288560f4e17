// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/own_segments.h"

#include "engine/authoring/mapping/matched_items.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>
#include <span>

namespace millrace::authoring::mapping {

namespace {

Path concatenated(Path start, const Path &path, size_t from)
{
    start.insert(start.end(), path.begin() + qsizetype(from), path.end());
    return start;
}

// Returns the name of the segment that the note at `path` follows, if the path says so.
QString annotatedSegment(const Path &path)
{
    const size_t count = segmentCount(path);
    return count > 1 && path[count - 1].name == u"NTE" ? path[count - 2].name : QString();
}

// Returns how a row for each segment of `list` names `field`. `target` has that list's groups.
Path seenFrom(const Path &list, const Path &target, Path field)
{
    const size_t count = segmentCount(field);
    const Path segments = firstParts(field, count);
    if (count == 0 || segments.front().index >= 0)
        return field;
    for (PathPart &part : std::span(field).first(count))
        part.index = std::max(part.index, PathPart::single);
    if (std::ranges::any_of(segments, [](const PathPart &part) { return part.index >= 0; }))
        return field.front().name == list.back().name ? concatenated(list, field, 1) : field;

    const QString annotated = annotatedSegment(field);
    const bool isNoteOfOther = !annotated.isEmpty() && annotated != list.back().name
        && annotated != annotatedSegment(target);
    if (isNoteOfOther)
        return concatenated({}, field, count - 2);
    return segments.back().name == list.back().name ? concatenated(list, field, count)
                                                    : withoutGroups(field);
}

std::vector<Path *> fieldsOf(Assignment &assignment)
{
    std::vector<Path *> fields;
    for (Source &source : assignment.sources)
        fields.push_back(&source.field);
    for (auto *condition : partsOf(assignment.condition))
        fields.push_back(&condition->subject.field);
    return fields;
}

Assignment readingGroupOf(const Path &list, Assignment assignment, const Table &table)
{
    const Path target = assignment.target;
    assignment.target = concatenated(list, target, segmentCount(target));
    assignment.isForEverySegment = false;
    for (Path *field : fieldsOf(assignment))
        *field = seenFrom(list, target, *field);

    // A row whose `where` selects items must leave the others alone.
    Assignment matching = withMatchedTarget(assignment, table);
    if (const std::optional<MatchedItems> matched = matchedItems(matching, table)) {
        if (withoutFirstIndexes(matching.target) == matched->source.field)
            matching.target = matched->source.field;
        return matching;
    }
    assignment.isForEverySegment = true;
    return assignment;
}

} // namespace

bool isX12(const Format &format)
{
    return format.records == RecordLayout::Segments;
}

size_t segmentCount(const Path &path)
{
    const auto field = std::ranges::find_if(path, [](const PathPart &part) {
        return part.name.contains(u'.') || part.name.startsWith(u'@');
    });
    return size_t(field - path.begin());
}

Path withoutGroups(Path path)
{
    const size_t count = segmentCount(path);
    return count > 1 ? concatenated({}, path, count - 1) : path;
}

bool changesSegmentInPlace(const Assignment &assignment, const Table &table)
{
    const size_t count = segmentCount(assignment.target);
    return table.isInPlace && (table.inbound.kind == Format::Kind::Hl7 || isX12(table.inbound))
        && !assignment.isRemoval() && count > 0 && count < assignment.target.size();
}

Assignment forEverySegment(Assignment assignment, const Table &table)
{
    assignment.isForEverySegment = false;
    if (!changesSegmentInPlace(assignment, table))
        return assignment;
    return readingGroupOf({{withoutGroups(assignment.target).front().name}}, assignment, table);
}

bool isListAcrossOrders(const Path &list)
{
    static const QRegularExpression inOrder(uR"(\A(OBX|NTE|SPM|TQ.|RX.)\z)"_s);
    return list.size() == 1 && list.front().name.contains(inOrder);
}

Assignment withOwnSegments(Assignment assignment, const Table &table)
{
    if (!changesSegmentInPlace(assignment, table)) {
        assignment.isForEverySegment = false;
        return assignment;
    }

    const Path list = firstParts(assignment.target, segmentCount(assignment.target));
    if (list.back().index != PathPart::current)
        return assignment.isForEverySegment ? forEverySegment(assignment, table) : assignment;

    const auto isElsewhere = [&list](const Path *field) {
        return !field->empty() && firstParts(*field, segmentCount(*field)) != list;
    };
    const bool needsGroup = table.inbound.kind == Format::Kind::Hl7 && isListAcrossOrders(list)
        && std::ranges::any_of(fieldsOf(assignment), isElsewhere);
    return needsGroup || assignment.isForEverySegment ? readingGroupOf(list, assignment, table)
                                                      : assignment;
}

std::optional<Path> inLoopOverSegment(const Path &path, const std::vector<Path> &lists)
{
    for (size_t at = segmentCount(path); at-- > 0;) {
        const auto list = std::find_if(lists.rbegin(), lists.rend(), [&](const Path &one) {
            return one.back().name == path[at].name;
        });
        if (list != lists.rend())
            return concatenated(*list, path, at + 1);
    }
    return std::nullopt;
}

Path inOwnItem(const Path &path, const std::vector<Path> &lists)
{
    const Path own = withoutGroups(path);
    if (segmentCount(own) == 0)
        return path;
    if (const std::optional<Path> current = inLoopOverSegment(own, lists))
        return own.front().index > 0 ? own : *current;

    const auto item = std::find_if(lists.rbegin(), lists.rend(), [](const Path &list) {
        return segmentCount(list) == list.size();
    });
    return item == lists.rend() ? own : concatenated(*item, own, 0);
}

} // namespace millrace::authoring::mapping
