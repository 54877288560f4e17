// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/table.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

void removeSequenceNumbers(PropertyTree &element)
{
    std::erase_if(element.children,
                  [](const PropertyTree &child) { return child.name == "sequenceNumber"; });
    std::ranges::for_each(element.children, removeSequenceNumbers);
}

PropertyTree contentOf(PropertyTree step)
{
    removeSequenceNumbers(step);
    std::erase_if(step.children, [](const PropertyTree &child) {
        return child.name == "name" || child.name == "enabled";
    });
    return step;
}

template<typename Part>
std::vector<Part *> partsOfCondition(auto &condition)
{
    if (!condition)
        return {};
    std::vector<Part *> parts{&*condition};
    for (Part &other : condition->also)
        parts.push_back(&other);
    return parts;
}

} // namespace

Condition Condition::ofScript(const QString &script)
{
    return {{Source::Kind::Expression, {}, script}, Test::Exactly};
}

bool Condition::isScript() const
{
    return subject.kind == Source::Kind::Expression && test == Test::Exactly && values.isEmpty();
}

std::vector<Condition *> partsOf(std::optional<Condition> &condition)
{
    return partsOfCondition<Condition>(condition);
}

std::vector<const Condition *> partsOf(const std::optional<Condition> &condition)
{
    return partsOfCondition<const Condition>(condition);
}

bool Assignment::isRemoval() const
{
    return std::ranges::any_of(sources, [](const Source &source) {
        return source.kind == Source::Kind::Removal
            || source.kind == Source::Kind::RemovalWithNotes;
    });
}

bool Assignment::isJoinOfFields() const
{
    const auto fields = std::ranges::count(sources, Source::Kind::Field, &Source::kind);
    const auto constants = std::ranges::count(sources, Source::Kind::Constant, &Source::kind);
    return sources.size() > 1 && fields > 0 && fields + constants == std::ssize(sources);
}

bool Row::operator==(const Row &other) const
{
    return content == other.content && rows == other.rows && name == other.name
        && isEnabled == other.isEnabled
        && (!std::holds_alternative<Script>(content) || contentOf(step) == contentOf(other.step));
}

const Row *rowAt(const Table &table, const RowPath &path)
{
    const Row *row = nullptr;
    for (const int position : path) {
        const std::vector<Row> &rows = row ? row->rows : table.rows;
        if (position < 0 || size_t(position) >= rows.size())
            return nullptr;
        row = &rows[size_t(position)];
    }
    return row;
}

Row *rowAt(Table &table, const RowPath &path)
{
    return const_cast<Row *>(rowAt(std::as_const(table), path));
}

const std::vector<Row> &rowsIn(const Table &table, const RowPath &loop)
{
    return loop.empty() ? table.rows : rowAt(table, loop)->rows;
}

std::vector<Row> &rowsIn(Table &table, const RowPath &loop)
{
    return loop.empty() ? table.rows : rowAt(table, loop)->rows;
}

QString pathText(const Path &path)
{
    QStringList parts;
    for (const PathPart &part : path) {
        // "PID.5.1" already names its field.
        if (!parts.isEmpty() && part.name.startsWith(parts.last() + u'.')
            && parts.last().contains(u'.'))
            parts.removeLast();
        parts << (part.index < 0 ? part.name : part.name + u"[%1]"_s.arg(part.index + 1));
    }
    return parts.join(u'/');
}

bool startsWith(const Path &path, const Path &prefix)
{
    return prefix.size() <= path.size() && std::equal(prefix.begin(), prefix.end(), path.begin());
}

Path firstParts(const Path &path, size_t count)
{
    return {path.begin(), path.begin() + qsizetype(count)};
}

Path withoutFirstIndexes(Path path)
{
    for (PathPart &part : path)
        part.index = part.index == 0 ? PathPart::single : part.index;
    return path;
}

Path withAllItems(Path path, size_t from)
{
    for (size_t at = path.size(); at-- > from && path[at].index <= 0;) {
        if (path[at].index == 0 && !path[at].name.isEmpty())
            path[at].index = PathPart::single;
        else if (path[at].index == 0 && path.size() > 1) // An array in JSON that has no name.
            path.erase(path.begin() + qsizetype(at));
    }
    return path;
}

void keepCopiedItem(Assignment &assignment, int index, Format::Kind kind)
{
    if (assignment.copy != Assignment::Copy::Whole || assignment.target.empty()
        || assignment.sources.front().field.empty())
        return;
    const PathPart &target = assignment.target.back();
    if (int &copied = assignment.sources.front().field.back().index; copied == PathPart::single
        && (kind == Format::Kind::Json
            || (kind == Format::Kind::Hl7 && target.name.contains(u'.')
                && target.index != PathPart::single)))
        copied = index == PathPart::current ? 0 : index;
}

bool touches(const Path &path, Path field, Format::Kind kind)
{
    if (path.empty() || field.empty())
        return false;
    const auto isSegment = [kind](const Path &parts, size_t at) {
        return kind == Format::Kind::Hl7 && at < parts.size() && !parts[at].name.contains(u'.');
    };
    // A row may name a segment without its group.
    while (isSegment(field, 1) && field.front().name != path.front().name)
        field.erase(field.begin());
    const size_t shared = std::min(path.size(), field.size());
    for (size_t at = 0; at < shared; ++at) {
        if (path[at].name != field[at].name
            || (path[at].index != PathPart::current
                && std::max(path[at].index, 0) != std::max(field[at].index, 0)))
            return false;
    }
    return !isSegment(path, shared) && !isSegment(field, shared);
}

std::vector<Path> fieldsReadBy(const Row &row, Format::Kind kind)
{
    const auto &assignment = std::get<Assignment>(row.content);
    std::vector<Path> paths;
    std::vector<Source> sources = assignment.sources;
    for (const Condition *condition : partsOf(assignment.condition))
        sources.push_back(condition->subject);
    for (const Source &source : sources) {
        if (source.field.empty())
            continue;
        Path &path = paths.emplace_back(source.field);
        if (kind != Format::Kind::Csv) {
            for (PathPart &part : path)
                part.index = part.index == PathPart::single ? PathPart::current : part.index;
        }
    }
    return paths;
}

Path overwrittenSource(const Table &table, const RowPath &path)
{
    const auto copyIn = [](const Row &row) -> const Assignment * {
        const auto *assignment = std::get_if<Assignment>(&row.content);
        const bool isCopy = assignment && row.isEnabled && assignment->sources.size() == 1;
        return isCopy ? assignment : nullptr;
    };
    const Assignment *second = copyIn(*rowAt(table, path));
    if (!second || !table.isInPlace)
        return {};

    const Format::Kind kind = table.inbound.kind;
    const Path &read = second->sources.front().field;
    const RowPath parent(path.begin(), path.end() - 1);
    const std::vector<Row> &rows = rowsIn(table, parent);
    const auto isOtherHalf = [&](const Row &row) {
        const Assignment *first = copyIn(row);
        return first && (!first->condition || first->condition == second->condition)
            && touches(first->target, read, kind)
            && touches(first->sources.front().field, second->target, kind);
    };
    const bool isSwap = !touches(second->target, read, kind)
        && std::any_of(rows.begin(), rows.begin() + path.back(), isOtherHalf);
    return isSwap ? read : Path();
}

bool hasGeneratedRows(const std::vector<Row> &rows)
{
    return std::ranges::any_of(rows, [](const Row &row) {
        return row.isGenerated || row.step.name.isEmpty() || hasGeneratedRows(row.rows);
    });
}

bool hasOutdatedRows(const std::vector<Row> &rows)
{
    return std::ranges::any_of(
        rows, [](const Row &row) { return row.isOutdated || hasOutdatedRows(row.rows); });
}

} // namespace millrace::authoring::mapping
