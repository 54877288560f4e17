// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widgets/focus_target.h"
#include "ui/editor/steps/mapping_table/row_lines.h"

class QGridLayout;
class QLabel;
class QScrollArea;

namespace millrace::ui {

class PaneHeader;

/// The form of a row or loop of the mapping table. It only shows and reads a RowDraft; a RowEditor
/// applies that, and tells the form what is wrong with it. UI thread only.
class RowForm : public QWidget, public TypedInput
{
    Q_OBJECT

public:
    explicit RowForm(QWidget *parent = nullptr);
    ~RowForm() override;

    /// Returns what the lines work with. A change takes effect in the next setDraft().
    RowFormContext &context() { return m_context; }
    /// Shows `draft`, and `problem` at its part.
    void setDraft(const RowDraft &draft, const std::optional<DraftProblem> &problem);
    /// Returns what the controls have, including what is being typed.
    RowDraft draft() const;
    /// Forgets the controls that only the previous row needed, and scrolls to the top.
    void startOver();
    void setTitle(const QString &title);
    void setReadOnly(bool isReadOnly);
    /// Says whether there is a row to show.
    void setActive(bool isActive);
    bool isActive() const { return m_isActive; }

    /// Emits edited(), unless the form is not active.
    void commit();
    bool commitTyping() override;
    /// Focuses the target, or the source if there is a target already.
    void focusFirst();
    /// Focuses the first conversion, or else offers to add one.
    void editConversions();
    /// Focuses the first condition, which it adds if there is none.
    void editCondition();

Q_SIGNALS:
    /// The user has finished an entry. The receiver answers with setDraft() if draft() has changed.
    void edited();
    /// The user wants the row back as the table has it.
    void discarded();
    /// The user wants a new row in the loop.
    void innerRowRequested();
    /// `field` was dropped on `box`, which takes a target or else an inbound field.
    void fieldDropped(const millrace::ui::FieldDrag &field, QLineEdit *box, bool isTarget);
    /// A command has not run, because it would have left out the draft.
    void savingRefused();
    void activeChanged();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    /// A label, and the lines beside it.
    struct Section
    {
        QLabel *label = nullptr;
        QWidget *lines = nullptr;

        void setVisible(bool isVisible) const;
    };

    Section addSection(const QString &label);
    FormLine *addLine(const Section &section);
    void makeTarget();
    void makeSources();
    void makeConversions();
    void makeConditions();
    void makeZone();
    void showSources(const RowDraft &draft);
    void showConversions(const RowDraft &draft);
    void showConditions(const RowDraft &draft);
    void showProblem(const std::optional<DraftProblem> &problem);
    FormLine *lineOf(const DraftProblem &problem) const;
    /// Shows the draft after `edit`, and commits it.
    void change(const std::function<void(RowDraft &)> &edit);
    void offerConversions();
    void addCondition(const ConditionDraft &condition);
    void followFocus(QWidget *left, QWidget *entered);
    void watchControls();

    RowFormContext m_context;
    PaneHeader *m_header;
    QLabel *m_state;
    LinkButton *m_discard;
    QScrollArea *m_area;
    QGridLayout *m_grid = nullptr;
    Section m_targetSection, m_listSection, m_sourceSection, m_conversionSection,
        m_conditionSection, m_zoneSection, m_loopSection;
    FormLine *m_targetLine = nullptr;
    QCheckBox *m_every = nullptr;
    QLineEdit *m_target = nullptr;
    FormLine *m_listLine = nullptr;
    QLineEdit *m_list = nullptr;
    SourceLine *m_source = nullptr; ///< In a join, it has only the list of sources.
    std::vector<SourceLine *> m_parts;
    FormLine *m_joinLine = nullptr;
    QLineEdit *m_separator = nullptr;
    std::vector<ConversionLine *> m_conversions;
    QCheckBox *m_whole = nullptr;
    LinkButton *m_addConversion = nullptr;
    std::vector<ConditionLine *> m_conditions;
    LinkButton *m_addCondition = nullptr;
    FormLine *m_zoneLine = nullptr;
    QComboBox *m_zone = nullptr;
    RowDraft m_shown;
    std::optional<DraftProblem> m_problem;
    bool m_isActive = false;
    bool m_isShowing = false; ///< The controls change, but not by the user's hand.
};

} // namespace millrace::ui
