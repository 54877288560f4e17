// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/message_filter/filter_completion.h"
#include "ui/editor/steps/rule_fields.h"
#include "ui/editor/steps/step_inputs.h"

namespace millrace::ui {

class ConditionForm;

/// Edits the condition of a rule with pickers. It reads a result of shownRule(), and writes what
/// storedRule() takes. UI thread only.
class ConditionInput : public StepInput
{
    Q_OBJECT

public:
    /// `context` returns the surroundings of the rule as they are at the time of the call.
    ConditionInput(StepField field, std::function<RuleContext()> context, CompletionSource source,
                   QWidget *parent);

    /// Returns whether the pickers can show `step`. Otherwise its Field is JavaScript.
    static bool canShow(const PropertyTree &step);

    void read(const PropertyTree &step, const ChannelConfig &channel) override;
    void write(PropertyTree &step) const override;
    bool isTyping() const override;
    bool awaitsEntry() const override;
    std::optional<StepProblem> problem() const override;

Q_SIGNALS:
    /// The user wants to write the condition in JavaScript.
    void scriptRequested();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void updateContext();
    QString subject() const;
    /// Returns the JavaScript that was typed instead of a field, or an empty string.
    QString typedScript() const;
    bool takeDrop(QLineEdit &box, QEvent &event);

    const std::function<RuleContext()> m_readContext;
    RuleContext m_context; ///< Without Iterators, which point into the document.
    ConditionSyntax m_syntax;
    ConditionForm *m_form;
    std::optional<QString> m_shown; ///< The Field that was last read, unless it is JavaScript.
    bool m_isEditing = false; ///< The step that is read then has what the pickers already show.
};

} // namespace millrace::ui
