// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/drop_planner.h"

#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

const Path &sourceField(const Assignment &assignment)
{
    static const Path none;
    const auto found = std::ranges::find(assignment.sources, Source::Kind::Field, &Source::kind);
    return found == assignment.sources.end() ? none : found->field;
}

using Levels = std::vector<size_t>; // Positions in a path, outermost first.

// Returns the positions of the particular items after the last current one.
Levels unboundLevels(const Path &path)
{
    Levels levels;
    for (size_t at = boundLength(path); at < path.size(); ++at) {
        if (path[at].index >= 0)
            levels.push_back(at);
    }
    return levels;
}

bool isHl7Field(const PathPart &part, const Format &format)
{
    return format.kind == Format::Kind::Hl7 && part.name.count(u'.') == 1;
}

// An HL7 field without an index may get any number of repetitions.
bool overlaps(const Assignment &one, const Assignment &other, const Format &format)
{
    // Rows with conditions take turns, and a removal comes after whatever sets its target.
    if (one.condition || other.condition || one.isRemoval() || other.isRemoval())
        return false;
    if (one.target.empty() || other.target.empty())
        return one.variable == other.variable && one.map == other.map;
    const auto covers = [&format](Path path, const Path &field) {
        for (PathPart &part : path) {
            if (isHl7Field(part, format) && part.index == PathPart::single)
                part.index = PathPart::current;
        }
        return path.front().name == field.front().name && touches(path, field, format.kind);
    };
    return boundLength(one.target) == boundLength(other.target)
        && (covers(one.target, other.target) || covers(other.target, one.target));
}

// Returns whether the two fill one outbound item from different items of one inbound list.
bool mixes(const Assignment &one, const Assignment &other)
{
    const Levels levels = unboundLevels(one.target);
    if (levels.empty() || !startsWith(other.target, firstParts(one.target, levels.front() + 1)))
        return false;
    const auto [first, second] = std::ranges::mismatch(sourceField(one), sourceField(other));
    return first != sourceField(one).end() && second != sourceField(other).end()
        && first->name == second->name && first->index >= 0 && second->index >= 0;
}

// Returns whether the target is a field of one of several segments, which no loop goes through.
bool isInOneOfSeveralSegments(const Assignment &assignment, const Table &table)
{
    if (!changesSegmentInPlace(assignment, table))
        return false;
    // Only the sample tells that a segment of X12 repeats, and it may have just one claim.
    if (isX12(table.inbound))
        return boundLength(assignment.target) == 0 && assignment.target.front().name != u"ISA";
    const Levels levels = unboundLevels(assignment.target);
    return !levels.empty() && levels.front() < segmentCount(assignment.target);
}

// The new segments would go to the end of their list, and not after the items that they are for.
bool addsSegmentsInPlace(const Loop &loop, const Table &table)
{
    const bool hasSegments = table.inbound.kind == Format::Kind::Hl7 || isX12(table.inbound);
    return table.isInPlace && hasSegments && !loop.target.empty()
        && segmentCount(loop.target) == loop.target.size();
}

// Such a row of JSON waits for a value. See TemplateValue::typedField.
bool onlyEmptiesTemplate(const Assignment &row, const Assignment &next, const Table &table)
{
    return !table.isInPlace && table.outbound.kind == Format::Kind::Json
        && row == Assignment{next.target, {Source()}};
}

// The lists that new loops read, and those that the innermost of these loops fill.
struct LoopLevels
{
    Levels source = {};
    Levels target = {};
};

// Collects the answers to one drop.
class DropPlanner
{
public:
    // For Goal::Loop, the source and the target of `dropped` are the first items of two lists.
    enum class Goal { Drop, TypedRow, Row, Loop };

    DropPlanner(const Table &table, const Assignment &dropped, Goal goal, DropContext context = {})
        : m_table(table), m_dropped(dropped), m_goal(goal), m_context(std::move(context))
    {}

    Result<std::vector<DropChoice>> plan();

private:
    Assignment boundIn(const RowPath &loop) const;
    void findLoops(const std::vector<Row> &rows, RowPath path);
    bool fillsOtherItem(const Loop &loop) const;
    std::optional<size_t> levelFilledBy(const Row &row) const;
    size_t endOf(const RowPath &loop) const;
    size_t placeIn(const RowPath &loop, size_t position, std::optional<size_t> filledLevel) const;
    bool isRepeated(size_t level) const;
    Levels openTargetLevels(const RowPath &loop, const Assignment &bound) const;
    LoopLevels levelsForRecords(const Assignment &bound, Levels source, Levels target) const;
    LoopLevels levelsForTree(const Assignment &bound, Levels source, Levels target) const;
    LoopLevels loopLevels(const RowPath &loop, const Assignment &bound) const;
    void addAnswers(const RowPath &loop);
    void addSegmentAnswers();
    void addFreeItem(const RowPath &loop, Assignment assignment);
    void addLoops(const RowPath &parent, const Path &source, const LoopLevels &levels);
    Assignment readingAll(const std::vector<Row> &siblings, Assignment assignment,
                          size_t from) const;
    void addRow(const RowPath &loop, const Assignment &assignment,
                DropChoice::Kind kind = DropChoice::Kind::Row);
    void add(DropChoice choice, const RowPath &loop, size_t position, Assignment assignment);
    void keep(DropChoice choice);

    const Table &m_table;
    const Assignment &m_dropped;
    const Goal m_goal;
    const DropContext m_context;
    std::vector<RowPath> m_loops; // Those that fill the innermost list around the target.
    std::pair<size_t, size_t> m_fit; // How much of the target and the source they bind.
    std::vector<DropChoice> m_choices;
    std::optional<Error> m_error;
};

Result<std::vector<DropChoice>> DropPlanner::plan()
{
    constexpr size_t maxAnswers = 2;
    if (!m_dropped.isForEverySegment)
        findLoops(m_table.rows, {});
    if (m_loops.empty())
        m_loops.emplace_back();
    // If several loops fill the list, the question is which of them is meant.
    for (size_t at = 0; at < std::min(m_loops.size(), maxAnswers); ++at) {
        if (m_choices.size() > at)
            m_choices.erase(m_choices.begin() + qsizetype(at), m_choices.end());
        addAnswers(m_loops[at]);
    }
    if (m_choices.size() > maxAnswers)
        m_choices.erase(m_choices.begin() + maxAnswers, m_choices.end());
    if (m_choices.empty()) {
        return m_error.value_or(Error{
            ErrorCode::Invalid, u"%1 has a loop already"_s.arg(targetText(m_dropped, m_table))});
    }
    return m_choices;
}

Assignment DropPlanner::boundIn(const RowPath &loop) const
{
    Row row{m_dropped};
    // The sample numbers the segments of X12 through the whole file, and a loop within its item.
    if (isX12(m_table.inbound) && !loop.empty() && (m_goal == Goal::Drop || m_goal == Goal::Loop)) {
        for (Source &source : std::get<Assignment>(row.content).sources) {
            if (!source.field.empty())
                source.field.front().index = std::min(source.field.front().index, 0);
        }
    }
    bindToLoops(row, scopeInside(m_table, loop), 0);
    return std::get<Assignment>(row.content);
}

void DropPlanner::findLoops(const std::vector<Row> &rows, RowPath path)
{
    path.push_back(-1);
    for (const Row &row : rows) {
        ++path.back();
        const auto *loop = std::get_if<Loop>(&row.content);
        if (!loop || !row.isEnabled || fillsOtherItem(*loop))
            continue;
        const Path &filled = loop->target.empty() && m_table.isInPlace ? loop->source
                                                                       : loop->target;
        const Assignment bound = boundIn(path);
        const std::pair fit(filled.size(), boundLength(sourceField(bound)));
        // A further loop would miss the segments outside these groups, unless it is meant to.
        const bool missesSegments = m_goal != Goal::Loop && loop->target.empty()
            && isInOneOfSeveralSegments(bound, m_table)
            && std::ranges::none_of(scopeInside(m_table, path).levels, [](const auto &level) {
                                        return level.loop.condition.has_value();
                                    });
        if (!filled.empty() && startsWith(bound.target, filled) && fit >= m_fit
            && !missesSegments) {
            if (std::exchange(m_fit, fit) != fit)
                m_loops.clear();
            m_loops.push_back(path);
        }
        findLoops(row.rows, path);
    }
}

// The items of a template differ on purpose, as do the Patient and the Observation of a Bundle.
bool DropPlanner::fillsOtherItem(const Loop &loop) const
{
    const size_t size = loop.target.size();
    if (!loop.templateItem || size == 0 || m_dropped.target.size() < size)
        return false;
    const int index = m_dropped.target[size - 1].index;
    return index >= 0 && index != *loop.templateItem
        && touches(loop.target, firstParts(m_dropped.target, size), m_table.targetFormat().kind);
}

// Returns the level of the target at which `row`, or a loop in it, fills another item.
std::optional<size_t> DropPlanner::levelFilledBy(const Row &row) const
{
    if (const auto *loop = std::get_if<Loop>(&row.content); loop && fillsOtherItem(*loop))
        return loop->target.size() - 1;
    for (const Row &inner : row.rows) {
        if (const std::optional<size_t> level = levelFilledBy(inner))
            return level;
    }
    return std::nullopt;
}

// A particular item must be written before a loop has appended to its list, or it might be one of
// the loop's. A second loop over that list, which fills `filledLevel`, can stay at `position`.
size_t DropPlanner::placeIn(const RowPath &loop, size_t position,
                            std::optional<size_t> filledLevel) const
{
    const std::vector<Row> &rows = rowsIn(m_table, loop);
    for (size_t at = 0; at < position; ++at) {
        if (const std::optional<size_t> level = levelFilledBy(rows[at]);
            level && level != filledLevel)
            return at;
    }
    return position;
}

size_t DropPlanner::endOf(const RowPath &loop) const
{
    const std::vector<Row> &rows = rowsIn(m_table, loop);
    return size_t(std::ranges::find(rows, Row::Content(RemoveEmptyValues()), &Row::content)
                  - rows.begin());
}

bool DropPlanner::isRepeated(size_t level) const
{
    return std::ranges::count(m_context.repeatedLevels, level) > 0;
}

// Returns the lists around the target that a new loop could fill. An item that has values from
// elsewhere, such as the Patient of a Bundle, is single if a list inside it can repeat instead.
Levels DropPlanner::openTargetLevels(const RowPath &loop, const Assignment &bound) const
{
    const Path &source = sourceField(bound);
    const Path list = firstParts(source, unboundLevels(source).front() + 1);
    Levels levels = unboundLevels(bound.target);
    const auto fillsFromElsewhere = [&](const Row &row) {
        const auto *assignment = std::get_if<Assignment>(&row.content);
        const auto *inner = std::get_if<Loop>(&row.content);
        if (!assignment && !inner)
            return false;
        const Path &read = inner ? inner->source : sourceField(*assignment);
        return !read.empty()
            && startsWith(inner ? inner->target : assignment->target,
                          firstParts(bound.target, levels.front() + 1))
            && std::ranges::mismatch(list, read, {}, &PathPart::name, &PathPart::name).in1
            != list.end();
    };

    while (m_table.targetFormat().kind != Format::Kind::Hl7 && levels.size() > 1
           && std::ranges::any_of(rowsIn(m_table, loop), fillsFromElsewhere))
        levels.erase(levels.begin());

    // Several given names are no reason to repeat a name that has its family name already.
    if (levels.size() == 1 && list.size() == source.size()
        && levels.front() + 1 < bound.target.size()
        && std::ranges::any_of(rowsIn(m_table, loop), fillsFromElsewhere))
        levels.clear();
    return levels;
}

// Segments and rows fill segments, or the outermost list. The repetitions of a field fill a list
// next to the target; in HL7, they stay repetitions without a loop.
LoopLevels DropPlanner::levelsForRecords(const Assignment &bound, Levels source,
                                         Levels target) const
{
    const Path &from = sourceField(bound);
    const Path &to = bound.target;
    std::optional<size_t> field;
    if (isHl7Field(from[source.back()], m_table.inbound)) {
        field = source.back();
        source.pop_back();
    }

    if (m_table.targetFormat().kind == Format::Kind::Hl7) {
        std::erase_if(target, [&](size_t level) { return to[level].name.contains(u'.'); });
        size_t pairs = source.empty() || target.empty() ? 0 : 1;
        while (pairs > 0 && pairs < std::min(source.size(), target.size())
               && from[source[source.size() - 1 - pairs]].name
                   == to[target[target.size() - 1 - pairs]].name)
            ++pairs;
        return {source, {target.end() - qsizetype(pairs), target.end()}};
    }

    LoopLevels levels{source};
    const bool isWholeField = field && *field + 1 == from.size();
    const auto near = std::ranges::find_if(target, [&](size_t level) {
        return level + 2 >= to.size() && (!isWholeField || level == target.back());
    });

    if (field && near != target.end() && m_table.targetFormat().kind != Format::Kind::Csv
        && (source.empty() || (!isWholeField && near != target.begin()))) {
        levels.source.push_back(*field);
        levels.target = {*near};
        target.erase(near, target.end());
    }

    if (source.empty() || target.empty())
        return levels;
    if (source.size() > 1 && target.size() > 1 && from[source.back()].name == u"NTE")
        levels.target.insert(levels.target.begin(), target.back());
    levels.target.insert(levels.target.begin(), target.front());
    return levels;
}

// The lists of JSON and XML are paired from the inside. If one side has more, those at its end are
// left out, unless the sample repeats them or their names agree.
LoopLevels DropPlanner::levelsForTree(const Assignment &bound, Levels source, Levels target) const
{
    const Path &to = bound.target;
    if (m_table.targetFormat().kind == Format::Kind::Hl7 && !target.empty()) {
        if (target.size() > 1 && isHl7Field(to[target.back()], m_table.targetFormat()))
            target.pop_back();
        target = {target.back()};
    }
    const auto namesAgree = [&] {
        return !target.empty() && sourceField(bound)[source.back()].name == to[target.back()].name;
    };
    while (source.size() > std::max<size_t>(target.size(), 1) && !namesAgree()
           && (source.back() + 1 == sourceField(bound).size()
               || (!isRepeated(source.back())
                   && std::ranges::any_of(source, [this](size_t at) { return isRepeated(at); }))))
        source.pop_back();
    while (target.size() > source.size() && !namesAgree())
        target.pop_back();
    return {source, target};
}

LoopLevels DropPlanner::loopLevels(const RowPath &loop, const Assignment &bound) const
{
    const Path &from = sourceField(bound);
    Levels source = unboundLevels(from);
    if (source.empty()
        || (m_table.inbound.kind == Format::Kind::Csv && m_table.arrival == Arrival::Split
            && !isRepeated(0)))
        return {};
    const Levels target = openTargetLevels(loop, bound);
    const Format::Kind kind = m_table.inbound.kind;
    const LoopLevels levels = kind == Format::Kind::Hl7 || kind == Format::Kind::Csv
        ? levelsForRecords(bound, source, target)
        : levelsForTree(bound, source, target);
    // A flat list can take the items of nested loops, as a Bundle takes orders and results.
    std::erase_if(source, [&](size_t level) { return isHl7Field(from[level], m_table.inbound); });
    const Format::Kind targetKind = m_table.targetFormat().kind;
    const bool isFlat = m_fit.second > 0 && !source.empty() && targetKind != Format::Kind::Hl7
        && (kind == Format::Kind::Hl7 ? from[source.back()].name != u"NTE"
                    && (target.empty() || bound.target[target.back()].name == u"coding")
                                      : target.empty() && isRepeated(source.back()));
    return isFlat ? LoopLevels{source, {boundLength(bound.target) - 1}} : levels;
}

void DropPlanner::addAnswers(const RowPath &loop)
{
    const Assignment bound = boundIn(loop);
    const Path &from = sourceField(bound);
    const Levels source = unboundLevels(from);
    const Levels target = unboundLevels(bound.target);
    const bool asksForItem = m_goal == Goal::Drop || m_goal == Goal::TypedRow;
    if (asksForItem && loop.empty() && isInOneOfSeveralSegments(bound, m_table))
        return addSegmentAnswers();
    if (m_goal == Goal::Row || m_goal == Goal::TypedRow)
        return addRow(loop, bound);
    if (m_goal == Goal::Loop) {
        const bool isFlat = target.empty() && m_fit.second > 0 && !bound.target.empty();
        if (!source.empty())
            addLoops(loop, from, {source, isFlat ? Levels{boundLength(bound.target) - 1} : target});
        return;
    }

    const size_t first = m_choices.size();
    const std::vector<Row> &siblings = rowsIn(m_table, loop);
    const Assignment all = readingAll(siblings, bound, 0);
    const LoopLevels levels = loopLevels(loop, bound);
    // The repetitions of a field that is dragged whole are its text, and so are no question.
    const auto several = std::ranges::find_if(source.rbegin(), source.rend(), [&](size_t level) {
        return isRepeated(level)
            && !(isHl7Field(from[level], m_table.inbound) && level + 1 == from.size());
    });
    // In place, a loop changes the items that are there, and adds none.
    Levels every = target;
    if (!every.empty() && isHl7Field(bound.target[every.back()], m_table.inbound)
        && (every.size() > 1 || !source.empty()))
        every.pop_back();
    if (m_table.isInPlace && !source.empty() && !every.empty()
        && startsWith(from, firstParts(bound.target, every.front() + 1))) {
        addLoops(loop, bound.target, {every, every});
        addRow(loop, readingAll(siblings, bound, every.back() + 1), DropChoice::Kind::OneItem);
    } else if (!m_table.isInPlace && !levels.target.empty()) {
        addLoops(loop, from, levels);
        addRow(loop, readingAll(siblings, bound, levels.source.back() + 1),
               DropChoice::Kind::OneItem);
    } else if (several != source.rend() && all.sources != bound.sources && m_context.maySplitRows) {
        addRow(loop, all, DropChoice::Kind::MessageForEachRow);
        addRow(loop, readingAll(siblings, bound, *several + 1), DropChoice::Kind::OneItem);
    } else {
        // A whole copy may be unable to take the other items.
        const bool takesFirst = several != source.rend() && from[source.back()].index == 0
            && bound.copy == Assignment::Copy::Whole && all.sources == bound.sources;
        addRow(loop, all, takesFirst ? DropChoice::Kind::OneItem : DropChoice::Kind::Row);
    }
    if (!from.empty() && m_choices.size() > first && m_choices[first].overwrites) {
        const size_t count = m_choices.size();
        addFreeItem(loop, all);
        std::rotate(m_choices.begin() + qsizetype(first), m_choices.begin() + qsizetype(count),
                    m_choices.end());
    }
    // In place, one value can go into every segment or repetition.
    if (m_table.isInPlace && source.empty() && !every.empty())
        addLoops(loop, bound.target, {every, every});
}

// Adds the rows for every segment and for the one that was dropped on. The former comes first if
// the source is in the same segment or group.
void DropPlanner::addSegmentAnswers()
{
    Assignment one = m_dropped;
    if (PathPart &front = one.target.front(); isX12(m_table.inbound) && front.index < 0) {
        for (Source &source : one.sources) {
            if (m_goal == Goal::Drop && startsWith(source.field, {front}))
                source.field.front().index = 0;
        }
        front.index = 0;
    }

    const Path target = one.target;
    const Path segment = firstParts(target, segmentCount(target));
    const Path group = firstParts(target, unboundLevels(target).front() + 1);
    Assignment every = one;
    bool isRelated = false;
    for (size_t at = 0; at < every.sources.size(); ++at) {
        Path &field = every.sources[at].field;
        const size_t count = segmentCount(field);
        const bool isOwn = count > 0 && field[count - 1].name == segment.back().name;
        if (m_goal == Goal::Drop) {
            // Any item of the target's lists stands for the current one.
            const bool isInGroup = startsWith(field, group);
            for (size_t part = 0; part < count && (isOwn || isInGroup); ++part)
                field[part].index = PathPart::single;
            isRelated |= isInGroup;
        } else if (isOwn && count == 1 && field.front().index == PathPart::single) {
            one.sources[at].field.erase(one.sources[at].field.begin());
            one.sources[at].field.insert(one.sources[at].field.begin(), segment.begin(),
                                         segment.end());
            isRelated = true;
        }
    }

    every = forEverySegment(every, m_table);
    if (m_goal == Goal::Drop) {
        every = readingAll(m_table.rows, every, 0);
        every = forEverySegment(every, m_table);
        const auto shared = size_t(std::ranges::mismatch(sourceField(one), segment).in1
                                   - sourceField(one).begin());
        one = readingAll(m_table.rows, one, isRelated ? shared : 0);
    }

    const DropChoice::Kind kind = isRelated ? DropChoice::Kind::OneItem : DropChoice::Kind::Row;
    const size_t first = m_choices.size();
    addRow({}, one, kind);
    if (every.isForEverySegment)
        addRow({}, every);
    if (isRelated)
        std::reverse(m_choices.begin() + qsizetype(first), m_choices.end());
}

// Adds the answer that takes the next item which no row fills, if the target is next to its list.
void DropPlanner::addFreeItem(const RowPath &loop, Assignment assignment)
{
    assignment.target = boundIn(loop).target;
    const Levels levels = unboundLevels(assignment.target);
    if (levels.empty() || levels.back() + 2 < assignment.target.size())
        return;
    const std::vector<Row> &rows = rowsIn(m_table, loop);
    const auto isTaken = [&](const Row &row) {
        const auto *other = std::get_if<Assignment>(&row.content);
        return other && overlaps(assignment, *other, m_table.targetFormat());
    };
    for (size_t tries = 0; tries < rows.size(); ++tries) {
        ++assignment.target[levels.back()].index;
        if (std::ranges::none_of(rows, isTaken))
            return addRow(loop, assignment);
    }
}

// Drops the first indexes of the source from part `from` on.
Assignment DropPlanner::readingAll(const std::vector<Row> &siblings, Assignment assignment,
                                   size_t from) const
{
    const Assignment dragged = assignment;
    for (Source &source : assignment.sources)
        source.field = withAllItems(source.field, from);
    if (const Path &field = sourceField(dragged); !field.empty())
        keepCopiedItem(assignment, field.back().index, m_table.inbound.kind);
    return assignment == dragged ? assignment : keepingRepetitions(assignment, m_table, siblings);
}

void DropPlanner::addRow(const RowPath &loop, const Assignment &assignment, DropChoice::Kind kind)
{
    add({m_table, {}, kind}, loop, placeIn(loop, endOf(loop), {}), assignment);
}

// Adds the answer with a new loop for each source level. The innermost loop fills the last target
// level, the one around it the level before that, and so on.
void DropPlanner::addLoops(const RowPath &parent, const Path &source, const LoopLevels &levels)
{
    const auto &[sourceLevels, targetLevels] = levels;
    size_t position = endOf(parent);
    const Assignment dropped = boundIn(parent);
    Path read = source;
    Path written = dropped.target;
    DropChoice choice{m_table, {}};
    std::vector<Path> items; // For each loop, the item that was dropped on, if it fills one.
    for (size_t at = 0; at < sourceLevels.size(); ++at) {
        read[sourceLevels[at]].index = PathPart::current;
        Loop &loop = choice.newLoops.emplace_back(Loop{firstParts(read, sourceLevels[at] + 1)});
        Path &item = items.emplace_back();
        if (const size_t inner = sourceLevels.size() - at; inner <= targetLevels.size()) {
            const size_t level = targetLevels[targetLevels.size() - inner];
            if (const int index = std::exchange(written[level].index, PathPart::current);
                index >= 0) {
                item = firstParts(dropped.target, level + 1);
                if (!m_table.isInPlace)
                    loop.templateItem = index;
            }
            loop.target = firstParts(written, level + 1);
            if (m_table.isInPlace && loop.target == loop.source)
                loop.target.clear();
            if (addsSegmentsInPlace(loop, m_table)) {
                m_error = Error{ErrorCode::Invalid,
                                u"Without a template, a loop cannot add segments. Choose Add, and "
                                "then \"Insert or replace a segment\"."_s};
                return;
            }
        }
    }

    const auto filling = std::ranges::find_if(
        choice.newLoops, [](const Loop &loop) { return !loop.target.empty(); });
    if (filling != choice.newLoops.end())
        position = placeIn(parent, position, filling->target.size() - 1);

    // The rows that already fill those items must repeat too.
    std::vector<std::vector<Row>> adopted(items.size());
    std::vector<Row> &siblings = rowsIn(choice.table, parent);
    for (size_t at = siblings.size(); at-- > 0;) {
        const auto *assignment = std::get_if<Assignment>(&siblings[at].content);
        const auto *loop = std::get_if<Loop>(&siblings[at].content);
        const bool fillsTarget = loop || (assignment && !assignment->isRemoval());
        for (size_t level = items.size(); fillsTarget && level-- > 0;) {
            if (!items[level].empty()
                && startsWith(withoutFirstIndexes(assignment ? assignment->target : loop->target),
                              withoutFirstIndexes(items[level]))) {
                adopted[level].insert(adopted[level].begin(), siblings[at]);
                siblings.erase(siblings.begin() + qsizetype(at));
                position -= at < position ? 1 : 0;
                break;
            }
        }
    }

    RowPath path = parent;
    for (size_t level = 0; level < items.size(); ++level) {
        std::vector<Row> &rows = rowsIn(choice.table, path);
        rows.insert(rows.begin() + qsizetype(position), {choice.newLoops[level], adopted[level]});
        path.push_back(int(position));
        for (Row &row : rowsIn(choice.table, path))
            bindToLoops(row, scopeInside(choice.table, path), parent.size());
        position = adopted[level].size();
    }
    Row row{dropped};
    bindToLoops(row, scopeInside(choice.table, path), parent.size());
    Assignment assignment = std::get<Assignment>(row.content);
    if (m_goal == Goal::Drop)
        assignment = readingAll(rowsIn(choice.table, path), assignment, 0);
    add(std::move(choice), path, position, assignment);
}

void DropPlanner::add(DropChoice choice, const RowPath &loop, size_t position,
                      Assignment assignment)
{
    if (m_goal != Goal::Loop)
        assignment = withOwnSegments(assignment, m_table);
    const Path &source = sourceField(assignment);
    if (m_goal == Goal::Loop) {
        if (choice.newLoops.empty() || choice.newLoops.back().source != source)
            return;
        const Path &target = choice.newLoops.back().target;
        if (target == assignment.target || (target.empty() && assignment.target == source)) {
            choice.row = loop;
            keep(std::move(choice));
        }
        return;
    }

    choice.mixesRepetitions = !loop.empty() && !unboundLevels(source).empty()
        && !startsWith(source, std::get<Loop>(rowAt(choice.table, loop)->content).source);
    std::vector<Row> &rows = rowsIn(choice.table, loop);
    const std::optional<MatchedItems> matched = matchedItems(assignment, m_table);
    std::optional<size_t> replaced;
    for (size_t at = 0; at < rows.size(); ++at) {
        const auto *other = std::get_if<Assignment>(&rows[at].content);
        if (!other || !rows[at].isEnabled)
            continue;
        // Rows with different conditions change different items.
        const std::optional<MatchedItems> taken = matchedItems(*other, m_table);
        if (taken && !(matched && taken->hasConditionOf(matched->source)))
            continue;
        choice.overwrites |= overlaps(assignment, *other, m_table.targetFormat())
            && !onlyEmptiesTemplate(*other, assignment, m_table);
        if (withoutFirstIndexes(other->target) == withoutFirstIndexes(assignment.target)
            && overlaps(assignment, *other, m_table.targetFormat()))
            replaced = at;
        else
            choice.mixesRepetitions |= mixes(assignment, *other);
    }

    if (replaced) {
        auto &earlier = std::get<Assignment>(rows[*replaced].content);
        choice.earlierConversions = earlier.conversions;
        if (!source.empty() && assignment.conversions.empty()
            && assignment.copy == Assignment::Copy::Text)
            assignment.conversions = earlier.conversions;
        earlier = assignment;
    } else {
        rows.insert(rows.begin() + qsizetype(position), Row{assignment});
    }

    choice.row = loop;
    choice.row.push_back(int(replaced.value_or(position)));
    keep(std::move(choice));
}

void DropPlanner::keep(DropChoice choice)
{
    if (const Result<void> checked = checkTable(choice.table); checked)
        m_choices.push_back(std::move(choice));
    else if (!m_error)
        m_error = checked.error();
}

} // namespace

Assignment keepingRepetitions(Assignment assignment, const Table &table,
                              const std::vector<Row> &siblings)
{
    const Levels levels = unboundLevels(assignment.target);
    if (table.inbound.kind != Format::Kind::Hl7 || levels.empty()
        || !isHl7Field(assignment.target[levels.back()], table.targetFormat())
        || assignment.target[levels.back()].index > 0)
        return assignment;
    Assignment spread = assignment;
    spread.target[levels.back()].index = PathPart::single;
    const bool collides = std::ranges::any_of(siblings, [&](const Row &row) {
        const auto *other = std::get_if<Assignment>(&row.content);
        return other && overlaps(spread, *other, table.targetFormat())
            && !overlaps(assignment, *other, table.targetFormat());
    });
    return collides ? assignment : spread;
}

Result<std::vector<DropChoice>> planDrop(const Table &table, const Assignment &dropped,
                                         const DropContext &context)
{
    return DropPlanner(table, dropped, DropPlanner::Goal::Drop, context).plan();
}

Result<std::vector<DropChoice>> planTypedRow(const Table &table, const Assignment &assignment)
{
    return DropPlanner(table, assignment, DropPlanner::Goal::TypedRow).plan();
}

Result<std::vector<DropChoice>> planRow(const Table &table, const Assignment &assignment)
{
    if (!assignment.isRemoval())
        return DropPlanner(table, assignment, DropPlanner::Goal::Row).plan();

    // A removal finds its items by itself, once the loops have made them.
    DropChoice choice{table, {}};
    std::vector<Row> &rows = choice.table.rows;
    const auto added = rows.insert(
        std::ranges::find(rows, Row::Content(RemoveEmptyValues()), &Row::content), {assignment});
    choice.row = {int(added - rows.begin())};
    RETURN_IF_ERROR(checkTable(choice.table));
    return std::vector{choice};
}

Result<std::vector<DropChoice>> planLoop(const Table &table, const Path &source, const Path &target)
{
    Assignment lists{target, {{Source::Kind::Field, source}}};
    for (Path *list : {&lists.target, &lists.sources.front().field}) {
        if (!list->empty())
            list->back().index = std::max(list->back().index, 0);
    }
    return DropPlanner(table, lists, DropPlanner::Goal::Loop).plan();
}

bool mustAsk(const std::vector<DropChoice> &choices)
{
    return choices.size() > 1 || std::ranges::any_of(choices, [](const DropChoice &choice) {
               return choice.overwrites || choice.mixesRepetitions
                   || choice.kind != DropChoice::Kind::Row;
           });
}

} // namespace millrace::authoring::mapping
