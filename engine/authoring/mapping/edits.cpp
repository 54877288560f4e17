// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/edits.h"

#include "engine/authoring/mapping/scope.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>

namespace millrace::authoring::mapping {

namespace {

RowPath parentOf(const RowPath &path)
{
    return {path.begin(), path.end() - 1};
}

std::vector<Row> &rowsIn(Table &table, const RowPath &loop)
{
    return loop.empty() ? table.rows : rowAt(table, loop)->rows;
}

Error noSuchRow()
{
    return {ErrorCode::NotFound, u"The table has no such row"_s};
}

const Path &sourceField(const Assignment &assignment)
{
    static const Path none;
    const auto found = std::ranges::find(assignment.sources, Source::Kind::Field, &Source::kind);
    return found == assignment.sources.end() ? none : found->field;
}

// Returns the number of parts up to the last current item.
size_t boundLength(const Path &path)
{
    return size_t(
        path.rend()
        - std::ranges::find(path.rbegin(), path.rend(), PathPart::current, &PathPart::index));
}

// Returns the positions of the particular items after the last current one.
std::vector<size_t> unboundLevels(const Path &path)
{
    std::vector<size_t> levels;
    for (size_t at = boundLength(path); at < path.size(); ++at) {
        if (path[at].index >= 0)
            levels.push_back(at);
    }
    return levels;
}

bool overlaps(const Assignment &one, const Assignment &other)
{
    if (one.target.empty() || other.target.empty())
        return one.variable == other.variable && one.map == other.map;
    const Path first = withoutFirstIndexes(one.target);
    const Path second = withoutFirstIndexes(other.target);
    return startsWith(first, second) || startsWith(second, first);
}

// Returns whether the two fill one outbound item from different items of one inbound list.
bool mixes(const Assignment &one, const Assignment &other)
{
    const std::vector<size_t> levels = unboundLevels(one.target);
    if (levels.empty() || !startsWith(other.target, firstParts(one.target, levels.front() + 1)))
        return false;
    const auto [first, second] = std::ranges::mismatch(sourceField(one), sourceField(other));
    return first != sourceField(one).end() && second != sourceField(other).end()
        && first->name == second->name && first->index >= 0 && second->index >= 0;
}

// Collects the readings of one drop.
class DropPlanner
{
public:
    // For Goal::Loop, the source and the target of `dropped` are the first items of two lists.
    enum class Goal { Assignment, Loop };

    DropPlanner(const Table &table, const Assignment &dropped, Goal goal)
        : m_table(table), m_dropped(dropped), m_goal(goal)
    {}

    Result<std::vector<DropChoice>> plan();

private:
    Assignment boundIn(const RowPath &loop) const;
    void findLoops(const std::vector<Row> &rows, RowPath path);
    bool fillsOtherItem(const Loop &loop) const;
    std::optional<size_t> levelFilledBy(const Row &row) const;
    size_t endOf(const RowPath &loop) const;
    size_t placeIn(const RowPath &loop, size_t position, std::optional<size_t> filledLevel) const;
    void addReadings(const RowPath &loop, size_t position);
    void addLoops(const RowPath &parent, size_t position, const Path &source,
                  std::vector<size_t> sourceLevels, std::vector<size_t> targetLevels);
    void add(DropChoice choice, const RowPath &loop, size_t position, Assignment assignment);
    void keep(DropChoice choice);

    const Table &m_table;
    const Assignment &m_dropped;
    const Goal m_goal;
    std::vector<RowPath> m_loops; // Those that fill the innermost list around the target.
    std::pair<size_t, size_t> m_fit; // How much of the target and the source they bind.
    std::vector<DropChoice> m_choices;
    std::optional<Error> m_error;
};

Result<std::vector<DropChoice>> DropPlanner::plan()
{
    findLoops(m_table.rows, {});
    for (const RowPath &loop : m_loops)
        addReadings(loop, endOf(loop));
    // A field that has nothing to do with the loop may be meant for an item of its own, such as
    // the Patient in a Bundle of Observations. Before the loop, it cannot overwrite a loop's item.
    if (m_loops.empty())
        addReadings({}, endOf({}));
    else if (m_fit.second == 0 && !sourceField(m_dropped).empty())
        addReadings({}, size_t(m_loops.front().front()));
    if (m_choices.empty()) {
        return m_error.value_or(
            Error{ErrorCode::Invalid, u"%1 has a loop already"_s.arg(pathText(m_dropped.target))});
    }
    return m_choices;
}

Assignment DropPlanner::boundIn(const RowPath &loop) const
{
    Row row{m_dropped};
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
        if (!filled.empty() && startsWith(bound.target, filled) && fit >= m_fit) {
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
    const std::vector<Row> &rows = loop.empty() ? m_table.rows : rowAt(m_table, loop)->rows;
    for (size_t at = 0; at < position; ++at) {
        if (const std::optional<size_t> level = levelFilledBy(rows[at]);
            level && level != filledLevel)
            return at;
    }
    return position;
}

size_t DropPlanner::endOf(const RowPath &loop) const
{
    const std::vector<Row> &rows = loop.empty() ? m_table.rows : rowAt(m_table, loop)->rows;
    return size_t(std::ranges::find(rows, Row::Content(RemoveEmptyValues()), &Row::content)
                  - rows.begin());
}

void DropPlanner::addReadings(const RowPath &loop, size_t position)
{
    const Assignment bound = boundIn(loop);
    add({m_table, {}}, loop, placeIn(loop, position, {}), bound);

    const std::vector<size_t> sources = unboundLevels(sourceField(bound));
    std::vector<size_t> targets = unboundLevels(bound.target);
    const auto upTo = [](const std::vector<size_t> &levels, size_t last) {
        return std::vector(levels.begin(), levels.begin() + qsizetype(last) + 1);
    };
    if (m_goal == Goal::Loop && bound.target.empty() && !sources.empty())
        addLoops(loop, position, sourceField(bound), sources, {});
    // In place, one value can go into every item.
    if (m_table.isInPlace && sources.empty()) {
        for (size_t last = 0; last < targets.size(); ++last)
            addLoops(loop, position, bound.target, upTo(targets, last), upTo(targets, last));
    }
    for (size_t source = 0; source < sources.size(); ++source) {
        for (size_t target = 0; target < targets.size(); ++target)
            addLoops(loop, position, sourceField(bound), upTo(sources, source),
                     upTo(targets, target));
        // A flat list can take the items of nested loops, as a Bundle takes orders and results.
        const Format::Kind kind = m_table.targetFormat().kind;
        if (m_fit.second > 0 && (kind == Format::Kind::Json || kind == Format::Kind::Xml))
            addLoops(loop, position, sourceField(bound), upTo(sources, source),
                     {boundLength(bound.target) - 1});
    }
}

// Adds the reading with a new loop for each of `sourceLevels`. The innermost loop fills the last of
// `targetLevels`, the one around it the level before that, and so on.
void DropPlanner::addLoops(const RowPath &parent, size_t position, const Path &source,
                           std::vector<size_t> sourceLevels, std::vector<size_t> targetLevels)
{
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
        for (size_t level = items.size(); (assignment || loop) && level-- > 0;) {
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
    add(std::move(choice), path, position, std::get<Assignment>(row.content));
}

void DropPlanner::add(DropChoice choice, const RowPath &loop, size_t position,
                      Assignment assignment)
{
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
    std::optional<size_t> replaced;
    for (size_t at = 0; at < rows.size(); ++at) {
        const auto *other = std::get_if<Assignment>(&rows[at].content);
        if (!other || !rows[at].isEnabled)
            continue;
        choice.overwrites |= overlaps(assignment, *other);
        if (overlaps(assignment, *other) && other->target.size() == assignment.target.size())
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

// Collects the items that enabled loops take out of the template, unless those are in a copy.
void collectTakenItems(const std::vector<Row> &rows, std::vector<Path> &items)
{
    for (const Row &row : rows) {
        const auto *loop = std::get_if<Loop>(&row.content);
        if (!loop || !row.isEnabled)
            continue;
        if (loop->templateItem && !loop->target.empty()) {
            Path item = loop->target;
            item.back().index = *loop->templateItem;
            if (boundLength(item) == 0)
                items.push_back(item);
        }
        collectTakenItems(row.rows, items);
    }
}

void renumberTargets(std::vector<Row> &rows, const std::vector<Path> &takenItems, Numbering wanted)
{
    for (Row &row : rows) {
        auto *assignment = std::get_if<Assignment>(&row.content);
        auto *loop = std::get_if<Loop>(&row.content);
        renumberTargets(row.rows, takenItems, wanted);
        if ((!assignment && !loop) || (!row.isGenerated && !row.step.name.isEmpty()))
            continue;
        Path &target = assignment ? assignment->target : loop->target;
        for (size_t at = target.size(); at-- > 0;) {
            std::set<int> taken;
            for (const Path &item : takenItems) {
                if (item.size() == at + 1 && item[at].name == target[at].name
                    && startsWith(target, firstParts(item, at)))
                    taken.insert(item[at].index);
            }
            int &index = target[at].index;
            const int before = index;
            for (const int gone : taken) {
                if (wanted == Numbering::Template ? gone <= index : gone < before)
                    index += wanted == Numbering::Template ? 1 : -1;
            }
        }
    }
}

enum class Rows { All, Enabled };

// Returns `rows` and those in them.
std::vector<const Row *> flattened(const std::vector<Row> &rows, Rows which)
{
    std::vector<const Row *> all;
    for (const Row &row : rows) {
        if (which == Rows::All || row.isEnabled) {
            all.push_back(&row);
            std::ranges::copy(flattened(row.rows, which), std::back_inserter(all));
        }
    }
    return all;
}

QString settingsText(const PropertyTree &element)
{
    QString text = QString::fromUtf8(element.text);
    for (const PropertyTree &child : element.children) {
        if (child.name != "name" && child.name != "sequenceNumber" && child.name != "enabled")
            text += u'\n' + settingsText(child);
    }
    return text;
}

// Returns the JavaScript of a row that the table does not adapt, without that of the rows in it.
QString handwrittenCode(const Row &row)
{
    std::vector<Source> sources;
    if (const auto *loop = std::get_if<Loop>(&row.content)) {
        if (loop->condition)
            sources = {loop->condition->subject};
    } else if (!row.isGenerated && !row.step.name.isEmpty()) {
        return settingsText(row.step);
    } else if (const auto *assignment = std::get_if<Assignment>(&row.content)) {
        sources = assignment->sources;
    }
    QString code;
    for (const Source &source : sources) {
        if (source.kind == Source::Kind::Expression)
            code += source.text + u'\n';
    }
    return code;
}

// The variables of a loop are numbered by its depth. A moved row stays in the outermost `shared`
// loops, and is inside `before` loops before the move and `after` loops after it.
Result<void> checkLoopVariables(const Row &row, size_t shared, size_t before, size_t after)
{
    static const QRegularExpression variable(uR"(\b(?:inItems?|outItem|itemIndex)(\d+)\b)"_s);
    const bool renamesOwn = before != after
        && (std::holds_alternative<Loop>(row.content) || row.step.find("properties/children"));
    QString code = handwrittenCode(row);
    for (const Row *inner : flattened(row.rows, Rows::All))
        code += u'\n' + handwrittenCode(*inner);
    for (auto matches = variable.globalMatch(code); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (const size_t depth = match.captured(1).toUInt();
            depth > shared && (depth <= before || renamesOwn)) {
            return Error{ErrorCode::Invalid,
                         u"A script or expression uses %1, which would no longer belong to the "
                         "same loop"_s.arg(match.captured())};
        }
    }
    return {};
}

const Path &targetOf(const Row &row)
{
    static const Path none;
    if (const auto *loop = std::get_if<Loop>(&row.content))
        return loop->target;
    const auto *assignment = std::get_if<Assignment>(&row.content);
    return assignment ? assignment->target : none;
}

// Outside its loop, the index of a template item leads to the item that has moved up to its place.
Result<void> checkLeftItem(const Table &table, const Row &before, const Row &after)
{
    std::vector<Path> takenItems;
    collectTakenItems(table.rows, takenItems);
    for (const Path &item : takenItems) {
        const size_t last = item.size() - 1;
        const auto fillsLaterItem = [&](const Row *row) {
            const Path &target = targetOf(*row);
            return target.size() > last && startsWith(target, firstParts(item, last))
                && target[last].name == item[last].name && target[last].index > item[last].index;
        };
        if (startsWith(targetOf(after), item) && !startsWith(targetOf(before), item)
            && std::ranges::any_of(flattened(table.rows, Rows::All), fillsLaterItem)) {
            return Error{ErrorCode::Invalid,
                         u"Outside the loop, the row would fill another %1 of the template"_s.arg(
                             item.back().name)};
        }
    }
    return {};
}

// Returns the indexes with which `code` names items of the outbound list `name`, as in
// tmp['OBX'][1], tmp.entry[1] or set(tmp, ['OBX', 1]). tmp['OBX']['OBX.5'] names the first.
std::vector<int> indexesIn(const QString &code, const QString &name)
{
    const QString list = name.isEmpty()
        ? QString()
        : uR"((?:\[[^\]]*\]|\.\w+)*?(?:\[\s*['"]%1['"]\s*\]|\.%1\b))"_s.arg(
              QRegularExpression::escape(name));
    const QRegularExpression item(
        uR"(\btmp%1\[\s*(?:(\d+)\s*\]|['"])|(?:get|set|paste)\(tmp, \[[^\]]*'%2', (\d+))"_s.arg(
            list, QRegularExpression::escape(name)));
    std::vector<int> indexes;
    for (auto matches = item.globalMatch(code); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        indexes.push_back(std::max(match.captured(1).toInt(), match.captured(2).toInt()));
    }
    return indexes;
}

// Returns the item of the template that is at `index` in the list of `member` once the
// `takenItems` are gone.
int indexInTemplate(int index, Path member, const std::vector<Path> &takenItems)
{
    std::set<int> taken;
    for (const Path &item : takenItems) {
        member.back().index = item.back().index;
        if (item == member)
            taken.insert(item.back().index);
    }
    for (const int gone : taken)
        index += gone <= index ? 1 : 0;
    return index;
}

// OIE's steps make text of XML, but leave any other value as it is.
bool mayStoreOtherThanText(const Row &row, const Table &table)
{
    const auto *assignment = std::get_if<Assignment>(&row.content);
    if (!assignment || row.isGenerated || row.step.trimmed("mapping").endsWith(u".toString()")
        || (assignment->variable.isEmpty() && table.targetFormat().kind != Format::Kind::Json))
        return false;
    const Source::Kind kind = assignment->sources.front().kind;
    return kind == Source::Kind::Field ? table.inbound.kind == Format::Kind::Json
                                       : kind != Source::Kind::Constant;
}

bool storesText(const Assignment &assignment)
{
    return assignment.copy == Assignment::Copy::Text
        && std::ranges::none_of(assignment.conversions, [](const Conversion &conversion) {
               return conversion.kind == Conversion::Kind::Number
                   || conversion.kind == Conversion::Kind::Boolean;
           });
}

} // namespace

Table withNumbering(Table table, Numbering wanted)
{
    std::vector<Path> takenItems;
    collectTakenItems(table.rows, takenItems);
    renumberTargets(table.rows, takenItems, wanted);
    return table;
}

Result<void> removeRow(Table &table, const RowPath &path)
{
    if (!rowAt(table, path))
        return noSuchRow();
    std::vector<Row> &rows = rowsIn(table, parentOf(path));
    rows.erase(rows.begin() + path.back());
    return {};
}

Result<RowPath> moveRow(Table &table, const RowPath &from, const RowPath &to)
{
    if (!rowAt(table, from) || to.empty())
        return noSuchRow();
    const RowPath parent = parentOf(to);
    const Row *loop = rowAt(table, parent);
    if ((!parent.empty() && (!loop || !std::holds_alternative<Loop>(loop->content)))
        || to.back() < 0 || size_t(to.back()) > rowsIn(table, parent).size())
        return noSuchRow();
    const size_t shared = size_t(std::ranges::mismatch(from, parent).in1 - from.begin());
    if (shared == from.size())
        return Error{ErrorCode::Invalid, u"A loop cannot be moved into itself"_s};

    Table moved = table;
    Row row = *rowAt(moved, from);
    RETURN_IF_ERROR(checkLoopVariables(row, shared, from.size() - 1, parent.size()));
    const Scope earlier = scopeInside(table, parentOf(from));
    bindToLoops(row, scopeInside(table, parent), shared, &earlier);
    RETURN_IF_ERROR(checkLeftItem(table, *rowAt(table, from), row));
    RETURN_IF_ERROR(removeRow(moved, from));
    RowPath path = to;
    if (shared + 1 == from.size() && path[shared] > from.back())
        --path[shared];
    std::vector<Row> &rows = rowsIn(moved, parentOf(path));
    rows.insert(rows.begin() + path.back(), std::move(row));
    RETURN_IF_ERROR(checkTable(moved));
    table = std::move(moved);
    return path;
}

bool passesUnchanged(const Table &table, const RowPath &path, const RowPath &loop)
{
    const Row &row = *rowAt(table, path);
    Table moved = table;
    RowPath inside = loop;
    inside.push_back(0);
    const Result<RowPath> entered = moveRow(moved, path, inside);
    // A step from OIE that is adapted to the loop stays a generated one.
    if (!entered
        || (!row.isGenerated && !row.step.name.isEmpty() && *rowAt(moved, *entered) != row))
        return false;
    const Result<RowPath> left = moveRow(moved, *entered, parentOf(*entered));
    return left && *rowAt(moved, *left) == row;
}

Result<void> checkFixedIndexes(const Table &before, const Table &after)
{
    std::vector<Path> takenBefore;
    std::vector<Path> takenAfter;
    collectTakenItems(before.rows, takenBefore);
    collectTakenItems(after.rows, takenAfter);
    if (takenBefore == takenAfter)
        return {};
    std::vector<Path> items = takenBefore;
    items.insert(items.end(), takenAfter.begin(), takenAfter.end());
    QStringList earlierCode;
    for (const Row *row : flattened(before.rows, Rows::Enabled))
        earlierCode << handwrittenCode(*row);
    const int headerRows = after.outbound.hasHeader ? 1 : 0; // Scripts count that row too.
    for (const Row *row : flattened(after.rows, Rows::Enabled)) {
        const QString code = handwrittenCode(*row);
        if (code.isEmpty() || !earlierCode.contains(code))
            continue;
        for (const Path &item : items) {
            for (const int index : indexesIn(code, item.back().name)) {
                if (indexInTemplate(index - headerRows, item, takenBefore)
                    == indexInTemplate(index - headerRows, item, takenAfter))
                    continue;
                const QString step = row->name.isEmpty() ? pathText(targetOf(*row)) : row->name;
                return Error{ErrorCode::Invalid,
                             u"%1 uses %2[%3] of tmp, which would become another item, because a "
                             "loop takes its own out of the template. Disable that step first, "
                             "and correct its index afterwards."_s.arg(
                                 step.isEmpty() ? u"A script"_s : u"The step \"%1\""_s.arg(step),
                                 item.back().name, QString::number(index))};
            }
        }
    }
    return {};
}

bool turnsValueIntoText(const Table &table, const Table &edited)
{
    const std::vector<const Row *> editedRows = flattened(edited.rows, Rows::All);
    return std::ranges::any_of(flattened(table.rows, Rows::All), [&](const Row *row) {
        return mayStoreOtherThanText(*row, table)
            && std::ranges::any_of(editedRows, [row](const Row *other) {
                   const auto *assignment = std::get_if<Assignment>(&other->content);
                   return assignment && other->position == row->position
                       && other->content != row->content && storesText(*assignment);
               });
    });
}

Result<std::vector<DropChoice>> planDrop(const Table &table, const Assignment &dropped)
{
    return DropPlanner(table, dropped, DropPlanner::Goal::Assignment).plan();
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
               return choice.overwrites || choice.mixesRepetitions;
           });
}

} // namespace millrace::authoring::mapping
