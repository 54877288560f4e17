// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/matched_items.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/authoring/mapping/several_values.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

size_t leadingSegments(const Path &path)
{
    return size_t(std::ranges::count_if(
        path, [](const PathPart &part) { return !part.name.contains(u'.'); }));
}

bool standsForSeveralHl7Items(const PathPart &part)
{
    return part.index == PathPart::single && mayRepeatInHl7(part);
}

// Returns what the qualifier of `source` selects, innermost first. "OBX-3.2 where OBX-3.1 is K"
// selects a repetition of OBX-3, and with it a segment.
std::vector<Path> listsSelectedBy(const Source &source, const Format &format)
{
    const Path &field = source.field;
    if (!source.where || source.where->up >= field.size())
        return {};

    const size_t length = field.size() - source.where->up;
    std::vector<size_t> lengths;
    if (format.kind == Format::Kind::Hl7) {
        const size_t segments = leadingSegments(field);
        lengths = {std::min(length, segments + 1)};
        if (segments > 0 && length > segments) {
            const PathPart &segment = field[segments - 1];
            const bool testsLoopItem = segment.index == PathPart::current
                && !standsForSeveralHl7Items(field[segments]);
            if (standsForSeveralHl7Items(segment) || testsLoopItem)
                lengths.push_back(segments);
        }
    } else {
        if (!field[length - 1].name.startsWith(u'@'))
            lengths = {length};
        if (source.where->key.empty())
            lengths.push_back(length - 1);
        if (format.records == RecordLayout::Segments)
            lengths.push_back(1);
    }

    std::vector<Path> lists;
    for (const size_t count : lengths) {
        if (count > 0 && count >= boundLength(field))
            lists.push_back(firstParts(field, count));
    }
    return lists;
}

// Returns the number of parts of `target` that name an item of `list`, or 0 if it is in none.
size_t partsNamingItem(const Path &target, const Path &list, Format::Kind kind)
{
    const auto end = kind == Format::Kind::Hl7
        ? size_t(std::ranges::find(target, list.back().name, &PathPart::name) - target.begin()) + 1
        : list.size();
    const bool isWholeField = kind == Format::Kind::Hl7 && end == target.size();
    if (end > target.size() || isWholeField)
        return 0;

    // Either path may name a segment without its group, but only its group tells notes apart.
    const Path item = firstParts(target, end);
    const bool needsGroup = list.back().name.startsWith(u"NTE") || boundLength(item) > 0
        || boundLength(list) > 0;
    if (needsGroup && item.size() != list.size())
        return 0;

    const auto isAmong = [](const PathPart &written, const PathPart &read) {
        const bool readsAny = read.index == PathPart::single && written.index != PathPart::current;
        return written.name == read.name && (readsAny || written.index == read.index);
    };
    const qsizetype shared = std::min(std::ssize(item), std::ssize(list));
    return std::equal(item.rbegin(), item.rbegin() + shared, list.rbegin(), isAmong) ? end : 0;
}

// A list that a source selects from, and the item of it that contains the target.
struct SharedList
{
    MatchedItems items;
    Path targetItem;
};

std::optional<SharedList> sharedListOf(const Assignment &assignment, const Table &table)
{
    if (!table.isInPlace || assignment.isForEverySegment)
        return std::nullopt;

    std::optional<SharedList> found;
    for (const Source &source : assignment.sources) {
        for (const Path &list : listsSelectedBy(source, table.inbound)) {
            const size_t count = partsNamingItem(assignment.target, list, table.inbound.kind);
            if (count == 0)
                continue;

            // Of several conditions, the one on the target's own field decides.
            const SharedList shared{{list, source}, firstParts(assignment.target, count)};
            if (source.field.back().name == assignment.target.back().name)
                return shared;
            if (!found)
                found = shared;
        }
    }
    return found;
}

// Returns whether a source can have several values, which then go to as many repetitions.
bool fillsRepetitions(const Assignment &assignment)
{
    return std::ranges::any_of(assignment.sources, [](const Source &source) {
        const Path &field = source.field;
        if (source.pick == Source::Pick::First || source.pick == Source::Pick::Only)
            return false;
        const size_t first = source.where ? field.size() - std::min(source.where->up, field.size())
                                          : 0;
        return std::any_of(field.begin() + qsizetype(first), field.end(), standsForSeveralHl7Items);
    });
}

} // namespace

bool MatchedItems::hasConditionOf(const Source &other) const
{
    return other.where && qualifierField(other) == qualifierField(source)
        && qualifierFor({}, {}, *other.where) == qualifierFor({}, {}, *source.where);
}

std::optional<MatchedItems> matchedItems(const Assignment &assignment, const Table &table)
{
    const std::optional<SharedList> shared = sharedListOf(assignment, table);
    if (!shared || shared->targetItem != shared->items.list)
        return std::nullopt;
    return shared->items;
}

Assignment withMatchedTarget(Assignment assignment, const Table &table)
{
    if (const std::optional<SharedList> shared = sharedListOf(assignment, table)) {
        Path target = shared->items.list;
        target.insert(target.end(), assignment.target.begin() + std::ssize(shared->targetItem),
                      assignment.target.end());
        assignment.target = target;
    }
    return assignment;
}

Path explicitTarget(const Assignment &assignment, const Table &table)
{
    Path target = assignment.target;
    if (!table.isInPlace || assignment.isRemoval())
        return target;

    const std::optional<MatchedItems> matched = matchedItems(assignment, table);
    if (table.inbound.kind == Format::Kind::Hl7) {
        // A field at the end of the path is replaced with all its repetitions.
        const size_t segments = leadingSegments(target);
        const bool isInOneRepetition = target.size() > segments + 1
            && !fillsRepetitions(assignment);
        const size_t end = segments + (isInOneRepetition ? 1 : 0);
        const size_t first = assignment.isForEverySegment ? segments : 0;
        for (size_t at = matched ? matched->list.size() : first; at < end; ++at) {
            if (standsForSeveralHl7Items(target[at]))
                target[at].index = 0;
        }
    } else if (table.inbound.kind == Format::Kind::Xml && !matched) {
        // Only the qualifier tells that an element repeats.
        const std::optional<SharedList> shared = sharedListOf(assignment, table);
        if (shared && shared->targetItem.back().index == PathPart::single)
            target[shared->targetItem.size() - 1].index = 0;
    }
    return target;
}

} // namespace millrace::authoring::mapping
