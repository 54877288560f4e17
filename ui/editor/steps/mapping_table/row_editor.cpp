// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/row_editor.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/base/literals.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/editor/steps/mapping_table/row_form.h"
#include "ui/editor/steps/mapping_table/table_editor.h"
#include "ui/editor/steps/sample_completion.h"
#include "ui/editor/steps/sample_pane.h"
#include "ui/editor/steps/step_form.h"
#include "ui/editor/steps/step_pane.h"

#include <QLineEdit>
#include <QScopedValueRollback>

namespace millrace::ui {

namespace {

size_t countOfRows(const std::vector<mapping::Row> &rows)
{
    size_t count = rows.size();
    for (const mapping::Row &row : rows)
        count += countOfRows(row.rows);
    return count;
}

bool hasRowForm(const mapping::Row *row)
{
    return row
        && (std::holds_alternative<mapping::Assignment>(row->content)
            || std::holds_alternative<mapping::Loop>(row->content));
}

// The list has shown the reason, or asks a question.
std::unexpected<DraftProblem> notWritten()
{
    return std::unexpected(DraftProblem{.part = DraftProblem::Part::Source,
                                        .message = RowEditor::tr("The table was not changed."),
                                        .kind = DraftProblem::Kind::Incomplete});
}

} // namespace

RowEditor::RowEditor(ChannelDocument &document, StepListPane &steps, const SamplePane &inbound,
                     StepPane &pane, TableEditor &table)
    : QObject(&table), m_document(document), m_steps(steps), m_inbound(inbound),
      m_form(*pane.rowForm()), m_table(table)
{
    RowFormContext &context = m_form.context();
    context.sources = sampleCompletions(inbound, {});
    context.targets = context.sources;
    // The formats and the tree of the targets change with the list.
    context.sources.complete = [&steps, &inbound](const CompletionRequest &request) {
        return sampleCompletions(inbound, steps.table().inbound).complete(request);
    };
    context.targets.complete = [&steps, &table](const CompletionRequest &request) {
        return sampleCompletions(table.targets(), steps.table().targetFormat()).complete(request);
    };
    context.syntax.isField = [this](const QString &text) {
        const FieldLookup lookup = sourceLookup();
        return conditionSyntaxFor(lookup).isField(text);
    };
    context.repeats = [this](const QString &field) { return mayHaveSeveral(field); };
    context.prepareScript = [&pane](ScriptEditor &editor) {
        editor.completeLike(*pane.form()->scriptEditor());
    };

    connect(&m_form, &RowForm::edited, this, &RowEditor::apply);
    connect(&m_form, &RowForm::discarded, this, &RowEditor::discard);
    connect(&m_form, &RowForm::fieldDropped, this, &RowEditor::takeDrop);
    connect(&m_form, &RowForm::savingRefused, this, [this] {
        m_steps.showFailure({ErrorCode::Invalid, tr("Complete the form below, or click Discard.")});
    });
    connect(&m_form, &RowForm::innerRowRequested, this,
            [this] { start(NewRow::Set, {}, mapping::RowPath(m_subject.row)); });
    connect(&steps, &StepListPane::rowRequested, this, &RowEditor::start);
    connect(&steps, &StepListPane::currentChanged, this, &RowEditor::followList);
    connect(&steps, &StepListPane::tableChanged, this, &RowEditor::followList);
    connect(&steps, &StepListPane::conversionRequested, this, [this] {
        if (openCurrentRow())
            m_form.editConversions();
    });
}

void RowEditor::editCondition()
{
    if (openCurrentRow())
        m_form.editCondition();
}

// A step from OIE has a form of its own, and gets this one only on request.
bool RowEditor::openCurrentRow()
{
    const Subject current{m_steps.list(), m_steps.currentRow()};
    if (current.row.empty() || !hasRowForm(rowAt(m_steps.table(), current.row)))
        return false;
    if (current != m_subject)
        open(current, draftOf(m_steps.table(), current.row));
    return true;
}

void RowEditor::followList()
{
    if (m_isApplying || (m_subject.newIn && m_steps.isAddingRow()))
        return;

    const mapping::Table &table = m_steps.table();
    const Subject current{m_steps.list(), m_steps.currentRow()};
    const mapping::Row *row = current.row.empty() ? nullptr : rowAt(table, current.row);
    const bool isSame = current == m_subject;
    if (!isSame && m_problem && m_problem->kind == DraftProblem::Kind::Refused)
        m_steps.showFailure({ErrorCode::Invalid, m_problem->message});
    else if (!isSame && m_problem)
        m_steps.showFailure({ErrorCode::Invalid, tr("The entry in the form was not complete.")});

    if (!hasRowForm(row) || (m_steps.hasForm() && (!isSame || row->isGenerated))) {
        m_subject = {};
        m_problem.reset();
        return m_form.setActive(false);
    }
    if (const RowDraft stored = draftOf(table, current.row); !isSame || stored != m_stored)
        open(current, stored);
    else
        m_form.setReadOnly(mapping::hasOutdatedRows(table.rows));
}

void RowEditor::open(const Subject &subject, const RowDraft &draft)
{
    if (m_subject != subject) {
        m_subject = subject;
        m_form.startOver();
    }
    const QString number = m_steps.view()->currentIndex().data(FullNumberRole).toString();
    if (subject.newIn)
        m_form.setTitle(draft.isLoop ? tr("New loop") : tr("New row"));
    else
        m_form.setTitle(draft.isLoop ? tr("Loop %1").arg(number) : tr("Row %1").arg(number));
    m_stored = draft;
    m_problem.reset();
    m_form.setReadOnly(mapping::hasOutdatedRows(m_steps.table().rows));
    show(draft);
    m_form.setActive(true);
}

void RowEditor::start(NewRow kind, const QString &target, const mapping::RowPath &loop)
{
    RowDraft draft{.isLoop = kind == NewRow::Loop, .target = target, .zone = m_steps.table().zone};
    if (kind == NewRow::Remove)
        draft.sources.front().choice = SourceChoice::Remove;
    m_steps.beginAddingRow();
    open({m_steps.list(), {}, loop}, draft);
    m_form.focusFirst();
}

void RowEditor::show(const RowDraft &draft)
{
    const mapping::Table &table = m_steps.table();
    RowFormContext &context = m_form.context();
    context.offers = offersFor(draft, table, m_subject.row, m_table.fields());
    context.converted = {};
    const mapping::Row *row = m_subject.row.empty() ? nullptr : rowAt(table, m_subject.row);
    if (const auto *assignment = row ? std::get_if<mapping::Assignment>(&row->content) : nullptr) {
        const mapping::Path source = onlyField(*assignment);
        const auto allLike = [&table](const mapping::Path &path) {
            return allItemsLike(path, table.inbound.kind);
        };
        context.converted = {m_inbound.fieldAt(source),
                             m_table.targets().fieldAt(targetInTemplate(table, m_subject.row)),
                             table.isInPlace && !source.empty()
                                 && allLike(source) == allLike(assignment->target)};
    }
    m_form.setDraft(draft, m_problem);
    m_tried = m_form.draft();
}

void RowEditor::discard()
{
    m_problem.reset();
    if (m_subject.newIn)
        m_steps.endAddingRow();
    else
        show(m_stored);
    m_steps.view()->setFocus();
}

void RowEditor::apply()
{
    const RowDraft draft = m_form.draft();
    if (m_isApplying || draft == m_tried)
        return;

    Drafted<void> applied;
    if (draft != m_stored) {
        const QScopedValueRollback applying(m_isApplying, true);
        m_document.flush(); // Writing the table replaces all steps.
        if (!m_subject.newIn)
            applied = changeRow(draft);
        else if (draft.isLoop)
            applied = addLoop(draft);
        else
            applied = m_subject.newIn->empty() ? addRow(draft) : addRowToLoop(draft);
    }

    m_problem = applied ? std::nullopt : std::optional(applied.error());
    if (!applied || draft == m_stored)
        return show(draft);

    // The controls stay, because the user is still in them.
    m_subject = {m_steps.list(), m_steps.currentRow()};
    if (m_subject.row.empty() || !hasRowForm(rowAt(m_steps.table(), m_subject.row)))
        return followList();
    open(m_subject, draftOf(m_steps.table(), m_subject.row));
    m_table.selectFieldsOfRow();
}

Drafted<void> RowEditor::changeRow(const RowDraft &draft)
{
    const Drafted<mapping::Table> table = withDraft(m_steps.table(), m_subject.row, draft,
                                                    m_table.fields());
    if (!table)
        return std::unexpected(table.error());
    const QString text = draft.isLoop ? tr("Edit a loop") : tr("Edit a mapping");
    if (!m_steps.setTable(text, *table, m_subject.row))
        return notWritten();
    return {};
}

Drafted<void> RowEditor::addRow(const RowDraft &draft)
{
    const mapping::Table &table = m_steps.table();
    const Drafted<mapping::Assignment> row = newAssignment(draft, table, {}, m_table.fields());
    if (!row)
        return std::unexpected(row.error());

    const Result<TableEditor::Choices> choices = m_table.planNewRow(
        *row, draft.target, sourcesText(*row, table.inbound));
    if (!choices) {
        mapping::Table trial = table;
        trial.rows.push_back({*row});
        const DraftProblem refusal{DraftProblem::Part::Source, 0, choices.error().message};
        return std::unexpected(
            problemOfRow(trial, {int(table.rows.size())}, refusal.part).value_or(refusal));
    }

    const mapping::DropChoice &first = choices->front();
    if (first.overwrites && countOfRows(first.table.rows) <= countOfRows(table.rows)) {
        return std::unexpected(DraftProblem{
            .message = tr("Another row sets this target. Edit that row, or add a condition here."),
            .kind = DraftProblem::Kind::Incomplete});
    }
    if (!m_table.apply(*choices))
        return notWritten();
    return {};
}

Drafted<void> RowEditor::addRowToLoop(const RowDraft &draft)
{
    mapping::Table table = m_steps.table();
    mapping::RowPath path = m_subject.newIn.value_or(mapping::RowPath());
    const mapping::Row *loop = rowAt(table, path);
    if (!loop || !std::holds_alternative<mapping::Loop>(loop->content))
        return std::unexpected(DraftProblem{.message = tr("The loop is gone.")});

    std::vector<mapping::Row> &rows = rowsIn(table, path);
    path.push_back(int(rows.size()));
    Drafted<mapping::Assignment> row = newAssignment(draft, table, loopsAround(table, path),
                                                     m_table.fields());
    if (!row)
        return std::unexpected(row.error());
    m_table.adaptToFields(*row);
    keepRepetitions(*row, table, path);
    const Result<mapping::Assignment> tested = withCondition(withOwnSegments(*row, table),
                                                             row->condition, table);
    if (!tested)
        return std::unexpected(
            DraftProblem{DraftProblem::Part::Condition, 0, tested.error().message});

    rows.push_back({*tested});
    if (const auto problem = problemOfRow(table, path, DraftProblem::Part::Target))
        return std::unexpected(*problem);
    if (!m_steps.setTable(tr("Map a field"), table, path))
        return notWritten();
    return {};
}

Drafted<void> RowEditor::addLoop(const RowDraft &draft)
{
    const QString &list = draft.sources.front().text;
    if (list.trimmed().isEmpty()) {
        return std::unexpected(DraftProblem{DraftProblem::Part::Source, 0,
                                            tr("Type the inbound segment or list, or drop one."),
                                            DraftProblem::Kind::Incomplete});
    }

    const auto choices = planTypedLoop(m_steps.table(), draft.target, list, m_table.fields());
    if (!choices) {
        const bool isListFine = planTypedLoop(m_steps.table(), {}, list, m_table.fields()).ok();
        return std::unexpected(
            DraftProblem{isListFine ? DraftProblem::Part::Target : DraftProblem::Part::Source, 0,
                         choices.error().message});
    }
    if (!m_table.apply(*choices))
        return notWritten();
    return {};
}

FieldLookup RowEditor::sourceLookup() const
{
    const mapping::Table &table = m_steps.table();
    mapping::RowPath place = m_subject.newIn.value_or(m_subject.row);
    const mapping::Row *row = place.empty() ? nullptr : rowAt(table, place);
    if (!row)
        return m_table.fields().sourceLookup(table, {});
    if (std::holds_alternative<mapping::Loop>(row->content))
        place.push_back(0);
    return m_table.fields().sourceLookup(table, loopsAround(table, place));
}

// Only HL7 says which fields cannot repeat. Elsewhere, the sample decides.
bool RowEditor::mayHaveSeveral(const QString &field) const
{
    const FieldLookup lookup = sourceLookup();
    const Result<mapping::Path> path = readTestedField(field, lookup);
    if (!path)
        return false;
    if (lookup.format.kind != mapping::Format::Kind::Hl7)
        return m_inbound.fieldAt(*path).isRepeated && lookup.lists.empty();
    const mapping::Condition condition{.subject = {mapping::Source::Kind::Field, *path},
                                       .values = {u"any text"_s}};
    return writtenCondition(condition, lookup.format).comparison.quantifier.has_value();
}

void RowEditor::takeDrop(const FieldDrag &field, QLineEdit *box, bool isTarget)
{
    const mapping::Table &table = m_steps.table();
    const bool isOfTargets = table.isInPlace || field.side == TemplateSide::Outbound;
    if (!field.variable.isEmpty())
        box->setText(u"${%1}"_s.arg(field.variable));
    else if (field.field.empty() || (isTarget && !isOfTargets))
        return;
    else if (isTarget)
        box->setText(shownField(field.field, table.targetFormat(), mapping::FirstItem::Implied));
    else
        box->setText(shownField(allItemsLike(field.field, table.inbound.kind), table.inbound,
                                mapping::FirstItem::Named));
    box->setFocus();
    m_form.commit();
}

} // namespace millrace::ui

#include "moc_row_editor.cpp"
