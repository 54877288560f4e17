// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/table_editor.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "ui/editor/preview/preview_pane.h"
#include "ui/editor/steps/mapping_table/condition_dialog.h"
#include "ui/editor/steps/mapping_table/conversions.h"
#include "ui/editor/steps/mapping_table/drop_question.h"
#include "ui/editor/steps/mapping_table/value_choices.h"
#include "ui/editor/steps/message_trees.h"
#include "ui/editor/steps/sample_pane.h"
#include "ui/editor/steps/step_list_pane.h"
#include "ui/editor/steps/typed_values.h"

#include <QMenu>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

using mapping::Assignment;

// Returns the source if it is one field, or else an empty path.
mapping::Path onlyField(const Assignment &assignment)
{
    return assignment.sources.size() == 1 ? assignment.sources.front().field : mapping::Path();
}

mapping::Source sourceFor(const FieldDrag &field)
{
    return field.variable.isEmpty()
        ? mapping::Source{mapping::Source::Kind::Field, field.field}
        : mapping::Source{mapping::Source::Kind::Variable, {}, field.variable};
}

// Returns 1 for an HL7 field, 2 for a component and so on.
qsizetype hl7Depth(const mapping::Path &path)
{
    return path.empty() ? 0 : path.back().name.count(u'.');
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

// The first repetition of an HL7 field stands for all. A text keeps the parts of an HL7 component
// too, and also its repetitions.
std::optional<Assignment> wholeCopy(const mapping::Table &table, mapping::Path source,
                                    mapping::Path target)
{
    if (!mayCopyWhole(table, source, target))
        return std::nullopt;
    if (table.inbound.kind == mapping::Format::Kind::Hl7 && hl7Depth(source) > 0) {
        const bool isFirst = source.back().index == 0
            || source.back().index == mapping::PathPart::single;
        const bool takesAll = target.back().index == 0
            || target.back().index == mapping::PathPart::single;
        if (hl7Depth(source) > 1 || (isFirst && !takesAll))
            return std::nullopt;
        if (isFirst)
            source.back().index = target.back().index = mapping::PathPart::single;
    }
    return Assignment{.target = target,
                      .sources = {{mapping::Source::Kind::Field, source}},
                      .copy = Assignment::Copy::Whole};
}

bool hasParticularItem(const mapping::Path &path)
{
    return std::ranges::any_of(path, [](const mapping::PathPart &part) { return part.index >= 0; });
}

bool hasQualifiedSource(const Assignment &assignment)
{
    return std::ranges::any_of(assignment.sources, mapping::isQualified);
}

// Removes the indexes that the editor has given a target, if a condition selects its item.
void targetMatches(Assignment &assignment, const mapping::Table &table)
{
    assignment = withMatchedTarget(assignment, table);

    // Each repetition of a field in a matching segment stays in its place.
    const std::optional<mapping::MatchedItems> matched = matchedItems(assignment, table);
    if (matched && table.inbound.kind == mapping::Format::Kind::Hl7
        && mapping::withoutFirstIndexes(assignment.target) == matched->source.field)
        assignment.target = matched->source.field;
}

// Likewise, but keeps an index that is in the `typed` text of the target.
void followTypedTarget(Assignment &assignment, const QString &typed, const mapping::Table &table)
{
    assignment.hasUnconfirmedTarget = false;
    if (!typed.contains(u'['))
        return targetMatches(assignment, table);

    const Assignment matching = withMatchedTarget(assignment, table);
    const QString shown = shownField(matching.target, table.targetFormat(),
                                     mapping::FirstItem::Named);
    const bool keepsIndexes = shown.mid(shown.indexOf(u'['))
        == typed.mid(typed.indexOf(u'[')).trimmed();
    if (keepsIndexes)
        assignment = matching;
}

// Adapts the target to a condition that the sources have gained or lost since `before`.
void followCondition(Assignment &assignment, const Assignment &before, const mapping::Table &table,
                     const FieldLookup &targets)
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

// A row does not record whether the index of its target was typed. So if followCondition() has
// removed one from the row at `path`, this returns the table without and with it, for a question.
std::vector<mapping::DropChoice> targetChoices(const mapping::Table &table,
                                               const mapping::RowPath &path,
                                               const Assignment &before)
{
    std::vector<mapping::DropChoice> choices(2, {table, path});
    auto &kept = std::get<Assignment>(rowAt(choices.back().table, path)->content);
    const bool hasGainedMatches = matchedItems(kept, table) && !matchedItems(before, table);
    kept.target = before.target;
    if (!hasGainedMatches || !hasParticularItem(kept.target) || matchedItems(kept, table))
        return {};
    return choices;
}

// Adapts the target of the row at `path` to its new sources.
void keepRepetitions(Assignment &assignment, const mapping::Table &table,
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

bool isForEverySegment(const mapping::DropChoice &choice)
{
    const auto *assignment = std::get_if<Assignment>(&rowAt(choice.table, choice.row)->content);
    return assignment && namesEverySegment(*assignment);
}

// Returns whether a target such as "OBX[2]-5" or "OBX/NTE-3" says which of the segments it means.
bool namesOneSegment(const QString &typed)
{
    const QString segments = typed.section(u'-', 0, 0).section(u'.', 0, 0);
    return segments.contains(u'[') || segments.contains(u'/');
}

// Returns whether `choice` goes through a list of which the `typed` target names one item.
bool loopsOverTypedItem(const mapping::DropChoice &choice, const QString &typed)
{
    if (isForEverySegment(choice))
        return namesOneSegment(typed);
    return std::ranges::any_of(choice.newLoops, [&](const mapping::Loop &loop) {
        const mapping::Path &list = loop.target.empty() ? loop.source : loop.target;
        // In a template, the index of a segment or entry may say which one is to be repeated.
        if (!choice.table.isInPlace && hl7Depth(loop.target) == 0)
            return false;
        // PID.9 is typed as PID-9.
        const QString item = QString(list.back().name).replace(u'.', u'-') + u'[';
        return typed.contains(item, Qt::CaseInsensitive);
    });
}

void replacePrefix(mapping::Path &path, const mapping::Path &before, const mapping::Path &after)
{
    if (before.empty() || !startsWith(path, before))
        return;
    path.erase(path.begin(), path.begin() + std::ssize(before));
    path.insert(path.begin(), after.begin(), after.end());
}

// Calls `change` with each source or target path in `row` and in its rows.
void changePaths(mapping::Row &row, StepColumn column,
                 const std::function<void(mapping::Path &)> &change)
{
    if (auto *assignment = std::get_if<Assignment>(&row.content)) {
        if (column == TargetColumn)
            change(assignment->target);
        for (mapping::Source &source : assignment->sources) {
            if (column == SourceColumn)
                change(source.field);
        }
        if (column == SourceColumn && assignment->condition)
            change(assignment->condition->subject.field);
    } else if (auto *loop = std::get_if<mapping::Loop>(&row.content)) {
        change(column == TargetColumn ? loop->target : loop->source);
        if (column == SourceColumn && loop->condition)
            change(loop->condition->subject.field);
    }
    for (mapping::Row &inner : row.rows)
        changePaths(inner, column, change);
}

// Returns whether notes can follow the segment `target`, by the standard or in the tree. An order
// takes them along anyway.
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

// Applies the condition of each answer's row where that answer has put it. Answers that cannot have
// it are left out.
Result<std::vector<mapping::DropChoice>> withConditions(std::vector<mapping::DropChoice> choices)
{
    std::vector<mapping::DropChoice> kept;
    Error error;
    for (mapping::DropChoice &choice : choices) {
        auto *row = std::get_if<Assignment>(&rowAt(choice.table, choice.row)->content);
        if (row && row->condition) {
            const Result<Assignment> tested = withCondition(*row, row->condition, choice.table);
            if (!tested) {
                error = tested.error();
                continue;
            }
            *row = *tested;
        }
        kept.push_back(std::move(choice));
    }
    if (kept.empty())
        return error;
    return kept;
}

struct RowFields
{
    std::vector<mapping::Path> sources;
    std::vector<mapping::Path> targets;

    void add(const mapping::Table &table, const mapping::RowPath &path)
    {
        const mapping::Row &row = *rowAt(table, path);
        if (const auto *assignment = std::get_if<Assignment>(&row.content)) {
            for (const mapping::Source &source : assignment->sources)
                sources.push_back(source.field);
        } else if (const auto *loop = std::get_if<mapping::Loop>(&row.content)) {
            sources.push_back(loop->source);
        }
        (table.isInPlace ? sources : targets).push_back(targetInTemplate(table, path));
    }

    void addGeneratedAssignments(const mapping::Table &table, const mapping::RowPath &loop)
    {
        mapping::RowPath path = loop;
        path.push_back(0);
        for (const mapping::Row *row; (row = rowAt(table, path)); ++path.back()) {
            if (row->isEnabled && row->isGenerated
                && std::holds_alternative<Assignment>(row->content)) {
                std::ranges::copy(fieldsReadBy(*row, table.inbound.kind),
                                  std::back_inserter(sources));
                (table.isInPlace ? sources : targets).push_back(targetInTemplate(table, path));
            }
            if (row->isEnabled)
                addGeneratedAssignments(table, path);
        }
    }
};

} // namespace

TableEditor::TableEditor(ChannelDocument &document, StepListPane &steps, MessageTrees &trees,
                         PreviewPane &preview, QObject *parent)
    : QObject(parent), m_document(document), m_steps(steps), m_trees(trees), m_preview(preview),
      m_map(new QAction(tr("Map the selected fields"), this)),
      m_onlyIf(new QAction(tr("Only if…"), this))
{
    m_onlyIf->setObjectName(u"steps.onlyIf"_s);
    m_onlyIf->setEnabled(false);
    connect(m_onlyIf, &QAction::triggered, this, &TableEditor::editCondition);
    m_map->setObjectName(u"steps.map"_s);
    m_map->setShortcut(QKeySequence(u"Ctrl+L"_s));
    m_map->setShortcutContext(Qt::WidgetShortcut);
    const auto updateCommand = [this] {
        m_map->setEnabled(m_steps.list().part != StepPart::Filter
                          && m_trees.inbound()->currentField()
                          && m_trees.outbound()->currentField());
    };

    for (SamplePane *pane : {trees.inbound(), trees.outbound()}) {
        addRemoveCommand(*pane);
        connect(pane, &SamplePane::fieldChanged, this, updateCommand);
        connect(pane, &SamplePane::dropped, this,
                [this](const FieldDrag &source, const FieldDrag &target) {
                    report(mapFields(source, target));
                });
        connect(pane, &SamplePane::valueTyped, this,
                [this](const FieldDrag &target, const QString &text) {
                    submitSource(text, targets().wholeTextIn(target).value_or(target).field,
                                 [=, this](const QString &one) { return setValue(target, one); });
                });
    }

    connect(m_map, &QAction::triggered, this, [this] {
        report(mapFields(*m_trees.inbound()->currentField(), *m_trees.outbound()->currentField()));
    });

    connect(&steps, &StepListPane::tableChanged, this, updateCommand);
    connect(&steps, &StepListPane::tableChanged, this, &TableEditor::followTable);
    connect(&steps, &StepListPane::currentChanged, this, &TableEditor::markOutput);
    connect(&steps, &StepListPane::cellEdited, this,
            [this](const StepPath &path, int column, const QString &text) {
                const mapping::Table &table = m_steps.table();
                const mapping::Row *row = rowAt(table, rowOfStep(table, path));
                const auto *assignment = row ? std::get_if<Assignment>(&row->content) : nullptr;
                if (!assignment || column != SourceColumn)
                    return report(editCell(path, column, text));
                submitSource(text, assignment->target,
                             [=, this](const QString &one) { return editCell(path, column, one); });
            });
    connect(&steps, &StepListPane::targetTyped, this,
            [this](const QString &text) { report(addTarget(withLoopOfTarget(text))); });
    connect(&steps, &StepListPane::rowTyped, this,
            [this](const QString &typed, const QString &source) {
                const QString target = withLoopOfTarget(typed);
                submitSource(source, typedTarget(target),
                             [=, this](const QString &one) { return addRow(target, one); });
            });
    connect(&steps, &StepListPane::sourceDropped, this, &TableEditor::replaceSource);
    connect(
        &steps, &StepListPane::variableRequested, this,
        [this](const FieldDrag &field, const StepPath &to) { report(mapToVariable(field, to)); });
    connect(&steps, &StepListPane::conversionRequested, this, &TableEditor::editConversions);
    connect(&steps, &StepListPane::valueRequested, trees.outbound(), &SamplePane::editValue,
            Qt::QueuedConnection);
    updateCommand();
}

void TableEditor::addRemoveCommand(SamplePane &pane)
{
    auto *remove = new QAction(this);
    pane.setFieldCommands({m_map, remove});
    const auto field = [this, &pane] {
        const FieldDrag current = pane.currentField().value_or(FieldDrag());
        const bool isHl7 = m_steps.table().targetFormat().kind == mapping::Format::Kind::Hl7;
        return isHl7 ? pane.wholeTextIn(current).value_or(current) : current;
    };
    const auto update = [=, this, &pane] {
        const mapping::Format &format = m_steps.table().targetFormat();
        const mapping::Path all = allItemsLike(field().field, format.kind);
        remove->setVisible(&pane == &targets() && !all.empty());
        remove->setText(tr("Remove %1 from the message")
                            .arg(shownField(all, format, mapping::FirstItem::Named)));
    };
    connect(&pane, &SamplePane::fieldChanged, this, update);
    connect(&m_steps, &StepListPane::tableChanged, this, update);
    connect(remove, &QAction::triggered, this, [=, this] {
        const FieldDrag target = field();
        submitSource(sourcesText({{}, {{mapping::Source::Kind::Removal}}}, {}), target.field,
                     [=, this](const QString &text) { return setValue(target, text); });
    });
}

// Writing a table replaces all steps, so it must have what is being typed into one of them.
const mapping::Table &TableEditor::flushedTable()
{
    m_document.flush();
    return m_steps.table();
}

SamplePane &TableEditor::targets() const
{
    return m_steps.table().isInPlace ? *m_trees.inbound() : *m_trees.outbound();
}

FieldLookup TableEditor::sourceLookup(const std::vector<mapping::Loop> &loops) const
{
    FieldLookup lookup{m_steps.table().inbound, m_trees.inbound()->fields()};
    lookup.isInPlace = m_steps.table().isInPlace;
    lookup.isSource = true;
    for (const mapping::Loop &loop : loops)
        lookup.lists.push_back(loop.source);
    return lookup;
}

FieldLookup TableEditor::targetLookup(const std::vector<mapping::Loop> &loops) const
{
    const mapping::Table &table = m_steps.table();
    FieldLookup lookup{table.targetFormat(), targets().fields()};
    lookup.isInPlace = table.isInPlace;
    for (const mapping::Loop &loop : loops) {
        if (!loop.target.empty() || table.isInPlace)
            lookup.lists.push_back(loop.target.empty() ? loop.source : loop.target);
    }
    return lookup;
}

void TableEditor::report(const Result<void> &result)
{
    if (!result)
        m_steps.showFailure(result.error());
}

void TableEditor::followTable()
{
    RowFields fields;
    fields.addGeneratedAssignments(m_steps.table(), {});
    m_trees.inbound()->setRowFields(fields.sources);
    m_trees.outbound()->setRowFields(fields.targets);
    markOutput();
}

void TableEditor::markOutput()
{
    const mapping::Table table = withNumbering(m_steps.table(), mapping::Numbering::Steps);
    const mapping::Row *row = rowAt(table, m_steps.currentRow());
    const auto *assignment = row ? std::get_if<Assignment>(&row->content) : nullptr;
    const auto *loop = row ? std::get_if<mapping::Loop>(&row->content) : nullptr;
    m_onlyIf->setEnabled(assignment || loop);
    mapping::Path target = loop ? loop->target : mapping::Path();
    MarkedValues marked = MarkedValues::All;
    if (assignment && !assignment->isRemoval()) {
        target = assignment->target;
        // Only the output tells which items a condition has selected.
        const std::optional<mapping::MatchedItems> matched = matchedItems(*assignment, table);
        for (size_t at = 0; matched && at < matched->list.size(); ++at) {
            if (target[at].index == mapping::PathPart::single)
                target[at].index = mapping::PathPart::current;
        }
        if (namesEverySegment(*assignment))
            target.front().index = mapping::PathPart::current;
        if (matched || (assignment->condition && table.isInPlace))
            marked = MarkedValues::Changed;
    }
    m_preview.markTarget(target, table.targetFormat(), marked);
}

void TableEditor::selectFieldsOfRow()
{
    const mapping::RowPath row = m_steps.currentRow();
    if (row.empty())
        return;
    RowFields fields;
    fields.add(m_steps.table(), row);
    m_trees.inbound()->selectFields(fields.sources);
    m_trees.outbound()->selectFields(fields.targets);
}

// Drags

Result<void> TableEditor::mapFields(const FieldDrag &source, const FieldDrag &target)
{
    const mapping::Table &table = flushedTable();
    std::optional<FieldDrag> from = m_trees.inbound()->wholeTextIn(source);
    std::optional<FieldDrag> to = targets().textIn(target);
    const bool isWhole = source.hasParts && wholeCopy(table, source.field, target.field);
    if (!from || !to || (isWhole && (target.hasParts || target.type == u"VARIES"))) {
        if (Result<Choices> choices = planBranches(source, target); choices || !from || !to)
            return offer(std::move(choices), Origin::Drag);
    }

    if (hl7Depth(from->field) == 1 && table.inbound.kind == mapping::Format::Kind::Hl7
        && table.targetFormat().kind == mapping::Format::Kind::Hl7)
        to = targets().wholeTextIn(target);
    const std::vector<mapping::Conversion> conversions = proposeConversions(*from, *to);

    // A code or a date is the first component of a field that has several. A number may not be.
    if (!conversions.empty() && conversions.front().kind != mapping::Conversion::Kind::Number
        && from->hasParts && !from->isText)
        from = m_trees.inbound()->textIn(source);
    Assignment assignment{to->field, {sourceFor(*from)}, {}, conversions};

    // XML does not say which elements may repeat, so the one around the target might.
    if (table.targetFormat().kind == mapping::Format::Kind::Xml && from->isRepeated
        && !hasParticularItem(to->field) && to->field.size() > 1)
        assignment.target[to->field.size() - 2].index = 0;
    return offer(planDrag(assignment), Origin::Drag);
}

Result<void> TableEditor::mapToVariable(const FieldDrag &field, const StepPath &to)
{
    const mapping::Table &table = flushedTable();
    Assignment assignment{
        .sources = {sourceFor(m_trees.inbound()->wholeTextIn(field).value_or(field))},
        .variable = variableName(field, variableSources(m_document.channel())),
        .map = u"channelMap"_s};

    // Of several segments or items, the user has chosen this one.
    const bool isChosen = !field.repeatedList.isEmpty();
    mapping::Path &source = assignment.sources.front().field;
    if (isChosen && table.inbound.kind == mapping::Format::Kind::Hl7) {
        const auto isSegment = [](const mapping::PathPart &part) { return hl7Depth({part}) == 0; };
        source = mapping::withAllItems(source, size_t(std::ranges::count_if(source, isSegment)));
    }

    ASSIGN_OR_RETURN(Choices choices, isChosen ? planRow(table, assignment) : planDrag(assignment));
    const mapping::RowPath place = placeOfStep(table, to);
    for (mapping::DropChoice &choice : choices) {
        if (place < choice.row) {
            ASSIGN_OR_RETURN(choice.row, moveRow(choice.table, choice.row, place));
        }
    }
    return offer(choices, Origin::Drag);
}

Result<TableEditor::Choices> TableEditor::planDrag(const Assignment &dropped) const
{
    const SamplePane &inbound = *m_trees.inbound();
    const bool isSplit = formatsOf(m_document.tree(), {}).arrival == mapping::Arrival::Split;
    ASSIGN_OR_RETURN(
        Choices choices,
        planDrop(m_steps.table(), dropped,
                 {inbound.repeatedLevels(onlyField(dropped)), inbound.maySplitRows() && !isSplit}));
    return withLikelyAnswerFirst(std::move(choices), dropped);
}

// Like a field, any other value is meant for each segment. But such a row or loop would not create
// a segment that the sample lacks.
TableEditor::Choices TableEditor::withLikelyAnswerFirst(Choices choices,
                                                        const Assignment &dropped) const
{
    const SamplePane &inbound = *m_trees.inbound();
    if (choices.size() == 2 && isForEverySegment(choices.back())) {
        const mapping::Path segment = firstParts(dropped.target, segmentCount(dropped.target));
        const mapping::Path found = inbound.fieldAt(segment).field;
        if (!found.empty() && found.back().name == segment.back().name && segment.back().index <= 0)
            std::swap(choices.front(), choices.back());
    } else if (m_steps.table().isInPlace && choices.size() == 2 && choices.front().newLoops.empty()
               && !choices.front().overwrites && !choices.back().newLoops.empty()) {
        const mapping::Path &list = choices.back().newLoops.back().source;
        const mapping::Path item = firstParts(dropped.target,
                                              std::min(list.size(), dropped.target.size()));
        const mapping::Path found = inbound.fieldAt(item).field;
        const bool isFirstInSample = !found.empty() && found.back().name == list.back().name
            && item.back().index <= 0;
        const bool isRepetition = m_steps.table().inbound.kind == mapping::Format::Kind::Hl7
            && hl7Depth(list) > 0;
        if (isFirstInSample && (!isRepetition || dropped.condition))
            std::swap(choices.front(), choices.back());
    }
    return choices;
}

// A field with parts is copied whole, or is the list of a loop.
Result<TableEditor::Choices> TableEditor::planBranches(const FieldDrag &source,
                                                       const FieldDrag &target)
{
    const mapping::Table &table = m_steps.table();
    if (const auto whole = wholeCopy(table, source.field, target.field); whole && source.hasParts)
        return planDrag(*whole);
    if (source.hasParts && source.isList && target.isList)
        return planLoop(table, source.field, target.field);
    return Error{ErrorCode::Invalid,
                 m_trees.inbound()->wholeTextIn(source)
                     ? tr("The outbound field has parts. Choose one of them.")
                     : tr("The inbound field has parts. Choose one of them.")};
}

void TableEditor::replaceSource(const StepPath &path, const FieldDrag &field)
{
    mapping::Table table = flushedTable();
    const mapping::RowPath row = rowOfStep(table, path);
    const std::optional<FieldDrag> text = m_trees.inbound()->wholeTextIn(field);
    if (!text)
        return report(
            Error{ErrorCode::Invalid, tr("The inbound field has parts. Choose one of them.")});

    const auto *present = row.empty() ? nullptr
                                      : std::get_if<Assignment>(&rowAt(table, row)->content);
    if (!present)
        return;

    mapping::Source source = sourceFor(*text);
    const std::vector<mapping::Path> lists = sourceLookup(loopsAround(table, row)).lists;
    // The sample's indexes say nothing about the segments that belong to another.
    const bool isInX12Loop = isX12(table.inbound) && !lists.empty();
    const bool isInGroup = present->isForEverySegment
        || withOwnSegments({present->target, {source}}, table).isForEverySegment;
    for (size_t at = 0; at < segmentCount(source.field) && (isInX12Loop || isInGroup); ++at)
        source.field[at].index = mapping::PathPart::single;
    if (isInX12Loop)
        source.field = inOwnItem(source.field, lists);
    source.field = mapping::withAllItems(withCurrentItems(source.field, lists), 0);
    std::vector<Assignment> readings(2, *present);
    readings[0].sources = {source};
    readings[0].separator.clear();
    readings[1].sources.push_back(source);
    if (present->sources.size() == 1)
        readings[1].separator = u" "_s;
    for (Assignment &reading : readings) {
        reading.copy = Assignment::Copy::Text;
        reading.joinsEmptyFields = false;
        keepRepetitions(reading, table, row);
        followCondition(reading, *present, table, targetLookup(loopsAround(table, row)));
        reading = withOwnSegments(reading, table);
    }

    ask(tr("This row has a source. Replace it, or join the two?"),
        {withConversionsText(tr("Replace with %1").arg(sourcesText(readings[0], table.inbound)),
                             present->conversions, readings[0].conversions),
         tr("Join: %1").arg(sourcesText(readings[1], table.inbound))},
        Origin::Drag, [=, this](size_t chosen) {
            mapping::Table changed = table;
            rowAt(changed, row)->content = readings[chosen];
            m_steps.setTable(tr("Map a field"), changed, row);
        });
}

// Typing

// Settles what a typed source leaves open, and then applies it.
void TableEditor::submitSource(const QString &text, const mapping::Path &target,
                               const ApplySource &apply)
{
    const QString source = splitOnlyIf(text).first;
    const QString rest = text.trimmed().mid(source.size());
    const auto finish = [=, this](const QString &settled) { report(apply(settled + rest)); };
    const auto choose = [=, this](const QString &question, const QStringList &answers,
                                  const QStringList &sources) {
        ask(question, answers, Origin::Typing,
            [=](size_t chosen) { finish(sources[qsizetype(chosen)]); });
    };

    const mapping::Format &format = m_steps.table().targetFormat();
    const QString name = shownField(target, format, mapping::FirstItem::Implied);
    Assignment read;
    const bool isReadable = readSources(source, sourceLookup({}), read).ok();
    using enum mapping::Source::Kind;
    if (read.sources == std::vector<mapping::Source>{{Removal}}
        && mayHaveNotes(target, targetLookup({}))) {
        const QString segment = target.back().name;
        return choose(tr("Also remove the NTE segments that follow %1?").arg(segment),
                      {tr("%1 with its NTE segments").arg(segment), tr("Only %1").arg(segment)},
                      {sourcesText({{}, {{RemovalWithNotes}}}, {}), source});
    }

    const QString quoted = mapping::quotedConstant(source);
    const bool isBareText = read.sources == std::vector<mapping::Source>{{Constant, {}, source}};
    const CaretMeaning carets = isBareText && source.contains(u'^') ? caretMeaningIn(target, format)
                                                                    : CaretMeaning::Text;
    if (carets == CaretMeaning::Components)
        return finish(withComponents(source, target));
    if (carets == CaretMeaning::Unclear) {
        return choose(tr("What does ^ mean in %1?").arg(name),
                      {tr("It is part of the text"), tr("It separates components")},
                      {quoted, withComponents(source, target)});
    }

    const std::optional<QString> joined = isReadable ? withJoinedComponents(source) : std::nullopt;
    if (joined && caretMeaningIn(target, format) != CaretMeaning::Text) {
        return choose(tr("What does ^ mean in %1?").arg(name),
                      {tr("It separates components"), tr("It is part of the text")},
                      {*joined, source});
    }
    if (const std::optional<QString> field = correctedField(source, sourceLookup({}));
        field && !isReadable) {
        return choose(tr("There is no inbound field %1. What do you mean?").arg(source),
                      {tr("The field %1").arg(*field), tr("The text %1").arg(quoted)},
                      {*field, quoted});
    }

    if (const Result<void> applied = apply(text); !applied) {
        const std::optional<QString> withValues = withQuotedValues(text);
        if (Assignment row;
            withValues && readRowSource(*withValues, {}, row) && !readRowSource(text, {}, row))
            return m_steps.showFailure(applied.error(),
                                       [=, this] { submitSource(*withValues, target, apply); });
        const bool mayBeText = (!isReadable || isBareText) && !source.isEmpty();
        m_steps.showFailure(applied.error(),
                            mayBeText ? [=] { finish(quoted); } : std::function<void()>());
    }
}

// The rows of a loop leave out the path to their item, so a new target may do the same. Returns the
// whole path if only the item of a loop has the field. The last loop is tried first.
QString TableEditor::withLoopOfTarget(const QString &text) const
{
    const mapping::Table &table = m_steps.table();
    const mapping::Format &format = table.targetFormat();
    if (format.kind == mapping::Format::Kind::Hl7 || isKnownField(text, targetLookup({})))
        return text;

    QString whole = text;
    const auto search = [&](const auto &self, const std::vector<mapping::Row> &rows,
                            const std::vector<mapping::Loop> &around) -> void {
        for (const mapping::Row &row : rows) {
            const auto *loop = std::get_if<mapping::Loop>(&row.content);
            if (!loop || !row.isEnabled)
                continue;
            std::vector<mapping::Loop> loops = around;
            loops.push_back(*loop);
            if (isKnownField(text, targetLookup(loops))) {
                mapping::Path path = *readField(text, targetLookup(loops));
                for (auto outer = loops.rbegin(); outer != loops.rend(); ++outer) {
                    if (outer->templateItem && startsWith(path, outer->target))
                        path[outer->target.size() - 1].index = *outer->templateItem;
                }
                for (mapping::PathPart &part : path)
                    part.index = part.index == mapping::PathPart::current ? 0 : part.index;
                whole = shownField(path, format, mapping::FirstItem::Implied);
            }
            self(self, row.rows, loops);
        }
    };
    search(search, table.rows, {});
    return whole;
}

mapping::Path TableEditor::typedTarget(const QString &text) const
{
    Assignment assignment;
    return readTarget(text, targetLookup({}), assignment) ? assignment.target : mapping::Path();
}

// Without an index, the target of a removal stands for all items, in any group of segments.
Result<mapping::Path> TableEditor::readRemovedField(const QString &text,
                                                    const std::vector<mapping::Loop> &loops) const
{
    FieldLookup lookup = targetLookup(loops);
    lookup.untypedIndex = mapping::PathPart::single;
    if (lookup.format.kind == mapping::Format::Kind::Csv && text.trimmed() == u"row")
        return mapping::Path{{u"row"_s}};
    if (lookup.format.kind == mapping::Format::Kind::Hl7 && loops.empty())
        lookup.fields.clear();
    return readField(withoutEvery(text).value_or(text), lookup);
}

// Reads the sources, and the condition if one follows them.
Result<void> TableEditor::readRowSource(const QString &text,
                                        const std::vector<mapping::Loop> &loops,
                                        Assignment &assignment) const
{
    const auto [sources, condition] = splitOnlyIf(text);
    RETURN_IF_ERROR(readSources(sources, sourceLookup(loops), assignment));
    if (assignment.isRemoval()) {
        assignment.isForEverySegment = false;
        assignment.conversions.clear();
        assignment.copy = Assignment::Copy::Text;
    }
    if (!condition.isEmpty()) {
        ASSIGN_OR_RETURN(assignment.condition, readCondition(condition, sourceLookup(loops)));
    }
    return {};
}

// Gives an assignment with a typed source what a drag would.
void TableEditor::adaptToFields(Assignment &assignment) const
{
    const mapping::Path path = onlyField(assignment);
    if (assignment.target.empty() || !assignment.conversions.empty() || assignment.isRemoval())
        return;
    const FieldDrag source = m_trees.inbound()->fieldAt(path);
    const auto whole = wholeCopy(m_steps.table(), path, assignment.target);
    const bool isChosen = assignment.sources.front().pick != mapping::Source::Pick::Unchosen;
    if (whole && !isChosen && source.hasParts && source.field.back().name == path.back().name)
        assignment = {.target = whole->target,
                      .sources = whole->sources,
                      .copy = whole->copy,
                      .condition = assignment.condition,
                      .isForEverySegment = assignment.isForEverySegment};
    else
        assignment.conversions = proposeConversions(source, targets().fieldAt(assignment.target));
}

// A field that is typed without an index is treated as if it had been dragged.
Result<TableEditor::Choices> TableEditor::planTyped(Assignment assignment,
                                                    const QString &text) const
{
    if (assignment.isForEverySegment)
        return planRow(m_steps.table(), forEverySegment(assignment, m_steps.table()));

    const auto isField = [](const mapping::Source &source) { return !source.field.empty(); };
    const mapping::Path typed = onlyField(assignment);
    const Result<mapping::Path> dragged = readField(splitOnlyIf(text).first, sourceLookup({}));
    const bool isDragged = !typed.empty() && !hasParticularItem(typed) && dragged
        && mapping::withAllItems(*dragged, 0) == typed;
    if (isDragged)
        assignment.sources.front().field = *dragged;
    if (isDragged || std::ranges::none_of(assignment.sources, isField))
        return planDrag(assignment);
    ASSIGN_OR_RETURN(Choices choices, planTypedRow(m_steps.table(), assignment));
    return withLikelyAnswerFirst(std::move(choices), assignment);
}

Result<void> TableEditor::setValue(const FieldDrag &target, const QString &text)
{
    const mapping::Table &table = flushedTable();
    Assignment assignment{target.field};
    RETURN_IF_ERROR(readRowSource(text, {}, assignment));
    if (assignment.isRemoval()) {
        assignment.target = allItemsLike(target.field, table.targetFormat().kind);
        return offer(planRow(table, assignment), Origin::Typing);
    }

    const bool clears = assignment.sources == std::vector<mapping::Source>(1);
    if (clears && table.targetFormat().kind == mapping::Format::Kind::Hl7) {
        // All repetitions of the field go, unless the user has chosen one of several.
        if (!target.isRepeated && hl7Depth(target.field) == 1)
            assignment.target.back().index = mapping::PathPart::single;
        return offer(planDrop(table, assignment), Origin::Typing);
    }

    const bool isFieldToField = hl7Depth(onlyField(assignment)) == 1
        && table.inbound.kind == mapping::Format::Kind::Hl7
        && table.targetFormat().kind == mapping::Format::Kind::Hl7;
    const bool hasComponents = assignment.sources.front().text.contains(mapping::componentMark);
    const std::optional<FieldDrag> leaf = isFieldToField || hasComponents
        ? targets().wholeTextIn(target)
        : targets().textIn(target);
    if (!leaf)
        return Error{ErrorCode::Invalid, tr("The outbound field has parts. Choose one of them.")};

    adaptToFields(assignment);
    if (assignment.copy == Assignment::Copy::Text) {
        assignment.target = leaf->field;
        assignment.conversions = proposeConversions(
            m_trees.inbound()->fieldAt(onlyField(assignment)), *leaf);
    }

    if (assignment.sources.size() > 1)
        keepRepetitions(assignment, table, {0});
    Assignment matching = assignment;
    targetMatches(matching, table);
    ASSIGN_OR_RETURN(Choices choices, planTyped(matching, text));

    // A later item of the sample may stand for its position, or for the one that matches.
    if (matching != assignment && !mayMeanMatchedItem(assignment, table)) {
        ASSIGN_OR_RETURN(const Choices byPosition, planRow(table, assignment));
        if (byPosition.front().table != choices.front().table)
            choices = {choices.front(), byPosition.front()};
    }
    return offer(choices, Origin::Typing);
}

Result<void> TableEditor::addTarget(const QString &text)
{
    const mapping::Table &table = flushedTable();
    if (const auto lists = splitLoopText(text)) {
        ASSIGN_OR_RETURN(const mapping::Path source, readList(lists->second, sourceLookup({})));
        if (lists->first.isEmpty())
            return offer(planLoop(table, source, {}), Origin::Typing);
        ASSIGN_OR_RETURN(mapping::Path target, readList(lists->first, targetLookup({})));
        if (const Result<mapping::Path> item = readField(lists->first, targetLookup({})))
            target.back().index = item->back().index;
        return offer(planLoop(table, source, target), Origin::Typing);
    }

    Assignment assignment{{}, std::vector<mapping::Source>(1)};
    RETURN_IF_ERROR(readTarget(text, targetLookup({}), assignment));
    const Result<Choices> choices = planRow(table, withOwnSegments(assignment, table));
    if (!choices) {
        // A segment takes no value, but it can be removed.
        if (!planRow(table, {assignment.target, {{mapping::Source::Kind::Removal}}}))
            return choices.error();
        m_steps.askForSource();
        return {};
    }

    // The user wants to see the row that the target has already.
    const mapping::DropChoice &first = choices->front();
    if (const mapping::Row *row = rowAt(table, first.row); row && first.overwrites) {
        mapping::Table restored = first.table;
        *rowAt(restored, first.row) = *row;
        if (restored == table) {
            m_steps.clearTarget();
            m_steps.setCurrent(row->position);
            m_steps.editCell(SourceColumn);
            return {};
        }
    }

    m_steps.askForSource();
    return {};
}

Result<void> TableEditor::addRow(const QString &target, const QString &source)
{
    flushedTable();
    Assignment assignment;
    RETURN_IF_ERROR(readTarget(target, targetLookup({}), assignment));
    RETURN_IF_ERROR(readRowSource(source, {}, assignment));
    if (assignment.isRemoval()) {
        ASSIGN_OR_RETURN(assignment.target, readRemovedField(target, {}));
        return offer(planRow(m_steps.table(), assignment), Origin::Typing);
    }

    adaptToFields(assignment);
    if ((assignment.sources.size() > 1 || assignment.isForEverySegment) && !target.contains(u'['))
        keepRepetitions(assignment, m_steps.table(), {0});
    followTypedTarget(assignment, target, m_steps.table());
    ASSIGN_OR_RETURN(Choices choices, planTyped(assignment, source));

    const auto isRuledOut = [&target](const mapping::DropChoice &choice) {
        return loopsOverTypedItem(choice, target);
    };
    if (!std::ranges::all_of(choices, isRuledOut))
        std::erase_if(choices, isRuledOut);
    return offer(choices, Origin::Typing);
}

Result<void> TableEditor::editCell(const StepPath &path, int column, const QString &text)
{
    mapping::Table table = flushedTable();
    const mapping::RowPath row = rowOfStep(table, path);
    if (row.empty())
        return {};

    const bool isOutputPosition = column == TargetColumn
        && std::holds_alternative<Assignment>(rowAt(table, row)->content);
    if (isOutputPosition)
        table = withNumbering(table, mapping::Numbering::Steps);
    auto *assignment = std::get_if<Assignment>(&rowAt(table, row)->content);
    if (!assignment)
        return editLoop(table, row, column, text);

    const std::vector<mapping::Loop> loops = loopsAround(table, row);
    const Assignment before = *assignment;
    const bool isNew = column == SourceColumn
        && assignment->sources == std::vector<mapping::Source>(1);
    if (column == SourceColumn) {
        RETURN_IF_ERROR(readRowSource(text, loops, *assignment));
        // The target of a removal stands for all segments, also once it gets a value.
        if (before.isRemoval() && loops.empty() && segmentCount(before.target) == 1
            && before.target.front().index == mapping::PathPart::single
            && mayRepeatInHl7(before.target.front()))
            *assignment = forEverySegment(*assignment, table);
    } else if (assignment->isRemoval()) {
        ASSIGN_OR_RETURN(assignment->target, readRemovedField(text, loops));
    } else {
        // Only an index makes a row for every segment one for a single segment.
        assignment->isForEverySegment &= !namesOneSegment(text);
        RETURN_IF_ERROR(readTarget(text, targetLookup(loops), *assignment));
    }
    if (!mayCopyWhole(table, onlyField(*assignment), assignment->target))
        assignment->copy = Assignment::Copy::Text;
    if (isNew)
        adaptToFields(*assignment);
    if (column == SourceColumn) {
        keepRepetitions(*assignment, table, row);
        if (const Result<mapping::Path> item = readField(text, sourceLookup(loops)))
            keepCopiedItem(*assignment, item->back().index, table.inbound.kind);
        followCondition(*assignment, before, table, targetLookup(loops));
        if (const Choices choices = targetChoices(table, row, before); !choices.empty())
            return offer(choices, Origin::Typing);
    } else {
        followTypedTarget(*assignment, text, table);
    }
    *assignment = withOwnSegments(*assignment, table);
    if (assignment->condition) {
        const mapping::Condition condition = *assignment->condition;
        assignment->condition = before.condition;
        ASSIGN_OR_RETURN(*assignment, withCondition(*assignment, condition, table));
    }

    if (isOutputPosition)
        table = withNumbering(table, mapping::Numbering::Template);
    m_steps.setTable(tr("Edit a mapping"), table, m_steps.currentRow());
    selectFieldsOfRow();
    return {};
}

Result<void> TableEditor::editLoop(mapping::Table table, const mapping::RowPath &path, int column,
                                   const QString &text)
{
    mapping::Row &row = *rowAt(table, path);
    auto *loop = std::get_if<mapping::Loop>(&row.content);
    if (!loop)
        return {};

    std::vector<mapping::Loop> loops = loopsAround(table, path);
    const bool isBlank = text.trimmed().isEmpty();
    if (column == ConversionColumn) {
        loops.push_back(*loop);
        // The label of an older condition would be read with today's meaning.
        if (loop->condition && text == conditionText(*loop->condition, table))
            return {};
        loop->condition.reset();
        if (!isBlank) {
            ASSIGN_OR_RETURN(loop->condition, readCondition(text, sourceLookup(loops)));
        }
    } else if (column == TargetColumn && isBlank) {
        loop->target.clear();
        loop->templateItem.reset();
    } else {
        const bool isTarget = column == TargetColumn;
        ASSIGN_OR_RETURN(const mapping::Path list,
                         readList(text, isTarget ? targetLookup(loops) : sourceLookup(loops)));
        const mapping::Path before = isTarget ? loop->target : loop->source;
        changePaths(row, StepColumn(column),
                    [&](mapping::Path &one) { replacePrefix(one, before, list); });
        (isTarget ? loop->target : loop->source) = list;
        if (isTarget && !table.isInPlace) {
            const Result<mapping::Path> item = readField(text, targetLookup(loops));
            if (item && text.trimmed().endsWith(u']'))
                loop->templateItem = std::max(item->back().index, 0);
            else if (list != before)
                loop->templateItem = 0;
        }
    }

    m_steps.setTable(tr("Edit a loop"), table, m_steps.currentRow());
    return {};
}

void TableEditor::editConversions(const QPoint &position)
{
    const mapping::Table &table = flushedTable();
    const mapping::RowPath row = m_steps.currentRow();
    const auto *assignment = row.empty() ? nullptr
                                         : std::get_if<Assignment>(&rowAt(table, row)->content);
    if (!assignment || assignment->isRemoval())
        return editCondition();

    const mapping::Path source = onlyField(*assignment);
    const ConversionSubject subject{
        *assignment, table.targetFormat().kind == mapping::Format::Kind::Json,
        assignment->conversions.empty() && mayCopyWhole(table, source, assignment->target),
        m_trees.inbound()->fieldAt(source), targets().fieldAt(targetInTemplate(table, row))};
    const auto accept = [this, row, before = *assignment](Assignment changed) {
        // Someone else may have saved the channel while the dialog was open.
        mapping::Table now = flushedTable();
        if (mapping::Row *edited = rowAt(now, row);
            edited && edited->content == mapping::Row::Content(before)) {
            followCondition(changed, before, now, targetLookup(loopsAround(now, row)));
            edited->content = changed.isForEverySegment ? withOwnSegments(changed, now) : changed;
            if (const Choices choices = targetChoices(now, row, before); !choices.empty())
                return report(offer(choices, Origin::Typing));
            m_steps.setTable(tr("Change a conversion"), now, row);
        } else {
            report(Error{ErrorCode::Invalid, tr("The row was changed elsewhere.")});
        }
    };

    QMenu *menu = conversionMenu(subject, &m_steps, accept);
    addValueChoices(menu, *assignment, table, sourceLookup(loopsAround(table, row)), accept);
    if (assignment->condition) { // The cell shows it.
        menu->addSeparator();
        menu->addAction(m_onlyIf);
    }
    menu->popup(position);
}

void TableEditor::editCondition()
{
    const mapping::Table &table = flushedTable();
    const mapping::RowPath path = m_steps.currentRow();
    if (path.empty())
        return;

    const mapping::Row::Content content = rowAt(table, path)->content;
    std::vector<mapping::Loop> loops = loopsAround(table, path);
    std::optional<mapping::Condition> present;
    if (const auto *loop = std::get_if<mapping::Loop>(&content))
        present = loops.emplace_back(*loop).condition;
    else if (const auto *assignment = std::get_if<Assignment>(&content))
        present = assignment->condition;
    else
        return;
    askForCondition(present, sourceLookup(loops), &m_steps,
                    [=, this](const std::optional<mapping::Condition> &condition) {
                        return setCondition(path, content, condition);
                    });
}

Result<void> TableEditor::setCondition(const mapping::RowPath &path,
                                       const mapping::Row::Content &before,
                                       const std::optional<mapping::Condition> &condition)
{
    // Someone else may have saved the channel while the dialog was open.
    mapping::Table table = flushedTable();
    mapping::Row *row = rowAt(table, path);
    if (!row || row->content != before)
        return Error{ErrorCode::Invalid, tr("The row was changed elsewhere.")};

    if (auto *loop = std::get_if<mapping::Loop>(&row->content)) {
        loop->condition = condition;
    } else {
        ASSIGN_OR_RETURN(row->content,
                         withCondition(std::get<Assignment>(before), condition, table));
    }
    RETURN_IF_ERROR(checkTable(table));
    m_steps.setTable(tr("Change a condition"), table, path);
    return {};
}

// Questions

Result<void> TableEditor::offer(Result<Choices> choices, Origin origin)
{
    if (choices)
        choices = withConditions(std::move(*choices));
    if (!choices)
        return choices.error();

    std::ranges::for_each(*choices, countSetIds);
    const auto apply = [this, all = *choices](size_t chosen) {
        const mapping::DropChoice &choice = all[chosen];
        const bool splits = choice.kind == mapping::DropChoice::Kind::MessageForEachRow;
        if (m_steps.setTable(tr("Map a field"), choice.table, choice.row,
                             splits ? m_trees.inbound()->rowSplitter() : nullptr))
            selectFieldsOfRow();
    };
    if (!mapping::mustAsk(*choices)) {
        apply(0);
        return {};
    }

    QStringList texts;
    for (const mapping::DropChoice &choice : *choices)
        texts << choiceText(choice);
    QString question = tr("Map the field like this?");
    if (choices->front().overwrites)
        question = tr("The target is already mapped. Overwrite it?");
    else if (choices->size() > 1)
        question = tr("This can repeat. Which one do you mean?");
    QMenu *menu = ask(question, texts, origin, apply);

    // A drop may have missed its field, so Enter must not lose another mapping.
    if (origin == Origin::Drag && choices->front().overwrites)
        menu->setActiveAction(menu->actions().back());
    return {};
}

QMenu *TableEditor::ask(const QString &question, const QStringList &texts, Origin origin,
                        const std::function<void(size_t)> &accept)
{
    QMenu *menu = questionMenu(question, texts, &m_steps, accept);
    connect(&m_document, &ChannelDocument::changed, menu,
            &QMenu::close); // The answers are outdated.
    // After a drop, the pointer is on the target. After typing, it may be anywhere.
    const QWidget *page = m_trees.parentWidget();
    const bool isPointedAt = origin == Origin::Drag
        && page->rect().contains(page->mapFromGlobal(QCursor::pos()));
    const QWidget *typedIn = page->focusWidget() ? page->focusWidget() : m_steps.view();
    QPoint below = typedIn->mapToGlobal(typedIn->rect().bottomLeft());
    if (const auto *view = qobject_cast<const QAbstractItemView *>(typedIn))
        below = view->viewport()->mapToGlobal(view->visualRect(view->currentIndex()).bottomLeft());
    menu->popup(isPointedAt ? QCursor::pos() : below);
    menu->setActiveAction(menu->actions().front());
    return menu;
}

} // namespace millrace::ui

#include "moc_table_editor.cpp"
