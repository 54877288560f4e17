// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/table_editor.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/fhir_rows.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "ui/editor/preview/preview_pane.h"
#include "ui/editor/steps/mapping_table/conversions.h"
#include "ui/editor/steps/mapping_table/drop_question.h"
#include "ui/editor/steps/mapping_table/row_editor.h"
#include "ui/editor/steps/message_trees.h"
#include "ui/editor/steps/sample_pane.h"
#include "ui/editor/steps/step_list_pane.h"

#include <QMenu>

#include <algorithm>

namespace millrace::ui {

namespace {

using mapping::Assignment;

mapping::Source sourceFor(const FieldDrag &field)
{
    return field.variable.isEmpty()
        ? mapping::Source{mapping::Source::Kind::Field, field.field}
        : mapping::Source{mapping::Source::Kind::Variable, {}, field.variable};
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

// A row does not record whether the index of its target was typed. So if followSources() has
// removed one from the row at `path`, this returns the table without and with it.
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

bool isForEverySegment(const mapping::DropChoice &choice)
{
    const auto *assignment = std::get_if<Assignment>(&rowAt(choice.table, choice.row)->content);
    return assignment && namesEverySegment(*assignment);
}

// Returns whether `choice` goes through a list of which the `typed` target names one item.
bool loopsOverTypedItem(const mapping::DropChoice &choice, const QString &typed)
{
    if (isForEverySegment(choice))
        return namesOneSegment(typed);
    return std::ranges::any_of(choice.newLoops, [&](const mapping::Loop &loop) {
        const mapping::Path &list = loop.target.empty() ? loop.source : loop.target;
        // In a template, the index of a segment or entry may say which one is to be repeated.
        // But name[0] is the first name, and not one for each.
        if (!choice.table.isInPlace && hl7Depth(loop.target) == 0) {
            const mapping::Source read{mapping::Source::Kind::Field, loop.source};
            return usualPickOf(read, {}, choice.table) == mapping::UsualPick::FirstRepetition
                && typed.contains(list.back().name + u"[0]"_s);
        }
        // PID.9 is typed as PID-9.
        const QString item = QString(list.back().name).replace(u'.', u'-') + u'[';
        return typed.contains(item, Qt::CaseInsensitive);
    });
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
    connect(&steps, &StepListPane::valueRequested, trees.outbound(), &SamplePane::editValue,
            Qt::QueuedConnection);
    updateCommand();
}

void TableEditor::attach(StepPane &pane)
{
    auto *rows = new RowEditor(m_document, m_steps, *m_trees.inbound(), pane, *this);
    connect(m_onlyIf, &QAction::triggered, rows, &RowEditor::editCondition);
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

TableFields TableEditor::fields() const
{
    return {m_trees.inbound()->fields(), targets().fields()};
}

FieldLookup TableEditor::sourceLookup(const std::vector<mapping::Loop> &loops) const
{
    return fields().sourceLookup(m_steps.table(), loops);
}

FieldLookup TableEditor::targetLookup(const std::vector<mapping::Loop> &loops) const
{
    return fields().targetLookup(m_steps.table(), loops);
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
    if (const mapping::TypeDrop drop{source.field, source.type, target.field, target.type};
        table.inbound.kind == mapping::Format::Kind::Hl7 && hasFhirRows(drop))
        return offer(planTypeDrop(table, drop, {m_trees.inbound()->repeatedLevels(drop.source)}),
                     Origin::Drag);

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
        mapping::Table changed = table;
        auto &adapted = std::get<Assignment>(rowAt(changed, row)->content = reading);
        followSources(changed, row, *present, fields());
        reading = withOwnSegments(adapted, table);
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

    report(apply(text));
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

void TableEditor::adaptToFields(Assignment &assignment) const
{
    const mapping::Path path = onlyField(assignment);
    if (assignment.target.empty() || !assignment.conversions.empty() || assignment.isRemoval())
        return;
    const FieldDrag source = m_trees.inbound()->fieldAt(path);
    const auto whole = wholeCopy(m_steps.table(), path, assignment.target);
    const mapping::Source &first = assignment.sources.front();
    const bool isChosen = first.pick != mapping::Source::Pick::Usual || first.where;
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
    if (const auto lists = splitLoopText(text))
        return offer(planTypedLoop(table, lists->first, lists->second, fields()), Origin::Typing);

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
        ASSIGN_OR_RETURN(assignment.target, readRemovedField(target, targetLookup({})));
    }
    return offer(planNewRow(assignment, target, source), Origin::Typing);
}

Result<TableEditor::Choices> TableEditor::planNewRow(Assignment assignment, const QString &target,
                                                     const QString &source) const
{
    if (assignment.isRemoval()) {
        ASSIGN_OR_RETURN(Choices choices, planRow(m_steps.table(), assignment));
        return withConditions(std::move(choices));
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
    return withConditions(std::move(choices));
}

Result<void> TableEditor::editCell(const StepPath &path, int column, const QString &text)
{
    mapping::Table table = flushedTable();
    const mapping::RowPath row = rowOfStep(table, path);
    if (row.empty())
        return {};
    if (!std::holds_alternative<Assignment>(rowAt(table, row)->content))
        return editLoop(table, row, column, text);

    const Assignment before = std::get<Assignment>(rowAt(table, row)->content);
    if (column == SourceColumn) {
        RETURN_IF_ERROR(editSource(table, row, text));
        if (const Choices choices = targetChoices(table, row, before); !choices.empty())
            return offer(choices, Origin::Typing);
    } else {
        RETURN_IF_ERROR(setTarget(table, row, text, fields()));
    }

    auto &assignment = std::get<Assignment>(rowAt(table, row)->content);
    assignment = withOwnSegments(assignment, table);
    if (const auto condition = std::exchange(assignment.condition, before.condition)) {
        ASSIGN_OR_RETURN(assignment, withCondition(assignment, condition, table));
    }
    m_steps.setTable(tr("Edit a mapping"), table, m_steps.currentRow());
    selectFieldsOfRow();
    return {};
}

Result<void> TableEditor::editSource(mapping::Table &table, const mapping::RowPath &path,
                                     const QString &text) const
{
    auto &assignment = std::get<Assignment>(rowAt(table, path)->content);
    const Assignment before = assignment;
    const std::vector<mapping::Loop> loops = loopsAround(table, path);
    RETURN_IF_ERROR(readRowSource(text, loops, assignment));
    if (before.sources == std::vector<mapping::Source>(1))
        adaptToFields(assignment);
    followSources(table, path, before, fields());
    if (const Result<mapping::Path> item = readField(text, sourceLookup(loops)))
        keepCopiedItem(assignment, item->back().index, table.inbound.kind);
    return {};
}

Result<void> TableEditor::editLoop(mapping::Table table, const mapping::RowPath &path, int column,
                                   const QString &text)
{
    auto *loop = std::get_if<mapping::Loop>(&rowAt(table, path)->content);
    if (!loop)
        return {};

    if (column == TargetColumn) {
        RETURN_IF_ERROR(setLoopTarget(table, path, text, fields()));
    } else if (column == SourceColumn) {
        RETURN_IF_ERROR(setLoopSource(table, path, text, fields()));
    } else if (text.trimmed().isEmpty()) {
        loop->condition.reset();
    } else {
        std::vector<mapping::Loop> loops = loopsAround(table, path);
        loops.push_back(*loop);
        ASSIGN_OR_RETURN(loop->condition, readCondition(text, sourceLookup(loops)));
    }
    m_steps.setTable(tr("Edit a loop"), table, m_steps.currentRow());
    return {};
}

// Questions

Result<void> TableEditor::offer(Result<Choices> choices, Origin origin)
{
    if (choices)
        choices = withConditions(std::move(*choices));
    if (!choices)
        return choices.error();

    const mapping::DropChoice &first = choices->front();
    const bool splits = first.kind == mapping::DropChoice::Kind::MessageForEachRow;
    if (!first.overwrites && !first.mixesRepetitions && !splits) {
        apply(*choices);
        return {};
    }

    QStringList texts;
    for (const mapping::DropChoice &choice : *choices)
        texts << choiceText(choice);
    QMenu *menu = ask(first.overwrites ? tr("The target is already mapped. Overwrite it?")
                                       : tr("Map the field like this?"),
                      texts, origin, [this, all = *choices](size_t chosen) { write(all[chosen]); });

    // A drop may have missed its field, so Enter must not lose another mapping.
    if (origin == Origin::Drag && first.overwrites)
        menu->setActiveAction(menu->actions().back());
    return {};
}

bool TableEditor::apply(const Choices &choices)
{
    QUndoStack *history = m_document.undoStack();
    const int before = history->index();
    if (!write(choices.front()))
        return false;
    if (!mapping::mustAsk(choices))
        return true;

    std::vector<MessageBar::Link> others;
    if (choices.size() > 1) {
        // Any other edit closes the bar.
        const auto replace = [this, history, before, other = choices.back()] {
            history->setIndex(before);
            write(other);
        };
        others.push_back({tr("Instead: %1").arg(choiceText(choices.back())), replace});
    }
    m_steps.showReading(choiceText(choices.front()), others);
    return true;
}

bool TableEditor::write(mapping::DropChoice choice)
{
    countSetIds(choice);
    const bool splits = choice.kind == mapping::DropChoice::Kind::MessageForEachRow;
    if (!m_steps.setTable(tr("Map a field"), choice.table, choice.row,
                          splits ? m_trees.inbound()->rowSplitter() : nullptr))
        return false;
    selectFieldsOfRow();
    return true;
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
