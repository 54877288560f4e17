// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/scope.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/base/literals.h"

#include <algorithm>

namespace millrace::authoring::mapping {

Scope Scope::inside(const Loop &loop, const QString &indexVariable) const
{
    Scope inner = *this;
    inner.levels.push_back({loop, indexVariable});
    return inner;
}

const Format &Scope::format(Side side) const
{
    return side == Side::Source ? table.inbound : table.targetFormat();
}

QString Scope::text(const Path &path, Side side) const
{
    return side == Side::Source ? fieldText(path, table.inbound, FirstItem::Named)
                                : targetText({path}, table);
}

QString Scope::root(Side side) const
{
    return side == Side::Source || table.isInPlace ? u"msg"_s : u"tmp"_s;
}

std::optional<size_t> Scope::levelOf(const Path &item, Side side) const
{
    for (size_t level = levels.size(); level-- > 0;) {
        const Loop &loop = levels[level].loop;
        if ((side == Side::Target && loop.target == item)
            || ((side == Side::Source || table.isInPlace) && loop.source == item))
            return level;
    }
    return std::nullopt;
}

Scope scopeInside(const Table &table, const RowPath &path)
{
    Scope scope{table};
    const std::vector<Row> *rows = &table.rows;
    for (const int position : path) {
        const Row &row = rows->at(size_t(position));
        scope.levels.push_back({std::get<Loop>(row.content)});
        rows = &row.rows;
    }
    return scope;
}

size_t boundLength(const Path &path)
{
    return size_t(
        path.rend()
        - std::ranges::find(path.rbegin(), path.rend(), PathPart::current, &PathPart::index));
}

namespace {

// Binds the paths of a moved row. The loops in that row are not entered: what was a particular
// item in them stays one.
struct Binder
{
    size_t firstEntered;
    size_t firstMoved;
    const Scope *earlier;

    int indexOutsideLoop(const Path &item, Side side) const
    {
        if (side == Side::Source)
            return item.back().name.isEmpty() ? 0 : PathPart::single;
        const auto level = earlier ? earlier->levelOf(item, side) : std::nullopt;
        return level ? earlier->levels[*level].loop.templateItem.value_or(0) : 0;
    }

    // A loop and a path may name the same segments with and without their groups.
    void bindSegments(Path &path, Side side, const Scope &scope) const
    {
        const Table &table = scope.table;
        std::vector<Path> lists;
        if (isX12(table.inbound) && (side == Side::Source || table.isInPlace)) {
            for (const Scope::Level &level : scope.levels)
                lists.push_back(level.loop.source);
            const bool isInItem = segmentCount(path) > 1
                || (path.size() > 1 && path.front().index == PathPart::current);
            if (side == Side::Target && (isInItem || firstEntered < firstMoved))
                path = inLoopOverSegment(withoutGroups(path), lists).value_or(withoutGroups(path));
            else if (isInItem || firstEntered < firstMoved)
                path = inOwnItem(path, lists);
        } else if (table.isInPlace && table.inbound.kind == Format::Kind::Hl7
                   && boundLength(path) == 0) {
            for (size_t level = firstEntered; level < firstMoved; ++level) {
                const Path &list = scope.levels[level].loop.source;
                if (list.size() == 1 || (segmentCount(path) == 1 && list.back().name != u"NTE"))
                    lists.push_back(list);
            }
            path = inLoopOverSegment(path, lists).value_or(path);
        }
    }

    void bindSegments(Row &row, const Scope &scope) const
    {
        if (!row.isGenerated && !row.step.name.isEmpty())
            return; // In a step from OIE, a path means what it does in a script.

        if (auto *assignment = std::get_if<Assignment>(&row.content)) {
            bindSegments(assignment->target, Side::Target, scope);
            // A row for every segment finds the others by itself.
            const Side side = assignment->isForEverySegment ? Side::Target : Side::Source;
            for (Source &source : assignment->sources)
                bindSegments(source.field, side, scope);
            for (auto *condition : partsOf(assignment->condition))
                bindSegments(condition->subject.field, side, scope);
        } else if (auto *loop = std::get_if<Loop>(&row.content);
                   loop && isX12(scope.table.inbound)) {
            bindSegments(loop->source, Side::Source, scope);
            for (auto *condition : partsOf(loop->condition))
                bindSegments(condition->subject.field, Side::Source, scope.inside(*loop));
        }
    }

    void bind(Path &path, size_t count, Side side, const Scope &scope) const
    {
        const Path unbound = path;
        Scope outer = scope;
        outer.levels.resize(firstMoved);
        for (size_t at = 0; at < count; ++at) {
            int &index = path[at].index;
            Path item = firstParts(path, at + 1);
            item.back().index = PathPart::current;
            if (index == PathPart::current && !scope.levelOf(item, side))
                index = indexOutsideLoop(firstParts(unbound, at + 1), side);
            else if (const auto level = outer.levelOf(item, side); level && *level >= firstEntered)
                index = PathPart::current;
        }
    }

    void bind(Row &row, const Scope &scope) const
    {
        bindSegments(row, scope);
        if (auto *assignment = std::get_if<Assignment>(&row.content)) {
            const bool changesMatches = matchedItems(*assignment, scope.table).has_value();
            // Like a source, the target of a removal stands for all items outside their loop.
            const bool removesInPlace = assignment->isRemoval() && scope.table.isInPlace;
            bind(assignment->target, assignment->target.size(),
                 removesInPlace ? Side::Source : Side::Target, scope);
            for (Source &source : assignment->sources) {
                const int index = source.field.empty() ? 0 : source.field.back().index;
                bind(source.field, source.field.size(), Side::Source, scope);
                keepCopiedItem(*assignment, index, scope.table.inbound.kind);
            }
            if (changesMatches)
                *assignment = withMatchedTarget(*assignment, scope.table);
            bool hasLeftLoop = false;
            for (Condition *condition : partsOf(assignment->condition)) {
                Path &field = condition->subject.field;
                const size_t before = boundLength(field);
                bind(field, field.size(), Side::Source, scope);
                hasLeftLoop |= boundLength(field) < before;
            }
            if (hasLeftLoop)
                *assignment = withOwnItemTested(*assignment, scope.table);
            if (assignment->isForEverySegment)
                *assignment = withOwnSegments(*assignment, scope.table);
        } else if (auto *loop = std::get_if<Loop>(&row.content)) {
            bind(loop->source, std::max<size_t>(loop->source.size(), 1) - 1, Side::Source, scope);
            bind(loop->target, std::max<size_t>(loop->target.size(), 1) - 1, Side::Target, scope);
            for (Condition *condition : partsOf(loop->condition)) {
                Path &field = condition->subject.field;
                bind(field, field.size(), Side::Source, scope.inside({loop->source}));
            }
            for (Row &inner : row.rows)
                bind(inner, scope.inside(*loop));
        }
    }
};

} // namespace

void bindToLoops(Row &row, const Scope &scope, size_t firstEntered, const Scope *earlier)
{
    Binder{firstEntered, scope.levels.size(), earlier}.bind(row, scope);
}

} // namespace millrace::authoring::mapping
