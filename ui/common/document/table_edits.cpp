// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/table_edits.h"

#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/functions_step.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/migration/table_update.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

struct TableEdits
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::TableEdits)
};

// Counts the steps that use the item of a generated loop but are in none, the loops that have the
// variables of another depth, and those in a loop over their own list. `lists` are around `rows`.
int countStrayRows(const std::vector<mapping::Row> &rows,
                   const std::vector<mapping::Path> &lists = {})
{
    static const QRegularExpression item(uR"(\((in|out)Item\d+, \[)"_s);
    int count = 0;
    for (const mapping::Row &row : rows) {
        const auto *loop = std::get_if<mapping::Loop>(&row.content);
        std::vector<mapping::Path> inner = lists;
        if (loop && row.isGenerated) {
            count += int(std::ranges::count(lists, loop->source));
            inner.push_back(loop->source);
        }
        if (!row.isGenerated
            && row.step.trimmed("properties/indexVariable").startsWith(u"itemIndex"))
            ++count;
        else if (!row.rows.empty())
            count += countStrayRows(row.rows, inner);
        else if (!row.isGenerated && lists.empty())
            count += QString::fromUtf8(writeProperties(row.step)).contains(item);
    }
    return count;
}

// Adapts `path` to the removal (-1) or insertion (1) of the row at `changed`.
void followRowChange(mapping::RowPath &path, const mapping::RowPath &changed, int change)
{
    const size_t level = changed.size() - 1;
    if (path.size() > level && std::equal(changed.begin(), changed.end() - 1, path.begin())
        && path[level] >= changed.back() + (change < 0 ? 1 : 0))
        path[level] += change;
}

StepList transformerOf(const StepList &list)
{
    return {list.connector, list.part == StepPart::Filter ? StepPart::Transformer : list.part};
}

mapping::Arrival arrivalAt(const PropertyTree &document, const StepList &list)
{
    const PropertyTree *source = document.child("sourceConnector");
    return source && list.connector == sourceMetaDataId ? mapping::arrivalAt(*source)
                                                        : mapping::Arrival::Whole;
}

// In another format, a step from OIE may mean another row, and must not be rewritten for that.
void keepStepsFromOie(std::vector<mapping::Row> &rows)
{
    for (mapping::Row &row : rows) {
        keepStepsFromOie(row.rows);
        if (!row.isGenerated && !mapping::hasGeneratedRows(row.rows)) {
            row.content = mapping::Script();
            row.rows.clear();
        }
    }
}

Result<void> writeRows(PropertyTree &transformer, mapping::Table table)
{
    const bool hasStructure = table.outbound.kind == mapping::Format::Kind::Hl7
        && mapping::hasGeneratedRows(table.rows);
    table.outbound.structure = hasStructure
        ? mapping::hl7StructureOf(mapping::outboundTemplateOf(transformer))
        : QString();
    return writeTable(transformer, withNumbering(std::move(table), mapping::Numbering::Steps));
}

void followFormatChange(const PropertyTree &before, PropertyTree &after, const StepList &list)
{
    const PropertyTree *old = stepHolder(before, list);
    const PropertyTree *now = stepHolder(after, list);
    const PropertyTree *steps = old ? old->child("elements") : nullptr;
    if (!steps || !now || (*old == *now && arrivalAt(before, list) == arrivalAt(after, list))
        || !now->child("elements") || *now->child("elements") != *steps)
        return;

    mapping::Table table = formatsOf(after, list);
    mapping::Table formats = formatsOf(before, list);
    formats.arrival = table.arrival;
    if (table == formats
        && mapping::hl7StructureOf(mapping::outboundTemplateOf(*old))
            == mapping::hl7StructureOf(mapping::outboundTemplateOf(*now)))
        return;

    table.rows = tableOf(before, list).rows;
    if (!mapping::hasGeneratedRows(table.rows)
        && std::ranges::none_of(steps->children, mapping::isHelperStep))
        return;

    keepStepsFromOie(table.rows);
    [[maybe_unused]] const Result<void> written = writeRows(*transformerElement(after, list),
                                                            std::move(table));
}

} // namespace

mapping::Table formatsOf(const PropertyTree &document, const StepList &list)
{
    const PropertyTree *transformer = stepHolder(document, transformerOf(list));
    return transformer ? mapping::readFormats(*transformer, arrivalAt(document, list))
                       : mapping::Table();
}

mapping::Table tableOf(const PropertyTree &document, const StepList &list)
{
    const PropertyTree *transformer = stepHolder(document, list);
    if (!transformer || list.part == StepPart::Filter)
        return formatsOf(document, list);
    return withNumbering(mapping::readTable(*transformer, arrivalAt(document, list)),
                         mapping::Numbering::Template);
}

Result<void> setTable(PropertyTree &document, const StepList &list, mapping::Table table)
{
    PropertyTree *transformer = transformerElement(document, list);
    MILLRACE_CHECK(transformer);
    RETURN_IF_ERROR(checkItems(mapping::readTable(*transformer, table.arrival), table,
                               mapping::TemplateItems(*transformer)));
    return writeRows(*transformer, std::move(table));
}

void setOutboundTemplate(PropertyTree &document, const StepList &list, const QByteArray &content,
                         const PropertyTree &earlier)
{
    setMessageTemplate(document, list, TemplateSide::Outbound, content);
    PropertyTree &transformer = *transformerElement(document, list);
    const auto rowsOf = [&](const PropertyTree &one) {
        return withNumbering(mapping::readTable(one, arrivalAt(document, list)),
                             mapping::Numbering::Template)
            .rows;
    };
    mapping::Table table = formatsOf(document, list);
    table.rows = rowsOf(earlier);
    if (table.isInPlace || mapping::outboundTemplateOf(earlier).isEmpty()
        || !mapping::hasGeneratedRows(table.rows))
        return;
    followTemplateItems(table.rows, mapping::TemplateItems(earlier),
                        mapping::TemplateItems(transformer));
    if (table.rows != rowsOf(transformer)) {
        // Only an edited copy of the functions can refuse other indexes.
        [[maybe_unused]] const Result<void> written = writeRows(transformer, std::move(table));
    }
}

Result<void> numberAsInTemplate(PropertyTree &transformer, mapping::Arrival arrival)
{
    const mapping::Table table = mapping::readTable(transformer, arrival);
    const mapping::Table numbered = withNumbering(table, mapping::Numbering::Template);
    return numbered == table ? Result<void>() : writeTable(transformer, numbered);
}

Result<void> editSteps(PropertyTree &document, const StepList &list,
                       const std::function<void(PropertyTree &)> &change, StepPath &followed)
{
    if (list.part == StepPart::Filter) {
        change(document);
        return {};
    }

    const auto transformer = [&]() -> PropertyTree & {
        return *transformerElement(document, list);
    };

    const PropertyTree original = transformer();
    const auto apply = [&]() -> Result<void> {
        // While a loop is removed or disabled, the other rows must name the items of the template.
        const mapping::Table before = mapping::readTable(original, arrivalAt(document, list));
        if (mapping::hasOutdatedRows(before.rows))
            return Error{ErrorCode::Invalid,
                         TableEdits::tr("Update the table before you change it.")};
        RETURN_IF_ERROR(numberAsInTemplate(transformer(), before.arrival));
        change(document);
        mapping::Table after = mapping::readTable(transformer(), before.arrival);
        if (countStrayRows(after.rows) > countStrayRows(before.rows)) {
            return Error{
                ErrorCode::Invalid,
                TableEdits::tr("This row reads the current item of a loop. Put it into a loop that "
                               "is nested as deeply as the original one, and then drag it here.")};
        }
        if (!mapping::hasGeneratedRows(before.rows) && !mapping::hasGeneratedRows(after.rows))
            return {};
        const mapping::RowPath place = placeOfStep(after,
                                                   {followed.empty() ? 0 : followed.front()});
        RETURN_IF_ERROR(checkItems(before, after, mapping::TemplateItems(transformer())));
        RETURN_IF_ERROR(writeRows(transformer(), withUpdatedRows(std::move(after))));
        // The first step may be a helper, which has no row.
        const std::vector<PropertyTree> &steps = transformer().child("elements")->children;
        if (!followed.empty())
            followed.front() = place.front()
                + int(!steps.empty() && mapping::isHelperStep(steps.front()));
        return {};
    };

    const Result<void> applied = apply();
    if (!applied)
        transformer() = original;
    return applied;
}

Result<mapping::RowPath> moveRows(mapping::Table &table, std::vector<mapping::RowPath> rows,
                                  mapping::RowPath to)
{
    std::ranges::sort(rows);
    const auto contains = [](const mapping::RowPath &outer, const mapping::RowPath &inner) {
        return outer.size() <= inner.size()
            && std::equal(outer.begin(), outer.end(), inner.begin());
    };

    std::vector<mapping::RowPath> moved;
    for (const mapping::RowPath &row : rows) {
        if (moved.empty() || !contains(moved.back(), row))
            moved.push_back(row);
    }

    for (size_t at = 0; at < moved.size(); ++at) {
        const mapping::RowPath from = moved[at];
        ASSIGN_OR_RETURN(to, moveRow(table, from, to));
        for (mapping::RowPath &path : moved) {
            followRowChange(path, from, -1);
            followRowChange(path, to, 1);
        }
        moved[at] = to;
        ++to.back();
    }
    return moved.empty() ? to : moved.front();
}

Result<void> setCsvHeader(PropertyTree &document, const StepList &list, TemplateSide side,
                          bool hasHeader)
{
    mapping::Table table = tableOf(document, transformerOf(list));
    mapping::Format &format = side == TemplateSide::Inbound ? table.inbound : table.outbound;
    if (format.kind != mapping::Format::Kind::Csv
        || std::exchange(format.hasHeader, hasHeader) == hasHeader)
        return {};
    keepStepsFromOie(table.rows);
    return setTable(document, list, std::move(table));
}

mapping::RowPath rowOfStep(const mapping::Table &table, const StepPath &path)
{
    const mapping::RowPath place = placeOfStep(table, path);
    const mapping::Row *row = rowAt(table, place);
    return row && row->position == path ? place : mapping::RowPath();
}

mapping::RowPath placeOfStep(const mapping::Table &table, const StepPath &path)
{
    mapping::RowPath place;
    const std::vector<mapping::Row> *rows = &table.rows;
    for (size_t level = 0; level < path.size(); ++level) {
        const auto row = std::ranges::find_if(
            *rows, [&](const mapping::Row &one) { return one.position.back() >= path[level]; });
        place.push_back(int(row - rows->begin()));
        if (level + 1 == path.size())
            break;
        if (row == rows->end() || !std::holds_alternative<mapping::Loop>(row->content))
            return {};
        rows = &row->rows;
    }
    return place;
}

std::vector<mapping::Loop> loopsAround(const mapping::Table &table, mapping::RowPath path)
{
    std::vector<mapping::Loop> loops;
    while (path.size() > 1) {
        path.pop_back();
        loops.insert(loops.begin(), std::get<mapping::Loop>(rowAt(table, path)->content));
    }
    return loops;
}

mapping::Path targetInTemplate(const mapping::Table &table, const mapping::RowPath &path)
{
    const mapping::Row *row = rowAt(table, path);
    if (!row)
        return {};
    std::vector<mapping::Loop> loops = loopsAround(table, path);
    mapping::Path target;
    if (const auto *assignment = std::get_if<mapping::Assignment>(&row->content))
        target = assignment->target;
    if (const auto *loop = std::get_if<mapping::Loop>(&row->content))
        target = loops.emplace_back(*loop).target;
    for (size_t at = target.size(); at-- > 0;) {
        if (target[at].index != mapping::PathPart::current)
            continue;
        const auto loop = std::ranges::find(loops, firstParts(target, at + 1),
                                            &mapping::Loop::target);
        target[at].index = loop == loops.end() ? 0 : loop->templateItem.value_or(0);
    }
    return target;
}

void completeFunctions(PropertyTree &document, const StepList &list)
{
    const auto functionsIn = [](PropertyTree &transformer) -> PropertyTree * {
        PropertyTree *steps = transformer.child("elements");
        const bool hasThem = steps && !steps->children.empty()
            && mapping::isFunctionsStep(steps->children.front());
        return hasThem ? &steps->children.front() : nullptr;
    };
    if (list.part == StepPart::Filter || !stepHolder(document, list))
        return;
    PropertyTree *functions = functionsIn(*transformerElement(document, list));
    if (!functions || functions->value("script").contains("format.texts = "))
        return;

    PropertyTree rewritten = *stepHolder(document, list);
    if (writeRows(rewritten, tableOf(document, list)) && functionsIn(rewritten))
        functions->set("script", functionsIn(rewritten)->value("script"));
}

void followFormatChanges(const PropertyTree &before, PropertyTree &after)
{
    followFormatChange(before, after, {});
    if (const PropertyTree *destinations = before.child("destinationConnectors")) {
        for (const PropertyTree &destination : destinations->children) {
            for (const StepPart part : {StepPart::Transformer, StepPart::ResponseTransformer})
                followFormatChange(before, after,
                                   {MetaDataId(destination.number("metaDataId", 0)), part});
        }
    }
}

} // namespace millrace::ui
