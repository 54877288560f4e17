// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/steps/field_drag.h"
#include "ui/editor/steps/mapping_table/row_draft.h"
#include "ui/editor/steps/step_list_pane.h"

class QLineEdit;

namespace millrace::ui {

class RowForm;
class SamplePane;
class StepPane;
class TableEditor;

/// Shows the current row of the table, or a new one, in the RowForm, and applies each entry there
/// as one undo step. A draft that is incomplete or refused changes nothing, and the form says why.
/// The constructor's references must outlive the editor, whose parent is `table`. UI thread only.
class RowEditor : public QObject
{
    Q_OBJECT

public:
    RowEditor(ChannelDocument &document, StepListPane &steps, const SamplePane &inbound,
              StepPane &pane, TableEditor &table);

    /// Moves the focus to the condition of the current row.
    void editCondition();

private:
    /// What the form is about.
    struct Subject
    {
        StepList list = {};
        mapping::RowPath row = {}; ///< Empty for a new one.
        std::optional<mapping::RowPath> newIn = {}; ///< The loop of a new row, or an empty path.

        bool operator==(const Subject &) const = default;
    };

    void followList();
    void open(const Subject &subject, const RowDraft &draft);
    bool openCurrentRow();
    void start(NewRow kind, const QString &target, const mapping::RowPath &loop);
    void show(const RowDraft &draft);
    void discard();
    void apply();
    Drafted<void> changeRow(const RowDraft &draft);
    Drafted<void> addRow(const RowDraft &draft);
    Drafted<void> addRowToLoop(const RowDraft &draft);
    Drafted<void> addLoop(const RowDraft &draft);
    FieldLookup sourceLookup() const;
    bool mayHaveSeveral(const QString &field) const;
    void takeDrop(const FieldDrag &field, QLineEdit *box, bool isTarget);

    ChannelDocument &m_document;
    StepListPane &m_steps;
    const SamplePane &m_inbound;
    RowForm &m_form;
    TableEditor &m_table;
    Subject m_subject;
    RowDraft m_stored; ///< The row as the table has it, or what a new one has started as.
    RowDraft m_tried; ///< What was shown last. It differs from m_stored only with a problem.
    std::optional<DraftProblem> m_problem;
    bool m_isApplying = false;
};

} // namespace millrace::ui
