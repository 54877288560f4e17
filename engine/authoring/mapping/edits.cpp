// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/edits.h"

#include "engine/authoring/mapping/row_text.h"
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

Error noSuchRow()
{
    return {ErrorCode::NotFound, u"The table has no such row"_s};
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
    QString code;
    if (const auto *loop = std::get_if<Loop>(&row.content)) {
        for (auto *condition : partsOf(loop->condition))
            sources.push_back(condition->subject);
    } else if (!row.isGenerated && !row.step.name.isEmpty()) {
        return settingsText(row.step);
    } else if (const auto *assignment = std::get_if<Assignment>(&row.content)) {
        sources = assignment->sources;
        for (auto *condition : partsOf(assignment->condition))
            sources.push_back(condition->subject);
        for (const Conversion &conversion : assignment->conversions) {
            if (conversion.kind == Conversion::Kind::Expression)
                code += conversion.expression + u'\n';
        }
    }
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
// Returns the rows of `table`, which has Numbering::Template, that fill such an item.
QStringList rowsOnTakenItems(const Table &table, const TemplateItems &items)
{
    std::vector<Path> takenItems;
    collectTakenItems(table.rows, takenItems);
    const std::vector<const Row *> rows = flattened(table.rows, Rows::Enabled);
    QStringList found;
    for (const Path &item : takenItems) {
        const size_t last = item.size() - 1;
        const auto fillsLaterItem = [&](const Row *row) {
            const Path &target = targetOf(*row);
            return target.size() > last && startsWith(target, firstParts(item, last))
                && target[last].name == item[last].name && target[last].index > item[last].index;
        };
        if (items.of(item).size() <= item[last].index + 1
            && std::ranges::none_of(rows, fillsLaterItem))
            continue;
        for (const Row *row : rows) {
            if ((row->isGenerated || row->step.name.isEmpty()) && startsWith(targetOf(*row), item))
                found << targetText({targetOf(*row)}, table);
        }
    }
    return found;
}

// Stands for an index that a script computes.
constexpr int anyIndex = 1'000'000;

// Returns the indexes with which `code` names items of the outbound list `name`, as in
// tmp['OBX'][1], tmp.entry[i] or set(tmp, ['OBX', 1]). tmp['OBX']['OBX.5'] names the first.
std::vector<int> indexesIn(const QString &code, const QString &name)
{
    const QString list = name.isEmpty()
        ? QString()
        : uR"((?:\[[^\]]*\]|\.\w+)*?(?:\[\s*['"]%1['"]\s*\]|\.%1\b))"_s.arg(
              QRegularExpression::escape(name));
    const QRegularExpression item(
        uR"((?|\btmp%1\[\s*([^\]]*?)\s*\]|(?:get|set|write|paste)\(tmp, \[[^\]]*'%2', ([^,\]]+)))"_s
            .arg(list, QRegularExpression::escape(name)));
    std::vector<int> indexes;
    for (auto matches = item.globalMatch(code); matches.hasNext();) {
        const QString key = matches.next().captured(1);
        bool isNumber = false;
        const int index = key.toInt(&isNumber);
        indexes.push_back(isNumber || key.startsWith(u'\'') || key.startsWith(u'"') ? index
                                                                                    : anyIndex);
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

Result<void> checkItems(const Table &before, const Table &edited, const TemplateItems &items)
{
    const QStringList earlier = rowsOnTakenItems(withNumbering(before, Numbering::Template), items);
    for (const QString &target : rowsOnTakenItems(edited, items)) {
        if (!earlier.contains(target)) {
            return Error{
                ErrorCode::Invalid,
                u"Outside the loop, %1 would fill another item of the template"_s.arg(target)};
        }
    }

    const auto takenBy = [&items](const Table &table) {
        std::vector<Path> taken;
        collectTakenItems(table.rows, taken);
        for (const Path &item : std::exchange(taken, {}))
            std::ranges::copy(items.leavingWith(item), std::back_inserter(taken));
        return taken;
    };
    const std::vector<Path> takenBefore = takenBy(before);
    const std::vector<Path> takenAfter = takenBy(edited);
    if (takenBefore == takenAfter)
        return {};
    std::vector<Path> taken = takenBefore;
    taken.insert(taken.end(), takenAfter.begin(), takenAfter.end());
    QStringList earlierCode;
    for (const Row *row : flattened(before.rows, Rows::Enabled))
        earlierCode << handwrittenCode(*row);
    const int headerRows = edited.outbound.hasHeader ? 1 : 0; // Scripts count that row too.
    for (const Row *row : flattened(edited.rows, Rows::Enabled)) {
        const QString code = handwrittenCode(*row);
        if (code.isEmpty() || !earlierCode.contains(code))
            continue;
        for (const Path &item : taken) {
            for (const int index : indexesIn(code, item.back().name)) {
                if (indexInTemplate(index - headerRows, item, takenBefore)
                    == indexInTemplate(index - headerRows, item, takenAfter))
                    continue;
                const QString step = row->name.isEmpty() ? targetText({targetOf(*row)}, edited)
                                                         : row->name;
                return Error{ErrorCode::Invalid,
                             u"%1 uses %2[%3] of tmp, which would become another item, because a "
                             "loop takes its own out of the template. Disable that step first, "
                             "and correct its index afterwards."_s.arg(
                                 step.isEmpty() ? u"A script"_s : u"The step \"%1\""_s.arg(step),
                                 item.back().name,
                                 index == anyIndex ? u"…"_s : QString::number(index))};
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

} // namespace millrace::authoring::mapping
