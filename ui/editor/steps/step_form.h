// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/model/config/code_template.h"
#include "engine/model/errors/channel_problem.h"
#include "ui/common/code_editor/channel_names.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/step_edits.h"
#include "ui/editor/steps/rule_fields.h"
#include "ui/editor/steps/step_fields.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QGridLayout;
class QLabel;
class QPlainTextEdit;
class QScrollArea;
class QStackedLayout;

namespace millrace::ui {

class ErrorLine;
class ColorLabel;
class LinkButton;
class SamplePane;
class ScriptEditor;
class StepInput;

/// Returns the context in which the scripts of `list` run.
CodeContext codeContextOf(const StepList &list);

/// Edits the settings of one rule or step, in a form built from stepFields() or in a script editor.
///
/// Edits become undoable changes of the document, which must outlive the form, and document changes
/// update the form. Invalid values are stored too, with the error shown below the field. A step of
/// unknown kind is shown as XML. UI thread only.
class StepForm : public QWidget
{
    Q_OBJECT

public:
    explicit StepForm(ChannelDocument &document, QWidget *parent = nullptr);

    void show(const StepList &list, const StepPath &path);
    /// Writes pending script edits to the document now instead of after the usual delay.
    void flush();
    void focusFirst();
    /// Returns the editor of JavaScript rules and steps.
    ScriptEditor *scriptEditor() const { return m_script; }
    /// Moves the script editor's caret to `line`, counted from 1.
    void goToLine(int line);
    /// Focuses the input for the step's element `name`, if there is one, and scrolls to it.
    void goToField(const QByteArray &name);
    /// Returns the editor of this step that last had the focus. Null if none has had it, or if that
    /// one takes no expression.
    QWidget *enteredEditor() const;
    /// Inserts `expression` at the caret of enteredEditor(), which must not be null.
    void insertExpression(const QString &expression);
    /// Sets the code templates whose functions are offered for completion.
    void setCodeTemplates(std::vector<CodeTemplate> templates);
    /// Sets the channel's validation results. The form shows those that concern its fields.
    void setProblems(std::vector<ChannelProblem> problems);
    /// Lets a condition name the fields of `inbound` as a row does. It must outlive the edits.
    void setInboundTree(const SamplePane *inbound) { m_inbound = inbound; }

Q_SIGNALS:
    /// The script editor's caret moved to `line`.
    void lineChanged(int line);
    /// A field was dropped on the form, outside its inputs.
    void fieldDropped(const millrace::ui::FieldDrag &field);
    /// The user wants to see the stored messages that the filter `line` finds.
    void searchRequested(const QString &line);

protected:
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dragMoveEvent(QDragMoveEvent *event) override;
    void dropEvent(QDropEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    struct Row
    {
        StepInput *input = nullptr;
        ColorLabel *label = nullptr;
        ErrorLine *problem = nullptr;
    };

    const PropertyTree *step() const;
    void refresh();
    void build(StepKind kind);
    void addRow(const StepField &field);
    StepInput *makeInput(const StepField &field);
    void finishInput(size_t row);
    bool fitsPickers(const PropertyTree &step) const;
    /// Returns whether `field` applies to `step` and to the form in which its condition is shown.
    bool isInForm(const StepField &field, const PropertyTree &step) const;
    void changeToScript();
    RuleContext ruleContext() const;
    bool readsRaw() const;
    /// Returns the search for the messages that meet the step's condition, or an empty string.
    QString matchingSearch() const;
    /// Returns the step with the names of its fields instead of their code.
    std::optional<PropertyTree> shownStep() const;
    PropertyTree storedStep(PropertyTree shown, RuleChoices &choices) const;
    bool isTypingStoredField(const StepInput &input, PropertyTree shown) const;
    void commitEdit(Row &row);
    void check(Row &row, const PropertyTree &step);
    void showProblem(Row &row, const std::optional<StepProblem> &problem);
    void showWarning(Row &row, const PropertyTree &step);
    bool isAtField(const ChannelProblem &problem, const StepField &field) const;
    std::set<int> entriesWithUndefinedNames(const StepField &field) const;
    /// Discards the problems found in the field's previous value.
    void forgetProblems(const StepField &field);
    void scriptEdited();
    void edit(const QString &text, const QByteArray &path,
              const std::function<void(PropertyTree &step)> &change);
    void updateScriptContext();

    ChannelDocument &m_document;
    const SamplePane *m_inbound = nullptr;
    StepList m_list;
    StepPath m_path;
    StepKind m_kind = StepKind::Unknown;
    RuleChoices m_ruleChoices;
    bool m_hasPickers = false; ///< Otherwise a rule has the Field, Condition and Values of OIE.
    std::vector<Row> m_rows;
    StepInput *m_entered = nullptr; ///< The input that last had the focus.
    bool m_isScriptEntered = false; ///< Whether it has had the focus for this step.
    QStackedLayout *m_stack;
    QScrollArea *m_area;
    QLabel *m_help = nullptr; ///< For the field that has or last had the focus.
    LinkButton *m_findMatches = nullptr;
    QGridLayout *m_grid = nullptr;
    ScriptEditor *m_script;
    QPlainTextEdit *m_unknown;
    std::vector<ChannelProblem> m_problems;
    bool m_isUntouched = false; ///< A new step shows no errors until it is edited.
    std::vector<CodeTemplate> m_templates;
    std::optional<CodeContext> m_functionsFor; ///< The context of the completed functions.
    MapKeySources m_keyTexts; ///< The source of the completed variables.
    LatestRequest m_variablesRequest;
    QTimer m_scriptTimer{this};
    bool m_isScriptWaiting = false;
    bool m_isTaking = false;
};

} // namespace millrace::ui
