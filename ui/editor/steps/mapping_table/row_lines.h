// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The lines of a RowForm. Each shows one part of a RowDraft, and reads it back. Showing what a
/// line has already leaves its controls and the caret alone. Nothing fails. UI thread only.

#include "ui/common/message_filter/filter_completion.h"
#include "ui/editor/steps/mapping_table/conversions.h"
#include "ui/editor/steps/mapping_table/row_draft.h"

#include <QCoreApplication>
#include <QWidget>

class QCheckBox;
class QComboBox;
class QHBoxLayout;
class QLineEdit;
class QToolButton;
class QVBoxLayout;

namespace millrace::ui {

class CodeTableEditor;
class ConditionForm;
class ErrorLine;
class LinkButton;
class ScriptEditor;

/// What the lines know beyond their draft. It must outlive them.
struct RowFormContext
{
    RowOffers offers = {};
    ConvertedFields converted = {};
    CompletionSource sources = {};
    CompletionSource targets = {};
    ConditionSyntax syntax = {};
    /// Returns whether a condition on this field can test several values.
    std::function<bool(const QString &field)> repeats = {};
    /// Gives an editor its completions.
    std::function<void(ScriptEditor &)> prepareScript = {};
    /// Called when the user has finished an entry.
    std::function<void()> changed = {};
};

/// A row of controls, with room below it for an editor and for its problem.
class FormLine : public QWidget
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::FormLine)

public:
    FormLine(const RowFormContext &context, QWidget *parent);

    /// Shows `problem`, or none.
    void setProblem(const std::optional<DraftProblem> &problem);
    /// Adds a button that calls `remove`. It is the last of the controls.
    QToolButton *addRemoveButton(const QString &name, const std::function<void()> &remove);

    /// These make a control with an object name and an accessible name, and add it to `row`.
    QComboBox *addPicker(QHBoxLayout *row, const char *id, const QString &name);
    QLineEdit *addBox(QHBoxLayout *row, const char *id, const QString &name);
    QLineEdit *addFieldBox(const char *id, const QString &name, const CompletionSource &source);
    QCheckBox *addCheckBox(const char *id, const QString &text);
    LinkButton *addLink(const char *id, const QString &text, const std::function<void()> &run);
    QHBoxLayout *controls() const { return m_controls; }
    /// Appends `widget` below the controls.
    void addBelow(QWidget *widget);

protected:
    ScriptEditor *addScript(const char *id, const QString &name);
    /// Shows `text` in `editor`, unless the two differ only in the space around them.
    void showScript(ScriptEditor &editor, const QString &text);
    const RowFormContext &context() const { return m_context; }

private:
    void fitScript(ScriptEditor &editor) const;

    const RowFormContext &m_context;
    QVBoxLayout *m_body;
    QHBoxLayout *m_controls;
    ErrorLine *m_problem;
};

/// A condition, or what follows the `where` of a source.
class ConditionLine : public FormLine
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ConditionLine)

public:
    enum class Use { Condition, Selection };
    ConditionLine(Use use, const RowFormContext &context, QWidget *parent);

    void setDraft(const ConditionDraft &draft);
    ConditionDraft draft() const;

private:
    ConditionForm *m_form;
    ScriptEditor *m_script = nullptr; ///< Made when it is first needed.
    bool m_isScript = false;
    ConditionDraft m_shown;
    std::optional<ConditionDraft> m_shownAs; ///< What the controls gave for m_shown.
};

/// A source, or one part of a join.
class SourceLine : public FormLine
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::SourceLine)

public:
    SourceLine(SourcePlace place, const RowFormContext &context, QWidget *parent);

    /// `usualPick` is one of RowOffers::usualPicks.
    void setDraft(const SourceDraft &draft, const QString &usualPick);
    SourceDraft draft() const;
    /// Focuses the control that takes the value, or else the list.
    void focusValue();

private:
    void showWhere(const std::optional<ConditionDraft> &where);

    const SourcePlace m_place;
    QComboBox *m_choice;
    QLineEdit *m_field;
    QLineEdit *m_text;
    QComboBox *m_pick;
    LinkButton *m_addWhere;
    QCheckBox *m_components;
    QCheckBox *m_optional;
    ScriptEditor *m_script = nullptr; ///< Made when it is first needed, like m_where.
    ConditionLine *m_where = nullptr;
    SourceChoice m_shownChoice = SourceChoice::Field;
    bool m_hasWhere = false;
    std::optional<bool> m_hasComponents;
};

/// A conversion, with what becomes of a value that it cannot convert.
class ConversionLine : public FormLine
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ConversionLine)

public:
    ConversionLine(const RowFormContext &context, QWidget *parent);

    void setDraft(const ConversionDraft &draft);
    ConversionDraft draft() const;
    /// Focuses the first control that takes a setting, or else the list.
    void focusValue();

private:
    QComboBox *addFormatPicker(const char *id, const QString &name);
    void showCodes(const mapping::CodeTable &codes);

    QComboBox *m_kind;
    QComboBox *m_from;
    QComboBox *m_to;
    QLineEdit *m_default;
    QWidget *m_editors;
    QWidget *m_failure;
    QComboBox *m_unconverted = nullptr;
    QLineEdit *m_fallback = nullptr;
    CodeTableEditor *m_codes = nullptr; ///< Made when it is first needed, like m_script.
    ScriptEditor *m_script = nullptr;
    mapping::Conversion::Kind m_shownKind = mapping::Conversion::Kind::Trim;
};

/// Sets the text of `box`, unless it has it.
void showInBox(QLineEdit &box, const QString &text);

} // namespace millrace::ui
